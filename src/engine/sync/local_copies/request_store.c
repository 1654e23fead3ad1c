/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/request_store.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/group_parts.h"
#include "engine/local/index/dbrow.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/local_copies/copy_request.h"
#include "engine/sync/local_copies/item_facts.h"
#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/plan_target.h"
#include "engine/sync/local_copies/request_merge.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/request_record.h"
#include "engine/sync/local_copies/request_source.h"
#include "engine/sync/obstacle/obstacle.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "trust/roster.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"

static struct profiledb *db_of(const struct local_copies *all)
{
    return profile_db(all->core->profile);
}

static const char *or_empty(const char *text)
{
    return text != NULL ? text : "";
}

/* ---- Rows --------------------------------------------------------------- */

struct open_request *request_store_next(const struct local_copies *all,
                                        const uint8_t hash[INDEX_HASH],
                                        const struct open_request *after)
{
    const struct index_row *row =
        after != NULL ? request_queue_row(after) : NULL;

    do {
        row = index_with_hash(all->core->index, hash, row);
    } while (row != NULL && row->pending == NULL);
    return request_queue_of(row);
}

bool request_store_is_paused(const struct open_request *o)
{
    const struct index_row *row = request_queue_row(o);

    return row != NULL && row->is_paused;
}

void request_store_hide(struct open_request *o)
{
    struct index_row *row = request_queue_row(o);

    if (row != NULL) {
        index_remove(o->all->core->index, row);
    }
}

/* The role of the pending row. A named destination gets a secondary copy if the
 * item has a main download at another path, and that is not missing. */
static enum index_role role_of(const struct open_request *o,
                               const struct index_row *own)
{
    const struct index_row *row;
    struct item_facts facts;
    struct listing l;
    bool stays_secondary;

    if (o->by == NULL || !plan_target_names_path(o->target)) {
        return INDEX_MAIN;
    }
    item_facts_gather(o, &facts);
    stays_secondary = plan_target_stays_secondary(&facts, facts.progress.role);
    item_facts_close(&facts);
    if (stays_secondary) {
        return INDEX_FURTHER;
    }
    indexrow_listing(own, &l);
    row = index_main(o->all->core->index, &l, INDEX_DOWNLOAD);
    return row != NULL && !row->is_away &&
                   !index_is_at(row, own->directory, own->file_name)
               ? INDEX_FURTHER
               : INDEX_MAIN;
}

static struct index_row row_of(const struct open_request *o)
{
    struct index_row row = {
        .group = or_empty(o->group),
        .group_id = or_empty(o->group_id),
        .by = or_empty(o->by),
        .name = listing_name_in(o->name),
        .publisher = "",
        .directory = o->destination->directory,
        .file_name = request_queue_file_name(o),
        .serial = o->serial,
        .size = o->size,
        .chosen_size = o->size,
        .rank = o->rank,
        .state = INDEX_INCOMPLETE,
        .is_paused = request_store_is_paused(o),
        .wish = o->is_pinned ? INDEX_THIS_VERSION : INDEX_NEWEST,
        .is_partial = o->only != NULL,
        .is_sequential = o->options.is_sequential,
    };

    memcpy(row.hash, o->hash, INDEX_HASH);
    if (o->by != NULL) {
        indexrow_copy_key(&row, row.copy);
    } else {
        memcpy(row.copy, o->hash, INDEX_HASH);
    }
    row.role = (uint8_t)role_of(o, &row);
    return row;
}

/* Puts `row` into the index as the row of `o`. */
static void show(struct open_request *o, struct index_row *row)
{
    const struct group *g =
        o->by != NULL ? group_find(o->all->core, o->group) : NULL;
    const struct roster_member *m =
        g != NULL ? roster_find(group_roster(g), o->by) : NULL;

    row->publisher = m != NULL ? m->card.name : "";
    row->pending = &o->wait;
    index_set_role(o->all->core->index, index_put(o->all->core->index, row),
                   (enum index_role)row->role);
    o->all->stored += !o->is_stored;
    o->is_stored = true;
    o->row = row->key;
}

/* Returns another pending download that has a row for the copy `key`, or
 * NULL. */
static struct open_request *find_at(const struct open_request *o,
                                    const struct index_key *key)
{
    const struct index_row *row = NULL;

    do {
        row = index_named_copy(o->all->core->index, listing_name_in(o->name),
                               row);
    } while (row != NULL && (row->pending == NULL || row->pending == &o->wait ||
                             memcmp(row->copy, key->copy, INDEX_HASH) != 0));
    return request_queue_of(row);
}

static void unstore(struct open_request *o)
{
    if (o->is_stored && find_at(o, &o->row) == NULL) {
        profiledb_delete(db_of(o->all), PROFILEDB_ORDERS, o->row.copy,
                         INDEX_HASH);
    }
    request_store_hide(o);
    o->all->stored -= o->is_stored;
    o->is_stored = false;
}

void request_store_drop(struct open_request *o)
{
    request_queue_answer_rule(o,
                              (struct request_result){.code = P2P_ECANCELED});
    unstore(o);
    request_queue_free(o);
}

struct open_request *request_store_find_earlier(const struct open_request *o)
{
    const struct index_row row = row_of(o);
    struct open_request *other = NULL;

    do {
        other = request_store_next(o->all, o->hash, other);
    } while (other == o ||
             (other != NULL && (row.role == INDEX_FURTHER ||
                                row_of(other).role == INDEX_FURTHER)));
    return other != NULL ? other : find_at(o, &row.key);
}

void request_store_inherit_place(struct open_request *o)
{
    const struct open_request *earlier = request_store_find_earlier(o);

    if (earlier != NULL && request_merge_plan(o, earlier).takes_path) {
        request_merge_take_path(o, earlier);
    }
}

static void replace_earlier(struct open_request *o)
{
    struct open_request *earlier = request_store_find_earlier(o);
    struct merge_plan plan;

    if (earlier == NULL) {
        return;
    }
    plan = request_merge_plan(o, earlier);
    request_merge_apply(o, earlier, &plan);
    unstore(earlier);
    if (plan.supersedes) {
        request_queue_answer_rule(
            earlier, (struct request_result){.is_superseded = true});
        request_queue_free(earlier);
    } else if (earlier->list == REQUESTS_ASIDE) {
        /* It has lost its row, so nobody could resume it. */
        request_queue_make_ready(earlier);
        item_queues_run_soon(&o->all->items);
    }
}

static void keep(struct open_request *o, struct index_row *row)
{
    if (!index_key_equal(&row->key, &o->row)) {
        unstore(o);
    }
    if (o->traits->survives_restart) {
        request_record_write(o, row);
    }
    show(o, row);
}

bool request_store_keep(struct open_request *o, struct err *e)
{
    struct index *x = o->all->core->index;
    const struct index_row *there =
        o->target == TARGET_EXACT_SECONDARY ? NULL : index_wanted(x, o->hash);
    struct index_row row;

    request_store_inherit_place(o); /* a copy may lie at that path */
    row = row_of(o);
    if (index_find(x, &row.key) != NULL ||
        (there != NULL ? there->pending == NULL
                       : index_check_room(x, 1, e) < 0)) {
        return false;
    }
    replace_earlier(o);
    row = row_of(o);
    keep(o, &row);
    return true;
}

void request_store_set_paused(struct open_request *o, bool is_paused)
{
    struct index_row row = row_of(o);

    row.is_paused = is_paused;
    if (is_paused) {
        o->wait.cause = OBSTACLE_NONE;
        request_queue_move(o, REQUESTS_ASIDE);
    } else {
        request_queue_make_ready(o);
    }
    keep(o, &row);
}

bool request_store_hold(struct open_request *o, enum obstacle cause,
                        const char *detail)
{
    const struct index_row *row = request_queue_row(o);

    o->wait.cause = cause;
    mem_set_string(&o->wait.detail, detail);
    request_queue_move(o, cause == OBSTACLE_FAILED ? REQUESTS_ASIDE
                                                   : REQUESTS_HELD);
    if (row == NULL || o->list == REQUESTS_ASIDE || cause == OBSTACLE_AWAY) {
        return request_store_keep(o, NULL);
    }
    index_changed(o->all->core->index, row); /* this cause is not stored */
    return true;
}

void request_store_bind(struct open_request *o, const struct listing *l)
{
    uint8_t hash[INDEX_HASH];
    bool was_stored = o->is_stored;

    if (hex_decode(l->hash, hash, sizeof hash) < 0 ||
        memcmp(hash, o->hash, sizeof hash) == 0) {
        return;
    }
    unstore(o);
    memcpy(o->hash, hash, sizeof hash);
    mem_set_string(&o->group_id, l->group);
    mem_set_string(&o->by, l->by);
    mem_set_string(&o->name, l->name);
    o->size = l->size;
    o->serial = l->serial;
    request_queue_enter_item(o);
    if (was_stored) {
        (void)request_store_keep(o, NULL);
    }
}

void request_store_note_copy(struct core *c, const struct index_row *copy)
{
    const struct index_row *row = NULL;
    struct listing l;

    indexrow_listing(copy, &l);
    while (c->local_copies->stored > 0 &&
           (row = index_named_copy(c->index, copy->name, row)) != NULL) {
        struct open_request *o = request_queue_of(row);
        const bool is_fulfilled =
            memcmp(row->hash, copy->hash, INDEX_HASH) == 0;

        if (o == NULL || request_queue_differs(row->group, copy->group) ||
            request_queue_differs(row->by, copy->by) ||
            ((row->role == INDEX_FURTHER || copy->role == INDEX_FURTHER) &&
             memcmp(row->copy, copy->copy, INDEX_HASH) != 0)) {
            continue;
        }
        if (o->request == 0 &&
            (o->wait.cause == OBSTACLE_FAILED
                 ? o->by != NULL || listing_is_by(&l, copy->publisher, o->name)
                 : is_fulfilled && row->is_paused)) {
            request_store_drop(o);
            row = NULL;
        } else if (is_fulfilled) {
            request_store_hide(o); /* it finds the copy when it runs */
            if (o->list == REQUESTS_ASIDE && o->request != 0) {
                request_queue_make_ready(o); /* `resume` would need its row */
                item_queues_run_soon(&o->all->items);
            }
            row = NULL;
        }
    }
}

/* ---- After a start ------------------------------------------------------ */

static void on_stored(void *all, const struct profiledb_row *r)
{
    struct index_row row;
    struct open_request *o = request_record_read(all, r, &row);

    if (o != NULL) {
        show(o, &row);
    } else {
        profiledb_delete(db_of(all), PROFILEDB_ORDERS, r->key, r->key_size);
    }
}

static int compare_ranks(const void *left, const void *right)
{
    uint32_t a = (*(struct open_request *const *)left)->rank;
    uint32_t b = (*(struct open_request *const *)right)->rank;

    return (a > b) - (a < b);
}

/* Puts a restored download into its list. */
static void enter_list(struct open_request *o)
{
    if (request_store_is_paused(o) || o->wait.cause == OBSTACLE_FAILED) {
        request_queue_move(o, REQUESTS_ASIDE);
    } else if (o->wait.cause != OBSTACLE_NONE) {
        request_queue_move(o, REQUESTS_HELD);
    } else {
        request_queue_make_ready(o);
    }
}

void request_store_load(struct local_copies *all)
{
    struct open_request **sorted, *o;
    size_t count = 0;

    (void)profiledb_each(db_of(all), PROFILEDB_ORDERS, "", 0, on_stored, all);
    sorted = mem_calloc(all->stored + 1, sizeof(struct open_request *));
    TAILQ_FOREACH(o, &all->lists[REQUESTS_STARTING], link)
    {
        if (o->is_stored) {
            sorted[count++] = o;
        }
    }
    qsort(sorted, count, sizeof(struct open_request *), compare_ranks);
    for (size_t i = 0; i < count; i++) {
        enter_list(sorted[i]);
    }
    free(sorted);
}
