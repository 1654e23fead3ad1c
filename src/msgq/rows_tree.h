/* SPDX-License-Identifier: MIT */
/* rows_tree: the directories (util/path_tree.h) in a table of ROWS_FILES. */
#ifndef P2P_MSGQ_ROWS_TREE_H
#define P2P_MSGQ_ROWS_TREE_H

#include "msgq/rows.h"
#include "util/path_tree.h"

/* The served path, or else the name without a namesake's "bob/". */
const char *rows_tree_path(const struct row_file *f);

/* List the directory `prefix`. The members are indexes into `files`. */
void rows_tree(struct path_tree *out, const struct rows *files,
               const char *prefix);

/* Returns the row of a subdirectory, without a name. Its `time` is the newest,
 * and it has no author if its files have several. The texts are borrowed. */
struct row_file rows_tree_sum(const struct rows *files,
                              const struct path_tree_entry *directory);

#endif /* P2P_MSGQ_ROWS_TREE_H */
