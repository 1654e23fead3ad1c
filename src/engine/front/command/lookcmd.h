/* SPDX-License-Identifier: MIT */
/* lookcmd: "contents", "look" and "open": what is in an item, whether it is
 * here or not. Nothing of it becomes a download.
 *
 *   which item (filelist.h) -> its manifest (inquiry.h) -> the first pieces, if
 *   they are needed and not here (glimpse.h) -> a worker answers (lookjob.h)
 */
#ifndef P2P_ENGINE_LOOKCMD_H
#define P2P_ENGINE_LOOKCMD_H

#include <stdbool.h>
#include <stdint.h>

struct command;
struct core;

enum { LOOKCMD_MAX = 32 /* under way at once */ };

void lookcmd_run(struct core *c, const struct command *command);

#endif /* P2P_ENGINE_LOOKCMD_H */
