/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/policy/book.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/peers/member/introduce.h"
#include "util/ipscope.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/peermsg.h"

struct book {
    struct map *entries;    /* all, by their own address in memory */
    struct map *by_key;     /* those whose key is known */
    struct map *by_address; /* the first one that had it */
    size_t introduced;      /* of all */
};

struct book *book_new(void)
{
    struct book *b = mem_calloc(1, sizeof *b);

    b->entries = map_new();
    b->by_key = map_new();
    b->by_address = map_new();
    return b;
}

static void free_entry(void *entry)
{
    struct book_entry *e = entry;

    free(e->addresses);
    free(e);
}

void book_free(struct book *b)
{
    if (b != NULL) {
        map_free(b->by_key, NULL);
        map_free(b->by_address, NULL);
        map_free(b->entries, free_entry);
        free(b);
    }
}

static bool is_usable(const char *address)
{
    struct peermsg_address a;

    return strlen(address) < BOOK_ADDRESS && introduce_from_text(address, &a) &&
           introduce_scope(&a) != IPSCOPE_NONE;
}

struct book_entry *book_find(const struct book *b, const char *address)
{
    return map_get_text(b->by_address, address);
}

struct book_entry *book_find_key(const struct book *b, const char *key)
{
    return map_get_text(b->by_key, key);
}

/* ---- Entries and their addresses --------------------------------------- */

static struct book_entry *insert(struct book *b)
{
    struct book_entry *e = mem_calloc(1, sizeof *e);

    (void)map_put(b->entries, &e, sizeof e, e);
    return e;
}

static void set_key(struct book *b, struct book_entry *e, const char *key)
{
    if (e->key[0] != '\0') {
        (void)map_remove_text(b->by_key, e->key);
    }
    (void)snprintf(e->key, sizeof e->key, "%s", key);
    if (e->key[0] != '\0') {
        (void)map_put_text(b->by_key, e->key, e);
    }
}

static size_t find_address(const struct book_entry *e, const char *address)
{
    size_t i = 0;

    while (i < e->count && strcmp(e->addresses[i], address) != 0) {
        i++;
    }
    return i;
}

static void move_address(struct book_entry *e, size_t from, size_t to)
{
    char address[BOOK_ADDRESS];

    memcpy(address, e->addresses[from], sizeof address);
    if (from < to) {
        memmove(e->addresses[from], e->addresses[from + 1],
                (to - from) * sizeof address);
    } else {
        memmove(e->addresses[to + 1], e->addresses[to],
                (from - to) * sizeof address);
    }
    memcpy(e->addresses[to], address, sizeof address);
}

static void remove_address(struct book *b, struct book_entry *e, size_t i)
{
    if (book_find(b, e->addresses[i]) == e) {
        (void)map_remove_text(b->by_address, e->addresses[i]);
    }
    e->count--;
    memmove(e->addresses[i], e->addresses[i + 1],
            (e->count - i) * sizeof *e->addresses);
}

/* Behind the others. */
static void add_address(struct book *b, struct book_entry *e,
                        const char *address)
{
    if (e->count == ENDPOINT_ADDRESSES || find_address(e, address) < e->count) {
        return;
    }
    e->addresses = mem_resize(e->addresses, e->count + 1, sizeof *e->addresses);
    (void)snprintf(e->addresses[e->count], BOOK_ADDRESS, "%s", address);
    if (book_find(b, address) == NULL) {
        (void)map_put_text(b->by_address, address, e);
    }
    e->count++;
}

static void forget(struct book *b, struct book_entry *e)
{
    b->introduced -= e->is_introduced;
    while (e->count > 0) {
        remove_address(b, e, e->count - 1);
    }
    if (e->key[0] != '\0') {
        (void)map_remove_text(b->by_key, e->key);
    }
    (void)map_remove(b->entries, &e, sizeof e);
    free_entry(e);
}

static bool is_full(const struct book *b)
{
    return map_count(b->entries) - b->introduced >=
           BOOK_ENTRIES - BOOK_INTRODUCED;
}

/* Somebody better than a member names it. */
static void keep_named(struct book *b, struct book_entry *e)
{
    e->dropped = false;
    b->introduced -= e->is_introduced;
    e->is_introduced = false;
}

/* Nothing new: then the order stays that experience gave them. */
bool book_has_same(const struct book_entry *e, const struct endpoint *p)
{
    for (size_t i = 0; i < p->count; i++) {
        if (find_address(e, p->addresses[i]) == e->count) {
            return false;
        }
    }
    return p->count == 0 || e->count == p->count;
}

static void set_addresses(struct book *b, struct book_entry *e,
                          const struct endpoint *p)
{
    while (e->count > 0) {
        remove_address(b, e, e->count - 1);
    }
    for (size_t i = 0; i < p->count; i++) {
        if (is_usable(p->addresses[i])) {
            add_address(b, e, p->addresses[i]);
        }
    }
}

/* One of its addresses is known, but not yet whose it is. */
static struct book_entry *find_nameless(const struct book *b,
                                        const struct endpoint *p)
{
    for (size_t i = 0; i < p->count; i++) {
        struct book_entry *e = book_find(b, p->addresses[i]);

        if (e != NULL && e->key[0] == '\0') {
            return e;
        }
    }
    return NULL;
}

struct book_entry *book_add(struct book *b, const struct endpoint *p)
{
    struct book_entry *e = book_find_key(b, p->key);

    if (e == NULL) {
        e = find_nameless(b, p);
        if (e == NULL && is_full(b)) {
            return NULL;
        }
        e = e != NULL ? e : insert(b);
        set_key(b, e, p->key);
    }
    keep_named(b, e);
    (void)snprintf(e->id, sizeof e->id, "%s", p->id);
    /* Whoever was met elsewhere may be behind a router now. */
    e->is_proven = e->is_proven && book_has_same(e, p);
    if (!book_has_same(e, p) || (p->has_all && !e->has_all)) {
        set_addresses(b, e, p);
    }
    e->has_all = p->has_all;
    e->callable = p->callable;
    return e;
}

struct book_entry *book_add_address(struct book *b, const char *address)
{
    struct book_entry *e = book_find(b, address);

    if (e != NULL) {
        keep_named(b, e);
        return e;
    }
    if (is_full(b) || !is_usable(address)) {
        return NULL;
    }
    e = insert(b);
    add_address(b, e, address);
    return e;
}

/* The introduced one that failed most often; NULL when none did. */
static struct book_entry *find_worst(const struct book *b)
{
    size_t cursor = 0;
    struct book_entry *worst = NULL;
    struct book_entry *e = book_walk(b, &cursor);

    while (e != NULL) {
        if (e->is_introduced && e->state == BOOK_IDLE && e->failures > 0 &&
            (worst == NULL || e->failures > worst->failures)) {
            worst = e;
        }
        e = book_walk(b, &cursor);
    }
    return worst;
}

struct book_entry *book_introduce(struct book *b, const char *address,
                                  uint32_t introducer)
{
    struct book_entry *e = book_find(b, address);

    if (e != NULL) {
        return e;
    }
    if (!is_usable(address)) {
        return NULL;
    }
    if (b->introduced >= BOOK_INTRODUCED) {
        e = find_worst(b);
        if (e == NULL) {
            return NULL;
        }
        forget(b, e);
    }
    e = insert(b);
    add_address(b, e, address);
    e->is_introduced = true;
    e->introducer = introducer;
    b->introduced++;
    return e;
}

/* Only somebody's word that there is anybody. */
static bool is_stranger(const struct book_entry *e)
{
    return e->is_introduced && !e->is_proven;
}

void book_drop(struct book *b, struct book_entry *e)
{
    if (e == NULL || e->state == BOOK_NEVER) {
        return;
    }
    if (e->state == BOOK_IDLE) {
        forget(b, e);
        return;
    }
    e->dropped = true;
}

/* ---- What became of a call --------------------------------------------- */

void book_connected(struct book_entry *e, const char *address)
{
    size_t i = find_address(e, address);

    if (i < e->count) {
        move_address(e, i, 0);
    }
    e->state = BOOK_CONNECTED;
    e->misses = 0;
}

/* `wait` is that after the first failure. */
static void rest(struct book *b, struct book_entry *e, bool good, int64_t wait,
                 int64_t now_ms)
{
    e->owner = NULL;
    if (e->state == BOOK_NEVER) {
        return;
    }
    e->state = BOOK_IDLE;
    if (e->dropped) {
        forget(b, e);
        return;
    }
    e->misses = 0;
    e->failures = good ? 0 : e->failures + 1;
    if (is_stranger(e) && e->failures >= BOOK_INTRODUCED_TRIES) {
        forget(b, e);
        return;
    }
    for (unsigned i = 1; i < e->failures && wait < BOOK_RETRY_MAX_MS; i++) {
        wait *= 2;
    }
    wait = now_ms + (wait < BOOK_RETRY_MAX_MS ? wait : BOOK_RETRY_MAX_MS);
    if (e->next_ms < wait) { /* else somebody wants it to wait longer */
        e->next_ms = wait;
    }
}

void book_ended(struct book *b, struct book_entry *e, bool good, int64_t now_ms)
{
    rest(b, e, good, BOOK_RETRY_MS, now_ms);
}

void book_refused(struct book *b, struct book_entry *e, int64_t now_ms)
{
    rest(b, e, false, BOOK_MISSED_MS, now_ms);
}

void book_missed(struct book *b, struct book_entry *e, const char *address,
                 int64_t now_ms)
{
    size_t i = find_address(e, address);

    if (i < e->count) {
        move_address(e, i, e->count - 1);
    }
    e->misses++;
    if (e->misses >= e->count || e->dropped || e->state == BOOK_NEVER) {
        rest(b, e, false, BOOK_MISSED_MS, now_ms);
        return;
    }
    e->owner = NULL;
    e->state = BOOK_IDLE;
    e->next_ms = now_ms;
}

/* `from` is the same computer as `to`, under an address of its own. */
static void merge(struct book *b, struct book_entry *to,
                  struct book_entry *from)
{
    struct endpoint p = {.count = 0};

    for (size_t i = 0; i < from->count; i++) {
        memcpy(p.addresses[p.count], from->addresses[i], BOOK_ADDRESS);
        p.count++;
    }
    forget(b, from); /* first: the addresses are those of `to` now */
    for (size_t i = 0; i < p.count; i++) {
        add_address(b, to, p.addresses[i]);
    }
}

struct book_entry *book_know(struct book *b, struct book_entry *e,
                             const char *key, const char *address,
                             int64_t now_ms)
{
    struct book_entry *own = book_find_key(b, key);

    if (e == NULL || own == e) {
        return own;
    }
    if (own == NULL && (e->id[0] == '\0' || e->count <= 1 || is_full(b))) {
        set_key(b, e, key); /* it was started again since it was named */
        e->id[0] = '\0';
        e->has_all = false;
        return e;
    }
    if (own != NULL && e->key[0] == '\0') {
        merge(b, own, e);
        return own;
    }
    if (own == NULL) { /* a neighbour that nobody named */
        own = insert(b);
        set_key(b, own, key);
        add_address(b, own, address);
    }
    book_missed(b, e, address, now_ms);
    return own;
}

/* ---- Whose turn it is -------------------------------------------------- */

struct book_entry *book_walk(const struct book *b, size_t *cursor)
{
    return map_next(b->entries, cursor, NULL, NULL);
}

static bool is_likely_seed(const struct book_entry *e)
{
    return e->has_all && (e->failures == 0 || e->state == BOOK_CONNECTED);
}

/* How many of this kind are being called, or are connected. */
static size_t count_busy(const struct book *b,
                         bool (*is_kind)(const struct book_entry *e))
{
    size_t cursor = 0, count = 0;
    struct book_entry *e = book_walk(b, &cursor);

    while (e != NULL) {
        count += is_kind(e) &&
                 (e->state == BOOK_DIALING || e->state == BOOK_CONNECTED);
        e = book_walk(b, &cursor);
    }
    return count;
}

static bool goes_before(const struct book_entry *a, const struct book_entry *b,
                        bool wants_seed, int64_t now_ms)
{
    bool are_due = a->next_ms <= now_ms && b->next_ms <= now_ms;

    if (are_due && is_stranger(a) != is_stranger(b)) {
        return is_stranger(b);
    }
    if (are_due && wants_seed && is_likely_seed(a) != is_likely_seed(b)) {
        return is_likely_seed(a);
    }
    return a->next_ms < b->next_ms;
}

struct book_entry *book_next(const struct book *b, int64_t now_ms,
                             int64_t *wait_ms)
{
    size_t cursor = 0;
    bool no_strangers = count_busy(b, is_stranger) >= BOOK_INTRODUCED_AT_ONCE;
    bool wants_seed = count_busy(b, is_likely_seed) < BOOK_SEEDS_FIRST;
    struct book_entry *best = NULL;
    struct book_entry *e = book_walk(b, &cursor);

    while (e != NULL) {
        if (e->state == BOOK_IDLE && (e->count > 0 || e->id[0] != '\0') &&
            !(no_strangers && is_stranger(e)) &&
            (best == NULL || goes_before(e, best, wants_seed, now_ms))) {
            best = e;
        }
        e = book_walk(b, &cursor);
    }
    *wait_ms = -1;
    if (best != NULL && best->next_ms > now_ms) {
        *wait_ms = best->next_ms - now_ms;
        best = NULL;
    }
    return best;
}

void book_hurry(struct book *b)
{
    size_t cursor = 0;
    struct book_entry *e = book_walk(b, &cursor);

    while (e != NULL) {
        e->next_ms = 0;
        e = book_walk(b, &cursor);
    }
}

size_t book_count(const struct book *b)
{
    return map_count(b->entries);
}

size_t book_count_state(const struct book *b, enum book_state state)
{
    size_t cursor = 0, count = 0;
    struct book_entry *e = book_walk(b, &cursor);

    while (e != NULL) {
        count += e->state == state;
        e = book_walk(b, &cursor);
    }
    return count;
}
