/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/guide.h"

#include <errno.h>
#include <libgen.h>
#include <stdlib.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/command/lineparse.h"
#include "tui/command/subcommand.h"
#include "tui/plain/askpass.h"
#include "tui/plain/friendline.h"
#include "tui/plain/guidesay.h"
#include "tui/plain/plainout.h"
#include "tui/plain/prose.h"
#include "tui/setting/pathname.h"
#include "tui/setting/secret.h"
#include "tui/setting/yesno.h"
#include "tui/ui/argument.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/succession.h"
#include "tui/ui/wording.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum { GUIDE_PASSWORD_MIN = 8 /* bytes; the engine takes no shorter one */ };

struct guide_talk {
    const struct guide *guide;
    struct event *last; /* the answer to the last command */
    struct rows note;   /* of an account that was made */
    char *me;           /* who was logged in before, or NULL */
    char *tracker;      /* in use before, or NULL */
    char *user, *password;
    char *question;      /* before the stored words are used; or NULL */
    bool hosts;          /* it has started the tracker on this computer */
    bool agrees_to_dht;  /* the question has named it */
    bool takes_defaults; /* only what has none is asked */
    /* The group to invite to as soon as hashing begins. NULL for several paths,
     * since the friend's command would not wait for all of them. */
    char *early_group;
    bool has_invited;
    struct guidesay_items shared;
    struct map *hashes; /* a set: of the shared items; or NULL */
};

/* ---- Talking ------------------------------------------------------------ */

static void say(const char *text)
{
    prose_print(1, "%s\n", text);
}

/* An empty line leaves `answer` as it is. Without a line the talk is over. */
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

static void trim(char *line)
{
    const char *start = line + strspn(line, " \t\r");
    size_t length = strlen(start);

    while (length > 0 && strchr(" \t\r", start[length - 1]) != NULL) {
        length--;
    }
    memmove(line, start, length);
    line[length] = '\0';
}

/* Takes `prompt`, which is from prose_format(). */
static char *read_line(struct guide_talk *t, char *prompt, bool is_secret)
{
    char *shown = prose_render(1, prompt), *line = NULL;

    if (is_secret && t->guide->is_terminal) {
        (void)secret_ask(shown, &line, NULL);
    } else {
        fd_write_all(1, shown, strlen(shown));
        fd_write_all(1, "\n", t->guide->is_terminal ? 0 : 1);
        line = t->guide->read(t->guide->arg);
    }
    if (line != NULL && !is_secret) {
        trim(line);
    }
    mem_free_secret(shown);
    mem_free_secret(prompt);
    return line;
}

/* Enter leaves `answer` as it is. `nothing` says what it means if that is
 * NULL; without it the question is repeated. */
static bool ask(struct guide_talk *t, const char *question, const char *nothing,
                char **answer)
{
    const char *offer = *answer != NULL ? *answer : nothing;
    bool goes_on;

    do {
        char *prompt = offer != NULL
                           ? prose_format("%s [%s]: ", question, offer)
                           : prose_format("%s: ", question);

        goes_on = take(t, read_line(t, prompt, false), answer);
    } while (goes_on && *answer == NULL && nothing == NULL);
    return goes_on;
}

/* Of a user or a group. With the defaults, a valid one is not asked for. */
static bool ask_name(struct guide_talk *t, const char *question, char **name)
{
    char *offer =
        *name != NULL && text_is_name(*name) ? mem_strdup(*name) : NULL;
    bool is_valid = offer != NULL && t->takes_defaults;

    mem_set_string(name, offer);
    while (!is_valid && ask(t, question, NULL, name)) {
        is_valid = text_is_name(*name);
        if (!is_valid) {
            say(_("A name is 1 to 64 bytes of text, without invisible "
                  "characters."));
            mem_set_string(name, offer);
        }
    }
    free(offer);
    return is_valid;
}

static bool ask_password(struct guide_talk *t)
{
    return take(t, read_line(t, prose_format("%s", _("Password: ")), true),
                &t->password);
}

/* Without a question, the user has chosen the tracker. */
static bool agrees_to_stored(struct guide_talk *t)
{
    char *answer = NULL;
    bool agrees =
        t->question == NULL ||
        take(t, read_line(t, mem_strdup(t->question), false), &answer);

    if (answer != NULL && yesno_answer(answer) != 1) {
        agrees = take(t, NULL, &answer);
    }
    free(answer);
    return agrees;
}

/* For a tracker that is new to the account. A pipe brings the password. */
static bool get_own_password(struct guide_talk *t)
{
    struct event *note;

    if (!t->guide->is_terminal || t->password != NULL) {
        return ask_password(t);
    }
    if (t->guide->password != NULL) {
        t->password = mem_strdup(t->guide->password);
        return true;
    }
    note = t->guide->call(t->guide->arg, command_new(COMMAND_NOTE, 0));
    t->password = mem_strdup(rows_value(&note->rows, "password"));
    event_free(note);
    if (t->password != NULL) {
        return agrees_to_stored(t);
    }
    return take(t, read_line(t, askpass_explained_prompt(), true),
                &t->password);
}

/* The one question; takes `plan`, which is from prose_format(). If no name can
 * be proposed, a name is the answer. */
static bool confirm(struct guide_talk *t, char *plan)
{
    char *prompt =
        mem_printf(t->user != NULL ? _("%s [Enter: yes, c: change]: ")
                                   : _("%s Your name [c: change]: "),
                   plan);
    char *answer = NULL;
    bool goes_on = take(t, read_line(t, prompt, false), &answer);
    const int choice = answer != NULL ? yesno_word(answer) : 1;

    t->takes_defaults = choice == 1;
    if (choice == 0) {
        goes_on = take(t, NULL, &answer);
    } else if (choice < 0 && t->user == NULL && strlen(answer) > 1) {
        t->user = mem_strdup(answer);
        t->takes_defaults = true;
    }
    free(answer);
    free(plan);
    return goes_on;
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

static void say_failure(const struct guide_talk *t)
{
    say(t->last->text != NULL ? t->last->text : _(err_text(t->last->code)));
}

/* ---- Accounts ----------------------------------------------------------- */

/* Enter takes `made_up`, or after a warning the weak password. */
static bool choose_password(struct guide_talk *t, const char *made_up)
{
    for (bool is_weak = false;;) {
        char *line = read_line(
            t,
            is_weak
                ? prose_format("%s", _("Password: "))
                : prose_format(_("Your password [generated: %s]: "), made_up),
            true);
        const bool is_typed = line != NULL && line[0] != '\0';
        const bool goes_on = take(t, line, &t->password);
        char *weakness = is_typed ? newcomer_weakness(t->password, "") : NULL;

        if (weakness == NULL) {
            return goes_on;
        }
        is_weak = strlen(t->password) >= GUIDE_PASSWORD_MIN;
        say(is_weak ? weakness : _("A password has at least 8 characters."));
        if (!is_weak) {
            mem_free_secret(t->password);
            t->password = mem_strdup(made_up);
        }
        free(weakness);
    }
}

static bool ask_account(struct guide_talk *t)
{
    if (t->me != NULL) {
        return true;
    }
    if (!ask_name(t, _("Your name"), &t->user) ||
        !CALL(t, COMMAND_MAKE_PASSWORD)) {
        return false;
    }
    t->password = mem_strdup(field(&t->last->rows, "password"));
    return t->takes_defaults ||
           choose_password(t, field(&t->last->rows, "password"));
}

static bool ask_other_name(struct guide_talk *t, const char *question,
                           char **name)
{
    char *taken = *name;

    *name = newcomer_next_name(taken);
    prose_print(1, _("There is a %s already. How about %s?\n"), taken, *name);
    free(taken);
    t->takes_defaults = false;
    return ask_name(t, question, name);
}

static bool mend_account(struct guide_talk *t)
{
    if (t->last->code == P2P_EPASSWORD) {
        return get_own_password(t);
    }
    return t->last->code == P2P_EEXIST && t->me == NULL &&
           ask_other_name(t, _("Your name"), &t->user);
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
    if (CALL(t, COMMAND_NOTE)) {
        char *note = guidesay_note(&t->last->rows);
        char *shown = prose_render(1, note);

        fd_write_all(1, shown, strlen(shown));
        mem_free_secret(shown);
        mem_free_secret(note);
    }
}

static void mention_boot(struct guide_talk *t)
{
    if (t->hosts && CALL(t, COMMAND_HOST) &&
        rows_value(&t->last->rows, "boot") != NULL) {
        prose_print(1,
                    _("Your tracker autostarts until `'p2ptui host stop'`.\n"));
    }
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
        !ask_name(t, _("Your name"), &t->user) || !ask_password(t) ||
        !CALL(t, COMMAND_LOGIN, .user = t->user, .secret = t->password)) {
        return false;
    }
    say(t->last->text != NULL ? t->last->text : "");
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
    prompt = prose_format(_("Download %s, %s, into %s? %s "),
                          field(about, "newest"), units_size(size, text),
                          folder, *loads ? "[Y/n]" : "[y/N]");
    goes_on = take(t, read_line(t, prompt, false), &answer);
    *loads = answer == NULL ? *loads : yesno_answer(answer) == 1;
    free(answer);
    free(folder);
    return goes_on;
}

/* The subcommand offers no download: "get" follows it. */
static bool come_in_briefly(struct guide_talk *t, const struct rows *about,
                            char *line)
{
    const char *by = field(about, "by"), *group = field(about, "group");
    char *plan =
        t->user != NULL
            ? prose_format(_("Join %s in \"%s\" as %s?"), by, group, t->user)
            : prose_format(_("Join %s in \"%s\"?"), by, group);

    if (!confirm(t, plan) || !ask_account(t) || !enter(t, COMMAND_JOIN, line)) {
        return false;
    }
    prose_print(1, _("{Joined}; see `'p2ptui ls'`.\n"));
    return true;
}

static bool come_in(struct guide_talk *t, const struct rows *about, char *line)
{
    char *people = newcomer_people(about);
    bool loads = false, has_file = rows_value(about, "newest") != NULL;

    prose_print(1, _("%s invites you to \"%s\".\n"), field(about, "by"),
                field(about, "group"));
    say(people);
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
    say(loads ? _("You are in. It is downloading.") : _("You are in."));
    say(_("The command follow downloads the group's new files automatically."));
    return true;
}

/* `address` names a tracker, and no group. */
static bool sign_up(struct guide_talk *t, char *address)
{
    char *tracker = newcomer_named_tracker(address), *plan;

    if (t->me != NULL) {
        mem_set_string(&t->user, t->me);
    }
    plan = t->user != NULL
               ? prose_format(_("Use the tracker %s as %s?"), tracker, t->user)
               : prose_format(_("Use the tracker %s?"), tracker);
    free(tracker);
    if (!confirm(t, plan) || !ask_account(t) ||
        !enter(t, COMMAND_JOIN, address)) {
        return false;
    }
    say(t->last->text);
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
        if (t->me != NULL) {
            t->question = askpass_join_question(&about, t->me);
        }
        is_in = t->guide->begin != NULL ? come_in(t, &about, line)
                                        : come_in_briefly(t, &about, line);
        rows_close(&about);
    } else if (text_equal(rows_value(&t->last->rows, "remedy"), "sign_up")) {
        is_in = sign_up(t, line);
    }
    mem_free_secret(line);
    return is_in;
}

/* ---- Without one -------------------------------------------------------- */

static bool ask_tracker(struct guide_talk *t)
{
    say(_("Friends find each other at a tracker, which can run on this "
          "computer."));
    return ask(t, _("Tracker"), _("this computer"), &t->tracker);
}

/* A mistyped address is forgotten at the end: the only tracker cannot be. */
static bool meet(struct guide_talk *t)
{
    const int64_t options =
        (t->guide->is_terminal ? COMMAND_OPTION_BY_HAND : 0) |
        (t->agrees_to_dht ? COMMAND_OPTION_DHT_ALWAYS : 0);
    char **wrong = NULL;
    size_t count = 0;
    bool is_met = false;

    while ((t->takes_defaults && count == 0) || ask_tracker(t)) {
        t->hosts =
            t->tracker == NULL || strcmp(t->tracker, _("this computer")) == 0;

        /* With 1, the router is asked meanwhile. */
        is_met = t->hosts ? CALL(t, COMMAND_HOST_START, .number = 1,
                                 .options = options)
                          : reach(t);
        if (is_met || t->hosts || t->last->code == P2P_ECANCELED) {
            break;
        }
        say_failure(t);
        wrong = mem_resize(wrong, count + 1, sizeof *wrong);
        wrong[count++] = t->tracker;
        t->tracker = NULL;
    }
    for (size_t i = 0; i < count; i++) {
        if (is_met && t->me == NULL && !text_equal(wrong[i], t->tracker)) {
            CALL(t, COMMAND_TRACKER_FORGET, .text = wrong[i]);
        }
        free(wrong[i]);
    }
    free(wrong);
    return is_met;
}

/* An account that is there may be at other trackers only. */
static bool create(struct guide_talk *t, char **group)
{
    if (t->me != NULL && CALL(t, COMMAND_CREATE_GROUP, .group = *group)) {
        return true;
    }
    if (t->me == NULL || t->last->code == P2P_ENOTLOGIN) {
        if ((t->me != NULL && !get_own_password(t)) ||
            !enter(t, COMMAND_CREATE_USER, NULL)) {
            return false;
        }
        CALL(t, COMMAND_CREATE_GROUP, .group = *group);
    }
    while (t->last->code == P2P_EEXIST) {
        if (ask_other_name(t, _("Name of the group"), group)) {
            CALL(t, COMMAND_CREATE_GROUP, .group = *group);
        }
    }
    return t->last->code == 0;
}

/* The command that an invitation tells the new member to run after joining. */
static char *next_command(const struct guide_talk *t, const char *group)
{
    const struct friendline engine = {t->guide->call, t->guide->arg};

    if (t->shared.count == 0) {
        return mem_strdup("ls");
    }
    return t->shared.count == 1
               ? friendline_get(&engine, group, t->shared.first, t->shared.hash)
               : friendline_get_all(&engine, group);
}

static enum guidesay_dht dht_consent(const struct guide_talk *t)
{
    if (!t->hosts) {
        return GUIDESAY_DHT_KNOWN;
    }
    return t->agrees_to_dht ? GUIDESAY_DHT_ASKED : GUIDESAY_DHT_UNTOLD;
}

/* `get` is the friend's next command; NULL: the one for what has been shared.
 */
static bool invite(struct guide_talk *t, const struct command *c,
                   const char *get)
{
    struct rows made;
    const char *advice;
    char *next;

    if (!call(t, c)) {
        return false;
    }
    rows_copy(&made, &t->last->rows);
    advice = rows_value(&made, "advice");
    next =
        get != NULL ? mem_strdup(get) : next_command(t, field(&made, "group"));
    guidesay_invitation(
        &made, next,
        advice != NULL && CALL(t, COMMAND_HOST) &&
            text_equal(advice, rows_value(&t->last->rows, "advice")),
        dht_consent(t));
    if (c->with_code) {
        char *code = plainout_code(field(&made, "line"), true);

        fd_write_all(1, code, strlen(code));
        free(code);
    }
    free(next);
    rows_close(&made);
    return true;
}

static void invite_early(void *talk, const char *name)
{
    struct guide_talk *t = talk;
    const struct friendline engine = {t->guide->call, t->guide->arg};
    const struct command c = {COMMAND_INVITE, .group = t->early_group};
    char *get =
        c.group != NULL
            ? friendline_get_first(&engine, c.group,
                                   t->me != NULL ? t->me : t->user, name)
            : NULL;

    t->has_invited = get != NULL && invite(t, &c, get);
    free(get);
}

static bool end_sharing(struct guide_talk *t, char *group)
{
    const bool has_invited =
        t->has_invited ||
        invite(t, &(struct command){COMMAND_INVITE, .group = group}, NULL);

    if (t->shared.count > 0) {
        guidesay_shared(&t->shared);
    }
    return has_invited;
}

static bool call_share(struct guide_talk *t, const struct command *c)
{
    struct event *answer =
        t->guide->share(t->guide->arg, command_copy(c), invite_early, t);

    event_free(t->last);
    t->last = answer;
    return answer->code == 0;
}

/* An item counts once, however often its path was named. */
static void count_shared(struct guide_talk *t, const struct row_transfer *item,
                         bool is_watched)
{
    struct guidesay_items *s = &t->shared;

    if (s->count == 0) {
        s->first = mem_strdup(item->name);
        s->hash = mem_strdup(item->hash);
        t->hashes = map_new();
    }
    if (map_put_text(t->hashes, item->hash, t) == NULL) {
        s->count++;
        s->watched += is_watched;
        s->files += item->files > 0 ? item->files : 1;
        s->size += item->size;
    }
    if (s->hidden == NULL) {
        s->hidden = mem_strdup(item->first_hidden);
    }
}

/* Whether the last command was refused for its private path, and the user wants
 * that path shared anyway. */
static bool agrees_to_private(struct guide_talk *t)
{
    const char *cause = rows_value(&t->last->rows, "private");
    char *answer = NULL;
    bool agrees;

    if (cause == NULL || !t->guide->is_terminal) {
        return false;
    }
    agrees =
        take(t,
             read_line(
                 t, prose_format("%s\n%s [y/N] ", cause, _("Share it anyway?")),
                 false),
             &answer) &&
        answer != NULL && yesno_answer(answer) == 1;
    free(answer);
    return agrees;
}

/* A folder is kept up to date. After a failure, the text of `t->last` names
 * the path. */
static bool share(struct guide_talk *t, struct command c)
{
    bool is_whole, has_row;

    c.options |= newcomer_share_options(c.path);
    is_whole = call_share(t, &c);
    if (agrees_to_private(t)) {
        c.options |= COMMAND_OPTION_FORCE;
        is_whole = call_share(t, &c);
    }
    if (rows_value(&t->last->rows, "private") != NULL) {
        return false; /* its text names the path already */
    }
    /* A failure has a row if only unreadable entries were left out. */
    has_row = t->last->rows.kind == ROWS_TRANSFERS && t->last->rows.count > 0;
    if (!is_whole && !has_row) {
        char *path = wording_path(c.path), *why = t->last->text;

        t->last->text =
            mem_printf(_("%s is not shared: %s"), path,
                       why != NULL ? why : _(err_text(t->last->code)));
        free(why);
        free(path);
        return false;
    }
    if (has_row) {
        count_shared(t, t->last->rows.transfers,
                     command_has(&c, COMMAND_OPTION_WATCH));
    }
    return is_whole;
}

/* A mistyped path must not cost an account. */
static bool can_read(struct guide_talk *t, const char *path)
{
    if (access(path, R_OK) == 0) {
        return true;
    }
    t->last->code = err_from_errno(errno);
    free(t->last->text);
    t->last->text =
        mem_printf(_("cannot read %s: %s"), path, _(err_text(t->last->code)));
    return false;
}

/* `path` stays NULL for "later". */
static bool ask_path(struct guide_talk *t, char **path)
{
    while (ask(t, _("First file or folder"), _("later"), path)) {
        char *typed = *path;

        *path = typed != NULL ? pathname_absolute(typed) : NULL;
        free(typed);
        if (*path == NULL || can_read(t, *path)) {
            return true;
        }
        say_failure(t);
        mem_set_string(path, NULL);
    }
    return false;
}

static bool start(struct guide_talk *t)
{
    struct command c = {.kind = COMMAND_UPLOAD_FILE};
    bool is_done = ask_name(t, _("Name of the group"), &c.group) &&
                   ask_path(t, &c.path) && ask_account(t) && meet(t) &&
                   create(t, &c.group);

    t->early_group = c.group;
    if (is_done && c.path != NULL && !share(t, c)) {
        say_failure(t);
    }
    is_done = is_done && end_sharing(t, c.group);
    free(c.group);
    free(c.path);
    return is_done;
}

static char *path_at(const struct lineparse *line, size_t n)
{
    return n == 0 ? line->command->path : line->paths[n - 1];
}

static bool confirm_share(struct guide_talk *t, const struct lineparse *line,
                          const char *group)
{
    char *path = mem_strdup(line->command->path), *plan;
    char *what = line->path_count == 0
                     ? mem_strdup(basename(path))
                     : mem_printf(_("%s and %zu more"), basename(path),
                                  line->path_count);

    plan =
        t->user != NULL
            ? prose_format(_("Share %s as %s, in a new group \"%s\"?"), what,
                           t->user, group)
            : prose_format(_("Share %s in a new group \"%s\"?"), what, group);
    free(what);
    free(path);
    return confirm(t, plan);
}

/* An earlier attempt, or the user since then, may have made the group. */
static bool found_group(struct guide_talk *t, const struct lineparse *line,
                        char **group)
{
    const bool has_list = t->me != NULL && CALL(t, COMMAND_LIST_MY_GROUPS);

    if (*group == NULL && has_list) {
        *group = mem_strdup(subcommand_only_group(&t->last->rows, NULL));
    }
    if (*group == NULL) {
        /* TRANSLATORS: the name that is proposed for a first group. */
        *group = mem_strdup(_("friends"));
    }
    if (has_list && subcommand_is_listed(&t->last->rows, *group)) {
        return true;
    }
    t->agrees_to_dht = t->guide->may_use_dht && t->tracker == NULL;
    if (t->agrees_to_dht) {
        say(_("Invitations use BitTorrent's public DHT, which sees your "
              "address."));
    }
    return confirm_share(t, line, *group) &&
           ask_name(t, _("Name of the group"), group) && ask_account(t) &&
           meet(t) && create(t, group);
}

/* `reply` gets the failure of the first path that could not be shared, so that
 * it is printed last. Further failures are printed at once. */
static bool start_with(struct guide_talk *t, const struct lineparse *line,
                       struct event *reply)
{
    struct command c = *line->command;
    bool is_done = true;

    c.group = mem_strdup(c.group);
    for (size_t i = 0; is_done && i <= line->path_count; i++) {
        is_done = can_read(t, path_at(line, i));
    }
    is_done = is_done && found_group(t, line, &c.group);
    t->early_group = line->path_count == 0 ? c.group : NULL;
    for (size_t i = 0; is_done && i <= line->path_count; i++) {
        c.path = path_at(line, i);
        if (share(t, c)) {
            continue;
        }
        if (t->last->code == P2P_ECANCELED) {
            is_done = false;
        } else if (reply->code == 0) {
            reply->code = t->last->code;
            reply->text = mem_strdup(t->last->text);
        } else {
            say_failure(t);
        }
    }
    is_done = is_done && (t->shared.count == 0 || end_sharing(t, c.group));
    if (!is_done && reply->code != 0) {
        say(reply->text);
    }
    free(c.group);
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
    free(t->shared.first);
    free(t->shared.hash);
    free(t->shared.hidden);
    free(t->question);
    map_free(t->hashes, NULL);
    free(t->me);
    free(t->tracker);
    free(t->user);
    mem_free_secret(t->password);
    return t->last;
}

bool guide_knows(const char *line)
{
    return argument_begins_invitation(line) || spelling_is(line, "start") ||
           spelling_is(line, "login") || spelling_is(line, "demo");
}

struct event *guide_run(const struct guide *g, const char *line)
{
    struct guide_talk t = {.guide = g};

    if (spelling_is(line, "demo")) {
        say(_("The demo needs the TUI: start p2ptui without --plain, and press "
              "d."));
        return NULL;
    }
    propose(&t);
    if (spelling_is(line, "start")   ? start(&t)
        : spelling_is(line, "login") ? log_in(&t)
                                     : join(&t, line)) {
        if (t.me == NULL) {
            write_down(&t);
        }
        mention_boot(&t);
        event_free(t.last);
        t.last = NULL;
    }
    return end_talk(&t);
}

struct event *guide_begin(const struct guide *g, const struct lineparse *line)
{
    struct guide_talk t = {.guide = g};
    struct event *reply = event_new(EVENT_REPLY);

    propose(&t);
    if (t.me != NULL) {
        mem_set_string(&t.user, t.me);
    }
    if (line->command->kind == COMMAND_JOIN ? join(&t, line->command->text)
                                            : start_with(&t, line, reply)) {
        write_down(&t);
        mention_boot(&t);
        event_free(t.last);
        t.last = reply;
    } else {
        event_free(reply);
    }
    return end_talk(&t);
}

struct event *guide_invite(const struct guide *g, const struct command *c)
{
    struct guide_talk t = {.guide = g};

    if (invite(&t, c, NULL)) {
        event_free(t.last);
        t.last = event_new(EVENT_REPLY);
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
