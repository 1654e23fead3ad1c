/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/menu.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/command/perform.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    MENU_WIDTH = 30,           /* columns of an open menu, with its frame */
    MENU_CLOSES = KEY_F10 - 1, /* F9 */
    MENU_FIRST = ACTION_MENU_ACCOUNT,
    MENU_COUNT = ACTION_MENU_COUNT - ACTION_MENU_ACCOUNT,
};

void menu_open(struct menu *m, enum action_menu which, const struct ui *ui)
{
    *m = (struct menu){.open = true, .which = which, .ui = ui};
    menu_table_list(which, NULL, ui, &m->lists[0]);
}

/* Where the letter of a label stands, in bytes. */
static size_t letter_at(const char *label)
{
    const char *open = strrchr(label, '(');

    return open != NULL && open[1] != '\0' && open[2] == ')'
               ? (size_t)(open + 1 - label)
               : 0;
}

uint32_t menu_letter(const char *label)
{
    const char *at = label + letter_at(label);
    uint32_t letter = 0;

    if (at[0] == '\0' || text_decode(at, strlen(at), &letter) == 0) {
        return 0;
    }
    return text_fold_character(letter);
}

static bool is_letter(const char *label, int key)
{
    return menu_letter(label) == text_fold_character((uint32_t)key);
}

enum action_menu menu_of_letter(int key)
{
    int menu;

    for (menu = MENU_FIRST; menu < ACTION_MENU_COUNT; menu++) {
        if (is_letter(action_menu_title((enum action_menu)menu), key)) {
            return (enum action_menu)menu;
        }
    }
    return ACTION_MENU_NONE;
}

const struct menu_item *menu_entry(const struct menu *m)
{
    return &m->lists[m->level].items[m->lists[m->level].entry];
}

static uint64_t entry_id(const void *arg, int level, int entry)
{
    const struct menu *m = arg;
    const struct menu_item *item;

    if (level > m->level || entry >= m->lists[level].count) {
        return HIT_NO_ID;
    }
    item = &m->lists[level].items[entry];
    return hit_id(hit_id(m->which, NULL),
                  item->action != NULL ? item->action->id : item->label);
}

bool menu_choose(struct menu *m, const struct hit *hit)
{
    int entry = hit_row_now(hit, entry_id, m);

    if (entry == HIT_NO_ROW) {
        return false;
    }
    m->level = hit->target;
    m->lists[m->level].entry = entry;
    return true;
}

char *menu_contents(const struct menu *m)
{
    struct menu_list inside;
    char *text = mem_strdup("");

    menu_table_list(m->which, menu_entry(m)->submenu, m->ui, &inside);
    for (int i = 0; i < inside.count; i++) {
        char label[WORDING_MAX];
        char *longer = mem_printf(
            "%s%s%s", text, i > 0 ? ", " : "",
            wording_title(inside.items[i].label, label, sizeof label));

        free(text);
        text = longer;
    }
    return text;
}

static void turn(struct menu *m, int step)
{
    int at = ((int)m->which - MENU_FIRST + step + MENU_COUNT) % MENU_COUNT;

    menu_open(m, (enum action_menu)(MENU_FIRST + at), m->ui);
}

/* Open the submenu, or close the menu and return the action. */
static const struct action *enter(struct menu *m)
{
    const struct menu_item *item = menu_entry(m);

    if (item->submenu != NULL) {
        menu_table_list(m->which, item->submenu, m->ui, &m->lists[++m->level]);
    }
    m->open = item->action == NULL;
    return item->action;
}

/* A letter goes to the next entry that begins with it, and runs it when it is
 * the only one. */
static const struct action *jump(struct menu *m, int key)
{
    struct menu_list *l = &m->lists[m->level];
    int matches = 0, from = l->entry;

    for (int i = l->count; i > 0; i--) {
        if (is_letter(l->items[(from + i) % l->count].label, key)) {
            l->entry = (from + i) % l->count;
            matches++;
        }
    }
    return matches == 1 ? enter(m) : NULL;
}

static bool move(struct menu_list *l, int key)
{
    switch (key) {
    case KEY_ARROW_UP:
        l->entry = (l->entry + l->count - 1) % l->count;
        return true;
    case KEY_ARROW_DOWN:
        l->entry = (l->entry + 1) % l->count;
        return true;
    case KEY_GO_HOME:
        l->entry = 0;
        return true;
    case KEY_GO_END:
        l->entry = l->count - 1;
        return true;
    default:
        return false;
    }
}

const struct action *menu_key(struct menu *m, int key)
{
    if (key == KEY_RETURN ||
        (key == KEY_ARROW_RIGHT && menu_entry(m)->submenu != NULL)) {
        return enter(m);
    }
    if (m->level > 0 && (key == KEY_ESCAPE || key == KEY_ARROW_LEFT)) {
        m->level--;
    } else if (key == KEY_ESCAPE || key == MENU_CLOSES) {
        m->open = false;
    } else if (key == KEY_ARROW_LEFT || key == KEY_BACK_TAB) {
        turn(m, -1);
    } else if (key == KEY_ARROW_RIGHT || key == KEY_TAB) {
        turn(m, 1);
    } else if (!move(&m->lists[m->level], key) && key > KEY_SPACE &&
               key < KEY_FIRST_NAMED) {
        return jump(m, key);
    }
    return NULL;
}

/* ---- Drawing ---------------------------------------------------------- */

/* Columns of a title with the blanks around it, where its brackets go. After a
 * letter in parentheses one blank is enough: the next title shares it. */
static int bar_columns(const char *title)
{
    return cell_width(title) + (letter_at(title) > 0 ? 1 : 2);
}

/* Where the menu's title stands in the bar. */
static int bar_position(enum action_menu which)
{
    int x = 0, menu;

    for (menu = MENU_FIRST; menu < (int)which; menu++) {
        const char *title = action_menu_title((enum action_menu)menu);

        x += bar_columns(title);
    }
    return x;
}

int menu_bar_width(void)
{
    return bar_position(ACTION_MENU_COUNT) + 1;
}

/* A click on a title opens its menu. */
static void hit_titles(struct canvas *c)
{
    int menu;

    for (menu = MENU_FIRST; menu < ACTION_MENU_COUNT; menu++) {
        int x = bar_position((enum action_menu)menu);
        int end = bar_position((enum action_menu)(menu + 1));

        canvas_hit(c, x, 0, end - x, 1, HIT_MENU, menu, HIT_NO_ROW);
    }
}

/* Over the tabs. */
static void draw_titles(const struct menu *m, struct canvas *c)
{
    struct canvas row = canvas_inside(c, 0, 0, c->width, 1);
    int menu, x;

    canvas_clear(&row);
    for (menu = MENU_FIRST; menu < ACTION_MENU_COUNT; menu++) {
        bool here = m->open && (int)m->which == menu;
        const char *title = action_menu_title((enum action_menu)menu);
        int used;

        x = bar_position((enum action_menu)menu);
        used = canvas_text(c, x + 1, 0, c->width,
                           here ? ROLE_ACCENT : ROLE_TEXT, title);
        canvas_highlight(c, x + 1 + cell_text_width(title, letter_at(title)), 0,
                         1, THEME_BOLD);
        if (here) {
            canvas_put(c, x, 0, '[', ROLE_ACCENT);
            canvas_put(c, x + used + 1, 0, ']', ROLE_ACCENT);
        }
    }
    hit_titles(c);
}

static void draw_entry(const struct menu *m, struct canvas *c, int y,
                       const struct menu_item *item)
{
    const struct action *a = item->action;
    bool is_dim =
        a != NULL && m->ui != NULL && perform_why_not(m->ui, a) != NULL;
    char name[KEY_NAME_MAX] = "", key[KEY_SHOWN_MAX];

    if (a == NULL) {
        canvas_sign(c, c->width - 2, y, GLYPH_INTO, ROLE_ACCENT);
    } else if (a->key != NULL) {
        snprintf(name, sizeof(name), "%.*s", (int)strcspn(a->key, " "), a->key);
        if (m->ui != NULL && perform_action_of_key(m->ui, name) != a) {
            name[0] = '\0'; /* in this pane it does something else */
        }
    }
    key_shown(name, key, sizeof(key));
    draw_cut(c, 1, y, c->width - 4 - cell_width(key),
             is_dim ? ROLE_FRAME : ROLE_TEXT, item->label);
    draw_right(c, c->width - 1, y, 7, ROLE_FRAME, key);
}

/* With the lines between groups of entries. */
static int row_of(const struct menu_list *l, int entry)
{
    int row = 0;

    for (int i = 1; i <= entry; i++) {
        row += l->items[i].separator ? 2 : 1;
    }
    return row;
}

static void draw_entries(struct menu *m, int level, struct canvas *c,
                         bool framed)
{
    struct menu_list *l = &m->lists[level];
    int here = row_of(l, l->entry);
    struct canvas inner =
        framed ? canvas_inside(c, 1, 1, c->width - 2, c->height - 2)
               : canvas_inside(c, 0, 1, c->width, c->height - 1);

    l->top = here >= l->top + inner.height ? here - inner.height + 1 : l->top;
    l->top = here < l->top ? here : l->top;
    for (int i = 0; i < l->count; i++) {
        int y = row_of(l, i) - l->top;

        if (y < 0 || y >= inner.height) {
            continue;
        }
        if (l->items[i].separator && y > 0) {
            draw_horizontal(&inner, 0, y - 1, inner.width);
            if (framed) {
                canvas_sign(c, 0, y, GLYPH_TEE_RIGHT, ROLE_ACCENT);
                canvas_sign(c, c->width - 1, y, GLYPH_TEE_LEFT, ROLE_ACCENT);
            }
        }
        draw_entry(m, &inner, y, &l->items[i]);
        if (i == l->entry) {
            draw_chosen(&inner, y, level == m->level);
            canvas_cursor(&inner, 0, y, false);
        }
        canvas_hit_row(&inner, 0, y, inner.width, HIT_ENTRY, level, i,
                       entry_id(m, level, i));
    }
}

/* On a small screen only the list in use is shown. */
static void draw_page(struct menu *m, struct canvas *c)
{
    struct canvas box = canvas_inside(c, 0, 0, c->width, c->height - 2);
    const struct menu_list *top = &m->lists[0];

    canvas_clear(&box);
    canvas_sign(&box, 0, 0, GLYPH_LEFT, ROLE_FRAME);
    canvas_text(&box, 2, 0, box.width - 4, ROLE_TITLE,
                m->level > 0 ? top->items[top->entry].label
                             : action_menu_title(m->which));
    canvas_sign(&box, box.width - 1, 0, GLYPH_RIGHT, ROLE_FRAME);
    canvas_hit_key(&box, 0, 0, box.width / 2, KEY_ARROW_LEFT);
    canvas_hit_key(&box, box.width / 2, 0, box.width, KEY_TAB);
    draw_entries(m, m->level, &box, false);
}

/* With its frame at row `y`, or as much higher as it needs. */
static void draw_box(struct menu *m, int level, struct canvas *c, int x, int y)
{
    const struct menu_list *l = &m->lists[level];
    int rows = row_of(l, l->count - 1) + 1, end = c->height - 2;
    int height = rows + 2 < end - 1 ? rows + 2 : end - 1;
    struct canvas box = canvas_inside(c, x, y + height < end ? y : end - height,
                                      MENU_WIDTH, height);

    canvas_clear(&box);
    canvas_hit_nothing(&box);
    draw_frame(&box, 0, 0, MENU_WIDTH, height);
    draw_entries(m, level, &box, true);
    if (l->top > 0) {
        canvas_sign(&box, MENU_WIDTH - 3, 0, GLYPH_UP, ROLE_TEXT);
    }
    if (l->top + height - 2 < rows) {
        canvas_sign(&box, MENU_WIDTH - 3, height - 1, GLYPH_DOWN, ROLE_TEXT);
    }
}

void menu_draw(struct menu *m, struct canvas *c)
{
    const struct menu_list *top = &m->lists[0];
    int last = c->width - MENU_WIDTH;
    int x = bar_position(m->which) + 1; /* under its first letter */

    /* A click beside it closes it. */
    canvas_hit(c, 0, 0, c->width, c->height, HIT_KEY, MENU_CLOSES, HIT_NO_ROW);
    if (c->width < 2 * MENU_WIDTH) {
        draw_page(m, c);
        return;
    }
    x = x < last ? x : last;
    if (x < MENU_WIDTH && x + MENU_WIDTH > last && x + MENU_WIDTH - last <= 4) {
        x = last - MENU_WIDTH; /* a step aside makes room for a submenu */
    }
    draw_titles(m, c);
    draw_box(m, 0, c, x, 1);
    if (m->level > 0) {
        x = x + MENU_WIDTH <= last ? x + MENU_WIDTH
            : x >= MENU_WIDTH      ? x - MENU_WIDTH
                                   : last;
        draw_box(m, 1, c, x, 1 + row_of(top, top->entry) - top->top);
    }
}
