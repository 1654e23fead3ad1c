/* SPDX-License-Identifier: MIT */
/* transfer_update: a download that replaces another version of its copy.
 * docs/internals/versions.md has the steps.
 */
#ifndef P2P_ENGINE_TRANSFER_UPDATE_H
#define P2P_ENGINE_TRANSFER_UPDATE_H

#include <stdbool.h>

#include "engine/local/store/itemrecord.h"

struct core;
struct index_row;
struct transfer;

bool transfer_is_update(const struct transfer *t);
bool transfer_is_of_rule(const struct transfer *t); /* such an update */

/* Before a new version is adopted at the place of `older`, whose row it takes.
 * False while that is being opened or stored, or its download is being ended.
 */
bool transfer_update_prepare(struct transfer *older);

/* Turn a download into a paused update with closed files, in the turn in which
 * its lock (copylock.h) was granted. transfer_come_back() opens it again. */
void transfer_update_suspend(struct transfer *t, const char *staging);

/* A copy needs other computers, but its version is no longer shared. */
void transfer_update_halt(struct transfer *t);

/* Sets the pool's hooks. They list a version again once its update is removed,
 * and end a stalled download of a replaced version. */
void transfer_update_open(struct core *c);

/* It is withdrawn or replaced, and so no longer offered or downloaded. Its row
 * stays for a later version; only that of a replaced one is listed. */
void transfer_update_retire(struct core *c, struct index_row *row,
                            bool is_replaced);

/* Add the row of a main copy that waits for a later version. */
void transfer_update_add_outdated(struct core *c, const struct index_row *row);

#endif /* P2P_ENGINE_TRANSFER_UPDATE_H */
