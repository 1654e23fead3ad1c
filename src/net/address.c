/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/address.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "util/ipscope.h"

/* The host part and the port of `a`; false for families other than IP. */
static bool address_parts(const struct sockaddr *a, char host[INET6_ADDRSTRLEN],
                          uint16_t *port, bool *is_v6)
{
    struct sockaddr_in6 six;
    struct sockaddr_in four;
    const void *bytes;

    *is_v6 = false;
    if (a->sa_family == AF_INET) {
        memcpy(&four, a, sizeof(four));
        *port = ntohs(four.sin_port);
        return inet_ntop(AF_INET, &four.sin_addr, host, INET6_ADDRSTRLEN) !=
               NULL;
    }
    if (a->sa_family != AF_INET6) {
        return false;
    }
    memcpy(&six, a, sizeof(six));
    *port = ntohs(six.sin6_port);
    if (IN6_IS_ADDR_V4MAPPED(&six.sin6_addr)) {
        bytes = &six.sin6_addr.s6_addr[12];
        return inet_ntop(AF_INET, bytes, host, INET6_ADDRSTRLEN) != NULL;
    }
    *is_v6 = true;
    return inet_ntop(AF_INET6, &six.sin6_addr, host, INET6_ADDRSTRLEN) != NULL;
}

void address_host(const struct sockaddr *a, char out[ADDRESS_TEXT_MAX])
{
    char host[INET6_ADDRSTRLEN];
    uint16_t port;
    bool is_v6;

    snprintf(out, ADDRESS_TEXT_MAX, "%s",
             address_parts(a, host, &port, &is_v6) ? host : "?");
}

void address_format(const struct sockaddr *a, char out[ADDRESS_TEXT_MAX])
{
    char host[INET6_ADDRSTRLEN];
    uint16_t port;
    bool is_v6;

    if (!address_parts(a, host, &port, &is_v6)) {
        snprintf(out, ADDRESS_TEXT_MAX, "?");
        return;
    }
    snprintf(out, ADDRESS_TEXT_MAX, is_v6 ? "[%s]:%u" : "%s:%u", host,
             (unsigned)port);
}

bool address_from_host(const char *host, uint16_t port,
                       struct sockaddr_storage *out)
{
    struct sockaddr_in four = {.sin_family = AF_INET, .sin_port = htons(port)};
    struct sockaddr_in6 six = {.sin6_family = AF_INET6,
                               .sin6_port = htons(port)};

    memset(out, 0, sizeof(*out));
    if (inet_pton(AF_INET, host, &four.sin_addr) == 1) {
        memcpy(out, &four, sizeof(four));
    } else if (inet_pton(AF_INET6, host, &six.sin6_addr) == 1) {
        memcpy(out, &six, sizeof(six));
    }
    return out->ss_family != AF_UNSPEC;
}

bool address_from_text(const char *text, struct sockaddr_storage *out)
{
    const char *colon = strrchr(text, ':');
    const char *start = text + (text[0] == '[');
    char host[ADDRESS_TEXT_MAX], again[ADDRESS_TEXT_MAX];

    if (colon == NULL || colon == start || strlen(text) >= sizeof(host)) {
        return false;
    }
    snprintf(host, sizeof(host), "%.*s", (int)(colon - start - (start > text)),
             start);
    if (!address_from_host(host, (uint16_t)strtoul(colon + 1, NULL, 10), out)) {
        return false;
    }
    address_format((const struct sockaddr *)out, again);
    return strcmp(again, text) == 0;
}

uint16_t address_port(const struct sockaddr *a)
{
    char host[INET6_ADDRSTRLEN];
    uint16_t port;
    bool is_v6;

    return address_parts(a, host, &port, &is_v6) ? port : 0;
}

uint16_t address_own_port(int fd)
{
    struct sockaddr_storage own = {0};
    socklen_t size = sizeof(own);

    return getsockname(fd, (struct sockaddr *)&own, &size) == 0
               ? address_port((const struct sockaddr *)&own)
               : 0;
}

static void keep_bits(uint8_t *bytes, size_t size, unsigned bits)
{
    size_t i;

    for (i = 0; i < size; i++) {
        unsigned here = bits >= 8 ? 8 : bits;

        bytes[i] &= (uint8_t)(0xff00 >> here);
        bits -= here;
    }
}

void address_block(const char *host, unsigned v4_bits, unsigned v6_bits,
                   char out[ADDRESS_TEXT_MAX])
{
    char text[INET6_ADDRSTRLEN];
    uint8_t bytes[16];

    if (inet_pton(AF_INET, host, bytes) == 1) {
        keep_bits(bytes, 4, v4_bits);
        inet_ntop(AF_INET, bytes, text, sizeof(text));
        snprintf(out, ADDRESS_TEXT_MAX, "%s/%u", text, v4_bits);
    } else if (inet_pton(AF_INET6, host, bytes) == 1) {
        keep_bits(bytes, 16, v6_bits);
        inet_ntop(AF_INET6, bytes, text, sizeof(text));
        snprintf(out, ADDRESS_TEXT_MAX, "%s/%u", text, v6_bits);
    } else {
        snprintf(out, ADDRESS_TEXT_MAX, "%s", host);
    }
}

bool address_is_equal(const struct sockaddr *a, const struct sockaddr *b)
{
    char first[ADDRESS_TEXT_MAX];
    char second[ADDRESS_TEXT_MAX];

    address_format(a, first);
    address_format(b, second);
    return strcmp(first, "?") != 0 && strcmp(first, second) == 0;
}

enum ipscope address_scope(const struct sockaddr *a)
{
    struct sockaddr_in6 six;
    struct sockaddr_in four;

    if (a->sa_family == AF_INET6) {
        memcpy(&six, a, sizeof(six));
        return ipscope_v6(six.sin6_addr.s6_addr);
    }
    memcpy(&four, a, sizeof(four));
    return ipscope_v4((const uint8_t *)&four.sin_addr);
}

bool address_can_call(const struct sockaddr *from, const struct sockaddr *to)
{
    enum ipscope near = address_scope(from);

    if (from->sa_family != to->sa_family || near == IPSCOPE_LINK) {
        return false; /* link-local ones need an interface besides */
    }
    return near != IPSCOPE_SELF || address_scope(to) == IPSCOPE_SELF;
}
