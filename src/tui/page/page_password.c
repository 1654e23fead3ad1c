/* SPDX-License-Identifier: MIT */
/* Passwords: that of a new account, the note of it, and another one. */
#include "config.h"

#include "tui/page/page.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/terminal/key.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

enum { PASSWORD_MIN = 8 /* bytes */ };

/* ---- A new account ------------------------------------------------------ */

void page_propose_account(struct page *p, const char *user)
{
    page_set_flag(p, "new", true);
    page_give(p, "user", user != NULL ? mem_strdup(user) : newcomer_name());
    page_fetch(p, command_new(COMMAND_MAKE_PASSWORD, 0));
}

/* The first answer has come before this one, and may be on the screen. */
static void on_password(struct page *p, const struct event *e)
{
    if (!page_has(p, "password")) {
        page_take(p, &e->rows);
    }
    p->again(p);
}

bool page_await_password(struct page *p, void (*again)(struct page *p))
{
    if (page_has(p, "password")) {
        return false;
    }
    p->again = again;
    page_send(p, command_new(COMMAND_MAKE_PASSWORD, 0), on_password, NULL);
    return true;
}

static const char *new_password(struct page *p)
{
    return page_get(p, page_has(p, "own") ? "own" : "password");
}

static bool check_password(struct page *p)
{
    char *weakness;
    bool will_do = false;

    if (!page_has(p, "own") && page_await_password(p, p->table->enter)) {
        return false;
    }
    weakness = newcomer_weakness(new_password(p), page_get(p, "host"));
    if (strlen(new_password(p)) < PASSWORD_MIN) {
        page_say(
            p, NOTICE_ERROR, "%s",
            _("At least 8 characters; leave it empty for the five words."));
    } else if (weakness != NULL &&
               strcmp(new_password(p), page_get(p, "weak")) != 0) {
        page_set(p, "weak", new_password(p));
        page_say(p, NOTICE_WARNING, "%s", weakness);
    } else {
        will_do = true;
    }
    if (!will_do) {
        page_focus(p, "own");
    }
    free(weakness);
    return will_do;
}

bool page_check_account(struct page *p)
{
    return !page_has(p, "new") ||
           (page_needs(p, "user",
                       _("Type the name that your friends know you by.")) &&
            check_password(p));
}

struct command *page_account_command(struct page *p, enum command_kind kind)
{
    struct command *c = command_new(kind, 0);

    if (page_has(p, "new")) {
        c->user = mem_strdup(page_get(p, "user"));
        c->secret = mem_strdup(new_password(p));
    } else if (page_has(p, "present")) {
        c->user = mem_strdup(page_get(p, "me"));
        c->secret = mem_strdup(page_get(p, "present"));
    }
    c->options = COMMAND_OPTION_KEEP_COPY;
    return c;
}

/* Stored generated words are filled in, and Enter is pressed for the user. */
static void unlock(struct page *p, const struct event *note)
{
    const char *words = rows_value(&note->rows, "password");

    page_set_flag(p, "locked", true);
    if (words != NULL) {
        page_set(p, "present", words);
    }
    if (page_needs(p, "present",
                   _("This tracker is new to you. Type your password: the five "
                     "words on your recovery note, unless you chose your "
                     "own.")) &&
        words != NULL) {
        p->table->enter(p);
    }
}

void page_account_failed(struct page *p, const struct event *e)
{
    if (e->code == P2P_EEXIST && page_has(p, "new")) {
        char *next = newcomer_next_name(page_get(p, "user"));

        page_say(p, NOTICE_ASK, _("There is a %s already. How about %s?"),
                 page_get(p, "user"), next);
        page_give(p, "user", next);
        page_focus(p, "user");
    } else if (e->code == P2P_EPASSWORD && !page_has(p, "locked") &&
               model_has_note(&p->ui->model)) {
        page_send(p, command_new(COMMAND_NOTE, 0), unlock, unlock);
    } else if (e->code == P2P_EPASSWORD) {
        unlock(p, e);
    } else {
        page_complain(p, e);
    }
}

/* ---- The note ----------------------------------------------------------- */

static const struct page_line note_lines[] = {
    {.kind = PAGE_HEAD, N_("*Recovery note*")},
    {.kind = PAGE_TEXT,
     N_("Write it on paper, or into your password manager:")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "*{tracker}*", N_("~tracker~"), .indent = 3},
    {.kind = PAGE_TEXT, "{others}", N_("~or~"), .when = "others", .indent = 3},
    {.kind = PAGE_TEXT,
     "*{other_trackers}*",
     N_("~and~"),
     .when = "other_trackers",
     .indent = 3},
    {.kind = PAGE_TEXT, "*{user}*", N_("~name~"), .indent = 3},
    {.kind = PAGE_TEXT,
     "^{words}^",
     N_("~password~"),
     .when = "!spare",
     .indent = 3},
    {.kind = PAGE_TEXT,
     N_("your own"),
     N_("~password~"),
     .when = "spare",
     .indent = 3},
    {.kind = PAGE_TEXT,
     "^{words}^",
     N_("~words~"),
     .when = "spare",
     .indent = 3},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("With it you log in on other computers, and lock out whoever steals "
        "this one. Nobody can tell it to you again. If it is lost, so is the "
        "account."),
     .flags = PAGE_EXTRA},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("*Nobody has a reason to ask you for it*: no friend, no owner of a "
        "group, nobody who runs a tracker. Whoever asks is trying to be you."),
     .flags = PAGE_EXTRA},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("For now a copy stays on this computer, where a thief could find "
        "it."),
     .flags = PAGE_EXTRA},
    {.kind = PAGE_TEXT,
     N_("Written down? Type the fourth of the five words, and the copy is "
        "deleted:")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD, .name = "word", .width = 12},
    {.kind = PAGE_SAYS,
     N_("Enter also logs you out. Without the note, the account is lost."),
     .when = "leaving"},
    {.kind = PAGE_SAYS, N_("While you type, the five words are covered.")},
    {.kind = PAGE_KEYS,
     N_("Enter I have it  Esc Later  Ctrl-Y Copy"),
     .when = "narrow"},
    {.kind = PAGE_KEYS,
     N_("Enter I have it, delete the copy  Ctrl-Y Copy  Esc Later")},
    {.kind = PAGE_HELP,
     N_("Your password is stored nowhere else, so nobody can send you a new "
        "one. Keep the recovery note away from this computer, and tell the "
        "words to nobody.")},
    {.kind = PAGE_END},
};

static const char *note_words(struct page *p)
{
    return page_get(p, page_has(p, "spare") ? "spare" : "password");
}

/* The word is to come from the paper, not from the screen. */
static void cover(struct page *p)
{
    page_set(p, "words",
             page_has(p, "word") ? "..... ..... ..... ..... ....."
                                 : note_words(p));
}

static void on_written(struct page *p, const struct event *e)
{
    (void)e;
    ui_notice(p->ui, NOTICE_DONE, "%s",
              _("The copy is deleted. Keep your recovery note safe."));
    if (page_has(p, "leaving")) {
        ui_send(p->ui, command_new(COMMAND_LOGOUT, 0), NULL);
    }
    page_close(p);
}

static void on_wrong_word(struct page *p, const struct event *e)
{
    page_set(p, "word", "");
    page_complain(p, e);
}

static void send_word(struct page *p)
{
    if (page_needs(p, "word",
                   _("Type the fourth word on your recovery note."))) {
        struct command *c = command_new(COMMAND_NOTE, 0);

        c->text = mem_strdup(page_get(p, "word"));
        page_send(p, c, on_written, on_wrong_word);
    }
}

/* The page for logging in reads this again, in any language. */
static bool note_key(struct page *p, int key)
{
    char *note;

    if (key != KEY_CTRL_Y) {
        return false;
    }
    note = mem_printf(
        "tracker %s%s%s\nname %s\npassword %s\n", page_get(p, "addresses"),
        page_has(p, "other_trackers") ? " " : "", page_get(p, "other_trackers"),
        page_get(p, "user"), note_words(p));
    ui_copy(p->ui, note);
    p->ui->copy_name = _("the recovery note");
    mem_free_secret(note);
    page_say_copied(
        p, _("Paste it into your password manager, then type the fourth word."),
        NULL);
    return true;
}

static const struct page_table note_page = {
    note_lines,         .labels = 11,    .is_copied_from = true,
    .enter = send_word, .key = note_key, .update = cover};

static void on_note(struct page *p, const struct event *e)
{
    char *all = newcomer_note_tracker(&e->rows), *others = all;

    page_set(p, "password", "");
    page_take(p, &e->rows);
    page_set(p, "addresses", all);
    page_set(p, "tracker", strsep(&others, " "));
    page_set(p, "others", others);
    free(all);
}

void page_note(struct ui *ui, bool then_log_out)
{
    struct page *p = page_open(ui, &note_page);

    page_set_flag(p, "leaving", then_log_out);
    page_send(p, command_new(COMMAND_NOTE, 0), on_note, NULL);
}

/* ---- Another one -------------------------------------------------------- */

static const struct page_line change_lines[] = {
    {.kind = PAGE_TEXT, N_("*Change your password*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD,
     NULL,
     N_("Old password"),
     .name = "present",
     .width = 32,
     .flags = PAGE_SECRET},
    {.kind = PAGE_BLANK},
    PAGE_PASSWORD_LINES(N_("New password"), ""),
    {.kind = PAGE_SAYS, N_("All your other computers must log in again.")},
    {.kind = PAGE_KEYS, N_("Enter Change  Tab Next  Esc Back")},
    {.kind = PAGE_END},
};

/* The old note is worth nothing now. */
static void on_changed(struct page *p, const struct event *e)
{
    ui_notice(p->ui, NOTICE_DONE, "%s", ui_reply_text(e));
    on_note(p, e);
    if (note_words(p)[0] != '\0') {
        page_turn(p, &note_page);
    } else {
        page_close(p);
    }
}

static void change(struct page *p)
{
    if (page_needs(p, "present", _("Type the password.")) &&
        check_password(p)) {
        struct command *c = command_new(COMMAND_PASSWD, 0);

        c->secret = mem_strdup(page_get(p, "present"));
        c->secret2 = mem_strdup(new_password(p));
        c->options = page_number(p, "bits") | COMMAND_OPTION_KEEP_COPY;
        page_send(p, c, on_changed, NULL);
    }
}

struct page *page_password(struct ui *ui, int64_t bits)
{
    static const struct page_table table = {change_lines, .enter = change};
    struct page *p = page_open(ui, &table);

    page_set_number(p, "bits", bits);
    page_fetch(p, command_new(COMMAND_MAKE_PASSWORD, 0));
    return p;
}

static const struct page_line spare_lines[] = {
    {.kind = PAGE_TEXT, N_("*You used your five words.*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Choose a new password now, or press Enter and keep the old one.")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD,
     N_("~Ctrl-T shows it~"),
     N_("New password"),
     .name = "own",
     .width = 32,
     .flags = PAGE_SECRET},
    {.kind = PAGE_KEYS, N_("Enter Keep the old one"), .when = "!own"},
    {.kind = PAGE_KEYS, N_("Enter Change  Esc Keep the old one")},
    {.kind = PAGE_END},
};

static void change_or_keep(struct page *p)
{
    if (page_has(p, "own")) {
        change(p);
    } else {
        page_close(p);
    }
}

void page_after_spare(struct page *p)
{
    static const struct page_table table = {spare_lines,
                                            .enter = change_or_keep};

    page_turn(p, &table);
}
