/* SPDX-License-Identifier: MIT */
/* apply_check: the checks before an update, and its handling of filters and
 * .p2pignore files; declared in apply_internal.h. */
#include "config.h"

#include "engine/local/update/apply_internal.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/kept.h"
#include "engine/local/rules/rules.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/disk/layout.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

size_t apply_next_node(const struct planner *p, size_t i)
{
    return bitfield_next_clear(p->unchanged, (uint32_t)i);
}

void apply_let_go(struct planner *p, const char *path)
{
    struct node *h = map_remove_text(p->paths, path);

    if (h != NULL) {
        h->fate = FATE_STAYS;
    }
}

/* Stop holding an excluded entry. If it is an unchanged file of the author's,
 * list it as a leftover. */
static void leave_over(struct planner *p, const char *path)
{
    const struct node *h = map_get_text(p->paths, path);
    struct storage_stamp now;

    if (h != NULL && h >= p->held + p->own_count && h->f.link == NULL &&
        !h->f.is_directory &&
        planfile_examine(&p->home, h->f.path, &h->f, STAMP_ASSUMED, &now) ==
            PLANFILE_FITS) {
        kept_add(p->kept, strchr(path, '/') + 1, h->f.root)->leftover =
            (struct kept_leftover){true, now.size, now.mtime_ns};
        p->has_kept_changed = true;
    }
    apply_let_go(p, path);
}

/* A filter matches the paths of the manifest, but held entries have only local
 * paths, so these are mapped back where `old` has the file. */
void apply_let_go_excluded(struct planner *p, const struct item_record *old)
{
    const struct manifest *m = old->manifest;
    const struct file_selection *words = p->t->new->filter;
    struct selection_matcher *matcher;
    struct map *own_paths, *strays, *outdated;

    if (words == NULL && old->filter == NULL) {
        return;
    }
    matcher = selection_matcher_new(words, m);
    strays = map_new();
    outdated = map_new();
    selection_list_strays(old->filter, SELECT_STRAY, strays);
    selection_list_strays(words, SELECT_OUTDATED, outdated);
    selection_list_strays(words, SELECT_FORMER_PATH, outdated);
    own_paths = map_new();
    for (size_t i = 0; old->layout != NULL && i < m->file_count; i++) {
        map_put_text(own_paths, layout_file(old->layout, m, i),
                     (void *)&m->files[i]);
    }
    for (size_t i = 0; i < p->held_count; i++) {
        const struct planfile *f = &p->held[i].f;
        const char *local = strchr(f->path, '/');
        const struct manifest_file *own =
            local != NULL ? map_get_text(own_paths, local + 1) : NULL;
        const char *path;

        if (local == NULL) {
            continue;
        }
        path = own != NULL ? own->path : local + 1;
        p->held[i].was_stray = map_get_text(strays, path) != NULL;
        if (map_get_text(outdated, path) != NULL ||
            (!p->held[i].was_stray &&
             selection_matcher_excludes(matcher, path,
                                        own != NULL ? own->true_path : NULL,
                                        f->is_directory))) {
            leave_over(p, f->path);
        }
    }
    map_free(own_paths, NULL);
    map_free(outdated, NULL);
    map_free(strays, NULL);
    selection_matcher_free(matcher);
}

bool apply_updates_original(const struct planner *p)
{
    return p->t->new->is_original && p->t->new->mode == ITEM_FOLLOW;
}

bool apply_is_same(const struct planfile *a, const struct planfile *b)
{
    if (a->link != NULL && b->link != NULL) {
        return strcmp(a->link, b->link) == 0;
    }
    return (a->link == NULL) == (b->link == NULL) &&
           a->is_directory == b->is_directory && a->size == b->size &&
           memcmp(a->root, b->root, sizeof a->root) == 0;
}

int apply_examine(struct planner *p, const struct planfile *f,
                  enum storage_likeness enough, struct storage_stamp *now)
{
    int state = planfile_examine(&p->home, f->path, f, enough, now);

    return state >= 0 ? state
                      : err_set_errno(p->e, errno, _("cannot examine %s/%s"),
                                      p->t->old->directory, f->path);
}

static bool has_mark(const struct planner *p)
{
    struct xattr_tag found, own;

    item_mark(p->t->old, &own);
    return xattr_tag_read(p->home.fd, p->t->old->file_name, &found) &&
           (memcmp(found.item, own.item, XATTR_TAG_ITEM) == 0 ||
            memcmp(found.version, own.version, XATTR_TAG_VERSION) == 0 ||
            memcmp(found.version, p->t->new->manifest->hash,
                   XATTR_TAG_VERSION) == 0);
}

/* Check that an original still has one of the files that were shared from it.
 * p->held cannot tell, as it may describe only the common ancestor. */
static int check_original(struct planner *p)
{
    const struct item_record *r = p->t->old;
    struct storage_stamp now;
    bool fits = false;

    for (size_t i = 0; i < r->manifest->file_count && !fits; i++) {
        const struct planfile f = planfile_describe(r, r->file_name, i);

        fits = apply_examine(p, &f, STAMP_ASSUMED, &now) == PLANFILE_FITS;
        planfile_close(&f);
    }
    return fits ? 0
                : err_set(p->e, P2P_EINVAL,
                          _("%s/%s has none of the files that were shared from "
                            "there; "
                            "'get' updates it anyway"),
                          r->directory, r->file_name);
}

/* Whether the folder is as a kill leaves it just after its creation: it is
 * empty, and no file was ever placed there. It gets its mark only later. */
static bool is_new_folder(const struct planner *p)
{
    const struct item_record *r = p->t->old;
    const struct dirent *entry;
    unsigned entries = 0;
    DIR *dir;
    int fd;

    if (p->held_count > 0 || r->is_original || !r->manifest->is_directory) {
        return false;
    }
    fd = beneath_open(p->home.fd, r->file_name, O_RDONLY | O_DIRECTORY, 0);
    dir = fd >= 0 ? fdopendir(fd) : NULL;
    if (dir == NULL) {
        fd_close(fd);
        return false;
    }
    while (entries == 0 && (entry = readdir(dir)) != NULL) {
        entries +=
            strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0;
    }
    closedir(dir);
    return entries == 0;
}

/* Something that has neither our mark nor one of our files is not the copy. */
int apply_check_top(struct planner *p)
{
    const struct item_record *r = p->t->old;
    struct storage_stamp now;
    struct stat status;
    int state = PLANFILE_ABSENT;

    if (p->t->is_sure || bitfield_count(p->out->in_place) > 0 ||
        beneath_stat(p->home.fd, r->file_name, &status) < 0 || has_mark(p) ||
        is_new_folder(p)) {
        return 0;
    }
    for (size_t i = 0; i < p->held_count && state != PLANFILE_FITS; i++) {
        state = apply_examine(p, &p->held[i].f, STAMP_ASSUMED, &now);
    }
    return state == PLANFILE_FITS ? 0
           : apply_updates_original(p)
               ? check_original(p)
               : err_set(p->e, P2P_EOCCUPIED,
                         _("%s/%s exists already, and has none of the files "
                           "that were downloaded there"),
                         r->directory, r->file_name);
}

/* Whether patterns keep `w` out: the next scan would withdraw it, or a private
 * entry is in its place. It counts as a directory if it is one in the manifest
 * or on disk. */
static bool is_ignored(const struct planner *p, struct rules *rules,
                       const struct node *w, const char *inside)
{
    struct stat status = {0};
    const bool exists = beneath_stat(p->home.fd, w->f.path, &status) == 0;
    const bool is_directory = w->f.is_directory || S_ISDIR(status.st_mode);
    const enum leftout_cause cause = rules_ask_private(
        rules, inside, is_directory, w->old != NULL || !exists);

    /* A secret is still one under the name that an update gives it. */
    return rules_is_private(cause) && cause != LEFTOUT_SECRET;
}

static bool differs(struct planner *p, const struct node *n)
{
    struct storage_stamp now;

    return n == NULL ||
           apply_examine(p, &n->f, STAMP_PROVEN, &now) != PLANFILE_FITS;
}

static bool is_ignore_file(const char *inside)
{
    return strcmp(inside, IGNORE_FILE) == 0 || rules_is_nested_file(inside);
}

/* Whether `w` is a .p2pignore that was edited on both computers. */
static bool replaces_patterns(struct planner *p, const struct node *w,
                              const char *inside)
{
    struct stat status;

    return is_ignore_file(inside) &&
           beneath_stat(p->home.fd, w->f.path, &status) == 0 && differs(p, w) &&
           differs(p, w->old);
}

static int refuse_conflict(struct planner *p, const struct rules *rules,
                           const char *top, const char *inside)
{

    return err_set(
        p->e, P2P_EINVAL,
        rules_patterns_state(rules) == LASTIGNORE_LOST &&
                !fd_exists_in(top, IGNORE_FILE)
            ? _("%s of the new version conflicts with the last "
                "patterns of %s; an empty .p2pignore there ends them")
            : _("%s of the new version conflicts with a .p2pignore "
                "in %s; make that file the same on both computers"),
        inside, top);
}

/* An unusable .p2pignore stops no update: its last text stands in. */
static struct rules *load_rules(const struct planner *p, const char *top,
                                const struct map *emptied)
{
    return rules_load(top,
                      &(struct rules_setup){.db = p->t->db,
                                            .emptied = emptied,
                                            .never_freezes = true,
                                            .group = p->t->old->group,
                                            .previous = p->t->old->manifest});
}

/* Call after the last question. An update stops if a failed read or damage has
 * left it unknown what is private. */
static int check_rules(const struct planner *p, const struct rules *rules)
{
    return rules_check(rules, NULL) == P2P_EIO ? rules_check(rules, p->e) : 0;
}

static bool changes(const struct node *w)
{
    return w->f.path != NULL &&
           (w->old == NULL || !apply_is_same(&w->old->f, &w->f));
}

static void add_if_ignore_file(struct map *directories, const char *path)
{
    const char *inside = strchr(path, '/') + 1, *slash = strrchr(inside, '/');

    if (is_ignore_file(inside)) {
        (void)map_put(directories, inside,
                      slash != NULL ? (size_t)(slash - inside) : 0,
                      directories);
    }
}

/* Whether entry `i` of the new version is a link to a file that changes. */
static bool links_to_change(const struct planner *p, size_t i)
{
    const struct item_record *r = p->t->new;
    const size_t files = r->manifest->file_count;
    const struct node *target;
    char *path;

    if (p->wanted[i].f.link == NULL) {
        return false;
    }
    path = mem_join(r->file_name,
                    layout_target(r->layout, r->manifest, i - files));
    target = map_get_text(p->paths, path);
    free(path);
    return target != NULL && target->fate != FATE_STAYS;
}

/* Returns the set of the directories whose .p2pignore the update replaces or
 * removes. */
static struct map *find_replaced_patterns(const struct planner *p)
{
    struct map *directories = map_new();

    for (size_t i = 0; i < p->wanted_count; i++) {
        if (changes(&p->wanted[i]) || links_to_change(p, i)) {
            add_if_ignore_file(directories, p->wanted[i].f.path);
        }
    }
    for (const struct node *h = p->held; h < p->held + p->held_count; h++) {
        if (h->fate != FATE_STAYS && strchr(h->f.path, '/') != NULL) {
            add_if_ignore_file(directories, h->f.path);
        }
    }
    return directories;
}

/* Only the patterns that the update leaves in place can conflict with it. If
 * they ignore a new file, the next scan would publish it as removed. */
int apply_check_ignored(struct planner *p)
{
    const struct item_record *r = p->t->new;
    struct map *replaced;
    struct rules *rules;
    char *top;
    int rv = 0;

    if (!p->t->old->manifest->is_directory || !r->manifest->is_directory) {
        return 0;
    }
    top = mem_join(r->directory, r->file_name);
    replaced = find_replaced_patterns(p);
    rules = load_rules(p, top, replaced);
    for (size_t i = 0; rv == 0 && i < p->wanted_count; i++) {
        const struct node *w = &p->wanted[i];
        const char *inside;

        if (!changes(w)) {
            continue;
        }
        inside = w->f.path + strlen(r->file_name) + 1;
        if (is_ignored(p, rules, w, inside) ||
            replaces_patterns(p, w, inside)) {
            rv = refuse_conflict(p, rules, top, inside);
        }
    }
    rv = rv == 0 ? check_rules(p, rules) : rv;
    rules_free(rules);
    map_free(replaced, NULL);
    free(top);
    return rv;
}

/* Returns the held entries of a folder that would be removed, by path. */
static struct map *find_leaving(const struct planner *p)
{
    struct map *leaving = map_new();

    for (struct node *h = p->held; h < p->held + p->held_count; h++) {
        if (h->fate == FATE_OPEN && strchr(h->f.path, '/') != NULL) {
            (void)map_put_text(leaving, h->f.path, h);
        }
    }
    for (size_t i = 0; (i = apply_next_node(p, i)) < p->wanted_count; i++) {
        (void)map_remove_text(leaving, p->wanted[i].f.path);
    }
    return leaving;
}

static int keep_private_by(const struct planner *p, const struct map *leaving,
                           const char *name)
{
    char *top = mem_join(p->t->new->directory, name);
    struct rules *rules = load_rules(p, top, NULL);
    struct node *h;
    int rv;

    for (size_t at = 0; (h = map_next(leaving, &at, NULL, NULL)) != NULL;) {
        const char *inside = strchr(h->f.path, '/') + 1;
        const enum leftout_cause cause =
            rules_ask_private(rules, inside, h->f.is_directory, true);

        if (rules_is_private(cause) || cause == LEFTOUT_STILL_PUBLISHED) {
            h->fate = FATE_STAYS;
        }
    }
    rv = check_rules(p, rules);
    rules_free(rules);
    free(top);
    return rv;
}

int apply_keep_private(struct planner *p)
{
    struct map *leaving = find_leaving(p);
    int rv = 0;

    if (map_count(leaving) > 0) {
        rv = keep_private_by(p, leaving, p->t->new->file_name);
    }
    if (rv == 0 && map_count(leaving) > 0 && p->t->new->staging != NULL) {
        rv = keep_private_by(p, leaving, p->t->new->staging);
    }
    map_free(leaving, NULL);
    return rv;
}
