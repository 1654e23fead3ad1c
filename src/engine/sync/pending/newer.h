/* SPDX-License-Identifier: MIT */
/* newer: how much a held item differs from its newest version. Manifests are
 * fetched unasked, one at a time, at 10 kB/s on average.
 */
#ifndef P2P_ENGINE_NEWER_H
#define P2P_ENGINE_NEWER_H

struct catalog_file;
struct core;
struct newer;
struct row_file;

/* Freed after the workers, the inquiries and the file lists. */
struct newer *newer_new(struct core *c);
void newer_free(struct newer *n);

/* A file of the catalog has changed or is shown. `row`, unless NULL, gets
 * has_update and update_bytes. */
void newer_note(struct newer *n, const struct catalog_file *f,
                struct row_file *row);

#endif /* P2P_ENGINE_NEWER_H */
