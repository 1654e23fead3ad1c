/* SPDX-License-Identifier: MIT */
/* oldversion_parts: the fields of struct oldversion, private to this folder. */
#ifndef P2P_ENGINE_OLDVERSION_PARTS_H
#define P2P_ENGINE_OLDVERSION_PARTS_H

#include <sys/queue.h>

struct group;
struct oldversion_msg_query;

struct oldversion {
    struct core *core;
    void (*relist)(struct core *c, const struct group *g,
                   const struct oldversion_msg_query *q,
                   void (*then)(void *arg), void *arg);
    struct map *services; /* hash from oldversion_msg_service() -> group id */
    LIST_HEAD(, oldversion_request) requests; /* oldversion_serve.c */
    struct map *seeds;                        /* oldversion_seed.c, by hash */
    unsigned scratches; /* counter for naming scratch directories */
    struct oldversion_seek *seek;
};

#endif /* P2P_ENGINE_OLDVERSION_PARTS_H */
