/* SPDX-License-Identifier: MIT */
/* selection_words: the list of a selection's words, and its stored text. */
#include "config.h"

#include "engine/local/selection/selection_internal.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/pack.h"
#include "util/buf.h"
#include "util/map.h"
#include "util/mem.h"

/* The stored kind of an EXCLUDE word that is case-sensitive. */
enum { CASE_SENSITIVE_EXCLUDE = '-' };

/* ---- The list ----------------------------------------------------------- */

static struct file_selection **push(struct file_selection **s,
                                    const struct file_selection *like,
                                    const char *text)
{
    while (*s != NULL) {
        s = &(*s)->next;
    }
    *s = mem_calloc(1, sizeof **s + strlen(text) + 1);
    (*s)->kind = like->kind;
    (*s)->is_case_sensitive = like->is_case_sensitive;
    memcpy((*s)->text, text, strlen(text));
    return &(*s)->next;
}

struct file_selection **selection_push(struct file_selection **s,
                                       enum selection_kind kind,
                                       const char *text)
{
    return push(s, &(struct file_selection){.kind = kind}, text);
}

static bool is_word(const struct file_selection *w, enum selection_kind kind,
                    const char *text)
{
    return w->kind == kind && (text == NULL || strcmp(w->text, text) == 0);
}

static void unlink_first(struct file_selection **s)
{
    struct file_selection *w = *s;

    *s = w->next;
    free(w);
}

void selection_drop(struct file_selection **s, enum selection_kind kind,
                    const char *word)
{
    while (*s != NULL) {
        if (is_word(*s, kind, word)) {
            unlink_first(s);
        } else {
            s = &(*s)->next;
        }
    }
}

void selection_add(struct file_selection **s, enum selection_kind kind,
                   const char *typed)
{
    char *copy = mem_strdup(typed), *rest = copy;

    while (rest != NULL) {
        s = selection_push(s, kind, strsep(&rest, "\n"));
    }
    free(copy);
}

void selection_append(struct file_selection **s,
                      const struct file_selection *more)
{
    for (; more != NULL; more = more->next) {
        s = push(s, more, more->text);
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
        unlink_first(s);
    }
}

/* ---- Reading ------------------------------------------------------------ */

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
    while (a != NULL && b != NULL && is_word(a, b->kind, b->text) &&
           a->is_case_sensitive == b->is_case_sensitive) {
        a = a->next;
        b = b->next;
    }
    return a == b;
}

bool selection_withholds(const struct file_selection *s)
{
    return selection_has(s, SELECT_NO_HIDDEN, SELECT_EVERYTHING);
}

bool selection_is_filter(const struct file_selection *s)
{
    return selection_has(s, SELECT_EXCLUDE, NULL) ||
           selection_has(s, SELECT_ONLY, NULL) || selection_withholds(s);
}

bool selection_is_mark(const struct file_selection *w)
{
    switch (w->kind) {
    case SELECT_LOST:
    case SELECT_STRAY:
    case SELECT_OUTDATED:
    case SELECT_FORMER_PATH:
    case SELECT_VANISHED_ONLY:
    case SELECT_VANISHED_EXCLUDE:
        return true;
    default:
        return w->kind == SELECT_COVERED_WORD || w->kind == SELECT_COVERED_FILE;
    }
}

bool selection_has_marks(const struct file_selection *s)
{
    while (s != NULL && !selection_is_mark(s)) {
        s = s->next;
    }
    return s != NULL;
}

bool selection_is_only(const struct file_selection *w)
{
    switch (w->kind) {
    case SELECT_GET:
        return strcmp(w->text, SELECT_NOTHING) != 0;
    case SELECT_ONLY:
    case SELECT_ALSO:
    case SELECT_EXCEPTION:
        return true;
    default:
        return false;
    }
}

static char *key_of(enum selection_kind kind, const char *text)
{
    return mem_printf("%c%s", kind, text);
}

/* Returns the set of the words, by their option and text. */
static struct map *list_typed(const struct file_selection *s)
{
    struct map *typed = map_new();

    for (; s != NULL; s = s->next) {
        if (selection_is_only(s) || s->kind == SELECT_EXCLUDE) {
            char *key =
                key_of(selection_is_only(s) ? SELECT_ONLY : s->kind, s->text);

            (void)map_put_text(typed, key, typed);
            free(key);
        }
    }
    return typed;
}

bool selection_words_differ(const struct file_selection *a,
                            const struct file_selection *b)
{
    struct map *left = list_typed(a), *right = list_typed(b);
    bool differ = map_count(left) != map_count(right);
    size_t at = 0, length;
    const void *key;

    while (!differ && map_next(left, &at, &key, &length) != NULL) {
        differ = map_get(right, key, length) == NULL;
    }
    map_free(left, NULL);
    map_free(right, NULL);
    return differ;
}

char *selection_stray_path(const struct file_selection *mark)
{
    char *path = mem_strdup(mark->text), *gap = strstr(path, "//");

    if (gap != NULL) {
        memmove(gap, gap + 1, strlen(gap));
    }
    return path;
}

/* ---- Merging ------------------------------------------------------------ */

/* Removes the repetitions of a word. It keeps its first position, and the
 * sensitivity to case of its last repetition. */
static void drop_repeated(struct file_selection **s)
{
    struct map *seen = map_new();

    while (*s != NULL) {
        char *key = key_of((*s)->kind, (*s)->text);
        struct file_selection *first = map_get_text(seen, key);

        if (first != NULL) {
            first->is_case_sensitive = (*s)->is_case_sensitive;
            unlink_first(s);
        } else {
            (void)map_put_text(seen, key, *s);
            s = &(*s)->next;
        }
        free(key);
    }
    map_free(seen, NULL);
}

/* Returns the words of `all` that no later one removes. */
static struct file_selection *apply_removals(const struct file_selection *all,
                                             const struct file_selection *old)
{
    struct file_selection *words = NULL, **end = &words;

    for (const struct file_selection *w = all; w != NULL; w = w->next) {
        /* An exclusion removes its file's exception only if it is new, because
         * a follow rule repeats its exclusions at each update. */
        const bool ends_exception = w->kind == SELECT_END_EXCEPTION ||
                                    (w->kind == SELECT_EXCLUDE &&
                                     !selection_has(old, w->kind, w->text));

        if (ends_exception) {
            selection_drop(&words, SELECT_EXCEPTION, w->text);
            end = &words;
        }
        if (*w->text == '\0') {
            selection_drop(&words, w->kind, NULL);
            end = &words;
        } else if (w->kind != SELECT_END_EXCEPTION && !selection_is_mark(w)) {
            end = push(end, w, w->text);
        }
    }
    drop_repeated(&words);
    return words;
}

static bool keeps_only_words(const struct file_selection *words,
                             const struct file_selection *old)
{
    for (; old != NULL; old = old->next) {
        if (old->kind == SELECT_ONLY &&
            !selection_has(words, SELECT_ONLY, old->text)) {
            return false;
        }
    }
    return selection_has(words, SELECT_ONLY, NULL);
}

static void drop_needless(struct file_selection **words,
                          const struct file_selection *old)
{
    if (!selection_has(old, SELECT_GET, NULL) ||
        selection_has(*words, SELECT_GET, SELECT_EVERYTHING) ||
        selection_has(*words, SELECT_ONLY, NULL)) {
        selection_drop(words, SELECT_GET, NULL);
    }
    for (const struct file_selection *w = *words; w != NULL; w = w->next) {
        if (w->kind == SELECT_GET && selection_is_only(w)) {
            selection_drop(words, SELECT_GET, SELECT_NOTHING);
            break;
        }
    }
    if (!keeps_only_words(*words, old)) {
        selection_drop(words, SELECT_ALSO, NULL);
    }
    if (!selection_is_filter(*words)) {
        selection_drop(words, SELECT_EXCEPTION, NULL);
    }
}

struct file_selection *selection_merge(const struct file_selection *s,
                                       const struct file_selection *changes)
{
    struct file_selection *all = selection_copy(s), *merged, **end = &merged;

    selection_append(&all, changes);
    merged = apply_removals(all, s);
    drop_needless(&merged, s);
    for (; merged != NULL && s != NULL; s = s->next) {
        if (selection_is_mark(s)) {
            end = push(end, s, s->text);
        }
    }
    selection_clear(&all);
    return merged;
}

/* ---- Text --------------------------------------------------------------- */

char *selection_words(const struct file_selection *s, enum selection_kind kind)
{
    char *text = NULL;
    struct buf lines;

    buf_init(&lines, PACK_MAX);
    for (; s != NULL; s = s->next) {
        if (s->kind == kind && *s->text != '\0') {
            (void)buf_printf(&lines, "%s\n", s->text);
        }
    }
    if (buf_length(&lines) > 0) {
        text = mem_strndup((char *)buf_head(&lines), buf_length(&lines) - 1);
    }
    buf_close(&lines);
    return text;
}

struct file_selection *selection_parse(const char *stored)
{
    static const struct file_selection sensitive = {.kind = SELECT_EXCLUDE,
                                                    .is_case_sensitive = true};
    struct file_selection *s = NULL, **end = &s;
    char *copy = mem_strdup(stored), *rest = copy;

    for (const char *line; (line = strsep(&rest, "\n")) != NULL;) {
        if (*line == CASE_SENSITIVE_EXCLUDE) {
            end = push(end, &sensitive, line + 1);
        } else if (*line != '\0') {
            end = selection_push(end, (uint8_t)*line, line + 1);
        }
    }
    free(copy);
    return s;
}

void selection_pack(struct buf *out, const struct file_selection *s)
{
    struct buf text;

    buf_init(&text, PACK_MAX);
    for (const struct file_selection *w = s; w != NULL; w = w->next) {
        const int kind =
            w->is_case_sensitive ? CASE_SENSITIVE_EXCLUDE : (int)w->kind;

        (void)buf_printf(&text, "%c%s\n", kind, w->text);
    }
    (void)buf_append(&text, "", 1);
    pack_text(out, s != NULL ? (char *)buf_head(&text) : NULL);
    buf_close(&text);
}
