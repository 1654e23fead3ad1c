/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/lan/neighbour.h"

#include <stdatomic.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/catalog/catalog_paths.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/serials.h"
#include "engine/local/update/versions.h"
#include "engine/peers/member/membership.h"
#include "engine/sync/lan/addressbook.h"
#include "engine/sync/lan/lanmsg.h"
#include "engine/sync/lan/talk.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_row.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "trust/history.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"
#include "wire/patch.h"
#include "wire/peermsg.h"

enum {
    FORWARD_MS = 50, /* gathers what many holders report at once */
    DUE_MAX = 2 * NEIGHBOUR_TOTAL, /* all files went, and as many others came */
};

/* The last heads that were told in a group, and whether its tracker was away.
 */
struct neighbour_group {
    char our_head[ENTRY_HASH_SIZE], his_head[ENTRY_HASH_SIZE];
    uint32_t his_length; /* 0: he has not named the group */
    bool are_we_away, is_he_away;
};

/* An item.get with a base, on its way through a worker. */
struct neighbour_patch_job {
    struct neighbour *asker;  /* the loop's; NULL: the talk has ended */
    atomic_bool is_abandoned; /* the asker has left; read by the worker */
    struct profiledb *db;
    struct listing listing;
    struct manifest *manifest;
    uint8_t base[MANIFEST_HASH];
    int64_t joined; /* of the asker's struct roster_member */
    json_t *whole;  /* the answer if there is no patch */
    struct patch_bytes patch;
};

/* Of the sets only the keys matter. */
struct neighbour {
    struct neighbour_setup is;
    struct core *core;
    struct map *groups;    /* id -> struct neighbour_group */
    struct map *offers;    /* hash in hex -> struct catalog_offer, signed */
    struct map *forwarded; /* the same -> struct lanmsg_forwarded */
    json_t *named;         /* user id -> how often `forwarded` has it */
    bool has_listed;       /* all that he knew at the beginning is there */
    struct map *told;      /* set of the hashes that we have offered */
    struct map *passed;    /* set of those that we have forwarded */
    struct map *due;       /* set of those that he is to hear of */
    struct timer *soon;    /* tells him */
    /* Or NULL. A talk has one request at a time. */
    struct neighbour_patch_job *job;
};

static const struct membership_user *member_in(const struct neighbour *n,
                                               const struct group *g)
{
    return g != NULL ? membership_find(group_membership(g), n->is.key) : NULL;
}

static const struct neighbour_group *common(const struct neighbour *n,
                                            const struct group *g)
{
    const struct neighbour_group *s =
        member_in(n, g) != NULL ? map_get_text(n->groups, group_id(g)) : NULL;

    return s != NULL && s->his_length > 0 ? s : NULL;
}

static bool is_common(const struct neighbour *n, const struct group *g)
{
    return common(n, g) != NULL;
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

static const struct group *away_group(const struct neighbour *n,
                                      const struct listing *l)
{
    const struct group *g = group_of(n, l);

    return g != NULL && !route_is_writable(n->core, group_name(g)) ? g : NULL;
}

/* Without an address he is met through a hub. */
static bool place(const struct group *g, const struct lanmsg_holder *h,
                  struct endpoint *out)
{
    struct addressbook_entry e;

    (void)addressbook_get(g, h->user_id, &e);
    *out = e.at;
    out->has_all = h->has_all;
    memcpy(out->id, h->id, sizeof out->id);
    return roster_find(group_roster(g), h->user_id) != NULL &&
           endpoint_key(h->user_id, h->id, out->key);
}

static bool locate(const struct neighbour *n, const struct catalog_offer *o,
                   struct endpoint *out)
{
    const struct group *g = away_group(n, &o->listing);

    *out = (struct endpoint){.has_all = o->has_all, .count = 1};
    memcpy(out->id, n->is.id, sizeof out->id);
    memcpy(out->addresses[0], n->is.address, sizeof out->addresses[0]);
    return g != NULL && endpoint_key(member_in(n, g)->id, n->is.id, out->key);
}

size_t neighbour_locate(const struct neighbour *n, const char *hash,
                        struct endpoint *out, size_t max)
{
    const struct catalog_offer *o = map_get_text(n->offers, hash);
    const struct lanmsg_forwarded *f = map_get_text(n->forwarded, hash);
    const struct group *g = f != NULL ? away_group(n, &f->offer.listing) : NULL;
    size_t count = max > 0 && o != NULL && locate(n, o, out);

    for (size_t i = 0; g != NULL && i < f->count && count < max; i++) {
        count += place(g, &f->holders[i], &out[count]);
    }
    return count;
}

static struct transfer *download_of(const struct neighbour *n,
                                    const struct listing *l)
{
    const struct index_row *row =
        l != NULL ? index_active_hex(n->core->index, l->hash) : NULL;
    struct transfer *t = row != NULL ? row->transfer : NULL;

    return t != NULL && !transfer_was_complete(t) ? t : NULL;
}

/* Tell the download of this file who has it. While the tracker answers, that
 * knows more. */
static void introduce(const struct neighbour *n, const char *hash)
{
    struct transfer *t = download_of(n, neighbour_listing(n, hash));
    struct endpoint holders[1 + LANMSG_HOLDERS];
    size_t count =
        t != NULL ? neighbour_locate(n, hash, holders, 1 + LANMSG_HOLDERS) : 0;

    for (size_t i = 0; i < count; i++) {
        transfer_add_peer(t, &holders[i]);
        core_stir(n->core);
    }
}

static void introduce_all(const struct neighbour *n)
{
    const struct transfer *t;
    char hex[CARD_HASH_SIZE];
    size_t cursor = 0;

    while ((t = index_next_transfer(n->core->index, &cursor)) != NULL) {
        hex_encode(transfer_manifest(t)->hash, MANIFEST_HASH, hex);
        introduce(n, hex);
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
    return transfer_row_listing(c, row, &out->listing) &&
           out->listing.signature[0] != '\0';
}

/* The list usually has the path, which spares reading the manifest. */
char *neighbour_served_path(struct core *c, const struct index_row *row)
{
    const struct catalog *k = filelist_loaded(c->files, row->group);
    const struct catalog_file *f;
    char hex[CARD_HASH_SIZE], *path;
    struct manifest *m;

    if (row->is_directory || !catalog_paths_may_be_served(row->name)) {
        return NULL;
    }
    hex_encode(row->hash, MANIFEST_HASH, hex);
    f = k != NULL ? catalog_get(k, hex) : NULL;
    if (f != NULL && f->path != NULL) {
        return mem_strdup(f->path);
    }
    m = transfer_read_manifest(c, row);
    path = m != NULL ? manifest_listed_path(m->info, m->info_size) : NULL;
    manifest_free(m);
    return path;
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

static size_t path_size(const struct catalog_offer *o)
{
    return o->path != NULL ? strlen(o->path) + 1 : 0;
}

/* Returns the bytes of the paths that it has added. */
static size_t add_item(struct neighbour *n, const uint8_t *hash, json_t *rows,
                       json_t *forwarded)
{
    const struct index_row *row = index_active(n->core->index, hash);
    size_t bytes = 0;
    struct lanmsg_forwarded others;
    struct catalog_offer own;
    char hex[CARD_HASH_SIZE];

    hex_encode(hash, MANIFEST_HASH, hex);
    if (is_for_him(n, row, &own)) {
        char *path = neighbour_served_path(n->core, row);

        own.path = path;
        bytes += path_size(&own);
        map_put(n->told, hash, MANIFEST_HASH, n);
        json_array_append_new(rows, lanmsg_write_offer(&own));
        free(path);
    } else if (map_remove(n->told, hash, MANIFEST_HASH) != NULL) {
        json_array_append_new(rows, json_string(hex));
    }
    if (n->is.ops->forward(n->is.line, hex, &others)) {
        bytes += path_size(&others.offer);
        map_put(n->passed, hash, MANIFEST_HASH, n);
        json_array_append_new(forwarded, lanmsg_write_forwarded(&others));
    } else if (map_remove(n->passed, hash, MANIFEST_HASH) != NULL) {
        json_array_append_new(forwarded, json_string(hex));
    }
    introduce(n, hex);
    return bytes;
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
    json_t *rows = json_array(), *forwarded = json_array();
    size_t cursor = 0, count = 0;

    while (count < NEIGHBOUR_BATCH && take_due(n, &cursor, hashes[count])) {
        count++;
    }
    for (size_t i = 0, bytes = 0; i < count; i++) {
        if (bytes < NEIGHBOUR_PATHS) {
            bytes += add_item(n, hashes[i], rows, forwarded);
        } else {
            map_put(n->due, hashes[i], MANIFEST_HASH, n);
        }
    }
    talk_notify(n->is.talk, "lan.items",
                json_pack("{s:o,s:o,s:b}", "items", rows, "forwarded",
                          forwarded, "more", map_count(n->due) > 0));
    neighbour_go_on(n);
}

void neighbour_go_on(struct neighbour *n)
{
    if (map_count(n->due) > 0 && talk_has_room(n->is.talk) &&
        !timer_is_running(n->soon)) {
        timer_start(n->soon, 1);
    }
}

static void tell_gone(const struct neighbour *n, const struct listing *l)
{
    talk_notify(n->is.talk, "lan.gone",
                json_pack("{s:s,s:I}", "hash", l->hash, "serial",
                          (json_int_t)l->serial));
}

/* He does not even learn that something moves in other groups. */
void neighbour_item_changed(struct neighbour *n, const uint8_t hash[32])
{
    char hex[CARD_HASH_SIZE];
    const struct catalog_offer *his;

    hex_encode(hash, MANIFEST_HASH, hex);
    his = map_get_text(n->offers, hex);
    if (his != NULL && group_of(n, &his->listing) != NULL &&
        neighbour_offer(n, hex) == NULL) {
        tell_gone(n, &his->listing);
    }
    if (map_get(n->told, hash, MANIFEST_HASH) != NULL ||
        map_get(n->passed, hash, MANIFEST_HASH) != NULL ||
        is_in_common_group(n, index_active(n->core->index, hash))) {
        map_put(n->due, hash, MANIFEST_HASH, n);
        neighbour_go_on(n);
    }
}

void neighbour_retell(struct neighbour *n, const char *hash)
{
    uint8_t bytes[MANIFEST_HASH];

    /* Offers that come and go would pile up for one who reads slowly. */
    if (map_count(n->due) < DUE_MAX &&
        hex_decode(hash, bytes, sizeof bytes) == 0) {
        map_put(n->due, bytes, sizeof bytes, n);
    }
    if (talk_has_room(n->is.talk) && !timer_is_running(n->soon)) {
        timer_start(n->soon, FORWARD_MS);
    }
}

void neighbour_retell_all(struct neighbour *n, const struct neighbour *of,
                          const struct group *g)
{
    const struct catalog_offer *o;
    size_t cursor = 0;

    while ((o = map_next(of->offers, &cursor, NULL, NULL)) != NULL) {
        if (strcmp(o->listing.group, group_roster(g)->group) == 0) {
            neighbour_retell(n, o->listing.hash);
        }
    }
}

static struct neighbour_group *state_in(struct neighbour *n,
                                        const struct group *g)
{
    struct neighbour_group *s = map_get_text(n->groups, group_id(g));

    if (s == NULL) {
        s = mem_calloc(1, sizeof *s);
        map_put_text(n->groups, group_id(g), s);
    }
    return s;
}

void neighbour_tell_history(struct neighbour *n, const struct group *g,
                            const struct peermsg_history *h)
{
    struct neighbour_group *s;
    json_t *params;

    if (member_in(n, g) == NULL) {
        return;
    }
    s = state_in(n, g);
    s->are_we_away = !route_is_writable(n->core, group_name(g));
    memcpy(s->our_head, h->head, sizeof s->our_head);
    params = lanmsg_write_history(group_id(g), h);
    json_object_set_new(params, "away", json_boolean(s->are_we_away));
    talk_notify(n->is.talk, "lan.history", params);
}

static void tell_head(struct neighbour *n, const struct group *g)
{
    struct peermsg_history h = {.kind = PEERMSG_HEAD,
                                .length = group_roster(g)->count};

    memcpy(h.head, group_roster(g)->head, sizeof h.head);
    neighbour_tell_history(n, g, &h);
}

/* A difference is repeated, since gossip drops heads while it checks a page. */
static bool is_head_due(const struct neighbour *n, const struct group *g)
{
    const struct neighbour_group *s = map_get_text(n->groups, group_id(g));
    const char *head = group_roster(g)->head;

    return s == NULL || strcmp(s->our_head, head) != 0 ||
           (s->his_length > 0 && strcmp(s->his_head, head) != 0) ||
           s->are_we_away == route_is_writable(n->core, group_name(g));
}

void neighbour_look(struct neighbour *n)
{
    const struct group *g;
    size_t cursor = 0;

    while ((g = map_next(n->core->groups, &cursor, NULL, NULL)) != NULL) {
        if (member_in(n, g) == NULL) {
            struct neighbour_group *s = map_remove_text(n->groups, group_id(g));

            if (s != NULL) {
                filelist_hear(n->core->files, group_name(g), NULL);
            }
            free(s);
        } else if (is_head_due(n, g)) {
            tell_head(n, g);
            filelist_hear(n->core->files, group_name(g), NULL);
            introduce_all(n);
        }
    }
}

static json_t *pack_part(const struct manifest *m, size_t offset,
                         const char *name, bool takes_zstd)
{
    size_t left = manifest_size(m) - offset;
    size_t size = left < MANIFEST_PART ? left : MANIFEST_PART;
    uint8_t *data = mem_alloc(size);
    struct patch_bytes compressed = {NULL, 0};
    json_t *result;
    char *text;

    manifest_copy(m, offset, size, data);
    if (takes_zstd) {
        compressed = patch_compress(data, size);
    }
    text = compressed.size > 0 ? base64_encode(compressed.data, compressed.size)
                               : base64_encode(data, size);
    result = json_pack("{s:s}", compressed.size > 0 ? "zstd" : name, text);
    free(compressed.data);
    free(text);
    free(data);
    return result;
}

/* As at the tracker, each version after the base must have been signed since
 * the asker joined. Our history shows that only if we skipped none of them, or
 * the base itself is that new. PATCH_CHAIN_MAX bounds the work. */
static void patch_work(void *arg)
{
    struct neighbour_patch_job *j = arg;
    const struct manifest *m = j->manifest;
    struct manifest *old = NULL;
    struct version v;
    bool ok = !atomic_load(&j->is_abandoned) &&
              versions_get(j->db, &j->listing, j->base, &v) == 0;
    const bool is_base_new = ok && v.listing.entries > j->joined;
    size_t steps = 0;

    for (; ok && memcmp(v.hash, m->hash, MANIFEST_HASH) != 0; steps++) {
        const struct version last = v;

        ok = versions_get(j->db, &j->listing, last.successor, &v) == 0 &&
             v.listing.entries > j->joined && steps < PATCH_CHAIN_MAX;
    }
    ok = ok && (is_base_new || manifest_distance(m, j->base) == steps);
    if (ok && versions_load(j->db, &j->listing, j->base, m, &old, NULL) == 0) {
        j->patch = patch_between(old, m);
    }
    manifest_free(old);
}

static void patch_drop(void *arg)
{
    struct neighbour_patch_job *j = arg;

    manifest_free(j->manifest);
    json_decref(j->whole);
    free(j->patch.data);
    free(j);
}

static void patch_done(void *arg)
{
    struct neighbour_patch_job *j = arg;
    char *text = base64_encode(j->patch.data, j->patch.size);

    if (j->asker != NULL) {
        j->asker->job = NULL;
        talk_reply(j->asker->is.talk, 0,
                   j->patch.size > 0 ? json_pack("{s:[s]}", "patches", text)
                                     : json_incref(j->whole));
    }
    free(text);
    patch_drop(j);
}

/* Takes `whole` and replies later, unless the request names no base. A hub
 * gets only a patch that both it and the member behind it may have. */
static bool start_patch(struct neighbour *n, struct signed_manifest own,
                        json_t *params, json_t *whole)
{
    json_t *behind = json_object_get(params, "asker");
    const char *base = lanmsg_text(behind != NULL ? behind : params, "base");
    const int64_t joined = core_json_integer(behind, "joined");
    const struct roster_member *asker =
        roster_find_key(group_roster(group_of(n, own.listing)), n->is.key);
    struct neighbour_patch_job j = {.asker = n, .listing = *own.listing};

    if (asker == NULL || hex_decode(base, j.base, sizeof j.base) < 0) {
        return false;
    }
    j.db = profile_db(n->core->profile);
    j.manifest = manifest_ref(own.manifest);
    j.joined = joined > asker->joined ? joined : asker->joined;
    j.whole = whole;
    n->job = mem_dup(&j, sizeof j);
    disk_submit(n->core->port, &(struct disk_job){.work = patch_work,
                                                  .done = patch_done,
                                                  .drop = patch_drop,
                                                  .arg = n->job,
                                                  .class = DISK_NORMAL});
    return true;
}

/* What the parameters name, if we offer it to him. */
static struct index_row *find_offered(const struct neighbour *n, json_t *params,
                                      struct catalog_offer *own)
{
    uint8_t hash[MANIFEST_HASH];
    struct index_row *row = NULL;

    if (hex_decode(lanmsg_text(params, "hash"), hash, sizeof hash) == 0) {
        row = index_active(n->core->index, hash);
    }
    return is_for_him(n, row, own) ? row : NULL;
}

bool neighbour_answer(struct neighbour *n, const char *method, json_t *params)
{
    struct catalog_offer own;
    struct index_row *row = find_offered(n, params, &own);
    bool is_coming = transfer_must_wait(n->core, row);
    const struct transfer *t = is_coming ? NULL : transfer_of(n->core, row);
    const struct manifest *m = t != NULL ? transfer_manifest(t) : NULL;
    const bool takes_zstd = json_is_true(json_object_get(params, "zstd"));
    int64_t part = core_json_integer(params, "part");
    int64_t parts =
        m != NULL ? (int64_t)(manifest_size(m) - 1) / MANIFEST_PART + 1 : 0;
    json_t *result = NULL;

    if (is_coming) {
        return false;
    }
    if (parts > 0 && strcmp(method, "item.get") == 0) {
        result = parts == 1 && json_is_true(json_object_get(params, "inline"))
                     ? pack_part(m, 0, "info", takes_zstd)
                     : json_pack("{s:I}", "parts", (json_int_t)parts);
        if (start_patch(n, (struct signed_manifest){&own.listing, m}, params,
                        result)) {
            return true;
        }
    } else if (strcmp(method, "item.get_part") == 0 && part >= 0 &&
               part < parts) {
        result = pack_part(m, (size_t)part * MANIFEST_PART, "data", takes_zstd);
    }
    talk_reply(n->is.talk, result != NULL ? 0 : P2P_ENOENT, result);
    return true;
}

/* ---- Hearing ------------------------------------------------------------ */

static void begin_group(struct neighbour *n, const struct group *g)
{
    const struct index_row *row;
    size_t cursor = 0;

    tell_head(n, g); /* at the last one he may not have known us there */
    while ((row = index_next_copy(n->core->index, group_name(g), &cursor)) !=
           NULL) {
        map_put(n->due, row->hash, MANIFEST_HASH, n);
    }
    timer_start(n->soon, 1); /* also to say that there is nothing */
}

/* He hears of no change while he has the tracker, so it would go stale. */
static void recall_forwarded(struct neighbour *n)
{
    const void *hash;
    size_t cursor = 0;

    while (map_next(n->passed, &cursor, &hash, NULL) != NULL) {
        map_put(n->due, hash, MANIFEST_HASH, n);
    }
    neighbour_go_on(n);
}

static void take_state(struct neighbour *n, const struct group *g,
                       const struct peermsg_history *h, bool is_away)
{
    struct neighbour_group *s = state_in(n, g);
    bool is_first = s->his_length == 0, was_away = s->is_he_away;

    s->his_length = h->length;
    memcpy(s->his_head, h->head, sizeof s->his_head);
    s->is_he_away = is_away;
    if (is_first) {
        begin_group(n, g);
    } else if (was_away && !is_away) {
        recall_forwarded(n);
    }
    if (is_first || is_away != was_away) {
        n->is.ops->on_state(n->is.line, g);
    }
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
        take_state(n, g, &h, json_is_true(json_object_get(params, "away")));
        (void)hex_decode(group_roster(g)->group, way.item, sizeof way.item);
        gossip_hear(n->core->gossip, group_name(g), he->name, &way, &h);
    }
    return true;
}

static void drop_offer(struct neighbour *n, const char *hash)
{
    struct catalog_offer *o = map_remove_text(n->offers, hash);
    struct transfer *t = o != NULL ? download_of(n, &o->listing) : NULL;
    struct endpoint p;

    if (t != NULL && locate(n, o, &p)) {
        transfer_drop_peer(t, p.key);
        core_stir(n->core);
    }
    if (o != NULL) {
        n->is.ops->on_offer(n->is.line, &o->listing);
        --*n->is.total;
        free(o);
    }
}

static bool has_room_for(const struct neighbour *n, const struct map *offers,
                         const struct listing *l)
{
    return group_of(n, l) != NULL && (map_get_text(offers, l->hash) != NULL ||
                                      (map_count(offers) < NEIGHBOUR_FILES &&
                                       *n->is.total < NEIGHBOUR_TOTAL));
}

/* Checked on arrival, or a false one could hide another's file. */
static bool is_signed(const struct neighbour *n, const struct listing *l)
{
    return n->is.ops->is_checked(n->is.line, l) || listing_is_signed(l);
}

/* Store a copy of the struct of `size` bytes that begins with `o`. The path is
 * copied into the same allocation. */
static void keep(struct neighbour *n, struct map *offers,
                 const struct catalog_offer *o, size_t size)
{
    struct catalog_offer *entry = mem_alloc(size + path_size(o));
    const struct listing *l = &entry->listing;

    memcpy(entry, o, size);
    if (o->path != NULL) {
        entry->path = memcpy((char *)entry + size, o->path, path_size(o));
    }
    *n->is.total += map_get_text(offers, l->hash) == NULL;
    free(map_put_text(offers, l->hash, entry));
    introduce(n, l->hash);
    if (n->has_listed) {
        filelist_hear(n->core->files, group_name(group_of(n, l)), l);
    }
}

static bool take_offer(struct neighbour *n, json_t *row)
{
    struct catalog_offer o;
    const struct listing *l = &o.listing;
    const struct catalog_offer *old;
    bool is_new;

    if (json_is_string(row)) {
        drop_offer(n, json_string_value(row));
        return true;
    }
    if (!lanmsg_read_offer(row, &o)) {
        return false;
    }
    if (!has_room_for(n, n->offers, l)) {
        return true;
    }
    if (!is_signed(n, l)) {
        return false;
    }
    if (is_gone(n, group_of(n, l), l)) {
        tell_gone(n, l);
        return true;
    }
    /* A repeated offer is not forwarded again, or two hubs would never end. */
    old = map_get_text(n->offers, l->hash);
    is_new = old == NULL || old->has_all != o.has_all ||
             !listing_equal(&old->listing, l);
    if (is_new) {
        keep(n, n->offers, &o, sizeof o);
        n->is.ops->on_offer(n->is.line, l);
    }
    return true;
}

static void count_holders(struct neighbour *n, const struct lanmsg_forwarded *f,
                          int step)
{
    for (size_t i = 0; f != NULL && i < f->count; i++) {
        const char *id = f->holders[i].user_id;
        int64_t count = core_json_integer(n->named, id) + step;

        if (count > 0) {
            json_object_set_new(n->named, id, json_integer(count));
        } else {
            json_object_del(n->named, id);
        }
    }
}

static bool take_forwarded(struct neighbour *n, json_t *row)
{
    struct lanmsg_forwarded f, *old;
    const struct listing *l = &f.offer.listing;

    if (json_is_string(row)) {
        old = map_remove_text(n->forwarded, json_string_value(row));
        *n->is.total -= old != NULL;
        count_holders(n, old, -1);
        free(old);
        return true;
    }
    if (!lanmsg_read_forwarded(row, &f) || !is_signed(n, l)) {
        return false;
    }
    if (has_room_for(n, n->forwarded, l) && !is_gone(n, group_of(n, l), l)) {
        count_holders(n, map_get_text(n->forwarded, l->hash), -1);
        count_holders(n, &f, 1);
        keep(n, n->forwarded, &f.offer, sizeof f);
    }
    return true;
}

static bool hear_items(struct neighbour *n, json_t *params)
{
    json_t *rows = json_object_get(params, "items");
    json_t *forwarded = json_object_get(params, "forwarded");

    if (json_array_size(rows) > NEIGHBOUR_BATCH ||
        json_array_size(forwarded) > NEIGHBOUR_BATCH) {
        return false;
    }
    for (size_t i = 0; i < json_array_size(rows); i++) {
        if (!take_offer(n, json_array_get(rows, i))) {
            return false;
        }
    }
    for (size_t i = 0; i < json_array_size(forwarded); i++) {
        if (!take_forwarded(n, json_array_get(forwarded, i))) {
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
    }
    return true;
}

/* ---- Looking, and life -------------------------------------------------- */

const char *neighbour_user_in(const struct neighbour *n, const struct group *g)
{
    const struct membership_user *u = n != NULL ? member_in(n, g) : NULL;

    return u != NULL ? u->id : NULL;
}

bool neighbour_is_in(const struct neighbour *n, const struct group *g)
{
    return n->has_listed && is_common(n, g);
}

bool neighbour_is_away(const struct neighbour *n, const struct group *g)
{
    return is_common(n, g) && common(n, g)->is_he_away;
}

bool neighbour_is_synced(const struct neighbour *n, const struct group *g)
{
    const struct neighbour_group *s = common(n, g);

    return s != NULL &&
           history_has(group_history(g), s->his_length - 1, s->his_head);
}

bool neighbour_is_current(const struct neighbour *n, const struct group *g)
{
    const struct neighbour_group *s = common(n, g);

    return s != NULL && strcmp(s->his_head, group_roster(g)->head) == 0;
}

bool neighbour_names(const struct neighbour *n, const char *user_id)
{
    return json_object_get(n->named, user_id) != NULL;
}

const struct listing *neighbour_listing(const struct neighbour *n,
                                        const char *hash)
{
    const struct catalog_offer *o = map_get_text(n->offers, hash);
    const struct lanmsg_forwarded *f = map_get_text(n->forwarded, hash);

    return o != NULL ? &o->listing : f != NULL ? &f->offer.listing : NULL;
}

bool neighbour_has(const struct neighbour *n, const char *hash)
{
    const struct listing *l = neighbour_listing(n, hash);

    return l != NULL && group_of(n, l) != NULL;
}

const struct catalog_offer *neighbour_offer(const struct neighbour *n,
                                            const char *hash)
{
    const struct catalog_offer *o = map_get_text(n->offers, hash);
    const struct group *g = o != NULL ? group_of(n, &o->listing) : NULL;

    return g != NULL && !is_gone(n, g, &o->listing) ? o : NULL;
}

const struct lanmsg_forwarded *neighbour_forwarded(const struct neighbour *n,
                                                   const char *hash)
{
    return map_get_text(n->forwarded, hash);
}

void neighbour_list(const struct neighbour *n, const struct group *g,
                    bool is_forwarded, struct catalog *k)
{
    const struct lanmsg_forwarded *f;
    const struct catalog_offer *o;
    size_t cursor = 0;

    if (!is_common(n, g)) {
        return;
    }
    while (!is_forwarded && (o = map_next(n->offers, &cursor, NULL, NULL))) {
        catalog_put_offer(k, o);
    }
    while (is_forwarded && (f = map_next(n->forwarded, &cursor, NULL, NULL))) {
        o = map_get_text(n->offers, f->offer.listing.hash);
        catalog_put_forwarded(k, &f->offer,
                              f->seeders + (o != NULL && o->has_all),
                              f->leechers + (o != NULL && !o->has_all));
    }
}

struct neighbour *neighbour_new(const struct neighbour_setup *setup)
{
    struct neighbour *n = mem_calloc(1, sizeof *n);

    n->is = *setup;
    n->core = setup->core;
    n->groups = map_new();
    n->offers = map_new();
    n->forwarded = map_new();
    n->named = json_object();
    n->told = map_new();
    n->passed = map_new();
    n->due = map_new();
    n->soon = timer_new(n->core->loop, on_soon, n);
    neighbour_look(n);
    return n;
}

void neighbour_free(struct neighbour *n)
{
    const struct catalog_offer *o;
    size_t cursor = 0;

    if (n == NULL) {
        return;
    }
    while ((o = map_next(n->offers, &cursor, NULL, NULL)) != NULL) {
        drop_offer(n, o->listing.hash);
    }
    if (n->job != NULL) {
        n->job->asker = NULL;
        atomic_store(&n->job->is_abandoned, true);
    }
    show_groups(n);
    *n->is.total -= map_count(n->forwarded);
    map_free(n->groups, free);
    map_free(n->offers, NULL);
    map_free(n->forwarded, free);
    json_decref(n->named);
    map_free(n->told, NULL);
    map_free(n->passed, NULL);
    map_free(n->due, NULL);
    timer_free(n->soon);
    free(n);
}
