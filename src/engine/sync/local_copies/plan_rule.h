/* SPDX-License-Identifier: MIT */
/* plan_rule: chooses the next step of a rule's request (rule_request.h) from
 * the facts. No I/O. rule_facts.c gathers them. */
#ifndef P2P_ENGINE_PLAN_RULE_H
#define P2P_ENGINE_PLAN_RULE_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/sync/local_copies/request_source.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/path_check/path_verdict.h"

/* Why a request cannot go on; each has its own message. */
enum rule_flaw {
    FLAW_NONE,
    /* Of the copy. */
    FLAW_RECORD,
    FLAW_FILES,
    FLAW_OVERWRITTEN,
    FLAW_FORBIDDEN,
    FLAW_MISSING_ORIGINAL,
    FLAW_EMPTIED,
    /* Of its selection. */
    FLAW_NARROWED,
    FLAW_LEAVES_OUT,
    /* Of the listing. */
    FLAW_UNSIGNED,
    FLAW_NO_SEEDER,
};

/* The copy that the rule is concerned with. All false if there is none. */
struct followed_copy {
    bool exists, is_newest;
    bool is_main, is_original, is_folder, is_partial, lacks_hidden;
    bool is_incomplete, is_paused, is_retired, is_withdrawn;
    bool is_replaced, is_unlisted; /* its version; its whole item */
    bool is_away, is_unmounted, is_forbidden;
    bool is_open, cannot_open, is_opening, is_checking, is_going;
    bool is_being_created; /* its files may not exist yet */
    bool may_update;       /* it is an original that this rule may update */
    bool is_elsewhere;     /* than the rule would put it */
    bool has_rival;  /* the newest version has a main copy at another path */
    bool is_lost;    /* it has vanished, and is to be downloaded again */
    bool is_awaited; /* a command waits for its selected files */
    bool makes_progress; /* its download is running or queued */
    enum rule_flaw flaw;
};

/* An open folder's selection, compared with the rule's. */
struct selection_facts {
    bool lacks_files;       /* that the rule selects */
    bool lacks_typed_files; /* that its command asks for */
    bool may_widen;
    bool was_narrowed; /* by another command, while this one waited */
};

struct listed_facts {
    bool is_own;                   /* the user is the item's author */
    bool is_by_author, has_author; /* its signer; the author is a member */
    bool has_seeder;
    uint32_t goal, copies; /* --copies or 0, and how many the group has */
    bool has_turn;
    int64_t delay_ms; /* until its download is due */
};

struct rule_facts {
    const struct source_traits *traits;
    struct followed_copy copy;
    struct selection_facts selection;
    struct listed_facts listed;

    bool has_job_copy; /* the main copy was made for another directory */
    bool job_copy_is_used;
    bool is_pending;    /* somebody's download of this version waits to begin */
    bool is_declined;   /* the user has removed the item */
    bool is_canceled;   /* while the rule's command waited for it */
    bool has_successor; /* another member continues the item */
    bool takes_hidden;  /* the rule has --hidden */
    uint64_t cost, room; /* bytes needed, and bytes left under --max */

    /* The request, and the results of its earlier steps. */
    enum obstacle obstacle;
    int64_t waited_ms; /* since its download became wanted */
    bool is_retry_due;
    bool needs_look, needs_selection, needs_consent, was_behind;
    bool has_forgotten; /* a lost copy */
    bool has_move;      /* another copy is taking over */
    bool has_searched, is_search_due;
    bool knows_absence, is_checking_absence, is_recheck_due;
};

enum rule_step_kind {
    RULE_WAIT,
    RULE_FINISH,
    /* Learn more. */
    RULE_OPEN,
    RULE_CHECK_PATH,
    RULE_CHECK_DIRECTORY,
    RULE_SEARCH,
    /* Change a copy. */
    RULE_DEMOTE,
    RULE_DEMOTE_JOB_COPY,
    RULE_FORGET_LOST,
    RULE_END_MOVE,
    RULE_DOWNLOAD,
    RULE_BACK_OFF,
    RULE_STEP_KINDS
};

/* When a wait is planned again, if no new fact comes first. */
enum rule_alarm {
    ALARM_NONE,
    ALARM_UNCHANGED, /* it goes on waiting as before */
    ALARM_SOON,      /* a running command ends without an event */
    ALARM_DELAY,     /* at the end of `listed.delay_ms` */
    ALARM_TURN,      /* the same, and only on fresh counts of copies */
    ALARM_ROOM,      /* the trash may have shrunk */
    ALARM_DISK,      /* the next search or check, if one is scheduled */
};

struct rule_step {
    enum rule_step_kind kind;
    enum obstacle obstacle; /* RULE_WAIT, as are the next two */
    enum rule_alarm alarm;
    enum rule_flaw flaw;
    bool is_wanted; /* a download comes next, now or after the wait */
    bool widens;    /* that download adds to the copy's selection */
};

struct rule_step plan_rule(const struct rule_facts *f);

/* Whether the rule looks for the missing copy in its own directory. */
bool plan_rule_seeks(const struct rule_facts *f);

/* ---- When the user repeats a stored rule's command ---- */

/* Whether this main copy is downloaded again if it has vanished together with
 * its directory. */
bool plan_rule_may_refill(const struct followed_copy *copy);

/* Whether a copy in the rule's directory may take over from it. */
bool plan_rule_may_move(const struct followed_copy *copy, bool has_original);

/* Whether its path is checked before the rule begins or accepts a new disk. */
bool plan_rule_checks(const struct followed_copy *copy);

/* A checked copy, on a disk that has replaced the rule's. */
struct new_disk_facts {
    enum path_verdict verdict;
    bool was_partial; /* at the time of the verdict */
    bool is_settled;  /* it has been opened and checked since the last step */
    bool has_pieces;  /* valid ones, at its path */
    bool is_restored; /* by an earlier step */
};

enum new_disk_step {
    NEW_DISK_DONE,
    NEW_DISK_WAIT, /* until it is settled */
    NEW_DISK_FORGET,
    NEW_DISK_RESTORE,
};

enum new_disk_step plan_rule_new_disk(const struct new_disk_facts *f);

/* For logs, such as "forget the lost copy". */
const char *plan_rule_name(enum rule_step_kind kind);

#endif /* P2P_ENGINE_PLAN_RULE_H */
