/* SPDX-License-Identifier: MIT */
/* copylist: the command `copies`, and its rows. */
#ifndef P2P_ENGINE_COPYLIST_H
#define P2P_ENGINE_COPYLIST_H

#include <jansson.h>
#include <stdbool.h>

struct command;
struct core;
struct index_row;
struct rows;

enum { COPYLIST_PAGE = 500 /* items in a call */ };

void copylist_run(struct core *c, const struct command *command);

/* The row of an item (hex) if this computer counts as a copy of it. */
struct index_row *copylist_own(struct core *c, const char *hash);

/* Add the row for {"user_id","computer"?,"heard"?,"online"?} of a tracker, or
 * with NULL for this computer. False: it is no member's, or it is the tracker's
 * word about this computer. */
bool copylist_add(struct core *c, struct rows *rows, const char *group,
                  const char *name, json_t *copy);

#endif /* P2P_ENGINE_COPYLIST_H */
