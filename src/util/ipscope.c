/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/ipscope.h"

#include <arpa/inet.h>
#include <stdbool.h>
#include <string.h>

enum ipscope ipscope_v4(const uint8_t ip[4])
{
    if (ip[0] == 0 || ip[0] >= 224) {
        return IPSCOPE_NONE;
    }
    if (ip[0] == 127) {
        return IPSCOPE_SELF;
    }
    if (ip[0] == 169 && ip[1] == 254) {
        return IPSCOPE_LINK;
    }
    if (ip[0] == 192 && ip[1] == 0 && ip[2] == 0 && ip[3] < 8) {
        return IPSCOPE_HOME; /* DS-Lite and 464XLAT (RFC 7335) */
    }
    return ip[0] == 10 || (ip[0] == 172 && (ip[1] & 0xf0) == 16) ||
                   (ip[0] == 192 && ip[1] == 168) ||
                   (ip[0] == 100 && (ip[1] & 0xc0) == 64)
               ? IPSCOPE_HOME
               : IPSCOPE_FAR;
}

enum ipscope ipscope_v6(const uint8_t ip[16])
{
    static const uint8_t loopback[16] = {[15] = 1};
    static const uint8_t mapped[12] = {[10] = 0xff, [11] = 0xff};

    if (memcmp(ip, mapped, sizeof(mapped)) == 0) {
        return ipscope_v4(ip + sizeof(mapped));
    }
    if (memcmp(ip, loopback, sizeof(loopback)) == 0) {
        return IPSCOPE_SELF;
    }
    if (ip[0] == 0xfe && (ip[1] & 0xc0) == 0x80) {
        return IPSCOPE_LINK;
    }
    /* Unique local ones, and the site-local ones before them. */
    if ((ip[0] & 0xfe) == 0xfc || (ip[0] == 0xfe && ip[1] >= 0xc0)) {
        return IPSCOPE_HOME;
    }
    return (ip[0] & 0xe0) == 0x20 ? IPSCOPE_FAR : IPSCOPE_NONE;
}

enum ipscope ipscope_text(const char *host)
{
    uint8_t ip[16];

    if (inet_pton(AF_INET, host, ip) == 1) {
        return ipscope_v4(ip);
    }
    return inet_pton(AF_INET6, host, ip) == 1 ? ipscope_v6(ip) : IPSCOPE_NONE;
}
