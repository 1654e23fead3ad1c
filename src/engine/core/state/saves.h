/* SPDX-License-Identifier: MIT */
/* saves: what users hear of profile.db.
 *
 * The answer to a command is held until the changes that were made meanwhile
 * are committed. If they could not be, the warning "not_stored" precedes it.
 * Damage is told by the warning "damaged_profile".
 */
#ifndef P2P_ENGINE_SAVES_H
#define P2P_ENGINE_SAVES_H

#include <stdbool.h>
#include <stdint.h>

struct core;

/* Make and release c->saves; release it after c->port. */
void saves_open(struct core *c);
void saves_close(struct core *c);

/* The same for histories, which are files. `write` stores the present state of
 * `name`, then calls saves_done() with `save`; P2P_ECANCELED: it is gone. After
 * a failure it is called again, and has to write all anew. */
typedef void (*saves_writer)(struct core *c, const char *name, void *save);
void saves_request(struct core *c, saves_writer write, const char *name);
void saves_done(void *save, int code, const char *why);
bool saves_is_retry(const void *save);

/* A command has arrived. */
void saves_watch(struct core *c, uint64_t request);

/* After saves_watch(): a failed commit is this command's error. */
void saves_require(struct core *c, uint64_t request);

/* The answer to `request` tells of all that is not stored. */
void saves_stop(struct core *c, uint64_t request);

/* The engine ends: no answer is held any more. */
void saves_abandon(struct core *c);

#endif /* P2P_ENGINE_SAVES_H */
