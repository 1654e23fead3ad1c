/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versioncmd.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/inflight.h"
#include "engine/front/version/versionjob.h"
#include "engine/front/version/versionplace.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/sync/order/inquiry.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "util/intl.h"
#include "util/mem.h"

struct version_query {
    struct core *core;
    struct versionjob job;
};

static void query_free(void *query)
{
    struct version_query *q = query;

    versionjob_close(&q->job);
    free(q);
}

static void answer(void *query)
{
    struct version_query *q = query;
    struct versionjob *j = &q->job;
    const uint64_t request = j->command->request;

    if (j->missing != NULL && !core_is_of_screen(q->core, request)) {
        core_warn(q->core, request, "not_kept", j->command->group,
                  _("Left out: %s"), j->missing);
    }
    if (j->err.code != 0) {
        core_reply(q->core, request, j->err.code, j->err.text);
    } else {
        if (j->text != NULL) {
            inflight_set_text(q->core->inflight, request, j->text);
        }
        core_reply_rows(q->core, request, &j->rows);
    }
    query_free(q);
}

static void work(void *query)
{
    struct versionjob *j = &((struct version_query *)query)->job;

    if (versionjob_open(j) < 0) {
        return;
    }
    if (j->command->kind == COMMAND_DOWNLOAD_FILE) {
        versionplace_build(j);
    } else if (j->command->kind == COMMAND_CHANGES) {
        versionjob_changes(j);
    } else if (j->command->kind == COMMAND_CONTENTS) {
        versionjob_contents(j);
    } else {
        versionjob_list(j);
    }
}

static void cancel(void *query)
{
    struct version_query *q = query;

    atomic_store(&q->job.is_canceled, true);
}

/* The newest that is stored; an update may have begun since the command. */
static const struct index_row *find_row(struct core *c, const struct listing *l)
{
    const struct index_row *row = NULL, *best = NULL;

    while ((row = index_version(c->index, l->group, l->by, l->name, row))) {
        if (row->order == NULL &&
            (best == NULL || row->serial > best->serial)) {
            best = row;
        }
    }
    return best;
}

/* What is here does not depend on the newest manifest. */
static void on_newest(void *query, int code, const char *text,
                      struct manifest *m)
{
    struct version_query *q = query;
    struct versionjob *j = &q->job;
    struct core *c = q->core;
    const struct index_row *row;

    j->newest = m;
    if (c->is_stopping ||
        inflight_is_canceled(c->inflight, j->command->request)) {
        (void)err_set(&j->err, P2P_ECANCELED, _("canceled"));
        answer(q);
        return;
    }
    row = find_row(c, &j->item);
    if (row == NULL && code != 0) {
        core_reply(c, j->command->request, code, text);
        query_free(q);
        return;
    }
    if (row != NULL) {
        memcpy(j->held, row->hash, sizeof j->held);
        j->is_served = row->is_origin;
    }
    inflight_own(c->inflight, j->command->request, cancel, q);
    disk_submit(c->port, &(struct disk_job){.work = work,
                                            .done = answer,
                                            .drop = query_free,
                                            .arg = q,
                                            .class = DISK_BULK});
}

static void on_listed(void *query, int code, const char *text,
                      const struct catalog *k)
{
    struct version_query *q = query;
    struct versionjob *j = &q->job;
    const struct command *asked = j->command;
    struct err e = {0};
    const struct catalog_file *f =
        k != NULL ? catalog_choose(k, asked->name, &e) : NULL;
    struct index_row *row;

    if (q->core->is_stopping) {
        on_newest(q, code, text, NULL);
    } else if (f != NULL) {
        j->item = catalog_listing(f);
        if (index_listed(q->core->index, &j->item) == NULL) {
            inquiry_start(q->core, &j->item, on_newest, q);
        } else {
            on_newest(q, 0, NULL, NULL);
        }
    } else if (transfer_row_choose(q->core, asked->group, asked->name, &row,
                                   &j->err) < 0) {
        j->err = e.code != 0 ? e : j->err;
        answer(q);
    } else {
        mem_set_string(&j->command->group, row->group);
        (void)transfer_row_listing(q->core, row, &j->item);
        on_newest(q, 0, NULL, NULL);
    }
}

void versioncmd_run(struct core *c, const struct command *command)
{
    struct version_query *q;

    if (command->name == NULL ||
        (command->path != NULL && command->path[0] != '/')) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
        return;
    }
    if ((command->options & COMMAND_OPTION_ADOPT) != 0) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("--version needs a new place, outside the present copy"));
        return;
    }
    q = mem_calloc(1, sizeof *q);
    q->core = c;
    q->job.db = profile_db(c->profile);
    q->job.command = command_copy(command);
    if (c->session == NULL || command->group == NULL) {
        on_listed(q, P2P_ENOTRACKER, NULL, NULL);
    } else {
        filelist_ask_known(c->files, command->group, command->name, on_listed,
                           q);
    }
}

void versioncmd_cancel_all(struct core *c)
{
    inflight_cancel_each(c->inflight, cancel);
}
