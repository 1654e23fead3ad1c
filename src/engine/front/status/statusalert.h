/* SPDX-License-Identifier: MIT */
/* statusalert: runs the program of the setting status.command (an alert) when a
 * problem appears, and again when it ends or is dismissed. Nothing waits for
 * that program. */
#ifndef P2P_ENGINE_STATUSALERT_H
#define P2P_ENGINE_STATUSALERT_H

struct core;
struct rows;
struct statusalert;

/* statusalert_free() does not end programs that are still running. */
struct statusalert *statusalert_new(struct core *c);
void statusalert_free(struct statusalert *a);

void statusalert_set_program(struct statusalert *a,
                             const char *program); /* NULL: none */

/* Start an alert for each entry of `list` that has become or ceased to be a
 * problem, and record that in its `is_alerted`. If the program cannot start,
 * the next call tries again. */
void statusalert_run(struct statusalert *a, struct rows *list);

/* Add a note to `list` if the program cannot start, or if its last run
 * failed. */
void statusalert_add(struct statusalert *a, struct rows *list);

#endif /* P2P_ENGINE_STATUSALERT_H */
