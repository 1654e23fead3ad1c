/* SPDX-License-Identifier: MIT */
/* publication: an item with its signature on the way to the tracker, or out of
 * it. Nothing is written to a tracker that shows another history of the group.
 *
 * Those that begin while one waits for its answer go together: the tracker
 * takes one request at a time, and waits for its disk with each.
 */
#ifndef P2P_ENGINE_PUBLICATION_H
#define P2P_ENGINE_PUBLICATION_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct err;
struct listing;
struct manifest;
struct publication;

enum publication_kind {
    PUBLICATION_NEW,
    PUBLICATION_RESTORE, /* the tracker has lost it */
    PUBLICATION_SIGN,    /* it has the item, with another signature */
    PUBLICATION_WITHDRAW,
};

struct publication_ops {
    /* For the first two kinds, before each part; NULL when it is gone. */
    const struct manifest *(*manifest)(void *arg);
    /* Bytes of a long manifest that have arrived. May be NULL. */
    void (*on_progress)(void *arg, uint64_t done, uint64_t total);
    /* Once, never inside publication_start(); it is gone then. */
    void (*on_done)(void *arg, int code, const char *text);
};

/* May anything be written about this group now? */
int publication_check(struct core *c, const char *group, struct err *e);

/* Sign a new item as mine, newer than all of its name that I know. */
int publication_sign(struct core *c, const char *group,
                     const struct manifest *m, struct listing *out,
                     struct err *e);

/* NULL with a reason when it cannot begin. `l` is copied. */
struct publication *
publication_start(struct core *c, enum publication_kind kind, const char *group,
                  const struct listing *l, const struct publication_ops *ops,
                  void *arg, struct err *e);

/* The same as PUBLICATION_NEW, in the place of `base`, of which it keeps a
 * reference. P2P_EEXIST in on_done: another version is the newest by now. */
struct publication *publication_start_version(struct core *c, const char *group,
                                              const struct listing *l,
                                              const struct manifest *base,
                                              const struct publication_ops *ops,
                                              void *arg, struct err *e);

/* Is its write on the way to the tracker? False for NULL. */
bool publication_is_sent(const struct publication *p);

/* No callback follows; it may take effect all the same. NULL is allowed. */
void publication_cancel(struct publication *p);

/* Note that `l` shares, without the tracker, an item that was not shared. Only
 * then does PUBLICATION_RESTORE undo the withdrawal of an earlier version. */
void publication_note_anew(struct core *c, const struct listing *l);

#endif /* P2P_ENGINE_PUBLICATION_H */
