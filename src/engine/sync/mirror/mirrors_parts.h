/* SPDX-License-Identifier: MIT */
/* mirrors_parts: all that follows the disk. Only for this folder. */
#ifndef P2P_ENGINE_MIRRORS_PARTS_H
#define P2P_ENGINE_MIRRORS_PARTS_H

#include <stddef.h>

#include "msgq/leftout.h"

enum {
    BACKLOG_FLUSH_MS = 3000,  /* the time that a flush gives a file to rest */
    BACKLOG_NOTICE_MS = 4000, /* a file is busy so long before a notice */
};

/* What a watch or a served directory does not publish. */
struct backlog_state {
    const char *cause, *reason; /* of a stop, borrowed; else NULL */
    struct leftout left_out;    /* relative paths */
};

struct mirrors {
    struct core *core;
    struct mirror **all;
    size_t count;
    struct treewatch_hub *hub;
    struct watches *watches;
    struct changes *changes;
    struct map
        *recovered; /* a set: the hashes that share_resume.c has taken up */
};

#endif /* P2P_ENGINE_MIRRORS_PARTS_H */
