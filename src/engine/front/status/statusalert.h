/* SPDX-License-Identifier: MIT */
/* statusalert: runs the setting status.command when a problem comes, and when
 * it goes. Nothing waits for that program. */
#ifndef P2P_ENGINE_STATUSALERT_H
#define P2P_ENGINE_STATUSALERT_H

struct core;
struct rows;
struct statusalert;

/* statusalert_free() does not end programs that are still running. */
struct statusalert *statusalert_new(struct core *c);
void statusalert_free(struct statusalert *a);

void statusalert_set_program(struct statusalert *a,
                             const char *program); /* or NULL */

/* Start the alerts that are due, and note that in their entries. One whose
 * program cannot start stays due. */
void statusalert_run(struct statusalert *a, struct rows *list);

/* Add a note if the program cannot start, or its last run has failed. */
void statusalert_add(struct statusalert *a, struct rows *list);

#endif /* P2P_ENGINE_STATUSALERT_H */
