/* SPDX-License-Identifier: MIT */
/* groupnews: the history of a group in words, and what people are told when it
 * changes.
 */
#ifndef P2P_ENGINE_GROUPNEWS_H
#define P2P_ENGINE_GROUPNEWS_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

struct chronicle;
struct core;
struct deed;
struct group;
struct history;

char *groupnews_sentence(const struct deed *d); /* translated; free() it */

/* The entries from number `from` on are new: tell what concerns me. */
void groupnews_changed(struct core *c, const char *group,
                       const struct history *h, struct chronicle *chronicle,
                       uint32_t from, bool was_in);

/* `who` shows `other`; NULL when it only refuses ours. */
void groupnews_parted(struct core *c, const char *group, const char *who,
                      bool is_tracker, const struct history *ours,
                      const struct history *other);

/* Who is out if our history is declared to count: a sentence and a blank for
 * each. `files` are the tracker's rows of item.list, or NULL. */
void groupnews_losers(const struct group *g, json_t *files, char *out,
                      size_t size);

#endif /* P2P_ENGINE_GROUPNEWS_H */
