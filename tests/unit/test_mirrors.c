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
#include <sys/stat.h>
#include <unistd.h>

#include "engine/core/state/task.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/store/itemrow.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/mirror_parts.h"
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/mirror/share_resume.h"
#include "engine/sync/mirror/watches.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/path_check/path_mark.h"
#include "engine/sync/share/sharecmd.h"
#include "engine/sync/share/upkeep.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/share/publication.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_wait.h"
#include "lib/corelab.h"
#include "lib/sample.h"
#include "msgq/command.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* A real directory that is watched; what is shared from it is played here: the
 * group, the orders to sharecmd, and the rows that come of them. */

enum { ORDERS = 80 };

static struct corelab lab;
static struct disk *disk;
static char *top; /* the directory */
static char club[] = "club";

static struct {
    char name[64];
    void (*on_end)(void *arg, int code, const char *text);
    void *arg;
    bool replaces;
} orders[ORDERS];
static unsigned order_count;
static int admission; /* code of group_need() */

/* ---- What is played ---------------------------------------------------- */

void group_need(struct core *c, const char *name, group_ready_cb cb, void *arg)
{
    (void)c;
    assert_string_equal(name, club);
    cb(arg, admission, admission == 0 ? NULL : "no", NULL);
}

void group_forget_waiter(struct core *c, const void *arg)
{
    (void)c;
    (void)arg;
}

void filelist_ask(struct filelist *f, const char *group, const char *name,
                  filelist_cb cb, void *arg)
{
    (void)f;
    (void)name;
    assert_string_equal(group, club);
    cb(arg, P2P_ENOTRACKER, "away", NULL);
}

bool filelist_is_current(struct filelist *f, const char *group)
{
    (void)f;
    (void)group;
    return false;
}

struct catalog *filelist_catalog(struct filelist *f, const char *group)
{
    (void)f;
    fail_msg("the list of %s is never current", group);
    return NULL;
}

void upkeep_look(struct upkeep *u, const char *group)
{
    (void)u;
    (void)group;
}

void upkeep_wait(struct upkeep *u, void (*cb)(void *arg), void *arg)
{
    (void)u;
    cb(arg);
}

bool route_is_open(const struct core *c, const char *group)
{
    (void)c;
    (void)group;
    return true;
}

void filelist_forget(struct filelist *f, const void *arg)
{
    (void)f;
    (void)arg;
}

static struct publication {
    const struct publication_ops *ops;
    void *arg;
} withdrawal;

int publication_check(struct core *c, const char *group, struct err *e)
{
    (void)c;
    (void)group;
    (void)e;
    return 0;
}

struct publication *
publication_start(struct core *c, enum publication_kind kind, const char *group,
                  const struct listing *l, const struct publication_ops *ops,
                  void *arg, struct err *e)
{
    (void)l;
    (void)e;
    assert_int_equal(kind, PUBLICATION_WITHDRAW);
    assert_string_equal(group, club);
    withdrawal = (struct publication){ops, arg};
    loop_stop(c->loop);
    return &withdrawal;
}

void publication_cancel(struct publication *p)
{
    p->ops = NULL;
}

struct group *group_find(struct core *c, const char *name)
{
    (void)c;
    (void)name;
    return NULL;
}

const struct roster *group_roster(const struct group *g)
{
    (void)g;
    return NULL;
}

uint64_t sharecmd_order(struct core *c, const struct sharecmd_order *order)
{
    assert_true(order_count < ORDERS);
    assert_string_equal(order->top, top);
    (void)snprintf(orders[order_count].name, sizeof orders[0].name, "%s",
                   order->name);
    orders[order_count].on_end = order->on_end;
    orders[order_count].arg = order->arg;
    orders[order_count].replaces = order->replaces != NULL;
    order_count++;
    loop_stop(c->loop);
    return order_count;
}

struct watches *watches_new(struct core *c)
{
    (void)c;
    return NULL;
}

#define UNUSED_PART(name, type) \
    void name(struct type *all) \
    {                           \
        (void)all;              \
    }
UNUSED_PART(watches_free, watches)
UNUSED_PART(watches_load, watches)
UNUSED_PART(watches_wake, watches)
UNUSED_PART(share_resume_run, mirrors)

void watches_group_lost(struct watches *all, const char *group)
{
    (void)all;
    (void)group;
}

bool sharecmd_cancel(struct core *c, uint64_t request)
{
    (void)c;
    orders[request - 1].on_end(orders[request - 1].arg, P2P_ECANCELED, "");
    return true;
}

/* Only real shares take a lock. */
void local_copies_lock(struct core *c, struct copylock *l,
                       struct copylock_target target,
                       void (*on_held)(void *arg), void *arg)
{
    (void)c, (void)l, (void)target, (void)on_held, (void)arg;
    fail();
}

void local_copies_lock_for_share(struct core *c, struct copylock *l,
                                 struct copylock_target target)
{
    (void)c, (void)l, (void)target;
    fail();
}

void local_copies_unlock(struct copylock *l)
{
    (void)l;
    fail();
}

const struct copylock *local_copies_lock_holder(const struct core *c,
                                                const uint8_t copy[INDEX_HASH],
                                                unsigned scope)
{
    (void)c, (void)copy, (void)scope;
    fail();
    return NULL;
}

const struct copylock *local_copies_find_writer(struct core *c,
                                                const uint8_t copy[INDEX_HASH],
                                                uint64_t request)
{
    (void)c, (void)copy, (void)request;
    fail();
    return NULL;
}

bool local_copies_is_lock_wanted(const struct core *c,
                                 const uint8_t copy[INDEX_HASH], unsigned scope)
{
    (void)c, (void)copy, (void)scope;
    fail();
    return false;
}

void local_copies_forget(struct core *c, struct index_row *row,
                         uint64_t request)
{
    (void)request;
    index_remove(c->index, row);
}

bool transfer_row_listing(struct core *c, const struct index_row *row,
                          struct listing *out)
{
    (void)c;
    indexrow_listing(row, out);
    return true;
}

struct manifest *transfer_read_manifest(struct core *c,
                                        const struct index_row *row)
{
    (void)c;
    (void)row;
    return NULL;
}

void local_copies_set_running(struct core *c, struct index_row *row,
                              bool is_running)
{
    (void)c;
    row->is_paused = !is_running;
}

struct transfer *transfer_of(struct core *c, struct index_row *row)
{
    (void)c;
    return row != NULL ? row->transfer : NULL;
}

void transfer_reply_row(struct transfer *t, uint64_t request)
{
    (void)t;
    (void)request;
    fail_msg("no test here accepts a decayed file");
}

bool transfer_is_going(const struct transfer *t)
{
    (void)t;
    return false;
}

const struct catalog_file *original_newer(struct core *c,
                                          const struct index_row *row)
{
    (void)c;
    (void)row;
    return NULL;
}

void local_copies_set_served(struct index_row *row, bool is_served)
{
    row->is_served = is_served;
}

bool path_mark_away(struct core *c, struct index_row *row,
                    enum place_state state, const char *why)
{
    (void)state;
    (void)why;
    row->is_away = true;
    loop_stop(c->loop);
    return true;
}

void path_mark_back(struct core *c, struct index_row *row)
{
    if (row->is_away) {
        row->is_away = false;
        loop_stop(c->loop);
    }
}

static void write_file(const char *name, uint64_t size)
{
    sample_write(top, name, size);
}

/* Order `n` is done: the file as it is now is an item. */
static void shared(unsigned n)
{
    char *path = mem_printf("%s/%s", top, orders[n].name);
    struct index_row row = {.hash = {(uint8_t)(n + 1)},
                            .group = club,
                            .group_id = "",
                            .by = "",
                            .name = orders[n].name,
                            .publisher = "",
                            .directory = top,
                            .file_name = orders[n].name,
                            .state = INDEX_COMPLETE,
                            .is_original = true};
    struct storage_stamp stamp;
    struct stat status;

    assert_int_equal(stat(path, &status), 0);
    storage_make_stamp(&status, &stamp);
    row.size = stamp.size;
    row.stamp = (struct index_stamp){stamp.mtime_ns, stamp.ctime_ns,
                                     stamp.inode, stamp.device};
    (void)index_put(lab.core.index, &row);
    free(path);
    orders[n].on_end(orders[n].arg, 0, NULL);
}

/* Until something is ordered, or withdrawn. */
static void run(void)
{
    loop_run(lab.core.loop, "test");
}

static int set_up(void **state)
{
    (void)state;
    order_count = 0;
    admission = 0;
    corelab_init(&lab);
    disk = disk_new(1);
    lab.core.port = disk_port_new(disk, lab.core.loop);
    lab.core.mirrors = mirrors_new(&lab.core);
    top = sample_directory();
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    mirrors_free(lab.core.mirrors);
    disk_port_free(lab.core.port);
    corelab_close(&lab);
    disk_free(disk);
    sample_remove(top);
    return 0;
}

static void serve(uint64_t request)
{
    const struct command command = {
        .request = request, .group = club, .path = top};

    mirrors_command(&lab.core, &command);
}

/* One file, which is shared now. */
static void serve_one(void)
{
    write_file("a", 10);
    serve(1);
    run();
    shared(0);
    corelab_assert_reply(&lab, 1, 0);
}

/* ---- The directory and the group --------------------------------------- */

static void mirror_shares_all_files(void **state)
{
    (void)state;
    write_file("a", 10);
    write_file("b", 20);
    serve(1);
    run();
    if (order_count < 2) {
        run();
    }
    assert_int_equal(order_count, 2);
    shared(0);
    corelab_assert_waits(&lab, 1);
    shared(1);
    corelab_assert_reply(&lab, 1, 0);
}

static void mirror_follows_new_and_changed(void **state)
{
    (void)state;
    serve_one();
    write_file("b", 20);
    run();
    assert_string_equal(orders[1].name, "b");
    assert_false(orders[1].replaces);
    shared(1);
    write_file("a", 30);
    run();
    assert_string_equal(orders[2].name, "a");
    assert_true(orders[2].replaces);
    shared(2);
}

static void mirror_withdraws_deleted(void **state)
{
    char *path = mem_printf("%s/a", top);

    (void)state;
    serve_one();
    assert_int_equal(unlink(path), 0);
    run();
    withdrawal.ops->on_done(withdrawal.arg, 0, NULL);
    assert_int_equal(index_count(lab.core.index, NULL), 0);
    free(path);
}

/* Somebody took it out of the group: it does not come back by itself. */
static void mirror_leaves_out_unpublished(void **state)
{
    uint8_t hash[MANIFEST_HASH] = {1};

    (void)state;
    serve_one();
    assert_false(mirrors_unpublished(lab.core.mirrors, hash, false));
    index_remove(lab.core.index, index_get(lab.core.index, hash));
    write_file("b", 20);
    run();
    assert_int_equal(order_count, 2);
    assert_string_equal(orders[1].name, "b");
    shared(1);
}

static void mirror_waits_for_missing_top(void **state)
{
    const uint8_t hash[MANIFEST_HASH] = {1};
    char *elsewhere = mem_printf("%s.moved", top);

    (void)state;
    serve_one();
    withdrawal.ops = NULL;
    assert_int_equal(rename(top, elsewhere), 0);
    run();
    assert_true(index_get(lab.core.index, hash)->is_away);
    assert_int_equal(rename(elsewhere, top), 0);
    run();
    assert_false(index_get(lab.core.index, hash)->is_away);
    assert_null(withdrawal.ops);
    assert_int_equal(order_count, 1);
    free(elsewhere);
}

/* After the first refusal no further file is hashed, and all are tried again.
 */
static void mirror_stops_at_quota(void **state)
{
    (void)state;
    for (unsigned i = 0; i < MIRROR_PARALLEL_SMALL + 2; i++) {
        char name[16];

        (void)snprintf(name, sizeof name, "%u", i);
        write_file(name, 10);
    }
    serve(1);
    run();
    orders[0].on_end(orders[0].arg, P2P_EFULL, "quota");
    for (unsigned i = 1; i < MIRROR_PARALLEL_SMALL; i++) {
        shared(i);
    }
    assert_int_equal(order_count, MIRROR_PARALLEL_SMALL);
    corelab_assert_reply(&lab, 1, 0);
    serve(2);
    run();
    assert_int_equal(order_count, MIRROR_PARALLEL_SMALL + 3);
}

/* The second order has made its row already when the first ends. */
static void mirror_fills_the_index(void **state)
{
    struct index_row row = {.group = "other",
                            .group_id = "",
                            .by = "",
                            .name = "x",
                            .publisher = "",
                            .directory = "/",
                            .file_name = "x"};
    char name[16];

    (void)state;
    for (unsigned i = 1; i <= INDEX_ROWS_MAX - MIRROR_PARALLEL_SMALL - 1; i++) {
        memcpy(row.hash + 1, &i, sizeof i);
        (void)index_put(lab.core.index, &row);
    }
    for (unsigned i = 0; i <= MIRROR_PARALLEL_SMALL; i++) {
        (void)snprintf(name, sizeof name, "%u", i);
        write_file(name, 10);
    }
    serve(1);
    run();
    memset(row.hash, 0, sizeof row.hash);
    row.hash[0] = 2; /* as in shared() */
    row.name = orders[1].name;
    (void)index_put(lab.core.index, &row);
    for (unsigned i = 0; i < order_count; i++) {
        shared(i);
    }
    assert_int_equal(index_count(lab.core.index, NULL), INDEX_ROWS_MAX);
    run(); /* ends at once: the last order has stopped the loop */
}

/* ---- Who may ----------------------------------------------------------- */

static void mirrors_refused_by_group(void **state)
{
    (void)state;
    admission = P2P_EACCES;
    serve(1);
    corelab_assert_reply(&lab, 1, P2P_EACCES);
    admission = 0;
    mirrors_session_ready(lab.core.mirrors); /* it was forgotten */
    assert_int_equal(order_count, 0);
    tasks_admit(&lab.core, 2, TASK_ENGINE);
    serve(2);
    corelab_assert_waits(&lab, 2);
    assert_true(tasks_cancel(&lab.core, 2));
    corelab_assert_reply(&lab, 2, P2P_ECANCELED);
}

static void mirrors_end_with_login(void **state)
{
    (void)state;
    write_file("a", 10);
    serve(1);
    run();
    mirrors_user_changed(lab.core.mirrors);
    corelab_assert_reply(&lab, 1, P2P_ECANCELED);
    mirrors_session_ready(lab.core.mirrors); /* the same user again */
    run();
    assert_int_equal(order_count, 2);
    shared(1);
}

static void mirrors_end_by_command(void **state)
{
    const struct command end = {.request = 2, .group = club, .path = top};
    const struct command again = {.request = 3, .group = club, .path = top};

    (void)state;
    serve_one();
    mirrors_end_command(&lab.core, &end);
    corelab_assert_reply(&lab, 2, 0);
    assert_int_equal(index_count(lab.core.index, NULL), 1); /* only stopped */
    mirrors_end_command(&lab.core, &again);
    corelab_assert_reply(&lab, 3, P2P_ENOENT);
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(mirror_shares_all_files),  TEST(mirror_follows_new_and_changed),
        TEST(mirror_withdraws_deleted), TEST(mirror_leaves_out_unpublished),
        TEST(mirrors_refused_by_group), TEST(mirrors_end_with_login),
        TEST(mirrors_end_by_command),   TEST(mirror_waits_for_missing_top),
        TEST(mirror_stops_at_quota),    TEST(mirror_fills_the_index),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
