/* SPDX-License-Identifier: MIT */
/* words: what the user types after --only and --exclude, and the paths that the
 * manual says it matches. The engine's matcher is not used. */
#include "config.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "sim/lab/lab.h"
#include "util/mem.h"

static const char *const table[LAB_WORDS] = {
    /* Single files. */
    "raw/1.csv", "results/2.csv", "inbox/a.jpg", "trip/B.JPG", "dump.gz",
    /* Directories. */
    "raw", "raw/old", "results", "Results", "inbox", "trip", "photos",
    /* Patterns. */
    "*.csv", "*.CSV", "*.jpg", "raw/*.csv", "trip/*.jpg", "TRIP/*", "res*",
    "inbox/?.csv", "note*.txt"};

/* A word also matches what is below a match. Only a pattern without a slash may
 * match at any depth. */
static bool matches(const char *word, const char *path)
{
    const int flags = FNM_PATHNAME | FNM_LEADING_DIR | FNM_CASEFOLD;
    const bool is_anchored =
        strpbrk(word, "*?") == NULL || strchr(word, '/') != NULL;

    while (fnmatch(word, path, flags) != 0) {
        path = strchr(path, '/');
        if (is_anchored || path == NULL) {
            return false;
        }
        path++;
    }
    return true;
}

word_set words_matching(word_set words, unsigned path)
{
    word_set found = 0;

    for (unsigned w = 0; w < LAB_WORDS; w++) {
        if ((words >> w & 1) != 0 && matches(table[w], album_paths[path])) {
            found |= 1U << w;
        }
    }
    return found;
}

path_set words_match(word_set words)
{
    path_set paths = 0;

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        paths |= words_matching(words, i) != 0 ? lab_path(i) : 0;
    }
    return paths;
}

path_set words_select(struct typed_words words)
{
    const path_set only =
        words.only != 0 ? words_match(words.only) : LAB_ALL_PATHS;

    return only & ~words_match(words.exclude);
}

word_set words_unmatched(word_set words)
{
    const char *empty = world->empty_directory;

    for (unsigned i = 0; i < SIM_PATHS_MAX; i++) {
        if (study_newest()[i] != CONTENT_NONE) {
            words &= ~words_matching(words, i);
        }
    }
    for (unsigned w = 0; empty != NULL && w < LAB_WORDS; w++) {
        if (matches(table[w], empty)) {
            words &= ~(1U << w);
        }
    }
    return words;
}

bool words_are_files(word_set words)
{
    return words != 0 && words >> LAB_FILE_WORDS == 0;
}

word_set words_of_lines(const char *lines)
{
    char *copy = mem_strdup(lines), *rest = copy;
    word_set words = 0;

    while (rest != NULL) {
        const char *word = strsep(&rest, "\n");
        unsigned w = 0;

        while (strcmp(table[w], word) != 0) {
            if (++w == LAB_WORDS) {
                sim_fail("'%s' is not in the table of lab/words.c", word);
            }
        }
        words |= 1U << w;
    }
    free(copy);
    return words;
}

static void append_options(char **text, const char *option, word_set words)
{
    for (unsigned w = 0; w < LAB_WORDS; w++) {
        char *before = *text;

        if ((words >> w & 1) != 0) {
            *text = mem_printf("%s %s '%s'", before, option, table[w]);
            free(before);
        }
    }
}

char *words_options(struct typed_words typed)
{
    char *text = mem_strdup("");

    append_options(&text, "--only", typed.only);
    append_options(&text, "--exclude", typed.exclude);
    return text;
}
