/* SPDX-License-Identifier: MIT */
/* statuslist: makes the next list from the last one and the causes that hold
 * now. While its cause lasts, an entry keeps its date, and whether it was
 * alerted or dismissed. No I/O. */
#ifndef P2P_ENGINE_STATUSLIST_H
#define P2P_ENGINE_STATUSLIST_H

#include <stdbool.h>
#include <stdint.h>

struct row_status;
struct rows;

struct statuslist_step {
    int64_t now, elapsed_ms; /* since the last step */
    /* The entry's cause was not found now. True if it is too early to tell that
     * the cause has ended, so that the entry stays. */
    bool (*may_last)(void *arg, const struct row_status *entry);
    void *arg;
};

/* Replace `list` by the next list. Takes `found`, the present causes. */
void statuslist_update(struct rows *list, struct rows *found,
                       const struct statuslist_step *step);

/* Copy the entries that the user sees to `out`: those of `group`, or with NULL
 * all. */
void statuslist_show(const struct rows *list, const char *group,
                     struct rows *out);

/* A digest that changes with the list, but not with the running times of its
 * entries. */
uint64_t statuslist_fingerprint(const struct rows *list);

#endif /* P2P_ENGINE_STATUSLIST_H */
