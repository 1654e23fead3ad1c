/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webrecord.h"

#include <string.h>

#include "crypto/sha256.h"
#include "engine/front/web/webpath.h"
#include "engine/local/scan/renamed_item.h"
#include "engine/local/selection/selection.h"
#include "util/hex.h"
#include "util/text.h"
#include "wire/manifest.h"

enum {
    ID_SIZE = WEBRECORD_ID_DIGITS + 1,
    SAMPLE_FILES = 2048, /* a record is stored again with each version */
};

/* The indexes of the manifest's files that lie at a link's path. */
struct file_range {
    size_t first, end;
};

static struct file_range range_of(const char *path, const struct manifest *m)
{
    struct file_range r = {0, m->file_count};

    if (path != NULL) {
        const size_t count = choice_find(m, path, strlen(path), &r.first);

        r.end = r.first + count;
    }
    return r;
}

static bool is_inside(struct file_range r, size_t file)
{
    return file >= r.first && file < r.end;
}

static bool is_file(const char *path, const struct manifest *m,
                    struct file_range r)
{
    return r.first < r.end && text_equal(m->files[r.first].path, path);
}

static const char *path_id(const char *true_path, char out[ID_SIZE])
{
    uint8_t hash[SHA256_SIZE];

    sha256_digest(true_path, strlen(true_path), hash);
    hex_encode(hash, WEBRECORD_ID_DIGITS / 2, out);
    return out;
}

/* All empty files have the same content, so it identifies none of them. */
static bool has_content(const struct manifest_file *f)
{
    return f->size > 0 && !webpath_is_hidden(f->path);
}

static const char *content_id(const struct manifest_file *f, char out[ID_SIZE])
{
    hex_encode(f->root, WEBRECORD_ID_DIGITS / 2, out);
    return out;
}

/* Returns the recorded other paths of the content of `f`, or NULL if that
 * content is not in `contents`. */
static json_t *find_content(const json_t *contents,
                            const struct manifest_file *f)
{
    char id[ID_SIZE];

    return has_content(f) ? json_object_get(contents, content_id(f, id)) : NULL;
}

/* ---- Taking a record ---------------------------------------------------- */

static void sample_files(json_t *names, json_t *contents,
                         const struct manifest *m, struct file_range r)
{
    const size_t step = 1 + (r.end - r.first) / SAMPLE_FILES;
    char id[ID_SIZE];

    for (size_t i = r.first; i < r.end; i += step) {
        const struct manifest_file *f = &m->files[i];

        if (!webpath_is_hidden(f->path)) {
            json_object_set(names, path_id(f->true_path, id), json_true());
        }
        if (has_content(f)) {
            json_object_set_new(contents, content_id(f, id), json_object());
        }
    }
}

static void add_other_paths(const json_t *contents, const struct manifest *m,
                            struct file_range r)
{
    char id[ID_SIZE];

    for (size_t i = 0; i < m->file_count; i++) {
        const struct manifest_file *f = &m->files[i];
        json_t *others = is_inside(r, i) ? NULL : find_content(contents, f);

        if (others != NULL) {
            json_object_set(others, path_id(f->true_path, id), json_true());
        }
    }
}

void webrecord_take(json_t *record, const char *path, const struct manifest *m)
{
    const struct file_range r = range_of(path, m);
    json_t *names = json_object(), *contents = json_object();
    char hash[2 * MANIFEST_HASH + 1];
    bool is_empty;

    sample_files(names, contents, m, r);
    add_other_paths(contents, m, r);
    is_empty = json_object_size(names) == 0;
    hex_encode(m->hash, sizeof m->hash, hash);
    json_object_set_new(record, "version", json_string(hash));
    json_object_set(record, "is_empty", json_boolean(is_empty));
    if (!is_empty) {
        json_object_set(record, "is_file", json_boolean(is_file(path, m, r)));
        json_object_set(record, "names", names);
        json_object_set(record, "contents", contents);
    }
    json_decref(names);
    json_decref(contents);
}

bool webrecord_is_of(const json_t *record, const char *hash)
{
    return text_equal(json_string_value(json_object_get(record, "version")),
                      hash);
}

bool webrecord_is_empty(const json_t *record)
{
    return json_is_true(json_object_get(record, "is_empty"));
}

/* ---- Comparing ---------------------------------------------------------- */

/* A folder without files still has its path. */
static bool has_path(const char *path, const struct manifest *m,
                     struct file_range r)
{
    if (path == NULL || r.first < r.end) {
        return true;
    }
    for (size_t i = 0, length = strlen(path); i < m->extra_count; i++) {
        const char *extra = m->extras[i].path;

        if (strncmp(extra, path, length) == 0 &&
            (extra[length] == '\0' || extra[length] == '/')) {
            return true;
        }
    }
    return false;
}

/* What has become of the recorded contents, in numbers of them. */
struct tally {
    size_t staying; /* still at the link's path */
    size_t copied;  /* of those: also at a path where they were not before */
    size_t moved;   /* only elsewhere, at a path where they were not before */
};

/* `file` is the link's true path if that is a single file, or else NULL. Its
 * backups are not counted. */
static struct tally count_contents(const json_t *contents, const char *file,
                                   const struct manifest *m,
                                   struct file_range r)
{
    json_t *staying = json_object(), *appeared = json_object(), *value;
    struct tally t = {0};
    const char *key;
    char id[ID_SIZE];

    for (size_t i = 0; i < m->file_count; i++) {
        const struct manifest_file *f = &m->files[i];
        const json_t *others = find_content(contents, f);

        if (others == NULL) {
            continue;
        }
        if (is_inside(r, i)) {
            json_object_set(staying, content_id(f, id), json_true());
        } else if (file != NULL && renamed_item_is_backup(f->true_path, file)) {
            continue;
        } else if (json_object_get(others, path_id(f->true_path, id)) == NULL) {
            json_object_set(appeared, content_id(f, id), json_true());
        }
    }
    json_object_foreach(appeared, key, value)
    {
        t.copied += json_object_get(staying, key) != NULL;
    }
    t.staying = json_object_size(staying);
    t.moved = json_object_size(appeared) - t.copied;
    json_decref(staying);
    json_decref(appeared);
    return t;
}

static bool has_any_name(const json_t *names, const struct manifest *m,
                         struct file_range r)
{
    char id[ID_SIZE];

    for (size_t i = r.first; i < r.end; i++) {
        if (json_object_get(names, path_id(m->files[i].true_path, id))) {
            return true;
        }
    }
    return false;
}

enum webrecord_verdict webrecord_compare(const json_t *record, const char *path,
                                         const struct manifest *m)
{
    const json_t *contents = json_object_get(record, "contents");
    const json_t *was_file = json_object_get(record, "is_file");
    const struct file_range r = range_of(path, m);
    struct tally t;

    if (!has_path(path, m, r)) {
        return WEBRECORD_NO_PATH;
    }
    if (contents == NULL) {
        return WEBRECORD_SAME;
    }
    t = count_contents(contents,
                       is_file(path, m, r) ? m->files[r.first].true_path : NULL,
                       m, r);
    /* Copied contents count for neither side: the folder that takes the name
     * may have the same logo or form as the one that was renamed. */
    if (2 * t.moved > json_object_size(contents) - t.copied) {
        return WEBRECORD_MOVED;
    }
    if (was_file != NULL && json_is_true(was_file) != is_file(path, m, r)) {
        return WEBRECORD_REPLACED;
    }
    if (t.staying > 0 || is_file(path, m, r) ||
        has_any_name(json_object_get(record, "names"), m, r)) {
        return WEBRECORD_SAME;
    }
    return WEBRECORD_REPLACED;
}

bool webrecord_has_new_content(const json_t *record, const char *path,
                               const struct manifest *m)
{
    const json_t *contents = json_object_get(record, "contents");
    const struct file_range r = range_of(path, m);

    for (size_t i = r.first; i < r.end; i++) {
        if (has_content(&m->files[i]) &&
            find_content(contents, &m->files[i]) == NULL) {
            return true;
        }
    }
    return false;
}

/* ---- Uploads ------------------------------------------------------------ */

void webrecord_add_upload(json_t *uploads, const char *true_path)
{
    char id[ID_SIZE];

    json_object_set(uploads, path_id(true_path, id), json_true());
}

bool webrecord_take_uploads(json_t *uploads, const char *path,
                            const struct manifest *m)
{
    const struct file_range r = range_of(path, m);
    const size_t before = json_object_size(uploads);
    char id[ID_SIZE];

    for (size_t i = r.first; i < r.end && json_object_size(uploads) > 0; i++) {
        json_object_del(uploads, path_id(m->files[i].true_path, id));
    }
    return json_object_size(uploads) < before;
}
