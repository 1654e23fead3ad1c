/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "router/upnp.h"

#include <arpa/inet.h>
#include <miniupnpc/miniupnpc.h>
#include <miniupnpc/upnpcommands.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>

#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "wire/ssdp.h"

#define UPNP_GROUP "239.255.255.250"

enum {
    UPNP_SEARCH_MS = 1100, /* a router may delay its answer by "MX" seconds */
    UPNP_SEARCH_PORT = 1900,
    UPNP_ANSWERS = 256, /* that are read, however many devices send one */
    UPNP_PORTS = 8,     /* outside ones that are tried when others have ours */
    UPNP_TEXT = 64,
    UPNP_ERROR_FAILED = 501, /* some routers' answer to a conflict */
    UPNP_ERROR_TAKEN = 718,
    UPNP_ERROR_ONLY_PERMANENT = 725,
    UPNP_ERROR_TAKEN_OTHERWISE = 729, /* by a manual rule, NAT-PMP or PCP */
};

/* Of the router that was found last. */
static struct UPNPUrls urls;
static struct IGDdatas device;
static uint8_t last_outside[4]; /* or zeros */

static int search = -1; /* the socket at which answers arrive */
static int64_t search_end_ms;

/* Nobody in the network can make us talk to another machine than the router. */
static bool is_at_router(const struct lease *l, const char *url)
{
    const uint8_t *ip = l->gateway.address;
    char start[UPNP_TEXT];
    int length = snprintf(start, sizeof start, "http://%d.%d.%d.%d", ip[0],
                          ip[1], ip[2], ip[3]);

    if (url == NULL || strncmp(url, start, (size_t)length) != 0) {
        return false;
    }
    url += length;
    if (*url == ':') {
        url += 1 + strspn(url + 1, "0123456789");
    }
    return *url == '/';
}

/* Behind carrier-grade NAT, miniupnpd answers with an empty address. */
static int read_outside(struct lease *l)
{
    char text[UPNP_TEXT] = "";

    memset(last_outside, 0, sizeof last_outside);
    if (!is_at_router(l, urls.controlURL) ||
        UPNP_GetExternalIPAddress(urls.controlURL, device.first.servicetype,
                                  text) != 0 ||
        (text[0] != '\0' && inet_pton(AF_INET, text, last_outside) != 1)) {
        return P2P_EPROTO;
    }
    memcpy(l->got.outside, last_outside, sizeof last_outside);
    return last_outside[0] != 0 ? 0 : P2P_ECONNECT;
}

bool upnp_has_new_address(const struct lease *l)
{
    struct lease copy = *l;
    uint8_t before[sizeof last_outside];

    memcpy(before, last_outside, sizeof before);
    (void)read_outside(&copy);
    return memcmp(before, last_outside, sizeof before) != 0;
}

/* Not UPNP_GetValidIGD(), which calls whatever the description names. */
static int read_device(struct lease *l, const char *url)
{
    char own[UPNP_TEXT];
    int first, second;

    FreeUPNPUrls(&urls);
    if (UPNP_GetIGDFromUrl(url, &urls, &device, own, sizeof own) != 1) {
        return P2P_EPROTO;
    }
    first = read_outside(l);
    if (first == 0 || device.second.servicetype[0] == '\0') {
        return first;
    }
    /* It has a service for cable and one for DSL, and uses the other. */
    device.first = device.second;
    FreeUPNPUrls(&urls);
    GetUPNPUrls(&urls, &device, url, 0);
    second = read_outside(l);
    return second != P2P_EPROTO ? second : first;
}

/* Not upnpDiscover(), which waits out its time even when it has the answer. */
void upnp_search(const struct lease *l)
{
    struct sockaddr_in own = {.sin_family = AF_INET};
    const struct sockaddr_in to = {.sin_family = AF_INET,
                                   .sin_port = htons(UPNP_SEARCH_PORT),
                                   .sin_addr.s_addr = inet_addr(UPNP_GROUP)};
    char text[SSDP_DATAGRAM];

    fd_close(search);
    search = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    search_end_ms = clock_now_ms() + UPNP_SEARCH_MS;
    memcpy(&own.sin_addr, l->gateway.inside, sizeof own.sin_addr);
    /* The source address also chooses the interface. */
    if (bind(search, (struct sockaddr *)&own, sizeof own) != 0) {
        return;
    }
    for (int version = 1; version <= 2; version++) {
        int length = snprintf(
            text, sizeof text,
            "M-SEARCH * HTTP/1.1\r\nHOST: " UPNP_GROUP ":%d\r\n"
            "ST: urn:schemas-upnp-org:device:InternetGatewayDevice:%d\r\n"
            "MAN: \"ssdp:discover\"\r\nMX: 1\r\n\r\n",
            UPNP_SEARCH_PORT, version);

        sendto(search, text, (size_t)length, 0, (const struct sockaddr *)&to,
               sizeof to);
    }
}

static int find(struct lease *l)
{
    struct pollfd p = {.events = POLLIN};
    char text[SSDP_DATAGRAM];
    int rv = P2P_ETIMEDOUT;

    if (read_outside(l) == 0) {
        return 0;
    }
    if (clock_now_ms() >= search_end_ms) {
        upnp_search(l);
    }
    p.fd = search;
    for (int i = 0;
         i < UPNP_ANSWERS && rv < 0 &&
         poll(&p, 1, (int)MAX(search_end_ms - clock_now_ms(), 0)) > 0;
         i++) {
        const ssize_t size = recv(search, text, sizeof text, MSG_DONTWAIT);
        char *url = ssdp_location(text, (size_t)MAX(size, 0));

        if (is_at_router(l, url)) {
            rv = read_device(l, url);
        }
        free(url);
    }
    return rv;
}

/* The library's own failures are negative, those of the router positive. */
static int code_of(int status)
{
    if (status == 0) {
        return 0;
    }
    return status > 0 ? P2P_EACCES : P2P_EPROTO;
}

static int add(const struct lease *l, int seconds)
{
    char own[INET_ADDRSTRLEN], port[UPNP_TEXT], outside[UPNP_TEXT],
        lasts[UPNP_TEXT];

    inet_ntop(AF_INET, l->gateway.inside, own, sizeof own);
    snprintf(port, sizeof port, "%d", l->port);
    snprintf(outside, sizeof outside, "%d", l->got.port);
    snprintf(lasts, sizeof lasts, "%d", seconds);
    return UPNP_AddPortMapping(urls.controlURL, device.first.servicetype,
                               outside, port, own, PACKAGE, "TCP", NULL, lasts);
}

static bool is_conflict(int status)
{
    return status == UPNP_ERROR_TAKEN || status == UPNP_ERROR_TAKEN_OTHERWISE ||
           status == UPNP_ERROR_FAILED;
}

static int take(struct lease *l)
{
    int step = l->wish > UINT16_MAX - UPNP_PORTS ? -1 : 1;
    int status = UPNP_ERROR_TAKEN;

    l->got.seconds = LEASE_SECONDS;
    for (int i = 0; i < UPNP_PORTS && is_conflict(status); i++) {
        l->got.port = (uint16_t)(l->wish + i * step);
        status = add(l, LEASE_SECONDS);
        if (status == UPNP_ERROR_ONLY_PERMANENT) {
            status = add(l, 0);
        }
    }
    return code_of(status);
}

static int give_back(struct lease *l)
{
    char outside[UPNP_TEXT];

    if (!is_at_router(l, urls.controlURL)) {
        return P2P_EPROTO;
    }
    snprintf(outside, sizeof outside, "%d", l->wish);
    return code_of(UPNP_DeletePortMapping(
        urls.controlURL, device.first.servicetype, outside, "TCP", NULL));
}

const struct lease_way upnp_way = {find, take, give_back};
