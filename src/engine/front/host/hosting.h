/* SPDX-License-Identifier: MIT */
/* hosting: keeps an eye on the tracker of this profile, which is a process of
 * its own and outlives this one.
 */
#ifndef P2P_ENGINE_HOSTING_H
#define P2P_ENGINE_HOSTING_H

#include <stdbool.h>

struct core;
struct hosting;
struct hostnews;

/* `cb` runs when the tracker says something, or ends. */
struct hosting *hosting_new(struct core *c, void (*cb)(void *arg), void *arg);
void hosting_free(struct hosting *h);

/* Find out whether it runs; it may have been started by others. */
void hosting_look(struct hosting *h);

/* Block for a moment, so that its first news are read in the loop's next turn.
 */
void hosting_await(const struct hosting *h);

/* It runs, and will soon say where friends find it. */
bool hosting_is_asking(const struct hosting *h);

/* NULL unless it runs and has heard from the router. */
const struct hostnews *hosting_news(const struct hosting *h);

/* The same while it asks the router: only `local` and the pin are final. */
const struct hostnews *hosting_early_news(const struct hosting *h);

#endif /* P2P_ENGINE_HOSTING_H */
