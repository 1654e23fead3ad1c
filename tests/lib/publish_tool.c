/* SPDX-License-Identifier: MIT */
/* publish_tool NODES NAME HALF_PIN COMMAND...: publishes a name in the DHT, as
 * anybody can who has a tracker's line. It prints "stored" when nodes hold its
 * record, and runs COMMAND with each caller's stream as standard input. */
#include "config.h"

#include <stdio.h>
#include <unistd.h>

#include "nat/main.h"
#include "net/loop.h"
#include "tunnel/tunnel.h"
#include "util/hex.h"

static struct tunnel_publication *publication;

static void on_state(void *arg)
{
    (void)arg;
    if (tunnel_state(publication)->stored > 0) {
        puts("stored");
        fflush(stdout);
    }
}

static void on_stream(void *arg, int fd, const char *address)
{
    char **command = arg;

    (void)address;
    if (fork() == 0) {
        dup2(fd, STDIN_FILENO);
        execvp(command[0], command);
        _exit(127);
    }
    close(fd);
}

int main(int argc, char **argv)
{
    static const struct tunnel_listener listener = {.on_state = on_state,
                                                    .on_stream = on_stream};
    struct contact nodes[TUNNEL_FIRST_NODES_MAX];
    uint8_t half_pin[TUNNEL_HALF_PIN];
    struct loop *l;

    nat_take_over(argc, argv);
    if (argc < 5 || tunnel_setting_nodes(argv[1], nodes) == 0 ||
        !tunnel_is_name(argv[2]) ||
        hex_decode(argv[3], half_pin, sizeof half_pin) < 0) {
        fprintf(stderr, "usage: publish_tool NODES NAME HALF_PIN COMMAND...\n");
        return 2;
    }
    l = loop_new();
    publication = tunnel_publish(tunnel_new(l, argv[1], NULL), argv[2],
                                 half_pin, &listener, argv + 4);
    loop_run(l, "publish_tool");
    return 0;
}
