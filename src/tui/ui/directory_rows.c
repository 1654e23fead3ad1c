/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/directory_rows.h"

#include <string.h>
#include <sys/param.h>

#include "tui/ui/dirtree.h"
#include "tui/ui/main_state.h"
#include "tui/ui/version.h"

/* ---- From the items to the tree ----------------------------------------- */

static uint32_t count_files_here(const struct main_item *item)
{
    const struct row_transfer *t = item->transfer;

    if (main_item_is_complete(item) && (t == NULL || !t->is_partial)) {
        return main_item_files(item);
    }
    return t != NULL ? MIN(t->files_here, main_item_files(item)) : 0;
}

/* An older version does not count as downloaded. */
static struct dirtree_item weigh_item(const struct main_item *item)
{
    const struct row_transfer *t = item->transfer;
    struct dirtree_item out = {.size = main_item_size(item),
                               .files = main_item_files(item),
                               .state = main_item_state(item),
                               .is_new =
                                   item->file != NULL && item->file->is_new,
                               .is_available = main_item_sources(item) > 0};

    if (!version_has_update(item)) {
        out.have = MIN(main_item_have(item), out.size);
        out.files_here = count_files_here(item);
    }
    if (t != NULL && t->state != TRANSFER_PAUSED) {
        out.rate_down = t->state == TRANSFER_LOADING ? t->rate_down : 0;
        out.rate_up = t->rate_up;
    }
    return out;
}

static void put_item(struct main_items *l, size_t slot)
{
    const struct main_item *item = &l->slots[slot];
    struct dirtree_name name = {.group = item->group, .path = item->path};
    struct dirtree_item weight;

    if (item->path == NULL || strchr(item->path, '/') == NULL) {
        dirtree_remove(l->tree, slot);
        return;
    }
    if (item->file != NULL) {
        name.publisher = rows_file_author(item->file);
        name.time = item->file->time;
    }
    weight = weigh_item(item);
    dirtree_put(l->tree, slot, &name, &weight);
}

/* ---- From the tree to the list ------------------------------------------ */

static void place(struct main_items *l, size_t slot, struct main_item item,
                  const struct dirtree_node *within)
{
    item.within = within;
    item.is_nested = within != NULL;
    main_items_set(l, slot, item);
}

static void on_item(void *arg, size_t slot, const struct dirtree_node *within)
{
    struct main_view *v = arg;

    place(&v->items, slot, v->items.slots[slot], within);
}

static void on_row(void *arg, size_t number, const struct dirtree_node *node)
{
    struct main_view *v = arg;
    const size_t slot = v->items.directories_at + number;

    if (node == NULL) {
        main_items_set(&v->items, slot, (struct main_item){0});
        return;
    }
    place(&v->items, slot,
          (struct main_item){.name = node->row->file.name,
                             .group = node->group,
                             .file = &node->row->file,
                             .transfer = node->row->transfer,
                             .directory = node,
                             .is_mixed = v->news.is_chosen},
          node->parent);
}

/* The items have grown into the directories' slots. The gap that is left
 * keeps this rare while a long list arrives. */
static void move_rows(struct main_items *l)
{
    for (size_t slot = l->directories_at; slot < l->count; slot++) {
        if (main_item_is_directory(&l->slots[slot])) {
            main_items_set(l, slot, (struct main_item){0});
        }
    }
    l->directories_at = l->end + l->end / 8;
    dirtree_touch_rows(l->tree);
}

void directory_rows_update(struct main_view *v)
{
    struct main_items *l = &v->items;
    struct rowlist_source items;

    if (l->tree == NULL) {
        l->tree = dirtree_new();
    }
    if (l->end > l->directories_at) {
        move_rows(l);
    }
    items = main_items_source(l);
    items.count = MIN(items.count, l->end);
    for (size_t n = rowlist_changed(&items, l->tree_clock, 0); n < items.count;
         n = rowlist_changed(&items, l->tree_clock, n + 1)) {
        put_item(l, n);
    }
    dirtree_settle(l->tree, &(struct dirtree_listener){on_row, on_item, v});
    l->tree_clock = l->clock;
}

void directory_rows_set_up(struct main_view *v)
{
    struct main_items *l = &v->items;
    const size_t slot = l->directories_at;
    const int rank = v->t.reverse ? 1 : -1;
    const bool is_listed = slot < l->count && l->slots[slot].name != NULL;

    if (v->directory.prefix == NULL) {
        if (is_listed) {
            main_items_set(l, slot, (struct main_item){0});
        }
    } else if (!is_listed || l->slots[slot].rank != rank) {
        main_items_set(l, slot,
                       (struct main_item){.name = TABLES_UP,
                                          .group = "",
                                          .file = &main_up_file,
                                          .rank = rank,
                                          .leads_up = true});
    }
}
