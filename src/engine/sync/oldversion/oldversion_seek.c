/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/oldversion/oldversion_seek.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/peers/member/membership.h"
#include "engine/peers/swarm/swarm.h"
#include "engine/sync/oldversion/oldversion_poll.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_stage.h"
#include "engine/sync/transfer/transfer_view.h"
#include "engine/sync/transfer/transfer_why.h"
#include "msgq/status.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    FIRST_MS = 1500, /* initial delay, to let the tracker's peers come first */
    NEXT_MS = 1000,
};

struct oldversion_seek {
    struct core *core;
    struct map *due; /* set of the hashes of queued downloads */
    size_t cursor;
    struct timer *timer;
    struct oldversion_poll *poll;
    uint8_t hash[MANIFEST_HASH];
    uint64_t whole; /* serial of the complete version suggested; 0: none yet */
};

static struct transfer *download_of(const struct oldversion_seek *s)
{
    struct transfer *t = transfer_live(s->core, s->hash);

    return t != NULL && t->swarm != NULL && transfer_is_in(t, STAGE_LOADING)
               ? t
               : NULL;
}

static void advise(struct oldversion_seek *s, struct transfer *t,
                   const char *user, const struct listing *l)
{
    const struct group *g = group_find_id(s->core, l->group);
    char hash[LISTING_HASH_SHORT + 1], *item, *command;
    bool is_mine;

    if (g == NULL || l->serial <= s->whole ||
        !listing_is_by_author(l, group_roster(g)) || !listing_is_signed(l)) {
        return;
    }
    s->whole = l->serial;
    is_mine = strcmp(l->by, membership_own_user_id(group_membership(g))) == 0;
    item = transfer_row_operand(
        s->core, filelist_loaded(s->core->files, group_name(g)), t->row);
    (void)snprintf(hash, sizeof hash, "%.*s", LISTING_HASH_SHORT, l->hash);
    command = status_inline(
        is_mine ? status_command("get", group_name(g), item, "--version", hash,
                                 NULL)
                : status_command("revert", group_name(g), item, hash, NULL));
    free(t->stall.advice);
    t->stall.advice =
        mem_printf(is_mine ? _("%s has a complete earlier version: %s")
                           : _("if the rest is lost, its author can go back to "
                               "what %s has: %s"),
                   user, command);
    free(command);
    free(item);
}

static bool has_missing(const struct transfer *t, json_t *offered)
{
    const struct manifest *m = t->record->manifest;
    struct bitfield *files = bitfield_new((uint32_t)m->file_count);
    uint32_t i = oldversion_msg_read_files(offered, files)
                     ? bitfield_next_set(files, 0)
                     : BITFIELD_NONE;

    while (i != BITFIELD_NONE &&
           choice_is_whole(&m->files[i], content_verified(t->content))) {
        i = bitfield_next_set(files, i + 1);
    }
    bitfield_free(files);
    return i != BITFIELD_NONE;
}

static void on_answer(void *seek, const struct oldversion_poll_answer *a)
{
    struct oldversion_seek *s = seek;
    struct transfer *t = download_of(s);
    struct version whole;
    json_t *o;

    if (t == NULL || a->size == 0) {
        return;
    }
    o = json_loadb((const char *)a->data, a->size, 0, NULL);
    if (oldversion_msg_read_version(json_object_get(o, "whole"),
                                    &t->record->listing, &whole) &&
        whole.listing.serial < t->record->listing.serial) {
        advise(s, t, a->user, &whole.listing);
    }
    if (has_missing(t, json_object_get(o, "files"))) {
        struct endpoint holder = *a->from;

        holder.has_all = true; /* like a seeder, it will not dial us */
        transfer_add_peer(t, &holder);
    }
    core_stir(s->core);
    json_decref(o);
}

static void on_done(void *seek)
{
    struct oldversion_seek *s = seek;
    struct transfer *t = download_of(s);

    if (t != NULL && s->whole == 0) {
        mem_set_string(&t->stall.advice, NULL);
    }
    oldversion_poll_free(s->poll);
    s->poll = NULL;
    timer_start(s->timer, NEXT_MS);
}

static void poll_if_alone(struct oldversion_seek *s)
{
    const struct transfer *t = download_of(s);
    struct swarm_stats stats = {0};

    if (t != NULL) {
        swarm_get_stats(t->swarm, &stats);
    }
    if (t != NULL && transfer_why_is_alone(&stats)) {
        s->whole = 0;
        s->poll = oldversion_poll_start(&(struct oldversion_poll_setup){
            .core = s->core,
            .newest = &t->record->listing,
            .query = oldversion_msg_query_of(OLDVERSION_MSG_OPEN,
                                             &t->record->listing),
            .on_answer = on_answer,
            .on_done = on_done,
            .arg = s});
    }
}

static void on_timer(void *seek)
{
    struct oldversion_seek *s = seek;
    const void *key;

    while (s->poll == NULL && map_count(s->due) > 0) {
        if (map_next(s->due, &s->cursor, &key, NULL) == NULL) {
            s->cursor = 0;
        } else {
            memcpy(s->hash, key, sizeof s->hash);
            (void)map_remove(s->due, s->hash, sizeof s->hash);
            poll_if_alone(s);
        }
    }
}

void oldversion_seek_add(struct oldversion_seek *s, const uint8_t hash[32])
{
    const struct transfer *t = transfer_live(s->core, hash);

    if (t != NULL && t->swarm != NULL && t->record->manifest->has_base) {
        (void)map_put(s->due, hash, MANIFEST_HASH, s);
        if (!timer_is_running(s->timer)) {
            timer_start(s->timer, FIRST_MS);
        }
    }
}

struct oldversion_seek *oldversion_seek_new(struct core *c)
{
    struct oldversion_seek *s = mem_calloc(1, sizeof *s);

    s->core = c;
    s->due = map_new();
    s->timer = timer_new(c->loop, on_timer, s);
    return s;
}

void oldversion_seek_free(struct oldversion_seek *s)
{
    if (s != NULL) {
        oldversion_poll_free(s->poll);
        timer_free(s->timer);
        map_free(s->due, NULL);
        free(s);
    }
}
