/* SPDX-License-Identifier: MIT */
/* pending_copy: sets up the local copy for a pending download: its path,
 * role, selected files and --keep. */
#ifndef P2P_ENGINE_PENDING_COPY_H
#define P2P_ENGINE_PENDING_COPY_H

#include <stdbool.h>

struct index_row;
struct pending_item;

/* Start the transfer of the attempt's manifest, unless the copy is locked.
 * `older` is the version to update, or NULL. */
void pending_copy_start(struct pending_item *o, const struct index_row *older);

/* Forget a copy that is missing or unusable, and schedule `o` again. */
void pending_copy_forget(struct pending_item *o, struct index_row *row);

/* Store --keep or --no-keep for an existing copy. False if `o` has failed. */
bool pending_copy_set_keep(struct pending_item *o, const struct index_row *row);

#endif /* P2P_ENGINE_PENDING_COPY_H */
