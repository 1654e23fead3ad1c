/* SPDX-License-Identifier: MIT */
/* further: a copy beside the main one, such as a backup, gets the version that
 * the main one has. It is opened as any download, but needs no swarm and no
 * row.
 */
#ifndef P2P_ENGINE_FURTHER_H
#define P2P_ENGINE_FURTHER_H

#include <stdatomic.h>
#include <stddef.h>

struct err;
struct filejob_wish;
struct item_record;
struct profiledb;
struct storage;

/* The main copy is among w->others. `r` is then stored as the base of its
 * place. P2P_ECANCELED soon after `is_cancelled` is set. `*out` may be set also
 * after an error. Worker. */
int further_update(struct profiledb *db, struct item_record *r,
                   struct filejob_wish *w, const atomic_bool *is_cancelled,
                   struct storage **out, struct err *e);

/* Fill a file from its source, verified. 1, 0 when that lacks a piece, or a
 * code. Worker. */
int further_copy_file(struct storage *s, size_t file,
                      const atomic_bool *is_cancelled, struct err *e);

#endif /* P2P_ENGINE_FURTHER_H */
