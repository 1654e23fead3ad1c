/* SPDX-License-Identifier: MIT */
/* Each member of a small group has a place of their own in the cell, with a dot
 * for no copy, so that the rows read as a table without any colour. In a larger
 * group only those who have the file are listed. */
#include "config.h"

#include "tui/pane/main_copies.h"

#include <ctype.h>
#include <string.h>
#include <sys/param.h>

#include "tui/pane/main.h"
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

enum {
    COPIES_PLACES = 12, /* members at most who get a place of their own */
    COPIES_LISTED = 8,  /* columns for the initials of a larger group */
    COPIES_NUMBER = 3,  /* columns of a blank, one digit and its sign */
};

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

enum member_copy main_copies_of(const struct ui *ui,
                                const struct main_item *item, const char *user)
{
    if (is_me(ui, user)) {
        return main_item_percent(item) == 100 && !version_has_update(item)
                   ? MEMBER_COPY_ONLINE
                   : MEMBER_COPY_NONE;
    }
    if (has_line(item->file->holders, user)) {
        return MEMBER_COPY_ONLINE;
    }
    return has_line(item->file->holders_off, user) ? MEMBER_COPY_OFFLINE
                                                   : MEMBER_COPY_NONE;
}

void main_copies_say_initial(const struct ui *ui, const char *user,
                             struct phrase *out)
{
    const char initial = people_member_initial(&ui->main->people, user);

    if (initial != '\0' && initial != tolower((unsigned char)user[0])) {
        phrase_add(out, ROLE_FRAME, " (%c)", toupper(initial));
    }
}

static bool is_heard(const struct ui *ui)
{
    return settings_on(ui->setup->settings, SETTING_PLAIN);
}

/* The tracker counts a download some seconds after it has finished here, and
 * the number must not be less than the initials beside it. */
static uint32_t count_online(const struct ui *ui, const struct main_item *item)
{
    const char *others = item->file->holders;
    uint32_t known =
        main_item_state(item) == TRANSFER_SHARING &&
        main_copies_of(ui, item, model_user(&ui->model)) == MEMBER_COPY_ONLINE;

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

int main_copies_number_width(const struct ui *ui, const struct main_item *item)
{
    struct phrase p = {0};

    say_number(ui, item, &p);
    return p.width;
}

/* Only one group's members are known, so a list of several has no initials. */
int main_copies_initials_width(const struct ui *ui)
{
    const int members = ui->main->people.letter_count;
    const int places = members <= COPIES_PLACES ? members : COPIES_LISTED;

    if (members < 2 || is_heard(ui) || main_news_mixes_groups(ui)) {
        return 0;
    }
    return places + COPIES_NUMBER + (members > 9);
}

static void draw_initials(const struct spot *s, const struct main_item *item,
                          int left)
{
    const struct people *people = &s->ui->main->people;
    const bool has_places = people->letter_count <= COPIES_PLACES;
    int x = left;

    for (int i = 0; i < PEOPLE_LETTERS; i++) {
        const char *user = people->letters[i];
        enum member_copy copy;

        if (user[0] == '\0') {
            continue;
        }
        copy = is_me(s->ui, user) && item->file->own_holders != NULL
                   ? MEMBER_COPY_ONLINE
                   : main_copies_of(s->ui, item, user);
        if (copy == MEMBER_COPY_NONE) {
            if (has_places) {
                canvas_sign(s->c, x++, s->y, GLYPH_NONE, ROLE_RULE);
            }
        } else if (!has_places && x - left == COPIES_LISTED) {
            canvas_put(s->c, x - 1, s->y, '+', ROLE_FRAME);
        } else {
            canvas_put(s->c, x++, s->y,
                       (uint32_t)(copy == MEMBER_COPY_ONLINE ? 'A' : 'a') +
                           (uint32_t)i,
                       main_state_person_role(s->ui, user));
        }
    }
}

/* Without the tracker, the names that it gave last may be wrong. */
static bool knows_holders(const struct ui *ui, const struct main_item *item)
{
    const struct row_group *g = model_group(&ui->model, item->group);

    return item->file != NULL && item->file->holders != NULL && g != NULL &&
           !g->is_away;
}

void main_copies_draw(const struct spot *s, const struct main_item *item)
{
    const int width = main_copies_initials_width(s->ui), end = s->x + s->width;
    struct phrase number = {0};

    if (width > 0 && width <= s->width && knows_holders(s->ui, item)) {
        draw_initials(s, item, end - width);
    }
    say_number(s->ui, item, &number);
    phrase_draw(&number, s->c, end - number.width, s->y, s->width);
}
