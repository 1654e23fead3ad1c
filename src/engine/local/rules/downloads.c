/* SPDX-License-Identifier: MIT */
/* downloads: finds the downloads that lie inside a folder.
 *
 * Each entry of the list is a NUL-terminated absolute path. For a complete
 * single file, "KEY SIZE MTIME_NS " precedes the path, and for a folder
 * FOLDER_MARK and "KEY ". */
#include "config.h"

#include "engine/local/rules/downloads.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "engine/local/disk/diskping.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/store/item.h"
#include "engine/local/store/storage.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { KEY_DIGITS = 2 * sizeof(struct index_key), FOLDER_MARK = '+' };

/* A scan enters a downloaded folder only if it is published already. The files
 * that the download brings there must still stay out. */
struct downloaded_folder {
    struct index_key key;
    bool is_loaded;
    struct map *paths; /* set of its local paths; NULL if they are unknown */
};

void rules_list_download(struct buf *list, const struct index_row *row)
{
    char key[KEY_DIGITS + 1];

    hex_encode((const uint8_t *)&row->key, sizeof row->key, key);
    if (row->is_directory) {
        (void)buf_printf(list, "%c%s ", FOLDER_MARK, key);
    } else if (row->stamp.inode != 0 && row->state == INDEX_COMPLETE) {
        (void)buf_printf(list, "%s %" PRIu64 " %" PRId64 " ", key, row->size,
                         row->stamp.mtime_ns);
    }
    (void)buf_printf(list, "%s/%s", row->directory, row->file_name);
    (void)buf_append(list, "", 1);
}

static bool has_other_content(const struct item_record *r, uint64_t size)
{
    const struct manifest *m = r->manifest;
    uint8_t(*leaves)[32] =
        mem_calloc(m->piece_length / MANIFEST_BLOCK, sizeof *leaves);
    struct storage *s = NULL;
    bool matches = size == m->size;
    int rv = storage_open_at(ITEM_SITE(r), &s, &(struct err){0});

    for (uint32_t i = 0; rv == 0 && matches && i < m->piece_count; i++) {
        rv = storage_hash_piece(s, i, leaves, &matches, &(struct err){0});
    }
    storage_unref(s);
    free(leaves);
    return rv == 0 && !matches;
}

/* Whether the user has changed the downloaded file's content. If its record is
 * gone, a newer version has replaced the file, which is not an edit. */
static bool is_edited(struct profiledb *db, const char *entry, const char *path)
{
    char *digits = mem_strndup(entry, KEY_DIGITS), *rest;
    struct item_record *r = NULL;
    struct storage_stamp now;
    struct index_key key;
    struct stat status;
    bool is = lstat(path, &status) == 0 && S_ISREG(status.st_mode);

    if (is) {
        storage_make_stamp(&status, &now);
        is = (strtoull(entry + KEY_DIGITS, &rest, 10) != now.size ||
              strtoll(rest, NULL, 10) != now.mtime_ns) &&
             hex_decode(digits, (uint8_t *)&key, sizeof key) == 0 &&
             item_load(db, key, &r, NULL) == 0 &&
             has_other_content(r, now.size) && item_exists(db, key);
    }
    item_record_free(r);
    free(digits);
    return is;
}

/* The directory of a download whose disk did not respond. It may still lead
 * into the scanned tree through a symbolic link. The scan resolves it, and so
 * waits for that disk, only if it meets an entry with the download's name. */
struct unresolved {
    struct unresolved *next; /* next download with the same name */
    char *directory;
};

/* Returns the realpath() of the first `length` bytes of `path`, "" if that
 * fails, or NULL if the disk does not respond. The cache `known` owns the
 * result. */
static const char *real_directory(struct map *known, const char *path,
                                  size_t length)
{
    char *real = map_get(known, path, length);

    if (real == NULL) {
        char *typed = mem_strndup(path, length + 1);

        if (diskping_answers(typed, DISKPING_BRIEF)) {
            real = realpath(typed, NULL);
            real = real != NULL ? real : mem_strdup("");
            (void)map_put(known, path, length, real);
        }
        free(typed);
    }
    return real;
}

/* `entry` is the download's entry in the list, or NULL. */
static void add_download(const struct downloads *x, const char *directory,
                         const char *name, const char *entry)
{
    const char *below = directory + strlen(x->real_top);
    char *path = *below != '\0' ? mem_join(below + 1, name) : mem_strdup(name);

    (void)map_put_text(x->paths, path, x->paths);
    if (entry != NULL && *entry == FOLDER_MARK) {
        struct downloaded_folder *f = mem_calloc(1, sizeof *f);
        char *digits = mem_strndup(entry + 1, KEY_DIGITS);

        (void)hex_decode(digits, (uint8_t *)&f->key, sizeof f->key);
        free(map_put_text(x->folders, path, f));
        free(digits);
    }
    free(path);
}

static void add_unresolved(const struct downloads *x, const char *path,
                           const char *name)
{
    struct unresolved *u = mem_alloc(sizeof *u);

    u->directory = mem_strndup(path, (size_t)(strrchr(path, '/') - path) + 1);
    u->next = map_put_text(x->unresolved, name, u);
}

static void free_unresolved(void *first)
{
    for (struct unresolved *u = first, *next; u != NULL; u = next) {
        next = u->next;
        free(u->directory);
        free(u);
    }
}

static bool is_scanned(const struct downloads *x, const char *directory)
{
    const size_t length = strlen(x->real_top);

    return strncmp(directory, x->real_top, length) == 0 &&
           (directory[length] == '/' || directory[length] == '\0');
}

static void add_with_directories(struct map *set, const char *path)
{
    for (size_t end = 0; path[end] != '\0';) {
        end += 1 + strcspn(path + end + 1, "/");
        (void)map_put(set, path, end, set);
    }
}

void downloads_collect_paths(const struct item_record *r, struct map *set)
{
    const struct manifest *m = r->manifest;

    for (size_t i = 0; i < m->file_count; i++) {
        add_with_directories(set, layout_file(r->layout, m, i));
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        add_with_directories(set, layout_extra(r->layout, m, i));
    }
}

static bool folder_has(const struct downloads *x, struct downloaded_folder *f,
                       const char *path)
{
    struct item_record *r = NULL;

    if (!f->is_loaded && x->db != NULL &&
        item_load(x->db, f->key, &r, NULL) == 0) {
        f->paths = map_new();
        downloads_collect_paths(r, f->paths);
        item_record_free(r);
    }
    f->is_loaded = true;
    return f->paths == NULL || map_get_text(f->paths, path) != NULL;
}

static bool is_in_folder(const struct downloads *x, const char *path)
{
    for (const char *at = path;
         map_count(x->folders) > 0 && (at = strchr(at + 1, '/')) != NULL;) {
        struct downloaded_folder *f =
            map_get(x->folders, path, (size_t)(at - path));

        if (f != NULL && folder_has(x, f, at + 1)) {
            return true;
        }
    }
    return false;
}

bool downloads_has(const struct downloads *x, const char *path,
                   const char *name)
{
    struct unresolved *first;

    if (x->paths == NULL) {
        return false;
    }
    first = map_remove_text(x->unresolved, name);
    for (const struct unresolved *u = first; u != NULL; u = u->next) {
        char *real = realpath(u->directory, NULL);

        if (real != NULL && is_scanned(x, real)) {
            add_download(x, real, name, NULL);
        }
        free(real);
    }
    free_unresolved(first);
    return map_get_text(x->paths, path) != NULL || is_in_folder(x, path);
}

static void add_entry(struct downloads *x, struct map *known, const char *entry)
{
    const char *path = strchr(entry, '/'), *name = strrchr(path, '/') + 1;
    const char *directory =
        real_directory(known, path, (size_t)(name - 1 - path));
    char *part = NULL;

    if (directory == NULL) {
        part = staging_plain_name(name);
        add_unresolved(x, path, name);
        add_unresolved(x, path, part);
    } else if (is_scanned(x, directory)) {
        part = staging_plain_name(name);
        add_download(x, directory, name, entry);
        add_download(x, directory, part, NULL);
    }
    free(part);
}

void downloads_open(struct downloads *x, struct profiledb *db, const char *top,
                    const char *list, bool detects_edits)
{
    struct map *known;

    x->real_top = list != NULL && *list != '\0' ? realpath(top, NULL) : NULL;
    if (x->real_top == NULL) {
        return;
    }
    known = map_new();
    x->db = db;
    x->paths = map_new();
    x->folders = map_new();
    x->unresolved = map_new();
    for (; *list != '\0'; list += strlen(list) + 1) {
        const char *path = strchr(list, '/');
        const bool may_be_edited =
            detects_edits && db != NULL && path != list && *list != FOLDER_MARK;

        if (!may_be_edited || !mounts_is_below(path, top) ||
            !is_edited(db, list, path)) {
            add_entry(x, known, list);
        }
    }
    map_free(known, free);
}

static void free_folder(void *folder)
{
    map_free(((struct downloaded_folder *)folder)->paths, NULL);
    free(folder);
}

void downloads_close(struct downloads *x)
{
    map_free(x->paths, NULL);
    map_free(x->folders, free_folder);
    map_free(x->unresolved, free_unresolved);
    free(x->real_top);
}
