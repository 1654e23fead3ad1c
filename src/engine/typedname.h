/* SPDX-License-Identifier: MIT */
/* typedname: the names in a command, respelled as they are stored here.
 *
 * Handlers look up what is on this computer by exact name. A typed name that
 * only resembles one of those may be the name of another file of the group, so
 * the group's catalog is asked before it is respelled.
 */
#ifndef P2P_ENGINE_TYPEDNAME_H
#define P2P_ENGINE_TYPEDNAME_H

#include "engine/front/command/errand.h"

/* The label of my group that `typed` is another composition of, or with
 * `takes_owner` names as NAME@OWNER; else `typed`, which may be NULL. `e` is
 * set if several groups fit. free(). */
char *typedname_group(struct core *c, const char *typed, bool takes_owner,
                      struct err *e);

/* Give the command to `handler`, now or later, with its user and file as they
 * are stored; or refuse it as ambiguous. */
void typedname_run(struct core *c, const struct command *command,
                   errand_handler handler);

#endif /* P2P_ENGINE_TYPEDNAME_H */
