/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/view/view_main.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "tui/pane/item_draw.h"
#include "tui/pane/main.h"
#include "tui/pane/traffic_draw.h"
#include "tui/setting/setting.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/band.h"
#include "tui/ui/directory.h"
#include "tui/ui/dirtree.h"
#include "tui/ui/folder.h"
#include "tui/ui/look.h"
#include "tui/ui/main_state.h"
#include "tui/ui/panes.h"
#include "tui/ui/search.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/text.h"

enum {
    MAIN_SIDE = 18,         /* columns of groups and people, */
    MAIN_SIDE_WIDE = 25,    /* and on a wide screen */
    MAIN_PEOPLE_FROM = 3,   /* rows that the people need, with their title */
    MAIN_BAND_LEAST = 6,    /* rows of Pieces and Peers */
    MAIN_LISTING_LEAST = 5, /* rows of a folder's preview, with its frame */
    MAIN_PEERS_BELOW = 8,   /* rows below a zoomed map */
    MAIN_LOOK_FROM = 160,   /* columns that have room for a look at the right */
    MAIN_ABOUT_ROWS = 6,    /* above that, with their frame */
    MAIN_PHOTO_LIST = 36,   /* percent of the columns, beside a photo, */
    MAIN_PHOTO_LIST_MOST = 48, /* but no more columns than these */
    MAIN_DAY_ROWS = 9,         /* with their frames */
    MAIN_LATELY_LEAST = 5,
    MAIN_FILES_LEAST = 6,
};

/* ---- Order of files --------------------------------------------------- */

static int compare_numbers(uint64_t a, uint64_t b)
{
    return a < b ? 1 : a > b ? -1 : 0; /* large first */
}

/* What moves, then what has begun, then the rest. */
static int rank_now(const struct main_item *item)
{
    enum transfer_state state = main_item_state(item);

    return main_item_rate(item) > 0    ? 0
           : state == TRANSFER_NONE    ? 3
           : state == TRANSFER_SHARING ? 2
                                       : 1;
}

static int compare_column(int column, const struct main_item *a,
                          const struct main_item *b)
{
    static const struct row_file unlisted = {.time = INT64_MAX};
    const struct row_file *f = a->file != NULL ? a->file : &unlisted;
    const struct row_file *g = b->file != NULL ? b->file : &unlisted;

    switch (column) {
    case MAIN_BY_SIZE:
        return compare_numbers(main_item_size(a), main_item_size(b));
    case MAIN_BY_AGE:
        return compare_numbers((uint64_t)f->time, (uint64_t)g->time);
    case MAIN_BY_PERSON:
        return text_compare(rows_file_author(f), rows_file_author(g));
    case MAIN_BY_HERE:
        return main_item_percent(b) - main_item_percent(a);
    case MAIN_BY_NOW:
        return rank_now(a) - rank_now(b);
    default:
        return 0;
    }
}

/* Until the user sorts, the top of a group is by age, and what is nested by
 * name. Directories come first, by name: their ages differ by the seconds that
 * the server's scan took. One order serves all, so that opening a directory
 * needs no sorting. */
static int compare_by(int column, const struct main_item *a,
                      const struct main_item *b)
{
    if (column >= 0) {
        return compare_column(column, a, b);
    }
    if (a->is_nested != b->is_nested) {
        return a->is_nested - b->is_nested;
    }
    if (a->is_nested || a->directory != NULL || b->directory != NULL) {
        return (b->directory != NULL) - (a->directory != NULL);
    }
    return compare_column(MAIN_BY_AGE, a, b);
}

static const char *sort_name(const struct main_item *item)
{
    return item->path != NULL ? item->path : item->name;
}

/* The order is total, so that rows do not jump between two drawings. */
static int compare_items(const void *left, const void *right, int column)
{
    const struct main_item *a = left, *b = right;
    int order =
        a->rank != b->rank ? a->rank - b->rank : compare_by(column, a, b);

    order = order != 0 ? order : list_compare_names(sort_name(a), sort_name(b));
    order = order != 0 ? order : text_compare(a->name, b->name);
    order = order != 0 ? order : text_compare(a->group, b->group);
    return order != 0 ? order : (b->directory != NULL) - (a->directory != NULL);
}

/* ---- Panes ------------------------------------------------------------ */

static bool press_group(struct ui *ui, int key)
{
    if (key != KEY_RETURN && key != KEY_ARROW_RIGHT) {
        return false;
    }
    ui->main->t.focus = MAIN_FILES;
    return true;
}

static const char *keys_of_look(const struct ui *ui)
{
    if (look_offer(ui) != NULL) {
        return look_has_photos(ui) ? "Enter Right Backspace Left"
                                   : "Enter Space E Backspace /";
    }
    return look_has_photos(ui) ? "Right z Backspace d Left e"
                               : "Backspace d E e z";
}

static bool is_found_inside(const struct ui *ui)
{
    const struct main_item *item = main_state_item(ui);

    return item != NULL && main_found_path(item->file) != NULL;
}

static const char *keys_of_files(const struct ui *ui)
{
    const struct main_item *item = main_state_item(ui);
    enum transfer_state state =
        item != NULL ? main_item_state(item) : TRANSFER_NONE;

    if (look_has_photos(ui) || look_offer(ui) != NULL) {
        return keys_of_look(ui);
    }
    if (directory_chosen(ui) != NULL) {
        return "Enter d p Space Backspace /";
    }
    if (main_state_is_inside(ui) || ui->main->look.is_open) {
        return "Space d E Backspace e / Enter";
    }
    if (is_found_inside(ui)) {
        return "Enter d Space /";
    }
    if (version_has_changes(item)) {
        return "S Enter s Space /";
    }
    if (version_can_take(item)) {
        return "S Enter d s Space /";
    }
    if (version_has_update(item)) {
        return "d Enter F s Space / t z";
    }
    if (version_has_own(item)) {
        return "s Enter Space /";
    }
    if (state == TRANSFER_WAITING && item->transfer != NULL &&
        !text_equal(item->transfer->cause, "away")) {
        return "Enter x C s Space / p";
    }
    if (ui->joined != NULL && state != TRANSFER_LOADING &&
        text_equal(ui->joined, main_state_group_name(ui))) {
        return "Enter d F s Space / p t z";
    }
    return state == TRANSFER_LOADING || state == TRANSFER_PAUSED
               ? "Enter p C s E x t /"
               : "Enter d C s E Space / e";
}

static bool is_look_away(const struct tables *v)
{
    return !((const struct main_view *)v)->look.is_open;
}

static const struct pane panes[MAIN_PANES] = {
    [MAIN_GROUPS] = {.title = N_("Groups"),
                     .least = LAYOUT_STACK,
                     .contexts = ACTION_IN_GROUPS,
                     .keys = "Enter F",
                     .draw = main_groups_draw,
                     .row = main_state_group_row,
                     .shows = main_state_is_mine,
                     .name = offsetof(struct row_group, name),
                     .bold = true,
                     .press = press_group},
    [MAIN_FILES] = {.title = N_("Files"),
                    .contexts = ACTION_IN_FILES,
                    .keys_now = keys_of_files,
                    .draw = main_files_draw,
                    .describe = main_files_describe,
                    .press = main_files_press,
                    .source = directory_source,
                    .sift = directory_sift,
                    .weigh = main_state_weigh,
                    .name = offsetof(struct main_item, label),
                    .key = main_state_file_key,
                    .compare = compare_items,
                    .filtered = true,
                    .sorted = true,
                    .has_usual_order = true,
                    .marked = true,
                    .searched = true,
                    .bold = true},
    [MAIN_LOOK] = {.title = NC_("pane", "Preview"),
                   .least = LAYOUT_STACK,
                   .contexts = ACTION_IN_FILES,
                   .is_away = is_look_away,
                   .keys_now = keys_of_look,
                   .draw = main_look_draw,
                   .describe = main_look_describe,
                   .press = main_look_press},
    [MAIN_PIECES] = {.title = N_("Pieces"),
                     .least = LAYOUT_STACK,
                     .contexts = ACTION_IN_PIECES,
                     .keys = "z o + Tab",
                     .draw = main_pieces_draw,
                     .describe = main_pieces_describe,
                     .press = main_pieces_press,
                     .click = main_pieces_click},
    [MAIN_PEERS] = {.title = N_("Peers"),
                    .least = LAYOUT_STACK,
                    .contexts = ACTION_IN_PEERS,
                    .draw = main_peers_draw,
                    .describe = main_peers_describe,
                    .row = main_state_peer,
                    .name = offsetof(struct row_peer, user),
                    .key = main_state_peer_key,
                    .compare = main_peers_compare},
    [MAIN_PEOPLE] = {.title = N_("People"),
                     .opens = '3',
                     .draw = main_people_draw,
                     .describe = main_people_describe,
                     .row = main_people_row,
                     .name = offsetof(struct row_member, user),
                     .compare = main_people_compare},
    [MAIN_LATELY] = {.title = N_("Recent activity"),
                     .right = N_("5 Log"),
                     .opens = '5',
                     .draw = main_news_lately},
    [MAIN_DAY] = {.title = N_("Last 24 hours"),
                  .opens = '2',
                  .draw = main_news_day,
                  .describe = main_news_describe_day},
    [MAIN_ABOUT] = {.title = NC_("file", "About"),
                    .draw = main_look_about,
                    .describe = main_look_describe_about},
};

static const char *const columns[] = {[MAIN_BY_NAME] = N_("Name"),
                                      [MAIN_BY_SIZE] = N_("Size"),
                                      [MAIN_BY_AGE] = N_("Age"),
                                      [MAIN_BY_PERSON] = N_("Author"),
                                      [MAIN_BY_HERE] = N_("Progress"),
                                      [MAIN_BY_NOW] = N_("Status"),
                                      NULL};

/* ---- Layouts ---------------------------------------------------------- */

static bool has_no_group(const struct ui *ui)
{
    return ui->main->t.table[MAIN_GROUPS].count == 0;
}

/* Groups, and people below them in the same frame, down to row `end`. */
static void draw_side(struct ui *ui, struct canvas *c, int width, int end)
{
    const struct table *t = ui->main->t.table;
    struct canvas box = canvas_inside(c, 0, 1, width, end - 1);
    const int rows = box.height - PANES_FRAME,
              wanted = t[MAIN_PEOPLE].count + 1;
    int rest = rows - t[MAIN_GROUPS].count;

    if (rest > wanted) {
        rest--; /* a blank row between them */
    } else if (rest < rows / 3) {
        rest = wanted < rows / 3 ? wanted : rows / 3;
    }
    if (wanted == 1 || (rest < wanted && rest < MAIN_PEOPLE_FROM)) {
        rest = 0;
    }
    box = panes_place_above(ui, MAIN_GROUPS, &box, rest);
    if (rest > 0) {
        panes_heading(ui, MAIN_PEOPLE, &box, 0, 0, box.width);
        box = canvas_inside(&box, 0, 1, box.width, rest - 1);
        main_people_draw(ui, MAIN_PEOPLE, &box);
    }
}

/* What stands below the list; returns its first row. That row depends on the
 * terminal alone, so that neither a transfer nor a long notice moves it. */
static int draw_band(struct ui *ui, struct canvas *c)
{
    const int y = MIN(c->cells->height / 2, c->height - MAIN_BAND_LEAST);
    const int rows = c->height - y;
    const int left =
        (c->width / 2 - 1) | 1; /* odd, so that the grid is centred */

    if (ui->main->look.is_open && c->width < MAIN_LOOK_FROM &&
        !band_is_in_use(ui)) {
        panes_place(ui, MAIN_LOOK, c, 0, y, c->width, rows);
        return y;
    }
    if (main_state_count(ui) == 0 && !band_is_in_use(ui)) {
        return c->height; /* the empty list has its own advice */
    }
    panes_place(ui, MAIN_PIECES, c, 0, y, left, rows);
    panes_place(ui, MAIN_PEERS, c, left, y, c->width - left, rows);
    return y;
}

/* At the right of a wide screen; returns the columns that are left. */
static int draw_look(struct ui *ui, struct canvas *c, int end)
{
    const int width = c->width * 3 / 10, x = c->width - width;
    int y = end;

    if (c->width < MAIN_LOOK_FROM) {
        return c->width;
    }
    if (ui->main->look.is_open || main_look_has_content(ui)) {
        y = end > 2 * MAIN_ABOUT_ROWS ? 1 + MAIN_ABOUT_ROWS : 1;
        panes_place(ui, MAIN_LOOK, c, x, y, width, end - y);
    } else if (ui->main->t.table[MAIN_FILES].count == 0) {
        return c->width;
    }
    if (y > 1) {
        panes_place(ui, MAIN_ABOUT, c, x, 1, width, y - 1);
    }
    return x;
}

static bool had_traffic_today(const struct ui *ui)
{
    return traffic_draw_total(ui, WINDOW_DAY, false) > 0 ||
           traffic_draw_total(ui, WINDOW_DAY, true) > 0;
}

/* What stands between the new files and row `end`, from column `x` on; returns
 * its first row. */
static int draw_below_news(struct ui *ui, struct canvas *c, int x, int end)
{
    int y = 2 + PANES_FRAME + ui->main->t.table[MAIN_FILES].count;

    if (model_rows(&ui->model, ROWS_LATELY)->count == 0 ||
        end - MAIN_LATELY_LEAST < MIN(y, 2 + PANES_FRAME + MAIN_FILES_LEAST)) {
        return end;
    }
    if (c->cells->height >= LAYOUT_TALL_FROM && had_traffic_today(ui) &&
        end - y >= MAIN_LATELY_LEAST + MAIN_DAY_ROWS) {
        end -= MAIN_DAY_ROWS;
        panes_place(ui, MAIN_DAY, c, x, end, c->width - x, MAIN_DAY_ROWS);
    }
    y = y < end - MAIN_LATELY_LEAST ? y : end - MAIN_LATELY_LEAST;
    panes_place(ui, MAIN_LATELY, c, x, y, c->width - x, end - y);
    return y;
}

/* Without a column for the preview, a list with folders has one in the rows
 * above `end`, while it has something to show. It takes only rows that the list
 * leaves empty, so that no file moves when it appears. Returns its first row.
 */
static int draw_listing(struct ui *ui, struct canvas *c, int x, int end)
{
    const int y = 2 + PANES_FRAME + (int)main_state_count(ui);
    const bool has_room =
        c->width < MAIN_LOOK_FROM && end - y >= MAIN_LISTING_LEAST;

    if (!has_room || ui->main->look.is_open ||
        ui->main->t.table[MAIN_FILES].kept.shown_sum.folders == 0 ||
        !main_look_has_content(ui)) {
        return end;
    }
    panes_place(ui, MAIN_LOOK, c, x, y, c->width - x, end - y);
    return y;
}

/* A narrow screen shows the groups only while one is being chosen. */
static void draw_panes(struct ui *ui, struct canvas *c)
{
    const struct tables *v = &ui->main->t;
    bool has_side = v->layout > LAYOUT_NARROW || v->focus == MAIN_GROUPS;
    int x = !has_side ? 0 : v->wide ? MAIN_SIDE_WIDE : MAIN_SIDE;
    bool tells = ui->main->news.is_chosen && v->filter == NULL &&
                 !main_state_is_inside(ui) && !ui->main->look.is_open;
    int band = draw_band(ui, c);
    int end = (tells ? draw_below_news : draw_listing)(ui, c, x, band);

    panes_place(ui, MAIN_FILES, c, x, 1,
                (tells ? c->width : draw_look(ui, c, end)) - x, end - 1);
    if (has_side) {
        draw_side(ui, c, x, band);
    } else {
        canvas_hit(c, 0, 1, c->width / 2, 1, HIT_LIST, MAIN_GROUPS, HIT_NO_ROW);
    }
}

static void draw_beside_photo(struct ui *ui, struct canvas *c)
{
    int x = c->width * MAIN_PHOTO_LIST / 100;

    x = x < MAIN_PHOTO_LIST_MOST ? x : MAIN_PHOTO_LIST_MOST;
    panes_place(ui, MAIN_FILES, c, 0, 1, x, c->height - 1);
    panes_place(ui, MAIN_LOOK, c, x, 1, c->width - x, c->height - 1);
}

/* Who hears the screen gets one pane at a time. */
static void draw_full(struct ui *ui, struct canvas *c)
{
    if (has_no_group(ui)) {
        main_groups_welcome(ui, c);
    } else if (settings_on(ui->setup->settings, SETTING_PLAIN)) {
        panes_alone(ui, c);
    } else if (look_is_beside(ui)) {
        draw_beside_photo(ui, c);
    } else {
        draw_panes(ui, c);
    }
}

/* The colours of a large map need their peers. */
static void draw_alone(struct ui *ui, struct canvas *c)
{
    int y = c->height - MAIN_PEERS_BELOW;

    if (has_no_group(ui)) {
        main_groups_welcome(ui, c);
    } else if (ui->main->t.layout == LAYOUT_LARGE &&
               tables_has_focus(ui, MAIN_PIECES)) {
        panes_place(ui, MAIN_PIECES, c, 0, 1, c->width, y - 1);
        panes_place(ui, MAIN_PEERS, c, 0, y, c->width, MAIN_PEERS_BELOW);
    } else {
        panes_alone(ui, c);
    }
}

/* ---- Small terminals -------------------------------------------------- */

/* "holiday films v 3 new      ?1  bob *" */
static void draw_small_title(struct ui *ui, struct canvas *c)
{
    const char *user = ui->setup->is_demo ? _("DEMO") : model_user(&ui->model);
    struct pane_title t = {.title = ""};
    struct phrase right = {0};
    int x, end;

    main_files_describe(ui, MAIN_FILES, &t);
    if (model_asking(&ui->model) > 0) {
        phrase_add(&right, ROLE_WARNING, "?%u  ", model_asking(&ui->model));
    }
    if (user != NULL && cell_width(user) < c->width / 4) {
        phrase_add(&right, ROLE_FRAME, "%s ", user);
    }
    panes_lamp(ui, false, &right);
    end = c->width - right.width - 1;
    phrase_draw(&right, c, end, 0, right.width);
    canvas_hit_key(c, end, 0, right.width, '3');
    x = draw_name(c, 0, 0, end - t.after.width - 1, ROLE_TITLE, t.more);
    x += phrase_draw(&t.after, c, x, 0, end - x - 1);
    if (t.has_cursor) {
        canvas_cursor(c, x, 0, true);
    }
    canvas_hit(c, 0, 0, x, 1, HIT_LIST, MAIN_GROUPS, HIT_NO_ROW);
}

/* Who gives or takes and for how long; else what is the matter with it. */
static void draw_small_line(struct ui *ui, struct canvas *c, int y)
{
    const struct main_item *item = ui->main->band.item;
    struct phrase p = {0};
    char left[WORDING_MAX] = "";

    main_pieces_say_player(ui, &p);
    if (p.width == 0 && item != NULL && main_item_rate(item) > 0) {
        wording_time_left(
            main_item_is_complete(item) ? -1 : item->transfer->eta, left);
        main_peers_brief(ui, c->width - cell_width(left) - 1, &p);
    }
    if (p.width == 0) {
        main_pieces_summary(ui, false, &p);
    } else {
        draw_right(c, c->width, y, c->width, ROLE_TEXT, left);
    }
    phrase_draw(&p, c, 0, y, c->width);
}

/* Below the files; returns the rows that it took. */
static int draw_small_band(struct ui *ui, struct canvas *c)
{
    const int rows = c->cells->height >= 18 ? 4 : 2;
    struct canvas map =
        canvas_inside(c, 0, c->height - 1 - rows, c->width, rows);

    if (main_state_count(ui) == 0) {
        return 0;
    }
    if (ui->main->band.item != NULL) {
        main_pieces_strip(ui, &map);
    }
    draw_small_line(ui, c, c->height - 1);
    return rows + 1;
}

static void draw_stack(struct ui *ui, struct canvas *c)
{
    struct canvas body;
    int below = 0;

    if (has_no_group(ui)) {
        draw_small_title(ui, c);
        main_groups_welcome(ui, c);
        return;
    }
    if (tables_has_focus(ui, MAIN_FILES)) {
        below = draw_small_band(ui, c);
    } else if (tables_has_focus(ui, MAIN_LOOK)) {
        panes_heading(ui, MAIN_LOOK, c, 0, 0, c->width);
    } else {
        panes_tabs(ui, c, NULL);
    }
    body = canvas_inside(c, 0, 1, c->width, c->height - 1 - below);
    panes_bare(ui, &body);
    if (tables_has_focus(ui, MAIN_FILES)) {
        draw_small_title(ui, c); /* last, since it may have the cursor */
    }
}

static void draw_micro(struct ui *ui, struct canvas *c)
{
    if (main_state_item(ui) != NULL) {
        item_draw_micro(ui, main_state_item(ui), c);
        return;
    }
    if (directory_chosen(ui) != NULL) {
        panes_bare(ui, c);
        return;
    }
    draw_wrapped(c, 0, 0, c->width, 0, c->height, ROLE_TEXT,
                 !model_is_logged_in(&ui->model) ? _("Not logged in.")
                 : tables_filtered(ui) != NULL   ? _("No match. Esc shows all.")
                                                 : _("No files here yet."));
}

static void draw_tiny(struct ui *ui, struct canvas *c)
{
    item_draw_tiny(main_state_item(ui), c);
}

/* ---- What is chosen --------------------------------------------------- */

static bool is_in_preview(const struct ui *ui)
{
    return ui->main->look.is_open && (tables_has_focus(ui, MAIN_FILES) ||
                                      tables_has_focus(ui, MAIN_LOOK));
}

static unsigned contexts(const struct ui *ui)
{
    return (ui->main->news.is_chosen ? ACTION_IN_NEWS : 0U) |
           (is_in_preview(ui) ? ACTION_IN_PREVIEW : 0U) |
           (is_in_preview(ui) && look_offer(ui) != NULL ? ACTION_IN_OFFER : 0U);
}

static void chosen(const struct ui *ui, struct selection *out)
{
    const struct row_peer *p = tables_chosen(&ui->main->t, MAIN_PEERS);
    const struct main_band *b = &ui->main->band;
    bool of_band = band_is_in_use(ui) && b->name != NULL;

    out->group = of_band ? b->group : main_state_group_name(ui);
    out->name = of_band ? b->name : main_state_file_name(ui);
    out->inside = of_band ? NULL : ui->main->folder.chosen;
    if (!of_band && !main_state_is_inside(ui)) {
        out->row = tables_chosen(&ui->main->t, MAIN_FILES);
    }
    if (directory_is_selected(out)) {
        out->state = directory_state(out->row);
    }
    if (tables_has_focus(ui, MAIN_PEERS) && p != NULL) {
        out->user = p->user;
    }
}

static bool marked(const struct ui *ui, size_t *cursor, struct selection *out)
{
    const struct main_item *item =
        main_state_is_inside(ui)
            ? NULL
            : tables_marked(&ui->main->t, MAIN_FILES, cursor);

    if (item != NULL) {
        out->group = item->group;
        out->name = item->directory == NULL ? item->name : NULL;
        out->state = directory_state(item);
        out->row = item;
    }
    return item != NULL;
}

static const char *copied(const struct ui *ui)
{
    struct selection at = {.group = NULL};

    chosen(ui, &at);
    if (at.row != NULL && at.row->directory != NULL) {
        at.name = at.row->directory->prefix;
    }
    return tables_has_focus(ui, MAIN_GROUPS) ? at.group
           : at.user != NULL                 ? at.user
                                             : at.name;
}

/* On the chosen file; else the offer to follow a group that was joined. */
static bool advises(const struct ui *ui, char *out, size_t size)
{
    const struct row_group *g = main_state_group(ui);
    bool is_brief = ui->main->t.layout < LAYOUT_NARROW;

    if (tables_has_focus(ui, MAIN_FILES) && !main_state_is_inside(ui) &&
        version_advice(main_state_item(ui), is_brief, out, size)) {
        return true;
    }
    /* The offer would hide a newcomer's reminder of the recovery note. */
    if (g == NULL || g->is_followed || !text_equal(g->name, ui->joined) ||
        model_is_note_due(&ui->model)) {
        return false;
    }
    snprintf(out, size, "%s",
             is_brief
                 ? _("F sets up auto-download")
                 : _("F downloads a folder or the whole group automatically"));
    return true;
}

/* What the list has no column for, of the peer under the cursor. */
static bool says(const struct ui *ui, enum notice_level *level, char *out,
                 size_t size)
{
    const struct row_peer *p = tables_chosen(&ui->main->t, MAIN_PEERS);

    *level = NOTICE_INFO;
    if (p != NULL && tables_has_focus(ui, MAIN_PEERS)) {
        wording_peer_line(p, out, size);
    } else if (main_pieces_status(ui) != NULL) {
        wording_sentence(main_pieces_status(ui), out, size);
    } else {
        return advises(ui, out, size);
    }
    return true;
}

/* Enter on a file that is being looked at is left to "Download" or "Details",
 * and Esc to a filter. */
static bool walks(struct ui *ui, int key)
{
    if (key == KEY_ESCAPE) {
        return look_close(ui) ||
               (tables_filtered(ui) == NULL && folder_leave(ui));
    }
    return key == KEY_RETURN && tables_has_focus(ui, MAIN_FILES) &&
           ui->main->t.layout >= LAYOUT_STACK && look_offer(ui) == NULL &&
           (folder_enter(ui) || look_at_chosen(ui));
}

/* Left goes up a folder and then to the groups, and Right into a folder, or to
 * the directory of what a filter has found. Among photos they turn the pages
 * instead. */
static bool walks_sideways(struct ui *ui, int key)
{
    const struct main_item *row = tables_chosen(&ui->main->t, MAIN_FILES);

    if (!tables_has_focus(ui, MAIN_FILES) || look_has_photos(ui) ||
        has_no_group(ui) || ui->main->t.layout < LAYOUT_STACK) {
        return false;
    }
    if (key == KEY_ARROW_LEFT && !look_close(ui) && !folder_leave(ui)) {
        ui->main->t.focus = MAIN_GROUPS;
    } else if (key == KEY_ARROW_RIGHT && row != NULL &&
               !text_equal(row->name, TABLES_UP) && !folder_enter(ui)) {
        directory_reveal(ui);
    }
    return key == KEY_ARROW_LEFT || key == KEY_ARROW_RIGHT;
}

/* Who is in no group has nobody to invite, but may be invited. */
static bool press(struct ui *ui, int key)
{
    if (key == 'i' && has_no_group(ui)) {
        ui->wants_action = "account.join";
        return true;
    }
    if (key == KEY_RETURN && main_state_can_look_further(ui)) {
        return main_state_choose_news(ui, tables_filtered(ui));
    }
    if (key == KEY_RETURN && tables_has_focus(ui, MAIN_FILES) &&
        is_found_inside(ui)) {
        return folder_enter(ui);
    }
    if (key == '*' && tables_has_focus(ui, MAIN_FILES) &&
        main_state_is_cut(ui)) {
        ui_notice(ui, NOTICE_WARNING, "%s",
                  _("Only the newest files are listed and marked here. Choose "
                    "a group to mark all."));
    }
    if (key == KEY_RETURN && tables_has_focus(ui, MAIN_FILES) &&
        !main_state_is_inside(ui) && !ui->main->look.is_open &&
        (version_has_changes(main_state_item(ui)) ||
         version_has_update(main_state_item(ui)))) {
        ui->wants_action = "file.changes";
        return true;
    }
    if (key == 'z' && is_in_preview(ui) && look_has_photos(ui) &&
        ui->main->t.layout >= LAYOUT_NARROW) {
        look_zoom(ui);
        return true;
    }
    return walks(ui, key) || walks_sideways(ui, key) || tables_key(ui, key);
}

static void settled(struct ui *ui)
{
    search_follow(ui);
    folder_follow(ui);
    band_follow(ui);
}

const struct view_ops view_main = {
    .name = "main",
    .size = sizeof(struct main_view),
    .panes = panes,
    .pane_count = MAIN_PANES,
    .focus = MAIN_FILES,
    .columns = columns,
    .sort = MAIN_BY_AGE,
    .moved = main_state_moved,
    .settled = settled,
    .free = main_state_free,
    .draw = {[LAYOUT_TINY] = draw_tiny,
             [LAYOUT_MICRO] = draw_micro,
             [LAYOUT_STACK] = draw_stack,
             [LAYOUT_NARROW] = draw_full},
    .draw_alone = draw_alone,
    .fits_low = true,
    .says = says,
    .key = press,
    .find = directory_find,
    .offers_login = true,
    .update = main_state_update,
    .contexts = contexts,
    .chosen = chosen,
    .marked = marked,
    .copied = copied,
};
