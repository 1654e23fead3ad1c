/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/store/item.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/sha256.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/choice.h"
#include "engine/local/store/hasher.h"
#include "engine/local/store/item_internal.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/store/journal.h"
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

static const struct {
    enum profiledb_table table;
    uint8_t letter; /* behind the hash, or 0 */
} parts[PARTS] = {
    [ROW] = {PROFILEDB_ITEMS, 0},          [DETAILS] = {PROFILEDB_DETAILS, 0},
    [CHOSEN] = {PROFILEDB_DETAILS, 'c'},   [BLOCKED] = {PROFILEDB_DETAILS, 'b'},
    [MANIFEST] = {PROFILEDB_MANIFESTS, 0}, [NAMES] = {PROFILEDB_MANIFESTS, 'n'},
    [STAMPS] = {PROFILEDB_STAMPS, 0},      [RECEIPT] = {PROFILEDB_RECEIPTS, 0},
};

static const char *const files[] = {"journal", "leaves"};
enum { FILES = sizeof files / sizeof files[0] };

/* Flags of the details. */
enum {
    IS_COMPLETE = 1,
    HAS_CHOICE = 2,
    HAS_NAMES = 4,
    HAS_BASE = 8, /* this and the next two are of release 0.2 */
    KEEPS_DELETED = 16,
    HAS_PART = 32,
    HAS_STAGING = 64,
    IS_FURTHER = 256,
};

/* ---- Rows and files of an item ------------------------------------------ */

struct item_key {
    enum profiledb_table table;
    uint8_t bytes[MANIFEST_HASH + 1];
    size_t size;
};

static struct item_key key_of(const struct stored *s, enum item_part part)
{
    struct item_key k = {.size = sizeof k.bytes};

    if (s->shelf != SHELF_ROWS) {
        k.table = s->shelf == SHELF_BASES ? PROFILEDB_COPIES : PROFILEDB_ASIDE;
        k.bytes[0] = (uint8_t)part;
        memcpy(k.bytes + 1, s->hash, MANIFEST_HASH);
    } else {
        k.table = parts[part].table;
        memcpy(k.bytes, s->hash, MANIFEST_HASH);
        k.bytes[MANIFEST_HASH] = parts[part].letter;
        k.size -= parts[part].letter == 0;
    }
    return k;
}

static int get(const struct stored *s, enum item_part part, uint8_t **value,
               size_t *size)
{
    struct item_key k = key_of(s, part);
    int rv;

    *value = NULL;
    *size = 0;
    rv = profiledb_get(s->db, k.table, k.bytes, k.size, value, size);
    if (rv == P2P_EIO && s->has_failed != NULL) {
        *s->has_failed = true;
    }
    return rv;
}

/* Of a part that every item has: damage nearby can hide it. */
static int get_needed(const struct stored *s, enum item_part part,
                      uint8_t **value, size_t *size)
{
    int rv = get(s, part, value, size);

    if (rv == P2P_ENOENT && s->shelf == SHELF_ROWS &&
        item_exists(s->db, s->hash) && profiledb_check(s->db)) {
        rv = get(s, part, value, size);
    }
    return rv;
}

static void put(const struct stored *s, enum item_part part, const void *value,
                size_t size)
{
    struct item_key k = key_of(s, part);

    profiledb_batch_put(s->batch, k.table, k.bytes, k.size, value, size);
}

/* Closes `value`. */
static void put_buf(const struct stored *s, enum item_part part,
                    struct buf *value)
{
    put(s, part, buf_head(value), buf_length(value));
    buf_close(value);
}

void item_put_since(const struct stored *s, int64_t since_ms)
{
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_number(&value, (uint64_t)since_ms);
    pack_bytes(&value, s->version, MANIFEST_HASH);
    put_buf(s, SINCE, &value);
}

static void drop(const struct stored *s, enum item_part part)
{
    struct item_key k = key_of(s, part);

    profiledb_batch_delete(s->batch, k.table, k.bytes, k.size);
}

void item_drop_all(const struct stored *s)
{
    for (int part = 0; part < PARTS; part++) {
        drop(s, part);
    }
    if (s->shelf != SHELF_ROWS) {
        drop(s, SINCE);
    }
}

static struct stored reading(struct profiledb *db, const uint8_t hash[32])
{
    return (struct stored){.db = db, .hash = hash, .version = hash};
}

static struct stored begin(struct profiledb *db, const uint8_t hash[32])
{
    struct stored s = reading(db, hash);

    s.batch = profiledb_batch_new();
    return s;
}

void item_copy_all(const struct stored *from, const struct stored *to)
{
    item_drop_all(to);
    for (int part = 0; part < PARTS; part++) {
        uint8_t *value;
        size_t size;

        if (get(from, part, &value, &size) == 0) {
            put(to, part, value, size);
        }
        free(value);
    }
}

char *item_file(const char *state_dir, const uint8_t hash[32], const char *name)
{
    char hex[2 * MANIFEST_HASH + 1];

    hex_encode(hash, MANIFEST_HASH, hex);
    return mem_printf("%s/pieces/%s.%s", state_dir, hex, name);
}

char *item_aside_file(const char *state_dir, const uint8_t hash[32],
                      const char *name)
{
    char hex[2 * MANIFEST_HASH + 1];

    hex_encode(hash, MANIFEST_HASH, hex);
    return mem_printf("%s/removed/%s/%s", state_dir, hex, name);
}

static char *path_of(const struct stored *s, const char *name)
{
    return (s->shelf == SHELF_ASIDE ? item_aside_file : item_file)(
        profiledb_dir(s->db), s->hash, name);
}

void item_delete_files(const struct stored *s)
{
    for (size_t i = 0; i < FILES; i++) {
        char *path = path_of(s, files[i]);

        (void)unlink(path);
        free(path);
    }
}

/* Without its journal a download is hashed again. */
void item_move_files(const struct stored *from, const struct stored *to)
{
    for (size_t i = 0; i < FILES; i++) {
        char *old = path_of(from, files[i]);
        char *new = path_of(to, files[i]);

        if (rename(old, new) != 0) {
            (void)unlink(old);
        }
        free(new);
        free(old);
    }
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
    manifest_free(r->manifest);
    layout_unref(r->layout);
    free(r->stamps);
    bitfield_free(r->chosen);
    bitfield_free(r->good);
    free(r);
}

struct item_record *item_record_copy(const struct item_record *r)
{
    struct item_record *copy = mem_dup(r, sizeof *r);

    copy->group = mem_strdup(r->group);
    copy->name = mem_strdup(r->name);
    copy->directory = mem_strdup(r->directory);
    copy->file_name = mem_strdup(r->file_name);
    copy->staging = mem_strdup(r->staging);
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
    bool is_same = get(s, part, &old, &old_size) == 0 && size == old_size &&
                   memcmp(old, value, size) == 0;

    free(old);
    return is_same;
}

void item_save_row(struct profiledb *db, const struct index_row *row)
{
    size_t size;
    uint8_t *value = indexrow_encode(row, &size);

    if (!is_stored(&(struct stored){.db = db, .hash = row->hash}, ROW, value,
                   size)) {
        profiledb_put(db, PROFILEDB_ITEMS, row->hash, sizeof row->hash, value,
                      size);
    }
    free(value);
}

static void put_row(const struct stored *s, const struct index_row *row)
{
    size_t size;
    uint8_t *value = indexrow_encode(row, &size);

    put(s, ROW, value, size);
    free(value);
}

static void put_details(const struct stored *s, const struct item_record *r,
                        const struct index_row *row)
{
    size_t size;
    uint8_t *encoded = indexrow_encode(row, &size);
    struct buf out;

    buf_init(&out, PACK_MAX);
    pack_bytes(&out, encoded, size);
    pack_number(&out, (r->complete ? IS_COMPLETE : 0U) |
                          (r->chosen != NULL ? HAS_CHOICE : 0U) |
                          (r->layout != NULL ? HAS_NAMES : 0U) |
                          (r->staging != NULL ? HAS_STAGING : 0U) |
                          (r->is_further ? IS_FURTHER : 0U));
    pack_number(&out, r->listing.entries);
    pack_text(&out, r->listing.signer);
    pack_text(&out, r->listing.signature);
    if (r->staging != NULL) {
        pack_text(&out, r->staging);
        pack_number(&out, r->mode);
    }
    put_buf(s, DETAILS, &out);
    free(encoded);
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

static void put_record(const struct stored *s, const struct item_record *r,
                       const struct index_row *row, bool is_new)
{
    put_details(s, r, row);
    put_bits(s, CHOSEN, r->chosen);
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
    const struct item_key k = key_of(s, MANIFEST);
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
    int rv = get(s, part, &value, &size);

    free(value);
    return rv != P2P_ENOENT;
}

bool item_exists(struct profiledb *db, const uint8_t hash[32])
{
    return item_has_part(&(struct stored){.db = db, .hash = hash}, ROW);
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
    put_record(s, r, &row, true);
    put_row(s, &row);
    return put_names(s, r, e);
}

int item_save(struct profiledb *db, const struct item_record *r, struct err *e)
{
    struct stored s = begin(db, r->manifest->hash);
    int rv = item_put_all(&s, r, e);

    if (rv < 0) {
        profiledb_batch_free(s.batch);
        return rv;
    }
    profiledb_submit(db, s.batch);
    return 0;
}

static void keep_progress(struct index_row *row, const struct index_row *old)
{
    row->finished = old->finished;
    row->took_ms = old->took_ms;
    row->givers = old->givers;
    row->wish = old->wish;
    row->is_retired = old->is_retired;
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
    uint8_t *value;
    size_t size;

    itemrow_of(r, &row);
    put_record(s, r, &row, false);
    if (r->chosen != NULL) {
        drop(s, BLOCKED);
    }
    if (!r->complete && r->stamps == NULL) {
        drop(s, STAMPS);
    }
    if (get(s, ROW, &value, &size) == 0 &&
        indexrow_decode(s->hash, value, size, &old)) {
        keep_progress(&row, &old);
    }
    put_row(s, &row);
    free(value);
}

void item_update(struct profiledb *db, const struct item_record *r)
{
    struct stored s = begin(db, r->manifest->hash);

    item_put_changes(&s, r);
    profiledb_submit(db, s.batch);
}

void item_save_manifest(struct profiledb *db, const struct manifest *m)
{
    struct stored s = begin(db, m->hash);

    put_manifest(&s, m);
    profiledb_submit(db, s.batch);
}

void item_forget(struct profiledb *db, const uint8_t hash[32])
{
    struct stored s = begin(db, hash);

    item_drop_all(&s);
    profiledb_submit(db, s.batch);
    item_delete_files(&s);
}

/* ---- Reading ------------------------------------------------------------ */

static void copy_text(char *out, size_t size, const char *text)
{
    snprintf(out, size, "%s", text != NULL ? text : "");
}

static void take_row(struct item_record *r, const struct index_row *row)
{
    r->group = mem_strdup(row->group);
    r->name = mem_strdup(row->name);
    r->directory = mem_strdup(row->directory);
    r->file_name = mem_strdup(row->file_name);
    indexrow_listing(row, &r->listing);
    copy_text(r->publisher, sizeof r->publisher, row->publisher);
    r->is_withdrawn = row->is_withdrawn;
    r->wish = (enum item_wish)row->run;
    r->is_original = row->is_original;
    r->is_adopted = row->is_adopted;
    r->is_shared = row->is_shared;
    r->is_sequential = row->is_sequential;
    r->rank = row->rank;
}

static bool unpack_row(struct unpack *u, const uint8_t hash[32],
                       struct index_row *out)
{
    size_t size;
    const uint8_t *value = unpack_bytes(u, &size);

    return indexrow_decode(hash, value, size, out);
}

/* Without a name of its own it was begun by an older release. */
static void unpack_staging(struct unpack *u, unsigned flags,
                           struct item_record *r)
{
    r->is_further = (flags & IS_FURTHER) != 0;
    r->mode = (flags & KEEPS_DELETED) != 0 ? ITEM_FOLLOW : ITEM_FETCH;
    if ((flags & HAS_STAGING) != 0) {
        r->staging = mem_strdup(unpack_text(u));
        r->mode = (enum item_mode)unpack_number(u);
    } else if ((flags & IS_COMPLETE) == 0 &&
               (flags & (HAS_BASE | HAS_PART)) != HAS_BASE) {
        r->staging = staging_plain_name(r->file_name);
    }
}

static int read_details(const struct stored *s, struct item_record *r,
                        unsigned *flags, uint8_t old_base[32])
{
    struct listing *l = &r->listing;
    struct unpack u = {0};
    struct index_row row;
    uint8_t *value;
    int rv = get_needed(s, DETAILS, &value, &u.left);

    u.at = value;
    if (rv == 0 && unpack_row(&u, s->version, &row)) {
        take_row(r, &row);
        *flags = (unsigned)unpack_number(&u);
        l->entries = (uint32_t)unpack_number(&u);
        copy_text(l->signer, sizeof l->signer, unpack_text(&u));
        copy_text(l->signature, sizeof l->signature, unpack_text(&u));
        unpack_staging(&u, *flags, r);
        if (old_base != NULL && (*flags & HAS_BASE) != 0) {
            size_t size;
            const uint8_t *base = unpack_bytes(&u, &size);

            memcpy(old_base, size == MANIFEST_HASH ? base : s->hash,
                   MANIFEST_HASH);
        }
    } else if (rv == 0) {
        rv = P2P_EVERIFY;
    }
    free(value);
    return rv;
}

/* The signature comes back with the group's list, or is made anew. */
static int read_row_instead(const struct stored *s, struct item_record *r,
                            unsigned *flags)
{
    struct index_row row;
    uint8_t *value;
    size_t size;
    int rv = get(s, ROW, &value, &size);

    if (rv == 0 && indexrow_decode(s->version, value, size, &row)) {
        take_row(r, &row);
        *flags = (row.state != INDEX_INCOMPLETE ? IS_COMPLETE : 0U) |
                 (row.is_partial ? HAS_CHOICE : 0U);
    } else if (rv == 0) {
        rv = P2P_EVERIFY;
    }
    free(value);
    return rv;
}

/* Append the certificate, and what follows it. */
static int complete_info(const struct stored *s, struct unpack *u,
                         struct buf *info)
{
    size_t key_size, tail_size, size;
    const uint8_t *key = unpack_bytes(u, &key_size);
    const uint8_t *tail = unpack_bytes(u, &tail_size);
    uint8_t *pem;
    int rv =
        profiledb_get(s->db, PROFILEDB_MANIFESTS, key, key_size, &pem, &size);

    if (rv == 0) {
        (void)buf_append(info, pem, size);
        (void)buf_append(info, tail, tail_size);
        free(pem);
    }
    return rv;
}

static int parse_manifest(const struct stored *s, struct unpack *u,
                          struct manifest **out)
{
    size_t head_size, layers_size;
    const uint8_t *head = unpack_bytes(u, &head_size);
    const uint8_t *layers = unpack_bytes(u, &layers_size);
    struct err why = {0};
    struct buf info;
    int rv;

    buf_init(&info, PACK_MAX);
    (void)buf_append(&info, head, head_size);
    rv = u->left > 0 ? complete_info(s, u, &info) : 0;
    if (rv == 0 &&
        (manifest_parse(buf_head(&info), buf_length(&info),
                        layers_size > 0 ? layers : (const uint8_t *)"de",
                        layers_size > 0 ? layers_size : 2, &engine_hasher, out,
                        &why) < 0 ||
         memcmp((*out)->hash, s->version, MANIFEST_HASH) != 0)) {
        rv = P2P_EVERIFY;
    }
    buf_close(&info);
    return rv;
}

static int read_manifest(const struct stored *s, struct item_record *r)
{
    struct unpack u = {0};
    uint8_t *value;
    int rv = get_needed(s, MANIFEST, &value, &u.left);

    u.at = value;
    rv = rv == 0 ? parse_manifest(s, &u, &r->manifest) : rv;
    free(value);
    return rv;
}

static int read_names(const struct stored *s, struct item_record *r,
                      bool is_needed)
{
    uint8_t *value;
    size_t size;
    int rv = get(s, NAMES, &value, &size);

    if (rv == 0 &&
        layout_parse(r->manifest, (char *)value, size, &r->layout) < 0) {
        rv = P2P_EVERIFY;
    }
    free(value);
    return rv == P2P_ENOENT && !is_needed ? 0 : rv;
}

static int read_bits(const struct stored *s, enum item_part part, size_t count,
                     struct bitfield **out)
{
    struct unpack u = {0};
    uint8_t *value;
    int rv = get(s, part, &value, &u.left);

    u.at = value;
    *out = unpack_bits(&u, count);
    free(value);
    return rv == 0 && u.has_failed ? P2P_EVERIFY : rv;
}

/* False when they are damaged. Without stamps the files are hashed again. */
static bool read_stamps(const struct stored *s, struct item_record *r)
{
    size_t count = r->manifest->file_count;
    struct unpack u = {0};
    uint8_t *value;
    int rv = get(s, STAMPS, &value, &u.left);

    if (rv < 0) {
        return rv == P2P_ENOENT;
    }
    u.at = value;
    r->good = unpack_bits(&u, r->manifest->piece_count);
    r->stamps = mem_calloc(count + 1, sizeof *r->stamps);
    for (size_t i = 0; i < count; i++) {
        r->stamps[i].size = unpack_number(&u);
        r->stamps[i].mtime_ns = (int64_t)unpack_number(&u);
        r->stamps[i].ctime_ns = (int64_t)unpack_number(&u);
        r->stamps[i].inode = unpack_number(&u);
        r->stamps[i].device = unpack_number(&u);
    }
    if (u.has_failed) {
        free(r->stamps);
        r->stamps = NULL;
    }
    free(value);
    return !u.has_failed;
}

/* False when it is damaged: then the files that have a stamp are chosen, or
 * all if none has. */
static bool read_choice(const struct stored *s, struct item_record *r,
                        bool is_needed)
{
    uint32_t count = (uint32_t)r->manifest->file_count;
    int rv = read_bits(s, CHOSEN, count, &r->chosen);

    if (rv == 0) {
        struct bitfield *blocked;

        rv = read_bits(s, BLOCKED, count, &blocked);
        if (blocked != NULL) {
            choice_add(r->chosen, blocked);
        }
        bitfield_free(blocked);
        return rv == 0 || rv == P2P_ENOENT;
    }
    if (rv == P2P_ENOENT && !is_needed) {
        return true;
    }
    r->chosen = bitfield_new(count);
    for (uint32_t i = 0; r->stamps != NULL && i < count; i++) {
        if (r->stamps[i].mtime_ns != 0) {
            bitfield_set(r->chosen, i);
        }
    }
    if (!r->complete || bitfield_next_set(r->chosen, 0) == BITFIELD_NONE) {
        bitfield_set_all(r->chosen);
        r->complete = false;
        r->wish = ITEM_PAUSED;
    }
    return false;
}

static void report_restored(struct profiledb *db, const char *name,
                            const char *group)
{
    profiledb_report(db,
                     _("The record of %s in group %s was damaged, and is "
                       "restored"),
                     name, group);
}

/* Write it anew, without the rows that were damaged. */
static void heal(const struct stored *from, const struct item_record *r)
{
    struct stored s = begin(from->db, from->hash);
    struct index_row row;

    itemrow_of(r, &row);
    drop(&s, STAMPS);
    drop(&s, BLOCKED);
    put_record(&s, r, &row, true);
    profiledb_submit(s.db, s.batch);
    report_restored(s.db, r->name, r->group);
}

static int refuse(const struct stored *s, const struct item_record *r, int rv,
                  struct err *e)
{
    if (rv == P2P_EIO) {
        return err_set(e, rv, _("cannot read %s/profile.db"),
                       profiledb_dir(s->db));
    }
    if (r->name == NULL) {
        return err_set(e, rv, "%s", _("its record is missing or damaged"));
    }
    return err_set(e, P2P_EVERIFY,
                   _("The record of %s in group %s is damaged. If the tracker "
                     "cannot restore it, 'forget' it, and share or download it "
                     "again in %s, where its files are untouched"),
                   r->name, r->group, r->directory);
}

int item_get_all(struct stored s, const struct manifest *known,
                 struct item_record **out, struct err *e)
{
    struct item_record *r = mem_calloc(1, sizeof *r);
    bool has_failed = false, is_whole;
    unsigned flags = 0;
    int rv;

    s.has_failed = &has_failed;
    is_whole = read_details(&s, r, &flags, NULL) == 0;
    rv = is_whole ? 0 : read_row_instead(&s, r, &flags);
    r->manifest = known != NULL ? manifest_ref(known) : NULL;
    rv = rv == 0 && known == NULL ? read_manifest(&s, r) : rv;
    rv = rv == 0 ? read_names(&s, r, (flags & HAS_NAMES) != 0) : rv;
    if (rv == 0) {
        copy_text(r->listing.name, sizeof r->listing.name, r->manifest->name);
        r->complete = (flags & IS_COMPLETE) != 0;
        is_whole &= read_stamps(&s, r);
        is_whole &= (!r->manifest->is_directory && (flags & HAS_CHOICE) == 0) ||
                    read_choice(&s, r, (flags & HAS_CHOICE) != 0);
    }
    if (rv < 0 || has_failed) {
        rv = refuse(&s, r, has_failed ? P2P_EIO : rv, e);
        item_record_free(r);
        return rv;
    }
    if (!r->complete && r->staging == NULL) {
        r->staging = staging_name(r->file_name, r->listing.group, r->listing.by,
                                  r->name);
    }
    if (!is_whole && s.shelf == SHELF_ROWS) {
        heal(&s, r);
    }
    *out = r;
    return 0;
}

int item_load(struct profiledb *db, const uint8_t hash[32],
              struct item_record **out, struct err *e)
{
    return item_get_all(reading(db, hash), NULL, out, e);
}

int item_load_with(struct profiledb *db, const struct manifest *m,
                   struct item_record **out, struct err *e)
{
    return item_get_all(reading(db, m->hash), m, out, e);
}

int item_load_old_base(struct profiledb *db, const uint8_t hash[32],
                       uint8_t base[32])
{
    struct item_record *r = mem_calloc(1, sizeof *r);
    const struct stored s = reading(db, hash);
    unsigned flags = 0;
    int rv = read_details(&s, r, &flags, base);

    item_record_free(r);
    return rv == 0 && (flags & HAS_BASE) == 0 ? P2P_ENOENT : rv;
}

int item_load_listing(struct profiledb *db, const uint8_t hash[32],
                      struct listing *out)
{
    struct item_record *r = mem_calloc(1, sizeof *r);
    const struct stored s = reading(db, hash);
    unsigned flags;
    int rv = read_details(&s, r, &flags, NULL);

    *out = r->listing;
    item_record_free(r);
    return rv;
}

struct walk {
    struct profiledb *db;
    item_row_cb found;
    void *arg;
    size_t damaged, restored;
};

static void visit_row(void *arg, const struct profiledb_row *stored)
{
    struct walk *w = arg;
    struct index_row row;

    if (!stored->is_damaged && stored->key_size == MANIFEST_HASH &&
        indexrow_decode(stored->key, stored->value, stored->size, &row)) {
        w->found(w->arg, &row);
    } else {
        profiledb_delete(w->db, PROFILEDB_ITEMS, stored->key, stored->key_size);
        w->damaged++;
    }
}

static void restore_row(void *arg, const struct profiledb_row *details)
{
    struct unpack u = {.at = details->value, .left = details->size};
    struct walk *w = arg;
    struct index_row row;

    if (details->is_damaged || details->key_size != MANIFEST_HASH ||
        item_exists(w->db, details->key) ||
        !unpack_row(&u, details->key, &row)) {
        return;
    }
    item_save_row(w->db, &row);
    report_restored(w->db, row.name, row.group);
    w->restored++;
    w->found(w->arg, &row);
}

int item_each_row(struct profiledb *db, item_row_cb found, void *arg,
                  struct err *e)
{
    struct walk w = {.db = db, .found = found, .arg = arg};
    int rv = profiledb_each(db, PROFILEDB_ITEMS, NULL, 0, visit_row, &w);

    if (rv == 0 && (profiledb_take_repaired(db) || w.damaged > 0)) {
        rv = profiledb_each(db, PROFILEDB_DETAILS, NULL, 0, restore_row, &w);
    }
    if (w.damaged > w.restored) {
        profiledb_report(db,
                         _("Damaged records that could not be restored: %zu. "
                           "Share or download again, at its old place, "
                           "whatever is no longer listed"),
                         w.damaged - w.restored);
    }
    return rv < 0 ? err_set(e, rv, _("cannot read %s/profile.db"),
                            profiledb_dir(db))
                  : 0;
}
