/* SPDX-License-Identifier: MIT */
/* oldversion_access: access control for an item's earlier versions. The rules
 * are in docs/security.md. The author is served only under her current key, and
 * while she may share. `unshare` stops the serving of all versions.
 *
 * A withdrawn item can return if the tracker loses its data and a member missed
 * the withdrawal: the author's `revert` then fetches it from that member, and
 * its file names become visible again. */
#ifndef P2P_ENGINE_OLDVERSION_ACCESS_H
#define P2P_ENGINE_OLDVERSION_ACCESS_H

#include "engine/sync/oldversion/oldversion_msg.h"

struct catalog;
struct catalog_file;
struct core;
struct group;
struct index_row;

/* The result of oldversion_access_find(). */
struct oldversion_access {
    const struct index_row *row;
    struct listing listed;
    bool is_listed_version; /* the query asks for the files of `listed` */
    bool is_for_members;    /* any member may ask, not only the author */
};

/* Find the row and listing that `q` is about, and who may get an answer.
 * Returns false if nobody may. `g` may be NULL. */
bool oldversion_access_find(struct core *c, const struct group *g,
                            const struct oldversion_msg_query *q,
                            struct oldversion_access *out);

/* Whether `key` is the current key of the user `by`, and that user may
 * share. */
bool oldversion_access_is_author(const struct group *g, const char *by,
                                 const char *key);

/* The item's newest listing that a current member has signed and that is not
 * outdated. Failing that, its newest with any valid signature; or NULL. */
const struct catalog_file *oldversion_access_listed(const struct catalog *k,
                                                    const char *by,
                                                    const char *name);

/* The item's newest row. NULL if there is none, or if that version is withdrawn
 * or was stopped by the user. */
const struct index_row *oldversion_access_row(struct core *c,
                                              const struct group *g,
                                              const char *by, const char *name);

/* Record that this version was withdrawn or stopped, so that nothing of the
 * item is served. This is for a version that has no row or an unfinished one; a
 * complete row records that state itself. */
void oldversion_access_withhold(struct core *c, const struct listing *l);
/* Whether this version, or a later one, was recorded as withheld. */
bool oldversion_access_is_withheld(struct core *c, const struct listing *l);

/* Withhold the withdrawn version `hash` if our copy is older or unfinished.
 * Call this before the catalog drops the version. */
void oldversion_access_note_withdrawal(struct core *c, const char *group,
                                       const char *hash);

#endif /* P2P_ENGINE_OLDVERSION_ACCESS_H */
