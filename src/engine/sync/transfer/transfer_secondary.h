/* SPDX-License-Identifier: MIT */
/* transfer_secondary: the steps of a transfer that concern other local copies
 * of its item, and their promotion and demotion. */
#ifndef P2P_ENGINE_TRANSFER_SECONDARY_H
#define P2P_ENGINE_TRANSFER_SECONDARY_H

#include "engine/local/index/indexrow.h"

struct core;
struct err;
struct transfer;

struct role_change {
    const char *name;      /* of the item */
    struct index_row *row; /* that is new or has changed; or NULL */
    bool claims;           /* that row is to be main, if it can be */
    uint64_t request;      /* whose answer names a copy that loses; or 0 */
};

/* Apply roles_assign() to the copies with that name. A download that loses
 * becomes secondary. An original is forgotten, which may free its row. */
void transfer_secondary_assign(struct core *c, struct role_change change);

/* Make a main download secondary. An unfinished one is paused. */
void transfer_secondary_demote(struct core *c, struct index_row *row);

/* Whether this further copy of the item of `l` was its main copy once, and the
 * item has no main copy now, or one that was deleted. */
bool transfer_secondary_may_return(struct core *c, const struct index_row *row,
                                   const struct listing *l);

/* Before a complete one is opened: give it the version that lies there. */
void transfer_secondary_identify(struct transfer *t,
                                 void (*then)(struct transfer *t));

/* A copy of any role is open, or a download has just become complete. */
void transfer_secondary_opened(struct transfer *t, bool is_download);
void transfer_secondary_completed(struct transfer *t);

/* Take some pieces from the other copies. `on_end` runs if it has failed, or
 * with NULL if all its files have their names now. */
typedef void (*transfer_filled_cb)(struct transfer *t, const struct err *e);
void transfer_secondary_fill(struct transfer *t, transfer_filled_cb on_end);

#endif /* P2P_ENGINE_TRANSFER_SECONDARY_H */
