/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/transfer/crier.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/group/group.h"
#include "engine/group/route.h"
#include "engine/index/index.h"
#include "engine/tracker/endpoint.h"
#include "engine/transfer/announce.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_pool.h"
#include "engine/transfer/transfer_row.h"
#include "engine/transfer/transfer_view.h"
#include "net/loop.h"
#include "trust/history.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    CRIER_SOON_MS = 1000, /* after a start the files are opened first */
    CRIER_SERVED = 4096,  /* items whose bytes are remembered */
    CRIER_SLOWER = 4, /* each pause, up to CRIER_AGAIN_MS: a call may be lost */
};

struct crier {
    struct core *core;
    struct map *served; /* hash -> its bytes when last looked at */
    struct map *cried;  /* hash of a meet entry -> this */
    uint8_t wanted[CRIER_ITEMS][MANIFEST_HASH];
    size_t count;
    struct timer *ask, *call;
    int64_t pause_ms; /* before the next call */
};

struct crier_question {
    struct crier *crier;
    uint8_t hash[MANIFEST_HASH];
};

/* ---- Where the members are ----------------------------------------------- */

/* The group of an item, when I may say where it meets. */
static struct group *group_in_charge(struct core *c, const uint8_t *hash)
{
    const struct index_row *row = index_get(c->index, hash);
    struct group *g = row != NULL ? group_find(c, row->group) : NULL;

    return g != NULL && group_me(g)->role >= ROSTER_ADMIN ? g : NULL;
}

/* Where he was, and the item to call him about; or NULL. */
static struct index_row *recall(struct core *c, const struct group *g,
                                const char *id, struct endpoint *out)
{
    const char *note = group_note(g, "met", id), *hex;
    json_t *kept = note != NULL ? json_loads(note, 0, NULL) : NULL;
    uint8_t hash[MANIFEST_HASH];
    struct index_row *row = NULL;

    if (json_unpack(kept, "{s:s}", "hash", &hex) == 0 &&
        hex_decode(hex, hash, sizeof hash) == 0 &&
        announce_read_peer(c->announce, kept, out)) {
        row = index_get(c->index, hash);
    }
    json_decref(kept);
    return row != NULL && transfer_row_is_announced(row) ? row : NULL;
}

static void keep(struct group *g, const char *id, const uint8_t *hash,
                 const struct endpoint *p)
{
    char hex[2 * MANIFEST_HASH + 1], *note;
    json_t *addresses = json_array(), *kept;

    for (size_t i = 0; i < p->count; i++) {
        json_array_append_new(addresses, json_string(p->addresses[i]));
    }
    hex_encode(hash, MANIFEST_HASH, hex);
    kept = json_pack("{s:s,s:s,s:s,s:o}", "hash", hex, "user_id", id, "id",
                     p->id, "addresses", addresses);
    note = json_dumps(kept, JSON_COMPACT);
    group_set_note(g, "met", id, note);
    free(note);
    json_decref(kept);
}

/* Each costs a write, so the item stays as long as the addresses do. */
static void note(struct core *c, const uint8_t *hash, const struct endpoint *p)
{
    struct group *g = group_in_charge(c, hash);
    const struct roster_member *m;
    struct endpoint before;
    char id[CARD_ID_SIZE];

    snprintf(id, sizeof id, "%.*s", CARD_ID_SIZE - 1, p->key);
    m = g != NULL && p->count > 0 ? roster_find(group_roster(g), id) : NULL;
    if (m != NULL && m - group_roster(g)->members < CRIER_MEMBERS &&
        (recall(c, g, id, &before) == NULL ||
         memcmp(before.addresses, p->addresses, sizeof p->addresses) != 0)) {
        keep(g, id, hash, p);
    }
}

static void on_holders(void *arg, int code, const char *text, json_t *result)
{
    struct crier_question *q = arg;
    struct core *c = q->crier->core;
    json_t *peers = json_object_get(result, "peers");
    struct endpoint p;

    (void)code;
    (void)text;
    for (size_t i = 0; i < json_array_size(peers) && i < CRIER_MEMBERS; i++) {
        if (announce_read_peer(c->announce, json_array_get(peers, i), &p)) {
            note(c, q->hash, &p);
        }
    }
    free(q);
}

static void on_ask(void *arg)
{
    struct crier *k = arg;
    char hex[2 * MANIFEST_HASH + 1];

    while (k->count > 0 && !k->core->is_stopping) {
        const uint8_t *hash = k->wanted[--k->count];
        const struct group *g = group_in_charge(k->core, hash);
        struct crier_question *q;

        if (g != NULL && route_is_open(k->core, group_name(g))) {
            q = mem_alloc(sizeof *q);
            q->crier = k;
            memcpy(q->hash, hash, sizeof q->hash);
            hex_encode(hash, MANIFEST_HASH, hex);
            route_call(k->core, group_name(g), "swarm.peers",
                       json_pack("{s:s}", "hash", hex), on_holders, q);
            timer_start(k->ask, CRIER_ASK_MS);
        }
    }
}

void crier_note(struct crier *k, const uint8_t hash[32])
{
    for (size_t i = 0; i < k->count; i++) {
        if (memcmp(k->wanted[i], hash, MANIFEST_HASH) == 0) {
            return;
        }
    }
    if (k->count < CRIER_ITEMS && group_in_charge(k->core, hash) != NULL) {
        memcpy(k->wanted[k->count++], hash, MANIFEST_HASH);
        if (!timer_is_running(k->ask)) {
            timer_start(k->ask, 0);
        }
    }
}

void crier_served(struct crier *k, const uint8_t hash[32], uint64_t bytes)
{
    void *mark = (void *)(uintptr_t)(bytes | 1);

    if (map_count(k->served) > CRIER_SERVED) {
        map_free(k->served, NULL);
        k->served = map_new();
    }
    if (bytes > 0 && map_get(k->served, hash, MANIFEST_HASH) != mark) {
        map_put(k->served, hash, MANIFEST_HASH, mark);
        crier_note(k, hash);
    }
}

/* ---- Calling them -------------------------------------------------------- */

/* The entry that says where the group meets, while that is news; or NULL. */
static const struct entry *news_of(const struct core *c, const struct group *g)
{
    const struct history *h = group_history(g);
    uint32_t n = h->roster->count - 1;

    if (h->roster->place.pin[0] == '\0' || c->session == NULL) {
        return NULL;
    }
    while (h->entries[n]->act != ENTRY_MEET) {
        n--;
    }
    return h->entries[n]->time > route_time(c, group_name(g)) - CRIER_NEWS_S
               ? h->entries[n]
               : NULL;
}

struct crier_call {
    struct core *core;
    uint8_t hash[MANIFEST_HASH];
    struct endpoint to;
};

static void on_open(void *arg)
{
    struct crier_call *q = arg;
    struct transfer *t =
        q->core->is_stopping ? NULL : transfer_live(q->core, q->hash);

    if (t != NULL) {
        transfer_call(t, &q->to);
    }
    free(q);
}

static void call(struct core *c, const struct group *g, const char *id)
{
    struct crier_call q = {.core = c};
    struct index_row *row = recall(c, g, id, &q.to);

    if (row != NULL) {
        memcpy(q.hash, row->hash, sizeof q.hash);
        transfer_when_open(c, row, on_open, mem_dup(&q, sizeof q));
    }
}

static void on_call(void *arg)
{
    struct crier *k = arg;
    const struct group *g;
    size_t cursor = 0;

    k->pause_ms *= CRIER_SLOWER;
    if (k->pause_ms > CRIER_AGAIN_MS) {
        k->pause_ms = CRIER_AGAIN_MS;
    }
    while ((g = map_next(k->core->groups, &cursor, NULL, NULL)) != NULL) {
        const struct roster *r = group_roster(g);

        if (k->core->is_stopping || news_of(k->core, g) == NULL) {
            continue;
        }
        for (uint32_t i = 0; i < r->member_count && i < CRIER_MEMBERS; i++) {
            call(k->core, g, r->members[i].card.id);
        }
        timer_start(k->call, k->pause_ms);
    }
}

void crier_look(struct crier *k, const struct group *g)
{
    const struct entry *news = news_of(k->core, g);

    if (news != NULL && group_me(g)->role >= ROSTER_ADMIN &&
        map_get_text(k->cried, news->hash) == NULL) {
        map_put_text(k->cried, news->hash, k);
        k->pause_ms = CRIER_SOON_MS;
        timer_start(k->call, k->pause_ms);
    }
}

struct crier *crier_new(struct core *c)
{
    struct crier *k = mem_calloc(1, sizeof *k);

    k->core = c;
    k->served = map_new();
    k->cried = map_new();
    k->ask = timer_new(c->loop, on_ask, k);
    k->call = timer_new(c->loop, on_call, k);
    return k;
}

void crier_free(struct crier *k)
{
    map_free(k->served, NULL);
    map_free(k->cried, NULL);
    timer_free(k->ask);
    timer_free(k->call);
    free(k);
}
