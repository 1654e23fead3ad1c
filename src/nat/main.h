/* SPDX-License-Identifier: MIT */
/* main: the entry point of the NAT traversal process (p2p-meet, the "helper"),
 * which tunnel/tunnel.h starts.
 *
 * It parses packets from the whole internet, so it is a separate, sandboxed
 * process. It opens none of the user's files and knows only the rendezvous
 * secrets. The parent encrypts the data that its streams carry.
 */
#ifndef P2P_NAT_MAIN_H
#define P2P_NAT_MAIN_H

/* Call it first in main(). If the program was started as the helper, this runs
 * the helper and never returns. Otherwise it does nothing. */
void nat_take_over(int argc, char **argv);

#endif /* P2P_NAT_MAIN_H */
