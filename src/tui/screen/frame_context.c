/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/frame_context.h"

#include "tui/command/action.h"
#include "tui/page/page.h"
#include "tui/pane/groups_state.h"
#include "tui/terminal/hit.h"
#include "tui/terminal/key.h"
#include "tui/ui/tables.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"

struct frame_context frame_context_of(const struct ui *ui, unsigned overlays)
{
    const struct dialog *dialog = ui_dialog(ui);
    const struct page *page = page_of(dialog);
    struct frame_context c = {.view = ui->view_id,
                              .overlays = overlays,
                              .keys = ui->keys,
                              .contexts = tables_contexts(ui),
                              .is_typing = tables_of(ui)->is_typing,
                              .pending = groups_state(ui)->pending};

    if (ui->limits.is_open) {
        c.overlays |= OVERLAY_LIMITS;
    }
    if (dialog != NULL) {
        c.dialog = dialog->serial;
        c.dialog_focus = dialog->focus;
    }
    if (page != NULL) {
        c.page = page->table;
        c.page_focus = page->focus;
    }
    return c;
}

static bool is_same_on_top(const struct frame_context *a,
                           const struct frame_context *b)
{
    return a->overlays == b->overlays && a->dialog == b->dialog &&
           a->page == b->page;
}

bool frame_context_is_same_view(const struct frame_context *a,
                                const struct frame_context *b)
{
    return is_same_on_top(a, b) && a->view == b->view;
}

/* A hint names what its key does where the focus is. */
static bool is_same_key(const struct frame_context *shown,
                        const struct frame_context *now, int key)
{
    char name[KEY_NAME_MAX];
    const char *label = key_label(key, name);

    if (now->dialog != 0) {
        return key == KEY_ESCAPE || (shown->dialog_focus == now->dialog_focus &&
                                     shown->page_focus == now->page_focus);
    }
    return shown->view == now->view && shown->is_typing == now->is_typing &&
           shown->pending == now->pending &&
           action_for_key(label, shown->contexts) ==
               action_for_key(label, now->contexts);
}

bool frame_context_keeps(const struct frame_context *shown,
                         const struct frame_context *now, const struct hit *hit)
{
    if (!is_same_on_top(shown, now)) {
        return false;
    }
    switch (hit->kind) {
    case HIT_KEY:
        return is_same_key(shown, now, hit->target);
    case HIT_LIST:
    case HIT_SORT:
        return shown->view == now->view;
    case HIT_NOTHING:
    case HIT_TAB:
    case HIT_MENU:
    case HIT_ENTRY:
    case HIT_PART:
    case HIT_BUTTON:
    case HIT_WORD:
        break;
    }
    return true;
}
