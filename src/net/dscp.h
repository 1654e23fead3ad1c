/* SPDX-License-Identifier: MIT */
/* dscp: the class of service (RFC 2474) of all connections of this process. */
#ifndef P2P_NET_DSCP_H
#define P2P_NET_DSCP_H

void dscp_set(unsigned dscp); /* 0 to 63; for those that are made from now on */
void dscp_mark(int fd);

#endif /* P2P_NET_DSCP_H */
