/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/sharing_ignore.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>

#include "engine/core/diary/receipt.h"
#include "engine/local/disk/treewalk.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/scan/share.h"
#include "engine/local/scan/tree.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/itemrecord.h"
#include "util/buf.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "wire/ignore.h"

/* Key in the table meta, with an empty value. */
#define INHERITED_KEY "patterns-inherited %s/%s%s" /* group, name, path */

/* The list of entries that the last share left out, if patterns excluded any of
 * them, or else NULL; free(). Sets `*is_whole` if the list is complete and its
 * paths are exact. */
static char *load_left_out(struct profiledb *db, const struct item_record *copy,
                           bool *is_whole)
{
    uint8_t *value = NULL;
    char *list = NULL;
    size_t size;

    if (copy != NULL && profiledb_get(db, PROFILEDB_RECEIPTS, copy->copy,
                                      INDEX_HASH, &value, &size) == 0) {
        struct receipt *r =
            receipt_new(copy->manifest->piece_count, value, size);
        const struct receipt_report *report = receipt_report(r);
        uint32_t lines = 0;

        if (report->left_out != NULL &&
            strstr(report->left_out, "ignored\t") != NULL) {
            list = mem_strdup(report->left_out);
            for (const char *c = list; *c != '\0'; c++) {
                lines += *c == '\n';
            }
            *is_whole =
                lines == report->left_out_count && strchr(list, '%') == NULL;
        }
        receipt_free(r);
    }
    free(value);
    return list;
}

bool sharing_ignore_had_exclusions(struct profiledb *db,
                                   const struct item_record *copy)
{
    char *list = load_left_out(db, copy, &(bool){false});
    const bool had = list != NULL;

    free(list);
    return had;
}

/* ---- Patterns from paths ------------------------------------------------- */

struct guess {
    struct treewalk walk;
    struct map *published; /* set of the paths in the last version */
    /* Maps a file extension to `published` if a published file has it, or to
     * `&patterns` once it has a pattern. */
    struct map *extensions;
    struct buf patterns;
};

static const char *find_extension(const char *path)
{
    const char *dot = strrchr(path, '.');

    return dot != NULL && dot > path && dot[-1] != '/' &&
                   strchr(dot, '/') == NULL
               ? dot
               : NULL;
}

static void add_pattern(struct guess *g, const char *prefix, const char *text)
{
    (void)buf_append_text(&g->patterns, prefix);
    for (const char *c = text; *c != '\0'; c++) {
        const bool is_special =
            strchr("*[\\\r\n", *c) != NULL || (*c == ' ' && c[1] == '\0');

        (void)buf_append(&g->patterns, is_special ? "?" : c, 1);
    }
    (void)buf_append_text(&g->patterns, "\n");
}

/* Add a pattern for `path`. If no published file has its extension, that
 * extension was probably excluded as a whole. */
static void exclude(struct guess *g, const char *path)
{
    const char *extension = find_extension(path);
    const void *use =
        extension != NULL ? map_get_text(g->extensions, extension) : NULL;

    if (extension == NULL || use == g->published) {
        add_pattern(g, "/", path);
    } else if (use == NULL) {
        (void)map_put_text(g->extensions, extension, &g->patterns);
        add_pattern(g, "*", extension);
    }
}

static enum leftout_cause judge(void *arg, const struct treewalk_entry *x)
{
    struct guess *g = arg;
    const enum leftout_cause rule = rules_ask_plain(x);

    if (rule == LEFTOUT_NONE && map_get_text(g->published, x->path) == NULL) {
        exclude(g, x->path);
        return LEFTOUT_IGNORED;
    }
    return S_ISDIR(x->status.st_mode) ? rule : LEFTOUT_IGNORED;
}

static int on_directory(void *arg, struct treewalk_dir *d)
{
    const struct guess *g = arg;

    return treewalk_read(&g->walk, d);
}

/* Build patterns that exclude what `left_out` lists as ignored. If that is
 * NULL, they exclude everything below `top` that the version `last` lacks.
 * free(). */
static char *guess_patterns(const char *top, const struct manifest *last,
                            const char *left_out)
{
    static const atomic_bool never;
    struct guess g = {.walk = {.cancel = &never,
                               .judge = judge,
                               .on_directory = on_directory,
                               .arg = &g},
                      .published = tree_collect_paths(last),
                      .extensions = map_new()};
    struct leftout_entry entry;
    char *text;

    buf_init(&g.patterns, SIZE_MAX / 2);
    for (size_t i = 0; i < last->file_count + last->extra_count; i++) {
        const char *extension =
            find_extension(i < last->file_count
                               ? last->files[i].true_path
                               : last->extras[i - last->file_count].true_path);

        if (extension != NULL) {
            (void)map_put_text(g.extensions, extension, g.published);
        }
    }
    if (left_out == NULL) {
        (void)treewalk_run(&g.walk,
                           open(top, O_RDONLY | O_DIRECTORY | O_CLOEXEC));
    }
    while (left_out != NULL && leftout_next(&left_out, &entry)) {
        if (entry.cause == LEFTOUT_IGNORED) {
            exclude(&g, entry.path);
        }
        free(entry.path);
    }
    (void)buf_append(&g.patterns, "", 1);
    text = mem_strdup((char *)buf_head(&g.patterns));
    buf_close(&g.patterns);
    map_free(g.extensions, NULL);
    map_free(g.published, NULL);
    return text;
}

/* ---- Recovering ---------------------------------------------------------- */

static bool has_patterns(const struct manifest *m)
{
    size_t i;

    return choice_find(m, IGNORE_FILE, strlen(IGNORE_FILE), &i) == 1 &&
           m->files[i].size > 0;
}

/* Whether a nested .p2pignore may have caused the exclusions in `left_out`. One
 * that ignores itself is missing from the version `last`. */
static bool has_nested_patterns(const struct share_scan *scan,
                                const struct manifest *last,
                                const char *left_out)
{
    struct rules *nested =
        rules_load(scan->tree->path,
                   &(struct rules_setup){.db = scan->db, .patterns = ""});
    struct leftout_entry entry;
    bool has = false;

    for (size_t i = 0; !has && i < last->file_count; i++) {
        has = rules_is_nested_file(last->files[i].true_path);
    }
    while (!has && leftout_next(&left_out, &entry)) {
        has =
            rules_is_nested_file(entry.path) ||
            rules_ask_private(nested, entry.path, true, false) != LEFTOUT_NONE;
        free(entry.path);
    }
    rules_free(nested);
    return has;
}

static bool derive(const struct share_scan *scan, const struct manifest *last)
{
    const struct item_record *base = scan->base;
    const char *top = scan->tree->path;
    char *place =
        base != NULL ? mem_join(base->directory, base->file_name) : NULL;
    const bool is_here = place != NULL && strcmp(place, top) == 0;
    bool is_whole = false, has;
    char *left_out = load_left_out(scan->db, base, &is_whole), *text = NULL;

    if (place != NULL && !is_here) {
        text = rules_read_patterns(place);
    }
    if (text == NULL && (has_patterns(last) ||
                         (left_out != NULL &&
                          !rules_have_verdicts(scan->db, scan->group, top) &&
                          !has_nested_patterns(scan, last, left_out)))) {
        text = guess_patterns(top, last, is_whole ? left_out : NULL);
    }
    has = text != NULL && *text != '\0';
    if (has) {
        rules_remember_patterns(scan->db, top, text);
    }
    free(text);
    free(left_out);
    free(place);
    return has;
}

static void set_inherited(const struct share_scan *scan, bool is_inherited)
{
    char *key =
        mem_printf(INHERITED_KEY, scan->group, scan->name, scan->tree->path);

    if (is_inherited) {
        profiledb_put(scan->db, PROFILEDB_META, key, strlen(key), "", 0);
    } else if (profiledb_get(scan->db, PROFILEDB_META, key, strlen(key), NULL,
                             NULL) == 0) {
        profiledb_delete(scan->db, PROFILEDB_META, key, strlen(key));
    }
    free(key);
}

char *sharing_ignore_describe_inherited(struct profiledb *db, const char *group,
                                        const char *name, const char *top)
{
    char *key = mem_printf(INHERITED_KEY, group, name, top), *text = NULL;

    if (profiledb_get(db, PROFILEDB_META, key, strlen(key), NULL, NULL) == 0) {
        text =
            mem_printf(_("%s looks like a copy of a folder with a .p2pignore, "
                         "whose patterns leave files out. Give it its own "
                         ".p2pignore, which may be empty, and share it again."),
                       top);
    }
    free(key);
    return text;
}

/* For a new item, an equal name proves nothing. */
static int recover_new(const struct share_scan *scan,
                       enum lastignore_state state, struct err *e)
{
    const struct tree *t = scan->tree;
    const int inherited = state == LASTIGNORE_NONE
                              ? rules_inherit_from_source(scan->db, t->path, e)
                              : 0;

    if (inherited < 0) {
        return inherited;
    }
    set_inherited(scan, inherited == 1 || state == LASTIGNORE_LOST);
    return inherited;
}

int sharing_ignore_recover(const struct share_scan *scan, struct err *e)
{
    const struct tree *t = scan->tree;
    const struct manifest *last =
        scan->base != NULL ? scan->base->manifest : scan->parent;
    enum lastignore_state state;
    int moved, inherited;

    if (!t->is_directory) {
        return 0;
    }
    state = rules_patterns_state(t->rules);
    if (last == NULL) {
        return recover_new(scan, state, e);
    }
    /* With a parent but no local base, the first scan mistook the folder for a
     * new item. */
    if (state == LASTIGNORE_PRESENT || scan->base == NULL) {
        set_inherited(scan, false);
    }
    moved = rules_follow_move(scan->db, scan->group, scan->name, t->path, e);
    if (moved < 0 || state == LASTIGNORE_PRESENT) {
        return moved;
    }
    inherited = rules_inherit(scan->db, scan->group, scan->name, t->path, e);
    if (inherited != 0) {
        return inherited;
    }
    return (state == LASTIGNORE_NONE && last->is_directory &&
            derive(scan, last)) ||
           moved == 1;
}
