/* SPDX-License-Identifier: MIT */
/* Pieces are in one of four places:
 *
 *   candidate (rarity) --first block asked for--> load (loads[])
 *   load --nothing asked for, nothing here--> candidate
 *   load --all blocks here--> loaded (still in loads[]) --verified--> done
 *   loaded --failed--> load or candidate
 *
 * Peers that hold everything are counted in `seeds` instead of piece by piece,
 * so that they come and go at no cost.
 */
#include "config.h"

#include "engine/peers/policy/picker.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/peers/policy/load.h"
#include "engine/peers/policy/rarity.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/mem.h"

enum {
    NOBODY = LOAD_NOBODY,
    /* Above so many open bytes peers join pieces rather than start new ones,
     * because what is partly loaded costs memory and cannot be shared yet. */
    OPEN_BYTES = 64 * 1024 * 1024,
    OPEN_PIECES = 8,
    SUGGESTED = 64, /* pieces that are remembered for a peer */
    /* Two downloaders that begin a run at the same place request all of it
     * twice. So a run is at most this part of each one's share of the rest. */
    RUN_PART = 16,
};
#define NO_PIECE BITFIELD_NONE
#define NO_BLOCK LOAD_NO_BLOCK

_Static_assert(PICKER_BLOCK == LOAD_BLOCK, "one block size");
_Static_assert(PICKER_PEERS == LOAD_NOBODY, "one numbering of peers");
_Static_assert(PICKER_COPIES + 1 == LOAD_SLOTS, "one number of copies");

struct picker_peer {
    bool is_used;
    bool is_seed; /* counted in picker.seeds */
    bool is_reserved;
    uint32_t current; /* piece it works on, or NO_PIECE */
    uint32_t requests;
    uint32_t lacking;         /* pieces */
    uint32_t next;            /* the piece after its run */
    uint32_t run;             /* consecutive pieces that we chose for it */
    uint64_t rate;            /* bytes per second at its last pick; 0 unknown */
    uint32_t *suggested;      /* a ring of SUGGESTED; NULL: none yet */
    uint32_t suggested_count; /* since ever */
};

struct picker {
    uint32_t pieces, piece_length;
    uint32_t (*piece_size)(const void *arg, uint32_t piece);
    const void *arg;
    bool (*has_block)(const void *blocks, uint32_t piece, uint32_t block);
    const void *blocks;
    bool is_sequential;
    uint32_t seeds;
    uint32_t downloaders; /* peers that lack a piece */
    uint32_t first;       /* all pieces before it are complete */
    struct rarity *rarity;
    struct bitfield *verified;
    struct bitfield *complete; /* verified, or all blocks are here */
    struct bitfield *leaves_known;
    struct bitfield *alone; /* failed as a mixture: never mixed again */
    uint32_t *load_of;      /* per piece: index in loads or NO_PIECE */
    struct load **loads;
    uint32_t load_count, load_room;
    struct picker_peer peers[PICKER_PEERS];
};

struct picker *picker_new(const struct picker_setup *setup)
{
    struct picker *p = mem_calloc(1, sizeof *p);
    uint32_t i;

    assert(setup->piece_length % PICKER_BLOCK == 0);
    assert(bitfield_size(setup->have) == setup->piece_count);
    p->pieces = setup->piece_count;
    p->piece_length = setup->piece_length;
    p->piece_size = setup->piece_size;
    p->arg = setup->arg;
    p->has_block = setup->has_block;
    p->blocks = setup->blocks;
    p->is_sequential = setup->sequential;
    p->verified = bitfield_new(p->pieces);
    p->complete = bitfield_new(p->pieces);
    p->leaves_known = bitfield_new(p->pieces);
    p->alone = bitfield_new(p->pieces);
    bitfield_copy(p->verified, setup->have);
    for (i = 0; setup->skipped != NULL && i < p->pieces; i++) {
        if (bitfield_test(setup->skipped, i)) {
            bitfield_set(p->verified, i);
        }
    }
    bitfield_copy(p->complete, p->verified);
    p->rarity = rarity_new(p->pieces, PICKER_PEERS, setup->seed);
    rarity_fill(p->rarity, p->verified);
    p->load_of = mem_calloc(p->pieces, sizeof *p->load_of);
    for (i = 0; i < p->pieces; i++) {
        p->load_of[i] = NO_PIECE;
    }
    for (i = 0; i < PICKER_PEERS; i++) {
        p->peers[i].current = NO_PIECE;
    }
    return p;
}

void picker_set_sequential(struct picker *p, bool is_sequential)
{
    p->is_sequential = is_sequential;
}

void picker_free(struct picker *p)
{
    uint32_t i;

    if (p == NULL) {
        return;
    }
    for (i = 0; i < p->load_count; i++) {
        load_free(p->loads[i]);
    }
    for (i = 0; i < PICKER_PEERS; i++) {
        free(p->peers[i].suggested);
    }
    free(p->loads);
    free(p->load_of);
    bitfield_free(p->leaves_known);
    bitfield_free(p->alone);
    bitfield_free(p->complete);
    bitfield_free(p->verified);
    rarity_free(p->rarity);
    free(p);
}

/* ---- Blocks ------------------------------------------------------------- */

static void ask(struct picker *p, struct load *l, uint32_t i, uint32_t peer)
{
    load_ask(l, i, peer);
    p->peers[peer].requests++;
}

static void unask(struct picker *p, struct load *l, uint32_t i, int slot)
{
    p->peers[load_unask(l, i, slot)].requests--;
}

static void lose_block(struct picker *p, struct load *l, uint32_t i)
{
    load_lose(l, i);
    if (bitfield_test(p->complete, l->piece)) {
        bitfield_clear(p->complete, l->piece);
        p->first = l->piece < p->first ? l->piece : p->first;
    }
}

/* ---- Loads -------------------------------------------------------------- */

static struct load *load_at(const struct picker *p, uint32_t piece)
{
    uint32_t i = p->load_of[piece];

    return i == NO_PIECE ? NULL : p->loads[i];
}

static struct load *load_start(struct picker *p, uint32_t piece)
{
    uint32_t size = p->piece_size(p->arg, piece);
    struct load *l;

    assert(size >= 1 && size <= p->piece_length);
    rarity_take(p->rarity, piece);
    l = load_new(piece, size);
    for (uint32_t i = 0; p->has_block != NULL && i < l->blocks; i++) {
        if (p->has_block(p->blocks, piece, i)) {
            load_set_here(l, i, NOBODY);
        }
    }
    load_advance_hint(l);
    if (p->load_count == p->load_room) {
        p->load_room = p->load_room * 2 + 16;
        p->loads = mem_resize(p->loads, p->load_room, sizeof(struct load *));
    }
    p->load_of[piece] = p->load_count;
    p->loads[p->load_count++] = l;
    return l;
}

static void set_current(struct picker *p, uint32_t peer, uint32_t piece)
{
    struct picker_peer *who = &p->peers[peer];

    if (who->current == piece) {
        return;
    }
    if (who->current != NO_PIECE) {
        load_at(p, who->current)->workers--;
    }
    who->current = piece;
    if (piece != NO_PIECE) {
        load_at(p, piece)->workers++;
    }
}

/* Take the load out of the table; the caller decides what the piece is now. */
static void load_end(struct picker *p, struct load *l)
{
    uint32_t at = p->load_of[l->piece];
    uint32_t i;

    for (i = 0; i < l->blocks && l->asked > 0; i++) {
        while (l->block[i].count > 0) {
            unask(p, l, i, 0);
        }
    }
    for (i = 0; i < PICKER_PEERS && l->workers > 0; i++) {
        if (p->peers[i].current == l->piece) {
            set_current(p, i, NO_PIECE);
        }
    }
    p->load_count--;
    p->loads[at] = p->loads[p->load_count];
    p->load_of[p->loads[at]->piece] = at;
    p->load_of[l->piece] = NO_PIECE;
    load_free(l);
}

/* A piece of which nothing is here and nothing is asked for is a candidate
 * again, so that the rarest goes first. */
static void load_drop_if_idle(struct picker *p, struct load *l)
{
    uint32_t piece = l->piece;

    if (l->here == 0 && l->asked == 0 && l->banned_count == 0) {
        load_end(p, l);
        rarity_put(p->rarity, piece);
    }
}

/* The peer no longer holds the piece for itself. */
static void let_go(struct picker *p, struct load *l, uint32_t peer)
{
    if (l->owner == peer) {
        l->owner = NOBODY;
    }
    if (p->peers[peer].current == l->piece) {
        set_current(p, peer, NO_PIECE);
    }
}

/* Take back what was asked of `peer` in one load. */
static void take_back(struct picker *p, struct load *l, uint32_t peer)
{
    uint32_t i;

    for (i = 0; i < l->blocks && p->peers[peer].requests > 0; i++) {
        int slot = load_slot(&l->block[i], peer);

        if (slot >= 0) {
            unask(p, l, i, slot);
        }
    }
    let_go(p, l, peer);
}

/* ---- Peers -------------------------------------------------------------- */

static void set_lacking(struct picker *p, struct picker_peer *who,
                        uint32_t pieces)
{
    p->downloaders -= who->lacking > 0;
    who->lacking = pieces;
    p->downloaders += who->lacking > 0;
}

void picker_add_peer(struct picker *p, uint32_t peer,
                     const struct bitfield *have)
{
    struct picker_peer *who;

    assert(peer < PICKER_PEERS && !p->peers[peer].is_used);
    assert(bitfield_size(have) == p->pieces);
    who = &p->peers[peer];
    who->is_used = true;
    who->rate = 0;
    who->is_seed = bitfield_is_full(have);
    set_lacking(p, who, p->pieces - bitfield_count(have));
    if (who->is_seed) {
        p->seeds++;
    } else {
        rarity_add(p->rarity, have);
    }
}

void picker_peer_has(struct picker *p, uint32_t peer, uint32_t piece)
{
    assert(peer < PICKER_PEERS && p->peers[peer].is_used);
    if (!p->peers[peer].is_seed) {
        rarity_up(p->rarity, piece);
        set_lacking(p, &p->peers[peer], p->peers[peer].lacking - 1);
    }
}

void picker_peer_lacks(struct picker *p, uint32_t peer, uint32_t piece)
{
    struct load *l = load_at(p, piece);

    assert(peer < PICKER_PEERS && p->peers[peer].is_used);
    if (p->peers[peer].is_seed) {
        p->peers[peer].is_seed = false;
        p->seeds--;
        rarity_add_all(p->rarity);
    }
    rarity_down(p->rarity, piece);
    set_lacking(p, &p->peers[peer], p->peers[peer].lacking + 1);
    if (l != NULL) {
        take_back(p, l, peer);
        load_drop_if_idle(p, l);
    }
}

void picker_remove_peer(struct picker *p, uint32_t peer,
                        const struct bitfield *have)
{
    struct picker_peer *who;
    uint32_t i;

    assert(peer < PICKER_PEERS && p->peers[peer].is_used);
    who = &p->peers[peer];
    if (who->is_seed) {
        p->seeds--;
    } else {
        rarity_subtract(p->rarity, have);
    }
    /* Backwards: dropping one moves the last one here. */
    for (i = p->load_count; i > 0; i--) {
        struct load *l = p->loads[i - 1];

        take_back(p, l, peer);
        load_forget(l, peer);
        load_drop_if_idle(p, l);
    }
    assert(who->requests == 0 && who->current == NO_PIECE);
    set_lacking(p, who, 0);
    free(who->suggested);
    *who = (struct picker_peer){.current = NO_PIECE};
}

/* ---- Choosing ----------------------------------------------------------- */

static bool may_join(const struct picker *p, const struct load *l,
                     uint32_t peer)
{
    return l->owner == NOBODY || l->owner == peer ||
           bitfield_test(p->leaves_known, l->piece);
}

/* Could blocks of this load be asked of the peer now? */
static bool is_open_to(const struct picker *p, const struct load *l,
                       uint32_t peer, const struct bitfield *have)
{
    return l->free > 0 && may_join(p, l, peer) &&
           bitfield_test(have, l->piece) && !load_is_banned(l, peer) &&
           load_next_free(l, l->hint, peer) != NO_BLOCK;
}

static uint64_t slowest_worker(const struct picker *p, const struct load *l)
{
    return l->last == NOBODY ? 0 : p->peers[l->last].rate;
}

/* Is `a` a better piece to help with than `b`? Without workers first, then the
 * one in the slowest hands, then the one with most to do. */
static bool is_better(const struct picker *p, const struct load *a,
                      const struct load *b)
{
    uint64_t rate_a = slowest_worker(p, a);
    uint64_t rate_b = slowest_worker(p, b);

    if (p->is_sequential) {
        return a->piece < b->piece;
    }
    if ((a->workers == 0) != (b->workers == 0)) {
        return a->workers == 0;
    }
    return rate_a != rate_b ? rate_a < rate_b : a->free > b->free;
}

static struct load *best_open(const struct picker *p, uint32_t peer,
                              const struct bitfield *have)
{
    struct load *best = NULL;
    uint32_t i;

    for (i = 0; i < p->load_count; i++) {
        struct load *l = p->loads[i];

        if (is_open_to(p, l, peer, have) &&
            (best == NULL || is_better(p, l, best))) {
            best = l;
        }
    }
    return best;
}

void picker_suggest(struct picker *p, uint32_t peer, uint32_t piece)
{
    struct picker_peer *who = &p->peers[peer];

    assert(peer < PICKER_PEERS && who->is_used && piece < p->pieces);
    if (who->suggested == NULL) {
        who->suggested = mem_calloc(SUGGESTED, sizeof *who->suggested);
    }
    who->suggested[who->suggested_count % SUGGESTED] = piece;
    who->suggested_count++;
}

void picker_forget_suggested(struct picker *p, uint32_t peer)
{
    p->peers[peer].suggested_count = 0;
}

/* The first suggestion that nobody loads yet, or NO_PIECE. One that was asked
 * for in vain counts again. */
static uint32_t next_suggested(const struct picker *p,
                               const struct picker_peer *who,
                               const struct bitfield *have)
{
    uint32_t count = who->suggested_count;
    uint32_t i = count > SUGGESTED ? count - SUGGESTED : 0;

    for (; i < count; i++) {
        uint32_t piece = who->suggested[i % SUGGESTED];

        if (rarity_is_candidate(p->rarity, piece) &&
            rarity_count(p->rarity, piece) == 0 && bitfield_test(have, piece)) {
            return piece;
        }
    }
    return NO_PIECE;
}

void picker_reserve(struct picker *p, uint32_t peer, bool is_reserved)
{
    p->peers[peer].is_reserved = is_reserved;
}

bool picker_is_first_holder(const struct picker *p, uint32_t peer)
{
    const struct picker_peer *who = &p->peers[peer];

    return who->is_reserved && who->is_seed;
}

bool picker_has_unheld(const struct picker *p)
{
    return rarity_unheld(p->rarity) > 0;
}

bool picker_is_held(const struct picker *p, uint32_t piece)
{
    return rarity_count(p->rarity, piece) > 0;
}

bool picker_is_endgame(const struct picker *p)
{
    return rarity_candidates(p->rarity) == 0;
}

/* The piece that continues the peer's run, or NO_PIECE. Without other
 * downloaders a run skips what is here, and wraps around. With them, skipping
 * would lead to the pieces that they are requesting. */
static uint32_t continue_run(const struct picker *p,
                             const struct picker_peer *who,
                             const struct bitfield *have)
{
    const uint32_t others = p->downloaders - (who->lacking > 0);
    uint32_t piece;

    if (who->run == 0) {
        return NO_PIECE;
    }
    if (others == 0) {
        piece = rarity_next(p->rarity, have, who->next);
        return piece != NO_PIECE ? piece : rarity_next(p->rarity, have, 0);
    }
    if (who->run >= rarity_candidates(p->rarity) / (others + 1) / RUN_PART ||
        who->next == p->pieces || !rarity_is_candidate(p->rarity, who->next) ||
        !bitfield_test(have, who->next)) {
        return NO_PIECE;
    }
    return who->next;
}

/* Among equally rare pieces the next one goes first: in random order each piece
 * costs a seek on both disks, and misses every cache. */
static uint32_t find_rare(struct picker *p, struct picker_peer *who,
                          const struct bitfield *have, uint32_t lowest)
{
    uint32_t piece = rarity_find(p->rarity, have, lowest);
    uint32_t next;

    if (piece == NO_PIECE) {
        return NO_PIECE;
    }
    next = continue_run(p, who, have);
    if (next != NO_PIECE &&
        rarity_count(p->rarity, next) == rarity_count(p->rarity, piece)) {
        piece = next;
        who->run++;
    } else {
        who->run = 1;
    }
    who->next = piece + 1;
    return piece;
}

static uint32_t find_beside_suggested(struct picker *p, uint32_t peer,
                                      const struct bitfield *have)
{
    struct picker_peer *who = &p->peers[peer];
    uint32_t piece = next_suggested(p, who, have);

    if (piece != NO_PIECE || picker_is_first_holder(p, peer)) {
        return piece;
    }
    piece = find_rare(p, who, have, 1); /* others bring the rarest */
    return piece != NO_PIECE || !who->is_seed ? piece
                                              : find_rare(p, who, have, 0);
}

static uint32_t find_new(struct picker *p, uint32_t peer,
                         const struct bitfield *have)
{
    struct picker_peer *who = &p->peers[peer];

    if (p->is_sequential) {
        while (p->first < p->pieces && bitfield_test(p->complete, p->first)) {
            p->first++;
        }
        return rarity_next(p->rarity, have, p->first);
    }
    if (who->suggested != NULL || who->is_reserved) {
        return find_beside_suggested(p, peer, have);
    }
    return find_rare(p, who, have, who->is_seed ? 0 : 1);
}

static bool is_crowded(const struct picker *p)
{
    return p->load_count >= OPEN_PIECES &&
           (uint64_t)p->load_count * p->piece_length > OPEN_BYTES;
}

/* The load this peer should work on next, or NULL: its own, one without
 * workers, a new one, one of others. Asking opens no load to it, so once none
 * was open (`*any_open`) they are not searched again: of small files there are
 * thousands. */
static struct load *choose(struct picker *p, uint32_t peer,
                           const struct bitfield *have, bool *any_open)
{
    struct load *l = NULL;
    uint32_t piece;

    if (p->peers[peer].current != NO_PIECE) {
        l = load_at(p, p->peers[peer].current);
        if (is_open_to(p, l, peer, have)) {
            return l;
        }
        if (!bitfield_test(have, l->piece) && !may_join(p, l, NOBODY)) {
            let_go(p, l, peer); /* it is spared now, so others must finish */
        }
    }
    l = *any_open ? best_open(p, peer, have) : NULL;
    *any_open = l != NULL;
    if (l != NULL && picker_is_first_holder(p, peer) &&
        (l->workers > 0 || rarity_count(p->rarity, l->piece) > 0)) {
        l = NULL;
    }
    if (l != NULL && (l->workers == 0 || is_crowded(p)) && !p->is_sequential) {
        return l;
    }
    piece = find_new(p, peer, have);
    if (piece == NO_PIECE ||
        (l != NULL && p->is_sequential && l->piece < piece)) {
        return l;
    }
    return load_start(p, piece);
}

/* Where `peer` begins in a load: a helper leaves the front half to the one who
 * is at it, so that both have long runs. */
static uint32_t first_for(const struct picker *p, const struct load *l,
                          uint32_t peer, size_t max)
{
    uint32_t want = (l->free + 1) / 2;
    uint32_t skip;
    uint32_t i;

    if (l->workers == 0 || p->peers[peer].current == l->piece ||
        p->is_sequential) {
        return l->hint;
    }
    want = want > max ? (uint32_t)max : want;
    skip = l->free - want;
    for (i = l->hint; i < l->blocks && skip > 0; i++) {
        skip -= load_is_free(&l->block[i]);
    }
    return load_next_free(l, i, peer) == NO_BLOCK ? l->hint : i;
}

static void set_request(const struct load *l, uint32_t i,
                        struct picker_block *out)
{
    out->piece = l->piece;
    out->offset = i * PICKER_BLOCK;
    out->length = load_block_length(l, i);
}

/* A piece that must come from one peer goes on with another: begin anew. */
static void lose_blocks_of_others(struct picker *p, struct load *l,
                                  uint32_t peer)
{
    uint32_t i;

    for (i = 0; i < l->blocks && l->here > 0; i++) {
        if (l->block[i].is_here && l->block[i].giver != peer) {
            lose_block(p, l, i);
        }
    }
}

/* Ask the peer for up to `max` blocks of one load, at `from` or NO_BLOCK. */
static size_t take(struct picker *p, struct load *l, uint32_t peer,
                   uint32_t from, struct picker_block *out, size_t max)
{
    uint32_t i;
    size_t n = 0;

    if (picker_is_alone(p, l->piece)) {
        lose_blocks_of_others(p, l, peer);
    }
    i = from != NO_BLOCK ? from
                         : load_next_free(l, first_for(p, l, peer, max), peer);
    while (n < max && i != NO_BLOCK) {
        ask(p, l, i, peer);
        set_request(l, i, &out[n++]);
        i = load_next_free(l, i + 1, peer);
    }
    load_advance_hint(l);
    if (l->owner == NOBODY && !bitfield_test(p->leaves_known, l->piece)) {
        l->owner = (uint16_t)peer;
    }
    l->last = (uint16_t)peer;
    set_current(p, peer, l->piece);
    return n;
}

size_t picker_pick(struct picker *p, uint32_t peer, const struct bitfield *have,
                   uint64_t rate, struct picker_block *out, size_t max,
                   size_t bytes)
{
    bool any_open = true;
    size_t n = 0;

    assert(peer < PICKER_PEERS && p->peers[peer].is_used);
    p->peers[peer].rate = rate;
    while (n < max && bytes > 0) {
        struct load *l = choose(p, peer, have, &any_open);
        size_t end = MIN(max, n + 1 + (bytes - 1) / PICKER_BLOCK);

        if (l == NULL) {
            break;
        }
        end = n + take(p, l, peer, NO_BLOCK, out + n, end - n);
        for (; n < end; n++) {
            bytes -= MIN(bytes, out[n].length);
        }
    }
    return n;
}

size_t picker_pick_in(struct picker *p, uint32_t peer, uint32_t piece,
                      uint32_t from, uint32_t end, struct picker_block *out,
                      size_t max)
{
    struct load *l = load_at(p, piece);

    if (bitfield_test(p->complete, piece) ||
        (uint64_t)from * PICKER_BLOCK >= p->piece_size(p->arg, piece)) {
        return 0;
    }
    l = l != NULL ? l : load_start(p, piece);
    from = load_next_free(l, from, peer);
    if (from >= end || !may_join(p, l, peer) || load_is_banned(l, peer)) {
        return 0;
    }
    return take(p, l, peer, from, out, max < end - from ? max : end - from);
}

bool picker_is_interesting(const struct picker *p, const struct bitfield *have)
{
    return p->pieces > 0 &&
           bitfield_next_missing(p->complete, have, 0) != BITFIELD_NONE;
}

/* ---- What comes back ---------------------------------------------------- */

/* Would a block of `peer` make a mixture of a piece that must be none? */
static bool would_mix(const struct picker *p, const struct load *l,
                      uint32_t peer)
{
    uint32_t i;

    if (!picker_is_alone(p, l->piece)) {
        return false;
    }
    for (i = 0; i < l->blocks; i++) {
        if (l->block[i].is_here && l->block[i].giver != peer) {
            return true;
        }
    }
    return l->owner != NOBODY && l->owner != peer;
}

/* A block is here from `peer`: nobody else need bring it. */
static void accept(struct picker *p, struct load *l, uint32_t i, uint32_t peer,
                   uint32_t *others, size_t *other_count)
{
    struct load_block *block = &l->block[i];

    while (block->count > 0) {
        others[(*other_count)++] = block->asked[0];
        unask(p, l, i, 0);
    }
    load_set_here(l, i, peer);
    if (l->here == l->blocks) {
        bitfield_set(p->complete, l->piece);
    }
}

int picker_received(struct picker *p, uint32_t peer,
                    const struct picker_block *b, uint32_t *others,
                    size_t *other_count)
{
    struct load *l;
    struct load_block *block;
    uint32_t i;
    int slot;

    assert(peer < PICKER_PEERS);
    *other_count = 0;
    if (b->piece >= p->pieces) {
        return P2P_EINVAL;
    }
    l = load_at(p, b->piece);
    if (l == NULL) {
        return bitfield_test(p->verified, b->piece) ? P2P_EEXIST : P2P_EINVAL;
    }
    i = load_find(l, b->offset, b->length);
    if (i == NO_BLOCK) {
        return P2P_EINVAL;
    }
    block = &l->block[i];
    if (block->is_here) {
        return P2P_EEXIST;
    }
    slot = load_slot(block, peer);
    if (slot < 0) {
        return P2P_EINVAL;
    }
    unask(p, l, i, slot);
    if (would_mix(p, l, peer)) {
        return P2P_EEXIST; /* from one whose turn is over */
    }
    accept(p, l, i, peer, others, other_count);
    return 0;
}

int picker_received_late(struct picker *p, uint32_t peer,
                         const struct picker_block *b, uint32_t *others,
                         size_t *other_count)
{
    struct load *l = load_at(p, b->piece);
    uint32_t i;

    *other_count = 0;
    if (bitfield_test(p->complete, b->piece)) {
        return P2P_EEXIST;
    }
    if (l == NULL) {
        l = load_start(p, b->piece);
    }
    i = load_find(l, b->offset, b->length);
    if (i == NO_BLOCK || l->block[i].is_here || load_is_banned(l, peer) ||
        !may_join(p, l, peer) || would_mix(p, l, peer) ||
        l->block[i].count > PICKER_COPIES) {
        load_drop_if_idle(p, l);
        return P2P_EEXIST;
    }
    if (!bitfield_test(p->leaves_known, l->piece)) {
        l->owner = (uint16_t)peer;
    }
    accept(p, l, i, peer, others, other_count);
    load_advance_hint(l);
    return 0;
}

void picker_give_back(struct picker *p, uint32_t peer,
                      const struct picker_block *b)
{
    struct load *l = b->piece < p->pieces ? load_at(p, b->piece) : NULL;
    uint32_t i = l == NULL ? NO_BLOCK : load_find(l, b->offset, b->length);
    int slot = i == NO_BLOCK ? -1 : load_slot(&l->block[i], peer);

    if (slot < 0) {
        return;
    }
    unask(p, l, i, slot);
    for (uint32_t k = 0; k < l->blocks && p->peers[peer].requests > 0; k++) {
        if (load_slot(&l->block[k], peer) >= 0) {
            return; /* it is still at it */
        }
    }
    let_go(p, l, peer);
    load_drop_if_idle(p, l);
}

void picker_give_back_all(struct picker *p, uint32_t peer)
{
    uint32_t i;

    for (i = p->load_count; i > 0; i--) {
        struct load *l = p->loads[i - 1];

        take_back(p, l, peer);
        load_drop_if_idle(p, l);
    }
}

void picker_release_slow(struct picker *p, uint32_t peer)
{
    uint32_t k;
    uint32_t i;

    for (k = 0; k < p->load_count; k++) {
        struct load *l = p->loads[k];

        for (i = 0; i < l->blocks && p->peers[peer].requests > 0; i++) {
            int slot = load_slot(&l->block[i], peer);

            if (slot >= 0) {
                load_set_slow(l, i, slot);
            }
        }
        let_go(p, l, peer);
    }
}

void picker_set_leaves_known(struct picker *p, uint32_t piece)
{
    bitfield_set(p->leaves_known, piece);
}

bool picker_are_leaves_known(const struct picker *p, uint32_t piece)
{
    return bitfield_test(p->leaves_known, piece);
}

bool picker_is_alone(const struct picker *p, uint32_t piece)
{
    return bitfield_test(p->alone, piece) &&
           !bitfield_test(p->leaves_known, piece);
}

bool picker_is_loaded(const struct picker *p, uint32_t piece)
{
    return bitfield_test(p->complete, piece);
}

uint32_t picker_giver(const struct picker *p, uint32_t piece, uint32_t block)
{
    const struct load *l = load_at(p, piece);

    return l == NULL || block >= l->blocks ? NOBODY : l->block[block].giver;
}

/* ---- Results of checking ------------------------------------------------ */

void picker_verified(struct picker *p, uint32_t piece)
{
    struct load *l = load_at(p, piece);

    if (bitfield_test(p->verified, piece)) {
        return;
    }
    if (l != NULL) {
        load_end(p, l);
    } else {
        rarity_take(p->rarity, piece);
    }
    bitfield_set(p->complete, piece);
    bitfield_set(p->verified, piece);
}

void picker_failed_block(struct picker *p, uint32_t piece, uint32_t block)
{
    struct load *l = load_at(p, piece);

    if (l != NULL && block < l->blocks && l->block[block].is_here) {
        load_ban(l, l->block[block].giver);
        lose_block(p, l, block);
    }
}

void picker_failed_piece(struct picker *p, uint32_t piece)
{
    struct load *l = load_at(p, piece);
    uint32_t i;

    if (bitfield_test(p->verified, piece)) { /* lost on disk */
        bitfield_clear(p->verified, piece);
        bitfield_clear(p->complete, piece);
        bitfield_clear(p->leaves_known, piece); /* they were let go of */
        p->first = piece < p->first ? piece : p->first;
        rarity_put(p->rarity, piece);
        return;
    }
    if (l == NULL) {
        return;
    }
    if (l->here == l->blocks) {
        uint32_t giver = load_only_giver(l);

        load_ban(l, giver);
        if (giver == NOBODY) {
            bitfield_set(p->alone, piece);
        }
    }
    for (i = 0; i < l->blocks; i++) {
        if (l->block[i].is_here) {
            lose_block(p, l, i);
        }
    }
    if (l->owner != NOBODY) {
        let_go(p, l, l->owner);
    }
    load_drop_if_idle(p, l);
}

/* ---- Numbers ------------------------------------------------------------ */

uint32_t picker_availability(const struct picker *p, uint32_t piece)
{
    return rarity_count(p->rarity, piece) + p->seeds;
}

uint32_t picker_verified_count(const struct picker *p)
{
    return bitfield_count(p->verified);
}

size_t picker_requests_of(const struct picker *p, uint32_t peer)
{
    return p->peers[peer].requests;
}

bool picker_is_done(const struct picker *p)
{
    return bitfield_count(p->verified) == p->pieces;
}

bool picker_next_active(const struct picker *p, uint32_t *piece, uint32_t *peer)
{
    uint32_t i = 0;

    if (*piece != UINT32_MAX) {
        i = *piece < p->pieces ? p->load_of[*piece] : NO_PIECE;
        if (i == NO_PIECE) {
            return false;
        }
        i++;
    }
    if (i >= p->load_count) {
        return false;
    }
    *piece = p->loads[i]->piece;
    *peer = p->loads[i]->last;
    return true;
}

uint32_t picker_blocks(const struct picker *p, uint32_t piece, uint32_t *here)
{
    const struct load *l = piece < p->pieces ? load_at(p, piece) : NULL;

    *here = l != NULL ? l->here : 0;
    return l != NULL ? l->blocks : 0;
}

static void check_load(const struct picker *p, const struct load *l)
{
    uint32_t workers = 0;
    uint32_t i;

    load_check(l);
    for (i = 0; i < PICKER_PEERS; i++) {
        workers += p->peers[i].current == l->piece;
    }
    assert(workers == l->workers);
    assert(!bitfield_test(p->verified, l->piece));
    assert(bitfield_test(p->complete, l->piece) == (l->here == l->blocks));
    assert(!rarity_is_candidate(p->rarity, l->piece));
    assert(l->owner == NOBODY || p->peers[l->owner].is_used);
}

void picker_check(const struct picker *p)
{
    uint32_t asked = 0;
    uint32_t requests = 0;
    uint32_t i;

    for (i = 0; i < p->load_count; i++) {
        assert(p->load_of[p->loads[i]->piece] == i);
        check_load(p, p->loads[i]);
        asked += p->loads[i]->asked;
    }
    for (i = 0; i < PICKER_PEERS; i++) {
        requests += p->peers[i].requests;
    }
    assert(asked == requests);
    assert(rarity_candidates(p->rarity) + p->load_count +
               bitfield_count(p->verified) ==
           p->pieces);
    for (i = 0; i < p->first; i++) {
        assert(bitfield_test(p->complete, i));
    }
    rarity_check(p->rarity);
}
