/* SPDX-License-Identifier: MIT */
/* webcover: decides which versions of an item a browser link gives access to
 * (docs/links.md).
 *
 * A name can be reused for unrelated content, so a link does not rely on names
 * alone. For each of its items it keeps a pin: the last version that it
 * covered. The pin moves only to a descendant of that version in which the
 * link's path still holds the same file or folder (webrecord.h); otherwise the
 * item leaves the link for good. A link with no item left gets `until` 0, and
 * weblink.c deletes it in the loop's next turn (or stores it so, if the links
 * are unloaded first).
 *
 * An item also leaves when it is withdrawn, when another item takes its name,
 * or when its author puts files with no content in common in its place, by
 * `share --replace` from another path or after a rename. An upload link
 * survives the emptying of its folder, unless the user refills it before a
 * guest does.
 *
 * It also leaves when its original is missing (link_originals.h). Faster reuse
 * of a name looks like an edit, unless the old files are found elsewhere.
 */
#ifndef P2P_ENGINE_WEBCOVER_H
#define P2P_ENGINE_WEBCOVER_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct index_row;
struct listing;
struct manifest;
struct weblink;

/* Identifies the warning, and the status note, that a link has ended because no
 * item is left in it. */
#define WEBCOVER_ENDED "link_ended"

/* Add the item of `v` to the link, pinned to its newest known version. */
void webcover_add(struct core *c, struct weblink *l, const struct listing *v);
/* If the link has no record of its pinned version, take one from this
 * computer's copy. Without such a copy, the next review fetches the version. */
void webcover_take_record(struct core *c, struct weblink *l);

/* Whether the link includes the item `name` by the author `by`. That is not
 * enough to serve a file: webcover_admit() must accept the version too. */
bool webcover_has(const struct weblink *l, const char *by, const char *name);
/* Whether guests may read version `v`, whose manifest is `m`. For a new version
 * this also moves the pin, or removes the item from the link. */
bool webcover_admit(struct core *c, struct weblink *l, const struct listing *v,
                    const struct manifest *m);
/* Whether guests may upload into `row`, the copy from which the user shares the
 * item. It must hold the pinned version, or be in the middle of being replaced
 * by that version. */
bool webcover_admits_original(const struct core *c, const struct weblink *l,
                              const struct index_row *row);

/* Update all links for a new version `v`, such as one that this computer has
 * published. Unless `request` is 0, that command gets a warning for each link
 * that serves `v`, except those made for a media player. */
void webcover_published(struct core *c, const struct listing *v,
                        const struct manifest *m, uint64_t request);
/* Note that a guest has uploaded `added`, a path below the folder of the link
 * `through`. A version with that file keeps the folder's upload links. */
void webcover_uploaded(struct core *c, const struct weblink *through,
                       const char *added);
/* Remove a served file, whose version is `v`, from its links, since it has
 * moved to another path. */
void webcover_moved(struct core *c, const struct listing *v);
/* Returns the original of `item`, a key of `l->items`, if it has the pinned
 * version or a later one; else NULL. `*is_served` says whether it was last seen
 * as a served file. */
const struct index_row *webcover_original(struct core *c,
                                          const struct weblink *l,
                                          const char *item, bool *is_served);
/* Remove `item` from the link, since its original has gone. */
void webcover_original_missing(struct core *c, struct weblink *l,
                               const char *item);
/* Remove the item from its links after the user's `unpublish` has withdrawn
 * `v`. Links that are pinned to a newer version keep it. */
void webcover_unpublished(struct core *c, const struct listing *v);
/* The same when the tracker reports that the user named `by` has withdrawn the
 * version `hash`. */
void webcover_withdrawn(struct core *c, const char *group, const char *hash,
                        const char *by);
/* The command `request` is about to remove or forget the copy `row`. If that is
 * the item's last copy here, its links stop giving it, and the command gets a
 * warning for each if it succeeds. With `can_undo` they keep its pin for a
 * while, so that withdrawals and new versions still apply to it. */
void webcover_removing(struct core *c, const struct index_row *row,
                       bool can_undo, uint64_t request);
/* The removal of `row` has failed or was undone, so its links give it again. */
void webcover_restored(struct core *c, const struct index_row *row);
/* Whether all items of the link were removed. To the user and to guests it has
 * ended then. */
bool webcover_is_removed(const struct weblink *l);
/* Delete the pins of the removed items that `undo` can no longer restore. */
void webcover_expire_removed(struct weblink *l, int64_t now);

/* Compare all pins with the groups' file lists, to catch up on new versions and
 * withdrawals. The second function schedules this, with a delay that grows with
 * the number of pins. */
void webcover_review(struct core *c);
void webcover_review_soon(struct core *c);

#endif /* P2P_ENGINE_WEBCOVER_H */
