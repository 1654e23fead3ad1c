/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/search/searchjob.h"

#include <stdlib.h>
#include <string.h>

#include "engine/group/catalog/catalog.h"
#include "engine/local/store/content.h"
#include "engine/local/store/item.h"
#include "util/bitfield.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/filetree.h"
#include "wire/ignore.h"

enum { STEP_ENTRIES = 30000 };

/* A result as an older copy has it. */
struct search_older {
    uint8_t root[MANIFEST_HASH];
    struct choice_sum sum;
};

/* ---- Names -------------------------------------------------------------- */

static void split_words(struct search_pattern *p)
{
    char *copy = mem_strdup(p->key), *rest = copy;
    char outline[SEARCH_OUTLINE];

    while (rest != NULL) {
        const char *word = strsep(&rest, " ");

        if (word[0] != '\0') {
            p->words =
                mem_resize(p->words, p->word_count + 1, sizeof *p->words);
            p->words[p->word_count++] = (struct search_word){
                mem_strdup(word),
                mem_strdup(spelling_outline(word, outline, sizeof outline)
                               ? outline
                               : "")};
        }
    }
    free(copy);
}

void search_pattern_init(struct search_pattern *p, const char *text,
                         bool ignores_accents, enum search_mode mode)
{
    *p = (struct search_pattern){.key_of = ignores_accents ? spelling_loose_key
                                                           : spelling_key,
                                 .has_slash = strchr(text, '/') != NULL};
    p->key = p->key_of(text);
    if (mode == SEARCH_BY_GLOB) {
        p->glob = choice_compile(p->key);
    } else {
        split_words(p);
    }
    spelling_search_init(&p->whole, text);
}

void search_pattern_close(struct search_pattern *p)
{
    for (size_t i = 0; i < p->word_count; i++) {
        free(p->words[i].key);
        free(p->words[i].outline);
    }
    free(p->words);
    free(p->key);
    ignore_free(p->glob);
    spelling_search_close(&p->whole);
}

static enum search_fit fit_key(const struct search_pattern *p, const char *key,
                               bool is_directory)
{
    if (p->glob != NULL) {
        return ignore_match(p->glob, key, is_directory) == IGNORE_EXCLUDED
                   ? SEARCH_FIT_FULLY
                   : SEARCH_FIT_NONE;
    }
    if (strstr(key, p->key) != NULL) {
        return SEARCH_FIT_FULLY;
    }
    for (size_t i = 0; i < p->word_count; i++) {
        if (strstr(key, p->words[i].key) == NULL) {
            return SEARCH_FIT_NONE;
        }
    }
    if (p->word_count == 0) { /* the text is blank */
        return SEARCH_FIT_NONE;
    }
    return SEARCH_FIT_FULLY;
}

static enum search_fit fit_name(const struct search_pattern *p,
                                const char *name, bool is_directory)
{
    char outline[SEARCH_OUTLINE], *key;
    enum search_fit fit;

    if (p->word_count > 0 && spelling_outline(name, outline, sizeof outline)) {
        for (size_t i = 0; i < p->word_count; i++) {
            const struct search_word word = p->words[i];

            /* The next name probably lacks the same word: try that first. */
            if (strstr(outline, word.outline) == NULL) {
                p->words[i] = p->words[0];
                p->words[0] = word;
                return SEARCH_FIT_NONE;
            }
        }
    }
    key = p->key_of(name);
    fit = fit_key(p, key, is_directory);
    free(key);
    return fit;
}

static enum search_fit fit_listed(const struct search_pattern *p,
                                  const char *name, bool is_directory)
{
    enum search_fit fit, escaped;
    char *shown;

    for (size_t i = 0; i < sizeof p->whole.hashed / sizeof *p->whole.hashed;
         i++) {
        if (text_equal(p->whole.hashed[i], name)) {
            return SEARCH_FIT_FULLY;
        }
    }
    if (strchr(name, '%') == NULL) {
        return fit_name(p, name, is_directory);
    }
    shown = spelling_shown(name);
    fit = fit_name(p, shown, is_directory);
    escaped = strchr(p->key, '%') != NULL ? fit_name(p, name, is_directory)
                                          : SEARCH_FIT_NONE;
    free(shown);
    return fit > escaped ? fit : escaped;
}

/* Whether the pattern may match a flat name, although it misses the path. */
static bool may_be_flat(const struct search_pattern *p)
{
    return p->glob != NULL || strpbrk(p->key, "-~") != NULL;
}

enum search_fit search_pattern_fit_item(const struct search_pattern *p,
                                        const struct catalog_file *f)
{
    enum search_fit fit =
        f->path != NULL ? fit_listed(p, f->path, false) : SEARCH_FIT_NONE;

    if (fit == SEARCH_FIT_NONE && (f->path == NULL || may_be_flat(p))) {
        fit = fit_listed(p, f->name, f->is_directory);
    }
    return fit;
}

static enum search_fit fit_entry(const struct searchjob *j,
                                 const struct filetree_entry *e)
{
    const struct search_pattern *p = j->pattern;
    enum search_fit fit;
    char *path;

    if (!p->has_slash) {
        fit = fit_name(p, e->name, e->is_directory);
        if (fit != SEARCH_FIT_NONE || j->best > SEARCH_FIT_PATH ||
            p->word_count < 2) {
            return fit;
        }
    }
    path = mem_join(j->name, e->file.true_path);
    fit = fit_name(p, path, e->is_directory);
    if (fit == SEARCH_FIT_NONE && p->glob != NULL) {
        fit = fit_name(p, e->file.true_path, e->is_directory);
    }
    free(path);
    return p->has_slash || fit == SEARCH_FIT_NONE ? fit : SEARCH_FIT_PATH;
}

/* ---- What is here ------------------------------------------------------- */

static struct choice_sum measure_file(const struct searchjob *j,
                                      const struct filetree_entry *e)
{
    const struct searchjob_copy *copy = &j->copy;
    const bool is_complete = j->is_in_copy && copy->is_complete &&
                             choice_has(copy->chosen, e->index);
    struct choice_sum sum = {0};

    if (j->is_in_copy && copy->content != NULL) {
        choice_sum_file(&sum, content_manifest(copy->content), e->index,
                        content_verified(copy->content), is_complete);
        return sum;
    }
    return (struct choice_sum){.files = 1,
                               .files_here = is_complete,
                               .pieces = e->file.piece_count,
                               .bytes = e->file.size,
                               .bytes_here = is_complete ? e->file.size : 0};
}

/* The sum of an entry, which is also added to that of its directory. */
static struct choice_sum measure(struct searchjob *j,
                                 const struct filetree_entry *e)
{
    struct choice_sum *parent = &j->sums[e->depth], sum;

    if (e->is_directory) {
        sum = parent[1];
        parent[1] = (struct choice_sum){0};
    } else {
        sum = measure_file(j, e);
    }
    parent->files += sum.files;
    parent->files_here += sum.files_here;
    parent->pieces += sum.pieces;
    parent->bytes += sum.bytes;
    parent->bytes_here += sum.bytes_here;
    return sum;
}

/* A directory has no root, so its size tells if it has changed. */
static void add_older(const struct searchjob *j, const struct filetree_entry *e,
                      struct choice_sum *sum, struct row_file *row)
{
    const struct search_older *old = map_get_text(j->older, e->file.path);

    if (old == NULL || old->sum.files_here == 0) {
        return;
    }
    if (old->sum.bytes == sum->bytes && old->sum.files == sum->files &&
        memcmp(old->root, e->file.root, sizeof old->root) == 0) {
        *sum = old->sum;
    } else {
        row->has_update = true;
    }
}

static void add_result(struct searchjob *j, const struct filetree_entry *e,
                       struct choice_sum sum)
{
    struct row_file *row = rows_add(&j->rows);

    if (j->older != NULL) {
        add_older(j, e, &sum, row);
    }
    row->name = choice_shown(&e->file, 0, strlen(e->file.path));
    row->is_directory = e->is_directory;
    row->modified = e->file.mtime;
    row->size = sum.bytes;
    row->have = sum.bytes_here;
    row->piece_count = sum.pieces;
    row->files = e->is_directory ? sum.files : 0;
    row->files_here = e->is_directory ? sum.files_here : 0;
    if (sum.files_here == sum.files || (j->copy.is_complete && row->have > 0)) {
        row->state = j->copy.state == TRANSFER_PAUSED ||
                             j->copy.state == TRANSFER_STOPPED
                         ? TRANSFER_STOPPED
                         : TRANSFER_SHARING;
    } else if (j->is_in_copy && !j->copy.is_complete &&
               choice_has(j->copy.chosen, e->index)) {
        row->state = j->copy.state;
    }
}

/* ---- The walk ----------------------------------------------------------- */

static struct filetree *open_copy(struct searchjob *j)
{
    struct searchjob_copy *copy = &j->copy;
    const uint8_t *info;
    size_t size;

    if (copy->content != NULL) {
        info = content_manifest(copy->content)->info;
        size = content_manifest(copy->content)->info_size;
    } else if (item_load_info(copy->db, copy->key, &j->memory, &info, &size) <
                   0 ||
               (copy->is_partial &&
                item_load_choice(copy->db, copy->key, copy->files,
                                 &copy->chosen) < 0)) {
        return NULL;
    }
    return filetree_new(info, size, j->name, copy->piece_length);
}

/* An older copy is walked first, to learn which results are here unchanged. */
static void open_next_tree(struct searchjob *j)
{
    filetree_free(j->tree);
    j->tree = NULL;
    if (j->copy.db != NULL && !j->is_in_copy) {
        j->tree = open_copy(j);
        j->older = j->fetched != NULL ? map_new() : NULL;
    }
    j->is_in_copy = j->tree != NULL;
    if (j->tree == NULL && j->fetched != NULL) {
        j->tree = filetree_new(j->fetched->info, j->fetched->info_size, j->name,
                               j->fetched->piece_length);
    }
    j->is_done = j->has_failed = j->tree == NULL;
}

static void visit(struct searchjob *j, const struct filetree_entry *e)
{
    const struct choice_sum sum = measure(j, e);
    enum search_fit fit;

    if (sum.files == 0 || (fit = fit_entry(j, e)) < j->best) {
        return;
    }
    if (j->is_in_copy && j->older != NULL) {
        struct search_older old = {.sum = sum};

        memcpy(old.root, e->file.root, sizeof old.root);
        map_put_text(j->older, e->file.path, mem_dup(&old, sizeof old));
        return;
    }
    if (fit > j->best) {
        rows_close(&j->rows);
        rows_init(&j->rows, ROWS_FOUND);
        j->best = fit;
        j->room = j->limit;
        j->is_cut = false;
    }
    if (j->room == 0) { /* a better fit may still come */
        j->is_cut = true;
        j->is_done = fit == SEARCH_FIT_FULLY;
    } else {
        j->room--;
        add_result(j, e, sum);
    }
}

void searchjob_step(struct searchjob *j)
{
    rows_init(&j->rows, ROWS_FOUND);
    if (j->tree == NULL) {
        open_next_tree(j);
    }
    for (int n = 0;
         n < STEP_ENTRIES && j->rows.count < SEARCHJOB_RESULTS && !j->is_done;
         n++) {
        const struct filetree_entry *e = filetree_next(j->tree);

        if (e != NULL) {
            visit(j, e);
        } else if (j->is_in_copy && j->fetched != NULL) {
            open_next_tree(j);
        } else {
            j->is_done = true;
        }
    }
}

void searchjob_close(struct searchjob *j)
{
    filetree_free(j->tree);
    free(j->memory);
    map_free(j->older, free);
    rows_close(&j->rows);
    manifest_free(j->fetched);
    content_unref(j->copy.content);
    bitfield_free(j->copy.chosen);
    free(j->name);
    memset(j, 0, sizeof *j);
}
