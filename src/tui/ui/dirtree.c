/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/dirtree.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "util/map.h"
#include "util/mem.h"
#include "util/path_tree.h"
#include "util/text.h"

/* Members choose the paths, and each may be 64 deep. Beyond this number of
 * nodes, files are listed in the nearest directory that has one. */
enum { DIRTREE_NODES_MAX = 500000 };

struct dirtree_member {
    struct dirtree_node *within; /* NULL: the slot has no item here */
    struct dirtree_item item;
};

struct dirtree_numbers {
    size_t *all;
    size_t count, room;
};

struct dirtree {
    struct map *nodes;              /* by group, NUL and prefix */
    struct dirtree_member *members; /* by slot */
    size_t member_count;
    char *key; /* the group, NUL and name that are being looked up */
    size_t key_room, name_at;

    /* Since the last dirtree_settle(). */
    struct dirtree_node **changed;
    size_t changed_count, changed_room;
    struct dirtree_numbers moved; /* slots */

    size_t last_row;
    struct dirtree_numbers free_rows;
};

static void push(struct dirtree_numbers *l, size_t number)
{
    if (l->count == l->room) {
        l->room = 2 * l->room + 16;
        l->all = mem_resize(l->all, l->room, sizeof *l->all);
    }
    l->all[l->count++] = number;
}

static void free_row(struct dirtree_row *row)
{
    if (row != NULL) {
        free(row->file.name);
        free(row->transfer);
        free(row);
    }
}

static void free_node(void *value)
{
    struct dirtree_node *n = value;

    free_row(n->row);
    free(n->publisher);
    free(n);
}

struct dirtree *dirtree_new(void)
{
    struct dirtree *t = mem_calloc(1, sizeof *t);

    t->nodes = map_new();
    return t;
}

void dirtree_free(struct dirtree *t)
{
    if (t == NULL) {
        return;
    }
    map_free(t->nodes, free_node);
    free(t->members);
    free(t->key);
    free(t->changed);
    free(t->moved.all);
    free(t->free_rows.all);
    free(t);
}

/* ---- Nodes -------------------------------------------------------------- */

static void set_key(struct dirtree *t, const char *group, const char *path)
{
    const size_t name_size = strlen(path) + 1;

    t->name_at = strlen(group) + 1;
    if (t->name_at + name_size > t->key_room) {
        t->key_room = t->name_at + name_size;
        t->key = mem_resize(t->key, t->key_room, 1);
    }
    memcpy(t->key, group, t->name_at);
    memcpy(t->key + t->name_at, path, name_size);
}

/* The node for the first `length` bytes of the key's path, or NULL. */
static struct dirtree_node *get_node(const struct dirtree *t, size_t length)
{
    return map_get(t->nodes, t->key, t->name_at + length);
}

static struct dirtree_node *add_node(struct dirtree *t,
                                     struct dirtree_node *parent, size_t length)
{
    struct dirtree_node *n = mem_calloc(1, sizeof *n + t->name_at + length + 1);

    memcpy(n->group, t->key, t->name_at + length);
    n->parent = parent;
    n->prefix = n->group + t->name_at;
    n->length = length;
    (void)map_put(t->nodes, t->key, t->name_at + length, n);
    return n;
}

/* Returns the node of the longest prefix of `path`, which is made if needed. */
static struct dirtree_node *make_nodes(struct dirtree *t, const char *group,
                                       const char *path)
{
    struct dirtree_node *within;

    set_key(t, group, path);
    within = get_node(t, path_tree_parent(path));
    if (within != NULL) {
        return within;
    }
    for (size_t end = 0; (end = path_tree_cut(path, end)) != 0;) {
        struct dirtree_node *n = get_node(t, end);

        if (n == NULL && map_count(t->nodes) >= DIRTREE_NODES_MAX) {
            break;
        }
        within = n != NULL ? n : add_node(t, within, end);
    }
    return within;
}

const struct dirtree_node *dirtree_node(struct dirtree *t, const char *group,
                                        const char *prefix)
{
    set_key(t, group, prefix);
    return get_node(t, strlen(prefix));
}

const struct dirtree_node *dirtree_find(struct dirtree *t, const char *group,
                                        const char *path)
{
    const struct dirtree_node *found = NULL;

    set_key(t, group, path);
    for (size_t end = 0; (end = path_tree_cut(path, end)) != 0;) {
        const struct dirtree_node *n = get_node(t, end);

        if (n == NULL || n->row == NULL) {
            break;
        }
        found = n;
    }
    return found;
}

bool dirtree_is_within(const struct dirtree_node *node,
                       const struct dirtree_node *above)
{
    while (node != NULL && node != above) {
        node = node->parent;
    }
    return node != NULL;
}

/* ---- Items -------------------------------------------------------------- */

static void touch(struct dirtree *t, struct dirtree_node *n)
{
    if (n->is_changed) {
        return;
    }
    if (t->changed_count == t->changed_room) {
        t->changed_room = 2 * t->changed_room + 16;
        t->changed = mem_resize(t->changed, t->changed_room,
                                sizeof(struct dirtree_node *));
    }
    t->changed[t->changed_count++] = n;
    n->is_changed = true;
}

/* `sign` is 1 or -1. The totals are unsigned, and wrap back exactly. */
static void add_to_totals(struct dirtree_totals *sum,
                          const struct dirtree_item *item, int sign)
{
    const uint64_t wide = (uint64_t)sign;
    const uint32_t one = (uint32_t)sign;

    sum->size += wide * item->size;
    sum->have += wide * item->have;
    sum->rate_down += wide * item->rate_down;
    sum->rate_up += wide * item->rate_up;
    sum->items += one;
    sum->files += one * item->files;
    sum->files_here += one * item->files_here;
    sum->files_new += item->is_new ? one * item->files : 0;
    sum->available += item->is_available ? one : 0;
    sum->states[MIN(item->state, TRANSFER_OLDER)] += one;
}

static void count_member(struct dirtree *t, size_t slot, int sign)
{
    const struct dirtree_member *m = &t->members[slot];

    for (struct dirtree_node *n = m->within; n != NULL; n = n->parent) {
        touch(t, n);
        add_to_totals(&n->totals, &m->item, sign);
    }
}

/* An item that the tracker does not list has no publisher. */
static void note_origin(struct dirtree_node *n, const struct dirtree_name *name)
{
    if (name->publisher == NULL) {
        return;
    }
    if (n->time == 0) {
        mem_set_string(&n->publisher, name->publisher);
    } else if (!text_equal(n->publisher, name->publisher)) {
        mem_set_string(&n->publisher, NULL);
    }
    n->time = MAX(n->time, name->time);
}

void dirtree_remove(struct dirtree *t, size_t slot)
{
    if (slot < t->member_count) {
        count_member(t, slot, -1);
        t->members[slot].within = NULL;
    }
}

void dirtree_put(struct dirtree *t, size_t slot,
                 const struct dirtree_name *name,
                 const struct dirtree_item *item)
{
    struct dirtree_node *within = make_nodes(t, name->group, name->path);

    dirtree_remove(t, slot);
    if (slot >= t->member_count) {
        const size_t count = slot + slot / 2 + 16;

        t->members = mem_resize(t->members, count, sizeof *t->members);
        memset(t->members + t->member_count, 0,
               (count - t->member_count) * sizeof *t->members);
        t->member_count = count;
    }
    t->members[slot] = (struct dirtree_member){within, *item};
    count_member(t, slot, 1);
    push(&t->moved, slot);
    for (struct dirtree_node *n = within; n != NULL; n = n->parent) {
        note_origin(n, name);
    }
}

/* ---- Rows --------------------------------------------------------------- */

/* The state that says most about what is happening to its files. */
static enum transfer_state state_of(const struct dirtree_totals *sum)
{
    static const enum transfer_state unfinished[] = {
        TRANSFER_LOADING,    TRANSFER_CHECKING, TRANSFER_HASHING,
        TRANSFER_PUBLISHING, TRANSFER_WAITING,  TRANSFER_QUEUED,
        TRANSFER_FAILED,     TRANSFER_PAUSED};

    for (size_t i = 0; i < sizeof unfinished / sizeof unfinished[0]; i++) {
        if (sum->states[unfinished[i]] > 0) {
            return unfinished[i];
        }
    }
    if (sum->files_here < sum->files) {
        return TRANSFER_NONE;
    }
    return sum->states[TRANSFER_SHARING] > 0 ? TRANSFER_SHARING
                                             : TRANSFER_STOPPED;
}

static void fill_transfer(struct dirtree_row *row,
                          const struct dirtree_totals *sum)
{
    const struct row_file *f = &row->file;
    const bool uploads = f->state == TRANSFER_SHARING && sum->rate_up > 0;

    free(row->transfer);
    row->transfer = NULL;
    if (f->state != TRANSFER_LOADING && !uploads) {
        return;
    }
    row->transfer = mem_alloc(sizeof *row->transfer);
    *row->transfer = (struct row_transfer){.state = f->state,
                                           .size = f->size,
                                           .have = f->have,
                                           .files = f->files,
                                           .files_here = f->files_here,
                                           .rate_down = sum->rate_down,
                                           .rate_up = sum->rate_up,
                                           .eta = -1};
}

static void fill_row(struct dirtree_node *n)
{
    const struct dirtree_totals *sum = &n->totals;
    char *name = n->row->file.name;

    n->row->file = (struct row_file){.group = n->group,
                                     .name = name,
                                     .served_path = name,
                                     .publisher = n->publisher,
                                     .time = n->time,
                                     .size = sum->size,
                                     .have = sum->have,
                                     .is_directory = true,
                                     .files = sum->files,
                                     .files_here = sum->files_here,
                                     .is_new = sum->files_new > 0,
                                     .seeders = sum->available > 0,
                                     .state = state_of(sum)};
    fill_transfer(n->row, sum);
}

static void add_row(struct dirtree *t, struct dirtree_node *n)
{
    struct dirtree_numbers *unused = &t->free_rows;

    n->row = mem_calloc(1, sizeof *n->row);
    n->row->number =
        unused->count > 0 ? unused->all[--unused->count] : ++t->last_row;
    n->row->file.name = mem_strndup(n->prefix, n->length - 1);
}

static void settle_node(struct dirtree *t, struct dirtree_node *n,
                        const struct dirtree_listener *l)
{
    n->is_changed = false;
    if (n->totals.items > 0) {
        if (n->row == NULL) {
            add_row(t, n);
        }
        fill_row(n);
        l->on_row(l->arg, n->row->number, n);
        return;
    }
    if (n->row != NULL) {
        l->on_row(l->arg, n->row->number, NULL);
        push(&t->free_rows, n->row->number);
    }
    free_node(map_remove(t->nodes, n->group,
                         (size_t)(n->prefix - n->group) + n->length));
}

void dirtree_touch_rows(struct dirtree *t)
{
    struct dirtree_node *n;
    size_t cursor = 0;

    while ((n = map_next(t->nodes, &cursor, NULL, NULL)) != NULL) {
        if (n->row != NULL) {
            touch(t, n);
        }
    }
}

void dirtree_settle(struct dirtree *t, const struct dirtree_listener *l)
{
    for (size_t i = 0; i < t->changed_count; i++) {
        settle_node(t, t->changed[i], l);
    }
    for (size_t i = 0; i < t->moved.count; i++) {
        const size_t slot = t->moved.all[i];

        if (t->members[slot].within != NULL) {
            l->on_item(l->arg, slot, t->members[slot].within);
        }
    }
    t->changed_count = t->moved.count = 0;
}
