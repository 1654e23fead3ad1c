/* SPDX-License-Identifier: MIT */
/* searchcmd: the part of `search` that looks inside folders.
 *
 * It searches one folder at a time, newest first: those whose manifest is on
 * this computer, and then those whose manifest must be fetched (listcache.h). A
 * disk worker walks each folder (searchjob.h). Results are sent to the front
 * end as they are found, and the reply carries the last ones.
 */
#ifndef P2P_ENGINE_SEARCHCMD_H
#define P2P_ENGINE_SEARCHCMD_H

#include "engine/front/search/searchjob.h"

struct command;
struct core;
struct listcache;
struct rows;

enum { SEARCH_RESULTS_MAX = 100000 /* a TUI gets ROWS_NEWS_MAX */ };

/* Search the folders and answer `command`. `items` are the items whose own
 * names match, and `best` is how well they match. `globbed` are the items that
 * match the text as a wildcard pattern; they count only if the literal text is
 * found nowhere. The rows of both are moved out.
 *
 * The command's `number` is not 0 if a person at a shell reads the results.
 */
void searchcmd_run(struct core *c, struct listcache *lists,
                   const struct command *command, struct rows *items,
                   enum search_fit best, struct rows *globbed);

/* Resume the searches that wait for a manifest. Pass this to
 * listcache_new(). */
void searchcmd_wake(struct core *c);

#endif /* P2P_ENGINE_SEARCHCMD_H */
