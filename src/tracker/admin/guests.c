/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/admin/guests.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "tracker/online/peercard.h"
#include "tracker/online/swarmdb.h"
#include "tracker/state/registry.h"
#include "trust/passkey.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/httpreq.h"

enum {
    SHORT_HASH = 20, /* bytes of a hash that trackers are told (BEP 52) */
    SHORT_DIGITS = 2 * SHORT_HASH,
    VALUE_MAX = 256,
};

static const char no_pass[] = "the pass key is not that of a member; "
                              "export_member of p2ptui writes a new one";

struct guests_peer {
    uint64_t session;
    struct passkey pass;
    struct place_address seen;
    int64_t heard_ms;
};

struct guests {
    const struct registry *registry;
    struct swarmdb *db;
    uint64_t last_session; /* counts down, as those of sessions count up */
    size_t count;
    struct guests_peer all[GUESTS_MAX];
};

/* Who asks, and about which items of his group: in the order of the hashes. */
struct guests_visit {
    struct passkey pass;
    const struct record_user *user;
    size_t count;
    struct visit_item {
        char digits[SHORT_DIGITS + 1];    /* first */
        const struct record_item *record; /* NULL: there is none */
        uint8_t hash[SWARMDB_HASH];
    } items[GUESTS_SCRAPE_MAX];
};

/* ---- Questions ---------------------------------------------------------- */

static const struct record_user *holder(const struct guests *t,
                                        const struct passkey *p)
{
    const struct record_user *u = registry_user_keyed(t->registry, p->key);

    if (u == NULL || u->locked ||
        registry_role(t->registry, p->group_id, u->id) < ROLE_READER) {
        return NULL;
    }
    return u;
}

static const char *text_of(const char *query, const char *name,
                           char out[VALUE_MAX])
{
    return httpreq_parameter(&query, name, out, VALUE_MAX) < 0 ? "" : out;
}

/* Negative when there is none. */
static int64_t number_of(const char *query, const char *name)
{
    char value[VALUE_MAX], *end;
    const char *text = text_of(query, name, value);
    int64_t number = strtoll(text, &end, 10);

    return end == text || *end != '\0' ? -1 : number;
}

static int compare_digits(const void *a, const void *b)
{
    return memcmp(a, b, SHORT_DIGITS);
}

static void find_items(const struct registry *r, struct guests_visit *v)
{
    qsort(v->items, v->count, sizeof(v->items[0]), compare_digits);
    for (size_t n = 0; n < v->count; n++) {
        struct visit_item *asked = &v->items[n];
        const struct record_item *i = registry_item_short(r, asked->digits);

        if (i != NULL && strcmp(i->group_id, v->pass.group_id) == 0 &&
            (n == 0 || compare_digits(asked - 1, asked) != 0) &&
            hex_decode(i->hash, asked->hash, SWARMDB_HASH) == 0) {
            asked->record = i;
        }
    }
}

static bool admit(const struct guests *t, const char *query,
                  struct guests_visit *v)
{
    char value[VALUE_MAX];

    memset(v, 0, sizeof(*v));
    if (passkey_read(text_of(query, "passkey", value), &v->pass)) {
        v->user = holder(t, &v->pass);
    }
    if (v->user == NULL) {
        return false;
    }
    while (v->count < GUESTS_SCRAPE_MAX &&
           httpreq_parameter(&query, "info_hash", value, sizeof(value)) ==
               SHORT_HASH) {
        hex_encode(value, SHORT_HASH, v->items[v->count++].digits);
    }
    find_items(t->registry, v);
    return true;
}

/* ---- Answers ------------------------------------------------------------ */

static void put_string(struct buf *out, const void *data, size_t size)
{
    buf_printf(out, "%zu:", size);
    buf_append(out, data, size);
}

static void refuse(struct buf *out, const char *why)
{
    buf_printf(out, "d14:failure reason%zu:%se", strlen(why), why);
}

/* The dictionary stays open. A scrape has one count more (BEP 48). */
static void put_counts(const struct guests *t, const uint8_t *hash,
                       bool is_scrape, struct buf *out)
{
    uint32_t seeders, leechers;

    swarmdb_counts(t->db, hash, &seeders, &leechers);
    buf_printf(out, "d8:completei%ue", seeders);
    if (is_scrape) {
        buf_printf(out, "10:downloadedi%" PRIu64 "e",
                   swarmdb_downloads(t->db, hash));
    }
    buf_printf(out, "10:incompletei%ue", leechers);
}

struct compact_list {
    struct place_reader reader;
    struct buf v4, v6;
};

static void add_peer(void *arg, const struct swarmdb_peer *p)
{
    struct compact_list *l = arg;
    const struct place *place = &p->card->place;
    char texts[PLACE_ADDRESSES_MAX][PLACE_TEXT_MAX];
    size_t count = place_addresses(place, place_view(place, &l->reader), texts);
    struct place_address a;

    for (size_t i = 0; i < count && place_parse(texts[i], &a) == 0; i++) {
        const uint8_t port[] = {(uint8_t)(a.port >> 8), (uint8_t)a.port};
        bool is_v6 = texts[i][0] == '[';
        size_t size = is_v6 ? sizeof(a.ip) : 4;
        struct buf *list = is_v6 ? &l->v6 : &l->v4;

        buf_append(list, a.ip + sizeof(a.ip) - size, size);
        buf_append(list, port, sizeof(port));
    }
}

static void put_swarm(const struct guests *t, const uint8_t *hash,
                      uint64_t session, const char *host, int64_t want,
                      struct buf *out)
{
    enum { LIST_MAX = SWARMDB_WANT_MAX * PLACE_ADDRESSES_MAX * 18 };
    struct compact_list l;

    place_reader_init(&l.reader, host);
    buf_init(&l.v4, LIST_MAX);
    buf_init(&l.v6, LIST_MAX);
    want = want < 0 ? SWARMDB_WANT : MIN(want, SWARMDB_WANT_MAX);
    swarmdb_peers(t->db, hash, session, (uint32_t)want, add_peer, &l);
    put_counts(t, hash, false, out);
    buf_printf(out, "8:intervali%de5:peers", GUESTS_INTERVAL);
    put_string(out, buf_head(&l.v4), buf_length(&l.v4));
    buf_append_text(out, "6:peers6");
    put_string(out, buf_head(&l.v6), buf_length(&l.v6));
    buf_append_text(out, "e");
    buf_close(&l.v4);
    buf_close(&l.v6);
}

void guests_scrape(const struct guests *t, const char *query, struct buf *out)
{
    struct guests_visit v;

    if (!admit(t, query, &v)) {
        refuse(out, no_pass);
        return;
    }
    buf_append_text(out, "d5:filesd");
    for (size_t i = 0; i < v.count; i++) {
        if (v.items[i].record != NULL) {
            put_string(out, v.items[i].hash, SHORT_HASH);
            put_counts(t, v.items[i].hash, true, out);
            buf_append_text(out, "e");
        }
    }
    buf_append_text(out, "ee");
}

/* ---- Coming and going --------------------------------------------------- */

/* The one that is known, or a new one; NULL when there are too many. */
static struct guests_peer *seat(struct guests *t, const struct guests_visit *v,
                                const char *host, uint16_t port)
{
    struct swarmdb_who who = {.user = v->user->name, .user_id = v->user->id};
    struct guests_peer *g;
    size_t alike = 0;

    place_init(&who.place, host, port);
    for (g = t->all; g < t->all + t->count; g++) {
        bool is_his = strcmp(g->pass.key, v->pass.key) == 0;
        bool is_there =
            memcmp(g->seen.ip, who.place.seen.ip, sizeof(g->seen.ip)) == 0;

        if (is_his && is_there && g->seen.port == port &&
            strcmp(g->pass.group_id, v->pass.group_id) == 0) {
            return g;
        }
        alike += is_his || is_there;
    }
    if (alike >= GUESTS_OF_ONE || t->count == GUESTS_MAX) {
        return NULL;
    }
    t->count++;
    who.id = --t->last_session;
    *g = (struct guests_peer){who.id, v->pass, who.place.seen, 0};
    swarmdb_put_session(t->db, g->session, &who);
    return g;
}

/* Which pieces a guest has is not told, only whether that is all. */
static void report(struct guests *t, const struct guests_peer *g,
                   const struct visit_item *i, const char *query)
{
    struct swarmdb_progress p = {.pieces = (uint32_t)i->record->pieces};
    char value[VALUE_MAX];
    const char *event = text_of(query, "event", value);

    if (strcmp(event, "stopped") == 0) {
        swarmdb_leave(t->db, g->session, i->hash);
        return;
    }
    /* The download counts even if its start was not seen here. */
    if (strcmp(event, "completed") == 0 &&
        !swarmdb_has(t->db, g->session, i->hash)) {
        (void)swarmdb_announce(t->db, g->session, i->hash, &p, NULL);
    }
    p.have = number_of(query, "left") == 0 ? p.pieces : 0;
    (void)swarmdb_announce(t->db, g->session, i->hash, &p, NULL);
}

/* For whom there is no room still learns whom to call. */
void guests_announce(struct guests *t, const char *query, const char *host,
                     int64_t now_ms, struct buf *out)
{
    int64_t port = number_of(query, "port");
    struct guests_visit v;

    if (!admit(t, query, &v)) {
        refuse(out, no_pass);
    } else if (v.count != 1 || port < 1 || port > UINT16_MAX) {
        refuse(out, "an announce needs one info_hash and a port");
    } else if (v.items[0].record == NULL) {
        refuse(out, "the group of this pass key has no such file");
    } else {
        struct guests_peer *g = seat(t, &v, host, (uint16_t)port);

        if (g != NULL) {
            g->heard_ms = now_ms;
            report(t, g, &v.items[0], query);
        }
        put_swarm(t, v.items[0].hash, g != NULL ? g->session : 0, host,
                  number_of(query, "numwant"), out);
    }
}

void guests_sweep(struct guests *t, int64_t now_ms)
{
    for (size_t i = t->count; i > 0; i--) {
        struct guests_peer *g = &t->all[i - 1];

        if (now_ms - g->heard_ms > GUESTS_SILENT_MS ||
            holder(t, &g->pass) == NULL) {
            swarmdb_drop_session(t->db, g->session);
            *g = t->all[--t->count];
        }
    }
}

struct guests *guests_new(const struct registry *r, struct swarmdb *db)
{
    struct guests *t = mem_calloc(1, sizeof(*t));

    t->registry = r;
    t->db = db;
    t->last_session = UINT64_MAX;
    return t;
}

void guests_free(struct guests *t)
{
    free(t);
}
