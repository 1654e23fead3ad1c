/* SPDX-License-Identifier: MIT */
/* groupnote: what only this computer knows of a group: whose numbers were
 * compared, which other histories were shown, whether it was left here alone.
 * A note is a text for a subject and a key, and is kept in the profile.
 */
#ifndef P2P_ENGINE_GROUPNOTE_H
#define P2P_ENGINE_GROUPNOTE_H

#include <jansson.h>
#include <stddef.h>

struct err;
struct group;
struct profile;
struct roster_member;

/* A member of stored notes that were taken from damaged ones. */
#define GROUPNOTE_DAMAGED "damaged"

/* Those of group_key(), an object in any case. `e` (NULL allowed) tells of
 * damage that may have undone a removal. */
json_t *group_load_notes(const struct profile *p, const char *key,
                         struct err *e);

/* NULL stands for none. */
const char *group_note(const struct group *g, const char *subject,
                       const char *key);
void group_set_note(struct group *g, const char *subject, const char *key,
                    const char *text);

size_t group_count_notes(const struct group *g, const char *subject);

/* For who has changed g->notes by hand. */
void group_save_notes(struct group *g);

/* Store what the profile lacks of history and notes (commit_wait.h). */
void group_save(struct group *g);

/* Borrowed, until the group changes. NULL: the history or a note says that I am
 * out. */
const struct roster_member *group_me(const struct group *g);

#endif /* P2P_ENGINE_GROUPNOTE_H */
