/* SPDX-License-Identifier: MIT */
/* item_loop: runs the items that are due (item_queue.h), and then fills the
 * download windows (schedule.h). */
#ifndef P2P_ENGINE_ITEM_LOOP_H
#define P2P_ENGINE_ITEM_LOOP_H

/* The callback of the queues' timer. `copies` is the struct local_copies. */
void item_loop_run(void *copies);

#endif /* P2P_ENGINE_ITEM_LOOP_H */
