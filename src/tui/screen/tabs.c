/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/tabs.h"

#include <stdlib.h>
#include <sys/param.h>

#include "tui/terminal/phrase.h"
#include "tui/ui/main_state.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/panes.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "util/intl.h"

enum {
    TABS = VIEW_SETTINGS + 1,
    TABS_SPACED = TABS + 1, /* all are named, and two blanks apart */
    TABS_NAMED_FROM = 80,   /* columns from which the corner gives way first */
    TABS_USER_LEAST = 4,    /* columns of a name that is cut */
    TABS_HOST_FROM = 100,   /* columns from which the tracker is named */
};

static const char *const names[TABS] = {N_("Home"),   N_("Transfers"),
                                        N_("Groups"), N_("Trackers"),
                                        N_("Log"),    N_("Settings")};

/* The tab with the highest rank loses its name first. */
static const int rank[TABS] = {0, 1, 2, 5, 4, 3};

static bool is_in_use(const struct ui *ui, int tab)
{
    return tab ==
           (int)(ui->view_id == VIEW_DETAIL ? ui->view_before : ui->view_id);
}

/* What goes on there, or waits. */
static void add_mark(const struct ui *ui, int tab, struct phrase *p)
{
    unsigned in = 0, out = 0;

    if (tab == VIEW_TRANSFERS) {
        model_moving(&ui->model, &in, &out);
    }
    if (in + out > 0) {
        enum theme_role role = is_in_use(ui, tab) ? ROLE_TITLE
                               : in > 0           ? ROLE_HAVE
                                                  : ROLE_OUT;

        phrase_add(p, role, " ");
        phrase_sign(p, role, in > 0 ? GLYPH_DOWN : GLYPH_UP);
        phrase_add(p, role, "%u", in > 0 ? in : out);
    } else if (tab == VIEW_GROUPS && model_asking(&ui->model) > 0) {
        phrase_add(p, is_in_use(ui, tab) ? ROLE_TITLE : ROLE_WARNING, " ?%u",
                   model_asking(&ui->model));
    }
}

/* Only so many tabs are `named`; the others show their key. Returns its
 * columns. */
static int draw_tab(const struct ui *ui, struct canvas *c, int x, int tab,
                    int named)
{
    bool here = is_in_use(ui, tab), brackets = here && c->frameless;
    struct phrase p = {0};

    phrase_add(&p, here ? ROLE_TITLE : ROLE_FRAME, "%c%d", brackets ? '[' : ' ',
               tab + 1);
    if (here || rank[tab] < named) {
        phrase_add(&p, here ? ROLE_TITLE : ROLE_TEXT, " %s", _(names[tab]));
    }
    add_mark(ui, tab, &p);
    if (here || named == TABS_SPACED || tab == TABS - 1) {
        phrase_add(&p, here ? ROLE_TITLE : ROLE_TEXT, brackets ? "]" : " ");
    }
    phrase_draw(&p, c, x, 0, p.width);
    canvas_ground(c, x, 0, here ? p.width : 0, ROLE_TAB);
    canvas_hit(c, x, 0, p.width, 1, HIT_TAB, '1' + tab, HIT_NO_ROW);
    return p.width;
}

static int draw_tabs(const struct ui *ui, struct canvas *c, int named)
{
    int x = 4 + canvas_text(c, 3, 0, c->width, ROLE_TEXT, _("Menu"));

    canvas_put(c, 1, 0, 'm', ROLE_FRAME);
    canvas_hit(c, 0, 0, x, 1, HIT_TAB, 'm', HIT_NO_ROW);
    for (int tab = 0; tab < TABS; tab++) {
        x += draw_tab(ui, c, x, tab, named);
    }
    return x;
}

/* The user, and `in_full` the tracker of the chosen group. */
static void say_who(const struct ui *ui, bool in_full, struct phrase *p)
{
    const char *user = model_user(&ui->model);
    const struct row_group *g = main_state_group(ui);
    char *host;

    if (ui->setup->is_demo) {
        phrase_add(p, ROLE_WARNING, "%s", _("DEMO"));
        return;
    }
    phrase_add(p, ROLE_TEXT, "%s",
               user != NULL ? user
                            : intl_in_context(NC_("session", "not logged in")));
    host = newcomer_tracker_label(g != NULL && g->tracker != NULL
                                      ? g->tracker
                                      : ui->model.session->session.tracker);
    if (in_full && host[0] != '\0') {
        phrase_add(p, ROLE_FRAME, " @ ");
        phrase_add(p, ROLE_TEXT, "%s", host);
    }
    free(host);
}

/* The two parts of the right corner. Returns its columns, with blanks. */
static int make_corner(const struct ui *ui, bool in_full, struct phrase *who,
                       struct phrase *lamp)
{
    const struct event *e = ui->model.session;

    *who = *lamp = (struct phrase){0};
    if (model_is_all_paused(&ui->model)) {
        phrase_sign(lamp, ROLE_WARNING, GLYPH_PAUSED);
        phrase_add(lamp, ROLE_WARNING, " %s",
                   in_full ? _("All paused; P resumes") : _("paused"));
    } else if (e != NULL && e->session.tracker != NULL) {
        say_who(ui, in_full, who);
        panes_lamp(ui, in_full, lamp);
    } else if (e != NULL) {
        phrase_add(lamp, ROLE_FRAME, "%s", _("no tracker"));
    }
    return who->width + lamp->width + 2;
}

void tabs_draw(const struct ui *ui, struct canvas *c)
{
    struct canvas unseen = canvas_inside(c, 0, 0, c->width, 0);
    struct phrase who, lamp;
    int named = TABS_SPACED, room, x;
    int corner = make_corner(ui, true, &who, &lamp);

    if (c->width < TABS_HOST_FROM ||
        draw_tabs(ui, &unseen, named) + corner > c->width) {
        corner = make_corner(ui, false, &who, &lamp);
    }
    while (named > 0 && draw_tabs(ui, &unseen, named) + corner > c->width) {
        named--;
        if (c->width >= TABS_NAMED_FROM && !model_is_all_paused(&ui->model)) {
            corner = TABS_USER_LEAST + 3;
        }
    }
    room = c->width - draw_tabs(ui, c, named) - 1;
    if (lamp.width > room && lamp.count > 1) {
        lamp.count = lamp.width = 1; /* its sign alone */
    }
    x = c->width - 1 - MIN(lamp.width, room);
    room -= phrase_draw(&lamp, c, x, 0, room) + 1;
    if (room >= who.width ||
        (room >= TABS_USER_LEAST && model_is_logged_in(&ui->model))) {
        phrase_draw(&who, c, x - 1 - MIN(who.width, room), 0, room);
    }
}
