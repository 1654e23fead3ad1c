/* SPDX-License-Identifier: MIT */
/* original: my own item where I shared it, and the versions that my other
 * computers publish. docs/internals/versions.md has the rules.
 */
#ifndef P2P_ENGINE_ORIGINAL_H
#define P2P_ENGINE_ORIGINAL_H

#include <stdbool.h>

struct catalog_file;
struct core;
struct index_row;
struct listing;

/* In the table meta: a version that this computer sends, until it has a row. */
#define SENT_PREFIX "sent "
#define SENT_KEY SENT_PREFIX "%s/%s/%s" /* group id, name, hash */

/* False for NULL, a file of a served directory, and additions. */
bool original_is_mine(const struct core *c, const struct index_row *row);

/* That of the item of `l`, also while it is being updated; or NULL. */
struct index_row *original_of(const struct core *c, const struct listing *l);

/* The same, if `l` is a later version from another computer. */
struct index_row *original_behind(struct core *c, const struct listing *l);

/* The version that `row` is behind, or NULL. */
const struct catalog_file *original_newer(struct core *c,
                                          const struct index_row *row);

/* Of a row that is no longer listed; false when its item is withdrawn. */
bool original_may_be_replaced(struct core *c, const struct index_row *row);

/* True if it is certain that neither another computer nor the trash has any
 * version of it, so that a revert cannot work. */
bool original_has_no_copy(struct core *c, const struct index_row *row);

/* "3fa9c1d2, from laptop"; `computer` may be NULL. free(). */
char *original_name_version(const char *hash, const char *computer);
char *original_describe_behind(const char *hash, const char *computer);

#endif /* P2P_ENGINE_ORIGINAL_H */
