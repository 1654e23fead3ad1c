/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/gateway.h"

#include <limits.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "net/interfaces.h"
#include "net/netlink.h"
#include "util/fd.h"

/* The columns of /proc/net/route after the name of the interface. */
enum { ROUTE_TO, ROUTE_VIA, ROUTE_METRIC = 5, ROUTE_MASK, ROUTE_COLUMNS };

/* A VPN that has replaced the default route leaves a route to its own server,
 * which names the local router. */
static uint32_t read_local_router(FILE *routes)
{
    unsigned long best = ULONG_MAX, column[ROUTE_COLUMNS];
    uint32_t via = 0, other_via = 0;
    bool has_skipped = false;
    char line[256];

    while (fgets(line, sizeof line, routes) != NULL) {
        char *name_end = line + strcspn(line, "\t"), *at = name_end;

        for (int i = 0; i < ROUTE_COLUMNS; i++) {
            column[i] = strtoul(at, &at, i == ROUTE_METRIC ? 10 : 16);
        }
        *name_end = '\0';
        if (column[ROUTE_TO] != 0 || column[ROUTE_MASK] != 0) {
            if (other_via == 0 && column[ROUTE_VIA] != 0 &&
                !interfaces_is_vpn(line)) {
                other_via = (uint32_t)column[ROUTE_VIA];
            }
        } else if (interfaces_is_vpn(line)) {
            has_skipped = true;
        } else if (column[ROUTE_METRIC] < best) {
            best = column[ROUTE_METRIC];
            via = (uint32_t)column[ROUTE_VIA];
        }
    }
    return via == 0 && has_skipped ? other_via : via;
}

bool gateway_connect(const struct gateway *g, int fd, uint16_t port)
{
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons(port)};

    memcpy(&to.sin_addr, g->address, sizeof g->address);
    return fd >= 0 && connect(fd, (struct sockaddr *)&to, sizeof to) == 0;
}

bool gateway_bind(const struct gateway *g, int fd)
{
    struct sockaddr_in own = {.sin_family = AF_INET};

    memcpy(&own.sin_addr, g->inside, sizeof g->inside);
    return fd >= 0 && bind(fd, (struct sockaddr *)&own, sizeof own) == 0;
}

static bool find_inside(const void *router, struct gateway *out)
{
    int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    struct sockaddr_in own = {.sin_family = AF_INET};
    socklen_t size = sizeof own;
    bool is_found;

    memcpy(out->address, router, sizeof out->address);
    is_found = out->address[0] != 0 && gateway_connect(out, fd, 1) &&
               getsockname(fd, (struct sockaddr *)&own, &size) == 0;
    memcpy(out->inside, &own.sin_addr, sizeof out->inside);
    fd_close(fd);
    return is_found;
}

/* wg-quick and OpenVPN leave the default route alone, and override it with a
 * rule or with longer prefixes. So the kernel is asked, not the main table. */
bool gateway_find(struct gateway *out)
{
    struct netlink_route route;

    (void)netlink_far_route(AF_INET, NULL, &route);
    return find_inside(route.router, out);
}

bool gateway_find_local(struct gateway *out)
{
    struct netlink_route route;
    uint32_t via = 0;
    FILE *routes;

    if (netlink_far_route(AF_INET, NULL, &route) &&
        !interfaces_is_vpn_index(route.interface)) {
        return find_inside(route.router, out);
    }
    routes = fopen("/proc/self/net/route", "re");
    if (routes != NULL) {
        via = read_local_router(routes);
        fclose(routes);
    }
    return find_inside(&via, out);
}
