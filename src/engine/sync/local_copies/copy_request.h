/* SPDX-License-Identifier: MIT */
/* copy_request: the parameters of a download request, and its result. */
#ifndef P2P_ENGINE_COPY_REQUEST_H
#define P2P_ENGINE_COPY_REQUEST_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/sync/local_copies/plan_facts.h"
#include "engine/sync/local_copies/request_options.h"

struct command;
struct core;
struct rule_terms;

/* How a rule's request has ended. */
struct request_result {
    /* 0 on success; P2P_ECANCELED if the user has removed the download, or a
     * newer version has replaced it. */
    int code;
    const char *why; /* or NULL */
    uint64_t cost;   /* exact, once its manifest was read */
    /* With P2P_ECANCELED. */
    bool is_superseded; /* another request for the copy has taken its place */
    bool is_skipped;    /* the rule selects none of its files */
    bool needs_consent; /* it has only hidden files, and no consent */
};

/* It may only record the result. The request's handle is no longer valid. */
typedef void request_result_cb(void *owner, struct request_result result);

/* Takes over a `get` whose words may be a served path. Its group is set. */
typedef void served_path_cb(struct core *c, const struct command *command);

/* The parameters that only a rule's request has. */
struct rule_demand {
    struct rule_terms *terms;
    request_result_cb *on_result;
    void *owner;   /* the argument of `on_result` */
    uint64_t cost; /* reserved in the budget; the manifest corrects it */
    uint64_t replaced_size; /* of the copy that it updates */
    bool has_place;      /* `directory` is a copy's, and not the rule's own */
    bool is_moved;       /* that copy takes over from one elsewhere */
    bool may_adopt;      /* --adopt applies to the item */
    bool makes_job_copy; /* a new copy gets a mark (job_mark.h) */
    bool is_tallied;     /* its excluded files have been added to `terms` */
};

/* All pointers are borrowed. */
struct copy_request {
    enum request_source source; /* unless it has a rule */
    enum copy_target target;
    const char *group; /* NULL: search all of the user's groups */
    const char *words; /* the item's name, as the user typed it */
    const char *directory;
    const char *file_name; /* NULL: the item's own name */
    const char *only;      /* paths in a folder, one per line; NULL: all */
    /* Changes to the copy's filter (selection.h), or NULL. */
    struct file_selection *filter;
    struct request_options options;
    /* If the file list has a candidate for `words` as a served path, the
     * download is dropped, and `on_path` gets `command`. Both may be NULL. */
    const struct command *command;
    served_path_cb *on_path;
    /* The request does not come from the TUI. With TARGET_ANYWHERE, an item
     * that was shared anew (its manifest names no base version) then goes to
     * `directory`, and does not update an older copy elsewhere. */
    bool is_of_script;
    /* The rest is only for a rule. */
    struct rule_demand rule;
    bool is_paused; /* it waits for `resume` */
};

#endif /* P2P_ENGINE_COPY_REQUEST_H */
