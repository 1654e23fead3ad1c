/* SPDX-License-Identifier: MIT */
/* rows_fold: the directories (util/name_fold.h) in a table of ROWS_FILES. */
#ifndef P2P_MSGQ_ROWS_FOLD_H
#define P2P_MSGQ_ROWS_FOLD_H

#include "msgq/rows.h"
#include "util/name_fold.h"

/* The name that is folded: the listed one, without a namesake's "bob/". */
const char *rows_fold_name(const struct row_file *f);

/* List the directory `prefix`. The members are indexes into `files`. */
void rows_fold(struct name_fold *out, const struct rows *files,
               const char *prefix);

/* Returns the row of a subdirectory, without a name. Its `time` is the newest,
 * and it has no author if its files have several. The texts are borrowed. */
struct row_file rows_fold_sum(const struct rows *files,
                              const struct name_fold_entry *directory);

#endif /* P2P_MSGQ_ROWS_FOLD_H */
