/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/search/searchjob.h"

#include <stdlib.h>
#include <string.h>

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

void search_pattern_init(struct search_pattern *p, const char *text,
                         bool ignores_accents, bool is_glob)
{
    p->key_of = ignores_accents ? spelling_loose_key : spelling_key;
    p->key = p->key_of(text);
    p->glob = is_glob ? choice_compile(p->key) : NULL;
    p->has_slash = strchr(text, '/') != NULL;
    if (is_glob || !spelling_outline(p->key, p->outline, sizeof p->outline)) {
        p->outline[0] = '\0';
    }
    spelling_search_init(&p->whole, text);
}

void search_pattern_close(struct search_pattern *p)
{
    free(p->key);
    ignore_free(p->glob);
    spelling_search_close(&p->whole);
}

static bool fits_name(const struct search_pattern *p, const char *name,
                      bool is_directory)
{
    char outline[SEARCH_OUTLINE], *key;
    bool fits;

    if (spelling_outline(name, outline, sizeof outline) &&
        strstr(outline, p->outline) == NULL) {
        return false;
    }
    key = p->key_of(name);
    fits = p->glob != NULL
               ? ignore_match(p->glob, key, is_directory) == IGNORE_EXCLUDED
               : strstr(key, p->key) != NULL;
    free(key);
    return fits;
}

bool search_pattern_fits_item(const struct search_pattern *p, const char *name,
                              bool is_directory)
{
    char *true_key;
    bool fits;

    for (size_t i = 0; i < sizeof p->whole.hashed / sizeof *p->whole.hashed;
         i++) {
        if (text_equal(p->whole.hashed[i], name)) {
            return true;
        }
    }
    if (strchr(name, '%') == NULL) {
        return fits_name(p, name, is_directory);
    }
    true_key = spelling_name_key(name);
    fits = fits_name(p, true_key, is_directory) ||
           (strchr(p->key, '%') != NULL && fits_name(p, name, is_directory));
    free(true_key);
    return fits;
}

static bool fits_entry(const struct searchjob *j,
                       const struct filetree_entry *e)
{
    char *path;
    bool fits;

    if (!j->pattern->has_slash) {
        return fits_name(j->pattern, e->name, e->is_directory);
    }
    path = mem_join(j->name, e->file.true_path);
    fits = fits_name(j->pattern, path, e->is_directory) ||
           (j->pattern->glob != NULL &&
            fits_name(j->pattern, e->file.true_path, e->is_directory));
    free(path);
    return fits;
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

    if (sum.files == 0 || !fits_entry(j, e)) {
        return;
    }
    if (j->is_in_copy && j->older != NULL) {
        struct search_older old = {.sum = sum};

        memcpy(old.root, e->file.root, sizeof old.root);
        map_put_text(j->older, e->file.path, mem_dup(&old, sizeof old));
    } else if (j->room == 0) {
        j->is_cut = j->is_done = true;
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
