/* SPDX-License-Identifier: MIT */
/* For a build without ngtcp2. */
#include "config.h"

#include "tunnel/tunnel.h"

#include "util/intl.h"

bool tunnel_is_supported(void)
{
    return false;
}

const char *tunnel_version_note(void)
{
    return _(
        "Note: built without ngtcp2, so there is no NAT traversal. You cannot "
        "join\na group that is hosted behind NAT, and your tracker needs port "
        "forwarding.\n"
        "To add it, run './quickstart build --with-ngtcp2' in the source.\n");
}
