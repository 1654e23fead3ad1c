/* SPDX-License-Identifier: MIT */
/* A single find_node query: the cheapest test of whether the DHT answers, and
 * of the address at which it sees us. */
#include "config.h"

#include "dht/dht_internal.h"

enum { PING_TIMEOUT_MS = 3000 };

struct ping_job {
    struct dht_job job;
    struct dht_address node;
    bool is_sent;
    dht_status_fn *done;
    void *user;
};

static void finish(struct ping_job *j, enum dht_status status)
{
    dht_cancel(&j->job);
    j->done(j->user, &j->node, status, NULL);
}

static int64_t step(struct dht_job *job, int64_t now)
{
    struct ping_job *j = (struct ping_job *)job;
    const int64_t end = job->started_at + PING_TIMEOUT_MS;
    const struct krpc_query query = {KRPC_FIND_NODE, job->dht->id, DHT_NO_SEQ,
                                     NULL, NULL};

    if (now >= end) {
        finish(j, DHT_SILENT);
    } else if (!j->is_sent) {
        j->is_sent = dht_ask(job, DHT_SOCKET_QUERY, &j->node, &query, now);
    }
    return j->is_sent ? end : now + DHT_TURN_MS;
}

static void take(struct dht_job *job, const struct dht_transaction *query,
                 const struct krpc_reply *reply, int64_t now)
{
    (void)query, (void)now;
    finish((struct ping_job *)job, reply->is_error ? DHT_SILENT : DHT_OK);
}

struct dht_job *dht_ping(struct dht *d, enum dht_ping_target target,
                         dht_status_fn *done, void *user)
{
    static const struct dht_job_type type = {sizeof(struct ping_job), step,
                                             take};
    struct ping_job *j;
    uint32_t chance;

    if (d->first_count == 0) {
        return NULL;
    }
    j = (struct ping_job *)dht_job_new(d, &type);
    j->done = done;
    j->user = user;
    if (target == DHT_PING_LATEST && d->good_count > 0) {
        j->node = d->good[0].address;
    } else {
        dht_random(d, &chance, sizeof chance);
        j->node = d->first[chance % d->first_count].address;
    }
    return &j->job;
}
