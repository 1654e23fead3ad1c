/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/headcheck.h"

#include "engine/core/state/core.h"
#include "engine/group/history/group_parts.h"
#include "engine/group/history/groupnote.h"
#include "engine/group/history/groupsync.h"
#include "net/loop.h"

/* The count of wakings is ahead of every timer that a sleep has made due. */
bool headcheck_is_due(const struct group *g)
{
    const struct roster_member *me = group_me(g);

    return g->core->hosts && me != NULL && me->role >= ROSTER_ADMIN &&
           g->history->roster->place.pin[0] != '\0' &&
           g->heads_checked != loop_wakings(g->core->loop) + 1;
}

void headcheck_end(struct group *g)
{
    g->heads_checked = loop_wakings(g->core->loop) + 1;
    g->is_new = true;
    groupsync_start(g->sync, NULL, NULL);
}

void headcheck_reset(struct group *g)
{
    g->heads_checked = 0;
}
