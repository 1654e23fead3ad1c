/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/lastcopy.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "engine/local/disk/attributes.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/extras.h"
#include "engine/local/disk/keylock.h"
#include "engine/local/disk/move.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/removal.h"
#include "engine/local/trash/trash.h"
#include "engine/local/update/planfile.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct rescue {
    struct profiledb *db;
    const struct item_record *record;
    int home, bin; /* open directories */
    char *place;   /* the bin's path */
    /* An original's placed files that have no edits. NULL for a download, whose
     * edited files are never among the placed ones. */
    struct bitfield *unchanged;
    struct planfile *files; /* what goes to the trash */
    size_t count, moved;
    uint64_t published_bytes; /* of the files without edits */
    bool has_edits, has_published;
};

static void add_file(struct rescue *x, struct planfile f)
{
    if ((x->count & (x->count + 1)) == 0) {
        x->files = mem_resize(x->files, 2 * x->count + 1, sizeof *x->files);
    }
    x->files[x->count++] = f;
}

static bool is_edited(const struct rescue *x, size_t file)
{
    return x->unchanged != NULL && !bitfield_test(x->unchanged, (uint32_t)file);
}

static void choose_files(struct rescue *x, const struct bitfield *placed)
{
    const struct item_record *r = x->record;

    for (size_t i = 0; i < r->manifest->file_count; i++) {
        struct planfile f;
        struct stat status;

        if (!choice_has(placed, i)) {
            continue;
        }
        f = planfile_describe(r, r->file_name, i);
        if (beneath_stat(x->home, f.path, &status) < 0) {
            planfile_close(&f);
            continue;
        }
        /* If the file changes from here on, its stamp no longer fits. */
        if (!is_edited(x, i) && r->stamps != NULL) {
            f.stamp = r->stamps[i];
        }
        if (is_edited(x, i)) {
            x->has_edits = true;
        } else {
            x->has_published = true;
            x->published_bytes += f.size;
        }
        add_file(x, f);
    }
}

static void choose_links(struct rescue *x)
{
    const struct item_record *r = x->record;

    for (size_t i = 0; i < r->manifest->extra_count; i++) {
        const struct planfile f =
            planfile_describe(r, r->file_name, r->manifest->file_count + i);

        if (f.link != NULL && extras_is_link(x->home, f.path, f.link)) {
            x->has_published = true;
            add_file(x, f);
        } else {
            planfile_close(&f);
        }
    }
}

/* Create the bin, and commit its proof before any file moves. */
static int prepare_bin(struct rescue *x, int64_t removed_ms, struct err *e)
{
    const struct item_record *r = x->record;
    struct trash_arrivals *arrivals;
    struct keylock lock;
    int rv;

    trash_lock(&lock, r->directory, r->name);
    rv = trash_make(x->db, r, &x->place, e);
    if (rv == 0) {
        arrivals = trash_arrivals_new(x->db, r, x->place, removed_ms);
        for (size_t i = 0; i < x->count; i++) {
            const struct planfile *f = &x->files[i];

            trash_arrivals_add(arrivals,
                               &(struct trash_arrival){.path = f->path,
                                                       .link = f->link,
                                                       .size = f->size,
                                                       .root = f->root,
                                                       .stamp = &f->stamp});
        }
        trash_arrivals_save(arrivals);
        rv = profiledb_flush(x->db, e);
    }
    if (rv == 0 && (x->bin = trash_open(x->place, r->directory)) < 0) {
        rv = err_set_errno(e, errno, _("cannot open %s"), x->place);
    }
    keylock_release(&lock);
    return rv;
}

static void move_back(void *rescue)
{
    struct rescue *x = rescue;

    while (x->moved > 0) {
        const char *path = x->files[--x->moved].path;

        attributes_make_parents(x->bin, path, x->home, path);
        /* After a failure the file stays in the trash, which lists it. */
        (void)move_file((struct move_path){x->bin, path},
                        (struct move_path){x->home, path});
    }
}

static int move_out(void *rescue, struct err *e)
{
    struct rescue *x = rescue;
    const char *before = "";

    for (; x->moved < x->count; x->moved++) {
        const char *path = x->files[x->moved].path;

        attributes_make_parents(x->home, path, x->bin, path);
        if (move_file((struct move_path){x->home, path},
                      (struct move_path){x->bin, path}) < 0) {
            return err_set_errno(e, errno, _("cannot move %s/%s to the trash"),
                                 x->record->directory, path);
        }
    }
    for (size_t i = 0; i < x->count; before = x->files[i++].path) {
        (void)beneath_sync_parents(x->bin, x->files[i].path, before);
    }
    (void)fd_sync_dir(x->place);
    return 0;
}

static void settle_bin(const struct rescue *x)
{
    struct keylock lock;

    trash_lock(&lock, x->record->directory, x->record->name);
    trash_seal(x->db, x->place);
    trash_settle(x->db, x->place);
    keylock_release(&lock);
}

/* The bin's lock is not held while the files move, since removal_take() locks
 * the copy, and a thread may hold only one key. */
static int take_through_trash(struct rescue *x, const struct bitfield *placed,
                              struct err *e)
{
    const struct removal_rescue rescue = {.since_ms = clock_wall_ms(),
                                          .move_out = move_out,
                                          .move_back = move_back,
                                          .arg = x};
    int rv = prepare_bin(x, rescue.since_ms, e);

    if (rv == 0) {
        rv = removal_take(x->db, x->record, placed, &rescue, e);
    }
    settle_bin(x);
    return rv;
}

static int take(struct rescue *x, struct lastcopy_order *order,
                const struct bitfield *placed, struct err *e)
{
    struct err why = {0};
    const int rv = take_through_trash(x, placed, &why);

    if (rv == 0) {
        order->outcome = x->has_edits ? LASTCOPY_EDITS : LASTCOPY_TRASHED;
        order->bin = x->has_published ? mem_strdup(x->place) : NULL;
        order->bytes = x->published_bytes;
        return 0;
    }
    if (!err_is_no_room(rv)) {
        return err_set(e, rv, "%s", why.text);
    }
    if (!order->may_delete) {
        return err_set(e, rv,
                       _("there is not enough space to move these files to the "
                         "trash; with --delete they are deleted at once"));
    }
    order->outcome = x->has_edits ? LASTCOPY_EDITS_STAY : LASTCOPY_DELETED;
    return removal_take(x->db, x->record, x->has_edits ? x->unchanged : placed,
                        &(struct removal_rescue){.since_ms = clock_wall_ms(),
                                                 .deletes_at_once = true},
                        e);
}

int lastcopy_remove(void *order, struct profiledb *db,
                    const struct item_record *r, const struct bitfield *placed,
                    struct err *e)
{
    struct lastcopy_order *o = order;
    struct rescue x = {.db = db,
                       .record = r,
                       .home =
                           open(r->directory, O_PATH | O_DIRECTORY | O_CLOEXEC),
                       .bin = -1};
    char *changed = NULL;
    int rv;

    if (x.home >= 0 && r->is_original) {
        x.unchanged = removal_unchanged(r, placed, &changed);
    }
    if (x.home >= 0) {
        choose_files(&x, placed);
    }
    if (x.count > 0) {
        choose_links(&x);
    }
    o->outcome = LASTCOPY_NONE;
    rv = x.count > 0 ? take(&x, o, placed, e)
                     : removal_take(db, r, placed, NULL, e);
    for (size_t i = 0; i < x.count; i++) {
        planfile_close(&x.files[i]);
    }
    free(x.files);
    free(x.place);
    free(changed);
    bitfield_free(x.unchanged);
    fd_close(x.bin);
    fd_close(x.home);
    return rv;
}

int lastcopy_undo(struct profiledb *db, const struct item_aside *removed,
                  const struct item_record *r, struct item_record **out,
                  struct err *e)
{
    char *place = trash_find_removal(db, r, removed->since_ms);
    const int rv = removal_undo(db, removed, place, out, e);
    struct keylock lock;

    if (rv == 0 && place != NULL) {
        trash_lock_place(&lock, db, place);
        trash_settle_undone(db, place);
        keylock_release(&lock);
    }
    free(place);
    return rv;
}
