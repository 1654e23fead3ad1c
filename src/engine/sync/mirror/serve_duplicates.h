/* SPDX-License-Identifier: MIT */
/* serve_duplicates: finds the new files of a scan that may be copied or moved
 * forms of served ones. While the tracker cannot say which of those an admin
 * has unpublished, such a file waits. The test accepts more than the evidence
 * of rules/unpublished_files.h does, and reads no file. */
#ifndef P2P_ENGINE_SERVE_DUPLICATES_H
#define P2P_ENGINE_SERVE_DUPLICATES_H

#include <stdbool.h>

struct mirror;

/* Drop the steps of such files, after s->plan has been compared. Returns
 * whether there were any. A partial scan takes the files that it has not met
 * for missing ones, and so drops more. */
bool serve_duplicates_drop(struct mirror *s);

#endif /* P2P_ENGINE_SERVE_DUPLICATES_H */
