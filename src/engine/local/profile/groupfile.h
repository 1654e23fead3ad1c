/* SPDX-License-Identifier: MIT */
/* groupfile: what the profile keeps of a group, in groups/USER_ID/GROUP_ID/.
 *
 *   history   an entry a line: its signature and its lines, with tabs between
 *   end       one line: the number of entries, the hash of the last, a CRC-32C
 *             of their signatures, and a CRC-32C of this line
 *
 * Both are written at once, so that kill -9 loses nothing; a worker waits for
 * the disk. A crash can leave a last line without its end, which "end" does not
 * count yet. Every other difference is damage.
 */
#ifndef P2P_ENGINE_GROUPFILE_H
#define P2P_ENGINE_GROUPFILE_H

#include <stdbool.h>
#include <stdint.h>

#include "trust/entry.h"
#include "util/err.h"

struct disk_port;
struct history;

/* The state of a stored history; if it is damaged, what is known of its end. */
struct groupfile_check {
    struct err damage; /* code 0: none */
    bool is_sealed;    /* "end" names exactly this history */
    uint32_t intact;   /* entries before the damage */
    uint32_t count;    /* of "end", if that entry is lost; else 0 */
    char head[ENTRY_HASH_SIZE];
    char
        last[ENTRY_HASH_SIZE]; /* of a good last line after the damage, or "" */
    bool has_end, has_bad_end;
    size_t size;        /* of the damaged lines and all others */
    bool has_bad_notes; /* for the caller to set */
    size_t tail_size;
    char tail[ENTRY_MAX + 2]; /* the last bytes of the lines */
};

/* The entries before any damage; perhaps none. `must_exist`: a missing or empty
 * file is damage, also without "end". */
struct history *groupfile_load_history(const char *dir, bool must_exist,
                                       struct groupfile_check *out);

/* Whether the history has an entry of a format after "p2p entry 1". */
bool groupfile_is_newer(const char *dir);

/* How many entries of `h` the damaged file had; 0: `h` may lack some of them.
 * `is_of_tracker`: `h` is all that the tracker has, which decides where the
 * file has left no proof. */
uint32_t groupfile_covered(const struct groupfile_check *k,
                           const struct history *h, bool is_of_tracker);

/* The file has the entries before `from`; the rest is replaced. */
int groupfile_save_history(const char *dir, const struct history *h,
                           uint32_t from, struct err *e);

/* Sync what was saved. `cb` (NULL allowed) gets `earlier` if that is a failure.
 */
void groupfile_flush(struct disk_port *port, const char *dir,
                     const struct err *earlier,
                     void (*cb)(void *arg, int code, const char *why),
                     void *arg);

#endif /* P2P_ENGINE_GROUPFILE_H */
