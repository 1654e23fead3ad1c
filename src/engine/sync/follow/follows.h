/* SPDX-License-Identifier: MIT */
/* follows: the commands follow, unfollow and follows, and the life of their
 * rules. docs/internals/versions.md has the overview.
 */
#ifndef P2P_ENGINE_FOLLOWS_H
#define P2P_ENGINE_FOLLOWS_H

#include <stdbool.h>

struct command;
struct core;
struct group;
struct index_row;
struct listing;

/* After pending_load(); before pending_stop(); between the workers' end and
 * pending_close(). `on_rules` runs when one has come or gone. `is_dismissed`
 * tells whether the user has dismissed the damage of a copy. */
void follows_open(struct core *c, void (*on_rules)(struct core *c),
                  bool (*is_dismissed)(struct core *c,
                                       const struct index_row *row));
void follows_stop(struct core *c);
void follows_close(struct core *c);

void follows_follow(struct core *c, const struct command *command);
void follows_unfollow(struct core *c, const struct command *command);
void follows_list(struct core *c, const struct command *command);

/* Sees each command first: what the user removes is not brought back. */
void follows_note_command(struct core *c, const struct command *command);

/* A catalog, a group, a tracker or the user has changed. */
void follows_wake(struct core *c);
void follows_group_lost(struct core *c, const char *group);

/* Is there a lasting rule in any of my groups? */
bool follows_has_any(const struct core *c);

/* Is there a rule for the whole group? */
bool follows_has_group(const struct core *c, const struct group *g);

/* Will a rule download this version, with nothing in its way? */
bool follows_has_item(const struct core *c, const struct listing *l);

#endif /* P2P_ENGINE_FOLLOWS_H */
