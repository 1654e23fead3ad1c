/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/groups_panes.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/pane/groups_state.h"
#include "tui/terminal/draw.h"
#include "tui/ui/age.h"
#include "tui/ui/columns.h"
#include "tui/ui/main_state.h"
#include "tui/ui/notice.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

enum {
    GROUPS_ONLINE = 8,       /* columns from which a lamp has a word */
    ABOUT_LINES = 6,         /* lines about a group, with its name */
    GROUPS_DETAILS = 18,     /* lines of a pane whose list leaves room for it */
    GROUPS_LIST_WIDE = 44,   /* columns from which a list has all columns */
    GROUPS_MEMBER_NAME = 10, /* columns that a name keeps before a key */
    GROUPS_KEY_WIDE = 70,    /* columns from which a key has two ends */
};

/* ---- Pieces ----------------------------------------------------------- */

/* "7F3A" and a sign that more follows. */
static void draw_key_begin(struct canvas *c, int x, int y, const char *hex)
{
    int i;

    if (hex == NULL || strlen(hex) < 4) {
        return;
    }
    for (i = 0; i < 4; i++) {
        canvas_put(c, x + i, y, (uint32_t)toupper((unsigned char)hex[i]),
                   ROLE_TEXT);
    }
    canvas_sign(c, x + 4, y, GLYPH_CUT, ROLE_FRAME);
}

/* Why a pane is empty and what to do about it. */
static void draw_empty(struct ui *ui, struct canvas *c, int pane,
                       const char *text)
{
    draw_wrapped(c, 1, 0, c->width - 2, 0, c->height, ROLE_FRAME, text);
    if (tables_has_focus(ui, pane)) {
        canvas_cursor(c, 1, 0, false);
    }
}

/* "alice (you)". */
static void draw_user(const struct ui *ui, struct canvas *c, int x, int y,
                      int room, const char *user)
{
    const char *me = model_user(&ui->model);
    const char *you = _("(you)");
    bool mine = me != NULL && user != NULL && strcmp(me, user) == 0;
    int tail = mine ? cell_text_width(you, strlen(you)) + 1 : 0;
    int used;

    if (user == NULL || tail + cell_text_width(user, strlen(user)) > room) {
        tail = 0;
    }
    used = draw_name(c, x, y, room - tail, ROLE_TEXT, user);
    if (tail > 0) {
        canvas_text(c, x + used + 1, y, tail, ROLE_TEXT, you);
    }
}

static void draw_who(const struct spot *s)
{
    draw_user(s->ui, s->c, s->x, s->y, s->width, s->text);
}

/* ---- All groups ------------------------------------------------------- */

static void draw_relation(const struct spot *s)
{
    bool chosen = tables_chosen(tables_of(s->ui), GROUPS_ALL) == s->row;
    char text[PANE_TEXT_MAX];

    columns_put(
        s, rowtext_relation(&s->ui->model, s->row, chosen, text, sizeof(text)),
        text);
}

static const struct column group_columns[] = {
    {"name", .look = {{2, COLUMNS_REST}}, .title = N_("Name")},
    {"owner", .look = {{1, 11}}, draw_who},
    {"members", .look = {{1, 6, true}}},
    {"role", .look = {{2, 9}}, draw_relation},
    {NULL},
};

/* The name has all the room that the relation leaves. */
static void draw_group_tight(struct ui *ui, struct canvas *c, int y, int table,
                             const void *row)
{
    const struct row_group *g = row;
    bool chosen = tables_chosen(tables_of(ui), table) == row;
    char text[PANE_TEXT_MAX];
    enum theme_role role =
        rowtext_relation(&ui->model, g, chosen, text, sizeof(text));
    int width = cell_text_width(text, strlen(text));

    draw_name(c, 1, y, c->width - width - 3, ROLE_TEXT, rows_group_title(g));
    if (g->role != GROUP_NONE) {
        draw_right(c, c->width - 1, y, width, role, text);
    }
}

static void draw_no_groups(struct ui *ui, struct canvas *c)
{
    const struct groups_view *v = groups_state(ui);
    const char *text;

    if (!model_is_logged_in(&ui->model)) {
        text = _("Not logged in.\n\nEnter log in");
    } else if (!model_is_connected(&ui->model)) {
        text = _("Your groups appear when a tracker answers.");
    } else if (v->t.filter != NULL) {
        text = _("No group has that in its name.\n\nEsc shows all");
    } else if (v->mine) {
        text = _("You are in no group yet.\n\nv look at all groups\n"
                 "c create one");
    } else {
        text = _("There is no group yet.\n\nc create one");
    }
    draw_empty(ui, c, GROUPS_ALL, text);
}

static void draw_groups_rows(struct ui *ui, struct canvas *c)
{
    const struct tables *v = tables_of(ui);
    int head = c->width >= GROUPS_LIST_WIDE && c->height > 2 ? 1 : 0;
    struct canvas rows = canvas_inside(c, 0, head, c->width, c->height - head);
    struct columns k = {ROWS_GROUPS, .all = group_columns};

    if (v->table[GROUPS_ALL].count == 0) {
        draw_no_groups(ui, c);
    } else if (c->width < GROUPS_LIST_WIDE) {
        tables_draw(ui, GROUPS_ALL, c, draw_group_tight);
    } else {
        columns_place(&k, c->width);
        if (head > 0) {
            columns_draw_titles(&k, c, ROLE_FRAME);
        }
        columns_draw(&k, ui, GROUPS_ALL, &rows);
    }
}

/* ---- About a group ---------------------------------------------------- */

/* What of the group is on this computer. */
struct here {
    unsigned complete; /* files */
    uint64_t down, up; /* bytes since the start */
};

static struct here count_here(const struct ui *ui, const char *group)
{
    const struct rows *r = model_rows(&ui->model, ROWS_TRANSFERS);
    struct here sum = {0};
    size_t i;

    for (i = 0; i < r->count; i++) {
        const struct row_transfer *t = &r->transfers[i];

        if (t->group != NULL && strcmp(t->group, group) == 0) {
            sum.complete += t->files > 0 ? t->files_here
                                         : t->size > 0 && t->have == t->size;
            sum.down += t->total_down;
            sum.up += t->total_up;
        }
    }
    return sum;
}

static void draw_files(const struct ui *ui, struct canvas *c, int x, int y,
                       const struct row_group *g)
{
    unsigned here = count_here(ui, g->name).complete;
    char size[UNITS_TEXT];

    if (g->role < GROUP_READER) {
        draw_format(c, x, y, c->width - x, ROLE_TEXT, "%u",
                    version_group_files(g));
        return;
    }
    x += draw_format(c, x, y, c->width - x, ROLE_TEXT, _("%u, %s"),
                     version_group_files(g), units_size(g->bytes, size));
    if (here > 0 && c->width >= GROUPS_LIST_WIDE) {
        draw_format(c, x, y, c->width - x, ROLE_TEXT, _(", %u downloaded"),
                    here);
    }
}

/* The last line: key, or why not, and on a wide screen what went through. */
static void draw_about_key(const struct ui *ui, struct canvas *c, int x, int y,
                           const struct row_group *g)
{
    bool wide = c->width >= GROUPS_LIST_WIDE;
    char down[UNITS_TEXT], up[UNITS_TEXT];
    struct here sum = count_here(ui, g->name);

    canvas_text(c, 1, y, x - 2, ROLE_FRAME, _("Key"));
    draw_fingerprint(c, x, y, wide ? 4 : 2, 2, g->key);
    if (wide && sum.down + sum.up > 0) {
        canvas_text(c, 1, y + 1, x - 2, ROLE_FRAME, _("Traffic"));
        canvas_sign(c, x, y + 1, GLYPH_DOWN, ROLE_HAVE);
        x += 2 + canvas_text(c, x + 2, y + 1, 12, ROLE_TEXT,
                             units_size(sum.down, down));
        canvas_sign(c, x + 2, y + 1, GLYPH_UP, ROLE_OUT);
        canvas_text(c, x + 4, y + 1, 12, ROLE_TEXT, units_size(sum.up, up));
    }
}

/* Where the values begin: behind the longest of their names. */
static int about_column(const struct canvas *c)
{
    const char *const names[] = {_("Owner"), _("Members"), _("Files"),
                                 _("Since"), _("Key"),     _("Refused")};
    int x = c->width >= GROUPS_LIST_WIDE ? 12 : 10;
    size_t i;

    for (i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        int width = cell_text_width(names[i], strlen(names[i])) + 2;

        x = width > x ? width : x;
    }
    return x > c->width / 2 ? c->width / 2 : x;
}

void groups_about_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct row_group *g = groups_state_group(ui);
    int x = about_column(c);
    char day[WORDING_MAX];

    (void)pane;
    if (g == NULL) {
        return;
    }
    canvas_text(c, 1, 0, x - 2, ROLE_FRAME, _("Owner"));
    if (g->owners > 1 && g->owner != NULL) {
        draw_format(c, x, 0, c->width - x, ROLE_TEXT, "%s +%u", g->owner,
                    g->owners - 1);
    } else {
        draw_user(ui, c, x, 0, c->width - x, g->owner);
    }
    canvas_text(c, 1, 1, x - 2, ROLE_FRAME, _("Members"));
    draw_format(c, x, 1, c->width - x, ROLE_TEXT, _("%u of %u online"),
                g->online, g->members);
    canvas_text(c, 1, 2, x - 2, ROLE_FRAME, _("Files"));
    draw_files(ui, c, x, 2, g);
    canvas_text(c, 1, 3, x - 2, ROLE_FRAME, _("Since"));
    if (g->created > 0) {
        canvas_text(c, x, 3, c->width - x, ROLE_TEXT,
                    wording_day(g->created, ui_wall(ui), day));
    }
    if (g->role == GROUP_REJECTED && g->note != NULL) {
        canvas_text(c, 1, 4, x - 2, ROLE_FRAME, _("Refused"));
        draw_cut(c, x, 4, c->width - x, ROLE_ERROR, g->note);
    } else if (g->role >= GROUP_READER) {
        draw_about_key(ui, c, x, 4, g);
    }
}

/* What can be done with the chosen group. */
static const char *group_keys(const struct ui *ui)
{
    switch (groups_state_role(ui)) {
    case GROUP_OWNER:
        return _("o Hand over  D Delete");
    case GROUP_NONE:
    case GROUP_REJECTED:
        return _("J Ask to join");
    case GROUP_PENDING:
        return _("L Take request back");
    case GROUP_READER:
    case GROUP_MEMBER:
    case GROUP_ADMIN:
        break;
    }
    return _("L Leave");
}

static void draw_show(struct ui *ui, struct canvas *c, int y)
{
    const struct groups_view *v = groups_state(ui);

    draw_keys(c, 1, y,
              v->mine ? _("v Show: only mine") : _("v Show: all groups"));
    if (v->t.filter != NULL) {
        draw_format(c, 1, y + 1, c->width - 2, ROLE_WARNING, _("f Filter: %s"),
                    v->t.filter);
    } else {
        draw_keys(c, 1, y + 1, _("f Filter  c Create"));
    }
}

/* The list, and below it as much as there is room for: what the chosen group
 * is, what is listed, what can be done. */
void groups_all_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct tables *v = tables_of(ui);
    const struct row_group *g = groups_state_group(ui);
    bool tight = v->layout < LAYOUT_NARROW, keys = !tight && c->height >= 7;
    /* On a large screen that is a pane of its own. */
    bool details = !tight && (v->alone || v->layout < LAYOUT_LARGE) &&
                   g != NULL && c->height >= GROUPS_DETAILS;
    int below = (keys ? 3 : 0) + (details ? ABOUT_LINES + 3 : 0);
    struct canvas list = canvas_inside(c, 0, 0, c->width, c->height - below);
    int y = c->height - below + 1;

    (void)pane;
    draw_groups_rows(ui, &list);
    if (keys) {
        draw_show(ui, c, y);
        y += 3;
    }
    if (details) {
        struct canvas box =
            canvas_inside(c, 0, y + 1, c->width, ABOUT_LINES - 1);

        draw_name(c, 1, y, c->width - 2, ROLE_TITLE, rows_group_title(g));
        groups_about_draw(ui, GROUPS_ABOUT, &box);
        draw_keys(c, 1, c->height - 1, group_keys(ui));
    }
}

/* ---- Requests --------------------------------------------------------- */

static const struct column request_columns[] = {
    {"user", .look = {{2, 9}, {2, 10}}},
    {"time", .look = {{1, 13}, {1, 13}}},
    {"message", .look = {{1, COLUMNS_REST}, {1, COLUMNS_REST}}},
    {NULL},
};

static struct columns request_places(int width)
{
    struct columns k = {ROWS_REQUESTS, request_columns,
                        .look = width >= GROUPS_KEY_WIDE};

    columns_place(&k, width - 1);
    return k;
}

static void draw_request_row(struct ui *ui, struct canvas *c, int y, int table,
                             const void *row)
{
    struct columns k = request_places(c->width);

    if (tables_is_marked(tables_of(ui), table, row)) {
        canvas_put(c, 1, y, '+', ROLE_WARNING);
    }
    columns_draw_row(&k, ui, c, y, row);
}

/* "also in film-club, zine-lab". */
static char *common_text(const struct row_request *q)
{
    char *names, *text, *at;

    if (q->common == NULL) {
        return mem_strdup(_("In no other group of yours."));
    }
    names = mem_strdup("");
    for (at = q->common; *at != '\0';) {
        size_t length = strcspn(at, "\n");
        char *longer = mem_printf("%s%s%.*s", names, *names == '\0' ? "" : ", ",
                                  (int)length, at);

        free(names);
        names = longer;
        at += length + (at[length] == '\n' ? 1 : 0);
    }
    text = mem_printf(_("Also in %s."), names);
    free(names);
    return text;
}

/* Who the chosen one is; returns the lines it took. */
static int draw_asker(struct ui *ui, struct canvas *c, bool wide)
{
    const struct row_request *q = groups_state_request(ui);
    const struct row_group *g = groups_state_group(ui);
    char day[WORDING_MAX];
    char *common;
    int y = 0, x;

    if (q == NULL || g == NULL) {
        return 0;
    }
    x = 2 + draw_name(c, 2, y, 24, ROLE_TITLE, q->user);
    if (q->created > 0) {
        draw_format(c, x, y, c->width - x, ROLE_TEXT, _(", account made %s"),
                    wording_day(q->created, ui_wall(ui), day));
    }
    common = common_text(q);
    draw_cut(c, 2, ++y, c->width - 3, ROLE_TEXT, common);
    free(common);
    y++;
    if (wide && q->message != NULL && q->message[0] != '\0') {
        y += draw_wrapped(c, 2, y, c->width - 4, 0, 3, ROLE_TEXT, q->message);
    }
    if (wide) {
        char *text = mem_printf(
            ngettext("If you accept, %s can read the group's %u file and "
                     "share new ones.",
                     "If you accept, %s can read all %u files and share new "
                     "ones.",
                     version_group_files(g)),
            q->user, version_group_files(g));

        y += 1 + draw_wrapped(c, 2, y + 1, c->width - 4, 0, 2, ROLE_TEXT, text);
        free(text);
    }
    return y;
}

/* Where the parts of the requests are: a heading, the list, who the chosen
 * one is, and keys. Blank lines between them give way first. */
struct request_layout {
    int rows;  /* lines of the list */
    int about; /* first line about the chosen one; 0: none */
    bool wide; /* with all that is known */
    bool keys; /* in the last line */
};

static struct request_layout layout_of(int count, int height)
{
    int want = count < 3 ? count : 3;
    struct request_layout l = {.wide = height >= want + 9, .keys = height >= 5};
    int about = l.wide ? 5 : height >= want + 4 ? 2 : 0;
    int below = about + (l.keys ? 1 : 0);
    int gaps = (about > 0 ? 1 : 0) + (l.keys ? 1 : 0);

    l.rows = height - 1 - below - gaps;
    if (l.rows < want) {
        gaps = height - 1 - below - want > 0 ? height - 1 - below - want : 0;
        l.rows = height - 1 - below - gaps;
    }
    if (about > 0) {
        l.about = 1 + (count < l.rows ? count : l.rows) + (gaps > 0 ? 1 : 0);
    }
    return l;
}

static void draw_no_requests(struct ui *ui, struct canvas *c)
{
    const struct row_group *g = groups_state_group(ui);
    const char *text;

    if (groups_state_address(ui) != NULL) {
        char *how =
            mem_printf(_("Nobody waits to join. To ask, others paste this "
                         "address into p2ptui (Enter here copies it), and name "
                         "the group %s:"),
                       g->name);
        int y =
            draw_wrapped(c, 1, 0, c->width - 2, 0, c->height, ROLE_FRAME, how);

        free(how);
        draw_empty(ui, c, GROUPS_REQUESTS, "");
        draw_wrapped(c, 1, y, c->width - 2, 0, c->height - y, ROLE_TEXT,
                     groups_state_address(ui));
        return;
    }
    switch (groups_state_role(ui)) {
    case GROUP_OWNER:
    case GROUP_ADMIN:
        text = g->is_hidden ? _("This group is hidden: nobody can ask to "
                                "join.\n\ni invite somebody")
                            : _("Nobody waits to join.\n\nRequests appear here "
                                "automatically.");
        break;
    case GROUP_PENDING:
        text = _("You asked to join. The owner decides, and you are told.\n\n"
                 "Enter on the group shows your safety numbers\n"
                 "L takes the request back");
        break;
    case GROUP_REJECTED:
        text = _("You were refused. You may ask again after an hour.\n\n"
                 "J ask again");
        break;
    case GROUP_NONE:
        text =
            g == NULL ? "" : _("You are not in this group.\n\nJ ask to join");
        break;
    case GROUP_READER:
    case GROUP_MEMBER:
    default:
        text = _("The owner and the admins see here who wants to join.");
        break;
    }
    draw_empty(ui, c, GROUPS_REQUESTS, text);
}

/* One line a request; the chosen one says what its sender wrote below it. */
static void draw_requests_tight(struct ui *ui, struct canvas *c)
{
    struct tables *v = tables_of(ui);
    struct list *l = &v->table[GROUPS_REQUESTS].list;
    const struct row_request *chosen = groups_state_request(ui);
    int count = v->table[GROUPS_REQUESTS].count;
    bool says = chosen != NULL && chosen->message != NULL &&
                chosen->message[0] != '\0' && c->height >= 3;
    int y = 0, row;

    list_scroll(l, count, c->height - (says ? 1 : 0));
    for (row = l->top; row < count && y < c->height; row++) {
        const struct row_request *q = v->table[GROUPS_REQUESTS].rows[row];
        char day[WORDING_MAX];
        int who = c->width >= 30 ? 14 : c->width - 2;

        canvas_hit_rows(c, 0, y, c->width, 1, GROUPS_REQUESTS, row);
        draw_name(c, 1, y, who - 2, ROLE_TEXT, q->user);
        if (c->width >= 30) {
            canvas_text(c, 1 + who, y, c->width - who - 1, ROLE_TEXT,
                        wording_day(q->time, ui_wall(ui), day));
        }
        if (row == l->row) {
            tables_draw_chosen(ui, GROUPS_REQUESTS, c, y);
        }
        if (tables_is_marked(v, GROUPS_REQUESTS, q)) {
            canvas_put(c, who - 1, y, '+', ROLE_WARNING);
        }
        y++;
        if (row == l->row && says) {
            draw_cut(c, 3, y++, c->width - 3, ROLE_FRAME, q->message);
        }
    }
}

void groups_requests_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct tables *v = tables_of(ui);
    int count = v->table[GROUPS_REQUESTS].count;
    struct request_layout l = layout_of(count, c->height);
    struct columns k = request_places(c->width);
    struct canvas rows = canvas_inside(c, 0, 1, c->width, l.rows), box;

    if (count == 0) {
        draw_no_requests(ui, c);
        return;
    }
    if (v->layout < LAYOUT_NARROW) {
        draw_requests_tight(ui, c);
        return;
    }
    columns_draw_titles(&k, c, ROLE_FRAME);
    tables_draw(ui, pane, &rows, draw_request_row);
    if (l.about > 0) {
        box = canvas_inside(c, 0, l.about, c->width,
                            c->height - l.about - (l.keys ? 1 : 0));
        draw_asker(ui, &box, l.wide);
    }
    if (l.keys) {
        draw_keys(c, 2, c->height - 1,
                  l.wide
                      ? _("a Accept  x Reject  Space Mark  A Accept marked"
                          "  y Copy name")
                      : _("a Accept  x Reject  Space Mark  A Accept marked"));
    }
}

/* ---- Members ---------------------------------------------------------- */

static void draw_seen(const struct spot *s)
{
    const struct row_member *m = s->row;
    int64_t now = ui_wall(s->ui);
    char ago[WORDING_MAX];

    canvas_sign(s->c, s->x, s->y, m->online ? GLYPH_LIT : GLYPH_UNLIT,
                main_state_person_role(s->ui, m->user));
    if (s->width < GROUPS_ONLINE) {
        return;
    }
    if (!m->online && m->seen > 0 && m->seen <= now) {
        age_note(s->ui, s->c, m->seen);
        if (now - m->seen < 60) {
            draw_cut(s->c, s->x + 2, s->y, s->width - 2, ROLE_FRAME,
                     intl_in_context(NC_("last seen", "just now")));
        } else {
            draw_format(s->c, s->x + 2, s->y, s->width - 2, ROLE_FRAME,
                        _("%s ago"), wording_time_left(now - m->seen, ago));
        }
    } else {
        canvas_text(s->c, s->x + 2, s->y, s->width - 2, ROLE_FRAME,
                    m->online ? _("now") : _("no"));
    }
}

static void draw_key(const struct spot *s)
{
    if (s->look > 0) {
        draw_fingerprint(s->c, s->x, s->y, 2, 2, s->text);
    } else {
        draw_key_begin(s->c, s->x, s->y, s->text);
    }
}

/* Behind the name stands whether the numbers were compared. */
static void draw_member(const struct spot *s)
{
    const struct row_member *m = s->row;
    struct spot name = *s;
    int x = s->x + s->width - 1;

    name.width -= m->is_unchecked || m->is_compared ? 2 : 0;
    draw_who(&name);
    if (m->is_compared) {
        canvas_sign(s->c, x, s->y, GLYPH_DONE, ROLE_HAVE);
    } else if (m->is_unchecked) {
        canvas_put(s->c, x, s->y, '?', ROLE_WARNING);
    }
}

static const struct column member_columns[] = {
    {"user", .look = {{2, COLUMNS_REST}, {2, COLUMNS_REST}}, draw_member},
    {"role", .look = {{1, 8}, {1, 10}}},
    {"online", .look = {{1, 13}, {1, 14}}, draw_seen},
    {"since", .look = {{1, 12}, {1, 13}}},
    {"key", .look = {{1, 7}, {1, 12}}, draw_key, .goes = 1},
    {NULL},
};

static const struct column tight_member_columns[] = {
    {"user", .look = {{1, COLUMNS_REST}, {1, COLUMNS_REST}}, draw_member},
    {"role", .look = {{0, 0}, {1, 7}}},
    {"online", .look = {{1, 5}, {1, 12}}, draw_seen},
    {NULL},
};

/* What may be done with a member, and what it means. */
static void draw_member_keys(struct ui *ui, struct canvas *c)
{
    bool wide = c->width >= GROUPS_KEY_WIDE;
    int y = c->height - 2;

    switch (groups_state_role(ui)) {
    case GROUP_OWNER:
        draw_keys(c, 2, y,
                  wide ? _("x Remove member  R Change role"
                           "  o Hand over the group  y Copy key")
                       : _("x Remove  R Role  o Hand over  y Copy key"));
        break;
    case GROUP_ADMIN:
        draw_keys(c, 2, y,
                  wide ? _("x Remove member  R Change role  y Copy key")
                       : _("x Remove  R Role  y Copy key"));
        break;
    default:
        draw_keys(c, 2, y, _("y Copy key"));
        break;
    }
    draw_cut(c, 2, y + 1, c->width - 3, ROLE_FRAME,
             groups_state_role(ui) >= GROUP_ADMIN
                 ? _("A removed member keeps past downloads.")
                 : _("Members can read every file of the group."));
}

void groups_members_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct tables *v = tables_of(ui);
    bool tight = v->layout < LAYOUT_NARROW;
    struct columns k = {ROWS_MEMBERS,
                        tight ? tight_member_columns : member_columns,
                        .look = c->width >= (tight ? 30 : GROUPS_KEY_WIDE),
                        .least = GROUPS_MEMBER_NAME};
    bool keys = c->height >= 6;
    struct canvas rows =
        canvas_inside(c, 0, 1, c->width, c->height - 1 - (keys ? 3 : 0));

    if (v->table[GROUPS_MEMBERS].count == 0) {
        draw_empty(ui, c, GROUPS_MEMBERS,
                   groups_state_role(ui) < GROUP_READER
                       ? _("Only members see who is in a group.")
                       : _("Asking who is in the group..."));
        return;
    }
    columns_place(&k, c->width);
    if (tight) {
        columns_draw(&k, ui, pane, c);
        return;
    }
    columns_draw_titles(&k, c, ROLE_FRAME);
    columns_draw(&k, ui, pane, &rows);
    if (keys) {
        draw_member_keys(ui, c);
    }
}

/* ---- History ---------------------------------------------------------- */

void groups_history_draw(struct ui *ui, int pane, struct canvas *c)
{
    if (tables_of(ui)->table[pane].count == 0) {
        draw_empty(ui, c, pane,
                   _("Nothing has happened here since the start."));
        return;
    }
    tables_draw(ui, pane, c, notice_draw_row);
}
