/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/status/status_set_aside.h"

#include <stdlib.h>

#include "engine/core/diary/updatenews.h"
#include "engine/core/state/core.h"
#include "engine/group/history/group.h"
#include "engine/local/disk/disk.h"
#include "engine/local/profile/profile.h"
#include "engine/local/update/set_aside.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

struct collection {
    struct core *core;
    const struct rows *previous;
    struct rows *list;
    bool has_notes;
};

static void add_note(void *collection, const struct set_aside_file *f)
{
    struct collection *all = collection;
    struct status_entry note = {.kind = STATUS_CHANGED,
                                .key = f->path,
                                .group = f->group,
                                .name = f->name,
                                .cause = UPDATENEWS_CONFLICT,
                                .count = 1};
    char *id = status_id(&note), *name = spelling_shown(f->name);
    const struct row_status *old = status_find(all->previous, id);

    if (old != NULL && old->is_dismissed) {
        set_aside_drop(profile_db(all->core->profile), f->path);
    } else if (group_find(all->core, f->group) != NULL) {
        note.message =
            mem_printf(_("An update of %s has replaced a file of yours. Your "
                         "version is kept as %s"),
                       name, f->path);
        status_add(all->list, note);
        all->has_notes = true;
    }
    free(name);
    free(id);
}

bool status_set_aside_add(struct core *c, const struct rows *previous,
                          struct rows *list)
{
    struct collection all = {c, previous, list, false};

    set_aside_each(profile_db(c->profile), add_note, &all);
    return all.has_notes;
}

/* Other notes about a conflict count no files. */
bool status_set_aside_is_note(const struct row_status *entry)
{
    return text_equal(entry->cause, UPDATENEWS_CONFLICT) && entry->count > 0;
}

struct file_check {
    struct core *core; /* not for the worker */
    struct profiledb *db;
    void (*done)(struct core *c);
};

static void drop_missing(void *check)
{
    const struct file_check *k = check;

    set_aside_drop_missing(k->db);
}

static void on_checked(void *check)
{
    struct file_check *k = check;

    k->done(k->core);
    free(k);
}

void status_set_aside_check(struct core *c, void (*done)(struct core *c))
{
    const struct file_check k = {c, profile_db(c->profile), done};

    disk_submit(c->port, &(struct disk_job){.work = drop_missing,
                                            .done = on_checked,
                                            .drop = free,
                                            .arg = mem_dup(&k, sizeof k),
                                            .class = DISK_NORMAL});
}
