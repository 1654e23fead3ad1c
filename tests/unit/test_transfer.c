/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/history/gossip.h"
#include "engine/group/history/group.h"
#include "engine/group/reach/reach_text.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/content.h"
#include "engine/local/store/filejob.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/storage.h"
#include "engine/peers/server/server.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_events.h"
#include "engine/sync/transfer/transfer_unavailable.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_bitrot.h"
#include "engine/sync/transfer/transfer_heal.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_update.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "engine/sync/transfer/transfer_yield.h"
#include "lib/sample.h"
#include "msgq/event.h"
#include "msgq/link.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* One transfer, and around it what this file plays: the workers, the group, the
 * server and the swarm. Each waits until the test lets it answer. */

enum { PIECE = 65536, PIECES = 4, REQUESTS = 65536, STAMPINGS = 64 };

struct swarm {
    struct swarm_setup setup;
    bool is_paused, is_parked, is_loaded, is_stopping;
    unsigned retries;
};

static struct fixture {
    struct core core;
    char *directory;
    struct transfer *t;
    /* The workers; NULL: nothing to do. */
    filejob_opened_cb on_opened;
    struct item_record *download; /* that is being opened */
    struct filejob_wish wish;
    struct {
        enum filejob_stamps which;
        filejob_stamped_cb cb;
        void *arg;
    } stampings[STAMPINGS]; /* in their order */
    unsigned stamping_count;
    filejob_done_cb on_forgotten;
    const struct filejob_verify_ops *verify;
    enum filejob_removal removal;
    uint32_t known; /* pieces that are not hashed again */
    void *opened_arg, *forgotten_arg, *verify_arg;
    /* The group. */
    group_ready_cb on_group;
    void *group_arg;
    /* The server and the trackers. */
    bool is_served, is_announced;
    /* The swarm. */
    struct swarm *swarm;
    unsigned swarms;
    /* What the screen was told. */
    struct {
        unsigned count;
        int code;
    } replies[REQUESTS];
    uint64_t asked; /* in a walk: the last request */
    unsigned ended;
    bool has_bitrot;
} f;

/* ---- The workers ------------------------------------------------------- */

void filejob_open(struct disk_port *port, struct profiledb *db,
                  const struct item_record *r, enum filejob_origin origin,
                  const char *leaves_path, const struct manifest *replaced,
                  filejob_checker checker, filejob_opened_cb cb, void *arg)
{
    (void)port;
    (void)db;
    (void)r;
    (void)origin;
    (void)leaves_path;
    (void)replaced;
    (void)checker;
    f.on_opened = cb;
    f.opened_arg = arg;
}

void filejob_open_download(struct disk_port *port, struct profiledb *db,
                           struct item_record *r, const struct filejob_wish *w,
                           filejob_opener opener, filejob_opened_cb cb,
                           void *arg)
{
    (void)opener;
    assert_null(f.swarm);
    assert_int_equal(f.stamping_count, 0);
    f.download = r;
    f.wish = *w;
    filejob_open(port, db, r, FILEJOB_DISK, NULL, NULL, NULL, cb, arg);
}

void filejob_wish_close(const struct filejob_wish *w)
{
    item_record_free(w->previous);
    bitfield_free(w->asked);
    free(w->others);
}

void filejob_stamp(struct disk_port *port, struct content *content,
                   const struct item_record *r, enum filejob_stamps which,
                   filejob_stamped_cb cb, void *arg)
{
    (void)port;
    (void)content;
    (void)r;
    assert_true(f.stamping_count < STAMPINGS);
    f.stampings[f.stamping_count].which = which;
    f.stampings[f.stamping_count].cb = cb;
    f.stampings[f.stamping_count].arg = arg;
    f.stamping_count++;
}

void filejob_look(struct disk_port *port, struct content *content,
                  const struct item_record *r, filejob_placed_cb cb, void *arg)
{
    (void)port;
    (void)content;
    (void)r;
    cb(arg, PLACE_HERE, "");
}

struct filejob_verify *
filejob_verify_start(struct disk_port *port, struct content *content,
                     const struct bitfield *known,
                     const struct filejob_verify_ops *ops, void *arg)
{
    (void)port;
    (void)content;
    assert_null(f.verify);
    f.known = bitfield_count(known);
    f.verify = ops;
    f.verify_arg = arg;
    return (struct filejob_verify *)&f;
}

void transfer_bitrot_record(struct transfer *t, int code, const char *why,
                            struct bitfield *good, transfer_bitrot_cb then)
{
    then(t, code, why, good);
}

bool transfer_bitrot_has(const struct transfer *t, uint32_t file,
                         const struct storage_stamp *stamp)
{
    (void)t;
    (void)file;
    (void)stamp;
    return false;
}

bool transfer_bitrot_has_any(const struct transfer *t)
{
    (void)t;
    return f.has_bitrot;
}

char *transfer_bitrot_text(const struct transfer *t, bool is_repaired)
{
    (void)t;
    (void)is_repaired;
    return NULL;
}

void filejob_verify_cancel(struct filejob_verify *v)
{
    assert_ptr_equal(v, &f);
    f.verify = NULL;
}

void filejob_forget(struct disk_port *port, struct content *content,
                    const struct item_record *r, enum filejob_removal removal,
                    struct filejob_taker taker, filejob_done_cb cb, void *arg)
{
    (void)port;
    (void)content;
    (void)r;
    (void)taker;
    f.removal = removal;
    f.on_forgotten = cb;
    f.forgotten_arg = arg;
}

static struct bitfield *pieces(uint32_t have)
{
    struct bitfield *b = bitfield_new(PIECES);

    for (uint32_t i = 0; i < have; i++) {
        bitfield_set(b, i);
    }
    return b;
}

static void end_opening(struct filejob_opened *result)
{
    struct filejob_wish *wish = mem_dup(&f.wish, sizeof *wish);
    filejob_opened_cb cb = f.on_opened;

    result->record = f.download;
    result->wish = wish;
    f.download = NULL;
    f.wish = (struct filejob_wish){0};
    f.on_opened = NULL;
    cb(f.opened_arg, result);
    item_record_free(result->record);
    filejob_wish_close(wish);
    free(wish);
}

/* The files are open, and `have` pieces are there. */
static void opened(uint32_t have, bool has_changed)
{
    struct filejob_opened result = {.verified = pieces(have),
                                    .has_changed = has_changed};

    assert_int_equal(storage_create(transfer_manifest(f.t), f.directory, "song",
                                    &result.storage, NULL),
                     0);
    end_opening(&result);
}

static void not_opened(int code)
{
    end_opening(
        &(struct filejob_opened){.err = {.code = code, .text = "no files"}});
}

static void next_stamped(int code)
{
    filejob_stamped_cb cb = f.stampings[0].cb;
    void *arg = f.stampings[0].arg;

    assert_true(f.stamping_count > 0);
    f.stamping_count--;
    memmove(f.stampings, f.stampings + 1,
            f.stamping_count * sizeof f.stampings[0]);
    cb(arg, code, code == 0 ? NULL : "no stamps",
       code == 0 ? mem_calloc(PIECES + 1, sizeof(struct storage_stamp)) : NULL);
}

static void stamped(enum filejob_stamps expected, int code)
{
    assert_int_equal(f.stampings[0].which, expected);
    next_stamped(code);
}

static void verified(uint32_t good, int code)
{
    const struct filejob_verify_ops *ops = f.verify;

    assert_non_null(ops);
    f.verify = NULL;
    ops->on_done(f.verify_arg, code, code == 0 ? NULL : "cannot be read",
                 pieces(good));
}

/* `code` 0: the transfer is gone. */
static void forgotten(int code)
{
    filejob_done_cb cb = f.on_forgotten;

    assert_non_null(cb);
    f.on_forgotten = NULL;
    cb(f.forgotten_arg, code, code == 0 ? NULL : "the disk is read-only");
}

/* ---- The group --------------------------------------------------------- */

void group_need(struct core *c, const char *name, group_ready_cb cb, void *arg)
{
    (void)c;
    assert_string_equal(name, "club");
    assert_null(f.on_group);
    f.on_group = cb;
    f.group_arg = arg;
}

void group_forget_waiter(struct core *c, const void *arg)
{
    (void)c;
    assert_ptr_equal(arg, f.group_arg);
    f.on_group = NULL;
}

/* Of a new group of the same name, when it has an id. */
static struct roster roster;

struct catalog *filelist_loaded(struct filelist *files, const char *group)
{
    (void)files, (void)group;
    return NULL;
}

struct group *group_find(struct core *c, const char *name)
{
    (void)c;
    (void)name;
    return roster.group[0] != '\0' ? (struct group *)(void *)&roster : NULL;
}

struct membership *group_membership(const struct group *g)
{
    (void)g;
    return NULL;
}

const struct roster *group_roster(const struct group *g)
{
    (void)g;
    return &roster;
}

void gossip_hear(struct gossip *s, const char *group, const char *user,
                 const struct gossip_way *way, const struct peermsg_history *h)
{
    (void)s;
    (void)way;
    (void)h;
    fail_msg("%s is not connected for %s", user, group);
}

void swarm_answer_history(struct swarm *s, uint64_t ticket,
                          const struct peermsg_history *h)
{
    (void)s;
    (void)ticket;
    (void)h;
    fail_msg("nobody has asked for the history");
}

void server_answer_history(struct server *s, const uint8_t hash[32],
                           uint64_t ticket, const struct peermsg_history *h)
{
    (void)s;
    (void)hash;
    swarm_answer_history(NULL, ticket, h);
}

void gossip_doubt(struct gossip *s, const char *group)
{
    (void)s;
    fail_msg("nobody is connected for %s", group);
}

static void admitted(int code)
{
    group_ready_cb cb = f.on_group;

    assert_non_null(cb);
    f.on_group = NULL;
    cb(f.group_arg, code, code == 0 ? NULL : "no tracker", NULL);
}

/* ---- The server and the trackers --------------------------------------- */

uint16_t server_port(const struct server *s)
{
    (void)s;
    return 1;
}

void server_set_budget(struct server *s, struct budget *b)
{
    (void)s;
    (void)b;
}

const char *server_host(const struct server *s)
{
    (void)s;
    return "";
}

void server_serve(struct server *s, struct content *c, struct membership *m)
{
    (void)s;
    (void)c;
    (void)m;
    f.is_served = true;
}

void server_expect(struct server *s, const uint8_t hash[32],
                   struct membership *m)
{
    (void)s;
    (void)hash;
    (void)m;
}

static bool is_asked_to_rest;

void server_rest(struct server *s, const uint8_t hash[32])
{
    (void)s;
    (void)hash;
    is_asked_to_rest = true;
}

void server_close_group(struct server *s, const char *group)
{
    (void)s;
    (void)group;
}

void server_set_membership(struct server *s, struct membership *m)
{
    (void)s;
    (void)m;
}

void announce_row(struct announce *a, struct index_row *row)
{
    announce_item(a, row->hash, NULL);
}

bool announce_is_unanswered(const struct announce *a, const uint8_t hash[32])
{
    (void)a;
    (void)hash;
    return false;
}

const char *announce_refusal(const struct announce *a,
                             const struct index_row *row)
{
    (void)a;
    (void)row;
    return NULL;
}

void announce_all(struct announce *a)
{
    (void)a;
}

bool swarm_is_empty(const struct swarm *s)
{
    (void)s;
    return true;
}

void server_withdraw(struct server *s, const uint8_t hash[32])
{
    (void)s;
    (void)hash;
    f.is_served = false;
}

void server_drop_user(struct server *s, const uint8_t hash[32],
                      const char *user)
{
    (void)s;
    (void)hash;
    (void)user;
}

void announce_item(struct announce *a, const uint8_t hash[32],
                   const char *event)
{
    (void)a;
    (void)hash;
    (void)event;
    f.is_announced = true;
}

void announce_leave(struct announce *a, const uint8_t hash[32])
{
    (void)a;
    (void)hash;
    f.is_announced = false;
}

void announce_hungry(struct announce *a, const uint8_t hash[32])
{
    (void)a;
    (void)hash;
}

/* ---- The swarm --------------------------------------------------------- */

static void parked(int code)
{
    f.swarm->is_parked = code != 0;
    f.swarm->setup.ops->on_parked(f.swarm->setup.arg, code, "no room");
}

struct swarm *swarm_new(const struct swarm_setup *setup)
{
    struct swarm *s = mem_calloc(1, sizeof *s);

    assert_null(f.swarm); /* one item has one swarm at a time */
    s->setup = *setup;
    f.swarm = s;
    f.swarms++;
    return s;
}

void swarm_free(struct swarm *s)
{
    if (s != NULL) {
        assert_ptr_equal(s, f.swarm);
        f.swarm = NULL;
        free(s);
    }
}

void swarm_stop(struct swarm *s)
{
    s->is_stopping = true;
}

void swarm_set_paused(struct swarm *s, bool paused)
{
    assert_false(s->is_stopping);
    s->is_paused = paused;
}

void swarm_set_sequential(struct swarm *s, bool is_sequential)
{
    s->setup.sequential = is_sequential;
}

void swarm_set_queued(struct swarm *s, bool is_queued)
{
    (void)s;
    (void)is_queued;
}

/* Nobody reads through a link here. */
void swarm_read(struct swarm *s, const void *who, uint64_t from, uint64_t end)
{
    (void)s, (void)who;
    assert_int_equal(from, end);
}

const uint8_t *swarm_next_seeder(const struct swarm *s, size_t *cursor)
{
    (void)s;
    ++*cursor;
    return NULL;
}

bool swarm_is_available(const struct swarm *s, uint32_t piece)
{
    (void)s;
    (void)piece;
    return false;
}

bool swarm_awaits_blocks(const struct swarm *s, uint32_t *rtt_ms)
{
    (void)s;
    *rtt_ms = 0;
    return false;
}

bool swarm_is_read(const struct swarm *s)
{
    (void)s;
    return false;
}

uint32_t swarm_leaves(const struct swarm *s, uint32_t piece, uint32_t block,
                      uint8_t leaves[SWARM_LEAVES][32])
{
    (void)s, (void)piece, (void)block;
    memset(leaves, 0, SWARM_LEAVES * sizeof *leaves);
    return 0;
}

void swarm_retry(struct swarm *s)
{
    assert_false(s->is_stopping);
    s->retries++;
    if (s->is_parked) {
        parked(0);
    }
}

void swarm_set_membership(struct swarm *s, struct membership *m)
{
    (void)s;
    (void)m;
}

void swarm_get_stats(const struct swarm *s, struct swarm_stats *out)
{
    (void)s;
    memset(out, 0, sizeof *out);
}

void swarm_add_incoming(struct swarm *s, struct conn *parcel,
                        const uint8_t handshake[68])
{
    (void)s;
    (void)parcel;
    (void)handshake;
}

void swarm_add_peer(struct swarm *s, const struct endpoint *p)
{
    (void)s;
    (void)p;
}

void swarm_drop_peer(struct swarm *s, const char *key)
{
    (void)s;
    (void)key;
}

void swarm_hurry(struct swarm *s)
{
    (void)s;
}

void swarm_moved(struct swarm *s)
{
    (void)s;
}

bool swarm_refuse_user(struct swarm *s, const char *user, int64_t until_ms)
{
    (void)s;
    (void)user;
    (void)until_ms;
    return false;
}

void swarm_get_peers(const struct swarm *s, struct rows *out)
{
    (void)s;
    (void)out;
}

const char *swarm_next_unreached(const struct swarm *s, size_t *cursor)
{
    (void)s;
    (void)cursor;
    return NULL;
}

const char *reach_explain(const struct reach *r, const char *group,
                          const char *key, char out[ERR_TEXT_MAX])
{
    (void)r;
    (void)group;
    (void)key;
    (void)out;
    return NULL;
}

void swarm_get_takers(const struct swarm *s, struct rows *out)
{
    (void)s;
    (void)out;
}

void swarm_get_pieces(const struct swarm *s, struct event_pieces *out)
{
    (void)s;
    (void)out;
}

/* The last piece is on the disk. */
static void loaded(void)
{
    f.swarm->is_loaded = true;
    bitfield_set_all(content_verified(f.swarm->setup.content));
    f.swarm->setup.ops->on_complete(f.swarm->setup.arg);
}

static void swarm_ended(void)
{
    assert_true(f.swarm->is_stopping);
    f.swarm->setup.ops->on_stopped(f.swarm->setup.arg);
}

/* ---- What is looked at ------------------------------------------------- */

static void read_events(void)
{
    struct event *e;

    while ((e = link_receive(f.core.link)) != NULL) {
        if (e->kind == EVENT_REPLY) {
            assert_true(e->request < REQUESTS);
            f.replies[e->request].count++;
            f.replies[e->request].code = e->code;
        }
        event_free(e);
    }
}

/* Each command is answered once. */
static void assert_answer(uint64_t request, int code)
{
    read_events();
    assert_int_equal(f.replies[request].count, 1);
    assert_int_equal(f.replies[request].code, code);
}

static void assert_waits(uint64_t request)
{
    read_events();
    assert_int_equal(f.replies[request].count, 0);
}

static void assert_state(enum transfer_state state)
{
    assert_string_equal(transfer_state_word(transfer_state(f.t)),
                        transfer_state_word(state));
    /* Intact pieces are offered during a check, and right after it. */
    if (state != TRANSFER_CHECKING && state != TRANSFER_QUEUED) {
        assert_int_equal(f.is_served, state == TRANSFER_SHARING);
    }
}

static void on_ended(struct core *c)
{
    (void)c;
    f.ended++;
}

static void on_timer(void *arg)
{
    (void)arg;
}

static int set_up(void **state)
{
    struct core *c = &f.core;

    (void)state;
    memset(&f, 0, sizeof f);
    f.directory = sample_directory();
    c->loop = loop_new();
    c->link = link_new();
    assert_int_equal(profile_open(f.directory, &c->profile, NULL), 0);
    c->index = index_new();
    transfer_pool_open(c);
    tasks_open(c);
    c->groups = map_new();
    c->state_dir = f.directory;
    c->patience = timer_new(c->loop, on_timer, NULL);
    c->tick = timer_new(c->loop, on_timer, NULL);
    c->on_ended = on_ended;
    STAILQ_INIT(&c->outbox);
    return 0;
}

static int tear_down(void **state)
{
    struct core *c = &f.core;

    (void)state;
    transfer_pool_close(c);
    index_free(c->index);
    assert_null(f.swarm);
    tasks_close(c);
    map_free(c->groups, NULL);
    timer_free(c->patience);
    timer_free(c->tick);
    profile_close(c->profile);
    link_free(c->link);
    loop_free(c->loop);
    sample_remove(f.directory);
    return 0;
}

/* Nobody owns the rows here, so the test adds and removes them. */
static struct transfer *start_transfer(struct item_record *r,
                                       enum filejob_origin origin,
                                       uint64_t request)
{
    struct index_row fields, *row;

    r->is_original = origin == FILEJOB_SHARE;
    itemrow_of(r, &fields);
    row = index_put(f.core.index, &fields);
    transfer_adopt(&f.core, row, r, origin, NULL, request);
    return row->transfer;
}

static struct transfer *find_song(void)
{
    struct index_row *row = index_named(f.core.index, "song", NULL);

    if (row != NULL && row->transfer == NULL) {
        index_remove(f.core.index, row);
        return NULL;
    }
    return row != NULL ? row->transfer : NULL;
}

static void adopt(enum filejob_origin origin, bool complete, uint64_t request)
{
    struct item_record *r = mem_calloc(1, sizeof *r);

    r->group = mem_strdup("club");
    r->name = mem_strdup("song");
    r->directory = mem_strdup(f.directory);
    r->file_name = mem_strdup("song");
    r->manifest = sample_single("song", PIECE * PIECES, PIECE);
    r->complete = complete;
    item_set_key(r);
    if (origin == FILEJOB_DISK) {
        (void)item_save(profile_db(f.core.profile), r,
                        NULL); /* or it is there still */
    }
    f.t = start_transfer(r, origin, request);
}

static void start_loading(uint64_t request)
{
    adopt(FILEJOB_DOWNLOAD, false, request);
    opened(0, false);
    admitted(0);
    assert_state(TRANSFER_LOADING);
}

static void start_sharing(void)
{
    adopt(FILEJOB_DISK, true, 0);
    opened(PIECES, false);
    admitted(0);
    assert_state(TRANSFER_SHARING);
}

/* ---- Loading ----------------------------------------------------------- */

static void transfer_loads_and_shares(void **state)
{
    (void)state;
    adopt(FILEJOB_DOWNLOAD, false, 1);
    assert_state(TRANSFER_QUEUED);
    opened(0, false);
    assert_null(f.swarm); /* not before there is a certificate */
    admitted(0);
    assert_state(TRANSFER_LOADING);
    assert_true(f.is_announced);
    assert_waits(1);
    loaded();
    assert_state(TRANSFER_LOADING); /* until its stamps are known */
    stamped(FILEJOB_STAMPS_HASHED, 0);
    assert_answer(1, 0);
    admitted(0);
    assert_state(TRANSFER_SHARING);
    assert_false(f.swarm->is_stopping); /* it serves on those it had */
    transfer_tick_all(&f.core, NULL, 0);
    assert_true(f.swarm->is_stopping); /* there are none */
    swarm_ended();
    assert_state(TRANSFER_SHARING);
    assert_true(transfer_is_complete(f.t));
}

static void transfer_order_reaches_the_swarm(void **state)
{
    (void)state;
    adopt(FILEJOB_DISK, false, 0);
    transfer_choice_in_order(f.t, 1);
    opened(0, false);
    assert_answer(1, 0);
    admitted(0);
    assert_true(f.swarm->setup.sequential);
    transfer_choice_any_order(f.t, 2);
    assert_false(f.swarm->setup.sequential);
}

static void transfer_pause_and_resume(void **state)
{
    (void)state;
    start_loading(0);
    transfer_pause(f.t, 1);
    assert_answer(1, 0);
    assert_state(TRANSFER_PAUSED);
    assert_true(f.swarm->is_paused);
    assert_false(f.is_announced);
    transfer_resume(f.t, 2);
    assert_answer(2, 0);
    assert_false(f.swarm->is_paused);
    admitted(0);
    assert_state(TRANSFER_LOADING);
    assert_true(f.is_announced);
    assert_int_equal(f.swarms, 1);
}

/* What is asked while the files are opened is answered after that. */
static void transfer_pause_while_opening(void **state)
{
    (void)state;
    adopt(FILEJOB_DISK, false, 0);
    transfer_pause(f.t, 1);
    assert_waits(1);
    opened(1, false);
    assert_answer(1, 0);
    assert_state(TRANSFER_PAUSED);
    assert_null(f.on_group);
    assert_null(f.swarm);
}

static void transfer_disk_full_and_room_again(void **state)
{
    (void)state;
    start_loading(1);
    parked(P2P_ENOSPC);
    assert_state(TRANSFER_WAITING);
    assert_waits(1); /* it goes on by itself */
    parked(0);
    assert_state(TRANSFER_LOADING);
    assert_waits(1);
}

static void transfer_room_again_while_paused(void **state)
{
    (void)state;
    start_loading(0);
    parked(P2P_ENOSPC);
    transfer_pause(f.t, 1);
    parked(0);
    assert_state(TRANSFER_PAUSED);
}

static void transfer_disk_error_and_resume(void **state)
{
    (void)state;
    start_loading(1);
    parked(P2P_EIO);
    assert_state(TRANSFER_FAILED);
    assert_answer(1, P2P_EIO);
    transfer_resume(f.t, 2);
    assert_int_equal(f.swarm->retries, 1);
    admitted(0);
    assert_state(TRANSFER_LOADING);
}

/* Without a certificate it waits, and whoever asked is told so. */
static void transfer_without_group(void **state)
{
    (void)state;
    adopt(FILEJOB_DOWNLOAD, false, 1);
    opened(0, false);
    admitted(P2P_ENOTRACKER);
    assert_answer(1, P2P_ENOTRACKER);
    assert_state(TRANSFER_WAITING);
    transfer_resume_all(&f.core);
    admitted(0);
    assert_state(TRANSFER_LOADING);
}

static void transfer_wait_canceled(void **state)
{
    (void)state;
    tasks_admit(&f.core, 1, TASK_ENGINE);
    start_loading(1);
    transfer_wait_for(f.t, &(struct transfer_ask){0}, 2);
    assert_true(tasks_cancel(&f.core, 1));
    assert_false(tasks_cancel(&f.core, 1));
    assert_answer(1, P2P_ECANCELED);
    assert_waits(2); /* and it goes on loading for the other */
    assert_state(TRANSFER_LOADING);
}

/* Who is back in the group while the old swarm ends gets a new one after it. */
static void transfer_group_left_and_joined(void **state)
{
    (void)state;
    start_loading(1);
    transfer_leave_group(&f.core, "club", "you left");
    assert_answer(1, P2P_EACCES);
    assert_state(TRANSFER_STOPPED);
    assert_true(f.swarm->is_stopping);
    transfer_resume_all(&f.core);
    assert_null(f.on_group);
    swarm_ended();
    admitted(0);
    assert_state(TRANSFER_LOADING);
    assert_int_equal(f.swarms, 2);
}

static void transfer_group_left(void **state)
{
    (void)state;
    start_loading(0);
    transfer_leave_group(&f.core, NULL, "logged out");
    swarm_ended();
    assert_null(f.on_group);
    assert_state(TRANSFER_STOPPED);
}

static void transfer_group_only_of_same_name(void **state)
{
    (void)state;
    adopt(FILEJOB_DOWNLOAD, false, 1);
    opened(0, false);
    roster.group[0] = '1';
    admitted(0);
    roster.group[0] = '\0';
    assert_answer(1, P2P_EACCES);
    assert_state(TRANSFER_WAITING);
}

/* ---- Sharing and checking ---------------------------------------------- */

static void transfer_stop_and_resume(void **state)
{
    (void)state;
    start_sharing();
    transfer_pause(f.t, 1); /* of a complete item: the same as to stop */
    assert_answer(1, 0);
    assert_state(TRANSFER_STOPPED);
    transfer_resume(f.t, 2);
    admitted(0);
    assert_state(TRANSFER_SHARING);
}

static void transfer_verify_all_good(void **state)
{
    (void)state;
    start_sharing();
    transfer_verify(f.t, 1);
    assert_state(TRANSFER_CHECKING);
    assert_true(f.is_served);
    transfer_pause(f.t, 2);
    assert_answer(2, P2P_EBUSY);
    stamped(FILEJOB_STAMPS_LOOK, 0);
    assert_int_equal(f.known, 0); /* all is hashed */
    transfer_verify(f.t, 3);      /* and once more after that */
    verified(PIECES, 0);
    assert_waits(1);
    stamped(FILEJOB_STAMPS_HASHED, 0);
    assert_answer(1, 0);
    stamped(FILEJOB_STAMPS_LOOK, 0);
    verified(PIECES, 0);
    stamped(FILEJOB_STAMPS_HASHED, 0);
    assert_answer(3, 0);
    admitted(0);
    assert_state(TRANSFER_SHARING);
}

static void transfer_verify_some_bad(void **state)
{
    (void)state;
    start_sharing();
    transfer_verify(f.t, 1);
    stamped(FILEJOB_STAMPS_LOOK, 0);
    verified(1, 0);
    assert_answer(1, P2P_EVERIFY);
    stamped(FILEJOB_STAMPS_HASHED, 0); /* the verdict is kept */
    admitted(0);
    assert_state(TRANSFER_SHARING); /* what still fits */
    assert_false(transfer_is_complete(f.t));
    assert_int_equal(transfer_pieces_have(f.t), 1);
    transfer_wait_for(f.t, &(struct transfer_ask){0}, 2);
    assert_answer(2, P2P_EVERIFY);
}

/* What did not fit last time is not hashed again. */
static void transfer_damaged_before_start(void **state)
{
    (void)state;
    adopt(FILEJOB_DISK, true, 1);
    opened(1, false);
    assert_answer(1, P2P_EVERIFY);
    admitted(0);
    assert_state(TRANSFER_SHARING);
    assert_false(transfer_is_complete(f.t));
}

/* Files that changed while nobody looked are hashed before they are offered. */
static void transfer_changed_before_start(void **state)
{
    (void)state;
    adopt(FILEJOB_DISK, true, 0);
    opened(3, true);
    assert_state(TRANSFER_CHECKING);
    assert_int_equal(f.known, 3);
    verified(PIECES, 0);
    stamped(FILEJOB_STAMPS_HASHED, 0);
    admitted(0);
    assert_state(TRANSFER_SHARING);
}

static void transfer_changed_while_sharing(void **state)
{
    (void)state;
    start_sharing();
    transfer_changed_on_disk(&f.core, transfer_hash(f.t), "it was written to");
    transfer_changed_on_disk(&f.core, transfer_hash(f.t), "it was written to");
    assert_state(TRANSFER_CHECKING);
    stamped(FILEJOB_STAMPS_LOOK, P2P_EIO);
    assert_state(TRANSFER_FAILED);
    transfer_resume(f.t, 1); /* they are back: nothing is offered unseen */
    assert_state(TRANSFER_CHECKING);
    stamped(FILEJOB_STAMPS_LOOK, 0);
    verified(PIECES, 0);
    stamped(FILEJOB_STAMPS_HASHED, 0);
    admitted(0);
    assert_state(TRANSFER_SHARING);
}

/* The server may tell of the one that was there before. */
static void transfer_changed_while_opening(void **state)
{
    (void)state;
    adopt(FILEJOB_DISK, true, 0);
    transfer_changed_on_disk(&f.core, transfer_hash(f.t), "it was written to");
    opened(PIECES, false);
    admitted(0);
    assert_state(TRANSFER_SHARING);
}

/* Its disk is unplugged, and plugged in again. */
static void transfer_away_and_back(void **state)
{
    (void)state;
    start_sharing();
    assert_true(transfer_go_away(f.t, PLACE_UNMOUNTED, "no disk"));
    assert_state(TRANSFER_FAILED);
    assert_false(f.is_served);
    assert_false(f.is_announced);
    transfer_come_back(f.t);
    opened(PIECES, false);
    admitted(0);
    assert_state(TRANSFER_SHARING);
}

/* A share or an update, of PIECES pieces, that is still being opened. */
static struct transfer *adopt_files(const char *name, bool complete,
                                    const struct sample_file *files,
                                    size_t count)
{
    struct item_record *r = mem_calloc(1, sizeof *r);

    r->group = mem_strdup("club");
    r->name = mem_strdup(name);
    r->directory = mem_strdup(f.directory);
    r->file_name = mem_strdup(name);
    r->manifest = sample_manifest(name, count > 1, PIECE, files, count);
    r->complete = complete;
    r->mode = ITEM_FOLLOW;
    (void)snprintf(r->listing.name, sizeof r->listing.name, "%s", name);
    item_set_key(r);
    f.t = start_transfer(r, complete ? FILEJOB_SHARE : FILEJOB_DOWNLOAD, 0);
    return f.t;
}

static void wait_for_file(struct transfer *t, uint32_t file, uint64_t request)
{
    struct transfer_ask ask = {
        .files = bitfield_new((uint32_t)transfer_manifest(t)->file_count)};

    (void)bitfield_set(ask.files, file);
    transfer_wait_for(t, &ask, request);
    bitfield_free(ask.files);
}

/* The next version has more files, and the wanted ones at other indices. */
static void transfer_pass_waiters_keeps_their_paths(void **state)
{
    static const struct sample_file before[] = {{"c", 2 * PIECE},
                                                {"d", 2 * PIECE}};
    static const struct sample_file after[] = {
        {"a", PIECE}, {"b", PIECE}, {"c", PIECE}, {"d", PIECE}};
    struct transfer *old, *next;

    (void)state;
    old = adopt_files("old", false, before, 2);
    opened(0, false);
    admitted(0);
    wait_for_file(old, 0, 1);
    wait_for_file(old, 1, 2);

    next = adopt_files("next", true, after, 4);
    opened(PIECES - 1, false); /* "d" was changed */
    admitted(0);
    transfer_pass_waiters(old, next);
    assert_answer(1, 0);
    assert_answer(2, P2P_EEXIST);
}

static void repair_original(struct core *c, const uint8_t hash[32],
                            uint64_t request)
{
    assert_memory_equal(hash, transfer_hash(f.t), MANIFEST_HASH);
    core_reply(c, request, 0, NULL);
}

/* `verify --repair` waits for an update, which a share then replaces. */
static void transfer_pass_waiters_keeps_their_repair(void **state)
{
    static const struct sample_file before = {"old", PIECES * PIECE};
    static const struct sample_file after = {"next", PIECES * PIECE};
    struct transfer *old, *next;

    (void)state;
    old = adopt_files("old", false, &before, 1);
    opened(0, false);
    admitted(0);
    transfer_repair(old, 1, repair_original);
    admitted(0);

    next = adopt_files("next", true, &after, 1);
    opened(PIECES, false);
    admitted(0);
    transfer_pass_waiters(old, next);
    f.has_bitrot = true;
    stamped(FILEJOB_STAMPS_LOOK, 0);
    verified(1, 0);
    assert_waits(1);
    stamped(FILEJOB_STAMPS_HASHED, 0);
    assert_answer(1, 0);
}

/* ---- The end ----------------------------------------------------------- */

static void assert_gone(void)
{
    assert_null(find_song());
    assert_false(f.is_served);
    assert_false(f.is_announced);
}

/* The files go only when nothing uses them. */
static void transfer_remove_while_loading(void **state)
{
    (void)state;
    start_loading(1);
    transfer_remove_data(f.t, false, 2, NULL);
    assert_answer(1, P2P_ECANCELED);
    assert_true(transfer_is_going(f.t));
    transfer_remove(f.t, 3);
    transfer_resume(f.t, 4);
    assert_answer(3, P2P_EBUSY);
    assert_answer(4, P2P_EBUSY);
    assert_null(f.on_forgotten);
    swarm_ended();
    assert_int_equal(f.removal, FILEJOB_REMOVE_OURS);
    assert_waits(2);
    forgotten(0);
    assert_answer(2, 0);
    assert_gone();
}

static struct transfer_locks find_held(const struct core *c,
                                       const struct index_row *row)
{
    (void)c;
    (void)row;
    return (struct transfer_locks){.is_held = true, .is_wanted = true};
}

static void ignore_change(struct core *c, const struct index_row *row)
{
    (void)c;
    (void)row;
}

/* Its storage is still that of the complete copy. */
static void transfer_remove_while_reverting(void **state)
{
    static const struct transfer_events locked = {.find_locks = find_held,
                                                  .on_changed = ignore_change};

    (void)state;
    start_sharing();
    transfer_pool_report_to(&f.core, &locked);
    transfer_yield_begin(f.t);
    transfer_update_suspend(f.t, "staging");
    transfer_remove_data(f.t, false, 1, NULL);
    assert_null(f.on_forgotten);
    transfer_pool_report_to(&f.core, NULL);
    transfer_yield_end(f.t);
    assert_waits(1);
    assert_int_equal(f.removal, FILEJOB_REMOVE_STAGING);
    forgotten(0);
    assert_answer(1, 0);
    assert_gone();
}

static void answer_for_all(void *core)
{
    assert_false(transfer_wait_opened(core, answer_for_all, core));
    core_reply(core, 3, 0, NULL);
}

static void transfer_remove_while_opening(void **state)
{
    (void)state;
    adopt(FILEJOB_DISK, false, 0);
    transfer_pause(f.t, 1);
    assert_true(transfer_wait_opened(&f.core, answer_for_all, &f.core));
    transfer_remove(f.t, 2);
    assert_answer(1, P2P_ECANCELED);
    opened(0, false);
    assert_answer(3, 0);
    assert_int_equal(f.removal, FILEJOB_REMOVE_NOTHING);
    forgotten(0);
    assert_answer(2, 0);
    assert_gone();
}

static void transfer_remove_while_checking(void **state)
{
    (void)state;
    start_sharing();
    transfer_verify(f.t, 1);
    transfer_remove(f.t, 2);
    assert_answer(1, P2P_ECANCELED);
    assert_null(f.on_forgotten); /* a worker still looks at the files */
    stamped(FILEJOB_STAMPS_LOOK, 0);
    assert_null(f.verify);
    forgotten(0);
    assert_answer(2, 0);
    assert_gone();
}

/* An original stays where it was shared from, unless it is asked for. */
static void transfer_remove_keeps_original(void **state)
{
    (void)state;
    adopt(FILEJOB_SHARE, true, 0);
    opened(PIECES, false);
    admitted(0);
    transfer_remove_data(f.t, false, 1, NULL);
    assert_int_equal(f.removal, FILEJOB_REMOVE_NOTHING);
    forgotten(0);
    assert_answer(1, 0);
    assert_gone();
}

static void transfer_remove_fails(void **state)
{
    (void)state;
    start_sharing();
    transfer_remove_data(f.t, true, 1, NULL);
    forgotten(P2P_EIO);
    assert_answer(1, P2P_EIO);
    assert_state(TRANSFER_FAILED);
    assert_false(transfer_is_going(f.t));
    transfer_remove_data(f.t, true, 2, NULL);
    forgotten(0);
    assert_answer(2, 0);
    assert_gone();
}

/* A new item that could not be made is not here; a remembered one needs the
 * user, and can only be removed. */
static void transfer_open_fails(void **state)
{
    (void)state;
    adopt(FILEJOB_DOWNLOAD, false, 1);
    transfer_pause(f.t, 2);
    not_opened(P2P_EEXIST);
    assert_answer(1, P2P_EEXIST);
    assert_answer(2, P2P_EEXIST);
    assert_gone();
    adopt(FILEJOB_DISK, true, 0);
    transfer_resume(f.t, 3);
    not_opened(P2P_ENOENT);
    assert_state(TRANSFER_FAILED);
    assert_true(transfer_is_lost(f.t));
    assert_answer(3, P2P_EIO);
    transfer_resume(f.t, 4);
    assert_answer(4, P2P_EIO);
    transfer_remove(f.t, 5);
    assert_answer(5, 0);
    assert_gone();
}

static void transfer_shut_down(void **state)
{
    (void)state;
    start_loading(1);
    f.core.is_stopping = true;
    transfer_shut_down_all(&f.core);
    assert_answer(1, P2P_ECANCELED);
    assert_false(transfer_all_are_shut(&f.core));
    swarm_ended();
    assert_true(transfer_all_are_shut(&f.core));
    assert_int_equal(f.ended, 1);
    assert_null(f.on_group);
}

/* ---- All of it, in any order ------------------------------------------- */

static uint32_t draw(uint32_t limit)
{
    static uint32_t x = 2463534242u; /* Marsaglia's xorshift: always the same */

    x ^= x << 13;
    x ^= x >> 17;
    x ^= x << 5;
    return x % limit;
}

static int luck(int code)
{
    return draw(4) == 0 ? code : 0;
}

static void ask_something(void)
{
    uint64_t request = ++f.asked;

    assert_true(request < REQUESTS);
    switch (draw(8)) {
    case 0:
    case 1:
        transfer_pause(f.t, request);
        return;
    case 2:
        transfer_verify(f.t, request);
        return;
    case 3:
        transfer_wait_for(f.t, &(struct transfer_ask){0}, request);
        return;
    case 4:
        tasks_admit(&f.core, request, TASK_ENGINE);
        transfer_wait_for(f.t, &(struct transfer_ask){0}, request);
        (void)tasks_cancel(&f.core, request);
        return;
    case 5:
        if (draw(8) == 0) {
            transfer_remove_data(f.t, draw(2) == 0, request, NULL);
            return;
        }
        __attribute__((fallthrough));
    default:
        transfer_resume(f.t, request);
    }
}

static void let_something_happen(void)
{
    switch (draw(8)) {
    case 0:
        transfer_leave_group(&f.core, "club", "you left");
        return;
    case 1:
        transfer_changed_on_disk(&f.core, transfer_hash(f.t), "written to");
        return;
    case 2:
        if (transfer_is_lost(f.t)) {
            transfer_come_back(f.t);
        } else {
            (void)transfer_go_away(f.t, PLACE_UNMOUNTED, "no disk");
        }
        return;
    case 3:
        transfer_tick_all(&f.core, NULL, 0);
        return;
    default:
        transfer_resume_all(&f.core);
    }
}

static void answer_as_swarm(int code)
{
    if (f.swarm == NULL) {
        return;
    }
    if (!f.swarm->is_loaded && !f.swarm->is_parked && draw(2) == 0) {
        loaded(); /* perhaps a worker gave the last name after swarm_stop() */
    } else if (f.swarm->is_stopping) {
        swarm_ended();
    } else if (!f.swarm->is_loaded && f.swarm->is_parked != (code != 0)) {
        parked(code);
    }
}

/* One of those who work for the transfer is done; `code` is what may happen to
 * it. */
static void answer_something(int code)
{
    switch (draw(6)) {
    case 0:
        if (f.on_opened != NULL && code != 0) {
            not_opened(P2P_ENOENT);
        } else if (f.on_opened != NULL) {
            opened(draw(PIECES), draw(2) == 0);
        }
        return;
    case 1:
        if (f.stamping_count > 0) {
            next_stamped(code);
        }
        return;
    case 2:
        if (f.verify != NULL) {
            verified(code == 0 ? PIECES : draw(PIECES), luck(code));
        }
        return;
    case 3:
        if (f.on_group != NULL) {
            admitted(code);
        }
        return;
    case 4:
        if (f.on_forgotten != NULL) {
            forgotten(code);
        }
        return;
    default:
        answer_as_swarm(code);
    }
}

/* The table of moves asserts that nobody forgot one of them, the fakes that no
 * swarm is used after its end. */
static void transfer_in_any_order(void **state)
{
    static const int codes[] = {P2P_ENOSPC, P2P_EIO};

    (void)state;
    for (unsigned life = 0; life < 100; life++) {
        adopt(draw(2) == 0 ? FILEJOB_DISK : FILEJOB_DOWNLOAD, draw(2) == 0, 0);
        for (unsigned i = 0; i < 500 && f.t != NULL; i++) {
            if (draw(4) == 0) {
                ask_something();
            } else if (draw(4) == 0) {
                let_something_happen();
            } else {
                answer_something(luck(codes[draw(2)]));
            }
            f.t = find_song();
            if (f.t != NULL) {
                assert_state(transfer_state(f.t));
            }
            read_events();
        }
        if (f.t != NULL) {
            transfer_remove(f.t, ++f.asked);
        }
        for (unsigned i = 0; i < 1000; i++) {
            answer_something(0);
        }
        if (find_song() != NULL) {
            f.t = find_song();
            transfer_remove(f.t, ++f.asked);
            for (unsigned i = 0; i < 1000; i++) {
                answer_something(0);
            }
        }
        assert_gone();
        assert_null(f.swarm);
        read_events();
        for (uint64_t i = 1; i <= f.asked; i++) {
            assert_int_equal(f.replies[i].count, 1);
        }
    }
}

int main(void)
{
    log_set_level(LOG_LEVEL_ERROR);
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(transfer_loads_and_shares),
        TEST(transfer_order_reaches_the_swarm),
        TEST(transfer_pause_and_resume),
        TEST(transfer_pause_while_opening),
        TEST(transfer_disk_full_and_room_again),
        TEST(transfer_room_again_while_paused),
        TEST(transfer_disk_error_and_resume),
        TEST(transfer_without_group),
        TEST(transfer_wait_canceled),
        TEST(transfer_group_left_and_joined),
        TEST(transfer_group_left),
        TEST(transfer_group_only_of_same_name),
        TEST(transfer_stop_and_resume),
        TEST(transfer_verify_all_good),
        TEST(transfer_verify_some_bad),
        TEST(transfer_damaged_before_start),
        TEST(transfer_changed_before_start),
        TEST(transfer_changed_while_sharing),
        TEST(transfer_changed_while_opening),
        TEST(transfer_away_and_back),
        TEST(transfer_pass_waiters_keeps_their_repair),
        TEST(transfer_pass_waiters_keeps_their_paths),
        TEST(transfer_remove_while_loading),
        TEST(transfer_remove_while_reverting),
        TEST(transfer_remove_while_opening),
        TEST(transfer_remove_while_checking),
        TEST(transfer_remove_keeps_original),
        TEST(transfer_remove_fails),
        TEST(transfer_open_fails),
        TEST(transfer_shut_down),
        TEST(transfer_in_any_order),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
