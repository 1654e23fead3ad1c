/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/filetype.h"

#include <string.h>

#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/textfile.h"

#define JPEG_MAGIC "\xff\xd8\xff"
#define SEVEN_ZIP_MAGIC "7z\xbc\xaf"

enum family { PICTURE, FILM, SOUND, DOCUMENT, ARCHIVE, PROGRAM };

/* The first match counts. */
static const struct {
    const char *magic, *format;
    unsigned offset;
    enum family family;
} types[] = {
    {JPEG_MAGIC, "JPEG", 0, PICTURE},
    {"\x89PNG", "PNG", 0, PICTURE},
    {"GIF8", "GIF", 0, PICTURE},
    {"WEBP", "WebP", 8, PICTURE},
    {"II*", "TIFF/RAW", 0, PICTURE},
    {"ftypcrx", "RAW", 4, PICTURE},
    {"ftyphei", "HEIC", 4, PICTURE},
    {"ftypmif1", "HEIF", 4, PICTURE},
    {"ftypavif", "AVIF", 4, PICTURE},
    {"ftypM4A", "M4A", 4, SOUND},
    {"ftypqt", "QuickTime", 4, FILM},
    {"ftyp", "MP4", 4, FILM},
    {"\x1a\x45\xdf\xa3", "Matroska", 0, FILM},
    {"AVI ", "AVI", 8, FILM},
    {"ID3", "MP3", 0, SOUND},
    {"fLaC", "FLAC", 0, SOUND},
    {"OggS", "Ogg", 0, SOUND},
    {"WAVE", "WAV", 8, SOUND},
    {"%PDF-", "PDF", 0, DOCUMENT},
    {"\xd0\xcf\x11\xe0", "Office", 0, DOCUMENT},
    {"\x1f\x8b\x08", "gzip", 0, ARCHIVE},
    {"\3757zXZ", "xz", 0, ARCHIVE},
    {"\x28\xb5\x2f\xfd", "zstd", 0, ARCHIVE},
    {SEVEN_ZIP_MAGIC, "7z", 0, ARCHIVE},
    {"Rar!", "RAR", 0, ARCHIVE},
    {"\177ELF", "Linux", 0, PROGRAM},
    {"MZ\x90", "Windows", 0, PROGRAM},
};

/* Formats that have no description. */
static const struct {
    const char *magic;
    unsigned offset;
} others[] = {
    {"ustar", 257},
    {"BZh", 0},
    {"\x04\x22\x4d\x18", 0} /* LZ4 */,
    {"LZIP", 0},
    {"\x1f\x9d", 0} /* compress */,
    {"\x78\x9c", 0} /* zlib */,
    {"!<arch>", 0},
    {"07070", 0} /* cpio */,
    {"hsqs", 0} /* SquashFS */,
    {"SQLite format 3", 0},
    {"DUCK", 8},
    {"PAR1", 0} /* Parquet */,
    {"ARROW1", 0},
    {"ORC", 0},
    {"Obj\x01", 0} /* Avro */,
    {"\x89HDF", 0},
    {"CDF", 0},
    {"\x93NUMPY", 0},
    {"MATLAB", 0},
    {"DICM", 128},
    {"BM", 0},
    {"P5\n", 0},
    {"P6\n", 0},
    {"\xff\x0a", 0} /* JPEG XL */,
    {"JXL ", 4},
    {"jP  ", 4} /* JPEG 2000 */,
    {"8BPS", 0},
    {"AT&TFORM", 0} /* DjVu */,
    {"RIFF", 0},
    {"FORM", 0} /* AIFF */,
    {"MThd", 0},
    {"wvpk", 0},
    {"FLV", 0},
    {"\x30\x26\xb2\x75", 0} /* ASF */,
};

static char *describe(enum family family, const char *format)
{
    return mem_printf(family == PICTURE    ? _("%s picture")
                      : family == FILM     ? _("%s film")
                      : family == SOUND    ? _("%s recording")
                      : family == DOCUMENT ? _("%s document")
                      : family == ARCHIVE  ? _("%s archive")
                                           : _("%s program"),
                      format);
}

char *filetype_describe(const uint8_t head[FILETYPE_BYTES])
{
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        if (memcmp(head + types[i].offset, types[i].magic,
                   strlen(types[i].magic)) == 0) {
            return describe(types[i].family, types[i].format);
        }
    }
    return NULL;
}

bool filetype_is_jpeg(const uint8_t head[FILETYPE_BYTES])
{
    return memcmp(head, JPEG_MAGIC, sizeof JPEG_MAGIC - 1) == 0;
}

/* `magic` is a literal, which may hold zeros. */
#define BEGINS(head, magic) (memcmp(head, magic, sizeof(magic) - 1) == 0)

static bool has_magic(const uint8_t *head, const char *magic, unsigned offset)
{
    return memcmp(head + offset, magic, strlen(magic)) == 0;
}

bool filetype_is_known(const uint8_t *data, size_t size)
{
    enum { ZIP_FLAGS = 6, ZIP_ENCRYPTED = 1, HEAD_BYTES = 512 };
    uint8_t head[HEAD_BYTES] = {0};
    bool is_known;

    memcpy(head, data, size < sizeof head ? size : sizeof head);
    if (BEGINS(head, "PK\3\4")) {
        return (head[ZIP_FLAGS] & ZIP_ENCRYPTED) == 0;
    }
    is_known = BEGINS(head, "MM\0*") ||                       /* TIFF */
               BEGINS(head, "\x5d\0\0") ||                    /* LZMA */
               (head[0] == 0xff && (head[1] & 0xe0) == 0xe0); /* MP3, AAC */
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        is_known |= has_magic(head, types[i].magic, types[i].offset);
    }
    for (size_t i = 0; i < sizeof others / sizeof others[0]; i++) {
        is_known |= has_magic(head, others[i].magic, others[i].offset);
    }
    return is_known;
}

/* The methods of an archive of several files may be compressed, and not seen.
 */
bool filetype_is_encrypted_7z(const uint8_t head[FILETYPE_BYTES],
                              const uint8_t *tail, size_t size)
{
    static const uint8_t aes[] = {0x06, 0xf1, 0x07, 0x01};

    return BEGINS(head, SEVEN_ZIP_MAGIC) &&
           memmem(tail, size, aes, sizeof aes) != NULL;
}

static bool has_prefix(const char *text, const char *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

/* Short words and columns of numbers have the same alphabet. */
static bool is_encoded(const char *text)
{
    enum { ENCODED_MIN = 16 /* characters of the first line */ };
    static const char alphabet[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                   "abcdefghijklmnopqrstuvwxyz"
                                   "0123456789+/-_=\n";

    if (has_prefix(text, "-----BEGIN PGP MESSAGE") ||
        has_prefix(text, "-----BEGIN AGE ENCRYPTED") ||
        has_prefix(text, "-----BEGIN PKCS7") ||
        has_prefix(text, "-----BEGIN CMS")) {
        return true;
    }
    return text[strspn(text, alphabet)] == '\0' &&
           text[strspn(text, "0123456789-\n")] != '\0' &&
           strcspn(text, "\n") >= ENCODED_MIN;
}

int filetype_utf16_high_byte(const uint8_t *data, size_t size)
{
    enum { HEAD = 128 };
    const size_t count = size < HEAD ? size : HEAD;
    size_t zeros[2] = {0, 0};

    if (size >= 2 && data[0] + data[1] == 0xff + 0xfe) {
        return data[0] == 0xff;
    }
    for (size_t i = 0; i < count; i++) {
        zeros[i % 2] += data[i] == 0;
    }
    for (int high = 0; high < 2; high++) {
        if (4 * zeros[high] > count && zeros[high] > 4 * zeros[1 - high]) {
            return high;
        }
    }
    return -1;
}

/* Write a byte for each code unit: ASCII as it is, '?' for other characters,
 * and 0 where a surrogate lacks its partner. Returns the length. */
static size_t outline_utf16(const uint8_t *data, size_t size, int high,
                            char *out)
{
    bool needs_low = false;
    size_t length = 0;

    for (size_t at = 0; at + 1 < size; at += 2) {
        const unsigned unit =
            256u * data[at + (size_t)high] + data[at + 1 - (size_t)high];

        if (needs_low != ((unit & 0xfc00) == 0xdc00)) {
            out[length++] = '\0';
        } else if (unit != 0xfeff) {
            out[length++] = (char)(unit < 0x80 ? unit : '?');
        }
        needs_low = (unit & 0xfc00) == 0xd800;
    }
    return length;
}

bool filetype_is_text(const uint8_t *data, size_t size)
{
    enum { NOISE_MAX = 64 /* longer noise has a control character */ };
    const int high_byte = filetype_utf16_high_byte(data, size);
    char text[FILETYPE_SAMPLE + 1];
    size_t length = size < FILETYPE_SAMPLE ? size : FILETYPE_SAMPLE, high = 0;

    if (high_byte >= 0) {
        length = outline_utf16(data, length, high_byte, text);
    } else {
        memcpy(text, data, length);
    }
    length = textfile_normalize(text, length, NULL);
    text[length] = '\0';
    for (size_t i = 0; i < length; i++) {
        if (text[i] == '\0' || ((uint8_t)text[i] < ' ' &&
                                strchr("\t\n\f\x1a\x1b", text[i]) == NULL)) {
            return false;
        }
        high += (uint8_t)text[i] >= 0x80;
    }
    return length > 0 && !is_encoded(text) &&
           (length > NOISE_MAX || 4 * high <= length ||
            text_is_utf8(text, length));
}
