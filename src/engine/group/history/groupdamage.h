/* SPDX-License-Identifier: MIT */
/* groupdamage: groups whose stored history is damaged.
 *
 * The lost entries may have removed somebody. So nothing of such a group is
 * served, relayed or signed, and its file is not written, until a history has
 * arrived that holds what the file had.
 */
#ifndef P2P_ENGINE_GROUPDAMAGE_H
#define P2P_ENGINE_GROUPDAMAGE_H

#include <stddef.h>

#include "engine/local/profile/groupfile.h"

struct core;

struct groupdamage {
    struct groupfile_check file;
    char text[ERR_TEXT_MAX]; /* for people */
    char label[];            /* of the group; "" if it was left */
};

/* Also for a group of which no entry is left. `label` NULL: it was left, and
 * nobody is told. */
void groupdamage_add(struct core *c, const char *id, const char *label,
                     const struct groupfile_check *file);
void groupdamage_remove(struct core *c, const char *id);

/* NULL after the last; `cursor` begins at 0. */
const struct groupdamage *groupdamage_next(const struct core *c,
                                           size_t *cursor);

/* The sentence about the group with this label; NULL when it is not damaged. */
const char *groupdamage_text(const struct core *c, const char *label);

#endif /* P2P_ENGINE_GROUPDAMAGE_H */
