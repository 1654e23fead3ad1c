/* SPDX-License-Identifier: MIT */
/* path_look: checks one copy at once, before a command or a rule acts on it. It
 * updates the row, and waits until a copy that is there has been opened. */
#ifndef P2P_ENGINE_PATH_LOOK_H
#define P2P_ENGINE_PATH_LOOK_H

#include <stdbool.h>
#include <stddef.h>

#include "engine/sync/path_check/path_verdict.h"

struct core;
struct index_row;

/* Create and free c->looks. Closing calls back those that are unfinished. */
void path_look_open(struct core *c);
void path_look_close(struct core *c);

/* Runs later, and must look the row up again. `why` is NULL when the copy is
 * there. While the engine stops, it should only clean up. */
typedef void (*path_look_cb)(void *arg, enum path_verdict verdict,
                             const char *why);

/* The first checks each file of a folder, and the second only with
 * `looks_inside`. */
void path_look(struct core *c, struct index_row *row, path_look_cb cb,
               void *arg);
void path_look_if(struct core *c, struct index_row *row, bool looks_inside,
                  path_look_cb cb, void *arg);

/* The number of unfinished looks with this callback. */
size_t path_look_count(struct core *c, path_look_cb cb);

#endif /* P2P_ENGINE_PATH_LOOK_H */
