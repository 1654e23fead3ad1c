/* SPDX-License-Identifier: MIT */
/* serve_renames: finds the served files that a scan shows under another path,
 * by their size and mtime. A browser link to such a file has to end, or it
 * would give the next file that takes the old name. */
#ifndef P2P_ENGINE_SERVE_RENAMES_H
#define P2P_ENGINE_SERVE_RENAMES_H

struct index_row;
struct mirror;

/* The present scan has found the file of `row` changed, or not at all. */
void serve_renames_note(struct mirror *s, const struct index_row *row);

/* Report those that have moved. Call it when the whole scan is compared, before
 * any of its changes is published. */
void serve_renames_report(struct mirror *s);

#endif /* P2P_ENGINE_SERVE_RENAMES_H */
