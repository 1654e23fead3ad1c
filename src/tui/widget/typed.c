/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/typed.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "tui/widget/edit.h"
#include "util/buf.h"
#include "util/fd.h"
#include "util/mem.h"
#include "util/text.h"

enum { TYPED_FILE_MAX = TYPED_LINES * (EDIT_MAX + 1) };

void typed_close(struct typed_history *h)
{
    size_t i;

    for (i = 0; i < h->count; i++) {
        free(h->lines[i]);
    }
    memset(h, 0, sizeof(*h));
}

void typed_add(struct typed_history *h, const char *line)
{
    if (line[0] != '\0' &&
        (h->count == 0 || strcmp(h->lines[h->count - 1], line) != 0)) {
        if (h->count == TYPED_LINES) {
            free(h->lines[0]);
            memmove(h->lines, h->lines + 1,
                    (TYPED_LINES - 1) * sizeof(h->lines[0]));
            h->count--;
        }
        h->lines[h->count++] = mem_strdup(line);
    }
    h->at = h->count;
}

const char *typed_older(struct typed_history *h)
{
    if (h->at == 0) {
        return NULL;
    }
    h->at--;
    return h->lines[h->at];
}

const char *typed_newer(struct typed_history *h)
{
    if (h->at >= h->count) {
        return NULL;
    }
    h->at++;
    return h->at == h->count ? "" : h->lines[h->at];
}

void typed_load(struct typed_history *h, const char *path)
{
    uint8_t *data = NULL;
    size_t size = 0;
    char *line, *end;

    if (fd_read_file(path, TYPED_FILE_MAX, &data, &size) < 0) {
        return;
    }
    line = (char *)data;
    for (end = strchr(line, '\n'); end != NULL; end = strchr(line, '\n')) {
        *end = '\0';
        if (strlen(line) <= EDIT_MAX && text_is_utf8(line, strlen(line))) {
            typed_add(h, line);
        }
        line = end + 1;
    }
    free(data);
}

int typed_save(const struct typed_history *h, const char *path)
{
    struct buf b;
    size_t i;
    int rv;

    buf_init(&b, TYPED_FILE_MAX);
    for (i = 0; i < h->count; i++) {
        buf_append_text(&b, h->lines[i]);
        buf_append_text(&b, "\n");
    }
    rv = fd_replace_file(path, buf_head(&b), buf_length(&b), 0600);
    buf_close(&b);
    return rv;
}
