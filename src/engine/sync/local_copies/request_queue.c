/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/request_queue.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/selection/selection.h"
#include "engine/peers/policy/itemwindow.h"
#include "engine/sync/local_copies/copy_request.h"
#include "engine/sync/local_copies/destination.h"
#include "engine/sync/local_copies/request_source.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/transfer/transfer_queue.h"
#include "msgq/command.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

static const char *or_empty(const char *text)
{
    return text != NULL ? text : "";
}

struct open_request *request_queue_add(struct local_copies *all,
                                       const char *name, const char *directory)
{
    struct open_request *o = mem_calloc(1, sizeof *o);

    o->all = all;
    o->traits = request_source_traits(SOURCE_GET);
    o->name = mem_strdup(name);
    o->destination = destination_get(&all->targets, directory);
    o->list = REQUESTS_STARTING;
    TAILQ_INSERT_TAIL(&all->lists[o->list], o, link);
    return o;
}

struct open_request *request_queue_new(struct local_copies *all,
                                       const char *group, const char *words,
                                       const char *directory)
{
    struct open_request *o = request_queue_add(all, words, directory);
    char *key = mem_printf("%s/%s", or_empty(group), words);

    o->group = mem_strdup(group);
    o->rank = ++all->last_rank;
    sha256_digest(key, strlen(key), o->hash);
    memset(o->hash, 0, INDEX_HASH / 2);
    free(key);
    return o;
}

struct index_row *request_queue_row(const struct open_request *o)
{
    struct index_row *row = NULL;

    do {
        row = index_with_hash(o->all->core->index, o->hash, row);
    } while (row != NULL && row->pending != &o->wait);
    return row;
}

void request_queue_free_attempt(struct request_attempt *a)
{
    manifest_free(a->manifest);
    path_queries_clear(&a->queries);
    free(a->words);
    free(a->directory);
    free(a->file_name);
    free(a);
}

void request_queue_enter_item(struct open_request *o)
{
    if (o->attempt != NULL) {
        item_queue_enter(&o->all->items, &o->attempt->entry,
                         listing_name_in(o->name));
    }
}

static void end_attempt(struct open_request *o)
{
    if (o->attempt == NULL) {
        return;
    }
    item_queue_leave(&o->attempt->entry);
    if (o->attempt->is_busy) {
        o->attempt->owner = NULL;
    } else {
        request_queue_free_attempt(o->attempt);
    }
    o->attempt = NULL;
}

static struct author_window *author_of(const struct open_request *o)
{
    struct author_window *a = map_get_text(o->all->authors, or_empty(o->by));

    if (a == NULL) {
        a = mem_calloc(1, sizeof *a);
        TAILQ_INIT(&a->ready[REQUESTS_SMALL]);
        TAILQ_INIT(&a->ready[REQUESTS_LARGE]);
        a->window = ITEMWINDOW_MIN;
        map_put_text(o->all->authors, or_empty(o->by), a);
    }
    return a;
}

static void leave_list(struct open_request *o)
{
    TAILQ_REMOVE(&o->all->lists[o->list], o, link);
    if (o->list < REQUESTS_STARTING) {
        TAILQ_REMOVE(&o->author->ready[o->list], o, author_link);
    }
}

void request_queue_move(struct open_request *o, enum request_list list)
{
    leave_list(o);
    o->list = list;
    TAILQ_INSERT_TAIL(&o->all->lists[list], o, link);
    if (list < REQUESTS_STARTING) {
        o->author = author_of(o);
        TAILQ_INSERT_TAIL(&o->author->ready[list], o, author_link);
    }
    if (list != REQUESTS_STARTING && list != REQUESTS_RUNNING) {
        end_attempt(o);
    }
}

void request_queue_make_ready(struct open_request *o)
{
    const struct index_row *row = request_queue_row(o);

    request_queue_move(o, o->size > TRANSFER_QUEUE_SMALL ? REQUESTS_LARGE
                                                         : REQUESTS_SMALL);
    if (o->wait.cause != OBSTACLE_NONE && row != NULL) {
        index_changed(o->all->core->index, row);
    }
    o->wait.cause = OBSTACLE_NONE;
    mem_set_string(&o->wait.detail, NULL);
}

void request_queue_review_held(struct core *c)
{
    struct local_copies *all = c->local_copies;

    if (all != NULL && !TAILQ_EMPTY(&all->lists[REQUESTS_HELD])) {
        all->review_ms = loop_now_ms(c->loop);
        item_queues_run_soon(&all->items);
    }
}

void request_queue_answer_rule(struct open_request *o,
                               struct request_result result)
{
    const struct rule_demand rule = o->rule;

    o->rule = (struct rule_demand){0};
    if (rule.terms != NULL) {
        /* A reservation that was not used is returned by the next count. */
        rule.terms->budget.is_counted &=
            result.code == 0 && !result.is_superseded;
        result.cost = rule.cost;
        rule.on_result(rule.owner, result);
    }
}

void request_queue_free(struct open_request *o)
{
    request_queue_answer_rule(o,
                              (struct request_result){.code = P2P_ECANCELED});
    leave_list(o);
    destination_unref(o->destination);
    end_attempt(o);
    free(o->group);
    free(o->group_id);
    free(o->by);
    free(o->name);
    free(o->file_name);
    free(o->only);
    selection_clear(&o->asked);
    selection_clear(&o->filter);
    selection_clear(&o->inherited_filter);
    selection_clear(&o->goal);
    free(o->anew_directory);
    free(o->wait.detail);
    command_free(o->command);
    free(o);
}

void request_queue_tally(struct open_request *o, int code, const char *why)
{
    struct request_tally *y = code == 0 ? &o->all->done : &o->all->failed;

    if (!o->traits->reports_itself) {
        request_queue_answer_rule(
            o, (struct request_result){.code = code, .why = why});
        return;
    }
    if (code != 0 && code != P2P_ECANCELED && why != NULL && o->name != NULL &&
        o->group != NULL) {
        updatenews_end_download(o->all->core, o->group, o->name, why);
    }
    o->all->tallied_ms = loop_now_ms(o->all->core->loop);
    if (y->count++ == 0) {
        mem_set_string(&y->group, o->group);
        mem_set_string(&y->name, o->name);
        mem_set_string(&y->why, why);
    }
    item_queues_run_soon(&o->all->items);
}

struct open_request *request_queue_of(const struct index_row *row)
{
    if (row == NULL || row->pending == NULL) {
        return NULL;
    }
    return (struct open_request *)(void *)((char *)row->pending -
                                           offsetof(struct open_request, wait));
}

bool request_queue_differs(const char *a, const char *b)
{
    return a[0] != '\0' && b[0] != '\0' && strcmp(a, b) != 0;
}

const char *request_queue_file_name(const struct open_request *o)
{
    return o->file_name != NULL ? o->file_name : listing_name_in(o->name);
}

bool request_queue_has_same_path(const struct open_request *a,
                                 const struct open_request *b)
{
    return a->destination == b->destination &&
           strcmp(request_queue_file_name(a), request_queue_file_name(b)) == 0;
}

void request_queue_set_destination(struct open_request *o,
                                   const char *directory, const char *file_name)
{
    struct destination *before = o->destination;

    o->destination = destination_get(&o->all->targets, directory);
    mem_set_string(&o->file_name, file_name);
    destination_unref(before);
}

bool request_queue_note_unreadable(struct open_request *o,
                                   const struct index_key *key)
{
    struct request_turn *turn = &o->attempt->turn;

    if (turn->unreadable_count == UNREADABLE_MAX) {
        return false;
    }
    turn->unreadable[turn->unreadable_count++] = *key;
    return true;
}
