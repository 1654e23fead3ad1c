/* SPDX-License-Identifier: MIT */
/* qr: an invitation or a link as a QR code, with its margin. */
#ifndef P2P_TUI_QR_H
#define P2P_TUI_QR_H

#include "tui/terminal/glyph.h"

struct buf;
struct canvas;
struct qr; /* Opaque; defined in qr.c. */

/* NULL: the line is empty, or too long. The Linux console has no half blocks,
 * so its code is twice as wide and as high. */
struct qr *qr_new(const char *line, enum glyph_tier tier);
void qr_free(struct qr *q); /* NULL allowed */

int qr_columns(const struct qr *q);
int qr_rows(const struct qr *q);

void qr_draw(const struct qr *q, struct canvas *c, int x, int y);

/* As lines of UTF-8, each between `before` and `after`. Blocks are dark. */
void qr_print(const struct qr *q, struct buf *out, const char *before,
              const char *after);

#endif /* P2P_TUI_QR_H */
