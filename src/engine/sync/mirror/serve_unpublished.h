/* SPDX-License-Identifier: MIT */
/* serve_unpublished: keeps the unpublished files of a served directory
 * (store/unpublished.h) in step with its scans. Such a file stays private when
 * it is edited or moved within the directory, and is forgotten when it has
 * left. Paths are relative to the directory. */
#ifndef P2P_ENGINE_SERVE_UNPUBLISHED_H
#define P2P_ENGINE_SERVE_UNPUBLISHED_H

#include <stdbool.h>

struct command;
struct core;
struct dirscan;
struct dirscan_file;
struct index_row;
struct mirror;
struct storage_stamp;

void serve_unpublished_add(struct mirror *s, const char *path,
                           const struct storage_stamp *stamp);
bool serve_unpublished_has(const struct mirror *s, const char *path);

/* Returns whether the file was unpublished. It no longer is. */
bool serve_unpublished_take(struct mirror *s, const char *path);

/* Forget the file that a `share` names alone. Its directory need no longer be
 * served. */
void serve_unpublished_forget(struct core *c, const struct command *command);

/* Whether the scan is the first to lack an unpublished file. Only a full scan
 * can tell where that has gone. */
bool serve_unpublished_is_missed(const struct mirror *s,
                                 const struct dirscan *found);

/* Call this for each scan that is compared, before the functions below. */
void serve_unpublished_note_scan(struct mirror *s, const struct dirscan *found);

/* Call these before and after the files of a full scan are compared. The second
 * returns true if another full scan has to confirm that a file is gone. */
void serve_unpublished_begin(struct mirror *s, const struct dirscan *found);
bool serve_unpublished_end(struct mirror *s, const struct dirscan *found);

/* Call this for the item of each served file. It may have been withdrawn while
 * this computer was off, or shared again. */
void serve_unpublished_note_row(struct mirror *s, const char *path,
                                const struct index_row *row);

/* Whether a scanned file is unpublished. `row` is its item, or NULL. */
bool serve_unpublished_judge(struct mirror *s, const struct dirscan_file *file,
                             const struct index_row *row);

#endif /* P2P_ENGINE_SERVE_UNPUBLISHED_H */
