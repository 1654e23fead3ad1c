/* SPDX-License-Identifier: MIT */
/* selection_match: matches the words of a selection against the paths of a
 * manifest. */
#include "config.h"

#include "engine/local/selection/selection_internal.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/selection/hidden_path.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

/* Most searches for another spelling, each of which reads whole directories.
 * After a rename, a selection of many files would need one for each file. */
enum { SEARCHES_MAX = 64 };

/* ---- Paths -------------------------------------------------------------- */

/* Returns the leading part of `path` that has as many components as `word`;
 * free(). */
static char *cut_like(const char *path, const char *word)
{
    const char *end = strchrnul(path, '/');

    while (*end != '\0' && (word = strchr(word, '/')) != NULL) {
        end = strchrnul(end + 1, '/');
        word++;
    }
    return mem_strndup(path, (size_t)(end - path));
}

/* Returns the path that `word` spells among the links and the directories
 * without files, or NULL; free(). */
static char *resolve_extra(const struct manifest *m, const char *word)
{
    char *key = spelling_key(word), *path = NULL;

    for (size_t i = 0; path == NULL && i < m->extra_count; i++) {
        char *part = cut_like(m->extras[i].true_path, word);
        char *part_key = spelling_key(part);

        if (strcmp(part_key, key) == 0) {
            path = cut_like(m->extras[i].path, word);
        }
        free(part_key);
        free(part);
    }
    free(key);
    return path;
}

/* Returns `word` without a leading "./" and the slashes around it; free(). */
static char *trim(const char *word)
{
    size_t length;

    word += strncmp(word, "./", 2) == 0 ? 2 : strspn(word, "/");
    length = strlen(word);
    while (length > 0 && word[length - 1] == '/') {
        length--;
    }
    return mem_strndup(word, length);
}

static size_t find_files(const struct manifest *m, const char *path,
                         size_t *first)
{
    *first = 0;
    return *path != '\0' ? choice_find(m, path, strlen(path), first) : 0;
}

/* Returns the path in the manifest that `word` spells, or else the word as a
 * path; free(). */
static char *path_of(struct path_lookup *lookup, const char *word)
{
    char *typed = trim(word), *path = NULL;

    if (*typed == '\0' || find_files(lookup->m, typed, &(size_t){0}) > 0 ||
        lookup->searches++ >= SEARCHES_MAX) {
        return typed;
    }
    if (choice_resolve(lookup->m, typed, strlen(typed), &path,
                       &(struct err){0}) == P2P_ENOENT) {
        path = resolve_extra(lookup->m, typed);
    }
    if (path == NULL) {
        return typed;
    }
    free(typed);
    return path;
}

bool selection_find_file(const struct manifest *m, const char *path,
                         size_t *file)
{
    return find_files(m, path, file) > 0 &&
           text_equal(m->files[*file].path, path);
}

/* ---- Sets of words ------------------------------------------------------ */

/* Some words, compiled. A path matches if it or a directory above it does. */
struct word_set {
    struct map *paths;
    struct ignore *patterns;       /* or NULL */
    struct ignore *lower_patterns; /* those that ignore case; or NULL */
    bool has_upper_case;           /* the two differ */
    /* The directory of the last path, since the next is probably there too. */
    char *directory;
    bool directory_matches;
};

static char *lower_case(const char *text)
{
    char *lower = mem_strdup(text);

    for (char *c = lower; *c != '\0'; c++) {
        *c = spelling_lower(*c);
    }
    return lower;
}

/* The arguments have one pattern per line, or are NULL. The second has those of
 * the first that ignore case. */
static struct word_set *set_new(const char *patterns, const char *any_case)
{
    struct word_set *set = mem_calloc(1, sizeof *set);

    set->paths = map_new();
    if (patterns != NULL) {
        set->patterns = choice_compile(patterns);
    }
    if (any_case != NULL) {
        char *lower = lower_case(any_case);

        set->lower_patterns = choice_compile(lower);
        set->has_upper_case = strcmp(lower, any_case) != 0;
        free(lower);
    }
    return set;
}

static void set_free(struct word_set *set)
{
    if (set != NULL) {
        map_free(set->paths, NULL);
        ignore_free(set->patterns);
        ignore_free(set->lower_patterns);
        free(set->directory);
        free(set);
    }
}

static bool entry_matches(const struct word_set *set, const char *path,
                          bool is_directory)
{
    char *lower;
    bool matches;

    if (map_get_text(set->paths, path) != NULL ||
        ignore_match(set->patterns, path, is_directory) == IGNORE_EXCLUDED) {
        return true;
    }
    if (set->lower_patterns == NULL) {
        return false;
    }
    lower = lower_case(path);
    matches = (set->has_upper_case || strcmp(lower, path) != 0) &&
              ignore_match(set->lower_patterns, lower, is_directory) ==
                  IGNORE_EXCLUDED;
    free(lower);
    return matches;
}

/* Whether the first `length` bytes of `path` are a directory that matches. */
static bool directory_matches(struct word_set *set, const char *path,
                              size_t length)
{
    if (set->directory != NULL && strlen(set->directory) == length &&
        memcmp(set->directory, path, length) == 0) {
        return set->directory_matches;
    }
    free(set->directory);
    set->directory = mem_strndup(path, length);
    set->directory_matches = false;
    for (size_t end = 1; end <= length && !set->directory_matches; end++) {
        if (path[end] == '/') {
            set->directory[end] = '\0';
            set->directory_matches = entry_matches(set, set->directory, true);
            set->directory[end] = end < length ? '/' : '\0';
        }
    }
    return set->directory_matches;
}

static bool path_matches(struct word_set *set, const char *path,
                         bool is_directory)
{
    const char *slash = strrchr(path, '/');

    return (slash != NULL &&
            directory_matches(set, path, (size_t)(slash - path))) ||
           entry_matches(set, path, is_directory);
}

/* An entry of a manifest, which may have two paths. */
struct tested_entry {
    const char *path, *other; /* `other` may be NULL */
    bool is_directory, is_link;
};

static struct tested_entry file_entry(const struct manifest *m, size_t i)
{
    return (struct tested_entry){.path = m->files[i].path,
                                 .other = m->served_path != NULL
                                              ? m->served_path
                                              : m->files[i].true_path};
}

static struct tested_entry extra_entry(const struct manifest *m, size_t i)
{
    const bool is_link = m->extras[i].target != NULL;

    return (struct tested_entry){m->extras[i].path, m->extras[i].true_path,
                                 !is_link, is_link};
}

/* `set` may be NULL. */
static bool set_matches(struct word_set *set, struct tested_entry x)
{
    if (set == NULL) {
        return false;
    }
    return path_matches(set, x.path, x.is_directory) ||
           (x.other != NULL && !text_equal(x.path, x.other) &&
            path_matches(set, x.other, x.is_directory));
}

/* The paths that are not in the manifest, such as a served file's or a kept
 * file's, may be in either Unicode normalization. */
static void set_add_path(struct word_set *set, const char *path)
{
    char *forms[] = {spelling_composed(path), spelling_decomposed(path)};

    (void)map_put_text(set->paths, path, set);
    for (size_t i = 0; i < sizeof forms / sizeof *forms; i++) {
        (void)map_put_text(set->paths, forms[i], set);
        free(forms[i]);
    }
}

static bool counts_as(const struct file_selection *w, enum selection_kind kind)
{
    return *w->text != '\0' &&
           (w->kind == SELECT_ALSO ? SELECT_ONLY : w->kind) == kind;
}

/* Returns the patterns among the words of one kind, one per line, or NULL;
 * free(). */
static char *list_patterns(const struct file_selection *s,
                           enum selection_kind kind, bool with_sensitive)
{
    struct file_selection *patterns = NULL, **end = &patterns;
    char *lines;

    for (; s != NULL && kind != SELECT_EXCEPTION; s = s->next) {
        if (counts_as(s, kind) && choice_has_wildcard(s->text) &&
            (with_sensitive || !s->is_case_sensitive)) {
            end = selection_push(end, kind, s->text);
        }
    }
    lines = selection_words(patterns, kind);
    selection_clear(&patterns);
    return lines;
}

/* Compiles the words of one kind. Returns NULL if `s` has none. */
static struct word_set *compile(const struct file_selection *s,
                                const struct manifest *m,
                                enum selection_kind kind)
{
    char *patterns = list_patterns(s, kind, true);
    char *any_case = list_patterns(s, kind, false);
    struct path_lookup lookup = {.m = m};
    struct word_set *set = NULL;

    for (; s != NULL; s = s->next) {
        if (counts_as(s, kind)) {
            char *path = path_of(&lookup, s->text);

            set = set != NULL ? set : set_new(patterns, any_case);
            set_add_path(set, path);
            free(path);
        }
    }
    free(any_case);
    free(patterns);
    return set;
}

/* ---- Whole selections --------------------------------------------------- */

struct selection_matcher {
    struct word_set *exclude, *only, *exceptions; /* or NULL */
    struct map *strays;
    bool withholds;
};

void selection_list_strays(const struct file_selection *s,
                           enum selection_kind kind, struct map *paths)
{
    for (; s != NULL; s = s->next) {
        if (s->kind == kind) {
            char *path = selection_stray_path(s);

            (void)map_put_text(paths, path, paths);
            free(path);
        }
    }
}

struct selection_matcher *selection_matcher_new(const struct file_selection *s,
                                                const struct manifest *m)
{
    struct selection_matcher *f = mem_alloc(sizeof *f);

    *f = (struct selection_matcher){
        compile(s, m, SELECT_EXCLUDE), compile(s, m, SELECT_ONLY),
        compile(s, m, SELECT_EXCEPTION), map_new(), selection_withholds(s)};
    selection_list_strays(s, SELECT_STRAY, f->strays);
    return f;
}

void selection_matcher_free(struct selection_matcher *f)
{
    set_free(f->exclude);
    set_free(f->only);
    set_free(f->exceptions);
    map_free(f->strays, NULL);
    free(f);
}

static bool is_exempt(struct selection_matcher *f, struct tested_entry x)
{
    return map_get_text(f->strays, x.path) != NULL ||
           set_matches(f->exceptions, x);
}

static bool excludes(struct selection_matcher *f, struct tested_entry x)
{
    const bool is_left_out = set_matches(f->exclude, x) ||
                             (f->only != NULL && !set_matches(f->only, x));

    if (f->withholds && hidden_path_length(x.path, x.is_link) > 0) {
        return true;
    }
    return is_left_out && !is_exempt(f, x);
}

bool selection_matcher_excludes(struct selection_matcher *f, const char *path,
                                const char *other, bool is_directory)
{
    return excludes(f, (struct tested_entry){path, other, is_directory, false});
}

struct bitfield *selection_files(const struct file_selection *s,
                                 const struct manifest *m)
{
    struct bitfield *files = bitfield_new((uint32_t)m->file_count);
    struct selection_matcher *f = selection_matcher_new(s, m);
    struct word_set *asked = compile(s, m, SELECT_GET);

    for (uint32_t i = 0; i < m->file_count; i++) {
        const struct tested_entry x = file_entry(m, i);
        const bool is_asked =
            asked == NULL || set_matches(asked, x) || is_exempt(f, x);

        if (is_asked && !excludes(f, x)) {
            (void)bitfield_set(files, i);
        }
    }
    set_free(asked);
    selection_matcher_free(f);
    return files;
}

bool selection_is_void(const struct file_selection *s, const struct manifest *m)
{
    struct bitfield *files = selection_files(s, m);
    const bool is = bitfield_count(files) == 0;

    bitfield_free(files);
    return is;
}

typedef struct tested_entry (*entry_fn)(const struct manifest *m, size_t i);

static struct bitfield *find_excluded(const struct file_selection *s,
                                      const struct manifest *m, size_t count,
                                      entry_fn entry)
{
    struct bitfield *excluded = bitfield_new((uint32_t)count);

    if (count > 0 && selection_is_filter(s)) {
        struct selection_matcher *f = selection_matcher_new(s, m);

        for (uint32_t i = 0; i < count; i++) {
            if (excludes(f, entry(m, i))) {
                (void)bitfield_set(excluded, i);
            }
        }
        selection_matcher_free(f);
    }
    return excluded;
}

struct bitfield *selection_excluded(const struct file_selection *s,
                                    const struct manifest *m)
{
    return find_excluded(s, m, m->file_count, file_entry);
}

struct bitfield *selection_excluded_extras(const struct file_selection *s,
                                           const struct manifest *m)
{
    return find_excluded(s, m, m->extra_count, extra_entry);
}

struct choice_sum selection_sum_excluded(const struct file_selection *s,
                                         const struct manifest *m)
{
    struct bitfield *excluded = selection_excluded(s, m);
    const struct choice_sum sum = choice_sum_all(m, excluded, NULL, false);

    bitfield_free(excluded);
    return sum;
}

/* ---- Single words ------------------------------------------------------- */

struct word_match selection_word_open(struct path_lookup *lookup,
                                      const char *word)
{
    struct word_match w = {.m = lookup->m, .path = path_of(lookup, word)};
    const bool is_pattern = choice_has_wildcard(word);
    const char *pattern = is_pattern ? word : NULL;

    w.set = set_new(pattern, pattern);
    set_add_path(w.set, w.path);
    if (is_pattern || !w.m->is_directory) {
        w.end = w.m->file_count;
    } else {
        w.end = find_files(w.m, w.path, &w.next);
        w.end += w.next;
    }
    return w;
}

void selection_word_close(struct word_match *w)
{
    set_free(w->set);
    free(w->path);
}

bool selection_word_next(struct word_match *w, size_t *file)
{
    while (w->next < w->end) {
        *file = w->next++;
        if (set_matches(w->set, file_entry(w->m, *file))) {
            return true;
        }
    }
    return false;
}

bool selection_word_exists(struct path_lookup *lookup, const char *word)
{
    struct word_match w = selection_word_open(lookup, word);
    bool exists = selection_word_next(&w, &(size_t){0});

    for (size_t i = 0; !exists && i < w.m->extra_count; i++) {
        exists = set_matches(w.set, extra_entry(w.m, i));
    }
    selection_word_close(&w);
    return exists;
}

bool selection_word_matches(const struct manifest *m, const char *word)
{
    return selection_word_exists(&(struct path_lookup){.m = m}, word);
}

bool selection_pattern_matches(const char *pattern, const char *path)
{
    struct word_set *set = set_new(pattern, pattern);
    const bool matches = path_matches(set, path, false);

    set_free(set);
    return matches;
}

/* Returns the path of the file that `word` spells, or NULL; free(). */
static char *file_of(struct path_lookup *lookup, const char *word, size_t *file)
{
    char *path = path_of(lookup, word);

    if (!selection_find_file(lookup->m, path, file)) {
        mem_set_string(&path, NULL);
    }
    return path;
}

bool selection_names_only_files(const struct file_selection *s,
                                const struct manifest *m)
{
    struct path_lookup lookup = {.m = m};
    struct file_selection *others = NULL, **end = &others;
    bool names_files = selection_has(s, SELECT_GET, NULL) ||
                       selection_has(s, SELECT_ONLY, NULL);

    for (; names_files && s != NULL; s = s->next) {
        if (selection_is_only(s)) {
            char *path = file_of(&lookup, s->text, &(size_t){0});

            names_files = !choice_has_wildcard(s->text);
            if (path == NULL) {
                end = selection_push(end, SELECT_GET, s->text);
            }
            free(path);
        }
    }
    names_files =
        names_files && (others == NULL || selection_is_void(others, m));
    selection_clear(&others);
    return names_files;
}

/* ---- The words of a command --------------------------------------------- */

void selection_respell(struct file_selection **changes,
                       const struct manifest *m)
{
    struct path_lookup lookup = {.m = m};

    for (; *changes != NULL; changes = &(*changes)->next) {
        struct file_selection *typed = *changes;

        if (typed->kind == SELECT_END_EXCEPTION) {
            char *path = path_of(&lookup, typed->text);

            *changes = NULL;
            *selection_push(changes, typed->kind, path) = typed->next;
            free(typed);
            free(path);
        }
    }
}

void selection_admit(struct file_selection **changes, const struct manifest *m,
                     const struct file_selection *filter, const char *only)
{
    char *copy = selection_is_filter(filter) ? mem_strdup(only) : NULL;
    struct bitfield *excluded =
        selection_excluded(copy != NULL ? filter : NULL, m);
    const bool has_only = selection_has(filter, SELECT_ONLY, NULL);
    struct path_lookup lookup = {.m = m};
    char *rest = copy;

    for (const char *line; (line = strsep(&rest, "\n")) != NULL;) {
        size_t file;
        char *path = file_of(&lookup, line, &file);
        const bool is_file = path != NULL && !choice_has_wildcard(line);

        if (path != NULL && choice_has(excluded, file)) {
            changes = selection_push(changes, SELECT_EXCEPTION, path);
        }
        if (!is_file && has_only && *line != '\0') {
            changes = selection_push(changes, SELECT_ONLY, line);
        }
        free(path);
    }
    bitfield_free(excluded);
    free(copy);
}

static int refuse_word(const struct manifest *m, const char *word,
                       struct err *e)
{
    char *path = NULL;

    if (!choice_has_wildcard(word) &&
        choice_resolve(m, word, strlen(word), &path, e) < 0) {
        return e->code;
    }
    free(path);
    return err_set(e, P2P_ENOENT,
                   _("%s has no file that matches '%s'; "
                     "'contents' shows what is in it"),
                   m->true_name, word);
}

/* Each typed word gets the search for other spellings. */
static int choose_word(const struct manifest *m, const char *word,
                       struct bitfield *chosen, struct err *e)
{
    struct word_match w =
        selection_word_open(&(struct path_lookup){.m = m}, word);
    bool matches = false;

    for (size_t file; selection_word_next(&w, &file); matches = true) {
        (void)bitfield_set(chosen, (uint32_t)file);
    }
    selection_word_close(&w);
    return matches || selection_word_matches(m, word) ? 0
                                                      : refuse_word(m, word, e);
}

int selection_choose(const struct manifest *m, const char *only,
                     struct bitfield **out, struct err *e)
{
    struct bitfield *chosen = bitfield_new((uint32_t)m->file_count);
    char *copy = mem_strdup(only), *rest = copy;
    int rv = 0;

    if (only == NULL) {
        bitfield_set_all(chosen);
    }
    while (rv == 0 && rest != NULL) {
        rv = choose_word(m, strsep(&rest, "\n"), chosen, e);
    }
    free(copy);
    if (rv < 0) {
        bitfield_free(chosen);
        return rv;
    }
    *out = chosen;
    return 0;
}
