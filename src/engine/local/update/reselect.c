/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/reselect.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/update/diff.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* ---- Words -------------------------------------------------------------- */

/* Returns NULL if both are the same version. */
static struct diff *compare(const struct manifest *old,
                            const struct manifest *m)
{
    return memcmp(old->hash, m->hash, MANIFEST_HASH) != 0 ? diff_new(old, m)
                                                          : NULL;
}

static struct file_selection *update_words(struct reselect_copy copy,
                                           const struct diff *d,
                                           const struct file_selection *changes,
                                           const struct manifest *m)
{
    const size_t count = copy.manifest->file_count;
    uint32_t *successors =
        d != NULL ? mem_calloc(count + 1, sizeof *successors) : NULL;
    const struct selection_past past = {copy.words, copy.manifest, copy.chosen,
                                        successors};
    struct file_selection *words;

    for (size_t i = 0; d != NULL && i < count; i++) {
        successors[i] = d->old_files[i].content;
    }
    words = selection_update(&past, changes, m);
    free(successors);
    return words;
}

struct file_selection *reselect_words(struct reselect_copy copy,
                                      const struct file_selection *changes,
                                      const struct manifest *m)
{
    struct file_selection *words = selection_merge(copy.words, changes);

    if (words != NULL) {
        struct diff *d = compare(copy.manifest, m);

        selection_clear(&words);
        words = update_words(copy, d, changes, m);
        diff_free(d);
    }
    return words;
}

/* Returns the words to which the changes apply; selection_clear(). */
static struct file_selection *inherit_words(const struct reselect_task *t)
{
    struct file_selection *words =
        t->old != NULL ? selection_copy(t->old->filter) : NULL;

    if (t->old == NULL || t->origin == RESELECT_FILES) {
        selection_drop(&words, SELECT_GET, NULL);
        if (selection_has(t->changes, SELECT_GET, NULL)) {
            selection_add(&words, SELECT_GET, SELECT_NOTHING);
        }
    }
    return words;
}

/* ---- Files -------------------------------------------------------------- */

/* How the files of a new record relate to those of the old one. */
struct ancestry {
    const struct item_record *old;
    const struct diff *diff; /* NULL if the version is the same */
};

static uint32_t old_at_path(struct ancestry a, uint32_t file)
{
    return a.diff != NULL ? a.diff->new_files[file].at_path : file;
}

/* Unselects the files that the old copy went without although its words
 * selected them, because the user had deleted them. A rule's --only replaces
 * such a choice. */
static void drop_declined(struct bitfield *chosen, struct ancestry a)
{
    struct bitfield *declined;

    if (a.old->chosen == NULL ||
        selection_has(a.old->filter, SELECT_ONLY, NULL)) {
        return;
    }
    declined = selection_files(a.old->filter, a.old->manifest);
    bitfield_subtract(declined, a.old->chosen);
    for (uint32_t i = 0; i < bitfield_size(chosen); i++) {
        uint32_t before = old_at_path(a, i);

        if (before == DIFF_NONE) {
            before = a.diff->new_files[i].content;
        }
        if (before != DIFF_NONE && bitfield_test(declined, before)) {
            bitfield_clear(chosen, i);
        }
    }
    bitfield_free(declined);
}

/* Returns the files that a command asks for, and those that the copy has at the
 * same path: a link may have fetched them without a word. Former strays are not
 * among them. */
static struct bitfield *find_present(const struct manifest *m,
                                     const struct reselect_task *t,
                                     struct ancestry a)
{
    struct bitfield *present = bitfield_new((uint32_t)m->file_count);
    struct map *strays = map_new();

    if (a.old != NULL) {
        selection_list_strays(a.old->filter, SELECT_STRAY, strays);
    }
    for (uint32_t i = 0; i < m->file_count; i++) {
        const uint32_t before = a.old != NULL ? old_at_path(a, i) : DIFF_NONE;
        const bool is_asked = t->asked != NULL && bitfield_test(t->asked, i);
        const bool was_chosen = t->origin != RESELECT_FILES &&
                                before != DIFF_NONE &&
                                choice_has(a.old->chosen, before);

        if ((is_asked || was_chosen) &&
            map_get_text(strays, m->files[i].path) == NULL) {
            (void)bitfield_set(present, i);
        }
    }
    map_free(strays, NULL);
    return present;
}

static struct bitfield *choose(const struct item_record *r,
                               const struct reselect_task *t, struct ancestry a)
{
    const bool restores_deleted = r->mode == ITEM_FETCH && a.diff != NULL;
    struct bitfield *chosen = selection_files(r->filter, r->manifest);
    struct bitfield *present = find_present(r->manifest, t, a);
    struct bitfield *excluded = selection_excluded(r->filter, r->manifest);

    if (a.old != NULL && t->origin == RESELECT_RECORD && !restores_deleted) {
        drop_declined(chosen, a);
    }
    bitfield_subtract(present, excluded);
    choice_add(chosen, present);
    bitfield_free(excluded);
    bitfield_free(present);
    return chosen;
}

static bool is_plain(const struct reselect_task *t)
{
    return t->changes == NULL && (t->old == NULL || (t->old->filter == NULL &&
                                                     t->old->chosen == NULL));
}

void reselect_record(struct item_record *r, const struct reselect_task *t)
{
    const struct item_record *old = t->old != NULL ? t->old : r;
    struct file_selection *words, *changes;
    struct diff *d;

    selection_clear(&r->filter);
    bitfield_free(r->chosen);
    r->chosen = NULL;
    if (!r->manifest->is_directory || is_plain(t)) {
        return;
    }
    words = inherit_words(t);
    changes = selection_copy(t->changes);
    if (r->is_original) { /* it excludes nothing */
        selection_add(&changes, SELECT_EXCLUDE, "");
        selection_add(&changes, SELECT_ONLY, "");
        selection_add(&changes, SELECT_NO_HIDDEN, "");
    }
    d = compare(old->manifest, r->manifest);
    r->filter =
        update_words((struct reselect_copy){words, old->manifest, old->chosen},
                     d, changes, r->manifest);
    r->chosen = choose(r, t, (struct ancestry){t->old, d});
    if (r->filter == NULL && bitfield_is_full(r->chosen)) {
        bitfield_free(r->chosen);
        r->chosen = NULL;
    }
    diff_free(d);
    selection_clear(&changes);
    selection_clear(&words);
}
