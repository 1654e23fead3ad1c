/* SPDX-License-Identifier: MIT */
/* searchjob: which names fit a search, and the walk through one folder that a
 * worker does for it.
 */
#ifndef P2P_ENGINE_SEARCHJOB_H
#define P2P_ENGINE_SEARCHJOB_H

#include "engine/local/index/indexrow.h"
#include "engine/local/store/choice.h"
#include "msgq/rows.h"
#include "util/spelling.h"
#include "wire/manifest.h"

enum {
    SEARCH_OUTLINE = 1024,   /* bytes; longer names take the slow way */
    SEARCHJOB_RESULTS = 500, /* of one step at most */
};

enum search_mode {
    SEARCH_BY_WORDS,    /* each word, anywhere in the name */
    SEARCH_WHOLE_FIRST, /* the same, but a name with the whole text fits better
                         */
    SEARCH_BY_GLOB,
};

/* Only the best fit that occurs anywhere gives results. One walk finds it, so
 * all but SEARCH_FIT_FULLY must be kept back until the search ends. */
enum search_fit {
    SEARCH_FIT_NONE,
    SEARCH_FIT_PATH, /* the words are spread over the path */
    SEARCH_FIT_WORDS,
    SEARCH_FIT_FULLY,
};

struct search_word {
    char *key, *outline;
};

/* Matching reorders its words, so only one thread may use it at a time. */
struct search_pattern {
    char *(*key_of)(const char *text);
    char *key;
    struct search_word *words; /* of the key; none for a glob */
    size_t word_count;
    struct ignore *glob; /* the key as a wildcard pattern; or NULL */
    bool prefers_whole;
    bool has_slash;               /* so it is compared with whole paths */
    struct spelling_search whole; /* for names that a stand-in has cut */
};

void search_pattern_init(struct search_pattern *p, const char *text,
                         bool ignores_accents, enum search_mode mode);
void search_pattern_close(struct search_pattern *p);

/* For the name of an item in a list, which may be a stand-in. */
enum search_fit search_pattern_fit_item(const struct search_pattern *p,
                                        const char *name, bool is_directory);

/* The copy of the folder that is on this computer. */
struct searchjob_copy {
    struct profiledb *db; /* NULL: there is no copy */
    struct index_key key;
    uint32_t files, piece_length;
    enum transfer_state state;
    bool is_complete, is_partial;
    struct content *content; /* NULL while it is idle */
    struct bitfield *chosen; /* choice.h; if it is idle, read from `db` */
};

/* The caller sets the first seven members, and zeroes the others. */
struct searchjob {
    const struct search_pattern *pattern; /* borrowed */
    char *name;                           /* of the folder */
    struct searchjob_copy copy;
    struct manifest *fetched; /* newer than the copy; NULL: search the copy */
    size_t room;              /* for so many more results */
    size_t limit; /* the room after a better fit has voided all results */
    enum search_fit best; /* so far; the job raises it */

    /* What was found, named by its path in the folder. The caller takes these
     * after each step, and adds what is the same for the whole folder. */
    struct rows rows;
    bool is_done, has_failed;
    bool is_cut; /* there are more results than room */

    /* Private. */
    struct filetree *tree;
    uint8_t *memory; /* that `tree` reads */
    bool is_in_copy;
    struct map *older; /* path -> what the older copy has of that result */
    struct choice_sum sums[MANIFEST_DEPTH_MAX + 1]; /* of open directories */
};

/* Go on for a few hundredths of a second. Worker. */
void searchjob_step(struct searchjob *j);
void searchjob_close(struct searchjob *j); /* it is all zeros afterwards */

#endif /* P2P_ENGINE_SEARCHJOB_H */
