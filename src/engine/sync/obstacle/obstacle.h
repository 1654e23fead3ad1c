/* SPDX-License-Identifier: MIT */
/* obstacle: the reasons why a copy is not complete, current or offered. One
 * table says how `why`, `follows`, `status` and a link's page treat each. Code
 * that decides something reads the kind or its traits, never the text. */
#ifndef P2P_ENGINE_OBSTACLE_H
#define P2P_ENGINE_OBSTACLE_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/sync/obstacle/obstacle_entry.h"
#include "msgq/rows.h"
#include "util/intl.h"
#include "util/mem.h"

enum obstacle {
    OBSTACLE_NONE,

    /* Other computers. */
    OBSTACLE_NO_HOLDER,
    OBSTACLE_NO_TRACKER,
    OBSTACLE_SLOW_TRACKER,
    OBSTACLE_UNREACHABLE,
    OBSTACLE_BANNED_SOURCE,
    OBSTACLE_TOO_MANY_ITEMS,
    OBSTACLE_RELAYED,
    OBSTACLE_CHOKED,
    OBSTACLE_SILENT,
    OBSTACLE_THEIR_LIMIT,
    OBSTACLE_THEIR_PAUSE,
    OBSTACLE_THEIR_YIELD,
    OBSTACLE_PACKET_LOSS,

    /* The user's limits, and the queue. */
    OBSTACLE_OWN_LIMIT,
    OBSTACLE_CLOCK,
    OBSTACLE_OWN_PAUSE,
    OBSTACLE_OWN_YIELD,
    OBSTACLE_PRIORITY,
    OBSTACLE_QUEUE,
    OBSTACLE_BEHIND_STALLED,

    /* The disk. */
    OBSTACLE_DISK_FULL,
    OBSTACLE_QUOTA,
    OBSTACLE_DISK_SLOW,
    OBSTACLE_AWAY,
    OBSTACLE_DAMAGED,
    OBSTACLE_OCCUPIED,

    /* The group, and errors. */
    OBSTACLE_GROUP_NOT_READY,
    OBSTACLE_DAMAGED_HISTORY,
    OBSTACLE_LOGGED_OUT,
    OBSTACLE_FAILED,
    OBSTACLE_STATE, /* any other state that came with a message */

    /* Of a request between two of its steps. These end by themselves. */
    OBSTACLE_OPENING,
    OBSTACLE_CHECKING,
    OBSTACLE_CLOSING, /* a copy is being stopped, forgotten or removed */
    OBSTACLE_LOCKED,  /* by a share, or by a command that changes its files */
    OBSTACLE_OTHER_DOWNLOAD, /* of the same version, which it builds on */
    OBSTACLE_RULE_UPDATE,    /* which restores no deleted files */
    OBSTACLE_UNCHECKED_DESTINATION,
    OBSTACLE_NEXT_VERSION, /* its own was replaced, and the next is not listed
                            */

    /* Of an item that a rule follows. */
    OBSTACLE_IN_PROGRESS, /* only time */
    OBSTACLE_DOWNLOAD,    /* whatever its download or its check waits for */
    OBSTACLE_TURN,        /* the user's other downloads come first */
    OBSTACLE_OVER_MAX,
    OBSTACLE_HIDDEN,
    OBSTACLE_ORIGINAL,
    OBSTACLE_REMOVED,
    OBSTACLE_MOVED, /* the copy is gone, or its directory is unusable */
    OBSTACLE_FILED, /* the user has moved or deleted a single file */

    /* Those that have a `note`, in the order of `status`. */
    OBSTACLE_WATCH_BEHIND,
    OBSTACLE_NEWER_VERSION,
    OBSTACLE_UNLISTED,
    OBSTACLE_ORIGINAL_AWAY,
    OBSTACLE_UNSHARED,
    OBSTACLE_NOT_WATCHED,
    OBSTACLE_NOT_OFFERED,
    OBSTACLE_CHANGED,
    OBSTACLE_PAUSED,
    OBSTACLE_NOT_MOVING,
    OBSTACLE_WITHDRAWN,
    OBSTACLES
};

enum obstacle_trait {
    OBSTACLE_IS_ORDERLY =
        1 << 0, /* a download that waits for it is not stalled */
    OBSTACLE_LACKS_PEERS = 1 << 1, /* `status` reports it sooner */
    OBSTACLE_NEEDS_SPACE = 1 << 2,
    OBSTACLE_IS_PAUSE = 1 << 3, /* a link's page says that the item is paused */
    OBSTACLE_IS_FUTILE = 1 << 4, /* a link's guest does not wait for it */
    OBSTACLE_IS_WANTED = 1 << 5, /* the user's choice, so never a problem */
    /* A rule has no entry for it until the item is overdue. */
    OBSTACLE_IS_QUIET = 1 << 6,
    /* Its note becomes a problem if it lasts. */
    OBSTACLE_IS_TEMPORARY = 1 << 7,
};

/* The events after which a waiting request is planned again. */
enum obstacle_end {
    ENDS_WITH_COPY = 1 << 0, /* a change of one of the item's copies */
    ENDS_WITH_LISTING = 1 << 1,
    ENDS_WITH_UNLOCK = 1 << 2,
    ENDS_WITH_DESTINATION = 1 << 3, /* the result of its check */
    ENDS_WITH_TICK = 1 << 4,
};

/* How `status` reports a copy that no rule looks after. */
enum obstacle_note {
    NOTE_NONE,
    NOTE_NOT_OFFERED,
    NOTE_NOT_PUBLISHED,
    NOTE_CHANGED,
    NOTE_STOPPED,
};

/* The command that `status` advises. */
enum obstacle_remedy {
    REMEDY_NONE,
    REMEDY_RESUME,
    REMEDY_SHARE,
    REMEDY_RAISE_MAX,
    REMEDY_ADOPT,
    REMEDY_HIDDEN,
};

struct obstacle_type {
    const char *word; /* `cause` in JSON */
    /* Untranslated. NULL if the text needs facts, and so is written where the
     * obstacle is found. */
    const char *sentence;
    unsigned traits;
    unsigned ends; /* bits of enum obstacle_end */
    enum obstacle_remedy remedy;
    enum rule_entry entry; /* RULE_ENTRY_NONE: RULE_ENTRY_WAITING */
    enum obstacle_note note;
    const char *note_key; /* for the note's id; NULL: `word` */
    /* How a download that has not begun is shown. */
    enum transfer_state unbegun_state;
    const char *unbegun_sentence;
};

const struct obstacle_type *obstacle_type(enum obstacle kind);

static inline bool obstacle_has(enum obstacle kind, enum obstacle_trait trait)
{
    return (obstacle_type(kind)->traits & trait) != 0;
}

/* The translated `sentence`, for free(); or NULL. */
static inline char *obstacle_sentence(enum obstacle kind)
{
    const char *sentence = obstacle_type(kind)->sentence;

    return sentence != NULL ? mem_strdup(_(sentence)) : NULL;
}

/* The word for `cause` in JSON, or NULL for OBSTACLE_NONE. */
static inline const char *obstacle_word(enum obstacle kind,
                                        enum transfer_state state)
{
    return kind == OBSTACLE_STATE ? transfer_state_word(state)
                                  : obstacle_type(kind)->word;
}

/* What a download that has not begun waits for. Its request keeps this, and its
 * row points to it. */
struct request_wait {
    enum obstacle cause; /* OBSTACLE_NONE: only for its turn */
    char *detail;        /* the message of OBSTACLE_FAILED, or NULL */
};

/* The displayed state of a local copy or of a waiting download. */
struct copy_description {
    enum transfer_state state;
    enum obstacle obstacle;
    const char *cause; /* its word, or NULL */
    char *reason;      /* its sentence, or NULL; the caller frees it */
    uint64_t size, have;
};

#endif /* P2P_ENGINE_OBSTACLE_H */
