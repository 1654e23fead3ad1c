/* SPDX-License-Identifier: MIT */
/* leftout: the entries of a directory that are not shared, each with its cause.
 * A struct leftout holds a bounded list of them and the complete counts. No
 * I/O.
 *
 * In rows and in the profile the list is text, with "CAUSE\tPATH\n" for each
 * entry. Control characters and bytes that are not UTF-8 are written as %XX.
 */
#ifndef P2P_MSGQ_LEFTOUT_H
#define P2P_MSGQ_LEFTOUT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define LEFTOUT_KEY "left_out" /* name of the row field with that text */

/* The list is sorted in this order. The causes up to and including LEFTOUT_KEYS
 * are failures. */
enum leftout_cause {
    LEFTOUT_NONE,
    LEFTOUT_PERMISSION,
    LEFTOUT_UNREADABLE,
    LEFTOUT_FROZEN,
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
    LEFTOUT_STOPPED, /* this and the next three: not published yet */
    LEFTOUT_UNWATCHED,
    LEFTOUT_BUSY,
    LEFTOUT_MOVED,
    LEFTOUT_REPLACED_BY_LINK,
    LEFTOUT_STILL_PUBLISHED,
    LEFTOUT_SECRET,
    LEFTOUT_MOVED_PRIVATE,
    LEFTOUT_NOT_UTF8,
    LEFTOUT_OUTWARD_LINK,
    LEFTOUT_LINK,
    LEFTOUT_SPECIAL,
    LEFTOUT_DOWNLOAD,
    LEFTOUT_IGNORED, /* this and all below: left out on purpose */
    LEFTOUT_TAKEN,
    LEFTOUT_KEPT,
    LEFTOUT_TEMPORARY,
    LEFTOUT_LITTER,
    LEFTOUT_CAUSES
};

/* Limits on the listed entries and on the bytes of their paths. They apply to
 * each cause separately, so that many junk files cannot push an unreadable
 * folder off the list. */
enum { LEFTOUT_NAMED_MAX = 1000, LEFTOUT_BYTES_MAX = 48 * 1024 };

struct leftout_entry {
    enum leftout_cause cause;
    char *path;
};

enum { LEFTOUT_ADVICE_MAX = 8 };

struct leftout_advice {
    const char *word; /* for scripts; static */
    char *text;
};

/* A zeroed struct is an empty list. */
struct leftout {
    struct leftout_entry *entries;
    size_t count, room;
    /* The counts include the entries that the limits keep off the list. */
    uint32_t total, totals[LEFTOUT_CAUSES];
    size_t bytes[LEFTOUT_CAUSES];
    /* Warnings that say what to do about some of the entries. */
    struct leftout_advice advice[LEFTOUT_ADVICE_MAX];
    size_t advice_count;
    char *withdrawn; /* a published path that a pattern excludes; or NULL */
};

/* Count an entry, and list it unless its cause has reached a limit. */
void leftout_add(struct leftout *l, const char *path, enum leftout_cause cause);
void leftout_close(struct leftout *l); /* leaves an empty list */

/* Sort the entries by cause and path, and return the list as text; free()
 * it. */
char *leftout_text(struct leftout *l);

/* Parse the entry at *text and advance *text past it. Returns false at the end
 * of the text. The caller frees out->path. */
bool leftout_next(const char **text, struct leftout_entry *out);

/* The cause for an errno from examining, opening or reading an entry. Returns
 * LEFTOUT_NONE if the entry is not at fault: memory or descriptors ran out. */
enum leftout_cause leftout_from_errno(int number);

const char *leftout_word(enum leftout_cause cause);   /* stable, for scripts */
const char *leftout_reason(enum leftout_cause cause); /* translated */

/* "PATH (reason)", with a long path shortened in the middle; free(). */
char *leftout_describe(const struct leftout_entry *entry);

/* A sentence that names the first entry of the list `text` and gives the total;
 * free() it. Returns NULL if the list is empty. */
char *leftout_summary(const char *text, uint32_t total);

#endif /* P2P_MSGQ_LEFTOUT_H */
