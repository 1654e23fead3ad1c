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

#include "engine/command/sharecmd.h"
#include "engine/core/inflight.h"
#include "engine/disk/disk.h"
#include "engine/group/group.h"
#include "engine/index/index.h"
#include "engine/mirror/mirrors.h"
#include "engine/store/storage_stamp.h"
#include "engine/transfer/filelist.h"
#include "engine/transfer/publication.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_pool.h"
#include "engine/transfer/transfer_view.h"
#include "lib/corelab.h"
#include "lib/sample.h"
#include "msgq/command.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* A real directory that is watched; what is shared from it is played here: the
 * group, the orders to sharecmd, and the transfers that come of them. */

enum { ORDERS = 8 };

struct transfer {
    char name[64];
    uint8_t hash[MANIFEST_HASH];
    struct storage_stamp stamp;
    bool is_origin;
};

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

const struct listing *transfer_listing(const struct transfer *t)
{
    (void)t;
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

bool sharecmd_cancel(struct core *c, uint64_t request)
{
    (void)c;
    orders[request - 1].on_end(orders[request - 1].arg, P2P_ECANCELED, "");
    return true;
}

struct transfer *transfer_find_hash(struct core *c, const uint8_t hash[32])
{
    return transfer_of(c, index_get(c->index, hash));
}

struct transfer *transfer_of(struct core *c, struct index_row *row)
{
    (void)c;
    return row != NULL ? row->transfer : NULL;
}

void transfer_remove(struct transfer *t, bool delete_data, uint64_t request)
{
    (void)request;
    assert_false(delete_data);
    index_remove(lab.core.index, index_get(lab.core.index, t->hash));
    free(t);
}

void transfer_set_origin(struct transfer *t, bool is_origin)
{
    t->is_origin = is_origin;
}

void transfer_resume(struct transfer *t, uint64_t request)
{
    (void)t;
    (void)request;
}

void transfer_stop(struct transfer *t, uint64_t request)
{
    (void)t;
    (void)request;
}

const char *transfer_directory(const struct transfer *t)
{
    (void)t;
    return top;
}

const char *transfer_file_name(const struct transfer *t)
{
    return t->name;
}

const char *transfer_name(const struct transfer *t)
{
    return t->name;
}

const char *transfer_group(const struct transfer *t)
{
    (void)t;
    return club;
}

const uint8_t *transfer_hash(const struct transfer *t)
{
    return t->hash;
}

const struct storage_stamp *transfer_stamps(const struct transfer *t)
{
    return &t->stamp;
}

bool transfer_is_complete(const struct transfer *t)
{
    return transfer_was_complete(t);
}

bool transfer_was_complete(const struct transfer *t)
{
    (void)t;
    return true;
}

bool transfer_is_going(const struct transfer *t)
{
    (void)t;
    return false;
}

bool transfer_is_of_other_group(const struct transfer *t)
{
    (void)t;
    return false;
}

bool transfer_is_lost(const struct transfer *t)
{
    (void)t;
    return false;
}

enum transfer_state transfer_state(const struct transfer *t)
{
    (void)t;
    return TRANSFER_SHARING;
}

static void write_file(const char *name, uint64_t size)
{
    sample_write(top, name, size);
}

/* Order `n` is done: the file as it is now is an item. */
static void shared(unsigned n)
{
    struct transfer *t = mem_calloc(1, sizeof *t);
    struct index_row row = {.group = club,
                            .group_id = "",
                            .by = "",
                            .name = t->name,
                            .publisher = "",
                            .directory = top,
                            .file_name = t->name};
    char *path = mem_printf("%s/%s", top, orders[n].name);
    struct stat status;

    assert_int_equal(stat(path, &status), 0);
    storage_make_stamp(&status, &t->stamp);
    (void)snprintf(t->name, sizeof t->name, "%s", orders[n].name);
    t->hash[0] = (uint8_t)(n + 1);
    memcpy(row.hash, t->hash, sizeof row.hash);
    index_set_transfer(lab.core.index, index_put(lab.core.index, &row), t);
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
    size_t cursor = 0;
    struct transfer *t;

    (void)state;
    mirrors_free(lab.core.mirrors);
    disk_port_free(lab.core.port);
    while ((t = index_next_transfer(lab.core.index, &cursor)) != NULL) {
        free(t);
    }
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
    assert_false(mirrors_unpublished(lab.core.mirrors, hash));
    transfer_remove(transfer_find_hash(&lab.core, hash), false, 0);
    write_file("b", 20);
    run();
    assert_int_equal(order_count, 2);
    assert_string_equal(orders[1].name, "b");
    shared(1);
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
    inflight_begin(lab.core.inflight, 2);
    serve(2);
    corelab_assert_waits(&lab, 2);
    core_abandon(&lab.core, 2, NULL);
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
        TEST(mirrors_end_by_command),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
