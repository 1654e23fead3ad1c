/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "dht/shortlist.h"

#include <string.h>

enum {
    PARALLEL = 3,       /* queries under way to nearer nodes than the next */
    DOUBT_MAX = 4,      /* unanswered queries to the nodes of one source */
    CREDIT = 3,         /* what an answer takes off that */
    NETWORK_MAX = 2,    /* nodes of one /24 that others may name */
    TOO_NEAR_BITS = 32, /* to be chance among some millions of nodes */
    INSECURE_SHARE = DHT_REPLICAS / 4,
    /* For each place of that share: enough to reach a target that has no
     * valid ids nearby. */
    INSECURE_QUERIES = 10,
};

struct dht_candidate *shortlist_find(struct shortlist *s,
                                     const struct dht_address *address)
{
    for (size_t i = 0; i < s->count; i++) {
        if (dht_address_is_equal(&s->nodes[i].node.address, address)) {
            return &s->nodes[i];
        }
    }
    return NULL;
}

static void take_out(struct shortlist *s, struct dht_candidate *c)
{
    s->count--;
    memmove(c, c + 1, (size_t)(&s->nodes[s->count] - c) * sizeof *c);
}

/* When the list is full, the farthest node leaves it. */
static struct dht_candidate *insert(struct shortlist *s,
                                    const struct dht_candidate *c)
{
    size_t low = 0, high = s->count;

    while (low < high) {
        size_t middle = (low + high) / 2;

        if (nodeid_is_nearer(&s->target, &c->node.id,
                             &s->nodes[middle].node.id)) {
            high = middle;
        } else {
            low = middle + 1;
        }
    }
    if (low == SHORTLIST_MAX) {
        return NULL;
    }
    s->count += s->count < SHORTLIST_MAX;
    memmove(&s->nodes[low + 1], &s->nodes[low],
            (s->count - 1 - low) * sizeof *c);
    s->nodes[low] = *c;
    s->nodes[low].secure = nodeid_is_secure(&c->node.id, c->node.address.ip);
    s->heard_secure |= s->nodes[low].secure;
    return &s->nodes[low];
}

/* Spies copy the start of each target into their id. */
static bool is_too_near(const struct shortlist *s, const struct krpc_node *node)
{
    return nodeid_common_bits(&node->id, &s->target) >= TOO_NEAR_BITS;
}

struct dht_candidate *
shortlist_add(struct shortlist *s, const struct krpc_node *node, uint8_t source)
{
    struct dht_candidate fresh = {.node = *node, .source = source};
    struct dht_candidate *known = NULL;
    size_t neighbours = 0;

    for (size_t i = 0; i < s->count && known == NULL; i++) {
        const struct dht_address *address = &s->nodes[i].node.address;

        if (dht_same_network(address, &node->address)) {
            neighbours++;
            if (dht_address_is_equal(address, &node->address)) {
                known = &s->nodes[i];
            }
        }
    }
    if (known == NULL) {
        bool is_credible = source == SHORTLIST_OWN ||
                           (neighbours < NETWORK_MAX && !is_too_near(s, node));

        return is_credible ? insert(s, &fresh) : NULL;
    }
    if (source == SHORTLIST_OWN) {
        fresh = *known;
        fresh.node.id = node->id;
    } else if (known->state != CANDIDATE_FRESH || known->answered ||
               nodeid_is_nearer(&s->target, &known->node.id, &node->id)) {
        return known;
    } else if (s->doubt[known->source] <= s->doubt[source]) {
        fresh.source = known->source;
    }
    take_out(s, known);
    return insert(s, &fresh);
}

static size_t at_most(size_t count, size_t limit)
{
    return count < limit ? count : limit;
}

/* Where valid ids are rare, the others must do. */
static size_t insecure_share(const struct shortlist *s, bool trusting)
{
    bool needed =
        !s->heard_secure || (trusting && s->has_widened &&
                             s->secure_holders < DHT_REPLICAS - INSECURE_SHARE);

    return needed ? DHT_REPLICAS : INSECURE_SHARE;
}

struct dht_candidate *shortlist_next(struct shortlist *s,
                                     const struct dht_candidate *previous,
                                     int64_t since, bool trusting)
{
    size_t share = insecure_share(s, trusting);
    size_t secure = 0, insecure = 0, pending = 0, insecure_pending = 0;

    /* Behind holders the search has arrived, and may spread out. */
    for (size_t i = 0;
         i < s->count && pending < PARALLEL + secure &&
         secure + at_most(insecure, INSECURE_SHARE) < DHT_REPLICAS;
         i++) {
        struct dht_candidate *c = &s->nodes[i];

        if (c->state == CANDIDATE_HOLDER) {
            secure += c->secure;
            insecure += !c->secure;
        } else if (c->state == CANDIDATE_ASKED && c->asked_at > since) {
            pending += c->secure;
            insecure_pending += !c->secure;
        } else if (c->state == CANDIDATE_FRESH &&
                   (previous == NULL || c > previous) &&
                   (trusting || s->doubt[c->source] < DOUBT_MAX) &&
                   (c->secure ||
                    (insecure < share && insecure_pending < share / 2 &&
                     s->insecure_asked < share * INSECURE_QUERIES))) {
            return c;
        }
    }
    return NULL;
}

void shortlist_asked(struct shortlist *s, struct dht_candidate *c, int64_t now)
{
    c->state = CANDIDATE_ASKED;
    c->asked_at = now;
    s->insecure_asked += !c->secure;
    s->doubt[c->source] += c->source != SHORTLIST_OWN;
}

void shortlist_answered(struct shortlist *s, struct dht_candidate *c)
{
    if (!c->answered && c->source != SHORTLIST_OWN) {
        s->doubt[c->source] -= CREDIT;
    }
    c->answered = true;
}

void shortlist_judged(struct shortlist *s, struct dht_candidate *c,
                      enum candidate_state state)
{
    if (is_too_near(s, &c->node)) {
        state = CANDIDATE_LIAR;
    }
    c->state = state;
    s->holders += state == CANDIDATE_HOLDER;
    s->secure_holders += state == CANDIDATE_HOLDER && c->secure;
}

bool shortlist_is_guide(const struct shortlist *s,
                        const struct dht_candidate *c)
{
    return c->answered && c->state != CANDIDATE_LIAR &&
           (c->secure || s->secure_holders == 0);
}

static bool add_to_result(struct dht_result *out,
                          const struct dht_address *address)
{
    for (size_t i = 0; i < out->count; i++) {
        if (dht_same_network(&out->nearest[i], address)) {
            return false;
        }
    }
    out->nearest[out->count++] = *address;
    return true;
}

/* Add holders until there are `max`, with at most `share` insecure ones. */
static void add_holders(const struct shortlist *s, struct dht_result *out,
                        size_t max, size_t share)
{
    for (size_t i = 0; i < s->count && out->count < max; i++) {
        const struct dht_candidate *c = &s->nodes[i];

        if (c->state == CANDIDATE_HOLDER && (c->secure || share > 0) &&
            add_to_result(out, &c->node.address)) {
            share -= !c->secure;
        }
    }
}

void shortlist_result(const struct shortlist *s, struct dht_result *out)
{
    out->count = 0;
    add_holders(s, out, DHT_REPLICAS, INSECURE_SHARE);
    add_holders(s, out, DHT_NEAREST_MAX, DHT_NEAREST_MAX);
}
