/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/local_copies/request_selection.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/local/index/index.h"
#include "engine/local/index/indexrow.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/selection/selection_internal.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrecord.h"
#include "engine/local/update/reselect.h"
#include "engine/sync/local_copies/request_queue.h"
#include "engine/sync/local_copies/rule_list.h"
#include "engine/sync/lookup/original.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "wire/manifest.h"

static struct file_selection *merge_into(const struct index_row *row,
                                         const struct file_selection *changes,
                                         const struct manifest *m)
{
    const struct transfer *t = row != NULL ? row->transfer : NULL;
    struct file_selection *own, *filter;

    if (t == NULL) {
        return selection_merge(NULL, changes);
    }
    own = transfer_choice_filter(t);
    filter = reselect_words(
        (struct reselect_copy){own, transfer_manifest(t), transfer_chosen(t)},
        changes, m != NULL ? m : transfer_manifest(t));
    selection_clear(&own);
    return filter;
}

/* Returns the lines of `only` that are no lost words of `s`, as GET words. */
static struct file_selection *drop_lost(const char *only,
                                        const struct file_selection *s)
{
    char *lost = selection_words(s, SELECT_LOST), *rest = lost;
    struct file_selection *typed = NULL;

    selection_add(&typed, SELECT_GET, only);
    for (const char *word; (word = strsep(&rest, "\n")) != NULL;) {
        selection_drop(&typed, SELECT_GET, word);
    }
    free(lost);
    return typed;
}

int request_selection_choose(const struct open_request *o,
                             const struct manifest *m,
                             const struct index_row *row, struct bitfield **out,
                             struct err *e)
{
    struct file_selection *own, *typed;
    char *only;
    int rv = 0;

    if (selection_choose(m, o->only, out, &(struct err){0}) == 0) {
        return 0;
    }
    own = merge_into(row, NULL, m);
    typed = drop_lost(o->only, own);
    only = selection_words(typed, SELECT_GET);
    if (typed == NULL) {
        *out = bitfield_new((uint32_t)m->file_count);
    } else {
        rv = selection_choose(
            m, selection_has(typed, SELECT_GET, "") ? "" : only, out, e);
    }
    free(only);
    selection_clear(&typed);
    selection_clear(&own);
    return rv;
}

/* Whether `o` is a plain `get` for a copy that the --only of an ended rule has
 * left without any file. With those words it would succeed and bring none. */
static bool meets_empty_copy(const struct open_request *o,
                             const struct index_row *row)
{
    struct file_selection *own;
    bool is_empty;

    if (!o->traits->has_typed_selection || !o->traits->keeps_selection ||
        o->only != NULL || row == NULL || row->transfer == NULL) {
        return false;
    }
    if (row->role == INDEX_MAIN && rule_list_covers(o->all, row)) {
        return false;
    }
    own = transfer_choice_filter(row->transfer);
    is_empty = selection_has(own, SELECT_ONLY, NULL) &&
               !selection_has(own, SELECT_LOST, NULL) &&
               selection_is_void(own, transfer_manifest(row->transfer));
    selection_clear(&own);
    return is_empty;
}

/* Dotfiles that need no consent are no consent to later ones. */
static bool has_accepted_hidden(const struct index_row *row)
{
    struct file_selection *own;
    bool has;

    if (row == NULL || row->transfer == NULL || row->lacks_consent) {
        return false;
    }
    own = transfer_choice_filter(row->transfer);
    has = !selection_withholds(own) &&
          selection_needs_consent(NULL, transfer_manifest(row->transfer));
    selection_clear(&own);
    return has;
}

bool request_selection_withholds(const struct open_request *o,
                                 const struct index_row *row)
{
    struct core *c = o->all->core;

    if (!o->options.omits_hidden) {
        return false;
    }
    return !has_accepted_hidden(row) &&
           !original_is_mine(
               c, index_main(c->index, &o->attempt->listing, INDEX_ORIGINAL));
}

/* Whether the request's --only asks for no hidden file of a copy that goes
 * without them. */
static bool asks_for_visible_part(const struct open_request *o,
                                  const struct manifest *m,
                                  const struct index_row *row)
{
    struct file_selection *asked = NULL;
    bool is_visible;

    if (o->only == NULL || row == NULL || !row->lacks_hidden) {
        return false;
    }
    selection_add(&asked, SELECT_ONLY, o->only);
    is_visible = !selection_needs_consent(asked, m);
    selection_clear(&asked);
    return is_visible;
}

/* `get` delivers all that it selects, and so asks for consent instead. The
 * request of a guest changes no consent. */
static void settle_hidden(struct file_selection **changes,
                          const struct open_request *o,
                          const struct manifest *m, const struct index_row *row)
{
    if (!o->traits->keeps_selection || !m->is_directory ||
        !selection_needs_consent(NULL, m)) {
        return;
    }
    if (request_selection_withholds(o, row)) {
        selection_add(changes, SELECT_NO_HIDDEN, SELECT_EVERYTHING);
    } else if (!asks_for_visible_part(o, m, row)) {
        selection_add(changes, SELECT_NO_HIDDEN, "");
    }
}

struct file_selection *request_selection_changes(const struct open_request *o,
                                                 const struct manifest *m,
                                                 const struct index_row *row)
{
    struct file_selection *changes =
        o->inherited_filter != NULL
            ? selection_merge(o->inherited_filter, o->filter)
            : selection_copy(o->filter);
    char *merged = selection_words(o->filter, SELECT_MERGED);
    struct file_selection *filter;

    if (selection_has(o->inherited_filter, SELECT_GET, SELECT_EVERYTHING)) {
        selection_add(&changes, SELECT_GET, SELECT_EVERYTHING);
    }
    if (meets_empty_copy(o, row)) {
        selection_add(&changes, SELECT_ONLY, "");
    }
    settle_hidden(&changes, o, m, row);
    selection_drop(&changes, SELECT_MERGED, NULL);
    selection_respell(&changes, m);
    filter = merge_into(row, changes, m);
    selection_admit(&changes, m, filter, merged);
    if (selection_has(filter, SELECT_GET, NULL) ||
        selection_has(o->inherited_filter, SELECT_GET, NULL)) {
        selection_add(&changes, SELECT_GET, merged);
    }
    if (!o->traits->keeps_selection) { /* a guest's request types no word */
        selection_add(&changes, SELECT_GET,
                      o->only != NULL ? SELECT_NOTHING : NULL);
    } else {
        selection_admit(&changes, m, filter, o->only);
        selection_add(&changes, SELECT_GET, o->only);
    }
    selection_clear(&filter);
    free(merged);
    return changes;
}

struct file_selection *request_selection_filter(const struct open_request *o,
                                                const struct manifest *m,
                                                const struct index_row *row)
{
    struct file_selection *changes = request_selection_changes(o, m, row);
    struct file_selection *filter = merge_into(row, changes, m);

    selection_clear(&changes);
    return filter;
}

void request_selection_inherit(struct open_request *o,
                               const struct index_row *row)
{
    selection_clear(&o->inherited_filter);
    o->inherited_filter = merge_into(row, NULL, NULL);
    selection_drop(&o->inherited_filter, SELECT_GET, NULL);
}

void request_selection_refill(struct open_request *o,
                              const struct index_row *row)
{
    struct item_record *stored = NULL;

    selection_clear(&o->inherited_filter);
    if (row->transfer != NULL) {
        o->inherited_filter = transfer_choice_filter(row->transfer);
    } else if (item_load(profile_db(o->all->core->profile), row->key, &stored,
                         NULL) == 0) {
        o->inherited_filter = selection_copy(stored->filter);
        item_record_free(stored);
    } else {
        return;
    }
    if (!selection_has(o->inherited_filter, SELECT_GET, NULL)) {
        selection_add(&o->inherited_filter, SELECT_GET, SELECT_EVERYTHING);
    }
}

void request_selection_warn(struct open_request *o, const struct manifest *m)
{
    if (o->traits->has_typed_selection && !o->is_checked) {
        char *exclude = selection_words(o->filter, SELECT_EXCLUDE);

        o->is_checked = m != NULL;
        word_check_get(o->all->core, o->request, o->group, o->only, exclude, m);
        free(exclude);
    }
}

bool request_selection_check(struct open_request *o, const struct manifest *m)
{
    struct file_selection *typed =
        !o->traits->has_typed_selection || m->is_directory
            ? NULL
            : selection_merge(NULL, o->filter);
    const bool matches = selection_sum_excluded(typed, m).files > 0;

    request_selection_warn(o, m);
    selection_clear(&typed);
    return !matches || err_set(&o->attempt->err, P2P_ENOENT,
                               _("%s is a single file, and matches --exclude"),
                               m->name) == 0;
}
