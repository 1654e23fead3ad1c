/* SPDX-License-Identifier: MIT */
/* The walk towards a target (BEP 5), for an item or for our own address.
 *
 * A query that is not answered within the soft timeout makes room for the next,
 * though its reply is still welcome. The walk ends when nobody is left to ask
 * among the nearest.
 */
#include "config.h"

#include <string.h>
#include <sys/param.h>

#include "dht/dht_internal.h"
#include "dht/shortlist.h"
#include "util/log.h"

enum {
    QUERIES_MAX = 190,
    PACKETS_ENOUGH = 170, /* with the replies, once the item is found */
    SILENT_MS = 7500,     /* the end if no node answers */
    SPARSE_MS = 2500,     /* the earliest end if hardly any does */
    DEADLINE_MS = 15000,
    /* Among slow nodes, so many soft timeouts. A record that is put where a
     * walk was cut short is not found. */
    DEADLINE_ROUNDS = 20,
    FEW = 4,          /* nodes; with fewer the walk takes any it can get */
    STORED_BATCH = 8, /* stored nodes are asked in batches */
    BATCH_MS = 400,
    BUILT_IN_MS = 800, /* how long they are spared if we know others */
    REPEAT_MS = 600,   /* for a first node; doubled each time */
    WIDEN_ROUNDS = 3,
    WIDEN_BITS = 4,
};

struct lookup_job {
    struct dht_job job;
    enum krpc_method method;
    uint8_t key[ED25519_PUBLIC_SIZE];
    dht_found_fn *found;
    dht_result_fn *done;
    void *user;

    int64_t best_seq, last_query, wake;
    size_t queries, replies, answered;
    bool is_narrow;
    int widened, depth; /* rounds; the nearest node's bits before the last */
    struct {
        int tries;
        int64_t asked_at;
    } first[DHT_FIRST_MAX]; /* beside dht->first */
    struct shortlist list;
};

_Static_assert((int)QUERIES_MAX < (int)SHORTLIST_SOURCES,
               "each reply is a source");

static void wake_at(struct lookup_job *j, int64_t time)
{
    j->wake = time < j->wake ? time : j->wake;
}

static bool ask(struct lookup_job *j, const struct dht_address *node,
                enum krpc_method method, const struct nodeid *target,
                int64_t now)
{
    struct krpc_query query = {method, *target, DHT_NO_SEQ, NULL, NULL};

    if (j->queries == QUERIES_MAX ||
        (j->best_seq != DHT_NO_SEQ &&
         j->queries + j->replies >= PACKETS_ENOUGH)) {
        return false;
    }
    j->last_query = now; /* waiting for a turn is no reason to end either */
    if (!dht_ask(&j->job, DHT_SOCKET_QUERY, node, &query, now)) {
        wake_at(j, now + DHT_TURN_MS);
        return false;
    }
    j->queries++;
    return true;
}

/* When first node `i` is due; `stored` of that kind come before it. */
static int64_t first_node_due(const struct lookup_job *j, size_t i,
                              size_t stored, bool knows_others)
{
    const struct dht *d = j->job.dht;
    enum dht_origin origin = d->first[i].origin;
    int64_t due = j->job.started_at;

    if (j->first[i].tries >= (origin == DHT_STORED ? 2 : 4)) {
        return INT64_MAX;
    }
    if (j->first[i].tries > 0) {
        return j->first[i].asked_at + (REPEAT_MS << j->first[i].tries) / 2;
    }
    if (origin == DHT_STORED) {
        due += (int64_t)(stored / STORED_BATCH) * BATCH_MS;
    } else if (origin == DHT_BUILT_IN && knows_others) {
        due += BUILT_IN_MS;
    }
    return due;
}

/* They get find_node, which all nodes know. */
static void ask_first_nodes(struct lookup_job *j, int64_t now)
{
    const struct dht *d = j->job.dht;
    bool knows_others = d->good_count > 0;
    size_t stored = knows_others ? STORED_BATCH : 0;

    for (size_t i = 0; i < d->first_count; i++) {
        knows_others |= d->first[i].origin == DHT_STORED;
    }
    for (size_t i = 0; i < d->first_count; i++) {
        const struct dht_address *node = &d->first[i].address;
        int64_t due = first_node_due(j, i, stored, knows_others);

        stored += d->first[i].origin == DHT_STORED;
        if (due > now) {
            wake_at(j, due);
        } else if (ask(j, node, KRPC_FIND_NODE, &j->list.target, now)) {
            j->first[i].tries++;
            j->first[i].asked_at = now;
        }
    }
}

/* Also those that have answered other jobs meanwhile: a first node may name
 * only three nodes to an address that has just asked it. */
static void add_good_nodes(struct lookup_job *j, int64_t now)
{
    const struct dht *d = j->job.dht;

    for (size_t i = 0; i < d->good_count; i++) {
        (void)shortlist_add(&j->list, &d->good[i], SHORTLIST_OWN);
    }
    wake_at(j, now + BATCH_MS);
}

static void ask_nearest(struct lookup_job *j, int64_t now, int64_t soft,
                        bool trusting)
{
    struct dht_candidate *c = NULL;

    while ((c = shortlist_next(&j->list, c, now - soft, trusting)) != NULL) {
        if (ask(j, &c->node.address, j->method, &j->list.target, now)) {
            shortlist_asked(&j->list, c, now);
        }
    }
    for (size_t i = 0; i < j->list.count; i++) {
        c = &j->list.nodes[i];
        if (c->state == CANDIDATE_ASKED && c->asked_at + soft > now) {
            wake_at(j, c->asked_at + soft);
        }
    }
}

/* Near the target all nodes name the same eight, many of them silent. So ask
 * for the neighbouring ranges too: the target with one bit changed. */
static void widen(struct lookup_job *j, int64_t now)
{
    const struct krpc_node *guides[WIDEN_ROUNDS * WIDEN_BITS];
    size_t count = 0, turn = (size_t)j->widened * WIDEN_BITS;
    int bit;

    for (size_t i = 0; i < j->list.count && count < turn + WIDEN_BITS; i++) {
        const struct dht_candidate *c = &j->list.nodes[i];

        if (shortlist_is_guide(&j->list, c)) {
            guides[count++] = &c->node;
        }
    }
    if (count == 0) {
        return;
    }
    bit = nodeid_common_bits(&guides[0]->id, &j->list.target);
    if (bit == j->depth && j->list.holders >= DHT_REPLICAS) {
        return;
    }
    j->depth = bit;
    j->widened++;
    j->list.has_widened = true;
    bit = nodeid_common_bits(&guides[count - 1]->id, &j->list.target);
    if (bit < WIDEN_BITS - 1 || bit == NODEID_BITS) {
        bit = WIDEN_BITS - 1;
    }
    for (size_t i = 0; i < WIDEN_BITS; i++, bit--) {
        struct nodeid beside = j->list.target;

        beside.bytes[bit / 8] ^= (uint8_t)(0x80 >> bit % 8);
        (void)ask(j, &guides[(turn + i) % count]->address, KRPC_FIND_NODE,
                  &beside, now);
    }
}

static int64_t finish(struct lookup_job *j)
{
    struct dht_result result = {.answered = j->answered};
    const bool is_found = j->method == KRPC_GET ? j->best_seq != DHT_NO_SEQ
                                                : dht_outside(j->job.dht).known;

    if (j->method == KRPC_GET) {
        shortlist_result(&j->list, &result);
    }
    log_trace("meet",
              "DHT lookup of %s ends: %zu queries, %zu nodes replied, %zu can "
              "store records, %s",
              j->method == KRPC_GET ? "a record" : "our address", j->queries,
              j->answered, result.count, is_found ? "found" : "not found");
    dht_cancel(&j->job);
    j->done(j->user, &result);
    return INT64_MAX;
}

/* The time before which a walk with nobody to ask does not end. */
static int64_t earliest_end(const struct lookup_job *j, int64_t soft)
{
    int64_t end =
        j->last_query + (j->list.holders < DHT_REPLICAS ? 2 * soft : soft);
    int64_t least = j->job.started_at;

    if (j->answered < FEW) {
        least += j->answered == 0 ? SILENT_MS : SPARSE_MS;
    }
    return end > least ? end : least;
}

/* The walk has hardly begun, or has met few but liars. */
static bool needs_first_nodes(const struct lookup_job *j, bool has_stalled)
{
    return j->answered < FEW ||
           (j->list.secure_holders < FEW &&
            (j->widened > 0 || (has_stalled && j->list.heard_secure)));
}

static int64_t step(struct dht_job *job, int64_t now)
{
    struct lookup_job *j = (struct lookup_job *)job;
    int64_t soft = dht_soft_timeout(job->dht);

    j->wake = job->started_at +
              (j->answered == 0 ? SILENT_MS
                                : MAX(DEADLINE_MS, DEADLINE_ROUNDS * soft));
    if (now >= j->wake ||
        (j->method == KRPC_FIND_NODE && j->answered >= DHT_QUORUM &&
         dht_outside(job->dht).known)) {
        return finish(j);
    }
    if (needs_first_nodes(j, now >= j->last_query + soft)) {
        add_good_nodes(j, now);
        ask_first_nodes(j, now);
    }
    ask_nearest(j, now, soft, j->answered < FEW);
    if (now >= j->last_query + soft) {
        ask_nearest(j, now, soft, true);
    }
    if (now >= j->last_query + soft && j->widened < WIDEN_ROUNDS &&
        !j->is_narrow) {
        widen(j, now);
    }
    if (now >= earliest_end(j, soft)) {
        return finish(j);
    }
    wake_at(j, now < j->last_query + soft ? j->last_query + soft
                                          : earliest_end(j, soft));
    return j->wake;
}

/* What a reply to the walk's own method shows the node to be. */
static enum candidate_state judge(const struct lookup_job *j,
                                  const struct krpc_reply *reply, bool is_news)
{
    if (is_news && !krpc_verify(&reply->record, j->key)) {
        return CANDIDATE_LIAR;
    }
    return j->method == KRPC_FIND_NODE || reply->token.size > 0
               ? CANDIDATE_HOLDER
               : CANDIDATE_ROUTER;
}

static void take(struct dht_job *job, const struct dht_transaction *query,
                 const struct krpc_reply *reply, int64_t now)
{
    struct lookup_job *j = (struct lookup_job *)job;
    bool is_news = query->method == KRPC_GET && reply->has_record &&
                   reply->seq > j->best_seq;
    enum candidate_state state = judge(j, reply, is_news);
    struct krpc_node node = {reply->id, query->node};
    uint8_t source = (uint8_t)++j->replies;
    struct dht_candidate *c =
        reply->is_error ? shortlist_find(&j->list, &node.address)
                        : shortlist_add(&j->list, &node, SHORTLIST_OWN);

    (void)now;
    if (c != NULL) {
        j->answered += !c->answered;
        shortlist_answered(&j->list, c);
        if (query->method == j->method && c->state <= CANDIDATE_ASKED) {
            shortlist_judged(&j->list, c, state);
        }
    }
    if (state == CANDIDATE_LIAR) {
        return;
    }
    for (size_t i = 0; i < reply->node_count; i++) {
        if (dht_address_is_public(&reply->nodes[i].address)) {
            (void)shortlist_add(&j->list, &reply->nodes[i], source);
        }
    }
    if (is_news) {
        j->best_seq = reply->seq;
        if (j->found != NULL) {
            j->found(j->user, &reply->record.item);
        }
    }
}

static struct lookup_job *start(struct dht *d, enum krpc_method method,
                                const struct nodeid *target,
                                dht_result_fn *done, void *user)
{
    static const struct dht_job_type type = {sizeof(struct lookup_job), step,
                                             take};
    struct lookup_job *j = (struct lookup_job *)dht_job_new(d, &type);

    j->method = method;
    j->done = done;
    j->user = user;
    j->best_seq = DHT_NO_SEQ;
    j->depth = -1;
    j->list.target = *target;
    return j;
}

struct dht_job *dht_locate(struct dht *d, dht_result_fn *done, void *user)
{
    struct nodeid target;

    dht_random(d, &target, sizeof target);
    return &start(d, KRPC_FIND_NODE, &target, done, user)->job;
}

struct dht_job *dht_lookup(struct dht *d,
                           const uint8_t key[ED25519_PUBLIC_SIZE],
                           dht_found_fn *found, dht_result_fn *done, void *user)
{
    struct nodeid target = krpc_target(key);
    struct lookup_job *j = start(d, KRPC_GET, &target, done, user);

    memcpy(j->key, key, sizeof j->key);
    j->found = found;
    return &j->job;
}

void dht_lookup_narrow(struct dht_job *job)
{
    if (job != NULL) {
        ((struct lookup_job *)job)->is_narrow = true;
    }
}

void dht_lookup_peek(const struct dht_job *job, struct dht_result *out)
{
    const struct lookup_job *j = (const struct lookup_job *)job;

    if (j != NULL) {
        out->answered = j->answered;
        shortlist_result(&j->list, out);
    }
}
