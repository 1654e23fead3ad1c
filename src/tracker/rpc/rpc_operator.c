/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_operator.h"

#include <string.h>

#include "tracker/rpc/call.h"
#include "tracker/state/plan.h"
#include "util/log.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

static json_t *quota_json(int64_t bytes, int64_t items, int64_t default_bytes,
                          int64_t default_items)
{
    return json_pack("[I, I]", (json_int_t)(bytes != 0 ? bytes : default_bytes),
                     (json_int_t)(items != 0 ? items : default_items));
}

static void add_account(void *arg, const void *record)
{
    struct call_page *p = arg;
    const struct rpc *rpc = p->call->rpc;
    const struct registry *r = rpc->registry;
    const struct record_user *u = record;

    json_array_append_new(
        p->list,
        json_pack(
            "{s:s, s:I, s:b, s:b, s:I, s:I, s:I, s:o}", "user", u->name,
            "created", (json_int_t)u->created, "locked", u->locked != 0,
            "online", sessions_of_user(rpc->sessions, u->id) != NULL, "groups",
            (json_int_t)registry_user_count(r, u->id, RECORD_MEMBER), "items",
            (json_int_t)registry_user_count(r, u->id, RECORD_ITEM), "bytes",
            (json_int_t)registry_user_stored(r, u->id), "quota",
            quota_json(u->quota_bytes, u->quota_items,
                       rpc->limits.account_bytes, rpc->limits.account_items)));
}

int rpc_operator_accounts(struct call *c, json_t **result)
{
    return call_page(c, RECORD_USER, "accounts", add_account, result);
}

static void add_group(void *arg, const void *record)
{
    struct call_page *p = arg;
    const struct rpc *rpc = p->call->rpc;
    const struct registry *r = rpc->registry;
    const struct record_group *g = record;

    if (!registry_is_shown(g, ROLE_OWNER)) { /* deleted by its members */
        return;
    }
    json_array_append_new(
        p->list,
        json_pack(
            "{s:s, s:s, s:I, s:I, s:I, s:I, s:o}", "group",
            g->is_namesake ? g->id : g->name, "owner",
            registry_member_name(r, g->id, g->owner_id), "created",
            (json_int_t)g->created, "members",
            (json_int_t)registry_group_count(r, g->id, RECORD_MEMBER), "items",
            (json_int_t)registry_group_count(r, g->id, RECORD_ITEM), "bytes",
            (json_int_t)registry_group_stored(r, g->id), "quota",
            quota_json(g->quota_bytes, g->quota_items, rpc->limits.group_bytes,
                       rpc->limits.group_items)));
}

int rpc_operator_groups(struct call *c, json_t **result)
{
    return call_page(c, RECORD_GROUP, "groups", add_group, result);
}

static const struct record_group *named_group(struct call *c)
{
    const struct record_group *g;
    const char *name = NULL;

    if (jsonrpc_get_text(c->params, "group", true, TEXT_NAME_MAX, &name,
                         &c->error) < 0) {
        return NULL;
    }
    /* One whose name another group has is listed by its id. */
    g = registry_group(c->rpc->registry, name);
    if (g == NULL || !g->is_namesake) {
        g = registry_group_named(c->rpc->registry, name);
    }
    if (g == NULL) {
        call_refuse(c, P2P_ENOENT, "no such group");
    }
    return g;
}

/* What operators do is found in the log. */
static void note(enum mutation_type type, const char *name)
{
    char safe[4 * TEXT_NAME_MAX + 1];

    text_log_safe(name, safe, sizeof(safe));
    log_info("operator", "%s %s", mutation_word(type), safe);
}

int rpc_operator_account(struct call *c, json_t **result)
{
    const struct record_user *u = call_user(c);
    struct mutation *mutation;

    (void)result;
    if (u == NULL) {
        return c->error.code;
    }
    mutation = call_mutation(c);
    memcpy(mutation->user_id, u->id, sizeof(mutation->user_id));
    note(mutation->type, u->name);
    return call_submit(c, mutation);
}

int rpc_operator_group(struct call *c, json_t **result)
{
    (void)result;
    c->group = named_group(c); /* call_mutation() takes it from there */
    if (c->group == NULL) {
        return c->error.code;
    }
    note(c->writes, c->group->name);
    return call_submit(c, call_mutation(c));
}

static json_t *name_item_limit(struct call_later *later,
                               struct client_session *s, const char *outcome)
{
    struct err e = {0};

    (void)later;
    (void)s;
    (void)outcome;
    (void)plan_check_item_count(INT64_MAX, true, &e);
    return json_pack("{s:s+}", "note", "The quota is set, but ", e.text);
}

int rpc_operator_quota(struct call *c, json_t **result)
{
    const struct record_user *u = NULL;
    struct call_later *later;
    struct mutation *mutation;
    int64_t bytes = 0;
    int64_t items = 0;

    (void)result;
    if (json_object_get(c->params, "group") != NULL) {
        c->group = named_group(c);
    } else {
        u = call_user(c);
    }
    if ((c->group == NULL && u == NULL) ||
        jsonrpc_get_integer(c->params, "bytes", false, 0, INT64_MAX, &bytes,
                            &c->error) < 0 ||
        jsonrpc_get_integer(c->params, "items", false, 0, INT64_MAX, &items,
                            &c->error) < 0) {
        return c->error.code;
    }
    later = call_defer(c);
    if (c->group != NULL && items > PLAN_ITEMS_MAX) {
        later->finish = name_item_limit;
    }
    mutation = call_mutation(c);
    if (u != NULL) {
        memcpy(mutation->user_id, u->id, sizeof(mutation->user_id));
    }
    note(mutation->type, u != NULL ? u->name : c->group->name);
    mutation->quota_bytes = bytes;
    mutation->quota_items = items;
    call_submit_later(later, mutation);
    return CALL_LATER;
}
