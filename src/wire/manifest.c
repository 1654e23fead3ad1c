/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/manifest.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

#include "util/buf.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/bencode.h"
#include "wire/ignore.h"
#include "wire/manifest_internal.h"

enum {
    HASH = 32,       /* bytes of SHA-256 */
    PIECE_STEP = 4,  /* pieces for each entry of piece_files */
    QUOTE_MAX = 160, /* bytes of a name inside an error text, with its NUL */
};

/* A directory of the file tree that is being read. */
struct manifest_level {
    struct manifest_twins names;
    struct map *true_names; /* that were met -> not NULL */
    size_t path_length;     /* bytes of its own path, with '/' behind it */
    size_t true_length;     /* the same of its true path */
};

/* Reading of a file tree: depth first, without recursion. */
struct manifest_walk {
    struct manifest *m;
    struct err *e;
    const struct map *true_names; /* manifest_internal.h; or NULL */
    size_t true_length;           /* bytes of true_path */
    size_t capacity;              /* files allocated */
    size_t extra_capacity;
    size_t true_bytes; /* of all true paths that differ */
    uint64_t pieces;
    size_t depth;
    struct manifest_level levels[MANIFEST_DEPTH_MAX];
    char path[MANIFEST_PATH_MAX + 1];
    char true_path[MANIFEST_PATH_MAX + 1];
};

/* One entry of the piece layers. */
struct layer {
    const uint8_t *hashes;
    size_t size; /* bytes */
    bool is_used;
};

size_t manifest_paths_limit(size_t info_size)
{
    uint64_t limit =
        MANIFEST_PATHS_BASE + (uint64_t)MANIFEST_PATHS_PER_BYTE * info_size;

    return limit < MANIFEST_PATHS_MAX ? (size_t)limit : MANIFEST_PATHS_MAX;
}

/* `length` bytes of foreign text for an error message. */
static const char *quote(const void *text, size_t length, char out[QUOTE_MAX])
{
    char *copy = mem_strndup(text, length);

    text_log_safe(copy, out, QUOTE_MAX);
    free(copy);
    return out;
}

static bool is_allowed(const struct manifest *m, const uint8_t *name,
                       size_t length)
{
    return m->is_foreign ? name_escape_is_file_name((const char *)name, length)
                         : name_escape_is_portable((const char *)name, length);
}

/* Append a zeroed file to the manifest. */
static struct manifest_file *add_file(struct manifest_walk *w)
{
    struct manifest *m = w->m;
    struct manifest_file *f;

    if (m->file_count == w->capacity) {
        w->capacity = w->capacity == 0 ? 8 : w->capacity * 2;
        m->files = mem_resize(m->files, w->capacity, sizeof(*m->files));
    }
    f = &m->files[m->file_count++];
    memset(f, 0, sizeof(*f));
    return f;
}

/* The true form of `path`, which is a copy of w->path. */
static char *copy_true_path(struct manifest_walk *w, char *path, size_t length)
{
    if (w->true_names == NULL || (length == w->true_length &&
                                  memcmp(w->path, w->true_path, length) == 0)) {
        return path;
    }
    w->true_bytes += w->true_length;
    return w->m->is_summary ? path : mem_strndup(w->true_path, w->true_length);
}

/* A summary needs only the first, to tell a file from a directory. */
static char *copy_path(const struct manifest_walk *w, size_t length)
{
    return w->m->is_summary && w->m->extent.files > 1
               ? NULL
               : mem_strndup(w->path, length);
}

static void free_path(char *path, char *true_path)
{
    if (true_path != path) {
        free(true_path);
    }
    free(path);
}

/* Append an extra at w->path; the targets are taken. */
static void add_extra(struct manifest_walk *w, size_t path_length, char *target,
                      char *true_target)
{
    struct manifest *m = w->m;
    char *path;

    if (m->is_summary) {
        (void)copy_true_path(w, NULL, path_length);
        free_path(target, true_target);
        return;
    }
    path = copy_path(w, path_length);
    if (m->extra_count == w->extra_capacity) {
        w->extra_capacity = w->extra_capacity * 2 + 8;
        m->extras =
            mem_resize(m->extras, w->extra_capacity, sizeof(*m->extras));
    }
    m->extras[m->extra_count++] = (struct manifest_extra){
        .path = path,
        .target = target,
        .true_path = copy_true_path(w, path, path_length),
        .true_target = true_target};
}

/* Give the file its place in the pieces of the item (BEP 52: every file that
 * is not empty begins a piece). */
static int count_pieces(struct manifest_walk *w, struct manifest_file *f)
{
    struct manifest *m = w->m;
    uint64_t count = f->size / m->piece_length;

    if (f->size % m->piece_length != 0) {
        count++;
    }
    f->first_piece = (uint32_t)w->pieces;
    w->pieces += count;
    if (w->pieces > MANIFEST_PIECES_MAX) {
        return err_set(w->e, P2P_ETOOBIG, "the item has more than %d pieces",
                       MANIFEST_PIECES_MAX);
    }
    f->piece_count = (uint32_t)count;
    m->size += f->size; /* pieces x piece length bounds it */
    return 0;
}

/* Count one more entry of the tree, with the bytes it takes in memory. */
static int count_entry(struct manifest_walk *w, size_t bytes)
{
    struct manifest_extent *x = &w->m->extent;
    size_t limit = manifest_paths_limit(x->info);

    if (x->files++ == MANIFEST_FILES_MAX) {
        return err_set(w->e, P2P_ETOOBIG, "the item has more than %d files",
                       MANIFEST_FILES_MAX);
    }
    x->paths += bytes;
    if (x->paths + w->true_bytes > limit) {
        return err_set(w->e, P2P_ETOOBIG,
                       "the item's paths are too long: over %zu MiB in all; "
                       "share it in parts",
                       limit >> 20);
    }
    return 0;
}

static int refuse_long_path(const struct manifest_walk *w)
{
    return err_set(w->e, P2P_ETOOBIG, "a path is longer than %d bytes",
                   MANIFEST_PATH_MAX);
}

/* Read the letters of a file's attributes (BEP 47). */
static int read_attributes(struct manifest_walk *w,
                           const struct bencode *properties, bool *is_link,
                           bool *is_executable)
{
    struct bencode value;

    *is_link = false;
    *is_executable = false;
    if (!bencode_find(properties, "attr", &value)) {
        return 0;
    }
    if (value.type != BENCODE_STRING) {
        return err_set(w->e, P2P_EINVAL, "a file's attr is not a string");
    }
    for (size_t i = 0; i < value.length; i++) {
        *is_link |= value.text[i] == 'l';
        *is_executable |= value.text[i] == 'x';
    }
    return 0;
}

/* Join the names of a link's target. They are as safe as all others, so it lies
 * below the item's directory. */
static int read_target(struct manifest_walk *w, const struct bencode *names,
                       char **out)
{
    struct bencode_cursor at = {0};
    struct bencode name;
    char target[MANIFEST_PATH_MAX + 1];
    size_t length = 0;

    while (bencode_next(names, &at, NULL, &name)) {
        if (name.type != BENCODE_STRING ||
            !is_allowed(w->m, name.text, name.length) ||
            length + name.length + 1 > MANIFEST_PATH_MAX) {
            return err_set(w->e, P2P_EINVAL, "a link leads out of the item");
        }
        if (length > 0) {
            target[length++] = '/';
        }
        memcpy(target + length, name.text, name.length);
        length += name.length;
    }
    if (length == 0) {
        return err_set(w->e, P2P_EINVAL, "a link leads nowhere");
    }
    *out = mem_strndup(target, length);
    return 0;
}

/* Read the properties of the symbolic link at w->path. */
static int read_link(struct manifest_walk *w, const struct bencode *properties,
                     size_t path_length)
{
    struct bencode names;
    struct bencode value;
    char *target = NULL, *true_target;
    int rv;

    if (!bencode_find(properties, "symlink path", &names) ||
        names.type != BENCODE_LIST ||
        bencode_find(properties, "pieces root", &value)) {
        return err_set(w->e, P2P_EINVAL, "a link is broken");
    }
    rv = read_target(w, &names, &target);
    if (target == NULL) {
        return rv;
    }
    true_target = manifest_names_target(w->true_names, target);
    if (true_target == NULL) {
        free(target);
        return refuse_long_path(w);
    }
    w->true_bytes += true_target != target ? strlen(true_target) : 0;
    rv = count_entry(w, path_length + strlen(target));
    if (rv < 0) {
        free_path(target, true_target);
        return rv;
    }
    add_extra(w, path_length, target, true_target);
    return 0;
}

/* The search for a later key goes on behind it. */
static bool take_integer(struct bencode *dict, const char *key, int64_t *out)
{
    struct bencode value;

    if (!bencode_find(dict, key, &value) || value.type != BENCODE_INTEGER) {
        return false;
    }
    *out = value.integer;
    bencode_skip_to(dict, &value);
    return true;
}

/* Read the properties of the file at w->path. */
static int read_file(struct manifest_walk *w, const struct bencode *properties,
                     size_t path_length)
{
    struct manifest_file *f;
    const uint8_t *root = NULL;
    size_t root_length = 0;
    struct bencode rest = *properties;
    int64_t size, mtime = 0;
    bool is_link, has_mtime;
    bool is_executable;
    int rv = read_attributes(w, properties, &is_link, &is_executable);

    if (rv == 0 && is_link) {
        return read_link(w, properties, path_length);
    }
    if (rv == 0) {
        rv = count_entry(w, path_length);
    }
    if (rv < 0) {
        return rv;
    }
    if (!take_integer(&rest, "length", &size) || size < 0) {
        return err_set(w->e, P2P_EINVAL, "a file has no valid length");
    }
    if ((uint64_t)size > MANIFEST_FILE_SIZE_MAX) {
        return err_set(w->e, P2P_ETOOBIG, "a file is larger than 16 TiB");
    }
    has_mtime = take_integer(&rest, "mtime", &mtime);
    if (size > 0 &&
        (!bencode_find_string(&rest, "pieces root", &root, &root_length) ||
         root_length != HASH)) {
        return err_set(w->e, P2P_EINVAL, "a file has no valid root");
    }
    f = add_file(w);
    f->path = copy_path(w, path_length);
    f->true_path = copy_true_path(w, f->path, path_length);
    f->has_mtime = has_mtime;
    f->mtime = mtime;
    f->size = (uint64_t)size;
    f->is_executable = is_executable;
    if (root != NULL) {
        memcpy(f->root, root, HASH);
    }
    return count_pieces(w, f);
}

/* Go into a directory of the file tree; `path_length` is that of its path with
 * the '/' behind it. */
static int enter_directory(struct manifest_walk *w, size_t path_length)
{
    struct manifest_extent *x = &w->m->extent;

    if (w->depth == MANIFEST_DEPTH_MAX) {
        return err_set(w->e, P2P_ETOOBIG, "directories nest deeper than %d",
                       MANIFEST_DEPTH_MAX);
    }
    if (x->directories++ == MANIFEST_FILES_MAX) {
        return err_set(
            w->e, P2P_ETOOBIG,
            "the item has too many directories: over %d; share it in parts",
            MANIFEST_FILES_MAX);
    }
    w->levels[w->depth++] = (struct manifest_level){
        .true_names = w->true_names != NULL ? map_new() : NULL,
        .path_length = path_length,
        .true_length = path_length > 0 ? w->true_length + 1 : 0,
    };
    return 0;
}

static void leave_directory(struct manifest_walk *w)
{
    w->depth--;
    manifest_twins_close(&w->levels[w->depth].names);
    map_free(w->levels[w->depth].true_names, NULL);
}

/* The same as extend_path(), for the true path. */
static int extend_true_path(struct manifest_walk *w,
                            const struct manifest_level *level,
                            const struct bencode *key)
{
    const char *name =
        map_get(w->true_names, w->path, level->path_length + key->length);
    size_t length = name != NULL ? strlen(name) : key->length;
    char *at = w->true_path + level->true_length;

    w->true_length = level->true_length + length;
    if (w->true_length + 1 > MANIFEST_PATH_MAX) {
        return refuse_long_path(w);
    }
    memcpy(at, name != NULL ? name : (const char *)key->text, length);
    at[length] = '/';
    if (map_put(level->true_names, at, length, w) != NULL) {
        return err_set(w->e, P2P_EINVAL, "two files have one true name");
    }
    return 0;
}

/* Put the name behind the path of its directory. */
static int extend_path(struct manifest_walk *w,
                       const struct manifest_level *level,
                       const struct bencode *key)
{
    char quoted[QUOTE_MAX];
    const char *name = (const char *)key->text;

    if (!is_allowed(w->m, key->text, key->length)) {
        return err_set(w->e, P2P_EINVAL, "the name \"%s\" is not allowed",
                       quote(name, key->length, quoted));
    }
    if (level->path_length + key->length + 1 > MANIFEST_PATH_MAX) {
        return refuse_long_path(w);
    }
    if (!w->m->is_foreign && !manifest_twins_add(&w->levels[w->depth - 1].names,
                                                 name, key->length)) {
        return err_set(w->e, P2P_EINVAL,
                       "two names differ only in case: \"%s\"",
                       quote(name, key->length, quoted));
    }
    if (name[0] == '.' && (key->length != strlen(IGNORE_FILE) ||
                           memcmp(name, IGNORE_FILE, key->length) != 0)) {
        w->m->has_hidden = true;
    }
    memcpy(w->path + level->path_length, name, key->length);
    return w->true_names != NULL ? extend_true_path(w, level, key) : 0;
}

/* Read one name of a directory: a file, a link or an empty directory. */
static int read_entry(struct manifest_walk *w,
                      const struct manifest_level *level,
                      const struct bencode *key, const struct bencode *value)
{
    struct bencode_cursor at = {0};
    struct bencode first;
    struct bencode properties;
    size_t end = level->path_length + key->length;
    int rv;

    rv = extend_path(w, level, key);
    if (rv < 0) {
        return rv;
    }
    if (value->type != BENCODE_DICT) {
        return err_set(w->e, P2P_EINVAL, "the file tree is broken");
    }
    if (!bencode_next(value, &at, &first, &properties)) {
        rv = count_entry(w, end);
        if (rv == 0) {
            add_extra(w, end, NULL, NULL);
        }
        return rv;
    }
    if (properties.type != BENCODE_DICT ||
        bencode_next(value, &at, &first, &(struct bencode){0})) {
        return err_set(w->e, P2P_EINVAL, "a file is also a directory");
    }
    return read_file(w, &properties, end);
}

static int read_step(struct manifest_walk *w, const struct bencode *tree,
                     struct bencode_cursor *at)
{
    const struct manifest_level *level = &w->levels[w->depth - 1];
    struct bencode key, value;
    int rv;

    if (bencode_ascend(tree, at)) {
        leave_directory(w);
        return 0;
    }
    if (!bencode_descend(tree, at, &key)) {
        return bencode_next(tree, at, &key, &value)
                   ? read_entry(w, level, &key, &value)
                   : err_set(w->e, P2P_EINVAL, "the file tree is broken");
    }
    rv = extend_path(w, level, &key);
    if (rv < 0) {
        return rv;
    }
    w->path[level->path_length + key.length] = '/';
    return enter_directory(w, level->path_length + key.length + 1);
}

/* Read all files of the tree into the manifest. */
static int read_tree(struct manifest *m, const struct bencode *tree,
                     const struct map *true_names, struct err *e)
{
    struct manifest_walk *w = mem_calloc(1, sizeof(*w));
    struct bencode_cursor at = {0};
    int rv;

    w->m = m;
    w->e = e;
    w->true_names = true_names;
    rv = enter_directory(w, 0);
    while (rv == 0 && w->depth > 0) {
        rv = read_step(w, tree, &at);
    }
    m->piece_count = (uint32_t)w->pieces;
    if (rv == 0 && m->file_count == 0) {
        rv = err_set(e, P2P_EINVAL, "the item has no files");
    }
    while (w->depth > 0) {
        leave_directory(w);
    }
    free(w);
    return rv;
}

static bool piece_length_is_valid(int64_t length)
{
    return length >= MANIFEST_PIECE_MIN && length <= MANIFEST_PIECE_MAX &&
           (length & (length - 1)) == 0;
}

/* Read the version and the piece length. A foreign one is not used: roots do
 * not depend on it. */
static int read_format(struct manifest *m, const struct bencode *info,
                       struct err *e)
{
    struct bencode value;
    int64_t n = 0;

    if (m->is_foreign) {
        m->piece_length = MANIFEST_PIECE_MAX;
        return bencode_find_integer(info, "meta version", &n) && n == 2
                   ? 0
                   : err_set(e, P2P_EINVAL, "it is not of BitTorrent v2");
    }
    if (!bencode_find_integer(info, "meta version", &n) || n != 2 ||
        bencode_find(info, "pieces", &value) ||
        bencode_find(info, "files", &value) ||
        bencode_find(info, "length", &value)) {
        return err_set(e, P2P_EINVAL, "not a pure BitTorrent v2 item");
    }
    if (!bencode_find_integer(info, "piece length", &n) ||
        !piece_length_is_valid(n)) {
        return err_set(e, P2P_EINVAL, "the piece length is not valid");
    }
    m->piece_length = (uint32_t)n;
    return 0;
}

/* Read what stands beside the file tree. */
static int read_fields(struct manifest *m, const struct bencode *info,
                       struct err *e)
{
    struct bencode value;
    const uint8_t *text;
    size_t length;
    int64_t n = 0;
    int rv = read_format(m, info, e);

    if (rv < 0) {
        return rv;
    }
    if (!bencode_find_string(info, "name", &text, &length) ||
        !is_allowed(m, text, length)) {
        return err_set(e, P2P_EINVAL, "the item's name is not allowed");
    }
    m->name = mem_strndup((const char *)text, length);
    m->has_hidden = text[0] == '.';
    m->is_private = bencode_find_integer(info, "private", &n) && n == 1;
    if (m->is_foreign || !bencode_find(info, "ssl-cert", &value)) {
        return 0;
    }
    if (value.type != BENCODE_STRING || value.length > MANIFEST_ROOT_PEM_MAX ||
        memchr(value.start, '\0', value.size) != NULL) {
        return err_set(e, P2P_EINVAL, "the item's certificate is not valid");
    }
    m->root_pem = mem_strndup((const char *)value.text, value.length);
    return 0;
}

/* Give the item its true name; a single file has the same. */
static void name_item(struct manifest *m, const struct map *true_names)
{
    const char *name = true_names != NULL ? map_get_text(true_names, "") : NULL;
    struct manifest_file *f = &m->files[0];

    m->has_standins = true_names != NULL;
    m->true_name = name != NULL ? mem_strdup(name) : m->name;
    if (!m->is_directory) {
        free_path(f->path, f->true_path);
        f->path = mem_strdup(m->name);
        f->true_path = name != NULL ? mem_strdup(name) : f->path;
    }
}

static int refuse_bencode(struct err *e)
{
    return err_set(e, P2P_EINVAL, "the manifest is not canonical bencode");
}

/* Fill the manifest from its info bytes, which are canonical bencode. */
static int read_info(struct manifest *m, struct err *e)
{
    struct bencode info = {
        .type = BENCODE_DICT, .start = m->info, .size = m->info_size};
    struct bencode tree = {0};
    struct map *true_names;
    int rv;

    m->extent.info = m->info_size;
    if (m->info[0] != 'd') {
        return refuse_bencode(e);
    }
    if (bencode_find(&info, "file tree", &tree)) {
        bencode_skip_to(&info, &tree); /* all other keys sort behind it */
    }
    rv = read_fields(m, &info, e);
    if (rv < 0) {
        return rv;
    }
    if (tree.type != BENCODE_DICT) {
        return err_set(e, P2P_EINVAL, "the manifest has no file tree");
    }
    rv = manifest_names_read(&info, m->name, &true_names, e);
    if (rv == 0) {
        rv = read_tree(m, &tree, true_names, e);
    }
    if (rv == 0) {
        m->is_directory =
            m->extent.files > 1 || strcmp(m->files[0].path, m->name) != 0;
        name_item(m, true_names);
        rv = manifest_names_read_origin(m, &info, e);
    }
    map_free(true_names, free);
    return rv;
}

/* Index the entries of the piece layers, if there are any, by root. There can't
 * be more of them than files. */
static int index_layers(const struct manifest *m, struct layer *layers,
                        size_t *count, struct map *by_root, struct err *e)
{
    struct bencode dict;
    struct bencode_cursor at = {0};
    struct bencode key;
    struct bencode value;

    if (m->layers == NULL) {
        return 0;
    }
    if (bencode_parse(m->layers, m->layers_size, &dict) < 0 ||
        dict.type != BENCODE_DICT) {
        return err_set(e, P2P_EINVAL, "the piece layers are broken");
    }
    while (bencode_next(&dict, &at, &key, &value)) {
        if (key.length != HASH || value.type != BENCODE_STRING) {
            return err_set(e, P2P_EINVAL, "the piece layers are broken");
        }
        if (*count == m->file_count) {
            return err_set(e, P2P_EINVAL, "a piece layer belongs to no file");
        }
        layers[*count] = (struct layer){value.text, value.length, false};
        (void)map_put(by_root, key.text, HASH, &layers[*count]);
        (*count)++;
    }
    return 0;
}

/* Give a file its layer, after checking that it leads to the file's root.
 * Equal files share an entry, which is then checked once. */
static int take_layer(const struct manifest *m, struct manifest_file *f,
                      struct layer *layer, const struct manifest_hasher *hasher,
                      struct err *e)
{
    const char *path = f->path != NULL ? f->path : "";
    char quoted[QUOTE_MAX];
    const void *hashes;
    uint8_t root[HASH];

    if (layer == NULL || layer->size != (size_t)f->piece_count * HASH) {
        return err_set(e, P2P_EINVAL, "no valid piece layer for \"%s\"",
                       quote(path, strlen(path), quoted));
    }
    if (!layer->is_used) {
        hashes = layer->hashes;
        hasher->file_root(hashes, f->piece_count, f->size, m->piece_length,
                          root);
        if (memcmp(root, f->root, HASH) != 0) {
            return err_set(e, P2P_EVERIFY,
                           "the piece layer of \"%s\" does not match its root",
                           quote(path, strlen(path), quoted));
        }
        layer->is_used = true;
    }
    f->layer = layer->hashes;
    return 0;
}

/* Connect the files with m->layers, so that the hash of every piece is known.
 */
static int read_layers(struct manifest *m, const struct manifest_hasher *hasher,
                       struct err *e)
{
    struct layer *layers = mem_calloc(m->file_count, sizeof(*layers));
    struct map *by_root = map_new();
    size_t count = 0;
    int rv;

    rv = index_layers(m, layers, &count, by_root, e);
    for (size_t i = 0; rv == 0 && i < m->file_count; i++) {
        struct manifest_file *f = &m->files[i];

        if (f->piece_count > 1) {
            rv = take_layer(m, f, map_get(by_root, f->root, HASH), hasher, e);
        }
    }
    for (size_t i = 0; rv == 0 && i < count; i++) {
        if (!layers[i].is_used) {
            rv = err_set(e, P2P_EINVAL, "a piece layer belongs to no file");
        }
    }
    map_free(by_root, NULL);
    free(layers);
    return rv;
}

/* A search through all files of a large folder misses the cache at each step.
 */
static void index_pieces(struct manifest *m)
{
    size_t count = m->piece_count / PIECE_STEP + 2;
    uint32_t file = 0;

    if (m->is_summary || m->file_count < count / PIECE_STEP + PIECE_STEP) {
        return;
    }
    m->piece_files = mem_calloc(count, sizeof(*m->piece_files));
    for (size_t i = 0; i < count; i++) {
        while (file + 1 < m->file_count &&
               m->files[file + 1].first_piece <= i * PIECE_STEP) {
            file++;
        }
        m->piece_files[i] = file;
    }
}

/* A summary only borrows the bytes. Others keep the layers behind the info. */
static void hold(struct manifest *m, const uint8_t *info, const uint8_t *layers)
{
    if (m->is_summary) {
        m->info = (uint8_t *)(uintptr_t)info;
        m->layers = (uint8_t *)(uintptr_t)layers;
        return;
    }
    m->info = memcpy(mem_alloc(manifest_size(m)), info, m->info_size);
    if (layers != NULL) {
        m->layers = memcpy(m->info + m->info_size, layers, m->layers_size);
    }
}

static int parse(const uint8_t *info, size_t info_size, const uint8_t *layers,
                 size_t layers_size, const struct manifest_hasher *hasher,
                 bool is_summary, struct manifest **out, struct err *e)
{
    struct manifest *m;
    int rv;

    if (info_size > MANIFEST_INFO_MAX || layers_size > MANIFEST_LAYERS_MAX) {
        return err_set(e, P2P_ETOOBIG,
                       "the manifest is too large: over %d MiB of names or %d "
                       "MiB of hashes",
                       MANIFEST_INFO_MAX >> 20, MANIFEST_LAYERS_MAX >> 20);
    }
    m = mem_calloc(1, sizeof(*m));
    m->is_summary = is_summary;
    m->info_size = info_size;
    m->layers_size = layers != NULL ? layers_size : 0;
    hold(m, info, layers);
    rv = read_info(m, e);
    rv = rv == 0 ? read_layers(m, hasher, e) : rv;
    if (rv < 0) {
        manifest_free(m);
        return rv;
    }
    index_pieces(m);
    hasher->digest(m->info, m->info_size, m->hash);
    *out = m;
    return 0;
}

int manifest_parse(const uint8_t *info, size_t info_size, const uint8_t *layers,
                   size_t layers_size, const struct manifest_hasher *hasher,
                   struct manifest **out, struct err *e)
{
    if (info_size <= MANIFEST_INFO_MAX && layers_size <= MANIFEST_LAYERS_MAX &&
        (info == NULL ||
         bencode_parse(info, info_size, &(struct bencode){0}) < 0)) {
        return refuse_bencode(e);
    }
    return parse(info, info_size, layers, layers_size, hasher, false, out, e);
}

static int parse_bytes(const uint8_t *data, size_t size,
                       const struct manifest_hasher *hasher, bool is_summary,
                       struct manifest **out, struct err *e)
{
    struct bencode info;
    size_t used;

    if (bencode_parse_prefix(data, size, &info, &used) < 0) {
        return refuse_bencode(e);
    }
    return parse(data, used, used < size ? data + used : NULL, size - used,
                 hasher, is_summary, out, e);
}

int manifest_parse_bytes(const uint8_t *data, size_t size,
                         const struct manifest_hasher *hasher,
                         struct manifest **out, struct err *e)
{
    return parse_bytes(data, size, hasher, false, out, e);
}

int manifest_check_bytes(const uint8_t *data, size_t size,
                         const struct manifest_hasher *hasher,
                         struct manifest **out, struct err *e)
{
    return parse_bytes(data, size, hasher, true, out, e);
}

size_t manifest_size(const struct manifest *m)
{
    return m->info_size + m->layers_size;
}

void manifest_copy(const struct manifest *m, size_t offset, size_t size,
                   uint8_t *out)
{
    assert(offset <= manifest_size(m) && size <= manifest_size(m) - offset);
    if (size > 0) {
        memcpy(out, m->info + offset, size);
    }
}

static int find_parts(const uint8_t *data, size_t size, struct bencode *info,
                      struct bencode *layers, struct err *e)
{
    struct bencode torrent;

    if (size > (size_t)MANIFEST_INFO_MAX + MANIFEST_LAYERS_MAX +
                   MANIFEST_TORRENT_EXTRA) {
        return err_set(e, P2P_ETOOBIG, "the torrent is too large");
    }
    if (bencode_parse(data, size, &torrent) < 0 ||
        !bencode_find(&torrent, "info", info)) {
        return err_set(e, P2P_EINVAL, "not a torrent file");
    }
    (void)bencode_find(&torrent, "piece layers", layers);
    return 0;
}

int manifest_parse_torrent(const uint8_t *data, size_t size,
                           const struct manifest_hasher *hasher,
                           struct manifest **out, struct err *e)
{
    struct bencode info = {0}, layers = {0};
    int rv = find_parts(data, size, &info, &layers, e);

    return rv < 0 ? rv
                  : parse(info.start, info.size, layers.start, layers.size,
                          hasher, false, out, e);
}

int manifest_parse_foreign(const uint8_t *data, size_t size,
                           struct manifest **out, struct err *e)
{
    struct bencode info = {0}, layers = {0};
    struct manifest *m;
    int rv = find_parts(data, size, &info, &layers, e);

    if (rv < 0) {
        return rv;
    }
    m = mem_calloc(1, sizeof(*m));
    m->is_foreign = true;
    m->info = mem_dup(info.start, info.size);
    m->info_size = info.size;
    rv = read_info(m, e);
    if (rv < 0) {
        manifest_free(m);
        return rv;
    }
    *out = m;
    return 0;
}

static bool is_same_file(const struct manifest_file *a,
                         const struct manifest_file *b)
{
    return strcmp(a->path, b->path) == 0 &&
           strcmp(a->true_path, b->true_path) == 0 && a->size == b->size &&
           (a->size == 0 || memcmp(a->root, b->root, HASH) == 0);
}

bool manifest_same_content(const struct manifest *a, const struct manifest *b)
{
    bool is_same =
        strcmp(a->name, b->name) == 0 && a->piece_length == b->piece_length &&
        a->file_count == b->file_count && a->extra_count == b->extra_count;

    for (size_t i = 0; is_same && i < a->file_count; i++) {
        is_same = is_same_file(&a->files[i], &b->files[i]);
    }
    for (size_t i = 0; is_same && i < a->extra_count; i++) {
        is_same = strcmp(a->extras[i].path, b->extras[i].path) == 0 &&
                  text_equal(a->extras[i].target, b->extras[i].target);
    }
    return is_same;
}

bool manifest_is_for(const struct manifest *m, const char *root_pem)
{
    return m->is_private && m->root_pem != NULL &&
           strcmp(m->root_pem, root_pem) == 0;
}

struct manifest *manifest_ref(const struct manifest *m)
{
    struct manifest *same = (struct manifest *)(uintptr_t)m;

    atomic_fetch_add(&same->others, 1);
    return same;
}

void manifest_free(struct manifest *m)
{
    if (m == NULL || atomic_fetch_sub(&m->others, 1) > 0) {
        return;
    }
    for (size_t i = 0; i < m->file_count; i++) {
        free_path(m->files[i].path, m->files[i].true_path);
    }
    for (size_t i = 0; i < m->extra_count; i++) {
        free_path(m->extras[i].path, m->extras[i].true_path);
        free_path(m->extras[i].target, m->extras[i].true_target);
    }
    free(m->piece_files);
    free(m->extras);
    free(m->files);
    if (!m->is_summary) {
        free(m->info);
    }
    free_path(m->name, m->true_name);
    free(m->root_pem);
    free(m->served_path);
    free(m->ancestors);
    free(m->computer);
    free(m->continues);
    free(m);
}

const struct manifest_file *manifest_piece(const struct manifest *m,
                                           uint32_t piece, uint64_t *offset,
                                           uint32_t *length)
{
    const struct manifest_file *f;
    uint64_t left;
    size_t low = 0;
    size_t high = m->file_count;

    assert(piece < m->piece_count);
    if (m->piece_files != NULL) {
        low = m->piece_files[piece / PIECE_STEP];
        high = (size_t)m->piece_files[piece / PIECE_STEP + 1] + 1;
    }
    while (high - low > 1) { /* files[low].first_piece <= piece */
        size_t middle = low + (high - low) / 2;

        if (m->files[middle].first_piece <= piece) {
            low = middle;
        } else {
            high = middle;
        }
    }
    /* An empty file has the first_piece of the next file that is not empty, so
     * the last candidate is the file that holds the piece. */
    f = &m->files[low];
    *offset = (uint64_t)(piece - f->first_piece) * m->piece_length;
    left = f->size - *offset;
    *length = left < m->piece_length ? (uint32_t)left : m->piece_length;
    return f;
}

uint32_t manifest_piece_size(const struct manifest *m, uint32_t piece)
{
    uint64_t offset;
    uint32_t length;

    (void)manifest_piece(m, piece, &offset, &length);
    return length;
}

const uint8_t *manifest_piece_hash(const struct manifest *m, uint32_t piece)
{
    const struct manifest_file *f;
    uint64_t offset;
    uint32_t length;

    f = manifest_piece(m, piece, &offset, &length);
    if (f->piece_count == 1) {
        return f->root;
    }
    return f->layer + (size_t)(piece - f->first_piece) * HASH;
}
