/* SPDX-License-Identifier: MIT */
/* book: the computers of one swarm's members: whom to call next and where, with
 * back-off. A pure data structure.
 *
 * A computer that a tracker names has a key and all its addresses. Of others
 * (named by members, or met before) only an address is known until they answer.
 */
#ifndef P2P_ENGINE_BOOK_H
#define P2P_ENGINE_BOOK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/peers/member/endpoint.h"

struct book;

enum {
    BOOK_ENTRIES = 2000, /* most computers of a swarm */
    BOOK_ADDRESS = ENDPOINT_ADDRESS,
    BOOK_RETRY_MS = 2000,  /* after the first failure, then doubled */
    BOOK_MISSED_MS = 1000, /* the same when somebody answered: one of the two
                              may just be learning that the other is a member */
    BOOK_RETRY_MAX_MS = 300000,
    /* Addresses that other members named: so many at most, so many tried at
     * once, so often when nobody answers. */
    BOOK_INTRODUCED = 500,
    BOOK_INTRODUCED_AT_ONCE = 10,
    BOOK_INTRODUCED_TRIES = 3,
    BOOK_SEEDS_FIRST = 4, /* more would keep downloaders from each other */
};

enum book_state {
    BOOK_IDLE,
    BOOK_DIALING,   /* `owner` is set */
    BOOK_CONNECTED, /* some connection leads there, ours or theirs */
    BOOK_NEVER,     /* ourselves */
};

struct book_entry {
    char key[ENDPOINT_KEY];          /* "": not known yet */
    char id[ENDPOINT_ID];            /* the tracker knows it by that; or "" */
    char (*addresses)[BOOK_ADDRESS]; /* the one to try first is first */
    size_t count;                    /* 0: it can only be met */
    enum book_state state;
    enum callable callable;
    bool dropped;       /* the tracker says it left; forget when idle */
    bool has_all;       /* the tracker says so */
    bool is_introduced; /* by a member; the tracker never named it */
    bool is_apart;      /* no network of this computer leads to it */
    bool is_proven;     /* some member was connected there */
    uint32_t introducer;
    unsigned failures;
    unsigned misses; /* addresses that led elsewhere, one after the other */
    int64_t next_ms; /* do not call before */
    void *owner;     /* of whoever set DIALING */
};

struct book *book_new(void);
void book_free(struct book *b); /* NULL is allowed */

/* The entry of a computer that a tracker names (made when new), with what is
 * told of it now; its key may be "". NULL when the book is full. */
struct book_entry *book_add(struct book *b, const struct endpoint *p);

/* The entry for an address "ip:port", NULL when it is refused: no port, a group
 * address, or the book is full. */
struct book_entry *book_add_address(struct book *b, const char *address);

/* The same for an address that a member named. It takes no place from the
 * others: when there are too many, one that did not answer makes room. */
struct book_entry *book_introduce(struct book *b, const char *address,
                                  uint32_t introducer);
struct book_entry *book_find(const struct book *b, const char *address);
struct book_entry *book_find_key(const struct book *b, const char *key);
/* Does the tracker tell nothing new of where it is? */
bool book_has_same(const struct book_entry *e, const struct endpoint *p);
void book_drop(struct book *b, struct book_entry *e); /* NULL is allowed */

/* Somebody said who it is, by its certificate and peer id; `e` is whom we meant
 * to call, or NULL when it called us. Returns its own entry, NULL only for one
 * that called; `e` may be gone, or is another one, whose turn comes again. */
struct book_entry *book_know(struct book *b, struct book_entry *e,
                             const char *key, const char *address,
                             int64_t now_ms);

/* We are connected, and `address` leads there. */
void book_connected(struct book_entry *e, const char *address);

/* A dial or connection ended. `good`: it had worked. */
void book_ended(struct book *b, struct book_entry *e, bool good,
                int64_t now_ms);

/* A dial ended in which somebody answered, but would not talk. */
void book_refused(struct book *b, struct book_entry *e, int64_t now_ms);

/* `address` answered, but is not this computer, or nobody of the group: the
 * next one is tried at once, and after the last one it counts as a failure. */
void book_missed(struct book *b, struct book_entry *e, const char *address,
                 int64_t now_ms);

/* The entry to dial now (a few seeds first, those named by members last), or
 * NULL and in *wait_ms how long until one is due (-1: there is none). */
struct book_entry *book_next(const struct book *b, int64_t now_ms,
                             int64_t *wait_ms);

/* Forget waiting times: somebody tells that it is worth trying. */
void book_hurry(struct book *b);
size_t book_count(const struct book *b);
size_t book_count_state(const struct book *b, enum book_state state);
struct book_entry *book_walk(const struct book *b, size_t *cursor);

#endif /* P2P_ENGINE_BOOK_H */
