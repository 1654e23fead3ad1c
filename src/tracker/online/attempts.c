/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/attempts.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "net/address.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/ratelimit.h"

enum { KEY_MAX = 160 }; /* a letter, a name or an address */

struct attempts_entry {
    TAILQ_ENTRY(attempts_entry) link;
    char *key;
    int failures;
    int64_t next_ms; /* no attempt before */
    int64_t last_ms;
    struct ratelimit bucket;
};

/* What an address may do, and its whole neighbourhood together. */
struct attempts_budget {
    char kind;
    double per_second;
    double burst;
};

struct attempts {
    struct map *entries;
    TAILQ_HEAD(, attempts_entry) by_use; /* the oldest first */
    struct attempts_budget accounts;
};

struct attempts *attempts_new(void)
{
    struct attempts *t = mem_calloc(1, sizeof(*t));

    t->entries = map_new();
    TAILQ_INIT(&t->by_use);
    attempts_set_accounts(t, ATTEMPTS_ACCOUNTS);
    return t;
}

void attempts_set_accounts(struct attempts *t, unsigned count)
{
    t->accounts =
        (struct attempts_budget){'c', 1.0 / ATTEMPTS_ACCOUNTS_EVERY, count};
}

static void entry_free(void *value)
{
    struct attempts_entry *n = value;

    free(n->key);
    free(n);
}

void attempts_free(struct attempts *t)
{
    if (t != NULL) {
        map_free(t->entries, entry_free);
        free(t);
    }
}

static void forget(struct attempts *t, struct attempts_entry *n)
{
    TAILQ_REMOVE(&t->by_use, n, link);
    map_remove_text(t->entries, n->key);
    entry_free(n);
}

static struct attempts_entry *entry_of(struct attempts *t, const char *key,
                                       double per_second, double burst,
                                       int64_t now_ms)
{
    struct attempts_entry *n = map_get_text(t->entries, key);

    if (n == NULL) {
        if (map_count(t->entries) >= ATTEMPTS_ENTRIES) {
            forget(t, TAILQ_FIRST(&t->by_use));
        }
        n = mem_calloc(1, sizeof(*n));
        n->key = mem_strdup(key);
        ratelimit_init(&n->bucket, per_second, burst, now_ms);
        map_put_text(t->entries, key, n);
    } else {
        TAILQ_REMOVE(&t->by_use, n, link);
    }
    TAILQ_INSERT_TAIL(&t->by_use, n, link);
    return n;
}

static int64_t seconds_up(int64_t ms)
{
    return ms <= 0 ? 1 : (ms + 999) / 1000;
}

/* An IPv6 host owns a /64, so that is what counts as one address. */
static void address_key(char kind, const char *address, char out[KEY_MAX])
{
    char block[ADDRESS_TEXT_MAX];

    address_block(address, 32, 64, block);
    snprintf(out, KEY_MAX, "%c%s", kind, block);
}

static const struct attempts_budget logins = {'a', 1.0 / ATTEMPTS_ADDRESS_EVERY,
                                              ATTEMPTS_ADDRESS};

static struct ratelimit *address_bucket(struct attempts *t,
                                        const struct attempts_budget *b,
                                        const char *address, int64_t now_ms)
{
    char key[KEY_MAX];

    address_key(b->kind, address, key);
    return &entry_of(t, key, b->per_second, b->burst, now_ms)->bucket;
}

static struct ratelimit *street_bucket(struct attempts *t,
                                       const struct attempts_budget *b,
                                       const char *address, int64_t now_ms)
{
    char block[ADDRESS_TEXT_MAX];
    char key[KEY_MAX];

    address_block(address, 24, 48, block);
    snprintf(key, sizeof(key), "%c/%s", b->kind, block);
    return &entry_of(t, key, ATTEMPTS_STREET * b->per_second,
                     ATTEMPTS_STREET * b->burst, now_ms)
                ->bucket;
}

/* 0, or the seconds until there is something left. Of a street that has used up
 * all no address is remembered. */
static int64_t budget_wait(struct attempts *t, const struct attempts_budget *b,
                           const char *address, int64_t now_ms)
{
    int64_t wait =
        ratelimit_wait_ms(street_bucket(t, b, address, now_ms), 1, now_ms);

    if (wait == 0) {
        wait =
            ratelimit_wait_ms(address_bucket(t, b, address, now_ms), 1, now_ms);
    }
    return wait > 0 ? seconds_up(wait) : 0;
}

static void budget_spend(struct attempts *t, const struct attempts_budget *b,
                         const char *address, int64_t now_ms)
{
    ratelimit_spend(street_bucket(t, b, address, now_ms), 1, now_ms);
    ratelimit_spend(address_bucket(t, b, address, now_ms), 1, now_ms);
}

static void add_token(struct ratelimit *r)
{
    r->tokens = r->tokens + 1 < r->burst ? r->tokens + 1 : r->burst;
}

/* From where a user has logged in before, his attempts are counted apart:
 * guesses of others do not keep him out. */
static void known_key(const char *user, const char *address, char out[KEY_MAX])
{
    char place[KEY_MAX];

    address_key('@', address, place);
    snprintf(out, KEY_MAX, "k%.64s%.64s", user, place);
}

static struct attempts_entry *user_entry(struct attempts *t, const char *user,
                                         const char *address, int64_t now_ms)
{
    char key[KEY_MAX];

    known_key(user, address, key);
    if (map_get_text(t->entries, key) == NULL) {
        snprintf(key, sizeof(key), "u%s", user);
    }
    return entry_of(t, key, 1, 1, now_ms);
}

static int64_t delay_ms(int failures)
{
    int beyond = failures - ATTEMPTS_FREE;

    if (beyond < 0) {
        return 0;
    }
    if (beyond > 9) {
        return ATTEMPTS_DELAY_MAX * 1000;
    }
    return INT64_C(1000) << beyond;
}

int64_t attempts_login(struct attempts *t, const char *user,
                       const char *address, int64_t now_ms)
{
    int64_t wait = budget_wait(t, &logins, address, now_ms);
    struct attempts_entry *u;

    /* First: names are free, and new ones would push out what is remembered. */
    if (wait > 0) {
        return wait;
    }
    u = user_entry(t, user, address, now_ms);
    if (u->last_ms + ATTEMPTS_QUIET * INT64_C(1000) < now_ms) {
        u->failures = 0;
    }
    if (u->next_ms > now_ms) {
        return seconds_up(u->next_ms - now_ms);
    }
    budget_spend(t, &logins, address, now_ms);
    u->failures++;
    u->last_ms = now_ms;
    u->next_ms = now_ms + delay_ms(u->failures);
    return 0;
}

static void give_back(struct attempts *t, const char *address, int64_t now_ms)
{
    add_token(street_bucket(t, &logins, address, now_ms));
    add_token(address_bucket(t, &logins, address, now_ms));
}

void attempts_login_was_right(struct attempts *t, const char *user,
                              const char *address, int64_t now_ms)
{
    char key[KEY_MAX];

    give_back(t, address, now_ms);
    forget(t, user_entry(t, user, address, now_ms));
    known_key(user, address, key);
    entry_of(t, key, 1, 1, now_ms);
}

int64_t attempts_account(struct attempts *t, const char *address,
                         int64_t now_ms)
{
    int64_t wait = budget_wait(t, &t->accounts, address, now_ms);

    if (wait == 0) {
        budget_spend(t, &t->accounts, address, now_ms);
    }
    return wait;
}

void attempts_invite(struct attempts *t, const char *address, int64_t now_ms)
{
    char key[KEY_MAX];

    address_key('i', address, key);
    entry_of(t, key, 1, 1, now_ms)->last_ms = now_ms;
}

bool attempts_is_invited(const struct attempts *t, const char *address,
                         int64_t now_ms)
{
    const struct attempts_entry *n;
    char key[KEY_MAX];

    address_key('i', address, key);
    n = map_get_text(t->entries, key);
    return n != NULL && now_ms - n->last_ms <= ATTEMPTS_INVITED * INT64_C(1000);
}

/* What a user may do `burst` times at once, then once in `every` seconds. */
static int64_t user_budget(struct attempts *t, char kind, const char *user_id,
                           double every, double burst, int64_t count,
                           int64_t now_ms)
{
    char key[KEY_MAX];
    struct ratelimit *bucket;
    int64_t wait;

    snprintf(key, sizeof(key), "%c%s", kind, user_id);
    bucket = &entry_of(t, key, 1.0 / every, burst, now_ms)->bucket;
    wait = ratelimit_wait_ms(bucket, 1, now_ms);
    if (wait > 0) {
        return seconds_up(wait);
    }
    ratelimit_spend(bucket, (double)count, now_ms);
    return 0;
}

int64_t attempts_join(struct attempts *t, const char *user_id, int64_t now_ms)
{
    return user_budget(t, 'j', user_id, ATTEMPTS_JOINS_EVERY, ATTEMPTS_JOINS, 1,
                       now_ms);
}

int64_t attempts_write(struct attempts *t, const char *user_id, int64_t count,
                       int64_t now_ms)
{
    return user_budget(t, 'w', user_id, ATTEMPTS_WRITES_EVERY, ATTEMPTS_WRITES,
                       count, now_ms);
}
