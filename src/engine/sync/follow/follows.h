/* SPDX-License-Identifier: MIT */
/* follows: auto-download. A follow rule subscribes to a group or to one item,
 * and downloads new items and versions as they appear. This module runs the
 * rules, and has the commands `unfollow` and `follows`. follow_command.h makes
 * them. docs/internals/versions.md has the overview. */
#ifndef P2P_ENGINE_FOLLOWS_H
#define P2P_ENGINE_FOLLOWS_H

#include <stdbool.h>

struct command;
struct core;
struct group;
struct listing;

/* Load the stored rules; call after local_copies_load(). `on_rules` runs
 * whenever a rule has been added or has ended. */
void follows_open(struct core *c, void (*on_rules)(struct core *c));
/* End all rules; their records stay. Call before local_copies_stop(). */
void follows_stop(struct core *c);
/* Call after the workers have ended, and before local_copies_close(). */
void follows_close(struct core *c);

/* The handlers of the two commands. */
void follows_unfollow(struct core *c, const struct command *command);
void follows_list(struct core *c, const struct command *command);

/* Call before any command runs. Records which items the user removes, so that
 * no rule downloads them again, and which groups the user is leaving. */
void follows_note_command(struct core *c, const struct command *command);

/* Run the rules soon. Call when a catalog, a group, a tracker, a limit or the
 * logged-in user has changed. */
void follows_wake(struct core *c);
/* The user has dismissed the entry of `status` with this id. If it is a rule's,
 * the clocks of its items stop. */
void follows_dismiss(struct core *c, const char *id);

/* Whether there is a stored rule in any of the user's groups. */
bool follows_has_any(const struct core *c);

/* Whether there is a stored rule for the whole group. */
bool follows_has_group(const struct core *c, const struct group *g);

/* Whether a stored rule covers this version, and nothing is known to hold up
 * its download. */
bool follows_has_item(const struct core *c, const struct listing *l);

#endif /* P2P_ENGINE_FOLLOWS_H */
