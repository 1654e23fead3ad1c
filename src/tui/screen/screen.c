/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/screen.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "tui/command/action.h"
#include "tui/form/form_turn.h"
#include "tui/form/takeover.h"
#include "tui/pane/groups_state.h"
#include "tui/pane/main.h"
#include "tui/setting/options.h"
#include "tui/view/adopt.h"
#include "tui/widget/dialog.h"
#include "tui/terminal/draw.h"
#include "tui/screen/footer.h"
#include "tui/form/form.h"
#include "tui/screen/frame_context.h"
#include "tui/screen/help.h"
#include "tui/terminal/key.h"
#include "tui/widget/layout.h"
#include "tui/screen/menu.h"
#include "tui/command/perform.h"
#include "tui/form/limitline.h"
#include "tui/screen/prompt.h"
#include "tui/setting/setting.h"
#include "tui/ui/setup.h"
#include "tui/form/sharing.h"
#include "tui/screen/statusline.h"
#include "tui/screen/tabs.h"
#include "tui/screen/typed_command.h"
#include "tui/ui/tables.h"
#include "tui/ui/argument.h"
#include "tui/ui/band.h"
#include "tui/ui/itemname.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/view/views.h"
#include "tui/ui/wording.h"
#include "tui/page/page.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { SCREEN_WHEEL = 3 /* lines a turn of the wheel moves */ };
enum { SCREEN_JOINED_S = 10 /* that "NAME joined." is shown at least */ };

struct screen {
    struct ui *ui;
    struct menu menu;
    struct help help;
    struct prompt prompt;
    struct typed_command typed;
    int64_t ctrl_c_ms; /* of the last one; 0 none */
    bool was_logged_in;
    char *last_user;     /* who was logged in, offered for the next login */
    size_t next_command; /* of the setup's */
    struct hit clicked;  /* last, with no key since */
    bool has_clicked;    /* anywhere, with no key since */
    struct frame_context shown; /* of the last frame */
};

struct ui *screen_ui(struct screen *s)
{
    return s->ui;
}

const struct menu *screen_menu(const struct screen *s)
{
    return &s->menu;
}

/* The engine reports from now on, even before anything is chosen. */
static void start_watching(struct ui *ui)
{
    struct command *c = command_new(COMMAND_WATCH, 0);

    c->number = ui->watches_takers ? COMMAND_WATCH_TAKERS : 0;
    ui_send(ui, c, ui_ignore_reply);
}

static void open_first_page(struct ui *ui)
{
    const struct tui_setup *setup = ui->setup;
    uint8_t *kept = NULL;

    if (setup->invitation != NULL) {
        page_join(ui, setup->invitation, NULL);
    } else if (setup->invitation_path != NULL &&
               fd_read_file(setup->invitation_path, EDIT_MAX, &kept, NULL) ==
                   0) {
        page_join(ui, (char *)kept, NULL);
    } else if (setup->first_run) {
        page_first(ui);
    }
    ui->login_offered = ui->dialog_count > 0;
    mem_free_secret((char *)kept);
}

struct screen *screen_new(struct link *link, const struct tui_setup *setup,
                          enum glyph_tier tier)
{
    struct screen *s = mem_calloc(1, sizeof(*s));

    s->ui = ui_new(link, setup, tier);
    s->ui->answered = perform_answered;
    s->ui->refuse = form_error;
    s->ui->name_in = itemname_in;
    views_make(s->ui);
    adopt_on_screen(s->ui, true);
    edit_init(&s->prompt.edit, 0, false);
    if (setup->history_path != NULL &&
        settings_on(setup->settings, SETTING_HISTORY)) {
        typed_load(&s->prompt.history, setup->history_path);
    }
    if (setup->options != NULL) {
        takeover_register(setup->options->state_dir);
    }
    start_watching(s->ui);
    open_first_page(s->ui);
    typed_command_restore(&s->typed, s->ui);
    return s;
}

void screen_free(struct screen *s)
{
    if (s == NULL) {
        return;
    }
    if (s->ui->setup->history_path != NULL &&
        settings_on(s->ui->setup->settings, SETTING_HISTORY)) {
        typed_save(&s->prompt.history, s->ui->setup->history_path);
    }
    prompt_close(&s->prompt);
    help_close(&s->help);
    views_free(s->ui);
    sharing_free(s->ui->sharing);
    s->ui->sharing = NULL;
    ui_free(s->ui);
    free(s->last_user);
    free(s);
}

/* ---- Events ----------------------------------------------------------- */

/* Commands of the command line run as soon as there is a session to run them
 * in, in their order. */
static void run_setup_commands(struct screen *s)
{
    const struct tui_setup *setup = s->ui->setup;

    while (s->next_command < setup->command_count) {
        views_update(s->ui);
        perform_line(s->ui, setup->commands[s->next_command++]);
    }
}

static void handle_session(struct screen *s)
{
    struct ui *ui = s->ui;
    bool logged_in = model_is_logged_in(&ui->model);

    if (logged_in && (!s->was_logged_in ||
                      !text_equal(s->last_user, model_user(&ui->model)))) {
        ui->login_offered = false; /* and again when this login ends */
        model_end_concern(&ui->model, CONCERN_PASSWORD);
        mem_set_string(&s->last_user, model_user(&ui->model));
        start_watching(ui);
        ui_refresh(ui, COMMAND_LIST_GROUPS, NULL);
        ui_refresh(ui, COMMAND_LIST_REQUESTS, NULL);
    }
    s->was_logged_in = logged_in;
    if (model_is_connected(&ui->model)) {
        run_setup_commands(s);
    }
    /* The page would take the next typed command for a password. */
    if (!logged_in && model_is_connected(&ui->model) && !ui->login_offered &&
        ui_dialog(ui) == NULL && !s->typed.needs_no_colon) {
        ui->login_offered = true;
        page_login(ui, s->last_user);
    }
}

static void follow_action(struct ui *ui)
{
    if (ui->wants_command != NULL) {
        struct command *c = ui->wants_command;

        ui->wants_command = NULL;
        views_update(ui);
        perform_command(ui, c);
    }
    if (ui->wants_line != NULL) {
        char *line = ui->wants_line;

        ui->wants_line = NULL;
        views_update(ui);
        perform_line(ui, line);
        free(line);
    }
    if (ui->wants_action != NULL) {
        views_update(ui);
        perform_action(ui, action_find(ui->wants_action));
        ui->wants_action = NULL;
    }
}

void screen_event(struct screen *s, struct event *e, int64_t now_ms)
{
    bool session = e->kind == EVENT_SESSION;
    bool asked = e->kind == EVENT_NOTICE && e->level == NOTICE_ASK;
    struct page *page = page_of(ui_dialog(s->ui));

    s->ui->now_ms = now_ms;
    if (page != NULL) {
        page_hear(page, e);
    } else if (e->rows.kind == ROWS_GROUPS && ui_dialog(s->ui) != NULL) {
        ui_dialog(s->ui)->is_laid_out = false; /* it may count members */
    }
    form_turn_note(s->ui, &e->rows);
    ui_event(s->ui, e);
    if (session) {
        views_update(s->ui);
        handle_session(s);
    }
    if (asked && model_is_logged_in(&s->ui->model)) {
        ui_refresh(s->ui, COMMAND_LIST_REQUESTS, NULL);
    }
    follow_action(s->ui);
}

void screen_tick(struct screen *s, int64_t now_ms)
{
    s->ui->now_ms = now_ms;
    struct dialog *d = ui_dialog(s->ui);

    if (page_of(d) != NULL) {
        page_tick(page_of(d));
    }
    if (d != NULL && dialog_tick(d)) {
        s->ui->dirty = true;
    }
    if (!s->prompt.open && !s->menu.open && !s->help.open) {
        form_turn_ask_next(s->ui);
    }
    band_tick(s->ui);
    if (toast_tick(&s->ui->toast, now_ms)) {
        s->ui->dirty = true;
    }
}

int64_t screen_due_ms(const struct screen *s)
{
    const struct dialog *d = ui_dialog(s->ui);
    int64_t band = band_due_ms(s->ui), toast = toast_due_ms(&s->ui->toast);

    if (d != NULL && dialog_wants_tick(d)) {
        return s->ui->now_ms;
    }
    if (page_of(d) != NULL && page_of(d)->due_ms != 0) {
        return page_of(d)->due_ms;
    }
    return band < 0 || (toast >= 0 && toast < band) ? toast : band;
}

/* ---- Keys ------------------------------------------------------------- */

static void press(struct ui *ui, struct dialog *d, int button)
{
    if (button != DIALOG_NONE && dialog_press(d, ui, button)) {
        ui_close(ui, d);
    }
}

static void handle_ctrl_c(struct screen *s)
{
    struct ui *ui = s->ui;

    if (s->ctrl_c_ms > 0 && ui->now_ms - s->ctrl_c_ms < SCREEN_CTRL_C_MS) {
        ui_quit(ui);
        return;
    }
    s->ctrl_c_ms = ui->now_ms;
    if (ui_dialog(ui) == NULL) {
        perform_action(ui, action_find("screen.quit"));
    } else if (page_of(ui_dialog(ui)) != NULL) {
        page_say(page_of(ui_dialog(ui)), NOTICE_INFO, "%s",
                 _("Ctrl-C once more quits."));
    } else {
        dialog_set_problem(ui_dialog(ui), NULL);
        ui_notice(ui, NOTICE_INFO, "%s", _("Ctrl-C once more quits."));
    }
}

static unsigned contexts(const struct screen *s)
{
    return tables_contexts(s->ui);
}

static const struct action *action_of_key(const struct screen *s, int key)
{
    char name[KEY_NAME_MAX];

    return perform_action_of_key(s->ui, key_label(key, name));
}

/* A key that means something elsewhere says so instead of being dead. */
static void tell_where(struct screen *s, int key)
{
    const unsigned of_file =
        ACTION_IN_FILES | ACTION_IN_PIECES | ACTION_IN_PEERS;
    const unsigned administration =
        ACTION_IN_GROUPS | ACTION_IN_REQUESTS | ACTION_IN_MEMBERS;
    unsigned here = contexts(s);
    char name[KEY_NAME_MAX], title[WORDING_MAX];
    const char *label = key_label(key, name);
    const struct action *a = NULL;

    if ((here & of_file) != 0) {
        a = action_for_key(label, of_file);
    } else if ((here & administration) != 0) {
        a = action_for_key(label, administration);
    }
    a = a != NULL ? a : action_for_key(label, ACTION_ANYWHERE);
    if (a != NULL && a->menu != ACTION_MENU_NONE) {
        ui_notice(s->ui, NOTICE_INFO,
                  _("%s: not in this pane; ? lists its keys"),
                  wording_title(_(a->label), title, sizeof(title)));
    }
}

/* A typed word gets one notice, not one for each letter. */
static void tell_once(struct ui *ui, const char *text)
{
    if (!text_equal(ui->toast.text, text) &&
        !text_equal(ui->toast.next, text)) {
        ui_notice(ui, NOTICE_INFO, "%s", text);
    }
}

/* ":help WORD": a page, or one command in full. */
static void explain(struct ui *ui, const char *word)
{
    const struct action *a = action_find_command(word);
    char help[WORDING_SENTENCE], title[WORDING_MAX];
    char *text;

    if (a == NULL) {
        ui->wants_help = strcmp(word, "keys") == 0    ? HELP_KEYS
                         : strcmp(word, "signs") == 0 ? HELP_SIGNS
                         : word[0] == '\0'            ? HELP_COMMON
                                                      : HELP_COMMANDS;
        return;
    }
    text = mem_printf(":%s %s\n\n%s", a->command, a->arguments,
                      wording_sentence(_(a->help), help, sizeof(help)));
    form_message(ui, wording_title(_(a->label), title, sizeof(title)), text);
    free(text);
}

/* What an action asked of the screen itself. */
static void follow_wishes(struct screen *s)
{
    struct ui *ui = s->ui;

    if (ui->wants_word != NULL) {
        explain(ui, ui->wants_word);
        free(ui->wants_word);
        ui->wants_word = NULL;
    }
    if (ui->wants_help != HELP_NONE) {
        help_open(&s->help, ui->wants_help, contexts(s), ui->tier);
        ui->wants_help = HELP_NONE;
    }
    if (ui->wants_prompt != NULL) {
        char *line = mem_printf("%s ", ui->wants_prompt);

        prompt_open(&s->prompt, line);
        free(line);
        ui->wants_prompt = NULL;
    }
    follow_action(ui);
}

/* Esc or Alt with a digit is a function key, for terminals that keep those to
 * themselves; Alt with a letter opens a menu. */
static int translate(int key)
{
    if (key >= KEY_ALT + '1' && key <= KEY_ALT + '9') {
        return KEY_F1 + (key - KEY_ALT - '1');
    }
    return key == KEY_ALT + '0' ? KEY_F10 : key;
}

/* The menu that is most likely wanted here. */
static enum action_menu menu_for(const struct screen *s)
{
    if (!model_is_logged_in(&s->ui->model)) {
        return ACTION_MENU_ACCOUNT;
    }
    if (main_groups_is_welcome(s->ui) ||
        (contexts(s) &
         (ACTION_IN_GROUPS | ACTION_IN_REQUESTS | ACTION_IN_MEMBERS)) != 0) {
        return ACTION_MENU_GROUP;
    }
    if ((contexts(s) & ACTION_IN_TRACKERS) != 0) {
        return ACTION_MENU_CLUSTER;
    }
    return (contexts(s) & (ACTION_IN_PIECES | ACTION_IN_PEERS)) != 0
               ? ACTION_MENU_TRANSFER
               : ACTION_MENU_FILE;
}

static bool opens_menu(struct screen *s, int key)
{
    enum action_menu menu;

    if (key == 'm' || key == KEY_F10 - 1) {
        menu_open(&s->menu, menu_for(s), s->ui);
        return true;
    }
    if (key > KEY_ALT && key < KEY_ALT + KEY_FIRST_NAMED) {
        menu = menu_of_letter(key - KEY_ALT);
        if (menu != ACTION_MENU_NONE) {
            menu_open(&s->menu, menu, s->ui);
        }
        return true;
    }
    return false;
}

/* Esc first takes a filter away; then it leaves the view, as q does. */
static bool leads_back(struct ui *ui, int key)
{
    if (key == KEY_ESCAPE && views_filter(ui, NULL)) {
        return true;
    }
    return views_back(ui);
}

/* While an action waits for a person, Enter runs it on the chosen one, and any
 * key that does not move in the list cancels it. True: the key is used. */
static bool pending_key(struct ui *ui, int key)
{
    struct groups_view *v = groups_state(ui);
    const char *id = v->pending;

    if (id == NULL || tables_key(ui, key)) {
        return id != NULL;
    }
    v->pending = NULL;
    if (key == KEY_RETURN) {
        perform_action(ui, action_find(id));
    }
    return key == KEY_RETURN;
}

/* "NAME joined." waits for a user who is away, and goes with a later key. "!"
 * and ":advice" still lead to its details. */
static void dismiss_joined(struct ui *ui, int key)
{
    const struct event *told = ui->model.concerns[CONCERN_FRIEND];

    if (told != NULL && ui->model.friend_count == 1 && key != '!' &&
        key != ':' && ui_wall(ui) - told->time >= SCREEN_JOINED_S) {
        model_end_concern(&ui->model, CONCERN_FRIEND);
    }
}

static void view_key(struct screen *s, int key)
{
    const struct action *a;

    dismiss_joined(s->ui, key);
    if (pending_key(s->ui, key) || opens_menu(s, key)) {
        return;
    }
    if (key == ':') {
        prompt_open(&s->prompt, "");
        return;
    }
    if (s->typed.needs_no_colon && typed_command_is_letter(key)) {
        prompt_open(&s->prompt, (char[]){(char)key, '\0'});
        return;
    }
    if (s->typed.needs_no_colon && key == KEY_ESCAPE) {
        typed_command_set(&s->typed, s->ui, false);
        return;
    }
    key = main_groups_welcome_key(s->ui, key);
    if (key == 'c' && s->ui->view_id == VIEW_MAIN &&
        !model_is_logged_in(&s->ui->model)) {
        page_start(s->ui); /* it creates the account as well */
        return;
    }
    if (views_key(s->ui, key)) {
        return;
    }
    if ((key == 'q' || key == KEY_ESCAPE) && leads_back(s->ui, key)) {
        return;
    }
    a = action_of_key(s, key);
    if (a != NULL) {
        perform_action(s->ui, a);
    } else if (key_layout_hint(key) != NULL) {
        tell_once(s->ui, key_layout_hint(key));
    } else {
        tell_where(s, key);
    }
}

/* Close what would swallow a command that is typed without a colon. */
static void make_way(struct screen *s, int key)
{
    if (s->typed.needs_no_colon && !s->help.is_typing &&
        typed_command_is_letter(key)) {
        s->help.open = false;
        groups_state(s->ui)->pending = NULL;
    }
    if (!s->help.open) {
        typed_command_dismiss(&s->typed, s->ui, &s->prompt, key);
    }
}

static void dispatch(struct screen *s, int key)
{
    struct dialog *d = ui_dialog(s->ui);
    const struct action *a;

    if (s->help.open) {
        a = help_key(&s->help, key);
        if (a != NULL) {
            perform_action(s->ui, a);
        }
    } else if (page_of(d) != NULL) {
        if (!typed_command_key(&s->typed, s->ui, &s->prompt, key)) {
            page_key(page_of(ui_dialog(s->ui)), key);
        }
    } else if (d != NULL) {
        press(s->ui, d, dialog_key(d, s->ui, key, s->ui->now_ms));
    } else if (s->prompt.open) {
        prompt_key(&s->prompt, s->ui, key);
    } else if (s->ui->limits.is_open && !s->menu.open) {
        limitline_key(s->ui, key);
    } else if (s->menu.open) {
        a = menu_key(&s->menu, key);
        if (a != NULL) {
            perform_entry(s->ui, a);
        }
    } else if (tables_of(s->ui)->is_typing) {
        tables_type(s->ui, key, NULL);
        if (key == KEY_RETURN &&
            tables_chosen(tables_of(s->ui), tables_of(s->ui)->focus) == NULL) {
            (void)views_key(s->ui, key); /* it may look further */
        }
    } else {
        view_key(s, key);
    }
}

void screen_key(struct screen *s, int key, int64_t now_ms)
{
    struct ui *ui = s->ui;

    views_update(ui);
    ui->now_ms = now_ms;
    ui->dirty = true;
    ui->keys++;
    ui->urgent = true;
    toast_seen(&ui->toast, now_ms);
    s->clicked.kind = HIT_NOTHING;
    s->has_clicked = false;
    key = translate(key);
    switch (key) {
    case KEY_CTRL_C:
        handle_ctrl_c(s);
        break;
    case KEY_CTRL_L:
        ui->wishes |= UI_REPAINT;
        break;
    case KEY_CTRL_Z:
        ui->wishes |= UI_SUSPEND;
        break;
    default:
        /* What is typed behind q is meant for the shell. */
        if (!ui->wants_quit) {
            make_way(s, key);
            dispatch(s, key);
        } else if (key == 'q') {
            ui_quit(ui);
        }
        break;
    }
    follow_wishes(s);
}

/* Pasted text never runs anything: it goes into a field or nowhere. */
void screen_paste(struct screen *s, const char *text, int64_t now_ms)
{
    struct dialog *d;
    bool taken = false;

    views_update(s->ui);
    make_way(s, 'a'); /* pasted text is never the key of a page */
    d = ui_dialog(s->ui);
    s->ui->now_ms = now_ms;
    s->ui->dirty = true;
    s->ui->urgent = true;
    if (s->help.open) {
        taken = help_paste(&s->help, text);
    } else if (page_of(d) != NULL) {
        taken =
            (page_is_first(page_of(d)) &&
             typed_command_paste(&s->typed, page_of(d), &s->prompt, text)) ||
            page_paste(page_of(d), text);
    } else if (d != NULL) {
        taken = dialog_paste(d, text);
    } else if (s->prompt.open && s->prompt.edit.length == 0 &&
               argument_begins_invitation(text)) {
        prompt_key(&s->prompt, s->ui, KEY_RETURN); /* an empty line closes it */
        page_join(s->ui, text, NULL);
        taken = true;
    } else if (s->prompt.open) {
        taken = edit_insert(&s->prompt.edit, text);
    } else if (tables_of(s->ui)->is_typing) {
        tables_type(s->ui, KEY_NONE, text);
        taken = true;
    } else if (argument_is_invitation(text)) {
        s->menu.open = false;
        page_join(s->ui, text, NULL);
        taken = true;
    } else if (s->typed.needs_no_colon) {
        prompt_open(&s->prompt, "");
        taken = edit_insert(&s->prompt.edit, text);
    }
    if (!taken) {
        ui_notice(s->ui, NOTICE_INFO, "%s",
                  _("Pasted text is ignored here; : opens the command line."));
    }
}

/* ---- Mouse ------------------------------------------------------------ */

static uint64_t row_id(const void *arg, int list, int row)
{
    return tables_row_id(arg, list, row);
}

static struct frame_context context_now(const struct screen *s)
{
    return frame_context_of(s->ui, (s->help.open ? OVERLAY_HELP : 0U) |
                                       (s->menu.open ? OVERLAY_MENU : 0U) |
                                       (s->prompt.open ? OVERLAY_PROMPT : 0U));
}

/* Find the click target that the last frame drew at a cell. Returns false if
 * the screen has changed since, so that the target is stale. */
static bool find_hit(struct screen *s, const struct cells *shown, int x, int y,
                     struct hit *hit)
{
    struct frame_context now;

    views_update(s->ui);
    now = context_now(s);
    *hit = hits_at(&shown->hits, x, y);
    return frame_context_keeps(&s->shown, &now, hit);
}

/* A place without an id is a square of the grid, which a key may have zoomed,
 * or lies below the last row. */
static int clicked_row(const struct screen *s, const struct hit *hit)
{
    if (hit->id != HIT_NO_ID) {
        return hit_row_now(hit, row_id, s->ui);
    }
    if (s->ui->view->panes[hit->target].click == NULL ||
        s->ui->keys != s->shown.keys) {
        return HIT_NO_ROW;
    }
    return hit->row;
}

/* Every click is a key, a choice, or a choice and Enter. */
static void click_list(struct screen *s, const struct hit *hit, bool again)
{
    int row = clicked_row(s, hit);

    tables_click(s->ui, hit->target, row, hit->column);
    if (again && row != HIT_NO_ROW && tables_has_focus(s->ui, hit->target)) {
        dispatch(s, KEY_RETURN);
    }
}

static void click_dialog(struct screen *s, struct hit hit, bool again)
{
    struct ui *ui = s->ui;
    struct dialog *d = ui_dialog(ui);

    if (page_of(d) != NULL) {
        page_click(page_of(d), hit.target);
        return;
    }
    if (!dialog_find_hit(d, &hit)) {
        return;
    }
    press(ui, d, dialog_click(d, &hit, ui->now_ms));
    if (again && hit.row != HIT_NO_ROW && ui_dialog(ui) == d &&
        dialog_click_again(d, &hit)) {
        dispatch(s, KEY_RETURN);
    }
}

static void follow_click(struct screen *s, const struct hit *hit, bool again)
{
    struct tables *v = tables_of(s->ui);

    v->is_typing =
        v->is_typing && hit->kind == HIT_KEY && hit->target == KEY_RETURN;
    switch (hit->kind) {
    case HIT_SORT:
        tables_sort(s->ui, hit->target, hit->target == v->sort && !v->reverse);
        break;
    case HIT_KEY:
    case HIT_TAB:
        screen_key(s, hit->target, s->ui->now_ms);
        break;
    case HIT_LIST:
        click_list(s, hit, again);
        break;
    case HIT_MENU:
        menu_open(&s->menu, (enum action_menu)hit->target, s->ui);
        break;
    case HIT_ENTRY:
        if (menu_choose(&s->menu, hit)) {
            dispatch(s, KEY_RETURN);
        }
        break;
    case HIT_PART:
    case HIT_BUTTON:
        click_dialog(s, *hit, again);
        break;
    case HIT_WORD:
        prompt_choose(&s->prompt, s->ui, hit);
        break;
    case HIT_NOTHING:
        break;
    }
}

static bool is_same_row(const struct hit *hit, const struct screen *s)
{
    return hit->id == HIT_NO_ID ? hit->row == s->clicked.row
                                : hit->id == s->clicked.id;
}

void screen_click(struct screen *s, const struct cells *shown, int x, int y,
                  int64_t now_ms)
{
    struct hit hit;
    bool again;

    s->ui->now_ms = now_ms;
    s->ui->dirty = true;
    s->ui->urgent = true;
    if (!find_hit(s, shown, x, y, &hit)) {
        return;
    }
    again = hit.kind == s->clicked.kind && hit.target == s->clicked.target &&
            is_same_row(&hit, s);
    toast_seen(&s->ui->toast, now_ms);
    follow_click(s, &hit, again);
    s->clicked = hit;
    s->has_clicked = true;
    if (again) {
        s->clicked.kind = HIT_NOTHING; /* a third one begins anew */
    }
    follow_wishes(s);
}

/* The list under the pointer moves, whichever has the focus before. */
void screen_wheel(struct screen *s, const struct cells *shown, int x, int y,
                  int key, int64_t now_ms)
{
    struct hit hit;
    struct dialog *d;
    int i;

    s->ui->now_ms = now_ms;
    if (!find_hit(s, shown, x, y, &hit)) {
        return;
    }
    d = ui_dialog(s->ui);
    if (hit.kind == HIT_LIST) {
        tables_click(s->ui, hit.target, HIT_NO_ROW, 0);
    } else if (d != NULL && dialog_click_again(d, &hit)) {
        d->focus = hit.target;
    } else if (d != NULL) {
        key = key == KEY_ARROW_UP ? KEY_PAGE_UP : KEY_PAGE_DOWN;
    } else if (hit.kind != HIT_ENTRY) {
        return; /* nothing here moves; a line that is typed stays */
    }
    for (i = 0; i < SCREEN_WHEEL; i++) {
        screen_key(s, key, now_ms);
    }
}

bool screen_wants_mouse(const struct screen *s)
{
    const struct dialog *d = ui_dialog(s->ui);

    if (s->help.open) {
        return false;
    }
    /* Who came to a view by its tab must get away by another one. */
    return d != NULL ? !d->copying
                     : s->has_clicked || !s->ui->view->for_copying;
}

/* ---- Drawing ---------------------------------------------------------- */

static int keybar(const struct screen *s)
{
    return settings_choice(s->ui->setup->settings, SETTING_KEYBAR);
}

/* The line of keys can be spared where it only names keys. */
static bool is_keyless(const struct screen *s)
{
    return keybar(s) == KEYBAR_OFF && model_is_logged_in(&s->ui->model) &&
           !s->help.open && !s->prompt.open && !s->menu.open &&
           !tables_of(s->ui)->is_typing && ui_dialog(s->ui) == NULL &&
           groups_state(s->ui)->pending == NULL;
}

static void draw_key_line(struct screen *s, struct canvas *c, int y)
{
    if (main_groups_is_welcome(s->ui) && !model_is_logged_in(&s->ui->model) &&
        c->width >= 40) {
        statusline_hint(
            c, y,
            _("Enter Select  m Menu  ? Help  q Quit  Up Down Choose  : Cmd"));
    } else if (model_is_logged_in(&s->ui->model) ||
               s->ui->view_id == VIEW_LOG || s->ui->view_id == VIEW_CLUSTER ||
               s->ui->view_id == VIEW_SETTINGS) {
        statusline_keys(s->ui, c, y, keybar(s) == KEYBAR_FKEYS);
    } else {
        statusline_hint(c, y,
                        c->width < 40 ? _("m Menu  ? Help  q Quit")
                                      : _("Enter Log in  m Menu  ? Help"
                                          "  q Quit  : Cmd  Tab Pane"));
    }
}

static void draw_below(struct screen *s, struct canvas *c)
{
    struct ui *ui = s->ui;
    struct dialog *d = ui_dialog(ui);
    int y = c->height - 2;

    if (s->help.open && s->typed.needs_no_colon && !s->help.is_typing) {
        statusline_hint(
            c, y + 1,
            _("Letters Type a command  Up Down Scroll  / Find  Esc Close"));
    } else if (!s->help.open && typed_command_may_close(&s->typed, ui)) {
        statusline_draw(ui, c, y);
        statusline_hint(c, y + 1,
                        _("Letters Type a command  Left Right Choose  Enter "
                          "Select  Esc Close"));
    } else if (s->help.open) {
        statusline_draw(ui, c, y);
        statusline_hint(
            c, y + 1,
            _("Up Down Scroll  Enter Do it  Letters Search  Esc Close"));
    } else if (d != NULL) {
        footer_draw_dialog(ui, d, c, y);
    } else if (s->prompt.open) {
        statusline_hint(c, y + 1,
                        _("Tab Complete  Up Down History  Enter Run"
                          "  Ctrl-U Clear  Esc Cancel"));
        prompt_draw(&s->prompt, ui, c, y);
    } else if (s->menu.open) {
        footer_draw_menu(ui, &s->menu, c, y);
    } else if (ui->limits.is_open) {
        limitline_draw(ui, c, y);
    } else if (tables_of(ui)->is_typing) {
        statusline_draw(ui, c, y);
        statusline_hint(
            c, y + 1,
            main_state_can_look_further(ui)
                ? _("Enter Search everywhere  Esc Show all")
                : _("Enter Keep the filter  Esc Show all  Up Down Choose"));
    } else if (groups_state(ui)->pending != NULL) {
        footer_draw_pending(action_find(groups_state(ui)->pending), c, y);
    } else if (s->typed.needs_no_colon) {
        statusline_draw(ui, c, y);
        statusline_hint(c, y + 1,
                        _("Letters Type a command  Esc Use letters as keys"));
    } else if (is_keyless(s)) {
        statusline_draw(ui, c, y + 1);
    } else {
        statusline_draw(ui, c, y);
        draw_key_line(s, c, y + 1);
    }
}

/* For a screen reader nothing stands beside what has the focus. */
static bool is_view_hidden(const struct screen *s)
{
    return settings_on(s->ui->setup->settings, SETTING_PLAIN) &&
           (ui_dialog(s->ui) != NULL || s->menu.open || s->help.open);
}

/* Its place among the dialogs, or -1. */
static int top_page(const struct ui *ui)
{
    int i = ui->dialog_count - 1;

    while (i >= 0 && page_of(ui->dialogs[i]) == NULL) {
        i--;
    }
    return i;
}

static void draw_all(struct screen *s, struct cells *cells)
{
    struct ui *ui = s->ui;
    struct canvas all = canvas_all(cells, ui->tier);
    enum layout layout = layout_for(cells->width, cells->height);
    struct canvas top, above;
    int i, page = top_page(ui);
    int extra = s->prompt.open || s->menu.open || s->help.open ||
                        ui->limits.is_open || groups_state(ui)->pending != NULL
                    ? 0
                    : statusline_extra_rows(ui, &all);
    const bool has_problem =
        model_problem(&ui->model, NULL, NULL) != NULL && ui->dialog_count == 0;

    all.frameless = settings_on(ui->setup->settings, SETTING_PLAIN);
    top = canvas_inside(&all, 0, 0, all.width,
                        all.height - (is_keyless(s) ? 1 : 2) - extra -
                            has_problem);
    above = canvas_inside(&all, 0, 0, all.width, all.height - extra);
    /* What lies over the view keeps its frame, or one could not tell it. */
    top.frameless =
        all.frameless || !settings_on(ui->setup->settings, SETTING_BORDERS);
    views_update(ui);
    if (layout == LAYOUT_TINY && ui->dialog_count == 0) {
        views_draw(ui, &all);
        return;
    }
    if (page >= 0) {
        page_set_flag(page_of(ui->dialogs[page]), "typing",
                      s->typed.needs_no_colon);
        page_draw(page_of(ui->dialogs[page]), &all,
                  page == ui->dialog_count - 1 && !s->help.open);
    } else {
        if (!is_view_hidden(s)) {
            views_draw(ui, &top);
            hits_identify(&cells->hits, row_id, ui);
        }
        if (tables_of(ui)->layout >= LAYOUT_NARROW && !s->menu.open) {
            tabs_draw(ui, &top);
        }
    }
    if (has_problem) {
        statusline_standing(ui, &all, top.height);
    }
    for (i = page + 1; i < ui->dialog_count; i++) {
        canvas_fade(&all);
        canvas_hit_nothing(&all);
        dialog_draw(ui->dialogs[i], &above);
    }
    /* A dialog that an event has opened takes the keys, also those of clicks.
     */
    if (s->menu.open && ui->dialog_count == 0) {
        menu_draw(&s->menu, &all);
    }
    if (s->help.open) {
        canvas_fade(&all);
        help_draw(&s->help, &all);
    }
    if (page_of(ui_dialog(ui)) == NULL || s->help.open) {
        above =
            canvas_inside(&all, 0, top.height + has_problem, all.width, extra);
        canvas_clear(&above);
        draw_below(s, &all);
    }
}

void screen_draw(struct screen *s, struct cells *cells)
{
    struct frame_context before = s->shown;

    draw_all(s, cells);
    s->shown = context_now(s); /* afterwards: drawing may move the focus */
    if (!frame_context_is_same_view(&before, &s->shown)) {
        s->clicked.kind = HIT_NOTHING; /* the next click is not a second one */
    }
}
