/* SPDX-License-Identifier: MIT */
/* service: a tracker in the background, for a user who has no server. It goes
 * on after logout: as a unit of systemd (userunit.h), or else detached, with
 * its log in the directory of its data. `data_dir` is a real path. All calls
 * block.
 */
#ifndef P2P_TRACKER_SERVICE_H
#define P2P_TRACKER_SERVICE_H

#include <stdbool.h>
#include <stdio.h>

struct err;

enum { SERVICE_IS_ME = 1 };

/* 0 when a tracker runs on the data, be it one from before. `argv` would run it
 * in the foreground. Call it before any thread is made: it may return in a new
 * process as well, with SERVICE_IS_ME, and that one must be the tracker. */
int service_start(const char *data_dir, const char *const *argv,
                  bool is_confined, struct err *e);

/* There, tell the starter how it went: `e` is NULL when the tracker listens.
 * Does nothing in other processes. */
void service_report(const struct err *e);

/* Tell the service manager (sd_notify(3)), when there is one. */
void service_notify(const char *text);

/* Whether this process is the foreground job of a terminal, and writes to it.
 */
bool service_is_in_foreground(void);

/* Whether a person started this process at a shell's prompt: in the foreground,
 * or with "&". A script's background job leads no process group. */
bool service_is_started_by_hand(void);

/* Whether the standard input has stopped being our controlling terminal. */
bool service_has_lost_terminal(void);

/* Detach this process, and send its output to the file "log" in `data_dir`. */
void service_leave_terminal(const char *data_dir);

/* 0 when none runs any more, however it was started. */
int service_stop(const char *data_dir, struct err *e);

/* Print the line of the tracker that runs, once its router has answered. */
int service_print_line(const char *data_dir, FILE *out, struct err *e);

#endif /* P2P_TRACKER_SERVICE_H */
