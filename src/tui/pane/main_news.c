/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/main.h"

#include <stdio.h>
#include <stdlib.h>

#include "tui/pane/traffic_draw.h"
#include "tui/terminal/draw.h"
#include "tui/ui/itemname.h"
#include "tui/ui/main_state.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

enum { NEWS_DAY = 6 /* columns of "28 Nov" */ };

void main_news_name(const struct ui *ui, struct pane_title *t)
{
    const struct main_view *v = ui->main;
    char day[WORDING_MAX];

    if (v->t.filter != NULL || v->t.is_typing) {
        snprintf(t->more, sizeof(t->more), "%s", _("in all groups"));
    } else if (v->t.layout < LAYOUT_NARROW) {
        snprintf(t->more, sizeof(t->more), "%s", _("What is new"));
    } else if (v->news.row.visited > 0) {
        snprintf(t->more, sizeof(t->more), _("new since %s"),
                 wording_day(v->news.row.visited, ui_wall(ui), day));
    } else {
        snprintf(t->more, sizeof(t->more), "%s", _("new to you"));
    }
}

bool main_news_mixes_groups(const struct ui *ui)
{
    return ui->main->news.is_chosen &&
           model_rows(&ui->model, ROWS_GROUPS)->count > 1;
}

static bool still_asks(const struct ui *ui, const struct row_lately *l)
{
    const struct rows *r = model_rows(&ui->model, ROWS_REQUESTS);

    for (size_t i = 0; i < r->count && l->kind == LATELY_ASKS; i++) {
        if (text_equal(r->requests[i].user, l->user) &&
            text_equal(r->requests[i].group, l->group)) {
            return true;
        }
    }
    return false;
}

static void draw_happened(const struct ui *ui, const struct row_lately *l,
                          struct canvas *c, int y)
{
    static const struct {
        enum glyph sign;
        enum theme_role role;
    } looks[] = {
        [LATELY_SHARED] = {GLYPH_LIT, ROLE_WARNING},
        [LATELY_UPDATED] = {GLYPH_LIT, ROLE_WARNING},
        [LATELY_DONE] = {GLYPH_DONE, ROLE_HAVE},
        [LATELY_TOOK] = {GLYPH_UP, ROLE_OUT},
        [LATELY_ONLINE] = {GLYPH_LIT, ROLE_HAVE},
        [LATELY_JOINED] = {GLYPH_DONE, ROLE_HAVE},
    };
    int clock = wording_clock_width(false),
        x = 2 + (clock > NEWS_DAY ? clock : NEWS_DAY);
    const char *keys = still_asks(ui, l) ? _("r Answer") : "";
    char *text = itemname_in(ui, l->text, l->group, l->name);
    char when[WORDING_MAX];

    canvas_text(c, 1, y, x - 1, ROLE_FRAME,
                wording_when(l->time, ui_wall(ui), when));
    if (l->kind == LATELY_ASKS) {
        canvas_put(c, x, y, '?', keys[0] != '\0' ? ROLE_WARNING : ROLE_FRAME);
    } else {
        canvas_sign(c, x, y, looks[l->kind].sign, looks[l->kind].role);
    }
    x += 3;
    x +=
        draw_cut(c, x, y, c->width - x - cell_width(keys) - 1, ROLE_TEXT, text);
    draw_keys(c, x + 1, y, keys);
    free(text);
}

void main_news_lately(struct ui *ui, int pane, struct canvas *c)
{
    const struct rows *r = model_rows(&ui->model, ROWS_LATELY);

    (void)pane;
    for (int y = 0; y < c->height && (size_t)y < r->count; y++) {
        draw_happened(ui, &r->lately[y], c, y);
    }
}

/* Without the item's name, which the pane has no room for. A row from the list
 * of files has none, and may be any version. */
static void draw_change(const struct ui *ui, const struct row_lately *l,
                        struct canvas *c, int y)
{
    const struct row_transfer *t =
        model_transfer(&ui->model, l->group, l->name);
    const char *user = l->user != NULL ? l->user : "";
    int clock = wording_clock_width(false),
        x = 2 + (clock > NEWS_DAY ? clock : NEWS_DAY);
    char when[WORDING_MAX], changes[WORDING_SENTENCE];
    struct phrase p = {0};

    if (l->kind == LATELY_DONE) {
        phrase_add(&p, ROLE_FRAME, "%s",
                   t != NULL && t->is_partial ? _("you downloaded some files")
                                              : _("you downloaded it"));
    } else if (l->kind == LATELY_TOOK) {
        phrase_add(&p, ROLE_FRAME, _("%s downloaded from you"), user);
    } else if (l->kind == LATELY_SHARED) {
        phrase_add(&p, ROLE_TEXT,
                   l->name != NULL ? _("%s shared it")
                                   : _("%s shared this version"),
                   user);
    } else {
        version_list_changes((struct version_changes){l->added, l->changed,
                                                      l->renamed, l->removed},
                             false, changes, sizeof changes);
        phrase_add(&p, ROLE_TEXT, _("%s: %s"), user,
                   changes[0] != '\0' ? changes : _("new version"));
    }
    canvas_text(c, 1, y, x - 1, ROLE_FRAME,
                wording_when(l->time, ui_wall(ui), when));
    phrase_draw(&p, c, x, y, c->width - x - 1);
}

/* NULL unless it has lost or changed its author; free(). */
static char *describe_author(const struct main_item *item)
{
    const struct row_file *f = item->file;

    if (f == NULL) {
        return item->transfer != NULL && item->transfer->is_orphan
                   ? mem_strdup(_("Its author has left. File > Keep in sync > "
                                  "Auto-share changes continues it as yours."))
                   : NULL;
    }
    return f->continues_copy ? mem_printf(_("%s continues it. F goes on in the "
                                            "folder that you have."),
                                          f->publisher)
           : f->is_orphan    ? mem_printf(_("Its author has left; %s keeps it "
                                               "listed. No new versions come."),
                                          f->publisher)
                             : NULL;
}

/* Lately lacks one's own versions and old ones; the list has the newest. */
void main_news_of_item(const struct ui *ui, struct canvas *c)
{
    const struct main_item *item = ui->main->band.item;
    const struct rows *r = model_rows(&ui->model, ROWS_LATELY);
    struct row_lately newest = {0};
    char *text = describe_author(item);
    int y = 1;

    if (text != NULL) {
        y += draw_wrapped(c, 1, y, c->width - 2, 0, c->height - y, ROLE_TEXT,
                          text);
        free(text);
    } else if (item->file != NULL && !item->file->is_relisted) {
        newest = (struct row_lately){.time = item->file->time,
                                     .kind = item->file->is_version ||
                                                     item->file->files_added > 0
                                                 ? LATELY_UPDATED
                                                 : LATELY_SHARED,
                                     .user = item->file->publisher};
    }
    for (size_t i = 0; i < r->count && y < c->height; i++) {
        const struct row_lately *l = &r->lately[i];

        if (!text_equal(l->name, item->name) ||
            !text_equal(l->group, item->group)) {
            continue;
        }
        if (newest.user != NULL && l->time < newest.time) {
            draw_change(ui, &newest, c, y++);
        }
        if (l->time < newest.time || l->kind == LATELY_SHARED ||
            l->kind == LATELY_UPDATED) {
            newest.user = NULL;
        }
        draw_change(ui, l, c, y++);
    }
    if (newest.user != NULL) {
        draw_change(ui, &newest, c, y++);
    }
    if (y > 1 && c->height > 1) {
        draw_cut(c, 1, 0, c->width - 2, ROLE_TITLE, _("Last changes"));
    }
}

void main_news_day(struct ui *ui, int pane, struct canvas *c)
{
    struct canvas graph = canvas_inside(c, 1, 0, c->width - 1, c->height);

    (void)pane;
    traffic_draw(ui, WINDOW_DAY, false, &graph);
    canvas_hit(c, 0, 0, c->width, c->height, HIT_KEY, '2', HIT_NO_ROW);
}

void main_news_describe_day(const struct ui *ui, int pane, struct pane_title *t)
{
    (void)pane;
    traffic_draw_totals(ui, WINDOW_DAY, &t->after);
    snprintf(t->right, sizeof(t->right), "2 %s", _("Transfers"));
}
