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
#include "tui/page/page.h"
#include "tui/screen/screen.h"
#include "tui/terminal/key.h"
#include "tui/ui/ui.h"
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
        expect(ui()->dialog_count < depth && ui()->requests == NULL,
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
        if ((seen >> d->focus & 1) == 0 &&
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
    stage_open(&s, GLYPH_FULL);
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
    {":versions dev_team alice/photos\n", "Look inside", COMMAND_CONTENTS, NULL},
    {":create_group lab\n", "Try again", COMMAND_CREATE_GROUP, time_out},
    {":create_group lab\n", "OK", ASKS, want_password},
    {":share /a dev_team\n", "Continue it", COMMAND_UPLOAD_FILE, offer_move},
    {":share /a dev_team\n", "Share additions", COMMAND_SHARE_ADDED, offer_additions},
    {":share /a dev_team\n", "Share", COMMAND_UPLOAD_FILE, ask_for_name},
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(dialogs_obey_their_hints),
        cmocka_unit_test(dialogs_of_all_actions_take_arrows),
        cmocka_unit_test(pages_obey_their_hints),
        cmocka_unit_test(first_page_takes_plain_addresses),
    };

    setlocale(LC_ALL, "C.UTF-8");
    return cmocka_run_group_tests_name("tui/arrows", tests, NULL, NULL);
}
