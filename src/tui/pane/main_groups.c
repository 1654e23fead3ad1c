/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/main.h"

#include <stdio.h>
#include <stdlib.h>

#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/age.h"
#include "tui/ui/main_state.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/text.h"
#include "util/units.h"

enum {
    GROUPS_WORDS = 21,   /* columns from which marks are words */
    GROUPS_WELCOME = 70, /* of the page for who is in no group, */
    GROUPS_WELCOME_ROWS = 10,
    GROUPS_EXPLAINED = 32, /* and where its explanations begin */
};

/* A name from `x` on, and `right` at the end of the row. */
static void draw_line(struct canvas *c, int x, int y, enum theme_role role,
                      const char *name, const struct phrase *right)
{
    int end = c->width - 1 - right->width;

    draw_cut(c, x, y, end - x + (right->width > 0 ? -1 : 1), role, name);
    phrase_draw(right, c, end, y, right->width);
}

/* ---- Groups ------------------------------------------------------------- */

/* The most urgent thing about a group; nothing when all is well. */
static void say_mark(const struct model *m, const struct row_group *g,
                     bool words, struct phrase *p)
{
    char text[WORDING_MAX];

    if (g->has_two_histories || g->is_damaged) {
        phrase_add(p, ROLE_ERROR, "!");
    } else if (g->role == GROUP_PENDING && !words) {
        phrase_sign(p, ROLE_FRAME, GLYPH_UNLIT); /* dots would mean a cut */
    } else if (g->is_away && (!words || model_offline_host(m) != NULL)) {
        phrase_sign(p, ROLE_WARNING, GLYPH_UNLIT);
    } else if (g->is_away || g->role < GROUP_READER) {
        enum theme_role role =
            rowtext_relation(m, g, false, text, sizeof(text));

        phrase_add(p, g->role == GROUP_PENDING ? ROLE_FRAME : role, "%s", text);
    } else if (g->requests > 0) {
        phrase_add(p, ROLE_WARNING,
                   words ? ngettext("%u request", "%u requests", g->requests)
                         : "?%u",
                   g->requests);
    } else if (g->news > 0) {
        phrase_add(p, ROLE_WARNING,
                   words ? ngettext("%u new", "%u new", g->news) : "%u",
                   g->news);
    } else if (g->is_followed && words) { /* a bare arrow means a download */
        phrase_sign(p, ROLE_FRAME, GLYPH_DOWN);
        phrase_add(p, ROLE_FRAME, " %s", _("auto"));
    }
}

static void draw_group(struct ui *ui, struct canvas *c, int y, int pane,
                       const void *row)
{
    const struct row_group *g = row;
    bool is_out =
        g->role < GROUP_READER && tables_chosen(tables_of(ui), pane) != g;
    struct phrase mark = {0};

    say_mark(&ui->model, g, c->width >= GROUPS_WORDS, &mark);
    /* The groups below have their own counts, so the name comes first. */
    if (g == &ui->main->news.row &&
        cell_width(_("What is new")) + mark.width > c->width - 3) {
        mark = (struct phrase){0};
    }
    draw_line(c, 1, y, is_out ? ROLE_FRAME : ROLE_TEXT,
              g == &ui->main->news.row ? _("What is new") : rows_group_title(g),
              &mark);
}

void main_groups_draw(struct ui *ui, int pane, struct canvas *c)
{
    tables_draw(ui, pane, c, draw_group);
}

/* ---- Without a group ---------------------------------------------------- */

enum { WAYS = 3 };

struct first_step {
    int key;
    const char *what, *more;
};

static const struct first_step *way_at(const struct ui *ui, int n)
{
    static const struct first_step login = {KEY_RETURN, N_("Log in"),
                                            N_("or create an account")};
    static const struct first_step invited = {'i', N_("I have an invitation"),
                                              N_("paste it, and you are in")};
    static const struct first_step ask = {'J', N_("Ask to join a group"),
                                          N_("see which groups there are")};
    static const struct first_step start = {'c', N_("Start a group of my own"),
                                            N_("then invite others")};
    static const struct first_step *const ways[][WAYS] = {
        {&login, &invited, &start}, {&invited, &ask, &start}};

    return ways[model_is_logged_in(&ui->model)][n];
}

bool main_groups_is_welcome(const struct ui *ui)
{
    return ui->view_id == VIEW_MAIN &&
           ui->main->t.table[MAIN_GROUPS].count == 0;
}

int main_groups_welcome_key(struct ui *ui, int key)
{
    int *way = &ui->main->way;

    if (!main_groups_is_welcome(ui)) {
        return key;
    }
    if (key == KEY_ARROW_UP || key == KEY_ARROW_DOWN) {
        *way = (*way + (key == KEY_ARROW_UP ? WAYS - 1 : 1)) % WAYS;
    } else if (key == KEY_RETURN) {
        key = way_at(ui, *way)->key;
        *way = 0;
    }
    return key;
}

static void draw_ways(struct ui *ui, struct canvas *c, int y, int step)
{
    bool explains = c->width >= GROUPS_WELCOME;

    for (int i = 0; i < WAYS; i++) {
        const struct first_step *w = way_at(ui, i);

        if (w->key != KEY_RETURN) {
            canvas_put(c, 1, y, (uint32_t)w->key, ROLE_WARNING);
        }
        draw_cut(c, 4, y, c->width - 4, ROLE_TEXT, _(w->what));
        draw_cut(c, GROUPS_EXPLAINED, y,
                 explains ? c->width - GROUPS_EXPLAINED : 0, ROLE_FRAME,
                 _(w->more));
        if (i == ui->main->way) {
            canvas_ground(c, 0, y, GROUPS_WELCOME - 6, ROLE_ROW);
            canvas_sign(c, 0, y, GLYPH_CHOSEN, ROLE_ACCENT);
            canvas_cursor(c, 0, y, false);
        }
        if (w->key != KEY_RETURN || i == ui->main->way) {
            canvas_hit_key(c, 0, y, c->width, w->key);
        }
        y += step;
    }
    if (explains && ui->setup->download_dir != NULL) {
        char *path = wording_path(ui->setup->download_dir);

        canvas_text(c, 0, y + 1, GROUPS_EXPLAINED, ROLE_FRAME,
                    _("Where do downloads go?"));
        draw_name(c, GROUPS_EXPLAINED, y + 1, c->width - GROUPS_EXPLAINED,
                  ROLE_TEXT, path);
        free(path);
    }
}

/* After a removal, or the end of the group, the engine's notice of it. */
static const char *why_no_group(const struct model *m)
{
    const struct model_notice *n = model_notice(m, 0);

    for (size_t i = 1; n != NULL && (n->group == NULL || n->name != NULL);
         i++) {
        n = model_notice(m, i);
    }
    return n != NULL && n->level == NOTICE_WARNING
               ? n->text
               : _("You are in no group yet.");
}

void main_groups_welcome(struct ui *ui, struct canvas *c)
{
    int x = c->width > GROUPS_WELCOME ? (c->width - GROUPS_WELCOME) / 2 + 3 : 1;
    int spare = c->height - GROUPS_WELCOME_ROWS,
        y = spare > 0 ? 2 + spare / 3 : 2;
    struct canvas page = canvas_inside(c, x, y, c->width - x, c->height - y);
    const char *text = NULL;

    canvas_cursor(&page, 0, 0, false);
    if (!model_is_logged_in(&ui->model)) {
        text = _("Not logged in.");
        if (ui->model.session != NULL) {
            draw_ways(ui, &page, 2, spare >= 0 ? 2 : 1);
        }
    } else if (!model_is_connected(&ui->model)) {
        text = _("Your groups appear when a tracker answers.");
    } else if (ui->model.tables[ROWS_GROUPS] != NULL) {
        draw_cut(&page, 0, 0, page.width, ROLE_TITLE, why_no_group(&ui->model));
        draw_ways(ui, &page, 2, spare >= 0 ? 2 : 1);
    }
    if (ui->model.session != NULL) {
        draw_wrapped(&page, 0, 0, page.width, 0, page.height, ROLE_TEXT, text);
    }
}

/* ---- People ------------------------------------------------------------- */

const void *main_people_row(const struct ui *ui, size_t n)
{
    const char *group = main_state_group_name(ui);
    const struct rows *r = model_rows_of(&ui->model, ROWS_MEMBERS, group, NULL);

    return group != NULL && n < r->count ? &r->members[n] : NULL;
}

/* Without a tracker, only what moves tells it. */
static bool is_online(const struct row_member *m)
{
    return m->online || m->rate_down > 0 || m->rate_up > 0;
}

/* Who is online, then who was last. */
int main_people_compare(const void *left, const void *right, int column)
{
    const struct row_member *a = left, *b = right;

    (void)column;
    if (is_online(a) != is_online(b)) {
        return is_online(a) ? -1 : 1;
    }
    if (!is_online(a) && a->seen != b->seen) {
        return a->seen > b->seen ? -1 : 1;
    }
    return list_compare_names(a->user, b->user);
}

void main_people_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct table *people = &ui->main->t.table[pane];
    const struct row_group *g =
        model_group(&ui->model, main_state_group_name(ui));
    unsigned online = 0;

    if (g != NULL && g->is_away) {
        return; /* nobody has counted */
    }

    for (int i = 0; i < people->count; i++) {
        online += is_online(people->rows[i]);
    }
    snprintf(t->right, sizeof(t->right),
             ui->main->t.wide ? _("%u online") : "%u", online);
}

static void draw_person(struct ui *ui, struct canvas *c, int y,
                        const struct row_member *m)
{
    const char *name =
        text_equal(m->user, model_user(&ui->model)) ? _("you") : m->user;
    const struct participant *peer = people_find(&ui->main->people, m->user);
    bool up = m->rate_up > m->rate_down;
    struct phrase label = {0}, p = {0};
    char text[WORDING_MAX];

    phrase_add(&label, is_online(m) ? ROLE_TEXT : ROLE_FRAME, "%s",
               name != NULL ? name : "");
    /* The rates of the shown transfer stand among its peers. */
    if ((up || m->rate_down > 0) && (peer == NULL || !peer->is_connected)) {
        phrase_sign(&p, up ? ROLE_OUT : ROLE_HAVE, up ? GLYPH_UP : GLYPH_DOWN);
        phrase_add(&p, up ? ROLE_OUT : ROLE_HAVE, "%5s",
                   units_short(up ? m->rate_up : m->rate_down, text));
    } else if (!m->online && m->seen > 0) {
        age_note(ui, c, m->seen);
        phrase_add(&p, ROLE_FRAME, "%s",
                   ui_wall(ui) - m->seen < 60
                       ? _("offline")
                       : wording_age(m->seen, ui_wall(ui), text));
    } else if (m->role >= GROUP_ADMIN) {
        phrase_add(&p, ROLE_FRAME, "%s", rowtext_role(m->role));
    }
    if (label.width + p.width + 5 > c->width) {
        p = (struct phrase){0};
    }
    canvas_sign(c, 1, y, is_online(m) ? GLYPH_LIT : GLYPH_UNLIT,
                main_state_person_role(ui, m->user));
    phrase_draw(&label, c, 3, y, c->width - 3);
    phrase_draw(&p, c, c->width - 1 - p.width, y, p.width);
}

void main_people_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct table *t = &ui->main->t.table[pane];
    int shown = t->count > c->height ? c->height - 1 : t->count;

    for (int y = 0; y < shown; y++) {
        draw_person(ui, c, y, t->rows[y]);
    }
    if (shown < t->count) {
        draw_format(c, 3, shown, c->width - 3, ROLE_FRAME, _("and %d more"),
                    t->count - shown);
    }
}
