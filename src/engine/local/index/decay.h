/* SPDX-License-Identifier: MIT */
/* decay: the record of files whose content changed without a write.
 *
 * A finding ties the root of the good content to the root of the bad one, and
 * to the stamp under which the bad one was seen. It belongs to no version or
 * path, so it outlasts both. Any thread.
 */
#ifndef P2P_ENGINE_DECAY_H
#define P2P_ENGINE_DECAY_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"

struct profiledb;

void decay_note_root(struct profiledb *db, const uint8_t good[32],
                     const uint8_t bad[32]);
bool decay_has_root(struct profiledb *db, const uint8_t good[32],
                    const uint8_t bad[32]);

/* Is it the bad content of any finding, and not accepted by the user? */
bool decay_is_bad(struct profiledb *db, const uint8_t root[32]);
void decay_accept(struct profiledb *db, const uint8_t root[32]);

/* A finding by stamp, which spares hashing. Without a ctime (0) it is known
 * by its date, which proves nothing: then it is only the last verdict. */
void decay_note_file(struct profiledb *db, const uint8_t good[32],
                     const struct index_stamp *file, bool is_decayed);
bool decay_has_file(struct profiledb *db, const uint8_t good[32],
                    const struct index_stamp *file);

/* NULL: about any content. */
bool decay_has_any(struct profiledb *db, const uint8_t good[32]);

#endif /* P2P_ENGINE_DECAY_H */
