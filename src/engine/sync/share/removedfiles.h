/* SPDX-License-Identifier: MIT */
/* removedfiles: the note in `status` for an author whose version has removed
 * many files, as after a restore from an old backup. There is one for each
 * item. It ends when the files are back, or have left the members' trash. */
#ifndef P2P_ENGINE_REMOVEDFILES_H
#define P2P_ENGINE_REMOVEDFILES_H

#include "engine/local/update/versions.h"

struct core;
struct rows;

/* The folder at `top` was published as `new`. After masschange_judge() of the
 * same pair; for workers. */
void removedfiles_record(struct profiledb *db, const char *top,
                         const struct manifest *old,
                         struct signed_manifest new);

/* After the entries of mass changes. Such an entry takes the place of the note,
 * unless it is dismissed in the `previous` list. */
void removedfiles_add_status(struct core *c, const struct rows *previous,
                             struct rows *list);

#endif /* P2P_ENGINE_REMOVEDFILES_H */
