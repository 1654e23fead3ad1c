/* SPDX-License-Identifier: MIT */
/* beacon: the two datagrams by which members find each other in a LAN.
 *
 * A call is a random number. Everybody answers it, with a tag for each person
 * of his groups that only this person can tell from random bytes. A tag holds
 * for one call, one address and one port, so a copy leads nowhere else.
 */
#ifndef P2P_TRUST_BEACON_H
#define P2P_TRUST_BEACON_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct pair;

enum {
    BEACON_NONCE = 12,    /* bytes */
    BEACON_CALL = 16,     /* bytes of a call */
    BEACON_ANSWER = 1056, /* of an answer, for however few people */
    BEACON_PEOPLE = 128,  /* that one answer has room for */
};

struct beacon {
    uint8_t nonce[BEACON_NONCE]; /* of the call */
    uint16_t port;               /* where the sender listens; 0 in a call */
};

struct beacon_sender {
    const char *key;  /* his member key */
    const char *host; /* the source address of the datagram */
};

void beacon_write_call(const uint8_t nonce[BEACON_NONCE],
                       uint8_t out[BEACON_CALL]);
void beacon_write_answer(const struct beacon *b, struct beacon_sender from,
                         const struct pair *const *pairs, size_t count,
                         uint8_t out[BEACON_ANSWER]);

/* False when it is neither of the two. */
bool beacon_read(const uint8_t *data, size_t size, struct beacon *out);

/* Is the answer by him with whom we have this secret? */
bool beacon_is_from(const uint8_t answer[BEACON_ANSWER],
                    struct beacon_sender from, const struct pair *p);

#endif /* P2P_TRUST_BEACON_H */
