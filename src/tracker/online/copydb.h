/* SPDX-License-Identifier: MIT */
/* copydb: which computers had a complete copy of which items when they were
 * last online. swarmdb.c updates it, and copystore.c saves it. No I/O.
 *
 * Each account has a fixed number of slots for computers, and a computer's id
 * is unique only within its account. Hashes are 32 bytes; times are seconds
 * since 1970.
 */
#ifndef P2P_TRACKER_COPYDB_H
#define P2P_TRACKER_COPYDB_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tracker/online/joined.h"

struct copydb;
struct map;

enum {
    COPYDB_HASH = 32,
    /* Most computers of one account; the least recently seen is dropped. */
    COPYDB_COMPUTERS = 8,
    COPYDB_ITEMS = 200000, /* most items of one computer */
    /* Most copies on all computers. The account that has the most loses records
     * first, and those copies count only while their computer is online. */
    COPYDB_ENTRIES = 4000000,
    /* The copies of an offline computer count as recent for this long. After
     * that, members who volunteer to keep copies replace them. */
    COPYDB_RECENT_S = 7 * 86400,
    /* After this long offline, its copies are forgotten. */
    COPYDB_FORGET_S = 90 * 86400,
    /* An online computer's `heard` (time last seen) is refreshed this often. */
    COPYDB_AGE_S = 600,
    /* That time is saved this often, so it may lag so much after a crash. */
    COPYDB_STORE_S = 86400,
};

struct copydb_item {
    uint8_t hash[COPYDB_HASH];
    uint32_t count;
    struct copydb_computer **holders;
};

struct copydb_computer {
    char user_id[33];
    uint8_t slot;
    bool is_recent;
    bool has_new_items; /* `items` has changed since it was last saved */
    unsigned sessions;
    uint64_t id; /* 0: the account's sessions that gave none */
    int64_t heard;
    int64_t stored; /* when copystore.c last saved it, on a monotonic clock */
    uint64_t mark;  /* for swarmdb_copies(); see copydb_new_mark() */
    struct joined items;
};

/* `on_change` is called for each item whose holders have changed. */
typedef void copydb_change_cb(void *arg, const uint8_t *hash);
struct copydb *copydb_new(size_t entries_max, copydb_change_cb *on_change,
                          void *arg);
void copydb_free(struct copydb *db);

/* Set the current time. Call it once at the start, and then about once a
 * second. */
void copydb_tick(struct copydb *db, int64_t now);

/* A computer's session begins (enter) or ends (exit). A new id takes an empty
 * slot, or that of the computer that has been offline longest. copydb_enter()
 * returns NULL if all slots are online; copydb_exit() accepts NULL. */
struct copydb_computer *copydb_enter(struct copydb *db, const char *user_id,
                                     uint64_t id);
void copydb_exit(struct copydb *db, struct copydb_computer *c);

/* The account's array of COPYDB_COMPUTERS slots. If it has none, `adds` creates
 * them; otherwise the result is NULL. */
struct copydb_computer *copydb_slots(struct copydb *db, const char *user_id,
                                     bool adds);

/* Record whether `c` has a complete copy of an item; does nothing if `c` is
 * NULL. If the table is full, a new entry evicts one of the account that has
 * the most. It is dropped instead if its own account would then have as many,
 * or if `c` already has COPYDB_ITEMS. */
void copydb_set(struct copydb *db, struct copydb_computer *c,
                const uint8_t *hash, bool holds);
/* Forget all copies of an item. */
void copydb_drop_item(struct copydb *db, const uint8_t *hash);

/* Forget the copies on `c` (NULL: on every computer) for which `keeps` returns
 * false. A NULL `keeps` forgets all of them. */
typedef bool copydb_filter(void *arg, const struct copydb_computer *c,
                           const uint8_t *hash);
void copydb_prune(struct copydb *db, struct copydb_computer *c,
                  copydb_filter *keeps, void *arg);

const struct copydb_item *copydb_get(const struct copydb *db,
                                     const uint8_t *hash); /* or NULL */
/* A fresh value for copydb_computer.mark, with which a traversal tags the
 * computers that it has visited. */
uint64_t copydb_new_mark(struct copydb *db);

/* A map whose values are the computers with unsaved changes. The caller removes
 * those that it saves. */
struct map *copydb_changed(struct copydb *db);
/* Add `c` to that map. */
void copydb_touch(struct copydb *db, struct copydb_computer *c);

#endif /* P2P_TRACKER_COPYDB_H */
