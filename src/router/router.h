/* SPDX-License-Identifier: MIT */
/* router: the process that keeps a port open at the router, for net/portmap.h.
 *
 * It is no thread, because libminiupnpc reads without limits: a bad device made
 * it take 1.5 GB in 11 s, another held it for ever. Here that ends a process
 * which has little memory, little time, and no secret in it.
 */
#ifndef P2P_ROUTER_ROUTER_H
#define P2P_ROUTER_ROUTER_H

/* First thing in main(): does not return when the program was started as that
 * process. */
void router_take_over(int argc, char **argv);

#endif /* P2P_ROUTER_ROUTER_H */
