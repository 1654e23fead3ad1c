/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/trackerless_isolation.h"

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/peers/member/introduce.h"
#include "engine/sync/lan/addressbook.h"
#include "engine/sync/lan/talk.h"
#include "net/loop.h"
#include "trust/roster.h"
#include "util/map.h"

/* Whether failing to reach `m` is evidence of isolation. That takes another
 * member with a public address. The tracker's owner does not count, since the
 * tracker's computer may simply be off. */
static bool is_witness(const struct core *c, const struct group *g,
                       const struct roster_member *m)
{
    struct addressbook_entry e;
    struct peermsg_address a;

    if (m == group_me(g) || !addressbook_get(g, m->card.id, &e) ||
        text_equal(route_owner(c, group_pin(g)), m->card.name)) {
        return false;
    }
    for (size_t i = 0; i < e.at.count; i++) {
        if (introduce_from_text(e.at.addresses[i], &a) &&
            introduce_scope(&a) == IPSCOPE_FAR) {
            return true;
        }
    }
    return false;
}

static bool has_witness(const struct core *c)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        const struct roster *r = group_roster(g);
        const bool is_away = !route_is_open(c, group_name(g));

        for (uint32_t i = 0; is_away && i < r->member_count; i++) {
            if (is_witness(c, g, &r->members[i])) {
                return true;
            }
        }
    }
    return false;
}

bool trackerless_isolation_review(struct lan *l)
{
    const int64_t now = loop_now_ms(l->core->loop);
    bool is_isolated = l->has_called, is_early = false;
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        is_isolated &= !talk_is_connected(k->other.talk);
        is_early |= now - k->begun_ms < TRACKERLESS_UNANSWERED_MS;
    }
    is_isolated = is_isolated && has_witness(l->core);
    if (is_isolated == l->is_isolated || l->core->session == NULL) {
        return false;
    }
    if (is_isolated && is_early) {
        return true;
    }
    l->is_isolated = is_isolated;
    session_set_isolated(l->core->session, is_isolated);
    return false;
}
