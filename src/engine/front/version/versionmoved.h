/* SPDX-License-Identifier: MIT */
/* versionmoved: tells a folder that was moved from one that was deleted, by a
 * bounded search near its old path. Runs on a disk worker. */
#ifndef P2P_ENGINE_VERSIONMOVED_H
#define P2P_ENGINE_VERSIONMOVED_H

struct item_record;

/* Returns the directory that now holds the files of the missing `copy`, or NULL
 * if none was found; free() it. */
char *versionmoved_find(const struct item_record *copy);

#endif /* P2P_ENGINE_VERSIONMOVED_H */
