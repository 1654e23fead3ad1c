/* SPDX-License-Identifier: MIT */
/* mirrornews: what changed in a served directory, told once for many files. */
#ifndef P2P_ENGINE_MIRRORNEWS_H
#define P2P_ENGINE_MIRRORNEWS_H

#include "util/text.h"

struct core;

struct mirrornews {
    unsigned count;
    char last[TEXT_COMPONENT_MAX +
              1]; /* a path is no longer than its item's name */
};

void mirrornews_add(struct mirrornews *n, const char *path);

/* Both are empty afterwards. */
void mirrornews_tell(struct core *c, const char *group,
                     struct mirrornews *shared, struct mirrornews *withdrawn);

#endif /* P2P_ENGINE_MIRRORNEWS_H */
