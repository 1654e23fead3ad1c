/* SPDX-License-Identifier: MIT */
/* conn_facts: what can be asked of a conn; declared in conn.h. */
#include "config.h"

#include "net/conn.h"

#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

#include "crypto/cert.h"
#include "crypto/tlsctx.h"
#include "net/conn_parts.h"
#include "net/address.h"
#include "net/interfaces.h"

size_t conn_unacked(const struct conn *c)
{
    int bytes = 0;

    if (c->via != NULL) {
        return (size_t)c->via->measure(c->via_arg, CONN_UNACKED);
    }
    return ioctl(c->stream.fd, SIOCOUTQ, &bytes) == 0 ? (size_t)bytes : 0;
}

size_t conn_queued(const struct conn *c)
{
    if (c->via != NULL) {
        return (size_t)c->via->measure(c->via_arg, CONN_QUEUED);
    }
    return c->out.size + stream_unsent(&c->stream);
}

uint64_t conn_bytes_in(const struct conn *c)
{
    return c->bytes_in;
}

uint64_t conn_bytes_out(const struct conn *c)
{
    return c->bytes_out;
}

struct cert *conn_peer_cert(const struct conn *c)
{
    if (c->via_cert != NULL) {
        return cert_copy(c->via_cert);
    }
    return c->stream.ssl == NULL ? NULL : tlsctx_peer_cert(c->stream.ssl);
}

bool conn_sni(const struct conn *c, char out[41])
{
    return c->stream.ssl != NULL && tlsctx_sni(c->stream.ssl, out);
}

const char *conn_address(const struct conn *c)
{
    return c->address;
}

void conn_set_unsent(struct conn *c, unsigned bytes)
{
    if (c->via != NULL) {
        c->via->set_unsent(c->via_arg, bytes);
        return;
    }
    (void)setsockopt(c->stream.fd, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &bytes,
                     sizeof(bytes));
}

uint16_t conn_own_port(const struct conn *c)
{
    return address_own_port(c->stream.fd);
}

bool conn_is_stranded(const struct conn *c)
{
    if (c->via != NULL) {
        return c->via->measure(c->via_arg, CONN_STRANDED) != 0;
    }
    return c->stream.fd >= 0 && !interfaces_have(c->stream.fd);
}

/* Zeros when there is none. */
static struct tcp_info tcp_info_of(const struct conn *c)
{
    struct tcp_info info = {0};
    socklen_t size = sizeof(info);

    (void)getsockopt(c->stream.fd, IPPROTO_TCP, TCP_INFO, &info, &size);
    return info;
}

bool conn_is_unheard(const struct conn *c, uint32_t ms)
{
    struct tcp_info info = tcp_info_of(c);

    return info.tcpi_retransmits > 0 && info.tcpi_last_ack_recv >= ms;
}

uint32_t conn_rtt_us(const struct conn *c)
{
    if (c->via != NULL) {
        return (uint32_t)c->via->measure(c->via_arg, CONN_RTT_US);
    }
    return tcp_info_of(c).tcpi_rtt;
}

int64_t conn_shared_heard_ms(const struct conn *c)
{
    return c->via != NULL ? c->via->measure(c->via_arg, CONN_HEARD_MS) : 0;
}

bool conn_is_trunk(const struct conn *c)
{
    return c->stream.ssl != NULL && tlsctx_is_trunk(c->stream.ssl);
}

const struct way *conn_way(const struct conn *c)
{
    return &c->way;
}

void conn_set_way(struct conn *c, const struct way *way)
{
    c->way = *way;
}

void conn_get_far(const struct conn *c, struct conn_far *out)
{
    out->cert = conn_peer_cert(c);
    out->way = c->way;
    memcpy(out->address, c->address, sizeof out->address);
}
