/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/pre01_login.h"

#include <stdio.h>
#include <stdlib.h>

#include "engine/core/session/password_normalize.h"
#include "engine/core/session/session.h"
#include "engine/core/state/login.h"
#include "engine/core/state/task.h"
#include "engine/front/command/accountcmd.h"
#include "engine/upgrade/pre01_groups.h"
#include "engine/upgrade/pre01_profile.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/twin.h"

struct pre01_login {
    struct task task;
    char pin[SESSION_PIN_SIZE];
    struct rows fields;
    int noted; /* by pre01_groups_note_claim() */
};

static const struct task_type pre01_login_task = {
    .size = sizeof(struct pre01_login)};

static void end(struct pre01_login *f, int code, const char *text)
{
    accountcmd_answer(f->task.core, f->task.command, code, text, &f->fields);
    rows_close(&f->fields);
    task_free(&f->task);
}

static void on_groups(void *arg)
{
    end(arg, 0, NULL);
}

static void on_entered(void *arg, int code, const char *text,
                       struct rows *fields)
{
    struct pre01_login *f = arg;

    f->fields = *fields;
    rows_init(fields, ROWS_NONE);
    if (code != 0) {
        end(f, code, text);
    } else {
        task_commit(&f->task, _("the command may still be carried out"));
        pre01_groups_run(f->task.core, f->pin, on_groups, f);
    }
}

static void on_claimed(void *arg, int code, const char *text,
                       struct rows *fields)
{
    struct pre01_login *f = arg;

    if (code == 0) {
        core_warn(f->task.core, f->task.command->request, "weak_password", NULL,
                  _("Your account is upgraded. The tracker has seen this "
                    "password; choose a new one with 'passwd'."));
    } else if (f->noted > 0 && (code == P2P_EAUTH || code == P2P_EBUSY) &&
               !pre01_groups_has_had_account(f->task.core)) {
        /* After other failures the tracker may have made the account. */
        pre01_groups_drop_claim(f->task.core);
    }
    on_entered(f, code, text, fields);
}

static void on_probed(void *arg, int code, const char *text, json_t *result)
{
    struct pre01_login *f = arg;
    struct err e = {0};

    (void)result;
    if (!task_resume(&f->task, 0, NULL)) {
        return;
    }
    if (code == P2P_ENOENT || code == P2P_ENOTSUP) {
        login_enter(f->task.core, f->task.command, on_entered, f);
    } else if (code != 0) {
        end(f, code, text);
    } else if ((f->noted = pre01_groups_note_claim(f->task.core, f->pin, &e)) <
               0) {
        end(f, e.code, e.text);
    } else {
        login_claim(f->task.core, f->pin, f->task.command, on_claimed, f);
    }
}

static bool may_claim(const struct pre01_login *f)
{
    char *dir = mem_printf("%s/" PRE01_PROFILE_DIR, f->task.core->state_dir);
    char *user = pre01_profile_user(dir);
    bool may = !pre01_groups_has_had_account(f->task.core) &&
               (user == NULL || twin_equal(user, f->task.command->user)) &&
               pre01_profile_has_tracker(dir, f->pin);

    free(user);
    free(dir);
    return may || command_has(f->task.command, COMMAND_OPTION_UPGRADE);
}

static void on_reached(void *arg, int code, const char *text, json_t *result)
{
    struct pre01_login *f = arg;
    struct core *c = f->task.core;

    (void)result;
    if (code != 0 || session_pin(c->session) == NULL) {
        end(f, code != 0 ? code : P2P_ENOTRACKER, text);
        return;
    }
    snprintf(f->pin, sizeof f->pin, "%s", session_pin(c->session));
    if (!task_resume(&f->task, 0, NULL)) {
        return;
    }
    if (may_claim(f) && !password_has_words(f->task.command->secret)) {
        session_call_to(c->session, f->pin, "upgrade.claim",
                        json_pack("{s:s}", "user", f->task.command->user),
                        on_probed, f);
    } else {
        login_enter(c, f->task.command, on_entered, f);
    }
}

void pre01_login_run(struct core *c, const struct command *command)
{
    struct pre01_login *f;

    if (c->session == NULL || command->user == NULL ||
        command->secret == NULL ||
        command_has(command, COMMAND_OPTION_WORDS_ONLY) ||
        !(pre01_profile_exists(c->state_dir) ||
          command_has(command, COMMAND_OPTION_UPGRADE))) {
        accountcmd_login(c, command);
        return;
    }
    f = task_new(c, command, &pre01_login_task);
    session_call(c->session, "server.ping", NULL, on_reached, f);
}

void pre01_login_remind(struct core *c)
{
    if (!pre01_groups_has_had_account(c) &&
        pre01_profile_exists(c->state_dir)) {
        core_notice(c, NOTICE_WARNING, NULL, NULL,
                    _("This profile is from an older p2ptui. Log in with your "
                      "old password to get your groups and files back. The "
                      "tracker must be upgraded first; old hashes and exported "
                      ".torrent files no longer work."));
    }
}
