/* SPDX-License-Identifier: MIT */
/* The happy path:
 *
 *   inquiry_start --item.get--> short: all is there
 *                              long:  --item.get_part--> ... the last one
 *                              or patches for a version that is here
 *   --parse job--> the callback
 *
 * Those that wait for their turn ride along with an item.get, so that many
 * small files take few requests.
 */
#include "config.h"

#include "engine/sync/lookup/inquiry.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/hasher.h"
#include "engine/local/store/item.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/transfer/transfer_view.h"
#include "net/loop.h"
#include "trust/listing.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/jsonrpc.h"
#include "wire/manifest.h"
#include "wire/patch.h"

enum {
    INQUIRY_MAX = MANIFEST_INFO_MAX + MANIFEST_LAYERS_MAX, /* bytes */
    INQUIRY_NEIGHBOURS = 32, /* that are asked, one after the other */
    /* At one tracker. It answers in order, and only so many a second: behind a
     * thousand of these the first download would wait for its peers. */
    INQUIRY_AT_ONCE = 8,
    INQUIRY_BASE_HASHES = 64, /* a base with fewer is worth no request alone */
    INQUIRY_TICK_MS = 250,
    INQUIRY_SILENT_TICKS = 16, /* for a holder or the tracker to turn up */
};

struct inquiry {
    TAILQ_ENTRY(inquiry) link;
    STAILQ_ENTRY(inquiry) riding;
    struct core *core;
    char pin[SESSION_PIN_SIZE];
    struct listing listing;
    struct buf data; /* what is here of the manifest */
    int64_t parts, next;
    uint64_t holder; /* the neighbour who is asked; 0: the tracker */
    unsigned tries;
    struct timer *watch; /* runs while the tracker has an item.get */
    unsigned silent_ticks;
    struct index_key base;
    bool has_base;   /* patches for it are asked for */
    bool is_waiting; /* for its turn */
    bool has_ridden; /* in vain: its manifest may be too long for that */
    bool is_riding;  /* takes no turn */
    STAILQ_HEAD(, inquiry) riders;
    inquiry_cb cb;
    void *arg;
};

/* On its way through a worker. */
struct parsing {
    struct inquiry *inquiry; /* the loop's */
    struct buf data;
    struct patch_bytes patches[PATCH_CHAIN_MAX]; /* or these, */
    size_t patch_count;
    struct manifest *base; /* for this one; NULL: it is read from `db` */
    struct index_key base_row;
    struct profiledb *db;
    struct manifest *m;
    struct err err;
};

static void on_item(void *arg, int code, const char *text, json_t *result);

static void call(struct inquiry *q, const char *method, json_t *params,
                 session_answer_cb cb)
{
    json_object_set_new(params, "zstd", json_true());
    if (q->holder != 0) {
        lan_call(q->core->lan, q->holder, method, params, cb, q);
    } else {
        session_call_to(q->core->session, q->pin, method, params, cb, q);
    }
}

/* Take the oldest that wait along. */
static json_t *board(struct inquiry *q)
{
    json_t *hashes = json_array();
    struct inquiry *r;

    TAILQ_FOREACH(r, &q->core->inquiries, link)
    {
        if (r->is_waiting && !r->has_ridden &&
            json_array_size(hashes) < JSONRPC_MANY_MAX &&
            strcmp(r->listing.group, q->listing.group) == 0) {
            STAILQ_INSERT_TAIL(&q->riders, r, riding);
            r->is_waiting = false;
            r->is_riding = true;
            json_array_append_new(hashes, json_string(r->listing.hash));
        }
    }
    return hashes;
}

/* It has failed, and no new connection stands. */
static bool is_tracker_silent(const struct inquiry *q)
{
    const struct session *s = q->core->session;
    bool has_failed = false;

    for (size_t i = 0; s != NULL && i < session_count(s); i++) {
        const struct uplink *u = session_uplink(s, i);

        if (u != NULL && text_equal(uplink_known_pin(u), q->pin)) {
            if (uplink_is_open(u)) {
                return false;
            }
            has_failed |= uplink_problem(u) != NULL;
        }
    }
    return has_failed && session_absence(s, q->pin) != NULL;
}

/* A call to a computer that is off takes half a minute to fail. */
static void on_watch(void *arg)
{
    struct inquiry *q = arg;

    q->silent_ticks = is_tracker_silent(q) ? q->silent_ticks + 1 : 0;
    if (q->silent_ticks >= INQUIRY_SILENT_TICKS ||
        (q->silent_ticks > 0 &&
         lan_next_holder(q->core->lan, q->listing.hash, 0) != 0)) {
        session_forget(q->core->session, q);
        on_item(q, P2P_ENOTRACKER, session_absence(q->core->session, q->pin),
                NULL);
    } else {
        timer_start(q->watch, INQUIRY_TICK_MS);
    }
}

static void begin(struct inquiry *q)
{
    json_t *params = json_pack("{s:s}", "hash", q->listing.hash);
    char base[2 * INDEX_HASH + 1];

    if (q->has_base) {
        hex_encode(q->base.hash, INDEX_HASH, base);
        json_object_set_new(params, "base", json_string(base));
    } else if (q->holder == 0) {
        json_object_set_new(params, "more", board(q));
    }
    buf_close(&q->data);
    buf_init(&q->data, INQUIRY_MAX);
    q->parts = q->next = 0;
    if (q->holder == 0) {
        timer_start(q->watch, INQUIRY_TICK_MS);
    } else {
        timer_stop(q->watch);
    }
    call(q, "item.get", params, on_item);
}

static bool ask_next_neighbour(struct inquiry *q)
{
    uint64_t next = lan_next_holder(q->core->lan, q->listing.hash, q->holder);

    if (next == 0 || session_is_writable_at(q->core->session, q->pin) ||
        q->tries++ >= INQUIRY_NEIGHBOURS) {
        return false;
    }
    q->holder = next;
    begin(q);
    return true;
}

/* The oldest that waits for a tracker with a free turn. */
static struct inquiry *next_in_turn(struct core *c)
{
    const char *full = "";
    struct inquiry *q, *r;

    TAILQ_FOREACH(q, &c->inquiries, link)
    {
        unsigned running = 0;

        if (!q->is_waiting || strcmp(q->pin, full) == 0) {
            continue;
        }
        TAILQ_FOREACH(r, &c->inquiries, link)
        {
            running +=
                !r->is_waiting && !r->is_riding && strcmp(r->pin, q->pin) == 0;
        }
        if (running < INQUIRY_AT_ONCE) {
            return q;
        }
        full = q->pin;
    }
    return NULL;
}

void inquiry_flush(struct core *c)
{
    struct inquiry *q;

    while (!c->is_stopping && c->session != NULL &&
           (q = next_in_turn(c)) != NULL) {
        q->is_waiting = false;
        if (!ask_next_neighbour(q)) {
            begin(q);
        }
    }
}

static void end(struct inquiry *q, int code, const char *text,
                struct manifest *m)
{
    inquiry_cb cb = q->cb;
    void *arg = q->arg;

    if (code != 0 && ask_next_neighbour(q)) {
        return;
    }
    /* Talks end when the tracker is back. */
    if (code != 0 && q->holder != 0 && q->core->lan != NULL &&
        session_is_in_at(q->core->session, q->pin)) {
        q->holder = 0;
        begin(q);
        return;
    }
    /* A member who lacks it, or whose holder has left, proves no withdrawal. */
    if (q->holder != 0 && (code == P2P_ENOENT || code == P2P_ENOTSUP)) {
        code = P2P_ECLOSED;
        text = _(err_text(code));
    }
    TAILQ_REMOVE(&q->core->inquiries, q, link);
    if (!q->is_riding) {
        inquiry_flush(q->core);
    }
    buf_close(&q->data);
    timer_free(q->watch);
    free(q);
    cb(arg, code, text, m);
}

/* ---- Check -------------------------------------------------------------- */

bool inquiry_fits(const struct listing *l, const struct manifest *m)
{
    char hash[2 * MANIFEST_HASH + 1];

    hex_encode(m->hash, MANIFEST_HASH, hash);
    return strcmp(l->hash, hash) == 0 && strcmp(l->name, m->name) == 0 &&
           l->size == m->size;
}

static void rebuild(struct parsing *p)
{
    struct item_record *r = NULL;
    struct patch_bytes bytes = {0};
    const struct manifest *base;
    int rv;

    if (p->base == NULL && item_load(p->db, p->base_row, &r, &p->err) < 0) {
        return;
    }
    base = r != NULL ? r->manifest : p->base;
    rv = patch_apply_to((struct patch_bytes){base->info, manifest_size(base)},
                        p->patches[0], &bytes, &p->err);
    item_record_free(r);
    for (size_t i = 1; rv == 0 && i < p->patch_count; i++) {
        rv = patch_apply(&bytes, p->patches[i], &p->err);
    }
    if (rv == 0) {
        (void)manifest_parse_bytes(bytes.data, bytes.size, &engine_hasher,
                                   &p->m, &p->err);
    }
    free(bytes.data);
}

static void parse_work(void *arg)
{
    struct parsing *p = arg;

    if (p->db != NULL) {
        rebuild(p);
        return;
    }
    (void)manifest_parse_bytes(buf_head(&p->data), buf_length(&p->data),
                               &engine_hasher, &p->m, &p->err);
}

static void parsing_free(void *arg)
{
    struct parsing *p = arg;

    for (size_t i = 0; i < p->patch_count; i++) {
        free(p->patches[i].data);
    }
    manifest_free(p->base);
    manifest_free(p->m);
    buf_close(&p->data);
    free(p);
}

static void parse_done(void *arg)
{
    struct parsing *p = arg;
    struct inquiry *q = p->inquiry;
    struct manifest *m = p->m;

    if (p->db != NULL && (m == NULL || !inquiry_fits(&q->listing, m))) {
        q->has_base = false; /* the whole, then */
        q->holder = 0;       /* who sent the patches may have left */
        q->is_waiting = true;
        inquiry_flush(q->core);
    } else if (m == NULL) {
        end(q, p->err.code, p->err.text, NULL);
    } else if (!inquiry_fits(&q->listing, m)) {
        end(q, P2P_EVERIFY,
            _("the tracker's description of the item does not match its name "
              "and hash"),
            NULL);
    } else {
        p->m = NULL; /* handed over */
        end(q, 0, NULL, m);
    }
    parsing_free(p);
}

/* One that cannot be read stays empty, and fits no base. */
static void take_patches(struct parsing *p, struct core *c, json_t *patches)
{
    const struct index_row *row = index_find(c->index, &p->inquiry->base);
    json_t *one = json_object();

    for (size_t i = 0; i < json_array_size(patches) && i < PATCH_CHAIN_MAX;
         i++) {
        struct patch_bytes *b = &p->patches[p->patch_count++];

        json_object_set(one, "patch", json_array_get(patches, i));
        (void)jsonrpc_get_base64(one, "patch", PATCH_MAX, &b->data, &b->size,
                                 NULL);
    }
    json_decref(one);
    if (row != NULL && row->transfer != NULL) {
        p->base = manifest_ref(transfer_manifest(row->transfer));
    }
    p->base_row = p->inquiry->base;
    p->db = profile_db(c->profile);
}

/* `patches` may be NULL. */
static void parse(struct inquiry *q, json_t *patches)
{
    struct parsing *p = mem_calloc(1, sizeof *p);

    p->inquiry = q;
    p->data = q->data;
    buf_init(&q->data, 0);
    if (patches != NULL) {
        take_patches(p, q->core, patches);
    }
    disk_submit(q->core->port, &(struct disk_job){.work = parse_work,
                                                  .done = parse_done,
                                                  .drop = parsing_free,
                                                  .arg = p,
                                                  .class = DISK_NORMAL});
}

/* ---- Read --------------------------------------------------------------- */

/* Append the bytes of a member of the answer; those of "zstd" are expanded. */
static int take_bytes(struct inquiry *q, json_t *result, const char *name,
                      struct err *e)
{
    struct patch_bytes b = {NULL, 0};
    int rv =
        jsonrpc_get_base64(result, name, MANIFEST_PART, &b.data, &b.size, e);

    if (rv == 0 && strcmp(name, "zstd") == 0 && patch_expand(b, &b) < 0) {
        rv = err_set(e, P2P_EPROTO, "%s", _(err_text(P2P_EPROTO)));
    }
    if (rv == 0 && buf_append(&q->data, b.data, b.size) < 0) {
        rv = err_set(e, P2P_ETOOBIG,
                     _("the manifest is larger than the limit of %d MiB; ask "
                       "its publisher to share the folder in parts"),
                     INQUIRY_MAX >> 20);
    }
    free(b.data);
    return rv;
}

/* The member that has the info or the part: `plain`, unless it is compressed.
 */
static const char *member_for(json_t *result, const char *plain)
{
    return json_object_get(result, "zstd") != NULL ? "zstd" : plain;
}

static void on_part(void *arg, int code, const char *text, json_t *result);

static void go_on(struct inquiry *q)
{
    if (q->next == q->parts) {
        parse(q, NULL);
        return;
    }
    call(q, "item.get_part",
         json_pack("{s:s,s:I}", "hash", q->listing.hash, "part",
                   (json_int_t)q->next),
         on_part);
    q->next++;
}

static void on_part(void *arg, int code, const char *text, json_t *result)
{
    struct inquiry *q = arg;
    struct err e = {0};

    if (code == 0) {
        code = take_bytes(q, result, member_for(result, "data"), &e);
        text = e.text;
    }
    if (code < 0) {
        end(q, code, text, NULL);
    } else {
        go_on(q);
    }
}

static int take_item(struct inquiry *q, json_t *result, struct err *e)
{
    int rv;

    if (json_object_get(result, "parts") != NULL) {
        return jsonrpc_get_integer(result, "parts", true, 1,
                                   INQUIRY_MAX / MANIFEST_PART + 1, &q->parts,
                                   e);
    }
    rv = take_bytes(q, result, member_for(result, "info"), e);
    if (rv == 0 && json_object_get(result, "layers") != NULL) {
        rv = take_bytes(q, result, "layers", e);
    }
    return rv;
}

/* An answer has room for the first JSONRPC_MORE_MAX riders, so one of those
 * that is missing asks alone. The others ride again. */
static void alight(struct inquiry *q, int code, json_t *more)
{
    struct inquiry *r;

    for (unsigned n = 0; (r = STAILQ_FIRST(&q->riders)) != NULL; n++) {
        struct err e = {0};

        STAILQ_REMOVE_HEAD(&q->riders, riding);
        buf_init(&r->data, INQUIRY_MAX);
        if (take_bytes(r, more, r->listing.hash, &e) == 0) {
            parse(r, NULL);
        } else {
            r->has_ridden = code == 0 && n < JSONRPC_MORE_MAX;
            r->is_riding = false;
            r->is_waiting = true;
        }
    }
    inquiry_flush(q->core);
}

static void on_item(void *arg, int code, const char *text, json_t *result)
{
    struct inquiry *q = arg;
    struct err e = {0};

    timer_stop(q->watch);
    alight(q, code, json_object_get(result, "more"));
    if (code == 0 && q->has_base &&
        json_object_get(result, "patches") != NULL) {
        parse(q, json_object_get(result, "patches"));
        return;
    }
    if (code == 0) {
        code = take_item(q, result, &e);
        text = e.text;
    }
    if (code < 0) {
        end(q, code, text, NULL);
    } else {
        go_on(q);
    }
}

/* The newest version before it of which the manifest is here. */
static void find_base(struct inquiry *q)
{
    const struct listing *l = &q->listing;
    const struct index_row *row = NULL;
    uint64_t newest = 0;

    while ((row = index_version(q->core->index, l->group, l->by, l->name,
                                row)) != NULL) {
        if (row->serial < l->serial && row->serial >= newest &&
            row->piece_count + row->files >= INQUIRY_BASE_HASHES) {
            newest = row->serial;
            q->base = row->key;
            q->has_base = q->has_ridden = true;
        }
    }
}

void inquiry_add(struct core *c, const struct listing *l, inquiry_cb cb,
                 void *arg)
{
    struct inquiry *q = mem_calloc(1, sizeof *q);
    const struct group *g = group_find_id(c, l->group);

    q->core = c;
    snprintf(q->pin, sizeof q->pin, "%s", g != NULL ? group_pin(g) : "none");
    q->listing = *l;
    q->cb = cb;
    q->arg = arg;
    q->watch = timer_new(c->loop, on_watch, q);
    q->is_waiting = true;
    STAILQ_INIT(&q->riders);
    find_base(q);
    if (TAILQ_EMPTY(&c->inquiries)) {
        TAILQ_INIT(&c->inquiries); /* struct core begins as zeros */
    }
    TAILQ_INSERT_TAIL(&c->inquiries, q, link);
}

void inquiry_start(struct core *c, const struct listing *l, inquiry_cb cb,
                   void *arg)
{
    inquiry_add(c, l, cb, arg);
    inquiry_flush(c);
}

bool inquiry_is_running(const struct core *c, const char *hash)
{
    const struct inquiry *q = TAILQ_FIRST(&c->inquiries);

    while (q != NULL && strcmp(q->listing.hash, hash) != 0) {
        q = TAILQ_NEXT(q, link);
    }
    return q != NULL;
}

void inquiry_cancel_all(struct core *c)
{
    while (!TAILQ_EMPTY(&c->inquiries)) {
        end(TAILQ_FIRST(&c->inquiries), P2P_ECANCELED, _("canceled"), NULL);
    }
}
