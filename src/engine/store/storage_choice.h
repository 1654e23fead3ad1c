/* SPDX-License-Identifier: MIT */
/* storage_choice: a storage for only some files of a folder, or a few pieces.
 *
 * Which files have their final name already is read from the disk, so a kill
 * between two renames needs no mending. All functions are for workers.
 */
#ifndef P2P_ENGINE_STORAGE_CHOICE_H
#define P2P_ENGINE_STORAGE_CHOICE_H

#include <stdbool.h>
#include <stdint.h>

struct bitfield;
struct err;
struct item_record;
struct manifest;
struct profiledb;
struct storage;

/* Before the first choice: P2P_EEXIST when something else has its names, and 1
 * when a NAME.part was there, which may hold pieces. */
int storage_choice_claim(const struct item_record *r, struct err *e);

/* Has an earlier download of this folder, forgotten since, made NAME? */
bool storage_choice_is_begun(const struct item_record *r);

/* Has release 0.1 begun it as `name` or its .part, with stand-ins where `r` has
 * other names? */
bool storage_choice_has_standins(const struct item_record *r, const char *name);

/* Open it for r->chosen; storage_choice_settle() follows. A choice that
 * `was_complete` has left no NAME.part: P2P_EEXIST when somebody else made one.
 */
int storage_choice_open(const struct item_record *r, bool was_complete,
                        struct storage **out, struct err *e);

/* Put into `verified` what lies under its final name and fits. Files that do
 * not fit are the user's, and leave r->chosen. So do those that are missing and
 * not `wanted` (NULL: all are): the user has deleted them. The former enter
 * r->blocked, unless they only now were added to the choice `before` (may be
 * NULL) by name. */
int storage_choice_settle(struct storage *s, struct item_record *r,
                          const struct bitfield *wanted,
                          const struct bitfield *before,
                          struct bitfield *verified, struct err *e);

/* Give these verified and synced files of an unfinished folder their final
 * names. Without a choice, all files become the choice, also in `state_dir`. */
int storage_choice_place(struct storage *s, struct profiledb *db,
                         const struct bitfield *files, struct err *e);

/* Of all files that are not downloaded, only placed ones are `verified`. */
void storage_choice_fill(const struct storage *s, struct bitfield *verified);

/* The files of the item that have their final name; NULL without a choice. */
const struct bitfield *storage_choice_placed(const struct storage *s);

/* For `count` pieces from `first` on, in a directory that is thrown away. */
int storage_choice_scratch(const struct manifest *m, const char *directory,
                           uint32_t first, uint32_t count, struct storage **out,
                           struct err *e);

#endif /* P2P_ENGINE_STORAGE_CHOICE_H */
