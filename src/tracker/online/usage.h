/* SPDX-License-Identifier: MIT */
/* usage: what accounts and addresses take of the tracker at the moment: bytes
 * of answers they have not read, traffic, the loop's time, long lines on their
 * way. It says when
 * the next request has to wait, so that nobody can take what belongs to all. An
 * IPv6 /64 is one address. No I/O, no clock: the caller passes the time.
 */
#ifndef P2P_TRACKER_USAGE_H
#define P2P_TRACKER_USAGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct usage;
struct usage_share;

enum {
    USAGE_LINES_PER_ACCOUNT = 4, /* long lines at once */
    USAGE_LINES_PER_ADDRESS = 32,
    USAGE_SAVED_S = 60,   /* traffic of so many seconds may come at once */
    USAGE_SHARES = 65536, /* remembered without a session */
    USAGE_LOOP_MS =
        500, /* of the loop's time an account may have each second */
    USAGE_LOOP_SAVED_MS = 2000, /* and at once */
    USAGE_LOOP_BUSY_MS = 20     /* who had that lately waits for turns */
};

enum { USAGE_UNTIL_READ = -1 };

struct usage_limits {
    uint64_t unread; /* bytes of answers that were not read yet: of all, */
    uint64_t unread_per_address;
    uint64_t unread_per_account;
    uint64_t traffic_per_address; /* bytes a second of requests and answers */
    uint64_t traffic_per_account;
};

/* Of one session; lies in what belongs to it. */
struct usage_part {
    struct usage_share *address;
    struct usage_share *account; /* NULL before the first login */
    size_t unread;
    bool has_line; /* a long line is on its way */
};

struct usage *usage_new(const struct usage_limits *limits);
void usage_free(struct usage *u); /* all parts have left */
void usage_set_limits(struct usage *u, const struct usage_limits *limits);

void usage_enter(struct usage *u, struct usage_part *p, const char *address,
                 int64_t now_ms);
void usage_log_in(struct usage *u, struct usage_part *p, const char *user_id,
                  int64_t now_ms);
void usage_leave(struct usage *u, struct usage_part *p, int64_t now_ms);

/* How much the session has not read now. Returns whether others who waited for
 * this may go on. */
bool usage_set_unread(struct usage *u, struct usage_part *p, size_t bytes);

void usage_add_traffic(struct usage_part *p, size_t bytes, int64_t now_ms);

/* Of the thread that everybody waits for. */
void usage_add_loop(struct usage_part *p, uint64_t us, int64_t now_ms);

/* The same for a change, whose session may be gone or at another tracker. One
 * costs at most what can be saved: the machine may have stood still. */
void usage_add_change(struct usage *u, const char *user_id, uint64_t us,
                      int64_t now_ms);

/* Its account has had so much of the loop that each of its requests has to wait
 * until others had their turn. */
bool usage_is_busy(const struct usage_part *p, int64_t now_ms);

/* May the session's next request be answered? 0: now; more: in so many
 * milliseconds; USAGE_UNTIL_READ: when older answers have been read. */
int64_t usage_wait(const struct usage *u, const struct usage_part *p,
                   int64_t now_ms);

/* Others may have to wait for what this session does not read; its own account
 * may take its time. */
bool usage_presses(const struct usage *u, const struct usage_part *p);

/* A long line begins; false when too many are on their way already. */
bool usage_begin_line(struct usage_part *p);
void usage_end_line(struct usage_part *p);

#endif /* P2P_TRACKER_USAGE_H */
