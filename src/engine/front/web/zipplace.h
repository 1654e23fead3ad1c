/* SPDX-License-Identifier: MIT */
/* zipplace: where the items of a group lie in its ZIP. A served file lies at
 * its path on the server, unless unpacking it there could overwrite another
 * item, also on a disk that ignores case. No I/O. */
#ifndef P2P_ENGINE_ZIPPLACE_H
#define P2P_ENGINE_ZIPPLACE_H

#include <stddef.h>

struct zipplace_item {
    const char *label;       /* its path on the link's pages, which is unique */
    const char *served_path; /* from its manifest; or NULL */
};

/* Returns a relative path for each item. free() each, and the array. */
char **zipplace_choose(const struct zipplace_item *items, size_t count);

#endif /* P2P_ENGINE_ZIPPLACE_H */
