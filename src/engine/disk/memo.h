/* SPDX-License-Identifier: MIT */
/* memo: a small file of JSON that is good to have, but not worth waiting for a
 * disk. It survives the end of the process; after a power cut it may be gone.
 */
#ifndef P2P_ENGINE_MEMO_H
#define P2P_ENGINE_MEMO_H

#include <jansson.h>
#include <stdint.h>

struct disk_port;

enum { MEMO_MAX = 16 * 1024 * 1024 };

/* NULL when there is none, or a broken one. */
json_t *memo_read(const char *path);

/* A worker replaces it, in the order of these calls. Takes `content`. */
void memo_write(struct disk_port *port, const char *path, json_t *content);

/* A number of it that cannot be negative; 0 for anything else. */
uint64_t memo_number(const json_t *value);

#endif /* P2P_ENGINE_MEMO_H */
