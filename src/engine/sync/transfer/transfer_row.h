/* SPDX-License-Identifier: MIT */
/* transfer_row: questions about an item that its row answers, whether it has a
 * transfer or not. None of them makes one. */
#ifndef P2P_ENGINE_TRANSFER_ROW_H
#define P2P_ENGINE_TRANSFER_ROW_H

#include <stdbool.h>

#include "msgq/rows.h"

struct catalog;
struct core;
struct err;
struct index_row;
struct listing;

/* By group (NULL: any) and name (listing_is_called()), of several the newest.
 * NULL when not here, or only ordered. */
struct index_row *transfer_row_named(struct core *c, const char *group,
                                     const char *name);

/* The same for what a user named: P2P_ENOENT when it is not here, P2P_EINVAL
 * when it is here in several groups, or from several people. */
int transfer_row_choose(struct core *c, const char *group, const char *name,
                        struct index_row **out, struct err *e);

/* Its signed listing; of an idle item that is read from the profile. */
bool transfer_row_listing(struct core *c, const struct index_row *row,
                          struct listing *out);

bool transfer_row_is_announced(const struct index_row *row);

/* All of it is here, as far as is known; if it is offered too, it is a copy. */
bool transfer_row_is_whole(const struct index_row *row);

/* Its record could not be read: it can be forgotten, or be added again. */
bool transfer_row_is_unreadable(const struct index_row *row);
enum transfer_state transfer_row_state(struct core *c,
                                       const struct index_row *row);

/* As transfer_fill_row(), with a name that tells it from its namesakes. */
void transfer_row_fill(struct core *c, const struct index_row *row,
                       struct row_transfer *out);
void transfer_row_fill_file(struct core *c, const struct index_row *row,
                            struct row_file *out);

/* An item's name in every list; free(). It is "bob/NAME" while another of that
 * name is on this computer or in the catalog `k` (NULL: none is loaded). */
char *transfer_row_label(struct core *c, const struct catalog *k,
                         const char *group, const struct listing *l,
                         const char *publisher);

/* transfer_row_fill() for a list, under that name. */
void transfer_row_fill_listed(struct core *c, const struct catalog *k,
                              const struct index_row *row,
                              struct row_transfer *out);

#endif /* P2P_ENGINE_TRANSFER_ROW_H */
