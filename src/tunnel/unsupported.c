/* SPDX-License-Identifier: MIT */
/* unsupported: for a build without ngtcp2. */
#include "config.h"

#include "tunnel/tunnel.h"

bool tunnel_is_supported(void)
{
    return false;
}
