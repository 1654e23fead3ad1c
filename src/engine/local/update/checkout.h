/* SPDX-License-Identifier: MIT */
/* checkout: build a version at a new place, verified, from the files that this
 * computer has. Nothing is stored: the result is no copy. For workers.
 */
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
    struct item_record
        *record; /* version, place and `chosen`; gets its names */
    struct versionfiles *files;
    const atomic_bool *is_canceled;
    const uint8_t
        *inside; /* the copy that has the place, and is locked; or NULL */

    struct bitfield *missing; /* chosen files that are nowhere; the caller's */
    size_t undated;           /* as storage_undated() */
};

/* 0 also with missing files; if all are, nothing is made. P2P_EEXIST when the
 * place is taken. */
int checkout_run(struct checkout *k, struct err *e);

/* 1, 0 when no source has it, or a code. */
int checkout_copy_file(const struct checkout *k, struct storage *s, size_t file,
                       struct err *e);

#endif /* P2P_ENGINE_CHECKOUT_H */
