/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/trackerless_udp.h"

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/reach/reach_udp.h"
#include "engine/peers/member/membership.h"
#include "engine/sync/lan/trackerless_dht.h"
#include "engine/sync/lan/lanmsg.h"
#include "engine/sync/lan/talk.h"
#include "util/text.h"

/* The longest notification that a hub forwards, in bytes. */
enum { NOTICE_MAX = 1024 };

static bool leads_to(const struct trackerless_conn *k, const struct group *g,
                     const char *user_id, const char *id)
{
    return text_equal(neighbour_user_in(k->neighbour, g), user_id) &&
           strcmp(k->other.id, id) == 0;
}

static const struct trackerless_conn *
find_receiver(const struct lan *l, const struct group *g, json_t *notice)
{
    const struct trackerless_conn *k = TAILQ_FIRST(&l->lines);

    while (k != NULL && !leads_to(k, g, lanmsg_text(notice, "to_user_id"),
                                  lanmsg_text(notice, "to_id"))) {
        k = TAILQ_NEXT(k, link);
    }
    return k;
}

/* Without a connection to the receiver, send to all connected members, since
 * any of them may be the common hub. Duplicates do no harm: the receiver acts
 * on each ticket only once. */
bool trackerless_udp_pass(void *lan, const struct group *g, json_t *wish)
{
    const struct lan *l = lan;
    json_t *notice = json_pack(
        "{s:s,s:s?,s:s,s:s,s:s,s:s,s:s,s:s}", "group_id", group_id(g),
        "user_id", membership_own_user_id(group_membership(g)), "id", l->id,
        "to_user_id", lanmsg_text(wish, "user_id"), "to_id",
        lanmsg_text(wish, "id"), "ticket", lanmsg_text(wish, "ticket"), "proof",
        lanmsg_text(wish, "proof"), "udp", lanmsg_text(wish, "udp"));
    const struct trackerless_conn *k, *receiver = find_receiver(l, g, notice);
    bool is_sent = false;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        if (k == receiver ||
            (receiver == NULL && neighbour_user_in(k->neighbour, g) != NULL)) {
            talk_notify(k->other.talk, "reach.udp", json_incref(notice));
            is_sent = true;
        }
    }
    json_decref(notice);
    return is_sent;
}

bool trackerless_udp_is_informed(void *lan, const struct group *g,
                                 const char *asker)
{
    const struct lan *l = lan;
    const struct trackerless_conn *k;

    TAILQ_FOREACH(k, &l->lines, link)
    {
        const char *user_id = neighbour_user_in(k->neighbour, g);

        if (user_id != NULL && strcmp(user_id, asker) != 0 &&
            neighbour_is_synced(k->neighbour, g)) {
            return true;
        }
    }
    return !trackerless_dht_is_calling(l->dht, g);
}

void trackerless_udp_hear(const struct trackerless_conn *k, struct group *g,
                          json_t *params)
{
    const struct lan *l = k->lan;
    const struct trackerless_conn *receiver = find_receiver(l, g, params);

    if (strcmp(lanmsg_text(params, "to_id"), l->id) == 0) {
        reach_udp_push(l->core->reach, g, params);
    } else if (receiver != NULL &&
               leads_to(k, g, lanmsg_text(params, "user_id"),
                        lanmsg_text(params, "id")) &&
               json_dumpb(params, NULL, 0, JSON_COMPACT) <= NOTICE_MAX) {
        talk_notify(receiver->other.talk, "reach.udp", json_incref(params));
    }
}
