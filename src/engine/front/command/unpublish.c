/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/command/unpublish.h"

#include <string.h>

#include "engine/core/state/task.h"
#include "engine/front/web/webcover.h"
#include "engine/front/web/weblink.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/group/history/route.h"
#include "engine/local/index/index.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/provenance.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/mirror/mirrors.h"
#include "engine/sync/share/publication.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "trust/roster.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"

struct withdrawal {
    struct task task;
    struct listing listing;
    struct err cause; /* why no tracker has taken it */
};

static const struct task_type withdrawal_task = {.size =
                                                     sizeof(struct withdrawal)};

static const struct catalog_file *find(const struct catalog *k,
                                       const char *name, struct err *e)
{
    const struct catalog_file *f = catalog_find_only(k, name, e);

    if (e->code == P2P_EVERIFY) { /* what a former member left may go, too */
        f = catalog_named(k, name);
        f = f != NULL && f->check == CATALOG_SIGNED ? f : NULL;
    }
    return f;
}

/* At once, so that the answer waits until this is stored. */
static void end_links(struct core *c, const struct listing *l)
{
    webcover_unpublished(c, l);
    weblinks_settle(c);
}

/* False when the tracker would refuse it, or it cannot be noted. */
static bool withdraw_here(struct core *c, const struct group *g,
                          const struct listing *l)
{
    const struct roster_member *me = group_me(g);
    const bool is_mine = strcmp(l->by, me->card.id) == 0;
    struct index_row *row;
    uint8_t hash[INDEX_HASH];

    if ((!is_mine && me->role < ROSTER_ADMIN) ||
        hex_decode(l->hash, hash, sizeof hash) < 0 ||
        !filelist_withdraw_later(c->files, group_name(g), l)) {
        return false;
    }
    tasks_end(c, (struct task_scope){.need = TASK_ITEM, .item = l});
    end_links(c, l);
    c->on_item(c, hash);
    row = index_listed(c->index, l);
    if (row != NULL && row->is_original && is_mine &&
        !mirrors_unpublished(c->mirrors, hash, false)) {
        provenance_note_original(profile_db(c->profile), row);
        local_copies_forget(c, row, 0);
    }
    return true;
}

/* An original that was shared without the tracker may be in no list yet. */
static bool find_newest(const struct task *r, const struct catalog *k,
                        struct listing *out)
{
    struct err e = {0};
    const struct catalog_file *f =
        k != NULL ? find(k, r->command->name, &e) : NULL;
    const struct index_row *own =
        transfer_row_named(r->core, r->command->group, r->command->name);

    if (own != NULL && own->is_original &&
        (f != NULL ? strcmp(f->by, own->by) == 0 && f->serial < own->serial
                   : k == NULL || e.code == P2P_ENOENT)) {
        return transfer_row_listing(r->core, own, out);
    }
    if (f != NULL) {
        *out = catalog_listing(f);
    }
    return f != NULL;
}

static void on_stored(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    struct withdrawal *d = arg;
    struct task *r = &d->task;
    const struct group *g = group_find(r->core, r->command->group);
    struct listing l;
    struct err e;

    if (!task_resume(r, code == P2P_ECANCELED ? code : 0, text)) {
        return;
    }
    if (g != NULL && find_newest(r, k, &l) && withdraw_here(r->core, g, &l)) {
        err_set(&e, d->cause.code,
                _("%s is withdrawn for the members you can reach. The others "
                  "see it until the tracker is told, which p2ptui keeps "
                  "trying: %s"),
                l.name, d->cause.text);
        task_end(r, e.code, e.text);
    } else {
        task_end(r, d->cause.code, d->cause.text);
    }
}

static void on_done(void *arg, int code, const char *text)
{
    struct withdrawal *d = arg;
    struct task *r = &d->task;

    if (code == 0) {
        end_links(r->core, &d->listing);
    }
    if (route_must_defer(r->core, r->command->group, code)) {
        if (code == P2P_ENOTRACKER) {
            text = route_absence(r->core, r->command->group);
        }
        err_set(&d->cause, code, "%s", text != NULL ? text : _(err_text(code)));
        filelist_ask_stored(r->core->files, r->command->group, r->command->name,
                            on_stored, d);
    } else {
        task_end(r, code, text);
    }
}

static void on_listed(void *arg, int code, const char *text,
                      const struct catalog *k)
{
    static const struct publication_ops ops = {.on_done = on_done};
    struct withdrawal *d = arg;
    struct task *r = &d->task;
    const struct catalog_file *f;
    struct err e = {0};

    if (!task_resume(r, 0, NULL)) {
        return;
    }
    if (code != 0) {
        on_done(r, code, text);
        return;
    }
    f = find(k, r->command->name, &e);
    task_commit(
        r, _("the tracker has not answered; the change may still be made"));
    if (f != NULL) {
        d->listing = catalog_listing(f);
    }
    if (f == NULL ||
        publication_start(r->core, PUBLICATION_WITHDRAW, r->command->group,
                          &d->listing, &ops, r, &e) == NULL) {
        task_end(r, e.code, e.text);
    }
}

void unpublish_run(struct core *c, const struct command *command)
{
    if (command->group == NULL || command->name == NULL) {
        core_reply(c, command->request, P2P_EUSAGE,
                   _("unpublish needs a group and a file"));
    } else if (!core_refuse_without_tracker(c, command->request)) {
        filelist_ask(c->files, command->group, command->name, on_listed,
                     task_new(c, command, &withdrawal_task));
    }
}
