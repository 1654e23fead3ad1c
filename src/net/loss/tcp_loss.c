/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "net/loss/tcp_loss.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/socket.h>

#include "net/loss/detector.h"
#include "util/clock.h"
#include "util/log.h"
#include "util/mem.h"

enum { SAMPLE_MS = 20, CONTROLLER_NAME = 16 };
enum { RETRY_MS = 10000 }; /* after the kernel has refused BBR */

struct tcp_loss {
    struct loss_detector detector;
    int64_t due_ms, retry_ms;
    uint32_t retransmits;
    bool uses_bbr;
    char usual[CONTROLLER_NAME]; /* the controller that it began with */
};

static atomic_bool is_enabled;

void tcp_loss_enable(void)
{
    atomic_store(&is_enabled, true);
}

static bool set_controller(int fd, const char *name)
{
    return setsockopt(fd, IPPROTO_TCP, TCP_CONGESTION, name,
                      (socklen_t)strlen(name)) == 0;
}

static struct tcp_loss *tcp_loss_new(int fd)
{
    struct tcp_loss *t = mem_calloc(1, sizeof *t);
    socklen_t size = sizeof t->usual - 1;

    if (getsockopt(fd, IPPROTO_TCP, TCP_CONGESTION, t->usual, &size) < 0 ||
        strncmp(t->usual, "bbr", strlen("bbr")) == 0) {
        t->due_ms = INT64_MAX; /* it is no TCP, or needs no help */
    }
    return t;
}

static void sample(struct tcp_loss *t, int fd, int64_t now_ms)
{
    struct tcp_info info = {0};
    socklen_t size = sizeof info;

    (void)getsockopt(fd, IPPROTO_TCP, TCP_INFO, &info, &size);
    loss_detector_add(
        &t->detector,
        (struct loss_sample){
            .rtt_us = info.tcpi_rtt,
            .has_loss = info.tcpi_total_retrans != t->retransmits,
            .is_window_full = info.tcpi_unacked + 1 >= info.tcpi_snd_cwnd},
        now_ms);
    t->retransmits = info.tcpi_total_retrans;
}

void tcp_loss_check(struct tcp_loss **state, int fd)
{
    const int64_t now_ms = clock_now_ms();
    struct tcp_loss *t;

    if (!atomic_load(&is_enabled)) {
        return;
    }
    t = *state = *state != NULL ? *state : tcp_loss_new(fd);
    if (now_ms < t->due_ms) {
        return;
    }
    if (t->uses_bbr) {
        (void)set_controller(fd, t->usual);
    }
    sample(t, fd, now_ms);
    t->uses_bbr = false;
    if (now_ms >= t->retry_ms &&
        loss_detector_is_random(&t->detector, now_ms)) {
        t->uses_bbr = set_controller(fd, "bbr");
        t->retry_ms = now_ms + RETRY_MS;
    }
    t->due_ms = now_ms + (t->uses_bbr ? LOSS_BBR_MS : SAMPLE_MS);
    if (t->uses_bbr) {
        log_trace("conn", "random packet loss: a TCP connection uses BBR now");
    }
}

bool tcp_loss_is_limit(const struct tcp_loss *t)
{
    return t != NULL && !t->uses_bbr &&
           loss_detector_is_random(&t->detector, clock_now_ms());
}
