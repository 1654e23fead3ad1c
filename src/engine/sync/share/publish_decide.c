/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/sync/share/publish_decide.h"

static enum publish_verdict decide_refusal(const struct publish_facts *f)
{
    if (f->origin == FROM_WATCH || f->held == HELD_ELSEWHERE) {
        return PUBLISH_REFUSE_NAME;
    }
    return f->held == HELD_HERE   ? PUBLISH_REFUSE_BEHIND
           : f->held == HELD_PART ? PUBLISH_REFUSE_PART
                                  : PUBLISH_REFUSE_UNKNOWN;
}

static enum publish_verdict decide_obstacle(const struct publish_facts *f)
{
    if (f->is_exhausted || f->origin == FROM_IMPORT) {
        return PUBLISH_REFUSE_NAME;
    }
    if (f->origin == FROM_SERVED_DIRECTORY) {
        return f->has_tracker && !f->is_held_as_other ? PUBLISH_ASK_HOLDERS
                                                      : PUBLISH_REFUSE_NAME;
    }
    if (f->is_base_stale) {
        return PUBLISH_REHASH;
    }
    return f->replaces || f->was_sent_from_here ? PUBLISH_REBASE
                                                : decide_refusal(f);
}

/* Only a command may republish an item that may have been withdrawn. */
static bool must_wait(const struct publish_facts *f)
{
    return f->may_be_withdrawn &&
           (f->origin == FROM_WATCH || f->origin == FROM_SERVED_DIRECTORY);
}

static enum publish_verdict decide_nearby(const struct publish_facts *f)
{
    if (f->is_forbidden) {
        return PUBLISH_REFUSE_RIGHTS;
    }
    if (must_wait(f)) {
        return PUBLISH_LATER;
    }
    if (f->is_withdrawing) {
        return PUBLISH_REFUSE_WITHDRAWING;
    }
    if (f->is_published) { /* a new serial would undo a missed withdrawal */
        return PUBLISH_KEEP_LISTING;
    }
    if (f->listed == LISTED_OTHER) {
        return decide_obstacle(f);
    }
    return f->has_twin ? PUBLISH_REFUSE_NAME : PUBLISH_NEARBY;
}

enum publish_verdict publish_decide(const struct publish_facts *f)
{
    if (!f->has_tracker) {
        return decide_nearby(f);
    }
    if (f->is_published) {
        return PUBLISH_KEEP_LISTING;
    }
    if (must_wait(f)) {
        return PUBLISH_LATER;
    }
    if (f->is_exhausted || f->listed == LISTED_OTHER) {
        return decide_obstacle(f);
    }
    return f->listed == LISTED_NOTHING ? PUBLISH_FIRST
           : f->listed == LISTED_BASE  ? PUBLISH_NEXT
                                       : PUBLISH_SKIPPING;
}
