/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/statusline.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/status.h"
#include "tui/command/action.h"
#include "tui/command/perform.h"
#include "tui/pane/main.h"
#include "tui/setting/options.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/main_state.h"
#include "tui/ui/notice.h"
#include "tui/ui/panes.h"
#include "tui/ui/setup.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum {
    STATUS_WIDE = 100, /* columns from which rates are written out */
    STATUS_TIGHT = 60, /* columns below which blanks are saved */
    STATUS_MICRO = 40,
    STATUS_RATES = 18, /* columns that a wrapped text leaves to the rates */
    STATUS_KEYS = 32,  /* most keys considered for the last line */
    STATUS_HINTS = 5,  /* most hints shown, besides menu, help and quit */
};

/* The order of the line of keys. */
enum { BAR_OWN, BAR_LIKE, BAR_TAKES_AWAY, BAR_MOVING, BAR_REST, BAR_ORDERS };

static int draw_level(struct canvas *c, int x, int y, enum notice_level level)
{
    notice_draw_sign(c, x, y, level);
    return 2;
}

static void add_rate(struct phrase *p, int columns, bool up, uint64_t rate,
                     const struct event_limit *limit)
{
    const char *(*say)(uint64_t, char *) =
        columns >= STATUS_WIDE ? units_rate : units_short;
    char text[UNITS_TEXT];

    phrase_sign(p, up ? ROLE_OUT : ROLE_HAVE, up ? GLYPH_UP : GLYPH_DOWN);
    if (limit->is_paused) {
        phrase_add(p, ROLE_WARNING, "%s%s", columns < STATUS_TIGHT ? "" : " ",
                   columns < STATUS_TIGHT ? "-" : _("paused"));
        return;
    }
    phrase_add(p, rate > 0 ? ROLE_TEXT : ROLE_FRAME, "%s%s",
               columns < STATUS_TIGHT ? "" : " ",
               rate > 0 ? say(rate, text) : "0");
    if (limit->now > 0 && columns >= STATUS_MICRO) {
        say(limit->now, text);
        phrase_add(p, ROLE_FRAME, _(" of %s"), units_round(text));
    }
}

static void add_free_space(struct phrase *p, const struct event *e)
{
    char size[UNITS_TEXT];

    if (e != NULL && e->disk_free > 0) {
        phrase_add(p, ROLE_FRAME, _("   %s free"),
                   units_size(e->disk_free, size));
    }
}

/* The total rates with their limits, as they stand at the right. */
static void make_rates(const struct event *e, int columns, struct phrase *p)
{
    if (e == NULL) {
        return;
    }
    add_rate(p, columns, false, e->rate_down, &e->limit_down);
    phrase_add(p, ROLE_TEXT, "%*s",
               columns >= STATUS_WIDE    ? 3
               : columns >= STATUS_TIGHT ? 2
                                         : 1,
               "");
    add_rate(p, columns, true, e->rate_up, &e->limit_up);
    if (columns >= STATUS_WIDE) {
        add_free_space(p, e);
    }
    phrase_add(p, ROLE_TEXT, "%s", columns < STATUS_TIGHT ? "" : " ");
}

/* Members ask each other to relay just when the tracker is away. */
static bool has_trouble(const struct ui *ui)
{
    return ui->model.session != NULL &&
           ui->model.session->session.problem != NULL &&
           !model_has_status(&ui->model, STATUS_OTHER_TRACKER) &&
           model_no_tracker(&ui->model, NULL) == NULL &&
           model_concern(&ui->model) != CONCERN_RELAY;
}

/* What is wrong with the session, and what is done about it. For free(). */
static char *trouble_text(const struct event *s)
{
    char sentence[WORDING_SENTENCE];

    (void)wording_sentence(s->session.problem, sentence, sizeof(sentence));
    return s->session.trackers_up == 0
               ? mem_printf(_("No tracker; retrying automatically. %s"),
                            sentence)
               : mem_strdup(sentence);
}

/* Columns for a text behind its sign. */
static int text_room(int width)
{
    return width - (width < STATUS_TIGHT ? 2 : 3);
}

/* A refusal is never cut: it takes rows from what lies above. */
static int toast_lines(const struct toast *t, int width)
{
    return t->text == NULL || t->level == NOTICE_DONE ||
                   t->level == NOTICE_ASK || width < STATUS_MICRO
               ? 1
               : draw_wrapped_lines(text_room(width), t->text);
}

/* It may last for hours, which a narrow screen has no rows for. */
static int trouble_lines(const struct ui *ui, int width)
{
    char *text = trouble_text(ui->model.session);
    int lines = width < STATUS_TIGHT || model_offline_host(&ui->model) != NULL
                    ? 1
                    : draw_wrapped_lines(text_room(width) - STATUS_RATES, text);

    free(text);
    return lines;
}

int statusline_extra_rows(const struct ui *ui, const struct canvas *c)
{
    const struct dialog *d = ui_dialog(ui);
    int rows = (ui->toast.text == NULL && has_trouble(ui)
                    ? trouble_lines(ui, c->width)
                    : toast_lines(&ui->toast, c->width)) -
               1;

    if (d != NULL && dialog_takes_status(d, c->width, c->height)) {
        rows = 0;
    } else if (d != NULL && d->problem != NULL) {
        rows = draw_wrapped_lines(text_room(c->width), d->problem) - 2;
    } else if (d != NULL && dialog_note(d) != NULL) {
        rows = 0;
    }
    return rows < 0 ? 0 : rows > c->height / 2 ? c->height / 2 : rows;
}

static void draw_toast(const struct ui *ui, struct canvas *c, int y, int room)
{
    const struct toast *t = &ui->toast;
    bool tight = c->width < STATUS_TIGHT;
    char more[32] = "";
    int x = tight ? 0 : 1, left, above = statusline_extra_rows(ui, c);

    if (above > 0) {
        x += draw_level(c, x, y - above, t->level);
        draw_wrapped(c, x, y - above, c->width - x, 0, above + 1, ROLE_TEXT,
                     t->text);
        return;
    }
    x += draw_level(c, x, y, t->level);
    if (t->missed > 0) {
        snprintf(more, sizeof(more),
                 ngettext("  (+%u message)", "  (+%u messages)", t->missed),
                 t->missed);
    }
    if (t->level >= NOTICE_WARNING &&
        x + cell_width(t->text) + cell_width(more) > room) {
        more[0] = '\0'; /* the cause matters more */
    }
    left = room - x - cell_width(more);
    x += draw_cut(c, x, y, left, ROLE_TEXT, t->text);
    canvas_text(c, x, y, room - x, ROLE_FRAME, more);
}

/* A small screen has room for the trackers or for a notice. */
static void draw_micro(const struct ui *ui, struct canvas *c, int y)
{
    struct phrase p = {0};

    if (ui->toast.text != NULL) {
        draw_toast(ui, c, y, c->width);
        return;
    }
    make_rates(ui->model.rates, c->width, &p);
    phrase_add(&p, ROLE_TEXT, "  ");
    panes_lamp(ui, false, &p);
    phrase_draw(&p, c, 0, y, c->width);
}

/* On a narrow screen a sentence is worth more than the rates, which the rows of
 * the list show too. */
static int room_for(const char *text, struct canvas *c, const struct phrase *r)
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
                 ? _("The download starts when %s or another seeder is online.")
                 : _("The download starts as soon as %s is online."),
             f->publisher);
    return true;
}

/* As a problem it has a line of its own. */
static bool group_is_away(const struct ui *ui, char *out, size_t size)
{
    const struct row_status *note = model_no_tracker(&ui->model, ui->group);

    if (note == NULL || note->is_problem) {
        return false;
    }
    snprintf(out, size, "%s", note->message);
    return true;
}

/* Its row shows only the paused update, and offers to resume that. */
static bool is_restored(const struct ui *ui, const struct main_item *item,
                        char *out, size_t size)
{
    const struct rows *r = model_rows(&ui->model, ROWS_STATUS);

    for (size_t i = 0; item != NULL && item->transfer != NULL && i < r->count;
         i++) {
        const struct row_status *note = &r->status[i];

        if (note->kind == STATUS_MASS_CHANGE && !note->is_problem &&
            text_equal(note->group, item->group) &&
            text_equal(note->name, item->transfer->item_name)) {
            snprintf(out, size, "%s",
                     _("Your copy is restored. Resume would undo that."));
            return true;
        }
    }
    return false;
}

/* What is wrong with the group or with the chosen file comes before news. */
static bool warns(const struct ui *ui, int columns, char *out, size_t size)
{
    const struct main_item *item =
        ui->view_id == VIEW_MAIN ? main_state_item(ui) : NULL;

    return is_restored(ui, item, out, size) || group_is_away(ui, out, size) ||
           (version_is_damaged(item) &&
            (tables_contexts(ui) & ACTION_IN_FILES) != 0 &&
            version_advice(item, columns < STATUS_MICRO, out, size));
}

/* A concern's key opens the list of problems while there is one. */
static enum concern shown_concern(const struct ui *ui)
{
    return model_problem(&ui->model, NULL, NULL) == NULL
               ? model_concern(&ui->model)
               : CONCERN_NONE;
}

/* What stands there until it is dealt with; false when nothing does.
 * It lowers `level` for mere news. */
static bool reminds(const struct ui *ui, int room, enum notice_level *level,
                    char *out, size_t size)
{
    const enum concern which = shown_concern(ui);
    const struct row_status *gone = model_no_tracker(&ui->model, NULL);

    if (gone != NULL && !gone->is_problem) {
        snprintf(out, size, _("%s needs a new tracker.  ! Details"),
                 gone->group);
    } else if (model_has_lost_files(&ui->model)) {
        snprintf(out, size, "%s  %s", _("Most files of a folder have changed."),
                 _("! Details"));
    } else if (which == CONCERN_INVITES) {
        snprintf(out, size, "%s  %s", ui->model.concerns[which]->text,
                 _("! Details"));
    } else if (which == CONCERN_FRIEND && !warns(ui, room, out, size)) {
        *level = NOTICE_INFO;
        snprintf(out, size,
                 ui->model.friend_count > 1
                     ? _("%s and others joined.  ! Details")
                     : _("%s joined."),
                 ui->model.concerns[which]->user);
    } else if (which == CONCERN_RELAY) {
        snprintf(out, size, "%s  %s", _("Relay for two members?"),
                 _("! Details"));
    } else if (warns(ui, room, out, size) ||
               (ui->first_file != NULL && first_file_waits(ui, out, size))) {
        return true;
    } else if (which == CONCERN_MOVE) {
        snprintf(out, size, _("%s can host %s.  ! Details"),
                 ui->model.concerns[which]->user,
                 ui->model.concerns[which]->group);
    } else {
        return false;
    }
    return true;
}

/* Advice that may stand for weeks, so it must hide nothing else. */
static bool advises(const struct ui *ui, char *out, size_t size)
{
    const struct action *w = action_for_key("w", tables_contexts(ui));

    if (model_is_note_due(&ui->model) && w->kind == COMMAND_NOTE) {
        snprintf(out, size, "%s", _("Write down your recovery note: w"));
    } else if (shown_concern(ui) == CONCERN_OWNER) {
        snprintf(out, size, _("You are the only owner of %s.  ! Details"),
                 ui->model.concerns[CONCERN_OWNER]->group);
    } else {
        return false;
    }
    return true;
}

/* Most homes are like that and lose little by it, so it is said softly, and
 * only when nothing else is. */
static void say_uncallable(const struct event_session *s, int room, char *out,
                           size_t size)
{
    if (s->is_double_nat) {
        snprintf(out, size, "%s", _("Your router has no public address"));
        return;
    }
    snprintf(
        out, size,
        s->callable == CALLABLE_STRICT
            ? _("Most reach you only by relay; open TCP port %u at your router")
            : _("Others reach you with the tracker's help; or open TCP port "
                "%u"),
        s->listen_port);
    if (cell_width(out) > room) {
        snprintf(out, size, _("To be reachable, open TCP port %u"),
                 s->listen_port);
    }
}

static int draw_trouble(const struct ui *ui, struct canvas *c, int x, int y,
                        const struct phrase *r)
{
    char *text = trouble_text(ui->model.session);
    int room = room_for(text, c, r), above = statusline_extra_rows(ui, c);

    x += draw_level(c, x, y - above, NOTICE_WARNING);
    if (above > 0) {
        room = r->width < STATUS_RATES ? room : c->width;
        draw_wrapped(c, x, y - above, c->width - x - STATUS_RATES, 0, above + 1,
                     ROLE_TEXT, text);
    } else {
        room = x + cell_width(text) > room ? c->width : room;
        draw_cut(c, x, y, room - x, ROLE_TEXT, text);
    }
    free(text);
    return room;
}

static int draw_offline_host(const struct ui *ui, struct canvas *c, int x,
                             int y, const struct phrase *r)
{
    const int end = x + cell_width(model_offline_host(&ui->model)) + 2;
    const char *key = _("! Details");

    draw_clauses(c, x, y, c->width - x, ROLE_TEXT,
                 model_offline_host(&ui->model));
    if (end + cell_width(key) <= c->width) {
        canvas_text(c, end, y, c->width - end, ROLE_FRAME, key);
    }
    return end + cell_width(key) < c->width - r->width ? c->width - r->width - 1
                                                       : c->width;
}

/* What a revert fetches is no download, and has no row. */
static bool reverts(const struct ui *ui, char *out, size_t size)
{
    const struct ui_request *r = ui->requests;
    char done[UNITS_TEXT], total[UNITS_TEXT];

    while (r != NULL && (r->kind != COMMAND_REVERT || !r->has_progress ||
                         r->progress.phase != TRANSFER_LOADING)) {
        r = r->next;
    }
    if (r != NULL) {
        snprintf(out, size, _("Restoring %s: %s of %s"), r->name,
                 units_size(r->progress.done, done),
                 units_size(r->progress.total, total));
    }
    return r != NULL;
}

static int draw_reminder(struct canvas *c, int x, int y, const struct phrase *r,
                         enum notice_level urgency, const char *text)
{
    const int room = room_for(text, c, r);
    /* The sign of a warning would be taken for the key in the text. */
    const enum notice_level level =
        strchr(text, '!') != NULL ? NOTICE_ASK : urgency;

    x += draw_level(c, x, y, level);
    draw_cut(c, x, y, room - x, level == NOTICE_INFO ? ROLE_TEXT : ROLE_WARNING,
             text);
    return room;
}

static int draw_sentence(const struct ui *ui, struct canvas *c, int y,
                         const struct phrase *r)
{
    const struct event *s = ui->model.session;
    enum notice_level level = NOTICE_INFO, urgency = NOTICE_WARNING;
    char said[WORDING_SENTENCE];
    int x = c->width < STATUS_TIGHT ? 0 : 1, room = 0;

    if (ui->wants_quit && !ui_runs_on(ui)) {
        const char *text =
            _("Stopping: disconnecting, and saving the downloads");

        room = room_for(text, c, r);
        draw_cut(c, x, y, room - x, ROLE_TITLE, text);
    } else if (ui->toast.text != NULL) {
        room = room_for(ui->toast.text, c, r);
        if (x + 2 + cell_width(ui->toast.text) > room) {
            room = c->width; /* the rates are back in a moment */
        }
        draw_toast(ui, c, y, room);
    } else if (has_trouble(ui) && model_offline_host(&ui->model) != NULL) {
        room = draw_offline_host(ui, c, x, y, r);
    } else if (has_trouble(ui)) {
        room = draw_trouble(ui, c, x, y, r);
    } else if (reverts(ui, said, sizeof(said))) {
        room = room_for(said, c, r);
        draw_cut(c, x, y, room - x, ROLE_TEXT, said);
    } else if (ui_dialog(ui) == NULL && reminds(ui, c->width - r->width - 4,
                                                &urgency, said, sizeof(said))) {
        room = draw_reminder(c, x, y, r, urgency, said);
    } else if (ui_dialog(ui) == NULL && ui->view->says != NULL &&
               ui->view->says(ui, &level, said, sizeof(said))) {
        room = room_for(said, c, r);
        x += draw_level(c, x, y, level);
        draw_clauses(c, x, y, room - x, ROLE_TEXT, said);
    } else if (ui_dialog(ui) == NULL && advises(ui, said, sizeof(said))) {
        room = draw_reminder(c, x, y, r, NOTICE_WARNING, said);
    } else if (s != NULL && s->session.callable >= CALLABLE_CLOSED &&
               (c->width >= STATUS_TIGHT ||
                s->session.callable == CALLABLE_STRICT)) {
        say_uncallable(&s->session, c->width - r->width - 2, said,
                       sizeof(said));
        room = room_for(said, c, r);
        draw_cut(c, x, y, room - x, ROLE_FRAME, said);
    }
    return room;
}

void statusline_draw(const struct ui *ui, struct canvas *c, int y)
{
    struct phrase rates = {0}, space = {0};
    int used;

    if (c->width < STATUS_MICRO) {
        draw_micro(ui, c, y);
        return;
    }
    make_rates(ui->model.rates, c->width, &rates);
    used = draw_sentence(ui, c, y, &rates);
    if (used == 0 && c->width < STATUS_TIGHT) {
        phrase_draw(&rates, c, 0, y, c->width);
        add_free_space(&space, ui->model.rates);
        if (rates.width + space.width <= c->width) {
            phrase_draw(&space, c, c->width - space.width, y, space.width);
        }
    } else if (used < c->width) {
        phrase_draw(&rates, c, c->width - rates.width, y, rates.width);
    }
}

void statusline_standing(const struct ui *ui, struct canvas *c, int y)
{
    const unsigned more =
        status_count_problems(model_rows(&ui->model, ROWS_STATUS)) - 1;
    char *word = more > 0 ? mem_printf(_("What to do (+%u)"), more)
                          : mem_strdup(_("What to do"));
    const int x = c->width < STATUS_TIGHT ? 0 : 1;
    const int end =
        c->width - (c->width < STATUS_TIGHT ? 2 : cell_width(word) + 4);
    char text[WORDING_SENTENCE];

    draw_cut(c, x, y, end - x, ROLE_WARNING,
             wording_paths(model_problem(&ui->model, NULL, NULL)->message, text,
                           sizeof text));
    canvas_text(c, end + 1, y, 1, ROLE_KEY, "!");
    canvas_text(c, end + 3, y, c->width - end - 3, ROLE_FRAME, word);
    canvas_hit_key(c, 0, y, c->width, '!');
    free(word);
}

void statusline_say(struct canvas *c, int y, enum notice_level level,
                    const char *text)
{
    int x = c->width < STATUS_TIGHT ? 0 : 1;

    x += draw_level(c, x, y, level);
    draw_cut(c, x, y, c->width - x, ROLE_TEXT, text);
}

bool statusline_problem(struct canvas *c, int y, int above, const char *text)
{
    int x = c->width < STATUS_TIGHT ? 0 : 1;

    x += draw_level(c, x, y - above, NOTICE_ERROR);
    return draw_wrapped(c, x, y - above, c->width - x, 0, above + 2, ROLE_TEXT,
                        text) > 1;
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
        char name[ACTION_NAME];

        text = mem_printf(":%s", action_short_name(a, name));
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
    canvas_text(c, x + used + 1, y, end - x, ROLE_FRAME, what);
    canvas_hit_key(c, x, y, width, key_from_name(key, strlen(key)));
    return x + width + 2;
}

/* Does its key mean something else here? */
static bool is_hidden(const struct action *a, unsigned contexts)
{
    char key[16];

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

    if (a->or_group) {
        return BAR_REST; /* panes that want it in front name it */
    }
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

/* The line of keys while it is filled. */
struct key_line {
    const struct ui *ui;
    struct canvas *c;
    int x, y, end;
    bool fkeys;
    const struct action *named[STATUS_KEYS];
    int count, shown;
};

static void add_hint(struct key_line *l, const char *key, const char *what)
{
    if (l->shown < STATUS_HINTS) {
        const int x = draw_key(l->c, l->x, l->y, l->end, key, what);

        l->shown += x > l->x;
        l->x = x;
    }
}

static void name_action(struct key_line *l, const struct action *a)
{
    const struct action *meant = perform_meaning(l->ui, a);
    /* "/" has one name, whether it narrows a list or moves in it. */
    const char *word = a->key[0] == '/' ? a->bar : meant->bar;
    const struct tables *v = tables_of(l->ui);
    char key[KEY_NAME_MAX];

    if (a->act == tables_zoom) { /* a small screen has one pane anyway */
        word = v->layout < LAYOUT_NARROW ? NULL
               : v->alone                ? N_("All panes")
                                         : word;
    }
    for (int i = 0; i < l->count; i++) {
        word = text_equal(l->named[i]->bar, meant->bar) ? NULL : word;
    }
    if (word != NULL && l->count < STATUS_KEYS) {
        l->named[l->count++] = meant;
        pick_key(a->key, l->fkeys, key, sizeof(key));
        add_hint(l, key, _(word));
    }
}

/* Those that the pane wants in front; a narrow screen has only letters. */
static void name_first(struct key_line *l)
{
    const struct tables *v = tables_of(l->ui);
    const struct pane *p = &v->view->panes[v->focus];
    const char *keys = p->keys_now != NULL ? p->keys_now(l->ui) : p->keys;
    char key[KEY_NAME_MAX];

    for (; keys != NULL && *keys != '\0'; keys += strspn(keys, " ")) {
        const struct action *a;

        pick_key(keys, false, key, sizeof(key));
        keys += strlen(key);
        a = action_for_key(key, tables_contexts(l->ui));
        if (l->c->width < STATUS_TIGHT && key[1] != '\0') {
            continue;
        }
        if (strcmp(key, "Space") == 0 && v->table[v->focus].count > 0) {
            add_hint(l, key, _("Mark"));
        } else if (a != NULL && perform_why_not(l->ui, a) == NULL) {
            name_action(l, a);
        }
    }
}

static void name_actions(struct key_line *l)
{
    if (main_groups_is_welcome(l->ui)) {
        add_hint(l, "Enter", _("Select"));
        add_hint(l, "Up Down", _("Choose"));
        return;
    }
    name_first(l);
    for (int order = 0; order < BAR_ORDERS; order++) {
        for (size_t i = 0; i < action_count(); i++) {
            if (is_wanted(l->ui, action_at(i), order)) {
                name_action(l, action_at(i));
            }
        }
    }
    add_hint(l, ":", _("Cmd"));
}

/* What q does, and with room what becomes of the transfers. */
static void say_quit(const struct ui *ui, bool in_full, char *out, size_t size)
{
    unsigned in, taken;

    model_moving(&ui->model, &in, &taken);
    if (ui->view_id != VIEW_MAIN) {
        snprintf(out, size, "%s", _("Back"));
    } else if (ui_runs_on(ui)) {
        /* With --quiet, the calling script may end the engine afterwards. */
        const bool is_quiet =
            ui->setup->options != NULL && ui->setup->options->quiet;

        snprintf(out, size, "%s",
                 in_full && !is_quiet ? _("Close, keep sharing") : _("Close"));
    } else if (in_full && !ui->setup->is_demo && in + taken > 0) {
        snprintf(out, size,
                 ngettext("Quit, %u transfer stops", "Quit, %u transfers stop",
                          in + taken),
                 in + taken);
    } else {
        snprintf(out, size, "%s", _("Quit"));
    }
}

void statusline_keys(const struct ui *ui, struct canvas *c, int y, bool fkeys)
{
    bool tight = c->width < STATUS_TIGHT, micro = c->width < STATUS_MICRO;
    const char *menu = _("Menu"), *help = _("Help");
    struct key_line l = {ui, c, tight ? 0 : 1, y, .fkeys = fkeys && !micro};
    int x = c->width - cell_width(menu) - cell_width(help) - (fkeys ? 8 : 6);
    char quit[WORDING_SENTENCE];

    say_quit(ui, c->width >= STATUS_WIDE, quit, sizeof(quit));
    x = micro ? 0 : tight ? x : x - cell_width(quit) - 5;
    l.end = x - 2;
    name_actions(&l);
    x = draw_key(c, x, y, c->width, l.fkeys ? "F9" : "m", menu) -
        (micro ? 1 : 0);
    x = draw_key(c, x, y, c->width, l.fkeys ? "F1" : "?", help) -
        (micro ? 1 : 0);
    draw_key(c, x, y, c->width, "q", quit);
}

void statusline_hint(struct canvas *c, int y, const char *hint)
{
    draw_keys(c, c->width < STATUS_TIGHT ? 0 : 1, y, hint);
}
