/* SPDX-License-Identifier: MIT */
/* glimpse: a few pieces of an item, loaded and verified without a download.
 *
 * It is a swarm of its own, beside the one that the item may have: it calls
 * those whom the tracker names for the first piece, and is announced to nobody.
 * The pieces lie in a scratch directory of the profile until it ends.
 *
 *   the scratch is made -> holders are named -> loading -> the callback
 *   glimpse_end -> the swarm stops -> the scratch is deleted
 */
#ifndef P2P_ENGINE_GLIMPSE_H
#define P2P_ENGINE_GLIMPSE_H

#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct content;
struct core;
struct endpoint;
struct event_progress;
struct glimpse;
struct manifest;
struct membership;
struct storage;
struct swarm_stats;

enum { GLIMPSE_SILENT_MS = 20000 /* without a byte: it gives up */ };
enum { GLIMPSE_HOLDERS = 16 };

#define GLIMPSE_SCRATCH "%s/look" /* in the state directory */

/* Once, and never inside another call. With code 0 the pieces can be read from
 * `content` until glimpse_end(). */
typedef void (*glimpse_cb)(void *arg, int code, const char *why,
                           struct content *content);

struct glimpse *glimpse_start(struct core *c, const char *group,
                              const struct manifest *m, uint32_t first,
                              uint32_t count, glimpse_cb cb, void *arg);

/* For whole files, from the holders that are set. These get nothing in return:
 * anybody can claim to be one. */
struct glimpse *glimpse_start_files(struct core *c, const char *group,
                                    const struct manifest *m,
                                    const struct bitfield *files, glimpse_cb cb,
                                    void *arg);

/* The same for the pieces that `s` (referenced) does not skip and `verified`
 * lacks. They stay there, and silence does not end it. */
struct glimpse *glimpse_start_into(struct core *c, const char *group,
                                   struct storage *s,
                                   const struct bitfield *verified,
                                   glimpse_cb cb, void *arg);

/* Its verified pieces; NULL until it loads. */
const struct bitfield *glimpse_progress(const struct glimpse *g,
                                        struct swarm_stats *stats);

/* How far it is; zeros until it loads. */
struct event_progress glimpse_measure(const struct glimpse *g);

/* Right after the start: with any of these, GLIMPSE_HOLDERS at most, no tracker
 * is asked. Later they are called at once. */
void glimpse_set_holders(struct glimpse *g, const struct endpoint *holders,
                         size_t count);
void glimpse_set_membership(struct glimpse *g, struct membership *m);

/* At any time; it frees itself, and the engine waits for that. NULL is allowed.
 */
void glimpse_end(struct glimpse *g);

/* At the start: delete what a kill left. */
void glimpse_clean_up(const char *state_dir);

#endif /* P2P_ENGINE_GLIMPSE_H */
