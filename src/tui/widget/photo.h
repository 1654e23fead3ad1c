/* SPDX-License-Identifier: MIT */
/* photo: a decoded picture, drawn as large as a canvas allows. */
#ifndef P2P_TUI_PHOTO_H
#define P2P_TUI_PHOTO_H

#include <stdint.h>

struct canvas;

struct photo {
    uint8_t *rgb; /* owned; three bytes a pixel, row by row; NULL: none */
    uint32_t width, height;
};

/* Decode RGB pixels from `base64` (may be NULL). The result's `rgb` is NULL
 * unless the data is valid and has exactly `width` by `height` pixels; the
 * caller frees it. */
struct photo photo_read(const char *base64, uint32_t width, uint32_t height);

/* Draw the photo centred on `c`, keeping its aspect ratio. A cell is taken to
 * be twice as high as wide. `p->rgb` must not be NULL. */
void photo_draw(const struct photo *p, struct canvas *c);

#endif /* P2P_TUI_PHOTO_H */
