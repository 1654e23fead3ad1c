/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/main.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/age.h"
#include "tui/ui/directory.h"
#include "tui/ui/look.h"
#include "tui/ui/main_state.h"
#include "tui/ui/panes.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum { ABOUT_LABEL = 12, ENTRY_SIZE = 9, ENTRY_MOST = 64 }; /* columns */

static const struct row_look *shown(const struct ui *ui)
{
    const struct rows *r = &ui->main->look.rows;

    return r->count > 0 && r->looks->text != NULL ? r->looks : NULL;
}

static bool shows_photo(const struct ui *ui)
{
    return ui->main->look.photo.rgb != NULL && !ui->main->look.shows_bytes;
}

static bool shows_lines(const struct ui *ui)
{
    return shown(ui) != NULL &&
           (shown(ui)->kind != LOOK_HEX || ui->main->look.shows_bytes);
}

bool main_look_has_content(struct ui *ui)
{
    struct main_look *l = &ui->main->look;

    look_follow(ui);
    /* Until the answer comes the pane stays as it is, or it would flicker. */
    if (l->request == 0) {
        const bool has_lines = shows_lines(ui) && shown(ui)->size > 0;

        l->has_content = l->entries.count > 0 || shows_photo(ui) || has_lines;
    }
    return l->has_content;
}

void main_look_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    static const char *const kinds[] = {[LOOK_TEXT] = N_("text"),
                                        [LOOK_ARCHIVE] = N_("archive"),
                                        [LOOK_HEX] = N_("bytes")};
    const struct row_look *l = shown(ui);
    const struct main_item *item = main_state_item(ui);
    char size[UNITS_TEXT], path[DIRECTORY_LABEL];

    (void)pane;
    if (item != NULL && text_equal(item->name, ui->main->look.name)) {
        snprintf(t->more, sizeof(t->more), "%s", directory_path(item, path));
    } else if (ui->main->look.name != NULL) {
        snprintf(t->more, sizeof(t->more), "%s", ui->main->look.name);
    }
    if (ui->main->t.layout < LAYOUT_NARROW) {
        snprintf(t->right, sizeof(t->right), "%s", _("Esc Back"));
    } else if (l != NULL && shows_photo(ui)) {
        snprintf(t->right, sizeof(t->right), "%s", units_size(l->size, size));
    } else if (l != NULL && shows_lines(ui)) {
        snprintf(t->right, sizeof(t->right),
                 l->bytes < l->size ? _("first %s, %s, checked")
                                    : _("%s, %s, checked"),
                 units_size(l->bytes, size), _(kinds[l->kind]));
    }
}

/* Text is broken where it is too long; bytes and members stay in their columns.
 * Returns how many lines there are above `end`. */
static int draw_lines(const struct row_look *l, struct canvas *c, int top,
                      int end)
{
    int x = c->width > 60 ? 2 : 1, n = 0;

    for (const char *at = l->text; *at != '\0' && n < end;) {
        size_t length = strcspn(at, "\n");
        char *line = mem_strndup(at, length);
        int y = n > top ? n - top : 0;

        if (l->kind == LOOK_TEXT && cell_width(line) > c->width - x) {
            n += draw_wrapped(c, x, y, c->width - x, y + top - n, c->height - y,
                              ROLE_TEXT, line);
        } else if (n++ >= top) {
            draw_cut(c, x, y, c->width - x, ROLE_TEXT, line);
        }
        free(line);
        at += length + (at[length] != '\0');
    }
    return n;
}

static const char *say_why_nothing(const struct ui *ui, char *out, size_t size)
{
    const struct main_look *l = &ui->main->look;
    const struct main_item *row = tables_chosen(&ui->main->t, MAIN_FILES);

    if (l->problem != NULL) {
        return wording_sentence(l->problem, out, size);
    }
    if (row != NULL && main_item_is_folder(row) && !l->is_asked) {
        return l->request == 0 && l->name != NULL
                   ? _("Enter shows what is in it.")
                   : "";
    }
    if (l->request != 0 && row != NULL && main_item_is_complete(row) &&
        look_is_photo(l->name)) {
        return _("Reading the photo...");
    }
    if (l->request != 0) {
        return l->is_asked ? _("Getting its beginning...") : "";
    }
    if (l->name == NULL) {
        return "";
    }
    if (l->rows.count > 0) {
        return _("It is empty.");
    }
    if (row != NULL && row->transfer != NULL &&
        text_equal(row->transfer->cause, "away")) {
        return wording_sentence(row->transfer->reason, out, size);
    }
    if (look_is_photo(l->name)) {
        return _("It is shown once it is downloaded.");
    }
    return row != NULL && main_item_state(row) != TRANSFER_NONE
               ? _("It is not complete yet. Enter shows its beginning.")
               : _("Not downloaded. Enter shows its beginning.");
}

/* "HEIC picture, 2.1 MiB", and what can be done with it. */
static void draw_type(const struct row_look *l, struct canvas *c)
{
    char size[UNITS_TEXT];
    int y = 1;

    draw_format(c, 1, 0, c->width - 1, ROLE_TEXT, _("%s, %s"),
                l->type != NULL ? l->type : _("Binary data"),
                units_size(l->size, size));
    if (l->reason != NULL) {
        y += draw_wrapped(c, 1, y, c->width - 1, 0, c->height - y, ROLE_TEXT,
                          l->reason);
    }
    draw_wrapped(c, 1, y, c->width - 1, 0, c->height - y, ROLE_FRAME,
                 _("b shows its first bytes."));
}

/* The engine sends only the first entries, so the last line counts files. */
static void draw_entries(const struct rows *entries, uint32_t files,
                         struct canvas *c)
{
    const int end = MIN(c->width - 1, ENTRY_MOST);
    char size[UNITS_TEXT];

    for (int y = 0; y < c->height && (files > 0 || (size_t)y < entries->count);
         y++) {
        const struct row_file *f =
            (size_t)y < entries->count ? &entries->files[y] : NULL;
        int x;

        if (f == NULL || (y == c->height - 1 && files > MAX(f->files, 1))) {
            draw_format(
                c, 1, y, c->width - 1, ROLE_FRAME,
                ngettext("and %s more file", "and %s more files", files),
                units_count(files, size));
            return;
        }
        x = 1 + draw_name(c, 1, y, end - ENTRY_SIZE - 3, ROLE_TEXT, f->name);
        canvas_text(c, x, y, 1, ROLE_TEXT, f->is_directory ? "/" : "");
        draw_right(c, end, y, ENTRY_SIZE, ROLE_FRAME,
                   f->is_directory ? "" : units_size(f->size, size));
        files -= MIN(files, f->is_directory ? f->files : 1);
    }
}

static void draw_file(struct ui *ui, struct canvas *c)
{
    struct main_look *l = &ui->main->look;
    struct canvas nowhere = canvas_inside(c, 0, 0, c->width, 0);
    char text[WORDING_SENTENCE];
    int lines;

    if (shown(ui) == NULL || shown(ui)->size == 0) {
        draw_wrapped(c, 1, 0, c->width - 1, 0, c->height, ROLE_FRAME,
                     say_why_nothing(ui, text, sizeof(text)));
        return;
    }
    if (shows_photo(ui)) {
        photo_draw(&l->photo, c);
        return;
    }
    if (!shows_lines(ui)) {
        draw_type(shown(ui), c);
        return;
    }
    l->page = c->height;
    lines = draw_lines(shown(ui), &nowhere, l->top + l->page + 1,
                       l->top + l->page + 1);
    if (l->top + l->page > lines) {
        l->top = lines > l->page ? lines - l->page : 0;
    }
    draw_lines(shown(ui), c, l->top, l->top + l->page);
    if (lines > l->top + l->page && c->height > 0) {
        canvas_sign(c, 0, c->height - 1, GLYPH_DOWN, ROLE_KEY);
    }
}

void main_look_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct main_item *row = tables_chosen(&ui->main->t, MAIN_FILES);
    char size[UNITS_TEXT];
    struct canvas body = *c;

    look_follow(ui);
    if (tables_has_focus(ui, pane)) {
        canvas_cursor(c, 0, 0, false);
    }
    if (look_offer(ui) != NULL) {
        draw_format(c, 1, 0, c->width - 1, ROLE_ACCENT,
                    _("Enter downloads it (%s)"),
                    units_size(main_item_size(row), size));
        body = canvas_inside(c, 0, 1, c->width, c->height - 1);
    }
    if (row != NULL && ui->main->look.entries.count > 0) {
        draw_entries(&ui->main->look.entries, main_item_files(row), &body);
    } else {
        draw_file(ui, &body);
    }
}

/* No text has more lines than bytes; drawing finds the real end. */
bool main_look_press(struct ui *ui, int key)
{
    struct main_look *l = &ui->main->look;
    struct list list = {.row = l->top, .page = l->page};

    if (!shows_lines(ui) && (key == KEY_ARROW_UP || key == KEY_ARROW_DOWN)) {
        return look_step(ui, key == KEY_ARROW_UP ? -1 : 1);
    }
    if (!shows_lines(ui) ||
        !list_key(&list, key, (int)strlen(shown(ui)->text) + 1)) {
        return false;
    }
    l->top = list.row;
    return true;
}

/* ---- About -------------------------------------------------------------- */

/* Takes the value. */
static void put_fact(struct canvas *c, int *y, const char *label, char *value)
{
    for (char *at = value; (at = strchr(at, '\n')) != NULL;) {
        *at = ' ';
    }
    draw_cut(c, 1, *y, ABOUT_LABEL - 1, ROLE_FRAME, label);
    draw_name(c, 1 + ABOUT_LABEL, (*y)++, c->width - ABOUT_LABEL - 2, ROLE_TEXT,
              value);
    free(value);
}

void main_look_describe_about(const struct ui *ui, int pane,
                              struct pane_title *t)
{
    (void)pane;
    if (main_state_is_inside(ui)) {
        snprintf(t->more, sizeof(t->more), "%s", main_state_file_name(ui));
    }
}

void main_look_about(struct ui *ui, int pane, struct canvas *c)
{
    const struct main_item *directory = directory_chosen(ui);
    const struct main_item *item =
        directory != NULL ? directory : main_state_item(ui);
    const struct row_file *f = item != NULL ? item->file : NULL;
    char text[WORDING_MAX];
    int y = 0;

    (void)pane;
    if (f != NULL && f->publisher != NULL) {
        age_note(ui, c, f->time);
        put_fact(c, &y, _("Shared"),
                 mem_printf(_("by %s, %s"), rows_file_author(f),
                            wording_age(f->time, ui_wall(ui), text)));
    }
    if (item != NULL && item->transfer != NULL &&
        item->transfer->path != NULL) {
        put_fact(c, &y, _("Location"), wording_path(item->transfer->path));
    }
    if (f != NULL && f->hash != NULL) {
        put_fact(c, &y, _("Pieces"),
                 mem_printf("%u x %s", f->piece_count,
                            units_size(f->piece_length, text)));
        put_fact(c, &y, _("Hash"), mem_printf("%.16s", f->hash));
    }
}
