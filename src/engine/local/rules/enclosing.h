/* SPDX-License-Identifier: MIT */
/* enclosing: the folders that lie around this one, and have a .p2pignore, or
 * are or were shared or served. */
#ifndef P2P_ENGINE_RULES_ENCLOSING_H
#define P2P_ENGINE_RULES_ENCLOSING_H

#include "engine/local/rules/rules_internal.h"

/* Load the folders around this one into r->outers. */
void enclosing_open(struct rules *r);

#endif /* P2P_ENGINE_RULES_ENCLOSING_H */
