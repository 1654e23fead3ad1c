/* SPDX-License-Identifier: MIT */
/* suspension: members who get nothing, because of another history.
 *
 * Who is about to be put out can part a member from the others with one entry
 * of his own. So removals and new passwords of the other history count at once,
 * as far as our rules allow them to their signers. They outlast a settle: a
 * removal until it is made again, or its signer has no say any more.
 *
 * A removal that no tracker has taken yet waits here, too.
 */
#ifndef P2P_ENGINE_SUSPENSION_H
#define P2P_ENGINE_SUSPENSION_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

struct card;
struct roster_member;

/* What it takes of a group, borrowed for a moment. */
struct suspension {
    struct core *core;
    const char *group;
    const struct history *history;
    struct chronicle *chronicle;
    json_t *notes;
    bool has_changed; /* the notes have */
};

/* `other` has `parted` entries in common with ours. */
void suspension_learn(struct suspension *s, const struct history *other,
                      uint32_t parted);

void suspension_add(struct suspension *s, const struct card *by,
                    const struct card *whom);

/* Our entries from `from` on are new. */
void suspension_review(struct suspension *s, uint32_t from, bool has_quarrel);

bool suspension_holds(const struct suspension *s, const struct card *whom);

/* Did `who` take him out there? */
bool suspension_is_by(const struct suspension *s,
                      const struct roster_member *who, const struct card *whom);

#endif /* P2P_ENGINE_SUSPENSION_H */
