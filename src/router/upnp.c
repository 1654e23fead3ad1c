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

#include "net/interfaces.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "wire/ssdp.h"

#define UPNP_GROUP "239.255.255.250"

enum {
    UPNP_SEARCH_MS = 1100, /* a router may delay its answer by "MX" seconds */
    UPNP_SEARCH_PORT = 1900,
    UPNP_ANSWERS = 256, /* that are read, however many devices send one */
    UPNP_PORTS = 8,     /* outside ones that are tried when others have ours */
    UPNP_TEXT = 64,
    UPNP_DESCRIPTION = 80,      /* bytes that the library writes */
    UPNP_TAG = 4,               /* bytes of our identity in a description */
    UPNP_ERROR_ARGUMENTS = 402, /* some routers' answer to a timed lease */
    UPNP_ERROR_FAILED = 501,    /* some routers' answer to a conflict */
    UPNP_ERROR_NO_SUCH = 714,
    UPNP_ERROR_TAKEN = 718,
    UPNP_ERROR_ONLY_PERMANENT = 725,
    UPNP_ERROR_TAKEN_OTHERWISE = 729, /* by a manual rule, NAT-PMP or PCP */
};

/* Of the router that was found last. */
static struct UPNPUrls urls;
static struct IGDdatas device;
static uint8_t last_outside[4]; /* or zeros */

/* When the last mapping that was added ends, by clock_boot_ms(). */
static int64_t mapped_until_ms;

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
    const struct sockaddr_in to = {.sin_family = AF_INET,
                                   .sin_port = htons(UPNP_SEARCH_PORT),
                                   .sin_addr.s_addr = inet_addr(UPNP_GROUP)};
    char text[SSDP_DATAGRAM];

    fd_close(search);
    search = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    search_end_ms = clock_now_ms() + UPNP_SEARCH_MS;
    if (!gateway_bind(&l->gateway, search)) {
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

/* The tag tells our mappings from those of another p2ptui in the same home. */
static void describe(const struct lease *l, char out[UPNP_DESCRIPTION])
{
    uint8_t identity[SHA256_SIZE];
    char tag[2 * UPNP_TAG + 1];

    lease_identity(l, identity);
    hex_encode(identity + PMP_NONCE, UPNP_TAG, tag);
    snprintf(out, UPNP_DESCRIPTION, PACKAGE " %s", tag);
}

static int add_for(const struct lease *l, int seconds)
{
    char own[INET_ADDRSTRLEN], port[UPNP_TEXT], outside[UPNP_TEXT],
        lasts[UPNP_TEXT], description[UPNP_DESCRIPTION];

    inet_ntop(AF_INET, l->gateway.inside, own, sizeof own);
    snprintf(port, sizeof port, "%d", l->port);
    snprintf(outside, sizeof outside, "%d", l->got.port);
    snprintf(lasts, sizeof lasts, "%d", seconds);
    describe(l, description);
    return UPNP_AddPortMapping(urls.controlURL, device.first.servicetype,
                               outside, port, own, description, "TCP", NULL,
                               lasts);
}

static int add(const struct lease *l)
{
    int64_t until_ms = clock_boot_ms() + (int64_t)LEASE_SECONDS * 1000;
    int status = add_for(l, LEASE_SECONDS);

    if (status == UPNP_ERROR_ONLY_PERMANENT || status == UPNP_ERROR_ARGUMENTS) {
        until_ms = INT64_MAX;
        status = add_for(l, 0);
    }
    if (status == 0) {
        mapped_until_ms = until_ms;
    }
    return status;
}

static int delete_port(uint16_t port)
{
    char outside[UPNP_TEXT];

    snprintf(outside, sizeof outside, "%d", port);
    return UPNP_DeletePortMapping(urls.controlURL, device.first.servicetype,
                                  outside, "TCP", NULL);
}

enum mapping_owner {
    OWNER_UNKNOWN, /* the router does not say */
    OWNER_OTHER,   /* somebody else, or nobody */
    OWNER_EARLIER, /* we, at an address that this computer no longer has */
    OWNER_SELF,
};

static enum mapping_owner ask_owner(const struct lease *l, uint16_t port)
{
    char outside[UPNP_TEXT], host[UPNP_TEXT] = "", inside[UPNP_TEXT] = "",
                             unused[UPNP_TEXT], last[INET_ADDRSTRLEN];
    char description[UPNP_DESCRIPTION] = "", own[UPNP_DESCRIPTION];
    int status;

    snprintf(outside, sizeof outside, "%d", port);
    status = UPNP_GetSpecificPortMappingEntry(
        urls.controlURL, device.first.servicetype, outside, "TCP", NULL, host,
        inside, description, unused, unused);
    if (status != 0) {
        return status == UPNP_ERROR_NO_SUCH ? OWNER_OTHER : OWNER_UNKNOWN;
    }
    if (strtoul(inside, NULL, 10) != l->port) {
        return OWNER_OTHER;
    }
    if (interfaces_owns(0, host)) {
        return OWNER_SELF;
    }
    describe(l, own);
    if (description[0] != '\0') {
        return strcmp(description, own) == 0 ? OWNER_EARLIER : OWNER_OTHER;
    }
    inet_ntop(AF_INET, l->last_inside, last, sizeof last);
    return strcmp(host, last) == 0 ? OWNER_EARLIER : OWNER_OTHER;
}

static bool is_conflict(int status)
{
    return status == UPNP_ERROR_TAKEN || status == UPNP_ERROR_TAKEN_OTHERWISE ||
           status == UPNP_ERROR_FAILED;
}

/* Some routers report a conflict even to the owner of a mapping, so ours is
 * deleted and added again. If that is refused too, it serves until it ends. */
static int take_port(struct lease *l, uint16_t port)
{
    enum mapping_owner owner;
    bool may_last;
    int status;

    l->got.port = port;
    l->got.seconds = LEASE_SECONDS;
    status = add(l);
    if (!is_conflict(status)) {
        return status;
    }
    owner = ask_owner(l, port);
    if (owner >= OWNER_EARLIER && delete_port(port) == 0) {
        return add(l);
    }
    may_last = port == l->held_port && clock_boot_ms() < mapped_until_ms;
    if (owner == OWNER_SELF || (owner == OWNER_UNKNOWN && may_last)) {
        l->got.seconds = 2 * LEASE_CONTESTED_S;
        return 0;
    }
    return status;
}

static uint16_t substitute(const struct lease *l, int n)
{
    return (uint16_t)(l->wish > UINT16_MAX - UPNP_PORTS ? l->wish - n
                                                        : l->wish + n);
}

/* A permanent substitute outlasts a power cut or a change of address. */
static void delete_leftovers(const struct lease *l)
{
    for (int n = 1; n < UPNP_PORTS; n++) {
        const uint16_t port = substitute(l, n);

        if (port != l->got.port && ask_owner(l, port) >= OWNER_EARLIER) {
            (void)delete_port(port);
        }
    }
}

static int give_back(struct lease *l)
{
    if (!is_at_router(l, urls.controlURL)) {
        return P2P_EPROTO;
    }
    if (ask_owner(l, l->held_port) == OWNER_OTHER) {
        return 0;
    }
    return code_of(delete_port(l->held_port));
}

static int take(struct lease *l)
{
    int status = take_port(l, l->wish);

    if (is_conflict(status) && l->held_port != 0 && l->held_port != l->wish) {
        status = take_port(l, l->held_port);
    }
    for (int n = 1; n < UPNP_PORTS && is_conflict(status); n++) {
        status = take_port(l, substitute(l, n));
    }
    if (status != 0) {
        return code_of(status);
    }
    if (l->held_port == 0 && mapped_until_ms == INT64_MAX) {
        delete_leftovers(l);
    } else if (l->held_port != 0 && l->held_port != l->got.port) {
        (void)give_back(l);
    }
    return 0;
}

const struct lease_way upnp_way = {find, take, give_back};
