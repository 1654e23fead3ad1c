/* SPDX-License-Identifier: MIT */
/* name_escape: escapes file names that a manifest may not hold.
 *
 * A stand-in is a pure function of the true name, in one of two forms:
 *
 *   escaped   refused bytes, and then '%' too, as %XX     Gr%FC%DFe.txt
 *   hashed    the same, cut to fit, with a hash of the    README~5d1c0a93be.txt
 *             true name before its extension
 *
 * The hashed form is for long names and for case twins. Both are wire formats.
 */
#ifndef P2P_UTIL_NAME_ESCAPE_H
#define P2P_UTIL_NAME_ESCAPE_H

#include <stdbool.h>
#include <stddef.h>

struct map;

/* True for a name that needs no stand-in: text_is_component(), without a
 * backslash, and without a blank or dot at its end. */
bool name_escape_is_portable(const char *name, size_t length);

/* True for any name of a file: not empty, "." or "..", no '/' or NUL. */
bool name_escape_is_file_name(const char *name, size_t length);

/* The name of a file itself when it is portable, else its stand-in; free(). */
char *name_escape_name(const char *name);

/* The hashed form, also of a portable name; free(). */
char *name_escape_hashed(const char *name);

/* Is `standin` one of the two forms of `name`? */
bool name_escape_matches(const char *standin, const char *name);

/* The name that an escaped form stands for, and a copy of any other name;
 * free(). For lists, which have no manifest. It need not be UTF-8. */
char *name_escape_decode(const char *standin);

/* May a receiver give a file this true name? Not one with control characters
 * or direction overrides, which can disguise it. */
bool name_escape_is_harmless(const char *name);

/* For reports: control characters and bytes that are not UTF-8 as %XX; free().
 */
char *name_escape_printable(const char *path, size_t length);

/* The stand-in paths of a tree, in which no two names of a directory differ
 * only in case. `paths` are relative and '/'-joined, in any order: first
 * `entries` that exist, then link targets, which need not. out[i] is NULL where
 * the path stays as it is; free() the others. */
void name_escape_paths(const char *const *paths, size_t entries, size_t count,
                       char **out);

/* Enter each true name that differs from its component of `path` in `names`,
 * under the path up to there; map_free(names, free). `true_path` may be NULL.
 */
void name_escape_collect(struct map *names, const char *path,
                         const char *true_path);

#endif /* P2P_UTIL_NAME_ESCAPE_H */
