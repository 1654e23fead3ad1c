/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>
#include <cmocka.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "tui/command/action.h"
#include "tui/command/lineparse.h"
#include "tui/command/usage.h"
#include "tui/ui/argument.h"
#include "tui/setting/pathname.h"
#include "util/err.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

static struct lineparse parsed(const char *line, const char *group)
{
    struct lineparse p;
    struct err e = {0};

    assert_int_equal(lineparse_line(line, group, &p, &e), 0);
    assert_non_null(p.action);
    return p;
}

static void refused(const char *line, const char *group, const char *says)
{
    struct lineparse p;
    struct err e = {0};

    assert_int_equal(lineparse_line(line, group, &p, &e), P2P_EUSAGE);
    assert_non_null(strstr(e.text, says));
}

/* All names that were ever promised are understood. */
static void lineparse_line_knows_every_seed_command(void **state)
{
    static const char *const lines[] = {"create_user u pw",
                                        "register u pw",
                                        "login u pw",
                                        "logout",
                                        "create_group g",
                                        "join_group g",
                                        "leave_group g",
                                        "list_groups",
                                        "list_my_groups",
                                        "list_requests g",
                                        "accept_request g u",
                                        "reject_request g u",
                                        "list_files g",
                                        "upload_file /a g",
                                        "share /a g",
                                        "download_file g f /",
                                        "download f /a/",
                                        "get f",
                                        "show_downloads",
                                        "stop_share g f",
                                        "list",
                                        "help",
                                        "quit",
                                        "exit"};
    struct lineparse p;
    size_t i;

    (void)state;
    for (i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        p = parsed(lines[i], "here");
        lineparse_close(&p);
    }
}

/* The name of a command may have two words. */
static void lineparse_line_two_words(void **state)
{
    struct lineparse p = parsed("tracker add a.example:1,sha256:00", NULL);

    (void)state;
    assert_int_equal(p.command->kind, COMMAND_TRACKER_ADD);
    assert_string_equal(p.command->text, "a.example:1,sha256:00");
    lineparse_close(&p);
    p = parsed("tracker  cert", NULL);
    assert_int_equal(p.command->kind, COMMAND_TRACKER_CERT);
    assert_null(p.command->text);
    lineparse_close(&p);
    p = parsed("trackers", NULL);
    assert_int_equal(p.command->kind, COMMAND_TRACKERS);
    lineparse_close(&p);
    p = parsed("help tracker forget", NULL);
    assert_string_equal(p.command->text, "tracker forget");
    lineparse_close(&p);
    refused("tracker use", NULL, "HOST:PORT");
    refused("tracker use a b", NULL, "tracker use HOST:PORT");
    refused("tracker", NULL, "trackers");
}

/* An original is only deleted by who says so; the word takes no place. */
static void lineparse_line_remove_deletes_original_on_demand(void **state)
{
    static const char *const lines[] = {"remove --delete club a.bin",
                                        "remove club a.bin --delete",
                                        "remove a.bin --delete"};
    struct lineparse p = parsed("remove club a.bin", NULL);
    size_t i;

    (void)state;
    assert_int_equal(p.command->options, 0);
    lineparse_close(&p);
    for (i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        p = parsed(lines[i], "club");
        assert_int_equal(p.command->options, COMMAND_OPTION_DELETE_ORIGINAL);
        assert_string_equal(p.command->group, "club");
        assert_string_equal(p.command->name, "a.bin");
        lineparse_close(&p);
    }
    refused("remove --delete", "club", "usage: remove");
    refused("forget club a.bin --delete", NULL, "usage: forget");
}

/* "download A B" has two meanings, and the parser knows no groups. */
static void lineparse_line_download_two_words(void **state)
{
    struct lineparse p = parsed("download a.bin out.bin", NULL);

    (void)state;
    assert_string_equal(p.command->group, "a.bin");
    assert_string_equal(p.command->name, "out.bin");
    assert_int_equal(p.command->name_as_path[0], '/');
    assert_non_null(strstr(p.command->name_as_path, "/out.bin"));
    lineparse_close(&p);
    p = parsed("download club a.bin out.bin", NULL);
    assert_null(p.command->group_as_path);
    lineparse_close(&p);
    p = parsed("download a.bin ./out.bin", NULL);
    assert_null(p.command->group);
    assert_null(p.command->group_as_path);
    lineparse_close(&p);
}

/* Fields land where the argument text says. */
static void lineparse_line_download_with_all_words(void **state)
{
    struct lineparse p =
        parsed("download_file club 'a b  \"x\".bin' /tmp/d", NULL);

    (void)state;
    assert_int_equal(p.command->kind, COMMAND_DOWNLOAD_FILE);
    assert_string_equal(p.command->group, "club");
    assert_string_equal(p.command->name, "a b  \"x\".bin");
    assert_string_equal(p.command->path, "/tmp/d");
    lineparse_close(&p);
}

/* Two words with a place: the group in use is meant. */
static void lineparse_line_download_file_and_place(void **state)
{
    struct lineparse p = parsed("download film.mkv ./here/", "club");

    (void)state;
    assert_string_equal(p.command->group, "club");
    assert_string_equal(p.command->name, "film.mkv");
    assert_int_equal(p.command->path[0], '/');
    lineparse_close(&p);
}

/* A name that begins like a place is still a name. */
static void lineparse_line_download_hidden_file(void **state)
{
    static const char *const names[] = {".hidden", "...", "~backup"};
    char line[64];
    struct lineparse p;

    (void)state;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        snprintf(line, sizeof line, "download club %s", names[i]);
        p = parsed(line, NULL);
        assert_string_equal(p.command->group, "club");
        assert_string_equal(p.command->name, names[i]);
        assert_null(p.command->path);
        lineparse_close(&p);
    }
    p = parsed("download film.mkv ..", "club");
    assert_string_equal(p.command->name, "film.mkv");
    lineparse_close(&p);
}

/* Two words without a place: group and file. */
static void lineparse_line_download_group_and_file(void **state)
{
    struct lineparse p = parsed("get club film.mkv", "other");

    (void)state;
    assert_string_equal(p.command->group, "club");
    assert_string_equal(p.command->name, "film.mkv");
    assert_null(p.command->path);
    lineparse_close(&p);
}

/* A required group may be left out while one is in use. */
static void lineparse_line_group_in_use(void **state)
{
    struct lineparse p = parsed("accept bob", "club");

    (void)state;
    assert_string_equal(p.command->group, "club");
    assert_string_equal(p.command->user, "bob");
    lineparse_close(&p);
    refused("accept bob", NULL, "accept_request GROUP USER");
}

/* "pause FILE" and "pause" differ from "pause GROUP FILE". */
static void lineparse_line_pause_forms(void **state)
{
    struct lineparse p = parsed("pause", "club");

    (void)state;
    assert_null(p.command->name);
    assert_null(p.command->group);
    lineparse_close(&p);
    p = parsed("pause film", "club");
    assert_string_equal(p.command->name, "film");
    assert_string_equal(p.command->group, "club");
    lineparse_close(&p);
}

/* A rest field keeps its blanks between words. */
static void lineparse_line_message_takes_the_rest(void **state)
{
    struct lineparse p = parsed("join club I am heidi", NULL);

    (void)state;
    assert_string_equal(p.command->text, "I am heidi");
    lineparse_close(&p);
}

/* Passwords are noticed, and asked for when they are left out. */
static void lineparse_line_secrets(void **state)
{
    struct lineparse p = parsed("login alice 'my secret'", NULL);

    (void)state;
    assert_true(p.had_secret);
    assert_int_equal(lineparse_missing_secret(&p), 0);
    assert_string_equal(p.command->secret, "my secret");
    lineparse_close(&p);
    p = parsed("login alice", NULL);
    assert_false(p.had_secret);
    assert_int_equal(lineparse_missing_secret(&p), 1);
    lineparse_close(&p);
}

/* Wrong input says what was wrong and what to type. */
static void lineparse_line_refusals(void **state)
{
    (void)state;
    refused("creategroup x", NULL, "did you mean 'create_group'");
    refused("zzzzzzzz", NULL, "'help' lists all");
    refused("create_group", NULL, "create_group GROUP");
    refused("create_group", "club", "create_group GROUP");
    refused("delete_group", "club", "delete_group GROUP");
    refused("export_member club", "club", "export_member GROUP DIRECTORY");
    refused("create_group a b", NULL, "create_group GROUP");
    refused("login 'alice", NULL, "quote");
    refused("create_group \xff", NULL, "UTF-8");
    refused("locate g f 1x", NULL, "must be a number");
    refused("upload_file my notes.txt g", NULL, "in quotes");
}

static void lineparse_line_help_option(void **state)
{
    static const char *const lines[][2] = {
        {"share --help", "help"},        {"ls --help", "help"},
        {"logout --help", "help"},       {"host start --help", "host start"},
        {"get --help", "download_file"}, {"search --help", "search"},
    };

    (void)state;
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        struct lineparse p = parsed(lines[i][0], NULL);

        assert_string_equal(p.action->command, lines[i][1]);
        lineparse_close(&p);
    }
}

/* Each option is explained, and each example is a valid use of its command. */
static void usage_covers_every_command(void **state)
{
    (void)state;
    for (size_t i = 0; i < action_count(); i++) {
        const struct action *a = action_at(i);
        char name[ACTION_NAME], *example, *line, **words;
        struct lineparse p;
        struct argument g;
        size_t count;

        if (a->command == NULL) {
            continue;
        }
        example = usage_example(a);
        for (size_t n = 0; argument_at(a->arguments, n, &g); n++) {
            if (g.name[0] == '-' ? usage_option(a, g.name) == NULL
                                 : strstr(example, g.name) != NULL) {
                fail_msg("usage.c lacks %s of %s", g.name, a->command);
            }
        }
        line = mem_printf("%s%s", action_short_name(a, name), example);
        assert_int_equal(lineparse_split(line, &words, &count, NULL), 0);
        assert_int_equal(lineparse_words(words, count, NULL, &p, NULL), 0);
        assert_ptr_equal(p.action, a);
        lineparse_close(&p);
        lineparse_free_words(words, count);
        free(line);
        free(example);
    }
}

/* Blank lines and comments are nothing. */
static void lineparse_line_nothing(void **state)
{
    struct lineparse p;

    (void)state;
    assert_int_equal(lineparse_line("   ", NULL, &p, NULL), 0);
    assert_null(p.action);
    assert_int_equal(lineparse_line("# login x", NULL, &p, NULL), 0);
    assert_null(p.action);
}

/* Limits: a line of many words or bytes is refused, not cut. */
static void lineparse_split_limits(void **state)
{
    char line[LINEPARSE_LINE_MAX + 3];
    char **words;
    size_t count, i;
    struct err e = {0};

    (void)state;
    memset(line, 'x', sizeof line - 1);
    line[sizeof line - 1] = '\0';
    assert_int_equal(lineparse_split(line, &words, &count, &e), P2P_ETOOBIG);
    for (i = 0; i < 2 * LINEPARSE_WORDS_MAX + 2; i++) {
        line[i] = i % 2 == 0 ? 'a' : ' ';
    }
    line[i] = '\0';
    assert_int_equal(lineparse_split(line, &words, &count, &e), P2P_ETOOBIG);
}

/* What quote writes, split reads back. */
static void pathname_quote_round_trip(void **state)
{
    static const char *const samples[] = {
        "plain", "", "a b", "it's", "\"", "back\\slash", "# no comment"};
    char **words;
    size_t count, i;
    char *quoted;

    (void)state;
    for (i = 0; i < sizeof samples / sizeof samples[0]; i++) {
        quoted = pathname_quote(samples[i]);
        assert_int_equal(lineparse_split(quoted, &words, &count, NULL), 0);
        assert_int_equal(count, 1);
        assert_string_equal(words[0], samples[i]);
        lineparse_free_words(words, count);
        free(quoted);
    }
}

static void lineparse_line_takes_options(void **state)
{
    struct lineparse p = parsed("invite --uses 5 --for=30d --role reader", "g");

    (void)state;
    assert_string_equal(p.command->group, "g");
    assert_string_equal(p.command->text, "reader");
    assert_int_equal(p.command->number, 5);
    assert_int_equal(p.command->seconds, 30 * 86400);
    lineparse_close(&p);
    refused("invite g --uses 0", NULL, "from 1 on");
    refused("invite g --uses 5K", NULL, "from 1 on");
    refused("invite g --for 7", NULL, "like 30m");
    refused("invite g --for 99999999999999999w", NULL, "like 30m");
    refused("invite g --role", NULL, "usage");
    refused("create_group --hidden", NULL, "usage");
    /* A mistyped option must not become a name. */
    refused("create_group --hiden", NULL, "usage");
}

static void lineparse_line_tells_role_from_numbers(void **state)
{
    struct lineparse p = parsed("accept g erin 1 2 3 4 5", NULL);

    (void)state;
    assert_string_equal(p.command->text, "1 2 3 4 5");
    assert_int_equal(p.command->options, 0);
    assert_false(p.had_secret);
    lineparse_close(&p);
    p = parsed("accept g erin reader", NULL);
    assert_null(p.command->text);
    assert_int_equal(p.command->options, COMMAND_OPTION_AS_READER);
    lineparse_close(&p);
    refused("accept g erin owner", NULL, "member or reader");
}

static void lineparse_line_knows_secrets(void **state)
{
    static const char *const lines[] = {"join p2p:t1/abc bob",
                                        "join_group p2p:t1/abc", "note tugad",
                                        "compare g erin lusab babad"};

    (void)state;
    for (size_t i = 0; i < sizeof lines / sizeof lines[0]; i++) {
        struct lineparse p = parsed(lines[i], NULL);

        assert_true(p.had_secret);
        assert_int_equal(p.command->kind == COMMAND_JOIN, i < 2);
        lineparse_close(&p);
    }
    refused("p2p:t1/abc", NULL, "this is an invitation");
    refused("join lab p2p:t1/abc", NULL, "this is an invitation");
    refused("members p2p:t1/abc", NULL, "this is an invitation");
}

static void lineparse_line_joins_date_and_hour(void **state)
{
    static const struct {
        const char *line, *version, *path;
    } cases[] = {
        {"get g f --version 2026-12-24 18:30Z", "2026-12-24 18:30Z", NULL},
        {"get f --version=2026-12-24 18:30Z", "2026-12-24 18:30Z", NULL},
        {"get --version 2026-12-24 18:30Z g f /to", "2026-12-24 18:30Z", "/to"},
        {"contents f --version 2026-12-24 18:30Z", "2026-12-24 18:30Z", NULL},
        {"changes g f --version 2026-12-24 18:30Z", "2026-12-24 18:30Z", NULL},
        {"revert g f 2026-12-24 18:30Z --only a", "2026-12-24 18:30Z", NULL},
        {"revert g f 2026-12-24 19:30:59+0100", "2026-12-24 19:30:59+0100",
         NULL},
        {"get g f --version 2026-12-24 15:00 -0330 /to",
         "2026-12-24 15:00 -0330", "/to"},
        {"get g f --version 2026-12-24 18:30 UTC", "2026-12-24 18:30 UTC",
         NULL},
        {"get g f --version 2026-12-24T18:30Z /to", "2026-12-24T18:30Z", "/to"},
    };
    struct lineparse p;

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        p = parsed(cases[i].line, "g");
        assert_string_equal(p.command->group, "g");
        assert_string_equal(p.command->name, "f");
        assert_string_equal(p.command->version, cases[i].version);
        assert_int_equal(p.command->seconds, 1798137059);
        assert_true(text_equal(p.command->path, cases[i].path));
        lineparse_close(&p);
    }
    p = parsed("get g f --version 2026-12-24 ./18:30", NULL);
    assert_string_equal(pathname_base(p.command->path), "18:30");
    lineparse_close(&p);
    p = parsed("get g 2026-12-24 18:30", NULL);
    assert_string_equal(p.command->name, "2026-12-24");
    lineparse_close(&p);
}

static void lineparse_split_reads_advice(void **state)
{
    static const char name[] = "x\\' ;\n$(a) \"b\"";
    char *quoted = spelling_escaped(name), **words;
    size_t count;

    (void)state;
    /* No backslash stands inside the quotes, where fish would read it. */
    assert_string_equal(quoted, "'x'\\\\''\\'' ;\n$(a) \"b\"'");
    assert_int_equal(lineparse_split(quoted, &words, &count, NULL), 0);
    assert_int_equal(count, 1);
    assert_string_equal(words[0], name);
    lineparse_free_words(words, count);
    free(quoted);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lineparse_line_takes_options),
        cmocka_unit_test(lineparse_split_reads_advice),
        cmocka_unit_test(lineparse_line_tells_role_from_numbers),
        cmocka_unit_test(lineparse_line_knows_secrets),
        cmocka_unit_test(lineparse_line_knows_every_seed_command),
        cmocka_unit_test(lineparse_line_two_words),
        cmocka_unit_test(lineparse_line_joins_date_and_hour),
        cmocka_unit_test(lineparse_line_remove_deletes_original_on_demand),
        cmocka_unit_test(lineparse_line_download_two_words),
        cmocka_unit_test(lineparse_line_download_with_all_words),
        cmocka_unit_test(lineparse_line_download_file_and_place),
        cmocka_unit_test(lineparse_line_download_hidden_file),
        cmocka_unit_test(lineparse_line_download_group_and_file),
        cmocka_unit_test(lineparse_line_group_in_use),
        cmocka_unit_test(lineparse_line_pause_forms),
        cmocka_unit_test(lineparse_line_message_takes_the_rest),
        cmocka_unit_test(lineparse_line_secrets),
        cmocka_unit_test(lineparse_line_refusals),
        cmocka_unit_test(lineparse_line_help_option),
        cmocka_unit_test(usage_covers_every_command),
        cmocka_unit_test(lineparse_line_nothing),
        cmocka_unit_test(lineparse_split_limits),
        cmocka_unit_test(pathname_quote_round_trip),
    };
    return cmocka_run_group_tests_name("tui/lineparse", tests, NULL, NULL);
}
