/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/lookcmd.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/front/command/lookjob.h"
#include "engine/front/command/newscmd.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/update/versions.h"
#include "engine/peers/member/endpoint.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/glimpse.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/preview.h"

enum { LOOKCMD_PREVIEW_ROWS = 100 /* of a folder that the cursor is on */ };

struct looking {
    struct task task;
    struct listing held;   /* zeros when it is not here */
    struct listing listed; /* zeros when the list was not asked */
    struct lookjob job;
};

static void looking_clear(void *looking)
{
    struct looking *l = looking;

    glimpse_end(l->task.glimpse);
    lookjob_close(&l->job);
}

/* Scripts know one code for a look that is cut short. */
static bool on_stop(void *task)
{
    ((struct task *)task)->verdict.code = P2P_ECANCELED;
    return false;
}

static const struct task_type look_task = {
    .size = sizeof(struct looking), .clear = looking_clear, .on_stop = on_stop};

/* ---- With the manifest -------------------------------------------------- */

static void load_previous(struct looking *l)
{
    struct profiledb *db = profile_db(l->task.core->profile);
    struct version v;

    if (versions_get(db, &l->held, l->job.m->hash, &v) == 0) {
        (void)versions_load(db, &l->held, v.previous, l->job.m,
                            &l->job.previous, NULL);
    }
}

static void answer_work(void *arg)
{
    struct looking *l = arg;

    if (l->task.command->kind == COMMAND_CONTENTS) {
        if (command_has(l->task.command, COMMAND_OPTION_IF_HERE)) {
            l->job.most_rows = LOOKCMD_PREVIEW_ROWS;
        } else {
            load_previous(l);
        }
        lookjob_list(&l->job);
    } else if (l->task.command->kind == COMMAND_LOOK) {
        lookjob_read(&l->job);
    } else {
        lookjob_open(&l->job);
    }
}

static void answer_done(void *arg)
{
    struct looking *l = arg;

    if (task_resume(&l->task, l->job.err.code, l->job.err.text)) {
        task_end_rows(&l->task, &l->job.rows);
    }
}

static void answer(struct looking *l)
{
    if (l->job.wants_picture) {
        /* A cancel waits for the worker, so a screen never runs two decoders.
         */
        task_write(&l->task, DISK_NORMAL, answer_work, answer_done);
    } else {
        task_read(&l->task, DISK_NORMAL, answer_work, answer_done);
    }
}

static void on_glimpse(void *arg, int code, const char *why,
                       struct content *content)
{
    struct looking *l = arg;

    if (!task_resume(&l->task, code, why)) {
        return;
    }
    content_unref(l->job.content);
    l->job.content = content_ref(content);
    answer(l);
}

static void get_beginning(struct looking *l)
{
    const struct lookjob *j = &l->job;
    struct manifest_file head = j->m->files[j->first];
    uint32_t enough = (PREVIEW_BYTES - 1) / j->m->piece_length + 1;

    head.piece_count = head.piece_count < enough ? head.piece_count : enough;
    if (choice_is_whole(&head, j->content != NULL ? content_verified(j->content)
                                                  : NULL)) {
        answer(l);
    } else if (command_has(l->task.command, COMMAND_OPTION_IF_HERE) ||
               l->task.core->session == NULL) {
        task_end(&l->task, P2P_ENOENT, _("it is not on this computer"));
    } else {
        struct endpoint near[GLIMPSE_HOLDERS];
        size_t count =
            lan_locate(l->task.core->lan, j->m->hash, near, GLIMPSE_HOLDERS);

        l->task.item = l->held.name[0] != '\0' ? l->held : l->listed;
        l->task.glimpse =
            glimpse_start(l->task.core, l->task.command->group, j->m,
                          head.first_piece, head.piece_count, on_glimpse, l);
        glimpse_set_holders(l->task.glimpse, near, count);
        task_await(&l->task);
    }
}

static void find_inside(struct looking *l)
{
    struct lookjob *j = &l->job;

    if (lookjob_find(j, l->task.command->text) < 0) {
        answer_done(l);
        return;
    }
    if (l->task.command->kind != COMMAND_CONTENTS) {
        lookjob_use_older(j);
    }
    if (l->task.command->kind != COMMAND_LOOK) {
        answer(l);
    } else if (j->is_folder) {
        task_end(&l->task, P2P_EINVAL,
                 _("it is a folder; 'contents' shows what is in it"));
    } else {
        get_beginning(l);
    }
}

/* The copy that the listed version would update, or NULL. */
static struct index_row *find_older(const struct looking *l)
{
    struct index_row *row =
        index_main(l->task.core->index, &l->listed, INDEX_ANY_KIND);

    return row != NULL && row->serial < l->listed.serial && !row->is_away
               ? row
               : NULL;
}

static void on_older_open(void *looking)
{
    struct looking *l = looking;
    const struct index_row *row;

    if (!task_resume(&l->task, 0, NULL)) {
        return;
    }
    row = find_older(l);
    if (row != NULL && row->transfer != NULL &&
        transfer_content(row->transfer) != NULL) {
        l->job.older = content_ref(transfer_content(row->transfer));
    }
    find_inside(l);
}

static void go_inside(struct looking *l, const struct manifest *m)
{
    struct index_row *older = l->job.content == NULL ? find_older(l) : NULL;

    l->job.m = manifest_ref(m);
    if (older != NULL) {
        transfer_when_open(l->task.core, older, on_older_open, l);
    } else {
        find_inside(l);
    }
}

/* ---- Which item --------------------------------------------------------- */

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct looking *l = arg;

    if (code == 0) {
        manifest_free(l->task.core->last_look);
        l->task.core->last_look = m;
    }
    if (task_resume(&l->task, code, text)) {
        go_inside(l, m);
    }
}

static void take_transfer(struct looking *l, const struct transfer *t)
{
    struct core *c = l->task.core;
    struct lookjob *j = &l->job;
    const struct catalog *k = filelist_loaded(c->files, j->item.group);
    const struct catalog_file *f =
        k != NULL ? catalog_get(k, transfer_listing(t)->hash) : NULL;

    mem_set_string(&j->item.publisher, transfer_publisher(t));
    if (f != NULL && j->item.credit == NULL) {
        j->item.credit = filelist_credit(c, j->item.group, f);
    }
    j->item.state = transfer_state(t);
    l->held = *transfer_listing(t);
    j->chosen = choice_copy(transfer_chosen(t));
    if (transfer_content(t) != NULL) {
        j->content = content_ref(transfer_content(t));
    }
    go_inside(l, transfer_manifest(t));
}

static void take_listed(struct looking *l, const struct catalog_file *f)
{
    const struct listing listing = catalog_listing(f);
    const struct transfer *t = transfer_find_listed(l->task.core, &listing);
    const bool is_old =
        filelist_is_old(l->task.core->files, l->task.command->group);
    const struct manifest *last = l->task.core->last_look;
    const bool is_local = command_has(l->task.command, COMMAND_OPTION_IF_HERE);
    const struct index_row *older;

    if (!is_local &&
        core_is_of_screen(l->task.core, l->task.command->request)) {
        newscmd_mark_seen(l->task.core->news, l->task.command->group, f->hash);
    }
    l->listed = listing;
    l->job.item.publisher = mem_strdup(f->publisher);
    l->job.item.credit =
        filelist_credit(l->task.core, l->task.command->group, f);
    l->job.item.time = f->time;
    l->job.item.seeders = is_old ? f->near_seeders : f->seeders;
    l->job.item.leechers = is_old ? f->near_leechers : f->leechers;
    older = is_local ? find_older(l) : NULL;
    if (t != NULL) {
        take_transfer(l, t);
    } else if (last != NULL && inquiry_fits(&listing, last)) {
        go_inside(l, last);
    } else if (older != NULL && older->transfer != NULL &&
               l->task.command->kind == COMMAND_CONTENTS) {
        take_transfer(l, older->transfer);
    } else if (is_local &&
               (older == NULL || l->task.command->kind == COMMAND_CONTENTS)) {
        task_end(&l->task, P2P_ENOENT, _("it is not on this computer"));
    } else {
        inquiry_start(l->task.core, &listing, on_manifest, l);
    }
}

/* Words that name no item may be FOLDER/INSIDE. */
static bool take_inside(struct command *command, const struct catalog *k)
{
    const size_t length =
        command->text == NULL ? catalog_folder_length(k, command->name) : 0;

    if (length > 0) {
        command->text = mem_strdup(command->name + length + 1);
        command->name[length] = '\0';
    }
    return length > 0;
}

static void begin(void *looking);

static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct looking *l = arg;
    const struct catalog_file *f;
    struct err e = {0};

    if (!task_resume(&l->task, code, text)) {
        return;
    }
    if ((f = catalog_choose(k, l->task.command->name, &e)) != NULL) {
        take_listed(l, f);
    } else if (e.code == P2P_ENOENT && take_inside(l->task.command, k)) {
        begin(l);
    } else {
        task_end(&l->task, e.code, e.text);
    }
}

/* What is known here is enough, so that it works without a tracker. */
static void begin(void *looking)
{
    struct looking *l = looking;
    struct core *c = l->task.core;
    const struct command *asked = l->task.command;
    const struct catalog *k;
    const struct catalog_file *f;
    struct transfer *t;
    struct err e = {0};

    if (!task_resume(&l->task, 0, NULL) || transfer_wait_opened(c, begin, l)) {
        return;
    }
    k = filelist_loaded(c->files, asked->group);
    if (k != NULL && !filelist_is_old(c->files, asked->group) &&
        (f = catalog_choose(k, asked->name, &e)) != NULL) {
        take_listed(l, f);
    } else if (e.code != P2P_EINVAL &&
               transfer_find_named(c, asked->group, asked->name, &t, &e) == 0) {
        take_transfer(l, t);
    } else if (c->session == NULL) {
        task_end(&l->task, e.code, e.text);
    } else {
        filelist_ask_known(c->files, asked->group, asked->name, on_listed, l);
    }
}

void lookcmd_run(struct core *c, const struct command *command)
{
    struct looking *l;
    unsigned count = 0;

    if (command->group == NULL || command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
        return;
    }
    for (const struct task *t = NULL;
         (t = tasks_next(c, &look_task, t)) != NULL;) {
        count++;
    }
    if (count == LOOKCMD_MAX) {
        struct err e = {0};

        err_set(
            &e, P2P_EBUSY,
            _("at most %d previews run at once; try again when one is done"),
            LOOKCMD_MAX);
        core_reply(c, command->request, e.code, e.text);
        return;
    }
    l = task_new(c, command, &look_task);
    l->job.item.group = mem_strdup(command->group);
    l->job.wants_picture = (command->options & COMMAND_OPTION_PICTURE) != 0;
    l->job.is_canceled = &l->task.is_stopped;
    begin(l);
}
