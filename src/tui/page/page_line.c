/* SPDX-License-Identifier: MIT */
/* A line to pass on, as text and as a QR code: beside a page, or alone. */
#include "config.h"

#include "tui/page/page.h"

#include "tui/terminal/cell.h"
#include "tui/ui/ui.h"
#include "tui/widget/qr.h"
#include "util/intl.h"
#include "util/mem.h"

enum {
    INVITE_TEXT = 38, /* columns beside the code */
    INVITE_TEXT_MIN = 36,
    INVITE_WIDE_ROWS = 18, /* of the text without the code, with three VPNs */
    INVITE_ROWS_MIN = 6,   /* of the text, or the line stays behind its key */
};

static const char *code_text(struct page *p)
{
    return page_get(p, page_has(p, "short") ? "short" : "line");
}

static int line_rows(struct page *p, int width)
{
    return ((int)page_edit(p, "line")->length + width - 1) / width;
}

/* From edge to edge, so that a selection holds nothing else. */
static void draw_line(struct page *p, struct canvas *all, int y)
{
    const struct edit *line = page_edit(p, "line");
    int x = line_rows(p, all->width) == 1 ? (all->width - (int)line->length) / 2
                                          : 0;

    for (size_t at = 0; at < line->length; at += (size_t)all->width) {
        canvas_text(all, x, y++, all->width, ROLE_HAVE, line->text + at);
    }
}

static void draw_line_alone(struct page *p, struct canvas *body)
{
    struct canvas all = canvas_all(body->cells, body->tier);

    draw_line(p, &all, all.height / 3);
}

static void draw_code_alone(struct page *p, struct canvas *body)
{
    struct canvas all = canvas_all(body->cells, body->tier);
    struct qr *q = qr_new(code_text(p), all.tier);

    page_set(p, "why", "");
    if (q == NULL || all.tier == GLYPH_ASCII) {
        page_set(p, "why",
                 _("This terminal lacks the characters for a QR code."));
    } else if (qr_columns(q) > all.width || qr_rows(q) + 2 > all.height) {
        page_give(
            p, "why",
            mem_printf(_("The code needs a window of %d columns and %d rows."),
                       qr_columns(q), qr_rows(q) + 2));
    } else {
        qr_draw(q, &all, (all.width - qr_columns(q)) / 2,
                (all.height - qr_rows(q)) / 2);
    }
    qr_free(q);
}

static const struct page_line alone_lines[] = {
    {.kind = PAGE_TEXT, "{why}"},
    {.kind = PAGE_KEYS, N_("Enter Back")},
    {.kind = PAGE_END},
};

static const struct page_table line_page = {alone_lines, .is_copied_from = true,
                                            .enter = page_close,
                                            .draw = draw_line_alone};

void page_show_alone(struct page *p, bool as_code)
{
    static const struct page_table code = {alone_lines, .enter = page_close,
                                           .draw = draw_code_alone};

    page_set(page_open(p->ui, as_code ? &code : &line_page), "line",
             as_code ? code_text(p) : page_get(p, "line"));
}

static void say_to_select(struct page *p)
{
    page_say(p, NOTICE_WARNING, "%s",
             _("This terminal cannot copy. Select the text with the mouse."));
}

void page_show_to_select(struct ui *ui, const char *line)
{
    struct page *p = page_open(ui, &line_page);

    page_set(p, "line", line);
    say_to_select(p);
}

void page_say_copied(struct page *p, const char *done, const char *line)
{
    if (!p->ui->cannot_copy) {
        page_say(p, NOTICE_INFO, "%s", done);
    } else if (line != NULL) {
        page_show_to_select(p->ui, line);
    } else {
        say_to_select(p);
    }
}

/* The text gets the rows above the line. Beside a code the line gives way,
 * unless the page has set "keep_line". */
void page_draw_line(struct page *p, struct canvas *body, bool has_code)
{
    struct canvas all = canvas_all(body->cells, body->tier);
    struct qr *q = all.tier == GLYPH_ASCII || !has_code
                       ? NULL
                       : qr_new(code_text(p), all.tier);
    int x = body->x - 1, width = INVITE_TEXT, height = body->height;
    int left = q == NULL ? 0 : all.width - x - qr_columns(q) - 1;
    int line = line_rows(p, all.width), rows = height - line;
    int kept = page_has(p, "keep_line") ? line : 0;

    page_set_flag(p, "code",
                  left >= INVITE_TEXT_MIN && qr_rows(q) + kept <= height);
    if (line > 0) { /* the text stays in place while a new line is made */
        page_set_flag(p, "wide", !page_has(p, "code"));
    }
    if (page_has(p, "code")) {
        width = left < width ? left : width;
        rows = qr_rows(q);
        qr_draw(q, &all, x + width + (left > width ? 2 : 1), body->y);
    } else if (rows > INVITE_WIDE_ROWS) {
        rows = INVITE_WIDE_ROWS;
    }
    if (page_has(p, "wide")) {
        width = body->width;
    }
    if (line > 0 && rows >= INVITE_ROWS_MIN && rows + line <= height) {
        draw_line(p, &all, body->y + rows + (rows + line < height));
        height = rows;
    }
    if (x > 0) {
        *body = canvas_inside(&all, x, body->y, width, height);
    } else {
        *body = canvas_inside(body, 0, 0, body->width, height);
    }
    qr_free(q);
}
