/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tunnel/status.h"

const char *tunnel_router_word(enum tunnel_router router)
{
    static const char *const words[] = {"unknown", "steady", "strict"};

    return words[router];
}

const char *tunnel_failure_word(enum tunnel_failure failure)
{
    static const char *const words[TUNNEL_FAILURES] = {
        "ok",        "unsupported", "no_helper",   "dht_silent", "not_stored",
        "no_record", "last_seen",   "both_strict", "no_answer"};

    return words[failure];
}
