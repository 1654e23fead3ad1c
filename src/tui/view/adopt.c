/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/view/adopt.h"

#include <langinfo.h>
#include <stdlib.h>

#include "tui/setting/trash_days.h"
#include "tui/ui/main_state.h"
#include "tui/setting/launch.h"
#include "tui/setting/setting_store.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/widget/dialog.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum { BUTTON_DELETE = 1, BUTTON_CANCEL };

void adopt_everywhere(const struct settings *s)
{
    units_use_decimal(settings_choice(s, SETTING_UNITS) == UNITS_1000);
    wording_use_12_hours(settings_choice(s, SETTING_CLOCK) == CLOCK_12);
    log_set_level(settings_choice(s, SETTING_LOG) == LOG_MORE ? LOG_LEVEL_INFO
                                                              : LOG_LEVEL_WARN);
}

/* Only a change of the setting counts: the pieces may show something else by
 * now, and the characters of a test are its own. */
static bool has_changed(int *adopted, int choice)
{
    bool changed = *adopted != choice;

    *adopted = choice;
    return changed;
}

void adopt_on_screen(struct ui *ui, bool begins)
{
    const struct settings *s = ui->setup->settings;

    adopt_everywhere(s);
    if (has_changed(&ui->adopted_chars, settings_choice(s, SETTING_CHARS)) &&
        !begins) {
        ui->tier = glyph_tier_wanted(settings_value(s, SETTING_CHARS),
                                     nl_langinfo(CODESET), getenv("TERM"));
    }
    if (has_changed(&ui->adopted_grid, settings_choice(s, SETTING_GRID))) {
        piecemap_choose(&ui->main->map, settings_value(s, SETTING_GRID));
    }
    ui->toast.info_ms = 1000 * settings_number(s, SETTING_NOTICE_STAY);
    ui->dirty = true;
    ui->urgent = true;
}

static void say_saved(struct ui *ui, enum setting_id id)
{
    char *path = setting_store_path(ui->setup->settings);

    if (settings_origin(ui->setup->settings, id) == ORIGIN_SESSION) {
        ui_notice(ui, NOTICE_DONE,
                  _("Saved in %s, but the environment or the command line "
                    "sets it too"),
                  path);
    } else if (!setting_at(id)->live) {
        ui_notice(ui, NOTICE_DONE,
                  _("Saved in %s; takes effect at the next start"), path);
    } else {
        ui_notice(ui, NOTICE_DONE, _("Saved in %s"), path);
    }
    free(path);
}

static void tell_engine(struct ui *ui, enum setting_id id)
{
    struct command *c = launch_change(ui->setup->settings, id);

    if (c != NULL) {
        ui_send(ui, c, ui_ignore_reply);
    }
}

/* The engine may have options of its own, so it hears only of changes. */
static int reload(struct ui *ui, struct err *e)
{
    struct settings *s = ui->setup->settings;
    char *before[SETTING_COUNT];
    int rv;

    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        before[id] = mem_strdup(settings_value(s, id));
    }
    rv = setting_store_reload(s, e);
    for (enum setting_id id = 0; id < SETTING_COUNT; id++) {
        if (!text_equal(before[id], settings_value(s, id))) {
            tell_engine(ui, id);
        }
        free(before[id]);
    }
    return rv;
}

static bool change(struct ui *ui, enum setting_id id, const char *text)
{
    struct settings *s = ui->setup->settings;
    char sentence[WORDING_SENTENCE];
    struct err e = {.code = 0};
    char *warning;
    int rv;

    if (s == NULL) {
        return false;
    }
    rv = setting_store(s, id, text, &e);
    if (rv == P2P_EUSAGE) {
        ui_notice(ui, NOTICE_ERROR, "%s",
                  wording_sentence(e.text, sentence, sizeof(sentence)));
        return false;
    }
    adopt_on_screen(ui, false);
    tell_engine(ui, id);
    warning = rv < 0 ? mem_strdup(e.text) : setting_store_warning(s, id);
    if (warning != NULL) {
        ui_notice(ui, NOTICE_WARNING, "%s", warning);
    } else {
        say_saved(ui, id);
    }
    free(warning);
    return true;
}

static bool on_confirmed(struct ui *ui, struct dialog *d, int button)
{
    if (button == BUTTON_DELETE) {
        (void)change(ui, SETTING_TRASH_DAYS, d->data);
    }
    return true;
}

/* The request's `name` holds the new value. */
static void on_trash(struct ui *ui, struct ui_request *r, struct event *e)
{
    char *question = trash_days_question(&e->rows, r->name);

    if (e->code != 0) {
        ui_notice(ui, NOTICE_ERROR, "%s", ui_reply_text(e));
    } else if (question == NULL) {
        (void)change(ui, SETTING_TRASH_DAYS, r->name);
    } else {
        struct dialog *d = dialog_new(_("Trash"), NULL);

        dialog_set_data(d, mem_strdup(r->name), free);
        d->on_button = on_confirmed;
        d->hint = _("y Yes  n No  Tab Choose  Enter OK  Esc Cancel");
        dialog_add_blank(d);
        dialog_add_text(d, question);
        dialog_add_button(d, BUTTON_DELETE, _("Delete"), 'y');
        dialog_add_button(d, BUTTON_CANCEL, _("Cancel"), 'n');
        dialog_focus_button(d, BUTTON_CANCEL);
        dialog_set_guard(d, ui->now_ms);
        ui_open(ui, d);
    }
    free(question);
}

bool adopt_change(struct ui *ui, enum setting_id id, const char *text)
{
    if (id == SETTING_TRASH_DAYS &&
        (text == NULL || setting_check(id, text, &(struct err){0}) == 0)) {
        struct ui_request *r =
            ui_send(ui, command_new(COMMAND_TRASH, 0), on_trash);

        r->name = mem_strdup(text);
        return true;
    }
    return change(ui, id, text);
}

void adopt_file(struct ui *ui)
{
    struct err e = {.code = 0};
    char *path;

    if (ui->setup->settings == NULL) {
        return;
    }
    if (reload(ui, &e) < 0) {
        ui_notice(ui, NOTICE_ERROR, "%s", e.text);
        return;
    }
    adopt_on_screen(ui, false);
    path = setting_store_path(ui->setup->settings);
    ui_notice(ui, NOTICE_DONE, _("Read %s again"), path);
    free(path);
}
