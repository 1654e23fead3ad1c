/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_recovery.h"

#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_escrow.h"
#include "trust/escrow.h"
#include "trust/roster.h"
#include "util/clock.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

enum { QUESTION_COST = 10 /* meetings, for a question before the login */ };

static struct client_session *find_helper(const struct call *c)
{
    const struct rpc *r = c->rpc;
    struct client_session *s =
        r->owner != NULL ? sessions_of_user(r->sessions, r->owner) : NULL;

    while (s != NULL && !s->serves_recovery) {
        s = sessions_next_of_user(s);
    }
    /* A session that waits is not read, so a helper must not wait for one. */
    return c->session->serves_recovery ? NULL : s;
}

/* Takes `params`. */
static int forward(struct call *c, const char *method, json_t *params)
{
    struct client_session *helper = find_helper(c);
    size_t ticket = 0, length;
    char *line;

    while (ticket < CALL_FORWARDS && c->rpc->forwards[ticket].later != NULL) {
        ticket++;
    }
    if (helper == NULL || ticket == CALL_FORWARDS) {
        json_decref(params);
        return helper != NULL
                   ? call_refuse_for_now(c, 1)
                   : call_refuse(c, P2P_ENOENT, "%s", err_text(P2P_ENOENT));
    }
    c->rpc->forwards[ticket] = (struct call_forward){call_defer(c), helper->id};
    json_object_set_new(params, "ticket", json_integer((json_int_t)ticket));
    json_object_set_new(params, "key", json_string(c->session->key));
    line = jsonrpc_write_notification(method, params, &length);
    sessions_send_take(c->rpc->sessions, helper, line, length);
    return CALL_LATER;
}

int rpc_recovery_escrow(struct call *c, json_t **result)
{
    const char *name = NULL, *proof = NULL, *text;
    const struct record_user *u;
    struct escrow e;

    if (jsonrpc_get_text(c->params, "user", true, TEXT_NAME_MAX, &name,
                         &c->error) < 0 ||
        jsonrpc_get_text(c->params, "proof", false, CARD_HASH_SIZE, &proof,
                         &c->error) < 0) {
        return c->error.code;
    }
    if (!ratelimit_take(&c->session->meets, QUESTION_COST, clock_now_ms())) {
        return call_refuse_for_now(c, 1);
    }
    u = registry_user_twin(c->rpc->registry, name);
    /* With a box under words, account.get has had the last word. */
    if (u != NULL && (u->locked != 0 || u->box_spare.size > 0)) {
        return call_refuse(c, P2P_ENOENT, "%s", err_text(P2P_ENOENT));
    }
    text = u != NULL ? rpc_escrow_find(c->rpc, u) : NULL;
    if (text == NULL && find_helper(c) == NULL && c->rpc->owner != NULL &&
        c->rpc->owner[0] != '\0') {
        *result = json_pack("{s:[]}", "salts"); /* a helper could come */
        return 0;
    }
    if (!escrow_parse(text, &e)) {
        return forward(c, "recovery.escrow",
                       json_pack("{s:s,s:s*}", "user", name, "proof", proof));
    }
    *result = json_pack("{s:[{s:s,s:s}],s:s*}", "salts", "pin", e.pin, "user",
                        e.card.name, "escrow",
                        proof != NULL && escrow_fits(&e, proof) ? text : NULL);
    return 0;
}

int rpc_recovery_groups(struct call *c, json_t **result)
{
    (void)result;
    return forward(c, "recovery.groups", json_object());
}

int rpc_recovery_entries(struct call *c, json_t **result)
{
    char group_id[RECORD_ID];
    int64_t from = 0;

    (void)result;
    if (call_group_id(c, group_id) < 0 ||
        jsonrpc_get_integer(c->params, "from", false, 0, ROSTER_ENTRIES_MAX,
                            &from, &c->error) < 0) {
        return c->error.code;
    }
    return forward(
        c, "recovery.entries",
        json_pack("{s:s,s:I}", "group_id", group_id, "from", (json_int_t)from));
}

/* Anybody may offer it: the owner's name may reach the tracker later. */
int rpc_recovery_serve(struct call *c, json_t **result)
{
    c->session->serves_recovery = true;
    *result = json_object();
    return 0;
}

/* `answer` is borrowed; anything but an object refuses. */
static void conclude(struct call_forward *f, json_t *answer)
{
    struct call_later *later = f->later;

    *f = (struct call_forward){.later = NULL};
    if (json_is_object(answer)) {
        call_later_result(later, json_incref(answer));
    } else {
        call_later_error(later, P2P_ENOENT, err_text(P2P_ENOENT), 0);
    }
}

int rpc_recovery_reply(struct call *c, json_t **result)
{
    struct call_forward *f;
    int64_t ticket = 0;

    if (jsonrpc_get_integer(c->params, "ticket", true, 0, CALL_FORWARDS - 1,
                            &ticket, &c->error) < 0) {
        return c->error.code;
    }
    f = &c->rpc->forwards[ticket];
    if (f->later != NULL && f->helper == c->session->id) {
        conclude(f, json_object_get(c->params, "answer"));
    }
    *result = json_object();
    return 0;
}

void rpc_recovery_forget(struct rpc *r, const struct client_session *s)
{
    for (size_t i = 0; i < CALL_FORWARDS; i++) {
        if (r->forwards[i].later != NULL && r->forwards[i].helper == s->id) {
            conclude(&r->forwards[i], NULL);
        }
    }
}
