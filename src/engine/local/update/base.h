/* SPDX-License-Identifier: MIT */
/* base: is what lies at a place a copy of the item, though nothing stored says
 * so? It is if it has the item's mark, or all its files are of versions that
 * are known, or it has all that are wanted. For workers.
 */
#ifndef P2P_ENGINE_BASE_H
#define P2P_ENGINE_BASE_H

#include <stdbool.h>
#include <stddef.h>

struct err;
struct item_record;
struct map;
struct profiledb;

struct base_search {
    struct profiledb *db;
    const struct item_record *wanted;
    int dir;                          /* its directory */
    struct item_record *const *known; /* versions that it may replace */
    size_t known_count;
    const struct map *kept; /* files there that are no other content  */
    bool is_by_author;      /* so it may replace those of the history */
    bool takes_newer;       /* also later ones, since it replaces none */
    bool replaces_any;      /* also one that is not known */
    bool had_base; /* the profile says that another version lies there */
};

/* Stores the base that it finds (store/item_base.h), or refuses with
 * P2P_EOCCUPIED; P2P_EEXIST at another item's place. `*is_ours`: a download has
 * made it. */
int base_find(const struct base_search *s, struct item_record **out,
              bool *is_ours, struct err *e);

/* The place of a further copy may be on another disk than last time. Returns a
 * record of the version in the history that lies there instead of that of the
 * complete `hint`, or NULL. */
struct item_record *base_identify(struct profiledb *db,
                                  const struct item_record *hint);

/* One that holds nothing yet; it is not stored. */
struct item_record *base_empty(const struct item_record *wanted);

/* For a new download: the names under which most of its files are there. A copy
 * that came another way may have all true names, or those of release 0.1. */
void base_choose_names(struct item_record *r, int dir, const char *asked);

#endif /* P2P_ENGINE_BASE_H */
