/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/look.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "tui/setting/setting.h"
#include "tui/ui/directory.h"
#include "tui/ui/dirtree.h"
#include "tui/ui/main_state.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"

static bool is_photo_row(const struct main_item *row)
{
    return row != NULL && !main_item_is_folder(row) && look_is_photo(row->name);
}

static void read_photo(struct main_look *l)
{
    const struct row_look *row = l->rows.looks;

    if (l->rows.count > 0) {
        l->photo = photo_read(row->pixels, row->width, row->height);
        l->has_photos |= l->photo.rgb != NULL;
    }
}

static int compare_entries(const void *left, const void *right)
{
    const struct row_file *a = left, *b = right;

    return a->is_directory != b->is_directory
               ? b->is_directory - a->is_directory
               : list_compare_names(a->name, b->name);
}

static void on_answer(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct main_look *l = &ui->main->look;

    if (r->id != l->request) {
        return;
    }
    l->request = 0;
    if (l->is_canceled) {
        mem_set_string(&l->cursor, ""); /* no row: look_follow() asks anew */
    } else if (e->code == 0 && e->rows.kind == ROWS_LOOKS) {
        l->rows = e->rows;
        rows_init(&e->rows, ROWS_NONE);
        read_photo(l);
    } else if (e->rows.kind == ROWS_CONTENTS && e->rows.count > 0) {
        l->entries = e->rows;
        rows_init(&e->rows, ROWS_NONE);
        qsort(l->entries.files, l->entries.count, sizeof(struct row_file),
              compare_entries);
    } else if (r->kind == COMMAND_LOOK &&
               (l->is_asked || e->code != P2P_ENOENT)) {
        l->problem = mem_strdup(ui_reply_text(e));
    }
}

static void cancel(struct ui *ui)
{
    struct main_look *l = &ui->main->look;

    if (l->request != 0 && !l->is_canceled) {
        struct command *c = command_new(COMMAND_CANCEL, 0);

        c->number = (int64_t)l->request;
        ui_send(ui, c, ui_ignore_reply);
        l->is_canceled = true;
    }
}

static void clear(struct ui *ui)
{
    struct main_look *l = &ui->main->look;

    cancel(ui);
    rows_close(&l->rows);
    rows_close(&l->entries);
    free(l->photo.rgb);
    free(l->cursor);
    free(l->name);
    free(l->problem);
    *l = (struct main_look){.is_open = l->is_open,
                            .has_content = l->has_content,
                            .has_photos = l->is_open && l->has_photos,
                            .shows_bytes = l->is_open && l->shows_bytes};
}

static bool is_heard(const struct ui *ui)
{
    return settings_on(ui->setup->settings, SETTING_PLAIN);
}

static void ask(struct ui *ui, enum command_kind kind, const char *group,
                const char *name, const char *path)
{
    struct command *c = command_new(kind, 0);

    c->group = mem_strdup(group);
    c->name = mem_strdup(name);
    c->text = mem_strdup(path);
    c->options = ui->main->look.is_asked ? 0 : COMMAND_OPTION_IF_HERE;
    c->options |= is_heard(ui) ? 0 : COMMAND_OPTION_PICTURE;
    ui->main->look.request = ui_send(ui, c, on_answer)->id;
}

/* It is another one when the file has come, or was replaced, and when a
 * folder's file list may have come. For free(). */
static char *name_cursor(const struct ui *ui)
{
    const struct main_item *row = tables_chosen(&ui->main->t, MAIN_FILES);
    const struct main_item *item = main_state_item(ui);

    if (row == NULL) {
        return NULL;
    }
    if (main_item_is_directory(row)) {
        return mem_printf("%s\n%s/%" PRIu32 " %" PRIu64, row->group, row->name,
                          row->file->files, row->file->size);
    }
    return mem_printf(
        "%s\n%s\n%s\n%d %d %d", item->group,
        item->file != NULL && item->file->hash != NULL ? item->file->hash
                                                       : item->name,
        row != item ? ui->main->folder.chosen : row->name,
        main_item_is_complete(row) &&
            main_item_have(row) >= main_item_size(row),
        look_is_photo(row->name) && main_item_is_complete(item),
        main_item_is_folder(row) ? (int)main_item_state(item) : 0);
}

void look_open(struct ui *ui, const char *group, const char *name,
               const char *path)
{
    struct main_view *v = ui->main;

    clear(ui);
    v->look.is_open = true;
    v->look.is_asked = true;
    v->look.cursor = name_cursor(ui);
    v->look.name = mem_strdup(path != NULL ? path : name);
    v->look.has_photos |= look_is_photo(v->look.name);
    ask(ui, COMMAND_LOOK, group, name, path);
    v->t.focus = v->t.layout < LAYOUT_NARROW || v->t.alone || is_heard(ui)
                     ? MAIN_LOOK
                     : MAIN_FILES;
}

bool look_at_chosen(struct ui *ui)
{
    const struct main_look *l = &ui->main->look;
    const struct main_item *item = main_state_item(ui);
    char *cursor = name_cursor(ui);
    bool is_new =
        cursor != NULL && !(l->is_open && (l->is_asked || l->rows.count > 0) &&
                            text_equal(cursor, l->cursor));

    if (is_new) {
        look_open(ui, item->group, item->name, ui->main->folder.chosen);
    }
    free(cursor);
    return is_new;
}

bool look_close(struct ui *ui)
{
    struct main_view *v = ui->main;

    if (!v->look.is_open) {
        return false;
    }
    v->t.alone &= !look_has_photos(ui);
    clear(ui);
    v->look.is_open = false;
    v->t.focus = v->t.focus == MAIN_LOOK ? MAIN_FILES : v->t.focus;
    return true;
}

void look_follow(struct ui *ui)
{
    struct main_look *l = &ui->main->look;
    const struct main_item *row = tables_chosen(&ui->main->t, MAIN_FILES);
    char *cursor = name_cursor(ui);

    if (text_equal(cursor, l->cursor)) {
        free(cursor);
        return;
    }
    /* One question at a time, however fast the cursor is. */
    if (l->request != 0 && !l->is_asked) {
        cancel(ui);
        free(cursor);
        return;
    }
    clear(ui);
    l->cursor = cursor;
    if (row == NULL || text_equal(row->name, TABLES_UP)) {
        return;
    }
    if (row->directory != NULL) {
        l->name = mem_strdup(row->directory->prefix);
        rows_init(&l->entries, ROWS_CONTENTS);
        directory_list(ui, row->directory, &l->entries);
        return;
    }
    l->name = mem_strdup(row->name);
    l->has_photos |= is_photo_row(row);
    if (main_item_is_folder(row) || main_item_state(row) != TRANSFER_NONE) {
        ask(ui, main_item_is_folder(row) ? COMMAND_CONTENTS : COMMAND_LOOK,
            row->group, main_state_item(ui)->name, ui->main->folder.chosen);
    }
}

/* The beginning of a photo shows nothing, so it need not be fetched first. */
const struct main_item *look_offer(const struct ui *ui)
{
    const struct main_look *l = &ui->main->look;
    const struct main_item *row = tables_chosen(&ui->main->t, MAIN_FILES);
    char *cursor;
    bool is_shown;

    if (!l->is_open || row == NULL || main_item_is_folder(row) ||
        (main_item_state(row) != TRANSFER_NONE &&
         main_item_state(row) != TRANSFER_PAUSED) ||
        !(l->is_asked || is_photo_row(row))) {
        return NULL;
    }
    cursor = name_cursor(ui);
    is_shown = text_equal(cursor, l->cursor);
    free(cursor);
    return is_shown ? row : NULL;
}

/* ---- Photos ------------------------------------------------------------- */

bool look_is_photo(const char *name)
{
    const char *dot = name != NULL ? strrchr(name, '.') : NULL;

    return dot != NULL &&
           (strcasecmp(dot, ".jpg") == 0 || strcasecmp(dot, ".jpeg") == 0);
}

bool look_has_photos(const struct ui *ui)
{
    const struct main_view *v = ui->main;

    return v->look.is_open && (v->look.has_photos ||
                               is_photo_row(tables_chosen(&v->t, MAIN_FILES)));
}

bool look_is_beside(const struct ui *ui)
{
    const struct tables *v = &ui->main->t;

    return look_has_photos(ui) && !v->alone && !is_heard(ui) &&
           !ui->main->look.shows_bytes && /* a dump needs the whole width */
           (v->focus == MAIN_FILES || v->focus == MAIN_LOOK);
}

bool look_step(struct ui *ui, int step)
{
    const struct table *t = &ui->main->t.table[MAIN_FILES];

    for (int n = t->list.row + step; n >= 0 && n < t->count; n += step) {
        if (is_photo_row(t->rows[n])) {
            tables_choose_row(ui, &ui->main->t, MAIN_FILES, n);
            return true;
        }
    }
    return false;
}

void look_zoom(struct ui *ui)
{
    struct tables *v = &ui->main->t;

    v->alone = !v->alone;
    v->focus = v->alone ? MAIN_LOOK : MAIN_FILES;
}
