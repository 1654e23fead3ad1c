/* SPDX-License-Identifier: MIT */
/* serve_renames: finds the served files that a scan shows under another path,
 * by their size and mtime. A browser link to such a file has to end, or it
 * would give the next file that takes the old name. */
#ifndef P2P_ENGINE_SERVE_RENAMES_H
#define P2P_ENGINE_SERVE_RENAMES_H

#include <stdbool.h>
#include <stdint.h>

struct index_row;
struct mirror;

/* The present scan has found the file of `row` at `path` changed, or not at
 * all. */
void serve_renames_note(struct mirror *s, const struct index_row *row,
                        const char *path);

/* Report those that have moved. Call it when the whole scan is compared, before
 * any of its changes is published. */
void serve_renames_report(struct mirror *s);

/* Whether the file of the version `hash` was reported. That is stored, since
 * the next file of its name may be published much later, and its manifest has
 * to tell the other members. Forget it once the version is replaced or
 * withdrawn. */
bool serve_renames_has(const struct mirror *s, const uint8_t hash[32]);
void serve_renames_forget(const struct mirror *s, const uint8_t hash[32]);

#endif /* P2P_ENGINE_SERVE_RENAMES_H */
