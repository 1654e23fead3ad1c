/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/catalog/catalog_paths.h"

#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/manifest.h"

enum {
    MARK_LENGTH = 11, /* of "~5d1c0a93be" in a hashed name (name_escape.h) */
    /* The longest escaped character. A name that was cut to fit is less than
     * this below the limit. */
    CUT_SLACK = 12,
    ESCAPES_MAX = 2, /* a second name may be escaped once more */
};

static bool may_count(const struct catalog_file *f)
{
    return f->publisher != NULL || f->check < CATALOG_SIGNED;
}

/* ---- Files -------------------------------------------------------------- */

char *catalog_paths_name(const char *path, bool is_second)
{
    char *name = manifest_served_name(path, is_second);
    char *standin = name_escape_name(name);

    free(name);
    return standin;
}

/* Shortening can remove every separator from a served file's name. */
bool catalog_paths_may_be_served(const char *name)
{
    const bool may_be_shortened =
        strchr(name, '~') != NULL && strlen(name) > TEXT_COMPONENT_MAX / 2;

    return may_be_shortened || strstr(name, NAME_ESCAPE_SLASH) != NULL;
}

static void add(struct catalog_candidates *all, const struct catalog_file *f)
{
    if (f->is_directory || !may_count(f)) {
        return;
    }
    for (size_t i = 0; i < all->count; i++) {
        if (all->files[i] == f) {
            return;
        }
    }
    all->files = mem_resize(all->files, all->count + 1,
                            sizeof(const struct catalog_file *));
    all->files[all->count++] = f;
}

static void add_alike(void *all, struct catalog_file *f)
{
    add(all, f);
}

/* Takes `path`. Without a slash it is its own first name. */
static void add_named(struct catalog_candidates *all, const struct catalog *k,
                      char *path)
{
    for (int is_second = strchr(path, '/') == NULL; is_second < 2;
         is_second++) {
        char *name = catalog_paths_name(path, is_second);

        for (const struct catalog_file *f = catalog_named(k, name); f != NULL;
             f = catalog_next_named(f)) {
            add(all, f);
        }
        free(name);
    }
    free(path);
}

struct catalog_candidates catalog_paths_files(const struct catalog *k,
                                              const char *path)
{
    struct catalog_candidates all = {0};
    struct spelling_search s;
    char *flat;

    add_named(&all, k, mem_strdup(path));
    add_named(&all, k, name_escape_decode_path(path));
    add_named(&all, k, spelling_composed(path));
    add_named(&all, k, spelling_decomposed(path));
    if (strchr(path, '/') == NULL) {
        return all;
    }
    flat = name_escape_flat(path);
    spelling_search_init(&s, flat);
    catalog_visit_alike(k, &s, add_alike, &all);
    spelling_search_close(&s);
    free(flat);
    return all;
}

bool catalog_paths_has_file(const struct catalog *k, const char *path)
{
    const struct catalog_candidates all = catalog_paths_files(k, path);

    free(all.files);
    return all.count > 0;
}

/* ---- Directories -------------------------------------------------------- */

/* A text that `is_cut` may end in half an escape, which is dropped. */
static void unescape(char *text, bool is_cut)
{
    const char *from = text;

    while (*from != '\0') {
        const int byte = *from == '%' ? hex_byte(from + 1) : -1;

        if (byte > 0) {
            *text++ = (char)byte;
            from += 3;
        } else if (is_cut && *from == '%' && strnlen(from, 3) < 3) {
            break;
        } else {
            *text++ = *from++;
        }
    }
    *text = '\0';
}

static bool begins_with(const char *text, const char *prefix, bool is_cut)
{
    const size_t length = strlen(prefix);

    return strncmp(text, prefix, is_cut ? strnlen(text, length) : length) == 0;
}

/* Try `text` as it is, and after undoing each round of escapes. Takes it. */
static bool reads_below(char *text, const char *prefix, bool is_cut)
{
    bool is = begins_with(text, prefix, is_cut);

    for (int i = 0; !is && i < ESCAPES_MAX; i++) {
        unescape(text, is_cut);
        is = begins_with(text, prefix, is_cut);
    }
    free(text);
    return is;
}

/* Whether a hash stands in `name` right before `end`, which may be NULL. */
static bool has_mark_before(const char *name, const char *end)
{
    return end != NULL && end - name >= MARK_LENGTH &&
           end[-MARK_LENGTH] == '~' &&
           strspn(end - MARK_LENGTH + 1, "0123456789abcdef") == MARK_LENGTH - 1;
}

bool catalog_paths_may_be_below(const char *name, const char *prefix)
{
    const size_t length = strlen(name);
    const char *dot = strrchr(name, '.');
    const bool has_inner_mark = has_mark_before(name, dot);

    if (strpbrk(name, "%~") == NULL) {
        return begins_with(name, prefix, false);
    }
    /* It may have been cut and hashed twice; only its beginning is sure. */
    if (length > TEXT_COMPONENT_MAX - CUT_SLACK &&
        (has_inner_mark || has_mark_before(name, name + length))) {
        return reads_below(mem_strndup(name, strcspn(name, "~")), prefix, true);
    }
    if (reads_below(mem_strdup(name), prefix, false)) {
        return true;
    }
    /* The last dot, before which the hash stands, may be a directory's. */
    return has_inner_mark &&
           reads_below(
               mem_printf("%.*s%s", (int)(dot - name - MARK_LENGTH), name, dot),
               prefix, false);
}

const struct catalog_file *catalog_paths_next_below(const struct catalog *k,
                                                    const char *prefix,
                                                    size_t *cursor)
{
    const struct catalog_file *f;

    do {
        f = catalog_next(k, cursor);
    } while (f != NULL && !(f->path == NULL && may_count(f) &&
                            catalog_paths_may_be_below(f->name, prefix)));
    return f;
}

bool catalog_paths_is_prefix(const char *words)
{
    const size_t length = strlen(words), end = strlen(NAME_ESCAPE_SLASH);

    return length > end && strcmp(words + length - end, NAME_ESCAPE_SLASH) == 0;
}

static bool ends_in_slash(const char *typed)
{
    const char *slash = typed != NULL ? strrchr(typed, '/') : NULL;

    return slash != NULL && slash[1] == '\0';
}

static bool is_ascii(const char *text)
{
    while (*text != '\0' && (unsigned char)*text < 0x80) {
        text++;
    }
    return *text == '\0';
}

char *catalog_paths_prefix(const char *path)
{
    char *decoded = name_escape_decode_path(path);
    char *flat = name_escape_flat(decoded);
    char *prefix = mem_printf("%s" NAME_ESCAPE_SLASH, flat);

    free(flat);
    free(decoded);
    return prefix;
}

char *catalog_paths_directory_in(const char *path, const char *words)
{
    const char *end = strchr(path, '/');
    char *directory, *decoded;

    for (const char *at = words; end != NULL && (at = strchr(at, '/')) != NULL;
         at++) {
        end = strchr(end + 1, '/');
    }
    if (end == NULL) {
        return NULL;
    }
    directory = mem_strndup(path, (size_t)(end - path));
    decoded = name_escape_decode_path(directory);
    if (strcmp(directory, words) != 0 &&
        !spelling_is_equivalent(decoded, words)) {
        mem_set_string(&directory, NULL);
    }
    free(decoded);
    return directory;
}

static char *spelled_exactly(const char *path, const char *words)
{
    const size_t length = strlen(words);

    return strncmp(path, words, length) == 0 && path[length] == '/'
               ? mem_strdup(words)
               : NULL;
}

static char *spelled_alike(const char *path, const char *words)
{
    const bool may_differ =
        strchr(path, '%') != NULL || !(is_ascii(path) || is_ascii(words));

    return may_differ ? catalog_paths_directory_in(path, words) : NULL;
}

static char *spelled_as_prefix(const char *path, const char *words)
{
    for (const char *at = path; (at = strchr(at, '/')) != NULL; at++) {
        char *directory = mem_strndup(path, (size_t)(at + 1 - path));

        if (name_escape_is_flat(directory, words)) {
            directory[at - path] = '\0';
            return directory;
        }
        free(directory);
    }
    return NULL;
}

static char *find_directory(const struct catalog *k, const char *words,
                            char *(*match)(const char *path, const char *words))
{
    const struct catalog_file *f;
    char *found = NULL;

    for (size_t at = 0; found == NULL && (f = catalog_next(k, &at)) != NULL;) {
        if (f->path != NULL && may_count(f)) {
            found = match(f->path, words);
        }
    }
    return found;
}

char *catalog_paths_directory(const struct catalog *k, const char *words)
{
    char *found = find_directory(k, words, spelled_exactly);

    if (found != NULL) {
        return found;
    }
    return find_directory(k, words,
                          catalog_paths_is_prefix(words) ? spelled_as_prefix
                                                         : spelled_alike);
}

/* Takes `words`. */
static char *try_prefix(const struct catalog *k, char *words)
{
    char *prefix = catalog_paths_is_prefix(words) ? name_escape_flat(words)
                                                  : catalog_paths_prefix(words);

    if (catalog_paths_next_below(k, prefix, &(size_t){0}) == NULL) {
        mem_set_string(&prefix, NULL);
    }
    free(words);
    return prefix;
}

char *catalog_paths_find_prefix(const struct catalog *k, const char *words)
{
    char *prefix;

    if (!name_escape_is_file_name(words, strcspn(words, "/"))) {
        return NULL;
    }
    prefix = try_prefix(k, mem_strdup(words));
    if (prefix != NULL || is_ascii(words)) {
        return prefix;
    }
    prefix = try_prefix(k, spelling_composed(words));
    return prefix != NULL ? prefix : try_prefix(k, spelling_decomposed(words));
}

static bool has_directory(const struct catalog *k, const char *words)
{
    char *found = catalog_paths_directory(k, words);
    bool has;

    found = found != NULL ? found : catalog_paths_find_prefix(k, words);
    has = found != NULL;
    free(found);
    return has;
}

bool catalog_paths_has(const struct catalog *k, const char *words)
{
    return catalog_paths_has_file(k, words) || has_directory(k, words);
}

bool catalog_paths_is_typed_directory(const struct catalog *k,
                                      const char *words, const char *as_typed)
{
    return ends_in_slash(as_typed) && has_directory(k, words);
}

bool catalog_paths_prefers_directory(const struct catalog *k, const char *words,
                                     const char *as_typed)
{
    const struct catalog_file *f = catalog_find(k, words, &(struct err){0});

    if (catalog_fit(k, words) < SPELLING_SAME_NFC) {
        return has_directory(k, words);
    }
    return f != NULL && !f->is_directory &&
           catalog_paths_is_typed_directory(k, words, as_typed);
}
