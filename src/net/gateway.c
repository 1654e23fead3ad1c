/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/gateway.h"

#include <limits.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>

#include "util/fd.h"

/* The columns of /proc/net/route after the name of the interface. */
enum { ROUTE_TO, ROUTE_VIA, ROUTE_METRIC = 5, ROUTE_MASK, ROUTE_COLUMNS };

static uint32_t read_default_route(FILE *routes)
{
    unsigned long best = ULONG_MAX, column[ROUTE_COLUMNS];
    uint32_t via = 0;
    char line[256];

    while (fgets(line, sizeof line, routes) != NULL) {
        char *at = line + strcspn(line, "\t");

        for (int i = 0; i < ROUTE_COLUMNS; i++) {
            column[i] = strtoul(at, &at, i == ROUTE_METRIC ? 10 : 16);
        }
        if (column[ROUTE_TO] == 0 && column[ROUTE_MASK] == 0 &&
            column[ROUTE_METRIC] < best) {
            best = column[ROUTE_METRIC];
            via = (uint32_t)column[ROUTE_VIA];
        }
    }
    return via;
}

bool gateway_connect(const struct gateway *g, int fd, uint16_t port)
{
    struct sockaddr_in to = {.sin_family = AF_INET, .sin_port = htons(port)};

    memcpy(&to.sin_addr, g->address, sizeof g->address);
    return fd >= 0 && connect(fd, (struct sockaddr *)&to, sizeof to) == 0;
}

bool gateway_find(struct gateway *out)
{
    FILE *routes = fopen("/proc/self/net/route", "re");
    int fd = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    struct sockaddr_in own = {.sin_family = AF_INET};
    socklen_t size = sizeof own;
    uint32_t via = 0;
    bool is_found;

    if (routes != NULL) {
        via = read_default_route(routes);
        fclose(routes);
    }
    memcpy(out->address, &via, sizeof via);
    is_found = via != 0 && gateway_connect(out, fd, 1) &&
               getsockname(fd, (struct sockaddr *)&own, &size) == 0;
    memcpy(out->inside, &own.sin_addr, sizeof out->inside);
    fd_close(fd);
    return is_found;
}
