/* SPDX-License-Identifier: MIT */
/* downloads: lists the paths of a group's downloads, so that a scan does not
 * publish them back to that group. A single-file download that the user has
 * edited counts as the user's own file, and is not left out. */
#ifndef P2P_ENGINE_SCAN_DOWNLOADS_H
#define P2P_ENGINE_SCAN_DOWNLOADS_H

struct buf;
struct exclusion;
struct index_row;
struct profiledb;

/* Append the download `row` to `list`. The caller ends the list with an extra
 * NUL. No I/O. */
void downloads_add(struct buf *list, const struct index_row *row);

/* Call exclusion_add_downloads() for the entries of `list`, except edited
 * files. `list` may be NULL. If `db` is NULL, edits are not detected. Blocks,
 * and may hash files. */
void downloads_exclude(struct exclusion *x, struct profiledb *db,
                       const char *top, const char *list);

#endif /* P2P_ENGINE_SCAN_DOWNLOADS_H */
