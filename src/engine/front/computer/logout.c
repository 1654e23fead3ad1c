/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/computer/logout.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

/* What is signed, with the ids of the computer and of its login. */
#define ORDER_TEXT "p2p logout 1\n%s\n%s\n"

enum { LOGOUT_BUSY_MS = 1000 /* while a password is being checked */ };

struct logout {
    struct timer *obey;
    char revoked[LOGOUT_ID_SIZE];    /* the login that an order has named */
    char registered[LOGOUT_ID_SIZE]; /* the trackers know this login */
    json_t *receipts; /* address -> the last one, until it is sent */
};

/* The salt is new at each login, so an order fits no later one. With its pin,
 * no tracker learns the id at another. The pin "" gives one for local use. */
static void login_id(struct profile *p, const char *pin,
                     char out[LOGOUT_ID_SIZE])
{
    char *info = mem_printf("p2p login id 1\n%s\n%s\n%s\n", pin,
                            profile_computer(p), profile_identity(p)->salt);
    uint8_t secret[32], id[LOGOUT_ID_SIZE / 2];

    pubkey_secret(profile_key(p), secret);
    pubkey_expand(secret, sizeof secret, info, id, sizeof id);
    hex_encode(id, sizeof id, out);
    mem_wipe(secret, sizeof secret);
    free(info);
}

static bool is_login(struct profile *p, const char *pin, const char *login)
{
    char own[LOGOUT_ID_SIZE];

    login_id(p, pin, own);
    return text_equal(own, login);
}

static void on_answer(void *core, int code, const char *text, json_t *result)
{
    (void)text;
    if (code == 0) {
        logout_ordered(core, result);
    }
}

void logout_register(struct core *c, size_t n)
{
    char login[LOGOUT_ID_SIZE];

    if (profile_user(c->profile) == NULL ||
        !uplink_is_logged_in(session_uplink(c->session, n))) {
        return;
    }
    login_id(c->profile, uplink_known_pin(session_uplink(c->session, n)),
             login);
    session_call_at(c->session, n, "account.computer",
                    json_pack("{s:s,s:s,s:s}", "computer",
                              profile_computer(c->profile), "computer_name",
                              profile_computer_name(c->profile), "login",
                              login),
                    on_answer, c);
}

static void register_all(struct core *c)
{
    for (size_t n = 0; c->session && n < session_count(c->session); n++) {
        logout_register(c, n);
    }
}

void logout_rename(struct core *c, const char *name)
{
    profile_set_computer_name(c->profile, name);
    register_all(c);
}

void logout_report(struct core *c)
{
    struct logout *l = c->logout;

    if (profile_user(c->profile) != NULL &&
        !is_login(c->profile, "", l->registered)) {
        login_id(c->profile, "", l->registered);
        register_all(c);
    }
    for (size_t n = 0; c->session && n < session_count(c->session); n++) {
        const struct uplink *u = session_uplink(c->session, n);
        json_t *receipt = json_object_get(l->receipts, uplink_address(u));

        if (receipt != NULL && uplink_is_ready(u)) {
            json_incref(receipt);
            json_object_del(l->receipts, uplink_address(u));
            session_call_at(c->session, n, "account.receipt", receipt,
                            on_answer, c);
        }
    }
}

/* ---- Logging out -------------------------------------------------------- */

static void prepare_receipts(struct core *c, bool is_refused, json_t *out)
{
    char login[LOGOUT_ID_SIZE];

    for (size_t n = 0; c->session && n < session_count(c->session); n++) {
        const struct uplink *u = session_uplink(c->session, n);

        if (profile_deposit(c->profile, uplink_known_pin(u)) != NULL) {
            login_id(c->profile, uplink_known_pin(u), login);
            json_object_set_new(out, uplink_address(u),
                                json_pack("{s:s,s:s,s:b}", "user_id",
                                          profile_user_id(c->profile), "login",
                                          login, "refused", is_refused));
        }
    }
}

int logout_now(struct core *c, struct err *e)
{
    json_t *receipts = json_object();
    int rv;

    prepare_receipts(c, false, receipts); /* while the key is there */
    rv = profile_log_out(c->profile, e);
    if (rv == 0) {
        if (c->session != NULL) {
            session_renew(c->session);
        }
        json_object_update(c->logout->receipts, receipts);
        c->on_user_change(c);
    }
    json_decref(receipts);
    return rv;
}

/* ---- Orders ------------------------------------------------------------- */

void logout_sign(const struct core *c, const char *computer, const char *login,
                 char out[PUBKEY_SIGNATURE_MAX])
{
    char *text = mem_printf(ORDER_TEXT, computer, login);

    pubkey_sign(profile_key(c->profile), text, strlen(text), out);
    free(text);
}

static void refuse(struct core *c, const char *why)
{
    prepare_receipts(c, true, c->logout->receipts);
    logout_report(c);
    core_warn(c, 0, "revoked", NULL,
              _("Another computer of yours has asked this one to log out, "
                "which it cannot do yet. %s"),
              why);
}

static void obey(void *core)
{
    struct core *c = core;
    struct err e = {0};

    if (profile_user(c->profile) == NULL || c->is_stopping ||
        !is_login(c->profile, "", c->logout->revoked)) {
        return;
    }
    if (c->logins != NULL) {
        timer_start(c->logout->obey, LOGOUT_BUSY_MS);
    } else if (logout_now(c, &e) < 0) {
        refuse(c, e.text);
    } else {
        core_warn(c, 0, "revoked", NULL, "%s",
                  _("Another computer of yours has logged this one out. Its "
                    "files stay. If that was not you, log in and use 'passwd "
                    "--stolen'."));
        core_post_session(c);
    }
}

void logout_retry(struct core *c)
{
    timer_start(c->logout->obey, 0);
}

static bool is_login_anywhere(struct profile *p, const char *login)
{
    const struct identity *own = profile_identity(p);

    for (size_t i = 0; i < own->count; i++) {
        if (is_login(p, own->deposits[i].pin, login)) {
            return true;
        }
    }
    return false;
}

void logout_ordered(struct core *c, json_t *params)
{
    const char *order = json_string_value(json_object_get(params, "order"));
    const char *login = json_string_value(json_object_get(params, "login"));
    char *text;

    if (order == NULL || profile_user(c->profile) == NULL ||
        !is_login_anywhere(c->profile, login)) {
        return;
    }
    text = mem_printf(ORDER_TEXT, profile_computer(c->profile), login);
    if (pubkey_check(profile_card(c->profile)->key, text, strlen(text),
                     order)) {
        login_id(c->profile, "", c->logout->revoked);
        logout_retry(c); /* not while that connection is being read */
    }
    free(text);
}

struct logout *logout_new(struct core *c)
{
    struct logout *l = mem_calloc(1, sizeof *l);

    l->obey = timer_new(c->loop, obey, c);
    l->receipts = json_object();
    return l;
}

void logout_free(struct logout *l)
{
    timer_free(l->obey);
    json_decref(l->receipts);
    free(l);
}
