/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/location/location_probe.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/scan/unchanged.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "engine/sync/location/location_row.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_unavailable.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

void location_probe_init(struct location_probe *p, const struct index_row *row)
{
    const struct transfer *t = row->transfer;

    *p = (struct location_probe){.directory = mem_strdup(row->directory),
                                 .name = mem_strdup(row->file_name),
                                 .hashed = location_row_stamp(row),
                                 .is_directory = row->is_directory};
    if (row->state == INDEX_INCOMPLETE) {
        p->staging =
            staging_name(row->file_name, row->group_id, row->by, row->name);
    }
    p->row = row->key;
    if (t != NULL && transfer_content(t) != NULL && !transfer_is_lost(t)) {
        p->content = content_ref(transfer_content(t));
        p->chosen = choice_copy(transfer_chosen(t));
    }
}

void location_probe_close(struct location_probe *p)
{
    content_unref(p->content);
    bitfield_free(p->chosen);
    free(p->directory);
    free(p->name);
    free(p->staging);
    free(p->why);
}

/* ---- On a worker --------------------------------------------------------- */

/* Compare a single file with its stamp. Returns false if the probe has no
 * stamp, or the file cannot be found. */
static bool compare_file(struct location_probe *p, const char *path)
{
    struct storage_stamp now;
    struct stat status;

    if (p->hashed.inode == 0 || lstat(path, &status) < 0) {
        return false;
    }
    storage_make_stamp(&status, &now);
    p->is_quiet = p->watches && status.st_nlink == 1;
    if (storage_stamp_compare(&p->hashed, &now) == STAMP_CHANGED) {
        now.ctime_ns = guard_works(p->directory) ? now.ctime_ns : 0;
        p->has_changed =
            storage_stamp_compare(&p->hashed, &now) == STAMP_CHANGED;
    }
    p->is_quiet &= !p->has_changed;
    return true;
}

static bool is_quiet_folder(const struct location_probe *p,
                            struct profiledb *db, const char *path)
{
    struct item_record *r = NULL;
    const bool is_quiet = guard_works(path) &&
                          item_load(db, p->row, &r, NULL) == 0 && r->complete &&
                          unchanged_find(r, NULL);

    item_record_free(r);
    return is_quiet;
}

static void compare_inside(struct location_probe *p)
{
    const struct manifest *m = content_manifest(p->content);
    struct storage *s = content_storage(p->content);
    struct storage_stamp *hashed = storage_expected(s);
    struct storage_stamp *now = mem_calloc(m->file_count + 1, sizeof *now);
    size_t missing;
    bool is_seen = hashed != NULL && storage_look(s, now, &missing, NULL) == 0;

    for (size_t i = 0; is_seen && i < m->file_count; i++) {
        if (choice_has(p->chosen, i)) {
            p->lacks_files |= now[i].inode == 0;
            p->has_changed |=
                (m->files[i].size | now[i].size | hashed[i].size) != 0 &&
                (now[i].inode | hashed[i].inode) != 0 &&
                storage_stamp_compare(&hashed[i], &now[i]) == STAMP_CHANGED;
        }
    }
    free(now);
    free(hashed);
}

void location_probe_take(struct location_probe *p, struct profiledb *db)
{
    char *path = mem_printf("%s/%s", p->directory, p->name);
    const struct storage *s =
        p->content != NULL ? content_storage(p->content) : NULL;
    struct err e = {0};

    if (!compare_file(p, path)) {
        p->state = place_look_at(db, p->directory, p->name, p->staging, s, &e);
    }
    if (p->state != PLACE_HERE) {
        p->why = mem_strdup(e.text);
        p->is_deleted = p->state == PLACE_MISSING &&
                        place_is_on_disk_of(path, profiledb_dir(db));
    } else if (p->watches && p->is_directory && is_quiet_folder(p, db, path)) {
        p->is_quiet = true;
    } else if (p->looks_inside && p->staging == NULL && s != NULL &&
               content_manifest(p->content)->is_directory) {
        compare_inside(p);
    }
    if (p->state == PLACE_HERE && p->notes_mounts) {
        place_note(db, path);
    }
    free(path);
}

/* ---- On the loop --------------------------------------------------------- */

struct index_row *location_probe_row(const struct location_probe *p,
                                     struct core *c)
{
    return c->is_stopping ? NULL : index_find(c->index, &p->row);
}

/* A changed file of a served directory (`is_served`) is left to that directory,
 * which hashes it again itself. */
bool location_probe_apply(const struct location_probe *p, struct core *c)
{
    struct index_row *row = location_probe_row(p, c);

    if (row == NULL) {
        return true;
    }
    if (row->transfer != NULL && !transfer_is_lost(row->transfer) &&
        (p->content == NULL || p->content != transfer_content(row->transfer))) {
        return true; /* the transfer has opened the files since the probe */
    }
    if (p->state != PLACE_HERE) {
        return location_row_set_away(c, row, p->state, p->why);
    }
    if (!p->has_changed) {
        location_row_set_back(c, row);
    } else if (row->is_served && !p->looks_inside) {
        return true;
    } else if (row->transfer == NULL) {
        transfer_when_open(c, row, NULL, NULL); /* opening checks the files */
    } else if (transfer_is_lost(row->transfer)) {
        transfer_come_back(row->transfer);
    } else {
        transfer_recheck(row->transfer);
    }
    return true;
}
