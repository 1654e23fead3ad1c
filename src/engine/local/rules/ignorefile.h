/* SPDX-License-Identifier: MIT */
/* ignorefile: reads one .p2pignore, and refuses one that is not text. */
#ifndef P2P_ENGINE_RULES_IGNOREFILE_H
#define P2P_ENGINE_RULES_IGNOREFILE_H

#include "engine/local/rules/rules_internal.h"

/* Report that the file `name` is not text. Returns P2P_EINVAL. */
int ignorefile_refuse_binary(const char *name, struct err *e);

/* Returns 0 or a negative error code. `*text` stays NULL unless there is a
 * usable file; free() it. A missing file is no error, but a broken link is. */
int ignorefile_read(const char *path, char **text, struct err *e);

/* Saving a file in place empties it first. If d->text may have been read during
 * that, add the lines of `last` that it lacks. `last` may be NULL. */
void ignorefile_complete(struct rules_directory *d, const char *last);

#endif /* P2P_ENGINE_RULES_IGNOREFILE_H */
