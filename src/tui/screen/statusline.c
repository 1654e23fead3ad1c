/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/statusline.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/command/action.h"
#include "tui/command/perform.h"
#include "tui/pane/cluster_words.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/notice.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

enum {
    STATUS_WIDE = 110, /* columns from which rates are written out */
    STATUS_TIGHT = 60, /* columns below which blanks are saved */
    STATUS_MICRO = 40,
};

/* The order of the line of keys. */
enum { BAR_OWN, BAR_LIKE, BAR_TAKES_AWAY, BAR_MOVING, BAR_REST, BAR_ORDERS };

static int draw_level(struct canvas *c, int x, int y, enum notice_level level)
{
    notice_draw_sign(c, x, y, level);
    return 2;
}

/* The total rates as they stand at the right. */
struct rates {
    char down[UNITS_TEXT], up[UNITS_TEXT], disk[96];
    int width; /* 0: not known yet */
};

static void make_rates(const struct event *e, int columns, struct rates *r)
{
    bool wide = columns >= STATUS_WIDE;
    char size[UNITS_TEXT];

    memset(r, 0, sizeof(*r));
    if (e == NULL) {
        return;
    }
    if (wide) {
        units_rate(e->rate_down, r->down);
        units_rate(e->rate_up, r->up);
        if (e->disk_free > 0) {
            snprintf(r->disk, sizeof(r->disk), _("   disk %s free"),
                     units_size(e->disk_free, size));
        }
    } else {
        units_short(e->rate_down, r->down);
        units_short(e->rate_up, r->up);
    }
    r->width = (int)(strlen(r->down) + strlen(r->up)) +
               (columns < STATUS_TIGHT ? 3 : 6) + (wide ? 1 : 0) +
               cell_width(r->disk);
}

static void draw_rates(const struct rates *r, struct canvas *c, int y)
{
    bool tight = c->width < STATUS_TIGHT;
    int x = c->width - r->width;

    if (r->width == 0) {
        return;
    }
    canvas_sign(c, x, y, GLYPH_DOWN, ROLE_TEXT);
    x += tight ? 1 : 2;
    x += canvas_text(c, x, y, 16, ROLE_TEXT, r->down);
    x += tight ? 1 : c->width >= STATUS_WIDE ? 3 : 2;
    canvas_sign(c, x, y, GLYPH_UP, ROLE_TEXT);
    x += tight ? 1 : 2;
    x += canvas_text(c, x, y, 16, ROLE_TEXT, r->up);
    canvas_text(c, x, y, 40, ROLE_TEXT, r->disk);
}

static void draw_toast(const struct ui *ui, struct canvas *c, int y, int room)
{
    const struct toast *t = &ui->toast;
    bool tight = c->width < STATUS_TIGHT;
    char clock[WORDING_MAX], more[32] = "";
    int x = tight ? 0 : 1, left;

    x += draw_level(c, x, y, t->level);
    if (!tight && c->width < STATUS_WIDE) {
        x += canvas_text(c, x, y, wording_clock_width(false), ROLE_FRAME,
                         wording_clock(t->time, false, clock));
        x++;
    }
    if (t->missed > 0) {
        snprintf(more, sizeof(more), _("  (+%u more)"), t->missed);
    }
    left = room - x - cell_width(more);
    x += draw_cut(c, x, y, left, ROLE_TEXT, t->text);
    canvas_text(c, x, y, room - x, ROLE_FRAME, more);
}

/* A small screen has room for the trackers or for a notice. */
static void draw_micro(const struct ui *ui, struct canvas *c, int y)
{
    const struct event *rates = ui->model.rates, *s = ui->model.session;
    char down[UNITS_TEXT], up[UNITS_TEXT];
    int x = 0;

    if (ui->toast.text != NULL) {
        draw_toast(ui, c, y, c->width);
        return;
    }
    if (rates != NULL) {
        canvas_sign(c, 0, y, GLYPH_DOWN, ROLE_TEXT);
        x = 1 + canvas_text(c, 1, y, 8, ROLE_TEXT,
                            units_short(rates->rate_down, down));
        canvas_sign(c, x + 1, y, GLYPH_UP, ROLE_TEXT);
        x += 2 + canvas_text(c, x + 2, y, 8, ROLE_TEXT,
                             units_short(rates->rate_up, up));
    }
    if (s != NULL) {
        draw_format(c, x + 2, y, c->width - x - 2, ROLE_TEXT, _("%u/%u up"),
                    s->session.trackers_up, s->session.trackers_total);
    }
}

/* What is wrong with the session, and what is done about it. For free(). */
static char *trouble_text(const struct event *s)
{
    char sentence[WORDING_SENTENCE];

    return s->session.trackers_up == 0
               ? mem_printf(_("No tracker; trying again by itself. %s"),
                            s->session.problem)
               : mem_strdup(wording_sentence(s->session.problem, sentence,
                                             sizeof(sentence)));
}

/* On a narrow screen a sentence is worth more than the rates, which the rows of
 * the list show too. */
static int room_for(const char *text, struct canvas *c, const struct rates *r)
{
    int room = c->width - r->width - (r->width > 0 ? 1 : 0);

    return c->width < STATUS_TIGHT && 2 + cell_width(text) > room ? c->width
                                                                  : room;
}

/* A newcomer would think that something is broken. */
static bool first_file_waits(const struct ui *ui, char *out, size_t size)
{
    const struct row_file *f =
        model_file(&ui->model, ui->group, ui->first_file);
    const struct row_transfer *t =
        model_transfer(&ui->model, ui->group, ui->first_file);
    const struct row_group *g = model_group(&ui->model, ui->group);

    if (g == NULL || f == NULL || t == NULL || t->state != TRANSFER_WAITING ||
        f->seeders > 0 || f->publisher == NULL) {
        return false;
    }
    /* Nobody knows which of the absent have loaded it. */
    snprintf(out, size,
             g->members > 2
                 ? _("The file loads as soon as %s or anybody with a copy is "
                     "online.")
                 : _("The file loads by itself as soon as %s is online."),
             f->publisher);
    return true;
}

bool statusline_takes_enter(const struct ui *ui)
{
    const struct event *s = ui->model.session;

    return model_concern(&ui->model) == CONCERN_FRIEND &&
           ui->toast.text == NULL && s != NULL && s->session.problem == NULL &&
           model_parted_group(&ui->model, ui->group) == NULL &&
           (tables_contexts(ui) & ACTION_IN_FILES) != 0;
}

static void friend_came(const struct ui *ui, int room, char *out, size_t size)
{
    const struct event *told = ui->model.concerns[CONCERN_FRIEND];
    const char *key =
        statusline_takes_enter(ui) ? _("Enter Look") : _("! Look");

    snprintf(out, size, "%s  %s", told->text, key);
    if (cell_width(out) > room) {
        snprintf(out, size, _("%s is in.  %s"), told->user, key);
    }
}

static bool group_is_away(const struct ui *ui, char *out, size_t size)
{
    const struct row_group *g = model_group(&ui->model, ui->group);

    if (g == NULL || !g->is_away || g->tracker == NULL ||
        ui->model.session == NULL || !ui->model.session->session.connected) {
        return false;
    }
    if (strchr(g->tracker, ':') != NULL) {
        snprintf(out, size, _("%s cannot be changed now: %s is away"), g->name,
                 g->tracker);
    } else { /* No address leads to it any more. */
        snprintf(out, size,
                 g->role >= GROUP_ADMIN
                     ? _("%s has lost its tracker; move it in the menu Group")
                     : _("%s has lost its tracker; ask for a new invitation"),
                 g->name);
    }
    return true;
}

/* What stands there until it is dealt with; false when nothing does. */
static bool reminds(const struct ui *ui, int room, char *out, size_t size)
{
    const struct row_group *g = model_parted_group(&ui->model, ui->group);
    enum concern which = model_concern(&ui->model);
    const struct action *w = action_for_key("w", tables_contexts(ui));

    if (g != NULL) {
        snprintf(out, size, _("%s has two histories; K says what to do"),
                 g->name);
    } else if (which == CONCERN_TRACKER) {
        snprintf(out, size, "%s",
                 _("Not the tracker you know; ! says what to do"));
    } else if (which == CONCERN_INVITES) {
        snprintf(out, size, "%s  %s", ui->model.concerns[which]->text,
                 _("! Look"));
    } else if (which == CONCERN_FRIEND) {
        friend_came(ui, room, out, size);
    } else if (group_is_away(ui, out, size) ||
               (ui->first_file != NULL && first_file_waits(ui, out, size))) {
        return true;
    } else if (model_has_note(&ui->model) && w->kind == COMMAND_NOTE) {
        snprintf(out, size, "%s", _("Write down your password: w"));
    } else if (which == CONCERN_OWNER) {
        snprintf(out, size, _("You are the only owner of %s.  ! Look"),
                 ui->model.concerns[which]->group);
    } else {
        return false;
    }
    return true;
}

static int draw_sentence(const struct ui *ui, struct canvas *c, int y,
                         const struct rates *r)
{
    const struct event *s = ui->model.session;
    enum notice_level level = NOTICE_INFO;
    char said[WORDING_SENTENCE];
    int x = c->width < STATUS_TIGHT ? 0 : 1, room = 0;

    if (ui->wants_quit) {
        const char *text =
            _("Stopping: leaving the swarms, writing what is loaded");

        room = room_for(text, c, r);
        draw_cut(c, x, y, room - x, ROLE_TITLE, text);
    } else if (ui->toast.text != NULL) {
        room = room_for(ui->toast.text, c, r);
        draw_toast(ui, c, y, room);
    } else if (s != NULL && s->session.problem != NULL &&
               model_concern(&ui->model) != CONCERN_TRACKER) {
        char *text = trouble_text(s);

        room = room_for(text, c, r);
        x += draw_level(c, x, y, NOTICE_WARNING);
        draw_cut(c, x, y, room - x, ROLE_TEXT, text);
        free(text);
    } else if (ui_dialog(ui) == NULL &&
               reminds(ui, c->width - r->width - 4, said, sizeof(said))) {
        room = room_for(said, c, r);
        x += draw_level(c, x, y, NOTICE_WARNING);
        draw_cut(c, x, y, room - x, ROLE_WARNING, said);
    } else if (ui->view->says != NULL &&
               ui->view->says(ui, &level, said, sizeof(said))) {
        room = room_for(said, c, r);
        x += draw_level(c, x, y, level);
        draw_cut(c, x, y, room - x, ROLE_TEXT, said);
    }
    return room;
}

void statusline_draw(const struct ui *ui, struct canvas *c, int y)
{
    struct rates rates;

    if (c->width < STATUS_MICRO) {
        draw_micro(ui, c, y);
        return;
    }
    make_rates(ui->model.rates, c->width, &rates);
    if (draw_sentence(ui, c, y, &rates) < c->width) {
        draw_rates(&rates, c, y);
    }
}

void statusline_say(struct canvas *c, int y, enum notice_level level,
                    const char *text)
{
    int x = c->width < STATUS_TIGHT ? 0 : 1;

    x += draw_level(c, x, y, level);
    draw_cut(c, x, y, c->width - x, ROLE_TEXT, text);
}

bool statusline_problem(struct canvas *c, int y, const char *text)
{
    int x = c->width < STATUS_TIGHT ? 0 : 1;

    x += draw_level(c, x, y, NOTICE_ERROR);
    return draw_wrapped(c, x, y, c->width - x, 0, 2, ROLE_TEXT, text) > 1;
}

/* A sentence from column 1 to `end`, in two lines if it must be; true: it is.
 */
static bool draw_in_two(struct canvas *c, int y, int end, enum theme_role role,
                        const char *text)
{
    if (cell_width(text) <= end - 2) {
        canvas_text(c, 1, y, end - 2, role, text);
        return false;
    }
    draw_wrapped(c, 1, y, end - 2, 0, 2, role, text);
    return true;
}

bool statusline_entry(struct canvas *c, int y, const struct action *a,
                      const char *why_not)
{
    char help[WORDING_SENTENCE];
    char *text;
    int end = c->width;
    bool two;

    if (a == NULL) {
        return false;
    }
    if (why_not != NULL) {
        text = mem_printf(_("Not now: %s"), why_not);
        two = draw_in_two(c, y, end, ROLE_WARNING, text);
        free(text);
        return two;
    }
    if (a->command != NULL) {
        text = mem_printf(":%s", a->command);
        end -= cell_width(text) + 1;
        if (end > STATUS_MICRO) {
            draw_right(c, c->width, y, c->width - end, ROLE_KEY, text);
        } else {
            end = c->width;
        }
        free(text);
    }
    return draw_in_two(c, y, end, ROLE_TEXT,
                       wording_sentence(_(a->help), help, sizeof(help)));
}

/* "key What" at `x`; returns the column behind it, or `x` when it does not
 * end before `end`. */
static int draw_key(struct canvas *c, int x, int y, int end, const char *key,
                    const char *what)
{
    char shown[KEY_SHOWN_MAX];
    int width = cell_width(what) + 1;
    int used;

    key_shown(key, shown, sizeof(shown));
    width += cell_width(shown);

    if (x + width > end) {
        return x;
    }
    used = canvas_text(c, x, y, end - x, ROLE_KEY, shown);
    canvas_text(c, x + used + 1, y, end - x, ROLE_TEXT, what);
    canvas_hit_key(c, x, y, width, key_from_name(key, strlen(key)));
    return x + width + 2;
}

/* Does its key mean something else here? */
static bool is_hidden(const struct action *a, unsigned contexts)
{
    char key[16];

    if (a->contexts != ACTION_ANYWHERE) {
        return false;
    }
    snprintf(key, sizeof(key), "%.*s", (int)strcspn(a->key, " "), a->key);
    return action_for_key(key, contexts) != a;
}

static bool is_in_bar(const struct action *a, unsigned contexts)
{
    if (a->bar == NULL || a->key == NULL) {
        return false;
    }
    if ((contexts & (ACTION_IN_PIECES | ACTION_IN_PEERS)) != 0) {
        contexts |= ACTION_IN_FILES;
    }
    return (a->contexts & contexts) != 0 && !is_hidden(a, contexts);
}

/* What belongs to this pane comes first, then what is like it, then what of
 * the pane takes something away, then moving about, then the rest. */
static int order_in_bar(const struct action *a, unsigned contexts)
{
    unsigned of_group =
        ACTION_IN_GROUPS | ACTION_IN_REQUESTS | ACTION_IN_MEMBERS;
    enum action_menu like =
        (contexts & of_group) != 0             ? ACTION_MENU_GROUP
        : (contexts & ACTION_IN_TRACKERS) != 0 ? ACTION_MENU_CLUSTER
        : (contexts & ACTION_IN_SETTINGS) != 0 ? ACTION_MENU_VIEW
                                               : ACTION_MENU_FILE;

    if (a->contexts != ACTION_ANYWHERE) {
        return a->takes_away ? BAR_TAKES_AWAY : BAR_OWN;
    }
    if (a->menu == like) {
        return BAR_LIKE;
    }
    return a->menu == ACTION_MENU_VIEW ? BAR_MOVING : BAR_REST;
}

static bool is_wanted(const struct ui *ui, const struct action *a, int order)
{
    unsigned here = tables_contexts(ui);

    return is_in_bar(a, here) && order_in_bar(a, here) == order &&
           perform_why_not(ui, a) == NULL;
}

/* One of the words of `keys`: the first, or that of a function key. */
static void pick_key(const char *keys, bool fkeys, char *out, size_t size)
{
    const char *word = fkeys ? strstr(keys, " F") : NULL;

    word = word != NULL && word[2] >= '1' && word[2] <= '9' ? word + 1 : keys;
    snprintf(out, size, "%.*s", (int)strcspn(word, " "), word);
}

static int draw_actions(struct canvas *c, int x, int y, int end,
                        const struct ui *ui, bool fkeys)
{
    int order;
    size_t i;

    for (order = 0; order < BAR_ORDERS; order++) {
        for (i = 0; i < action_count(); i++) {
            const struct action *a = action_at(i);
            char key[16];

            if (!is_wanted(ui, a, order)) {
                continue;
            }
            pick_key(a->key, fkeys, key, sizeof(key));
            x = draw_key(c, x, y, end, key, _(perform_meaning(ui, a)->bar));
        }
    }
    return x;
}

void statusline_keys(const struct ui *ui, struct canvas *c, int y, bool fkeys)
{
    bool tight = c->width < STATUS_TIGHT;
    const char *menu_key = fkeys ? "F9" : "m", *help_key = fkeys ? "F1" : "?";
    const char *menu = _("Menu"), *help = _("Help"), *quit = _("Quit");
    const char *command = _("Cmd");
    int fixed = cell_width(menu) + cell_width(help) + (fkeys ? 8 : 6);
    int x = tight ? 0 : 1;

    if (c->width < STATUS_MICRO) {
        x = draw_key(c, 0, y, c->width, "m", menu) - 1;
        x = draw_key(c, x, y, c->width, "?", help) - 1;
        draw_key(c, x, y, c->width, "q", quit);
        return;
    }
    if (!tight) {
        fixed += cell_width(command) + 4;
    }
    x = draw_actions(c, x, y, c->width - fixed - 2, ui, fkeys);
    if (!tight) {
        x = draw_key(c, x, y, c->width, ":", command);
    }
    x = draw_key(c, x, y, c->width, menu_key, menu);
    draw_key(c, x, y, c->width, help_key, help);
}

void statusline_hint(struct canvas *c, int y, const char *hint)
{
    draw_keys(c, c->width < STATUS_TIGHT ? 0 : 1, y, hint);
}

/* "leader t2   " where trackers are looked at. */
static const char *leader_text(const struct ui *ui, char *out, size_t size)
{
    const struct row_tracker *t =
        ui->view_id == VIEW_CLUSTER ? cluster_facts(ui).leader : NULL;
    char name[CLUSTER_TEXT];

    out[0] = '\0';
    if (t != NULL) {
        snprintf(out, size, _("leader %.20s   "),
                 cluster_name(ui, t, true, name));
    }
    return out;
}

void statusline_session(const struct ui *ui, int width, char *out, size_t size)
{
    const struct event_session *s =
        ui->model.session == NULL ? NULL : &ui->model.session->session;
    const char *user = model_user(&ui->model);
    const char *port;
    char leader[48];
    int host;

    out[0] = '\0';
    if (s == NULL) {
        return;
    }
    if (s->tracker == NULL) {
        snprintf(out, size, "%s", _("no tracker"));
        return;
    }
    port = strrchr(s->tracker, ':');
    host = port == NULL ? (int)strlen(s->tracker) : (int)(port - s->tracker);
    if (user == NULL) {
        user = intl_in_context(NC_("session", "not logged in"));
    }
    if (width >= STATUS_WIDE) {
        snprintf(out, size, _("%s @ %.*s   trackers %u/%u up   %s%s"), user,
                 host, s->tracker, s->trackers_up, s->trackers_total,
                 leader_text(ui, leader, sizeof(leader)),
                 s->connected ? "TLS 1.3" : "");
    } else {
        snprintf(out, size, _("%s@%.*s  %u/%u up%s"), user, host, s->tracker,
                 s->trackers_up, s->trackers_total, width < 80 ? "" : "  TLS");
        if (model_user(&ui->model) == NULL ||
            cell_width(out) > width - menu_bar_width()) {
            snprintf(out, size, _("%s  %u/%u up"), user, s->trackers_up,
                     s->trackers_total);
        }
    }
}
