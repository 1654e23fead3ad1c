/* SPDX-License-Identifier: MIT */
/* An update stores the text that it brings. Whatever differs from that text
 * later is an edit on this computer: an exclusion that is gone has ended, also
 * in the former texts, and a new '!' line is appended to each of them. The next
 * update makes those edits permanent. */
#include "config.h"

#include "engine/local/rules/replaced_lines.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/rules/absolute.h"
#include "engine/local/rules/rows.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/ignore_lines.h"

enum { FIELD_ITEM, FIELD_BEFORE, FIELD_ARRIVED, FIELD_OWN, FIELDS };

/* A damaged row may have had any pattern. A share that finds no file at all
 * fails before it knows which ones are published, so one file is exempt. */
#define UNKNOWN_LINES "*\n!/" IGNORE_FILE "\n"

/* Any present line may have arrived. The new row is stored at once, so that a
 * later edit counts. Returns it; free(). */
static char *replace_damaged(struct rules *r, const struct rules_directory *d)
{
    const char *present = d->text != NULL ? d->text : "";
    char *row =
        mem_printf(REPLACED_SEPARATOR
                   "%s" REPLACED_SEPARATOR
                   "%s" REPLACED_SEPARATOR REPLACED_SEPARATOR UNKNOWN_LINES,
                   present, present);

    (void)rules_rows_set(&r->replaced, d->absolute, row);
    return row;
}

/* Takes `text`. */
static void add_text(struct replaced_lines *lines, char *text)
{
    lines->texts =
        mem_resize(lines->texts, lines->count + 1, sizeof *lines->texts);
    lines->texts[lines->count++] = text;
}

/* `rest` has the former texts of the row. */
static void apply_edits(struct replaced_lines *lines, const char *present,
                        const char *const fields[FIELDS], char *rest)
{
    /* The row is stored first, and a kill may have prevented the update. */
    const char *unedited = strcmp(present, fields[FIELD_BEFORE]) == 0
                               ? present
                               : fields[FIELD_ARRIVED];
    char *ended = ignore_lines_minus(unedited, present, IGNORE_LINES_EXCLUDING);
    char *added = ignore_lines_minus(present, unedited, IGNORE_LINES_INCLUDING);
    char *own = ignore_lines_common(fields[FIELD_OWN], present);

    lines->own_text = mem_printf("%s%s", own, added);
    while (rest != NULL) {
        char *text = ignore_lines_minus(strsep(&rest, REPLACED_SEPARATOR),
                                        ended, IGNORE_LINES_ALL);

        add_text(lines, mem_printf("%s%s", text, added));
        free(text);
    }
    free(own);
    free(added);
    free(ended);
}

void replaced_lines_load(struct rules *r, struct rules_directory *d,
                         const char *origin)
{
    const char *row = map_get_text(r->replaced.values, origin);
    struct replaced_lines *lines = mem_calloc(1, sizeof *lines);
    char *copy =
        text_equal(row, ROW_UNKNOWN) ? replace_damaged(r, d) : mem_strdup(row);
    const char *fields[FIELDS];
    char *rest = copy;

    for (size_t i = 0; i < FIELDS; i++) {
        fields[i] = rest != NULL ? strsep(&rest, REPLACED_SEPARATOR) : "";
    }
    lines->origin = mem_strdup(origin);
    arrived_files_decode(d, fields[FIELD_ITEM], &lines->item);
    /* Losing the file is no edit: its last text stands in for it. */
    apply_edits(lines, d->text != NULL ? d->text : fields[FIELD_ARRIVED],
                fields, rest);
    lines->own = absolute_parse(r, d, lines->own_text);
    lines->patterns = mem_calloc(lines->count + 1, sizeof(struct ignore *));
    for (size_t i = 0; i < lines->count; i++) {
        lines->patterns[i] = absolute_parse(r, d, lines->texts[i]);
    }
    d->replaced = lines;
    r->has_replaced = true;
    free(copy);
}

/* The rows of its subdirectories follow too, unless they have their own. */
void replaced_lines_store_moved(struct rules *r)
{
    const struct rules_directory *d;
    size_t cursor = 0;

    while ((d = map_next(r->directories, &cursor, NULL, NULL)) != NULL) {
        if (d->replaced != NULL &&
            strcmp(d->replaced->origin, d->absolute) != 0) {
            const struct rows_move copy = {r->setup.db, d->replaced->origin,
                                           d->absolute, .is_copy = true};

            (void)rules_rows_move(&copy, REPLACED_PREFIX);
        }
    }
}

int replaced_lines_open(struct rules *r)
{
    r->arrived = map_new();
    return rules_rows_load(&r->replaced, r->setup.db,
                           mem_strdup(REPLACED_PREFIX));
}

static void free_set(void *set)
{
    map_free(set, NULL);
}

void replaced_lines_close(struct rules *r)
{
    map_free(r->arrived, free_set);
    rules_rows_close(&r->replaced);
}

void replaced_lines_free(struct replaced_lines *lines)
{
    if (lines == NULL) {
        return;
    }
    for (size_t i = 0; i < lines->count; i++) {
        ignore_free(lines->patterns[i]);
        free(lines->texts[i]);
    }
    free(lines->patterns);
    free(lines->texts);
    ignore_free(lines->own);
    free(lines->own_text);
    free(lines->origin);
    arrived_files_close(&lines->item);
    free(lines);
}

struct ignore_hit replaced_lines_find(const struct rules_directory *d,
                                      const char *inside, bool is_directory)
{
    for (size_t i = 0; d->replaced != NULL && i < d->replaced->count; i++) {
        const struct ignore_hit hit =
            ignore_find(d->replaced->patterns[i], inside, is_directory);

        if (hit.verdict == IGNORE_EXCLUDED) {
            return hit;
        }
    }
    return (struct ignore_hit){0};
}
