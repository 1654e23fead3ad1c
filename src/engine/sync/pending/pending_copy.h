/* SPDX-License-Identifier: MIT */
/* pending_copy: sets up the local copy for a pending download: its path,
 * role, selected files and --keep. */
#ifndef P2P_ENGINE_PENDING_COPY_H
#define P2P_ENGINE_PENDING_COPY_H

#include <stdbool.h>

struct index_row;
struct pending_item;

/* Creates the record and the transfer for the attempt's manifest. `older` is
 * the copy to update, or NULL. While the path is locked or another copy is in
 * the way, it starts nothing, and a later pending_reconcile() tries again. May
 * free `o`. */
void pending_copy_start(struct pending_item *o, const struct index_row *older);

/* Forgets a copy that is missing or unusable, and schedules `o` again. If that
 * copy was already forgotten once in this attempt, `o` fails and may be
 * freed. */
void pending_copy_forget(struct pending_item *o, struct index_row *row);

/* Stores --keep or --no-keep for the existing copy `row`. Returns false if `o`
 * has failed, and may be freed, because it has --keep or --exclude and `row` is
 * an original. */
bool pending_copy_set_keep(struct pending_item *o, const struct index_row *row);

#endif /* P2P_ENGINE_PENDING_COPY_H */
