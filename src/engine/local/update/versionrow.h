/* SPDX-License-Identifier: MIT */
/* versionrow: one entry of an item's history (versions.h), and its serialized
 * form. */
#ifndef P2P_ENGINE_VERSIONROW_H
#define P2P_ENGINE_VERSIONROW_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/update/diff.h"
#include "trust/listing.h"

struct buf;

/* Where the manifest of a version is: only in the row or base of a copy, or in
 * the history, as a patch or whole. The values are stored. */
enum version_form { VERSION_HELD, VERSION_PATCH, VERSION_WHOLE };

struct version {
    struct listing listing; /* its serial is its date */
    uint8_t hash[32];
    uint32_t contents; /* files that are not empty */
    uint32_t here;     /* how many of those are on this computer; not stored */
    bool has_own_here; /* one of these is a file that the successor may lack */
    /* The changes since `previous`, the version before it in this history.
     * Without one, all files count as new. */
    struct diff_counts changes;
    uint8_t previous[32];
    uint64_t previous_serial; /* 0: none */
    enum version_form form;
    uint8_t successor[32]; /* VERSION_PATCH: the version that is patched */
    int64_t touched_ms;    /* its age counts from here (trash_clock.h) */
};

void versionrow_pack(struct buf *out, const struct version *v);
/* Returns false if the data is malformed. */
bool versionrow_unpack(const uint8_t *data, size_t size, struct version *out);

#endif /* P2P_ENGINE_VERSIONROW_H */
