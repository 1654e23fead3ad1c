/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/online/swarmdb.h"

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/queue.h>

#include "crypto/random.h"
#include "tracker/online/copydb.h"
#include "tracker/online/holders.h"
#include "tracker/online/swarmdb_internal.h"
#include "util/err.h"
#include "util/map.h"
#include "util/mem.h"

enum {
    SEARCH_STEPS = 20, /* members looked at for each that is wanted */
    REFUSED_MAX = 256  /* members that an answer passes over: bounds its time */
};
#define ANY_PIECE UINT32_MAX

static void on_copies(void *arg, const uint8_t *hash)
{
    struct swarmdb *db = arg;

    map_put(db->recounted, hash, SWARMDB_HASH, db);
}

struct swarmdb *swarmdb_new(void)
{
    struct swarmdb *db = mem_calloc(1, sizeof(*db));

    db->swarms = map_new();
    db->owners = map_new();
    db->runs = map_new();
    db->downloads = map_new();
    db->holders = holders_new();
    db->copies = copydb_new(COPYDB_ENTRIES, on_copies, db);
    db->memory = SWARMDB_MEMORY;
    db->recounted = map_new();
    TAILQ_INIT(&db->due);
    TAILQ_INIT(&db->resting);
    return db;
}

static void owner_free(void *value)
{
    struct owner *o = value;

    joined_close(&o->joined);
    peercard_close(&o->card);
    free(o);
}

static void swarm_free(void *value)
{
    struct swarmdb_swarm *s = value;

    for (uint32_t i = 0; i < s->count; i++) {
        free(s->members[i].bitmap);
    }
    free(s->members);
    free(s->changes);
    free(s);
}

void swarmdb_free(struct swarmdb *db)
{
    if (db == NULL) {
        return;
    }
    map_free(db->swarms, swarm_free);
    map_free(db->owners, owner_free);
    map_free(db->runs, free);
    map_free(db->downloads, free);
    holders_free(db->holders);
    copydb_free(db->copies);
    map_free(db->recounted, NULL);
    free(db);
}

static struct swarmdb_member *member_of(const struct swarmdb *db,
                                        uint64_t session,
                                        const uint8_t hash[SWARMDB_HASH])
{
    return member_in(swarm_of(db, hash), owner_of(db, session));
}

/* ---- Runs --------------------------------------------------------------- */

static struct run *run_of(const struct swarmdb *db, uint64_t id)
{
    return map_get(db->runs, &id, sizeof(id));
}

static void enter_run(struct swarmdb *db, struct owner *o)
{
    uint64_t id = o->card.id;
    struct run *r = run_of(db, id);

    if (r == NULL) {
        r = mem_calloc(1, sizeof(*r));
        map_put(db->runs, &id, sizeof(id), r);
    }
    LIST_INSERT_HEAD(r, o, twin);
}

static void leave_run(struct swarmdb *db, struct owner *o)
{
    uint64_t id = o->card.id;
    struct run *r = run_of(db, id);

    LIST_REMOVE(o, twin);
    if (LIST_EMPTY(r)) {
        free(map_remove(db->runs, &id, sizeof(id)));
    }
}

static void enter_holder(struct swarmdb *db, struct owner *o)
{
    struct holder *h = holders_enter(db->holders, o->card.user_id);

    o->holder = h;
    LIST_INSERT_HEAD(&h->owners, o, of_holder);
    holders_set(db->holders, h, h->count + o->joined.count);
}

static void leave_holder(struct swarmdb *db, struct owner *o)
{
    struct holder *h = o->holder;

    LIST_REMOVE(o, of_holder);
    holders_set(db->holders, h, h->count - o->joined.count);
    holders_leave(db->holders, h);
}

void swarmdb_put_session(struct swarmdb *db, uint64_t session,
                         const struct swarmdb_who *who)
{
    struct owner *o = owner_of(db, session);

    if (o == NULL) {
        o = mem_calloc(1, sizeof(*o));
        o->session = session;
        o->computer = who->has_copies ? copydb_enter(db->copies, who->user_id,
                                                     who->computer)
                                      : NULL;
        map_put(db->owners, &session, sizeof(session), o);
    } else if (peercard_is(&o->card, who->user_id, who->id, &who->place)) {
        return;
    } else {
        leave_run(db, o);
        leave_holder(db, o);
        peercard_close(&o->card);
    }
    peercard_init(&o->card, who->user, who->user_id, who->id, &who->place);
    enter_holder(db, o);
    enter_run(db, o);
}

/* ---- Notices ------------------------------------------------------------ */

static void set_stage(struct swarmdb *db, struct swarmdb_swarm *s,
                      enum stage stage)
{
    if (s->stage != SWARM_CALM) {
        TAILQ_REMOVE(s->stage == SWARM_DUE ? &db->due : &db->resting, s, link);
    }
    s->stage = stage;
    if (stage != SWARM_CALM) {
        TAILQ_INSERT_TAIL(stage == SWARM_DUE ? &db->due : &db->resting, s,
                          link);
    }
}

static void forget_changes(struct swarmdb *db, struct swarmdb_swarm *s)
{
    db->waiting -= s->stage == SWARM_RESTING && s->change_count > 0;
    free(s->changes);
    s->changes = NULL;
    s->change_count = 0;
}

/* Make room for one more change of this user: the oldest goes, but first those
 * of who has more than its share. */
static void make_room(struct swarmdb_swarm *s, const char *user_id)
{
    size_t oldest = 0;
    size_t count = 0;

    for (size_t i = s->change_count; i > 0; i--) {
        if (strcmp(s->changes[i - 1].who.user_id, user_id) == 0) {
            oldest = i - 1;
            count++;
        }
    }
    if (count < SWARMDB_OF_USER) {
        oldest = 0;
    }
    if (count >= SWARMDB_OF_USER || s->change_count == SWARMDB_PUSH_CHANGES) {
        s->change_count--;
        memmove(s->changes + oldest, s->changes + oldest + 1,
                (s->change_count - oldest) * sizeof(*s->changes));
    }
}

/* Nobody hears of it when nobody loads. */
static void note_change(struct swarmdb *db, struct swarmdb_swarm *s,
                        const struct owner *o)
{
    struct change *c;

    if (s->seeds == s->count) {
        return;
    }
    if (s->stage == SWARM_CALM) {
        set_stage(db, s, SWARM_DUE);
    }
    db->waiting += s->stage == SWARM_RESTING && s->change_count == 0;
    make_room(s, o->card.user_id);
    if ((s->change_count & (s->change_count - 1)) == 0) { /* a power of two */
        s->changes = mem_resize(s->changes,
                                s->change_count == 0 ? 1 : s->change_count * 2,
                                sizeof(*s->changes));
    }
    c = &s->changes[s->change_count++];
    c->who.id = o->card.id;
    memcpy(c->who.user_id, o->card.user_id, sizeof(c->who.user_id));
}

static bool is_same_run(const struct swarmdb_left *a,
                        const struct swarmdb_left *b)
{
    return a->id == b->id && strcmp(a->user_id, b->user_id) == 0;
}

/* The session of this run that is in the swarm: a computer has not left while
 * its next session is there. */
static const struct owner *present(const struct swarmdb *db,
                                   const struct swarmdb_swarm *s,
                                   const struct swarmdb_left *who)
{
    const struct run *r = run_of(db, who->id);
    const struct owner *o = r == NULL ? NULL : LIST_FIRST(r);

    while (o != NULL && (member_in(s, o) == NULL ||
                         strcmp(o->card.user_id, who->user_id) != 0)) {
        o = LIST_NEXT(o, twin);
    }
    return o;
}

static struct swarmdb_peer peer_of(const struct swarmdb_swarm *s,
                                   const struct swarmdb_member *m)
{
    return (struct swarmdb_peer){m->owner->session, &m->owner->card, m->have,
                                 is_seed(s, m)};
}

/* Each run once, as it is now: a notice does not tell in which order things
 * happened. */
static void list_changes(const struct swarmdb *db,
                         const struct swarmdb_swarm *s,
                         struct swarmdb_notice *n)
{
    n->joined_count = 0;
    n->left_count = 0;
    for (size_t i = 0; i < s->change_count; i++) {
        const struct swarmdb_left *who = &s->changes[i].who;
        const struct owner *o;
        size_t k = 0;

        while (k < i && !is_same_run(&s->changes[k].who, who)) {
            k++;
        }
        if (k < i) {
            continue;
        }
        o = present(db, s, who);
        if (o != NULL) {
            n->joined[n->joined_count++] = peer_of(s, member_in(s, o));
        } else {
            n->left[n->left_count++] = *who;
        }
    }
}

/* Those who load, from anywhere on when they are too many. */
static void list_receivers(const struct swarmdb_swarm *s,
                           struct swarmdb_notice *n)
{
    size_t told = n->joined_count + n->left_count;
    size_t most = told == 0 ? 0 : SWARMDB_PUSH_PEERS / told;
    uint32_t start = s->count <= most ? 0 : random_below(s->count);

    n->session_count = 0;
    for (uint32_t i = 0; i < s->count && n->session_count < most; i++) {
        const struct swarmdb_member *m = &s->members[(start + i) % s->count];

        if (!is_seed(s, m)) {
            n->sessions[n->session_count++] = m->owner->session;
        }
    }
}

/* Returns how many peers were told, to all receivers together. */
static size_t give_notice(struct swarmdb *db, const struct swarmdb_swarm *s,
                          swarmdb_notice_cb cb, void *arg)
{
    struct swarmdb_notice *n = &db->notice;

    n->hash = s->hash;
    list_changes(db, s, n);
    list_receivers(s, n);
    /* Who came first into an empty place is not told of itself. */
    if (n->session_count == 0 ||
        (n->session_count == 1 && n->left_count == 0 && n->joined_count == 1 &&
         n->joined[0].session == n->sessions[0])) {
        return 0;
    }
    cb(arg, n);
    return n->session_count * (n->joined_count + n->left_count);
}

int64_t swarmdb_flush(struct swarmdb *db, int64_t now_ms, swarmdb_notice_cb cb,
                      void *arg)
{
    struct swarmdb_swarm *s;
    size_t told = 0;

    while ((s = TAILQ_FIRST(&db->resting)) != NULL && s->rested_ms <= now_ms) {
        db->waiting -= s->change_count > 0;
        set_stage(db, s, s->change_count > 0 ? SWARM_DUE : SWARM_CALM);
    }
    while ((s = TAILQ_FIRST(&db->due)) != NULL && told < SWARMDB_PUSH_TURN) {
        size_t count = give_notice(db, s, cb, arg);

        forget_changes(db, s);
        s->rested_ms = now_ms + SWARMDB_PUSH_EVERY_MS;
        set_stage(db, s, count > 0 ? SWARM_RESTING : SWARM_CALM);
        told += 1 + count;
    }
    if (s != NULL) {
        return 1;
    }
    return db->waiting == 0 ? -1
                            : TAILQ_FIRST(&db->resting)->rested_ms - now_ms;
}

/* ---- Members ------------------------------------------------------------ */

static void note_counts(struct swarmdb *db, struct swarmdb_swarm *s)
{
    if (!s->is_recounted) {
        s->is_recounted = true;
        map_put(db->recounted, s->hash, SWARMDB_HASH, db);
    }
}

static size_t bitmap_size(const struct swarmdb_swarm *s)
{
    return ((size_t)s->pieces + 7) / 8;
}

static void set_bitmap(struct swarmdb *db, const struct swarmdb_swarm *s,
                       struct swarmdb_member *m, const uint8_t *bitmap)
{
    size_t size = bitmap_size(s);

    if (m->bitmap != NULL) {
        free(m->bitmap);
        m->bitmap = NULL;
        m->owner->bitmap_bytes -= size;
        db->bitmap_bytes -= size;
    }
    if (bitmap != NULL &&
        m->owner->bitmap_bytes + size <= SWARMDB_BITMAPS_MAX &&
        db->bitmap_bytes + size <= SWARMDB_BITMAPS_ALL) {
        m->bitmap = mem_dup(bitmap, size);
        m->owner->bitmap_bytes += size;
        db->bitmap_bytes += size;
    }
}

static void set_have(struct swarmdb_swarm *s, struct swarmdb_member *m,
                     uint32_t have)
{
    s->seeds -= is_seed(s, m);
    m->have = have;
    s->seeds += is_seed(s, m);
}

/* Take the member out of its swarm, which is freed with the last one; the
 * owner's table and count are the caller's. */
static void detach(struct swarmdb *db, struct swarmdb_swarm *s, uint32_t at,
                   bool tell)
{
    struct swarmdb_member *m = &s->members[at];
    struct owner *o = m->owner;

    set_bitmap(db, s, m, NULL);
    s->seeds -= is_seed(s, m);
    s->count--;
    db->peers--;
    if (at != s->count) {
        *m = s->members[s->count];
        joined_put(&m->owner->joined, s, at);
    }
    note_counts(db, s);
    if (tell) {
        note_change(db, s, o);
    }
    if (s->count == 0) {
        forget_changes(db, s);
        set_stage(db, s, SWARM_CALM);
        map_remove(db->swarms, s->hash, SWARMDB_HASH);
        swarm_free(s);
    }
}

static struct swarmdb_member *join(struct swarmdb *db, struct swarmdb_swarm *s,
                                   struct owner *o)
{
    struct swarmdb_member *m;

    if (s->members == NULL || s->count == s->capacity) {
        s->capacity += s->capacity / 2 + 1;
        s->members = mem_resize(s->members, s->capacity, sizeof(*s->members));
    }
    m = &s->members[s->count];
    *m = (struct swarmdb_member){.owner = o};
    joined_put(&o->joined, s, s->count);
    s->count++;
    s->seeds += is_seed(s, m); /* of an item without pieces */
    db->peers++;
    holders_set(db->holders, o->holder, o->holder->count + 1);
    return m;
}

static void leave(struct swarmdb *db, struct owner *o, struct swarmdb_swarm *s,
                  uint32_t at, bool tell)
{
    joined_remove(&o->joined, s);
    holders_set(db->holders, o->holder, o->holder->count - 1);
    detach(db, s, at, tell);
}

void swarmdb_set_memory(struct swarmdb *db, uint64_t bytes)
{
    db->memory = bytes;
}

/* End any one entry of a user. */
static void evict(struct swarmdb *db, const struct holder *h)
{
    struct owner *o = LIST_FIRST(&h->owners);
    struct swarmdb_swarm *s;
    uint32_t cursor;
    uint32_t at;

    while (o->joined.count == 0) {
        o = LIST_NEXT(o, of_holder);
    }
    cursor = random_below(o->joined.slot_count);
    s = joined_next(&o->joined, &cursor, &at);
    if (s == NULL) { /* nothing from there to the end */
        cursor = 0;
        s = joined_next(&o->joined, &cursor, &at);
    }
    leave(db, o, s, at, false);
}

/* Is there room for one more entry, perhaps in a swarm of its own? */
static bool has_room(struct swarmdb *db, const struct owner *o)
{
    struct holder *h;

    while ((db->peers + 1) * (uint64_t)SWARMDB_ENTRY +
               (map_count(db->swarms) + 1) * (uint64_t)SWARMDB_SWARM >
           db->memory) {
        h = holders_largest(db->holders, o->holder);
        if (h == NULL) {
            return false;
        }
        evict(db, h);
    }
    return true;
}

/* Clients know these sentences: engine/core/session/trackertext.c. */
static int check_room(struct swarmdb *db, const struct owner *o, struct err *e)
{
    if (o->joined.count >= SWARMDB_SESSION_MAX) {
        return err_set(e, P2P_EFULL, "a computer can offer at most %d items",
                       SWARMDB_SESSION_MAX);
    }
    if (o->holder->count >= SWARMDB_USER_MAX) {
        return err_set(e, P2P_EFULL,
                       "the computers of a user can offer at most %d items",
                       SWARMDB_USER_MAX);
    }
    return has_room(db, o)
               ? 0
               : err_set(e, P2P_EFULL,
                         "the tracker's memory for announces is used up "
                         "(max-swarm-memory, %llu KiB)",
                         (unsigned long long)db->memory / 1024);
}

static struct swarmdb_swarm *
swarm_new(struct swarmdb *db, const uint8_t hash[SWARMDB_HASH], uint32_t pieces)
{
    struct swarmdb_swarm *s = mem_calloc(1, sizeof(*s));

    memcpy(s->hash, hash, SWARMDB_HASH);
    s->pieces = pieces;
    map_put(db->swarms, hash, SWARMDB_HASH, s);
    return s;
}

static int check_bitmap(const struct swarmdb_progress *p, uint32_t *have,
                        struct err *e)
{
    size_t bytes = ((size_t)p->pieces + 7) / 8;
    uint32_t spare = (uint32_t)(bytes * 8 - p->pieces);
    uint32_t bits = 0;
    size_t i;

    if (p->bitmap_size != bytes ||
        (spare > 0 && (p->bitmap[bytes - 1] & ((1u << spare) - 1)) != 0)) {
        return err_set(e, P2P_EINVAL, "the bitmap does not fit %u pieces",
                       p->pieces);
    }
    for (i = 0; i < bytes; i++) {
        bits += (uint32_t)__builtin_popcount(p->bitmap[i]);
    }
    *have = bits;
    return 0;
}

static void count_download(struct swarmdb *db, const uint8_t hash[SWARMDB_HASH])
{
    uint64_t *count = map_get(db->downloads, hash, SWARMDB_HASH);

    if (count == NULL) {
        count = mem_calloc(1, sizeof(*count));
        map_put(db->downloads, hash, SWARMDB_HASH, count);
    }
    ++*count;
}

int swarmdb_announce(struct swarmdb *db, uint64_t session,
                     const uint8_t hash[SWARMDB_HASH],
                     const struct swarmdb_progress *p, struct err *e)
{
    struct owner *o = owner_of(db, session);
    struct swarmdb_swarm *s = swarm_of(db, hash);
    struct swarmdb_member *m = member_in(s, o);
    uint32_t have = p->have;
    bool is_news = m == NULL;

    assert(o != NULL);
    if (have > p->pieces) {
        return err_set(e, P2P_ERANGE, "have is more than %u pieces", p->pieces);
    }
    if (p->bitmap != NULL && check_bitmap(p, &have, e) < 0) {
        return P2P_EINVAL;
    }
    if (m == NULL && check_room(db, o, e) < 0) {
        return P2P_EFULL;
    }
    if (m == NULL) {
        s = swarm_of(db, hash); /* it may have ended for want of room */
        s = s != NULL ? s : swarm_new(db, hash, p->pieces);
        m = join(db, s, o);
    }
    /* Who has all of it is news as well. */
    if (is_news || (have == s->pieces) != is_seed(s, m)) {
        note_counts(db, s);
    }
    if (!is_news && have == s->pieces && !is_seed(s, m)) {
        count_download(db, hash);
        is_news = true;
    }
    set_have(s, m, have);
    copydb_set(db->copies, o->computer, hash, is_seed(s, m));
    if (p->bitmap != NULL || have == 0 || have == s->pieces) {
        set_bitmap(db, s, m, have > 0 && have < s->pieces ? p->bitmap : NULL);
    }
    if (is_news) {
        note_change(db, s, o);
    }
    return 0;
}

bool swarmdb_has(const struct swarmdb *db, uint64_t session,
                 const uint8_t hash[SWARMDB_HASH])
{
    return member_of(db, session, hash) != NULL;
}

void swarmdb_leave(struct swarmdb *db, uint64_t session,
                   const uint8_t hash[SWARMDB_HASH])
{
    struct owner *o = owner_of(db, session);
    struct swarmdb_swarm *s = swarm_of(db, hash);
    uint32_t at;

    copydb_set(db->copies, o != NULL ? o->computer : NULL, hash, false);
    if (s != NULL && o != NULL && joined_get(&o->joined, s, &at)) {
        leave(db, o, s, at, true);
    }
}

bool swarmdb_leave_user(struct swarmdb *db, const char *user_id,
                        const uint8_t hash[SWARMDB_HASH])
{
    const struct holder *u = holders_find(db->holders, user_id);
    struct swarmdb_swarm *s = u != NULL ? swarm_of(db, hash) : NULL;
    struct copydb_computer *slots = copydb_slots(db->copies, user_id, false);
    bool has_copies = false;
    uint32_t at;

    for (size_t k = 0; slots != NULL && k < COPYDB_COMPUTERS; k++) {
        copydb_set(db->copies, &slots[k], hash, false);
        has_copies |= slots[k].items.count > 0;
    }
    for (struct owner *o = s != NULL ? LIST_FIRST(&u->owners) : NULL;
         o != NULL && s != NULL; o = LIST_NEXT(o, of_holder)) {
        if (joined_get(&o->joined, s, &at)) {
            leave(db, o, s, at, true);
            s = swarm_of(db, hash); /* the last one frees it */
        }
    }
    return has_copies || (u != NULL && u->count > 0);
}

void swarmdb_drop_session(struct swarmdb *db, uint64_t session)
{
    struct owner *o = owner_of(db, session);
    struct swarmdb_swarm *s;
    uint32_t cursor = 0;
    uint32_t at;

    if (o == NULL) {
        return;
    }
    while ((s = joined_next(&o->joined, &cursor, &at)) != NULL) {
        detach(db, s, at, true);
    }
    leave_run(db, o);
    leave_holder(db, o);
    copydb_exit(db->copies, o->computer);
    map_remove(db->owners, &session, sizeof(session));
    owner_free(o);
}

void swarmdb_drop_swarm(struct swarmdb *db, const uint8_t hash[SWARMDB_HASH])
{
    struct swarmdb_swarm *s = swarm_of(db, hash);
    uint32_t left = s == NULL ? 0 : s->count;

    free(map_remove(db->downloads, hash, SWARMDB_HASH));
    copydb_drop_item(db->copies, hash);
    while (left-- > 0) { /* the last one frees the swarm */
        leave(db, s->members[left].owner, s, left, false);
    }
}

/* ---- Questions ---------------------------------------------------------- */

void swarmdb_counts(const struct swarmdb *db, const uint8_t hash[SWARMDB_HASH],
                    uint32_t *seeders, uint32_t *leechers)
{
    const struct swarmdb_swarm *s = swarm_of(db, hash);

    *seeders = s == NULL ? 0 : s->seeds;
    *leechers = s == NULL ? 0 : s->count - s->seeds;
}

uint64_t swarmdb_downloads(const struct swarmdb *db,
                           const uint8_t hash[SWARMDB_HASH])
{
    const uint64_t *count = map_get(db->downloads, hash, SWARMDB_HASH);

    return count == NULL ? 0 : *count;
}

void swarmdb_recounted(struct swarmdb *db,
                       void (*cb)(void *arg, const uint8_t hash[SWARMDB_HASH]),
                       void *arg)
{
    struct map *all = db->recounted;
    const void *hash;
    size_t cursor = 0;

    if (map_count(all) == 0) {
        return;
    }
    db->recounted = map_new();
    while (map_next(all, &cursor, &hash, NULL) != NULL) {
        struct swarmdb_swarm *s = swarm_of(db, hash);

        if (s != NULL) {
            s->is_recounted = false;
        }
        cb(arg, hash);
    }
    map_free(all, NULL);
}

static void show(const struct swarmdb_swarm *s, const struct swarmdb_member *m,
                 swarmdb_peer_cb cb, void *arg)
{
    struct swarmdb_peer p = peer_of(s, m);

    cb(arg, &p);
}

static uint32_t common_divisor(uint32_t a, uint32_t b)
{
    while (b != 0) {
        uint32_t rest = a % b;

        a = b;
        b = rest;
    }
    return a;
}

/* A walk through all members with a random start and a random stride, which
 * has no common divisor with their number and so meets each of them once. */
struct swarmdb_walk {
    uint32_t at;
    uint32_t stride;
};

static struct swarmdb_walk walk_begin(uint32_t count)
{
    uint32_t random[2];
    struct swarmdb_walk w;

    random_fill(random, sizeof(random));
    w.at = random[0] % count;
    w.stride = random[1] % count;
    while (common_divisor(count, w.stride) != 1) {
        w.stride = (w.stride + 1) % count;
    }
    return w;
}

static const struct swarmdb_member *walk_next(struct swarmdb_walk *w,
                                              const struct swarmdb_swarm *s)
{
    const struct swarmdb_member *m = &s->members[w->at];

    w->at = w->at < s->count - w->stride ? w->at + w->stride
                                         : w->at - (s->count - w->stride);
    return m;
}

/* Who is named in an answer. */
struct choice {
    const struct owner *asker;
    uint32_t want;
    uint32_t piece; /* that it must have, or ANY_PIECE */
    uint32_t count;
    uint64_t users[SWARMDB_WANT_MAX]; /* see user_start() */
    const struct owner *named[SWARMDB_WANT_MAX];
    struct place_reader reader;
};

/* The first 8 digits of the user id, which are random: enough to tell users
 * apart here, and much faster than the whole. */
static uint64_t user_start(const struct owner *o)
{
    uint64_t start;

    memcpy(&start, o->card.user_id, sizeof(start));
    return start;
}

/* Neither the asker itself, nor anybody twice, nor many of one user. */
static bool may_name(const struct choice *c, const struct owner *o)
{
    uint64_t user = user_start(o);
    uint32_t same = 0;

    for (uint32_t i = 0; i < c->count; i++) {
        if (c->named[i] == o) {
            return false;
        }
        same += c->users[i] == user;
    }
    return o != c->asker && same < SWARMDB_OF_USER;
}

static bool holds(const struct swarmdb_swarm *s, const struct swarmdb_member *m,
                  uint32_t piece)
{
    return is_seed(s, m) ||
           (m->bitmap != NULL && piece < s->pieces &&
            (m->bitmap[piece / 8] & (0x80u >> (piece % 8))) != 0);
}

typedef bool choice_filter(const struct choice *c, const struct place *p);

static bool is_near(const struct choice *c, const struct place *p)
{
    return place_view(p, &c->reader) != PLACE_FAR;
}

static bool is_callable(const struct choice *c, const struct place *p)
{
    (void)c;
    return p->callable < CALLABLE_CLOSED;
}

static bool is_anywhere(const struct choice *c, const struct place *p)
{
    (void)c;
    (void)p;
    return true;
}

/* Name members until there are `want`: those who fit, or with NULL any. */
static void choose(const struct swarmdb_swarm *s, struct choice *c,
                   choice_filter *fits, uint32_t want, swarmdb_peer_cb cb,
                   void *arg)
{
    struct swarmdb_walk w = walk_begin(s->count);
    uint32_t steps = fits != NULL ? c->want * SEARCH_STEPS : s->count;
    uint32_t refused = 0;

    for (uint32_t i = 0;
         i < s->count && i < steps && c->count < want && refused < REFUSED_MAX;
         i++) {
        const struct swarmdb_member *m = walk_next(&w, s);

        if ((c->piece != ANY_PIECE && !holds(s, m, c->piece)) ||
            (fits != NULL && !fits(c, &m->owner->card.place))) {
            continue;
        }
        if (!may_name(c, m->owner)) {
            refused++;
            continue;
        }
        c->named[c->count] = m->owner;
        c->users[c->count++] = user_start(m->owner);
        show(s, m, cb, arg);
    }
}

static void name_some(const struct swarmdb *db,
                      const uint8_t hash[SWARMDB_HASH], uint64_t except,
                      uint32_t want, uint32_t piece, swarmdb_peer_cb cb,
                      void *arg)
{
    const struct swarmdb_swarm *s = swarm_of(db, hash);
    struct choice c;

    c.asker = owner_of(db, except);
    c.want = want > SWARMDB_WANT_MAX ? SWARMDB_WANT_MAX : want;
    c.piece = piece;
    c.count = 0;
    if (s == NULL || want == 0) {
        return;
    }
    /* A few seeds come first, or an answer may name nobody with any data. Half
     * is left to chance: who cannot be called may be the only holder. */
    if (c.asker != NULL && s->count > c.want) {
        c.piece = s->pieces; /* past the last: only seeds hold it */
        choose(s, &c, is_anywhere, c.want / 10, cb, arg);
        c.piece = piece;
        c.reader = (struct place_reader){.seen = c.asker->card.place.seen,
                                         .scope = c.asker->card.place.scope};
        choose(s, &c, is_near, c.want / 2, cb, arg);
        choose(s, &c, is_callable, c.want / 2, cb, arg);
    }
    choose(s, &c, NULL, c.want, cb, arg);
}

void swarmdb_peers(const struct swarmdb *db, const uint8_t hash[SWARMDB_HASH],
                   uint64_t except, uint32_t want, swarmdb_peer_cb cb,
                   void *arg)
{
    name_some(db, hash, except, want, ANY_PIECE, cb, arg);
}

void swarmdb_locate(const struct swarmdb *db, const uint8_t hash[SWARMDB_HASH],
                    uint32_t piece, uint64_t except, swarmdb_peer_cb cb,
                    void *arg)
{
    name_some(db, hash, except, SWARMDB_WANT, piece, cb, arg);
}

const struct peercard *swarmdb_card(const struct swarmdb *db, uint64_t session)
{
    const struct owner *o = owner_of(db, session);

    return o == NULL ? NULL : &o->card;
}

size_t swarmdb_swarm_count(const struct swarmdb *db)
{
    return map_count(db->swarms);
}

size_t swarmdb_peer_count(const struct swarmdb *db)
{
    return db->peers;
}
