/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_swarm.h"

#include <stdlib.h>
#include <string.h>

#include "tracker/online/itemrow.h"
#include "tracker/online/peercard.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_copy.h"
#include "tracker/rpc/rpc_peers.h"
#include "tracker/rpc/rpc_reach.h"
#include "util/buf.h"
#include "util/hex.h"
#include "wire/jsonrpc.h"

enum {
    EVENT_MAX = 16,
    BITMAP_MAX = 256 * 1024, /* two million pieces */
    SEEN_SLOTS = 2048,       /* twice RPC_SWARM_ITEMS */
};

/* Peers for a session, written as a list. */
struct swarm_listing {
    struct buf *out;
    const struct place_reader *reader;
    uint32_t count;
    /* Neighbours are written at once. The others wait here: from the front, or
     * from the back when they cannot be called. */
    struct swarmdb_peer later[SWARMDB_WANT_MAX];
    uint32_t front, back;
};

static void listing_init(struct swarm_listing *l, const struct call *c,
                         const struct client_session *reader)
{
    l->out = c->text;
    l->count = l->front = 0;
    l->back = SWARMDB_WANT_MAX;
    l->reader = &reader->reader;
}

static void add_peer(void *arg, const struct swarmdb_peer *p)
{
    struct swarm_listing *l = arg;

    if (l->count++ > 0) {
        buf_append_text(l->out, ",");
    }
    peercard_write(p->card, l->reader, p->have, p->is_seed, l->out);
}

static void sort_peer(void *arg, const struct swarmdb_peer *p)
{
    struct swarm_listing *l = arg;

    if (place_view(&p->card->place, l->reader) != PLACE_FAR) {
        add_peer(l, p);
    } else if (p->card->place.callable < CALLABLE_CLOSED) {
        l->later[l->front++] = *p;
    } else {
        l->later[--l->back] = *p;
    }
}

static void listing_end(struct swarm_listing *l)
{
    for (uint32_t i = 0; i < l->front; i++) {
        add_peer(l, &l->later[i]);
    }
    for (uint32_t i = l->back; i < SWARMDB_WANT_MAX; i++) {
        add_peer(l, &l->later[i]);
    }
    buf_append_text(l->out, "]}");
}

/* {"seeders","leechers","peers"} of a swarm as this session sees it. Returns
 * how many peers were named. */
static uint32_t write_swarm(const struct call *c, const uint8_t *hash,
                            uint32_t want)
{
    struct swarm_listing l;
    uint32_t seeders;
    uint32_t leechers;

    swarmdb_counts(c->rpc->swarmdb, hash, &seeders, &leechers);
    buf_printf(c->text, "{\"seeders\":%u,\"leechers\":%u,\"peers\":[", seeders,
               leechers);
    listing_init(&l, c, c->session);
    if (want > 0) {
        swarmdb_peers(c->rpc->swarmdb, hash, c->session->id, want, sort_peer,
                      &l);
    }
    listing_end(&l);
    return l.count;
}

static int get_want(struct call *c, int64_t *want)
{
    *want = SWARMDB_WANT;
    return jsonrpc_get_integer(c->params, "numwant", false, 0, INT32_MAX, want,
                               &c->error);
}

/* ---- Announce ----------------------------------------------------------- */

static int read_local(json_t *local, struct place *p)
{
    json_t *one;
    size_t i;

    if (local != NULL &&
        (!json_is_array(local) || json_array_size(local) > PLACE_LOCAL_MAX)) {
        return P2P_EINVAL;
    }
    json_array_foreach(local, i, one)
    {
        const char *text = json_string_value(one);

        if (text == NULL || place_parse(text, &p->local[i]) < 0) {
            return P2P_EINVAL;
        }
        p->local_count++;
    }
    return 0;
}

/* Where the caller says that it can be reached. */
static int read_place(struct call *c, struct place *p)
{
    int64_t port = 0, outside = 0;

    if (jsonrpc_get_integer(c->params, "port", true, 1, UINT16_MAX, &port,
                            &c->error) < 0 ||
        jsonrpc_get_integer(c->params, "outside", false, 1, UINT16_MAX,
                            &outside, &c->error) < 0) {
        return c->error.code;
    }
    place_init(p, c->session->host, (uint16_t)port);
    p->outside = (uint16_t)outside;
    p->callable =
        callable_read(json_string_value(json_object_get(c->params, "reach")));
    if (read_local(json_object_get(c->params, "local"), p) < 0) {
        return call_refuse(c, P2P_EINVAL, "the addresses are not valid");
    }
    return 0;
}

/* "id", the digits of which are written as they stand in the number. */
static int read_id(struct call *c, uint64_t *id)
{
    uint8_t bytes[sizeof(*id)];
    int rv = jsonrpc_get_hex(c->params, "id", bytes, sizeof(bytes), &c->error);

    *id = 0;
    for (size_t i = 0; rv == 0 && i < sizeof(bytes); i++) {
        *id = *id << 8 | bytes[i];
    }
    return rv;
}

static int put_session(struct call *c)
{
    const struct client_session *s = c->session;
    struct swarmdb_who who = {
        .user = s->user, .user_id = s->user_id, .has_copies = true};
    const struct peercard *old = swarmdb_card(c->rpc->swarmdb, s->id);
    bool is_new;

    if (read_id(c, &who.id) < 0 || read_place(c, &who.place) < 0 ||
        rpc_copy_computer(c, &who.computer) < 0) {
        return c->error.code;
    }
    is_new = old == NULL || !peercard_is(old, who.user_id, who.id, &who.place);
    swarmdb_put_session(c->rpc->swarmdb, s->id, &who);
    if (is_new) {
        rpc_peers_tell(c);
    }
    rpc_reach_take_offer(c);
    c->session->has_announced = true;
    return 0;
}

/* Join or update one swarm from {"have","left","bitmap"?}. Returns 1 when the
 * session has all of it, 0 when it loads, or a code. */
static int report(struct call *c, const struct record_item *item,
                  const uint8_t *hash, json_t *o)
{
    struct swarmdb_progress p = {(uint32_t)item->pieces, 0, NULL, 0};
    int64_t have = 0;
    int64_t left = -1;
    uint8_t *bitmap = NULL;
    int rv =
        jsonrpc_get_integer(o, "have", true, 0, UINT32_MAX, &have, &c->error);

    if (rv == 0) {
        rv = jsonrpc_get_integer(o, "left", false, 0, INT64_MAX, &left,
                                 &c->error);
    }
    if (rv == 0 && json_object_get(o, "bitmap") != NULL) {
        rv = jsonrpc_get_base64(o, "bitmap", BITMAP_MAX, &bitmap,
                                &p.bitmap_size, &c->error);
    }
    if (rv == 0) {
        p.have = left == 0 ? p.pieces : (uint32_t)have;
        p.bitmap = left == 0 ? NULL : bitmap;
        rv = swarmdb_announce(c->rpc->swarmdb, c->session->id, hash, &p,
                              &c->error);
    }
    free(bitmap);
    return rv < 0 ? rv : p.have == p.pieces;
}

/* One announce on its way through its items. */
struct round {
    struct call *call;
    uint32_t want;             /* peers for an item */
    uint32_t budget;           /* and for all that are left */
    unsigned answered, taken;  /* items, with an answer and without */
    unsigned full;             /* items for which there was no room */
    struct err refusal;        /* of those, else the last one */
    json_t *not_taken;         /* hash -> the word of its error */
    char group_id[RECORD_ID];  /* whose role was looked up last: most items */
    enum role role;            /* of a member are in few groups */
    uint64_t seen[SEEN_SLOTS]; /* the first bytes of hashes, 0: free */
};

/* A hash that comes twice would be a key twice in the answer. */
static bool is_repeated(struct round *r, const uint8_t hash[SWARMDB_HASH])
{
    uint64_t first;
    size_t i;

    memcpy(&first, hash, sizeof(first));
    first |= 1;
    for (i = first % SEEN_SLOTS; r->seen[i] != 0; i = (i + 1) % SEEN_SLOTS) {
        if (r->seen[i] == first) {
            return true;
        }
    }
    r->seen[i] = first;
    return false;
}

/* The item of a hash, when the caller is a member of its group. */
static const struct record_item *visible_item(struct round *r, const char *hash)
{
    struct call *c = r->call;
    const struct record_item *i = registry_item_hashed(c->rpc->registry, hash);

    if (i == NULL) {
        call_refuse(c, P2P_ENOENT, "no such item");
        return NULL;
    }
    if (strcmp(r->group_id, i->group_id) != 0) {
        memcpy(r->group_id, i->group_id, sizeof(r->group_id));
        r->role =
            registry_role(c->rpc->registry, i->group_id, c->session->user_id);
    }
    if (r->role < ROLE_READER) {
        call_refuse(c, P2P_EACCES, "%s", err_text(P2P_EACCES));
        return NULL;
    }
    return i;
}

/* A hash alone: the caller has all of it. After a restart that is what nearly
 * everybody says of nearly everything, so it is made cheap. */
static void announce_seed(struct round *r, const char *hex)
{
    struct call *c = r->call;
    const struct record_item *item = visible_item(r, hex);
    struct swarmdb_progress all = {0};
    uint8_t hash[SWARMDB_HASH];

    if (item != NULL && hex_decode(hex, hash, sizeof(hash)) == 0) {
        all.have = all.pieces = (uint32_t)item->pieces;
        r->taken += swarmdb_announce(c->rpc->swarmdb, c->session->id, hash,
                                     &all, &c->error) >= 0;
    }
}

static void announce_item(struct round *r, json_t *o)
{
    struct call *c = r->call;
    const struct record_item *item;
    uint8_t hash[SWARMDB_HASH];
    char hex[2 * SWARMDB_HASH + 1];
    const char *event = "";
    int has_all = 1;

    if (jsonrpc_get_hex(o, "hash", hash, sizeof(hash), &c->error) < 0 ||
        jsonrpc_get_text(o, "event", false, EVENT_MAX, &event, &c->error) < 0 ||
        is_repeated(r, hash)) {
        return;
    }
    hex_encode(hash, sizeof(hash), hex);
    item = visible_item(r, hex);
    if (item == NULL) {
        return;
    }
    if (strcmp(event, "stopped") == 0) {
        swarmdb_leave(c->rpc->swarmdb, c->session->id, hash);
    } else {
        has_all = report(c, item, hash, o);
        if (has_all < 0) {
            return;
        }
    }
    buf_printf(c->text, "%s\"%s\":", r->answered++ == 0 ? "" : ",", hex);
    /* Who has all of it waits for calls and needs no others. */
    r->budget -= write_swarm(c, hash,
                             has_all               ? 0
                             : r->want < r->budget ? r->want
                                                   : r->budget);
}

static void announce_one(struct round *r, json_t *o)
{
    const struct err *e = &r->call->error;
    const char *hash =
        json_string_value(json_is_string(o) ? o : json_object_get(o, "hash"));

    r->call->error.code = 0;
    if (json_is_string(o)) {
        announce_seed(r, hash);
    } else {
        announce_item(r, o);
    }
    if (e->code == P2P_EFULL) {
        r->full++;
    }
    if (e->code == P2P_EFULL || (e->code < 0 && r->full == 0)) {
        r->refusal = *e;
    }
    if (e->code < 0 && hash != NULL && strlen(hash) == RECORD_HASH - 1) {
        json_object_set_new(r->not_taken, hash, json_string(err_word(e->code)));
    }
}

static void write_refusals(const struct round *r, struct buf *out)
{
    if (json_object_size(r->not_taken) > 0) {
        char *text = json_dumps(r->not_taken, JSON_COMPACT);

        buf_printf(out, ",\"not_taken\":%s", text);
        free(text);
    }
    if (r->full > 0) {
        buf_printf(out, ",\"refused\":{\"count\":%u,\"message\":", r->full);
        itemrow_write_text(r->refusal.text, out);
        buf_append_text(out, "}");
    }
}

/* Only when all items are refused the call is. */
int rpc_swarm_announce(struct call *c, json_t **result)
{
    json_t *items = json_object_get(c->params, "items");
    struct round r = {.call = c, .budget = RPC_SWARM_PEERS};
    json_t *o;
    int64_t want;
    size_t i;

    (void)result; /* written as text */
    if (get_want(c, &want) < 0) {
        return c->error.code;
    }
    if (!json_is_array(items) || json_array_size(items) > RPC_SWARM_ITEMS) {
        return call_refuse(c, P2P_EINVAL,
                           "parameter items must be a list of at most %d",
                           RPC_SWARM_ITEMS);
    }
    if (put_session(c) < 0) {
        return c->error.code;
    }
    r.want = (uint32_t)want;
    r.not_taken = json_object();
    buf_printf(c->text, "{\"interval\":%d,\"swarms\":{", CALL_INTERVAL);
    json_array_foreach(items, i, o)
    {
        announce_one(&r, o);
    }
    buf_append_text(c->text, "}");
    write_refusals(&r, c->text);
    buf_append_text(c->text, "}");
    json_decref(r.not_taken);
    c->error = r.refusal;
    return json_array_size(items) > 0 && r.answered + r.taken == 0
               ? c->error.code
               : 0;
}

/* ---- The rest ----------------------------------------------------------- */

static void item_hash(const struct call *c, uint8_t hash[SWARMDB_HASH])
{
    if (hex_decode(c->item->hash, hash, SWARMDB_HASH) < 0) {
        memset(hash, 0, SWARMDB_HASH);
    }
}

int rpc_swarm_peers(struct call *c, json_t **result)
{
    uint8_t hash[SWARMDB_HASH];
    int64_t want;

    (void)result;
    if (get_want(c, &want) < 0) {
        return c->error.code;
    }
    item_hash(c, hash);
    write_swarm(c, hash, (uint32_t)want);
    return 0;
}

int rpc_swarm_locate(struct call *c, json_t **result)
{
    uint8_t hash[SWARMDB_HASH];
    int64_t piece = 0;
    struct swarm_listing l;

    (void)result;
    if (jsonrpc_get_integer(c->params, "piece", true, 0, c->item->pieces - 1,
                            &piece, &c->error) < 0) {
        return c->error.code;
    }
    item_hash(c, hash);
    listing_init(&l, c, c->session);
    buf_append_text(c->text, "{\"peers\":[");
    swarmdb_locate(c->rpc->swarmdb, hash, (uint32_t)piece, c->session->id,
                   sort_peer, &l);
    listing_end(&l);
    return 0;
}

int rpc_swarm_have(struct call *c, json_t **result)
{
    uint8_t hash[SWARMDB_HASH];
    int rv;

    item_hash(c, hash);
    if (!swarmdb_has(c->rpc->swarmdb, c->session->id, hash)) {
        return call_refuse(c, P2P_EINVAL, "announce the item first");
    }
    rv = report(c, c->item, hash, c->params);
    if (rv < 0) {
        return rv;
    }
    *result = json_object();
    return 0;
}

int rpc_swarm_leave(struct call *c, json_t **result)
{
    uint8_t hash[SWARMDB_HASH];

    item_hash(c, hash);
    swarmdb_leave(c->rpc->swarmdb, c->session->id, hash);
    *result = json_object();
    return 0;
}
