/* SPDX-License-Identifier: MIT */
/* path_verdict: decides what has happened to a copy's path, from facts that a
 * worker has read. No I/O. */
#ifndef P2P_ENGINE_PATH_VERDICT_H
#define P2P_ENGINE_PATH_VERDICT_H

#include <stdbool.h>
#include <stdint.h>

enum path_verdict {
    PATH_HERE,
    PATH_CHANGED,     /* a file is not as it was hashed */
    PATH_LACKS_FILES, /* the folder is there, but some of its files are not */

    /* The copy is missing from a disk that is mounted. */
    PATH_DELETED, /* or moved; its directory has stayed */
    PATH_DIRECTORY_GONE,
    PATH_DIRECTORY_REPLACED, /* by one that has never held the copy */
    PATH_DENIED,             /* its directory cannot be read or written */
    PATH_OTHER_DISK,

    PATH_DISK_ABSENT, /* not mounted, or it does not answer */
};

enum path_presence {
    PRESENCE_FOUND,
    PRESENCE_MISSING,
    PRESENCE_DENIED,
    PRESENCE_NO_DISK,
};

/* All zero if the directory was not examined. */
struct path_directory {
    bool is_missing, is_read_only;
    /* When it came to its path; 0 if that is unknown, and INT64_MAX if it has
     * never held a copy. */
    int64_t created_ns;
};

struct path_evidence {
    enum path_presence presence;
    bool has_changed, lacks_files; /* of a copy that was found */
    bool is_on_other_disk;
    struct path_directory directory;
    int64_t arrival_ns; /* the latest time at which the copy may have arrived */
};

enum path_verdict path_verdict(const struct path_evidence *f);

/* Whether the copy is there with all its files, changed or not. */
bool path_verdict_is_whole(enum path_verdict verdict);
bool path_verdict_is_missing(enum path_verdict verdict);

/* Whether the copy went with its directory, and was not deleted by itself. */
bool path_verdict_is_lost(enum path_verdict verdict);

/* For logs, such as "directory-gone". */
const char *path_verdict_word(enum path_verdict verdict);

#endif /* P2P_ENGINE_PATH_VERDICT_H */
