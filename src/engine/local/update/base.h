/* SPDX-License-Identifier: MIT */
/* base: recognises a copy of an item at a path of which the database knows
 * nothing, and makes the base record (store/item_base.h) from which an update
 * starts. What lies there is a copy if it has the item's mark (xattr_tag.h), if
 * all its files belong to known versions, or if it has all the wanted files.
 * For workers. */
#ifndef P2P_ENGINE_BASE_H
#define P2P_ENGINE_BASE_H

#include <stdbool.h>
#include <stddef.h>

struct err;
struct item_record;
struct map;
struct profiledb;
struct xattr_tag;

struct base_search {
    struct profiledb *db;
    const struct item_record *wanted;
    int dir;                          /* the open wanted->directory */
    struct item_record *const *known; /* versions that it may replace */
    size_t known_count;
    /* Kept files (kept.h) at the path, which do not count as foreign
     * content. */
    const struct map *kept;
    /* Whether `wanted` is signed by its author, and so may replace the versions
     * in the history. */
    bool is_by_author;
    /* Also try versions that are later than `wanted`, since the search replaces
     * nothing. */
    bool takes_newer;
    bool replaces_any; /* `wanted` may also replace an unknown version */
    bool had_base;     /* the database had another version at this path */
};

/* Identify what lies at the wanted path. On success, stores it as the copy's
 * base, gives the record to the caller in `*out`, and returns 0. `*is_ours`
 * says whether its mark shows that a download has created it. If it is no copy,
 * returns P2P_EOCCUPIED, or P2P_EEXIST at the path of another item. */
int base_find(const struct base_search *s, struct item_record **out,
              bool *is_ours, struct err *e);

/* Find out which version lies at the path of a secondary copy, where another
 * disk may be mounted than last time. `hint` is the complete record from then.
 * If another version of the history lies there, returns a new record of it;
 * otherwise NULL. */
struct item_record *base_identify(struct profiledb *db,
                                  const struct item_record *hint);

/* Write or read the mark of the copy `r`, whose directory is open as `dir`. A
 * mark that could not be replaced, as on a read-only folder, would pass for
 * that of a restored backup. So it is noted, and then read as naming no
 * version. */
void base_write_mark(struct profiledb *db, const struct item_record *r, int dir,
                     const struct xattr_tag *mark);
bool base_read_mark(struct profiledb *db, const struct item_record *r, int dir,
                    struct xattr_tag *out);

/* Returns a new base record without any files, for the path of `wanted`. It is
 * not stored. */
struct item_record *base_empty(const struct item_record *wanted);

/* For a new download, choose the local names under which most of its files
 * exist already in `dir`. A copy that came some other way may have all names
 * unescaped, or escaped as by release 0.1. `asked` is the name that was
 * requested for the item. */
void base_choose_names(struct item_record *r, int dir, const char *asked);

#endif /* P2P_ENGINE_BASE_H */
