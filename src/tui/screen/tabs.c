/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/tabs.h"

#include <string.h>

#include "tui/terminal/phrase.h"
#include "tui/ui/panes.h"
#include "tui/ui/ui.h"
#include "util/intl.h"

enum {
    TABS = VIEW_SETTINGS + 1,
    TABS_SPACED = TABS + 1, /* all are named, and two blanks apart */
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
    canvas_hit_key(c, x, 0, p.width, '1' + tab);
    return p.width;
}

static int draw_tabs(const struct ui *ui, struct canvas *c, int named)
{
    int x = 4 + canvas_text(c, 3, 0, c->width, ROLE_TEXT, _("Menu"));

    canvas_put(c, 1, 0, 'm', ROLE_FRAME);
    canvas_hit_key(c, 0, 0, x, 'm');
    for (int tab = 0; tab < TABS; tab++) {
        x += draw_tab(ui, c, x, tab, named);
    }
    return x;
}

static bool is_loopback(const char *address)
{
    return strncmp(address, "localhost:", 10) == 0 ||
           strncmp(address, "[::1]:", 6) == 0 ||
           (strncmp(address, "127.", 4) == 0 &&
            address[strspn(address, "0123456789.")] == ':');
}

static void say_who(const struct ui *ui, bool in_full, struct phrase *p)
{
    const struct event *e = ui->model.session;
    const char *user = model_user(&ui->model), *port;

    if (e == NULL || e->session.tracker == NULL) {
        phrase_add(p, ROLE_FRAME, "%s", e == NULL ? "" : _("no tracker"));
        return;
    }
    phrase_add(p, ROLE_TEXT, "%s ",
               user != NULL ? user
                            : intl_in_context(NC_("session", "not logged in")));
    port = strrchr(e->session.tracker, ':');
    if (in_full && port != NULL) {
        phrase_add(p, ROLE_FRAME, "@ ");
        if (is_loopback(e->session.tracker)) {
            phrase_add(p, ROLE_TEXT, "%s ", _("this computer"));
        } else {
            phrase_add(p, ROLE_TEXT, "%.*s ", (int)(port - e->session.tracker),
                       e->session.tracker);
        }
    }
    panes_lamp(ui, in_full, p);
}

void tabs_draw(const struct ui *ui, struct canvas *c)
{
    struct canvas unseen = canvas_inside(c, 0, 0, c->width, 0);
    struct phrase who = {0};
    int named = TABS_SPACED, end;

    say_who(ui, true, &who);
    if (c->width < TABS_HOST_FROM ||
        draw_tabs(ui, &unseen, named) + who.width >= c->width) {
        who = (struct phrase){0};
        say_who(ui, false, &who);
    }
    while (named > 0 && draw_tabs(ui, &unseen, named) + who.width >= c->width) {
        named--;
    }
    end = draw_tabs(ui, c, named);
    end = end + who.width < c->width ? c->width - who.width - 1 : end;
    phrase_draw(&who, c, end, 0, c->width - end);
}
