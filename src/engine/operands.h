/* SPDX-License-Identifier: MIT */
/* operands: decides which group, item and path the words of a command mean.
 *
 * A front end cannot tell a group from an item, or an item from a path, so it
 * also sends the other readings of each word (command.h). Every command passes
 * through here once, and its handler sees only the reading that was chosen:
 *
 *  1. The two words of `get` are GROUP FILE or FILE TO. In "get A B", A is a
 *     group if there is such a group. In "get A B/", A is an item if there is
 *     such an item. In the shell's "get A B DIR/", an A that is not a group is
 *     refused with the field "items", and the shell sends A and B one by one.
 *     A TO that is also an item is refused, since both may have been wanted.
 *  2. A word that names no item may be the path of a copy, and then sets `at`.
 *  3. The group is filled in for a download of an item that is on this
 *     computer or of an earlier version, and for "ls FOLDER" and
 *     "copies FILE". Any other download finds its group when it is queued.
 *  4. ".." is resolved in paths, servedpath.h turns a served path into its
 *     item's name, and typedname.h corrects the names' spelling.
 *
 * Words that still name no item may be FOLDER/INSIDE, which the handlers of
 * `get` and `contents` look up in the group's file list.
 *
 * No option changes how a word is read.
 */
#ifndef P2P_ENGINE_OPERANDS_H
#define P2P_ENGINE_OPERANDS_H

#include "engine/front/command/errand.h"

/* Pass the resolved command to `handler`, now or later, or reply with an error.
 * `traits` has bits of enum command_trait (typedname.h). */
void operands_resolve(struct core *c, const struct command *command,
                      unsigned traits, errand_handler handler);

#endif /* P2P_ENGINE_OPERANDS_H */
