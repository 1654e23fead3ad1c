/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/item.h"

#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/sha256.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/hasher.h"
#include "engine/local/store/item_internal.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/journal.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/storage_stamp.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    FEW_STAMPS = 16, /* written without a look at the stored ones */
    PEM_KEY = 16,    /* bytes of the digest */
    NAMES_MAX = 2 * MANIFEST_PATHS_MAX,
};

/* The letters and numbers are stored, so they must not change. */
static const struct {
    enum profiledb_table table; /* of a current copy */
    uint8_t letter;             /* behind its key there, or 0 */
    uint8_t number;             /* before the key in `aside` and `copies` */
} parts[PARTS] = {
    [ROW] = {PROFILEDB_ITEMS, 0, 0},
    [DETAILS] = {PROFILEDB_DETAILS, 0, 1},
    [CHOSEN] = {PROFILEDB_DETAILS, 'c', 2},
    [MANIFEST] = {PROFILEDB_MANIFESTS, 0, 4},
    [NAMES] = {PROFILEDB_MANIFESTS, 'n', 5},
    [STAMPS] = {PROFILEDB_STAMPS, 0, 6},
    [RECEIPT] = {PROFILEDB_RECEIPTS, 0, 7},
};

enum item_file { JOURNAL, LEAVES, FILES };
static const char *const files[FILES] = {"journal", "leaves"};

/* Held between the look at a copy's version and the change that follows. */
static pthread_mutex_t committing = PTHREAD_MUTEX_INITIALIZER;

/* ---- Rows and files of an item ------------------------------------------ */

struct part_key {
    enum profiledb_table table;
    uint8_t bytes[MANIFEST_HASH + 1];
    size_t size;
};

static struct part_key key_of(const struct stored *s, enum item_part part)
{
    struct part_key k = {.size = sizeof k.bytes};

    if (s->shelf != SHELF_ROWS) {
        k.table = s->shelf == SHELF_BASES ? PROFILEDB_COPIES : PROFILEDB_ASIDE;
        k.bytes[0] = part == SINCE ? SINCE : parts[part].number;
        memcpy(k.bytes + 1, s->key.copy, MANIFEST_HASH);
    } else {
        k.table = parts[part].table;
        memcpy(k.bytes, s->key.copy, MANIFEST_HASH);
        k.bytes[MANIFEST_HASH] = parts[part].letter;
        k.size -= parts[part].letter == 0;
    }
    return k;
}

int item_get(const struct stored *s, enum item_part part, uint8_t **value,
             size_t *size)
{
    struct part_key k = key_of(s, part);
    int rv;

    *value = NULL;
    *size = 0;
    rv = profiledb_get(s->db, k.table, k.bytes, k.size, value, size);
    if (rv == P2P_EIO && s->has_failed != NULL) {
        *s->has_failed = true;
    }
    return rv;
}

static void put(const struct stored *s, enum item_part part, const void *value,
                size_t size)
{
    struct part_key k = key_of(s, part);

    profiledb_batch_put(s->batch, k.table, k.bytes, k.size, value, size);
}

/* Closes `value`. */
static void put_buf(const struct stored *s, enum item_part part,
                    struct buf *value)
{
    put(s, part, buf_head(value), buf_length(value));
    buf_close(value);
}

void item_put_row(const struct stored *s, const struct index_row *row)
{
    size_t size;
    uint8_t *value = indexrow_encode(row, &size);

    put(s, ROW, value, size);
    free(value);
}

/* Begins `out`. */
static void pack_row(struct buf *out, const struct index_row *row)
{
    size_t size;
    uint8_t *encoded = indexrow_encode(row, &size);

    buf_init(out, PACK_MAX);
    pack_bytes(out, encoded, size);
    free(encoded);
}

bool item_unpack_row(struct unpack *u, const uint8_t key[INDEX_HASH],
                     struct index_row *out)
{
    size_t size;
    const uint8_t *value = unpack_bytes(u, &size);

    return indexrow_decode(key, value, size, out);
}

void item_put_since(const struct stored *s, int64_t since_ms)
{
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_number(&value, (uint64_t)since_ms);
    pack_bytes(&value, s->key.hash, MANIFEST_HASH);
    put_buf(s, SINCE, &value);
}

void item_drop(const struct stored *s, enum item_part part)
{
    struct part_key k = key_of(s, part);

    profiledb_batch_delete(s->batch, k.table, k.bytes, k.size);
}

void item_drop_all(const struct stored *s)
{
    for (int part = 0; part < PARTS; part++) {
        item_drop(s, part);
    }
    if (s->shelf != SHELF_ROWS) {
        item_drop(s, SINCE);
    }
}

struct stored item_reading(struct profiledb *db, struct index_key key)
{
    return (struct stored){.db = db, .key = key};
}

struct stored item_writing(struct profiledb *db, struct index_key key)
{
    return (struct stored){
        .db = db, .key = key, .batch = profiledb_batch_new()};
}

uint8_t *item_get_row(const struct stored *s, struct index_row *out)
{
    uint8_t *value;
    size_t size;

    if (item_get(s, ROW, &value, &size) < 0 ||
        !indexrow_decode(s->key.copy, value, size, out)) {
        free(value);
        return NULL;
    }
    return value;
}

bool item_has_other_version(const struct stored *s)
{
    struct index_row row;
    uint8_t *value = item_get_row(s, &row);
    const bool is_other = value != NULL && !index_key_equal(&row.key, &s->key);

    free(value);
    return is_other;
}

bool item_commit(const struct stored *s)
{
    bool is_other;

    pthread_mutex_lock(&committing);
    is_other =
        item_has_other_version(&(struct stored){.db = s->db, .key = s->key});
    if (is_other) {
        profiledb_batch_free(s->batch);
    } else {
        profiledb_submit(s->db, s->batch);
    }
    pthread_mutex_unlock(&committing);
    return !is_other;
}

void item_commit_version(const struct stored *s)
{
    pthread_mutex_lock(&committing);
    profiledb_submit(s->db, s->batch);
    pthread_mutex_unlock(&committing);
}

void item_copy_all(const struct stored *from, const struct stored *to)
{
    item_drop_all(to);
    for (int part = 0; part < PARTS; part++) {
        uint8_t *value;
        size_t size;

        if (item_get(from, part, &value, &size) == 0) {
            put(to, part, value, size);
        }
        free(value);
    }
}

char *item_file(const char *state_dir, const uint8_t key[32], const char *name)
{
    char hex[2 * MANIFEST_HASH + 1];

    hex_encode(key, MANIFEST_HASH, hex);
    return mem_printf("%s/pieces/%s.%s", state_dir, hex, name);
}

char *item_aside_file(const char *state_dir, const uint8_t key[32],
                      const char *name)
{
    char hex[2 * MANIFEST_HASH + 1];

    hex_encode(key, MANIFEST_HASH, hex);
    return mem_printf("%s/removed/%s/%s", state_dir, hex, name);
}

static char *path_of(const struct stored *s, enum item_file file)
{
    const char *dir = profiledb_dir(s->db);

    return s->shelf == SHELF_ASIDE
               ? item_aside_file(dir, s->key.copy, files[file])
               : item_file(dir, file == LEAVES ? s->key.hash : s->key.copy,
                           files[file]);
}

/* The leaves of a version stay while any copy has it. */
static bool is_in_use(const struct stored *s, enum item_file file,
                      const char *path)
{
    struct index_key other = s->key;

    if (s->shelf != SHELF_ROWS) {
        return false;
    }
    return file == LEAVES
               ? access(path, F_OK) == 0 && item_find_version(s->db, &other)
               : item_has_other_version(s);
}

void item_delete_files(const struct stored *s)
{
    for (enum item_file file = 0; file < FILES; file++) {
        char *path = path_of(s, file);

        if (!is_in_use(s, file, path)) {
            (void)unlink(path);
        }
        free(path);
    }
}

static void move_file(const struct stored *from, const struct stored *to,
                      enum item_file file)
{
    char *old = path_of(from, file);
    char *new = path_of(to, file);

    if (!is_in_use(from, file, old) && rename(old, new) != 0) {
        (void)unlink(old);
    }
    free(new);
    free(old);
}

void item_move_files(const struct stored *from, const struct stored *to)
{
    move_file(from, to, JOURNAL);
    move_file(from, to, LEAVES);
}

int item_make_directory(const char *state_dir, const struct manifest *m,
                        struct err *e)
{
    char *path = mem_printf("%s/pieces", state_dir);
    int rv = 0;

    if (m->piece_count > JOURNAL_NEEDLESS && access(path, F_OK) != 0) {
        rv = fd_make_dirs(path);
        rv = rv < 0 ? rv : fd_sync_dir(state_dir);
    }
    if (rv < 0) {
        err_set(e, rv, _("cannot make the directory %s: %s"), path,
                _(err_text(rv)));
    }
    free(path);
    return rv;
}

void item_record_free(struct item_record *r)
{
    if (r == NULL) {
        return;
    }
    free(r->group);
    free(r->name);
    free(r->directory);
    free(r->file_name);
    free(r->staging);
    selection_clear(&r->filter);
    manifest_free(r->manifest);
    layout_unref(r->layout);
    free(r->stamps);
    bitfield_free(r->chosen);
    bitfield_free(r->good);
    free(r);
}

struct bitfield *item_unchosen_extras(const struct item_record *r)
{
    struct bitfield *unchosen =
        selection_excluded_extras(r->filter, r->manifest);

    if (r->chosen != NULL && !bitfield_is_full(r->chosen) &&
        (!selection_is_filter(r->filter) ||
         selection_has(r->filter, SELECT_GET, NULL))) {
        bitfield_set_all(unchosen);
    }
    return unchosen;
}

bool item_is_whole(const struct item_record *r)
{
    struct bitfield *unchosen = item_unchosen_extras(r);
    const bool is_whole = (r->chosen == NULL || bitfield_is_full(r->chosen)) &&
                          bitfield_count(unchosen) == 0;

    bitfield_free(unchosen);
    return is_whole;
}

struct item_record *item_record_copy(const struct item_record *r)
{
    struct item_record *copy = mem_dup(r, sizeof *r);

    copy->group = mem_strdup(r->group);
    copy->name = mem_strdup(r->name);
    copy->directory = mem_strdup(r->directory);
    copy->file_name = mem_strdup(r->file_name);
    copy->staging = mem_strdup(r->staging);
    copy->filter = selection_copy(r->filter);
    copy->manifest = manifest_ref(r->manifest);
    copy->layout = layout_ref(r->layout);
    copy->chosen = choice_copy(r->chosen);
    copy->good = choice_copy(r->good);
    if (r->stamps != NULL) {
        copy->stamps =
            mem_calloc(r->manifest->file_count + 1, sizeof *r->stamps);
        memcpy(copy->stamps, r->stamps,
               r->manifest->file_count * sizeof *r->stamps);
    }
    return copy;
}

void item_set_key(struct item_record *r)
{
    struct index_row row;

    itemrow_of(r, &row);
    indexrow_copy_key(&row, r->copy);
}

struct index_key item_key(const struct item_record *r)
{
    struct index_key key;

    memcpy(key.hash, r->manifest->hash, sizeof key.hash);
    memcpy(key.copy, r->copy, sizeof key.copy);
    return key;
}

void item_record_unfinish(struct item_record *r, enum item_mode mode)
{
    free(r->stamps);
    bitfield_free(r->good);
    r->stamps = NULL;
    r->good = NULL;
    r->complete = false;
    r->mode = mode;
}

bool item_is_one_version(const struct item_record *a,
                         const struct item_record *b)
{
    return memcmp(a->manifest->hash, b->manifest->hash, MANIFEST_HASH) == 0;
}

/* ---- Writing ------------------------------------------------------------ */

static bool is_stored(const struct stored *s, enum item_part part,
                      const void *value, size_t size)
{
    uint8_t *old;
    size_t old_size;
    bool is_same = item_get(s, part, &old, &old_size) == 0 &&
                   size == old_size && memcmp(old, value, size) == 0;

    free(old);
    return is_same;
}

void item_save_row(struct profiledb *db, const struct index_row *row)
{
    struct stored s = item_reading(db, row->key);
    size_t size;
    uint8_t *value = indexrow_encode(row, &size);

    if (!is_stored(&s, ROW, value, size)) {
        s.batch = profiledb_batch_new();
        put(&s, ROW, value, size);
        (void)item_commit(&s);
    }
    free(value);
}

static void put_details(const struct stored *s, const struct item_record *r,
                        const struct index_row *row)
{
    const bool has_selection = r->filter != NULL || r->chosen != NULL;
    struct buf out;

    pack_row(&out, row);
    pack_number(&out, (r->complete ? IS_COMPLETE : 0U) |
                          (r->chosen != NULL ? HAS_CHOICE : 0U) |
                          (has_selection ? HAS_SELECTION : 0U) |
                          (r->layout != NULL ? HAS_NAMES : 0U) |
                          (r->staging != NULL ? HAS_STAGING : 0U));
    pack_number(&out, r->listing.entries);
    pack_text(&out, r->listing.signer);
    pack_text(&out, r->listing.signature);
    if (r->staging != NULL) {
        pack_text(&out, r->staging);
        pack_number(&out, r->mode);
    }
    if (has_selection) {
        selection_pack(&out, r->filter);
    }
    put_buf(s, DETAILS, &out);
}

static void put_bits(const struct stored *s, enum item_part part,
                     const struct bitfield *bits)
{
    struct buf out;

    if (bits != NULL) {
        buf_init(&out, PACK_MAX);
        pack_bits(&out, bits);
        put_buf(s, part, &out);
    }
}

static void put_stamps(const struct stored *s, size_t count,
                       const struct storage_stamp *stamps,
                       const struct bitfield *good, bool is_new)
{
    struct buf out;

    buf_init(&out, PACK_MAX);
    pack_bits(&out, good);
    for (size_t i = 0; i < count; i++) {
        const struct storage_stamp *x = &stamps[i];
        const uint64_t numbers[] = {x->size, (uint64_t)x->mtime_ns,
                                    (uint64_t)x->ctime_ns, x->inode, x->device};

        pack_numbers(&out, numbers, sizeof numbers / sizeof *numbers);
    }
    if (is_new || count <= FEW_STAMPS ||
        !is_stored(s, STAMPS, buf_head(&out), buf_length(&out))) {
        put(s, STAMPS, buf_head(&out), buf_length(&out));
    }
    buf_close(&out);
}

void item_put_record(const struct stored *s, const struct item_record *r,
                     const struct index_row *row, bool is_new)
{
    put_details(s, r, row);
    put_bits(s, CHOSEN, r->chosen);
    if (r->chosen == NULL && r->manifest->is_directory &&
        item_has_part(s, CHOSEN)) {
        item_drop(s, CHOSEN);
    }
    if (r->stamps != NULL && (r->complete || is_new)) {
        put_stamps(s, r->manifest->file_count, r->stamps, r->good, is_new);
    }
}

static void release_manifest(void *m)
{
    manifest_free(m);
}

/* The group's certificate is most of a small manifest, so it is cut out and
 * stored once, under its digest. */
static void put_manifest(const struct stored *s, const struct manifest *m)
{
    size_t size = m->root_pem != NULL ? strlen(m->root_pem) : 0;
    const uint8_t *pem =
        size > 0 ? memmem(m->info, m->info_size, m->root_pem, size) : NULL;
    size_t head = pem != NULL ? (size_t)(pem - m->info) : m->info_size;
    struct profiledb_insert info = {m->info, head, 0, release_manifest,
                                    manifest_ref(m)};
    const struct part_key k = key_of(s, MANIFEST);
    uint8_t digest[SHA256_SIZE];
    struct buf out;

    buf_init(&out, PACK_MAX);
    pack_number(&out, head);
    info.at = buf_length(&out);
    pack_bytes(&out, m->layers, m->layers_size);
    if (pem != NULL) {
        sha256_digest(pem, size, digest);
        profiledb_batch_put(s->batch, PROFILEDB_MANIFESTS, digest, PEM_KEY, pem,
                            size);
        pack_bytes(&out, digest, PEM_KEY);
        pack_bytes(&out, pem + size, m->info_size - head - size);
    }
    profiledb_batch_lend(s->batch, k.table,
                         &(struct profiledb_row){k.bytes, buf_head(&out),
                                                 k.size, buf_length(&out),
                                                 false},
                         info);
    buf_close(&out);
}

static int put_names(const struct stored *s, const struct item_record *r,
                     struct err *e)
{
    struct buf out;

    if (r->layout == NULL) {
        return 0;
    }
    buf_init(&out, NAMES_MAX);
    if (layout_format(r->layout, &out) < 0) {
        buf_close(&out);
        return err_set(e, P2P_ETOOBIG,
                       _("the changed names of this folder take more than the "
                         "limit of %d MiB; download it to another file system"),
                       NAMES_MAX >> 20);
    }
    put_buf(s, NAMES, &out);
    return 0;
}

bool item_has_part(const struct stored *s, enum item_part part)
{
    uint8_t *value;
    size_t size;
    int rv = item_get(s, part, &value, &size);

    free(value);
    return rv != P2P_ENOENT;
}

/* A damaged row is taken for that of the version. */
bool item_exists(struct profiledb *db, struct index_key key)
{
    const struct stored s = item_reading(db, key);
    struct index_row row;
    uint8_t *value = item_get_row(&s, &row);
    const bool exists = value != NULL ? index_key_equal(&row.key, &key)
                                      : item_has_part(&s, ROW);

    free(value);
    return exists;
}

int item_put_all(const struct stored *s, const struct item_record *r,
                 struct err *e)
{
    struct index_row row;

    if (item_has_part(s, DETAILS)) {
        item_drop_all(s);
    }
    put_manifest(s, r->manifest);
    itemrow_of(r, &row);
    item_put_record(s, r, &row, true);
    item_put_row(s, &row);
    return put_names(s, r, e);
}

int item_save(struct profiledb *db, const struct item_record *r, struct err *e)
{
    struct stored s = item_writing(db, item_key(r));
    int rv = item_put_all(&s, r, e);

    if (rv < 0) {
        profiledb_batch_free(s.batch);
        return rv;
    }
    item_commit_version(&s);
    return 0;
}

static void take_wish(struct index_row *row, const struct index_row *from)
{
    row->role = from->role;
    row->is_paused = from->is_paused;
    row->wish = from->wish;
    row->is_retired = from->is_retired;
}

bool item_save_wish(struct profiledb *db, const struct index_row *row)
{
    const struct stored s = item_reading(db, row->key);
    struct index_row stored;
    uint8_t *value = item_get_row(&s, &stored);

    if (value == NULL) {
        return item_has_part(&s, ROW);
    }
    if (index_key_equal(&stored.key, &row->key)) {
        take_wish(&stored, row);
        item_save_row(db, &stored);
    }
    free(value);
    return index_key_equal(&stored.key, &row->key);
}

static void keep_progress(struct index_row *row, const struct index_row *old)
{
    row->finished = old->finished;
    row->took_ms = old->took_ms;
    row->givers = old->givers;
    if (row->state == INDEX_INCOMPLETE) {
        row->chosen_size = old->chosen_size;
        row->have = old->have;
        row->pieces_have = old->pieces_have;
        row->files_here = old->files_here;
    }
}

void item_put_changes(const struct stored *s, const struct item_record *r)
{
    struct index_row row, old;
    uint8_t *value = item_get_row(s, &old);

    itemrow_of(r, &row);
    if (value != NULL) {
        take_wish(&row, &old);
    }
    item_put_record(s, r, &row, false);
    if (!r->complete && r->stamps == NULL) {
        item_drop(s, STAMPS);
    }
    if (value != NULL) {
        keep_progress(&row, &old);
    }
    item_put_row(s, &row);
    free(value);
}

void item_update(struct profiledb *db, const struct item_record *r)
{
    struct stored s = item_writing(db, item_key(r));

    item_put_changes(&s, r);
    (void)item_commit(&s);
}

void item_save_manifest(struct profiledb *db, struct index_key key,
                        const struct manifest *m)
{
    struct stored s = item_writing(db, key);

    put_manifest(&s, m);
    (void)item_commit(&s);
}

void item_save_receipt(struct profiledb *db, struct index_key key,
                       const uint8_t *receipt, size_t size)
{
    struct stored s = item_writing(db, key);

    put(&s, RECEIPT, receipt, size);
    (void)item_commit(&s);
}

/* If a power cut kept the commit and lost the rename, the pieces of an
 * unfinished download would come again. */
static void move_journal(const struct stored *from, const struct stored *to)
{
    char *path = path_of(to, JOURNAL);
    struct index_row row;
    uint8_t *value = item_get_row(from, &row);

    move_file(from, to, JOURNAL);
    if (value != NULL && row.state == INDEX_INCOMPLETE &&
        access(path, F_OK) == 0) {
        *strrchr(path, '/') = '\0';
        (void)fd_sync_dir(path);
    }
    free(value);
    free(path);
}

int item_move(struct profiledb *db, struct index_key key,
              const uint8_t copy[INDEX_HASH])
{
    struct stored from = item_writing(db, key), to = from;
    bool has_failed = false;

    from.has_failed = &has_failed;
    memcpy(to.key.copy, copy, INDEX_HASH);
    item_copy_all(&from, &to);
    if (has_failed) {
        profiledb_batch_free(from.batch);
        return P2P_EIO;
    }
    item_drop_all(&from);
    kept_move(db, key.copy, copy);
    move_journal(&from, &to); /* first, for a move that is repeated */
    (void)item_commit(&from);
    return 0;
}

void item_forget(struct profiledb *db, struct index_key key)
{
    struct stored s = item_writing(db, key);

    item_drop_all(&s);
    (void)item_commit(&s);
    item_delete_files(&s);
}

struct version_search {
    struct index_key *key;
    bool is_found;
};

static void match_version(void *arg, const struct profiledb_row *stored)
{
    struct version_search *v = arg;
    struct index_row row;

    if (!stored->is_damaged && stored->key_size == INDEX_HASH &&
        indexrow_decode(stored->key, stored->value, stored->size, &row) &&
        memcmp(row.hash, v->key->hash, INDEX_HASH) == 0) {
        *v->key = row.key;
        v->is_found = true;
    }
}

bool item_find_version(struct profiledb *db, struct index_key *key)
{
    const struct index_key item = *key;
    struct version_search v = {.key = key};

    (void)profiledb_each(db, PROFILEDB_ITEMS, item.copy, XATTR_TAG_ITEM,
                         match_version, &v);
    return v.is_found;
}
