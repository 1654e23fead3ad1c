/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/stream.h"

#include <errno.h>
#include <limits.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdint.h>
#include <stdlib.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <openssl/err.h>
#include <openssl/ssl.h>

#include "crypto/tlsctx.h"
#include "net/gather.h"
#include "net/loss/tcp_loss.h"
#include "util/err.h"
#include "util/intl.h"

enum {
    STREAM_DISCARD = 65536, /* bytes thrown away in one call */
    STREAM_BULK = 1024,     /* a write of so many bytes may be a block */
    STREAM_PACKET = 2048,   /* fewer bytes probably arrive in one packet */
};

static atomic_uint chosen_dscp;

void stream_set_dscp(unsigned dscp)
{
    atomic_store(&chosen_dscp, dscp);
}

/* A socket of IPv6 may carry IPv4, so both are set. */
static void dscp_mark(int fd)
{
    int bits = (int)(atomic_load(&chosen_dscp) << 2);

    if (bits != 0) {
        (void)setsockopt(fd, IPPROTO_IP, IP_TOS, &bits, sizeof(bits));
        (void)setsockopt(fd, IPPROTO_IPV6, IPV6_TCLASS, &bits, sizeof(bits));
    }
}

void stream_open(struct stream *s, int fd, struct tlsctx *tls, bool is_server,
                 const char *sni)
{
    int on = 1;

    s->fd = fd;
    s->clear_bytes = 0;
    s->ssl = NULL;
    s->gather = NULL;
    s->number = 0;
    s->is_lean = false;
    s->low_water = 1;
    s->is_tcp = setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &on, sizeof(on)) == 0;
    dscp_mark(fd);
    if (tls == NULL) {
        return;
    }
    s->ssl = tlsctx_new_ssl(tls, is_server, is_server ? NULL : sni);
    SSL_set_mode(s->ssl, SSL_MODE_ENABLE_PARTIAL_WRITE |
                             SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER |
                             SSL_MODE_RELEASE_BUFFERS);
    s->is_lean = true;
    s->gather = gather_new(fd);
    /* OpenSSL's read_ahead was measured, too: it saves the receiver 4 %, costs
     * the sender 8 % and 33 KiB a connection, so it stays off. */
    SSL_set_rfd(s->ssl, fd);
    SSL_set0_wbio(s->ssl, gather_bio(s->gather));
    if (is_server) {
        SSL_set_accept_state(s->ssl);
    } else {
        SSL_set_connect_state(s->ssl);
    }
}

void stream_close_fd(struct stream *s)
{
    if (s->fd >= 0) {
        close(s->fd);
        s->fd = -1;
    }
}

void stream_close(struct stream *s)
{
    SSL_free(s->ssl); /* its BIOs do not own the descriptor */
    s->ssl = NULL;
    gather_free(s->gather);
    s->gather = NULL;
    free(s->loss);
    s->loss = NULL;
    stream_close_fd(s);
}

/* The result of an OpenSSL call that returned `rv` <= 0; errno is still that
 * of the call. */
static enum stream_result translate(struct stream *s, int rv)
{
    int number = errno;

    s->number = 0;
    switch (SSL_get_error(s->ssl, rv)) {
    case SSL_ERROR_WANT_READ:
        return STREAM_WANT_READ;
    case SSL_ERROR_WANT_WRITE:
        return STREAM_WANT_WRITE;
    case SSL_ERROR_ZERO_RETURN:
        return STREAM_END;
    case SSL_ERROR_SYSCALL:
        s->number = number;
        return number == 0 ? STREAM_END : STREAM_ERROR;
    default:
        if (ERR_GET_REASON(ERR_peek_error()) ==
            SSL_R_UNEXPECTED_EOF_WHILE_READING) {
            ERR_clear_error();
            return STREAM_END;
        }
        return STREAM_ERROR;
    }
}

/* Results are only right when the error queue and errno start empty. */
static void clear_errors(void)
{
    if (ERR_peek_error() != 0) { /* looking is much cheaper than clearing */
        ERR_clear_error();
    }
    errno = 0;
}

static enum stream_result translate_errno(struct stream *s,
                                          enum stream_result want)
{
    if (errno == EAGAIN || errno == EWOULDBLOCK || errno == EINTR) {
        return want; /* after a signal the descriptor is still ready */
    }
    s->number = errno;
    return STREAM_ERROR;
}

enum stream_result stream_handshake(struct stream *s)
{
    int rv;

    if (s->ssl == NULL) {
        return STREAM_OK;
    }
    clear_errors();
    rv = SSL_do_handshake(s->ssl);
    if (rv != 1) {
        return translate(s, rv);
    }
    gather_keep(s->gather, true);
    return STREAM_OK;
}

/* A BIO callback that stores the size of each read in its argument. */
static long note_read_size(BIO *bio, int operation, const char *data,
                           size_t size, int argi, long argl, int rv,
                           size_t *done)
{
    (void)data, (void)argi, (void)argl, (void)done;
    if (operation == BIO_CB_READ) {
        memcpy(BIO_get_callback_arg(bio), &size, sizeof size);
    }
    return rv;
}

/* TLS cannot decrypt a part of a record, so a wake-up for each of its packets
 * is wasted. Unless OpenSSL reads ahead, its last read asks for exactly the
 * missing bytes, and SO_RCVLOWAT lets the loop sleep until those are there. The
 * end of the stream and errors still wake it at once. */
static enum stream_result read_tls(struct stream *s, void *data, size_t size,
                                   size_t *done)
{
    BIO *bio = SSL_get_rbio(s->ssl);
    enum stream_result result;
    size_t missing = 0;
    int rv, low_water;

    BIO_set_callback_arg(bio, (char *)&missing);
    BIO_set_callback_ex(bio, note_read_size);
    clear_errors();
    rv = SSL_read_ex(s->ssl, data, size, done);
    result = rv == 1 ? STREAM_OK : translate(s, rv);
    BIO_set_callback_ex(bio, NULL);

    /* After a whole record it must be 1 again: the next one may be short. */
    low_water = result == STREAM_WANT_READ && missing > STREAM_PACKET &&
                        !SSL_get_read_ahead(s->ssl)
                    ? (int)missing
                    : 1;
    if (s->is_tcp && low_water != s->low_water) {
        s->low_water = low_water;
        (void)setsockopt(s->fd, SOL_SOCKET, SO_RCVLOWAT, &low_water,
                         sizeof low_water);
    }
    return result;
}

enum stream_result stream_read(struct stream *s, void *data, size_t size,
                               size_t *done)
{
    ssize_t got;

    if (s->ssl == NULL) {
        got = recv(s->fd, data, size, 0);
        if (got > 0) {
            *done = (size_t)got;
            return STREAM_OK;
        }
        return got == 0 ? STREAM_END : translate_errno(s, STREAM_WANT_READ);
    }
    return read_tls(s, data, size, done);
}

enum stream_result stream_write(struct stream *s, const void *data, size_t size,
                                size_t *done)
{
    ssize_t put;
    int number;
    int rv;

    if (size >= STREAM_BULK) {
        tcp_loss_check(&s->loss, s->fd);
    }
    if (s->ssl == NULL) {
        put = send(s->fd, data, size, MSG_NOSIGNAL);
        if (put >= 0) {
            *done = (size_t)put;
            s->clear_bytes += *done;
            return STREAM_OK;
        }
        return translate_errno(s, STREAM_WANT_WRITE);
    }
    number = gather_make_room(s->gather);
    if (number != 0) {
        s->number = number;
        return number == EAGAIN ? STREAM_WANT_WRITE : STREAM_ERROR;
    }
    clear_errors();
    rv = SSL_write_ex(s->ssl, data, size, done);
    return rv == 1 ? STREAM_OK : translate(s, rv);
}

void stream_gather(struct stream *s, uint8_t **spare)
{
    if (s->gather != NULL) {
        gather_start(s->gather, spare);
    }
}

enum stream_result stream_flush(struct stream *s, uint8_t **spare)
{
    int number;

    if (s->gather == NULL) {
        return STREAM_OK;
    }
    number = gather_flush(s->gather, spare);
    if (number == EAGAIN) {
        return STREAM_WANT_WRITE;
    }
    s->number = number;
    return number == 0 ? STREAM_OK : STREAM_ERROR;
}

size_t stream_unsent(const struct stream *s)
{
    return s->gather == NULL ? 0 : gather_unsent(s->gather);
}

uint64_t stream_written(const struct stream *s)
{
    if (s->ssl == NULL) {
        return s->clear_bytes;
    }
    return BIO_number_written(SSL_get_wbio(s->ssl)) - stream_unsent(s);
}

bool stream_has_pending(const struct stream *s)
{
    return s->ssl != NULL && SSL_has_pending(s->ssl) == 1;
}

enum stream_result stream_finish(struct stream *s)
{
    enum stream_result result;
    uint8_t *buffer = NULL;
    int rv;

    if (s->ssl != NULL) {
        stream_flush(s, &buffer); /* what follows must not be collected */
        free(buffer);
        gather_keep(s->gather, false);
        clear_errors();
        rv = SSL_shutdown(s->ssl);
        result = rv >= 0 ? STREAM_OK : translate(s, rv);
        if (result == STREAM_WANT_WRITE) {
            return result;
        }
    }
    shutdown(s->fd, SHUT_WR);
    return STREAM_OK;
}

enum stream_result stream_discard(struct stream *s)
{
    uint8_t waste[4096];
    size_t total = 0;
    ssize_t got;

    /* Below TLS: what it says does not matter any more. */
    while (total < STREAM_DISCARD) {
        got = recv(s->fd, waste, sizeof(waste), 0);
        if (got <= 0) {
            return got == 0 ? STREAM_END : translate_errno(s, STREAM_WANT_READ);
        }
        total += (size_t)got;
    }
    return STREAM_OK;
}

void stream_keep_buffers(struct stream *s)
{
    if (s->is_lean) {
        SSL_clear_mode(s->ssl, SSL_MODE_RELEASE_BUFFERS);
        s->is_lean = false;
    }
}

void stream_rekey(struct stream *s)
{
    if (s->ssl != NULL) {
        SSL_key_update(s->ssl, SSL_KEY_UPDATE_NOT_REQUESTED);
    }
}

int stream_explain(struct stream *s, struct err *e)
{
    char text[256];

    if (s->number == 0 && s->ssl != NULL) {
        tlsctx_explain(text, sizeof(text));
        return err_set(e, P2P_ETLS, "%s", text);
    }
    if (s->number == ECONNRESET || s->number == EPIPE) {
        return err_set(e, P2P_ECLOSED,
                       _("the other side reset the connection"));
    }
    return err_set_errno(e, s->number, "connection");
}
