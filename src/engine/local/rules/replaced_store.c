/* SPDX-License-Identifier: MIT */
/* replaced_store: writes the rows of replaced_lines.h, before a .p2pignore is
 * replaced; declared in rules.h. */
#include "config.h"

#include "engine/local/rules/rules_internal.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "engine/local/index/profiledb.h"
#include "engine/local/rules/directories.h"
#include "engine/local/rules/ignorefile.h"
#include "engine/local/rules/lastnested.h"
#include "engine/local/rules/noted.h"
#include "engine/local/rules/patterns.h"
#include "engine/local/rules/plain.h"
#include "engine/local/rules/replaced_lines.h"
#include "engine/local/rules/rows.h"
#include "engine/local/rules/ruleset.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/ignore_lines.h"

/* Returns the former texts of `d` once `after` has replaced `before`, each
 * behind a separator; free(). Only lines that no other text covers are added,
 * so a folder does not get slower with each update. */
static char *list_former_texts(const struct rules_directory *d,
                               const char *before, const char *after,
                               const char *extra)
{
    char *uncovered = ignore_lines_uncovered(before, after);
    char *lost = mem_printf("%s%s", uncovered, extra != NULL ? extra : "");
    char *list = mem_strdup(""), *result;
    bool needs_own_text;

    for (size_t i = 0; d->replaced != NULL && i < d->replaced->count; i++) {
        const char *former = d->replaced->texts[i];
        char *longer = mem_printf("%s" REPLACED_SEPARATOR "%s", list, former);
        char *rest = ignore_lines_uncovered(lost, former);

        free(list);
        free(lost);
        list = longer;
        lost = rest;
    }
    needs_own_text =
        *lost != '\0' && (*list == '\0' || strstr(lost, "\n!") != NULL);
    result = mem_printf("%s%s%s", list,
                        needs_own_text ? REPLACED_SEPARATOR : "", lost);
    free(list);
    free(lost);
    free(uncovered);
    return result;
}

static bool is_deletion(const struct rules_replacement *x)
{
    return x->source == NULL && x->text == NULL;
}

/* Returns the text that the .p2pignore gets; free(). An unusable file counts as
 * empty, so that it ends no line. */
static char *read_new_text(const struct rules_replacement *x)
{
    char *text = NULL;

    if (x->source == NULL) {
        return mem_strdup(is_deletion(x) ? REPLACED_BY_NOTHING : x->text);
    }
    (void)ignorefile_read(x->source, &text, NULL);
    return text != NULL ? text : mem_strdup("");
}

/* A restored file leaves the item as it was. free(). */
static char *describe_item(const struct rules_directory *d,
                           const struct item_record *copy)
{
    if (copy != NULL) {
        return arrived_files_encode(d, copy);
    }
    return mem_strdup(d->replaced != NULL ? d->replaced->item.text : "");
}

/* The last text must be the one that arrives, since any difference from it
 * counts as an edit. A deleted file leaves none, since that would withdraw
 * files that arrive later. The row follows its directory by the new sample. */
static void store_last_text(const struct rules *r,
                            const struct rules_directory *d,
                            const struct rules_replacement *x,
                            const char *after)
{
    struct profiledb *db = r->setup.db;
    const char *source = x->source, *text = is_deletion(x) ? "" : after;

    if (source != NULL && r->fd < 0) { /* a new download, still in staging */
        char *files =
            mem_strndup(source, (size_t)(strrchr(source, '/') - source));

        lastnested_store_text_of(db, d->absolute, text, files);
        free(files);
        return;
    }
    lastnested_store_text(db, d->absolute, text);
    if (rules_get_patterns_state(db, d->absolute) != LASTIGNORE_NONE) {
        rules_remember_patterns(db, d->absolute, text);
    }
}

void rules_replace_patterns(struct rules *r, const struct rules_replacement *x)
{
    const struct rules_directory *d = patterns_load(
        r, directories_get(r, x->directory, strlen(x->directory)));
    /* A new download has nothing to do with the last patterns of its path. */
    const char *before = d->text != NULL && r->fd >= 0 ? d->text : "";
    char *after = read_new_text(x);
    char *own = d->replaced != NULL
                    ? mem_strdup(d->replaced->own_text)
                    : ignore_lines_minus(before, "", IGNORE_LINES_INCLUDING);
    char *foreign = ignore_lines_minus(after, own, IGNORE_LINES_INCLUDING);
    char *former = list_former_texts(d, before, after, x->extra_lines);
    char *item = describe_item(d, x->copy);
    char *row = mem_printf("%s" REPLACED_SEPARATOR "%s" REPLACED_SEPARATOR
                           "%s" REPLACED_SEPARATOR "%s%s",
                           item, before, after, own, former);
    const bool keeps_lines = *former != '\0';

    (void)rules_rows_set(&r->replaced, d->absolute,
                         keeps_lines || *foreign != '\0' ? row : NULL);
    if (keeps_lines || *foreign != '\0' || is_deletion(x)) {
        store_last_text(r, d, x, after);
    }
    if (keeps_lines) { /* they apply to a subfolder that is shared by itself */
        rules_note_folder(r->setup.db, r->top);
    }
    free(row);
    free(item);
    free(former);
    free(foreign);
    free(own);
    free(after);
}

struct rules *rules_load_to_replace(struct profiledb *db, const char *top)
{
    return ruleset_load(top,
                        &(struct rules_setup){.db = db, .never_freezes = true});
}

/* The last text of the missing file is stored with the folder around it. */
int rules_restore_patterns(struct profiledb *db, const char *path,
                           struct rules_replacement x, struct err *e)
{
    char *directory, *top;
    struct rules *r;
    size_t length;

    if (strcmp(plain_last_name(path), IGNORE_FILE) != 0 ||
        access(path, F_OK) == 0) {
        return 0;
    }
    directory = mem_strndup(path, (size_t)(strrchr(path, '/') - path));
    top = mem_strdup(directory);
    while (*top != '\0' && !noted_was_shared(db, top)) {
        *strrchr(top, '/') = '\0';
    }
    r = rules_load_to_replace(db, *top != '\0' ? top : directory);
    length = strlen(r->top);
    x.directory = directory + length + (directory[length] == '/');
    rules_replace_patterns(r, &x);
    rules_free(r);
    free(top);
    free(directory);
    return profiledb_flush(db, e);
}

static void renew_samples(struct rules *r)
{
    size_t cursor = 0;
    char *path = NULL;

    replaced_lines_store_moved(r);
    if (r->root->replaced != NULL) {
        lastnested_store_directory(r, r->root, true);
    }
    while (rules_rows_next(r->replaced.values, &cursor, &path) != NULL) {
        const char *inside = directories_inside(r, path);

        if (inside != NULL && *inside != '\0' && directories_exists(r, path)) {
            const struct rules_directory *d =
                patterns_load(r, directories_get(r, inside, strlen(inside)));

            if (d->problem == NULL) {
                lastnested_store_directory(r, d, true);
            }
        }
    }
}

void rules_sample_replaced(struct profiledb *db, const char *top)
{
    struct rules_rows rows;

    /* Most profiles have no such row, and each update comes here. */
    (void)rules_rows_load(&rows, db, mem_strdup(REPLACED_PREFIX));
    if (map_count(rows.values) > 0) {
        struct rules *r = rules_load_to_replace(db, top);

        renew_samples(r);
        rules_free(r);
    }
    rules_rows_close(&rows);
}
