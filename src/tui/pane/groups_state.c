/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/groups_state.h"

#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "util/mem.h"
#include "util/text.h"

struct groups_view *groups_state(const struct ui *ui)
{
    return ui->view_state[VIEW_GROUPS];
}

void groups_state_choose(struct ui *ui, const char *group)
{
    tables_choose(ui, &groups_state(ui)->t, GROUPS_ALL, group);
}

/* The members may arrive after the pane is shown. */
static void seek_other(struct ui *ui)
{
    struct groups_view *v = groups_state(ui);
    const struct table *t = &v->t.table[GROUPS_MEMBERS];
    bool any_role = !v->seeks_managed || groups_state_role(ui) == GROUP_OWNER;

    if (!v->seeks_other || t->count == 0) {
        return;
    }
    v->seeks_other = false;
    for (int i = 0; i < t->count; i++) {
        const struct row_member *m = t->rows[i];

        if (!text_equal(m->user, model_user(&ui->model)) &&
            (any_role || m->role < GROUP_ADMIN)) {
            tables_choose(ui, &v->t, GROUPS_MEMBERS, m->user);
            return;
        }
    }
}

void groups_state_choose_other(struct ui *ui, bool managed)
{
    groups_state(ui)->seeks_other = true;
    groups_state(ui)->seeks_managed = managed;
    seek_other(ui);
}

bool groups_state_could_own(const struct row_member *m)
{
    return m->role == GROUP_MEMBER || m->role == GROUP_ADMIN;
}

static void seek_member(struct ui *ui)
{
    struct groups_view *v = groups_state(ui);
    const struct table *t = &v->t.table[GROUPS_MEMBERS];
    const struct row_member *found = NULL;

    if (v->sought == NULL || t->count == 0) {
        return;
    }
    for (int i = 0; i < t->count; i++) {
        const struct row_member *m = t->rows[i];

        if (text_equal(m->user, v->sought) ||
            (found == NULL && groups_state_could_own(m))) {
            found = m;
        }
    }
    mem_set_string(&v->sought, NULL);
    if (found != NULL) {
        tables_choose(ui, &v->t, GROUPS_MEMBERS, found->user);
    }
}

void groups_state_choose_member(struct ui *ui, const char *user)
{
    mem_set_string(&groups_state(ui)->sought, user);
    seek_member(ui);
}

void groups_state_update(struct ui *ui)
{
    struct tables *v = &groups_state(ui)->t;

    if (v->table[GROUPS_ALL].key == NULL && main_state_group_name(ui) != NULL) {
        groups_state_choose(ui, main_state_group_name(ui));
    } else {
        tables_update(ui, v, GROUPS_ALL);
    }
    tables_drop_marks(v, GROUPS_REQUESTS); /* who does not wait any more */
    seek_other(ui);
    seek_member(ui);
}

const char *groups_state_name(const struct ui *ui)
{
    return groups_state(ui)->t.table[GROUPS_ALL].key;
}

const struct row_group *groups_state_group(const struct ui *ui)
{
    return model_group(&ui->model, groups_state_name(ui));
}

const char *groups_state_address(const struct ui *ui)
{
    const struct groups_view *v = groups_state(ui);
    const struct row_group *g = groups_state_group(ui);

    if (g == NULL || g->is_hidden || g->role < GROUP_ADMIN) {
        return NULL;
    }
    if (v->address != NULL && text_equal(g->tracker, v->tracker)) {
        return v->address;
    }
    return g->pinned_tracker != NULL ? g->pinned_tracker : g->tracker;
}

enum group_role groups_state_role(const struct ui *ui)
{
    const struct row_group *g = groups_state_group(ui);

    return g == NULL ? GROUP_NONE : g->role;
}

const struct row_request *groups_state_request(const struct ui *ui)
{
    return tables_chosen(&groups_state(ui)->t, GROUPS_REQUESTS);
}

const struct row_member *groups_state_member(const struct ui *ui)
{
    return tables_chosen(&groups_state(ui)->t, GROUPS_MEMBERS);
}

const char *groups_state_wanted(const struct ui *ui)
{
    const struct rows *r = model_rows(&ui->model, ROWS_GROUPS);
    const struct row_group *g = groups_state_group(ui);
    size_t i;

    if (g != NULL && g->requests > 0) {
        return g->name;
    }
    for (i = 0; i < r->count; i++) {
        if (r->groups[i].requests > 0) {
            return r->groups[i].name;
        }
    }
    return NULL;
}
