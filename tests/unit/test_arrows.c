/* SPDX-License-Identifier: MIT */
/* In every dialog and page, Enter does what the hint line says, the arrows
 * reach every choice, and Esc leaves. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <ctype.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/tui/files.h"
#include "tests/tui/fixture.h"
#include "tests/tui/pages.h"
#include "tests/tui/stage.h"
#include "tui/command/action.h"
#include "tui/command/perform.h"
#include "tui/form/form.h"
#include "tui/form/form_offer.h"
#include "tui/form/form_turn.h"
#include "tui/form/leaving.h"
#include "tui/form/sharing.h"
#include "tui/form/takeover.h"
#include "tui/page/page.h"
#include "tui/screen/screen.h"
#include "tui/setting/options.h"
#include "tui/setting/setting.h"
#include "tui/terminal/key.h"
#include "tui/ui/ui.h"
#include "tui/view/adopt.h"
#include "util/err.h"
#include "util/mem.h"

enum { WALK_KEYS = 5000, PAGE_LINES = 64 };

/* What Enter does, if it sends no command. */
enum { CLOSES = -1, OPENS = -2, ASKS = -3, NOTHING = -4 };

struct scene {
    const char *keys;   /* that open a dialog, or the name of a page */
    const char *hint;   /* the words after "Enter"; NULL: it is not offered */
    int effect;         /* one of the above, or the command that is sent */
    void (*open)(void); /* runs after the keys, before they are answered */
};

static struct stage s;
static struct settings settings;
/* No scene can write into this profile. */
static const struct options options = {.state_dir =
                                           (char[]){"/dev/null/profile"}};
static const char *scene_name;
static int failures;

static struct ui *ui(void)
{
    return screen_ui(s.screen);
}

static void expect(bool holds, const char *what)
{
    if (!holds) {
        char *text = stage_draw(&s, 80, 24);

        printf("WRONG: %s: %s\n%s", scene_name, what, text);
        free(text);
        failures++;
    }
}

static void expect_hint(const char *words)
{
    char *pair = mem_printf("Enter %s", words != NULL ? words : "");
    char *text = stage_draw(&s, 80, 24); /* may replace `words` */

    text[strlen(text) - 1] = '\0';
    expect((strstr(strrchr(text, '\n'), pair) != NULL) == (words != NULL),
           pair);
    free(pair);
    free(text);
}

static void check_enter(const struct scene *n)
{
    const int depth = ui()->dialog_count;
    const struct ui_request *pending = ui()->requests;
    const struct dialog *d = ui_dialog(ui());
    const struct page_table *table =
        page_of(d) != NULL ? page_of(d)->table : NULL;
    struct page *p;

    expect_hint(n->hint);
    stage_key(&s, KEY_RETURN);
    p = page_of(ui_dialog(ui()));
    if (n->effect >= 0) {
        struct command *c = stage_take(&s, (enum command_kind)n->effect);

        expect(c != NULL, "Enter sends the command");
        command_free(c);
    } else if (n->effect == CLOSES) {
        expect(ui()->dialog_count < depth && ui()->requests == pending,
               "Enter only closes");
    } else if (n->effect == OPENS) {
        expect(ui()->dialog_count >= depth &&
                   (ui_dialog(ui()) != d || (p != NULL && p->table != table)),
               "Enter leads on");
    } else {
        expect(ui_dialog(ui()) == d &&
                   (n->effect == ASKS) ==
                       (p != NULL ? page_has(p, "said") : d->problem != NULL),
               "Enter stays");
    }
}

static void check_escape(void)
{
    const struct dialog *d = ui_dialog(ui());
    struct page *p = page_of(d);
    const struct page_table *table = p != NULL ? p->table : NULL;

    if (p != NULL && page_has(p, "typed")) {
        stage_key(&s, KEY_ESCAPE); /* the first one clears the numbers */
    }
    stage_key(&s, KEY_ESCAPE);
    stage_answer_all(&s);
    if (ui()->sharing != NULL && ui()->sharing->dialog == d) {
        /* The first one cancels hashing, and the list shows the outcome. */
        struct event *e = event_new(EVENT_REPLY);

        e->request = ui()->sharing->items->request;
        e->code = P2P_ECANCELED;
        stage_post(&s, e);
        stage_key(&s, KEY_ESCAPE);
    }
    expect(ui_dialog(ui()) != d || (p != NULL && p->table != table),
           "Esc leaves");
}

/* ---- Dialogs ------------------------------------------------------------ */

static uint64_t choices_of(const struct dialog *d)
{
    uint64_t all = 0;

    for (int i = 0; i < d->part_count; i++) {
        const struct part *p = &d->parts[i];

        all |= (uint64_t)(!p->hidden && !p->on && p->kind >= PART_FIELD) << i;
    }
    for (int i = 0; i < d->button_count; i++) {
        all |= (uint64_t)!d->buttons[i].hidden << (d->part_count + i);
    }
    return all;
}

/* A seeded random walk. dialog_key() returns a button without pressing it. */
static void walk_dialog(struct dialog *d)
{
    static const int arrows[] = {KEY_ARROW_UP, KEY_ARROW_DOWN, KEY_ARROW_LEFT,
                                 KEY_ARROW_RIGHT};
    unsigned seed = 1;
    uint64_t seen = 0;

    for (int i = 0; i < WALK_KEYS && (choices_of(d) & ~seen) != 0; i++) {
        stage_key(&s, arrows[rand_r(&seed) % 4]);
        if (d->arrows_choose && d->focus < d->part_count) {
            expect_hint("Select");
        } else if ((seen >> d->focus & 1) == 0 &&
                   (d->focus >= d->part_count ||
                    d->parts[d->focus].kind < PART_LIST)) {
            expect_hint(
                dialog_button(d, dialog_key(d, ui(), KEY_RETURN, s.now_ms))
                    ->label);
        }
        seen |= UINT64_C(1) << d->focus;
    }
    expect((choices_of(d) & ~seen) == 0, "the arrows reach every choice");
}

static void open_stage(const char *keys)
{
    settings_close(&settings);
    settings_init(&settings);
    stage_open_settings(&s, GLYPH_FULL, &settings);
    stage_ask_when_typed(&s);
    s.setup.files = &files_source;
    s.setup.home = "/home/alice";
    s.setup.share_dir = "/home/alice/Public";
    for (; *keys != '\0'; keys++) {
        stage_answer_all(&s);
        pages_press(&s, (char[]){*keys, '\0'});
    }
}

/* Answer the last command with an error that has one field. */
static void refuse_with(int code, const char *key, const char *value)
{
    struct command *c = stage_take(&s, ui()->requests->kind);
    struct event *e = event_new(EVENT_REPLY);

    e->request = c->request;
    e->code = code;
    rows_init(&e->rows, ROWS_FIELDS);
    *(struct row_field *)rows_add(&e->rows) =
        (struct row_field){.key = mem_strdup(key), .value = mem_strdup(value)};
    command_free(c);
    stage_post(&s, e);
}

static void time_out(void)
{
    refuse_with(P2P_ETIMEDOUT, "", "");
}

static void want_password(void)
{
    refuse_with(P2P_EPASSWORD, "", "");
}

static void offer_move(void)
{
    refuse_with(P2P_EEXIST, "moved", "album");
}

static void offer_additions(void)
{
    refuse_with(P2P_EEXIST, "whole_copy", "album");
}

static void ask_for_name(void)
{
    refuse_with(P2P_EEXIST, "remedy", "other_name");
    stage_key(&s, KEY_RETURN);
}

static void pick_folder(void)
{
    form_pick(ui(), ui_dialog(ui()), "PATH", true);
    stage_key(&s, KEY_TAB);
}

/* Answer the last command with one row. */
static void answer_with(enum rows_kind kind, const void *row)
{
    struct command *c = stage_take(&s, ui()->requests->kind);
    struct event *e = event_new(EVENT_REPLY);

    e->request = c->request;
    rows_init(&e->rows, kind);
    rows_copy_row(kind, rows_add(&e->rows), row);
    command_free(c);
    stage_post(&s, e);
}

static char group[] = "dev_team", item[] = "design-notes.pdf", path[] = "/a";

static void list_trash(void)
{
    answer_with(ROWS_TRASH,
                &(struct row_trash){.path = path, .place = path, .until = 1});
}

static void restore_from_trash(void)
{
    list_trash();
    pages_press(&s, "\n");
}

static void empty_trash(void)
{
    list_trash();
    pages_press(&s, "\t\t\n");
}

static void shorten_trash(void)
{
    adopt_change(ui(), SETTING_TRASH_DAYS, "0");
    list_trash();
}

static void list_changes(void)
{
    answer_with(ROWS_CHANGES,
                &(struct row_change){.path = item, .kind = CHANGE_RENAMED});
}

/* The fixture has one version, and changes need an earlier one. */
static void list_old_changes(void)
{
    struct command *c = stage_take(&s, COMMAND_VERSIONS);
    struct event *e = fixture_answer(c);

    *(struct row_version *)rows_add(&e->rows) = (struct row_version){
        .hash = mem_strdup("0ff1ce"), .id = mem_strdup("0ff1")};
    command_free(c);
    stage_post(&s, e);
    pages_press(&s, "c");
    list_changes();
}

static void list_old_files(void)
{
    answer_with(ROWS_CONTENTS, &(struct row_file){.name = item});
}

static void list_follows(void)
{
    answer_with(ROWS_FOLLOWS,
                &(struct row_follow){.group = group, .path = path});
}

static void keep_hashing(void)
{
    command_free(stage_take(&s, COMMAND_UPLOAD_FILE));
}

static void close_first_time(void)
{
    s.setup.options = &options;
    leaving_begin(ui());
}

static void ask_for_autostart(void)
{
    s.setup.options = &options;
    leaving_autostart(ui(), NULL);
}

static void update_elsewhere(void)
{
    struct event *e = fixture_files();

    mem_set_string(&e->rows.files->cause, "newer_version");
    form_turn_note(ui(), &e->rows);
    stage_post(&s, e);
    form_turn_ask_next(ui());
}

static void offer_replace(void)
{
    form_turn_replace(
        ui(), &(struct command){.kind = COMMAND_UPLOAD_FILE, .path = path});
}

static void offer_orphan(void)
{
    form_offer_orphan(ui(),
                      &(struct row_transfer){.group = group, .path = path});
}

static void offer_repair(void)
{
    form_repair(ui(), &(struct command){.group = group, .name = path});
}

static void own_a_folder(void)
{
    struct event *e = fixture_transfers(0);

    e->rows.transfers->is_original = true;
    e->rows.transfers->files = 2;
    mem_set_string(&e->rows.transfers->path, path);
    mem_set_string(&e->rows.transfers->group, group);
    mem_set_string(&e->rows.transfers->name, "alice/photos");
    stage_post(&s, e);
}

static void offer_two_way(void)
{
    own_a_folder();
    form_turn_ask_to_join(
        ui(),
        &(struct row_file){.group = group, .name = (char[]){"alice/photos"}});
}

static void receive_from_phone(void)
{
    own_a_folder();
    form_phone(ui());
}

static void restore_one_file(void)
{
    list_old_changes();
    own_a_folder();
    pages_press(&s, "\n");
}

/* The first registration stands for another terminal. */
static void take_over(void)
{
    takeover_register(".");
    takeover_register(".");
    pages_press(&s, ":login bob bread-and-butter\n");
    takeover_register(""); /* later scenes have no profile */
}

static void ask_to_rename(void)
{
    refuse_with(0, "question", "Rename it?");
}

static void move_with_note(void)
{
    fixture_post_worries(s.link);
    stage_receive(&s);
    form_unlock(ui(),
                &(struct command){.kind = COMMAND_MOVE_GROUP,
                                  .group = group,
                                  .text = (char[]){"t3.lab"}},
                "Move");
}

static void follow_new_author(void)
{
    struct event *e = fixture_files();

    for (size_t i = 0; i < e->rows.count; i++) {
        e->rows.files[i].continues_copy = true;
    }
    stage_post(&s, e);
    stage_key(&s, 'F');
}

static void clear_failed(void)
{
    struct event *e = fixture_transfers(0);

    e->rows.transfers->state = TRANSFER_FAILED;
    stage_post(&s, e);
    stage_key(&s, 'C');
}

static void ask_for_hours(void)
{
    stage_key(&s, KEY_ARROW_LEFT);
    stage_key(&s, 'h');
}

#define VERSIONS ":versions dev_team alice/photos\n"

/* clang-format off */
static const struct scene dialogs[] = {
    {"c", "Create", ASKS, NULL},
    {"clab", "Create", COMMAND_CREATE_GROUP, NULL},
    {"J", "Ask", COMMAND_JOIN_GROUP, NULL},
    {"3g\n", "Ask", COMMAND_JOIN_GROUP, NULL},
    {"3\txwe are full", "Reject", COMMAND_REJECT_REQUEST, NULL},
    {":reject\n\n", "Reject", COMMAND_REJECT_REQUEST, NULL},
    {":set_role\n\n", "Change", COMMAND_SET_ROLE, NULL},
    {":remove_member\n\n", "Cancel", CLOSES, NULL},
    {":remove_member\n\n\t", "Remove", COMMAND_REMOVE_MEMBER, NULL},
    {":transfer_group\n\n", "Cancel", CLOSES, NULL},
    {":leave_group film-club\n", "Stay", CLOSES, NULL},
    {":leave_group robotics\n\t", "Take it back", COMMAND_LEAVE_GROUP, NULL},
    {":delete_group dev_team\n", "Delete", ASKS, NULL},
    {":delete_group dev_team\ndev_team", "Delete", COMMAND_DELETE_GROUP, NULL},
    {":move_group\nt3.lab", "OK", COMMAND_MOVE_GROUP, NULL},
    {":logout\n", "Stay", CLOSES, NULL},
    {":quit\n", "Stay", CLOSES, NULL},
    {"sG", "Share", COMMAND_UPLOAD_FILE, NULL},
    {"s ", "Share", COMMAND_UPLOAD_FILE, NULL},
    {"s k", "Share", COMMAND_UPLOAD_FILE, NULL},
    {"x", "Cancel", CLOSES, NULL},
    {"kD", "Download", COMMAND_DOWNLOAD_FILE, NULL},
    {":serve\n", "Use this folder", CLOSES, pick_folder},
    {":version\n", "OK", CLOSES, NULL},
    {":report\n", "OK", CLOSES, NULL},
    {"y", "Copy", CLOSES, NULL},
    {":sessions\n", NULL, CLOSES, NULL},
    {":invites\n", NULL, CLOSES, NULL},
    {":history\n", NULL, CLOSES, NULL},
    {VERSIONS, "Look inside", COMMAND_CONTENTS, NULL},
    {VERSIONS "\n", "Restore", COMMAND_DOWNLOAD_FILE, list_old_files},
    {VERSIONS, "Restore", COMMAND_DOWNLOAD_FILE, list_old_changes},
    {VERSIONS, "Cancel", CLOSES, restore_one_file},
    {VERSIONS "r", "Cancel", CLOSES, NULL},
    {":changes dev_team design-notes.pdf\n", "Look inside", COMMAND_LOOK, list_changes},
    {":trash\n", "Restore", OPENS, list_trash},
    {":trash\n", "Restore", COMMAND_RESTORE, restore_from_trash},
    {":trash\n", "Cancel", CLOSES, empty_trash},
    {":follows\n", "Change", OPENS, list_follows},
    {":links\n", NULL, CLOSES, NULL},
    {":status\n", "Fix", COMMAND_REVERT, NULL},
    {"sG\n", "Background", CLOSES, keep_hashing},
    {"6\tjj\n\n/tmp", "Save", COMMAND_SETTING, NULL},
    {"", "Cancel", CLOSES, shorten_trash},
    {"", "OK", CLOSES, close_first_time},
    {"", "No", CLOSES, ask_for_autostart},
    {"", "Not now", CLOSES, update_elsewhere},
    {"", "Only a copy", CLOSES, offer_two_way},
    {"", "Cancel", CLOSES, offer_replace},
    {"", "Cancel", CLOSES, offer_orphan},
    {"", "Cancel", CLOSES, offer_repair},
    {"", "Show QR code", COMMAND_LINK, receive_from_phone},
    {"", "Cancel", CLOSES, take_over},
    {":create_group lab\n", "Close", CLOSES, time_out},
    {":create_group lab\n", "OK", ASKS, want_password},
    {":share /a dev_team\n", "Continue it", COMMAND_UPLOAD_FILE, offer_move},
    {":share /a dev_team\n", "Share additions", COMMAND_SHARE_ADDED, offer_additions},
    {":share /a dev_team\n", "Share", COMMAND_UPLOAD_FILE, ask_for_name},
    {":forget /a\n", "Cancel", CLOSES, NULL},
    {":forget /a\n\t", "Forget", COMMAND_FORGET, NULL},
    {":remove /a --delete\n", "Cancel", CLOSES, NULL},
    {":remove /a --delete\n\t", "Remove", COMMAND_REMOVE, NULL},
    {":drop_peer dev_team design-notes.pdf bob\n", "Cancel", CLOSES, NULL},
    {":tracker forget t2.lab:16666\n", "Cancel", CLOSES, NULL},
    {":host rename\n", "Cancel", CLOSES, ask_to_rename},
    {"", "Move", COMMAND_MOVE_GROUP, move_with_note},
    {"", "Cancel", CLOSES, follow_new_author},
    {"", "Cancel", CLOSES, clear_failed},
    {"F", "OK", COMMAND_FOLLOW, NULL},
    {"t", "OK", COMMAND_LIMIT_DOWN, ask_for_hours},
    {":export\n/a", "Export", COMMAND_EXPORT, NULL},
    {":import\n/a", "Import", COMMAND_IMPORT, NULL},
    {":serve\n/a", "Serve", COMMAND_SERVE, NULL},
    {":sort\n", "Sort", CLOSES, NULL},
    {"5\n", "OK", CLOSES, NULL},
};
/* clang-format on */

static void dialogs_obey_their_hints(void **state)
{
    (void)state;
    failures = 0;
    for (size_t i = 0; i < 2 * (sizeof dialogs / sizeof dialogs[0]); i++) {
        const struct scene *n = &dialogs[i / 2];

        scene_name = n->keys;
        open_stage(n->keys);
        if (n->open != NULL) {
            n->open();
        }
        stage_answer_all(&s);
        if (ui_dialog(ui()) == NULL) {
            expect(false, "a dialog opens");
        } else if (i % 2 == 0) {
            check_enter(n);
        } else {
            walk_dialog(ui_dialog(ui()));
            check_escape();
        }
        stage_close(&s);
    }
    assert_int_equal(failures, 0);
}

/* This covers new dialogs before they have a row above. */
static void dialogs_of_all_actions_take_arrows(void **state)
{
    static const char *const places[] = {"", "G", "3\t\tj", "4", "6"};
    int opened = 0;

    (void)state;
    failures = 0;
    for (size_t place = 0; place < sizeof places / sizeof places[0]; place++) {
        for (size_t i = 0; i < action_count(); i++) {
            const struct action *a = action_at(i);

            scene_name = a->id;
            open_stage(places[place]);
            stage_answer_all(&s);
            if (a->menu != ACTION_MENU_NONE &&
                (place == 0 || a->contexts != ACTION_ANYWHERE)) {
                perform_entry(ui(), a);
                stage_answer_all(&s);
            }
            if (ui_dialog(ui()) != NULL && page_of(ui_dialog(ui())) == NULL) {
                walk_dialog(ui_dialog(ui()));
                check_escape();
                opened++;
            }
            stage_close(&s);
        }
    }
    assert_true(opened >= 40);
    assert_int_equal(failures, 0);
}

/* ---- Pages -------------------------------------------------------------- */

static const struct scene pages[] = {
    {"first", NULL, ASKS, NULL},
    {"join", "Join", COMMAND_JOIN, NULL},
    {"join-weak", "Join", COMMAND_JOIN, NULL},
    {"join-member", "Join", COMMAND_JOIN, NULL},
    {"start", "Start", COMMAND_HOST_START, NULL},
    {"start-more", "Start", COMMAND_HOST_START, NULL},
    {"login", "Log in", ASKS, NULL},
    {"register", "Make it", COMMAND_CREATE_USER, NULL},
    {"lost", "Make it", COMMAND_CREATE_USER, NULL},
    {"spare", "Keep the old one", CLOSES, NULL},
    {"note", "I have it", ASKS, NULL},
    {"password", "Change", ASKS, NULL},
    {"gone", "Continue", ASKS, NULL},
    {"gone-question", NULL, NOTHING, NULL},
    {"gone-result", "Show the new note", COMMAND_NOTE, NULL},
    {"gone-anew", "Create account", COMMAND_PASSWD, NULL},
    {"folders", "Restore them", COMMAND_REVERT, NULL},
    {"invite", "Done", CLOSES, NULL},
    {"invite-line", "Back", CLOSES, NULL},
    {"invite-code", "Back", CLOSES, NULL},
    {"host-ask", NULL, ASKS, NULL},
    {"host-request", NULL, NOTHING, NULL},
    {"host-reply", NULL, NOTHING, NULL},
    {"link", "Make link", COMMAND_LINK, NULL},
    {"link-made", "Done", CLOSES, NULL},
    {"link-local", "Done", CLOSES, NULL},
    {"link-phone", "Done", CLOSES, NULL},
    {"asked", "Continue", CLOSES, NULL},
    {"request", "Compare", ASKS, NULL},
    {"compare", "Compare", ASKS, NULL},
    {"histories", "Continue", CLOSES, NULL},
    {"tracker", "Wait", CLOSES, NULL},
    {"friend", "All is well", CLOSES, NULL},
    {"ended", "Continue", CLOSES, NULL},
    {"changed", "Log in", OPENS, NULL},
    {"changed-gone", "Log in", ASKS, NULL},
    {"move", "Later", CLOSES, NULL},
    {"recover", "Log in", ASKS, NULL},
    {"rescue", "Move", COMMAND_HOST_START, NULL},
    {"help-back", "Start my tracker", COMMAND_HOST_START, NULL},
    {"help-back-line", NULL, CLOSES, NULL},
    {"move-early", "Later", CLOSES, NULL},
    {"owner", "Continue", CLOSES, NULL},
    {"relay", "Later", CLOSES, NULL},
    {"opening", NULL, NOTHING, NULL},
    {"upgraded", "Change the password", OPENS, NULL},
    {"back", "Lock it out", OPENS, NULL},
    {"gone-offline", "Continue", OPENS, NULL},
};

/* Digits in front of a text may be the numbers of steps. */
static bool is_choice(struct page *p, const struct page_line *l)
{
    return page_shows(p, l) &&
           (l->name != NULL || l->key != 0 ||
            (l->keys != NULL && isalpha((unsigned char)l->keys[1])));
}

/* The screen after reaching line `n` with Down, and pressing Enter or its key.
 */
static char *after_choice(const char *name, int n, bool by_enter)
{
    const struct page_line *l;
    struct page *p;
    char *text;

    pages_open(&s, name);
    p = page_of(ui_dialog(ui()));
    l = &p->table->lines[n];
    for (int i = 0; i < PAGE_LINES && p->focus != l; i++) {
        stage_key(&s, KEY_ARROW_DOWN);
    }
    expect(p->focus == l, "the arrows reach every choice");
    if (l->key != 0) {
        expect_hint("Select");
        stage_key(&s, by_enter ? KEY_RETURN : l->key);
        stage_answer_all(&s);
    }
    text = stage_draw(&s, 80, 24);
    stage_close(&s);
    return text;
}

static void check_page(const struct scene *n)
{
    bool choices[PAGE_LINES] = {false};
    struct page *p;

    pages_open(&s, n->keys);
    check_enter(n);
    stage_close(&s);
    pages_open(&s, n->keys);
    free(stage_draw(&s, 80, 24));
    p = page_of(ui_dialog(ui()));
    for (int i = 0; p->table->lines[i].kind != PAGE_END; i++) {
        choices[i] = is_choice(p, &p->table->lines[i]);
    }
    check_escape();
    stage_close(&s);
    for (int i = 0; i < PAGE_LINES; i++) {
        if (choices[i]) {
            char *by_enter = after_choice(n->keys, i, true);
            char *by_key = after_choice(n->keys, i, false);

            assert_string_equal(by_enter, by_key);
            free(by_enter);
            free(by_key);
        }
    }
}

static void pages_obey_their_hints(void **state)
{
    (void)state;
    failures = 0;
    for (size_t i = 0; pages_name(i) != NULL; i++) {
        assert_in_range(i, 0, sizeof pages / sizeof pages[0] - 1);
        scene_name = pages[i].keys;
        assert_string_equal(scene_name, pages_name(i));
        check_page(&pages[i]);
    }
    assert_int_equal(failures, 0);
}

static void first_page_takes_plain_addresses(void **state)
{
    static const char *const addresses[] = {"t2.lab", " 192.0.2.7:8080\r\n",
                                            "[2001:db8::1]:7070", "localhost"};

    (void)state;
    for (size_t i = 0; i < sizeof addresses / sizeof addresses[0]; i++) {
        pages_open(&s, "first");
        screen_paste(s.screen, addresses[i], s.now_ms);
        stage_answer_all(&s);
        assert_true(stage_shows(&s, "Make an account"));
        stage_key(&s, KEY_RETURN);
        stage_post(&s, fixture_session(true));
        stage_answer_all(&s);
        assert_true(stage_shows(&s, "Ask to join a group"));
        stage_close(&s);
    }
}

static void address_leads_a_user_to_the_groups(void **state)
{
    (void)state;
    for (int is_plain = 0; is_plain < 2; is_plain++) {
        open_stage(":join\n");
        screen_paste(s.screen, is_plain ? "t2.lab" : FIXTURE_LINE, s.now_ms);
        if (!is_plain) {
            refuse_with(P2P_EINVAL, "remedy", "sign_up");
        }
        assert_true(stage_shows(&s, "That is a tracker's address"));
        stage_key(&s, KEY_RETURN);
        stage_answer_all(&s);
        assert_true(stage_shows(&s, "Ask to join a group"));
        stage_close(&s);
    }
}

static void no_button_is_marked_while_enter_opens_a_folder(void **state)
{
    (void)state;
    open_stage("sgj");
    assert_true(stage_shows(&s, "[ Share ]"));
    stage_key(&s, KEY_ARROW_UP);
    assert_true(stage_shows(&s, "[> Choose this folder <]"));
    stage_close(&s);
}

static void enter_cancels_no_hashing(void **state)
{
    (void)state;
    open_stage("s*");
    stage_key(&s, KEY_F1 + 6);
    assert_true(stage_shows(&s, "waits"));
    stage_key(&s, KEY_RETURN);
    assert_null(ui_dialog(ui()));
    assert_int_not_equal(ui()->sharing->items[ui()->sharing->count - 1].state,
                         SHARING_SKIPPED);
    stage_close(&s);
}

static void changes_look_inside_their_own_item(void **state)
{
    (void)state;
    open_stage(":changes dev_team design-notes.pdf\n");
    list_changes();
    stage_key(&s, KEY_RETURN);
    assert_true(stage_shows(&s, "Preview design-notes.pdf"));
    stage_close(&s);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(dialogs_obey_their_hints),
        cmocka_unit_test(dialogs_of_all_actions_take_arrows),
        cmocka_unit_test(pages_obey_their_hints),
        cmocka_unit_test(first_page_takes_plain_addresses),
        cmocka_unit_test(address_leads_a_user_to_the_groups),
        cmocka_unit_test(no_button_is_marked_while_enter_opens_a_folder),
        cmocka_unit_test(enter_cancels_no_hashing),
        cmocka_unit_test(changes_look_inside_their_own_item),
    };

    setlocale(LC_ALL, "C.UTF-8");
    return cmocka_run_group_tests_name("tui/arrows", tests, NULL, NULL);
}
