/* SPDX-License-Identifier: MIT */
/* statuslist: builds the next status list from the previous one and the causes
 * that hold now. While its cause lasts, an entry keeps its date and whether it
 * was alerted or dismissed. No I/O. */
#ifndef P2P_ENGINE_STATUSLIST_H
#define P2P_ENGINE_STATUSLIST_H

#include <stdbool.h>
#include <stdint.h>

struct row_status;
struct rows;

struct statuslist_step {
    int64_t now, elapsed_ms; /* wall clock; time since the last step */
    /* Called for an entry whose cause was not found this time. Returns true to
     * keep the entry, because it is too early to tell that the cause has
     * ended. */
    bool (*may_last)(void *arg, const struct row_status *entry);
    void *arg;
};

/* Replace `list` with the next list. Takes ownership of `found`, the entries
 * whose causes hold now. */
void statuslist_update(struct rows *list, struct rows *found,
                       const struct statuslist_step *step);

/* Initialise `out` with the entries that the user sees for `group`, or for all
 * groups if that is NULL. */
void statuslist_show(const struct rows *list, const char *group,
                     struct rows *out);

/* Returns a digest for detecting changes to the list. It ignores how long the
 * entries have lasted. */
uint64_t statuslist_fingerprint(const struct rows *list);

#endif /* P2P_ENGINE_STATUSLIST_H */
