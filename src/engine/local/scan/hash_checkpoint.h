/* SPDX-License-Identifier: MIT */
/* hash_checkpoint: stores the piece hashes of a folder's finished files while
 * it is hashed, so that an interrupted share does not read them again. Each
 * folder has one file in the profile, which is only a cache: a failure to read
 * or write it costs time, and is no error.
 */
#ifndef P2P_ENGINE_HASH_CHECKPOINT_H
#define P2P_ENGINE_HASH_CHECKPOINT_H

#include <stddef.h>
#include <stdint.h>

struct hash_checkpoint;
struct tree;

enum {
    /* The most hashing that a crash repeats, apart from unfinished files. A
     * share that takes less writes no checkpoint unless it is stopped. */
    HASH_CHECKPOINT_INTERVAL_MS = 30000,
    HASH_CHECKPOINT_KEEP_DAYS = 30
};

/* Start a checkpoint for `t`, whose pieces are numbered. Each unchanged file
 * that an earlier checkpoint has gets `is_restored`, and its hashes are copied
 * into `hashes`. Both are borrowed. Returns NULL for a single file, and if
 * nothing needs hashing; the next three functions accept NULL. Blocks. */
struct hash_checkpoint *hash_checkpoint_open(const char *state_dir,
                                             struct tree *t,
                                             uint32_t piece_length,
                                             uint8_t (*hashes)[32]);

/* Report that one more piece of `file` has its hash. For workers. */
void hash_checkpoint_add_piece(struct hash_checkpoint *c, size_t file);

/* Write the finished files that are not stored yet. The order of the tree's
 * files must not have changed. */
void hash_checkpoint_save(struct hash_checkpoint *c);
void hash_checkpoint_free(struct hash_checkpoint *c);

/* Delete the checkpoint of the folder with the real path `path`. */
void hash_checkpoint_delete(const char *state_dir, const char *path);

/* Delete those that were not used for HASH_CHECKPOINT_KEEP_DAYS. Blocks. */
void hash_checkpoint_expire(const char *state_dir);

#endif /* P2P_ENGINE_HASH_CHECKPOINT_H */
