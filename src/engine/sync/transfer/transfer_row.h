/* SPDX-License-Identifier: MIT */
/* transfer_row: finds and describes items through their rows in the index,
 * whether they have a transfer or are idle. No function here creates a
 * transfer. */
#ifndef P2P_ENGINE_TRANSFER_ROW_H
#define P2P_ENGINE_TRANSFER_ROW_H

#include <stdbool.h>

#include "msgq/rows.h"

struct catalog;
struct command;
struct core;
struct err;
struct index_row;
struct listing;

/* Find a row by group (NULL: any) and name (see listing_is_called()); of
 * several, the newest. Returns NULL if the item is not on this computer, or is
 * only a pending download. */
struct index_row *transfer_row_named(struct core *c, const char *group,
                                     const char *name);

/* The same for a name that the user gave. Returns 0, P2P_ENOENT if the item is
 * not on this computer, or P2P_EINVAL if the name matches in several groups or
 * items of several authors. */
int transfer_row_choose(struct core *c, const char *group, const char *name,
                        struct index_row **out, struct err *e);

/* The two functions above skip withdrawn downloads. This one takes such a
 * download if no other copy has the name. */
int transfer_row_choose_copy(struct core *c, const char *group,
                             const char *name, struct index_row **out,
                             struct err *e);

/* Like transfer_row_choose_copy() for the item that `command` names. With --at
 * it finds the copy at that path, which may be a secondary one. */
int transfer_row_of_command(struct core *c, const struct command *command,
                            struct index_row **out, struct err *e);

/* Whether the copy lies at `path`, however that is spelled. May block on the
 * disk. */
bool transfer_row_is_at(const struct index_row *row, const char *path);

/* Copy the row's signed listing to `out`; for an idle item it is read from the
 * profile. Returns false for a pending download, or if it cannot be read. */
bool transfer_row_listing(struct core *c, const struct index_row *row,
                          struct listing *out);

/* Whether this is the active copy of its version, and is offered or otherwise
 * announced to the tracker. */
bool transfer_row_is_announced(const struct index_row *row);

/* Whether all of the item's files are present and complete, as far as is known.
 * Such a row counts as a full copy if it is also offered. */
bool transfer_row_is_whole(const struct index_row *row);

/* Like transfer_fill_row(), but also for an idle item, and with the name from
 * transfer_row_label(). */
void transfer_row_fill(struct core *c, const struct index_row *row,
                       struct row_transfer *out);
/* Whether this is the main copy of an item that has left its group's list. */
bool transfer_row_is_withdrawn(const struct index_row *row);
/* Whether lists leave the row out, because it is withdrawn and its files are
 * gone, or an update is about to replace it. */
bool transfer_row_is_hidden(struct core *c, const struct index_row *row);

/* The newest secondary copy of the item of `first` that is offered and not
 * withdrawn, or NULL. */
const struct index_row *transfer_row_backup(struct core *c,
                                            const struct index_row *first);

/* The text for row_transfer.places: a line for the main copy `first` and for
 * each secondary copy; free() it. NULL if there are no secondary copies. */
char *transfer_row_places(struct core *c, const struct catalog *k,
                          const struct index_row *first);

/* Fill in the local state of the item for the list of a group's files. */
void transfer_row_fill_file(struct core *c, const struct index_row *row,
                            struct row_file *out);

/* The name under which lists show an item; free() it. If another item has the
 * same name, it is "bob/NAME", or "HASH/NAME" if the publisher is the same too.
 * Such namesakes are sought in the catalog `k` (NULL if none is loaded), and
 * for an item that `k` does not list also on this computer. */
char *transfer_row_label(struct core *c, const struct catalog *k,
                         const char *group, const struct listing *l,
                         const char *publisher);

/* The same for a row, in a form that can be an argument of a suggested
 * command. */
char *transfer_row_operand(struct core *c, const struct catalog *k,
                           const struct index_row *row);

/* Like transfer_row_fill(), but uses the catalog `k` for the name, and to tell
 * whether a secondary copy is outdated. */
void transfer_row_fill_listed(struct core *c, const struct catalog *k,
                              const struct index_row *row,
                              struct row_transfer *out);

#endif /* P2P_ENGINE_TRANSFER_ROW_H */
