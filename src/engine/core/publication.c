/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/core/publication.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/core/filelist.h"
#include "engine/core/group.h"
#include "engine/store/serials.h"
#include "engine/tracker/catalog.h"
#include "engine/tracker/profile.h"
#include "engine/tracker/session.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "wire/manifest.h"

struct publication {
    struct core *core;
    enum publication_kind kind;
    char *group;
    struct listing listing;
    json_t *parts; /* names of those the tracker has of a long manifest */
    bool has_synced;
    const struct publication_ops *ops;
    void *arg;
};

int publication_check(struct core *c, const char *group, struct err *e)
{
    const struct group *g = group_find(c, group);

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
    newest =
        serials_newest(catalog_seen(filelist_catalog(c->files, group)), out);
    now = session_time(c->session);
    out->serial = now > (int64_t)newest ? (uint64_t)now : newest + 1;
    listing_sign(out, profile_key(c->profile));
    return 0;
}

static void publication_free(struct publication *p)
{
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

static void on_written(void *arg, int code, const char *text, json_t *result)
{
    struct publication *p = arg;
    struct group *g = code == P2P_EAGAIN ? group_find(p->core, p->group) : NULL;

    (void)result;
    if (g != NULL && !p->has_synced) { /* it lacks a part of the history */
        p->has_synced = true;
        group_sync(g, on_synced, p);
    } else {
        end(p, code, text);
    }
}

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
    session_write(p->core->session, "item.put_part", params, on_part_stored, p);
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

static void send_manifest(struct publication *p, const struct manifest *m)
{
    size_t offset = json_array_size(p->parts) * (size_t)MANIFEST_PART;
    json_t *params;

    if (manifest_size(m) > MANIFEST_PART && offset < manifest_size(m)) {
        send_part(p, m, offset);
        return;
    }
    params = pack_signed(p);
    if (p->kind == PUBLICATION_RESTORE) {
        json_object_set_new(params, "restore", json_true());
    }
    if (offset > 0) {
        json_object_set(params, "parts", p->parts);
    } else {
        add_bytes(params, "info", m->info, m->info_size);
        if (m->layers != NULL) {
            add_bytes(params, "layers", m->layers, m->layers_size);
        }
    }
    session_write(p->core->session, "item.publish", params, on_written, p);
}

static int send_next(struct publication *p, struct err *e)
{
    struct session *session = p->core->session;
    const struct manifest *m;
    int rv = publication_check(p->core, p->group, e);

    if (rv < 0) {
        return rv;
    }
    if (p->kind == PUBLICATION_WITHDRAW) {
        session_write(session, "item.unpublish", pack_item(p), on_written, p);
    } else if (p->kind == PUBLICATION_SIGN) {
        session_write(session, "item.sign", pack_signed(p), on_written, p);
    } else if ((m = p->ops->manifest(p->arg)) != NULL) {
        send_manifest(p, m);
    } else {
        return err_set(e, P2P_ENOENT, "%s", _("it was removed"));
    }
    return 0;
}

struct publication *
publication_start(struct core *c, enum publication_kind kind, const char *group,
                  const struct listing *l, const struct publication_ops *ops,
                  void *arg, struct err *e)
{
    struct publication *p = mem_calloc(1, sizeof *p);

    p->core = c;
    p->kind = kind;
    p->group = mem_strdup(group);
    p->listing = *l;
    p->parts = json_array();
    p->ops = ops;
    p->arg = arg;
    if (send_next(p, e) < 0) {
        publication_free(p);
        return NULL;
    }
    return p;
}

void publication_cancel(struct publication *p)
{
    if (p != NULL) {
        group_forget_waiter(p->core, p);
        session_forget(p->core->session, p);
        publication_free(p);
    }
}
