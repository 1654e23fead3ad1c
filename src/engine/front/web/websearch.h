/* SPDX-License-Identifier: MIT */
/* websearch: finds files and folders by name below a folder of a link. It walks
 * the same entries that the folders' pages list (webpath_visit()). No I/O.
 *
 * An entry matches if each word of the text is in its path below the searched
 * folder, and at least one is in its own name. Case and accents do not count.
 */
#ifndef P2P_ENGINE_WEBSEARCH_H
#define P2P_ENGINE_WEBSEARCH_H

#include <stdbool.h>
#include <stddef.h>

struct bitfield;
struct manifest;
struct webpage;
struct webpage_entry;
struct webpath;
struct websearch;

enum { WEBSEARCH_WORDS_MAX = 32 };

/* Parse the query of a request, as a form sends it: "q=TEXT". Sets `*out` to a
 * new search, or to NULL if the query has no word to search for. Returns false
 * if the text is malformed, or longer than WEBPAGE_SEARCH_MAX or
 * WEBSEARCH_WORDS_MAX. */
bool websearch_parse(const char *query, struct websearch **out);
void websearch_free(struct websearch *s); /* NULL is allowed. */

/* Search everything below `folder`, except the set of files `left_out` (may be
 * NULL). */
void websearch_add_folder(struct websearch *s, const struct manifest *m,
                          const struct webpath *folder,
                          const struct bitfield *left_out);

/* Search an entry of a group's page, in the directory `path`, which is "" or
 * ends with a slash. Unless `m` is NULL, that folder's files are searched too.
 */
void websearch_add_item(struct websearch *s, const char *path,
                        const struct webpage_entry *item,
                        const struct manifest *m,
                        const struct bitfield *left_out);

/* End the search, and make `page` show at most WEBPAGE_ROWS matches. Names that
 * equal the text come first. `page` borrows from `s`. */
void websearch_fill_page(struct websearch *s, struct webpage *page);

#endif /* P2P_ENGINE_WEBSEARCH_H */
