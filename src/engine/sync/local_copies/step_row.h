/* SPDX-License-Identifier: MIT */
/* step_row: the only code that gives a copy its row, changes its key, or takes
 * it away. */
#ifndef P2P_ENGINE_STEP_ROW_H
#define P2P_ENGINE_STEP_ROW_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct index_key;
struct index_row;

/* `row` is duplicated. Pending downloads that it fulfils lose their rows. */
struct index_row *step_row_add(struct core *c, const struct index_row *row);

/* The same for a copy that gets its stored row back, which fulfils nothing. */
struct index_row *step_row_add_stored(struct core *c,
                                      const struct index_row *row);

/* The copy has another version, author or path from now on. */
void step_row_set_key(struct core *c, struct index_row *row,
                      const struct index_key *key);

/* Free the row of a copy that has neither a transfer nor a record. */
void step_row_remove(struct core *c, struct index_row *row);

/* Forget an idle copy, and free its row. Its files stay. */
void step_row_forget_idle(struct core *c, struct index_row *row);

/* Fill the empty index with the stored rows. */
void step_row_load(struct core *c);

#endif /* P2P_ENGINE_STEP_ROW_H */
