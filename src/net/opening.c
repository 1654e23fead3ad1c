/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/opening.h"

#include <errno.h>
#include <openssl/crypto.h>
#include <stdio.h>
#include <string.h>
#include <sys/socket.h>

#include "util/err.h"

enum { OPENING_MAX = 80 + OPENING_PLACE, DIGITS = OPENING_TOKEN - 1 };

static const char *const starts[] = {
    [OPENING_ASK] = "p2p ask ",     [OPENING_GIVE] = "p2p give ",
    [OPENING_BACK] = "p2p back ",   [OPENING_TEST] = "p2p test ",
    [OPENING_RELAY] = "p2p relay ", [OPENING_TALK] = "p2p talk ",
};

/* Returns what comes after the token and its `end`, or NULL. */
static const char *read_token(const char *text, char end, char *out)
{
    if (text == NULL || strspn(text, "0123456789abcdef") != DIGITS ||
        text[DIGITS] != end) {
        return NULL;
    }
    memcpy(out, text, DIGITS);
    out[DIGITS] = '\0';
    return text + DIGITS + 1;
}

static const char *read_place(const char *text, char out[OPENING_PLACE])
{
    size_t length = text != NULL ? strspn(text, "0123456789abcdef.:,-") : 0;

    if (length == 0 || length >= OPENING_PLACE || text[length] != '\n') {
        return NULL;
    }
    memcpy(out, text, length);
    return text + length + 1;
}

static bool is_knock(const struct opening *o)
{
    return o->kind == OPENING_ASK || o->kind == OPENING_GIVE;
}

bool opening_token(const char *text, char out[OPENING_TOKEN])
{
    return read_token(text, '\0', out) != NULL;
}

bool opening_is_same(const char a[OPENING_TOKEN], const char b[OPENING_TOKEN])
{
    return CRYPTO_memcmp(a, b, DIGITS) == 0;
}

size_t opening_parse(const char *data, size_t size, struct opening *out)
{
    char line[OPENING_MAX + 1] = "";
    const char *at = NULL;

    memset(out, 0, sizeof *out);
    memcpy(line, data, size < OPENING_MAX ? size : OPENING_MAX);
    for (int i = 0; i <= OPENING_TALK; i++) {
        if (strncmp(line, starts[i], strlen(starts[i])) == 0) {
            out->kind = (enum opening_kind)i;
            at = line + strlen(starts[i]);
        }
    }
    if (is_knock(out)) {
        at = read_token(read_token(at, ' ', out->ticket), ' ', out->proof);
        at = read_place(at, out->place);
    } else if (out->kind >= OPENING_RELAY) {
        at = read_token(read_token(at, ' ', out->ticket), '\n', out->proof);
    } else {
        at = read_token(at, '\n', out->ticket);
    }
    return at == NULL ? 0 : (size_t)(at - line);
}

int opening_receive(int fd, struct opening *out)
{
    char line[OPENING_MAX];
    ssize_t n = recv(fd, line, sizeof line, MSG_PEEK);
    size_t length;

    if (n < 0 && (errno == EAGAIN || errno == EINTR)) {
        return P2P_EAGAIN;
    }
    length = n > 0 ? opening_parse(line, (size_t)n, out) : 0;
    return length > 0 && recv(fd, line, length, 0) == (ssize_t)length
               ? 0
               : P2P_ENOENT;
}

bool opening_send(int fd, const struct opening *o)
{
    bool has_proof = is_knock(o) || o->kind >= OPENING_RELAY;
    char line[OPENING_MAX];
    int length =
        snprintf(line, sizeof line, "%s%s%s%s%s%s\n", starts[o->kind],
                 o->ticket, has_proof ? " " : "", has_proof ? o->proof : "",
                 is_knock(o) ? " " : "", is_knock(o) ? o->place : "");

    return send(fd, line, (size_t)length, MSG_NOSIGNAL) == length;
}
