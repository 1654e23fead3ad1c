/* SPDX-License-Identifier: MIT */
/* registry: the tracker's durable state in memory: users, groups and items.
 *
 * The state is a set of records. It changes only through effects, lists of
 * records to put or drop, which tracker/plan makes from a mutation and which
 * are performed here and written by tracker/store; loading from disk is the
 * same as putting every record. Performed effects can be undone, so memory
 * follows the disk when a commit fails. No clock, no random, no I/O.
 * Invariant: every index of a record points to the record in its kind's map.
 */
#ifndef P2P_TRACKER_REGISTRY_H
#define P2P_TRACKER_REGISTRY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tracker/state/record.h"

struct err;
struct registry;

enum {
    REGISTRY_PAGE = 500, /* records, or a few more */
    REGISTRY_PAGES = 4096,
    REGISTRY_SHORT_HASH = 40,
};

/* One change: put `next`, or drop what has `key` when `next` is NULL. */
struct effect {
    enum record_kind kind;
    char *key;      /* record_key() of the record; owned */
    void *next;     /* owned here until performed, then by the registry */
    void *previous; /* what is replaced or dropped, NULL when there was none:
                       set by effects_drop() and registry_perform(), owned here
                       while performed */
};

struct effects {
    struct effect *list;
    size_t count;
    size_t capacity;
    int performed;             /* registry_perform() has run */
    char outcome[RECORD_HASH]; /* what the mutation made: an id, a hash or "" */
};

void effects_init(struct effects *e);
void effects_close(struct effects *e);

/* Add a change; `record` is taken. */
void effects_put(struct effects *e, enum record_kind kind, void *record);
void effects_drop(struct effects *e, enum record_kind kind, const void *record);

struct registry *registry_new(void); /* Never NULL. */
void registry_free(struct registry *r);

/* Each gets all records of the other. */
void registry_swap(struct registry *a, struct registry *b);

/* Make the changes in order, or take them back in reverse order. */
void registry_perform(struct registry *r, struct effects *e);
void registry_undo(struct registry *r, struct effects *e);

/* Let go of what only the store keeps (the manifests) after a commit. */
void effects_shrink(const struct effects *e);

/* Put a record that was read from the store; it is taken. */
void registry_load(struct registry *r, enum record_kind kind, void *record);

/* Let an entry that was read from the store act on its group, which is there;
 * they come in order. P2P_EVERIFY when the store is damaged. */
int registry_replay(struct registry *r, const char *group_id, const char *text,
                    const char *signature, struct err *e);

/* SHA-256 over all records, independent of their order. */
void registry_hash(const struct registry *r, uint8_t out[32]);

/* Name of a user for people; "" for an id that is not known. */
const char *registry_user_name(const struct registry *r, const char *id);

/* Look-ups. The result is valid until the next change; NULL when there is
 * none. */
const struct record_user *registry_user(const struct registry *r,
                                        const char *id);
const struct record_user *registry_user_named(const struct registry *r,
                                              const char *name);
/* Somebody whose name looks the same but for case. */
const struct record_user *registry_user_twin(const struct registry *r,
                                             const char *name);
/* Whose member key it is now. */
const struct record_user *registry_user_keyed(const struct registry *r,
                                              const char *key);
const struct record_group *registry_group(const struct registry *r,
                                          const char *id);
const struct record_group *registry_group_named(const struct registry *r,
                                                const char *name);
/* What a user means by a name: a group that he is in comes first. */
const struct record_group *registry_group_meant(const struct registry *r,
                                                const char *name,
                                                const char *user_id);
const struct record_group *registry_group_twin(const struct registry *r,
                                               const char *name);
const struct record_member *registry_member(const struct registry *r,
                                            const char *group_id,
                                            const char *user_id);
const struct record_request *registry_request(const struct registry *r,
                                              const char *group_id,
                                              const char *user_id);
const struct record_rejection *registry_rejection(const struct registry *r,
                                                  const char *group_id,
                                                  const char *user_id);
/* NULL also when several have this name. */
const struct record_item *registry_item(const struct registry *r,
                                        const char *group_id, const char *name);
int64_t registry_name_count(const struct registry *r, const char *group_id,
                            const char *name);
const struct record_item *registry_item_hashed(const struct registry *r,
                                               const char *hash);
/* By the first REGISTRY_SHORT_HASH digits, as BitTorrent announces have it. */
const struct record_item *registry_item_short(const struct registry *r,
                                              const char *digits);
const struct record_item *registry_newest_item(const struct registry *r,
                                               const char *group_id);
const struct record_listing *registry_listing(const struct registry *r,
                                              const char *group_id,
                                              const char *by_id,
                                              const char *name);
const struct record_ban *registry_ban(const struct registry *r, const char *id);
const struct record_part *registry_part(const struct registry *r,
                                        const char *hash);
/* As registry_next(), through the items that have parts. */
const struct record_item *registry_next_long(const struct registry *r,
                                             size_t *cursor);
const struct record_entry *registry_entry(const struct registry *r,
                                          const char *group_id, int64_t number);
/* The entry that made an invitation, by the first 32 digits of its hash. */
const struct record_entry *registry_invitation(const struct registry *r,
                                               const char *half);
/* The entry that used up the invitation of this one. */
const struct record_entry *registry_last_use(const struct registry *r,
                                             const struct record_entry *made);
const struct record_op *registry_op(const struct registry *r,
                                    const char *subject, const char *op);
const struct record_op *registry_oldest_op(const struct registry *r);

/* ROLE_READER or more for members, ROLE_PENDING, ROLE_REJECTED, ROLE_NONE. */
enum role registry_role(const struct registry *r, const char *group_id,
                        const char *user_id);

/* May somebody with this role hear that there is such a group? */
bool registry_is_shown(const struct record_group *g, enum role role);

/* How many there are: of a kind, of a kind in a group (MEMBER, REQUEST,
 * REJECTION, ITEM), of a kind of a user (MEMBER, REQUEST,
 * PART, ITEM that he published, GROUP that he brought). */
size_t registry_count(const struct registry *r, enum record_kind kind);
size_t registry_group_count(const struct registry *r, const char *group_id,
                            enum record_kind kind);
size_t registry_user_count(const struct registry *r, const char *user_id,
                           enum record_kind kind);

/* Content of all items together. */
uint64_t registry_item_bytes(const struct registry *r);

/* Files and bytes in all items of a group. */
int64_t registry_group_files(const struct registry *r, const char *group_id);
int64_t registry_group_bytes(const struct registry *r, const char *group_id);

/* Bytes of all manifests, of those of a group, and of what a user has
 * published. */
int64_t registry_stored(const struct registry *r);
int64_t registry_group_stored(const struct registry *r, const char *group_id);
int64_t registry_user_stored(const struct registry *r, const char *user_id);

/* What a member is called, also one who has no account here; "" when he is not
 * known. */
const char *registry_member_name(const struct registry *r, const char *group_id,
                                 const char *user_id);

/* Walk the same sets: start with *cursor = 0; NULL at the end. The order is
 * not defined and nothing may change meanwhile. */
const void *registry_next(const struct registry *r, enum record_kind kind,
                          size_t *cursor);
const void *registry_group_next(const struct registry *r, const char *group_id,
                                enum record_kind kind, size_t *cursor);
const void *registry_user_next(const struct registry *r, const char *user_id,
                               enum record_kind kind, size_t *cursor);

/* The same for a group's listings whose items were withdrawn. */
size_t registry_withdrawn_count(const struct registry *r, const char *group_id);
const struct record_listing *registry_withdrawn_next(const struct registry *r,
                                                     const char *group_id,
                                                     size_t *cursor);

/* Show some of all users or groups, from 0 on. Returns where the next page
 * begins, or REGISTRY_PAGES. Who is there all the time is shown once, whatever
 * changes between two pages. */
unsigned registry_page(const struct registry *r, enum record_kind kind,
                       unsigned from, void (*cb)(void *arg, const void *record),
                       void *arg);

#endif /* P2P_TRACKER_REGISTRY_H */
