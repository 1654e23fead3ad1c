/* SPDX-License-Identifier: MIT */
/* qr: an invitation or a link as a QR code of half blocks, with its margin. */
#ifndef P2P_TUI_QR_H
#define P2P_TUI_QR_H

struct buf;
struct canvas;
struct qr; /* Opaque; defined in qr.c. */

struct qr *qr_new(const char *line); /* NULL: it is empty, or too long */
void qr_free(struct qr *q);          /* NULL allowed */

int qr_columns(const struct qr *q);
int qr_rows(const struct qr *q);

void qr_draw(const struct qr *q, struct canvas *c, int x, int y);

/* As lines of UTF-8, each between `before` and `after`. Blocks are dark. */
void qr_print(const struct qr *q, struct buf *out, const char *before,
              const char *after);

#endif /* P2P_TUI_QR_H */
