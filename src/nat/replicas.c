/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "nat/replicas.h"

#include <stdlib.h>
#include <sys/param.h>

#include "util/mem.h"

enum {
    HOLDER_FAILURES = 2,  /* in a row; then a spare takes its place */
    MAILBOX_FAILURES = 3, /* likewise */
};

struct replica_node {
    struct replicas *owner;
    struct dht_address address;
    struct dht_job *job;
    unsigned failures;
    int64_t seq; /* of a mailbox: the last that it showed */
};

struct replicas {
    struct dht *dht;
    struct record_keys keys;
    const struct replicas_hooks *hooks;
    void *arg;

    struct dht_job *lookup, *second_lookup; /* for holders, for mailboxes */
    bool is_slow;
    struct dht_result found_holders, found_mailboxes;

    struct replica_node holders[DHT_NEAREST_MAX];
    size_t holder_count;
    int64_t highest_seq;  /* of the address record, by anybody */
    struct dht_item item; /* of this round */
    struct dht_job *check;
    bool is_putting;
    size_t next_holder, checked;
    unsigned running, stored, stored_before;

    struct replica_node mailboxes[RECORD_MAILBOXES];
    size_t mailbox_count, next_mailbox;
    struct dht_result spares;
    size_t next_spare;
};

struct replicas *replicas_new(struct dht *d,
                              const uint8_t secret[TUNNEL_SECRET_SIZE],
                              int64_t day, const struct replicas_hooks *hooks,
                              void *arg)
{
    struct replicas *r = mem_calloc(1, sizeof *r);

    r->dht = d;
    r->hooks = hooks;
    r->arg = arg;
    record_keys(secret, day, &r->keys);
    return r;
}

static void stop_putting(struct replicas *r)
{
    for (size_t i = 0; i < r->holder_count; i++) {
        dht_cancel(r->holders[i].job);
        r->holders[i].job = NULL;
    }
    r->is_putting = false;
    r->stored_before = MAX(r->stored_before, r->stored);
    r->running = r->stored = 0;
}

void replicas_free(struct replicas *r)
{
    if (r == NULL) {
        return;
    }
    stop_putting(r);
    dht_cancel(r->lookup);
    dht_cancel(r->check);
    dht_cancel(r->second_lookup);
    for (size_t i = 0; i < r->mailbox_count; i++) {
        dht_cancel(r->mailboxes[i].job);
    }
    mem_wipe(r, sizeof *r);
    free(r);
}

/* ---- Looking up ---- */

/* A record from before a restart, or from a clock that was set back, must be
 * outbid. */
static void note_seq(void *user, const struct dht_item *item)
{
    struct replicas *r = user;

    if (item != NULL && item->seq < INT64_MAX) {
        r->highest_seq = MAX(r->highest_seq, item->seq);
    }
}

static void adopt_nodes(struct replicas *r)
{
    if (r->found_holders.count > 0) {
        stop_putting(r);
        r->holder_count = r->found_holders.count;
        for (size_t i = 0; i < r->holder_count; i++) {
            r->holders[i] = (struct replica_node){
                .owner = r, .address = r->found_holders.nearest[i]};
        }
    }
    if (r->found_mailboxes.count > 0) {
        r->spares = r->found_mailboxes;
        r->next_spare = 0;
    }
    r->hooks->on_lookup(
        r->arg, MAX(r->found_holders.answered, r->found_mailboxes.answered));
}

void replicas_adopt_early(struct replicas *r)
{
    if (r->holder_count > 0) {
        return;
    }
    dht_lookup_peek(r->lookup, &r->found_holders);
    dht_lookup_peek(r->second_lookup, &r->found_mailboxes);
    if (r->found_holders.count > 0 && r->found_mailboxes.count > 0) {
        adopt_nodes(r);
    }
}

static void on_mailboxes(void *user, const struct dht_result *result)
{
    struct replicas *r = user;

    r->second_lookup = NULL;
    r->found_mailboxes = *result;
    if (r->lookup == NULL) {
        adopt_nodes(r);
    }
}

static void look_for_mailboxes(struct replicas *r)
{
    r->second_lookup =
        dht_lookup(r->dht, r->keys.calls.public_key, NULL, on_mailboxes, r);
}

static void on_holders(void *user, const struct dht_result *result)
{
    struct replicas *r = user;

    r->lookup = NULL;
    r->found_holders = *result;
    if (r->is_slow) {
        look_for_mailboxes(r);
        dht_slow_down(r->second_lookup);
    } else if (r->second_lookup == NULL) {
        adopt_nodes(r);
    }
}

void replicas_look_up(struct replicas *r, bool is_urgent)
{
    dht_cancel(r->lookup);
    dht_cancel(r->second_lookup);
    r->second_lookup = NULL;
    r->is_slow = !is_urgent;
    r->lookup =
        dht_lookup(r->dht, r->keys.address.public_key, note_seq, on_holders, r);
    if (is_urgent) {
        look_for_mailboxes(r);
    } else {
        dht_slow_down(r->lookup);
    }
}

/* ---- Mailboxes ---- */

static bool works(const struct replica_node *mailbox)
{
    return mailbox->failures < MAILBOX_FAILURES;
}

static size_t count_working(const struct replicas *r)
{
    size_t count = 0;

    for (size_t i = 0; i < r->mailbox_count; i++) {
        count += works(&r->mailboxes[i]);
    }
    return count;
}

static bool is_mailbox(const struct replicas *r, const struct dht_address *node)
{
    for (size_t i = 0; i < r->mailbox_count; i++) {
        if (works(&r->mailboxes[i]) &&
            dht_address_is_equal(&r->mailboxes[i].address, node)) {
            return true;
        }
    }
    return false;
}

/* Working ones stay, so that a caller with an earlier record is heard too. */
static void fill_mailboxes(struct replicas *r)
{
    for (size_t i = 0; i < RECORD_MAILBOXES; i++) {
        struct replica_node *m = &r->mailboxes[i];

        while ((i == r->mailbox_count || !works(m)) &&
               r->next_spare < r->spares.count) {
            const struct dht_address *spare =
                &r->spares.nearest[r->next_spare++];

            if (!is_mailbox(r, spare)) {
                dht_cancel(m->job);
                *m = (struct replica_node){r, *spare, NULL, 0, DHT_NO_SEQ};
                r->mailbox_count = MAX(r->mailbox_count, i + 1);
            }
        }
    }
}

static void on_polled(void *user, const struct dht_address *node,
                      enum dht_status status, const struct dht_item *item)
{
    struct replica_node *m = user;
    const struct replicas *r = m->owner;
    const bool dissents = status == DHT_OK && dht_dissents(r->dht);
    struct call_record calls;

    (void)node;
    m->job = NULL;
    m->failures = status == DHT_OK && !dissents ? 0 : m->failures + 1;
    if (item != NULL) {
        m->seq = item->seq;
    }
    record_read_calls(&r->keys, item, &calls);
    r->hooks->on_poll(r->arg, status == DHT_SILENT ? NULL : &calls, dissents);
}

void replicas_drop_mailbox(struct replicas *r, const struct dht_address *node)
{
    for (size_t i = 0; i < r->mailbox_count; i++) {
        if (dht_address_is_equal(&r->mailboxes[i].address, node)) {
            r->mailboxes[i].failures = MAILBOX_FAILURES;
        }
    }
}

/* When none works, it is more likely our own line that has failed. */
void replicas_poll(struct replicas *r)
{
    const bool tries_all = count_working(r) == 0;

    for (size_t i = 0; i < r->mailbox_count; i++) {
        struct replica_node *m =
            &r->mailboxes[r->next_mailbox++ % r->mailbox_count];

        if (m->job == NULL && (tries_all || works(m))) {
            m->job = dht_get(r->dht, &m->address, r->keys.calls.public_key,
                             m->seq, on_polled, m);
            return;
        }
    }
}

/* ---- Holders ---- */

void replicas_publish(struct replicas *r, const struct meet_now *now,
                      uint32_t epoch)
{
    struct address_record record = {.epoch = epoch, .addresses = now->own};

    if (r->holder_count == 0 || r->spares.count == 0) {
        return;
    }
    stop_putting(r);
    fill_mailboxes(r);
    for (size_t i = 0; i < r->mailbox_count; i++) {
        record.mailboxes[record.mailbox_count++] = r->mailboxes[i].address;
    }
    record.time = MAX(now->wall, r->highest_seq + 1);
    record_write_address(&r->keys, &record, &r->item);
    note_seq(r, &r->item);
    r->is_putting = true;
    r->next_holder = 0;
}

/* Skips the holders that have failed, and ends the round if nothing is left. */
static bool needs_put(struct replicas *r)
{
    bool is_needed;

    while (r->next_holder < r->holder_count &&
           r->holders[r->next_holder].failures >= HOLDER_FAILURES) {
        r->next_holder++;
    }
    is_needed = r->is_putting && r->next_holder < r->holder_count &&
                r->stored + r->running < DHT_REPLICAS;
    if (r->is_putting && !is_needed && r->running == 0) {
        r->stored_before = 0;
        stop_putting(r);
    }
    return is_needed;
}

static void on_stored(void *user, const struct dht_address *node,
                      enum dht_status status, const struct dht_item *item)
{
    struct replica_node *h = user;
    struct replicas *r = h->owner;

    (void)node;
    h->job = NULL;
    h->failures = status == DHT_OK ? 0 : h->failures + 1;
    r->running--;
    r->stored += status == DHT_OK;
    note_seq(r, item);
    (void)needs_put(r);
    r->hooks->on_put(r->arg);
}

bool replicas_put_next(struct replicas *r)
{
    struct replica_node *h;

    if (!needs_put(r)) {
        return false;
    }
    h = &r->holders[r->next_holder++];
    h->job =
        dht_put(r->dht, &h->address, &r->keys.address, &r->item, on_stored, h);
    r->running++;
    return true;
}

static void on_checked(void *user, const struct dht_address *node,
                       enum dht_status status, const struct dht_item *item)
{
    struct replicas *r = user;

    (void)node;
    r->check = NULL;
    r->checked += status != DHT_OK;
    if (item != NULL && item->seq > r->highest_seq) {
        note_seq(r, item);
        r->hooks->on_overwritten(r->arg);
    }
}

/* Only a holder that has accepted our record counts: another may still have one
 * of our own from before the clock was set back. */
void replicas_check(struct replicas *r)
{
    const size_t count = MIN(r->next_holder, r->holder_count);

    for (size_t i = 0; i < count && r->check == NULL; i++) {
        const struct replica_node *h = &r->holders[(r->checked + i) % count];

        if (h->job == NULL && h->failures == 0) {
            r->check = dht_get(r->dht, &h->address, r->keys.address.public_key,
                               r->item.seq, on_checked, r);
        }
    }
}

struct replicas_facts replicas_facts(const struct replicas *r)
{
    const unsigned stored = MAX(r->stored, r->stored_before);
    const bool lacks_mailboxes = 2 * count_working(r) < r->mailbox_count;

    return (struct replicas_facts){
        .is_looking = r->lookup != NULL || r->second_lookup != NULL,
        .is_putting = r->is_putting,
        .has_mailboxes = r->mailbox_count > 0,
        .lacks_mailboxes = lacks_mailboxes && r->next_spare < r->spares.count,
        .lacks_nodes = 2 * stored < MIN(r->holder_count, DHT_REPLICAS) ||
                       (lacks_mailboxes && r->next_spare == r->spares.count),
        .stored = stored,
    };
}
