/* SPDX-License-Identifier: MIT */
/* searchjob: matches names against a search text, and walks the file tree of
 * one folder on a disk worker to collect the matches. */
#ifndef P2P_ENGINE_SEARCHJOB_H
#define P2P_ENGINE_SEARCHJOB_H

#include "engine/local/index/indexrow.h"
#include "engine/local/selection/selection.h"
#include "msgq/rows.h"
#include "util/spelling.h"
#include "wire/manifest.h"

enum {
    /* Buffer size for spelling_outline(), the fast prefilter. Longer names skip
     * that filter. */
    SEARCH_OUTLINE = 1024,
    SEARCHJOB_RESULTS = 500, /* most results of one step */
};

enum search_mode {
    SEARCH_BY_WORDS, /* each word, anywhere in the name */
    SEARCH_BY_GLOB,
};

/* How well a name matches, worst first. Only the best level found anywhere
 * gives results. Each folder is walked once, so results below SEARCH_FIT_FULLY
 * must be held back until the search ends. */
enum search_fit {
    SEARCH_FIT_NONE,
    SEARCH_FIT_PATH, /* the words are spread over the path */
    SEARCH_FIT_FULLY,
};

/* One word of the search text: normalised, and as its spelling_outline(). */
struct catalog_file;
struct search_word {
    char *key, *outline;
};

/* A compiled search text. Matching reorders `words`, so only one thread may use
 * it at a time. */
struct search_pattern {
    /* Normalises a text for comparison. `key` is the normalised search text. */
    char *(*key_of)(const char *text);
    char *key;
    struct search_word *words; /* of the key; none for a glob */
    size_t word_count;
    struct ignore *glob;          /* the key as a wildcard pattern; or NULL */
    bool has_slash;               /* whole paths are matched, not only names */
    struct spelling_search whole; /* finds names that escaping has shortened */
};

void search_pattern_init(struct search_pattern *p, const char *text,
                         bool ignores_accents, enum search_mode mode);
void search_pattern_close(struct search_pattern *p);

/* Returns how well the name or the served path of a listed item matches. */
enum search_fit search_pattern_fit_item(const struct search_pattern *p,
                                        const struct catalog_file *f);

/* The copy of the folder that is on this computer. */
struct searchjob_copy {
    struct profiledb *db; /* NULL: there is no copy */
    struct index_key key;
    uint32_t files, piece_length;
    enum transfer_state state;
    bool is_complete, is_partial;
    struct content *content; /* NULL while the copy is idle */
    struct bitfield *chosen; /* selection.h; read from `db` for an idle copy */
};

/* The search of one folder. The caller sets the fields from `pattern` to
 * `best`, and zeroes the others. */
struct searchjob {
    const struct search_pattern *pattern; /* borrowed */
    char *name;                           /* of the folder */
    struct searchjob_copy copy;
    /* The folder's manifest if it had to be fetched, or NULL to search the
     * copy. */
    struct manifest *fetched;
    size_t room; /* results that may still be added */
    /* `room` is reset to this when a better match discards the earlier
     * results. */
    size_t limit;
    enum search_fit best; /* best match so far; the job raises it */

    /* The results of the last step, named by their paths in the folder. The
     * caller takes them after each step, and fills in the fields that are the
     * same for the whole folder. */
    struct rows rows;
    bool is_done, has_failed;
    bool is_cut; /* there were more results than `room` */

    /* Private. */
    struct filetree *tree;
    uint8_t *memory; /* that `tree` reads */
    bool is_in_copy;
    struct map *older; /* path -> the older copy's state of that result */
    /* Totals of the directories that are being walked, by depth. */
    struct choice_sum sums[MANIFEST_DEPTH_MAX + 1];
};

/* Continue the walk for a few hundredths of a second. Call it on a disk worker,
 * until `is_done` is set. */
void searchjob_step(struct searchjob *j);
void searchjob_close(struct searchjob *j); /* leaves `j` zeroed */

#endif /* P2P_ENGINE_SEARCHJOB_H */
