/* SPDX-License-Identifier: MIT */
/* The pane Peers while nothing moves: who has the file, who is behind, who is
 * off, and what changed last. */
#include "config.h"

#include "tui/pane/main.h"

#include <stdlib.h>
#include <string.h>

#include "tui/pane/main_copies.h"
#include "tui/setting/pathname.h"
#include "tui/terminal/draw.h"
#include "tui/ui/age.h"
#include "tui/ui/dirtree.h"
#include "tui/ui/main_state.h"
#include "tui/ui/rowtext.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"
#include "util/units.h"

enum {
    HOLDERS_PATH = 36, /* columns at most */
    HOLDERS_FIGURES = 5,
    HOLDERS_NEWS = 4,   /* rows of last changes that go before a blank one */
    HOLDERS_NAMED = 50, /* of more peers a tracker may name only some */
    /* Two for each of 1,000 items; more are too slow to read in each frame. */
    HOLDERS_SLOTS = 2000,
};

enum standing { HAS_IT, IS_BEHIND, IS_OFF, STANDINGS };

/* Returns the next item below the directory `row`, from `*slot` = 0 on. Empty
 * files are skipped, since their holders are never asked for. */
static const struct main_item *
next_below(const struct ui *ui, const struct main_item *row, size_t *slot)
{
    const struct main_items *l = &ui->main->items;

    while (*slot < l->end && *slot < l->count) {
        const struct main_item *item = &l->slots[(*slot)++];

        if (item->file != NULL && item->file->size > 0 &&
            dirtree_is_within(item->within, row->directory)) {
            return item;
        }
    }
    return NULL;
}

/* Whether `user` has the file of `row`, or every file of its directory. */
static bool has_all(const struct ui *ui, const struct main_item *row,
                    const char *user)
{
    const struct main_item *item;
    size_t slot = 0;

    if (row->directory == NULL) {
        return main_copies_has(ui, row, user);
    }
    do {
        item = next_below(ui, row, &slot);
    } while (item != NULL && main_copies_has(ui, item, user));
    return item == NULL;
}

static bool names_holders(const struct row_file *f)
{
    return f != NULL &&
           (f->holders != NULL || (f->seeders == 0 && f->holders_off != NULL));
}

static bool knows_holders(const struct ui *ui, const struct main_item *row)
{
    const struct main_item *item;
    size_t slot = 0;

    if (row->directory == NULL) {
        return names_holders(row->file);
    }
    if (ui->main->items.end > HOLDERS_SLOTS || row->file->size == 0) {
        return false;
    }
    do {
        item = next_below(ui, row, &slot);
    } while (item != NULL && names_holders(item->file));
    return item == NULL;
}

/* Somebody who is off may have it, too. */
static bool stands(const struct ui *ui, const struct main_item *item,
                   const struct row_member *m, enum standing standing)
{
    const struct row_file *f = item->file;
    bool is_me = text_equal(m->user, model_user(&ui->model));
    bool has_it = has_all(ui, item, m->user);

    if (standing == IS_BEHIND) {
        /* An author who stopped sharing is not waiting for a copy. */
        return !has_it && m->online &&
               (is_me || !text_equal(m->user, f->publisher)) &&
               f->seeders + f->leechers <= HOLDERS_NAMED;
    }
    return standing == HAS_IT ? has_it : !m->online;
}

/* A title and as many names as fit into `c`; returns the rows that it took. */
static int draw_standing(const struct ui *ui, const struct main_item *item,
                         const struct rows *members, enum standing standing,
                         struct canvas *c)
{
    static const char *const titles[] = {NC_("member", "Has it"),
                                         NC_("member", "Not yet"),
                                         NC_("member", "Offline")};
    int left = 0, x, y = 0;

    for (int i = 0; i < STANDINGS; i++) {
        int width = cell_width(intl_in_context(titles[i]));

        left = width > left ? width : left;
    }
    x = left += 3;
    for (size_t i = 0; i < members->count && y < c->height; i++) {
        const struct row_member *m = &members->members[i];
        struct phrase p = {0};
        char age[WORDING_MAX];

        if (m->user == NULL || !stands(ui, item, m, standing)) {
            continue;
        }
        phrase_sign(&p, main_state_person_role(ui, m->user),
                    m->online ? GLYPH_LIT : GLYPH_UNLIT);
        phrase_add(&p, ROLE_TEXT, " %s",
                   !text_equal(m->user, model_user(&ui->model)) ? m->user
                   : standing == IS_BEHIND && item->file->own_holders != NULL
                       ? _("this computer")
                       : _("you"));
        if (standing == IS_OFF && m->seen > 0) {
            age_note(ui, c, m->seen);
        }
        if (standing == IS_OFF && m->seen > 0 && m->seen <= ui_wall(ui) - 60) {
            phrase_add(&p, ROLE_FRAME, " %s",
                       wording_age(m->seen, ui_wall(ui), age));
        }
        if (x > left && x + p.width >= c->width) {
            x = left;
            y++;
        }
        x += phrase_draw(&p, c, x, y, c->width - x - 1) + 2;
    }
    if (x == left) {
        return 0;
    }
    if (y == c->height) {
        canvas_sign(c, c->width - 1, --y, GLYPH_CUT, ROLE_FRAME);
    }
    draw_cut(c, 1, 0, left - 1, ROLE_FRAME, intl_in_context(titles[standing]));
    return y + 1;
}

static int compare_members(const void *left, const void *right)
{
    return main_people_compare(left, right, -1);
}

/* In the order of the pane People. The copy borrows the members' texts; free()
 * its `members`. */
static struct rows sort_members(const struct rows *members)
{
    struct rows sorted = *members;

    sorted.members =
        mem_dup(members->members, members->count * sizeof(*sorted.members));
    qsort(sorted.members, sorted.count, sizeof(*sorted.members),
          compare_members);
    return sorted;
}

static int draw_holders(const struct ui *ui, const struct main_item *item,
                        const struct phrase *summary, struct canvas *c)
{
    const struct row_group *g = model_group(&ui->model, item->group);
    const struct rows *members =
        model_rows_of(&ui->model, ROWS_MEMBERS, item->group, NULL);
    struct rows sorted;
    int y = 0, height;

    if (g == NULL || g->is_away || members->count == 0 ||
        !knows_holders(ui, item)) {
        phrase_draw(summary, c, 1, 0, c->width - 1);
        return 1;
    }
    height = c->height - (item->file->own_holders != NULL);
    sorted = sort_members(members);
    for (enum standing s = HAS_IT; s < STANDINGS; s++) {
        struct canvas rows = canvas_inside(c, 0, y, c->width,
                                           (height - y + (int)(IS_OFF - s)) /
                                               (int)(STANDINGS - s));

        y += draw_standing(ui, item, &sorted, s, &rows);
    }
    free(sorted.members);
    if (item->file->own_holders != NULL) {
        draw_format(c, 1, y++, c->width - 1, ROLE_TEXT,
                    _("Your copies elsewhere: %s"), item->file->own_holders);
    }
    return y;
}

/* A line of row_transfer.places. */
static void draw_place(const struct ui *ui, char *line, bool is_main,
                       struct canvas *c)
{
    const int64_t finished = strtoll(strsep(&line, "\t"), NULL, 10);
    const bool is_there = text_equal(strsep(&line, "\t"), "1");
    const char *holds = strsep(&line, "\t");
    const int width =
        (c->width - 4) / 2 < HOLDERS_PATH ? (c->width - 4) / 2 : HOLDERS_PATH;
    char *path, age[WORDING_MAX];
    struct phrase p = {0};

    if (line == NULL || width < HOLDERS_FIGURES) {
        return;
    }
    phrase_add(&p, ROLE_FRAME, "%s", is_main ? _("main copy") : holds);
    if (!is_main && finished > 0) {
        age_note(ui, c, finished);
        phrase_add(&p, ROLE_FRAME, ", %s",
                   wording_age(finished, ui_wall(ui), age));
    }
    canvas_sign(c, 1, 0, is_there ? GLYPH_LIT : GLYPH_UNLIT,
                is_there ? ROLE_HAVE : ROLE_FRAME);
    path = rowtext_path(line, width - 1);
    draw_cut(c, 3, 0, width, ROLE_TEXT, path);
    phrase_draw(&p, c, 3 + width, 0, c->width - width - 3);
    free(path);
}

static int draw_places(const struct ui *ui, const char *places,
                       struct canvas *c, int y)
{
    char *lines = mem_strdup(places), *rest = lines;

    draw_cut(c, 1, y++, c->width - 1, ROLE_FRAME, _("Copies on this computer"));
    for (bool is_main = true; rest != NULL && *rest != '\0' && y < c->height;
         is_main = false) {
        struct canvas row = canvas_inside(c, 0, y++, c->width, 1);

        draw_place(ui, strsep(&rest, "\n"), is_main, &row);
    }
    if (rest != NULL && *rest != '\0') {
        canvas_sign(c, c->width - 1, c->height - 1, GLYPH_CUT, ROLE_FRAME);
    }
    free(lines);
    return y;
}

/* Of a folder that its author has renamed; returns the row below it. */
static int draw_local_name(const struct row_transfer *t, struct canvas *c,
                           int y)
{
    char *text;

    if (t == NULL || !t->is_original || t->files == 0 || t->path == NULL ||
        text_equal(pathname_base(t->path),
                   t->item_name != NULL ? t->item_name : t->name)) {
        return y;
    }
    text = mem_printf(_("Called \"%s\" here, but not in the group."),
                      pathname_base(t->path));
    y += draw_wrapped(c, 1, y, c->width - 2, 0, c->height - y, ROLE_TEXT, text);
    free(text);
    return y;
}

void main_holders_draw(const struct ui *ui, const struct phrase *summary,
                       struct canvas *c)
{
    const struct main_item *item = ui->main->band.item;
    const struct row_transfer *t = item->transfer;
    int y = draw_local_name(t, c, draw_holders(ui, item, summary, c));
    struct canvas below;

    if (t != NULL && t->places != NULL && y + 1 < c->height) {
        y = draw_places(ui, t->places, c, y);
    }
    if (t != NULL && t->total_up > 0) {
        char size[UNITS_TEXT];

        draw_format(c, 1, y++, c->width - 1, ROLE_OUT,
                    _("Uploaded since the start: %s"),
                    units_size(t->total_up, size));
    }
    if (item->file != NULL && item->file->leechers > 0) {
        draw_format(c, 1, y++, c->width - 1, ROLE_FRAME,
                    _("Partial copies online: %u"), item->file->leechers);
    }
    y += c->height - y > HOLDERS_NEWS;
    below = canvas_inside(c, 0, y, c->width, c->height - y);
    main_news_of_item(ui, &below);
}

void main_holders_draw_directory(const struct ui *ui,
                                 const struct main_item *row, struct canvas *c)
{
    struct phrase summary = {0};

    if (row->file->publisher != NULL) {
        phrase_add(&summary, ROLE_FRAME, _("from %s"), row->file->publisher);
    }
    (void)draw_holders(ui, row, &summary, c);
}
