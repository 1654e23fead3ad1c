/* SPDX-License-Identifier: MIT */
/* copyowner: the holders of copies' locks (core/state/copylock.h), in a form
 * that workers may read. It serves only their assertions. */
#ifndef P2P_ENGINE_COPYOWNER_H
#define P2P_ENGINE_COPYOWNER_H

#include <stdbool.h>
#include <stdint.h>

/* Only jobs with the argument `job` may change the copy. NULL: no command has
 * the lock. */
void copyowner_set(const uint8_t copy[32], void *job);

/* False if a command has the lock, and the calling job is not its own. */
bool copyowner_may_write(const uint8_t copy[32]);

#endif /* P2P_ENGINE_COPYOWNER_H */
