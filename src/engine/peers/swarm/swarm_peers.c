/* SPDX-License-Identifier: MIT */
/* swarm_peers: whom the tracker, the server and the owner name. */
#include "config.h"

#include "engine/peers/swarm/swarm.h"

#include <stdio.h>
#include <string.h>

#include "engine/peers/policy/book.h"
#include "engine/peers/swarm/meet.h"
#include "engine/peers/swarm/member.h"
#include "engine/peers/swarm/swarm_dial.h"
#include "engine/peers/swarm/swarm_parts.h"
#include "engine/peers/trunk/dialer.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/map.h"

bool swarm_is_empty(const struct swarm *s)
{
    return s->member_count == 0 && book_count_state(s->book, BOOK_DIALING) == 0;
}

/* Are connections welcome? */
static bool is_open(const struct swarm *s)
{
    return s->state.now < SWARM_STOPPING && !s->paused && !s->unreadable;
}

void swarm_add_incoming(struct swarm *s, struct conn *parcel,
                        const uint8_t handshake[PEERMSG_HANDSHAKE])
{
    loop_assert_owner(s->loop);
    if (is_open(s)) {
        member_accept(s, parcel, handshake);
    } else {
        conn_free(parcel);
    }
}

/* Its connection from there may still be silent for a moment only. */
static void doubt(struct swarm *s, const struct endpoint *p)
{
    const struct book_entry *e = book_find_key(s->book, p->key);

    if (e == NULL || e->state != BOOK_CONNECTED || book_has_same(e, p)) {
        return;
    }
    for (uint32_t i = 0; i < s->slots; i++) {
        if (s->members[i] != NULL && s->members[i]->entry == e) {
            s->members[i]->has_moved = true;
        }
    }
}

void swarm_add_peer(struct swarm *s, const struct endpoint *p)
{
    loop_assert_owner(s->loop);
    doubt(s, p);
    swarm_dial_soon(s, book_add(s->book, p));
}

void swarm_add_address(struct swarm *s, const char *address)
{
    loop_assert_owner(s->loop);
    swarm_dial_soon(s, book_add_address(s->book, address));
}

void swarm_drop_peer(struct swarm *s, const char *key)
{
    loop_assert_owner(s->loop);
    book_drop(s->book, book_find_key(s->book, key));
}

void swarm_hurry(struct swarm *s)
{
    loop_assert_owner(s->loop);
    dialer_hurry(s->dialer);
    book_hurry(s->book);
    swarm_dial_more(s);
}

void swarm_moved(struct swarm *s)
{
    loop_assert_owner(s->loop);
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m != NULL && peer_is_stranded(m->peer)) {
            member_end(s, m, false);
        }
    }
    swarm_end_dials(s);
    swarm_hurry(s);
}

bool swarm_refuse_user(struct swarm *s, const char *user, int64_t until_ms)
{
    bool was_here = false;

    loop_assert_owner(s->loop);
    (void)map_put_text(s->refused, user,
                       (void *)(uintptr_t)(until_ms / 1000 + 1));
    for (uint32_t i = 0; i < s->slots; i++) {
        struct member *m = s->members[i];

        if (m == NULL || m->party >= s->party_count ||
            strcmp(s->parties[m->party].user, user) != 0) {
            continue;
        }
        if (m->entry != NULL) {
            m->entry->next_ms = until_ms;
        }
        member_end(s, m, false);
        was_here = true;
    }
    return was_here;
}
