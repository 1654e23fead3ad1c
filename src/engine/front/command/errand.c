/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/errand.h"

#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/cert.h"
#include "engine/core/session/entries.h"
#include "engine/core/session/session.h"
#include "engine/core/state/login.h"
#include "engine/core/state/task.h"
#include "engine/front/recovery/rescue.h"
#include "engine/group/history/certify.h"
#include "engine/group/history/groupdamage.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "net/loop.h"
#include "trust/history.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { GLANCE_MS = 1000 /* for a tracker that has just come back */ };

/* ---- Life -------------------------------------------------------------- */

static void find_route(struct errand *e)
{
    struct route to = route_of(e->task.core, e->task.command->group);

    memcpy(e->pin, to.pin, sizeof e->pin);
    memcpy(e->name, to.name, sizeof e->name);
}

static void clear(void *errand)
{
    struct errand *e = errand;

    /* A failure carries no note, and secrets do not belong in notices. */
    if (rows_value(&e->rows, "spare") != NULL &&
        !command_has(e->task.command, COMMAND_OPTION_KEEP_COPY)) {
        core_notice(e->task.core, NOTICE_WARNING, NULL, NULL, "%s",
                    _("Your account was created anyway. 'passwd --stolen' "
                      "gives you the five words for its recovery note."));
    }
    json_decref(e->result);
    history_free(e->history);
    key_free(e->master);
    rows_close(&e->rows);
}

static bool on_stop(void *errand)
{
    struct errand *e = errand;

    if (e->on_stop != NULL) {
        e->on_stop(e);
    }
    return false;
}

static const struct task_type errand_task = {
    .size = sizeof(struct errand), .clear = clear, .on_stop = on_stop};

struct errand *errand_new(struct core *c, const struct command *command)
{
    struct errand *e = task_new(c, command, &errand_task);

    find_route(e);
    return e;
}

struct errand *errand_about_group(struct core *c, const struct command *command)
{
    if (route_of(c, command->group).name[0] == '\0') {
        core_reply(
            c, command->request, P2P_EINVAL,
            _("a group name is 1 to 64 bytes of text, without control or "
              "invisible characters and without leading or trailing spaces"));
        return NULL;
    }
    return core_refuse_without_tracker(c, command->request)
               ? NULL
               : errand_new(c, command);
}

void errand_done(struct errand *e)
{
    task_end_rows(&e->task, &e->rows);
}

void errand_end(struct errand *e, int code, const char *format, ...)
{
    char text[ERR_TEXT_MAX];
    va_list args;

    va_start(args, format);
    vsnprintf(text, sizeof text, format, args);
    va_end(args);
    if (code == 0) {
        task_end_with(&e->task, 0, text, &e->rows);
    } else {
        task_end(&e->task, code, text);
    }
}

/* What was sent to the tracker cannot be recalled. */
static void begin_write(struct errand *e, errand_step next)
{
    e->next = next;
    task_commit(
        &e->task,
        _("the tracker has not answered; the change may still be made"));
}

void errand_resume(void *errand, int code, const char *text)
{
    struct errand *e = errand;

    e->group = group_find_id(e->task.core, e->group_id);
    if (e->defer != NULL && e->group != NULL &&
        route_must_defer(e->task.core, e->task.command->group, code)) {
        err_set(&e->trouble, code, "%s", text != NULL ? text : err_text(code));
        e->defer(e);
    } else if (code == 0 && (e->next == errand_done || e->next == e->ending)) {
        e->next(e);
    } else if (!task_resume(&e->task, code, text)) {
        return;
    } else if (e->group_id[0] != '\0' && e->group == NULL) {
        errand_end(e, P2P_EACCES,
                   _("you are not a member of %s; ask with 'join_group', or "
                     "for an invitation"),
                   e->task.command->group);
    } else {
        e->next(e);
    }
}

/* ---- The group --------------------------------------------------------- */

static void dispatch(struct errand *e)
{
    const struct group *g;

    find_route(e);
    g = route_group(e->task.core, e->pin, e->name);
    if (g != NULL) {
        mem_set_string(&e->task.command->group, group_name(g));
    }
    e->handler(e->task.core, e->task.command);
    task_free(&e->task);
}

void errand_dispatch(struct core *c, const struct command *command,
                     errand_handler handler)
{
    struct errand *e;

    if (command->group == NULL || command->kind == COMMAND_WATCH ||
        c->known == NULL) {
        handler(c, command);
        return;
    }
    e = errand_new(c, command);
    e->handler = handler;
    e->next = dispatch;
    if (route_group(c, e->pin, e->name) == NULL &&
        (profile_identity(c->profile)->count > 1 ||
         strchr(command->group, '@') != NULL)) {
        if (c->session != NULL) {
            session_probe(c->session);
        }
        group_sync_all(c, errand_go_on, e);
    } else {
        dispatch(e);
    }
}

static void set_group(struct errand *e, struct group *g)
{
    e->group = g;
    memcpy(e->group_id, group_id(g), sizeof e->group_id);
    mem_set_string(&e->task.command->group, group_name(g));
    memcpy(e->pin, group_pin(g), sizeof e->pin);
    memcpy(e->name, group_roster(g)->name, sizeof e->name);
}

bool errand_adopt(struct errand *e)
{
    if (e->task.core->known == NULL) {
        task_end(&e->task, P2P_ENOTLOGIN, NULL);
        return false;
    }
    set_group(e, group_adopt(e->task.core, e->pin, e->history));
    e->history = NULL;
    return true;
}

static void on_group(void *arg, int code, const char *text, struct group *g)
{
    if (code == 0) {
        set_group(arg, g);
    }
    errand_resume(arg, code, text);
}

static void on_opened(void *arg, int code, const char *text, struct group *g)
{
    struct errand *e = arg;
    const struct group *known =
        code == P2P_ENOTRACKER
            ? group_find(e->task.core, e->task.command->group)
            : NULL;

    if (known != NULL && rescue_helper(known) != NULL) {
        errand_end(e, code,
                   _("the tracker of %s does not answer; if it is gone, use "
                     "'move_group' first"),
                   group_name(known));
    } else {
        on_group(e, code, text, g);
    }
}

static void on_viewed(void *arg, int code, const char *text, struct group *g)
{
    struct errand *e = arg;
    const char *damage = groupdamage_text(e->task.core, e->task.command->group);

    if (damage != NULL) { /* the answer may list a removed member */
        core_warn(e->task.core, e->task.command->request, "damaged_history",
                  e->task.command->group, "%s", damage);
    }
    err_set(&e->trouble, code, "%s", text != NULL ? text : err_text(code));
    on_group(e, code == P2P_ECANCELED ? code : 0, text, g);
}

static void find_group(struct errand *e, errand_step next,
                       group_ready_cb on_synced)
{
    struct group *g;

    if (e == NULL) {
        return;
    }
    e->next = next;
    g = group_find(e->task.core, e->task.command->group);
    if (g != NULL) {
        group_sync(g, on_synced, e);
    } else {
        group_need(e->task.core, e->task.command->group, on_group, e);
    }
}

void errand_open(struct errand *e, errand_step next)
{
    find_group(e, next, on_opened);
}

void errand_view(struct errand *e, errand_step next)
{
    find_group(e, next, on_viewed);
}

static void on_glanced(void *arg, int code, const char *text, struct group *g)
{
    struct errand *e = arg;

    timer_stop(e->task.timer);
    on_viewed(e, code, text, g);
}

static void on_glance_tick(void *arg)
{
    struct errand *e = arg;
    const struct session *s = e->task.core->session;
    struct group *g = group_find(e->task.core, e->task.command->group);

    if (g == NULL || s == NULL || session_is_in_at(s, e->pin) ||
        session_absence(s, e->pin) == NULL) {
        timer_start(e->task.timer, GLANCE_MS);
    } else {
        group_forget_waiter(e->task.core, e);
        on_viewed(e, P2P_ENOTRACKER, NULL, g);
    }
}

void errand_glance(struct errand *e, errand_step next)
{
    if (e != NULL && group_find(e->task.core, e->task.command->group) != NULL) {
        task_set_alarm(&e->task, GLANCE_MS, on_glance_tick);
    }
    find_group(e, next, on_glanced);
}

bool errand_may(struct errand *e, enum roster_role least)
{
    if (group_me(e->group)->role < least) {
        task_end(&e->task, P2P_EACCES, NULL);
        return false;
    }
    return true;
}

const struct roster_member *errand_member(struct errand *e)
{
    const struct roster_member *m;

    if (e->task.command->user == NULL) {
        task_end(&e->task, P2P_EUSAGE, _("name a user"));
        return NULL;
    }
    m = roster_find_name(group_roster(e->group), e->task.command->user);
    if (m == NULL) {
        task_end(&e->task, P2P_ENOENT, "no such member");
    }
    return m;
}

void errand_act(struct errand *e, const struct act_order *order,
                errand_step next)
{
    begin_write(e, next);
    act_start(e->group, order, on_group, e);
}

void errand_go_on(void *errand)
{
    errand_resume(errand, 0, NULL);
}

void errand_certify(struct errand *e, errand_step next)
{
    e->next = next;
    certify_members(e->task.core, e->group, errand_go_on, e);
}

/* ---- The tracker ------------------------------------------------------- */

void errand_answered(void *errand, int code, const char *text, json_t *result)
{
    struct errand *e = errand;

    json_decref(e->result);
    e->result = json_incref(result);
    errand_resume(e, code, text);
}

static void on_answer(void *arg, int code, const char *text, json_t *result)
{
    struct errand *e = arg;

    if (code == 0 && e->pin[0] == '\0') { /* it stays with who has answered */
        snprintf(e->pin, sizeof e->pin, "%s",
                 session_pin(e->task.core->session));
    }
    errand_answered(e, code, text, result);
}

void errand_call(struct errand *e, const char *method, json_t *params,
                 errand_step next)
{
    e->next = next;
    session_call_to(e->task.core->session, e->pin, method, params, on_answer,
                    e);
}

void errand_write(struct errand *e, const char *method, json_t *params,
                  errand_step next)
{
    begin_write(e, next);
    session_write(e->task.core->session, e->pin, method, params, on_answer, e);
}

static int take_page(void *arg, uint32_t from, struct entry **entries,
                     size_t count, struct err *err)
{
    const struct errand *e = arg;

    if (from == 0 && count == 0) {
        return err_set(err, P2P_EPROTO, "%s", err_text(P2P_EPROTO));
    }
    return entries_append(e->history, entries, count, err);
}

void errand_read(struct errand *e, json_t *which, errand_step next)
{
    e->next = next;
    history_free(e->history);
    e->history = history_new();
    entries_read(&(struct entries_setup){.session = e->task.core->session,
                                         .pin = e->pin,
                                         .port = e->task.core->port,
                                         .which = which,
                                         .take = take_page,
                                         .on_end = on_answer,
                                         .arg = e});
}

/* ---- What is slow on purpose ------------------------------------------- */

static void on_unlocked(void *arg, int code, const char *text,
                        const struct key *master)
{
    struct errand *e = arg;

    if (code == 0) {
        e->master = key_copy(master);
    }
    errand_resume(e, code, text);
}

void errand_unlock(struct errand *e, errand_step next)
{
    e->next = next;
    if (e->task.command->secret == NULL) {
        task_end(&e->task, P2P_EPASSWORD, NULL);
    } else {
        login_unlock(e->task.core, e->task.command->secret, on_unlocked, e);
    }
}

static void make_numbers(void *arg)
{
    struct errand *e = arg;

    e->numbers_code = numbers_make(e->numbers_group, e->person.id, e->numbers);
}

static void on_numbers(void *arg)
{
    struct errand *e = arg;
    struct group *g = group_find_id(e->task.core, e->numbers_group);

    if (e->numbers_code == 0 && g != NULL) {
        group_set_note(g, "numbers", e->person.id, e->numbers);
    }
    errand_resume(e, e->numbers_code, NULL);
}

void errand_numbers(struct errand *e, const char *group, errand_step next)
{
    const char *known =
        e->group != NULL ? group_note(e->group, "numbers", e->person.id) : NULL;

    if (known != NULL) {
        snprintf(e->numbers, sizeof e->numbers, "%s", known);
        next(e);
        return;
    }
    memcpy(e->numbers_group, group, sizeof e->numbers_group);
    e->next = next;
    task_read(&e->task, DISK_NORMAL, make_numbers, on_numbers);
}
