/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/publication.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/random.h"
#include "engine/core/session/session.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/metarow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/serials.h"
#include "engine/sync/transfer/filelist.h"
#include "trust/listing.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/jsonrpc.h"
#include "wire/manifest.h"
#include "wire/patch.h"

enum {
    BATCH_BYTES =
        JSONRPC_LINE_MAX - 4096, /* of the writes, without their ops */
    OP_BYTES = 16,
    PATCH_FROM = 4096, /* bytes of a manifest; shorter ones can go together */
};

/* Of one group: a tracker that is slow holds up no other. */
struct publications {
    LIST_ENTRY(publications) link;
    char *group;
    struct core *core;
    struct publication *sent[JSONRPC_BATCH_MAX]; /* NULL: canceled, or told */
    size_t count;
    TAILQ_HEAD(, publication) waiting;
};

/* How a new version is sent: as a patch, unless the tracker lacks the base. */
enum version_step { VERSION_NONE, VERSION_PATCH, VERSION_WHOLE };

struct patch_job {
    struct publication *publication; /* the loop's; NULL: canceled */
    struct manifest *base, *next;
    struct patch_bytes patch;
};

struct publication {
    TAILQ_ENTRY(publication) link;
    json_t *params; /* while it is among those that wait */
    size_t size;    /* of them in a line */
    struct core *core;
    enum publication_kind kind;
    char *group;
    struct listing listing;
    json_t *parts; /* names of those the tracker has of a long manifest */
    bool has_synced;
    struct manifest *base; /* or NULL */
    enum version_step step;
    struct patch_job *job;
    struct patch_bytes patch;
    const struct publication_ops *ops;
    void *arg;
};

int publication_check(struct core *c, const char *group, struct err *e)
{
    const struct group *g = group_find(c, group);

    if (c->is_stopping) {
        return err_set(e, P2P_ECANCELED, "%s", _("p2ptui is stopping"));
    }
    if (c->session == NULL) {
        return err_set(e, P2P_ENOTRACKER, "%s", _(err_text(P2P_ENOTRACKER)));
    }
    if (profile_key(c->profile) == NULL) {
        return err_set(e, P2P_ENOTLOGIN, "%s", err_text(P2P_ENOTLOGIN));
    }
    if (g == NULL) {
        return err_set(e, P2P_EACCES, "%s", _("you are not in its group"));
    }
    if (group_is_parted(g)) {
        return err_set(e, P2P_EVERIFY,
                       _("the tracker shows another history of %s; its files "
                         "cannot change until an owner has used 'settle'"),
                       group);
    }
    return 0;
}

int publication_sign(struct core *c, const char *group,
                     const struct manifest *m, struct listing *out,
                     struct err *e)
{
    const struct roster *r;
    uint64_t newest;
    int64_t now;
    int rv = publication_check(c, group, e);

    if (rv < 0) {
        return rv;
    }
    r = group_roster(group_find(c, group));
    *out = (struct listing){.size = m->size, .entries = r->count};
    memcpy(out->group, r->group, sizeof out->group);
    snprintf(out->by, sizeof out->by, "%s", profile_user_id(c->profile));
    snprintf(out->name, sizeof out->name, "%s", m->name);
    hex_encode(m->hash, MANIFEST_HASH, out->hash);
    newest = serials_newest(filelist_seen(c->files, group), out);
    now = route_time(c, group);
    out->serial = now > (int64_t)newest ? (uint64_t)now : newest + 1;
    listing_sign(out, profile_key(c->profile));
    return 0;
}

/* Key in the table meta. The value is a serial. */
static char *anew_key(const struct listing *l)
{
    return mem_printf("anew %s/%s/%s", l->group, l->by, l->name);
}

void publication_note_anew(struct core *c, const struct listing *l)
{
    char *serial = mem_printf("%" PRIu64, l->serial);

    metarow_set(profile_db(c->profile), anew_key(l), serial);
    free(serial);
}

static void add_anew(const struct publication *p, json_t *params)
{
    char *serial =
        metarow_get(profile_db(p->core->profile), anew_key(&p->listing));

    if (serial != NULL) {
        json_object_set_new(params, "anew",
                            json_integer(strtoll(serial, NULL, 10)));
    }
    free(serial);
}

static void publication_free(struct publication *p)
{
    if (p->job != NULL) {
        p->job->publication = NULL;
    }
    free(p->patch.data);
    manifest_free(p->base);
    json_decref(p->parts);
    free(p->group);
    free(p);
}

static void end(struct publication *p, int code, const char *text)
{
    if (code == 0) {
        filelist_note(p->core->files, p->group, &p->listing,
                      p->kind == PUBLICATION_WITHDRAW);
    }
    if (code == 0 && p->kind == PUBLICATION_RESTORE) {
        metarow_set(profile_db(p->core->profile), anew_key(&p->listing), NULL);
    }
    p->ops->on_done(p->arg, code, text);
    publication_free(p);
}

static int send_next(struct publication *p, struct err *e);

static void go_on(struct publication *p, int code, const char *text)
{
    struct err e = {0};

    if (code != 0) {
        end(p, code, text);
    } else if (send_next(p, &e) < 0) {
        end(p, e.code, e.text);
    }
}

static void on_synced(void *arg, int code, const char *text, struct group *g)
{
    (void)g;
    go_on(arg, code, text);
}

static void on_written(struct publication *p, int code, const char *text)
{
    struct group *g = code == P2P_EAGAIN ? group_find(p->core, p->group) : NULL;

    if (g != NULL && !p->has_synced) { /* it lacks a part of the history */
        p->has_synced = true;
        group_sync(g, on_synced, p);
    } else if (p->step == VERSION_PATCH &&
               (code == P2P_ENOENT || code == P2P_EVERIFY)) {
        p->step = VERSION_WHOLE; /* it lacks the base */
        go_on(p, 0, NULL);
    } else {
        end(p, code, text);
    }
}

/* ---- Together ----------------------------------------------------------- */

static const char *const methods[] = {
    [PUBLICATION_NEW] = "item.publish",
    [PUBLICATION_RESTORE] = "item.publish",
    [PUBLICATION_SIGN] = "item.sign",
    [PUBLICATION_WITHDRAW] = "item.unpublish",
};

static void send_waiting(struct publications *all);

/* What became of one write of a batch. */
static void take_result(struct publication *p, json_t *result)
{
    const char *word = json_string_value(json_object_get(result, "error"));
    const char *text = json_string_value(json_object_get(result, "message"));
    int code = result == NULL ? P2P_EPROTO
               : word != NULL ? err_from_word(word)
                              : 0;

    on_written(p, code, code != 0 && text == NULL ? err_text(code) : text);
}

static void on_answer(void *arg, int code, const char *text, json_t *result)
{
    struct publications *all = arg;

    for (size_t i = 0; i < all->count; i++) {
        struct publication *p = all->sent[i];

        all->sent[i] = NULL;
        if (p != NULL && code == 0 && all->count > 1) {
            take_result(p,
                        json_array_get(json_object_get(result, "results"), i));
        } else if (p != NULL) {
            on_written(p, code, text);
        }
    }
    all->count = 0;
    send_waiting(all);
}

static struct publications *queue_of(const struct publication *p)
{
    struct publications *all = LIST_FIRST(&p->core->publications);

    while (all != NULL && strcmp(all->group, p->group) != 0) {
        all = LIST_NEXT(all, link);
    }
    return all;
}

/* It waits no longer; its parameters are the caller's. */
static json_t *dequeue(struct publication *p)
{
    json_t *params = p->params;

    TAILQ_REMOVE(&queue_of(p)->waiting, p, link);
    p->params = NULL;
    return params;
}

/* The first that waits, and those that fit into the line. */
static void gather(struct publications *all)
{
    struct publication *first = TAILQ_FIRST(&all->waiting), *p;
    size_t size = 0;

    for (p = first; p != NULL && all->count < JSONRPC_BATCH_MAX;
         p = TAILQ_NEXT(p, link)) {
        if (p == first || size + p->size <= BATCH_BYTES) {
            all->sent[all->count++] = p;
            size += p->size;
        }
    }
}

static void send_batch(struct publications *all)
{
    json_t *writes = json_array();
    char op[2 * OP_BYTES + 1];

    for (size_t i = 0; i < all->count; i++) {
        json_t *one = dequeue(all->sent[i]);

        random_hex(OP_BYTES, op);
        json_object_set_new(one, "op", json_string(op));
        json_object_set_new(one, "method",
                            json_string(methods[all->sent[i]->kind]));
        json_array_append_new(writes, one);
    }
    route_call(
        all->core, all->group, "item.batch",
        json_pack("{s:s,s:o}", "group", all->sent[0]->group, "writes", writes),
        on_answer, all);
}

static void send_waiting(struct publications *all)
{
    struct publication *p;
    struct err e = {0};

    while ((p = TAILQ_FIRST(&all->waiting)) != NULL &&
           publication_check(all->core, p->group, &e) < 0) {
        json_decref(dequeue(p));
        end(p, e.code, e.text);
    }
    if (p == NULL) {
        LIST_REMOVE(all, link);
        free(all->group);
        free(all);
        return;
    }
    gather(all);
    if (all->count > 1) {
        send_batch(all);
    } else {
        route_write(all->core, all->group, methods[p->kind], dequeue(p),
                    on_answer, all);
    }
}

/* Takes `params`. */
static void enqueue(struct publication *p, json_t *params)
{
    struct core *c = p->core;
    struct publications *all = queue_of(p);
    bool is_first = all == NULL;

    if (is_first) {
        all = mem_calloc(1, sizeof *all);
        all->core = c;
        all->group = mem_strdup(p->group);
        LIST_INSERT_HEAD(&c->publications, all, link);
        TAILQ_INIT(&all->waiting);
    }
    p->params = params;
    p->size =
        json_array_size(p->parts) > 0 || p->step == VERSION_PATCH
            ? BATCH_BYTES /* alone */
            : json_dumpb(params, NULL, 0, JSON_COMPACT | JSON_ENSURE_ASCII);
    TAILQ_INSERT_TAIL(&all->waiting, p, link);
    if (is_first) {
        send_waiting(all);
    }
}

/* ---- One of them -------------------------------------------------------- */

static void on_part_stored(void *arg, int code, const char *text,
                           json_t *result)
{
    struct publication *p = arg;
    json_t *part = json_object_get(result, "part");

    if (code == 0 && !json_is_string(part)) {
        code = P2P_EPROTO;
        text = _(err_text(code));
    }
    json_array_append(p->parts, part);
    go_on(p, code, text);
}

static void add_bytes(json_t *params, const char *key, const uint8_t *data,
                      size_t size)
{
    char *text = base64_encode(data, size);

    json_object_set_new(params, key, json_string(text));
    free(text);
}

/* One after the other, so that others get their turn at the tracker. It forgets
 * what a failure leaves behind. */
static void send_part(struct publication *p, const struct manifest *m,
                      size_t offset)
{
    size_t left = manifest_size(m) - offset;
    size_t size = left < MANIFEST_PART ? left : MANIFEST_PART;
    uint8_t *data = mem_alloc(size);
    json_t *params = json_pack("{s:s}", "group", p->group);

    if (p->ops->on_progress != NULL) {
        p->ops->on_progress(p->arg, offset, manifest_size(m));
    }
    manifest_copy(m, offset, size, data);
    add_bytes(params, "data", data, size);
    route_write(p->core, p->group, "item.put_part", params, on_part_stored, p);
    free(data);
}

static json_t *pack_item(const struct publication *p)
{
    return json_pack("{s:s,s:s,s:s}", "group", p->group, "name",
                     p->listing.name, "hash", p->listing.hash);
}

static json_t *pack_signed(const struct publication *p)
{
    json_t *params = pack_item(p);
    char *text = listing_text(&p->listing);

    json_object_set_new(params, "listing", json_string(text));
    json_object_set_new(params, "signer", json_string(p->listing.signer));
    json_object_set_new(params, "signature", json_string(p->listing.signature));
    free(text);
    return params;
}

static json_t *add_base(const struct publication *p, json_t *params)
{
    char hash[2 * MANIFEST_HASH + 1];

    hex_encode(p->base->hash, MANIFEST_HASH, hash);
    json_object_set_new(params, "replaces", json_string(hash));
    return params;
}

static void patch_work(void *arg)
{
    struct patch_job *j = arg;

    j->patch = patch_between(j->base, j->next);
}

static void patch_free(void *arg)
{
    struct patch_job *j = arg;

    manifest_free(j->base);
    manifest_free(j->next);
    free(j->patch.data);
    free(j);
}

static void patch_done(void *arg)
{
    struct patch_job *j = arg;
    struct publication *p = j->publication;

    if (p != NULL) {
        p->job = NULL;
        p->patch = j->patch;
        j->patch.data = NULL;
        p->step = p->patch.size > 0 ? VERSION_PATCH : VERSION_WHOLE;
        go_on(p, 0, NULL);
    }
    patch_free(j);
}

static void send_patch(struct publication *p, const struct manifest *m)
{
    if (p->patch.size > 0) {
        json_t *params = add_base(p, pack_signed(p));

        add_bytes(params, "patch", p->patch.data, p->patch.size);
        enqueue(p, params);
        return;
    }
    p->job = mem_alloc(sizeof *p->job);
    *p->job = (struct patch_job){.publication = p,
                                 .base = manifest_ref(p->base),
                                 .next = manifest_ref(m)};
    disk_submit(p->core->port, &(struct disk_job){.work = patch_work,
                                                  .done = patch_done,
                                                  .drop = patch_free,
                                                  .arg = p->job,
                                                  .class = DISK_NORMAL});
}

static void send_manifest(struct publication *p, const struct manifest *m)
{
    size_t offset = json_array_size(p->parts) * (size_t)MANIFEST_PART;
    json_t *params;

    if (manifest_size(m) > MANIFEST_PART && offset < manifest_size(m)) {
        send_part(p, m, offset);
        return;
    }
    params = pack_signed(p);
    if (p->step == VERSION_WHOLE) {
        add_base(p, params);
    }
    if (p->kind == PUBLICATION_RESTORE) {
        json_object_set_new(params, "restore", json_true());
        add_anew(p, params);
    }
    if (offset > 0) {
        json_object_set(params, "parts", p->parts);
    } else {
        add_bytes(params, "info", m->info, m->info_size);
        if (m->layers != NULL) {
            add_bytes(params, "layers", m->layers, m->layers_size);
        }
    }
    enqueue(p, params);
}

static int send_next(struct publication *p, struct err *e)
{
    const struct manifest *m;
    int rv = publication_check(p->core, p->group, e);

    if (rv < 0) {
        return rv;
    }
    if (p->kind == PUBLICATION_WITHDRAW) {
        enqueue(p, pack_item(p));
    } else if (p->kind == PUBLICATION_SIGN) {
        enqueue(p, pack_signed(p));
    } else if ((m = p->ops->manifest(p->arg)) == NULL) {
        return err_set(e, P2P_ENOENT, "%s", _("it was removed"));
    } else if (p->step == VERSION_PATCH) {
        send_patch(p, m);
    } else {
        send_manifest(p, m);
    }
    return 0;
}

static struct publication *start(struct core *c, enum publication_kind kind,
                                 const char *group, const struct listing *l,
                                 const struct manifest *base,
                                 const struct publication_ops *ops, void *arg,
                                 struct err *e)
{
    struct publication *p = mem_calloc(1, sizeof *p);

    p->core = c;
    p->kind = kind;
    p->group = mem_strdup(group);
    p->listing = *l;
    p->parts = json_array();
    if (base != NULL) {
        p->base = manifest_ref(base);
        p->step =
            manifest_size(base) >= PATCH_FROM ? VERSION_PATCH : VERSION_WHOLE;
    }
    p->ops = ops;
    p->arg = arg;
    if (send_next(p, e) < 0) {
        publication_free(p);
        return NULL;
    }
    return p;
}

struct publication *
publication_start(struct core *c, enum publication_kind kind, const char *group,
                  const struct listing *l, const struct publication_ops *ops,
                  void *arg, struct err *e)
{
    return start(c, kind, group, l, NULL, ops, arg, e);
}

struct publication *publication_start_version(struct core *c, const char *group,
                                              const struct listing *l,
                                              const struct manifest *base,
                                              const struct publication_ops *ops,
                                              void *arg, struct err *e)
{
    return start(c, PUBLICATION_NEW, group, l, base, ops, arg, e);
}

bool publication_is_sent(const struct publication *p)
{
    const struct publications *all = p != NULL ? queue_of(p) : NULL;

    for (size_t i = 0; all != NULL && i < all->count; i++) {
        if (all->sent[i] == p) {
            return true;
        }
    }
    return false;
}

void publication_cancel(struct publication *p)
{
    struct publications *all;

    if (p == NULL) {
        return;
    }
    all = queue_of(p);
    for (size_t i = 0; all != NULL && i < all->count; i++) {
        all->sent[i] = all->sent[i] == p ? NULL : all->sent[i];
    }
    if (p->params != NULL) {
        json_decref(dequeue(p));
    }
    group_forget_waiter(p->core, p);
    session_forget(p->core->session, p);
    publication_free(p);
}
