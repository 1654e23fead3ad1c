/* SPDX-License-Identifier: MIT */
/* reselect: gives a download its selection and its choice of files, from those
 * of the copy that it continues. No I/O. */
#ifndef P2P_ENGINE_RESELECT_H
#define P2P_ENGINE_RESELECT_H

#include <stdbool.h>

struct bitfield;
struct file_selection;
struct item_record;
struct manifest;

/* What a download continues. */
enum reselect_origin {
    /* Files at its path that it may reuse. Only their exclusions carry over. */
    RESELECT_FILES,
    RESELECT_FOUND, /* a copy that was recognized there: all its words do */
    /* Its own earlier record. Besides, a follow rule does not fetch the files
     * that were unselected because the user had deleted them. */
    RESELECT_RECORD,
};

struct reselect_task {
    const struct item_record *old; /* or NULL */
    enum reselect_origin origin;
    const struct file_selection *changes;
    const struct bitfield *asked; /* files that a command asks for; or NULL */
};

/* Sets r->filter and r->chosen. `t` must not point to either. */
void reselect_record(struct item_record *r, const struct reselect_task *t);

/* A copy, as far as its next selection depends on it. */
struct reselect_copy {
    const struct file_selection *words;
    const struct manifest *manifest;
    const struct bitfield *chosen;
};

/* Returns the selection that `copy` gets with `changes` and version `m`;
 * selection_clear(). */
struct file_selection *reselect_words(struct reselect_copy copy,
                                      const struct file_selection *changes,
                                      const struct manifest *m);

#endif /* P2P_ENGINE_RESELECT_H */
