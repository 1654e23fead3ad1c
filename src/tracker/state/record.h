/* SPDX-License-Identifier: MIT */
/* record: the rows of the tracker's durable state, in memory and on disk.
 *
 * Every kind has a struct for the code and a table of columns, from which the
 * store makes its SQL and the registry its digests: a column is written down
 * once. Ids are hex digits, times seconds since 1970. No I/O.
 */
#ifndef P2P_TRACKER_RECORD_H
#define P2P_TRACKER_RECORD_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum {
    RECORD_ID = 33,                /* 16 bytes as hex, with the NUL */
    RECORD_HASH = 65,              /* 32 bytes as hex, with the NUL */
    RECORD_PART_MAX = 1024 * 1024, /* bytes of a part: all but the last of a
                                      manifest have so many */
    RECORD_KEY_MAX = 512 /* bytes of any record_key(), with the NUL: an id and
                            an item name of 240 bytes fit well */
};

struct roster;

enum record_kind {
    RECORD_USER,
    RECORD_GROUP,
    RECORD_MEMBER,
    RECORD_REQUEST,
    RECORD_REJECTION,
    RECORD_ITEM,
    RECORD_OP,
    RECORD_PART,
    RECORD_ENTRY,
    RECORD_LISTING,
    RECORD_BAN,
    RECORD_KINDS
};

enum role {
    ROLE_NONE,
    ROLE_REJECTED,
    ROLE_PENDING,
    ROLE_READER, /* from here on: a member of the group */
    ROLE_MEMBER,
    ROLE_ADMIN,
    ROLE_OWNER,
};

/* "none", "pending", ...; static. */
const char *role_word(enum role role);

struct record_blob {
    uint8_t *data; /* NULL when empty or when only the store has it */
    size_t size;
    bool is_lent; /* the data is owned elsewhere: record_lend_blob() */
};

struct record_user {
    char id[RECORD_ID];
    char *name;
    int64_t created;
    int64_t locked;      /* 1: cannot log in */
    int64_t quota_bytes; /* of manifests; 0: the tracker's default */
    int64_t quota_items; /* the same for items */
    char *card;          /* trust/card.h */
    char *signature;     /* of the card */
    char *key;           /* the member key in it */
    int64_t number;      /* of the card */
    int64_t renewed;     /* when that came */
    /* The seed under the password, and under the spare password; empty while
     * not known. */
    struct record_blob box;
    struct record_blob box_spare;
};

struct record_group {
    char id[RECORD_ID];
    char *name;
    char owner_id[RECORD_ID];
    int64_t created;
    char *root_pem;
    int64_t quota_bytes; /* as of an account */
    int64_t quota_items;
    char brought_by[RECORD_ID]; /* who gave its first entry; "" when it is
                                   deleted */
    int64_t is_hidden;          /* only members and the invited hear of it */
    int64_t is_namesake;        /* it came back, and another one had its name */
    struct roster *roster; /* after its last entry; no column: it follows from
                              the entries. Nobody changes it. */
};

struct record_member {
    char group_id[RECORD_ID];
    char user_id[RECORD_ID];
    int64_t role; /* enum role, ROLE_READER or more */
    int64_t since;
    char *certificate;   /* from the group's creator, PEM; or "" */
    char *certified_key; /* the member key that it is for */
    int64_t certified;   /* when it came */
};

struct record_request {
    char group_id[RECORD_ID];
    char user_id[RECORD_ID];
    char *message;
    int64_t time;
    char *consent; /* to be in the group: a signature */
    char *key;     /* that made it */
};

/* What an operator has deleted: an account or a group.
 * Its people could bring it back. */
struct record_ban {
    char id[RECORD_ID];
    int64_t time;
};

struct record_rejection {
    char group_id[RECORD_ID];
    char user_id[RECORD_ID];
    char *reason;
    int64_t until; /* no new request before */
};

struct record_item {
    char group_id[RECORD_ID];
    char *name;
    char hash[RECORD_HASH];
    int64_t size;
    char publisher_id[RECORD_ID]; /* who brought it: it counts for his quota */
    char by_id[RECORD_ID];        /* as in its listing */
    int64_t time;
    int64_t is_directory, files;
    int64_t piece_length;
    int64_t pieces;
    /* manifest_listed_path(), or NULL. No column: it follows from `info`. */
    char *served_path;
    struct record_blob info;   /* in memory only until it is stored */
    struct record_blob layers; /* the same */
    struct record_blob parts;  /* or, of a long manifest, the hashes of its
                                  parts: 32 bytes each, in order. `info` then
                                  has a patch for each, or nothing */
};

/* A part of a long manifest. Items that have it in common share it. */
struct record_part {
    char hash[RECORD_HASH];  /* SHA-256 of the data */
    char user_id[RECORD_ID]; /* who brought it last */
    int64_t time;            /* and when */
    struct record_blob data; /* in memory only until it is stored */
};

/* One act in the history of a group (trust/entry.h). */
struct record_entry {
    char group_id[RECORD_ID];
    int64_t number; /* from 0 */
    char hash[RECORD_HASH];
    char by_id[RECORD_ID]; /* whose act it is; who comes with an invitation
                              lets himself in */
    char *invitation;      /* key of the invitation that it makes, or "" */
    char *used_up;         /* key of the one whose last use it is, or "" */
    int64_t time;          /* when it came here */
    char *signature;
    struct record_blob text; /* in memory only until it is stored */
};

/* The signature that makes an item part of a group with a history
 * (trust/listing.h). */
struct record_listing {
    char group_id[RECORD_ID];
    char *name;            /* of the item */
    char by_id[RECORD_ID]; /* who shared it first */
    char hash[RECORD_HASH];
    int64_t withdrawn; /* when its item was; 0: that is there */
    int64_t serial;
    int64_t entries; /* that the signer knew */
    char *signer;
    char *signature;
};

struct record_op {
    char *subject; /* user id */
    char op[RECORD_ID];
    int64_t type; /* enum mutation_type */
    char *outcome;
    int64_t time;
    int64_t seq; /* index of the mutation that had the effect */
};

enum record_type {
    RECORD_T_ID,
    RECORD_T_HASH,
    RECORD_T_TEXT,
    RECORD_T_INT,
    RECORD_T_BLOB
};

struct record_column {
    const char *name;
    enum record_type type;
    size_t offset;
    bool stored_only; /* not loaded: read on demand from the store */
};

struct record_table {
    const char *name;
    size_t size;          /* of the struct */
    unsigned key_columns; /* the first so many columns are the key */
    unsigned columns;
    const struct record_column *column;
    /* Rows come and go in the order of the last column. On disk that is the
     * key, so that those of one transaction share a page. */
    bool is_queue;
};

const struct record_table *record_table(enum record_kind kind);

/* A zeroed record; release with record_free(). */
void *record_new(enum record_kind kind);
void record_free(enum record_kind kind, void *record); /* NULL is allowed. */
void *record_copy(enum record_kind kind, const void *record);

/* The key columns joined by '/'. */
void record_key(enum record_kind kind, const void *record,
                char out[RECORD_KEY_MAX]);
void record_key_add(char key[RECORD_KEY_MAX], const char *part);

/* Where a column lies in a record. */
void *record_at(const struct record_column *column, const void *record);

/* SHA-256 over kind and all columns that are held in memory. */
void record_digest(enum record_kind kind, const void *record, uint8_t out[32]);

/* Replace the string or blob at `at` by a copy. */
void record_set_text(char **at, const char *text);
void record_set_blob(struct record_blob *at, const void *data, size_t size);

/* Show the same bytes at `at`, which is empty; they stay where they are and
 * have to stay as long as `at` or until record_drop_blob(). For megabytes that
 * are only on their way to the store. */
void record_lend_blob(struct record_blob *at, const struct record_blob *from);

/* Set the item's `served_path` from what its column `info` holds. */
void record_set_served_path(struct record_item *i, const uint8_t *info,
                            size_t size);

/* Forget the data, keep the size. */
void record_drop_blob(struct record_blob *at);

/* The same for all that only the store keeps. */
void record_drop_stored(enum record_kind kind, void *record);

#endif /* P2P_TRACKER_RECORD_H */
