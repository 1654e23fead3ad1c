/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_write.h"

#include <stdlib.h>
#include <string.h>

#include "tracker/online/attempts.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_version.h"
#include "tracker/store/reader.h"
#include "tracker/store/worker.h"
#include "tracker/upgrade/olddb.h"
#include "trust/history.h"
#include "trust/lines.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/mem.h"
#include "wire/jsonrpc.h"

enum {
    FEW = 3,         /* entries: a removal does not wait for a worker */
    READ_FOR_ONE = 8 /* stored entries take as long as one that is new */
};

/* Entries that the tracker does not have, on their way into a mutation. */
struct delivery {
    struct worker_job job; /* first */
    char group_id[RECORD_ID];
    int64_t from, count;
    struct buf entries;     /* as the mutation will have them */
    char last[RECORD_HASH]; /* of all that came */
    struct roster *roster;  /* of the group when the check began */
    struct reader *reader;
    struct mutation *mutation;
    struct call_later *later;
    struct err error;
};

static void delivery_free(struct delivery *d)
{
    if (d != NULL) {
        buf_close(&d->entries);
        roster_free(d->roster);
        mutation_free(d->mutation);
        free(d);
    }
}

static int has_changed(struct err *e)
{
    return err_set(e, P2P_EAGAIN, "the group has changed");
}

/* ---- Checking, on any thread -------------------------------------------- */

static void check_sequel(struct worker_job *job)
{
    struct delivery *d = (struct delivery *)job;
    struct roster *r = roster_copy(d->roster);
    struct mutation_entry n = {0};

    while (d->error.code == 0 && mutation_next_entry(d->mutation, &n)) {
        struct entry *entry = NULL;

        if (entry_read(n.text, n.signature, &entry, &d->error) == 0) {
            roster_apply(r, entry, &d->error);
        }
        entry_free(entry);
    }
    roster_free(r);
}

static void add_stored(void *arg, const char *text, const char *signature)
{
    struct entry *entry;

    if (entry_read_known(text, signature, &entry, NULL) == 0) {
        history_add(arg, entry, NULL);
    }
}

static struct history *read_stored(struct delivery *d, int64_t count)
{
    struct history *h = history_new();

    if (reader_entries(d->reader, d->group_id, 0, count, add_stored, h,
                       &d->error) == 0 &&
        h->roster->count != count) {
        has_changed(&d->error);
    }
    return h;
}

static void check_other(struct worker_job *job)
{
    struct delivery *d = (struct delivery *)job;
    struct history *known = read_stored(d, d->roster->count);
    struct history *other = read_stored(d, d->from);
    struct mutation_entry n = {0};
    uint32_t parted;

    d->mutation->common = roster_copy(other->roster);
    memcpy(d->mutation->hash, known->roster->head, RECORD_HASH);
    while (d->error.code == 0 && mutation_next_entry(d->mutation, &n)) {
        history_read(other, n.text, n.signature, &d->error);
    }
    if (d->error.code == 0 &&
        (history_compare(known, other, &parted) != HISTORY_SETTLED ||
         parted != d->from)) {
        err_set(&d->error, P2P_EACCES,
                "no owner has said that this history counts");
    }
    history_free(known);
    history_free(other);
}

static void on_checked(struct worker_job *job)
{
    struct delivery *d = (struct delivery *)job;

    if (job->is_canceled) {
        err_set(&d->error, P2P_ECANCELED, "%s", err_text(P2P_ECANCELED));
    }
    if (d->error.code == P2P_ENOTSUP) { /* an entry of an unknown kind */
        rpc_version_too_old(&d->error);
    }
    if (d->error.code < 0) {
        call_later_error(d->later, d->error.code, d->error.text, 0);
    } else {
        call_submit_later(d->later, d->mutation);
        d->mutation = NULL;
    }
    delivery_free(d);
}

/* ---- Pages -------------------------------------------------------------- */

/* What the session has brought of another history until now, or NULL. */
static struct delivery *take_waiting(struct rpc *r, uint64_t session)
{
    for (int i = 0; i < CALL_DELIVERIES; i++) {
        struct delivery *d = r->deliveries[i];

        if (d != NULL && d->job.session == session) {
            r->deliveries[i] = NULL;
            return d;
        }
    }
    return NULL;
}

/* It is rare, so there are few places, and who waits longest loses his. */
static void keep_waiting(struct rpc *r, struct delivery *d)
{
    for (int i = 0; d != NULL && i < CALL_DELIVERIES; i++) {
        struct delivery *older = r->deliveries[i];

        r->deliveries[i] = d;
        d = older;
    }
    delivery_free(d);
}

void rpc_write_forget(struct rpc *r, uint64_t session)
{
    delivery_free(take_waiting(r, session));
}

static int add_entry(struct call *c, struct delivery *d, json_t *one)
{
    const char *text = NULL, *signature = NULL;
    const struct record_entry *known;

    if (jsonrpc_get_text(one, "text", true, ENTRY_MAX, &text, &c->error) < 0 ||
        jsonrpc_get_text(one, "signature", true, PUBKEY_SIGNATURE_MAX,
                         &signature, &c->error) < 0) {
        return c->error.code;
    }
    lines_hash(text, d->last);
    if (d->from + d->count == 0) {
        memcpy(d->group_id, d->last, RECORD_ID - 1);
    }
    known = registry_entry(c->rpc->registry, d->group_id, d->from);
    if (d->count == 0 && known != NULL && strcmp(known->hash, d->last) == 0) {
        d->from++;
        return 0;
    }
    d->count++;
    if (buf_append(&d->entries, text, strlen(text) + 1) < 0 ||
        buf_append(&d->entries, signature, strlen(signature) + 1) < 0) {
        return call_refuse(c, P2P_ETOOBIG,
                           "the two histories parted too long ago");
    }
    return 0;
}

/* Read a page into *d. That begins anew unless the page follows it. */
static int add_page(struct call *c, struct delivery **d)
{
    json_t *list = json_object_get(c->params, "entries");
    char group_id[RECORD_ID];
    int64_t from = 0;
    int rv = 0;

    if (call_group_id(c, group_id) < 0 ||
        jsonrpc_get_integer(c->params, "from", true, 0, HISTORY_ENTRIES_MAX,
                            &from, &c->error) < 0) {
        return c->error.code;
    }
    if (json_array_size(list) == 0) {
        return call_refuse(c, P2P_EINVAL,
                           "this is no entry of a group's history");
    }
    if (*d == NULL || from != (*d)->from + (*d)->count ||
        strcmp(group_id, (*d)->group_id) != 0) {
        delivery_free(*d);
        *d = mem_calloc(1, sizeof(**d));
        (*d)->job.session = c->session->id;
        (*d)->from = from;
        memcpy((*d)->group_id, group_id, RECORD_ID);
        buf_init(&(*d)->entries, MUTATION_BLOB_MAX);
    }
    for (size_t i = 0; rv == 0 && i < json_array_size(list); i++) {
        rv = add_entry(c, *d, json_array_get(list, i));
    }
    return rv;
}

/* ---- Methods ------------------------------------------------------------ */

/* The check refuses what is no first entry. */
static int admit_name(struct call *c, const struct delivery *d)
{
    const char *text = (const char *)buf_head(&d->entries);
    struct entry *first = NULL;
    int rv = 0;

    if (c->rpc->old != NULL &&
        entry_read_known(text, text + strlen(text) + 1, &first, NULL) == 0 &&
        first->act == ENTRY_CREATE) {
        rv =
            olddb_admit_group(c->rpc->old, c->rpc->registry, first->argument[0],
                              d->group_id, c->session->user_id, &c->error);
    }
    entry_free(first);
    return rv;
}

/* Is it worth checking, and may the caller have that much work done? */
static int admit(struct call *c, struct delivery *d, bool may_part)
{
    const struct record_group *g =
        registry_group(c->rpc->registry, d->group_id);
    int64_t cost = d->count, wait;

    if (g == NULL && d->from > 0) {
        return call_refuse(c, P2P_ENOENT, "no such group");
    }
    d->roster = g == NULL ? roster_new() : roster_share(g->roster);
    d->job.work = check_sequel;
    if (d->from < d->roster->count && may_part) {
        d->job.work = check_other;
        cost += d->roster->count / READ_FOR_ONE;
    } else if (d->from != d->roster->count) {
        return has_changed(&c->error);
    }
    wait = attempts_write(c->rpc->attempts, c->session->user_id, cost,
                          clock_now_ms());
    if (wait > 0) {
        c->rpc->throttled++;
        return call_refuse_for_now(c, wait);
    }
    return g == NULL ? admit_name(c, d) : 0;
}

static void start_check(struct call *c, struct delivery *d, bool is_hidden)
{
    d->mutation = call_mutation(c);
    memcpy(d->mutation->group_id, d->group_id, RECORD_ID);
    d->mutation->from = d->from;
    d->mutation->is_hidden = is_hidden;
    record_set_blob(&d->mutation->blob, buf_head(&d->entries),
                    buf_length(&d->entries));
    d->reader = c->rpc->part_reader;
    d->later = call_defer(c);
    d->job.done = on_checked;
    if (d->job.work == check_sequel && d->count <= FEW) {
        check_sequel(&d->job);
        on_checked(&d->job);
    } else {
        call_read_store(c, &c->rpc->checker, &d->job);
    }
}

static int deliver(struct call *c, bool may_part, json_t **result)
{
    struct delivery *d = may_part ? take_waiting(c->rpc, c->session->id) : NULL;
    bool is_hidden = false, has_more = false;

    if (jsonrpc_get_bool(c->params, "hidden", &is_hidden, &c->error) < 0 ||
        jsonrpc_get_bool(c->params, "more", &has_more, &c->error) < 0 ||
        add_page(c, &d) < 0 || d == NULL) {
        delivery_free(d);
        return c->error.code;
    }
    if (may_part && has_more) {
        keep_waiting(c->rpc, d);
        *result = json_object();
        return 0;
    }
    if (d->count == 0) {
        *result = call_outcome(c->writes, d->last);
    } else if (admit(c, d, may_part) == 0) {
        start_check(c, d, is_hidden);
        return CALL_LATER;
    }
    delivery_free(d);
    return c->error.code;
}

int rpc_write_entries(struct call *c, json_t **result)
{
    return deliver(c, false, result);
}

int rpc_write_settle(struct call *c, json_t **result)
{
    return deliver(c, true, result);
}
