/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/index/index.h"

#include <assert.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/queue.h>

#include "trust/listing.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"

/* The hash tables are chained through the nodes, because an entry in a struct
 * map for each of them would take more memory than the row itself. All but
 * BY_HASH are built on first use, to keep startup fast. */
enum index_table { BY_HASH, BY_NAME, BY_PLACE, BY_SPELLING, TABLES };
enum index_list { OF_ALL, OF_GROUP, OF_LIVE, LISTS };
enum { TEXTS = 9, FIRST_BUCKETS = 64, BUILD_BATCH = 64, WALK_AHEAD = 16 };

struct index_node {
    struct index_row row; /* first, so that node_of() can cast */
    struct index_node *next[TABLES];
    uint32_t code; /* bucket hash of row.hash, cached for rehashing */
    uint32_t slot[LISTS];
    bool is_in_block;
    char name[];
};

/* When many rows are loaded, their nodes are allocated from large blocks. That
 * saves a system call and a page fault for every dozen rows. The space of a
 * removed node is not reused. */
enum { BLOCK_AFTER = 4096 /* rows */, BLOCK_BYTES = 512 << 10 };
struct node_block {
    struct node_block *older;
    size_t used;
    _Alignas(struct index_node) uint8_t bytes[BLOCK_BYTES];
};

struct buckets {
    struct index_node **heads; /* NULL: not built */
    size_t count;              /* a power of two */
};

/* A list of nodes, as an array with gaps. A node never changes its slot, so a
 * cursor can be a plain index. */
struct slots {
    struct index_node **nodes; /* NULL marks a free slot */
    size_t room, end, count;
    size_t hole; /* no slot before it is free */
    char *group; /* or NULL */
};

/* An interned string, with a reference count. */
struct shared_text {
    size_t users;
    char text[];
};

struct observer {
    SLIST_ENTRY(observer) link;
    index_observer tell;
    void *arg;
    bool sees_further;
};

struct index {
    pthread_mutex_t lock; /* held to change what index_find_offered() reads */
    uint64_t secret[2];
    struct buckets tables[TABLES];
    struct slots all, live;
    size_t further;        /* number of further copies */
    struct map *groups;    /* name -> struct slots */
    struct slots *largest; /* cached entry of `groups`; or NULL */
    struct map *texts;     /* text -> struct shared_text */
    /* The node put last, or NULL. The next one probably has the same
     * strings. */
    struct index_node *last;
    struct node_block *block;
    SLIST_HEAD(, observer) observers;
};

static struct index_node *node_of(const struct index_row *row)
{
    return (struct index_node *)(uintptr_t)row;
}

/* ---- Lists -------------------------------------------------------------- */

static void slots_add(struct slots *s, struct index_node *n,
                      enum index_list list)
{
    s->hole = s->count == s->end ? s->end : s->hole;
    while (s->hole < s->end && s->nodes[s->hole] != NULL) {
        s->hole++;
    }
    if (s->hole == s->room) {
        s->room = 2 * s->room + 1;
        s->nodes = mem_resize(s->nodes, s->room, sizeof(struct index_node *));
    }
    s->end += s->hole == s->end;
    s->nodes[s->hole] = n;
    s->count++;
    n->slot[list] = (uint32_t)s->hole;
}

static void slots_remove(struct slots *s, size_t slot)
{
    s->nodes[slot] = NULL;
    s->count--;
    while (s->end > 0 && s->nodes[s->end - 1] == NULL) {
        s->end--;
    }
    s->hole = slot < s->hole ? slot : s->hole;
}

static struct index_row *slots_next(const struct slots *s, size_t *cursor)
{
    while (s != NULL && *cursor < s->end) {
        struct index_node *n = s->nodes[(*cursor)++];
        size_t ahead = *cursor + WALK_AHEAD;

        /* Callers mostly test the rows' flags, so prefetch those. */
        if (ahead < s->end && s->nodes[ahead] != NULL) {
            __builtin_prefetch(&s->nodes[ahead]->row.state);
            __builtin_prefetch(&s->nodes[ahead]->row.is_offered);
        }
        if (n != NULL) {
            return &n->row;
        }
    }
    return NULL;
}

static void slots_free(void *value)
{
    struct slots *s = value;

    free(s->nodes);
    free(s->group);
    free(s);
}

/* Loading and iterating ask for the same group for every row, so the largest
 * group is tried before the map. */
static struct slots *group_slots(const struct index *x, const char *group)
{
    return x->largest != NULL && strcmp(x->largest->group, group) == 0
               ? x->largest
               : map_get_text(x->groups, group);
}

static const struct slots *slots_of(const struct index *x, const char *group)
{
    return group != NULL ? group_slots(x, group) : &x->all;
}

static void enter_group(struct index *x, struct index_node *n)
{
    struct slots *s = group_slots(x, n->row.group);

    if (s == NULL) {
        s = mem_calloc(1, sizeof *s);
        s->group = mem_strdup(n->row.group);
        map_put_text(x->groups, n->row.group, s);
    }
    if (x->largest == NULL || s->count >= x->largest->count) {
        x->largest = s;
    }
    slots_add(s, n, OF_GROUP);
}

static void leave_group(struct index *x, const struct index_node *n)
{
    struct slots *s = map_get_text(x->groups, n->row.group);

    slots_remove(s, n->slot[OF_GROUP]);
    if (s->count == 0) {
        x->largest = x->largest != s ? x->largest : NULL;
        slots_free(map_remove_text(x->groups, n->row.group));
    }
}

size_t index_count(const struct index *x, const char *group)
{
    const struct slots *s = slots_of(x, group);

    return s != NULL ? s->count : 0;
}

size_t index_count_further(const struct index *x)
{
    return x->further;
}

struct index_row *index_next_copy(const struct index *x, const char *group,
                                  size_t *cursor)
{
    return slots_next(slots_of(x, group), cursor);
}

struct index_row *index_next(const struct index *x, const char *group,
                             size_t *cursor)
{
    const struct slots *s = slots_of(x, group);
    struct index_row *row;

    do {
        row = slots_next(s, cursor);
    } while (row != NULL && row->role != INDEX_MAIN);
    return row;
}

const char *index_next_group(const struct index *x, size_t *cursor)
{
    const struct slots *s = map_next(x->groups, cursor, NULL, NULL);

    return s != NULL ? s->nodes[s->end - 1]->row.group : NULL;
}

size_t index_count_transfers(const struct index *x)
{
    return x->live.count;
}

struct transfer *index_next_transfer(const struct index *x, size_t *cursor)
{
    const struct index_row *row = slots_next(&x->live, cursor);

    return row != NULL ? row->transfer : NULL;
}

void index_set_transfer(struct index *x, struct index_row *row,
                        struct transfer *t)
{
    assert(row->transfer == NULL || t == NULL);
    if (row->transfer == NULL && t != NULL) {
        slots_add(&x->live, node_of(row), OF_LIVE);
    } else if (row->transfer != NULL && t == NULL) {
        slots_remove(&x->live, node_of(row)->slot[OF_LIVE]);
    }
    row->transfer = t;
    index_changed(x, row);
}

/* ---- Maps --------------------------------------------------------------- */

static uint64_t code_of_text(const struct index *x, const char *text)
{
    return siphash(x->secret, (const uint8_t *)text, strlen(text));
}

static uint64_t code_of_place(const struct index *x, const char *directory,
                              const char *file_name)
{
    return code_of_text(x, directory) * 3 + code_of_text(x, file_name);
}

static uint64_t code_of(const struct index *x, enum index_table table,
                        const struct index_node *n)
{
    uint64_t code;
    char *key;

    if (table == BY_HASH) {
        return n->code;
    }
    if (table == BY_NAME) {
        return code_of_text(x, n->row.name);
    }
    if (table == BY_PLACE) {
        return code_of_place(x, n->row.directory, n->row.file_name);
    }
    key = spelling_name_key(n->row.name);
    code = code_of_text(x, key);
    free(key);
    return code;
}

static struct index_node **bucket(const struct index *x, enum index_table table,
                                  uint64_t code)
{
    return &x->tables[table].heads[code & (x->tables[table].count - 1)];
}

static void chain(struct index_node **head, enum index_table table,
                  struct index_node *n)
{
    n->next[table] = *head;
    *head = n;
}

/* Build or grow a hash table. Nodes are processed in batches with prefetching,
 * so that the cache misses on nodes and buckets overlap. */
static void build(struct index *x, enum index_table table)
{
    struct buckets *b = &x->tables[table];
    struct index_node *nodes[BUILD_BATCH], **heads[BUILD_BATCH];
    size_t cursor = 0, count;

    free(b->heads);
    for (b->count = FIRST_BUCKETS; b->count < x->all.count;) {
        b->count *= 2;
    }
    b->heads = mem_calloc(b->count, sizeof(struct index_node *));
    do {
        for (count = 0; count < BUILD_BATCH && cursor < x->all.end; cursor++) {
            nodes[count] = x->all.nodes[cursor];
            if (nodes[count] != NULL) {
                __builtin_prefetch(&nodes[count]->row.name);
                __builtin_prefetch(nodes[count]->next, 1);
                __builtin_prefetch(nodes[count++]->name);
            }
        }
        for (size_t i = 0; i < count; i++) {
            heads[i] = bucket(x, table, code_of(x, table, nodes[i]));
            __builtin_prefetch(heads[i], 1);
        }
        for (size_t i = 0; i < count; i++) {
            chain(heads[i], table, nodes[i]);
        }
    } while (count > 0);
}

/* Add `n` to each hash table that is built. It must be in x->all already,
 * because growing a table rebuilds it from that list. */
static void enter_tables(struct index *x, struct index_node *n)
{
    for (enum index_table table = 0; table < TABLES; table++) {
        if (x->tables[table].heads == NULL) {
            continue;
        }
        if (x->all.count > x->tables[table].count) {
            build(x, table);
        } else {
            chain(bucket(x, table, code_of(x, table, n)), table, n);
        }
    }
}

static void leave_tables(struct index *x, const struct index_node *n)
{
    for (enum index_table table = 0; table < TABLES; table++) {
        if (x->tables[table].heads != NULL) {
            struct index_node **at = bucket(x, table, code_of(x, table, n));

            while (*at != n) {
                at = &(*at)->next[table];
            }
            *at = n->next[table];
        }
    }
}

/* Returns the node after `after` in its chain, or the first in the bucket of
 * `code`. The caller must still compare the key. */
static struct index_node *candidate(struct index *x, enum index_table table,
                                    uint64_t code,
                                    const struct index_row *after)
{
    if (x->tables[table].heads == NULL) {
        build(x, table);
    }
    return after != NULL ? node_of(after)->next[table]
                         : *bucket(x, table, code);
}

static struct index_node *first_by_hash(const struct index *x, uint64_t code)
{
    return x->tables[BY_HASH].heads != NULL ? *bucket(x, BY_HASH, code) : NULL;
}

static struct index_node *
with_hash(struct index_node *n, const uint8_t hash[INDEX_HASH], uint32_t code)
{
    while (n != NULL &&
           (n->code != code || memcmp(n->row.hash, hash, INDEX_HASH) != 0)) {
        n = n->next[BY_HASH];
    }
    return n;
}

static uint32_t code_of_hash(const struct index *x,
                             const uint8_t hash[INDEX_HASH])
{
    return (uint32_t)siphash(x->secret, hash, INDEX_ID);
}

static struct index_node *find(const struct index *x,
                               const struct index_key *key, uint32_t code)
{
    struct index_node *n = with_hash(first_by_hash(x, code), key->hash, code);

    while (n != NULL && !index_key_equal(&n->row.key, key)) {
        n = with_hash(n->next[BY_HASH], key->hash, code);
    }
    return n;
}

struct index_row *index_with_hash(const struct index *x,
                                  const uint8_t hash[INDEX_HASH],
                                  const struct index_row *after)
{
    const uint32_t code =
        after != NULL ? node_of(after)->code : code_of_hash(x, hash);

    return (struct index_row *)with_hash(
        after != NULL ? node_of(after)->next[BY_HASH] : first_by_hash(x, code),
        hash, code);
}

struct index_row *index_wanted(const struct index *x,
                               const uint8_t hash[INDEX_HASH])
{
    struct index_row *row = NULL, *ordered = NULL;

    while ((row = index_with_hash(x, hash, row)) != NULL &&
           (row->pending != NULL || row->role != INDEX_MAIN)) {
        ordered = row->role == INDEX_MAIN ? row : ordered;
    }
    return row != NULL ? row : ordered;
}

char *index_find_offered(struct index *x, const uint8_t id[INDEX_ID],
                         uint8_t hash[INDEX_HASH])
{
    const struct index_node *n;
    char *group = NULL;

    pthread_mutex_lock(&x->lock);
    n = first_by_hash(x, siphash(x->secret, id, INDEX_ID));
    while (n != NULL && (!n->row.is_offered || n->row.is_standby ||
                         memcmp(n->row.hash, id, INDEX_ID) != 0)) {
        n = n->next[BY_HASH];
    }
    if (n != NULL) {
        memcpy(hash, n->row.hash, INDEX_HASH);
        group = mem_strdup(n->row.group);
    }
    pthread_mutex_unlock(&x->lock);
    return group;
}

void index_set_offered(struct index *x, struct index_row *row, bool is_offered)
{
    if (row->is_offered != is_offered) {
        pthread_mutex_lock(&x->lock);
        row->is_offered = is_offered;
        pthread_mutex_unlock(&x->lock);
        index_changed(x, row);
    }
}

void index_set_standby(struct index *x, struct index_row *row, bool is_standby)
{
    pthread_mutex_lock(&x->lock);
    row->is_standby = is_standby;
    pthread_mutex_unlock(&x->lock);
    index_changed(x, row);
}

struct index_row *index_active(const struct index *x,
                               const uint8_t hash[INDEX_HASH])
{
    struct index_row *row = NULL;

    do {
        row = index_with_hash(x, hash, row);
    } while (row != NULL && (row->pending != NULL || row->is_standby));
    return row;
}

struct index_row *index_active_hex(const struct index *x, const char *hash)
{
    uint8_t bytes[INDEX_HASH];

    return hex_decode(hash, bytes, sizeof bytes) == 0 ? index_active(x, bytes)
                                                      : NULL;
}

struct index_row *index_wanted_hex(const struct index *x, const char *hash)
{
    uint8_t bytes[INDEX_HASH];

    return hex_decode(hash, bytes, sizeof bytes) == 0 ? index_wanted(x, bytes)
                                                      : NULL;
}

static struct index_row *with_record(struct index_row *row)
{
    return row != NULL && row->pending == NULL ? row : NULL;
}

struct index_row *index_find(const struct index *x, const struct index_key *key)
{
    return with_record(
        (struct index_row *)find(x, key, code_of_hash(x, key->hash)));
}

struct index_row *index_get(const struct index *x,
                            const uint8_t hash[INDEX_HASH])
{
    return with_record(index_wanted(x, hash));
}

struct index_row *index_get_hex(const struct index *x, const char *hash)
{
    return with_record(index_wanted_hex(x, hash));
}

struct index_row *index_listed(const struct index *x, const struct listing *l)
{
    return index_get_hex(x, l->hash);
}

struct index_row *index_named_copy(struct index *x, const char *name,
                                   const struct index_row *after)
{
    struct index_node *n = candidate(x, BY_NAME, code_of_text(x, name), after);

    while (n != NULL && strcmp(n->row.name, name) != 0) {
        n = n->next[BY_NAME];
    }
    return (struct index_row *)n;
}

struct index_row *index_named(struct index *x, const char *name,
                              const struct index_row *after)
{
    struct index_row *row = index_named_copy(x, name, after);

    while (row != NULL && row->role != INDEX_MAIN) {
        row = index_named_copy(x, name, row);
    }
    return row;
}

struct index_row *index_version(struct index *x, const char *group_id,
                                const char *by, const char *name,
                                const struct index_row *after)
{
    struct index_row *row = index_named(x, name, after);

    while (row != NULL && (row->pending != NULL || strcmp(row->by, by) != 0 ||
                           strcmp(row->group_id, group_id) != 0)) {
        row = index_named(x, name, row);
    }
    return row;
}

bool index_is_of(const struct index_row *row, const struct listing *l)
{
    return strcmp(row->name, l->name) == 0 && strcmp(row->by, l->by) == 0 &&
           strcmp(row->group_id, l->group) == 0;
}

struct index_row *index_copy_at(struct index *x, const struct listing *l,
                                const char *directory, const char *file_name)
{
    struct index_row *row = NULL, *newest = NULL;

    while ((row = index_named_copy(x, l->name, row)) != NULL) {
        if (row->pending == NULL && index_is_of(row, l) &&
            index_is_at(row, directory, file_name) &&
            (newest == NULL || row->serial > newest->serial)) {
            newest = row;
        }
    }
    return newest;
}

struct index_row *index_main(struct index *x, const struct listing *l,
                             unsigned kinds)
{
    struct index_row *row = NULL, *newest = NULL;

    while ((row = index_version(x, l->group, l->by, l->name, row)) != NULL) {
        if ((kinds & (row->is_original ? INDEX_ORIGINAL : INDEX_DOWNLOAD)) !=
                0 &&
            (newest == NULL || row->serial > newest->serial)) {
            newest = row;
        }
    }
    return newest;
}

bool index_is_at(const struct index_row *row, const char *directory,
                 const char *file_name)
{
    return strcmp(row->file_name, file_name) == 0 &&
           strcmp(row->directory, directory) == 0;
}

struct index_row *index_at_copy(struct index *x, const char *directory,
                                const char *file_name,
                                const struct index_row *after)
{
    struct index_node *n =
        candidate(x, BY_PLACE, code_of_place(x, directory, file_name), after);

    while (n != NULL && (n->row.pending != NULL ||
                         !index_is_at(&n->row, directory, file_name))) {
        n = n->next[BY_PLACE];
    }
    return (struct index_row *)n;
}

struct index_row *index_at(struct index *x, const char *directory,
                           const char *file_name, const struct index_row *after)
{
    struct index_row *row = index_at_copy(x, directory, file_name, after);

    while (row != NULL && row->role != INDEX_MAIN) {
        row = index_at_copy(x, directory, file_name, row);
    }
    return row;
}

static bool is_spelled(const struct index_node *n, const char *key)
{
    char *own = spelling_name_key(n->row.name);
    bool is_same = strcmp(own, key) == 0;

    free(own);
    return is_same;
}

struct index_row *index_spelled(struct index *x, const char *key,
                                const struct index_row *after)
{
    struct index_node *n =
        candidate(x, BY_SPELLING, code_of_text(x, key), after);

    while (n != NULL && !is_spelled(n, key)) {
        n = n->next[BY_SPELLING];
    }
    return (struct index_row *)n;
}

/* ---- Texts: the node's own name, or shared ------------------------------ */

static const char **text_at(struct index_row *r, size_t i)
{
    const char **const texts[TEXTS] = {
        &r->group,     &r->group_id,  &r->by,
        &r->name,      &r->publisher, &r->directory,
        &r->file_name, &r->givers,    &r->left_out_summary};

    return texts[i];
}

static struct shared_text *shared_of(const char *text)
{
    return (struct shared_text *)((uintptr_t)text -
                                  offsetof(struct shared_text, text));
}

/* Intern `text` for the node `n`. `likely` is an interned string that is
 * compared first, to save the lookup; or NULL. */
static const char *take_text(struct index *x, const struct index_node *n,
                             const char *text, const char *likely)
{
    struct shared_text *s;

    if (text == NULL) {
        return NULL;
    }
    if (likely != NULL && strcmp(text, likely) == 0) {
        shared_of(likely)->users++;
        return likely;
    }
    if (strcmp(text, n->name) == 0) {
        return n->name;
    }
    s = map_get_text(x->texts, text);
    if (s == NULL) {
        size_t size = strlen(text) + 1;

        s = mem_calloc(1, sizeof *s + size);
        memcpy(s->text, text, size);
        map_put_text(x->texts, text, s);
    }
    s->users++;
    return s->text;
}

static void take_texts(struct index *x, struct index_node *n)
{
    for (size_t i = 0; i < TEXTS; i++) {
        const char **text = text_at(&n->row, i);
        const char *likely =
            x->last != NULL && x->last != n ? *text_at(&x->last->row, i) : NULL;

        *text = take_text(x, n, *text,
                          likely != NULL && likely != x->last->name ? likely
                                                                    : NULL);
    }
    x->last = n;
}

/* Release the interned strings in `texts`, which is the row of `n` or an
 * earlier copy of that row. */
static void drop_texts(struct index *x, const struct index_node *n,
                       struct index_row *texts)
{
    for (size_t i = 0; i < TEXTS; i++) {
        const char *text = *text_at(texts, i);

        if (text != NULL && text != n->name && --shared_of(text)->users == 0) {
            free(map_remove_text(x->texts, text));
        }
    }
}

/* ---- Changes ------------------------------------------------------------ */

static void tell(const struct index *x, const struct index_row *row,
                 bool is_removed)
{
    const struct observer *o;

    SLIST_FOREACH(o, &x->observers, link)
    {
        if (row->role == INDEX_MAIN || o->sees_further) {
            o->tell(o->arg, row, is_removed);
        }
    }
}

void index_changed(struct index *x, const struct index_row *row)
{
    tell(x, row, false);
}

static struct index_node *node_new(struct index *x, size_t name_size)
{
    size_t size =
        (offsetof(struct index_node, name) + name_size + 7) & ~(size_t)7;
    bool is_in_block = x->tables[BY_HASH].heads == NULL &&
                       x->all.count >= BLOCK_AFTER && size <= BLOCK_BYTES;
    struct node_block *b = x->block;
    struct index_node *n;

    if (is_in_block && (b == NULL || b->used + size > BLOCK_BYTES)) {
        b = mem_alloc(sizeof *b);
#ifdef MADV_POPULATE_WRITE
        (void)madvise((void *)((uintptr_t)b & ~(uintptr_t)4095), sizeof *b,
                      MADV_POPULATE_WRITE);
#endif
        b->older = x->block;
        b->used = 0;
        x->block = b;
    }
    if (is_in_block) {
        n = (void *)(b->bytes + b->used);
        b->used += size;
    } else {
        n = mem_alloc(size);
    }
    n->is_in_block = is_in_block;
    return n;
}

static void node_free(struct index_node *n)
{
    if (n != NULL && !n->is_in_block) {
        free(n);
    }
}

static struct index_node *add(struct index *x, const struct index_row *row,
                              uint32_t code)
{
    size_t size = strlen(row->name) + 1;
    struct index_node *n = node_new(x, size);

    n->row = *row;
    n->row.transfer = NULL;
    n->row.is_offered = n->row.is_quiet = n->row.is_polled = false;
    n->row.is_standby =
        row->role != INDEX_MAIN || (x->further > 0 && row->pending == NULL &&
                                    index_active(x, row->hash) != NULL);
    x->further += row->role != INDEX_MAIN;
    n->code = code;
    memcpy(n->name, row->name, size);
    take_texts(x, n);
    slots_add(&x->all, n, OF_ALL);
    enter_group(x, n);
    enter_tables(x, n);
    return n;
}

static void change(struct index *x, struct index_node *n, struct index_row row)
{
    struct index_row old = n->row;
    bool moves = strcmp(old.name, row.name) != 0 ||
                 !index_is_at(&old, row.directory, row.file_name);
    bool regroups = strcmp(old.group, row.group) != 0;

    if (moves) {
        leave_tables(x, n);
    }
    if (regroups) {
        leave_group(x, n);
    }
    row.role = old.role;
    memcpy(&n->row, &row, offsetof(struct index_row, transfer));
    take_texts(x, n);
    drop_texts(x, n, &old);
    if (regroups) {
        enter_group(x, n);
    }
    if (moves) {
        n->row.is_quiet = n->row.is_polled = false;
        enter_tables(x, n);
    }
}

struct index_row *index_put(struct index *x, const struct index_row *row)
{
    uint32_t code = code_of_hash(x, row->hash);
    struct index_node *n = find(x, &row->key, code);

    pthread_mutex_lock(&x->lock);
    if (n == NULL) {
        n = add(x, row, code);
    } else {
        change(x, n, *row);
    }
    pthread_mutex_unlock(&x->lock);
    tell(x, &n->row, false);
    return &n->row;
}

void index_update(struct index *x, struct index_row *row,
                  const struct index_row *fields)
{
    struct index_row next = *fields;

    next.key = row->key;
    (void)index_put(x, &next);
}

void index_set_key(struct index *x, struct index_row *row,
                   const struct index_key *key)
{
    struct index_node *n = node_of(row);

    if (!index_key_equal(&row->key, key)) {
        pthread_mutex_lock(&x->lock);
        leave_tables(x, n);
        row->key = *key;
        n->code = code_of_hash(x, key->hash);
        enter_tables(x, n);
        pthread_mutex_unlock(&x->lock);
    }
}

void index_set_role(struct index *x, struct index_row *row,
                    enum index_role role)
{
    if (row->role != role) {
        if (role == INDEX_FURTHER) {
            tell(x, row, true);
        }
        x->further = role == INDEX_FURTHER ? x->further + 1 : x->further - 1;
        row->role = (uint8_t)role;
        tell(x, row, false);
    }
}

void index_begin_load(struct index *x)
{
    pthread_mutex_lock(&x->lock);
    if (x->all.count == 0) {
        free(x->tables[BY_HASH].heads);
        x->tables[BY_HASH].heads = NULL;
    }
    pthread_mutex_unlock(&x->lock);
}

void index_end_load(struct index *x)
{
    pthread_mutex_lock(&x->lock);
    build(x, BY_HASH);
    pthread_mutex_unlock(&x->lock);
}

void index_remove(struct index *x, struct index_row *row)
{
    struct index_node *n = node_of(row);

    index_set_transfer(x, row, NULL);
    tell(x, row, true);
    pthread_mutex_lock(&x->lock);
    leave_tables(x, n);
    pthread_mutex_unlock(&x->lock);
    x->further -= row->role != INDEX_MAIN;
    leave_group(x, n);
    slots_remove(&x->all, n->slot[OF_ALL]);
    drop_texts(x, n, row);
    x->last = NULL;
    node_free(n);
}

int index_check_room(const struct index *x, size_t more, struct err *e)
{
    if (more == 0 ||
        (more <= INDEX_ROWS_MAX && x->all.count <= INDEX_ROWS_MAX - more)) {
        return 0;
    }
    return err_set(e, P2P_ETOOBIG,
                   _("a computer can have at most %d items, and this one has "
                     "%zu; 'forget' some, or share a folder as one item"),
                   INDEX_ROWS_MAX, x->all.count);
}

void index_observe(struct index *x, index_observer observer, void *arg)
{
    struct observer *o = mem_alloc(sizeof *o);

    *o = (struct observer){.tell = observer, .arg = arg};
    SLIST_INSERT_HEAD(&x->observers, o, link);
}

void index_observe_copies(struct index *x, index_observer observer, void *arg)
{
    index_observe(x, observer, arg);
    SLIST_FIRST(&x->observers)->sees_further = true;
}

void index_unobserve(struct index *x, const void *arg)
{
    struct observer *o = SLIST_FIRST(&x->observers);

    while (o != NULL && o->arg != arg) {
        o = SLIST_NEXT(o, link);
    }
    if (o != NULL) {
        SLIST_REMOVE(&x->observers, o, observer, link);
        free(o);
    }
}

struct index *index_new(void)
{
    struct index *x = mem_calloc(1, sizeof *x);

    pthread_mutex_init(&x->lock, NULL);
    siphash_secret(x->secret);
    x->groups = map_new();
    x->texts = map_new();
    build(x, BY_HASH);
    return x;
}

void index_free(struct index *x)
{
    if (x == NULL) {
        return;
    }
    while (!SLIST_EMPTY(&x->observers)) {
        index_unobserve(x, SLIST_FIRST(&x->observers)->arg);
    }
    for (size_t i = 0; i < x->all.end; i++) {
        node_free(x->all.nodes[i]);
    }
    while (x->block != NULL) {
        struct node_block *b = x->block;

        x->block = b->older;
        free(b);
    }
    for (size_t i = 0; i < TABLES; i++) {
        free(x->tables[i].heads);
    }
    map_free(x->groups, slots_free);
    map_free(x->texts, free);
    free(x->all.nodes);
    free(x->live.nodes);
    pthread_mutex_destroy(&x->lock);
    free(x);
}
