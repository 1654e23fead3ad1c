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

    for (struct private_tie *tie = h->ties, *next; tie != NULL; tie = next) {
        next = tie->next;
        free(tie);
    }
    buf_close(&h->sample);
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

static const char *or_empty(const char *text)
{
    return text != NULL ? text : "";
}

struct private_tie *private_entry_find_tie(const struct private_entry *h,
                                           const struct private_tie *like)
{
    struct private_tie *tie = h->ties;

    while (tie != NULL && (strcmp(tie->owner, or_empty(like->owner)) != 0 ||
                           strcmp(tie->inside, or_empty(like->inside)) != 0)) {
        tie = tie->next;
    }
    return tie;
}

/* The strings lie behind the copy. */
struct private_tie *private_entry_add_tie(struct private_entry *h,
                                          const struct private_tie *tie)
{
    const char *owner = or_empty(tie->owner), *inside = or_empty(tie->inside);
    struct private_tie *copy = private_entry_find_tie(h, tie), **last;
    char *end;

    if (copy != NULL) {
        return copy;
    }
    copy = mem_alloc(sizeof *copy + strlen(owner) + strlen(inside) +
                     strlen(or_empty(tie->origin)) + 3);
    end = (char *)(copy + 1);
    *copy = (struct private_tie){.lines_sum = tie->lines_sum,
                                 .is_wildcard = tie->is_wildcard};
    copy->owner = append(&end, owner);
    copy->inside = append(&end, inside);
    copy->origin = tie->origin != NULL ? append(&end, tie->origin) : NULL;
    h->is_wildcard = tie->is_wildcard && (h->ties == NULL || h->is_wildcard);
    last = &h->ties;
    while (*last != NULL) {
        last = &(*last)->next;
    }
    *last = copy;
    return copy;
}

bool private_entry_has_moved(const struct private_entry *h)
{
    const struct private_tie *tie = h->ties;

    while (tie != NULL && tie->origin == NULL) {
        tie = tie->next;
    }
    return tie != NULL;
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

    if (h == NULL) {
        h = mem_alloc(sizeof *h + strlen(entry->name) + 1);
        *h = (struct private_entry){
            .name = append(&(char *){(char *)(h + 1)}, entry->name),
            .type = entry->type,
            .is_suspect = entry->is_suspect,
            .record = record};
        buf_init(&h->sample, PACK_MAX);
        sample_copy(&h->sample, &entry->sample);
        (void)map_put_text(map_for(record, h), h->name, h);
    }
    for (const struct private_tie *t = entry->ties; t != NULL; t = t->next) {
        if (!t->has_ended) {
            (void)private_entry_add_tie(h, t);
        }
    }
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

static size_t count_ties(const struct private_entry *h)
{
    size_t count = 0;

    for (const struct private_tie *t = h->ties; t != NULL; t = t->next) {
        count += !t->has_ended;
    }
    return count;
}

/* An owner that equals `*owner`, the previous one, is packed as NULL. */
static void pack_entry(const struct private_entry *h, const char **owner,
                       struct buf *out)
{
    pack_text(out, h->name);
    pack_number(out, h->type);
    pack_number(out, h->is_suspect);
    pack_bytes(out, buf_head(&h->sample), buf_length(&h->sample));
    pack_number(out, count_ties(h));
    for (const struct private_tie *t = h->ties; t != NULL; t = t->next) {
        if (!t->has_ended) {
            pack_text(out, text_equal(t->owner, *owner) ? NULL : t->owner);
            pack_text(out, t->inside);
            pack_text(out, t->origin);
            pack_number(out, t->lines_sum);
            pack_number(out, t->is_wildcard);
            *owner = t->owner;
        }
    }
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
        count +=
            !h->has_ended && (h->type == PRIVATE_NEITHER || count_ties(h) > 0);
    }
    qsort(sorted, count, sizeof(struct private_entry *), compare_names);
    for (size_t i = 0; i < count; i++) {
        pack_entry(sorted[i], &owner, out);
        sum = crc32c(sum, sorted[i]->name, strlen(sorted[i]->name) + 1);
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
    const bool is_new =
        map_get_text(map_for(record, entry), entry->name) == NULL;
    struct private_entry *h = private_record_add(record, entry);

    if (is_new) {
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

struct private_entry *private_records_note(struct private_records *all,
                                           const char *directory,
                                           const struct private_entry *h)
{
    (void)map_put_text(all->other_names, h->name, all);
    return private_record_add(private_record_get(all->met, directory), h);
}

struct private_entry *private_records_find(const struct map *records,
                                           const char *directory,
                                           const char *name)
{
    const struct private_record *record = map_get_text(records, directory);

    return record != NULL ? map_get_text(record->entries, name) : NULL;
}

static void unpack_sample(struct unpack *u, struct buf *out)
{
    size_t size = 0;
    const uint8_t *bytes = unpack_bytes(u, &size);

    (void)buf_append(out, bytes, size);
}

/* `tie` has the owner of the previous one. */
static void unpack_ties(struct unpack *u, struct private_entry *h,
                        struct private_tie *tie)
{
    for (uint64_t left = unpack_number(u); left > 0 && !u->has_failed; left--) {
        const char *owner = unpack_text(u);

        tie->owner = owner != NULL ? owner : tie->owner;
        tie->inside = unpack_text(u);
        tie->origin = unpack_text(u);
        tie->lines_sum = unpack_number(u);
        tie->is_wildcard = unpack_number(u) != 0;
        (void)private_entry_add_tie(h, tie);
    }
}

/* Returns false if the row is malformed. */
static bool unpack_record(struct private_records *all,
                          struct private_record *record, struct unpack u)
{
    const uint64_t first = unpack_number(&u);
    struct private_tie tie = {0};

    if (record->has_departed) {
        record->sought_levels = (unsigned)first;
    } else {
        record->mtime_ns = (int64_t)first;
    }
    record->ctime_ns = (int64_t)unpack_number(&u);
    unpack_sample(&u, &record->neighbours);
    while (u.left > 0 && !u.has_failed) {
        struct private_entry h = {.name = unpack_text(&u)}, *added;

        h.type = (enum private_type)unpack_number(&u);
        h.is_suspect = unpack_number(&u) != 0;
        if (h.name == NULL) {
            return false;
        }
        added = add_indexed(all, record, &h);
        unpack_sample(&u, &added->sample);
        unpack_ties(&u, added, &tie);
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
