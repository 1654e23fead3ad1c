/* SPDX-License-Identifier: MIT */
/* ration: how often another machine is called on somebody's word.
 * Whether a member is there shows only afterwards, so a liar can have a
 * stranger called; this keeps it to a trickle.
 */
#ifndef P2P_NET_RATION_H
#define P2P_NET_RATION_H

#include <stdbool.h>
#include <stdint.h>

struct ration;

enum {
    RATION_CALLS = 60,      /* at once; */
    RATION_EVERY_MS = 1000, /* after them one so often */
};

struct ration *ration_new(void);
void ration_free(struct ration *r); /* NULL is allowed */

/* May "ip:port" be called now? That counts against its host (in IPv6 its /64),
 * or against the `member` who named it, who so uses up nobody else's calls.
 * NULL: a tracker did. The whole loopback is one host; callers do not count it
 * for a tracker that is there itself. */
bool ration_take(struct ration *r, const char *address, const char *member,
                 int64_t now_ms);

/* A member has answered where a tracker said: that call does not count. */
void ration_give_back(struct ration *r, const char *address);

#endif /* P2P_NET_RATION_H */
