/* SPDX-License-Identifier: MIT */
/* transfer_strays: explains why a copy has stray files (selection.h). They make
 * `get` and `follow --once` fail, and are a problem in `status`. */
#ifndef P2P_ENGINE_TRANSFER_STRAYS_H
#define P2P_ENGINE_TRANSFER_STRAYS_H

struct core;
struct file_selection;
struct index_row;
struct selection_loss;

/* Returns the stored selection of a copy that has marks, or else NULL;
 * selection_clear(). */
struct file_selection *transfer_strays_load(struct core *c,
                                            const struct index_row *row);

/* Returns a sentence that names the lost word and the new directory; free(). */
char *transfer_strays_describe(const struct index_row *row,
                               const struct selection_loss *loss);

/* Returns the --only options that select the stray files, or NULL if they are
 * too many; free(). */
char *transfer_strays_options(const struct selection_loss *loss);

/* Returns the error text of a command, or NULL if `s` has no strays; free(). */
char *transfer_strays_error(const struct index_row *row,
                            const struct file_selection *s);

#endif /* P2P_ENGINE_TRANSFER_STRAYS_H */
