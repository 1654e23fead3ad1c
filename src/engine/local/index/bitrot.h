/* SPDX-License-Identifier: MIT */
/* bitrot: records silent corruption: content that changed without a write.
 *
 * A finding says that the content with the Merkle root `good` has turned into
 * that with the root `bad`, or into the file with a certain stamp. It names no
 * version or path, so it still holds after a new version or a rename. Any
 * thread may call.
 */
#ifndef P2P_ENGINE_BITROT_H
#define P2P_ENGINE_BITROT_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"

struct profiledb;

void bitrot_note_root(struct profiledb *db, const uint8_t good[32],
                      const uint8_t bad[32]);
bool bitrot_has_root(struct profiledb *db, const uint8_t good[32],
                     const uint8_t bad[32]);

/* Is `root` the bad content of any finding, and not accepted by the user? */
bool bitrot_is_bad(struct profiledb *db, const uint8_t root[32]);
void bitrot_accept(struct profiledb *db, const uint8_t root[32]);

/* A finding by stamp, so that the file need not be hashed again. A stamp
 * without a ctime (0) proves nothing; the finding then only repeats the result
 * of the last check. */
void bitrot_note_file(struct profiledb *db, const uint8_t good[32],
                      const struct index_stamp *file, bool is_decayed);
bool bitrot_has_file(struct profiledb *db, const uint8_t good[32],
                     const struct index_stamp *file);

/* Is there a finding about `good`, or with NULL about any content? */
bool bitrot_has_any(struct profiledb *db, const uint8_t good[32]);

#endif /* P2P_ENGINE_BITROT_H */
