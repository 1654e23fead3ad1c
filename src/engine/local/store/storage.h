/* SPDX-License-Identifier: MIT */
/* storage: the files of one item on this computer.
 *
 * A download lies at its final place from the first byte: sparse, in its
 * staging (disk/staging.h) until every piece is verified, then renamed (never
 * over something that exists). Files are opened beneath the target directory
 * only (openat2 RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS, or component by
 * component where the kernel lacks it). A shared file is served only while its
 * stamp is the one that was hashed (storage_stamp.h).
 *
 * Functions marked "worker" block and are called from disk jobs; several
 * workers may use one storage at once.
 */
#ifndef P2P_ENGINE_STORAGE_H
#define P2P_ENGINE_STORAGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/store/storage_site.h"
#include "engine/local/store/storage_stamp.h"

struct storage;
struct bitfield;
struct item_layout;
struct item_record;
struct manifest;
struct err;
struct iovec;
struct shiftmap;
struct stat;

/* Prepare a download that is only renamed at its end, and knows nothing of what
 * lies at its place; update/storage_update.h does. Worker. */
int storage_create_at(const struct storage_site *at, struct storage **out,
                      struct err *e);

/* For `count` pieces from `first` on, in a directory that is thrown away. */
int storage_create_scratch(const struct manifest *m, const char *directory,
                           uint32_t first, uint32_t count, struct storage **out,
                           struct err *e);

/* For one of update/storage_update.h: make its staging, or clear what lies
 * there and is not needed. `overtaken` (may be NULL) was downloaded into it.
 * Worker. */
int storage_begin(struct storage *s, const struct item_record *overtaken,
                  struct err *e);

/* Make the staging in its directory `dir` unless it is there, and lock it. */
int storage_stage(struct storage *s, int dir, struct err *e);

/* Does its path still lead to the directory that it writes to? Worker. */
bool storage_has_directory(const struct storage *s);

/* Was its staging there already, which may hold pieces? */
bool storage_was_begun(const struct storage *s);

/* Open a complete item. Worker. P2P_ENOENT when it is gone. */
int storage_open_at(const struct storage_site *at, struct storage **out,
                    struct err *e);
struct storage *storage_ref(struct storage *s);
void storage_unref(struct storage *s); /* NULL is allowed; any thread */

const char *storage_directory(const struct storage *s);
const char *storage_disk(const struct storage *s);       /* a directory on it */
uint64_t storage_remote_device(const struct storage *s); /* for a disk_job */
const char *storage_path(const struct storage *s); /* final absolute path */
const struct item_layout *storage_layout(const struct storage *s);
bool storage_is_complete(const struct storage *s);

/* Did its place hold something of the item; of another version? */
bool storage_has_base(const struct storage *s);
bool storage_is_update(const struct storage *s);

/* The files that have their final name; NULL if all had from the start. */
const struct bitfield *storage_placed(const struct storage *s);

/* Of the files that are not downloaded, only placed ones are `verified`. */
void storage_put_placed(const struct storage *s, struct bitfield *verified);

/* Pieces that are not to be loaded (NULL: none), and the bytes of the others.
 */
const struct bitfield *storage_skipped(const struct storage *s);
uint64_t storage_wanted_bytes(const struct storage *s);

/* How many files storage_finish() could not give their date. */
size_t storage_undated(const struct storage *s);

/* Read or write within one piece. Worker. Reads past the end of the file but
 * within the piece length give zeros (libtorrent asks for padded tail blocks).
 * P2P_EVERIFY when it is no longer what was hashed, or loaded. */
int storage_read(struct storage *s, uint32_t piece, uint32_t offset,
                 struct iovec *parts, int count, struct err *e);

/* The same on a loop's thread: P2P_EAGAIN when it would have to wait for the
 * disk, or find out something first. */
int storage_read_cached(struct storage *s, uint32_t piece, uint32_t offset,
                        const struct iovec *parts, int count);

/* Whatever the file holds now: the caller hashes it. Worker. */
int storage_read_unchecked(struct storage *s, uint32_t piece, uint32_t offset,
                           struct iovec *parts, int count, struct err *e);
int storage_write(struct storage *s, uint32_t piece, uint32_t offset,
                  const void *data, size_t size, struct err *e);

/* Read a whole file of a complete folder, for a caller that does not hash it:
 * the stamp must also hold after the read. False when in doubt; storage_read()
 * says what is wrong. `*dir` is as for storage_read_next(). Worker. */
bool storage_read_file(struct storage *s, int *dir, size_t file,
                       struct iovec part);

/* storage_read() and storage_write() for the pieces of one job. `*dir` begins
 * as -1 and keeps the item's directory open; the caller closes it. */
int storage_read_next(struct storage *s, int *dir, uint32_t piece,
                      uint32_t offset, struct iovec *parts, int count,
                      struct err *e);
int storage_write_next(struct storage *s, int *dir, uint32_t piece,
                       uint32_t offset, const void *data, size_t size,
                       struct err *e);

bool storage_has_source(const struct storage *s, size_t file);
const struct storage_source *storage_source_of(const struct storage *s,
                                               size_t file); /* it has one */

/* Returns a descriptor for reading, or -1. Worker. */
int storage_open_source(const struct storage_source *source,
                        struct stat *status);

/* For each file, the first wanted one with the same content, which may be
 * itself. NULL if all differ. Call it before any storage_reuse_piece(). */
const uint32_t *storage_find_twins(struct storage *s);

/* Write the blocks of a piece that are zeros, or that the source or the twin of
 * its file has too, and set them in `blocks`. Unless `leaves` are known that is
 * all or none, and all sets the leaves. 1, or 0 when leaves would not help, or
 * a code. `shifts` (may be NULL) says where to look in the source. Worker. */
int storage_reuse_piece(struct storage *s, uint32_t piece,
                        const struct shiftmap *shifts, uint8_t (*leaves)[32],
                        bool knows_leaves, struct bitfield *blocks,
                        struct err *e);

/* Share the extents that `from` has at the same place; false when the file
 * system cannot. */
bool storage_clone(struct storage *s, uint32_t piece, uint32_t offset,
                   size_t size, int from);

/* fdatasync what was written. Worker. */
int storage_sync(struct storage *s, struct err *e);

/* Tests only: read this (borrowed) in place of /proc/meminfo. */
void storage_fake_meminfo(const char *path);

/* All pieces are verified: make empty files, sync, give the final name, sync
 * the directory. Worker. What others wrote to meanwhile is hashed again first:
 * P2P_EVERIFY, and the bad pieces from storage_take_bad() (bitfield_free()). */
int storage_finish(struct storage *s, struct err *e);
struct bitfield *storage_take_bad(struct storage *s); /* or NULL; any thread */

/* The same for many, which share their syncs; see storage_sync_all(). */
struct storage_task;
bool storage_finish_all(const struct storage_task *tasks, size_t count);

/* The same for the files that are whole in `verified`; the storage stays
 * incomplete. 1, or 0 when none waits for its name, or a code. Worker. */
int storage_finish_some(struct storage *s, const struct bitfield *verified,
                        struct err *e);

/* Before the staging is deleted: what others wrote there goes to the trash.
 * Worker. */
int storage_rescue_all(struct storage *s, struct err *e);

/* Read and hash one piece: leaves (SHA-256 each) into `leaves` (room for
 * piece_length/16384) and whether it matches the manifest. Worker. */
int storage_hash_piece(struct storage *s, uint32_t piece, uint8_t (*leaves)[32],
                       bool *matches, struct err *e);

/* The same, even if the file has changed elsewhere. */
int storage_hash_unchecked(struct storage *s, uint32_t piece,
                           uint8_t (*leaves)[32], bool *matches, struct err *e);

/* Stamps of all files in manifest order (file_count of them). One that is
 * missing, or no file, is counted and has a stamp that is all zero. Worker. */
int storage_look(struct storage *s, struct storage_stamp *out, size_t *missing,
                 struct err *e);

/* Add the pieces of files that are missing, have the wrong size or were written
 * to by somebody else to `pieces`: whatever was verified of them needs another
 * look. `written_ns` is when the journal was written last: what a kill cut
 * short at that time is taken for ours, and hashed before it is complete: also
 * another program may have written just then. storage_trust() follows when the
 * journal claims nothing of the others that is not so. Worker. */
int storage_find_damaged(struct storage *s, int64_t written_ns,
                         struct bitfield *pieces, struct err *e);
void storage_trust(struct storage *s);

/* The same as storage_look(), but P2P_ENOENT when nothing is there. Worker. */
int storage_stamp_all(struct storage *s, const struct manifest *m,
                      struct storage_stamp *out, struct err *e);

/* Tell which stamps the files must have from now on (complete items). */
void storage_expect(struct storage *s, const struct storage_stamp *stamps);
struct storage_stamp *storage_expected(struct storage *s); /* free(); or NULL */

/* Close data files of all items that were not used for 30 seconds. True when
 * others are still open. Worker. */
bool storage_close_idle(void);

#endif /* P2P_ENGINE_STORAGE_H */
