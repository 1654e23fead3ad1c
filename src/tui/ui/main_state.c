/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/main_state.h"

#include <stdlib.h>
#include <string.h>

#include "tui/ui/ui.h"
#include "util/map.h"
#include "util/mem.h"

/* ---- Items ------------------------------------------------------------ */

bool main_item_find(const struct ui *ui, const char *group, const char *name,
                    struct main_item *out)
{
    if (group == NULL || name == NULL) {
        return false;
    }
    out->name = name;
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
    v->items[v->item_count++] =
        (struct main_item){.name = file != NULL ? file->name : transfer->name,
                           .file = file,
                           .transfer = transfer,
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

/* The files of the group, then transfers the tracker does not list now (it may
 * be away). Files come as they were sorted last: sorting thousands anew for
 * each figure that moved would take long. */
static void build_items(const struct ui *ui, struct main_view *v)
{
    static const struct rows none;
    const char *group = main_state_group_name(ui);
    const struct rows *files =
        group == NULL ? &none
                      : model_rows_of(&ui->model, ROWS_FILES, group, NULL);
    const struct rows *transfers = model_rows(&ui->model, ROWS_TRANSFERS);
    struct map *known = find_transfers(transfers, group);
    const struct table *last = &v->t.table[MAIN_FILES];
    bool in_order =
        v->place_count == files->count && (size_t)last->count == files->count;
    struct main_item *old = v->items;
    size_t i;

    v->items = mem_calloc(files->count + transfers->count + 1, sizeof(*old));
    v->item_count = 0;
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

const void *main_state_file(const struct ui *ui, size_t n)
{
    struct main_view *v = ui->main;

    if (n == 0) {
        build_items(ui, v);
    }
    return n < v->item_count ? &v->items[n] : NULL;
}

/* ---- The lists -------------------------------------------------------- */

void main_state_watch(struct ui *ui)
{
    if (ui->view_id == VIEW_MAIN || ui->view_id == VIEW_DETAIL) {
        ui_watch(ui, main_state_group_name(ui), main_state_file_name(ui));
    }
}

/* Another group has other files, and another file other pieces and peers. Who
 * is in no group any more still sees what was in the last one. */
void main_state_moved(struct ui *ui, int pane)
{
    struct main_view *v = ui->main;
    const char *group = v->t.table[MAIN_GROUPS].key;

    if (pane == MAIN_GROUPS) {
        if (group == NULL && model_is_logged_in(&ui->model)) {
            return;
        }
        free(v->group);
        v->group = mem_strdup(group);
        tables_forget(&v->t, MAIN_FILES);
    }
    if (pane != MAIN_PEERS) {
        tables_forget(&v->t, MAIN_PEERS);
        piecemap_reset(&v->map);
    }
}

void main_state_free(void *state)
{
    struct main_view *v = state;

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

void main_state_update(struct ui *ui)
{
    const struct row_group *g = main_state_group(ui);

    if ((g == NULL || g->role == GROUP_NONE) && first_group(ui) != NULL) {
        main_state_choose_group(ui, first_group(ui));
    }
    tables_update(ui, &ui->main->t, MAIN_GROUPS);
}

void main_state_choose_group(struct ui *ui, const char *name)
{
    tables_choose(ui, &ui->main->t, MAIN_GROUPS, name);
}

void main_state_choose_file(struct ui *ui, const char *name)
{
    tables_choose(ui, &ui->main->t, MAIN_FILES, name);
}

/* ---- What is chosen --------------------------------------------------- */

const char *main_state_group_name(const struct ui *ui)
{
    return ui->main->group;
}

const char *main_state_file_name(const struct ui *ui)
{
    return ui->main->t.table[MAIN_FILES].key;
}

const struct row_group *main_state_group(const struct ui *ui)
{
    return model_group(&ui->model, main_state_group_name(ui));
}

const struct main_item *main_state_item(const struct ui *ui)
{
    return tables_chosen(&ui->main->t, MAIN_FILES);
}

/* The engine tells no more of a file that was removed: what it told last is
 * out of date. */
static bool is_followed(const struct ui *ui)
{
    const struct main_item *item = main_state_item(ui);

    return item != NULL && item->transfer != NULL;
}

const struct rows *main_state_peers(const struct ui *ui)
{
    static const struct rows none;

    return is_followed(ui) ? model_rows_of(&ui->model, ROWS_PEERS,
                                           main_state_group_name(ui),
                                           main_state_file_name(ui))
                           : &none;
}

uint64_t main_state_given(const struct ui *ui)
{
    const struct rows *r = main_state_peers(ui);
    uint64_t sum = 0;
    size_t i;

    for (i = 0; i < r->count; i++) {
        sum += r->peers[i].total_down;
    }
    return sum;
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
    return is_followed(ui) ? model_pieces(&ui->model, main_state_group_name(ui),
                                          main_state_file_name(ui))
                           : NULL;
}
