/* SPDX-License-Identifier: MIT */
/* After a lost computer: the user's folders come back from the members. The
 * values "name N" and "hash N" are those of folder N, from 0 to "count". */
#include "config.h"

#include "tui/page/page.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/setting/setting.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/units.h"

enum { KEY_SIZE = 32 };

static const struct page_line folder_lines[] = {
    {.kind = PAGE_TEXT, N_("*Your folders in {group}*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "{folders}", .indent = 2},
    {.kind = PAGE_TEXT,
     N_("Asking the other members what they know..."),
     .when = "!ready"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("They are restored from the members into {place}, and your changes "
        "there are shared automatically. If no member who is online has that "
        "version, you get the last one that they have.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("^A thief could have made such a version, with any date. If you fear "
        "that, or another "
        "computer of yours still shares a folder, press Esc, and use the "
        "commands versions and revert.^")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("~Account > Restore my folders opens this page again.~"),
     .flags = PAGE_EXTRA},
    {.kind = PAGE_KEYS, N_("Enter Restore them  Esc Later"), .when = "ready"},
    {.kind = PAGE_KEYS, N_("Esc Not now")},
    {.kind = PAGE_END},
};

static const char *key_of(const char *what, int64_t number, char out[KEY_SIZE])
{
    snprintf(out, KEY_SIZE, "%s %" PRId64, what, number);
    return out;
}

static struct command *command_for(struct page *p, enum command_kind kind,
                                   int64_t number)
{
    struct command *c = page_command(p, kind, NULL);
    char key[KEY_SIZE];

    c->name = mem_strdup(page_get(p, key_of("name", number, key)));
    return c;
}

static void on_versions(struct page *p, const struct event *e);

static void ask_next(struct page *p)
{
    const int64_t next = page_number(p, "next");

    page_set_flag(p, "ready", next == page_number(p, "count"));
    if (!page_has(p, "ready")) {
        page_send(p, command_for(p, COMMAND_VERSIONS, next), on_versions, NULL);
    }
}

/* Any member can list a version in her name while her key does not count. An
 * only version may have no signature left but its holder's. */
static const struct row_version *choose_version(const struct rows *versions)
{
    for (size_t i = 0; i < versions->count; i++) {
        const struct row_version *row = rows_at(versions, i);

        if (!row->is_foreign) {
            return row;
        }
    }
    return rows_at(versions, 0);
}

static void on_versions(struct page *p, const struct event *e)
{
    const int64_t number = page_number(p, "next");
    char key[KEY_SIZE], size[UNITS_TEXT];
    const char *label = page_get(p, key_of("name", number, key));

    if (e->rows.count > 0) {
        const struct row_version *newest = choose_version(&e->rows);
        char *name = spelling_shown(strrchr(label, '/') + 1);
        char *date = rowtext_full(rows_field(ROWS_VERSIONS, "date"), newest);

        page_give(p, "folders",
                  mem_printf("%s%s%s (%s, %s)", page_get(p, "folders"),
                             page_has(p, "folders") ? "; " : "", name,
                             units_size(newest->size, size), date));
        page_set(p, key_of("hash", number, key), newest->hash);
        free(date);
        free(name);
    }
    page_set_number(p, "next", number + 1);
    ask_next(p);
}

/* The engine reads a full hash as consent to a version that is marked. */
static void bring_back(struct page *p)
{
    char key[KEY_SIZE];

    if (!page_has(p, "ready")) {
        ask_next(p); /* again, after a failure */
        return;
    }
    for (int64_t n = 0; n < page_number(p, "count"); n++) {
        if (page_has(p, key_of("hash", n, key))) {
            struct command *c = command_for(p, COMMAND_REVERT, n);

            c->version = mem_strdup(page_get(p, key));
            c->options = COMMAND_OPTION_WATCH | COMMAND_OPTION_OR_EARLIER;
            ui_send(p->ui, c, NULL);
        }
    }
    page_close(p);
}

/* It waits below the pages of the lock-out, which come first. */
static void put_below(struct page *p)
{
    struct ui *ui = p->ui;

    memmove(ui->dialogs + 1, ui->dialogs,
            (size_t)(ui->dialog_count - 1) * sizeof(struct dialog *));
    ui->dialogs[0] = p->dialog;
    dialog_set_guard(p->dialog, ui->now_ms);
}

static void on_folders(struct ui *ui, struct ui_request *r, struct event *e)
{
    static const struct page_table table = {folder_lines, .enter = bring_back};
    char key[KEY_SIZE], *usual;
    const char *place;
    struct page *p;

    if (e->code != 0 || (e->rows.count > 0 && ui->dialog_count == UI_DIALOGS)) {
        ui_notice_about(ui, NOTICE_WARNING, r->group,
                        _("Your folders in %s are not back yet; try Account > "
                          "Restore my folders"),
                        r->group);
        return;
    }
    if (e->rows.count == 0) {
        return;
    }
    p = page_open(ui, &table);
    put_below(p);
    page_set(p, "group", r->group);
    usual = settings_path(ui->setup->settings, SETTING_DOWNLOAD_DIR);
    place = usual != NULL ? usual : ui->setup->download_dir;
    page_give(p, "place", wording_path(place != NULL ? place : "."));
    free(usual);
    page_set_number(p, "count", (int64_t)e->rows.count);
    for (size_t n = 0; n < e->rows.count; n++) {
        page_set(p, key_of("name", (int64_t)n, key), e->rows.files[n].name);
    }
    ask_next(p);
}

static void on_requested(struct ui *ui, struct ui_request *r, struct event *e)
{
    if (e->code == 0 && e->rows.count == 0) {
        ui_notice(ui, NOTICE_INFO,
                  _("No folder of yours in %s is missing on this computer"),
                  r->group);
    }
    on_folders(ui, r, e);
}

/* Returns whether there is a group to ask. */
static bool ask_groups(struct ui *ui, ui_reply_cb *answer)
{
    const struct rows *all = model_rows(&ui->model, ROWS_GROUPS);
    bool has_asked = false;

    for (size_t i = 0; i < all->count; i++) {
        if (all->groups[i].role >= GROUP_MEMBER) {
            struct command *c = command_new(COMMAND_LOST_FOLDERS, 0);

            c->group = mem_strdup(all->groups[i].name);
            ui_send(ui, c, answer);
            has_asked = true;
        }
    }
    return has_asked;
}

void page_folders(struct ui *ui)
{
    ask_groups(ui, on_folders);
}

void page_folders_requested(struct ui *ui)
{
    ui_notice(ui, NOTICE_INFO, "%s",
              ask_groups(ui, on_requested)
                  ? _("Looking for your folders...")
                  : _("You are in no group in which you can share"));
}
