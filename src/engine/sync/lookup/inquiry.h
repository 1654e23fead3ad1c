/* SPDX-License-Identifier: MIT */
/* inquiry: read the manifest of an item from the tracker, in parts when it is
 * long, as patches when an earlier version is here; from neighbours while that
 * is away. A worker checks that it is the one that was signed.
 */
#ifndef P2P_ENGINE_INQUIRY_H
#define P2P_ENGINE_INQUIRY_H

#include <stdbool.h>

struct core;
struct listing;
struct manifest;

/* code 0: `m` is the caller's. Otherwise it is NULL and `text` a sentence. */
typedef void (*inquiry_cb)(void *arg, int code, const char *text,
                           struct manifest *m);

/* The answer comes later, in any case. */
void inquiry_start(struct core *c, const struct listing *l, inquiry_cb cb,
                   void *arg);

/* The same for many, which then share their requests: add each, then flush. */
void inquiry_add(struct core *c, const struct listing *l, inquiry_cb cb,
                 void *arg);
void inquiry_flush(struct core *c);

bool inquiry_fits(const struct listing *l, const struct manifest *m);

/* The engine ends, and the session is gone: who still waits gets
 * P2P_ECANCELED. */
void inquiry_cancel_all(struct core *c);

bool inquiry_is_running(const struct core *c, const char *hash);

#endif /* P2P_ENGINE_INQUIRY_H */
