/* SPDX-License-Identifier: MIT */
/* rows_look: the row that carries a preview of a file; a part of rows.h. */
#ifndef P2P_MSGQ_ROWS_LOOK_H
#define P2P_MSGQ_ROWS_LOOK_H

#include <stdint.h>

enum look_kind { LOOK_TEXT, LOOK_ARCHIVE, LOOK_HEX };

/* A preview, made from the verified beginning of a file. */
struct row_look {
    char *name;
    uint64_t size;  /* of the whole file */
    uint32_t bytes; /* how much of it the preview examined */
    enum look_kind kind;
    char *text; /* the lines to show */
    /* For LOOK_HEX, the translated file type, such as "PNG picture"; NULL if it
     * is unknown. */
    char *type;

    /* For a JPEG requested with COMMAND_OPTION_PICTURE, either `pixels` or
     * `reason` is set. */
    char *pixels; /* base64 of red, green and blue bytes, row by row */
    char *reason; /* a sentence that says why there are no pixels */
    uint32_t width, height;
};

#endif /* P2P_MSGQ_ROWS_LOOK_H */
