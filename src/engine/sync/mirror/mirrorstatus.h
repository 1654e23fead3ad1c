/* SPDX-License-Identifier: MIT */
/* mirrorstatus: what watches and served directories add to the list of what
 * needs a person. */
#ifndef P2P_ENGINE_MIRRORSTATUS_H
#define P2P_ENGINE_MIRRORSTATUS_H

#include <stdbool.h>
#include <stddef.h>

struct index_row;
struct mirrors;
struct rows;

/* Returns how many of them the user has, stopped or not. */
size_t mirrorstatus_add(const struct mirrors *v, struct rows *list);

bool mirrorstatus_serves(const struct mirrors *v, const char *group,
                         const char *directory);

/* Does the watch of `row` leave out hidden or temporary names? */
bool mirrorstatus_has_hidden(const struct mirrors *v,
                             const struct index_row *row);

#endif /* P2P_ENGINE_MIRRORSTATUS_H */
