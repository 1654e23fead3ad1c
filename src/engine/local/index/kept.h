/* SPDX-License-Identifier: MIT */
/* kept: the state that a copy stores for --keep: the user's choice, and the
 * list of files that were kept when their author deleted them. The list also
 * has the leftovers: files that were already downloaded when the user excluded
 * them. apply_keep.c maintains the list.
 *
 * `copy` is the field of that name in struct index_row. Any thread may call,
 * unless a function says "worker".
 */
#ifndef P2P_ENGINE_KEPT_H
#define P2P_ENGINE_KEPT_H

#include <stdbool.h>
#include <stdint.h>

struct err;
struct map;
struct profiledb;

/* These values are stored in profile.db: do not renumber them. */
enum keep_choice { KEEP_UNSET, KEEP_OFF, KEEP_ON };

enum { KEPT_ROOT = 32 /* bytes */ };

/* A leftover becomes the user's own file once it is edited. Its size and mtime
 * are stored to detect that. */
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

/* Totals of a copy's kept files. Leftovers are not counted, because they do not
 * make the copy an archive. */
struct kept_totals {
    uint64_t files, bytes;
    uint64_t inode; /* of the folder, to recognize it after a move */
};

/* Returns the stored choice. An unreadable one counts as KEEP_ON, so that no
 * file is lost. */
enum keep_choice kept_choice(struct profiledb *db, const uint8_t *copy);
void kept_set_choice(struct profiledb *db, const uint8_t *copy,
                     enum keep_choice choice);

/* Returns when --no-keep was first given, in seconds since 1970, or 0. Only
 * KEEP_ON erases that time, since it releases files that outlast the copy in
 * the trash. */
int64_t kept_end_time(struct profiledb *db, const uint8_t *copy);

/* Add the copy's stored entries to `list`, which maps paths to struct kept_file
 * and is released with map_free(list, free). Returns 0 or P2P_EIO. A damaged
 * list is reported to the user and deleted. */
int kept_load(struct profiledb *db, const uint8_t *copy, struct map *list);
/* Add or replace the entry for `path`, and return it. The list owns it. */
struct kept_file *kept_add(struct map *list, const char *path,
                           const uint8_t *root);
void kept_save(struct profiledb *db, const uint8_t *copy,
               const struct map *list);

/* Remove the entries from `list` whose files are no longer in the folder at
 * `path`, and store the totals of the rest. Does nothing while the folder is
 * missing. Worker. */
void kept_recount(struct profiledb *db, const uint8_t *copy, struct map *list,
                  const char *path);
struct kept_totals kept_totals(struct profiledb *db, const uint8_t *copy);

/* Move a copy's choice, totals and list to its new key `to`. A choice that is
 * already stored under `to` wins. */
void kept_move(struct profiledb *db, const uint8_t *from, const uint8_t *to);

/* Finds the kept files and leftovers during a scan of the directory `top`,
 * which may contain copies or lie inside one. Set `db` and `top`, and zero the
 * rest. If `db` is NULL, nothing is found. Worker. */
struct kept_scan {
    struct profiledb *db;
    const char *top;
    struct map *copies, *paths;
};

/* Call for each directory that the scan opens, starting with the top ("").
 * `path` is relative to the top. Returns 0 or P2P_EIO. */
int kept_scan_enter(struct kept_scan *s, int fd, const char *path,
                    struct err *e);
const struct kept_file *kept_scan_find(const struct kept_scan *s,
                                       const char *path); /* or NULL */
void kept_scan_close(struct kept_scan *s);

/* Returns when the last copy of `item` (xattr_tag_item()) stopped being an
 * archive, in ms since 1970. That is far in the future while a copy has --keep
 * or kept files, and 0 if no copy has a stored choice. */
int64_t kept_archive_end_ms(struct profiledb *db, const uint8_t *item);

#endif /* P2P_ENGINE_KEPT_H */
