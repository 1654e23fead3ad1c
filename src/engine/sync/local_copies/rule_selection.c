/* SPDX-License-Identifier: MIT */
/* Key in the table "follows":
 *
 *   "once GROUP_KEY BY PATH"   the words that --once last gave the folder PATH,
 *                              which is the rule's directory and the item's
 *                              name; then a NUL, and the words before those
 */
#include "config.h"

#include "engine/sync/local_copies/rule_selection.h"

#include <stdlib.h>
#include <string.h>

#include "engine/core/state/core.h"
#include "engine/group/catalog/catalog.h"
#include "engine/local/disk/mounts.h"
#include "engine/local/index/dbrow.h"
#include "engine/local/index/index.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/selection/selection_internal.h"
#include "engine/local/store/item.h"
#include "engine/local/store/itemrecord.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/local_copies/plan_rule.h"
#include "engine/sync/local_copies/request_goal.h"
#include "engine/sync/local_copies/rule_list.h"
#include "engine/sync/local_copies/rule_request.h"
#include "engine/sync/local_copies/rule_target.h"
#include "engine/sync/local_copies/rule_terms.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/mem.h"
#include "wire/manifest.h"

static char *mark_key(const struct rule_terms *terms, const char *by,
                      const char *name)
{
    return mem_printf("once %s %s %s/%s", terms->key, by, terms->directory,
                      name);
}

/* The words of `s` as one text, for comparison; free(). */
static char *spell_words(const struct file_selection *s)
{
    char *only = selection_words(s, SELECT_ONLY);
    char *exclude = selection_words(s, SELECT_EXCLUDE);
    char *text = mem_printf("%s\n\n%s", only != NULL ? only : "",
                            exclude != NULL ? exclude : "");

    free(exclude);
    free(only);
    return text;
}

/* The mark is stored before the copy gets `next`. It names `present` too, since
 * a kill between the two leaves the copy with those words. */
static void store_mark(const struct rule_request *q,
                       const struct file_selection *present,
                       const struct file_selection *next)
{
    char *key = mark_key(q->terms, q->by, q->name);
    char *first = spell_words(next), *second = spell_words(present);
    char *value = mem_printf("%s%c%s", first, '\0', second);

    profiledb_put(profile_db(q->terms->core->profile), PROFILEDB_FOLLOWS, key,
                  strlen(key), value, strlen(first) + 1 + strlen(second));
    free(value);
    free(second);
    free(first);
    free(key);
}

/* Whether the copy still has the words that --once gave it. */
static bool has_mark(const struct rule_terms *terms,
                     const struct index_row *copy,
                     const struct file_selection *s)
{
    char *key = mark_key(terms, copy->by, copy->name), *text = spell_words(s);
    uint8_t *stored = NULL;
    size_t size = 0;
    bool has = false;

    (void)profiledb_get(profile_db(terms->core->profile), PROFILEDB_FOLLOWS,
                        key, strlen(key), &stored, &size);
    for (size_t at = 0; at < size; at += strlen((char *)stored + at) + 1) {
        has |= strcmp((char *)stored + at, text) == 0;
    }
    free(stored);
    free(text);
    free(key);
    return has;
}

static bool is_at_or_in(const struct index_row *row, const char *directory)
{
    char *path = mem_join(row->directory, row->file_name);
    const bool is = mounts_is_below(path, directory);

    free(path);
    return is;
}

/* Whether a copy is left to which the mark with this key can apply. Without
 * --into, that may be a main copy in any directory. */
static bool has_marked_copy(struct index *x, const char *key)
{
    const char *path = strstr(key, " /"), *name = strrchr(key, '/');
    const struct index_row *row = NULL;
    char *directory;

    if (path == NULL) {
        return false;
    }
    directory = mem_strndup(path + 1, (size_t)(name - path - 1));
    do {
        row = index_named_copy(x, name + 1, row);
    } while (row != NULL && row->role != INDEX_MAIN &&
             !is_at_or_in(row, directory));
    free(directory);
    return row != NULL;
}

static void delete_if_unused(void *core, const struct profiledb_row *mark)
{
    struct core *c = core;
    char *key = mem_strndup((const char *)mark->key, mark->key_size);

    if (!has_marked_copy(c->index, key)) {
        profiledb_delete(profile_db(c->profile), PROFILEDB_FOLLOWS, mark->key,
                         mark->key_size);
    }
    free(key);
}

void local_copies_delete_marks(struct core *c)
{
    (void)profiledb_each(profile_db(c->profile), PROFILEDB_FOLLOWS, "once ",
                         strlen("once "), delete_if_unused, c);
}

bool local_copies_may_widen(const struct rule_terms *terms,
                            const struct index_row *copy)
{
    const bool has_rule =
        copy->role == INDEX_MAIN &&
        rule_list_find_stored(terms->core->local_copies, terms, copy->by,
                              copy->name) != NULL;
    struct file_selection *s = transfer_choice_filter(copy->transfer);
    const bool may = transfer_choice_is_look(copy->transfer) ||
                     (!has_rule && has_mark(terms, copy, s));

    selection_clear(&s);
    return may;
}

/* Returns an exception for each file that `words` select and the exclusions of
 * `own` leave out. An --only word would exclude the rest of such a copy, and
 * ending an exclusion would fetch files that nobody asked for. */
static struct file_selection *
make_exceptions(const struct file_selection *own,
                const struct file_selection *words, const struct manifest *m)
{
    struct file_selection *plain = selection_copy(own), *changes = NULL;
    struct bitfield *files = selection_files(words, m), *selected;
    struct buf lines;

    selection_drop(&plain, SELECT_EXCEPTION, NULL);
    selection_drop(&plain, SELECT_STRAY, NULL);
    selected = selection_files(plain, m);
    bitfield_subtract(files, selected);
    if (selection_has(own, SELECT_LOST, NULL)) {
        selection_add(&changes, SELECT_EXCEPTION, "");
    }
    buf_init(&lines, PACK_MAX);
    for (uint32_t n = 0; n < m->file_count; n++) {
        if (bitfield_test(files, n)) {
            (void)buf_printf(&lines, "\n%s", m->files[n].path);
        }
    }
    if (buf_length(&lines) > 0 && buf_append(&lines, "", 1) == 0) {
        selection_add(&changes, SELECT_EXCEPTION, (char *)buf_head(&lines) + 1);
    }
    buf_close(&lines);
    bitfield_free(selected);
    bitfield_free(files);
    selection_clear(&plain);
    return changes;
}

/* As with `get`, --only adds to the copy's words. Words that no longer match
 * are replaced, or the command could never succeed again. So are those of an
 * empty copy, which looks like a new place to the user. */
static struct file_selection *widen(const struct rule_request *q,
                                    const struct index_row *copy)
{
    const struct file_selection *words = q->terms->words;
    struct file_selection *own = transfer_choice_filter(copy->transfer);
    struct file_selection *changes = NULL, *result;

    if (selection_has(own, SELECT_GET, NULL)) {
        char *only = selection_words(words, SELECT_ONLY);
        char *exclude = selection_words(words, SELECT_EXCLUDE);

        selection_add(&changes, SELECT_EXCLUDE, "");
        selection_add(&changes, SELECT_GET,
                      only != NULL ? only : SELECT_EVERYTHING);
        selection_add(&changes, SELECT_EXCLUDE, exclude);
        free(exclude);
        free(only);
    } else if (selection_has(words, SELECT_ONLY, NULL) &&
               !selection_has(own, SELECT_ONLY, NULL)) {
        changes =
            make_exceptions(own, words, transfer_manifest(copy->transfer));
    } else {
        selection_add(&changes, SELECT_EXCLUDE, "");
        if (selection_has(own, SELECT_LOST, NULL)) {
            selection_add(&changes, SELECT_EXCEPTION, "");
        }
        if (!selection_has(words, SELECT_ONLY, NULL) ||
            selection_has(own, SELECT_LOST, NULL) ||
            selection_is_void(own, transfer_manifest(copy->transfer))) {
            selection_add(&changes, SELECT_ONLY, "");
        }
        selection_append(&changes, words);
        result = selection_merge(own, changes);
        store_mark(q, own, result);
        selection_clear(&result);
    }
    selection_clear(&own);
    return changes;
}

/* A new main copy that a stored rule will update gets that rule's selection. */
static struct file_selection *choose_for_command(const struct rule_request *q,
                                                 const struct index_row *copy)
{
    const struct rule_terms *stored =
        q->is_secondary ? NULL : rule_target_stored_rule(q);
    const struct rule_terms *terms = stored != NULL ? stored : q->terms;

    if (copy != NULL && copy->is_directory) {
        return q->needs_selection && copy->transfer != NULL ? widen(q, copy)
                                                            : NULL;
    }
    if (stored == NULL && terms->words != NULL) {
        store_mark(q, terms->words, terms->words);
    }
    return terms->words != NULL ? rule_terms_selection(terms) : NULL;
}

/* A copy that takes over gets the selection of the old one, unless the rule has
 * its own. */
static struct file_selection *read_moved_selection(const struct rule_request *q)
{
    struct core *c = q->terms->core;
    const struct index_row *old = index_find(c->index, &q->move.from);
    struct item_record *record = NULL;
    struct file_selection *words;

    if (old != NULL && old->transfer != NULL) {
        return transfer_choice_filter(old->transfer);
    }
    (void)item_load(profile_db(c->profile), q->move.from, &record, NULL);
    words = record != NULL ? selection_copy(record->filter) : NULL;
    item_record_free(record);
    return words;
}

struct file_selection *rule_selection_changes(const struct rule_request *q,
                                              const struct catalog_file *f,
                                              const struct index_row *copy)
{
    const struct rule_terms *terms = q->terms;
    struct file_selection *changes;

    if (copy != NULL && copy->is_original) {
        return NULL;
    }
    if (copy == NULL && q->move.directory != NULL &&
        (terms->traits->widens_selection || terms->words == NULL)) {
        return read_moved_selection(q);
    }
    if (terms->traits->widens_selection && f->is_directory) {
        return choose_for_command(q, copy);
    }
    if (terms->words == NULL && !q->needs_selection) {
        return NULL;
    }
    changes = rule_terms_selection(terms);
    if (q->needs_selection) {
        selection_add(&changes, SELECT_END_EXCEPTION, terms->typed_exclude);
    }
    return changes;
}

/* ---- What a command lacks ----------------------------------------------- */

/* The number of files that the rule selects, and the copy does not. If `only`
 * is not NULL, they must also match its words. */
static uint32_t count_unselected(const struct rule_terms *terms,
                                 const struct transfer *t, const char *only)
{
    struct file_selection *typed = NULL;
    struct file_selection *own = transfer_choice_filter(t);
    uint32_t count;

    selection_drop(&own, SELECT_NO_HIDDEN, NULL); /* it has its own obstacle */
    selection_add(&typed, SELECT_ONLY, only);
    count = request_goal_count_missing(t, terms->words, typed, own);
    selection_clear(&own);
    selection_clear(&typed);
    return count;
}

/* Whether the copy has words that have lost their files, and the command gives
 * none of them. While it gives one, it must fail and keep those files. */
static bool drops_lost_words(const struct rule_terms *terms,
                             const struct transfer *t)
{
    struct file_selection *own = transfer_choice_filter(t);
    char *lost = selection_words(own, SELECT_LOST), *rest = lost;
    bool drops = lost != NULL;

    for (const char *word; (word = strsep(&rest, "\n")) != NULL;) {
        drops &= !selection_has(terms->words, SELECT_ONLY, word);
    }
    free(lost);
    selection_clear(&own);
    return drops;
}

struct selection_facts rule_selection_compare(const struct rule_request *q,
                                              const struct index_row *copy)
{
    const struct rule_terms *terms = q->terms;
    const struct transfer *t = copy->transfer;
    struct selection_facts facts = {.lacks_files = true};
    char *broken;

    if (count_unselected(terms, t, NULL) == 0 && !drops_lost_words(terms, t)) {
        return (struct selection_facts){0};
    }
    broken = request_goal_error(t, q->goal, terms->words);
    facts.may_widen = q->may_widen && local_copies_may_widen(terms, copy);
    facts.was_narrowed = broken != NULL;
    facts.lacks_typed_files = terms->asks_for_files &&
                              count_unselected(terms, t, terms->typed_only) > 0;
    free(broken);
    return facts;
}

char *rule_selection_describe_lack(const struct rule_request *q,
                                   const struct index_row *copy)
{
    const uint32_t count =
        count_unselected(q->terms, copy->transfer, q->terms->typed_only);

    return mem_printf(
        ngettext("the selection of %s/%s leaves out %u file that you ask for; "
                 "change it with 'get', or give another --into",
                 "the selection of %s/%s leaves out %u files that you ask for; "
                 "change it with 'get', or give another --into",
                 count),
        copy->directory, copy->file_name, (unsigned)count);
}
