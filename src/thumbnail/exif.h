/* SPDX-License-Identifier: MIT */
/* exif: reads the orientation and the date of a photo from its Exif metadata.
 * No I/O. */
#ifndef P2P_THUMBNAIL_EXIF_H
#define P2P_THUMBNAIL_EXIF_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct exif {
    unsigned orientation; /* 1 to 8; 1 is upright */
    uint32_t taken;       /* the number YYYYMMDD; 0: unknown */
};

/* Parse the payload of a JPEG APP1 segment into `out`; missing tags give
 * orientation 1 and date 0. Returns false, with `out` unchanged, if the segment
 * is not Exif. */
bool exif_read(const uint8_t *data, size_t size, struct exif *out);

#endif /* P2P_THUMBNAIL_EXIF_H */
