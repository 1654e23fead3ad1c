/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/text.h"

#include <iconv.h>
#include <stdlib.h>
#include <string.h>
#include <utf8proc.h>
#include <wchar.h>

#include "util/mem.h"

enum {
    TEXT_REPLACEMENT = 0xfffd, /* shown in place of what is not */
    TEXT_MARKS_MAX = 2, /* combining marks on a character; more of them climb
                           into other lines */
};

struct range {
    uint32_t first, last;
};

/* Never shown raw, in ascending order. Unicode 14: categories Cc, Cf (without
 * the visible Arabic signs), Zl, Zp and Co, what has no width and is no mark,
 * and the fillers, which look like nothing at all. The noncharacters at the
 * end of each plane are tested apart. */
static const struct range hostile_ranges[] = {
    {0x0, 0x1f},         {0x7f, 0x9f},       {0xad, 0xad},
    {0x34f, 0x34f},      {0x61c, 0x61c},     {0x115f, 0x1160},
    {0x17b4, 0x17b5},    {0x180e, 0x180e},   {0x200b, 0x200f},
    {0x2028, 0x202e},    {0x2060, 0x206f},   {0x3164, 0x3164},
    {0xe000, 0xf8ff},    {0xfdd0, 0xfdef},   {0xfeff, 0xfeff},
    {0xffa0, 0xffa0},    {0xfff0, 0xfffb},   {0x13430, 0x1343f},
    {0x1bca0, 0x1bca3},  {0x1d173, 0x1d17a}, {0xe0000, 0xe0fff},
    {0xf0000, 0x10ffff},
};

/* Unicode 14 categories Mn and Me, in ascending order. A table of our own,
 * because wcwidth() knows them in some locales only. */
static const struct range mark_ranges[] = {
    {0x300, 0x34e},     {0x350, 0x36f},     {0x483, 0x489},
    {0x591, 0x5bd},     {0x5bf, 0x5bf},     {0x5c1, 0x5c2},
    {0x5c4, 0x5c5},     {0x5c7, 0x5c7},     {0x610, 0x61a},
    {0x64b, 0x65f},     {0x670, 0x670},     {0x6d6, 0x6dc},
    {0x6df, 0x6e4},     {0x6e7, 0x6e8},     {0x6ea, 0x6ed},
    {0x711, 0x711},     {0x730, 0x74a},     {0x7a6, 0x7b0},
    {0x7eb, 0x7f3},     {0x7fd, 0x7fd},     {0x816, 0x819},
    {0x81b, 0x823},     {0x825, 0x827},     {0x829, 0x82d},
    {0x859, 0x85b},     {0x898, 0x89f},     {0x8ca, 0x8e1},
    {0x8e3, 0x902},     {0x93a, 0x93a},     {0x93c, 0x93c},
    {0x941, 0x948},     {0x94d, 0x94d},     {0x951, 0x957},
    {0x962, 0x963},     {0x981, 0x981},     {0x9bc, 0x9bc},
    {0x9c1, 0x9c4},     {0x9cd, 0x9cd},     {0x9e2, 0x9e3},
    {0x9fe, 0x9fe},     {0xa01, 0xa02},     {0xa3c, 0xa3c},
    {0xa41, 0xa42},     {0xa47, 0xa48},     {0xa4b, 0xa4d},
    {0xa51, 0xa51},     {0xa70, 0xa71},     {0xa75, 0xa75},
    {0xa81, 0xa82},     {0xabc, 0xabc},     {0xac1, 0xac5},
    {0xac7, 0xac8},     {0xacd, 0xacd},     {0xae2, 0xae3},
    {0xafa, 0xaff},     {0xb01, 0xb01},     {0xb3c, 0xb3c},
    {0xb3f, 0xb3f},     {0xb41, 0xb44},     {0xb4d, 0xb4d},
    {0xb55, 0xb56},     {0xb62, 0xb63},     {0xb82, 0xb82},
    {0xbc0, 0xbc0},     {0xbcd, 0xbcd},     {0xc00, 0xc00},
    {0xc04, 0xc04},     {0xc3c, 0xc3c},     {0xc3e, 0xc40},
    {0xc46, 0xc48},     {0xc4a, 0xc4d},     {0xc55, 0xc56},
    {0xc62, 0xc63},     {0xc81, 0xc81},     {0xcbc, 0xcbc},
    {0xcbf, 0xcbf},     {0xcc6, 0xcc6},     {0xccc, 0xccd},
    {0xce2, 0xce3},     {0xd00, 0xd01},     {0xd3b, 0xd3c},
    {0xd41, 0xd44},     {0xd4d, 0xd4d},     {0xd62, 0xd63},
    {0xd81, 0xd81},     {0xdca, 0xdca},     {0xdd2, 0xdd4},
    {0xdd6, 0xdd6},     {0xe31, 0xe31},     {0xe34, 0xe3a},
    {0xe47, 0xe4e},     {0xeb1, 0xeb1},     {0xeb4, 0xebc},
    {0xec8, 0xecd},     {0xf18, 0xf19},     {0xf35, 0xf35},
    {0xf37, 0xf37},     {0xf39, 0xf39},     {0xf71, 0xf7e},
    {0xf80, 0xf84},     {0xf86, 0xf87},     {0xf8d, 0xf97},
    {0xf99, 0xfbc},     {0xfc6, 0xfc6},     {0x102d, 0x1030},
    {0x1032, 0x1037},   {0x1039, 0x103a},   {0x103d, 0x103e},
    {0x1058, 0x1059},   {0x105e, 0x1060},   {0x1071, 0x1074},
    {0x1082, 0x1082},   {0x1085, 0x1086},   {0x108d, 0x108d},
    {0x109d, 0x109d},   {0x135d, 0x135f},   {0x1712, 0x1714},
    {0x1732, 0x1733},   {0x1752, 0x1753},   {0x1772, 0x1773},
    {0x17b7, 0x17bd},   {0x17c6, 0x17c6},   {0x17c9, 0x17d3},
    {0x17dd, 0x17dd},   {0x180b, 0x180d},   {0x180f, 0x180f},
    {0x1885, 0x1886},   {0x18a9, 0x18a9},   {0x1920, 0x1922},
    {0x1927, 0x1928},   {0x1932, 0x1932},   {0x1939, 0x193b},
    {0x1a17, 0x1a18},   {0x1a1b, 0x1a1b},   {0x1a56, 0x1a56},
    {0x1a58, 0x1a5e},   {0x1a60, 0x1a60},   {0x1a62, 0x1a62},
    {0x1a65, 0x1a6c},   {0x1a73, 0x1a7c},   {0x1a7f, 0x1a7f},
    {0x1ab0, 0x1ace},   {0x1b00, 0x1b03},   {0x1b34, 0x1b34},
    {0x1b36, 0x1b3a},   {0x1b3c, 0x1b3c},   {0x1b42, 0x1b42},
    {0x1b6b, 0x1b73},   {0x1b80, 0x1b81},   {0x1ba2, 0x1ba5},
    {0x1ba8, 0x1ba9},   {0x1bab, 0x1bad},   {0x1be6, 0x1be6},
    {0x1be8, 0x1be9},   {0x1bed, 0x1bed},   {0x1bef, 0x1bf1},
    {0x1c2c, 0x1c33},   {0x1c36, 0x1c37},   {0x1cd0, 0x1cd2},
    {0x1cd4, 0x1ce0},   {0x1ce2, 0x1ce8},   {0x1ced, 0x1ced},
    {0x1cf4, 0x1cf4},   {0x1cf8, 0x1cf9},   {0x1dc0, 0x1dff},
    {0x20d0, 0x20f0},   {0x2cef, 0x2cf1},   {0x2d7f, 0x2d7f},
    {0x2de0, 0x2dff},   {0x302a, 0x302d},   {0x3099, 0x309a},
    {0xa66f, 0xa672},   {0xa674, 0xa67d},   {0xa69e, 0xa69f},
    {0xa6f0, 0xa6f1},   {0xa802, 0xa802},   {0xa806, 0xa806},
    {0xa80b, 0xa80b},   {0xa825, 0xa826},   {0xa82c, 0xa82c},
    {0xa8c4, 0xa8c5},   {0xa8e0, 0xa8f1},   {0xa8ff, 0xa8ff},
    {0xa926, 0xa92d},   {0xa947, 0xa951},   {0xa980, 0xa982},
    {0xa9b3, 0xa9b3},   {0xa9b6, 0xa9b9},   {0xa9bc, 0xa9bd},
    {0xa9e5, 0xa9e5},   {0xaa29, 0xaa2e},   {0xaa31, 0xaa32},
    {0xaa35, 0xaa36},   {0xaa43, 0xaa43},   {0xaa4c, 0xaa4c},
    {0xaa7c, 0xaa7c},   {0xaab0, 0xaab0},   {0xaab2, 0xaab4},
    {0xaab7, 0xaab8},   {0xaabe, 0xaabf},   {0xaac1, 0xaac1},
    {0xaaec, 0xaaed},   {0xaaf6, 0xaaf6},   {0xabe5, 0xabe5},
    {0xabe8, 0xabe8},   {0xabed, 0xabed},   {0xfb1e, 0xfb1e},
    {0xfe00, 0xfe0f},   {0xfe20, 0xfe2f},   {0x101fd, 0x101fd},
    {0x102e0, 0x102e0}, {0x10376, 0x1037a}, {0x10a01, 0x10a03},
    {0x10a05, 0x10a06}, {0x10a0c, 0x10a0f}, {0x10a38, 0x10a3a},
    {0x10a3f, 0x10a3f}, {0x10ae5, 0x10ae6}, {0x10d24, 0x10d27},
    {0x10eab, 0x10eac}, {0x10f46, 0x10f50}, {0x10f82, 0x10f85},
    {0x11001, 0x11001}, {0x11038, 0x11046}, {0x11070, 0x11070},
    {0x11073, 0x11074}, {0x1107f, 0x11081}, {0x110b3, 0x110b6},
    {0x110b9, 0x110ba}, {0x110c2, 0x110c2}, {0x11100, 0x11102},
    {0x11127, 0x1112b}, {0x1112d, 0x11134}, {0x11173, 0x11173},
    {0x11180, 0x11181}, {0x111b6, 0x111be}, {0x111c9, 0x111cc},
    {0x111cf, 0x111cf}, {0x1122f, 0x11231}, {0x11234, 0x11234},
    {0x11236, 0x11237}, {0x1123e, 0x1123e}, {0x112df, 0x112df},
    {0x112e3, 0x112ea}, {0x11300, 0x11301}, {0x1133b, 0x1133c},
    {0x11340, 0x11340}, {0x11366, 0x1136c}, {0x11370, 0x11374},
    {0x11438, 0x1143f}, {0x11442, 0x11444}, {0x11446, 0x11446},
    {0x1145e, 0x1145e}, {0x114b3, 0x114b8}, {0x114ba, 0x114ba},
    {0x114bf, 0x114c0}, {0x114c2, 0x114c3}, {0x115b2, 0x115b5},
    {0x115bc, 0x115bd}, {0x115bf, 0x115c0}, {0x115dc, 0x115dd},
    {0x11633, 0x1163a}, {0x1163d, 0x1163d}, {0x1163f, 0x11640},
    {0x116ab, 0x116ab}, {0x116ad, 0x116ad}, {0x116b0, 0x116b5},
    {0x116b7, 0x116b7}, {0x1171d, 0x1171f}, {0x11722, 0x11725},
    {0x11727, 0x1172b}, {0x1182f, 0x11837}, {0x11839, 0x1183a},
    {0x1193b, 0x1193c}, {0x1193e, 0x1193e}, {0x11943, 0x11943},
    {0x119d4, 0x119d7}, {0x119da, 0x119db}, {0x119e0, 0x119e0},
    {0x11a01, 0x11a0a}, {0x11a33, 0x11a38}, {0x11a3b, 0x11a3e},
    {0x11a47, 0x11a47}, {0x11a51, 0x11a56}, {0x11a59, 0x11a5b},
    {0x11a8a, 0x11a96}, {0x11a98, 0x11a99}, {0x11c30, 0x11c36},
    {0x11c38, 0x11c3d}, {0x11c3f, 0x11c3f}, {0x11c92, 0x11ca7},
    {0x11caa, 0x11cb0}, {0x11cb2, 0x11cb3}, {0x11cb5, 0x11cb6},
    {0x11d31, 0x11d36}, {0x11d3a, 0x11d3a}, {0x11d3c, 0x11d3d},
    {0x11d3f, 0x11d45}, {0x11d47, 0x11d47}, {0x11d90, 0x11d91},
    {0x11d95, 0x11d95}, {0x11d97, 0x11d97}, {0x11ef3, 0x11ef4},
    {0x16af0, 0x16af4}, {0x16b30, 0x16b36}, {0x16f4f, 0x16f4f},
    {0x16f8f, 0x16f92}, {0x16fe4, 0x16fe4}, {0x1bc9d, 0x1bc9e},
    {0x1cf00, 0x1cf2d}, {0x1cf30, 0x1cf46}, {0x1d167, 0x1d169},
    {0x1d17b, 0x1d182}, {0x1d185, 0x1d18b}, {0x1d1aa, 0x1d1ad},
    {0x1d242, 0x1d244}, {0x1da00, 0x1da36}, {0x1da3b, 0x1da6c},
    {0x1da75, 0x1da75}, {0x1da84, 0x1da84}, {0x1da9b, 0x1da9f},
    {0x1daa1, 0x1daaf}, {0x1e000, 0x1e006}, {0x1e008, 0x1e018},
    {0x1e01b, 0x1e021}, {0x1e023, 0x1e024}, {0x1e026, 0x1e02a},
    {0x1e130, 0x1e136}, {0x1e2ae, 0x1e2ae}, {0x1e2ec, 0x1e2ef},
    {0x1e8d0, 0x1e8d6}, {0x1e944, 0x1e94a},
};

#define RANGE_COUNT(table) (sizeof(table) / sizeof((table)[0]))

static bool is_in(const struct range *table, size_t count, uint32_t character)
{
    size_t low = 0;
    size_t high = count;

    while (low < high) {
        size_t middle = low + (high - low) / 2;

        if (character > table[middle].last) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < count && character >= table[low].first;
}

static bool is_mark(uint32_t character)
{
    return character >= 0x300 &&
           is_in(mark_ranges, RANGE_COUNT(mark_ranges), character);
}

bool text_is_blank(uint32_t character)
{
    return character == ' ' || character == '\t' || character == 0xa0 ||
           character == 0x1680 ||
           (character >= 0x2000 && character <= 0x200a) ||
           character == 0x202f || character == 0x205f || character == 0x2800 ||
           character == 0x3000;
}

size_t text_decode(const char *text, size_t length, uint32_t *character)
{
    const utf8proc_uint8_t *bytes = (const utf8proc_uint8_t *)text;
    utf8proc_int32_t value;
    utf8proc_ssize_t size;

    if (bytes[0] < 0x80) { /* the usual case saves a call */
        *character = bytes[0];
        return 1;
    }
    size = utf8proc_iterate(bytes, (utf8proc_ssize_t)length, &value);
    if (size <= 0) {
        return 0;
    }
    *character = (uint32_t)value;
    return (size_t)size;
}

size_t text_encode(uint32_t character, char out[4])
{
    if (character < 0x80) {
        out[0] = (char)character;
        return 1;
    }
    return (size_t)utf8proc_encode_char((utf8proc_int32_t)character,
                                        (utf8proc_uint8_t *)out);
}

bool text_equal(const char *a, const char *b)
{
    return a == b || (a != NULL && b != NULL && strcmp(a, b) == 0);
}

/* Nearly all text is, and needs no table. */
static bool is_plain(uint32_t character)
{
    return character >= ' ' && character <= '~';
}

bool text_is_utf8(const char *text, size_t length)
{
    size_t at = 0;

    while (at < length) {
        uint32_t character;
        size_t size = is_plain((unsigned char)text[at])
                          ? 1
                          : text_decode(text + at, length - at, &character);

        if (size == 0) {
            return false;
        }
        at += size;
    }
    return true;
}

char *text_convert(const char *data, size_t size, const char *encoding)
{
    enum { GROWTH = 4 /* a byte becomes at most one character */ };
    iconv_t converter = iconv_open("UTF-8", encoding);
    size_t room = GROWTH * size;
    char *copy, *from, *out, *to;

    if ((intptr_t)converter == -1) {
        return NULL;
    }
    from = copy = mem_dup(data, size); /* iconv() takes no const */
    to = out = mem_calloc(room + 1, 1);
    /* The second call flushes a letter that waits for a combining mark. */
    if (iconv(converter, &from, &size, &to, &room) == (size_t)-1 ||
        iconv(converter, NULL, NULL, &to, &room) == (size_t)-1 ||
        out + strlen(out) != to) {
        mem_set_string(&out, NULL);
    }
    iconv_close(converter);
    free(copy);
    return out;
}

bool text_is_hostile(uint32_t character)
{
    if (is_plain(character)) {
        return false;
    }
    return (character & 0xfffe) == 0xfffe ||
           is_in(hostile_ranges, RANGE_COUNT(hostile_ranges), character) ||
           character > 0x10ffff;
}

size_t text_joiner_size(const char *text, size_t length)
{
    uint32_t joiner = 0, next = 0;
    size_t size = text_decode(text, length, &joiner);

    if ((joiner != 0x200c && joiner != 0x200d) || size == length ||
        text_decode(text + size, length - size, &next) < 2) {
        return 0;
    }
    return text_is_hostile(next) || is_mark(next) ? 0 : size;
}

bool text_is_name(const char *name)
{
    size_t length = strnlen(name, TEXT_NAME_MAX + 1);
    uint32_t last = 0;
    size_t at = 0;

    if (length < 1 || length > TEXT_NAME_MAX) {
        return false;
    }
    while (at < length) {
        size_t size = text_decode(name + at, length - at, &last);

        if (size == 0 || text_is_hostile(last) ||
            (at == 0 && text_is_blank(last))) {
            return false;
        }
        at += size;
    }
    return !text_is_blank(last);
}

bool text_is_component(const char *part, size_t length)
{
    size_t at = 0;

    if (length < 1 || length > TEXT_COMPONENT_MAX) {
        return false;
    }
    if (part[0] == '.' && (length == 1 || (length == 2 && part[1] == '.'))) {
        return false;
    }
    while (at < length) {
        uint32_t character;
        size_t size;

        if (part[at] >= ' ' && part[at] <= '~' && part[at] != '/') {
            at++;
            continue;
        }
        size = text_decode(part + at, length - at, &character);
        if (size == 0 || character == '/' || text_is_hostile(character)) {
            return false;
        }
        at += size;
    }
    return true;
}

/* What is shown for a character; `marks` counts those on the one before and is
 * TEXT_MARKS_MAX + 1 where there is none to stand on. 0: leave it out. */
static uint32_t safe_character(uint32_t character, unsigned *marks)
{
    if (is_mark(character)) {
        if (*marks > TEXT_MARKS_MAX) {
            *marks = 0;
            return TEXT_REPLACEMENT;
        }
        if (*marks == TEXT_MARKS_MAX) {
            return 0;
        }
        *marks += 1;
        return character;
    }
    *marks = 0;
    if (character == '\n' || character == '\r' || character == '\t') {
        return ' ';
    }
    return text_is_hostile(character) ? TEXT_REPLACEMENT : character;
}

char *text_safe(const char *text, size_t length)
{
    /* The worst case is one bad byte, which becomes the three of U+FFFD. */
    char *out = mem_calloc(length + 1, 3);
    unsigned marks = TEXT_MARKS_MAX + 1;
    size_t used = 0;
    size_t at = 0;

    while (at < length) {
        uint32_t character = 0;
        size_t size;

        at += text_joiner_size(text + at, length - at);
        size = text_decode(text + at, length - at, &character);
        if (size == 0) {
            marks = 0;
            character = TEXT_REPLACEMENT;
            size = 1;
        } else {
            character = safe_character(character, &marks);
        }
        if (character != 0) {
            used += text_encode(character, out + used);
        }
        at += size;
    }
    out[used] = '\0';
    return out;
}

char *text_safe_string(const char *text)
{
    if (text == NULL) {
        return mem_strdup("");
    }
    return text_safe(text, strlen(text));
}

enum { LOG_ESCAPE_MAX = 11 /* "\U0010ffff" with its NUL */ };

/* Write `value` as `digits` hexadecimal digits; returns their number. */
static size_t put_hex(uint32_t value, size_t digits, char *out)
{
    for (size_t i = 0; i < digits; i++) {
        out[i] = "0123456789abcdef"[value >> (4 * (digits - 1 - i)) & 15];
    }
    return digits;
}

/* Write the escape of a character that must not stand in a log as it is;
 * returns its length, or 0 when it may. */
static size_t log_escape(uint32_t character, char out[LOG_ESCAPE_MAX])
{
    static const char named[] = "\a\b\t\n\v\f\r\"\\";
    static const char letters[] = "abtnvfr\"\\";
    const char *found = NULL;

    if (character != 0 && character < 0x80) {
        found = strchr(named, (int)character);
    }
    out[0] = '\\';
    if (found != NULL) {
        out[1] = letters[found - named];
        return 2;
    }
    if (!text_is_hostile(character)) {
        return 0;
    }
    if (character < 0x80) {
        out[1] = 'x';
        return 2 + put_hex(character, 2, out + 2);
    }
    if (character < 0x10000) {
        out[1] = 'u';
        return 2 + put_hex(character, 4, out + 2);
    }
    out[1] = 'U';
    return 2 + put_hex(character, 8, out + 2);
}

void text_log_safe(const char *text, char *out, size_t size)
{
    size_t length = strlen(text);
    size_t used = 0;
    size_t at = 0;

    if (size == 0) {
        return;
    }
    while (at < length) {
        char escape[LOG_ESCAPE_MAX];
        const char *from = escape;
        uint32_t character = 0;
        size_t taken = text_decode(text + at, length - at, &character);
        size_t put;

        if (taken == 0) {
            escape[0] = '\\';
            escape[1] = 'x';
            put = 2 + put_hex((uint8_t)text[at], 2, escape + 2);
            taken = 1;
        } else {
            put = log_escape(character, escape);
            if (put == 0) {
                from = text + at;
                put = taken;
            }
        }
        if (put > size - 1 - used) {
            break;
        }
        memcpy(out + used, from, put);
        used += put;
        at += taken;
    }
    out[used] = '\0';
}

int text_width(const char *safe)
{
    size_t length = strlen(safe);
    size_t at = 0;
    int width = 0;

    while (at < length) {
        uint32_t character = 0;
        size_t size = text_decode(safe + at, length - at, &character);
        int columns = 1;

        if (size == 0) {
            size = 1;
        } else {
            columns = wcwidth((wchar_t)character);
        }
        /* Unknown to this locale or libc: shown as one replacement. */
        width += columns < 0 ? 1 : columns;
        at += size;
    }
    return width;
}

/* Blocks whose capitals lie `distance` before their small letters. */
static const struct {
    uint32_t first, last;
    uint32_t distance;
} fold_blocks[] = {
    {'A', 'Z', 32},     {0xc0, 0xd6, 32},   {0xd8, 0xde, 32},
    {0x386, 0x386, 38}, {0x388, 0x38a, 37}, {0x38c, 0x38c, 64},
    {0x38e, 0x38f, 63}, {0x391, 0x3a1, 32}, {0x3a3, 0x3ab, 32},
    {0x400, 0x40f, 80}, {0x410, 0x42f, 32}, {0x4c0, 0x4c0, 15},
};

/* Blocks in which capitals and small letters take turns; the capitals are as
 * odd or even as the first. */
static const struct range fold_pairs[] = {
    {0x100, 0x12f},   {0x132, 0x137}, {0x139, 0x148}, {0x14a, 0x177},
    {0x179, 0x17e},   {0x370, 0x373}, {0x3d8, 0x3ef}, {0x460, 0x481},
    {0x48a, 0x4bf},   {0x4c1, 0x4ce}, {0x4d0, 0x52f}, {0x1e00, 0x1e95},
    {0x1ea0, 0x1eff},
};

/* Letters that fold to another one far away. */
static const uint32_t fold_singles[][2] = {
    {0xb5, 0x3bc}, {0x178, 0xff},  {0x17f, 's'},    {0x3c2, 0x3c3},
    {0x212a, 'k'}, {0x212b, 0xe5}, {0x2126, 0x3c9},
};

uint32_t text_fold_character(uint32_t character)
{
    for (size_t i = 0; i < RANGE_COUNT(fold_blocks); i++) {
        if (character >= fold_blocks[i].first &&
            character <= fold_blocks[i].last) {
            return character + fold_blocks[i].distance;
        }
    }
    for (size_t i = 0; i < RANGE_COUNT(fold_pairs); i++) {
        if (character >= fold_pairs[i].first &&
            character <= fold_pairs[i].last) {
            return character + 1 - ((character ^ fold_pairs[i].first) & 1);
        }
    }
    for (size_t i = 0; i < RANGE_COUNT(fold_singles); i++) {
        if (character == fold_singles[i][0]) {
            return fold_singles[i][1];
        }
    }
    return character;
}

char *text_fold(const char *text)
{
    size_t length = strlen(text);
    /* A folded letter never needs more bytes than the one it came from,
     * except for U+017F and its like, which need fewer. */
    char *out = mem_calloc(length + 1, 1);
    size_t used = 0;
    size_t at = 0;

    while (at < length) {
        uint32_t character = 0;
        size_t size = (unsigned char)text[at] < 0x80
                          ? 0
                          : text_decode(text + at, length - at, &character);

        if (size == 0) { /* ASCII, or not a character */
            char c = text[at++];

            out[used++] = (char)(c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c);
            continue;
        }
        used += text_encode(text_fold_character(character), out + used);
        at += size;
    }
    return out;
}

int text_compare(const char *a, const char *b)
{
    return a == NULL || b == NULL ? (a != NULL) - (b != NULL) : strcmp(a, b);
}
