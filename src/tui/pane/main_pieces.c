/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/main.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/pane/item_draw.h"
#include "tui/terminal/draw.h"
#include "tui/ui/band.h"
#include "tui/ui/directory.h"
#include "tui/ui/main_state.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum {
    PIECES_PATH = 8,            /* columns of a path at least */
    PIECES_TODAY_S = 18 * 3600, /* for so long a time of day says when */
};

/* ---- In words ----------------------------------------------------------- */

static void say_done(const struct ui *ui, const struct main_item *item,
                     struct phrase *p)
{
    const struct row_transfer *t = item->transfer;

    if (t != NULL && t->item_name != NULL &&
        model_problem(&ui->model, t->group, t->item_name) != NULL) {
        phrase_add(p, ROLE_WARNING, "! %s", _("needs you"));
        return;
    }

    if (version_has_update(item)) {
        phrase_add(p, ROLE_FRAME, "%s", _("older version"));
        return;
    }
    if (t != NULL && t->is_partial ? !main_transfer_has_all(t)
                                   : main_item_percent(item) < 100) {
        phrase_add(p, ROLE_WARNING, "%d%%", main_item_percent(item));
        return;
    }
    if (t != NULL && t->is_partial) {
        phrase_add(p, ROLE_FRAME, _("only %u of %u files"), t->files_here,
                   t->files);
    } else {
        phrase_sign(p, ROLE_HAVE, GLYPH_DONE);
        phrase_add(p, ROLE_FRAME, "%s", _(" complete"));
    }
}

static void say_progress(const struct main_item *item, bool with_amount,
                         struct phrase *p)
{
    const struct row_transfer *t = item->transfer;
    uint64_t size = t != NULL ? t->size : main_item_size(item);
    enum transfer_state state = main_item_state(item);
    char text[WORDING_MAX];

    phrase_add(p, ROLE_TITLE, "%s",
               wording_percent(main_item_have(item), size, text));
    if (with_amount) {
        phrase_add(p, ROLE_FRAME, "  %s",
                   wording_amount(main_item_have(item), size, text));
    }
    phrase_add(p, ROLE_FRAME, "  %s",
               t != NULL && state == TRANSFER_LOADING && t->eta >= 0
                   ? wording_time_left(t->eta, text)
                   : wording_state(state, 1));
    if (state == TRANSFER_PAUSED) {
        phrase_add(p, ROLE_KEY, "  p");
        phrase_add(p, ROLE_FRAME, " %s", _("Resume"));
    }
}

/* Why it is slow or stands still. A pause needs no explanation, and pacing is
 * part of every ordinary transfer; "why" reports both. */
static const char *reason_of(const struct main_item *item)
{
    const struct row_transfer *t = item->transfer;
    const char *reason = version_reason(item);

    if (t == NULL) {
        return reason;
    }
    if (reason == t->reason && (text_equal(t->cause, "own_yield") ||
                                text_equal(t->cause, "their_yield"))) {
        return NULL;
    }
    return t->state == TRANSFER_PAUSED ? NULL : reason;
}

static void say_since(const struct ui *ui, const struct row_transfer *t,
                      struct phrase *p)
{
    char text[WORDING_MAX];

    if (t->finished > 0) {
        phrase_add(p, ROLE_FRAME, _(" since %s"),
                   ui_wall(ui) - t->finished < PIECES_TODAY_S
                       ? wording_clock(t->finished, false, text)
                       : wording_day(t->finished, ui_wall(ui), text));
    }
}

static void say_origin(const struct row_transfer *t, bool in_full,
                       struct phrase *p)
{
    char text[UNITS_TEXT];

    if (t->reused > 0) {
        phrase_add(p, ROLE_FRAME, _(", %s reused"),
                   units_size(t->reused, text));
    } else if (in_full && t->givers != NULL) {
        phrase_add(p, ROLE_FRAME,
                   strchr(t->givers, '%') != NULL ? ": %s" : _(", from %s"),
                   t->givers);
    } else if (t->is_original) {
        phrase_add(p, ROLE_FRAME, "%s", _(", your original"));
    }
}

/* The row of the file has the percentage, but not always room for the time. */
static void say_count(const struct row_transfer *t, bool with_time,
                      struct phrase *p)
{
    char have[UNITS_TEXT], all[UNITS_TEXT], left[WORDING_MAX];

    phrase_add(p, ROLE_TEXT, _("%s of %s"), units_count(t->pieces_have, have),
               units_count(t->piece_count, all));
    if (with_time && t->eta >= 0) {
        phrase_add(p, ROLE_FRAME, "  %s", wording_time_left(t->eta, left));
    }
}

void main_pieces_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct main_view *v = ui->main;
    const struct main_item *item = v->band.item;
    const bool is_listed =
        !v->t.alone && item == main_state_item(ui) && !main_state_is_inside(ui);
    char text[WORDING_MAX], rate[UNITS_TEXT];

    (void)pane;
    if (item == NULL) {
        return;
    }
    if (v->map.kind != GRID_STATE) {
        snprintf(t->more, sizeof(t->more), "%s", piecemap_title(&v->map));
        return;
    }
    if (v->t.alone || item != main_state_item(ui)) {
        char path[DIRECTORY_LABEL];

        snprintf(t->more, sizeof(t->more), "%s", directory_path(item, path));
    }
    if (item->transfer == NULL && main_item_have(item) == 0) {
        snprintf(t->right, sizeof(t->right), _("%s of %s"), "0",
                 units_count(main_item_pieces(item), text));
    }
    if (item->transfer == NULL ||
        (band_is_giving(ui) && main_item_rate(item) > 0)) {
        return;
    }
    if (is_listed && item->transfer->state == TRANSFER_LOADING) {
        say_count(item->transfer, v->t.layout > LAYOUT_NARROW, &t->figures);
    } else if (!main_item_is_complete(item)) {
        say_progress(item, v->t.alone, &t->figures);
    } else {
        const int64_t ms = item->transfer->took_ms;
        const bool has_details = v->t.wide && !version_has_update(item);

        say_done(ui, item, &t->figures);
        if (has_details) {
            say_since(ui, item->transfer, &t->figures);
        }
        if (has_details && ms >= 1000 && item->transfer->reused == 0) {
            phrase_add(
                &t->figures, ROLE_FRAME, ": %s, %s",
                wording_time_left(ms / 1000, text),
                units_rate(item->transfer->size * 1000 / (uint64_t)ms, rate));
        }
    }
}

void main_pieces_summary(const struct ui *ui, bool in_full, struct phrase *out)
{
    const struct main_item *item = ui->main->band.item;
    char text[WORDING_SENTENCE];

    if (item == NULL) {
        phrase_add(out, ROLE_FRAME, "%s", _("no file is chosen"));
        return;
    }
    if (reason_of(item) != NULL) {
        phrase_add(out, ROLE_WARNING, "%s",
                   wording_sentence(reason_of(item), text, sizeof(text)));
    } else if (main_item_is_complete(item)) {
        say_done(ui, item, out);
        if (item->transfer != NULL && !version_has_update(item)) {
            say_since(ui, item->transfer, out);
            say_origin(item->transfer, in_full, out);
        }
    } else if (main_item_state(item) == TRANSFER_NONE) {
        phrase_sign(out, ROLE_FRAME, GLYPH_NONE);
        phrase_add(out, ROLE_FRAME, "%s", _(" not downloaded"));
    } else {
        say_progress(item, in_full, out);
    }
}

void main_pieces_say_player(const struct ui *ui, struct phrase *out)
{
    const struct main_item *item = ui->main->band.item;
    const struct row_transfer *t = item != NULL ? item->transfer : NULL;
    enum theme_role role;

    if (t == NULL || !t->is_played) {
        return;
    }
    role = t->player_waits ? ROLE_WARNING : ROLE_TEXT;
    phrase_sign(out, role, GLYPH_PLAY);
    phrase_add(out, role, " %s, ",
               t->player_waits     ? _("Player waits")
               : t->player_buffers ? _("Buffering")
                                   : _("Playing"));
    phrase_add(out, ROLE_TEXT, _("playable to %u%%"), t->playable_percent);
}

/* ---- The map ------------------------------------------------------------ */

/* While it is paused nobody is asked, so nothing is known of who has what. */
static void draw_map(struct ui *ui, struct canvas *c)
{
    struct event_pieces p = *main_state_pieces(ui);

    if (main_item_state(ui->main->band.item) == TRANSFER_PAUSED ||
        main_item_is_complete(ui->main->band.item) ||
        main_state_peers(ui)->count == 0) {
        p.copies = NULL;
    }
    piecemap_draw(band_map(ui), &p, c, 0, tables_has_focus(ui, MAIN_PIECES),
                  MAIN_PIECES);
}

/* An item with all of its pieces, or none, needs no picture from the engine. */
static void draw_uniform(uint32_t count, bool is_here, struct canvas *c)
{
    const struct event_pieces p = {count, .have = mem_alloc(count / 8 + 1)};
    struct piecemap map = {.kind = GRID_STATE};

    memset(p.have, is_here ? UINT8_MAX : 0, count / 8 + 1);
    piecemap_draw(&map, &p, c, 0, false, MAIN_PIECES);
    free(p.have);
}

void main_pieces_strip(struct ui *ui, struct canvas *c)
{
    const struct main_item *item = ui->main->band.item;
    const int percent = main_item_percent(item);
    const uint32_t room = (uint32_t)(c->width * c->height);

    if (main_state_pieces(ui) != NULL) {
        draw_map(ui, c);
    } else if (percent == 0 || percent == 100) {
        draw_uniform(grid_cell_count(main_item_pieces(item), room),
                     percent == 100, c);
    } else {
        draw_bar_in(c, 0, 0, c->width, percent, ROLE_HAVE);
    }
}

const char *main_pieces_status(const struct ui *ui)
{
    const struct main_item *item = ui->main->band.item;

    if (item == NULL || main_item_rate(item) == 0 ||
        model_has_note(&ui->model) ||
        model_concern(&ui->model) != CONCERN_NONE) {
        return NULL;
    }
    return reason_of(item);
}

/* One more fact about the item, if there is any. */
static void say_note(const struct ui *ui, int room, char *out, size_t size)
{
    const struct main_item *item = ui->main->band.item;
    const struct row_transfer *t = item->transfer;
    char amount[UNITS_TEXT];

    if (reason_of(item) != NULL && main_pieces_status(ui) == NULL) {
        wording_sentence(reason_of(item), out, size);
    } else if (t->reused > 0 &&
               (band_is_live(ui) || !main_item_is_complete(item))) {
        snprintf(out, size, _("%s reused"), units_size(t->reused, amount));
        if (t->total_down > 0) {
            snprintf(out + strlen(out), size - strlen(out),
                     _(", %s downloaded"), units_size(t->total_down, amount));
        }
    } else if (main_item_is_complete(item) && main_item_rate(item) == 0 &&
               t->path != NULL) {
        const char *whose = t->is_original ? _(", your original") : "";
        const int left = room - cell_width(whose);
        char *path =
            rowtext_path(t->path, left > PIECES_PATH ? left : PIECES_PATH);

        snprintf(out, size, "%s%s", path, whose);
        free(path);
    }
}

/* Under the map: the player, the legend, and the cell at the cursor or a note.
 */
static void draw_with_note(struct ui *ui, bool focused, struct canvas *c)
{
    const struct main_item *item = ui->main->band.item;
    const bool has_stopped =
        reason_of(item) != NULL && main_item_rate(item) == 0;
    const int most = has_stopped ? c->height : c->height / 3;
    const int legend = ui->main->people.count > 0 ||
                       ui->main->map.kind != GRID_STATE ||
                       !main_item_is_complete(item);
    char text[WORDING_SENTENCE] = "";
    struct phrase player = {0};
    struct canvas map;
    int rows, below;

    main_pieces_say_player(ui, &player);
    say_note(ui, c->width, text, sizeof(text));
    while (draw_wrapped_lines(c->width, text) > most &&
           draw_drop_clause(text)) {
    }
    rows = focused ? 1 : draw_wrapped_lines(c->width, text);
    rows = rows < most ? rows : most;
    below = c->height - rows - legend;
    map = canvas_inside(c, 0, 0, c->width, below - (player.width > 0));
    main_pieces_strip(ui, &map);
    phrase_draw(&player, c, 0, below - 1, c->width);
    if (legend > 0 && map.height > 0 && main_state_pieces(ui) != NULL) {
        piecemap_legend(&ui->main->map, c, 0, below);
    }
    if (focused) {
        piecemap_describe(&ui->main->map, main_state_pieces(ui), text,
                          sizeof(text));
        draw_cut(c, 0, c->height - rows, c->width, ROLE_TEXT, text);
    } else {
        draw_wrapped(c, 0, c->height - rows, c->width, 0, rows,
                     has_stopped ? ROLE_WARNING : ROLE_FRAME, text);
    }
}

/* The empty grid of a file that is not here. */
static void draw_absent(struct ui *ui, struct canvas *c)
{
    struct canvas above = canvas_inside(c, 0, 0, c->width, c->height - 1);
    struct phrase state = {0};

    main_pieces_strip(ui, &above);
    main_pieces_summary(ui, false, &state);
    phrase_draw(&state, c, 0, above.height, c->width);
}

/* A directory has no pieces of its own, so a bar stands for them. */
static void draw_directory(const struct main_item *row, struct canvas *c)
{
    char *text = directory_describe(row);

    draw_bar_in(c, 0, 0, c->width, main_item_percent(row), ROLE_HAVE);
    draw_wrapped(c, 0, 1, c->width, 0, c->height - 1, ROLE_FRAME, text);
    free(text);
}

void main_pieces_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct main_item *item = ui->main->band.item;
    const struct main_item *row = directory_chosen(ui);
    struct canvas inner = canvas_inside(c, 1, 0, c->width - 2, c->height);

    if (tables_has_focus(ui, pane)) {
        canvas_cursor(c, 1, 0, false);
    }
    if (item == NULL && row != NULL && !row->leads_up) {
        draw_directory(row, &inner);
    } else if (item == NULL) {
        draw_wrapped(c, 1, 1, c->width - 2, 0, 3, ROLE_TEXT,
                     _("The pieces of the chosen file appear here."));
    } else if (item->transfer != NULL) {
        draw_with_note(
            ui, tables_has_focus(ui, pane) && main_state_pieces(ui) != NULL,
            &inner);
    } else if (reason_of(item) == NULL && main_item_have(item) == 0) {
        draw_absent(ui, &inner);
    } else {
        item_draw_about(ui, item, c, 0);
    }
}

bool main_pieces_press(struct ui *ui, int key)
{
    return piecemap_key(&ui->main->map, key);
}

void main_pieces_click(struct ui *ui, int row, int column)
{
    piecemap_click(&ui->main->map, row, column);
}
