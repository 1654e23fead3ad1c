/* SPDX-License-Identifier: MIT */
/* mirrornews: what changed in a served directory, told once for many files. */
#ifndef P2P_ENGINE_MIRRORNEWS_H
#define P2P_ENGINE_MIRRORNEWS_H

#include <stdbool.h>

#include "util/text.h"

struct core;
struct dirscan;
struct map;

enum { MIRRORNEWS_NAMED = 5 /* notices for one scan */ };

struct mirrornews {
    unsigned count;
    char last[TEXT_COMPONENT_MAX + 1]; /* the end of a longer path */
};

/* Tell of the entries that failed and are not in `told`, a few by name. Takes
 * `told`, and returns the map of all that fail now: path -> enum leftout_cause.
 */
struct map *mirrornews_tell_failed(struct core *c, const char *group,
                                   const struct dirscan *found,
                                   struct map *told);

void mirrornews_add(struct mirrornews *n, const char *path);

/* Both are empty afterwards. */
void mirrornews_tell(struct core *c, const char *group,
                     struct mirrornews *shared, struct mirrornews *withdrawn);

/* Warn once that a watch leaves out this path. */
struct item_watch;
struct leftout;
struct leftout_entry;
void mirrornews_tell_of_watch(struct item_watch *w,
                              const struct leftout_entry *x);

/* Empty `left_out` of a watch, except for the warnings of the scan's report. */
void mirrornews_renew_warnings(struct item_watch *w, const struct leftout *l);

#endif /* P2P_ENGINE_MIRRORNEWS_H */
