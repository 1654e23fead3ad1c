/* SPDX-License-Identifier: MIT */
/* statusselection: the entries of `status` about words of --only and --exclude
 * that have stopped matching, or that narrow what a follow rule gets. */
#ifndef P2P_ENGINE_STATUSSELECTION_H
#define P2P_ENGINE_STATUSSELECTION_H

struct core;
struct index_row;
struct rows;

/* Adds the entries for one copy to `list`. */
void statusselection_add(struct core *c, const struct index_row *row,
                         struct rows *list);

#endif /* P2P_ENGINE_STATUSSELECTION_H */
