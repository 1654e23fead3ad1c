/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/knock.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "crypto/agree.h"
#include "util/hex.h"

enum { GO_WORD, GO_HOST, GO_PORT, GO_DELAY, GO_PROOF, GO_PLACE, GO_WORDS };
enum { OWN_PORT, OWN_DOOR, OWN_HOST, OWN_SIX, OWN_WORDS };

static void prove(const char key[OPENING_TOKEN], bool asks, const char *place,
                  char out[OPENING_TOKEN])
{
    uint8_t mac[AGREE_SIZE];

    agree_mac((const uint8_t *)key, asks ? "ask" : "give", place, strlen(place),
              mac);
    hex_encode(mac, OPENING_RANDOM, out);
}

void knock_write(const char key[OPENING_TOKEN], const struct knock_place *own,
                 struct opening *o)
{
    (void)snprintf(o->place, sizeof o->place, "%u,%u,%.45s,%.45s",
                   (unsigned)own->port, (unsigned)own->door, own->host,
                   own->six);
    prove(key, o->kind == OPENING_ASK, o->place, o->proof);
}

/* Into exactly `count` words. */
static bool split(char *text, const char *at, char **words, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        words[i] = strsep(&text, at);
    }
    return words[count - 1] != NULL && text == NULL;
}

/* -1 when it is none. */
static long read_number(const char *word, long most)
{
    char *end;
    long number = strtol(word, &end, 10);

    return end > word && *end == '\0' && number >= 0 && number <= most ? number
                                                                       : -1;
}

static bool read_target(const char *host, const char *port,
                        enum ipscope nearest, struct sockaddr_storage *out)
{
    long number = read_number(port, UINT16_MAX);

    if (number < KNOCK_PORT_MIN ||
        !address_from_host(host, (uint16_t)number, out) ||
        address_scope((struct sockaddr *)out) < nearest) {
        out->ss_family = AF_UNSPEC;
    }
    return out->ss_family != AF_UNSPEC;
}

/* A tracker cannot have seen a knock from nearer to us than it is itself, so
 * neither it nor the other sends anybody into our home. */
static bool read_targets(char *const *go, char *const *own,
                         const struct sockaddr *tracker, struct knock_go *out)
{
    const char *host = own[OWN_HOST], *port = own[OWN_PORT];
    enum ipscope nearest = IPSCOPE_FAR;
    char its_host[ADDRESS_TEXT_MAX];
    int count = read_target(own[OWN_SIX], port, nearest, &out->to[KNOCK_SIX]);

    out->is_hearsay = strcmp(host, "-") == 0;
    if (out->is_hearsay) {
        address_host(tracker, its_host);
        host = strcmp(go[GO_HOST], "-") == 0 ? its_host : go[GO_HOST];
        port = go[GO_PORT];
        nearest = address_scope(tracker);
    }
    count += read_target(host, port, nearest, &out->to[KNOCK_HOST]);
    count += read_target(host, own[OWN_DOOR], nearest, &out->to[KNOCK_DOOR]);
    return count > 0;
}

bool knock_read_go(const char key[OPENING_TOKEN], enum opening_kind own,
                   const struct sockaddr *tracker, char *line,
                   struct knock_go *out)
{
    char *lines[2], *go[GO_WORDS], *place[OWN_WORDS];
    char shown[OPENING_TOKEN], right[OPENING_TOKEN];

    if (!split(line, "\n", lines, 2) || !split(lines[0], " ", go, GO_WORDS) ||
        strcmp(go[GO_WORD], "go") != 0 || !opening_token(go[GO_PROOF], shown)) {
        return false;
    }
    prove(key, own != OPENING_ASK, go[GO_PLACE], right);
    out->delay_ms = read_number(go[GO_DELAY], KNOCK_DELAY_MAX_MS);
    return opening_is_same(shown, right) && out->delay_ms >= 0 &&
           split(go[GO_PLACE], ",", place, OWN_WORDS) &&
           read_targets(go, place, tracker, out);
}

/* ---- At the tracker ----------------------------------------------------- */

static long one_way_ms(int fd)
{
    struct tcp_info info = {0};
    socklen_t size = sizeof info;

    (void)getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &size);
    return (long)(info.tcpi_rtt / 2000);
}

static const struct sockaddr *get_peer(int fd, struct sockaddr_storage *room)
{
    struct sockaddr *a = (struct sockaddr *)room;
    socklen_t size = sizeof *room;

    return getpeername(fd, a, &size) == 0 ? a : NULL;
}

/* Who hears it first waits for the other. Who is nearer to the tracker, on its
 * computer or in its home, is found at the tracker's own address: "-". */
void knock_say_go(int fd, int other_fd, const struct opening *other)
{
    long delay = one_way_ms(other_fd) - one_way_ms(fd);
    struct sockaddr_storage room[2];
    const struct sockaddr *reader = get_peer(fd, &room[0]);
    const struct sockaddr *seen = get_peer(other_fd, &room[1]);
    char host[ADDRESS_TEXT_MAX] = "-", line[KNOCK_GO_MAX];
    int length;

    if (reader == NULL || seen == NULL) {
        return;
    }
    if (address_scope(seen) >= address_scope(reader)) {
        address_host(seen, host);
    }
    length = snprintf(line, sizeof line, "go %s %u %ld %s %s\n", host,
                      (unsigned)address_port(seen),
                      delay < 0 || delay > KNOCK_DELAY_MAX_MS ? 0 : delay,
                      other->proof, other->place);
    (void)send(fd, line, (size_t)length, MSG_NOSIGNAL);
}
