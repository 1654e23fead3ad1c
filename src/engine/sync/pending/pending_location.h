/* SPDX-License-Identifier: MIT */
/* pending_location: a pending download's destination, and what is there. */
#ifndef P2P_ENGINE_PENDING_LOCATION_H
#define P2P_ENGINE_PENDING_LOCATION_H

#include <stdbool.h>

#include "engine/local/store/itemrecord.h"

struct index;
struct index_row;
struct listing;
struct pending_item;
struct transfer;

enum item_entry pending_location_entry(const struct pending_item *o,
                                       const char *directory,
                                       const char *file_name);

/* The name there: of a new download (free()), and of an item that is here. */
char *pending_location_new_name(const struct pending_item *o,
                                const struct manifest *m);
const char *pending_location_name(const struct pending_item *o,
                                  const struct transfer *t);

bool pending_location_has_copy(const struct pending_item *o,
                               const struct index_row *held,
                               const char *file_name);

/* A target that is a copy of the folder means that, not a place inside it. */
void pending_location_fix_target(struct pending_item *o, bool is_folder);

/* The further copy of the item of `l` at a place, or NULL. The item's own name,
 * or NULL, also means a stand-in for it. */
struct index_row *pending_location_secondary(struct index *x,
                                             const struct listing *l,
                                             const char *directory,
                                             const char *file_name);

#endif /* P2P_ENGINE_PENDING_LOCATION_H */
