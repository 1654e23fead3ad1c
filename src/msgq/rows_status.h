/* SPDX-License-Identifier: MIT */
/* rows_status: an entry of the status list, the problems and notes that need
 * the user's attention; a part of rows.h. */
#ifndef P2P_MSGQ_ROWS_STATUS_H
#define P2P_MSGQ_ROWS_STATUS_H

#include <stdbool.h>
#include <stdint.h>

/* Problems, and then notes, are listed in this order, except that
 * STATUS_FILES_LOST comes first. Kinds are stored, so add new ones at the
 * end. */
enum status_kind {
    STATUS_NOT_RUNNING,
    STATUS_MASS_CHANGE,
    STATUS_DAMAGED,
    STATUS_LOGGED_OUT,
    STATUS_NOT_STORED,
    STATUS_DISK_FULL,
    STATUS_OTHER_TRACKER,
    STATUS_TWO_HISTORIES,
    STATUS_NO_TRACKER,
    STATUS_STALLED,
    STATUS_CONTINUED,
    STATUS_UNLISTED,
    STATUS_RECOVERY_NOTE,
    STATUS_ONLY_COPY,
    STATUS_REVERT_ENDED,
    STATUS_FETCHING,
    STATUS_FILES_LOST,
    STATUS_UNPUBLISHED,
    STATUS_BEHIND,
    STATUS_CHANGED,
    STATUS_PENDING,
    STATUS_TRACKER_DOWN,
    STATUS_ALERT_FAILED,
    STATUS_FILES_REMOVED,
    STATUS_COMMAND_FAILED,
    STATUS_SLOW_DISK,
    STATUS_LARGE_ARCHIVE,
    STATUS_PAUSED,
    STATUS_LINK_BROKEN,
    STATUS_KINDS,
};

struct row_status {
    char *id;
    enum status_kind kind;
    bool is_problem;    /* false: only a note */
    char *group, *name; /* or NULL */
    int64_t since;
    char *message;
    char *cause;   /* a stable keyword, or NULL */
    char *command; /* a command that fixes it, or NULL */

    /* The remaining fields are the engine's bookkeeping. */
    bool is_temporary; /* the cause may end by itself: an unplugged disk */
    int64_t lasted_ms; /* running time for which such a cause has lasted */
    /* The number of files or items concerned. While the entry is dismissed, the
     * highest number seen. */
    uint32_t count;
    bool is_alerted, is_dismissed;
    bool has_ended; /* kept only until the alert about its end is sent */
};

#endif /* P2P_MSGQ_ROWS_STATUS_H */
