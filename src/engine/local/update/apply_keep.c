/* SPDX-License-Identifier: MIT */
/* apply_keep: the part of an update that implements --keep, and that looks
 * after leftovers, the author's files that stayed when an exclusion began. A
 * file of either kind is no longer held, but is on the copy's list
 * (index/kept.h), so no later plan removes or replaces it. */
#include "config.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/index/kept.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/store/provenance.h"
#include "engine/local/update/apply_internal.h"
#include "engine/local/update/plan.h"
#include "engine/local/trash/trash.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/manifest.h"

enum { RENAME_TRIES = 10000 };

bool apply_is_revert(const struct planner *p)
{
    return p->t->omitted != NULL ||
           (p->t->new->is_original && p->t->new->mode == ITEM_REPAIR);
}

/* Paths are compared by spelling_key(), since the disk may treat names that
 * differ only in case as the same. */
size_t apply_find_conflict(const struct planner *p, const char *path)
{
    const char *end = path;
    bool is_taken = false;

    while (!is_taken && *end != '\0') {
        char *part, *key;

        end = strchrnul(end + 1, '/');
        part = mem_strndup(path, (size_t)(end - path));
        key = spelling_key(part);
        is_taken = map_get(p->taken, key, strlen(key) + (*end == '/')) != NULL;
        free(key);
        free(part);
    }
    return is_taken ? (size_t)(end - path) : 0;
}

/* "NAME/a/b" is listed as "a/b". */
static const char *relative(const char *path)
{
    const char *slash = strchr(path, '/');

    return slash != NULL ? slash + 1 : "";
}

bool apply_is_kept(const struct planner *p, const char *path,
                   const uint8_t *root)
{
    const struct kept_file *f = map_get_text(p->kept, relative(path));

    return f != NULL && (root == NULL || memcmp(f->root, root, KEPT_ROOT) == 0);
}

void apply_unkeep(struct planner *p, const char *path)
{
    p->has_kept_changed |= apply_is_kept(p, path, NULL);
    free(map_remove_text(p->kept, relative(path)));
}

/* A stale journal would corrupt its database,
 * and a stale file in a hidden directory such as .git would confuse its
 * program. */
bool apply_may_keep(const struct planner *p, const struct planfile *f)
{
    const char *hidden = strstr(f->path, "/.");
    const bool is_journal = f->path[sidecar_stem(f->path)] != '\0' &&
                            sidecar_has_database(p->home.fd, f->path);

    return !is_journal && f->link == NULL && !f->is_directory &&
           *relative(f->path) != '\0' &&
           (hidden == NULL || strchr(hidden + 1, '/') == NULL);
}

/* Returns an unused path with "(kept DATE)" in the component that ends at
 * `length`, for free(). If that lies in a hidden directory such as .git, the
 * directory gets the label, so that the file does not confuse its program. */
static char *choose_new_path(const struct planner *p, const char *path,
                             size_t length)
{
    char label[sizeof "kept " + TRASH_DATE_MAX] = "kept ", *to = NULL, *head;
    const char *hidden = strstr(path, "/.");
    int number = 0;

    if (hidden != NULL && hidden < path + length) {
        length = (size_t)(strchrnul(hidden + 1, '/') - path);
    }
    head = mem_strndup(path, length);
    trash_today(strchr(label, '\0'));
    do {
        char *name =
            plan_label_path(head, path[length] != '\0', label, ++number);

        free(to);
        to = mem_printf("%s%s", name, path + length);
        free(name);
    } while (beneath_stat(p->home.fd, to, &(struct stat){0}) == 0 ||
             (errno == ENOTDIR && number < RENAME_TRIES));
    free(head);
    return to;
}

/* Whether the plan itself deals with `f`, as with a former stray file. */
static bool is_held(const struct planner *p, const struct kept_file *f)
{
    char *path = mem_join(p->t->old->file_name, f->path);
    const struct node *h = map_get_text(p->paths, path);

    free(path);
    return h != NULL && h->fate != FATE_STAYS;
}

/* Whether a step puts a regular file at exactly `path`. */
static bool has_successor(const struct planner *p, const char *path)
{
    char *key = spelling_key(path);
    const struct node *w = map_get(p->taken, key, strlen(key) + 1);

    free(key);
    return w != NULL && w->f.link == NULL && strcmp(w->f.path, path) == 0;
}

/* Plan to rename a kept file if the new version needs its name, or that of a
 * directory above it. The PLAN_REMOVE step only deletes empty directories. A
 * leftover that the user has edited leaves the list, and is then treated like
 * any other file of the user's. */
static void make_way(struct planner *p, struct kept_file *f,
                     struct map *renamed, struct buf *steps)
{
    char *path = mem_join(p->t->old->file_name, f->path), *to;
    const size_t length = apply_find_conflict(p, path);
    struct storage_stamp now;
    struct stat status;
    /* Stat before any hashing, so that an edit in between changes the date
     * again and is noticed later. */
    const bool is_there = beneath_stat(p->home.fd, path, &status) == 0;

    if (provenance_find_owner(f, p->home.fd, path,
                              length > 0 ? HASH_ALL : HASH_TOUCHED) ==
        OWNER_USER) {
        apply_unkeep(p, path);
    } else if (length > 0 && is_there && S_ISREG(status.st_mode)) {
        to = choose_new_path(p, path, length);
        planfile_pack(
            steps, &(struct plan_step){.action = PLAN_KEEP,
                                       .old.path = path,
                                       .from = to,
                                       .is_deferred = has_successor(p, path)});
        planfile_pack(steps, &(struct plan_step){
                                 .action = PLAN_REMOVE,
                                 .old = {.path = path, .is_directory = true},
                                 .stays = (uint32_t)length - 1});
        kept_add(renamed, relative(to), f->root)->leftover = f->leftover;
        free(to);
    } else if (is_there && f->leftover.is_set) {
        /* Storing a new date spares the next scan from hashing the file. */
        storage_make_stamp(&status, &now);
        p->has_kept_changed |= f->leftover.mtime_ns != now.mtime_ns;
        f->leftover.mtime_ns = now.mtime_ns;
    }
    free(path);
}

static void save_list(struct planner *p)
{
    if (p->has_kept_changed) {
        kept_save(p->t->db, p->copy, p->kept);
    }
    p->has_kept_changed = false;
}

void apply_keep_deleted(struct planner *p, struct buf *steps, bool is_whole)
{
    struct map *renamed = map_new();
    struct storage_stamp now;
    struct kept_file *f;

    for (struct node *h = p->held; p->keeps && h < p->held + p->held_count;
         h++) {
        if (h->fate == FATE_OPEN && apply_may_keep(p, &h->f) &&
            (is_whole || apply_find_conflict(p, h->f.path) > 0) &&
            planfile_examine(&p->home, h->f.path, &h->f, STAMP_ASSUMED, &now) !=
                PLANFILE_ABSENT) {
            h->fate = FATE_STAYS;
            kept_add(p->kept, relative(h->f.path), h->f.root);
            p->has_kept_changed = true;
        }
    }
    for (size_t at = 0; (f = map_next(p->kept, &at, NULL, NULL)) != NULL;) {
        if (!is_held(p, f)) {
            make_way(p, f, renamed, steps);
        }
    }
    /* Both paths are listed until the rename is known to be done. */
    for (size_t at = 0; (f = map_next(renamed, &at, NULL, NULL)) != NULL;) {
        kept_add(p->kept, f->path, f->root)->leftover = f->leftover;
        p->has_kept_changed = true;
    }
    map_free(renamed, free);
    save_list(p);
}

/* After `revert --local` the author's deletions still stand, so a kept file
 * that the earlier version has stays listed. */
void apply_update_kept(struct planner *p)
{
    const struct item_record *r = p->t->new;
    const size_t before = map_count(p->kept);
    char *top = mem_join(r->directory, r->file_name);

    for (uint32_t i = 0; before > 0 && i < r->manifest->file_count; i++) {
        const struct planfile f = planfile_describe(r, r->file_name, i);

        if (bitfield_test(p->out->in_place, i) &&
            (p->t->omitted == NULL || !apply_is_kept(p, f.path, f.root))) {
            apply_unkeep(p, f.path);
        }
        planfile_close(&f);
    }
    if (before > 0 || kept_totals(p->t->db, p->copy).files > 0) {
        kept_recount(p->t->db, p->copy, p->kept, top);
    }
    p->has_kept_changed |= map_count(p->kept) != before;
    save_list(p);
    free(top);
}
