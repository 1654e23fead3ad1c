/* SPDX-License-Identifier: MIT */
/* transfer_secondary: handles an item that has several copies on this computer.
 * It assigns the roles of main and secondary ("further") copy, and fills a
 * secondary copy from the other ones. */
#ifndef P2P_ENGINE_TRANSFER_SECONDARY_H
#define P2P_ENGINE_TRANSFER_SECONDARY_H

#include "engine/local/index/indexrow.h"

struct core;
struct err;
struct transfer;

struct role_change {
    const char *name;      /* of the item */
    struct index_row *row; /* the new or changed copy, or NULL */
    bool claims;           /* `row` asks to be the main copy */
    uint64_t request;      /* its reply reports any demotion; or 0 */
};

/* Apply roles_assign() to the copies named change.name. A download that loses
 * the main role becomes secondary. An original that loses it is forgotten,
 * which may free its row. */
void transfer_secondary_assign(struct core *c, struct role_change change);

/* Make a main download secondary. An unfinished one is paused. */
void transfer_secondary_demote(struct core *c, struct index_row *row);

/* Whether the copy with the key of `row` has ever lost the main role. */
bool transfer_secondary_was_main(struct core *c, const struct index_row *row);

/* Whether `row`, a secondary copy of the item of `l`, may become main again: it
 * was the main copy once, and the item has either no main copy, or a completed
 * download whose path is missing. */
bool transfer_secondary_may_return(struct core *c, const struct index_row *row,
                                   const struct listing *l);

/* Find out on a worker which version lies at the path of a complete secondary
 * copy, since another disk may be mounted there. Switch the transfer to that
 * version, and call `then`. Call it before the files are opened. */
void transfer_secondary_identify(struct transfer *t,
                                 void (*then)(struct transfer *t));

/* Call when a copy of any role has been opened. Assigns the roles, and decides
 * whether a download is filled from local copies. */
void transfer_secondary_opened(struct transfer *t, bool is_download);
/* Whether the secondary download `t` gets the swarm before that of the main
 * copy: it is awaited, and lacks less than half as much. */
bool transfer_secondary_goes_first(const struct transfer *t);
/* Call when a download of any role has become complete. Standby downloads of
 * the same version then search for local sources again. */
void transfer_secondary_completed(struct transfer *t);

/* Copy the next batch of pieces from the other local copies, on a worker.
 * `on_end` is called with the error after a failure, or with NULL once all
 * files have their final names. Otherwise the reconciler takes the next
 * step. */
typedef void (*transfer_filled_cb)(struct transfer *t, const struct err *e);
void transfer_secondary_fill(struct transfer *t, transfer_filled_cb on_end);

#endif /* P2P_ENGINE_TRANSFER_SECONDARY_H */
