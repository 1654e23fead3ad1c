/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/dropped.h"

#include <string.h>

#include "util/hex.h"
#include "util/mem.h"

#define BLANKS " \t\r\n"
#define SCHEME "file:/"

/* In place: "file://host/a%20b" becomes "/a b"; a plain path stays. */
static void decode_address(char *path)
{
    const char *at;

    if (strncmp(path, SCHEME, strlen(SCHEME)) != 0) {
        return;
    }
    at = strchr(path, '/');
    if (at[1] == '/') {
        at += 2 + strcspn(at + 2, "/");
    }
    while (*at != '\0') {
        const int byte = *at == '%' ? hex_byte(at + 1) : 0;

        *path++ = (char)(byte > 0 ? byte : *at);
        at += byte > 0 ? 3 : 1;
    }
    *path = '\0';
}

/* A blank ends a path only before another one. Else a missing "/Photos 2/a"
 * would be taken for "/Photos". */
static bool is_separator(const char *at)
{
    if (*at != ' ') {
        return false;
    }
    at += strspn(at, " '\"");
    return *at == '/' || strncmp(at, SCHEME, strlen(SCHEME)) == 0;
}

/* Unquote one path into `out`; returns the bytes that were read. */
static size_t read_word(const char *text, size_t length, char *out)
{
    const bool is_address = strncmp(text, SCHEME, strlen(SCHEME)) == 0;
    char quote = '\0';
    size_t i;

    for (i = 0; i < length && (quote != '\0' || !is_separator(text + i)); i++) {
        if (text[i] == quote) {
            quote = '\0';
        } else if (quote == '\0' && !is_address &&
                   strchr("'\"", text[i]) != NULL) {
            quote = text[i];
        } else if (text[i] == '\\' && quote != '\'' && i + 1 < length) {
            *out++ = text[++i];
        } else {
            *out++ = text[i];
        }
    }
    *out = '\0';
    return i;
}

char *dropped_next(const char **text, bool (*exists)(const char *path))
{
    const char *line = *text + strspn(*text, BLANKS);
    size_t length = strcspn(line, "\r\n"), quoted;
    char *path;

    while (length > 0 && strchr(BLANKS, line[length - 1]) != NULL) {
        length--;
    }
    if (length == 0) {
        return NULL;
    }
    quoted = length > 1 && strchr("'\"", line[0]) != NULL &&
             line[length - 1] == line[0];
    path = mem_calloc(length + 1, 1);
    memcpy(path, line + quoted, length - 2 * quoted);
    decode_address(path);
    if (!exists(path)) {
        length = read_word(line, length, path);
        decode_address(path);
    }
    *text = line + length + strspn(line + length, BLANKS);
    return path;
}
