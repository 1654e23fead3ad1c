/* SPDX-License-Identifier: MIT */
/* origin: when may an origin be asked? An origin is a member that serves a
 * whole directory: the source of last resort.
 *
 * It gives what nobody else can give now. It joins the others once their lines
 * have kept us waiting for a second, unless other takers keep it busy. A busy
 * origin, or a relay, joins only when the others give less than ORIGIN_ENOUGH.
 * Later items do not wait for slow members again.
 * Pure: no sockets, no clock.
 */
#ifndef P2P_ENGINE_ORIGIN_H
#define P2P_ENGINE_ORIGIN_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;

enum {
    ORIGIN_WAIT_MS = 1000,  /* for others: until they are connected, and until
                               they unchoke us */
    ORIGIN_JUDGE_MS = 3000, /* then the rate of others can be judged */
    ORIGIN_ENOUGH = 512 * 1024, /* bytes per second of all others together:
                                   films play, and who serves for everybody is
                                   left alone */
    ORIGIN_FAST =
        16 * 1024 *
        1024, /* bytes per second: more than a line of 100 Mbit/s carries */
    ORIGIN_SAMPLE_MS = 100,
    ORIGIN_KEEP_MS = 60000, /* a slow computer is remembered */
    ORIGIN_MINOR = 3,       /* less than one byte in so many */
};

/* What a computer has given us, over all items. */
struct origin_member {
    double peak;    /* bytes per second, lately */
    uint64_t bytes; /* since begin_ms */
    int64_t begin_ms;
    int64_t slow_until_ms;
    int64_t needed_until_ms; /* as an origin: the others were slow */
};
void origin_member_gave(struct origin_member *m, uint64_t bytes,
                        int64_t now_ms);

/* What is known of all who are not origins. */
struct origin_others {
    bool are_connecting; /* some are dialled, or have not told what they have */
    int64_t waited_ms;   /* since the origin could be asked */
    uint32_t able;       /* how many can be asked now */
    int64_t able_ms;     /* since when without a break some can */
    double rate;         /* bytes per second of those */
    double peak;         /* the sum of their peaks */
    bool were_slow;      /* each of them, for an earlier item */
    bool is_our_limit;   /* our own speed limit or disk holds them back */
};

/* What is known of the origin. */
struct origin_server {
    double rate;     /* that it has told; 0: unknown */
    bool is_free;    /* no relay, and no other taker keeps it busy */
    bool was_needed; /* for an earlier item, since the others were slow */
};

enum origin_use {
    ORIGIN_NOTHING, /* others will be there in a moment */
    ORIGIN_GAPS,    /* only what others cannot give */
    ORIGIN_ALL,
};
enum origin_use origin_decide(const struct origin_others *others,
                              const struct origin_server *server);

/* Whether the download would gain by the origin's line. */
bool origin_would_help(const struct origin_others *others,
                       const struct origin_server *server);

/* The publisher of a later version counts as an origin while this holds: it has
 * given so little of `all` bytes that the download hardly depends on it. */
bool origin_is_minor(uint64_t given, uint64_t all);

/* Take the pieces of each of `others` out of `offer`, which holds those of the
 * origin. All have one size. */
void origin_leave_gaps(struct bitfield *offer,
                       const struct bitfield *const *others, size_t count);

#endif /* P2P_ENGINE_ORIGIN_H */
