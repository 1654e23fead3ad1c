/* SPDX-License-Identifier: MIT */
/* rule_selection: the selection that a rule gives a copy. A stored rule
 * replaces the copy's. A command only adds to one that an earlier command has
 * made, or that was a look at single files. Its public functions are declared
 * in local_copies.h. */
#ifndef P2P_ENGINE_RULE_SELECTION_H
#define P2P_ENGINE_RULE_SELECTION_H

#include "engine/sync/local_copies/plan_rule.h"

struct catalog_file;
struct file_selection;
struct index_row;
struct rule_request;

/* The changes to the selection (selection.h) for the download of `f`, or NULL;
 * selection_clear(). `copy` is the one to update, or NULL. */
struct file_selection *rule_selection_changes(const struct rule_request *q,
                                              const struct catalog_file *f,
                                              const struct index_row *copy);

/* `copy` is an open folder. */
struct selection_facts rule_selection_compare(const struct rule_request *q,
                                              const struct index_row *copy);

/* The message for FLAW_LEAVES_OUT; free(). */
char *rule_selection_describe_lack(const struct rule_request *q,
                                   const struct index_row *copy);

#endif /* P2P_ENGINE_RULE_SELECTION_H */
