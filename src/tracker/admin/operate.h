/* SPDX-License-Identifier: MIT */
/* operate: commands of whoever runs a tracker, for the one that is running.
 *
 * They go through a socket in its directory of data, which only its owner can
 * use, as calls of the methods operator.*.
 */
#ifndef P2P_TRACKER_OPERATE_H
#define P2P_TRACKER_OPERATE_H

#include <jansson.h>
#include <stdbool.h>
#include <stdio.h>

struct err;

/* Where the socket of a directory is; free() it. */
char *operate_path(const char *data_dir);

/* Whether this is the name of such a command. */
bool operate_knows(const char *name);

/* The commands with their arguments, one a line. */
void operate_help(FILE *out);

/* Do what `words` say: the command and its arguments. P2P_EINVAL for a wrong
 * usage, P2P_ECONNECT when no tracker runs there, or what it refused with. */
int operate(const char *data_dir, char *const *words, int count, FILE *out,
            struct err *e);

/* The whole answer to a method without parameters. */
int operate_ask(const char *data_dir, const char *method, json_t **out,
                struct err *e);

#endif /* P2P_TRACKER_OPERATE_H */
