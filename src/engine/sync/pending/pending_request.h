/* SPDX-License-Identifier: MIT */
/* pending_request: a download's parameters, and callbacks for follow rules. */
#ifndef P2P_ENGINE_PENDING_REQUEST_H
#define P2P_ENGINE_PENDING_REQUEST_H

#include <stdbool.h>
#include <stdint.h>

#include "engine/local/index/kept.h"

struct err;
struct index_row;
struct listing;
struct manifest;

/* All borrowed. */
struct pending_request {
    const char *group; /* NULL: whichever of mine has it */
    const char *words; /* the file, as typed */
    const char *directory;
    const char *file_name; /* NULL: its own */
    const char *only;      /* paths in a folder, one a line; NULL: all */
    /* Changes (store/selection.h), or NULL. admit() gets the whole filter. */
    struct file_selection *filter;
    enum keep_choice keep;
    bool is_usual;     /* nobody asked for this place */
    bool is_of_script; /* with is_usual: an item that was shared anew goes here
                        */
    bool is_sequential;
    bool is_interactive;   /* an abandoned download gives way to it */
    bool takes_hidden;     /* also where nobody has named the place */
    bool adopts;           /* whatever lies at the place is the base */
    bool updates_original; /* the user's own, if that lies at the place */
    /* For pending_enqueue(). A follower's download brings back no file that the
     * user has deleted. It is for one version, is not stored, and its end is
     * told in no notice. */
    bool is_followed;
};

/* `e` has code 0 when the item may go to this place. NULL: the engine ends. */
typedef void (*pending_admitted_cb)(void *arg, const struct err *e,
                                    const char *directory,
                                    const char *file_name);

struct pending_follower {
    /* The manifest is known, and nothing is written yet. `w` has the place. */
    void (*admit)(void *arg, const struct pending_request *w,
                  const struct listing *l, const struct manifest *m,
                  pending_admitted_cb cb, void *cb_arg);
    /* `code` 0: it is here; P2P_ECANCELED: the user has removed it, or a
     * newer version has taken its place. Only takes a note. */
    void (*on_end)(void *arg, const uint8_t hash[32], int code,
                   const char *why);
    /* Instead of on_end: the order goes on as that of a command. */
    void (*on_taken_over)(void *arg, const uint8_t hash[32]);
    bool (*has_rule)(void *arg, const struct index_row *row);
};

#endif /* P2P_ENGINE_PENDING_REQUEST_H */
