/* SPDX-License-Identifier: MIT */
/* groupwait: those who wait for a group, in their order. */
#ifndef P2P_ENGINE_GROUPWAIT_H
#define P2P_ENGINE_GROUPWAIT_H

#include <sys/queue.h>

struct group;

/* `g` may be NULL when `code` is not 0. */
typedef void (*group_ready_cb)(void *arg, int code, const char *text,
                               struct group *g);

struct group_waiter {
    STAILQ_ENTRY(group_waiter) link;
    group_ready_cb cb; /* NULL: forgotten */
    void *arg;
};
STAILQ_HEAD(groupwait, group_waiter);

void groupwait_add(struct groupwait *list, group_ready_cb cb, void *arg);
void groupwait_forget(struct groupwait *list, const void *arg);
void groupwait_tell(struct groupwait *list, int code, const char *text,
                    struct group *g);

#endif /* P2P_ENGINE_GROUPWAIT_H */
