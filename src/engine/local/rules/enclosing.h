/* SPDX-License-Identifier: MIT */
/* enclosing: the folders that lie around this one, and have a .p2pignore, or
 * are or were shared or served. */
#ifndef P2P_ENGINE_RULES_ENCLOSING_H
#define P2P_ENGINE_RULES_ENCLOSING_H

#include "engine/local/rules/rules_internal.h"

/* Load the folders around this one into r->outers. */
void enclosing_open(struct rules *r);

/* Put the folders around the absolute `path` in front of `list`, the nearest
 * first. */
void enclosing_add_above(struct profiledb *db, const char *path,
                         struct rules_outer **list);

/* Returns 0, or the error of an unusable .p2pignore above o->inside. Such a
 * file freezes the folders below it too. */
int enclosing_check(const struct rules_outer *o, struct err *e);

#endif /* P2P_ENGINE_RULES_ENCLOSING_H */
