/* SPDX-License-Identifier: MIT */
/* sharing_ignore: finds the last patterns (scan/lastignore.h) for a folder that
 * is shared without a .p2pignore. If none are stored, as after an upgrade or on
 * the author's other computer, they are derived from the last version. Workers.
 */
#ifndef P2P_ENGINE_SHARING_IGNORE_H
#define P2P_ENGINE_SHARING_IGNORE_H

#include <stdbool.h>

struct item_record;
struct profiledb;
struct share_scan;

/* True if it has stored patterns that the scan did not apply. */
bool sharing_ignore_recover(const struct share_scan *scan);

/* The warning for an item that has only had the patterns of another item, from
 * which it seems to be copied; else NULL. free(). Any thread. */
char *sharing_ignore_describe_inherited(struct profiledb *db, const char *group,
                                        const char *name, const char *top);

/* Whether patterns excluded anything when the copy was last shared. */
bool sharing_ignore_had_exclusions(struct profiledb *db,
                                   const struct item_record *copy);

#endif /* P2P_ENGINE_SHARING_IGNORE_H */
