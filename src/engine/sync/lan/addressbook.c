/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/addressbook.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/peers/member/introduce.h"
#include "engine/sync/lan/lanmsg.h"
#include "engine/sync/transfer/announce.h"
#include "trust/history.h"
#include "trust/roster.h"
#include "util/clock.h"
#include "util/hex.h"

#define SUBJECT "met"

enum {
    PEERS_MAX = 64, /* peers read from one tracker message */
    /* For this long after a group has moved, a tracker may still report members
     * who are no longer connected to it. */
    STALE_SECONDS = 60,
};

static bool has(const struct endpoint *p, const char *address)
{
    for (size_t i = 0; i < p->count; i++) {
        if (strcmp(p->addresses[i], address) == 0) {
            return true;
        }
    }
    return false;
}

static void append(struct endpoint *p, const char *address)
{
    struct peermsg_address a;

    if (p->count < ADDRESSBOOK_EACH && address != NULL &&
        introduce_from_text(address, &a) && !has(p, address)) {
        introduce_to_text(&a, p->addresses[p->count++]);
    }
}

static void read_list(json_t *note, const char *name, struct endpoint *out)
{
    json_t *list = json_object_get(note, name);

    for (size_t i = 0; i < json_array_size(list); i++) {
        append(out, json_string_value(json_array_get(list, i)));
    }
}

static json_t *write_list(const struct endpoint *p)
{
    json_t *list = json_array();

    for (size_t i = 0; i < p->count && i < ADDRESSBOOK_EACH; i++) {
        json_array_append_new(list, json_string(p->addresses[i]));
    }
    return list;
}

bool addressbook_get(const struct group *g, const char *user_id,
                     struct addressbook_entry *out)
{
    const char *text = group_note(g, SUBJECT, user_id);
    json_t *note = text != NULL ? json_loads(text, 0, NULL) : NULL;

    *out = (struct addressbook_entry){
        .time = core_json_integer(note, "time"),
        .entries = (uint32_t)core_json_integer(note, "entries")};
    read_list(note, "addresses", &out->at);
    read_list(note, "closed", &out->closed);
    json_decref(note);
    return out->at.count + out->closed.count > 0;
}

bool addressbook_has_any(const struct group *g)
{
    const struct roster *r = group_roster(g);

    for (uint32_t i = 0; i < r->member_count; i++) {
        if (group_note(g, SUBJECT, r->members[i].card.id) != NULL) {
            return true;
        }
    }
    return false;
}

static void store(struct group *g, const char *user_id,
                  const struct addressbook_entry *e)
{
    json_t *note =
        json_pack("{s:o,s:o,s:I,s:I}", "addresses", write_list(&e->at),
                  "closed", write_list(&e->closed), "time", (json_int_t)e->time,
                  "entries", (json_int_t)e->entries);
    char *text = json_dumps(note, JSON_COMPACT);

    if (e->at.count + e->closed.count > 0 &&
        roster_find(group_roster(g), user_id) != NULL) {
        group_set_note(g, SUBJECT, user_id, text);
    }
    free(text);
    json_decref(note);
}

/* Whether an address in `by` supersedes `address`. A computer keeps its port,
 * so the same port, family and scope mean that its IP address has changed. The
 * old one may belong to a stranger. */
static bool is_replaced(const char *address, const struct endpoint *by)
{
    struct peermsg_address old, now;

    for (size_t i = 0; i < by->count; i++) {
        if (introduce_from_text(address, &old) &&
            introduce_from_text(by->addresses[i], &now) &&
            old.port == now.port && old.is_v6 == now.is_v6 &&
            introduce_scope(&old) == introduce_scope(&now)) {
            return true;
        }
    }
    return false;
}

/* Put the `named` addresses first in the entry. If none of them is new, the
 * order is left alone, because each change costs a disk write. */
static void merge(struct addressbook_entry *e, const struct endpoint *named,
                  int64_t time)
{
    const struct endpoint *known = &e->at;
    struct endpoint all = {.count = 0};
    bool is_new = false;

    for (size_t i = 0; i < named->count && i < ADDRESSBOOK_EACH; i++) {
        is_new |= !has(known, named->addresses[i]);
        append(&all, named->addresses[i]);
    }
    for (size_t i = 0; i < known->count; i++) {
        if (!is_replaced(known->addresses[i], named)) {
            append(&all, known->addresses[i]);
        }
    }
    if (is_new) {
        e->at = all;
        e->time = time;
    }
}

static bool has_just_moved(const struct group *g)
{
    const struct history *h = group_history(g);
    uint32_t n = h->roster->count - 1;

    while (n > 0 && h->entries[n]->act != ENTRY_MEET) {
        n--;
    }
    return n > 0 && h->entries[n]->time > clock_wall() - STALE_SECONDS;
}

/* Whether the peer is expected to accept connections. Only public addresses are
 * tested for that, so an untested private one counts as reachable. */
static bool is_open(const struct endpoint *p)
{
    struct peermsg_address a;

    return p->callable == CALLABLE_OPEN ||
           (p->callable == CALLABLE_UNKNOWN &&
            introduce_from_text(p->addresses[0], &a) &&
            introduce_scope(&a) != IPSCOPE_FAR);
}

void addressbook_put_peer(struct group *g, const struct endpoint *p)
{
    struct addressbook_entry e;
    char user_id[CARD_ID_SIZE];

    snprintf(user_id, sizeof user_id, "%.*s", CARD_ID_SIZE - 1, p->key);
    if (!addressbook_get(g, user_id, &e) || !has_just_moved(g)) {
        e.entries = group_roster(g)->count;
    }
    if (is_open(p)) {
        merge(&e, p, clock_wall());
    } else if (p->count > 0) {
        e.closed = *p;
    }
    store(g, user_id, &e);
}

void addressbook_put_peers(struct core *c, struct group *g, json_t *list)
{
    json_t *peers = json_object_get(list, "peers");
    struct endpoint p;

    for (size_t i = 0; i < json_array_size(peers) && i < PEERS_MAX; i++) {
        if (announce_read_peer(c->announce, json_array_get(peers, i), &p)) {
            addressbook_put_peer(g, &p);
        }
    }
}

void addressbook_put_address(struct group *g, const char *user_id,
                             const char *address, int64_t time)
{
    int64_t now = clock_wall();
    struct endpoint named = {.count = 0};
    struct addressbook_entry e;

    append(&named, address);
    (void)addressbook_get(g, user_id, &e);
    if (time >= e.time || time >= now) { /* our clock may have been set back */
        merge(&e, &named, time < now ? time : now);
        store(g, user_id, &e);
    }
}

void addressbook_set_current(struct group *g, const char *user_id)
{
    struct addressbook_entry e;

    if (addressbook_get(g, user_id, &e)) {
        e.entries = group_roster(g)->count;
        store(g, user_id, &e);
    }
}
