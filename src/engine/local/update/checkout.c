/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/checkout.h"

#include <assert.h>
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/copyowner.h"
#include "engine/local/disk/filecache.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/naming.h"
#include "engine/local/disk/staging.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/place.h"
#include "engine/local/store/storage.h"
#include "engine/local/store/storage_files.h"
#include "engine/local/update/fill.h"
#include "engine/local/update/leftovers.h"
#include "engine/local/update/versionfiles.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

int checkout_copy_file(const struct checkout *k, struct storage *s, size_t file,
                       struct err *e)
{
    const struct manifest_file *f = &s->m->files[file];
    const struct versionfile *from;
    int rv = f->size == 0;

    while (rv == 0 && (from = versionfiles_find(k->files, f)) != NULL) {
        mem_set_string(&s->sources[file].directory, from->directory);
        mem_set_string(&s->sources[file].path, from->path);
        rv = fill_file(s, file, k->is_canceled, e);
        if (rv == 0) {
            versionfiles_reject(k->files, f);
        }
    }
    return rv;
}

/* Unselect a file that has no source, and delete what was written of it: its
 * first pieces may have been good. */
static int leave_out(struct storage *s, int dir, uint32_t file, struct err *e)
{
    char *path = storage_relative_path(s, file);
    const char *name;
    const int parent = beneath_open_parent(dir, path, false, &name);
    const int rv =
        (parent < 0 || unlinkat(parent, name, 0) < 0) && errno != ENOENT
            ? STORAGE_FAIL(s, _("cannot delete %s/%s"), path, e)
            : 0;

    bitfield_clear(s->chosen, file);
    bitfield_clear(s->dirty, file);
    fd_close(parent);
    free(path);
    return rv;
}

static int fill(struct checkout *k, struct storage *s, int dir, struct err *e)
{
    int rv = 0;

    for (uint32_t i = 0; i < s->m->file_count && rv >= 0; i++) {
        rv = bitfield_test(s->chosen, i) ? checkout_copy_file(k, s, i, e) : 1;
        if (rv == 0) {
            (void)bitfield_set(k->missing, i);
            rv = leave_out(s, dir, i, e);
        }
    }
    if (rv >= 0 && bitfield_count(s->chosen) > 0) {
        rv = storage_finish(s, e);
    }
    if (!storage_is_complete(s)) {
        filecache_forget(s);
        (void)leftovers_clear(k->db, k->record, dir, NULL, NULL);
    }
    k->undated = storage_undated(s);
    return rv < 0 ? rv : 0;
}

/* Create the staging, after clearing what a killed run has left there. */
static int stage(const struct checkout *k, struct storage *s, int dir,
                 struct err *e)
{
    struct stat status;
    int rv = beneath_stat(dir, s->name, &status) == 0
                 ? err_set(e, P2P_EEXIST, _("%s exists already"), s->path)
                 : storage_stage(s, dir, e);

    if (rv == 0 && s->was_begun) {
        (void)leftovers_clear(k->db, k->record, dir, NULL, NULL);
        rv = storage_stage(s, dir, e);
    }
    return rv == 0 && s->was_begun
               ? err_set(e, P2P_EEXIST, _("%s exists already"), s->part)
               : rv;
}

static int choose_names(struct profiledb *db, struct item_record *r,
                        struct err *e)
{
    char *path = mem_join(r->directory, r->file_name);
    int rv =
        layout_is_name(r->file_name)
            ? place_check_mounted(db, path, e)
            : err_set(e, P2P_EINVAL, _("this cannot be the name of a file"));

    free(path);
    rv = rv < 0 ? rv : storage_make_directory(r->directory, e);
    rv = rv < 0 ? rv
                : naming_choose_in(r->manifest, r->directory, r->file_name,
                                   &r->layout, e);
    if (layout_own_name(r->layout) != NULL) {
        mem_set_string(&r->file_name, layout_own_name(r->layout));
    }
    /* Named after the hash, so that it differs from the staging of a download
     * of the same item. */
    r->staging = staging_name(r->file_name, r->listing.group, r->listing.by,
                              r->listing.hash);
    return rv;
}

int checkout_run(struct checkout *k, struct err *e)
{
    struct item_record *r = k->record;
    struct storage *s;
    int dir, rv;

    assert(k->inside == NULL || copyowner_may_write(k->inside));
    rv = choose_names(k->db, r, e);
    k->missing = bitfield_new((uint32_t)r->manifest->file_count);
    if (rv < 0) {
        return rv;
    }
    s = storage_new(ITEM_SITE(r));
    s->chosen = choice_copy(r->chosen);
    s->sources = mem_calloc(s->m->file_count, sizeof *s->sources);
    s->may_clone = true;
    s->omits_extras = !item_is_whole(r);
    s->mark = xattr_tag_of_checkout;
    dir = storage_open_directory(s, e);
    rv = dir < 0 ? dir : stage(k, s, dir, e);
    rv = rv < 0 ? rv : fill(k, s, dir, e);
    fd_close(dir);
    storage_unref(s);
    return rv;
}
