/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/peers/member/membership.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/tlsctx.h"
#include "trust/history.h"
#include "util/mem.h"

struct membership {
    atomic_uint refs;
    char *group;
    char *own_user_id;
    struct tlsctx *tls;
    uint32_t entries;
    char head[ENTRY_HASH_SIZE];
    struct membership_user *users;
    uint32_t user_count;
};

struct membership *membership_new(const char *group, const char *own_user_id,
                                  struct tlsctx *tls, const struct history *h)
{
    const struct roster *r = h->roster;
    struct membership *m = mem_calloc(1, sizeof *m);

    atomic_init(&m->refs, 1);
    m->group = mem_strdup(group);
    m->own_user_id = mem_strdup(own_user_id);
    m->tls = tls == NULL ? NULL : tlsctx_ref(tls);
    m->entries = r->count;
    memcpy(m->head, r->head, sizeof m->head);
    m->user_count = r->is_deleted ? 0 : r->member_count;
    m->users = mem_calloc(m->user_count + 1, sizeof *m->users);
    for (uint32_t i = 0; i < m->user_count; i++) {
        const struct card *c = &r->members[i].card;

        memcpy(m->users[i].key, c->key, sizeof c->key);
        memcpy(m->users[i].name, c->name, sizeof c->name);
        memcpy(m->users[i].id, c->id, sizeof c->id);
    }
    return m;
}

struct membership *membership_ref(struct membership *m)
{
    atomic_fetch_add_explicit(&m->refs, 1, memory_order_relaxed);
    return m;
}

void membership_unref(struct membership *m)
{
    if (m == NULL ||
        atomic_fetch_sub_explicit(&m->refs, 1, memory_order_acq_rel) != 1) {
        return;
    }
    tlsctx_unref(m->tls);
    free(m->users);
    free(m->own_user_id);
    free(m->group);
    free(m);
}

struct tlsctx *membership_tls(const struct membership *m)
{
    return m->tls;
}

const char *membership_group(const struct membership *m)
{
    return m->group;
}

const char *membership_own_user_id(const struct membership *m)
{
    return m->own_user_id;
}

bool membership_is_same(const struct membership *a, const struct membership *b)
{
    return strcmp(a->group, b->group) == 0 &&
           strcmp(a->own_user_id, b->own_user_id) == 0;
}

bool membership_renew(struct membership **held, struct membership *m)
{
    if (*held == m || !membership_is_same(*held, m)) {
        return false;
    }
    membership_unref(*held);
    *held = membership_ref(m);
    return true;
}

uint32_t membership_entries(const struct membership *m)
{
    return m->entries;
}

const char *membership_head(const struct membership *m)
{
    return m->head;
}

const struct membership_user *membership_find(const struct membership *m,
                                              const char *key)
{
    for (uint32_t i = 0; i < m->user_count; i++) {
        if (strcmp(m->users[i].key, key) == 0) {
            return &m->users[i];
        }
    }
    return NULL;
}

const struct membership_user *membership_check(const struct membership *m,
                                               const struct cert *leaf)
{
    char key[PUBKEY_SIZE];

    return pubkey_of_cert(leaf, key) ? membership_find(m, key) : NULL;
}
