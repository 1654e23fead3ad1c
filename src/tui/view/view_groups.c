/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/view/view_groups.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/pane/groups_panes.h"
#include "tui/pane/groups_state.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/main_state.h"
#include "tui/ui/notice.h"
#include "tui/ui/panes.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/ui.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum groups_sort { BY_NAME, BY_OWNER, BY_MEMBERS, BY_ROLE };

enum { ABOUT_ROWS = 6 /* of history and what a group is */ };

static bool is_same(const char *a, const char *b)
{
    return a != NULL && b != NULL && strcmp(a, b) == 0;
}

/* ---- Groups ----------------------------------------------------------- */

static bool is_listed(const struct ui *ui, const void *row)
{
    return !groups_state(ui)->mine ||
           ((const struct row_group *)row)->role != GROUP_NONE;
}

static int compare_groups(const void *left, const void *right, int column)
{
    const struct row_group *a = left, *b = right;
    int order = 0;

    if (column == BY_OWNER) {
        order = text_compare(a->owner, b->owner);
    } else if (column == BY_MEMBERS) { /* many first */
        order = (b->members > a->members) - (b->members < a->members);
    } else if (column == BY_ROLE) { /* mine first */
        order = (b->role > a->role) - (b->role < a->role);
    }
    return order != 0 ? order : text_compare(a->name, b->name);
}

/* ---- Of the chosen group ---------------------------------------------- */

static bool asks_here(const struct ui *ui, const void *row)
{
    return is_same(((const struct row_request *)row)->group,
                   groups_state_name(ui));
}

/* Who asked last comes first. */
static int compare_requests(const void *left, const void *right, int column)
{
    const struct row_request *a = left, *b = right;

    (void)column;
    return a->time != b->time ? (b->time > a->time) - (b->time < a->time)
                              : text_compare(a->user, b->user);
}

/* Only members are told who they are. */
static const void *nth_member(const struct ui *ui, size_t n)
{
    const struct rows *r =
        model_rows_of(&ui->model, ROWS_MEMBERS, groups_state_name(ui), NULL);

    return n >= r->count || (n == 0 && groups_state_role(ui) < GROUP_READER)
               ? NULL
               : &r->members[n];
}

/* Who may most comes first. */
static int compare_members(const void *left, const void *right, int column)
{
    const struct row_member *a = left, *b = right;

    (void)column;
    return a->role != b->role ? (int)b->role - (int)a->role
                              : text_compare(a->user, b->user);
}

static bool happened_here(const struct ui *ui, const void *row)
{
    return is_same(((const struct model_notice *)row)->group,
                   groups_state_name(ui));
}

/* ---- Panes ------------------------------------------------------------ */

static void sorted_text(const struct tables *v, bool wide, char *out,
                        size_t size)
{
    static const char *const by[] = {
        [BY_NAME] = N_("%d, by name"),
        [BY_OWNER] = N_("%d, by owner"),
        [BY_MEMBERS] = N_("%d, by members"),
        [BY_ROLE] = N_("%d, by your role"),
    };
    int count = v->table[GROUPS_ALL].count;

    if (!wide) {
        snprintf(out, size, "%d", count);
        return;
    }
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"
    snprintf(out, size, _(by[v->sort]), count);
#pragma GCC diagnostic pop
}

static void describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct tables *v = tables_of(ui);
    const struct row_group *g = groups_state_group(ui);
    unsigned waiting = (unsigned)v->table[GROUPS_REQUESTS].count;

    if (pane == GROUPS_ALL) {
        sorted_text(v, tables_of(ui)->wide, t->right, sizeof(t->right));
    } else if (pane == GROUPS_ABOUT && g != NULL) {
        snprintf(t->title, sizeof(t->title), "%s", rows_group_title(g));
    } else if (pane == GROUPS_MEMBERS && g != NULL) {
        snprintf(t->right, sizeof(t->right), _("%u of %u online"), g->online,
                 g->members);
    } else if (pane == GROUPS_REQUESTS) {
        snprintf(t->more, sizeof(t->more), "%s",
                 groups_state_name(ui) == NULL ? "" : groups_state_name(ui));
        if (waiting > 0) {
            snprintf(t->right, sizeof(t->right),
                     ngettext("%u waits to join", "%u wait to join", waiting),
                     waiting);
        }
    }
}

/* Only owners and admins see requests, and outsiders the state of their own. */
static bool has_no_requests_pane(const struct tables *v)
{
    const struct row_group *g = tables_chosen(v, GROUPS_ALL);

    return g != NULL && (g->role == GROUP_READER || g->role == GROUP_MEMBER);
}

static const struct pane panes[GROUPS_PANES] = {
    [GROUPS_ALL] = {.title = N_("All groups"),
                    .contexts = ACTION_IN_GROUPS,
                    .draw = groups_all_draw,
                    .describe = describe,
                    .kind = ROWS_GROUPS,
                    .shows = is_listed,
                    .name = offsetof(struct row_group, name),
                    .more = offsetof(struct row_group, owner),
                    .compare = compare_groups,
                    .filtered = true,
                    .sorted = true,
                    .bold = true},
    [GROUPS_REQUESTS] = {.title = N_("Requests"),
                         .contexts = ACTION_IN_REQUESTS,
                         .is_away = has_no_requests_pane,
                         .draw = groups_requests_draw,
                         .describe = describe,
                         .kind = ROWS_REQUESTS,
                         .shows = asks_here,
                         .name = offsetof(struct row_request, user),
                         .compare = compare_requests,
                         .marked = true,
                         .bold = true},
    [GROUPS_MEMBERS] = {.title = N_("Members"),
                        .contexts = ACTION_IN_MEMBERS,
                        .draw = groups_members_draw,
                        .describe = describe,
                        .row = nth_member,
                        .name = offsetof(struct row_member, user),
                        .compare = compare_members,
                        .bold = true},
    [GROUPS_HISTORY] = {.title = N_("Log"),
                        .least = LAYOUT_LARGE,
                        .contexts = ACTION_IN_LOG,
                        .draw = groups_history_draw,
                        .row = notice_row,
                        .shows = happened_here,
                        .name = offsetof(struct model_notice, text),
                        .placed = true},
    [GROUPS_ABOUT] = {.title = N_("About"),
                      .draw = groups_about_draw,
                      .describe = describe},
};

/* Nothing of another group is chosen in this one. */
static void forget_old(struct ui *ui, int pane)
{
    int later = pane == GROUPS_ALL ? GROUPS_REQUESTS : GROUPS_ABOUT;

    for (; later < GROUPS_ABOUT; later++) {
        tables_forget(&groups_state(ui)->t, later);
    }
}

static void watch(struct ui *ui)
{
    if (ui->view_id != VIEW_GROUPS) {
        return;
    }
    /* The main view shows the same group when one goes back to it. */
    if (groups_state_role(ui) != GROUP_NONE) {
        main_state_choose_group(ui, groups_state_name(ui));
    }
    ui_watch(
        ui, groups_state_role(ui) < GROUP_READER ? NULL : groups_state_name(ui),
        NULL);
}

static const char *const columns[] = {[BY_NAME] = N_("Name"),
                                      [BY_OWNER] = N_("Owner"),
                                      [BY_MEMBERS] = N_("Members"),
                                      [BY_ROLE] = N_("You"),
                                      NULL};

/* ---- Layouts ---------------------------------------------------------- */

/* The members get the room while nobody asks. */
static int members_from(const struct ui *ui, int end)
{
    return tables_of(ui)->table[GROUPS_REQUESTS].count > 0 ||
                   groups_state_role(ui) < GROUP_READER
               ? 1 + (end - 1) * 48 / 100
               : 8;
}

/* Requests above members, from column `x` on and down to row `end`. */
static void draw_people(struct ui *ui, struct canvas *c, int x, int end)
{
    int y = 1;

    if (!has_no_requests_pane(tables_of(ui)) ||
        tables_has_focus(ui, GROUPS_REQUESTS)) {
        y = members_from(ui, end);
        panes_place(ui, GROUPS_REQUESTS, c, x, 1, c->width - x, y - 1);
    }
    panes_place(ui, GROUPS_MEMBERS, c, x, y, c->width - x, end - y);
}

/* Groups at the left, requests and members at the right; on a large screen what
 * the group is and what happened there below. */
static void draw_full(struct ui *ui, struct canvas *c)
{
    int right = c->width, bottom = c->height;
    bool large = tables_of(ui)->layout == LAYOUT_LARGE;
    int left = c->width >= LAYOUT_WIDE_FROM ? (c->width - 3) * 45 / 117
                                            : (c->width - 3) * 25 / 77;
    int split = large ? bottom - ABOUT_ROWS - PANES_FRAME : bottom;
    int x = left + 3;

    if (large) {
        panes_place(ui, GROUPS_ABOUT, c, 0, split, x, bottom - split);
        panes_place(ui, GROUPS_HISTORY, c, x, split, right - x, bottom - split);
    }
    panes_place(ui, GROUPS_ALL, c, 0, 1, x, split - 1);
    draw_people(ui, c, x, split);
}

/* The groups alone, or requests above members. */
static void draw_narrow(struct ui *ui, struct canvas *c)
{
    if (tables_has_focus(ui, GROUPS_ALL)) {
        panes_alone(ui, c);
        return;
    }
    draw_people(ui, c, 0, c->height);
}

/* "2 wait to join. You are the owner." */
static void draw_summary(struct ui *ui, struct canvas *c, int y)
{
    const struct row_group *g = groups_state_group(ui);
    int x = 0;

    if (g == NULL) {
        return;
    }
    if (g->requests > 0) {
        x = 1 + draw_format(c, x, y, c->width, ROLE_WARNING,
                            ngettext("%u waits to join.", "%u wait to join.",
                                     g->requests),
                            g->requests);
    } else {
        x = 1 + draw_format(c, x, y, c->width, ROLE_TEXT,
                            ngettext("%u member, %u online.",
                                     "%u members, %u online.", g->members),
                            g->members, g->online);
    }
    if (g->role == GROUP_OWNER) {
        canvas_text(c, x, y, c->width - x, ROLE_TEXT, _("You are the owner."));
    } else if (g->role != GROUP_NONE) {
        draw_format(c, x, y, c->width - x, ROLE_TEXT, _("You: %s."),
                    rowtext_role(g->role));
    }
}

static void draw_stack(struct ui *ui, struct canvas *c)
{
    const struct tables *v = tables_of(ui);
    bool hint = c->height >= 8;
    struct canvas body =
        canvas_inside(c, 0, 1, c->width, c->height - 2 - (hint ? 2 : 0));

    panes_tabs(ui, c, groups_state_name(ui));
    panes_bare(ui, &body);
    if (!hint) {
        draw_summary(ui, c, c->height - 1);
        return;
    }
    draw_summary(ui, c, c->height - 2);
    if (v->focus == GROUPS_REQUESTS && v->table[GROUPS_REQUESTS].count > 1) {
        canvas_text(c, 0, c->height - 1, c->width, ROLE_FRAME,
                    _("Space marks, A accepts all marked."));
    } else if (v->focus == GROUPS_ALL) {
        draw_keys(c, 0, c->height - 1,
                  groups_state(ui)->mine ? _("v Show: only mine")
                                         : _("v Show: all groups"));
    }
}

/* A title, and as many rows as there are. */
static void draw_micro(struct ui *ui, struct canvas *c)
{
    const struct tables *v = tables_of(ui);
    struct canvas body = canvas_inside(c, 0, 1, c->width, c->height - 1);
    const char *title = v->focus == GROUPS_ALL || groups_state_name(ui) == NULL
                            ? _(panes[v->focus].title)
                            : groups_state_name(ui);
    char right[32] = "";

    if (v->focus == GROUPS_REQUESTS) {
        snprintf(right, sizeof(right),
                 ngettext("%u request", "%u requests",
                          (unsigned)v->table[GROUPS_REQUESTS].count),
                 (unsigned)v->table[GROUPS_REQUESTS].count);
    } else if (v->table[v->focus].count > 0) {
        snprintf(right, sizeof(right), "%d", v->table[v->focus].count);
    }
    draw_name(c, 0, 0, c->width - cell_text_width(right, strlen(right)) - 1,
              ROLE_TITLE, title);
    draw_right(c, c->width, 0, c->width, ROLE_TEXT, right);
    panes_bare(ui, &body);
}

static void draw_tiny(struct ui *ui, struct canvas *c)
{
    const struct row_group *g = groups_state_group(ui);

    if (g == NULL) {
        canvas_text(c, 0, 0, c->width, ROLE_TEXT, "p2ptui");
    } else if (g->requests > 0) {
        draw_format(c, 0, 0, c->width, ROLE_WARNING,
                    ngettext("%u request", "%u requests", g->requests),
                    g->requests);
    } else {
        draw_name(c, 0, 0, c->width, ROLE_TEXT, rows_group_title(g));
    }
}

/* ---- Keys ------------------------------------------------------------- */

/* The address that this computer uses may not work from elsewhere. */
static void on_address(struct ui *ui, struct ui_request *r, struct event *e)
{
    const char *line = rows_value(&e->rows, "line");

    (void)r;
    if (line != NULL) {
        mem_set_string(&groups_state(ui)->tracker,
                       rows_value(&e->rows, "tracker"));
        mem_set_string(&groups_state(ui)->address, line);
    }
}

static void free_state(void *state)
{
    struct groups_view *v = state;

    free(v->tracker);
    free(v->address);
    free(v->sought);
}

static void leave(struct ui *ui)
{
    groups_state(ui)->pending = NULL;
}

/* What others do in groups one is not in is not told; so it is asked for
 * whenever somebody looks. */
static void enter(struct ui *ui)
{
    if (model_is_logged_in(&ui->model)) {
        ui_refresh(ui, COMMAND_LIST_GROUPS, NULL);
        ui_refresh(ui, COMMAND_LIST_REQUESTS, NULL);
        if (ui->model.session->session.hosts) {
            ui_send(ui, command_new(COMMAND_HOST, 0), on_address);
        }
    }
}

static bool press(struct ui *ui, int key)
{
    struct groups_view *v = groups_state(ui);

    if (key == KEY_ARROW_LEFT || key == KEY_ARROW_RIGHT) {
        if (v->t.focus !=
            (key == KEY_ARROW_LEFT ? GROUPS_ALL : GROUPS_MEMBERS)) {
            tables_next_pane(ui, key == KEY_ARROW_LEFT ? -1 : 1);
        }
        return true;
    }
    if (key == KEY_RETURN && v->t.focus == GROUPS_REQUESTS) {
        if (groups_state_request(ui) != NULL) {
            ui->wants_action = "group.accept";
        } else if (groups_state_address(ui) != NULL) {
            ui_copy(ui, groups_state_address(ui));
            ui->copy_name = _("the tracker address");
        }
        return true;
    }
    if (v->t.focus == GROUPS_ALL && key == 'v') {
        v->mine = !v->mine;
        ui->stale = true;
        return true;
    }
    return tables_key(ui, key);
}

/* ---- What is chosen --------------------------------------------------- */

static void chosen(const struct ui *ui, struct selection *out)
{
    const struct tables *v = tables_of(ui);

    out->group = groups_state_name(ui);
    if (v->focus == GROUPS_REQUESTS || v->focus == GROUPS_MEMBERS) {
        out->user = v->table[v->focus].key;
    }
}

static bool marked(const struct ui *ui, size_t *cursor, struct selection *out)
{
    const struct row_request *q =
        tables_marked(tables_of(ui), GROUPS_REQUESTS, cursor);

    if (q != NULL) {
        out->group = groups_state_name(ui);
        out->user = q->user;
    }
    return q != NULL;
}

static const char *copied(const struct ui *ui)
{
    const struct tables *v = tables_of(ui);
    const struct row_member *m = groups_state_member(ui);

    if (v->focus == GROUPS_REQUESTS) {
        return v->table[GROUPS_REQUESTS].key;
    }
    if (v->focus == GROUPS_MEMBERS) {
        return m == NULL ? NULL : m->key != NULL ? m->key : m->user;
    }
    return groups_state_name(ui);
}

static bool has_possible_owner(const struct ui *ui, const char *group)
{
    const struct rows *r = model_rows_of(&ui->model, ROWS_MEMBERS, group, NULL);

    for (size_t i = 0; i < r->count; i++) {
        if (groups_state_could_own(&r->members[i])) {
            return true;
        }
    }
    return false;
}

/* A second owner is asked for when there is somebody to choose. */
static bool says(const struct ui *ui, enum notice_level *level, char *out,
                 size_t size)
{
    const struct row_group *g = groups_state_group(ui);
    const struct row_member *m = groups_state_member(ui);

    if (m != NULL && m->is_unchecked && tables_has_focus(ui, GROUPS_MEMBERS)) {
        *level = NOTICE_ASK;
        snprintf(out, size, _("%s is unchecked; Enter compares the numbers"),
                 m->user);
        return true;
    }
    *level = NOTICE_INFO;
    snprintf(out, size, "%s",
             _("You are the only owner; R on a member makes a second one"));
    return g != NULL && g->role == GROUP_OWNER && g->owners == 1 &&
           has_possible_owner(ui, g->name);
}

const struct view_ops view_groups = {
    .name = "groups",
    .size = sizeof(struct groups_view),
    .panes = panes,
    .pane_count = GROUPS_PANES,
    .columns = columns,
    .moved = forget_old,
    .settled = watch,
    .enter = enter,
    .leave = leave,
    .free = free_state,
    .says = says,
    .draw = {[LAYOUT_TINY] = draw_tiny,
             [LAYOUT_MICRO] = draw_micro,
             [LAYOUT_STACK] = draw_stack,
             [LAYOUT_NARROW] = draw_narrow,
             [LAYOUT_FULL] = draw_full},
    .key = press,
    .offers_login = true,
    .update = groups_state_update,
    .chosen = chosen,
    .marked = marked,
    .copied = copied,
};
