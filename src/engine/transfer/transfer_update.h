/* SPDX-License-Identifier: MIT */
/* transfer_update: a download whose record has a base, and the row of that
 * base. docs/internals/versions.md has the steps.
 */
#ifndef P2P_ENGINE_TRANSFER_UPDATE_H
#define P2P_ENGINE_TRANSFER_UPDATE_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct index_row;
struct item_record;
struct transfer;

/* Lists leave out what is withdrawn, and the base of an update. */
bool transfer_update_hides(struct core *c, const struct index_row *row);

bool transfer_is_update(const struct transfer *t);

/* Make `r`, a new version, the update of what lies at the place of `older`.
 * False while that is being opened, or its download is being ended. */
bool transfer_update_prepare(struct transfer *older, struct item_record *r);

/* Download again the files of a complete download that do not fit. */
void transfer_update_repair(struct transfer *t, bool is_only_decay);

/* It is withdrawn or replaced, and so no longer offered or downloaded. Its row
 * stays for a later version; only that of a replaced one is listed. */
void transfer_update_retire(struct core *c, struct index_row *row,
                            bool is_replaced);

#endif /* P2P_ENGINE_TRANSFER_UPDATE_H */
