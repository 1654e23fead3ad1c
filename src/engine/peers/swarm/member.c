/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/member.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/store/content.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/policy/book.h"
#include "engine/peers/swarm/busy.h"
#include "engine/peers/swarm/choke.h"
#include "engine/peers/swarm/fetch.h"
#include "engine/peers/swarm/heads.h"
#include "engine/peers/swarm/loadmeter.h"
#include "engine/peers/swarm/meet.h"
#include "engine/peers/swarm/search.h"
#include "engine/peers/swarm/spread.h"
#include "engine/peers/swarm/swarm_dial.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "engine/peers/swarm/tally.h"
#include "engine/peers/swarm/throttle.h"
#include "engine/peers/trunk/trunk.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

static const struct peer_ops peer_calls;

/* ---- Members ----------------------------------------------------------- */

static char free_letter(const struct swarm *s)
{
    for (int c = 'a'; c <= 'z'; c++) {
        bool is_used = false;

        for (uint32_t i = 0; i < s->slots && !is_used; i++) {
            is_used = s->members[i] != NULL && s->members[i]->letter == c;
        }
        if (!is_used) {
            return (char)c;
        }
    }
    return ' ';
}

static struct member *new_member(struct swarm *s, const struct conn *c)
{
    struct member *m;
    uint32_t slot = 0;

    while (slot < SWARM_PEERS_MAX && s->members[slot] != NULL) {
        slot++;
    }
    if (slot == SWARM_PEERS_MAX) {
        return NULL;
    }
    m = mem_calloc(1, sizeof *m);
    m->swarm = s;
    m->slot = slot;
    m->party = INTAKE_NOBODY;
    m->letter = ' ';
    m->way = *conn_way(c);
    pace_init(&m->pace);
    heads_start(s, m);
    s->members[slot] = m;
    s->slots += slot == s->slots;
    s->member_count++;
    return m;
}

/* Forget a member; its connection is closed here when it is still open. */
void member_end(struct swarm *s, struct member *m, bool failed)
{
    struct upload *u = peer_upload(m->peer);
    struct book_entry *e = m->entry;
    char address[BOOK_ADDRESS] = "";

    if (u != NULL) {
        tally_member(s, m, true);
        loadmeter_leave(m);
        throttle_left(m);
        s->served -= !upload_is_choked(u);
    }
    s->members[m->slot] = NULL;
    s->member_count--;
    meet_left(s);
    if (!m->was_active && !peer_is_incoming(m->peer)) {
        (void)snprintf(address, sizeof address, "%s", peer_address(m->peer));
    }
    peer_close(m->peer);
    fetch_remove(s, m);
    spread_left(s, m);
    peer_free(m->peer);
    if (e == NULL || meet_is_still_here(s, e)) {
        /* nobody to call again */
    } else if (address[0] != '\0') {
        book_missed(s->book, e, address, loop_now_ms(s->loop));
    } else {
        book_ended(s->book, e, m->down.total > 0 && !failed,
                   loop_now_ms(s->loop));
    }
    free(m);
    if (s->state.now < SWARM_STOPPING) {
        choke_look(s);
        fetch_fill_all(s); /* what it was asked for goes elsewhere at once */
        swarm_dial_more(s);
        if (s->member_count == 0 && s->ops->on_empty != NULL) {
            s->ops->on_empty(s->arg);
        }
    }
}

void member_follow(struct swarm *s, struct member *m)
{
    char key[ENDPOINT_KEY] = "";

    if (m->entry != NULL) {
        memcpy(key, m->entry->key, sizeof key);
    }
    member_end(s, m, false);
    swarm_dial_soon(s, book_find_key(s->book, key));
}

static struct peer_setup peer_setup(struct swarm *s, struct member *m)
{
    return (struct peer_setup){.loop = s->loop,
                               .port = s->port,
                               .content = s->content,
                               .hashes = s->hashes,
                               .pool = s->pool,
                               .own_id = s->own_id,
                               .listen_port = s->listen_port,
                               .ops = &peer_calls,
                               .arg = m};
}

bool member_connected(struct swarm *s, struct book_entry *e, struct conn *c)
{
    struct member *m = new_member(s, c);
    struct peer_setup setup;

    if (m == NULL) {
        return false;
    }
    e->state = BOOK_CONNECTED; /* where it leads, the handshake says */
    m->entry = e;
    setup = peer_setup(s, m);
    m->peer = peer_new_outgoing(&setup, c);
    peer_admit(m->peer);
    return true;
}

void member_accept(struct swarm *s, struct conn *parcel,
                   const uint8_t handshake[PEERMSG_HANDSHAKE])
{
    struct member *m = new_member(s, parcel);
    struct peer_setup setup;

    if (m == NULL) {
        conn_free(parcel);
        return;
    }
    setup = peer_setup(s, m);
    m->peer = peer_new_incoming(&setup, parcel, handshake);
    peer_admit(m->peer);
    swarm_wake_tick(s);
}

void member_end_all(struct swarm *s)
{
    swarm_end_dials(s);
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL) {
            member_end(s, s->members[i], false);
        }
    }
    swarm_end_dials(s); /* ending connections may have begun new ones */
}

/* ---- Parties and blame ------------------------------------------------- */

static uint32_t party_of(struct swarm *s, const char *user, const char *user_id)
{
    uintptr_t known = (uintptr_t)map_get_text(s->party_by_id, user_id);
    struct party *y;

    if (known != 0) {
        return (uint32_t)(known - 1);
    }
    if (s->party_count == s->party_room) {
        s->party_room = 2 * s->party_room + 1;
        s->parties = mem_resize(s->parties, s->party_room, sizeof *s->parties);
    }
    y = &s->parties[s->party_count];
    memset(y, 0, sizeof *y);
    (void)snprintf(y->user, sizeof y->user, "%s", user);
    (void)snprintf(y->user_id, sizeof y->user_id, "%s", user_id);
    y->letter = ' ';
    meet_party(s, y);
    s->party_count++;
    (void)map_put_text(s->party_by_id, user_id,
                       (void *)(uintptr_t)s->party_count);
    return s->party_count - 1;
}

/* A proof says that this user gave wrong bytes. It is banned as a user: its
 * address may be shared with honest ones. */
void member_blame(struct swarm *s, uint32_t party, uint32_t piece)
{
    struct party y;

    if (party >= s->party_count) {
        return; /* nobody can be named */
    }
    s->parties[party].bad_blocks++;
    if (s->parties[party].banned) {
        return;
    }
    s->parties[party].banned = true;
    meet_banned(s, party);
    y = s->parties[party];
    log_warn("swarm", "%s: %s at %s sent bad data for piece %u and is banned",
             s->m->name, y.user, y.address, piece);
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL && s->members[i]->party == party) {
            member_end(s, s->members[i], true);
        }
    }
    if (s->ops->on_banned != NULL) {
        s->ops->on_banned(s->arg, y.user, y.address, piece);
    }
}

/* ---- Peer's calls: who is it ------------------------------------------- */

static int check_user(const struct swarm *s, const struct membership_user *u,
                      struct err *e)
{
    uintptr_t known = (uintptr_t)map_get_text(s->party_by_id, u->id);

    if (known != 0 && s->parties[known - 1].banned) {
        return err_set(e, P2P_EACCES, "%s is banned for bad data", u->name);
    }
    known = (uintptr_t)map_get_text(s->refused, u->name);
    if (known > (uintptr_t)(loop_now_ms(s->loop) / 1000)) {
        return err_set(e, P2P_EACCES, "%s was dropped a while ago", u->name);
    }
    return 0;
}

static int on_open(void *arg, struct peer *p, const struct cert *leaf,
                   struct err *e)
{
    struct member *m = arg;
    struct swarm *s = m->swarm;
    const struct membership_user *u = membership_check(s->membership, leaf);

    if (u == NULL) {
        if (s->ops->on_stranger != NULL) {
            s->ops->on_stranger(s->arg);
        }
        return err_set(e, P2P_EACCES, "no member has this key");
    }
    if (check_user(s, u, e) < 0) {
        return P2P_EACCES;
    }
    m->party = party_of(s, u->name, u->id);
    memcpy(m->key, u->key, sizeof m->key);
    (void)snprintf(s->parties[m->party].address,
                   sizeof s->parties[m->party].address, "%s", peer_address(p));
    return 0;
}

static uint32_t count_of_user(const struct swarm *s, uint32_t party)
{
    uint32_t count = 0;

    for (uint32_t i = 0; i < s->slots; i++) {
        count += s->members[i] != NULL && s->members[i]->party == party;
    }
    return count;
}

/* Another connection of the same user and program, or NULL. */
static struct member *find_twin(const struct swarm *s, const struct member *m)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *o = s->members[i];

        if (o != NULL && o != m && o->was_active && o->party == m->party &&
            memcmp(peer_id(o->peer), peer_id(m->peer), PEER_ID) == 0) {
            return o;
        }
    }
    return NULL;
}

/* Two computers that called each other at once keep the connection that the
 * smaller peer id began: both ends decide the same. Of two connections from
 * one side the newer counts: that side has lost the older one. But a relay
 * never takes the place of what the other side got without one. */
static bool is_newer_kept(const struct swarm *s, const struct member *newer,
                          const struct member *older)
{
    bool ours_is_smaller = memcmp(s->own_id, peer_id(newer->peer), PEER_ID) < 0;

    if (peer_is_incoming(newer->peer) == peer_is_incoming(older->peer)) {
        return true;
    }
    if ((newer->way.kind == WAY_RELAY) != (older->way.kind == WAY_RELAY)) {
        return older->way.kind == WAY_RELAY;
    }
    return peer_is_incoming(newer->peer) != ours_is_smaller;
}

static int on_handshake(void *arg, struct peer *p, struct err *e)
{
    struct member *m = arg;
    struct swarm *s = m->swarm;
    struct member *twin;

    if (memcmp(peer_id(p), s->own_id, PEER_ID) == 0) {
        if (m->entry != NULL && m->entry->key[0] == '\0') {
            m->entry->state = BOOK_NEVER;
        }
        return err_set(e, P2P_EINVAL, "connected to ourselves");
    }
    meet_recognise(s, m);
    twin = find_twin(s, m);
    if (twin == NULL) {
        return count_of_user(s, m->party) <= MEMBERS_OF_USER
                   ? 0
                   : err_set(e, P2P_EFULL, "%s is connected too often",
                             s->parties[m->party].user);
    }
    if (!is_newer_kept(s, m, twin)) {
        if (m->entry != NULL && twin->entry == NULL) {
            twin->entry = m->entry; /* the other one leads there too */
            m->entry = NULL;
        }
        return err_set(e, P2P_EEXIST, "connected already");
    }
    if (m->entry == NULL) {
        m->entry = twin->entry;
        twin->entry = NULL;
    }
    member_end(s, twin, false);
    return 0;
}

static void on_active(void *arg, struct peer *p)
{
    struct member *m = arg;
    struct swarm *s = m->swarm;

    m->was_active = true;
    m->tally_ms = m->joined_ms = loop_now_ms(s->loop);
    m->letter = free_letter(s);
    s->parties[m->party].letter = m->letter;
    peer_send_pieces(p, content_offered(s->content));
    loadmeter_join(m);
    busy_recall(m);
    throttle_joined(s, m);
    choke_joined(s, m);
    swarm_wake_tick(s);
    meet_known(s, m);
}

static void on_extended(void *arg, struct peer *p)
{
    struct member *m = arg;

    loadmeter_enable_compression(m);
    heads_tell(m->swarm, m);
    /* A relay is spared like an origin: it brings what the others lack. */
    if (peer_extensions(p)->p2p_origin || m->way.kind == WAY_RELAY) {
        fetch_origin(m->swarm, m);
    }
    meet_listening(m->swarm, m);
    meet_tell(m->swarm, m, loop_now_ms(m->swarm->loop));
}

static int on_history(void *arg, struct peer *p,
                      const struct peermsg_history *h)
{
    struct member *m = arg;

    (void)p;
    return heads_take(m->swarm, m, h);
}

static void on_told(void *arg, struct peer *p, const struct peermsg_peers *list)
{
    struct member *m = arg;

    (void)p;
    meet_told(m->swarm, m, list);
}

/* ---- Peer's calls: what it has and wants ------------------------------- */

/* Nothing more can pass between two that have everything. */
bool member_end_seed(struct swarm *s, struct member *m)
{
    struct upload *u = peer_upload(m->peer);

    if (s->state.now != SWARM_SERVING || u == NULL ||
        !bitfield_is_full(peer_have(m->peer)) || !upload_is_idle(u) ||
        peer_queued(m->peer) > 0 || heads_are_busy(s, m) ||
        !bitfield_is_full(content_verified(s->content))) {
        return false;
    }
    member_end(s, m, false);
    return true;
}

static void on_load(void *arg, struct peer *p, const struct peermsg_load *l)
{
    struct member *m = arg;
    bool was_urgent = m->load.is_urgent;

    (void)p;
    busy_heard(m, l);
    m->swarm->others_changed++;
    if (l->is_queued) {
        spread_take_back(m->swarm, m);
    }
    if (l->is_urgent != was_urgent) {
        choke_look(m->swarm);
    }
}

static void on_pieces(void *arg, struct peer *p)
{
    struct member *m = arg;

    (void)p;
    spread_note(m->swarm, m);
    fetch_add(m->swarm, m);
}

static void on_have(void *arg, struct peer *p, uint32_t piece)
{
    struct member *m = arg;

    (void)p;
    spread_has(m->swarm, m, piece);
    fetch_has(m->swarm, m, piece);
}

static void on_suggest(void *arg, struct peer *p, uint32_t piece)
{
    struct member *m = arg;

    (void)p;
    fetch_suggested(m->swarm, m, piece);
}

static void on_lost(void *arg, struct peer *p, uint32_t piece)
{
    struct member *m = arg;

    (void)p;
    fetch_lacks(m->swarm, m, piece);
}

static void on_choke(void *arg, struct peer *p)
{
    struct member *m = arg;

    (void)p;
    fetch_choke(m->swarm, m);
}

static void on_interest(void *arg, struct peer *p)
{
    struct member *m = arg;

    (void)p;
    spread_poll(m->swarm, loop_now_ms(m->swarm->loop));
    busy_tell(m);
    choke_look(m->swarm);
}

static void on_unreadable(void *arg, struct peer *p, uint32_t piece, int code,
                          const char *why)
{
    struct member *m = arg;
    struct swarm *s = m->swarm;

    (void)p;
    log_warn("swarm", "%s: piece %u cannot be read: %s", s->m->name, piece,
             why);
    /* What is still being loaded can be loaded again. */
    if ((s->state.now == SWARM_LOADING || s->state.now == SWARM_PARKED) &&
        (code == P2P_ENOENT || code == P2P_EVERIFY || code == P2P_EIO)) {
        fetch_lost(s, piece);
        return;
    }
    if (s->state.now != SWARM_SERVING || s->unreadable) {
        return;
    }
    if (code != P2P_EVERIFY) { /* of a changed file, what fits is sent */
        s->unreadable = true;
        member_end_all(s);
    }
    if (s->ops->on_unreadable != NULL) {
        s->ops->on_unreadable(s->arg, code, why);
    }
}

static uint8_t *on_place(void *arg, struct peer *p,
                         const struct picker_block *b)
{
    struct member *m = arg;

    (void)p;
    return fetch_place(m->swarm, m, b);
}

static void on_block(void *arg, struct peer *p, const struct picker_block *b,
                     size_t saved)
{
    struct member *m = arg;

    (void)p;
    throttle_came(m, b->length, saved);
    fetch_block(m->swarm, m, b);
}

static void on_reject(void *arg, struct peer *p, const struct picker_block *b,
                      bool was_canceled)
{
    struct member *m = arg;

    (void)p;
    fetch_reject(m->swarm, m, b, was_canceled);
}

static void on_hashes(void *arg, struct peer *p,
                      const struct peermsg_hash_request *r, const uint8_t *data,
                      uint32_t count)
{
    struct member *m = arg;

    (void)p;
    fetch_hashes(m->swarm, m, r, data, count);
}

static void on_sums(void *arg, struct peer *p, const struct peermsg_sums *sums)
{
    struct member *m = arg;

    (void)p;
    if (m->swarm->search != NULL) {
        search_take_sums(m->swarm->search, m, sums);
    }
}

static void on_sent(void *arg, struct peer *p, size_t bytes)
{
    (void)p;
    swarm_count(arg, SPEED_UP, bytes);
}

static void on_turn(void *arg, struct peer *p)
{
    struct member *m = arg;
    struct swarm *s = m->swarm;

    if (s->tick_is_slow && !upload_is_idle(peer_upload(p))) {
        swarm_wake_tick(s);
    }
    if (!timer_is_running(s->poll)) {
        timer_start(s->poll, SWARM_POLL_MS);
    }
    if (!member_end_seed(s, m)) {
        if (s->is_crowded) {
            choke_look(s); /* it may be done with a piece */
        }
        spread_requested(s, m);
        fetch_fill(s, m);
    }
}

static void on_closed(void *arg, struct peer *p, int code, const char *why)
{
    struct member *m = arg;

    log_trace("swarm", "%s: %s: %s", peer_address(p), err_word(code),
              why != NULL ? why : "");
    if (code == TRUNK_SWITCHED) {
        member_follow(m->swarm, m);
        return;
    }
    member_end(m->swarm, m,
               code == P2P_EPROTO || code == P2P_ETOOBIG || code == P2P_EACCES);
}

static const struct peer_ops peer_calls = {
    .on_open = on_open,
    .on_handshake = on_handshake,
    .on_active = on_active,
    .on_extended = on_extended,
    .on_history = on_history,
    .on_told = on_told,
    .on_load = on_load,
    .on_pieces = on_pieces,
    .on_have = on_have,
    .on_lost = on_lost,
    .on_suggest = on_suggest,
    .on_choke = on_choke,
    .on_interest = on_interest,
    .on_place = on_place,
    .on_block = on_block,
    .on_reject = on_reject,
    .on_hashes = on_hashes,
    .on_sums = on_sums,
    .on_unreadable = on_unreadable,
    .on_sent = on_sent,
    .on_turn = on_turn,
    .on_closed = on_closed,
};
