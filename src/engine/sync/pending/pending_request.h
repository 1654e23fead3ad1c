/* SPDX-License-Identifier: MIT */
/* pending_request: the parameters of a download request, and the callbacks
 * through which follow rules (the "follower") supervise their downloads. */
#ifndef P2P_ENGINE_PENDING_REQUEST_H
#define P2P_ENGINE_PENDING_REQUEST_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/kept.h"

struct command;
struct core;
struct err;
struct index_row;
struct listing;
struct manifest;

/* Which copy a follow rule's download concerns. */
enum pending_scope {
    PENDING_MAIN_COPY, /* the main one, wherever it lies */
    /* Only the one at the destination. A new one gets its role as for `get`. */
    PENDING_COPY_THERE,
    PENDING_SECONDARY_THERE, /* likewise, but it never becomes the main one */
};

/* Takes over a `get` whose words may be a served path. Its group is set. */
typedef void pending_path_cb(struct core *c, const struct command *command);

/* All pointers are borrowed. */
struct pending_request {
    const char *group; /* NULL: search all of the user's groups */
    const char *words; /* the item's name, as the user typed it */
    const char *directory;
    const char *file_name; /* NULL: the item's own name */
    const char *only;      /* paths in a folder, one per line; NULL: all */
    /* Changes to the copy's filter (selection.h), or NULL. In a call of
     * admit() this is the complete filter instead. */
    struct file_selection *filter;
    enum keep_choice keep;
    /* If the file list has a candidate for `words` as a served path, the
     * download is dropped, and `on_path` gets `command`. Both may be NULL. */
    const struct command *command;
    pending_path_cb *on_path;
    bool is_usual; /* the user named no destination */
    /* The request does not come from the TUI. With `is_usual`, an item that was
     * shared anew (its manifest names no base version) then goes to
     * `directory`, and does not update an older copy elsewhere. */
    bool is_of_script;
    bool is_for_link; /* `only` is what a guest asks for, and is not kept */
    bool is_sequential;
    bool is_interactive;   /* may override an abandoned download */
    bool takes_hidden;     /* consent to dotfiles (pending_hidden.h) */
    bool adopts;           /* --adopt: build on the files at the path */
    bool updates_original; /* may update the user's own original */
    /* The request comes from a follow rule; only for pending_enqueue(). Such a
     * download is for one fixed version, and restores no file that the user has
     * deleted. It is not stored in profile.db, and its result goes to on_end()
     * instead of a notice. */
    bool is_followed;
    /* The rest is only for such a request. The 32 bytes of `ticket` identify it
     * in the follower's callbacks. */
    const uint8_t *ticket;
    enum pending_scope scope;
    bool restores;  /* download even the files that the user has deleted */
    bool is_paused; /* it waits for `resume` */
};

/* The follower's answer to admit(). If `e->code` is 0, the item may be
 * downloaded to `directory`/`file_name`. `e` is NULL if the engine is
 * stopping. */
typedef void (*pending_admitted_cb)(void *arg, const struct err *e,
                                    const char *directory,
                                    const char *file_name);

struct pending_follower {
    /* Asks whether the item may be downloaded, and to which path. Called when
     * the manifest is known, before anything is written. `w` has the proposed
     * path. */
    void (*admit)(void *arg, const struct pending_request *w,
                  const struct listing *l, const struct manifest *m,
                  pending_admitted_cb cb, void *cb_arg);
    /* Reports the result of a download. `code` is 0 on success, and
     * P2P_ECANCELED if the user removed the download or a newer version
     * replaced it. The callback may only record the result. */
    void (*on_end)(void *arg, const uint8_t ticket[32], int code,
                   const char *why);
    /* Called instead of on_end() when another download replaces the
     * follower's. */
    void (*on_taken_over)(void *arg, const uint8_t ticket[32]);
    /* A request may be about to change the selection of this open copy. */
    void (*on_reselect)(void *arg, const struct index_row *row);
    /* Whether a follow rule covers the item of `row`. */
    bool (*has_rule)(void *arg, const struct index_row *row);
    /* Whether a stored rule covers that item, and `directory` lies outside the
     * directories of all such rules. */
    bool (*is_outside_rules)(void *arg, const struct index_row *row,
                             const char *directory);
};

#endif /* P2P_ENGINE_PENDING_REQUEST_H */
