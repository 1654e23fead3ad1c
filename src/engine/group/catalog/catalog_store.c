/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/catalog/catalog_store.h"

#include <endian.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/index/profiledb.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* A head has the key "h" and group_key(). A file has "f", 15 bytes of the
 * SHA-256 of that key, and its number, big-endian: so a page of the list
 * changes few pages of the database. Numbers in values are little-endian. */
enum {
    PREFIX = CATALOG_STORE_PREFIX,
    FILE_KEY = PREFIX + sizeof(uint64_t),
    TIME_STEP_S = 60, /* by which the stored time may lag */
};

struct stored_head {
    uint64_t revision, time, count;
    char pin[CARD_HASH_SIZE - 1];
};

/* Followed by `by`, signer, name, signature and, if the file has one, its path,
 * each with its NUL. */
struct stored_file {
    uint64_t size, serial, time;
    uint32_t entries, seeders, leechers, piece_count, piece_length, files;
    uint32_t added;
    uint16_t online, off, recent;
    uint8_t check, is_directory, is_version, hash[SHA256_SIZE];
} __attribute__((packed));

struct catalog_store {
    struct profiledb *db;
    char *head_key;
    uint8_t key[FILE_KEY];
    struct stored_head head; /* as it is stored; all zero: none */
    bool is_damaged;
    struct catalog *loading;
};

static void make_prefix(const char *head_key, uint8_t key[PREFIX])
{
    uint8_t digest[SHA256_SIZE];

    sha256_digest(head_key, strlen(head_key), digest);
    key[0] = 'f';
    memcpy(key + 1, digest, PREFIX - 1);
}

void catalog_store_prefix(const char *group_key, uint8_t out[PREFIX])
{
    char *head_key = mem_printf("h%s", group_key);

    make_prefix(head_key, out);
    free(head_key);
}

static void erase(struct profiledb *db, const char *head_key)
{
    uint8_t key[FILE_KEY];

    make_prefix(head_key, key);
    profiledb_delete_prefix(db, PROFILEDB_CATALOGS, key, PREFIX);
    profiledb_delete(db, PROFILEDB_CATALOGS, head_key, strlen(head_key));
}

/* ---- Reading ------------------------------------------------------------ */

static bool take_text(const uint8_t **at, const uint8_t *end, char *out,
                      size_t room)
{
    const uint8_t *nul = memchr(*at, '\0', (size_t)(end - *at));

    if (nul == NULL || (size_t)(nul - *at) >= room) {
        return false;
    }
    memcpy(out, *at, (size_t)(nul - *at) + 1);
    *at = nul + 1;
    return true;
}

static bool take_path(const uint8_t *at, const uint8_t *end, const char **out)
{
    const size_t size = (size_t)(end - at);

    *out = size > 0 ? (const char *)at : NULL;
    return size == 0 || (size > 1 && size - 1 <= MANIFEST_PATH_MAX &&
                         strnlen(*out, size) == size - 1);
}

bool catalog_store_decode(const uint8_t *value, size_t size,
                          struct catalog_row *out)
{
    struct listing *l = &out->file.listing;
    const uint8_t *end = value + size;
    struct stored_file f;

    if (size < sizeof f) {
        return false;
    }
    memcpy(&f, value, sizeof f);
    value += sizeof f;
    hex_encode(f.hash, sizeof f.hash, l->hash);
    l->size = le64toh(f.size);
    l->serial = le64toh(f.serial);
    l->entries = le32toh(f.entries);
    out->time = (int64_t)le64toh(f.time);
    out->seeders = le32toh(f.seeders);
    out->leechers = le32toh(f.leechers);
    out->added = le32toh(f.added);
    out->is_version = f.is_version != 0;
    out->copies = (struct catalog_copies){le16toh(f.online), le16toh(f.off),
                                          le16toh(f.recent)};
    out->file.piece_count = le32toh(f.piece_count);
    out->file.piece_length = le32toh(f.piece_length);
    out->file.files = le32toh(f.files);
    out->file.is_directory = f.is_directory != 0;
    out->check = f.check == CATALOG_SIGNED || f.check == CATALOG_FORGED
                     ? (enum catalog_check)f.check
                     : CATALOG_UNCHECKED;
    return take_text(&value, end, l->by, sizeof l->by) &&
           take_text(&value, end, l->signer, sizeof l->signer) &&
           take_text(&value, end, l->name, sizeof l->name) &&
           take_text(&value, end, l->signature, sizeof l->signature) &&
           take_path(value, end, &out->file.path);
}

static void load_file(void *arg, const struct profiledb_row *stored)
{
    struct catalog_store *s = arg;
    struct catalog_row row;

    if (s->is_damaged || stored->is_damaged || stored->key_size != FILE_KEY ||
        !catalog_store_decode(stored->value, stored->size, &row)) {
        s->is_damaged = true;
        return;
    }
    memcpy(&row.number, stored->key + PREFIX, sizeof row.number);
    row.number = be64toh(row.number);
    s->is_damaged = !catalog_restore(s->loading, &row);
}

uint64_t catalog_store_count(const struct catalog_store *s)
{
    return le64toh(s->head.count);
}

bool catalog_store_load(struct catalog_store *s, struct catalog *k)
{
    s->loading = k;
    catalog_reserve(k, catalog_store_count(s));
    if (profiledb_each(s->db, PROFILEDB_CATALOGS, s->key, PREFIX, load_file,
                       s) == 0 &&
        !s->is_damaged && catalog_totals(k)->files == catalog_store_count(s)) {
        return true;
    }
    erase(s->db, s->head_key);
    s->head = (struct stored_head){.count = 0};
    s->is_damaged = false;
    return false;
}

struct catalog_store *catalog_store_open(struct profiledb *db,
                                         const char *group_key,
                                         struct catalog_head *head)
{
    struct catalog_store *s = mem_calloc(1, sizeof *s);
    uint8_t *value = NULL;
    size_t size = 0;
    int rv;

    s->db = db;
    s->head_key = mem_printf("h%s", group_key);
    make_prefix(s->head_key, s->key);
    rv = profiledb_get(db, PROFILEDB_CATALOGS, s->head_key, strlen(s->head_key),
                       &value, &size);
    *head = (struct catalog_head){.revision = -1};
    if (rv == 0 && size == sizeof s->head) {
        memcpy(&s->head, value, size);
        memcpy(head->pin, s->head.pin, sizeof s->head.pin);
        head->revision = (int64_t)le64toh(s->head.revision);
        head->time = (int64_t)le64toh(s->head.time);
    } else {
        s->is_damaged = rv != P2P_ENOENT;
    }
    free(value);
    return s;
}

void catalog_store_free(struct catalog_store *s)
{
    if (s != NULL) {
        free(s->head_key);
        free(s);
    }
}

/* ---- Writing ------------------------------------------------------------ */

static void put_file(struct catalog_store *s, struct profiledb_batch *b,
                     const struct catalog_file *f)
{
    const struct listing l = catalog_listing(f);
    struct stored_file fixed = {htole64(f->size),
                                htole64(f->serial),
                                htole64((uint64_t)f->time),
                                htole32(f->entries),
                                htole32(f->seeders),
                                htole32(f->leechers),
                                htole32(f->piece_count),
                                htole32(f->piece_length),
                                htole32(f->files),
                                htole32(f->added),
                                htole16(f->copies.online),
                                htole16(f->copies.off),
                                htole16(f->copies.recent),
                                f->check,
                                f->is_directory,
                                f->is_version,
                                {0}};
    char value[sizeof fixed + sizeof l + MANIFEST_PATH_MAX + 1];
    char *end = value + sizeof fixed;

    (void)hex_decode(f->hash, fixed.hash, sizeof fixed.hash);
    memcpy(value, &fixed, sizeof fixed);
    end = stpcpy(end, l.by) + 1;
    end = stpcpy(end, l.signer) + 1;
    end = stpcpy(end, l.name) + 1;
    end = stpcpy(end, l.signature) + 1;
    if (f->path != NULL) {
        end = stpcpy(end, f->path) + 1;
    }
    profiledb_batch_put(b, PROFILEDB_CATALOGS, s->key, FILE_KEY, value,
                        (size_t)(end - value));
}

static bool put_changes(struct catalog_store *s, struct profiledb_batch *b,
                        struct catalog *k)
{
    const struct catalog_file *f;
    bool has_any = false;

    while ((f = catalog_next_changed(k, CATALOG_FOR_STORE)) != NULL) {
        const uint64_t number = htobe64(f->number);

        if (f->is_nearby) {
            continue;
        }
        has_any = true;
        memcpy(s->key + PREFIX, &number, sizeof number);
        if (f->is_dropped) {
            profiledb_batch_delete(b, PROFILEDB_CATALOGS, s->key, FILE_KEY);
        } else {
            put_file(s, b, f);
        }
    }
    return has_any;
}

static bool is_worth_a_commit(const struct stored_head *before,
                              const struct stored_head *now)
{
    return (now->time != 0 || before->time != 0) &&
           (now->revision != before->revision ||
            le64toh(now->time) - le64toh(before->time) >= TIME_STEP_S ||
            memcmp(now->pin, before->pin, sizeof now->pin) != 0);
}

void catalog_store_save(struct catalog_store *s, struct catalog *k,
                        const struct catalog_head *head)
{
    const struct catalog_totals *t = catalog_totals(k);
    struct stored_head now = {.revision = htole64((uint64_t)head->revision),
                              .time = htole64((uint64_t)head->time),
                              .count = htole64(t->files - t->nearby)};
    struct profiledb_batch *b = profiledb_batch_new();

    memcpy(now.pin, head->pin, strnlen(head->pin, sizeof now.pin));
    if (put_changes(s, b, k) || is_worth_a_commit(&s->head, &now)) {
        s->head = now;
        profiledb_batch_put(b, PROFILEDB_CATALOGS, s->head_key,
                            strlen(s->head_key), &now, sizeof now);
        profiledb_submit(s->db, b);
    } else {
        profiledb_batch_free(b);
    }
}

static void expire_head(void *db, const struct profiledb_row *row)
{
    struct stored_head head;

    if (!row->is_damaged && row->size == sizeof head) {
        memcpy(&head, row->value, sizeof head);
        head.revision = UINT64_MAX;
        profiledb_put(db, PROFILEDB_CATALOGS, row->key, row->key_size, &head,
                      sizeof head);
    }
}

int catalog_store_expire_all(struct profiledb *db)
{
    return profiledb_each(db, PROFILEDB_CATALOGS, "h", 1, expire_head, db);
}

struct pruning {
    struct profiledb *db;
    bool (*is_kept)(void *arg, const char *group);
    void *arg;
};

static void prune_one(void *arg, const struct profiledb_row *head)
{
    const struct pruning *p = arg;
    const char *key = (const char *)head->key, *slash = strchr(key, '/');

    if (slash != NULL && !p->is_kept(p->arg, slash + 1)) {
        erase(p->db, key);
    }
}

void catalog_store_prune(struct profiledb *db, const char *user,
                         bool (*is_kept)(void *arg, const char *group),
                         void *arg)
{
    char *prefix = mem_printf("h%s/", user);

    (void)profiledb_each(db, PROFILEDB_CATALOGS, prefix, strlen(prefix),
                         prune_one, &(struct pruning){db, is_kept, arg});
    free(prefix);
}
