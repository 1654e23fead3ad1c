/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versioncmd.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/task.h"
#include "engine/front/version/versionfetch.h"
#include "engine/front/version/versionjob.h"
#include "engine/front/version/versionlocal.h"
#include "engine/front/version/versionpast.h"
#include "engine/front/version/versionplace.h"
#include "engine/front/version/versionrevert.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/provenance.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/published_folders.h"
#include "engine/sync/mirror/watches.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/oldversion/continuation.h"
#include "engine/sync/oldversion/oldversion_access.h"
#include "engine/sync/share/sharing.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_unavailable.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

struct version_query {
    struct versionjob job; /* begins with the task */
    bool is_listed;
    struct oldversion_poll
        *relisting; /* while the holders are asked for that */
    bool has_asked_holders;
    struct versionfetch *fetch; /* or NULL */
};

static bool publishes(const struct command *c)
{
    return c->kind == COMMAND_REVERT && !versionlocal_is_asked(c);
}

/* Keep or drop the note of `status` that a newer version has ended a revert. */
static void set_ended(const struct versionjob *j, bool is_ended)
{
    struct map *all = j->task.core->ended_reverts;
    const struct listing *item = &j->task.item;
    char *key = mem_join(item->group, item->name);

    free(is_ended ? map_put_text(all, key, mem_dup(item, sizeof *item))
                  : map_remove_text(all, key));
    free(key);
}

static void query_clear(void *query)
{
    struct version_query *q = query;
    struct versionjob *j = &q->job;

    if (j->task.lost == TASK_VERSION && !j->task.is_committed) {
        set_ended(j, true);
    }
    if (j->suspended != NULL && j->task.core->pool != NULL) {
        transfer_come_back(j->suspended);
    }
    versionfetch_free(q->fetch);
    oldversion_poll_free(q->relisting);
    versionjob_close(j);
}

static const struct task_type version_task = {
    .size = sizeof(struct version_query), .clear = query_clear};

static void warn_of_members(struct version_query *q)
{
    struct versionjob *j = &q->job;
    const struct command *c = j->command;
    const char *obstacles = versionfetch_obstacles(q->fetch);
    const struct err first = j->err;
    bool is_marked = false;

    if (obstacles != NULL && first.code != 0) {
        (void)err_set(&j->err, first.code, "%s; %s", first.text, obstacles);
    } else if (obstacles != NULL && c->kind == COMMAND_VERSIONS) {
        core_warn(q->job.task.core, c->request, "no_past", c->group, "%s",
                  obstacles);
    }
    for (size_t i = 0; i < j->list.count; i++) {
        is_marked |= (j->version == NULL || j->version == &j->list.all[i]) &&
                     versionpast_is_marked(j->past, j->list.all[i].hash);
    }
    if (is_marked && first.code == 0 && c->kind != COMMAND_REVERT) {
        core_warn(q->job.task.core, c->request, "earlier_key", c->group, "%s",
                  _("Your present key has not signed the versions that are "
                    "marked with ?, so a thief could have made them"));
    }
}

static void warn_of_stall(const struct version_query *q)
{
    const struct versionjob *j = &q->job;
    char *command = status_inline(versionrevert_command(
        j, command_has(j->command, COMMAND_OPTION_EXACT) ? "" : "--exact"));

    core_warn(q->job.task.core, j->command->request, "still_stalled",
              j->command->group,
              _("Nothing is published, since its watch stopped after a mass "
                "change. %s moves all other files "
                "to the trash and publishes; 'share' publishes them too"),
              command);
    free(command);
}

/* A served directory publishes its files itself. */
static void publish(struct version_query *q)
{
    struct versionjob *j = &q->job;
    const struct command *c = j->command;
    const bool is_renamed =
        strcmp(strrchr(c->path, '/') + 1, j->manifest->true_name) != 0;
    char *text = mem_printf(_("Restored as %s"), c->path);

    if (j->text != NULL) {
        core_warn(q->job.task.core, c->request, "not_reverted", c->group, "%s",
                  j->text);
    }
    if (j->ignore.unreverted > 0) {
        core_warn(q->job.task.core, c->request, "not_reverted", c->group,
                  _("Files that .p2pignore excludes stay as they are: %u"),
                  j->ignore.unreverted);
    }
    if (j->may_expose) {
        core_warn(q->job.task.core, c->request, "kept_private", c->group, "%s",
                  _("Unpublished files stay so, since .p2pignore may no longer "
                    "exclude all that it did. Check it, then 'share' the "
                    "folder; a watch waits until then"));
    } else if (j->strays > 0 && !j->is_stalled && !j->has_watch &&
               !command_has(c, COMMAND_OPTION_WATCH)) {
        core_warn(q->job.task.core, c->request, "kept_private", c->group,
                  _("Files that this version lacks stay unpublished until you "
                    "'share' the folder: %zu"),
                  j->strays);
    }
    if (j->is_served) {
        task_end(&j->task, 0, text);
    } else if (j->is_stalled && j->strays > 0) {
        warn_of_stall(q);
        task_end(&j->task, 0, text);
    } else {
        task_set_text(q->job.task.core, c->request, text);
        watches_share_reverted(
            q->job.task.core,
            &(struct command){.kind = COMMAND_UPLOAD_FILE,
                              .request = c->request,
                              .group = c->group,
                              .path = c->path,
                              .as = is_renamed ? j->manifest->true_name : NULL,
                              .options = COMMAND_OPTION_REPLACE |
                                         (c->options & COMMAND_OPTION_WATCH)},
            j->publishable, j->may_expose);
        j->publishable = NULL;
        task_free(&j->task);
    }
    free(text);
}

/* A stop came after the files were put back, in the search for other files. */
static void end_unpublished(struct versionjob *j)
{
    char *restored = mem_printf(_("Restored as %s"), j->command->path);
    char *text = mem_printf("%s; %s", restored, j->task.verdict.text);

    task_end(&j->task, j->task.verdict.code, text);
    free(text);
    free(restored);
}

static void answer(void *query)
{
    struct version_query *q = query;
    struct versionjob *j = &q->job;
    const uint64_t request = j->command->request;

    if (j->command->kind == COMMAND_DOWNLOAD_FILE) {
        word_check_get(j->task.core, request, j->command->group,
                       j->command->only, j->command->exclude, j->manifest);
    }
    warn_of_members(q);
    core_warn_of_silent_disk(q->job.task.core, q->job.command->request);
    if (j->missing != NULL &&
        (j->err.code == 0 || !core_is_of_screen(q->job.task.core, request))) {
        core_warn(q->job.task.core, request, "not_kept", j->command->group,
                  _("Left out: %s"), j->missing);
    }
    if (j->err.code != 0 && j->task.verdict.code != 0 && j->task.is_committed &&
        publishes(j->command)) {
        end_unpublished(j);
    } else if (j->err.code != 0) {
        task_end(&j->task, j->err.code, j->err.text);
    } else if (versionlocal_is_asked(j->command)) {
        task_end(&j->task, 0, j->text);
    } else if (j->command->kind == COMMAND_REVERT) {
        publish(q);
    } else {
        task_end_with(&j->task, 0, j->text, &j->rows);
    }
}

static void work(void *query)
{
    struct versionjob *j = &((struct version_query *)query)->job;

    if (versionjob_open(j) < 0) {
        return;
    }
    if (j->command->kind == COMMAND_DOWNLOAD_FILE) {
        versionplace_build(j);
    } else if (versionlocal_is_asked(j->command)) {
        versionlocal_check(j);
    } else if (j->command->kind == COMMAND_REVERT) {
        versionrevert_run(j);
    } else if (j->command->kind == COMMAND_CHANGES) {
        versionjob_changes(j);
    } else if (j->command->kind == COMMAND_CONTENTS) {
        versionjob_contents(j);
    } else {
        versionjob_list(j);
    }
}

static void submit(void *query);

static void on_worked(void *query)
{
    struct version_query *q = query;
    struct versionjob *j = &q->job;

    if (q->fetch != NULL && versionfetch_continue(q->fetch)) {
        local_copies_unlock(&j->lock);
        task_await(&j->task);
    } else if (j->has_vanished || (versionfetch_obstacles(q->fetch) == NULL &&
                                   versionrevert_go_back(j))) {
        submit(q);
    } else if (versionlocal_is_asked(j->command) && j->err.code == 0) {
        versionlocal_start(j, answer);
    } else {
        answer(q);
    }
}

/* A watch that has not seen the damage yet would publish its rest once the
 * files are back. A fetch may have taken days, so the row is found anew. */
static void prepare_revert(struct version_query *q)
{
    struct versionjob *j = &q->job;
    const struct index_row *row =
        index_main(q->job.task.core->index, &j->item, INDEX_ANY_KIND);

    if (row != NULL && j->is_served && row->is_away) {
        provenance_note_revert(j->db, row);
    }
    j->is_stalled =
        row != NULL && watches_stall(q->job.task.core, row, j->has_vanished);
    j->has_watch =
        row != NULL && row->is_watched && !j->is_stalled && !j->has_vanished;
    j->has_vanished = false;
    free(j->downloads);
    j->downloads = sharing_list_downloads(q->job.task.core, j->command->group);
}

static void on_locked(void *query)
{
    struct version_query *q = query;

    if (publishes(q->job.command)) {
        prepare_revert(q);
    }
    task_write(&q->job.task, DISK_BULK, work, on_worked);
}

/* Two reverts would fetch into one staging. */
static int reserve_staging(struct versionjob *j)
{
    uint8_t item[INDEX_HASH] = {0};
    const struct copylock_target target = {item, j->item.name,
                                           COPYLOCK_STAGING};

    xattr_tag_item(j->item.group, j->item.by, j->item.name, item);
    if (local_copies_try_lock(j->task.core, &j->staging, target)) {
        return 0;
    }
    return err_set(&j->err, P2P_EBUSY,
                   _("%s is being reverted or updated already"), j->item.name);
}

static void submit(void *query)
{
    struct version_query *q = query;
    struct versionjob *j = &q->job;

    if (!task_resume(&j->task, 0, NULL)) {
        return;
    }
    if (versionfetch_failure(q->fetch) != NULL) {
        j->err = *versionfetch_failure(q->fetch);
        answer(q);
        return;
    }
    if (publishes(j->command) && reserve_staging(j) < 0) {
        answer(q);
    } else if (j->command->kind == COMMAND_REVERT) {
        versionjob_lock(j, on_locked);
    } else if (j->command->kind == COMMAND_DOWNLOAD_FILE) {
        published_folders_free(j->published);
        j->published = published_folders_list(j->task.core);
        task_write(&j->task, DISK_BULK, work, on_worked);
    } else {
        task_read(&j->task, DISK_BULK, work, on_worked);
    }
}

static void begin(struct version_query *q)
{
    struct versionjob *j = &q->job;

    if (q->is_listed && !versionlocal_is_asked(j->command) &&
        versionfetch_is_author(q->job.task.core, j)) {
        q->fetch = versionfetch_start(q->job.task.core, j, submit, q);
        task_await(&j->task);
    } else if (!publishes(j->command)) {
        submit(q);
    } else {
        char *advice = continuation_advice(q->job.task.core, j->command->group,
                                           j->item.by, j->item.name);

        (void)err_set(
            &j->err, P2P_EACCES, "%s",
            advice != NULL
                ? advice
                : _("only its author can revert it, while it is shared; "
                    "'get --version' builds what this computer has"));
        free(advice);
        answer(q);
    }
}

/* What is here does not depend on the newest manifest. */
static void on_newest(void *query, int code, const char *text,
                      struct manifest *m)
{
    struct version_query *q = query;
    struct versionjob *j = &q->job;
    struct core *c = q->job.task.core;
    const struct index_row *row;

    j->newest = m;
    if (!task_resume(&j->task, 0, NULL)) {
        return;
    }
    row = index_main(c->index, &j->item,
                     INDEX_ANY_KIND); /* an update may have begun */
    if (row == NULL && code != 0) {
        task_end(&j->task, code, text);
        return;
    }
    if (row != NULL) {
        j->held = row->key;
        j->is_served = row->is_served;
    }
    j->task.item = j->item;
    if (publishes(j->command)) {
        set_ended(j, false);
    }
    begin(q);
}

static bool is_mine(const struct core *c, const char *by)
{
    return text_equal(by, profile_user_id(c->profile));
}

/* The author also finds her item by a listing that is older, or no longer
 * counts. She can revert no namesake. */
static const struct catalog_file *choose_file(const struct version_query *q,
                                              const struct catalog *k,
                                              struct err *e)
{
    const struct command *asked = q->job.command;
    const struct profile *p = q->job.task.core->profile;
    const struct catalog_file *f = catalog_choose(k, asked->name, e);
    const struct catalog_file *own = oldversion_access_listed(
        k, profile_user_id(p), listing_name_in(asked->name));

    return own != NULL &&
                   (publishes(asked) || (f == NULL && e->code != P2P_EINVAL)) &&
                   listing_is_by((struct listing[]){catalog_listing(own)},
                                 profile_user(p), asked->name)
               ? own
               : f;
}

static void on_listed(void *query, int code, const char *text,
                      const struct catalog *k);

static void on_relisted(void *query)
{
    struct version_query *q = query;
    const struct command *asked = q->job.command;

    oldversion_poll_free(q->relisting);
    q->relisting = NULL;
    if (task_resume(&q->job.task, 0, NULL)) {
        filelist_ask_known(q->job.task.core->files, asked->group, asked->name,
                           on_listed, q);
    }
}

/* The tracker may have lost an item of mine. */
static bool ask_holders(struct version_query *q)
{
    struct core *c = q->job.task.core;
    const struct command *asked = q->job.command;
    const struct index_row *row =
        transfer_row_named(c, asked->group, asked->name);

    if (q->has_asked_holders || (row != NULL && !is_mine(c, row->by))) {
        return false;
    }
    q->has_asked_holders = true;
    q->relisting = oldversion_poll_relist(
        c, asked->group, listing_name_in(asked->name), on_relisted, q);
    return q->relisting != NULL;
}

static void on_listed(void *query, int code, const char *text,
                      const struct catalog *k)
{
    struct version_query *q = query;
    struct versionjob *j = &q->job;
    const struct command *asked = j->command;
    struct err e = {0};
    const struct catalog_file *f = k != NULL ? choose_file(q, k, &e) : NULL;
    struct index_row *row =
        versionlocal_is_asked(asked)
            ? versionlocal_find_withdrawn(q->job.task.core, asked)
            : NULL;

    (void)code; /* without a list, the copy here is used */
    if (!task_resume(&j->task, 0, text)) {
        return;
    }
    if (f != NULL) {
        j->item = catalog_listing(f);
        q->is_listed = true;
        if (asked->kind == COMMAND_REVERT) {
            j->task.item = j->item;
        }
        if (index_listed(q->job.task.core->index, &j->item) == NULL) {
            inquiry_start(q->job.task.core, &j->item, on_newest, q);
        } else {
            on_newest(q, 0, NULL, NULL);
        }
    } else if (row == NULL && k != NULL && e.code != P2P_EINVAL &&
               ask_holders(q)) {
        task_await(&j->task);
    } else if (row == NULL &&
               transfer_row_choose(q->job.task.core, asked->group, asked->name,
                                   &row, &j->err) < 0) {
        j->err = e.code != 0 ? e : j->err;
        answer(q);
    } else {
        mem_set_string(&j->command->group, row->group);
        (void)transfer_row_listing(q->job.task.core, row, &j->item);
        on_newest(q, 0, NULL, NULL);
    }
}

/* The list may take seconds, and a share or removal of the copy in that time
 * must end the revert too. The copy may be behind, so the hash stays empty. */
static void set_item_from_copy(struct task *t)
{
    struct index_row *row;

    if (transfer_row_choose(t->core, t->command->group, t->command->name, &row,
                            &(struct err){0}) == 0 &&
        (is_mine(t->core, row->by) || !publishes(t->command))) {
        indexrow_listing(row, &t->item);
        t->item.hash[0] = '\0';
    }
}

void versioncmd_run(struct core *c, const struct command *command)
{
    struct version_query *q;

    if (command->name == NULL ||
        (command->kind == COMMAND_REVERT && command->version == NULL) ||
        (command->path != NULL && command->path[0] != '/')) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
        return;
    }
    if (command_has(command, COMMAND_OPTION_ADOPT | COMMAND_OPTION_KEEP |
                                 COMMAND_OPTION_NO_KEEP)) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("--version needs a new path, outside the present copy"));
        return;
    }
    if ((command->options & COMMAND_OPTION_EXACT) != 0 &&
        command->only != NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("--exact is for a whole version, and not for --only"));
        return;
    }
    if (versionlocal_is_asked(command) &&
        (command->options != COMMAND_OPTION_LOCAL || command->only != NULL)) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("--local takes no other option"));
        return;
    }
    q = task_new(c, command, &version_task);
    q->job.db = profile_db(c->profile);
    q->job.command = q->job.task.command;
    if (command->kind == COMMAND_REVERT) {
        mem_set_string(&q->job.command->path,
                       core_download_dir(c, command->request));
        set_item_from_copy(&q->job.task);
        q->job.had_copy = q->job.task.item.name[0] != '\0';
        q->job.lock.needs_transfer = versionlocal_is_asked(command);
    }
    if (c->session == NULL || command->group == NULL) {
        on_listed(q, P2P_ENOTRACKER, NULL, NULL);
    } else {
        filelist_ask_known(c->files, command->group, command->name, on_listed,
                           q);
    }
}
