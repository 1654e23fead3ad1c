/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/dscp.h"

#include <netinet/in.h>
#include <stdatomic.h>
#include <sys/socket.h>

static atomic_uint chosen;

void dscp_set(unsigned dscp)
{
    atomic_store(&chosen, dscp);
}

/* A socket of IPv6 may carry IPv4, so both are set. */
void dscp_mark(int fd)
{
    int bits = (int)(atomic_load(&chosen) << 2);

    if (bits != 0) {
        (void)setsockopt(fd, IPPROTO_IP, IP_TOS, &bits, sizeof(bits));
        (void)setsockopt(fd, IPPROTO_IPV6, IPV6_TCLASS, &bits, sizeof(bits));
    }
}
