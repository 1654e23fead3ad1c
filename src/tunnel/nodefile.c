/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tunnel/nodefile.h"

#include <fcntl.h>
#include <netinet/in.h>
#include <stdlib.h>
#include <string.h>

#include "util/buf.h"
#include "util/fd.h"

enum { NODEFILE_MAX = 8192 };

static bool parse_node(const char *line, struct tunnel_node *out)
{
    struct sockaddr_storage address;
    struct sockaddr_in v4;

    if (!address_from_text(line, &address) || address.ss_family != AF_INET) {
        return false;
    }
    memcpy(&v4, &address, sizeof v4);
    memcpy(out->ip, &v4.sin_addr, sizeof out->ip);
    out->port = ntohs(v4.sin_port);
    return tunnel_node_is_public(out);
}

void nodefile_read(const char *path, const char *setting,
                   struct tunnel_nodes *out)
{
    uint8_t *text;
    char *rest;

    out->count = 0;
    if (fd_read_file(path, NODEFILE_MAX, &text, NULL) < 0) {
        return;
    }
    rest = (char *)text;
    if (strcmp(strsep(&rest, "\n"), setting) == 0) {
        while (rest != NULL && out->count < TUNNEL_NODES_MAX) {
            if (parse_node(strsep(&rest, "\n"), &out->list[out->count])) {
                out->count++;
            }
        }
    }
    free(text);
}

void nodefile_write(const char *path, const char *setting,
                    const struct tunnel_nodes *nodes)
{
    const int fd =
        open(path, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600);
    struct buf text;

    if (fd < 0) {
        return;
    }
    buf_init(&text, NODEFILE_MAX);
    (void)buf_printf(&text, "%s\n", setting);
    for (size_t i = 0; i < nodes->count; i++) {
        const struct tunnel_node *n = &nodes->list[i];

        (void)buf_printf(&text, "%u.%u.%u.%u:%u\n", n->ip[0], n->ip[1],
                         n->ip[2], n->ip[3], n->port);
    }
    (void)fd_write_all(fd, buf_head(&text), buf_length(&text));
    buf_close(&text);
    fd_close(fd);
}
