/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/lookcmd.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/core/state/inflight.h"
#include "engine/front/command/lookjob.h"
#include "engine/front/command/newscmd.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/disk.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/choice.h"
#include "engine/local/store/content.h"
#include "engine/local/update/versions.h"
#include "engine/peers/member/endpoint.h"
#include "engine/sync/lan/lan.h"
#include "engine/sync/order/inquiry.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/glimpse.h"
#include "engine/sync/transfer/transfer.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/bitfield.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/manifest.h"
#include "wire/preview.h"

struct looking {
    LIST_ENTRY(looking) link;
    struct core *core;
    struct command *command;
    bool is_answered; /* it was canceled, and ends at its next step */
    bool is_loading;
    bool is_working; /* a worker has the job */
    struct glimpse *glimpse;
    struct listing held;   /* zeros when it is not here */
    struct listing listed; /* zeros when the list was not asked */
    struct lookjob job;
};

struct looks {
    LIST_HEAD(, looking) list;
    unsigned count;
    struct manifest *last; /* who walks through a folder needs it again */
};

static void looking_free(struct looking *l)
{
    LIST_REMOVE(l, link);
    lookjob_close(&l->job);
    command_free(l->command);
    free(l);
}

static void end(struct looking *l, int code, const char *why)
{
    if (!l->is_answered && code == 0) {
        core_reply_rows(l->core, l->command->request, &l->job.rows);
        rows_init(&l->job.rows, ROWS_NONE);
    } else if (!l->is_answered) {
        core_reply(l->core, l->command->request, code, why);
    }
    glimpse_end(l->glimpse);
    l->core->looks->count--;
    looking_free(l);
}

static void cancel(void *looking)
{
    struct looking *l = looking;

    if (l->is_loading) {
        end(l, P2P_ECANCELED, _("canceled"));
    } else if (l->is_working && l->job.wants_picture) {
        /* The worker answers, so a screen never has two decoders running. */
        atomic_store(&l->job.is_canceled, true);
    } else if (!l->is_answered) {
        l->is_answered = true;
        core_reply(l->core, l->command->request, P2P_ECANCELED, _("canceled"));
    }
}

/* ---- With the manifest -------------------------------------------------- */

static void load_previous(struct looking *l)
{
    struct profiledb *db = profile_db(l->core->profile);
    struct version v;

    if (versions_get(db, &l->held, l->job.m->hash, &v) == 0) {
        (void)versions_load(db, &l->held, v.previous, l->job.m,
                            &l->job.previous, NULL);
    }
}

static void answer_work(void *arg)
{
    struct looking *l = arg;

    if (l->command->kind == COMMAND_CONTENTS) {
        load_previous(l);
        lookjob_list(&l->job);
    } else if (l->command->kind == COMMAND_LOOK) {
        lookjob_read(&l->job);
    } else {
        lookjob_open(&l->job);
    }
}

static void answer_done(void *arg)
{
    struct looking *l = arg;

    end(l, l->job.err.code, l->job.err.text);
}

static void answer(struct looking *l)
{
    l->is_working = true;
    disk_submit(l->core->port, &(struct disk_job){.work = answer_work,
                                                  .done = answer_done,
                                                  .arg = l,
                                                  .class = DISK_NORMAL});
}

static void on_glimpse(void *arg, int code, const char *why,
                       struct content *content)
{
    struct looking *l = arg;

    l->is_loading = false;
    if (code != 0) {
        end(l, code, why);
        return;
    }
    content_unref(l->job.content);
    l->job.content = content_ref(content);
    answer(l);
}

static void get_beginning(struct looking *l)
{
    const struct lookjob *j = &l->job;
    struct manifest_file head = j->m->files[j->first];
    uint32_t enough = (PREVIEW_BYTES - 1) / j->m->piece_length + 1;

    head.piece_count = head.piece_count < enough ? head.piece_count : enough;
    if (choice_is_whole(&head, j->content != NULL ? content_verified(j->content)
                                                  : NULL)) {
        answer(l);
    } else if (l->command->number == COMMAND_IF_HERE ||
               l->core->session == NULL) {
        end(l, P2P_ENOENT, _("it is not on this computer"));
    } else {
        struct endpoint near[GLIMPSE_HOLDERS];
        size_t count =
            lan_locate(l->core->lan, j->m->hash, near, GLIMPSE_HOLDERS);

        l->is_loading = true;
        l->glimpse =
            glimpse_start(l->core, l->command->group, j->m, head.first_piece,
                          head.piece_count, on_glimpse, l);
        glimpse_set_holders(l->glimpse, near, count);
    }
}

static void find_inside(struct looking *l)
{
    struct lookjob *j = &l->job;

    if (lookjob_find(j, l->command->text) < 0) {
        answer_done(l);
        return;
    }
    if (l->command->kind != COMMAND_CONTENTS) {
        lookjob_use_older(j);
    }
    if (l->command->kind != COMMAND_LOOK) {
        answer(l);
    } else if (j->is_folder) {
        end(l, P2P_EINVAL, _("it is a folder; 'contents' shows what is in it"));
    } else {
        get_beginning(l);
    }
}

/* The copy that the listed version would update, or NULL. */
static struct index_row *find_older(const struct looking *l)
{
    struct index_row *row =
        index_main(l->core->index, &l->listed, INDEX_ANY_KIND);

    return row != NULL && row->serial < l->listed.serial && !row->is_away
               ? row
               : NULL;
}

static void on_older_open(void *looking)
{
    struct looking *l = looking;
    const struct index_row *row;

    if (l->is_answered || l->core->is_stopping) {
        end(l, P2P_ECANCELED, NULL);
        return;
    }
    row = find_older(l);
    if (row != NULL && row->transfer != NULL &&
        transfer_content(row->transfer) != NULL) {
        l->job.older = content_ref(transfer_content(row->transfer));
    }
    find_inside(l);
}

static void go_inside(struct looking *l, const struct manifest *m)
{
    struct index_row *older = l->job.content == NULL ? find_older(l) : NULL;

    l->job.m = manifest_ref(m);
    if (older != NULL) {
        transfer_when_open(l->core, older, on_older_open, l);
    } else {
        find_inside(l);
    }
}

/* ---- Which item --------------------------------------------------------- */

static void on_manifest(void *arg, int code, const char *text,
                        struct manifest *m)
{
    struct looking *l = arg;

    if (code == 0) {
        manifest_free(l->core->looks->last);
        l->core->looks->last = m;
    }
    if (code != 0 || l->is_answered) {
        end(l, code, text);
    } else {
        go_inside(l, m);
    }
}

static void take_transfer(struct looking *l, const struct transfer *t)
{
    struct lookjob *j = &l->job;

    mem_set_string(&j->item.publisher, transfer_publisher(t));
    j->item.state = transfer_state(t);
    l->held = *transfer_listing(t);
    j->chosen = choice_copy(transfer_chosen(t));
    if (transfer_content(t) != NULL) {
        j->content = content_ref(transfer_content(t));
    }
    go_inside(l, transfer_manifest(t));
}

static void take_listed(struct looking *l, const struct catalog_file *f)
{
    const struct listing listing = catalog_listing(f);
    const struct transfer *t = transfer_find_listed(l->core, &listing);
    const bool is_old = filelist_is_old(l->core->files, l->command->group);
    const struct manifest *last = l->core->looks->last;

    if (l->command->number != COMMAND_IF_HERE &&
        core_is_of_screen(l->core, l->command->request)) {
        newscmd_mark_seen(l->core->news, l->command->group, f->hash);
    }
    l->listed = listing;
    l->job.item.publisher = mem_strdup(f->publisher);
    l->job.item.time = f->time;
    l->job.item.seeders = is_old ? f->near_seeders : f->seeders;
    l->job.item.leechers = is_old ? f->near_leechers : f->leechers;
    if (t != NULL) {
        take_transfer(l, t);
    } else if (last != NULL && inquiry_fits(&listing, last)) {
        go_inside(l, last);
    } else if (l->command->number == COMMAND_IF_HERE && find_older(l) == NULL) {
        end(l, P2P_ENOENT, _("it is not on this computer"));
    } else {
        inquiry_start(l->core, &listing, on_manifest, l);
    }
}

static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct looking *l = arg;
    const struct catalog_file *f;
    struct err e = {0};

    if (code != 0 || l->is_answered) {
        end(l, code, text);
    } else if ((f = catalog_choose(k, l->command->name, &e)) == NULL) {
        end(l, e.code, e.text);
    } else {
        take_listed(l, f);
    }
}

/* What is known here is enough, so that it works without a tracker. */
static void begin(void *looking)
{
    struct looking *l = looking;
    struct core *c = l->core;
    const struct command *asked = l->command;
    const struct catalog *k =
        c->is_stopping ? NULL : filelist_loaded(c->files, asked->group);
    const struct catalog_file *f;
    struct transfer *t;
    struct err e = {0};

    if (l->is_answered || c->is_stopping) {
        end(l, P2P_ECANCELED, NULL);
    } else if (transfer_wait_opened(c, begin, l)) {
        return;
    } else if (k != NULL && !filelist_is_old(c->files, asked->group) &&
               (f = catalog_choose(k, asked->name, &e)) != NULL) {
        take_listed(l, f);
    } else if (e.code != P2P_EINVAL &&
               transfer_find_named(c, asked->group, asked->name, &t, &e) == 0) {
        take_transfer(l, t);
    } else if (c->session == NULL) {
        end(l, e.code, e.text);
    } else {
        filelist_ask_known(c->files, asked->group, asked->name, on_listed, l);
    }
}

void lookcmd_run(struct core *c, const struct command *command)
{
    struct looking *l;

    if (command->group == NULL || command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("name a group and a file"));
        return;
    }
    if (c->looks->count == LOOKCMD_MAX) {
        struct err e = {0};

        err_set(
            &e, P2P_EBUSY,
            _("at most %d previews run at once; try again when one is done"),
            LOOKCMD_MAX);
        core_reply(c, command->request, e.code, e.text);
        return;
    }
    l = mem_calloc(1, sizeof *l);
    l->core = c;
    l->command = command_copy(command);
    l->job.item.group = mem_strdup(command->group);
    l->job.wants_picture = (command->options & COMMAND_OPTION_PICTURE) != 0;
    LIST_INSERT_HEAD(&c->looks->list, l, link);
    c->looks->count++;
    inflight_own(c->inflight, command->request, cancel, l);
    begin(l);
}

/* ---- All of them -------------------------------------------------------- */

void lookcmd_cancel_group(struct core *c, const char *group)
{
    struct looking *next;

    for (struct looking *l = LIST_FIRST(&c->looks->list); l != NULL; l = next) {
        next = LIST_NEXT(l, link);
        if (group == NULL || text_equal(group, l->command->group)) {
            cancel(l);
        }
    }
}

void lookcmd_set_membership(struct core *c, struct membership *m)
{
    for (struct looking *l = LIST_FIRST(&c->looks->list); l != NULL;
         l = LIST_NEXT(l, link)) {
        if (l->glimpse != NULL) {
            glimpse_set_membership(l->glimpse, m);
        }
    }
}

struct looks *lookcmd_new(struct core *c)
{
    glimpse_clean_up(c->state_dir);
    return mem_calloc(1, sizeof(struct looks));
}

void lookcmd_free(struct looks *all)
{
    struct looking *next;

    for (struct looking *l = LIST_FIRST(&all->list); l != NULL; l = next) {
        next = LIST_NEXT(l, link);
        looking_free(l);
    }
    manifest_free(all->last);
    free(all);
}
