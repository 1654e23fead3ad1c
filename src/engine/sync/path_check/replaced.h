/* SPDX-License-Identifier: MIT */
/* replaced: detects downloaded folders that look as if ransomware had encrypted
 * them: most files are gone, and more than half as many with unknown names and
 * contents have appeared. Deleting, unpacking, converting or renaming files
 * does not leave that pattern. An overwritten file counts as one that is gone
 * and one that has appeared. */
#ifndef P2P_ENGINE_REPLACED_H
#define P2P_ENGINE_REPLACED_H

#include <stdbool.h>

struct core;
struct index_row;
struct replaced;

/* It observes the index by itself. Close it after the disk port. */
struct replaced *replaced_open(struct core *c);
void replaced_close(struct replaced *r);

/* Whether a folder is being examined, or is queued for that. */
bool replaced_is_busy(const struct replaced *r);

/* Whether the last examination found this folder replaced, and the folder is
 * still damaged or missing. */
bool replaced_has(const struct index_row *row);

#endif /* P2P_ENGINE_REPLACED_H */
