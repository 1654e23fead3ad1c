/* SPDX-License-Identifier: MIT */
/* trash: what updates have replaced or removed. Each update has a directory,
 * with a row in the table `trash`; the files have their old paths below it.
 *
 *   STATE/trash/DATE-RANDOM/NAME/...           or, on another file system,
 *   DIRECTORY/.p2ptui-trash/DATE-RANDOM/NAME/...
 *
 * A folder that is a file system of its own has .p2ptui-trash inside.
 *
 * A row in the table `copies` has the roots of those files.
 *
 * The functions are for workers, unless they say otherwise.
 */
#ifndef P2P_ENGINE_TRASH_H
#define P2P_ENGINE_TRASH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct buf;
struct err;
struct item_record;
struct keylock;
struct profiledb;
struct rows;

/* The settings, for the whole process; any thread. Days that the user has
 * chosen hold for every file: nothing is thinned. */
void trash_set_days(unsigned days, bool is_explicit);
bool trash_keeps_nothing(void);  /* 0 days */
int64_t trash_next_expiry(void); /* of a file that enters it now */
void trash_set_yielding(bool lets_oldest_go);

/* The setting by which archived files can be deleted after all, or NULL. In a
 * copy with --keep, only revisions of edited files expire; the other files in
 * its trash are archived. */
const char *trash_archive_override(void);

/* How many archived files those settings have deleted. The count returns to 0
 * after 30 days without a deletion. Any thread. */
uint32_t trash_count_lost(struct profiledb *db);

/* Each bin with archived files. `home` is the copy's directory, and `disk_size`
 * the size of the bin's disk. Any thread. */
struct trash_archive {
    const char *home, *group, *name;
    uint64_t bytes, disk_size;
};
typedef void (*trash_archive_cb)(void *arg, const struct trash_archive *a);
void trash_each_archive(struct profiledb *db, trash_archive_cb found,
                        void *arg);

/* Bytes from items at or below `directory`; any thread. */
uint64_t trash_size(struct profiledb *db, const char *directory);

/* If the setting allows, delete the oldest of those until `bytes` are free,
 * archived files last and only if that is enough. NULL: of all items on the
 * disk of `disk`. Returns the bytes that remain, or 0 if any are archived. */
uint64_t trash_make_room(struct profiledb *db, const char *directory,
                         const char *disk, uint64_t bytes);

/* Once at each start, before any other call; any thread. `has_history`: more
 * than the trash depends on its clock. */
void trash_start(struct profiledb *db, bool has_history);
bool trash_is_expired(int64_t since_ms);
void trash_expire(struct profiledb *db);

/* After files were moved out to the copy at `path`. */
void trash_recount(struct profiledb *db, const char *path);

/* ROWS_TRASH, newest first. */
void trash_list(struct profiledb *db, struct rows *out);

/* The files that a `restore` brings back. */
struct trash_choice {
    struct trash_return {
        char *place;       /* in the trash */
        char *path;        /* where it goes */
        size_t top_length; /* links are followed only in so much of `path` */
        char *bin;         /* the directory of its update */
    } * files;
    size_t count;
    char *where;    /* the path of them all */
    unsigned older; /* contents of those files that stay */
};

/* Choose the newest file that was at `path` or lies there in the trash, or all
 * below it. `to` may be NULL. trash_choice_close() follows in any case. */
int trash_choose(struct profiledb *db, const char *path, const char *to,
                 struct trash_choice *out, struct err *e);
void trash_choice_close(struct trash_choice *c); /* any thread */

/* Nothing is overwritten. Returns the first error; the other files move all the
 * same. Needs the lock of the copy that they go into. */
int trash_restore(struct profiledb *db, const struct trash_return *files,
                  size_t count, struct err *e);

struct trash_emptying {
    const char *path; /* as for trash_choose(); "": all */
    bool takes_own;   /* also what is of no version */
    uint64_t freed;
    unsigned archived;   /* archived files among the deleted ones */
    struct rows *spared; /* ROWS_TRASH */
    struct err *err;     /* the last failure; the other files go all the same */
};
void trash_empty(struct profiledb *db, struct trash_emptying *e);

/* The files that versions of this item have left there. Some may be gone. */
typedef void (*trash_root_cb)(void *arg, const uint8_t *root, const char *place,
                              const char *path);
void trash_each_root(struct profiledb *db, const struct item_record *r,
                     trash_root_cb found, void *arg);

/* ---- Filling it, under its lock ------------------------------------------ */

/* Lock what the item `name` in the directory `home` has in the trash, until
 * keylock_release(). The expiry has no lock of the copy, and needs this one. */
void trash_lock(struct keylock *l, const char *home, const char *name);

/* The same for the copy that has made the directory `place`. */
void trash_lock_place(struct keylock *l, struct profiledb *db,
                      const char *place);

enum { TRASH_DATE_MAX = 16 };

void trash_today(char date[TRASH_DATE_MAX]); /* needs no lock */

/* A new directory; free() `*place`, also after an error. */
int trash_make(struct profiledb *db, const struct item_record *r, char **place,
               struct err *e);

/* Keep the roots of the files that these steps (planfile.h) may move there. */
void trash_note_roots(struct profiledb *db, const struct item_record *r,
                      const char *place, const struct buf *steps);

/* -1 with errno, also while the disk of `home` is away. */
int trash_open(const char *place, const char *home);

/* Thin the earlier ones, count what it holds, and delete it if that is nothing.
 */
void trash_settle(struct profiledb *db, const char *place);

/* Store its size, and which of its files --keep archives. */
void trash_count_place(struct profiledb *db, const char *place);

#endif /* P2P_ENGINE_TRASH_H */
