/* SPDX-License-Identifier: MIT */
/* rows: the rows in which the rules of a folder remember things. */
#ifndef P2P_ENGINE_RULES_ROWS_H
#define P2P_ENGINE_RULES_ROWS_H

#include "engine/local/rules/rules_internal.h"

/* The value of a row that is damaged, or whose content nobody knows. No other
 * value has this control character. */
#define ROW_UNKNOWN "\1"

/* Load the rows; takes `prefix`. Returns 0 or P2P_EIO. */
int rules_rows_load(struct rules_rows *rows, struct profiledb *db,
                    char *prefix);
void rules_rows_close(struct rules_rows *rows);
/* Store a row, or delete it if `value` is NULL. Returns false, and writes
 * nothing, if it was loaded with that value. `values` stays as it was loaded.
 */
bool rules_rows_set(const struct rules_rows *rows, const char *key,
                    const char *value);
/* As map_next(), but `*key` is a string; it is freed by the next call. Start
 * with NULL in it. */
const char *rules_rows_next(const struct map *values, size_t *cursor,
                            char **key);

/* A directory has been moved or copied. */
struct rows_move {
    struct profiledb *db;
    const char *from, *to;
    bool is_copy; /* the old rows stay */
};

/* Move the rows whose keys are `prefix` and a path at or below m->from. None
 * replaces another. Returns 0 or P2P_EIO. */
int rules_rows_move(const struct rows_move *m, const char *prefix);

#endif /* P2P_ENGINE_RULES_ROWS_H */
