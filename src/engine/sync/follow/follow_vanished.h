/* SPDX-License-Identifier: MIT */
/* follow_vanished: examines the directory from which a followed copy has
 * vanished while its disk was mounted.
 *
 * If that directory is still usable, only the copy was taken away: the user has
 * filed a single file elsewhere, or a cleaner has deleted the .part of a first
 * download, which then starts again. Otherwise the disk may be a new one or an
 * empty mount point, and nothing is written.
 *
 * The verdict is stored in the item's wait, and holds until the copy is back:
 * the next download may create the directory again. Only a directory that could
 * not be written is examined anew.
 */
#ifndef P2P_ENGINE_FOLLOW_VANISHED_H
#define P2P_ENGINE_FOLLOW_VANISHED_H

#include <stdbool.h>

struct follow_item;
struct index_row;

/* Call whenever the item is examined, with its copy or NULL. Starts the check
 * if it is due. Returns true while the item's download may yet start again; the
 * item is then examined again later. */
bool follow_vanished_check(struct follow_item *i, const struct index_row *copy);

/* Call at each tick. Repeats the check of an unwritable directory if that is
 * due, since no event tells of a change in its permissions. */
void follow_vanished_recheck(struct follow_item *i);

#endif /* P2P_ENGINE_FOLLOW_VANISHED_H */
