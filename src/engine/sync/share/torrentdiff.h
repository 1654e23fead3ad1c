/* SPDX-License-Identifier: MIT */
/* torrentdiff: the first difference between a .torrent and the data that is
 * imported with it. No I/O. */
#ifndef P2P_ENGINE_TORRENTDIFF_H
#define P2P_ENGINE_TORRENTDIFF_H

struct err;
struct manifest;

/* 0 when both have the same files, else P2P_EVERIFY with the file's name. */
int torrentdiff_check(const struct manifest *torrent,
                      const struct manifest *data, struct err *e);

#endif /* P2P_ENGINE_TORRENTDIFF_H */
