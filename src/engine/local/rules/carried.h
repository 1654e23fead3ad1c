/* SPDX-License-Identifier: MIT */
/* carried: keeps an ignored entry private when its directory is moved out of
 * the folder, and then published by itself or with another one. */
#ifndef P2P_ENGINE_RULES_CARRIED_H
#define P2P_ENGINE_RULES_CARRIED_H

#include <inttypes.h>

#include "engine/local/rules/rules_internal.h"

/* A key continues with the id of the "owner", the directory that has the
 * pattern. The value is "TOP_ID OWNER_PREFIX TOP//PATH". */
#define CARRIED_PREFIX "ignoring directory %" PRIx64 " " /* its id */

/* Where a directory used to be. */
struct former_place {
    struct former_place *next;
    struct rules *rules; /* borrowed from `former_folders`; NULL: unknown */
    char *path;
};

void carried_open(struct rules *r);
void carried_close(struct rules *r);
/* Note that a line of `owner` hides this entry. */
void carried_remember(struct rules *r, struct rules_directory *owner,
                      const char *path);
void carried_store(const struct rules *r);

#endif /* P2P_ENGINE_RULES_CARRIED_H */
