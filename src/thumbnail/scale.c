/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "thumbnail/scale.h"

#include <assert.h>
#include <jerror.h>
#include <jpeglib.h>
#include <setjmp.h>
#include <stdlib.h>

#include "thumbnail/exif.h"
#include "wire/thumbmsg.h"

enum {
    QUALITY = 75,
    COLOURS = 3,
    COLOUR_PROFILE_MAX = 8192, /* bytes; those of phones have about 550 */
    SEGMENT_MAX = 65535,
};

struct scaler {
    struct jpeg_decompress_struct in;
    struct jpeg_compress_struct out;
    struct jpeg_error_mgr errors;
    jmp_buf failed;
    bool is_damaged;
    struct exif exif;
    JOCTET *profile;
    unsigned profile_size;
    unsigned wanted; /* pixels: one of the sizes of scale.h */

    unsigned step;          /* a square of so many decoded pixels becomes one */
    unsigned left, top;     /* decoded pixels that are cropped */
    unsigned width, height; /* of the result, before it is turned */
    JSAMPARRAY rows;        /* of the result, upright */
};

static void on_error(j_common_ptr jpeg)
{
    struct scaler *s = jpeg->client_data;

    longjmp(s->failed, 1);
}

/* Sound photos cause other warnings, such as for bytes between segments. */
static void on_message(j_common_ptr jpeg, int level)
{
    struct scaler *s = jpeg->client_data;
    const int code = jpeg->err->msg_code;

    (void)level;
    s->is_damaged |= code == JWRN_HIT_MARKER || code == JWRN_HUFF_BAD_CODE ||
                     code == JWRN_MUST_RESYNC;
}

static unsigned smaller(unsigned a, unsigned b)
{
    return a < b ? a : b;
}

static unsigned larger(unsigned a, unsigned b)
{
    return a > b ? a : b;
}

static void read_header(struct scaler *s)
{
    jpeg_saved_marker_ptr m;

    jpeg_save_markers(&s->in, JPEG_APP0 + 1, SEGMENT_MAX);
    jpeg_save_markers(&s->in, JPEG_APP0 + 2, SEGMENT_MAX);
    (void)jpeg_read_header(&s->in, TRUE);
    m = s->in.marker_list;
    while (m != NULL && !exif_read(m->data, m->data_length, &s->exif)) {
        m = m->next;
    }
    if (s->in.out_color_space == JCS_RGB) {
        (void)jpeg_read_icc_profile(&s->in, &s->profile, &s->profile_size);
    } else if (s->in.out_color_space != JCS_CMYK) {
        s->in.out_color_space = JCS_RGB;
    }
}

/* The decoder scales by eighths; averaging does the rest. */
static void choose_size(struct scaler *s)
{
    unsigned wanted = s->wanted;
    bool is_tile = wanted == SCALE_TILE;
    unsigned side =
        (is_tile ? smaller : larger)(s->in.image_width, s->in.image_height);
    unsigned shorter;

    s->in.scale_num = smaller((8 * wanted + side - 1) / side, 8);
    s->in.scale_denom = 8;
    jpeg_calc_output_dimensions(&s->in);
    shorter = smaller(s->in.output_width, s->in.output_height);
    s->step = larger(smaller(side / (8 * wanted), shorter), 1);
    s->width = (is_tile ? shorter : s->in.output_width) / s->step;
    s->height = (is_tile ? shorter : s->in.output_height) / s->step;
    s->left = (s->in.output_width - s->width * s->step) / 2;
    s->top = (s->in.output_height - s->height * s->step) / 2;
    s->out.image_width = s->exif.orientation > 4 ? s->height : s->width;
    s->out.image_height = s->exif.orientation > 4 ? s->width : s->height;
}

static JSAMPLE *upright_pixel(const struct scaler *s, size_t x, size_t y)
{
    unsigned o = s->exif.orientation;

    x = o == 2 || o == 3 || o == 7 || o == 8 ? s->width - 1 - x : x;
    y = o == 3 || o == 4 || o == 6 || o == 7 ? s->height - 1 - y : y;
    return o > 4 ? &s->rows[x][y * COLOURS] : &s->rows[y][x * COLOURS];
}

/* Four components are CMYK, which files hold inverted. */
static void average(const struct scaler *s, JSAMPARRAY band, size_t x,
                    JSAMPLE *out)
{
    size_t size = (size_t)s->in.output_components;
    unsigned red = 0, green = 0, blue = 0,
             total = s->step * s->step * MAXJSAMPLE;

    assert(s->step > 0);
    for (unsigned row = 0; row < s->step; row++) {
        const JSAMPLE *p = &band[row][(s->left + x * s->step) * size];

        for (unsigned column = 0; column < s->step; column++, p += size) {
            unsigned white = size > COLOURS ? p[COLOURS] : MAXJSAMPLE;

            red += p[0] * white;
            green += p[1] * white;
            blue += p[2] * white;
        }
    }
    out[0] = (JSAMPLE)(red / total);
    out[1] = (JSAMPLE)(green / total);
    out[2] = (JSAMPLE)(blue / total);
}

/* They are freed with the decoder. */
static JSAMPARRAY new_rows(struct scaler *s, unsigned samples, unsigned count)
{
    return s->in.mem->alloc_sarray((j_common_ptr)&s->in, JPOOL_IMAGE, samples,
                                   count);
}

static void decode(struct scaler *s)
{
    JSAMPARRAY band = new_rows(
        s, s->in.output_width * (unsigned)s->in.output_components, s->step);

    s->rows = new_rows(s, s->out.image_width * COLOURS, s->out.image_height);
    (void)jpeg_start_decompress(&s->in);
    for (unsigned y = 0; y < s->top; y++) {
        (void)jpeg_read_scanlines(&s->in, band, 1);
    }
    for (unsigned y = 0; y < s->height; y++) {
        for (unsigned row = 0; row < s->step; row++) {
            (void)jpeg_read_scanlines(&s->in, &band[row], 1);
        }
        for (unsigned x = 0; x < s->width; x++) {
            average(s, band, x, upright_pixel(s, x, y));
        }
    }
}

static void encode(struct scaler *s)
{
    s->out.input_components = COLOURS;
    s->out.in_color_space = JCS_RGB;
    jpeg_set_defaults(&s->out);
    jpeg_set_quality(&s->out, QUALITY, TRUE);
    jpeg_simple_progression(&s->out);
    jpeg_start_compress(&s->out, TRUE);
    if (s->profile_size > 0 && s->profile_size <= COLOUR_PROFILE_MAX) {
        jpeg_write_icc_profile(&s->out, s->profile, s->profile_size);
    }
    (void)jpeg_write_scanlines(&s->out, s->rows, s->out.image_height);
    jpeg_finish_compress(&s->out); /* which flushes */
}

static bool write_pixels(const struct scaler *s, FILE *out)
{
    const struct thumbmsg_size size = {s->out.image_width, s->out.image_height};
    bool is_written = fwrite(&size, sizeof size, 1, out) == 1;

    for (unsigned y = 0; is_written && y < size.height; y++) {
        is_written = fwrite(s->rows[y], COLOURS, size.width, out) == size.width;
    }
    return is_written && fflush(out) == 0;
}

/* Not inlined: a longjmp() may spoil the locals of the frame that it goes to.
 */
__attribute__((noinline)) static bool convert(struct scaler *s, FILE *in,
                                              FILE *out)
{
    struct thumbmsg_head head;

    if (setjmp(s->failed) != 0) {
        return false;
    }
    jpeg_create_decompress(&s->in);
    jpeg_create_compress(&s->out);
    jpeg_stdio_src(&s->in, in);
    jpeg_stdio_dest(&s->out, out);
    read_header(s);
    if ((uint64_t)s->in.image_width * s->in.image_height > SCALE_PIXELS_MAX) {
        return false;
    }
    choose_size(s);
    decode(s);
    if (s->wanted == SCALE_TERMINAL) {
        return write_pixels(s, out);
    }
    head = (struct thumbmsg_head){.taken = s->exif.taken,
                                  .is_damaged = s->is_damaged};
    if (fwrite(&head, sizeof head, 1, out) != 1) {
        return false;
    }
    encode(s);
    return true;
}

static bool scale(FILE *in, unsigned wanted, FILE *out)
{
    struct scaler s = {.exif.orientation = 1, .wanted = wanted};
    bool is_done;

    s.in.err = s.out.err = jpeg_std_error(&s.errors);
    s.in.client_data = s.out.client_data = &s;
    s.errors.error_exit = on_error;
    s.errors.emit_message = on_message;
    is_done = convert(&s, in, out);
    jpeg_destroy_compress(&s.out);
    jpeg_destroy_decompress(&s.in);
    free(s.profile);
    return is_done;
}

bool scale_jpeg(FILE *in, bool is_tile, FILE *out)
{
    return scale(in, is_tile ? SCALE_TILE : SCALE_SCREEN, out);
}

bool scale_to_pixels(FILE *in, FILE *out)
{
    return scale(in, SCALE_TERMINAL, out);
}
