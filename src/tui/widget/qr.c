/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/widget/qr.h"

#include <qrencode.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tui/terminal/cell.h"
#include "util/buf.h"
#include "util/mem.h"
#include "util/text.h"

enum { QR_MARGIN = 2 /* modules; the usual four do not fit into 24 rows */ };

struct qr {
    QRcode *code;
    int scale; /* columns, and half rows, of a module */
};

/* Capitals take fewer modules, and mean the same behind an invitation's slash.
 * A URL stays as it is. */
struct qr *qr_new(const char *line, enum glyph_tier tier)
{
    char *text = mem_strdup(line);
    bool is_url = strstr(text, "://") != NULL;
    struct qr q = {.scale = tier == GLYPH_BASIC ? 2 : 1};

    for (char *at = text + strcspn(text, "/"); !is_url && *at != '\0'; at++) {
        *at = (char)(*at >= 'a' && *at <= 'z' ? *at - 'a' + 'A' : *at);
    }
    q.code = QRcode_encodeString(text, 0, QR_ECLEVEL_L, QR_MODE_8, 1);
    mem_free_secret(text);
    return q.code == NULL ? NULL : mem_dup(&q, sizeof q);
}

void qr_free(struct qr *q)
{
    if (q != NULL) {
        QRcode_free(q->code);
        free(q);
    }
}

int qr_columns(const struct qr *q)
{
    return q->scale * (q->code->width + 2 * QR_MARGIN);
}

int qr_rows(const struct qr *q)
{
    return (qr_columns(q) + 1) / 2;
}

static int module_at(const struct qr *q, int x, int y)
{
    int side = q->code->width;

    x = x / q->scale - QR_MARGIN;
    y = y / q->scale - QR_MARGIN;
    return x < 0 || y < 0 || x >= side || y >= side
               ? 0
               : q->code->data[y * side + x] & 1;
}

static uint32_t block_at(const struct qr *q, int x, int row)
{
    static const uint32_t blocks[2][2] = {{' ', 0x2584}, {0x2580, 0x2588}};

    return blocks[module_at(q, x, 2 * row)][module_at(q, x, 2 * row + 1)];
}

void qr_draw(const struct qr *q, struct canvas *c, int x, int y)
{
    for (int row = 0; row < qr_rows(q); row++) {
        for (int i = 0; i < qr_columns(q); i++) {
            canvas_put(c, x + i, y + row, block_at(q, i, row), ROLE_CODE);
        }
    }
}

void qr_print(const struct qr *q, struct buf *out, const char *before,
              const char *after)
{
    char bytes[4];

    for (int row = 0; row < qr_rows(q); row++) {
        buf_append_text(out, before);
        for (int i = 0; i < qr_columns(q); i++) {
            buf_append(out, bytes, text_encode(block_at(q, i, row), bytes));
        }
        buf_printf(out, "%s\n", after);
    }
}
