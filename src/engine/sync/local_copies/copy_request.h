/* SPDX-License-Identifier: MIT */
/* copy_request: the parameters of a download request, and the callbacks
 * through which follow rules (the "follower") supervise their downloads. */
#ifndef P2P_ENGINE_COPY_REQUEST_H
#define P2P_ENGINE_COPY_REQUEST_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/kept.h"
#include "engine/sync/local_copies/plan_facts.h"

struct command;
struct core;
struct err;
struct index_row;
struct listing;
struct manifest;

/* How a rule's request has ended. */
struct request_result {
    /* 0 on success; P2P_ECANCELED if the user has removed the download, or a
     * newer version has replaced it. */
    int code;
    const char *why;    /* or NULL */
    bool is_superseded; /* another request for the copy has taken its place */
};

/* It may only record the result. The request's handle is no longer valid. */
typedef void request_result_cb(void *owner, struct request_result result);

/* Takes over a `get` whose words may be a served path. Its group is set. */
typedef void served_path_cb(struct core *c, const struct command *command);

/* All pointers are borrowed. */
struct copy_request {
    enum request_source source;
    enum copy_target target;
    const char *group; /* NULL: search all of the user's groups */
    const char *words; /* the item's name, as the user typed it */
    const char *directory;
    const char *file_name; /* NULL: the item's own name */
    const char *only;      /* paths in a folder, one per line; NULL: all */
    /* Changes to the copy's filter (selection.h), or NULL. */
    struct file_selection *filter;
    enum keep_choice keep;
    /* If the file list has a candidate for `words` as a served path, the
     * download is dropped, and `on_path` gets `command`. Both may be NULL. */
    const struct command *command;
    served_path_cb *on_path;
    /* The request does not come from the TUI. With TARGET_ANYWHERE, an item
     * that was shared anew (its manifest names no base version) then goes to
     * `directory`, and does not update an older copy elsewhere. */
    bool is_of_script;
    bool is_sequential;
    bool is_interactive;   /* may override an abandoned download */
    bool takes_hidden;     /* consent to dotfiles (hidden_consent.h) */
    bool adopts;           /* --adopt: build on the files at the path */
    bool updates_original; /* may update the user's own original */
    /* The rest is only for SOURCE_RULE. */
    request_result_cb *on_result;
    void *owner;    /* the argument of `on_result` and of admit() */
    bool restores;  /* download even the files that the user has deleted */
    bool is_paused; /* it waits for `resume` */
};

/* A download that is about to begin. All pointers are borrowed. */
struct pending_admission {
    const struct listing *listing;
    const struct manifest *manifest;
    const struct file_selection *filter; /* the copy's from then on, or NULL */
    const char *directory, *file_name;   /* the proposed path */
    bool has_consent; /* the copy that it updates has hidden files */
};

/* The follower's answer to admit(). If `e->code` is 0, the item may be
 * downloaded to `directory`/`file_name`. `e` is NULL if the engine is
 * stopping. */
typedef void (*pending_admitted_cb)(void *arg, const struct err *e,
                                    const char *directory,
                                    const char *file_name);

struct pending_follower {
    /* Asks whether the item may be downloaded, and to which path. Called when
     * the manifest is known, before anything is written. */
    void (*admit)(void *owner, const struct pending_admission *download,
                  pending_admitted_cb cb, void *cb_arg);
    /* Whether a follow rule covers the item of `row`. */
    bool (*has_rule)(void *arg, const struct index_row *row);
    /* Whether a stored rule covers that item, and `directory` lies outside the
     * directories of all such rules. */
    bool (*is_outside_rules)(void *arg, const struct index_row *row,
                             const char *directory);
};

#endif /* P2P_ENGINE_COPY_REQUEST_H */
