/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "crypto/trackerprobe.h"

#include <netdb.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>

#include <openssl/err.h>
#include <openssl/ssl.h>

#include "crypto/tlsctx.h"
#include "util/clock.h"
#include "util/fd.h"

enum { TRACKERPROBE_MS = 3000 };

/* A socket whose connection may still be under way, or -1. */
static int begin_connection(const char *host, uint16_t port)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM,
                                   .ai_flags = AI_NUMERICHOST};
    struct addrinfo *to;
    char service[sizeof "65535"];
    int fd;

    snprintf(service, sizeof service, "%u", (unsigned)port);
    if (getaddrinfo(host, service, &hints, &to) != 0) {
        return -1;
    }
    fd = socket(to->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    (void)connect(fd, to->ai_addr,
                  to->ai_addrlen); /* the handshake will tell */
    freeaddrinfo(to);
    return fd;
}

static bool shake_hands(SSL *ssl, int fd)
{
    const int64_t due_ms = clock_now_ms() + TRACKERPROBE_MS;
    int rv;

    while ((rv = SSL_connect(ssl)) != 1) {
        const int need = SSL_get_error(ssl, rv);
        const int64_t left = due_ms - clock_now_ms();
        struct pollfd p = {fd, need == SSL_ERROR_WANT_READ ? POLLIN : POLLOUT,
                           0};

        if ((need != SSL_ERROR_WANT_READ && need != SSL_ERROR_WANT_WRITE) ||
            left <= 0 || poll(&p, 1, (int)left) == 0) {
            return false;
        }
    }
    return true;
}

bool trackerprobe(const char *host, uint16_t port)
{
    struct tlsctx *tls = tlsctx_new_tracker_client();
    SSL *ssl = tlsctx_new_ssl(tls, false, NULL);
    const int fd = begin_connection(host, port);
    char subject[64] = "";

    if (fd >= 0 && SSL_set_fd(ssl, fd) == 1 && shake_hands(ssl, fd)) {
        X509 *cert = SSL_get0_peer_certificate(ssl);

        X509_NAME_oneline(X509_get_subject_name(cert), subject, sizeof subject);
    }
    ERR_clear_error();
    SSL_free(ssl);
    tlsctx_unref(tls);
    fd_close(fd);
    return strcmp(subject, "/CN=p2p-tracker") == 0;
}
