/* SPDX-License-Identifier: MIT */
/* pastaccess: who gets what of an item's versions from this computer. */
#ifndef P2P_ENGINE_PASTACCESS_H
#define P2P_ENGINE_PASTACCESS_H

#include "engine/sync/past/pastmsg.h"

struct catalog_file;
struct core;
struct group;
struct index_row;

enum pastaccess {
    PASTACCESS_NONE,
    PASTACCESS_NEWEST, /* the files of the listed version */
    PASTACCESS_ALL,    /* the author */
};

/* For the holder of `key`, while `newest` is listed. No I/O. */
enum pastaccess pastaccess_of(const struct roster *r,
                              const struct listing *newest, const char *key);
bool pastaccess_allows(enum pastaccess access, const struct listing *newest,
                       const struct pastmsg_query *q);

/* The newest listing of the item that counts; or NULL. */
const struct catalog_file *pastaccess_listed(struct core *c,
                                             const struct group *g,
                                             const struct pastmsg_query *q);

/* Its newest row; NULL when that is withdrawn, or stopped by the user. */
const struct index_row *pastaccess_row(struct core *c, const struct group *g,
                                       const struct pastmsg_query *q);

#endif /* P2P_ENGINE_PASTACCESS_H */
