/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "thumbnail/exif.h"

#include <string.h>

enum {
    ENTRY_SIZE = 12, /* tag, type, count, and the value or its offset */
    TAG_ORIENTATION = 0x0112,
    TAG_EXIF_DIRECTORY = 0x8769,
    TAG_DATE_TIME_ORIGINAL = 0x9003,
    TYPE_SHORT = 3,
};

struct tiff {
    const uint8_t *data;
    size_t size;
};

/* 0 beyond the end. */
static uint32_t number_at(const struct tiff *t, uint64_t at, unsigned bytes)
{
    uint32_t value = 0;

    for (unsigned i = 0; at + bytes <= t->size && i < bytes; i++) {
        value =
            value << 8 | t->data[at + (t->data[0] == 'M' ? i : bytes - 1 - i)];
    }
    return value;
}

/* A number, or the offset of a text; 0 when the directory has no such tag. */
static uint32_t find(const struct tiff *t, uint64_t directory, unsigned tag)
{
    uint64_t count = directory > 0 ? number_at(t, directory, 2) : 0;

    for (uint64_t i = 0; i < count; i++) {
        uint64_t at = directory + 2 + i * ENTRY_SIZE;

        if (number_at(t, at, 2) == tag) {
            return number_at(t, at + 8,
                             number_at(t, at + 2, 2) == TYPE_SHORT ? 2 : 4);
        }
    }
    return 0;
}

/* Of "2024:07:14 10:15:00". A camera without a clock writes blanks or zeros. */
static uint32_t date_at(const struct tiff *t, uint64_t at)
{
    static const unsigned places[] = {0, 1, 2, 3, 5, 6, 8, 9};
    uint32_t date = 0;

    for (size_t i = 0; i < sizeof places / sizeof *places; i++) {
        uint32_t c = number_at(t, at + places[i], 1);

        if (c < '0' || c > '9') {
            return 0;
        }
        date = date * 10 + (c - '0');
    }
    return date;
}

bool exif_read(const uint8_t *data, size_t size, struct exif *out)
{
    static const char mark[] = "Exif\0";
    struct tiff t;
    uint32_t first, orientation;

    if (size < sizeof mark || memcmp(data, mark, sizeof mark) != 0) {
        return false;
    }
    t = (struct tiff){data + sizeof mark, size - sizeof mark};
    first = number_at(&t, 4, 4);
    orientation = find(&t, first, TAG_ORIENTATION);
    out->orientation = orientation >= 1 && orientation <= 8 ? orientation : 1;
    out->taken = date_at(&t, find(&t, find(&t, first, TAG_EXIF_DIRECTORY),
                                  TAG_DATE_TIME_ORIGINAL));
    return true;
}
