/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/view/view_main.h"

#include <stdio.h>
#include <string.h>

#include "tui/pane/item_draw.h"
#include "tui/pane/main.h"
#include "tui/setting/setting.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/main_state.h"
#include "tui/ui/notice.h"
#include "tui/ui/panes.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "util/intl.h"

enum {
    MAIN_GROUPS_WIDTH = 18, /* inside the frame */
    MAIN_GROUPS_WIDE = 22,  /* and on a wide screen */
    MAIN_ACTIVITY_ROWS = 5,
};

/* ---- Order of files --------------------------------------------------- */

static int compare_numbers(uint64_t a, uint64_t b)
{
    return a < b ? 1 : a > b ? -1 : 0; /* large first */
}

static int compare_by(int column, const struct main_item *a,
                      const struct main_item *b)
{
    switch (column) {
    case MAIN_BY_SIZE:
        return compare_numbers(main_item_size(a), main_item_size(b));
    case MAIN_BY_HAVE:
        return compare_numbers((uint64_t)((double)main_item_have(a) * 1e6 /
                                          (double)(main_item_size(a) + 1)),
                               (uint64_t)((double)main_item_have(b) * 1e6 /
                                          (double)(main_item_size(b) + 1)));
    case MAIN_BY_FROM:
        return compare_numbers(main_item_sources(a), main_item_sources(b));
    case MAIN_BY_STATUS:
        return compare_numbers(main_item_state(b), main_item_state(a));
    default:
        return 0;
    }
}

/* The order is total, so that rows do not jump between two drawings. */
static int compare_items(const void *left, const void *right, int column)
{
    const struct main_item *a = left, *b = right;
    int order = compare_by(column, a, b);

    return order != 0 ? order : strcmp(a->name, b->name);
}

/* ---- Panes ------------------------------------------------------------ */

static void draw_activity(struct ui *ui, int pane, struct canvas *c)
{
    const struct model_notice *n;
    int y;

    (void)pane;
    for (y = 0; y < c->height; y++) {
        n = model_notice(&ui->model, (size_t)y);
        if (n != NULL) {
            notice_draw_line(c, y, n);
        }
    }
}

static bool press_group(struct ui *ui, int key)
{
    if (key == KEY_RETURN) {
        ui->main->t.focus = MAIN_FILES;
    }
    return key == KEY_RETURN;
}

static const struct pane panes[MAIN_PANES] = {
    [MAIN_GROUPS] = {.title = N_("Groups"),
                     .least = LAYOUT_STACK,
                     .contexts = ACTION_IN_GROUPS,
                     .draw = main_groups_draw,
                     .describe = main_groups_describe,
                     .kind = ROWS_GROUPS,
                     .shows = main_state_is_mine,
                     .name = offsetof(struct row_group, name),
                     .bold = true,
                     .press = press_group},
    [MAIN_FILES] = {.title = N_("Files"),
                    .contexts = ACTION_IN_FILES,
                    .draw = main_files_draw,
                    .describe = main_files_describe,
                    .row = main_state_file,
                    .name = offsetof(struct main_item, name),
                    .compare = compare_items,
                    .filtered = true,
                    .sorted = true,
                    .marked = true,
                    .searched = true,
                    .bold = true},
    [MAIN_PIECES] = {.title = N_("Pieces"),
                     .least = LAYOUT_STACK,
                     .contexts = ACTION_IN_PIECES,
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
                    .sign_from = CELL_SIDE_MAX},
    [MAIN_ACTIVITY] = {.title = N_("Activity"),
                       .right = N_("5 Full log"),
                       .opens = '5',
                       .draw = draw_activity},
};

static const char *const columns[] = {
    [MAIN_BY_NAME] = N_("Name"),     [MAIN_BY_SIZE] = N_("Size"),
    [MAIN_BY_HAVE] = N_("Have"),     [MAIN_BY_FROM] = N_("From"),
    [MAIN_BY_STATUS] = N_("Status"), NULL};

/* ---- Layouts ---------------------------------------------------------- */

/* Columns inside the lower left pane, so that the peers keep 32 (46). */
static int pieces_width(int width)
{
    if (width >= LAYOUT_WIDE_FROM) {
        return (width - 3) * 71 / 117;
    }
    return width >= 80 ? (width - 3) * 45 / 77 : (width - 3) * 32 / 57;
}

/* Files (and groups) above, pieces and peers below, in a frame whose lines
 * are at `top`, `middle` and `bottom`. `groups`: columns of the groups' pane,
 * 0 for none. */
static void draw_four(struct ui *ui, struct canvas *c, int top, int bottom,
                      int groups)
{
    int width = c->width;
    int middle = top + 1 + ((bottom - top - 2) * 2 + 2) / 5;
    int left = groups > 0 ? groups + 1 : 0;
    int pieces = pieces_width(width);

    if (groups > 0) {
    }
    if (groups > 0) {
        panes_place(ui, MAIN_GROUPS, c, 0, top + 1, groups + 1,
                    middle - top - 1);
    }
    panes_place(ui, MAIN_FILES, c, left + 1, top + 1, width - left - 2,
                middle - top - 1);
    panes_place(ui, MAIN_PIECES, c, 0, middle + 1, pieces + 1,
                bottom - middle - 1);
    panes_place(ui, MAIN_PEERS, c, pieces + 2, middle + 1, width - pieces - 3,
                bottom - middle - 1);
}

/* One pane for who hears the screen, else all; activity on a large screen. */
static void draw_full(struct ui *ui, struct canvas *c)
{
    int bottom = c->height, split = bottom - MAIN_ACTIVITY_ROWS - 1;

    if (settings_on(ui->setup->settings, SETTING_PLAIN)) {
        panes_alone(ui, c);
    } else if (tables_of(ui)->layout < LAYOUT_LARGE) {
        draw_four(ui, c, 1, bottom,
                  c->width >= LAYOUT_WIDE_FROM ? MAIN_GROUPS_WIDE
                                               : MAIN_GROUPS_WIDTH);
    } else {
        draw_four(ui, c, 1, split, MAIN_GROUPS_WIDE);
        panes_place(ui, MAIN_ACTIVITY, c, 0, split + 1, c->width - 1,
                    bottom - split - 1);
    }
}

/* The groups' pane as one line. */
static void draw_group_line(struct ui *ui, struct canvas *c, int y)
{
    const struct row_group *g = main_state_group(ui);
    bool focused = tables_has_focus(ui, MAIN_GROUPS);
    int x = 1;

    if (g == NULL) {
        canvas_text(c, x, y, c->width - x, ROLE_TEXT,
                    !model_is_logged_in(&ui->model)
                        ? _("Not logged in: Enter log in")
                    : !model_is_connected(&ui->model)
                        ? _("Your groups appear when a tracker answers.")
                        : _("You are in no group yet: J Join  c Create"));
    } else {
        canvas_put(c, x, y, focused ? '[' : ' ', ROLE_ACCENT);
        x += 1 + draw_name(c, x + 1, y, 24, ROLE_TITLE, g->name);
        canvas_put(c, x, y, focused ? ']' : ' ', ROLE_ACCENT);
        canvas_sign(c, x + 1, y, GLYPH_SORTED_DOWN, ROLE_FRAME);
        x += 4;
        x += draw_format(c, x, y, c->width - x, ROLE_TEXT,
                         ngettext("%u member, %u online",
                                  "%u members, %u online", g->members),
                         g->members, g->online);
    }
    if (g != NULL && g->requests > 0) {
        draw_format(
            c, x + 2, y, c->width - x - 2, ROLE_WARNING,
            ngettext("%u waits to join  r", "%u wait to join  r", g->requests),
            g->requests);
    }
    canvas_hit(c, 0, y, c->width, 1, HIT_LIST, MAIN_GROUPS, HIT_NO_ROW);
    if (focused) {
        canvas_cursor(c, 1, y, false);
    }
}

static void draw_narrow(struct ui *ui, struct canvas *c)
{
    if (settings_on(ui->setup->settings, SETTING_PLAIN)) {
        panes_alone(ui, c);
        return;
    }
    draw_group_line(ui, c, 1);
    draw_four(ui, c, 2, c->height - 1, 0);
}

/* ---- Small terminals -------------------------------------------------- */

/* What is chosen, in words; and beside it whether somebody waits. */
static void draw_summary(struct ui *ui, struct canvas *c, int y)
{
    const struct row_group *g = main_state_group(ui);
    char text[PANE_TEXT_MAX], waiting[64] = "";
    int width;

    if (g != NULL && g->requests > 0) {
        snprintf(
            waiting, sizeof(waiting),
            ngettext("%u waits to join  r", "%u wait to join  r", g->requests),
            g->requests);
    }
    width = cell_width(waiting);
    draw_right(c, c->width, y, c->width, ROLE_WARNING, waiting);
    main_pieces_summary(ui, text, sizeof(text));
    draw_cut(c, 0, y, c->width - width - (width > 0 ? 1 : 0), ROLE_TEXT, text);
}

static void draw_stack(struct ui *ui, struct canvas *c)
{
    bool list =
        tables_has_focus(ui, MAIN_FILES) || tables_has_focus(ui, MAIN_GROUPS);
    bool has_map = list && c->height >= 6 && main_state_item(ui) != NULL;
    int map = !has_map ? 0 : c->height >= 16 ? 4 : 2;
    struct canvas body = canvas_inside(c, 0, 1, c->width, c->height - 2 - map);
    struct canvas strip =
        canvas_inside(c, 0, c->height - 1 - map, c->width, map);

    panes_tabs(ui, c, main_state_group_name(ui));
    panes_bare(ui, &body);
    if (has_map) {
        main_pieces_strip(ui, &strip);
    }
    draw_summary(ui, c, c->height - 1);
}

static void draw_micro(struct ui *ui, struct canvas *c)
{
    if (main_state_item(ui) != NULL) {
        item_draw_micro(ui, main_state_item(ui), c);
        return;
    }
    draw_wrapped(c, 0, 0, c->width, 0, c->height, ROLE_TEXT,
                 !model_is_logged_in(&ui->model) ? _("Not logged in.")
                 : tables_filtered(ui) != NULL
                     ? _("Nothing here has such a name. Esc shows all.")
                     : _("No files here yet."));
}

static void draw_tiny(struct ui *ui, struct canvas *c)
{
    item_draw_tiny(main_state_item(ui), c);
}

/* ---- What is chosen --------------------------------------------------- */

static void chosen(const struct ui *ui, struct selection *out)
{
    const struct row_peer *p = tables_chosen(&ui->main->t, MAIN_PEERS);

    out->group = main_state_group_name(ui);
    out->name = main_state_file_name(ui);
    if (tables_has_focus(ui, MAIN_PEERS) && p != NULL) {
        out->user = p->user;
        out->peer = p->letter;
    }
}

static bool marked(const struct ui *ui, size_t *cursor, struct selection *out)
{
    const struct main_item *item =
        tables_marked(&ui->main->t, MAIN_FILES, cursor);

    if (item != NULL) {
        out->group = main_state_group_name(ui);
        out->name = item->name;
        out->state = main_item_state(item);
    }
    return item != NULL;
}

static const char *copied(const struct ui *ui)
{
    struct selection at = {.group = NULL};

    chosen(ui, &at);
    return tables_has_focus(ui, MAIN_GROUPS) ? at.group
           : at.user != NULL                 ? at.user
                                             : at.name;
}

const struct view_ops view_main = {
    .name = "main",
    .size = sizeof(struct main_view),
    .panes = panes,
    .pane_count = MAIN_PANES,
    .focus = MAIN_FILES,
    .columns = columns,
    .sort = MAIN_BY_SIZE,
    .moved = main_state_moved,
    .settled = main_state_watch,
    .free = main_state_free,
    .enter = main_state_watch,
    .draw = {[LAYOUT_TINY] = draw_tiny,
             [LAYOUT_MICRO] = draw_micro,
             [LAYOUT_STACK] = draw_stack,
             [LAYOUT_NARROW] = draw_narrow,
             [LAYOUT_FULL] = draw_full},
    .offers_login = true,
    .update = main_state_update,
    .chosen = chosen,
    .marked = marked,
    .copied = copied,
};
