/* SPDX-License-Identifier: MIT */
/* noted: the record of the folders that this profile has shared or served. */
#ifndef P2P_ENGINE_RULES_NOTED_H
#define P2P_ENGINE_RULES_NOTED_H

#include "engine/local/rules/rules_internal.h"

/* Whether this profile has ever shared or served a folder at `top`. */
bool noted_was_shared(struct profiledb *db, const char *top);
/* Get the link through which `top` was shared, or NULL; free(). Returns 0, also
 * if there is none, or P2P_EIO. */
int noted_link(struct profiledb *db, const char *top, char **link,
               struct err *e);

#endif /* P2P_ENGINE_RULES_NOTED_H */
