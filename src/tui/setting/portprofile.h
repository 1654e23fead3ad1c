/* SPDX-License-Identifier: MIT */
/* portprofile: lets a second member run on the same computer. If p2ptui is
 * started with another listening port than the running engine has, it offers a
 * separate profile named "port-N". */
#ifndef P2P_TUI_PORTPROFILE_H
#define P2P_TUI_PORTPROFILE_H

#include <stdbool.h>

struct options;

/* Whether this is an interactive start with a listening port on the command
 * line, and without a named profile. */
bool portprofile_applies(const struct options *o);

/* Switch `o` to the profile of its port if that profile exists, or if an engine
 * runs and the user agrees; the question blocks. Does nothing if the running
 * engine has that port. `running` is that engine's net.listen; NULL if no
 * engine runs. */
void portprofile_choose(struct options *o, const char *running);

#endif /* P2P_TUI_PORTPROFILE_H */
