/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/help.h"

#include <stdlib.h>
#include <string.h>

#include "tui/command/action.h"
#include "tui/command/usage.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    HELP_WIDTH = 64,
    HELP_COMMON_WIDTH = 76,  /* so that each command takes one row */
    HELP_KEY_WIDTH = 10,     /* columns of the keys */
    HELP_COMMAND_WIDTH = 24, /* of a command with its arguments */
    HELP_FIRST = 10,  /* actions in the first section, after the basic keys */
    HELP_BASIC = 4,   /* the first rows of `moves` */
    HELP_SEARCH = 64, /* characters of what is looked for */
    HELP_TINY_HEIGHT = 4, /* rows of a page that has lines only */
};

enum line_kind { LINE_BLANK, LINE_HEADING, LINE_ENTRY, LINE_TEXT };

/* A line of a page; an entry may be drawn on several rows. */
struct help_line {
    enum line_kind kind;
    char *left;                  /* owned; keys or a command */
    char *text;                  /* owned */
    const struct action *action; /* done by Enter; NULL: only explained */
};

/* Keys that move about belong to no action. */
static const struct {
    const char *key, *text;
} moves[] = {
    {"Up Down", N_("One line; also j and k")},
    {"Left Right", N_("Out of a folder or pane, and back in")},
    {"m F9", N_("Menu; also Alt+letter")},
    {"Esc", N_("Close, cancel; never quits")},
    {"PgUp PgDn", N_("one page; g G first, last")},
    {"Space", N_("mark; * all, u none")},
    {"1-6", N_("the tabs in the first row")},
    {":", N_("command line")},
    {"^C", N_("the same as q")},
};

/* The signs themselves stand where the text has %s. */
enum { HELP_SIGNS_MOST = 5 };

static const struct {
    const char *what, *text;
    enum glyph signs[HELP_SIGNS_MOST];
} signs[] = {
    {N_("Grid"),
     N_("colour or initial: who sent it; %s complete, faint or %s partial, "
        "grey or %s missing, %s nobody has it, ! was bad; a flash: just "
        "transferred"),
     {GLYPH_BLOCK, GLYPH_MEDIUM, GLYPH_NONE, GLYPH_UNAVAILABLE}},
    {N_("Play"), N_("%s where a player reads"), {GLYPH_PLAY}},
    {N_("File"),
     N_("%s new, %s downloaded, %s not downloaded, %s downloading, %s "
        "uploading, ! needs you"),
     {GLYPH_LIT, GLYPH_DONE, GLYPH_NONE, GLYPH_DOWN, GLYPH_UP}},
    {N_("Lists"),
     N_("%s chosen, + marked, %s auto-download, %s auto-share; copies: 1! only "
        "one"),
     {GLYPH_CHOSEN, GLYPH_DOWN, GLYPH_UP}},
    {N_("Others"),
     N_("%s online, %s partly, %s offline; %s compared, ? unchecked. Load: how "
        "busy a peer says that it is"),
     {GLYPH_LIT, GLYPH_HALF_LIT, GLYPH_UNLIT, GLYPH_DONE}},
    {N_("Notices"),
     N_("%s done, i information, ? somebody waits for you, ! warning, %s "
        "error"),
     {GLYPH_DONE, GLYPH_FAILED}},
};

/* ---- Lines ------------------------------------------------------------- */

static void forget_lines(struct help *h)
{
    int i;

    for (i = 0; i < h->count; i++) {
        free(h->lines[i].left);
        free(h->lines[i].text);
    }
    free(h->lines);
    h->lines = NULL;
    h->count = 0;
}

static struct help_line *add_line(struct help *h, enum line_kind kind,
                                  const char *left, const char *text)
{
    struct help_line *l;

    h->lines = mem_resize(h->lines, (size_t)h->count + 1, sizeof(*h->lines));
    l = &h->lines[h->count++];
    memset(l, 0, sizeof(*l));
    l->kind = kind;
    l->left = mem_strdup(left);
    l->text = mem_strdup(text);
    return l;
}

/* Headings are in the way of who searches. */
static void add_heading(struct help *h, const char *text)
{
    if (h->search.length > 0) {
        return;
    }
    if (h->count > 0) {
        add_line(h, LINE_BLANK, "", "");
    }
    add_line(h, LINE_HEADING, "", text);
}

static void add_entry(struct help *h, const char *left, const char *text,
                      const char *also, const struct action *a)
{
    const char *wanted = h->search.text;

    if (h->search.length == 0 || list_matches(left, wanted) ||
        list_matches(text, wanted) || list_matches(also, wanted)) {
        add_line(h, LINE_ENTRY, left, text)->action = a;
    }
}

/* Does its only key mean something else here? */
static bool is_hidden(const struct action *a, unsigned contexts)
{
    return strchr(a->key, ' ') == NULL && action_for_key(a->key, contexts) != a;
}

static bool fits(const struct action *a, unsigned contexts, bool here)
{
    bool anywhere = a->contexts == ACTION_ANYWHERE;

    return a->key != NULL && anywhere != here &&
           (anywhere || (a->contexts & contexts) != 0) &&
           !is_hidden(a, contexts);
}

static void add_actions(struct help *h, bool here)
{
    size_t i;

    for (i = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);
        char key[KEY_SHOWN_MAX];

        if (fits(a, h->contexts, here)) {
            key_shown(a->key, key, sizeof(key));
            add_entry(h, key, _(a->help), _(a->label), a);
        }
    }
}

static const char *place_of(unsigned contexts)
{
    switch (contexts &
            ~(unsigned)(ACTION_IN_OFFER | ACTION_IN_PREVIEW | ACTION_IN_NEWS)) {
    case ACTION_IN_GROUPS:
        return _("In the list of groups");
    case ACTION_IN_FILES:
        return _("In the list of files");
    case ACTION_IN_PIECES:
        return _("In the pieces");
    case ACTION_IN_PEERS:
        return _("In the list of peers");
    case ACTION_IN_REQUESTS:
        return _("In the requests");
    case ACTION_IN_MEMBERS:
        return _("In the list of members");
    case ACTION_IN_TRACKERS:
        return _("In the list of trackers");
    case ACTION_IN_LOG:
        return _("In the log");
    case ACTION_IN_SETTINGS:
        return _("In the settings");
    default:
        return _("Here");
    }
}

static void add_moves(struct help *h, size_t from, size_t to)
{
    for (size_t i = from; i < to; i++) {
        char key[KEY_SHOWN_MAX];

        key_shown(moves[i].key, key, sizeof(key));
        add_entry(h, key, _(moves[i].text), "", NULL);
    }
}

/* The keys that are needed most, a row each, as far as they work in the pane.
 */
static void add_first(struct help *h)
{
    static const char *const keys[] = {"Enter", "d", "x", "p",   "R", "L", "s",
                                       "i",     "r", "/", "Tab", "q", "a"};
    char key[KEY_SHOWN_MAX], label[WORDING_MAX];
    int count = 0;

    add_heading(h, place_of(h->contexts));
    add_moves(h, 0, HELP_BASIC);
    for (size_t i = 0; i < sizeof keys / sizeof keys[0] && count < HELP_FIRST;
         i++) {
        const struct action *a = action_for_key(keys[i], h->contexts);

        if (a != NULL) {
            key_shown(keys[i], key, sizeof key);
            wording_title(_(i == 0 && a->bar != NULL ? a->bar : a->label),
                          label, sizeof label);
            add_entry(h, key, label, "", a);
            count++;
        }
    }
}

static void add_keys(struct help *h)
{
    const bool is_search = h->search.length > 0;

    if (!is_search) {
        add_first(h);
    }
    add_heading(h, _("All keys of this pane"));
    add_actions(h, true);
    add_heading(h, _("Everywhere"));
    add_actions(h, false);
    add_heading(h, _("Navigation"));
    add_moves(h, is_search ? 0 : HELP_BASIC, sizeof moves / sizeof moves[0]);
}

static void add_commands_of_kind(struct help *h, bool are_everyday)
{
    size_t i;

    for (i = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);
        char *left, *text;

        if (a->command == NULL || usage_is_everyday(a) != are_everyday) {
            continue;
        }
        left = mem_printf("%s %s", a->command, a->arguments);
        text = a->aliases == NULL
                   ? mem_strdup(_(a->help))
                   : mem_printf(_("%s (also: %s)"), _(a->help), a->aliases);
        add_entry(h, left, text, _(a->label), a);
        free(left);
        free(text);
    }
}

static void add_commands(struct help *h)
{
    add_commands_of_kind(h, true);
    add_heading(h, _("Advanced"));
    add_commands_of_kind(h, false);
}

static void add_common(struct help *h)
{
    for (const struct usage_summary *s = usage_common; s->usage != NULL; s++) {
        char *name = mem_strndup(s->usage, strcspn(s->usage, " ,"));

        add_entry(h, s->usage, _(s->effect), "", action_find_command(name));
        free(name);
    }
}

/* What the n-th kind of sign means, with the signs of this tier; free(). */
static char *signs_text(size_t n, enum glyph_tier tier)
{
    char shown[HELP_SIGNS_MOST][5]; /* a character of UTF-8 and its NUL */
    int i;

    for (i = 0; i < HELP_SIGNS_MOST; i++) {
        size_t length =
            text_encode(glyph_character(tier, signs[n].signs[i]), shown[i]);

        shown[i][length] = '\0';
    }
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
    return mem_printf(_(signs[n].text), shown[0], shown[1], shown[2], shown[3],
                      shown[4]);
#pragma GCC diagnostic pop
}

static void add_signs(struct help *h)
{
    size_t i;

    for (i = 0; i < sizeof(signs) / sizeof(signs[0]); i++) {
        char *text = signs_text(i, h->tier);

        add_entry(h, _(signs[i].what), text, "", NULL);
        free(text);
    }
}

/* Blank lines and headings are no place to be. */
static bool is_place(const struct help *h, int row)
{
    return row >= 0 && h->lines[row].kind == LINE_ENTRY;
}

static void fill(struct help *h)
{
    forget_lines(h);
    switch (h->page) {
    case HELP_NONE:
    case HELP_KEYS:
        add_keys(h);
        if (h->search.length > 0) {
            add_commands(h); /* who searches does not care which page */
        }
        add_heading(h, _("Signs"));
        add_signs(h);
        break;
    case HELP_COMMON:
        (h->search.length > 0 ? add_commands : add_common)(h);
        break;
    case HELP_COMMANDS:
        add_commands(h);
        break;
    case HELP_SIGNS:
        add_signs(h);
        break;
    }
    list_clamp(&h->list, h->count);
    if (h->count > 1 && !is_place(h, h->list.row)) {
        h->list.row++;
    }
}

/* ---- Keys -------------------------------------------------------------- */

void help_close(struct help *h)
{
    forget_lines(h);
    edit_close(&h->search);
    memset(h, 0, sizeof(*h));
}

void help_open(struct help *h, enum help_page page, unsigned contexts,
               enum glyph_tier tier)
{
    help_close(h);
    edit_init(&h->search, HELP_SEARCH, false);
    h->open = true;
    h->page = page;
    h->contexts = contexts;
    h->tier = tier;
    fill(h);
}

static void search_changed(struct help *h)
{
    h->list.row = 0;
    h->list.top = 0;
    fill(h);
}

/* Letters are looked for, so only named keys move. From what is no place to be
 * it goes on, or back where nothing follows. */
static bool moves_by(struct help *h, int key)
{
    int before = h->list.row, row, step;

    if (key < KEY_FIRST_NAMED || !list_key(&h->list, key, h->count)) {
        return false;
    }
    row = h->list.row;
    step = row > before || row == 0 ? 1 : -1;
    while (row >= 0 && row < h->count && !is_place(h, row)) {
        row += step;
    }
    h->list.row = row >= 0 && row < h->count ? row : before;
    h->is_typing = false;
    return true;
}

const struct action *help_key(struct help *h, int key)
{
    const struct action *a = NULL;

    if (key == KEY_RETURN) {
        a = h->list.row < 0 ? NULL : h->lines[h->list.row].action;
        h->open = false;
    } else if (key == KEY_ESCAPE ||
               ((key == 'q' || key == '?') && h->search.length == 0)) {
        h->open = false; /* q closes as long as no word is being typed */
    } else if (key == '/' && h->search.length == 0) {
        h->is_typing = true; /* as everywhere, it begins the search */
    } else if (!moves_by(h, key) && edit_key(&h->search, key)) {
        h->is_typing = true;
        search_changed(h);
    }
    return a;
}

bool help_paste(struct help *h, const char *text)
{
    bool taken = edit_insert(&h->search, text);

    search_changed(h);
    return taken;
}

/* ---- Drawing ----------------------------------------------------------- */

static int left_width(const struct help *h)
{
    return h->page == HELP_KEYS || h->page == HELP_SIGNS ? HELP_KEY_WIDTH
                                                         : HELP_COMMAND_WIDTH;
}

/* Where a line begins: a heading stands out to the left of its entries. */
enum { HELP_INDENT = 3 };

/* Where the text of an entry begins: behind the keys, or under them where
 * there is no room beside them. */
static int text_x(const struct help *h, int width, const char *left)
{
    int used = cell_width(left);

    if (width - left_width(h) < 20) {
        return -1;
    }
    return used > left_width(h) ? -1 : HELP_INDENT + left_width(h) + 1;
}

/* Rows a line takes at this width. */
static int height_of(const struct help *h, const struct help_line *l, int width)
{
    int x = text_x(h, width, l->left);

    if (l->kind != LINE_ENTRY) {
        return 1;
    }
    return x < 0 ? 1 + draw_wrapped_lines(width - HELP_INDENT - 2, l->text)
                 : draw_wrapped_lines(width - x, l->text);
}

static void draw_line(const struct help *h, const struct help_line *l,
                      struct canvas *c, int y, bool here)
{
    int x = text_x(h, c->width, l->left);

    if (l->kind == LINE_HEADING) {
        canvas_text(c, 1, y, c->width - 1, ROLE_TITLE, l->text);
    } else if (x < 0) {
        draw_cut(c, HELP_INDENT, y, c->width - HELP_INDENT, ROLE_KEY, l->left);
        draw_wrapped(c, HELP_INDENT + 2, y + 1, c->width - HELP_INDENT - 2, 0,
                     c->height - y, ROLE_TEXT, l->text);
    } else {
        draw_cut(c, HELP_INDENT, y, x - HELP_INDENT - 1, ROLE_KEY, l->left);
        draw_wrapped(c, x, y, c->width - x, 0, c->height - y, ROLE_TEXT,
                     l->text);
    }
    if (here) {
        for (int i = 0; i < height_of(h, l, c->width); i++) {
            draw_chosen(c, y + i, true);
        }
        if (!h->is_typing) {
            canvas_cursor(c, 0, y, false);
        }
    }
}

/* The first line shown, so that the chosen one is whole on the page. */
static void scroll(struct help *h, const struct canvas *c)
{
    int i, rows = 0;

    list_clamp(&h->list, h->count);
    h->list.page = c->height;
    if (h->list.top > h->list.row) {
        h->list.top = h->list.row < 0 ? 0 : h->list.row;
    }
    if (h->list.top > 0 && h->list.top == h->list.row &&
        h->lines[h->list.top - 1].kind == LINE_HEADING) {
        h->list.top--; /* it says what the chosen line belongs to */
    }
    for (i = h->list.row; i >= h->list.top && i >= 0; i--) {
        rows += height_of(h, &h->lines[i], c->width);
        if (rows > c->height && i < h->list.row) {
            h->list.top = i + 1;
            return;
        }
    }
}

/* Returns how many lines are below the page. */
static int draw_lines(struct help *h, struct canvas *c)
{
    int i, y = 0;

    scroll(h, c);
    for (i = h->list.top; i < h->count && y < c->height; i++) {
        draw_line(h, &h->lines[i], c, y, i == h->list.row);
        y += height_of(h, &h->lines[i], c->width);
    }
    if (h->count == 0) {
        canvas_text(c, 0, 0, c->width, ROLE_TEXT, _("Nothing found."));
    }
    return h->count - i;
}

static void draw_search(struct help *h, struct canvas *c)
{
    int used = canvas_text(c, 0, 0, c->width, ROLE_TEXT, _("Find: "));
    int width = c->width - used < 20 ? c->width - used : 20;

    if (width > 2) {
        canvas_put(c, used, 0, '[', ROLE_ACCENT);
        edit_draw(&h->search, c, used + 1, 0, width - 2, h->is_typing);
        canvas_put(c, used + width - 1, 0, ']', ROLE_ACCENT);
        canvas_text(c, used + width + 1, 0, c->width - used - width - 1,
                    ROLE_FRAME,
                    h->page == HELP_COMMON ? _("type to search all commands")
                                           : _("type a word or a key"));
    }
}

/* On a small screen the title takes the place of an empty field, and there is
 * no blank line below it. */
static void draw_page(struct help *h, struct canvas *c, const char *title)
{
    bool small = title != NULL;
    int top = small ? 1 : 2;
    /* At 80x24 the common commands need the last row too. */
    bool says_more = c->height > HELP_TINY_HEIGHT &&
                     (small || h->page != HELP_COMMON || h->search.length > 0 ||
                      h->count > c->height - top);
    struct canvas search = canvas_inside(c, 0, 0, c->width, 1);
    struct canvas body = canvas_inside(c, 0, top, c->width,
                                       c->height - top - (says_more ? 1 : 0));
    int below;

    if (small && h->search.length == 0) {
        canvas_text(&search, 0, 0, search.width, ROLE_TITLE, title);
        draw_right(&search, search.width, 0,
                   search.width - cell_width(title) - 2, ROLE_FRAME,
                   _("type to search"));
    } else {
        draw_search(h, &search);
    }
    canvas_cursor(c, 0, 0, false); /* where nothing is found */
    if (h->is_typing) {
        draw_search(h, &search);
    }
    below = draw_lines(h, &body);
    if (below > 0 && says_more) {
        canvas_sign(c, 0, c->height - 1, GLYPH_SORTED_DOWN, ROLE_ACCENT);
        draw_format(c, 2, c->height - 1, c->width - 2, ROLE_TEXT,
                    ngettext("%d more. Enter does what is chosen.",
                             "%d more. Enter does what is chosen.",
                             (unsigned long)below),
                    below);
    }
}

static const char *page_title(enum help_page page)
{
    switch (page) {
    case HELP_COMMON:
    case HELP_COMMANDS:
        return _("Help: commands");
    case HELP_SIGNS:
        return _("Help: signs");
    case HELP_NONE:
    case HELP_KEYS:
        break;
    }
    return _("Help: keys");
}

void help_draw(struct help *h, struct canvas *c)
{
    struct draw_title title = {.title = page_title(h->page)};
    struct canvas box, inner;
    int width;

    canvas_hit_nothing(c);
    box = canvas_inside(c, 0, 0, c->width, c->height - 2);
    if (c->width < 60 || c->height < 16) {
        canvas_clear(&box);
        draw_page(h, &box, page_title(h->page));
        return;
    }
    width = h->page == HELP_COMMON ? HELP_COMMON_WIDTH : HELP_WIDTH;
    width = width < c->width - 2 ? width : c->width - 2;
    box = canvas_inside(c, (c->width - width) / 2, 1, width, c->height - 3);
    canvas_clear(&box);
    draw_frame(&box, 0, 0, box.width, box.height);
    draw_title(&box, 2, 0, box.width - 4, &title);
    inner = canvas_inside(&box, 2, 1, box.width - 4, box.height - 2);
    draw_page(h, &inner, NULL);
}
