/* SPDX-License-Identifier: MIT */
/* mirrorstatus: the entries that watches and served directories add to the
 * status list, which shows what needs the user's attention: stopped publishing,
 * files that are left out, and lost files. */
#ifndef P2P_ENGINE_MIRRORSTATUS_H
#define P2P_ENGINE_MIRRORSTATUS_H

#include <stdbool.h>
#include <stddef.h>

struct index_row;
struct mirrors;
struct rows;

/* Append the entries to `list`. Returns how many watches and served directories
 * the current user has, including stopped ones. */
size_t mirrorstatus_add(const struct mirrors *v, struct rows *list);

/* Whether `directory` is served to `group`. */
bool mirrorstatus_serves(const struct mirrors *v, const char *group,
                         const char *directory);

/* Whether the watch of `row` has left out files with hidden or temporary names.
 * A watch that has stopped answers from its last successful scan, if it had one
 * in this run. False if `row` has no watch. */
bool mirrorstatus_has_hidden(const struct mirrors *v,
                             const struct index_row *row);

#endif /* P2P_ENGINE_MIRRORSTATUS_H */
