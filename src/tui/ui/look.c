/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/look.h"

#include <stdlib.h>

#include "tui/setting/setting.h"
#include "tui/ui/main_state.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/text.h"

static void on_answer(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct main_look *l = &ui->main->look;

    if (r->id != l->request) {
        return;
    }
    l->request = 0;
    if (e->code == 0 && e->rows.kind == ROWS_LOOKS) {
        l->rows = e->rows;
        rows_init(&e->rows, ROWS_NONE);
    } else if (l->is_asked || e->code != P2P_ENOENT) {
        l->problem = mem_strdup(ui_reply_text(e));
    }
}

static void clear(struct ui *ui)
{
    struct main_look *l = &ui->main->look;

    if (l->request != 0 && l->is_asked) {
        struct command *c = command_new(COMMAND_CANCEL, 0);

        c->number = (int64_t)l->request;
        ui_send(ui, c, ui_ignore_reply);
    }
    rows_close(&l->rows);
    free(l->cursor);
    free(l->name);
    free(l->problem);
    *l = (struct main_look){.is_open = l->is_open};
}

static void ask(struct ui *ui, const char *group, const char *name,
                const char *path)
{
    struct command *c = command_new(COMMAND_LOOK, 0);

    c->group = mem_strdup(group);
    c->name = mem_strdup(name);
    c->text = mem_strdup(path);
    c->number = ui->main->look.is_asked ? 0 : COMMAND_IF_HERE;
    ui->main->look.request = ui_send(ui, c, on_answer)->id;
}

/* It is another one when the file has come, or was replaced. For free(). */
static char *name_cursor(const struct ui *ui)
{
    const struct main_item *row = tables_chosen(&ui->main->t, MAIN_FILES);
    const struct main_item *item = main_state_item(ui);

    if (row == NULL) {
        return NULL;
    }
    return mem_printf("%s\n%s\n%s\n%d", item->group,
                      item->file != NULL && item->file->hash != NULL
                          ? item->file->hash
                          : item->name,
                      row != item ? ui->main->folder.chosen : row->name,
                      main_item_is_complete(row));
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
    ask(ui, group, name, path);
    v->t.focus = v->t.layout < LAYOUT_NARROW || v->t.alone ||
                         settings_on(ui->setup->settings, SETTING_PLAIN)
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

    /* One question at a time, however fast the cursor is. */
    if (text_equal(cursor, l->cursor) || (l->request != 0 && !l->is_asked)) {
        free(cursor);
        return;
    }
    clear(ui);
    l->cursor = cursor;
    if (row != NULL && !main_item_is_folder(row)) {
        l->name = mem_strdup(row->name);
        if (main_item_state(row) != TRANSFER_NONE) {
            ask(ui, row->group, main_state_item(ui)->name,
                ui->main->folder.chosen);
        }
    }
}
