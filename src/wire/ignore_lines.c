/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/ignore_lines.h"

#include <stdbool.h>
#include <stdlib.h>
#include <string.h>

#include "util/map.h"
#include "util/mem.h"

struct text_lines {
    char *memory;
    const char **all; /* without empty lines and comments */
    size_t count;
};

static struct text_lines split(const char *text)
{
    struct text_lines lines = {
        .memory = mem_strdup(text),
        .all = mem_calloc(strlen(text) / 2 + 1, sizeof *lines.all)};

    for (char *rest = lines.memory; rest != NULL;) {
        const char *line = strsep(&rest, "\n");

        if (*line != '\0' && *line != '#') {
            lines.all[lines.count++] = line;
        }
    }
    return lines;
}

static void close_lines(struct text_lines *lines)
{
    free(lines->all);
    free(lines->memory);
}

/* Returns room for any selection of the lines of `text`. */
static char *new_result(const char *text)
{
    return mem_calloc(strlen(text) + 2, 1);
}

static char *append(char *end, const char *line)
{
    return stpcpy(stpcpy(end, line), "\n");
}

/* Returns the number that `numbers` has for this line, which starts at 0. */
static size_t *number_of(struct map *numbers, const char *line)
{
    size_t *number = map_get_text(numbers, line);

    if (number == NULL) {
        number = mem_calloc(1, sizeof *number);
        (void)map_put_text(numbers, line, number);
    }
    return number;
}

char *ignore_lines_minus(const char *text, const char *other,
                         enum ignore_line_kinds kinds)
{
    struct text_lines own = split(text), others = split(other);
    struct map *counts = map_new();
    char *result = new_result(text), *end = result;

    for (size_t i = 0; i < others.count; i++) {
        ++*number_of(counts, others.all[i]);
    }
    for (size_t i = 0; i < own.count; i++) {
        size_t *count = number_of(counts, own.all[i]);
        const enum ignore_line_kinds kind = *own.all[i] == '!'
                                                ? IGNORE_LINES_INCLUDING
                                                : IGNORE_LINES_EXCLUDING;

        if (*count > 0) {
            --*count;
        } else if ((kinds & kind) != 0) {
            end = append(end, own.all[i]);
        }
    }
    map_free(counts, free);
    close_lines(&others);
    close_lines(&own);
    return result;
}

char *ignore_lines_common(const char *text, const char *other)
{
    char *extra = ignore_lines_minus(text, other, IGNORE_LINES_ALL);
    char *common = ignore_lines_minus(text, extra, IGNORE_LINES_ALL);

    free(extra);
    return common;
}

/* An exclusion in `others` covers the same line in `own` if each '!' line
 * behind it is behind that one too. Maps each exclusion to the index in `own`
 * below which that is so, and each '!' line to its last index there. */
static struct map *find_limits(const struct text_lines *own,
                               const struct text_lines *others)
{
    struct map *limits = map_new();
    size_t limit = own->count;

    for (size_t i = 0; i < own->count; i++) {
        if (*own->all[i] == '!') {
            *number_of(limits, own->all[i]) = i;
        }
    }
    for (size_t i = others->count; i-- > 0;) {
        size_t *number = number_of(limits, others->all[i]);
        const bool is_including = *others->all[i] == '!';

        if (is_including && *number < limit) {
            limit = *number;
        } else if (!is_including && *number < limit) {
            *number = limit;
        }
    }
    return limits;
}

char *ignore_lines_uncovered(const char *text, const char *other)
{
    struct text_lines own = split(text), others = split(other);
    struct map *limits = find_limits(&own, &others);
    char *result = new_result(text), *end = result;

    for (size_t i = 0; i < own.count; i++) {
        const char *line = own.all[i];
        const bool is_needed =
            *line == '!' ? end > result : i >= *number_of(limits, line);

        if (is_needed) {
            end = append(end, line);
        }
    }
    map_free(limits, free);
    close_lines(&others);
    close_lines(&own);
    return result;
}
