/* SPDX-License-Identifier: MIT */
/* groupdamage: the groups whose stored history (membership log) is damaged.
 *
 * The lost entries may have removed a member. So nothing is served, relayed or
 * signed for such a group, and its history file is not written, until we
 * receive a history that contains what the file had.
 */
#ifndef P2P_ENGINE_GROUPDAMAGE_H
#define P2P_ENGINE_GROUPDAMAGE_H

#include <stddef.h>

#include "engine/local/profile/groupfile.h"

struct core;

struct groupdamage {
    struct groupfile_check file;
    char text[ERR_TEXT_MAX]; /* message for the user */
    char label[];            /* of the group; "" if the user has left it */
};

/* Record the damage and warn the user. This also works for a group with no
 * readable entry. `label` is NULL if the user has left the group; then there is
 * no warning. */
void groupdamage_add(struct core *c, const char *id, const char *label,
                     const struct groupfile_check *file);
void groupdamage_remove(struct core *c, const char *id);

/* Iterate over the damaged groups, except those that the user has left.
 * `*cursor` starts at 0. Returns NULL after the last. */
const struct groupdamage *groupdamage_next(const struct core *c,
                                           size_t *cursor);

/* The message about the group with this label; NULL if it is not damaged. */
const char *groupdamage_text(const struct core *c, const char *label);

#endif /* P2P_ENGINE_GROUPDAMAGE_H */
