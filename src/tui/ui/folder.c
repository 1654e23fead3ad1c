/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/folder.h"

#include <stdlib.h>
#include <string.h>

#include "tui/ui/directory.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"

enum {
    FOLDER_MARKED_MAX = 300 * 1024 * 1024 /* bytes; more than all paths have */
};

static void relist(struct ui *ui)
{
    tables_update(ui, &ui->main->t, MAIN_FILES);
}

static void close_folder(struct ui *ui)
{
    struct main_view *v = ui->main;
    char *key = v->folder.key;

    v->folder.key = NULL;
    main_state_close_folder(v);
    v->t.table[MAIN_FILES].key = key;
    relist(ui);
}

/* The pane draws and sorts by the fields that an item has for these. */
static void use_own_dates(struct rows *rows)
{
    for (size_t i = 0; i < rows->count; i++) {
        struct row_file *file = &rows->files[i];

        file->time = file->modified != 0 ? file->modified : file->time;
        file->is_new = file->is_updated;
    }
}

/* Hidden names sort first, but nobody opens a folder for them. */
static void skip_hidden(struct ui *ui)
{
    const struct table *t = &ui->main->t.table[MAIN_FILES];

    for (int row = 1; row < t->count; row++) {
        if (((const struct main_item *)t->rows[row])->name[0] != '.') {
            tables_choose_row(ui, &ui->main->t, MAIN_FILES, row);
            return;
        }
    }
}

static void on_listed(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct main_folder *f = &ui->main->folder;
    struct table *t = &ui->main->t.table[MAIN_FILES];
    const bool is_opened = f->rows.kind == ROWS_NONE && f->wanted == NULL &&
                           ui->main->t.filter == NULL;
    char text[WORDING_SENTENCE];

    if (r->id != f->request) {
        return;
    }
    f->request = 0;
    if (e->code == P2P_ENOENT && f->rows.kind != ROWS_NONE) {
        ui_notice(ui, NOTICE_INFO, "%s",
                  _("The folder that was open is no longer shared."));
        close_folder(ui);
        return;
    }
    if (e->code != 0 || e->rows.kind != ROWS_CONTENTS) {
        ui_notice(ui, NOTICE_WARNING, "%s",
                  wording_sentence(ui_reply_text(e), text, sizeof(text)));
        close_folder(ui);
        return;
    }
    if (f->rows.kind == ROWS_NONE) {
        mem_set_string(&t->key, f->wanted);
        t->list.row =
            ui->main->t.filter == NULL ? 1 : 0; /* below the way back */
    }
    rows_close(&f->rows);
    f->rows = e->rows;
    use_own_dates(&f->rows);
    f->is_listed = false;
    rows_init(&e->rows, ROWS_NONE);
    relist(ui);
    if (is_opened) {
        skip_hidden(ui);
    }
}

void folder_follow(struct ui *ui)
{
    static const struct row_transfer none;
    struct main_folder *f = &ui->main->folder;
    const struct row_transfer *t =
        f->item.transfer != NULL ? f->item.transfer : &none;
    const struct main_item *row = tables_chosen(&ui->main->t, MAIN_FILES);
    struct command *c;

    if (!main_state_is_inside(ui)) {
        return;
    }
    free(f->chosen);
    f->chosen = mem_printf("%s%s", f->path,
                           row != NULL && row->rank != 0 ? row->name : "");
    if (f->request != 0 || (f->rows.kind != ROWS_NONE && f->have == t->have &&
                            f->size == t->size && f->state == t->state)) {
        return;
    }
    f->have = t->have;
    f->size = t->size;
    f->state = t->state;
    c = command_new(COMMAND_CONTENTS, 0);
    c->group = mem_strdup(f->item.group);
    c->name = mem_strdup(f->item.name);
    c->text = mem_strdup(f->path);
    f->request = ui_send(ui, c, on_listed)->id;
}

/* Takes both. */
static void go(struct ui *ui, char *path, char *wanted)
{
    struct main_view *v = ui->main;

    free(v->folder.path);
    free(v->folder.wanted);
    v->folder.path = path;
    v->folder.wanted = wanted;
    v->folder.request = 0;
    rows_close(&v->folder.rows);
    v->folder.is_listed = false;
    v->look.is_open = false;
    mem_set_string(&v->look.cursor,
                   ""); /* the preview can list it from now on */
    v->t.focus = MAIN_FILES;
    mem_set_string(&v->t.filter, NULL);
    tables_forget(&v->t, MAIN_FILES);
    relist(ui);
}

void folder_open(struct ui *ui, const struct main_item *item, const char *path)
{
    struct main_view *v = ui->main;
    struct row_file self = {.group = mem_strdup(item->group),
                            .name = mem_strdup(item->name),
                            .size = main_item_size(item),
                            .is_directory = true};
    size_t length = path != NULL ? strlen(path) : 0;

    if (item->file != NULL) {
        self.publisher = mem_strdup(item->file->publisher);
        self.credit = mem_strdup(item->file->credit);
        self.item_name = mem_strdup(item->file->item_name);
    }
    main_state_close_folder(v);
    rows_init(&v->folder.self, ROWS_FILES);
    *(struct row_file *)rows_add(&v->folder.self) = self;
    v->folder.key = mem_strdup(v->t.table[MAIN_FILES].key);
    v->folder.filter = mem_strdup(v->t.filter);
    v->folder.sort = v->t.sort;
    v->folder.reverse = v->t.reverse;
    v->folder.was_sorted = v->t.was_sorted;
    v->t.sort = MAIN_BY_NAME;
    v->t.reverse = false;
    go(ui,
       length == 0
           ? mem_strdup("")
           : mem_printf("%s%s", path, path[length - 1] == '/' ? "" : "/"),
       NULL);
}

/* A file that a search has found is shown in its directory, under the cursor.
 */
static void open_found(struct ui *ui, const struct row_file *found)
{
    const char *inside = main_found_path(found);
    const char *slash = strrchr(inside, '/');
    const char *name = slash != NULL ? slash + 1 : inside;
    char *wanted = found->is_directory ? NULL : mem_strdup(name);
    char *path = mem_strndup(inside, wanted != NULL ? (size_t)(name - inside)
                                                    : strlen(inside));

    folder_open(ui,
                &(struct main_item){.name = found->folder,
                                    .group = found->group,
                                    .file = found},
                path);
    ui->main->folder.wanted = wanted;
    free(path);
}

bool folder_enter(struct ui *ui)
{
    const struct main_item *row = tables_chosen(&ui->main->t, MAIN_FILES);

    if (directory_enter(ui)) {
        return true;
    }
    if (row != NULL && !main_state_is_inside(ui) &&
        main_found_path(row->file) != NULL) {
        open_found(ui, row->file);
        return true;
    }
    if (row == NULL || !main_item_is_folder(row)) {
        return false;
    }
    if (!main_state_is_inside(ui)) {
        folder_open(ui, row, NULL);
    } else if (row->rank == 0) {
        folder_leave(ui);
    } else {
        go(ui, mem_printf("%s/", ui->main->folder.chosen), NULL);
    }
    return true;
}

bool folder_leave(struct ui *ui)
{
    const char *path = ui->main->folder.path, *last;

    if (!main_state_is_inside(ui)) {
        return directory_leave(ui);
    }
    if (path[0] == '\0') {
        close_folder(ui);
        return true;
    }
    last = memrchr(path, '/', strlen(path) - 1);
    last = last != NULL ? last + 1 : path;
    go(ui, mem_strndup(path, (size_t)(last - path)),
       mem_strndup(last, strlen(last) - 1));
    return true;
}

char *folder_only_word(const char *path)
{
    char *standin = NULL;

    if (path != NULL && strpbrk(path, "*?") != NULL) {
        name_escape_paths(&path, 1, 1, &standin);
    }
    return standin != NULL ? standin : mem_strdup(path);
}

char *folder_marked(const struct ui *ui, uint64_t *files, uint64_t *bytes)
{
    const struct tables *v = &ui->main->t;
    size_t cursor = 0;
    const struct main_item *row = tables_marked(v, MAIN_FILES, &cursor);
    char *paths = NULL;
    struct buf b;

    buf_init(&b, FOLDER_MARKED_MAX);
    for (row = row != NULL ? row : tables_chosen(v, MAIN_FILES);
         row != NULL && row->rank != 0;
         row = tables_marked(v, MAIN_FILES, &cursor)) {
        char *path = mem_printf("%s%s", ui->main->folder.path, row->name);
        char *word = folder_only_word(path);

        buf_printf(&b, "%s\n", word);
        free(word);
        free(path);
        *files += row->file->is_directory ? row->file->files : 1;
        *bytes += row->file->size;
    }
    if (buf_length(&b) > 0) {
        paths = mem_strndup((char *)buf_head(&b), buf_length(&b) - 1);
    }
    buf_close(&b);
    return paths;
}
