/* SPDX-License-Identifier: MIT */
/* userunit: a tracker as a unit of the user's own systemd, which starts it with
 * the computer and after a crash. Each directory of data has a unit of its own.
 */
#ifndef P2P_TRACKER_USERUNIT_H
#define P2P_TRACKER_USERUNIT_H

#include <stdbool.h>

/* Install the unit that runs `argv`, and wait until it is ready. False, with no
 * unit left behind, where there is no systemd, where it would end the tracker
 * at logout, and when the tracker does not start. `data_dir` is a real path. */
bool userunit_start(const char *data_dir, const char *const *argv);

/* Stop it and take it away, if there is one. */
void userunit_remove(const char *data_dir);

#endif /* P2P_TRACKER_USERUNIT_H */
