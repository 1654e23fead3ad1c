/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_item.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "tracker/online/itemlog.h"
#include "tracker/online/itemrow.h"
#include "tracker/online/notify.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/rpc_version.h"
#include "tracker/state/quota.h"
#include "tracker/store/reader.h"
#include "tracker/store/worker.h"
#include "trust/listing.h"
#include "util/buf.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"
#include "wire/manifest.h"

enum {
    PARTS_MAX = (MANIFEST_INFO_MAX + MANIFEST_LAYERS_MAX) / MANIFEST_PART,
    OLD_PARTS_MAX =
        (MANIFEST_OLD_INFO_MAX + MANIFEST_OLD_LAYERS_MAX) / MANIFEST_PART,
    CHECK_MEMORY = 8,  /* a manifest may be this part of the machine's memory */
    WRITE_COST = 4096, /* bytes of traffic that one of a batch counts as */
    MORE_BYTES = 64 * 1024,   /* the longest manifest that goes along with */
    MORE_TOTAL = 1024 * 1024, /* another, and all of them together */
    /* A row is up to 18 of the values that a client of 0.1 takes in a line. */
    UNPAGED_MAX = JSONRPC_VALUES_MAX / 18 / 1000 * 1000,
    ROW_BYTES = 2048, /* more than the longest row */
    CURSOR_MAX = 2 * 16 + 1,
};

static const struct manifest_hasher hasher = {sha256_digest, merkle_file_root};

/* ---- Publish ------------------------------------------------------------ */

/* What is wrong with a manifest whatever the group. */
static int check_manifest(const struct manifest *m, const char *name,
                          struct err *e)
{
    if (strcmp(m->name, name) != 0) {
        return err_set(e, P2P_EINVAL,
                       "the manifest is for an item of another name");
    }
    if (!m->is_private) {
        return err_set(e, P2P_EINVAL, "the manifest is not private");
    }
    return 0;
}

/* Move bytes to a mutation. */
static void move_blob(struct record_blob *to, uint8_t **from, size_t size)
{
    to->data = *from;
    to->size = size;
    *from = NULL;
}

/* Everything but the manifest itself. */
static void describe_item(struct mutation *mutation, const struct manifest *m)
{
    mutation->name = mem_strdup(m->name);
    hex_encode(m->hash, MANIFEST_HASH, mutation->hash);
    if (m->root_pem != NULL) {
        mutation->root_pem = mem_strdup(m->root_pem);
    }
    mutation->size = (int64_t)m->size;
    mutation->piece_length = m->piece_length;
    mutation->pieces = m->piece_count;
    mutation->is_directory = m->is_directory;
    mutation->files = m->is_directory ? (int64_t)m->file_count : 0;
}

static struct mutation *publish_mutation(struct manifest *m)
{
    struct mutation *mutation = mutation_new(MUTATION_PUBLISH, 0);

    describe_item(mutation, m);
    move_blob(&mutation->blob, &m->info, m->info_size);
    if (m->layers != NULL) {
        move_blob(&mutation->layers, &m->layers, m->layers_size);
    }
    return mutation;
}

void rpc_item_draft(json_t *params, struct call_draft *draft)
{
    struct manifest *m = NULL;
    const char *name = NULL;
    uint8_t *info = NULL;
    uint8_t *layers = NULL;
    size_t info_size = 0;
    size_t layers_size = 0;
    struct err *e = &draft->error;
    int rv;

    draft->is_made = true;
    rv = jsonrpc_get_text(params, "name", true, TEXT_COMPONENT_MAX, &name, e);
    if (rv == 0) {
        rv = jsonrpc_get_base64(params, "info", MANIFEST_INFO_MAX, &info,
                                &info_size, e);
    }
    if (rv == 0 && json_object_get(params, "layers") != NULL) {
        rv = jsonrpc_get_base64(params, "layers", MANIFEST_LAYERS_MAX, &layers,
                                &layers_size, e);
    }
    if (rv == 0) {
        rv = manifest_parse(info, info_size, layers, layers_size, &hasher, &m,
                            e);
    }
    if (rv == 0) {
        rv = check_manifest(m, name, e);
    }
    if (rv == 0) {
        draft->mutation = publish_mutation(m);
    }
    manifest_free(m);
    free(info);
    free(layers);
    json_object_del(params, "info");
    json_object_del(params, "layers");
}

static int64_t quota_or(int64_t quota, int64_t otherwise)
{
    return quota != 0 ? quota : otherwise;
}

/* Settings are no part of the state, so what counts travels in the mutation. */
static void bring_quotas(const struct call *c, struct mutation *mutation)
{
    const struct registry *r = c->rpc->registry;
    const struct record_user *u = registry_user(r, c->session->user_id);
    const struct rpc_limits *limits = &c->rpc->limits;

    mutation->quota_bytes = quota_or(u->quota_bytes, limits->account_bytes);
    mutation->quota_items = quota_or(u->quota_items, limits->account_items);
    mutation->group_bytes =
        quota_or(c->group->quota_bytes, limits->group_bytes);
    mutation->group_items =
        quota_or(c->group->quota_items, limits->group_items);
    mutation->total_bytes = limits->total_bytes;
    mutation->total_items = limits->total_items;
    /* A quota that the operator has raised is not cut down to a share of the
     * room that is left. */
    if (u->quota_bytes > limits->account_bytes &&
        registry_stored(r) + MANIFEST_PART <= limits->total_bytes) {
        mutation->total_bytes = 0;
    }
    if ((u->quota_items > limits->account_items ||
         c->group->quota_items > limits->group_items) &&
        (int64_t)registry_count(r, RECORD_ITEM) < limits->total_items) {
        mutation->total_items = 0;
    }
}

/* After that the mutation need not carry it a second time. */
static int check_root(struct mutation *mutation, const char *root_pem,
                      struct err *e)
{
    if (mutation->root_pem == NULL ||
        strcmp(mutation->root_pem, root_pem) != 0) {
        return err_set(e, P2P_EINVAL,
                       "the manifest does not carry the group's certificate");
    }
    free(mutation->root_pem);
    mutation->root_pem = NULL;
    return 0;
}

/* The signature of a member makes it an item. */
static int take_listing(struct call *c, struct mutation *mutation)
{
    const char *text = NULL, *signer = NULL, *signature = NULL;
    struct listing listing;

    if (jsonrpc_get_text(c->params, "listing", true, LISTING_TEXT_MAX, &text,
                         &c->error) < 0 ||
        jsonrpc_get_text(c->params, "signer", true, PUBKEY_SIZE, &signer,
                         &c->error) < 0 ||
        jsonrpc_get_text(c->params, "signature", true, PUBKEY_SIGNATURE_MAX,
                         &signature, &c->error) < 0 ||
        listing_read(text, signer, signature, &listing, &c->error) < 0) {
        return c->error.code;
    }
    mutation->is_restored = json_is_true(json_object_get(c->params, "restore"));
    /* It may name any first sharer, and clients compare all of a name. */
    if (mutation->is_restored && mutation->type == MUTATION_PUBLISH &&
        registry_name_count(c->rpc->registry, c->group->id, listing.name) >=
            ROSTER_MEMBERS_MAX) {
        return call_refuse(c, P2P_EFULL, "the group has %d items of this name",
                           ROSTER_MEMBERS_MAX);
    }
    mutation->text = mem_strdup(text);
    mutation->signer = mem_strdup(signer);
    mutation->signature = mem_strdup(signature);
    return 0;
}

int rpc_item_sign(struct call *c, json_t **result)
{
    struct mutation *mutation = call_mutation(c);

    (void)result;
    if (take_listing(c, mutation) < 0) {
        mutation_free(mutation);
        return c->error.code;
    }
    memcpy(mutation->hash, c->item->hash, sizeof(mutation->hash));
    mutation->name = mem_strdup(c->item->name);
    return call_submit(c, mutation);
}

static int publish_parts(struct call *c);

/* Of a manifest that stands in the line; NULL after refusing. */
static struct mutation *take_draft(struct call *c)
{
    struct call_draft *draft = c->draft;
    struct mutation *mutation;

    if (!draft->is_made) {
        rpc_item_draft(c->params, draft);
    }
    mutation = draft->mutation;
    if (mutation == NULL) {
        c->error = draft->error;
        return NULL;
    }
    if (check_root(mutation, c->group->root_pem, &c->error) < 0 ||
        take_listing(c, mutation) < 0) {
        return NULL;
    }
    draft->mutation = NULL;
    call_sign(c, mutation);
    bring_quotas(c, mutation);
    return mutation;
}

int rpc_item_publish(struct call *c, json_t **result)
{
    struct mutation *mutation;

    (void)result;
    if (json_object_get(c->params, "parts") != NULL) {
        return publish_parts(c);
    }
    mutation = take_draft(c);
    return mutation != NULL ? call_submit(c, mutation) : c->error.code;
}

/* ---- Parts -------------------------------------------------------------- */

void rpc_item_draft_part(json_t *params, struct call_draft *draft)
{
    struct mutation *mutation;
    uint8_t digest[SHA256_SIZE];
    uint8_t *data = NULL;
    size_t size = 0;

    draft->is_made = true;
    if (jsonrpc_get_base64(params, "data", MANIFEST_PART, &data, &size,
                           &draft->error) < 0) {
        return;
    }
    json_object_del(params, "data");
    mutation = mutation_new(MUTATION_PUT_PART, 0);
    sha256_digest(data, size, digest);
    hex_encode(digest, sizeof(digest), mutation->hash);
    move_blob(&mutation->blob, &data, size);
    draft->mutation = mutation;
}

int rpc_item_put_part(struct call *c, json_t **result)
{
    struct call_draft *draft = c->draft;
    struct mutation *mutation;

    (void)result;
    if (!draft->is_made) {
        rpc_item_draft_part(c->params, draft);
    }
    mutation = draft->mutation;
    if (mutation == NULL) {
        c->error = draft->error;
        return c->error.code;
    }
    draft->mutation = NULL;
    call_sign(c, mutation);
    bring_quotas(c, mutation);
    return call_submit(c, mutation);
}

/* A manifest that is put together again, to be checked as a whole. */
struct assembly {
    struct worker_job job; /* first */
    struct reader *reader; /* of the worker */
    struct call_later *later;
    struct mutation *mutation; /* has the parts */
    char *name;
    char *root_pem;
    struct err error;
};

/* All parts behind each other. */
static int join_parts(struct assembly *a, uint8_t *data, size_t *size)
{
    const struct record_blob *parts = &a->mutation->parts;

    *size = 0;
    for (size_t i = 0; i < parts->size; i += SHA256_SIZE) {
        struct record_blob part = {.data = NULL};
        char hash[RECORD_HASH];
        int rv;

        hex_encode(parts->data + i, SHA256_SIZE, hash);
        rv = reader_part(a->reader, hash, &part, &a->error);
        if (rv < 0) {
            return rv;
        }
        memcpy(data + *size, part.data, part.size);
        *size += part.size;
        record_drop_blob(&part);
        if (i + SHA256_SIZE < parts->size && part.size != MANIFEST_PART) {
            return err_set(&a->error, P2P_EINVAL, "the item is not valid");
        }
    }
    return 0;
}

static void check_parts(struct worker_job *job)
{
    struct assembly *a = (struct assembly *)job;
    uint8_t *data =
        mem_alloc(a->mutation->parts.size / SHA256_SIZE * MANIFEST_PART);
    struct manifest *m = NULL;
    size_t size;
    int rv = join_parts(a, data, &size);

    if (rv == 0) {
        rv = manifest_check_bytes(data, size, &hasher, &m, &a->error);
    }
    if (rv == 0) {
        rv = check_manifest(m, a->name, &a->error);
    }
    if (rv == 0) {
        describe_item(a->mutation, m);
        (void)check_root(a->mutation, a->root_pem, &a->error);
    }
    manifest_free(m);
    free(data);
}

static void on_parts_checked(struct worker_job *job)
{
    struct assembly *a = (struct assembly *)job;

    if (job->is_canceled) {
        err_set(&a->error, P2P_ECANCELED, "%s", err_text(P2P_ECANCELED));
    }
    if (a->error.code < 0) {
        call_later_error(a->later, a->error.code, a->error.text, 0);
        mutation_free(a->mutation);
    } else {
        call_submit_later(a->later, a->mutation);
    }
    free(a->name);
    free(a->root_pem);
    free(a);
}

/* The list of parts as bytes. */
static int read_parts(struct call *c, struct record_blob *out)
{
    json_t *list = json_object_get(c->params, "parts");
    size_t count = json_array_size(list);
    size_t i = 0;

    if (count > 0 && count <= PARTS_MAX) {
        out->data = mem_calloc(count, SHA256_SIZE);
        out->size = count * SHA256_SIZE;
        while (i < count) {
            const char *hex = json_string_value(json_array_get(list, i));

            if (hex == NULL ||
                hex_decode(hex, out->data + i * SHA256_SIZE, SHA256_SIZE) < 0) {
                break;
            }
            i++;
        }
    }
    return i > 0 && i == count
               ? 0
               : call_refuse(c, P2P_EINVAL, "the item is not valid");
}

/* A member of 0.1 would not hand out further parts. */
static int check_part_count(struct call *c, size_t count)
{
    uint64_t room = c->rpc->memory / CHECK_MEMORY / MANIFEST_PART;

    if (count <= OLD_PARTS_MAX) {
        return 0;
    }
    if (!call_all_have(c->rpc, ABILITY_LARGE_FOLDERS)) {
        return call_refuse(c, P2P_ETOOBIG,
                           "a manifest has at most %d MiB until all members of "
                           "the tracker's cluster are newer than version 0.1",
                           OLD_PARTS_MAX);
    }
    return count <= room
               ? 0
               : call_refuse(
                     c, P2P_ETOOBIG,
                     "this tracker has memory for manifests of at most %d MiB",
                     room > OLD_PARTS_MAX ? (int)room : OLD_PARTS_MAX);
}

static int publish_parts(struct call *c)
{
    struct mutation *mutation = call_mutation(c);
    const char *name = NULL;
    struct assembly *a;
    int rv = jsonrpc_get_text(c->params, "name", true, TEXT_COMPONENT_MAX,
                              &name, &c->error);

    if (rv == 0) {
        rv = read_parts(c, &mutation->parts);
    }
    if (rv == 0) {
        rv = check_part_count(c, mutation->parts.size / SHA256_SIZE);
    }
    if (rv == 0) {
        rv = take_listing(c, mutation);
    }
    if (rv < 0) {
        mutation_free(mutation);
        return rv;
    }
    bring_quotas(c, mutation);
    a = mem_calloc(1, sizeof(*a));
    a->job.work = check_parts;
    a->job.done = on_parts_checked;
    a->job.session = c->session->id;
    a->reader = c->rpc->part_reader;
    a->mutation = mutation;
    a->name = mem_strdup(name);
    a->root_pem = mem_strdup(c->group->root_pem);
    a->later = call_defer(c);
    /* A short line, but as much work as if all had come with it: one part may
     * be named many times. */
    c->session->answered += mutation->parts.size / SHA256_SIZE * MANIFEST_PART;
    call_read_store(c, &c->rpc->checker, &a->job);
    return CALL_LATER;
}

int rpc_item_unpublish(struct call *c, json_t **result)
{
    bool is_exact = json_object_get(c->params, "hash") != NULL;
    uint8_t hash[SWARMDB_HASH];
    struct mutation *mutation;
    const char *name = NULL;
    int rv = jsonrpc_get_text(c->params, "name", true, TEXT_COMPONENT_MAX,
                              &name, &c->error);

    (void)result;
    if (rv == 0 && is_exact) {
        rv = jsonrpc_get_hex(c->params, "hash", hash, sizeof(hash), &c->error);
    }
    if (rv < 0) {
        return rv;
    }
    mutation = call_mutation(c);
    mutation->name = mem_strdup(name);
    if (is_exact) {
        hex_encode(hash, sizeof(hash), mutation->hash);
    }
    return call_submit(c, mutation);
}

/* ---- Many at once ------------------------------------------------------- */

/* A session has one request under way, and each would wait for the disk. */
struct item_batch {
    struct call_later *later;
    json_t *results;
    size_t open;     /* writes that have not ended */
    struct err lost; /* by the cluster: all may be tried at another member */
    struct item_write {
        struct item_batch *batch;
        json_t *result; /* in `results` */
    } writes[JSONRPC_BATCH_MAX];
};

static void on_written(void *arg, int code, const char *outcome,
                       const char *text)
{
    struct item_write *w = arg;
    struct item_batch *b = w->batch;

    (void)outcome;
    if (code == P2P_ETIMEDOUT ||
        (code == P2P_ENOMAJORITY && b->lost.code == 0)) {
        err_set(&b->lost, code, "%s", text);
    }
    if (code < 0) {
        json_object_set_new(w->result, "error", json_string(err_word(code)));
        json_object_set_new(w->result, "message", json_string(text));
    }
    if (--b->open > 0) {
        return;
    }
    if (b->lost.code < 0) {
        call_later_error(b->later, b->lost.code, b->lost.text, 0);
        json_decref(b->results);
    } else {
        call_later_result(b->later, json_pack("{s:o}", "results", b->results));
    }
    free(b);
}

/* Of item.sign or item.unpublish; NULL after refusing. */
static struct mutation *take_change(struct call *c)
{
    struct mutation *mutation = call_mutation(c);
    uint8_t hash[SWARMDB_HASH];
    const char *name = NULL;

    if (jsonrpc_get_text(c->params, "name", true, TEXT_COMPONENT_MAX, &name,
                         &c->error) < 0 ||
        jsonrpc_get_hex(c->params, "hash", hash, sizeof(hash), &c->error) < 0 ||
        (c->writes == MUTATION_SIGN && take_listing(c, mutation) < 0)) {
        mutation_free(mutation);
        return NULL;
    }
    mutation->name = mem_strdup(name);
    hex_encode(hash, sizeof(hash), mutation->hash);
    return mutation;
}

static struct mutation *take_write(struct call *c)
{
    static const enum mutation_type types[] = {MUTATION_PUBLISH, MUTATION_SIGN,
                                               MUTATION_UNPUBLISH};
    const char *method =
        json_string_value(json_object_get(c->params, "method"));
    uint8_t op[RECORD_ID / 2];

    for (size_t i = 0; method != NULL && i < sizeof types / sizeof *types;
         i++) {
        if (strcmp(method, mutation_word(types[i])) == 0) {
            c->writes = types[i];
        }
    }
    if (c->writes == MUTATION_NONE) {
        rpc_version_too_old(&c->error);
        return NULL;
    }
    if (jsonrpc_get_hex(c->params, "op", op, sizeof(op), &c->error) < 0) {
        return NULL;
    }
    hex_encode(op, sizeof(op), c->op);
    return c->writes == MUTATION_PUBLISH ? take_draft(c) : take_change(c);
}

static void submit_write(const struct call *whole, json_t *params,
                         struct item_write *w)
{
    struct call_draft draft = {.mutation = NULL};
    struct call c = *whole;
    struct mutation *mutation;

    c.params = params;
    c.draft = &draft;
    mutation = take_write(&c);
    mutation_free(draft.mutation);
    if (mutation != NULL) {
        call_write(c.rpc, mutation, on_written, w);
    } else {
        on_written(w, c.error.code, NULL, c.error.text);
    }
}

int rpc_item_batch(struct call *c, json_t **result)
{
    json_t *writes = json_object_get(c->params, "writes");
    size_t count = json_array_size(writes);
    struct item_batch *b;

    (void)result;
    if (count == 0 || count > JSONRPC_BATCH_MAX) {
        return call_refuse(c, P2P_EINVAL, "the item is not valid");
    }
    c->session->answered += count * WRITE_COST;
    b = mem_calloc(1, sizeof(*b));
    b->later = call_defer(c);
    b->results = json_array();
    b->open = count;
    for (size_t i = 0; i < count; i++) {
        b->writes[i] = (struct item_write){b, json_object()};
        json_array_append_new(b->results, b->writes[i].result);
        submit_write(c, json_array_get(writes, i), &b->writes[i]);
    }
    return CALL_LATER;
}

/* ---- Look --------------------------------------------------------------- */

/* The rows of a list, or of what changed in it. */
struct item_rows {
    struct call *call;
    bool is_paged;
    unsigned count;
    struct buf removed; /* hashes, as members of a list */
    struct buf counts;  /* as members of an object */
};

static void add_changed(void *arg, const char *hash, enum itemlog_change change)
{
    struct item_rows *r = arg;
    const struct rpc *rpc = r->call->rpc;
    const struct record_item *i = registry_item_hashed(rpc->registry, hash);

    if (i == NULL || strcmp(i->group_id, r->call->group->id) != 0) {
        buf_append_text(&r->removed, buf_length(&r->removed) == 0 ? "" : ",");
        itemrow_write_text(hash, &r->removed);
    } else if (change == ITEMLOG_COUNTS && r->is_paged) {
        itemrow_write_counts(rpc->swarmdb, i, &r->counts);
    } else {
        buf_append_text(r->call->text, r->count++ == 0 ? "{" : ",{");
        itemrow_write(rpc->registry, rpc->swarmdb, i, r->call->text);
        buf_append_text(r->call->text, "}");
    }
}

/* `limit` is 0 for a caller that knows no pages. True when more follows. */
static bool write_page(struct call *c, struct itemlog_cursor at, size_t limit)
{
    const char *id = c->group->id;
    const struct itemlog *log = notify_items(c->rpc->notify, id);
    struct item_rows r = {.call = c, .is_paged = limit > 0};
    bool is_difference = itemlog_resume(log, id, &at);
    bool has_more;

    buf_init(&r.removed, JSONRPC_ANSWER_MAX);
    buf_init(&r.counts, JSONRPC_ANSWER_MAX);
    buf_append_text(c->text, "{\"items\":[");
    has_more = itemlog_page(log, id, &at, limit > 0 ? limit : UNPAGED_MAX,
                            add_changed, &r);
    if (is_difference) {
        buf_append_text(c->text, "],\"removed\":[");
        buf_append(c->text, buf_head(&r.removed), buf_length(&r.removed));
    }
    buf_append_text(c->text, "]");
    if (buf_length(&r.counts) > 0) {
        buf_printf(c->text, ",\"counts\":{%.*s}", (int)buf_length(&r.counts),
                   (const char *)buf_head(&r.counts));
    }
    if (has_more) {
        buf_printf(c->text, ",\"next\":\"%016" PRIx64 "%016" PRIx64 "%d\"}",
                   at.at, at.base, at.is_whole);
    } else {
        buf_printf(c->text, ",\"revision\":%" PRIu64 "}",
                   itemlog_revision(log, id));
    }
    buf_close(&r.removed);
    buf_close(&r.counts);
    return has_more;
}

static bool fits_one_line(struct call *c, struct itemlog_cursor at)
{
    buf_clear(c->text);
    return !write_page(c, at, 0) &&
           buf_length(c->text) < JSONRPC_ANSWER_MAX - ROW_BYTES;
}

/* The whole list may be shorter than a difference. */
static int write_unpaged(struct call *c, struct itemlog_cursor at)
{
    size_t count =
        registry_group_count(c->rpc->registry, c->group->id, RECORD_ITEM);

    if (count <= UNPAGED_MAX &&
        (fits_one_line(c, at) ||
         fits_one_line(c, (struct itemlog_cursor){0}))) {
        return 0;
    }
    return call_refuse(c, P2P_ENOTSUP,
                       "the group has %zu items, more than this client can "
                       "list (at most %d); upgrade p2ptui",
                       count, UNPAGED_MAX);
}

static int read_cursor(struct call *c, struct itemlog_cursor *at)
{
    const char *text = NULL;
    int64_t since = 0;
    char first[17], second[17];

    if (jsonrpc_get_integer(c->params, "since", false, 0, INT64_MAX, &since,
                            &c->error) < 0 ||
        jsonrpc_get_text(c->params, "cursor", false, CURSOR_MAX, &text,
                         &c->error) < 0) {
        return c->error.code;
    }
    *at = (struct itemlog_cursor){(uint64_t)since, (uint64_t)since, false};
    if (text == NULL) {
        return 0;
    }
    if (strspn(text, "0123456789abcdef") != CURSOR_MAX ||
        sscanf(text, "%16s%16s", first, second) != 2) {
        return call_refuse(c, P2P_EINVAL, "the cursor is not valid");
    }
    *at = (struct itemlog_cursor){strtoull(first, NULL, 16),
                                  strtoull(second, NULL, 16),
                                  text[CURSOR_MAX - 1] == '1'};
    return 0;
}

int rpc_item_list(struct call *c, json_t **result)
{
    struct itemlog_cursor at;
    int64_t limit = 0;
    bool watch = false;

    (void)result; /* written as text */
    if (read_cursor(c, &at) < 0 ||
        jsonrpc_get_integer(c->params, "limit", false, 1, INT64_MAX, &limit,
                            &c->error) < 0 ||
        jsonrpc_get_bool(c->params, "watch", &watch, &c->error) < 0) {
        return c->error.code;
    }
    if (json_object_get(c->params, "watch") != NULL) {
        sessions_watch(c->session, c->group->id, watch);
    }
    if (limit == 0) {
        return write_unpaged(c, at);
    }
    write_page(c, at,
               limit < JSONRPC_PAGE_MAX ? (size_t)limit : JSONRPC_PAGE_MAX);
    return 0;
}

/* A manifest, or a part of one, on its way from the database to its line. */
struct item_load {
    struct call_load load;                      /* first */
    struct record_item *item;                   /* a copy */
    char part[RECORD_HASH];                     /* or "" */
    struct record_item *more[JSONRPC_MANY_MAX]; /* copies */
    size_t more_count, more_bytes;
};

/* One that cannot be read is left out, and then asked for alone. */
static json_t *read_more(const struct item_load *l)
{
    json_t *more = json_object();

    for (size_t i = 0; i < l->more_count; i++) {
        struct record_blob info = {.data = NULL}, layers = {.data = NULL};
        struct err e = {0};
        struct buf both;

        buf_init(&both, MORE_BYTES);
        if (reader_item(l->load.reader, l->more[i], &info, &layers, &e) == 0 &&
            buf_append(&both, info.data, info.size) >= 0 &&
            (layers.size == 0 ||
             buf_append(&both, layers.data, layers.size) >= 0)) {
            char *text = base64_encode(buf_head(&both), buf_length(&both));

            json_object_set_new(more, l->more[i]->hash, json_string(text));
            free(text);
        }
        buf_close(&both);
        record_drop_blob(&info);
        record_drop_blob(&layers);
    }
    return more;
}

static void read_manifest(struct worker_job *job)
{
    struct item_load *l = (struct item_load *)job;
    struct record_blob info = {.data = NULL};
    struct record_blob layers = {.data = NULL};

    if (l->more_count > 0) {
        json_object_set_new(l->load.result, "more", read_more(l));
    }
    if (l->part[0] != '\0') {
        if (reader_part(l->load.reader, l->part, &info, &l->load.error) == 0) {
            const struct jsonrpc_bytes data = {"data", info.data, info.size};

            l->load.line = jsonrpc_write_result_bytes(
                json_incref(l->load.id), json_incref(l->load.result), &data, 1,
                &l->load.length);
        }
    } else if (reader_item(l->load.reader, l->item, &info, &layers,
                           &l->load.error) == 0) {
        const struct jsonrpc_bytes bytes[] = {
            {"info", info.data, info.size},
            {"layers", layers.data, layers.size}};

        l->load.line = jsonrpc_write_result_bytes(
            json_incref(l->load.id), json_incref(l->load.result), bytes,
            layers.size > 0 ? 2 : 1, &l->load.length);
    }
    record_drop_blob(&info);
    record_drop_blob(&layers);
}

static void on_manifest(struct worker_job *job)
{
    struct item_load *l = (struct item_load *)job;

    record_free(RECORD_ITEM, l->item);
    for (size_t i = 0; i < l->more_count; i++) {
        record_free(RECORD_ITEM, l->more[i]);
    }
    call_load_end(job);
}

static int find_item(struct call *c, const struct record_item **out)
{
    const char *name = NULL;
    int rv;

    *out = c->item;
    if (*out == NULL) {
        rv = jsonrpc_get_text(c->params, "name", true, TEXT_COMPONENT_MAX,
                              &name, &c->error);
        if (rv < 0) {
            return rv;
        }
        *out = registry_item(c->rpc->registry, c->group->id, name);
    }
    return *out == NULL ? call_refuse(c, P2P_ENOENT, "no such item") : 0;
}

/* Only of the same group: the caller's role was checked for no other. */
static void find_more(const struct call *c, struct item_load *l)
{
    json_t *hashes = json_object_get(c->params, "more");

    for (size_t n = 0; n < json_array_size(hashes) && n < JSONRPC_MANY_MAX;
         n++) {
        const char *hash = json_string_value(json_array_get(hashes, n));
        const struct record_item *i =
            hash != NULL && strlen(hash) == RECORD_HASH - 1
                ? registry_item_hashed(c->rpc->registry, hash)
                : NULL;
        size_t size = i != NULL ? i->info.size + i->layers.size : 0;

        if (i != NULL && strcmp(i->group_id, l->item->group_id) == 0 &&
            i->parts.size == 0 && size <= MORE_BYTES &&
            l->more_bytes + size <= MORE_TOTAL) {
            l->more_bytes += size;
            l->more[l->more_count++] = record_copy(RECORD_ITEM, i);
        }
    }
}

/* Takes `result`, to which the manifest or the part is added. */
static int load(struct call *c, const struct record_item *item,
                const char *part, json_t *result)
{
    struct item_load *l = mem_calloc(1, sizeof(*l));

    l->load.job.work = read_manifest;
    l->load.job.done = on_manifest;
    l->item = record_copy(RECORD_ITEM, item);
    memcpy(l->part, part, strlen(part) + 1);
    find_more(c, l);
    c->session->promised =
        (*part != '\0' ? MANIFEST_PART : item->info.size + item->layers.size) /
        3 * 4;
    c->session->promised += l->more_bytes / 3 * 4;
    return call_load(c, &l->load, result);
}

int rpc_item_get(struct call *c, json_t **result)
{
    const struct record_item *i;
    json_t *answer;
    int rv = find_item(c, &i);

    if (rv < 0 || c->id == NULL) {
        return rv;
    }
    answer = json_pack("{s:s, s:s, s:s, s:s, s:I}", "group", c->group->name,
                       "name", i->name, "hash", i->hash, "publisher",
                       call_user_name(c->rpc, i->publisher_id), "time",
                       (json_int_t)i->time);
    if (i->parts.size == 0) {
        return load(c, i, "", answer);
    }
    json_object_set_new(
        answer, "parts",
        json_integer((json_int_t)(i->parts.size / SHA256_SIZE)));
    *result = answer;
    return 0;
}

int rpc_item_get_part(struct call *c, json_t **result)
{
    const struct record_blob *parts = &c->item->parts;
    char hash[RECORD_HASH];
    int64_t part = 0;
    int rv = jsonrpc_get_integer(c->params, "part", true, 0, PARTS_MAX, &part,
                                 &c->error);

    (void)result;
    if (rv < 0 || c->id == NULL) {
        return rv;
    }
    if ((size_t)part >= parts->size / SHA256_SIZE) {
        return call_refuse(c, P2P_ENOENT, "a part of the manifest is missing");
    }
    hex_encode(parts->data + (size_t)part * SHA256_SIZE, SHA256_SIZE, hash);
    return load(c, c->item, hash, json_pack("{s:I}", "part", (json_int_t)part));
}
