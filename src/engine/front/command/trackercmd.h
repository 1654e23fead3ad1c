/* SPDX-License-Identifier: MIT */
/* trackercmd: the commands about the list of trackers, and what the screen is
 * told of each of them.
 */
#ifndef P2P_ENGINE_TRACKERCMD_H
#define P2P_ENGINE_TRACKERCMD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct core;
struct core_front;
struct command;
struct contact;
struct err;
struct invitation;
struct trackers;

enum {
    TRACKERCMD_SETTLE_MS = 2000, /* for answers right after the start */
    TRACKERCMD_REACH_MS = 20000, /* for the tracker of a line */
    TRACKERCMD_WATCH_MS = 2000,  /* between looks while a screen watches */
};

/* `named` (copied) are those of the command line and the configuration: they
 * cannot be forgotten for good. Free it after the session. */
struct trackers *trackercmd_new(struct core *c, const struct contact *named,
                                size_t count);
void trackercmd_free(struct trackers *t); /* NULL is allowed. */

/* The session's state has changed. */
void trackercmd_update(struct trackers *t);

/* No answers are waited for any more: who asked is told so. */
void trackercmd_stop(struct trackers *t);

/* Connect to the tracker of a line and make it the primary; nothing is stored.
 * `cb` comes exactly once, never inside the call. */
typedef void (*trackercmd_reach_cb)(void *arg, int code, const char *text);
void trackercmd_reach(struct core *c, const struct invitation *line,
                      trackercmd_reach_cb cb, void *arg);

/* The same, but who is logged in keeps the primary; the tracker's pin is put
 * into `pin` (SESSION_PIN_SIZE bytes). `request` is told the steps of a call
 * through the DHT, in notices with the field "step". */
void trackercmd_visit(struct core *c, const struct invitation *line,
                      uint64_t request, char *pin, trackercmd_reach_cb cb,
                      void *arg);
void trackercmd_visit_address(struct core *c, const struct contact *at,
                              char *pin, trackercmd_reach_cb cb, void *arg);

/* After trackercmd_reach(), have it in the list at every start. */
int trackercmd_keep_primary(struct core *c, struct err *e);

void trackercmd_list(struct core *c, const struct command *command);
void trackercmd_add(struct core *c, const struct command *command);
void trackercmd_forget(struct core *c, const struct command *command);
void trackercmd_use(struct core *c, const struct command *command);
void trackercmd_retry(struct core *c, const struct command *command);
void trackercmd_cert(struct core *c, const struct command *command);
void trackercmd_watch(struct core *c, const struct command *command);
void trackercmd_set_watching(struct core_front *f, bool is_watching);

/* Whether an option or the configuration names the tracker in use. */
bool trackercmd_is_primary_named(const struct core *c);

#endif /* P2P_ENGINE_TRACKERCMD_H */
