/* SPDX-License-Identifier: MIT */
/* leftout: the entries of a directory that are not shared, and why: a bounded
 * list and the totals. No I/O.
 *
 * In rows and in the profile the list is text, "CAUSE\tPATH\n" for each entry.
 * Control characters and bytes that are not UTF-8 stand there as %XX.
 */
#ifndef P2P_MSGQ_LEFTOUT_H
#define P2P_MSGQ_LEFTOUT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define LEFTOUT_KEY "left_out" /* of a field of rows with that text */

/* In the order of the list. Up to LEFTOUT_KEYS they are failures. */
enum leftout_cause {
    LEFTOUT_NONE,
    LEFTOUT_PERMISSION,
    LEFTOUT_UNREADABLE,
    LEFTOUT_DECAYED,
    LEFTOUT_ARRIVING,
    LEFTOUT_CHANGED,
    LEFTOUT_VANISHED,
    LEFTOUT_TOO_DEEP,
    LEFTOUT_TOO_LONG,
    LEFTOUT_TOO_BIG,
    LEFTOUT_TOO_MANY,
    LEFTOUT_REFUSED,
    LEFTOUT_KEYS,
    LEFTOUT_STOPPED, /* these four are not published yet */
    LEFTOUT_UNWATCHED,
    LEFTOUT_BUSY,
    LEFTOUT_MOVED,
    LEFTOUT_OUTWARD_LINK,
    LEFTOUT_LINK,
    LEFTOUT_SPECIAL,
    LEFTOUT_DOWNLOAD,
    LEFTOUT_IGNORED, /* from here on they are left out on purpose */
    LEFTOUT_TAKEN,
    LEFTOUT_KEPT,
    LEFTOUT_TEMPORARY,
    LEFTOUT_LITTER,
    LEFTOUT_CAUSES
};

/* For each cause, so that much litter hides no unreadable folder. */
enum { LEFTOUT_NAMED_MAX = 1000, LEFTOUT_BYTES_MAX = 48 * 1024 };

struct leftout_entry {
    enum leftout_cause cause;
    char *path;
};

/* Zeroed, it is empty. */
struct leftout {
    struct leftout_entry *entries;
    size_t count, room;
    uint32_t total, totals[LEFTOUT_CAUSES]; /* with those past the limits */
    size_t bytes[LEFTOUT_CAUSES];
    char *warning;   /* that a nested .p2pignore is not obeyed; or NULL */
    char *vanished;  /* a directory that has lost its .p2pignore; or NULL */
    char *withdrawn; /* a published path that a pattern excludes; or NULL */
};

void leftout_add(struct leftout *l, const char *path, enum leftout_cause cause);
void leftout_close(struct leftout *l); /* It is empty afterwards. */

/* The list as text, sorted by cause and path; free(). */
char *leftout_text(struct leftout *l);

/* Read the entry at *text and move on; false at the end. free() its path. */
bool leftout_next(const char **text, struct leftout_entry *out);

/* The cause for an errno of looking at, opening or reading an entry.
 * LEFTOUT_NONE when the entry is not to blame: no memory, no descriptor. */
enum leftout_cause leftout_from_errno(int number);

const char *leftout_word(enum leftout_cause cause);   /* stable, for scripts */
const char *leftout_reason(enum leftout_cause cause); /* translated */

/* "PATH (reason)", with a long path shortened in the middle; free(). */
char *leftout_describe(const struct leftout_entry *entry);

/* A sentence with the first entry of `text` and the total; NULL when there is
 * none; free(). */
char *leftout_summary(const char *text, uint32_t total);

#endif /* P2P_MSGQ_LEFTOUT_H */
