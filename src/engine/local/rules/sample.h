/* SPDX-License-Identifier: MIT */
/* sample: a few files of a folder, by which it is recognized after it has been
 * moved or copied. Blocks. */
#ifndef P2P_ENGINE_RULES_SAMPLE_H
#define P2P_ENGINE_RULES_SAMPLE_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/pack.h"

/* Append the path, inode, ctime and checksum of each sampled file. */
void sample_take(const char *top, struct buf *out);

struct sample_match {
    /* Counts of sampled files: all, those with the same inode, and those with
     * another inode but the same checksum. */
    unsigned all, same, copied;
    int64_t newest_ns; /* the sample's latest ctime */
};

/* Look for the sampled files in `top`. */
struct sample_match sample_compare(const char *top, struct unpack sample);

/* Whether it is certain that no sampled file is left below `top`, under any
 * name. This may walk the whole folder. */
bool sample_is_gone(const char *top, struct unpack sample);

#endif /* P2P_ENGINE_RULES_SAMPLE_H */
