/* SPDX-License-Identifier: MIT */
/* oldversion_msg: encodes and parses the messages about earlier versions, as
 * specified in p2p-protocol(7). No I/O. */
#ifndef P2P_ENGINE_OLDVERSION_MSG_H
#define P2P_ENGINE_OLDVERSION_MSG_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "engine/local/update/versionrow.h"

struct bitfield;
struct buf;

enum {
    OLDVERSION_MSG_HEADER = 4,       /* the length of a frame */
    OLDVERSION_MSG_QUERY_MAX = 2048, /* bytes */
    OLDVERSION_MSG_JSON_MAX = 8 * 1024 * 1024,
    OLDVERSION_MSG_CHUNK =
        256 * 1024,                 /* of an answer, for each acknowledgement */
    OLDVERSION_MSG_VERSIONS = 4096, /* in one answer */
    OLDVERSION_MSG_WHOLE = 'w',     /* the first byte of a manifest's answer */
    OLDVERSION_MSG_PATCH = 'p',
};

/* As the name in a query, this stands for all folders of the author. */
#define OLDVERSION_MSG_FOLDERS "."

enum oldversion_msg_kind {
    OLDVERSION_MSG_LIST,
    OLDVERSION_MSG_MANIFEST,
    OLDVERSION_MSG_OPEN,
    OLDVERSION_MSG_KINDS
};

struct oldversion_msg_query {
    enum oldversion_msg_kind kind;
    char by[CARD_ID_SIZE], name[LISTING_NAME_SIZE];
    uint8_t version[32];
    uint8_t base[32]; /* a manifest that the asker has */
};

/* The hash that a connection for queries names in its handshake, in place of an
 * item's. `group` is the group's id, as in a listing. */
void oldversion_msg_service(const char *group, uint8_t out[32]);

void oldversion_msg_put_frame(struct buf *out, const uint8_t *data,
                              size_t size);
void oldversion_msg_put_json(struct buf *out, json_t *value); /* takes it */

/* The length that the frame at `data` claims; 0 while its header is short. */
size_t oldversion_msg_frame_size(const uint8_t *data, size_t size);

/* A query about the item of `l`. */
struct oldversion_msg_query
oldversion_msg_query_of(enum oldversion_msg_kind kind, const struct listing *l);
json_t *oldversion_msg_write_query(const struct oldversion_msg_query *q);
bool oldversion_msg_read_query(json_t *o, struct oldversion_msg_query *out);

/* Reading accepts only a version of the same item that is not later than
 * `newest`. It does not check the signature. */
json_t *oldversion_msg_write_version(const struct version *v);
bool oldversion_msg_read_version(json_t *o, const struct listing *newest,
                                 struct version *out);

json_t *oldversion_msg_write_files(const struct bitfield *files);
bool oldversion_msg_read_files(json_t *text, struct bitfield *files);

#endif /* P2P_ENGINE_OLDVERSION_MSG_H */
