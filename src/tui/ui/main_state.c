/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/main_state.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "tui/terminal/draw.h"
#include "tui/ui/dirtree.h"
#include "tui/ui/rowset.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"

enum {
    MAIN_LONG = 100,      /* files of a list that may come in parts */
    MAIN_GROWS_MS = 3000, /* between two of them at most */
};

static char dots[] = TABLES_UP;
const struct row_file main_up_file = {.name = dots, .is_directory = true};

/* ---- Items ------------------------------------------------------------ */

bool main_item_find(const struct ui *ui, const char *group, const char *name,
                    struct main_item *out)
{
    if (group == NULL || name == NULL) {
        return false;
    }
    out->name = name;
    out->group = group;
    out->file = model_file(&ui->model, group, name);
    out->transfer = model_transfer(&ui->model, group, name);
    return out->file != NULL || out->transfer != NULL;
}

/* A copy that is not listed, such as one that is still being published, has its
 * served path at the end of its path on the disk. */
const char *main_item_path(const struct main_item *item)
{
    const struct row_transfer *t = item->transfer;

    if (item->file != NULL) {
        return item->file->served_path;
    }
    if (t == NULL || t->path == NULL || t->files > 0) {
        return NULL;
    }
    for (const char *at = strchr(t->path, '/'); at != strrchr(t->path, '/');
         at = strchr(at + 1, '/')) {
        if (name_escape_is_flat(at + 1, t->item_name != NULL ? t->item_name
                                                             : t->name)) {
            return at + 1;
        }
    }
    return NULL;
}

enum transfer_state main_item_state(const struct main_item *item)
{
    return item->transfer != NULL ? item->transfer->state : item->file->state;
}

uint32_t main_item_files(const struct main_item *item)
{
    uint32_t files =
        item->file != NULL ? item->file->files : item->transfer->files;

    return files > 0 ? files : 1;
}

uint64_t main_item_size(const struct main_item *item)
{
    return item->file != NULL ? item->file->size : item->transfer->size;
}

uint64_t main_item_have(const struct main_item *item)
{
    return item->transfer != NULL ? item->transfer->have : item->file->have;
}

bool main_item_is_folder(const struct main_item *item)
{
    return item->file != NULL ? item->file->is_directory
                              : item->transfer->files > 0;
}

bool main_item_is_directory(const struct main_item *row)
{
    return row->directory != NULL || row->leads_up;
}

bool main_item_is_complete(const struct main_item *item)
{
    return main_item_state(item) == TRANSFER_SHARING ||
           main_item_state(item) == TRANSFER_STOPPED;
}

/* An order has the size 0 too, but no piece size, until its file is found. */
bool main_transfer_has_all(const struct row_transfer *t)
{
    return t->have >= t->size &&
           (t->size > 0 || t->piece_length > 0 ||
            t->state == TRANSFER_SHARING || t->state == TRANSFER_STOPPED);
}

bool main_transfer_rests(enum transfer_state state)
{
    return state == TRANSFER_PAUSED || state == TRANSFER_STOPPED ||
           state == TRANSFER_FAILED;
}

int main_item_percent(const struct main_item *item)
{
    return main_item_size(item) == 0 && main_item_is_complete(item)
               ? 100
               : draw_percent(main_item_have(item), main_item_size(item));
}

uint64_t main_item_rate(const struct main_item *item)
{
    const struct row_transfer *t = item->transfer;

    return t == NULL || t->state == TRANSFER_PAUSED
               ? 0
               : t->rate_up + (t->state == TRANSFER_LOADING ? t->rate_down : 0);
}

uint32_t main_item_pieces(const struct main_item *item)
{
    return item->file != NULL ? item->file->piece_count
                              : item->transfer->piece_count;
}

uint32_t main_item_piece_length(const struct main_item *item)
{
    return item->file != NULL ? item->file->piece_length
                              : item->transfer->piece_length;
}

uint32_t main_item_sources(const struct main_item *item)
{
    if (item->transfer != NULL &&
        (item->transfer->state == TRANSFER_LOADING || item->file == NULL)) {
        return item->transfer->peers;
    }
    return item->file->seeders;
}

const char *main_found_path(const struct row_file *f)
{
    size_t length;

    if (f == NULL || f->folder == NULL || f->name == NULL) {
        return NULL;
    }
    length = strlen(f->folder);
    return strlen(f->name) > length ? f->name + length + 1 : NULL;
}

/* ---- The files of a group --------------------------------------------- */

void main_items_set(struct main_items *l, size_t slot, struct main_item item)
{
    if (slot >= l->room) {
        l->room = 2 * slot + 2;
        l->slots = mem_resize(l->slots, l->room, sizeof(*l->slots));
        l->stamps = mem_resize(l->stamps, l->room, sizeof(*l->stamps));
        l->parents =
            mem_resize(l->parents, l->room, sizeof(struct dirtree_node *));
    }
    for (; l->count <= slot; l->count++) {
        l->slots[l->count] = (struct main_item){0};
        l->stamps[l->count] = ++l->clock;
    }
    if (item.name != NULL || l->slots[slot].name != NULL) {
        item.path = main_item_path(&item);
        item.label = item.path != NULL ? item.path : item.name;
        item.label += item.within != NULL ? item.within->length : 0;
        l->slots[slot] = item;
        l->parents[slot] = item.within;
        l->stamps[slot] = ++l->clock;
    }
}

struct rowlist_source main_items_source(const struct main_items *l)
{
    return (struct rowlist_source){l->slots, l->count, sizeof(struct main_item),
                                   l->stamps, l->clock};
}

static void clear_items(struct main_view *v)
{
    dirtree_free(v->items.tree);
    v->items.tree = NULL;
    v->directory.node = NULL;
    v->items.count = v->items.end = v->items.directories_at = 0;
    v->items.clock++;
    v->items.is_of_group = false;
    v->folder.is_listed = false;
    v->band.item = NULL;
}

/* The model's table, if it is that of the group. */
static const struct event *listed_files(const struct ui *ui)
{
    const struct event *e = ui->model.tables[ROWS_FILES];

    return e != NULL && ui->main->group != NULL &&
                   text_equal(e->group, ui->main->group)
               ? e
               : NULL;
}

static const struct row_file *find_listed(const struct ui *ui,
                                          enum rowset_map by, const char *text)
{
    return listed_files(ui) != NULL
               ? rowset_find(ui->model.files, by, text, NULL, NULL)
               : NULL;
}

static struct main_item item_of_file(const struct ui *ui,
                                     const struct row_file *f)
{
    const char *group = ui->main->group;

    return (struct main_item){
        .name = f->name,
        .group = f->group != NULL ? f->group : group,
        .file = f,
        .transfer =
            f->name != NULL ? model_transfer_of(&ui->model, group, f) : NULL};
}

/* The file that is listed in its place, or NULL. */
static const struct row_file *file_of(const struct ui *ui,
                                      const struct row_transfer *t)
{
    const struct row_file *f = find_listed(ui, ROWSET_KEY, t->hash);

    return f != NULL && item_of_file(ui, f).transfer == t
               ? f
               : find_listed(ui, ROWSET_NAME, t->name);
}

/* One that the tracker does not list now (it may be away). */
static struct main_item item_of_transfer(const struct ui *ui,
                                         const struct row_transfer *t)
{
    const char *group = ui->main->group;

    if (group == NULL || !text_equal(t->group, group) ||
        file_of(ui, t) != NULL || text_equal(t->cause, "continued") ||
        rowset_find(ui->model.transfers, ROWSET_NAME, t->name, group, NULL) !=
            t) {
        return (struct main_item){0};
    }
    return (struct main_item){
        .name = t->name, .group = t->group, .transfer = t};
}

/* What is here is known before the list, and the newest is in that. A long list
 * comes in no order, as its signatures are checked. */
static void start_at_top(const struct ui *ui, size_t count)
{
    struct main_items *l = &ui->main->items;
    struct table *t = &ui->main->t.table[MAIN_FILES];

    if (!l->lacks_files || count == l->grew_to) {
        return;
    }
    if (l->grew_to > 0 && (l->keys != ui->keys || count < MAIN_LONG ||
                           ui->now_ms - l->grew_ms > MAIN_GROWS_MS)) {
        l->lacks_files = false;
        return;
    }
    l->keys = ui->keys;
    l->grew_ms = ui->now_ms;
    l->grew_to = count;
    if (!t->was_chosen) {
        mem_set_string(&t->key, NULL);
        t->list.row = 0;
    }
}

static void follow_group(const struct ui *ui, struct main_view *v)
{
    struct rowlist_source files = rowset_source(ui->model.files);
    struct rowlist_source transfers = rowset_source(ui->model.transfers);
    struct main_items *l = &v->items;

    start_at_top(ui, listed_files(ui) != NULL ? files.count : 0);
    if (!l->is_of_group || l->moves != ui->model.moves) {
        clear_items(v);
        l->is_of_group = true;
        l->moves = ui->model.moves;
        l->files_clock = l->transfers_clock = 0;
    }
    files.count = listed_files(ui) != NULL ? files.count : 0;
    for (size_t n = rowlist_changed(&files, l->files_clock, 0); n < files.count;
         n = rowlist_changed(&files, l->files_clock, n + 1)) {
        main_items_set(
            l, 2 * n,
            item_of_file(ui, (const struct row_file *)files.rows + n));
    }
    for (size_t n = rowlist_changed(&transfers, l->transfers_clock, 0);
         n < transfers.count;
         n = rowlist_changed(&transfers, l->transfers_clock, n + 1)) {
        main_items_set(
            l, 2 * n + 1,
            item_of_transfer(ui,
                             (const struct row_transfer *)transfers.rows + n));
    }
    l->end = MAX(l->end, 2 * MAX(files.count, transfers.count));
    l->files_clock = files.clock;
    l->transfers_clock = transfers.clock;
}

/* ---- The files of a folder --------------------------------------------- */

bool main_state_is_inside(const struct ui *ui)
{
    return ui->main->folder.self.count > 0;
}

void main_state_close_folder(struct main_view *v)
{
    struct main_folder *f = &v->folder;

    if (f->self.count == 0) {
        return;
    }
    free(v->t.filter);
    v->t.filter = f->filter;
    v->t.sort = f->sort;
    v->t.reverse = f->reverse;
    v->t.was_sorted = f->was_sorted;
    v->t.table[MAIN_FILES].count = 0;
    clear_items(v);
    tables_forget(&v->t, MAIN_FILES);
    rows_close(&f->self);
    rows_close(&f->rows);
    free(f->key);
    free(f->path);
    free(f->chosen);
    free(f->wanted);
    memset(f, 0, sizeof(*f));
}

/* When a namesake comes or goes, the list calls the open folder "bob/photos"
 * instead of "photos", or the reverse. */
static void relabel_folder(const struct ui *ui, struct row_file *self)
{
    const struct row_file *listed;
    char *label;

    if (self->publisher == NULL || self->item_name == NULL ||
        model_file(&ui->model, self->group, self->name) != NULL) {
        return;
    }
    label = mem_join(self->publisher, self->item_name);
    listed = model_file(&ui->model, self->group, label);
    if (listed == NULL) {
        listed = model_file(&ui->model, self->group, self->item_name);
    }
    if (listed != NULL && text_equal(listed->publisher, self->publisher)) {
        mem_set_string(&self->name, listed->name);
    }
    free(label);
}

static void build_inside(const struct ui *ui, struct main_view *v)
{
    struct main_folder *f = &v->folder;
    const struct row_file *self = f->self.files;

    relabel_folder(ui, f->self.files);
    (void)main_item_find(ui, self->group, self->name, &f->item);
    f->item.file = f->item.file != NULL ? f->item.file : self;
    if (f->is_listed && v->items.is_reversed == v->t.reverse) {
        return;
    }
    clear_items(v);
    f->is_listed = true;
    v->items.is_reversed = v->t.reverse;
    for (size_t i = 0; i <= f->rows.count; i++) {
        const struct row_file *row =
            i == 0 ? &main_up_file : &f->rows.files[i - 1];
        int rank = i == 0 ? 0 : row->is_directory ? 1 : 2;

        main_items_set(&v->items, i,
                       (struct main_item){.name = row->name,
                                          .group = self->group,
                                          .file = row,
                                          .is_nested = true,
                                          .rank = v->t.reverse ? -rank : rank});
    }
}

/* What is new, or was found, in all groups: the engine sends few of them. */
static void build_mixed(const struct ui *ui, struct main_view *v)
{
    const struct rows *files =
        model_rows(&ui->model, v->t.filter != NULL ? ROWS_FOUND : ROWS_NEWS);

    start_at_top(ui, files->count > 0 ? v->news.row.news : 0);
    clear_items(v);
    for (size_t i = 0; i < files->count; i++) {
        const struct row_file *f = &files->files[i];
        const struct row_group *g = model_group(&ui->model, f->group);

        if (f->name != NULL &&
            (f->hash != NULL || main_found_path(f) != NULL) && g != NULL &&
            g->role >= GROUP_READER) {
            main_items_set(
                &v->items, v->items.count,
                (struct main_item){.name = f->name,
                                   .group = f->group,
                                   .file = f,
                                   .transfer = rowset_find(ui->model.transfers,
                                                           ROWSET_KEY, f->hash,
                                                           NULL, NULL),
                                   .is_mixed = true});
        }
    }
    v->items.end = v->items.count;
}

/* A directory's key ends in a newline, since an item may have its name. */
char *main_state_file_key(const void *row)
{
    const struct main_item *item = row;
    const char *end = item->directory != NULL ? "\n" : "";

    if (item->is_mixed) {
        return mem_printf("%s\n%s%s", item->group, item->name, end);
    }
    return item->directory != NULL ? mem_printf("%s%s", item->name, end)
                                   : mem_strdup(item->name);
}

void main_state_list_files(const struct ui *ui)
{
    struct main_view *v = ui->main;

    v->band.item = NULL;
    if (main_state_is_inside(ui)) {
        build_inside(ui, v);
    } else {
        (v->news.is_chosen ? build_mixed : follow_group)(ui, v);
    }
}

/* A folder counts as its files; inside one, ".." has none. */
struct rowlist_sum main_state_weigh(const struct ui *ui, const void *row)
{
    const struct main_item *item = row;
    bool holds = item->leads_up ||
                 (main_state_is_inside(ui) && item->file->is_directory);

    return (struct rowlist_sum){
        holds ? item->file->files : main_item_files(item), main_item_size(item),
        main_item_is_folder(item) && !text_equal(item->name, TABLES_UP),
        item->directory != NULL};
}

bool main_state_is_cut(const struct ui *ui)
{
    const struct main_view *v = ui->main;

    return v->news.is_chosen && !main_state_is_inside(ui) &&
           v->items.end >= ROWS_NEWS_MAX &&
           (v->t.filter != NULL || v->news.row.news > ROWS_NEWS_MAX);
}

size_t main_state_count(const struct ui *ui)
{
    return ui->main->t.table[MAIN_FILES].kept.level_count;
}

/* In a group's list; either row may be NULL. */
static const struct main_item *item_for(const struct ui *ui,
                                        const struct row_file *f,
                                        const struct row_transfer *t)
{
    const struct main_items *l = &ui->main->items;
    size_t slot = f != NULL   ? 2 * rowset_slot(ui->model.files, f)
                  : t != NULL ? 2 * rowset_slot(ui->model.transfers, t) + 1
                              : SIZE_MAX;

    return slot < l->count && l->slots[slot].name != NULL ? &l->slots[slot]
                                                          : NULL;
}

const struct main_item *main_state_named(const struct ui *ui, const char *group,
                                         const char *name)
{
    const struct main_items *l = &ui->main->items;

    if (name == NULL) { /* it would match an unused slot */
        return NULL;
    }
    if (l->is_of_group && text_equal(group, ui->main->group)) {
        return item_for(
            ui, find_listed(ui, ROWSET_NAME, name),
            rowset_find(ui->model.transfers, ROWSET_NAME, name, group, NULL));
    }
    for (size_t i = 0; !l->is_of_group && i < l->count; i++) {
        if (l->slots[i].directory == NULL &&
            text_equal(l->slots[i].name, name) &&
            text_equal(l->slots[i].group, group)) {
            return &l->slots[i];
        }
    }
    return NULL;
}

const struct main_item *main_state_item_of(const struct ui *ui,
                                           const struct row_transfer *t)
{
    const struct main_items *l = &ui->main->items;

    if (l->is_of_group) {
        const struct main_item *item = item_for(ui, file_of(ui, t), t);

        return item != NULL && item->transfer == t ? item : NULL;
    }
    for (size_t i = 0; i < l->count; i++) {
        if (l->slots[i].transfer == t) {
            return &l->slots[i];
        }
    }
    return NULL;
}

/* ---- The lists -------------------------------------------------------- */

void main_state_set_directory(struct main_view *v, const char *group,
                              const char *prefix)
{
    struct main_directory *d = &v->directory;

    mem_set_string(&d->group, prefix != NULL ? group : NULL);
    mem_set_string(&d->prefix, prefix);
    d->length = d->prefix != NULL ? strlen(d->prefix) : 0;
    d->node = NULL;
    v->t.table[MAIN_FILES].needs_sifting = true;
    v->widths.columns = NULL; /* another directory may have as many rows */
    if (!v->t.was_sorted) {
        v->t.sort = d->prefix != NULL ? MAIN_BY_NAME : MAIN_BY_AGE;
    }
}

static void close_directory(struct main_view *v)
{
    main_state_close_folder(v);
    main_state_set_directory(v, NULL, NULL);
    mem_set_string(&v->directory.filter, NULL);
}

/* Each group has its own filter. */
static void change_group(struct main_view *v, const char *group)
{
    close_directory(v);
    v->items.is_of_group = false;
    v->items.lacks_files = true;
    v->items.grew_to = 0;
    v->look.is_open = false;
    v->filters = v->filters != NULL ? v->filters : map_new();
    if (v->group != NULL && !v->news.is_chosen && v->t.filter != NULL) {
        map_put_text(v->filters, v->group, v->t.filter);
    } else {
        free(v->t.filter);
    }
    v->t.filter = group == NULL ? NULL : map_remove_text(v->filters, group);
    v->t.is_typing = false;
    v->news.is_chosen = text_equal(group, MAIN_NEWS);
    if (!v->news.is_chosen) {
        mem_set_string(&v->group, group);
    }
    tables_forget(&v->t, MAIN_FILES);
}

void main_state_moved(struct ui *ui, int pane)
{
    struct main_view *v = ui->main;
    const char *file = v->t.table[MAIN_FILES].key;

    if (pane == MAIN_FILES && v->news.is_chosen && file != NULL &&
        !main_state_is_inside(ui) && !text_equal(file, TABLES_UP)) {
        free(v->group);
        v->group = mem_strndup(file, strcspn(file, "\n"));
    }
    if (pane == MAIN_GROUPS) {
        ui_visit(ui, NULL);
        change_group(v, v->t.table[MAIN_GROUPS].key);
    }
    if (pane == MAIN_GROUPS || pane == MAIN_FILES) {
        v->band.stays = false;
    }
}

void main_state_close_search(struct main_view *v)
{
    rows_close(&v->search.rows);
    free(v->search.text);
    free(v->search.problem);
    v->search = (struct main_search){0};
}

void main_state_free(void *state)
{
    struct main_view *v = state;

    close_directory(v);
    dirtree_free(v->items.tree);
    rows_close(&v->look.rows);
    rows_close(&v->look.entries);
    free(v->look.photo.rgb);
    free(v->look.cursor);
    free(v->look.name);
    free(v->look.problem);
    map_free(v->filters, free);
    main_state_close_search(v);
    free(v->band.group);
    free(v->band.name);
    free(v->band.awaited);
    free(v->band.recorded);
    free(v->items.slots);
    free(v->items.stamps);
    free(v->items.parents);
    free(v->group);
}

bool main_state_is_mine(const struct ui *ui, const void *row)
{
    (void)ui;
    return ((const struct row_group *)row)->role != GROUP_NONE;
}

/* What is shown at first: a group whose files can be seen, if there is one. */
static const char *first_group(const struct ui *ui)
{
    const struct rows *r = model_rows(&ui->model, ROWS_GROUPS);
    size_t i;

    for (i = 0; i < r->count; i++) {
        if (r->groups[i].name != NULL && r->groups[i].role >= GROUP_READER) {
            return r->groups[i].name;
        }
    }
    return NULL;
}

static bool has_news_row(const struct ui *ui)
{
    return ui->model.tables[ROWS_NEWS] != NULL && first_group(ui) != NULL;
}

/* All groups as one: their new files, since the earliest visit that has any. */
static const struct row_group *sum_up(const struct rows *r, struct main_news *n)
{
    memcpy(n->name, MAIN_NEWS, sizeof MAIN_NEWS);
    n->row = (struct row_group){.name = n->name, .role = GROUP_READER};
    for (size_t i = 0; i < r->count; i++) {
        const struct row_group *g = &r->groups[i];

        if (g->news > 0 && (n->row.news == 0 || g->visited < n->row.visited)) {
            n->row.visited = g->visited;
        }
        n->row.news += g->news;
    }
    return &n->row;
}

const void *main_state_group_row(const struct ui *ui, size_t n)
{
    const struct rows *r = model_rows(&ui->model, ROWS_GROUPS);

    if (has_news_row(ui) && n-- == 0) {
        return sum_up(r, &ui->main->news);
    }
    return n < r->count ? &r->groups[n] : NULL;
}

/* The lists come a moment after the first frame: the group that stood there
 * meanwhile was not visited. A recording has most to show in its group. */
static void begin_with_news(struct ui *ui)
{
    const struct rows *r = model_rows(&ui->model, ROWS_NEWS);
    struct main_news *n = &ui->main->news;
    size_t count = r->count;

    while (count > 0 && !r->files[count - 1].is_new) {
        count--;
    }
    n->began = n->began != 0 ? n->began : ui_wall(ui);
    if (ui->keys == 0 && !ui->setup->is_demo && has_news_row(ui) && count > 0 &&
        r->files[count - 1].time <= n->began) {
        n->began = -1;
        mem_set_string(&ui->visited, NULL);
        main_state_choose_group(ui, MAIN_NEWS);
    }
}

bool main_state_can_look_further(const struct ui *ui)
{
    return ui->view_id == VIEW_MAIN && tables_has_focus(ui, MAIN_FILES) &&
           tables_filtered(ui) != NULL &&
           tables_chosen(&ui->main->t, MAIN_FILES) == NULL &&
           !main_state_is_inside(ui);
}

bool main_state_choose_news(struct ui *ui, const char *text)
{
    char *filter;

    if (!has_news_row(ui)) {
        return false;
    }
    filter = mem_strdup(text);
    close_directory(ui->main);
    mem_set_string(&ui->main->t.filter, NULL);
    main_state_choose_group(ui, MAIN_NEWS);
    ui->main->t.filter = filter;
    ui->main->t.focus = MAIN_FILES;
    ui->stale = true;
    return true;
}

void main_state_update(struct ui *ui)
{
    const struct row_group *g = main_state_group(ui);

    if ((g == NULL || g->role == GROUP_NONE) && first_group(ui) != NULL) {
        main_state_choose_group(ui, first_group(ui));
    }
    begin_with_news(ui);
    people_set_members(
        &ui->main->people,
        model_rows_of(&ui->model, ROWS_MEMBERS, ui->group, NULL));
    tables_update(ui, &ui->main->t, MAIN_GROUPS);
}

void main_state_choose_group(struct ui *ui, const char *name)
{
    tables_choose(ui, &ui->main->t, MAIN_GROUPS, name);
}

void main_state_choose_file(struct ui *ui, const char *name)
{
    struct main_item item;
    char *key;

    if (main_state_is_inside(ui) &&
        text_equal(name, main_state_file_name(ui))) {
        return;
    }
    main_state_close_folder(ui->main);
    key = name == NULL ? NULL
                       : main_state_file_key(&(struct main_item){
                             .name = name,
                             .group = ui->main->group,
                             .is_mixed = ui->main->news.is_chosen});
    ui->main->directory.reveals =
        !text_equal(key, ui->main->t.table[MAIN_FILES].key) &&
        main_item_find(ui, ui->main->group, name, &item);
    tables_choose(ui, &ui->main->t, MAIN_FILES, key);
    free(key);
}

/* ---- What is chosen --------------------------------------------------- */

const char *main_state_group_name(const struct ui *ui)
{
    return ui->main->group;
}

static bool is_key_of_directory(const char *key)
{
    const char *newline = strrchr(key, '\n');

    return newline != NULL ? newline[1] == '\0' : text_equal(key, TABLES_UP);
}

const char *main_state_file_name(const struct ui *ui)
{
    const char *key = ui->main->t.table[MAIN_FILES].key;

    if (main_state_is_inside(ui)) {
        return ui->main->folder.self.files->name;
    }
    if (key == NULL || is_key_of_directory(key)) {
        return NULL;
    }
    return ui->main->news.is_chosen ? strchr(key, '\n') + 1 : key;
}

const struct row_group *main_state_group(const struct ui *ui)
{
    return model_group(&ui->model, main_state_group_name(ui));
}

const struct main_item *main_state_item(const struct ui *ui)
{
    const struct main_item *row = tables_chosen(&ui->main->t, MAIN_FILES);

    if (main_state_is_inside(ui)) {
        return &ui->main->folder.item;
    }
    return row != NULL && main_item_is_directory(row) ? NULL : row;
}

/* The engine tells no more of a file that was removed: what it told last is
 * out of date. */
static bool is_followed(const struct ui *ui)
{
    const struct main_band *b = &ui->main->band;

    return b->item != NULL
               ? b->item->transfer != NULL
               : model_transfer(&ui->model, b->group, b->name) != NULL;
}

const struct rows *main_state_peers(const struct ui *ui)
{
    static const struct rows none;

    return is_followed(ui)
               ? model_rows_of(&ui->model, ROWS_PEERS, ui->main->band.group,
                               ui->main->band.name)
               : &none;
}

const void *main_state_peer(const struct ui *ui, size_t n)
{
    const struct rows *r = main_state_peers(ui);

    return n < r->count ? &r->peers[n] : NULL;
}

enum theme_role main_state_person_role(const struct ui *ui, const char *name)
{
    const struct people *people = &ui->main->people;

    if (text_equal(name, model_user(&ui->model)) &&
        people_find(people, name) == NULL) {
        return ROLE_TEXT;
    }
    return people_role(people, name);
}

char *main_state_peer_key(const void *row)
{
    const struct row_peer *p = row;

    return mem_printf("%s\n%s", p->user == NULL ? "" : p->user,
                      p->address == NULL ? "" : p->address);
}

const struct event_pieces *main_state_pieces(const struct ui *ui)
{
    return is_followed(ui) ? model_pieces(&ui->model, ui->main->band.group,
                                          ui->main->band.name)
                           : NULL;
}
