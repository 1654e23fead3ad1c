/* SPDX-License-Identifier: MIT */
/* Going about in the view and between views, and settings. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "tui/command/action.h"
#include "tui/form/form.h"
#include "tui/setting/setting.h"
#include "tui/ui/main_state.h"
#include "tui/ui/setup.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/view/adopt.h"
#include "tui/view/view_log.h"
#include "tui/view/view_settings.h"
#include "tui/view/views.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

enum { VIEW_LOG_MAX = 32 * 1024 * 1024 /* bytes; all notices there are */ };

/* ---- Does the view have what it is for? --------------------------------- */

static const char *why_not(bool can)
{
    return can ? NULL : _("this view has nothing of the kind");
}

static const char *why_not_pane(const struct ui *ui, const struct selection *at)
{
    (void)at;
    return why_not(ui->view->pane_count > 1);
}

static const char *why_not_zoom(const struct ui *ui, const struct selection *at)
{
    (void)at;
    return why_not(ui->view->pane_count > 1 && !ui->view->no_zoom);
}

static const char *why_not_filter(const struct ui *ui,
                                  const struct selection *at)
{
    bool can = false;

    (void)at;
    for (int i = 0; i < ui->view->pane_count; i++) {
        can = can || ui->view->panes[i].filtered;
    }
    return why_not(can);
}

static const char *why_not_sort(const struct ui *ui, const struct selection *at)
{
    (void)at;
    return why_not(ui->view->columns != NULL);
}

/* ---- Going about -------------------------------------------------------- */

static void show_view(struct ui *ui, const struct command *c)
{
    views_show(ui, (enum view_id)c->number);
}

static void show_named_view(struct ui *ui, const struct command *c)
{
    if (!views_show_name(ui, c->text)) {
        ui_notice(ui, NOTICE_WARNING, _("There is no view %s."), c->text);
    }
}

static void next_pane(struct ui *ui, const struct command *c)
{
    (ui->view->next_pane != NULL ? ui->view->next_pane
                                 : tables_next_pane)(ui, (int)c->number);
}

static void find_again(struct ui *ui, const struct command *c)
{
    if (ui->find_text == NULL) {
        ui->wants_prompt = "find";
    } else if (!(ui->view->find != NULL ? ui->view->find : tables_find)(
                   ui, ui->find_text, (int)c->number)) {
        ui_notice(ui, NOTICE_INFO, _("No name here contains %s"),
                  ui->find_text);
    }
}

static void find(struct ui *ui, const struct command *c)
{
    mem_set_string(&ui->find_text, c->text);
    find_again(ui, c);
}

static void filter(struct ui *ui, const struct command *c)
{
    views_filter(ui, c->text);
}

/* In the main view it narrows while it is typed; elsewhere its key takes a
 * filter away, or asks for one. */
static void turn_filter(struct ui *ui, struct command *c)
{
    (void)c;
    if (ui->view_id == VIEW_MAIN) {
        ui->main->t.focus = MAIN_FILES;
        ui->main->t.is_typing = ui->main->t.table[MAIN_GROUPS].count > 0;
    } else if (!views_filter(ui, NULL)) {
        ui->wants_prompt = "filter";
    }
}

static const struct action *find_means(const struct ui *ui,
                                       const struct selection *at)
{
    const struct action *a = action_view.rows;

    (void)at;
    while (a->run != (ui->view_id == VIEW_MAIN ? filter : find)) {
        a++;
    }
    return a;
}

/* By the column that many places on; 0: by the same, the other way round. */
static void sort_by(struct ui *ui, const struct command *c)
{
    bool reverse = false;
    int column = tables_sorted(ui, &reverse);
    int step = (int)c->number, count = 0;

    while (tables_column(ui, count) != NULL) {
        count++;
    }
    if (count > 0) {
        tables_sort(ui, (column + step + count) % count,
                    step == 0 ? !reverse : reverse);
    }
}

/* ---- The log ------------------------------------------------------------ */

static void open_notice(struct ui *ui)
{
    const struct model_notice *n = view_log_chosen(ui);
    char moment[WORDING_MAX];

    if (n != NULL) {
        form_notice(ui, wording_moment(n->time, ui_wall(ui), true, moment),
                    n->text);
    }
}

static void write_log(struct ui *ui, const struct command *c)
{
    struct buf b;
    int rv;

    buf_init(&b, VIEW_LOG_MAX);
    rv = view_log_text(ui, &b);
    if (rv == 0) {
        rv = fd_create_file(c->path, buf_head(&b), buf_length(&b), 0600);
    }
    buf_close(&b);
    if (rv < 0) {
        ui_notice(ui, NOTICE_ERROR, _("The log was not written to %s: %s"),
                  c->path, _(err_text(rv)));
    } else {
        ui_notice(ui, NOTICE_DONE, _("The log is written to %s"), c->path);
    }
}

/* ---- Settings ----------------------------------------------------------- */

static void go_to_setting(struct ui *ui, enum setting_id id)
{
    views_show(ui, VIEW_SETTINGS);
    view_settings_choose(ui, id);
}

static void choose_characters(struct ui *ui)
{
    go_to_setting(ui, SETTING_CHARS);
}

static void choose_theme(struct ui *ui, struct command *c)
{
    (void)c;
    go_to_setting(ui, SETTING_THEME);
}

static void set_theme(struct ui *ui, const struct command *c)
{
    adopt_change(ui, SETTING_THEME, c->text);
}

static void turn_reader(struct ui *ui)
{
    adopt_change(ui, SETTING_PLAIN,
                 settings_on(ui->setup->settings, SETTING_PLAIN) ? "no"
                                                                 : "yes");
}

static void change_setting(struct ui *ui)
{
    view_settings_change(ui);
}

static void tell_setting(struct ui *ui, enum setting_id id)
{
    const struct settings *s = ui->setup->settings;
    char *line = setting_line(setting_at(id)->key, settings_value(s, id));

    line[strcspn(line, "\n")] = '\0'; /* of a list the first */
    ui_notice(ui, NOTICE_INFO, "%s  (%s)", line,
              setting_origin_name(settings_origin(s, id)));
    free(line);
}

static enum setting_id find_setting(struct ui *ui, const char *key)
{
    enum setting_id id = setting_find(key);

    if (id == SETTING_COUNT) {
        ui_notice(ui, NOTICE_ERROR, _("There is no setting %s; :set shows all"),
                  key);
    }
    return id;
}

static void unset(struct ui *ui, const struct command *c)
{
    enum setting_id id = find_setting(ui, c->name);

    if (id != SETTING_COUNT) {
        adopt_change(ui, id, NULL);
    }
}

/* ":set", ":set KEY", ":set KEY VALUE" */
static void set(struct ui *ui, const struct command *c)
{
    enum setting_id id;

    if (c->name == NULL) {
        views_show(ui, VIEW_SETTINGS);
        return;
    }
    id = find_setting(ui, c->name);
    if (id != SETTING_COUNT && c->text == NULL) {
        tell_setting(ui, id);
    } else if (id != SETTING_COUNT) {
        adopt_change(ui, id, c->text);
    }
}

/* ---- The rows ----------------------------------------------------------- */

/* clang-format off */
static const struct action rows[] = {
    {"view.main", ACTION_MENU_VIEW, N_("Home"), "1", NULL,
     NULL, NULL, "",
     N_("show groups, files, pieces and peers"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = show_view, .value = VIEW_MAIN},
    {"view.transfers", ACTION_MENU_VIEW, N_("Transfers"), "2", NULL,
     NULL, NULL, "",
     N_("show the downloads and uploads of all groups"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = show_view, .value = VIEW_TRANSFERS},
    {"view.groups", ACTION_MENU_VIEW, N_("Groups"), "3", NULL,
     NULL, NULL, "",
     N_("show all groups, who asks to join, and who is in them"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = show_view, .value = VIEW_GROUPS},
    {"view.cluster", ACTION_MENU_VIEW, N_("Trackers"), "4", NULL,
     NULL, NULL, "",
     N_("show the trackers, their state and their events"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = show_view, .value = VIEW_CLUSTER},
    {"view.log", ACTION_MENU_VIEW, N_("Log"), "5", NULL,
     "log", NULL, "",
     N_("show the log"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = show_view, .value = VIEW_LOG},
    {"view.notice", ACTION_MENU_NONE, N_("Whole line"), "Enter", N_("Show"),
     NULL, NULL, "",
     N_("show the chosen line of the log in full, to read or copy it"),
     ACTION_IN_LOG, ACTION_LOCAL, .act = open_notice},
    {"view.write_log", ACTION_MENU_NONE, N_("Write to a file"), "w", N_("Write"),
     "write_log", NULL, "PATH",
     N_("write the lines that the log shows to a new file"),
     ACTION_IN_LOG, ACTION_LOCAL, .run = write_log},
    {"view.settings", ACTION_MENU_VIEW, N_("Settings"), "6 F2", NULL,
     "settings", NULL, "",
     N_("show and change the settings"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = show_view, .value = VIEW_SETTINGS},
    {"setting.change", ACTION_MENU_NONE, N_("Change"), "Space", N_("Change"),
     NULL, NULL, "",
     N_("change the chosen setting; Right takes the next value"),
     ACTION_IN_SETTINGS, ACTION_LOCAL, .act = change_setting},
    {"setting.default", ACTION_MENU_NONE, N_("Default"), "d", N_("Default"),
     NULL, NULL, "",
     N_("reset the chosen setting to its default"),
     ACTION_IN_SETTINGS, ACTION_LOCAL, .act = view_settings_default},
    {"setting.set", ACTION_MENU_NONE, N_("Set"), NULL, NULL,
     "set", NULL, "[KEY] [VALUE...]",
     N_("change a setting, show it, or show all of them"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = set},
    {"setting.unset", ACTION_MENU_NONE, N_("Unset"), NULL, NULL,
     "unset", NULL, "KEY",
     N_("reset a setting to its default"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = unset},
    {"setting.edit", ACTION_MENU_NONE, N_("Edit the file"), "e", N_("Edit"),
     "edit_settings", NULL, "",
     N_("open the configuration file in your editor, then read it again"),
     ACTION_IN_SETTINGS, ACTION_LOCAL, .wish = UI_EDIT},
    {"view.show", ACTION_MENU_NONE, N_("Show a view"), NULL, NULL,
     "view", NULL, "VIEW",
     N_("go to a view by its name"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = show_named_view},
    {"view.next_pane", ACTION_MENU_VIEW, N_("Next pane"), "Tab", N_("Pane"),
     NULL, NULL, "",
     N_("go to the next pane"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_pane,
     .run = next_pane, .value = 1},
    {"view.pane_before", ACTION_MENU_NONE, N_("Previous pane"), "S-Tab", NULL,
     NULL, NULL, "",
     N_("go to the previous pane"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_pane, .run = next_pane,
     .value = -1},
    {"view.zoom", ACTION_MENU_VIEW, N_("This pane alone"), "z", N_("Zoom"),
     NULL, NULL, "",
     N_("maximise this pane, or show all panes again"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_zoom, .act = tables_zoom},
    {"view.find", ACTION_MENU_VIEW, N_("Find..."), "/ F3", N_("Find"),
     "find", NULL, "TEXT...",
     N_("go to the next name that contains a text"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = find, .means = find_means,
     .value = 1},
    {"view.find_next", ACTION_MENU_NONE, N_("Find next"), "n", NULL,
     NULL, NULL, "",
     N_("go to the next match"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = find_again,
     .value = 1},
    {"view.find_before", ACTION_MENU_NONE, N_("Find previous"), "N", NULL,
     NULL, NULL, "",
     N_("go to the previous match"),
     ACTION_ANYWHERE, ACTION_LOCAL, .run = find_again,
     .value = -1},
    {"view.filter", ACTION_MENU_VIEW, N_("Filter..."), "f F4", N_("Filter"),
     "filter", NULL, "[TEXT...]",
     N_("show only names that contain a text; without one, all"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_filter,
     .form = turn_filter, .run = filter},
    {"view.sort", ACTION_MENU_VIEW, N_("Sort by..."), "F6", NULL,
     "sort", NULL, "",
     N_("choose the column that the list is sorted by"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_sort, .act = form_sort},
    {"view.sort_next", ACTION_MENU_NONE, N_("Sort by next column"), ">", NULL,
     NULL, NULL, "",
     N_("sort by the next column"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_sort, .run = sort_by,
     .value = 1},
    {"view.sort_before", ACTION_MENU_NONE, N_("Sort by previous column"), "<", NULL,
     NULL, NULL, "",
     N_("sort by the previous column"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_sort, .run = sort_by,
     .value = -1},
    {"view.reverse", ACTION_MENU_VIEW, N_("Reverse order"), "I", NULL,
     NULL, NULL, "",
     N_("reverse the order of the list"),
     ACTION_ANYWHERE, ACTION_LOCAL, .why_not = why_not_sort, .run = sort_by},
    {"setting.theme", ACTION_MENU_VIEW, N_("Theme..."), NULL, NULL,
     "theme", NULL, "THEME",
     N_("choose the colours: terminal, dark, light or contrast"),
     ACTION_ANYWHERE, ACTION_LOCAL, .form = choose_theme,
     .run = set_theme},
    {"view.characters", ACTION_MENU_VIEW, N_("Characters..."), NULL, NULL,
     NULL, NULL, "",
     N_("choose the characters for frames, bars and signs"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = choose_characters},
    {"view.mouse", ACTION_MENU_VIEW, N_("Mouse on or off"), "M", NULL,
     "mouse", NULL, "",
     N_("release the mouse so that text can be selected, or use it again"),
     ACTION_ANYWHERE, ACTION_LOCAL, .wish = UI_MOUSE},
    {"view.reader", ACTION_MENU_VIEW, N_("Screen reader mode"), NULL, NULL,
     NULL, NULL, "",
     N_("toggle a layout without frames, with one list at a time"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = turn_reader},
    {"view.redraw", ACTION_MENU_VIEW, N_("Draw again"), "^L", NULL,
     "redraw", NULL, "",
     N_("redraw the screen"),
     ACTION_ANYWHERE, ACTION_LOCAL, .wish = UI_REPAINT, .has_no_entry = true},
};
/* clang-format on */

const struct action_rows action_view = {rows, sizeof rows / sizeof rows[0]};
