/* SPDX-License-Identifier: MIT */
/* Reading and writing an item at one node.
 *
 * A poll is one get. A write is a get, which also brings a fresh token for the
 * socket of the puts, a put with cas, and the get again. Only that last get
 * tells the outcome: on an equal seq libtorrent reports success and keeps the
 * old value.
 */
#include "config.h"

#include <string.h>

#include "dht/dht_internal.h"
#include "util/log.h"

enum {
    TRIES = 3,       /* of one query of a write */
    PUTS_MAX = 24,   /* of one write, while others write too */
    BACKOFF_MAX = 8, /* soft timeouts */
    DEADLINE_MS = 25000,
};

struct item_job {
    struct dht_job job;
    struct dht_address node;
    struct ed25519_key key; /* a poll has only the public part */
    bool writes;
    dht_merge_fn *merge; /* NULL: write the item in `record` */
    dht_status_fn *done;
    void *user;

    struct krpc_query query; /* the one that is due, or under way */
    int tries, puts;
    int64_t send_at;
    bool put_accepted; /* the last one */
    struct krpc_token token;
    struct krpc_signed record;
};

static void finish(struct item_job *j, enum dht_status status,
                   const struct dht_item *item)
{
    static const char *const words[] = {[DHT_OK] = "stored",
                                        [DHT_SILENT] = "no reply",
                                        [DHT_REFUSED] = "refused",
                                        [DHT_CONFLICT] =
                                            "it has a newer record"};

    if (status != DHT_OK || j->puts > 0) {
        log_trace("meet", "DHT %s at " DHT_ADDRESS_FORMAT ": %s",
                  j->writes ? "put" : "get", DHT_ADDRESS_ARGS(&j->node),
                  words[status]);
    }
    dht_cancel(&j->job);
    j->done(j->user, &j->node, status, item);
}

static void plan(struct item_job *j, enum krpc_method method, int64_t seq,
                 int64_t at)
{
    dht_drop_queries(&j->job);
    j->query.method = method;
    j->query.seq = seq;
    j->tries = 0;
    j->send_at = at;
}

static int64_t step(struct dht_job *job, int64_t now)
{
    struct item_job *j = (struct item_job *)job;
    int64_t soft = dht_soft_timeout(job->dht);

    if (!dht_may_ask(job->dht, &j->node)) {
        finish(j, DHT_REFUSED, NULL);
    } else if (now < j->send_at) {
        return j->send_at;
    } else if (j->tries == (j->writes ? TRIES : 1)) {
        finish(j, DHT_SILENT, NULL);
    } else if (now - job->started_at >= DEADLINE_MS) {
        finish(j, j->puts > 1 ? DHT_CONFLICT : DHT_SILENT, NULL);
    } else if (dht_ask(job, j->writes ? DHT_SOCKET_PUT : DHT_SOCKET_QUERY,
                       &j->node, &j->query, now)) {
        j->tries++;
        j->send_at = now + soft * (j->writes ? 2 : 5);
        return j->send_at;
    }
    return now + DHT_TURN_MS;
}

static void take_poll(struct item_job *j, const struct krpc_reply *reply,
                      int64_t now)
{
    static const struct dht_item nothing = {.seq = DHT_NO_SEQ};

    if (reply->seq == j->query.seq) {
        finish(j, DHT_OK, NULL);
    } else if (reply->has_record) {
        finish(j, DHT_OK, &reply->record.item);
    } else if (reply->seq > 0 && reply->seq < j->query.seq) {
        /* The node lost the item, and its writers count from the start. */
        plan(j, KRPC_GET, DHT_NO_SEQ, now);
    } else {
        finish(j, DHT_OK, &nothing); /* uTorrent says so by a seq of 0 */
    }
}

/* Make j->record the item to put over `stored`. False, with the outcome, when
 * there is none. */
static bool choose_item(struct item_job *j, const struct dht_item *stored,
                        enum dht_status *outcome)
{
    struct dht_item *next = &j->record.item;
    int64_t seq = stored != NULL ? stored->seq : 0;

    *outcome = DHT_OK;
    if (j->merge != NULL) {
        next->seq = seq < INT64_MAX ? seq + 1 : seq;
        if (!j->merge(j->user, stored, next)) {
            return false;
        }
    } else if (stored != NULL && seq == next->seq &&
               stored->size == next->size &&
               memcmp(stored->value, next->value, next->size) == 0) {
        return j->puts == 0; /* one put renews its lifetime */
    }
    *outcome = DHT_CONFLICT;
    return (stored == NULL || seq < next->seq) && j->puts < PUTS_MAX;
}

static void take_stored(struct item_job *j, const struct krpc_reply *reply,
                        int64_t now)
{
    const struct dht_item *stored =
        reply->has_record ? &reply->record.item : NULL;
    int64_t seq = stored != NULL ? stored->seq : DHT_NO_SEQ;
    enum dht_status outcome;

    if (j->put_accepted && seq < j->record.item.seq) {
        finish(j, DHT_REFUSED, stored);
    } else if (!choose_item(j, stored, &outcome)) {
        finish(j, outcome, stored);
    } else {
        j->token = reply->token;
        krpc_sign(&j->record, &j->key);
        j->puts++;
        plan(j, KRPC_PUT, seq, now);
    }
}

static void take_put(struct item_job *j, const struct krpc_reply *reply,
                     int64_t now)
{
    int rounds = j->puts < BACKOFF_MAX ? j->puts + 1 : BACKOFF_MAX;
    uint16_t chance;

    j->put_accepted = !reply->is_error;
    if (j->put_accepted) {
        plan(j, KRPC_GET, DHT_NO_SEQ, now);
    } else if (reply->error == KRPC_CAS_MISMATCH ||
               reply->error == KRPC_OLD_SEQ) {
        /* Writers who all read again at once would collide again. */
        dht_random(j->job.dht, &chance, sizeof chance);
        plan(j, KRPC_GET, DHT_NO_SEQ,
             now + chance % (rounds * dht_soft_timeout(j->job.dht)));
    } else {
        finish(j, DHT_REFUSED, NULL);
    }
}

static void take(struct dht_job *job, const struct dht_transaction *query,
                 const struct krpc_reply *reply, int64_t now)
{
    struct item_job *j = (struct item_job *)job;

    if (query->method == KRPC_PUT) {
        take_put(j, reply, now);
    } else if (reply->token.size == 0 ||
               (reply->has_record &&
                !krpc_verify(&reply->record, j->key.public_key))) {
        finish(j, DHT_REFUSED, NULL);
    } else if (j->writes) {
        take_stored(j, reply, now);
    } else {
        take_poll(j, reply, now);
    }
}

static struct item_job *start(struct dht *d, const struct dht_address *node,
                              const uint8_t key[ED25519_PUBLIC_SIZE],
                              dht_status_fn *done, void *user)
{
    static const struct dht_job_type type = {sizeof(struct item_job), step,
                                             take};
    struct item_job *j = (struct item_job *)dht_job_new(d, &type);

    j->node = *node;
    memcpy(j->key.public_key, key, ED25519_PUBLIC_SIZE);
    j->done = done;
    j->user = user;
    j->send_at = INT64_MIN;
    j->query = (struct krpc_query){KRPC_GET, krpc_target(key), DHT_NO_SEQ,
                                   &j->token, &j->record};
    return j;
}

struct dht_job *dht_get(struct dht *d, const struct dht_address *node,
                        const uint8_t key[ED25519_PUBLIC_SIZE],
                        int64_t known_seq, dht_status_fn *done, void *user)
{
    struct item_job *j = start(d, node, key, done, user);

    j->query.seq = known_seq;
    return &j->job;
}

struct dht_job *dht_update(struct dht *d, const struct dht_address *node,
                           const struct ed25519_key *key, dht_merge_fn *merge,
                           dht_status_fn *done, void *user)
{
    struct item_job *j = start(d, node, key->public_key, done, user);

    j->key = *key;
    j->writes = true;
    j->merge = merge;
    return &j->job;
}

struct dht_job *dht_put(struct dht *d, const struct dht_address *node,
                        const struct ed25519_key *key,
                        const struct dht_item *item, dht_status_fn *done,
                        void *user)
{
    struct dht_job *job = dht_update(d, node, key, NULL, done, user);

    ((struct item_job *)job)->record.item = *item;
    return job;
}
