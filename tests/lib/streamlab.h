/* SPDX-License-Identifier: MIT */
/* streamlab: drives a loop and the descriptors of streams, for NAT tests. */
#ifndef P2P_TESTS_STREAMLAB_H
#define P2P_TESTS_STREAMLAB_H

#include <stdbool.h>
#include <stddef.h>

struct loop;

extern struct loop *streamlab_loop;

void streamlab_begin(void);
void streamlab_end(void);

/* Run the loop for a millisecond. Fails a test that has taken minutes. */
void streamlab_turn(void);

/* Handle the descriptors that are ready, without waiting. */
void streamlab_poll(void);

#define RUN_UNTIL(condition) \
    while (!(condition)) {   \
        streamlab_turn();    \
    }

/* Write or read what the descriptor allows of a fixed pattern, up to `size` in
 * all. `done` counts. True when it has reached `size`. */
bool streamlab_write(int fd, size_t *done, size_t size);
bool streamlab_read(int fd, size_t *done, size_t size);

/* Pass `size` bytes of the pattern through a stream. */
void streamlab_transfer(int from, int to, size_t size);

/* Whether the end of the file has come. Data or an error fails the test. */
bool streamlab_has_ended(int fd);

#endif /* P2P_TESTS_STREAMLAB_H */
