/* SPDX-License-Identifier: MIT */
/* itemlab: a corelab in the club, with real lists of files, workers and
 * transfers. */
#ifndef P2P_TESTS_ITEMLAB_H
#define P2P_TESTS_ITEMLAB_H

#include "lib/club.h"
#include "lib/corelab.h"

extern struct corelab lab;

int itemlab_set_up(void **state);
int itemlab_tear_down(void **state);

/* Run the loop until the workers are done; until the tracker is called. */
void itemlab_settle(void);
void itemlab_await_call(void);
void itemlab_await_tasks(void); /* until no command waits */
void itemlab_await_flag(const bool *flag);

/* The next event of this kind, for event_free(); others are dropped. When there
 * is none: NULL, or with `waits` the loop runs until there is. */
struct event *itemlab_event(enum event_kind kind, bool waits);

/* Answer item.list with a whole list of revision 1, and settle. */
void itemlab_list(const struct listing *files, size_t count);

/* Have it complete on this computer, but not offered. */
struct transfer *itemlab_hold(struct listing l);

/* A text among the parameters of the oldest call. */
const char *itemlab_asked(const char *method, const char *key);

#endif /* P2P_TESTS_ITEMLAB_H */
