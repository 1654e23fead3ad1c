/* SPDX-License-Identifier: MIT */
/* ignore: patterns in the syntax of gitignore(5), and the names of litter. No
 * I/O.
 */
#ifndef P2P_WIRE_IGNORE_H
#define P2P_WIRE_IGNORE_H

#include <stdbool.h>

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

/* One pattern a line. As in git, a malformed one matches nothing. One that
 * excludes also matches what it would name on Windows, in NFC, or
 * with "/" for a leading "./". */
struct ignore *ignore_parse(const char *text);
void ignore_free(struct ignore *g); /* NULL is allowed. */

/* False if the result of textfile_read() looks like ciphertext. */
bool ignore_is_text(const char *text);

/* What the last matching pattern says of a relative path itself. The caller
 * does not enter a directory that is excluded. `g` may be NULL. */
enum ignore_verdict ignore_match(const struct ignore *g, const char *path,
                                 bool is_directory);

/* Do file managers, editors or file systems leave files of this name? */
bool ignore_is_litter(const char *name);

/* Whether a relative path ends in such a name, or in the trash or marker of
 * another sync program. Those still need consent as hidden names. */
bool ignore_is_litter_path(const char *path);
bool ignore_lies_in_litter(const char *path); /* it, or a directory above it */

/* The part of it that earlier releases served: the thumbnails and recycle bins
 * of Synology, QNAP and Windows, and what sync programs leave. */
bool ignore_was_served_litter(const char *path);

#endif /* P2P_WIRE_IGNORE_H */
