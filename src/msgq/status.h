/* SPDX-License-Identifier: MIT */
/* status: the list of problems and notes that need the user's attention. This
 * is the part that the engine and the front ends share: building entries and
 * their suggested commands, JSON output, and the stored file. docs/status.md
 * has the rules. */
#ifndef P2P_MSGQ_STATUS_H
#define P2P_MSGQ_STATUS_H

#include <stdbool.h>

#include "msgq/rows.h"

struct event;
struct jsonout;

/* The file in the profile that stores the list: a line with a checksum, then
 * the list as a tape.h message. Its first entry is of the kind not_running, and
 * gives the time of the file. */
#define STATUS_FILE "status"

/* The cause of a no_tracker entry if the user should move the group to another
 * tracker. */
#define STATUS_TRACKER_GONE "gone"

/* Causes of notes that stay listed after the engine has lost its record of the
 * event behind them, for example in a restart. */
#define STATUS_SERVED "served"       /* files_lost */
#define STATUS_WITHDRAWN "withdrawn" /* unpublished, files_lost */

/* The cause of a files_removed note about published files that a new ignore
 * pattern withdraws. */
#define STATUS_IGNORED "ignored"

/* After this much running time, an entry with a temporary cause becomes a
 * problem. So does a followed item that receives no piece. */
#define STATUS_PATIENCE_MS (INT64_C(3) * 86400 * 1000)

/* The input of status_add(). Most fields are those of struct row_status. */
struct status_entry {
    enum status_kind kind;
    /* Distinguishes the entry from others of the same kind and group; or
     * NULL. */
    const char *key;
    const char *group, *name, *cause;
    char *message, *command; /* status_add() takes ownership */
    uint32_t count;          /* a dismissed entry returns when this grows */
    bool is_problem, is_temporary;
};

/* Add an entry, unless the list has one with the same kind, group and key. Past
 * 50 entries of one kind in a group, a single entry stands for the rest. */
void status_add(struct rows *list, struct status_entry entry);
struct row_status *status_find(const struct rows *list, const char *id);

/* "photos", or "photos and 2 more" for a count of 3; free(). */
char *status_first_of(const char *first, unsigned count);

/* Join the words, up to a NULL, into a command line. Words after the first are
 * quoted where needed, and skipped if empty. free() the result. */
char *status_command(const char *first, ...) __attribute__((sentinel));

/* Set off a command line for use inside a sentence: in single quotes, or in
 * parentheses if it contains such quotes itself. Frees `line`; free() the
 * result. */
char *status_inline(char *line);

/* An item's name as a command's operand: HASH/NAME if the name would be
 * mistaken for an option. free() it. */
char *status_operand(const char *name, const char *hash);

const char *status_kind_word(enum status_kind kind);
/* Whether the list of `group` (NULL: of all groups) shows the entry. Entries
 * about the whole computer are in every list; dismissed and ended ones in
 * none. */
bool status_is_shown(const struct row_status *entry, const char *group);
bool status_can_dismiss(const struct row_status *entry);
unsigned status_count_problems(const struct rows *list);

void status_json(struct jsonout *j, const struct row_status *entry);

/* Put the checksum line before `tape`; free() the result. */
char *status_file_of(const char *tape);
/* The tape inside the file's `text`, or NULL if its checksum is wrong. */
const char *status_tape_of(const char *text);

/* The contents of STATUS_FILE for `list`, an EVENT_ROWS; free() them. */
char *status_encode(const struct event *list);

/* Read STATUS_FILE into `list`, which this initializes. A missing file gives an
 * empty list. So does a damaged or unreadable one, but then the result is
 * false. Blocks. */
bool status_load(const char *state_dir, struct rows *list);

/* The entry's id, a hash of its kind, group and key; free() it. */
char *status_id(const struct status_entry *entry);

#endif /* P2P_MSGQ_STATUS_H */
