/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/contact.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "util/err.h"
#include "util/hex.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/textfile.h"

enum {
    CONTACT_FILE_MAX = 1 << 16, /* bytes; 64 lines need a fraction of it */
    CONTACT_SHOWN_MAX = 120,    /* bytes of bad input that errors repeat */
};

static const char pin_scheme[] = "sha256:";

static bool is_blank(char c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

/* A copy of [from, to) without blanks at its ends; free() it. */
static char *copy_trimmed(const char *from, const char *to)
{
    while (from < to && is_blank(*from)) {
        from++;
    }
    while (to > from && is_blank(to[-1])) {
        to--;
    }
    return mem_strndup(from, (size_t)(to - from));
}

static int refuse(struct err *e, const char *reason)
{
    return err_set(e, P2P_EINVAL, "%s", reason);
}

/* Add to the reason in `e` the input as it was typed, made safe to show. */
static void quote(struct err *e, const char *input)
{
    char *typed = copy_trimmed(input, input + strlen(input));
    char *safe = text_safe(typed, strnlen(typed, CONTACT_SHOWN_MAX));

    if (e != NULL) {
        err_set(e, e->code, "%s: \"%s\"", e->text, safe);
    }
    free(safe);
    free(typed);
}

static int parse_port(const char *text, uint16_t *port)
{
    size_t digits = strspn(text, "0123456789");
    unsigned long value;

    if (digits < 1 || digits > 5 || text[digits] != '\0') {
        return P2P_EINVAL;
    }
    value = strtoul(text, NULL, 10);
    if (value > UINT16_MAX) {
        return P2P_EINVAL;
    }
    *port = (uint16_t)value;
    return 0;
}

/* An IPv6 address, with "%ZONE" behind a link-local one if need be. */
static bool is_ipv6(const char *host)
{
    static const char zone_characters[] = "abcdefghijklmnopqrstuvwxyz"
                                          "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                          "0123456789._-";
    size_t length = strcspn(host, "%");
    char address[INET6_ADDRSTRLEN];
    struct in6_addr binary;

    if (length >= sizeof(address)) {
        return false;
    }
    memcpy(address, host, length);
    address[length] = '\0';
    if (inet_pton(AF_INET6, address, &binary) != 1) {
        return false;
    }
    if (host[length] == '\0') {
        return true;
    }
    host += length + 1;
    return host[0] != '\0' && host[strspn(host, zone_characters)] == '\0';
}

/* An IPv4 address or a name: letters, digits, "-", "_" and ".". What consists
 * of digits and dots alone must be an address. */
static bool is_host_name(const char *host)
{
    struct in_addr binary;
    bool numeric = true;

    if (host[0] == '\0' || host[0] == '-' || host[0] == '.') {
        return false;
    }
    for (const char *at = host; *at != '\0'; at++) {
        bool digit = *at >= '0' && *at <= '9';
        bool letter = (*at >= 'a' && *at <= 'z') || (*at >= 'A' && *at <= 'Z');

        if (!digit && !letter && strchr("-_.", *at) == NULL) {
            return false;
        }
        if (*at == '.' && at[1] == '.') {
            return false;
        }
        numeric = numeric && (digit || *at == '.');
    }
    return !numeric || inet_pton(AF_INET, host, &binary) == 1;
}

/* Split "HOST:PORT" at its end; writes only to out->host and out->port. */
static int parse_address(char *text, struct contact *out, struct err *e)
{
    char *colon = strrchr(text, ':');
    char *host = text;
    bool bracketed = text[0] == '[';
    size_t length;

    if (colon == NULL || (bracketed && (colon == text || colon[-1] != ']'))) {
        return refuse(e, _("expected HOST:PORT"));
    }
    length = (size_t)(colon - text);
    if (bracketed) {
        host++;
        length -= 2;
    } else if (memchr(text, ':', length) != NULL) {
        return refuse(e, _("an IPv6 address needs brackets, as in [::1]:PORT"));
    }
    if (length >= sizeof(out->host)) {
        char reason[ERR_TEXT_MAX];

        snprintf(reason, sizeof(reason),
                 _("the host name is too long; it has at most %d bytes"),
                 CONTACT_HOST_MAX - 1);
        return refuse(e, reason);
    }
    if (parse_port(colon + 1, &out->port) < 0) {
        return refuse(e, _("the port is not a number from 1 to 65535"));
    }
    memcpy(out->host, host, length);
    out->host[length] = '\0';
    if (bracketed ? !is_ipv6(out->host) : !is_host_name(out->host)) {
        return refuse(e, _("not a host name or an address"));
    }
    return 0;
}

static int parse_pin(const char *text, struct contact *out, struct err *e)
{
    size_t scheme = sizeof(pin_scheme) - 1;

    if (strncmp(text, pin_scheme, scheme) != 0 ||
        hex_decode(text + scheme, out->pin, sizeof(out->pin)) < 0) {
        return refuse(e, _("a pin is sha256: and 64 hexadecimal digits"));
    }
    out->has_pin = true;
    return 0;
}

/* Parse [from, to), which has no comment in it. */
static int parse_range(const char *from, const char *to, struct contact *out,
                       struct err *e)
{
    char *text = copy_trimmed(from, to);
    struct contact found = {.has_pin = false};
    size_t length = strcspn(text, ", \t\r\n");
    char *pin = NULL;
    int rv;

    if (text[length] != '\0') {
        pin = copy_trimmed(text + length + 1, text + strlen(text));
        /* "HOST:PORT , sha256:..." has blanks and a comma. */
        if (text[length] != ',' && pin[0] == ',') {
            char *rest = copy_trimmed(pin + 1, pin + strlen(pin));

            free(pin);
            pin = rest;
        }
        text[length] = '\0';
    }
    rv = parse_address(text, &found, e);
    if (rv == 0 && found.port == 0) {
        rv = refuse(e, _("the port is not a number from 1 to 65535"));
    }
    if (rv == 0 && pin != NULL) {
        rv = parse_pin(pin, &found, e);
    }
    if (rv == 0) {
        *out = found;
    }
    free(pin);
    free(text);
    return rv;
}

int contact_parse(const char *text, struct contact *out, struct err *e)
{
    const int rv = parse_range(text, text + strlen(text), out, e);

    if (rv < 0) {
        quote(e, text);
    }
    return rv;
}

/* Bytes of `prefix`, if `text` begins with it in either case; else 0. */
static size_t prefix_length(const char *text, const char *prefix)
{
    size_t length = 0;

    while (prefix[length] != '\0' &&
           spelling_lower(text[length]) == prefix[length]) {
        length++;
    }
    return prefix[length] == '\0' ? length : 0;
}

size_t contact_scheme_length(const char *text)
{
    return prefix_length(text, "http://") + prefix_length(text, "https://") +
           prefix_length(text, "//");
}

static bool is_port(const char *text)
{
    const char *end = text + strspn(text, "0123456789");

    return end > text && strchr(", ", end[*end == '/']) != NULL;
}

/* What was typed or pasted, in the form of contact_parse(); free(). Without a
 * port it gets `port`. */
static char *complete(const char *typed, unsigned port)
{
    char *text = spelling_value(typed), *whole;
    const char *host = text + strspn(text, " \r\n");
    size_t end, length;
    char suffix[8] = "";

    host += contact_scheme_length(host);
    end = length = strcspn(host, ", \r\n");
    while (length > 0 && host[length - 1] == '/') {
        length--;
    }
    if (length > 0 &&
        (memchr(host, ':', length) == NULL || host[length - 1] == ']')) {
        const size_t gap = strspn(host + end, ", ");

        if (is_port(host + end + gap)) { /* HOST PORT */
            suffix[0] = ':';
            end += gap;
        } else {
            snprintf(suffix, sizeof suffix, ":%u", port);
        }
    }
    whole = mem_printf("%.*s%s%s", (int)length, host, suffix, host + end);
    for (char *pin = whole + length; *pin != '\0'; pin++) {
        *pin = spelling_lower(*pin);
    }
    free(text);
    return whole;
}

int contact_parse_tracker(const char *text, struct contact *out, struct err *e)
{
    char *whole = complete(text, CONTACT_TRACKER_PORT);
    const int rv = parse_range(whole, whole + strlen(whole), out, e);

    if (rv < 0 && e != NULL) {
        quote(e, text);
        err_set(e, rv, _("%s; write HOST:PORT, such as 127.0.0.1:%d"), e->text,
                CONTACT_TRACKER_PORT);
    }
    free(whole);
    return rv;
}

const char *contact_find_line(const char *text)
{
    const char *at = strcasestr(text, "p2p:");

    /* The name of a host may end in "p2p". */
    while (at != NULL && is_port(at + strlen("p2p:"))) {
        at = strcasestr(at + 1, "p2p:");
    }
    return at;
}

bool contact_is_line(const char *text)
{
    return prefix_length(text, "p2p:") > 0 && strchr(text, '/') != NULL;
}

int contact_parse_listen_or(const char *text, uint16_t port,
                            struct contact *out, struct err *e)
{
    struct contact found = {.has_pin = false};
    char *copy = spelling_value(text);
    int rv = 0;

    if (parse_port(copy, &found.port) < 0) {
        /* A single word is more likely a mistake than a host. */
        if (strpbrk(copy, ".:") != NULL || spelling_is(copy, "localhost")) {
            free(copy);
            copy = complete(text, port);
        }
        rv = parse_address(copy, &found, e);
    }
    if (rv == 0) {
        *out = found;
    } else {
        quote(e, text);
    }
    free(copy);
    return rv;
}

int contact_parse_listen(const char *text, struct contact *out, struct err *e)
{
    return contact_parse_listen_or(text, 0, out, e);
}

bool contact_same_place(const struct contact *a, const struct contact *b)
{
    return a->port == b->port && spelling_is(a->host, b->host);
}

void contact_format(const struct contact *c, char *out, size_t size)
{
    if (strchr(c->host, ':') != NULL) {
        snprintf(out, size, "[%s]:%u", c->host, (unsigned)c->port);
    } else {
        snprintf(out, size, "%s:%u", c->host, (unsigned)c->port);
    }
}

char *contact_secret(const char *line)
{
    char *text = mem_strndup(line, strcspn(line, "#\r\n"));
    char *value = spelling_value(text), *secret = NULL;
    const char *at = value + prefix_length(value, CONTACT_SECRET);

    if (at != value) {
        at += strspn(at, " ");
        secret = mem_strndup(at, strcspn(at, " "));
    }
    mem_free_secret(value);
    mem_free_secret(text);
    return secret;
}

/* The tracker of a line; NULL when it names none. */
static char *tracker_in(const char *line)
{
    char *text = mem_strndup(line, strcspn(line, "#\n"));
    char *value = spelling_value(text);

    mem_free_secret(text);
    if (value[strspn(value, " \r")] == '\0' ||
        prefix_length(value, CONTACT_SECRET) > 0) {
        mem_free_secret(value);
        return NULL;
    }
    return value;
}

int contact_parse_list(const char *text, const char *name, struct contact *out,
                       struct err *e)
{
    int count = 0;
    int line = 0;

    while (*text != '\0') {
        const char *next = text + strcspn(text, "\n");
        char *tracker = tracker_in(text);
        int rv = 0;

        line++;
        if (tracker != NULL && count == CONTACT_LIST_MAX) {
            rv = err_set(e, P2P_ETOOBIG,
                         _("%s:%d: more than %d trackers; list fewer"), name,
                         line, CONTACT_LIST_MAX);
        } else if (tracker != NULL &&
                   contact_parse_tracker(tracker, &out[count++], e) < 0) {
            rv = err_set(e, P2P_EINVAL, "%s:%d: %s", name, line,
                         e == NULL ? "" : e->text);
        }
        free(tracker);
        if (rv < 0) {
            return rv;
        }
        text = *next == '\n' ? next + 1 : next;
    }
    if (count == 0) {
        return err_set(e, P2P_EINVAL,
                       _("%s names no tracker; write HOST:PORT, one per line"),
                       name);
    }
    return count;
}

int contact_load_list(const char *path, struct contact *out, struct err *e)
{
    char *text = NULL;
    int rv = textfile_read(path, CONTACT_FILE_MAX, &text, NULL, e);

    if (rv == 0) {
        rv = contact_parse_list(text, path, out, e);
    }
    mem_free_secret(text);
    return rv;
}
