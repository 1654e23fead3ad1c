/* SPDX-License-Identifier: MIT */
/* ferry: brings a channel to the thread that has its item, when its trunk lives
 * on the other one. There it is a struct conn again.
 *
 * Blocks that are given cross as pointers and are not copied. What is received
 * is copied once; the trunk waits while too much of that is under way.
 * Each of the two threads has a ferry of its own.
 */
#ifndef P2P_ENGINE_FERRY_H
#define P2P_ENGINE_FERRY_H

#include "engine/trunk/lobby.h"

struct ferry;

enum {
    FERRY_CHANNELS = 4 * TRUNK_CHANNELS, /* sent at once; more are closed */
    FERRY_BYTES = 1024 * 1024, /* received and not yet read over there; beyond
                                  that each trunk may have one load under way */
};

/* `send` gets a message to ferry_receive() of the other thread, in order, or to
 * ferry_drop() when that has ended. `cb` gets the channels that arrive. */
struct ferry *ferry_new(struct loop *loop,
                        void (*send)(void *arg, void *message),
                        lobby_channel_cb cb, void *arg);

/* After the trunks of this thread. NULL is allowed. */
void ferry_free(struct ferry *f);

void ferry_take(struct ferry *f, struct membership *m, struct conn *channel,
                const uint8_t greeting[TRUNK_GREETING]);
void ferry_receive(struct ferry *f, void *message);
void ferry_drop(void *message); /* NULL is allowed */

#endif /* P2P_ENGINE_FERRY_H */
