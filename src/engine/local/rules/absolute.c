/* SPDX-License-Identifier: MIT */
/* absolute: recognizes the lines of a .p2pignore that are absolute paths into
 * its directory. The folder's former paths count too, so that moving it
 * publishes nothing. */
#include "config.h"

#include "engine/local/rules/absolute.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/rules/noted.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/ignore.h"

struct absolute_place {
    struct ignore_place base; /* must be first */
    const struct rules *rules;
    const struct rules_directory *directory;
    char *real_top; /* or NULL */
};

/* The first `length` bytes of a line, with a leading "~/" expanded; free(). */
static char *expand(const char *line, size_t length)
{
    const char *home = getenv("HOME");

    if (home != NULL && strncmp(line, "~/", 2) == 0) {
        return mem_printf("%s%.*s", home, (int)length - 1, line + 1);
    }
    return mem_strndup(line, length);
}

static bool begins_with_directory(const char *rest,
                                  const struct rules_directory *d)
{
    return d->parent == NULL || (strncmp(rest, d->path, d->prefix - 1) == 0 &&
                                 rest[d->prefix - 1] == '/');
}

/* The folder's present path wins over a former one, and of those the longest.
 */
static size_t measure(const struct ignore_place *place, const char *line)
{
    const struct absolute_place *p = (const struct absolute_place *)place;
    struct profiledb *db = p->rules->setup.db;
    bool is_present = false;
    size_t length = 0;

    for (const char *at = strchr(line + 1, '/');
         !is_present && at != NULL && at - line < PATH_MAX;
         at = strchr(at + 1, '/')) {
        char *top;

        if (!begins_with_directory(at + 1, p->directory)) {
            continue;
        }
        top = expand(line, (size_t)(at - line));
        is_present =
            text_equal(top, p->rules->top) || text_equal(top, p->real_top);
        if (is_present || (db != NULL && noted_was_shared(db, top))) {
            length = (size_t)(at - line) + p->directory->prefix;
        }
        free(top);
    }
    return length;
}

struct ignore *absolute_parse(const struct rules *r,
                              const struct rules_directory *d, const char *text)
{
    const struct absolute_place place = {
        {measure}, r, d, realpath(r->top, NULL)};
    struct ignore *patterns = ignore_parse_at(text, &place.base);

    free(place.real_top);
    return patterns;
}
