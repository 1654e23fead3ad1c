/* SPDX-License-Identifier: MIT */
/* search: looks for data that has moved within the changed files of an update.
 *
 *    search_begin() -> peers send rolling sums -> a worker scans the old file
 *                   -> search_take_result()
 *
 * If the peers that have a file's pieces give no sums, the search goes on with
 * those that it has. Its result is only a guess for storage_reuse_piece().
 */
#ifndef P2P_ENGINE_SEARCH_H
#define P2P_ENGINE_SEARCH_H

#include <stdbool.h>
#include <stdint.h>

struct member;
struct peermsg_sums;
struct swarm_search;
struct shiftmap;
struct swarm;

struct swarm_search *search_new(struct swarm *s);
void search_free(struct swarm_search *k); /* NULL is allowed */

/* Name the pieces of a file that are looked for, and then begin. Once a file.
 */
void search_want(struct swarm_search *k, uint32_t piece);
void search_begin(struct swarm_search *k, uint32_t file);

/* Request sums, and stop waiting for those that nobody will give. */
void search_ask(struct swarm_search *k);

/* Keep the worker busy. Returns true if the search of *file is over. The caller
 * then owns *shifts, which is NULL if nothing new was found. */
bool search_take_result(struct swarm_search *k, uint32_t *file,
                        struct shiftmap **shifts);

/* An answer or a rejection has come from `m`; `m` is leaving. */
void search_take_sums(struct swarm_search *k, struct member *m,
                      const struct peermsg_sums *answer);
void search_forget(struct swarm_search *k, struct member *m);

#endif /* P2P_ENGINE_SEARCH_H */
