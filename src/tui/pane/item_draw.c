/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/item_draw.h"

#include <stdio.h>

#include "tui/terminal/draw.h"
#include "tui/ui/columns.h"
#include "tui/ui/main_state.h"
#include "tui/ui/panes.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "util/intl.h"

bool item_has_unknown_holders(const struct ui *ui, const struct main_item *item)
{
    const struct row_group *g = model_group(&ui->model, item->group);

    return g != NULL && g->is_away && main_item_sources(item) == 0;
}

void item_draw_about(const struct ui *ui, const struct main_item *item,
                     struct canvas *c, int y)
{
    const struct row_file *f = item->file;
    enum transfer_state state = main_item_state(item);
    int room = c->width - 2;

    if (version_reason(item) != NULL) {
        char reason[WORDING_SENTENCE];

        y += draw_wrapped(
            c, 1, y, room, 0, c->height - y > 4 ? c->height - y : 4,
            state == TRANSFER_QUEUED ? ROLE_TEXT : ROLE_WARNING,
            wording_sentence(version_reason(item), reason, sizeof(reason)));
    }
    if (f != NULL && f->publisher != NULL) {
        int used = canvas_text(c, 1, y, room, ROLE_TEXT, _("Shared by "));

        draw_name(c, 1 + used, y, room - used, ROLE_TEXT, rows_file_author(f));
        y++;
    }
    if (f != NULL && !item_has_unknown_holders(ui, item)) {
        draw_format(c, 1, y++, room, ROLE_TEXT, _("Complete copies online: %u"),
                    f->seeders);
        if (f->leechers > 0) {
            draw_format(c, 1, y++, room, ROLE_TEXT,
                        _("Partial copies online: %u"), f->leechers);
        }
    }
    if (state == TRANSFER_NONE) {
        bool waiting = f == NULL || f->seeders == 0;

        draw_wrapped(c, 1, y + 1, room, 0, 3, ROLE_TEXT,
                     waiting ? _("d   download; it starts when somebody "
                                 "who has it comes online")
                             : _("d   download it"));
    }
}

void item_draw_small(const struct main_item *item, struct canvas *c)
{
    char text[16], left[WORDING_MAX];

    draw_bar(c, 0, 0, c->width - 5, main_item_have(item), main_item_size(item));
    snprintf(text, sizeof(text), "%d%%", main_item_percent(item));
    canvas_text(c, c->width - 4, 0, 4, ROLE_TEXT, text);
    if (item->transfer != NULL && item->transfer->state == TRANSFER_LOADING) {
        draw_format(
            c, 0, 1, c->width, ROLE_TEXT,
            ngettext("%s  %u peer", "%s  %u peers", item->transfer->peers),
            wording_time_left(item->transfer->eta, left),
            item->transfer->peers);
    } else {
        canvas_text(
            c, 0, 1, c->width, ROLE_TEXT,
            wording_state(main_item_state(item), main_item_sources(item)));
    }
}

void item_draw_micro(struct ui *ui, const struct main_item *item,
                     struct canvas *c)
{
    int list = c->height > 4 ? c->height - 2 : 0;
    int y = list > 0 ? list : 1;
    struct canvas body = canvas_inside(c, 0, 0, c->width, list);
    struct canvas below = canvas_inside(c, 0, y, c->width, c->height - y);

    if (list > 0) {
        panes_bare(ui, &body);
    } else {
        draw_name(c, 0, 0, c->width - 2, ROLE_TITLE, item->name);
        canvas_cursor(c, 0, 0, false);
    }
    item_draw_small(item, &below);
}

void item_draw_tiny(const struct main_item *item, struct canvas *c)
{
    if (item == NULL) {
        canvas_text(c, 0, 0, c->width, ROLE_TEXT, "p2ptui");
        return;
    }
    draw_format(c, 0, 0, c->width, ROLE_TEXT, "%s %d%%",
                wording_state(main_item_state(item), main_item_sources(item)),
                main_item_percent(item));
}
