/* SPDX-License-Identifier: MIT */
/* disk: the worker threads p2p-disk-N that read, hash and write.
 *
 * A job is two functions: work() runs on a worker, done() later on the loop
 * that submitted it. When no worker has been free for two seconds, spare
 * threads take the waiting jobs.
 */
#ifndef P2P_ENGINE_DISK_H
#define P2P_ENGINE_DISK_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct disk;      /* the pool */
struct disk_port; /* one loop's way to it */
struct loop;

struct disk *disk_new(unsigned threads); /* 0: choose from the processors */
void disk_free(struct disk *d);          /* after all ports are freed */

/* A port belongs to its loop's thread. disk_port_free waits for nothing (and
 * may be called inside a done()): the work() of every submitted job still runs,
 * done() is not called any more, `drop` is (on a worker; NULL is allowed). Like
 * done(), the drop() calls of one port never overlap. */
struct disk_port *disk_port_new(struct disk *d, struct loop *l);
void disk_port_free(struct disk_port *p);

/* Urgent jobs (reads for peers) go before bulk ones (hashing a share). Jobs of
 * one `lane` (any pointer; NULL = none) run one after the other in the order
 * submitted: used to keep journal records of one item in order. */
enum disk_class { DISK_URGENT, DISK_NORMAL, DISK_BULK };

struct disk_job {
    void (*work)(void *arg); /* on a worker; must not touch loop objects */
    void (*done)(void *arg); /* on the submitting loop */
    void (*drop)(void *arg); /* instead of done when the port went away */
    /* Optional, the same for all jobs of a lane: works on all that wait there.
     * After false each runs its work() instead, outside the lane. */
    bool (*work_all)(void *const *args, size_t count);
    void *arg;
    const void *lane;
    enum disk_class class;
    /* Of the network disk that it works on, or 0. Few such jobs run at once, so
     * a disk that hangs cannot take all threads. */
    uint64_t device;
    size_t bytes;        /* of received data that it keeps until done() */
    bool waits_for_room; /* not before disk_has_room(); has no lane */
};
void disk_submit(struct disk_port *p, const struct disk_job *job);

/* `cb` runs on the loop each time the last job under way is done and has
 * submitted no other. It may not free the port. NULL: no longer. */
void disk_port_on_idle(struct disk_port *p, void (*cb)(void *arg), void *arg);

/* Whether a worker has been in one job for DISK_SLOW_MS. `cb` gets the argument
 * of disk_port_on_idle(), and runs when the answer has changed. */
enum { DISK_SLOW_MS = 30000 };
bool disk_is_slow(const struct disk_port *p);
void disk_port_on_slow(struct disk_port *p, void (*cb)(void *arg));

/* Before disk_free(): let the workers end. False if one has not after `ms`;
 * then neither the pool nor anything that a job uses may be freed. */
bool disk_join(struct disk *d, int ms);

/* Jobs submitted through this port and not yet done. */
size_t disk_pending(const struct disk_port *p);

/* Inside a work(): its argument. */
const void *disk_current_job(void);

/* For long work(): the pool waits for this thread, whose result nobody wants
 * any more. False on threads that are no workers. */
bool disk_is_ending(void);

/* Around a part of work() that only waits, and may for seconds: a spare thread
 * takes other jobs meanwhile. Nothing on threads that are no workers. */
void disk_step_aside(void);
void disk_step_back(void);

/* Such a wait of `ms`, for something that sends no event. False, at once, on
 * threads that are no workers and when the pool is ending. */
bool disk_sleep(int ms);

/* A page-aligned buffer of DISK_BUFFER bytes that belongs to the calling
 * thread: for reading inside one work(), not to be kept or freed. */
enum { DISK_BUFFER = 256 * 1024 };
void *disk_scratch(void);

/* Received data that waits for a slow disk, of all ports together: above the
 * limit no more should be asked for. At first the limit is DISK_MEMORY. Each
 * `device` may always use a quarter of it, since another one may hang. */
enum { DISK_MEMORY = 64 * 1024 * 1024 };
void disk_limit_memory(struct disk *d, size_t bytes);
bool disk_is_full(const struct disk *d, uint64_t device);
bool disk_has_room(const struct disk *d, uint64_t device); /* half of it */

struct disk *disk_of(const struct disk_port *p);
unsigned disk_threads(const struct disk *d); /* that work at once */

#endif /* P2P_ENGINE_DISK_H */
