/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/admin/status.h"

#include <errno.h>
#include <netdb.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include "net/dial.h"
#include "tracker/admin/metrics.h"
#include "tracker/admin/operate.h"
#include "util/buf.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/package.h"
#include "util/text.h"

enum { STATUS_WAIT = 5 /* seconds for each step */, STATUS_CHUNK = 4096 };

static const struct {
    const char *key;
    const char *name;
} lines[] = {
    {"version", "version"},
    {"users", "accounts"},
    {"groups", "groups"},
    {"items", "items"},
    {"sessions", "sessions"},
    {"users_online", "users online"},
    {"swarms", "swarms"},
    {"peers", "peers"},
    {"applied", "applied index"},
    {"database_bytes", "database bytes"},
    {"writable", "writable"},
    {"problem", "problem"},
    {"role", "role"},
    {"leader", "leader"},
    {"term", "term"},
    {"behind", "lag"},
    {"abilities", "abilities"},
    {"common_abilities", "abilities of all members"},
    {"sign_up", "sign-up"},
};

static int dial(const struct contact *c, struct err *e)
{
    static const struct timeval wait = {STATUS_WAIT, 0};
    struct addrinfo hints = {.ai_socktype = SOCK_STREAM};
    struct addrinfo *list = NULL;
    char address[CONTACT_HOST_MAX + 10];
    char port[8];
    int fd = -1;

    contact_format(c, address, sizeof(address));
    snprintf(port, sizeof(port), "%u", (unsigned)c->port);
    if (dial_is_dht_name(c->host) ||
        getaddrinfo(c->host, port, &hints, &list) != 0 || list == NULL) {
        return err_set(e, P2P_ECONNECT, "%s is not an address", address);
    }
    fd = socket(list->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
    if (fd >= 0) {
        setsockopt(fd, SOL_SOCKET, SO_RCVTIMEO, &wait, sizeof(wait));
        setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &wait, sizeof(wait));
    }
    if (fd < 0 || connect(fd, list->ai_addr, list->ai_addrlen) != 0) {
        err_set(e, P2P_ECONNECT, "no tracker answers on %s: %s", address,
                strerror(errno));
        fd_close(fd);
        fd = P2P_ECONNECT;
    }
    freeaddrinfo(list);
    return fd;
}

/* The whole answer to a GET, with a NUL behind it. */
static int ask(int fd, struct buf *answer, struct err *e)
{
    static const char request[] = "GET /status HTTP/1.1\r\nHost: localhost\r\n"
                                  "Connection: close\r\n\r\n";
    ssize_t n = 0;

    if (fd_write_all(fd, request, sizeof(request) - 1) < 0) {
        return err_set(e, P2P_ECONNECT, "the tracker does not answer");
    }
    do {
        uint8_t *at = buf_reserve(answer, STATUS_CHUNK);

        if (at == NULL) {
            return err_set(e, P2P_EPROTO, "the answer is too long");
        }
        n = read(fd, at, STATUS_CHUNK);
        if (n > 0) {
            buf_commit(answer, (size_t)n);
        }
    } while (n > 0 || (n < 0 && errno == EINTR));
    if (n < 0) {
        return err_set(e, P2P_ECONNECT, "the tracker does not answer");
    }
    return buf_append(answer, "", 1);
}

static void print_words(const json_t *list, FILE *out)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        const char *word = json_string_value(json_array_get(list, i));
        char *safe = text_safe_string(word != NULL ? word : "?");

        fprintf(out, "%s%s", i > 0 ? " " : "", safe);
        free(safe);
    }
    fputs(json_array_size(list) == 0 ? "none" : "", out);
}

static void print_value(const json_t *value, FILE *out)
{
    if (json_is_string(value)) {
        char *text = text_safe_string(json_string_value(value));

        fputs(text, out);
        free(text);
    } else if (json_is_array(value)) {
        print_words(value, out);
    } else {
        fprintf(out, "%" JSON_INTEGER_FORMAT,
                json_is_true(value) ? 1 : json_integer_value(value));
    }
}

static void print_field(const json_t *o, const char *key, const char *before,
                        const char *after, FILE *out)
{
    if (json_object_get(o, key) != NULL) {
        fputs(before, out);
        print_value(json_object_get(o, key), out);
        fputs(after, out);
    }
}

static void print_upgrade(const json_t *status, FILE *out)
{
    int order = package_compare_version(
        json_string_value(json_object_get(status, "version")));

    if (order != 0) {
        fprintf(out, "upgrade: this program has version %s; %s\n",
                PACKAGE_VERSION,
                order < 0 ? "restart the running tracker with it"
                          : "upgrade it to that of the running tracker");
    }
}

static void print_status(const json_t *status, FILE *out)
{
    const json_t *members = json_object_get(status, "members");

    for (size_t i = 0; i < sizeof(lines) / sizeof(lines[0]); i++) {
        char name[32];

        snprintf(name, sizeof(name), "%s: ", lines[i].name);
        print_field(status, lines[i].key, name, "\n", out);
    }
    for (size_t i = 0; i < json_array_size(members); i++) {
        const json_t *m = json_array_get(members, i);

        print_field(m, "address", "member: ", "", out);
        print_field(m, "role", " ", "", out);
        print_field(m, "behind", ", lag ", "", out);
        print_field(m, "sessions", ", sessions ", "", out);
        print_field(m, "delay_ms", ", delay ", " ms", out);
        print_field(m, "version", ", version ", "", out);
        print_field(m, "abilities", ", abilities ", "", out);
        if (json_is_true(json_object_get(m, "needs_upgrade"))) {
            fputs(", must be upgraded", out);
        }
        fputc('\n', out);
    }
    print_field(status, "advice", "advice: ", "\n", out);
    print_upgrade(status, out);
}

static int print_answer(const char *text, FILE *out, struct err *e)
{
    const char *body = strstr(text, "\r\n\r\n");
    json_t *status = body == NULL ? NULL : json_loads(body, 0, NULL);
    int rv = 0;

    if (json_object_get(status, "swarms") == NULL) {
        rv = err_set(e, P2P_EPROTO,
                     "what answers is not a tracker, or is an old one that "
                     "must be upgraded");
    } else {
        print_status(status, out);
    }
    json_decref(status);
    return rv;
}

int status_print_local(const char *data_dir, FILE *out, struct err *e)
{
    json_t *answer = NULL;
    int rv = operate_ask(data_dir, "operator.status", &answer, e);

    if (rv == 0) {
        print_status(json_object_get(answer, "result"), out);
    }
    json_decref(answer);
    return rv;
}

int status_print(const struct contact *http, FILE *out, struct err *e)
{
    struct buf answer;
    int fd = dial(http, e);
    int rv;

    if (fd < 0) {
        return fd;
    }
    buf_init(&answer, METRICS_MAX + STATUS_CHUNK);
    rv = ask(fd, &answer, e);
    if (rv == 0) {
        rv = print_answer((const char *)buf_head(&answer), out, e);
    }
    buf_close(&answer);
    close(fd);
    return rv;
}
