/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/oldversion/oldversion_msg.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/sha256.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/manifest.h"

static const char *const kinds[OLDVERSION_MSG_KINDS] = {"list", "manifest",
                                                        "open"};

static const char *const counts[DIFF_KINDS] = {[DIFF_SAME] = "same",
                                               [DIFF_NEW] = "added",
                                               [DIFF_CHANGED] = "changed",
                                               [DIFF_MOVED] = "renamed",
                                               [DIFF_REMOVED] = "removed"};

void oldversion_msg_service(const char *group, uint8_t out[32])
{
    char *text = mem_printf("p2p past %s", group);

    sha256_digest(text, strlen(text), out);
    free(text);
}

void oldversion_msg_put_frame(struct buf *out, const uint8_t *data, size_t size)
{
    const uint32_t header = htonl((uint32_t)size);

    (void)buf_append(out, &header, sizeof header);
    if (size > 0) {
        (void)buf_append(out, data, size);
    }
}

void oldversion_msg_put_json(struct buf *out, json_t *value)
{
    const size_t size = json_dumpb(value, NULL, 0, JSON_COMPACT);
    char *text = mem_alloc(size + 1);

    (void)json_dumpb(value, text, size, JSON_COMPACT);
    oldversion_msg_put_frame(out, (const uint8_t *)text, size);
    free(text);
    json_decref(value);
}

size_t oldversion_msg_frame_size(const uint8_t *data, size_t size)
{
    uint32_t header = 0;

    if (size >= sizeof header) {
        memcpy(&header, data, sizeof header);
    }
    return ntohl(header);
}

static json_t *write_hex(const uint8_t *data, size_t size)
{
    char *text = mem_alloc(2 * size + 1);
    json_t *value;

    hex_encode(data, size, text);
    value = json_string(text);
    free(text);
    return value;
}

static bool read_hex(json_t *value, uint8_t *out, size_t size)
{
    return json_is_string(value) && json_string_length(value) == 2 * size &&
           hex_decode(json_string_value(value), out, size) == 0;
}

static bool read_text(json_t *o, const char *key, char *out, size_t size)
{
    const char *text = json_string_value(json_object_get(o, key));

    return text != NULL && text[0] != '\0' &&
           memccpy(out, text, '\0', size) != NULL;
}

struct oldversion_msg_query
oldversion_msg_query_of(enum oldversion_msg_kind kind, const struct listing *l)
{
    struct oldversion_msg_query q = {.kind = kind};

    memcpy(q.by, l->by, sizeof q.by);
    memcpy(q.name, l->name, sizeof q.name);
    (void)hex_decode(l->hash, q.version, sizeof q.version);
    return q;
}

json_t *oldversion_msg_write_query(const struct oldversion_msg_query *q)
{
    return json_pack("{s:s,s:s,s:s,s:o,s:o}", "ask", kinds[q->kind], "by",
                     q->by, "name", q->name, "version",
                     write_hex(q->version, sizeof q->version), "base",
                     write_hex(q->base, sizeof q->base));
}

bool oldversion_msg_read_query(json_t *o, struct oldversion_msg_query *out)
{
    const char *ask = json_string_value(json_object_get(o, "ask"));

    *out = (struct oldversion_msg_query){0};
    while (out->kind < OLDVERSION_MSG_KINDS &&
           (ask == NULL || strcmp(ask, kinds[out->kind]) != 0)) {
        out->kind++;
    }
    return out->kind < OLDVERSION_MSG_KINDS &&
           read_text(o, "by", out->by, sizeof out->by) &&
           read_text(o, "name", out->name, sizeof out->name) &&
           read_hex(json_object_get(o, "version"), out->version,
                    MANIFEST_HASH) &&
           read_hex(json_object_get(o, "base"), out->base, MANIFEST_HASH);
}

json_t *oldversion_msg_write_version(const struct version *v)
{
    char *text = listing_text(&v->listing);
    json_t *o =
        json_pack("{s:s,s:s,s:s,s:o,s:I}", "listing", text, "signer",
                  v->listing.signer, "signature", v->listing.signature,
                  "previous", write_hex(v->previous, sizeof v->previous),
                  "previous_serial", (json_int_t)v->previous_serial);

    for (size_t i = 0; i < DIFF_KINDS; i++) {
        json_object_set_new(o, counts[i], json_integer(v->changes.of[i]));
    }
    free(text);
    return o;
}

bool oldversion_msg_read_version(json_t *o, const struct listing *newest,
                                 struct version *out)
{
    char text[LISTING_TEXT_MAX + 1], signer[PUBKEY_SIZE],
        signature[PUBKEY_SIGNATURE_MAX];
    struct listing *l = &out->listing;

    *out = (struct version){.previous_serial = (uint64_t)json_integer_value(
                                json_object_get(o, "previous_serial"))};
    for (size_t i = 0; i < DIFF_KINDS; i++) {
        const json_int_t count =
            json_integer_value(json_object_get(o, counts[i]));

        if (count < 0 || count > MANIFEST_FILES_MAX) {
            return false;
        }
        out->changes.of[i] = (uint32_t)count;
    }
    return read_text(o, "listing", text, sizeof text) &&
           read_text(o, "signer", signer, sizeof signer) &&
           read_text(o, "signature", signature, sizeof signature) &&
           read_hex(json_object_get(o, "previous"), out->previous,
                    MANIFEST_HASH) &&
           listing_read_known(text, signer, signature, l, NULL) == 0 &&
           hex_decode(l->hash, out->hash, MANIFEST_HASH) == 0 &&
           strcmp(l->group, newest->group) == 0 &&
           strcmp(l->by, newest->by) == 0 &&
           strcmp(l->name, newest->name) == 0 &&
           (l->serial < newest->serial ||
            (l->serial == newest->serial &&
             strcmp(l->hash, newest->hash) == 0)) &&
           out->previous_serial < l->serial;
}

json_t *oldversion_msg_write_files(const struct bitfield *files)
{
    const size_t size = bitfield_wire_size(files);
    uint8_t *bits = mem_alloc(size + 1);
    json_t *text;

    bitfield_to_wire(files, bits);
    text = write_hex(bits, size);
    free(bits);
    return text;
}

bool oldversion_msg_read_files(json_t *text, struct bitfield *files)
{
    const size_t size = bitfield_wire_size(files);
    uint8_t *bits = mem_alloc(size + 1);
    const bool is_read = read_hex(text, bits, size) &&
                         bitfield_from_wire(files, bits, size) == 0;

    free(bits);
    return is_read;
}
