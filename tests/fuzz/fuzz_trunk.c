/* SPDX-License-Identifier: MIT */
/* What the other side of a trunk may send. Its channels get the same bytes
 * however the stream is cut, and all that they lend comes back. */
#include "config.h"

#include <string.h>

#include "engine/peers/trunk/trunk.h"
#include "net/conn.h"
#include "net/loop.h"
#include "tests/fuzz/fuzz.h"
#include "util/err.h"

enum { CHANNELS = 8 };

static struct world {
    const uint8_t *data;
    size_t size; /* that has arrived and is unread */
    struct conn *channels[CHANNELS];
    size_t count, lent;
    uint64_t sum;
    struct {
        void (*release)(void *owner);
        void *owner;
    } held[2];
    size_t held_count;
    bool is_paused;
} w;

/* ---- The carrier, which never gets rid of what it is lent -------------- */

static ssize_t on_read(void *arg, void *data, size_t size)
{
    (void)arg;
    size = size < w.size ? size : w.size;
    memcpy(data, w.data, size);
    w.data += size;
    w.size -= size;
    return size > 0 ? (ssize_t)size : P2P_EAGAIN;
}

static void on_write(void *arg, const void *data, size_t size)
{
    (void)arg;
    REQUIRE(data != NULL && size > 0);
}

static void on_lend(void *arg, const void *data, size_t size,
                    void (*release)(void *owner), void *owner)
{
    on_write(arg, data, size);
    REQUIRE(w.held_count < 2);
    w.held[w.held_count].release = release;
    w.held[w.held_count++].owner = owner;
}

static void on_pause(void *arg, bool is_paused)
{
    (void)arg;
    w.is_paused = is_paused;
}

static int64_t on_measure(void *arg, enum conn_measure what)
{
    (void)arg;
    (void)what;
    return 0;
}

static void on_close(void *arg, bool is_cut)
{
    (void)arg;
    (void)is_cut;
    for (size_t i = 0; i < w.held_count; i++) {
        w.held[i].release(w.held[i].owner);
    }
}

/* ---- Channels, which do what their bytes say --------------------------- */

static void on_released(void *arg)
{
    (void)arg;
    w.lent--;
}

static void on_readable(void *arg)
{
    struct conn **c = arg;
    uint8_t byte;

    while (*c != NULL && conn_read(*c, &byte, 1) > 0) {
        w.sum = w.sum * 1000003 + byte * 9U + (uint64_t)(c - w.channels) + 1;
        if (byte == 'w') {
            conn_write(*c, &byte, 1);
        } else if (byte == 'l') {
            w.lent++;
            conn_write_take(*c, "l", 1, on_released, NULL);
        } else if (byte == 'c') {
            conn_free(*c);
            *c = NULL;
        }
    }
}

static void on_channel(void *arg, struct conn *c,
                       const uint8_t greeting[TRUNK_GREETING])
{
    static const struct conn_ops ops = {.on_readable = on_readable};

    (void)arg;
    w.sum += greeting[TRUNK_GREETING - 1];
    if (w.count == CHANNELS) {
        conn_free(c);
        return;
    }
    conn_set_ops(c, &ops, &w.channels[w.count]);
    w.channels[w.count++] = c;
}

static void on_change(void *arg)
{
    (void)arg;
}

static uint64_t play(const uint8_t *data, size_t size, size_t step,
                     bool is_caller)
{
    static const struct conn_via via = {on_read, on_write,   on_lend, on_pause,
                                        NULL,    on_measure, on_close};
    static const struct trunk_ops ops = {on_channel, on_change, NULL};
    static const uint8_t zeros[TRUNK_GREETING];
    struct loop *loop = loop_new();
    struct conn *carrier =
        conn_new_via(loop, &via, NULL, &(struct conn_far){0});
    struct trunk *t = trunk_new(
        &(struct trunk_setup){loop, carrier, is_caller, zeros, &ops, NULL});

    w = (struct world){.data = data};
    while (is_caller && w.count < CHANNELS) {
        on_channel(NULL, trunk_open(t), zeros);
        conn_write(w.channels[w.count - 1], zeros, sizeof zeros);
    }
    while (size + w.size > 0 && !w.is_paused) {
        step = step < size ? step : size;
        w.size += step;
        size -= step;
        conn_tell_readable(carrier);
    }
    trunk_free(t);
    for (size_t i = 0; i < w.count; i++) {
        conn_free(w.channels[i]);
    }
    loop_free(loop);
    REQUIRE(w.lent == 0);
    return w.sum;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    if (size > 0) {
        bool is_caller = data[0] % 2 != 0;
        uint64_t whole = play(data + 1, size - 1, size, is_caller);

        REQUIRE(play(data + 1, size - 1, data[0] / 2U + 1, is_caller) == whole);
    }
    return 0;
}
