/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/share/sharing_publish.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/core.h"
#include "engine/group/group.h"
#include "engine/group/route.h"
#include "engine/index/index.h"
#include "engine/order/inquiry.h"
#include "engine/share/sharing.h"
#include "engine/share/sharing_adopt.h"
#include "engine/tracker/catalog.h"
#include "engine/tracker/profile.h"
#include "engine/tracker/session.h"
#include "engine/transfer/filelist.h"
#include "engine/transfer/publication.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_pool.h"
#include "engine/transfer/transfer_row.h"
#include "engine/transfer/transfer_view.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

static void refuse_twin(struct sharecmd *s)
{
    char sentence[ERR_TEXT_MAX];

    snprintf(sentence, sizeof sentence,
             _("%s already holds another item called %s; rename yours, or "
               "unpublish the other one first"),
             s->group, s->manifest->name);
    sharing_end(s, P2P_EEXIST, sentence);
}

static void withdraw_old(struct sharecmd *s);

/* Does another computer of ours offer the item that is in the way? */
static void on_holders(void *arg, int code, const char *text, json_t *result)
{
    struct sharecmd *s = arg;
    const char *own = profile_user(s->core->profile);
    const char *user;
    json_t *peer;
    size_t i;

    if (code != 0) {
        sharing_end(s, code, text);
        return;
    }
    json_array_foreach(json_object_get(result, "peers"), i, peer)
    {
        user = json_string_value(json_object_get(peer, "user"));
        if (own == NULL || user == NULL || strcmp(user, own) == 0) {
            refuse_twin(s);
            return;
        }
    }
    withdraw_old(s);
}

/* We published it and do not have it any more: this computer lost its power
 * between the publishing and the note of it, and then the file changed. */
static const struct catalog_file *find_left_over(const struct sharecmd *s,
                                                 const struct catalog *k)
{
    const struct catalog_file *f = catalog_named(k, s->listing.name);

    while (f != NULL &&
           (f->publisher == NULL || strcmp(f->by, s->listing.by) != 0)) {
        f = catalog_next_named(f);
    }
    return f != NULL && s->on_end != NULL && !s->has_withdrawn &&
                   index_listed(s->core->index,
                                (struct listing[]){catalog_listing(f)}) == NULL
               ? f
               : NULL;
}

static void on_compared(void *arg, int code, const char *text,
                        const struct catalog *k)
{
    struct sharecmd *s = arg;
    const struct catalog_file *same, *left;

    if (code != 0) {
        sharing_end(s, code, text);
        return;
    }
    same = catalog_get(k, s->listing.hash);
    left = find_left_over(s, k);
    if (same != NULL && same->publisher != NULL &&
        inquiry_fits((struct listing[]){catalog_listing(same)}, s->manifest)) {
        s->listing = catalog_listing(same);
        snprintf(s->publisher, sizeof s->publisher, "%s", same->publisher);
        sharing_adopt(s);
    } else if (left != NULL) {
        s->in_the_way = catalog_listing(left);
        route_call(s->core, s->group, "swarm.peers",
                   json_pack("{s:s}", "hash", left->hash), on_holders, s);
    } else {
        refuse_twin(s);
    }
}

/* Have I shared something else under this name? */
static bool has_twin(const struct sharecmd *s)
{
    const struct listing *l = &s->listing;
    const struct catalog_file *f =
        catalog_named(filelist_catalog(s->core->files, s->group), l->name);
    char *words = mem_printf("%s/%s", s->publisher, l->name);
    const struct transfer *t = transfer_find(s->core, s->group, words);

    free(words);
    for (; f != NULL; f = catalog_next_named(f)) {
        if (!f->is_nearby && strcmp(f->by, l->by) == 0 &&
            strcmp(f->hash, l->hash) != 0) {
            return true;
        }
    }
    return t != NULL && !transfer_is_going(t) && !transfer_is_withdrawn(t) &&
           strcmp(transfer_listing(t)->hash, l->hash) != 0;
}

/* Neighbours hear of all that is served, and upkeep.c brings to the tracker
 * what it lacks. So only the tracker's refusals are left to do. */
static void share_nearby(struct sharecmd *s)
{
    const struct roster *r = group_roster(group_find(s->core, s->group));

    if (listing_state(&s->listing, r) != LISTING_COUNTS) {
        sharing_end(s, P2P_EACCES, _(err_text(P2P_EACCES)));
    } else if (has_twin(s)) {
        refuse_twin(s);
    } else {
        if (s->on_end == NULL) {
            core_notice(s->core, NOTICE_WARNING, s->group, s->manifest->name,
                        _("%s is shared in this network; the rest of %s sees "
                          "it when the tracker is back"),
                        s->manifest->name, s->group);
        }
        sharing_adopt(s);
    }
}

static void on_published(void *arg, int code, const char *text)
{
    struct sharecmd *s = arg;

    s->publication = NULL;
    if (code == 0 && s->on_end == NULL) {
        core_notice(s->core, NOTICE_DONE, s->group, s->manifest->name,
                    _("%s is shared with %s"), s->manifest->name, s->group);
    }
    if (code == 0) {
        sharing_adopt(s);
    } else if (code == P2P_EEXIST) {
        filelist_ask(s->core->files, s->group, s->listing.name, on_compared, s);
    } else if (filelist_seek(s->core->files, s->group, code)) {
        share_nearby(s);
    } else {
        sharing_end(s, code, text);
    }
}

static const struct manifest *manifest_of(void *arg)
{
    const struct sharecmd *s = arg;

    return s->manifest;
}

static void on_sent(void *arg, uint64_t done, uint64_t total)
{
    sharing_tell_progress(arg, TRANSFER_PUBLISHING, done, total);
}

void sharing_publish(struct sharecmd *s)
{
    static const struct publication_ops ops = {.manifest = manifest_of,
                                               .on_progress = on_sent,
                                               .on_done = on_published};
    struct err e = {0};

    if (publication_sign(s->core, s->group, s->manifest, &s->listing, &e) ==
        0) {
        snprintf(s->publisher, sizeof s->publisher, "%s",
                 profile_user(s->core->profile));
        if (filelist_has_neighbours(s->core->files, s->group)) {
            session_retry(s->core->session);
            share_nearby(s);
            return;
        }
        s->publication = publication_start(s->core, PUBLICATION_NEW, s->group,
                                           &s->listing, &ops, s, &e);
    }
    if (s->publication == NULL) {
        sharing_end(s, e.code, e.text);
    }
}

static void on_withdrawn(void *arg, int code, const char *text)
{
    struct sharecmd *s = arg;
    struct index_row *old =
        s->has_old ? index_get(s->core->index, s->replaces) : NULL;

    s->publication = NULL;
    /* What somebody else shared first stays, beside the new one. */
    if (code != 0 && code != P2P_ENOENT && code != P2P_EACCES) {
        sharing_end(s, code, text);
        return;
    }
    if (old != NULL) {
        transfer_pool_forget(s->core, old, 0);
    }
    sharing_publish(s);
}

static void withdraw_old(struct sharecmd *s)
{
    static const struct publication_ops ops = {.on_done = on_withdrawn};
    struct err e = {0};

    s->has_withdrawn = true;
    s->publication = publication_start(s->core, PUBLICATION_WITHDRAW, s->group,
                                       &s->in_the_way, &ops, s, &e);
    if (s->publication == NULL) {
        sharing_end(s, e.code, e.text);
    }
}

void sharing_replace(struct sharecmd *s)
{
    const struct index_row *old = index_get(s->core->index, s->replaces);

    if (old == NULL || transfer_row_is_unreadable(old)) {
        sharing_publish(s);
    } else if (memcmp(s->manifest->hash, s->replaces, MANIFEST_HASH) != 0) {
        indexrow_listing(old, &s->in_the_way);
        withdraw_old(s);
    } else { /* touched, not changed */
        sharing_adopt(s);
    }
}
