/* SPDX-License-Identifier: MIT */
/* A row is packed (pack.h) as the two times and the directory's sample,
 * followed by its entries and then its namesakes, sorted by name. Its key ends
 * in the directory. For a departed record, "//" and a checksum of the names
 * follow, so that a directory that is made and deleted again and again leaves
 * only one. Such a record has `sought_levels` in place of the mtime. */
#include "config.h"

#include "engine/local/rules/private_records.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/crc32c.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/rules/sample.h"
#include "engine/local/store/storage_stamp.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

#define IGNORED_PREFIX "private in "
#define UNPUBLISHED_PREFIX "unlisted in %s\n" /* group */

/* A wildcard may hide thousands of entries, and a few identify their
 * directory. */
enum { SAMPLED_WILDCARDS = 4 };

/* ---- One record ---------------------------------------------------------- */

struct private_record *private_record_new(const char *path)
{
    struct private_record *record = mem_calloc(1, sizeof *record);

    record->path = mem_strdup(path);
    record->entries = map_new();
    record->namesakes = map_new();
    buf_init(&record->neighbours, PACK_MAX);
    buf_init(&record->stored, PACK_MAX);
    return record;
}

static void free_entry(void *entry)
{
    struct private_entry *h = entry;

    buf_close(&h->sample);
    free(h->strings);
    free(h);
}

void private_record_free(void *record)
{
    struct private_record *k = record;

    map_free(k->entries, free_entry);
    map_free(k->namesakes, free_entry);
    buf_close(&k->neighbours);
    buf_close(&k->stored);
    free(k->key);
    free(k->path);
    free(k);
}

struct private_record *private_record_get(struct map *records, const char *path)
{
    struct private_record *record = map_get_text(records, path);

    if (record == NULL) {
        record = private_record_new(path);
        (void)map_put_text(records, path, record);
    }
    return record;
}

/* Returns the copy, and moves `*end` behind it. */
static const char *append(char **end, const char *text)
{
    const char *start = *end;

    *end = stpcpy(*end, text) + 1;
    return start;
}

static void copy_strings(struct private_entry *to,
                         const struct private_entry *from)
{
    const char *owner = from->owner != NULL ? from->owner : "";
    const char *inside = from->inside != NULL ? from->inside : "";
    const char *origin = from->origin != NULL ? from->origin : "";
    char *end = mem_alloc(strlen(from->name) + strlen(owner) + strlen(inside) +
                          strlen(origin) + 4);

    to->strings = end;
    to->name = append(&end, from->name);
    to->owner = append(&end, owner);
    to->inside = append(&end, inside);
    to->origin = from->origin != NULL ? append(&end, origin) : NULL;
}

static struct map *map_for(const struct private_record *record,
                           const struct private_entry *h)
{
    return h->type == PRIVATE_NEITHER ? record->namesakes : record->entries;
}

struct private_entry *private_record_add(struct private_record *record,
                                         const struct private_entry *entry)
{
    struct private_entry *h = map_get_text(map_for(record, entry), entry->name);

    if (h != NULL) {
        return h;
    }
    h = mem_alloc(sizeof *h);
    *h = (struct private_entry){.type = entry->type,
                                .is_wildcard = entry->is_wildcard,
                                .record = record};
    copy_strings(h, entry);
    buf_init(&h->sample, PACK_MAX);
    sample_copy(&h->sample, &entry->sample);
    (void)map_put_text(map_for(record, h), h->name, h);
    return h;
}

void private_record_add_all(struct private_record *record,
                            const struct map *entries)
{
    const struct private_entry *h;
    size_t cursor = 0;

    while ((h = map_next(entries, &cursor, NULL, NULL)) != NULL) {
        (void)private_record_add(record, h);
    }
}

bool private_entry_exists(const struct private_entry *h, int dir)
{
    return dir >= 0 &&
           (faccessat(dir, h->name, F_OK, AT_SYMLINK_NOFOLLOW) == 0 ||
            errno != ENOENT);
}

/* ---- Samples ------------------------------------------------------------- */

void private_record_copy_sample(struct private_record *to,
                                const struct private_record *from)
{
    to->mtime_ns = from->mtime_ns;
    to->ctime_ns = from->ctime_ns;
    sample_copy(&to->neighbours, &from->neighbours);
}

static void sample_entries(const struct map *entries, int dir)
{
    struct private_entry *h;
    unsigned wildcards = 0;
    size_t cursor = 0;

    while ((h = map_next(entries, &cursor, NULL, NULL)) != NULL) {
        if (!sample_is_current(dir, &h->sample)) {
            buf_clear(&h->sample);
        }
        wildcards += h->is_wildcard && buf_length(&h->sample) > 0;
    }
    for (cursor = 0; (h = map_next(entries, &cursor, NULL, NULL)) != NULL;) {
        const bool is_wanted = !h->is_wildcard || wildcards < SAMPLED_WILDCARDS;

        if (is_wanted && buf_length(&h->sample) == 0) {
            sample_take_entry(dir, h->name, &h->sample);
            wildcards += h->is_wildcard && buf_length(&h->sample) > 0;
        }
    }
}

bool private_entry_stamp(const struct private_entry *h, int dir,
                         struct storage_stamp *out)
{
    struct stat status;

    if (fstatat(dir, h->name, &status, AT_SYMLINK_NOFOLLOW) < 0) {
        return false;
    }
    storage_make_stamp(&status, out);
    return true;
}

static int64_t find_latest_ctime(int dir, const struct private_record *record)
{
    const struct private_entry *h;
    struct storage_stamp stamp;
    int64_t latest = 0;
    size_t cursor = 0;

    while ((h = map_next(record->entries, &cursor, NULL, NULL)) != NULL) {
        if (private_entry_stamp(h, dir, &stamp) && stamp.ctime_ns > latest) {
            latest = stamp.ctime_ns;
        }
    }
    return latest;
}

static void sample_neighbours(int dir, struct private_record *record)
{
    struct storage_stamp stamp = {0};
    struct stat status;

    if (fstat(dir, &status) == 0) {
        storage_make_stamp(&status, &stamp);
    }
    if (stamp.mtime_ns != record->mtime_ns ||
        !sample_is_current(dir, &record->neighbours)) {
        buf_clear(&record->neighbours);
        sample_take_others(dir, record->entries, &record->neighbours);
        record->mtime_ns = stamp.mtime_ns;
        record->ctime_ns = find_latest_ctime(dir, record);
    }
}

void private_record_sample(struct private_record *record, int dir)
{
    sample_entries(record->namesakes, dir);
    sample_entries(record->entries, dir);
    if (map_count(record->entries) > 0) {
        sample_neighbours(dir, record);
    }
}

/* ---- Storing ------------------------------------------------------------- */

static int compare_names(const void *a, const void *b)
{
    const struct private_entry *const *left = a, *const *right = b;

    return strcmp((*left)->name, (*right)->name);
}

/* Returns a checksum of the names. */
static uint32_t pack_entries(const struct map *entries, struct buf *out)
{
    const struct private_entry **sorted =
        mem_calloc(map_count(entries) + 1, sizeof(struct private_entry *));
    const struct private_entry *h;
    const char *owner = NULL;
    size_t cursor = 0, count = 0;
    uint32_t sum = 0;

    while ((h = map_next(entries, &cursor, NULL, NULL)) != NULL) {
        sorted[count] = h;
        count += !h->has_ended;
    }
    qsort(sorted, count, sizeof(struct private_entry *), compare_names);
    for (size_t i = 0; i < count; i++) {
        h = sorted[i];
        pack_text(out, h->name);
        pack_number(out, h->type);
        pack_number(out, h->is_wildcard);
        /* NULL stands for the owner of the previous entry. */
        pack_text(out, text_equal(h->owner, owner) ? NULL : h->owner);
        pack_text(out, h->inside);
        pack_text(out, h->origin);
        pack_bytes(out, buf_head(&h->sample), buf_length(&h->sample));
        owner = h->owner;
        sum = crc32c(sum, h->name, strlen(h->name) + 1);
    }
    free(sorted);
    return sum;
}

static bool is_equal(const struct buf *a, const struct buf *b)
{
    return buf_length(a) == buf_length(b) &&
           memcmp(buf_head(a), buf_head(b), buf_length(a)) == 0;
}

void private_record_store(struct profiledb_batch *batch,
                          const struct private_records *all,
                          const struct private_record *record,
                          const struct private_record *old)
{
    const char *old_key = old != NULL ? old->key : NULL;
    struct buf value;
    size_t header;
    uint32_t sum;
    bool is_empty;
    char *key;

    buf_init(&value, PACK_MAX);
    pack_number(&value, record->has_departed ? record->sought_levels
                                             : (uint64_t)record->mtime_ns);
    pack_number(&value, (uint64_t)record->ctime_ns);
    pack_bytes(&value, buf_head(&record->neighbours),
               buf_length(&record->neighbours));
    header = buf_length(&value);
    sum = pack_entries(record->entries, &value);
    (void)pack_entries(record->namesakes, &value);
    is_empty = buf_length(&value) == header && !record->is_damaged;
    key = record->has_departed ? mem_printf("%s%s//%08x", all->prefix,
                                            record->path, (unsigned)sum)
                               : mem_printf("%s%s", all->prefix, record->path);
    if (record->is_damaged) { /* stored so that it cannot be unpacked */
        buf_clear(&value);
    }
    if (old_key != NULL && (is_empty || strcmp(old_key, key) != 0)) {
        profiledb_batch_delete(batch, PROFILEDB_META, old_key, strlen(old_key));
        old_key = NULL;
    }
    if (!is_empty && (old_key == NULL || !is_equal(&old->stored, &value))) {
        profiledb_batch_put(batch, PROFILEDB_META, key, strlen(key),
                            buf_head(&value), buf_length(&value));
    }
    buf_close(&value);
    free(key);
}

/* ---- All records --------------------------------------------------------- */

static struct private_entry *add_indexed(struct private_records *all,
                                         struct private_record *record,
                                         const struct private_entry *entry)
{
    struct map *index =
        entry->type == PRIVATE_NEITHER ? all->public_names : all->names;
    struct private_entry *h = map_get_text(map_for(record, entry), entry->name);

    if (h == NULL) {
        h = private_record_add(record, entry);
        h->next_namesake = map_put_text(index, h->name, h);
    }
    return h;
}

struct private_entry *private_records_add(struct private_records *all,
                                          const char *directory,
                                          const struct private_entry *entry)
{
    return add_indexed(all, private_record_get(all->present, directory), entry);
}

const struct private_entry *private_records_note(struct private_records *all,
                                                 const char *directory,
                                                 const struct private_entry *h)
{
    (void)map_put_text(all->other_names, h->name, all);
    return private_record_add(private_record_get(all->met, directory), h);
}

struct private_entry *private_records_find(const struct private_records *all,
                                           const char *directory,
                                           const char *name)
{
    const struct private_record *record = map_get_text(all->present, directory);

    return record != NULL ? map_get_text(record->entries, name) : NULL;
}

static void unpack_sample(struct unpack *u, struct buf *out)
{
    size_t size = 0;
    const uint8_t *bytes = unpack_bytes(u, &size);

    (void)buf_append(out, bytes, size);
}

/* Returns false if the row is malformed. */
static bool unpack_record(struct private_records *all,
                          struct private_record *record, struct unpack u)
{
    const uint64_t first = unpack_number(&u);
    struct private_entry h = {0};

    if (record->has_departed) {
        record->sought_levels = (unsigned)first;
    } else {
        record->mtime_ns = (int64_t)first;
    }
    record->ctime_ns = (int64_t)unpack_number(&u);
    unpack_sample(&u, &record->neighbours);
    while (u.left > 0 && !u.has_failed) {
        const char *owner;

        h.name = unpack_text(&u);
        h.type = (enum private_type)unpack_number(&u);
        h.is_wildcard = unpack_number(&u) != 0;
        owner = unpack_text(&u);
        h.owner = owner != NULL ? owner : h.owner;
        h.inside = unpack_text(&u);
        h.origin = unpack_text(&u);
        if (h.name == NULL || h.owner == NULL || h.inside == NULL) {
            return false;
        }
        unpack_sample(&u, &add_indexed(all, record, &h)->sample);
    }
    return !u.has_failed;
}

static void on_row(void *records, const struct profiledb_row *row)
{
    struct private_records *all = records;
    const char *key = (const char *)row->key + strlen(all->prefix);
    const char *suffix = strstr(key, "//");
    struct private_record *record =
        private_record_get(suffix != NULL ? all->departed : all->present, key);

    if (suffix != NULL) {
        record->has_departed = true;
        record->path[suffix - key] = '\0';
    }
    record->is_damaged =
        row->is_damaged ||
        !unpack_record(all, record,
                       (struct unpack){row->value, row->size, false});
    all->has_damage |= record->is_damaged;
    record->key = mem_strdup((const char *)row->key);
    if (!record->is_damaged) {
        (void)buf_append(&record->stored, row->value, row->size);
    }
}

int private_records_load(struct profiledb *db, const char *group,
                         struct private_records **out)
{
    struct private_records *all = mem_alloc(sizeof *all);

    *all = (struct private_records){
        .is_for_group = group != NULL,
        .prefix = group != NULL ? mem_printf(UNPUBLISHED_PREFIX, group)
                                : mem_strdup(IGNORED_PREFIX),
        .present = map_new(),
        .departed = map_new(),
        .met = map_new(),
        .names = map_new(),
        .public_names = map_new(),
        .other_names = map_new()};
    *out = all;
    return db == NULL ? 0
                      : profiledb_each(db, PROFILEDB_META, all->prefix,
                                       strlen(all->prefix), on_row, all);
}

void private_records_free(struct private_records *all)
{
    if (all != NULL) {
        map_free(all->other_names, NULL);
        map_free(all->public_names, NULL);
        map_free(all->names, NULL);
        map_free(all->met, private_record_free);
        map_free(all->departed, private_record_free);
        map_free(all->present, private_record_free);
        free(all->prefix);
        free(all);
    }
}
