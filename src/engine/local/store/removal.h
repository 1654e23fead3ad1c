/* SPDX-License-Identifier: MIT */
/* removal: the data of an item that is taken away. It lies aside for ten
 * minutes, so that 'undo' can bring it back, and is deleted then.
 *
 *   its rows        -> the table aside (item.h)
 *   DIRECTORY/NAME  -> removed/COPY/data/NAME or, on another file system,
 *                      DIRECTORY/.p2ptui-removed-HASH/NAME
 *
 * Only the item's own files go; what others put into its directory stays.
 * All functions are for workers, and exclude each other for one copy only.
 */
#ifndef P2P_ENGINE_REMOVAL_H
#define P2P_ENGINE_REMOVAL_H

#include <stdbool.h>
#include <stdint.h>

struct bitfield;
struct item_aside;
struct item_record;
struct profiledb;
struct err;

enum { REMOVAL_KEEP_S = 600 /* how long removed data can come back */ };

#define REMOVAL_PLACE ".p2ptui-removed-" /* and the hash */

/* Delete a directory that nobody else writes to, with all that is in it. */
void removal_delete_scratch(const char *path);

/* Those of `files` (NULL: all) under the item's final name that are still as
 * they were downloaded, or gone; bitfield_free(). `changed`: the path of the
 * one that is not, the folder if there are several, or NULL; free(). */
struct bitfield *removal_unchanged(const struct item_record *r,
                                   const struct bitfield *files,
                                   char **changed);

/* Takes some of the files elsewhere (update/lastcopy.h). `move_out` runs once
 * the removal is stored, and `move_back` if anything fails from then on. */
struct removal_rescue {
    int64_t since_ms; /* the time of the removal */
    int (*move_out)(void *arg, struct err *e);
    void (*move_back)(void *arg);
    void *arg;
    bool deletes_at_once; /* instead: there is no room, and the user insists */
};

/* Forget the item and put its data aside, with its staging. Where
 * there is no place for that it is deleted at once. On failure all is as it
 * was. From under its final name only the `placed` files go (NULL: all).
 * `rescue` may be NULL. */
int removal_take(struct profiledb *db, const struct item_record *r,
                 const struct bitfield *placed,
                 const struct removal_rescue *rescue, struct err *e);

/* What was removed last, up to `until_ms`; or P2P_ENOENT. Any thread. */
int removal_find_last(struct profiledb *db, int64_t until_ms,
                      struct item_aside *out, struct err *e);

/* Bring that back, and give its record. 1 if it lies aside no longer. Needs the
 * copy's lock. `rescued` is the directory that a rescue has filled, or NULL. */
int removal_undo(struct profiledb *db, const struct item_aside *removed,
                 const char *rescued, struct item_record **out, struct err *e);

/* Delete at once what the removal at `since_ms` has put aside. */
void removal_end_undo(struct profiledb *db, int64_t since_ms);

/* Delete what was removed REMOVAL_KEEP_S ago. Seconds until there is something
 * to delete again, or -1. */
int64_t removal_clear(struct profiledb *db);

/* Delete at once what lies on the disk of `directory`. */
void removal_make_room(struct profiledb *db, const char *directory);

#endif /* P2P_ENGINE_REMOVAL_H */
