/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/transfer/glimpse.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/removal.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_files.h"
#include "engine/peers/member/endpoint.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/transfer/announce.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* A new version is listed a moment before its author announces it. */
enum { ASK_AGAIN_MS = 500 };

struct glimpse {
    struct core *core;
    char *group, *directory;
    struct manifest *m;
    uint32_t first, count;
    struct bitfield *files; /* in place of those; or NULL */
    uint8_t
        peer_id[CORE_PEER_ID]; /* its own, or it is a twin of the download */
    struct storage *storage;   /* the caller's; or NULL: a scratch */
    struct bitfield *verified; /* of that, until `content` takes it */
    struct content *content;
    struct endpoint holders[GLIMPSE_HOLDERS];
    size_t holder_count;
    struct err err;
    struct swarm *swarm;
    struct timer *timer;
    uint64_t bytes;  /* that had come at the last look */
    bool is_waiting; /* for a worker or the tracker */
    bool is_decided, is_ended, has_asked_again;
    glimpse_cb cb;
    void *arg;
};

/* ---- The end ------------------------------------------------------------ */

static void glimpse_free(void *arg)
{
    struct glimpse *g = arg;

    content_unref(g->content);
    storage_unref(g->storage);
    bitfield_free(g->verified);
    bitfield_free(g->files);
    manifest_free(g->m);
    free(g->directory);
    free(g->group);
    free(g);
}

static void delete_work(void *arg)
{
    removal_delete_scratch(((struct glimpse *)arg)->directory);
}

static void delete_scratch(void *arg)
{
    struct glimpse *g = arg;
    struct core *c = g->core;

    swarm_free(g->swarm);
    timer_free(g->timer);
    disk_submit(c->port, &(struct disk_job){.work = delete_work,
                                            .done = glimpse_free,
                                            .drop = glimpse_free,
                                            .arg = g,
                                            .class = DISK_NORMAL});
    core_ask_ended(c);
}

void glimpse_end(struct glimpse *g)
{
    if (g == NULL) {
        return;
    }
    g->is_decided = true;
    g->is_ended = true;
    timer_stop(g->timer);
    if (g->swarm != NULL) {
        swarm_stop(g->swarm);
    } else if (!g->is_waiting) {
        delete_scratch(g);
    }
}

void glimpse_clean_up(const char *state_dir)
{
    char *path = mem_printf(GLIMPSE_SCRATCH, state_dir);

    removal_delete_scratch(path);
    free(path);
}

/* ---- Loading ------------------------------------------------------------ */

/* It is told in the next turn: a swarm cannot be stopped inside its own call.
 */
static void decide(void *arg, int code, const char *why)
{
    struct glimpse *g = arg;

    if (!g->is_decided) {
        g->is_decided = true;
        g->err.code = code;
        snprintf(g->err.text, sizeof g->err.text, "%s",
                 why != NULL ? why : err_text(code));
        timer_start(g->timer, 0);
    }
}

static void on_complete(void *arg)
{
    decide(arg, 0, "");
}

static void locate(struct glimpse *g);

static void on_timer(void *arg)
{
    struct glimpse *g = arg;
    struct swarm_stats stats;

    if (g->is_decided) {
        g->cb(g->arg, g->err.code, g->err.text, g->content);
        return;
    }
    if (g->swarm == NULL) {
        locate(g);
        return;
    }
    swarm_get_stats(g->swarm, &stats);
    if (stats.total_down == g->bytes) {
        decide(g, P2P_ETIMEDOUT,
               stats.reason == SWARM_REASON_OWN_PAUSE
                   ? _("your downloads are paused")
                   : _("no seeder is sending it now; try again later"));
    } else {
        g->bytes = stats.total_down;
        timer_start(g->timer, GLIMPSE_SILENT_MS);
    }
}

static void load(struct glimpse *g, struct membership *m, json_t *peers)
{
    static const struct swarm_ops ops = {.on_complete = on_complete,
                                         .on_parked = decide,
                                         .on_stopped = delete_scratch};
    struct core *c = g->core;
    struct endpoint p;

    g->swarm = swarm_new(&(struct swarm_setup){
        .loop = c->loop,
        .port = c->port,
        .throttle = c->throttle,
        .content = g->content,
        .membership = m,
        .load = true,
        .sequential = !content_is_private(g->content),
        .reserve = content_is_private(g->content) ? c->reserve : 0,
        .dialer = c->dialer,
        .peer_id = g->peer_id,
        .ops = &ops,
        .arg = g,
    });
    for (size_t i = 0; i < g->holder_count; i++) {
        swarm_add_peer(g->swarm, &g->holders[i]);
    }
    for (size_t i = 0; i < json_array_size(peers); i++) {
        if (announce_read_peer(c->announce, json_array_get(peers, i), &p)) {
            swarm_add_peer(g->swarm, &p);
        }
    }
    if (g->storage == NULL) {
        timer_start(g->timer, GLIMPSE_SILENT_MS);
    }
}

const struct bitfield *glimpse_progress(const struct glimpse *g,
                                        struct swarm_stats *stats)
{
    if (g->swarm == NULL) {
        return NULL;
    }
    swarm_get_stats(g->swarm, stats);
    return content_verified(g->content);
}

struct event_progress glimpse_measure(const struct glimpse *g)
{
    struct event_progress p = {.phase = TRANSFER_LOADING, .eta = -1};
    struct swarm_stats stats;
    const struct bitfield *verified = glimpse_progress(g, &stats);
    const struct storage *s;
    uint32_t wanted;

    if (verified == NULL) {
        return p;
    }
    s = content_storage(g->content);
    wanted = g->m->piece_count - bitfield_count(s->skipped);
    p.total = p.done = s->wanted_bytes;
    if (bitfield_count(verified) < wanted) {
        p.done = p.total / wanted * bitfield_count(verified);
    }
    p.peers = stats.peers;
    p.rate = stats.rate_down;
    p.eta = p.rate > 0 ? (int64_t)((p.total - p.done) / p.rate) : -1;
    return p;
}

void glimpse_set_holders(struct glimpse *g, const struct endpoint *holders,
                         size_t count)
{
    memcpy(g->holders, holders, count * sizeof *holders);
    g->holder_count = count;
    for (size_t i = 0; g->swarm != NULL && i < count; i++) {
        swarm_add_peer(g->swarm, &holders[i]);
        swarm_hurry(g->swarm);
    }
}

void glimpse_set_membership(struct glimpse *g, struct membership *m)
{
    if (g->swarm != NULL && strcmp(g->group, membership_group(m)) == 0) {
        swarm_set_membership(g->swarm, m);
    }
}

static void on_located(void *arg, int code, const char *text, json_t *result)
{
    struct glimpse *g = arg;
    struct group *group = group_find(g->core, g->group);
    json_t *peers = json_object_get(result, "peers");

    g->is_waiting = false;
    if (g->is_ended) {
        delete_scratch(g);
    } else if (code == P2P_ENOENT && route_is_read_only(g->core, g->group)) {
        /* The item was shared among the members only. */
        decide(g, P2P_ENOMAJORITY, err_text(P2P_ENOMAJORITY));
    } else if (code != 0) {
        decide(g, code, text);
    } else if (group == NULL || group_membership(group) == NULL) {
        decide(g, P2P_EACCES, _("you are not in its group"));
    } else if (json_array_size(peers) + g->holder_count > 0) {
        load(g, group_membership(group), peers);
    } else if (g->has_asked_again) {
        decide(g, P2P_EAGAIN, _("nobody online has it; try again later"));
    } else {
        g->has_asked_again = true;
        timer_start(g->timer, ASK_AGAIN_MS);
    }
}

static void locate(struct glimpse *g)
{
    char hash[2 * MANIFEST_HASH + 1];

    g->is_waiting = true;
    hex_encode(g->m->hash, MANIFEST_HASH, hash);
    route_call(
        g->core, g->group, "swarm.locate",
        json_pack("{s:s,s:I}", "hash", hash, "piece", (json_int_t)g->first),
        on_located, g);
}

/* ---- The beginning ------------------------------------------------------ */

static void want_files(struct storage *s, const struct bitfield *files)
{
    for (uint32_t i = 0; files != NULL && i < s->m->file_count; i++) {
        if (bitfield_test(files, i)) {
            choice_put_pieces(&s->m->files[i], s->skipped, false);
            s->wanted_bytes += s->m->files[i].size;
        }
    }
}

static void make_work(void *arg)
{
    struct glimpse *g = arg;
    struct content_setup setup = {.state_dir = g->directory,
                                  .is_private =
                                      g->files != NULL || g->storage != NULL,
                                  .group = g->group};
    char *place = item_file(g->directory, g->m->hash, "data");

    if (g->storage != NULL) {
        if (item_make_directory(g->directory, g->m, &g->err) == 0) {
            setup.storage = storage_ref(g->storage);
        }
    } else if (storage_create_scratch(g->m, place, g->first, g->count,
                                      &setup.storage, &g->err) == 0) {
        want_files(setup.storage, g->files);
        g->verified = bitfield_new(g->m->piece_count);
    }
    if (setup.storage != NULL) {
        setup.manifest = manifest_ref(g->m);
        setup.verified = g->verified;
        g->verified = NULL;
        g->content = content_new(&setup);
    }
    free(place);
}

static void make_done(void *arg)
{
    struct glimpse *g = arg;
    struct err e = g->err;

    if (g->content == NULL || g->is_ended || g->holder_count > 0) {
        on_located(g, e.code, e.text, NULL);
    } else {
        locate(g);
    }
}

static struct glimpse *glimpse_new(struct core *c, const char *group,
                                   const struct manifest *m, glimpse_cb cb,
                                   void *arg)
{
    struct glimpse *g = mem_alloc(sizeof *g);
    char id[ENDPOINT_ID];

    *g = (struct glimpse){.core = c,
                          .group = mem_strdup(group),
                          .m = manifest_ref(m),
                          .timer = timer_new(c->loop, on_timer, g),
                          .is_waiting = true,
                          .cb = cb,
                          .arg = arg};
    memcpy(g->peer_id, c->peer_id, CORE_PEER_ID);
    random_fill(g->peer_id + CORE_PEER_ID / 2, CORE_PEER_ID / 2);
    endpoint_id(g->peer_id, id);
    g->directory = mem_printf(GLIMPSE_SCRATCH "/%s", c->state_dir, id);
    return g;
}

static struct glimpse *begin(struct glimpse *g)
{
    g->core->asks++;
    core_stir(g->core);
    core_touch_status(g->core);
    disk_submit(g->core->port, &(struct disk_job){.work = make_work,
                                                  .done = make_done,
                                                  .drop = glimpse_free,
                                                  .arg = g,
                                                  .class = DISK_NORMAL});
    return g;
}

struct glimpse *glimpse_start(struct core *c, const char *group,
                              const struct manifest *m, uint32_t first,
                              uint32_t count, glimpse_cb cb, void *arg)
{
    struct glimpse *g = glimpse_new(c, group, m, cb, arg);

    g->first = first;
    g->count = count;
    return begin(g);
}

struct glimpse *glimpse_start_files(struct core *c, const char *group,
                                    const struct manifest *m,
                                    const struct bitfield *files, glimpse_cb cb,
                                    void *arg)
{
    struct glimpse *g = glimpse_new(c, group, m, cb, arg);

    g->files = choice_copy(files);
    return begin(g);
}

struct glimpse *glimpse_start_into(struct core *c, const char *group,
                                   struct storage *s,
                                   const struct bitfield *verified,
                                   glimpse_cb cb, void *arg)
{
    struct glimpse *g = glimpse_new(c, group, s->m, cb, arg);

    g->storage = storage_ref(s);
    g->verified = choice_copy(verified);
    bitfield_subtract(g->verified, storage_skipped(s));
    return begin(g);
}
