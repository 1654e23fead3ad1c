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
    OLDVERSION_MSG_HEADER = 4,       /* bytes of a frame's length prefix */
    OLDVERSION_MSG_QUERY_MAX = 2048, /* bytes */
    OLDVERSION_MSG_JSON_MAX = 8 * 1024 * 1024,
    /* An answer is sent in chunks of this size, one per acknowledgement. */
    OLDVERSION_MSG_CHUNK = 256 * 1024,
    /* Most versions in one answer. Only their holder can get older ones. */
    OLDVERSION_MSG_VERSIONS = 4096,
    /* The first byte of a manifest answer: a whole manifest, or a patch. */
    OLDVERSION_MSG_WHOLE = 'w',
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

/* Compute the hash that a query connection sends in its handshake, in place of
 * an infohash. `group` is the group's id, as in a listing. */
void oldversion_msg_service(const char *group, uint8_t out[32]);

/* Append a frame: a big-endian length, followed by the data. */
void oldversion_msg_put_frame(struct buf *out, const uint8_t *data,
                              size_t size);
/* Append `value` as a frame, and release the reference to it. */
void oldversion_msg_put_json(struct buf *out, json_t *value);

/* The payload length in the header at `data`; 0 if the header is incomplete. */
size_t oldversion_msg_frame_size(const uint8_t *data, size_t size);

/* Make a query about the item and version of `l`. */
struct oldversion_msg_query
oldversion_msg_query_of(enum oldversion_msg_kind kind, const struct listing *l);
json_t *oldversion_msg_write_query(const struct oldversion_msg_query *q);
bool oldversion_msg_read_query(json_t *o, struct oldversion_msg_query *out);

/* Encode or parse one entry of a version list. Parsing returns false unless the
 * entry is a version of the same item that is not later than `newest`. It does
 * not check the signature. */
json_t *oldversion_msg_write_version(const struct version *v);
bool oldversion_msg_read_version(json_t *o, const struct listing *newest,
                                 struct version *out);

/* Encode or parse a set of files as a bitfield in hex. Parsing returns false
 * unless `text` fits the size of `files`. */
json_t *oldversion_msg_write_files(const struct bitfield *files);
bool oldversion_msg_read_files(json_t *text, struct bitfield *files);

#endif /* P2P_ENGINE_OLDVERSION_MSG_H */
