/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/dedup_sources.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/index/kept.h"
#include "engine/local/index/pack.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/local/trash/trash.h"
#include "engine/local/update/diff.h"
#include "engine/local/update/planfile.h"
#include "engine/local/update/storage_update.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum {
    BUCKETS = 1 << 16,
    TRIES = 8, /* candidates that are tried for one root */
    /* Reading manifests is paid from a budget, so that its cost does not grow
     * with the number of rows. The unit is one file of a manifest, and each
     * block that a download wants adds one unit. */
    FIRST_CREDIT = 1 << 15,
    ITEM_COST = 16,
    /* A folder is entered by the log2 of its cost, in place of a size. */
    FOLDER_CLASSES = 32,
    /* How often a search reads again because folders have changed meanwhile. */
    REPEATS = 3,
};

/* The last two are former files. */
enum source_kind { SOURCE_CURRENT, SOURCE_IN_FOLDER, SOURCE_IN_TRASH };

/* An entry of the table: either a row whose manifest is unread, keyed by its
 * size, or one file of a row, keyed by its Merkle root. */
struct dedup_source {
    struct dedup_source *next;
    uint64_t key;
    struct index_key row;
    enum source_kind kind;
    char path[]; /* "" or "/...", to append to the row's file name */
};

struct dedup_sources {
    struct index *index;
    dedup_sources_judge judge;
    void *arg;
    struct dedup_source **buckets; /* NULL until a download needs them */
    uint64_t secret[2], credit;
    /* The number of entries, and an upper bound of those of removed rows. */
    size_t count, stale;
    unsigned searches; /* number of searches in progress */
    unsigned folders;  /* how many were entered; may wrap */
};

struct dedup_search {
    struct dedup_sources *s;
    uint64_t secret[2]; /* SipHash key for the download's group */
    const struct manifest_file **files;
    size_t file_count;
    struct dedup_source *unread, *read;
    struct index_key reading; /* the row that the worker is at */
    unsigned folders,
        repeats; /* the former as in `s`, when `unread` was taken */
    struct disk_port *port;
    struct profiledb *db;
    struct item_record *record;
    struct filejob_wish wish;
    filejob_opened_cb cb;
    void *arg;
};

/* ---- The table ---------------------------------------------------------- */

static void group_secret(const struct dedup_sources *s, const char *group_id,
                         uint64_t out[2])
{
    out[0] = siphash(s->secret, (const uint8_t *)group_id, strlen(group_id));
    out[1] = s->secret[1];
}

static uint64_t size_key(const uint64_t secret[2], uint64_t size)
{
    return siphash(secret, (const uint8_t *)&size, sizeof size);
}

static uint64_t cost_of(const struct index_row *row)
{
    return ITEM_COST + (uint64_t)row->files + row->piece_count / 8;
}

static void push(struct dedup_source **list, uint64_t key, struct index_key row,
                 enum source_kind kind, const char *path)
{
    const size_t size = strlen(path) + 1;
    struct dedup_source *n = mem_alloc(sizeof *n + size);

    n->next = *list;
    n->key = key;
    n->row = row;
    n->kind = kind;
    memcpy(n->path, path, size);
    *list = n;
}

static void move_first(struct dedup_source **from, struct dedup_source **to)
{
    struct dedup_source *n = *from;

    *from = n->next;
    n->next = *to;
    *to = n;
}

static void free_list(struct dedup_source *n)
{
    for (struct dedup_source *next; n != NULL; n = next) {
        next = n->next;
        free(n);
    }
}

static void clear(struct dedup_sources *s)
{
    for (size_t i = 0; s->buckets != NULL && i < BUCKETS; i++) {
        free_list(s->buckets[i]);
    }
    free(s->buckets);
    s->buckets = NULL;
    s->count = s->stale = 0;
    index_unobserve(s->index, s);
}

/* A folder is entered twice: for its former files while it is unfinished, and
 * again when it is complete. */
static bool needs_entry(const struct index_row *row)
{
    if (row->is_sibling) {
        return false;
    }
    if (row->state >= INDEX_COMPLETE) {
        return row->is_directory || row->size > MANIFEST_BLOCK;
    }
    return row->is_directory && row->pending == NULL &&
           !row->was_unfinished_sibling;
}

static void add_row(struct dedup_sources *s, struct index_row *row)
{
    uint64_t secret[2], key;

    group_secret(s, row->group_id, secret);
    key = size_key(secret, row->is_directory
                               ? 63 - (uint64_t)__builtin_clzll(cost_of(row))
                               : row->size);
    push(&s->buckets[key % BUCKETS], key, row->key, SOURCE_CURRENT, "");
    row->is_sibling = row->state >= INDEX_COMPLETE;
    row->was_unfinished_sibling |= !row->is_sibling;
    s->folders += row->is_directory;
    s->count++;
}

static void on_row(void *siblings, const struct index_row *row, bool is_removed)
{
    struct dedup_sources *s = siblings;

    if (is_removed && (row->is_sibling || row->was_unfinished_sibling)) {
        s->stale += 2 + (size_t)row->files + row->files_former;
    } else if (!is_removed && needs_entry(row)) {
        add_row(s, index_find(s->index, &row->key));
    }
}

/* Build the table at the first use, and again when over half of a large table
 * may be stale. */
static void prepare(struct dedup_sources *s)
{
    struct index_row *row;
    size_t cursor = 0;

    if (s->searches == 0 && s->stale > s->count / 2 + FIRST_CREDIT) {
        clear(s);
    }
    if (s->buckets == NULL) {
        s->buckets = mem_calloc(BUCKETS, sizeof(struct dedup_source *));
        while ((row = index_next(s->index, NULL, &cursor)) != NULL) {
            row->is_sibling = row->was_unfinished_sibling = false;
            row->files_former = 0;
            on_row(s, row, false);
        }
        index_observe(s->index, on_row, s);
    }
}

struct dedup_sources *dedup_sources_new(struct index *x,
                                        dedup_sources_judge judge, void *arg)
{
    struct dedup_sources s = {x, judge, arg, .credit = FIRST_CREDIT};

    siphash_secret(s.secret);
    return mem_dup(&s, sizeof s);
}

void dedup_sources_free(struct dedup_sources *s)
{
    if (s != NULL) {
        clear(s);
        free(s);
    }
}

/* ---- A search ----------------------------------------------------------- */

/* Choose the files to search for, and add their blocks to the budget. An update
 * looks only for contents that its previous version lacks. */
static void choose_files(struct dedup_search *k)
{
    const struct item_record *r = k->record, *old = k->wish.previous;
    struct diff *d =
        old != NULL && old->complete && !item_is_one_version(old, r)
            ? diff_new(old->manifest, r->manifest)
            : NULL;

    k->files =
        mem_calloc(r->manifest->file_count + 1, sizeof(struct manifest_file *));
    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        const struct manifest_file *f = &r->manifest->files[i];

        if (f->size > MANIFEST_BLOCK && choice_has(r->chosen, i) &&
            (d == NULL || d->new_files[i].content == DIFF_NONE)) {
            k->files[k->file_count++] = f;
            k->s->credit += f->size / MANIFEST_BLOCK;
        }
    }
    diff_free(d);
}

/* Move the unread rows of this size or folder class to k->unread, as far as the
 * budget allows. */
static void take_unread(struct dedup_search *k, uint64_t size)
{
    struct dedup_sources *s = k->s;
    const uint64_t key = size_key(k->secret, size);
    struct dedup_source **at = &s->buckets[key % BUCKETS];

    while (*at != NULL) {
        const struct index_row *row =
            (*at)->key == key ? index_get(s->index, (*at)->row.hash) : NULL;
        const uint64_t cost = row != NULL ? cost_of(row) : 0;

        if ((*at)->key != key ||
            (row != NULL &&
             index_is_at(row, k->record->directory, k->record->file_name))) {
            at = &(*at)->next;
        } else if (row == NULL) {
            struct dedup_source *gone = *at;

            *at = gone->next;
            s->count--;
            free(gone);
        } else if (cost <= s->credit) {
            s->credit -= cost;
            s->count--;
            move_first(at, &k->unread);
        } else {
            return;
        }
    }
}

static void take_unread_folders(struct dedup_search *k)
{
    k->folders = k->s->folders;
    for (uint64_t class = 0; class < FOLDER_CLASSES; class ++) {
        take_unread(k, class);
    }
}

static void note_file(struct dedup_search *k, const uint8_t *root,
                      enum source_kind kind, const char *path)
{
    push(&k->read, siphash(k->secret, root, MANIFEST_HASH), k->reading, kind,
         path);
}

static void note_files(struct dedup_search *k, const struct item_record *r,
                       enum source_kind kind)
{
    for (uint32_t i = 0; i < r->manifest->file_count; i++) {
        const struct planfile f = planfile_locate(r, i);

        if (f.size > MANIFEST_BLOCK) {
            note_file(k, f.root, kind, f.path + strlen(r->file_name));
        }
        planfile_close(&f);
    }
}

static void note_trashed(void *search, const uint8_t *root, const char *place,
                         const char *path)
{
    (void)place;
    (void)path;
    note_file(search, root, SOURCE_IN_TRASH, "");
}

/* In the order in which an update moves files, so that none is missed. */
static void note_former_files(struct dedup_search *k,
                              const struct item_record *r)
{
    struct map *kept = map_new();
    const struct kept_file *f;
    struct item_record *base;

    if (!r->complete && item_base_load(k->db, r->copy, &base) == 0) {
        note_files(k, base, SOURCE_IN_FOLDER);
        item_record_free(base);
    }
    (void)kept_load(k->db, r->copy, kept);
    for (size_t at = 0; (f = map_next(kept, &at, NULL, NULL)) != NULL;) {
        char *path = mem_printf("/%s", f->path);

        note_file(k, f->root, SOURCE_IN_FOLDER, path);
        free(path);
    }
    map_free(kept, free);
    trash_each_root(k->db, r, note_trashed, k);
}

/* While an update opens, its copy may still have the previous version's record.
 */
static void read_row(struct dedup_search *k, struct index_key key)
{
    struct item_record *r = item_load_at(k->db, key.copy, NULL);

    if (r == NULL) {
        return;
    }
    k->reading = key;
    if (r->complete) {
        const bool is_current =
            memcmp(r->manifest->hash, key.hash, INDEX_HASH) == 0;

        note_files(k, r, is_current ? SOURCE_CURRENT : SOURCE_IN_FOLDER);
    }
    if (r->manifest->is_directory) {
        note_former_files(k, r);
    }
    item_record_free(r);
}

static void read_work(void *search)
{
    struct dedup_search *k = search;

    for (const struct dedup_source *n = k->unread;
         n != NULL && !disk_is_ending(); n = n->next) {
        read_row(k, n->row);
    }
}

static bool has_same_author(const struct dedup_search *k,
                            const struct index_row *row)
{
    return strcmp(row->by, k->record->listing.by) == 0;
}

/* The row that has the file `n`, or NULL. A former file belongs to one copy,
 * and is only for its author's items. */
static struct index_row *row_of(const struct dedup_search *k,
                                const struct dedup_source *n)
{
    struct index_row *row;

    if (n->kind == SOURCE_CURRENT) {
        return index_get(k->s->index, n->row.hash);
    }
    row = index_find(k->s->index, &n->row);
    return row != NULL && has_same_author(k, row) ? row : NULL;
}

static void add_to_wish(struct dedup_search *k, const uint8_t *root,
                        const struct dedup_source *n,
                        const struct index_row *row)
{
    char *path = mem_printf("%s%s", row->file_name, n->path);

    pack_bytes(&k->wish.siblings, root, MANIFEST_HASH);
    pack_text(&k->wish.siblings, row->directory);
    pack_text(&k->wish.siblings, n->kind != SOURCE_IN_TRASH ? path : NULL);
    pack_text(&k->wish.siblings, has_same_author(k, row) ? row->name : NULL);
    free(path);
}

/* Add the sources of `f` that are of this kind to the wish. `judged` caches the
 * rows that the judge has accepted. */
static void find_file(struct dedup_search *k, const struct manifest_file *f,
                      enum source_kind kind, struct map *judged)
{
    const struct dedup_sources *s = k->s;
    const uint64_t key = siphash(k->secret, f->root, sizeof f->root);
    int tries = TRIES;

    for (const struct dedup_source *n = s->buckets[key % BUCKETS];
         n != NULL && tries > 0; n = n->next) {
        struct index_row *row =
            n->key == key && n->kind == kind ? row_of(k, n) : NULL;

        tries -= row != NULL;
        if (row != NULL &&
            (map_get(judged, &row->key, sizeof row->key) != NULL ||
             s->judge(s->arg, row, k->record))) {
            (void)map_put(judged, &row->key, sizeof row->key, row);
            add_to_wish(k, f->root, n, row);
        }
    }
}

static void search_free(struct dedup_search *k)
{
    free_list(k->unread);
    free_list(k->read);
    free(k->files);
    free(k);
}

static void search_drop(void *search)
{
    struct dedup_search *k = search;

    item_record_free(k->record);
    filejob_wish_close(&k->wish);
    search_free(k);
}

static void enter_files(struct dedup_search *k)
{
    struct dedup_sources *s = k->s;

    for (; k->read != NULL; s->count++) {
        if (k->read->kind != SOURCE_CURRENT) {
            struct index_row *row = index_find(s->index, &k->read->row);

            if (row != NULL) {
                row->files_former++;
            } else {
                s->stale++;
            }
        }
        move_first(&k->read, &s->buckets[k->read->key % BUCKETS]);
    }
    free_list(k->unread);
    k->unread = NULL;
}

static void search_done(void *search);

static void start_reading(struct dedup_search *k)
{
    disk_submit(k->port, &(struct disk_job){.work = read_work,
                                            .done = search_done,
                                            .drop = search_drop,
                                            .arg = k,
                                            .lane = k->s,
                                            .class = DISK_NORMAL});
}

static void search_done(void *search)
{
    struct dedup_search *k = search;
    struct map *judged;

    enter_files(k);
    if (k->file_count > 0 && k->folders != k->s->folders &&
        k->repeats++ < REPEATS) {
        take_unread_folders(k);
        start_reading(k);
        return;
    }
    k->s->searches--;
    judged = map_new();
    buf_init(&k->wish.siblings, PACK_MAX);
    for (size_t i = 0; i < k->file_count; i++) {
        find_file(k, k->files[i], SOURCE_CURRENT, judged);
        find_file(k, k->files[i], SOURCE_IN_TRASH, judged);
        find_file(k, k->files[i], SOURCE_IN_FOLDER, judged);
    }
    map_free(judged, NULL);
    filejob_open_download(k->port, k->db, k->record, &k->wish,
                          storage_update_open, k->cb, k->arg);
    search_free(k);
}

void dedup_sources_open_download(struct dedup_sources *s,
                                 struct disk_port *port, struct profiledb *db,
                                 struct item_record *r,
                                 const struct filejob_wish *w,
                                 filejob_opened_cb cb, void *arg)
{
    struct dedup_search *k;

    if (s == NULL || r->manifest->size <= MANIFEST_BLOCK) {
        filejob_open_download(port, db, r, w, storage_update_open, cb, arg);
        return;
    }
    k = mem_alloc(sizeof *k);
    *k = (struct dedup_search){s,          .port = port, .db = db, .record = r,
                               .wish = *w, cb,           arg};
    choose_files(k);
    if (k->file_count > 0) {
        prepare(s);
        group_secret(s, r->listing.group, k->secret);
        for (size_t i = 0; i < k->file_count; i++) {
            take_unread(k, k->files[i]->size);
        }
        take_unread_folders(k);
    }
    /* Go through the worker if there are manifests to read, or to queue behind
     * an earlier search, which may be reading those that this one needs. */
    if (s->searches++ > 0 ? k->file_count == 0 : k->unread == NULL) {
        search_done(k);
        return;
    }
    start_reading(k);
}
