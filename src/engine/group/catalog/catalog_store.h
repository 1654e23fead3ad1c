/* SPDX-License-Identifier: MIT */
/* catalog_store: stores one user's catalog (file list) of one group in
 * profile.db. Each file has a row, with the result of its signature check. A
 * head row, committed together with them, says which revision they are. */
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
    int64_t revision;         /* -1: the whole list must be fetched */
    int64_t time; /* when the list last matched the tracker's; 0: never */
};

struct catalog_store;

/* Open the catalog of `group_key` (see group_key()), and read only its head. If
 * none is stored, `head` gets revision -1. */
struct catalog_store *catalog_store_open(struct profiledb *db,
                                         const char *group_key,
                                         struct catalog_head *head);
void catalog_store_free(struct catalog_store *s); /* NULL is allowed. */
uint64_t catalog_store_count(const struct catalog_store *s); /* of files */

/* Load the stored files into the empty catalog `k`. Returns false if a row is
 * damaged or missing. All rows are then deleted, and the caller must start over
 * with a new catalog and no head. */
bool catalog_store_load(struct catalog_store *s, struct catalog *k);

/* Queue the changed files of `k`, and `head`, for the next commit. */
void catalog_store_save(struct catalog_store *s, struct catalog *k,
                        const struct catalog_head *head);

/* Delete the user's catalogs of those groups for which `is_kept` returns false.
 * `user` and `group` are ids. */
void catalog_store_prune(struct profiledb *db, const char *user,
                         bool (*is_kept)(void *arg, const char *group),
                         void *arg);

/* Make the next request for each stored catalog fetch the whole list. Returns 0
 * or the error of profiledb_each(). */
int catalog_store_expire_all(struct profiledb *db);

/* The prefix of the database keys of a group's file rows. */
enum { CATALOG_STORE_PREFIX = 16 };
void catalog_store_prefix(const char *group_key,
                          uint8_t out[CATALOG_STORE_PREFIX]);

/* Decode the value of a file's row, which does not contain the file's number or
 * group. Its path points into `value`. Returns false if it is malformed. */
bool catalog_store_decode(const uint8_t *value, size_t size,
                          struct catalog_row *out);

#endif /* P2P_ENGINE_CATALOG_STORE_H */
