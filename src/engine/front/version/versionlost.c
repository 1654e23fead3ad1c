/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versionlost.h"

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/oldversion/oldversion_access.h"
#include "engine/sync/oldversion/oldversion_poll.h"
#include "engine/sync/transfer/filelist.h"
#include "msgq/command.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"

struct lost_query {
    struct task task;
    struct oldversion_poll *poll;
};

static void query_clear(void *query)
{
    oldversion_poll_free(((struct lost_query *)query)->poll);
}

static const struct task_type lost_task = {.size = sizeof(struct lost_query),
                                           .clear = query_clear};

static bool is_lost(struct core *c, const struct catalog *k,
                    const struct catalog_file *f)
{
    return f->is_directory && text_equal(f->by, profile_user_id(c->profile)) &&
           f == oldversion_access_listed(k, f->by, f->name) &&
           index_main(c->index, (struct listing[]){catalog_listing(f)},
                      INDEX_ORIGINAL) == NULL;
}

static void on_listed(void *query, int code, const char *text,
                      const struct catalog *k)
{
    struct lost_query *q = query;
    const struct catalog_file *f;
    struct rows rows;
    size_t cursor = 0;

    if (!task_resume(&q->task, code, text)) {
        return;
    }
    rows_init(&rows, ROWS_FILES);
    while ((f = catalog_next(k, &cursor)) != NULL) {
        if (is_lost(q->task.core, k, f)) {
            *(struct row_file *)rows_add(&rows) = (struct row_file){
                .group = mem_strdup(q->task.command->group),
                .name = mem_join(profile_user(q->task.core->profile), f->name),
                .item_name = mem_strdup(f->name),
                .hash = mem_strdup(f->hash),
                .size = f->size,
                .is_directory = true};
        }
    }
    task_end_rows(&q->task, &rows);
}

static void on_relisted(void *query)
{
    struct lost_query *q = query;

    oldversion_poll_free(q->poll);
    q->poll = NULL;
    if (task_resume(&q->task, 0, NULL)) {
        filelist_ask_known(q->task.core->files, q->task.command->group, NULL,
                           on_listed, q);
    }
}

void versionlost_run(struct core *c, const struct command *command)
{
    struct lost_query *q;

    if (command->group == NULL) {
        core_reply(c, command->request, P2P_EUSAGE, NULL);
    } else if (!core_refuse_without_tracker(c, command->request)) {
        q = task_new(c, command, &lost_task);
        q->poll = oldversion_poll_relist(
            c, q->task.command->group, OLDVERSION_MSG_FOLDERS, on_relisted, q);
        if (q->poll != NULL) {
            task_await(&q->task);
        } else {
            on_relisted(q);
        }
    }
}
