/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/index/roles.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/xattr_tag.h"

static int compare(const void *left, const void *right)
{
    const struct role_candidate *a = left, *b = right;

    if (a->is_original != b->is_original) {
        return b->is_original - a->is_original;
    }
    if (a->claims != b->claims) {
        return b->claims - a->claims;
    }
    if (a->row->serial != b->row->serial) {
        return a->row->serial > b->row->serial ? -1 : 1;
    }
    return b->tiebreak - a->tiebreak;
}

/* Whether only one of the two may be main. Two rows at one path do not compete:
 * they are one copy that is changing its version. */
static bool are_rivals(const struct role_candidate *a,
                       const struct role_candidate *b)
{
    return memcmp(a->row->copy, b->row->copy, INDEX_HASH) != 0 &&
           (memcmp(a->row->hash, b->row->hash, INDEX_HASH) == 0 ||
            (a->is_original == b->is_original &&
             memcmp(a->row->copy, b->row->copy, XATTR_TAG_ITEM) == 0));
}

void roles_assign(struct role_candidate *all, size_t count)
{
    qsort(all, count, sizeof *all, compare);
    for (size_t i = 1; i < count; i++) {
        for (size_t j = 0; j < i && all[i].winner == NULL; j++) {
            if (all[j].winner == NULL && are_rivals(&all[i], &all[j])) {
                all[i].winner = all[j].row;
            }
        }
    }
}
