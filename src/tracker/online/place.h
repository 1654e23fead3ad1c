/* SPDX-License-Identifier: MIT */
/* place: where a member can be called, and who is told which of its addresses.
 * Pure: no names are looked up, nothing is dialled.
 *
 * Nobody may point others at a stranger's computer. So an address is told when
 * the tracker saw the session come from there, or when it is a private one and
 * who hears of it sits in the same home: behind the same public address, or in
 * the tracker's own network. Who is in that network has the public address of
 * the tracker itself: each reader knows it, and nobody else can name another.
 */
#ifndef P2P_TRACKER_PLACE_H
#define P2P_TRACKER_PLACE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "util/callable.h"
#include "util/ipscope.h"

enum {
    PLACE_LOCAL_MAX = 8,                       /* addresses a member names */
    PLACE_ADDRESSES_MAX = PLACE_LOCAL_MAX + 1, /* and where it was seen */
    PLACE_TEXT_MAX = 56,                       /* "[v6]:port" with its NUL */
    PLACE_HOST_MAX = PLACE_TEXT_MAX - 6,       /* the same without ":port" */
    PLACE_PORT_MIN = 1024 /* a lower one at the tracker's address is a service
                             of its operator */
};

struct place_address {
    uint8_t ip[16]; /* IPv4 as ::ffff:a.b.c.d */
    uint16_t port;
};

struct place {
    struct place_address seen; /* where the session comes from, with the port
                                  the member listens on */
    enum ipscope scope;        /* of it */
    struct place_address local[PLACE_LOCAL_MAX];
    size_t local_count;
    uint16_t outside; /* the port that its router passes on in IPv4, or 0 */
    enum callable callable;
};

/* Who is told of others. */
struct place_reader {
    struct place_address seen;
    enum ipscope scope;
    char tracker[PLACE_HOST_MAX]; /* the public address at which it reaches the
                                     tracker, or "" */
};

/* Read "1.2.3.4:5" or "[v6]:5"; P2P_EINVAL for anything else. */
int place_parse(const char *text, struct place_address *out);

/* A session from the address `host` (without port), and nothing more known. A
 * host that is no address is near nobody. */
void place_init(struct place *p, const char *host, uint16_t port);
void place_reader_init(struct place_reader *r, const char *host);

/* The reader says at which address, with its port, it reaches the tracker. */
void place_reader_set_tracker(struct place_reader *r, const char *address);

bool place_is_equal(const struct place *a, const struct place *b);

/* How much a member is told of another one. */
enum place_view {
    PLACE_FAR,      /* they meet on the internet */
    PLACE_NEAR,     /* in one home, or both in the tracker's network */
    PLACE_SAME_HOST /* both on the computer of the tracker */
};
enum { PLACE_VIEWS = PLACE_SAME_HOST + 1 };

enum place_view place_view(const struct place *of,
                           const struct place_reader *reader);

/* The addresses for such a reader, best first; none when he has to wait for a
 * call. Returns how many. */
size_t place_addresses(const struct place *of, enum place_view view,
                       char out[PLACE_ADDRESSES_MAX][PLACE_TEXT_MAX]);

/* One more, the last, for who is in the tracker's network: its router may pass
 * the port on, as it does for the tracker. False when there is none. */
bool place_at_tracker(const struct place *of, const struct place_reader *reader,
                      char out[PLACE_TEXT_MAX]);

#endif /* P2P_TRACKER_PLACE_H */
