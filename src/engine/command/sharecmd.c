/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/command/sharecmd.h"

#include <dirent.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/random.h"
#include "engine/command/namesake.h"
#include "engine/command/torrentdiff.h"
#include "engine/core/core.h"
#include "engine/core/inflight.h"
#include "engine/diary/receipt.h"
#include "engine/disk/layout.h"
#include "engine/group/group.h"
#include "engine/group/route.h"
#include "engine/order/inquiry.h"
#include "engine/store/item.h"
#include "engine/store/share.h"
#include "engine/store/tree.h"
#include "engine/store/storage.h"
#include "engine/tracker/catalog.h"
#include "engine/tracker/profile.h"
#include "engine/tracker/session.h"
#include "engine/transfer/filelist.h"
#include "engine/transfer/publication.h"
#include "engine/transfer/transfer.h"
#include "engine/transfer/transfer_receipt.h"
#include "engine/transfer/transfer_view.h"
#include "msgq/leftout.h"
#include "net/loop.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"

/* The result of the first hashing, while a second one follows a namesake. */
struct sharecmd_first {
    struct manifest *namesake; /* NULL: there is no second hashing */
    struct manifest *manifest;
    struct storage_stamp *stamps;
    char *leaves_path;
    struct receipt_report report;
};

/* One upload_file under way: group -> hashing -> the search for a namesake ->
 * publishing -> a transfer. */
struct sharecmd {
    struct core *core;
    uint64_t request;
    char *group;
    char *directory; /* where the file lies */
    char *name;      /* of the file or directory in it */
    char *path;
    uint32_t piece_length;
    char *leaves_path;
    struct share *share; /* while hashing */
    enum transfer_state phase;
    uint64_t done, total;
    int64_t started_ms;              /* the phase */
    struct publication *publication; /* while the tracker is written to */
    struct listing listing;
    char publisher[CARD_NAME_SIZE];
    struct manifest *model; /* of an import */
    struct manifest *manifest;
    struct storage_stamp *stamps;
    bool keeps_litter;
    bool has_standins_on_disk; /* an import of what libtorrent downloaded */
    struct manifest_extent extent;
    bool has_lost_dates; /* our own manifest had no room for them */
    struct receipt_report report;
    struct namesake *search; /* while it runs */
    struct sharecmd_first first;
    /* Of an order; NULL when a command asked for it. */
    char *top, *item_name;
    uint8_t replaces[MANIFEST_HASH];
    bool has_old, has_withdrawn;
    struct listing in_the_way; /* what withdraw_old() withdraws */
    bool (*is_wanted)(void *arg);
    void (*on_end)(void *arg, int code, const char *text);
    void *arg;
};

static void close_first(struct sharecmd_first *first)
{
    if (first->leaves_path != NULL) {
        unlink(first->leaves_path);
    }
    manifest_free(first->namesake);
    manifest_free(first->manifest);
    free(first->stamps);
    free(first->leaves_path);
    free(first->report.left_out);
    memset(first, 0, sizeof *first);
}

static void cancel(void *sharecmd);

static void sharing_free(struct sharecmd *s)
{
    namesake_cancel(s->search);
    close_first(&s->first);
    free(s->report.left_out);
    if (s->leaves_path != NULL) {
        unlink(s->leaves_path); /* gone already when it was adopted */
    }
    inflight_disown(s->core->inflight, s->request, s);
    map_remove(s->core->shares, &s->request, sizeof s->request);
    manifest_free(s->manifest);
    manifest_free(s->model);
    free(s->stamps);
    free(s->leaves_path);
    free(s->top);
    free(s->item_name);
    free(s->group);
    free(s->directory);
    free(s->name);
    free(s->path);
    free(s);
}

static void give_up(struct sharecmd *s, int code, const char *text)
{
    void (*on_end)(void *arg, int code, const char *text) = s->on_end;
    void *arg = s->arg;
    char why[ERR_TEXT_MAX];

    if (on_end == NULL) {
        core_reply(s->core, s->request, code, text);
        sharing_free(s);
        return;
    }
    snprintf(why, sizeof why, "%s", text != NULL ? text : _(err_text(code)));
    sharing_free(s); /* first: the next order may come inside the call */
    on_end(arg, code, why);
}

static bool is_same_place(const struct sharecmd *s, const struct transfer *t)
{
    return strcmp(transfer_directory(t), s->directory) == 0 &&
           strcmp(transfer_file_name(t), s->name) == 0;
}

/* A screen shows no answer, so its log gets the first entries one by one. */
static void tell_entries(const struct sharecmd *s, const char *name)
{
    enum { NAMED = 20 };
    const char *list = s->report.left_out;
    struct leftout_entry entry;

    for (int i = 0; i < NAMED && leftout_next(&list, &entry); i++) {
        char *words = leftout_describe(&entry);

        core_notice(s->core, NOTICE_INFO, s->group, name, _("Left out: %s"),
                    words);
        free(words);
        free(entry.path);
    }
}

static void warn_if_too_large(const struct sharecmd *s, const char *name)
{
    char *cause = tree_old_excess(&s->extent);

    if (cause != NULL) {
        core_warn(s->core, s->request, "needs_upgrade", s->group,
                  _("Members with p2ptui 0.1 must upgrade to download %s: %s"),
                  name, cause);
    }
    free(cause);
}

/* Tell what a folder's item lacks; `t` keeps it for the answer and for info. */
static void tell_report(struct sharecmd *s, struct transfer *t)
{
    const struct receipt_report *r = &s->report;
    char *summary = leftout_summary(r->left_out, r->left_out_count);
    const char *name = transfer_name(t);

    if (r->left_out_count > 1 && core_is_of_screen(s->core, s->request)) {
        tell_entries(s, name);
    }
    if (summary != NULL) {
        core_notice(s->core,
                    r->left_out_count > r->litter ? NOTICE_WARNING
                                                  : NOTICE_INFO,
                    s->group, name, "%s", summary);
    }
    free(summary);
    if (r->hidden > 0) {
        core_notice(s->core, NOTICE_INFO, s->group, name,
                    ngettext("%u hidden name is included in %s",
                             "%u hidden names are included in %s", r->hidden),
                    (unsigned)r->hidden, name);
    }
    warn_if_too_large(s, name);
    if (s->has_lost_dates) {
        core_warn(s->core, s->request, "no_dates", s->group,
                  _("%s is shared without modification times: it has too many "
                    "files; share it in parts to keep them"),
                  name);
    }
    if (is_same_place(s, t)) {
        transfer_receipt_set_report(t, r);
    }
}

/* Published (or it was already, with the same content): serve it. */
static void adopt(struct sharecmd *s)
{
    struct item_record *r;
    struct transfer *there = transfer_find_hash(s->core, s->manifest->hash);

    if (there != NULL && transfer_is_lost(there)) {
        transfer_remove(there, false, 0); /* it was moved: share it from here */
        there = NULL;
    }
    if (there != NULL) {
        transfer_set_listing(there, &s->listing, s->publisher);
        if (transfer_is_going(there)) {
            give_up(s, P2P_EBUSY,
                    _("it is being removed; try again in a moment"));
        } else if (s->on_end != NULL) {
            give_up(s, is_same_place(s, there) ? 0 : P2P_EEXIST,
                    _("the same file is here already, in another place"));
        } else if (transfer_is_complete(there) && !transfer_is_partial(there)) {
            if (s->manifest->is_directory) {
                tell_report(s, there);
            }
            transfer_resume(there, s->request);
            sharing_free(s);
        } else {
            give_up(s, P2P_EEXIST,
                    _("this item is here already, but not complete; 'remove' "
                      "it first to share your own copy"));
        }
        return;
    }
    r = mem_calloc(1, sizeof *r);
    r->group = mem_strdup(s->group);
    r->name = mem_strdup(s->manifest->name);
    r->directory = mem_strdup(s->directory);
    r->file_name = mem_strdup(s->name);
    r->listing = s->listing;
    memcpy(r->publisher, s->publisher, sizeof r->publisher);
    r->is_served = s->on_end != NULL;
    r->wish = ITEM_RUN;
    r->complete = true;
    r->manifest = s->manifest;
    r->layout = s->has_standins_on_disk ? NULL : layout_original(s->manifest);
    r->stamps = s->stamps;
    s->manifest = NULL;
    s->stamps = NULL;
    transfer_adopt(s->core, r, FILEJOB_SHARE, s->leaves_path,
                   s->on_end == NULL ? s->request : 0);
    free(s->leaves_path);
    s->leaves_path = NULL; /* the adoption renames it */
    if (s->on_end != NULL) {
        transfer_set_origin(transfer_find_hash(s->core, r->manifest->hash),
                            true);
        give_up(s, 0, NULL);
        return;
    }
    if (r->manifest->is_directory) {
        tell_report(s, transfer_find_hash(s->core, r->manifest->hash));
    }
    sharing_free(s);
}

static void refuse_twin(struct sharecmd *s)
{
    char sentence[ERR_TEXT_MAX];

    snprintf(sentence, sizeof sentence,
             _("%s already holds another item called %s; rename yours, or "
               "unpublish the other one first"),
             s->group, s->manifest->name);
    give_up(s, P2P_EEXIST, sentence);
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
        give_up(s, code, text);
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
                   transfer_find_listed(
                       s->core, (struct listing[]){catalog_listing(f)}) == NULL
               ? f
               : NULL;
}

static void on_compared(void *arg, int code, const char *text,
                        const struct catalog *k)
{
    struct sharecmd *s = arg;
    const struct catalog_file *same, *left;

    if (code != 0) {
        give_up(s, code, text);
        return;
    }
    same = catalog_get(k, s->listing.hash);
    left = find_left_over(s, k);
    if (same != NULL && same->publisher != NULL &&
        inquiry_fits((struct listing[]){catalog_listing(same)}, s->manifest)) {
        s->listing = catalog_listing(same);
        snprintf(s->publisher, sizeof s->publisher, "%s", same->publisher);
        adopt(s);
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
        give_up(s, P2P_EACCES, _(err_text(P2P_EACCES)));
    } else if (has_twin(s)) {
        refuse_twin(s);
    } else {
        if (s->on_end == NULL) {
            core_notice(s->core, NOTICE_WARNING, s->group, s->manifest->name,
                        _("%s is shared in this network; the rest of %s sees "
                          "it when the tracker is back"),
                        s->manifest->name, s->group);
        }
        adopt(s);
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
        adopt(s);
    } else if (code == P2P_EEXIST) {
        filelist_ask(s->core->files, s->group, s->listing.name, on_compared, s);
    } else if (filelist_seek(s->core->files, s->group, code)) {
        share_nearby(s);
    } else {
        give_up(s, code, text);
    }
}

static void tell_progress(struct sharecmd *s, enum transfer_state phase,
                          uint64_t done, uint64_t total)
{
    struct event *e;
    int64_t ms;

    if (phase != s->phase) {
        s->phase = phase;
        s->started_ms = loop_now_ms(s->core->loop);
    }
    ms = loop_now_ms(s->core->loop) - s->started_ms;
    s->done = done;
    s->total = total;
    core_stir(s->core);
    if (s->on_end != NULL) {
        return; /* no command waits for it */
    }
    e = event_new(EVENT_PROGRESS);
    e->request = s->request;
    e->progress.phase = phase;
    e->progress.done = done;
    e->progress.total = total;
    e->progress.rate = ms > 0 ? done * 1000 / (uint64_t)ms : 0;
    e->progress.eta = e->progress.rate > 0
                          ? (int64_t)((total - done) / e->progress.rate)
                          : -1;
    core_post(s->core, e);
}

static const struct manifest *manifest_of(void *arg)
{
    const struct sharecmd *s = arg;

    return s->manifest;
}

static void on_sent(void *arg, uint64_t done, uint64_t total)
{
    tell_progress(arg, TRANSFER_PUBLISHING, done, total);
}

static void publish(struct sharecmd *s)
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
        give_up(s, e.code, e.text);
    }
}

static void on_progress(void *arg, uint64_t done, uint64_t total)
{
    tell_progress(arg, TRANSFER_HASHING, done, total);
}

static void on_withdrawn(void *arg, int code, const char *text)
{
    struct sharecmd *s = arg;
    struct transfer *old =
        s->has_old ? transfer_find_hash(s->core, s->replaces) : NULL;

    s->publication = NULL;
    /* What somebody else shared first stays, beside the new one. */
    if (code != 0 && code != P2P_ENOENT && code != P2P_EACCES) {
        give_up(s, code, text);
        return;
    }
    if (old != NULL) {
        transfer_remove(old, false, 0);
    }
    publish(s);
}

static void withdraw_old(struct sharecmd *s)
{
    static const struct publication_ops ops = {.on_done = on_withdrawn};
    struct err e = {0};

    s->has_withdrawn = true;
    s->publication = publication_start(s->core, PUBLICATION_WITHDRAW, s->group,
                                       &s->in_the_way, &ops, s, &e);
    if (s->publication == NULL) {
        give_up(s, e.code, e.text);
    }
}

/* The file that was served before as another item. */
static void replace(struct sharecmd *s)
{
    struct transfer *old = transfer_find_hash(s->core, s->replaces);

    if (old != NULL &&
        memcmp(s->manifest->hash, s->replaces, MANIFEST_HASH) != 0) {
        s->in_the_way = *transfer_listing(old);
        withdraw_old(s);
    } else if (old == NULL || transfer_is_lost(old)) {
        publish(s);
    } else { /* touched, not changed */
        transfer_restamp(old);
        give_up(s, 0, NULL);
    }
}

static void start_hashing(struct sharecmd *s, const char *root_pem);

/* Publish what was hashed, as the item `equal` (taken) unless that is NULL. */
static void offer(struct sharecmd *s, struct manifest *equal)
{
    s->has_lost_dates = equal == NULL && !s->manifest->has_mtimes;
    if (equal != NULL) {
        manifest_free(s->manifest);
        s->manifest = equal;
    }
    s->extent = s->manifest->extent;
    if (s->has_old) {
        replace(s);
    } else {
        publish(s);
    }
}

static char *new_leaves_path(const struct core *c)
{
    char unique[17];

    random_hex(8, unique);
    return mem_printf("%s/leaves-%s.new", c->state_dir, unique);
}

/* Exchange the present result with the one that is put aside. */
static void swap_first(struct sharecmd *s)
{
    struct sharecmd_first aside = s->first;

    s->first = (struct sharecmd_first){aside.namesake, s->manifest, s->stamps,
                                       s->leaves_path, s->report};
    s->manifest = aside.manifest;
    s->stamps = aside.stamps;
    s->leaves_path = aside.leaves_path;
    s->report = aside.report;
}

/* An item with our files and some litter, as release 0.1 shared it, or in other
 * pieces, may be what lies here: hashing in its way tells. */
static void on_namesake(void *arg, struct manifest *m)
{
    struct sharecmd *s = arg;

    if (m == NULL || manifest_same_content(m, s->manifest)) {
        offer(s, m);
        return;
    }
    s->first.namesake = m;
    s->piece_length = m->piece_length;
    swap_first(s);
    s->leaves_path = new_leaves_path(s->core);
    start_hashing(s, m->root_pem);
}

static void on_hashed_again(struct sharecmd *s)
{
    struct manifest *equal = NULL;

    if (s->manifest != NULL &&
        manifest_same_content(s->manifest, s->first.namesake)) {
        equal = manifest_ref(s->first.namesake);
    } else {
        swap_first(s);
    }
    close_first(&s->first);
    offer(s, equal);
}

static void find_namesake(struct sharecmd *s)
{
    bool is_served = s->on_end != NULL;
    const struct transfer *held =
        !is_served   ? transfer_find(s->core, s->group, s->manifest->name)
        : s->has_old ? transfer_find_hash(s->core, s->replaces)
                     : NULL;
    struct namesake_setup setup = {
        .core = s->core,
        .group = s->group,
        .own = s->manifest,
        .held = held != NULL ? transfer_manifest(held) : NULL,
        .is_catalog_fresh = is_served, /* mirror.c has asked */
        .allows_litter = s->report.litter > 0,
        .allows_other_pieces = s->piece_length == 0 && !is_served,
        .on_done = on_namesake,
        .arg = s,
    };

    if (is_served && held != NULL &&
        setup.held->files[0].is_executable !=
            s->manifest->files[0].is_executable) {
        offer(s, NULL); /* a new version, whatever its content */
    } else {
        namesake_start(&setup, &s->search);
    }
}

/* A .torrent that was made for the group keeps its hash, so that the program
 * which made it is in the same swarm. Any other only vouches for the data. */
static void follow_model(struct sharecmd *s)
{
    struct err e = {0};

    if (torrentdiff_check(s->model, s->manifest, &e) < 0) {
        give_up(s, e.code, e.text);
        return;
    }
    if (!manifest_is_for(s->model, s->manifest->root_pem)) {
        manifest_free(s->model);
        s->model = NULL;
        find_namesake(s);
        return;
    }
    s->has_standins_on_disk = !s->manifest->has_standins;
    manifest_free(s->manifest);
    s->manifest = manifest_ref(s->model);
    if (inquiry_fits(&s->listing, s->manifest)) {
        adopt(s);
    } else {
        publish(s);
    }
}

static void on_hashed(void *arg, int code, const char *why, struct manifest *m,
                      struct storage_stamp *stamps)
{
    struct sharecmd *s = arg;

    s->share = NULL;
    s->manifest = m;
    s->stamps = stamps;
    if (s->first.namesake != NULL && code != P2P_ECANCELED) {
        on_hashed_again(s);
    } else if (code != 0) {
        give_up(s, code, why);
    } else if (s->is_wanted != NULL && !s->is_wanted(s->arg)) {
        give_up(s, P2P_EVERIFY, _("the file is being written"));
    } else if (s->model != NULL) {
        follow_model(s);
    } else {
        find_namesake(s);
    }
}

static bool split_path(struct sharecmd *s, const char *path);

static void on_report(void *arg, const char *path, struct leftout *left_out,
                      uint32_t hidden)
{
    struct sharecmd *s = arg;

    free(s->path);
    free(s->directory);
    free(s->name);
    (void)split_path(s, path); /* never the root directory */
    s->report = (struct receipt_report){
        .left_out = leftout_text(left_out),
        .left_out_count = left_out->total,
        .litter = left_out->totals[LEFTOUT_LITTER],
        .hidden = hidden,
        .request = s->request,
    };
}

static const struct share_ops sharing_ops = {
    .on_report = on_report,
    .on_progress = on_progress,
    .on_done = on_hashed,
};

static void start_hashing(struct sharecmd *s, const char *root_pem)
{
    struct share_setup setup = {
        .port = s->core->port,
        .path = s->path,
        .top = s->top,
        .name = s->item_name,
        .piece_length = s->piece_length,
        .leaves_path = s->leaves_path,
        .root_pem = root_pem,
        .keeps_litter = s->keeps_litter,
        .is_for_old_tracker = publication_has_old_tracker(s->core, s->group),
        .model = s->model != NULL ? s->model : s->first.namesake,
        .ops = &sharing_ops,
        .arg = s,
    };

    s->started_ms = loop_now_ms(s->core->loop);
    s->share = share_start(&setup);
}

static void on_group(void *arg, int code, const char *text, struct group *g)
{
    struct sharecmd *s = arg;

    if (code != 0) {
        give_up(s, code, text);
        return;
    }
    start_hashing(s, group_root_pem(g));
}

/* Split an absolute path; trailing slashes are dropped. */
static bool split_path(struct sharecmd *s, const char *path)
{
    size_t length = strlen(path);
    const char *slash;

    while (length > 1 && path[length - 1] == '/') {
        length--;
    }
    s->path = mem_strndup(path, length);
    slash = strrchr(s->path, '/');
    if (slash == NULL || slash[1] == '\0') {
        return false;
    }
    s->name = mem_strdup(slash + 1);
    s->directory = slash == s->path
                       ? mem_strdup("/")
                       : mem_strndup(s->path, (size_t)(slash - s->path));
    return true;
}

static struct sharecmd *sharing_new(struct core *c, uint64_t request,
                                    const char *group)
{
    struct sharecmd *s = mem_calloc(1, sizeof *s);

    s->core = c;
    s->request = request;
    s->group = mem_strdup(group);
    s->phase = TRANSFER_HASHING;
    s->leaves_path = new_leaves_path(c);
    map_put(c->shares, &s->request, sizeof s->request, s);
    inflight_own(c->inflight, s->request, cancel, s);
    return s;
}

uint64_t sharecmd_order(struct core *c, const struct sharecmd_order *order)
{
    /* Numbers of commands count from 1; orders are far above. */
    static uint64_t last = UINT64_C(1) << 63;
    struct group *g = group_find(c, order->group);
    struct sharecmd *s;

    if (g == NULL) {
        return 0;
    }
    s = sharing_new(c, ++last, order->group);
    s->top = mem_strdup(order->top);
    s->item_name = mem_strdup(order->name);
    s->is_wanted = order->is_wanted;
    s->on_end = order->on_end;
    s->arg = order->arg;
    s->has_old = order->replaces != NULL;
    if (s->has_old) {
        memcpy(s->replaces, order->replaces, sizeof s->replaces);
    }
    (void)split_path(s, order->path);
    start_hashing(s, group_root_pem(g));
    return s->request;
}

static const char *only_group(struct core *c)
{
    size_t cursor = 0;

    return map_count(c->groups) == 1
               ? group_name(map_next(c->groups, &cursor, NULL, NULL))
               : NULL;
}

void sharecmd_run(struct core *c, const struct command *command)
{
    const char *group = command->group != NULL ? command->group : only_group(c);
    struct sharecmd *s;

    if (command->path == NULL || command->path[0] != '/' || group == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("upload_file needs a path and a group"));
        return;
    }
    if (core_refuse_without_tracker(c, command->request)) {
        return;
    }
    s = sharing_new(c, command->request, group);
    s->piece_length = (uint32_t)command->number;
    s->keeps_litter = text_equal(command->text, COMMAND_ALL);
    if (!split_path(s, command->path)) {
        give_up(s, P2P_EINVAL, _("the root directory cannot be shared"));
        return;
    }
    if (command->number != 0 &&
        (command->number < MANIFEST_PIECE_MIN ||
         command->number > MANIFEST_PIECE_MAX ||
         (command->number & (command->number - 1)) != 0)) {
        give_up(s, P2P_EINVAL,
                _("the piece size must be a power of two from 16 KiB to "
                  "16 MiB"));
        return;
    }
    group_need(c, s->group, on_group, s);
}

void sharecmd_import(struct core *c, const struct command *command,
                     struct manifest *model, const struct listing *l,
                     const char *publisher)
{
    struct sharecmd *s = sharing_new(c, command->request, command->group);

    s->model = model;
    s->piece_length = model->is_foreign ? 0 : model->piece_length;
    s->item_name = mem_strdup(model->true_name);
    if (l != NULL) {
        s->listing = *l;
        snprintf(s->publisher, sizeof s->publisher, "%s", publisher);
    }
    if (split_path(s, command->path)) {
        group_need(c, s->group, on_group, s);
    } else {
        give_up(s, P2P_EINVAL, _("the root directory cannot be shared"));
    }
}

/* Hashing says itself when it has stopped. A publishing that is under way may
 * take effect; sharing the same again continues from there. */
static void cancel(void *sharecmd)
{
    struct sharecmd *s = sharecmd;

    if (s->share != NULL) {
        share_cancel(s->share);
        return;
    }
    publication_cancel(s->publication);
    filelist_forget(s->core->files, s);
    group_forget_waiter(s->core, s);
    session_forget(s->core->session, s);
    give_up(s, P2P_ECANCELED, _("canceled"));
}

bool sharecmd_cancel(struct core *c, uint64_t request)
{
    struct sharecmd *s = map_get(c->shares, &request, sizeof request);

    if (s == NULL) {
        return false;
    }
    cancel(s);
    return true;
}

void sharecmd_cancel_all(struct core *c)
{
    struct sharecmd *s;
    size_t cursor = 0;

    for (s = map_next(c->shares, &cursor, NULL, NULL); s != NULL;
         s = map_next(c->shares, &cursor, NULL, NULL)) {
        cancel(s);
    }
}

void sharecmd_drop_all(struct core *c)
{
    struct sharecmd *s;
    size_t cursor = 0;

    for (s = map_next(c->shares, &cursor, NULL, NULL); s != NULL;
         s = map_next(c->shares, &cursor, NULL, NULL)) {
        sharing_free(s);
    }
}

void sharecmd_clean_up(const char *state_dir)
{
    DIR *dir = opendir(state_dir);
    struct dirent *entry;
    char *path;

    if (dir == NULL) {
        return;
    }
    for (entry = readdir(dir); entry != NULL; entry = readdir(dir)) {
        if (fnmatch("leaves-*.new", entry->d_name, 0) == 0) {
            path = mem_printf("%s/%s", state_dir, entry->d_name);
            unlink(path);
            free(path);
        }
    }
    closedir(dir);
}

void sharecmd_fill_rows(const struct core *c, struct rows *rows)
{
    struct row_transfer *row;
    struct sharecmd *s;
    size_t cursor = 0;

    for (s = map_next(c->shares, &cursor, NULL, NULL); s != NULL;
         s = map_next(c->shares, &cursor, NULL, NULL)) {
        row = rows_add(rows);
        row->group = mem_strdup(s->group);
        row->name = mem_strdup(s->name);
        row->path = mem_strdup(s->path);
        row->state = s->phase;
        row->size = s->total;
        row->have = s->done;
        row->eta = -1;
    }
}
