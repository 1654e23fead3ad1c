/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/membernames.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/pubkey.h"
#include "engine/core/session/session_dht.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/profile/profile.h"
#include "trust/roster.h"
#include "util/mem.h"

struct names_call {
    struct core *core;
    char group_id[CARD_ID_SIZE];
};

static bool is_allowed(const struct core *c, const struct group *g)
{
    return profile_key(c->profile) != NULL &&
           session_dht_is_allowed(c->session, group_pin(g));
}

void membernames_own(const struct core *c, char out[TUNNEL_NAME_SIZE])
{
    char *info = mem_printf("p2p dht name 1 %s", profile_computer(c->profile));
    uint8_t secret[32], bytes[TUNNEL_LETTERS];

    pubkey_secret(profile_key(c->profile), secret);
    pubkey_expand(secret, sizeof secret, info, bytes, sizeof bytes);
    mem_wipe(secret, sizeof secret);
    tunnel_name_from(bytes, out);
    free(info);
}

/* `key` is "USER_ID/COMPUTER". */
static bool is_well_formed(const char *key, const json_t *name)
{
    return strlen(key) == CARD_ID_SIZE + MEMBERNAMES_COMPUTER_SIZE - 1 &&
           json_is_string(name) && tunnel_is_name(json_string_value(name));
}

static void store(struct group *g, json_t *told)
{
    json_t *names = json_object(), *name;
    const char *key;
    char *text;

    json_object_foreach(told, key, name)
    {
        if (json_object_size(names) < TUNNEL_GROUP_NAMES &&
            is_well_formed(key, name)) {
            json_object_set(names, key, name);
        }
    }
    text = json_dumps(names, JSON_COMPACT | JSON_SORT_KEYS);
    group_set_note(g, "dht", "names", text);
    free(text);
    json_decref(names);
}

static void on_names(void *arg, int code, const char *text, json_t *result)
{
    struct names_call *call = arg;
    struct group *g =
        code == 0 ? group_find_id(call->core, call->group_id) : NULL;

    (void)text;
    if (g != NULL) {
        store(g, json_object_get(result, "names"));
    }
    free(call);
}

void membernames_exchange(struct core *c, const struct group *g)
{
    char own[TUNNEL_NAME_SIZE];
    struct names_call *call;

    if (!is_allowed(c, g)) {
        return;
    }
    call = mem_alloc(sizeof *call);
    call->core = c;
    memcpy(call->group_id, group_id(g), sizeof call->group_id);
    membernames_own(c, own);
    route_call(c, group_name(g), "group.names",
               json_pack("{s:s,s:s}", "group", group_name(g), "dht", own),
               on_names, call);
}

/* Parse a cached name. Returns false if it is malformed, is not a current
 * member's, or is this computer's. */
static bool read_entry(const struct core *c, const struct group *g,
                       const char *key, const json_t *name,
                       struct membername *out)
{
    char user_id[CARD_ID_SIZE];
    const struct roster_member *m;

    (void)snprintf(user_id, sizeof user_id, "%.*s", CARD_ID_SIZE - 1, key);
    m = roster_find(group_roster(g), user_id);
    if (m == NULL || !is_well_formed(key, name)) {
        return false;
    }
    out->who = &m->card;
    memcpy(out->computer, key + CARD_ID_SIZE, sizeof out->computer);
    memcpy(out->name, json_string_value(name), sizeof out->name);
    return m != group_me(g) ||
           strcmp(out->computer, profile_computer(c->profile)) != 0;
}

size_t membernames_list(const struct core *c, const struct group *g,
                        struct membername out[TUNNEL_GROUP_NAMES])
{
    const char *text = group_note(g, "dht", "names"), *key;
    json_t *names, *name;
    size_t count = 0;

    if (text == NULL || !is_allowed(c, g)) {
        return 0;
    }
    names = json_loads(text, 0, NULL);
    json_object_foreach(names, key, name)
    {
        if (count < TUNNEL_GROUP_NAMES &&
            read_entry(c, g, key, name, &out[count])) {
            count++;
        }
    }
    json_decref(names);
    return count;
}

size_t membernames_count(const struct core *c, const struct group *g)
{
    struct membername names[TUNNEL_GROUP_NAMES];

    return membernames_list(c, g, names);
}
