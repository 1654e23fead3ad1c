/* SPDX-License-Identifier: MIT */
/* pending_decide: decides whether to download, update, copy or do nothing. */
#ifndef P2P_ENGINE_PENDING_DECIDE_H
#define P2P_ENGINE_PENDING_DECIDE_H

#include <stdbool.h>

#include "engine/local/store/place.h"

struct index_row;
struct listing;

struct pending_facts {
    const struct listing *listed; /* the catalog's version; NULL: none counts */
    const struct index_row *held; /* NULL: not on this computer */
    enum place_state place;       /* of `held`, just looked at */
    const char *directory;        /* that the user named; NULL: any */
    const char *file_name;        /* NULL: any */
    bool is_changed; /* `held` is a download that was changed, or lacks files */
    bool is_on_same_disk; /* as the place that the user named */
    bool is_older; /* `held` is an older version, where this one is wanted */
    bool adopts;   /* the place of `held`: its content decides anew */
    bool updates_original; /* `held` is the user's own, who asks for that */
    bool is_followed;      /* what the user has deleted stays so */
    bool is_forbidden; /* `held` counts as missing, but may only not be read */
};

enum pending_verdict {
    PENDING_DOWNLOAD,  /* a held row is forgotten first */
    PENDING_LEAVE,     /* it is, or will be, where it is wanted */
    PENDING_COPY,      /* a further copy */
    PENDING_TAKE_OVER, /* the new main copy; `held` becomes a further one */
    PENDING_UPDATE,
    PENDING_REFUSE,
};

enum pending_verdict pending_decide(const struct pending_facts *f);

#endif /* P2P_ENGINE_PENDING_DECIDE_H */
