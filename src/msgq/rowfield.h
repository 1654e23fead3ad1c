/* SPDX-License-Identifier: MIT */
/* rowfield: a field of a plain struct, for code that frees, copies, writes,
 * reads and shows rows and events without knowing each of them.
 */
#ifndef P2P_MSGQ_ROWFIELD_H
#define P2P_MSGQ_ROWFIELD_H

#include <stdbool.h>
#include <stddef.h>

enum rowfield_type {
    ROWFIELD_END,  /* behind the last field of a table */
    ROWFIELD_TEXT, /* char *, owned, NULL allowed */
    ROWFIELD_BOOL,
    ROWFIELD_CHAR,
    ROWFIELD_ENUM, /* as a number below `count`; int-sized */
    ROWFIELD_I32,
    ROWFIELD_U16,
    ROWFIELD_U32,
    ROWFIELD_I64,
    ROWFIELD_U64,
    ROWFIELD_U32S, /* an array of `count` */
    ROWFIELD_U64S,
};

/* What a value is, which decides how it is worded for people. */
enum rowfield_unit {
    UNIT_TEXT,
    UNIT_NAME, /* a text whose end matters as much as its beginning */
    UNIT_LETTER,
    UNIT_TIME,
    UNIT_TIMESTAMP, /* a time that is exact enough to name a version */
    UNIT_YES,
    UNIT_ROLE,
    UNIT_HERE, /* of a version, which members may have */
    UNIT_STATE,
    UNIT_REASON,  /* the state of a transfer, with why it is so */
    UNIT_TRACKER, /* the state of one */
    UNIT_WAY,     /* to a peer, with who relays */
    UNIT_COUNT,   /* from here on they are numbers, and stand at the right */
    UNIT_FIGURE,  /* a count that may be large, or not known */
    UNIT_BYTES,
    UNIT_RATE,
    UNIT_LIMIT, /* a rate; 0: paused */
    UNIT_MS,
    UNIT_SECONDS,
    UNIT_PERCENT,
    UNIT_PART,      /* of a transfer's size */
    UNIT_FILE_PART, /* of a file's, which may not be here at all */
};

struct rowfield {
    enum rowfield_type type;
    const char *key; /* stable word */
    size_t offset, count;
    const char *json;         /* its name there; NULL: it is not told */
    const char *const *words; /* of an enum, for JSON and people */
    bool lines;               /* of a text: JSON has a string for each, or
 an object with `words` for its columns */
    enum rowfield_unit unit;
    const char *title;   /* above it on the screen; N_() or NC_() */
    const char *heading; /* and in a text table */
};

#endif /* P2P_MSGQ_ROWFIELD_H */
