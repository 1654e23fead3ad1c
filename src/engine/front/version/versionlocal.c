/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versionlocal.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/core/state/core.h"
#include "engine/front/version/versionjob.h"
#include "engine/front/version/versionplace.h"
#include "engine/local/disk/naming.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/index/masschange_store.h"
#include "engine/local/store/place.h"
#include "engine/local/update/checkout.h"
#include "engine/local/update/reselect.h"
#include "engine/local/update/versionfiles.h"
#include "engine/sync/oldversion/oldversion_access.h"
#include "engine/sync/transfer/transfer_missing.h"
#include "engine/sync/transfer/transfer_update.h"
#include "msgq/command.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

bool versionlocal_is_asked(const struct command *c)
{
    return c->kind == COMMAND_REVERT && command_has(c, COMMAND_OPTION_LOCAL);
}

struct index_row *versionlocal_find_withdrawn(struct core *c,
                                              const struct command *asked)
{
    struct index_row *row = NULL;
    struct listing l;

    while ((row = index_named(c->index, listing_name_in(asked->name), row)) !=
           NULL) {
        indexrow_listing(row, &l);
        if (row->wish == INDEX_NOT_WANTED &&
            text_equal(row->group, asked->group) &&
            listing_is_called(&l, row->publisher, asked->name)) {
            break;
        }
    }
    return row;
}

/* ---- On a worker --------------------------------------------------------- */

static void refuse_replaced(struct versionjob *j)
{
    (void)err_set(&j->err, P2P_ECANCELED,
                  _("its files were replaced or removed meanwhile"));
}

static void refuse(struct versionjob *j)
{
    (void)err_set(&j->err, P2P_EINVAL,
                  _("--local is for a download on this computer, and not for "
                    "an original"));
}

/* A selected file that a version has removed is in no selection any more. */
static void choose_removed(const struct versionjob *j, struct item_record *r)
{
    struct diff *d = diff_new(r->manifest, j->copy->manifest);
    struct bitfield *excluded = selection_excluded(r->filter, r->manifest);

    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        const struct manifest_file *f = &r->manifest->files[i];

        if (d->old_files[i].kind == DIFF_REMOVED && f->size > 0 &&
            versionfiles_find(j->files, f) != NULL) {
            (void)bitfield_set(r->chosen, i);
        }
    }
    bitfield_subtract(r->chosen, excluded);
    bitfield_free(excluded);
    diff_free(d);
}

/* With the copy's selection; the user's edits and deletions stay. */
static struct item_record *make_record(const struct versionjob *j)
{
    struct item_record *r = versionjob_make_record(j);

    r->directory = mem_strdup(j->copy->directory);
    r->file_name = mem_strdup(j->copy->file_name);
    r->mode = ITEM_FOLLOW;
    reselect_record(
        r, &(struct reselect_task){.old = j->copy, .origin = RESELECT_RECORD});
    if (r->chosen != NULL) {
        choose_removed(j, r);
    }
    return r;
}

static void refuse_missing(struct versionjob *j, const struct bitfield *missing)
{
    char *names = versionplace_name_missing(j, missing);

    (void)err_set(&j->err, P2P_ENOENT,
                  _("expired, or never kept on this computer (%u): %s"),
                  (unsigned)bitfield_count(missing), names);
    free(names);
}

/* A few files may lack, such as those that the user had edited. */
static void check_files(struct versionjob *j)
{
    struct item_record *r = make_record(j);
    const struct manifest *m = r->manifest;
    struct bitfield *missing = bitfield_new((uint32_t)m->file_count);
    uint32_t wanted = 0;

    for (uint32_t i = 0; i < m->file_count; i++) {
        wanted += choice_has(r->chosen, i);
        if (choice_has(r->chosen, i) && m->files[i].size > 0 &&
            versionfiles_find(j->files, &m->files[i]) == NULL) {
            (void)bitfield_set(missing, i);
        }
    }
    if (bitfield_count(missing) > wanted / 2) {
        refuse_missing(j, missing);
    }
    bitfield_free(missing);
    item_record_free(r);
}

void versionlocal_check(struct versionjob *j)
{
    const struct item_record *copy = j->copy;

    if (copy == NULL && j->had_copy) {
        refuse_replaced(j);
    } else if (copy == NULL || copy->is_original) {
        refuse(j);
    } else if (j->version->listing.serial >= copy->listing.serial) {
        (void)err_set(&j->err, P2P_EINVAL,
                      _("--local needs a version before that of your copy"));
    } else if (place_look(j->db, copy->directory, copy->file_name, NULL,
                          &j->err) == PLACE_HERE) {
        check_files(j);
        if (copy->staging == NULL) {
            j->copy->staging = revert_choose_staging(copy);
        }
    }
    if (j->err.code == 0 && copy != NULL && !copy->complete &&
        item_base_load(j->db, copy->copy, NULL) < 0) {
        (void)err_set(&j->err, P2P_EINVAL,
                      _("its download is unfinished; 'remove' that first, or "
                        "use 'get --version'"));
    }
}

static char *describe_result(struct versionjob *j, const struct checkout *k)
{
    const struct item_record *r = k->record;
    char *names, *text;

    if (bitfield_count(k->missing) == 0) {
        /* The earlier selection is not stored: see choose_removed(). */
        return mem_printf(
            r->chosen == NULL
                ? _("%s/%s is restored; its update is paused")
                : _("%s/%s is restored as far as the trash still had your "
                    "selected files; its update is paused"),
            r->directory, r->file_name);
    }
    names = versionplace_name_missing(j, k->missing);
    text = mem_printf(
        _("Restored, except %s; any edits are kept as \"my changes\""), names);
    if (j->missing == NULL) {
        j->missing = mem_strdup(names);
    }
    free(names);
    return text;
}

static void tell(struct versionjob *j, const struct checkout *k,
                 const char *notice)
{
    char *text = describe_result(j, k);

    j->text =
        notice != NULL ? mem_printf("%s; %s", text, notice) : mem_strdup(text);
    free(text);
}

/* The staging gets other files than the journal of the update tells of. */
static int drop_journal(struct versionjob *j)
{
    char *path = item_file(profiledb_dir(j->db), j->held.copy, "journal");
    const int rv =
        unlink(path) < 0 && errno != ENOENT
            ? err_set_errno(&j->err, errno, _("cannot delete %s"), path)
            : 0;

    free(path);
    return rv;
}

static void put_back(struct versionjob *j, const struct item_record *base)
{
    struct item_record *r = make_record(j);
    struct checkout k = {.db = j->db,
                         .record = r,
                         .files = j->files,
                         .is_canceled = &j->task.is_stopped};
    char *disk = r->manifest->is_directory
                     ? staging_parent(r->directory, r->file_name)
                     : mem_strdup(r->directory);
    char *notice = NULL;

    /* The disk may have gone while the command waited for its lock. */
    if (place_look(j->db, r->directory, r->file_name, NULL, &j->err) ==
            PLACE_HERE &&
        naming_choose_in(r->manifest, disk, r->file_name, &r->layout,
                         &j->err) == 0 &&
        drop_journal(j) == 0) {
        j->err.code = revert_download(&k, j->copy, base, &notice, &j->err);
    }
    if (j->err.code == 0) {
        task_commit(&j->task, NULL);
        masschange_store_note_restored(j->db, &j->copy->listing,
                                       j->version->hash);
        tell(j, &k, notice);
    }
    bitfield_free(k.missing);
    item_record_free(r);
    free(notice);
    free(disk);
}

static void work(void *job)
{
    struct versionjob *j = job;
    struct item_record *base;

    if (versionjob_open(j) < 0) {
        return;
    }
    if (item_base_load(j->db, j->held.copy, &base) < 0) {
        refuse_replaced(j);
        return;
    }
    put_back(j, base);
    item_record_free(base);
}

/* ---- On the loop --------------------------------------------------------- */

static void close_copy(void *job)
{
    struct versionjob *j = job;
    struct core *c = j->task.core;
    const struct index_key checked = item_key(j->copy);
    const struct index_row *row = index_find(c->index, &j->held);

    if (row == NULL || row->transfer == NULL ||
        !index_key_equal(&checked, &j->held) ||
        memcmp(row->copy, j->lock.copy, INDEX_HASH) != 0) {
        refuse_replaced(j);
        j->on_reverted(j);
    } else if (transfer_is_at_original(row->transfer)) {
        refuse(j);
        j->on_reverted(j);
    } else {
        if (row->is_paused && row->state != INDEX_INCOMPLETE &&
            !row->is_retired) {
            oldversion_access_withhold(
                c, &j->copy->listing); /* it stays stopped */
        }
        j->task.note = _("its update is paused");
        j->suspended = row->transfer;
        transfer_update_suspend(j->suspended, j->copy->staging);
        task_write(&j->task, DISK_BULK, work, j->on_reverted);
    }
}

void versionlocal_start(struct versionjob *j, void (*done)(void *job))
{
    j->on_reverted = done;
    versionjob_lock(j, close_copy); /* a look at the files may have begun */
}
