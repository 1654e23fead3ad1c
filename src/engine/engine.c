/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/engine.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/diary/diary.h"
#include "engine/core/hook/download_hook.h"
#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/commit_wait.h"
#include "engine/core/state/task.h"
#include "engine/core/state/trackernews.h"
#include "engine/engine_internal.h"
#include "engine/front/changes/changes.h"
#include "engine/front/command/grouplist.h"
#include "engine/front/command/newscmd.h"
#include "engine/front/command/manifest_refetch.h"
#include "engine/front/command/trackercmd.h"
#include "engine/front/command/watch.h"
#include "engine/front/computer/logout.h"
#include "engine/front/copies/copywait.h"
#include "engine/front/host/hostcmd.h"
#include "engine/front/status/status.h"
#include "engine/front/web/webcover.h"
#include "engine/front/web/weblink.h"
#include "engine/front/web/weblinkcmd.h"
#include "engine/group/history/certify.h"
#include "engine/group/history/gossip.h"
#include "engine/group/history/group.h"
#include "engine/group/reach/reach.h"
#include "engine/group/reach/reach_consent.h"
#include "engine/handlers.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/diskping.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/rules/rules.h"
#include "engine/local/store/sweep.h"
#include "engine/local/update/dedup_sources.h"
#include "engine/peers/server/server.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/peers/trunk/dialer.h"
#include "engine/sync/follow/follows.h"
#include "engine/sync/get/once_result.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/transfer/dedup_access.h"
#include "engine/sync/share/sharecmd.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/glimpse.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "engine/front/copies/undo.h"
#include "engine/sync/share/upkeep.h"
#include "engine/group/reach/reach_udp.h"
#include "engine/group/reach/ways.h"
#include "engine/sync/oldversion/oldversion.h"
#include "engine/sync/share/relist.h"
#include "engine/upgrade/oldfiles.h"
#include "engine/upgrade/pre01_login.h"
#include "engine/upgrade/upgrade.h"
#include "msgq/link.h"
#include "net/loop.h"
#include "net/netwatch.h"
#include "net/timeout.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    ENGINE_TELL_MS = 2000, /* for the screen to read that it has stopped */
};

/* ---- Commands ---------------------------------------------------------- */

static void quit(struct engine *e, uint64_t request);
static void send_outbox(struct engine *e);

static void on_commands(void *arg)
{
    struct engine *e = arg;
    struct command *command = link_take(e->core.link);

    while (command != NULL) {
        log_trace("engine", "command %s %llx", command_kind_name(command->kind),
                  (unsigned long long)command->request);
        if (command->kind == COMMAND_QUIT) {
            quit(e, command->request);
        } else if (e->is_quitting) {
            core_reply(&e->core, command->request, P2P_ECANCELED,
                       _("p2ptui is stopping"));
        } else {
            commit_wait_watch(&e->core, command->request);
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
    commit_wait_abandon(&e->core);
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

static void on_disk_slow(void *arg)
{
    core_touch_status(arg);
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

static void start_stop(void *arg)
{
    struct engine *e = arg;

    download_hook_stop(&e->core);
    status_stop(&e->core);
    e->core.is_stopping = true;
    weblinks_stop(&e->core);
    follows_stop(&e->core);
    local_copies_stop(&e->core);
    commit_wait_stop(&e->core, e->quit_request);
    timer_stop(e->core.tick);
    timer_stop(e->core.files_timer);
    end_lan(&e->core);
    oldversion_stop(e->core.oldversion);
    changes_stop(&e->core);
    mirrors_stop(e->core.mirrors);
    if (e->core.session != NULL) {
        session_stop(e->core.session); /* who waits for an answer is told */
    }
    trackercmd_stop(e->core.trackers);
    sharecmd_stop(&e->core);
    transfer_shut_down_all(&e->core);
    tasks_end(&e->core, (struct task_scope){.need = TASK_ENGINE});
    timer_start(e->stopping, ENGINE_STOP_MS);
    timer_start(e->drain, 0);
}

/* Other members learn of a new or removed copy only from the tracker. */
static void quit(struct engine *e, uint64_t request)
{
    if (e->is_quitting) {
        core_reply(&e->core, request, 0, NULL);
        return;
    }
    e->is_quitting = true;
    e->quit_request = request;
    announce_finish(e->core.announce, start_stop);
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
        session_dht_set(e->core.session, e->core.dht, trackernews_tell_dht,
                        &e->core);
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
    local_copies_load(&e->core, e->check_days);
    follows_open(&e->core, engine_show_lists);
    once_result_load(&e->core);
    mirrors_load(e->core.mirrors);
    weblinks_load(&e->core);
    oldfiles_finish(&e->core);
    status_open(&e->core, e->status_program);
    pre01_login_remind(&e->core);
    core_post_session(&e->core);
    reach_consent_remind(&e->core, 0);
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
    c->dedup_sources = dedup_sources_new(c->index, dedup_access_is_allowed, c);
    transfer_pool_open(c);
    c->shares = map_new();
    c->ended_reverts = map_new();
    engine_set_hooks(c);
    c->on_first_tracker = on_first_tracker;
    c->on_ended = on_ended;
    STAILQ_INIT(&c->outbox);
    tasks_open(c);
    commit_wait_open(c);
    make_peer_id(c->peer_id);
    c->reserve = setup->reserve > 0 ? setup->reserve : 1;
    e->user_id = mem_strdup(profile_user_id(c->profile));
    e->check_days = setup->check_days;
    e->status_program = mem_strdup(setup->status_program);
    c->asks_router = setup->asks_router;
    c->dht = mem_strdup(setup->dht);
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
    disk_port_on_slow(c->port, on_disk_slow);
    c->tick = timer_new(c->loop, on_tick, e);
    c->files_timer = timer_new(c->loop, on_files_timer, e);
    c->patience = timer_new(c->loop, on_patience, e);
    glimpse_clean_up(c->state_dir);
    c->oldversion = oldversion_new(c, relist_start);
    c->lists = grouplist_new(c);
    c->files = filelist_new(c);
    c->upkeep = upkeep_new(c);
    local_copies_open(c);
    c->reach = reach_new(c, engine_on_reach);
    reach_set_relay(c->reach, setup->relay);
    c->announce = announce_new(c, &engine_announce_ops, e);
    c->gossip = gossip_new(c);
    c->dialer = ways_new_dialer(c, setup->listen_host);
    rules_set_nested(setup->nested_ignore);
    c->mirrors = mirrors_new(c);
    changes_open(c);
    weblinks_open(c, &setup->links, weblinkcmd_resume);
    e->restore = manifest_refetch_new(c);
    e->news = trackernews_new(c);
    c->trackers = trackercmd_new(c, setup->trackers, setup->tracker_count);
    c->host = hostcmd_new(c);
    c->logout = logout_new(c);
    profile_set_computer_name(c->profile, setup->computer_name);
    e->sweep = sweep_new(c->loop, c->port, SWEEP_MS);
    c->undo = undo_new(c);
    c->on_restored = webcover_restored;
    c->is_dismissed = status_is_dismissed;
    c->diary = diary_new(c, engine_show_lists);
    download_hook_open(c, setup->download_program);
    c->news = newscmd_new(c, engine_show_lists);
    e->stopping = timer_new(c->loop, on_stop_takes_too_long, e);
    e->certify = timer_new(c->loop, on_certify, e);
    e->drain = timer_new(c->loop, on_drain, e);
    e->commands = wake_new(c->loop, on_commands, e);
    e->netwatch = netwatch_new(c->loop, engine_on_moved, e);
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

/* What workers may use, so they must have ended. */
static void free_state(struct engine *e)
{
    struct core *c = &e->core;

    download_hook_close(c);
    status_close(c);
    follows_close(c);
    transfer_pool_close(c); /* calls those who wait for an opening */
    local_copies_close(c);
    manifest_refetch_free(e->restore);
    manifest_free(c->last_look);
    oldversion_free(c->oldversion);
    path_monitor_close(c->monitor);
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
    free(e->user_id);
    free(e->status_program);
    commit_wait_close(c);
    c->pool = NULL; /* for the `clear` of tasks that are left */
    tasks_close(c);
    map_free(c->ended_reverts, free);
    drop_outbox(c);
    dedup_sources_free(c->dedup_sources);
    index_free(c->index);
    loop_free(c->loop);
    profile_close(c->profile);
    for (size_t i = 0; i < COMMAND_FRONTS_MAX; i++) {
        core_forget_front(&c->fronts[i]);
    }
    free(c->dht);
    free(c->state_dir);
    free(c->download_dir);
    free(e);
}

/* The other way round than init_core; all threads but this one are gone. Frees
 * `e`. */
static void close_core(struct engine *e)
{
    struct core *c = &e->core;

    /* First what tells others of its end, while they are all there. */
    end_lan(c);
    oldversion_stop(c->oldversion);
    dialer_free(c->dialer);
    reach_udp_end_all(c->reach);
    changes_close(c);
    mirrors_free(c->mirrors);
    announce_free(c->announce);
    group_forget_all(c);
    session_free(c->session);
    c->session = NULL;
    upkeep_free(c->upkeep);
    filelist_free(c->files);
    inquiry_cancel_all(c);
    weblinks_close(c);
    trackercmd_free(c->trackers);
    hostcmd_free(c->host);
    logout_free(c->logout);
    trackernews_free(e->news);
    server_free(c->server);
    /* Then the workers: after a stop that took too long they may still use
     * what belongs to a transfer. */
    sweep_free(e->sweep);
    undo_free(c->undo);
    newscmd_free(c->news);
    diary_free(c->diary);
    c->diary = NULL;
    disk_port_free(c->port);
    if (!disk_join(c->disk, diskping_find_silent(DISKPING_BRIEF, NULL)
                                ? DISKPING_BRIEF
                                : ENGINE_STOP_MS)) {
        /* A worker may never return, so nothing that it uses can be freed. The
         * next start goes on as after a kill. */
        (void)profiledb_flush(profile_db(c->profile), NULL);
        return;
    }
    disk_free(c->disk);
    free_state(e);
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
        return rv;
    }
    e->core.limits = limits_new(&e->core, &setup->limits);
    limits_watch(e->core.limits, engine_on_budget);
    open_session(e);
    oldversion_listen(e->core.oldversion);
    e->core.lan = lan_new(&e->core, server_host(e->core.server),
                          server_port(e->core.server), setup->seeks_lan);
    copywait_listen(&e->core);
    link_set_engine_wake(setup->link, wake_for_commands, e);
    if (pthread_create(&e->thread, NULL, engine_thread, e) != 0) {
        link_set_engine_wake(setup->link, NULL, NULL);
        close_core(e);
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
}
