/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/typed_command.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "msgq/command.h"
#include "tui/command/action.h"
#include "tui/command/perform.h"
#include "tui/page/page.h"
#include "tui/screen/prompt.h"
#include "tui/setting/options.h"
#include "tui/terminal/key.h"
#include "tui/ui/argument.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { TYPO_SHORTEST = 4, TYPO_DISTINCT = 7 }; /* letters of a word */
enum { READING_MS = 700 }; /* at least, to take in a new page */

/* ---- From one start to the next ----------------------------------------- */

/* In the profile while its user types commands without a colon. */
static const char marker[] = "typed-commands";
static const char classic_only[] = "classic";

/* As in "p2ptui HOST PORT" and "p2ptui IP:PORT TRACKERS_FILE". */
static bool is_classic_start(const struct options *o)
{
    return settings_origin(&o->settings, SETTING_TRACKER) == ORIGIN_LINE ||
           settings_origin(&o->settings, SETTING_TRACKERS) == ORIGIN_LINE;
}

void typed_command_set(struct typed_command *t, const struct ui *ui, bool is_on)
{
    const struct options *o = ui->setup->options;
    const char *starts;
    char *path;

    t->needs_no_colon = is_on;
    if (o == NULL) {
        return;
    }
    path = mem_join(o->state_dir, marker);
    starts = is_classic_start(o) ? classic_only : "all";
    if (is_on) {
        (void)fd_replace_file(path, starts, strlen(starts), 0600);
    } else {
        (void)unlink(path);
    }
    free(path);
}

void typed_command_restore(struct typed_command *t, const struct ui *ui)
{
    const struct options *o = ui->setup->options;
    uint8_t *starts = NULL;
    char *path;

    if (o == NULL || ui->setup->first_run) { /* nothing came of the commands */
        typed_command_set(t, ui, false);
        return;
    }
    path = mem_join(o->state_dir, marker);
    t->needs_no_colon =
        fd_read_file(path, TYPED_COMMAND_MAX, &starts, NULL) == 0 &&
        (is_classic_start(o) || strcmp((char *)starts, classic_only) != 0);
    free(starts);
    free(path);
}

/* ---- Boxes that ask nothing --------------------------------------------- */

bool typed_command_may_close(const struct typed_command *t, const struct ui *ui)
{
    const struct dialog *d = ui_dialog(ui);
    struct page *p = page_of(d);

    if (!t->needs_no_colon || d == NULL) {
        return false;
    }
    if (p == NULL) {
        return !dialog_asks(d);
    }
    if (page_is_first(p)) {
        return page_has(p, "me");
    }
    /* Results to copy: five numbers, an invitation, a link. */
    return p->table->is_copied_from &&
           (p->focus == NULL || p->focus->name == NULL);
}

void typed_command_dismiss(struct typed_command *t, struct ui *ui,
                           struct prompt *prompt, int key)
{
    struct page *p = page_of(ui_dialog(ui));
    const bool held_l = t->holds_l;

    t->holds_l = false;
    if (!typed_command_may_close(t, ui) ||
        !(prompt->open || key == ':' || typed_command_is_letter(key))) {
        return;
    }
    /* Such pages tell the user to press these. No command begins with x or y,
     * and l only shows the invitation alone, so the next key decides. */
    if (p != NULL && !prompt->open && !held_l && !page_is_first(p)) {
        t->holds_l = key == 'l' && page_has(p, "line");
        if (t->holds_l || key == 'x' || key == 'y') {
            return;
        }
    }
    while (typed_command_may_close(t, ui)) {
        ui_close(ui, ui_dialog(ui));
    }
    if (held_l && key != ':') {
        prompt_open(prompt, "l");
    }
}

/* ---- On the first page -------------------------------------------------- */

static void first_word(const char *line, char word[TYPED_COMMAND_MAX])
{
    line += strspn(line, " :");
    snprintf(word, TYPED_COMMAND_MAX, "%.*s", (int)strcspn(line, " "), line);
}

/* Also a mistyped one, or its password would land in a form. Short words
 * resemble too many commands. */
static bool is_command(const char *line)
{
    char word[TYPED_COMMAND_MAX];
    const struct action *nearest;

    first_word(line, word);
    if (action_find_command(word) != NULL || strcmp(word, "p2ptui") == 0) {
        return true;
    }
    nearest = strlen(word) >= TYPO_SHORTEST ? action_nearest(word) : NULL;
    return nearest != NULL && (nearest->kind == COMMAND_LOGIN ||
                               nearest->kind == COMMAND_CREATE_USER ||
                               strlen(word) >= TYPO_DISTINCT);
}

/* The first letter of the word has opened another page above the first. */
static bool has_left_first(const struct typed_command *t, const struct ui *ui)
{
    return t->length > 1 && ui->dialog_count > 1 &&
           ui->dialogs[ui->dialog_count - 2] == t->first;
}

/* "WORD NAME PASSWORD" is a command whatever the word, unless the user paused
 * for the form: a group's name may have three words too. */
static bool may_precede_password(const struct typed_command *t,
                                 const struct page *p)
{
    return t->is_fluent && strchr(t->word, ' ') != NULL &&
           (p->focus == NULL || (p->focus->flags & PAGE_SECRET) == 0);
}

static void return_to_first(const struct typed_command *t, struct ui *ui)
{
    ui_close(ui, ui_dialog(ui));
    page_set(page_of(ui_dialog(ui)), "message", t->word);
    page_focus(page_of(ui_dialog(ui)), "message");
}

/* The first page has only offered it so far. */
static void use_local_tracker(struct ui *ui)
{
    const struct event *s = ui->model.session;

    if (ui->setup->local_tracker != NULL &&
        (s == NULL || s->session.tracker == NULL)) {
        struct command *c = command_new(COMMAND_TRACKER_ADD, 0);

        c->text = mem_strdup(ui->setup->local_tracker);
        ui_send(ui, c, ui_ignore_reply);
    }
}

/* If `line` is create_user or login and a tracker is known, close the first
 * page `p` and put the line into the prompt. A user who leaves out the colon
 * here will do so for the next commands. */
static bool begin(struct typed_command *t, struct page *p,
                  struct prompt *prompt, const char *line)
{
    char word[TYPED_COMMAND_MAX];
    const struct action *a;

    first_word(line, word);
    a = action_find_command(word);
    if (!page_has(p, "host") || (a != action_find("account.create") &&
                                 a != action_find("account.login"))) {
        return false;
    }
    use_local_tracker(p->ui);
    typed_command_set(t, p->ui, line[0] != ':');
    prompt_open(prompt, "");
    (void)edit_insert(&prompt->edit, line + strspn(line, " :"));
    ui_close(p->ui, p->dialog);
    return true;
}

bool typed_command_paste(struct typed_command *t, struct page *p,
                         struct prompt *prompt, const char *text)
{
    if (begin(t, p, prompt, text)) {
        return true;
    }
    if (!is_command(text) || argument_is_invitation(text)) {
        return false;
    }
    page_focus(p, "message");
    return edit_insert(page_edit(p, "message"), text);
}

static bool enter(struct typed_command *t, struct ui *ui, struct prompt *prompt)
{
    struct page *p = page_of(ui_dialog(ui));
    const char *line = p != NULL ? page_get(p, "message") : "";
    char word[TYPED_COMMAND_MAX];

    if (p == NULL || p->focus == NULL ||
        !text_equal(p->focus->name, "message") || !is_command(line) ||
        argument_is_invitation(line)) {
        return false;
    }
    if (begin(t, p, prompt, line)) {
        prompt_key(prompt, ui, KEY_RETURN);
        page_propose_tracker(ui); /* if a page asks for the rest */
        return true;
    }
    first_word(line, word);
    if (action_find_command(word) == action_find("help.commands")) {
        t->needs_no_colon = true; /* until the help is closed */
        (void)perform_line(ui, line + strspn(line, " :"));
    } else if (page_has(p, "host") && !page_has(p, "me")) {
        page_say(p, NOTICE_ASK, "%s",
                 _("You need an account first. Type: register NAME"));
    } else {
        page_say(p, NOTICE_ASK, "%s",
                 _("This page takes no commands. Paste an invitation or start "
                   "a group first; after that, : opens the command line."));
    }
    page_set(p, "message", "");
    return true;
}

bool typed_command_is_letter(int key)
{
    return (key >= 'a' && key <= 'z') || (key >= 'A' && key <= 'Z');
}

bool typed_command_key(struct typed_command *t, struct ui *ui,
                       struct prompt *prompt, int key)
{
    if (page_is_first(page_of(ui_dialog(ui)))) {
        *t = (struct typed_command){.first = ui_dialog(ui),
                                    .began_ms = ui->now_ms,
                                    .needs_no_colon =
                                        typed_command_may_close(t, ui)};
    } else if (ui->now_ms - t->began_ms < READING_MS) {
        t->is_fluent = true;
    }
    if ((key == KEY_SPACE || key == KEY_RETURN) && has_left_first(t, ui) &&
        (is_command(t->word) ||
         (key == KEY_SPACE &&
          may_precede_password(t, page_of(ui_dialog(ui)))))) {
        return_to_first(t, ui);
    }
    if (t->length > 0 && ui_dialog(ui) == t->first) {
        t->first =
            NULL; /* the field has the line; keep no copy of a password */
    }
    if (t->first != NULL && key >= KEY_SPACE && key < KEY_FIRST_NAMED &&
        t->length + 1 < sizeof t->word) {
        t->word[t->length++] = (char)(key <= '~' ? key : '?');
    } else if (key == KEY_ERASE && t->length > 1) {
        t->word[--t->length] = '\0';
    } else {
        t->first = NULL;
    }
    return key == KEY_RETURN && enter(t, ui, prompt);
}
