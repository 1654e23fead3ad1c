/* SPDX-License-Identifier: MIT */
/* replaced: finds the downloaded folders of which most files are gone, while
 * about as many with unknown names and contents have appeared. Ransomware
 * leaves that behind; deleting, unpacking, converting or renaming files does
 * not. An overwritten file counts as one that is gone and one that has
 * appeared. */
#ifndef P2P_ENGINE_REPLACED_H
#define P2P_ENGINE_REPLACED_H

#include <stdbool.h>

struct core;
struct index_row;
struct replaced;

/* Closed after the disk port. */
struct replaced *replaced_open(struct core *c);
void replaced_close(struct replaced *r);

/* Are some rows still to be looked at? */
bool replaced_is_busy(const struct replaced *r);

/* Did the last examination find this folder replaced? */
bool replaced_has(const struct index_row *row);

#endif /* P2P_ENGINE_REPLACED_H */
