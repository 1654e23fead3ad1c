/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/destination.h"

#include <stdlib.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/disk.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/place.h"
#include "engine/sync/local_copies/item_queue.h"
#include "net/loop.h"
#include "util/map.h"
#include "util/mem.h"

struct target_look {
    struct destination *target; /* a reference; the worker reads its path */
    struct profiledb *db;
    int64_t begun_ms;
    struct err mount;
};

struct destination *destination_get(struct destinations *all,
                                    const char *directory)
{
    struct destination *t = map_get_text(all->by_directory, directory);

    if (t == NULL) {
        t = mem_calloc(1, sizeof *t);
        t->all = all;
        t->directory = mem_strdup(directory);
        t->looked_ms = -1;
        map_put_text(all->by_directory, directory, t);
    }
    t->refs++;
    return t;
}

void destination_unref(struct destination *t)
{
    if (--t->refs == 0) {
        map_remove_text(t->all->by_directory, t->directory);
        free(t->directory);
        free(t);
    }
}

static void look_work(void *arg)
{
    struct target_look *l = arg;

    if (place_check_mounted(l->db, l->target->directory, &l->mount) == 0) {
        /* Remember the mount point, to notice if the disk is unplugged. */
        place_note(l->db, l->target->directory);
    }
}

static void look_free(void *arg)
{
    struct target_look *l = arg;

    destination_unref(l->target);
    free(l);
}

static void look_done(void *arg)
{
    struct target_look *l = arg;
    struct destination *t = l->target;

    if (t->mount.code != l->mount.code) {
        t->all->on_changed(t->all->core);
    }
    t->is_looking = false;
    t->looked_ms = l->begun_ms;
    t->mount = l->mount;
    item_queue_wake(t->all->items, NULL, ENDS_WITH_DESTINATION);
    look_free(l);
}

bool destination_was_checked(const struct destination *t, int64_t since_ms)
{
    return t->looked_ms >= 0 && t->looked_ms >= since_ms;
}

bool destination_is_fresh(struct destination *t, int64_t since_ms)
{
    struct core *c = t->all->core;
    struct target_look *l;

    if (destination_was_checked(t, since_ms)) {
        return true;
    }
    if (!t->is_looking) {
        t->is_looking = true;
        t->refs++;
        l = mem_calloc(1, sizeof *l);
        l->target = t;
        l->db = profile_db(c->profile);
        l->begun_ms = loop_now_ms(c->loop);
        disk_submit(c->port, &(struct disk_job){.work = look_work,
                                                .done = look_done,
                                                .drop = look_free,
                                                .arg = l,
                                                .class = DISK_NORMAL});
    }
    return false;
}
