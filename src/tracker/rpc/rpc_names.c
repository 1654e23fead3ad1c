/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_names.h"

#include <stdlib.h>
#include <string.h>

#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_peers.h"
#include "tracker/store/computers.h"
#include "util/clock.h"
#include "util/mem.h"
#include "wire/jsonrpc.h"

enum {
    NAMES_OF_USER = 4,
    NEW_NAME_COST = 100, /* of a session's `meets`: all members ask again */
};

struct named_computer {
    const char *user_id;
    const struct computer *computer;
};

static bool has_name(const struct computer *k)
{
    return k != NULL && k->dht[0] != '\0' && k->key[0] != '\0';
}

static void tell_group(const struct call *c, const char *group_id)
{
    struct peers_walk w = {.rpc = c->rpc, .group_id = group_id};
    struct client_session *s;
    size_t length;
    char *line = jsonrpc_write_notification(
        "group.names", json_pack("{s:s}", "group_id", group_id), &length);

    while ((s = rpc_peers_next(&w)) != NULL) {
        if (s != c->session &&
            has_name(
                computers_find(c->rpc->computers, s->user_id, s->computer))) {
            sessions_send(c->rpc->sessions, s, line, length);
        }
    }
    free(line);
}

static int take_name(struct call *c, const char *name)
{
    struct client_session *s = c->session;
    struct computer *k =
        computers_find(c->rpc->computers, s->user_id, s->computer);
    const struct record_member *m;
    size_t cursor = 0;

    if (k == NULL || !tunnel_is_name(name)) {
        return call_refuse(c, P2P_EINVAL, "%s", err_text(P2P_EINVAL));
    }
    if (strcmp(k->dht, name) == 0) {
        return 0;
    }
    if (!ratelimit_take(&s->meets, NEW_NAME_COST, clock_now_ms())) {
        return call_refuse_for_now(c, 60 * NEW_NAME_COST / SESSIONS_MEETS);
    }
    memcpy(k->dht, name, sizeof k->dht);
    computers_touch(c->rpc->computers, s->user_id);
    while ((m = registry_user_next(c->rpc->registry, s->user_id, RECORD_MEMBER,
                                   &cursor)) != NULL) {
        tell_group(c, m->group_id);
    }
    return 0;
}

/* By user, and then the one that was heard last first. */
static int compare_computers(const void *left, const void *right)
{
    const struct named_computer *a = left, *b = right;
    const int order = strcmp(a->user_id, b->user_id);

    if (order != 0) {
        return order;
    }
    return (a->computer->heard < b->computer->heard) -
           (a->computer->heard > b->computer->heard);
}

/* Of the group, sorted; free() them. */
static struct named_computer *collect(const struct call *c, size_t *count)
{
    struct named_computer *all = mem_alloc(sizeof *all);
    const struct record_member *m;
    size_t cursor = 0;

    *count = 0;
    while ((m = registry_group_next(c->rpc->registry, c->group->id,
                                    RECORD_MEMBER, &cursor)) != NULL) {
        const struct computer *k;
        size_t n = 0;

        all = mem_resize(all, *count + COMPUTERS_MAX, sizeof *all);
        while ((k = computers_at(c->rpc->computers, m->user_id, n++)) != NULL) {
            if (has_name(k)) {
                all[(*count)++] = (struct named_computer){m->user_id, k};
            }
        }
    }
    qsort(all, *count, sizeof *all, compare_computers);
    return all;
}

static json_t *list_names(const struct call *c)
{
    json_t *names = json_object();
    size_t count;
    struct named_computer *all = collect(c, &count);

    for (size_t i = 0;
         i < count && json_object_size(names) < TUNNEL_GROUP_NAMES; i++) {
        if (i < NAMES_OF_USER ||
            all[i - NAMES_OF_USER].user_id != all[i].user_id) {
            char *key = mem_join(all[i].user_id, all[i].computer->id);

            json_object_set_new(names, key, json_string(all[i].computer->dht));
            free(key);
        }
    }
    free(all);
    return names;
}

int rpc_names_exchange(struct call *c, json_t **result)
{
    const char *name = NULL;

    if (jsonrpc_get_text(c->params, "dht", false, TUNNEL_NAME_SIZE - 1, &name,
                         &c->error) < 0 ||
        (name != NULL && take_name(c, name) < 0)) {
        return c->error.code;
    }
    *result = json_pack("{s:o}", "names", list_names(c));
    return 0;
}
