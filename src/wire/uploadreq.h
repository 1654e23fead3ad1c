/* SPDX-License-Identifier: MIT */
/* uploadreq: parses the HTTP requests with which a link's visitor (guest)
 * uploads a file, by PUT or by the resumable protocol tus 1.0 (core and
 * creation). No I/O.
 *
 *   PUT [GUEST/]NAME    POST    HEAD ?upload=ID    PATCH ?upload=ID    OPTIONS
 */
#ifndef P2P_WIRE_UPLOADREQ_H
#define P2P_WIRE_UPLOADREQ_H

#include <stdbool.h>
#include <stdint.h>

struct httpreq;

#define UPLOADREQ_TUS "1.0.0"
#define UPLOADREQ_QUERY "upload="

enum {
    UPLOADREQ_ID_BYTES = 16,
    UPLOADREQ_ID_SIZE = 2 * UPLOADREQ_ID_BYTES + 1,
    UPLOADREQ_NAME_MAX = 230, /* bytes; leaves room to number a duplicate */
    UPLOADREQ_GUEST_MAX = 96,
};

struct uploadreq {
    enum uploadreq_kind {
        UPLOADREQ_OPTIONS,
        UPLOADREQ_PUT,    /* sets name, guest and length */
        UPLOADREQ_CREATE, /* tus POST; sets the same */
        UPLOADREQ_HEAD,   /* sets id */
        UPLOADREQ_PATCH,  /* sets id, offset, and the body's length if known */
    } kind;
    char id[UPLOADREQ_ID_SIZE];
    /* Both are portable file names (name_escape.h) without a leading dot. */
    char name[UPLOADREQ_NAME_MAX + 1], guest[UPLOADREQ_GUEST_MAX + 1];
    uint64_t length, offset;
};

struct uploadreq_refusal {
    int status; /* HTTP status; 0: the request is accepted */
    const char *text;
    bool is_about_guest; /* the guest's name is what is refused */
};

/* Whether `r` belongs to an upload; false if it only reads what is shared. */
bool uploadreq_is_one(const struct httpreq *r);

/* Parse an upload request into `out`; `rest` is the path after the link's
 * token. Returns the HTTP error to send, with status 0 if there is none. */
struct uploadreq_refusal uploadreq_parse(const struct httpreq *r,
                                         const char *rest,
                                         struct uploadreq *out);

#endif /* P2P_WIRE_UPLOADREQ_H */
