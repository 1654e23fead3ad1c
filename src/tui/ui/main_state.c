/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/main_state.h"

#include <stdlib.h>
#include <string.h>

#include "tui/terminal/draw.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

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

enum transfer_state main_item_state(const struct main_item *item)
{
    return item->transfer != NULL ? item->transfer->state : item->file->state;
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

bool main_item_is_complete(const struct main_item *item)
{
    return main_item_state(item) == TRANSFER_SHARING ||
           main_item_state(item) == TRANSFER_STOPPED;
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

/* ---- The files of a group --------------------------------------------- */

static void add_item(struct main_view *v, size_t place,
                     const struct row_file *file,
                     const struct row_transfer *transfer)
{
    v->items[v->item_count++] = (struct main_item){
        .name = file != NULL ? file->name : transfer->name,
        .group = file != NULL && file->group != NULL ? file->group : v->group,
        .file = file,
        .transfer = transfer,
        .is_mixed = v->news.is_chosen,
        .place = place};
}

static bool is_of_group(const char *group, const struct row_transfer *t)
{
    return group != NULL && t->name != NULL && t->group != NULL &&
           strcmp(t->group, group) == 0;
}

/* Transfers of the group by the names of their files. */
static struct map *find_transfers(const struct rows *r, const char *group)
{
    struct map *known = map_new();
    size_t i;

    for (i = 0; i < r->count; i++) {
        if (is_of_group(group, &r->transfers[i])) {
            map_put_text(known, r->transfers[i].name, &r->transfers[i]);
        }
    }
    return known;
}

/* "bob/notes" of the group is just "notes" while no other one is here. */
static const struct row_transfer *take_transfer(struct map *known,
                                                const struct row_file *f)
{
    const char *slash = strrchr(f->name, '/');
    const struct row_transfer *t =
        slash != NULL ? map_get_text(known, slash + 1) : NULL;
    bool is_it = t != NULL && t->hash != NULL && f->hash != NULL &&
                 strcmp(t->hash, f->hash) == 0;

    return map_remove_text(known, is_it ? t->name : f->name);
}

/* The rows that the list is made of. */
static const struct rows *listed_files(const struct ui *ui)
{
    static const struct rows none;
    const char *group = main_state_group_name(ui);

    return group == NULL ? &none
                         : model_rows_of(&ui->model, ROWS_FILES, group, NULL);
}

/* The files of the group, then transfers the tracker does not list now (it may
 * be away). Files come as they were sorted last: sorting thousands anew for
 * each figure that moved would take long. */
static void build_items(const struct ui *ui, struct main_view *v)
{
    const char *group = main_state_group_name(ui);
    const struct rows *files = listed_files(ui);
    const struct rows *transfers = model_rows(&ui->model, ROWS_TRANSFERS);
    struct map *known = find_transfers(transfers, group);
    const struct table *last = &v->t.table[MAIN_FILES];
    bool in_order =
        v->place_count == files->count && (size_t)last->count == files->count;
    struct main_item *old = v->items;
    size_t i;

    /* What is here is known before the list, and the newest is in that. */
    if (!last->was_chosen && files->count > 0 && v->item_count > 0 &&
        old[0].file == NULL) {
        tables_forget(&v->t, MAIN_FILES);
    }
    v->items = mem_calloc(files->count + transfers->count + 1, sizeof(*old));
    v->item_count = 0;
    v->band.item = NULL;
    for (i = 0; i < files->count; i++) {
        size_t n =
            in_order ? ((const struct main_item *)last->rows[i])->place : i;
        const struct row_file *f = &files->files[n];

        if (f->name != NULL) {
            add_item(v, n, f,
                     map_count(known) == 0 ? NULL : take_transfer(known, f));
        }
    }
    v->place_count = v->item_count == files->count ? files->count : 0;
    for (i = 0; i < transfers->count && map_count(known) > 0; i++) {
        const struct row_transfer *t = &transfers->transfers[i];

        if (is_of_group(group, t) && map_remove_text(known, t->name) != NULL) {
            add_item(v, 0, NULL, t);
            v->place_count = 0;
        }
    }
    map_free(known, NULL);
    free(old);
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
    v->t.table[MAIN_FILES].count = 0;
    v->item_count = 0;
    v->band.item = NULL;
    tables_forget(&v->t, MAIN_FILES);
    rows_close(&f->self);
    rows_close(&f->rows);
    free(f->key);
    free(f->path);
    free(f->chosen);
    free(f->wanted);
    memset(f, 0, sizeof(*f));
}

static void build_inside(const struct ui *ui, struct main_view *v)
{
    static char dots[] = TABLES_UP;
    static const struct row_file up = {.name = dots, .is_directory = true};
    struct main_folder *f = &v->folder;
    const struct row_file *self = f->self.files;

    (void)main_item_find(ui, self->group, self->name, &f->item);
    f->item.file = f->item.file != NULL ? f->item.file : self;
    v->items = mem_resize(v->items, f->rows.count + 1, sizeof(*v->items));
    v->item_count = 0;
    v->place_count = 0;
    v->band.item = NULL;
    for (size_t i = 0; i <= f->rows.count; i++) {
        const struct row_file *row = i == 0 ? &up : &f->rows.files[i - 1];
        int rank = i == 0 ? 0 : row->is_directory ? 1 : 2;

        v->items[v->item_count++] =
            (struct main_item){.name = row->name,
                               .group = self->group,
                               .file = row,
                               .rank = v->t.reverse ? -rank : rank};
    }
}

/* What is new, or was found, in all groups. */
static void build_mixed(const struct ui *ui, struct main_view *v)
{
    const struct rows *files =
        model_rows(&ui->model, v->t.filter != NULL ? ROWS_FOUND : ROWS_NEWS);
    const struct rows *transfers = model_rows(&ui->model, ROWS_TRANSFERS);
    struct map *here = map_new();

    for (size_t i = 0; i < transfers->count; i++) {
        if (transfers->transfers[i].hash != NULL) {
            map_put_text(here, transfers->transfers[i].hash,
                         &transfers->transfers[i]);
        }
    }
    v->items = mem_resize(v->items, files->count + 1, sizeof(*v->items));
    v->item_count = v->place_count = 0;
    v->band.item = NULL;
    for (size_t i = 0; i < files->count; i++) {
        const struct row_file *f = &files->files[i];
        const struct row_group *g = model_group(&ui->model, f->group);

        if (f->name != NULL && f->group != NULL && f->hash != NULL &&
            g != NULL && g->role >= GROUP_READER) {
            add_item(v, i, f, map_get_text(here, f->hash));
        }
    }
    map_free(here, NULL);
}

char *main_state_file_key(const void *row)
{
    const struct main_item *item = row;

    return item->is_mixed ? mem_printf("%s\n%s", item->group, item->name)
                          : mem_strdup(item->name);
}

const void *main_state_file(const struct ui *ui, size_t n)
{
    struct main_view *v = ui->main;

    if (n == 0 && main_state_is_inside(ui)) {
        build_inside(ui, v);
    } else if (n == 0) {
        (v->news.is_chosen ? build_mixed : build_items)(ui, v);
    }
    return n < v->item_count ? &v->items[n] : NULL;
}

/* ---- The lists -------------------------------------------------------- */

/* Each group has its own filter. */
static void change_group(struct main_view *v, const char *group)
{
    main_state_close_folder(v);
    v->look.is_open = false;
    v->filters = v->filters != NULL ? v->filters : map_new();
    if (v->group != NULL && !v->news.is_chosen && v->t.filter != NULL) {
        map_put_text(v->filters, v->group, v->t.filter);
    } else {
        free(v->t.filter);
    }
    v->t.filter = group == NULL ? NULL : map_remove_text(v->filters, group);
    v->t.is_typing = false;
    v->band.is_open = false;
    v->news.is_chosen = text_equal(group, MAIN_NEWS);
    v->t.contexts = v->news.is_chosen ? ACTION_IN_NEWS : 0;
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
        !main_state_is_inside(ui)) {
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

void main_state_free(void *state)
{
    struct main_view *v = state;

    main_state_close_folder(v);
    rows_close(&v->look.rows);
    free(v->look.cursor);
    free(v->look.name);
    free(v->look.problem);
    map_free(v->filters, free);
    free(v->news.searched);
    free(v->band.group);
    free(v->band.name);
    free(v->items);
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

    n->began = n->began != 0 ? n->began : ui_wall(ui);
    if (ui->keys == 0 && !ui->setup->is_demo && has_news_row(ui) &&
        r->count > 0 && r->files[r->count - 1].time <= n->began) {
        n->began = -1;
        mem_set_string(&ui->visited, NULL);
        main_state_choose_group(ui, MAIN_NEWS);
    }
}

/* Again when a transfer came or went, since the rows say what is here. */
static void search(struct ui *ui)
{
    struct main_news *n = &ui->main->news;
    const char *text =
        n->is_chosen && !main_state_is_inside(ui) ? ui->main->t.filter : NULL;
    size_t transfers = model_rows(&ui->model, ROWS_TRANSFERS)->count;

    if (text != NULL &&
        (!text_equal(text, n->searched) || transfers != n->transfers)) {
        ui_search(ui, text);
    }
    mem_set_string(&n->searched, text);
    n->transfers = transfers;
}

bool main_state_choose_news(struct ui *ui, const char *text)
{
    char *filter;

    if (!has_news_row(ui)) {
        return false;
    }
    filter = mem_strdup(text);
    main_state_close_folder(ui->main);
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
    tables_update(ui, &ui->main->t, MAIN_GROUPS);
    search(ui);
}

void main_state_choose_group(struct ui *ui, const char *name)
{
    tables_choose(ui, &ui->main->t, MAIN_GROUPS, name);
}

void main_state_choose_file(struct ui *ui, const char *name)
{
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
    tables_choose(ui, &ui->main->t, MAIN_FILES, key);
    free(key);
}

/* ---- What is chosen --------------------------------------------------- */

const char *main_state_group_name(const struct ui *ui)
{
    return ui->main->group;
}

const char *main_state_file_name(const struct ui *ui)
{
    const char *key = ui->main->t.table[MAIN_FILES].key;

    if (main_state_is_inside(ui)) {
        return ui->main->folder.self.files->name;
    }
    return key != NULL && ui->main->news.is_chosen ? strchr(key, '\n') + 1
                                                   : key;
}

const struct row_group *main_state_group(const struct ui *ui)
{
    return model_group(&ui->model, main_state_group_name(ui));
}

const struct main_item *main_state_item(const struct ui *ui)
{
    return main_state_is_inside(ui) ? &ui->main->folder.item
                                    : tables_chosen(&ui->main->t, MAIN_FILES);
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
