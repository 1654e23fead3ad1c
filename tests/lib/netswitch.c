/* SPDX-License-Identifier: MIT */
/* netswitch: an Ethernet switch whose cables are as slow and bad as asked.
 *
 * It obeys lines on its standard input, answers each by "ok" or "error: ...",
 * and ends with that input:
 *
 *     add PORT    makes a TAP device, to be moved into a network namespace
 *     set PORT up=KBIT/S down=KBIT/S delay=MS jitter=MS loss=% disorder=%
 *              queue=KIB cable=0|1 fifo=0|1
 *     poll US     serves the ports only at this interval, which saves CPU time
 *     exact       delivers each frame on time, which costs CPU time
 *
 * "up" is what the host behind the port sends. A packet crosses the sender's
 * cable, then the receiver's; each takes its delay and its loss. With fifo=1,
 * jitter and a falling delay reorder nothing; only "disorder" does.
 */
#include "config.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/if.h>
#include <linux/if_tun.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/param.h>
#include <sys/timerfd.h>
#include <unistd.h>

#include "util/clock.h"
#include "util/mem.h"

enum {
    PORTS = 256,
    FRAME = 2048,
    PLACES = 4096, /* of the table that knows who is behind which port */
    BATCH = 64,    /* frames of one port before the others have their turn */
    LINE = 512,
    QUEUE_MS = 100, /* what a router keeps, unless told otherwise */
    QUEUE_LEAST = 32 * 1024,
    TICK_US = 500, /* waking for each frame would cost more than passing it */
};

/* One direction of a cable: a rate and a queue before it. */
struct lane {
    double bytes_per_us; /* 0: no limit */
    int64_t busy_us;     /* until then it sends what it has */
    int64_t last_due_us; /* of the last frame that kept its order */
};

struct port {
    char name[IFNAMSIZ];
    int fd;
    bool is_cut;
    bool is_fifo;
    struct lane up;
    struct lane down;
    double queue; /* bytes; 0: QUEUE_MS of the rate */
    double loss;
    double disorder;
    int64_t delay_us;
    int64_t jitter_us;
};

/* On its way through the sender's cable, then through the receiver's. */
enum { DISORDER_US = 4000 }; /* how late a reordered frame is */

struct frame {
    int64_t due_us;
    uint64_t number; /* keeps the order of equals */
    uint32_t size;
    uint16_t from;
    uint16_t to;
    bool is_across; /* the sender's cable is behind it */
    uint8_t data[];
};

static struct port ports[PORTS];
static uint32_t port_count;
static struct frame **heap;
static size_t heap_count;
static size_t heap_room;
static uint64_t frames_made;
static int64_t tick_us = TICK_US;
static int64_t poll_us; /* 0: each frame wakes the switch */
static uint64_t dice = 88172645463325252ULL;

static struct {
    uint8_t mac[6];
    int port;
} places[PLACES];

/* Xorshift: the same bad luck each time. */
static double roll(void)
{
    dice ^= dice << 13;
    dice ^= dice >> 7;
    dice ^= dice << 17;
    return (double)(dice >> 11) / 9007199254740992.0;
}

/* ---- What is under way, the next first --------------------------------- */

static bool goes_before(const struct frame *a, const struct frame *b)
{
    return a->due_us < b->due_us ||
           (a->due_us == b->due_us && a->number < b->number);
}

static void push(struct frame *f)
{
    size_t i = heap_count++;

    if (heap_count > heap_room) {
        heap_room = heap_room == 0 ? 1024 : heap_room * 2;
        heap = mem_resize(heap, heap_room, sizeof(struct frame *));
    }
    while (i > 0 && goes_before(f, heap[(i - 1) / 2])) {
        heap[i] = heap[(i - 1) / 2];
        i = (i - 1) / 2;
    }
    heap[i] = f;
}

static struct frame *pop(void)
{
    struct frame *first = heap[0];
    struct frame *last = heap[--heap_count];
    size_t i = 0;
    size_t child = 1;

    while (child < heap_count) {
        if (child + 1 < heap_count &&
            goes_before(heap[child + 1], heap[child])) {
            child++;
        }
        if (!goes_before(heap[child], last)) {
            break;
        }
        heap[i] = heap[child];
        i = child;
        child = 2 * i + 1;
    }
    heap[i] = last;
    return first;
}

/* ---- Cables ------------------------------------------------------------ */

static double queue_room(const struct port *p, const struct lane *l)
{
    double room = l->bytes_per_us * QUEUE_MS * 1000;

    if (p->queue > 0) {
        return p->queue;
    }
    return room > QUEUE_LEAST ? room : QUEUE_LEAST;
}

/* Send the frame through a cable that it enters now; false when it is lost. */
static bool enter(struct port *p, struct lane *l, struct frame *f,
                  int64_t now_us)
{
    int64_t jitter = (int64_t)((roll() * 2 - 1) * (double)p->jitter_us);
    int64_t sent_us = now_us;

    if (p->is_cut || roll() < p->loss) {
        return false;
    }
    if (l->bytes_per_us > 0) {
        int64_t begin = l->busy_us > now_us ? l->busy_us : now_us;

        if ((double)(begin - now_us) * l->bytes_per_us > queue_room(p, l)) {
            return false;
        }
        sent_us = begin + (int64_t)(f->size / l->bytes_per_us);
        l->busy_us = sent_us;
    }
    f->due_us = sent_us + p->delay_us + jitter;
    if (roll() < p->disorder) {
        f->due_us = MAX(f->due_us, l->last_due_us) +
                    DISORDER_US; /* others overtake it */
    } else if (p->is_fifo) {
        f->due_us = MAX(f->due_us, l->last_due_us);
        l->last_due_us = f->due_us;
    }
    f->number = frames_made++;
    return true;
}

static void arrive(struct frame *f)
{
    struct port *to = &ports[f->to];

    if (f->is_across) {
        /* A full device loses the frame, as a network card would. */
        ssize_t n = to->is_cut ? 0 : write(to->fd, f->data, f->size);

        (void)n;
        free(f);
        return;
    }
    f->is_across = true;
    if (enter(to, &to->down, f, f->due_us)) {
        push(f);
    } else {
        free(f);
    }
}

static void deliver_due(void)
{
    int64_t now = clock_now_us();

    while (heap_count > 0 && heap[0]->due_us <= now) {
        arrive(pop());
    }
}

/* ---- Switching --------------------------------------------------------- */

static size_t place_of(const uint8_t *mac)
{
    return (mac[5] | mac[4] << 8 | (uint32_t)mac[3] << 16) * 2654435761U >> 20;
}

static void forward(uint32_t from, uint32_t to, const uint8_t *data,
                    uint32_t size, int64_t sent_us)
{
    struct frame *f = mem_alloc(sizeof *f + size);

    *f = (struct frame){.due_us = sent_us,
                        .number = frames_made++,
                        .size = size,
                        .from = (uint16_t)from,
                        .to = (uint16_t)to};
    memcpy(f->data, data, size);
    push(f);
}

static void take_frame(uint32_t from, const uint8_t *data, uint32_t size)
{
    struct port *p = &ports[from];
    struct frame own = {.size = size};
    size_t source = place_of(data + 6);
    size_t target = place_of(data);

    memcpy(places[source].mac, data + 6, 6);
    places[source].port = (int)from;
    /* Polling costs half an interval on the way in, and half on the way out. */
    if (!enter(p, &p->up, &own, clock_now_us() - poll_us)) {
        return;
    }
    if ((data[0] & 1) == 0 && places[target].port >= 0 &&
        memcmp(places[target].mac, data, 6) == 0) {
        forward(from, (uint32_t)places[target].port, data, size, own.due_us);
        return;
    }
    for (uint32_t i = 0; i < port_count; i++) {
        if (i != from) {
            forward(from, i, data, size, own.due_us);
        }
    }
}

static void read_port(uint32_t i)
{
    uint8_t data[FRAME];

    for (int n = 0; n < BATCH; n++) {
        ssize_t size = read(ports[i].fd, data, sizeof data);

        if (size < 14) {
            return;
        }
        take_frame(i, data, (uint32_t)size);
    }
}

/* ---- Orders ------------------------------------------------------------ */

static bool set_value(struct port *p, const char *key, double value)
{
    if (strcmp(key, "up") == 0) {
        p->up.bytes_per_us = value / 8000;
    } else if (strcmp(key, "down") == 0) {
        p->down.bytes_per_us = value / 8000;
    } else if (strcmp(key, "delay") == 0) {
        p->delay_us = (int64_t)(value * 1000);
    } else if (strcmp(key, "jitter") == 0) {
        p->jitter_us = (int64_t)(value * 1000);
    } else if (strcmp(key, "loss") == 0) {
        p->loss = value / 100;
    } else if (strcmp(key, "disorder") == 0) {
        p->disorder = value / 100;
    } else if (strcmp(key, "queue") == 0) {
        p->queue = value * 1024;
    } else if (strcmp(key, "cable") == 0) {
        p->is_cut = value == 0;
    } else if (strcmp(key, "fifo") == 0) {
        p->is_fifo = value != 0;
    } else {
        return false;
    }
    return true;
}

static struct port *find_port(const char *name)
{
    for (uint32_t i = 0; i < port_count; i++) {
        if (name != NULL && strcmp(ports[i].name, name) == 0) {
            return &ports[i];
        }
    }
    return NULL;
}

static void set_port(struct port *p, char *rest)
{
    char *word;

    while ((word = strsep(&rest, " \n")) != NULL) {
        char *value = strchr(word, '=');

        if (word[0] == '\0') {
            continue;
        }
        if (value != NULL) {
            *value++ = '\0';
        }
        if (value == NULL || !set_value(p, word, strtod(value, NULL))) {
            printf("error: no setting %s\n", word);
            return;
        }
    }
    puts("ok");
}

static void watch(int epoll, int fd, uint32_t id)
{
    struct epoll_event e = {.events = EPOLLIN, .data.u32 = id};

    if (epoll_ctl(epoll, EPOLL_CTL_ADD, fd, &e) < 0) {
        perror("netswitch: epoll");
        exit(1);
    }
}

static void add_port(int epoll, const char *name)
{
    struct port *p = &ports[port_count];
    struct ifreq r = {.ifr_flags = IFF_TAP | IFF_NO_PI};

    (void)snprintf(r.ifr_name, sizeof r.ifr_name, "%s", name);
    (void)snprintf(p->name, sizeof p->name, "%s", name);
    p->fd = open("/dev/net/tun", O_RDWR | O_NONBLOCK | O_CLOEXEC);
    if (p->fd < 0 || ioctl(p->fd, TUNSETIFF, &r) < 0) {
        printf("error: /dev/net/tun: %s\n", strerror(errno));
        if (p->fd >= 0) {
            (void)close(p->fd);
        }
        return;
    }
    watch(epoll, p->fd, port_count++);
    puts("ok");
}

static void obey(int epoll, char *line)
{
    char *rest = line;
    const char *verb = strsep(&rest, " \n");
    const char *name = strsep(&rest, " \n");
    struct port *p = find_port(name);

    if (strcmp(verb, "add") == 0 && name != NULL && port_count < PORTS) {
        add_port(epoll, name);
    } else if (strcmp(verb, "set") == 0 && p != NULL) {
        set_port(p, rest);
    } else if (strcmp(verb, "exact") == 0) {
        tick_us = 1;
        puts("ok");
    } else if (strcmp(verb, "poll") == 0 && name != NULL) {
        poll_us = strtol(name, NULL, 10);
        puts("ok");
    } else {
        puts("error: no such order or port");
    }
}

/* ---- The loop ---------------------------------------------------------- */

/* Wake up at the first tick after the next frame is due. */
static void set_timer(int timer)
{
    static int64_t last;
    int64_t due = heap_count > 0 ? roundup(heap[0]->due_us, tick_us) : 0;
    struct itimerspec when = {0};

    if (due != last) {
        last = due;
        when.it_value.tv_sec = due / 1000000;
        when.it_value.tv_nsec = due % 1000000 * 1000;
        (void)timerfd_settime(timer, TFD_TIMER_ABSTIME, &when, NULL);
    }
}

static void run(int epoll, int timer)
{
    struct epoll_event events[64];
    char line[LINE];

    for (;;) {
        int n = epoll_wait(epoll, events, 64, poll_us > 0 ? 0 : -1);

        for (int i = 0; i < n; i++) {
            uint64_t ticks;
            uint32_t id = events[i].data.u32;

            if (id < PORTS) {
                read_port(id);
            } else if (id == PORTS) {
                (void)!read(timer, &ticks, sizeof ticks);
            } else if (fgets(line, sizeof line, stdin) == NULL) {
                return;
            } else {
                obey(epoll, line);
            }
        }
        deliver_due();
        if (poll_us > 0) {
            (void)usleep((useconds_t)(poll_us - clock_now_us() % poll_us));
        } else {
            set_timer(timer);
        }
    }
}

int main(void)
{
    int epoll = epoll_create1(EPOLL_CLOEXEC);
    int timer = timerfd_create(CLOCK_MONOTONIC, TFD_NONBLOCK | TFD_CLOEXEC);

    for (size_t i = 0; i < PLACES; i++) {
        places[i].port = -1;
    }
    watch(epoll, timer, PORTS);
    watch(epoll, STDIN_FILENO, PORTS + 1);
    (void)setvbuf(stdin, NULL, _IONBF, 0); /* epoll must see what is left */
    (void)setvbuf(stdout, NULL, _IOLBF, 0);
    run(epoll, timer);
    return 0;
}
