/* SPDX-License-Identifier: MIT */
/* uploadreq: what a request wants to upload, by PUT or by tus 1.0 (core and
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
    UPLOADREQ_NAME_MAX = 230, /* bytes; a number must still fit */
    UPLOADREQ_GUEST_MAX = 64,
};

struct uploadreq {
    enum uploadreq_kind {
        UPLOADREQ_OPTIONS,
        UPLOADREQ_PUT,    /* names, length */
        UPLOADREQ_CREATE, /* the same */
        UPLOADREQ_HEAD,   /* id */
        UPLOADREQ_PATCH,  /* id, offset; the length is the body's, if known */
    } kind;
    char id[UPLOADREQ_ID_SIZE];
    /* Portable names of files (name_escape.h) without a leading dot. */
    char name[UPLOADREQ_NAME_MAX + 1], guest[UPLOADREQ_GUEST_MAX + 1];
    uint64_t length, offset;
};

struct uploadreq_refusal {
    int status; /* 0: none */
    const char *text;
};

/* False for a request that only reads what is shared. */
bool uploadreq_is_one(const struct httpreq *r);

/* `rest` is the path after the link's token. */
struct uploadreq_refusal uploadreq_parse(const struct httpreq *r,
                                         const char *rest,
                                         struct uploadreq *out);

#endif /* P2P_WIRE_UPLOADREQ_H */
