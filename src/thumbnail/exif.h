/* SPDX-License-Identifier: MIT */
/* exif: the orientation and the date of a photo. No I/O. */
#ifndef P2P_THUMBNAIL_EXIF_H
#define P2P_THUMBNAIL_EXIF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct exif {
    unsigned orientation; /* 1 to 8; 1 is upright */
    uint32_t taken;       /* the number YYYYMMDD; 0: unknown */
};

/* Set what an APP1 segment tells. False: it is of another kind. */
bool exif_read(const uint8_t *data, size_t size, struct exif *out);

#endif /* P2P_THUMBNAIL_EXIF_H */
