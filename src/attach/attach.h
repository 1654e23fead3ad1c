/* SPDX-License-Identifier: MIT */
/* attach: the thread p2p-attach, which joins a front end to the one engine of
 * its profile, wherever that runs.
 *
 *   front end -link- hub -link- engine          in the engine's process
 *                     | socket
 *   front end -link- remote                     in any other
 *
 * The front end sees only its link. The last event on it is EVENT_STOPPED.
 */
#ifndef P2P_ATTACH_ATTACH_H
#define P2P_ATTACH_ATTACH_H

#include "attach/attach_setup.h"

struct attach;

enum {
    ATTACH_WAS_ENDED = 1, /* the engine, by somebody else */
    ATTACH_IS_THERE,      /* one that stays, and this process was to run one */
};

/* Find the engine, or start one. 0, or ATTACH_IS_THERE or a code with a
 * sentence. Block all signals before: threads inherit that. */
int attach_new(const struct attach_setup *setup, struct attach **out,
               struct err *e);

/* When the front end has returned: leave, wait for an engine in this process,
 * and release all. 0, ATTACH_..., or the code of a trouble that no answer
 * has told a script. */
int attach_end(struct attach *a, struct err *e);

#endif /* P2P_ATTACH_ATTACH_H */
