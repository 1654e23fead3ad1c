/* SPDX-License-Identifier: MIT */
/* path_search: looks below a rule's directory for a copy that the user has
 * moved or copied there, and compares it with the copy at the old place. It
 * changes nothing; step_take_over.h acts on the result. */
#ifndef P2P_ENGINE_PATH_SEARCH_H
#define P2P_ENGINE_PATH_SEARCH_H

#include "engine/local/index/indexrow.h"

struct profiledb;

struct path_search {
    struct index_key key;   /* of the old copy */
    char *directory, *name; /* its path */
    char *staging; /* an unfinished first download has only this name */
    /* It is on a missing disk, and had all its files when it was last seen. */
    bool was_whole;

    /* The results. */
    char *found;          /* the directory of the new copy, or NULL */
    bool lacks_files;     /* the old copy has files that the new one lacks */
    char *lacking_kept;   /* the path of such a kept file, or NULL */
    bool is_kept_unknown; /* the list of kept files could not be read */
};

void path_search_init(struct path_search *s, const struct index_row *row);
void path_search_close(struct path_search *s);

/* Search below `top`. With `adopts`, anything of the copy's name counts as a
 * copy. Blocks. */
void path_search_run(struct path_search *s, struct profiledb *db,
                     const char *top, bool adopts);

#endif /* P2P_ENGINE_PATH_SEARCH_H */
