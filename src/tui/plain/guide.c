/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/guide.h"

#include <ctype.h>
#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/command/lineparse.h"
#include "tui/plain/askpass.h"
#include "tui/setting/pathname.h"
#include "tui/setting/secret.h"
#include "tui/ui/argument.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/succession.h"
#include "tui/ui/wording.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum { GUIDE_TEXT = 4096 /* bytes of a sentence */ };

struct guide_talk {
    const struct guide *guide;
    struct event *last; /* the answer to the last command */
    struct rows note;   /* of an account that was made */
    char *me;           /* who was logged in before, or NULL */
    char *tracker;      /* in use before, or NULL */
    char *user, *password;
    bool hosts; /* the tracker of this computer was started */
};

/* ---- Talking ------------------------------------------------------------ */

static void put(const char *text, const char *end)
{
    char *safe = text_safe_string(text);

    fd_write_all(1, safe, strlen(safe));
    fd_write_all(1, end, strlen(end));
    mem_free_secret(safe);
}

__attribute__((format(printf, 1, 2))) static void say(const char *format, ...)
{
    char text[GUIDE_TEXT];
    va_list arguments;

    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    put(text, "\n");
    mem_wipe(text, sizeof text);
}

/* Without an answer the talk is over. */
static bool take(struct guide_talk *t, char *line, char **answer)
{
    if (line == NULL) {
        t->last->code = P2P_ECANCELED;
        mem_set_string(&t->last->text, NULL);
        return false;
    }
    if (line[0] != '\0') {
        mem_free_secret(*answer);
        *answer = line;
    } else {
        free(line);
    }
    return true;
}

static char *read_line(struct guide_talk *t, const char *prompt, bool is_secret)
{
    char *line = NULL;

    if (is_secret && t->guide->is_terminal) {
        return secret_ask(prompt, &line, NULL) == 0 ? line : NULL;
    }
    put(prompt, t->guide->is_terminal ? "" : "\n");
    return t->guide->read(t->guide->arg);
}

/* Enter leaves `answer` as it is. `nothing` says what it means if that is
 * NULL; without it the question is repeated. */
static bool ask(struct guide_talk *t, const char *question, const char *nothing,
                char **answer)
{
    const char *offer = *answer != NULL ? *answer : nothing;
    char *prompt = offer != NULL ? mem_printf("%s [%s]: ", question, offer)
                                 : mem_printf("%s: ", question);
    bool goes_on;

    do {
        goes_on = take(t, read_line(t, prompt, false), answer);
    } while (goes_on && *answer == NULL && nothing == NULL);
    free(prompt);
    return goes_on;
}

static bool ask_password(struct guide_talk *t)
{
    return take(t, read_line(t, _("Password: "), true), &t->password);
}

static bool call(struct guide_talk *t, const struct command *c)
{
    event_free(t->last);
    t->last = t->guide->call(t->guide->arg, command_copy(c));
    return t->last->code == 0;
}

#define CALL(t, ...) call(t, &(struct command){.kind = __VA_ARGS__})

static const char *field(const struct rows *r, const char *key)
{
    return rows_value(r, key) != NULL ? rows_value(r, key) : "";
}

/* Alone, a number would be a port, and a name with a dash an option. */
static void say_get(const char *group, const char *name)
{
    char *first = spelling_escaped(group), *second = spelling_escaped(name);

    if (isdigit((unsigned char)name[0]) || name[0] == '-') {
        say("    p2ptui get -- %s %s", first, second);
    } else {
        say("    p2ptui get %s", second);
    }
    free(first);
    free(second);
}

/* ---- Accounts ----------------------------------------------------------- */

static bool ask_account(struct guide_talk *t)
{
    char *prompt;
    bool goes_on;

    if (t->me != NULL) {
        return true;
    }
    if (!ask(t, _("Your name"), NULL, &t->user) ||
        !CALL(t, COMMAND_MAKE_PASSWORD)) {
        return false;
    }
    t->password = mem_strdup(field(&t->last->rows, "password"));
    prompt = mem_printf(_("Your password [generated: %s]: "), t->password);
    goes_on = take(t, read_line(t, prompt, true), &t->password);
    mem_free_secret(prompt);
    prompt = goes_on ? newcomer_weakness(t->password, "") : NULL;
    if (prompt != NULL) {
        say("%s", prompt);
        goes_on = ask_password(t);
    }
    free(prompt);
    return goes_on;
}

static bool mend_account(struct guide_talk *t)
{
    char *taken = t->user;

    if (t->last->code == P2P_EPASSWORD) {
        return ask_password(t);
    }
    if (t->last->code != P2P_EEXIST || t->me != NULL) {
        return false;
    }
    t->user = newcomer_next_name(taken);
    say(_("There is a %s already. How about %s?"), taken, t->user);
    free(taken);
    return ask(t, _("Your name"), NULL, &t->user);
}

static bool enter(struct guide_talk *t, enum command_kind kind, char *line)
{
    while (!CALL(t, kind, .text = line, .user = t->me != NULL ? t->me : t->user,
                 .secret = t->password, .options = COMMAND_OPTION_KEEP_COPY)) {
        if (!mend_account(t)) {
            return false;
        }
    }
    rows_copy(&t->note, &t->last->rows);
    return true;
}

static void write_down(struct guide_talk *t)
{
    char *tracker = newcomer_note_tracker(&t->note), *word = NULL;
    const char *spare = rows_value(&t->note, "spare");
    bool is_due = spare != NULL || rows_value(&t->note, "password") != NULL;
    char *others = tracker;

    (void)strsep(&others, " ");
    if (spare != NULL) {
        say(_("Recovery note, to write down: tracker %s, name %s, five words "
              "%s."),
            tracker, t->user, spare);
    } else if (is_due) {
        say(_("Recovery note, to write down: tracker %s, name %s, password as "
              "above."),
            tracker, t->user);
    }
    if (is_due && others != NULL) {
        say(_("If the tracker does not answer, try %s"), others);
    }
    while (is_due &&
           ask(t, _("Written down? Then type the fourth of its five words"),
               _("later"), &word) &&
           word != NULL) {
        is_due = !CALL(t, COMMAND_NOTE, .text = word);
        say("%s",
            is_due && t->last->text != NULL ? t->last->text
            : is_due                        ? ""
                     : _("The copy is deleted. Keep your recovery note safe."));
        mem_free_secret(word);
        word = NULL;
    }
    if (is_due) {
        say("%s", _("'note' shows it again."));
    }
    free(tracker);
}

static bool reach(struct guide_talk *t)
{
    return (CALL(t, COMMAND_TRACKER_ADD, .text = t->tracker) ||
            t->last->code == P2P_EEXIST) &&
           (argument_is_invitation(t->tracker) ||
            CALL(t, COMMAND_TRACKER_USE, .text = t->tracker));
}

static bool log_in(struct guide_talk *t)
{
    if (!ask(t, _("Tracker"), NULL, &t->tracker) || !reach(t) ||
        !ask(t, _("Your name"), NULL, &t->user) || !ask_password(t) ||
        !CALL(t, COMMAND_LOGIN, .user = t->user, .secret = t->password)) {
        return false;
    }
    put(t->last->text, "\n");
    return true;
}

/* ---- With an invitation ------------------------------------------------- */

static bool ask_to_load(struct guide_talk *t, const struct rows *about,
                        bool *loads)
{
    uint64_t size = strtoull(field(about, "newest_size"), NULL, 10);
    char *folder = wording_path(t->guide->download_dir), *prompt,
         *answer = NULL;
    char text[UNITS_TEXT];
    bool goes_on;

    *loads = newcomer_has_room(t->guide->download_dir, size);
    prompt =
        mem_printf(_("Download %s, %s, into %s? %s "), field(about, "newest"),
                   units_size(size, text), folder, *loads ? "[Y/n]" : "[y/N]");
    goes_on = take(t, read_line(t, prompt, false), &answer);
    *loads = answer == NULL ? *loads : rpmatch(answer) == 1;
    free(answer);
    free(prompt);
    free(folder);
    return goes_on;
}

static bool come_in(struct guide_talk *t, const struct rows *about, char *line)
{
    char *people = newcomer_people(about);
    bool loads = false, has_file = rows_value(about, "newest") != NULL;

    say(_("%s invites you to \"%s\"."), field(about, "by"),
        field(about, "group"));
    say("%s", people);
    free(people);
    if (!ask_account(t) ||
        (has_file && t->guide->download_dir != NULL &&
         !ask_to_load(t, about, &loads)) ||
        !enter(t, COMMAND_JOIN, line)) {
        return false;
    }
    if (loads) {
        struct command *c = command_new(COMMAND_DOWNLOAD_FILE, 0);

        c->group = mem_strdup(field(&t->note, "group"));
        c->name = mem_strdup(field(about, "newest"));
        c->options = COMMAND_OPTION_LATEST;
        c->path = mem_printf("%s/", t->guide->download_dir);
        t->guide->begin(t->guide->arg, c);
    }
    say("%s", loads ? _("You are in. It is downloading.") : _("You are in."));
    if (has_file && t->guide->download_dir == NULL) {
        say_get(field(&t->note, "group"), field(about, "newest"));
    }
    say("%s", _("The command follow downloads the group's new files "
                "automatically."));
    return true;
}

static bool join(struct guide_talk *t, const char *message)
{
    char *line = mem_strdup(message);
    bool is_in = CALL(t, COMMAND_INVITATION, .text = line);
    struct rows about;

    if (t->guide->is_terminal) {
        tcflush(0, TCIFLUSH); /* the rest of the message is no answer */
    }
    if (is_in) {
        rows_copy(&about, &t->last->rows);
        is_in = come_in(t, &about, line);
        rows_close(&about);
    }
    mem_free_secret(line);
    return is_in;
}

/* ---- Without one -------------------------------------------------------- */

static bool meet(struct guide_talk *t)
{
    say("%s", _("Friends find each other at a tracker, which can run on this "
                "computer."));
    if (!ask(t, _("Meet at"), _("this computer"), &t->tracker)) {
        return false;
    }
    if (t->tracker != NULL && strcmp(t->tracker, _("this computer")) != 0) {
        return reach(t);
    }
    t->hosts = CALL(t, COMMAND_HOST_START, .number = 1); /* before the router */
    return t->hosts;
}

/* The router has been asked meanwhile. The recovery note needs its address too.
 */
static bool await_router(struct guide_talk *t)
{
    if (!CALL(t, COMMAND_HOST)) {
        return false;
    }
    if (t->note.count > 0 && rows_value(&t->note, "addresses") == NULL &&
        rows_value(&t->last->rows, "addresses") != NULL &&
        strcmp(field(&t->last->rows, "reach"), "computer") != 0) {
        *(struct row_field *)rows_add(&t->note) = (struct row_field){
            .key = mem_strdup("addresses"),
            .value = mem_strdup(field(&t->last->rows, "addresses"))};
    }
    say("%s %s", field(&t->last->rows, "news"),
        field(&t->last->rows, "advice"));
    return true;
}

/* An account that is there may be at other trackers only. */
static bool create(struct guide_talk *t, char *group)
{
    if (t->me != NULL && CALL(t, COMMAND_CREATE_GROUP, .group = group)) {
        return true;
    }
    return (t->me == NULL ||
            (t->last->code == P2P_ENOTLOGIN && ask_password(t))) &&
           enter(t, COMMAND_CREATE_USER, NULL) &&
           CALL(t, COMMAND_CREATE_GROUP, .group = group);
}

/* A folder is kept up to date. Returns the item's name, or NULL; free(). */
static char *share(struct guide_talk *t, struct command c)
{
    c.options |= newcomer_share_options(c.path);
    if (!call(t, &c)) {
        put(t->last->text, "\n");
        return NULL;
    }
    return t->last->rows.kind == ROWS_TRANSFERS && t->last->rows.count > 0
               ? mem_strdup(t->last->rows.transfers[0].name)
               : NULL;
}

/* With a `name`, as the commands that download that item. */
static bool invite(struct guide_talk *t, char *group, const char *name)
{
    char *text;

    if ((t->hosts && !await_router(t)) ||
        !CALL(t, COMMAND_INVITE, .group = group)) {
        return false;
    }
    if (rows_value(&t->last->rows, "limit") != NULL) {
        say("%s", field(&t->last->rows, "limit"));
    }
    text = newcomer_day(strtoll(field(&t->last->rows, "until"), NULL, 10));
    say(_("Send this invitation to one friend; it is valid until %s:"), text);
    free(text);
    if (name == NULL) {
        say("%s", field(&t->last->rows, "line"));
        return true;
    }
    text = spelling_escaped(field(&t->last->rows, "line"));
    say("    p2ptui join %s", text);
    say_get(group, name);
    mem_free_secret(text);
    return true;
}

static bool start(struct guide_talk *t)
{
    char *group = NULL, *file = NULL;
    bool is_done = ask(t, _("Name of the group"), NULL, &group) &&
                   ask(t, _("First file or folder"), _("later"), &file) &&
                   ask_account(t) && meet(t) && create(t, group);

    if (is_done && file != NULL) {
        char *path = pathname_absolute(file);

        free(share(t, (struct command){COMMAND_UPLOAD_FILE, .group = group,
                                       .path = path}));
        free(path);
    }
    is_done = is_done && invite(t, group, NULL);
    free(group);
    free(file);
    return is_done;
}

static char *path_at(const struct lineparse *line, size_t n)
{
    return n == 0 ? line->command->path : line->paths[n - 1];
}

/* A mistyped path must not cost an account. */
static bool can_read(struct guide_talk *t, const struct lineparse *line)
{
    for (size_t i = 0; i <= line->path_count; i++) {
        if (access(path_at(line, i), R_OK) != 0) {
            t->last->code = err_from_errno(errno);
            free(t->last->text);
            t->last->text =
                mem_printf(_("cannot read %s: %s"), path_at(line, i),
                           _(err_text(t->last->code)));
            return false;
        }
    }
    return true;
}

/* `code` becomes that of a path that could not be shared. */
static bool start_with(struct guide_talk *t, const struct lineparse *line,
                       int *code)
{
    struct command c = *line->command;
    char *name = NULL;
    bool is_done;

    /* TRANSLATORS: the name that is proposed for a first group. */
    c.group = mem_strdup(c.group != NULL ? c.group : _("friends"));
    is_done = can_read(t, line) &&
              ask(t, _("Name of the group"), NULL, &c.group) &&
              ask_account(t) && meet(t) && create(t, c.group);
    for (size_t i = 0; is_done && i <= line->path_count; i++) {
        char *shared;

        c.path = path_at(line, i);
        shared = share(t, c);
        name = name != NULL ? name : mem_strdup(shared);
        free(shared);
        *code = *code != 0 ? *code : t->last->code;
        is_done = t->last->code != P2P_ECANCELED;
    }
    is_done = is_done && invite(t, c.group, name);
    free(c.group);
    free(name);
    return is_done;
}

/* ---- Which of them ------------------------------------------------------ */

static void propose(struct guide_talk *t)
{
    t->user = newcomer_name();
    if (t->user[0] == '\0') {
        mem_set_string(&t->user, NULL);
    }
    CALL(t, COMMAND_WHOAMI);
    t->me = mem_strdup(rows_value(&t->last->rows, "user"));
    CALL(t, COMMAND_TRACKERS);
    for (size_t i = 0; i < t->last->rows.count && t->tracker == NULL; i++) {
        if (t->last->rows.trackers[i].is_primary) {
            t->tracker = newcomer_tracker(t->last->rows.trackers[i].address);
        }
    }
}

static struct event *end_talk(struct guide_talk *t)
{
    rows_close(&t->note);
    free(t->me);
    free(t->tracker);
    free(t->user);
    mem_free_secret(t->password);
    return t->last;
}

bool guide_knows(const char *line)
{
    return strncasecmp(line + strspn(line, " <>\"'"), "p2p:", 4) == 0 ||
           strcmp(line, "start") == 0 || strcmp(line, "login") == 0 ||
           strcmp(line, "demo") == 0;
}

struct event *guide_run(const struct guide *g, const char *line)
{
    struct guide_talk t = {.guide = g};

    if (strcmp(line, "demo") == 0) {
        say("%s", _("The demo needs the full screen: start p2ptui without "
                    "--plain, and press d."));
        return NULL;
    }
    propose(&t);
    if (strcmp(line, "start") == 0   ? start(&t)
        : strcmp(line, "login") == 0 ? log_in(&t)
                                     : join(&t, line)) {
        write_down(&t);
        event_free(t.last);
        t.last = NULL;
    }
    return end_talk(&t);
}

struct event *guide_begin(const struct guide *g, const struct lineparse *line)
{
    struct guide_talk t = {.guide = g};
    int code = 0;

    propose(&t);
    if (line->command->kind == COMMAND_JOIN ? join(&t, line->command->text)
                                            : start_with(&t, line, &code)) {
        write_down(&t);
        event_free(t.last);
        t.last = event_new(EVENT_REPLY);
        t.last->code = code;
    }
    return end_talk(&t);
}

/* ---- After a theft ------------------------------------------------------ */

static bool ask_passwords(struct guide_talk *t, struct askpass *a,
                          struct command *both)
{
    bool makes_up = askpass_wants_made_up(a, both);
    struct err e = {0};

    if (makes_up && !CALL(t, COMMAND_MAKE_PASSWORD)) {
        return false;
    }
    t->last->code = askpass_fill(
        a, both, makes_up ? field(&t->last->rows, "password") : NULL, &e);
    mem_set_string(&t->last->text, e.text);
    return t->last->code == 0;
}

static bool hand_over(struct guide_talk *t, struct succession *s,
                      const struct command *both)
{
    struct succession_account old = {t->me, both->secret};
    struct succession_account heir = {t->user, both->secret2};
    struct command *c;

    while (t->last->code == 0 &&
           (c = succession_command(s, old, heir)) != NULL) {
        c->options &=
            both->options | ~COMMAND_OPTION_KEEP_COPY; /* not for scripts */
        if (call(t, c)) {
            succession_advance(s, &t->last->rows);
        }
        if (c->kind == COMMAND_CREATE_USER ||
            (c->kind == COMMAND_PASSWD &&
             rows_value(&t->last->rows, "spare") != NULL)) {
            rows_close(&t->note);
            rows_copy(&t->note, &t->last->rows);
        }
        command_free(c);
    }
    return t->last->code == 0;
}

static void tell_replaced(struct guide_talk *t, const struct succession *s)
{
    char *others = succession_others(s);
    char *done = mem_printf(_("You are %s now. Share your files again. Only an "
                              "owner can make you an admin again."),
                            t->user);

    free(t->last->text);
    t->last->text =
        others[0] == '\0'
            ? mem_strdup(done)
            : mem_printf(
                  _("%s In %s ask a friend to let you in and remove %s."), done,
                  others, t->me);
    rows_close(&t->last->rows);
    rows_copy(&t->last->rows, &t->note);
    free(done);
    free(others);
}

struct event *guide_replace_account(const struct guide *g, struct askpass *a,
                                    const char *user)
{
    struct command *both = command_new(COMMAND_PASSWD, 0);
    struct guide_talk t = {.guide = g};

    propose(&t);
    mem_set_string(&t.user, user);
    if (CALL(&t, COMMAND_LIST_MY_GROUPS)) {
        struct succession *s = succession_new(&t.last->rows, t.tracker);

        if (ask_passwords(&t, a, both) && hand_over(&t, s, both)) {
            tell_replaced(&t, s);
            askpass_done(a, both, &t.last->rows);
        }
        succession_free(s);
    }
    command_free(both);
    return end_talk(&t);
}

struct command *guide_accept_next(const char *group, const struct event *e)
{
    const bool has_next = e->rows.kind == ROWS_REQUESTS && e->rows.count > 0;
    struct command *c;

    /* An answer without rows: one was accepted, so look for more. */
    if (e->code != 0 || (!has_next && e->rows.kind != ROWS_NONE)) {
        return NULL;
    }
    c = command_new(has_next ? COMMAND_ACCEPT_REQUEST : COMMAND_LIST_REQUESTS,
                    0);
    c->group = mem_strdup(group);
    c->user = has_next ? mem_strdup(e->rows.requests[0].user) : NULL;
    return c;
}
