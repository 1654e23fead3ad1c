/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/text.h"
#include "wire/manifest_internal.h"

#include <stdlib.h>
#include <string.h>

#include "util/buf.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "wire/bencode.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

#define ANCESTORS_KEY "p2p ancestors"
#define BASE_KEY "p2p base"
#define COMPUTER_KEY "p2p computer"
#define CONTINUES_KEY "p2p continues"
#define NAMES_KEY "p2p names"
#define PATH_KEY "p2p path"
#define RELATED_KEY "p2p related"

/* A string of at most a path's length and without NUL, or NULL; free(). */
static char *copy_text(const struct bencode *value)
{
    if (value->type != BENCODE_STRING || value->length > MANIFEST_PATH_MAX ||
        memchr(value->text, '\0', value->length) != NULL) {
        return NULL;
    }
    return mem_strndup((const char *)value->text, value->length);
}

static bool read_name(struct map *names, const char *item,
                      const struct bencode *key, const struct bencode *value)
{
    char *path = copy_text(key);
    char *name = copy_text(value);
    bool is_valid = path != NULL && name != NULL;

    if (is_valid) {
        const char *slash = strrchr(path, '/');
        const char *last = slash != NULL ? slash + 1 : path;

        is_valid = name_escape_matches(*path == '\0' ? item : last, name);
    }
    if (is_valid) {
        map_put_text(names, path, name); /* bencode has no key twice */
    } else {
        free(name);
    }
    free(path);
    return is_valid;
}

int manifest_names_read(const struct bencode *info, const char *name,
                        struct map **out, struct err *e)
{
    struct bencode table, key, value;
    struct bencode_cursor at = {0};
    bool is_valid;

    *out = NULL;
    if (!bencode_find(info, NAMES_KEY, &table)) {
        return 0;
    }
    *out = map_new();
    is_valid = table.type == BENCODE_DICT;
    while (is_valid && bencode_next(&table, &at, &key, &value)) {
        is_valid = map_count(*out) < 2 * MANIFEST_FILES_MAX &&
                   read_name(*out, name, &key, &value);
    }
    if (!is_valid) {
        map_free(*out, free);
        *out = NULL;
        return err_set(e, P2P_EINVAL, "a true name does not fit its stand-in");
    }
    return 0;
}

char *manifest_names_target(const struct map *names, char *target)
{
    char joined[MANIFEST_PATH_MAX + 1];
    size_t used = 0, depth = 0;

    if (names == NULL) {
        return target;
    }
    for (size_t at = 0, end = 0; target[end] != '\0'; at = end + 1) {
        const char *name = NULL;
        size_t length;

        end = at + strcspn(target + at, "/");
        if (depth++ < MANIFEST_DEPTH_MAX) { /* no file lies deeper */
            name = map_get(names, target, end);
        }
        length = name != NULL ? strlen(name) : end - at;
        if (used + length > MANIFEST_PATH_MAX) {
            return NULL;
        }
        memcpy(joined + used, name != NULL ? name : target + at, length);
        used += length;
        joined[used++] = target[end];
    }
    return strcmp(joined, target) == 0 ? target : mem_strdup(joined);
}

char *manifest_served_name(const char *path, bool is_second)
{
    char *hashed = is_second ? name_escape_hashed(path) : NULL;
    char *name = name_escape_flat(is_second ? hashed : path);

    free(hashed);
    return name;
}

static bool leads_to(const char *path, bool is_second, const char *true_name)
{
    char *name = manifest_served_name(path, is_second);
    bool is_same = strcmp(name, true_name) == 0;

    free(name);
    return is_same;
}

/* A hidden name could not be told from the listed one, and is never served. */
static bool can_be_served(const char *path)
{
    for (size_t at = 0, end = 0, depth = 0; at == 0 || path[end] != '\0';
         at = end + 1) {
        end = at + strcspn(path + at, "/");
        if (path[at] == '.' || !name_escape_is_file_name(path + at, end - at) ||
            depth++ > MANIFEST_DEPTH_MAX) {
            return false;
        }
    }
    return true;
}

static bool is_served_path(const char *path, const char *true_name)
{
    return can_be_served(path) && (leads_to(path, false, true_name) ||
                                   leads_to(path, true, true_name));
}

char *manifest_listed_path(const uint8_t *info, size_t size)
{
    struct bencode dict, value;
    char *path, *listed;

    if (size == 0 || bencode_parse(info, size, &dict) < 0 ||
        !bencode_find(&dict, PATH_KEY, &value)) {
        return NULL;
    }
    path = copy_text(&value);
    listed = path != NULL ? name_escape_path(path) : NULL;
    free(path);
    if (listed != NULL && strlen(listed) > MANIFEST_PATH_MAX) {
        mem_set_string(&listed, NULL);
    }
    return listed;
}

/* Whether `listed` is the listed form of `path`, which leads to `name`. */
static bool is_listed_as(const char *path, const char *listed, const char *name)
{
    char *escaped = name_escape_path(path);
    bool is = false;

    for (int is_second = 0; !is && is_second < 2; is_second++) {
        char *true_name = manifest_served_name(path, is_second);

        is = name_escape_matches(name, true_name);
        free(true_name);
    }
    is = is && can_be_served(path) && strcmp(escaped, listed) == 0;
    free(escaped);
    return is;
}

bool manifest_listed_path_fits(const char *path, const char *name)
{
    char *decoded;
    bool fits;

    if (strlen(path) > MANIFEST_PATH_MAX) {
        return false;
    }
    if (name_escape_is_flat(path, name)) {
        return can_be_served(path);
    }
    decoded = name_escape_decode_path(path);
    fits = is_listed_as(decoded, path, name) || is_listed_as(path, path, name);
    free(decoded);
    return fits;
}

/* Release 0.2 accepts anything under these keys, so a bad value is none. */
static void read_lineage(struct manifest *m, const struct bencode *info)
{
    struct bencode value;
    int64_t related;

    if (bencode_find(info, ANCESTORS_KEY, &value) &&
        value.type == BENCODE_STRING && value.length % MANIFEST_ANCESTOR == 0 &&
        value.length / MANIFEST_ANCESTOR <= MANIFEST_ANCESTORS_MAX) {
        m->ancestors = mem_dup(value.text, value.length);
        m->ancestors_size = value.length;
    }
    if (bencode_find(info, COMPUTER_KEY, &value)) {
        m->computer = copy_text(&value);
    }
    if (m->computer != NULL && !text_is_name(m->computer)) {
        mem_set_string(&m->computer, NULL);
    }
    if (bencode_find_integer(info, RELATED_KEY, &related) && related >= 0 &&
        related <= MANIFEST_ANCESTORS_MAX) {
        m->has_related = true;
        m->related = (size_t)related;
    }
}

static void read_authors(struct manifest *m, const struct bencode *info)
{
    struct bencode value;

    if (bencode_find(info, CONTINUES_KEY, &value)) {
        m->continues = copy_text(&value);
    }
    if (m->continues != NULL &&
        (value.length == 0 || value.length % MANIFEST_AUTHOR != 0 ||
         value.length / MANIFEST_AUTHOR > MANIFEST_AUTHORS_MAX ||
         strspn(m->continues, "0123456789abcdef") != value.length)) {
        mem_set_string(&m->continues, NULL);
    }
}

size_t manifest_distance(const struct manifest *m,
                         const uint8_t hash[MANIFEST_HASH])
{
    if (memcmp(m->hash, hash, MANIFEST_HASH) == 0) {
        return 0;
    }
    if (m->has_base && memcmp(m->base, hash, MANIFEST_HASH) == 0) {
        return 1;
    }
    for (size_t at = 0; at < m->ancestors_size; at += MANIFEST_ANCESTOR) {
        if (memcmp(m->ancestors + at, hash, MANIFEST_ANCESTOR) == 0) {
            return 2 + at / MANIFEST_ANCESTOR;
        }
    }
    return SIZE_MAX;
}

bool manifest_is_unrelated(const struct manifest *m,
                           const uint8_t hash[MANIFEST_HASH])
{
    const size_t distance = manifest_distance(m, hash);

    return m->has_related && distance != SIZE_MAX && distance > m->related;
}

int manifest_names_read_origin(struct manifest *m, const struct bencode *info,
                               struct err *e)
{
    struct bencode value;

    read_authors(m, info);
    m->has_base = bencode_find(info, BASE_KEY, &value);
    if (m->has_base) {
        if (value.type != BENCODE_STRING || value.length != MANIFEST_HASH) {
            return err_set(e, P2P_EINVAL, "the base is not a hash");
        }
        memcpy(m->base, value.text, MANIFEST_HASH);
        read_lineage(m, info);
    }
    if (!bencode_find(info, PATH_KEY, &value)) {
        return 0;
    }
    m->served_path = copy_text(&value);
    return m->served_path != NULL && !m->is_directory &&
                   is_served_path(m->served_path, m->true_name)
               ? 0
               : err_set(e, P2P_EINVAL, "the path does not fit the name");
}

struct manifest_names_row {
    const void *path;
    size_t length;
    const char *name;
};

static int compare_rows(const void *a, const void *b)
{
    const struct manifest_names_row *l = a, *r = b;
    int order =
        memcmp(l->path, r->path, l->length < r->length ? l->length : r->length);

    return order != 0 ? order
                      : (l->length > r->length) - (l->length < r->length);
}

static void put_table(struct buf *b, const struct map *names)
{
    size_t count = map_count(names), cursor = 0;
    struct manifest_names_row *rows = mem_calloc(count, sizeof *rows);

    for (size_t i = 0; i < count; i++) {
        rows[i].name = map_next(names, &cursor, &rows[i].path, &rows[i].length);
    }
    qsort(rows, count, sizeof *rows, compare_rows);
    bencode_put_text(b, NAMES_KEY);
    bencode_put_begin_dict(b);
    for (size_t i = 0; i < count; i++) {
        bencode_put_string(b, rows[i].path, rows[i].length);
        bencode_put_text(b, rows[i].name);
    }
    bencode_put_end(b);
    free(rows);
}

static void put_ancestors(struct buf *b, const struct manifest *parent)
{
    uint8_t all[MANIFEST_ANCESTORS_MAX * MANIFEST_ANCESTOR];
    size_t size = MANIFEST_ANCESTOR;

    memcpy(all, parent->base, size);
    for (size_t i = 0; i < parent->ancestors_size && size < sizeof all; i++) {
        all[size++] = parent->ancestors[i];
    }
    bencode_put_text(b, ANCESTORS_KEY);
    bencode_put_string(b, all, size);
}

static void put_authors(struct buf *b, const struct manifest_source *s)
{
    const char *earlier = s->parent != NULL && s->parent->continues != NULL
                              ? s->parent->continues
                              : "";
    const bool is_new =
        s->continues != NULL && strstr(earlier, s->continues) == NULL;
    char *all = mem_printf("%s%s", is_new ? s->continues : "", earlier);

    if (all[0] != '\0') {
        bencode_put_text(b, CONTINUES_KEY);
        bencode_put_string(
            b, all,
            strnlen(all, (size_t)MANIFEST_AUTHOR * MANIFEST_AUTHORS_MAX));
    }
    free(all);
}

/* Empty files and patterns are the same in many unrelated folders. */
static bool has_common_content(const struct manifest_source *s)
{
    struct map *roots = map_new();
    bool has_any = false;

    for (size_t i = 0; i < s->parent->file_count; i++) {
        const struct manifest_file *f = &s->parent->files[i];
        const char *slash = strrchr(f->path, '/');

        if (f->size > 0 &&
            strcmp(slash != NULL ? slash + 1 : f->path, IGNORE_FILE) != 0) {
            (void)map_put(roots, f->root, sizeof f->root, roots);
        }
    }
    for (size_t i = 0; !has_any && i < s->file_count; i++) {
        has_any = map_get(roots, s->files[i].root, MANIFEST_HASH) != NULL;
    }
    map_free(roots, NULL);
    return has_any;
}

/* The count ends when the ancestors no longer reach the replaced version. */
static void put_related(struct buf *b, const struct manifest_source *s)
{
    if (s->is_substitute && !has_common_content(s)) {
        bencode_put_number(b, RELATED_KEY, 0);
    } else if (s->parent->has_related &&
               s->parent->related < MANIFEST_ANCESTORS_MAX) {
        bencode_put_number(b, RELATED_KEY, (int64_t)s->parent->related + 1);
    }
}

void manifest_names_write(struct buf *b, const struct manifest_source *s)
{
    struct map *names = map_new();

    if (s->true_name != NULL && strcmp(s->true_name, s->name) != 0) {
        map_put_text(names, "", mem_strdup(s->true_name));
    }
    for (size_t i = 0; s->is_directory && i < s->file_count; i++) {
        name_escape_collect(names, s->files[i].path, s->files[i].true_path);
        name_escape_collect(names, s->files[i].link, s->files[i].true_link);
    }
    if (s->parent != NULL && s->parent->has_base) {
        put_ancestors(b, s->parent);
    }
    if (s->base != NULL) {
        bencode_put_text(b, BASE_KEY);
        bencode_put_string(b, s->base, MANIFEST_HASH);
    }
    if (s->parent != NULL && s->computer != NULL) {
        bencode_put_text(b, COMPUTER_KEY);
        bencode_put_text(b, s->computer);
    }
    put_authors(b, s);
    if (map_count(names) > 0) {
        put_table(b, names);
    }
    if (s->served_path != NULL) {
        bencode_put_text(b, PATH_KEY);
        bencode_put_text(b, s->served_path);
    }
    if (s->parent != NULL) {
        put_related(b, s);
    }
    map_free(names, free);
}

/* ---- Names that differ only in case ------------------------------------- */

static int lower(char c)
{
    return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c;
}

static bool ascends(struct manifest_name a, struct manifest_name b)
{
    size_t same = 0;

    for (size_t i = 0; i < b.length; i++) {
        if ((unsigned char)b.text[i] >= 0x80) {
            return false;
        }
    }
    while (same < a.length && same < b.length &&
           lower(a.text[same]) == lower(b.text[same])) {
        same++;
    }
    return same < b.length &&
           (same == a.length || lower(a.text[same]) < lower(b.text[same]));
}

static bool add_folded(struct map *names, struct manifest_name name)
{
    char *copy = mem_strndup(name.text, name.length);
    char *folded = text_fold(copy);
    const bool is_new = map_put_text(names, folded, names) == NULL;

    free(folded);
    free(copy);
    return is_new;
}

bool manifest_twins_add(struct manifest_twins *t, const char *name,
                        size_t length)
{
    const struct manifest_name next = {name, length}, none = {"", 0};

    if (t->folded == NULL &&
        ascends(t->count > 0 ? t->sorted[t->count - 1] : none, next)) {
        if ((t->count & (t->count + 1)) == 0) {
            t->sorted = mem_resize(t->sorted, 2 * t->count + 1, sizeof next);
        }
        t->sorted[t->count++] = next;
        return true;
    }
    t->folded = t->folded != NULL ? t->folded : map_new();
    while (t->count > 0) {
        (void)add_folded(t->folded, t->sorted[--t->count]);
    }
    return add_folded(t->folded, next);
}

void manifest_twins_close(struct manifest_twins *t)
{
    free(t->sorted);
    map_free(t->folded, NULL);
}
