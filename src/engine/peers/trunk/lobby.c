/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/trunk/lobby.h"

#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "crypto/cert.h"
#include "engine/peers/member/membership.h"
#include "net/conn.h"
#include "util/mem.h"

struct visitor {
    LIST_ENTRY(visitor) link;
    struct lobby *lobby;
    struct trunk *trunk;
    struct membership *membership;
    char key[PUBKEY_SIZE];
};

struct lobby {
    struct loop *loop;
    uint8_t own_id[TRUNK_ID];
    lobby_channel_cb cb;
    void *arg;
    LIST_HEAD(, visitor) visitors;
};

static void visitor_free(void *arg)
{
    struct visitor *v = arg;

    LIST_REMOVE(v, link);
    trunk_free(v->trunk);
    membership_unref(v->membership);
    free(v);
}

static void on_channel(void *arg, struct conn *channel,
                       const uint8_t greeting[TRUNK_GREETING])
{
    const struct visitor *v = arg;

    v->lobby->cb(v->lobby->arg, v->membership, channel, greeting);
}

static const struct trunk_ops trunk_calls = {
    .on_channel = on_channel,
    .on_closed = visitor_free,
};

/* Those of a computer that lost its network must not lock it out. */
static void make_room(struct lobby *l, const struct membership *m,
                      const char *key)
{
    struct visitor *v, *worst = NULL;
    unsigned count = 0;

    LIST_FOREACH(v, &l->visitors, link)
    {
        if (strcmp(v->key, key) == 0 && membership_is_same(v->membership, m)) {
            count++;
            if (worst == NULL ||
                trunk_heard_ms(v->trunk) <= trunk_heard_ms(worst->trunk)) {
                worst = v;
            }
        }
    }
    if (count >= LOBBY_OF_USER) {
        visitor_free(worst);
    }
}

void lobby_take(struct lobby *l, struct conn *parcel, struct membership *m)
{
    struct cert *leaf = conn_peer_cert(parcel);
    const struct membership_user *u = membership_check(m, leaf);
    struct trunk_setup setup = {.loop = l->loop,
                                .carrier = parcel,
                                .own_id = l->own_id,
                                .ops = &trunk_calls};
    struct visitor *v;

    cert_free(leaf);
    if (u == NULL) {
        conn_free(parcel);
        return;
    }
    make_room(l, m, u->key);
    v = mem_calloc(1, sizeof *v);
    v->lobby = l;
    v->membership = membership_ref(m);
    memcpy(v->key, u->key, sizeof v->key);
    LIST_INSERT_HEAD(&l->visitors, v, link);
    conn_attach(parcel, l->loop, NULL, NULL);
    setup.arg = v;
    v->trunk = trunk_new(&setup);
}

void lobby_set_membership(struct lobby *l, struct membership *m)
{
    struct visitor *v;

    LIST_FOREACH(v, &l->visitors, link)
    {
        if (membership_renew(&v->membership, m) &&
            membership_find(m, v->key) == NULL) {
            trunk_cut(v->trunk);
        }
    }
}

void lobby_moved(struct lobby *l)
{
    struct visitor *v;

    LIST_FOREACH(v, &l->visitors, link)
    {
        if (trunk_is_stranded(v->trunk)) {
            trunk_end(v->trunk, TRUNK_SWITCHED, "our address is gone");
        }
    }
}

struct lobby *lobby_new(struct loop *loop, const uint8_t own_id[TRUNK_ID],
                        lobby_channel_cb cb, void *arg)
{
    struct lobby *l = mem_calloc(1, sizeof *l);

    l->loop = loop;
    memcpy(l->own_id, own_id, sizeof l->own_id);
    l->cb = cb;
    l->arg = arg;
    return l;
}

void lobby_free(struct lobby *l)
{
    struct visitor *v = l != NULL ? LIST_FIRST(&l->visitors) : NULL;

    while (v != NULL) {
        struct visitor *next = LIST_NEXT(v, link);

        visitor_free(v);
        v = next;
    }
    free(l);
}
