/* SPDX-License-Identifier: MIT */
/* command: one entry of the tracker's log: a change that somebody asked for.
 *
 * Everything that is not a function of the state travels inside: times and
 * the limits of that moment. Encoded
 * as a version byte, a type byte and fields in ascending order of their tags.
 */
#ifndef P2P_TRACKER_COMMAND_H
#define P2P_TRACKER_COMMAND_H

#include <stdint.h>

#include "tracker/record.h"

struct buf;
struct err;

/* The numbers are on disk and on the wire between trackers: never reuse. */
enum command_type {
    COMMAND_NONE = 0,
    COMMAND_JOIN = 6,
    COMMAND_REJECT = 8,
    COMMAND_LEAVE = 9, /* take a request back */
    COMMAND_PUBLISH = 14,
    COMMAND_UNPUBLISH = 15,
    COMMAND_EXPIRE = 17, /* forget what is past its time */
    /* By an operator; there is no actor. */
    COMMAND_LOCK = 18,
    COMMAND_UNLOCK = 19,
    COMMAND_USER_DELETE = 20,
    COMMAND_GROUP_DROP = 21,
    COMMAND_QUOTA = 22,    /* of user_id, or of group_id */
    COMMAND_PUT_PART = 23, /* by a member */
    COMMAND_WRITE = 24,    /* entries of a group's history */
    COMMAND_CARD = 25,     /* a new account, or a new password */
    COMMAND_SIGN = 26,     /* an item anew */
    COMMAND_CERTIFY = 27,  /* blob: key, NUL, certificate, NUL, key ... */
    COMMAND_TYPES
};

enum {
    COMMAND_TEXT_MAX = 16 * 1024,  /* bytes */
    COMMAND_BLOB_MAX = 1024 * 1024 /* bytes of a part: no command is long */
};

struct command {
    enum command_type type;
    int64_t time;                  /* when it was asked for */
    char op[RECORD_ID];            /* operation id or "" */
    char actor_id[RECORD_ID];      /* who asks; "" for a new account */
    char user_id[RECORD_ID];       /* the user it is done to */
    char group_id[RECORD_ID];      /* the group it is about */
    char login[RECORD_HASH];       /* SHA-256 of the login secret, */
    char login_spare[RECORD_HASH]; /* and of the one of the spare password */
    char hash[RECORD_HASH];        /* of an item, a part or an entry */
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
    int64_t size;                  /* bytes of an item */
    int64_t piece_length;          /* bytes */
    int64_t pieces;
    int64_t is_directory;
    int64_t is_restored; /* the item is brought back by a holder */
    int64_t quota_bytes; /* new quota; with a new item: that of its publisher */
    int64_t quota_items;
    int64_t group_bytes; /* with a new item: the quota of its group */
    int64_t group_items;
    int64_t total_bytes; /* with a new item or part: of all manifests */
    int64_t total_items;
    int64_t is_hidden; /* a new group that is not listed */
    int64_t from;      /* number of the first of the entries */
    /* Entries that replace a history which ends with `hash`: the roster before
     * them. It follows from what is stored, so it is not encoded. */
    struct roster *common;
};

/* Entries stand in the blob as text and signature, each with its NUL. All
 * their signatures were checked before the command was made. */
struct command_entry {
    const char *text, *signature;
    int64_t number;
    size_t next;
};

/* Walk them, beginning with all zero; false at the end. */
bool command_next_entry(const struct command *c, struct command_entry *n);

/* A zeroed command; release with command_free(). */
struct command *command_new(enum command_type type, int64_t time);
void command_free(struct command *c); /* NULL is allowed. */

/* Append the encoded command. 0 or P2P_ETOOBIG with `out` unchanged. */
int command_encode(const struct command *c, struct buf *out);

/* Read one command that fills `size` bytes exactly. On 0 free *out. P2P_EPROTO
 * with a reason in `e` for anything command_encode() would not write. */
int command_decode(const uint8_t *data, size_t size, struct command **out,
                   struct err *e);

/* "group.join", ...; static; for logs. */
const char *command_word(enum command_type type);

#endif /* P2P_TRACKER_COMMAND_H */
