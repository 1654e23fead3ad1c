/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/group/history/groupwait.h"

#include <stdlib.h>

#include "util/mem.h"

void groupwait_add(struct groupwait *list, group_ready_cb cb, void *arg)
{
    struct group_waiter *w;

    /* Without an argument it is for news, which a tracker can repeat at will.
     */
    for (w = STAILQ_FIRST(list); w != NULL && arg == NULL;
         w = STAILQ_NEXT(w, link)) {
        if (w->cb == cb && w->arg == NULL) {
            return;
        }
    }
    if (cb != NULL) {
        w = mem_calloc(1, sizeof *w);
        w->cb = cb;
        w->arg = arg;
        STAILQ_INSERT_TAIL(list, w, link);
    }
}

void groupwait_forget(struct groupwait *list, const void *arg)
{
    struct group_waiter *w;

    STAILQ_FOREACH(w, list, link)
    {
        if (w->arg == arg) {
            w->cb = NULL;
        }
    }
}

void groupwait_tell(struct groupwait *list, int code, const char *text,
                    struct group *g)
{
    struct group_waiter *w;

    while ((w = STAILQ_FIRST(list)) != NULL) {
        STAILQ_REMOVE_HEAD(list, link);
        if (w->cb != NULL) {
            w->cb(w->arg, code, text, g);
        }
        free(w);
    }
}
