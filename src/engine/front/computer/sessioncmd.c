/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/computer/sessioncmd.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "engine/core/session/uplinks.h"
#include "engine/core/state/task.h"
#include "engine/front/computer/logout.h"
#include "engine/group/history/survey.h"
#include "engine/local/profile/profile.h"
#include "trust/lines.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    SESSIONS_ROWS_MAX = 1024, /* that a tracker is believed */
    SHORT_ID = 8,             /* digits that are shown */
    SHORTEST_ID = 4,          /* and that may be typed */
    RECEIPT_MS = 10000,       /* for a computer that is online */
};

struct session_query {
    struct task task;
    void (*answer)(struct task *t, const json_t *sessions);
    json_t *result; /* "sessions", and the "pin" that is being asked */
    size_t next;    /* in the list of trackers */
};

/* A 'sessions revoke' whose orders are under way. */
struct revocation {
    struct task task;
    char *name;
    json_t *logins; /* keys: the computer's login ids */
    size_t calls;
    bool is_online, is_stored;
    struct err error; /* of a tracker that did not store it */
};

static void query_clear(void *query)
{
    json_decref(((struct session_query *)query)->result);
}

static const struct task_type query_task = {
    .size = sizeof(struct session_query), .clear = query_clear};

static const char *text_of(const json_t *object, const char *key)
{
    return json_string_value(json_object_get(object, key));
}

/* NULL for a session that has not named its computer. */
static const char *computer_of(struct core *c, const json_t *one)
{
    const char *id = text_of(one, "computer"), *login = text_of(one, "login");
    const char *name = text_of(one, "computer_name");

    return id != NULL && login != NULL && name != NULL && text_is_name(name) &&
                   lines_is_hex(id, strlen(profile_computer(c->profile))) &&
                   lines_is_hex(login, LOGOUT_ID_SIZE - 1)
               ? id
               : NULL;
}

static void ask_next_member(struct session_query *q);

/* Its connections repeat those of the member that serves us. */
static void on_member(void *arg, int code, const char *text, json_t *result)
{
    struct session_query *q = arg;
    const json_t *list = json_object_get(result, "sessions");

    (void)code;
    (void)text;
    for (size_t i = 0; i < json_array_size(list) && i < SESSIONS_ROWS_MAX;
         i++) {
        json_t *one = json_array_get(list, i);

        json_object_del(one, "address");
        json_object_set(one, "pin", json_object_get(q->result, "pin"));
        json_array_append(json_object_get(q->result, "sessions"), one);
    }
    ask_next_member(q);
}

static bool wants_all(const struct task *r)
{
    return command_has(r->command, COMMAND_OPTION_ALL) ||
           r->command->kind == COMMAND_REVOKE ||
           core_is_of_screen(r->core, r->command->request);
}

/* Each member of a cluster knows only the logins that it has seen. */
static void ask_next_member(struct session_query *q)
{
    struct core *c = q->task.core;

    if (!task_resume(&q->task, 0, NULL)) {
        return;
    }
    while (wants_all(&q->task) && q->next < session_count(c->session)) {
        const struct uplink *u = session_uplink(c->session, q->next++);

        if (uplink_vigil(u)->is_member && uplinks_answers(u)) {
            json_object_set_new(q->result, "pin", json_string(uplink_pin(u)));
            session_call_at(c->session, q->next - 1, "account.sessions",
                            json_pack("{s:b}", "all", 1), on_member, q);
            return;
        }
    }
    q->answer(&q->task, json_object_get(q->result, "sessions"));
}

static void on_surveyed(void *arg, int code, const char *text, json_t *result)
{
    struct session_query *q = arg;

    if (task_resume(&q->task, code, text)) {
        q->result = json_incref(result);
        ask_next_member(q);
    }
}

static void ask_trackers(struct core *c, const struct command *command,
                         void (*answer)(struct task *t, const json_t *sessions))
{
    if (!core_refuse_without_tracker(c, command->request)) {
        struct session_query *q = task_new(c, command, &query_task);

        q->answer = answer;
        session_probe(c->session);
        survey_start(c, "account.sessions", json_pack("{s:b}", "all", 1),
                     "sessions", on_surveyed, q);
    }
}

/* ---- The list ----------------------------------------------------------- */

static void add_row(struct core *c, struct rows *rows, json_t *one)
{
    struct row_session *row = rows_add(rows);
    const char *id = computer_of(c, one), *name = text_of(one, "computer_name");

    row->address = core_json_text(one, "address");
    row->since = core_json_integer(one, "since");
    row->is_own = json_is_true(json_object_get(one, "own"));
    row->is_online = row->address != NULL;
    row->is_revoked = json_is_true(json_object_get(one, "revoked"));
    if (row->is_own) {
        id = profile_computer(c->profile);
        name = profile_computer_name(c->profile);
    }
    if (id != NULL) {
        row->id = mem_strndup(id, SHORT_ID);
        row->computer = mem_strdup(id);
        row->computer_name = mem_strdup(name);
    }
}

/* Each connection is a row. Returns the other computers, by id. */
static json_t *add_online(struct core *c, struct rows *rows, const json_t *list)
{
    json_t *off = json_object();

    for (size_t i = 0; i < json_array_size(list) && i < SESSIONS_ROWS_MAX;
         i++) {
        json_t *one = json_array_get(list, i);
        const char *id = computer_of(c, one);

        if (text_of(one, "address") != NULL) {
            add_row(c, rows, one);
        } else if (id != NULL &&
                   core_json_integer(one, "since") >=
                       core_json_integer(json_object_get(off, id), "since")) {
            json_object_set(off, id, one);
        }
    }
    for (size_t i = 0; i < rows->count; i++) {
        json_object_del(off, rows->sessions[i].computer);
    }
    return off;
}

static void reply_list(struct task *r, const json_t *list)
{
    struct event *e = event_new(EVENT_REPLY);
    const char *id;
    json_t *off, *one;

    e->request = r->command->request;
    rows_init(&e->rows, ROWS_SESSIONS);
    off = add_online(r->core, &e->rows, list);
    if (wants_all(r)) {
        json_object_foreach(off, id, one)
        {
            add_row(r->core, &e->rows, one);
        }
    } else if (json_object_size(off) > 0) {
        e->text = mem_strdup(
            _("'sessions --all' also lists your computers that are offline."));
    }
    json_decref(off);
    core_post(r->core, e);
    task_free(r);
}

void sessioncmd_list(struct core *c, const struct command *command)
{
    ask_trackers(c, command, reply_list);
}

/* ---- The answer to a revocation ----------------------------------------- */

static void revocation_clear(void *revocation)
{
    struct revocation *v = revocation;

    session_forget(v->task.core->session, v);
    json_decref(v->logins);
    free(v->name);
}

static void succeed(struct revocation *v, bool is_out)
{
    char *news =
        mem_printf(is_out ? _("%s is logged out.")
                          : _("%s will be logged out when it next connects."),
                   v->name);
    struct rows rows;

    rows_init(&rows, ROWS_FIELDS);
    core_add_field(&rows, "state", _("State"), is_out ? "done" : "pending");
    core_add_field(&rows, "news", _("Now"), news);
    core_add_field(
        &rows, "limit", _("Limit"),
        _("A thief can ignore this: against one, use 'passwd --stolen'."));
    task_end_rows(&v->task, &rows);
    free(news);
}

static void fail(struct revocation *v)
{
    task_end(&v->task, v->error.code,
             v->error.text[0] != '\0' ? v->error.text : NULL);
}

static void stop_waiting(void *revocation)
{
    struct revocation *v = revocation;

    if (v->is_stored) {
        succeed(v, false);
    } else {
        fail(v);
    }
}

static bool on_stop(void *revocation)
{
    stop_waiting(revocation);
    return true;
}

static const struct task_type revocation_task = {.size =
                                                     sizeof(struct revocation),
                                                 .clear = revocation_clear,
                                                 .on_stop = on_stop};

static void on_stored(void *arg, int code, const char *text, json_t *result)
{
    struct revocation *v = arg;

    (void)result;
    v->is_stored |= code == 0;
    if (code != 0) {
        (void)err_set(&v->error, code, "%s", text != NULL ? text : "");
    }
    if (--v->calls == 0) {
        task_set_alarm(&v->task, v->is_online && v->is_stored ? RECEIPT_MS : 0,
                       stop_waiting);
    } else if (code == 0) {
        task_set_alarm(&v->task, RECEIPT_MS,
                       stop_waiting); /* another one may hang */
    }
}

void sessioncmd_receipt(struct core *c, json_t *params)
{
    struct revocation *v, *next;

    for (v = tasks_next(c, &revocation_task, NULL); v != NULL; v = next) {
        next = tasks_next(c, &revocation_task, &v->task);
        if (json_object_get(v->logins, text_of(params, "login")) == NULL) {
            continue;
        }
        if (json_is_true(json_object_get(params, "refused"))) {
            (void)err_set(
                &v->error, P2P_EACCES,
                _("%s stays logged in for now. Its recovery note is not "
                  "written down, or its profile cannot be saved."),
                v->name);
            fail(v);
        } else {
            succeed(v, true);
        }
    }
}

/* ---- Ordering it -------------------------------------------------------- */

static bool is_id(const char *word, const char *id)
{
    return id != NULL && strlen(word) >= SHORTEST_ID &&
           strncasecmp(word, id, strlen(word)) == 0;
}

/* A row of the one computer that `word` names, or NULL. */
static const json_t *find_target(struct core *c, const json_t *list,
                                 const char *word, struct err *e)
{
    const json_t *found = NULL;
    bool by_id = false; /* which no computer's name can shadow */

    for (size_t i = 0; i < json_array_size(list); i++) {
        by_id |= is_id(word, computer_of(c, json_array_get(list, i)));
    }
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *one = json_array_get(list, i);
        const char *id = computer_of(c, one);

        if (id == NULL ||
            (by_id ? !is_id(word, id)
                   : strcasecmp(word, text_of(one, "computer_name")) != 0)) {
            continue;
        }
        if (found != NULL && strcmp(id, text_of(found, "computer")) != 0) {
            (void)err_set(e, P2P_EINVAL, "%s",
                          _("several computers have this name; 'sessions "
                            "--all' shows their IDs"));
            return NULL;
        }
        found = one;
    }
    if (found == NULL) {
        (void)err_set(e, P2P_ENOENT, "%s",
                      _("no such computer; 'sessions --all' shows the IDs"));
    } else if (text_equal(text_of(found, "computer"),
                          profile_computer(c->profile))) {
        (void)err_set(e, P2P_EINVAL, "%s",
                      _("that is this computer; use 'logout'"));
        return NULL;
    }
    return found;
}

/* Once for each login id; a member of a cluster may know an earlier one. */
static void send_order(struct revocation *v, const json_t *one)
{
    const char *pin = text_of(one, "pin"), *login = text_of(one, "login");
    char order[PUBKEY_SIGNATURE_MAX];

    v->is_online |= text_of(one, "address") != NULL;
    if (json_object_get(v->logins, login) == NULL &&
        json_object_size(v->logins) < SESSIONS_ROWS_MAX) {
        json_object_set_new(v->logins, login, json_true());
        logout_sign(v->task.core, text_of(one, "computer"), login, order);
        v->calls += session_call_all(
            v->task.core->session, pin, "account.revoke",
            json_pack("{s:s,s:s}", "login", login, "order", order), on_stored,
            v);
    }
}

static void begin(const struct task *r, const json_t *list,
                  const json_t *target)
{
    struct revocation *v = task_new(r->core, r->command, &revocation_task);
    struct core *c = r->core;

    v->name = mem_printf("%s (%.*s)", text_of(target, "computer_name"),
                         SHORT_ID, text_of(target, "computer"));
    v->logins = json_object();
    v->error.code = P2P_ECANCELED;
    for (size_t i = 0; i < json_array_size(list); i++) {
        const json_t *one = json_array_get(list, i);

        if (text_equal(computer_of(c, one), text_of(target, "computer"))) {
            send_order(v, one);
        }
    }
    if (v->calls == 0) {
        v->error.code = P2P_ENOTRACKER;
        fail(v);
    }
}

static void on_targets(struct task *r, const json_t *list)
{
    struct err e = {0};
    const json_t *target = find_target(
        r->core, list, r->command->text ? r->command->text : "", &e);

    if (target == NULL) {
        task_end(r, e.code, e.text);
    } else {
        begin(r, list, target);
        task_free(r);
    }
}

void sessioncmd_revoke(struct core *c, const struct command *command)
{
    ask_trackers(c, command, on_targets);
}
