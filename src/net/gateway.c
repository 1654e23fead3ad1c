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
#include "util/fd.h"

/* The columns of /proc/net/route after the name of the interface. */
enum { ROUTE_TO, ROUTE_VIA, ROUTE_METRIC = 5, ROUTE_MASK, ROUTE_COLUMNS };

/* A VPN that has replaced the default route leaves a route to its own server,
 * which names the local router. */
static uint32_t read_router(FILE *routes, bool skips_vpns)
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
        } else if (skips_vpns && interfaces_is_vpn(line)) {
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

static bool find(struct gateway *out, bool skips_vpns)
{
    FILE *routes = fopen("/proc/self/net/route", "re");
    int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    struct sockaddr_in own = {.sin_family = AF_INET};
    socklen_t size = sizeof own;
    uint32_t via = 0;
    bool is_found;

    if (routes != NULL) {
        via = read_router(routes, skips_vpns);
        fclose(routes);
    }
    memcpy(out->address, &via, sizeof via);
    is_found = via != 0 && gateway_connect(out, fd, 1) &&
               getsockname(fd, (struct sockaddr *)&own, &size) == 0;
    memcpy(out->inside, &own.sin_addr, sizeof out->inside);
    fd_close(fd);
    return is_found;
}

bool gateway_find(struct gateway *out)
{
    return find(out, false);
}

bool gateway_find_local(struct gateway *out)
{
    return find(out, true);
}
