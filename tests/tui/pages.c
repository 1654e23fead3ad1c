/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tests/tui/pages.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/terminal/key.h"
#include "tests/tui/fixture.h"
#include "tests/tui/stage.h"
#include "tui/page/page.h"
#include "tui/screen/screen.h"
#include "tui/ui/ui.h"
#include "util/intl.h"
#include "util/mem.h"

enum begin { NEW, LOGGED_OUT, MEMBER, WORRIED, TROUBLED, OFFLINE };

static const struct scene {
    const char *name;
    enum begin begin;
    const char *keys;
    const char *warning; /* is told before; "": a friend came */
} scenes[] = {
    {"first", NEW, "", NULL},
    {"join", NEW, FIXTURE_LINE "\n", NULL},
    {"join-weak", NEW, FIXTURE_LINE "\n\t\t\t\t\nhunter222\n", NULL},
    {"join-member", MEMBER, ":join " FIXTURE_LINE "\n", NULL},
    {"start", NEW, "sfilm-club", NULL},
    {"start-more", NEW, "sfilm-club\t\t\t\n", NULL},
    {"login", LOGGED_OUT, "", NULL},
    {"register", LOGGED_OUT, "\t\n", NULL},
    {"lost", LOGGED_OUT, "\t\t\n", NULL},
    {"spare", LOGGED_OUT, "spare\n", NULL},
    {"note", WORRIED, "w", NULL},
    {"password", MEMBER, ":passwd\n", NULL},
    {"gone", MEMBER, "\a", NULL},
    {"gone-question", MEMBER, "\aold one\n", NULL},
    {"gone-result", MEMBER, "\aold one\nn", NULL},
    {"gone-anew", MEMBER, "\aold one\ny", NULL},
    {"folders", MEMBER, "\3", NULL},
    {"invite", MEMBER, "i", NULL},
    {"invite-line", MEMBER, "il", NULL},
    {"invite-code", MEMBER, "ic", NULL},
    {"host-ask", MEMBER, ":host ask\n", NULL},
    {"host-request", NEW, "host for " FIXTURE_LINE "\n", NULL},
    {"host-reply", NEW, "host for " FIXTURE_LINE "\n\2", NULL},
    {"link", MEMBER, "B", NULL},
    {"link-made", MEMBER, "B\n", NULL},
    {"link-local", MEMBER, "Bw\n", NULL},
    {"link-phone", MEMBER, ":link dev_team photos --home --upload\n", NULL},
    {"asked", MEMBER, ":join_group book-swap\n", NULL},
    {"request", MEMBER, "3ra48213 90517 338", NULL},
    {"compare", MEMBER, "3\t\tj\n", NULL},
    {"histories", WORRIED, "K", NULL},
    {"tracker", TROUBLED, "!j\n", NULL},
    {"friend", MEMBER, "!", ""},
    {"ended", MEMBER, "!", "invitations_ended"},
    {"changed", LOGGED_OUT, "", "password_changed"},
    {"changed-gone", LOGGED_OUT, "g", "password_changed"},
    {"move", MEMBER, "!", "better_host"},
    {"recover", NEW, "r", NULL},
    {"rescue", MEMBER, ":ask_members\n", NULL},
    {"help-back", MEMBER, "\v", NULL},
    {"help-back-line", MEMBER, "\v\f", NULL},
    {"move-early", MEMBER, "!", "possible_host"},
    {"owner", MEMBER, "!", "one_owner"},
    {"relay", MEMBER, "!", "relay_wanted"},
    {"opening", NEW, FIXTURE_LINE "\4", NULL},
    {"upgraded", LOGGED_OUT, "old one\5", NULL},
    {"back", NEW, "rt2.lab\tcarol\t" FIXTURE_WORDS "\6", NULL},
    {"gone-offline", OFFLINE, "\a", NULL},
    {NULL, NEW, NULL, NULL},
};

const char *pages_name(size_t n)
{
    return scenes[n].name;
}

static void open_without_answer(struct stage *s)
{
    stage_key(s, KEY_RETURN);
    command_free(stage_take(s, COMMAND_INVITATION));
}

static void log_in_with_upgrade(struct stage *s)
{
    struct event *e = fixture_notice(NOTICE_WARNING, 0, "");

    e->warning = mem_strdup("weak_password");
    stage_key(s, KEY_RETURN);
    stage_post(s, e);
}

static void lose_tracker(struct stage *s)
{
    struct event *e = fixture_session(true);

    e->session.connected = false;
    stage_post(s, e);
    stage_answer_all(s);
    e = fixture_groups();
    for (size_t i = 0; i < e->rows.count; i++) {
        e->rows.groups[i].is_away = true;
    }
    stage_post(s, e);
}

void pages_press(struct stage *s, const char *keys)
{
    for (; *keys != '\0'; keys++) {
        if (*keys == '\a') {
            page_gone(screen_ui(s->screen)); /* it is in a menu only */
        } else if (*keys == '\v') {
            page_help_back(screen_ui(s->screen));
        } else if (*keys == '\f') {
            page_set(page_of(ui_dialog(screen_ui(s->screen))), "line",
                     FIXTURE_LINE);
        } else if (*keys == '\3') {
            page_folders(screen_ui(s->screen));
        } else if (*keys == '\4') {
            open_without_answer(s);
        } else if (*keys == '\5') {
            log_in_with_upgrade(s);
        } else if (*keys == '\6') {
            stage_key(s, KEY_RETURN);
            stage_post(s, fixture_session(true));
        } else if (*keys == '\2') {
            stage_key(s, KEY_F1 + 1);
        } else {
            stage_key(s, *keys == '\n' ? KEY_RETURN : *keys);
        }
    }
}

static void warn(struct stage *s, const char *word)
{
    struct event *e = fixture_session(strcmp(word, "password_changed") != 0);

    e->session.trackers_up--;
    stage_post(s, e);
    e = fixture_group_notice(NOTICE_WARNING, 0,
                             word[0] == '\0' ? "bob is in." : "t2.lab is new.");
    e->warning = mem_strdup(word);
    if (strcmp(word, "relay_wanted") == 0) {
        e->level = NOTICE_ASK;
        free(e->text);
        e->text = mem_printf(_("%s and %s cannot reach each other. Pass their "
                               "encrypted data on, at up to 1 MiB/s?"),
                             "bob", "dave");
    }
    e->user = mem_strdup(
        word[0] == '\0' || strstr(word, "_host") != NULL ? "bob" : NULL);
    stage_post(s, e);
}

void pages_open(struct stage *s, const char *name)
{
    const struct scene *n = scenes;

    while (strcmp(n->name, name) != 0) {
        n++;
    }
    setenv("LOGNAME", "carol", 1);
    setenv("HOME", "/home/carol", 1);
    if (n->begin >= MEMBER) {
        stage_open(s, GLYPH_FULL);
    } else {
        stage_open_with(s, &(struct tui_setup){.first_run = n->begin == NEW,
                                               .user = "carol"});
        stage_post(s,
                   n->begin == NEW ? fixture_rates(0) : fixture_session(false));
    }
    s->setup.download_dir = "/home/carol/Downloads";
    stage_answer_all(s);
    if (n->begin == WORRIED) {
        fixture_post_worries(s->link);
        stage_receive(s);
    }
    if (n->begin == TROUBLED) {
        stage_post(s, fixture_status(EVENT_ROWS));
    }
    if (n->begin == OFFLINE) {
        lose_tracker(s);
    }
    if (n->warning != NULL) {
        warn(s, n->warning);
    }
    for (const char *key = n->keys; *key != '\0'; key++) {
        pages_press(s, (char[]){*key, '\0'});
        stage_answer_all(s);
    }
}
