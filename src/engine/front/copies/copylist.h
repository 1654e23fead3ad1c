/* SPDX-License-Identifier: MIT */
/* copylist: the command `copies`, which lists the computers that have a
 * complete copy of an item. `wait` and `status` build their ROWS_COPIES here
 * too. */
#ifndef P2P_ENGINE_COPYLIST_H
#define P2P_ENGINE_COPYLIST_H

#include <jansson.h>
#include <stdbool.h>

struct command;
struct core;
struct index_row;
struct rows;

enum { COPYLIST_PAGE = 500 /* items in one call to the tracker */ };

void copylist_run(struct core *c, const struct command *command);

/* Returns the index row of the item `hash` (hex) if this computer counts as a
 * copy, being complete and not paused. Otherwise returns NULL. */
struct index_row *copylist_own(struct core *c, const char *hash);

/* Append a row for one computer that has the item. `copy` is an entry from a
 * tracker, {"user_id","computer"?,"heard"?,"online"?}, or NULL for this
 * computer. Returns false and adds nothing if the user is not a member, the
 * computer id is malformed, or the entry describes this computer. */
bool copylist_add(struct core *c, struct rows *rows, const char *group,
                  const char *name, json_t *copy);

#endif /* P2P_ENGINE_COPYLIST_H */
