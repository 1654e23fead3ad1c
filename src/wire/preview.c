/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/preview.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "util/buf.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum {
    HEX_LINE = 16,
    TAB = 8,
    ODD_SHARE = 10, /* of so many bytes one may be no text: another encoding */
    TAR_BLOCK = 512,
    ZIP_END = 22, /* bytes of its last record, without a comment */
    ZIP_HEADER_MAX = 46,
    SNIFF = 4096, /* bytes by which desktops guess what a file is */
};

static bool get(const struct preview_file *f, uint64_t at, void *out,
                size_t size)
{
    return at <= f->size && size <= f->size - at &&
           f->fetch(f->arg, at, out, size);
}

/* Returns its columns. */
static int put_safe(struct buf *out, const char *text, size_t length)
{
    char *safe = text_safe(text, length);
    int width = text_width(safe);

    buf_append_text(out, safe);
    free(safe);
    return width;
}

/* ---- Text and bytes ----------------------------------------------------- */

static bool is_text(const char *data, size_t size)
{
    size_t odd = 0;

    for (size_t i = 0; i < size;) {
        uint32_t c = 0;
        size_t length = text_decode(data + i, size - i, &c);

        odd += length == 0 || (c < ' ' && c != '\n' && c != '\r' && c != '\t');
        i += length > 0 ? length : 1;
    }
    return memchr(data, '\0', size) == NULL && odd <= size / ODD_SHARE;
}

static void put_text(struct buf *out, const char *text)
{
    text += strncmp(text, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    while (*text != '\0') {
        size_t length = strcspn(text, "\t\r\n");
        int width = put_safe(out, text, length);

        text += length;
        if (*text == '\t') {
            buf_printf(out, "%*s", TAB - width % TAB, "");
        } else if (text[0] != '\r' || text[1] != '\n') {
            buf_append_text(out, "\n");
        }
        text += *text != '\0';
    }
}

static void put_hex(struct buf *out, const uint8_t *data, size_t size)
{
    for (size_t at = 0; at < size; at += HEX_LINE) {
        char bytes[3 * HEX_LINE + 1] = "", letters[HEX_LINE + 1] = "";

        for (size_t i = 0; i < HEX_LINE && at + i < size; i++) {
            uint8_t c = data[at + i];

            bytes[3 * i] = ' ';
            hex_encode(&c, 1, &bytes[3 * i + 1]);
            letters[i] = (char)(c >= ' ' && c <= '~' ? c : '.');
        }
        buf_printf(out, "%04zx %-48s  %s\n", at, bytes, letters);
    }
}

/* ---- Archives ----------------------------------------------------------- */

/* UINT64_MAX: its size is told elsewhere. */
static void put_member(struct buf *out, uint64_t size, const char *name)
{
    char text[UNITS_TEXT];

    buf_printf(out, "%9s  ", size == UINT64_MAX ? "?" : units_size(size, text));
    put_safe(out, name, strlen(name));
    buf_append_text(out, "\n");
}

static bool get_name(const struct preview_file *f, uint64_t at, uint64_t length,
                     char out[PREVIEW_NAME + 1])
{
    memset(out, 0, PREVIEW_NAME + 1);
    return get(f, at, out,
               length < PREVIEW_NAME ? (size_t)length : PREVIEW_NAME);
}

/* Returns whether that was all, as the other lists do. */
static bool list_tar(struct buf *out, const struct preview_file *f)
{
    char h[TAR_BLOCK], name[PREVIEW_NAME + 1] = "";
    uint64_t at = 0;

    for (int n = 0; n < PREVIEW_MEMBERS && get(f, at, h, sizeof h); n++) {
        uint64_t size;

        if (memcmp(h + 257, "ustar", 5) != 0) {
            return at > 0 && h[0] == '\0';
        }
        h[136] = '\0';
        size = strtoull(h + 124, NULL, 8);
        if (size > f->size || (h[124] & 0x80) != 0) {
            return false;
        }
        at += TAR_BLOCK;
        if (h[156] == 'L') { /* the long name of the next one */
            (void)get_name(f, at, size, name);
        } else if (h[156] != 'x' && h[156] != 'g' && h[156] != 'K') {
            if (name[0] == '\0') {
                snprintf(name, sizeof name, "%.155s%s%.100s", h + 345,
                         h[345] != '\0' ? "/" : "", h);
            }
            put_member(out, size, name);
            name[0] = '\0';
        }
        at += (size + TAR_BLOCK - 1) / TAR_BLOCK * TAR_BLOCK;
    }
    return false;
}

static uint64_t little(const uint8_t *at, int bytes)
{
    uint64_t value = 0;

    while (bytes-- > 0) {
        value = value << 8 | at[bytes];
    }
    return value;
}

/* Where its directory begins; without the end of the file the headers in front
 * of the members must do. */
static uint64_t find_zip_start(const struct preview_file *f)
{
    uint8_t end[ZIP_END], first[4];

    return get(f, f->size - sizeof end, end, sizeof end) &&
                   memcmp(end, "PK\5\6", 4) == 0 &&
                   get(f, little(end + 16, 4), first, sizeof first) &&
                   memcmp(first, "PK\1\2", 4) == 0
               ? little(end + 16, 4)
               : 0;
}

static bool list_zip(struct buf *out, const struct preview_file *f)
{
    uint64_t at = find_zip_start(f);
    bool is_local = at == 0;
    size_t header = is_local ? 30 : ZIP_HEADER_MAX;
    uint8_t h[ZIP_HEADER_MAX];
    const uint8_t *sizes = h + (is_local ? 18 : 20);
    char name[PREVIEW_NAME + 1];

    for (int n = 0; n < PREVIEW_MEMBERS && get(f, at, h, 4); n++) {
        bool is_streamed;
        uint64_t size;

        if (memcmp(h, is_local ? "PK\3\4" : "PK\1\2", 4) != 0) {
            return memcmp(h, is_local ? "PK\1\2" : "PK\5\6", 4) == 0;
        }
        if (!get(f, at, h, header) ||
            !get_name(f, at + header, little(sizes + 8, 2), name)) {
            return false;
        }
        is_streamed = is_local && (h[6] & 8) != 0;
        size = little(sizes + 4, 4);
        put_member(out, is_streamed || size == UINT32_MAX ? UINT64_MAX : size,
                   name);
        if (is_streamed) {
            return false;
        }
        at += header + little(sizes + 8, 2) + little(sizes + 10, 2) +
              (is_local ? little(sizes, 4) : little(sizes + 12, 2));
    }
    return false;
}

static enum preview_kind put_any(struct buf *out, const struct preview_file *f,
                                 const char *head, size_t size)
{
    bool is_all =
        strncmp(head, "PK\3\4", 4) == 0 ? list_zip(out, f) : list_tar(out, f);

    if (buf_length(out) > 0) {
        buf_append_text(out, is_all ? "" : "...\n");
        return PREVIEW_ARCHIVE;
    }
    if (is_text(head, size)) {
        put_text(out, head);
        return PREVIEW_TEXT;
    }
    put_hex(out, (const uint8_t *)head, size);
    return PREVIEW_HEX;
}

char *preview_make(const struct preview_file *f, enum preview_kind *kind)
{
    size_t size = f->size < PREVIEW_BYTES ? (size_t)f->size : PREVIEW_BYTES;
    char *head = mem_calloc(size + 1, 1), *text = NULL;
    struct buf out;

    buf_init(&out, PREVIEW_TEXT_MAX);
    if (get(f, 0, head, size)) {
        *kind = put_any(&out, f, head, size);
        text = buf_length(&out) == 0
                   ? mem_strdup("")
                   : mem_strndup((char *)buf_head(&out), buf_length(&out));
    }
    buf_close(&out);
    free(head);
    return text;
}

/* ---- What may be opened ------------------------------------------------- */

/* Nobody knows all that a desktop runs, so what it only shows is listed. Pages
 * and drawings with scripts, and documents with macros, are not. */
static bool has_document_name(const char *name)
{
    static const char endings[] =
        " 3gp 7z aac aiff arw avi avif bmp bz2 cbz cr2 cr3 csv djvu dng docx "
        "epub flac gif gpx gz heic ics jpeg jpg json jxl log m4a m4v md mkv "
        "mov mp3 mp4 mpeg mpg mts nef odg odp ods odt oga ogg ogv opus pdf png "
        "pptx rar srt tar tgz tif tiff txt vcf wav webm webp wma wmv xlsx xz "
        "zip zst ";
    const char *dot = strrchr(name, '.');
    char word[8];

    return dot != NULL && strchr(dot, ' ') == NULL &&
           snprintf(word, sizeof word, " %s ", dot + 1) < (int)sizeof word &&
           strcasestr(endings, word) != NULL;
}

bool preview_is_document(const struct preview_file *f, const char *name)
{
    static const char *const starts[] = {"\177ELF", "#!", "MZ"};
    static const char *const words[] = {"[Desktop Entry]", "<html", "<script",
                                        "<svg"};
    char head[SNIFF + 1] = "";
    bool is_document =
        has_document_name(name) &&
        get(f, 0, head, f->size < SNIFF ? (size_t)f->size : SNIFF);

    for (size_t i = 0; i < sizeof starts / sizeof starts[0]; i++) {
        is_document &= strncmp(head, starts[i], strlen(starts[i])) != 0;
    }
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        is_document &= strcasestr(head, words[i]) == NULL;
    }
    return is_document;
}
