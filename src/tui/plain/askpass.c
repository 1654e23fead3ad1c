/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/askpass.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/rows.h"
#include "tui/plain/prose.h"
#include "tui/setting/secret.h"
#include "tui/setting/yesno.h"
#include "tui/ui/newcomer.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

static const char new_variable[] = "P2PTUI_NEW_PASSWORD";

static bool makes_account(const struct command *c)
{
    return c->kind == COMMAND_CREATE_USER ||
           (c->kind == COMMAND_JOIN && c->user != NULL);
}

bool askpass_wants_made_up(const struct askpass *a, const struct command *c)
{
    if (c->kind == COMMAND_PASSWD) {
        return c->secret2 == NULL && getenv(new_variable) == NULL;
    }
    return makes_account(c) && c->secret == NULL && a->given == NULL;
}

/* One's own is typed twice, since it cannot be seen. */
static int choose(const char *prompt, const char *made_up, char **out,
                  struct err *e)
{
    char *offer = mem_printf(
        _("Generated for you: %s\nEnter accepts it; or type your own.\n%s"),
        made_up, prompt);
    char *again = NULL;
    int rv = secret_ask(offer, out, e);

    if (rv == 0 && **out == '\0') {
        mem_set_string(out, made_up);
    } else if (rv == 0) {
        rv = secret_ask(_("The same again: "), &again, e);
        if (rv == 0 && strcmp(*out, again) != 0) {
            rv = err_set(e, P2P_EUSAGE, _("the two passwords differ"));
        }
    }
    mem_free_secret(again);
    mem_free_secret(offer);
    return rv;
}

/* Somebody who took the generated words with Enter knows of no password. */
char *askpass_explained_prompt(void)
{
    return prose_format(
        "%s\n%s",
        _("This needs the password of your p2ptui account: the five words on "
          "your recovery note, unless you chose your own."),
        _("Password: "));
}

static int ask_present(const struct askpass *a, struct command *c,
                       struct err *e)
{
    char *prompt = a->explains ? askpass_explained_prompt()
                               : prose_format("%s", _("Password: "));
    char *shown = prose_render(2, prompt);
    const int rv = secret_ask(shown, &c->secret, e);

    free(shown);
    free(prompt);
    return rv;
}

static int fill_present(struct askpass *a, struct command *c, struct err *e)
{
    if (a->given == NULL && a->new_file != NULL &&
        secret_from_file(a->new_file, &a->given, e) < 0) {
        return P2P_EUSAGE;
    }
    if (a->given == NULL) {
        return ask_present(a, c, e);
    }
    c->secret = mem_strdup(a->given);
    return 0;
}

static int fill_first(struct askpass *a, struct command *c, const char *made_up,
                      struct err *e)
{
    int rv;

    if (a->new_file == NULL) {
        c->options |= COMMAND_OPTION_KEEP_COPY;
        return choose(_("Password: "), made_up, &c->secret, e);
    }
    /* The file comes first: no account is made whose password nobody has. */
    rv = secret_to_file(a->new_file, made_up, e);
    return rv < 0 ? rv : fill_present(a, c, e);
}

static int fill_next(struct command *c, const char *made_up, struct err *e)
{
    int rv;

    if (made_up == NULL) {
        c->secret2 = mem_strdup(getenv(new_variable));
        return 0;
    }
    c->options |= COMMAND_OPTION_KEEP_COPY;
    rv = choose(_("New password: "), made_up, &c->secret2, e);
    if (rv == P2P_EUSAGE && c->secret2 == NULL) {
        return err_set(e, rv,
                       _("there is no terminal to ask for the new password on; "
                         "use the environment's %s"),
                       new_variable);
    }
    return rv;
}

int askpass_fill(struct askpass *a, struct command *c, const char *made_up,
                 struct err *e)
{
    int rv = 0;

    if (makes_account(c) && made_up != NULL) {
        return fill_first(a, c, made_up, e);
    }
    if (makes_account(c) && c->secret == NULL && a->refusal != NULL) {
        return err_set(e, P2P_EUSAGE, "%s", a->refusal);
    }
    if (c->secret == NULL) {
        rv = fill_present(a, c, e);
    }
    if (rv == 0 && c->kind == COMMAND_PASSWD && c->secret2 == NULL) {
        rv = fill_next(c, made_up, e);
    }
    return rv;
}

void askpass_done(struct askpass *a, const struct command *c,
                  struct rows *answer)
{
    if (c->kind == COMMAND_PASSWD && a->given != NULL) {
        mem_free_secret(a->given);
        a->given = mem_strdup(c->secret2);
        a->refusal = NULL;
    }
    if (c->secret != NULL && !command_has(c, COMMAND_OPTION_KEEP_COPY)) {
        rows_drop_value(answer, "password");
    }
}

/* ---- The stored words --------------------------------------------------- */

char *askpass_join_question(const struct rows *invitation, const char *me)
{
    return prose_format(
        _("Join %s in \"%s\" as %s, at the tracker %s? [Y/n]: "),
        rows_value(invitation, "by"), rows_value(invitation, "group"), me,
        rows_value(invitation, "tracker"));
}

static char *join_question(const struct askpass *a, const struct command *c,
                           const char *me)
{
    struct command *look = command_new(COMMAND_INVITATION, 0);
    char *question = NULL;
    struct event *e;

    look->text = mem_strdup(c->text);
    e = a->call(a->arg, look);
    if (e->code == 0) {
        question = askpass_join_question(&e->rows, me);
    }
    event_free(e);
    return question;
}

/* NULL if the password must be typed for `c`. */
static char *consent_question(const struct askpass *a, const struct command *c,
                              const char *me)
{
    char *tracker, *question;

    switch (c->kind) {
    case COMMAND_JOIN:
        return join_question(a, c, me);
    case COMMAND_TRANSFER_GROUP:
        return prose_format(_("Make %s the owner of \"%s\"? You cannot take "
                              "that back. [y/N]: "),
                            c->user, c->group);
    case COMMAND_MOVE_GROUP:
        tracker = newcomer_named_tracker(c->text);
        question = prose_format(
            _("Move \"%s\" and your account to the tracker %s? [Y/n]: "),
            c->group, tracker);
        free(tracker);
        return question;
    default:
        return NULL;
    }
}

int askpass_consent(const char *question, bool is_usual, struct err *e)
{
    char *shown = prose_render(2, question), *answer = NULL;
    int rv = secret_ask_echoed(shown, &answer, e);

    if (rv == 0) {
        const bool is_empty = answer[strspn(answer, " \t")] == '\0';
        const bool agrees = is_empty ? is_usual : yesno_answer(answer) == 1;

        rv = agrees ? 0 : err_set(e, P2P_ECANCELED, _("canceled"));
    }
    mem_free_secret(answer);
    free(shown);
    return rv;
}

int askpass_offer_stored(const struct askpass *a, struct command *c,
                         struct err *e)
{
    struct event *note;
    const char *words;
    char *question = NULL;
    int rv = 0;

    if (a->given != NULL || a->new_file != NULL) {
        return 0;
    }
    note = a->call(a->arg, command_new(COMMAND_NOTE, 0));
    words = rows_value(&note->rows, "password");
    if (words != NULL) {
        question = consent_question(a, c, rows_value(&note->rows, "user"));
    }
    if (question != NULL) {
        rv = askpass_consent(question, c->kind != COMMAND_TRANSFER_GROUP, e);
        c->secret = rv == 0 ? mem_strdup(words) : NULL;
    }
    free(question);
    event_free(note);
    return rv;
}
