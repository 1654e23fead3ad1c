/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/copies/copylist.h"

#include <string.h>

#include "engine/core/state/task.h"
#include "engine/front/command/errand.h"
#include "engine/front/copies/copy_answer.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/lan/trackerless_copy.h"
#include "engine/sync/path_check/path_monitor.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "trust/lines.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/mem.h"

struct copy_query {
    struct task task;
    struct rows rows;  /* the answer */
    struct rows files; /* ROWS_FILES with name and hash */
    size_t done;
};

struct index_row *copylist_own(struct core *c, const char *hash)
{
    struct index_row *row =
        hash != NULL ? index_active_hex(c->index, hash) : NULL;

    return row != NULL && transfer_row_is_whole(row) && !row->is_paused ? row
                                                                        : NULL;
}

bool copylist_add(struct core *c, struct rows *rows, const char *group,
                  const char *name, json_t *copy)
{
    const struct group *g = group_find(c, group);
    const char *own = profile_computer(c->profile);
    const char *user = copy != NULL
                           ? json_string_value(json_object_get(copy, "user_id"))
                           : profile_user_id(c->profile);
    const char *id = copy != NULL
                         ? json_string_value(json_object_get(copy, "computer"))
                         : own;
    const char *label =
        copy != NULL ? json_string_value(json_object_get(copy, "computer_name"))
                     : profile_computer_name(c->profile);
    const struct roster_member *m =
        g != NULL && user != NULL ? roster_find(group_roster(g), user) : NULL;
    const bool is_online = !json_is_false(json_object_get(copy, "online"));

    if (m == NULL || (id != NULL && !lines_is_hex(id, strlen(own))) ||
        (copy != NULL && m == group_me(g) && text_equal(id, own))) {
        return false;
    }
    *(struct row_copy *)rows_add(rows) = (struct row_copy){
        .group = mem_strdup(group),
        .name = mem_strdup(name),
        .user = mem_strdup(m->card.name),
        .computer = mem_strdup(id),
        .computer_name =
            label != NULL && text_is_name(label) ? mem_strdup(label) : NULL,
        .heard = is_online ? clock_wall() : core_json_integer(copy, "heard"),
        .is_online = is_online,
        .is_own = copy == NULL};
    return true;
}

static void query_clear(void *query)
{
    struct copy_query *q = query;

    rows_close(&q->rows);
    rows_close(&q->files);
}

static const struct task_type copies_task = {.size = sizeof(struct copy_query),
                                             .clear = query_clear};

/* Add the copies of the next file to the answer. */
static void take_file(struct copy_query *q, const json_t *copies)
{
    const struct row_file *f = &q->files.files[q->done++];

    if (copylist_own(q->task.core, f->hash) != NULL) {
        (void)copylist_add(q->task.core, &q->rows, q->task.command->group,
                           f->name, NULL);
    }
    for (size_t i = 0; i < json_array_size(copies); i++) {
        (void)copylist_add(q->task.core, &q->rows, q->task.command->group,
                           f->name, json_array_get(copies, i));
    }
}

/* The rows come with an error: they lack whoever cannot be reached. */
static void ask_members(struct copy_query *q)
{
    const struct group *g = group_find(q->task.core, q->task.command->group);
    struct err why;

    while (q->done < q->files.count) {
        json_t *copies = trackerless_copy_list(q->task.core->lan, g,
                                               q->files.files[q->done].hash);

        take_file(q, copies);
        json_decref(copies);
    }
    err_set(&why, P2P_ENOTRACKER,
            _("only the computers that can be reached now are listed: %s"),
            route_absence(q->task.core, q->task.command->group));
    task_end_with(&q->task, why.code, why.text, &q->rows);
}

/* Only members know of an item that was shared without a majority. */
static void take_answer(struct copy_query *q, const json_t *copies)
{
    struct core *c = q->task.core;
    const char *group = q->task.command->group;
    json_t *near = NULL;

    if (json_array_size(copies) == 0 && route_is_read_only(c, group)) {
        near = trackerless_copy_list(c->lan, group_find(c, group),
                                     q->files.files[q->done].hash);
    }
    take_file(q, near != NULL ? near : copies);
    json_decref(near);
}

static void ask(struct copy_query *q);

static void on_answer(void *arg, int code, const char *text, json_t *result)
{
    struct copy_query *q = arg;
    const json_t *page = json_object_get(result, "copies");

    if (!task_resume(&q->task, 0, NULL)) {
        return;
    }
    if (code == P2P_ENOTRACKER || code == P2P_EPIN) {
        ask_members(q);
        return;
    }
    if (code == 0 && json_array_size(page) == 0) {
        code = P2P_EPROTO;
    }
    if (code != 0) {
        task_end(&q->task, code, text);
        return;
    }
    for (size_t i = 0; i < json_array_size(page) && q->done < q->files.count;
         i++) {
        take_answer(q, json_array_get(page, i));
    }
    ask(q);
}

static void ask(struct copy_query *q)
{
    const struct row_file *files = q->files.files;
    const struct core *c = q->task.core;
    const char *group = q->task.command->group;
    json_t *hashes;

    if (q->done == q->files.count) {
        copy_answer_list(&q->task, &q->rows, &q->files);
        return;
    }
    hashes = json_array();
    for (size_t i = q->done; i < q->files.count && i < q->done + COPYLIST_PAGE;
         i++) {
        json_array_append_new(hashes, json_string(files[i].hash));
    }
    route_call(c, group, "copy.list",
               json_pack("{s:s,s:o}", "group", group, "hashes", hashes),
               on_answer, q);
}

static void add_file(struct copy_query *q, const struct catalog *k,
                     const struct catalog_file *f)
{
    const struct listing l = catalog_listing(f);

    *(struct row_file *)rows_add(&q->files) = (struct row_file){
        .name = transfer_row_label(q->task.core, k, q->task.command->group, &l,
                                   f->publisher),
        .hash = mem_strdup(f->hash)};
}

static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct copy_query *q = arg;
    const char *name = q->task.command->name;
    const struct catalog_file *f = NULL;
    struct err e = {0};
    size_t cursor = 0;

    if (!task_resume(&q->task, code, text)) {
        return;
    }
    if (name != NULL && (f = catalog_find(k, name, &e)) == NULL) {
        task_end(&q->task, e.code, e.text);
        return;
    }
    if (f != NULL) {
        add_file(q, k, f);
    }
    while (name == NULL && (f = catalog_next(k, &cursor)) != NULL) {
        if (f->publisher != NULL) {
            add_file(q, k, f);
        }
    }
    rows_sort(&q->files, "name");
    ask(q);
}

static void begin(struct errand *e)
{
    struct copy_query *q =
        task_new(e->task.core, e->task.command, &copies_task);

    task_free(&e->task);
    rows_init(&q->files, ROWS_FILES);
    rows_init(&q->rows, ROWS_COPIES);
    filelist_ask(q->task.core->files, q->task.command->group,
                 q->task.command->name, on_listed, q);
}

void copylist_run(struct core *c, const struct command *command)
{
    struct errand *e = errand_about_group(c, command);

    if (e != NULL) {
        e->next = begin;
        path_monitor_when_seen(c, errand_go_on, e);
    }
}
