/* SPDX-License-Identifier: MIT */
/* The history is in the table `copies`. A key consists of a letter,
 * xattr_tag_item() and the version's hash:
 *
 *    'v'  the entry (versionrow.h)
 *    'w'  the whole manifest; or the patch, followed by the size and short root
 *         of each content that only this version or only its successor has
 */
#include "config.h"

#include "engine/local/update/versions.h"

#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/local/disk/disk.h"
#include "engine/local/disk/xattr_tag.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/index/masschange_store.h"
#include "engine/local/trash/trash.h"
#include "engine/local/trash/trash_clock.h"
#include "engine/local/update/versionfiles.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/patch.h"

enum {
    ENTRY = 'v',
    BODY = 'w',
    /* Followed by the item and a short root; the value is the size. */
    EXPIRED = 'e',
    PREFIX = 1 + XATTR_TAG_ITEM,
    KEY = PREFIX + MANIFEST_HASH,
    /* The history outlasts the trash by this long, so that it can name the
     * files that have expired. */
    GRACE_MS = 86400 * 1000,
    /* An archive keeps at most this many versions, so that a database that
     * keeps changing cannot fill the disk. */
    ARCHIVE_VERSIONS = 50000,
};

static const char any_key[] = "has versions"; /* in the table meta */
static pthread_mutex_t writing = PTHREAD_MUTEX_INITIALIZER;

struct version_key {
    uint8_t bytes[KEY];
};

static struct version_key key_of(uint8_t kind, const struct listing *item,
                                 const uint8_t hash[MANIFEST_HASH])
{
    struct version_key k = {{kind}};

    xattr_tag_item(item->group, item->by, item->name, k.bytes + 1);
    memcpy(k.bytes + PREFIX, hash, MANIFEST_HASH);
    return k;
}

static bool is_hash(const uint8_t *a, const uint8_t *b)
{
    return memcmp(a, b, MANIFEST_HASH) == 0;
}

/* Point `out` at the row's value, and return the buffer to free(). A row that
 * cannot be read is empty. */
static uint8_t *read_row(struct profiledb *db, struct version_key key,
                         struct unpack *out)
{
    uint8_t *value = NULL;
    size_t size = 0;
    const int rv =
        profiledb_get(db, PROFILEDB_COPIES, key.bytes, KEY, &value, &size);

    *out = (struct unpack){value, rv == 0 ? size : 0, rv < 0};
    return value;
}

int versions_get(struct profiledb *db, const struct listing *item,
                 const uint8_t hash[32], struct version *out)
{
    struct unpack u;
    uint8_t *value = read_row(db, key_of(ENTRY, item, hash), &u);
    const bool is_read = versionrow_unpack(u.at, u.left, out);

    free(value);
    return is_read ? 0 : P2P_ENOENT;
}

/* ---- Chains ------------------------------------------------------------- */

static bool find_row(struct profiledb *db, const struct listing *item,
                     const uint8_t hash[MANIFEST_HASH], struct index_key *out)
{
    memcpy(out->hash, hash, MANIFEST_HASH);
    xattr_tag_item(item->group, item->by, item->name, out->copy);
    return item_find_version(db, out);
}

static bool is_held(struct profiledb *db, const struct listing *item,
                    const uint8_t hash[MANIFEST_HASH])
{
    struct index_key key = {0};

    return find_row(db, item, hash, &key) ||
           item_base_find(db, item, hash, key.copy);
}

static struct manifest *load_held(struct profiledb *db,
                                  const struct listing *item,
                                  const uint8_t hash[MANIFEST_HASH])
{
    struct index_key key = {0};
    struct item_record *r = NULL;
    struct manifest *m = NULL;

    if ((find_row(db, item, hash, &key) && item_load(db, key, &r, NULL) == 0) ||
        (item_base_find(db, item, hash, key.copy) &&
         item_base_load(db, key.copy, &r) == 0)) {
        m = manifest_ref(r->manifest);
        item_record_free(r);
    }
    return m;
}

/* The hashes from a version through its successors, up to the first whose
 * manifest needs no patch. */
struct version_chain {
    uint8_t (*hashes)[MANIFEST_HASH];
    size_t count; /* 0: the chain is broken */
};

/* The chain also ends at `near` (may be NULL). A hash can be published twice,
 * so there may be a cycle. */
static struct version_chain find_chain(struct profiledb *db,
                                       const struct listing *item,
                                       const uint8_t *hash, const uint8_t *near)
{
    struct version_chain c = {0};
    struct map *seen = map_new();
    struct version v = {.form = VERSION_PATCH};

    memcpy(v.successor, hash, MANIFEST_HASH);
    while (v.form == VERSION_PATCH) {
        c.hashes = mem_resize(c.hashes, c.count + 1, sizeof *c.hashes);
        hash = memcpy(c.hashes[c.count++], v.successor, MANIFEST_HASH);
        if ((near != NULL && is_hash(hash, near)) || is_held(db, item, hash)) {
            break;
        }
        if (map_put(seen, hash, MANIFEST_HASH, seen) != NULL ||
            versions_get(db, item, hash, &v) < 0 || v.form == VERSION_HELD) {
            c.count = 0;
            break;
        }
    }
    map_free(seen, NULL);
    return c;
}

/* Read a version's body into `bytes`: as a whole manifest if `bytes` is empty,
 * and otherwise as a patch on them. */
static int apply_body(struct profiledb *db, struct version_key key,
                      struct patch_bytes *bytes)
{
    struct unpack u;
    uint8_t *value = read_row(db, key, &u);
    size_t size;
    const uint8_t *data = unpack_bytes(&u, &size);
    int rv = 0;

    if (size == 0 || disk_is_ending()) {
        rv = P2P_ENOENT;
    } else if (bytes->data == NULL) {
        *bytes = (struct patch_bytes){mem_dup(data, size), size};
    } else {
        rv = patch_apply(
            bytes, (struct patch_bytes){value + (data - value), size}, NULL);
    }
    free(value);
    return rv;
}

static struct manifest *follow_chain(struct profiledb *db,
                                     const struct listing *item,
                                     struct version_chain c,
                                     const struct manifest *near)
{
    static const struct manifest_hasher hasher = {sha256_digest,
                                                  merkle_file_root};
    const uint8_t *last = c.hashes[c.count - 1];
    struct manifest *m = near != NULL && is_hash(near->hash, last)
                             ? manifest_ref(near)
                             : load_held(db, item, last);
    struct patch_bytes bytes = {0};
    int rv = 0;

    if (m != NULL) {
        if (--c.count == 0) {
            return m;
        }
        bytes = patch_bytes_of(m);
        manifest_free(m);
    }
    while (rv == 0 && c.count > 0) {
        rv = apply_body(db, key_of(BODY, item, c.hashes[--c.count]), &bytes);
    }
    if (rv == 0) {
        rv = manifest_parse_bytes(bytes.data, bytes.size, &hasher, &m, NULL);
    }
    free(bytes.data);
    return rv == 0 ? m : NULL;
}

int versions_load(struct profiledb *db, const struct listing *item,
                  const uint8_t hash[32], const struct manifest *near,
                  struct manifest **out, struct err *e)
{
    /* Try twice, since an update may replace the held version at the end of the
     * chain meanwhile. */
    for (int tries = 0; tries < 2; tries++) {
        const struct version_chain c =
            find_chain(db, item, hash, near != NULL ? near->hash : NULL);

        *out = c.count > 0 ? follow_chain(db, item, c, near) : NULL;
        free(c.hashes);
        if (*out != NULL && is_hash((*out)->hash, hash)) {
            return 0;
        }
        manifest_free(*out);
    }
    *out = NULL;
    return err_set(e, P2P_ENOENT, "%s", _(err_text(P2P_ENOENT)));
}

/* ---- Adding ------------------------------------------------------------- */

struct version versions_describe(struct signed_manifest s)
{
    const struct manifest *m = s.manifest;
    struct version v = {.listing = *s.listing};

    memcpy(v.hash, m->hash, sizeof v.hash);
    v.changes.of[DIFF_NEW] = (uint32_t)(m->file_count + m->extra_count);
    for (size_t i = 0; i < m->file_count; i++) {
        v.contents += m->files[i].size > 0;
    }
    return v;
}

static struct version entry_of(struct profiledb *db, struct signed_manifest s)
{
    struct version v;

    if (versions_get(db, s.listing, s.manifest->hash, &v) < 0) {
        return versions_describe(s);
    }
    v.listing = *s.listing;
    return v;
}

/* Closes `value`. */
static void put_row(struct profiledb_batch *batch, struct version_key key,
                    struct buf *value)
{
    profiledb_batch_put(batch, PROFILEDB_COPIES, key.bytes, KEY,
                        buf_head(value), buf_length(value));
    buf_close(value);
}

static void put_entry(struct profiledb_batch *batch, const struct version *v)
{
    struct buf value;

    buf_init(&value, PACK_MAX);
    versionrow_pack(&value, v);
    put_row(batch, key_of(ENTRY, &v->listing, v->hash), &value);
}

static void pack_contents(struct buf *out, const struct manifest *m,
                          const struct diff_file *files, bool is_own)
{
    for (size_t i = 0; i < m->file_count; i++) {
        if (files[i].content == DIFF_NONE && m->files[i].size > 0) {
            pack_number(out, is_own);
            pack_number(out, m->files[i].size);
            pack_bytes(out, m->files[i].root, VERSIONFILES_SHORT_ROOT);
        }
    }
}

static void put_body(struct profiledb_batch *batch, struct version *v,
                     const struct manifest *old, const struct manifest *new,
                     const struct diff *d)
{
    const struct patch_bytes patch = patch_between(new, old);
    struct buf value;

    buf_init(&value, PACK_MAX);
    if (patch.size > 0) {
        pack_bytes(&value, patch.data, patch.size);
        pack_contents(&value, old, d->old_files, true);
        pack_contents(&value, new, d->new_files, false);
    }
    v->form = VERSION_PATCH;
    memcpy(v->successor, new->hash, MANIFEST_HASH);
    if (patch.size == 0 || buf_length(&value) >= manifest_size(old)) {
        v->form = VERSION_WHOLE;
        buf_close(&value);
        buf_init(&value, PACK_MAX);
        pack_bytes(&value, old->info, manifest_size(old));
    }
    put_row(batch, key_of(BODY, &v->listing, v->hash), &value);
    free(patch.data);
}

/* Whether the manifest of `v` can still be loaded once its row is gone. It
 * cannot if its patch is based on an update that was given up. */
static bool outlives_its_row(struct profiledb *db, const struct version *v,
                             const uint8_t *coming)
{
    struct version_chain c = {0};
    bool result;

    if (v->form == VERSION_PATCH) {
        c = find_chain(db, &v->listing, v->successor, coming);
    }
    result = c.count > 0 && !is_hash(c.hashes[c.count - 1], v->hash);
    free(c.hashes);
    return result || v->form == VERSION_WHOLE;
}

static bool precedes(struct signed_manifest old, struct signed_manifest new)
{
    const struct listing *a = old.listing, *b = new.listing;

    return a->serial < b->serial && strcmp(a->group, b->group) == 0 &&
           strcmp(a->by, b->by) == 0 && strcmp(a->name, b->name) == 0 &&
           !is_hash(old.manifest->hash, new.manifest->hash);
}

void versions_add(struct profiledb *db, struct signed_manifest old,
                  struct signed_manifest new)
{
    struct profiledb_batch *batch;
    struct diff *d = NULL;
    struct version a, b;

    if (!precedes(old, new)) {
        return;
    }
    pthread_mutex_lock(&writing);
    batch = profiledb_batch_new();
    a = entry_of(db, old);
    b = entry_of(db, new);
    if (b.previous_serial < a.listing.serial) {
        d = diff_new(old.manifest, new.manifest);
        b.changes = diff_count(d);
        b.previous_serial = a.listing.serial;
        memcpy(b.previous, a.hash, MANIFEST_HASH);
    }
    if (!outlives_its_row(db, &a, b.hash)) {
        d = d != NULL ? d : diff_new(old.manifest, new.manifest);
        put_body(batch, &a, old.manifest, new.manifest, d);
    }
    a.touched_ms = b.touched_ms = trash_clock_stamp(db);
    put_entry(batch, &a);
    put_entry(batch, &b);
    profiledb_batch_put(batch, PROFILEDB_META, any_key, strlen(any_key), "", 0);
    profiledb_submit(db, batch);
    pthread_mutex_unlock(&writing);
    diff_free(d);
}

/* ---- Listing ------------------------------------------------------------ */

static void append(struct versions *list, const struct version *v)
{
    if ((list->count & (list->count + 1)) == 0) {
        list->all = mem_resize(list->all, 2 * list->count + 1, sizeof *v);
    }
    list->all[list->count++] = *v;
}

static void collect(void *list, const struct profiledb_row *row)
{
    struct version v;

    if (!row->is_damaged && versionrow_unpack(row->value, row->size, &v)) {
        append(list, &v);
    }
}

static int newest_first(const void *a, const void *b)
{
    const struct version *x = a, *y = b;

    return (x->listing.serial < y->listing.serial) -
           (x->listing.serial > y->listing.serial);
}

static void read_entries(struct profiledb *db, const uint8_t prefix[PREFIX],
                         struct versions *list)
{
    (void)profiledb_each(db, PROFILEDB_COPIES, prefix, PREFIX, collect, list);
    if (list->count > 1) {
        qsort(list->all, list->count, sizeof *list->all, newest_first);
    }
}

bool versions_is_inherited(const struct listing *l)
{
    return l->signature[0] == '\0';
}

void versions_inherit(struct profiledb *db, const struct listing *from,
                      const struct listing *to)
{
    const uint64_t shift = from->serial - to->serial;
    struct profiledb_batch *batch = profiledb_batch_new();
    struct versions list = {0};

    pthread_mutex_lock(&writing);
    read_entries(db, key_of(ENTRY, from, (uint8_t[MANIFEST_HASH]){0}).bytes,
                 &list);
    for (size_t i = 0; i < list.count; i++) {
        struct version *v = &list.all[i];
        struct unpack body;
        uint8_t *value;

        if (v->listing.serial > from->serial || v->listing.serial <= shift) {
            continue;
        }
        value = read_row(db, key_of(BODY, from, v->hash), &body);
        memcpy(v->listing.by, to->by, sizeof v->listing.by);
        v->listing.signature[0] = '\0';
        v->listing.serial -= shift;
        v->previous_serial -=
            v->previous_serial > shift ? shift : v->previous_serial;
        put_entry(batch, v);
        if (body.left > 0) {
            profiledb_batch_put(batch, PROFILEDB_COPIES,
                                key_of(BODY, to, v->hash).bytes, KEY, body.at,
                                body.left);
        }
        free(value);
    }
    profiledb_submit(db, batch);
    pthread_mutex_unlock(&writing);
    free(list.all);
}

struct versions versions_list(struct profiledb *db, const struct listing *item)
{
    struct versions list = {0};
    struct map *kept = map_new();
    uint8_t hash[MANIFEST_HASH] = {0};
    struct version_key key;
    struct manifest *m;
    struct version v;
    size_t count = 0;

    (void)hex_decode(item->hash, hash, sizeof hash);
    m = versions_get(db, item, hash, &v) < 0 ? load_held(db, item, hash) : NULL;
    if (m != NULL) {
        v = versions_describe((struct signed_manifest){item, m});
        append(&list, &v);
        manifest_free(m);
    }
    key = key_of(ENTRY, item, hash);
    read_entries(db, key.bytes, &list);
    for (size_t i = 0; i < list.count; i++) {
        v = list.all[i];
        if ((v.form == VERSION_WHOLE ||
             map_get(kept, v.successor, MANIFEST_HASH) != NULL ||
             is_held(db, item, v.hash)) &&
            map_put(kept, v.hash, MANIFEST_HASH, kept) == NULL) {
            list.all[count++] = v;
        }
    }
    list.count = count;
    map_free(kept, NULL);
    return list;
}

static uint32_t count_by_patch(struct profiledb *db, struct version *v,
                               uint32_t here, struct versionfiles *files)
{
    struct unpack u;
    uint8_t *value = read_row(db, key_of(BODY, &v->listing, v->hash), &u);
    size_t length;

    (void)unpack_bytes(&u, &length);
    while (u.left > 0 && !u.has_failed) {
        const bool is_own = unpack_number(&u) != 0;
        const uint64_t size = unpack_number(&u);
        const uint8_t *root = unpack_bytes(&u, &length);

        if (length == VERSIONFILES_SHORT_ROOT &&
            versionfiles_has(files, root, size)) {
            here = is_own ? here + 1 : here - (here > 0);
            v->has_own_here |= is_own;
        }
    }
    free(value);
    return u.has_failed ? 0 : here;
}

typedef void (*content_cb)(void *arg, uint64_t size, const uint8_t *root);

/* Visit the contents of `v`, or at least those that its successor lacks, which
 * a patch lists. A chain of patches ends at a version that is held or stored
 * whole. `near` may be NULL. */
static void visit_contents(struct profiledb *db, const struct version *v,
                           const struct manifest *near, content_cb visit,
                           void *arg)
{
    struct manifest *m = NULL;
    struct unpack u;
    uint8_t *value = read_row(db, key_of(BODY, &v->listing, v->hash), &u);
    size_t length;

    if (v->form != VERSION_PATCH ||
        (near != NULL && is_hash(v->hash, near->hash))) {
        (void)versions_load(db, &v->listing, v->hash, near, &m, NULL);
    }
    for (size_t i = 0; m != NULL && i < m->file_count; i++) {
        visit(arg, m->files[i].size, m->files[i].root);
    }
    (void)unpack_bytes(&u, &length);
    while (v->form == VERSION_PATCH && u.left > 0 && !u.has_failed) {
        const bool is_own = unpack_number(&u) != 0;
        const uint64_t size = unpack_number(&u);
        const uint8_t *root = unpack_bytes(&u, &length);

        if (is_own && length == VERSIONFILES_SHORT_ROOT) {
            visit(arg, size, root);
        }
    }
    manifest_free(m);
    free(value);
}

static void collect_content(void *set, uint64_t size, const uint8_t *root)
{
    (void)map_put(set, &size, sizeof size, set);
    (void)map_put(set, root, VERSIONFILES_SHORT_ROOT, set);
}

static void collect_expired(void *set, const struct profiledb_row *row)
{
    struct unpack u = {row->value, row->size, false};

    if (!row->is_damaged && row->key_size == PREFIX + VERSIONFILES_SHORT_ROOT) {
        collect_content(set, unpack_number(&u), row->key + PREFIX);
    }
}

void versions_collect_contents(struct profiledb *db, const struct listing *item,
                               const struct manifest *near, struct map *set)
{
    const struct versions list = versions_list(db, item);

    for (const struct version *v = list.all; v < list.all + list.count; v++) {
        visit_contents(db, v, near, collect_content, set);
    }
    free(list.all);
    /* Last, since a version may expire meanwhile. */
    (void)profiledb_each(db, PROFILEDB_COPIES,
                         key_of(EXPIRED, item, near->hash).bytes, PREFIX,
                         collect_expired, set);
}

static uint32_t count_by_manifest(struct profiledb *db, struct version *v,
                                  const struct manifest *near,
                                  struct versionfiles *files)
{
    struct manifest *m;
    uint32_t here = 0;

    (void)versions_load(db, &v->listing, v->hash, near, &m, NULL);
    for (size_t i = 0; m != NULL && i < m->file_count; i++) {
        here += m->files[i].size > 0 &&
                versionfiles_has(files, m->files[i].root, m->files[i].size);
    }
    manifest_free(m);
    v->has_own_here = here > 0;
    return here;
}

void versions_count_here(struct profiledb *db, struct versions list,
                         const struct manifest *near,
                         struct versionfiles *files)
{
    struct map *counted = map_new();

    for (size_t i = 0; i < list.count && !disk_is_ending(); i++) {
        struct version *v = &list.all[i];
        const struct version *next =
            map_get(counted, v->successor, MANIFEST_HASH);

        v->here = v->form == VERSION_PATCH && next != NULL
                      ? count_by_patch(db, v, next->here, files)
                      : count_by_manifest(db, v, near, files);
        (void)map_put(counted, v->hash, MANIFEST_HASH, v);
    }
    map_free(counted, NULL);
}

/* ---- Expiry ------------------------------------------------------------- */

bool versions_is_old(const struct version *v)
{
    return trash_is_expired(v->touched_ms + GRACE_MS);
}

static bool is_way_back(struct profiledb *db, const struct version *v)
{
    struct masschange_row row;

    masschange_store_load(db, &v->listing, &row);
    return (row.is_open || !trash_is_expired(row.released * 1000)) &&
           is_hash(row.held.hash, v->hash);
}

static void drop(struct profiledb_batch *batch, struct version_key key)
{
    profiledb_batch_delete(batch, PROFILEDB_COPIES, key.bytes, KEY);
}

struct expired_contents {
    struct profiledb_batch *batch;
    struct version_key key; /* of the kind EXPIRED */
};

static void put_expired(void *contents, uint64_t size, const uint8_t *root)
{
    struct expired_contents *x = contents;
    struct buf value;

    buf_init(&value, PACK_MAX);
    pack_number(&value, size);
    memcpy(x->key.bytes + PREFIX, root, VERSIONFILES_SHORT_ROOT);
    profiledb_batch_put(x->batch, PROFILEDB_COPIES, x->key.bytes,
                        PREFIX + VERSIONFILES_SHORT_ROOT, buf_head(&value),
                        buf_length(&value));
    buf_close(&value);
}

/* Whether one of the versions is in a downloaded folder, to which the user can
 * add files (additions.h). */
static bool may_have_additions(struct profiledb *db, struct versions list)
{
    for (const struct version *v = list.all; v < list.all + list.count; v++) {
        struct index_key key;
        struct item_record *r = NULL;
        bool is_own_or_file;

        if (!is_held(db, &v->listing, v->hash)) {
            continue;
        }
        is_own_or_file = find_row(db, &v->listing, v->hash, &key) &&
                         item_load(db, key, &r, NULL) == 0 &&
                         (r->is_original || !r->manifest->is_directory);
        item_record_free(r);
        return !is_own_or_file;
    }
    return false;
}

/* Expire from the oldest version on, since a patch needs its successor. A held
 * version keeps its entry, for the counts in it. An archive keeps its versions,
 * up to ARCHIVE_VERSIONS, until its last copy is removed. The contents of a
 * download's versions are remembered for as long. */
static void expire_item(struct profiledb *db, const uint8_t prefix[PREFIX])
{
    struct profiledb_batch *batch = profiledb_batch_new();
    struct map *needed = map_new();
    struct versions list = {0};
    struct expired_contents expired = {batch, {{EXPIRED}}};
    size_t spared = 0;
    bool keeps_contents;

    pthread_mutex_lock(&writing);
    read_entries(db, prefix, &list);
    memcpy(expired.key.bytes + 1, prefix + 1, PREFIX - 1);
    keeps_contents = may_have_additions(db, list);
    if (!keeps_contents) {
        profiledb_delete_prefix(db, PROFILEDB_COPIES, expired.key.bytes,
                                PREFIX);
    }
    if (!trash_is_expired(kept_archive_end_ms(db, prefix + 1))) {
        for (size_t i = 0; i < list.count && spared == 0; i++) {
            spared = is_held(db, &list.all[i].listing, list.all[i].hash)
                         ? ARCHIVE_VERSIONS
                         : 0;
        }
    }
    for (size_t i = list.count; i-- > 0;) {
        const struct version *v = &list.all[i];

        if (is_held(db, &v->listing, v->hash)) {
            continue;
        }
        if (i >= spared && versions_is_old(v) &&
            map_get(needed, v->hash, MANIFEST_HASH) == NULL &&
            !is_way_back(db, v)) {
            if (keeps_contents) {
                visit_contents(db, v, NULL, put_expired, &expired);
            }
            drop(batch, key_of(ENTRY, &v->listing, v->hash));
            drop(batch, key_of(BODY, &v->listing, v->hash));
        } else {
            (void)map_put(needed, v->successor, MANIFEST_HASH, needed);
        }
    }
    profiledb_submit(db, batch);
    pthread_mutex_unlock(&writing);
    map_free(needed, NULL);
    free(list.all);
}

struct version_expiry {
    struct profiledb *db;
    struct map *done; /* prefixes */
};

static void expire_row(void *expiry, const struct profiledb_row *row)
{
    struct version_expiry *x = expiry;
    struct version v;

    if (row->key_size == KEY && !disk_is_ending() &&
        versionrow_unpack(row->value, row->size, &v) && versions_is_old(&v) &&
        !find_row(x->db, &v.listing, v.hash, &(struct index_key){0}) &&
        map_put(x->done, row->key, PREFIX, x) == NULL) {
        expire_item(x->db, row->key);
    }
}

bool versions_exist(struct profiledb *db)
{
    return profiledb_get(db, PROFILEDB_META, any_key, strlen(any_key), NULL,
                         NULL) != P2P_ENOENT;
}

void versions_expire(struct profiledb *db)
{
    const uint8_t kind = ENTRY;

    if (versions_exist(db)) {
        struct version_expiry x = {db, map_new()};

        (void)trash_clock_stamp(db);
        (void)profiledb_each(db, PROFILEDB_COPIES, &kind, 1, expire_row, &x);
        map_free(x.done, NULL);
        masschange_store_expire(db, trash_clock_agreed() - GRACE_MS / 1000,
                                trash_period());
    }
}
