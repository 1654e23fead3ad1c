/* SPDX-License-Identifier: MIT */
/* engine_hooks: passes the events of each part to the parts that they concern.
 */
#include "config.h"

#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/trackernews.h"
#include "engine/engine_internal.h"
#include "engine/front/changes/backlog.h"
#include "engine/front/command/fetches.h"
#include "engine/front/command/grouplist.h"
#include "engine/front/command/itemcmd.h"
#include "engine/front/command/newscmd.h"
#include "engine/front/command/manifest_refetch.h"
#include "engine/front/command/trackercmd.h"
#include "engine/front/computer/logout.h"
#include "engine/front/host/hostcmd.h"
#include "engine/front/host/hostfiles.h"
#include "engine/front/recovery/rescue.h"
#include "engine/front/status/status.h"
#include "engine/front/web/webcover.h"
#include "engine/core/state/limits.h"
#include "engine/front/web/weblink.h"
#include "engine/group/history/certify.h"
#include "engine/group/history/gossip.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupescrow.h"
#include "engine/group/reach/reach.h"
#include "engine/group/reach/reach_consent.h"
#include "engine/group/reach/reach_give.h"
#include "engine/group/reach/reach_self.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/server/server.h"
#include "engine/peers/swarm/swarm_ops.h"
#include "engine/peers/trunk/dialer.h"
#include "engine/push.h"
#include "engine/sync/follow/follow_end.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/get/first_item.h"
#include "engine/sync/get/once_result.h"
#include "engine/sync/lan/addressbook.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/oldversion/oldversion.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_receipt.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/share/upkeep.h"
#include "engine/upgrade/pre01_groups.h"
#include "net/opening.h"
#include "net/portmap.h"
#include "trust/roster.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

static void on_session_state(void *arg)
{
    struct engine *e = arg;
    struct core *c = &e->core;

    logout_report(c);
    group_follow_all(c);
    lan_look(c->lan);
    grouplist_show(c->lists);
    core_post_session(c);
    trackernews_update(e->news);
    rescue_offer(c);
    trackercmd_update(c->trackers);
    core_stir(c); /* downloads may wait for another reason now */
    if (!session_is_connected(c->session) ||
        !session_is_logged_in(c->session)) {
        return;
    }
    if (e->served_by != NULL &&
        strcmp(e->served_by, session_tracker(c->session)) != 0) {
        core_notice(c, NOTICE_INFO, NULL, session_tracker(c->session),
                    _("Tracker %s is used now"), session_tracker(c->session));
    }
    mem_set_string(&e->served_by, session_tracker(c->session));
}

static void on_login(void *arg, size_t n, bool serves)
{
    struct core *c = &((struct engine *)arg)->core;
    const struct uplink *u = session_uplink(c->session, n);
    const char *pin = uplink_known_pin(u);
    struct err err = {0};

    logout_register(c, n);
    if (session_save_trackers(c->session, &err) < 0) {
        log_warn("engine", "%s", err.text);
    }
    if (reach_is_relay(c->reach)) {
        announce_moved(c->announce);
    }
    if (!serves) {
        announce_all_to(c->announce, pin, uplink_contact(u));
        return;
    }
    filelist_doubt(c->files);
    reach_renew(c->reach);
    dialer_hurry(c->dialer);
    group_session_ready(c, pin);
    pre01_groups_run(c, pin, NULL, NULL);
    transfer_resume_all(c);
    hostfiles_update_owner(c);
    hostcmd_session_ready(c->host);
    newscmd_greet(c->news);
    local_copies_retry(c);
    mirrors_session_ready(c->mirrors);
    grouplist_refresh(c->lists);
    itemcmd_refresh_files(c);
}

static void on_push(void *arg, const char *pin, const char *method,
                    json_t *params)
{
    struct engine *e = arg;

    push_handle(&e->core, &e->pushed_ms, pin, method, params);
    if (strcmp(method, "group.requested") == 0 ||
        strcmp(method, "upgrade.changed") == 0) {
        pre01_groups_run(&e->core, pin, NULL, NULL);
    }
}

static void on_new_pin(void *arg, const char *address, const char *pin_hex)
{
    struct engine *e = arg;

    if (identity_find(profile_identity(e->core.profile), pin_hex) != NULL) {
        return; /* only its address is new */
    }
    core_notice(&e->core, NOTICE_INFO, NULL, address,
                _("First contact with %s; p2ptui remembers its certificate."),
                address);
}

static void on_account(void *arg, const struct uplink *u,
                       const struct greeting *g)
{
    struct engine *e = arg;

    trackernews_account(e->news, u, g);
    if (g->news == GREETING_OUTDATED) {
        e->core.on_user_change(&e->core);
    }
}

const struct session_ops engine_session_ops = {
    .on_state = on_session_state,
    .on_push = on_push,
    .on_new_pin = on_new_pin,
    .on_account = on_account,
    .on_login = on_login,
};

static void on_incoming(void *arg, const uint8_t hash[32], struct conn *parcel,
                        const uint8_t handshake[68])
{
    struct engine *e = arg;

    if (!oldversion_incoming(e->core.oldversion, hash, parcel, handshake)) {
        transfer_incoming(&e->core, hash, parcel, handshake);
    }
}

static void on_changed(void *arg, const uint8_t hash[32], const char *why)
{
    struct engine *e = arg;

    transfer_changed_on_disk(&e->core, hash, why);
}

static void on_wanted(void *arg, const uint8_t hash[32])
{
    transfer_pool_wanted(arg, hash);
}

static void on_rested(void *arg, const uint8_t hash[32], bool is_busy,
                      uint64_t total_up)
{
    transfer_pool_rested(arg, hash, is_busy, total_up);
}

static void on_busy(void *arg)
{
    struct engine *e = arg;

    core_stir(&e->core);
}

static void on_stranger(void *arg, const char *group)
{
    struct engine *e = arg;

    gossip_doubt(e->core.gossip, group);
}

static void answer_history(struct core *c, const struct gossip_way *way,
                           const struct peermsg_history *h)
{
    server_answer_history(c->server, way->item, way->ticket, h);
}

static void on_history(void *arg, const char *group, const uint8_t hash[32],
                       uint64_t ticket, const char *user,
                       const struct peermsg_history *h)
{
    struct engine *e = arg;
    struct gossip_way way = {.ticket = ticket, .send = answer_history};

    memcpy(way.item, hash, sizeof way.item);
    gossip_hear(e->core.gossip, group, user, &way, h);
}

static struct group *group_of_item(struct core *c, const uint8_t hash[32])
{
    const struct index_row *row = index_active(c->index, hash);

    return row != NULL ? group_find(c, row->group) : NULL;
}

static void on_tally(void *arg, const uint8_t hash[32],
                     const struct swarm_tally *y)
{
    struct core *c = arg;
    struct transfer *t = transfer_active(c, hash);

    if (t != NULL) {
        transfer_receipt_tally(t, y);
    } else {
        diary_count(c->diary, y);
    }
    core_stir(c);
}

static void on_opening(void *arg, int fd, const struct opening *o)
{
    const struct core *c = arg;

    if (o->kind == OPENING_TALK) {
        lan_opened(c->lan, fd, o);
    } else {
        reach_opened(c->reach, fd, o);
    }
}

const struct server_ops engine_server_ops = {
    .on_opening = on_opening,
    .on_tally = on_tally,
    .on_stranger = on_stranger,
    .on_history = on_history,
    .on_incoming = on_incoming,
    .on_changed = on_changed,
    .on_busy = on_busy,
    .on_wanted = on_wanted,
    .on_rested = on_rested,
};

static void on_membership(struct core *c, struct membership *m)
{
    server_set_membership(c->server, m);
    transfer_set_membership(c, m);
    fetches_set_membership(c, m);
    oldversion_set_membership(c->oldversion, m);
    reach_follow_members(c->reach);
    status_note_change(c);
    lan_look(c->lan);
    grouplist_show(c->lists);
}

static void on_group(struct core *c, struct group *g)
{
    grouplist_changed(c->lists, g);
    hostcmd_tell_group(c->host, g);
    announce_moved(c->announce);
    lan_synced(c->lan, g);
    manifest_refetch_retry(((struct engine *)c)->restore);
    groupescrow_sync(g);
    certify_members(c, g, NULL, NULL);
    filelist_follow(c->files, group_name(g));
    first_item_refresh(c, group_name(g));
    pre01_groups_carry(c, g);
    upkeep_look(c->upkeep, group_name(g));
    follows_wake(c);
    mirrors_session_ready(c->mirrors);
    weblinks_refresh(c);
}

static void on_files(struct core *c)
{
    webcover_review_soon(c);
    fetches_check_versions(c);
    first_item_check(c);
    if (lan_stands_in(c->lan)) {
        grouplist_show(c->lists);
    }
    newscmd_changed(c->news);
    follows_wake(c);
    status_note_change(c);
}

void engine_show_lists(struct core *c)
{
    grouplist_show(c->lists);
}

static void on_item(struct core *c, const uint8_t hash[32])
{
    lan_item_changed(c->lan, hash);
}

static void on_unsigned(struct core *c, const char *group)
{
    upkeep_look(c->upkeep, group);
}

static void on_group_joined(struct core *c, const char *group)
{
    transfer_enter_group(c, group);
    mirrors_group_joined(c->mirrors);
    oldversion_listen(c->oldversion);
    local_copies_retry(c);
    if (core_watches(c, group)) {
        itemcmd_refresh_files(c);
    }
}

static void on_group_moved(struct core *c)
{
    transfer_resume_all(c);
    grouplist_refresh(c->lists);
}

static void on_group_lost(struct core *c, const char *group)
{
    weblinks_group_lost(c);
    status_note_group_lost(c, group);
    once_result_end_group(c, group);
    follow_end_group(c, group);
    local_copies_group_lost(c, group);
    mirrors_group_lost(c->mirrors, group);
    filelist_delete_lost(c->files);
    newscmd_changed(c->news);
    lan_look(c->lan);
    tasks_end(c, (struct task_scope){.need = TASK_GROUP, .group = group});
    transfer_leave_group(c, group, _("you are not in its group"));
    grouplist_refresh(c->lists);
    itemcmd_refresh_files(c);
}

static void on_user_change(struct core *c)
{
    struct engine *e = (struct engine *)c;
    const char *user_id = profile_user_id(c->profile);

    mirrors_user_changed(c->mirrors);
    transfer_leave_group(c, NULL, _("nobody who may download it is logged in"));
    reach_renew(c->reach);
    group_forget_all(c);
    filelist_unload_lost(c->files);
    group_load_all(c);
    oldversion_listen(c->oldversion);
    weblinks_load(c);
    local_copies_user_changed(c);
    /* A new password comes here too, but ends no login. */
    if (e->user_id != NULL && !text_equal(e->user_id, user_id)) {
        tasks_end(c, (struct task_scope){.need = TASK_LOGIN});
    }
    mem_set_string(&e->user_id, user_id);
    status_note_change(c);
    lan_look(c->lan);
}

static bool describe_item(void *arg, const struct index_row *row,
                          struct announce_item *out)
{
    struct engine *e = arg;
    const struct transfer *t = row->transfer;
    const struct group *g = group_find(&e->core, row->group);

    if (g == NULL || !transfer_row_is_announced(row)) {
        return false;
    }
    out->pin = group_pin(g);
    out->have = t != NULL ? transfer_pieces_have(t) : row->pieces_have;
    out->left = t != NULL ? transfer_bytes_left(t) : 0;
    out->bitmap = t != NULL ? transfer_bitmap(t, &out->bitmap_size) : NULL;
    return true;
}

static void add_peer(void *arg, const uint8_t hash[32],
                     const struct endpoint *p)
{
    struct engine *e = arg;
    struct transfer *t = transfer_active(&e->core, hash);

    if (t != NULL) {
        struct group *g = group_of_item(&e->core, hash);

        transfer_add_peer(t, p);
        if (g != NULL) {
            addressbook_put_peer(g, p);
        }
        core_stir(&e->core);
    }
}

static void drop_peer(void *arg, const uint8_t hash[32], const char *key)
{
    struct engine *e = arg;
    struct transfer *t = transfer_active(&e->core, hash);

    if (t != NULL) {
        transfer_drop_peer(t, key);
    }
}

static bool is_hosting(void *arg)
{
    const struct engine *e = arg;

    return hostfiles_is_wanted(&e->core);
}

static void describe_place(void *arg, const char *pin, json_t *params)
{
    struct core *c = arg;

    reach_describe(c->reach, pin, params);
    if (reach_consent_may_ask(c)) {
        json_object_set_new(params, "may_ask", json_true());
    }
}

void engine_on_budget(struct core *c)
{
    const struct budget *b = limits_budget(c->limits);

    if (c->is_stopping) {
        return;
    }
    if (reach_pause_relay(
            c->reach,
            budget_find_pause(b, SPEED_DOWN, NULL, NULL, NULL) != NULL ||
                budget_find_pause(b, SPEED_UP, NULL, NULL, NULL) != NULL)) {
        announce_moved(c->announce);
    }
    weblinks_recheck(c);
    follows_wake(c);
    core_touch_status(c);
}

static bool helps_others(void *arg)
{
    const struct core *c = arg;

    return reach_is_relay(c->reach) || map_count(c->groups) > 0;
}

static void on_router(void *arg, const struct portmap_state *state)
{
    const struct core *c = arg;

    reach_set_outside(c->reach, state->port);
    lan_set_router(c->lan, state);
}

static void on_hungry(void *arg, const struct index_row *row)
{
    const struct core *c = arg;

    (void)filelist_seek(c->files, row->group, P2P_ENOTRACKER);
    oldversion_seek(c->oldversion, row->hash);
}

void engine_on_reach(struct core *c)
{
    hostcmd_offers_changed(c->host, NULL);
    announce_moved(c->announce);
}

const struct announce_ops engine_announce_ops = {
    .describe_place = describe_place,
    .helps_others = helps_others,
    .on_router = on_router,
    .on_hungry = on_hungry,
    .describe = describe_item,
    .add_peer = add_peer,
    .drop_peer = drop_peer,
    .is_hosting = is_hosting,
};

/* Another network: what hangs on the old address would wait for its limits. */
void engine_on_moved(void *arg)
{
    struct engine *e = arg;
    struct core *c = &e->core;

    if (c->is_stopping) {
        return;
    }
    log_info("engine",
             "this computer has other addresses than before, or has slept");
    if (c->session != NULL) {
        session_moved(c->session);
        session_dht_hurry(c->session, false);
    }
    reach_doubt(c->reach);
    announce_moved(c->announce);
    server_moved(c->server);
    dialer_moved(c->dialer);
    transfer_moved_all(c);
    lan_moved(c->lan);
    weblinks_recheck(c);
}

void engine_set_hooks(struct core *c)
{
    c->on_membership = on_membership;
    c->on_group = on_group;
    c->on_group_joined = on_group_joined;
    c->on_group_moved = on_group_moved;
    c->on_group_lost = on_group_lost;
    c->on_user_change = on_user_change;
    c->on_files = on_files;
    c->on_item = on_item;
    c->on_published = webcover_published;
    c->on_served_moved = webcover_moved;
    c->on_unsigned = on_unsigned;
    c->fill_backlog = backlog_fill_row;
    c->yields_name = continuation_yields_name;
    c->await_claims = continuation_await;
}
