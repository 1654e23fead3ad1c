/* SPDX-License-Identifier: MIT */
/* bitrot: records silent corruption, where a file's content has changed without
 * a write.
 *
 * A finding says that the content with the Merkle root `good` has turned into
 * content with the root `bad`, or into the file with a certain stamp (inode and
 * times). It names no version or path, so it still holds after a new version or
 * a rename. Findings are stored in profile.db. Any thread may call.
 */
#ifndef P2P_ENGINE_BITROT_H
#define P2P_ENGINE_BITROT_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"

struct profiledb;

/* Store, or look up, the finding that `good` has decayed into `bad`. */
void bitrot_note_root(struct profiledb *db, const uint8_t good[32],
                      const uint8_t bad[32]);
bool bitrot_has_root(struct profiledb *db, const uint8_t good[32],
                     const uint8_t bad[32]);

/* Whether `root` is the corrupt content of some finding, and the user has not
 * accepted it with bitrot_accept() since. */
bool bitrot_is_bad(struct profiledb *db, const uint8_t root[32]);
void bitrot_accept(struct profiledb *db, const uint8_t root[32]);

/* Store a finding by the file's stamp, so that the file need not be hashed
 * again; or delete it if `is_decayed` is false. A stamp without a ctime (0)
 * cannot prove that the file is unchanged, so its finding only repeats the
 * result of the last check. */
void bitrot_note_file(struct profiledb *db, const uint8_t good[32],
                      const struct index_stamp *file, bool is_decayed);
bool bitrot_has_file(struct profiledb *db, const uint8_t good[32],
                     const struct index_stamp *file);

/* Whether there is any finding about `good`, or about any content if `good` is
 * NULL. */
bool bitrot_has_any(struct profiledb *db, const uint8_t good[32]);

#endif /* P2P_ENGINE_BITROT_H */
