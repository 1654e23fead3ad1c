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

#include "engine/core/state/task.h"
#include "engine/front/command/repair.h"
#include "engine/local/disk/disk.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/peers/server/server.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/share/upkeep.h"
#include "lib/itemlab.h"
#include "lib/sample.h"
#include "msgq/link.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { LOOK_MS = 10, LOOKS = 6000 };

struct corelab lab;

static void on_ended(struct core *c)
{
    (void)c;
}

int itemlab_set_up(void **state)
{
    static const struct announce_ops no_announces;
    static const struct server_ops ops;
    struct core *c = &lab.core;
    struct server_setup server = {.host = "127.0.0.1", .ops = &ops};

    (void)state;
    corelab_init(&lab);
    club_open();
    c->download_dir = lab.directory;
    c->on_ended = on_ended;
    c->disk = disk_new(1);
    c->port = disk_port_new(c->disk, c->loop);
    c->shares = map_new();
    c->files = filelist_new(c);
    transfer_pool_open(c);
    local_copies_open(c);
    c->upkeep = upkeep_new(c);
    c->announce = announce_new(c, &no_announces, NULL);
    server.loop = c->loop;
    server.disk = c->disk;
    server.peer_id = c->peer_id;
    return server_new(&server, &c->server, NULL);
}

int itemlab_tear_down(void **state)
{
    struct core *c = &lab.core;

    (void)state;
    itemlab_settle();
    assert_true(LIST_EMPTY(&c->publications));
    upkeep_free(c->upkeep);
    filelist_free(c->files);
    announce_free(c->announce);
    server_free(c->server);
    disk_port_free(c->port);
    disk_free(c->disk);
    map_free(c->shares, NULL);
    transfer_pool_close(c);
    local_copies_close(c);
    core_forget_front(&c->fronts[0]);
    club_close();
    corelab_close(&lab);
    return 0;
}

static void stop_loop(void *arg)
{
    loop_stop(arg);
}

static void run_a_little(unsigned look)
{
    struct timer *t = timer_new(lab.core.loop, stop_loop, lab.core.loop);

    assert_true(look < LOOKS);
    timer_start(t, LOOK_MS);
    loop_run(lab.core.loop, "test");
    timer_free(t);
}

void itemlab_settle(void)
{
    for (unsigned i = 0; disk_pending(lab.core.port) + lab.core.asks > 0; i++) {
        run_a_little(i);
    }
}

void itemlab_await_tasks(void)
{
    for (unsigned i = 0; tasks_next(&lab.core, NULL, NULL) != NULL; i++) {
        run_a_little(i);
    }
}

void itemlab_await_flag(const bool *flag)
{
    for (unsigned i = 0; !*flag; i++) {
        run_a_little(i);
    }
}

void itemlab_await_call(void)
{
    for (unsigned i = 0; lab.call_count == 0; i++) {
        run_a_little(i);
    }
}

struct event *itemlab_event(enum event_kind kind, bool waits)
{
    for (unsigned i = 0;; i++) {
        struct event *e = link_receive(lab.core.link);

        if (e != NULL ? e->kind == kind : !waits) {
            return e;
        }
        if (e == NULL) {
            run_a_little(i);
        }
        event_free(e);
    }
}

void itemlab_list(const struct listing *files, size_t count)
{
    json_t *rows = json_array();

    for (size_t i = 0; i < count; i++) {
        json_array_append_new(rows, club_row(files[i]));
    }
    corelab_answer(&lab, "item.list", 0,
                   json_pack("{s:i,s:o}", "revision", 1, "items", rows));
    itemlab_settle();
}

struct transfer *itemlab_hold(struct listing l)
{
    struct item_record *r = mem_calloc(1, sizeof *r);

    sample_write(the_club.directory, l.hash, l.size);
    r->group = mem_strdup("club");
    r->name = mem_strdup(l.name);
    r->directory = mem_strdup(the_club.directory);
    r->file_name = mem_strdup(l.hash);
    r->listing = l;
    memcpy(r->publisher, roster_find(the_club.history->roster, l.by)->card.name,
           sizeof r->publisher);
    r->is_paused = true;
    r->complete = true;
    r->manifest = sample_single(l.name, l.size, CLUB_PIECE);
    r->stamps = mem_calloc(1, sizeof *r->stamps);
    local_copies_add_original(&lab.core, r, NULL, 0);
    itemlab_settle();
    return transfer_find_listed(&lab.core, &l);
}

const char *itemlab_asked(const char *method, const char *key)
{
    return json_string_value(
        json_object_get(corelab_call(&lab, method)->params, key));
}

void repair_start(struct core *c, const uint8_t hash[32], uint64_t request)
{
    (void)c;
    (void)hash;
    (void)request;
    fail_msg("no original is repaired here");
}
