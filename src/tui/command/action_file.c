/* SPDX-License-Identifier: MIT */
/* Files of a group, and their transfers. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/leftout.h"
#include "tui/command/action.h"
#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/form/form_offer.h"
#include "tui/form/form_past.h"
#include "tui/form/form_turn.h"
#include "tui/pane/transfers_panes.h"
#include "tui/setting/pathname.h"
#include "tui/ui/directory.h"
#include "tui/ui/folder.h"
#include "tui/ui/look.h"
#include "tui/ui/main_state.h"
#include "tui/ui/opener.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "tui/view/view_detail.h"
#include "tui/view/views.h"
#include "tui/widget/dialog.h"
#include "util/commalist.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    FILE_NOTICES = 5, /* newest ones that may tell the same */
    FILE_SECONDS = 5,
};

/* ---- When it is possible ------------------------------------------------ */

/* What is marked counts, not what is chosen: of that nothing is known. */
static bool is_item(const struct ui *ui, const struct selection *at,
                    struct main_item *out)
{
    struct selection mark;
    size_t cursor = 0;

    return !views_marked(ui, &cursor, &mark) &&
           main_item_find(ui, at->group, at->name, out);
}

/* The same for a directory's row. */
static bool is_directory(const struct ui *ui, const struct selection *at)
{
    return directory_is_selected(at) &&
           !views_marked(ui, &(size_t){0}, &(struct selection){0});
}

static const char *why_not_here(const struct ui *ui, const struct selection *at)
{
    struct main_item item;

    if (is_directory(ui, at) && at->state == TRANSFER_NONE) {
        return at->row->leads_up ? _("choose a file first")
                                 : _("it is not on this computer");
    }
    if (!is_item(ui, at, &item) || item.transfer != NULL) {
        return NULL;
    }
    return main_found_path(item.file) != NULL
               ? _("it is inside a folder; Enter leads there")
               : _("it is not on this computer");
}

static const char *why_not_stop(const struct ui *ui, const struct selection *at)
{
    const bool may_unpublish =
        is_directory(ui, at)
            ? form_may_unpublish_file(ui, at->group, at->row->file)
            : form_may_unpublish(ui, at->group, at->name);

    return may_unpublish ? NULL : why_not_here(ui, at);
}

/* Of a folder some files may be complete. */
static const char *why_not_open(const struct ui *ui, const struct selection *at)
{
    struct main_item item;

    return is_item(ui, at, &item) && item.transfer != NULL &&
                   item.file != NULL && !item.file->is_directory &&
                   main_item_have(&item) < main_item_size(&item)
               ? _("it is not complete yet")
               : why_not_here(ui, at);
}

static const char *why_not_load(const struct ui *ui, const struct selection *at)
{
    struct main_item item;

    if (is_directory(ui, at) && at->row->leads_up) {
        return _("choose a file first");
    }
    if (is_directory(ui, at) && main_item_is_complete(at->row)) {
        return _("it is on this computer");
    }
    return is_item(ui, at, &item) && item.transfer != NULL &&
                   !version_has_update(&item) &&
                   !text_equal(item.transfer->cause, "away") &&
                   main_transfer_has_all(item.transfer) &&
                   main_item_have(&item) >= main_item_size(&item)
               ? _("it is on this computer")
               : NULL;
}

static const char *why_not_offered(const struct ui *ui,
                                   const struct selection *at)
{
    (void)at;
    return look_offer(ui) != NULL ? NULL : _("choose a file first");
}

static const char *why_not_resume(const struct ui *ui,
                                  const struct selection *at)
{
    const char *why = why_not_here(ui, at);
    struct main_item item;

    return why == NULL && is_item(ui, at, &item) &&
                   (main_item_state(&item) == TRANSFER_LOADING ||
                    main_item_state(&item) == TRANSFER_SHARING)
               ? _("it is not paused")
               : why;
}

static const char *why_not_share(const struct ui *ui,
                                 const struct selection *at)
{
    const struct row_group *g = model_group(&ui->model, at->group);

    return g != NULL && g->role == GROUP_PENDING
               ? _("the owner has to let you in first")
               : NULL;
}

static const char *why_not_clear(const struct ui *ui,
                                 const struct selection *at)
{
    const struct rows *all = model_rows(&ui->model, ROWS_TRANSFERS);

    (void)at;
    for (size_t i = 0; i < all->count; i++) {
        const struct row_transfer *t = &all->transfers[i];

        if (t->state == TRANSFER_FAILED || text_equal(t->cause, "away") ||
            (t->state == TRANSFER_STOPPED && t->have >= t->size)) {
            return NULL;
        }
    }
    return _("only for files that you no longer share");
}

static const char *why_not_drop(const struct ui *ui, const struct selection *at)
{
    (void)ui;
    return at->user == NULL ? _("choose a peer first") : NULL;
}

static const char *why_not_pieces(const struct ui *ui,
                                  const struct selection *at)
{
    (void)at;
    return ui->view_id == VIEW_MAIN || ui->view_id == VIEW_DETAIL
               ? NULL
               : _("this view has nothing of the kind");
}

/* ---- What a key means now ----------------------------------------------- */

/* One of the rows below. */
static const struct action *row_for(enum command_kind kind)
{
    const struct action *a = action_file.rows;

    while (a->kind != kind && a + 1 < action_file.rows + action_file.count) {
        a++;
    }
    return a;
}

/* "Pause or go on": on, when all that it is about rests. */
static const struct action *pause_or_resume(const struct ui *ui,
                                            const struct selection *at)
{
    struct selection mark;
    size_t cursor = 0;
    struct main_item item;
    bool rest;

    if (views_marked(ui, &cursor, &mark)) {
        rest = main_transfer_rests(mark.state);
    } else if (directory_is_selected(at)) {
        rest = main_transfer_rests(at->state);
    } else {
        rest = is_item(ui, at, &item) &&
               main_transfer_rests(main_item_state(&item));
    }
    while (rest && views_marked(ui, &cursor, &mark)) {
        rest = main_transfer_rests(mark.state);
    }
    return row_for(rest ? COMMAND_RESUME : COMMAND_PAUSE);
}

/* What is not complete, or stopped already, can only be removed; what is not
 * here, only unpublished. */
static const struct action *stop_or_remove(const struct ui *ui,
                                           const struct selection *at)
{
    struct main_item item;

    if (!is_item(ui, at, &item)) {
        return row_for(COMMAND_STOP_SHARE);
    }
    if (item.transfer == NULL) {
        return row_for(COMMAND_UNPUBLISH);
    }
    return row_for(main_item_have(&item) < main_item_size(&item) ||
                           !main_transfer_has_all(item.transfer) ||
                           main_item_state(&item) == TRANSFER_STOPPED
                       ? COMMAND_REMOVE
                       : COMMAND_STOP_SHARE);
}

/* What is known to differ needs no second check. */
static const struct action *verify_or_repair(const struct ui *ui,
                                             const struct selection *at)
{
    struct main_item item;

    return is_item(ui, at, &item) && version_is_damaged(&item)
               ? &action_version.rows[0]
               : row_for(COMMAND_VERIFY);
}

/* ---- Doing it ----------------------------------------------------------- */

static void share(struct ui *ui, struct command *c)
{
    struct selection at;
    struct main_item item;

    views_chosen(ui, &at);
    if (is_item(ui, &at, &item) && version_has_own(&item)) {
        form_offer_additions(ui, c, at.name);
    } else {
        form_share(ui, c->group);
    }
}

static void show_hashing(struct ui *ui)
{
    if (ui->sharing == NULL) {
        ui_notice(ui, NOTICE_INFO, "%s",
                  _("Nothing is being hashed; s shares files."));
    } else {
        form_hashing(ui);
    }
}

static void download(struct ui *ui, struct command *c)
{
    (void)c;
    form_download_now(ui);
}

/* What is not here yet begins in order. */
static void turn_order(struct ui *ui, struct command *chosen)
{
    const struct row_transfer *t =
        model_transfer(&ui->model, chosen->group, chosen->name);
    struct command *c = command_copy(chosen);
    uint64_t files = 0, bytes = 0;

    if (t == NULL) {
        c->kind = COMMAND_DOWNLOAD_FILE;
        c->options = COMMAND_OPTION_IN_ORDER;
        if (ui->view_id == VIEW_MAIN && main_state_is_inside(ui)) {
            c->only = folder_marked(ui, &files, &bytes);
        }
        ui_notice(ui, NOTICE_INFO, _("%s downloads in order"), c->name);
    } else if (t->is_sequential) {
        c->options = COMMAND_OPTION_OFF;
    }
    ui_send(ui, c, NULL);
}

static void tell_order(struct ui *ui, struct ui_request *r, struct event *e)
{
    bool is_on = e->rows.kind == ROWS_TRANSFERS && e->rows.count == 1 &&
                 e->rows.transfers[0].is_sequential;

    ui_notice(ui, NOTICE_INFO,
              is_on ? _("%s downloads in order")
                    : _("%s downloads its rarest pieces first"),
              r->name);
}

static void open_outside(struct ui *ui, struct ui_request *r, struct event *e)
{
    char text[WORDING_SENTENCE];

    (void)r;
    opener_run(e);
    ui_notice(ui, e->code == 0 ? NOTICE_INFO : NOTICE_WARNING, "%s",
              e->code == 0
                  ? _("It is opened with the system's program.")
                  : wording_sentence(ui_reply_text(e), text, sizeof text));
}

/* A typed line may leave the place out. */
static bool choose_place(struct ui *ui, struct command *c)
{
    if (c->path == NULL) {
        char *dir = settings_path(ui->setup->settings, SETTING_DOWNLOAD_DIR);

        /* Without the slash, a missing directory would name the file. */
        c->path = dir != NULL ? mem_printf("%s/", dir) : NULL;
        free(dir);
        c->options |= COMMAND_OPTION_USUAL_PLACE;
    }
    return false;
}

static bool show_files(struct ui *ui, struct command *c)
{
    if (model_group(&ui->model, c->group) == NULL ||
        (c->options & COMMAND_OPTION_FRESH) != 0) {
        return false;
    }
    views_show(ui, VIEW_MAIN);
    main_state_choose_group(ui, c->group);
    ui->main->t.focus = MAIN_FILES;
    ui_refresh(ui, COMMAND_LIST_FILES, c->group);
    return true;
}

static bool show_details(struct ui *ui, struct command *c)
{
    if (c->at != NULL || !view_detail_choose(ui, c->group, c->name)) {
        return false;
    }
    look_close(ui);
    views_show(ui, VIEW_DETAIL);
    return true;
}

/* The main view, with the item chosen; false when nothing is known of it. */
static bool show_item(struct ui *ui, const struct command *c,
                      struct main_item *item)
{
    views_show(ui, VIEW_MAIN);
    if (model_group(&ui->model, c->group) != NULL) {
        main_state_choose_group(ui, c->group);
        main_state_choose_file(ui, c->name);
    }
    return main_item_find(ui, c->group, c->name, item);
}

static bool show_contents(struct ui *ui, struct command *c)
{
    static const struct row_file unknown;
    struct main_item item;

    if (c->version != NULL) {
        return false;
    }
    if (!show_item(ui, c, &item)) {
        item.file = &unknown;
    }
    folder_open(ui, &item, c->text);
    return true;
}

static bool show_look(struct ui *ui, struct command *c)
{
    struct main_item item;

    if (show_item(ui, c, &item) && main_item_is_folder(&item) &&
        c->text == NULL) {
        folder_open(ui, &item, NULL);
    } else if (c->text == NULL ||
               !text_equal(c->text, ui->main->folder.chosen) ||
               !folder_enter(ui)) {
        look_open(ui, c->group, c->name, c->text);
    }
    return true;
}

static void open_directory(struct ui *ui)
{
    (void)directory_enter(ui);
}

static const char *why_not_back(const struct ui *ui, const struct selection *at)
{
    return at->inside != NULL ||
                   (ui->view_id == VIEW_MAIN &&
                    (ui->main->look.is_open || directory_is_open(ui)))
               ? NULL
               : _("no folder is open");
}

static void go_back(struct ui *ui)
{
    if (!look_close(ui)) {
        folder_leave(ui);
    }
}

static const char *why_not_step(const struct ui *ui, const struct selection *at)
{
    (void)at;
    return look_has_photos(ui) ? NULL : _("only while a photo is shown");
}

static void step_photo(struct ui *ui, const struct command *c)
{
    if (!look_step(ui, (int)c->number)) {
        ui_notice(ui, NOTICE_INFO, "%s",
                  c->number > 0 ? _("No photo comes after this one.")
                                : _("No photo comes before this one."));
    }
}

static const char *why_not_bytes(const struct ui *ui,
                                 const struct selection *at)
{
    const struct rows *r = &ui->main->look.rows;

    (void)at;
    return r->count > 0 && r->looks->kind == LOOK_HEX
               ? NULL
               : _("only for the preview of a binary file");
}

static void turn_bytes(struct ui *ui)
{
    ui->main->look.shows_bytes = !ui->main->look.shows_bytes;
}

static bool show_transfers(struct ui *ui, struct command *c)
{
    /* That view has only main copies. */
    if (command_has(c, COMMAND_OPTION_ALL)) {
        return false;
    }
    views_show(ui, VIEW_TRANSFERS);
    tables_of(ui)->focus =
        c->kind == COMMAND_LIST ? TRANSFERS_DONE : TRANSFERS_MOVING;
    return true;
}

static void pause_all(struct ui *ui)
{
    struct command *c = command_new(
        model_is_all_paused(&ui->model) ? COMMAND_RESUME : COMMAND_PAUSE, 0);

    c->options = COMMAND_OPTION_ALL;
    ui_send(ui, c, NULL);
}

static void see_all(struct ui *ui)
{
    ui_send(ui, command_new(COMMAND_SEEN, 0), NULL);
}

static void turn_pieces(struct ui *ui, const struct command *c)
{
    if (c->text == NULL) {
        piecemap_turn(&ui->main->map);
    } else if (!piecemap_choose(&ui->main->map, c->text)) {
        ui_notice(ui, NOTICE_WARNING, "%s",
                  _("Pieces are shown by state, copies, sources or percent."));
    }
}

static void zoom_in(struct ui *ui)
{
    if (!piecemap_zoom_in(&ui->main->map)) {
        ui_notice(ui, NOTICE_INFO, "%s",
                  ui->main->map.cells == 0
                      ? _("Nothing is known of its pieces here.")
                      : _("Every piece has a cell of its own already."));
    }
}

static void zoom_out(struct ui *ui)
{
    if (!piecemap_zoom_out(&ui->main->map)) {
        ui_notice(ui, NOTICE_INFO, "%s", _("All pieces are shown."));
    }
}

/* ---- Where to write what a command makes -------------------------------- */

static const struct form write_form = {
    .title = N_("Export"),
    .lines = {{.kind = PART_BLANK},
              {PART_FIELD, N_("Write to"), "PATH",
               .must = N_("Type where to write it.")},
              {.kind = PART_BLANK}},
    .send = N_("Export"),
    .close = N_("Cancel"),
    .hint = N_("Tab Complete, next field  Enter Export  Esc Cancel"),
    .is_place = true,
    .closes = true,
};

static void write_to(struct ui *ui, struct command *c)
{
    const struct action *a = row_for(c->kind);
    char title[WORDING_MAX], help[WORDING_SENTENCE];
    struct dialog *d = form_new(ui, &write_form, c);

    dialog_set_title(d, wording_title(_(a->label), title, sizeof(title)),
                     c->name != NULL ? c->name : c->group);
    dialog_add_text(d, wording_sentence(_(a->help), help, sizeof(help)));
    ui_open(ui, d);
}

static const struct form import_form = {
    .title = N_("Import"),
    .lines = {{.kind = PART_BLANK},
              {PART_FIELD, N_(".torrent file"), "PATH",
               .must = N_("Type where the file is.")},
              {PART_FIELD, N_("Group"), "GROUP", .max = TEXT_NAME_MAX},
              {PART_FIELD, N_("Its data"), .name = "DATA"},
              {.kind = PART_BLANK},
              {.kind = PART_TEXT,
               .text = N_("A .torrent that a member exported needs only the "
                          "file, and is downloaded. For any other, name the "
                          "group and where its data is.")}},
    .send = N_("Import"),
    .close = N_("Cancel"),
    .hint = N_("Tab Complete, next field  Enter Import  Esc Cancel"),
    .closes = true,
};

static bool complete_import(struct ui *ui, struct dialog *d, struct edit *e)
{
    return e != dialog_part(d, "GROUP")->edit && form_complete_path(ui, d, e);
}

static void import_from(struct ui *ui, struct command *c)
{
    struct dialog *d = form_new(ui, &import_form, c);

    dialog_set_text(dialog_part(d, "GROUP"), ""); /* the file knows better */
    d->on_complete = complete_import;
    ui_open(ui, d);
}

static const struct form serve_form = {
    .title = N_("Serve a directory"),
    .width = 72,
    .lines = {{.kind = PART_BLANK},
              {PART_FIELD, N_("Directory"), "PATH",
               .must = N_("Type where the directory is.")},
              {PART_FIELD, N_("Group"), "GROUP", .max = TEXT_NAME_MAX},
              {.kind = PART_BLANK},
              {.kind = PART_TEXT,
               .text = N_("Everything in it is shared, and the group's list "
                          "follows its changes.")}},
    .send = N_("Serve"),
    .close = N_("Cancel"),
    .hint = N_("Tab Complete, next field  Enter Serve  Esc Cancel"),
    .is_place = true,
    .closes = true,
};

enum { SERVE_STOP = FORM_BROWSE + 1 };

static bool on_serve(struct ui *ui, struct dialog *d, int button)
{
    struct command *c = d->data;

    c->kind = button == SERVE_STOP ? COMMAND_UNSERVE : COMMAND_SERVE;
    return form_answer(ui, d, button == SERVE_STOP ? FORM_SEND : button);
}

/* A dataset may be useless without its hidden files, so the answer names the
 * first of them. */
static void say_served(struct ui *ui, struct ui_request *r, struct event *e)
{
    enum { NAMED = 3 };
    const char *list = rows_value(&e->rows, LEFTOUT_KEY);
    struct leftout_entry entry;
    char *names = NULL;
    unsigned count = 0;

    for (; leftout_next(&list, &entry); free(entry.path)) {
        const bool is_hidden =
            entry.cause == LEFTOUT_TEMPORARY &&
            strcmp(pathname_base(entry.path), ".p2pignore") != 0;

        if (is_hidden && count++ <= NAMED) {
            commalist_add(&names, count <= NAMED ? entry.path : "...");
        }
    }
    if (names == NULL) {
        ui_notice_about(ui, NOTICE_DONE, r->group,
                        _("The directory is served to %s"), ui_subject(r));
        return;
    }
    ui_notice_about(ui, NOTICE_WARNING, r->group,
                    _("Served to %s without hidden or temporary names: %s"),
                    ui_subject(r), names);
    free(names);
}

/* An empty directory has no file whose question could stop it. */
static void serve(struct ui *ui, struct command *c)
{
    struct dialog *d = form_new(ui, &serve_form, c);
    struct button *stop = dialog_button(d, FORM_CLOSE); /* Cancel stays last */

    stop->number = SERVE_STOP;
    dialog_set_label(stop, _("Stop serving"));
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    d->on_button = on_serve;
    d->on_complete = complete_import;
    ui_open(ui, d);
}

/* ---- Questions ---------------------------------------------------------- */

static void ask_to_drop(struct ui *ui, struct command *c)
{
    confirm(ui, c, mem_printf(_("Drop %s?"), c->user),
            mem_strdup(_("Its connections for this file end now, and for 10 "
                         "minutes it is not let in again. It stays a member "
                         "of the group.")),
            _("Drop"), _("Cancel"));
}

static void ask_to_clear(struct ui *ui, struct command *c)
{
    confirm(ui, c, mem_strdup(_("Clear finished files?")),
            mem_strdup(_("Files that are complete and no longer shared, and "
                         "those whose data is gone, leave the list. Nothing is "
                         "deleted from your disk.")),
            _("Clear"), _("Cancel"));
}

/* ---- Afterwards --------------------------------------------------------- */

/* The engine says itself what becomes of a file; twice would be noise. */
static bool is_said(const struct ui *ui, const struct ui_request *r)
{
    size_t i;

    for (i = 0; i < FILE_NOTICES && r->name != NULL; i++) {
        const struct model_notice *n = model_notice(&ui->model, i);

        if (n != NULL && n->text != NULL && n->level == NOTICE_DONE &&
            n->time + FILE_SECONDS >= ui_wall(ui) &&
            (text_equal(n->name, r->name) ||
             strncmp(n->text, r->name, strlen(r->name)) == 0)) {
            return n->name != NULL; /* else ours, of the key before */
        }
    }
    return false;
}

/* If a pause remains, the engine's warning is the answer. */
static bool is_resume_said(const struct ui *ui, const struct ui_request *r)
{
    return toast_warns(&ui->toast) || is_said(ui, r);
}

static void refresh_files(struct ui *ui, const struct ui_request *r)
{
    ui_refresh(ui, COMMAND_LIST_FILES, r->group);
}

/* ---- The rows ----------------------------------------------------------- */

/* clang-format off */
static const struct action rows[] = {
    {"group.export", ACTION_MENU_GROUP, N_("Export membership..."), NULL, NULL,
     "export_member", NULL, "GROUP DIRECTORY",
     N_("write your key, certificate and the group's root as PEM files"),
     ACTION_IN_GROUPS, COMMAND_EXPORT_MEMBER,
     .form = write_to},
    {"file.share", ACTION_MENU_FILE, N_("Share files..."), "s F7", N_("Share"),
     "upload_file", "share", "PATH [GROUP] [PIECE_SIZE] [--all] [--watch] [--replace] [--as=NAME]",
     N_("share a file or a folder; it stays where it is"),
     ACTION_ANYWHERE, COMMAND_UPLOAD_FILE, .why_not = why_not_share,
     .ask = form_turn_upload,
     .form = share, .done = N_("%s is shared"), .failed = N_("Cannot share %s"),
     .is_said = is_said, .after = refresh_files},
    {"file.hashing", ACTION_MENU_FILE, N_("What is hashed..."), NULL, NULL,
     "hashing", NULL, "",
     N_("show the files that are being hashed to be shared"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = show_hashing},
    {"file.download", ACTION_MENU_FILE, N_("Download"), "d F5", N_("Download"),
     "download_file", "download get",
     "[GROUP] FILE [TO] [--only=INSIDE] [--exclude=PATTERN] [--sequential] [--adopt] [--keep] [--no-keep] [--version=VERSION]",
     N_("download a file from the members who have it"),
     ACTION_IN_FILES, COMMAND_DOWNLOAD_FILE, .why_not = why_not_load,
     .form = download, .show = choose_place, .on_directory = form_download_now,
     .done = N_("%s is complete and verified"),
     .failed = N_("Cannot download %s"), .is_said = is_said},
    {"file.download_to", ACTION_MENU_FILE, N_("Download to..."), "D", NULL,
     NULL, NULL, "",
     N_("download, and ask where to"),
     ACTION_IN_FILES, ACTION_LOCAL, .act = form_download},
    /* Before file.info, which has the same key. */
    {"file.download_shown", ACTION_MENU_NONE, N_("Download"), "Enter", N_("Download"),
     NULL, NULL, "",
     N_("download the file that the preview shows"),
     ACTION_IN_OFFER, ACTION_LOCAL, .why_not = why_not_offered,
     .act = form_download_shown},
    {"file.info", ACTION_MENU_FILE, N_("Details"), "Enter", N_("Open"),
     "info", NULL, "[GROUP] FILE [--at=PATH]",
     N_("show a file's details"),
     ACTION_IN_FILES, COMMAND_INFO, .show = show_details, .shows_rows = true,
     .on_directory = form_directory_details},
    {"file.contents", ACTION_MENU_NONE, N_("Look inside"), NULL, NULL,
     "contents", NULL, "GROUP FILE [INSIDE] [--version=VERSION]",
     N_("list what is in a folder, without downloading it"),
     ACTION_IN_FILES, COMMAND_CONTENTS, .group_in_use = true,
     .show = show_contents, .answer = form_past_files},
    {"file.look", ACTION_MENU_FILE, N_("Look inside"), NULL, NULL,
     "look", NULL, "GROUP FILE [INSIDE]",
     N_("show the beginning of a file, without downloading it"),
     ACTION_IN_FILES, COMMAND_LOOK, .group_in_use = true, .show = show_look,
     .on_directory = open_directory},
    {"file.back", ACTION_MENU_NONE, N_("Back"), "Backspace", N_("Back"),
     NULL, NULL, "",
     N_("close the preview, or leave a folder"),
     ACTION_IN_FILES, ACTION_LOCAL, .why_not = why_not_back, .act = go_back},
    {"photo.next", ACTION_MENU_NONE, N_("Next photo"), "Right", N_("Next photo"),
     NULL, NULL, "",
     N_("show the next photo of the list"),
     ACTION_IN_PREVIEW, ACTION_LOCAL, .why_not = why_not_step, .run = step_photo,
     .value = 1},
    {"photo.before", ACTION_MENU_NONE, N_("Previous photo"), "Left", N_("Previous photo"),
     NULL, NULL, "",
     N_("show the previous photo of the list"),
     ACTION_IN_PREVIEW, ACTION_LOCAL, .why_not = why_not_step, .run = step_photo,
     .value = -1},
    {"file.bytes", ACTION_MENU_NONE, N_("Bytes"), "b", NULL,
     NULL, NULL, "",
     N_("toggle the hex dump of a binary file"),
     ACTION_IN_PREVIEW, ACTION_LOCAL, .why_not = why_not_bytes, .act = turn_bytes},
    {"file.open", ACTION_MENU_FILE, N_("Open outside"), "e", N_("Open outside"),
     "open", NULL, "GROUP FILE [INSIDE]",
     N_("open a downloaded file in its default application"),
     ACTION_IN_FILES, COMMAND_OPEN, .group_in_use = true, .answer = open_outside,
     .why_not = why_not_open, .failed = N_("Cannot open %s")},
    {"file.list", ACTION_MENU_FILE, N_("Files of the group"), NULL, NULL,
     "list_files", "files ls", "GROUP [--fresh]",
     N_("list what members share in a group"),
     ACTION_ANYWHERE, COMMAND_LIST_FILES, .group_in_use = true,
     .show = show_files, .has_no_entry = true},
    {"file.mine", ACTION_MENU_FILE, N_("My shared files"), NULL, NULL,
     "list", NULL, "",
     N_("list what you share"),
     ACTION_ANYWHERE, COMMAND_LIST, .offline = true, .show = show_transfers,
     .has_no_entry = true},
    {"file.serve", ACTION_MENU_FILE, N_("Serve directory..."), NULL, NULL,
     "serve", NULL, "DIRECTORY [GROUP] [--all]",
     N_("share every file of a directory and publish its changes"),
     ACTION_ANYWHERE, COMMAND_SERVE, .form = serve,
     .answer = say_served, .after = refresh_files},
    {"file.unserve", ACTION_MENU_FILE, N_("Stop serving..."), NULL, NULL,
     "unserve", NULL, "DIRECTORY [GROUP]",
     N_("stop serving a directory; its files stay in the group's list"),
     ACTION_ANYWHERE, COMMAND_UNSERVE, .has_no_entry = true,
     .done = N_("The directory is not served any more")},
    {"file.stop", ACTION_MENU_FILE, N_("Stop or remove..."), "x F8", N_("Stop"),
     "stop_share", "unshare", "[GROUP] FILE",
     N_("stop seeding a file; it stays on your disk and in the group's list"),
     ACTION_IN_FILES, COMMAND_STOP_SHARE, .takes_away = true,
     .why_not = why_not_stop, .marks = ACTION_MARKS_HERE,
     .means = stop_or_remove, .asks = SETTING_ASK_STOP, .ask_about = form_remove,
     .runs_if_typed = true,
     .done = N_("%s is not shared by you any more"),
     .failed = N_("Cannot stop sharing %s")},
    {"file.unpublish", ACTION_MENU_FILE, N_("Unpublish..."), NULL, NULL,
     "unpublish", NULL, "GROUP FILE",
     N_("take it off the group's list; all copies stay"),
     ACTION_IN_FILES, COMMAND_UNPUBLISH, .takes_away = true, .has_no_entry = true,
     .group_in_use = true, .marks = ACTION_MARKS_ALL,
     .asks = SETTING_ASK_UNPUBLISH, .ask_about = form_remove,
     .done = N_("%s is removed from the group; all copies stay"),
     .failed = N_("Cannot unpublish %s"), .after = refresh_files},
    {"file.verify", ACTION_MENU_FILE, N_("Verify again"), "v", NULL,
     "verify", NULL, "[GROUP] FILE [--repair] [--at=PATH]",
     N_("hash the file on disk again and compare"),
     ACTION_IN_FILES, COMMAND_VERIFY, .why_not = why_not_here,
     .marks = ACTION_MARKS_ALL, .means = verify_or_repair,
     .done = N_("%s is verified"),
     .failed = N_("Cannot verify %s"), .is_said = is_said},
    {"file.copy", ACTION_MENU_FILE, N_("Copy name, hash..."), "y", NULL,
     "copy", NULL, "",
     N_("copy the chosen name, or a member's key, for pasting elsewhere"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = form_copy},
    {"file.export", ACTION_MENU_FILE, N_("Export .torrent..."), NULL, NULL,
     "export", NULL, "GROUP FILE PATH",
     N_("write the item as a .torrent file for other programs"),
     ACTION_IN_FILES, COMMAND_EXPORT, .group_in_use = true, .form = write_to,
     .failed = N_("Cannot export %s")},
    {"file.import", ACTION_MENU_FILE, N_("Import .torrent..."), NULL, NULL,
     "import", NULL, "PATH [GROUP] [DATA]",
     N_("add an item from a .torrent file; DATA is where its files are"),
     ACTION_ANYWHERE, COMMAND_IMPORT, .form = import_from,
     .done = N_("Imported")},
    {"transfer.list", ACTION_MENU_TRANSFER, N_("All transfers"), NULL, NULL,
     "show_downloads", "downloads", "[--all]",
     N_("list this computer's downloads and shares"),
     ACTION_ANYWHERE, COMMAND_SHOW_DOWNLOADS, .offline = true,
     .show = show_transfers, .shows_rows = true, .has_no_entry = true},
    {"transfer.pause", ACTION_MENU_TRANSFER, N_("Pause or resume"), "p", N_("Pause"),
     "pause", NULL, "[GROUP] [FILE] [--all]",
     N_("pause a download, or all present ones; --all stops all file traffic"),
     ACTION_IN_FILES, COMMAND_PAUSE, .why_not = why_not_here,
     .marks = ACTION_MARKS_ALL, .means = pause_or_resume,
     .done = N_("%s is paused"), .failed = N_("Cannot pause %s")},
    {"transfer.resume", ACTION_MENU_NONE, N_("Resume"), NULL, N_("Resume"),
     "resume", NULL, "[GROUP] [FILE] [--all]",
     N_("resume one paused file, or each; --all ends 'pause --all'"),
     ACTION_IN_FILES, COMMAND_RESUME, .why_not = why_not_resume,
     .marks = ACTION_MARKS_ALL, .done = N_("%s is resumed"),
     .failed = N_("Cannot resume %s"), .is_said = is_resume_said},
    {"transfer.sequential", ACTION_MENU_TRANSFER, N_("Download in order"), "O", NULL,
     "sequential", NULL, "[GROUP] FILE [--off]",
     N_("download a file sequentially, so that it can be played meanwhile"),
     ACTION_IN_FILES, COMMAND_SEQUENTIAL, .form = turn_order,
     .answer = tell_order},
    {"transfer.pause_all", ACTION_MENU_TRANSFER, N_("Pause all"), "P", NULL,
     NULL, NULL, "",
     N_("stop all downloads and uploads, or let them go on again"),
     ACTION_ANYWHERE, ACTION_LOCAL, .act = pause_all},
    {"transfer.pieces", ACTION_MENU_TRANSFER, N_("Next view of pieces"), "o", N_("View"),
     "picture", NULL, "[PICTURE]",
     N_("show pieces by state, copies, sources or percent"),
     ACTION_IN_PIECES, ACTION_LOCAL, .why_not = why_not_pieces,
     .run = turn_pieces},
    {"transfer.pieces_of", ACTION_MENU_NONE, N_("Next view of pieces"), "o", NULL,
     NULL, NULL, "",
     N_("switch to the next view of the chosen file's pieces"),
     ACTION_IN_FILES | ACTION_IN_PEERS, ACTION_LOCAL, .why_not = why_not_pieces,
     .run = turn_pieces},
    {"transfer.zoom_in", ACTION_MENU_NONE, N_("Zoom in"), "+", N_("Magnify"),
     NULL, NULL, "",
     N_("zoom the piece map in on the cursor's row"),
     ACTION_IN_PIECES, ACTION_LOCAL, .act = zoom_in},
    {"transfer.zoom_out", ACTION_MENU_NONE, N_("Zoom out"), "-", NULL,
     NULL, NULL, "",
     N_("zoom the piece map out"),
     ACTION_IN_PIECES, ACTION_LOCAL, .act = zoom_out},
    {"transfer.peers", ACTION_MENU_TRANSFER, N_("Peers"), NULL, NULL,
     "peers", NULL, "[GROUP] FILE",
     N_("list the peers of a file, with their load and rates"),
     ACTION_IN_FILES, COMMAND_PEERS, .shows_rows = true, .has_no_entry = true},
    {"transfer.locate", ACTION_MENU_NONE, N_("Locate a piece"), NULL, NULL,
     "locate", NULL, "GROUP FILE PIECE",
     N_("ask the tracker who has a piece"),
     ACTION_IN_FILES, COMMAND_LOCATE, .group_in_use = true, .shows_rows = true},
    {"transfer.announce", ACTION_MENU_TRANSFER, N_("Ask for peers now"), "a", NULL,
     "announce", NULL, "[GROUP] FILE",
     N_("ask the tracker who has a file, and connect to them again now"),
     ACTION_IN_FILES, COMMAND_ANNOUNCE, .done = N_("Done.")},
    {"transfer.drop_peer", ACTION_MENU_TRANSFER, N_("Drop this peer..."), "b", N_("Drop"),
     "drop_peer", NULL, "GROUP FILE USER",
     N_("end a peer's connections for a file, and refuse it for 10 minutes"),
     ACTION_IN_PEERS | ACTION_IN_TAKERS, COMMAND_DROP_PEER, .takes_away = true,
     .why_not = why_not_drop, .ask = ask_to_drop},
    {"transfer.remove", ACTION_MENU_TRANSFER, N_("Remove..."), NULL, N_("Remove"),
     "remove", NULL, "[GROUP] FILE [--delete] [--at=PATH]",
     N_("forget a file and delete the download; an original only with --delete"),
     ACTION_IN_FILES, COMMAND_REMOVE, .takes_away = true, .has_no_entry = true,
     .why_not = why_not_here, .marks = ACTION_MARKS_HERE,
     .asks = SETTING_ASK_REMOVE, .ask_about = form_remove,
     .done = N_("%s is removed from this computer"),
     .failed = N_("Cannot remove %s"), .after = refresh_files},
    {"transfer.undo", ACTION_MENU_TRANSFER, N_("Restore last removal"), "u", NULL,
     "undo", NULL, "",
     N_("undo the last removal, within 10 minutes"),
     ACTION_ANYWHERE, COMMAND_UNDO, .offline = false},
    {"transfer.forget", ACTION_MENU_NONE, N_("Forget..."), NULL, NULL,
     "forget", NULL, "[GROUP] FILE [--at=PATH]",
     N_("forget a file; its data stays on this computer"),
     ACTION_IN_FILES, COMMAND_FORGET, .takes_away = true,
     .why_not = why_not_here, .marks = ACTION_MARKS_HERE,
     .asks = SETTING_ASK_REMOVE, .ask_about = form_remove,
     .done = N_("%s left your list; its data stays"), .after = refresh_files},
    {"news.seen_all", ACTION_MENU_NONE, N_("All seen"), "C", N_("All seen"),
     NULL, NULL, "",
     N_("mark the files of all groups as seen"),
     ACTION_IN_NEWS, ACTION_LOCAL, .act = see_all},
    {"transfer.clear", ACTION_MENU_TRANSFER, N_("Clear finished..."), "C", NULL,
     "clear", NULL, "",
     N_("forget files that are complete and no longer shared; data stays"),
     ACTION_IN_FILES, COMMAND_CLEAR, .why_not = why_not_clear,
     .ask = ask_to_clear},
};
/* clang-format on */

const struct action_rows action_file = {rows, sizeof rows / sizeof rows[0]};
