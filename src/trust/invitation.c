/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "trust/invitation.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "crypto/pubkey.h"
#include "crypto/sha256.h"
#include "util/err.h"
#include "util/spelling.h"

static const char digits[] = "abcdefghijklmnopqrstuvwxyz234567";

enum {
    CHECKSUM = 2,
    WHOLE = 3 * INVITATION_HALF + CHECKSUM,  /* bytes of an invitation */
    TRACKER = INVITATION_HALF + CHECKSUM,    /* of a tracker's line */
    WHOLE_LETTERS = (WHOLE * 8 + 4) / 5,     /* 80 */
    TRACKER_LETTERS = (TRACKER * 8 + 4) / 5, /* 29 */
};

static void add_checksum(uint8_t *bytes, size_t size)
{
    uint8_t digest[SHA256_SIZE];

    sha256_digest(bytes, size - CHECKSUM, digest);
    memcpy(bytes + size - CHECKSUM, digest, CHECKSUM);
}

static bool is_complete(const uint8_t *bytes, size_t size)
{
    uint8_t digest[SHA256_SIZE];

    sha256_digest(bytes, size - CHECKSUM, digest);
    return memcmp(bytes + size - CHECKSUM, digest, CHECKSUM) == 0;
}

static void write_code(const uint8_t *bytes, size_t size, char *out)
{
    uint32_t bits = 0;
    unsigned have = 0;
    size_t i;

    for (i = 0; i < size; i++) {
        bits = bits << 8 | bytes[i];
        for (have += 8; have >= 5; have -= 5) {
            *out++ = digits[bits >> (have - 5) & 31];
        }
    }
    if (have > 0) {
        *out++ = digits[bits << (5 - have) & 31];
    }
    *out = '\0';
}

void invitation_write(const struct invitation *i, char out[INVITATION_MAX])
{
    uint8_t bytes[WHOLE];
    size_t size = i->is_tracker ? TRACKER : WHOLE;
    size_t at = (size_t)snprintf(out, INVITATION_MAX, "p2p:");
    int n;

    for (n = 0; n < i->tracker_count; n++) {
        char address[CONTACT_HOST_MAX + 10];

        contact_format(&i->trackers[n], address, sizeof address);
        if (i->trackers[n].port == CONTACT_TRACKER_PORT) {
            *strrchr(address, ':') = '\0';
        }
        at += (size_t)snprintf(out + at, INVITATION_MAX - at, "%s%s",
                               n > 0 ? "," : "", address);
    }
    memcpy(bytes, i->pin, INVITATION_HALF);
    if (!i->is_tracker) {
        memcpy(bytes + INVITATION_HALF, i->entry, INVITATION_HALF);
        memcpy(bytes + 2 * INVITATION_HALF, i->secret, INVITATION_HALF);
    }
    add_checksum(bytes, size);
    out[at++] = '/';
    write_code(bytes, size, out + at);
}

enum ipscope invitation_scope(const char *host)
{
    static const char *const local[] = {".local", ".lan", ".home.arpa",
                                        ".internal", ".fritz.box"};
    size_t length = strlen(host);

    if (ipscope_text(host) != IPSCOPE_NONE) {
        return ipscope_text(host);
    }
    if (strcasecmp(host, "localhost") == 0) {
        return IPSCOPE_SELF;
    }
    for (size_t i = 0; i < sizeof local / sizeof local[0]; i++) {
        if (length > strlen(local[i]) &&
            strcasecmp(host + length - strlen(local[i]), local[i]) == 0) {
            return IPSCOPE_HOME;
        }
    }
    return strchr(host, '.') != NULL ? IPSCOPE_FAR : IPSCOPE_HOME;
}

enum ipscope invitation_reach(const struct invitation *i)
{
    enum ipscope widest = IPSCOPE_NONE;

    for (int n = 0; n < i->tracker_count; n++) {
        const char *host = i->trackers[n].host;
        enum ipscope scope = invitation_scope(host);

        if (n > 0 && scope == IPSCOPE_FAR && strchr(host, ':') != NULL) {
            scope = IPSCOPE_HOME;
        }
        widest = scope > widest ? scope : widest;
    }
    return widest;
}

void invitation_add_name(struct invitation *i, const char *name)
{
    struct contact *last;

    i->tracker_count += i->tracker_count < INVITATION_HOSTS;
    last = &i->trackers[i->tracker_count - 1];
    /* The port means nothing, and a line leaves this one out. */
    *last = (struct contact){.port = CONTACT_TRACKER_PORT};
    snprintf(last->host, sizeof last->host, "%s", name);
}

/* Mail breaks lines, and begins each with the sign of a quotation. */
static bool is_filling(char c)
{
    return isspace((unsigned char)c) || c == '>' || c == '|' ||
           (unsigned char)c >= 0x80; /* a frame that was selected with it */
}

/* Copy what comes before the slash. */
static const char *take_hosts(const char *text, char *out, size_t size)
{
    size_t length = 0;

    for (; *text != '\0' && *text != '/' && length + 1 < size; text++) {
        if (!is_filling(*text)) {
            out[length++] = *text;
        }
    }
    out[length] = '\0';
    return *text == '/' ? text + 1 : NULL;
}

static int take_trackers(char *hosts, struct invitation *out, struct err *e)
{
    char *save = NULL;
    char *host;
    int rv = 0;

    out->tracker_count = 0;
    for (host = strtok_r(hosts, ",", &save); host != NULL && rv == 0;
         host = strtok_r(NULL, ",", &save)) {
        if (out->tracker_count == INVITATION_HOSTS) {
            return err_set(e, P2P_EINVAL, "it names too many trackers");
        }
        rv = contact_parse_tracker(host, &out->trackers[out->tracker_count++],
                                   e);
    }
    return rv == 0 && out->tracker_count == 0
               ? err_set(e, P2P_EINVAL, "it names no tracker")
               : rv;
}

/* Read `letters` of the code into `size` bytes. */
static bool take_code(const char *text, size_t letters, uint8_t *out,
                      size_t size)
{
    uint32_t bits = 0;
    unsigned have = 0;
    size_t done = 0;

    while (letters > 0 && *text != '\0') {
        char c = *text++;
        const char *digit = strchr(digits, spelling_lower(c));

        if (is_filling(c)) {
            continue;
        }
        if (digit == NULL) {
            return false;
        }
        bits = bits << 5 | (uint32_t)(digit - digits);
        have += 5;
        letters--;
        if (have >= 8 && done < size) {
            have -= 8;
            out[done++] = (uint8_t)(bits >> have);
        }
    }
    return letters == 0 && done == size && is_complete(out, size);
}

/* A mail program may have made a link of it. */
static int read_line(const char *at, struct invitation *out, struct err *e)
{
    char hosts[INVITATION_HOSTS * (CONTACT_HOST_MAX + 10)];
    uint8_t bytes[WHOLE];
    bool is_in_capitals = at[2] == 'P';
    const char *code;

    memset(out, 0, sizeof *out);
    at += strlen("p2p:");
    while (is_filling(*at) || *at == '<' || contact_scheme_length(at) > 0) {
        at += is_filling(*at) || *at == '<' ? 1 : contact_scheme_length(at);
    }
    code = take_hosts(at, hosts, sizeof hosts);
    for (size_t i = 0; is_in_capitals && hosts[i] != '\0'; i++) {
        hosts[i] = spelling_lower(hosts[i]);
    }
    if (code != NULL && take_code(code, WHOLE_LETTERS, bytes, WHOLE)) {
        memcpy(out->entry, bytes + INVITATION_HALF, INVITATION_HALF);
        memcpy(out->secret, bytes + 2 * INVITATION_HALF, INVITATION_HALF);
    } else if (code != NULL &&
               take_code(code, TRACKER_LETTERS, bytes, TRACKER)) {
        out->is_tracker = true;
    } else {
        return err_set(
            e, P2P_EVERIFY,
            "this invitation is incomplete or mistyped; copy the whole "
            "message again");
    }
    memcpy(out->pin, bytes, INVITATION_HALF);
    return take_trackers(hosts, out, e);
}

/* The words around a line may say "p2p:", too. */
int invitation_find(const char *text, struct invitation *out, struct err *e)
{
    const char *first = contact_find_line(text);

    /* Also one that looks like a port: the wrap may follow "p2p:192". */
    for (const char *at = strcasestr(text, "p2p:"); at != NULL;
         at = strcasestr(at + 1, "p2p:")) {
        if (read_line(at, out, NULL) == 0) {
            return 0;
        }
    }
    memset(out, 0, sizeof *out);
    return first != NULL
               ? read_line(first, out, e)
               : err_set(e, P2P_ENOENT, "there is no invitation in this text");
}

struct key *invitation_key(const uint8_t secret[INVITATION_HALF])
{
    return pubkey_derive(secret, INVITATION_HALF, "p2p invite 1");
}
