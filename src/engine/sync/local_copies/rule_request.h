/* SPDX-License-Identifier: MIT */
/* rule_request: a rule's request to keep one item current. It stays open until
 * the item is, and starts a download (copy_request.h) whenever one is due.
 * local_copies.h has its public functions. */
#ifndef P2P_ENGINE_RULE_REQUEST_H
#define P2P_ENGINE_RULE_REQUEST_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/queue.h>

#include "engine/local/index/indexrow.h"
#include "engine/sync/obstacle/obstacle.h"
#include "trust/card.h"

struct catalog_file;
struct directory_check;
struct file_selection;
struct open_request;
struct rule_terms;

/* The missing part of a vanished copy. The values are stored. */
enum copy_absence {
    ABSENCE_UNKNOWN,
    ABSENCE_OF_COPY,
    ABSENCE_OF_DIRECTORY,
    ABSENCE_OF_ACCESS, /* the directory is there, but cannot be written */
};

struct request_retry {
    unsigned failures;
    int code;      /* the result of its last download */
    bool is_stuck; /* two downloads have failed, and none has succeeded since */
    int64_t resume_ms; /* when to resume its failed transfer, or 0 */
};

/* A copy in the rule's directory takes over (step_take_over.h). */
struct request_move {
    int64_t search_ms; /* the time of the next search for one, or 0 */
    unsigned searches; /* that have ended */
    /* Once it is found, until its download is complete; otherwise NULL. */
    char *directory, *name;
    struct index_key from; /* the old copy */
    bool lacks_files;      /* the old copy has files that the new one lacks */
};

/* A copy that has vanished, and is forgotten to be downloaded again. */
struct request_refill {
    struct index_key copy;
    uint64_t serial; /* of that copy; 0 if none passes on its --keep */
    unsigned count;  /* how often one was forgotten for a command */
    bool is_running; /* for a stored rule: the copy is not forgotten yet */
    bool was_main;
};

/* The rule only reads this, except where a comment says otherwise. */
struct rule_request {
    TAILQ_ENTRY(rule_request) link; /* in terms->dirty, while is_dirty */
    struct rule_terms *terms;
    char by[CARD_ID_SIZE];
    const char *name;
    uint8_t hash[INDEX_HASH]; /* the version being followed */
    bool is_folder;

    /* What it waits for. Only a new fact ends that, or else the time `due_ms`,
     * unless that is 0. */
    enum obstacle obstacle;
    char *why; /* text of the last failure or flaw; or NULL */
    int64_t due_ms;
    int64_t since_ms; /* when its download became wanted */
    bool is_dirty;
    bool awaits_turn; /* it is due only on fresh counts of copies */
    bool lacks_match; /* it has a copy, but a command selects none of its files
                       */
    bool is_skipped;  /* the selection excludes this whole version */
    bool needs_consent; /* all of this version is hidden */

    /* The rule sets these, and they are cleared once they have had effect. */
    bool needs_look;      /* the copy's path is to be checked first */
    bool needs_selection; /* the copy lacks the rule's new selection */
    bool may_widen;       /* a command may add to the copy's selection */
    bool may_adopt;       /* it was listed when --adopt was given */

    struct open_request *download; /* or NULL */
    uint64_t cost;                 /* bytes counted against --max */
    bool is_secondary;             /* its download is for a secondary copy */
    struct file_selection *goal;   /* see request_goal.h; or NULL */
    struct request_retry retry;
    struct request_move move;
    struct request_refill refill;

    /* The rule stores `absence`, and restores it after a start. */
    enum copy_absence absence;
    struct directory_check *check; /* that is finding it out; or NULL */
    int64_t checked_ms;
};

/* What only the rule knows when it has a request planned. */
struct rule_inputs {
    const struct catalog_file *file; /* the item's newest version */
    /* For --copies: how many the group has, how long the item is left to the
     * other members, and whether the counts are fresh. */
    uint32_t copies;
    int64_t delay_ms;
    bool has_turn;
    /* A file that a screen has asked for was removed, or paused. */
    bool is_removed, is_paused;
    bool was_behind;    /* in an earlier run */
    bool has_successor; /* its author has left, and a member continues it */
};

#endif /* P2P_ENGINE_RULE_REQUEST_H */
