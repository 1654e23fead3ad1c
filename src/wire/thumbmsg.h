/* SPDX-License-Identifier: MIT */
/* thumbmsg: the protocol between the engine and its child process
 * p2p-thumbnail, which scales pictures in a sandbox.
 *
 * The child's only argument is one of the modes below. It reads a JPEG from
 * standard input, and writes a struct thumbmsg_head and then a smaller JPEG. In
 * the mode THUMBMSG_PIXELS it writes a struct thumbmsg_size instead, and then
 * red, green and blue bytes, row by row.
 */
#ifndef P2P_WIRE_THUMBMSG_H
#define P2P_WIRE_THUMBMSG_H

#include <stdint.h>

#define THUMBMSG_PROGRAM "p2p-thumbnail"
#define THUMBMSG_TILE "tile" /* cropped to the central square */
#define THUMBMSG_SCREEN "screen"
#define THUMBMSG_PIXELS "pixels" /* for a terminal */
#define THUMBMSG_PROBE "probe"   /* only enter the sandbox */

enum { THUMBMSG_MAX = 4 * 1024 * 1024 /* most bytes of output */ };

/* The child's exit status. */
enum thumbmsg_status {
    THUMBMSG_DONE = 0,
    THUMBMSG_BAD_PICTURE = 65,
    THUMBMSG_NO_SANDBOX = 69,
};

struct thumbmsg_head {
    uint32_t taken;      /* date of the photo as YYYYMMDD; 0: unknown */
    uint32_t is_damaged; /* not 0: parts of the picture are missing or wrong */
};

struct thumbmsg_size {
    uint32_t width, height;
};

#endif /* P2P_WIRE_THUMBMSG_H */
