/* SPDX-License-Identifier: MIT */
/* attempts: how often an address or an account may try a password, make an
 * account, or ask to join.
 *
 * Delays, never locks: an account whose password is guessed answers again
 * after at most ATTEMPTS_DELAY_MAX seconds, and sessions that are logged in
 * are not touched. An attempt counts as failed until it is known to be right,
 * so that parallel attempts do not slip through. Where a user has logged in
 * before he has a count of his own, so guesses of others do not delay him. The
 * caller passes the time.
 */
#ifndef P2P_TRACKER_ATTEMPTS_H
#define P2P_TRACKER_ATTEMPTS_H

#include <stdbool.h>
#include <stdint.h>

struct attempts;

enum {
    ATTEMPTS_FREE = 5,          /* failures of an account without a delay */
    ATTEMPTS_DELAY_MAX = 900,   /* seconds between two attempts at most */
    ATTEMPTS_QUIET = 7200,      /* seconds after which failures are forgotten */
    ATTEMPTS_ADDRESS = 256,     /* failures of an address at once, then one */
    ATTEMPTS_ADDRESS_EVERY = 5, /* every so many seconds */
    ATTEMPTS_ACCOUNTS = 256, /* new accounts of an address at once, unless set
                                otherwise; then one */
    ATTEMPTS_ACCOUNTS_EVERY = 60, /* every so many seconds: each may store much
                                   */
    ATTEMPTS_STREET = 4, /* times as much have an IPv4 /24 or IPv6 /48 as a
                            whole: many get a /48 for themselves */
    ATTEMPTS_JOINS = 64, /* requests of a user at once, each of which calls
                            those who decide; then one */
    ATTEMPTS_JOINS_EVERY = 60, /* every so many seconds */
    ATTEMPTS_WRITES = 16384, /* entries of histories that a user brings at once:
                               to a tracker that has lost them he may bring
                               all; then one */
    ATTEMPTS_WRITES_EVERY = 5, /* every so many seconds */
    ATTEMPTS_INVITED = 600,    /* seconds that an address counts as invited */
    ATTEMPTS_ENTRIES = 65536,  /* remembered; the oldest is forgotten */
};

struct attempts *attempts_new(void); /* Never NULL. */
void attempts_free(struct attempts *t);

/* May `address` (without port) try a password of `user` now? 0: yes, and the
 * attempt is counted. Otherwise the seconds to wait. */
int64_t attempts_login(struct attempts *t, const char *user,
                       const char *address, int64_t now_ms);

/* The attempt was right: it does not count. */
void attempts_login_was_right(struct attempts *t, const char *user,
                              const char *address, int64_t now_ms);

/* How many accounts an address may make at once. */
void attempts_set_accounts(struct attempts *t, unsigned count);

/* May `address` make an account now? As above. */
int64_t attempts_account(struct attempts *t, const char *address,
                         int64_t now_ms);

/* Note that `address` has read an open invitation; ask whether it did lately.
 */
void attempts_invite(struct attempts *t, const char *address, int64_t now_ms);
bool attempts_is_invited(const struct attempts *t, const char *address,
                         int64_t now_ms);

/* May the user ask to be let into a group now? As above. */
int64_t attempts_join(struct attempts *t, const char *user_id, int64_t now_ms);

/* May the user bring `count` entries of a group's history now? As above. */
int64_t attempts_write(struct attempts *t, const char *user_id, int64_t count,
                       int64_t now_ms);

#endif /* P2P_TRACKER_ATTEMPTS_H */
