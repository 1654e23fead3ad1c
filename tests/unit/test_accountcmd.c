/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <stdarg.h>
#include <stddef.h>
#include <setjmp.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/core/state/login.h"
#include "engine/core/state/task.h"
#include "engine/core/state/commit_wait.h"
#include "engine/front/command/accountcmd.h"
#include "engine/front/computer/logout.h"
#include "engine/local/disk/disk.h"
#include "engine/sync/share/upkeep.h"
#include "lib/corelab.h"
#include "lib/signin.h"
#include "net/loop.h"
#include "util/err.h"

/* What a real tracker would not do; the rest is in accounts.py. */

static struct corelab lab;
static char bob[] = "bob", own[] = "a password of his own";
static char words[] = "lusab babad gutih tugad nofin";

/* The lab has no connections that could be told of a login or logout. */
size_t __wrap_session_count(const struct session *s);
size_t __wrap_session_count(const struct session *s)
{
    (void)s;
    return 0;
}

static void on_idle(void *arg)
{
    loop_stop(arg);
}

static int set_up(void **state)
{
    (void)state;
    corelab_init(&lab);
    lab.core.logout = logout_new(&lab.core);
    lab.core.upkeep = upkeep_new(&lab.core);
    lab.core.disk = disk_new(1);
    lab.core.port = disk_port_new(lab.core.disk, lab.core.loop);
    disk_port_on_idle(lab.core.port, on_idle, lab.core.loop);
    return 0;
}

static void stop_engine(void)
{
    lab.core.is_stopping = true;
    (void)tasks_end(&lab.core, (struct task_scope){.need = TASK_ENGINE});
}

static int tear_down(void **state)
{
    (void)state;
    stop_engine();
    upkeep_free(lab.core.upkeep);
    logout_free(lab.core.logout);
    disk_port_free(lab.core.port);
    disk_free(lab.core.disk);
    corelab_close(&lab);
    return 0;
}

static void answer(const char *method, int code, json_t *result)
{
    corelab_answer(&lab, method, code, result);
    if (disk_pending(lab.core.port) > 0) {
        loop_run(lab.core.loop, NULL);
    }
}

/* Returns what the tracker was given. */
static json_t *create(char *password, int code)
{
    json_t *put;

    accountcmd_create(&lab.core,
                      &(struct command){.kind = COMMAND_CREATE_USER,
                                        .request = 1,
                                        .user = bob,
                                        .secret = password,
                                        .options = COMMAND_OPTION_KEEP_COPY});
    answer("server.ping", 0, NULL);
    put = json_incref(corelab_call(&lab, "account.put")->params);
    answer("account.put", code, NULL);
    if (code == 0) {
        answer("server.ping", 0, NULL);
    }
    corelab_assert_reply(&lab, 1, code);
    return put;
}

static void accountcmd_create_refused_changes_nothing(void **state)
{
    (void)state;
    json_decref(create(words, P2P_EEXIST));
    accountcmd_create(
        &lab.core, &(struct command){.request = 2, .user = bob, .secret = bob});
    corelab_assert_reply(&lab, 2, P2P_EINVAL);
    accountcmd_create(&lab.core,
                      &(struct command){.request = 3, .secret = own});
    corelab_assert_reply(&lab, 3, P2P_EINVAL);
    assert_string_equal(profile_user(lab.core.profile), "anna");
    assert_int_equal(lab.user_changes, 0);
}

static void accountcmd_note_until_the_fourth_word(void **state)
{
    struct core *c = &lab.core;
    char third[] = "gutih", fourth[] = " Tugad ";

    (void)state;
    json_decref(create(words, 0));
    accountcmd_logout(c, &(struct command){.request = 2});
    corelab_assert_reply(&lab, 2, P2P_EACCES);
    accountcmd_create(
        c, &(struct command){.request = 3, .user = third, .secret = own});
    answer("server.ping", 0, NULL);
    corelab_assert_reply(&lab, 3, P2P_EACCES);
    accountcmd_note(c, &(struct command){.request = 4, .text = third});
    corelab_assert_reply(&lab, 4, P2P_EVERIFY);
    accountcmd_note(c, &(struct command){.request = 5});
    corelab_assert_reply(&lab, 5, 0);
    assert_string_equal(rows_value(&lab.replies[5].rows, "password"), words);
    accountcmd_note(c, &(struct command){.request = 6, .text = fourth});
    accountcmd_logout(c, &(struct command){.request = 7});
    corelab_assert_reply(&lab, 7, 0);
}

/* The true box, with a card of the tracker's own that names it. */
static void accountcmd_login_false_card(void **state)
{
    const uint8_t seed[ACCOUNT_SEED] = {6};
    json_t *put = create(own, 0);
    struct deposit d;

    (void)state;
    assert_true(deposit_read(put, &d));
    deposit_sign(&d, seed, 1);
    accountcmd_login(
        &lab.core, &(struct command){.request = 2, .user = bob, .secret = own});
    answer("server.ping", 0, NULL);
    answer("account.get", 0, deposit_json(&d));
    corelab_assert_reply(&lab, 2, P2P_EVERIFY);
    json_decref(put);
}

/* Before the tracker hears of it, a crash would lose nothing. */
static void accountcmd_passwd_is_on_disk_first(void **state)
{
    const struct deposit *d;

    (void)state;
    json_decref(create(words, 0));
    tasks_admit(&lab.core, 2, TASK_ENGINE);
    accountcmd_passwd(&lab.core,
                      &(struct command){.request = 2,
                                        .secret = words,
                                        .secret2 = own,
                                        .options = COMMAND_OPTION_KEEP_COPY});
    loop_run(lab.core.loop, NULL);
    corelab_assert_waits(&lab, 2);
    commit_wait_close(&lab.core);
    profile_close(lab.core.profile);
    assert_int_equal(profile_open(lab.directory, &lab.core.profile, NULL), 0);
    commit_wait_open(&lab.core);
    d = profile_deposit(lab.core.profile, CORELAB_PIN);
    assert_int_equal(d->card.number, 2);
    assert_true(d->is_due && d->password.is_there && deposit_has_spare(d));
    assert_string_not_equal(profile_note(lab.core.profile), words);
}

/* The tracker's greeting ends as session_stop() ends it. */
static void accountcmd_passwd_on_disk_succeeds_at_a_stop(void **state)
{
    (void)state;
    json_decref(create(words, 0));
    accountcmd_passwd(&lab.core,
                      &(struct command){.request = 2,
                                        .secret = words,
                                        .secret2 = own,
                                        .options = COMMAND_OPTION_KEEP_COPY});
    loop_run(lab.core.loop, NULL);
    lab.core.is_stopping = true;
    corelab_answer(&lab, "server.ping", P2P_ECANCELED, NULL);
    corelab_assert_reply(&lab, 2, 0);
}

/* One is with a worker, one waits. */
static void accountcmd_login_at_a_stop_answers_once(void **state)
{
    (void)state;
    for (uint64_t n = 1; n <= 2; n++) {
        tasks_admit(&lab.core, n, TASK_ENGINE);
        accountcmd_login(
            &lab.core,
            &(struct command){.request = n, .user = bob, .secret = own});
    }
    corelab_answer(&lab, "server.ping", 0, NULL);
    stop_engine();
    loop_run(lab.core.loop, NULL);
    corelab_assert_reply(&lab, 1, P2P_ECANCELED);
    corelab_assert_reply(&lab, 2, P2P_ECANCELED);
}

int main(void)
{
#define T(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        T(accountcmd_create_refused_changes_nothing),
        T(accountcmd_note_until_the_fourth_word),
        T(accountcmd_login_false_card),
        T(accountcmd_passwd_is_on_disk_first),
        T(accountcmd_passwd_on_disk_succeeds_at_a_stop),
        T(accountcmd_login_at_a_stop_answers_once),
    };
#undef T

    return cmocka_run_group_tests_name("engine/accountcmd", tests, NULL, NULL);
}
