/* SPDX-License-Identifier: MIT */
/* A copy's choice, totals and file list are separate rows, because different
 * threads write them. */
#include "config.h"

#include "engine/local/index/kept.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"

enum record { CHOICE = 'i', TOTALS = 'j', LIST = 'k' };
enum { KEY = 1 + INDEX_HASH, PLACE = INDEX_HASH - XATTR_TAG_ITEM };

/* Read one of the three rows, and point `u` at it. The caller frees `*value`.
 * After an error, `u` is empty. */
static int get(struct profiledb *db, const uint8_t *copy, enum record record,
               uint8_t **value, struct unpack *u)
{
    uint8_t key[KEY] = {(uint8_t)record};
    size_t size = 0;
    int rv;

    memcpy(key + 1, copy, INDEX_HASH);
    *value = NULL;
    rv = profiledb_get(db, PROFILEDB_COPIES, key, KEY, value, &size);
    *u = (struct unpack){*value, rv == 0 ? size : 0, false};
    return rv;
}

/* An empty value deletes the row. An unchanged one is not written. */
static void put(struct profiledb *db, const uint8_t *copy, enum record record,
                const uint8_t *value, size_t size)
{
    uint8_t key[KEY] = {(uint8_t)record}, *old;
    struct unpack u;
    const int rv = get(db, copy, record, &old, &u);

    memcpy(key + 1, copy, INDEX_HASH);
    if (size == 0 && rv != P2P_ENOENT) {
        profiledb_delete(db, PROFILEDB_COPIES, key, KEY);
    } else if (size > 0 && (size != u.left || memcmp(old, value, size) != 0)) {
        profiledb_put(db, PROFILEDB_COPIES, key, KEY, value, size);
    }
    free(old);
}

/* The record of KEEP_OFF also has its time, and whether the choice was unset
 * since. */
enum keep_choice kept_choice(struct profiledb *db, const uint8_t *copy)
{
    enum keep_choice choice = KEEP_UNSET;
    struct unpack u;
    uint8_t *value;

    if (get(db, copy, CHOICE, &value, &u) != P2P_ENOENT) {
        choice = unpack_number(&u) == KEEP_OFF ? KEEP_OFF : KEEP_ON;
    }
    if (choice == KEEP_OFF) {
        (void)unpack_number(&u);
        choice = unpack_number(&u) != 0 ? KEEP_UNSET : KEEP_OFF;
    }
    free(value);
    return choice;
}

void kept_set_choice(struct profiledb *db, const uint8_t *copy,
                     enum keep_choice choice)
{
    const int64_t ended = kept_end_time(db, copy);
    struct buf value;

    buf_init(&value, PACK_MAX);
    if (choice == KEEP_ON) {
        pack_number(&value, KEEP_ON);
    } else if (choice == KEEP_OFF || ended != 0) {
        pack_number(&value, KEEP_OFF);
        pack_number(&value, (uint64_t)(ended != 0 ? ended : clock_wall()));
        pack_number(&value, choice == KEEP_UNSET);
    }
    put(db, copy, CHOICE, buf_head(&value), buf_length(&value));
    buf_close(&value);
}

int64_t kept_end_time(struct profiledb *db, const uint8_t *copy)
{
    struct unpack u;
    uint8_t *value;
    int64_t time;

    (void)get(db, copy, CHOICE, &value, &u);
    time = unpack_number(&u) == KEEP_OFF ? (int64_t)unpack_number(&u) : 0;
    free(value);
    return time;
}

struct kept_file *kept_add(struct map *list, const char *path,
                           const uint8_t *root)
{
    struct kept_file *f = mem_calloc(1, sizeof *f + strlen(path) + 1);

    memcpy(f->root, root, KEPT_ROOT);
    memcpy(f->path, path, strlen(path) + 1);
    free(map_put_text(list, f->path, f));
    return f;
}

int kept_load(struct profiledb *db, const uint8_t *copy, struct map *list)
{
    struct unpack u;
    uint8_t *value;
    const int rv = get(db, copy, LIST, &value, &u);
    const char *path;

    while ((path = unpack_text(&u)) != NULL) {
        size_t size;
        const uint8_t *root = unpack_bytes(&u, &size);

        if (size >= KEPT_ROOT) {
            struct unpack rest = {root + KEPT_ROOT, size - KEPT_ROOT, false};
            struct kept_leftover *l = &kept_add(list, path, root)->leftover;

            l->is_set = rest.left > 0;
            l->size = unpack_number(&rest);
            l->mtime_ns = (int64_t)unpack_number(&rest);
        }
    }
    if (rv == P2P_EVERIFY) {
        profiledb_report(db, _("a list of kept files was damaged; the files "
                               "stay, and now count as your own"));
        put(db, copy, LIST, NULL, 0);
    }
    free(value);
    return rv == P2P_EIO ? rv : 0;
}

/* A leftover's size and mtime follow its root within the same field. */
void kept_save(struct profiledb *db, const uint8_t *copy,
               const struct map *list)
{
    const struct kept_file *f;
    struct buf value, field;

    buf_init(&value, PACK_MAX);
    buf_init(&field, PACK_MAX);
    for (size_t at = 0; (f = map_next(list, &at, NULL, NULL)) != NULL;) {
        buf_clear(&field);
        (void)buf_append(&field, f->root, KEPT_ROOT);
        if (f->leftover.is_set) {
            pack_number(&field, f->leftover.size);
            pack_number(&field, (uint64_t)f->leftover.mtime_ns);
        }
        pack_text(&value, f->path);
        pack_bytes(&value, buf_head(&field), buf_length(&field));
    }
    put(db, copy, LIST, buf_head(&value), buf_length(&value));
    buf_close(&field);
    buf_close(&value);
}

void kept_recount(struct profiledb *db, const uint8_t *copy, struct map *list,
                  const char *path)
{
    const int dir = open(path, O_PATH | O_DIRECTORY | O_CLOEXEC);
    const struct kept_file *f;
    struct stat top, status;
    uint64_t files = 0, bytes = 0;
    struct buf value;

    if (dir < 0 || fstat(dir, &top) < 0) {
        fd_close(dir);
        return;
    }
    for (size_t at = 0; (f = map_next(list, &at, NULL, NULL)) != NULL;) {
        const int rv = beneath_stat(dir, f->path, &status);

        if (rv == 0 && S_ISREG(status.st_mode)) {
            bytes += f->leftover.is_set ? 0 : (uint64_t)status.st_size;
        } else if (rv == 0 || errno == ENOENT || errno == ENOTDIR) {
            free(map_remove_text(list, f->path));
            continue;
        }
        files += !f->leftover.is_set;
    }
    buf_init(&value, PACK_MAX);
    pack_numbers(&value, (uint64_t[]){files, bytes, top.st_ino}, 3);
    put(db, copy, TOTALS, buf_head(&value), buf_length(&value));
    buf_close(&value);
    fd_close(dir);
}

static struct kept_totals unpack_totals(struct unpack u)
{
    const uint64_t files = unpack_number(&u), bytes = unpack_number(&u);

    return (struct kept_totals){files, bytes, unpack_number(&u)};
}

struct kept_totals kept_totals(struct profiledb *db, const uint8_t *copy)
{
    struct kept_totals totals;
    struct unpack u;
    uint8_t *value;

    (void)get(db, copy, TOTALS, &value, &u);
    totals = unpack_totals(u);
    free(value);
    return totals;
}

void kept_move(struct profiledb *db, const uint8_t *from, const uint8_t *to)
{
    for (enum record record = CHOICE; record <= LIST; record++) {
        uint8_t *value;
        struct unpack u;

        if (get(db, from, record, &value, &u) == 0 &&
            (record != CHOICE || kept_choice(db, to) == KEEP_UNSET)) {
            put(db, to, record, value, u.left);
        }
        if (value != NULL && record == CHOICE) {
            kept_set_choice(db, from, KEEP_UNSET);
        } else if (value != NULL) {
            put(db, from, record, NULL, 0);
        }
        free(value);
    }
}

/* Enter a copy in the map twice: under the digest of its path, and under its
 * folder's inode, which still finds it after a move. */
static void index_copy(void *copies, const struct profiledb_row *row)
{
    const struct kept_totals t =
        unpack_totals((struct unpack){row->value, row->size, false});
    const uint8_t *copy = row->key + 1;

    if (row->key_size == KEY) {
        free(map_put(copies, copy + XATTR_TAG_ITEM, PLACE,
                     mem_dup(copy, INDEX_HASH)));
        free(map_put(copies, &t.inode, sizeof t.inode,
                     mem_dup(copy, INDEX_HASH)));
    }
}

/* Returns the key of the copy at the directory `fd`, or NULL. A match by inode
 * counts only if the xattr tag names the same item, because the inode may have
 * been reused or be on another disk. */
static const uint8_t *find_copy(const struct map *copies, int fd,
                                const char *path)
{
    uint8_t digest[SHA256_SIZE];
    const uint8_t *copy = NULL;
    struct stat status;
    struct xattr_tag mark;

    if (fstat(fd, &status) == 0) {
        const uint64_t inode = status.st_ino;

        copy = map_get(copies, &inode, sizeof inode);
    }
    if (copy != NULL && xattr_tag_read(fd, ".", &mark) &&
        memcmp(mark.item, copy, XATTR_TAG_ITEM) == 0) {
        return copy;
    }
    sha256_digest(path, strlen(path), digest);
    return map_get(copies, digest, PLACE);
}

/* If `directory` is a copy, add those of its listed files that lie below s->top
 * to s->paths. */
static int collect(struct kept_scan *s, int fd, const char *directory)
{
    const uint8_t *copy = find_copy(s->copies, fd, directory);
    const size_t length = strlen(s->top);
    const struct kept_file *f;
    struct map *list;
    int rv;

    /* A partial scan gets here once for each of its paths, so collected
     * directories are marked in s->paths. The marks are its only absolute
     * keys. */
    if (copy == NULL || map_get_text(s->paths, directory) != NULL) {
        return 0;
    }
    kept_add(s->paths, directory, (uint8_t[KEPT_ROOT]){0});
    list = map_new();
    rv = kept_load(s->db, copy, list);
    for (size_t at = 0; (f = map_next(list, &at, NULL, NULL)) != NULL;) {
        char *path = mem_join(directory, f->path);

        if (strncmp(path, s->top, length) == 0 && path[length] == '/') {
            kept_add(s->paths, path + length + 1, f->root)->leftover =
                f->leftover;
        }
        free(path);
    }
    map_free(list, free);
    return rv;
}

int kept_scan_enter(struct kept_scan *s, int fd, const char *path,
                    struct err *e)
{
    const bool is_top = *path == '\0';
    char *directory, *slash;
    int rv;

    if (is_top && s->db != NULL) {
        const uint8_t prefix = TOTALS;

        s->copies = map_new();
        s->paths = map_new();
        (void)profiledb_each(s->db, PROFILEDB_COPIES, &prefix, 1, index_copy,
                             s->copies);
    }
    if (s->copies == NULL || map_count(s->copies) == 0) {
        return 0;
    }
    directory = is_top ? mem_strdup(s->top) : mem_join(s->top, path);
    rv = collect(s, fd, directory);
    while (rv == 0 && is_top && (slash = strrchr(directory, '/')) != NULL) {
        int above;

        *slash = '\0';
        above = open(directory, O_PATH | O_DIRECTORY | O_CLOEXEC);
        rv = collect(s, above, directory);
        fd_close(above);
    }
    free(directory);
    return rv < 0 ? err_set(e, rv, _("cannot read %s"), "profile.db") : 0;
}

const struct kept_file *kept_scan_find(const struct kept_scan *s,
                                       const char *path)
{
    return s->paths != NULL ? map_get_text(s->paths, path) : NULL;
}

void kept_scan_close(struct kept_scan *s)
{
    map_free(s->copies, free);
    map_free(s->paths, free);
}

struct archive_search {
    struct profiledb *db;
    int64_t end_ms;
};

static void add_archive(void *search, const struct profiledb_row *row)
{
    struct archive_search *s = search;
    const uint8_t *copy = row->key + 1;

    if (row->key_size == KEY) {
        const int64_t end_ms = kept_choice(s->db, copy) == KEEP_ON ||
                                       kept_totals(s->db, copy).files > 0
                                   ? INT64_MAX / 2
                                   : kept_end_time(s->db, copy) * 1000;

        s->end_ms = end_ms > s->end_ms ? end_ms : s->end_ms;
    }
}

int64_t kept_archive_end_ms(struct profiledb *db, const uint8_t *item)
{
    uint8_t prefix[1 + XATTR_TAG_ITEM] = {CHOICE};
    struct archive_search s = {db, 0};

    memcpy(prefix + 1, item, XATTR_TAG_ITEM);
    (void)profiledb_each(db, PROFILEDB_COPIES, prefix, sizeof prefix,
                         add_archive, &s);
    return s.end_ms;
}
