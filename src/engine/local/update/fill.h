/* SPDX-License-Identifier: MIT */
/* fill: copies the files of a download from their sources on this computer
 * (sources.h) and verifies them, without a swarm. For workers. */
#ifndef P2P_ENGINE_FILL_H
#define P2P_ENGINE_FILL_H

#include <stdatomic.h>
#include <stddef.h>
#include <stdint.h>

struct bitfield;
struct content;
struct err;
struct storage;

/* Copy one batch of the missing pieces, starting at piece `*next`, which is
 * advanced and becomes BITFIELD_NONE at the end. The copied pieces are set in
 * `filled` and, unless they complete the download, recorded in the journal.
 * Returns 1 if no piece is missing any more and storage_finish() has succeeded,
 * otherwise 0 or a negative error code. */
int fill_some(struct content *c, uint32_t *next, struct bitfield *filled,
              struct err *e);

/* Copy one file from its source. Returns 1 on success, 0 if the source lacks a
 * piece, or a negative error code: P2P_ECANCELED soon after `is_cancelled` is
 * set. */
int fill_file(struct storage *s, size_t file, const atomic_bool *is_cancelled,
              struct err *e);

#endif /* P2P_ENGINE_FILL_H */
