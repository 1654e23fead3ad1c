/* SPDX-License-Identifier: MIT */
/* first_scan: applies the rules to each shared folder that they have never
 * seen or checked for private keys, as after an upgrade, and publishes nothing.
 * `status` then names the private files that are still published, and the
 * folder's patterns are remembered. A watch does the same by its own first
 * scan. */
#ifndef P2P_ENGINE_FIRST_SCAN_H
#define P2P_ENGINE_FIRST_SCAN_H

struct core;

/* Start the scans on workers. Call it after the watches are loaded. */
void first_scan_start(struct core *c);

#endif /* P2P_ENGINE_FIRST_SCAN_H */
