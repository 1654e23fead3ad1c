/* SPDX-License-Identifier: MIT */
/* plan_trash: the old revisions that a plan (plan.h) moves to its trash
 * directory `trash`. Both functions are for workers. */
#ifndef P2P_ENGINE_PLAN_TRASH_H
#define P2P_ENGINE_PLAN_TRASH_H

#include <stdbool.h>

#include "engine/local/index/pack.h"

struct buf;
struct item_record;
struct profiledb;

/* Tell the trash which files the packed `steps` may put there. */
void plan_trash_record(struct profiledb *db, const struct item_record *old,
                       const char *trash, const struct buf *steps);

/* The work of plan_rescue_exchanged(), for a plan in the directory `home`. */
bool plan_trash_rescue(struct profiledb *db, const char *home,
                       const char *trash, struct unpack steps,
                       const char *path);

#endif /* P2P_ENGINE_PLAN_TRASH_H */
