/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/view/views.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "tui/pane/groups_state.h"
#include "tui/terminal/key.h"
#include "tui/ui/main_state.h"
#include "tui/ui/panes.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/view/view_cluster.h"
#include "tui/view/view_detail.h"
#include "tui/view/view_groups.h"
#include "tui/view/view_log.h"
#include "tui/view/view_main.h"
#include "tui/view/view_settings.h"
#include "tui/view/view_transfers.h"

static const struct view_ops *const views[VIEW_COUNT] = {
    [VIEW_MAIN] = &view_main,     [VIEW_TRANSFERS] = &view_transfers,
    [VIEW_GROUPS] = &view_groups, [VIEW_CLUSTER] = &view_cluster,
    [VIEW_LOG] = &view_log,       [VIEW_SETTINGS] = &view_settings,
    [VIEW_DETAIL] = &view_detail,
};

void views_make(struct ui *ui)
{
    int id;

    for (id = 0; id < VIEW_COUNT; id++) {
        ui->view_state[id] = tables_new(views[id]);
    }
    ui->main = ui->view_state[VIEW_MAIN];
    ui->update = views_update;
    ui->show = views_show;
    ui->view_id = VIEW_MAIN;
    ui->view_before = VIEW_MAIN;
    ui->view = &view_main;
}

void views_free(struct ui *ui)
{
    int id;

    for (id = 0; id < VIEW_COUNT; id++) {
        tables_free(ui->view_state[id]);
        ui->view_state[id] = NULL;
    }
    ui->main = NULL;
    ui->view = NULL;
}

static void show(struct ui *ui, enum view_id id)
{
    if (ui->view->leave != NULL) {
        ui->view->leave(ui);
    }
    ui->view_id = id;
    ui->view = views[id];
    ui->dirty = true;
    if (ui->view->enter != NULL) {
        ui->view->enter(ui);
    }
    ui->stale = true;
    views_update(ui);
}

void views_show(struct ui *ui, enum view_id id)
{
    if (id == ui->view_id) {
        return;
    }
    /* A detail leads back to its list, the six views to the main one. */
    ui->view_before = id == VIEW_DETAIL ? ui->view_id : VIEW_MAIN;
    show(ui, id);
}

bool views_back(struct ui *ui)
{
    enum view_id before = ui->view_before;

    if (ui->view_id == VIEW_MAIN) {
        return false;
    }
    ui->view_before = VIEW_MAIN;
    show(ui, before == ui->view_id ? VIEW_MAIN : before);
    return true;
}

bool views_show_name(struct ui *ui, const char *name)
{
    int id;

    for (id = 0; id < VIEW_DETAIL; id++) {
        if (strcmp(views[id]->name, name) == 0) {
            views_show(ui, (enum view_id)id);
            return true;
        }
    }
    return false;
}

const char *views_name(int n)
{
    int id;

    for (id = 0; id < VIEW_DETAIL; id++) {
        if (n-- == 0) {
            return views[id]->name;
        }
    }
    return NULL;
}

void views_chosen(const struct ui *ui, struct selection *out)
{
    memset(out, 0, sizeof(*out));
    if (ui->view->chosen != NULL) {
        ui->view->chosen(ui, out);
    }
    if (out->group == NULL) {
        out->group = main_state_group_name(ui);
    }
}

bool views_marked(const struct ui *ui, size_t *cursor, struct selection *out)
{
    memset(out, 0, sizeof(*out));
    return ui->view->marked != NULL && ui->view->marked(ui, cursor, out);
}

bool views_key(struct ui *ui, int key)
{
    if (key == KEY_RETURN && ui->view->offers_login &&
        !model_is_logged_in(&ui->model)) {
        ui->wants_action = "account.login";
        return true;
    }
    return (ui->view->key != NULL ? ui->view->key : tables_key)(ui, key);
}

bool views_filter(struct ui *ui, const char *text)
{
    const struct view_ops *v = ui->view;

    if (text == NULL &&
        (v->filtered != NULL ? v->filtered : tables_filtered)(ui) == NULL) {
        return false;
    }
    (v->filter != NULL ? v->filter : tables_filter)(ui, text);
    return true;
}

void views_draw(struct ui *ui, struct canvas *c)
{
    struct tables *v = tables_of(ui);
    enum layout layout;

    tables_fit(v, c->cells->width, c->cells->height);
    layout = v->layout;
    if (v->alone && layout >= LAYOUT_NARROW) {
        (ui->view->draw_alone != NULL ? ui->view->draw_alone : panes_alone)(ui,
                                                                            c);
        return;
    }
    while (ui->view->draw[layout] == NULL) {
        layout--;
    }
    ui->view->draw[layout](ui, c);
}

/* Who makes a group goes on with it: what is shared next must not land in the
 * one that was chosen before. */
static void choose_new_group(struct ui *ui)
{
    const struct row_group *g = model_group(&ui->model, ui->new_group);

    /* One that was joined may be listed from before. */
    if (g == NULL || g->role == GROUP_NONE || g->role == GROUP_REJECTED) {
        return;
    }
    main_state_choose_group(ui, ui->new_group);
    if (ui->view_id == VIEW_GROUPS) {
        groups_state_choose(ui, ui->new_group);
    }
    free(ui->new_group);
    ui->new_group = NULL;
}

static void refill(struct ui *ui)
{
    ui->stale = false;
    /* The main view's choice is the group that commands mean, everywhere. */
    main_state_update(ui);
    if (ui->view->update == NULL) {
        tables_update(ui, tables_of(ui), 0);
    } else if (ui->view_id != VIEW_MAIN) {
        ui->view->update(ui);
    }
    choose_new_group(ui); /* the lists hold rows of now */
}

void views_update(struct ui *ui)
{
    if (ui->stale) {
        refill(ui);
    }
    /* Always, and last: a command or refill() may have selected another item
     * although the model is the same. */
    if (ui->view->is_over != NULL && ui->view->is_over(ui)) {
        views_back(ui);
    }
}
