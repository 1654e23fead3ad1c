/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_computer.h"

#include <stdio.h>
#include <string.h>

#include "tracker/online/notify.h"
#include "tracker/rpc/call.h"
#include "tracker/store/computers.h"
#include "util/clock.h"
#include "util/hex.h"
#include "wire/jsonrpc.h"

enum {
    HEARD_STEP_S = 600, /* a later `heard` alone is stored once in this time */
    REVOKE_COST = 20,   /* of a session's `meets`: each order is synced */
};

/* In lower case, of `size` - 1 digits. */
static int get_id(struct call *c, const char *name, char *out, size_t size)
{
    uint8_t id[COMPUTER_LOGIN_SIZE / 2] = {0};
    int rv = jsonrpc_get_hex(c->params, name, id, size / 2, &c->error);

    hex_encode(id, size / 2, out);
    return rv;
}

static struct computer *find_login(const struct rpc *r, const char *user_id,
                                   const char *login)
{
    struct computer *k;
    size_t n = 0;

    do {
        k = computers_at(r->computers, user_id, n++);
    } while (k != NULL && (strcmp(k->login, login) != 0 || k->key[0] == '\0'));
    return k;
}

static bool is_online(const struct call *c, const struct computer *k)
{
    const struct client_session *s =
        sessions_of_user(c->rpc->sessions, c->session->user_id);

    while (s != NULL && strcmp(s->computer, k->id) != 0) {
        s = sessions_next_of_user(s);
    }
    return s != NULL;
}

static void hear(struct rpc *r, const char *user_id, struct computer *k)
{
    if (clock_wall() / HEARD_STEP_S != k->heard / HEARD_STEP_S) {
        computers_touch(r->computers, user_id);
    }
    k->heard = clock_wall();
}

void rpc_computer_forget(struct rpc *r, const struct client_session *s)
{
    struct computer *k = computers_find(r->computers, s->user_id, s->computer);

    if (k != NULL) {
        hear(r, s->user_id, k);
    }
}

const char *rpc_computer_name(const struct rpc *r, const char *user_id,
                              const char *id)
{
    const struct computer *k = computers_find(r->computers, user_id, id);

    return k != NULL ? k->name : NULL;
}

/* ---- Names -------------------------------------------------------------- */

static int read_computer(struct call *c, struct computer *out)
{
    const char *name = NULL;

    if (get_id(c, "computer", out->id, sizeof out->id) < 0 ||
        get_id(c, "login", out->login, sizeof out->login) < 0 ||
        jsonrpc_get_text(c->params, "computer_name", true, TEXT_NAME_MAX, &name,
                         &c->error) < 0) {
        return c->error.code;
    }
    if (!text_is_name(name)) {
        return call_refuse(c, P2P_EINVAL, "the name is not valid");
    }
    (void)snprintf(out->name, sizeof out->name, "%s", name);
    memcpy(out->key, c->session->key, sizeof out->key);
    return 0;
}

int rpc_computer_hello(struct call *c, json_t **result)
{
    struct client_session *s = c->session;
    struct computer told = {0}, *k;

    if (read_computer(c, &told) < 0) {
        return c->error.code;
    }
    k = computers_find(c->rpc->computers, s->user_id, told.id);
    k = k != NULL ? k : computers_add(c->rpc->computers, s->user_id);
    if (strcmp(k->login, told.login) == 0) {
        memcpy(told.order, k->order, sizeof told.order);
    }
    if (strcmp(k->key, told.key) == 0) {
        memcpy(told.dht, k->dht, sizeof told.dht);
    }
    if (strcmp(k->login, told.login) != 0 || strcmp(k->name, told.name) != 0 ||
        strcmp(k->key, told.key) != 0) {
        *k = told; /* never heard, so it is stored */
    }
    hear(c->rpc, s->user_id, k);
    memcpy(s->computer, k->id, sizeof s->computer);
    *result = json_pack("{s:s,s:s*}", "login", k->login, "order",
                        k->order[0] != '\0' ? k->order : NULL);
    return 0;
}

static void add_row(json_t *list, json_t *row, const struct computer *k)
{
    if (k != NULL) {
        json_object_set_new(row, "computer", json_string(k->id));
        json_object_set_new(row, "computer_name", json_string(k->name));
        json_object_set_new(row, "login", json_string(k->login));
        json_object_set_new(row, "revoked", json_boolean(k->order[0] != '\0'));
    }
    json_array_append_new(list, row);
}

int rpc_computer_sessions(struct call *c, json_t **result)
{
    const struct computers *all = c->rpc->computers;
    const char *user_id = c->session->user_id;
    const int64_t now_ms = clock_now_ms(), now = clock_wall();
    const struct computer *k;
    bool wants_all = false;
    json_t *list;

    if (jsonrpc_get_bool(c->params, "all", &wants_all, &c->error) < 0) {
        return c->error.code;
    }
    list = json_array();
    for (const struct client_session *s =
             sessions_of_user(c->rpc->sessions, user_id);
         s != NULL; s = sessions_next_of_user(s)) {
        add_row(list,
                json_pack("{s:s, s:I, s:b}", "address", s->address, "since",
                          (json_int_t)(now - (now_ms - s->opened_ms) / 1000),
                          "own", s == c->session),
                computers_find(all, user_id, s->computer));
    }
    for (size_t n = 0; wants_all && (k = computers_at(all, user_id, n)); n++) {
        if (strcmp(k->key, c->session->key) == 0 && !is_online(c, k)) {
            add_row(list, json_pack("{s:I}", "since", (json_int_t)k->heard), k);
        }
    }
    *result = json_pack("{s:o}", "sessions", list);
    return 0;
}

/* ---- Logging out -------------------------------------------------------- */

static void on_saved(void *later, int code)
{
    if (code < 0) {
        call_later_error(later, code, err_text(code), 0);
    } else {
        call_later_result(later, json_object());
    }
}

int rpc_computer_revoke(struct call *c, json_t **result)
{
    const char *user_id = c->session->user_id, *order = NULL;
    char login[COMPUTER_LOGIN_SIZE];
    struct computer *k;

    (void)result;
    if (get_id(c, "login", login, sizeof login) < 0 ||
        jsonrpc_get_text(c->params, "order", true, PUBKEY_SIGNATURE_MAX - 1,
                         &order, &c->error) < 0) {
        return c->error.code;
    }
    k = find_login(c->rpc, user_id, login);
    if (k == NULL) {
        return call_refuse(c, P2P_ENOENT, "%s", err_text(P2P_ENOENT));
    }
    if (!ratelimit_take(&c->session->meets, REVOKE_COST, clock_now_ms())) {
        return call_refuse_for_now(c, 60 * REVOKE_COST / SESSIONS_MEETS);
    }
    (void)snprintf(k->order, sizeof k->order, "%s", order);
    notify_user(c->rpc->notify, user_id, "account.revoked",
                json_pack("{s:s,s:s}", "login", login, "order", order));
    computers_save(c->rpc->computers, user_id, on_saved, call_defer(c));
    return CALL_LATER;
}

/* The caller has no key any more. Its proof is the login id, which only the
 * account's computers know; a wrong one gets the same answer. */
int rpc_computer_receipt(struct call *c, json_t **result)
{
    char user_id[RECORD_ID], login[COMPUTER_LOGIN_SIZE];
    bool is_refused = false;
    struct computer *k;

    if (get_id(c, "user_id", user_id, sizeof user_id) < 0 ||
        get_id(c, "login", login, sizeof login) < 0 ||
        jsonrpc_get_bool(c->params, "refused", &is_refused, &c->error) < 0) {
        return c->error.code;
    }
    *result = json_object();
    k = find_login(c->rpc, user_id, login);
    if (k == NULL ||
        (is_refused && strcmp(c->session->user_id, user_id) != 0)) {
        return 0;
    }
    if (!is_refused) {
        k->key[0] = '\0';
        computers_touch(c->rpc->computers, user_id);
    }
    notify_user(c->rpc->notify, user_id, "account.receipt",
                json_pack("{s:s,s:b}", "login", login, "refused", is_refused));
    return 0;
}
