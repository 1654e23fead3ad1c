/* SPDX-License-Identifier: MIT */
/* copyowner: records which command holds the lock on each copy's files
 * (copy_lock.h). The locks belong to the event loop; this table lets
 * a worker thread check that it may write. */
#ifndef P2P_ENGINE_COPYOWNER_H
#define P2P_ENGINE_COPYOWNER_H

#include <stdbool.h>
#include <stdint.h>

/* Record that only disk jobs whose argument is `job` may change the copy. Pass
 * NULL when the lock is released. */
void copyowner_set(const uint8_t copy[32], void *job);

/* Returns false if a command holds the copy's lock and the calling disk job
 * does not belong to that command. */
bool copyowner_may_write(const uint8_t copy[32]);

#endif /* P2P_ENGINE_COPYOWNER_H */
