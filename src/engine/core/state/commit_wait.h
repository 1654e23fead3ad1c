/* SPDX-License-Identifier: MIT */
/* commit_wait: delays replies until profile.db commits, and reports its errors.
 *
 * The answer to a command is held until the changes that were made meanwhile
 * are committed. If they could not be, the warning "not_stored" precedes it.
 * Damage is told by the warning "damaged_profile".
 */
#ifndef P2P_ENGINE_COMMIT_WAIT_H
#define P2P_ENGINE_COMMIT_WAIT_H

#include <stdbool.h>
#include <stdint.h>

struct core;

/* Make and release c->commit_wait; release it after c->port. */
void commit_wait_open(struct core *c);
void commit_wait_close(struct core *c);

/* The same for histories, which are files. `write` stores the present state of
 * `name`, then calls commit_wait_done() with `save`; P2P_ECANCELED: it is gone.
 * After a failure it is called again, and has to write all anew. */
typedef void (*commit_wait_writer)(struct core *c, const char *name,
                                   void *save);
void commit_wait_request(struct core *c, commit_wait_writer write,
                         const char *name);
void commit_wait_done(void *save, int code, const char *why);
bool commit_wait_is_retry(const void *save);

/* A command has arrived. */
void commit_wait_watch(struct core *c, uint64_t request);

/* After commit_wait_watch(): a failed commit is this command's error. */
void commit_wait_require(struct core *c, uint64_t request);

/* The answer to `request` tells of all that is not stored. */
void commit_wait_stop(struct core *c, uint64_t request);

/* The engine ends: no answer is held any more. */
void commit_wait_abandon(struct core *c);

#endif /* P2P_ENGINE_COMMIT_WAIT_H */
