/* SPDX-License-Identifier: MIT */
/* loop_internal: what only net and its tests want of the loop: tasks at the end
 * of a turn, and memory that is shared by all who run on it.
 */
#ifndef P2P_NET_LOOP_INTERNAL_H
#define P2P_NET_LOOP_INTERNAL_H

#include <stddef.h>
#include <stdint.h>

struct dial_hook;
struct loop;

/* A function to run once at the end of the present turn, embedded in the
 * object it works for. "End" is just before the loop waits again, after all
 * events and timers, so the work of a whole turn is collected there. */
struct loop_task {
    struct loop_task *next; /* NULL: not queued */
    struct loop_task *prev;
    void (*run)(void *arg);
    void *arg;
};

void loop_task_init(struct loop_task *t, void (*run)(void *arg), void *arg);

/* Queue `t` (no effect when it is queued). A task that queues itself while it
 * runs gets its turn after the other descriptors were looked at. */
void loop_defer(struct loop *l, struct loop_task *t);
void loop_task_cancel(struct loop_task *t);

/* A number that changes with every turn; never UINT64_MAX. */
uint64_t loop_turn(const struct loop *l);

/* LOOP_SCRATCH_SIZE bytes that the caller may use until it returns. */
enum { LOOP_SCRATCH_SIZE = 16384 };
uint8_t *loop_scratch(struct loop *l);

/* A place for one idle buffer of net/gather; the loop frees what it holds. */
uint8_t **loop_spare(struct loop *l);

/* The place of dial_set_hook(). */
const struct dial_hook **loop_dial_hook(struct loop *l);

#endif /* P2P_NET_LOOP_INTERNAL_H */
