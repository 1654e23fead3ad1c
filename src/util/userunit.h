/* SPDX-License-Identifier: MIT */
/* userunit: a program as a unit of the user's own systemd, which starts it with
 * the computer and after a crash. Each directory of data has a unit of its own.
 */
#ifndef P2P_UTIL_USERUNIT_H
#define P2P_UTIL_USERUNIT_H

#include <stdbool.h>

struct userunit {
    const char *name, *description;
    const char *service; /* lines of that section */
    bool now;            /* adding starts it, and removing stops it */
    bool is_outside; /* its file lies beside the data directory, not in it */
    bool forbids_setuid; /* NoNewPrivileges, which its children inherit */
};

/* Install the unit that runs `argv`. False, with no unit left behind, where
 * there is no systemd, where it would end the program at logout, and when that
 * does not start. `data_dir` is a real path. */
bool userunit_add(const struct userunit *u, const char *data_dir,
                  const char *const *argv);
bool userunit_exists(const struct userunit *u, const char *data_dir);
void userunit_remove(const struct userunit *u, const char *data_dir);

/* Remove NoNewPrivileges from a unit that an earlier release wrote. If this
 * process `is_service` and has that flag, which cannot be cleared, systemd is
 * asked to restart the unit. */
void userunit_allow_setuid(const struct userunit *u, const char *data_dir,
                           bool is_service);

#endif /* P2P_UTIL_USERUNIT_H */
