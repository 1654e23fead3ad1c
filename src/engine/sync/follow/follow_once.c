/* SPDX-License-Identifier: MIT */
/* Key in the table "follows":
 *
 *   "once GROUP_KEY BY PATH"   the words that --once last gave the folder PATH,
 *                              which is the rule's directory and the item's
 *                              name; then a NUL, and the words before those
 */
#include "config.h"

#include "engine/sync/follow/follow_once.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/mounts.h"
#include "engine/local/index/index.h"
#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/place.h"
#include "engine/sync/local_copies/local_copies.h"
#include "engine/sync/path_check/path_survey.h"
#include "engine/sync/placement/rule_place.h"
#include "engine/sync/lookup/word_check.h"
#include "engine/sync/transfer/transfer_choice.h"
#include "engine/sync/transfer/transfer_pool.h"
#include "engine/sync/transfer/transfer_promise.h"
#include "engine/sync/transfer/transfer_view.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/name_fold.h"
#include "util/text.h"
#include "wire/manifest.h"

/* Most times that a copy is forgotten in one run. An unfinished update takes
 * two, since the version before it comes back. */
enum { REFILLS_MAX = 3 };

/* ---- Copies in the directory -------------------------------------------- */

/* Shortening can remove every separator from a served file's name. */
static bool may_be_served(const struct index_row *row)
{
    const bool may_be_shortened = strchr(row->name, '~') != NULL &&
                                  strlen(row->name) > TEXT_COMPONENT_MAX / 2;

    return !row->is_directory &&
           (may_be_shortened || strstr(row->name, NAME_FOLD_SEPARATOR) != NULL);
}

/* A copy that the user has saved under another name is not the rule's. */
static bool is_at_top(const struct follow_rule *r, const struct index_row *row)
{
    if (strcmp(row->directory, r->terms.directory) != 0) {
        return false;
    }
    return row->has_own_name ||
           rule_place_has_given(profile_db(r->all->core->profile),
                                r->terms.directory, row->file_name);
}

/* Whether the first component of `relative` is the name that a rule would give
 * the item of `m`, or one that a rule has given instead. */
static bool has_top_name(const struct follow_rule *r, const struct manifest *m,
                         const char *relative)
{
    char *usual = rule_place_top_name(m);
    char *top = mem_strndup(relative, strcspn(relative, "/"));
    const bool has = strcmp(top, usual) == 0 ||
                     rule_place_has_given(profile_db(r->all->core->profile),
                                          r->terms.directory, top);

    free(top);
    free(usual);
    return has;
}

/* Whether a single file whose name may stand for a served path is in its tree.
 * `get` saves such a file under that name, in any directory. */
static bool is_in_tree(const struct follow_rule *r, const struct index_row *row,
                       const char *relative)
{
    char *name = manifest_served_name(relative, false);
    bool is = strchr(relative, '/') != NULL && strcmp(name, row->name) == 0;
    struct manifest *m = is ? NULL : transfer_read_manifest(r->all->core, row);

    if (m != NULL && m->served_path == NULL) {
        is = is_at_top(r, row);
    } else if (m != NULL) { /* names on the way may be escaped */
        is = rule_place_is_at(m, relative) && has_top_name(r, m, relative);
    }
    manifest_free(m);
    free(name);
    return is;
}

/* Whether `row` lies where the rule would put it, or is the directory itself.
 */
static bool is_in_directory(const struct follow_rule *r,
                            const struct index_row *row)
{
    char *path = mem_join(row->directory, row->file_name);
    const char *rest = path + strnlen(path, strlen(r->terms.directory));
    bool is;

    if (!mounts_is_below(path, r->terms.directory)) {
        is = false;
    } else if (row->pending != NULL || *rest == '\0') {
        is = true;
    } else if (may_be_served(row)) {
        is = is_in_tree(r, row, rest + (*rest == '/'));
    } else {
        is = is_at_top(r, row);
    }
    free(path);
    return is;
}

struct index_row *follow_once_copy(const struct follow_rule *r,
                                   const struct listing *l)
{
    struct index_row *row = NULL, *newest = NULL;
    uint8_t hash[INDEX_HASH] = {0};

    (void)hex_decode(l->hash, hash, sizeof hash);
    while ((row = index_named_copy(r->all->core->index, l->name, row)) !=
           NULL) {
        const bool is_same = memcmp(row->hash, hash, sizeof hash) == 0;

        if (row->pending != NULL || !(is_same || index_is_of(row, l)) ||
            !is_in_directory(r, row)) {
            continue;
        }
        if (is_same) {
            return row;
        }
        if (newest == NULL || row->serial > newest->serial) {
            newest = row;
        }
    }
    return newest;
}

struct index_row *follow_once_row(const struct follow_item *i)
{
    const struct index *x = i->rule->all->core->index;
    struct index_row *row = NULL, *ordered = NULL;

    while ((row = index_with_hash(x, i->hash, row)) != NULL) {
        if (is_in_directory(i->rule, row)) {
            if (row->pending == NULL) {
                return row;
            }
            ordered = row;
        }
    }
    return ordered;
}

/* The stored rule that is responsible for the item, or NULL. */
static const struct follow_rule *stored_rule(const struct follow_rule *once,
                                             const char *by, const char *name)
{
    const struct follow_rule *r, *found = NULL;

    TAILQ_FOREACH(r, &once->all->rules, link)
    {
        if (r->terms.is_once || strcmp(r->terms.key, once->terms.key) != 0) {
            continue;
        }
        if (text_equal(r->terms.name, name) && text_equal(r->terms.by, by)) {
            return r;
        }
        found = r->terms.name == NULL ? r : found;
    }
    return found;
}

static bool has_rule_elsewhere(const struct follow_item *i)
{
    const struct follow_rule *stored = stored_rule(i->rule, i->by, i->name);

    return stored != NULL &&
           strcmp(stored->terms.directory, i->rule->terms.directory) != 0;
}

/* A stored rule updates the main copy where it lies. So a main copy here would
 * be missing from that rule's own directory. */
bool follow_once_is_secondary(const struct follow_item *i,
                              const struct listing *l,
                              const struct index_row *held)
{
    struct index *x = i->rule->all->core->index;
    const struct index_row *other = index_wanted(x, i->hash);

    if (held != NULL) {
        return held->role == INDEX_FURTHER;
    }
    if (has_rule_elsewhere(i) && !i->was_main) {
        return true;
    }
    other = other != NULL ? other : index_main(x, l, INDEX_ANY_KIND);
    return other != NULL &&
           (other->is_original || !other->is_away || other->is_unmounted);
}

/* Only a file that is gone is excused. One that was forgotten, and still lies
 * there, must be current like any other. */
bool follow_once_is_declined(const struct follow_item *i,
                             const struct listing *l)
{
    const struct follow_rule *r = i->rule;
    int64_t ms = 0;
    char *path = follow_rule_declined_at(r->all->core, l, &ms);
    bool is = false;

    if (path != NULL && mounts_is_below(path, r->terms.directory)) {
        const enum path_verdict verdict =
            path_survey_judge_file(r->start, path, ms * 1000000);

        is = path_verdict_is_missing(verdict) && !path_verdict_is_lost(verdict);
    }
    free(path);
    return is;
}

/* ---- A directory that is gone ------------------------------------------- */

static bool is_lost(const struct follow_item *i, const struct index_row *held)
{
    const struct follow_rule *r = i->rule;

    if (!held->is_away || held->is_unmounted || held->is_original ||
        transfer_is_forbidden(held->transfer)) {
        return false;
    }
    if (r->terms.subtree != NULL) {
        return true; /* `get` restores deleted files */
    }
    if (r->terms.is_confined && held->state == INDEX_INCOMPLETE) {
        return true; /* it has not arrived, so it is not excused */
    }
    return path_verdict_is_lost(
        path_survey_judge(r->start, held, r->terms.is_confined));
}

bool follow_once_refill(struct follow_item *i, struct index_row *held)
{
    struct core *c = i->rule->all->core;

    if (held == NULL || transfer_is_going(held->transfer)) {
        return held != NULL && i->refills > 0;
    }
    if (!is_lost(i, held) || i->refills == REFILLS_MAX) {
        return false;
    }
    i->refills++;
    selection_clear(&i->promise);
    if (held->role == INDEX_MAIN) {
        /* A stored rule must not take the gap for a new item of its own. */
        follow_rule_decline(c, held->group_id, held->by, held->name,
                            has_rule_elsewhere(i));
        i->was_main = true;
    }
    local_copies_forget(c, held, 0);
    return true;
}

/* ---- Selections --------------------------------------------------------- */

static char *mark_key(const struct follow_rule *r, const char *by,
                      const char *name)
{
    return mem_printf("once %s %s %s/%s", r->terms.key, by, r->terms.directory,
                      name);
}

/* The words of `s` as one text, for comparison; free(). */
static char *spell(const struct file_selection *s)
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
static void store_mark(const struct follow_item *i,
                       const struct file_selection *present,
                       const struct file_selection *next)
{
    char *key = mark_key(i->rule, i->by, i->name);
    char *first = spell(next), *second = spell(present);
    char *value = mem_printf("%s%c%s", first, '\0', second);

    profiledb_put(profile_db(i->rule->all->core->profile), PROFILEDB_FOLLOWS,
                  key, strlen(key), value, strlen(first) + 1 + strlen(second));
    free(value);
    free(second);
    free(first);
    free(key);
}

/* Whether the copy still has the words that --once gave it. */
static bool has_mark(const struct follow_rule *r, const struct index_row *copy,
                     const struct file_selection *s)
{
    char *key = mark_key(r, copy->by, copy->name), *text = spell(s);
    uint8_t *stored = NULL;
    size_t size = 0;
    bool has = false;

    (void)profiledb_get(profile_db(r->all->core->profile), PROFILEDB_FOLLOWS,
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

void follow_once_delete_unused(struct core *c)
{
    (void)profiledb_each(profile_db(c->profile), PROFILEDB_FOLLOWS, "once ",
                         strlen("once "), delete_if_unused, c);
}

bool follow_once_may_widen(const struct follow_rule *r,
                           const struct index_row *copy)
{
    const bool has_rule = copy->role == INDEX_MAIN &&
                          stored_rule(r, copy->by, copy->name) != NULL;
    struct file_selection *s = transfer_choice_filter(copy->transfer);
    const bool may = transfer_choice_is_look(copy->transfer) ||
                     (!has_rule && has_mark(r, copy, s));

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
static struct file_selection *widen(const struct follow_item *i,
                                    const struct index_row *held)
{
    const struct file_selection *words = i->rule->terms.words;
    struct file_selection *own = transfer_choice_filter(held->transfer);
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
            make_exceptions(own, words, transfer_manifest(held->transfer));
    } else {
        selection_add(&changes, SELECT_EXCLUDE, "");
        if (selection_has(own, SELECT_LOST, NULL)) {
            selection_add(&changes, SELECT_EXCEPTION, "");
        }
        if (!selection_has(words, SELECT_ONLY, NULL) ||
            selection_has(own, SELECT_LOST, NULL) ||
            selection_is_void(own, transfer_manifest(held->transfer))) {
            selection_add(&changes, SELECT_ONLY, "");
        }
        selection_append(&changes, words);
        result = selection_merge(own, changes);
        store_mark(i, own, result);
        selection_clear(&result);
    }
    selection_clear(&own);
    return changes;
}

/* A new main copy that a stored rule will update gets that rule's selection. */
struct file_selection *follow_once_selection(const struct follow_item *i,
                                             const struct index_row *held)
{
    const struct follow_rule *r = i->rule;
    const struct follow_rule *stored =
        i->is_secondary ? NULL : stored_rule(r, i->by, i->name);

    if (held != NULL && held->is_directory) {
        return i->needs_selection && held->transfer != NULL ? widen(i, held)
                                                            : NULL;
    }
    if (stored == NULL && r->terms.words != NULL) {
        store_mark(i, r->terms.words, r->terms.words);
    }
    r = stored != NULL ? stored : r;
    return r->terms.words != NULL ? follow_rule_selection(r) : NULL;
}

/* The number of files that the rule selects, and the copy does not. If `only`
 * is not NULL, they must also match its words. */
static uint32_t count_unselected(const struct follow_rule *r,
                                 const struct transfer *t, const char *only)
{
    struct file_selection *typed = NULL;
    struct bitfield *files;
    uint32_t count;

    selection_add(&typed, SELECT_ONLY, only);
    files = transfer_promise_unselected(t, r->terms.words, typed);
    count = bitfield_count(files);
    bitfield_free(files);
    selection_clear(&typed);
    return count;
}

/* Whether the copy has words that have lost their files, and the command gives
 * none of them. While it gives one, it must fail and keep those files. */
static bool drops_lost_words(const struct follow_rule *r,
                             const struct transfer *t)
{
    struct file_selection *own = transfer_choice_filter(t);
    char *lost = selection_words(own, SELECT_LOST), *rest = lost;
    bool drops = lost != NULL;

    for (const char *word; (word = strsep(&rest, "\n")) != NULL;) {
        drops &= !selection_has(r->terms.words, SELECT_ONLY, word);
    }
    free(lost);
    selection_clear(&own);
    return drops;
}

/* The last change may have been the item's own, which added files. So a promise
 * that still holds gives way to the present selection. */
void follow_once_note_selection(struct follow_item *i,
                                const struct index_row *row)
{
    const struct transfer *t = row->transfer;
    char *broken;

    /* A copy that is being opened does not know its words yet. */
    if (!row->is_directory || t == NULL || transfer_is_opening(t) ||
        (i->rule->terms.is_confined && !is_in_directory(i->rule, row))) {
        return;
    }
    broken = transfer_promise_error(t, i->promise, i->rule->terms.words);
    if (broken == NULL) {
        selection_clear(&i->promise);
        transfer_promise_note(&i->promise, t);
    }
    free(broken);
}

/* The verdict on a complete folder of the newest version. */
static enum follow_state judge_selection(struct follow_item *i,
                                         enum follow_state state,
                                         struct index_row *held)
{
    const struct follow_rule *r = i->rule;
    const struct transfer *t;
    uint32_t count;
    char *broken;

    if (transfer_must_wait(r->all->core, held)) {
        return FOLLOW_COMING; /* opening it changes the row */
    }
    t = transfer_of(r->all->core, held);
    if (t == NULL) {
        return state;
    }
    word_check_add_item(r->terms.check, transfer_manifest(t));
    if (count_unselected(r, t, NULL) == 0 && !drops_lost_words(r, t)) {
        return state;
    }
    if (!i->was_widened && follow_once_may_widen(r, held)) {
        i->needs_selection = true;
        return FOLLOW_WANTED;
    }
    broken = transfer_promise_error(t, i->promise, r->terms.words);
    if (broken != NULL) {
        free(i->why);
        i->why = broken;
        return FOLLOW_DAMAGED;
    }
    /* Words that it inherits from a stored rule do not fail the command. */
    count = count_unselected(r, t, r->typed_only);
    if (count == 0 || !r->asks_for_files || state != FOLLOW_DONE) {
        return state;
    }
    free(i->why);
    i->why = mem_printf(
        ngettext("the selection of %s/%s leaves out %u file that you ask for; "
                 "change it with 'get', or give another --into",
                 "the selection of %s/%s leaves out %u files that you ask for; "
                 "change it with 'get', or give another --into",
                 count),
        held->directory, held->file_name, (unsigned)count);
    return FOLLOW_DAMAGED;
}

/* ---- The verdict -------------------------------------------------------- */

/* follow_decide() is content with the user's own original in any state. */
static enum follow_state judge_original(struct follow_item *i,
                                        const struct follow_facts *facts)
{
    const struct index_row *held = facts->held;

    if (held->is_away) {
        free(i->why);
        i->why = place_missing_text(held->directory, held->file_name);
        return FOLLOW_DAMAGED;
    }
    return facts->is_newest ? FOLLOW_DONE : FOLLOW_ORIGINAL;
}

/* Whether every file of the newest version has arrived in the copy. A folder
 * without any of its files cannot be opened, so it gets no others. */
static bool has_had_all(const struct follow_facts *facts)
{
    return facts->is_newest && facts->held->state != INDEX_INCOMPLETE &&
           !facts->held->is_partial;
}

enum follow_state follow_once_judge(struct follow_item *i,
                                    enum follow_state state,
                                    const struct follow_facts *facts,
                                    struct index_row *held)
{
    const struct follow_rule *r = i->rule;
    const bool is_settled = state == FOLLOW_DONE || state == FOLLOW_DAMAGED;

    if (held == NULL) {
        return state;
    }
    if (i->promise == NULL) {
        follow_once_note_selection(i, held);
    }
    if (held->is_original) {
        return r->terms.is_confined && state == FOLLOW_DONE
                   ? judge_original(i, facts)
                   : state;
    }
    if (state == FOLLOW_REMOVED && transfer_is_forbidden(held->transfer)) {
        mem_set_string(&i->why, transfer_reason(held->transfer));
        return FOLLOW_DAMAGED; /* it cannot be reached, but was not deleted */
    }
    if (state == FOLLOW_REMOVED && r->terms.is_confined && held->is_directory &&
        !has_had_all(facts)) {
        free(i->why);
        i->why = mem_printf(
            _("all files of %s/%s were deleted; 'get' restores them"),
            held->directory, held->file_name);
        return FOLLOW_DAMAGED;
    }
    /* An unfinished secondary copy runs only while somebody waits for it. */
    if (held->role == INDEX_FURTHER && held->state == INDEX_INCOMPLETE &&
        state == FOLLOW_COMING && !facts->is_ordered) {
        return FOLLOW_WANTED;
    }
    if (is_settled && facts->is_newest && held->is_directory &&
        !held->is_away) {
        return judge_selection(i, state, held);
    }
    return state;
}
