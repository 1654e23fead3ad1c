/* SPDX-License-Identifier: MIT */
/* shelltab: tab completion. The shells call "p2ptui --complete LINE".
 *
 * It prints the last word of LINE without its quotes, and then the possible
 * completions, one per line, in the order in which they are to be shown. The
 * line "/" tells the shell to complete file names.
 */
#ifndef P2P_TUI_SHELLTAB_H
#define P2P_TUI_SHELLTAB_H

struct link;
struct rows;

/* Returns a link to the engine that runs with this profile, or NULL. */
typedef struct link *shelltab_connect(const char *state_dir);

/* The fallback when no engine runs: reads the stored items of `group` into
 * `out`, or the stored groups if `group` is NULL. */
typedef void shelltab_read(const char *state_dir, const char *group,
                           struct rows *out);

/* Print the completions for `line` and exit. Gives up after a few seconds. */
_Noreturn void shelltab_run(const char *line, shelltab_connect *connect,
                            shelltab_read *read_stored);

#endif /* P2P_TUI_SHELLTAB_H */
