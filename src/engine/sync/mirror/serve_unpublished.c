/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/mirror/serve_unpublished.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/metarow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/place.h"
#include "engine/local/store/unpublished.h"
#include "engine/sync/mirror/mirror_parts.h"
#include "engine/sync/mirror/treewatch.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "msgq/command.h"
#include "msgq/status.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "wire/manifest.h"

#define NS_PER_S INT64_C(1000000000)

static struct unpublished_file *find(const struct mirror *s, const char *path)
{
    char *absolute = mem_join(s->directory, path);
    struct unpublished_file *f = map_get_text(s->unpublished->files, absolute);

    free(absolute);
    return f;
}

/* Returns NULL if the file lies elsewhere. */
static const char *path_of(const struct mirror *s,
                           const struct unpublished_file *f)
{
    const size_t length = strlen(s->directory);
    const bool is_inside =
        strncmp(f->path, s->directory, length) == 0 && f->path[length] == '/';

    return is_inside ? f->path + length + 1 : NULL;
}

/* The mtime of the item's own file. A damaged row has the stamp of the file
 * that has taken its path. */
static int64_t find_mtime_ns(struct core *c, const struct index_row *row)
{
    struct manifest *m =
        row->state == INDEX_DAMAGED ? transfer_read_manifest(c, row) : NULL;
    int64_t mtime_ns = row->stamp.mtime_ns;

    if (m != NULL && m->files[0].has_mtime && m->files[0].mtime >= 0 &&
        m->files[0].mtime <= INT64_MAX / NS_PER_S) {
        mtime_ns = m->files[0].mtime * NS_PER_S;
    }
    manifest_free(m);
    return mtime_ns;
}

void serve_unpublished_add(struct mirror *s, const char *path,
                           const struct index_row *row)
{
    char *absolute = mem_join(s->directory, path);

    unpublished_store(s->unpublished,
                      unpublished_add(s->unpublished, absolute, row->size,
                                      find_mtime_ns(s->core, row)));
    free(absolute);
    /* The file may have moved, so new files wait for a scan that seeks it. */
    if (s->plan.found != NULL) {
        s->plan.file_cursor = s->plan.found->file_count;
    }
    if (s->watch != NULL) {
        treewatch_scan(s->watch, NULL, 0);
    }
}

bool serve_unpublished_has(const struct mirror *s, const char *path)
{
    return find(s, path) != NULL;
}

bool serve_unpublished_take(struct mirror *s, const char *path)
{
    struct unpublished_file *f = find(s, path);

    if (f == NULL) {
        return false;
    }
    unpublished_remove(s->unpublished, f);
    core_touch_status(s->core);
    return true;
}

void serve_unpublished_forget(struct core *c, const struct command *command)
{
    if (command->path != NULL && command->group != NULL) {
        unpublished_forget(profile_db(c->profile), command->group,
                           command->path);
    }
}

/* An item also leaves the list when a later one takes its place. */
static bool has_successor(const struct mirror *s, const struct index_row *row)
{
    return row->is_retired || original_newer(s->core, row) != NULL;
}

void serve_unpublished_note_row(struct mirror *s, const char *path,
                                const struct index_row *row)
{
    if (!row->is_withdrawn) {
        (void)serve_unpublished_take(s, path);
    } else if (!has_successor(s, row) && !serve_unpublished_has(s, path)) {
        serve_unpublished_add(s, path, row);
    }
}

static char *withdrawing_key(const struct index_row *row)
{
    char hex[2 * INDEX_HASH + 1];

    hex_encode(row->hash, INDEX_HASH, hex);
    return mem_printf("withdrawing %s", hex);
}

static bool is_listed(const struct mirror *s, const struct index_row *row)
{
    struct filelist *files = s->core->files;
    char hex[2 * INDEX_HASH + 1];

    hex_encode(row->hash, INDEX_HASH, hex);
    return filelist_is_current(files, s->group) &&
           catalog_get(filelist_catalog(files, s->group), hex) != NULL;
}

bool serve_unpublished_is_in_doubt(const struct mirror *s,
                                   const struct index_row *row)
{
    return !is_listed(s, row) && !has_successor(s, row) &&
           !metarow_has(profile_db(s->core->profile), withdrawing_key(row));
}

void serve_unpublished_set_withdrawing(const struct mirror *s,
                                       const struct index_row *row, bool is)
{
    metarow_set(profile_db(s->core->profile), withdrawing_key(row),
                is ? "" : NULL);
}

static bool is_missed(const struct mirror *s, const struct dirscan *found,
                      const struct unpublished_file *f)
{
    const char *path = path_of(s, f);

    return path != NULL && f->is_missing && dirscan_find(found, path) == NULL &&
           !dirscan_may_hold(found, path) &&
           !place_served_is_away(s->disks, path);
}

static bool reload(struct mirror *s)
{
    struct unpublished *u = unpublished_load(s->unpublished->db, s->group);

    if (u->code < 0) {
        unpublished_free(u);
        return false;
    }
    if (map_count(u->files) != map_count(s->unpublished->files)) {
        core_touch_status(s->core);
    }
    unpublished_free(s->unpublished);
    s->unpublished = u;
    return true;
}

/* Whether a file was unpublished that no scan has looked for yet. */
static bool is_any_sought(const struct mirror *s)
{
    const struct unpublished_file *f;
    size_t cursor = 0;

    do {
        f = map_next(s->unpublished->files, &cursor, NULL, NULL);
    } while (f != NULL && !(f->is_new && path_of(s, f) != NULL));
    return f != NULL;
}

bool serve_unpublished_begin(struct mirror *s, const struct dirscan *found)
{
    const struct unpublished_file *f;
    size_t cursor = 0;

    if (!unpublished_is_current(s->unpublished) && !reload(s)) {
        return false;
    }
    while ((f = map_next(s->unpublished->files, &cursor, NULL, NULL)) != NULL) {
        if (found->paths != NULL && is_missed(s, found, f)) {
            return false;
        }
    }
    return !is_any_sought(s);
}

void serve_unpublished_end(struct mirror *s, const struct dirscan *found)
{
    struct unpublished_file *f;
    size_t cursor = 0;

    while ((f = map_next(s->unpublished->files, &cursor, NULL, NULL)) != NULL) {
        if (is_missed(s, found, f)) {
            unpublished_remove(s->unpublished, f);
            core_touch_status(s->core);
        }
    }
}

void serve_unpublished_add_status(const struct mirror *s, struct rows *list)
{
    const struct unpublished_file *f;
    size_t cursor = 0;

    while ((f = map_next(s->unpublished->files, &cursor, NULL, NULL)) != NULL) {
        char *shown;

        if (!f->is_inferred || f->is_missing || path_of(s, f) == NULL) {
            continue;
        }
        shown = name_escape_printable(f->path, strlen(f->path));
        status_add(
            list,
            (struct status_entry){
                .kind = STATUS_UNPUBLISHED,
                .key = f->path,
                .group = s->group,
                .cause = leftout_word(LEFTOUT_MOVED_PRIVATE),
                .message = mem_printf(
                    _("%s stays private, since it may be a file that was "
                      "unpublished. To publish it, share it."),
                    shown),
                .command = status_command("share", f->path, s->group, NULL)});
        free(shown);
    }
}
