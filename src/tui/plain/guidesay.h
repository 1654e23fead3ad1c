/* SPDX-License-Identifier: MIT */
/* guidesay: the results of the guide, as sentences on standard output. */
#ifndef P2P_TUI_GUIDESAY_H
#define P2P_TUI_GUIDESAY_H

#include <stdbool.h>
#include <stdint.h>

struct rows;

/* What a first share has published. */
struct guidesay_items {
    char *first;  /* its name; NULL: nothing */
    char *hash;   /* of the first */
    char *hidden; /* the first hidden names in them; or NULL */
    unsigned count, watched, files;
    uint64_t size;
};

void guidesay_shared(const struct guidesay_items *items);

/* The answer to COMMAND_INVITE, as a command line that joins and then runs
 * `next`. `host_explains`: the command "host" has the invitation's advice.
 * `announces_dht`: the user has just started the tracker, and no question has
 * named the DHT.
 */
void guidesay_invitation(const struct rows *invitation, const char *next,
                         bool host_explains, bool announces_dht);

/* The answer to COMMAND_NOTE, as from prose_format(); mem_free_secret(). */
char *guidesay_note(const struct rows *note);

#endif /* P2P_TUI_GUIDESAY_H */
