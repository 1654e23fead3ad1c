/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/websearch.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "wire/httpreq.h"
#include "wire/manifest.h"

#define PARAMETER "q"

/* Long paths must not make the page larger than that of a folder. */
enum { PATH_BYTES_MAX = WEBPAGE_ROWS * WEBPAGE_NAME_MAX / 2 };

_Static_assert(WEBPAGE_SEARCH_MAX == 255 && WEBSEARCH_WORDS_MAX == 32,
               "webpage_words.c names them");

/* The matches that are kept to be shown. Their names are paths. */
struct matches {
    struct webpage_entry *entries; /* has room for WEBPAGE_ROWS */
    size_t count, path_bytes;
};

struct websearch {
    char *text;
    char *key;   /* spelling_loose_key() of the text */
    char *split; /* a copy of the key, into which `words` point */
    const char *words[WEBSEARCH_WORDS_MAX];
    size_t word_count;
    struct matches exact, others;
    size_t found; /* all matches, also those that are not kept */
};

/* A folder that is being searched. */
struct search_level {
    struct websearch *search;
    const struct manifest *manifest;
    const struct bitfield *left_out;
    /* Its path below the searched folder, and the key of that. Both are "" or
     * end with a slash. */
    const char *path, *key;
};

/* ---- The query ---------------------------------------------------------- */

/* Returns the decoded text, or NULL if it is malformed. */
static char *decode_text(const char *query)
{
    char *copy = mem_strdup(query), text[HTTPREQ_LINE_MAX];
    const char *rest = copy;
    int length;

    for (char *plus = copy; (plus = strchr(plus, '+')) != NULL;) {
        *plus = ' ';
    }
    length = httpreq_parameter(&rest, PARAMETER, text, sizeof text);
    free(copy);
    if (length < 0 || strlen(text) != (size_t)length) {
        return NULL;
    }
    return spelling_value(text);
}

static size_t count_characters(const char *utf8)
{
    size_t count = 0;

    for (; *utf8 != '\0'; utf8++) {
        count += (*utf8 & 0xc0) != 0x80;
    }
    return count;
}

/* A word matches anywhere in a name, so "*.pdf" means the same as ".pdf".
 * Returns false if there are too many words. */
static bool split_words(struct websearch *s)
{
    for (char *rest = s->split; rest != NULL;) {
        const char *word = strsep(&rest, " /*");

        if (*word == '\0') {
            continue;
        }
        if (s->word_count == WEBSEARCH_WORDS_MAX) {
            return false;
        }
        s->words[s->word_count++] = word;
    }
    return true;
}

bool websearch_parse(const char *query, struct websearch **out)
{
    struct websearch *s;
    char *text;
    bool is_valid;

    *out = NULL;
    if (strncmp(query, PARAMETER "=", strlen(PARAMETER "=")) != 0) {
        return true;
    }
    text = decode_text(query);
    if (text == NULL || count_characters(text) > WEBPAGE_SEARCH_MAX) {
        free(text);
        return false;
    }
    s = mem_calloc(1, sizeof *s);
    s->text = text;
    s->key = spelling_loose_key(text);
    s->split = mem_strdup(s->key);
    s->exact.entries = mem_calloc(WEBPAGE_ROWS, sizeof *s->exact.entries);
    s->others.entries = mem_calloc(WEBPAGE_ROWS, sizeof *s->others.entries);
    is_valid = split_words(s);
    if (is_valid && s->word_count > 0) {
        *out = s;
    } else {
        websearch_free(s);
    }
    return is_valid;
}

void websearch_free(struct websearch *s)
{
    if (s == NULL) {
        return;
    }
    webpath_free_list(s->exact.entries, s->exact.count);
    webpath_free_list(s->others.entries, s->others.count);
    free(s->text);
    free(s->key);
    free(s->split);
    free(s);
}

/* ---- Matching ----------------------------------------------------------- */

static bool is_match(const struct search_level *in, const char *name_key)
{
    const struct websearch *s = in->search;
    bool is_in_name = false;

    for (size_t i = 0; i < s->word_count; i++) {
        if (strstr(name_key, s->words[i]) != NULL) {
            is_in_name = true;
        } else if (strstr(in->key, s->words[i]) == NULL) {
            return false;
        }
    }
    return is_in_name;
}

static void keep(struct matches *kept, const char *folder,
                 const struct webpage_entry *e)
{
    struct webpage_entry match = *e;

    if (kept->count < WEBPAGE_ROWS && kept->path_bytes < PATH_BYTES_MAX) {
        match.name = mem_printf("%s%s", folder, e->name);
        kept->path_bytes += strlen(match.name);
        kept->entries[kept->count++] = match;
    }
}

static void search_entry(void *level, const struct webpage_entry *e,
                         const struct webpath *p)
{
    const struct search_level *in = level;
    struct websearch *s = in->search;
    char *key = spelling_loose_key(e->name);

    if (is_match(in, key)) {
        s->found++;
        keep(strcmp(key, s->key) == 0 ? &s->exact : &s->others, in->path, e);
    }
    if (e->is_folder && in->manifest != NULL) {
        char *path = mem_printf("%s%s/", in->path, e->name);
        char *path_key = mem_printf("%s%s/", in->key, key);
        struct search_level below = {s, in->manifest, in->left_out, path,
                                     path_key};

        webpath_visit(in->manifest, p, in->left_out, search_entry, &below);
        free(path);
        free(path_key);
    }
    free(key);
}

void websearch_add_folder(struct websearch *s, const struct manifest *m,
                          const struct webpath *folder,
                          const struct bitfield *left_out)
{
    struct search_level top = {s, m, left_out, "", ""};

    webpath_visit(m, folder, left_out, search_entry, &top);
}

void websearch_add_item(struct websearch *s, const char *path,
                        const struct webpage_entry *item,
                        const struct manifest *m,
                        const struct bitfield *left_out)
{
    char *key = spelling_loose_key(path);
    struct search_level in = {s, m, left_out, path, key};
    const struct webpath all = {.count = m != NULL ? m->file_count : 0,
                                .is_folder = item->is_folder};

    search_entry(&in, item, &all);
    free(key);
}

static void sort(const struct matches *kept)
{
    webpage_sort(
        &(struct webpage){.entries = kept->entries, .count = kept->count});
}

void websearch_fill_page(struct websearch *s, struct webpage *page)
{
    sort(&s->exact);
    sort(&s->others);
    for (size_t i = 0; i < s->others.count; i++) {
        keep(&s->exact, "", &s->others.entries[i]);
    }
    page->search = s->text;
    page->found = s->found;
    page->entries = s->exact.entries;
    page->count = s->exact.count;
}
