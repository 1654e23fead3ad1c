/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_history.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tracker/online/attempts.h"
#include "tracker/rpc/call.h"
#include "tracker/store/reader.h"
#include "tracker/store/worker.h"
#include "trust/entry.h"
#include "trust/history.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"

enum { PAGE = 250, ENTRY_USUAL = 1024 /* bytes */ };

/* A page on its way from the database. */
struct history_load {
    struct call_load load; /* first */
    char group_id[RECORD_ID];
    int64_t from, until;
    json_t *entries; /* in the result */
};

static void add_entry(void *arg, const char *text, const char *signature)
{
    json_array_append_new(
        arg, json_pack("{s:s, s:s}", "text", text, "signature", signature));
}

static void read_entries(struct worker_job *job)
{
    struct history_load *l = (struct history_load *)job;

    if (reader_entries(l->load.reader, l->group_id, l->from, l->until,
                       add_entry, l->entries, &l->load.error) == 0) {
        l->load.line =
            jsonrpc_write_result(json_incref(l->load.id),
                                 json_incref(l->load.result), &l->load.length);
    }
}

/* Answer with a page of the first `count` entries, added to `result`. */
static int load(struct call *c, const struct record_group *g, int64_t count,
                int64_t from, json_t *result)
{
    struct history_load *l = mem_calloc(1, sizeof(*l));

    l->load.job.work = read_entries;
    l->load.job.done = call_load_end;
    memcpy(l->group_id, g->id, sizeof(l->group_id));
    l->from = from;
    l->until = from + PAGE < count ? from + PAGE : count;
    l->entries = json_array();
    json_object_update_new(result,
                           json_pack("{s:s, s:I, s:b, s:o}", "group_id", g->id,
                                     "count", (json_int_t)count, "hidden",
                                     g->is_hidden != 0, "entries", l->entries));
    c->session->promised =
        from < l->until ? (size_t)(l->until - from) * ENTRY_USUAL : 0;
    return call_load(c, &l->load, result);
}

/* How many entries somebody may see: all as a member, those until he left, or
 * the first one of a group that is listed. */
static int64_t count_for(const struct call *c, const struct record_group *g)
{
    const char *user_id = c->session->user_id;
    uint32_t left = roster_left(g->roster, user_id);

    if (roster_find(g->roster, user_id) != NULL) {
        return g->roster->count;
    }
    return left > 0 ? left : registry_is_shown(g, ROLE_NONE) ? 1 : 0;
}

/* What waits for somebody who is invited. */
static json_t *preview(const struct registry *r, const struct record_group *g)
{
    const struct record_item *newest = registry_newest_item(r, g->id);

    return json_pack(
        "{s:I, s:I, s:o*}", "files", (json_int_t)registry_group_files(r, g->id),
        "items", (json_int_t)registry_group_count(r, g->id, RECORD_ITEM),
        "newest",
        newest == NULL ? NULL
                       : json_pack("{s:s, s:I}", "name", newest->name, "size",
                                   (json_int_t)newest->size));
}

/* The refusal of an invitation that is used up. Only the stored entry has the
 * number of its places. */
struct refusal_load {
    struct call_load load; /* first */
    char group_id[RECORD_ID];
    int64_t number, used_at;
    char inviter[TEXT_NAME_MAX + 1];
};

static void add_places(void *arg, const char *text, const char *signature)
{
    struct refusal_load *l = arg;
    struct entry *entry = NULL;

    if (entry_read_known(text, signature, &entry, NULL) == 0 &&
        entry->act == ENTRY_INVITE && strcmp(entry->argument[2], "1") != 0) {
        err_set(&l->load.error, P2P_EACCES,
                "this invitation was used at %lld by the last of %s; ask %s",
                (long long)l->used_at, entry->argument[2], l->inviter);
    }
    entry_free(entry);
}

static void read_places(struct worker_job *job)
{
    struct refusal_load *l = (struct refusal_load *)job;

    err_set(&l->load.error, P2P_EACCES, "this invitation was used at %lld",
            (long long)l->used_at);
    (void)reader_entries(l->load.reader, l->group_id, l->number, l->number + 1,
                         add_places, l, &(struct err){0});
}

static int refuse_invitation(struct call *c, const struct record_group *g,
                             const struct record_entry *made)
{
    const struct record_entry *use = registry_last_use(c->rpc->registry, made);
    const struct roster_member *by = roster_find(g->roster, made->by_id);
    struct refusal_load *l;

    if (use == NULL || g->roster->is_deleted) {
        return call_refuse(c, P2P_EACCES, "this invitation is over");
    }
    l = mem_calloc(1, sizeof(*l));
    l->load.job.work = read_places;
    l->load.job.done = call_load_end;
    memcpy(l->group_id, made->group_id, sizeof(l->group_id));
    l->number = made->number;
    l->used_at = use->time;
    snprintf(l->inviter, sizeof(l->inviter), "%s",
             (by != NULL ? by : roster_first_owner(g->roster))->card.name);
    return call_load(c, &l->load, NULL);
}

/* Answer somebody who names an invitation that is open, or a member. */
static int load_for_invited(struct call *c, int64_t from)
{
    const struct registry *r = c->rpc->registry;
    const struct record_entry *n;
    const struct record_group *g;
    const struct roster_invite *i;
    uint8_t half[(RECORD_ID - 1) / 2];
    char hex[RECORD_ID];

    if (jsonrpc_get_hex(c->params, "invite", half, sizeof(half), &c->error) <
        0) {
        return c->error.code;
    }
    hex_encode(half, sizeof(half), hex);
    n = registry_invitation(r, hex);
    if (n == NULL) {
        return call_refuse(c, P2P_ENOENT, "no such group");
    }
    g = registry_group(r, n->group_id);
    i = g->roster->is_deleted ? NULL
                              : roster_find_invite(g->roster, n->invitation);
    if (i != NULL && i->end > clock_wall()) {
        attempts_invite(c->rpc->attempts, c->session->host, clock_now_ms());
    } else if (registry_member(r, g->id, c->session->user_id) == NULL) {
        return refuse_invitation(c, g, n);
    }
    return load(c, g, g->roster->count, from, preview(r, g));
}

int rpc_history_entries(struct call *c, json_t **result)
{
    const struct record_group *g;
    const struct registry *r = c->rpc->registry;
    const char *name = "";
    char group_id[RECORD_ID];
    int64_t count, from = 0;

    (void)result;
    if (jsonrpc_get_integer(c->params, "from", false, 0, HISTORY_ENTRIES_MAX,
                            &from, &c->error) < 0) {
        return c->error.code;
    }
    if (json_object_get(c->params, "invite") != NULL) {
        return load_for_invited(c, from);
    }
    if (!c->session->is_logged_in) {
        return call_refuse(c, P2P_ENOTLOGIN, "%s", err_text(P2P_ENOTLOGIN));
    }
    if (call_group_id(c, group_id) < 0 ||
        jsonrpc_get_text(c->params, "group", group_id[0] == '\0', TEXT_NAME_MAX,
                         &name, &c->error) < 0) {
        return c->error.code;
    }
    g = group_id[0] != '\0'
            ? registry_group(r, group_id)
            : registry_group_meant(r, name, c->session->user_id);
    count = g == NULL ? 0 : count_for(c, g);
    return count > 0 ? load(c, g, count, from, json_object())
                     : call_refuse(c, P2P_ENOENT, "no such group");
}
