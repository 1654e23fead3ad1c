/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/firstlogin.h"

#include <stdio.h>
#include <stdlib.h>

#include "engine/core/session/passform.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/core/state/login.h"
#include "engine/core/state/task.h"
#include "engine/front/command/accountcmd.h"
#include "engine/upgrade/firstgroups.h"
#include "engine/upgrade/firstprofile.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/twin.h"

struct firstlogin {
    struct core *core;
    struct command *command;
    char pin[SESSION_PIN_SIZE];
    struct rows fields;
    int noted; /* by firstgroups_note_claim() */
};

static void end(struct firstlogin *f, int code, const char *text)
{
    accountcmd_answer(f->core, f->command, code, text, &f->fields);
    rows_close(&f->fields);
    command_free(f->command);
    free(f);
}

static void on_groups(void *arg)
{
    end(arg, 0, NULL);
}

static void on_entered(void *arg, int code, const char *text,
                       struct rows *fields)
{
    struct firstlogin *f = arg;

    f->fields = *fields;
    rows_init(fields, ROWS_NONE);
    if (code != 0) {
        end(f, code, text);
    } else {
        firstgroups_run(f->core, f->pin, on_groups, f);
    }
}

static void on_claimed(void *arg, int code, const char *text,
                       struct rows *fields)
{
    struct firstlogin *f = arg;

    if (code == 0) {
        core_warn(f->core, f->command->request, "weak_password", NULL,
                  _("Your account is upgraded. The tracker has seen this "
                    "password; choose a new one with 'passwd'."));
    } else if (f->noted > 0 && (code == P2P_EAUTH || code == P2P_EBUSY) &&
               !firstgroups_has_had_account(f->core)) {
        /* After other failures the tracker may have made the account. */
        firstgroups_drop_claim(f->core);
    }
    on_entered(f, code, text, fields);
}

static void on_probed(void *arg, int code, const char *text, json_t *result)
{
    struct firstlogin *f = arg;
    struct err e = {0};

    (void)result;
    if (code == P2P_ENOENT || code == P2P_ENOTSUP) {
        login_enter(f->core, f->command, on_entered, f);
    } else if (code != 0) {
        end(f, code, text);
    } else if (task_is_canceled(f->core, f->command->request)) {
        end(f, P2P_ECANCELED, NULL);
    } else if ((f->noted = firstgroups_note_claim(f->core, f->pin, &e)) < 0) {
        end(f, e.code, e.text);
    } else {
        login_claim(f->core, f->pin, f->command, on_claimed, f);
    }
}

static bool may_claim(const struct firstlogin *f)
{
    char *dir = mem_printf("%s/" FIRSTPROFILE_DIR, f->core->state_dir);
    char *user = firstprofile_user(dir);
    bool may = !firstgroups_has_had_account(f->core) &&
               (user == NULL || twin_equal(user, f->command->user)) &&
               firstprofile_has_tracker(dir, f->pin);

    free(user);
    free(dir);
    return may || (f->command->number & COMMAND_UPGRADE) != 0;
}

static void on_reached(void *arg, int code, const char *text, json_t *result)
{
    struct firstlogin *f = arg;
    struct core *c = f->core;

    (void)result;
    if (code != 0 || session_pin(c->session) == NULL) {
        end(f, code != 0 ? code : P2P_ENOTRACKER, text);
        return;
    }
    snprintf(f->pin, sizeof f->pin, "%s", session_pin(c->session));
    if (task_is_canceled(c, f->command->request)) {
        end(f, P2P_ECANCELED, NULL);
    } else if (may_claim(f) && !passform_has_words(f->command->secret)) {
        session_call_to(c->session, f->pin, "upgrade.claim",
                        json_pack("{s:s}", "user", f->command->user), on_probed,
                        f);
    } else {
        login_enter(c, f->command, on_entered, f);
    }
}

void firstlogin_run(struct core *c, const struct command *command)
{
    struct firstlogin *f;

    if (c->session == NULL || command->user == NULL ||
        command->secret == NULL ||
        (command->number & COMMAND_WORDS_ONLY) != 0 ||
        !(firstprofile_exists(c->state_dir) ||
          (command->number & COMMAND_UPGRADE) != 0)) {
        accountcmd_login(c, command);
        return;
    }
    f = mem_calloc(1, sizeof *f);
    f->core = c;
    f->command = command_copy(command);
    session_call(c->session, "server.ping", NULL, on_reached, f);
}

void firstlogin_remind(struct core *c)
{
    if (!firstgroups_has_had_account(c) && firstprofile_exists(c->state_dir)) {
        core_notice(c, NOTICE_WARNING, NULL, NULL,
                    _("This profile is from an older p2ptui. Log in with your "
                      "old password to get your groups and files back. The "
                      "tracker must be upgraded first; old hashes and exported "
                      ".torrent files no longer work."));
    }
}
