/* SPDX-License-Identifier: MIT */
/* rpc_old: the accounts from before release 0.1, for fuzz_rpc. user1 to user3
 * and the group lab have returned. OLD_AWAITED has not, nor has den, which is
 * user3's. Passwords are kept as they are: hashing would take all the time. */
#ifndef P2P_TESTS_RPC_OLD_H
#define P2P_TESTS_RPC_OLD_H

#include <stdbool.h>

#define OLD_AWAITED "old" /* its password is "secret" */

struct olddb;

/* The arguments are the new ids. */
struct olddb *old_open(const char *user3, const char *user2, const char *user1,
                       const char *lab);

/* Has a password fitted since the last old_undo()? */
bool old_has_seen_password(void);
void old_undo(void);

#endif /* P2P_TESTS_RPC_OLD_H */
