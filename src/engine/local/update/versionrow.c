/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/update/versionrow.h"

#include <string.h>

#include "engine/local/index/pack.h"
#include "util/hex.h"

void versionrow_pack(struct buf *out, const struct version *v)
{
    const struct listing *l = &v->listing;

    pack_text(out, l->group);
    pack_text(out, l->by);
    pack_text(out, l->name);
    pack_text(out, l->signer);
    pack_text(out, l->signature);
    pack_number(out, l->size);
    pack_number(out, l->serial);
    pack_number(out, l->entries);
    pack_bytes(out, v->hash, sizeof v->hash);
    pack_bytes(out, v->previous, sizeof v->previous);
    pack_bytes(out, v->successor, sizeof v->successor);
    pack_number(out, v->previous_serial);
    pack_number(out, v->contents);
    for (size_t i = 0; i < DIFF_KINDS; i++) {
        pack_number(out, v->changes.of[i]);
    }
    pack_number(out, v->form);
    pack_number(out, (uint64_t)v->touched_ms);
}

static void read_text(struct unpack *u, char *out, size_t room)
{
    const char *text = unpack_text(u);

    if (text != NULL && strlen(text) < room) {
        memcpy(out, text, strlen(text) + 1);
    } else {
        u->has_failed = true;
    }
}

static void read_hash(struct unpack *u, uint8_t out[32])
{
    size_t size;
    const uint8_t *bytes = unpack_bytes(u, &size);

    if (size == 32) {
        memcpy(out, bytes, size);
    } else {
        u->has_failed = true;
    }
}

static uint64_t read_number(struct unpack *u, uint64_t most)
{
    const uint64_t number = unpack_number(u);

    u->has_failed |= number > most;
    return number > most ? 0 : number;
}

bool versionrow_unpack(const uint8_t *data, size_t size, struct version *out)
{
    struct unpack u = {data, size, false};
    struct listing *l = &out->listing;

    memset(out, 0, sizeof *out);
    read_text(&u, l->group, sizeof l->group);
    read_text(&u, l->by, sizeof l->by);
    read_text(&u, l->name, sizeof l->name);
    read_text(&u, l->signer, sizeof l->signer);
    read_text(&u, l->signature, sizeof l->signature);
    l->size = unpack_number(&u);
    l->serial = read_number(&u, INT64_MAX);
    l->entries = (uint32_t)read_number(&u, UINT32_MAX);
    read_hash(&u, out->hash);
    read_hash(&u, out->previous);
    read_hash(&u, out->successor);
    out->previous_serial = unpack_number(&u);
    out->contents = (uint32_t)read_number(&u, UINT32_MAX);
    for (size_t i = 0; i < DIFF_KINDS; i++) {
        out->changes.of[i] = (uint32_t)read_number(&u, UINT32_MAX);
    }
    out->form = (enum version_form)read_number(&u, VERSION_WHOLE);
    out->touched_ms = (int64_t)read_number(&u, INT64_MAX / 2);
    hex_encode(out->hash, sizeof out->hash, l->hash);
    return !u.has_failed;
}
