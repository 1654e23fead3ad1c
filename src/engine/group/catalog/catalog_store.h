/* SPDX-License-Identifier: MIT */
/* catalog_store: one user's catalog of one group in profile.db: a row for each
 * file with the result of its signature check, and a head that is committed
 * with them.
 */
#ifndef P2P_ENGINE_CATALOG_STORE_H
#define P2P_ENGINE_CATALOG_STORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "trust/card.h"

struct catalog;
struct catalog_row;
struct profiledb;

struct catalog_head {
    char pin[CARD_HASH_SIZE]; /* of the tracker that the revision is from */
    int64_t revision;         /* -1: the whole list is needed */
    int64_t time;             /* when the list was last equal to the tracker's;
                                 0: it never was */
};

struct catalog_store;

/* Reads the head only. */
struct catalog_store *catalog_store_open(struct profiledb *db,
                                         const char *group_key,
                                         struct catalog_head *head);
void catalog_store_free(struct catalog_store *s); /* NULL is allowed. */
uint64_t catalog_store_count(const struct catalog_store *s); /* of files */

/* Fill an empty catalog. False when a row is damaged or missing: then all rows
 * are deleted, and the caller begins with a new catalog and no head. */
bool catalog_store_load(struct catalog_store *s, struct catalog *k);

/* Queue what has changed for the next commit. */
void catalog_store_save(struct catalog_store *s, struct catalog *k,
                        const struct catalog_head *head);

/* Delete a user's catalogs of the groups that `is_kept` refuses; both by id. */
void catalog_store_prune(struct profiledb *db, const char *user,
                         bool (*is_kept)(void *arg, const char *group),
                         void *arg);

/* What the keys of a group's files begin with. */
enum { CATALOG_STORE_PREFIX = 16 };
void catalog_store_prefix(const char *group_key,
                          uint8_t out[CATALOG_STORE_PREFIX]);

/* The value of a file's row, without its number and group. */
bool catalog_store_decode(const uint8_t *value, size_t size,
                          struct catalog_row *out);

#endif /* P2P_ENGINE_CATALOG_STORE_H */
