/* SPDX-License-Identifier: MIT */
/* For a build with ngtcp2. */
#include "config.h"

#include "tunnel/tunnel.h"

bool tunnel_is_supported(void)
{
    return true;
}

const char *tunnel_version_note(void)
{
    return "";
}
