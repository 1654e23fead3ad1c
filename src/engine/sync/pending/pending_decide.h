/* SPDX-License-Identifier: MIT */
/* pending_decide: given what this computer already has, decides whether a
 * request downloads the item, updates a copy, makes another copy, does nothing
 * or is refused. A pure function without I/O. */
#ifndef P2P_ENGINE_PENDING_DECIDE_H
#define P2P_ENGINE_PENDING_DECIDE_H

#include <stdbool.h>

#include "engine/sync/path_check/path_verdict.h"

struct index_row;
struct listing;

struct pending_facts {
    const struct listing *listed; /* the catalog's valid listing, or NULL */
    const struct index_row *held; /* the local copy, or NULL */
    enum path_verdict place;      /* of the path of `held`, just checked */
    const char *directory;        /* the named destination; NULL: any */
    const char *file_name;        /* NULL: any */
    bool is_changed; /* `held` is a download with changed or missing files */
    bool is_on_same_disk; /* `held` and the destination share a disk */
    bool is_older;   /* `held` is another version, to be replaced in place */
    bool is_partial; /* the request has --only */
    bool adopts;     /* --adopt, and `held` is at the destination */
    /* `held` is the user's original, and may be updated. */
    bool updates_original;
    bool is_followed;  /* by a follow rule, which restores no deleted copy */
    bool has_rule;     /* a follow rule updates `held`, so it stays main */
    bool is_forbidden; /* `held` counts as missing for lack of permission */
};

enum pending_verdict {
    PENDING_DOWNLOAD,  /* forget `held`, if any, and download */
    PENDING_LEAVE,     /* `held` is, or will be, where it is wanted */
    PENDING_COPY,      /* make a secondary copy */
    PENDING_TAKE_OVER, /* make a new main copy; `held` becomes secondary */
    PENDING_UPDATE,
    PENDING_REFUSE,
};

enum pending_verdict pending_decide(const struct pending_facts *f);

#endif /* P2P_ENGINE_PENDING_DECIDE_H */
