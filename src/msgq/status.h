/* SPDX-License-Identifier: MIT */
/* status: what the engine and the front ends both know of the list of what
 * needs a person: its commands, its JSON and its file. docs/status.md has the
 * rules. */
#ifndef P2P_MSGQ_STATUS_H
#define P2P_MSGQ_STATUS_H

#include <stdbool.h>

#include "msgq/rows.h"

struct event;
struct jsonout;

/* In the profile: a line with a checksum, and the list as a tape.h message. Its
 * first entry is the one of the kind not_running, and dates the file. */
#define STATUS_FILE "status"

/* The cause of a no_tracker entry whose group the user should move. */
#define STATUS_TRACKER_GONE "gone"

/* The causes of two notes that outlast what the engine knows of them. */
#define STATUS_SERVED "served"       /* files_lost */
#define STATUS_WITHDRAWN "withdrawn" /* unpublished */

/* The cause of a files_removed note about what a new pattern withdraws. */
#define STATUS_IGNORED "ignored"

/* How much running time makes a problem of a temporary cause, or of a followed
 * item that gets no piece. */
#define STATUS_PATIENCE_MS (INT64_C(3) * 86400 * 1000)

/* As struct row_status. */
struct status_entry {
    enum status_kind kind;
    const char *key; /* tells it from others of its kind and group; or NULL */
    const char *group, *name, *cause;
    char *message, *command; /* taken */
    uint32_t count;          /* a dismissal ends when this grows */
    bool is_problem, is_temporary;
};

/* Nothing is added for a key that the list has. */
void status_add(struct rows *list, struct status_entry entry);
struct row_status *status_find(const struct rows *list, const char *id);

/* "photos", or "photos and 2 more" for a count of 3; free(). */
char *status_first_of(const char *first, unsigned count);

/* The words until NULL as a line, each quoted; "" is left out. free(). */
char *status_command(const char *first, ...) __attribute__((sentinel));

/* Such a line for the middle of a sentence: in quotes, unless they would undo
 * its own. Takes `line`; free(). */
char *status_inline(char *line);

/* A name as an operand: HASH/NAME if it looks like an option. free(). */
char *status_operand(const char *name, const char *hash);

const char *status_kind_word(enum status_kind kind);
/* In the list of a group, or with NULL of all? What concerns the whole computer
 * is in every list. */
bool status_is_shown(const struct row_status *entry, const char *group);
bool status_can_dismiss(const struct row_status *entry);
unsigned status_count_problems(const struct rows *list);

void status_json(struct jsonout *j, const struct row_status *entry);

/* The content of the file for an EVENT_ROWS; free(). */
char *status_encode(const struct event *list);

/* A missing file gives an empty list; so does a damaged one, with false.
 * Blocks. */
bool status_load(const char *state_dir, struct rows *list);

char *status_id(const struct status_entry *entry); /* free() */

#endif /* P2P_MSGQ_STATUS_H */
