/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/tracker.h"

#include <arpa/inet.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "crypto/tlsctx.h"
#include "net/listener.h"
#include "net/loop.h"
#include "net/relay.h"
#include "net/rendezvous.h"
#include "tracker/admin/guests.h"
#include "tracker/admin/http.h"
#include "tracker/admin/metrics.h"
#include "tracker/admin/operate.h"
#include "tracker/backup.h"
#include "tracker/client.h"
#include "tracker/cluster/cluster.h"
#include "tracker/cluster/outage.h"
#include "tracker/copystore.h"
#include "tracker/online/attempts.h"
#include "tracker/online/notify.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc.h"
#include "tracker/rpc/rpc_cluster.h"
#include "tracker/rpc/rpc_escrow.h"
#include "tracker/rpc/rpc_reach.h"
#include "tracker/rpc/rpc_status.h"
#include "tracker/service.h"
#include "tracker/signpost.h"
#include "tracker/state/plan.h"
#include "tracker/state/quota.h"
#include "tracker/store/computers.h"
#include "tracker/store/keys.h"
#include "tracker/store/ledger.h"
#include "tracker/store/reader.h"
#include "tracker/store/repair.h"
#include "tracker/store/store.h"
#include "tracker/store/worker.h"
#include "tracker/store/writer.h"
#include "tracker/upgrade/olddb.h"
#include "tunnel/tunnel.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/units.h"

/* Writes wait for the end of the turn: the wake runs on_turn(), which hands all
 * of them to the writer at once, goes on with the clients that were answered,
 * and sends what happened in the swarms.
 */
enum {
    TICK_MS = 1000,
    EXPIRE_EVERY = 3600,  /* ticks */
    SLOW_REQUESTS = 65536 /* one of a session: never too many in practice */
};

struct tracker {
    struct tracker_setup setup;
    struct loop *loop;
    struct keys keys;
    struct tlsctx *tls;
    struct listener *listener;
    struct listener *control; /* for operators */
    char *control_path;
    struct signpost *signpost;
    struct http *http;
    struct guests *guests;
    struct rpc rpc;
    struct wake *wake;
    struct timer *tick;
    struct timer *swarm_timer;
    struct clients *clients;
    struct outage outage;
    unsigned ticks;
    bool was_damaged;  /* its database, at the start */
    bool needs_repair; /* it is now */
    bool is_stopping;
    bool is_in_foreground; /* of a terminal, whose hangup ends it */
    struct err problem;    /* the text that /healthz shows */
    void (*on_reload)(void *arg);
    void *reload_arg;
    void (*on_members)(void *arg, const struct replica_status *s);
    void *members_arg;
    size_t member_count; /* at the last tick */
};

void tracker_setup_init(struct tracker_setup *s)
{
    memset(s, 0, sizeof(*s));
    s->listen.port = CONTACT_TRACKER_PORT;
    s->has_http = true;
    snprintf(s->http.host, sizeof(s->http.host), "127.0.0.1");
    s->http.port = TRACKER_HTTP_PORT;
    s->min_free = 16 * 1024 * 1024;
    s->log_entries = 50000;
    s->clients.anonymous = 1024;
    s->clients.per_address = 4096;
    s->clients.per_account = 64;
    s->clients.account_bytes = 1024 * 1024 * 1024;
    s->clients.account_items = 250000;
    s->clients.group_bytes = UINT64_C(4) * 1024 * 1024 * 1024;
    s->clients.group_items = PLAN_ITEMS_PER_GROUP;
    s->clients.accounts = ATTEMPTS_ACCOUNTS;
    s->clients.swarm_memory = SWARMDB_MEMORY;
    s->clients.usage.unread = 256 * 1024 * 1024;
    s->clients.usage.unread_per_address = 128 * 1024 * 1024;
    s->clients.usage.unread_per_account = 32 * 1024 * 1024;
    s->clients.usage.traffic_per_address = 64 * 1024 * 1024;
    s->clients.usage.traffic_per_account = 16 * 1024 * 1024;
    s->clients.rate = 1000;
    s->clients.burst = 2000;
}

/* `path` is a cgroup below `top`, and is cut; its parents' limits hold too. */
static void limit_by_cgroup(const char *top, char *path, const char *file,
                            uint64_t *bytes)
{
    for (char *end = path + strlen(path); end != NULL;
         end = strrchr(path, '/')) {
        char *name, text[32] = "";
        uint64_t limit;
        FILE *f;

        *end = '\0';
        name = mem_printf("%s%s/%s", top, path, file);
        if ((f = fopen(name, "re")) != NULL) {
            limit = fgets(text, sizeof text, f) ? strtoull(text, NULL, 10) : 0;
            *bytes = limit > 0 && limit < *bytes ? limit : *bytes; /* "max" */
            (void)fclose(f);
        }
        free(name);
    }
}

/* libuv knows version 2 of cgroups only from 1.45 on. */
static void limit_by_cgroups(uint64_t *bytes)
{
    FILE *f = fopen("/proc/self/cgroup", "re");
    char line[4096], *v1;

    while (f != NULL && fgets(line, sizeof line, f) != NULL) {
        line[strcspn(line, "\n")] = '\0';
        if (strncmp(line, "0::", 3) == 0) {
            limit_by_cgroup("/sys/fs/cgroup", line + 3, "memory.max", bytes);
        } else if ((v1 = strstr(line, ":memory:")) != NULL) {
            limit_by_cgroup("/sys/fs/cgroup/memory", v1 + strlen(":memory:"),
                            "memory.limit_in_bytes", bytes);
        }
    }
    if (f != NULL) {
        (void)fclose(f);
    }
}

static uint64_t memory_size(void)
{
    uint64_t bytes =
        (uint64_t)sysconf(_SC_PHYS_PAGES) * (uint64_t)sysconf(_SC_PAGESIZE);
    struct rlimit limit;

    if (getrlimit(RLIMIT_AS, &limit) == 0 && limit.rlim_cur < bytes) {
        bytes = limit.rlim_cur;
    }
    limit_by_cgroups(&bytes);
    return bytes;
}

/* Unless the operator says how much manifests may take in all, they get half of
 * what the disk has for them. */
static void post_relay(const struct tracker *t)
{
    struct relay_stats relay = relay_stats(rendezvous_relay(t->rpc.rendezvous));

    signpost_set_relay(t->signpost, &relay, t->rpc.relays_for_owner_only);
}

static void set_limits(struct tracker *t)
{
    struct client_limits limits = t->setup.clients;
    uint64_t room;

    if (limits.total_bytes == 0) {
        room = store_free(t->rpc.store) / 2 +
               (uint64_t)registry_stored(t->rpc.registry) / 2;
        limits.total_bytes = room < INT64_MAX ? room : INT64_MAX;
    }
    t->rpc.memory = memory_size();
    if (limits.total_items == 0) { /* no account exhausts a small machine */
        room = t->rpc.memory / QUOTA_ITEM_MEMORY;
        limits.total_items =
            room < QUOTA_ITEMS_TOTAL ? (unsigned)room : QUOTA_ITEMS_TOTAL;
    }
    clients_set_limits(t->clients, &limits);
    attempts_set_accounts(t->rpc.attempts, limits.accounts);
    swarmdb_set_memory(t->rpc.swarmdb, limits.swarm_memory);
    t->rpc.is_sign_up_closed = t->setup.is_sign_up_closed;
    t->rpc.owner = t->setup.owner;
    t->rpc.is_hosted = t->setup.is_hosted;
    t->rpc.relays_for_owner_only = t->setup.relay == 0;
    relay_set_rate(rendezvous_relay(t->rpc.rendezvous),
                   t->setup.relay > 0 ? t->setup.relay : t->setup.owner_relay);
    relay_set_paused(rendezvous_relay(t->rpc.rendezvous),
                     fd_exists_in(t->setup.data_dir, "relay-paused"));
    if (t->setup.relay == 0 && t->setup.owner_relay > 0) {
        relay_set_gate(rendezvous_relay(t->rpc.rendezvous),
                       t->setup.owner_gate);
    }
    post_relay(t);
    store_set_min_free(t->rpc.store, t->setup.min_free);
}

/* ---- Turns -------------------------------------------------------------- */

static void wake_ledger(void *arg)
{
    struct tracker *t = arg;

    wake_send(t->wake);
}

static void log_creation(const struct tracker *t, const struct effect *f)
{
    if (f->previous != NULL || f->next == NULL) {
        return;
    }
    if (f->kind == RECORD_USER) {
        const struct record_user *u = f->next;

        log_info("tracker", "new account %s", u->name);
    } else if (f->kind == RECORD_GROUP) {
        const struct record_group *g = f->next;

        log_info("tracker", "new group %s, by %s", g->name,
                 registry_user_name(t->rpc.registry, g->brought_by));
    }
}

static bool is_invitation(const struct effect *f)
{
    const struct record_entry *n = f->kind == RECORD_ENTRY ? f->next : NULL;

    return n != NULL && n->invitation != NULL && n->invitation[0] != '\0';
}

static void on_applied(void *arg, const struct mutation *c,
                       const struct effects *effects)
{
    struct tracker *t = arg;

    for (size_t i = 0; i < effects->count; i++) {
        log_creation(t, &effects->list[i]);
        if (is_invitation(&effects->list[i])) {
            signpost_expect_calls(t->signpost);
        }
    }
    notify_applied(t->rpc.notify, c, effects);
    if (c->type == MUTATION_USER_DELETE) {
        computers_prune(t->rpc.computers, t->rpc.registry);
    }
}

static void on_spent(void *arg, const struct mutation *c, int64_t us)
{
    struct tracker *t = arg;

    clients_charge(t->clients, c->actor_id, (uint64_t)us);
}

static const struct ledger_ops ledger_callbacks = {wake_ledger, on_applied,
                                                   on_spent};

static void flush_swarms(struct tracker *t)
{
    int64_t wait = swarmdb_flush(t->rpc.swarmdb, loop_now_ms(t->loop),
                                 notify_swarm, t->rpc.notify);

    if (wait >= 0) {
        timer_start(t->swarm_timer, wait);
    }
}

static void on_swarm_timer(void *arg)
{
    flush_swarms(arg);
}

static void on_turn(void *arg)
{
    struct tracker *t = arg;

    ledger_flush(t->rpc.ledger);
    clients_turn(t->clients);
    flush_swarms(t);
}

static void expire(struct tracker *t)
{
    struct cluster_status s = {.replica.is_leader = true};

    if (t->rpc.cluster != NULL) {
        cluster_status(t->rpc.cluster, &s);
    } else if (t->ticks > 1 &&
               !plan_has_expired(t->rpc.registry, clock_wall())) {
        return; /* after the start, an idle disk may sleep */
    }
    if (s.replica.is_leader) {
        call_write(&t->rpc, mutation_new(MUTATION_EXPIRE, clock_wall()), NULL,
                   NULL);
    }
}

static void watch_members(struct tracker *t)
{
    struct cluster_status s;

    if (t->rpc.cluster == NULL) {
        return;
    }
    cluster_status(t->rpc.cluster, &s);
    signpost_set_members(t->signpost, &s.replica);
    if (s.replica.count == 2 && t->member_count != 2) {
        log_warn("cluster", "two trackers have no automatic failover. To get "
                            "it, add a third line to the trackers file, and "
                            "run that tracker beside the secondary");
    }
    t->member_count = s.replica.count;
    if (t->on_members != NULL && !t->is_stopping) {
        t->on_members(t->members_arg, &s.replica);
    }
    /* Right after the start, no member has answered yet. */
    if (t->ticks >= REPLICA_PATIENCE_MS / TICK_MS) {
        outage_log(&t->outage, &s.replica, t->setup.data_dir);
    }
}

static void on_tick(void *arg)
{
    struct tracker *t = arg;

    copystore_tick(t->rpc.copies);
    computers_tick(t->rpc.computers);
    clients_sweep(t->clients, loop_now_ms(t->loop));
    rpc_reach_sweep(&t->rpc);
    post_relay(t);
    watch_members(t);
    guests_sweep(t->guests, loop_now_ms(t->loop));
    flush_swarms(t);
    notify_flush(t->rpc.notify);
    ledger_retry(t->rpc.ledger);
    if (t->ticks++ % EXPIRE_EVERY == 0) {
        expire(t);
    }
    if (t->rpc.cluster == NULL && (reader_met_damage(t->rpc.reader) ||
                                   reader_met_damage(t->rpc.part_reader))) {
        log_warn("tracker", "starting anew to repair the database");
        t->needs_repair = true;
        loop_stop(t->loop);
    }
    timer_start(t->tick, TICK_MS);
}

static void on_stop(void *arg, int number)
{
    struct tracker *t = arg;

    log_info("tracker", "stopping on signal %d", number);
    t->is_stopping = true;
    if (t->rpc.cluster != NULL) {
        cluster_leave(t->rpc.cluster);
    } else {
        loop_stop(t->loop);
    }
}

static void on_hangup(void *arg, int number)
{
    struct tracker *t = arg;

    if (t->is_in_foreground && service_has_lost_terminal()) {
        on_stop(t, number);
    } else if (t->on_reload != NULL) {
        t->on_reload(t->reload_arg);
    }
}

/* After Ctrl-Z, `bg` or `fg` decides anew. A hangup sends SIGCONT too. */
static void on_continue(void *arg, int number)
{
    struct tracker *t = arg;

    (void)number;
    if (!service_has_lost_terminal()) {
        t->is_in_foreground = service_is_in_foreground();
    }
}

/* ---- Life --------------------------------------------------------------- */

static void write_metrics(void *arg, struct buf *out)
{
    struct tracker *t = arg;

    metrics_write(&t->rpc, out);
}

static const char *problem(void *arg)
{
    struct tracker *t = arg;
    int64_t stored = registry_stored(t->rpc.registry);
    int64_t total = t->rpc.limits.total_bytes;
    char taken[UNITS_TEXT];
    char text[UNITS_TEXT];

    if (store_check_room(t->rpc.store, &t->problem) < 0) {
        return t->problem.text;
    }
    if ((int64_t)registry_count(t->rpc.registry, RECORD_ITEM) >=
        quota_for_many(t->rpc.limits.total_items)) {
        return "there are too many items (items-total): only small accounts "
               "can publish";
    }
    if (stored + QUOTA_LITTLE > quota_for_many(total)) {
        err_set(&t->problem, P2P_EFULL,
                "manifests take %s of %s (quota-total): only small accounts "
                "can publish",
                units_size((uint64_t)stored, taken),
                units_size((uint64_t)total, text));
        return t->problem.text;
    }
    return rpc_status_problem(&t->rpc);
}

static const char *why_not_ready(void *arg)
{
    const struct tracker *t = arg;

    return rpc_status_problem(&t->rpc);
}

static void write_status(void *arg, struct buf *out)
{
    const struct tracker *t = arg;
    json_t *status = rpc_status(&t->rpc);
    char *text;

    json_object_set_new(status, "problem", json_string(why_not_ready(arg)));
    rpc_cluster_advise(&t->rpc, status);
    text = json_dumps(status, JSON_COMPACT);
    buf_printf(out, "%s\n", text);
    free(text);
    json_decref(status);
}

static void announce(void *arg, const char *query, const char *host,
                     struct buf *out)
{
    struct tracker *t = arg;

    guests_announce(t->guests, query, host, loop_now_ms(t->loop), out);
    flush_swarms(t);
}

static void scrape(void *arg, const char *query, struct buf *out)
{
    const struct tracker *t = arg;

    guests_scrape(t->guests, query, out);
}

static const struct http_ops http_callbacks = {
    write_metrics, problem, write_status, why_not_ready, announce, scrape};

static int start_http(struct tracker *t, struct err *e)
{
    if (!t->setup.has_http) {
        return 0;
    }
    return http_new(t->loop, t->setup.http.host, t->setup.http.port,
                    &http_callbacks, t, &t->http, e);
}

static void on_replaced(void *arg)
{
    struct tracker *t = arg;
    struct rpc *r = &t->rpc;

    clients_dismiss(t->clients);
    copystore_prune(r->copies);
    computers_prune(r->computers, r->registry);
    flush_swarms(t);
    notify_free(r->notify); /* it knows revisions of the old lists */
    r->notify = notify_new(r->registry, r->sessions, r->swarmdb);
}

static void on_damaged(void *arg)
{
    struct tracker *t = arg;

    t->needs_repair = true;
    cluster_leave(t->rpc.cluster);
}

static uint64_t count_sessions(void *arg)
{
    const struct tracker *t = arg;

    return sessions_count(t->rpc.sessions);
}

static const struct cluster_ops cluster_callbacks = {on_replaced, on_damaged,
                                                     count_sessions};

/* A name says how the others find us. Here it often means 127.0.1.1, or the
 * router: so only its port counts. */
static int listen_as_member(const char *address, struct contact *out,
                            struct err *e)
{
    struct in_addr number;
    int rv = contact_parse_listen(address, out, e);

    if (rv == 0 && strchr(out->host, ':') == NULL &&
        inet_pton(AF_INET, out->host, &number) != 1 &&
        strcmp(out->host, "localhost") != 0) {
        out->host[0] = '\0';
    }
    return rv;
}

static int open_cluster(struct tracker *t, struct err *e)
{
    struct rpc *r = &t->rpc;
    struct cluster_status status;
    struct cluster_setup setup = {
        .loop = t->loop,
        .dir = t->setup.data_dir,
        .keys = &t->keys,
        .charter = &t->setup.charter,
        .store = r->store,
        .registry = r->registry,
        .writer = r->writer,
        .ledger = r->ledger,
        .keep_rows = t->setup.log_entries,
        .was_damaged = t->was_damaged,
        .ops = &cluster_callbacks,
        .arg = t,
    };
    int rv = cluster_open(&setup, &r->cluster, e);

    if (r->cluster == NULL || t->setup.has_listen) {
        return rv;
    }
    cluster_status(r->cluster, &status);
    return listen_as_member(status.address, &t->setup.listen, e);
}

static int load_state(struct rpc *r, struct err *e)
{
    int rv = store_open(r->data_dir, &r->store, e);

    if (rv == 0 && store_has_log(r->store)) {
        rv = store_check_pages(r->store, true, e);
        rv = rv < 0 ? rv : store_check_rows(r->store, e);
    } else if (rv == 0) {
        rv = repair_store(r->store, e);
    }
    r->registry = registry_new();
    return rv < 0 ? rv : store_load(r->store, r->registry, e);
}

/* A tracker that is about to found a cluster has the only copy. */
static bool has_other_copies(const struct tracker *t)
{
    struct store *s = t->rpc.store;

    return fd_exists_in(t->rpc.data_dir, CLUSTER_MARK) ||
           (t->setup.charter.count > 1 && (s == NULL || store_has_log(s)));
}

static int advise_on_damage(struct err *e)
{
    struct err cause = *e;

    return err_set(
        e, P2P_EVERIFY,
        "%.300s. Restore a backup, or move tracker.db* away: members then "
        "bring back "
        "accounts, groups and files, but locks, deletions and quotas are lost, "
        "and names are free until their owners connect",
        cause.text);
}

/* A member of a cluster gets a damaged database back from the others. */
static int load_or_replace(struct tracker *t, struct err *e)
{
    struct rpc *r = &t->rpc;
    int rv = load_state(r, e);

    if (rv == 0 && store_is_new(r->store) && !t->keys.is_new &&
        !olddb_is_new(r->old) &&
        (t->setup.charter.count <= 1 ||
         fd_exists_in(r->data_dir, CLUSTER_MARK))) {
        log_warn("tracker",
                 "%s was missing or empty beside an existing key: starting "
                 "with an empty database. "
                 "Members bring back accounts, groups and files; locks, "
                 "deletions and quotas need a backup",
                 store_path(r->store));
    }
    if (!has_other_copies(t)) { /* a damaged schema is P2P_EINTERNAL */
        return rv == P2P_EVERIFY || rv == P2P_EINTERNAL ? advise_on_damage(e)
                                                        : rv;
    }
    if (rv != P2P_EVERIFY) {
        return rv;
    }
    log_error("cluster",
              "%s; the damaged file is put aside, and this tracker joins anew",
              e->text);
    store_close(r->store);
    registry_free(r->registry);
    r->store = NULL;
    r->registry = NULL;
    t->was_damaged = true;
    rv = backup_put_aside(r->data_dir, e);
    return rv < 0 ? rv : load_state(r, e);
}

static int open_state(struct tracker *t, struct err *e)
{
    struct rpc *r = &t->rpc;
    int rv = olddb_open(r->data_dir, &r->old, e);

    rv = rv < 0 ? rv : load_or_replace(t, e);
    if (rv == 0) {
        rv = reader_open(t->setup.data_dir, &r->reader, e);
    }
    if (rv == 0) {
        rv = reader_open(t->setup.data_dir, &r->part_reader, e);
    }
    if (rv < 0) {
        return rv;
    }
    r->swarmdb = swarmdb_new();
    r->flush_copies = copystore_flush;
    r->copies = copystore_open(t->loop, r->data_dir, swarmdb_copydb(r->swarmdb),
                               r->registry);
    r->computers = computers_open(t->loop, r->data_dir);
    computers_prune(r->computers, r->registry);
    t->guests = guests_new(r->registry, r->swarmdb);
    t->clients = clients_new(t->loop, t->wake, r, t->tls, &t->setup.clients);
    r->rendezvous = rendezvous_new(t->loop, RENDEZVOUS_LINKS, NULL, NULL);
    r->attempts = attempts_new();
    set_limits(t);
    r->notify = notify_new(r->registry, r->sessions, r->swarmdb);
    r->writer = writer_new(t->loop, r->store);
    r->ledger = ledger_new(r->registry, r->writer, &ledger_callbacks, t);
    r->parser = worker_new(t->loop, "p2p-parse", 1, SLOW_REQUESTS);
    r->loader = worker_new(t->loop, "p2p-load", 1, SLOW_REQUESTS);
    r->checker = worker_new(t->loop, "p2p-check", 1, SLOW_REQUESTS);
    memcpy(r->pin, t->keys.pin, sizeof(r->pin));
    r->cert_until = cert_not_after(t->keys.cert);
    r->started_ms = clock_now_ms();
    return open_cluster(t, e);
}

static void put_up_signpost(struct tracker *t)
{
    struct signpost_setup setup = {
        .data_dir = t->setup.data_dir,
        .pin = t->keys.pin,
        .listen.port = listener_port(t->listener),
        .address = t->setup.address,
        .asks_router = t->setup.asks_router,
        .dht = t->setup.dht,
        .accept = clients_accept,
        .accept_arg = t->clients,
    };

    if (t->rpc.cluster != NULL && tunnel_setting_is_on(setup.dht)) {
        log_warn("tracker", "'dht' is ignored in a cluster");
        setup.dht = "off";
    }
    snprintf(setup.listen.host, sizeof(setup.listen.host), "%s",
             listener_host(t->listener));
    t->signpost = signpost_new(t->loop, &setup);
    post_relay(t);
    watch_members(t);
}

static int start(struct tracker *t, struct err *e)
{
    int rv = keys_open(t->setup.data_dir, &t->keys, e);

    if (rv == 0) {
        t->tls = tlsctx_new_tracker_server(t->keys.key, t->keys.cert);
        rv = open_state(t, e);
    }
    if (rv < 0) {
        return rv;
    }
    rv = listener_new(t->loop, t->setup.listen.host, t->setup.listen.port,
                      clients_accept, t->clients, &t->listener, e);
    if (rv == P2P_EBUSY && t->setup.listen_config != NULL) {
        const struct err cause = *e;

        return err_set(
            e, rv,
            _("%.100s. End the program that has it, or change the port of "
              "'listen', and of any 'address', in %s"),
            cause.text, t->setup.listen_config);
    }
    if (rv == 0) {
        rv = start_http(t, e);
        if (rv == P2P_EBUSY && t->rpc.cluster != NULL &&
            t->setup.http.port == TRACKER_HTTP_PORT) {
            log_warn("tracker", "no HTTP: %s", e->text);
            rv = 0; /* several members are tried out on one computer */
        }
    }
    if (rv == 0) {
        put_up_signpost(t);
        t->control_path = operate_path(t->setup.data_dir);
        if (listener_new_local(t->loop, t->control_path,
                               clients_accept_operator, t->clients, &t->control,
                               e) < 0) {
            log_warn("tracker", "no commands while it runs: %s", e->text);
        }
    }
    return rv;
}

int tracker_new(const struct tracker_setup *setup, struct tracker **out,
                struct err *e)
{
    struct tracker *t = mem_calloc(1, sizeof(*t));
    int rv;

    t->setup = *setup;
    t->is_in_foreground = service_is_in_foreground();
    t->rpc.data_dir = setup->data_dir;
    t->loop = loop_new();
    t->wake = wake_new(t->loop, on_turn, t);
    t->tick = timer_new(t->loop, on_tick, t);
    t->swarm_timer = timer_new(t->loop, on_swarm_timer, t);
    rv = start(t, e);
    if (rv < 0) {
        tracker_free(t);
        return rv;
    }
    loop_on_signal(t->loop, SIGTERM, on_stop, t);
    loop_on_signal(t->loop, SIGINT, on_stop, t);
    loop_on_signal(t->loop, SIGHUP, on_hangup, t);
    loop_on_signal(t->loop, SIGCONT, on_continue, t);
    timer_start(t->tick, 0);
    *out = t;
    return 0;
}

void tracker_on_reload(struct tracker *t, void (*cb)(void *arg), void *arg)
{
    t->on_reload = cb;
    t->reload_arg = arg;
}

void tracker_on_members(struct tracker *t,
                        void (*cb)(void *arg, const struct replica_status *s),
                        void *arg)
{
    t->on_members = cb;
    t->members_arg = arg;
}

void tracker_reload(struct tracker *t, const struct tracker_setup *setup)
{
    struct err e = {0, ""};
    bool http_changed = setup->has_http != t->setup.has_http ||
                        setup->http.port != t->setup.http.port ||
                        strcmp(setup->http.host, t->setup.http.host) != 0;

    t->setup.has_http = setup->has_http;
    t->setup.http = setup->http;
    t->setup.min_free = setup->min_free;
    t->setup.relay = setup->relay;
    t->setup.owner_relay = setup->owner_relay;
    memcpy(t->setup.owner, setup->owner, sizeof(t->setup.owner));
    if (t->setup.is_sign_up_closed && !setup->is_sign_up_closed) {
        clients_dismiss_unknown(t->clients);
    }
    t->setup.is_sign_up_closed = setup->is_sign_up_closed;
    t->setup.clients = setup->clients;
    set_limits(t);
    signpost_reload(t->signpost);
    if (http_changed) {
        http_free(t->http);
        t->http = NULL;
        if (start_http(t, &e) < 0) {
            log_error("tracker", "http: %s", e.text);
        }
    }
}

static void format_address(const char *host, uint16_t port, char *out,
                           size_t size)
{
    snprintf(out, size, strchr(host, ':') != NULL ? "[%s]:%u" : "%s:%u", host,
             (unsigned)port);
}

void tracker_address(const struct tracker *t, char *out, size_t size)
{
    format_address(listener_host(t->listener), listener_port(t->listener), out,
                   size);
}

void tracker_http_address(const struct tracker *t, char *out, size_t size)
{
    if (t->http == NULL) {
        snprintf(out, size, "off");
    } else {
        format_address(http_host(t->http), http_port(t->http), out, size);
    }
}

const char *tracker_pin(const struct tracker *t)
{
    return t->keys.pin;
}

bool tracker_run(struct tracker *t)
{
    loop_run(t->loop, "p2p-tracker");
    return t->needs_repair && !t->is_stopping;
}

void tracker_free(struct tracker *t)
{
    struct rpc *r;

    if (t == NULL) {
        return;
    }
    r = &t->rpc;
    listener_free(t->listener);
    if (t->control != NULL) {
        listener_unlink_local(t->control_path);
        listener_free(t->control);
    }
    free(t->control_path);
    http_free(t->http);
    worker_free(r->parser); /* first: its requests may need the others */
    worker_free(r->loader);
    worker_free(r->checker);
    r->parser = r->loader = r->checker = NULL;
    cluster_stop(r->cluster);
    if (r->ledger != NULL) {
        ledger_settle(r->ledger);
    }
    clients_free(t->clients);
    computers_close(r->computers);
    ledger_free(r->ledger);
    cluster_free(r->cluster);
    writer_free(r->writer);
    notify_free(r->notify);
    sessions_free(r->sessions);
    guests_free(t->guests);
    copystore_close(r->copies);
    swarmdb_free(r->swarmdb);
    rendezvous_free(r->rendezvous);
    attempts_free(r->attempts);
    rpc_escrow_close(r);
    registry_free(r->registry);
    reader_close(r->reader);
    reader_close(r->part_reader);
    olddb_close(r->old);
    store_close(r->store);
    tlsctx_unref(t->tls);
    keys_close(&t->keys);
    signpost_free(t->signpost);
    timer_free(t->tick);
    timer_free(t->swarm_timer);
    wake_free(t->wake);
    loop_free(t->loop);
    free(t);
}
