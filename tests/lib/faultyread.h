/* SPDX-License-Identifier: MIT */
/* faultyread: makes reads of SQLite fail with EIO. */
#ifndef P2P_TESTS_FAULTYREAD_H
#define P2P_TESTS_FAULTYREAD_H

#include <stdbool.h>

/* After `good` more reads, all fail or just one. */
void faultyread_all_after(int good);
void faultyread_one_after(int good);

/* Has one failed? */
bool faultyread_stop(void);

#endif /* P2P_TESTS_FAULTYREAD_H */
