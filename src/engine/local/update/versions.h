/* SPDX-License-Identifier: MIT */
/* versions: the history of an item on this computer: the signed listing and the
 * manifest of each version that it has published or downloaded.
 *
 * A manifest is stored as a reverse patch on its successor. The chain ends at
 * one that a row or a base (store/item_base.h) holds anyway, so an item with
 * one version has no history. `item` is the listing of any of its versions.
 * For workers.
 */
#ifndef P2P_ENGINE_VERSIONS_H
#define P2P_ENGINE_VERSIONS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/update/versionrow.h"

struct err;
struct manifest;
struct map;
struct profiledb;
struct versionfiles;

struct signed_manifest {
    const struct listing *listing;
    const struct manifest *manifest;
};

/* Nothing happens unless `new` is a later version of the same item. Both are
 * listed while `new` is held, or is in the history. A repeated call only renews
 * their age. */
void versions_add(struct profiledb *db, struct signed_manifest old,
                  struct signed_manifest new);

/* Copy the history up to `from` to the item that continues it. `to` is that
 * version as the new item has it: with another `by`, perhaps a lower serial,
 * and no signature. */
void versions_inherit(struct profiledb *db, const struct listing *from,
                      const struct listing *to);

/* Is it of the author before? No member gets such a version. No I/O. */
bool versions_is_inherited(const struct listing *l);

/* Its entry as a first version. No I/O. */
struct version versions_describe(struct signed_manifest s);

struct versions {
    struct version *all; /* newest first; free() */
    size_t count;
};

/* Those that versions_load() can give, with `item` itself if that is held. */
struct versions versions_list(struct profiledb *db, const struct listing *item);

/* Set `here` and `has_own_here`; the cost is that of one manifest and of the
 * changes. `near` as for versions_load(). */
void versions_count_here(struct profiledb *db, struct versions list,
                         const struct manifest *near,
                         struct versionfiles *files);

/* Add to `set` the size of each file that any version of `item` has, and the
 * first VERSIONFILES_SHORT_ROOT bytes of its root. The cost is that of one
 * manifest and of the changes. `near` is the manifest of `item`. */
void versions_collect_contents(struct profiledb *db, const struct listing *item,
                               const struct manifest *near, struct map *set);

/* P2P_ENOENT when there is no such entry, as for an only version. Any thread.
 */
int versions_get(struct profiledb *db, const struct listing *item,
                 const uint8_t hash[32], struct version *out);

/* Checked against `hash`. `near` (or NULL) is a later version at hand, which
 * shortens the chain. P2P_ENOENT when it is not kept. */
int versions_load(struct profiledb *db, const struct listing *item,
                  const uint8_t hash[32], const struct manifest *near,
                  struct manifest **out, struct err *e);

bool versions_is_old(const struct version *v); /* its trash has expired */

/* Drop the old ones, unless the item is an archive (kept.h). */
void versions_expire(struct profiledb *db);
bool versions_exist(struct profiledb *db); /* of any item; any thread */

#endif /* P2P_ENGINE_VERSIONS_H */
