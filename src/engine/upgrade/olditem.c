/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/olditem.h"

#include <endian.h>
#include <errno.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "crypto/sha256.h"
#include "engine/local/disk/layout.h"
#include "engine/local/disk/staging.h"
#include "engine/local/index/index.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/store/hasher.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/store/journal.h"
#include "engine/local/store/place.h"
#include "engine/local/store/storage_stamp.h"
#include "engine/peers/member/introduce.h"
#include "engine/peers/swarm/peercache.h"
#include "engine/upgrade/oldkeys.h"
#include "engine/upgrade/oldselections.h"
#include "trust/lines.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/conf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* stamps: magic[8] count[8] {size mtime inode device}[count] good[] and the
 * SHA-256 of all that; `good` is left out when all pieces fit. */
enum {
    STAMP = 32,
    STAMPS_HEADER = 16,
    STAMPS_MAX = STAMPS_HEADER + MANIFEST_FILES_MAX * STAMP +
                 MANIFEST_PIECES_MAX / 8 + SHA256_SIZE,
    TEXT_MAX = 16 << 20,
};
#define STAMPS_MAGIC "p2pstmp" /* and 2; before 0.1 it was 1 */
#define NO_LAYERS "de"         /* of an item of small files; it took no file */

static const char *const wish_words[] = {
    "run",
    "paused",
    "stopped",
};
enum { WISHES = sizeof wish_words / sizeof wish_words[0] };

/* ---- The record --------------------------------------------------------- */

static uint64_t get64(const uint8_t *from)
{
    uint64_t value;

    memcpy(&value, from, sizeof value);
    return le64toh(value);
}

static int read_part(const char *directory, const char *name, size_t max,
                     uint8_t **data, size_t *size, struct err *e)
{
    char *path = mem_printf("%s/%s", directory, name);
    int rv = fd_read_file(path, max, data, size);

    if (rv < 0) {
        (void)err_set(e, rv, "%s: %s", name, _(err_file_text(rv)));
    }
    free(path);
    return rv;
}

static int read_manifest(const char *directory, struct item_record *r,
                         struct err *e)
{
    uint8_t *info = NULL;
    uint8_t *layers = NULL;
    size_t info_size = 0;
    size_t layers_size = 0;
    int rv =
        read_part(directory, "info", MANIFEST_INFO_MAX, &info, &info_size, e);

    if (rv == 0) {
        rv = read_part(directory, "layers", MANIFEST_LAYERS_MAX, &layers,
                       &layers_size, e);
        if (rv == P2P_ENOENT) {
            layers_size = strlen(NO_LAYERS);
            layers = mem_dup(NO_LAYERS, layers_size);
            rv = 0;
        }
    }
    if (rv == 0) {
        rv = manifest_parse(info, info_size, layers, layers_size,
                            &engine_hasher, &r->manifest, e);
    }
    free(layers);
    free(info);
    return rv;
}

/* The value of a key that must be there, copied. */
static int get_text(const struct conf *c, const char *key, char **out,
                    struct err *e)
{
    const char *value = conf_get(c, key);

    if (value == NULL || *value == '\0') {
        return err_set(e, P2P_EINVAL, "%s: \"%s\" is missing", conf_path(c),
                       key);
    }
    *out = mem_strdup(value);
    return 0;
}

static int get_wish(const struct conf *c, bool *is_paused, struct err *e)
{
    const char *value = conf_get(c, "wish");
    int i;

    for (i = 0; value != NULL && i < WISHES; i++) {
        if (strcmp(value, wish_words[i]) == 0) {
            *is_paused = i > 0;
            return 0;
        }
    }
    return err_set(e, P2P_EINVAL, "%s: \"wish\" is not understood",
                   conf_path(c));
}

static bool is_yes(const struct conf *c, const char *key)
{
    const char *value = conf_get(c, key);

    return value != NULL && strcmp(value, "yes") == 0;
}

static void copy_text(const struct conf *c, const char *key, char *out,
                      size_t size)
{
    const char *value = conf_get(c, key);

    snprintf(out, size, "%s", value != NULL ? value : "");
}

static uint64_t get_number(const struct conf *c, const char *key, uint64_t max)
{
    const char *value = conf_get(c, key);
    uint64_t number;

    return value != NULL && lines_number(value, max, &number) ? number : 0;
}

/* The manifest has the rest. Without a listing it belongs to no group. */
static void read_listing(const struct conf *c, struct item_record *r)
{
    struct listing *l = &r->listing;

    copy_text(c, "group_id", l->group, sizeof l->group);
    copy_text(c, "by", l->by, sizeof l->by);
    copy_text(c, "signer", l->signer, sizeof l->signer);
    copy_text(c, "signature", l->signature, sizeof l->signature);
    copy_text(c, "publisher", r->publisher, sizeof r->publisher);
    l->serial = get_number(c, "serial", INT64_MAX);
    l->entries = (uint32_t)get_number(c, "entries", UINT32_MAX);
    r->is_withdrawn = is_yes(c, "withdrawn");
    r->rank = (uint32_t)get_number(c, "rank", INT32_MAX);
}

static int check_record(const struct item_record *r, const char *path,
                        struct err *e)
{
    if (r->directory[0] != '/') {
        return err_set(e, P2P_EINVAL, "%s: the directory is not absolute",
                       path);
    }
    if (!layout_is_name(r->file_name)) {
        return err_set(e, P2P_EINVAL, "%s: the file name is not safe", path);
    }
    return 0;
}

static int read_record(const char *directory, struct item_record *r,
                       struct err *e)
{
    char *path = mem_printf("%s/item", directory);
    struct conf *c = NULL;
    int rv = conf_load_stored(path, &c, e);

    if (rv < 0) {
        goto out;
    }
    rv = get_text(c, "group", &r->group, e);
    rv = rv == 0 ? get_text(c, "name", &r->name, e) : rv;
    rv = rv == 0 ? get_text(c, "directory", &r->directory, e) : rv;
    rv = rv == 0 ? get_text(c, "file_name", &r->file_name, e) : rv;
    rv = rv == 0 ? get_wish(c, &r->is_paused, e) : rv;
    rv = rv == 0 ? check_record(r, path, e) : rv;
    r->complete = is_yes(c, "complete");
    r->is_original = is_yes(c, "original");
    r->is_sequential = is_yes(c, "sequential");
    read_listing(c, r);

out:
    conf_free(c);
    free(path);
    return rv;
}

/* Which pieces fitted, at `at`; false when that is not to be understood. */
static bool read_good(const uint8_t *at, size_t size, struct item_record *r)
{
    if (size == 0) {
        return true;
    }
    r->good = bitfield_new(r->manifest->piece_count);
    if (bitfield_from_wire(r->good, at, size) == 0) {
        return true;
    }
    bitfield_free(r->good);
    r->good = NULL;
    return false;
}

static int read_choice(const char *directory, struct item_record *r,
                       struct err *e)
{
    uint8_t *bits = NULL;
    size_t size = 0;
    int rv = read_part(directory, "chosen", MANIFEST_FILES_MAX / 8 + 1, &bits,
                       &size, e);

    if (rv < 0) {
        return rv == P2P_ENOENT ? 0 : rv;
    }
    r->chosen = bitfield_new((uint32_t)r->manifest->file_count);
    oldselections_add_patterns(&r->filter, NULL);
    if (bitfield_from_wire(r->chosen, bits, size) < 0) {
        rv = err_set(e, P2P_EINVAL, _("%s is damaged"), "chosen");
    }
    free(bits);
    return rv;
}

/* Stamps of a complete item. Without good ones the files count as changed. */
static void read_stamps(const char *directory, struct item_record *r)
{
    size_t count = r->manifest->file_count;
    size_t least = STAMPS_HEADER + count * STAMP + SHA256_SIZE;
    uint8_t digest[SHA256_SIZE];
    uint8_t *data = NULL;
    size_t size = 0;
    size_t i;

    if (read_part(directory, "stamps", STAMPS_MAX, &data, &size, NULL) < 0) {
        return;
    }
    if (size >= least && memcmp(data, STAMPS_MAGIC, 7) == 0 &&
        get64(data + 8) == count) {
        sha256_digest(data, size - SHA256_SIZE, digest);
        if (memcmp(digest, data + size - SHA256_SIZE, SHA256_SIZE) == 0 &&
            read_good(data + STAMPS_HEADER + count * STAMP, size - least, r)) {
            r->stamps = mem_calloc(count, sizeof *r->stamps);
        }
    }
    for (i = 0; r->stamps != NULL && i < count; i++) {
        const uint8_t *at = data + STAMPS_HEADER + i * STAMP;

        r->stamps[i] = (struct storage_stamp){
            .size = get64(at),
            .mtime_ns = (int64_t)get64(at + 8),
            .inode = get64(at + 16),
            .device = get64(at + 24),
        };
    }
    free(data);
}

int olditem_read(const char *directory, const uint8_t hash[32],
                 struct item_record *r, struct err *e)
{
    int rv = read_record(directory, r, e);

    rv = rv == 0 ? read_manifest(directory, r, e) : rv;
    if (rv == 0 && memcmp(r->manifest->hash, hash, MANIFEST_HASH) != 0) {
        rv = err_set(e, P2P_EVERIFY, _("%s is damaged"), "info");
    }
    if (rv == 0 && r->manifest->is_directory) {
        rv = read_choice(directory, r, e);
    }
    if (rv == 0) {
        snprintf(r->listing.name, sizeof r->listing.name, "%s",
                 r->manifest->name);
        memcpy(r->copy, hash, sizeof r->copy); /* until oldkeys.c */
        hex_encode(hash, MANIFEST_HASH, r->listing.hash);
        r->listing.size = r->manifest->size;
        read_stamps(directory, r);
        r->complete |= r->chosen == NULL && r->stamps != NULL;
    }
    return rv;
}

/* ---- What was not synced, and may be missing ---------------------------- */

static void pack_count(struct buf *out, const json_t *value)
{
    json_int_t n = json_integer_value(value);

    pack_number(out, n > 0 ? (uint64_t)n : 0);
}

/* The layout is that of receipt.c. */
static void pack_receipt(struct buf *out, const json_t *old, uint32_t pieces)
{
    const json_t *givers = json_object_get(old, "givers");
    const char *hex = json_string_value(json_object_get(old, "from"));
    uint8_t *from = mem_alloc((size_t)pieces + 1);

    pack_count(out, json_object_get(old, "finished"));
    pack_count(out, json_object_get(old, "took_ms"));
    pack_count(out, json_object_get(old, "held"));
    pack_text(out, json_string_value(json_object_get(old, "holder")));
    pack_number(out, json_array_size(givers));
    for (size_t i = 0; i < json_array_size(givers); i++) {
        pack_text(out, json_string_value(
                           json_array_get(json_array_get(givers, i), 0)));
        pack_count(out, json_array_get(json_array_get(givers, i), 1));
    }
    pack_bytes(out, from,
               hex != NULL && hex_decode(hex, from, pieces) == 0 ? pieces : 0);
    pack_text(out, NULL); /* no report of what was left out */
    pack_number(out, 0);
    pack_number(out, 0);
    pack_number(out, 0);
    free(from);
}

static void import_receipt(struct profiledb *db, const char *directory,
                           const struct manifest *m)
{
    uint8_t *text = NULL;
    json_t *old =
        read_part(directory, "receipt", TEXT_MAX, &text, NULL, NULL) == 0
            ? json_loads((const char *)text, 0, NULL)
            : NULL;
    struct buf out;

    if (old != NULL) {
        buf_init(&out, PACK_MAX);
        pack_receipt(&out, old, m->piece_count);
        profiledb_put(db, PROFILEDB_RECEIPTS, m->hash, MANIFEST_HASH,
                      buf_head(&out), buf_length(&out));
        buf_close(&out);
    }
    json_decref(old);
    free(text);
}

/* The file names no member, so each address stands for one. */
static void import_peers(struct profiledb *db, const char *directory,
                         const char *group)
{
    struct peermsg_address address;
    uint8_t *text = NULL;

    (void)read_part(directory, "peers", TEXT_MAX, &text, NULL, NULL);
    for (char *rest = (char *)text; rest != NULL;) {
        const char *line = strsep(&rest, "\n");

        if (introduce_from_text(line, &address)) {
            peercache_note(db, group, line, line);
        }
    }
    free(text);
}

/* ---- Importing ---------------------------------------------------------- */

/* The texts of `out` point into the result; free(). NULL without a row. */
static uint8_t *load_row(struct profiledb *db, const uint8_t hash[32],
                         struct index_row *out)
{
    uint8_t *value = NULL;
    size_t size = 0;

    if (profiledb_get(db, PROFILEDB_ITEMS, hash, MANIFEST_HASH, &value, &size) <
            0 ||
        !indexrow_decode(hash, value, size, out)) {
        free(value);
        return NULL;
    }
    return value;
}

/* Release 0.1 did not see the rows, if it ran once more. */
static int check_place(struct profiledb *db, const struct item_record *r,
                       struct err *e)
{
    struct index_key key = item_key(r);
    struct index_row row;
    uint8_t *value;
    int rv = 0;

    item_copy_key(r, key.copy);
    value =
        load_row(db, item_find_version(db, &key) ? key.copy : key.hash, &row);
    if (value != NULL && !index_is_at(&row, r->directory, r->file_name)) {
        rv = err_set(e, P2P_EEXIST, _("the profile has it at %s/%s already"),
                     row.directory, row.file_name);
    }
    free(value);
    return rv;
}

static int64_t removal_time(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 ? (int64_t)status.st_mtim.tv_sec * 1000 +
                                          status.st_mtim.tv_nsec / 1000000
                                    : 0;
}

static bool is_aside(struct profiledb *db, const uint8_t hash[32],
                     int64_t since_ms)
{
    struct item_aside *all;
    size_t count = item_list_aside(db, &all);
    bool is_found = false;

    for (size_t i = 0; i < count && !is_found; i++) {
        is_found = all[i].since_ms == since_ms &&
                   memcmp(all[i].key.hash, hash, MANIFEST_HASH) == 0;
    }
    free(all);
    return is_found;
}

/* A bind mount has the device of its mount point, so for a file of a served
 * subdirectory ("sub--file"), which would be withdrawn, none is trusted. */
void olditem_infer_mount(struct profiledb *db, const struct item_record *r)
{
    place_infer(db, r->directory, r->file_name,
                r->stamps != NULL ? r->stamps->device : 0,
                r->is_original && strstr(r->name, "--") != NULL);
}

static int import(struct profiledb *db, const char *path,
                  const struct item_record *r, struct err *e)
{
    int rv = check_place(db, r, e);

    rv = rv == 0 ? item_save(db, r, e) : rv;
    if (rv == 0) {
        import_receipt(db, path, r->manifest);
        import_peers(db, path, r->group);
    }
    if (rv == 0 && r->complete && r->stamps == NULL) {
        log_warn("upgrade",
                 _("the record of %s in group %s is damaged, so its files are "
                   "verified again"),
                 r->name, r->group);
    }
    return rv;
}

int olditem_import(struct profiledb *db, const char *path,
                   const uint8_t hash[32], bool is_removed, struct err *e)
{
    int64_t since_ms = is_removed ? removal_time(path) : 0;
    struct item_record *r;
    struct err why = {0};
    int rv;

    if (is_removed && item_exists(db, oldkeys_key(hash)) &&
        is_aside(db, hash, since_ms)) {
        return 0; /* by an interrupted upgrade; the row is of a later copy */
    }
    r = mem_calloc(1, sizeof *r);
    rv = olditem_read(path, hash, r, &why);
    if (rv == 0 && !r->complete) {
        r->staging = staging_plain_name(r->file_name);
    }
    rv = rv == 0 ? import(db, path, r, &why) : rv;
    if (rv == 0 && is_removed) {
        item_put_aside(db, item_key(r), since_ms);
    } else if (rv == 0) {
        olditem_infer_mount(db, r);
    } else if (rv < 0 && r->name != NULL) {
        err_set(e, rv, _("%s in group %s: %s"), r->name, r->group, why.text);
    } else if (rv < 0) {
        err_set(e, rv, "%s", why.text);
    }
    item_record_free(r);
    return rv;
}

/* ---- The files ---------------------------------------------------------- */

static int move_file(const char *from, const char *to)
{
    char *parent = mem_strndup(to, (size_t)(strrchr(to, '/') - to));
    int rv = access(from, F_OK) == 0 ? fd_make_dirs(parent) : P2P_ENOENT;

    if (rv == 0 && rename(from, to) < 0 && errno != ENOTEMPTY &&
        errno != EEXIST) {
        rv = err_from_errno(errno);
    }
    free(parent);
    return rv == P2P_ENOENT ? 0 : rv;
}

int olditem_move_files(struct profiledb *db, const char *path,
                       const uint8_t hash[32], bool is_removed)
{
    static const char *const names[] = {"journal", "leaves", "data"};
    struct index_row row;
    uint8_t *value = is_removed ? NULL : load_row(db, hash, &row);
    size_t count = is_removed                                             ? 3
                   : value != NULL && row.piece_count <= JOURNAL_NEEDLESS ? 0
                                                                          : 2;
    int rv = 0;

    for (size_t i = 0; i < count && rv == 0; i++) {
        char *from = mem_printf("%s/%s", path, names[i]);
        char *to = (is_removed ? item_aside_file : item_file)(profiledb_dir(db),
                                                              hash, names[i]);

        rv = move_file(from, to);
        free(to);
        free(from);
    }
    free(value);
    return rv;
}

void olditem_delete(const char *path)
{
    static const char *const names[] = {"item",   "info",    "stamps",
                                        "leaves", "receipt", "peers",
                                        "layers", "journal", "chosen"};
    static const char *const endings[] = {"", ".new"};

    for (size_t n = 0; n < 2; n++) {
        for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
            char *file = mem_printf("%s/%s%s", path, names[i], endings[n]);

            (void)unlink(file);
            free(file);
        }
        if (rmdir(path) == 0) {
            return;
        }
    }
}
