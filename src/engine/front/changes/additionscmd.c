/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/changes/additionscmd.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/front/changes/takejob.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/index.h"
#include "engine/local/index/metarow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/update/versionfiles.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/mirrors_parts.h"
#include "engine/sync/mirror/watches.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/share/additions.h"
#include "engine/sync/share/sharecmd.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/glimpse.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

#define TAKEN_KEY "taken %s/%s" /* in meta: group, additions -> their hash */

void additionscmd_share(struct core *c, const struct command *command)
{
    struct command upload = {.kind = COMMAND_UPLOAD_FILE,
                             .request = command->request,
                             .group = command->group,
                             .options = COMMAND_OPTION_WATCH};
    struct index_row *row;
    struct err e = {0};

    if (command->group == NULL || command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
    } else if (transfer_row_choose(c, command->group, command->name, &row, &e) <
               0) {
        core_reply(c, command->request, e.code, e.text);
    } else if (!additions_are_possible(c, row)) {
        core_reply(c, command->request, P2P_EINVAL,
                   _("only for your copy of somebody else's folder"));
    } else {
        upload.path = mem_join(row->directory, row->file_name);
        upload.as =
            mem_printf(ADDITIONS_NAME, row->name, profile_user(c->profile));
        watches_share(c, &upload);
        free(upload.path);
        free(upload.as);
    }
}

/* ---- Rows ---------------------------------------------------------------- */

/* My original to which `f` adds, or NULL. */
static const struct index_row *find_folder(struct core *c, const char *group,
                                           const struct catalog_file *f)
{
    char *name =
        f->is_directory ? additions_folder(f->name, f->publisher) : NULL;
    const struct index_row *row =
        name != NULL ? sharing_find_own(c, group, name, NULL) : NULL;

    free(name);
    return row != NULL && row->is_original && row->is_directory &&
                   strcmp(row->by, f->by) != 0
               ? row
               : NULL;
}

static bool is_taken(const struct core *c, const char *group,
                     const struct catalog_file *f)
{
    char *hash = metarow_get(profile_db(c->profile),
                             mem_printf(TAKEN_KEY, group, f->name));
    const bool is = text_equal(hash, f->hash);

    free(hash);
    return is;
}

void additionscmd_fill_row(struct core *c, const struct catalog_file *f,
                           struct row_file *out)
{
    const struct index_row *row = NULL;

    if (!f->is_directory) {
        return;
    }
    out->adds_to = additions_folder(f->name, f->publisher);
    out->can_take =
        find_folder(c, out->group, f) != NULL && !is_taken(c, out->group, f);
    while ((row = index_named(c->index, f->name, row)) != NULL) {
        if (strcmp(row->by, f->by) == 0 && text_equal(row->group, out->group)) {
            out->shares_additions =
                watches_has_additions(c->mirrors->watches, row);
            out->files_own = out->shares_additions ? 0 : row->files_own;
        }
    }
}

/* ---- Taking them in ------------------------------------------------------ */

struct take {
    struct task task; /* its command gets the name of the folder */
    struct item_record **queue;
    struct listing *placed;
    size_t queued, placed_count;
    struct takejob job;
    struct copylock lock;
};

static void take_clear(void *take)
{
    struct take *t = take;

    while (t->queued > 0) {
        item_record_free(t->queue[--t->queued]);
    }
    takejob_reset(&t->job);
    leftout_close(&t->job.left_out);
    free(t->job.path);
    free(t->job.true_name);
    free(t->job.downloads);
    free(t->queue);
    free(t->placed);
    glimpse_end(t->task.glimpse);
    local_copies_unlock(&t->lock);
}

static const struct task_type take_task = {.size = sizeof(struct take),
                                           .clear = take_clear};

static void answer(void *take, int code, const char *why)
{
    struct take *t = take;
    const struct command *asked = t->task.command;
    char *text;

    if (!task_resume(&t->task, code, why)) {
        return;
    }
    for (size_t i = 0; i < t->placed_count;
         i++) { /* last, so that a kill leaves the offer */
        const struct listing *l = &t->placed[i];
        char *key = mem_printf(TAKEN_KEY, asked->group, l->name);

        profiledb_put(t->job.db, PROFILEDB_META, key, strlen(key), l->hash,
                      strlen(l->hash));
        core_touch_file(t->task.core, asked->group, l->hash);
        free(key);
    }
    text = mem_printf(_("Files taken into %s: %u"), asked->name, t->job.taken);
    if (core_is_of_screen(t->task.core, asked->request)) {
        core_notice(t->task.core, NOTICE_DONE, asked->group, asked->name, "%s",
                    text);
    }
    task_end(&t->task, 0, text);
    free(text);
}

static void finish(struct take *t)
{
    struct core *c = t->task.core;
    const struct command *asked = t->task.command;
    struct takejob *j = &t->job;
    const struct index_row *row =
        sharing_find_own(c, asked->group, asked->name, j->path);
    const bool is_ours_to_publish = row != NULL && !row->is_up_to_date;
    const struct sharecmd_order order = {.group = asked->group,
                                         .path = j->path,
                                         .name = j->true_name,
                                         .on_end = answer,
                                         .arg = t};

    task_commit(&t->task,
                _("the files are taken in, and may still be published"));
    core_warn_left_out(c, asked->request, asked->group, &j->left_out);
    if (is_ours_to_publish && j->has_changes) {
        core_warn(c, asked->request, "other_changes", asked->group,
                  _("%s has other changes too; share it again to publish all"),
                  asked->name);
    }
    if (!is_ours_to_publish || j->has_changes || j->taken == 0) {
        answer(t, 0, NULL);
    } else if (sharecmd_order(c, &order) == 0) {
        answer(t, P2P_EACCES, _("you are not in its group"));
    }
}

static void work(void *take)
{
    struct takejob *j = &((struct take *)take)->job;

    (j->needed == NULL ? takejob_choose : takejob_place)(j);
}

static void take_next(struct take *t);

static void on_placed(void *take)
{
    struct take *t = take;

    if (!task_resume(&t->task, t->job.err.code, t->job.err.text)) {
        return;
    }
    glimpse_end(t->task.glimpse);
    t->task.glimpse = NULL;
    t->placed = mem_resize(t->placed, t->placed_count + 1, sizeof *t->placed);
    t->placed[t->placed_count++] = t->job.record->listing;
    takejob_reset(&t->job);
    local_copies_unlock(&t->lock);
    take_next(t);
}

/* A watch or another command may have published the folder meanwhile. */
static void refresh_folder(struct take *t)
{
    const struct index_row *row =
        sharing_find_own(t->task.core, t->task.command->group,
                         t->task.command->name, t->job.path);

    if (row != NULL) {
        t->job.folder = row->key;
    }
}

static void on_locked(void *take)
{
    refresh_folder(take);
    task_write(take, DISK_BULK, work, on_placed);
}

static void place(struct take *t)
{
    const struct copylock_target target = {t->job.folder.copy,
                                           t->task.item.name, COPYLOCK_FILES};

    local_copies_await_lock(&t->task, &t->lock, target, on_locked);
}

static void on_fetched(void *take, int code, const char *why,
                       struct content *content)
{
    struct take *t = take;
    const struct manifest *m = t->job.record->manifest;

    t->task.source = NULL;
    if (!task_resume(&t->task, code, why)) {
        return;
    }
    for (uint32_t i = 0; i < m->file_count; i++) {
        if (bitfield_test(t->job.needed, i)) {
            const struct storage *s = content_storage(content);
            char *path = storage_relative_path(s, i);

            versionfiles_add(t->job.files, m->files[i].root,
                             (struct versionfile){s->directory, path});
            free(path);
        }
    }
    place(t);
}

static void on_chosen(void *take)
{
    struct take *t = take;
    const struct takejob *j = &t->job;

    if (!task_resume(&t->task, j->err.code, j->err.text)) {
        return;
    }
    if (bitfield_count(j->needed) > 0) {
        t->task.source = &j->record->listing;
        t->task.glimpse =
            glimpse_start_files(t->task.core, t->task.command->group,
                                j->record->manifest, j->needed, on_fetched, t);
        task_await(&t->task);
    } else {
        place(t);
    }
}

static void on_manifest(void *take, int code, const char *text,
                        struct manifest *m)
{
    struct take *t = take;
    const struct index_row *held =
        index_listed(t->task.core->index, &t->job.record->listing);

    t->job.record->manifest = m;
    if (held != NULL) {
        memcpy(t->job.record->copy, held->copy, sizeof held->copy);
    }
    refresh_folder(t);
    if (task_resume(&t->task, code == 0 && !m->is_directory ? P2P_EINVAL : code,
                    text)) {
        task_read(&t->task, DISK_BULK, work, on_chosen);
    }
}

static void take_next(struct take *t)
{
    if (t->queued == 0) {
        finish(t);
        return;
    }
    t->job.record = t->queue[--t->queued];
    inquiry_start(t->task.core, &t->job.record->listing, on_manifest, t);
}

static void enqueue(struct take *t, const struct catalog_file *f)
{
    struct item_record r = {.group = mem_strdup(t->task.command->group),
                            .name = mem_strdup(f->name),
                            .listing = catalog_listing(f)};

    (void)snprintf(r.publisher, sizeof r.publisher, "%s", f->publisher);
    t->queue =
        mem_resize(t->queue, t->queued + 1, sizeof(struct item_record *));
    t->queue[t->queued++] = mem_dup(&r, sizeof r);
}

/* The folder's name means all additions that were not taken before. */
static const struct index_row *fill_queue(struct take *t,
                                          const struct catalog *k,
                                          const struct catalog_file *f)
{
    const char *group = t->task.command->group;
    const struct index_row *row = find_folder(t->task.core, group, f);
    size_t cursor = 0;

    if (row != NULL) {
        enqueue(t, f);
        return row;
    }
    row = sharing_find_own(t->task.core, group, f->name, NULL);
    if (row == NULL || !row->is_original || !row->is_directory) {
        (void)err_set(
            &t->job.err, P2P_EINVAL,
            _("only for additions to a folder that you share from here"));
        return NULL;
    }
    while ((f = catalog_next(k, &cursor)) != NULL) {
        if (find_folder(t->task.core, group, f) == row &&
            !is_taken(t->task.core, group, f)) {
            enqueue(t, f);
        }
    }
    return row;
}

static void on_listed(void *take, int code, const char *text,
                      const struct catalog *k)
{
    struct take *t = take;
    const struct catalog_file *f;
    const struct index_row *row;

    if (!task_resume(&t->task, code, text)) {
        return;
    }
    f = catalog_choose(k, t->task.command->name, &t->job.err);
    row = f != NULL ? fill_queue(t, k, f) : NULL;
    if (row == NULL) {
        task_end(&t->task, t->job.err.code, t->job.err.text);
        return;
    }
    mem_set_string(&t->task.command->name, row->name);
    indexrow_listing(row, &t->task.item);
    t->job.path = mem_join(row->directory, row->file_name);
    t->job.downloads = sharing_list_downloads(t->task.core, row->group);
    if (sharing_find_behind(t->task.core, row->group, row->name, t->job.path) !=
        NULL) {
        task_end(&t->task, P2P_EEXIST,
                 _("another computer of yours has a newer version of the "
                   "folder; download that first"));
        return;
    }
    take_next(t);
}

void additionscmd_take(struct core *c, const struct command *command)
{
    if (command->group == NULL || command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
    } else if (!core_refuse_without_tracker(c, command->request)) {
        struct take *t = task_new(c, command, &take_task);

        t->job.db = profile_db(c->profile);
        t->job.is_canceled = &t->task.is_stopped;
        filelist_ask(c->files, command->group, NULL, on_listed, t);
    }
}
