/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/scan/hash_reuse.h"

#include <dirent.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "crypto/merkle.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/guard.h"
#include "engine/local/disk/layout.h"
#include "engine/local/index/bitrot.h"
#include "engine/local/scan/hidden_names.h"
#include "engine/local/scan/tree.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/leaves.h"
#include "engine/local/store/place.h"
#include "util/bitfield.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/ignore.h"

enum {
    FLAPPING_MAX = 2, /* tolerated deletions in progress, such as lock files */
    SAMPLES_MAX = 64, /* entries examined in a directory that may have moved */
    MANY_PIECES = 8192, /* each version costs memory for each piece */
};

static bool is_gone(const struct storage_stamp *s)
{
    return s->inode == 0 && s->device != 0;
}

static uint64_t inode_of(const struct storage_stamp *s)
{
    return is_gone(s) ? s->device : s->inode;
}

/* Returns the slot for `inode` in an open-addressing table. A struct map would
 * need an allocation for each file of each version. */
static uint32_t *find_slot(const struct hash_reuse *c, uint64_t inode)
{
    const size_t slots = 2 * c->record->manifest->file_count + 1;
    size_t at = (size_t)((inode * UINT64_C(0x9e3779b97f4a7c15)) >> 32) % slots;

    while (c->inodes[at] > 0 &&
           inode_of(&c->record->stamps[c->inodes[at] - 1]) != inode) {
        at = (at + 1) % slots;
    }
    return &c->inodes[at];
}

struct hash_reuse *hash_reuse_load(struct profiledb *db, struct index_key key,
                                   const struct manifest *parsed)
{
    struct item_record *r = NULL;
    struct err e = {0};
    int rv =
        parsed != NULL && memcmp(parsed->hash, key.hash, MANIFEST_HASH) == 0
            ? item_load_with(db, key, parsed, &r, &e)
            : item_load(db, key, &r, &e);
    struct hash_reuse *c;

    if (rv < 0 || r->stamps == NULL) {
        item_record_free(r);
        return NULL;
    }
    c = mem_alloc(sizeof *c);
    *c = (struct hash_reuse){
        db,
        r,
        map_new(),
        mem_calloc(2 * r->manifest->file_count + 1, sizeof *c->inodes),
        map_new(),
        map_new()};
    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        *find_slot(c, inode_of(&r->stamps[i])) = i + 1;
        tree_collect_directories(c->others,
                                 layout_file(r->layout, r->manifest, i));
    }
    for (size_t i = 0; i < r->manifest->extra_count; i++) {
        tree_collect_path(c->others, layout_extra(r->layout, r->manifest, i));
    }
    return c;
}

/* The map is filled on first use, since a tree that has changed little can be
 * compared in order without it. */
static const struct map *paths_of(const struct hash_reuse *c)
{
    const struct item_record *r = c->record;
    const bool is_due = map_count(c->paths) == 0;

    for (size_t i = 0; is_due && i < r->manifest->file_count; i++) {
        (void)map_put_text(c->paths, layout_file(r->layout, r->manifest, i),
                           &r->manifest->files[i]);
    }
    return c->paths;
}

void hash_reuse_free(struct hash_reuse *c)
{
    if (c != NULL) {
        map_free(c->paths, NULL);
        free(c->inodes);
        map_free(c->others, NULL);
        map_free(c->hidden, free);
        item_record_free(c->record);
        free(c);
    }
}

static uint32_t source_of(const struct hash_reuse *c,
                          const struct manifest_file *f)
{
    return f != NULL ? (uint32_t)(f - c->record->manifest->files) + 1 : 0;
}

bool hash_reuse_has(const struct hash_reuse *c, const char *path)
{
    return map_get_text(paths_of(c), path) != NULL ||
           map_get_text(c->others, path) != NULL;
}

uint32_t hash_reuse_at(const struct hash_reuse *c, const struct tree *t,
                       const char *path)
{
    if (!t->is_directory || !c->record->manifest->is_directory) {
        return t->is_directory == c->record->manifest->is_directory;
    }
    return source_of(c, map_get_text(paths_of(c), path));
}

static int compare_path(const void *path, const void *file)
{
    return manifest_compare_paths(path,
                                  ((const struct manifest_file *)file)->path);
}

/* A binary search in windows of growing size around file `i`. */
static const struct manifest_file *find_near(const struct manifest *m,
                                             const char *path, size_t i)
{
    const struct manifest_file *f = NULL;
    size_t low = 0, high = 0;

    i = i < m->file_count ? i : m->file_count;
    for (size_t reach = 1; f == NULL && high - low < m->file_count;
         reach *= 16) {
        low = i > reach ? i - reach : 0;
        high = i + reach < m->file_count ? i + reach + 1 : m->file_count;
        f = bsearch(path, m->files + low, high - low, sizeof *f, compare_path);
    }
    return f;
}

static uint32_t source_at(const struct hash_reuse *c, const struct tree *t,
                          size_t i)
{
    const struct manifest *m = c->record->manifest;

    if (t->is_directory && m->is_directory && !m->has_standins &&
        c->record->layout == NULL) {
        const struct tree_file *f = &t->files[i];

        return f->source > 0 &&
                       strcmp(f->path, m->files[f->source - 1].path) == 0
                   ? f->source
                   : source_of(c, find_near(m, f->path, i));
    }
    return t->is_directory && m->is_directory && i < m->file_count &&
                   strcmp(layout_file(c->record->layout, m, i),
                          t->files[i].path) == 0
               ? (uint32_t)i + 1
               : hash_reuse_at(c, t, t->files[i].path);
}

uint32_t hash_reuse_find(const struct hash_reuse *c,
                         const struct storage_stamp *stamp)
{
    uint32_t n = *find_slot(c, stamp->inode);
    const struct storage_stamp *s = n > 0 ? &c->record->stamps[n - 1] : NULL;

    if (s != NULL && is_gone(s)) {
        return c->record->manifest->files[n - 1].size == stamp->size ? n : 0;
    }
    return s != NULL && storage_stamp_equal(s, stamp) ? n : 0;
}

/* A rename changes the ctime too, so a file whose inode, size and mtime are
 * known does not count as fresh. */
bool hash_reuse_is_fresh(const struct hash_reuse *c,
                         const struct storage_stamp *stamp, int64_t quiet_ms)
{
    int64_t age_ms = clock_wall_ms() - stamp->ctime_ns / 1000000;

    return age_ms >= 0 && age_ms < quiet_ms && hash_reuse_find(c, stamp) == 0;
}

/* A stored stamp alone proves nothing: a check also stores the stamps of files
 * that it found changed. */
static bool is_intact(const struct item_record *r, uint32_t file)
{
    const struct manifest_file *f = &r->manifest->files[file];

    return choice_has(r->chosen, file) && f->size == r->stamps[file].size &&
           (r->good == NULL || choice_is_whole(f, r->good));
}

bool hash_reuse_is_intact(const struct hash_reuse *c, uint32_t file)
{
    return is_intact(c->record, file);
}

void hash_reuse_note_gone(const struct item_record *r,
                          struct storage_stamp *now)
{
    for (uint32_t i = 0; r->stamps != NULL && i < r->manifest->file_count;
         i++) {
        const struct storage_stamp *was = &r->stamps[i];

        if (now[i].inode == 0) {
            now[i] = storage_stamp_gone(was);
            now[i].ctime_ns =
                is_gone(was) || is_intact(r, i) ? was->ctime_ns : 0;
        }
    }
}

uint32_t hash_reuse_guess_renamed(const struct hash_reuse *c,
                                  const struct storage_stamp *stamp)
{
    const struct item_record *r = c->record;
    uint32_t n = hash_reuse_find(c, stamp);

    if (n > 0 && is_gone(&r->stamps[n - 1])) {
        return r->stamps[n - 1].ctime_ns != 0 &&
                       r->manifest->files[n - 1].mtime ==
                           stamp->mtime_ns / 1000000000
                   ? n
                   : 0;
    }
    return n > 0 && is_intact(r, n - 1) ? n : 0;
}

/* Whether `now` is the very file that was hashed as `file`, untouched since. */
static bool is_proven(const struct item_record *r, uint32_t file,
                      const struct storage_stamp *now)
{
    const struct storage_stamp *was = &r->stamps[file];

    return is_gone(was)
               ? was->device == now->inode && was->ctime_ns == now->ctime_ns
               : is_intact(r, file) &&
                     storage_stamp_compare(was, now) == STAMP_PROVEN;
}

/* Whether this is an untouched file of the item whose old path ends in `tail`.
 * Renaming a file changes its ctime, but renaming a directory above it does
 * not. */
static bool has_moved_file(const struct hash_reuse *c,
                           const struct stat *status, const char *tail)
{
    const struct item_record *r = c->record;
    struct storage_stamp stamp;
    const char *was;
    uint32_t n;

    storage_make_stamp(status, &stamp);
    n = hash_reuse_find(c, &stamp);
    if (n == 0 || !is_proven(r, n - 1, &stamp)) {
        return false;
    }
    was = layout_file(r->layout, r->manifest, n - 1);
    return strlen(was) >= strlen(tail) &&
           strcmp(was + strlen(was) - strlen(tail), tail) == 0;
}

static bool has_moved(const struct hash_reuse *c, const char *path, size_t tail,
                      unsigned *samples)
{
    const struct dirent *entry;
    struct stat status;
    bool has = false;
    DIR *list;

    if (lstat(path, &status) < 0) {
        return false;
    }
    if (!S_ISDIR(status.st_mode)) {
        return has_moved_file(c, &status, path + tail);
    }
    list = opendir(path);
    while (list != NULL && !has && *samples < SAMPLES_MAX &&
           (entry = readdir(list)) != NULL) {
        if (strcmp(entry->d_name, ".") != 0 &&
            strcmp(entry->d_name, "..") != 0) {
            char *below = mem_join(path, entry->d_name);

            ++*samples;
            has = has_moved(c, below, tail, samples);
            free(below);
        }
    }
    if (list != NULL) {
        closedir(list);
    }
    return has;
}

bool hash_reuse_has_moved(const struct hash_reuse *c, const char *top,
                          const char *path)
{
    char *full = mem_join(top, path);
    unsigned samples = 0;
    const bool has =
        has_moved(c, full, (size_t)(strrchr(full, '/') - full), &samples);

    free(full);
    return has;
}

static uint32_t find_source(const struct hash_reuse *c, const struct tree *t,
                            struct tree_file *f, bool has_inodes)
{
    const struct item_record *r = c->record;
    uint32_t at = source_at(c, t, (size_t)(f - t->files));
    uint32_t moved;

    f->stamp.ctime_ns = has_inodes ? f->stamp.ctime_ns : 0;
    if (at > 0 && is_intact(r, at - 1) &&
        storage_stamp_compare(&r->stamps[at - 1], &f->stamp) ==
            (has_inodes ? STAMP_PROVEN : STAMP_ASSUMED)) {
        return at;
    }
    moved = has_inodes ? hash_reuse_find(c, &f->stamp) : 0;
    return moved > 0 && is_proven(r, moved - 1, &f->stamp) ? moved : 0;
}

/* Whether the scanned path is where the item lies. It compares paths, since the
 * disk's inode numbers may be meaningless. */
static bool is_same_place(const struct item_record *r, const struct tree *t)
{
    char *place = mem_join(r->directory, r->file_name);
    char *hashed = realpath(place, NULL), *scanned = realpath(t->path, NULL);
    const bool is_same = hashed != NULL && text_equal(hashed, scanned);

    free(scanned);
    free(hashed);
    free(place);
    return is_same;
}

/* This is checked for each file, since another disk may be mounted inside the
 * folder. */
static bool has_stable_inode(const struct tree *t, const struct tree_file *f)
{
    char *path = mem_join(t->path, f->path);
    const bool has = !t->is_directory || guard_is_native(path);

    free(path);
    return has;
}

bool hash_reuse_match(const struct hash_reuse *c, struct tree *t)
{
    const struct manifest *m = c->record->manifest;
    bool has_inodes = guard_works(t->path);
    const bool is_elsewhere = !is_same_place(c->record, t);
    bool is_all =
        m->is_directory == t->is_directory && m->file_count == t->count;

    for (size_t i = 0; i < t->count; i++) {
        struct tree_file *f = &t->files[i];

        f->source = find_source(c, t, f, has_inodes);
        /* Without reliable inodes, a different folder with the same names,
         * sizes and mtimes would pass for the item. */
        if (is_elsewhere && !(has_inodes && has_stable_inode(t, f))) {
            f->source = 0;
        }
        is_all =
            is_all && f->source == i + 1 &&
            f->stamp.device == c->record->stamps[i].device &&
            layout_source(c->record->layout, m, i) ==
                layout_file(c->record->layout, m, i) &&
            (!t->is_directory || strcmp(m->files[i].true_path, f->path) == 0);
    }
    return is_all;
}

bool hash_reuse_is_same(const struct hash_reuse *c, const struct tree *t)
{
    const struct manifest *m = c->record->manifest;
    bool is_same = m->is_directory && m->file_count == t->count &&
                   m->extra_count == t->extra_count;

    for (size_t i = 0; is_same && i < t->count; i++) {
        is_same = t->files[i].source == i + 1 &&
                  t->files[i].is_executable == m->files[i].is_executable &&
                  strcmp(t->files[i].path, m->files[i].true_path) == 0;
    }
    for (size_t i = 0; is_same && i < t->extra_count; i++) {
        const char *target = t->extras[i].target;

        is_same = strcmp(t->extras[i].path, m->extras[i].true_path) == 0 &&
                  (target != NULL ? text_equal(target, m->extras[i].true_target)
                                  : m->extras[i].true_target == NULL);
    }
    return is_same;
}

/* The size must also have passed the next power of two, since the user may have
 * chosen a large number of pieces on purpose. */
bool hash_reuse_is_outgrown(const struct hash_reuse *c, uint64_t size)
{
    const struct manifest *m = c->record->manifest;

    return size > (uint64_t)MANY_PIECES * m->piece_length &&
           size > merkle_width(m->size + 1);
}

uint8_t *hash_reuse_layer(const struct hash_reuse *c,
                          const struct manifest_file *f, uint32_t length)
{
    uint32_t was = c->record->manifest->piece_length;
    uint32_t count = (f->piece_count - 1) / (length / was) + 1;
    merkle_hash *layer = mem_calloc(count, sizeof *layer);

    for (uint32_t i = 0; i < count; i++) {
        merkle_node((const void *)f->layer, f->piece_count,
                    merkle_log2(was / MERKLE_BLOCK), merkle_log2(length / was),
                    i, layer[i]);
    }
    return (uint8_t *)layer;
}

/* ---- Decay --------------------------------------------------------------- */

static bool keep_old_entry(struct tree *t, size_t file, uint32_t source)
{
    t->files[file].source = source;
    t->files[file].is_decayed = true;
    leftout_add(&t->left_out, t->files[file].path, LEFTOUT_DECAYED);
    return true;
}

void hash_reuse_skip_decayed(const struct hash_reuse *c, struct tree *t,
                             size_t file)
{
    const struct storage_stamp *stamp = &t->files[file].stamp;
    uint32_t at = source_at(c, t, file);

    if (at > 0 && stamp->ctime_ns != 0 &&
        bitrot_has_file(c->db, c->record->manifest->files[at - 1].root,
                        INDEX_STAMP_OF(stamp))) {
        (void)keep_old_entry(t, file, at);
    }
}

bool hash_reuse_keep_decayed(const struct hash_reuse *c, struct tree *t,
                             size_t file, const uint8_t root[32])
{
    const struct manifest *m = c->record->manifest;
    const struct storage_stamp *stamp = &t->files[file].stamp;
    uint32_t at = source_at(c, t, file);
    size_t start = at > 0 ? at - 1 : 0;

    for (size_t n = 0; n < m->file_count; n++) {
        const struct manifest_file *old =
            &m->files[(start + n) % m->file_count];

        if (old->size != stamp->size) {
            continue;
        }
        if (memcmp(old->root, root, sizeof old->root) == 0) {
            return true; /* this content is already published */
        }
        if (bitrot_has_root(c->db, old->root, root)) {
            bitrot_note_file(c->db, old->root, INDEX_STAMP_OF(stamp), true);
            return keep_old_entry(t, file, source_of(c, old));
        }
    }
    return false;
}

/* All pieces of a corrupted file count as bad, unless the last check saw the
 * same bad content: then its result for each piece still holds. */
struct bitfield *hash_reuse_find_good(const struct hash_reuse *c,
                                      const struct tree *t,
                                      const struct manifest *m)
{
    const struct item_record *r = c->record;
    struct bitfield *good = bitfield_new(m->piece_count);
    uint32_t joined = m->piece_length / r->manifest->piece_length;

    bitfield_set_all(good);
    for (size_t i = 0; i < t->count; i++) {
        const struct manifest_file *old =
            t->files[i].is_decayed ? &r->manifest->files[t->files[i].source - 1]
                                   : NULL;
        bool has_verdict =
            old != NULL && r->good != NULL && !choice_is_whole(old, r->good) &&
            storage_stamp_compare(&r->stamps[t->files[i].source - 1],
                                  &t->files[i].stamp) == STAMP_PROVEN;

        for (uint32_t k = 0; old != NULL && k < old->piece_count; k++) {
            if (!has_verdict || !bitfield_test(r->good, old->first_piece + k)) {
                bitfield_clear(good, m->files[i].first_piece + k / joined);
            }
        }
    }
    return good;
}

/* ---- Entries that are not in the tree ------------------------------------ */

/* The state of one hash_reuse_keep(). */
struct absence {
    const struct hash_reuse *carry;
    struct tree *tree;
    const struct map *recent;
    char *directory;          /* the last one checked for a missing mount */
    struct bitfield *missing; /* files, by their number plus 1 */
    bool has_ctimes;
    uint32_t going;
};

static bool lacks_disk(struct absence *a, const char *path)
{
    const char *slash = strrchr(path, '/');
    char *relative =
        mem_strndup(path, slash != NULL ? (size_t)(slash - path) : 0);
    char *full = mem_printf("%s/%s", a->tree->path, relative);
    bool lacks = slash != NULL && !text_equal(a->directory, relative) &&
                 place_check_mounted(a->carry->db, full, &(struct err){0}) < 0;

    if (lacks) {
        tree_leave_out(a->tree, relative, LEFTOUT_UNREADABLE);
    }
    free(a->directory);
    a->directory = relative;
    free(full);
    return lacks;
}

/* Whether the file at `path` has the content of the item's `file`. A rename
 * changes the ctime just as an edit does, so a renamed file must be hashed. */
static bool has_content(const struct absence *a, uint32_t file,
                        const char *path, const struct storage_stamp *now)
{
    const struct item_record *r = a->carry->record;
    const bool has_stayed =
        strcmp(path, layout_source(r->layout, r->manifest, file)) == 0 &&
        is_intact(r, file) && storage_stamp_equal(&r->stamps[file], now);
    struct stat status;
    merkle_hash root;
    bool has;
    int fd;

    if (now->size == 0 ||
        (a->has_ctimes ? is_proven(r, file, now) : has_stayed)) {
        return true;
    }
    fd = beneath_open_file(a->tree->dir, path, O_RDONLY, &status);
    has = fd >= 0 && leaves_hash_file(fd, now->size, root) &&
          memcmp(root, r->manifest->files[file].root, sizeof root) == 0;
    fd_close(fd);
    return has;
}

static bool is_private(const struct absence *a, const char *path)
{
    return rules_is_private(
        rules_ask_private(a->tree->rules, path, false, true));
}

static void keep_if_moved(struct absence *a, const char *path,
                          const struct stat *status)
{
    const struct item_record *r = a->carry->record;
    const uint32_t n = *find_slot(a->carry, status->st_ino);
    const bool is_arriving = tree_is_below(a->tree->held, path);
    const struct manifest_file *old;
    struct storage_stamp now;

    /* A move into junk, such as a photo program's bin, is a deletion. */
    if (!bitfield_test(a->missing, n) || ignore_lies_in_litter(path)) {
        return;
    }
    old = &r->manifest->files[n - 1];
    storage_make_stamp(status, &now);
    now.ctime_ns = a->has_ctimes ? now.ctime_ns : 0;
    if (old->size == now.size &&
        (old->size > 0 || old->mtime == status->st_mtim.tv_sec) &&
        !is_private(a, old->true_path) && !is_private(a, path) &&
        has_content(a, n - 1, path, &now)) {
        struct tree_file *f = hash_reuse_add_file(a->carry, a->tree, n - 1);

        f->stamp = now;
        if (!is_arriving) {
            tree_leave_out(a->tree, f->path, LEFTOUT_MOVED);
        }
        free(map_put(a->carry->hidden, &n, sizeof n, mem_strdup(path)));
        bitfield_clear(a->missing, n);
    } else if (is_arriving) { /* moved and edited */
        (void)hash_reuse_add_file(a->carry, a->tree, n - 1);
        bitfield_clear(a->missing, n);
    }
}

static void find_moved(struct absence *a, const char *path, unsigned depth)
{
    const struct dirent *entry;
    struct stat status;
    DIR *list;
    int fd;

    if (beneath_stat(a->tree->dir, path, &status) == 0 &&
        S_ISREG(status.st_mode)) {
        keep_if_moved(a, path, &status);
        return;
    }
    fd = depth < MANIFEST_DEPTH_MAX
             ? beneath_open(a->tree->dir, path, O_RDONLY | O_DIRECTORY, 0)
             : -1;
    list = fd >= 0 ? fdopendir(fd) : NULL;
    if (list == NULL) {
        fd_close(fd);
        return;
    }
    while ((entry = readdir(list)) != NULL) {
        if (strcmp(entry->d_name, ".") != 0 &&
            strcmp(entry->d_name, "..") != 0) {
            char *below = mem_join(path, entry->d_name);

            find_moved(a, below, depth + 1);
            free(below);
        }
    }
    closedir(list);
}

/* Keep the entries of files that have moved to a path that is not published. A
 * watch publishes no new hidden name, so such a move would otherwise reach
 * other members as a deletion. */
static void keep_hidden(struct absence *a)
{
    size_t cursor = 0, size;
    const void *key;

    a->has_ctimes = guard_works(a->tree->path);
    while (bitfield_count(a->missing) > 0 &&
           map_next(a->tree->temporary, &cursor, &key, &size) != NULL) {
        char *path = mem_strndup(key, size);

        find_moved(a, path, 0);
        free(path);
    }
}

/* Privacy goes before any reason to keep the published content. */
static bool must_stay(struct absence *a, const char *path)
{
    const bool is_held =
        tree_is_below(a->tree->held, path) || lacks_disk(a, path);

    if ((!is_held && !tree_is_below(a->recent, path)) || is_private(a, path)) {
        return false;
    }
    a->going += !is_held;
    return true;
}

struct tree_file *hash_reuse_add_file(const struct hash_reuse *c,
                                      struct tree *t, uint32_t file)
{
    const struct item_record *r = c->record;
    const struct manifest_file *old = &r->manifest->files[file];
    struct tree_file *f =
        tree_add_file(t, layout_file(r->layout, r->manifest, file));

    /* A file that is not intact gets no valid stamp, so it is verified before
     * any of it is served. */
    if (is_intact(r, file) || is_gone(&r->stamps[file])) {
        f->stamp = r->stamps[file];
    }
    f->stamp.size = old->size;
    f->mtime = old->mtime;
    f->is_executable = old->is_executable;
    f->source = file + 1;
    t->size += old->size;
    return f;
}

void hash_reuse_add_extra(const struct hash_reuse *c, struct tree *t,
                          size_t extra)
{
    const struct item_record *r = c->record;

    tree_add_extra(t, layout_extra(r->layout, r->manifest, extra),
                   mem_strdup(layout_target(r->layout, r->manifest, extra)));
}

/* Returns which of the item's files are in `t`, indexed by file number plus 1.
 * Bit 0 is always set. */
static struct bitfield *find_present(const struct hash_reuse *c,
                                     const struct tree *t)
{
    struct bitfield *here =
        bitfield_new((uint32_t)c->record->manifest->file_count + 1);

    (void)bitfield_set(here, 0);
    for (size_t i = 0; i < t->count; i++) {
        (void)bitfield_set(here, source_at(c, t, i));
    }
    return here;
}

bool hash_reuse_misses_files(const struct hash_reuse *c, const struct tree *t,
                             const struct map *expected)
{
    const struct manifest *m = c->record->manifest;
    struct bitfield *here = find_present(c, t);
    bool misses = false;

    for (uint32_t i = 0; !misses && i < m->file_count; i++) {
        const char *path = layout_file(c->record->layout, m, i);

        misses = !bitfield_test(here, i + 1) && !tree_is_below(t->held, path) &&
                 !tree_is_below(expected, path);
    }
    bitfield_free(here);
    return misses;
}

static void keep_files(struct absence *a)
{
    const struct hash_reuse *c = a->carry;
    const struct manifest *m = c->record->manifest;
    struct bitfield *here = find_present(c, a->tree);
    struct bitfield *moved = bitfield_new((uint32_t)m->file_count + 1);

    for (size_t i = 0; i < a->tree->count && !bitfield_is_full(here); i++) {
        (void)bitfield_set(moved, hash_reuse_find(c, &a->tree->files[i].stamp));
    }
    for (uint32_t i = 0; i < m->file_count; i++) {
        const char *path = layout_file(c->record->layout, m, i);

        if (bitfield_test(here, i + 1)) {
            continue;
        }
        if (must_stay(a, path)) {
            (void)hash_reuse_add_file(c, a->tree, i);
        } else if (!bitfield_test(moved, i + 1)) {
            (void)bitfield_set(a->missing, i + 1);
        }
    }
    if (a->recent != NULL && a->tree->temporary != NULL) {
        keep_hidden(a);
    }
    bitfield_free(here);
    bitfield_free(moved);
}

/* Fails if most files have vanished. As for a mass change, the data of tools
 * does not count, nor does a file that is still there: a pattern withdraws it.
 */
static int check_vanished(const struct absence *a, struct err *e)
{
    const struct item_record *r = a->carry->record;
    unsigned vanished = 0;
    size_t all = 0;

    if (bitfield_count(a->missing) <= HASH_REUSE_VANISHED_MIN) {
        return 0;
    }
    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        const char *path = layout_file(r->layout, r->manifest, i);
        const bool is_missing = bitfield_test(a->missing, i + 1);
        struct stat status;

        if (hidden_names_is_tool_data(path) ||
            (is_missing && beneath_stat(a->tree->dir, path, &status) == 0 &&
             S_ISREG(status.st_mode))) {
            continue;
        }
        all++;
        vanished += is_missing;
    }
    if (vanished > HASH_REUSE_VANISHED_MIN && vanished > all / 2) {
        return err_set(e, P2P_ERANGE,
                       _("it stopped when %u of its %zu files had vanished; "
                         "if you meant that, share it again"),
                       vanished, all);
    }
    return 0;
}

int hash_reuse_keep(const struct hash_reuse *c, struct tree *t,
                    const struct map *recent, struct err *e)
{
    const struct manifest *m = c->record->manifest;
    struct absence a = {.carry = c, .tree = t, .recent = recent};
    size_t before = t->count + t->extra_count;
    int rv = 0;

    if (!m->is_directory || !t->is_directory) {
        return 0;
    }
    a.missing = bitfield_new((uint32_t)m->file_count + 1);
    keep_files(&a);
    for (size_t i = 0; i < m->extra_count; i++) {
        if (must_stay(&a, layout_extra(c->record->layout, m, i))) {
            hash_reuse_add_extra(c, t, i);
        }
    }
    if (a.going > FLAPPING_MAX) {
        rv = err_set(e, P2P_EVERIFY, _("files are being deleted"));
    } else if (recent != NULL) {
        rv = check_vanished(&a, e);
    }
    bitfield_free(a.missing);
    free(a.directory);
    if (rv < 0) {
        return rv;
    }
    return t->count + t->extra_count > before ? tree_rearrange(t, e) : 0;
}
