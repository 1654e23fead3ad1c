/* SPDX-License-Identifier: MIT */
/* versionrow: an entry of an item's history (versions.h), and its bytes. */
#ifndef P2P_ENGINE_VERSIONROW_H
#define P2P_ENGINE_VERSIONROW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/update/diff.h"
#include "trust/listing.h"

struct buf;

/* How its manifest is kept. Stored. */
enum version_form { VERSION_HELD, VERSION_PATCH, VERSION_WHOLE };

struct version {
    struct listing listing; /* its serial is its date */
    uint8_t hash[32];
    uint32_t contents; /* files that are not empty */
    uint32_t here;     /* of those, on this computer; not stored */
    bool has_own_here; /* of those, one that its successor may lack */
    /* Since the version before it here. Without one, all is new. */
    struct diff_counts changes;
    uint8_t previous[32];
    uint64_t previous_serial; /* 0: none */
    enum version_form form;
    uint8_t successor[32]; /* of VERSION_PATCH */
    int64_t touched_ms;    /* by the trash's clock */
};

void versionrow_pack(struct buf *out, const struct version *v);
bool versionrow_unpack(const uint8_t *data, size_t size, struct version *out);

#endif /* P2P_ENGINE_VERSIONROW_H */
