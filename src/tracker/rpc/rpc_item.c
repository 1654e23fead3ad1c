/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/rpc/rpc_item.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "tracker/online/swarmdb.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/partpatch.h"
#include "tracker/rpc/rpc_version.h"
#include "tracker/state/plan_listing.h"
#include "tracker/state/quota.h"
#include "tracker/store/reader.h"
#include "tracker/store/worker.h"
#include "tracker/upgrade/olddb.h"
#include "trust/listing.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"
#include "wire/manifest.h"
#include "wire/patch.h"

enum {
    PARTS_MAX = (MANIFEST_INFO_MAX + MANIFEST_LAYERS_MAX) / MANIFEST_PART,
    PARTS_ALWAYS = 82, /* accepted however little memory the machine has */
    CHECK_MEMORY = 8,  /* a manifest may be this part of the machine's memory */
    WRITE_COST = 4096, /* bytes of traffic that one of a batch counts as */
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

/* Everything but its name and the manifest itself. */
static void describe_item(struct mutation *mutation, const struct manifest *m)
{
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

static struct mutation *publish_mutation(const struct manifest *m)
{
    struct mutation *mutation = mutation_new(MUTATION_PUBLISH, 0);

    mutation->name = mem_strdup(m->name);
    describe_item(mutation, m);
    record_set_blob(&mutation->blob, m->info, m->info_size);
    if (m->layers != NULL) {
        record_set_blob(&mutation->layers, m->layers, m->layers_size);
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

static int take_replaces(struct call *c, struct mutation *mutation)
{
    uint8_t hash[MANIFEST_HASH];

    if (json_object_get(c->params, "replaces") == NULL) {
        return 0;
    }
    if (mutation->type != MUTATION_PUBLISH || mutation->is_restored) {
        return call_refuse(c, P2P_EINVAL, "the item is not valid");
    }
    if (jsonrpc_get_hex(c->params, "replaces", hash, sizeof(hash), &c->error) <
        0) {
        return c->error.code;
    }
    hex_encode(hash, sizeof(hash), mutation->replaces);
    return 0;
}

/* Whether the caller may claim an unsigned item from before release 0.1. */
static bool may_take_over(const struct call *c, const struct listing *l)
{
    const struct record_item *same =
        registry_item_hashed(c->rpc->registry, l->hash);
    char old_id[RECORD_ID];

    return c->rpc->old != NULL && same != NULL &&
           strcmp(same->by_id, LISTING_NOBODY) == 0 &&
           strcmp(l->by, c->session->user_id) == 0 &&
           olddb_predecessor(c->rpc->old,
                             registry_user(c->rpc->registry, l->by), old_id);
}

/* A version that was signed without the tracker may be a watch's, so it must
 * not undo a withdrawal. Only its author can say, with `anew`, that the item
 * was shared again after the version that the tracker knows. */
static int guard_withdrawal(struct call *c, struct mutation *mutation,
                            const struct listing *l)
{
    const struct record_listing *known =
        registry_listing(c->rpc->registry, c->group->id, l->by, l->name);
    const json_int_t anew =
        json_integer_value(json_object_get(c->params, "anew"));

    if (known != NULL && known->serial < anew &&
        strcmp(l->by, mutation->actor_id) == 0) {
        return 0;
    }
    mutation->heeds_withdrawal = true;
    return plan_listing_check_restore(known, &c->error);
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
    if (mutation->is_restored && mutation->type == MUTATION_PUBLISH &&
        guard_withdrawal(c, mutation, &listing) < 0) {
        return c->error.code;
    }
    /* Its serial is the time at which it was shared, without this tracker. */
    if (mutation->is_restored && listing.serial < (uint64_t)mutation->time) {
        mutation->time = (int64_t)listing.serial;
    }
    mutation->takes_over =
        mutation->type == MUTATION_PUBLISH && may_take_over(c, &listing);
    mutation->text = mem_strdup(text);
    mutation->signer = mem_strdup(signer);
    mutation->signature = mem_strdup(signature);
    return take_replaces(c, mutation);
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
    call_sign(c, mutation);
    if (check_root(mutation, c->group->root_pem, &c->error) < 0 ||
        take_listing(c, mutation) < 0) {
        return NULL;
    }
    draft->mutation = NULL;
    bring_quotas(c, mutation);
    return mutation;
}

int rpc_item_publish(struct call *c, json_t **result)
{
    struct mutation *mutation;

    (void)result;
    if (json_object_get(c->params, "parts") != NULL ||
        json_object_get(c->params, "patch") != NULL) {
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

/* A manifest that is put together again, to be checked as a whole: from its
 * parts, or from its base and a patch. Then the tracker stores the parts. */
struct assembly {
    struct worker_job job; /* first */
    struct reader *reader; /* of the worker */
    struct call_later *later;
    struct mutation *mutation; /* has the name, and the parts or the patch */
    struct record_item *base;  /* a copy, with a patch */
    struct patch_bytes bytes;
    size_t reserved, stored; /* bytes: in rpc->rebuilding; as parts */
    bool may_keep_parts;     /* of the base */
    char *root_pem;
    struct err error;
};

/* All parts behind each other. */
static int join_parts(struct assembly *a, const struct record_blob *parts,
                      const struct record_blob *patches)
{
    a->bytes.data = mem_alloc(parts->size / SHA256_SIZE * MANIFEST_PART);
    for (size_t i = 0; i < parts->size; i += SHA256_SIZE) {
        struct record_blob part = {.data = NULL};
        int rv = partpatch_read(a->reader, parts, patches, i / SHA256_SIZE,
                                &part, &a->error);

        if (rv < 0) {
            return rv;
        }
        memcpy(a->bytes.data + a->bytes.size, part.data, part.size);
        a->bytes.size += part.size;
        record_drop_blob(&part);
        if (i + SHA256_SIZE < parts->size && part.size != MANIFEST_PART) {
            return err_set(&a->error, P2P_EINVAL, "the item is not valid");
        }
    }
    return 0;
}

static struct patch_bytes patch_of(const struct mutation *mutation)
{
    return (struct patch_bytes){mutation->patch.data, mutation->patch.size};
}

static int join_base(struct assembly *a)
{
    struct record_blob patches;
    int rv = partpatch_load(a->reader, a->base, &patches, &a->error);

    rv = rv < 0 ? rv : join_parts(a, &a->base->parts, &patches);
    record_drop_blob(&patches);
    return rv;
}

static int rebuild(struct assembly *a)
{
    struct record_blob info = {.data = NULL}, layers = {.data = NULL};
    int rv = a->base->parts.size > 0
                 ? join_base(a)
                 : reader_item(a->reader, a->base, &info, &layers, &a->error);

    if (info.size > 0) {
        a->bytes.size = info.size + layers.size;
        a->bytes.data = mem_resize(info.data, a->bytes.size, 1);
    }
    if (info.size > 0 && layers.size > 0) {
        memcpy(a->bytes.data + info.size, layers.data, layers.size);
    }
    record_drop_blob(&layers);
    return rv < 0 ? rv
                  : patch_apply(&a->bytes, patch_of(a->mutation), &a->error);
}

static size_t part_size(const struct assembly *a, size_t offset)
{
    size_t left = a->bytes.size - offset;

    return left < MANIFEST_PART ? left : MANIFEST_PART;
}

/* The mutation becomes what a client without the base would have caused,
 * unless small patches on the parts of the base will do. */
static void divide(struct assembly *a, const struct manifest *m)
{
    struct record_blob *parts = &a->mutation->parts;
    size_t count = (a->bytes.size + MANIFEST_PART - 1) / MANIFEST_PART;

    if (count == 1) {
        record_set_blob(&a->mutation->blob, m->info, m->info_size);
        record_set_blob(&a->mutation->layers, m->layers, m->layers_size);
        a->stored = a->bytes.size;
        return;
    }
    if (a->may_keep_parts) {
        a->mutation->patches =
            partpatch_make(a->reader, &a->base->parts, a->bytes);
    }
    if (a->mutation->patches.size > 0) {
        record_set_blob(parts, a->base->parts.data, a->base->parts.size);
        a->stored = a->bytes.size;
        return;
    }
    parts->size = count * SHA256_SIZE;
    parts->data = mem_alloc(parts->size);
    for (size_t i = 0; i < count; i++) {
        sha256_digest(a->bytes.data + i * MANIFEST_PART,
                      part_size(a, i * MANIFEST_PART),
                      parts->data + i * SHA256_SIZE);
    }
}

static void check_parts(struct worker_job *job)
{
    struct assembly *a = (struct assembly *)job;
    struct manifest *m = NULL;
    int rv = a->base != NULL
                 ? rebuild(a)
                 : join_parts(a, &a->mutation->parts, &a->mutation->patches);

    if (rv == 0) {
        rv = manifest_check_bytes(a->bytes.data, a->bytes.size, &hasher, &m,
                                  &a->error);
    }
    if (rv == 0) {
        rv = check_manifest(m, a->mutation->name, &a->error);
    }
    if (rv == 0) {
        describe_item(a->mutation, m);
        rv = check_root(a->mutation, a->root_pem, &a->error);
    }
    if (rv == 0 && a->base != NULL) {
        divide(a, m);
    } else {
        free(a->bytes.data);
        a->bytes = (struct patch_bytes){NULL, 0};
    }
    manifest_free(m);
}

static void end_assembly(struct assembly *a)
{
    a->later->rpc->rebuilding -= a->reserved;
    if (a->error.code < 0) {
        call_later_error(a->later, a->error.code, a->error.text, 0);
        mutation_free(a->mutation);
    } else {
        call_submit_later(a->later, a->mutation);
    }
    if (a->base != NULL) {
        record_free(RECORD_ITEM, a->base);
    }
    free(a->bytes.data);
    free(a->root_pem);
    free(a);
}

static struct mutation *next_part(struct assembly *a)
{
    const struct mutation *item = a->mutation;
    struct mutation *part = mutation_new(MUTATION_PUT_PART, item->time);

    memcpy(part->actor_id, item->actor_id, RECORD_ID);
    memcpy(part->group_id, item->group_id, RECORD_ID);
    part->quota_bytes = item->quota_bytes;
    part->total_bytes = item->total_bytes;
    hex_encode(item->parts.data + a->stored / MANIFEST_PART * SHA256_SIZE,
               SHA256_SIZE, part->hash);
    record_set_blob(&part->blob, a->bytes.data + a->stored,
                    part_size(a, a->stored));
    a->stored += part->blob.size;
    return part;
}

/* One after the other, so that others get their turn. */
static void store_parts(void *arg, int code, const char *outcome,
                        const char *text)
{
    struct assembly *a = arg;

    (void)outcome;
    if (code < 0) {
        err_set(&a->error, code, "%s", text);
    }
    if (a->error.code < 0 || a->stored == a->bytes.size) {
        end_assembly(a);
    } else {
        call_write(a->later->rpc, next_part(a), store_parts, a);
    }
}

static void on_parts_checked(struct worker_job *job)
{
    store_parts(job, job->is_canceled ? P2P_ECANCELED : 0, NULL,
                err_text(P2P_ECANCELED));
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

static int check_part_count(struct call *c, size_t count)
{
    const uint64_t room = c->rpc->memory / CHECK_MEMORY / MANIFEST_PART;
    const uint64_t most = room > PARTS_ALWAYS ? room : PARTS_ALWAYS;

    if (count <= most) {
        return 0;
    }
    return call_refuse(
        c, P2P_ETOOBIG,
        "this tracker has memory for manifests of at most %d MiB", (int)most);
}

/* A few bytes may claim a large result, so all that limits it comes first. */
static int read_patch(struct call *c, struct assembly *a)
{
    struct mutation *mutation = a->mutation;
    const struct record_item *base;
    size_t size;

    if (jsonrpc_get_base64(c->params, "patch", PATCH_MAX, &mutation->patch.data,
                           &mutation->patch.size, &c->error) < 0 ||
        plan_listing_base(c->rpc->registry, mutation, &base, &c->error) < 0) {
        return c->error.code;
    }
    size = patch_result_size(patch_of(mutation));
    if (size == 0) {
        return call_refuse(c, P2P_EINVAL, "the item is not valid");
    }
    if (base == NULL) {
        return call_refuse(c, P2P_ENOENT, "no such item");
    }
    if (check_part_count(c, (size + MANIFEST_PART - 1) / MANIFEST_PART) < 0) {
        return c->error.code;
    }
    if (c->rpc->rebuilding > 0 &&
        c->rpc->rebuilding + size > c->rpc->memory / CHECK_MEMORY) {
        return call_refuse_for_now(c, 1);
    }
    a->base = record_copy(RECORD_ITEM, base);
    /* A holder's parts count for the holder's quota. */
    a->may_keep_parts = strcmp(base->publisher_id, mutation->actor_id) == 0;
    a->reserved = size;
    c->rpc->rebuilding += size;
    return 0;
}

static int read_assembly(struct call *c, struct assembly *a)
{
    struct record_blob *parts = &a->mutation->parts;
    const char *name = NULL;

    if (jsonrpc_get_text(c->params, "name", true, TEXT_COMPONENT_MAX, &name,
                         &c->error) < 0) {
        return c->error.code;
    }
    a->mutation->name = mem_strdup(name);
    if (json_object_get(c->params, "parts") == NULL) {
        return take_listing(c, a->mutation) < 0 ? c->error.code
                                                : read_patch(c, a);
    }
    return read_parts(c, parts) < 0 ||
                   check_part_count(c, parts->size / SHA256_SIZE) < 0
               ? c->error.code
               : take_listing(c, a->mutation);
}

static int publish_parts(struct call *c)
{
    struct assembly *a = mem_calloc(1, sizeof(*a));
    size_t read;

    a->mutation = call_mutation(c);
    if (read_assembly(c, a) < 0) {
        mutation_free(a->mutation);
        free(a);
        return c->error.code;
    }
    bring_quotas(c, a->mutation);
    a->job.work = check_parts;
    a->job.done = on_parts_checked;
    a->job.session = c->session->id;
    a->reader = c->rpc->part_reader;
    a->root_pem = mem_strdup(c->group->root_pem);
    a->later = call_defer(c);
    /* A short line, but as much work as if all had come with it: one part may
     * be named many times, and a patch may lead from much to little. */
    read = (a->base != NULL ? a->base->parts : a->mutation->parts).size /
           SHA256_SIZE * MANIFEST_PART;
    c->session->answered += read > a->reserved ? read : a->reserved;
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
