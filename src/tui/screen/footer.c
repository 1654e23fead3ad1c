/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/footer.h"

#include <stdlib.h>

#include "tui/command/action.h"
#include "tui/command/perform.h"
#include "tui/screen/menu.h"
#include "tui/screen/statusline.h"
#include "tui/terminal/draw.h"
#include "tui/ui/wording.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"
#include "util/mem.h"

void footer_draw_dialog(struct ui *ui, struct dialog *d, struct canvas *c,
                        int y)
{
    char text[WORDING_SENTENCE];

    if (dialog_takes_status(d, c->width, c->height)) {
        /* it is drawn over */
    } else if (d->problem != NULL) {
        if (statusline_problem(
                c, y, statusline_extra_rows(ui, c),
                wording_sentence(d->problem, text, sizeof(text)))) {
            return;
        }
    } else if (dialog_note(d) != NULL && dialog_note_is_same(d)) {
        draw_cut(c, 1, y, c->width - 1, ROLE_TEXT, dialog_note(d));
    } else if (dialog_note(d) != NULL) {
        statusline_say(c, y, NOTICE_INFO, dialog_note(d));
    } else {
        statusline_draw(ui, c, y);
    }
    statusline_hint(c, y + 1, dialog_hint(d));
}

void footer_draw_menu(const struct ui *ui, const struct menu *m,
                      struct canvas *c, int y)
{
    const struct action *a = menu_entry(m)->action;

    if (a == NULL) {
        char *contents = menu_contents(m);

        draw_cut(c, 1, y, c->width - 2, ROLE_TEXT, contents);
        free(contents);
        statusline_hint(c, y + 1, _("Enter Open  Up Down Choose  Esc Close"));
    } else if (!statusline_entry(c, y, a, perform_why_not(ui, a))) {
        statusline_hint(c, y + 1,
                        m->level > 0
                            ? _("Up Down Choose  Enter Do it  Esc Back")
                            : _("Left Right Menu  Up Down Choose  Enter Do"
                                " it  Letter Jump  Esc Close"));
    }
}

void footer_draw_pending(const struct action *a, struct canvas *c, int y)
{
    char title[WORDING_MAX];
    char *hint = mem_printf(_("Enter %s  Up Down Choose  Esc Cancel"),
                            wording_title(_(a->label), title, sizeof title));

    statusline_say(c, y, NOTICE_ASK, _("Choose a name, then press Enter."));
    statusline_hint(c, y + 1, hint);
    free(hint);
}
