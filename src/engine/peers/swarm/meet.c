/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/swarm/meet.h"

#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/disk.h"
#include "engine/local/store/content.h"
#include "engine/peers/policy/book.h"
#include "engine/peers/swarm/peercache.h"
#include "engine/peers/swarm/swarm_dial.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/log.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* ---- The cache --------------------------------------------------------- */

/* A worker reads it. The swarm holds on to the job too: a worker may drop it at
 * the end of all. */
struct meet_job {
    atomic_uint refs;
    struct swarm *swarm; /* NULL: gone meanwhile */
    struct content *content;
    struct peercache cache;
};

static void job_free(void *arg)
{
    struct meet_job *j = arg;

    if (atomic_fetch_sub(&j->refs, 1) == 1) {
        content_unref(j->content);
        free(j);
    }
}

static void load_work(void *arg)
{
    struct meet_job *j = arg;

    peercache_load(content_db(j->content), content_group(j->content),
                   &j->cache);
}

static void load_done(void *arg)
{
    struct meet_job *j = arg;
    struct swarm *s = j->swarm;

    if (s != NULL) {
        s->cache_job = NULL;
        job_free(j); /* the other one's */
        for (size_t i = 0; i < j->cache.count; i++) {
            (void)book_add_address(s->book, j->cache.list[i]);
        }
        swarm_dial_more(s);
    }
    job_free(j);
}

/* A new download has just been told its holders. */
void meet_start(struct swarm *s)
{
    struct meet_job *j;

    if (!s->load || content_db(s->content) == NULL ||
        (!content_is_resumed(s->content) &&
         bitfield_count(content_verified(s->content)) == 0)) {
        return;
    }
    j = s->cache_job = mem_calloc(1, sizeof *j);
    atomic_init(&j->refs, 2);
    j->swarm = s;
    j->content = content_ref(s->content);
    disk_submit(s->port, &(struct disk_job){.work = load_work,
                                            .done = load_done,
                                            .drop = job_free,
                                            .arg = j,
                                            .class = DISK_NORMAL});
}

void meet_free(struct swarm *s)
{
    if (s->cache_job != NULL) {
        s->cache_job->swarm = NULL;
        job_free(s->cache_job);
    }
}

/* ---- Who is met -------------------------------------------------------- */

void meet_party(struct swarm *s, struct party *y)
{
    ratelimit_init(&y->names, MEET_NAMES_PER_MINUTE / 60.0, MEET_NAMES_BURST,
                   loop_now_ms(s->loop));
}

/* The entry of an address that `m` named; NULL: refused. */
static struct book_entry *learn(struct swarm *s, const struct member *m,
                                const char *address)
{
    struct book_entry *e = book_find(s->book, address);

    if (e != NULL) {
        return e;
    }
    if (!ratelimit_take(&s->parties[m->party].names, 1, loop_now_ms(s->loop))) {
        return NULL;
    }
    return book_introduce(s->book, address, m->party);
}

/* The key of its computer; after TLS. */
static bool meet_key(const struct swarm *s, const struct member *m,
                     char key[ENDPOINT_KEY])
{
    char id[ENDPOINT_ID];

    endpoint_id(peer_id(m->peer), id);
    return endpoint_key(s->parties[m->party].user_id, id, key);
}

/* After a meeting or through a relay its address is none to call it at. */
static bool is_called(const struct member *m)
{
    return m->way.kind == WAY_DIRECT || m->way.kind == WAY_LAN;
}

/* Its entry, and whether we called it there: perhaps it is another computer
 * behind the same router, or one that we are just calling elsewhere. */
void meet_recognise(struct swarm *s, struct member *m)
{
    const char *address = peer_address(m->peer);
    char key[ENDPOINT_KEY];
    const struct book_entry *own;
    bool is_taken; /* there are two connections; one will have it */

    (void)meet_key(s, m, key);
    own = book_find_key(s->book, key);
    is_taken = own != NULL && own != m->entry && own->state == BOOK_CONNECTED;
    m->entry = book_know(s->book, m->entry, key, address, loop_now_ms(s->loop));
    if (!peer_is_incoming(m->peer) && is_called(m)) {
        (void)snprintf(m->place, sizeof m->place, "%s", address);
    }
    if (m->entry == NULL) {
        return;
    }
    if (m->entry->state == BOOK_DIALING) {
        swarm_end_dial(s, m->entry);
    }
    if (is_taken) {
        m->entry = NULL;
    } else {
        book_connected(m->entry, address);
    }
}

static bool leads_to(const struct swarm *s, const struct book_entry *e,
                     const struct member *m)
{
    char key[ENDPOINT_KEY];

    if (e->key[0] == '\0') {
        return m->place[0] != '\0' && book_find(s->book, m->place) == e;
    }
    return meet_key(s, m, key) && strcmp(key, e->key) == 0;
}

/* Of two that call each other at once, one closes the other's call, perhaps
 * before it said who it is. */
bool meet_is_still_here(struct swarm *s, struct book_entry *e)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m != NULL && m->was_active && m->entry == NULL &&
            leads_to(s, e, m)) {
            m->entry = e;
            return true;
        }
    }
    return false;
}

/* It says where it listens: then we need not call there. */
void meet_listening(struct swarm *s, struct member *m)
{
    uint16_t port = peer_extensions(m->peer)->port;
    struct peermsg_address a;
    char place[INTRODUCE_TEXT];
    struct book_entry *e = m->entry;

    if (m->place[0] != '\0' || port == 0 || !is_called(m) ||
        !introduce_from_text(peer_address(m->peer), &a)) {
        return;
    }
    a.port = port;
    introduce_to_text(&a, place);
    if (e == NULL) {
        e = learn(s, m, place);
    }
    if (e == NULL) {
        return;
    }
    memcpy(m->place, place, sizeof place);
    if (m->entry == NULL && e->state == BOOK_IDLE && e->key[0] == '\0') {
        m->entry = e;
        e->dropped = false;
        e->state = BOOK_CONNECTED;
        meet_recognise(s, m);
    }
    meet_known(s, m);
}

void meet_known(struct swarm *s, struct member *m)
{
    s->live_changed++;
    if (m->entry != NULL && (m->place[0] != '\0' || !is_called(m))) {
        m->entry->is_proven = true;
    }
    if (m->place[0] == '\0') {
        return;
    }
    /* A single piece is here before anybody could ask the cache. */
    if (s->load && s->m->piece_count > 1 && content_db(s->content) != NULL) {
        peercache_note(content_db(s->content), content_group(s->content),
                       s->parties[m->party].user, m->place);
    }
    swarm_dial_more(s); /* there is room for another stranger */
}

void meet_left(struct swarm *s)
{
    s->live_changed++;
}

void meet_banned(struct swarm *s, uint32_t party)
{
    s->live_changed++;
    if (content_db(s->content) != NULL) {
        peercache_forget(content_db(s->content), content_group(s->content),
                         s->parties[party].user);
    }
}

/* ---- Telling ----------------------------------------------------------- */

static bool can_be_told(const struct member *m)
{
    return m != NULL && m->was_active &&
           peer_extensions(m->peer)->ids[PEERMSG_EXT_PEERS] != 0;
}

/* The same program may be connected twice for a moment. */
static bool is_same_program(const struct member *a, const struct member *b)
{
    return a->party == b->party &&
           memcmp(peer_id(a->peer), peer_id(b->peer), PEER_ID) == 0;
}

/* An address of `m` for somebody who sits there. */
static bool find_place(const struct member *m,
                       const struct peermsg_address *there,
                       struct peermsg_address *out)
{
    const struct book_entry *e = m->entry;

    return introduce_choose(m->place, e != NULL ? e->addresses : NULL,
                            e != NULL ? e->count : 0, there, out);
}

/* Of one behind a relay we do not know how near it is. */
static bool find_seat(const struct member *m, struct peermsg_address *out)
{
    return m->way.kind != WAY_RELAY &&
           introduce_from_text(peer_address(m->peer), out);
}

/* Whom `to` may be told of: who is connected now, and not itself. */
static size_t list_live(const struct swarm *s, const struct member *to,
                        struct peermsg_address *live)
{
    struct peermsg_address there;
    size_t count = 0;

    if (!find_seat(to, &there)) {
        return 0;
    }
    for (uint32_t i = 0; i < s->slots; i++) {
        const struct member *m = s->members[i];

        if (m != NULL && m != to && m->was_active &&
            !s->parties[m->party].banned && !is_same_program(m, to) &&
            find_place(m, &there, &live[count])) {
            count++;
        }
    }
    return count;
}

void meet_tell(struct swarm *s, struct member *m, int64_t now_ms)
{
    struct peermsg_address live[MEMBERS_MAX];
    struct peermsg_peers news;

    if (m->told_at == s->live_changed || !can_be_told(m) ||
        now_ms < m->told.next_ms) {
        return; /* the usual case: 200 times 200 looks, each second */
    }
    m->told_at = s->live_changed;
    if (introduce_update(&m->told, live, list_live(s, m, live), now_ms,
                         &news)) {
        log_trace("swarm", "%s is told of %zu more members and %zu less",
                  peer_address(m->peer), news.added_count, news.dropped_count);
        peer_send_peers(m->peer, &news);
    }
}

void meet_tick(struct swarm *s, int64_t now_ms)
{
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL) {
            meet_tell(s, s->members[i], now_ms);
        }
    }
}

/* ---- Being told -------------------------------------------------------- */

/* Who is gone for the one that named it, and was never reached by us. */
static void take_dropped(struct swarm *s, const struct member *m,
                         const struct peermsg_address *a)
{
    char address[INTRODUCE_TEXT];
    struct book_entry *e;

    introduce_to_text(a, address);
    e = book_find(s->book, address);
    if (e != NULL && e->is_introduced && !e->is_proven &&
        e->introducer == m->party && e->state == BOOK_IDLE) {
        book_drop(s->book, e);
    }
}

void meet_told(struct swarm *s, struct member *m,
               const struct peermsg_peers *list)
{
    char address[INTRODUCE_TEXT];
    struct peermsg_address there;
    unsigned refused = 0;

    if (!s->load || s->state.now > SWARM_PARKED || !find_seat(m, &there)) {
        return; /* who has everything calls nobody */
    }
    for (size_t i = 0; i < list->dropped_count; i++) {
        take_dropped(s, m, &list->dropped[i]);
    }
    for (size_t i = 0; i < list->added_count; i++) {
        introduce_to_text(&list->added[i], address);
        if (!introduce_may_pass(&list->added[i], &there) ||
            learn(s, m, address) == NULL) {
            refused++;
        }
    }
    log_trace("swarm", "%s names %zu members, %u of them not used",
              peer_address(m->peer), list->added_count, refused);
    swarm_dial_more(s);
}
