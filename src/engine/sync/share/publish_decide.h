/* SPDX-License-Identifier: MIT */
/* publish_decide: decides whether and how hashed files are published, given
 * what the group lists under their name. The "base" is the version that the new
 * one was built on. No I/O. */
#ifndef P2P_ENGINE_PUBLISH_DECIDE_H
#define P2P_ENGINE_PUBLISH_DECIDE_H

#include <stdbool.h>

/* What the group lists as the user's item of the same name. */
enum publish_listed {
    LISTED_NOTHING,
    LISTED_BASE,    /* the new manifest names it as its base */
    LISTED_EARLIER, /* an earlier version; the tracker lacks the base */
    LISTED_OTHER,
};

/* What this computer has of the item. */
enum publish_held {
    HELD_NOTHING,
    HELD_ELSEWHERE, /* an original at another path */
    HELD_PART,      /* a copy made with --only, at this path */
    HELD_HERE,      /* a version at this path */
};

enum publish_origin {
    FROM_COMMAND,
    FROM_IMPORT, /* of a .torrent */
    FROM_WATCH,
    FROM_SERVED_DIRECTORY,
};

struct publish_facts {
    enum publish_origin origin;
    enum publish_listed listed;
    enum publish_held held;
    bool has_tracker;      /* else publish to the reachable members */
    bool is_published;     /* this very version has a valid listing */
    bool may_be_withdrawn; /* nothing shows that the base is still shared */
    bool replaces;         /* --replace */
    bool is_exhausted;     /* too many retries: others keep publishing it */

    /* About the listed version, for LISTED_OTHER: */
    bool was_sent_from_here;
    bool is_held_as_other; /* it has a local row that is not the base */
    bool is_base_stale;    /* this path has got a later version meanwhile */

    /* Checks that the tracker would make, for when it is offline: the user may
     * not share; this version's withdrawal is pending; this computer has
     * another item of the user's with that name. */
    bool is_forbidden, is_withdrawing, has_twin;
};

enum publish_verdict {
    PUBLISH_KEEP_LISTING,
    PUBLISH_FIRST,
    PUBLISH_NEXT,
    PUBLISH_SKIPPING, /* the next version, whose base the tracker lacks */
    /* Offer it to the reachable members, without the tracker. */
    PUBLISH_NEARBY,
    PUBLISH_LATER, /* wait: upkeep.c restores the base, or ends the watch */
    PUBLISH_REHASH,
    PUBLISH_REBASE,      /* hash again, with the listed version as the base */
    PUBLISH_ASK_HOLDERS, /* rebase, unless the user serves it elsewhere */
    PUBLISH_REFUSE_BEHIND,
    PUBLISH_REFUSE_UNKNOWN, /* the copy may be outdated; we cannot tell */
    PUBLISH_REFUSE_PART,
    PUBLISH_REFUSE_NAME,
    PUBLISH_REFUSE_RIGHTS,
    PUBLISH_REFUSE_WITHDRAWING,
};

enum publish_verdict publish_decide(const struct publish_facts *f);

#endif /* P2P_ENGINE_PUBLISH_DECIDE_H */
