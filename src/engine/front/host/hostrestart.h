/* SPDX-License-Identifier: MIT */
/* hostrestart: starts the tracker that this profile hosts together with the
 * engine, and restarts it with backoff after a crash or a failed start. It does
 * not restart a tracker that the user stopped, or one that systemd manages. */
#ifndef P2P_ENGINE_HOSTRESTART_H
#define P2P_ENGINE_HOSTRESTART_H

#include <stdbool.h>

struct core;
struct hostrestart;

/* `on_started` is called after each successful restart. */
struct hostrestart *hostrestart_new(struct core *c,
                                    void (*on_started)(void *arg), void *arg);
void hostrestart_free(struct hostrestart *r);

/* Start the tracker for the first time, if the user has enabled hosting.
 * Blocks. */
void hostrestart_start(struct hostrestart *r);

/* Report whether the tracker is running; call it whenever that may have
 * changed. A restart is scheduled if the tracker has crashed. */
void hostrestart_update(struct hostrestart *r, bool is_running);

/* Cancel a scheduled restart. Blocks until a start in progress has finished,
 * which could otherwise take effect after a stop. */
void hostrestart_cancel(struct hostrestart *r);

#endif /* P2P_ENGINE_HOSTRESTART_H */
