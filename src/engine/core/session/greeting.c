/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/session/greeting.h"

#include <stdio.h>
#include <string.h>

#include "engine/local/profile/identity.h"
#include "engine/local/profile/profile.h"
#include "util/text.h"
#include "wire/jsonrpc.h"
#include "wire/protocol.h"

const char *greeting_say(const struct greeting *g, const struct profile *p,
                         const char *pin, const char *host, json_t **params)
{
    switch (g->step) {
    case GREETING_PUT:
        *params = deposit_json(profile_deposit(p, pin));
        return "account.put";
    case GREETING_CARD:
        *params = json_pack("{s:s}", "user_id", profile_user_id(p));
        return "account.card";
    default:
        *params = json_pack("{s:s, s:s, s:i}", "host", host, "version",
                            PACKAGE_VERSION, "protocol", PROTOCOL_NUMBER);
        return "server.hello";
    }
}

static void refuse(struct greeting *g, const char *why)
{
    if (!g->is_logged_in) {
        g->news = GREETING_REFUSED;
        snprintf(g->refusal, sizeof g->refusal, "%s", why);
    }
}

static enum greeting_step hear_hello(struct greeting *g, struct profile *p,
                                     const struct deposit *own, json_t *result)
{
    const char *id = json_string_value(json_object_get(result, "user_id"));
    bool can_help = json_is_true(json_object_get(result, "lacks_spare")) &&
                    own->spare.login[0] != '\0';
    bool was_in = g->is_logged_in;

    g->is_logged_in = text_equal(id, own->card.id);
    if (!g->has_put) {
        return !g->is_logged_in || own->is_due || can_help ? GREETING_PUT
                                                           : GREETING_DONE;
    }
    refuse(g, "the account is locked"); /* the card is there, after all */
    if (own->is_due) {
        profile_settle(p, own->pin, own);
    } else if (g->is_logged_in && !was_in) {
        g->news = GREETING_RESTORED;
    }
    return GREETING_DONE;
}

static enum greeting_step hear_put(struct greeting *g, int code,
                                   const char *text)
{
    g->has_put = true;
    switch (code) {
    case 0:
        return GREETING_HELLO;
    case P2P_EEXIST:
    case P2P_EACCES:
    case P2P_EFULL:
    case P2P_EVERIFY:
    case P2P_EINVAL:
        refuse(g, text != NULL ? text : err_text(code));
        return GREETING_CARD;
    default: /* a full disk there must not keep out who is in */
        return g->is_logged_in ? GREETING_DONE : GREETING_FAILED;
    }
}

/* One of the same number is from another computer, which was first. */
static void hear_card(struct greeting *g, struct profile *p,
                      const struct deposit *own, json_t *result)
{
    struct deposit theirs;

    if (!deposit_read(result, &theirs) ||
        strcmp(theirs.card.id, own->card.id) != 0) {
        return;
    }
    if (theirs.card.number > own->card.number) {
        g->news = GREETING_OUTDATED;
        g->is_logged_in = false;
        jsonrpc_get_integer(result, "since", false, 1, UINT32_MAX, &g->since,
                            NULL);
        profile_settle(p, own->pin, &theirs);
    } else if (own->is_due && theirs.card.number == own->card.number &&
               strcmp(theirs.card.key, own->card.key) == 0) {
        profile_settle(p, own->pin, &theirs);
    }
}

void greeting_hear(struct greeting *g, struct profile *p, const char *pin,
                   int code, const char *text, json_t *result)
{
    const struct deposit *own = profile_deposit(p, pin);

    if (g->step == GREETING_HELLO && code != 0) {
        g->step = GREETING_FAILED;
    } else if (own == NULL) {
        g->step = GREETING_DONE;
    } else if (g->step == GREETING_HELLO) {
        g->step = hear_hello(g, p, own, result);
    } else if (g->step == GREETING_PUT) {
        g->step = hear_put(g, code, text);
    } else {
        hear_card(g, p, own, result);
        g->step = GREETING_DONE;
    }
}
