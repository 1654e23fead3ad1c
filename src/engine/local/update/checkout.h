/* SPDX-License-Identifier: MIT */
/* checkout: builds a version of an item at a new path from files on this
 * computer, and verifies them. Nothing is stored in the database, so the result
 * is not tracked as a copy. For workers. */
#ifndef P2P_ENGINE_CHECKOUT_H
#define P2P_ENGINE_CHECKOUT_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct err;
struct item_record;
struct profiledb;
struct storage;
struct versionfiles;

struct checkout {
    struct profiledb *db;
    /* The version, the destination and the selected files. checkout_run() sets
     * its local names. */
    struct item_record *record;
    struct versionfiles *files;
    const atomic_bool *is_canceled;
    /* The key of the copy that contains the destination, whose lock the caller
     * holds; or NULL. */
    const uint8_t *inside;

    /* Result: the selected files that have no source. The caller frees it. */
    struct bitfield *missing;
    size_t undated; /* result: as storage_undated() */
};

/* Build k->record. Returns 0 even if files are missing; if all are, the item is
 * not created. Returns P2P_EEXIST if the path is taken, or another negative
 * error code. */
int checkout_run(struct checkout *k, struct err *e);

/* Copy one file into `s`, trying each source that k->files has for it. Returns
 * 1 on success, 0 if no source has the content, or a negative error code. */
int checkout_copy_file(const struct checkout *k, struct storage *s, size_t file,
                       struct err *e);

#endif /* P2P_ENGINE_CHECKOUT_H */
