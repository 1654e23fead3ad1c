/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/upgrade/oldselections.h"

#include <stdlib.h>
#include <string.h>

#include "engine/local/index/pack.h"
#include "engine/local/index/profiledb.h"
#include "engine/local/profile/profile.h"
#include "engine/local/selection/selection.h"
#include "engine/local/store/item.h"
#include "engine/local/store/item_base.h"
#include "engine/upgrade/upgrade_step.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/manifest.h"

/* A GET word that matches nothing, and stands for the chosen files. */
#define UNCONVERTED "//"
/* A key in the table meta, for what is now SELECT_VANISHED_ONLY. */
#define LOST_WORDS "lost words"

/* The kind of "PATH//WORD": an old or new path of what the ONLY word named. */
#define RENAMED ((enum selection_kind)'>')

struct selection_conversion {
    struct profiledb *db;
    bool has_read_error;
};

/* ---- Patterns ----------------------------------------------------------- */

/* A directory was stored as a pattern with its special characters escaped. */
static void unescape(char *pattern)
{
    char *to = pattern;

    for (const char *at = pattern; *at != '\0'; at++) {
        at += at[0] == '\\' && at[1] != '\0';
        *to++ = *at;
    }
    *to = '\0';
}

void oldselections_add_patterns(struct file_selection **s, const char *patterns)
{
    char *copy = mem_strdup(patterns), *rest = copy;

    selection_add(s, SELECT_GET, UNCONVERTED);
    if (patterns != NULL) {
        selection_add(s, SELECT_GET, SELECT_NOTHING);
    }
    for (char *line; (line = strsep(&rest, "\n")) != NULL;) {
        if (*line == '/' && !choice_has_wildcard(line)) {
            unescape(++line);
        }
        if (*line != '\0') {
            selection_add(s, SELECT_GET, line);
        }
    }
    free(copy);
}

/* ---- Chosen files ------------------------------------------------------- */

/* Returns the length of the highest directory above `path` whose files are all
 * `covered`, or else that of `path`. The item's top does not count. */
static size_t find_covered(const struct manifest *m,
                           const struct bitfield *covered, const char *path)
{
    const char *slash = strchr(path, '/');

    for (; slash != NULL; slash = strchr(slash + 1, '/')) {
        size_t first;
        const size_t count =
            choice_find(m, path, (size_t)(slash - path), &first);

        if (bitfield_count_range(covered, (uint32_t)first,
                                 (uint32_t)(first + count)) == count) {
            return (size_t)(slash - path);
        }
    }
    return strlen(path);
}

/* Adds a GET word for each chosen file or directory that no word selects. */
static void name_chosen(struct item_record *r)
{
    const struct manifest *m = r->manifest;
    struct bitfield *named = selection_files(r->filter, m);
    struct bitfield *covered = selection_excluded(r->filter, m);
    uint32_t i = bitfield_next_missing(named, r->chosen, 0);
    struct buf lines;

    buf_init(&lines, PACK_MAX);
    (void)buf_append_text(&lines, SELECT_NOTHING);
    choice_add(covered, r->chosen);
    while (i != BITFIELD_NONE) {
        const char *path = m->files[i].path;
        const size_t length = find_covered(m, covered, path);
        size_t first, count = choice_find(m, path, length, &first);

        (void)buf_printf(&lines, "\n%.*s", (int)length, path);
        i = bitfield_next_missing(named, r->chosen, (uint32_t)(first + count));
    }
    (void)buf_append(&lines, "", 1);
    selection_add(&r->filter, SELECT_GET, (char *)buf_head(&lines));
    buf_close(&lines);
    bitfield_free(covered);
    bitfield_free(named);
}

/* ---- Renamed directories ------------------------------------------------ */

static void convert_renamed(struct item_record *r)
{
    char *lines = selection_words(r->filter, RENAMED), *rest = lines;
    struct file_selection *vanished = NULL, *found = NULL;

    selection_drop(&r->filter, RENAMED, NULL);
    for (char *path; (path = strsep(&rest, "\n")) != NULL;) {
        char *gap = strstr(path, "//");
        const char *word;

        if (gap == NULL) {
            continue;
        }
        *gap = '\0';
        word = gap + 2;
        if (strcmp(path, word) != 0) {
            selection_add(&r->filter, SELECT_ALSO, path);
        }
        if (selection_word_matches(r->manifest, path)) {
            selection_add(&found, SELECT_ONLY, word);
        }
        selection_drop(&vanished, SELECT_VANISHED_ONLY, word);
        if (!selection_has(found, SELECT_ONLY, word)) {
            selection_add(&vanished, SELECT_VANISHED_ONLY, word);
        }
    }
    selection_append(&r->filter, vanished);
    selection_clear(&vanished);
    selection_clear(&found);
    free(lines);
}

/* ---- The walk ----------------------------------------------------------- */

/* Returns false if `r` needed no conversion. */
static bool convert(struct item_record *r)
{
    struct file_selection *unmerged;

    if (!selection_has(r->filter, SELECT_GET, UNCONVERTED)) {
        return false;
    }
    convert_renamed(r);
    selection_drop(&r->filter, SELECT_GET, UNCONVERTED);
    if (r->chosen != NULL && (!bitfield_is_full(r->chosen) ||
                              selection_has(r->filter, SELECT_GET, NULL))) {
        selection_add(&r->filter, SELECT_GET, SELECT_NOTHING);
        name_chosen(r);
    }
    unmerged = r->filter;
    r->filter = selection_merge(unmerged, NULL);
    selection_clear(&unmerged);
    return true;
}

static void convert_copy(void *conversion, const struct index_row *row)
{
    struct selection_conversion *c = conversion;
    struct file_selection *words = NULL;
    struct item_record *r = NULL;

    if (row->is_directory) {
        c->has_read_error |=
            item_load_selection(c->db, row->key, &words) == P2P_EIO;
    }
    if (selection_has(words, SELECT_GET, UNCONVERTED)) {
        c->has_read_error |= item_load(c->db, row->key, &r, NULL) == P2P_EIO;
    }
    if (r != NULL && convert(r)) {
        item_update(c->db, r);
    }
    item_record_free(r);
    selection_clear(&words);
}

static void convert_base(void *conversion, struct item_record *base)
{
    const struct selection_conversion *c = conversion;

    if (convert(base)) {
        item_base_save(c->db, base);
    }
    item_record_free(base);
}

static void convert_removed(struct selection_conversion *c)
{
    struct item_aside *list;
    const size_t count = item_list_aside(c->db, &list);

    for (size_t i = 0; i < count; i++) {
        struct item_record *r = NULL;

        c->has_read_error |=
            item_load_aside(c->db, list[i].key, &r, NULL) == P2P_EIO;
        if (r != NULL && convert(r)) {
            item_update_aside(c->db, r);
        }
        item_record_free(r);
    }
    free(list);
}

int oldselections_convert(struct profile *p, struct err *e)
{
    struct selection_conversion c = {.db = profile_db(p)};
    const int rv = item_each_row(c.db, convert_copy, &c, e);

    item_base_each_of_all(c.db, convert_base, &c);
    convert_removed(&c);
    if (profiledb_get(c.db, PROFILEDB_META, LOST_WORDS, strlen(LOST_WORDS),
                      NULL, NULL) == 0) {
        profiledb_delete(c.db, PROFILEDB_META, LOST_WORDS, strlen(LOST_WORDS));
    }
    return c.has_read_error ? upgrade_step_unreadable(c.db, e) : rv;
}
