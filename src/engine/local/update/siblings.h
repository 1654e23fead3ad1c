/* SPDX-License-Identifier: MIT */
/* siblings: finds the files of a download, by their roots, in other items of
 * its group. It belongs to the loop, and stores nothing.
 *
 * A row is first known only by its size. A worker reads its manifest, once,
 * when a download could match it: a single file for a file of that size, a
 * folder for any. Files of a block or less are left out.
 */
#ifndef P2P_ENGINE_SIBLINGS_H
#define P2P_ENGINE_SIBLINGS_H

#include <stdbool.h>

#include "engine/local/store/filejob.h"

struct index;
struct index_row;
struct siblings;

/* May the files of `row` be a source for `wanted`, of the same group? */
typedef bool (*siblings_judge)(void *arg, const struct index_row *row,
                               const struct item_record *wanted);

struct siblings *siblings_new(struct index *x, siblings_judge judge, void *arg);
void siblings_free(struct siblings *s); /* after the port; NULL is allowed */

/* filejob_open_download() with storage_update_open(), and with what was found
 * in w->siblings. `s` may be NULL. */
void siblings_open_download(struct siblings *s, struct disk_port *port,
                            struct profiledb *db, struct item_record *r,
                            const struct filejob_wish *w, filejob_opened_cb cb,
                            void *arg);

#endif /* P2P_ENGINE_SIBLINGS_H */
