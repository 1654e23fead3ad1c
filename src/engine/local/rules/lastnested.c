/* SPDX-License-Identifier: MIT */
/* lastnested: remembers the last text of a folder's nested .p2pignore files, so
 * that it still applies when a file is missing. A directory is recognized by
 * its id, or else by its path. A folder that is moved or copied takes along
 * what is remembered about it. */
#include "config.h"

#include "engine/local/rules/lastnested.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/index/metarow.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/rules/lastignore.h"
#include "engine/local/rules/rows.h"
#include "engine/local/rules/sample.h"
#include "util/buf.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

/* The rest of a key is a directory's id. The value is "PATH//TEXT", where PATH
 * is empty once the directory has left the folder. */
#define NESTED_PREFIX "nested patterns %s//" /* top */
/* The rest of a key is a top about which something is remembered. The value is
 * packed: its directory id, and a sample of its files. */
#define SAMPLE_PREFIX "folder sample "
/* The value is the top from which the item was last published. */
#define ORIGINAL_KEY "published from %s/%s" /* group, name */

/* The rows that follow a folder. */
enum row_kind { ROWS_NESTED, ROWS_HIDDEN };

static char *prefix_of(enum row_kind kind, const char *top)
{
    return kind == ROWS_NESTED ? mem_printf(NESTED_PREFIX, top)
                               : mem_printf(MOVED_PREFIX, top);
}

/* Without birth times an inode number proves nothing, so the path stands in.
 * free(). */
static char *id_of(const struct rules *r, const char *path)
{
    const uint64_t id = mounts_directory_id(r->fd, path);

    return id != 0 ? mem_printf("%" PRIx64, id) : mem_printf("/%s", path);
}

/* ---- Moved, copied and reused folders ------------------------------------ */

struct sample_search {
    const char *top;
    uint64_t id;
    char *found;
    int64_t newest_ns;
    struct map *doubted; /* set of the other tops whose sample is damaged */
};

static void compare_sample(struct sample_search *s, const char *from,
                           struct unpack u)
{
    const bool is_moved = unpack_number(&u) == s->id && s->id != 0;
    const struct sample_match n = sample_compare(s->top, u);
    const int64_t newest_ns = is_moved ? INT64_MAX : n.newest_ns;

    if ((is_moved || 2 * (n.same + n.copied) > n.all) &&
        newest_ns >= s->newest_ns) {
        mem_set_string(&s->found, from);
        s->newest_ns = newest_ns;
    }
}

static void on_sample(void *arg, const struct profiledb_row *row)
{
    struct sample_search *s = arg;
    const char *from = (const char *)row->key + strlen(SAMPLE_PREFIX);

    if (!row->is_damaged) {
        compare_sample(s, from, (struct unpack){row->value, row->size, false});
    } else if (strcmp(from, s->top) != 0) {
        (void)map_put_text(s->doubted, from, s);
    }
}

/* Copy one kind of rows of the folder `from` to `to`, or delete them if `to` is
 * NULL. Returns 0, or P2P_EIO if some may have been missed. */
static int copy_kind(struct profiledb *db, enum row_kind kind, const char *from,
                     const char *to)
{
    struct rules_rows source, target;
    const int rv = rules_rows_load(&source, db, prefix_of(kind, from));
    const char *value;
    size_t cursor = 0;
    char *key = NULL;

    (void)rules_rows_load(&target, db, prefix_of(kind, to != NULL ? to : from));
    while ((value = rules_rows_next(source.values, &cursor, &key)) != NULL) {
        (void)rules_rows_set(&target, key, to != NULL ? value : NULL);
    }
    rules_rows_close(&target);
    rules_rows_close(&source);
    return rv;
}

/* The same for both kinds. */
static int copy_rows(struct profiledb *db, const char *from, const char *to)
{
    const int rv = copy_kind(db, ROWS_NESTED, from, to);

    return rv < 0 ? rv : copy_kind(db, ROWS_HIDDEN, from, to);
}

/* Returns the row of the folder, or NULL; free(). */
static uint8_t *load_sample(const struct rules *r, size_t *size)
{
    char *key = mem_printf(SAMPLE_PREFIX "%s", r->top);
    uint8_t *value = NULL;

    (void)profiledb_get(r->setup.db, PROFILEDB_META, key, strlen(key), &value,
                        size);
    free(key);
    return value;
}

/* If no file is left, the old sample may still identify the files elsewhere. */
void lastnested_store_sample(const struct rules *r)
{
    char *key = mem_printf(SAMPLE_PREFIX "%s", r->top);
    size_t size = 0, id_size;
    uint8_t *old = load_sample(r, &size);
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_number(&value, mounts_directory_id(r->fd, ""));
    id_size = buf_length(&value);
    sample_take(r->top, &value);
    if (old == NULL || (buf_length(&value) > id_size &&
                        (size != buf_length(&value) ||
                         memcmp(old, buf_head(&value), size) != 0))) {
        profiledb_put(r->setup.db, PROFILEDB_META, key, strlen(key),
                      buf_head(&value), buf_length(&value));
    }
    buf_close(&value);
    free(old);
    free(key);
}

static void add_row(const struct rules_rows *rows, const char *id,
                    const char *value)
{
    if (map_get_text(rows->values, id) == NULL) {
        (void)rules_rows_set(rows, id, value);
    }
}

/* Take over a nested row of a folder that may be unrelated. Its text applies
 * only to the very same directory. In a new folder, another one at its path may
 * be a copy, so its last text counts as unknown. */
static void add_doubted_row(const struct rules *r,
                            const struct rules_rows *rows, const char *id,
                            const char *value)
{
    const char *rest = strstr(value, "//");
    char *path = mem_strndup(value, rest != NULL ? (size_t)(rest - value) : 0);

    if (*path != '\0' && !rules_were_stored(r) &&
        faccessat(r->fd, path, F_OK, 0) == 0) {
        char *namesake = id_of(r, path);

        add_row(rows, namesake, ROW_UNKNOWN);
        free(namesake);
    }
    if (*id != '/') {
        add_row(rows, id, rest != NULL ? rest : value);
    }
    free(path);
}

/* The sample of `from` is damaged, so this folder may or may not stem from it.
 * It gets only what withdraws nothing from a stranger. Returns 0 or P2P_EIO. */
static int inherit_in_doubt(const struct rules *r, const char *from)
{
    struct profiledb *db = r->setup.db;
    struct rules_rows source, target;
    int rv = rules_rows_load(&source, db, prefix_of(ROWS_NESTED, from));
    const char *value;
    size_t cursor = 0;
    char *id = NULL;

    if (rules_rows_load(&target, db, prefix_of(ROWS_NESTED, r->top)) < 0) {
        rv = P2P_EIO;
    }
    while (rv == 0 &&
           (value = rules_rows_next(source.values, &cursor, &id)) != NULL) {
        add_doubted_row(r, &target, id, value);
    }
    rules_rows_close(&target);
    rules_rows_close(&source);
    return rv < 0 ? rv : copy_kind(db, ROWS_HIDDEN, from, r->top);
}

/* Returns 0 or P2P_EIO. Until the sample is stored, each scan tries again. */
static int inherit(const struct rules *r)
{
    uint8_t *own = load_sample(r, &(size_t){0});
    struct sample_search s = {.top = r->top, .doubted = map_new()};
    size_t cursor = 0;
    char *from = NULL;
    int rv = 0;

    if (own == NULL) {
        s.id = mounts_directory_id(r->fd, "");
        rv = profiledb_each(r->setup.db, PROFILEDB_META, SAMPLE_PREFIX,
                            strlen(SAMPLE_PREFIX), on_sample, &s);
    }
    if (rv == 0 && s.found != NULL) {
        rv = copy_rows(r->setup.db, s.found, r->top);
    }
    while (rv == 0 && rules_rows_next(s.doubted, &cursor, &from) != NULL) {
        rv = inherit_in_doubt(r, from);
    }
    if (rv == 0 && (s.found != NULL || map_count(s.doubted) > 0)) {
        lastnested_store_sample(r);
    }
    map_free(s.doubted, NULL);
    free(from);
    free(s.found);
    free(own);
    return rv;
}

void rules_note_original(struct profiledb *db, const char *group,
                         const char *name, const char *top)
{
    char *last = metarow_get(db, mem_printf(ORIGINAL_KEY, group, name));

    if (!text_equal(last, top)) {
        metarow_set(db, mem_printf(ORIGINAL_KEY, group, name), top);
    }
    free(last);
}

/* A folder whose former path is unknown may be any that is gone, so it gets the
 * hidden entries of them all. Unlike their patterns, those withdraw nothing.
 * Returns 0 or P2P_EIO. */
static int follow_any_move(struct profiledb *db, const char *top)
{
    struct rules_rows samples;
    int rv = rules_rows_load(&samples, db, mem_strdup(SAMPLE_PREFIX));
    size_t cursor = 0;
    char *from = NULL;

    while (rv == 0 && rules_rows_next(samples.values, &cursor, &from) != NULL) {
        if (access(from, F_OK) < 0) {
            rv = copy_kind(db, ROWS_HIDDEN, from, top);
        }
    }
    free(from);
    rules_rows_close(&samples);
    return rv;
}

/* A sample misses a move if directories were renamed too, on a disk without
 * ids. */
int rules_follow_move(struct profiledb *db, const char *group, const char *name,
                      const char *top, struct err *e)
{
    char *key = mem_printf(ORIGINAL_KEY, group, name);
    uint8_t *value = NULL;
    int rv = profiledb_get(db, PROFILEDB_META, key, strlen(key), &value, NULL);
    const char *last = (const char *)value;
    const bool has_moved = rv != P2P_ENOENT && !text_equal(last, top);

    if (rv == P2P_EVERIFY) {
        rv = follow_any_move(db, top);
    } else if (rv == 0 && has_moved) {
        rv = copy_rows(db, last, top);
    }
    free(value);
    free(key);
    return rv == P2P_EIO ? lastignore_fail_read(e) : has_moved;
}

bool rules_forget_if_reused(struct rules *r)
{
    size_t size = 0;
    uint8_t *value = load_sample(r, &size);
    struct unpack u = {value, size, false};
    const uint64_t id = unpack_number(&u);
    const struct sample_match n = sample_compare(r->top, u);
    /* Renaming a directory inside may have moved all sampled files. */
    const bool is_reused = n.all > 0 && n.same + n.copied == 0 &&
                           id != mounts_directory_id(r->fd, "");

    if (is_reused) {
        (void)copy_rows(r->setup.db, r->top, NULL);
    }
    free(value);
    return is_reused;
}

/* ---- Directories --------------------------------------------------------- */

int lastnested_open(struct rules *r)
{
    char *value;
    size_t cursor = 0;
    int rv = 0;

    if (r->setup.db != NULL && r->setup.remembers) {
        rv = inherit(r);
    }
    if (rules_rows_load(&r->nested, r->setup.db,
                        prefix_of(ROWS_NESTED, r->top)) < 0) {
        rv = P2P_EIO;
    }
    r->nested_paths = map_new();
    while ((value = map_next(r->nested.values, &cursor, NULL, NULL)) != NULL) {
        char *end = strstr(value, "//");

        if (end != NULL && end > value) {
            (void)map_put(r->nested_paths, value, (size_t)(end - value),
                          end + 2);
        }
    }
    return rv;
}

const char *lastnested_recall(const struct rules *r,
                              const struct rules_directory *d)
{
    const char *value, *end;
    char *id;

    if (map_count(r->nested.values) == 0) {
        return NULL;
    }
    id = id_of(r, d->path);
    value = map_get_text(r->nested.values, id);
    end = value != NULL ? strstr(value, "//") : NULL;
    free(id);
    if (text_equal(value, ROW_UNKNOWN)) {
        return value;
    }
    return end != NULL ? end + 2 : map_get_text(r->nested_paths, d->path);
}

/* A row that no directory has claimed loses its path if that is gone, or has
 * other patterns now. It stays under its id, since the directory may come
 * back. */
static void detach(struct rules *r, const char *id, const char *value,
                   bool is_whole)
{
    const char *rest = strstr(value, "//");
    char *path = mem_strndup(value, rest != NULL ? (size_t)(rest - value) : 0);
    const struct rules_directory *d = map_get_text(r->directories, path);
    const bool is_replaced = d != NULL && d->text != NULL;

    if (*path != '\0' &&
        (is_replaced ||
         (is_whole && !r->has_gaps && faccessat(r->fd, path, F_OK, 0) < 0))) {
        (void)rules_rows_set(&r->nested, id, *id != '/' ? rest : NULL);
    }
    free(path);
}

bool lastnested_store(struct rules *r, bool is_whole)
{
    struct map *claimed = map_new();
    const struct rules_directory *d;
    const char *value;
    size_t cursor = 0;
    char *id = NULL;
    bool has_any;

    while ((d = map_next(r->directories, &cursor, NULL, NULL)) != NULL) {
        if (d->parent != NULL && d->text != NULL) {
            char *own = id_of(r, d->path),
                 *row = mem_printf("%s//%s", d->path, d->text);

            (void)rules_rows_set(&r->nested, own, row);
            (void)map_put_text(claimed, own, r);
            free(row);
            free(own);
        }
    }
    for (cursor = 0;
         (value = rules_rows_next(r->nested.values, &cursor, &id)) != NULL;) {
        if (map_get_text(claimed, id) == NULL) {
            detach(r, id, value, is_whole);
        }
    }
    has_any = map_count(claimed) > 0;
    map_free(claimed, NULL);
    return has_any;
}
