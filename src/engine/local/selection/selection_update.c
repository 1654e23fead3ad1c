/* SPDX-License-Identifier: MIT */
/* selection_update: carries a selection to the next version of its item, and
 * marks the words that have stopped matching. It never adds a word: a new
 * directory with some of the old files need not be the old one renamed. */
#include "config.h"

#include "engine/local/selection/selection_internal.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/selection/hidden_path.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/manifest.h"

enum { REMEDY_WORDS_MAX = 16 };

/* The state of one call of selection_update(). */
struct marking {
    const struct selection_past *past;
    struct path_lookup before, now;
    const struct file_selection *words; /* for the new version; no marks */
    bool have_words_changed;
    struct map *marked; /* word -> its LOST or VANISHED_ONLY mark in the past */
    struct map *covers; /* word -> its COVERED_WORD mark in the past */
    /* The files of the new version that a word selects. NULL until a word is
     * lost. */
    struct bitfield *selected;
    struct map *stray_files; /* a set: the paths in the next two lists */
    struct file_selection *strays, **strays_end; /* of the word at hand */
    struct file_selection *covered, **covered_end;
    /* The word's files whose content and path are both gone, as marks. */
    struct file_selection *missing, **missing_end;
    /* Each tail of an added file's path -> that manifest_file. NULL until a
     * file is missing. */
    struct map *added;
    struct file_selection *marks, **marks_end;
};

/* ---- Stray files -------------------------------------------------------- */

static const char *base_name(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? slash + 1 : path;
}

/* Returns the text of the mark for `path`. `rest` is the file's former path
 * below its place, or "" if the word named the file itself; free(). */
static char *stray_text(const char *path, const char *rest)
{
    const size_t length = strlen(path), tail = strlen(rest);
    const bool has_rest = tail < length && path[length - tail - 1] == '/' &&
                          strcmp(path + length - tail, rest) == 0;
    const char *split = has_rest ? path + length - tail : base_name(path);

    if (tail == 0 || split == path) {
        return mem_strdup(path);
    }
    return mem_printf("%.*s/%s", (int)(split - path), path, split);
}

static const char *rest_of(const struct file_selection *mark)
{
    const char *gap = strstr(mark->text, "//");

    return gap != NULL ? gap + 2 : "";
}

static char *place_of(const struct file_selection *mark)
{
    const char *gap = strstr(mark->text, "//");

    return gap != NULL ? mem_strndup(mark->text, (size_t)(gap - mark->text))
                       : mem_strdup(mark->text);
}

/* Marks `file` of the new version, as covered if it is selected anyway. A file
 * of several lost words is marked for each, so that it stays until all of them
 * match. */
static void add_stray(struct marking *k, enum selection_kind kind, size_t file,
                      const char *rest)
{
    const char *path = k->now.m->files[file].path;
    char *text;

    if (map_put_text(k->stray_files, path, k) != NULL) {
        return;
    }
    if (k->selected == NULL) {
        k->selected = selection_files(k->words, k->now.m);
    }
    text = stray_text(path, rest);
    if (!bitfield_test(k->selected, (uint32_t)file)) {
        k->strays_end = selection_push(k->strays_end, kind, text);
    } else if (kind == SELECT_STRAY) {
        k->covered_end =
            selection_push(k->covered_end, SELECT_COVERED_FILE, text);
    }
    free(text);
}

/* Appends a mark for `path` to the list that ends at `*end`, unless the new
 * version still has that path. */
static void add_former(const struct marking *k, struct file_selection ***end,
                       const char *path, const char *rest)
{
    char *text = stray_text(path, rest);

    if (!selection_find_file(k->now.m, path, &(size_t){0})) {
        *end = selection_push(*end, SELECT_FORMER_PATH, text);
    }
    free(text);
}

/* Follows `file` of the old version to its new path. Returns false if it has
 * none. An empty file has no content to be recognized by, so it is looked for
 * at the place of the word's first stray. */
static bool follow_file(struct marking *k, enum selection_kind kind,
                        size_t file, const char *rest)
{
    const uint32_t *successors = k->past->successors;
    size_t next = successors != NULL ? successors[file] : file;
    bool is_found = next != UINT32_MAX;

    if (!is_found && k->before.m->files[file].size == 0 && k->strays != NULL) {
        char *place = place_of(k->strays), *path = mem_join(place, rest);

        is_found = selection_find_file(k->now.m, path, &next) &&
                   k->now.m->files[next].size == 0;
        free(path);
        free(place);
    }
    if (!is_found) {
        add_former(k, &k->missing_end, k->before.m->files[file].path, rest);
        return false;
    }
    add_stray(k, kind, next, rest);
    /* The copy's file has older content, and so does not move along. */
    if (kind == SELECT_OUTDATED && k->strays != NULL) {
        add_former(k, &k->strays_end, k->before.m->files[file].path, rest);
    }
    return true;
}

/* Follows the files that `word` has selected in the old version: the empty ones
 * or the others. */
static void follow_word(struct marking *k, const char *word, bool are_empty)
{
    struct word_match w = selection_word_open(&k->before, word);

    for (size_t i; selection_word_next(&w, &i);) {
        const struct manifest_file *f = &w.m->files[i];
        const char *rest = base_name(f->path);

        if (!choice_has_wildcard(word) && w.m->is_directory) {
            rest = f->path + strlen(w.path);
            rest += *rest == '/';
        }
        if ((f->size == 0) == are_empty && choice_has(k->past->chosen, i)) {
            (void)follow_file(k, SELECT_STRAY, i, rest);
        }
    }
    selection_word_close(&w);
}

static bool is_stray(const struct file_selection *mark)
{
    return mark != NULL &&
           (mark->kind == SELECT_STRAY || mark->kind == SELECT_OUTDATED);
}

static bool belongs_to_lost(const struct file_selection *mark)
{
    return is_stray(mark) || (mark != NULL && mark->kind == SELECT_FORMER_PATH);
}

/* The entry behind `mark`, which may be NULL. */
static const struct file_selection *
first_behind(const struct file_selection *mark)
{
    return mark != NULL ? mark->next : NULL;
}

/* Follows the strays behind the mark `lost`: the empty ones or the others. */
static void follow_strays(struct marking *k, const struct file_selection *lost,
                          bool are_empty)
{
    const struct file_selection *s = first_behind(lost);

    for (; belongs_to_lost(s); s = s->next) {
        char *path = selection_stray_path(s);
        size_t i;

        if (is_stray(s) && selection_find_file(k->before.m, path, &i) &&
            (k->before.m->files[i].size == 0) == are_empty &&
            !follow_file(k, s->kind, i, rest_of(s)) &&
            selection_find_file(k->now.m, path, &i)) {
            add_stray(k, SELECT_OUTDATED, i, rest_of(s));
        }
        free(path);
    }
}

/* Follows the covered files behind the mark `cover`, which may be NULL. */
static void follow_covered(struct marking *k,
                           const struct file_selection *cover)
{
    const struct file_selection *s = first_behind(cover);

    for (; s != NULL && s->kind == SELECT_COVERED_FILE; s = s->next) {
        char *path = selection_stray_path(s);
        size_t i;

        if (selection_find_file(k->before.m, path, &i)) {
            (void)follow_file(k, SELECT_STRAY, i, rest_of(s));
        }
        free(path);
    }
}

/* ---- Files that were moved and changed at once -------------------------- */

/* Indexes the files of the new version whose path and content are both new. */
static struct map *index_added(const struct marking *k)
{
    const struct manifest *m = k->now.m;
    struct bitfield *moved = bitfield_new((uint32_t)m->file_count);
    struct map *added = map_new();

    for (size_t i = 0; i < k->before.m->file_count; i++) {
        if (k->past->successors[i] != UINT32_MAX) {
            (void)bitfield_set(moved, k->past->successors[i]);
        }
    }
    for (uint32_t i = 0; i < m->file_count; i++) {
        const char *tail = m->files[i].path;

        if (bitfield_test(moved, i) ||
            selection_find_file(k->before.m, tail, &(size_t){0})) {
            continue;
        }
        while (tail != NULL) {
            const char *slash = strchr(tail, '/');

            (void)map_put_text(added, tail, &m->files[i]);
            tail = slash != NULL ? slash + 1 : NULL;
        }
    }
    bitfield_free(moved);
    return added;
}

/* Returns an added file with the name of the missing one, or NULL. One beside
 * the word's other strays is preferred, and then one in the same subdirectory.
 */
static const struct manifest_file *
find_namesake(struct marking *k, const struct file_selection *missing)
{
    const char *rest = rest_of(missing);
    const struct manifest_file *f = NULL;

    if (k->added == NULL) {
        k->added = index_added(k);
    }
    if (k->strays != NULL) {
        char *place = place_of(k->strays), *path = mem_join(place, rest);

        f = map_get_text(k->added, path);
        free(path);
        free(place);
    }
    if (f == NULL) {
        f = map_get_text(k->added, rest);
    }
    return f != NULL ? f : map_get_text(k->added, base_name(missing->text));
}

/* A missing file with a new namesake may have been moved and changed, so it is
 * not treated as deleted. The namesake may be unrelated, so it is not fetched.
 */
static void follow_missing(struct marking *k)
{
    for (const struct file_selection *s = k->missing; s != NULL; s = s->next) {
        const struct manifest_file *f = find_namesake(k, s);
        const size_t file = f != NULL ? (size_t)(f - k->now.m->files) : 0;

        if (f == NULL) {
            continue;
        }
        add_stray(k, SELECT_OUTDATED, file, rest_of(s));
        if (!bitfield_test(k->selected, (uint32_t)file)) {
            k->strays_end =
                selection_push(k->strays_end, SELECT_FORMER_PATH, s->text);
        }
    }
    selection_clear(&k->missing);
}

/* Keeps the former paths behind the mark `lost` while the word has strays: the
 * version that added them may not have been applied yet. */
static void keep_former_paths(struct marking *k,
                              const struct file_selection *lost)
{
    for (const struct file_selection *s = first_behind(lost);
         k->strays != NULL && belongs_to_lost(s); s = s->next) {
        char *path = selection_stray_path(s);

        if (s->kind == SELECT_FORMER_PATH &&
            !selection_find_file(k->now.m, path, &(size_t){0})) {
            k->strays_end = selection_push(k->strays_end, s->kind, s->text);
        }
        free(path);
    }
}

/* ---- Marks -------------------------------------------------------------- */

static void add_mark(struct marking *k, enum selection_kind kind,
                     const char *text)
{
    k->marks_end = selection_push(k->marks_end, kind, text);
}

static bool existed(struct marking *k, const char *word)
{
    return k->past->successors != NULL &&
           selection_word_exists(&k->before, word);
}

/* `w` matches nothing in the new version. */
static void mark_only(struct marking *k, const struct file_selection *w)
{
    const struct file_selection *mark = map_get_text(k->marked, w->text);
    const struct file_selection *cover = map_get_text(k->covers, w->text);
    const bool is_new = mark == NULL && cover == NULL;
    const bool is_of_rule = w->kind == SELECT_ONLY || w->kind == SELECT_ALSO;

    if (is_new && !existed(k, w->text)) {
        return;
    }
    k->strays_end = &k->strays;
    k->covered_end = &k->covered;
    k->missing_end = &k->missing;
    k->stray_files = map_new();
    if (is_new) {
        follow_word(k, w->text, false);
        follow_word(k, w->text, true);
        follow_missing(k);
    } else if (!k->have_words_changed) {
        follow_strays(k, mark, false);
        follow_strays(k, mark, true);
        follow_covered(k, cover);
        follow_missing(k);
        keep_former_paths(k, mark);
    }
    map_free(k->stray_files, NULL);
    if (k->strays != NULL) {
        add_mark(k, SELECT_LOST, w->text);
        *k->marks_end = k->strays;
        k->marks_end = k->strays_end;
        k->strays = NULL;
    } else if (is_of_rule) {
        add_mark(k, SELECT_VANISHED_ONLY, w->text);
    }
    if (k->covered != NULL) {
        add_mark(k, SELECT_COVERED_WORD, w->text);
        *k->marks_end = k->covered;
        k->marks_end = k->covered_end;
        k->covered = NULL;
    }
}

static void mark_word(struct marking *k, const struct file_selection *w)
{
    const bool is_excluded_path =
        w->kind == SELECT_EXCLUDE && !choice_has_wildcard(w->text);

    if ((!is_excluded_path && !selection_is_only(w)) ||
        selection_word_exists(&k->now, w->text)) {
        return;
    }
    if (!is_excluded_path) {
        mark_only(k, w);
    } else if (selection_has(k->past->words, SELECT_VANISHED_EXCLUDE,
                             w->text) ||
               existed(k, w->text)) {
        add_mark(k, SELECT_VANISHED_EXCLUDE, w->text);
    }
}

/* A file that has moved to a hidden name stays under its old one, until that
 * name is allowed. `old` are the marks of the past. */
static void mark_moved_to_hidden(struct marking *k,
                                 const struct file_selection *old)
{
    const uint32_t *successors = k->past->successors;

    for (; old != NULL && old->kind == SELECT_FORMER_PATH; old = old->next) {
        add_former(k, &k->marks_end, old->text, "");
    }
    for (size_t i = 0; successors != NULL && i < k->before.m->file_count; i++) {
        if (successors[i] != UINT32_MAX && choice_has(k->past->chosen, i) &&
            hidden_path_length(k->now.m->files[successors[i]].path, false) >
                0) {
            add_former(k, &k->marks_end, k->before.m->files[i].path, "");
        }
    }
}

/* Cuts off the marks, which selection_merge() puts last, and returns them. */
static struct file_selection *take_marks(struct file_selection **s)
{
    struct file_selection *marks;

    while (*s != NULL && !selection_is_mark(*s)) {
        s = &(*s)->next;
    }
    marks = *s;
    *s = NULL;
    return marks;
}

struct file_selection *selection_update(const struct selection_past *past,
                                        const struct file_selection *changes,
                                        const struct manifest *m)
{
    struct file_selection *words = selection_merge(past->words, changes);
    struct file_selection *old_marks;
    struct marking k = {.past = past,
                        .before.m = past->manifest,
                        .now.m = m,
                        .marks_end = &k.marks};

    if (selection_withholds(words) && !selection_needs_consent(NULL, m)) {
        selection_drop(&words, SELECT_NO_HIDDEN, NULL);
    }
    if (past->successors == NULL && !selection_has_marks(past->words)) {
        return words;
    }
    old_marks = take_marks(&words);
    k.words = words;
    k.have_words_changed = selection_words_differ(past->words, words);
    k.marked = map_new();
    k.covers = map_new();
    for (struct file_selection *w = old_marks; w != NULL; w = w->next) {
        if (w->kind == SELECT_LOST || w->kind == SELECT_VANISHED_ONLY) {
            (void)map_put_text(k.marked, w->text, w);
        } else if (w->kind == SELECT_COVERED_WORD) {
            (void)map_put_text(k.covers, w->text, w);
        }
    }
    if (selection_withholds(words)) {
        mark_moved_to_hidden(&k, old_marks);
    }
    for (const struct file_selection *w = words; w != NULL; w = w->next) {
        mark_word(&k, w);
    }
    selection_append(&words, k.marks);
    selection_clear(&k.marks);
    selection_clear(&old_marks);
    bitfield_free(k.selected);
    map_free(k.added, NULL);
    map_free(k.covers, NULL);
    map_free(k.marked, NULL);
    return words;
}

/* ---- Reporting ---------------------------------------------------------- */

/* Returns the word that selects `stray` at its new place; free(). The last
 * component of a lost pattern is kept if it still fits. */
static char *suggest_word(const char *lost, const struct file_selection *stray)
{
    char *place = place_of(stray), *path = selection_stray_path(stray);
    char *word = mem_join(place, base_name(lost));

    if (!choice_has_wildcard(word) || !selection_pattern_matches(word, path)) {
        mem_set_string(&word, place);
    }
    free(path);
    free(place);
    return word;
}

bool selection_find_loss(const struct file_selection *s,
                         struct selection_loss *out)
{
    struct file_selection *remedy = NULL, **end = &remedy;
    struct map *suggested = map_new();
    const char *lost = NULL;

    *out = (struct selection_loss){0};
    for (; s != NULL; s = s->next) {
        char *word;

        lost = s->kind == SELECT_LOST ? s->text : lost;
        if (lost == NULL || !is_stray(s)) {
            continue;
        }
        if (out->word == NULL) {
            out->word = mem_strdup(lost);
            out->place = place_of(s);
        }
        word = suggest_word(lost, s);
        if (map_put_text(suggested, word, suggested) == NULL) {
            end = selection_push(end, SELECT_ONLY, word);
        }
        free(word);
    }
    out->places = (unsigned)map_count(suggested);
    if (out->places <= REMEDY_WORDS_MAX) {
        out->remedy = selection_words(remedy, SELECT_ONLY);
    }
    selection_clear(&remedy);
    map_free(suggested, NULL);
    return out->word != NULL;
}

void selection_loss_close(struct selection_loss *loss)
{
    free(loss->word);
    free(loss->place);
    free(loss->remedy);
}
