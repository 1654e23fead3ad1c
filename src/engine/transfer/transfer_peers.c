/* SPDX-License-Identifier: MIT */
/* transfer_peers: whom a transfer calls and refuses; declared in transfer.h. */
#include "config.h"

#include "engine/transfer/transfer.h"

#include "engine/core/core.h"
#include "engine/server/server.h"
#include "engine/store/item.h"
#include "engine/swarm/swarm.h"
#include "engine/tracker/endpoint.h"
#include "engine/transfer/announce.h"
#include "engine/transfer/transfer_stage.h"
#include "net/loop.h"
#include "util/map.h"

void transfer_add_peer(struct transfer *t, const struct endpoint *p)
{
    if (t->swarm != NULL && !t->record->complete) {
        swarm_add_peer(t->swarm, p);
    }
}

void transfer_drop_peer(struct transfer *t, const char *key)
{
    if (t->swarm != NULL) {
        swarm_drop_peer(t->swarm, key);
    }
}

void transfer_call(struct transfer *t, const struct endpoint *p)
{
    if (transfer_is_in(t, STAGE_SHARING)) {
        server_call(t->core->server, t->hash, p);
    } else if (t->swarm != NULL) {
        swarm_call(t->swarm, p);
    }
}

/* ---- Ending ------------------------------------------------------------ */

bool transfer_call_peers(struct transfer *t)
{
    if (t->swarm == NULL || t->record->complete ||
        transfer_is_in(t, STAGE_PAUSED)) {
        return false;
    }
    announce_hungry(t->core->announce, t->hash);
    swarm_hurry(t->swarm);
    return true;
}

void transfer_moved_all(struct core *c)
{
    size_t cursor = 0;
    struct transfer *t = map_next(c->transfers, &cursor, NULL, NULL);

    while (t != NULL) {
        if (t->swarm != NULL) {
            swarm_moved(t->swarm);
        }
        t = map_next(c->transfers, &cursor, NULL, NULL);
    }
}

bool transfer_drop_user(struct transfer *t, const char *user)
{
    int64_t until_ms = loop_now_ms(t->core->loop) + SWARM_REFUSED_MS;
    bool was_here = false;

    if (t->swarm != NULL) {
        was_here = swarm_refuse_user(t->swarm, user, until_ms);
    }
    if (transfer_is_in(t, STAGE_SHARING)) {
        server_drop_user(t->core->server, t->hash, user);
    }
    return was_here || transfer_is_in(t, STAGE_SHARING);
}
