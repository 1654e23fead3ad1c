/* SPDX-License-Identifier: MIT */
/* unchanged: finds which files of a folder copy still match their stored
 * stamps. It calls stat() only on files that inotify (copywatch.h) cannot vouch
 * for. For worker threads. */
#ifndef P2P_ENGINE_UNCHANGED_H
#define P2P_ENGINE_UNCHANGED_H

#include <stdbool.h>

struct bitfield;
struct item_record;

enum { UNCHANGED_FILES_MIN = 1000 /* a smaller folder is cheap to examine */ };

/* Returns true if no selected file has changed, and inotify will report any
 * later change. If `exact` is not NULL, it sets the bit of each file for which
 * that holds and whose stamp is equal in every field. Nothing is known about
 * the other files. */
bool unchanged_find(const struct item_record *r, struct bitfield *exact);

#endif /* P2P_ENGINE_UNCHANGED_H */
