/* SPDX-License-Identifier: MIT */
/* knock: what the two of a meeting learn of each other. Each says what it knows
 * of its own place, under a key that only the two have. The tracker passes that
 * on and adds where the knock came from, which counts only for who does not
 * know its public address.
 */
#ifndef P2P_NET_KNOCK_H
#define P2P_NET_KNOCK_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>

#include "net/address.h"
#include "net/opening.h"

enum {
    KNOCK_GO_MAX = 256, /* bytes of the tracker's line */
    KNOCK_DELAY_MAX_MS = 1000,
    KNOCK_PORT_MIN = 1024, /* below are services */
};

/* Addresses are public ones of the own interfaces, or "-". */
struct knock_place {
    uint16_t port;               /* of the knock */
    uint16_t door;               /* to be called back at, or 0 */
    char host[ADDRESS_TEXT_MAX]; /* of the knock */
    char six[ADDRESS_TEXT_MAX];  /* in IPv6, when the knock is not */
};

enum knock_target { KNOCK_DOOR, KNOCK_HOST, KNOCK_SIX, KNOCK_TARGETS };

struct knock_go {
    struct sockaddr_storage to[KNOCK_TARGETS]; /* AF_UNSPEC: there is none */
    bool is_hearsay; /* the first two are at a host that the tracker names */
    int64_t delay_ms;
};

/* Complete `o`, which has its kind. */
void knock_write(const char key[OPENING_TOKEN], const struct knock_place *own,
                 struct opening *o);

/* What `tracker` has answered to a knock of the kind `own`; `line` is cut up.
 */
bool knock_read_go(const char key[OPENING_TOKEN], enum opening_kind own,
                   const struct sockaddr *tracker, char *line,
                   struct knock_go *out);

/* The tracker's part: tell the knock at `fd` of the other. */
void knock_say_go(int fd, int other_fd, const struct opening *other);

#endif /* P2P_NET_KNOCK_H */
