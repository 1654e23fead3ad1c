/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/selection/selection.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "engine/local/index/pack.h"
#include "util/bitfield.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/ignore.h"
#include "wire/manifest.h"

enum { RENAME_SAMPLE = 32 /* files to sample when a directory vanishes */ };

/* A selection is the first node of a linked list of its words. */
struct file_selection {
    struct file_selection *next;
    enum selection_kind kind;
    char text[];
};

/* ---- The list of words -------------------------------------------------- */

/* Appends a word. Returns its `next` link, so that the caller can append more
 * without walking the list again. */
static struct file_selection **
add_word(struct file_selection **s, enum selection_kind kind, const char *text)
{
    while (*s != NULL) {
        s = &(*s)->next;
    }
    *s = mem_calloc(1, sizeof **s + strlen(text) + 1);
    (*s)->kind = kind;
    memcpy((*s)->text, text, strlen(text));
    return &(*s)->next;
}

static void add_unique(struct file_selection **s, enum selection_kind kind,
                       const char *text)
{
    if (!selection_has(*s, kind, text)) {
        add_word(s, kind, text);
    }
}

static bool is_word(const struct file_selection *w, enum selection_kind kind,
                    const char *text)
{
    return w->kind == kind && (text == NULL || strcmp(w->text, text) == 0);
}

/* Removes this word, or with NULL all words of that kind. */
static void drop_words(struct file_selection **s, enum selection_kind kind,
                       const char *text)
{
    while (*s != NULL) {
        struct file_selection *w = *s;

        if (is_word(w, kind, text)) {
            *s = w->next;
            free(w);
        } else {
            s = &w->next;
        }
    }
}

void selection_add(struct file_selection **s, enum selection_kind kind,
                   const char *typed)
{
    char *copy = mem_strdup(typed), *rest = copy;

    while (rest != NULL) {
        s = add_word(s, kind, strsep(&rest, "\n"));
    }
    free(copy);
}

void selection_append(struct file_selection **s,
                      const struct file_selection *more)
{
    for (; more != NULL; more = more->next) {
        s = add_word(s, more->kind, more->text);
    }
}

struct file_selection *selection_copy(const struct file_selection *s)
{
    struct file_selection *copy = NULL;

    selection_append(&copy, s);
    return copy;
}

void selection_clear(struct file_selection **s)
{
    while (*s != NULL) {
        drop_words(s, (*s)->kind, NULL);
    }
}

bool selection_has(const struct file_selection *s, enum selection_kind kind,
                   const char *word)
{
    while (s != NULL && !is_word(s, kind, word)) {
        s = s->next;
    }
    return s != NULL;
}

bool selection_equal(const struct file_selection *a,
                     const struct file_selection *b)
{
    while (a != NULL && b != NULL && is_word(a, b->kind, b->text)) {
        a = a->next;
        b = b->next;
    }
    return a == b;
}

struct file_selection *selection_merge(const struct file_selection *s,
                                       const struct file_selection *changes)
{
    struct file_selection *all = selection_copy(s), *merged = NULL;

    selection_append(&all, changes);
    for (const struct file_selection *w = all; w != NULL; w = w->next) {
        if (*w->text == '\0') {
            drop_words(&merged, w->kind, NULL);
        } else if (w->kind != SELECT_END_EXCEPTION) {
            add_unique(&merged, w->kind, w->text);
        }
        /* An exclusion removes its file's exception only if it is new, because
         * a follow rule repeats its exclusions at each update. */
        if (w->kind == SELECT_END_EXCEPTION ||
            (w->kind == SELECT_EXCLUDE &&
             !selection_has(s, w->kind, w->text))) {
            drop_words(&merged, SELECT_EXCEPTION, w->text);
        }
    }
    selection_clear(&all);
    if (!selection_has(merged, SELECT_EXCLUDE, NULL) &&
        !selection_has(merged, SELECT_ONLY, NULL)) {
        selection_clear(&merged);
    }
    return merged;
}

/* ---- Text --------------------------------------------------------------- */

static void add_line(char **lines, const char *text)
{
    char *before = *lines;

    *lines =
        before != NULL ? mem_printf("%s\n%s", before, text) : mem_strdup(text);
    free(before);
}

char *selection_words(const struct file_selection *s, enum selection_kind kind)
{
    char *lines = NULL;

    for (; s != NULL; s = s->next) {
        if (s->kind == kind && *s->text != '\0') {
            add_line(&lines, s->text);
        }
    }
    return lines;
}

struct file_selection *selection_parse(const char *stored)
{
    struct file_selection *s = NULL, **end = &s;
    char *copy = mem_strdup(stored), *rest = copy;

    for (const char *line; (line = strsep(&rest, "\n")) != NULL;) {
        end = *line != '\0' ? add_word(end, (uint8_t)*line, line + 1) : end;
    }
    free(copy);
    return s;
}

/* Each line has a newline before and after it. A pattern is stored
 * without its kind, and an empty pattern not at all. */
void selection_pack(struct buf *out, const struct file_selection *s)
{
    char *text = s != NULL ? mem_strdup("\n") : NULL;

    for (; s != NULL; s = s->next) {
        char *before = text;

        text = s->kind != SELECT_PATTERN
                   ? mem_printf("%s%c%s\n", before, s->kind, s->text)
                   : mem_printf(*s->text != '\0' ? "%s%s\n" : "%s%s", before,
                                s->text);
        free(before);
    }
    pack_text(out, text);
    free(text);
}

/* ---- Words and the paths of a manifest ---------------------------------- */

/* Returns the path in `m` that a word names, or NULL; free(). */
static char *resolve(const struct manifest *m, const char *word)
{
    char *path = NULL;

    (void)choice_resolve(m, word, strlen(word), &path, &(struct err){0});
    return path;
}

/* Whether `path` is a file of `m`. If so, `*file` is its index. */
static bool is_file(const struct manifest *m, const char *path, size_t *file)
{
    return path != NULL && choice_find(m, path, strlen(path), file) > 0 &&
           text_equal(m->files[*file].path, path);
}

static bool is_pattern(const struct manifest *m, const char *word)
{
    char *path = NULL;
    const bool is = choice_has_wildcard(word) &&
                    choice_resolve(m, word, strlen(word), &path,
                                   &(struct err){0}) == P2P_ENOENT;

    free(path);
    return is;
}

/* Returns the path that a word of a filter stands for, which may not exist in
 * `m`; free(). */
static char *path_of(const struct file_selection *w, const struct manifest *m)
{
    const char *word =
        w->text + (strncmp(w->text, "./", 2) == 0 ? 2 : strspn(w->text, "/"));
    const char *end = w->kind == SELECT_RENAMED ? strstr(word, "//") : NULL;
    char *path = end != NULL ? mem_strndup(word, (size_t)(end - word))
                             : resolve(m, word);

    return path != NULL ? path : mem_strdup(word);
}

/* Adds a pattern that matches exactly this path, with wildcards escaped. */
static void add_path(struct file_selection **patterns, const char *path)
{
    char *escaped = mem_calloc(2, strlen(path) + 1), *to = escaped;

    *to++ = '/';
    for (const char *at = path; *at != '\0'; *to++ = *at++) {
        if (strchr("\\*?[ ", *at) != NULL) {
            *to++ = '\\';
        }
    }
    add_unique(patterns, SELECT_PATTERN, escaped);
    free(escaped);
}

void selection_add_patterns(struct file_selection **patterns,
                            const struct manifest *m, const char *only)
{
    struct file_selection *words = NULL, *w;

    selection_add(&words, SELECT_ONLY, only);
    for (w = words; w != NULL; w = w->next) {
        if (is_pattern(m, w->text)) {
            add_unique(patterns, SELECT_PATTERN, w->text);
        }
    }
    /* A named directory is stored too: if all its files match a pattern, the
     * chosen files do not show that it was wanted as a whole. */
    for (w = words; *patterns != NULL && w != NULL; w = w->next) {
        char *path = resolve(m, w->text);

        if (path != NULL && !is_file(m, path, &(size_t){0})) {
            add_path(patterns, path);
        }
        free(path);
    }
    selection_clear(&words);
}

void selection_inherit_patterns(struct file_selection **patterns,
                                const struct file_selection *old)
{
    for (; old != NULL; old = old->next) {
        if (*old->text != '\0') {
            add_unique(patterns, SELECT_PATTERN, old->text);
        }
    }
}

void selection_respell(struct file_selection **changes,
                       const struct manifest *m)
{
    struct file_selection *typed = *changes;

    *changes = NULL;
    for (const struct file_selection *w = typed; w != NULL; w = w->next) {
        char *path = w->kind == SELECT_END_EXCEPTION ? path_of(w, m) : NULL;

        changes = add_word(changes, w->kind, path != NULL ? path : w->text);
        free(path);
    }
    selection_clear(&typed);
}

void selection_admit(struct file_selection **changes, const struct manifest *m,
                     const struct file_selection *filter, const char *only)
{
    char *copy = filter != NULL ? mem_strdup(only) : NULL, *rest = copy;
    struct bitfield *excluded =
        selection_excluded(copy != NULL ? filter : NULL, m);

    for (const char *line; (line = strsep(&rest, "\n")) != NULL;) {
        char *path = resolve(m, line);
        size_t file;

        if (is_file(m, path, &file)) {
            if (choice_has(excluded, file)) {
                add_word(changes, SELECT_EXCEPTION, path);
            }
        } else if (*line != '\0' && selection_has(filter, SELECT_ONLY, NULL)) {
            add_word(changes, SELECT_ONLY, line);
        }
        free(path);
    }
    bitfield_free(excluded);
    free(copy);
}

/* ---- Renamed directories ------------------------------------------------ */

/* Returns the text of an ONLY word, or of the ONLY word that a RENAMED word
 * comes from; NULL for other kinds. */
static const char *origin_of(const struct file_selection *w)
{
    const char *at = w->kind == SELECT_RENAMED ? strstr(w->text, "//") : NULL;

    return at != NULL ? at + 2 : w->kind == SELECT_ONLY ? w->text : NULL;
}

static bool names_files(const struct file_selection *w,
                        const struct manifest *m)
{
    char *path = path_of(w, m);
    const size_t count = choice_find(m, path, strlen(path), &(size_t){0});

    free(path);
    return count > 0;
}

static void add_renamed(struct file_selection **s, const char *path,
                        size_t length, const char *origin)
{
    char *text = mem_printf("%.*s//%s", (int)length, path, origin);

    add_unique(s, SELECT_RENAMED, text);
    free(text);
}

/* Whether `m` has a directory at this path that `old` did not have. If `old`
 * had one too, it counts as replaced when its first file is gone or changed. */
static bool is_new_directory(const char *path, size_t length,
                             const struct manifest *old,
                             const struct manifest *m)
{
    size_t before, now;
    const struct manifest_file *f = choice_find(old, path, length, &before) > 0
                                        ? &old->files[before]
                                        : NULL;

    return f == NULL || choice_find(m, f->path, strlen(f->path), &now) == 0 ||
           memcmp(m->files[now].root, f->root, sizeof f->root) != 0;
}

/* Looks in `m` for the file `f` of `old`, and adds its new directory as a
 * RENAMED word. The file must have the same content, and the same last `kept`
 * bytes of its path. Of several such files, the one with the longest common
 * path suffix is taken. */
static void follow_file(struct file_selection **s, const char *origin,
                        const struct manifest_file *f, size_t kept,
                        const struct manifest *old, const struct manifest *m)
{
    const size_t length = strlen(f->path);
    const char *best = NULL;

    for (size_t i = 0, most = kept; f->size > 0 && i < m->file_count; i++) {
        const char *path = m->files[i].path;
        size_t same = 0, end;

        if (memcmp(m->files[i].root, f->root, sizeof f->root) != 0) {
            continue;
        }
        end = strlen(path);
        while (same < MIN(end, length) &&
               path[end - 1 - same] == f->path[length - 1 - same]) {
            same++;
        }
        if (same >= most && is_new_directory(path, end - kept, old, m)) {
            best = path;
            most = same + 1;
        }
    }
    if (best != NULL) {
        add_renamed(s, best, strlen(best) - kept, origin);
    }
}

static void follow_word(struct file_selection **s,
                        const struct file_selection *w,
                        const struct manifest *old, const struct manifest *m)
{
    char *path = path_of(w, old);
    const size_t length = strlen(path);
    size_t first, count = choice_find(old, path, length, &first);

    if (count > 0 && !names_files(w, m)) {
        /* The old path is recorded too, so that selection_lost_word() knows
         * that the word once named files. */
        add_renamed(s, path, length, origin_of(w));
        for (size_t i = 0; i < count; i += count / RENAME_SAMPLE + 1) {
            const struct manifest_file *f = &old->files[first + i];

            follow_file(s, origin_of(w), f, strlen(f->path) - length, old, m);
        }
    }
    free(path);
}

/* The RENAMED words come first, so that repeating a follow rule's words gives
 * an equal selection. */
struct file_selection *selection_update(const struct file_selection *s,
                                        const struct file_selection *changes,
                                        const struct manifest *old,
                                        const struct manifest *m)
{
    struct file_selection *merged = selection_merge(s, changes), *next = NULL;

    for (const struct file_selection *w = merged; w != NULL; w = w->next) {
        if (origin_of(w) != NULL &&
            selection_has(merged, SELECT_ONLY, origin_of(w))) {
            if (w->kind == SELECT_RENAMED) {
                add_unique(&next, w->kind, w->text);
            }
            if (old != m) {
                follow_word(&next, w, old, m);
            }
        }
    }
    drop_words(&merged, SELECT_RENAMED, NULL);
    selection_append(&next, merged);
    selection_clear(&merged);
    return next;
}

const char *selection_lost_word(const struct file_selection *s,
                                const struct manifest *m)
{
    for (const struct file_selection *w = s; w != NULL; w = w->next) {
        const struct file_selection *v = s;

        while (w->kind == SELECT_RENAMED && v != NULL &&
               !(text_equal(origin_of(v), origin_of(w)) && names_files(v, m))) {
            v = v->next;
        }
        if (v == NULL) {
            return origin_of(w);
        }
    }
    return NULL;
}

/* ---- From words to files ------------------------------------------------ */

/* Compiles the words of one kind into a matcher. Returns NULL if `s` has
 * none. */
static struct ignore *compile(const struct file_selection *s,
                              const struct manifest *m,
                              enum selection_kind kind)
{
    struct file_selection *patterns = NULL;
    struct ignore *g;
    char *lines;

    /* A renamed path counts as an ONLY word, and is never a pattern. */
    for (; s != NULL; s = s->next) {
        if ((s->kind == SELECT_RENAMED ? SELECT_ONLY : s->kind) != kind ||
            *s->text == '\0') {
            continue;
        }
        if (kind == SELECT_PATTERN ||
            (kind != SELECT_EXCEPTION && s->kind == kind &&
             is_pattern(m, s->text))) {
            add_word(&patterns, SELECT_PATTERN, s->text);
        } else {
            char *path = path_of(s, m);

            add_path(&patterns, path);
            free(path);
        }
    }
    lines = selection_words(patterns, SELECT_PATTERN);
    g = lines != NULL ? choice_compile(lines) : NULL;
    selection_clear(&patterns);
    free(lines);
    return g;
}

struct selection_matcher selection_matcher_open(const struct file_selection *s,
                                                const struct manifest *m)
{
    return (struct selection_matcher){
        compile(s, m, SELECT_EXCLUDE), compile(s, m, SELECT_ONLY),
        compile(s, m, SELECT_EXCEPTION), compile(s, m, SELECT_PATTERN)};
}

void selection_matcher_close(struct selection_matcher *f)
{
    ignore_free(f->exclude);
    ignore_free(f->only);
    ignore_free(f->exception);
    ignore_free(f->patterns);
}

/* Whether the path matches, or a directory above it does. */
static bool path_matches(const struct ignore *g, const char *whole,
                         bool is_directory)
{
    char *path = mem_strdup(whole), *slash;
    bool matches = ignore_match(g, path, is_directory) == IGNORE_EXCLUDED;

    while (!matches && (slash = strrchr(path, '/')) != NULL) {
        *slash = '\0';
        matches = ignore_match(g, path, true) == IGNORE_EXCLUDED;
    }
    free(path);
    return matches;
}

static bool either_matches(const struct ignore *g, const char *path,
                           const char *other, bool is_directory)
{
    return g != NULL && (path_matches(g, path, is_directory) ||
                         (other != NULL && !text_equal(path, other) &&
                          path_matches(g, other, is_directory)));
}

bool selection_matcher_excludes(const struct selection_matcher *f,
                                const char *path, const char *other,
                                bool is_directory)
{
    return (either_matches(f->exclude, path, other, is_directory) ||
            (f->only != NULL &&
             !either_matches(f->only, path, other, is_directory))) &&
           !either_matches(f->exception, path, NULL, is_directory);
}

/* `follows_mismatch` says that the previous file did not match. If `f` is in
 * the same directory, its parent directories need not be tested again. */
static bool file_matches(const struct ignore *g, const struct manifest_file *f,
                         bool follows_mismatch)
{
    const char *slash = strrchr(f->true_path, '/');

    return follows_mismatch && slash != NULL &&
                   strncmp(f->true_path, f[-1].true_path,
                           (size_t)(slash - f->true_path) + 1) == 0
               ? ignore_match(g, f->true_path, false) == IGNORE_EXCLUDED
               : either_matches(g, f->true_path, NULL, false);
}

struct bitfield *selection_files(const struct file_selection *s,
                                 const struct manifest *m)
{
    struct bitfield *files = bitfield_new((uint32_t)m->file_count);
    struct selection_matcher f = selection_matcher_open(s, m);
    const bool has_patterns = selection_has(s, SELECT_PATTERN, NULL);

    bitfield_set_all(files);
    for (uint32_t i = 0; s != NULL && i < m->file_count; i++) {
        const char *true_path = m->files[i].true_path;

        if (has_patterns
                ? !file_matches(f.patterns, &m->files[i],
                                i > 0 && !choice_has(files, i - 1))
                : selection_matcher_excludes(
                      &f, m->files[i].path,
                      m->served_path != NULL ? m->served_path : true_path,
                      false)) {
            bitfield_clear(files, i);
        }
    }
    selection_matcher_close(&f);
    return files;
}

struct bitfield *selection_excluded(const struct file_selection *s,
                                    const struct manifest *m)
{
    struct bitfield *excluded = bitfield_new((uint32_t)m->file_count);
    struct bitfield *files = selection_files(s, m);

    bitfield_set_all(excluded);
    bitfield_subtract(excluded, files);
    bitfield_free(files);
    return excluded;
}

struct choice_sum selection_sum_excluded(const struct file_selection *s,
                                         const struct manifest *m)
{
    struct bitfield *excluded = selection_excluded(s, m);
    const struct choice_sum sum = choice_sum_all(m, excluded, NULL, false);

    bitfield_free(excluded);
    return sum;
}

struct bitfield *selection_excluded_extras(const struct file_selection *s,
                                           const struct manifest *m)
{
    struct bitfield *excluded = bitfield_new((uint32_t)m->extra_count);
    struct selection_matcher f = selection_matcher_open(s, m);

    for (uint32_t i = 0; s != NULL && i < m->extra_count; i++) {
        if (selection_matcher_excludes(&f, m->extras[i].path, NULL,
                                       m->extras[i].target == NULL)) {
            (void)bitfield_set(excluded, i);
        }
    }
    selection_matcher_close(&f);
    return excluded;
}

static int choose_word(const struct manifest *m, const char *word,
                       struct bitfield *chosen, struct err *e)
{
    size_t first = 0, count;
    char *path = NULL;
    int rv;

    if (is_pattern(m, word)) {
        struct file_selection *pattern = NULL;
        struct bitfield *files;

        add_word(&pattern, SELECT_PATTERN, word);
        files = selection_files(pattern, m);
        count = bitfield_count(files);
        choice_add(chosen, files);
        bitfield_free(files);
        selection_clear(&pattern);
        return count > 0 ? 0
                         : err_set(e, P2P_ENOENT,
                                   _("%s has no file that matches '%s'; "
                                     "'contents' shows what is in it"),
                                   m->true_name, word);
    }
    rv = choice_resolve(m, word, strlen(word), &path, e);
    count = path != NULL ? choice_find(m, path, strlen(path), &first) : 0;
    for (size_t i = first; i < first + count; i++) {
        (void)bitfield_set(chosen, (uint32_t)i);
    }
    free(path);
    return rv;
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
