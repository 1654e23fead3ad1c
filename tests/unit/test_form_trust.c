/* SPDX-License-Identifier: MIT */
/* Passwords, invitations and numbers on the screen: what is sent, what is
 * shown, and what is kept nowhere.
 */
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

#include "msgq/event.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "msgq/status.h"
#include "tui/pane/groups_state.h"
#include "tui/screen/screen.h"
#include "tui/terminal/key.h"
#include "tui/ui/ui.h"
#include "util/mem.h"
#include "util/text.h"

static struct stage s;
static struct command *taken;

static int open_stage(void **state)
{
    (void)state;
    stage_open(&s, GLYPH_FULL);
    stage_answer_all(&s);
    return 0;
}

static int close_stage(void **state)
{
    (void)state;
    command_free(taken);
    taken = NULL;
    stage_close(&s);
    return 0;
}

/* With \n for Enter and \t for Tab. */
static void press(const char *keys)
{
    for (; *keys != '\0'; keys++) {
        stage_key(&s, *keys == '\n'   ? KEY_RETURN
                      : *keys == '\t' ? KEY_TAB
                                      : *keys);
    }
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

static void assert_look(const char *name)
{
    stage_assert_size(&s, name, 80, 24);
    stage_assert_size(&s, name, 40, 12);
}

static void let_notice_go(void)
{
    toast_close(&screen_ui(s.screen)->toast);
    screen_ui(s.screen)->toast = (struct toast){0};
}

static void go_to_members(void)
{
    press("3");
    stage_answer_all(&s);
    press("\t\t");
}

static void form_invites_takes_the_chosen_one_back(void **state)
{
    (void)state;
    press("3O");
    sent(COMMAND_INVITES);
    assert_look("dialog-invites");
    press("jx");
    assert_string_equal(sent(COMMAND_UNINVITE)->text, "7f3a9011");
    assert_string_equal(taken->group, "dev_team");
}

static void form_invitation_is_looked_at_first(void **state)
{
    (void)state;
    screen_paste(s.screen, "Hi!\n" FIXTURE_LINE "\nbye", s.now_ms);
    sent(COMMAND_INVITATION);
    assert_true(stage_shows(&s, "grace invites you to zine-lab"));
    assert_null(stage_take(&s, COMMAND_JOIN));
    press("\n");
    assert_non_null(strstr(sent(COMMAND_JOIN)->text, FIXTURE_LINE));
    assert_null(taken->secret);
}

static void form_invitation_makes_an_account(void **state)
{
    (void)state;
    stage_post(&s, fixture_session(false));
    stage_key(&s, KEY_ESCAPE);
    press(":join " FIXTURE_LINE " maria\n");
    stage_answer_all(&s);
    press("\n");
    assert_string_equal(sent(COMMAND_JOIN)->user, "maria");
    assert_string_equal(taken->secret, FIXTURE_WORDS);
    assert_int_equal(taken->options, COMMAND_OPTION_KEEP_COPY);
}

static void form_password_offers_five_words(void **state)
{
    (void)state;
    press(":passwd --stolen\n");
    sent(COMMAND_MAKE_PASSWORD);
    press("old one\n");
    assert_string_equal(sent(COMMAND_PASSWD)->secret, "old one");
    assert_string_equal(taken->secret2, FIXTURE_WORDS);
    assert_int_equal(taken->options,
                     COMMAND_OPTION_STOLEN | COMMAND_OPTION_KEEP_COPY);
    assert_true(stage_shows(&s, "Recovery note"));
}

static void form_password_warns_of_a_weak_one(void **state)
{
    (void)state;
    press(":passwd\n");
    sent(COMMAND_MAKE_PASSWORD);
    press("old one\thunter2\n\n");
    assert_true(stage_shows(&s, "At least 8"));
    press("2\n");
    assert_true(stage_shows(&s, "or 15 characters"));
    assert_null(stage_take(&s, COMMAND_PASSWD));
    press("\n");
    assert_string_equal(sent(COMMAND_PASSWD)->secret2, "hunter22");
    assert_int_equal(taken->options, COMMAND_OPTION_KEEP_COPY);
}

static void form_note_is_covered_while_typing(void **state)
{
    (void)state;
    fixture_post_worries(s.link);
    stage_post(&s, fixture_groups());
    let_notice_go();
    assert_true(stage_shows(&s, "Write down your recovery note: w"));
    press("w");
    assert_null(sent(COMMAND_NOTE)->text);
    press("t");
    assert_false(stage_shows(&s, "lusab"));
    press("ugad\n");
    assert_string_equal(sent(COMMAND_NOTE)->text, "tugad");
    assert_null(ui_dialog(screen_ui(s.screen)));
}

/* The other trackers answer, so only this says why nothing can be done. */
static void group_whose_tracker_is_away(void **state)
{
    struct event *groups = fixture_groups(), *status = event_new(EVENT_ROWS);

    (void)state;
    for (size_t i = 0; i < groups->rows.count; i++) {
        groups->rows.groups[i].is_away = true;
        groups->rows.groups[i].tracker = mem_strdup("t2.lab:16666");
    }
    stage_post(&s, groups);
    assert_true(stage_shows_at(&s, 120, 36, " no tracker"));
    rows_init(&status->rows, ROWS_STATUS);
    status_add(
        &status->rows,
        (struct status_entry){.kind = STATUS_NO_TRACKER,
                              .group = "dev_team",
                              .message = mem_strdup("t2.lab:16666 is silent")});
    stage_post(&s, status);
    let_notice_go();
    assert_true(stage_shows(&s, "t2.lab:16666 is silent"));
}

static void form_unlock_sends_again(void **state)
{
    (void)state;
    fixture_post_worries(s.link);
    stage_receive(&s);
    let_notice_go();
    assert_true(stage_shows(&s, "dev_team has two histories"));
    press("Kk");
    assert_null(sent(COMMAND_SETTLE)->secret);
    assert_look("dialog-unlock");
    press("wrong\n");
    sent(COMMAND_SETTLE);
    press("right\n");
    assert_string_equal(sent(COMMAND_SETTLE)->secret, "right");
    assert_string_equal(taken->group, "dev_team");
    assert_null(ui_dialog(screen_ui(s.screen)));
}

static void form_compare_the_unchecked(void **state)
{
    struct event *e = fixture_members();

    (void)state;
    go_to_members();
    e->rows.members[1].is_unchecked = true;
    e->rows.members[2].is_compared = true;
    stage_post(&s, e);
    press("\n");
    assert_null(sent(COMMAND_NUMBERS)->user);
    assert_true(stage_shows(&s, "48213   90517   33846   07125   66190"));
    press("\nj");
    let_notice_go();
    assert_look("groups-unchecked");
    press("\n" FIXTURE_NUMBERS "\n");
    assert_string_equal(sent(COMMAND_COMPARE)->user, "bob");
    assert_string_equal(taken->text, FIXTURE_NUMBERS);
}

static void post_group(uint32_t owners, uint32_t invites)
{
    struct event *e = fixture_groups();

    e->rows.groups[0].owners = owners;
    e->rows.groups[0].invites = invites;
    stage_post(&s, e);
    let_notice_go();
}

static void group_with_one_owner_or_two(void **state)
{
    (void)state;
    go_to_members();
    post_group(1, 0);
    assert_true(stage_shows(&s, "You are the only owner"));
    press("L");
    assert_false(stage_shows(&s, "Leave dev_team?"));
    press("jR\t\n");
    assert_string_equal(sent(COMMAND_SET_ROLE)->text, "owner");
    post_group(2, 0);
    assert_false(stage_shows(&s, "You are the only owner"));
    press("L");
    assert_true(stage_shows(&s, "Leave dev_team?"));
}

static void group_removal_ends_invitations(void **state)
{
    (void)state;
    go_to_members();
    post_group(1, 2);
    press("jx");
    assert_true(stage_shows(&s, "Removing bob ends 2 open invitations."));
}

static void group_is_hidden_on_request(void **state)
{
    (void)state;
    press("cattic\n");
    assert_int_equal(sent(COMMAND_CREATE_GROUP)->number, 0);
    press("ccellar\t\t\n");
    assert_int_equal(sent(COMMAND_CREATE_GROUP)->options,
                     COMMAND_OPTION_HIDDEN);
}

static void history_has_whole_sentences(void **state)
{
    struct event *e;

    (void)state;
    press("3H");
    taken = stage_take(&s, COMMAND_HISTORY);
    e = fixture_answer(taken);
    mem_set_string(&e->rows.history[1].text,
                   "maximiliane came in with the invitation of bartholomew, "
                   "and may only download.");
    stage_post(&s, e);
    assert_true(stage_shows(&s, "may only download."));
    assert_look("dialog-history");
    press("z");
    stage_assert_size(&s, "dialog-history-line", 40, 12);
    assert_true(stage_shows_at(&s, 24, 8, "PgDn Scroll"));
}

#define STAGED(test) \
    cmocka_unit_test_setup_teardown(test, open_stage, close_stage)

/* The page follows only if the question did not know of the invitations. */
static void group_removal_tells_of_invitations_once(void **state)
{
    (void)state;
    go_to_members();
    for (int invites = 2; invites >= 0; invites -= 2) {
        struct event *e = fixture_group_notice(NOTICE_WARNING, 0, "They end.");

        post_group(1, (uint32_t)invites);
        press("gjxy");
        e->warning = mem_strdup("invitations_ended");
        stage_post(&s, e);
        sent(COMMAND_REMOVE_MEMBER);
        assert_int_equal(stage_shows(&s, "n New invitation"), invites == 0);
        assert_int_equal(model_concern(&screen_ui(s.screen)->model),
                         CONCERN_NONE);
    }
}

/* The fixture's members, who are all readers but for alice and `member`. */
static struct event *readers_and(const char *member)
{
    struct event *e = fixture_members();

    for (size_t i = 1; i < e->rows.count; i++) {
        struct row_member *m = &e->rows.members[i];

        m->role = text_equal(m->user, member) ? GROUP_MEMBER : GROUP_READER;
        m->is_unchecked = false;
    }
    return e;
}

static void no_reader_is_proposed_as_an_owner(void **state)
{
    struct event *told = fixture_group_notice(NOTICE_WARNING, 0, "One owner");
    struct event *reply = readers_and("erin");
    struct command *asked;

    (void)state;
    go_to_members();
    post_group(1, 0);
    stage_post(&s, readers_and(NULL));
    assert_false(stage_shows(&s, "You are the only owner"));

    told->warning = mem_strdup("one_owner");
    stage_post(&s, told);
    press("1");
    stage_answer_all(&s);
    press("!");
    asked = stage_take(&s, COMMAND_MEMBERS);
    assert_non_null(asked);
    reply->kind = EVENT_REPLY;
    reply->request = asked->request;
    command_free(asked);
    stage_post(&s, reply);
    assert_true(stage_shows(&s, "Make erin an owner, too."));
    press("o");
    assert_string_equal(groups_state_member(screen_ui(s.screen))->user, "erin");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        STAGED(form_invites_takes_the_chosen_one_back),
        STAGED(form_invitation_is_looked_at_first),
        STAGED(form_invitation_makes_an_account),
        STAGED(form_password_offers_five_words),
        STAGED(form_password_warns_of_a_weak_one),
        STAGED(form_note_is_covered_while_typing),
        STAGED(group_whose_tracker_is_away),
        STAGED(form_unlock_sends_again),
        STAGED(form_compare_the_unchecked),
        STAGED(group_with_one_owner_or_two),
        STAGED(group_removal_ends_invitations),
        STAGED(group_is_hidden_on_request),
        STAGED(history_has_whole_sentences),
        STAGED(group_removal_tells_of_invitations_once),
        STAGED(no_reader_is_proposed_as_an_owner),
    };

    setlocale(LC_ALL, "C.UTF-8");
    setenv("TZ", "UTC", 1);
    tzset();
    return cmocka_run_group_tests_name("tui/form_trust", tests, NULL, NULL);
}
