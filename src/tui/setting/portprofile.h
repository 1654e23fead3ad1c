/* SPDX-License-Identifier: MIT */
/* portprofile: a second member on one computer. A terminal that names another
 * port than the running engine has may get the profile "port-N".
 */
#ifndef P2P_TUI_PORTPROFILE_H
#define P2P_TUI_PORTPROFILE_H

#include <stdbool.h>

struct options;

/* Does a person at a terminal name a port, and no profile? */
bool portprofile_applies(const struct options *o);

/* Switch `o` to the profile of its port if that exists, or if the user accepts
 * it. `running` is the engine's net.listen; NULL if no engine runs. */
void portprofile_choose(struct options *o, const char *running);

#endif /* P2P_TUI_PORTPROFILE_H */
