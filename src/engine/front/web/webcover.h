/* SPDX-License-Identifier: MIT */
/* webcover: decides which versions a link gives (docs/security.md).
 *
 * Names are reused, so a link pins each of its items to the last version that
 * it covered. The pin moves only to a descendant that has the link's path;
 * otherwise the item leaves the link for good. A link with nothing left gets
 * `until` 0, and weblink.c stores or deletes it in the loop's next turn.
 */
#ifndef P2P_ENGINE_WEBCOVER_H
#define P2P_ENGINE_WEBCOVER_H

#include <stdbool.h>
#include <stdint.h>

struct core;
struct index_row;
struct listing;
struct manifest;
struct rows;
struct weblink;

/* The warning, and the cause of the note, that a link has nothing left. */
#define WEBCOVER_ENDED "link_ended"

/* Pin the item of `v` to its newest known version. */
void webcover_add(struct core *c, struct weblink *l, const struct listing *v);
/* Remember the fingerprint of the link's path, and contents unique to it. */
void webcover_sample(struct weblink *l, const struct manifest *m);
bool webcover_is_empty(const struct weblink *l); /* its path has no file */
/* Pin the items of a link that release 0.7 stored. */
void webcover_upgrade(struct core *c, struct weblink *l);

/* Whether some version of the item is pinned. That alone permits no file. */
bool webcover_has(const struct weblink *l, const char *by, const char *name);
/* Whether guests may read version `v`, whose manifest is `m`. */
bool webcover_admit(struct core *c, struct weblink *l, const struct listing *v,
                    const struct manifest *m);
/* Whether guests may write to this original. */
bool webcover_admits_original(const struct core *c, const struct weblink *l,
                              const struct index_row *row);

/* Adds a note for each link whose folder may have been replaced. */
void webcover_add_status(struct core *c, struct rows *list);

/* This computer has published `v`. Unless `request` is 0, its answer names the
 * links that now give `v`. */
void webcover_published(struct core *c, const struct listing *v,
                        const struct manifest *m, uint64_t request);
/* The user's `unpublish` has withdrawn `v`. */
void webcover_unpublished(struct core *c, const struct listing *v);
/* The tracker says that the user `by` has withdrawn this version. */
void webcover_withdrawn(struct core *c, const char *group, const char *hash,
                        const char *by);
/* Compare all pins with the groups' lists, now or soon. */
void webcover_review(struct core *c);
void webcover_review_soon(struct core *c);

#endif /* P2P_ENGINE_WEBCOVER_H */
