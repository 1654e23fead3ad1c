/* SPDX-License-Identifier: MIT */
/* mirrors_parts: all that follows the disk. Only for this folder. */
#ifndef P2P_ENGINE_MIRRORS_PARTS_H
#define P2P_ENGINE_MIRRORS_PARTS_H

#include <stddef.h>

struct mirrors {
    struct core *core;
    struct mirror **all;
    size_t count;
    struct watches *watches;
    struct changes *changes;
};

#endif /* P2P_ENGINE_MIRRORS_PARTS_H */
