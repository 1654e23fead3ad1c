/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/upkeep.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/serials.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/share/publication.h"
#include "engine/sync/transfer/copy_describe.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    UPKEEP_PAUSE_MS = 10,
    UPKEEP_RETURN_MS = 500, /* gathers the items of one disk */
};

/* One write under way. */
struct upkeep_step {
    struct upkeep_group *group;
    struct publication *publication; /* NULL: the step is free */
    enum publication_kind kind;
    struct listing listing;
};

/* A pass asks for the list, then goes through all that it may be about. */
struct upkeep_group {
    struct core *core;
    char *name;
    bool is_busy;     /* with a pass */
    bool is_wanted;   /* another one */
    bool has_waited;  /* the next one is for others' files, too */
    bool does_others; /* this one is */
    uint8_t (*todo)[INDEX_HASH];
    size_t count;
    struct timer *pause; /* while too many items are being opened */
    struct upkeep_step steps[UPKEEP_PARALLEL];
    struct timer *wait;
    struct timer *returned; /* after a skipped item is held again */
};

struct upkeep_waiter {
    SLIST_ENTRY(upkeep_waiter) link;
    void (*cb)(void *arg);
    void *arg;
};

struct upkeep {
    struct core *core;
    struct map *groups;  /* name -> struct upkeep_group */
    unsigned busy;       /* how many of them are */
    struct map *skipped; /* hash of an item that was not held -> its group */

    SLIST_HEAD(, upkeep_waiter) waiters;
};

static void pump(struct upkeep_group *k);

/* ---- What is to be done ------------------------------------------------- */

static bool is_own(const struct core *c, const struct index_row *row)
{
    return strcmp(row->by, profile_user_id(c->profile)) == 0 ||
           strcmp(row->publisher, profile_user(c->profile)) == 0;
}

/* Somebody else's word that it is mine must not become my own. */
static bool is_only_said_mine(const struct core *c, const struct index_row *row)
{
    return !row->is_original &&
           strcmp(row->by, profile_user_id(c->profile)) == 0 &&
           strcmp(row->publisher, profile_user(c->profile)) != 0;
}

static bool is_mine_unclaimed(const struct core *c, const struct index_row *row,
                              const struct catalog_file *f)
{
    return row->is_original && strcmp(f->by, LISTING_NOBODY) == 0 &&
           strcmp(row->by, profile_user_id(c->profile)) == 0;
}

static void wait_for_others(struct upkeep_group *k, const struct roster *r)
{
    uint32_t most = r->member_count * UPKEEP_MEMBER_MS;

    most = most < UPKEEP_WAIT_MS ? most : UPKEEP_WAIT_MS;
    if (!timer_is_running(k->wait)) {
        timer_start(k->wait, most / 4 + random_below(most - most / 4));
    }
}

/* For a file that is here and does not count at the tracker, which has it as
 * `f` or not at all. False when this computer can do nothing for it now. */
static bool plan_holding(struct upkeep_step *s, const struct index_row *row,
                         const struct catalog_file *f)
{
    struct upkeep_group *k = s->group;
    const struct profile *p = k->core->profile;
    const struct roster *r = group_roster(group_find(k->core, k->name));
    const struct roster_member *me = roster_find_key(r, profile_card(p)->key);
    bool counts = listing_state(&s->listing, r) == LISTING_COUNTS;

    if (me == NULL || me->role < ROSTER_MEMBER ||
        strcmp(s->listing.group, r->group) != 0 ||
        (!counts &&
         (row->state == INDEX_INCOMPLETE || is_only_said_mine(k->core, row)))) {
        return false;
    }
    if (!k->does_others && !is_own(k->core, row)) {
        wait_for_others(k, r);
        return false;
    }
    if (!counts) {
        s->listing.entries = r->count;
        listing_sign(&s->listing, profile_key(p));
    }
    s->kind = f != NULL && f->serial == s->listing.serial &&
                      strcmp(f->by, s->listing.by) == 0
                  ? PUBLICATION_SIGN
                  : PUBLICATION_RESTORE;
    return true;
}

static bool is_held(const struct index_row *row)
{
    return row != NULL && row->pending == NULL && !row->is_away &&
           !copy_is_unreadable(row) && !transfer_is_going(row->transfer);
}

/* Followers take only what its author has signed. He vouches for what he shared
 * himself, under the serial that he gave it. */
static bool plan_signing_again(struct upkeep_step *s,
                               const struct index_row *row,
                               const struct catalog_file *f)
{
    struct core *c = s->group->core;
    const struct roster *r = group_roster(group_find(c, s->group->name));
    const struct listing l = catalog_listing(f);

    if (!row->is_original || l.serial != row->serial ||
        strcmp(l.by, row->by) != 0 ||
        strcmp(l.by, profile_user_id(c->profile)) != 0 ||
        listing_is_by_author(&l, r)) {
        return false;
    }
    s->kind = PUBLICATION_SIGN;
    s->listing = l;
    s->listing.entries = r->count;
    listing_sign(&s->listing, profile_key(c->profile));
    return listing_is_by_author(&s->listing, r);
}

/* Keep the signature that counts at the tracker, but no serial that somebody
 * has raised in the author's name. A download stays with its author's
 * item. False: not yet. */
static bool follow(struct core *c, struct index_row *row,
                   const struct catalog_file *f, const struct catalog *list)
{
    const struct listing l = catalog_listing(f);
    const bool keeps_author =
        row->wish == INDEX_NEWEST ||
        (!row->is_original && strcmp(row->by, LISTING_NOBODY) != 0);

    if ((l.serial > row->serial &&
         !listing_is_by_author(&l, group_roster(group_find(c, row->group)))) ||
        (keeps_author && strcmp(l.by, row->by) != 0)) {
        return true;
    }
    if ((row->is_withdrawn || row->signature != indexrow_signature(&l)) &&
        strcmp(row->group_id, l.group) == 0 && !catalog_is_older(list, &l)) {
        if (transfer_must_wait(c, row)) {
            return false;
        }
        if (transfer_of(c, row) != NULL) {
            transfer_set_listing(row->transfer, &l, f->publisher);
        }
    }
    return true;
}

static bool is_withdrawn(const struct catalog *list,
                         const struct catalog_file *f)
{
    struct listing l = catalog_listing(f);

    if (catalog_is_older(list, &l)) { /* the tracker never had the last one */
        l.serial = serials_newest(catalog_seen(list), &l);
    }
    return serials_is_withdrawn(catalog_seen(list), &l);
}

/* Have two computers of mine used one serial while apart? */
static bool is_tied(const struct core *c, const struct index_row *row,
                    const struct catalog *list)
{
    const struct catalog_file *f = catalog_named(list, row->name);

    while (f != NULL && (f->is_nearby || strcmp(f->by, row->by) != 0)) {
        f = catalog_next_named(f);
    }
    return f != NULL && f->serial == row->serial && !catalog_file_is_older(f) &&
           original_is_mine(c, row) &&
           row != index_get_hex(c->index, f->hash) &&
           row->state != INDEX_INCOMPLETE;
}

/* The one that the tracker does not list takes the next serial, so that the
 * other is behind. */
static bool plan_tie(struct upkeep_step *s, const struct index_row *row,
                     const struct catalog *list)
{
    struct core *c = s->group->core;

    if (!is_tied(c, row, list) || !transfer_row_listing(c, row, &s->listing)) {
        return false;
    }
    s->kind = PUBLICATION_RESTORE;
    s->listing.serial++;
    listing_sign(&s->listing, profile_key(c->profile));
    return true;
}

/* Decided at the last moment: another holder may have been quicker. */
static bool plan(struct upkeep_step *s, const uint8_t hash[INDEX_HASH],
                 const struct catalog *list, bool *is_early)
{
    struct core *c = s->group->core;
    struct index_row *row = index_get(c->index, hash);
    const struct catalog_file *f;
    char hex[CARD_HASH_SIZE];

    hex_encode(hash, INDEX_HASH, hex);
    f = catalog_get(list, hex);
    if (f != NULL && is_withdrawn(list, f)) {
        s->kind = PUBLICATION_WITHDRAW; /* noted without it, or in a backup */
        s->listing = catalog_listing(f);
        return true;
    }
    if (!is_held(row)) {
        if (row != NULL) {
            map_put(c->upkeep->skipped, hash, INDEX_HASH, s->group);
        }
        return false;
    }

    if (plan_tie(s, row, list)) {
        return !(*is_early = transfer_must_wait(c, row));
    }
    if (f == NULL && strcmp(row->by, LISTING_NOBODY) == 0 &&
        catalog_named(list, row->name) != NULL) {
        return false; /* most likely a newer version */
    }
    if (f != NULL && f->publisher != NULL && !is_mine_unclaimed(c, row, f)) {
        if (plan_signing_again(s, row, f)) {
            return !(*is_early = transfer_must_wait(c, row));
        }
        *is_early = !follow(c, row, f, list);
        return false;
    }
    if (row->is_withdrawn || !transfer_row_listing(c, row, &s->listing)) {
        return false;
    }
    if (catalog_is_older(list, &s->listing)) {
        /* We have missed the notice. */
        if (f == NULL &&
            (!row->is_original || original_newer(c, row) != NULL)) {
            local_copies_retire(c, hash, NULL, true);
        }
        return false;
    }
    return !serials_is_withdrawn(catalog_seen(list), &s->listing) &&
           plan_holding(s, row, f) && !(*is_early = transfer_must_wait(c, row));
}

/* ---- Doing it ----------------------------------------------------------- */

static const struct manifest *manifest_of(void *arg)
{
    struct upkeep_step *s = arg;
    struct transfer *t = transfer_find_listed(s->group->core, &s->listing);

    return t != NULL ? transfer_manifest(t) : NULL;
}

static void keep_listing(struct upkeep_step *s, struct transfer *t)
{
    const struct group *g = group_find(s->group->core, s->group->name);
    const struct roster_member *m =
        g != NULL ? roster_find_key(group_roster(g), s->listing.signer) : NULL;

    if (m != NULL) {
        transfer_set_listing(t, &s->listing, m->card.name);
    }
}

/* A new connection brings a new pass by itself. */
static void give_up(struct upkeep_group *k, int code, const char *text)
{
    log_info("upkeep", "%s: %s", k->name, text != NULL ? text : err_text(code));
    k->count = 0;
    if (code == P2P_EBUSY || code == P2P_ETIMEDOUT || code == P2P_ENOSPC) {
        timer_start(k->wait, UPKEEP_WAIT_MS);
    }
}

static void on_done(void *arg, int code, const char *text)
{
    struct upkeep_step *s = arg;
    struct upkeep_group *k = s->group;
    bool is_news =
        (code == 0 && s->kind != PUBLICATION_WITHDRAW) || code == P2P_EVERIFY;
    struct transfer *t =
        is_news ? transfer_find_listed(k->core, &s->listing) : NULL;

    s->publication = NULL;
    if (code == 0) {
        if (t != NULL) {
            keep_listing(s, t);
        }
    } else if (code == P2P_EVERIFY) {
        if (t != NULL && publication_check(k->core, k->name, NULL) == 0) {
            const struct index_row *row =
                index_listed(k->core->index, &s->listing);

            k->is_wanted |= row->serial == s->listing.serial &&
                            is_tied(k->core, row,
                                    filelist_catalog(k->core->files, k->name));
            log_warn("upkeep",
                     "%s: %s is not listed: it was withdrawn or replaced",
                     k->name, row->name);
            transfer_set_withdrawn(t);
        }
    } else if (code != P2P_EEXIST && code != P2P_ENOENT && code != P2P_EINVAL &&
               code != P2P_EACCES) {
        give_up(k, code, text);
    }
    pump(k);
}

static const struct publication_ops step_ops = {.manifest = manifest_of,
                                                .on_done = on_done};

static void start_step(struct upkeep_group *k, struct upkeep_step *s)
{
    s->group = k;
    while (s->publication == NULL && k->count > 0 &&
           publication_check(k->core, k->name, NULL) == 0) {
        bool is_early = transfer_pool_is_busy(k->core);
        bool is_due =
            !is_early &&
            plan(s, k->todo[k->count - 1],
                 filelist_catalog(k->core->files, k->name), &is_early);

        if (is_early) {
            timer_start(k->pause, UPKEEP_PAUSE_MS);
            return;
        }
        k->count--;
        if (is_due) {
            s->publication = publication_start(k->core, s->kind, k->name,
                                               &s->listing, &step_ops, s, NULL);
        }
    }
}

static void tell_waiters(struct upkeep *u)
{
    while (u->busy == 0 && !SLIST_EMPTY(&u->waiters)) {
        struct upkeep_waiter *w = SLIST_FIRST(&u->waiters);

        SLIST_REMOVE_HEAD(&u->waiters, link);
        w->cb(w->arg);
        free(w);
    }
}

static void add_todo(struct upkeep_group *k, const uint8_t hash[INDEX_HASH])
{
    if ((k->count & (k->count + 1)) == 0) { /* the room doubles */
        k->todo = mem_resize(k->todo, 2 * k->count + 1, sizeof *k->todo);
    }
    memcpy(k->todo[k->count++], hash, INDEX_HASH);
}

static void on_list(void *arg, int code, const char *text,
                    const struct catalog *list)
{
    struct upkeep_group *k = arg;
    const struct catalog_file *f;
    const struct index_row *row;
    uint8_t hash[INDEX_HASH];
    size_t cursor = 0;

    if (code != 0) {
        give_up(k, code, text);
        pump(k);
        return;
    }
    while ((row = index_next(k->core->index, k->name, &cursor)) != NULL) {
        add_todo(k, row->hash);
    }
    cursor = 0;
    while (serials_has_withdrawn(catalog_seen(list)) &&
           (f = catalog_next(list, &cursor)) != NULL) {
        if (is_withdrawn(list, f) &&
            hex_decode(f->hash, hash, sizeof hash) == 0) {
            add_todo(k, hash);
        }
    }
    pump(k);
}

static void pump(struct upkeep_group *k)
{
    bool is_writing = false;

    for (size_t i = 0; i < UPKEEP_PARALLEL; i++) {
        start_step(k, &k->steps[i]);
        is_writing = is_writing || k->steps[i].publication != NULL;
    }
    if (is_writing || (k->count > 0 && timer_is_running(k->pause))) {
        return;
    }
    timer_stop(k->pause);
    free(k->todo);
    k->todo = NULL;
    k->count = 0;
    if (k->is_wanted) {
        k->is_wanted = false;
        k->does_others = k->has_waited;
        k->has_waited = false;
        filelist_ask(k->core->files, k->name, FILELIST_HELD, on_list, k);
        return;
    }
    k->is_busy = false;
    k->core->upkeep->busy--;
    tell_waiters(k->core->upkeep);
}

/* ---- Life --------------------------------------------------------------- */

static void on_paused(void *arg)
{
    pump(arg);
}

static void on_waited(void *arg)
{
    struct upkeep_group *k = arg;

    k->has_waited = true;
    upkeep_look(k->core->upkeep, k->name);
}

static void on_returned(void *arg)
{
    struct upkeep_group *k = arg;

    upkeep_look(k->core->upkeep, k->name);
}

static void on_row(void *arg, const struct index_row *row, bool is_removed)
{
    struct upkeep *u = arg;
    struct upkeep_group *k = map_get(u->skipped, row->hash, INDEX_HASH);

    if (k == NULL || (!is_removed && !is_held(row))) {
        return;
    }
    (void)map_remove(u->skipped, row->hash, INDEX_HASH);
    if (!is_removed) {
        timer_start(k->returned, UPKEEP_RETURN_MS);
    }
}

/* Who has nothing to do with its files need not load a group's list. */
static bool has_a_part(struct core *c, const char *group)
{
    return index_count(c->index, group) > 0 ||
           serials_has_withdrawn(filelist_seen(c->files, group));
}

void upkeep_look(struct upkeep *u, const char *group)
{
    struct upkeep_group *k = map_get_text(u->groups, group);

    if (publication_check(u->core, group, NULL) < 0 ||
        !has_a_part(u->core, group)) {
        return;
    }
    if (k == NULL) {
        k = mem_calloc(1, sizeof *k);
        k->core = u->core;
        k->name = mem_strdup(group);
        k->wait = timer_new(u->core->loop, on_waited, k);
        k->returned = timer_new(u->core->loop, on_returned, k);
        k->pause = timer_new(u->core->loop, on_paused, k);
        map_put_text(u->groups, group, k);
    }
    k->is_wanted = true;
    if (!k->is_busy) {
        k->is_busy = true;
        u->busy++;
        pump(k);
    }
}

void upkeep_wait(struct upkeep *u, void (*cb)(void *arg), void *arg)
{
    struct upkeep_waiter *w = mem_calloc(1, sizeof *w);

    w->cb = cb;
    w->arg = arg;
    SLIST_INSERT_HEAD(&u->waiters, w, link);
    tell_waiters(u);
}

struct upkeep *upkeep_new(struct core *c)
{
    struct upkeep *u = mem_calloc(1, sizeof *u);

    u->core = c;
    u->groups = map_new();
    u->skipped = map_new();

    index_observe(c->index, on_row, u);
    return u;
}

static void drop_group(void *value)
{
    struct upkeep_group *k = value;

    filelist_forget(k->core->files, k);
    for (size_t i = 0; i < UPKEEP_PARALLEL; i++) {
        publication_cancel(k->steps[i].publication);
    }
    timer_free(k->wait);
    timer_free(k->returned);
    timer_free(k->pause);
    free(k->todo);
    free(k->name);
    free(k);
}

void upkeep_free(struct upkeep *u)
{
    if (u != NULL) {
        index_unobserve(u->core->index, u);
        map_free(u->skipped, NULL);

        map_free(u->groups, drop_group);
        u->busy = 0;
        tell_waiters(u);
        free(u);
    }
}
