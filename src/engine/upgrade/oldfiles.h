/* SPDX-License-Identifier: MIT */
/* oldfiles: moves the records that release 0.1 kept in files into profile.db.
 * olditem.h and oldrecords.h read them. */
#ifndef P2P_ENGINE_OLDFILES_H
#define P2P_ENGINE_OLDFILES_H

#include <stdbool.h>

struct core;
struct err;
struct profile;

/* Whether the profile in `dir` has item files of release 0.1. */
bool oldfiles_has_items(const char *dir);

/* A step of upgrade.c. */
int oldfiles_import(struct profile *p, struct err *e);

/* Call this before the loop runs. It starts deleting the imported files on disk
 * workers, and warns of records that were not imported. */
void oldfiles_finish(struct core *c);

#endif /* P2P_ENGINE_OLDFILES_H */
