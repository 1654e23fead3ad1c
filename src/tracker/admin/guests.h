/* SPDX-License-Identifier: MIT */
/* guests: other BitTorrent programs of members, which announce and scrape by
 * HTTP (BEP 3, 7, 23, 48) with a pass key. No I/O.
 *
 * A guest is an address and port of one member in one group. It stands in the
 * swarms like a session, until it is silent too long or its pass key ends.
 */
#ifndef P2P_TRACKER_GUESTS_H
#define P2P_TRACKER_GUESTS_H

#include <stdint.h>

struct buf;
struct guests;
struct registry;
struct swarmdb;

enum {
    GUESTS_MAX = 1024,
    GUESTS_OF_ONE = 64,    /* account, and address */
    GUESTS_INTERVAL = 300, /* seconds between announces */
    GUESTS_SILENT_MS = 3 * GUESTS_INTERVAL * 1000,
    GUESTS_SCRAPE_MAX = 64, /* items in an answer */
};

struct guests *guests_new(const struct registry *r, struct swarmdb *db);
void guests_free(struct guests *t); /* NULL is allowed. */

/* Write the bencoded answer to a raw query; also a refusal is one. */
void guests_announce(struct guests *t, const char *query, const char *host,
                     int64_t now_ms, struct buf *out);
void guests_scrape(const struct guests *t, const char *query, struct buf *out);

/* To be called every second. */
void guests_sweep(struct guests *t, int64_t now_ms);

#endif /* P2P_TRACKER_GUESTS_H */
