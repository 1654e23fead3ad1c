/* SPDX-License-Identifier: MIT */
/* versionname: finds the version that a word typed by the user means. No I/O.
 *
 *   3fa9c1d2                     a prefix of its hash, of at least 4 digits
 *   2026-12-24[ 18:30[:15]]      the newest at the end of that day or minute
 *   90m 12h 3d 2w                the version that was newest that long ago
 *   1798137000                   seconds since 1970, as in JSON
 */
#ifndef P2P_ENGINE_VERSIONNAME_H
#define P2P_ENGINE_VERSIONNAME_H

#include <stdint.h>

#include "engine/local/update/versions.h"

/* Returns the entry of `list` that `word` means. `date` is `word` parsed in the
 * user's time zone, which may differ from the engine's, or 0 if it is not a
 * date. On failure returns NULL and sets `e`: P2P_EUSAGE if `word` has none of
 * the forms above, P2P_ENOENT if no version matches, P2P_EINVAL if several
 * do. */
const struct version *versionname_find(struct versions list, const char *word,
                                       int64_t date, int64_t now,
                                       struct err *e);

#endif /* P2P_ENGINE_VERSIONNAME_H */
