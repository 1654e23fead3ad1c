/* SPDX-License-Identifier: MIT */
/* transfer_missing: a folder of which some files cannot be had.
 *
 * When its download has found no holder for some seconds, the complete files
 * get their final names. It goes on waiting for the rest.
 */
#ifndef P2P_ENGINE_TRANSFER_MISSING_H
#define P2P_ENGINE_TRANSFER_MISSING_H

#include <stdbool.h>
#include <stdint.h>

struct transfer;

enum {
    MISSING_IN_SENTENCE = 3, /* names */
    MISSING_IN_LIST = 1000,
};

/* Watch for a stall, after a start or a new piece. */
void transfer_missing_watch(struct transfer *t);

/* The wanted files of a folder that lack a piece: at most MISSING_IN_LIST
 * lines, or "a, b, c and 5 more". Safe to print; free(). NULL when there are
 * none. */
char *transfer_missing_lines(const struct transfer *t);
char *transfer_missing_text(const struct transfer *t, uint32_t most);

/* Is its place shared, as this item or as one that continues it? */
bool transfer_is_at_original(const struct transfer *t);

/* Why a copy is not its version: files that were changed or cannot be read, and
 * the way out; free(). NULL when it is whole but for deleted files. */
char *transfer_missing_damage(const struct transfer *t);

/* The same sentence when files are known to be changed; never NULL. */
char *transfer_missing_changes(const struct transfer *t);

/* Takes `text`, and adds the command `revert` if this is the user's original;
 * free(). */
char *transfer_missing_advise_revert(const struct transfer *t, char *text);

/* How many chosen files should be empty, and were not at the last look. They
 * have no piece that could show it. */
uint32_t transfer_missing_count_grown(const struct transfer *t);

#endif /* P2P_ENGINE_TRANSFER_MISSING_H */
