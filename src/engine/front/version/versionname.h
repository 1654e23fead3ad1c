/* SPDX-License-Identifier: MIT */
/* versionname: which version a user means. No I/O.
 *
 *   3fa9c1d2                     the start of its hash, from 4 digits on
 *   2026-12-24[ 18:30[:15]]      the newest at the end of that day or minute
 *   90m 12h 3d 2w                the newest so long ago
 *   1798137000                   seconds since 1970, as in JSON
 */
#ifndef P2P_ENGINE_VERSIONNAME_H
#define P2P_ENGINE_VERSIONNAME_H

#include <stdint.h>

#include "engine/local/update/versions.h"

/* `date` is `word` as read in the user's time zone, which may not be the
 * engine's; 0 if it is no date. NULL with P2P_EUSAGE, P2P_ENOENT, or P2P_EINVAL
 * when several fit. */
const struct version *versionname_find(struct versions list, const char *word,
                                       int64_t date, int64_t now,
                                       struct err *e);

#endif /* P2P_ENGINE_VERSIONNAME_H */
