/* SPDX-License-Identifier: MIT */
/* plan_facts: all that the planner knows about a request and its item, as plain
 * values. item_facts.c gathers them. */
#ifndef P2P_ENGINE_PLAN_FACTS_H
#define P2P_ENGINE_PLAN_FACTS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/local/index/indexrow.h"
#include "engine/local/store/itemrecord.h"
#include "engine/sync/local_copies/request_options.h"
#include "engine/sync/local_copies/request_source.h"
#include "engine/sync/obstacle/obstacle.h"
#include "engine/sync/path_check/path_verdict.h"

/* Which copy a request means. Each request also has a destination. */
enum copy_target {
    /* The main copy, wherever it lies. The destination is only a default. */
    TARGET_ANYWHERE,
    /* The user has named the destination. */
    TARGET_NAMED,
    /* The main copy, which a rule expects at the destination. */
    TARGET_MAIN,
    /* Only the copy at the destination, as for `follow --once --into`. */
    TARGET_EXACT,
    /* The same, but a new copy never becomes the main one. */
    TARGET_EXACT_SECONDARY,
};

/* The role that the request's copy is to have. */
enum planned_role {
    ROLE_UNDECIDED,
    /* The request has forgotten the main copy, and replaces it unless another
     * has appeared meanwhile. */
    ROLE_VACATED,
    ROLE_MAIN,
    ROLE_SECONDARY,
};

struct request_facts {
    const struct source_traits *traits;
    enum copy_target target;
    struct request_options options;
    uint64_t serial;  /* of the wanted version */
    bool has_command; /* a command waits for its result */
    bool is_pinned;   /* it wants this version, not the newest */
    bool names_file;  /* and not just a directory */
    bool has_only, has_exclude, has_selection_changes;
    /* It comes from a script. If the item was shared anew, it then goes to the
     * script's own directory, and does not update an older copy. */
    bool asks_lineage;
    bool is_shared_anew;
};

/* The results of the earlier steps of one request. */
struct request_progress {
    bool is_listed;    /* it has a listing of the wanted version */
    bool list_failed;  /* the file list was unavailable, or lacks the item */
    bool may_use_name; /* so a local copy with the typed name will do */
    bool has_manifest, has_group;
    bool has_path;     /* a new copy's path is chosen */
    unsigned absences; /* checks that found a backup's disk unmounted */
    enum planned_role role;
};

/* One copy whose item has the requested name. */
struct copy_facts {
    struct index_key key;
    uint64_t serial;
    unsigned item,
        path; /* equal for one item, and for main copies at one path */
    bool is_main, is_incomplete, is_paused, is_away, is_unreadable;
    bool is_original, is_own_original, is_folder, has_selection;

    /* Compared with the request. */
    bool is_of_item, has_wanted_version, has_typed_name;
    bool is_in_destination; /* in its directory */
    bool has_file_name;     /* the one that it names, if any */
    bool has_asked_name;    /* that one, or else the item's own */
    /* The same three, for the path that was chosen for a new copy. */
    bool is_in_chosen_directory, has_chosen_name, has_asked_chosen_name;
    bool was_forgotten; /* by an earlier step for it */

    /* Follow rules, and other commands. */
    bool has_rule;
    /* Stored rules cover its item, but not the request's destination. */
    bool is_outside_rules;
    bool is_locked; /* a share or another writer has its files */
    bool has_waiting_writer;

    /* Its transfer. */
    bool is_open, cannot_open, is_opening, is_being_created, is_checking;
    bool is_going;     /* it is being forgotten or removed */
    bool is_forbidden; /* it counts as missing for lack of permission */
    bool becomes_main; /* once it is open */
    bool is_rule_update;
    bool is_abandoned, gives_way; /* see transfer_choice.h */

    /* Only for the copy that plan_target_role_holder() names. */
    bool is_missing;

    /* Its path. The rest is valid with `has_verdict`, for an open copy. */
    bool has_verdict;
    enum path_verdict verdict;
    bool wants_other_name; /* the request asks for another file name */
    bool has_changed;      /* it was complete, and no longer is */
    bool shares_disk;      /* with the destination */
    bool may_be_main_again;
};

struct destination_facts {
    bool is_checked;
    enum obstacle obstacle; /* its disk is unmounted, full or over quota */
    bool had_copy;          /* the profile remembers a copy of the item there */
    bool has_unknown_files; /* something lies there that never was a copy */
    bool is_outside_rules;
};

/* Another request for the main copy of this version, which waits to begin. */
struct rival_facts {
    bool exists, is_of_rule, has_same_path;
    bool contains_destination; /* its directory does */
};

struct item_facts {
    struct request_facts request;
    struct request_progress progress;
    struct destination_facts destination;
    struct rival_facts rival;
    struct copy_facts *copies;
    size_t copy_count;
    bool has_open_queries; /* a worker has yet to read some of these facts */
};

#endif /* P2P_ENGINE_PLAN_FACTS_H */
