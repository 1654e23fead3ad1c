/* SPDX-License-Identifier: MIT */
/* conn_facts: what can be asked of a conn; declared in conn.h. What the kernel
 * does not know of its socket is kept here too. */
#include "config.h"

#include "net/conn.h"

#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <sys/stat.h>

#include "crypto/cert.h"
#include "crypto/tlsctx.h"
#include "net/conn_parts.h"
#include "net/address.h"
#include "net/interfaces.h"
#include "net/loss/tcp_loss.h"
#include "util/clock.h"
#include "util/mem.h"

enum { CARRIED_UNSENT_MAX = 512 << 10 };

struct carried {
    ino_t inode; /* tells it from a later socket with the same descriptor */
    struct sockaddr_storage peer;
    uint32_t rtt_us;
    uint64_t acked;
    bool is_silent;
    int64_t silent_since_ms;
};

static pthread_mutex_t carried_lock = PTHREAD_MUTEX_INITIALIZER;
static struct carried **carried_by_fd; /* a slot may be NULL */
static size_t carried_slots;

void carried_add(int fd, const char *address)
{
    struct carried entry = {0};
    size_t slot = (size_t)fd;
    struct stat st;

    if (fstat(fd, &st) != 0 || !address_from_text(address, &entry.peer)) {
        return;
    }
    entry.inode = st.st_ino;
    pthread_mutex_lock(&carried_lock);
    if (slot >= carried_slots) {
        size_t slots = 2 * slot + 1;

        carried_by_fd =
            mem_resize(carried_by_fd, slots, sizeof(struct carried *));
        while (carried_slots < slots) {
            carried_by_fd[carried_slots++] = NULL;
        }
    }
    if (carried_by_fd[slot] == NULL) {
        carried_by_fd[slot] = mem_calloc(1, sizeof entry);
    }
    *carried_by_fd[slot] = entry;
    pthread_mutex_unlock(&carried_lock);
}

void carried_report(const char *address, uint32_t rtt_us, uint32_t unacked_ms)
{
    struct sockaddr_storage peer;

    if (!address_from_text(address, &peer)) {
        return;
    }
    pthread_mutex_lock(&carried_lock);
    for (size_t i = 0; i < carried_slots; i++) {
        struct carried *entry = carried_by_fd[i];

        if (entry != NULL && address_is_equal((struct sockaddr *)&entry->peer,
                                              (struct sockaddr *)&peer)) {
            entry->rtt_us = rtt_us;
            entry->is_silent = unacked_ms > 0;
            entry->silent_since_ms = clock_now_ms() - unacked_ms;
        }
    }
    pthread_mutex_unlock(&carried_lock);
}

void carried_report_acked(uint64_t inode, uint64_t bytes)
{
    pthread_mutex_lock(&carried_lock);
    for (size_t i = 0; i < carried_slots; i++) {
        if (carried_by_fd[i] != NULL && carried_by_fd[i]->inode == inode) {
            carried_by_fd[i]->acked = bytes;
        }
    }
    pthread_mutex_unlock(&carried_lock);
}

static bool find_carried(int fd, struct carried *out)
{
    struct stat st;
    bool is_listed;

    pthread_mutex_lock(&carried_lock);
    is_listed = (size_t)fd < carried_slots && carried_by_fd[fd] != NULL;
    if (is_listed) {
        *out = *carried_by_fd[fd];
    }
    pthread_mutex_unlock(&carried_lock);
    return is_listed && fstat(fd, &st) == 0 && S_ISSOCK(st.st_mode) &&
           st.st_ino == out->inode;
}

bool carried_has(int fd)
{
    struct carried entry;

    return find_carried(fd, &entry);
}

bool carried_leads_to(const char *address)
{
    struct sockaddr_storage peer;
    bool is_found = false;

    if (!address_from_text(address, &peer)) {
        return false;
    }
    pthread_mutex_lock(&carried_lock);
    for (size_t i = 0; i < carried_slots && !is_found; i++) {
        const struct carried *entry = carried_by_fd[i];

        is_found = entry != NULL &&
                   address_is_equal((const struct sockaddr *)&entry->peer,
                                    (struct sockaddr *)&peer);
    }
    pthread_mutex_unlock(&carried_lock);
    return is_found;
}

bool carried_get_peer(int fd, struct sockaddr_storage *out)
{
    socklen_t size = sizeof *out;
    struct carried entry;

    if (find_carried(fd, &entry)) {
        *out = entry.peer;
        return true;
    }
    memset(out, 0, sizeof *out);
    return getpeername(fd, (struct sockaddr *)out, &size) == 0;
}

/* Zeros when there is none. */
static struct tcp_info tcp_info_of(int fd)
{
    struct tcp_info info = {0};
    socklen_t size = sizeof(info);

    (void)getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &size);
    return info;
}

uint32_t carried_rtt_us(int fd)
{
    struct carried entry;

    return find_carried(fd, &entry) ? entry.rtt_us : tcp_info_of(fd).tcpi_rtt;
}

size_t carried_unacked(int fd, uint64_t written)
{
    struct carried entry;
    struct tcp_info info;
    size_t sacked;
    int bytes = 0;

    if (find_carried(fd, &entry)) {
        return written > entry.acked ? (size_t)(written - entry.acked) : 0;
    }
    if (ioctl(fd, SIOCOUTQ, &bytes) != 0 || bytes == 0) {
        return 0;
    }
    /* Packets after a lost one have arrived too. Otherwise the pacer would see
     * a stall, and then a burst that is faster than the link. */
    info = tcp_info_of(fd);
    sacked = (size_t)info.tcpi_sacked * info.tcpi_snd_mss;
    /* Short packets make that too much, but the gap itself is still missing. */
    return (size_t)bytes > sacked ? (size_t)bytes - sacked : 1;
}

size_t conn_unacked(const struct conn *c)
{
    if (c->via != NULL) {
        return (size_t)c->via->measure(c->via_arg, CONN_UNACKED);
    }
    return carried_unacked(c->stream.fd, stream_written(&c->stream));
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
    } else if (carried_has(c->stream.fd)) {
        /* All that a socket pair holds is unsent. */
        bytes = bytes > 0 ? bytes : CARRIED_UNSENT_MAX;
        (void)setsockopt(c->stream.fd, SOL_SOCKET, SO_SNDBUF, &bytes,
                         sizeof(bytes));
    } else {
        (void)setsockopt(c->stream.fd, IPPROTO_TCP, TCP_NOTSENT_LOWAT, &bytes,
                         sizeof(bytes));
    }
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

bool conn_is_unheard(const struct conn *c, uint32_t ms)
{
    struct carried entry;
    struct tcp_info info;

    if (find_carried(c->stream.fd, &entry)) {
        return entry.is_silent && clock_now_ms() - entry.silent_since_ms >= ms;
    }
    info = tcp_info_of(c->stream.fd);
    return info.tcpi_retransmits > 0 && info.tcpi_last_ack_recv >= ms;
}

uint32_t conn_rtt_us(const struct conn *c)
{
    if (c->via != NULL) {
        return (uint32_t)c->via->measure(c->via_arg, CONN_RTT_US);
    }
    return carried_rtt_us(c->stream.fd);
}

bool conn_is_lossy(const struct conn *c)
{
    return c->via != NULL ? c->via->measure(c->via_arg, CONN_LOSSY) != 0
                          : tcp_loss_is_limit(c->stream.loss);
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
