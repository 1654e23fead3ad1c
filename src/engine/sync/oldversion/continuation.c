/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/oldversion/continuation.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/group/history/group.h"
#include "engine/local/index/index.h"
#include "engine/local/index/metarow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/store/item_base.h"
#include "engine/sync/lookup/inquiry.h"
#include "engine/sync/transfer/filelist.h"
#include "engine/sync/transfer/transfer_row.h"
#include "msgq/rows.h"
#include "msgq/status.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "wire/manifest.h"

/* Key of a claim in the table meta. The value is a version's hash, followed by
 * the "p2p continues" field of its manifest. */
#define CLAIM_KEY "continues %s/%s/%s" /* group id, by, name */
enum { HASH_DIGITS = CARD_HASH_SIZE - 1 };

/* A caller of continuation_await(). */
struct claim_waiter {
    unsigned fetches; /* that have not ended */
    void (*then)(void *arg);
    void *arg;
};

struct claim_fetch {
    struct core *core;
    struct listing listing;
    struct claim_waiter *waiter; /* or NULL */
};

bool continuation_is_gone(struct core *c, const char *group, const char *by)
{
    const struct group *g = group_find(c, group);

    return g != NULL && roster_find(group_roster(g), by) == NULL &&
           by[0] != '\0' && strcmp(by, LISTING_NOBODY) != 0;
}

/* The stored claim for the item of `l`, or NULL; free(). */
static char *load_claim(struct core *c, const struct listing *l)
{
    return metarow_get(profile_db(c->profile),
                       mem_printf(CLAIM_KEY, l->group, l->by, l->name));
}

static const char *authors_in(const char *claim)
{
    return claim != NULL ? claim + strnlen(claim, HASH_DIGITS) : "";
}

void continuation_save_claim(struct core *c, const char *group,
                             const struct listing *l, const char *authors)
{
    char *value = mem_printf("%s%s", l->hash, authors);
    char *before = load_claim(c, l);

    metarow_set(profile_db(c->profile),
                mem_printf(CLAIM_KEY, l->group, l->by, l->name), value);
    if (strcmp(authors_in(before), authors) != 0) {
        const struct index_row *row = NULL;

        while ((row = index_named(c->index, l->name, row)) != NULL) {
            index_changed(c->index, row);
        }
        core_touch_file(c, group, NULL);
        if (c->on_files != NULL) {
            c->on_files(c);
        }
    }
    free(before);
    free(value);
}

static void on_manifest(void *fetch, int code, const char *text,
                        struct manifest *m)
{
    struct claim_fetch *f = fetch;
    const struct group *g = code == 0 && !f->core->is_stopping
                                ? group_find_id(f->core, f->listing.group)
                                : NULL;

    (void)text;
    if (g != NULL) {
        continuation_save_claim(f->core, group_name(g), &f->listing,
                                m->continues != NULL ? m->continues : "");
    }
    if (f->waiter != NULL && --f->waiter->fetches == 0) {
        if (f->core->session != NULL) { /* else the caller is freed already */
            f->waiter->then(f->waiter->arg);
        }
        free(f->waiter);
    }
    manifest_free(m);
    free(f);
}

/* Only a listing signed by its own author can make a claim. */
static bool may_claim(const struct catalog_file *f)
{
    return f->publisher != NULL && !f->is_relisted && !catalog_file_is_older(f);
}

static bool is_claim_of(const char *claim, const struct catalog_file *f)
{
    return claim != NULL && strncmp(claim, f->hash, HASH_DIGITS) == 0;
}

/* Whether `f` claims to continue an item by the author `by`. Fetches the
 * manifest if the stored claim is missing or is for another version. */
static bool claims(struct core *c, const struct catalog_file *f, const char *by)
{
    const struct claim_fetch fetch = {c, catalog_listing(f), NULL};
    char *claim;
    bool result = false;

    if (!may_claim(f)) {
        return false;
    }
    claim = load_claim(c, &fetch.listing);
    if (!is_claim_of(claim, f) && !c->is_stopping &&
        !inquiry_is_running(c, f->hash)) {
        inquiry_start(c, &fetch.listing, on_manifest,
                      mem_dup(&fetch, sizeof fetch));
    }
    for (const char *id = authors_in(claim); *id != '\0' && !result;
         id += strnlen(id, MANIFEST_AUTHOR)) {
        result = strncmp(id, by, MANIFEST_AUTHOR) == 0;
    }
    free(claim);
    return result;
}

static bool is_mine(const struct core *c, const struct catalog_file *f)
{
    return text_equal(f->by, profile_user_id(c->profile));
}

/* Return the user's own continuation, or else the latest, or NULL. `*count`
 * gets the number of continuations. */
static const struct catalog_file *find_best(struct core *c, const char *group,
                                            const char *by, const char *name,
                                            unsigned *count)
{
    const struct catalog *k = continuation_is_gone(c, group, by)
                                  ? filelist_loaded(c->files, group)
                                  : NULL;
    const struct catalog_file *f = k != NULL ? catalog_named(k, name) : NULL;
    const struct catalog_file *best = NULL;

    for (*count = 0; f != NULL; f = catalog_next_named(f)) {
        if (claims(c, f, by) &&
            ((*count)++ == 0 || is_mine(c, f) ||
             (!is_mine(c, best) && f->serial > best->serial))) {
            best = f;
        }
    }
    return best;
}

const struct catalog_file *continuation_find(struct core *c, const char *group,
                                             const char *by, const char *name)
{
    unsigned count;
    const struct catalog_file *f = find_best(c, group, by, name, &count);

    return count == 1 ? f : NULL;
}

const struct index_row *continuation_held(struct core *c, const char *group,
                                          const struct catalog_file *f)
{
    const struct index_row *row = NULL;

    while (!f->is_orphan && !is_mine(c, f) &&
           (row = index_named(c->index, f->name, row)) != NULL) {
        if (row->pending == NULL && !row->is_original &&
            strcmp(row->by, f->by) != 0 && strcmp(row->group, group) == 0 &&
            continuation_find(c, group, row->by, row->name) == f) {
            break;
        }
    }
    return row;
}

bool continuation_hides(struct core *c, const char *group,
                        const struct catalog_file *f)
{
    return f->is_orphan && continuation_find(c, group, f->by, f->name) != NULL;
}

/* Whether the user may have a copy of `f`, in any version. */
static bool is_held(struct core *c, const char *group,
                    const struct catalog_file *f)
{
    struct index_row *row;

    if (transfer_row_choose(c, group, f->name, &row, &(struct err){0}) == 0) {
        return strcmp(row->by, f->by) == 0;
    }
    return row != NULL;
}

bool continuation_yields_name(struct core *c, const char *group,
                              const struct catalog_file *f)
{
    return !is_held(c, group, f) && continuation_hides(c, group, f);
}

/* The first listed item that `name` means, however it is spelled; or NULL. */
static const struct catalog_file *first_called(const struct catalog *k,
                                               const char *name)
{
    const struct catalog_file *f = catalog_named(k, name);
    struct spelling_search s;

    if (f != NULL) {
        return f;
    }
    spelling_search_init(&s, name);
    catalog_search(k, name, &s);
    f = s.best != NULL ? catalog_named(k, s.best) : NULL;
    spelling_search_close(&s);
    return f;
}

/* Whether `f`, or a namesake after it, is an orphan without a local copy. */
static bool has_unheld_orphan(struct core *c, const char *group,
                              const struct catalog_file *f)
{
    for (; f != NULL; f = catalog_next_named(f)) {
        if (f->is_orphan && f->publisher != NULL && !is_held(c, group, f)) {
            return true;
        }
    }
    return false;
}

bool continuation_await(struct core *c, const char *group, const char *name,
                        void (*then)(void *arg), void *arg)
{
    const struct catalog *k = filelist_loaded(c->files, group);
    const struct catalog_file *f = k != NULL ? first_called(k, name) : NULL;
    struct claim_waiter *w;

    if (c->is_stopping || c->session == NULL ||
        !has_unheld_orphan(c, group, f)) {
        return false;
    }
    w = mem_dup(&(struct claim_waiter){0, then, arg}, sizeof *w);
    for (; f != NULL; f = catalog_next_named(f)) {
        const struct claim_fetch fetch = {c, catalog_listing(f), w};
        char *claim = load_claim(c, &fetch.listing);

        if (may_claim(f) && !is_claim_of(claim, f)) {
            w->fetches++;
            inquiry_start(c, &fetch.listing, on_manifest,
                          mem_dup(&fetch, sizeof fetch));
        }
        free(claim);
    }
    if (w->fetches == 0) {
        free(w);
        return false;
    }
    return true;
}

void continuation_fill_row(struct core *c, const struct catalog_file *f,
                           struct row_file *row)
{
    const struct catalog_file *other =
        catalog_named(filelist_loaded(c->files, row->group), f->name);

    row->continues_copy = continuation_held(c, row->group, f) != NULL;
    row->hides_namesakes = strcmp(row->name, row->item_name) != 0;
    for (; other != NULL && row->hides_namesakes;
         other = catalog_next_named(other)) {
        row->hides_namesakes = other == f || other->publisher == NULL ||
                               continuation_hides(c, row->group, other);
    }
}

static char *follow_command(const char *group, const struct catalog_file *f)
{
    char *label = mem_join(f->publisher, f->name);
    char *operand = status_operand(label, f->hash);
    char *command =
        status_command("follow", group, operand, "--continue", NULL);

    free(operand);
    free(label);
    return command;
}

static char *share_command(const struct index_row *row)
{
    char *path = mem_join(row->directory, row->file_name);
    char *as =
        row->has_own_name ? mem_strdup("") : mem_printf("--as=%s", row->name);
    char *command =
        status_command("share", path, row->group, "--watch", as, NULL);

    free(as);
    free(path);
    return command;
}

char *continuation_advice(struct core *c, const char *group, const char *by,
                          const char *name)
{
    const struct catalog_file *f =
        find_best(c, group, by, name, &(unsigned){0});
    const struct index_row *row;
    char *command, *text;

    if (!continuation_is_gone(c, group, by) || (f != NULL && is_mine(c, f))) {
        return NULL;
    }
    row = index_version(c->index, group_roster(group_find(c, group))->group, by,
                        name, NULL);
    command = f != NULL                         ? follow_command(group, f)
              : row != NULL && !row->is_partial ? share_command(row)
                                                : NULL;
    command = command != NULL ? status_inline(command) : NULL;
    text =
        f != NULL ? mem_printf(_("its author has left, and %s continues it; to "
                                 "go on in your folder: %s"),
                               f->publisher, command)
        : command != NULL
            ? mem_printf(
                  _("its author has left; to continue your copy as yours: %s"),
                  command)
            : mem_strdup(_("its author has left, so no new versions come"));
    free(command);
    return text;
}

/* Whether the orphan is missing from the group's list although this copy is
 * still wanted. Nobody lists an older version for an author who has left. */
static bool is_unlisted(struct core *c, const struct index_row *row)
{
    const struct catalog *k = filelist_loaded(c->files, row->group);
    const struct catalog_file *f =
        k != NULL ? catalog_named(k, row->name) : NULL;

    while (f != NULL && (f->publisher == NULL || strcmp(f->by, row->by) != 0)) {
        f = catalog_next_named(f);
    }
    return k != NULL && f == NULL && !row->is_partial &&
           (row->state == INDEX_INCOMPLETE
                ? row->wish != INDEX_NOT_WANTED &&
                      item_base_load(profile_db(c->profile), row->copy, NULL) ==
                          0
                : row->wish == INDEX_NEWEST);
}

void continuation_add_status(struct core *c, const struct index_row *row,
                             bool is_followed, struct rows *list)
{
    unsigned count;
    const struct catalog_file *f =
        find_best(c, row->group, row->by, row->name, &count);
    char *name = spelling_shown(row->name), *key = mem_join(row->by, row->name);
    struct status_entry e = {
        .key = key, .group = row->group, .name = row->name, .is_problem = true};

    if (f != NULL && !is_mine(c, f)) {
        e.kind = STATUS_CONTINUED;
        /* With several continuations, release 0.4 had an entry only for an
         * unlisted item, so only that case is a problem. */
        e.is_problem = is_followed && (count == 1 || is_unlisted(c, row));
        e.message =
            mem_printf(_("The author of %s has left, and %s continues it. Your "
                         "copy gets no updates until you agree."),
                       name, f->publisher);
        e.command = follow_command(row->group, f);
        status_add(list, e);
    } else if (f == NULL && is_unlisted(c, row)) {
        e.kind = STATUS_UNLISTED;
        e.message = mem_printf(
            _("The author of %s has left, and the group no longer lists it. "
              "You can continue your copy as your own item."),
            name);
        e.command = share_command(row);
        status_add(list, e);
    } else if (f == NULL && is_followed) {
        e.kind = STATUS_BEHIND;
        e.key = row->by; /* one note for all of that author's items */
        e.cause = "author_left";
        e.is_problem = false;
        e.message = mem_printf(_("Auto-download does not update %s: %s"), name,
                               _("its author has left the group"));
        status_add(list, e);
    }
    free(key);
    free(name);
}
