/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/scan/share.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/lock_table.h"
#include "engine/sync/path_check/path_look.h"
#include "engine/sync/share/sharecmd.h"
#include "engine/sync/share/upkeep.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_receipt.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "lib/club.h"
#include "lib/corelab.h"
#include "lib/sample.h"
#include "msgq/command.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* What becomes of a file until it is a transfer. The tracker is played by
 * corelab; hashing, groups and transfers by this file. */

enum { OLD = 100, NEW = 200 /* bytes: other content, another item */ };

static struct corelab lab;

static char club[] = "club", path[] = "/there/song";

static struct {
    const struct share_ops *ops; /* NULL: nothing is hashed */
    void *arg;
    bool is_canceled;
} hashing;

/* The transfer that is here. */
static struct {
    bool is_here, is_restamped;
    uint64_t answers; /* this request */
} here;

/* What an order was told. */
static struct {
    unsigned count;
    int code;
} ended;

/* ---- What is played ---------------------------------------------------- */

struct share *share_start(const struct share_setup *setup)
{
    if (setup->parent == NULL) { /* else it is that of the first result */
        assert_string_equal(setup->root_pem, "root");
    }
    free(setup->downloads);
    hashing.ops = setup->ops;
    hashing.arg = setup->arg;
    return (struct share *)(void *)&hashing;
}

void share_cancel(struct share *s)
{
    assert_ptr_equal(s, &hashing);
    hashing.is_canceled = true;
}

void __wrap_disk_submit(struct disk_port *port, const struct disk_job *job);
void __wrap_disk_submit(struct disk_port *port, const struct disk_job *job)
{
    (void)port;
    job->work(job->arg);
    job->done(job->arg);
}

/* `size` 0: it failed. */
static void hashed(uint64_t size, int code)
{
    const struct share_ops *ops = hashing.ops;
    struct manifest *m = size > 0 ? sample_single("song", size, 65536) : NULL;

    assert_non_null(ops);
    hashing.ops = NULL;
    ops->on_done(hashing.arg, code, code == 0 ? NULL : "why", m,
                 size > 0 ? mem_calloc(1, sizeof(struct storage_stamp)) : NULL);
}

/* What the group has. */
static struct listing listed;

void filelist_ask(struct filelist *f, const char *group, const char *name,
                  filelist_cb cb, void *arg)
{
    assert_string_equal(name, "song");
    cb(arg, 0, NULL, filelist_catalog(f, group));
}

struct catalog *filelist_catalog(struct filelist *f, const char *group)
{
    (void)f;
    assert_string_equal(group, club);
    return club_catalog(listed);
}

const struct serials *filelist_seen(struct filelist *f, const char *group)
{
    return catalog_seen(filelist_catalog(f, group));
}

void filelist_note(struct filelist *f, const char *group,
                   const struct listing *l, bool is_withdrawn)
{
    (void)f;
    (void)group;
    assert_int_equal(l->size, is_withdrawn ? OLD : NEW);
}

bool filelist_has_neighbours(struct filelist *f, const char *group)
{
    (void)f;
    (void)group;
    return false;
}

struct catalog *filelist_loaded(struct filelist *f, const char *group)
{
    return filelist_catalog(f, group);
}

bool filelist_is_current(struct filelist *f, const char *group)
{
    (void)f;
    (void)group;
    return true;
}

void upkeep_look(struct upkeep *u, const char *group)
{
    (void)u;
    (void)group;
}

bool filelist_seek(struct filelist *f, const char *group, int code)
{
    (void)code;
    return filelist_has_neighbours(f, group);
}

bool transfer_read_first(struct core *c, const struct index_row *row,
                         void (*cb)(void *arg), void *arg)
{
    (void)c, (void)row, (void)cb, (void)arg;
    return false;
}

struct manifest *transfer_read_manifest(struct core *c,
                                        const struct index_row *row)
{
    (void)c;
    return row->transfer != NULL
               ? manifest_ref(transfer_manifest(row->transfer))
               : NULL;
}

const struct manifest *transfer_manifest(const struct transfer *t)
{
    static struct manifest *old;

    (void)t;
    old = old != NULL ? old : sample_single("song", OLD, 65536);
    return old;
}

const char *transfer_name(const struct transfer *t)
{
    (void)t;
    return "song";
}

void transfer_receipt_set_report(struct transfer *t,
                                 const struct receipt_report *report)
{
    (void)t;
    (void)report;
    fail_msg("a single file has no report");
}

bool transfer_is_withdrawn(const struct transfer *t)
{
    (void)t;
    return false;
}

void filelist_ask_known(struct filelist *f, const char *group, const char *name,
                        filelist_cb cb, void *arg)
{
    filelist_ask(f, group, name, cb, arg);
}

bool filelist_is_withdrawing(struct filelist *f, const char *group,
                             const char *hash)
{
    (void)f, (void)group, (void)hash;
    return false;
}

void filelist_forget(struct filelist *f, const void *arg)
{
    (void)f;
    (void)arg;
}

const struct listing *transfer_listing(const struct transfer *t)
{
    (void)t;
    return &listed;
}

void transfer_set_listing(struct transfer *t, const struct listing *l,
                          const char *publisher)
{
    (void)t;
    assert_true(listing_is_signed(l));
    assert_string_equal(publisher, "anna");
}

bool transfer_is_being_stored(const struct transfer *t)
{
    (void)t;
    return false;
}

bool transfer_is_being_created(const struct transfer *t)
{
    (void)t;
    return false;
}

static struct copylocks *locks; /* which nobody takes */

static bool yield(struct core *c, const struct copylock *l)
{
    (void)c;
    (void)l;
    return true;
}

static void resume(struct core *c, const struct copylock *l)
{
    (void)c;
    (void)l;
}

static const struct copylocks_ops lock_ops = {.yield = yield, .resume = resume};

void local_copies_lock(struct core *c, struct copylock *l,
                       struct copylock_target target,
                       void (*on_held)(void *arg), void *arg)
{
    (void)c;
    copylock_take(locks, l, target, on_held, arg);
}

void local_copies_lock_for_share(struct core *c, struct copylock *l,
                                 struct copylock_target target)
{
    (void)c;
    copylock_share(locks, l, target);
}

void local_copies_unlock(struct copylock *l)
{
    copylock_release(l);
}

const struct copylock *local_copies_lock_holder(const struct core *c,
                                                const uint8_t copy[INDEX_HASH],
                                                unsigned scope)
{
    (void)c;
    return copylocks_holder(locks, copy, scope);
}

const struct copylock *local_copies_find_writer(struct core *c,
                                                const uint8_t copy[INDEX_HASH],
                                                uint64_t request)
{
    (void)c;
    return copylocks_find_writer(locks, copy, request);
}

void transfer_pass_waiters(struct transfer *t, struct transfer *next)
{
    (void)t;
    (void)next;
}

bool transfer_is_going(const struct transfer *t)
{
    (void)t;
    return false;
}

bool transfer_is_lost(const struct transfer *t)
{
    (void)t;
    return false;
}

bool transfer_is_opening(const struct transfer *t)
{
    (void)t;
    return false;
}

bool transfer_is_locked(const struct transfer *t)
{
    (void)t;
    return false;
}

const char *transfer_directory(const struct transfer *t)
{
    (void)t;
    return "/there";
}

const char *transfer_file_name(const struct transfer *t)
{
    (void)t;
    return "song";
}

void local_copies_resume_copy(struct transfer *t, uint64_t request)
{
    (void)t;
    here.answers = request;
}

static void put_row(const uint8_t hash[MANIFEST_HASH], enum index_state state)
{
    struct index_row row = {.group = club,
                            .group_id = listed.group,
                            .by = listed.by,
                            .name = "song",
                            .publisher = "anna",
                            .directory = "/there",
                            .file_name = "song",
                            .size = OLD,
                            .have = 1,
                            .state = (uint8_t)state};

    memcpy(row.hash, hash, sizeof row.hash);
    index_put(lab.core.index, &row)->transfer =
        (struct transfer *)(void *)&here;
    here.is_here = true;
}

bool transfer_must_wait(struct core *c, struct index_row *row)
{
    (void)c;
    (void)row;
    return false;
}

void transfer_when_open(struct core *c, struct index_row *row,
                        void (*cb)(void *arg), void *arg)
{
    (void)c;
    (void)row;
    cb(arg);
}

struct transfer *transfer_of(struct core *c, struct index_row *row)
{
    (void)c;
    return row->transfer;
}

void transfer_when_stored(struct transfer *t, void (*cb)(void *arg), void *arg)
{
    (void)t;
    cb(arg);
}

struct transfer *transfer_live(const struct core *c, const uint8_t hash[32])
{
    return index_get(c->index, hash)->transfer;
}

struct index_row *transfer_row_named(struct core *c, const char *group,
                                     const char *name)
{
    (void)c;
    (void)group;
    (void)name;
    return NULL;
}

int transfer_row_choose(struct core *c, const char *group, const char *name,
                        struct index_row **out, struct err *e)
{
    (void)c, (void)group, (void)name, (void)e;
    *out = NULL;
    return P2P_ENOENT;
}

bool transfer_row_listing(struct core *c, const struct index_row *row,
                          struct listing *out)
{
    (void)c, (void)row, (void)out;
    fail_msg("the tracker answers in these tests");
    return false;
}

struct copy_traffic copy_traffic(const struct index_row *row)
{
    (void)row;
    return (struct copy_traffic){0};
}

bool copy_is_unreadable(const struct index_row *row)
{
    (void)row;
    return false;
}

enum transfer_state transfer_state(const struct transfer *t)
{
    (void)t;
    return TRANSFER_SHARING;
}

void local_copies_forget(struct core *c, struct index_row *row,
                         uint64_t request)
{
    (void)request;
    row->transfer = NULL;
    index_remove(c->index, row);
    here.is_here = false;
}

static void forget_all(void)
{
    struct index_row *row;
    size_t cursor = 0;

    while ((row = index_next(lab.core.index, NULL, &cursor)) != NULL) {
        local_copies_forget(&lab.core, row, 0);
    }
}

void path_look(struct core *c, struct index_row *row, path_look_cb cb,
               void *arg)
{
    (void)c;
    (void)row;
    cb(arg, PATH_HERE, NULL);
}

void local_copies_set_served(struct index_row *row, bool is_served)
{
    row->is_served = is_served;
}

bool local_copies_clear_path(struct core *c, const struct listing *l,
                             const char *directory, const char *name)
{
    (void)c, (void)l, (void)directory, (void)name;
    return true;
}

bool local_copies_move(struct core *c, struct index_row *row,
                       const struct copy_location *at)
{
    (void)c;
    assert_string_equal(row->directory, at->directory);
    assert_string_equal(row->file_name, at->name);
    assert_non_null(at->stamps);
    here.is_restamped = true;
    return true;
}

void transfer_set_served(struct transfer *t, bool is_served)
{
    (void)t;
    assert_true(is_served);
}

void local_copies_add_original(struct core *c, struct item_record *r,
                               const char *leaves_path, uint64_t request)
{
    static struct item_record *last; /* the caller still reads its hash */

    (void)c;
    assert_non_null(leaves_path);
    assert_true(r->complete);
    assert_true(listing_is_signed(&r->listing));
    assert_string_equal(r->directory, "/there");
    assert_string_equal(r->file_name, "song");
    here.answers = request;
    put_row(r->manifest->hash, INDEX_COMPLETE);
    item_record_free(last);
    last = r;
}

static int set_up(void **state)
{
    (void)state;
    memset(&hashing, 0, sizeof hashing);
    memset(&here, 0, sizeof here);
    memset(&ended, 0, sizeof ended);
    corelab_init(&lab);
    club_open();
    listed = club_listing(the_club.anna, "song", OLD);
    lab.core.shares = map_new();
    locks = copylocks_new(&lab.core, &lock_ops);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    assert_int_equal(map_count(lab.core.shares), 0);
    map_free(lab.core.shares, NULL);
    forget_all();
    club_close();
    copylocks_free(locks);
    corelab_close(&lab);
    return 0;
}

static void hash_of(uint64_t size, uint8_t hash[MANIFEST_HASH])
{
    struct manifest *m = sample_single("song", size, 65536);

    memcpy(hash, m->hash, MANIFEST_HASH);
    manifest_free(m);
}

static void be_here(uint64_t size, bool is_complete)
{
    uint8_t hash[MANIFEST_HASH];

    hash_of(size, hash);
    put_row(hash, is_complete ? INDEX_COMPLETE : INDEX_INCOMPLETE);
}

static void share(void)
{
    const struct command command = {.request = 1, .group = club, .path = path};

    sharecmd_run(&lab.core, &command, NULL, NULL);
}

/* ---- Commands ---------------------------------------------------------- */

static void share_publishes_and_serves(void **state)
{
    (void)state;
    share();
    hashed(NEW, 0);
    assert_false(here.is_here);
    corelab_answer(&lab, "item.publish", 0, NULL);
    assert_true(here.is_here);
    assert_int_equal(here.answers, 1);
    corelab_assert_waits(&lab, 1); /* the transfer answers */
}

static void share_what_cannot_be_read(void **state)
{
    (void)state;
    share();
    hashed(0, P2P_EIO);
    corelab_assert_reply(&lab, 1, P2P_EIO);
    assert_int_equal(lab.call_count, 0);
}

/* The name is taken: by the same content, or by another one. */
static void share_what_is_published(void **state)
{
    (void)state;
    share();
    hashed(NEW, 0);
    listed = club_listing(the_club.bob, "song", NEW);
    corelab_answer(&lab, "item.publish", P2P_EEXIST, NULL);
    assert_int_equal(here.answers, 1);
    forget_all();
    share();
    hashed(NEW, 0);
    listed = club_listing(the_club.anna, "song", OLD);
    corelab_answer(&lab, "item.publish", P2P_EEXIST, NULL);
    corelab_answer(&lab, "item.get", P2P_ENOENT, NULL); /* for the reason */
    corelab_assert_reply(&lab, 1, P2P_EEXIST);
    assert_false(here.is_here);
}

static void share_what_is_here(void **state)
{
    (void)state;
    be_here(NEW, true);
    share();
    hashed(NEW, 0);
    corelab_answer(&lab, "item.publish", 0, NULL);
    assert_int_equal(here.answers, 1); /* it goes on */
    be_here(NEW, false);
    share();
    assert_null(hashing.ops); /* it stops the download first */
    corelab_run(&lab);
    hashed(NEW, 0);
    corelab_answer(&lab, "item.publish", 0, NULL);
    corelab_assert_reply(&lab, 1, P2P_EEXIST);
}

/* A row has the escaped name of its item, which a renamed copy does not bear.
 */
static void share_stops_download_of_another_name(void **state)
{
    const struct index_row row = {.group = club,
                                  .group_id = listed.group,
                                  .by = listed.by,
                                  .name = "song%2E",
                                  .publisher = "anna",
                                  .directory = "/there",
                                  .file_name = "song",
                                  .state = INDEX_INCOMPLETE};

    (void)state;
    index_put(lab.core.index, &row)->transfer =
        (struct transfer *)(void *)&here;
    share();
    assert_null(hashing.ops);
    corelab_run(&lab);
    hashed(0, P2P_EIO);
    corelab_assert_reply(&lab, 1, P2P_EIO);
}

static void share_canceled(void **state)
{
    (void)state;
    share();
    assert_true(sharecmd_cancel(&lab.core, 1));
    assert_true(hashing.is_canceled);
    corelab_assert_waits(&lab, 1); /* until the workers have let go */
    hashed(0, P2P_ECANCELED);
    corelab_assert_reply(&lab, 1, P2P_ECANCELED);
    assert_false(sharecmd_cancel(&lab.core, 1));
}

static void share_ends_with_what_it_needs(void **state)
{
    const struct {
        struct task_scope gone;
        int code;
    } losses[] = {{{.need = TASK_LOGIN}, P2P_ENOTLOGIN},
                  {{.need = TASK_GROUP, .group = club}, P2P_EACCES},
                  {{.need = TASK_ENGINE}, P2P_ECANCELED}};

    (void)state;
    for (size_t i = 0; i < sizeof losses / sizeof *losses; i++) {
        tasks_admit(&lab.core, 1, TASK_LOGIN | TASK_GROUP | TASK_FRONT);
        share();
        assert_false(tasks_end(
            &lab.core, (struct task_scope){.need = TASK_FRONT, .request = 2}));
        assert_true(tasks_end(&lab.core, losses[i].gone));
        assert_true(hashing.is_canceled);
        hashed(0, P2P_ECANCELED);
        corelab_assert_reply(&lab, 1, losses[i].code);
        assert_int_equal(lab.call_count, 0);
        hashing.is_canceled = false;
        lab.replies[1].count = 0;
    }
}

static void share_canceled_while_publishing(void **state)
{
    (void)state;
    share();
    hashed(NEW, 0);
    assert_true(sharecmd_cancel(&lab.core, 1));
    corelab_assert_reply(&lab, 1, P2P_ECANCELED);
    corelab_answer(&lab, "item.publish", 0, NULL); /* nobody hears it */
    assert_false(here.is_here);
}

/* ---- Orders of a directory that is served ------------------------------ */

static void on_end(void *arg, int code, const char *text)
{
    (void)arg;
    (void)text;
    ended.count++;
    ended.code = code;
}

/* `old` (bytes, 0: none) is the item that the file was before. */
static void order(uint64_t old)
{
    uint8_t hash[MANIFEST_HASH];
    struct sharecmd_order o = {.group = club,
                               .path = path,
                               .top = "/there",
                               .name = "song",
                               .on_end = on_end};

    if (old > 0) {
        hash_of(old, hash);
        o.replaces = hash;
    }
    assert_true(sharecmd_order(&lab.core, &o) > 0);
    if (old > 0) {
        hashing.ops->on_base(hashing.arg, transfer_manifest(NULL), NULL);
    }
}

static void assert_ended(int code)
{
    assert_int_equal(ended.count, 1);
    assert_int_equal(ended.code, code);
}

/* The old item stays until the new one is stored. */
static void order_replaces_item(void **state)
{
    uint8_t hash[MANIFEST_HASH];

    (void)state;
    hash_of(NEW, hash);
    be_here(OLD, true);
    order(OLD);
    hashed(NEW, 0);
    assert_true(here.is_here);
    corelab_answer(&lab, "item.publish", 0, NULL);
    assert_int_equal(index_count(lab.core.index, NULL), 1);
    assert_non_null(index_get(lab.core.index, hash));
    assert_ended(0);
}

static void order_of_touched_file(void **state)
{
    (void)state;
    be_here(OLD, true);
    order(OLD);
    hashed(OLD, 0);
    assert_true(here.is_restamped);
    assert_int_equal(lab.call_count, 0);
    assert_ended(0);
}

/* After a power cut the group may hold what we published and never noted. */
static void order_follows_left_over(void **state)
{
    struct manifest *m = sample_single("song", OLD, CLUB_PIECE);
    char *info = base64_encode(m->info, m->info_size);

    (void)state;
    order(0);
    hashed(NEW, 0);
    listed = club_listing(the_club.anna, "song", OLD);
    corelab_answer(&lab, "item.publish", P2P_EEXIST, NULL);
    corelab_answer(&lab, "swarm.peers", 0,
                   json_pack("{s:[{s:s}]}", "peers", "user", "bob"));
    corelab_answer(&lab, "item.get", 0, json_pack("{s:s}", "info", info));
    hashed(NEW, 0);
    corelab_answer(&lab, "item.publish", 0, NULL);
    assert_ended(0);
    free(info);
    manifest_free(m);
}

/* Another computer of ours shares it: nobody takes it away from there. */
static void order_leaves_other_computer(void **state)
{
    (void)state;
    order(0);
    hashed(NEW, 0);
    listed = club_listing(the_club.anna, "song", OLD);
    corelab_answer(&lab, "item.publish", P2P_EEXIST, NULL);
    corelab_answer(&lab, "swarm.peers", 0,
                   json_pack("{s:[{s:s}]}", "peers", "user", "anna"));
    assert_int_equal(lab.call_count, 0);
    assert_ended(P2P_EEXIST);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(share_publishes_and_serves),
        TEST(share_what_cannot_be_read),
        TEST(share_what_is_published),
        TEST(share_what_is_here),
        TEST(share_stops_download_of_another_name),
        TEST(share_canceled),
        TEST(share_ends_with_what_it_needs),
        TEST(share_canceled_while_publishing),
        TEST(order_replaces_item),
        TEST(order_of_touched_file),
        TEST(order_follows_left_over),
        TEST(order_leaves_other_computer),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
