/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/uplink.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "crypto/cert.h"
#include "crypto/tlsctx.h"
#include "engine/core/session/trackertext.h"
#include "engine/core/session/uplink_internal.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "net/conn.h"
#include "net/dial.h"
#include "net/interfaces.h"
#include "net/loop.h"
#include "net/timeout.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/log.h"
#include "util/mem.h"
#include "util/package.h"
#include "util/state.h"
#include "util/text.h"
#include "wire/jsonrpc.h"
#include "wire/protocol.h"

#define TO(s) STATE_BIT(UPLINK_##s)
static const struct state_rule uplink_rules[] = {
    [UPLINK_IDLE] = {"idle", TO(DIALING) | TO(ENDED)},
    [UPLINK_DIALING] = {"dialing", TO(HANDSHAKE) | TO(WAITING) | TO(ENDED)},
    [UPLINK_HANDSHAKE] = {"handshake", TO(GREETING) | TO(WAITING) | TO(ENDED)},
    [UPLINK_GREETING] = {"greeting", TO(READY) | TO(WAITING) | TO(ENDED)},
    [UPLINK_READY] = {"ready", TO(WAITING) | TO(ENDED)},
    [UPLINK_WAITING] = {"waiting", TO(DIALING) | TO(ENDED)},
    [UPLINK_ENDED] = {"ended", 0},
};
#undef TO

static void lose(struct uplink *u, int code, const char *why);

static bool is_in(const struct uplink *u, enum uplink_state state)
{
    return u->state.now == (int)state;
}

/* ---- Calls ------------------------------------------------------------- */

/* A manifest of many MB takes its time on a slow line: as long as bytes leave,
 * nobody has been silent. */
static bool is_sending(struct uplink *u)
{
    uint64_t out = u->conn != NULL ? conn_bytes_out(u->conn) : 0;
    bool moved = out != u->sent_out;

    u->sent_out = out;
    return moved && u->conn != NULL && conn_queued(u->conn) > 0;
}

static void extend_deadlines(struct uplink *u)
{
    int64_t least = loop_now_ms(u->loop) + u->call_ms;
    struct uplink_call *c;

    TAILQ_FOREACH(c, &u->calls, link)
    {
        c->deadline_ms = c->deadline_ms > least ? c->deadline_ms : least;
    }
    uplink_arm_deadline(u);
}

static void on_deadline(void *arg)
{
    struct uplink *u = arg;
    int64_t now = loop_now_ms(u->loop);
    struct uplink_call *c, *next;
    char text[ERR_TEXT_MAX];

    for (c = TAILQ_FIRST(&u->calls); c != NULL; c = next) {
        next = TAILQ_NEXT(c, link);
        if (c->deadline_ms > now) {
            continue;
        }
        if (uplink_is_ready(u)) {
            snprintf(text, sizeof text, _("%s did not answer in time"),
                     u->address);
            uplink_finish_call(u, c, P2P_ETIMEDOUT, text, NULL);
        } else if (c->bound) {
            uplink_finish_call(u, c, P2P_ECLOSED, err_text(P2P_ECLOSED), NULL);
        } else if (u->problem_code == P2P_ENOTSUP) {
            uplink_finish_call(u, c, P2P_ENOTSUP, u->problem, NULL);
        } else {
            snprintf(text, sizeof text, _("no tracker can be reached: %s"),
                     u->problem != NULL ? u->problem : _("no answer"));
            uplink_finish_call(
                u, c, P2P_ENOTRACKER,
                uplink_absence(u) != NULL ? uplink_absence(u) : text, NULL);
        }
        next = TAILQ_FIRST(&u->calls); /* callbacks may have changed it */
    }
    uplink_arm_deadline(u);
}

static void send_line(struct uplink *u, char *line, size_t length)
{
    conn_write(u->conn, line, length);
    mem_wipe(line, length); /* login secrets pass through here */
    free(line);
    u->asked_ms = loop_now_ms(u->loop);
    uplink_watch_silence(u);
}

static void keep_watch(struct uplink *u)
{
    if (u->vigil.is_member && !timer_is_running(u->watch)) {
        timer_start(u->watch, VIGIL_TICK_MS);
    }
}

static void send_call(struct uplink *u, struct uplink_call *c)
{
    size_t length;
    char *line = jsonrpc_write_request(c->id, c->method, json_incref(c->params),
                                       &length);

    log_trace("uplink", "-> %s", c->method);
    c->length = length;
    c->sent = true;
    c->is_repeated = c->was_sent;
    c->was_sent = true;
    send_line(u, line, length);
    keep_watch(u);
}

static struct uplink_call *add_call(struct uplink *u, const char *method,
                                    json_t *params, uplink_answer_cb cb,
                                    void *arg)
{
    struct uplink_call *c = mem_calloc(1, sizeof *c);

    c->id = ++u->next_id;
    c->method = mem_strdup(method);
    c->params = params != NULL ? params : json_object();
    c->cb = cb;
    c->arg = arg;
    c->deadline_ms = loop_now_ms(u->loop) + u->call_ms;
    TAILQ_INSERT_TAIL(&u->calls, c, link);
    uplink_arm_deadline(u);
    return c;
}

void uplink_call(struct uplink *u, const char *method, json_t *params,
                 uplink_answer_cb cb, void *arg)
{
    struct uplink_call *c = add_call(u, method, params, cb, arg);

    if (is_in(u, UPLINK_READY)) {
        send_call(u, c);
    }
}

void uplink_call_tied(struct uplink *u, const char *pin, const char *method,
                      json_t *params, uplink_answer_cb cb, void *arg)
{
    uplink_call(u, method, params, cb, arg);
    TAILQ_LAST(&u->calls, call_list)->tied = mem_strdup(pin);
}

void uplink_call_now(struct uplink *u, const char *method, json_t *params,
                     uplink_answer_cb cb, void *arg)
{
    struct uplink_call *c = add_call(u, method, params, cb, arg);

    c->bound = true;
    if (is_in(u, UPLINK_READY)) {
        send_call(u, c);
    } else {
        c->deadline_ms = loop_now_ms(u->loop);
        uplink_arm_deadline(u);
    }
}

void uplink_hand_over(struct uplink *from, struct uplink *to, bool with_sent)
{
    bool is_same = strcmp(from->known, to->known) == 0;
    struct uplink_call *c, *next;

    for (c = TAILQ_FIRST(&from->calls); c != NULL; c = next) {
        next = TAILQ_NEXT(c, link);
        if (c->internal || c->bound || (c->sent && !with_sent)) {
            continue;
        }
        if (c->tied != NULL ? strcmp(c->tied, to->known) != 0
                            : !is_same && c->was_sent && from->logged_in) {
            continue; /* another tracker would not know if it is done already */
        }
        TAILQ_REMOVE(&from->calls, c, link);
        c->id = ++to->next_id;
        c->sent = false;
        TAILQ_INSERT_TAIL(&to->calls, c, link);
        if (is_in(to, UPLINK_READY)) {
            send_call(to, c);
        }
    }
    uplink_arm_deadline(from);
    uplink_arm_deadline(to);
}

/* ---- State ------------------------------------------------------------- */

static void set_problem(struct uplink *u, int code, const char *text)
{
    mem_set_string(&u->problem, text);
    u->problem_code = code;
}

static void tell_state(struct uplink *u)
{
    u->is_renewing = false;
    u->ops->on_state(u->arg, u);
}

static void become_ready(struct uplink *u)
{
    struct uplink_call *c;

    state_move(&u->state, UPLINK_READY);
    u->is_vain = false;
    u->ready_ms = loop_now_ms(u->loop);
    set_problem(u, 0, NULL);
    uplink_dht_ready(u);
    keep_watch(u);
    tell_state(u);
    TAILQ_FOREACH(c, &u->calls, link)
    {
        if (!c->sent && !c->internal && is_in(u, UPLINK_READY)) {
            send_call(u, c);
        }
    }
}

/* ---- Greeting ---------------------------------------------------------- */

static void greet(struct uplink *u);

static void end_greeting(struct uplink *u)
{
    struct greeting outcome = u->greeting; /* who hears it may renew */

    u->logged_in = outcome.is_logged_in;
    if (u->logged_in) {
        uplink_remember_pin(u);
    }
    if (outcome.news != GREETING_AS_USUAL) {
        u->ops->on_account(u->arg, u, &outcome);
    }
    if (is_in(u, UPLINK_GREETING)) {
        become_ready(u);
    }
}

static int read_hello(struct uplink *u, json_t *result, struct err *e)
{
    const char *owner = json_string_value(json_object_get(result, "owner"));
    const char *version = NULL;
    int64_t time = 0;

    jsonrpc_get_text(result, "version", false, 64, &version, NULL);
    jsonrpc_get_integer(result, "time", false, 1, INT32_MAX * INT64_C(4), &time,
                        NULL);
    u->clock_ahead = time > 0 ? time - clock_wall() : 0;
    vigil_hear(&u->vigil, result);
    mem_set_string(&u->version, version);
    snprintf(u->owner, sizeof u->owner, "%s",
             owner != NULL && text_is_name(owner) ? owner : "");
    u->delay_ms = (int32_t)(loop_now_ms(u->loop) - u->asked_ms);
    if (json_integer_value(json_object_get(result, "protocol")) <= 0) {
        return err_set(e, P2P_EPROTO, "%s",
                       _("it does not speak the protocol of p2p-tracker"));
    }
    if (protocol_is_too_old(result)) {
        return uplink_explain_mismatch(u, false, e);
    }
    return protocol_is_too_new(result) ? uplink_explain_mismatch(u, true, e)
                                       : 0;
}

static void on_greeting(void *arg, int code, const char *text, json_t *result)
{
    struct uplink *u = arg;
    struct err e;

    if (u->greeting.step == GREETING_HELLO && code == 0 &&
        read_hello(u, result, &e) < 0) {
        code = e.code;
        text = e.text;
    }
    greeting_hear(&u->greeting, u->profile, u->key == NULL ? u->known : NULL,
                  code, text, result);
    if (u->greeting.step == GREETING_DONE) {
        end_greeting(u);
    } else if (u->greeting.step == GREETING_FAILED) {
        char translated[ERR_TEXT_MAX];

        lose(u, code, trackertext(text, translated, sizeof translated));
    } else {
        greet(u);
    }
}

static void greet(struct uplink *u)
{
    json_t *params;
    const char *method = greeting_say(&u->greeting, u->profile, u->known,
                                      conn_address(u->conn), &params);
    struct uplink_call *c = add_call(u, method, params, on_greeting, u);

    c->internal = true;
    send_call(u, c);
}

/* ---- One connection ---------------------------------------------------- */

static int check_pin(struct uplink *u, struct err *e)
{
    struct cert *cert = conn_peer_cert(u->conn);
    bool is_first = u->known[0] == '\0';
    uint8_t pin[CONTACT_PIN_SIZE];

    if (cert == NULL) {
        return err_set(e, P2P_ETLS, _("%s showed no certificate"), u->address);
    }
    cert_pin(cert, pin);
    u->cert_until = cert_not_after(cert);
    cert_free(cert);
    hex_encode(pin, sizeof pin, u->pin);
    if (!uplink_is_acceptable(u, u->pin)) {
        return err_set(e, P2P_EPIN,
                       _("The tracker at %s is not the one you know. It "
                         "learned nothing about you. Unless this network has a "
                         "login page, ask its operator for its new address: "
                         "'tracker add TRACKER' accepts the new certificate."),
                       u->address);
    }
    if (!is_first && strcmp(u->known, u->pin) != 0) {
        uplink_fail_calls(u, P2P_EPIN,
                          err_text(P2P_EPIN)); /* they meant the one before */
    }
    memcpy(u->known, u->pin, sizeof u->known);
    if (uplink_fits_line(u, u->pin)) { /* looking at a line stores nothing */
        u->tracker.has_pin = true;
        memcpy(u->tracker.pin, pin, sizeof pin);
        return 0;
    }
    uplink_remember_pin(u);
    if (is_first) {
        u->ops->on_new_pin(u->arg, u);
    }
    return 0;
}

static void on_conn_open(void *arg)
{
    struct uplink *u = arg;
    struct err e = {0};

    u->is_vain = u->silence.is_unheard = u->silence.is_hung = false;
    uplink_end_probe(u);
    if (check_pin(u, &e) < 0) {
        lose(u, e.code, e.text);
        return;
    }
    state_move(&u->state, UPLINK_GREETING);
    u->heard_ms = loop_now_ms(u->loop);
    u->sent_out = 0;
    memset(&u->greeting, 0, sizeof u->greeting);
    u->ops->on_open(u->arg, u);
    greet(u);
}

static struct uplink_call *find_call(struct uplink *u, json_t *id)
{
    struct uplink_call *c;

    if (!json_is_integer(id)) {
        return NULL;
    }
    TAILQ_FOREACH(c, &u->calls, link)
    {
        if (c->sent && c->id == json_integer_value(id)) {
            return c;
        }
    }
    return NULL;
}

/* Who was turned away at the door is not to be told to log in. */
static const char *reason_for(const struct uplink *u, int code,
                              const char *said)
{
    return code == P2P_ENOTLOGIN && uplink_refusal(u) != NULL
               ? uplink_refusal(u)
               : said;
}

/* Before the answer is taken, so that its call can go to another member. */
static void notice_minority(struct uplink *u, const struct jsonrpc_message *m)
{
    if (u->vigil.is_member && !u->vigil.is_read_only && uplink_is_ready(u) &&
        (text_equal(m->method, "server.stale") ||
         text_equal(m->error_word, err_word(P2P_ENOMAJORITY)) ||
         text_equal(m->error_word, err_word(P2P_ETIMEDOUT)))) {
        u->vigil.is_read_only = true;
        keep_watch(u);
        tell_state(u);
    }
    if (text_equal(m->method, "server.stale") &&
        vigil_hear_age(&u->vigil, m->params, clock_wall())) {
        tell_state(u);
    }
}

static void take_refusal(struct uplink *u, struct uplink_call *c,
                         const struct jsonrpc_message *m)
{
    int code =
        m->error_word != NULL ? err_from_word(m->error_word) : P2P_EPROTO;
    struct err e;

    log_trace("uplink", "the tracker refuses %s: %s", c->method,
              err_word(code));
    if (protocol_is_mismatch(m->error_message) &&
        (code == P2P_ENOTSUP || package_compare_version(u->version) != 0)) {
        uplink_explain_mismatch(u, package_compare_version(u->version) > 0, &e);
        uplink_finish_call(u, c, e.code, e.text, NULL);
    } else if (code == P2P_ENOMAJORITY &&
               c->is_repeated) { /* it speaks for one try */
        uplink_finish_call(
            u, c, P2P_ETIMEDOUT,
            _("no majority has confirmed the change; it may still be made"),
            NULL);
    } else {
        uplink_finish_call(u, c, code, reason_for(u, code, m->error_message),
                           NULL);
    }
}

static void handle_message(struct uplink *u, struct jsonrpc_message *m)
{
    struct uplink_call *c = find_call(u, m->id);

    switch (m->kind) {
    case JSONRPC_NOTIFICATION:
        log_trace("uplink", "<- %s", m->method);
        json_object_set_new(m->params, "said_by",
                            json_string(uplink_far_end(u)));
        u->ops->on_push(u->arg, u, m->method, m->params);
        break;
    case JSONRPC_RESULT:
        if (c != NULL) {
            uplink_finish_call(u, c, 0, NULL, m->result);
        }
        break;
    case JSONRPC_ERROR:
        if (c != NULL) {
            take_refusal(u, c, m);
        }
        break;
    case JSONRPC_REQUEST:
        log_trace("uplink", "the tracker called %s", m->method);
        break;
    }
}

/* Answer all complete lines. A callback may close this connection, and then
 * another one may exist already, so the connection is compared each time. */
static void take_lines(struct uplink *u)
{
    struct conn *conn = u->conn;
    struct jsonrpc_message m;
    struct err e = {0};
    char *line;
    size_t length, used;
    int rv;

    while (u->conn == conn) {
        rv = jsonrpc_take_long_line(&u->in, JSONRPC_ANSWER_MAX, &u->searched,
                                    &line, &length, &used);
        if (rv == 0) {
            break;
        }
        if (rv > 0) {
            rv = jsonrpc_parse(line, length, &m, &e);
        }
        if (rv < 0) {
            lose(u, P2P_EPROTO, _("the tracker sent an invalid message"));
            return;
        }
        mem_wipe(line, length); /* it may have held a sealed seed */
        buf_consume(&u->in, used);
        notice_minority(u, &m);
        handle_message(u, &m);
        jsonrpc_close(&m);
    }
    if (u->conn == conn) {
        uplink_arm_deadline(u);
        if (TAILQ_EMPTY(&u->calls)) {
            timer_stop(u->silence.tick); /* an idle client wakes up rarely */
        }
    }
}

static void on_conn_readable(void *arg)
{
    struct uplink *u = arg;
    struct conn *conn = u->conn;
    uint8_t *room;
    ssize_t got;

    do {
        room = buf_reserve(&u->in, CONN_RECORD);
        if (room == NULL) {
            lose(u, P2P_ETOOBIG, _("the tracker sent a line that is too long"));
            return;
        }
        got = conn_read(conn, room, CONN_RECORD);
        if (got > 0) {
            buf_commit(&u->in, (size_t)got);
            u->heard_ms = loop_now_ms(u->loop);
            uplink_end_probe(u);
            take_lines(u);
            if (vigil_wake(&u->vigil) && uplink_is_ready(u)) {
                keep_watch(u);
                tell_state(u);
            }
        }
    } while (got > 0 && u->conn == conn);
}

static void on_conn_close(void *arg, int code, const char *why)
{
    lose(arg, code != 0 ? code : P2P_ECLOSED, why);
}

static const struct conn_ops uplink_conn_ops = {
    .on_open = on_conn_open,
    .on_readable = on_conn_readable,
    .on_close = on_conn_close,
};

static void cancel_dials(struct uplink *u)
{
    dial_cancel(u->dial);
    dial_cancel(u->silence.redial);
    u->dial = u->silence.redial = NULL;
    uplink_end_probe(u);
    timer_stop(u->silence.tick);
}

static void take_socket(struct uplink *u, int fd)
{
    struct conn_setup setup = {
        .loop = u->loop,
        .fd = fd,
        .tls = u->tls,
        .sni = u->tracker.host,
        .ops = &uplink_conn_ops,
        .arg = u,
    };

    cancel_dials(u);
    u->is_vain = false;
    u->dht.is_used = carried_has(fd);
    u->silence.is_unheard = u->silence.is_hung;
    state_move(&u->state, UPLINK_HANDSHAKE);
    u->conn = conn_new(&setup);
    uplink_watch_silence(u);
}

static void on_dialed(void *arg, int fd, const char *why)
{
    struct uplink *u = arg;

    u->dial = NULL;
    if (fd >= 0) {
        take_socket(u, fd);
    } else if (u->silence.redial == NULL) {
        lose(u, P2P_ECONNECT, why);
    }
}

static void on_redialed(void *arg, int fd, const char *why)
{
    struct uplink *u = arg;

    u->silence.redial = NULL;
    if (fd >= 0) {
        take_socket(u, fd);
    } else if (u->dial == NULL) {
        lose(u, P2P_ECONNECT, why);
    }
}

/* The first dial goes on beside a later one: the line may only be slow. */
static void dial(struct uplink *u)
{
    bool is_first = u->dial == NULL;
    struct dial **slot = is_first ? &u->dial : &u->silence.redial;
    const char *host = u->tracker.host;

    if (!is_in(u, UPLINK_DIALING)) {
        state_move(&u->state, UPLINK_DIALING);
    }
    u->is_vain = false;
    dial_cancel(*slot);
    uplink_dht_look(u);
    if (dial_is_dht_name(host) && uplink_dht_name(u) != NULL) {
        host = uplink_dht_name(u); /* it may have a newer one */
    }
    *slot = dial_start(u->loop, host, u->tracker.port, u->from,
                       is_first ? on_dialed : on_redialed, u);
    uplink_watch_silence(u);
}

/* Drop what belongs to one connection; calls of users stay. */
static void drop_conn(struct uplink *u)
{
    struct uplink_call *c, *next;

    cancel_dials(u);
    if (u->conn != NULL) {
        uplink_dht_hang_up(u);
    }
    conn_free(u->conn);
    u->conn = NULL;
    buf_clear(&u->in);
    u->searched = 0;
    vigil_wake(&u->vigil);
    u->shown[0] = '\0';
    u->delay_ms = -1;
    for (c = TAILQ_FIRST(&u->calls); c != NULL; c = next) {
        next = TAILQ_NEXT(c, link);
        c->sent = false;
        if (c->internal) {
            TAILQ_REMOVE(&u->calls, c, link);
            uplink_free_call(c);
        }
    }
}

/* A stream of the DHT takes the place of a dial or handshake. */
static void take_stream(struct uplink *u, int fd)
{
    if (is_in(u, UPLINK_HANDSHAKE)) {
        drop_conn(u);
        state_move(&u->state, UPLINK_WAITING);
    }
    if (is_in(u, UPLINK_WAITING)) {
        timer_stop(u->retry);
        state_move(&u->state, UPLINK_DIALING);
    }
    take_socket(u, fd);
}

static void lose(struct uplink *u, int code, const char *why)
{
    bool was_ready = is_in(u, UPLINK_READY);

    why = why != NULL ? why : _(err_text(code));
    log_info("uplink", "tracker %s: %s", u->address, why);
    set_problem(u, code, why);
    u->dht.has_failed |= u->dht.is_used && u->conn != NULL && !was_ready;
    drop_conn(u);
    u->is_vain = !was_ready;
    state_move(&u->state, UPLINK_WAITING);
    timer_start(u->retry, uplink_next_delay(u, was_ready));
    uplink_end_bound_calls(u, u->problem);
    if (was_ready || !uplink_dht_is_awaited(u)) {
        tell_state(u);
    }
}

static void on_retry(void *arg)
{
    dial(arg);
}

void uplink_hurry(struct uplink *u)
{
    if (is_in(u, UPLINK_WAITING)) {
        u->is_vain = false;
        timer_start(u->retry, 0);
    } else if (is_in(u, UPLINK_DIALING) && u->is_vain) {
        dial(u);
    } else if (is_in(u, UPLINK_HANDSHAKE)) {
        u->is_vain = false;
        uplink_watch_silence(u);
    }
}

/* No answer comes inside this call: the profile has changed, and those who wait
 * have not been told yet. */
void uplink_renew(struct uplink *u)
{
    const struct deposit *own = uplink_deposit(u);

    if (u->conn != NULL && uplink_refusal(u) == NULL &&
        strcmp(u->shown, own != NULL ? own->card.key : "") == 0) {
        return;
    }
    u->logged_in = false;
    u->greeting.news = GREETING_AS_USUAL;
    if (u->conn != NULL) {
        u->is_renewing = true;
        drop_conn(u);
        state_move(&u->state, UPLINK_WAITING);
        uplink_expire_bound_calls(u);
    }
    uplink_hurry(u);
}

void uplink_expect(struct uplink *u, const uint8_t half[16])
{
    hex_encode(half, CONTACT_PIN_SIZE / 2, u->half);
    if (!is_in(u, UPLINK_READY)) {
        set_problem(u, 0, NULL); /* the next try tells */
    }
    uplink_hurry(u);
}

/* A path through the DHT is asked whether it lives, and is left when this may
 * now be the tracker's own network. */
void uplink_moved(struct uplink *u)
{
    const bool has_path = u->conn != NULL && u->dht.is_used;

    u->silence.is_unheard = u->silence.is_hung = false;
    if (is_in(u, UPLINK_DIALING) ||
        (has_path && interfaces_are_near(u->address)) ||
        (u->conn != NULL && conn_is_stranded(u->conn))) {
        lose(u, P2P_ECLOSED, _("this computer changed its network"));
    } else if (has_path) {
        u->dht.empty_lines = 0;
        uplink_ping(u);
    }
    u->dht.is_used = has_path && u->conn != NULL;
    uplink_hurry(u);
}

static void on_ping_answer(void *arg, int code, const char *text,
                           json_t *result)
{
    struct uplink *u = arg;

    (void)text;
    if (code == 0 && u->conn != NULL) {
        u->delay_ms = (int32_t)(loop_now_ms(u->loop) - u->asked_ms);
        if (vigil_hear(&u->vigil, result)) {
            tell_state(u);
        }
    }
}

static void on_watch(void *arg)
{
    struct uplink *u = arg;
    int64_t now = loop_now_ms(u->loop);
    size_t before = u->under_way;

    if (!uplink_is_ready(u) || u->vigil.is_silent) {
        return;
    }
    u->under_way = conn_queued(u->conn) + conn_unacked(u->conn);
    if (!TAILQ_EMPTY(&u->calls)) {
        keep_watch(u);
        if (u->under_way < before) { /* a long line is on its way */
            vigil_wake(&u->vigil);
        } else if (vigil_wait(&u->vigil, TAILQ_FIRST(&u->calls)->length, now)) {
            tell_state(u);
        }
    } else if (u->vigil.is_read_only) {
        keep_watch(u);
    }
    if (uplink_is_ready(u) && u->vigil.is_read_only &&
        now - u->pinged_ms >= VIGIL_ASK_MS) {
        u->pinged_ms = now;
        uplink_call_now(u, "server.ping", NULL, on_ping_answer, u);
    }
}

void uplink_ping(struct uplink *u)
{
    if (u->conn == NULL || is_in(u, UPLINK_HANDSHAKE)) {
        return; /* conn has a time limit of its own for that */
    }
    if (is_sending(u)) {
        u->heard_ms = loop_now_ms(u->loop);
        extend_deadlines(u);
    } else if (loop_now_ms(u->loop) - u->heard_ms >= timeout_dead_ms()) {
        lose(u, P2P_ETIMEDOUT, _("the tracker stopped answering"));
        return;
    }
    if (is_in(u, UPLINK_READY) && !uplink_dht_keep_alive(u)) {
        uplink_call_now(u, "server.ping", NULL, on_ping_answer, u);
    }
}

void uplink_drop_unheard(struct uplink *u, uint32_t ms)
{
    if (u->conn != NULL && !uplink_is_unheard(u) &&
        (u->silence.is_hung || conn_is_unheard(u->conn, ms))) {
        u->silence.is_unheard = true;
        lose(u, P2P_ETIMEDOUT, _("the tracker stopped answering"));
        uplink_hurry(u); /* a router may only have forgotten the connection */
    }
}

/* A first contact has the full time: no members stand in for that tracker. */
static void on_silence_tick(void *arg)
{
    struct uplink *u = arg;

    if (uplink_deposit(u) == NULL || !uplink_count_silence(u)) {
        return;
    }
    if (u->conn != NULL && !uplink_is_unheard(u)) {
        uplink_drop_unheard(u, 0);
        return;
    }
    u->is_vain = u->silence.is_unheard = true;
    if (u->problem == NULL) {
        set_problem(u, P2P_ECONNECT, _("no answer"));
    }
    tell_state(u);
}

/* ---- Life -------------------------------------------------------------- */

struct uplink *uplink_new(const struct uplink_setup *setup)
{
    struct uplink *u = mem_calloc(1, sizeof *u);

    state_init(&u->state, uplink_rules, "uplink", UPLINK_IDLE);
    u->loop = setup->loop;
    u->profile = setup->profile;
    u->ops = setup->ops;
    u->arg = setup->arg;
    u->call_ms = setup->call_ms;
    u->from = setup->from;
    u->tracker = *setup->tracker;
    u->retry_ms = UPLINK_RETRY_MIN_MS;
    u->delay_ms = -1;
    u->silence.probe_fd = -1;
    u->key = setup->key;
    u->dht.take = take_stream;
    u->tls = tlsctx_new_tracker_asking(uplink_key_for, u);
    uplink_recall_pin(u);
    buf_init(&u->in, JSONRPC_ANSWER_MAX + CONN_RECORD);
    TAILQ_INIT(&u->calls);
    u->retry = timer_new(u->loop, on_retry, u);
    u->watch = timer_new(u->loop, on_watch, u);
    u->silence.tick = timer_new(u->loop, on_silence_tick, u);
    u->deadline = timer_new(u->loop, on_deadline, u);
    contact_format(&u->tracker, u->address, sizeof u->address);
    return u;
}

void uplink_start(struct uplink *u)
{
    if (is_in(u, UPLINK_IDLE)) {
        uplink_dht_start(u);
        dial(u);
    }
}

void uplink_stop(struct uplink *u)
{
    if (is_in(u, UPLINK_ENDED)) {
        return;
    }
    state_move(&u->state, UPLINK_ENDED);
    drop_conn(u);
    uplink_dht_stop(u);
    timer_stop(u->retry);
    uplink_cancel_calls(u);
    timer_stop(u->deadline);
}

void uplink_free(struct uplink *u)
{
    if (u == NULL) {
        return;
    }
    uplink_stop(u);
    uplink_cancel_calls(u);
    timer_free(u->retry);
    timer_free(u->watch);
    timer_free(u->silence.tick);
    timer_free(u->deadline);
    timer_free(u->dht.due);
    timer_free(u->dht.wait);
    tlsctx_unref(u->tls);
    buf_close(&u->in);
    free(u->version);
    free(u->problem);
    free(u);
}
