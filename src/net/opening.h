/* SPDX-License-Identifier: MIT */
/* opening: the line "p2p KIND TICKET [PROOF [PLACE]]" with which a connection
 * to a TLS port says that it is for something else. Ticket and proof are random
 * to all but those who were told over TLS. The line has to come in one piece,
 * so nobody keeps half of one.
 */
#ifndef P2P_NET_OPENING_H
#define P2P_NET_OPENING_H

#include <stdbool.h>
#include <stddef.h>

enum {
    OPENING_RANDOM = 16,                    /* bytes of a ticket or proof */
    OPENING_TOKEN = 2 * OPENING_RANDOM + 1, /* in hex, with NUL */
    OPENING_PLACE = 104,
};

enum opening_kind {
    OPENING_ASK,   /* at a tracker: the knock of who asked for a meeting, */
    OPENING_GIVE,  /* and of the other */
    OPENING_BACK,  /* at who asked: the other calls back */
    OPENING_TEST,  /* at a member: the tracker tries its port */
    OPENING_RELAY, /* at a relay */
    OPENING_TALK,  /* at a member: TLS of a talk follows */
};

struct opening {
    enum opening_kind kind;
    char ticket[OPENING_TOKEN];
    char proof[OPENING_TOKEN]; /* at a relay, of a knock or talk */
    char place[OPENING_PLACE]; /* of a knock (knock.h) */
};

/* Copy a ticket or proof; false when `text` (NULL allowed) is none. */
bool opening_token(const char *text, char out[OPENING_TOKEN]);

/* Compare two in constant time. */
bool opening_is_same(const char a[OPENING_TOKEN], const char b[OPENING_TOKEN]);

/* The length of the line at the start of `data`; 0 when there is none. */
size_t opening_parse(const char *data, size_t size, struct opening *out);

/* Take the line from a new connection. P2P_EAGAIN: nothing has come yet.
 * P2P_ENOENT: something else has, and stays there. */
int opening_receive(int fd, struct opening *out);
bool opening_send(int fd, const struct opening *o);

#endif /* P2P_NET_OPENING_H */
