/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/trackercmd.h"

#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "engine/core/session/session.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/session/uplinks.h"
#include "engine/core/state/task.h"
#include "engine/group/history/formertracker.h"
#include "engine/local/profile/profile.h"
#include "net/dial.h"
#include "net/interfaces.h"
#include "net/loop.h"
#include "trust/invitation.h"
#include "tunnel/tunnel.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/units.h"

/* What a tracker said of itself last. */
struct known {
    char *role;
    int64_t figures[TRACKER_FIGURES];
    int32_t requests[ROWS_SLOTS];
};

/* A command that waits until it is clear who answers. */
struct question {
    struct task task;
    bool has_contact; /* it is about this tracker, else about all */
    struct contact contact;
    bool is_settled;
    unsigned pending; /* figures that are asked for */
    void (*finish)(struct question *q);
};

static const struct task_type question_task = {.size = sizeof(struct question)};

/* Somebody waits for the tracker of a line. */
struct approach {
    LIST_ENTRY(approach) link;
    struct core *core;
    struct contact places[INVITATION_HOSTS];
    bool is_new[INVITATION_HOSTS]; /* in the list */
    int count;
    char half[2 * INVITATION_HALF + 1]; /* "": the address alone says it */
    char *pin;           /* where that of a visit goes, or NULL */
    const char *cause;   /* likely, if nobody answers; or NULL */
    struct contact name; /* of the line, in the DHT; else its host is "" */
    uint64_t request;    /* that is told the steps of that call, or 0 */
    const char *step;    /* that was told last */
    struct timer *end;
    trackercmd_reach_cb cb;
    void *arg;
};

struct trackers {
    struct core *core;
    struct contact named[CONTACT_LIST_MAX];
    size_t named_count;
    struct map *known; /* "host:port" -> struct known */
    LIST_HEAD(, approach) approaches;
    bool is_watched;
    unsigned pending;    /* figures that are asked for, by the watching */
    struct timer *again; /* the next look; runs while watched */
};

/* ---- Figures ------------------------------------------------------------- */

/* Figures on their way; `request` 0: for who watches. */
struct tracker_question {
    struct trackers *trackers;
    char *address;
    uint64_t request;
};

static void known_free(void *value)
{
    struct known *k = value;

    free(k->role);
    free(k);
}

/* Slots from before its start are not known. */
static void read_requests(struct known *k, json_t *list)
{
    int64_t age = k->figures[TRACKER_UPTIME] / ROWS_SLOT_S;
    json_t *value;
    int i;

    for (i = 0; i < ROWS_SLOTS; i++) {
        value = json_array_get(list, (size_t)i);
        k->requests[i] = json_is_integer(value) && ROWS_SLOTS - i <= age
                             ? (int32_t)json_integer_value(value)
                             : -1;
    }
}

static void keep(struct trackers *t, const char *address, json_t *result)
{
    struct known *k = mem_calloc(1, sizeof *k);
    json_t *value;
    int i;

    for (i = 0; i < TRACKER_FIGURES; i++) {
        value = json_object_get(result,
                                tracker_figure_word((enum tracker_figure)i));
        k->figures[i] = json_is_integer(value) && json_integer_value(value) >= 0
                            ? json_integer_value(value)
                            : -1;
    }
    read_requests(k, json_object_get(result, "requests"));
    k->role = core_json_text(result, "role");
    if (map_get_text(t->known, address) != NULL) {
        known_free(map_remove_text(t->known, address));
    }
    map_put_text(t->known, address, k);
}

static void fill_row(const struct trackers *t, size_t n, struct row_tracker *r)
{
    const struct uplink *u = session_uplink(t->core->session, n);
    const struct known *k = map_get_text(t->known, uplink_address(u));
    int i;

    r->address = mem_strdup(uplink_address(u));
    r->pin = mem_strdup(uplink_pin(u));
    r->version = mem_strdup(uplink_version(u));
    r->problem = mem_strdup(uplink_problem(u));
    r->problem_code = uplink_problem_code(u);
    r->connected = uplink_is_ready(u);
    if (r->connected && uplink_vigil(u)->is_silent) {
        r->connected = false;
        r->problem_code = P2P_ETIMEDOUT;
        mem_set_string(&r->problem, _("no answer"));
    } else if (r->connected && uplink_vigil(u)->is_read_only) {
        r->problem_code = P2P_ENOMAJORITY;
        mem_set_string(&r->problem, _(err_text(P2P_ENOMAJORITY)));
    }
    r->is_primary = n == session_primary(t->core->session);
    r->logged_in = r->connected && uplink_is_logged_in(u);
    r->delay_ms = uplink_delay_ms(u);
    r->cert_until = uplink_cert_until(u);
    k = r->logged_in ? k : NULL;
    r->role = k != NULL ? mem_strdup(k->role) : NULL;
    for (i = 0; i < TRACKER_FIGURES; i++) {
        r->figures[i] = k != NULL ? k->figures[i] : -1;
    }
    for (i = 0; i < ROWS_SLOTS; i++) {
        r->requests[i] = k != NULL ? k->requests[i] : -1;
    }
}

static void fill_rows(const struct trackers *t, struct rows *rows)
{
    size_t i;

    rows_init(rows, ROWS_TRACKERS);
    for (i = 0; t->core->session != NULL && i < session_count(t->core->session);
         i++) {
        fill_row(t, i, rows_add(rows));
    }
}

static void post(struct trackers *t)
{
    struct rows rows;

    if (t->is_watched) {
        fill_rows(t, &rows);
        core_post_rows(t->core, NULL, NULL, &rows);
    }
}

static void on_figures(void *arg, int code, const char *text, json_t *result);

/* Ask everybody who would answer; returns how many. */
static unsigned ask_figures(struct trackers *t, uint64_t request)
{
    struct session *s = t->core->session;
    struct tracker_question *a;
    unsigned count = 0;
    size_t i;

    for (i = 0; s != NULL && i < session_count(s); i++) {
        const struct uplink *u = session_uplink(s, i);

        if (uplink_is_ready(u) && uplink_is_logged_in(u) &&
            !uplink_vigil(u)->is_silent) {
            a = mem_calloc(1, sizeof *a);
            a->trackers = t;
            a->address = mem_strdup(uplink_address(u));
            a->request = request;
            session_call_at(s, i, "server.status", NULL, on_figures, a);
            count++;
        }
    }
    return count;
}

/* ---- Questions ----------------------------------------------------------- */

static void finish(void *question)
{
    struct question *q = question;

    q->finish(q);
    task_free(&q->task);
}

static struct question *find_question(struct trackers *t, uint64_t request)
{
    struct question *q = tasks_next(t->core, &question_task, NULL);

    while (q != NULL && q->task.command->request != request) {
        q = tasks_next(t->core, &question_task, &q->task);
    }
    return q;
}

static void on_figures(void *arg, int code, const char *text, json_t *result)
{
    struct tracker_question *a = arg;
    struct trackers *t = a->trackers;
    struct question *q;

    (void)text;
    if (code == 0) {
        keep(t, a->address, result);
    }
    if (a->request == 0) {
        t->pending--;
        if (t->pending == 0) {
            post(t);
        }
    } else {
        q = find_question(t, a->request); /* or it had no more time */
        if (q != NULL && --q->pending == 0) {
            finish(q);
        }
    }
    free(a->address);
    free(a);
}

static bool is_settled(const struct question *q)
{
    const struct session *s = q->task.core->session;
    size_t i;

    for (i = 0; s != NULL && i < session_count(s); i++) {
        if ((!q->has_contact || session_find(s, &q->contact) == i) &&
            !uplinks_is_clear(session_uplink(s, i))) {
            return false;
        }
    }
    return true;
}

static void finish_list(struct question *q)
{
    struct core *c = q->task.core;
    struct rows rows;
    struct err e;

    if (c->session != NULL && session_trouble(c->session, &e) == P2P_EUSAGE) {
        core_reply(c, q->task.command->request, e.code, e.text);
        return;
    }
    fill_rows(q->task.core->trackers, &rows);
    core_reply_rows(q->task.core, q->task.command->request, &rows);
}

/* Go on with it when it is clear who answers; true when that ended it. */
static bool advance(struct question *q)
{
    if (q->is_settled || !is_settled(q)) {
        return false;
    }
    q->is_settled = true;
    if (q->finish == finish_list) {
        q->pending =
            ask_figures(q->task.core->trackers, q->task.command->request);
    }
    if (q->pending > 0) {
        return false;
    }
    finish(q);
    return true;
}

/* `contact` NULL: about all. */
static void ask(struct core *c, const struct command *command,
                const struct contact *contact, void (*end)(struct question *q))
{
    struct question *q = task_new(c, command, &question_task);

    q->finish = end;
    if (contact != NULL) {
        q->has_contact = true;
        q->contact = *contact;
    }
    if (!advance(q)) { /* the answer comes by then in any case */
        task_sleep(&q->task, TRACKERCMD_SETTLE_MS, finish);
    }
}

/* ---- Commands ------------------------------------------------------------ */

void trackercmd_list(struct core *c, const struct command *command)
{
    ask(c, command, NULL, finish_list);
}

static bool read_contact(struct core *c, const struct command *command,
                         struct contact *out)
{
    struct err e = {0};
    int rv = command->text == NULL
                 ? err_set(&e, P2P_EUSAGE, "%s", _("name a tracker"))
                 : contact_parse_tracker(command->text, out, &e);

    if (rv < 0) {
        core_reply(c, command->request, rv, e.text);
    }
    return rv == 0;
}

/* The same, of one that must be in the list. */
static bool read_listed(struct core *c, const struct command *command,
                        struct contact *out)
{
    char *text;

    if (!read_contact(c, command, out)) {
        return false;
    }
    if (c->session != NULL &&
        session_find(c->session, out) < session_count(c->session)) {
        return true;
    }
    text = mem_printf(_("%s is not in the list; 'trackers' shows it"),
                      command->text);
    core_reply(c, command->request, P2P_ENOENT, text);
    free(text);
    return false;
}

/* The session has changed already. */
static int explain_unstored(int rv, struct err *e)
{
    struct err cause = *e;

    return rv < 0 ? err_set(e, rv,
                            _("The change lasts only until p2ptui ends: %s"),
                            cause.text)
                  : rv;
}

static int remember_added(struct core *c, const struct contact *contact,
                          struct err *e)
{
    struct contact list[CONTACT_LIST_MAX];
    size_t count = (size_t)profile_added_trackers(c->profile, list);

    for (size_t i = 0; i < count; i++) {
        if (contact_same_place(&list[i], contact)) {
            list[i] = *contact;
            return profile_save_added_trackers(c->profile, list, count, e);
        }
    }
    if (count == CONTACT_LIST_MAX) {
        return err_set(e, P2P_ETOOBIG,
                       _("more than %d trackers; forget one first"),
                       CONTACT_LIST_MAX);
    }
    list[count++] = *contact;
    return profile_save_added_trackers(c->profile, list, count, e);
}

int trackercmd_keep_primary(struct core *c, struct err *e)
{
    const struct session *s = c->session;
    struct contact at = *uplink_contact(session_uplink(s, session_primary(s)));

    at.has_pin = hex_decode(session_pin(s), at.pin, sizeof at.pin) == 0;
    session_dht_keep(c->session, session_pin(s));
    return remember_added(c, &at, e);
}

static void on_line_reached(void *arg, int code, const char *text)
{
    struct task *r = arg;
    struct err e = {0};

    if (code == 0) {
        code = trackercmd_keep_primary(r->core, &e);
        text = code < 0 ? e.text : NULL;
    }
    task_end(r, code, text);
}

static void add_line(struct core *c, const struct command *command)
{
    struct invitation line;

    if (invitation_find(command->text, &line, NULL) < 0) {
        core_reply(c, command->request, P2P_EINVAL,
                   _("This tracker address is incomplete or mistyped. Copy it "
                     "again."));
    } else {
        struct task *t = task_new(c, command, &task_stateless);

        task_commit(t, _("the command may still be carried out"));
        trackercmd_reach(c, &line, on_line_reached, t);
    }
}

void trackercmd_add(struct core *c, const struct command *command)
{
    struct contact contact;
    struct err e = {0};
    int rv = 0;

    if (command->text != NULL && contact_is_line(command->text)) {
        add_line(c, command);
        return;
    }
    if (!read_contact(c, command, &contact)) {
        return;
    }
    if (c->session == NULL) {
        c->on_first_tracker(c, &contact);
    } else {
        rv = session_add(c->session, &contact, &e);
    }
    if (rv == 0) {
        rv = explain_unstored(remember_added(c, &contact, &e), &e);
    }
    core_reply(c, command->request, rv, rv < 0 ? e.text : NULL);
}

static bool is_named(const struct trackers *t, const struct contact *c)
{
    size_t i;

    for (i = 0; i < t->named_count; i++) {
        if (contact_same_place(&t->named[i], c)) {
            return true;
        }
    }
    return false;
}

bool trackercmd_is_primary_named(const struct core *c)
{
    const struct uplink *u =
        session_uplink(c->session, session_primary(c->session));

    return is_named(c->trackers, uplink_contact(u));
}

void trackercmd_forget(struct core *c, const struct command *command)
{
    struct contact contact = {.port = 0};
    struct err e = {0};
    int rv;

    if (!read_listed(c, command, &contact)) {
        return;
    }
    rv = session_remove(c->session, session_find(c->session, &contact), &e);
    if (rv == 0) {
        rv = explain_unstored(profile_forget_tracker(c->profile, &contact, &e),
                              &e);
    }
    if (rv == 0 && is_named(c->trackers, &contact)) {
        core_notice(c, NOTICE_WARNING, NULL, command->text,
                    _("%s is named in an option or the configuration: it is "
                      "back at the next start"),
                    command->text);
    }
    core_reply(c, command->request, rv, rv < 0 ? e.text : NULL);
    post(c->trackers);
}

static void finish_use(struct question *q)
{
    struct core *c = q->task.core;
    size_t n = session_find(c->session, &q->contact);
    const struct uplink *u;
    struct err e = {0};
    int rv = 0;

    if (n == session_count(c->session)) {
        core_reply(c, q->task.command->request, P2P_ENOENT,
                   _("the tracker was removed from the list meanwhile"));
        return;
    }
    u = session_uplink(c->session, n);
    if (uplink_problem_code(u) == P2P_ENOTSUP) {
        rv = err_set(&e, P2P_ENOTSUP, "%s", uplink_problem(u));
    } else if (!uplink_is_ready(u)) {
        rv = err_set(&e, P2P_ENOTRACKER, _("%s cannot be reached: %s"),
                     uplink_address(u),
                     uplink_problem(u) != NULL ? uplink_problem(u)
                                               : _("no answer"));
    } else {
        session_use(c->session, n);
        formertracker_accept(c, uplink_pin(u));
        rv = explain_unstored(session_save_trackers(c->session, &e), &e);
        if (profile_user(c->profile) != NULL && !uplink_is_logged_in(u)) {
            core_notice(c, NOTICE_WARNING, NULL, uplink_address(u),
                        _("You are not logged in at %s: use 'login USER'. "
                          "Until then, this choice lasts only while p2ptui "
                          "runs ('p2ptui --background')."),
                        uplink_address(u));
        }
    }
    core_reply(c, q->task.command->request, rv, rv < 0 ? e.text : NULL);
}

void trackercmd_use(struct core *c, const struct command *command)
{
    struct contact contact;

    if (command->text != NULL && contact_is_line(command->text)) {
        add_line(c, command); /* which also makes it the primary */
    } else if (read_listed(c, command, &contact)) {
        ask(c, command, &contact, finish_use);
    }
}

void trackercmd_retry(struct core *c, const struct command *command)
{
    if (!core_refuse_without_tracker(c, command->request)) {
        session_renew(c->session); /* who has refused is asked again */
        session_retry(c->session);
        session_dht_hurry(c->session, true);
        core_reply(c, command->request, 0, NULL);
    }
}

static void finish_cert(struct question *q)
{
    struct core *c = q->task.core;
    size_t n = q->has_contact ? session_find(c->session, &q->contact)
                              : session_primary(c->session);
    char date[UNITS_TEXT], pin[8 + 2 * CONTACT_PIN_SIZE];
    const struct uplink *u;
    struct rows rows;

    if (n == session_count(c->session)) {
        core_reply(c, q->task.command->request, P2P_ENOENT,
                   _("the tracker was removed from the list meanwhile"));
        return;
    }
    u = session_uplink(c->session, n);
    if (uplink_pin(u) == NULL) {
        core_reply(c, q->task.command->request, P2P_ENOTRACKER,
                   uplink_problem(u) != NULL ? uplink_problem(u)
                                             : _("no answer"));
        return;
    }
    snprintf(pin, sizeof pin, "sha256:%s", uplink_pin(u));
    rows_init(&rows, ROWS_FIELDS);
    core_add_field(&rows, "tracker", _("Tracker"), uplink_address(u));
    core_add_field(&rows, "tracker_pin", _("Tracker's pin"), pin);
    core_add_field(&rows, "valid_until", _("Valid until"),
                   units_date(uplink_cert_until(u), date));
    if (uplink_problem(u) != NULL) {
        core_add_field(&rows, "problem", _("Problem"), uplink_problem(u));
    }
    core_reply_rows(c, q->task.command->request, &rows);
}

void trackercmd_cert(struct core *c, const struct command *command)
{
    struct contact contact;

    if (command->text == NULL) {
        if (!core_refuse_without_tracker(c, command->request)) {
            ask(c, command,
                uplink_contact(
                    session_uplink(c->session, session_primary(c->session))),
                finish_cert);
        }
    } else if (read_listed(c, command, &contact)) {
        ask(c, command, &contact, finish_cert);
    }
}

/* ---- The tracker of a line ----------------------------------------------- */

/* Its place in the list, under whatever address; else session_count(). */
static size_t find_reached(const struct approach *r)
{
    const struct session *s = r->core->session;

    for (size_t i = 0; i < session_count(s); i++) {
        size_t n = (session_primary(s) + i) % session_count(s);
        const struct uplink *u = session_uplink(s, n);

        if (uplink_is_ready(u) &&
            strncmp(uplink_pin(u), r->half, strlen(r->half)) == 0 &&
            (r->half[0] != '\0' || n == session_find(s, r->places))) {
            return n;
        }
    }
    return session_count(s);
}

static bool has_name(const struct approach *r)
{
    return r->name.host[0] != '\0';
}

/* P2P_EAGAIN while an address may still answer. */
static int approach_outcome(const struct approach *r)
{
    const struct session *s = r->core->session;
    int code = P2P_ENOTRACKER;

    if (find_reached(r) < session_count(s)) {
        return 0;
    }
    for (int i = 0; i < r->count; i++) {
        size_t n = session_find(s, &r->places[i]);
        const struct uplink *u =
            n < session_count(s) ? session_uplink(s, n) : NULL;

        if (u != NULL && !uplinks_is_clear(u)) {
            return P2P_EAGAIN;
        }
        /* Another tracker of ours may have the same address in its home. */
        if (u != NULL && ((uplink_is_ready(u) && !has_name(r)) ||
                          uplink_problem_code(u) == P2P_EPIN)) {
            code = P2P_EPIN;
        }
    }
    return code;
}

static void approach_end(struct approach *r, int code, const char *text)
{
    LIST_REMOVE(r, link);
    timer_free(r->end);
    r->cb(r->arg, code, text);
    free(r);
}

/* No router stands between two computers of one subnet. */
static void suspect_firewall(const struct approach *r, struct err *e)
{
    char address[CONTACT_HOST_MAX + 10];
    const struct err before = *e;

    for (int i = 0; i < r->count; i++) {
        contact_format(&r->places[i], address, sizeof address);
        if (ipscope_text(r->places[i].host) != IPSCOPE_SELF &&
            interfaces_are_in_lan(address)) {
            err_set(e, before.code,
                    _("%s If you are in that network, a firewall there may "
                      "block TCP port %u."),
                    before.text, (unsigned)r->places[i].port);
            return;
        }
    }
}

static void on_approach_end(void *arg)
{
    struct approach *r = arg;
    struct session *s = r->core->session;
    int code = approach_outcome(r);
    struct err e = {0};

    if (code == 0) {
        if (r->pin != NULL) {
            memcpy(r->pin, uplink_pin(session_uplink(s, find_reached(r))),
                   SESSION_PIN_SIZE);
        }
        if (r->pin == NULL || profile_user(r->core->profile) == NULL) {
            session_use(s, find_reached(r));
        }
    }
    for (int i = 0; i < r->count; i++) {
        size_t n = session_find(s, &r->places[i]);

        if (r->is_new[i] && n < session_count(s) && n != find_reached(r)) {
            session_remove(s, n, NULL); /* the last one stays */
        }
    }
    if (code == P2P_EPIN) {
        err_set(&e, code,
                _("The tracker at %s is not the one that your invitation "
                  "names. Nothing was sent. Tell the friend who sent it."),
                r->places[0].host);
    } else if (code != 0 && has_name(r) &&
               session_dht_failure(s, r->half) != NULL) {
        err_set(&e, P2P_ENOTRACKER, _("The tracker does not answer. %s."),
                session_dht_failure(s, r->half));
    } else if (code != 0) {
        err_set(&e, P2P_ENOTRACKER, _("%s does not answer.%s"),
                r->places[0].host, r->cause != NULL ? r->cause : "");
    }
    if (e.code == P2P_ENOTRACKER) {
        suspect_firewall(r, &e);
    }
    approach_end(r, e.code, code != 0 ? e.text : NULL);
}

static void add_place(struct approach *r, int i, const uint8_t *half)
{
    struct session *s = r->core->session;
    size_t n;

    r->is_new[i] |= find_reached(r) == session_count(s) &&
                    session_add(s, &r->places[i], NULL) == 0;
    n = session_find(s, &r->places[i]);
    if (n < session_count(s) && half != NULL) {
        session_expect(s, n, half);
    }
}

/* A name of the DHT needs a place in the list only if no address gets one. */
static void call_name(struct approach *r, const uint8_t *half)
{
    struct session *s = r->core->session;

    if (!session_dht_expect(s, r->half, r->name.host) &&
        r->count < INVITATION_HOSTS) {
        r->places[r->count] = r->name;
        add_place(r, r->count++, half);
        session_dht_expect(s, r->half, r->name.host);
    }
}

static void approach_start(const struct approach *plan, const uint8_t *half)
{
    struct approach *r = mem_dup(plan, sizeof *r);
    struct core *c = r->core;
    int64_t limit = TRACKERCMD_REACH_MS;

    if (half != NULL) {
        hex_encode(half, INVITATION_HALF, r->half);
    }
    if (c->session == NULL) {
        c->on_first_tracker(c, r->places);
        r->is_new[0] = true;
    }
    for (int i = 0; i < r->count; i++) {
        add_place(r, i, half);
    }
    if (has_name(r)) {
        call_name(r, half);
        limit += TUNNEL_CALL_MAX_MS;
    }
    r->end = timer_new(c->loop, on_approach_end, r);
    timer_start(r->end, approach_outcome(r) == P2P_EAGAIN ? limit : 0);
    LIST_INSERT_HEAD(&c->trackers->approaches, r, link);
}

static void tell_step(struct approach *r)
{
    const char *step =
        has_name(r) ? session_dht_step(r->core->session, r->half) : NULL;
    struct event *e;

    if (step == NULL || step == r->step || r->request == 0) {
        return;
    }
    r->step = step;
    e = event_notice(NOTICE_INFO);
    e->request = r->request;
    e->text = mem_strdup(step);
    rows_init(&e->rows, ROWS_FIELDS);
    core_add_field(&e->rows, "step", "", "dht");
    core_post(r->core, e);
}

/* What an invited friend is told besides; NULL when this computer is offline.
 */
static const char *cause_of_silence(const struct invitation *line)
{
    bool has_route = false;

    if (invitation_reach(line) == IPSCOPE_SELF) {
        return _(" This invitation works only on the computer of the friend "
                 "who sent it, while its tracker runs.");
    }
    for (int i = 0; i < line->tracker_count; i++) {
        char address[CONTACT_HOST_MAX + 10];

        contact_format(&line->trackers[i], address, sizeof address);
        has_route |= interfaces_lead_to(address) ||
                     ipscope_text(line->trackers[i].host) == IPSCOPE_NONE;
    }
    if (invitation_reach(line) != IPSCOPE_FAR) {
        return _(
            " That is a private address: this invitation works only in the "
            "home network or VPN of the friend who sent it, while the "
            "tracker there is on. If you are elsewhere, the cause is at "
            "your friend's: ask for an invitation that works from outside, "
            "or start the group yourself.");
    }
    return has_route
               ? _(" If your internet connection works, the cause is at the "
                   "other end: the tracker is offline, its router does not let "
                   "you in, or its address has changed. Ask the friend who "
                   "invited you to switch that computer on.")
               : NULL;
}

void trackercmd_visit(struct core *c, const struct invitation *line,
                      uint64_t request, char *pin, trackercmd_reach_cb cb,
                      void *arg)
{
    struct approach r = {.core = c, .request = request, .cb = cb, .arg = arg};

    r.pin = pin;
    r.cause = line->is_tracker ? NULL : cause_of_silence(line);
    for (int i = 0; i < line->tracker_count; i++) {
        if (dial_is_dht_name(line->trackers[i].host)) {
            r.name = line->trackers[i];
        } else {
            r.places[r.count++] = line->trackers[i];
        }
    }
    if (r.count == 0) {
        r.places[r.count++] = r.name;
    }
    approach_start(&r, line->pin);
}

void trackercmd_visit_address(struct core *c, const struct contact *at,
                              char *pin, trackercmd_reach_cb cb, void *arg)
{
    struct approach r = {
        .core = c, .places = {*at}, .count = 1, .cb = cb, .arg = arg};

    r.pin = pin;
    approach_start(&r, at->has_pin ? at->pin : NULL);
}

void trackercmd_reach(struct core *c, const struct invitation *line,
                      trackercmd_reach_cb cb, void *arg)
{
    trackercmd_visit(c, line, 0, NULL, cb, arg);
}

/* ---- Watching ------------------------------------------------------------ */

static bool is_one_silent(const struct session *s)
{
    for (size_t i = 0; s != NULL && i < session_count(s); i++) {
        if (uplink_vigil(session_uplink(s, i))->is_silent) {
            return true;
        }
    }
    return false;
}

static void look(struct trackers *t)
{
    if (is_one_silent(t->core->session)) { /* the others do not wait for it */
        post(t);
        t->pending += ask_figures(t, 0);
    } else if (t->pending == 0) {
        t->pending = ask_figures(t, 0);
    }
    if (t->pending == 0) {
        post(t); /* nobody will answer */
    }
    timer_start(t->again, TRACKERCMD_WATCH_MS);
}

static void on_again(void *arg)
{
    look(arg);
}

void trackercmd_set_watching(struct core_front *f, bool is_watching)
{
    const struct core *c = f->core;
    struct trackers *t = c->trackers;

    f->watches_trackers = is_watching;
    t->is_watched = false;
    for (size_t i = 0; i < COMMAND_FRONTS_MAX; i++) {
        t->is_watched |= c->fronts[i].watches_trackers;
    }
    if (t->is_watched) {
        post(t);
        look(t);
    } else {
        timer_stop(t->again);
    }
}

void trackercmd_watch(struct core *c, const struct command *command)
{
    trackercmd_set_watching(core_meet_front(c, command->request),
                            command->number != 0);
    core_reply(c, command->request, 0, NULL);
}

/* ---- Life ---------------------------------------------------------------- */

struct trackers *trackercmd_new(struct core *c, const struct contact *named,
                                size_t count)
{
    struct trackers *t = mem_calloc(1, sizeof *t);

    t->core = c;
    if (count > 0) {
        memcpy(t->named, named, count * sizeof *named);
    }
    t->named_count = count;
    t->known = map_new();
    t->again = timer_new(c->loop, on_again, t);
    return t;
}

void trackercmd_update(struct trackers *t)
{
    struct question *q, *next;
    struct approach *r;

    LIST_FOREACH(r, &t->approaches, link)
    {
        tell_step(r);
        if (approach_outcome(r) != P2P_EAGAIN) {
            timer_start(r->end, 0); /* the list is not changed from here */
        }
    }
    for (q = tasks_next(t->core, &question_task, NULL); q != NULL; q = next) {
        next = tasks_next(t->core, &question_task, &q->task);
        if (advance(q)) {
            next = tasks_next(t->core, &question_task,
                              NULL); /* others may have ended too */
        }
    }
    post(t);
}

void trackercmd_stop(struct trackers *t)
{

    timer_stop(t->again);
    t->is_watched = false;
    while (!LIST_EMPTY(&t->approaches)) {
        approach_end(LIST_FIRST(&t->approaches), P2P_ECANCELED,
                     _(err_text(P2P_ECANCELED)));
    }
}

void trackercmd_free(struct trackers *t)
{
    if (t == NULL) {
        return;
    }
    trackercmd_stop(t);
    timer_free(t->again);
    map_free(t->known, known_free);
    free(t);
}
