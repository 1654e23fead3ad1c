/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/state/quota.h"

#include <stdbool.h>
#include <string.h>

#include "crypto/sha256.h"
#include "tracker/state/mutation.h"
#include "tracker/state/registry.h"
#include "util/err.h"

int64_t quota_for_many(int64_t total)
{
    return total / 4 * 3;
}

/* `own` with what comes now. */
static bool is_fair(int64_t total, int64_t used, int64_t own)
{
    return total <= 0 || own <= (total - used) / QUOTA_SHARE;
}

/* `freed`: bytes of an item of the same account that goes. */
static int check_total(const struct registry *r, const struct mutation *c,
                       int64_t freed, struct err *e)
{
    int64_t size = (int64_t)(c->blob.size + c->layers.size);
    int64_t own = registry_user_stored(r, c->actor_id) + size - freed;
    int64_t parts = (int64_t)registry_user_count(r, c->actor_id, RECORD_PART);
    int64_t items = (int64_t)registry_user_count(r, c->actor_id, RECORD_ITEM);

    return is_fair(c->total_bytes, registry_stored(r),
                   own + parts * RECORD_PART_MAX) &&
                   (freed > 0 ||
                    is_fair(c->total_items,
                            (int64_t)registry_count(r, RECORD_ITEM), items + 1))
               ? 0
               : err_set(e, P2P_EFULL,
                         "this tracker has no room for more files");
}

/* Clients know these sentences: engine/core/session/trackertext.c. */
static int used_up(const char *whose, int64_t quota, const char *unit,
                   struct err *e)
{
    return err_set(e, P2P_EFULL,
                   "%s quota on this tracker is used up (%lld %s)", whose,
                   (long long)quota, unit);
}

static int64_t size_of(const struct record_blob *info,
                       const struct record_blob *layers,
                       const struct record_blob *parts)
{
    return (int64_t)(parts->size > 0
                         ? parts->size / SHA256_SIZE * RECORD_PART_MAX
                         : info->size + layers->size);
}

int quota_for_item(const struct registry *r, const struct mutation *c,
                   const struct record_item *base, struct err *e)
{
    int64_t size = size_of(&c->blob, &c->layers, &c->parts);
    int64_t freed =
        base != NULL ? size_of(&base->info, &base->layers, &base->parts) : 0;
    bool is_own = base != NULL && strcmp(base->publisher_id, c->actor_id) == 0;

    if (c->quota_bytes > 0 &&
        registry_user_stored(r, c->actor_id) + size - (is_own ? freed : 0) >
            c->quota_bytes) {
        return used_up("your", c->quota_bytes / 1024, "KiB", e);
    }
    if (c->quota_items > 0 && !is_own &&
        (int64_t)registry_user_count(r, c->actor_id, RECORD_ITEM) >=
            c->quota_items) {
        return used_up("your", c->quota_items, "items", e);
    }
    if (c->group_bytes > 0 &&
        registry_group_stored(r, c->group_id) + size - freed > c->group_bytes) {
        return used_up("the group's", c->group_bytes / 1024, "KiB", e);
    }
    if (c->group_items > 0 && base == NULL &&
        (int64_t)registry_group_count(r, c->group_id, RECORD_ITEM) >=
            c->group_items) {
        return used_up("the group's", c->group_items, "items", e);
    }
    return check_total(r, c, is_own ? freed : 0, e);
}

int quota_for_part(const struct registry *r, const struct mutation *c,
                   struct err *e)
{
    const struct record_part *there = registry_part(r, c->hash);
    size_t count = registry_user_count(r, c->actor_id, RECORD_PART) + 1;
    bool is_his = there != NULL && strcmp(there->user_id, c->actor_id) == 0;

    /* Parts count before they belong to an item, too. */
    if (!is_his && count > QUOTA_PARTS_PER_USER) {
        return used_up("your",
                       (int64_t)QUOTA_PARTS_PER_USER * RECORD_PART_MAX / 1024,
                       "KiB", e);
    }
    if (!is_his && c->quota_bytes > 0 &&
        (int64_t)count * RECORD_PART_MAX > c->quota_bytes) {
        return used_up("your", c->quota_bytes / 1024, "KiB", e);
    }
    return there == NULL ? check_total(r, c, 0, e) : 0;
}
