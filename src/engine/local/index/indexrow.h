/* SPDX-License-Identifier: MIT */
/* indexrow: the row of one copy, which is an item at a place, and its stored
 * form. A row has what lists need, so that the record and manifest of an idle
 * item can stay on disk. */
#ifndef P2P_ENGINE_INDEXROW_H
#define P2P_ENGINE_INDEXROW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct listing;
struct pending_item;
struct transfer;

enum { INDEX_HASH = 32 /* bytes */ };

/* The values of these three enums are stored: add at the end only. */
enum index_state {
    INDEX_INCOMPLETE = 1,
    INDEX_COMPLETE,
    INDEX_DAMAGED, /* complete once, but not every piece fits */
};
enum index_wish { INDEX_THIS_VERSION, INDEX_NEWEST, INDEX_NOT_WANTED };

/* The main copy is the one that a follow rule updates, and that a command means
 * if it names no place. An item's original is a main copy. */
enum index_role { INDEX_MAIN, INDEX_FURTHER };

/* The times and inode of a single file when it was hashed. All zero for a
 * folder, or when they are not known. */
struct index_stamp {
    int64_t mtime_ns, ctime_ns;
    uint64_t inode, device;
};

/* `copy` identifies the item and its place, and is the key in the database.
 * `hash` is the version, so a key that was kept finds no row once the place has
 * taken another version. */
struct index_key {
    uint8_t hash[INDEX_HASH], copy[INDEX_HASH];
};

struct index_row {
    union {
        struct index_key key;
        struct {
            uint8_t hash[INDEX_HASH], copy[INDEX_HASH];
        };
    };
    const char *group;                /* the group's local name */
    const char *group_id, *by, *name; /* the item, as in its listing */
    const char *publisher;            /* who signed the listing last */
    const char *directory, *file_name;
    const char *givers, *left_out_summary; /* as in struct row_transfer */
    uint64_t serial, size;
    uint64_t signature;         /* indexrow_signature() of its listing */
    uint64_t chosen_size, have; /* bytes of the files that are wanted */
    int64_t finished;           /* as in struct row_transfer */
    uint64_t reused;            /* the same */
    struct index_stamp stamp;
    uint32_t took_ms;
    uint32_t piece_count, piece_length, pieces_have;
    uint32_t files, files_here; /* of a folder; 0 for a file */
    uint32_t left_out_count, litter, hidden;
    uint32_t rank;             /* in the queue, lowest first; 0: none yet */
    uint8_t state, wish, role; /* the enums above */
    bool is_paused;            /* neither downloaded nor offered */
    bool is_directory : 1;
    bool is_partial : 1;   /* not all files are wanted */
    bool is_original : 1;  /* shared from where it lies */
    bool is_adopted : 1;   /* files lay at its place before the download */
    bool is_shared : 1;    /* a download that was shared again */
    bool has_own_name : 1; /* `file_name` is `name` or its stand-in */
    bool is_sequential : 1;
    bool is_withdrawn : 1;  /* this version has left the group's list */
    bool is_retired : 1;    /* paused for that reason, not by the user */
    bool needs_details : 1; /* so it always has a transfer */
    bool lacks_consent : 1; /* has only hidden names that needed none */
    /* Its author has listed the same content again since the download. */
    bool is_shared_anew : 1;

    struct pending_item *order; /* set until the download has begun */

    /* Not stored, and kept by index_put(). */
    struct transfer *transfer; /* index_set_transfer(); NULL: idle or ordered */
    uint64_t given;            /* bytes served by earlier transfers */
    uint64_t taken;            /* and downloaded */
    uint32_t bad_blocks;
    uint32_t files_new, files_changed, files_removed; /* changes.h */
    uint32_t files_own;                               /* the same */
    uint16_t tracker; /* announce.c: the one that was told, or 0 */
    bool is_due;      /* announce.c */
    bool is_offered;  /* index_set_offered() */
    bool is_standby;  /* index_set_standby() */
    bool is_origin;   /* a file of a served directory */
    bool is_away : 1; /* its place is missing (location/location_monitor.h) */
    bool is_unmounted : 1; /* because its disk is not mounted */
    bool is_away_told : 1;
    bool is_watched : 1;       /* mirror/watches.h */
    bool is_up_to_date : 1;    /* and nothing hinders that watch */
    bool shares_additions : 1; /* as last reported to a screen */
    bool was_here : 1;         /* its place was seen since the start */
    bool is_quiet : 1;  /* location_monitor.c: an event will tell of a change */
    bool is_polled : 1; /* location_monitor.c: it could not get a watch */
    bool yields : 1;    /* stalled; lets another copy be active */
    bool is_replaced : 1;   /* location/replaced.h */
    bool is_sibling : 1;    /* update/dedup_sources.c knows it */
    bool is_taken_down : 1; /* withdrawn, and not from this computer */
};

/* The path of the copy, for --at in an advised command; free(). */
char *indexrow_place_word(const struct index_row *row);

/* Users call a complete copy that is paused "stopped". */
bool indexrow_is_stopped(const struct index_row *row);

bool index_key_equal(const struct index_key *a, const struct index_key *b);

/* Compute `row->copy`: xattr_tag_item(), followed by a digest of the path. */
void indexrow_copy_key(const struct index_row *row, uint8_t out[INDEX_HASH]);

/* The bytes that are stored under the key `row->copy`; free(). */
uint8_t *indexrow_encode(const struct index_row *row, size_t *size);

/* The strings of `out` point into `value`. False if that is not a valid row. Up
 * to release 0.3 a row was stored under its hash, which `key` then gives. */
bool indexrow_decode(const uint8_t key[INDEX_HASH], const uint8_t *value,
                     size_t size, struct index_row *out);

/* A short digest that tells two listings of one version apart. It verifies
 * nothing. */
uint64_t indexrow_signature(const struct listing *l);

/* The row's listing, without the fields `entries`, `signer` and `signature`. */
void indexrow_listing(const struct index_row *row, struct listing *out);

#endif /* P2P_ENGINE_INDEXROW_H */
