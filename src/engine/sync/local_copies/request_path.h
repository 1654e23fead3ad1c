/* SPDX-License-Identifier: MIT */
/* request_path: works out the path of a pending download, and finds the
 * copies that are already at that path. */
#ifndef P2P_ENGINE_REQUEST_PATH_H
#define P2P_ENGINE_REQUEST_PATH_H

#include <stdbool.h>

#include "engine/local/store/itemrecord.h"

struct index;
struct index_row;
struct listing;
struct open_request;
struct transfer;

/* Returns which existing files a new download may build on at this path. That
 * is ITEM_ENTER_WHOLE if the path belongs to a main copy or lies inside an
 * original, since those must not be written to. */
enum item_entry request_path_entry(const struct open_request *o,
                                   const char *directory,
                                   const char *file_name);

/* Returns the file name for a new download; the caller frees it. If another
 * item has the default name, the publisher is added to it, as in "a (bob).txt",
 * or the group if both items have the same author. */
char *request_path_new_name(const struct open_request *o,
                            const struct manifest *m);
/* Returns the file name that `o` asks for (borrowed), to compare with that of
 * the existing copy `t`. NULL means that any name will do. That covers a copy
 * in the target directory that got another name because the default one was
 * taken, or refused by the disk. */
const char *request_path_name(const struct open_request *o,
                              const struct transfer *t);

/* Normalises a named destination. A target directory that is itself a copy of
 * the folder means that copy, not a new one inside it. A command's path that
 * leads to an existing copy is respelled as that copy's row has it. If that
 * needs facts from the disk, it sets `has_raw_target`, and must be repeated. */
void request_path_fix_target(struct open_request *o);

#endif /* P2P_ENGINE_REQUEST_PATH_H */
