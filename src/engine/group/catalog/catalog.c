/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/catalog/catalog.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/store/serials.h"
#include "trust/lines.h"
#include "util/buf.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    QUEUE_WANTED = CATALOG_READERS,
    QUEUES,
    FIRST_ROOM = 16,
    DROPPED_MAX = 4096
};

/* A member's id or key, which many files share. */
struct person {
    const struct catalog *catalog;
    const struct roster_member *member; /* NULL: none has it now */
    size_t users;
    char text[];
};

/* A listing that has gone; the next version may follow it. */
struct dropped {
    uint64_t serial;
    uint32_t files;
    uint32_t added; /* of which nobody was told */
};

/* Chained through the files, since entries of a map would double their size. */
struct bucket {
    struct catalog_file *by_hash;
    LIST_HEAD(, catalog_file) by_name, by_key;
};

struct catalog {
    struct roster *roster;
    struct serials *seen;
    struct map *people;  /* text -> struct person */
    struct map *dropped; /* `by` and name -> struct dropped */
    uint64_t secret[2], last_number;
    size_t room; /* of the next two; a power of two */
    struct catalog_file **files;
    struct bucket *buckets;
    struct catalog_totals totals;
    struct buf queues[QUEUES];  /* of pointers to files */
    unsigned readers;           /* a bit for each */
    struct catalog_file *freed; /* dropped, and given to a reader last */
    catalog_yields_cb *yields;
    void *yields_arg;
    bool wants_all, has_offers, is_in_whole_list;
};

/* ---- People ------------------------------------------------------------- */

static struct person *person_of(const char *text)
{
    return (struct person *)((uintptr_t)text - offsetof(struct person, text));
}

static void find_member(const struct catalog *k, struct person *p)
{
    p->member = strlen(p->text) == CARD_ID_SIZE - 1
                    ? roster_find(k->roster, p->text)
                    : roster_find_key(k->roster, p->text);
}

static const char *hold_person(struct catalog *k, const char *text)
{
    struct person *p = map_get_text(k->people, text);

    if (p == NULL) {
        p = mem_calloc(1, sizeof *p + strlen(text) + 1);
        p->catalog = k;
        memcpy(p->text, text, strlen(text) + 1);
        find_member(k, p);
        map_put_text(k->people, text, p);
    }
    p->users++;
    return p->text;
}

static void release_person(struct catalog *k, const char *text)
{
    if (--person_of(text)->users == 0) {
        free(map_remove_text(k->people, text));
    }
}

/* ---- Tables ------------------------------------------------------------- */

static uint32_t code_of(const struct catalog *k, const char *text)
{
    return (uint32_t)siphash(k->secret, (const uint8_t *)text, strlen(text));
}

static struct bucket *bucket_of(const struct catalog *k, uint32_t code)
{
    return &k->buckets[code & (k->room - 1)];
}

static void link_file(struct catalog *k, struct catalog_file *f)
{
    struct bucket *b = bucket_of(k, code_of(k, f->name));

    LIST_INSERT_HEAD(&b->by_name, f, named);
    b = bucket_of(k, f->key_code);
    LIST_INSERT_HEAD(&b->by_key, f, alike);
    b = bucket_of(k, f->hash_code);
    f->chain = b->by_hash;
    b->by_hash = f;
}

static void unlink_file(struct catalog *k, struct catalog_file *f)
{
    struct catalog_file **at = &bucket_of(k, f->hash_code)->by_hash;

    while (*at != f) {
        at = &(*at)->chain;
    }
    *at = f->chain;
    LIST_REMOVE(f, named);
    LIST_REMOVE(f, alike);
    k->files[f->position] = k->files[--k->totals.files];
    k->files[f->position]->position = f->position;
}

static void grow(struct catalog *k, size_t room)
{
    free(k->buckets);
    k->room = room;
    k->buckets = mem_calloc(room, sizeof *k->buckets);
    k->files = mem_resize(k->files, room, sizeof(struct catalog_file *));
    for (size_t i = 0; i < k->totals.files; i++) {
        link_file(k, k->files[i]);
    }
}

static struct catalog_file *get(const struct catalog *k, const char *hash)
{
    uint32_t code = code_of(k, hash);
    struct catalog_file *f = bucket_of(k, code)->by_hash;

    while (f != NULL && (f->hash_code != code || strcmp(f->hash, hash) != 0)) {
        f = f->chain;
    }
    return f;
}

static struct catalog_file *skip_to(struct catalog_file *f, const char *name)
{
    while (f != NULL && strcmp(f->name, name) != 0) {
        f = LIST_NEXT(f, named);
    }
    return f;
}

static struct catalog_file *first_named(const struct catalog *k,
                                        const char *name)
{
    return skip_to(LIST_FIRST(&bucket_of(k, code_of(k, name))->by_name), name);
}

static struct catalog_file *next_named(const struct catalog_file *f)
{
    return skip_to(LIST_NEXT(f, named), f->name);
}

const struct catalog_file *catalog_get(const struct catalog *k,
                                       const char *hash)
{
    return get(k, hash);
}

const struct catalog_file *catalog_next(const struct catalog *k, size_t *cursor)
{
    return *cursor < k->totals.files ? k->files[(*cursor)++] : NULL;
}

const struct catalog_file *catalog_named(const struct catalog *k,
                                         const char *name)
{
    return first_named(k, name);
}

const struct catalog_file *catalog_next_named(const struct catalog_file *f)
{
    return next_named(f);
}

void catalog_visit_alike(const struct catalog *k,
                         const struct spelling_search *s,
                         catalog_visitor *visit, void *arg)
{
    struct catalog_file *f;

    for (size_t i = 0; i < 2; i++) {
        uint32_t code = code_of(k, s->keys[i]);

        LIST_FOREACH(f, &bucket_of(k, code)->by_key, alike)
        {
            if (f->key_code == code) {
                visit(arg, f);
            }
        }
    }
    for (size_t i = 0; i < 3 && s->hashed[i] != NULL; i++) { /* another key */
        for (f = first_named(k, s->hashed[i]); f != NULL; f = next_named(f)) {
            visit(arg, f);
        }
    }
}

const struct catalog_totals *catalog_totals(const struct catalog *k)
{
    return &k->totals;
}

void catalog_set_yields(struct catalog *k, catalog_yields_cb *cb, void *arg)
{
    k->yields = cb;
    k->yields_arg = arg;
}

bool catalog_yields_name(const struct catalog *k, const struct catalog_file *f)
{
    return f->is_orphan && k->yields != NULL && k->yields(k->yields_arg, f);
}

static void copy_text(char *out, size_t size, const char *text)
{
    size_t length = text != NULL ? strnlen(text, size - 1) : 0;

    memcpy(out, length > 0 ? text : "", length);
    out[length] = '\0';
}

struct listing catalog_listing(const struct catalog_file *f)
{
    struct listing l = {
        .size = f->size, .serial = f->serial, .entries = f->entries};

    memcpy(l.group, person_of(f->by)->catalog->roster->group, sizeof l.group);
    memcpy(l.hash, f->hash, sizeof l.hash);
    copy_text(l.by, sizeof l.by, f->by);
    copy_text(l.name, sizeof l.name, f->name);
    copy_text(l.signer, sizeof l.signer, f->signer);
    copy_text(l.signature, sizeof l.signature, f->name + strlen(f->name) + 1);
    return l;
}

const char *catalog_path(const struct catalog_file *f)
{
    return f->path != NULL ? f->path : f->name;
}

static bool has_listing(const struct catalog_file *f, const struct listing *l)
{
    struct listing own = catalog_listing(f);

    return listing_equal(&own, l);
}

/* ---- Queues ------------------------------------------------------------- */

static void enqueue(struct catalog *k, unsigned queue, struct catalog_file *f)
{
    if (queue == CATALOG_FOR_SCREEN) {
        enqueue(k, CATALOG_FOR_FOLLOW, f);
    }
    if (!(f->queues >> queue & 1) &&
        (queue == QUEUE_WANTED || k->readers >> queue & 1)) {
        f->queues |= (uint8_t)(1U << queue);
        (void)buf_append(&k->queues[queue], &f, sizeof(struct catalog_file *));
    }
}

static void free_file(struct catalog_file *f)
{
    if (f != NULL) {
        free(f->path);
        free(f);
    }
}

static struct catalog_file *dequeue(struct catalog *k, unsigned queue)
{
    struct buf *b = &k->queues[queue];
    struct catalog_file *f;

    free_file(k->freed);
    k->freed = NULL;
    if (buf_length(b) == 0) {
        buf_close(b);
        buf_init(b, SIZE_MAX / 2);
        return NULL;
    }
    memcpy(&f, buf_head(b), sizeof(struct catalog_file *));
    buf_consume(b, sizeof(struct catalog_file *));
    f->queues &= (uint8_t) ~(1U << queue);
    k->freed = f->is_dropped && f->queues == 0 ? f : NULL;
    return f;
}

static void touch(struct catalog *k, struct catalog_file *f)
{
    for (unsigned reader = 0; reader < CATALOG_READERS; reader++) {
        enqueue(k, reader, f);
    }
}

/* Their labels depend on each other, and on which is the newest. */
static void touch_namesakes(struct catalog *k, const char *name)
{
    if (catalog_has_reader(k, CATALOG_FOR_SCREEN)) {
        for (struct catalog_file *f = first_named(k, name); f != NULL;
             f = next_named(f)) {
            enqueue(k, CATALOG_FOR_SCREEN, f);
        }
    }
}

void catalog_add_reader(struct catalog *k, enum catalog_reader reader)
{
    k->readers |= 1U << reader;
}

void catalog_remove_reader(struct catalog *k, enum catalog_reader reader)
{
    k->readers &= ~(1U << reader);
    while (dequeue(k, reader) != NULL) {
        /* frees the dropped ones */
    }
}

bool catalog_has_reader(const struct catalog *k, enum catalog_reader reader)
{
    return k->readers >> reader & 1;
}

const struct catalog_file *catalog_next_changed(struct catalog *k,
                                                enum catalog_reader reader)
{
    return dequeue(k, reader);
}

/* ---- What counts -------------------------------------------------------- */

/* With a high serial one member could make another's files look old, also those
 * of somebody who has left. */
static bool is_by_author(const struct roster_member *by, const char *signer)
{
    return by != NULL && strcmp(by->card.key, signer) == 0;
}

void catalog_note(struct catalog *k, const struct listing *l, bool is_withdrawn)
{
    const struct roster_member *by = roster_find(k->roster, l->by);
    const uint64_t known = serials_newest(k->seen, l);

    /* That a former member's file is gone has to be remembered all the same. */
    if (is_by_author(by, l->signer) ||
        (by == NULL && (known == l->serial || (known == 0 && is_withdrawn)))) {
        serials_note(k->seen, l, is_withdrawn);
        touch_namesakes(k, l->name);
    }
}

bool catalog_is_older(const struct catalog *k, const struct listing *l)
{
    return l->serial < serials_newest(k->seen, l);
}

bool catalog_file_is_older(const struct catalog_file *f)
{
    struct listing l = catalog_listing(f);

    return catalog_is_older(person_of(f->by)->catalog, &l);
}

const struct serials *catalog_seen(const struct catalog *k)
{
    return k->seen;
}

/* Add a file's part to the totals, or with -1 take it away. */
static void tally(struct catalog *k, const struct catalog_file *f, int sign)
{
    struct catalog_totals *t = &k->totals;
    const uint32_t one = (uint32_t)sign;

    t->bytes += (uint64_t)sign * f->size;
    t->nearby += one * f->is_nearby;
    t->listed += one * f->is_listed;
    t->hidden += one * (f->check >= CATALOG_SIGNED && f->publisher == NULL &&
                        !f->is_replaced);
    t->ahead += one * (f->entries > k->roster->count);
    t->news += one * f->is_new;
}

void catalog_set_new(struct catalog *k, const struct catalog_file *f,
                     bool is_new)
{
    k->files[f->position]->is_noted = true;
    if (f->is_new != is_new) {
        k->totals.news += is_new ? 1 : UINT32_MAX;
        k->files[f->position]->is_new = is_new;
    }
}

/* As listing_state(), with the signer looked up once for all its files. The
 * file must be out of the totals. */
static void judge(struct catalog *k, struct catalog_file *f)
{
    const struct roster_member *m = person_of(f->signer)->member;
    const bool counted = f->publisher != NULL;
    const bool counts = f->check == CATALOG_SIGNED && !f->is_replaced &&
                        f->entries <= k->roster->count && m != NULL &&
                        m->role >= ROSTER_MEMBER;

    f->publisher = counts ? m->card.name : NULL;
    f->is_orphan = person_of(f->by)->member == NULL;
    f->is_relisted = !is_by_author(person_of(f->by)->member, f->signer);
    /* Not one that is only offered, or a list without it would mean that it is
     * gone. */
    if (counts && !f->is_nearby && !f->is_relisted) {
        struct listing l = catalog_listing(f);

        serials_note(k->seen, &l, false);
    }
    if (counts != counted) {
        touch_namesakes(k, f->name);
        enqueue(k, CATALOG_FOR_NEWS, f);
    }
}

void catalog_set_roster(struct catalog *k, const struct roster *r)
{
    struct person *p;
    size_t cursor = 0;

    if (strcmp(r->head, k->roster->head) == 0) {
        return;
    }
    for (size_t i = 0; i < k->totals.files; i++) {
        tally(k, k->files[i], -1);
    }
    roster_free(k->roster);
    k->roster = roster_copy(r);
    while ((p = map_next(k->people, &cursor, NULL, NULL)) != NULL) {
        find_member(k, p);
    }
    for (size_t i = 0; i < k->totals.files; i++) {
        judge(k, k->files[i]);
        tally(k, k->files[i], 1);
    }
}

static void want_file(void *arg, struct catalog_file *f)
{
    if (f->check == CATALOG_UNCHECKED) {
        f->check = CATALOG_WANTED;
        enqueue(arg, QUEUE_WANTED, f);
    }
}

void catalog_want(struct catalog *k, const char *name)
{
    struct catalog_file *f = name != NULL ? first_named(k, name) : NULL;

    if (name == NULL) {
        for (size_t i = 0; !k->wants_all && i < k->totals.files; i++) {
            want_file(k, k->files[i]);
        }
        k->wants_all = true;
    } else if (f != NULL) {
        for (; f != NULL; f = next_named(f)) {
            want_file(k, f);
        }
    } else {
        struct spelling_search s;

        spelling_search_init(&s, name);
        catalog_visit_alike(k, &s, want_file, k);
        spelling_search_close(&s);
    }
}

size_t catalog_take_wanted(struct catalog *k, struct listing *out, size_t max)
{
    const struct catalog_file *f;
    size_t count = 0;

    while (count < max && (f = dequeue(k, QUEUE_WANTED)) != NULL) {
        if (f->check == CATALOG_WANTED && !f->is_dropped) {
            out[count++] = catalog_listing(f);
        }
    }
    return count;
}

void catalog_checked(struct catalog *k, const struct listing *l, bool is_signed)
{
    struct catalog_file *f = get(k, l->hash);

    /* The tracker may have put something else in its place meanwhile. */
    if (f != NULL && f->check != CATALOG_SIGNED && has_listing(f, l)) {
        tally(k, f, -1);
        f->check = is_signed ? CATALOG_SIGNED : CATALOG_FORGED;
        judge(k, f);
        tally(k, f, 1);
        enqueue(k, CATALOG_FOR_STORE, f);
    }
}

/* ---- Adding and dropping ------------------------------------------------ */

static struct catalog_file *new_file(struct catalog *k, const struct listing *l)
{
    const size_t name = strlen(l->name) + 1, rest = strlen(l->signature) + 1;
    struct catalog_file *f = mem_alloc(sizeof *f + name + rest);
    char *key = spelling_name_key(l->name);

    *f = (struct catalog_file){.by = hold_person(k, l->by),
                               .signer = hold_person(k, l->signer),
                               .size = l->size,
                               .serial = l->serial,
                               .entries = l->entries,
                               .hash_code = code_of(k, l->hash),
                               .key_code = code_of(k, key)};
    free(key);
    memcpy(f->hash, l->hash, sizeof f->hash);
    memcpy(f->name, l->name, name);
    memcpy(f->name + name, l->signature, rest);
    if (k->totals.files == k->room) {
        grow(k, 2 * k->room);
    }
    f->position = k->totals.files++;
    k->files[f->position] = f;
    link_file(k, f);
    return f;
}

static void describe(struct catalog_file *f, const struct catalog_row *row)
{
    f->time = row->time;
    f->seeders = row->seeders;
    f->leechers = row->leechers;
    f->copies = row->copies;
    f->piece_count = row->file.piece_count;
    f->piece_length = row->file.piece_length;
    f->files = row->file.files;
    f->is_directory = row->file.is_directory;
}

/* A source without paths, such as a cluster member of release 0.10, does not
 * erase a known one. */
static void set_path(struct catalog *k, struct catalog_file *f,
                     const char *path)
{
    if (path != NULL && (f->path == NULL || strcmp(f->path, path) != 0)) {
        mem_set_string(&f->path, path);
        touch(k, f);
    }
}

/* Until a whole list ends, the files that it replaces are here too, and may
 * have been stored so. */
static struct catalog_file *
add_file(struct catalog *k, const struct catalog_row *row, bool is_nearby)
{
    struct catalog_file *f;

    if (k->totals.files >= 2 * CATALOG_FILES_MAX ||
        (row->number == 0 &&
         (k->is_in_whole_list ? k->totals.listed : k->totals.files) >=
             CATALOG_FILES_MAX)) {
        k->totals.is_cut = true;
        return NULL;
    }
    f = new_file(k, &row->file.listing);
    describe(f, row);
    f->path = mem_strdup(row->file.path);
    f->number = row->number != 0 ? row->number : k->last_number + 1;
    k->last_number = f->number > k->last_number ? f->number : k->last_number;
    f->check = (uint8_t)row->check;
    f->added = row->added;
    f->is_version = row->is_version;
    f->is_nearby = is_nearby;
    f->is_listed = !is_nearby;
    judge(k, f);
    tally(k, f, 1);
    touch(k, f);
    if (k->wants_all) {
        want_file(k, f);
    }
    return f;
}

static void note_dropped(struct catalog *k, const struct catalog_file *f)
{
    char *key = mem_printf("%s%s", f->by, f->name);
    const struct dropped d = {f->serial, f->files, f->is_noted ? 0 : f->added};

    if (map_count(k->dropped) == DROPPED_MAX) {
        map_free(k->dropped, free);
        k->dropped = map_new();
    }
    free(map_put_text(k->dropped, key, mem_dup(&d, sizeof d)));
    free(key);
}

/* A whole list drops the old version only at its end. */
static void find_predecessor(struct catalog *k, struct catalog_row *row)
{
    const struct listing *l = &row->file.listing;
    char key[sizeof l->by + sizeof l->name];
    struct dropped *d;
    size_t left = ROSTER_MEMBERS_MAX; /* only a hostile tracker lists more */

    for (const struct catalog_file *f = first_named(k, l->name);
         f != NULL && left-- > 0; f = next_named(f)) {
        if (strcmp(f->by, l->by) == 0) {
            note_dropped(k, f);
            break;
        }
    }
    (void)stpcpy(stpcpy(key, l->by), l->name);
    d = map_remove_text(k->dropped, key);
    row->is_version = d != NULL && d->serial < l->serial;
    if (row->is_version) {
        row->added =
            d->added +
            (row->file.files > d->files ? row->file.files - d->files : 0);
    }
    free(d);
}

static void drop_file(struct catalog *k, struct catalog_file *f)
{
    if (!f->is_nearby) {
        struct listing l = catalog_listing(f);

        serials_set_gone(k->seen, &l, true);
    }
    tally(k, f, -1);
    unlink_file(k, f);
    touch(k, f);
    if (f->publisher != NULL) {
        touch_namesakes(k, f->name);
    }
    release_person(k, f->by);
    release_person(k, f->signer);
    f->by = f->signer = f->publisher = NULL;
    f->is_dropped = true;
    if (f->queues == 0) {
        free_file(f);
    }
}

void catalog_drop(struct catalog *k, const char *hash)
{
    struct catalog_file *f = hash != NULL ? get(k, hash) : NULL;

    if (f != NULL) {
        note_dropped(k, f);
        drop_file(k, f);
    }
}

void catalog_reserve(struct catalog *k, uint64_t count)
{
    size_t room = k->room;

    while (room < count && room < CATALOG_FILES_MAX) {
        room *= 2;
    }
    grow(k, room);
}

bool catalog_restore(struct catalog *k, const struct catalog_row *row)
{
    struct catalog_file *f = add_file(k, row, false);

    if (f != NULL) {
        f->is_noted = true;
    }
    return f != NULL;
}

/* ---- What the tracker says ---------------------------------------------- */

static int64_t number_of(json_t *row, const char *key)
{
    return json_integer_value(json_object_get(row, key));
}

static void read_text(json_t *row, const char *key, char *out, size_t size)
{
    copy_text(out, size, json_string_value(json_object_get(row, key)));
}

static uint16_t count_at(json_t *list, size_t at, json_int_t fallback)
{
    json_t *one = json_array_get(list, at);
    json_int_t count = one != NULL ? json_integer_value(one) : fallback;

    return count < 0 ? 0 : count > UINT16_MAX ? UINT16_MAX : (uint16_t)count;
}

/* The tracker omits the list when the seeders have the only copies. */
static struct catalog_copies read_copies(json_t *list, uint32_t seeders)
{
    return (struct catalog_copies){count_at(list, 0, seeders),
                                   count_at(list, 1, 0), count_at(list, 2, 0)};
}

static bool has_copies(const struct catalog_file *f,
                       const struct catalog_copies *c)
{
    return memcmp(&f->copies, c, sizeof *c) == 0;
}

/* What is missing or cut makes the signature wrong. */
static void read_row(const struct catalog *k, json_t *row,
                     struct catalog_row *out)
{
    struct listing *l = &out->file.listing;
    const char *path = json_string_value(json_object_get(row, "path"));

    memcpy(l->group, k->roster->group, sizeof l->group);
    read_text(row, "by_id", l->by, sizeof l->by);
    read_text(row, "name", l->name, sizeof l->name);
    read_text(row, "hash", l->hash, sizeof l->hash);
    read_text(row, "signer", l->signer, sizeof l->signer);
    read_text(row, "signature", l->signature, sizeof l->signature);
    l->size = (uint64_t)number_of(row, "size");
    l->serial = (uint64_t)number_of(row, "serial");
    l->entries = (uint32_t)number_of(row, "entries");
    out->time = number_of(row, "time");
    out->seeders = (uint32_t)number_of(row, "seeders");
    out->leechers = (uint32_t)number_of(row, "leechers");
    out->copies = read_copies(json_object_get(row, "copies"), out->seeders);
    out->file.piece_count = (uint32_t)number_of(row, "pieces");
    out->file.piece_length = (uint32_t)number_of(row, "piece_length");
    out->file.files = (uint32_t)number_of(row, "files");
    out->file.is_directory = json_is_true(json_object_get(row, "directory"));
    if (path != NULL && !out->file.is_directory &&
        manifest_listed_path_fits(path, l->name)) {
        out->file.path = path;
    }
}

const struct catalog_file *catalog_put(struct catalog *k, json_t *json)
{
    struct catalog_row row = {.check = CATALOG_UNCHECKED};
    const struct listing *l = &row.file.listing;
    struct catalog_file *f;

    read_row(k, json, &row);
    f = get(k, l->hash);
    if (f != NULL && !f->is_nearby && has_listing(f, l)) {
        k->totals.listed += !f->is_listed;
        f->is_listed = true;
        set_path(k, f, row.file.path);
        if (f->time != row.time || f->seeders != row.seeders ||
            f->leechers != row.leechers ||
            !has_copies(f, &row.copies)) { /* the rest follows from the hash */
            describe(f, &row);
            touch(k, f);
        }
        return f;
    }
    if (f != NULL) {
        drop_file(k, f);
    }
    find_predecessor(k, &row);
    f = lines_is_hex(l->hash, sizeof l->hash - 1) ? add_file(k, &row, false)
                                                  : NULL;
    if (f != NULL) {
        serials_set_gone(k->seen, l, false);
    }
    return f;
}

void catalog_put_counts(struct catalog *k, json_t *page_or_notice)
{
    json_t *counts = json_object_get(page_or_notice, "counts");
    const json_t *differing = json_object_get(page_or_notice, "copies");
    const char *hash;
    json_t *pair;

    json_object_foreach(counts, hash, pair)
    {
        uint32_t all = (uint32_t)json_integer_value(json_array_get(pair, 0));
        uint32_t some = (uint32_t)json_integer_value(json_array_get(pair, 1));
        struct catalog_copies copies =
            read_copies(json_object_get(differing, hash), all);
        struct catalog_file *f = get(k, hash);

        if (f != NULL && (f->seeders != all || f->leechers != some ||
                          !has_copies(f, &copies))) {
            f->copies = copies;
            f->seeders = all;
            f->leechers = some;
            touch(k, f);
        }
    }
}

static bool has_name_by(void *arg, const struct listing *l)
{
    const struct catalog_file *f = first_named(arg, l->name);

    while (f != NULL && strcmp(f->by, l->by) != 0) {
        f = next_named(f);
    }
    return f != NULL;
}

static void begin_whole_list(struct catalog *k)
{
    for (size_t i = 0; i < k->totals.files; i++) {
        k->files[i]->is_listed = false;
    }
    k->totals.listed = 0;
    k->totals.is_cut = false;
    k->is_in_whole_list = true;
}

static void end_whole_list(struct catalog *k, const json_t *page)
{
    for (size_t i = k->totals.files; i-- > 0;) {
        if (!k->files[i]->is_listed) {
            drop_file(k, k->files[i]);
        }
    }
    if (!json_is_true(json_object_get(page, "read_only"))) {
        serials_sweep(k->seen, has_name_by, k);
    }
    k->is_in_whole_list = false;
}

/* What stays is not checked again. */
void catalog_take(struct catalog *k, json_t *page)
{
    json_t *removed = json_object_get(page, "removed");
    json_t *rows = json_object_get(page, "items");

    catalog_begin_offers(k);
    catalog_end_offers(k);
    if (removed == NULL) {
        begin_whole_list(k);
    }
    for (size_t i = 0; i < json_array_size(removed); i++) {
        catalog_drop(k, json_string_value(json_array_get(removed, i)));
    }
    for (size_t i = 0; i < json_array_size(rows); i++) {
        (void)catalog_put(k, json_array_get(rows, i));
    }
    catalog_put_counts(k, page);
    if (k->is_in_whole_list && !json_is_string(json_object_get(page, "next"))) {
        end_whole_list(k, page);
    }
}

/* ---- What members hold -------------------------------------------------- */

bool catalog_is_gone(const struct catalog *k, const struct listing *l)
{
    return catalog_is_older(k, l) || serials_is_withdrawn(k->seen, l) ||
           serials_is_gone(k->seen, l);
}

static void set_replaced(struct catalog *k, struct catalog_file *f, bool is)
{
    tally(k, f, -1);
    f->is_replaced = is;
    f->was_replaced = true;
    judge(k, f);
    tally(k, f, 1);
}

void catalog_begin_offers(struct catalog *k)
{
    for (size_t i = k->has_offers ? k->totals.files : 0; i-- > 0;) {
        struct catalog_file *f = k->files[i];

        f->near_seeders = f->near_leechers = 0;
        f->is_offered = f->is_outdated = false;
    }
}

void catalog_end_offers(struct catalog *k)
{
    size_t i = k->has_offers ? k->totals.files : 0;

    k->has_offers = false;
    while (i-- > 0) {
        struct catalog_file *f = k->files[i];

        if (f->is_nearby && (!f->is_offered || f->is_outdated)) {
            drop_file(k, f);
            continue;
        }
        if (f->is_replaced != f->is_outdated) {
            set_replaced(k, f, f->is_outdated);
        }
        if (f->told_seeders != f->near_seeders ||
            f->told_leechers != f->near_leechers) {
            f->told_seeders = f->near_seeders;
            f->told_leechers = f->near_leechers;
            enqueue(k, CATALOG_FOR_SCREEN, f);
        }
        k->has_offers |=
            f->is_offered || f->near_seeders + f->near_leechers > 0;
    }
}

/* The serial is remembered, so that the older version does not pass for the
 * newest when the holders of this one go. */
static void replace(struct catalog *k, struct catalog_file *older,
                    const struct catalog_file *newer)
{
    if (older->by == newer->by && older->serial < newer->serial &&
        newer->is_nearby && newer->is_offered &&
        is_by_author(person_of(newer->by)->member, newer->signer)) {
        const struct listing l = catalog_listing(newer);

        older->is_outdated = true;
        if (l.serial > serials_newest(k->seen, &l)) {
            catalog_note(k, &l, false);
        }
    }
}

/* `f` has its hash, or is NULL. The first offer of a hash gives the listing. */
static struct catalog_file *add_offer(struct catalog *k, struct catalog_file *f,
                                      const struct catalog_offer *o)
{
    const struct listing *l = &o->listing;
    struct catalog_row row = {.file = *o, .check = CATALOG_SIGNED};

    if (listing_state(l, k->roster) != LISTING_COUNTS ||
        catalog_is_gone(k, l)) {
        return NULL;
    }
    if (f != NULL && !has_listing(f, l)) {
        drop_file(k, f);
        f = NULL;
    }
    if (f == NULL) {
        row.time = l->serial <= UINT32_MAX ? (int64_t)l->serial : 0;
        find_predecessor(k, &row);
        f = add_file(k, &row, true);
    }
    for (struct catalog_file *other = first_named(k, l->name);
         f != NULL && other != NULL; other = next_named(other)) {
        f->is_offered = true;
        replace(k, other, f);
        replace(k, f, other);
    }
    return f;
}

void catalog_put_offer(struct catalog *k, const struct catalog_offer *o)
{
    struct catalog_file *f = get(k, o->listing.hash);

    k->has_offers = true;
    if (f == NULL || (f->is_nearby && !f->is_offered)) {
        f = add_offer(k, f, o);
    } else {
        catalog_checked(k, &o->listing, true);
    }
    if (f != NULL && f->is_nearby && f->path == NULL && !f->is_directory &&
        strcmp(f->name, o->listing.name) == 0) {
        set_path(k, f, o->path);
    }
    if (f != NULL) {
        f->near_seeders += o->has_all;
        f->near_leechers += !o->has_all;
    }
}

void catalog_put_forwarded(struct catalog *k, const struct catalog_offer *o,
                           unsigned seeders, unsigned leechers)
{
    struct catalog_file *f = get(k, o->listing.hash);

    if (f != NULL) {
        seeders = f->near_seeders > seeders ? f->near_seeders : seeders;
        leechers = f->near_leechers > leechers ? f->near_leechers : leechers;
    }
    catalog_put_offer(k, o);
    f = get(k, o->listing.hash);
    if (f != NULL) {
        f->near_seeders = (uint16_t)seeders;
        f->near_leechers = (uint16_t)leechers;
    }
}

/* ---- Life --------------------------------------------------------------- */

struct catalog *catalog_new(const struct roster *r, struct serials *seen)
{
    struct catalog *k = mem_calloc(1, sizeof *k);

    k->roster = roster_copy(r);
    k->seen = seen;
    k->people = map_new();
    k->dropped = map_new();
    siphash_secret(k->secret);
    grow(k, FIRST_ROOM);
    for (size_t i = 0; i < QUEUES; i++) {
        buf_init(&k->queues[i], SIZE_MAX / 2);
    }
    return k;
}

void catalog_free(struct catalog *k)
{
    if (k == NULL) {
        return;
    }
    for (unsigned i = 0; i < QUEUES; i++) {
        while (dequeue(k, i) != NULL) {
            /* frees the dropped ones */
        }
    }
    for (size_t i = 0; i < k->totals.files; i++) {
        free_file(k->files[i]);
    }
    free(k->files);
    free(k->buckets);
    map_free(k->people, free);
    map_free(k->dropped, free);
    roster_free(k->roster);
    free(k);
}
