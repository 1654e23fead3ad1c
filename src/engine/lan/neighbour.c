/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/lan/neighbour.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/group/group.h"
#include "engine/group/route.h"
#include "engine/index/index.h"
#include "engine/lan/lanmsg.h"
#include "engine/lan/talk.h"
#include "engine/store/serials.h"
#include "engine/tracker/catalog.h"
#include "engine/tracker/membership.h"
#include "engine/transfer/filelist.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_pool.h"
#include "engine/transfer/transfer_row.h"
#include "engine/transfer/transfer_view.h"
#include "net/loop.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/peermsg.h"

/* Of the sets only the keys matter. */
struct neighbour {
    struct neighbour_setup is;
    struct core *core;
    struct map *groups; /* set of the ids that he has named */
    struct map *offers; /* hash in hex -> struct catalog_offer, signed */
    bool has_listed;    /* all that he held at the beginning is there */
    struct map *told;   /* set of the hashes that we have offered */
    struct map *due;    /* set of those that he is to hear of */
    struct timer *soon; /* tells him */
};

static const struct membership_user *member_in(const struct neighbour *n,
                                               const struct group *g)
{
    return g != NULL ? membership_find(group_membership(g), n->is.key) : NULL;
}

static bool is_common(const struct neighbour *n, const struct group *g)
{
    return member_in(n, g) != NULL &&
           map_get_text(n->groups, group_id(g)) != NULL;
}

/* The group of a file, if it is a common one. */
static const struct group *group_of(const struct neighbour *n,
                                    const struct listing *l)
{
    const struct group *g = group_find_id(n->core, l->group);

    return is_common(n, g) ? g : NULL;
}

static bool is_gone(const struct neighbour *n, const struct group *g,
                    const struct listing *l)
{
    const struct serials *seen = filelist_seen(n->core->files, group_name(g));

    return l->serial < serials_newest(seen, l) ||
           serials_is_withdrawn(seen, l) || serials_is_gone(seen, l);
}

static bool locate(const struct neighbour *n, const struct catalog_offer *o,
                   struct endpoint *out)
{
    const struct group *g = group_of(n, &o->listing);

    *out = (struct endpoint){.has_all = o->has_all, .count = 1};
    memcpy(out->id, n->is.id, sizeof out->id);
    memcpy(out->addresses[0], n->is.address, sizeof out->addresses[0]);
    return g != NULL && !route_is_open(n->core, group_name(g)) &&
           endpoint_key(member_in(n, g)->id, n->is.id, out->key);
}

/* Tell the download of this file that he has it, or not any more. While the
 * tracker answers, that knows more of him. */
static void introduce(const struct neighbour *n, const struct catalog_offer *o,
                      bool is_there)
{
    const struct index_row *row = index_listed(n->core->index, &o->listing);
    struct transfer *t = row != NULL ? row->transfer : NULL;
    struct endpoint p;

    if (t == NULL || transfer_was_complete(t) || !locate(n, o, &p)) {
        return;
    }
    if (is_there) {
        transfer_add_peer(t, &p);
    } else {
        transfer_drop_peer(t, p.key);
    }
    core_stir(n->core);
}

static void introduce_all(const struct neighbour *n, bool is_there)
{
    const struct catalog_offer *o;
    size_t cursor = 0;

    while ((o = map_next(n->offers, &cursor, NULL, NULL)) != NULL) {
        introduce(n, o, is_there);
    }
}

static void show_groups(const struct neighbour *n)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(n->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (map_get_text(n->groups, group_id(g)) != NULL) {
            filelist_hear(n->core->files, group_name(g), NULL);
        }
    }
}

/* ---- Telling ------------------------------------------------------------ */

bool neighbour_describe(struct core *c, const struct index_row *row,
                        struct catalog_offer *out)
{
    if (row == NULL || !transfer_row_is_announced(row) || row->is_withdrawn) {
        return false;
    }
    *out = (struct catalog_offer){.piece_count = row->piece_count,
                                  .piece_length = row->piece_length,
                                  .files = row->is_directory ? row->files : 1,
                                  .is_directory = row->is_directory,
                                  .has_all =
                                      row->transfer == NULL ||
                                      transfer_bytes_left(row->transfer) == 0};
    return transfer_row_listing(c, row, &out->listing);
}

static bool is_in_common_group(const struct neighbour *n,
                               const struct index_row *row)
{
    return row != NULL && is_common(n, group_find_id(n->core, row->group_id));
}

/* Nothing is read for who is no member. */
static bool is_for_him(const struct neighbour *n, const struct index_row *row,
                       struct catalog_offer *out)
{
    return is_in_common_group(n, row) &&
           neighbour_describe(n->core, row, out) &&
           !is_gone(n, group_find_id(n->core, row->group_id), &out->listing);
}

static void add_item(struct neighbour *n, const uint8_t *hash, json_t *rows)
{
    const struct catalog_offer *his;
    struct catalog_offer own;
    char hex[CARD_HASH_SIZE];

    hex_encode(hash, MANIFEST_HASH, hex);
    if (is_for_him(n, index_get(n->core->index, hash), &own)) {
        map_put(n->told, hash, MANIFEST_HASH, n);
        json_array_append_new(rows, lanmsg_write_offer(&own));
    } else if (map_remove(n->told, hash, MANIFEST_HASH) != NULL) {
        json_array_append_new(rows, json_string(hex));
    }
    his = map_get_text(n->offers, hex);
    if (his != NULL) {
        introduce(n, his, true);
    }
}

static bool take_due(struct neighbour *n, size_t *cursor,
                     uint8_t hash[MANIFEST_HASH])
{
    const void *key;

    if (map_next(n->due, cursor, &key, NULL) == NULL) {
        return false;
    }
    memcpy(hash, key, MANIFEST_HASH);
    map_remove(n->due, hash, MANIFEST_HASH);
    return true;
}

static void on_soon(void *arg)
{
    struct neighbour *n = arg;
    uint8_t hashes[NEIGHBOUR_BATCH][MANIFEST_HASH];
    json_t *rows = json_array();
    size_t cursor = 0, count = 0;

    while (count < NEIGHBOUR_BATCH && take_due(n, &cursor, hashes[count])) {
        count++;
    }
    for (size_t i = 0; i < count; i++) {
        add_item(n, hashes[i], rows);
    }
    talk_notify(
        n->is.talk, "lan.items",
        json_pack("{s:o,s:b}", "items", rows, "more", map_count(n->due) > 0));
    neighbour_go_on(n);
}

void neighbour_go_on(struct neighbour *n)
{
    if (map_count(n->due) > 0 && talk_has_room(n->is.talk) &&
        !timer_is_running(n->soon)) {
        timer_start(n->soon, 1);
    }
}

/* He does not even learn that something moves in other groups. */
void neighbour_item_changed(struct neighbour *n, const uint8_t hash[32])
{
    if (map_get(n->told, hash, MANIFEST_HASH) != NULL ||
        is_in_common_group(n, index_get(n->core->index, hash))) {
        map_put(n->due, hash, MANIFEST_HASH, n);
        neighbour_go_on(n);
    }
}

void neighbour_tell_history(struct neighbour *n, const struct group *g,
                            const struct peermsg_history *h)
{
    if (member_in(n, g) != NULL) {
        talk_notify(n->is.talk, "lan.history",
                    lanmsg_write_history(group_id(g), h));
    }
}

static void tell_head(struct neighbour *n, const struct group *g)
{
    struct peermsg_history h = {.kind = PEERMSG_HEAD,
                                .length = group_roster(g)->count};

    memcpy(h.head, group_roster(g)->head, sizeof h.head);
    neighbour_tell_history(n, g, &h);
}

void neighbour_look(struct neighbour *n)
{
    const struct group *g;
    size_t cursor = 0;

    show_groups(n);
    while ((g = map_next(n->core->groups, &cursor, NULL, NULL)) != NULL) {
        tell_head(n, g);
        if (member_in(n, g) == NULL) {
            map_remove_text(n->groups, group_id(g));
        }
    }
    introduce_all(n, true);
}

static json_t *pack_part(const struct manifest *m, size_t offset)
{
    size_t left = manifest_size(m) - offset;
    size_t size = left < MANIFEST_PART ? left : MANIFEST_PART;
    uint8_t *data = mem_alloc(size);
    json_t *result;
    char *text;

    manifest_copy(m, offset, size, data);
    text = base64_encode(data, size);
    result = json_pack("{s:s}", "data", text);
    free(text);
    free(data);
    return result;
}

/* What the parameters name, if we offer it to him. */
static struct index_row *find_offered(const struct neighbour *n, json_t *params,
                                      struct catalog_offer *own)
{
    uint8_t hash[MANIFEST_HASH];
    struct index_row *row = NULL;

    if (hex_decode(lanmsg_text(params, "hash"), hash, sizeof hash) == 0) {
        row = index_get(n->core->index, hash);
    }
    return is_for_him(n, row, own) ? row : NULL;
}

json_t *neighbour_answer(struct neighbour *n, const char *method,
                         json_t *params)
{
    struct catalog_offer own;
    struct index_row *row = find_offered(n, params, &own);
    bool is_coming = transfer_must_wait(n->core, row);
    const struct transfer *t = is_coming ? NULL : transfer_of(n->core, row);
    int64_t part = core_json_integer(params, "part"), parts;

    if (t == NULL) {
        return is_coming ? json_null() : NULL;
    }
    parts =
        (int64_t)(manifest_size(transfer_manifest(t)) - 1) / MANIFEST_PART + 1;
    if (strcmp(method, "item.get") == 0) {
        return json_pack("{s:I}", "parts", (json_int_t)parts);
    }
    if (strcmp(method, "item.get_part") == 0 && part >= 0 && part < parts) {
        return pack_part(transfer_manifest(t), (size_t)part * MANIFEST_PART);
    }
    return NULL;
}

/* ---- Hearing ------------------------------------------------------------ */

static void begin_group(struct neighbour *n, const struct group *g)
{
    const struct index_row *row;
    size_t cursor = 0;

    map_put_text(n->groups, group_id(g), n);
    tell_head(n, g); /* at the last one he may not have known us there */
    while ((row = index_next(n->core->index, group_name(g), &cursor)) != NULL) {
        map_put(n->due, row->hash, MANIFEST_HASH, n);
    }
    timer_start(n->soon, 1); /* also to say that there is nothing */
}

static bool hear_history(struct neighbour *n, json_t *params)
{
    const struct group *g =
        group_find_id(n->core, lanmsg_text(params, "group"));
    const struct membership_user *he = member_in(n, g);
    struct gossip_way way = n->is.way;
    struct peermsg_history h;

    if (!lanmsg_read_history(params, &h)) {
        return false;
    }
    if (he != NULL) {
        if (!is_common(n, g)) {
            begin_group(n, g);
        }
        (void)hex_decode(group_roster(g)->group, way.item, sizeof way.item);
        gossip_hear(n->core->gossip, group_name(g), he->name, &way, &h);
    }
    return true;
}

static void drop_offer(struct neighbour *n, const char *hash)
{
    struct catalog_offer *o = map_remove_text(n->offers, hash);

    if (o != NULL) {
        introduce(n, o, false);
        --*n->is.total;
        free(o);
    }
}

/* The signature is checked here, or a false one could hide another's file. */
static bool take_offer(struct neighbour *n, const struct catalog_offer *o)
{
    const struct listing *l = &o->listing;
    const struct catalog_offer *old = map_get_text(n->offers, l->hash);
    const struct group *g = group_of(n, l);

    if (g == NULL || (old == NULL && (map_count(n->offers) == NEIGHBOUR_FILES ||
                                      *n->is.total == NEIGHBOUR_TOTAL))) {
        return true;
    }
    if ((old == NULL || !listing_equal(&old->listing, l)) &&
        !listing_is_signed(l)) {
        return false;
    }
    if (is_gone(n, g, l)) {
        talk_notify(n->is.talk, "lan.gone",
                    json_pack("{s:s,s:I}", "hash", l->hash, "serial",
                              (json_int_t)l->serial));
        return true;
    }
    *n->is.total += old == NULL;
    free(map_put_text(n->offers, l->hash, mem_dup(o, sizeof *o)));
    introduce(n, o, true);
    if (n->has_listed) {
        filelist_hear(n->core->files, group_name(g), l);
    }
    return true;
}

static bool hear_items(struct neighbour *n, json_t *params)
{
    json_t *rows = json_object_get(params, "items");
    struct catalog_offer o;

    if (json_array_size(rows) > NEIGHBOUR_BATCH) {
        return false;
    }
    for (size_t i = 0; i < json_array_size(rows); i++) {
        json_t *row = json_array_get(rows, i);

        if (json_is_string(row)) {
            drop_offer(n, json_string_value(row));
        } else if (!lanmsg_read_offer(row, &o) || !take_offer(n, &o)) {
            return false;
        }
    }
    n->has_listed |= !json_is_true(json_object_get(params, "more"));
    show_groups(n);
    return true;
}

/* Withdrawals are not signed: only who could withdraw a file is believed. */
static void hear_gone(struct neighbour *n, json_t *params)
{
    struct catalog_offer own;
    const struct index_row *row = find_offered(n, params, &own);
    const struct listing *l = &own.listing;
    const struct roster_member *he;
    const struct group *g;

    if (row == NULL) {
        return;
    }
    g = group_of(n, l);
    he = roster_find_key(group_roster(g), n->is.key);
    if (l->serial == (uint64_t)core_json_integer(params, "serial") &&
        (he->role >= ROSTER_ADMIN || strcmp(he->card.id, l->by) == 0)) {
        filelist_note_gone(n->core->files, group_name(g), l);
        if (is_gone(n, g, l)) { /* all neighbours are told */
            n->core->on_item(n->core, row->hash);
        }
    }
}

bool neighbour_hear(struct neighbour *n, const char *method, json_t *params)
{
    if (strcmp(method, "lan.history") == 0) {
        return hear_history(n, params);
    }
    if (strcmp(method, "lan.items") == 0) {
        return hear_items(n, params);
    }
    if (strcmp(method, "lan.gone") == 0) {
        hear_gone(n, params);
    } else if (strcmp(method, "lan.ping") == 0) {
        talk_notify(n->is.talk, "lan.pong", NULL);
    }
    return true;
}

/* ---- Looking, and life -------------------------------------------------- */

bool neighbour_is_in(const struct neighbour *n, const struct group *g)
{
    return n->has_listed && is_common(n, g);
}

bool neighbour_has(const struct neighbour *n, const char *hash)
{
    const struct catalog_offer *o = map_get_text(n->offers, hash);

    return o != NULL && group_of(n, &o->listing) != NULL;
}

bool neighbour_locate(const struct neighbour *n, const char *hash,
                      struct endpoint *out)
{
    const struct catalog_offer *o = map_get_text(n->offers, hash);

    return o != NULL && locate(n, o, out);
}

void neighbour_list(const struct neighbour *n, const struct group *g,
                    struct catalog *k)
{
    const struct catalog_offer *o;
    size_t cursor = 0;

    if (is_common(n, g)) {
        while ((o = map_next(n->offers, &cursor, NULL, NULL)) != NULL) {
            catalog_put_offer(k, o);
        }
    }
}

struct neighbour *neighbour_new(const struct neighbour_setup *setup)
{
    struct neighbour *n = mem_calloc(1, sizeof *n);

    n->is = *setup;
    n->core = setup->core;
    n->groups = map_new();
    n->offers = map_new();
    n->told = map_new();
    n->due = map_new();
    n->soon = timer_new(n->core->loop, on_soon, n);
    neighbour_look(n);
    return n;
}

void neighbour_free(struct neighbour *n)
{
    if (n == NULL) {
        return;
    }
    introduce_all(n, false);
    show_groups(n);
    *n->is.total -= map_count(n->offers);
    map_free(n->groups, NULL);
    map_free(n->offers, free);
    map_free(n->told, NULL);
    map_free(n->due, NULL);
    timer_free(n->soon);
    free(n);
}
