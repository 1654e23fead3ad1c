/* SPDX-License-Identifier: MIT */
/* omission: what it means for `wait` and `share` that a folder leaves an entry
 * out. One table says for each cause whether the entry counts as a loss if this
 * computer were wiped, and what the user can do about it. No I/O. */
#ifndef P2P_ENGINE_OMISSION_H
#define P2P_ENGINE_OMISSION_H

#include <stdbool.h>

#include "msgq/leftout.h"

struct omission_facts {
    bool is_listed;    /* a present line of a .p2pignore matches it */
    bool is_backup;    /* an editor's backup of a published file */
    bool is_temporary; /* its name is temporary, and not hidden */
    bool is_served;    /* it lies in a served directory */
};

/* Whether the entry makes `wait` fail. */
bool omission_counts(enum leftout_cause cause, struct omission_facts facts);

/* Whether the entry could not be read, which makes `share` fail. */
bool omission_is_unread(enum leftout_cause cause);

struct omission_place {
    const char *top;   /* the folder; NULL for a single file */
    const char *share; /* the command that publishes it; NULL if it is served */
};

/* Returns sentences that name the entries of `l`, cause by cause, with the
 * command or .p2pignore lines that settle them; free(). Paths are relative to
 * the folder. Sorts `l`. */
char *omission_advise(struct leftout *l, struct omission_place place);

/* The same for downloads whose items have left their groups' lists. */
char *omission_advise_unlisted(struct leftout *l, struct omission_place place);

#endif /* P2P_ENGINE_OMISSION_H */
