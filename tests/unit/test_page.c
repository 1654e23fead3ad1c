/* SPDX-License-Identifier: MIT */
/* The pages: how each looks, and what its keys send. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "msgq/event.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/screen/screen.h"
#include "tui/setting/setting.h"
#include "tui/terminal/key.h"
#include "tui/ui/ui.h"
#include "tests/tui/pages.h"
#include "tui/page/page.h"
#include "util/err.h"
#include "util/mem.h"

static struct stage s;
static struct command *taken;
static const char *download_page = "";

/* The linker chooses this name.
 * NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
const char *__wrap_package_download_page(void);
const char *__wrap_package_download_page(void)
{
    return download_page;
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */

static int close_stage(void **state)
{
    (void)state;
    command_free(taken);
    taken = NULL;
    download_page = "";
    stage_close(&s);
    return 0;
}

/* The command must have been sent; it is answered. Valid until the next. */
static const struct command *sent(enum command_kind kind)
{
    command_free(taken);
    taken = stage_take(&s, kind);
    assert_non_null(taken);
    stage_post(&s, fixture_answer(taken));
    return taken;
}

static void refuse(enum command_kind kind, int code)
{
    struct command *c = stage_take(&s, kind);
    struct event *e = event_new(EVENT_REPLY);

    assert_non_null(c);
    e->request = c->request;
    e->code = code;
    stage_post(&s, e);
    command_free(c);
}

static void page_looks(void **state)
{
    (void)state;
    for (size_t n = 0; pages_name(n) != NULL; n++) {
        char *name = mem_printf("page-%s", pages_name(n));

        pages_open(&s, pages_name(n));
        assert_non_null(page_of(ui_dialog(screen_ui(s.screen))));
        stage_assert_size(&s, name, 80, 24);
        stage_assert_size(&s, name, 120, 36);
        stage_assert_size(&s, name, 40, 12);
        for (int side = 1; side < 100; side += 3) {
            free(stage_draw(&s, side, 1 + side % 29));
        }
        stage_close(&s);
        free(name);
    }
    pages_open(&s, "first");
}

static void page_status_mends_with_enter(void **state)
{
    struct command *c;

    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_answer_all(&s);
    stage_post(&s, fixture_status(EVENT_ROWS));
    stage_assert_size(&s, "status-line", 80, 24);
    stage_assert_size(&s, "status-line", 40, 12);
    stage_key(&s, '!');
    stage_answer_all(&s);
    stage_assert_size(&s, "status-list", 80, 24);
    stage_assert_size(&s, "status-list", 40, 12);
    stage_key(&s, KEY_RETURN);
    c = stage_take(&s, COMMAND_REVERT);
    assert_string_equal(c->version, "3fa9c1d2");
    assert_int_equal(c->options, COMMAND_OPTION_EXACT);
    command_free(c);
    assert_true(stage_shows(&s, "214 of the 267 files"));
    stage_close(&s);
}

static void page_join_takes_a_paste_and_enter(void **state)
{
    (void)state;
    pages_open(&s, "first");
    screen_paste(s.screen, "so:\n> " FIXTURE_LINE "\nbye\n", s.now_ms);
    sent(COMMAND_MAKE_PASSWORD);
    sent(COMMAND_INVITATION);
    assert_null(stage_take(&s, COMMAND_JOIN));
    pages_press(&s, "\n");
    assert_string_equal(sent(COMMAND_JOIN)->user, "carol");
    assert_string_equal(taken->secret, FIXTURE_WORDS);
    assert_int_equal(taken->options, COMMAND_OPTION_KEEP_COPY);
    assert_string_equal(sent(COMMAND_DOWNLOAD_FILE)->name, "design-notes.pdf");
    assert_string_equal(taken->path, "/home/carol/Downloads/");
    assert_null(ui_dialog(screen_ui(s.screen)));
}

static void page_join_follows_with_one_key(void **state)
{
    (void)state;
    pages_open(&s, "join");
    stage_key(&s, KEY_F1 + 1);
    sent(COMMAND_JOIN);
    assert_string_equal(sent(COMMAND_FOLLOW)->path, "/home/carol/Downloads");
    assert_null(taken->name);
}

static void page_join_without_loading(void **state)
{
    (void)state;
    pages_open(&s, "join-member");
    pages_press(&s, " \n");
    assert_null(sent(COMMAND_JOIN)->secret);
    assert_null(stage_take(&s, COMMAND_DOWNLOAD_FILE));
}

static void page_join_chooses_a_group_that_was_listed(void **state)
{
    (void)state;
    pages_open(&s, "join-member");
    pages_press(&s, "\n");
    sent(COMMAND_JOIN);
    for (int is_in = 0; is_in <= 1; is_in++) {
        struct event *e = fixture_groups();

        mem_set_string(&e->rows.groups[1].name, "zine-lab");
        e->rows.groups[1].role = is_in ? GROUP_MEMBER : GROUP_NONE;
        stage_post(&s, e);
        free(stage_draw(&s, 80, 24));
    }
    assert_string_equal(screen_ui(s.screen)->group, "zine-lab");
}

static void page_join_offers_another_name(void **state)
{
    (void)state;
    pages_open(&s, "join");
    pages_press(&s, "\n");
    refuse(COMMAND_JOIN, P2P_EEXIST);
    assert_true(stage_shows(&s, "There is a carol already. How about carol2?"));
    pages_press(&s, "\n");
    assert_string_equal(sent(COMMAND_JOIN)->user, "carol2");
}

static void page_join_replaces_proposed_names(void **state)
{
    (void)state;
    pages_open(&s, "join");
    pages_press(&s, "ann");
    assert_true(stage_shows(&s, "[ann "));
    pages_press(&s, "\n");
    refuse(COMMAND_JOIN, P2P_EEXIST);
    pages_press(&s, "bob\n");
    assert_string_equal(sent(COMMAND_JOIN)->user, "bob");
}

static void page_join_asks_at_another_tracker(void **state)
{
    (void)state;
    pages_open(&s, "join-member");
    pages_press(&s, "\n");
    refuse(COMMAND_JOIN, P2P_EPASSWORD);
    pages_press(&s, "mine?\n");
    assert_string_equal(sent(COMMAND_JOIN)->secret, "mine?");
}

static void page_join_goes_on_trying(void **state)
{
    (void)state;
    pages_open(&s, "first");
    pages_press(&s, FIXTURE_LINE "\n");
    refuse(COMMAND_INVITATION, P2P_ENOTRACKER);
    assert_true(stage_shows(&s, "Your invitation is kept"));
    screen_tick(s.screen, screen_due_ms(s.screen));
    sent(COMMAND_INVITATION);
    assert_true(stage_shows(&s, "grace invites you"));
}

static void page_values_are_no_markup(void **state)
{
    (void)state;
    pages_open(&s, "join");
    page_set(page_of(ui_dialog(screen_ui(s.screen))), "by", "*{password}\033~");
    assert_true(stage_shows(&s, "*{password}\xef\xbf\xbd~ invites"));
}

static void page_start_checks_before_it_sends(void **state)
{
    (void)state;
    pages_open(&s, "start");
    pages_press(&s, "\t/no/such/file\n");
    assert_null(stage_take(&s, COMMAND_HOST_START));
    pages_press(&s, "\025/\n");
    sent(COMMAND_HOST_START);
    sent(COMMAND_CREATE_USER);
    assert_string_equal(sent(COMMAND_CREATE_GROUP)->group, "film-club");
    sent(COMMAND_INVITE);
    assert_string_equal(sent(COMMAND_UPLOAD_FILE)->path, "/");
    pages_press(&s, "\n");
    assert_null(ui_dialog(screen_ui(s.screen)));
}

static void page_start_lists_no_names_for_a_field_it_left(void **state)
{
    (void)state;
    pages_open(&s, "start");
    pages_press(&s, "\t/\t");
    assert_false(page_has(page_of(ui_dialog(screen_ui(s.screen))), "said"));
}

static void page_invite_names_the_download_page(void **state)
{
    (void)state;
    download_page = "https://example.org/p2ptui";
    pages_open(&s, "invite");
    assert_non_null(strstr(screen_ui(s.screen)->wants_copy,
                           "paste this message.\nhttps://example.org/p2ptui"));
}

static void page_invite_replaces_its_line(void **state)
{
    (void)state;
    pages_open(&s, "invite");
    assert_non_null(strstr(screen_ui(s.screen)->wants_copy,
                           FIXTURE_LINE "\nalice invites you to \"dev_team\""));
    assert_non_null(strstr(screen_ui(s.screen)->wants_copy, "it needs Linux"));
    pages_press(&s, "y");
    assert_string_equal(screen_ui(s.screen)->wants_copy, FIXTURE_LINE);
    pages_press(&s, "-++r");
    stage_key(&s, KEY_ARROW_LEFT);
    assert_false(stage_shows(&s, "p2p:"));
    screen_tick(s.screen, screen_due_ms(s.screen));
    assert_string_equal(sent(COMMAND_UNINVITE)->text, "7f3a9011");
    assert_int_equal(sent(COMMAND_INVITE)->number, 3);
    assert_int_equal(taken->seconds, 6 * 86400);
    assert_string_equal(taken->text, "reader");
    page_set(page_of(ui_dialog(screen_ui(s.screen))), "uses", "3");
    assert_true(stage_shows(&s, "friends."));
    pages_press(&s, "n");
    assert_null(stage_take(&s, COMMAND_UNINVITE));
}

/* However long the line and the news below it are. */
static void page_invite_shows_the_line(void **state)
{
    struct page *p;

    (void)state;
    pages_open(&s, "invite");
    p = page_of(ui_dialog(screen_ui(s.screen)));
    for (int more = 0; more <= 160; more += 20) {
        page_give(p, "line", mem_printf(FIXTURE_LINE "%0*d", more + 1, 0));
        page_say(p, NOTICE_DONE, "%0*d", more, 0);
        assert_true(stage_shows(&s, "p2p:t2.lab/"));
        assert_true(stage_shows(&s, "download and share"));
        assert_true(stage_shows_at(&s, 60, 20, "p2p:t2.lab/"));
        assert_true(stage_shows_at(&s, 120, 24, "p2p:t2.lab/"));
    }
}

/* The console has no half blocks. */
static void page_invite_code_on_the_console(void **state)
{
    (void)state;
    pages_open(&s, "invite-code");
    screen_ui(s.screen)->tier = GLYPH_BASIC;
    assert_true(stage_shows(&s, "needs a window of 74 columns and 39 rows"));
    assert_true(stage_shows_at(&s, 128, 48, " ██  ██████  ██ "));
    assert_false(stage_shows_at(&s, 128, 48, "▀"));
    assert_false(stage_shows_at(&s, 128, 48, "▄"));
}

static void page_note_comes_before_logout(void **state)
{
    (void)state;
    pages_open(&s, "note");
    pages_press(&s, "\033:logout\ny"); /* downloads are running */
    refuse(COMMAND_LOGOUT, P2P_EACCES);
    sent(COMMAND_NOTE);
    assert_true(stage_shows(&s, "lusab"));
    pages_press(&s, "t");
    assert_false(stage_shows(&s, "lusab"));
    assert_null(stage_take(&s, COMMAND_LOGOUT));
    pages_press(&s, "ugad\n");
    assert_string_equal(sent(COMMAND_NOTE)->text, "tugad");
    sent(COMMAND_LOGOUT);
}

static void page_login_reads_the_copied_note(void **state)
{
    char *note;

    (void)state;
    pages_open(&s, "note");
    stage_key(&s, KEY_CTRL_Y);
    note = mem_strdup(screen_ui(s.screen)->wants_copy);
    assert_non_null(strstr(note, "t2.lab 192.0.2.7:7070\n"));
    stage_close(&s);
    pages_open(&s, "first");
    pages_press(&s, "l");
    screen_paste(s.screen, note, s.now_ms);
    free(note);
    assert_true(stage_shows(&s, "try 192.0.2.7:7070"));
    pages_press(&s, "\n");
    assert_string_equal(sent(COMMAND_TRACKER_ADD)->text, "t2.lab");
    sent(COMMAND_TRACKER_USE);
    assert_string_equal(sent(COMMAND_LOGIN)->user, "alice");
    assert_string_equal(taken->secret, FIXTURE_WORDS);
    assert_null(ui_dialog(screen_ui(s.screen)));
}

static void page_gone_needs_an_answer(void **state)
{
    (void)state;
    pages_open(&s, "gone-question");
    pages_press(&s, "\n");
    assert_null(stage_take(&s, COMMAND_PASSWD));
    pages_press(&s, "n");
    assert_string_equal(sent(COMMAND_PASSWD)->secret2, FIXTURE_WORDS);
    assert_int_equal(taken->options,
                     COMMAND_OPTION_STOLEN | COMMAND_OPTION_KEEP_COPY);
}

/* Every key is pressed before the engine has proposed a password. */
static void page_waits_for_the_password(void **state)
{
    static const struct {
        const char *page, *keys;
        enum command_kind kind;
    } cases[] = {
        {"gone", "\aold one\nn", COMMAND_PASSWD},
        {"invite", "\033:passwd\nold one\n", COMMAND_PASSWD},
        {"login", "\2\n", COMMAND_CREATE_USER},
        {"first", "sclub\n", COMMAND_HOST_START},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        pages_open(&s, cases[i].page);
        pages_press(&s, cases[i].keys);
        assert_true(stage_shows(&s, "One moment"));
        sent(COMMAND_MAKE_PASSWORD);
        sent(COMMAND_MAKE_PASSWORD);
        sent(cases[i].kind);
        if (taken->kind != COMMAND_HOST_START) {
            assert_string_equal(taken->kind == COMMAND_PASSWD ? taken->secret2
                                                              : taken->secret,
                                FIXTURE_WORDS);
        }
        stage_close(&s);
    }
    pages_open(&s, "first");
}

static void page_request_compares(void **state)
{
    (void)state;
    pages_open(&s, "request");
    pages_press(&s, "\n47 07125 66190\n");
    assert_true(stage_shows(&s, "The third number differs."));
    pages_press(&s, "\02511111 22222 33333 44444 55555\n");
    assert_true(stage_shows(&s, "numbers of somebody else"));
    pages_press(&s, "lusab\n");
    assert_true(stage_shows(&s, "These are words."));
    assert_null(stage_take(&s, COMMAND_ACCEPT_REQUEST));
    pages_press(&s, "\025r" FIXTURE_NUMBERS "\n");
    assert_string_equal(sent(COMMAND_ACCEPT_REQUEST)->text, FIXTURE_NUMBERS);
    assert_int_equal(taken->options, COMMAND_OPTION_AS_READER);
    pages_press(&s, "au");
    assert_null(sent(COMMAND_ACCEPT_REQUEST)->text);
    assert_int_equal(taken->options, 0);
}

static void page_warnings_change_nothing_by_enter(void **state)
{
    (void)state;
    pages_open(&s, "histories");
    pages_press(&s, "\n");
    assert_null(stage_take(&s, COMMAND_SETTLE));
    stage_close(&s);
    pages_open(&s, "tracker");
    pages_press(&s, "\n!t2.lab\n");
    assert_null(stage_take(&s, COMMAND_TRACKER_ADD));
    stage_close(&s);
    pages_open(&s, "friend");
    pages_press(&s, "x");
    assert_string_equal(sent(COMMAND_REMOVE_MEMBER)->user, "bob");
}

#define TEST(test) cmocka_unit_test_teardown(test, close_stage)

static void post_friend(const char *group, const char *user)
{
    struct event *e = event_new(EVENT_NOTICE);

    e->group = mem_strdup(group);
    e->user = mem_strdup(user);
    e->text = mem_printf("%s joined with your invitation of today.", user);
    stage_post(&s, e);
}

static void page_names_all_friends_who_came(void **state)
{
    enum { PUPILS = 30 };
    char name[sizeof "pupil00"];

    (void)state;
    pages_open(&s, "invite");
    pages_press(&s, "\n");
    for (unsigned i = 0; i < PUPILS; i++) {
        snprintf(name, sizeof name, "pupil%02u", i);
        post_friend("film-club", name);
    }
    post_friend("dev_team", "carol");
    pages_press(&s, "!");
    for (unsigned i = 0; i < PUPILS; i++) {
        snprintf(name, sizeof name, "pupil%02u", i);
        assert_true(stage_shows(&s, name));
    }
    assert_true(stage_shows_at(&s, 80, 24, "(film-club),"));
    assert_true(stage_shows(&s, "(dev_team)"));
    pages_press(&s, "x");
    stage_answer_all(&s);
    assert_true(stage_shows(&s, "Enter Remove member"));
    assert_true(stage_shows(&s, "▌ carol"));
}

static void page_start_names_the_router_only_if_it_is_asked(void **state)
{
    static struct settings settings;

    (void)state;
    pages_open(&s, "start");
    assert_true(stage_shows(&s, "asks your router"));
    stage_close(&s);
    settings_init(&settings);
    stage_open_settings(&s, GLYPH_FULL, &settings);
    pages_press(&s, ":set net.router off\n:wizard\ns");
    page_set(page_of(ui_dialog(screen_ui(s.screen))), "chosen", "here");
    pages_press(&s, "\t\t\n");
    assert_true(stage_shows(&s, "(o) this computer"));
    assert_false(stage_shows(&s, "asks your router"));
    settings_close(&settings);
}

static void page_start_has_sixty_words_at_most(void **state)
{
    char *text;
    int words = 0;

    (void)state;
    pages_open(&s, "start");
    text = stage_draw(&s, 80, 24);
    for (char *rest = text; rest != NULL;) {
        words += strpbrk(strsep(&rest, " \n"), "aeiouyAEIOU") != NULL;
    }
    assert_in_range(words, 20, 60);
    assert_true(stage_shows(&s, "public DHT"));
    free(text);
}

/* Who types "m" for the menu and takes it back is still on the first page. */
static void page_first_survives_a_stray_letter(void **state)
{
    (void)state;
    pages_open(&s, "first");
    pages_press(&s, "m");
    stage_key(&s, KEY_ESCAPE);
    assert_true(stage_shows(&s, "Start a group"));
    assert_true(stage_shows(&s, "Ctrl+Shift+V"));
}

/* ---- Commands without a colon ------------------------------------------- */

static void open_first_with_tracker(void)
{
    pages_open(&s, "first");
    s.setup.has_demo = true;
    stage_post(&s, fixture_session(false));
}

static void typed_command_runs_after_each_box(void **state)
{
    static const char *const before[] = {"whoami\n",
                                         "version\n",
                                         "help\n",
                                         "help login\n",
                                         "sessions\n",
                                         "status\n",
                                         "join_group book-swap\n",
                                         "invite dev_team\n",
                                         "history dev_team\n",
                                         "wizard\n",
                                         "xyzzy\n"};

    (void)state;
    open_first_with_tracker();
    pages_press(&s, "register alice apples-and-pears\n");
    refuse(COMMAND_CREATE_USER, P2P_EEXIST);
    assert_true(stage_shows(&s, "Another name"));
    pages_press(&s, "login alice apples-and-pears\n");
    assert_string_equal(sent(COMMAND_LOGIN)->secret, "apples-and-pears");
    fixture_post(s.link);
    stage_receive(&s);
    for (size_t i = 0; i < 2 * (sizeof before / sizeof before[0]); i++) {
        pages_press(&s, before[i / 2]);
        stage_answer_all(&s);
        if (i % 2 == 0) {
            pages_press(&s, "login bob bread-and-butter");
        } else {
            screen_paste(s.screen, "login bob bread-and-butter", s.now_ms);
        }
        pages_press(&s, "\n");
        assert_string_equal(sent(COMMAND_LOGIN)->secret, "bread-and-butter");
    }
    pages_press(&s, "whoami\ncreate_group"); /* the answer comes in mid-line */
    stage_answer_all(&s);
    pages_press(&s, " lab\n");
    assert_string_equal(sent(COMMAND_CREATE_GROUP)->group, "lab");
    pages_press(&s, "leave_group film-club\ny"); /* a question keeps its keys */
    sent(COMMAND_LEAVE_GROUP);
}

static void typed_command_runs_after_mistakes_on_first_page(void **state)
{
    static const struct {
        const char *line, *answer;
    } rows[] = {{"download a.txt b.txt\n", "register NAME"},
                {"regster bob bread-and-butter\n", "register NAME"},
                {"logn bob bread-and-butter\n", "register NAME"},
                {"signup bob bread-and-butter\n", "register NAME"},
                {"signin bob bread-and-butter\n", "register NAME"},
                {"adduser bob bread-and-butter\n", "register NAME"},
                {"help\n", "Help: commands"},
                {"help register\n", "create_user USER"}};

    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        char *text;

        open_first_with_tracker();
        pages_press(&s, rows[i].line);
        text = stage_draw(&s, 80, 24);
        assert_non_null(strstr(text, rows[i].answer));
        assert_null(strstr(text, "butter"));
        free(text);
        pages_press(&s, "register bob bread-and-butter\n");
        assert_string_equal(sent(COMMAND_CREATE_USER)->user, "bob");
        close_stage(state);
    }
}

static void type_fluently(const char *text)
{
    for (; *text != '\0'; text++) {
        s.now_ms += 250;
        screen_key(s.screen, *text == '\b' ? KEY_ERASE : (unsigned char)*text,
                   s.now_ms);
    }
}

static void typed_unknown_word_leaves_no_password(void **state)
{
    static const char *const starts[] = {
        "sgn bob", "sign up bob", "lg bob",   "l bob",       "lx\bg bob",
        "reg bob", "rg  bob",     "auth bob", "acct zo\xeb", "mk bob"};

    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
        open_first_with_tracker();
        s.setup.user = NULL; /* or the login form begins in a masked field */
        type_fluently(starts[i]);
        type_fluently(" butter");
        stage_key(&s, KEY_RETURN);
        if (stage_shows(&s, "Opening your invitation")) {
            refuse(COMMAND_INVITATION, P2P_EINVAL);
        }
        assert_false(stage_shows(&s, "butter"));
        pages_press(&s, "register bob bread-and-butter\n");
        assert_string_equal(sent(COMMAND_CREATE_USER)->user, "bob");
        close_stage(state);
    }
}

static void typed_group_name_may_have_several_words(void **state)
{
    open_first_with_tracker();
    type_fluently("sfilm club");
    assert_true(stage_shows(&s, "[film club"));
    close_stage(state);
    open_first_with_tracker();
    pages_press(&s, "so"); /* a second apart */
    type_fluently("ur film club");
    assert_true(stage_shows(&s, "[our film club"));
    close_stage(state);
}

static void page_says_copied_only_if_it_can(void **state)
{
    static const char *const names[] = {"invite", "link-made", "asked", "note",
                                        "help-back-line"};

    (void)state;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        pages_open(&s, names[i]);
        screen_ui(s.screen)->cannot_copy = true;
        stage_key(&s, strcmp(names[i], "note") == 0 ? KEY_CTRL_Y : 'y');
        assert_true(stage_shows(&s, "cannot copy. Select the text"));
        assert_false(stage_shows(&s, "Copied"));
        stage_close(&s);
    }
    pages_open(&s, "first");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(typed_command_runs_after_each_box,
                                  close_stage),
        cmocka_unit_test(typed_command_runs_after_mistakes_on_first_page),
        cmocka_unit_test(typed_unknown_word_leaves_no_password),
        cmocka_unit_test(typed_group_name_may_have_several_words),
        TEST(page_looks),
        TEST(page_first_survives_a_stray_letter),
        TEST(page_start_has_sixty_words_at_most),
        TEST(page_join_takes_a_paste_and_enter),
        TEST(page_join_follows_with_one_key),
        TEST(page_join_without_loading),
        TEST(page_join_chooses_a_group_that_was_listed),
        TEST(page_join_offers_another_name),
        TEST(page_join_replaces_proposed_names),
        TEST(page_join_asks_at_another_tracker),
        cmocka_unit_test(page_status_mends_with_enter),
        TEST(page_join_goes_on_trying),
        TEST(page_values_are_no_markup),
        TEST(page_start_checks_before_it_sends),
        TEST(page_start_lists_no_names_for_a_field_it_left),
        TEST(page_invite_code_on_the_console),
        TEST(page_invite_shows_the_line),
        TEST(page_says_copied_only_if_it_can),
        TEST(page_invite_replaces_its_line),
        TEST(page_invite_names_the_download_page),
        TEST(page_note_comes_before_logout),
        TEST(page_login_reads_the_copied_note),
        TEST(page_gone_needs_an_answer),
        TEST(page_waits_for_the_password),
        TEST(page_request_compares),
        TEST(page_warnings_change_nothing_by_enter),
        TEST(page_names_all_friends_who_came),
        TEST(page_start_names_the_router_only_if_it_is_asked),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    tzset();
    return cmocka_run_group_tests_name("tui/page", tests, NULL, NULL);
}
