/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/oldversion/oldversion_seed.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "engine/core/diary/diary.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/store/content.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/store/storage_site.h"
#include "engine/local/store/removal.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/server/server.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/oldversion/oldversion_parts.h"
#include "engine/sync/oldversion/oldversion_access.h"
#include "engine/sync/transfer/transfer_row.h"
#include "net/conn.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { LOOK_MS = 1000 };

struct oldversion_seed {
    struct oldversion *past;
    char group[ENTRY_HASH_SIZE];
    struct oldversion_msg_query query;
    struct content *content;
    struct swarm *swarm;
    struct timer *look;
    unsigned idle_looks;
    bool has_others; /* a peer other than the author was admitted */
};

static void delete_work(void *directory)
{
    removal_delete_scratch(directory);
}

static void delete_scratch(const struct core *c, const struct content *content)
{
    disk_submit(c->port, &(struct disk_job){
                             .work = delete_work,
                             .done = free,
                             .drop = free,
                             .arg = mem_strdup(content_state_dir(content)),
                             .class = DISK_NORMAL});
}

static void on_stopped(void *seed)
{
    struct oldversion_seed *s = seed;
    struct core *c = s->past->core;

    swarm_free(s->swarm);
    delete_scratch(c, s->content);
    content_unref(s->content);
    free(s);
    core_ask_ended(c);
}

static bool has_own_swarm(const struct core *c, const uint8_t *hash)
{
    const struct index_row *row = index_active(c->index, hash);

    return row != NULL && transfer_row_is_announced(row);
}

static void stop(struct oldversion_seed *s)
{
    const struct core *c = s->past->core;

    (void)map_remove(s->past->seeds, s->query.version, MANIFEST_HASH);
    if (!has_own_swarm(c, s->query.version)) {
        server_withdraw(c->server, s->query.version);
    }
    timer_free(s->look);
    swarm_stop(s->swarm);
}

/* Whether access control still allows this seed. Sets `*is_for_members` if
 * others than the author may connect. */
static bool judge(const struct oldversion_seed *s, bool *is_for_members)
{
    struct core *c = s->past->core;
    const struct group *g = group_find_id(c, s->group);
    const struct roster_member *author =
        g != NULL ? roster_find(group_roster(g), s->query.by) : NULL;
    struct oldversion_access a;

    if (author == NULL || author->role < ROSTER_MEMBER ||
        !oldversion_access_find(c, g, &s->query, &a)) {
        return false;
    }
    *is_for_members = a.is_for_members;
    return !s->has_others || a.is_for_members;
}

static void on_look(void *seed)
{
    struct oldversion_seed *s = seed;

    s->idle_looks = swarm_is_empty(s->swarm) ? s->idle_looks + 1 : 0;
    if (s->idle_looks > OLDVERSION_SEED_IDLE_S ||
        has_own_swarm(s->past->core, s->query.version) ||
        !judge(s, &(bool){false})) {
        stop(s);
    } else {
        timer_start(s->look, LOOK_MS);
    }
}

static void on_tally(void *seed, const struct swarm_tally *y)
{
    struct core *c = ((struct oldversion_seed *)seed)->past->core;

    diary_count(c->diary, y);
    core_stir(c);
}

static bool has_same_sources(const struct content *a, const struct content *b)
{
    const struct storage_source *x = content_storage(a)->sources;
    const struct storage_source *y = content_storage(b)->sources;

    for (size_t n = content_manifest(a)->file_count; n > 0; n--, x++, y++) {
        if (x->path == NULL || y->path == NULL
                ? x->path != y->path
                : strcmp(x->path, y->path) != 0 ||
                      strcmp(x->directory, y->directory) != 0) {
            return false;
        }
    }
    return true;
}

/* Whether an existing seed of `hash` can be kept; if not, it is stopped. An
 * update moves files to the trash, so a seed is kept only while it has peers
 * and its files are where `now` has found them. */
static bool is_in_use(struct oldversion *p, const uint8_t *hash,
                      const struct content *now)
{
    struct oldversion_seed *s = map_get(p->seeds, hash, MANIFEST_HASH);

    if (s != NULL &&
        (swarm_is_empty(s->swarm) || !has_same_sources(s->content, now))) {
        stop(s);
        return false;
    }
    return s != NULL;
}

bool oldversion_seed_start(struct oldversion *p, const struct group *g,
                           const struct oldversion_msg_query *q,
                           struct content *content)
{
    static const struct swarm_ops ops = {.on_tally = on_tally,
                                         .on_stopped = on_stopped};
    struct core *c = p->core;
    const bool is_served = g != NULL && (has_own_swarm(c, q->version) ||
                                         is_in_use(p, q->version, content));
    struct oldversion_seed *s;
    size_t cursor = 0;

    while (map_count(p->seeds) == OLDVERSION_SEED_MAX &&
           (s = map_next(p->seeds, &cursor, NULL, NULL)) != NULL) {
        if (swarm_is_empty(s->swarm)) {
            stop(s);
        }
    }
    if (g == NULL || is_served || map_count(p->seeds) == OLDVERSION_SEED_MAX) {
        delete_scratch(c, content);
        return is_served;
    }
    s = mem_alloc(sizeof *s);
    *s = (struct oldversion_seed){.past = p,
                                  .query = *q,
                                  .content = content_ref(content),
                                  .look = timer_new(c->loop, on_look, s)};
    memcpy(s->group, group_roster(g)->group, sizeof s->group);
    s->swarm =
        swarm_new(&(struct swarm_setup){.loop = c->loop,
                                        .port = c->port,
                                        .throttle = c->throttle,
                                        .content = content,
                                        .membership = group_membership(g),
                                        .dialer = c->dialer,
                                        .peer_id = c->peer_id,
                                        .ops = &ops,
                                        .arg = s});
    c->asks++;
    (void)map_put(p->seeds, q->version, MANIFEST_HASH, s);
    server_expect(c->server, q->version, group_membership(g));
    timer_start(s->look, LOOK_MS);
    return true;
}

const struct manifest *oldversion_seed_manifest(const struct oldversion *p,
                                                const uint8_t hash[32])
{
    const struct oldversion_seed *s = map_get(p->seeds, hash, MANIFEST_HASH);

    return s != NULL ? content_manifest(s->content) : NULL;
}

bool oldversion_seed_incoming(struct oldversion *p, const uint8_t hash[32],
                              struct conn *parcel, const uint8_t handshake[68])
{
    struct oldversion_seed *s = map_get(p->seeds, hash, MANIFEST_HASH);
    const struct group *g = s != NULL ? group_find_id(p->core, s->group) : NULL;
    const struct membership_user *u;
    bool is_author, is_for_members = false;
    struct cert *leaf;

    if (g == NULL || has_own_swarm(p->core, hash)) {
        return false;
    }
    leaf = conn_peer_cert(parcel);
    u = leaf != NULL ? membership_check(group_membership(g), leaf) : NULL;
    cert_free(leaf);
    is_author =
        u != NULL && oldversion_access_is_author(g, s->query.by, u->key);
    if (u == NULL || !judge(s, &is_for_members) ||
        !(is_author || (is_for_members &&
                        roster_find_key(group_roster(g), u->key) != NULL))) {
        conn_free(parcel);
    } else {
        s->has_others |= !is_author;
        swarm_add_incoming(s->swarm, parcel, handshake);
    }
    return true;
}

void oldversion_seed_set_membership(struct oldversion *p, struct membership *m)
{
    const struct oldversion_seed *s;
    size_t cursor = 0;

    while ((s = map_next(p->seeds, &cursor, NULL, NULL)) != NULL) {
        if (strcmp(content_group(s->content), membership_group(m)) == 0) {
            swarm_set_membership(s->swarm, m);
        }
    }
}

void oldversion_seed_stop_all(struct oldversion *p)
{
    struct oldversion_seed *s;
    size_t cursor = 0;

    while ((s = map_next(p->seeds, &cursor, NULL, NULL)) != NULL) {
        stop(s);
    }
}
