/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/store/ledger.h"

#include <assert.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/queue.h>

#include "tracker/state/mutation.h"
#include "tracker/state/plan.h"
#include "tracker/state/registry.h"
#include "tracker/store/writer.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/log.h"
#include "util/mem.h"

enum {
    LEDGER_BATCH = 256, /* mutations in a transaction: bounds the time that
                           others wait for its end */
    LEDGER_BATCH_BYTES =
        32 * 1024 * 1024,   /* of manifests, for the same reason */
    LEDGER_STUCK_MS = 10000 /* a disk that takes longer is a problem */
};

struct ledger_entry {
    STAILQ_ENTRY(ledger_entry) link;
    struct mutation *mutation;
    uint64_t index; /* in the log of a cluster; else 0 */
    ledger_done_cb done;
    void *arg;
    struct effects effects;
    struct err error; /* code 0, PLAN_REPEATED or what refused it */
};
STAILQ_HEAD(entries, ledger_entry);

struct ledger {
    struct registry *registry;
    struct writer *writer;
    const struct ledger_ops *ops;
    void *arg;
    struct entries waiting;
    struct entries failed; /* a batch that could not be written: one by one */
    struct ledger_entry
        *batch[LEDGER_BATCH]; /* what is decided or being written */
    const struct effects *effects[LEDGER_BATCH]; /* of those that change */
    size_t count;     /* stays while a batch of a cluster cannot be written */
    uint64_t reached; /* the applied index after the batch */
    size_t behind;    /* entries of a cluster that are not in the store yet, */
    size_t due;       /* and how many of them somebody waits for */
    bool is_writing;
    int64_t since_ms; /* when that began */
    struct err last;  /* of the last transaction; code 0 when it worked */
    struct ledger_stats stats;
};

struct ledger *ledger_new(struct registry *r, struct writer *w,
                          const struct ledger_ops *ops, void *arg)
{
    struct ledger *l = mem_calloc(1, sizeof(*l));

    l->registry = r;
    l->writer = w;
    l->ops = ops;
    l->arg = arg;
    l->stats.applied = writer_applied(w);
    STAILQ_INIT(&l->waiting);
    STAILQ_INIT(&l->failed);
    return l;
}

static void entry_answer(struct ledger_entry *n)
{
    int code = n->error.code == PLAN_REPEATED ? 0 : n->error.code;

    if (n->done != NULL) {
        n->done(n->arg, code, n->effects.outcome, n->error.text);
        n->done = NULL;
    }
}

static void entry_end(struct ledger_entry *n)
{
    entry_answer(n);
    effects_close(&n->effects);
    mutation_free(n->mutation);
    free(n);
}

void ledger_free(struct ledger *l)
{
    struct ledger_entry *n;

    if (l == NULL) {
        return;
    }
    assert(!l->is_writing);
    while (l->count > 0) {
        n = l->batch[--l->count];
        STAILQ_INSERT_HEAD(&l->waiting, n, link);
    }
    while ((n = STAILQ_FIRST(&l->waiting)) != NULL) {
        STAILQ_REMOVE_HEAD(&l->waiting, link);
        err_set(&n->error, P2P_ECANCELED, "the tracker is stopping");
        entry_end(n);
    }
    free(l);
}

static struct ledger_entry *enqueue(struct ledger *l, uint64_t index,
                                    struct mutation *c, ledger_done_cb done,
                                    void *arg)
{
    struct ledger_entry *n = mem_calloc(1, sizeof(*n));

    n->mutation = c;
    n->index = index;
    n->done = done;
    n->arg = arg;
    effects_init(&n->effects);
    STAILQ_INSERT_TAIL(&l->waiting, n, link);
    l->behind += index != 0;
    return n;
}

void ledger_submit(struct ledger *l, struct mutation *c, ledger_done_cb done,
                   void *arg)
{
    const struct ledger_entry *n = enqueue(l, 0, c, done, arg);

    if (n == STAILQ_FIRST(&l->waiting)) {
        l->ops->wake(l->arg);
    }
}

/* ---- Deciding ----------------------------------------------------------- */

static size_t size_of(const struct mutation *c)
{
    return c == NULL ? 0 : c->blob.size + c->layers.size + c->patches.size;
}

static void take(struct ledger *l, struct entries *from)
{
    l->batch[l->count++] = STAILQ_FIRST(from);
    STAILQ_REMOVE_HEAD(from, link);
}

/* Choose what is written next; false when nothing waits. */
static bool take_batch(struct ledger *l)
{
    size_t bytes = 0;

    l->count = 0;
    if (!STAILQ_EMPTY(&l->failed)) {
        take(l, &l->failed);
        return true;
    }
    if (l->behind > 0 && l->due == 0) {
        return false;
    }
    while (!STAILQ_EMPTY(&l->waiting) && l->count < LEDGER_BATCH &&
           bytes < LEDGER_BATCH_BYTES) {
        bytes += size_of(STAILQ_FIRST(&l->waiting)->mutation);
        take(l, &l->waiting);
    }
    return l->count > 0;
}

/* Not by the clock of the processor, which takes a system call. */
static void tell_spent(const struct ledger *l, const struct ledger_entry *n,
                       int64_t began_us)
{
    if (n->mutation != NULL && l->ops->on_spent != NULL) {
        l->ops->on_spent(l->arg, n->mutation, clock_now_us() - began_us);
    }
}

static int decide(struct ledger *l, struct ledger_entry *n, uint64_t index)
{
    int64_t began_us = clock_now_us();

    n->error = (struct err){0, ""};
    effects_close(&n->effects);
    n->error.code = n->mutation == NULL
                        ? PLAN_REPEATED
                        : plan_mutation(l->registry, n->mutation, index,
                                        &n->effects, &n->error);
    tell_spent(l, n, began_us);
    return n->error.code;
}

/* Decide about the mutations of the batch in their order. Each has to see what
 * those before it will change: that is performed for this moment and taken back
 * at once. Returns how many change something. */
static size_t decide_all(struct ledger *l)
{
    size_t changes = 0;
    size_t i;

    for (i = 0; i < l->count; i++) {
        struct ledger_entry *n = l->batch[i];

        if (decide(l, n, l->stats.applied + changes + 1) == 0) {
            l->effects[changes++] = &n->effects;
            if (i + 1 < l->count) {
                registry_perform(l->registry, &n->effects);
            }
        }
    }
    while (i-- > 0) {
        if (l->batch[i]->effects.performed) {
            registry_undo(l->registry, &l->batch[i]->effects);
        }
    }
    return changes;
}

static bool is_replicated(const struct ledger *l)
{
    return l->count > 0 && l->batch[0]->index != 0;
}

/* The same for any batch; those of a cluster are decided. */
static size_t gather_effects(struct ledger *l)
{
    if (!is_replicated(l)) {
        return decide_all(l);
    }
    for (size_t i = 0; i < l->count; i++) {
        l->effects[i] = &l->batch[i]->effects;
    }
    return l->count;
}

/* ---- Taking effect ------------------------------------------------------ */

/* Change the registry, then tell the others. */
static void perform(struct ledger *l, struct ledger_entry **entries,
                    size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (entries[i]->error.code == 0) {
            registry_perform(l->registry, &entries[i]->effects);
            l->stats.mutations++;
        }
    }
    for (size_t i = 0; i < count; i++) {
        const struct ledger_entry *n = entries[i];

        if (n->error.code == 0) {
            int64_t began_us = clock_now_us();

            l->ops->on_applied(l->arg, n->mutation, &n->effects);
            tell_spent(l, n, began_us);
        } else if (n->error.code < 0) {
            l->stats.refused++;
        }
    }
}

void ledger_apply(struct ledger *l, uint64_t index, struct mutation *c,
                  ledger_done_cb done, void *arg)
{
    struct ledger_entry *n = enqueue(l, index, c, done, arg);

    l->stats.applied = index;
    decide(l, n, index);
    perform(l, &n, 1);
    entry_answer(n);
}

void ledger_catch_up(struct ledger *l, ledger_done_cb done, void *arg)
{
    if (l->behind == 0) {
        done(arg, 0, "", "");
        return;
    }
    enqueue(l, l->stats.applied, NULL, done, arg);
    l->due = l->behind;
    l->ops->wake(l->arg);
}

void ledger_skip_to(struct ledger *l, uint64_t index)
{
    l->stats.applied = index;
}

/* ---- After the disk ----------------------------------------------------- */

static void finish(struct ledger *l)
{
    if (is_replicated(l)) {
        l->behind -= l->count;
        l->due -= MIN(l->due, l->count);
    } else {
        perform(l, l->batch, l->count);
    }
    for (size_t i = 0; i < l->count; i++) {
        effects_shrink(&l->batch[i]->effects);
    }
    for (size_t i = 0; i < l->count; i++) {
        entry_end(l->batch[i]);
    }
    l->count = 0;
}

static void on_committed(struct ledger *l, int64_t us)
{
    if (l->last.code != 0) {
        log_info("ledger", "writing works again");
    }
    l->last = (struct err){0, ""};
    l->stats.applied = MAX(l->stats.applied, l->reached);
    l->stats.commits++;
    l->stats.commit_us += us;
    finish(l);
}

/* Nothing has happened on disk. A cluster keeps its batch for later. */
static void on_failed(struct ledger *l, const struct err *e)
{
    size_t i;

    l->stats.failures++;
    if (strcmp(l->last.text, e->text) != 0) {
        log_error("ledger", "cannot write: %s", e->text);
    }
    l->last = *e;
    if (is_replicated(l)) {
        return;
    }
    if (l->count == 1) {
        effects_close(&l->batch[0]->effects);
        err_set(&l->batch[0]->error, e->code, "%s; nothing was changed",
                e->code == P2P_ENOSPC ? "the tracker's disk is full"
                                      : "the tracker cannot write");
        finish(l);
        return;
    }
    for (i = 0; i < l->count; i++) {
        STAILQ_INSERT_TAIL(&l->failed, l->batch[i], link);
    }
    l->count = 0;
}

static void on_written(void *arg, const struct err *e, int64_t us)
{
    struct ledger *l = arg;

    l->is_writing = false;
    if (e->code == 0) {
        on_committed(l, us);
    } else {
        on_failed(l, e);
    }
    ledger_flush(l);
}

static void write_batch(struct ledger *l, size_t changes)
{
    struct batch b = {l->effects, changes, l->stats.applied + changes};

    if (is_replicated(l)) {
        b.applied = l->batch[l->count - 1]->index;
    }
    l->reached = b.applied;
    l->is_writing = true;
    l->since_ms = clock_now_ms();
    writer_commit(l->writer, &b, on_written, l);
}

/* Only of those who waited for the batch before. Its index must not be written
 * again: an image may replace the state from now on. */
static bool is_stored(const struct ledger *l)
{
    return is_replicated(l) && l->batch[l->count - 1]->index == l->reached;
}

void ledger_flush(struct ledger *l)
{
    while (!l->is_writing && l->count == 0 && take_batch(l)) {
        size_t changes = gather_effects(l);

        if (changes > 0 && !is_stored(l)) {
            write_batch(l, changes);
        } else {
            finish(l);
        }
    }
}

void ledger_settle(struct ledger *l)
{
    l->due = l->behind;
    ledger_flush(l);
    while (l->is_writing) {
        writer_wait(l->writer);
    }
}

const char *ledger_problem(const struct ledger *l)
{
    if (l->is_writing && clock_now_ms() - l->since_ms > LEDGER_STUCK_MS) {
        return "the disk takes very long to write";
    }
    return l->last.code != 0 ? l->last.text : NULL;
}

void ledger_retry(struct ledger *l)
{
    if (l->last.code != 0 && !l->is_writing) {
        write_batch(l, gather_effects(l)); /* without a batch only the index */
    }
}

const struct ledger_stats *ledger_stats(const struct ledger *l)
{
    return &l->stats;
}
