/* SPDX-License-Identifier: MIT */
/* unpublished_files: applies the list of store/unpublished.h to a walk. A row
 * of that list hides a path as a pattern would, and moved_evidence.c recognizes
 * the file after a move or a copy of its directory. */
#ifndef P2P_ENGINE_RULES_UNPUBLISHED_FILES_H
#define P2P_ENGINE_RULES_UNPUBLISHED_FILES_H

#include "engine/local/rules/rules_internal.h"

struct unpublished_files {
    struct unpublished *list;
    struct private_records *records;
    struct map *stamps; /* size and mtime -> list of struct unpublished_file */
};

enum unpublished_match {
    UNPUBLISHED_NONE,
    UNPUBLISHED_NAMED,    /* somebody has unpublished this very path */
    UNPUBLISHED_INFERRED, /* it resembles such a file */
};

/* Set r->unpublished. Returns 0 or P2P_EIO. */
int unpublished_files_open(struct rules *r);
void unpublished_files_free(struct unpublished_files *u); /* or NULL */

/* If another rule leaves the entry out, only its path counts. */
enum unpublished_match unpublished_files_match(struct rules *r,
                                               const struct treewalk_entry *x,
                                               bool is_left_out);

/* Update the list after a walk. `is_search` is as in moved_store(). */
void unpublished_files_store(struct rules *r, bool is_search);

#endif /* P2P_ENGINE_RULES_UNPUBLISHED_FILES_H */
