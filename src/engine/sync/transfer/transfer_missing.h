/* SPDX-License-Identifier: MIT */
/* transfer_missing: reports the files of a copy that are missing or changed.
 */
#ifndef P2P_ENGINE_TRANSFER_MISSING_H
#define P2P_ENGINE_TRANSFER_MISSING_H

#include <stdbool.h>
#include <stdint.h>

struct transfer;

enum {
    MISSING_IN_SENTENCE = 3, /* most names in a message */
    MISSING_IN_LIST = 1000,  /* most files listed for a folder */
};

/* The wanted files of a folder that lack a piece: one per line up to
 * MISSING_IN_LIST, or as "a, b, c and 5 more" with at most `most` names. The
 * text is safe to print; free() it. NULL if there are none, or if the item is a
 * single file. */
char *transfer_missing_lines(const struct transfer *t);
char *transfer_missing_text(const struct transfer *t, uint32_t most);

/* Whether the user shares from this copy's path, either as this item or as an
 * item of their own that continues it. */
bool transfer_is_at_original(const struct transfer *t);

/* A message that says why a copy differs from its version (changed or
 * unreadable files), and what to do; free() it. NULL if files were at most
 * deleted, or if the changes belong to an item of the user's that continues
 * this one. */
char *transfer_missing_damage(const struct transfer *t);

/* The message for a copy that is known to have changed files. Never NULL;
 * free() it. */
char *transfer_missing_changes(const struct transfer *t);

/* If the copy is the user's own original and still listed, append advice to run
 * `revert` to `text`. Takes `text`; free() the result. */
char *transfer_missing_advise_revert(const struct transfer *t, char *text);

/* The number of selected files that should be empty, but were not when last
 * checked. An empty file has no piece, so hashing cannot detect this. */
uint32_t transfer_missing_count_grown(const struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_MISSING_H */
