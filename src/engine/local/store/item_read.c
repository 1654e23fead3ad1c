/* SPDX-License-Identifier: MIT */
/* item_read: loads a record from its stored parts, checks them, and repairs
 * damaged ones where it can. Declared in item.h. */
#include "config.h"

#include "engine/local/store/item.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/layout.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/hasher.h"
#include "engine/local/store/item_internal.h"
#include "engine/local/store/itemrow.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/storage_stamp.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* item_get() for a part that every item has. If it is missing, damage elsewhere
 * in the database may hide it, so check the file and read again. */
static int get_needed(const struct stored *s, enum item_part part,
                      uint8_t **value, size_t *size)
{
    int rv = item_get(s, part, value, size);

    if (rv == P2P_ENOENT && s->shelf == SHELF_ROWS &&
        item_exists(s->db, s->key) && profiledb_check(s->db)) {
        rv = item_get(s, part, value, size);
    }
    return rv;
}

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
    r->role = (enum index_role)row->role;
    r->is_paused = row->is_paused;
    r->is_original = row->is_original;
    r->is_adopted = row->is_adopted;
    r->is_shared = row->is_shared;
    r->is_sequential = row->is_sequential;
    r->lacks_consent = row->lacks_consent;
    r->rank = row->rank;
}

static int read_details(const struct stored *s, struct item_record *r,
                        unsigned *flags)
{
    struct listing *l = &r->listing;
    struct unpack u = {0};
    struct index_row row;
    uint8_t *value;
    int rv = get_needed(s, DETAILS, &value, &u.left);

    u.at = value;
    if (rv == 0 && item_unpack_row(&u, s->key.copy, &row) &&
        memcmp(row.hash, s->key.hash, INDEX_HASH) == 0) {
        take_row(r, &row);
        *flags = (unsigned)unpack_number(&u);
        l->entries = (uint32_t)unpack_number(&u);
        copy_text(l->signer, sizeof l->signer, unpack_text(&u));
        copy_text(l->signature, sizeof l->signature, unpack_text(&u));
        if ((*flags & HAS_STAGING) != 0) {
            r->staging = mem_strdup(unpack_text(&u));
            r->mode = (enum item_mode)unpack_number(&u);
        }
        if ((*flags & HAS_SELECTION) != 0) {
            selection_clear(&r->filter);
            r->filter = selection_parse(unpack_text(&u));
        }
    } else if (rv == 0) {
        rv = P2P_EVERIFY;
    }
    free(value);
    return rv;
}

static void read_wish(const struct stored *s, struct item_record *r)
{
    struct index_row row;
    uint8_t *value = item_get_row(s, &row);

    if (value != NULL) {
        r->role = (enum index_role)row.role;
        r->is_paused = row.is_paused;
        r->is_retired = row.is_retired;
    }
    free(value);
}

/* Fall back on the index row when the details are unreadable. The row lacks the
 * listing's signature, which comes back with the group's file list or is made
 * anew. */
static int read_row_instead(const struct stored *s, struct item_record *r,
                            unsigned *flags)
{
    struct index_row row;
    uint8_t *value;
    size_t size;
    int rv = item_get(s, ROW, &value, &size);

    if (rv == 0 && indexrow_decode(s->key.copy, value, size, &row)) {
        take_row(r, &row);
        *flags = (row.state != INDEX_INCOMPLETE ? IS_COMPLETE : 0U) |
                 (row.is_partial ? HAS_CHOICE : 0U);
        if (row.is_partial) { /* its words are lost, so it must not grow */
            selection_add(&r->filter, SELECT_GET, SELECT_NOTHING);
        }
    } else if (rv == 0) {
        rv = P2P_EVERIFY;
    }
    free(value);
    return rv;
}

/* Append the group's certificate, which is stored separately, and the info
 * bytes that follow it. */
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
         memcmp((*out)->hash, s->key.hash, MANIFEST_HASH) != 0)) {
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
    int rv = item_get(s, NAMES, &value, &size);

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
    int rv = item_get(s, part, &value, &u.left);

    u.at = value;
    *out = unpack_bits(&u, count);
    free(value);
    return rv == 0 && u.has_failed ? P2P_EVERIFY : rv;
}

/* Returns false if the stamps are damaged. Without stamps the files are hashed
 * again. */
static bool read_stamps(const struct stored *s, struct item_record *r)
{
    size_t count = r->manifest->file_count;
    struct unpack u = {0};
    uint8_t *value;
    int rv = item_get(s, STAMPS, &value, &u.left);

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

/* Returns false if the choice of files is damaged. A complete copy then chooses
 * the files that have a stamp. If none has, or the copy is incomplete, all
 * files are chosen and it becomes a paused download. */
static bool read_choice(const struct stored *s, struct item_record *r,
                        bool is_needed)
{
    uint32_t count = (uint32_t)r->manifest->file_count;
    int rv = read_bits(s, CHOSEN, count, &r->chosen);

    if (rv == 0 || (rv == P2P_ENOENT && !is_needed)) {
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
        r->is_paused = true;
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

/* Store the record again, replacing its damaged parts, and tell the user. */
static void heal(const struct stored *from, const struct item_record *r)
{
    struct stored s = item_writing(from->db, from->key);
    struct index_row row, old;
    uint8_t *value = item_get_row(from, &old);

    itemrow_of(r, &row);
    row.wish = value != NULL ? old.wish : INDEX_THIS_VERSION;
    row.is_retired = r->is_retired;
    free(value);
    item_drop(&s, STAMPS);
    item_put_record(&s, r, &row, true);
    if (!r->complete && r->is_paused) { /* read_choice() may have paused it */
        item_put_row(&s, &row);
    }
    (void)item_commit(&s);
    report_restored(s.db, r->name, r->group);
}

static int refuse(const struct stored *s, const struct item_record *r, int rv,
                  struct err *e)
{
    if (rv == P2P_EIO) {
        return err_set(e, rv, _("cannot read %s/profile.db"),
                       profiledb_dir(s->db));
    }
    if (r->name == NULL || rv == P2P_EAGAIN) {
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
    memcpy(r->copy, s.key.copy, sizeof r->copy);
    is_whole = read_details(&s, r, &flags) == 0;
    rv = is_whole ? 0 : read_row_instead(&s, r, &flags);
    r->manifest = known != NULL ? manifest_ref(known) : NULL;
    rv = rv == 0 && known == NULL ? read_manifest(&s, r) : rv;
    rv = rv == 0 ? read_names(&s, r, (flags & HAS_NAMES) != 0) : rv;
    if (rv == 0) {
        copy_text(r->listing.name, sizeof r->listing.name, r->manifest->name);
        read_wish(&s, r);
        r->complete = (flags & IS_COMPLETE) != 0;
        is_whole &= read_stamps(&s, r);
        is_whole &= (!r->manifest->is_directory && (flags & HAS_CHOICE) == 0) ||
                    read_choice(&s, r, (flags & HAS_CHOICE) != 0);
    }
    /* Checked last, because the copy may have been updated during the reads. */
    if (s.shelf == SHELF_ROWS && item_has_other_version(&s)) {
        rv = P2P_EAGAIN;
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

int item_load(struct profiledb *db, struct index_key key,
              struct item_record **out, struct err *e)
{
    return item_get_all(item_reading(db, key), NULL, out, e);
}

struct item_record *item_load_at(struct profiledb *db,
                                 const uint8_t copy[INDEX_HASH],
                                 const struct manifest *known)
{
    struct item_record *r = NULL;
    struct index_key key = {0};
    struct index_row row;
    struct stored s;
    uint8_t *value;
    int rv = P2P_EAGAIN;

    memcpy(key.copy, copy, INDEX_HASH);
    s = item_reading(db, key);
    while (rv == P2P_EAGAIN && (value = item_get_row(&s, &row)) != NULL) {
        const bool is_known =
            known != NULL && memcmp(known->hash, row.hash, INDEX_HASH) == 0;

        rv = item_load_with(db, row.key, is_known ? known : NULL, &r, NULL);
        free(value);
    }
    return r;
}

int item_load_with(struct profiledb *db, struct index_key key,
                   const struct manifest *m, struct item_record **out,
                   struct err *e)
{
    return item_get_all(item_reading(db, key), m, out, e);
}

int item_load_info(struct profiledb *db, struct index_key key, uint8_t **memory,
                   const uint8_t **info, size_t *size)
{
    const struct stored s = item_reading(db, key);
    struct unpack u = {0};
    int rv = item_get(&s, MANIFEST, memory, &u.left);

    if (rv < 0) {
        return rv;
    }
    u.at = *memory;
    *info = unpack_bytes(&u, size);
    return item_has_other_version(&s) ? P2P_EAGAIN : 0;
}

int item_load_choice(struct profiledb *db, struct index_key key, size_t files,
                     struct bitfield **out)
{
    const struct stored s = item_reading(db, key);

    return read_bits(&s, CHOSEN, files, out);
}

int item_load_selection(struct profiledb *db, struct index_key key,
                        struct file_selection **out)
{
    struct item_record *r = mem_calloc(1, sizeof *r);
    const struct stored s = item_reading(db, key);
    const int rv = read_details(&s, r, &(unsigned){0});

    *out = r->filter;
    r->filter = NULL;
    item_record_free(r);
    return rv;
}

int item_load_listing(struct profiledb *db, struct index_key key,
                      struct listing *out)
{
    struct item_record *r = mem_calloc(1, sizeof *r);
    const struct stored s = item_reading(db, key);
    unsigned flags;
    int rv = read_details(&s, r, &flags);

    *out = r->listing;
    item_record_free(r);
    return rv;
}

bool item_is_unwanted(struct profiledb *db, struct index_key key)
{
    const struct stored s = item_reading(db, key);
    struct index_row row;
    uint8_t *value = item_get_row(&s, &row);
    const bool is_unwanted = value != NULL && row.wish == INDEX_NOT_WANTED;

    free(value);
    return is_unwanted;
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
        !item_unpack_row(&u, details->key, &row) ||
        item_has_part(&(struct stored){.db = w->db, .key = row.key}, ROW)) {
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
        profiledb_report(
            db,
            _("Damaged records that could not be restored: %zu. Share or "
              "download again, at its old path, whatever is no longer listed"),
            w.damaged - w.restored);
    }
    return rv < 0 ? err_set(e, rv, _("cannot read %s/profile.db"),
                            profiledb_dir(db))
                  : 0;
}
