/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/path_check/path_probe.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/index.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/scan/unchanged.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/place.h"
#include "engine/local/store/storage.h"
#include "engine/sync/path_check/path_directory.h"
#include "engine/sync/path_check/path_mark.h"
#include "engine/sync/path_check/path_root.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_unavailable.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/log.h"
#include "util/mem.h"
#include "wire/manifest.h"

void path_probe_init(struct path_probe *p, const struct index_row *row)
{
    const struct transfer *t = row->transfer;

    *p =
        (struct path_probe){.directory = mem_strdup(row->directory),
                            .name = mem_strdup(row->file_name),
                            .hashed = itemrow_stamp(row),
                            .is_directory = row->is_directory,
                            .facts.arrival_ns = path_directory_arrival_ns(row)};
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

void path_probe_close(struct path_probe *p)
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
static bool compare_file(struct path_probe *p, const char *path)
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
        p->facts.has_changed =
            storage_stamp_compare(&p->hashed, &now) == STAMP_CHANGED;
    }
    p->is_quiet &= !p->facts.has_changed;
    return true;
}

static bool is_quiet_folder(const struct path_probe *p, struct profiledb *db,
                            const char *path)
{
    struct item_record *r = NULL;
    const bool is_quiet = guard_works(path) &&
                          item_load(db, p->row, &r, NULL) == 0 && r->complete &&
                          unchanged_find(r, NULL);

    item_record_free(r);
    return is_quiet;
}

static void compare_inside(struct path_probe *p)
{
    const struct manifest *m = content_manifest(p->content);
    struct storage *s = content_storage(p->content);
    struct storage_stamp *hashed = storage_expected(s);
    struct storage_stamp *now = mem_calloc(m->file_count + 1, sizeof *now);
    size_t missing;
    bool is_seen = hashed != NULL && storage_look(s, now, &missing, NULL) == 0;

    for (size_t i = 0; is_seen && i < m->file_count; i++) {
        if (choice_has(p->chosen, i)) {
            p->facts.lacks_files |= now[i].inode == 0;
            p->facts.has_changed |=
                (m->files[i].size | now[i].size | hashed[i].size) != 0 &&
                (now[i].inode | hashed[i].inode) != 0 &&
                storage_stamp_compare(&hashed[i], &now[i]) == STAMP_CHANGED;
        }
    }
    free(now);
    free(hashed);
}

/* Sets `presence`, and `why` unless the copy is there. */
static void find_copy(struct path_probe *p, struct profiledb *db,
                      const struct storage *s)
{
    struct err e = {0};
    const enum place_state state =
        place_look_at(db, p->directory, p->name, p->staging, s, &e);

    if (state == PLACE_HERE) {
        return;
    }
    p->why = mem_strdup(e.text);
    if (state == PLACE_UNMOUNTED) {
        p->facts.presence = PRESENCE_NO_DISK;
    } else {
        p->facts.presence =
            e.code == P2P_EACCES ? PRESENCE_DENIED : PRESENCE_MISSING;
    }
}

static void examine_found(struct path_probe *p, struct profiledb *db,
                          const char *path)
{
    if (p->watches && p->is_directory && is_quiet_folder(p, db, path)) {
        p->is_quiet = true;
    } else if (p->looks_inside && p->staging == NULL && p->content != NULL &&
               content_manifest(p->content)->is_directory) {
        compare_inside(p);
    }
    if (p->notes_mounts) {
        place_note(db, path);
    }
}

static void examine_missing(struct path_probe *p, struct profiledb *db,
                            const char *path)
{
    p->is_deleted = place_is_on_disk_of(path, profiledb_dir(db));
    if (p->examines_directory) {
        p->facts.directory = path_directory_examine(p->directory, false);
    }
    if (p->root != NULL && mounts_is_below(p->directory, p->root)) {
        p->facts.is_on_other_disk =
            path_root_check_disk(db, p->root, &(struct err){0}) < 0;
    }
}

void path_probe_take(struct path_probe *p, struct profiledb *db)
{
    char *path = mem_join(p->directory, p->name);

    if (!compare_file(p, path)) {
        find_copy(p, db,
                  p->content != NULL ? content_storage(p->content) : NULL);
    }
    if (p->facts.presence == PRESENCE_FOUND) {
        examine_found(p, db, path);
    } else if (p->facts.presence != PRESENCE_NO_DISK) {
        examine_missing(p, db, path);
    }
    p->verdict = path_verdict(&p->facts);
    if (p->examines_directory) {
        log_trace("path", "%s: %s", path, path_verdict_word(p->verdict));
    }
    free(path);
}

/* ---- On the loop --------------------------------------------------------- */

struct index_row *path_probe_row(const struct path_probe *p, struct core *c)
{
    return c->is_stopping ? NULL : index_find(c->index, &p->row);
}

/* A changed file of a served directory (`is_served`) is left to that directory,
 * which hashes it again itself. */
bool path_probe_apply(const struct path_probe *p, struct core *c)
{
    struct index_row *row = path_probe_row(p, c);

    if (row == NULL) {
        return true;
    }
    if (row->transfer != NULL && !transfer_is_lost(row->transfer) &&
        (p->content == NULL || p->content != transfer_content(row->transfer))) {
        return true; /* the transfer has opened the files since the probe */
    }
    if (p->facts.presence != PRESENCE_FOUND) {
        return path_mark_away(c, row,
                              p->verdict == PATH_DISK_ABSENT ? PLACE_UNMOUNTED
                                                             : PLACE_MISSING,
                              p->why);
    }
    if (!p->facts.has_changed) {
        path_mark_back(c, row);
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
