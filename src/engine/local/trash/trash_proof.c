/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/trash/trash_proof.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "crypto/sha256.h"
#include "engine/local/disk/beneath.h"
#include "engine/local/disk/extras.h"
#include "engine/local/disk/sidecar.h"
#include "engine/local/index/bitrot.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/leaves.h"
#include "engine/local/store/storage_stamp.h"
#include "util/buf.h"
#include "util/fd.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    KIND = 'u',  /* the first byte of a key */
    PREFIX = 17, /* bytes of the key that identify the item */
    KEY = PREFIX + SHA256_SIZE,
};

struct trash_proof *trash_proof_new(const struct trash_proof *head)
{
    struct trash_proof *p = mem_dup(head, sizeof *head);

    p->group_id = mem_strdup(head->group_id);
    p->by = mem_strdup(head->by);
    p->place = mem_strdup(head->place);
    p->home = mem_strdup(head->home);
    p->entries = map_new();
    return p;
}

static void free_entry(void *arg)
{
    struct proof_entry *entry = arg;

    if (entry != NULL) {
        free(entry->path);
        free(entry->link);
        free(entry);
    }
}

void trash_proof_free(struct trash_proof *p)
{
    if (p != NULL) {
        map_free(p->entries, free_entry);
        free(p->group_id);
        free(p->by);
        free(p->place);
        free(p->home);
        free(p);
    }
}

void trash_proof_add(struct trash_proof *p, const struct proof_entry *entry)
{
    struct proof_entry *own = mem_dup(entry, sizeof *entry);

    own->path = mem_strdup(entry->path);
    own->link = mem_strdup(entry->link);
    free_entry(map_put_text(p->entries, own->path, own));
}

char *trash_proof_find_copy(const struct trash_proof *p, const char *name,
                            uint8_t copy[32])
{
    const struct proof_entry *any =
        map_next(p->entries, &(size_t){0}, NULL, NULL);
    char *file_name;

    if (any == NULL) {
        return NULL;
    }
    file_name = mem_strndup(any->path, strcspn(any->path, "/"));
    indexrow_copy_key(&(struct index_row){.group_id = p->group_id,
                                          .by = p->by,
                                          .name = name,
                                          .directory = p->home,
                                          .file_name = file_name},
                      copy);
    return file_name;
}

/* ---- Rows --------------------------------------------------------------- */

static void make_key(const char *group, const char *name, const char *place,
                     uint8_t out[KEY])
{
    char *item = mem_join(group, name);

    out[0] = KIND;
    sha256_digest(item, strlen(item), out + 1);
    sha256_digest(place, strlen(place), out + PREFIX);
    free(item);
}

/* Returns a proof without entries, or NULL if the row is malformed. */
static struct trash_proof *read_head(struct unpack *u)
{
    struct trash_proof *p = trash_proof_new(&(struct trash_proof){0});

    p->group_id = mem_strdup(unpack_text(u));
    p->by = mem_strdup(unpack_text(u));
    p->place = mem_strdup(unpack_text(u));
    p->home = mem_strdup(unpack_text(u));
    p->time_ms = (int64_t)unpack_number(u);
    p->removed_ms = (int64_t)unpack_number(u);
    p->is_download = unpack_number(u) != 0;
    if (u->has_failed || p->place == NULL || p->home == NULL) {
        trash_proof_free(p);
        return NULL;
    }
    return p;
}

static void read_entries(struct unpack *u, struct trash_proof *p)
{
    while (u->left > 0 && !u->has_failed) {
        struct proof_entry *entry = mem_calloc(1, sizeof *entry);
        const uint8_t *root;
        size_t size = 0;

        entry->path = mem_strdup(unpack_text(u));
        entry->link = mem_strdup(unpack_text(u));
        root = unpack_bytes(u, &size);
        entry->size = unpack_number(u);
        entry->match = (enum proof_match)unpack_number(u);
        entry->mtime_ns = (int64_t)unpack_number(u);
        entry->ctime_ns = (int64_t)unpack_number(u);
        entry->keep = (enum proof_keep)unpack_number(u);
        entry->kept_ms = (int64_t)unpack_number(u);
        if (u->has_failed || entry->path == NULL ||
            size != sizeof entry->root) {
            free_entry(entry);
            return;
        }
        memcpy(entry->root, root, size);
        free_entry(map_put_text(p->entries, entry->path, entry));
    }
}

struct trash_proof *trash_proof_load(struct profiledb *db, const char *group,
                                     const char *name, const char *place)
{
    struct trash_proof *p = NULL;
    struct unpack u = {0};
    uint8_t key[KEY], *value = NULL;

    make_key(group, name, place, key);
    if (profiledb_get(db, PROFILEDB_COPIES, key, KEY, &value, &u.left) == 0) {
        u.at = value;
        p = read_head(&u);
    }
    if (p != NULL) {
        read_entries(&u, p);
    }
    free(value);
    return p != NULL ? p : trash_proof_new(&(struct trash_proof){0});
}

void trash_proof_save(struct profiledb *db, const char *group, const char *name,
                      const struct trash_proof *p)
{
    const struct proof_entry *entry;
    uint8_t key[KEY];
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_text(&value, p->group_id);
    pack_text(&value, p->by);
    pack_text(&value, p->place);
    pack_text(&value, p->home);
    pack_number(&value, (uint64_t)p->time_ms);
    pack_number(&value, (uint64_t)p->removed_ms);
    pack_number(&value, p->is_download);
    for (size_t at = 0;
         (entry = map_next(p->entries, &at, NULL, NULL)) != NULL;) {
        pack_text(&value, entry->path);
        pack_text(&value, entry->link);
        pack_bytes(&value, entry->root, sizeof entry->root);
        pack_number(&value, entry->size);
        pack_number(&value, entry->match);
        pack_number(&value, (uint64_t)entry->mtime_ns);
        pack_number(&value, (uint64_t)entry->ctime_ns);
        pack_number(&value, entry->keep);
        pack_number(&value, (uint64_t)entry->kept_ms);
    }
    make_key(group, name, p->place, key);
    profiledb_put(db, PROFILEDB_COPIES, key, KEY, buf_head(&value),
                  buf_length(&value));
    buf_close(&value);
}

void trash_proof_forget(struct profiledb *db, const char *group,
                        const char *name, const char *place)
{
    uint8_t key[KEY];

    make_key(group, name, place, key);
    profiledb_delete(db, PROFILEDB_COPIES, key, KEY);
}

static void visit(void *search, const struct profiledb_row *row)
{
    const struct proof_search *s = search;
    struct unpack u = {row->value, row->is_damaged ? 0 : row->size, false};
    struct trash_proof *p = read_head(&u);

    if (p == NULL || !s->is_wanted(s->arg, p)) {
        trash_proof_free(p);
        return;
    }
    read_entries(&u, p);
    s->found(s->arg, p);
}

void trash_proof_each(struct profiledb *db, const char *group, const char *name,
                      struct proof_search search)
{
    uint8_t key[KEY];

    make_key(group, name, "", key);
    (void)profiledb_each(db, PROFILEDB_COPIES, key, PREFIX, visit, &search);
}

/* ---- Checking ----------------------------------------------------------- */

/* Returns false unless the bin has a regular file of the entry's size. */
static bool take_stamp(int bin, const struct proof_entry *entry,
                       struct storage_stamp *out)
{
    struct stat status;

    if (beneath_stat(bin, entry->path, &status) < 0 ||
        !S_ISREG(status.st_mode)) {
        return false;
    }
    storage_make_stamp(&status, out);
    return out->size == entry->size;
}

static bool is_as_checked(const struct proof_entry *entry,
                          const struct storage_stamp *now,
                          enum proof_rigor rigor)
{
    if (entry->match == PROOF_UNCHECKED || entry->mtime_ns != now->mtime_ns) {
        return false;
    }
    if (rigor == PROOF_BY_MTIME || entry->match == PROOF_DIFFERS) {
        return true;
    }
    return rigor == PROOF_BY_CTIME && entry->ctime_ns != 0 &&
           entry->ctime_ns == now->ctime_ns;
}

/* Returns false if the file cannot be read, or changes while it is read. */
static bool hash_file(int bin, const struct proof_entry *entry,
                      const struct storage_stamp *before, uint8_t root[32])
{
    struct storage_stamp after;
    struct stat status;
    const int fd = beneath_open_file(bin, entry->path, O_RDONLY, &status);
    const bool is_read = fd >= 0 && leaves_hash_file(fd, entry->size, root);

    fd_close(fd);
    return is_read && take_stamp(bin, entry, &after) &&
           storage_stamp_equal(before, &after);
}

bool trash_proof_check(struct profiledb *db, struct trash_proof *p, int bin,
                       struct proof_entry *entry, enum proof_rigor rigor)
{
    uint8_t root[sizeof entry->root];
    struct storage_stamp now;
    bool matches;

    if (entry->link != NULL) {
        return extras_is_link(bin, entry->path, entry->link);
    }
    if (!take_stamp(bin, entry, &now)) {
        return false;
    }
    if (entry->size == 0) {
        return true;
    }
    if (is_as_checked(entry, &now, rigor)) {
        return entry->match == PROOF_MATCHES;
    }
    if (!hash_file(bin, entry, &now, root)) {
        return false;
    }
    matches = memcmp(root, entry->root, sizeof root) == 0;
    /* In an original it may be the published hash that is wrong instead. */
    if (!matches && p->is_download && bitrot_has_root(db, entry->root, root)) {
        memcpy(entry->root, root, sizeof root);
        entry->keep = PROOF_KEEP_NO;
        matches = true;
    }
    entry->match = matches ? PROOF_MATCHES : PROOF_DIFFERS;
    entry->mtime_ns = now.mtime_ns;
    entry->ctime_ns = now.ctime_ns;
    p->has_changed = true;
    return matches;
}

void trash_proof_seal(struct profiledb *db, struct trash_proof *p, int bin)
{
    struct proof_entry *entry;

    for (size_t at = 0;
         (entry = map_next(p->entries, &at, NULL, NULL)) != NULL;) {
        struct storage_stamp now;

        if (entry->link != NULL || entry->ctime_ns != 0) {
            continue;
        }
        p->has_changed = true;
        if (!take_stamp(bin, entry, &now)) {
            entry->match = PROOF_DIFFERS;
        } else if (trash_proof_check(db, p, bin, entry, PROOF_BY_MTIME)) {
            entry->ctime_ns = now.ctime_ns;
        }
    }
}

/* ---- Archives ----------------------------------------------------------- */

/* A file that shares a block with its successor was edited, not replaced by
 * another, unless it has lost over half its size: then it may be truncated.
 * A database's journal shares no block, but is no less temporary. */
static bool is_edited_revision(int bin, int home, const char *path)
{
    struct stat before, after;
    const int old = beneath_open_file(bin, path, O_RDONLY, &before);
    const int new = beneath_open_file(home, path, O_RDONLY, &after);
    const bool keeps_half =
        old >= 0 && new >= 0 && after.st_size >= (before.st_size + 1) / 2;
    const bool is_journal =
        path[sidecar_stem(path)] != '\0' && sidecar_has_database(home, path);
    const bool is = is_journal || (keeps_half && leaves_share_block(old, new));

    fd_close(old);
    fd_close(new);
    return is;
}

void trash_proof_decide_keep(struct trash_proof *p, int bin)
{
    struct proof_entry *entry;
    struct stat status;
    int home = -1;

    for (size_t at = 0;
         (entry = map_next(p->entries, &at, NULL, NULL)) != NULL;) {
        if (entry->keep != PROOF_KEEP_UNDECIDED ||
            beneath_stat(bin, entry->path, &status) < 0) {
            continue;
        }
        if (home < 0) {
            home = open(p->home, O_PATH | O_DIRECTORY | O_CLOEXEC);
        }
        entry->keep =
            entry->size == 0 || is_edited_revision(bin, home, entry->path)
                ? PROOF_KEEP_NO
                : PROOF_KEEP_ARCHIVED;
        p->has_changed = true;
    }
    fd_close(home);
}
