/* SPDX-License-Identifier: MIT */
/* sharing_ignore: recovers the last ignore patterns (rules.h) of a
 * folder that is shared without a .p2pignore, so that private files stay
 * private. If none are stored, as after an upgrade or on the author's other
 * computer, they are derived from the last version. The functions block, and
 * run on workers unless noted. */
#ifndef P2P_ENGINE_SHARING_IGNORE_H
#define P2P_ENGINE_SHARING_IGNORE_H

#include <stdbool.h>

struct err;
struct item_record;
struct profiledb;
struct share_scan;

/* Recover and store lost patterns. Returns 1 if the scan did not apply them,
 * and so has to be repeated; 0; or P2P_EIO if they cannot be read. */
int sharing_ignore_recover(const struct share_scan *scan, struct err *e);

/* Returns a warning if the item's only patterns were inherited from another
 * item, of which it seems to be a copy; free(). Otherwise NULL. Any thread. */
char *sharing_ignore_describe_inherited(struct profiledb *db, const char *group,
                                        const char *name, const char *top);

/* Whether patterns excluded anything when the copy was last shared. */
bool sharing_ignore_had_exclusions(struct profiledb *db,
                                   const struct item_record *copy);

#endif /* P2P_ENGINE_SHARING_IGNORE_H */
