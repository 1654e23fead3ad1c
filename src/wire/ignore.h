/* SPDX-License-Identifier: MIT */
/* ignore: matches paths against ignore patterns in the syntax of gitignore(5),
 * and recognizes the names of junk files (litter). No I/O. */
#ifndef P2P_WIRE_IGNORE_H
#define P2P_WIRE_IGNORE_H

#include <stdbool.h>
#include <stdint.h>
#include <stddef.h>

#define IGNORE_FILE ".p2pignore"

struct ignore;

enum { IGNORE_TEXT_MAX = 64 * 1024 /* bytes of all patterns */ };

enum ignore_verdict {
    IGNORE_NO_MATCH,
    IGNORE_EXCLUDED,
    IGNORE_INCLUDED, /* by a pattern with '!' */
    /* A directory that is included only by a '!' pattern with a wildcard, which
     * is there to reach the files below it. */
    IGNORE_TRAVERSED,
};

/* Parse one pattern a line. As in git, a malformed one matches nothing. A
 * pattern that excludes also matches in its likely intended forms: with Windows
 * separators, in NFC, and with "/" for a leading "./". A name that is not UTF-8
 * is also read as Latin-1. */
struct ignore *ignore_parse(const char *text);

/* Where the directory of a .p2pignore lies. */
struct ignore_place {
    /* The length of the directory's absolute path if the line begins with it
     * and a slash; else 0. */
    size_t (*measure)(const struct ignore_place *place, const char *line);
};

/* The same for the patterns of a directory. `place` is used only during the
 * call. */
struct ignore *ignore_parse_at(const char *text,
                               const struct ignore_place *place);
void ignore_free(struct ignore *g); /* NULL is allowed. */

/* False if `text`, a result of textfile_read(), has control characters. */
bool ignore_is_text(const char *text);

/* The verdict of the last pattern that matches a relative path. The directories
 * above it are not checked: the caller must not enter an excluded one. `g` may
 * be NULL. */
enum ignore_verdict ignore_match(const struct ignore *g, const char *path,
                                 bool is_directory);

/* The result of ignore_find(). The fields after the verdict describe the
 * pattern that excludes the path, if one does. */
struct ignore_hit {
    enum ignore_verdict verdict;
    const char *line;       /* borrowed from the struct ignore */
    uint64_t lines_sum;     /* a checksum of all exclusions that match */
    bool has_wildcard_name; /* no matching pattern spells out the name */
    /* The name is not UTF-8 and the pattern is not ASCII, so they cannot be
     * compared. */
    bool is_uncertain;
};

/* Like ignore_match(), but patterns that exclude also match in another case,
 * without blanks around them or a comment behind them, and as an absolute path
 * below the place. Those with '!' stay exact. An uncertain match counts
 * too. */
struct ignore_hit ignore_find(const struct ignore *g, const char *path,
                              bool is_directory);

/* Whether a '!' pattern matches the path, and spells out its last component. */
bool ignore_names(const struct ignore *g, const char *path, bool is_directory);
/* Whether any '!' pattern matches it, even one that a later pattern overrides.
 */
bool ignore_has_inclusion(const struct ignore *g, const char *path,
                          bool is_directory);

/* Returns a printable pattern that matches the relative `path`; free(). */
char *ignore_line_for(const char *path);

/* Whether `name` is that of a junk file, as file managers, editors or file
 * systems leave behind. */
bool ignore_is_litter(const char *name);
/* If it is the junk name of a bin of Android or of a photo program, returns the
 * static pattern for such names; else NULL. */
const char *ignore_find_photo_bin(const char *name);

/* Whether a relative path ends in a junk name, or in the trash or marker
 * directory of another sync program. ignore_is_litter() omits the latter, so
 * that they still need the user's consent as hidden names. */
bool ignore_is_litter_path(const char *path);
/* The same test for the path and for each directory above it. */
bool ignore_lies_in_litter(const char *path);

#endif /* P2P_WIRE_IGNORE_H */
