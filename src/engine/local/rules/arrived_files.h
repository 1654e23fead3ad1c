/* SPDX-License-Identifier: MIT */
/* arrived_files: tells the entries that came with a version from those that
 * were made on this computer. */
#ifndef P2P_ENGINE_RULES_ARRIVED_FILES_H
#define P2P_ENGINE_RULES_ARRIVED_FILES_H

#include "engine/local/rules/rules_internal.h"

/* The item whose version has brought a .p2pignore. */
struct arrival_item {
    char *text; /* "ITEM DEPTH GROUP"; empty if the item is unknown */
    char *top;  /* of its copy, which is DEPTH directories above that file */
};

/* Returns the text for a .p2pignore in `d` that comes with `copy`; free(). */
char *arrived_files_encode(const struct rules_directory *d,
                           const struct item_record *copy);
void arrived_files_decode(const struct rules_directory *d, const char *text,
                          struct arrival_item *out);
void arrived_files_close(struct arrival_item *item);

/* Whether the entry at `path` is published already, or is part of the version
 * that this folder has of that item. */
bool arrived_files_has(struct rules *r, const struct arrival_item *item,
                       const char *path);

#endif /* P2P_ENGINE_RULES_ARRIVED_FILES_H */
