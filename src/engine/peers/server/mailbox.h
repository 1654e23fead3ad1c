/* SPDX-License-Identifier: MIT */
/* mailbox: messages from one loop thread to another, in order, none lost. One
 * sender, one receiver; two of them make a conversation.
 *
 * The queue below is bounded. What does not fit waits at the sender, and the
 * receiver wakes the sender when there is room.
 */
#ifndef P2P_ENGINE_MAILBOX_H
#define P2P_ENGINE_MAILBOX_H

struct loop;
struct mailbox;

/* `to` runs `receive(arg, message)` for each message on its thread. Make and
 * free it while neither loop runs, or on their threads before the first and
 * after the last message. */
struct mailbox *mailbox_new(struct loop *from, struct loop *to,
                            void (*receive)(void *arg, void *message),
                            void *arg);

/* Messages not yet received go to `drop`. NULL is allowed. */
void mailbox_free(struct mailbox *m, void (*drop)(void *message));

void mailbox_send(struct mailbox *m, void *message);

/* Once, from a sender whose loop runs no more: it arrives also when others
 * still wait for room, which then never do. */
void mailbox_send_last(struct mailbox *m, void *message);

#endif /* P2P_ENGINE_MAILBOX_H */
