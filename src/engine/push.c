/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/push.h"

#include <string.h>

#include "engine/core/diary/diary.h"
#include "engine/core/state/core.h"
#include "engine/front/command/fetches.h"
#include "engine/front/command/grouplist.h"
#include "engine/front/command/itemcmd.h"
#include "engine/front/command/newscmd.h"
#include "engine/front/computer/logout.h"
#include "engine/front/computer/sessioncmd.h"
#include "engine/front/copies/copywait.h"
#include "engine/front/host/hostcmd.h"
#include "engine/front/status/status.h"
#include "engine/front/web/webcover.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/certify.h"
#include "engine/group/history/group.h"
#include "engine/group/history/groupescrow.h"
#include "engine/group/history/route.h"
#include "engine/group/reach/reach.h"
#include "engine/group/reach/reach_consent.h"
#include "engine/local/index/index.h"
#include "engine/peers/member/endpoint.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/oldversion/oldversion_access.h"
#include "engine/sync/share/sharing_version.h"
#include "engine/sync/transfer/announce.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/intl.h"
#include "wire/manifest.h"

enum {
    PUSH_BURST = 2000,   /* pushes that each cost a notice or a call; */
    PUSH_EVERY_MS = 100, /* after them one so often */
};

/* What is dropped stands in the lists all the same. */
static bool may_cost(int64_t *spent_ms)
{
    int64_t now = clock_now_ms();

    if (*spent_ms - now >= (int64_t)PUSH_BURST * PUSH_EVERY_MS) {
        return false;
    }
    *spent_ms = (*spent_ms > now ? *spent_ms : now) + PUSH_EVERY_MS;
    return true;
}

/* A member that a push must have; "?" keeps sentences whole without it. */
static const char *text_of(json_t *params, const char *key)
{
    const char *text = json_string_value(json_object_get(params, key));

    return text != NULL ? text : "?";
}

static void on_requested(struct core *c, json_t *params)
{
    diary_add(c->diary, (struct lately_news){
                            .kind = LATELY_ASKS,
                            .user = text_of(params, "user"),
                            .group = text_of(params, "group"),
                            .detail = json_string_value(
                                json_object_get(params, "message")),
                        });
    core_notice(c, NOTICE_ASK, text_of(params, "group"), NULL,
                _("%s asks to join %s"), text_of(params, "user"),
                text_of(params, "group"));
    grouplist_refresh(c->lists);
}

static void on_rejected(struct core *c, json_t *params)
{
    const char *reason = json_string_value(json_object_get(params, "reason"));
    const char *group = text_of(params, "group");

    if (reason != NULL && reason[0] != '\0') {
        core_notice(c, NOTICE_WARNING, group, NULL,
                    _("%s did not accept you: %s"), group, reason);
    } else {
        core_notice(c, NOTICE_WARNING, group, NULL, _("%s did not accept you"),
                    group);
    }
    grouplist_refresh(c->lists);
}

/* A request does not wait any more. */
static void on_group_changed(struct core *c, json_t *params)
{
    (void)params;
    grouplist_refresh(c->lists);
}

static void on_hosts(struct core *c, json_t *params)
{
    (void)params;
    hostcmd_offers_notified(c->host);
}

/* Who came and left. */
static void on_presence(struct core *c, json_t *params)
{
    grouplist_presence(c->lists, params);
    newscmd_presence(c->news, params);
    hostcmd_offers_changed(c->host, text_of(params, "group"));
}

/* By the operator, who can end what his tracker does for a group, but not the
 * group. Asking brings his refusal. */
static void on_deleted(struct core *c, json_t *params)
{
    struct group *g = group_find(c, text_of(params, "group"));

    if (g != NULL) {
        group_doubt(g);
    }
}

static void on_published(struct core *c, json_t *params)
{
    uint8_t hash[MANIFEST_HASH];

    /* A tracker that had lost the item did not note who holds it. */
    if (hex_decode(text_of(params, "hash"), hash, sizeof hash) == 0 &&
        index_active(c->index, hash) != NULL) {
        announce_item(c->announce, hash, NULL);
    }
    filelist_push(c->files, "item.published", params);
}

/* Whether the group lists the hash of a copy under another author, whose next
 * version is then none of that copy. */
static bool has_other_author(struct core *c, const char *hash)
{
    const struct index_row *row = index_get_hex(c->index, hash);
    const struct catalog *k =
        row != NULL ? filelist_loaded(c->files, row->group) : NULL;
    const struct catalog_file *f = k != NULL ? catalog_get(k, hash) : NULL;

    return f != NULL && strcmp(f->by, row->by) != 0;
}

static void on_unpublished(struct core *c, json_t *params)
{
    uint8_t hash[MANIFEST_HASH];
    bool is_replaced = json_object_get(params, "replaced_by") != NULL;

    if (hex_decode(text_of(params, "hash"), hash, sizeof hash) == 0) {
        if (!is_replaced) {
            fetches_note_withdrawal(c, text_of(params, "group"),
                                    text_of(params, "hash"));
            oldversion_access_note_withdrawal(c, text_of(params, "group"),
                                              text_of(params, "hash"));
        }
        local_copies_end_requests(c, hash, is_replaced);
        if (!(is_replaced && sharing_is_replaced(c, hash)) &&
            !mirrors_unpublished(c->mirrors, hash, is_replaced)) {
            const bool is_other = has_other_author(c, text_of(params, "hash"));

            if (!is_replaced) {
                webcover_withdrawn(c, text_of(params, "group"),
                                   text_of(params, "hash"),
                                   text_of(params, "by"));
            }
            local_copies_retire(c, hash,
                                is_other ? _("its author or an admin")
                                         : text_of(params, "by"),
                                is_replaced && !is_other);
        }
    }
    filelist_push(c->files, "item.unpublished", params);
}

static void on_certified(struct core *c, json_t *params)
{
    const char *name = json_string_value(json_object_get(params, "group"));
    struct group *g = name != NULL ? group_find(c, name) : NULL;

    if (g != NULL) {
        certify_members(c, g, NULL, NULL);
    }
}

static void on_counts(struct core *c, json_t *params)
{
    filelist_push(c->files, "item.counts", params);
    status_note_change(c);
}

static void on_swarm(struct core *c, json_t *params)
{
    announce_push(c->announce, params);
}

static const struct {
    const char *method;
    void (*handle)(struct core *c, json_t *params);
} pushes[] = {
    {"account.revoked", logout_ordered},
    {"account.receipt", sessioncmd_receipt},
    {"group.requested", on_requested},
    {"group.rejected", on_rejected},
    {"group.changed", on_group_changed},
    {"group.presence", on_presence}, /* of its members */
    {"group.hosts", on_hosts},
    {"group.deleted", on_deleted},
    {"group.certified", on_certified},
    {"item.published", on_published},
    {"item.unpublished", on_unpublished},
    {"item.counts", on_counts},
    {"swarm.changed", on_swarm},
    {"copy.asked", copywait_asked},
    {"copy.confirmed", copywait_confirmed},
};

static bool is_costly(size_t i)
{
    return pushes[i].handle == on_requested || pushes[i].handle == on_hosts ||
           pushes[i].handle == copywait_asked ||
           pushes[i].handle == logout_ordered ||
           pushes[i].handle == on_rejected || pushes[i].handle == on_certified;
}

/* A tracker has no say about the files of another one's groups. */
static bool is_meddling(struct core *c, const char *pin, json_t *params)
{
    uint8_t hash[MANIFEST_HASH];
    const struct index_row *row =
        hex_decode(text_of(params, "hash"), hash, sizeof hash) == 0
            ? index_active(c->index, hash)
            : NULL;
    const struct group *g = row != NULL ? group_find(c, row->group) : NULL;

    return row != NULL && (g == NULL || strcmp(group_pin(g), pin) != 0);
}

/* A member has answered whether it relays: what waits tries again. */
static void retry_downloads(struct core *c)
{
    size_t cursor = 0;
    struct transfer *t;

    while ((t = index_next_transfer(c->index, &cursor)) != NULL) {
        (void)transfer_call_peers(t);
    }
}

static void on_reach(struct core *c, int64_t *spent_ms, const char *pin,
                     const char *method, json_t *params)
{
    const struct group *g = group_find_id(c, text_of(params, "group_id"));
    bool is_retry = strcmp(method, "reach.retry") == 0;

    if (!is_retry && strcmp(method, "reach.wanted") != 0 &&
        strcmp(method, "reach.asked") != 0) {
        reach_push(c->reach, pin, method, params);
    } else if (g == NULL || strcmp(group_pin(g), pin) != 0 ||
               !may_cost(spent_ms)) {
        return;
    } else if (is_retry) {
        retry_downloads(c);
    } else {
        reach_consent_push(c, g, method, params);
    }
}

void push_handle(struct core *c, int64_t *spent_ms, const char *pin,
                 const char *method, json_t *params)
{
    size_t i;

    if (strcmp(method, "group.entry") == 0) {
        group_push(c, pin, params);
        return;
    }
    if (strcmp(method, "group.peers") == 0) {
        if (may_cost(spent_ms)) {
            lan_hear_peers(c, pin, params);
        }
        return;
    }
    if (strcmp(method, "group.names") == 0 && may_cost(spent_ms)) {
        lan_hear_names(c, pin, params);
        return;
    }
    if (strcmp(method, "group.escrows") == 0 && may_cost(spent_ms)) {
        groupescrow_push(c, pin, params);
        return;
    }
    if (strncmp(method, "recovery.", strlen("recovery.")) == 0) {
        hostcmd_recovery_push(c->host, pin, method, params);
        return;
    }
    if (strncmp(method, "reach.", 6) == 0) {
        on_reach(c, spent_ms, pin, method, params);
        return;
    }
    if (is_meddling(c, pin, params)) {
        return;
    }
    route_relabel(c, pin, params);
    for (i = 0; i < sizeof pushes / sizeof pushes[0]; i++) {
        if (strcmp(pushes[i].method, method) == 0 &&
            (!is_costly(i) || may_cost(spent_ms))) {
            pushes[i].handle(c, params);
            return;
        }
    }
}
