/* SPDX-License-Identifier: MIT */
/* dedup_sources: finds the files of a download in other local items of the same
 * group, by Merkle root, so that they need not be downloaded. The table is only
 * in memory, and belongs to the loop's thread.
 *
 * An index row is at first entered only by its size. A worker reads its
 * manifest, once, when a download could match it: that of a single file if a
 * file of that size is wanted, and that of a folder for any download. Files of
 * at most one block are left out.
 *
 * A folder also has "former" files, which have left it or are about to: those
 * in its trash, those that --keep holds, and during an update those of the
 * previous version. Only an item of the same author gets them.
 */
#ifndef P2P_ENGINE_DEDUP_SOURCES_H
#define P2P_ENGINE_DEDUP_SOURCES_H

#include <stdbool.h>

#include "engine/local/store/filejob.h"

struct index;
struct index_row;
struct dedup_sources;

/* Whether the files of `row` may be a source for `wanted`, which is in the same
 * group. */
typedef bool (*dedup_sources_judge)(void *arg, const struct index_row *row,
                                    const struct item_record *wanted);

struct dedup_sources *dedup_sources_new(struct index *x,
                                        dedup_sources_judge judge, void *arg);
/* Call it only after the disk port is closed. NULL is allowed. */
void dedup_sources_free(struct dedup_sources *s);

/* Search for sources, and then call filejob_open_download() with
 * storage_update_open(), passing the matches in the wish's `siblings`. If `s`
 * is NULL, the search is skipped. */
void dedup_sources_open_download(struct dedup_sources *s,
                                 struct disk_port *port, struct profiledb *db,
                                 struct item_record *r,
                                 const struct filejob_wish *w,
                                 filejob_opened_cb cb, void *arg);

#endif /* P2P_ENGINE_DEDUP_SOURCES_H */
