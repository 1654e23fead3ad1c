/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/recovery/recovery_client.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/entries.h"
#include "engine/core/state/core.h"
#include "engine/front/recovery/recovery_server.h"
#include "engine/front/recovery/rescue.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/introduce.h"
#include "engine/sync/lan/addressbook.h"
#include "engine/sync/lan/trackerless_poll.h"
#include "engine/sync/lan/lanmsg.h"
#include "trust/history.h"
#include "trust/lines.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

struct recovery_client {
    struct core *core;
    uint64_t request;
    bool reviews_all;
    char pin[SESSION_PIN_SIZE];
    struct contact helper; /* where its tracker was called */
    json_t *ids;
    size_t next;             /* of them */
    struct history *history; /* that is being read */
    size_t open;             /* polls, and one for the reading */
    void (*cb)(void *arg);
    void *arg;
};

static void release(struct recovery_client *r)
{
    if (--r->open == 0) {
        r->cb(r->arg);
        json_decref(r->ids);
        free(r);
    }
}

static void on_polled(void *arg, int code, const char *text, struct group *g)
{
    struct recovery_client *r = arg;

    (void)text;
    if (code == 0) {
        rescue_warn(r->core, r->request,
                    route_is_open(r->core, group_name(g)) ? "members_asked"
                                                          : "tracker_gone",
                    g);
    }
    release(r);
}

static void review(struct recovery_client *r)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(r->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (r->reviews_all || rescue_helper(g) != NULL) {
            r->open++;
            trackerless_poll(r->core->lan, g, on_polled, r);
        }
    }
    release(r);
}

/* A helper that is known by a name counts as far away. */
static void take_address(const struct recovery_client *r, struct group *g,
                         const char *user_id, const char *address)
{
    char text[CONTACT_HOST_MAX + 16];
    struct peermsg_address a, there;

    contact_format(&r->helper, text, sizeof text);
    if (address != NULL && introduce_from_text(address, &a) &&
        (introduce_from_text(text, &there)
             ? introduce_may_pass(&a, &there)
             : introduce_scope(&a) == IPSCOPE_FAR &&
                   a.port >= INTRODUCE_PORT_MIN)) {
        addressbook_put_address(g, user_id, address, INT64_MAX);
    }
}

static void take_addresses(const struct recovery_client *r, struct group *g,
                           json_t *result)
{
    const struct roster *roster = group_roster(g);
    json_t *peers = json_object_get(result, "peers");
    char text[CONTACT_HOST_MAX + 16];
    struct contact at = r->helper;

    for (uint32_t i = 0; json_object_size(peers) <= RECOVERY_SERVER_PEERS_MAX &&
                         i < roster->member_count;
         i++) {
        const char *id = roster->members[i].card.id;

        for (size_t n = ADDRESSBOOK_EACH; n-- > 0;) {
            take_address(r, g, id,
                         json_string_value(
                             json_array_get(json_object_get(peers, id), n)));
        }
    }
    for (size_t n = 0; n < 2; n++) { /* its own port, and the router's */
        at.port = (uint16_t)json_integer_value(
            json_array_get(json_object_get(result, "ports"), n));
        contact_format(&at, text, sizeof text);
        take_address(r, g, lanmsg_text(result, "helper"), text);
    }
}

/* As from a tracker, only a history with my consent in it is kept. */
static int adopt(struct recovery_client *r, json_t *result)
{
    struct core *c = r->core;
    const struct roster *roster = r->history->roster;
    const struct roster_member *helper =
        roster_find(roster, lanmsg_text(result, "helper"));
    const char *pin = lanmsg_text(result, "pin");
    struct card shown_by;
    struct group *g;

    if (c->known == NULL || c->is_stopping) {
        return P2P_ECANCELED;
    }
    if (helper == NULL ||
        !recovery_server_has_signed(helper->card.key, r->pin, roster->head,
                                    lanmsg_text(result, "signature")) ||
        strcmp(pin, r->pin) == 0 || roster->is_deleted ||
        !lines_is_hex(pin, SESSION_PIN_SIZE - 1) ||
        roster_find(roster, profile_user_id(c->profile)) == NULL) {
        return P2P_EVERIFY;
    }
    if (group_find_id(c, roster->group) != NULL) {
        return 0;
    }
    shown_by = helper->card;
    g = group_adopt(c, pin, r->history);
    r->history = NULL;
    if (json_is_true(json_object_get(result, "hidden"))) {
        group_set_note(g, "group", "hidden", "yes");
    }
    rescue_set_helper(g, shown_by.id, r->pin);
    take_addresses(r, g, result);
    return 0;
}

static void complain(const struct recovery_client *r, int code,
                     const char *text)
{
    if (code != 0 && code != P2P_ECANCELED) {
        core_notice(r->core, NOTICE_WARNING, NULL, NULL,
                    _("A group may be missing; log in again for it (%s)"),
                    text != NULL ? text : _(err_text(code)));
    }
}

static int take_page(void *arg, uint32_t from, struct entry **entries,
                     size_t count, struct err *e)
{
    const struct recovery_client *r = arg;

    (void)from;
    return entries_append(r->history, entries, count, e);
}

static void read_next(struct recovery_client *r);

static void on_read(void *arg, int code, const char *text, json_t *result)
{
    struct recovery_client *r = arg;

    complain(r, code != 0 ? code : adopt(r, result), text);
    history_free(r->history);
    r->history = NULL;
    read_next(r);
}

static void read_next(struct recovery_client *r)
{
    struct core *c = r->core;
    const char *id;

    do {
        id = json_string_value(json_array_get(r->ids, r->next++));
    } while (group_find_id(c, id) != NULL);
    if (id == NULL || r->next > RECOVERY_SERVER_GROUPS_MAX || c->is_stopping) {
        review(r);
        return;
    }
    r->history = history_new();
    entries_read(
        &(struct entries_setup){.session = c->session,
                                .pin = r->pin,
                                .port = c->port,
                                .which = json_pack("{s:s}", "group_id", id),
                                .method = "recovery.entries",
                                .take = take_page,
                                .on_end = on_read,
                                .arg = r});
}

static void on_listed(void *arg, int code, const char *text, json_t *result)
{
    struct recovery_client *r = arg;

    complain(r, code == P2P_ENOENT ? 0 : code, text); /* no helper is there */
    r->ids = json_incref(json_object_get(result, "groups"));
    read_next(r);
}

void recovery_client_groups(struct core *c, uint64_t request, bool reviews_all,
                            void (*cb)(void *arg), void *arg)
{
    const struct uplink *u =
        c->session != NULL && !c->is_stopping
            ? session_uplink(c->session, session_primary(c->session))
            : NULL;
    struct recovery_client *r;

    if (u == NULL || !uplink_is_logged_in(u) ||
        (!reviews_all && uplink_owner(u) == NULL)) {
        cb(arg);
        return;
    }
    r = mem_alloc(sizeof *r);
    *r = (struct recovery_client){.core = c,
                                  .request = request,
                                  .reviews_all = reviews_all,
                                  .helper = *uplink_contact(u),
                                  .open = 1,
                                  .cb = cb,
                                  .arg = arg};
    snprintf(r->pin, sizeof r->pin, "%s", uplink_known_pin(u));
    session_call_to(c->session, r->pin, "recovery.groups", NULL, on_listed, r);
}
