/* SPDX-License-Identifier: MIT */
/* torrentdiff: checks that a .torrent matches the data that is imported with
 * it. No I/O. */
#ifndef P2P_ENGINE_TORRENTDIFF_H
#define P2P_ENGINE_TORRENTDIFF_H

struct err;
struct manifest;

/* Returns 0 if both have the same files. Otherwise returns P2P_EVERIFY, and `e`
 * names the first file that differs. */
int torrentdiff_check(const struct manifest *torrent,
                      const struct manifest *data, struct err *e);

#endif /* P2P_ENGINE_TORRENTDIFF_H */
