/* SPDX-License-Identifier: MIT */
/* oldversion_access: access control for an item's earlier versions. The rules
 * are in docs/security.md. */
#ifndef P2P_ENGINE_OLDVERSION_ACCESS_H
#define P2P_ENGINE_OLDVERSION_ACCESS_H

#include "engine/sync/oldversion/oldversion_msg.h"

struct catalog;
struct catalog_file;
struct core;
struct group;
struct index_row;

struct oldversion_access {
    const struct index_row *row;
    struct listing listed;
    bool is_listed_version; /* the query asks for the files of `listed` */
    bool is_for_members;    /* else only the author gets an answer */
};

/* Find the row and listing that `q` is about, and who may have an answer. False
 * when nobody may. `g` may be NULL. */
bool oldversion_access_find(struct core *c, const struct group *g,
                            const struct oldversion_msg_query *q,
                            struct oldversion_access *out);

/* Is `key` the present key of `by`, and is that member allowed to share? */
bool oldversion_access_is_author(const struct group *g, const char *by,
                                 const char *key);

/* The item's newest listing that a present member has signed. Failing that, its
 * newest with any valid signature; or NULL. */
const struct catalog_file *oldversion_access_listed(const struct catalog *k,
                                                    const char *by,
                                                    const char *name);

/* The item's newest row; NULL if that is withdrawn, or stopped by the user. */
const struct index_row *oldversion_access_row(struct core *c,
                                              const struct group *g,
                                              const char *by, const char *name);

/* Remember that this version was withdrawn or stopped, so that nothing of the
 * item is given. This is for a version that has no row or an unfinished one; a
 * complete row records it itself. */
void oldversion_access_withhold(struct core *c, const struct listing *l);
bool oldversion_access_is_withheld(struct core *c, const struct listing *l);

/* Call before the catalog drops the withdrawn version `hash`. */
void oldversion_access_note_withdrawal(struct core *c, const char *group,
                                       const char *hash);

#endif /* P2P_ENGINE_OLDVERSION_ACCESS_H */
