/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tunnel/status.h"

#include "util/intl.h"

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

const char *tunnel_cause_text(enum tunnel_cause cause)
{
    static const char *const texts[TUNNEL_CAUSES] = {
        [TUNNEL_CAUSE_NONE] = "",
        [TUNNEL_CAUSE_NO_REPLY] =
            N_("The DHT does not answer here: this network may block UDP, so "
               "try another one"),
        [TUNNEL_CAUSE_BOOTSTRAP] =
            N_("The DHT does not answer here: the bootstrap nodes in net.dht "
               "are down, or this network blocks UDP"),
        [TUNNEL_CAUSE_DNS] =
            N_("DNS does not resolve the DHT's bootstrap nodes: check your "
               "internet connection, its DNS server, and any names in net.dht"),
        [TUNNEL_CAUSE_NOT_SENT] =
            N_("This computer cannot send to the DHT: it has no IPv4 route to "
               "the internet, or its own firewall forbids it"),
        [TUNNEL_CAUSE_FEW_NODES] =
            N_("The DHT answers, but too few nodes agree on your public "
               "address: try again, or put other bootstrap nodes in net.dht"),
        [TUNNEL_CAUSE_SAME_NAT] =
            N_("If it is on, you are both behind one router that does not loop "
               "connections back (no hairpin NAT). Host outside WSL2, a "
               "virtual machine or a second router, or try another network"),
        [TUNNEL_CAUSE_DUPLICATE] =
            N_("Another computer has recently published your tracker's DHT "
               "name, so members may be split between the two"),
    };

    return texts[cause];
}
