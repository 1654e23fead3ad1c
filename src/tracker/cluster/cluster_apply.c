/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/cluster/cluster_internal.h"

#include <inttypes.h>
#include <stdlib.h>

#include "net/loop.h"
#include "tracker/state/mutation.h"
#include "tracker/store/reader.h"
#include "tracker/store/writer.h"
#include "trust/entry.h"
#include "trust/roster.h"
#include "util/clock.h"
#include "util/mem.h"

enum { /* what the ledger has at once: enough for its next batch */
       APPLYING_MAX = 512,
       APPLYING_BYTES = 8 * 1024 * 1024,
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

    c->applying--;
    c->applying_bytes -= w->size;
    if (w->done != NULL) {
        c->counts.commits++;
        c->counts.commit_us += clock_now_us() - w->since_us;
    }
    if (c->replica != NULL) {
        replica_applied(c->replica, w->index);
        wake_send(c->wake);
    }
    cluster_end_wait(w, code, outcome, text);
}

static void apply(struct cluster *c, struct cluster_wait *w, struct mutation *m)
{
    c->applying++;
    c->applying_bytes += w->size;
    ledger_apply(c->setup.ledger, w->index, m, on_applied, w);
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

void cluster_apply(struct cluster *c)
{
    struct replica_entry n;

    while (c->stuck.code == 0 && c->settle.wait == NULL &&
           c->applying < APPLYING_MAX && c->applying_bytes < APPLYING_BYTES &&
           replica_next(c->replica, &n)) {
        take(c, &n);
    }
    if (c->settle.wait != NULL && !c->settle.is_begun && c->applying == 0) {
        c->settle.is_begun = true;
        writer_run(c->setup.writer, &c->settle.job);
    }
}
