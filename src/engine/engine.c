/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/engine.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/command/grouplist.h"
#include "engine/command/itemcmd.h"
#include "engine/command/lookcmd.h"
#include "engine/command/newscmd.h"
#include "engine/command/restore.h"
#include "engine/command/sharecmd.h"
#include "engine/command/trackercmd.h"
#include "engine/command/watch.h"
#include "engine/core/core.h"
#include "engine/core/inflight.h"
#include "engine/core/login.h"
#include "engine/core/saves.h"
#include "engine/core/trackernews.h"
#include "engine/diary/diary.h"
#include "engine/disk/disk.h"
#include "engine/follow/follows.h"
#include "engine/group/certify.h"
#include "engine/group/gossip.h"
#include "engine/group/group.h"
#include "engine/handlers.h"
#include "engine/host/hostcmd.h"
#include "engine/host/hostfiles.h"
#include "engine/index/index.h"
#include "engine/lan/lan.h"
#include "engine/mirror/mirrors.h"
#include "engine/order/inquiry.h"
#include "engine/order/orders.h"
#include "engine/place/places.h"
#include "engine/push.h"
#include "engine/reach/reach.h"
#include "engine/reach/reach_give.h"
#include "engine/reach/reach_self.h"
#include "engine/server/server.h"
#include "engine/store/sweep.h"
#include "engine/swarm/swarm.h"
#include "engine/tracker/identity.h"
#include "engine/tracker/membership.h"
#include "engine/tracker/profile.h"
#include "engine/tracker/session.h"
#include "engine/transfer/announce.h"
#include "engine/transfer/crier.h"
#include "engine/transfer/filelist.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_pool.h"
#include "engine/transfer/transfer_receipt.h"
#include "engine/transfer/transfer_queue.h"
#include "engine/transfer/transfer_row.h"
#include "engine/transfer/transfer_view.h"
#include "engine/transfer/transfer_wait.h"
#include "engine/transfer/undo.h"
#include "engine/transfer/upkeep.h"
#include "engine/transfer/ways.h"
#include "engine/trunk/dialer.h"
#include "engine/upgrade/upgrade.h"
#include "msgq/link.h"
#include "net/loop.h"
#include "net/netwatch.h"
#include "net/timeout.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

struct engine {
    struct core core; /* first, so that core's hooks find the engine */
    pthread_t thread;
    int64_t pushed_ms;      /* for push_handle() */
    struct wake *commands;  /* the screen pushed a command */
    struct timer *stopping; /* ends a stop that takes too long */
    struct sweep *sweep;    /* closes files that nobody reads */
    struct timer *drain;    /* looks whether all is shut, in the next turn */
    struct timer *certify;
    uint64_t quit_request;
    struct contact trackers[CONTACT_LIST_MAX];
    size_t tracker_count;
    struct trackernews *news;
    struct crier *crier;
    struct places *places;
    unsigned check_days;
    struct restore *restore;
    struct netwatch *netwatch;
    char *served_by;  /* address of the last primary, or NULL */
    bool is_finished; /* ends when the last fact is delivered */
};

enum {
    ENGINE_TELL_MS = 2000, /* for the screen to read that it has stopped */
};

/* ---- Commands ---------------------------------------------------------- */

static void start_stop(struct engine *e, uint64_t request);
static void send_outbox(struct engine *e);

static void on_commands(void *arg)
{
    struct engine *e = arg;
    struct command *command = link_take(e->core.link);

    while (command != NULL) {
        log_trace("engine", "command %s", command_kind_name(command->kind));
        if (command->kind == COMMAND_QUIT) {
            start_stop(e, command->request);
        } else if (e->core.is_stopping) {
            core_reply(&e->core, command->request, P2P_ECANCELED,
                       _("p2ptui is stopping"));
        } else {
            inflight_begin(e->core.inflight, command->request);
            saves_watch(&e->core, command->request);
            if (command->kind == COMMAND_FORGET ||
                command->kind == COMMAND_UNDO ||
                command->kind == COMMAND_UNSERVE) {
                saves_require(&e->core, command->request);
            }
            handlers_run(&e->core, command);
        }
        command_free(command);
        command = link_take(e->core.link);
    }
    if (!STAILQ_EMPTY(&e->core.outbox)) {
        send_outbox(e);
    }
}

static void wake_for_commands(void *arg)
{
    struct engine *e = arg;

    wake_send(e->commands);
}

/* ---- Parts talking to each other --------------------------------------- */

static void on_session_state(void *arg)
{
    struct engine *e = arg;
    struct core *c = &e->core;

    group_follow_all(c);
    lan_look(c->lan);
    grouplist_show(c->lists);
    core_post_session(c);
    trackernews_update(e->news);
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
    free(e->served_by);
    e->served_by = mem_strdup(session_tracker(c->session));
}

static void on_login(void *arg, size_t n, bool serves)
{
    struct core *c = &((struct engine *)arg)->core;
    const char *pin = uplink_known_pin(session_uplink(c->session, n));
    struct err err = {0};

    if (session_save_trackers(c->session, &err) < 0) {
        log_warn("engine", "%s", err.text);
    }
    if (reach_is_relay(c->reach)) {
        announce_moved(c->announce);
    }
    if (!serves) {
        announce_all_to(c->announce, pin, n);
        return;
    }
    filelist_doubt(c->files);
    reach_renew(c->reach);
    dialer_hurry(c->dialer);
    group_session_ready(c, pin);
    transfer_resume_all(c);
    hostcmd_session_ready(c->host);
    newscmd_greet(c->news);
    orders_retry(c);
    mirrors_session_ready(c->mirrors);
    grouplist_refresh(c->lists);
    itemcmd_refresh_files(c);
}

static void on_push(void *arg, const char *pin, const char *method,
                    json_t *params)
{
    struct engine *e = arg;

    push_handle(&e->core, &e->pushed_ms, pin, method, params);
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

static const struct session_ops engine_session_ops = {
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

    transfer_incoming(&e->core, hash, parcel, handshake);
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

static void on_tally(void *arg, const uint8_t hash[32],
                     const struct swarm_tally *y)
{
    struct core *c = arg;
    struct transfer *t = transfer_live(c, hash);

    if (t != NULL) {
        transfer_receipt_tally(t, y);
    } else {
        diary_count(c->diary, y);
    }
    core_stir(c);
}

static void on_opening(void *arg, int fd, const struct opening *o)
{
    reach_opened(((struct engine *)arg)->core.reach, fd, o);
}

static const struct server_ops engine_server_ops = {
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
    lookcmd_set_membership(c, m);
    reach_follow_members(c->reach);
    lan_look(c->lan);
    grouplist_show(c->lists);
}

static void on_group(struct core *c, struct group *g)
{
    grouplist_changed(c->lists, g);
    hostcmd_tell_group(c->host, g);
    crier_look(((struct engine *)c)->crier, g);
    restore_retry(((struct engine *)c)->restore);
    certify_members(c, g, NULL, NULL);
    filelist_follow(c->files, group_name(g));
    upkeep_look(c->upkeep, group_name(g));
    follows_wake(c);
    mirrors_session_ready(c->mirrors);
}

static void on_files(struct core *c)
{
    newscmd_changed(c->news);
    follows_wake(c);
}

static void show_lists(struct core *c)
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
    orders_retry(c);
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
    follows_group_lost(c, group);
    orders_group_lost(c, group);
    mirrors_group_lost(c->mirrors, group);
    filelist_delete_lost(c->files);
    newscmd_changed(c->news);
    lookcmd_cancel_group(c, group);
    lan_look(c->lan);
    transfer_leave_group(c, group, _("you are not in its group"));
    grouplist_refresh(c->lists);
    itemcmd_refresh_files(c);
}

static void on_user_change(struct core *c)
{
    mirrors_user_changed(c->mirrors);
    lookcmd_cancel_group(c, NULL);
    transfer_leave_group(c, NULL, _("nobody who may download it is logged in"));
    reach_renew(c->reach);
    group_forget_all(c);
    filelist_unload_lost(c->files);
    group_load_all(c);
    orders_user_changed(c);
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
    struct transfer *t = transfer_live(&e->core, hash);

    if (t != NULL) {
        transfer_add_peer(t, p);
        crier_note(e->crier, hash);
        core_stir(&e->core);
    }
}

static void drop_peer(void *arg, const uint8_t hash[32], const char *key)
{
    struct engine *e = arg;
    struct transfer *t = transfer_live(&e->core, hash);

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
    reach_describe(((struct engine *)arg)->core.reach, pin, params);
}

static bool is_relay(void *arg)
{
    return reach_is_relay(((struct engine *)arg)->core.reach);
}

static void on_reach(struct core *c)
{
    announce_moved(c->announce);
}

static const struct announce_ops engine_announce_ops = {
    .describe_place = describe_place,
    .is_relay = is_relay,
    .describe = describe_item,
    .add_peer = add_peer,
    .drop_peer = drop_peer,
    .is_hosting = is_hosting,
};

/* Another network: what hangs on the old address would wait for its limits. */
static void on_moved(void *arg)
{
    struct engine *e = arg;
    struct core *c = &e->core;

    if (c->is_stopping) {
        return;
    }
    log_info("engine", "this computer has other addresses than before");
    if (c->session != NULL) {
        session_moved(c->session);
    }
    reach_doubt(c->reach);
    announce_moved(c->announce);
    server_moved(c->server);
    dialer_moved(c->dialer);
    transfer_moved_all(c);
    lan_moved(c->lan);
}

/* ---- The tick ---------------------------------------------------------- */

static void on_stats(void *arg, const struct server_item_stats *items,
                     size_t count, struct rows *peers)
{
    struct engine *e = arg;
    struct core *c = &e->core;
    enum transfer_pace pace;

    if (c->is_stopping) {
        return;
    }
    for (size_t i = 0; i < count; i++) {
        crier_served(e->crier, items[i].hash, items[i].stats->total_up);
    }
    pace = transfer_tick_all(c, items, count);
    transfer_queue_look(c);
    limits_tick(c->limits);
    watch_tick(c, peers);
    if (pace == TRANSFER_MOVING) {
        core_stir(c);
    } else if (pace == TRANSFER_CONNECTED && !timer_is_running(c->tick)) {
        timer_start(c->tick, CORE_IDLE_MS);
    }
}

static void on_takers(void *arg, struct rows *takers)
{
    struct engine *e = arg;

    if (!e->core.is_stopping) {
        watch_takers(&e->core, takers);
    }
}

static void on_tick(void *arg)
{
    struct engine *e = arg;
    struct core *c = &e->core;

    c->tick_is_soon = false;
    if (!c->is_stopping) {
        sweep_soon(e->sweep); /* what moves may have opened files */
        server_ask_stats(c->server, watch_hash(c), on_stats, e);
        if (watch_wants_takers(c)) {
            server_ask_takers(c->server, on_takers, e);
        }
    }
}

static void on_files_timer(void *arg)
{
    struct engine *e = arg;

    filelist_show(e->core.files);
    newscmd_changed(e->core.news);
}

static void on_certify(void *arg)
{
    struct engine *e = arg;

    certify_all(&e->core);
    timer_start(e->certify, CERTIFY_LOOK_MS);
}

static void on_patience(void *arg)
{
    struct engine *e = arg;

    transfer_lose_patience(&e->core);
}

static void send_outbox(struct engine *e)
{
    struct core_outgoing *o;

    while (!STAILQ_EMPTY(&e->core.outbox)) {
        o = STAILQ_FIRST(&e->core.outbox);
        if (!link_post(e->core.link, o->event)) {
            return; /* on_commands() comes when there is room */
        }
        STAILQ_REMOVE_HEAD(&e->core.outbox, link);
        free(o);
    }
    if (e->is_finished) {
        loop_stop(e->core.loop);
    }
}

/* ---- Stopping ---------------------------------------------------------- */

/* Without EVENT_STOPPED the screen would wait for ever, so the loop runs on
 * until the queue has taken it, or nobody reads from it any more. */
static void finish(struct engine *e)
{
    if (e->is_finished) {
        return;
    }
    timer_start(e->stopping, ENGINE_TELL_MS);
    timer_stop(e->drain);
    saves_abandon(&e->core);
    core_reply(&e->core, e->quit_request, 0, NULL);
    core_post(&e->core, event_new(EVENT_STOPPED));
    e->is_finished = true;
    send_outbox(e);
}

/* Swarms have left, journals are flushed, workers are idle, and everybody is
 * answered: done. */
static void on_drain(void *arg)
{
    struct engine *e = arg;

    if (transfer_all_are_shut(&e->core) && e->core.asks == 0 &&
        disk_pending(e->core.port) == 0) {
        finish(e);
    }
}

/* One of these ended. The look comes after what it still does in this turn. */
static void on_ended(struct core *c)
{
    struct engine *e = (struct engine *)c; /* its first member */

    if (c->is_stopping && !e->is_finished) {
        timer_start(e->drain, 0);
    }
}

static void on_disk_idle(void *arg)
{
    on_ended(arg);
}

static void on_stop_takes_too_long(void *arg)
{
    struct engine *e = arg;

    if (e->is_finished) {
        loop_stop(e->core.loop);
        return;
    }
    log_warn("engine", "the disk is slow; stopping without waiting longer");
    finish(e);
}

/* Who is told of its end must not find it any more. */
static void end_lan(struct core *c)
{
    struct lan *l = c->lan;

    c->lan = NULL;
    lan_free(l);
}

static void start_stop(struct engine *e, uint64_t request)
{
    if (e->core.is_stopping) {
        core_reply(&e->core, request, 0, NULL);
        return;
    }
    e->core.is_stopping = true;
    e->quit_request = request;
    follows_stop(&e->core);
    orders_stop(&e->core);
    saves_stop(&e->core, request);
    timer_stop(e->core.tick);
    timer_stop(e->core.files_timer);
    end_lan(&e->core);
    mirrors_stop(e->core.mirrors);
    if (e->core.session != NULL) {
        session_stop(e->core.session); /* who waits for an answer is told */
    }
    login_cancel_all(&e->core);
    trackercmd_stop(e->core.trackers);
    hostcmd_cancel_all(e->core.host);
    handlers_cancel_all(&e->core);
    transfer_shut_down_all(&e->core);
    timer_start(e->stopping, ENGINE_STOP_MS);
    timer_start(e->drain, 0);
}

/* ---- Life -------------------------------------------------------------- */

static void open_session(struct engine *e)
{
    struct session_setup setup = {
        .loop = e->core.loop,
        .profile = e->core.profile,
        .trackers = e->trackers,
        .tracker_count = e->tracker_count,
        .ops = &engine_session_ops,
        .arg = e,
        .from = server_host(e->core.server),
    };

    if (e->tracker_count > 0) {
        e->core.session = session_new(&setup);
    }
}

static void on_first_tracker(struct core *c, const struct contact *tracker)
{
    struct engine *e = (struct engine *)c;

    e->trackers[0] = *tracker;
    e->tracker_count = 1;
    open_session(e);
    session_start(c->session);
}

/* Those of the options, else of the last login; and those that were added. */
static void choose_trackers(struct engine *e, const struct engine_setup *setup)
{
    struct contact added[CONTACT_LIST_MAX];
    int count = profile_added_trackers(e->core.profile, added);
    int i;

    if (setup->tracker_count > 0) {
        memcpy(e->trackers, setup->trackers,
               setup->tracker_count * sizeof *setup->trackers);
        e->tracker_count = setup->tracker_count;
    } else {
        e->tracker_count =
            (size_t)profile_trackers(e->core.profile, e->trackers);
    }
    for (i = 0; i < count && e->tracker_count < CONTACT_LIST_MAX; i++) {
        e->trackers[e->tracker_count++] = added[i]; /* twice does no harm */
    }
}

/* "-P20100-" and random bytes (BEP 20 form). */
static void make_peer_id(uint8_t out[CORE_PEER_ID])
{
    memcpy(out, "-P20100-", 8);
    random_fill(out + 8, CORE_PEER_ID - 8);
}

static void *engine_thread(void *arg)
{
    struct engine *e = arg;

    hostcmd_resume(e->core.host);
    if (e->core.session != NULL) {
        session_start(e->core.session);
    }
    group_load_all(&e->core);
    transfer_pool_load(&e->core);
    e->places = places_open(&e->core, e->check_days);
    orders_load(&e->core);
    follows_open(&e->core, show_lists);
    mirrors_load(e->core.mirrors);
    upgrade_finish(&e->core);
    core_post_session(&e->core);
    timer_start(e->certify, CERTIFY_LOOK_MS);
    on_commands(e);
    loop_run(e->core.loop, "p2p-dl");
    return NULL;
}

static void init_core(struct engine *e, const struct engine_setup *setup)
{
    struct core *c = &e->core;

    c->loop = loop_new();
    c->link = setup->link;
    c->state_dir = mem_strdup(setup->state_dir);
    c->download_dir = mem_strdup(setup->download_dir);
    c->is_dir_named = setup->is_dir_named;
    c->groups = map_new();
    c->index = index_new();
    transfer_pool_open(c);
    c->shares = map_new();
    c->on_membership = on_membership;
    c->on_group = on_group;
    c->on_group_joined = on_group_joined;
    c->on_group_moved = on_group_moved;
    c->on_group_lost = on_group_lost;
    c->on_user_change = on_user_change;
    c->on_first_tracker = on_first_tracker;
    c->on_files = on_files;
    c->on_item = on_item;
    c->on_unsigned = on_unsigned;
    c->on_ended = on_ended;
    STAILQ_INIT(&c->outbox);
    c->inflight = inflight_new();
    saves_open(c);
    make_peer_id(c->peer_id);
    c->reserve = setup->reserve > 0 ? setup->reserve : 1;
    e->check_days = setup->check_days;
    c->asks_router = setup->asks_router;
    timeout_set(TIMEOUT_CONNECT, setup->connect_s);
    timeout_set(TIMEOUT_REQUEST, setup->request_s);
    timeout_set(TIMEOUT_IDLE, setup->idle_s);
    timeout_set(TIMEOUT_TRACKER, setup->tracker_s);
    c->disk = disk_new(setup->disk_threads);
    if (setup->disk_memory > 0) {
        disk_limit_memory(c->disk, setup->disk_memory);
    }
    c->port = disk_port_new(c->disk, c->loop);
    disk_port_on_idle(c->port, on_disk_idle, c);
    c->tick = timer_new(c->loop, on_tick, e);
    c->files_timer = timer_new(c->loop, on_files_timer, e);
    c->patience = timer_new(c->loop, on_patience, e);
    c->looks = lookcmd_new(c);
    c->lists = grouplist_new(c);
    c->files = filelist_new(c);
    c->upkeep = upkeep_new(c);
    orders_open(c);
    c->reach = reach_new(c, on_reach);
    reach_set_relay(c->reach, setup->relay);
    c->announce = announce_new(c, &engine_announce_ops, e);
    c->gossip = gossip_new(c);
    c->dialer = ways_new_dialer(c, setup->listen_host);
    c->mirrors = mirrors_new(c);
    e->crier = crier_new(c);
    e->restore = restore_new(c);
    e->news = trackernews_new(c);
    c->trackers = trackercmd_new(c, setup->trackers, setup->tracker_count);
    c->host = hostcmd_new(c);
    e->sweep = sweep_new(c->loop, c->port, SWEEP_MS);
    c->undo = undo_new(c);
    c->diary = diary_new(c, show_lists);
    c->news = newscmd_new(c, show_lists);
    e->stopping = timer_new(c->loop, on_stop_takes_too_long, e);
    e->certify = timer_new(c->loop, on_certify, e);
    e->drain = timer_new(c->loop, on_drain, e);
    e->commands = wake_new(c->loop, on_commands, e);
    e->netwatch = netwatch_new(c->loop, on_moved, e);
}

static void drop_outbox(struct core *c)
{
    struct core_outgoing *o;

    while (!STAILQ_EMPTY(&c->outbox)) {
        o = STAILQ_FIRST(&c->outbox);
        STAILQ_REMOVE_HEAD(&c->outbox, link);
        event_free(o->event);
        free(o);
    }
}

/* The other way round than init_core; all threads but this one are gone. */
static void close_core(struct engine *e)
{
    struct core *c = &e->core;

    /* First what tells others of its end, while they are all there. */
    end_lan(c);
    dialer_free(c->dialer);
    mirrors_free(c->mirrors);
    announce_free(c->announce);
    group_forget_all(c);
    session_free(c->session);
    c->session = NULL;
    upkeep_free(c->upkeep);
    filelist_free(c->files);
    inquiry_cancel_all(c);
    trackercmd_free(c->trackers);
    hostcmd_free(c->host);
    crier_free(e->crier);
    restore_free(e->restore);
    trackernews_free(e->news);
    server_free(c->server);
    /* Then the workers: after a stop that took too long they may still use
     * what belongs to a transfer. */
    sweep_free(e->sweep);
    undo_free(c->undo);
    newscmd_free(c->news);
    diary_free(c->diary);
    disk_port_free(c->port);
    disk_free(c->disk);
    follows_close(c);
    orders_close(c);
    lookcmd_free(c->looks);
    transfer_pool_close(c);
    places_close(e->places);
    sharecmd_drop_all(c);
    map_free(c->shares, NULL);
    limits_free(c->limits);
    map_free(c->groups, NULL);
    timer_free(c->tick);
    timer_free(c->files_timer);
    timer_free(c->patience);
    grouplist_free(c->lists);
    timer_free(e->stopping);
    timer_free(e->drain);
    timer_free(e->certify);
    reach_free(c->reach);
    gossip_free(c->gossip);
    wake_free(e->commands);
    netwatch_free(e->netwatch);
    free(e->served_by);
    saves_close(c);
    inflight_free(c->inflight);
    drop_outbox(c);
    index_free(c->index);
    loop_free(c->loop);
    profile_close(c->profile);
    for (size_t i = 0; i < COMMAND_FRONTS_MAX; i++) {
        core_forget_front(&c->fronts[i]);
    }
    free(c->state_dir);
    free(c->download_dir);
}

/* Those who met this computer look for it at the port it had then, and while no
 * tracker answers that is all they have. */
static int start_server(struct engine *e, struct server_setup *server,
                        struct err *err)
{
    struct core *c = &e->core;
    uint16_t last = profile_port(c->profile);
    struct err why = {0};
    int rv;

    if (server->port != 0) {
        return server_new(server, &c->server, err);
    }
    server->port = last;
    rv = server_new(server, &c->server, err);
    if (rv < 0 && last != 0) {
        log_info("engine", "not at the port of the last run: %s", err->text);
        server->port = 0;
        rv = server_new(server, &c->server, err);
    }
    if (rv == 0 && server_port(c->server) != last &&
        profile_save_port(c->profile, server_port(c->server), &why) < 0) {
        log_warn("engine", "%s", why.text);
    }
    return rv;
}

int engine_new(const struct engine_setup *setup, struct engine **out,
               struct err *err)
{
    struct engine *e = mem_calloc(1, sizeof *e);
    struct server_setup server = {
        .host = setup->listen_host,
        .port = setup->listen_port,
        .ops = &engine_server_ops,
        .arg = e,
    };
    int rv;

    rv = upgrade_open_profile(setup->state_dir, &e->core.profile, err);
    if (rv < 0) {
        free(e);
        return rv == P2P_EBUSY ? P2P_EAGAIN : rv;
    }
    sharecmd_clean_up(setup->state_dir); /* the profile is locked: all old */
    choose_trackers(e, setup);
    init_core(e, setup);
    server.loop = e->core.loop;
    server.disk = e->core.disk;
    server.index = e->core.index;
    server.peer_id = e->core.peer_id;
    rv = start_server(e, &server, err);
    if (rv < 0) {
        close_core(e);
        free(e);
        return rv;
    }
    e->core.limits = limits_new(&e->core, &setup->limits);
    open_session(e);
    if (setup->seeks_lan) {
        e->core.lan = lan_new(&e->core, server_host(e->core.server),
                              server_port(e->core.server));
    }
    link_set_engine_wake(setup->link, wake_for_commands, e);
    if (pthread_create(&e->thread, NULL, engine_thread, e) != 0) {
        link_set_engine_wake(setup->link, NULL, NULL);
        close_core(e);
        free(e);
        return err_set(err, P2P_EINTERNAL, "cannot start a thread");
    }
    *out = e;
    return 0;
}

void engine_free(struct engine *e)
{
    if (e == NULL) {
        return;
    }
    pthread_join(e->thread, NULL);
    link_set_engine_wake(e->core.link, NULL, NULL);
    close_core(e);
    free(e);
}
