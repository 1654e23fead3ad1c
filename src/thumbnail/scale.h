/* SPDX-License-Identifier: MIT */
/* scale: makes a smaller copy of a JPEG photo, turned upright as its Exif data
 * says. Of the metadata only the colour profile is kept. The input is
 * untrusted, so call this only inside the sandbox (sandbox.h). */
#ifndef P2P_THUMBNAIL_SCALE_H
#define P2P_THUMBNAIL_SCALE_H

#include <stdbool.h>
#include <stdio.h>

/* Target sizes in pixels. A result is between one and two times its target,
 * unless the photo itself is smaller. */
enum {
    SCALE_TILE = 360,     /* each side of a square thumbnail */
    SCALE_SCREEN = 1440,  /* the longer side, for the viewer page */
    SCALE_TERMINAL = 240, /* the longer side, for the TUI */
    /* A photo with more pixels than this is refused. */
    SCALE_PIXELS_MAX = 250000000,
};

/* Read a JPEG from `in`, and write a smaller JPEG or raw RGB pixels to `out`,
 * in the formats of wire/thumbmsg.h. `is_tile` crops to the central square. The
 * missing part of a truncated photo is grey. Both return false if the photo
 * cannot be decoded or is too large, or if writing fails. */
bool scale_jpeg(FILE *in, bool is_tile, FILE *out);
bool scale_to_pixels(FILE *in, FILE *out);

#endif /* P2P_THUMBNAIL_SCALE_H */
