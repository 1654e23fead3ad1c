/* SPDX-License-Identifier: MIT */
/* rows_status: an entry of the list of what needs a person; a part of rows.h.
 */
#ifndef P2P_MSGQ_ROWS_STATUS_H
#define P2P_MSGQ_ROWS_STATUS_H

#include <stdbool.h>
#include <stdint.h>

/* In the order of the list. Stored: add at the end only. */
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
    STATUS_ARCHIVE_DELETED,
    STATUS_LINK_CHANGED,
    STATUS_KINDS,
};

struct row_status {
    char *id;
    enum status_kind kind;
    bool is_problem;    /* or a note */
    char *group, *name; /* or NULL */
    int64_t since;
    char *message;
    char *cause;   /* a stable word, or NULL */
    char *command; /* that mends it, or NULL */

    /* The engine's own. */
    bool is_temporary; /* its cause ends by itself, as an unplugged disk does */
    int64_t lasted_ms; /* of running time, if so */
    uint32_t count;    /* of its files or items; while dismissed, the most */
    bool is_alerted, is_dismissed;
    bool has_ended; /* and its last alert is still due */
};

#endif /* P2P_MSGQ_ROWS_STATUS_H */
