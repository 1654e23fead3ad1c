/* SPDX-License-Identifier: MIT */
/* A member's copy.ask and copy.confirm at a hub. What the hub passes on is
 * short, stays in the group, names the true sender, and goes no further. */
#include "config.h"

#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/group_parts.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/peers/member/membership.h"
#include "engine/sync/lan/trackerless_copy.h"
#include "engine/sync/lan/trackerless_hub.h"
#include "engine/sync/lan/lanmsg.h"
#include "engine/sync/lan/talk.h"
#include "net/loop.h"
#include "tests/fuzz/fuzz.h"

enum { SENDER, MEMBER, OUTSIDER, LINES, NOTICE_BYTES = 2048 };

struct neighbour {
    bool is_member;
};

struct talk {
    struct neighbour to;
};

static struct core core;
static struct group lab;
static struct lan hub = {.core = &core, .id = "hub"};
static struct talk talks[LINES] = {{{true}}, {{true}}, {{false}}};
static struct trackerless_conn lines[LINES] = {
    {.key = "0", .other.id = "sender"},
    {.key = "1", .other.id = "member"},
    {.key = "2", .other.id = "outsider"}};
static const struct membership_user users[] = {{.id = "ann"}, {.id = "ben"}};
static bool is_second_hop, is_answering;

/* ---- Stand-ins for the engine: everybody holds the item "held" ----------- */

struct group *group_find_id(struct core *c, const char *id)
{
    (void)c;
    return strcmp(id, "lab") == 0 ? &lab : NULL;
}

const char *group_id(const struct group *g)
{
    (void)g;
    return "lab";
}

struct membership *group_membership(const struct group *g)
{
    (void)g;
    return NULL;
}

const struct membership_user *membership_find(const struct membership *m,
                                              const char *key)
{
    (void)m;
    return key[0] - '0' < OUTSIDER ? &users[key[0] - '0'] : NULL;
}

struct index_row *index_active_hex(const struct index *x, const char *hash)
{
    static struct index_row row = {.group_id = "lab"};

    (void)x;
    return strcmp(hash, "held") == 0 ? &row : NULL;
}

bool neighbour_is_in(const struct neighbour *n, const struct group *g)
{
    return g != NULL && n->is_member;
}

bool neighbour_has(const struct neighbour *n, const char *hash)
{
    (void)n;
    return strcmp(hash, "held") == 0;
}

const struct catalog_offer *neighbour_offer(const struct neighbour *n,
                                            const char *hash)
{
    static const struct catalog_offer whole = {.has_all = true};

    return neighbour_has(n, hash) ? &whole : NULL;
}

const struct lanmsg_forwarded *neighbour_forwarded(const struct neighbour *n,
                                                   const char *hash)
{
    (void)n;
    (void)hash;
    return NULL;
}

struct trackerless_conn *trackerless_hub_find(const struct lan *l,
                                              uint64_t ticket)
{
    (void)l;
    return ticket < LINES ? &lines[ticket] : NULL;
}

const char *profile_user_id(const struct profile *p)
{
    (void)p;
    return "me";
}

const char *profile_computer(struct profile *p)
{
    (void)p;
    return "here";
}

int64_t loop_now_ms(const struct loop *l)
{
    (void)l;
    return 0;
}

int64_t core_json_integer(json_t *object, const char *key)
{
    return json_integer_value(json_object_get(object, key));
}

/* ---- What comes out ------------------------------------------------------ */

void talk_notify(struct talk *t, const char *method, json_t *params)
{
    REQUIRE(t->to.is_member);
    REQUIRE(json_dumpb(params, NULL, 0, JSON_COMPACT) < NOTICE_BYTES);
    if (is_answering) {
        REQUIRE(t == &talks[SENDER] && !json_object_get(params, "user_id"));
    } else {
        REQUIRE(!is_second_hop);
        REQUIRE(strcmp(method, "copy.ask") == 0
                    ? t != &talks[SENDER]
                    : strcmp(lanmsg_text(params, "user_id"),
                             users[SENDER].id) == 0);
        is_second_hop = true;
        trackerless_copy_hear(&lines[SENDER], method, params);
        is_second_hop = false;
    }
    json_decref(params);
}

static void on_asked(struct core *c, json_t *question)
{
    (void)c;
    is_answering = true;
    trackerless_copy_confirm(&hub, question);
    is_answering = false;
}

static void on_confirmed(struct core *c, json_t *answer)
{
    (void)c;
    REQUIRE(strcmp(lanmsg_text(answer, "waiter"), hub.id) == 0);
    REQUIRE(json_object_get(answer, "user_id") != NULL);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const struct trackerless_copy_ops ops = {on_asked, on_confirmed};
    json_t *params = json_loadb((const char *)data, size, 0, NULL);

    trackerless_copy_set_ops(&hub, &ops);
    TAILQ_INIT(&hub.lines);
    for (size_t i = 0; i < LINES; i++) {
        lines[i].lan = &hub;
        lines[i].neighbour = &talks[i].to;
        lines[i].other.talk = &talks[i];
        lines[i].other.way.ticket = i;
        ratelimit_init(&lines[i].copy_notices, 100, 100, 0);
        TAILQ_INSERT_TAIL(&hub.lines, &lines[i], link);
    }
    trackerless_copy_hear(&lines[SENDER], "copy.ask", params);
    trackerless_copy_hear(&lines[SENDER], "copy.confirm", params);
    trackerless_copy_hear(&lines[OUTSIDER], "copy.ask", params);
    trackerless_copy_hear(&lines[OUTSIDER], "copy.confirm", params);
    json_decref(params);
    return 0;
}
