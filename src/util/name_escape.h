/* SPDX-License-Identifier: MIT */
/* name_escape: escapes the file names that a manifest may not contain.
 *
 * The escaped name (stand-in) is a pure function of the original (true) name,
 * and has one of two forms:
 *
 *   escaped   forbidden bytes, and then '%' too, as %XX   Gr%FC%DFe.txt
 *   hashed    the same, cut to fit, with a hash of the    README~5d1c0a93be.txt
 *             true name before its extension
 *
 * The hashed form is for names that are too long, or differ from a sibling only
 * in case. Both forms are part of the wire format.
 */
#ifndef P2P_UTIL_NAME_ESCAPE_H
#define P2P_UTIL_NAME_ESCAPE_H

#include <stdbool.h>
#include <stddef.h>

struct map;

/* True for a name that needs no stand-in: text_is_component(), without a
 * backslash, and without a blank or dot at its end. */
bool name_escape_is_portable(const char *name, size_t length);

/* True for any valid file name: not empty, "." or "..", and without '/' or
 * NUL. */
bool name_escape_is_file_name(const char *name, size_t length);

/* A copy of `name` if it is portable, else its stand-in; free() it. */
char *name_escape_name(const char *name);

/* The hashed form of `name`, even if the name is portable; free() it. */
char *name_escape_hashed(const char *name);

/* Is `standin` one of the two forms of `name`? */
bool name_escape_matches(const char *standin, const char *name);

/* Decode an escaped form; any other name is copied unchanged. For file lists,
 * which have no manifest to give the true name. The result may not be UTF-8;
 * free() it. */
char *name_escape_decode(const char *standin);

/* A served file's item has a flat name: its path, with this for each slash. */
#define NAME_ESCAPE_SLASH "--"

/* Returns the flat form of `path`; free() it. */
char *name_escape_flat(const char *path);
bool name_escape_is_flat(const char *path, const char *name);

/* Returns `path` with each name that has a forbidden byte in its escaped form,
 * however long that is; and the inverse. free() the result. */
char *name_escape_path(const char *path);
char *name_escape_decode_path(const char *escaped);

/* Whether a downloader may give a file this true name. False if it has control
 * characters or direction overrides, which can disguise a name. */
bool name_escape_is_harmless(const char *name);

/* A copy of `path` for messages, with control characters and bytes that are not
 * UTF-8 as %XX; free() it. */
char *name_escape_printable(const char *path, size_t length);

/* Compute the stand-in paths of a tree, so that no two names in a directory
 * differ only in case. The `count` paths are relative and '/'-separated. The
 * first `entries` of them exist, in any order; the rest are link targets, which
 * need not exist. out[i] is NULL if paths[i] needs no change; free() the
 * others. */
void name_escape_paths(const char *const *paths, size_t entries, size_t count,
                       char **out);

/* For each component of the stand-in `path` that differs in `true_path`, add
 * the true name to `names`, keyed by `path` up to and including that component.
 * Does nothing if `true_path` is NULL. Free the map with map_free(names,
 * free). */
void name_escape_collect(struct map *names, const char *path,
                         const char *true_path);

#endif /* P2P_UTIL_NAME_ESCAPE_H */
