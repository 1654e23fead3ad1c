/* SPDX-License-Identifier: MIT */
/* ipscope: from how far away does an IP address mean the same computer? */
#ifndef P2P_UTIL_IPSCOPE_H
#define P2P_UTIL_IPSCOPE_H

#include <stdint.h>

enum ipscope {
    IPSCOPE_NONE, /* it names no computer: any, multicast, reserved */
    IPSCOPE_SELF, /* loopback */
    IPSCOPE_LINK, /* one cable or Wi-Fi */
    IPSCOPE_HOME, /* private: one home, office or provider (RFC 1918, 6598,
                     4193) */
    IPSCOPE_FAR,  /* everywhere */
};

enum ipscope ipscope_v4(const uint8_t ip[4]);
enum ipscope ipscope_v6(const uint8_t ip[16]); /* IPv4 inside counts as such */
enum ipscope ipscope_text(const char *host);   /* a name has IPSCOPE_NONE */

#endif /* P2P_UTIL_IPSCOPE_H */
