/* SPDX-License-Identifier: MIT */
/* reach_self: can this computer be called? Each tracker on the internet that
 * hears an announce is asked to call our port and say a ticket. Only the ticket
 * counts: a neighbour behind the same router may have that port.
 */
#ifndef P2P_ENGINE_REACH_SELF_H
#define P2P_ENGINE_REACH_SELF_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "util/callable.h"

struct reach;

enum {
    REACH_TEST_MS = 5000,     /* for the call; a later one still counts */
    REACH_REFUSED_MS = 30000, /* until a busy tracker is asked again */
    REACH_RETEST_MS = 25 * 60000,
};

/* Add "reach" and "relay" to the parameters of an announce, and begin a test
 * when one is due. */
void reach_describe(struct reach *r, const char *pin, json_t *params);

/* Our addresses may be others: the next announce tests anew. */
void reach_doubt(struct reach *r);

enum callable reach_callable(const struct reach *r, const char *pin);
bool reach_changes_ports(const struct reach *r, const char *pin);

void reach_tested(struct reach *r, const char *ticket); /* the call came */
void reach_test_free(void *test);

#endif /* P2P_ENGINE_REACH_SELF_H */
