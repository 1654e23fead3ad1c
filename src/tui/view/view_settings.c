/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/view/view_settings.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/view/adopt.h"
#include "tui/widget/dialog.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/setting/setting.h"
#include "tui/ui/panes.h"
#include "tui/ui/setup.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

/* Rows of both lists are settings; a section is shown by its first. */
enum settings_pane { SETTINGS_SECTIONS, SETTINGS_LIST, SETTINGS_PANES };

enum {
    VIEW_SECTIONS = 16, /* columns of the sections' list */
    VIEW_SECTIONS_WIDE = 18,
    VIEW_VALUE = 24, /* column of the values */
    VIEW_VALUE_WIDE = 28,
    VIEW_VALUE_NARROW = 20, /* below 80 columns */
    VIEW_EXPLAINED = 4,     /* lines of all that is known of a setting */
    VIEW_VALUE_STACK = 18,
    VIEW_OTHERS = 8, /* choices named besides the chosen one */
    VIEW_FIELD = 20, /* columns of a typed value */
    VIEW_FIELD_WIDE = 40,
    VIEW_TALL = 28,      /* rows from which the explanation has five lines */
    VIEW_TEXT_MAX = 256, /* bytes of a value with what else is possible */
    DIALOG_SAVE = 1,
};

static struct tables *state_of(const struct ui *ui)
{
    return ui->view_state[VIEW_SETTINGS];
}

static const struct settings *settings_of(const struct ui *ui)
{
    return ui->setup->settings;
}

/* ---- Which settings --------------------------------------------------- */

static const struct setting *chosen_of(const struct ui *ui, int pane)
{
    const struct setting *a = tables_chosen(state_of(ui), pane);

    return a == NULL ? setting_at(0) : a;
}

static enum setting_id chosen(const struct ui *ui)
{
    return (enum setting_id)(chosen_of(ui, SETTINGS_LIST) - setting_at(0));
}

static enum setting_section section(const struct ui *ui)
{
    return chosen_of(ui, SETTINGS_SECTIONS)->section;
}

static const void *nth_setting(const struct ui *ui, size_t n)
{
    (void)ui;
    return n < SETTING_COUNT ? setting_at((enum setting_id)n) : NULL;
}

/* Settings of a section stand together in the table. */
static bool begins_section(const struct ui *ui, const void *row)
{
    const struct setting *a = row;

    (void)ui;
    return a == setting_at(0) || a[-1].section != a->section;
}

static bool is_in_section(const struct ui *ui, const void *row)
{
    return ((const struct setting *)row)->section == section(ui);
}

static void leave_section(struct ui *ui, int pane)
{
    if (pane == SETTINGS_SECTIONS) {
        tables_forget(state_of(ui), SETTINGS_LIST);
    }
}

void view_settings_choose(struct ui *ui, enum setting_id id)
{
    const struct setting *first = setting_at(id);

    while (!begins_section(ui, first)) {
        first--;
    }
    tables_choose(ui, state_of(ui), SETTINGS_SECTIONS, first->key);
    tables_choose(ui, state_of(ui), SETTINGS_LIST, setting_at(id)->key);
}

/* One list at a time: there is little room, or somebody hears the screen. */
static bool is_stacked(const struct ui *ui)
{
    return state_of(ui)->layout <= LAYOUT_STACK ||
           settings_on(settings_of(ui), SETTING_PLAIN);
}

/* ---- Values ----------------------------------------------------------- */

static const char *translated(const char *text)
{
    return text[0] == '\0' ? "" : _(text); /* _("") is the catalog's header */
}

/* "basic, ascii": at most `most` of the other choices. */
static void other_choices(const struct setting *a, int chosen, int most,
                          char *out, size_t size)
{
    size_t used = 0;
    int i;

    out[0] = '\0';
    for (i = 0; a->choices[i].word != NULL && used < size && most > 0; i++) {
        if (i != chosen) {
            most--;
            used +=
                (size_t)snprintf(out + used, size - used, "%s%s",
                                 used == 0 ? "" : ", ", _(a->choices[i].label));
        }
    }
}

/* A text that ends before column `end`, or nothing of it. */
static bool draw_if_fits(struct canvas *c, int x, int y, int end,
                         const char *text)
{
    bool fits = x + cell_width(text) <= end;

    if (fits) {
        canvas_text(c, x, y, end - x, ROLE_FRAME, text);
    }
    return fits;
}

/* The sign says that Right takes the next value. Returns the width. */
static int draw_steppable(struct canvas *c, int x, int y, const char *value)
{
    const int width = draw_cut(c, x, y, c->width - x - 2, ROLE_TEXT, value);

    canvas_sign(c, x + width + 1, y, GLYPH_INTO, ROLE_TEXT);
    return width + 2;
}

static void draw_number(struct canvas *c, int x, int y, const struct setting *a,
                        const char *shown)
{
    const char *unit = translated(a->hint);
    char *text = mem_printf("%s%s%s", shown, unit[0] != '\0' ? " " : "", unit);

    (void)draw_steppable(c, x, y, text);
    free(text);
}

static void draw_choice(struct canvas *c, int x, int y, const struct setting *a,
                        const char *shown, int chosen)
{
    char others[VIEW_TEXT_MAX];
    bool done = false;
    int most;

    x += draw_steppable(c, x, y, shown);
    for (most = VIEW_OTHERS; most > 0 && !done; most--) {
        char *text;

        other_choices(a, chosen, most, others, sizeof(others));
        text = mem_printf(_("or %s"), others);
        done = draw_if_fits(c, x + 2, y, c->width, text);
        free(text);
    }
}

static void draw_typed(struct canvas *c, int x, int y, const struct setting *a,
                       const char *shown)
{
    int room =
        c->cells->width >= LAYOUT_WIDE_FROM ? VIEW_FIELD_WIDE : VIEW_FIELD;

    room = room > c->width - x - 2 ? c->width - x - 2 : room;
    canvas_put(c, x, y, '[', ROLE_TEXT);
    draw_name(c, x + 1, y, room, ROLE_TEXT, shown);
    canvas_put(c, x + 1 + room, y, ']', ROLE_TEXT);
    draw_if_fits(c, x + room + 3, y, c->width, translated(a->hint));
}

/* A command may have changed a limit since it was set; free(). */
static char *shown_value(const struct ui *ui, enum setting_id id)
{
    struct speed limit =
        model_limit(&ui->model, id == SETTING_LIMIT_UP ? SPEED_UP : SPEED_DOWN);
    char text[SPEED_TEXT];

    if (id == SETTING_LIMIT_UP || id == SETTING_LIMIT_DOWN) {
        return mem_strdup(speed_text(&limit, text));
    }
    return settings_shown(settings_of(ui), id);
}

static void draw_value(const struct ui *ui, struct canvas *c, int x, int y,
                       enum setting_id id)
{
    const struct settings *s = settings_of(ui);
    const struct setting *a = setting_at(id);
    char *shown = shown_value(ui, id);

    switch (a->type) {
    case SETTING_CHOICE:
        draw_choice(c, x, y, a, shown, settings_choice(s, id));
        break;
    case SETTING_BOOL:
        x += canvas_text(c, x, y, c->width - x, ROLE_TEXT,
                         settings_on(s, id) ? "[x]" : "[ ]");
        draw_if_fits(c, x + 1, y, c->width, translated(a->hint));
        break;
    case SETTING_NUMBER:
        draw_number(c, x, y, a, shown);
        break;
    default:
        draw_typed(c, x, y, a, shown);
        break;
    }
    free(shown);
}

/* A value where there is no room for how it can change. */
static void draw_short_value(const struct ui *ui, struct canvas *c, int y,
                             enum setting_id id, int label)
{
    char *shown = shown_value(ui, id);
    int room = c->width - label - 3;
    int width = cell_width(shown);

    width = width > room ? room : width;
    draw_cut(c, c->width - width, y, width, ROLE_TEXT, shown);
    free(shown);
}

/* ---- Lists ------------------------------------------------------------ */

static void draw_section(struct ui *ui, struct canvas *c, int y, int pane,
                         const void *row)
{
    (void)ui;
    (void)pane;
    draw_cut(c, 1, y, c->width - 1, ROLE_TEXT,
             setting_section_name(((const struct setting *)row)->section));
}

static void draw_sections(struct ui *ui, int pane, struct canvas *c)
{
    tables_draw(ui, pane, c, draw_section);
}

/* Where the values begin; 0: short ones, at the right end. */
static int value_column(const struct ui *ui, int width)
{
    if (is_stacked(ui)) {
        return width >= 60 ? VIEW_VALUE : width >= 40 ? VIEW_VALUE_STACK : 0;
    }
    return width >= LAYOUT_WIDE_FROM ? VIEW_VALUE_WIDE
           : width >= 80             ? VIEW_VALUE
                                     : VIEW_VALUE_NARROW;
}

static void draw_setting(struct ui *ui, struct canvas *c, int y, int pane,
                         const void *row)
{
    const struct setting *a = row;
    enum setting_id id = (enum setting_id)(a - setting_at(0));
    int label = is_stacked(ui) ? 1 : 2;
    int value = value_column(ui, c->cells->width);

    (void)pane;
    if (value > 0) {
        draw_cut(c, label, y, value - label - 1, ROLE_TEXT,
                 intl_in_context(a->label));
        draw_value(ui, c, value, y, id);
        return;
    }
    draw_short_value(ui, c, y, id,
                     label + draw_cut(c, label, y, c->width / 2, ROLE_TEXT,
                                      intl_in_context(a->label)));
}

static void draw_settings(struct ui *ui, int pane, struct canvas *c)
{
    tables_draw(ui, pane, c, draw_setting);
}

static void describe(const struct ui *ui, int pane, struct pane_title *t)
{
    (void)pane;
    snprintf(t->title, sizeof(t->title), "%s",
             setting_section_name(section(ui)));
}

/* ---- The explanation -------------------------------------------------- */

static char *explanation(const struct setting *a)
{
    return a->live ? mem_strdup(_(a->help))
                   : mem_printf(_("%s From the next start on."), _(a->help));
}

/* How it is typed, in at most `room` columns if that can be. */
static char *how_to_type(const struct settings *s, enum setting_id id, int room)
{
    const struct setting *a = setting_at(id);
    const char *value = settings_value(s, id);
    const char *initial = a->initial[0] == '\0' ? "-" : a->initial;
    char *text;

    if (value[0] == '\0') {
        return mem_printf(_("Setting: %s   :set %s ...   default: %s"), a->key,
                          a->key, initial);
    }
    text = mem_printf(_("Setting: %s = %s   :set %s %s   default: %s"), a->key,
                      value, a->key, value, initial);
    if (cell_width(text) > room) {
        free(text);
        text = mem_printf(_("Setting: %s = %s   default: %s"), a->key, value,
                          initial);
    }
    return text;
}

static char *changed_since_start(const struct settings *s)
{
    char *text = NULL;
    enum setting_id id;

    for (id = 0; s != NULL && id < SETTING_COUNT; id++) {
        char *longer;

        if (!s->changed[id]) {
            continue;
        }
        longer = text == NULL ? mem_strdup(setting_at(id)->key)
                              : mem_printf("%s, %s", text, setting_at(id)->key);
        free(text);
        text = longer;
    }
    return text;
}

static void draw_changed(const struct settings *s, struct canvas *c, int y)
{
    char *keys = changed_since_start(s);
    char *text;

    if (keys != NULL) {
        text = mem_printf(_("Changed since start: %s"), keys);
        draw_cut(c, 1, y, c->width - 2, ROLE_FRAME, text);
        free(text);
    }
    free(keys);
}

/* Title and origin, two or three lines of text, how to type it, what was
 * changed. */
static void draw_explanation(const struct ui *ui, struct canvas *c)
{
    const struct settings *s = settings_of(ui);
    enum setting_id id = chosen(ui);
    const struct setting *a = setting_at(id);
    const char *origin = setting_origin_name(settings_origin(s, id));
    char *text = explanation(a);
    int most = c->height <= 4 ? 2 : 3;
    int lines;

    draw_cut(c, 1, 0, c->width - 2, ROLE_TITLE, intl_in_context(a->label));
    draw_right(c, c->width - 1, 0, c->width / 2, ROLE_FRAME, origin);
    lines = draw_wrapped(c, 1, 1, c->width - 2, 0, most, ROLE_TEXT, text);
    lines = lines > most ? most : lines;
    free(text);
    text = how_to_type(s, id, c->width - 2);
    draw_cut(c, 1, 1 + lines, c->width - 2, ROLE_FRAME, text);
    free(text);
    if (2 + lines < c->height) {
        draw_changed(s, c, c->height - 1);
    }
}

/* ---- Layouts ---------------------------------------------------------- */

static void draw_two_lists(struct ui *ui, struct canvas *c)
{
    int title = cell_width(_("Settings")) + 4;
    int least =
        c->width >= LAYOUT_WIDE_FROM ? VIEW_SECTIONS_WIDE : VIEW_SECTIONS;
    int split = (title > least ? title : least) + PANES_FRAME;
    int lines = c->height >= VIEW_TALL || c->width < 80 ? 5 : 4;
    int below = c->height - lines - 1; /* row of the line above the text */
    struct canvas text = canvas_inside(c, 0, below + 1, c->width - 1, lines);

    panes_place(ui, SETTINGS_SECTIONS, c, 0, 1, split, below);
    panes_place(ui, SETTINGS_LIST, c, split, 1, c->width - split, below);
    draw_explanation(ui, &text);
}

static void draw_heading(struct ui *ui, struct canvas *c)
{
    const char *name = setting_section_name(section(ui));
    char text[32];
    int x = 0;

    snprintf(text, sizeof(text), _("%d of %d"),
             state_of(ui)->table[SETTINGS_SECTIONS].list.row + 1,
             SECTION_COUNT);
    if (c->width >= 40) {
        x = canvas_text(c, 0, 0, 20, ROLE_TITLE, _("Settings")) + 1;
    }
    canvas_put(c, x, 0, '[', ROLE_ACCENT);
    x += 1 + draw_cut(c, x + 1, 0, c->width - x - 10, ROLE_ACCENT, name);
    canvas_put(c, x, 0, ']', ROLE_ACCENT);
    canvas_sign(c, c->width - 1, 0, GLYPH_RIGHT, ROLE_FRAME);
    draw_right(c, c->width - 2, 0, c->width - x - 3, ROLE_FRAME, text);
}

/* "5 more" below a list that does not fit. */
static void draw_more(struct canvas *c, int y, int more)
{
    if (more > 0) {
        canvas_sign(c, 0, y, GLYPH_SORTED_DOWN, ROLE_FRAME);
        draw_format(c, 2, y, c->width - 2, ROLE_FRAME,
                    ngettext("%d more", "%d more", (unsigned)more), more);
    }
}

/* Lines below the list: all that is known of a setting, or where there is
 * little room what it does. */
static int lines_below(const struct canvas *c, const char *text)
{
    int lines;

    if (c->height < 8 || c->width < 40) {
        return 0;
    }
    if (c->height >= 16) {
        return VIEW_EXPLAINED;
    }
    lines = draw_wrapped_lines(c->width, text);
    return lines < 2 ? 2 : lines > 3 ? 3 : lines;
}

static void draw_stack(struct ui *ui, struct canvas *c)
{
    const struct table *t = &state_of(ui)->table[SETTINGS_LIST];
    char *text = explanation(setting_at(chosen(ui)));
    int lines = lines_below(c, text), count = t->count;
    int rows = c->height - 1 - lines;
    bool more = lines > 0 && count > rows;
    struct canvas list =
        canvas_inside(c, 0, 1, c->width, more ? rows - 1 : rows);
    struct canvas below =
        canvas_inside(c, 0, c->height - lines, c->width, lines);

    state_of(ui)->focus = SETTINGS_LIST;
    draw_heading(ui, c);
    panes_bare(ui, &list);
    if (more) {
        draw_more(c, rows, count - t->list.top - list.height);
    }
    if (lines == VIEW_EXPLAINED) {
        draw_explanation(ui, &below);
    } else if (lines > 0) {
        draw_wrapped(&below, 0, 0, below.width, 0, lines, ROLE_FRAME, text);
    }
    free(text);
}

static void draw_tiny(struct ui *ui, struct canvas *c)
{
    draw_format(c, 0, 0, c->width, ROLE_TEXT, _("%s: %s"),
                intl_in_context(setting_at(chosen(ui))->label),
                settings_value(settings_of(ui), chosen(ui)));
}

static void draw_full(struct ui *ui, struct canvas *c)
{
    if (is_stacked(ui)) {
        draw_stack(ui, c);
    } else {
        draw_two_lists(ui, c);
    }
}

/* ---- Changing --------------------------------------------------------- */

static bool on_typed(struct ui *ui, struct dialog *d, int button)
{
    const char *text = dialog_text(d, "value");
    struct err e = {.code = 0};
    enum setting_id id = chosen(ui);

    if (button != DIALOG_SAVE) {
        return true;
    }
    if (setting_check(id, text, &e) < 0) {
        dialog_set_problem(d, e.text);
        return false;
    }
    return adopt_change(ui, id, text);
}

static void ask_for_value(struct ui *ui, enum setting_id id)
{
    const struct setting *a = setting_at(id);
    struct dialog *d = dialog_new(intl_in_context(a->label), a->key);
    char *text = explanation(a);

    dialog_add_text(d, text);
    dialog_add_blank(d);
    dialog_add_field(d, "value", _("Value"),
                     settings_value(settings_of(ui), id),
                     SETTING_VALUE_MAX - 1);
    dialog_add_button(d, DIALOG_SAVE, _("Save"), 0);
    dialog_add_button(d, DIALOG_SAVE + 1, _("Cancel"), 0);
    d->hint = _("Enter Save  Esc Cancel");
    d->on_button = on_typed;
    ui_open(ui, d);
    free(text);
}

/* A value without a next one is typed. */
static void take_next_value(struct ui *ui)
{
    char *value = settings_step(settings_of(ui), chosen(ui));

    if (value == NULL) {
        ask_for_value(ui, chosen(ui));
    } else {
        adopt_change(ui, chosen(ui), value);
    }
    free(value);
}

void view_settings_change(struct ui *ui)
{
    struct tables *v = state_of(ui);

    if (v->focus == SETTINGS_SECTIONS && !is_stacked(ui)) {
        v->focus = SETTINGS_LIST;
    } else if (setting_at(chosen(ui))->type == SETTING_NUMBER) {
        ask_for_value(ui, chosen(ui));
    } else {
        take_next_value(ui);
    }
}

void view_settings_default(struct ui *ui)
{
    adopt_change(ui, chosen(ui), NULL);
}

/* ---- Keys ------------------------------------------------------------- */

static void next_pane(struct ui *ui, int step)
{
    const struct table *t = &state_of(ui)->table[SETTINGS_SECTIONS];
    const struct setting *a;

    if (is_stacked(ui)) {
        a = t->rows[(t->list.row + step + t->count) % t->count];
        tables_choose(ui, state_of(ui), SETTINGS_SECTIONS, a->key);
    } else {
        tables_next_pane(ui, step);
    }
}

static bool press_section(struct ui *ui, int key)
{
    bool enters = key == KEY_RETURN || key == KEY_SPACE ||
                  key == KEY_ARROW_RIGHT || key == 'l';

    if (enters) {
        state_of(ui)->focus = SETTINGS_LIST;
    }
    return enters;
}

static bool press_setting(struct ui *ui, int key)
{
    enum setting_type type = setting_at(chosen(ui))->type;

    if (key == KEY_RETURN || key == KEY_SPACE) {
        view_settings_change(ui);
        return true;
    }
    if (key == KEY_ARROW_LEFT || key == 'h') {
        next_pane(ui, -1);
        return true;
    }
    if (key != KEY_ARROW_RIGHT && key != 'l') {
        return false;
    }
    if (type != SETTING_TEXT && type != SETTING_PATH && type != SETTING_LIST) {
        take_next_value(ui);
    }
    return true;
}

static bool find(struct ui *ui, const char *text, int step)
{
    int i, id = (int)chosen(ui);

    for (i = 0; i < SETTING_COUNT; i++) {
        const struct setting *a;

        id = (id + step + SETTING_COUNT) % SETTING_COUNT;
        a = setting_at((enum setting_id)id);
        if (list_matches(a->key, text) ||
            list_matches(intl_in_context(a->label), text) ||
            list_matches(_(a->help), text)) {
            view_settings_choose(ui, (enum setting_id)id);
            state_of(ui)->focus = SETTINGS_LIST;
            return true;
        }
    }
    return false;
}

static const struct pane panes[SETTINGS_PANES] = {
    [SETTINGS_SECTIONS] = {.title = N_("Settings"),
                           .least = LAYOUT_NARROW,
                           .contexts = ACTION_IN_SETTINGS,
                           .draw = draw_sections,
                           .row = nth_setting,
                           .shows = begins_section,
                           .name = offsetof(struct setting, key),
                           .bold = true,
                           .press = press_section},
    [SETTINGS_LIST] = {.title = N_("Settings"),
                       .contexts = ACTION_IN_SETTINGS,
                       .right = N_("/ Find a setting"),
                       .draw = draw_settings,
                       .describe = describe,
                       .row = nth_setting,
                       .shows = is_in_section,
                       .name = offsetof(struct setting, key),
                       .bold = true,
                       .press = press_setting},
};

const struct view_ops view_settings = {
    .name = "settings",
    .size = sizeof(struct tables),
    .panes = panes,
    .pane_count = SETTINGS_PANES,
    .focus = SETTINGS_LIST,
    .moved = leave_section,
    .draw = {[LAYOUT_TINY] = draw_tiny,
             [LAYOUT_MICRO] = draw_stack,
             [LAYOUT_NARROW] = draw_full},
    .no_zoom = true,
    .next_pane = next_pane,
    .find = find,
};
