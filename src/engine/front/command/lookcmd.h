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
struct looks;
struct membership;

enum { LOOKCMD_MAX = 32 /* under way at once */ };

struct looks *lookcmd_new(struct core *c);
void lookcmd_free(struct looks *all); /* after the workers */
void lookcmd_run(struct core *c, const struct command *command);
void lookcmd_cancel_group(struct core *c, const char *group); /* NULL: all */
void lookcmd_set_membership(struct core *c, struct membership *m);

#endif /* P2P_ENGINE_LOOKCMD_H */
