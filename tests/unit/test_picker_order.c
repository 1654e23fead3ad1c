/* SPDX-License-Identifier: MIT */
/* The order of equally rare pieces: few seeks for a disk, and few pieces that a
 * seeder sends twice. */
#include "config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>
#include <sys/param.h>

#include "engine/peers/policy/picker.h"
#include "util/bitfield.h"

enum {
    PIECES = 1024, /* of one block each */
    DOWNLOADERS = 10,
    SEEDER = DOWNLOADERS, /* its slot in every picker */
    WINDOW = 4,           /* requests that each has at the seeder */
    SEEDS = 20,
};

struct downloader {
    struct picker *picker;
    struct bitfield *have;
    uint32_t requested[WINDOW]; /* from the seeder, oldest first */
    size_t count;
};

/* Downloaders that all know each other, and a seeder that suggests nothing. */
struct group {
    struct downloader at[DOWNLOADERS];
    uint32_t size;
    struct bitfield *all;
    unsigned sent; /* pieces, by the seeder */
};

static uint32_t one_block(const void *arg, uint32_t piece)
{
    (void)arg;
    (void)piece;
    return PICKER_BLOCK;
}

static struct picker *new_picker(const struct bitfield *have, uint64_t seed)
{
    return picker_new(&(struct picker_setup){.piece_count = PIECES,
                                             .piece_length = PICKER_BLOCK,
                                             .piece_size = one_block,
                                             .have = have,
                                             .seed = seed});
}

/* The next piece to request from `peer`, or BITFIELD_NONE. */
static uint32_t pick(struct picker *p, uint32_t peer,
                     const struct bitfield *have)
{
    struct picker_block b;

    return picker_pick(p, peer, have, 0, &b, 1, SIZE_MAX) == 1 ? b.piece
                                                               : BITFIELD_NONE;
}

static void group_open(struct group *g, uint32_t size, uint64_t seed)
{
    *g = (struct group){.size = size, .all = bitfield_new(PIECES)};
    bitfield_set_all(g->all);
    for (uint32_t i = 0; i < size; i++) {
        struct downloader *d = &g->at[i];

        d->have = bitfield_new(PIECES);
        d->picker = new_picker(d->have, seed * DOWNLOADERS + i);
        picker_add_peer(d->picker, SEEDER, g->all);
        for (uint32_t other = 0; other < size; other++) {
            if (other != i) {
                picker_add_peer(d->picker, other, d->have);
            }
        }
    }
}

static void group_close(struct group *g)
{
    for (uint32_t i = 0; i < g->size; i++) {
        picker_check(g->at[i].picker);
        picker_free(g->at[i].picker);
        bitfield_free(g->at[i].have);
    }
    bitfield_free(g->all);
}

static void deliver(struct group *g, uint32_t to, uint32_t piece)
{
    picker_verified(g->at[to].picker, piece);
    assert_true(bitfield_set(g->at[to].have, piece));
    for (uint32_t i = 0; i < g->size; i++) {
        if (i != to) {
            picker_peer_has(g->at[i].picker, to, piece);
        }
    }
}

/* One piece from each other downloader, and the oldest one from the seeder. */
static void take_turn(struct group *g, uint32_t who)
{
    struct downloader *d = &g->at[who];
    uint32_t piece;

    for (uint32_t i = 0; i < g->size; i++) {
        piece = i != who ? pick(d->picker, i, g->at[i].have) : BITFIELD_NONE;
        if (piece != BITFIELD_NONE) {
            deliver(g, who, piece);
        }
    }
    while (d->count < WINDOW &&
           (piece = pick(d->picker, SEEDER, g->all)) != BITFIELD_NONE) {
        d->requested[d->count++] = piece;
    }
    if (d->count > 0) {
        deliver(g, who, d->requested[0]);
        d->count--;
        memmove(d->requested, d->requested + 1, d->count * sizeof piece);
        g->sent++;
    }
}

static bool is_complete(const struct group *g)
{
    for (uint32_t i = 0; i < g->size; i++) {
        if (!picker_is_done(g->at[i].picker)) {
            return false;
        }
    }
    return true;
}

/* Request all that is missing from the seeder. Returns how often a piece lay
 * more than `gap` pieces after the one before it, or before that one. */
static unsigned count_seeks(struct picker *p, const struct bitfield *all,
                            uint32_t gap)
{
    uint32_t last = pick(p, SEEDER, all), piece;
    unsigned seeks = 0;

    while ((piece = pick(p, SEEDER, all)) != BITFIELD_NONE) {
        seeks += piece < last || piece > last + 1 + gap;
        last = piece;
    }
    return seeks;
}

static void picker_pick_alone_is_one_pass(void **state)
{
    struct group g;

    (void)state;
    for (uint64_t seed = 0; seed < SEEDS; seed++) {
        group_open(&g, 1, seed);
        assert_in_range(count_seeks(g.at[0].picker, g.all, 0), 0, 1);
        group_close(&g);
    }
}

/* As in an update, or after a restart. */
static void picker_pick_alone_skips_what_is_here(void **state)
{
    struct group g;

    (void)state;
    group_open(&g, 1, 1);
    for (uint32_t piece = 0; piece < PIECES; piece += 3) {
        deliver(&g, 0, piece);
    }
    assert_in_range(count_seeks(g.at[0].picker, g.all, 1), 0, 1);
    group_close(&g);
}

static void picker_pick_alone_once_the_others_are_complete(void **state)
{
    struct group g;

    (void)state;
    group_open(&g, 3, 1);
    picker_remove_peer(g.at[0].picker, 1, g.at[1].have);
    for (uint32_t piece = 0; piece < PIECES; piece++) {
        deliver(&g, 2, piece);
    }
    assert_in_range(count_seeks(g.at[0].picker, g.all, 0), 0, 1);
    group_close(&g);
}

static void picker_pick_beside_a_downloader_has_short_runs(void **state)
{
    struct group g;

    (void)state;
    group_open(&g, 2, 1);
    assert_in_range(count_seeks(g.at[0].picker, g.all, 0), 16, PIECES / 4);
    group_close(&g);
}

/* With random ties, each further downloader costs the seeder up to 20 pieces
 * that another one has requested too. Runs must cost no more. */
static void picker_pick_runs_spare_the_seeder(void **state)
{
    (void)state;
    for (uint32_t size = 2; size <= DOWNLOADERS; size += 2) {
        unsigned sum = 0, most = 0;

        for (uint64_t seed = 0; seed < SEEDS; seed++) {
            struct group g;

            group_open(&g, size, seed);
            for (uint32_t who = 0; !is_complete(&g); who = (who + 1) % size) {
                take_turn(&g, who);
            }
            sum += g.sent;
            most = MAX(most, g.sent);
            group_close(&g);
        }
        assert_in_range(sum / SEEDS, PIECES, PIECES + (size - 1) * 21);
        assert_in_range(most, PIECES, PIECES + size * 21);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(picker_pick_alone_is_one_pass),
        cmocka_unit_test(picker_pick_alone_skips_what_is_here),
        cmocka_unit_test(picker_pick_alone_once_the_others_are_complete),
        cmocka_unit_test(picker_pick_beside_a_downloader_has_short_runs),
        cmocka_unit_test(picker_pick_runs_spare_the_seeder),
    };

    return cmocka_run_group_tests_name("engine/picker_order", tests, NULL,
                                       NULL);
}
