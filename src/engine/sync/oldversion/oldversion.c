/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/oldversion/oldversion.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/server/server.h"
#include "engine/sync/oldversion/oldversion_parts.h"
#include "engine/sync/oldversion/oldversion_msg.h"
#include "engine/sync/oldversion/oldversion_seed.h"
#include "engine/sync/oldversion/oldversion_seek.h"
#include "engine/sync/oldversion/oldversion_serve.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct oldversion *oldversion_new(struct core *c, oldversion_relist_fn relist)
{
    struct oldversion *p = mem_calloc(1, sizeof *p);

    p->core = c;
    p->relist = relist;
    p->services = map_new();
    p->seeds = map_new();
    p->seek = oldversion_seek_new(c);
    return p;
}

void oldversion_stop(struct oldversion *p)
{
    if (p != NULL) {
        oldversion_seek_free(p->seek);
        p->seek = NULL;
        oldversion_serve_stop_all(p);
        oldversion_seed_stop_all(p);
    }
}

void oldversion_free(struct oldversion *p)
{
    if (p != NULL) {
        map_free(p->services, free);
        map_free(p->seeds, NULL);
        free(p);
    }
}

static void listen_in(struct oldversion *p, const struct group *g)
{
    uint8_t hash[MANIFEST_HASH];

    if (g != NULL && group_membership(g) != NULL) {
        oldversion_msg_service(group_roster(g)->group, hash);
        free(map_put(p->services, hash, sizeof hash,
                     mem_strdup(group_roster(g)->group)));
        server_expect(p->core->server, hash, group_membership(g));
    }
}

void oldversion_listen(struct oldversion *p)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(p->core->groups, &cursor, NULL, NULL)) != NULL) {
        listen_in(p, g);
    }
}

void oldversion_set_membership(struct oldversion *p, struct membership *m)
{
    listen_in(p, group_find(p->core, membership_group(m)));
    oldversion_seed_set_membership(p, m);
}

bool oldversion_incoming(struct oldversion *p, const uint8_t hash[32],
                         struct conn *parcel, const uint8_t handshake[68])
{
    const char *id = map_get(p->services, hash, MANIFEST_HASH);
    const struct group *g = id != NULL ? group_find_id(p->core, id) : NULL;

    if (g == NULL || p->core->is_stopping) {
        return oldversion_seed_incoming(p, hash, parcel, handshake);
    }
    oldversion_serve_incoming(p, g, parcel);
    return true;
}

void oldversion_seek(struct oldversion *p, const uint8_t hash[32])
{
    if (p->seek != NULL) {
        oldversion_seek_add(p->seek, hash);
    }
}
