/* SPDX-License-Identifier: MIT */
/* bench_entries: what the tracker's table of who holds what takes for each
 * entry, and how long an announce and a list of 50 peers take in it. Usage:
 * bench_entries [SESSIONS [ITEMS]]
 */
#include "config.h"

#include <malloc.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "tracker/online/peercard.h"
#include "tracker/online/swarmdb.h"
#include "util/buf.h"

enum { LISTS = 100000 };

struct page {
    struct buf text;
    struct place_reader reader;
};

static double cpu_seconds(void)
{
    struct timespec t;

    clock_gettime(CLOCK_PROCESS_CPUTIME_ID, &t);
    return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

static size_t memory_in_use(void)
{
    struct mallinfo2 m = mallinfo2();

    return m.uordblks + m.hblkhd;
}

static void hash_of(uint32_t item, uint8_t hash[SWARMDB_HASH])
{
    memset(hash, 0, SWARMDB_HASH);
    memcpy(hash, &item, sizeof(item));
}

static void put_session(struct swarmdb *db, uint64_t session)
{
    char user_id[PEERCARD_USER_ID];
    struct swarmdb_who who = {
        .user = "a member", .user_id = user_id, .id = session};

    /* Scattered, as the real ones are. */
    snprintf(user_id, sizeof(user_id), "%016llx%016llx",
             (unsigned long long)(session * UINT64_C(0x9e3779b97f4a7c15)),
             (unsigned long long)session);
    place_init(&who.place, "198.51.100.1", 16661);
    place_parse("192.168.1.100:16661", &who.place.local[0]);
    who.place.local_count = 1;
    swarmdb_put_session(db, session, &who);
}

static void write_peer(void *arg, const struct swarmdb_peer *p)
{
    struct page *page = arg;

    peercard_write(p->card, &page->reader, p->have, p->is_seed, &page->text);
}

static void measure_lists(struct swarmdb *db, uint32_t items)
{
    struct page page;
    double start = cpu_seconds();

    buf_init(&page.text, 1 << 20);
    place_reader_init(&page.reader, "203.0.113.1");
    for (uint32_t i = 0; i < LISTS; i++) {
        uint8_t hash[SWARMDB_HASH];

        hash_of(i % items, hash);
        buf_clear(&page.text);
        swarmdb_peers(db, hash, 0, SWARMDB_WANT, write_peer, &page);
    }
    printf("a list of %d peers: %.2f us, %zu bytes\n", SWARMDB_WANT,
           (cpu_seconds() - start) * 1e6 / LISTS, buf_length(&page.text));
    buf_close(&page.text);
}

int main(int argc, char **argv)
{
    uint32_t sessions = argc > 1 ? (uint32_t)strtoul(argv[1], NULL, 10) : 1000;
    uint32_t items = argc > 2 ? (uint32_t)strtoul(argv[2], NULL, 10) : 1000;
    struct swarmdb_progress all = {.pieces = 100, .have = 100};
    struct swarmdb *db = swarmdb_new();
    size_t before = memory_in_use();
    double start = cpu_seconds();
    double entries;

    for (uint64_t s = 1; s <= sessions; s++) {
        put_session(db, s);
        for (uint32_t i = 0; i < items; i++) {
            uint8_t hash[SWARMDB_HASH];

            hash_of(i, hash);
            if (swarmdb_announce(db, s, hash, &all, NULL) < 0) {
                return 1;
            }
        }
    }
    entries = (double)swarmdb_peer_count(db);
    printf("%.0f entries: %.1f bytes and %.2f us each\n", entries,
           (double)(memory_in_use() - before) / entries,
           (cpu_seconds() - start) * 1e6 / entries);
    measure_lists(db, items);
    swarmdb_free(db);
    return 0;
}
