/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/cluster_internal.h"

#include <inttypes.h>
#include <stdlib.h>
#include <sys/param.h>

#include "net/loop.h"
#include "tracker/state/mutation.h"
#include "tracker/store/reader.h"
#include "tracker/store/writer.h"
#include "trust/entry.h"
#include "trust/roster.h"
#include "util/clock.h"
#include "util/mem.h"

enum {
    UNSTORED_MAX = 512, /* then applying waits for the store */
    UNSTORED_BYTES = 4 * 1024 * 1024,
    UNSTORED_MS = 40,
};

void cluster_end_wait(struct cluster_wait *w, int code, const char *outcome,
                      const char *text)
{
    if (w->done != NULL) {
        w->done(w->arg, code, outcome, text);
    }
    free(w);
}

static void on_applied(void *arg, int code, const char *outcome,
                       const char *text)
{
    struct cluster_wait *w = arg;
    struct cluster *c = w->cluster;

    if (w->done != NULL) {
        c->counts.commits++;
        c->counts.commit_us += clock_now_us() - w->since_us;
    }
    cluster_end_wait(w, code, outcome, text);
}

static void apply(struct cluster *c, struct cluster_wait *w, struct mutation *m)
{
    c->unstored.index = w->index;
    c->unstored.count++;
    c->unstored.bytes += w->size;
    replica_shown(c->replica, w->index);
    ledger_apply(c->setup.ledger, w->index, m, on_applied, w);
}

/* ---- The store follows -------------------------------------------------- */

static void on_stored(void *arg, int code, const char *outcome,
                      const char *text)
{
    struct cluster *c = arg;

    (void)outcome;
    (void)text;
    if (code == 0 && c->replica != NULL) {
        c->storing.count = 0;
        replica_applied(c->replica, c->storing.index);
        wake_send(c->wake);
    }
}

static bool is_far_ahead(const struct cluster *c)
{
    return c->unstored.count >= UNSTORED_MAX ||
           c->unstored.bytes >= UNSTORED_BYTES;
}

/* Many rows in one transaction share their pages. So the next one waits a
 * millisecond for each further entry of this one: not at all while changes come
 * one by one. */
static int64_t store_when_due(struct cluster *c)
{
    int64_t now = loop_now_ms(c->setup.loop);

    if (c->unstored.count == 0 || c->storing.count > 0) {
        return INT64_MAX;
    }
    if (now < c->store_ms && !is_far_ahead(c)) {
        return c->store_ms - now;
    }
    c->store_ms = now + (int64_t)MIN(c->unstored.count - 1, UNSTORED_MS);
    c->storing = c->unstored;
    c->unstored = (struct cluster_lag){0};
    ledger_catch_up(c->setup.ledger, on_stored, c);
    return INT64_MAX;
}

/* ---- A history that replaces another ------------------------------------ */

/* The roster where the two part is not in the log. Each member reads it from
 * its own database, when that has all entries before this one and none after
 * it. */

static void add_stored(void *arg, const char *text, const char *signature)
{
    struct cluster_settle *s = arg;
    struct entry *entry = NULL;

    if (entry_read_known(text, signature, &entry, &s->error) == 0) {
        roster_apply(s->mutation->common, entry, &s->error);
    }
    entry_free(entry);
}

static void read_roster(struct worker_job *job)
{
    struct cluster_settle *s = (struct cluster_settle *)job;
    struct mutation *m = s->mutation;
    struct reader *reader = NULL;

    m->common = roster_new();
    if (reader_open(s->wait->cluster->setup.dir, &reader, &s->error) == 0) {
        reader_entries(reader, m->group_id, 0, m->from, add_stored, s,
                       &s->error);
    }
    reader_close(reader);
}

static void on_roster(struct worker_job *job)
{
    struct cluster_settle *s = (struct cluster_settle *)job;
    struct cluster *c = s->wait->cluster;

    if (s->error.code < 0) {
        err_set(&c->stuck, s->error.code, "%s; restart this tracker",
                s->error.text);
        return;
    }
    apply(c, s->wait, s->mutation);
    *s = (struct cluster_settle){.wait = NULL};
    wake_send(c->wake);
}

/* ---- Entries ------------------------------------------------------------ */

static void take(struct cluster *c, const struct replica_entry *n)
{
    struct cluster_wait *w =
        n->tag != NULL ? n->tag : mem_calloc(1, sizeof(*w));
    struct mutation *m = NULL;

    w->cluster = c;
    w->index = n->index;
    w->size = n->size;
    if (n->data != NULL &&
        mutation_decode(n->data, n->size, &m, &c->stuck) < 0) {
        /* To leave it out would make this member differ from the others. */
        err_set(
            &c->stuck, P2P_ENOTSUP,
            "entry %" PRIu64
            " of the log is from a newer version (%s): upgrade this tracker",
            n->index, c->stuck.text);
        cluster_end_wait(w, P2P_ENOTSUP, "", c->stuck.text);
    } else if (m != NULL && m->type == MUTATION_WRITE && m->hash[0] != '\0') {
        c->settle = (struct cluster_settle){
            .job = {.work = read_roster, .done = on_roster},
            .wait = w,
            .mutation = m};
    } else {
        apply(c, w, m);
    }
}

int64_t cluster_apply(struct cluster *c)
{
    struct replica_entry n;

    while (c->stuck.code == 0 && c->settle.wait == NULL && !is_far_ahead(c) &&
           replica_next(c->replica, &n)) {
        take(c, &n);
    }
    if (c->settle.wait != NULL && !c->settle.is_begun &&
        c->unstored.count + c->storing.count == 0) {
        c->settle.is_begun = true;
        writer_run(c->setup.writer, &c->settle.job);
    }
    return store_when_due(c);
}
