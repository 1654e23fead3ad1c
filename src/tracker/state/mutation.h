/* SPDX-License-Identifier: MIT */
/* mutation: one entry of the tracker's log: a change that somebody asked for.
 *
 * Everything that is not a function of the state travels inside: times and
 * the limits of that moment. Its signatures were checked before it was made.
 * Encoded as a version byte, a type byte and fields in ascending order of their
 * tags.
 */
#ifndef P2P_TRACKER_MUTATION_H
#define P2P_TRACKER_MUTATION_H

#include <stdint.h>

#include "tracker/state/record.h"

struct buf;
struct err;

/* The numbers are on disk and on the wire between trackers: never reuse. */
enum mutation_type {
    MUTATION_NONE = 0,
    MUTATION_JOIN = 6,
    MUTATION_REJECT = 8,
    MUTATION_LEAVE = 9, /* take a request back */
    MUTATION_PUBLISH = 14,
    MUTATION_UNPUBLISH = 15,
    MUTATION_EXPIRE = 17, /* forget what is past its time */
    /* By an operator; there is no actor. */
    MUTATION_LOCK = 18,
    MUTATION_UNLOCK = 19,
    MUTATION_USER_DELETE = 20,
    MUTATION_GROUP_DROP = 21,
    MUTATION_QUOTA = 22,    /* of user_id, or of group_id */
    MUTATION_PUT_PART = 23, /* by a member */
    MUTATION_WRITE = 24,    /* entries of a group's history */
    MUTATION_CARD = 25,     /* a new account, or a new password */
    MUTATION_SIGN = 26,     /* an item anew */
    MUTATION_CERTIFY = 27,  /* blob: key, NUL, certificate, NUL, key ... */
    MUTATION_TYPES
};

enum {
    MUTATION_TEXT_MAX = 16 * 1024,  /* bytes */
    MUTATION_BLOB_MAX = 1024 * 1024 /* bytes of a part: no mutation is long */
};

struct mutation {
    enum mutation_type type;
    int64_t time;                  /* when it was asked for */
    char op[RECORD_ID];            /* operation id or "" */
    char actor_id[RECORD_ID];      /* who asks; "" for a new account */
    char user_id[RECORD_ID];       /* the user it is done to */
    char group_id[RECORD_ID];      /* the group it is about */
    char login[RECORD_HASH];       /* SHA-256 of the login secret, */
    char login_spare[RECORD_HASH]; /* and of the one of the spare password */
    char hash[RECORD_HASH];        /* of an item, a part or an entry */
    char replaces[RECORD_HASH];    /* the item that a version follows, or "" */
    char *name;                    /* of an item */
    char *text;                    /* message, reason, a card, or a listing */
    char *root_pem;                /* that a manifest names */
    char *signer;                  /* of the listing */
    char *signature;               /* of a card, consent or listing */
    struct record_blob blob;       /* info bytes, a part
                                      of a manifest, or entries */
    struct record_blob layers;     /* piece layers */
    struct record_blob box;        /* a sealed seed, */
    struct record_blob box_spare;  /* and under the spare password */
    struct record_blob parts;      /* hashes of the parts of a manifest */
    struct record_blob patches;    /* one for each of them, or none */
    struct record_blob patch;      /* from `replaces`; no part of the state */
    int64_t size;                  /* bytes of an item */
    int64_t piece_length;          /* bytes */
    int64_t pieces;
    int64_t is_directory, files;
    int64_t is_restored; /* the item is brought back by a holder */
    int64_t takes_over;  /* it is listed, but as by LISTING_NOBODY */
    int64_t quota_bytes; /* new quota; with a new item: that of its publisher */
    int64_t quota_items;
    int64_t group_bytes; /* with a new item: the quota of its group */
    int64_t group_items;
    int64_t total_bytes; /* with a new item or part: of all manifests */
    int64_t total_items;
    int64_t is_hidden; /* a new group that is not listed */
    int64_t from;      /* number of the first of the entries */
    /* Always set. Log entries that earlier releases wrote may lack it; the
     * PLAN_OLD_ limits apply to those, as they did on every other member. */
    int64_t has_raised_limits;
    int64_t heeds_withdrawal; /* refuse a version of a withdrawn item */
    int64_t replaces_bare;    /* a card of the same number that has no box */
    /* Entries that replace a history which ends with `hash`: the roster before
     * them. It follows from what is stored, so it is not encoded. */
    struct roster *common;
};

/* Entries stand in the blob as text and signature, each with its NUL. All
 * their signatures were checked before the mutation was made. */
struct mutation_entry {
    const char *text, *signature;
    int64_t number;
    size_t next;
};

/* Walk them, beginning with all zero; false at the end. */
bool mutation_next_entry(const struct mutation *c, struct mutation_entry *n);

/* A zeroed mutation; release with mutation_free(). */
struct mutation *mutation_new(enum mutation_type type, int64_t time);
void mutation_free(struct mutation *c); /* NULL is allowed. */

/* Append the encoded mutation. 0 or P2P_ETOOBIG with `out` unchanged. */
int mutation_encode(const struct mutation *c, struct buf *out);

/* Read one mutation that fills `size` bytes exactly. On 0 free *out. P2P_EPROTO
 * with a reason in `e` for anything mutation_encode() would not write. */
int mutation_decode(const uint8_t *data, size_t size, struct mutation **out,
                    struct err *e);

/* "group.join", ...; static; for logs. */
const char *mutation_word(enum mutation_type type);

#endif /* P2P_TRACKER_MUTATION_H */
