/* SPDX-License-Identifier: MIT */
/* peercard: who a session is, as JSON text that is made once and copied into
 * every answer and notice that names it.
 */
#ifndef P2P_TRACKER_PEERCARD_H
#define P2P_TRACKER_PEERCARD_H

#include <stdbool.h>
#include <stdint.h>

#include "tracker/online/place.h"

struct buf;

enum {
    PEERCARD_USER_ID = 33,    /* digits with their NUL */
    PEERCARD_TEXT_MAX = 2048, /* bytes of a peer in a line: a name of 64 bytes
                                 that are all escaped, and 10 addresses */
};

struct peercard {
    char user_id[PEERCARD_USER_ID];
    uint64_t id; /* of this run of the client: tells its computers apart */
    struct place place;
    char *texts[PLACE_VIEWS]; /* for readers here and there; owned */
};

void peercard_init(struct peercard *c, const char *user, const char *user_id,
                   uint64_t id, const struct place *place);
void peercard_close(struct peercard *c);

/* Does it say the same? */
bool peercard_is(const struct peercard *c, const char *user_id, uint64_t id,
                 const struct place *place);

/* Add {"user","user_id","id","addresses","have","seed"} for a reader who sits
 * there. Nothing is written when it does not fit. */
void peercard_write(const struct peercard *c, const struct place_reader *reader,
                    uint32_t have, bool is_seed, struct buf *out);

/* Add {"user_id","id"}: who is gone. */
void peercard_write_left(const char *user_id, uint64_t id, struct buf *out);

#endif /* P2P_TRACKER_PEERCARD_H */
