/* SPDX-License-Identifier: MIT */
/* trash: keeps the files that updates have replaced or removed, and the copies
 * that `remove` has taken.
 *
 * The rule: without --all, a file is deleted only if it is provably an
 * unchanged published revision, and neither --keep nor an open mass change
 * holds it. Age, space, thinning and --empty only choose among such files.
 * trash_rule.c decides, and is the only place that deletes.
 *
 * Each update has its own directory, a "bin", with a row in the table `trash`
 * and a proof (trash_proof.h). The files have their old paths below it:
 *
 *    STATE/trash/DATE-RANDOM/NAME/...           or, on another file system,
 *    DIRECTORY/.p2ptui-trash/DATE-RANDOM/NAME/...
 *
 * A folder that is a file system of its own has .p2ptui-trash inside.
 *
 * The functions are for workers, unless they say otherwise.
 */
#ifndef P2P_ENGINE_TRASH_H
#define P2P_ENGINE_TRASH_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct err;
struct item_record;
struct keylock;
struct profiledb;
struct rows;
struct storage_stamp;

/* How long the last copy of a version stays, whatever the settings say. */
enum { TRASH_LAST_COPY_DAYS = 30 };

/* The settings, for the whole process; any thread. If the user has set the days
 * (`is_explicit`), nothing is thinned. */
void trash_set_days(unsigned days, bool is_explicit);
int64_t trash_period(void);      /* in seconds */
bool trash_keeps_nothing(void);  /* the period is 0 days */
int64_t trash_next_expiry(void); /* for a file that is trashed now */
/* Whether trash_make_room() may delete files before they expire. */
void trash_set_yielding(bool lets_oldest_go);

/* trash_each_archive() calls `found` for each bin with files that --keep has
 * archived. `home` is the copy's directory, and `disk_size` the size of the
 * bin's disk. Any thread. */
struct trash_archive {
    const char *home, *group, *name;
    uint64_t bytes, disk_size;
};
typedef void (*trash_archive_cb)(void *arg, const struct trash_archive *a);
void trash_each_archive(struct profiledb *db, trash_archive_cb found,
                        void *arg);

/* The bytes in the trash that came from items at or below `directory`. Any
 * thread. */
uint64_t trash_size(struct profiledb *db, const char *directory);

/* If the setting allows it, delete the oldest files of the items at or below
 * `directory` until `bytes` are freed. If `directory` is NULL, take those of
 * all items on the same disk as the path `disk`. */
void trash_make_room(struct profiledb *db, const char *directory,
                     const char *disk, uint64_t bytes);

/* Delete the confirmed removals on the same disk as the path `disk`, whatever
 * the settings say. `undo` can then no longer restore them. */
void trash_drop_removals(struct profiledb *db, const char *disk);

/* What to tell a user whose disk is full. The caller frees both texts. */
struct trash_advice {
    /* Which items hold space in the trash, and the commands that free it. NULL
     * if the trash has nothing on that disk. */
    char *text;
    char *command; /* the one that needs no --all, or NULL */
};

/* The advice for the disk that has the path `disk`. It reads no directory, and
 * skips disks that do not answer. Any thread. */
struct trash_advice trash_advise(struct profiledb *db, const char *disk);

/* Start the trash's clock: once at each start, before any other call; any
 * thread. `has_history`: a history (versions.h) exists, which expires by the
 * same clock. */
void trash_start(struct profiledb *db, bool has_history);
/* Whether the trash's period has passed since `since_ms`. */
bool trash_is_expired(int64_t since_ms);
/* Delete the files that have expired. */
void trash_expire(struct profiledb *db);
/* The same, but only for confirmed removals (trash_confirm_removal()). */
void trash_expire_removals(struct profiledb *db);

/* Update the stored sizes, after files were moved back from the trash to the
 * copy at `path`. */
void trash_recount(struct profiledb *db, const char *path);

/* Initialise `out` with ROWS_TRASH rows for all files, newest first. Expired
 * files are deleted before that. */
void trash_list(struct profiledb *db, struct rows *out);

/* The files that a `restore` brings back. */
struct trash_choice {
    struct trash_return {
        char *place; /* its path in the trash */
        char *path;  /* where it goes */
        /* Symbolic links are followed only in this many bytes of `path`. */
        size_t top_length;
        char *bin; /* the directory of its update */
    } * files;
    size_t count;
    char *where;    /* the common destination of all files */
    unsigned older; /* older revisions of them, which stay in the trash */
};

/* Choose the files to restore. `path` is the former path of a file or
 * directory, or the path of a file in the trash. Of each file the newest
 * revision is chosen. `to` is another destination, or NULL. Returns 0, or
 * P2P_ENOENT if nothing matches. Call trash_choice_close() in either case. */
int trash_choose(struct profiledb *db, const char *path, const char *to,
                 struct trash_choice *out, struct err *e);
void trash_choice_close(struct trash_choice *c); /* any thread */

/* Move the files out of the trash, overwriting nothing. Returns 0 or the first
 * error; the other files are still moved. The caller holds the lock of the copy
 * that they go into. */
int trash_restore(struct profiledb *db, const struct trash_return *files,
                  size_t count, struct err *e);

/* The arguments and results of trash_empty(), which deletes files at once. It
 * works while the profile cannot be written. */
struct trash_emptying {
    const char *path; /* as for trash_choose(); "": all */
    bool takes_all;   /* --all: the rule does not apply */
    uint64_t freed;
    struct rows *spared; /* gets the files that only `takes_all` deletes */
    struct err *err; /* the last failure; the other files are still deleted */
};
void trash_empty(struct profiledb *db, struct trash_emptying *e);

/* Call `found` for each non-empty published file of this item in the trash,
 * with its bin (`place`) and its path there. Some of the files may be gone. */
typedef void (*trash_root_cb)(void *arg, const uint8_t *root, const char *place,
                              const char *path);
void trash_each_root(struct profiledb *db, const struct item_record *r,
                     trash_root_cb found, void *arg);

/* ---- Filling it, under its lock ------------------------------------------ */

/* Lock the bins of the item `name` in the directory `home`, until
 * keylock_release(). Expiry does not take the copy's lock, so this one is
 * needed to keep it out. */
void trash_lock(struct keylock *l, const char *home, const char *name);

/* The same for the copy that the bin `place` belongs to. */
void trash_lock_place(struct keylock *l, struct profiledb *db,
                      const char *place);

enum { TRASH_DATE_MAX = 16 };

void trash_today(char date[TRASH_DATE_MAX]); /* needs no lock */

/* Create a bin for `r`, and return its path in `*place`. Returns 0 or a
 * negative error code. The caller frees `*place`, also after an error. */
int trash_make(struct profiledb *db, const struct item_record *r, char **place,
               struct err *e);

/* A published file or symbolic link that is about to move into a bin. */
struct trash_arrival {
    const char *path; /* "NAME/..." */
    const char *link; /* the text of a symbolic link, or NULL */
    uint64_t size;
    const uint8_t *root;
    /* The stamp with which the file has that root, or NULL if it may have been
     * edited, so that only its hash can tell. */
    const struct storage_stamp *stamp;
    bool is_replaced; /* a newer revision takes its path */
};

/* Collects the proof of a bin. A file that is not added never expires.
 * `removed_ms` is 0 for an update; for a last copy it is the time of the
 * removal (removal.h). trash_arrivals_save() frees the collection. */
struct trash_arrivals *trash_arrivals_new(struct profiledb *db,
                                          const struct item_record *r,
                                          const char *place,
                                          int64_t removed_ms);
void trash_arrivals_add(struct trash_arrivals *all,
                        const struct trash_arrival *a);
void trash_arrivals_save(struct trash_arrivals *all);

/* Open the bin `place` of a copy in `home`. Returns an O_PATH descriptor, or -1
 * with errno, also while the disk of `home` is not mounted. */
int trash_open(const char *place, const char *home);

/* Complete the proof of a bin right after its files have arrived, while they
 * can still be compared with the files that replaced them. */
void trash_seal(struct profiledb *db, const char *place);

/* Finish a bin that was just filled: thin the earlier bins, store its size, and
 * delete it if it is empty. */
void trash_settle(struct profiledb *db, const char *place);

/* Returns the bin into which the removal at `removed_ms` has put the copy `r`,
 * for free(), or NULL. Needs no lock. */
char *trash_find_removal(struct profiledb *db, const struct item_record *r,
                         int64_t removed_ms);

/* Note that another computer has the version that a removal has put into the
 * bin `place`, so that its files expire with `undo`. Takes the lock itself. */
void trash_confirm_removal(struct profiledb *db, const char *place);

/* Tidy that bin after `undo` has taken the files back. */
void trash_settle_undone(struct profiledb *db, const char *place);

#endif /* P2P_ENGINE_TRASH_H */
