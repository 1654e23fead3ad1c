/* SPDX-License-Identifier: MIT */
/* launch: the options of this run, for an engine in another process: to start
 * one now or with the computer, and to compare them with one that runs.
 */
#ifndef P2P_TUI_LAUNCH_H
#define P2P_TUI_LAUNCH_H

#include <stdbool.h>

#include "tui/setting/setting.h"

struct command;
struct options;

/* The command line of such a p2ptui, with the option `mode`. */
char **launch_words(const struct options *o, const char *program,
                    const char *mode);
void launch_free_words(char **words);

/* Lines "KEY=VALUE" of what an engine takes at its start; `only_wishes`: of
 * what the user has set and cannot know to be in effect. free() them. */
char *launch_settings(const struct options *o, bool only_wishes);

/* Whether the command line has a setting for the engine, or a file of them. */
bool launch_has_options(const struct options *o);

/* The trackers named for this run alone, one a line; free(). NULL: none.
 * Half a pin is filled up with zeros. */
char *launch_trackers(const struct options *o);

/* What tells an engine that runs of a changed setting; NULL: it has no use. */
struct command *launch_change(const struct settings *s, enum setting_id id);

/* `word` is "on", "off", or NULL to change nothing. Returns 1 when p2ptui
 * starts with the computer now, 0 when not, or a code; a sentence is in `said`.
 */
int launch_at_boot(const struct options *o, const char *word, struct err *said);

/* Let the unit of an earlier release run mail programs, which are setuid. */
void launch_upgrade_unit(const struct options *o);

#endif /* P2P_TUI_LAUNCH_H */
