/* SPDX-License-Identifier: MIT */
/* mirrors_parts: the state behind everything that publishes changes on disk
 * automatically: served directories (mirrors) and watched items. */
#ifndef P2P_ENGINE_MIRRORS_PARTS_H
#define P2P_ENGINE_MIRRORS_PARTS_H

#include <stddef.h>

#include "msgq/leftout.h"

enum {
    /* How long a flush waits for files to become quiet. */
    BACKLOG_FLUSH_MS = 3000,
    BACKLOG_NOTICE_MS = 4000, /* how long a file is busy before a notice */
};

/* The changes that a watch or a served directory has not published. */
struct backlog_state {
    /* If publishing has stopped, the reason as a keyword and as a sentence;
     * else NULL. Borrowed. */
    const char *cause, *reason;
    struct leftout left_out; /* relative paths */
};

struct mirrors {
    struct core *core;
    struct mirror **all;
    size_t count;
    struct treewatch_hub *hub;
    struct watches *watches;
    struct changes *changes;
    /* A set: the hashes of the shares that share_resume.c has taken up. */
    struct map *recovered;
};

#endif /* P2P_ENGINE_MIRRORS_PARTS_H */
