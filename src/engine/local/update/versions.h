/* SPDX-License-Identifier: MIT */
/* versions: the history of an item on this computer: the signed listing and the
 * manifest of each version that it has published or downloaded.
 *
 * A manifest is stored as a reverse patch on its successor. The chain of
 * patches ends at a "held" version, whose manifest a row or a base
 * (store/item_base.h) has anyway, so an item with one version needs no history.
 * `item` is the listing of any of the item's versions. For workers.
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

/* Record in the history that `new` follows `old`. Does nothing unless `new` is
 * a later version of the same item. versions_list() shows both as long as `new`
 * is held or is in the history. A repeated call only renews their age. */
void versions_add(struct profiledb *db, struct signed_manifest old,
                  struct signed_manifest new);

/* Copy the history up to version `from` to the item that continues it under a
 * new author. `to` is that same version as the new item has it: with another
 * `by`, perhaps a lower serial, and no signature. */
void versions_inherit(struct profiledb *db, const struct listing *from,
                      const struct listing *to);

/* Whether a version was inherited from an earlier author. Such a version is
 * never served to members. No I/O. */
bool versions_is_inherited(const struct listing *l);

/* The entry that `s` would have as the first version of its item. No I/O. */
struct version versions_describe(struct signed_manifest s);

struct versions {
    struct version *all; /* newest first; free() */
    size_t count;
};

/* List the versions that versions_load() can load, including `item` itself if
 * it is held. */
struct versions versions_list(struct profiledb *db, const struct listing *item);

/* Set `here` and `has_own_here` in each entry of `list`. This reads one
 * manifest, and then only the changes between the versions. `near` is as for
 * versions_load(). */
void versions_count_here(struct profiledb *db, struct versions list,
                         const struct manifest *near,
                         struct versionfiles *files);

/* Add to `set` the size of each file that any version of `item` has, also an
 * expired version of a downloaded folder, and the first VERSIONFILES_SHORT_ROOT
 * bytes of its root. This reads one manifest, and then only the changes between
 * the versions. `near` is the manifest of `item`. */
void versions_collect_contents(struct profiledb *db, const struct listing *item,
                               const struct manifest *near, struct map *set);

/* Read the entry of one version. Returns 0, or P2P_ENOENT if there is none, as
 * for the only version of an item. Any thread. */
int versions_get(struct profiledb *db, const struct listing *item,
                 const uint8_t hash[32], struct version *out);

/* Rebuild the manifest with this hash, and verify it. `near` (may be NULL) is
 * the manifest of a later version that the caller has, which shortens the chain
 * of patches. Returns 0, or P2P_ENOENT if the version is not kept. Free `*out`
 * with manifest_free(). */
int versions_load(struct profiledb *db, const struct listing *item,
                  const uint8_t hash[32], const struct manifest *near,
                  struct manifest **out, struct err *e);

/* Whether the trash's period and one more day have passed since the version was
 * last added. */
bool versions_is_old(const struct version *v);

/* Drop the old versions, unless their item is an archive (kept.h). */
void versions_expire(struct profiledb *db);
/* Whether a history was ever stored, for any item. Any thread. */
bool versions_exist(struct profiledb *db);

#endif /* P2P_ENGINE_VERSIONS_H */
