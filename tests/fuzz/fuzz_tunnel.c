/* SPDX-License-Identifier: MIT */
/* The input is a helper's message. A sound one has no value out of range, and
 * no address that is not public. */
#include "config.h"

#include <string.h>
#include <sys/socket.h>

#include "tests/fuzz/fuzz.h"
#include "tunnel/message.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    struct tunnel_message m = {0};
    struct sockaddr_storage address;

    if (size > 0) {
        memcpy(&m, data, size < sizeof m ? size : sizeof m);
    }
    if (!tunnel_message_is_sound(&m)) {
        return 0;
    }
    REQUIRE(m.type >= TUNNEL_MSG_NODES && m.type <= TUNNEL_MSG_PLACE);
    if (m.type == TUNNEL_MSG_STATE || m.type == TUNNEL_MSG_FAILED) {
        REQUIRE(*tunnel_failure_word((enum tunnel_failure)m.failure) != '\0');
    }
    if (m.type == TUNNEL_MSG_ACCEPTED || m.type == TUNNEL_MSG_OPENED) {
        REQUIRE(address_from_text(m.address, &address));
        REQUIRE(address_scope((struct sockaddr *)&address) == IPSCOPE_FAR);
    }
    for (size_t i = 0; m.type == TUNNEL_MSG_NODES && i < m.nodes.count; i++) {
        REQUIRE(ipscope_v4(m.nodes.list[i].ip) == IPSCOPE_FAR);
    }
    return 0;
}
