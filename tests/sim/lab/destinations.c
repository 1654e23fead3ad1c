/* SPDX-License-Identifier: MIT */
/* destinations: the user's commands and deletions, and the invariants "apart",
 * "complete" and "named". */
#include "config.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "sim/lab/lab.h"
#include "util/err.h"
#include "util/mem.h"

static bool is_followed(unsigned destination)
{
    return destination == LAB_ARCHIVE && lab->has_rule;
}

static path_set selection_of(const struct destination *d)
{
    const path_set only =
        d->is_whole ? LAB_ALL_PATHS : words_match(d->words.only);

    return only & ~words_match(d->words.exclude);
}

/* A file that the user has deleted stays so when the author edits or moves it.
 */
static void follow_deletions(struct destination *d)
{
    for (unsigned v = 1; v < world->version_count; v++) {
        for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
            const int content = world->versions[v].contents[i];

            if ((d->deleted & lab_path(i)) != 0 && content != CONTENT_NONE &&
                d->is_deleted[world->versions[v - 1].contents[i]]) {
                d->is_deleted[content] = true;
            }
        }
    }
    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        d->deleted |= d->is_deleted[study_newest()[i]] ? lab_path(i) : 0;
    }
}

path_set destinations_wanted(unsigned destination)
{
    const struct destination *d = &lab->destinations[destination];

    return selection_of(d) & ~d->deleted;
}

path_set destinations_lacked(unsigned destination)
{
    return files_lacked(&lab->destinations[destination].files,
                        destinations_wanted(destination));
}

/* ---- Looking at the disk ------------------------------------------------ */

static void check_named(unsigned destination, const struct files *now)
{
    const struct destination *d = &lab->destinations[destination];
    bool is_placed[SIM_CONTENTS] = {0};

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        const int content = now->at[i];

        is_placed[content] = true;
        if (content == CONTENT_NONE || (d->named & lab_path(i)) != 0) {
            continue;
        }
        if (!d->had[content]) {
            lab_fail("named", "%s has %s, which no typed word matches",
                     files_name(destination), album_paths[i]);
        }
        counters_add(COUNT_UNNAMED, 1);
    }
    for (int content = 0; content <= world->last_content; content++) {
        if (now->has[content] && !is_placed[content] && !d->had[content]) {
            lab_fail("named", "%s has content %d under a strange name",
                     files_name(destination), content);
        }
    }
}

/* Whether the newest version's file at `path` once existed beside an equal one
 * that the destination had. Then the latter has not moved there. */
static bool is_duplicate(const struct destination *d, unsigned path)
{
    const int content = study_newest()[path];
    bool is = false;

    for (unsigned v = 0; v < world->version_count; v++) {
        const int *then = world->versions[v].contents;

        for (unsigned i = 0; then[path] == content && i < SIM_PATHS_MAX; i++) {
            is |= i != path && then[i] == content && d->files.at[i] == content;
        }
    }
    return is;
}

/* While a word matches nothing, its files stay wherever they were moved. */
static void check_strays_stay(unsigned destination, const struct files *now)
{
    const struct destination *d = &lab->destinations[destination];
    const word_set lost = words_unmatched(d->words.only);
    const path_set excluded = words_match(d->words.exclude);

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        const int content = study_newest()[i];

        if ((d->selected_by[content] & lost) != 0 && !now->has[content] &&
            (excluded & lab_path(i)) == 0 && !is_duplicate(d, i)) {
            lab_fail("complete", "%s has lost a file that was moved to %s",
                     files_name(destination), album_paths[i]);
        }
    }
}

/* For each content, the words that have brought it or make it stay. */
static void note_words_of_files(struct destination *d, const struct files *now)
{
    const word_set lost = words_unmatched(d->words.only);

    for (int content = 0; content <= world->last_content; content++) {
        d->selected_by[content] &= now->has[content] ? lost : 0;
    }
    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        const bool is_selected = (selection_of(d) & lab_path(i)) != 0;

        if (is_selected && now->at[i] != CONTENT_NONE &&
            now->at[i] == study_newest()[i]) {
            d->selected_by[now->at[i]] |= words_matching(d->words.only, i);
        }
    }
}

bool destinations_has_strays(unsigned destination)
{
    const struct destination *d = &lab->destinations[destination];
    const word_set lost = words_unmatched(d->words.only);
    path_set strays = 0;

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        const int content = d->files.at[i];

        if (content == study_newest()[i] &&
            (d->selected_by[content] & lost) != 0) {
            strays |= lab_path(i);
        }
    }
    return (strays & ~d->named) != 0;
}

static const char *last_name(unsigned path)
{
    const char *slash = strrchr(album_paths[path], '/');

    return slash != NULL ? slash + 1 : album_paths[path];
}

/* Whether a lost word's file at `path` may have been moved and edited in one
 * version. It then stays at its old path. */
static bool is_left_behind(const struct destination *d, unsigned path)
{
    const word_set lost = words_unmatched(d->words.only);
    bool has_namesake = false;

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        has_namesake |= study_newest()[i] != CONTENT_NONE &&
                        strcmp(last_name(i), last_name(path)) == 0;
    }
    return has_namesake && (words_match(lost) & lab_path(path)) != 0;
}

static bool may_have_strays(const struct destination *d, bool is_updated)
{
    /* A word is lost even if the user has deleted its files: she may have
     * processed them, and must learn that no more will come. */
    bool has_others = (d->deleted & study_paths() & ~selection_of(d)) != 0;

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        has_others |= d->files.at[i] != CONTENT_NONE &&
                      (selection_of(d) & lab_path(i)) == 0;
        if (d->files.at[i] != CONTENT_NONE || (d->deleted & lab_path(i)) != 0) {
            has_others |= is_left_behind(d, i);
        }
    }
    if (!is_updated && d->strays_until_ms == INT64_MAX) {
        return true;
    }
    return words_unmatched(d->ever_typed) != 0 && (has_others || !is_updated);
}

/* `is_updated`: the copy has gone straight from the version of the last look to
 * the newest. Otherwise any of the named files may lie in its staging. */
static void take_look(unsigned destination, bool is_updated)
{
    struct destination *d = &lab->destinations[destination];
    struct files now;

    files_read(destination, &now);
    check_named(destination, &now);
    follow_deletions(d);
    if (is_updated) {
        check_strays_stay(destination, &now);
        note_words_of_files(d, &now);
        memset(d->had, 0, sizeof d->had);
    } else {
        memset(d->selected_by, 0, sizeof d->selected_by);
    }
    for (int content = 0; content <= world->last_content; content++) {
        d->had[content] |= now.has[content];
    }
    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        if (!is_updated && (d->named & lab_path(i)) != 0) {
            d->had[study_newest()[i]] = true;
        }
        /* A kept file may lie where a deleted one has moved. */
        if (now.at[i] != CONTENT_NONE && (now.at[i] == study_newest()[i] ||
                                          !d->is_deleted[study_newest()[i]])) {
            d->deleted &= ~lab_path(i);
        }
    }
    d->files = now;
    if (may_have_strays(d, is_updated)) {
        d->strays_until_ms = INT64_MAX;
    } else if (is_updated) { /* else a deletion may not have been noticed yet */
        d->strays_until_ms = 0;
    }
}

static void check_unchanged(unsigned destination)
{
    const struct files *before = &lab->destinations[destination].files;
    struct files now;

    files_read(destination, &now);
    if (now.count != before->count ||
        memcmp(now.at, before->at, sizeof now.at) != 0) {
        lab_fail("apart", "%s has changed, and no command named it",
                 files_name(destination));
    }
    counters_add(COUNT_APART, now.count > 0);
}

void destinations_check(void)
{
    for (unsigned n = 0; n < LAB_DESTINATIONS; n++) {
        if (is_followed(n)) {
            take_look(n, lab->trouble == TROUBLE_NONE &&
                             lab->current_version + 1 >= world->version_count);
        } else if (lab->destinations[n].is_open) {
            take_look(n, false);
        } else {
            check_unchanged(n);
        }
    }
}

/* ---- Commands ----------------------------------------------------------- */

static struct typed_words words_of(const struct command *c)
{
    return (struct typed_words){words_of_lines(c->only),
                                words_of_lines(c->exclude)};
}

/* A copy of which sim_send() may take the paths. */
static struct command with_own_paths(const struct command *c)
{
    struct command copy = *c;

    copy.path = mem_strdup(c->path);
    copy.at = mem_strdup(c->at);
    return copy;
}

static bool is_vacant(unsigned destination)
{
    const struct destination *d = &lab->destinations[destination];

    return !is_followed(destination) && !d->is_open && d->files.count == 0 &&
           d->deleted == 0 && !d->has_copy;
}

static bool is_look(unsigned destination)
{
    const struct destination *d = &lab->destinations[destination];

    return !d->is_whole && d->words.only != 0 && d->words.exclude == 0 &&
           words_are_files(d->words.only);
}

/* Reduce the selection to what is certain even if the command is cut short.
 * --once may give new words only to a copy that --once has made, or that has
 * only single files. */
static void begin_fetch(unsigned destination, bool is_once,
                        struct typed_words typed)
{
    struct destination *d = &lab->destinations[destination];

    follow_deletions(d);
    if (is_vacant(destination)) {
        d->words = (struct typed_words){0};
        d->is_whole = false;
        d->is_made_by_once = is_once;
        d->is_named_by_get = false;
        d->ever_typed = 0;
    }
    d->is_named_by_get |= !is_once;
    if (is_once && d->is_made_by_once && typed.only != 0) {
        d->words.only &= typed.only;
        d->is_whole = false;
    }
    if (!is_once || d->is_made_by_once || is_look(destination)) {
        d->words.exclude |= typed.exclude;
    }
    /* New words, or a `get` of everything, end the wait for a lost word. */
    if (typed.only != d->words.only || typed.exclude != 0) {
        memset(d->selected_by, 0, sizeof d->selected_by);
    }
    d->ever_typed |= typed.only;
    d->named |= words_select(typed);
    if (is_once) { /* it does not inherit the exclusions of an earlier one */
        d->named |= words_match(d->ever_typed) & ~words_match(typed.exclude);
    }
    /* `get` restores a deleted file also where its author has moved it. */
    for (int content = 0; content <= world->last_content; content++) {
        d->had[content] |= !is_once && d->is_deleted[content];
    }
    d->is_open = true;
}

/* Otherwise a product that always fails would pass. */
static bool must_succeed(unsigned destination, path_set expected)
{
    const struct destination *d = &lab->destinations[destination];

    return !troubles_affect_link() &&
           !(destination == LAB_ARCHIVE && troubles_affect_disk()) &&
           words_unmatched(d->ever_typed) == 0 &&
           (expected & study_paths()) != 0;
}

/* Deletions may look like ransomware. And --once must not widen a selection of
 * somebody else's, so it fails instead. */
static bool may_once_fail(const struct destination *d, struct typed_words typed)
{
    if (d->deleted != 0) {
        return true;
    }
    return (!d->is_made_by_once || d->is_named_by_get) &&
           (words_select(typed) & study_paths() & ~selection_of(d)) != 0;
}

static bool selects_nothing(struct typed_words typed)
{
    return typed.only != 0 && (words_select(typed) & study_paths()) == 0;
}

static void check_answer(unsigned destination, int code, path_set expected)
{
    const struct destination *d = &lab->destinations[destination];
    const path_set lacked = files_lacked(&d->files, expected);

    if (code != 0) {
        counters_add(COUNT_REFUSED, 1);
        return;
    }
    if (lacked != 0) {
        lab_fail("complete", "status 0, but %s lacks %s",
                 files_name(destination), files_first(lacked));
    }
    counters_add(COUNT_COMPLETE, 1);
    world->successes++;
}

static bool inherits_words(unsigned destination)
{
    return is_followed(destination) &&
           (lab->rule_words.only != 0 || lab->rule_words.exclude != 0);
}

static unsigned fetch(unsigned destination, const struct command *c)
{
    const struct typed_words typed = words_of(c);
    struct destination *d = &lab->destinations[destination];
    const bool is_once = c->kind == COMMAND_FOLLOW, was_open = d->is_open;
    const bool is_new = is_vacant(destination);
    const bool holds_archive =
        destination != LAB_ARCHIVE && lab->has_rule && follower_is_current();
    path_set expected;
    unsigned request;
    bool is_easy;
    int code;

    begin_fetch(destination, is_once, typed);
    expected = selection_of(d) | words_match(typed.only);
    if (is_new && typed.only == 0) {
        expected = LAB_ALL_PATHS;
    }
    expected &= ~words_match(d->words.exclude | typed.exclude);
    if (is_once && !inherits_words(destination)) {
        expected |= words_select(typed);
    }
    /* An emptied archive is unavailable, so it may lack the rule's latest words
     * until this `get` has ended. follower_check() then expects their files. */
    if (is_followed(destination) && !is_once && d->files.count == 0 &&
        d->deleted != 0) {
        expected &= typed.only != 0 ? words_match(typed.only) : d->deleted;
    }
    /* `get` restores the deleted files that it names. */
    expected &= ~d->deleted | (is_once ? 0 : words_select(typed));
    is_easy = must_succeed(destination, expected) &&
              !(is_once && selects_nothing(typed)) &&
              !(is_once && !is_new && may_once_fail(d, typed));
    request = lab_run(with_own_paths(c), destination != LAB_ARCHIVE);
    code = sim_await(request);
    if (code == 0 && (is_new || !is_once) && !is_followed(destination)) {
        d->words.only |= typed.only;
        d->is_whole |= is_new && typed.only == 0;
    }
    take_look(destination, (code == 0 || lab->trouble == TROUBLE_NONE) &&
                               (!was_open || is_followed(destination)));
    check_answer(destination, code, expected);
    if (code != 0 && is_easy) {
        lab_fail("complete", "a command for %s fails without a reason: %s",
                 files_name(destination), err_text(code));
    }
    if (code == 0 && destinations_has_strays(destination)) {
        lab_fail("complete", "status 0, but a word of %s has lost its files",
                 files_name(destination));
    }
    if (code == 0 && expected == LAB_ALL_PATHS && d->deleted == 0) {
        lab_settle();
        delivery_check_offered(files_name(destination));
    }
    lab->is_filed_away &= destination != LAB_ARCHIVE || d->files.count == 0;
    d->is_open = code != 0;
    d->has_copy |= code == 0 && !is_once;
    if (holds_archive) {
        lab_settle();
        check_unchanged(LAB_ARCHIVE);
    }
    return request;
}

/* A rule's words add up, and replace the copy's. A rule without --only keeps
 * the copy's, unless those name only single files. */
static void begin_follow(struct typed_words typed)
{
    struct destination *d = &lab->destinations[LAB_ARCHIVE];
    const bool was_whole = is_vacant(LAB_ARCHIVE) || d->is_whole ||
                           (!lab->has_rule && words_are_files(d->words.only));
    struct typed_words *rule = &lab->rule_words;

    rule->only |= typed.only;
    rule->exclude |= typed.exclude;
    d->words.exclude |= typed.exclude;
    d->is_whole = was_whole && rule->only == 0;
    if (rule->only != 0) {
        d->words.only = rule->only;
    }
    if (typed.only != 0 || typed.exclude != 0 || d->is_whole) {
        memset(d->selected_by, 0, sizeof d->selected_by);
    }
    if (d->is_whole) {
        d->words.only = 0;
    }
    d->is_made_by_once = false;
    d->ever_typed |= typed.only;
    d->named |= words_select(*rule);
    lab->has_rule = true;
}

static unsigned follow(const struct command *c)
{
    const unsigned kill_in = world->kill_in;
    unsigned request;

    begin_follow(words_of(c));
    lab->names_item = c->name != NULL;
    world->kill_in = 0; /* the model must know whether the rule is stored */
    request = lab_run(with_own_paths(c), false);
    if (sim_await(request) != 0) {
        sim_fail("follow fails: %s", sim_answer_text(request));
    }
    world->kill_in = kill_in;
    return request;
}

unsigned destinations_send(const struct command *c, bool waits)
{
    const char *rest = NULL;
    const unsigned destination = files_locate(c->path, &rest);
    const bool is_once = command_has(c, COMMAND_OPTION_ONCE);

    if (c->kind != COMMAND_DOWNLOAD_FILE && c->kind != COMMAND_FOLLOW) {
        return sim_send(with_own_paths(c));
    }
    if (destination == LAB_DESTINATIONS || rest[0] != '\0') {
        sim_fail("the command names no destination of lab/files.c");
    }
    if (c->kind == COMMAND_FOLLOW && !is_once) {
        if (destination != LAB_ARCHIVE || !waits) {
            sim_fail(
                "the lab waits for a rule, and has one only for the archive");
        }
        return follow(c);
    }
    if (waits) {
        return fetch(destination, c);
    }
    begin_fetch(destination, is_once, words_of(c));
    return sim_send(with_own_paths(c));
}

/* ---- Deletions ---------------------------------------------------------- */

static void accept_loss(unsigned destination)
{
    struct destination *d = &lab->destinations[destination];

    files_read(destination, &d->files);
    memset(d->selected_by, 0, sizeof d->selected_by);
}

void destinations_note_emptied(unsigned destination)
{
    struct destination *d = &lab->destinations[destination];

    d->deleted = 0;
    d->has_copy = false;
    if (!is_followed(destination)) {
        d->words.only = 0;
        d->is_whole = false;
    }
    d->strays_until_ms = MIN(d->strays_until_ms, world->now_ms + LAB_SLICE_MS);
    memset(d->is_deleted, 0, sizeof d->is_deleted);
    accept_loss(destination);
    if (destination == LAB_ARCHIVE) {
        troubles_forget_pieces();
    }
}

static void note_deleted_file(unsigned destination, unsigned path)
{
    struct destination *d = &lab->destinations[destination];
    const int content = path < SIM_PATHS_MAX ? d->files.at[path] : CONTENT_NONE;

    if (content == CONTENT_NONE) {
        sim_fail("the last check has not seen that file");
    }
    d->deleted |= lab_path(path);
    d->is_deleted[content] = true;
    lab->is_filed_away |= destination == LAB_ARCHIVE && !world->is_folder;
    accept_loss(destination);
}

bool destinations_delete(const char *path)
{
    const char *rest = NULL;
    const unsigned destination = files_locate(path, &rest);

    if (destination == LAB_DESTINATIONS || access(path, F_OK) < 0) {
        return false;
    }
    places_delete_tree(path);
    if (rest[0] == '\0' || (world->is_folder && strcmp(rest, SIM_ITEM) == 0)) {
        destinations_note_emptied(destination);
        counters_add(COUNT_CLEANED, 1);
    } else if (strstr(rest, ".part") == NULL) {
        note_deleted_file(destination, files_find_path(rest));
    } else if (destination == LAB_ARCHIVE) {
        troubles_note_deleted_part();
    }
    return true;
}
