/* SPDX-License-Identifier: MIT */
/* lastignore: remembers the last .p2pignore patterns of each shared or served
 * directory, so that losing that file does not publish private files.
 *
 * A missing file keeps its last text, and only an empty one clears it. A stored
 * sample of the directory's files shows whether another directory is a copy of
 * it, and whether its path has been reused for other files.
 *
 * `top` is the directory's path. For worker threads, unless noted.
 */
#ifndef P2P_ENGINE_LASTIGNORE_H
#define P2P_ENGINE_LASTIGNORE_H

#include <stdbool.h>

#include "engine/local/rules/rules.h"

/* `text` is the content of the .p2pignore of `top`. If that is NULL, set
 * `*remembered` to the earlier patterns if they still apply; free() it. Returns
 * the resulting state, and sets `e` if the earlier patterns are needed but
 * cannot be read. Does nothing if `db` is NULL. */
enum lastignore_state lastignore_apply(struct profiledb *db, const char *top,
                                       bool stores, const char *text,
                                       char **remembered, struct err *e);

/* Report that the last patterns of `directory` are needed, but cannot be read.
 * Returns P2P_EIO. */
int lastignore_refuse(const char *directory, struct err *e);

/* Report a failed read of profile.db. Returns P2P_EIO. */
int lastignore_fail_read(struct err *e);

/* If none of the sampled files is left below `top`, detach the patterns from
 * that path, so that they do not apply to unrelated content. The items that had
 * them get them back through rules_inherit(). */
void lastignore_release(struct profiledb *db, const char *top);

/* Whether `top` certainly has none of the files that were sampled at `from`. */
bool lastignore_is_unrelated(struct profiledb *db, const char *from,
                             const char *top);

/* Whether `top` has neither a .p2pignore nor any of its sampled files. */
bool lastignore_is_reused(struct profiledb *db, const char *top);

#endif /* P2P_ENGINE_LASTIGNORE_H */
