/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tests/fuzz/rpc_fakes.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/pubkey.h"
#include "tracker/state/registry.h"
#include "tracker/store/reader.h"
#include "tracker/store/store.h"
#include "tracker/store/worker.h"
#include "tracker/store/writer.h"
#include "util/err.h"
#include "util/mem.h"

/* ---- Worker: the jobs are done when somebody waits for them ------------- */

struct worker {
    STAILQ_HEAD(, worker_job) jobs;
    unsigned count;
    unsigned max;
};

struct worker *worker_new(struct loop *l, const char *name, unsigned threads,
                          unsigned queue)
{
    struct worker *w = mem_calloc(1, sizeof(*w));

    (void)l;
    (void)name;
    (void)threads;
    STAILQ_INIT(&w->jobs);
    w->max = queue;
    return w;
}

static void run_all(struct worker *w, bool is_canceled)
{
    struct worker_job *job;

    while ((job = STAILQ_FIRST(&w->jobs)) != NULL) {
        STAILQ_REMOVE_HEAD(&w->jobs, link);
        w->count--;
        job->is_canceled = is_canceled;
        if (!is_canceled) {
            job->work(job);
        }
        job->done(job);
    }
}

void worker_wait(struct worker *w)
{
    run_all(w, false);
}

void worker_free(struct worker *w)
{
    if (w != NULL) {
        run_all(w, true);
        free(w);
    }
}

int worker_submit(struct worker *w, struct worker_job *job)
{
    if (w->count >= w->max) {
        return P2P_EBUSY;
    }
    w->count++;
    STAILQ_INSERT_TAIL(&w->jobs, job, link);
    return 0;
}

void worker_cancel(struct worker *w, uint64_t session)
{
    (void)w;
    (void)session;
}

/* ---- Signatures: one fits all, so changed texts reach the rules --------- */

static const char fitting[] = "good";

void __wrap_pubkey_sign(const struct key *k, const void *data, size_t size,
                        char out[PUBKEY_SIGNATURE_MAX]);
bool __wrap_pubkey_check(const char *key, const void *data, size_t size,
                         const char *signature);

void __wrap_pubkey_sign(const struct key *k, const void *data, size_t size,
                        char out[PUBKEY_SIGNATURE_MAX])
{
    (void)k;
    (void)data;
    (void)size;
    memcpy(out, fitting, sizeof(fitting));
}

bool __wrap_pubkey_check(const char *key, const void *data, size_t size,
                         const char *signature)
{
    (void)data;
    (void)size;
    return pubkey_is_valid(key) && strcmp(signature, fitting) == 0;
}

/* ---- Writer and reader: a registry that forgets nothing ----------------- */

enum { CHANGES = 4096 /* mutations between two calls of fakes_undo() */ };

struct writer {
    const struct batch *batch;
    struct batch copy;
    writer_done_cb done;
    void *arg;
};

static struct registry *written;
static struct effects changes[CHANGES]; /* performed on it, in order */
static size_t change_count;

struct writer *writer_new(struct loop *l, struct store *s)
{
    (void)l;
    (void)s;
    written = registry_new();
    return mem_calloc(1, sizeof(struct writer));
}

void fakes_keep(void)
{
    while (change_count > 0) {
        effects_close(&changes[--change_count]);
    }
}

/* What was there before each change of `from`, as changes. */
static void perform_inverse(struct registry *r, const struct effects *from)
{
    struct effects back;
    size_t i;

    effects_init(&back);
    back.list = mem_calloc(from->count + 1, sizeof(*back.list));
    back.count = back.capacity = from->count;
    for (i = 0; i < from->count; i++) {
        const struct effect *f = &from->list[from->count - 1 - i];

        back.list[i].kind = f->kind;
        back.list[i].key = mem_strdup(f->key);
        if (f->previous != NULL) {
            back.list[i].next = record_copy(f->kind, f->previous);
        }
    }
    registry_perform(r, &back);
    effects_shrink(&back);
    effects_close(&back);
}

bool fakes_has_changed(void)
{
    return change_count > 0;
}

void fakes_undo(struct registry *r)
{
    while (change_count > 0) {
        struct effects *e = &changes[--change_count];

        perform_inverse(r, e);
        registry_undo(written, e);
        effects_close(e);
    }
}

void writer_free(struct writer *w)
{
    fakes_keep();
    registry_free(written);
    written = NULL;
    free(w);
}

const struct registry *fakes_written(void)
{
    return written;
}

uint64_t writer_applied(const struct writer *w)
{
    (void)w;
    return 0;
}

void writer_commit(struct writer *w, const struct batch *b, writer_done_cb done,
                   void *arg)
{
    w->copy = *b;
    w->batch = &w->copy;
    w->done = done;
    w->arg = arg;
}

static void write_effects(const struct effects *from)
{
    struct effects *copy = &changes[change_count++];
    size_t i;

    if (change_count == CHANGES) {
        abort();
    }
    effects_init(copy);
    copy->list = mem_calloc(from->count + 1, sizeof(*copy->list));
    copy->count = copy->capacity = from->count;
    for (i = 0; i < from->count; i++) {
        const struct effect *f = &from->list[i];

        copy->list[i].kind = f->kind;
        copy->list[i].key = mem_strdup(f->key);
        copy->list[i].next =
            f->next == NULL ? NULL : record_copy(f->kind, f->next);
    }
    registry_perform(written, copy);
}

/* done() may begin the next batch. */
void writer_wait(struct writer *w)
{
    static const struct err good = {0, ""};

    while (w->batch != NULL) {
        size_t i;

        for (i = 0; i < w->batch->count; i++) {
            write_effects(w->batch->effects[i]);
        }
        w->batch = NULL;
        w->done(w->arg, &good, 1);
    }
}

uint64_t store_size(const struct store *s)
{
    (void)s;
    return 1;
}

int reader_open(const char *dir, struct reader **out, struct err *e)
{
    (void)dir;
    (void)e;
    *out = NULL;
    return 0;
}

void reader_close(struct reader *r)
{
    (void)r;
}

int reader_item(struct reader *r, const struct record_item *item,
                struct record_blob *info, struct record_blob *layers,
                struct err *e)
{
    const struct record_item *i = registry_item_hashed(written, item->hash);

    (void)r;
    if (i == NULL) {
        return err_set(e, P2P_ENOENT, "no such item");
    }
    record_set_blob(info, i->info.data, i->info.size);
    record_set_blob(layers, i->layers.data, i->layers.size);
    return 0;
}

int reader_part(struct reader *r, const char *hash, struct record_blob *out,
                struct err *e)
{
    const struct record_part *part = registry_part(written, hash);

    (void)r;
    if (part == NULL) {
        return err_set(e, P2P_ENOENT, "a part of the manifest is missing");
    }
    record_set_blob(out, part->data.data, part->data.size);
    return 0;
}

int reader_entries(struct reader *r, const char *group_id, int64_t from,
                   int64_t until, reader_entry_cb add, void *arg, struct err *e)
{
    (void)r;
    (void)e;
    for (; from < until; from++) {
        const struct record_entry *n = registry_entry(written, group_id, from);
        char *text;

        if (n != NULL) {
            text = mem_strndup((const char *)n->text.data, n->text.size);
            add(arg, text, n->signature);
            free(text);
        }
    }
    return 0;
}
