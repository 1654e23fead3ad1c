/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/main_copies.h"

#include <string.h>
#include <sys/param.h>

#include "tui/setting/setting.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/phrase.h"
#include "tui/ui/columns.h"
#include "tui/ui/main_state.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "util/intl.h"
#include "util/text.h"

static bool has_line(const char *lines, const char *name)
{
    while (lines != NULL && name != NULL && *lines != '\0') {
        size_t length = strcspn(lines, "\n");

        if (length == strlen(name) && memcmp(lines, name, length) == 0) {
            return true;
        }
        lines += length + (lines[length] != '\0');
    }
    return false;
}

static bool is_me(const struct ui *ui, const char *user)
{
    return text_equal(user, model_user(&ui->model));
}

bool main_copies_has(const struct ui *ui, const struct main_item *item,
                     const char *user)
{
    if (is_me(ui, user)) {
        return main_item_percent(item) == 100 && !version_has_update(item);
    }
    return has_line(item->file->holders, user) ||
           has_line(item->file->holders_off, user);
}

static bool is_heard(const struct ui *ui)
{
    return settings_on(ui->setup->settings, SETTING_PLAIN);
}

/* The tracker counts a download some seconds after it has finished here, and
 * the number must not be less than the names in Peers. */
static uint32_t count_online(const struct ui *ui, const struct main_item *item)
{
    const char *others = item->file->holders;
    uint32_t known = main_item_state(item) == TRANSFER_SHARING &&
                     main_copies_has(ui, item, model_user(&ui->model));

    if (known == 0 || others == NULL || item->directory != NULL) {
        return item->file->copies;
    }
    for (const char *at = others; *at != '\0'; at++) {
        known += at == others || at[-1] == '\n';
    }
    return MAX(item->file->copies, known);
}

/* Offline computers count too. Only the author is warned of a single copy, with
 * a sign besides the colour. */
static void say_number(const struct ui *ui, const struct main_item *item,
                       struct phrase *p)
{
    const struct row_file *f = item->file;
    uint32_t all = f != NULL ? count_online(ui, item) + f->copies_off : 0;
    bool warns = all == 1 && is_me(ui, f->publisher);
    enum theme_role role = warns ? ROLE_WARNING : ROLE_FRAME;

    if (all > 0 && is_heard(ui)) {
        phrase_add(p, role, ngettext("%u copy", "%u copies", all), all);
        if (f->copies_off > 0) {
            phrase_add(p, role, _(", %u offline"), f->copies_off);
        }
    } else if (all > 0) {
        phrase_add(p, role, "%u%s", all, warns ? "!" : " ");
    }
}

int main_copies_width(const struct ui *ui, const struct main_item *item)
{
    struct phrase p = {0};

    say_number(ui, item, &p);
    return p.width;
}

void main_copies_draw(const struct spot *s, const struct main_item *item)
{
    struct phrase number = {0};

    say_number(s->ui, item, &number);
    phrase_draw(&number, s->c, s->x + s->width - number.width, s->y, s->width);
}
