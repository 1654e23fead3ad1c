/* SPDX-License-Identifier: MIT */
/* guidesay: the messages in which the guided set-up (guide.h) reports its
 * results: what is shared, the invitation, and the recovery note. */
#ifndef P2P_TUI_GUIDESAY_H
#define P2P_TUI_GUIDESAY_H

#include <stdbool.h>
#include <stdint.h>

struct rows;

/* What a first share has published. */
struct guidesay_items {
    char *first;  /* name of the first item; NULL: none */
    char *hash;   /* of the first item */
    char *hidden; /* a few hidden file names in the items; or NULL */
    /* The numbers of items, of watched items, and of files in all items. */
    unsigned count, watched, files;
    uint64_t size;
};

/* Whether the user knows that the tracker may use the DHT. */
enum guidesay_dht {
    GUIDESAY_DHT_KNOWN,  /* the tracker was not started just now */
    GUIDESAY_DHT_ASKED,  /* the question before its start has named the DHT */
    GUIDESAY_DHT_UNTOLD, /* no question has, so the invitation does */
};

/* Print a summary of `items` on standard output. */
void guidesay_shared(const struct guidesay_items *items);

/* Print the reply to COMMAND_INVITE as a command line that joins the group and
 * then runs `next`, followed by any limit on who can reach the tracker.
 *
 * With `host_explains`, refer to `p2ptui host`, which gives the same advice,
 * instead of printing the advice. */
void guidesay_invitation(const struct rows *invitation, const char *next,
                         bool host_explains, enum guidesay_dht consent);

/* The recovery note from the reply to COMMAND_NOTE, as styled text like that of
 * prose_format(). Release it with mem_free_secret(). */
char *guidesay_note(const struct rows *note);

#endif /* P2P_TUI_GUIDESAY_H */
