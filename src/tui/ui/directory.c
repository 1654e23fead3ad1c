/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/directory.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/ui/directory_rows.h"
#include "tui/ui/dirtree.h"
#include "tui/ui/itemname.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/path_tree.h"
#include "util/text.h"
#include "util/units.h"

enum { DIRECTORY_PREVIEWED = 100 /* entries, as for a folder */ };

bool directory_is_open(const struct ui *ui)
{
    return ui->main->directory.prefix != NULL && !main_state_is_inside(ui);
}

const struct main_item *directory_chosen(const struct ui *ui)
{
    const struct main_item *row = tables_chosen(&ui->main->t, MAIN_FILES);

    return row != NULL && main_item_is_directory(row) ? row : NULL;
}

static const struct rowlist *list_of(const struct ui *ui)
{
    return &ui->main->t.table[MAIN_FILES].kept;
}

/* The n-th row of all directories, in the order of the list. */
static const struct main_item *row_in_order(const struct ui *ui, size_t n)
{
    const struct rowlist *l = list_of(ui);

    return n < l->order_count ? &ui->main->items.slots[l->order[n]] : NULL;
}

/* ---- Which rows are listed ---------------------------------------------- */

static bool is_below(const struct main_directory *d,
                     const struct dirtree_node *node)
{
    return d->prefix == NULL || dirtree_is_within(node, d->node);
}

/* The open directory's own name must not make every row match. At the top, a
 * flat name and a namesake's author match too. */
static bool has_text(const struct main_directory *d,
                     const struct main_item *row, const char *text)
{
    if (row->path != NULL && list_matches(row->path + d->length, text)) {
        return true;
    }
    return d->prefix == NULL && list_matches(row->name, text);
}

static bool passes_filter(const struct main_view *v,
                          const struct main_item *row)
{
    return v->t.filter == NULL || has_text(&v->directory, row, v->t.filter);
}

static const struct main_item *row_of(const struct main_view *v,
                                      const struct dirtree_node *node)
{
    return &v->items.slots[v->items.directories_at + node->row->number];
}

void directory_sift(const struct ui *ui, const void *row,
                    struct rowlist_slot *slot)
{
    const struct main_view *v = ui->main;
    const struct main_item *item = row;
    const struct dirtree_node *parent = item->within;

    if (main_state_is_inside(ui)) {
        slot->matches =
            v->t.filter == NULL || list_matches(item->name, v->t.filter);
        return;
    }
    if (item->leads_up) {
        slot->matches = v->t.filter == NULL;
        return;
    }
    if (!is_below(&v->directory, item->within)) {
        slot->is_outside = true;
        return;
    }
    slot->is_outside = parent != NULL && parent->length > v->directory.length;
    slot->matches = passes_filter(v, item);
    slot->is_folded = slot->matches && slot->is_outside &&
                      passes_filter(v, row_of(v, parent));
}

/* The path of `row` from the directory `d`. A namesake gets its author too. */
static const char *path_from(const struct main_directory *d,
                             const struct main_item *row,
                             char out[DIRECTORY_LABEL])
{
    const bool hides_namesakes = row->file != NULL &&
                                 row->file->hides_namesakes &&
                                 row->file->item_name != NULL;
    const char *name = hides_namesakes ? row->file->item_name : row->name;
    const char *path = main_item_path(row), *slash = strchr(name, '/');

    if (path == NULL) {
        return name;
    }
    path += d->prefix != NULL && path_tree_is_below(path, d->prefix) ? d->length
                                                                     : 0;
    if (slash == NULL || row->directory != NULL) {
        return path;
    }
    (void)snprintf(out, DIRECTORY_LABEL, "%s (%.*s)", path, (int)(slash - name),
                   name);
    return out;
}

const char *directory_label(const struct ui *ui, const struct main_item *row,
                            char out[DIRECTORY_LABEL])
{
    return path_from(&ui->main->directory, row, out);
}

const char *directory_path(const struct main_item *row,
                           char out[DIRECTORY_LABEL])
{
    return row->path != NULL ? path_from(&(struct main_directory){0}, row, out)
                             : row->name;
}

void directory_list(const struct ui *ui, const struct dirtree_node *node,
                    struct rows *out)
{
    const struct dirtree_node *const *parents = ui->main->items.parents;
    const uint32_t *order = list_of(ui)->order;
    const size_t count = list_of(ui)->order_count;
    uint64_t files = 0;

    for (size_t n = 0; n < count; n++) {
        const struct main_item *row;

        if (parents[order[n]] != node) {
            continue;
        }
        row = row_in_order(ui, n);
        *(struct row_file *)rows_add(out) =
            (struct row_file){.name = mem_strdup(row->label),
                              .size = main_item_size(row),
                              .files = main_item_files(row),
                              .is_directory = main_item_is_folder(row)};
        files += main_item_files(row);
        if (files == node->totals.files || out->count == DIRECTORY_PREVIEWED) {
            return;
        }
    }
}

char *directory_describe(const struct main_item *row)
{
    char files[UNITS_TEXT], size[UNITS_TEXT], here[UNITS_TEXT],
        have[UNITS_TEXT];

    return mem_printf(ngettext("On this computer: %s of %s file\n%s of %s",
                               "On this computer: %s of %s files\n%s of %s",
                               row->file->files),
                      units_count(row->file->files_here, here),
                      units_count(row->file->files, files),
                      units_size(row->file->have, have),
                      units_size(row->file->size, size));
}

/* ---- The cursor --------------------------------------------------------- */

static char *key_of(const struct main_view *v, const struct dirtree_node *node)
{
    return main_state_file_key(
        &(struct main_item){.name = node->row->file.name,
                            .group = node->group,
                            .directory = node,
                            .is_mixed = v->news.is_chosen});
}

/* Marks and the filter belong to one directory. Takes `key`, which names the
 * row to choose; without one that is the first below "..". */
static void show(struct main_view *v, const char *group, const char *prefix,
                 char *key)
{
    struct table *t = &v->t.table[MAIN_FILES];

    main_state_set_directory(v, group, prefix);
    mem_set_string(&v->t.filter, NULL);
    tables_forget(&v->t, MAIN_FILES);
    t->key = key;
    t->list.row = 1;
    t->was_chosen = true;
}

static void reveal(struct main_view *v, const struct dirtree_node *parent)
{
    const char *prefix = parent != NULL ? parent->prefix : NULL;

    if (parent == v->directory.node &&
        text_equal(prefix, v->directory.prefix)) {
        return;
    }
    mem_set_string(&v->directory.filter, NULL);
    show(v, v->group, prefix, mem_strdup(v->t.table[MAIN_FILES].key));
    v->directory.node = parent;
}

/* The chosen row may lie in a subdirectory: its path has become known, or the
 * filter that found it has ended. Then the cursor moves to that subdirectory,
 * unless the row was asked for by name or its details are open. */
static void keep_cursor(const struct ui *ui)
{
    struct main_view *v = ui->main;
    struct main_directory *d = &v->directory;
    struct table *t = &v->t.table[MAIN_FILES];
    const struct dirtree_node *parent;
    const char *name, *path;

    if (t->key == NULL || v->group == NULL || text_equal(t->key, TABLES_UP)) {
        return;
    }
    name = v->news.is_chosen ? strchr(t->key, '\n') + 1 : t->key;
    /* A directory's key is its path and a newline. */
    path =
        strchr(name, '\n') != NULL ? name : itemname_path(ui, v->group, name);
    parent = path != NULL ? dirtree_find(v->items.tree, v->group, path) : NULL;
    if (d->reveals || (ui->view_id == VIEW_DETAIL && v->t.filter == NULL)) {
        reveal(v, parent);
        return;
    }
    if (v->t.filter != NULL || parent == NULL || parent == d->node ||
        !is_below(d, parent)) {
        return;
    }
    while (parent->parent != d->node) {
        parent = parent->parent;
    }
    free(t->key);
    t->key = key_of(v, parent);
}

struct rowlist_source directory_source(const struct ui *ui)
{
    struct main_view *v = ui->main;
    struct main_directory *d = &v->directory;
    const bool is_search = v->news.is_chosen && v->t.filter != NULL;

    main_state_list_files(ui);
    if (main_state_is_inside(ui)) {
        return main_items_source(&v->items);
    }
    if (!is_search) {
        directory_rows_update(v);
        if (d->prefix != NULL) {
            d->node = dirtree_node(v->items.tree, d->group, d->prefix);
        }
        keep_cursor(ui);
        directory_rows_set_up(v);
    } else if (d->prefix != NULL) {
        main_state_set_directory(v, NULL, NULL);
    }
    d->reveals = false;
    return main_items_source(&v->items);
}

/* ---- Walking ------------------------------------------------------------ */

static void relist(struct ui *ui)
{
    ui->main->look.is_open = false;
    ui->main->t.focus = MAIN_FILES;
    tables_update(ui, &ui->main->t, MAIN_FILES);
}

bool directory_enter(struct ui *ui)
{
    struct main_view *v = ui->main;
    struct main_directory *d = &v->directory;
    const struct main_item *row = directory_chosen(ui);

    if (row == NULL) {
        return false;
    }
    if (row->leads_up) {
        return directory_leave(ui);
    }
    if (v->t.filter != NULL) {
        mem_set_string(&d->filter, v->t.filter);
        d->filter_length = d->length;
        d->found_length = row->directory->length;
    }
    show(v, row->group, row->directory->prefix, NULL);
    relist(ui);
    return true;
}

/* A directory that a filter has found leads back to those results. */
bool directory_leave(struct ui *ui)
{
    struct main_view *v = ui->main;
    struct main_directory *d = &v->directory;
    const bool was_found = d->filter != NULL && d->length == d->found_length;
    char *above, *key = NULL;

    if (!directory_is_open(ui)) {
        return false;
    }
    above = mem_strndup(d->prefix, was_found ? d->filter_length
                                             : path_tree_parent(d->prefix));
    if (d->node != NULL && d->node->row != NULL) {
        key = key_of(v, d->node);
    }
    show(v, d->group, above[0] != '\0' ? above : NULL, key);
    free(above);
    if (was_found) {
        v->t.filter = d->filter;
        d->filter = NULL;
    }
    relist(ui);
    return true;
}

void directory_reveal(struct ui *ui)
{
    if (ui->main->t.filter != NULL && !main_state_is_inside(ui)) {
        ui->main->directory.reveals = true;
        tables_update(ui, &ui->main->t, MAIN_FILES);
    }
}

bool directory_find(struct ui *ui, const char *text, int step)
{
    struct main_view *v = ui->main;
    const struct main_item *row;

    if (tables_find(ui, text, step)) {
        return true;
    }
    for (size_t n = 0; (row = row_in_order(ui, n)) != NULL; n++) {
        if (rowlist_slot(list_of(ui), row)->is_folded &&
            has_text(&v->directory, row, text)) {
            char *key = main_state_file_key(row);

            v->t.focus = MAIN_FILES;
            v->directory.reveals = true;
            tables_choose(ui, &v->t, MAIN_FILES, key);
            free(key);
            return true;
        }
    }
    return false;
}

/* ---- Actions ------------------------------------------------------------ */

enum transfer_state directory_state(const struct main_item *row)
{
    const uint32_t *states;

    if (row->directory == NULL || row->file->state != TRANSFER_NONE) {
        return main_item_state(row);
    }
    states = row->directory->totals.states;
    if (states[TRANSFER_SHARING] > 0) {
        return TRANSFER_SHARING;
    }
    return states[TRANSFER_STOPPED] > 0 ? TRANSFER_STOPPED : TRANSFER_NONE;
}

bool directory_is_selected(const struct selection *at)
{
    return at->row != NULL && main_item_is_directory(at->row);
}

bool directory_is_meant(const struct ui *ui, const struct selection *at)
{
    const struct rowlist *l = list_of(ui);

    if (ui->view_id != VIEW_MAIN) {
        return false;
    }
    if (l->marked_count > 0) {
        return l->marked_sum.directories > 0;
    }
    return at->row != NULL && at->row->directory != NULL;
}

static bool is_marked(const struct rowlist_slot *slot)
{
    return slot->is_marked && slot->matches;
}

bool directory_has_mark_above(const struct ui *ui, const struct main_item *row)
{
    const size_t first = ui->main->items.directories_at;

    for (const struct dirtree_node *n = row->within; n != NULL; n = n->parent) {
        if (is_marked(&list_of(ui)->slots[first + n->row->number])) {
            return true;
        }
    }
    return false;
}

static bool is_meant(const struct ui *ui, const struct main_item *row)
{
    const struct rowlist *l = list_of(ui);

    if (l->marked_count == 0) {
        return dirtree_is_within(row->within, directory_chosen(ui)->directory);
    }
    return is_marked(rowlist_slot(l, row)) || directory_has_mark_above(ui, row);
}

const struct main_item *directory_next_item(const struct ui *ui, size_t *cursor)
{
    const struct main_item *row;

    while ((row = row_in_order(ui, (*cursor)++)) != NULL) {
        if (!main_item_is_directory(row) && is_meant(ui, row)) {
            return row;
        }
    }
    return NULL;
}
