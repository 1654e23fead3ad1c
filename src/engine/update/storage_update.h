/* SPDX-License-Identifier: MIT */
/* storage_update: the storage of a record that has a base. It is a choice
 * (storage_choice.h) whose placed files are the unchanged ones, and whose
 * storage_finish() ends in apply_update().
 *
 * NAME.part bears the mark of the base, so a still newer version takes it over.
 */
#ifndef P2P_ENGINE_STORAGE_UPDATE_H
#define P2P_ENGINE_STORAGE_UPDATE_H

#include <stdbool.h>

struct err;
struct item_record;
struct profiledb;
struct storage;

/* A filejob_opener. A new record gets its names, and the choice of its base. */
int storage_update_open(struct profiledb *db, struct item_record *r,
                        bool is_new, struct storage **out, struct err *e);

/* After storage_finish(): false when the disk has changed meanwhile, so that
 * more must be downloaded. */
bool storage_update_is_done(const struct storage *s);

/* What the user is to be told about his own files, once; free(). Or NULL. */
char *storage_update_take_notice(struct storage *s);

#endif /* P2P_ENGINE_STORAGE_UPDATE_H */
