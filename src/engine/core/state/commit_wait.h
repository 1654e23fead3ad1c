/* SPDX-License-Identifier: MIT */
/* commit_wait: delays replies until profile.db commits, and reports its errors.
 *
 * The reply to a command is held until the changes made while the command ran
 * are committed. If the commit fails, the warning "not_stored" precedes the
 * reply. A damaged database is reported with the warning "damaged_profile".
 */
#ifndef P2P_ENGINE_COMMIT_WAIT_H
#define P2P_ENGINE_COMMIT_WAIT_H

#include <stdbool.h>
#include <stdint.h>

struct core;

/* Create and free c->commit_wait. Free it after c->port. */
void commit_wait_open(struct core *c);
void commit_wait_close(struct core *c);

/* Replies also wait for the groups' membership logs, which are separate files.
 * commit_wait_request() calls `write`, which stores the current state of `name`
 * and then passes `save` to commit_wait_done(), with P2P_ECANCELED if `name` no
 * longer exists. After a failure `write` is called again;
 * commit_wait_is_retry() is then true, and the whole file must be rewritten. */
typedef void (*commit_wait_writer)(struct core *c, const char *name,
                                   void *save);
void commit_wait_request(struct core *c, commit_wait_writer write,
                         const char *name);
void commit_wait_done(void *save, int code, const char *why);
bool commit_wait_is_retry(const void *save);

/* Register a command that has just arrived, so that its reply can be held. */
void commit_wait_watch(struct core *c, uint64_t request);

/* Make a failed commit of profile.db this command's error, not just a warning.
 * Call after commit_wait_watch(). */
void commit_wait_require(struct core *c, uint64_t request);

/* Begin the shutdown: retry the failed writes, and make the reply to `request`
 * warn of any change that is still not stored, whichever command made it. */
void commit_wait_stop(struct core *c, uint64_t request);

/* Release all held replies and hold no more, because the engine is ending. */
void commit_wait_abandon(struct core *c);

#endif /* P2P_ENGINE_COMMIT_WAIT_H */
