/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_copy.h"

#include <endian.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tracker/online/copydb.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_computer.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/hex.h"
#include "wire/jsonrpc.h"

enum {
    TICKET_MAX = 64,
    UNREAD_MAX = 64 * 1024, /* above, a session gets no notice of these */
    ID_TEXT = 17,
};

int rpc_copy_computer(struct call *c, uint64_t *id)
{
    int rv = 0;

    *id = 0;
    if (json_object_get(c->params, "computer") != NULL) {
        rv = jsonrpc_get_hex(c->params, "computer", (uint8_t *)id, sizeof *id,
                             &c->error);
        *id = be64toh(*id);
    }
    return rv;
}

int rpc_copy_settle(struct call *c, json_t **result)
{
    uint64_t id;

    if (rpc_copy_computer(c, &id) < 0) {
        return c->error.code;
    }
    swarmdb_settle(c->rpc->swarmdb, c->session->id, c->session->user_id, id);
    *result = json_object();
    return 0;
}

/* ---- Listing ------------------------------------------------------------ */

struct copy_listing {
    const struct rpc *rpc;
    struct buf *out;
    unsigned count, total;
};

static void write_computer(struct copy_listing *l,
                           const struct copydb_computer *k)
{
    char id[ID_TEXT], *quoted;
    json_t *name;

    (void)snprintf(id, sizeof id, "%016" PRIx64, k->id);
    buf_printf(l->out, ",\"computer\":\"%s\"", id);
    name = json_string(rpc_computer_name(l->rpc, k->user_id, id));
    quoted = name != NULL ? json_dumps(name, JSON_ENCODE_ANY) : NULL;
    if (quoted != NULL) {
        buf_printf(l->out, ",\"computer_name\":%s", quoted);
    }
    free(quoted);
    json_decref(name);
}

static void write_copy(void *arg, const struct swarmdb_copy *copy)
{
    const struct copydb_computer *k = copy->computer;
    struct copy_listing *l = arg;

    if (copy->is_repeated || l->count == RPC_COPY_HOLDERS) {
        return;
    }
    buf_printf(l->out, "%s{\"user_id\":\"%s\",\"online\":%s,\"heard\":%" PRId64,
               l->count++ > 0 ? "," : "", k->user_id,
               copy->session != 0 ? "true" : "false",
               copy->session != 0 ? clock_wall() : k->heard);
    if (k->id != 0) {
        write_computer(l, k);
    }
    buf_append_text(l->out, "}");
    l->total++;
}

int rpc_copy_list(struct call *c, json_t **result)
{
    const json_t *hashes = json_object_get(c->params, "hashes");
    struct copy_listing l = {.rpc = c->rpc, .out = c->text};

    (void)result; /* written as text */
    if (!json_is_array(hashes) || json_array_size(hashes) > RPC_COPY_ITEMS) {
        return call_refuse(c, P2P_EINVAL,
                           "parameter hashes must be a list of at most %d",
                           RPC_COPY_ITEMS);
    }
    buf_append_text(l.out, "{\"copies\":[");
    for (size_t k = 0;
         k < json_array_size(hashes) && l.total < RPC_COPY_HOLDERS; k++) {
        const char *hex = json_string_value(json_array_get(hashes, k));
        const struct record_item *i =
            hex != NULL ? registry_item_hashed(c->rpc->registry, hex) : NULL;
        uint8_t hash[SWARMDB_HASH];

        buf_append_text(l.out, k > 0 ? ",[" : "[");
        l.count = 0;
        if (i != NULL && strcmp(i->group_id, c->group->id) == 0 &&
            hex_decode(hex, hash, sizeof hash) == 0) {
            swarmdb_copies(c->rpc->swarmdb, hash, write_copy, &l);
        }
        buf_append_text(l.out, "]");
    }
    buf_append_text(l.out, "]}");
    return 0;
}

/* ---- Confirming --------------------------------------------------------- */

/* A notice about the call's item, on its way. */
struct copy_notice {
    struct call *call;
    char *line;
    size_t length;
    unsigned sent;
};

static int begin_notice(struct copy_notice *n, const char *method,
                        const char *computer)
{
    struct call *c = n->call;
    const char *ticket = NULL;
    const char *name =
        computer != NULL
            ? rpc_computer_name(c->rpc, c->session->user_id, computer)
            : NULL;

    if (jsonrpc_get_text(c->params, "ticket", true, TICKET_MAX, &ticket,
                         &c->error) < 0) {
        return c->error.code;
    }
    n->line = jsonrpc_write_notification(
        method,
        json_pack("{s:s,s:s,s:s,s:s*,s:s*}", "hash", c->item->hash, "ticket",
                  ticket, "user_id", c->session->user_id, "computer", computer,
                  "computer_name", name),
        &n->length);
    return 0;
}

static void send_notice(struct copy_notice *n, struct client_session *s)
{
    if (s != NULL && s != n->call->session && s->unread <= UNREAD_MAX &&
        n->sent++ < SWARMDB_WANT_MAX) {
        sessions_send(n->call->rpc->sessions, s, n->line, n->length);
    }
}

static void ask_holder(void *arg, const struct swarmdb_copy *copy)
{
    struct copy_notice *n = arg;
    char key[RECORD_ID + ID_TEXT];

    (void)snprintf(key, sizeof key, "%s%016" PRIx64, copy->computer->user_id,
                   copy->computer->id);
    if (copy->session != 0 && copy->computer->id != 0 &&
        !json_object_get(json_object_get(n->call->params, "known"), key)) {
        send_notice(n, sessions_get(n->call->rpc->sessions, copy->session));
    }
}

int rpc_copy_ask(struct call *c, json_t **result)
{
    struct copy_notice n = {.call = c};
    uint8_t hash[SWARMDB_HASH] = {0};

    if (begin_notice(&n, "copy.asked", NULL) < 0) {
        return c->error.code;
    }
    (void)hex_decode(c->item->hash, hash, sizeof hash);
    swarmdb_copies(c->rpc->swarmdb, hash, ask_holder, &n);
    free(n.line);
    *result = json_object();
    return 0;
}

/* The id is that of the session's slot, so an account confirms at most as many
 * copies at a time as it has slots. */
int rpc_copy_confirm(struct call *c, json_t **result)
{
    const uint64_t id = swarmdb_computer(c->rpc->swarmdb, c->session->id);
    struct copy_notice n = {.call = c};
    const char *asker = NULL;
    char computer[ID_TEXT];

    (void)snprintf(computer, sizeof computer, "%016" PRIx64, id);
    if (jsonrpc_get_text(c->params, "user_id", true, RECORD_ID - 1, &asker,
                         &c->error) < 0 ||
        begin_notice(&n, "copy.confirmed", computer) < 0) {
        return c->error.code;
    }
    if (id != 0 && registry_role(c->rpc->registry, c->item->group_id, asker) >=
                       ROLE_READER) {
        for (struct client_session *s =
                 sessions_of_user(c->rpc->sessions, asker);
             s != NULL; s = sessions_next_of_user(s)) {
            send_notice(&n, s);
        }
    }
    free(n.line);
    *result = json_object();
    return 0;
}
