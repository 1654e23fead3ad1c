/* SPDX-License-Identifier: MIT */
/* A mark is the first 63 bits of a hash, and a last bit for "seen". The marks
 * with the same first byte are one row, "GROUP_KEY/XX": sorted, big-endian.
 */
#include "config.h"

#include "engine/group/catalog/visit.h"

#include <endian.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/local/index/profiledb.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"

enum { BUCKETS = 256, DIGITS = 16, SEEN = 1 };
#define TIME_KEY "time"

struct visit_bucket {
    uint64_t *marks; /* big-endian */
    uint32_t count;
    bool has_changed;
};

struct visit {
    struct profiledb *db;
    char *prefix;
    struct visit_bucket buckets[BUCKETS];
    int64_t time;
    bool is_damaged;
};

static uint64_t mark_of(const char *hash)
{
    char digits[DIGITS + 1] = "";

    memcpy(digits, hash, strnlen(hash, DIGITS));
    return strtoull(digits, NULL, 16) & ~(uint64_t)SEEN;
}

/* Where it is, or belongs. */
static uint32_t search(const struct visit_bucket *b, uint64_t mark)
{
    uint32_t low = 0, high = b->count;

    while (low < high) {
        uint32_t middle = low + (high - low) / 2;

        if (be64toh(b->marks[middle]) < mark) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

static enum visit_mark find(const struct visit_bucket *all, uint64_t mark)
{
    const struct visit_bucket *b = &all[mark >> 56];
    uint32_t at = search(b, mark);
    uint64_t found = at < b->count ? be64toh(b->marks[at]) : ~mark;

    return found == mark            ? VISIT_NOTED
           : found == (mark | SEEN) ? VISIT_SEEN
                                    : VISIT_UNKNOWN;
}

static void read_row(void *arg, const struct profiledb_row *row)
{
    struct visit *v = arg;
    const char *name = (const char *)row->key + strlen(v->prefix);
    struct visit_bucket *b = &v->buckets[strtoul(name, NULL, 16) % BUCKETS];

    if (row->is_damaged) {
        profiledb_delete(v->db, PROFILEDB_VISITS, row->key, row->key_size);
        v->is_damaged = true;
    } else if (strcmp(name, TIME_KEY) == 0) {
        v->time = strtoll((const char *)row->value, NULL, 10);
    } else {
        free(b->marks);
        b->marks = mem_dup(row->value, row->size + 1);
        b->count = (uint32_t)(row->size / sizeof *b->marks);
    }
}

static void store(const struct visit *v, const char *name, const void *value,
                  size_t size)
{
    char *key = mem_printf("%s%s", v->prefix, name);

    profiledb_put(v->db, PROFILEDB_VISITS, key, strlen(key), value, size);
    free(key);
}

struct visit *visit_open(struct profiledb *db, const char *group_key)
{
    struct visit *v = mem_calloc(1, sizeof *v);

    v->db = db;
    v->prefix = mem_printf("%s/", group_key);
    if (profiledb_each(db, PROFILEDB_VISITS, v->prefix, strlen(v->prefix),
                       read_row, v) < 0 ||
        v->is_damaged) {
        log_warn("profile", "%s",
                 _("the record of the files that you have seen is damaged; "
                   "some count as new again"));
    }
    return v;
}

void visit_free(struct visit *v)
{
    if (v != NULL) {
        for (size_t i = 0; i < BUCKETS; i++) {
            free(v->buckets[i].marks);
        }
        free(v->prefix);
        free(v);
    }
}

enum visit_mark visit_mark(const struct visit *v, const char *hash)
{
    return find(v->buckets, mark_of(hash));
}

void visit_set_mark(struct visit *v, const char *hash, enum visit_mark mark)
{
    uint64_t bits = mark_of(hash);
    struct visit_bucket *b = &v->buckets[bits >> 56];
    uint32_t at = search(b, bits);

    if (find(v->buckets, bits) == VISIT_UNKNOWN) {
        b->marks = mem_resize(b->marks, b->count + 1, sizeof *b->marks);
        memmove(b->marks + at + 1, b->marks + at,
                (b->count - at) * sizeof *b->marks);
        b->count++;
    }
    b->marks[at] = htobe64(mark == VISIT_SEEN ? bits | SEEN : bits);
    b->has_changed = true;
}

int64_t visit_time(const struct visit *v)
{
    return v->time;
}

void visit_set_time(struct visit *v, int64_t time)
{
    char text[24];

    v->time = time;
    store(v, TIME_KEY, text,
          (size_t)snprintf(text, sizeof text, "%lld", (long long)time));
}

static void keep_listed(struct visit *v, const struct catalog *k)
{
    struct visit_bucket old[BUCKETS];
    const struct catalog_file *f;
    size_t cursor = 0;

    for (size_t i = 0; i < BUCKETS; i++) {
        old[i] = v->buckets[i];
        v->buckets[i] = (struct visit_bucket){.has_changed = true};
    }
    while ((f = catalog_next(k, &cursor)) != NULL) {
        enum visit_mark mark = find(old, mark_of(f->hash));

        if (mark != VISIT_UNKNOWN) {
            visit_set_mark(v, f->hash, mark);
        }
    }
    for (size_t i = 0; i < BUCKETS; i++) {
        free(old[i].marks);
    }
}

void visit_save(struct visit *v, const struct catalog *k)
{
    size_t count = 0;

    for (size_t i = 0; i < BUCKETS; i++) {
        count += v->buckets[i].count;
    }
    if (k != NULL && count > (size_t)2 * CATALOG_FILES_MAX) {
        keep_listed(v, k);
    }
    for (unsigned i = 0; i < BUCKETS; i++) {
        struct visit_bucket *b = &v->buckets[i];
        char name[3];

        if (b->has_changed) {
            snprintf(name, sizeof name, "%02x", i);
            store(v, name, b->marks, b->count * sizeof *b->marks);
            b->has_changed = false;
        }
    }
}
