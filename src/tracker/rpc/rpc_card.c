/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_card.h"

#include <stdlib.h>
#include <string.h>

#include "tracker/online/attempts.h"
#include "tracker/online/notify.h"
#include "tracker/rpc/call.h"
#include "tracker/state/plan_card.h"
#include "tracker/upgrade/olddb.h"
#include "trust/account.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

/* ---- Sessions ------------------------------------------------------------ */

static void enter(struct rpc *r, struct client_session *s, const char *user_id)
{
    if (s->is_logged_in && strcmp(s->user_id, user_id) != 0) {
        notify_log_out(r->notify, s);
    }
    if (sessions_log_in(r->sessions, s, user_id,
                        registry_user_name(r->registry, user_id))) {
        notify_presence(r->notify, user_id);
    }
    sessions_trim(r->sessions, s, r->limits.sessions_per_account);
}

static const struct record_user *user_of(const struct rpc *r,
                                         const struct client_session *s)
{
    const struct record_user *u =
        s->key[0] == '\0' ? NULL : registry_user_keyed(r->registry, s->key);

    return u != NULL && u->locked == 0 ? u : NULL;
}

bool rpc_card_has_key(const struct rpc *r, const struct client_session *s)
{
    const struct record_user *u = user_of(r, s);

    return u != NULL && strcmp(u->id, s->user_id) == 0;
}

bool rpc_card_greet(struct rpc *r, struct client_session *s)
{
    const struct record_user *u = user_of(r, s);

    if (u != NULL && !(s->is_logged_in && rpc_card_has_key(r, s))) {
        r->logins++;
        enter(r, s, u->id);
    }
    return u != NULL;
}

/* ---- account.put --------------------------------------------------------- */

static json_t *finish_put(struct call_later *later, struct client_session *s,
                          const char *outcome)
{
    rpc_card_greet(later->rpc, s);
    return json_pack("{s:s}", "user_id", outcome);
}

/* A sealed seed and the hash of its login secret, when they are there. */
static int get_box(struct call *c, const char *box_name, const char *login_name,
                   struct record_blob *box, char login[RECORD_HASH])
{
    uint8_t hash[(RECORD_HASH - 1) / 2];

    if (json_object_get(c->params, box_name) == NULL) {
        return 0;
    }
    if (jsonrpc_get_base64(c->params, box_name, ACCOUNT_BOX, &box->data,
                           &box->size, &c->error) < 0 ||
        jsonrpc_get_hex(c->params, login_name, hash, sizeof(hash), &c->error) <
            0) {
        return c->error.code;
    }
    hex_encode(hash, sizeof(hash), login);
    return 0;
}

/* Whoever brings a card shows its key, too: nobody can take the key of somebody
 * else into his own card, and log him in as himself. */
static int check_card(struct call *c, const char *text, const char *signature)
{
    struct card card;
    int64_t wait;

    if (card_read(text, signature, &card, &c->error) < 0) {
        return c->error.code;
    }
    if (strcmp(card.key, c->session->key) != 0) {
        return call_refuse(c, P2P_EVERIFY, "%s", err_text(P2P_EVERIFY));
    }
    if (registry_user(c->rpc->registry, card.id) != NULL) {
        return 0;
    }
    if (c->rpc->is_sign_up_closed &&
        !attempts_is_invited(c->rpc->attempts, c->session->host,
                             clock_now_ms()) &&
        !olddb_is_awaited(c->rpc->old, c->rpc->registry, card.name)) {
        return call_refuse(c, P2P_EACCES,
                           "this tracker takes new accounts only by "
                           "invitation. To found, restore or move a group "
                           "here, ask its operator to set sign-up = open");
    }
    wait = attempts_account(c->rpc->attempts, c->session->host, clock_now_ms());
    if (wait > 0) {
        c->rpc->throttled++;
        return call_refuse_for_now(c, wait);
    }
    return olddb_admit_user(c->rpc->old, c->rpc->registry, card.name, card.id,
                            &c->error);
}

int rpc_card_put(struct call *c, json_t **result)
{
    const char *text = NULL;
    const char *signature = NULL;
    struct call_later *later;
    struct mutation *mutation;

    (void)result;
    if (jsonrpc_get_text(c->params, "card", true, CARD_TEXT_MAX, &text,
                         &c->error) < 0 ||
        jsonrpc_get_text(c->params, "signature", true, PUBKEY_SIGNATURE_MAX,
                         &signature, &c->error) < 0 ||
        check_card(c, text, signature) < 0) {
        return c->error.code;
    }
    mutation = call_mutation(c);
    if (get_box(c, "box", "login", &mutation->box, mutation->login) < 0 ||
        get_box(c, "box_spare", "login_spare", &mutation->box_spare,
                mutation->login_spare) < 0) {
        mutation_free(mutation);
        return c->error.code;
    }
    mutation->replaces_bare =
        plan_card_fills(user_of(c->rpc, c->session), mutation);
    mutation->text = mem_strdup(text);
    mutation->signature = mem_strdup(signature);
    later = call_defer(c);
    later->finish = finish_put;
    call_submit_later(later, mutation);
    return CALL_LATER;
}

/* ---- account.get --------------------------------------------------------- */

/* Does the secret open this box of the account? An unknown one takes as long as
 * a wrong secret. */
static bool opens(const struct record_blob *box, const char *proof,
                  const char *login_hash)
{
    static const uint8_t none[ACCOUNT_BOX];
    bool is_there = box != NULL && box->size == ACCOUNT_BOX;

    return account_fits(proof, login_hash, is_there ? box->data : none) &&
           is_there;
}

static json_t *account_json(const struct record_user *u,
                            const struct record_blob *box)
{
    char *sealed = base64_encode(box->data, box->size);
    json_t *one =
        json_pack("{s:s, s:s, s:s, s:b}", "card", u->card, "signature",
                  u->signature, "box", sealed, "spare", box == &u->box_spare);

    free(sealed);
    if (u->box_spare.size > 0) { /* for the day when this tracker is lost */
        sealed = base64_encode(u->box_spare.data, u->box_spare.size);
        json_object_set_new(one, "box_spare", json_string(sealed));
        free(sealed);
    }
    return one;
}

int rpc_card_get(struct call *c, json_t **result)
{
    struct rpc *r = c->rpc;
    const struct client_session *s = c->session;
    const struct record_user *u;
    struct card card = {.password = "", .spare = ""};
    const char *name = NULL, *login = NULL;
    char login_hash[CARD_HASH_SIZE];
    bool is_password, is_spare;
    int64_t wait;

    if (jsonrpc_get_text(c->params, "user", true, TEXT_NAME_MAX, &name,
                         &c->error) < 0 ||
        jsonrpc_get_text(c->params, "login", true, CARD_HASH_SIZE, &login,
                         &c->error) < 0) {
        return c->error.code;
    }
    if (olddb_is_awaited(r->old, r->registry, name)) {
        return call_refuse(
            c, P2P_EACCES,
            "this account is from before version 0.1. If you used it "
            "then, log in with --upgrade, which shows the tracker your "
            "old password");
    }
    wait = attempts_login(r->attempts, name, s->host, clock_now_ms());
    if (wait > 0) {
        r->throttled++;
        return call_refuse_for_now(c, wait);
    }
    u = registry_user_twin(r->registry, name);
    if (u != NULL) {
        card_parse(u->card, &card, NULL);
    }
    account_login_hash(login, login_hash);
    is_password = opens(u == NULL ? NULL : &u->box, card.password, login_hash);
    is_spare = opens(u == NULL ? NULL : &u->box_spare, card.spare, login_hash);
    if (u == NULL || (!is_password && !is_spare)) {
        r->login_failures++;
        return call_refuse(c, P2P_EAUTH, "%s", err_text(P2P_EAUTH));
    }
    attempts_login_was_right(r->attempts, name, s->host, clock_now_ms());
    if (u->locked != 0) {
        return call_refuse(c, P2P_EACCES, "the account is locked");
    }
    *result = account_json(u, is_password ? &u->box : &u->box_spare);
    return 0;
}

/* ---- What there is --------------------------------------------------------
 */

/* Whose key is out finds here, signed by himself, that his password is new. */
int rpc_card_show(struct call *c, json_t **result)
{
    const struct record_user *u;
    uint8_t id[(RECORD_ID - 1) / 2];
    char hex[RECORD_ID];

    if (jsonrpc_get_hex(c->params, "user_id", id, sizeof(id), &c->error) < 0) {
        return c->error.code;
    }
    hex_encode(id, sizeof(id), hex);
    u = registry_user(c->rpc->registry, hex);
    if (u == NULL) {
        return call_refuse(c, P2P_ENOENT, "no such user");
    }
    *result = json_pack("{s:s, s:s, s:I}", "card", u->card, "signature",
                        u->signature, "since", (json_int_t)u->renewed);
    return 0;
}

int rpc_card_whoami(struct call *c, json_t **result)
{
    const struct record_user *u =
        registry_user(c->rpc->registry, c->session->user_id);

    *result = json_pack("{s:s, s:s, s:I}", "user", u->name, "user_id", u->id,
                        "created", (json_int_t)u->created);
    return 0;
}
