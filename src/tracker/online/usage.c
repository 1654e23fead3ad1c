/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/usage.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "net/address.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/ratelimit.h"

/* What the sessions of one account, or of one address, take together. It stays
 * a while after the last of them: who comes again has not been forgotten. */
struct usage_share {
    char *key;
    unsigned sessions;
    unsigned lines;
    uint64_t unread;
    struct ratelimit traffic;
    struct ratelimit loop;         /* milliseconds; of accounts */
    TAILQ_ENTRY(usage_share) link; /* while there is no session */
};

struct usage {
    struct usage_limits limits;
    uint64_t unread;
    struct map *shares;               /* "a" address, "u" user id */
    TAILQ_HEAD(, usage_share) absent; /* without sessions, the oldest first */
    size_t absent_count;
};

struct usage *usage_new(const struct usage_limits *limits)
{
    struct usage *u = mem_calloc(1, sizeof(*u));

    u->limits = *limits;
    u->shares = map_new();
    TAILQ_INIT(&u->absent);
    return u;
}

static void share_free(void *value)
{
    struct usage_share *s = value;

    assert(s->sessions == 0);
    free(s->key);
    free(s);
}

void usage_free(struct usage *u)
{
    if (u != NULL) {
        map_free(u->shares, share_free);
        free(u);
    }
}

static void set_rate(struct ratelimit *r, uint64_t per_second)
{
    double burst = (double)per_second * USAGE_SAVED_S;

    r->tokens += burst - r->burst; /* what was used stays used */
    r->burst = burst;
    r->per_second = (double)per_second;
}

void usage_set_limits(struct usage *u, const struct usage_limits *limits)
{
    struct usage_share *s;
    size_t cursor = 0;

    u->limits = *limits;
    while ((s = map_next(u->shares, &cursor, NULL, NULL)) != NULL) {
        set_rate(&s->traffic, s->key[0] == 'a' ? limits->traffic_per_address
                                               : limits->traffic_per_account);
    }
}

/* ---- Shares ------------------------------------------------------------- */

static struct usage_share *join(struct usage *u, char kind, const char *name,
                                uint64_t per_second, int64_t now_ms)
{
    char key[ADDRESS_TEXT_MAX + 1];
    struct usage_share *s;

    snprintf(key, sizeof(key), "%c%s", kind, name);
    s = map_get_text(u->shares, key);
    if (s == NULL) {
        s = mem_calloc(1, sizeof(*s));
        s->key = mem_strdup(key);
        ratelimit_init(&s->traffic, (double)per_second,
                       (double)per_second * USAGE_SAVED_S, now_ms);
        ratelimit_init(&s->loop, USAGE_LOOP_MS, USAGE_LOOP_SAVED_MS, now_ms);
        map_put_text(u->shares, key, s);
    } else if (s->sessions == 0) {
        TAILQ_REMOVE(&u->absent, s, link);
        u->absent_count--;
    }
    s->sessions++;
    return s;
}

/* Shares that have all their traffic and time again are as good as new. */
static void forget(struct usage *u, int64_t now_ms)
{
    struct usage_share *s;

    while ((s = TAILQ_FIRST(&u->absent)) != NULL) {
        if (u->absent_count <= USAGE_SHARES &&
            (ratelimit_wait_ms(&s->traffic, s->traffic.burst, now_ms) > 0 ||
             ratelimit_wait_ms(&s->loop, s->loop.burst, now_ms) > 0)) {
            return;
        }
        TAILQ_REMOVE(&u->absent, s, link);
        u->absent_count--;
        map_remove_text(u->shares, s->key);
        share_free(s);
    }
}

static void part_from(struct usage *u, struct usage_share *s, int64_t now_ms)
{
    s->sessions--;
    if (s->sessions == 0) {
        TAILQ_INSERT_TAIL(&u->absent, s, link);
        u->absent_count++;
        forget(u, now_ms);
    }
}

/* ---- Sessions ----------------------------------------------------------- */

void usage_enter(struct usage *u, struct usage_part *p, const char *address,
                 int64_t now_ms)
{
    char block[ADDRESS_TEXT_MAX];

    memset(p, 0, sizeof(*p));
    address_block(address, 32, 64, block);
    p->address = join(u, 'a', block, u->limits.traffic_per_address, now_ms);
}

static void leave_account(struct usage *u, struct usage_part *p, int64_t now_ms)
{
    if (p->account != NULL) {
        p->account->unread -= p->unread;
        p->account->lines -= p->has_line;
        part_from(u, p->account, now_ms);
        p->account = NULL;
    }
}

void usage_log_in(struct usage *u, struct usage_part *p, const char *user_id,
                  int64_t now_ms)
{
    if (p->account != NULL && strcmp(p->account->key + 1, user_id) == 0) {
        return;
    }
    leave_account(u, p, now_ms);
    p->account = join(u, 'u', user_id, u->limits.traffic_per_account, now_ms);
    p->account->unread += p->unread;
    p->account->lines += p->has_line;
}

void usage_leave(struct usage *u, struct usage_part *p, int64_t now_ms)
{
    usage_end_line(p);
    usage_set_unread(u, p, 0);
    leave_account(u, p, now_ms);
    part_from(u, p->address, now_ms);
    p->address = NULL;
}

/* ---- Answers that were not read ----------------------------------------- */

static bool is_full(const struct usage *u, const struct usage_part *p)
{
    return u->unread >= u->limits.unread ||
           p->address->unread >= u->limits.unread_per_address ||
           (p->account != NULL &&
            p->account->unread >= u->limits.unread_per_account);
}

bool usage_set_unread(struct usage *u, struct usage_part *p, size_t bytes)
{
    bool was_full = is_full(u, p);
    uint64_t more = (uint64_t)bytes - p->unread; /* modulo 2^64, as the sums */

    u->unread += more;
    p->address->unread += more;
    if (p->account != NULL) {
        p->account->unread += more;
    }
    p->unread = bytes;
    return was_full && !is_full(u, p);
}

bool usage_presses(const struct usage *u, const struct usage_part *p)
{
    return u->unread >= u->limits.unread ||
           p->address->unread >= u->limits.unread_per_address;
}

/* ---- Traffic ------------------------------------------------------------ */

void usage_add_traffic(struct usage_part *p, size_t bytes, int64_t now_ms)
{
    ratelimit_spend(&p->address->traffic, (double)bytes, now_ms);
    if (p->account != NULL) {
        ratelimit_spend(&p->account->traffic, (double)bytes, now_ms);
    }
}

void usage_add_loop(struct usage_part *p, uint64_t us, int64_t now_ms)
{
    if (p->account != NULL) {
        ratelimit_spend(&p->account->loop, (double)us / 1000, now_ms);
    }
}

void usage_add_change(struct usage *u, const char *user_id, uint64_t us,
                      int64_t now_ms)
{
    const uint64_t most = USAGE_LOOP_SAVED_MS * UINT64_C(1000);
    char key[ADDRESS_TEXT_MAX + 1];

    snprintf(key, sizeof(key), "u%s", user_id);
    usage_add_loop(
        &(struct usage_part){.account = map_get_text(u->shares, key)},
        us < most ? us : most, now_ms);
}

bool usage_is_busy(const struct usage_part *p, int64_t now_ms)
{
    return p->account != NULL &&
           ratelimit_wait_ms(&p->account->loop,
                             USAGE_LOOP_SAVED_MS - USAGE_LOOP_BUSY_MS,
                             now_ms) > 0;
}

static int64_t longer(int64_t a, int64_t b)
{
    return a > b ? a : b;
}

int64_t usage_wait(const struct usage *u, const struct usage_part *p,
                   int64_t now_ms)
{
    int64_t wait = ratelimit_wait_ms(&p->address->traffic, 1, now_ms);

    if (is_full(u, p)) {
        return USAGE_UNTIL_READ;
    }
    if (p->account != NULL) {
        wait = longer(wait, ratelimit_wait_ms(&p->account->traffic, 1, now_ms));
        wait = longer(wait, ratelimit_wait_ms(&p->account->loop, 1, now_ms));
    }
    return wait;
}

/* ---- Long lines --------------------------------------------------------- */

bool usage_begin_line(struct usage_part *p)
{
    if (p->address->lines >= USAGE_LINES_PER_ADDRESS ||
        (p->account != NULL && p->account->lines >= USAGE_LINES_PER_ACCOUNT)) {
        return false;
    }
    p->has_line = true;
    p->address->lines++;
    if (p->account != NULL) {
        p->account->lines++;
    }
    return true;
}

void usage_end_line(struct usage_part *p)
{
    if (p->has_line) {
        p->has_line = false;
        p->address->lines--;
        if (p->account != NULL) {
            p->account->lines--;
        }
    }
}
