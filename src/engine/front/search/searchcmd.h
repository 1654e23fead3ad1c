/* SPDX-License-Identifier: MIT */
/* searchcmd: the part of "search" that looks inside folders.
 *
 * It takes one folder after the other, newest first: those whose manifest is
 * here, and then those whose manifest has to be fetched (listcache.h). A worker
 * walks each (searchjob.h). Results go to the front end as they are found, and
 * the reply has the last ones.
 */
#ifndef P2P_ENGINE_SEARCHCMD_H
#define P2P_ENGINE_SEARCHCMD_H

#include "engine/front/search/searchjob.h"

struct command;
struct core;
struct listcache;
struct rows;

enum { SEARCH_RESULTS_MAX = 100000 /* for a screen: ROWS_NEWS_MAX */ };

/* A person gets every name that has the words. A script gets those only if no
 * name contains the whole text. */
enum search_mode searchcmd_mode(struct core *c, const struct command *command);

/* `items` are the results among the items themselves, which fit as `best`
 * says; their content is taken.
 * So is that of `globbed`, the items that match the text as a wildcard pattern.
 * These count only if the literal text is found nowhere.
 * A command's `number` is not 0 if a person at a shell reads the results. */
void searchcmd_run(struct core *c, struct listcache *lists,
                   const struct command *command, struct rows *items,
                   enum search_fit best, struct rows *globbed);

/* The callback for listcache_new(). */
void searchcmd_wake(struct core *c);

#endif /* P2P_ENGINE_SEARCHCMD_H */
