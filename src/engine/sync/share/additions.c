/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/additions.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/profile/profile.h"
#include "engine/local/scan/hash_reuse.h"
#include "engine/local/scan/tree.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/leaves.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/versionfiles.h"
#include "engine/local/update/versions.h"
#include "engine/local/store/provenance.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

bool additions_are_possible(const struct core *c, const struct index_row *copy)
{
    return copy->is_directory && copy->pending == NULL &&
           profile_user(c->profile) != NULL &&
           !text_equal(copy->by, profile_user_id(c->profile));
}

struct index_row *additions_find_copy(struct core *c, const char *group,
                                      const char *name, const char *path)
{
    char *folder = additions_folder(name, profile_user(c->profile));
    struct index_row *row = NULL, *best = NULL;

    while (folder != NULL &&
           (row = index_named(c->index, folder, row)) != NULL) {
        char *place = additions_are_possible(c, row)
                          ? mem_join(row->directory, row->file_name)
                          : NULL;

        if (text_equal(place, path) && strcmp(row->group, group) == 0 &&
            (best == NULL || row->serial > best->serial)) {
            best = row;
        }
        free(place);
    }
    free(folder);
    return best;
}

/* ---- Which files they are ------------------------------------------------ */

struct selector {
    struct additions_scan *scan;
    struct hash_reuse *copy, *shared; /* `shared` may be NULL */
    /* Sets of file sizes and Merkle roots: `contents` for all remembered
     * versions, `current` for the copy's version. */
    struct map *contents, *current;
    struct map *placed; /* set of the paths written by an abandoned update */
    struct map *kept;   /* the copy's kept files (kept.h) */
    struct tree tree;
};

static bool is_published(void *selector, const char *path)
{
    const struct selector *x = selector;

    return x->shared != NULL && hash_reuse_has(x->shared, path);
}

/* A file of the downloaded version is never an addition. */
static bool must_read(void *selector, const char *path)
{
    const struct selector *x = selector;

    return !hash_reuse_has(x->copy, path);
}

static int fill_sets(struct selector *x, struct err *e)
{
    const struct item_record *r = x->copy->record;
    struct plan_step step;
    struct buf done;
    int rv;

    if (x->scan->paths != NULL) {
        versions_collect_contents(x->scan->db, &r->listing, r->manifest,
                                  x->contents);
    }
    for (size_t i = 0; x->scan->paths != NULL && i < r->manifest->file_count;
         i++) {
        const struct manifest_file *f = &r->manifest->files[i];

        (void)map_put(x->current, &f->size, sizeof f->size, x);
        (void)map_put(x->current, f->root, VERSIONFILES_SHORT_ROOT, x);
    }
    buf_init(&done, PACK_MAX);
    rv = plan_load_done(x->scan->db, r, &done, e);
    for (struct unpack u = {buf_head(&done), buf_length(&done), false};
         planfile_unpack(&u, &step);) {
        if (step.new.path != NULL && strchr(step.new.path, '/') != NULL) {
            (void)map_put_text(x->placed, strchr(step.new.path, '/') + 1, x);
        }
    }
    buf_close(&done);
    return rv;
}

/* Whether `f` has the content of one of the author's files. Release 0.8 did not
 * record the files that an exclusion left behind, so earlier versions count
 * too, unless the user has restored or already shared the file. */
static bool is_duplicate(const struct selector *x, const struct tree_file *f,
                         bool is_shared)
{
    const struct map *known =
        is_shared || provenance_is_own(x->scan->db, &f->stamp) ? x->current
                                                               : x->contents;
    uint8_t root[MANIFEST_HASH];
    struct stat status;
    bool is_read = true;

    if (f->stamp.size == 0 ||
        map_get(known, &f->stamp.size, sizeof(uint64_t)) == NULL) {
        return false;
    }
    if (x->shared != NULL && f->source > 0) {
        memcpy(root, x->shared->record->manifest->files[f->source - 1].root,
               sizeof root);
    } else {
        const int fd =
            beneath_open_file(x->tree.dir, f->path, O_RDONLY, &status);

        is_read = fd >= 0 && leaves_hash_file(fd, f->stamp.size, root);
        fd_close(fd);
    }
    return is_read && map_get(known, root, VERSIONFILES_SHORT_ROOT) != NULL;
}

/* Collect `f` if it is an addition. An edit of the author's file is not, even
 * after an update has moved it aside. An addition that was moved aside for a
 * new file of the author's still is. */
static void select_file(const struct selector *x, const struct tree_file *f)
{
    const bool is_shared =
        x->shared != NULL && (hash_reuse_has(x->shared, f->path) ||
                              hash_reuse_find(x->shared, &f->stamp) > 0);

    if (hash_reuse_has(x->copy, f->path) ||
        map_get_text(x->placed, f->path) != NULL ||
        provenance_find_owner(map_get_text(x->kept, f->path), x->tree.dir,
                              f->path, HASH_TOUCHED) != OWNER_USER ||
        hash_reuse_guess_renamed(x->copy, &f->stamp) > 0 ||
        (!is_shared && strstr(f->path, " (" PLAN_KEPT_WORD " ") != NULL &&
         !provenance_is_own(x->scan->db, &f->stamp)) ||
        provenance_is_edit(x->scan->db, x->copy->record, f->path) ||
        provenance_owner(false, NULL, is_duplicate(x, f, is_shared)) !=
            OWNER_USER) {
        return;
    }
    x->scan->unshared += !is_shared;
    if (x->scan->paths != NULL) {
        tree_collect_path(x->scan->paths, f->path);
    }
}

/* Whether the scanned folder really is the copy. If another folder had taken
 * its path, all of its files would count as additions. */
static bool is_copy(const struct selector *x)
{
    const struct item_record *r = x->copy->record;
    struct xattr_tag found, own;
    bool is;

    item_mark(r, &own);
    is = xattr_tag_read(x->tree.dir, ".", &found) &&
         memcmp(found.item, own.item, XATTR_TAG_ITEM) == 0;
    for (size_t i = 0; !is && i < x->tree.count; i++) {
        const struct tree_file *f = &x->tree.files[i];
        const uint32_t at = hash_reuse_at(x->copy, &x->tree, f->path);

        is = at > 0 && f->stamp.size > 0 &&
             f->stamp.size == r->manifest->files[at - 1].size &&
             f->stamp.mtime_ns == r->stamps[at - 1].mtime_ns;
    }
    return is;
}

static int select_files(struct selector *x, struct err *e)
{
    const struct item_record *r = x->copy->record;
    char *path = mem_join(r->directory, r->file_name);
    const int rv = tree_scan(
        &x->tree,
        &(struct tree_setup){.path = path,
                             .rules = {.db = x->scan->db,
                                       .remembers = x->scan->paths != NULL,
                                       .group = r->group,
                                       .keeps_kept = true,
                                       .hidden = HIDDEN_NONE,
                                       .downloads = x->scan->downloads,
                                       .is_published = is_published,
                                       .must_read = must_read,
                                       .arg = x},
                             .cancel = x->scan->cancel},
        e);

    free(path);
    if (rv < 0) {
        return rv;
    }
    if (!is_copy(x)) {
        tree_close(&x->tree);
        return err_set(e, P2P_EINVAL,
                       _("%s/%s exists already, and has none of the files that "
                         "were downloaded there"),
                       r->directory, r->file_name);
    }
    if (x->scan->paths != NULL) {
        rules_store_patterns(x->tree.rules, true);
        (void)rules_store_verdicts(x->tree.rules, true);
    }
    if (x->shared != NULL && x->scan->paths != NULL) {
        const struct manifest *m = x->shared->record->manifest;

        (void)hash_reuse_match(x->shared, &x->tree);
        for (size_t i = 0; i < m->file_count; i++) {
            /* A shared file that is unreadable for now is not deleted. */
            if (tree_is_below(x->tree.held, m->files[i].true_path)) {
                tree_collect_path(x->scan->paths, m->files[i].true_path);
            }
        }
    }
    for (size_t i = 0; i < x->tree.count && !atomic_load(x->scan->cancel);
         i++) {
        select_file(x, &x->tree.files[i]);
    }
    tree_close(&x->tree);
    return 0;
}

int additions_scan(struct additions_scan *s, struct err *e)
{
    struct selector x = {.scan = s,
                         .copy = hash_reuse_load(s->db, s->copy, NULL),
                         .shared = item_exists(s->db, s->shared)
                                       ? hash_reuse_load(s->db, s->shared, NULL)
                                       : NULL,
                         .contents = map_new(),
                         .current = map_new(),
                         .kept = map_new(),
                         .placed = map_new()};
    int rv;

    if (x.copy == NULL || kept_load(s->db, s->copy.copy, x.kept) < 0) {
        rv = err_set(e, P2P_EIO, _("cannot read %s"), "profile.db");
    } else {
        rv = fill_sets(&x, e);
        rv = rv < 0 ? rv : select_files(&x, e);
    }
    map_free(x.contents, NULL);
    map_free(x.current, NULL);
    map_free(x.placed, NULL);
    map_free(x.kept, free);
    hash_reuse_free(x.copy);
    hash_reuse_free(x.shared);
    return rv;
}
