/* SPDX-License-Identifier: MIT */
/* main: the entry point of the NAT traversal process (p2p-meet), which
 * tunnel/tunnel.h starts.
 *
 * It reads packets from the whole internet, so it is a process of its own: it
 * opens none of the user's files, and its only secrets are those of the names.
 * What its streams carry is encrypted by its parent.
 */
#ifndef P2P_NAT_MAIN_H
#define P2P_NAT_MAIN_H

/* First thing in main(): does not return when the program was started as that
 * process. */
void nat_take_over(int argc, char **argv);

#endif /* P2P_NAT_MAIN_H */
