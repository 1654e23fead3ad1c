/* SPDX-License-Identifier: MIT */
/* ferry: brings a channel from p2p-serve, where its trunk lives, to p2p-dl,
 * which is loading its item. There it is a struct conn again.
 *
 * Blocks that are given cross as pointers and are not copied. What is received
 * is copied once. Each of the two threads has a ferry of its own, which leaves
 * once in a turn of its loop.
 */
#ifndef P2P_ENGINE_FERRY_H
#define P2P_ENGINE_FERRY_H

#include "engine/peers/trunk/trunk.h"

struct ferry;

/* Received and not yet read over there. Beyond that a trunk that brings more
 * waits until this is read. */
enum { FERRY_BYTES = 4 * 1024 * 1024 };

/* The channel is taken. */
typedef void (*ferry_arrived_cb)(void *arg, const uint8_t hash[32],
                                 struct conn *channel,
                                 const uint8_t greeting[TRUNK_GREETING]);

/* `send` gets a message to ferry_receive() of the other thread, in order, or to
 * ferry_drop() when that has ended. `cb` is NULL where the trunks are. */
struct ferry *ferry_new(struct loop *loop,
                        void (*send)(void *arg, void *message),
                        ferry_arrived_cb cb, void *arg);

/* After the trunks of this thread. NULL is allowed. */
void ferry_free(struct ferry *f);

void ferry_take(struct ferry *f, const uint8_t hash[32], struct conn *channel,
                const uint8_t greeting[TRUNK_GREETING]);
void ferry_receive(struct ferry *f, void *message);
void ferry_drop(void *message); /* NULL is allowed */

#endif /* P2P_ENGINE_FERRY_H */
