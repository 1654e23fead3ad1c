/* SPDX-License-Identifier: MIT */
/* chronicle: who did what to whom in a history. Entries name keys and ids;
 * people want to know the persons.
 */
#ifndef P2P_TRUST_CHRONICLE_H
#define P2P_TRUST_CHRONICLE_H

#include <stdbool.h>
#include <stdint.h>

#include "trust/history.h"

struct chronicle;

/* What one entry means. Cards are those that the people had after it. */
struct deed {
    const struct entry *entry;
    const struct card *by;    /* who signed, or whose invitation did */
    const struct card *about; /* who came, went or changed; NULL: nobody */
    const struct entry *invitation; /* that was used or ended; or NULL */
};

/* `h` is borrowed, and may grow meanwhile. */
struct chronicle *chronicle_new(const struct history *h);
void chronicle_free(struct chronicle *c); /* NULL is allowed */

/* Of an entry that the history has; valid as long as the chronicle. */
const struct deed *chronicle_deed(struct chronicle *c, uint32_t number);

/* The last time that somebody came in, or the last thing that happened to him;
 * NULL when he never was in the group. */
const struct deed *chronicle_arrival(struct chronicle *c, const char *id);
const struct deed *chronicle_last(struct chronicle *c, const char *id);

/* What made the invitation with this key; or NULL. */
const struct deed *chronicle_invitation(struct chronicle *c, const char *key);

#endif /* P2P_TRUST_CHRONICLE_H */
