/* SPDX-License-Identifier: MIT */
/* kept: what a copy stores for --keep, which is the user's choice and the files
 * that stayed when their author deleted them. The same list has the leftovers:
 * files that were here when an exclusion began. apply_keep.c maintains it.
 * `copy` is the key of struct index_row. Any thread may call, unless a function
 * says "worker". */
#ifndef P2P_ENGINE_KEPT_H
#define P2P_ENGINE_KEPT_H

#include <stdbool.h>
#include <stdint.h>

struct err;
struct map;
struct profiledb;

/* The values are stored. */
enum keep_choice { KEEP_UNSET, KEEP_OFF, KEEP_ON };

enum { KEPT_ROOT = 32 /* bytes */ };

/* A leftover becomes the user's if he edits it, so its entry has what it takes
 * to notice that. */
struct kept_leftover {
    bool is_set;
    uint64_t size;
    int64_t mtime_ns;
};

struct kept_file {
    uint8_t root[KEPT_ROOT];
    struct kept_leftover leftover;
    char path[]; /* relative to the copy's folder */
};

/* Without the leftovers, which make no copy an archive. */
struct kept_totals {
    uint64_t files, bytes;
    uint64_t inode; /* of the folder, to recognize it after a move */
};

/* An unreadable choice counts as KEEP_ON, which loses no file. */
enum keep_choice kept_choice(struct profiledb *db, const uint8_t *copy);
void kept_set_choice(struct profiledb *db, const uint8_t *copy,
                     enum keep_choice choice);

/* When --no-keep was given, in seconds since 1970; 0 unless it is in force. */
int64_t kept_end_time(struct profiledb *db, const uint8_t *copy);

/* A list maps paths to struct kept_file; release it with map_free(list, free).
 * Loading adds to it, and returns 0 or P2P_EIO. */
int kept_load(struct profiledb *db, const uint8_t *copy, struct map *list);
struct kept_file *kept_add(struct map *list, const char *path,
                           const uint8_t *root);
void kept_save(struct profiledb *db, const uint8_t *copy,
               const struct map *list);

/* Drop the entries that the folder at `path` lacks, and store the totals of the
 * others. Does nothing while the folder is missing. Worker. */
void kept_recount(struct profiledb *db, const uint8_t *copy, struct map *list,
                  const char *path);
struct kept_totals kept_totals(struct profiledb *db, const uint8_t *copy);

/* Move the records to a copy's new key. A choice made for that key stays. */
void kept_move(struct profiledb *db, const uint8_t *from, const uint8_t *to);

/* The kept files that a scan of `top` meets, which may lie above or inside
 * their copies. Set the first two fields; without `db` it finds none. Worker.
 */
struct kept_scan {
    struct profiledb *db;
    const char *top;
    struct map *copies, *paths;
};

/* Call for each open directory, first for the top (""). 0 or P2P_EIO. */
int kept_scan_enter(struct kept_scan *s, int fd, const char *path,
                    struct err *e);
const struct kept_file *kept_scan_find(const struct kept_scan *s,
                                       const char *path); /* or NULL */
void kept_scan_close(struct kept_scan *s);

/* When the last copy of `item` (xattr_tag_item()) stopped being an archive: far
 * in the future while one has --keep or kept files, and 0 if none ever had. */
int64_t kept_archive_end_ms(struct profiledb *db, const uint8_t *item);

#endif /* P2P_ENGINE_KEPT_H */
