/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/version/versionjob.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/changes/changes.h"
#include "engine/front/command/lookjob.h"
#include "engine/front/version/versionname.h"
#include "engine/front/version/versionpast.h"
#include "engine/local/index/index.h"
#include "engine/local/store/item.h"
#include "engine/local/update/versionfiles.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/published_folders.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "msgq/command.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* Returns the main copy's row, or NULL. */
static const struct index_row *find_place(const struct versionjob *j,
                                          uint8_t copy[INDEX_HASH])
{
    const struct index_row *row =
        index_main(j->task.core->index, &j->item, INDEX_ANY_KIND);

    if (row != NULL) {
        memcpy(copy, row->copy, INDEX_HASH);
    } else {
        indexrow_copy_key(&(struct index_row){.group_id = j->item.group,
                                              .by = j->item.by,
                                              .name = j->item.name,
                                              .directory = j->command->path,
                                              .file_name = j->item.name},
                          copy);
    }
    return row;
}

static void on_locked(void *job)
{
    struct versionjob *j = job;
    uint8_t copy[INDEX_HASH];
    const struct index_row *row = find_place(j, copy);

    if (memcmp(copy, j->lock.copy, INDEX_HASH) != 0) {
        versionjob_lock(j, j->on_locked); /* another copy is the main one now */
        return;
    }
    if (row != NULL) {
        j->held = row->key;
    }
    j->on_locked(j);
}

void versionjob_lock(struct versionjob *j, task_fn *next)
{
    uint8_t copy[INDEX_HASH];
    const struct copylock_target target = {
        copy, j->item.name, COPYLOCK_FILES | COPYLOCK_MAIN | COPYLOCK_RECORD};

    (void)find_place(j, copy);
    j->on_locked = next;
    local_copies_await_lock(&j->task, &j->lock, target, on_locked);
}

/* One that is only listed so far. */
static void add_newest(struct versionjob *j)
{
    struct versions *list = &j->list;
    struct version v =
        versions_describe((struct signed_manifest){&j->item, j->newest});
    struct manifest *old;

    if (list->count > 0 &&
        (list->all->listing.serial >= j->item.serial ||
         strcmp(list->all->listing.hash, j->item.hash) == 0)) {
        return;
    }
    if (list->count > 0 && versionpast_load(j, list->all->hash, &old) == 0) {
        struct diff *d = diff_new(old, j->newest);

        v.changes = diff_count(d);
        v.previous_serial = list->all->listing.serial;
        memcpy(v.previous, old->hash, MANIFEST_HASH);
        diff_free(d);
        manifest_free(old);
    }
    list->all = mem_resize(list->all, list->count + 1, sizeof v);
    memmove(list->all + 1, list->all, list->count++ * sizeof v);
    list->all[0] = v;
}

static int choose_version(struct versionjob *j)
{
    j->version = versionname_find(j->list, j->command->version,
                                  j->command->seconds, clock_wall(), &j->err);
    if (j->err.code == P2P_ENOENT && j->past != NULL) {
        return err_set(
            &j->err, P2P_ENOENT,
            _("version %s is not on this computer, and no member who is online "
              "has offered it; 'versions' lists those that are known"),
            j->command->version);
    }
    if (j->version != NULL &&
        versionpast_load(j, j->version->hash, &j->manifest) < 0) {
        return j->past != NULL
                   ? err_set(&j->err, P2P_EAGAIN,
                             _("nobody online has it; try again later"))
                   : err_set(&j->err, P2P_EIO, _("cannot read %s"),
                             "profile.db");
    }
    return j->err.code;
}

/* While an update begins, its row and the database name different versions. */
static int load_copy(struct versionjob *j)
{
    j->copy = item_load_at(j->db, j->held.copy, NULL);
    if (j->copy != NULL) {
        j->held = item_key(j->copy);
    } else if (item_exists(j->db, j->held)) { /* for the reason of the error */
        return item_load(j->db, j->held, &j->copy, &j->err);
    }
    return 0;
}

static int open_local(struct versionjob *j)
{
    const struct item_record nowhere = {
        .group = j->command->group, .name = j->item.name, .listing = j->item};

    if (load_copy(j) < 0) {
        return j->err.code;
    }
    j->list =
        versions_list(j->db, j->copy != NULL ? &j->copy->listing : &j->item);
    if (j->newest != NULL) {
        add_newest(j);
    }
    j->files = versionfiles_open(j->db, j->copy != NULL ? j->copy : &nowhere);
    if (j->copy != NULL) {
        versionfiles_add_inherited(j->files, j->db, j->copy);
    }
    if (j->command->kind == COMMAND_VERSIONS) {
        versions_count_here(j->db, j->list, j->newest, j->files);
    }
    return 0;
}

/* Its lock was free meanwhile, so the copy may have another version or state.
 */
static int reload_copy(struct versionjob *j)
{
    struct item_record *old = j->copy;
    bool is_same;
    int rv;

    if (old == NULL || j->on_locked == NULL) {
        return 0;
    }
    is_same = memcmp(old->manifest->hash, j->held.hash, MANIFEST_HASH) == 0;
    if (is_same && memcmp(old->copy, j->held.copy, INDEX_HASH) != 0 &&
        item_exists(j->db, item_key(old))) {
        /* It is a further copy now, and the lock is that of the main one. */
        return err_set(&j->err, P2P_ECANCELED,
                       _("its files were replaced or removed meanwhile"));
    }
    if (is_same && (memcmp(old->copy, j->held.copy, INDEX_HASH) != 0 ||
                    !item_exists(j->db, j->held))) {
        return 0; /* it has moved or gone, but the staging has not */
    }
    j->copy = NULL;
    rv = item_load_with(j->db, j->held, is_same ? old->manifest : NULL,
                        &j->copy, &j->err);
    item_record_free(old);
    return rv;
}

int versionjob_open(struct versionjob *j)
{
    j->err = (struct err){0};
    rows_close(&j->rows);
    rows_init(&j->rows, ROWS_NONE);
    if ((j->files == NULL ? open_local(j) : reload_copy(j)) < 0) {
        return j->err.code;
    }
    if (j->past != NULL && !versionpast_merge(j)) {
        return P2P_EAGAIN;
    }
    return j->command->version != NULL && j->manifest == NULL
               ? choose_version(j)
               : 0;
}

void versionjob_switch(struct versionjob *j, const struct version *v,
                       struct manifest *m)
{
    revert_close(&j->revert);
    manifest_free(j->manifest);
    versionpast_end_search(j->past);
    j->version = v;
    j->manifest = m;
}

void versionjob_close(struct versionjob *j)
{
    manifest_free(j->newest);
    manifest_free(j->manifest);
    item_record_free(j->copy);
    versionfiles_free(j->files);
    versionpast_free(j->past);
    published_folders_free(j->published);
    revert_close(&j->revert);
    rows_close(&j->rows);
    rules_free(j->ignore.rules);
    free(j->ignore.patterns);
    map_free(j->ignore.spared, NULL);
    manifest_free(j->ignore.manifest);
    free(j->ignore.data);
    map_free(j->publishable, NULL);
    map_free(j->left_out, NULL);
    free(j->downloads);
    free(j->list.all);
    free(j->text);
    free(j->missing);
    local_copies_unlock(&j->staging);
    local_copies_unlock(&j->lock);
}

struct item_record *versionjob_make_record(const struct versionjob *j)
{
    struct item_record *r = mem_calloc(1, sizeof *r);

    r->group = mem_strdup(j->command->group);
    r->name = mem_strdup(j->manifest->name);
    r->listing = j->version->listing;
    r->manifest = manifest_ref(j->manifest);
    return r;
}

void versionjob_list(struct versionjob *j)
{
    rows_init(&j->rows, ROWS_VERSIONS);
    for (size_t i = 0; i < j->list.count; i++) {
        const struct version *v = &j->list.all[i];

        *(struct row_version *)rows_add(&j->rows) = (struct row_version){
            .hash = mem_strdup(v->listing.hash),
            .id =
                mem_printf("%.*s%s", LISTING_HASH_SHORT, v->listing.hash,
                           versionpast_is_marked(j->past, v->hash) ? "?" : ""),
            .date = (int64_t)v->listing.serial,
            .size = v->listing.size,
            .added = v->changes.of[DIFF_NEW],
            .changed = v->changes.of[DIFF_CHANGED],
            .renamed = v->changes.of[DIFF_MOVED],
            .removed = v->changes.of[DIFF_REMOVED],
            .is_foreign = versionpast_is_foreign(j->past, v->hash),
            .is_recoverable = v->here < v->contents &&
                              versionpast_is_offered(j->past, v->hash),
            .here = v->here >= v->contents ? HERE_WHOLE
                    : v->here > 0          ? HERE_PART
                                           : HERE_NO};
    }
}

void versionjob_changes(struct versionjob *j)
{
    static const struct manifest nothing;
    struct manifest *old = NULL;

    if (j->version->previous_serial != 0 &&
        versionpast_load(j, j->version->previous, &old) < 0) {
        (void)err_set(&j->err, P2P_ENOENT,
                      _("the version before it has expired; 'contents "
                        "--version' lists its files"));
        return;
    }
    rows_init(&j->rows, ROWS_CHANGES);
    changes_add_difference(&j->rows, CHANGE_IN_VERSION,
                           old != NULL ? old : &nothing, j->manifest);
    manifest_free(old);
}

void versionjob_contents(struct versionjob *j)
{
    struct lookjob look = {
        .m = manifest_ref(j->manifest),
        .kept = j->files,
        .item = {.group = mem_strdup(j->command->group),
                 .time = (int64_t)j->version->listing.serial}};

    if (lookjob_find(&look, j->command->text) == 0) {
        (void)versionpast_load(j, j->version->previous, &look.previous);
        lookjob_list(&look);
        j->rows = look.rows;
        rows_init(&look.rows, ROWS_NONE);
    }
    j->err = look.err;
    lookjob_close(&look);
}
