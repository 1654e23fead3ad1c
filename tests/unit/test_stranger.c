/* SPDX-License-Identifier: MIT */
/* What a newcomer meets: refusals and their ways out, the view at rest, and
 * commands typed in the wrong place. */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>

#include <locale.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "msgq/event.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/command/perform.h"
#include "tui/form/form.h"
#include "tui/form/sharing.h"
#include "tui/page/page.h"
#include "tui/pane/groups_state.h"
#include "tui/screen/menu_table.h"
#include "tui/screen/screen.h"
#include "tui/setting/setting.h"
#include "tui/terminal/key.h"
#include "tui/ui/age.h"
#include "tui/ui/main_state.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/mem.h"

#define LONG_CAUSE                                                            \
    "this cause is far too long for a line of any terminal, and for two of "  \
    "them as well, since it goes on and on about everything that went wrong " \
    "and only then tells what would mend it: FINALE"

static struct stage s;

static struct ui *ui(void)
{
    return screen_ui(s.screen);
}

static int set_up(void **state)
{
    (void)state;
    stage_open(&s, GLYPH_FULL);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    stage_close(&s);
    return 0;
}

static void type_line(const char *line)
{
    stage_type(&s, line);
    stage_key(&s, KEY_RETURN);
}

static void refuse(enum command_kind kind, int code, const char *text)
{
    struct command *c = stage_take(&s, kind);
    struct event *e = event_new(EVENT_REPLY);

    assert_non_null(c);
    e->request = c->request;
    e->code = code;
    e->text = mem_strdup(text);
    if (kind == COMMAND_UPLOAD_FILE && code == P2P_EEXIST) {
        rows_init(&e->rows, ROWS_FIELDS);
        *(struct row_field *)rows_add(&e->rows) = (struct row_field){
            .key = mem_strdup("remedy"), .value = mem_strdup("other_name")};
    }
    stage_post(&s, e);
    command_free(c);
}

/* ---- Refusals ----------------------------------------------------------- */

static void refusals_lead_on(void **state)
{
    static const struct {
        const char *line;
        enum command_kind kind;
        int code;
        const char *button, *then;
    } cases[] = {
        {":create_group x", COMMAND_CREATE_GROUP, P2P_EEXIST,
         "[> Another name <]", "Create a group"},
        {":download_file elsewhere a.txt", COMMAND_DOWNLOAD_FILE, P2P_EACCES,
         "[> Ask to join <]", "Ask to join elsewhere?"},
        {":download_file dev_team a.txt", COMMAND_DOWNLOAD_FILE, P2P_ENOSPC,
         "[> Another folder <]", "Into"},
        {":history dev_team", COMMAND_HISTORY, P2P_ENOTLOGIN, "[> Log in <]",
         "Password"},
        {":history robotics", COMMAND_HISTORY, P2P_EACCES,
         "[> Show my request <]", NULL},
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        type_line(cases[i].line);
        refuse(cases[i].kind, cases[i].code, LONG_CAUSE);
        assert_true(stage_shows(&s, "FINALE"));
        assert_true(stage_shows(&s, cases[i].button));
        stage_key(&s, KEY_RETURN);
        assert_true(cases[i].then == NULL || stage_shows(&s, cases[i].then));
        stage_key(&s, KEY_ESCAPE);
    }
    refuse(COMMAND_NUMBERS, P2P_ETIMEDOUT, "no answer");
}

static void causes_are_not_cut(void **state)
{
    struct event *e = fixture_session(true);

    (void)state;
    e->session.problem = mem_strdup(LONG_CAUSE);
    stage_post(&s, e);
    toast_clear(&ui()->toast);
    assert_true(stage_shows(&s, "FINALE"));
    stage_post(&s, fixture_session(true));
    ui_notice(ui(), NOTICE_ERROR, "%s", LONG_CAUSE);
    assert_true(stage_shows(&s, "FINALE"));
    assert_true(stage_shows_at(&s, 40, 12, "FINALE"));
    type_line("cx");
    refuse(COMMAND_CREATE_GROUP, P2P_EEXIST, LONG_CAUSE);
    assert_true(stage_shows(&s, "FINALE"));
    assert_true(stage_shows(&s, "[> Create <]"));
    stage_key(&s, KEY_ESCAPE);
    sharing_add(ui(), "/a", "dev_team", 0, 1, false);
    sharing_add(ui(), "/b", "dev_team", 0, 1, false);
    sharing_start(ui());
    form_hashing(ui());
    refuse(COMMAND_UPLOAD_FILE, P2P_EIO, LONG_CAUSE);
    refuse(COMMAND_UPLOAD_FILE, P2P_EIO, "another cause");
    assert_true(stage_shows(&s, "FINALE"));
    stage_key(&s, KEY_RETURN);
    stage_key(&s, KEY_ARROW_LEFT);
    stage_key(&s, KEY_ARROW_LEFT);
    stage_key(&s, KEY_RETURN); /* Share again */
    assert_int_equal(ui()->sharing->count, 2);
    assert_true(sharing_is_running(ui()->sharing));
}

static void another_name_keeps_the_file(void **state)
{
    char dir[] = "/tmp/p2p-test-stranger-XXXXXX";
    char *old = mem_printf("%s/a", mkdtemp(dir));
    struct command *c;

    (void)state;
    assert_int_equal(fd_create_file(old, "a", 1, 0600), 0);
    sharing_add(ui(), old, "dev_team", 0, 1, false);
    sharing_start(ui());
    form_hashing(ui());
    refuse(COMMAND_UPLOAD_FILE, P2P_EEXIST, "there is an item called a");
    stage_key(&s, KEY_RETURN);
    type_line("a2");
    c = stage_take(&s, COMMAND_UPLOAD_FILE);
    assert_string_equal(c->path, old);
    assert_string_equal(c->as, "a2");
    assert_int_equal(unlink(old) | rmdir(dir), 0);
    command_free(c);
    free(old);
}

static void refused_download_is_not_announced(void **state)
{
    (void)state;
    main_state_choose_file(ui(), "team-offsite.mkv");
    stage_key(&s, 'd');
    assert_true(stage_shows(&s, "team-offsite.mkv, 1.8 GiB"));
    refuse(COMMAND_DOWNLOAD_FILE, P2P_EEXIST, "it exists already");
    assert_true(stage_shows(&s, "Cannot download"));
    assert_false(stage_shows(&s, "team-offsite.mkv, 1.8 GiB"));
}

/* ---- The main view ------------------------------------------------------ */

static void post_one_file(int64_t age_s)
{
    struct event *e = event_new(EVENT_ROWS), *none = event_new(EVENT_ROWS);
    struct row_file *f;

    e->group = mem_strdup("dev_team");
    rows_init(&e->rows, ROWS_FILES);
    f = rows_add(&e->rows);
    *f = (struct row_file){.group = mem_strdup("dev_team"),
                           .name = mem_strdup("a.iso"),
                           .holders = mem_strdup("bob\ncarol"),
                           .size = 40 << 20,
                           .piece_count = 40,
                           .piece_length = 1 << 20,
                           .time = FIXTURE_NOW - age_s};
    rows_init(&none->rows, ROWS_TRANSFERS);
    stage_post(&s, none);
    stage_post(&s, e);
}

static void short_list_leaves_rows_to_the_band(void **state)
{
    (void)state;
    post_one_file(0);
    free(stage_draw(&s, 120, 36));
    screen_tick(s.screen, s.now_ms += 60000);
    assert_true(stage_shows_at(&s, 120, 36, "● bob  ● carol"));
    assert_true(stage_shows_at(&s, 120, 36, "not downloaded"));
}

/* Not before the text changes, and not much later. */
static void ages_make_a_frame_due(void **state)
{
    static const int cases[][2] = {{5, 55}, {130, 50}, {3000, 60}};

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        post_one_file(cases[i][0]);
        free(stage_draw(&s, 80, 24));
        assert_in_range(s.cells.valid_s, cases[i][1],
                        cases[i][1] + AGE_STEP_S - 1);
    }
    stage_key(&s, '6');
    free(stage_draw(&s, 80, 24));
    assert_int_equal(s.cells.valid_s, 0);
}

static void enter_has_one_meaning(void **state)
{
    struct event *e = fixture_group_notice(NOTICE_DONE, 0, "bob is in.");

    (void)state;
    assert_true(stage_shows(&s, "Enter Open"));
    e->user = mem_strdup("bob");
    stage_post(&s, e);
    assert_true(stage_shows(&s, "bob joined."));
    assert_true(stage_shows(&s, "Enter Open"));
}

static void own_tracker_has_no_address(void **state)
{
    struct event *e = fixture_session(true);

    (void)state;
    mem_set_string(&e->session.tracker, "127.0.0.1:16666");
    stage_post(&s, e);
    assert_true(stage_shows_at(&s, 120, 36, "alice @ this computer"));
}

static void commands_make_no_group(void **state)
{
    static const char *const lines[] = {"share example.txt", "settings",
                                        ":share x", "upload_file x"};

    (void)state;
    page_first(ui());
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        type_line(lines[i]);
        assert_true(stage_shows(&s, "This page takes no commands"));
        assert_null(stage_take(&s, COMMAND_CREATE_GROUP));
    }
    type_line("sour photos"); /* the key s, and a name */
    refuse(COMMAND_CREATE_GROUP, P2P_EEXIST, "taken");
    assert_true(stage_shows(&s, "our photos"));
}

/* ---- The next step ------------------------------------------------------ */

static bool is_offered(const char *id)
{
    const struct action *a = action_find(id);
    struct menu_list list;
    bool found = false;

    menu_table_list(a->menu, NULL, ui(), &list);
    for (int i = 0; i < list.count; i++) {
        found |= list.items[i].action == a;
    }
    return found;
}

static void menus_follow_the_engine(void **state)
{
    (void)state;
    for (int bits = 0; bits < 4; bits++) {
        struct event *e = fixture_session(true);
        bool hosts = (bits & 1) != 0, can_undo = (bits & 2) != 0;

        e->session.hosts = hosts;
        e->session.can_undo = can_undo;
        stage_post(&s, e);
        assert_int_equal(is_offered("host.start"), !hosts);
        assert_int_equal(is_offered("host.stop"), hosts);
        assert_int_equal(is_offered("transfer.undo"), can_undo);
    }
}

static void another_member_is_chosen(void **state)
{
    static const char *const ids[] = {"group.remove_member", "group.set_role",
                                      "group.transfer", "group.compare"};

    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        tear_down(state);
        set_up(state);
        perform_entry(ui(), action_find(ids[i]));
        stage_post(&s, fixture_members());
        free(stage_draw(&s, 80, 24));
        assert_string_equal(groups_state_member(ui())->user, "bob");
    }
    stage_key(&s, 'x');
    assert_true(stage_shows(&s, "Remove bob from dev_team?"));
}

static void a_group_starts_without_a_login(void **state)
{
    struct tui_setup setup = {.first_run = true};

    (void)state;
    stage_close(&s);
    stage_open_with(&s, &setup);
    stage_post(&s, fixture_session(false));
    stage_key(&s, KEY_ESCAPE);
    assert_true(stage_shows(&s, "Not logged in."));
    assert_true(stage_shows(&s, "c  Start a group of my own"));
    assert_true(stage_shows_at(&s, 40, 12, "c  Start a group of my own"));
    stage_key(&s, 'i');
    assert_true(page_is_first(page_of(ui_dialog(ui()))));
    stage_key(&s, KEY_ESCAPE);
    stage_key(&s, 'c');
    assert_true(stage_shows(&s, "Your name"));
}

static void post_joined(const char *user)
{
    struct event *e = fixture_group_notice(NOTICE_DONE, 0, "Somebody is in.");

    e->user = mem_strdup(user);
    e->time = ui_wall(ui());
    stage_post(&s, e);
    toast_clear(&ui()->toast);
}

static void sign_differs_from_key(void **state)
{
    (void)state;
    post_joined("bob");
    post_joined("eva");
    assert_true(stage_shows(&s, "? eva and others joined.  ! Details"));
}

static void who_joined_stays_until_a_later_key(void **state)
{
    (void)state;
    post_joined("bob");
    stage_key(&s, KEY_ARROW_DOWN);
    assert_true(stage_shows(&s, "i bob joined.  "));
    ui()->model.concerns[CONCERN_FRIEND]->time -= 60;
    assert_true(stage_shows(&s, "bob joined."));
    stage_key(&s, KEY_ARROW_DOWN);
    assert_false(stage_shows(&s, "bob joined."));
}

static void last_line_has_eight_hints_at_most(void **state)
{
    (void)state;
    for (const char *view = "123456"; *view != '\0'; view++) {
        stage_key(&s, *view);
        for (int pane = 0; pane < TABLES_MAX; pane++) {
            char *text = stage_draw(&s, 200, 50), *line;
            int hints = 1;

            text[strlen(text) - 1] = '\0';
            line = strrchr(text, '\n') + 2;
            for (; *line != '\0'; line++) {
                hints += strncmp(line, "  ", 2) == 0 && line[2] > ' ';
            }
            assert_in_range(hints, 4, 8);
            free(text);
            stage_key(&s, KEY_TAB);
        }
    }
}

static void typed_get_chooses_its_file(void **state)
{
    (void)state;
    type_line("/design");
    type_line(":GET team-offsite.mkv");
    assert_true(stage_shows(&s, "┃▌  team-offsite.mkv"));
    type_line(":get dataset-v3.tar.zst/inside.txt");
    assert_string_equal(main_state_file_name(ui()), "dataset-v3.tar.zst");
}

static void pause_says_what_is_paused(void **state)
{
    (void)state;
    stage_key(&s, 'P');
    refuse(COMMAND_PAUSE, 0, NULL);
    assert_true(stage_shows(&s, "All transfers are paused."));
    toast_clear(&ui()->toast);
    type_line(":resume");
    stage_post(&s, fixture_notice(NOTICE_WARNING, 0, "Transfers wait."));
    refuse(COMMAND_RESUME, 0, NULL);
    assert_string_equal(model_notice(&ui()->model, 0)->text, "Transfers wait.");
}

static void commands_say_that_a_group_is_missing(void **state)
{
    struct event *e = event_new(EVENT_ROWS);

    (void)state;
    rows_init(&e->rows, ROWS_GROUPS);
    stage_post(&s, e);
    type_line(":share /a");
    refuse(COMMAND_UPLOAD_FILE, P2P_EUSAGE, "wrong arguments");
    assert_true(stage_shows(&s, "Start or join a group first."));
    assert_false(stage_shows(&s, "Why"));
    stage_key(&s, KEY_ESCAPE);
    type_line(":ls");
    assert_true(stage_shows(&s, "start or join a group first"));
}

static void removal_stays_in_sight(void **state)
{
    struct event *none = event_new(EVENT_ROWS);

    (void)state;
    rows_init(&none->rows, ROWS_GROUPS);
    stage_post(&s, none);
    stage_post(&s, fixture_group_notice(NOTICE_WARNING, 0, "You are out"));
    toast_clear(&ui()->toast);
    assert_true(stage_shows(&s, "You are out"));
    assert_false(stage_shows(&s, "no group yet"));
}

#define TEST(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

static void dht_is_offered_only_if_built_in(void **state)
{
    struct settings defaults;

    (void)state;
    settings_init(&defaults);
    newcomer_set_dht_supported(false);
    assert_false(newcomer_may_use_dht(&defaults));
    newcomer_set_dht_supported(true);
    assert_true(newcomer_may_use_dht(&defaults));
    settings_close(&defaults);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(refusals_lead_on),
        TEST(causes_are_not_cut),
        TEST(another_name_keeps_the_file),
        TEST(refused_download_is_not_announced),
        TEST(short_list_leaves_rows_to_the_band),
        TEST(ages_make_a_frame_due),
        TEST(enter_has_one_meaning),
        TEST(own_tracker_has_no_address),
        TEST(commands_make_no_group),
        TEST(menus_follow_the_engine),
        TEST(another_member_is_chosen),
        TEST(a_group_starts_without_a_login),
        TEST(sign_differs_from_key),
        TEST(who_joined_stays_until_a_later_key),
        TEST(last_line_has_eight_hints_at_most),
        TEST(typed_get_chooses_its_file),
        TEST(pause_says_what_is_paused),
        TEST(commands_say_that_a_group_is_missing),
        TEST(removal_stays_in_sight),
        TEST(dht_is_offered_only_if_built_in),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    tzset();
    return cmocka_run_group_tests_name("tui/stranger", tests, NULL, NULL);
}
