/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/accountcmd.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "crypto/random.h"
#include "engine/core/session/password_normalize.h"
#include "engine/core/session/session.h"
#include "engine/core/session/trackertext.h"
#include "engine/core/state/login.h"
#include "engine/core/state/task.h"
#include "engine/front/computer/logout.h"
#include "engine/front/recovery/recovery_client.h"
#include "engine/front/recovery/rescue.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupowner.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/server/server.h"
#include "engine/peers/trunk/dialer.h"
#include "engine/sync/share/upkeep.h"
#include "trust/roster.h"
#include "util/commalist.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    ACCOUNT_WORD = 5,       /* letters of a made-up word */
    ACCOUNT_WORD_ASKED = 3, /* words before the one that is typed */
    ACCOUNT_GROUPS_NAMED = 20,
};

/* An answer that waits for the groups. */
struct account_answer {
    struct task task;
    struct event *reply; /* from the change of the account until it is posted */
    bool is_new_computer;
};

static unsigned count_away(const struct core *c, const char *group)
{
    const struct index_row *row;
    unsigned count = 0;
    size_t cursor = 0;

    while ((row = index_next(c->index, group, &cursor)) != NULL) {
        count += row->is_away && !row->is_withdrawn &&
                 text_equal(row->publisher, profile_user(c->profile));
    }
    return count;
}

static void warn_of_away_items(struct core *c, uint64_t request)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        unsigned count = count_away(c, group_name(g));

        if (count > 0) {
            core_warn(
                c, request, "not_signed", group_name(g),
                ngettext(
                    "%u item of %s is unavailable; with the new password "
                    "it may be unlisted until it is back",
                    "%u items of %s are unavailable; with the new password "
                    "they may be unlisted until they are back",
                    count),
                count, group_name(g));
        }
    }
}

/* The groups that have the account's present key, or "none"; free(). */
static char *name_groups(struct core *c)
{
    const struct card *own = profile_card(c->profile);
    char *names = NULL;
    size_t cursor = 0, count = 0;
    const struct group *g;

    while (own != NULL && count <= ACCOUNT_GROUPS_NAMED &&
           (g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (group_me(g) != NULL && group_me(g)->card.number >= own->number) {
            char *title = groupowner_title(c, g);

            commalist_add(&names,
                          ++count > ACCOUNT_GROUPS_NAMED ? "..." : title);
            free(title);
        }
    }
    return names != NULL ? names : mem_strdup(_("none"));
}

/* Trackers do not know of each other, so this computer may have missed one.
 * The advice needs a running engine: before a login at that tracker, the effect
 * of 'tracker use' ends with the process. */
static void post_answer(struct account_answer *a)
{
    const char *user = profile_user(a->task.core->profile);
    size_t count = map_count(a->task.core->groups);
    char *names = name_groups(a->task.core);

    if (a->task.command->kind == COMMAND_PASSWD) {
        warn_of_away_items(a->task.core, a->reply->request);
        a->reply->text =
            command_has(a->task.command, COMMAND_OPTION_STOLEN)
                ? mem_printf(
                      _("All other computers must log in again. Groups "
                        "covered: %s. If one is missing, the thief may still "
                        "read it at another tracker. With p2ptui running "
                        "('p2ptui --background'), run 'tracker add ADDRESS', "
                        "'tracker use ADDRESS', 'login NAME' and 'passwd "
                        "--stolen', the last two with the old password."),
                      names)
                : mem_strdup(_("Done. All other computers must log in again."));
    } else if (a->task.command->kind == COMMAND_LOGIN && user != NULL) {
        char *groups = count > 0
                           ? mem_printf(ngettext("%zu group: %s.",
                                                 "%zu groups: %s.", count),
                                        count, names)
                           : mem_strdup(_("No groups."));

        a->reply->text = mem_printf(
            a->is_new_computer
                ? _("Welcome back, %s. %s If your recovery note lists other "
                    "trackers, keep p2ptui running ('p2ptui --background') and "
                    "run 'tracker add ADDRESS', 'tracker use ADDRESS' and "
                    "'login NAME' for each.")
                : _("Welcome back, %s. %s"),
            user, groups);
        free(groups);
    }
    free(names);
    core_post(a->task.core, a->reply);
    a->reply = NULL;
}

/* Once the account is changed, a stop ends only the wait for its groups. */
static bool on_stop(void *arg)
{
    struct account_answer *a = arg;
    const bool is_changed = a->reply != NULL;

    if (is_changed) {
        post_answer(a);
    }
    return is_changed;
}

static const struct task_type account_task = {
    .size = sizeof(struct account_answer), .on_stop = on_stop};

static void send_answer(void *arg)
{
    struct account_answer *a = arg;

    if (a->reply != NULL) {
        post_answer(a);
    }
    task_free(&a->task);
}

/* A thief may have led a group to a tracker that takes no new card. */
static void warn_of_old_keys(struct core *c)
{
    const struct card *own = profile_card(c->profile);
    const struct group *g;
    size_t cursor = 0;

    while (own != NULL &&
           (g = map_next(c->groups, &cursor, NULL, NULL)) != NULL) {
        if (group_me(g) != NULL && group_me(g)->card.number < own->number) {
            core_warn(c, 0, "old_password", group_name(g),
                      _("Computers with your old password still have access "
                        "to %s, until its tracker accepts the new one. If it "
                        "never does, use 'move_group'."),
                      group_name(g));
        }
    }
}

/* What was shared with an old key counts again before the program may end. */
static void on_synced(void *arg)
{
    struct account_answer *a = arg;

    warn_of_old_keys(a->task.core);
    upkeep_wait(a->task.core->upkeep, send_answer, a);
}

static void on_groups_found(void *arg)
{
    struct account_answer *a = arg;

    if (a->task.command->kind == COMMAND_LOGIN && a->reply != NULL) {
        recovery_client_groups(
            a->task.core, a->reply->request,
            text_equal(rows_value(&a->reply->rows, "opened_by"), "escrow"),
            on_synced, a);
    } else {
        on_synced(a);
    }
}

static void on_done(void *arg, int code, const char *text, struct rows *fields)
{
    struct account_answer *a = arg;

    if (a->task.command->secret != NULL &&
        password_has_words(a->task.command->secret) &&
        trackertext_asks_upgrade(text)) {
        text = _("The tracker asks for a password from before version 0.1. "
                 "Your five words are none, and were not sent.");
    }
    if (code != 0) {
        task_end(&a->task, code, text);
        return;
    }
    logout_report(a->task.core);
    a->reply = event_new(EVENT_REPLY);
    a->reply->request = a->task.command->request;
    if (a->task.command->kind != COMMAND_LOGIN ||
        rows_value(fields, "opened_by") != NULL) {
        a->reply->rows = *fields;
        rows_init(fields, ROWS_NONE);
    }
    if (a->task.command->kind == COMMAND_CREATE_USER) {
        send_answer(a);
        return;
    }
    task_await(&a->task); /* on_stop() keeps the task for the callback */
    group_sync_all(a->task.core, on_groups_found, a);
}

void accountcmd_answer(struct core *c, const struct command *command, int code,
                       const char *text, struct rows *fields)
{
    on_done(task_new(c, command, &account_task), code, text, fields);
}

void accountcmd_create(struct core *c, const struct command *command)
{
    login_create(c, command, on_done, task_new(c, command, &account_task));
}

/* The number of the first of five words that no note can have; else 0. */
static int find_mistyped(char *text)
{
    char probe[WORDS_SIZE], words[WORDS_SIZE], *rest = NULL;
    int count = 0, wrong = 0;

    for (const char *word = strtok_r(text, " ", &rest); word != NULL;
         word = strtok_r(NULL, " ", &rest)) {
        count++;
        snprintf(probe, sizeof probe, "%.5s babad babad babad babad", word);
        if (wrong == 0 &&
            (strlen(word) != ACCOUNT_WORD || !words_read(probe, words))) {
            wrong = count;
        }
    }
    mem_wipe(probe, sizeof probe);
    mem_wipe(words, sizeof words);
    return count == WORDS_COUNT ? wrong : 0;
}

static void enter(struct core *c, const struct command *command)
{
    struct account_answer *a = task_new(c, command, &account_task);

    a->is_new_computer = profile_identity(c->profile) == NULL;
    login_enter(c, command, on_done, a);
}

static void login_with_note(struct core *c, const struct command *command)
{
    char *typed = password_unpunctuated(command->secret), words[WORDS_SIZE];
    size_t size = strlen(typed);

    if (words_read(typed, words)) {
        struct command tidy = *command;

        tidy.secret = words;
        enter(c, &tidy);
    } else {
        int wrong = find_mistyped(typed);
        struct err e = {0};

        err_set(&e, P2P_EAUTH,
                _("Word %d of the five is mistyped. Nothing was sent."), wrong);
        core_reply(c, command->request, e.code,
                   wrong > 0 ? e.text
                             : _("These are not five words of a recovery note. "
                                 "Nothing was sent."));
    }
    mem_wipe(words, sizeof words);
    mem_wipe(typed, size);
    free(typed);
}

void accountcmd_login(struct core *c, const struct command *command)
{
    if (command->user == NULL || command->secret == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("login needs a user name and a password"));
        return;
    }
    if (command_has(command, COMMAND_OPTION_WORDS_ONLY)) {
        login_with_note(c, command);
        return;
    }
    enter(c, command);
}

void accountcmd_passwd(struct core *c, const struct command *command)
{
    login_passwd(c, command, on_done, task_new(c, command, &account_task));
}

void accountcmd_make_password(struct core *c, const struct command *command)
{
    uint8_t random[WORDS_COUNT * 2];
    char words[WORDS_SIZE];
    struct rows rows;

    random_fill(random, sizeof random);
    words_make(random, words);
    rows_init(&rows, ROWS_FIELDS);
    core_add_field(&rows, "password", _("Password"), words);
    core_reply_rows(c, command->request, &rows);
    mem_wipe(random, sizeof random);
    mem_wipe(words, sizeof words);
}

static bool is_asked_word(const char *note, const char *typed)
{
    const char *word = note + (size_t)ACCOUNT_WORD_ASKED * (ACCOUNT_WORD + 1);

    typed += strspn(typed, " ");
    return strncasecmp(typed, word, ACCOUNT_WORD) == 0 &&
           typed[ACCOUNT_WORD + strspn(typed + ACCOUNT_WORD, " ")] == '\0';
}

void accountcmd_note(struct core *c, const struct command *command)
{
    const char *note = profile_note(c->profile);
    struct err e = {0};
    struct rows rows;

    if (note == NULL && command->text == NULL &&
        profile_user(c->profile) != NULL &&
        profile_identity(c->profile)->count > 1) {
        note = ""; /* the words are gone, but the paper may lack a tracker */
    }
    if (note == NULL) {
        core_reply(c, command->request, P2P_ENOENT,
                   _("This computer keeps no copy of a password."));
    } else if (command->text == NULL) {
        rows_init(&rows, ROWS_FIELDS);
        login_add_note(c, note, profile_identity(c->profile)->note_is_spare,
                       &rows);
        core_reply_rows(c, command->request, &rows);
    } else if (!is_asked_word(note, command->text)) {
        core_reply(c, command->request, P2P_EVERIFY,
                   _("That is not the fourth word. Check your recovery note."));
    } else if (profile_drop_note(c->profile, &e) < 0) {
        core_reply(c, command->request, e.code, e.text);
    } else {
        core_post_session(c);
        core_reply(c, command->request, 0, NULL);
        logout_retry(c);
    }
}

/* What the downloads of this run needed to reach other members. */
static void add_counts(struct rows *rows, const struct dialer *d)
{
    struct dialer_counts n = dialer_counts(d);

    core_add_number(rows, "handshakes", _("Handshakes"), n.handshakes);
    core_add_number(rows, "meetings", _("Hole punches"), n.meetings);
    core_add_number(rows, "relays", _("Relays asked"), n.relays);
}

static void reply_whoami(struct core *c, uint64_t request)
{
    const char *hex = c->session != NULL ? session_pin(c->session) : NULL;
    char port[16], pin[80];
    struct rows rows;

    if (profile_user(c->profile) == NULL) {
        core_reply(c, request, P2P_ENOTLOGIN, NULL);
        return;
    }
    snprintf(port, sizeof port, "%u", (unsigned)server_port(c->server));
    rows_init(&rows, ROWS_FIELDS);
    core_add_field(&rows, "user", _("User"), profile_user(c->profile));
    core_add_field(&rows, "user_id", _("User ID"), profile_user_id(c->profile));
    core_add_field(&rows, "tracker", _("Tracker"),
                   c->session != NULL ? session_tracker(c->session) : NULL);
    snprintf(pin, sizeof pin, "sha256:%s", hex != NULL ? hex : "");
    core_add_field(&rows, "tracker_pin", _("Tracker's pin"),
                   hex != NULL ? pin : NULL);
    core_add_field(
        &rows, "connected", _("Connected"),
        c->session != NULL && session_is_connected(c->session) ? "yes" : "no");
    core_add_field(&rows, "listen_port", _("Peer port"), port);
    core_add_field(&rows, "reach", _("From outside"),
                   callable_word(c->callable));
    core_add_field(&rows, "state_dir", _("State directory"),
                   profile_dir(c->profile));
    rescue_describe(c, &rows);
    add_counts(&rows, c->dialer);
    if (c->session != NULL) {
        login_add_line(c, NULL, &rows);
    }
    core_reply_rows(c, request, &rows);
}

static void on_pinged(void *arg, int code, const char *text, json_t *result)
{
    struct task *t = arg;

    (void)code;
    (void)text;
    (void)result;
    if (t->is_committed) { /* a logout */
        core_post_session(t->core);
        task_end(t, 0, NULL);
    } else {
        reply_whoami(t->core, t->command->request);
        task_free(t);
    }
}

/* Right after the start nothing is known of the tracker yet, so these wait
 * until it answers or cannot be reached. */
static void reply_when_known(struct task *t)
{
    struct session *s = t->core->session;

    if (s == NULL || session_is_connected(s) || session_problem(s) != NULL) {
        on_pinged(t, 0, NULL, NULL);
    } else {
        session_call(s, "server.ping", NULL, on_pinged, t);
    }
}

void accountcmd_whoami(struct core *c, const struct command *command)
{
    reply_when_known(task_new(c, command, &task_stateless));
}

void accountcmd_logout(struct core *c, const struct command *command)
{
    struct err e = {0};

    if (profile_user(c->profile) == NULL) {
        core_reply(c, command->request, P2P_ENOTLOGIN, _("not logged in"));
    } else if (c->logins != NULL) {
        core_reply(c, command->request, P2P_EBUSY, NULL);
    } else if (logout_now(c, &e) < 0) {
        core_reply(c, command->request, e.code, e.text);
    } else {
        struct task *t = task_new(c, command, &task_stateless);

        task_commit(t, _("you are logged out all the same"));
        reply_when_known(t);
    }
}
