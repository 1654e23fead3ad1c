/* SPDX-License-Identifier: MIT */
/* shelltab: "p2ptui --complete LINE", which the shells call on Tab.
 *
 * It prints the last word of LINE without its quotes, and then each word that
 * it may become, one a line, in the order in which they are to be shown. The
 * line "/" stands for the names of files.
 */
#ifndef P2P_TUI_SHELLTAB_H
#define P2P_TUI_SHELLTAB_H

struct link;
struct rows;

/* A link to the engine that runs with this profile, or NULL. */
typedef struct link *shelltab_connect(const char *state_dir);

/* Without one: the stored items of `group`, or with NULL the groups. */
typedef void shelltab_read(const char *state_dir, const char *group,
                           struct rows *out);

/* Ends the process, at the latest after a few seconds. */
_Noreturn void shelltab_run(const char *line, shelltab_connect *connect,
                            shelltab_read *read_stored);

#endif /* P2P_TUI_SHELLTAB_H */
