/* SPDX-License-Identifier: MIT */
/* The handlers of rpc_item.h that change nothing. */
#include "config.h"

#include "tracker/rpc/rpc_item.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "tracker/online/itemlog.h"
#include "tracker/online/itemrow.h"
#include "tracker/online/notify.h"
#include "tracker/online/patches.h"
#include "tracker/rpc/call.h"
#include "tracker/rpc/partpatch.h"
#include "tracker/store/reader.h"
#include "trust/listing.h"
#include "util/buf.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"
#include "wire/manifest.h"
#include "wire/patch.h"

enum {
    PARTS_MAX = (MANIFEST_INFO_MAX + MANIFEST_LAYERS_MAX) / MANIFEST_PART,
    MORE_BYTES = 64 * 1024,   /* the longest manifest that goes along with */
    MORE_TOTAL = 1024 * 1024, /* another, and all of them together */
    /* Without `limit` the list is one line, and a row without its copies is
     * up to 18 of the values that a line may have. */
    UNPAGED_MAX = JSONRPC_VALUES_MAX / 18 / 1000 * 1000,
    ROW_BYTES = 2048, /* more than the longest row */
    CURSOR_MAX = 2 * 16 + 1,
};

/* The rows of a list, or of what changed in it. */
struct item_rows {
    struct call *call;
    bool is_paged;
    unsigned count;
    struct buf removed;        /* hashes, as members of a list */
    struct buf counts, copies; /* as members of an object */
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
        itemrow_write_counts(rpc->swarmdb, i, &r->counts, &r->copies);
    } else {
        buf_append_text(r->call->text, r->count++ == 0 ? "{" : ",{");
        itemrow_write(rpc->registry, rpc->swarmdb, i, r->is_paged,
                      r->call->text);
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
    buf_init(&r.copies, JSONRPC_ANSWER_MAX);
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
        itemrow_write_copies(&r.copies, c->text);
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
    buf_close(&r.copies);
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
    size_t part;                                /* if it has parts */
    struct record_item *more[JSONRPC_MANY_MAX]; /* copies */
    size_t more_count, more_bytes;
    bool takes_zstd;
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

static int read_part(struct item_load *l, struct record_blob *out)
{
    struct record_blob patches;
    int rv = partpatch_load(l->load.reader, l->item, &patches, &l->load.error);

    if (rv == 0) {
        rv = partpatch_read(l->load.reader, &l->item->parts, &patches, l->part,
                            out, &l->load.error);
    }
    record_drop_blob(&patches);
    return rv;
}

/* Layers are hashes, and would not shrink. */
static void write_answer(struct item_load *l, const char *name,
                         const struct record_blob *info,
                         const struct record_blob *layers)
{
    struct jsonrpc_bytes bytes[] = {{name, info->data, info->size},
                                    {"layers", layers->data, layers->size}};
    struct patch_bytes compressed = {NULL, 0};

    if (l->takes_zstd) {
        compressed = patch_compress(info->data, info->size);
    }
    if (compressed.size > 0) {
        bytes[0] =
            (struct jsonrpc_bytes){"zstd", compressed.data, compressed.size};
    }
    l->load.line = jsonrpc_write_result_bytes(
        json_incref(l->load.id), json_incref(l->load.result), bytes,
        layers->size > 0 ? 2 : 1, &l->load.length);
    free(compressed.data);
}

static void read_manifest(struct worker_job *job)
{
    struct item_load *l = (struct item_load *)job;
    struct record_blob info = {.data = NULL};
    struct record_blob layers = {.data = NULL};

    if (l->more_count > 0) {
        json_object_set_new(l->load.result, "more", read_more(l));
    }
    if (l->item->parts.size > 0) {
        if (read_part(l, &info) == 0) {
            write_answer(l, "data", &info, &layers);
        }
    } else if (reader_item(l->load.reader, l->item, &info, &layers,
                           &l->load.error) == 0) {
        write_answer(l, "info", &info, &layers);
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
static int load(struct call *c, const struct record_item *item, size_t part,
                json_t *result)
{
    struct item_load *l = mem_calloc(1, sizeof(*l));

    l->load.job.work = read_manifest;
    l->load.job.done = on_manifest;
    l->item = record_copy(RECORD_ITEM, item);
    l->part = part;
    l->takes_zstd = json_is_true(json_object_get(c->params, "zstd"));
    find_more(c, l);
    c->session->promised =
        (item->parts.size > 0 ? MANIFEST_PART
                              : item->info.size + item->layers.size) /
        3 * 4;
    c->session->promised += l->more_bytes / 3 * 4;
    return call_load(c, &l->load, result);
}

int rpc_item_get(struct call *c, json_t **result)
{
    const struct record_item *i;
    const char *base = json_string_value(json_object_get(c->params, "base"));
    const struct record_member *m;
    json_t *answer, *patches;
    int rv = find_item(c, &i);

    if (rv < 0 || c->id == NULL) {
        return rv;
    }
    answer = json_pack("{s:s, s:s, s:s, s:s, s:I}", "group", c->group->name,
                       "name", i->name, "hash", i->hash, "publisher",
                       registry_user_name(c->rpc->registry, i->publisher_id),
                       "time", (json_int_t)i->time);
    m = registry_member(c->rpc->registry, i->group_id, c->session->user_id);
    patches = base != NULL && m != NULL
                  ? patches_between(notify_patches(c->rpc->notify), base,
                                    i->hash, m->since)
                  : NULL;
    if (patches != NULL) {
        json_object_set_new(answer, "patches", patches);
    } else if (i->parts.size == 0) {
        return load(c, i, 0, answer);
    } else {
        json_object_set_new(
            answer, "parts",
            json_integer((json_int_t)(i->parts.size / SHA256_SIZE)));
    }
    *result = answer;
    return 0;
}

int rpc_item_get_part(struct call *c, json_t **result)
{
    const struct record_blob *parts = &c->item->parts;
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
    return load(c, c->item, (size_t)part,
                json_pack("{s:I}", "part", (json_int_t)part));
}

int rpc_item_withdrawn(struct call *c, json_t **result)
{
    const struct record_listing *l;
    const char *by = NULL, *name = NULL;

    if (jsonrpc_get_text(c->params, "by_id", true, CARD_ID_SIZE, &by,
                         &c->error) < 0 ||
        jsonrpc_get_text(c->params, "name", true, LISTING_NAME_SIZE, &name,
                         &c->error) < 0) {
        return c->error.code;
    }
    l = registry_listing(c->rpc->registry, c->group->id, by, name);
    *result =
        json_pack("{s:I}", "serial",
                  (json_int_t)(l != NULL && l->withdrawn != 0 ? l->serial : 0));
    return 0;
}
