/* SPDX-License-Identifier: MIT */
/* dedup_sources: finds a download's files in other local items of its group, by
 * Merkle root. It belongs to the loop, and stores nothing.
 *
 * A row is first known only by its size. A worker reads its manifest, once,
 * when a download could match it: a single file for a file of that size, a
 * folder for any. Files of a block or less are left out.
 */
#ifndef P2P_ENGINE_DEDUP_SOURCES_H
#define P2P_ENGINE_DEDUP_SOURCES_H

#include <stdbool.h>

#include "engine/local/store/filejob.h"

struct index;
struct index_row;
struct dedup_sources;

/* May the files of `row` be a source for `wanted`, of the same group? */
typedef bool (*dedup_sources_judge)(void *arg, const struct index_row *row,
                                    const struct item_record *wanted);

struct dedup_sources *dedup_sources_new(struct index *x,
                                        dedup_sources_judge judge, void *arg);
void dedup_sources_free(
    struct dedup_sources *s); /* after the port; NULL is allowed */

/* filejob_open_download() with storage_update_open(), and with what was found
 * in w->siblings. `s` may be NULL. */
void dedup_sources_open_download(struct dedup_sources *s,
                                 struct disk_port *port, struct profiledb *db,
                                 struct item_record *r,
                                 const struct filejob_wish *w,
                                 filejob_opened_cb cb, void *arg);

#endif /* P2P_ENGINE_DEDUP_SOURCES_H */
