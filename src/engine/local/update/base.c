/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/base.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/disk/naming.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/place.h"
#include "engine/local/update/plan.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/versions.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* The search gives up once the earlier versions that it has tried have this
 * many files in total. */
enum { PAST_FILES_MAX = 2000000 };

/* ---- Names -------------------------------------------------------------- */

static size_t count_present(const struct manifest *m, int dir,
                            const struct item_layout *layout, const char *name)
{
    struct beneath_cache cache = {0};
    struct stat status;
    size_t count = beneath_stat(dir, name, &status) == 0;

    for (size_t i = 0; count > 0 && m->is_directory && i < m->file_count; i++) {
        char *path = mem_join(name, layout_file(layout, m, i));

        count += beneath_stat_next(&cache, dir, path, &status) == 0;
        free(path);
    }
    beneath_cache_close(&cache);
    return count;
}

/* Give `r` this layout and name if more of its files exist under them than
 * under its present ones. Takes over the reference to `layout`. */
static void try_names(struct item_record *r, int dir,
                      struct item_layout *layout, const char *name)
{
    const size_t count = count_present(r->manifest, dir, layout, name);

    if (count > r->manifest->is_directory &&
        count > count_present(r->manifest, dir, r->layout, r->file_name)) {
        layout_unref(r->layout);
        r->layout = layout_ref(layout);
        mem_set_string(&r->file_name, name);
    }
    layout_unref(layout);
}

void base_choose_names(struct item_record *r, int dir, const char *asked)
{
    const struct manifest *m = r->manifest;
    const bool is_usual = strcmp(asked, naming_usual(m)) == 0;

    if (layout_own_name(r->layout) != NULL) {
        mem_set_string(&r->file_name, layout_own_name(r->layout));
    }
    if (m->has_standins) {
        try_names(r, dir, layout_original(m), is_usual ? m->true_name : asked);
        try_names(r, dir, NULL, is_usual ? m->name : asked);
    }
}

/* ---- Earlier versions --------------------------------------------------- */

/* Load version `v` of the history as the record of a complete download at the
 * wanted path. Returns NULL if the wanted version may not replace it, or it
 * cannot be loaded. */
static struct item_record *load_past(const struct base_search *s,
                                     const struct version *v,
                                     const struct manifest *near)
{
    const struct item_record *wanted = s->wanted;
    struct item_record past = *wanted, *result = NULL;

    past.listing = v->listing;
    past.complete = true;
    past.staging = NULL;
    past.stamps = NULL;
    past.good = past.chosen = NULL;
    if (!s->is_by_author ||
        (v->listing.serial >= wanted->listing.serial && !s->takes_newer) ||
        versions_load(s->db, &v->listing, v->hash, near, &past.manifest, NULL) <
            0) {
        return NULL;
    }
    if (naming_choose_in(past.manifest, past.directory, past.file_name,
                         &past.layout, NULL) == 0) {
        result = item_record_copy(&past);
        layout_unref(past.layout);
    }
    manifest_free(past.manifest);
    return result;
}

/* ---- By its content ----------------------------------------------------- */

struct findings {
    struct plan_top top;
    struct map *paths; /* a set: the files and links that match */
    struct buf steps;  /* done steps, as if a plan had put them there */
};

/* Add the entries of `r` that are on disk below `name` to `found`. Files that
 * were found before, or are the same in `tried` (may be NULL), are not hashed
 * again. Returns how many selected files this call has not added. */
static size_t find_version(struct findings *found, const struct item_record *r,
                           const char *name, const struct diff *tried)
{
    const struct manifest *m = r->manifest;
    size_t missing = 0;

    for (size_t i = 0; i < m->file_count + m->extra_count; i++) {
        struct plan_step s = {.action = PLAN_ADJUST,
                              .new = planfile_describe(r, name, i)};
        struct storage_stamp now;

        if ((tried == NULL || i >= m->file_count ||
             tried->new_files[i].kind != DIFF_SAME) &&
            map_get_text(found->paths, s.new.path) == NULL &&
            planfile_examine(&found->top, s.new.path, &s.new, STAMP_PROVEN,
                             &now) == PLANFILE_FITS) {
            s.new.stamp = now;
            planfile_pack(&found->steps, &s);
            if (!s.new.is_directory) {
                (void)map_put_text(found->paths, s.new.path, found);
            }
        } else {
            missing += i < m->file_count && choice_has(r->chosen, i);
        }
        planfile_close(&s.new);
    }
    return missing;
}

/* Whether there is anything at or below `path` other than the entries that were
 * found and readable directories. */
static bool has_other(const struct findings *found, const char *path,
                      unsigned depth)
{
    int fd;
    DIR *list;
    const struct dirent *entry;
    bool result = false;

    if (map_get_text(found->paths, path) != NULL) {
        return false;
    }
    fd = beneath_open(found->top.fd, path, O_RDONLY | O_DIRECTORY, 0);
    list = fd < 0 || depth > MANIFEST_DEPTH_MAX ? NULL : fdopendir(fd);
    if (list == NULL) {
        fd_close(fd);
        return true;
    }
    while (!result && (entry = readdir(list)) != NULL) {
        char *below = mem_join(path, entry->d_name);

        result = strcmp(entry->d_name, ".") != 0 &&
                 strcmp(entry->d_name, "..") != 0 &&
                 has_other(found, below, depth + 1);
        free(below);
    }
    closedir(list);
    return result;
}

/* Try the versions of the history, newest first, until everything at the path
 * is accounted for. */
static void find_in_history(const struct base_search *s, struct findings *found)
{
    const char *name = s->wanted->file_name;
    const struct versions list = versions_list(s->db, &s->wanted->listing);
    struct manifest *last = manifest_ref(s->wanted->manifest);
    size_t files = 0;

    for (size_t i = 0;
         i < list.count && files < PAST_FILES_MAX && has_other(found, name, 0);
         i++) {
        struct item_record *past = load_past(s, &list.all[i], last);

        if (past != NULL) {
            struct diff *d = diff_new(last, past->manifest);

            (void)find_version(found, past, name, d);
            diff_free(d);
            manifest_free(last);
            last = manifest_ref(past->manifest);
            files += last->file_count;
            item_record_free(past);
        }
    }
    manifest_free(last);
    free(list.all);
}

static bool find_files(const struct base_search *s, bool is_marked,
                       struct findings *found)
{
    const struct item_record *r = s->wanted;
    struct beneath_cache cache = {0};
    const struct kept_file *f;
    bool is_whole;

    found->top = (struct plan_top){
        s->dir, guard_works_at(r->directory, r->file_name), &cache};
    is_whole = find_version(found, r, r->file_name, NULL) == 0;
    for (size_t at = 0; (f = map_next(s->kept, &at, NULL, NULL)) != NULL;) {
        char *path = mem_join(r->file_name, f->path);

        (void)map_put_text(found->paths, path, found);
        free(path);
    }
    for (size_t i = 0; i < s->known_count && r->entry != ITEM_ENTER_WHOLE;
         i++) {
        (void)find_version(found, s->known[i], r->file_name, NULL);
    }
    if (r->entry != ITEM_ENTER_WHOLE) {
        find_in_history(s, found);
    }
    beneath_cache_close(&cache);
    found->top.cache = NULL;
    return is_whole || r->entry == ITEM_ENTER_ANY ||
           (r->entry == ITEM_ENTER_COPY &&
            (is_marked || !has_other(found, r->file_name, 0)));
}

/* ---- By its mark -------------------------------------------------------- */

/* In the table "meta". Its value is the mark that has stayed. */
static char *stale_mark_key(const struct item_record *r)
{
    return mem_printf("stale mark %s/%s", r->directory, r->file_name);
}

void base_write_mark(struct profiledb *db, const struct item_record *r, int dir,
                     const struct xattr_tag *mark)
{
    char *key = stale_mark_key(r);
    struct xattr_tag found;

    xattr_tag_write(dir, r->file_name, mark);
    if (xattr_tag_read(dir, r->file_name, &found) &&
        memcmp(&found, mark, sizeof found) != 0) {
        profiledb_put(db, PROFILEDB_META, key, strlen(key), &found,
                      sizeof found);
    } else {
        profiledb_delete(db, PROFILEDB_META, key, strlen(key));
    }
    free(key);
}

bool base_read_mark(struct profiledb *db, const struct item_record *r, int dir,
                    struct xattr_tag *out)
{
    uint8_t *stale = NULL;
    size_t size = 0;
    char *key;

    if (!xattr_tag_read(dir, r->file_name, out)) {
        return false;
    }
    key = stale_mark_key(r);
    if (profiledb_get(db, PROFILEDB_META, key, strlen(key), &stale, &size) ==
            0 &&
        size == sizeof *out && memcmp(stale, out, size) == 0) {
        memset(out->version, 0, sizeof out->version);
    }
    free(stale);
    free(key);
    return true;
}

static bool is_version(const struct xattr_tag *mark,
                       const struct item_record *r)
{
    return memcmp(mark->version, r->manifest->hash, XATTR_TAG_VERSION) == 0;
}

/* Returns a copy of the record `version` at the path of `wanted`. It has no
 * stamps, so only hashing can show that a file there has that version's
 * content. */
static struct item_record *move_to(const struct item_record *version,
                                   const struct item_record *wanted)
{
    struct item_record *base = item_record_copy(version);

    mem_set_string(&base->directory, wanted->directory);
    mem_set_string(&base->file_name, wanted->file_name);
    memcpy(base->listing.by, wanted->listing.by, sizeof base->listing.by);
    free(base->stamps);
    bitfield_free(base->good);
    base->stamps = NULL;
    base->good = NULL;
    base->is_original = false;
    return base;
}

/* The selection of `base` is that of another copy, so add the files that exist
 * here. */
static void choose_present(struct item_record *base, int dir)
{
    for (uint32_t i = 0; base->chosen != NULL && i < base->manifest->file_count;
         i++) {
        const struct planfile f = planfile_describe(base, base->file_name, i);
        struct stat status;

        if (beneath_stat(dir, f.path, &status) == 0) {
            (void)bitfield_set(base->chosen, i);
        }
        planfile_close(&f);
    }
}

/* A mark names a version, not a copy, and the record that is found passes on
 * its selection. So a present or former main copy is preferred, and the
 * selection of a secondary copy never narrows a main one. */
static const struct item_record *find_marked(const struct base_search *s,
                                             const struct xattr_tag *mark)
{
    const struct item_record *secondary = NULL;

    for (size_t i = 0; i < s->known_count; i++) {
        const struct item_record *r = s->known[i];

        if (!r->complete || !is_version(mark, r)) {
            continue;
        }
        if (r->role == INDEX_MAIN || item_base_was_main(s->db, r->copy)) {
            return r;
        }
        if (secondary == NULL &&
            (r->filter == NULL || s->wanted->role == INDEX_FURTHER)) {
            secondary = r;
        }
    }
    if (secondary != NULL) {
        return secondary;
    }
    return is_version(mark, s->wanted) ? s->wanted : NULL;
}

static struct item_record *load_marked(const struct base_search *s,
                                       const struct xattr_tag *mark)
{
    struct version v;
    struct item_record *past =
        versions_get(s->db, &s->wanted->listing, mark->version, &v) == 0
            ? load_past(s, &v, s->wanted->manifest)
            : NULL;

    /* Start with an empty selection, which choose_present() fills. */
    if (past != NULL && s->wanted->chosen != NULL) {
        past->chosen = bitfield_new((uint32_t)past->manifest->file_count);
    }
    return past;
}

struct item_record *base_empty(const struct item_record *wanted)
{
    struct item_record *base = move_to(wanted, wanted);

    bitfield_free(base->chosen);
    base->chosen = bitfield_new((uint32_t)base->manifest->file_count);
    /* With a filter, the base would seem to have had links. */
    selection_clear(&base->filter);
    return base;
}

static int refuse(const struct item_record *r, struct err *e)
{
    return err_set(
        e, r->entry == ITEM_ENTER_WHOLE ? P2P_EEXIST : P2P_EOCCUPIED,
        r->entry == ITEM_ENTER_WHOLE
            ? _("%s/%s exists already, and is shared as something else")
            : _("%s/%s exists already, with other content; --adopt uses what "
                "matches, and keeps the rest"),
        r->directory[1] != '\0' ? r->directory : "", r->file_name);
}

int base_find(const struct base_search *s, struct item_record **out,
              bool *is_ours, struct err *e)
{
    const struct item_record *r = s->wanted, *marked;
    struct item_record *past = NULL;
    struct findings found = {0};
    struct xattr_tag mark, own;
    bool was_removed;

    item_mark(r, &own);
    (void)base_read_mark(s->db, r, s->dir, &mark);
    if (r->entry == ITEM_ENTER_COPY &&
        memcmp(&mark, &xattr_tag_of_checkout, sizeof mark) == 0) {
        return refuse(r, e);
    }
    marked = find_marked(s, &mark);
    if (marked == NULL) {
        marked = past = load_marked(s, &mark);
    }
    was_removed =
        memcmp(mark.version, xattr_tag_removed, sizeof mark.version) == 0;
    *is_ours =
        marked != NULL || ((s->replaces_any || was_removed) &&
                           memcmp(mark.item, own.item, XATTR_TAG_ITEM) == 0);
    found.paths = map_new();
    buf_init(&found.steps, PACK_MAX);
    *out = NULL;
    /* Trust the mark, unless it names the wanted version while the database had
     * another: restoring older files into a directory leaves its newer mark in
     * place. */
    if (marked != NULL && r->entry == ITEM_ENTER_COPY &&
        !(s->had_base && is_version(&mark, r))) {
        *out = move_to(marked, r);
        (*out)->is_adopted = true;
        choose_present(*out, s->dir);
    } else if (find_files(s, *is_ours, &found)) {
        *out = base_empty(r);
        (*out)->is_adopted = map_count(found.paths) > 0 || was_removed;
    }
    if (*out != NULL) {
        item_base_save(s->db, *out);
        plan_save_done(s->db, *out, &found.steps);
    }
    item_record_free(past);
    buf_close(&found.steps);
    map_free(found.paths, NULL);
    return *out != NULL ? 0 : refuse(r, e);
}

/* ---- Of a place whose disks take turns ---------------------------------- */

static bool has_file(const struct plan_top *top, const struct item_record *r,
                     size_t file)
{
    struct planfile f = planfile_describe(r, r->file_name, file);
    struct storage_stamp now;
    bool fits;

    if (r->stamps != NULL && r->good == NULL) {
        f.stamp = r->stamps[file];
    }
    fits =
        planfile_examine(top, f.path, &f, STAMP_ASSUMED, &now) == PLANFILE_FITS;
    planfile_close(&f);
    return fits;
}

/* Whether the copy has all its selected files with their stored size and date,
 * and no foreign ones. Nothing is hashed. */
static bool is_as_left(const struct plan_top *top, const struct item_record *r)
{
    const struct manifest *m = r->manifest;
    struct findings found = {.top = *top, .paths = map_new()};
    bool is = r->stamps != NULL && r->good == NULL;

    for (size_t i = 0; is && i < m->file_count + m->extra_count; i++) {
        struct planfile f = planfile_describe(r, r->file_name, i);
        struct storage_stamp now;
        struct stat status;

        if (i < m->file_count && choice_has(r->chosen, i)) {
            is = beneath_stat(top->fd, f.path, &status) == 0;
            storage_make_stamp(&status, &now);
            is = is && now.size == f.size &&
                 now.mtime_ns == r->stamps[i].mtime_ns;
        }
        (void)map_put_text(found.paths, f.path, &found);
        planfile_close(&f);
    }
    is = is && !has_other(&found, r->file_name, 0);
    map_free(found.paths, NULL);
    return is;
}

/* Score the evidence that `r` rather than `other` is on disk. Of the files in
 * which `r` differs, each that is there counts 1, and each selected one that is
 * not counts -1. Kept files do not count, as they are no sign of an older
 * version. */
static int64_t count_votes(const struct plan_top *top, const struct map *kept,
                           const struct item_record *r,
                           const struct item_record *other)
{
    struct diff *d = diff_new(other->manifest, r->manifest);
    int64_t votes = 0;

    for (size_t i = 0; i < r->manifest->file_count; i++) {
        if (d->new_files[i].kind != DIFF_SAME &&
            map_get_text(kept, layout_file(r->layout, r->manifest, i)) ==
                NULL) {
            votes +=
                has_file(top, r, i) ? 1 : -(int64_t)choice_has(r->chosen, i);
        }
    }
    diff_free(d);
    return votes;
}

static struct item_record *load_instead(const struct base_search *s,
                                        const struct version *v,
                                        const struct manifest *near)
{
    struct item_record *past = load_past(s, v, near);

    if (past != NULL && s->wanted->chosen != NULL) {
        past->chosen = bitfield_new((uint32_t)past->manifest->file_count);
        choose_present(past, s->dir);
    }
    return past;
}

static struct item_record *find_best(const struct base_search *s)
{
    const struct plan_top top = {
        s->dir, guard_works_at(s->wanted->directory, s->wanted->file_name),
        NULL};
    struct versions list = {0};
    struct item_record *best = NULL;
    struct map *kept = map_new();
    struct manifest *last = manifest_ref(s->wanted->manifest);

    if (!is_as_left(&top, s->wanted)) {
        (void)kept_load(s->db, s->wanted->copy, kept);
        list = versions_list(s->db, &s->wanted->listing);
    }
    for (size_t i = 0, files = 0; i < list.count && files < PAST_FILES_MAX;
         i++) {
        const struct item_record *rival = best != NULL ? best : s->wanted;
        struct item_record *past = load_instead(s, &list.all[i], last);

        if (past == NULL) {
            continue;
        }
        manifest_free(last);
        last = manifest_ref(past->manifest);
        files += last->file_count;
        if (count_votes(&top, kept, past, rival) >
            count_votes(&top, kept, rival, past)) {
            item_record_free(best);
            best = past;
        } else {
            item_record_free(past);
        }
    }
    manifest_free(last);
    map_free(kept, free);
    free(list.all);
    return best;
}

/* Copy the stamps of the files that are the same in `hint`, so that these need
 * no hashing if their stamps still match. */
static void carry_stamps(struct item_record *r, const struct item_record *hint)
{
    struct diff *d = diff_new(hint->manifest, r->manifest);

    r->stamps = mem_calloc(r->manifest->file_count + 1, sizeof *r->stamps);
    for (size_t i = 0; hint->stamps != NULL && hint->good == NULL &&
                       i < r->manifest->file_count;
         i++) {
        if (d->new_files[i].kind == DIFF_SAME) {
            r->stamps[i] = hint->stamps[d->new_files[i].at_path];
        }
    }
    diff_free(d);
}

struct item_record *base_identify(struct profiledb *db,
                                  const struct item_record *hint)
{
    const struct base_search s = {
        .db = db,
        .wanted = hint,
        .dir = open(hint->directory, O_PATH | O_DIRECTORY | O_CLOEXEC),
        .is_by_author = true, /* true of the whole history */
        .takes_newer = true};
    struct item_record *found = NULL;
    struct xattr_tag mark, own;
    struct version v;

    item_mark(hint, &own);
    if (s.dir < 0 || !place_exists(hint->directory, hint->file_name) ||
        plan_was_begun(db, hint)) {
        found = NULL;
    } else if (!base_read_mark(db, hint, s.dir, &mark) ||
               memcmp(mark.item, own.item, XATTR_TAG_ITEM) != 0) {
        found = find_best(&s);
    } else if (!is_version(&mark, hint) &&
               versions_get(db, &hint->listing, mark.version, &v) == 0) {
        found = load_instead(&s, &v, hint->manifest);
    }
    if (found != NULL) {
        carry_stamps(found, hint);
    }
    fd_close(s.dir);
    return found;
}
