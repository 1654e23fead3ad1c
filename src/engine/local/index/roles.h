/* SPDX-License-Identifier: MIT */
/* roles: decides which copies stay main when several compete. No I/O. An item
 * has at most one original and one main download, and a version at most one
 * main copy. */
#ifndef P2P_ENGINE_ROLES_H
#define P2P_ENGINE_ROLES_H

#include "engine/local/index/indexrow.h"

/* A main copy, or one that claims the role. */
struct role_candidate {
    struct index_row *row;
    /* Precedence: `is_original` first, then `claims`, then the higher
     * serial. */
    bool is_original, claims;
    int tiebreak;             /* for equal serials: the higher wins */
    struct index_row *winner; /* the copy that it loses to; NULL at first */
};

/* Sort the candidates by precedence, and set `winner` for each that loses. */
void roles_assign(struct role_candidate *all, size_t count);

#endif /* P2P_ENGINE_ROLES_H */
