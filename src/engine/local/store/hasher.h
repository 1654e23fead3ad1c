/* SPDX-License-Identifier: MIT */
/* hasher: crypto's hash functions in the shape wire's manifest wants them. */
#ifndef P2P_ENGINE_HASHER_H
#define P2P_ENGINE_HASHER_H

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "wire/manifest.h"

static const struct manifest_hasher engine_hasher = {
    .digest = sha256_digest,
    .file_root = merkle_file_root,
};

#endif /* P2P_ENGINE_HASHER_H */
