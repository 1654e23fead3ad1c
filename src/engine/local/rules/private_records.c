/* SPDX-License-Identifier: MIT */
/* A row is packed (pack.h) as `sought_levels` and the two samples, followed by
 * the entries, sorted by name. Its key ends in the directory. For a departed
 * record, "//" and a checksum of the names follow, so that a directory that is
 * made and deleted again and again leaves only one. */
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
#include "engine/local/store/storage_stamp.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

#define IGNORED_PREFIX "private in "
#define UNPUBLISHED_PREFIX "unlisted in %s\n" /* group */

/* ---- Ties ---------------------------------------------------------------- */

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

/* The strings lie behind the copy. */
struct private_tie *private_entry_add_tie(struct private_entry *h,
                                          const struct private_tie *tie)
{
    const char *owner = or_empty(tie->owner), *inside = or_empty(tie->inside);
    struct private_tie **at = &h->ties;
    char *end;

    for (; *at != NULL; at = &(*at)->next) {
        if (strcmp((*at)->inside, inside) == 0 &&
            strcmp((*at)->owner, owner) == 0 &&
            ((*at)->origin == NULL) == (tie->origin == NULL)) {
            return *at;
        }
    }
    *at = mem_alloc(sizeof **at + strlen(owner) + strlen(inside) +
                    strlen(or_empty(tie->origin)) + 3);
    end = (char *)(*at + 1);
    **at = (struct private_tie){.lines_sum = tie->lines_sum,
                                .is_new = tie->is_new};
    (*at)->owner = append(&end, owner);
    (*at)->inside = append(&end, inside);
    (*at)->origin = tie->origin != NULL ? append(&end, tie->origin) : NULL;
    return *at;
}

struct private_tie *private_tie_find_earlier(struct private_tie *tie)
{
    while (tie != NULL && (tie->is_new || tie->has_ended)) {
        tie = tie->next;
    }
    return tie;
}

bool private_entry_has_lines(const struct private_entry *h,
                             const struct private_tie *tie)
{
    const struct private_tie *own =
        h != NULL && tie->lines_sum != 0 ? h->ties : NULL;

    while (own != NULL && (!own->is_met || own->lines_sum != tie->lines_sum)) {
        own = own->next;
    }
    return own != NULL;
}

static size_t count_ties(const struct private_entry *h)
{
    size_t count = 0;

    for (const struct private_tie *t = h->ties; t != NULL; t = t->next) {
        count += !t->has_ended;
    }
    return count;
}

/* ---- One record ---------------------------------------------------------- */

struct private_record *private_record_new(const char *path)
{
    struct private_record *record = mem_calloc(1, sizeof *record);

    record->path = mem_strdup(path);
    record->entries = map_new();
    buf_init(&record->wildcards.files, PACK_MAX);
    buf_init(&record->neighbours.files, PACK_MAX);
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
    buf_close(&h->sample.files);
    free(h);
}

void private_record_free(void *record)
{
    struct private_record *k = record;

    map_free(k->entries, free_entry);
    buf_close(&k->wildcards.files);
    buf_close(&k->neighbours.files);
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

static void copy_sample(struct private_sample *to,
                        const struct private_sample *from)
{
    buf_clear(&to->files);
    (void)buf_append(&to->files, buf_head(&from->files),
                     buf_length(&from->files));
    to->mtime_ns = from->mtime_ns;
}

void private_record_copy_samples(struct private_record *to,
                                 const struct private_record *from)
{
    copy_sample(&to->wildcards, &from->wildcards);
    copy_sample(&to->neighbours, &from->neighbours);
}

struct private_entry *private_record_add(struct private_record *record,
                                         const struct private_entry *entry)
{
    struct private_entry *h = map_get_text(record->entries, entry->name);

    if (h == NULL) {
        h = mem_alloc(sizeof *h + strlen(entry->name) + 1);
        *h = (struct private_entry){
            .name = append(&(char *){(char *)(h + 1)}, entry->name),
            .type = entry->type,
            .is_wildcard = entry->is_wildcard,
            .is_suspect = entry->is_suspect,
            .record = record};
        buf_init(&h->sample.files, PACK_MAX);
        copy_sample(&h->sample, &entry->sample);
        (void)map_put_text(record->entries, h->name, h);
    }
    for (const struct private_tie *t = private_tie_find_earlier(entry->ties);
         t != NULL; t = private_tie_find_earlier(t->next)) {
        (void)private_entry_add_tie(h, t);
    }
    return h;
}

bool private_entry_exists(const struct private_entry *h, int dir)
{
    return dir >= 0 &&
           (faccessat(dir, h->name, F_OK, AT_SYMLINK_NOFOLLOW) == 0 ||
            errno != ENOENT);
}

/* ---- Samples ------------------------------------------------------------- */

const struct buf *private_entry_sample(const struct private_entry *h)
{
    const bool has_own = buf_length(&h->sample.files) > 0;

    return has_own ? &h->sample.files : &h->record->wildcards.files;
}

/* Empties a sample of `name` that must be taken, and returns whether it must.
 */
static bool reset_sample(struct private_sample *s, int dir, const char *name,
                         bool renews)
{
    struct storage_stamp stamp = {0};
    struct stat status;

    if (!renews && buf_length(&s->files) > 0) {
        return false;
    }
    if (fstatat(dir, name, &status, AT_SYMLINK_NOFOLLOW) == 0) {
        storage_make_stamp(&status, &stamp);
    }
    if (stamp.mtime_ns == s->mtime_ns && sample_is_current(dir, &s->files)) {
        return false;
    }
    buf_clear(&s->files);
    s->mtime_ns = stamp.mtime_ns;
    return true;
}

/* Returns the set of the private entries, or of those of wildcards. */
static struct map *list_private(struct private_record *record,
                                bool are_wildcards)
{
    struct map *names = map_new();
    struct private_entry *h;
    size_t cursor = 0;

    while ((h = map_next(record->entries, &cursor, NULL, NULL)) != NULL) {
        if (!h->is_dropped && count_ties(h) > 0 &&
            (h->is_wildcard || !are_wildcards)) {
            (void)map_put_text(names, h->name, h);
        }
    }
    return names;
}

static bool is_among(const void *names, const char *path, bool is_directory)
{
    (void)is_directory;
    return map_get_text(names, path) != NULL;
}

/* A public namesake that the walk has not met may lie in a directory that is
 * private by now, so it keeps its old sample. */
void private_record_sample(struct private_record *record, int dir, bool renews)
{
    bool has_private = false;
    struct private_entry *h;
    struct map *names;
    size_t cursor = 0;

    while ((h = map_next(record->entries, &cursor, NULL, NULL)) != NULL) {
        const bool is_private = !h->is_dropped && count_ties(h) > 0;

        has_private |= is_private;
        h->is_wildcard &= is_private;
        if (h->is_wildcard) {
            buf_clear(&h->sample.files);
            h->sample.mtime_ns = 0;
        } else if ((is_private || h->is_met) &&
                   reset_sample(&h->sample, dir, h->name, renews)) {
            sample_take_entry(dir, h->name, &h->sample.files);
        }
    }
    if (has_private && reset_sample(&record->wildcards, dir, ".", renews)) {
        names = list_private(record, true);
        sample_take_entries(dir, names, &record->wildcards.files);
        map_free(names, NULL);
    }
    if (has_private && reset_sample(&record->neighbours, dir, ".", renews)) {
        names = list_private(record, false);
        sample_take_others(dir, is_among, names, &record->neighbours.files);
        map_free(names, NULL);
    }
}

static bool has_unchanged_file(int dir, const struct private_sample *s)
{
    return sample_compare_at(dir, &s->files).unchanged > 0;
}

bool private_record_is_in(const struct private_record *record, int dir)
{
    const struct private_entry *h;
    size_t cursor = 0;

    if (has_unchanged_file(dir, &record->neighbours) ||
        has_unchanged_file(dir, &record->wildcards)) {
        return true;
    }
    do {
        h = map_next(record->entries, &cursor, NULL, NULL);
    } while (h != NULL && !has_unchanged_file(dir, &h->sample));
    return h != NULL;
}

/* ---- Storing ------------------------------------------------------------- */

static int compare_names(const void *a, const void *b)
{
    const struct private_entry *const *left = a, *const *right = b;

    return strcmp((*left)->name, (*right)->name);
}

static void pack_sample(struct buf *out, const struct private_sample *s)
{
    pack_number(out, (uint64_t)s->mtime_ns);
    pack_bytes(out, buf_head(&s->files), buf_length(&s->files));
}

/* An owner that equals `*owner`, the previous one, is packed as NULL. */
static void pack_entry(const struct private_entry *h, const char **owner,
                       struct buf *out)
{
    pack_text(out, h->name);
    pack_number(out, h->type);
    pack_number(out, h->is_wildcard);
    pack_number(out, h->is_suspect);
    pack_sample(out, &h->sample);
    pack_number(out, count_ties(h));
    for (const struct private_tie *t = h->ties; t != NULL; t = t->next) {
        if (!t->has_ended) {
            pack_text(out, text_equal(t->owner, *owner) ? NULL : t->owner);
            pack_text(out, t->inside);
            pack_text(out, t->origin);
            pack_number(out, t->lines_sum);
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
        count += !h->is_dropped;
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
    pack_number(&value, record->sought_levels);
    pack_sample(&value, &record->wildcards);
    pack_sample(&value, &record->neighbours);
    header = buf_length(&value);
    sum = pack_entries(record->entries, &value);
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

struct private_entry *private_records_find(const struct private_records *all,
                                           const char *directory,
                                           const char *name)
{
    const struct private_record *record = map_get_text(all->present, directory);

    return record != NULL ? map_get_text(record->entries, name) : NULL;
}

struct private_entry *private_records_add(struct private_records *all,
                                          const char *directory,
                                          const struct private_entry *entry)
{
    struct private_record *record = private_record_get(all->present, directory);
    struct private_entry *h = map_get_text(record->entries, entry->name);
    const bool is_listed = h != NULL && h->ties != NULL && !h->ties->is_new;

    h = private_record_add(record, entry);
    if (!is_listed) {
        h->next_namesake = map_put_text(all->names, h->name, h);
    }
    return h;
}

struct private_entry *private_records_note(struct private_records *all,
                                           const char *directory,
                                           const struct private_entry *entry)
{
    struct private_record *record = private_record_get(all->present, directory);
    struct private_entry bare = *entry, *h;
    struct private_tie *tie, added;

    bare.ties = NULL;
    h = private_record_add(record, &bare);
    if (entry->ties == NULL) {
        h->is_met = true;
        return h;
    }
    if (h->ties == NULL) { /* it may be in the sample of the neighbours */
        record->neighbours.mtime_ns = record->wildcards.mtime_ns = 0;
    }
    h->is_wildcard = entry->is_wildcard && (h->ties == NULL || h->is_wildcard);
    h->is_suspect = entry->is_suspect && (!h->is_met || h->is_suspect);
    h->type = entry->type;
    h->is_met = true;
    added = *entry->ties;
    added.is_new = true;
    tie = private_entry_add_tie(h, &added);
    tie->lines_sum = added.lines_sum;
    tie->is_met = true;
    tie->has_ended = false;
    (void)map_put_text(all->other_names, h->name, all);
    return h;
}

static void unpack_sample(struct unpack *u, struct private_sample *out)
{
    size_t size = 0;
    const uint8_t *bytes;

    out->mtime_ns = (int64_t)unpack_number(u);
    bytes = unpack_bytes(u, &size);
    (void)buf_append(&out->files, bytes, size);
}

/* `tie` has the owner of the previous one. */
static void unpack_entry(struct unpack *u, struct private_entry *h,
                         struct private_tie *tie)
{
    h->type = (enum private_type)unpack_number(u);
    h->is_wildcard = unpack_number(u) != 0;
    h->is_suspect = unpack_number(u) != 0;
    unpack_sample(u, &h->sample);
    for (uint64_t left = unpack_number(u); left > 0 && !u->has_failed; left--) {
        const char *owner = unpack_text(u);

        tie->owner = owner != NULL ? owner : tie->owner;
        tie->inside = unpack_text(u);
        tie->origin = unpack_text(u);
        tie->lines_sum = unpack_number(u);
        (void)private_entry_add_tie(h, tie);
    }
}

/* Returns false if the row is malformed. */
static bool unpack_record(struct private_records *all,
                          struct private_record *record, struct unpack u)
{
    struct private_tie tie = {0};

    record->sought_levels = (unsigned)unpack_number(&u);
    unpack_sample(&u, &record->wildcards);
    unpack_sample(&u, &record->neighbours);
    while (u.left > 0 && !u.has_failed) {
        const char *name = unpack_text(&u);
        struct private_entry *h;

        if (name == NULL || map_get_text(record->entries, name) != NULL) {
            return false;
        }
        h = private_record_add(record, &(struct private_entry){.name = name});
        unpack_entry(&u, h, &tie);
        if (h->ties != NULL) {
            h->next_namesake = map_put_text(all->names, name, h);
        } else {
            h->next_public = map_put_text(all->public_names, name, h);
        }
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
        map_free(all->departed, private_record_free);
        map_free(all->present, private_record_free);
        free(all->prefix);
        free(all);
    }
}
