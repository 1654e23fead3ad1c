/* SPDX-License-Identifier: MIT */
/* indexrow: the index entry (row) of one copy, which is an item at a path, and
 * its stored form. A row holds what lists need, so that the record and manifest
 * of an idle item can stay on disk. */
#ifndef P2P_ENGINE_INDEXROW_H
#define P2P_ENGINE_INDEXROW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct listing;
struct request_wait;
struct transfer;

enum { INDEX_HASH = 32 /* bytes */ };

/* The values of these three enums are stored: add at the end only. */
enum index_state {
    INDEX_INCOMPLETE = 1,
    INDEX_COMPLETE,
    INDEX_DAMAGED, /* was complete, but some pieces fail verification */
};
/* Which version the copy is meant to have. A version that leaves the group's
 * list gets NEWEST if another replaced it, and NOT_WANTED if it was
 * withdrawn. */
enum index_wish { INDEX_THIS_VERSION, INDEX_NEWEST, INDEX_NOT_WANTED };

/* The main copy is the one that a follow rule updates, and that a command
 * refers to if it names no path. An item's original is a main copy. Further
 * copies are secondary ones. */
enum index_role { INDEX_MAIN, INDEX_FURTHER };

/* The times and inode of a single file when it was hashed. All zero for a
 * folder, or when they are not known. */
struct index_stamp {
    int64_t mtime_ns, ctime_ns;
    uint64_t inode, device;
};

/* `copy` identifies the item and its path, and is the key in the database.
 * `hash` identifies the version, so a saved key finds no row once the copy has
 * been updated to another version. */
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
    uint64_t chosen_size, have; /* bytes of the wanted files: all, downloaded */
    int64_t finished;           /* as in struct row_transfer */
    uint64_t reused;            /* as in struct row_transfer */
    struct index_stamp stamp;
    uint32_t took_ms;
    uint32_t piece_count, piece_length, pieces_have;
    uint32_t files, files_here; /* of a folder; 0 for a file */
    uint32_t left_out_count, litter, hidden;
    uint32_t rank; /* in the download queue, lowest first; 0: none yet */
    uint8_t state, wish, role; /* the enums above */
    bool is_paused;            /* neither downloading nor seeding */
    bool is_directory : 1;
    bool is_partial : 1; /* not all files are wanted */
    /* It has words of --only or --exclude, which may select all files now. */
    bool has_selection : 1;
    bool has_marks : 1;   /* a word has stopped matching (selection.h) */
    bool is_original : 1; /* shared from this path, not downloaded */
    bool is_adopted : 1;  /* its path had files before the download */
    bool is_shared : 1;   /* a download that was shared again */
    /* `file_name` is `name`, its escaped form, or the substitute that its disk
     * required. */
    bool has_own_name : 1;
    bool is_sequential : 1;
    bool is_withdrawn : 1; /* this version has left the group's list */
    bool is_retired : 1;   /* paused because of that, not by the user */
    /* The row alone does not describe the copy, so it always has a transfer. */
    bool needs_details : 1;
    /* Its version has dotfiles, but no consent was given (hidden_consent.h). */
    bool lacks_consent : 1;
    bool lacks_hidden : 1; /* a rule has left files out for lack of consent */

    /* Set if the row stands for a download that has not begun (obstacle.h). */
    struct request_wait *pending;

    /* The rest is not stored. An update by index_put() leaves it alone, except
     * that a new name or path clears `is_quiet` and `is_polled`. */
    /* Set by index_set_transfer(). NULL for an idle copy or a pending
     * download. */
    struct transfer *transfer;
    uint64_t given; /* bytes served by earlier transfers */
    uint64_t taken; /* bytes downloaded by earlier transfers */
    uint32_t bad_blocks;
    /* transfer_pool_writes() after a download last changed its files; or 0. */
    uint32_t last_write;
    /* How the files on disk differ from this version (changes.h). */
    uint32_t files_new, files_changed, files_removed;
    uint32_t files_own;    /* files that the user has added to a download */
    uint32_t files_former; /* its former files in update/dedup_sources.c */
    uint16_t tracker; /* announce.c: number of the tracker announced to, or 0 */
    bool is_due;      /* announce.c: still to be announced */
    bool is_offered;  /* index_set_offered() */
    bool is_standby;  /* index_set_standby() */
    bool is_served;   /* a file of a served directory */
    bool is_away : 1; /* its path is missing (path_check/path_monitor.h) */
    bool is_unmounted : 1; /* because its disk is not mounted */
    bool is_away_told : 1;
    bool is_watched : 1;       /* mirror/watches.h */
    bool is_up_to_date : 1;    /* watched, and the watch has no problem */
    bool shares_additions : 1; /* as last reported to a TUI */
    bool was_here : 1;         /* its path has been seen in this run */
    bool is_quiet : 1;         /* path_monitor.c: changes cause an event */
    bool is_polled : 1;        /* path_monitor.c: it could not get a watch */
    bool yields : 1;           /* stalled; lets another copy be active */
    bool is_replaced : 1; /* looks like ransomware (path_check/replaced.h) */
    bool is_sibling : 1;  /* registered with update/dedup_sources.c */
    bool was_unfinished_sibling : 1; /* the same, before it was complete */
    bool is_taken_down : 1;          /* withdrawn, but not from this computer */
};

/* Returns the copy's path, quoted as the argument of --at in a suggested
 * command; free(). */
char *indexrow_place_word(const struct index_row *row);

/* Whether the copy is paused after it was complete, which the UI calls
 * "stopped". */
bool indexrow_is_stopped(const struct index_row *row);

bool index_key_equal(const struct index_key *a, const struct index_key *b);

/* Compute `row->copy`: xattr_tag_item(), followed by a digest of the path. */
void indexrow_copy_key(const struct index_row *row, uint8_t out[INDEX_HASH]);

/* Returns the value to store under the key `row->copy`; free(). */
uint8_t *indexrow_encode(const struct index_row *row, size_t *size);

/* Parse a stored row. Returns false if it is invalid. The strings of `out`
 * point into `value`. */
bool indexrow_decode(const uint8_t key[INDEX_HASH], const uint8_t *value,
                     size_t size, struct index_row *out);

/* Returns a short digest of the listing's signature, to tell two listings of
 * one version apart. It is no proof of authenticity. */
uint64_t indexrow_signature(const struct listing *l);

/* Rebuild the row's listing, without `entries`, `signer` and `signature`. */
void indexrow_listing(const struct index_row *row, struct listing *out);

#endif /* P2P_ENGINE_INDEXROW_H */
