/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_certificate.h"

#include <string.h>

#include "tracker/rpc/call.h"
#include "tracker/state/plan_certificate.h"
#include "trust/root.h"
#include "trust/roster.h"
#include "util/buf.h"
#include "util/clock.h"

static json_t *list_due(const struct registry *r, const struct record_group *g)
{
    json_t *keys = json_array();
    int64_t now = clock_wall();

    for (uint32_t i = 0; i < g->roster->member_count &&
                         json_array_size(keys) < ROOT_SIGNS_AT_ONCE;
         i++) {
        const struct card *member = &g->roster->members[i].card;

        if (plan_certificate_is_due(r, g->id, member, now)) {
            json_array_append_new(keys, json_string(member->key));
        }
    }
    return keys;
}

int rpc_certificate_get(struct call *c, json_t **result)
{
    const struct registry *r = c->rpc->registry;
    const struct record_member *m =
        registry_member(r, c->group->id, c->session->user_id);

    *result = json_pack("{s:s}", "certificate", m->certificate);
    if (plan_certificate_is_creator(r, c->group->id, m->user_id)) {
        json_object_set_new(*result, "due", list_due(r, c->group));
    }
    return 0;
}

static bool read_certificates(json_t *all, struct buf *out)
{
    const char *key;
    json_t *one;

    if (json_object_size(all) == 0 ||
        json_object_size(all) > ROOT_SIGNS_AT_ONCE) {
        return false;
    }
    json_object_foreach(all, key, one)
    {
        const char *pem = json_string_value(one);

        if (!pubkey_is_valid(key) || pem == NULL ||
            strlen(pem) > ROOT_CERTIFICATE_MAX) {
            return false;
        }
        buf_append(out, key, PUBKEY_SIZE);
        buf_append(out, pem, strlen(pem) + 1);
    }
    return true;
}

int rpc_certificate_put(struct call *c, json_t **result)
{
    struct buf blob;
    int rv;

    (void)result;
    buf_init(&blob, MUTATION_BLOB_MAX);
    if (read_certificates(json_object_get(c->params, "certificates"), &blob)) {
        struct mutation *mutation = call_mutation(c);

        record_set_blob(&mutation->blob, buf_head(&blob), buf_length(&blob));
        rv = call_submit(c, mutation);
    } else {
        rv = call_refuse(c, P2P_EINVAL,
                         "\"certificates\" must have 1 to %d keys, each with a "
                         "text of at most %d bytes",
                         ROOT_SIGNS_AT_ONCE, ROOT_CERTIFICATE_MAX);
    }
    buf_close(&blob);
    return rv;
}
