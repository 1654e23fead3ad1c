/* SPDX-License-Identifier: MIT */
/* words: what the user types after --only and --exclude, and the paths that the
 * manual says it matches. The engine's matcher is not used. */
#include "config.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>

#include "sim/lab/lab.h"
#include "util/mem.h"

static const char *const table[] = {
    /* Single files. */
    "raw/1.csv", "results/2.csv", "inbox/a.jpg", "trip/B.JPG", "dump.gz",
    /* Directories. */
    "raw", "raw/old", "results", "Results", "inbox", "trip", "photos",
    /* Patterns. */
    "*.csv", "*.CSV", "*.jpg", "raw/*.csv", "trip/*.jpg", "TRIP/*", "res*",
    "inbox/?.csv", "note*.txt"};

enum { WORDS = sizeof table / sizeof *table, FILE_WORDS = 5, ATTEMPTS = 8 };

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

    for (unsigned w = 0; w < WORDS; w++) {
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
    for (unsigned w = 0; empty != NULL && w < WORDS; w++) {
        if (matches(table[w], empty)) {
            words &= ~(1U << w);
        }
    }
    return words;
}

bool words_are_files(word_set words)
{
    return words != 0 && words >> FILE_WORDS == 0;
}

/* Mostly one that matches a file. */
static word_set choose_word(unsigned first)
{
    word_set word = 0;

    for (unsigned n = sim_chance(92) ? ATTEMPTS : 1; n > 0; n--) {
        word = 1U << (first + sim_below(WORDS - first));
        if ((words_match(word) & study_paths()) != 0) {
            break;
        }
    }
    return word;
}

/* A file's exact path would override an exclusion in the same command. */
struct typed_words words_choose(void)
{
    struct typed_words typed = {0};

    if (!world->is_folder) {
        return typed;
    }
    if (sim_chance(12)) {
        typed.exclude = choose_word(FILE_WORDS);
    }
    for (unsigned n = sim_chance(70) ? 1 + sim_chance(25) : 0; n > 0; n--) {
        typed.only |= choose_word(typed.exclude != 0 ? FILE_WORDS : 0);
    }
    return typed;
}

char *words_text(word_set words)
{
    char *text = NULL;

    for (unsigned w = 0; w < WORDS; w++) {
        char *before = text;

        if ((words >> w & 1) != 0) {
            text = before != NULL ? mem_printf("%s\n%s", before, table[w])
                                  : mem_strdup(table[w]);
            free(before);
        }
    }
    return text;
}
