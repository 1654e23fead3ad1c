/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/pane/item_draw.h"
#include "tui/pane/main.h"
#include "tui/pane/main_copies.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "tui/setting/setting.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/age.h"
#include "tui/ui/columns.h"
#include "tui/ui/directory.h"
#include "tui/ui/dirtree.h"
#include "tui/ui/look.h"
#include "tui/ui/main_state.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/path_tree.h"
#include "util/text.h"
#include "util/units.h"

enum {
    FILES_BAR = 10,        /* columns of a bar, */
    FILES_PROGRESS = 8,    /* of the progress without one, */
    FILES_PERSON = 20,     /* of the sharer at most, */
    FILES_GROUP = 9,       /* of a group beside long names, */
    FILES_AGED = 70,       /* of a list that has both ages and copies, */
    FILES_RATE = 6,        /* and of a rate with its arrow */
    FILES_STATE = 10,      /* columns of a state's word, */
    FILES_STATUS = 14,     /* of a rate with the time left, */
    FILES_LENT = 5,        /* that a percentage leaves empty before Status, */
    FILES_NAME = 40,       /* and of a name for which other columns go */
    FILES_MEASURED = 1000, /* rows; later ones count once they are in sight */
    FILES_COUNT = 12,      /* columns for the count after a directory */
    FILES_WARNED = 4,      /* rows of a list that has room for a warning */
};

/* A row as the columns take it. */
struct file_line {
    struct row_file file;
    const struct main_item *item;
};

static const struct main_item *item_at(const struct spot *s)
{
    return ((const struct file_line *)s->row)->item;
}

static bool is_searching(const struct ui *ui)
{
    return ui->main->search.request != 0 && !ui->main->search.is_repeated &&
           !main_state_is_inside(ui);
}

/* ---- The title ---------------------------------------------------------- */

static void count_files(const struct ui *ui, struct pane_title *t)
{
    const struct main_view *v = ui->main;
    const struct rowlist *files = &v->t.table[MAIN_FILES].kept;
    char size[UNITS_TEXT], count[UNITS_TEXT], all[UNITS_TEXT];
    uint64_t marked = files->marked_sum.files, listed = files->sum.files;

    if (marked > 0) {
        phrase_add(&t->figures, ROLE_WARNING, _("%s marked, %s"),
                   units_count(marked, count),
                   units_size(files->marked_sum.bytes, size));
        if (!v->t.wide) {
            return;
        }
        phrase_add(&t->figures, ROLE_FRAME, _(" of %s"), "");
    }
    units_count(listed, count);
    if (main_state_can_look_further(ui) && !v->news.is_chosen) {
        return; /* "0 of 13" would count files that were not searched */
    }
    if (v->t.filter != NULL && !v->news.is_chosen) {
        snprintf(t->right, sizeof(t->right),
                 v->t.wide ? _("%s of %s files  Esc shows all") : _("%s of %s"),
                 count, units_count(files->shown_sum.files, all));
    } else if (is_searching(ui)) {
        snprintf(t->right, sizeof(t->right), "%s", _("Searching..."));
    } else if (main_state_is_cut(ui)) {
        snprintf(t->right, sizeof(t->right),
                 v->t.filter != NULL ? _("the first %s") : _("the newest %s"),
                 units_count(v->items.end, count));
    } else if (listed > 0) {
        snprintf(t->right, sizeof(t->right),
                 ngettext("%s file, %s", "%s files, %s", (unsigned long)listed),
                 count, units_size(files->sum.bytes, size));
    }
}

static void path_treeer(const struct ui *ui, struct pane_title *t)
{
    const struct main_folder *f = &ui->main->folder;
    char sign[5] = "";

    text_encode(glyph_character(ui->tier, GLYPH_INTO), sign);
    if (ui->main->t.layout > LAYOUT_NARROW) {
        snprintf(t->more, sizeof(t->more), "%s %s %s/%s",
                 model_group_title(&ui->model, f->item.group), sign,
                 f->item.name, f->path);
    } else {
        snprintf(t->more, sizeof(t->more), "%s/%s", f->item.name, f->path);
    }
}

/* After the group, or after "new since Monday". */
static void name_directory(const struct ui *ui, struct pane_title *t)
{
    const char *path = ui->main->directory.prefix;
    const size_t used = strlen(t->more);
    char sign[5] = "";

    text_encode(glyph_character(ui->tier, GLYPH_INTO), sign);
    if (ui->main->t.layout > LAYOUT_NARROW) {
        snprintf(t->more + used, sizeof(t->more) - used, " %s %s", sign, path);
    } else {
        snprintf(t->more, sizeof(t->more), "%s", path);
    }
}

void main_files_describe(const struct ui *ui, int pane, struct pane_title *t)
{
    const struct tables *v = &ui->main->t;
    const struct row_group *g = main_state_group(ui);

    (void)pane;
    if (g == NULL) {
        return;
    }
    if (ui->main->news.is_chosen && !main_state_is_inside(ui)) {
        g = &ui->main->news.row;
        main_news_name(ui, t);
    } else {
        snprintf(t->more, sizeof(t->more), "%s", rows_group_title(g));
    }
    if (main_state_is_inside(ui)) {
        path_treeer(ui, t);
    } else if (directory_is_open(ui)) {
        name_directory(ui, t);
    }
    if (v->filter != NULL || v->is_typing) {
        phrase_add(&t->after, ROLE_KEY, " / ");
        phrase_add(&t->after, ROLE_WARNING, "%s",
                   v->filter != NULL ? v->filter : "");
    } else if (v->layout <= LAYOUT_NARROW && !main_state_is_inside(ui) &&
               !directory_is_open(ui)) {
        phrase_add(&t->after, ROLE_FRAME, " ");
        phrase_sign(&t->after, ROLE_FRAME, GLYPH_SORTED_DOWN);
        if (g->news > 0) {
            phrase_add(&t->after, ROLE_FRAME, " ");
            phrase_add(&t->after, ROLE_WARNING,
                       ngettext("%u new", "%u new", g->news), g->news);
        }
    }
    if (g->is_away && t->after.width == 0 && main_state_count(ui) > 0) {
        phrase_add(&t->after, ROLE_FRAME, " %s", _("(may be out of date)"));
    }
    /* The group's rule may leave out the open directory. */
    if (g->is_followed && v->filter == NULL && !v->is_typing &&
        !directory_is_open(ui)) {
        phrase_add(&t->after, ROLE_FRAME, " ");
        phrase_sign(&t->after, ROLE_FRAME, GLYPH_DOWN);
        phrase_add(&t->after, ROLE_FRAME, " %s",
                   v->layout >= LAYOUT_NARROW ? _("auto-download") : _("auto"));
    }
    t->has_cursor = v->is_typing;
    count_files(ui, t);
}

/* ---- The columns -------------------------------------------------------- */

/* `used` columns of `name` are drawn; a long one has lost its middle. */
static void mark_words(const struct spot *s, const char *name, int used,
                       const char *filter)
{
    char *words = mem_strdup(filter), *rest = words;

    while (rest != NULL) {
        const char *word = strsep(&rest, " ");
        const int hit = list_match_column(name, word), width = cell_width(word);

        if (hit >= 0 && (used == cell_width(name) || hit + width <= used / 2)) {
            canvas_paint(s->c, s->x + hit, s->y, width, ROLE_WARNING);
        }
    }
    free(words);
}

/* "/ 600 files, 12 new", as much of it as `room` takes. A narrow list counts
 * only the files of directories. */
static void say_contents(const struct spot *s, int room, struct phrase *p)
{
    const struct row_file *f = s->row;
    const struct dirtree_node *directory = item_at(s)->directory;
    const uint32_t news = directory != NULL ? directory->totals.files_new : 0;
    struct phrase longer = *p;

    if (f->files == 0 || (s->look == 0 && directory == NULL)) {
        return;
    }
    phrase_add(&longer, ROLE_FRAME, ngettext(" %u file", " %u files", f->files),
               f->files);
    if (longer.width <= room) {
        *p = longer;
    }
    if (news > 0 && news < f->files) {
        phrase_add(&longer, ROLE_FRAME, ", ");
        phrase_add(&longer, ROLE_WARNING, ngettext("%u new", "%u new", news),
                   news);
    }
    if (longer.width <= room) {
        *p = longer;
    }
}

static void draw_file_name(const struct spot *s)
{
    const struct row_file *f = s->row;
    char label[DIRECTORY_LABEL];
    const char *name = directory_label(s->ui, item_at(s), label);
    const char *filter = tables_filtered(s->ui);
    enum theme_role role =
        f->is_new || item_at(s) == tables_chosen(&s->ui->main->t, MAIN_FILES)
            ? ROLE_TITLE
            : ROLE_TEXT;
    int used;
    struct phrase after = {0};

    if (f->is_directory) {
        phrase_add(&after, role, "/");
    }
    used = draw_name(s->c, s->x, s->y, s->width - after.width, role, name);
    if (f->is_directory) {
        say_contents(s, s->width - used, &after);
    }
    phrase_draw(&after, s->c, s->x + used, s->y, after.width);
    mark_words(s, name, used, filter);
    if (f->is_new) {
        canvas_sign(s->c, s->x - 2, s->y, GLYPH_LIT, ROLE_WARNING);
    }
}

static void draw_age(const struct spot *s)
{
    const struct row_file *f = s->row;
    char text[WORDING_MAX];

    age_note(s->ui, s->c, f->time);
    columns_put(s, ROLE_FRAME, wording_age(f->time, ui_wall(s->ui), text));
}

static void draw_person(const struct spot *s)
{
    const char *who = rows_file_author(s->row);

    columns_put(s, ROLE_FRAME,
                text_equal(who, model_user(&s->ui->model)) ? _("you") : who);
}

/* `f` may be NULL. */
static int person_width(const struct row_file *f)
{
    if (f == NULL || f->publisher == NULL) {
        return 0;
    }
    return MIN(cell_width(rows_file_author(f)), FILES_PERSON);
}

static bool is_heard(const struct ui *ui)
{
    return settings_on(ui->setup->settings, SETTING_PLAIN);
}

static bool is_nobodys(const struct ui *ui, const struct main_item *item)
{
    return main_item_state(item) == TRANSFER_NONE &&
           !item_has_unknown_holders(ui, item) && main_item_have(item) == 0 &&
           main_item_sources(item) == 0;
}

static bool is_away(const struct main_item *item)
{
    return item->transfer != NULL && text_equal(item->transfer->cause, "away");
}

static void draw_here(const struct spot *s)
{
    const struct main_item *item = item_at(s);
    enum transfer_state state = main_item_state(item);
    int percent = main_item_percent(item), rest = s->c->width - s->x;
    int bar = is_heard(s->ui) || s->width <= FILES_PROGRESS ? 0 : s->width - 5;
    bool loads = state == TRANSFER_LOADING;

    if (is_nobodys(s->ui, item)) {
        canvas_text(s->c, s->x, s->y, rest, ROLE_FRAME,
                    cell_width(_("nobody online")) <= rest ? _("nobody online")
                                                           : _("nobody"));
    } else if (is_away(item)) {
        canvas_sign(s->c, s->x, s->y, GLYPH_NONE, ROLE_RULE);
    } else if (version_has_update(item)) {
        columns_put(s, ROLE_FRAME, _("old"));
    } else if (percent == 100 && main_item_is_complete(item) &&
               !is_heard(s->ui)) {
        canvas_sign(s->c, s->right ? s->x + s->width - 1 : s->x, s->y,
                    GLYPH_DONE, ROLE_HAVE);
    } else if (percent > 0 || state != TRANSFER_NONE || is_heard(s->ui)) {
        draw_bar_in(s->c, s->x, s->y, bar, percent,
                    loads ? ROLE_HAVE : ROLE_FRAME);
        draw_format(s->c, s->x + (bar > 0 ? bar + 1 : 0), s->y, 4,
                    loads ? ROLE_TEXT : ROLE_FRAME, "%*d%%",
                    bar > 0 || s->right ? 3 : 0, percent);
    } else if (s->look > 0 &&
               tables_is_marked(tables_of(s->ui), MAIN_FILES, item)) {
        columns_put(s, ROLE_WARNING, _("marked"));
    } else if (!s->right) {
        canvas_sign(s->c, s->x, s->y, GLYPH_NONE, ROLE_RULE);
    }
}

static void say_rate(const struct row_transfer *t, bool wide, struct phrase *p)
{
    bool up = t->state != TRANSFER_LOADING;
    char text[WORDING_MAX] = "";

    if (t->player_waits && !up) {
        phrase_sign(p, ROLE_WARNING, GLYPH_PLAY);
        phrase_add(p, ROLE_WARNING, "%5s", units_short(t->rate_down, text));
        if (wide) {
            phrase_add(p, ROLE_WARNING, " %s",
                       wording_state(TRANSFER_WAITING, 1));
        }
        return;
    }
    if (up) {
        phrase_sign(p, ROLE_OUT, GLYPH_UP);
    } else {
        phrase_sign(p, ROLE_HAVE, t->is_played ? GLYPH_PLAY : GLYPH_DOWN);
    }
    phrase_add(p, up ? ROLE_OUT : ROLE_HAVE, "%5s",
               units_short(up ? t->rate_up : t->rate_down, text));
    if (wide && !up) {
        phrase_add(p, ROLE_FRAME, "%8s", wording_time_left(t->eta, text));
    } else if (wide && t->takers > 0) {
        phrase_add(p, ROLE_FRAME, ngettext("  %u peer", " %u peers", t->takers),
                   t->takers);
    }
}

static void say_state(enum transfer_state state, bool wide, struct phrase *p)
{
    const char *word = wording_state(state, 1);

    if (state == TRANSFER_FAILED) {
        phrase_add(p, ROLE_ERROR, "! %s", word);
    } else if (state == TRANSFER_PAUSED && wide) {
        phrase_sign(p, ROLE_FRAME, GLYPH_PAUSED);
        phrase_add(p, ROLE_FRAME, " %s", word);
    } else {
        phrase_add(p, state == TRANSFER_OLDER ? ROLE_WARNING : ROLE_FRAME, "%s",
                   word);
    }
}

/* In a followed group each row would have it. */
static void say_automatic(const struct ui *ui, const struct main_item *item,
                          bool wide, struct phrase *p)
{
    const struct row_group *g = model_group(&ui->model, item->group);
    const struct row_file *f = item->file;

    if (f == NULL ||
        !(f->is_watched || (f->is_followed && g != NULL && !g->is_followed))) {
        return;
    }
    if (!is_heard(ui)) {
        phrase_sign(p, ROLE_FRAME, f->is_watched ? GLYPH_UP : GLYPH_DOWN);
    }
    phrase_add(p, ROLE_FRAME, p->width > 0 ? " %s" : "%s",
               !wide && !is_heard(ui) ? _("auto")
               : f->is_watched        ? _("auto-share")
                                      : _("auto-download"));
}

/* How much a row's status says. */
enum status_length {
    LENGTH_SIGNS, /* "+20 ~1" for "20 new, 1 changed" */
    LENGTH_SHORT, /* a rate without the time left */
    LENGTH_FULL,
};

static enum status_length longest_status(const struct ui *ui, int look)
{
    if (ui->main->t.layout < LAYOUT_NARROW) {
        return LENGTH_SIGNS;
    }
    return look > 0 ? LENGTH_FULL : LENGTH_SHORT;
}

/* "nobody online" has the room of the status. */
static bool is_skipped(const struct ui *ui, const struct main_item *item)
{
    const enum transfer_state state = main_item_state(item);
    const bool is_idle = state == TRANSFER_NONE || state == TRANSFER_SHARING ||
                         version_has_update(item);

    return is_idle && version_skipped(item) != NULL && !is_nobodys(ui, item);
}

/* Words are for what is not as it should be, and for who hears the screen. */
static void say_now(const struct ui *ui, const struct main_item *item,
                    enum status_length length, struct phrase *p)
{
    const bool wide = length == LENGTH_FULL;
    enum transfer_state state = main_item_state(item);
    const struct row_transfer *t = item->transfer;
    char text[WORDING_SENTENCE];

    version_summary(item, length == LENGTH_SIGNS, text, sizeof(text));
    if (is_away(item)) {
        phrase_add(p, ROLE_WARNING, "%s", _("missing"));
    } else if (is_skipped(ui, item)) {
        phrase_add(p, ROLE_WARNING, "%s", version_skipped(item));
    } else if (text[0] != '\0') {
        phrase_add(p, ROLE_WARNING, "%s", text);
    } else if (is_heard(ui)) {
        say_automatic(ui, item, wide, p);
        phrase_add(p, ROLE_TEXT, p->width > 0 ? ", %s" : "%s",
                   is_nobodys(ui, item) ? "" : wording_state(state, 1));
    } else if (t != NULL && (state == TRANSFER_LOADING ||
                             (state == TRANSFER_SHARING && t->rate_up > 0))) {
        say_rate(t, wide, p);
    } else if (state == TRANSFER_WAITING && t != NULL && t->player_waits) {
        phrase_sign(p, ROLE_WARNING, GLYPH_PLAY);
        phrase_add(p, ROLE_WARNING, " %s", wording_state(state, 1));
    } else if (state != TRANSFER_NONE && state != TRANSFER_SHARING) {
        say_state(state, wide, p);
    } else if (wide && t != NULL && t->is_partial) {
        phrase_add(p, ROLE_FRAME, _("%u of %u"), t->files_here, t->files);
    } else if (t != NULL && t->is_partial) {
        snprintf(text, sizeof(text), "%u/%u", t->files_here, t->files);
        phrase_add(p, ROLE_FRAME, "%s",
                   cell_width(text) <= FILES_RATE ? text : _("part"));
    } else if (wide && t == NULL && item->file->files_here > 0 &&
               item->file->files_here < item->file->files) {
        phrase_add(p, ROLE_FRAME, _("%u of %u"), item->file->files_here,
                   item->file->files);
    } else {
        say_automatic(ui, item, wide, p);
    }
}

static void draw_copies(const struct spot *s)
{
    main_copies_draw(s, item_at(s));
}

/* A screen without a column of sizes has them where nothing else stands. */
static void draw_now(const struct spot *s)
{
    const struct main_item *item = item_at(s);
    enum status_length length = longest_status(s->ui, s->look);
    struct phrase p = {0};
    char size[UNITS_TEXT];
    int lent = 0;

    say_now(s->ui, item, length, &p);
    while (p.width > s->width && length > LENGTH_SIGNS) {
        p = (struct phrase){0};
        say_now(s->ui, item, --length, &p);
    }
    if (p.width > s->width && s->width < FILES_STATE && !s->right) {
        lent = MIN(p.width - s->width, FILES_LENT);
    }
    phrase_draw(&p, s->c, s->x - lent, s->y, s->width + lent);
    if (s->right && p.width == 0 && main_item_state(item) == TRANSFER_NONE &&
        !is_nobodys(s->ui, item)) {
        uint64_t bytes = main_item_size(item);

        columns_put(s, ROLE_FRAME,
                    bytes < 1000 ? units_size(bytes, size)
                                 : units_short(bytes, size));
    }
}

static const struct column columns[COLUMNS_MAX] = {
    {"name", .look = {{3, COLUMNS_REST}, {3, COLUMNS_REST}}, draw_file_name,
     N_("Name")},
    {"size", .look = {{0, 9, true}, {0, 9, true}}, .title = N_("Size"),
     .goes = 2},
    {"time", .look = {{0, 7, true}, {0, 8, true}}, draw_age, N_("Age"),
     .goes = 1},
    {"publisher", .look = {{0, 0}, {2, 6}}, draw_person, N_("Author")},
    {"copies", .look = {{1, 0, true}, {2, 0, true}}, draw_copies, N_("Copies"),
     .goes = 3},
    {"have", .look = {{2, FILES_PROGRESS}, {2, FILES_BAR + 5}}, draw_here,
     N_("Progress")},
    {"state", .look = {{2, FILES_RATE}, {2, 14}}, draw_now, N_("Status")},
};

/* Groups of one name are cut in the middle: they differ only in "@OWNER". */
static void draw_group(const struct spot *s)
{
    const char *title = model_group_title(&s->ui->model, s->text);

    if (title != NULL && strchr(title, '@') != NULL) {
        draw_name(s->c, s->x, s->y, s->width, ROLE_FRAME, title);
    } else {
        columns_put(s, ROLE_FRAME, title);
    }
}

static const struct column mixed_columns[COLUMNS_MAX] = {
    {"name", .look = {{3, COLUMNS_REST}, {3, COLUMNS_REST}}, draw_file_name,
     N_("Name")},
    {"size", .look = {{0, 9, true}, {0, 9, true}}, .title = N_("Size"),
     .goes = 2},
    {"time", .look = {{0, 0}, {0, 8, true}}, draw_age, N_("Age")},
    {"publisher", .look = {{0, 0}, {2, 6}}, draw_person, N_("Author")},
    {"group", .look = {{2, 9}, {2, 13}}, draw_group, N_("Group")},
    {"copies", .look = {{1, 0, true}, {2, 0, true}}, draw_copies, N_("Copies"),
     .goes = 1},
    {"have", .look = {{1, FILES_PROGRESS}, {2, FILES_PROGRESS}}, draw_here,
     N_("Progress")},
    {"state", .look = {{2, FILES_RATE}, {2, FILES_RATE + 1}}, draw_now,
     N_("Status")},
};

/* Paths need the room, and age and copies would be those of the folder. */
static const struct column found_columns[COLUMNS_MAX] = {
    {"name", .look = {{3, COLUMNS_REST}, {3, COLUMNS_REST}}, draw_file_name,
     N_("Name")},
    {"size", .look = {{0, 0}, {0, 9, true}}, .title = N_("Size"), .goes = 1},
    {"publisher", .look = {{0, 0}, {2, 6}}, draw_person, N_("Author")},
    {"group", .look = {{2, 9}, {2, 13}}, draw_group, N_("Group")},
    {"have", .look = {{1, FILES_PROGRESS}, {2, FILES_PROGRESS}}, draw_here,
     N_("Progress")},
    {"state", .look = {{2, FILES_RATE}, {2, FILES_RATE + 1}}, draw_now,
     N_("Status")},
};

static const struct column few_columns[COLUMNS_MAX] = {
    {"name", .look = {{2, COLUMNS_REST}}, draw_file_name},
    {"copies", .look = {{1, 0, true}}, draw_copies},
    {"have", .look = {{1, 4, true}}, draw_here},
    {"state", .look = {{1, FILES_RATE, true}}, draw_now},
};

/* Beside a photo. */
static const struct column photo_columns[COLUMNS_MAX] = {
    {"name", .look = {{3, COLUMNS_REST}}, draw_file_name},
    {"have", .look = {{1, 4, true}}, draw_here},
};

/* ---- The widths --------------------------------------------------------- */

/* A transfer's rate or state gets no room of its own, or the columns would move
 * when it begins and ends. draw_now() makes it fit. */
static int measure_status(const struct ui *ui, const struct main_item *item,
                          enum status_length length)
{
    const bool wide = length == LENGTH_FULL;
    const enum transfer_state state = main_item_state(item);
    const bool is_settled = state == TRANSFER_NONE ||
                            state == TRANSFER_SHARING ||
                            state == TRANSFER_OLDER;
    const bool is_passing = !is_settled || main_item_rate(item) > 0;
    const bool can_fit = ui->main->t.layout >= LAYOUT_NARROW && !is_heard(ui);
    struct phrase p = {0};

    say_now(ui, item, length, &p);
    if (is_passing && can_fit &&
        p.width <= (wide ? FILES_STATUS + 2 : FILES_RATE + FILES_LENT)) {
        p = (struct phrase){0};
        say_automatic(ui, item, wide, &p);
    }
    return p.width;
}

static void measure_row(const struct ui *ui, const struct main_item *item,
                        struct main_widths *w)
{
    char label[DIRECTORY_LABEL];
    const int name = cell_width(directory_label(ui, item, label)) +
                     main_item_is_folder(item);
    const int counted = name + (item->directory != NULL ? FILES_COUNT : 0);
    const int copies = main_copies_width(ui, item);
    const int status = measure_status(ui, item, longest_status(ui, w->look));
    const int signs = measure_status(ui, item, LENGTH_SIGNS);

    w->name = MAX(w->name, name);
    w->counted_name = MAX(w->counted_name, counted);
    w->has_paths |= item->is_nested && item->within != NULL;
    w->person = MAX(w->person, person_width(item->file));
    w->copies = MAX(w->copies, copies);
    w->status = MAX(w->status, status);
    w->status_signs = MAX(w->status_signs, signs);
}

/* `lines` rows are in sight. */
static void measure_list(struct ui *ui, const struct column *all, int look,
                         int lines)
{
    const struct table *t = &ui->main->t.table[MAIN_FILES];
    struct main_widths *w = &ui->main->widths;

    if (w->columns != all || w->look != look ||
        w->rows != main_state_count(ui)) {
        *w = (struct main_widths){
            .columns = all, .look = look, .rows = main_state_count(ui)};
        for (int i = 0; i < MIN(t->count, FILES_MEASURED); i++) {
            measure_row(ui, t->rows[i], w);
        }
    }
    for (int y = 0; y < lines; y++) {
        measure_row(ui, t->rows[t->list.top + y], w);
    }
}

/* The columns of a list while they get their widths. */
struct fitting {
    const struct columns *k;
    struct column *all; /* those of `k` */
    int room;           /* for all of them */
    int names;          /* the room that the names want */
};

/* 0 if the list has no column with this key. */
static int width_of(const struct fitting *f, const char *key)
{
    for (const struct column *a = f->all; a->key != NULL; a++) {
        if (strcmp(a->key, key) == 0) {
            return a->look[f->k->look].width;
        }
    }
    return 0;
}

static void resize(struct fitting *f, const char *key, int width)
{
    for (struct column *a = f->all; a->key != NULL; a++) {
        if (strcmp(a->key, key) == 0) {
            a->look[f->k->look].width = (short)width;
        }
    }
}

/* The room beyond what the names want; negative if they are cut. */
static int spare_room(const struct fitting *f)
{
    struct columns trial = *f->k;

    trial.least = INT_MIN;
    columns_place(&trial, f->room);
    return trial.width[0] - f->names;
}

/* Give cut names room of a column, which keeps `least`. */
static void shrink(struct fitting *f, const char *key, int least)
{
    const int width = width_of(f, key), spare = spare_room(f);

    if (spare < 0 && width > least) {
        resize(f, key, MAX(width + spare, least));
    }
}

/* Give a column room that the names leave, until it has `most`. */
static void grow(struct fitting *f, const char *key, int most)
{
    const int width = width_of(f, key), spare = spare_room(f);

    if (spare > 1 && width < most) {
        resize(f, key, MIN(width + spare, most));
    }
}

/* In a wide list, long names take half of the bars, then the time left. */
static void shrink_for_names(struct fitting *f, int status)
{
    if (f->k->look > 0) {
        shrink(f, "have", FILES_BAR / 2 + 5);
        shrink(f, "state", MAX(FILES_STATE, status));
    }
}

static void fit_contents(const struct main_widths *w, struct fitting *f)
{
    resize(f, "state", MAX(width_of(f, "state"), w->status));
    resize(f, "copies", w->copies);
    if (width_of(f, "publisher") > 0) {
        resize(f, "publisher", MAX(width_of(f, "publisher"), w->person));
    }
}

/* Remove a column if the names are cut, unless the user has sorted by it. */
static void drop(const struct ui *ui, struct fitting *f, const char *key,
                 enum main_sort sort)
{
    const struct tables *v = &ui->main->t;
    const bool is_wanted = v->was_sorted && v->sort == (int)sort;

    if (spare_room(f) < 0 && !is_wanted) {
        resize(f, key, 0);
    }
}

static void drop_copies(struct fitting *f)
{
    if (spare_room(f) < 0) {
        resize(f, "copies", 0);
    }
}

/* Names shrink last. One endless name must not empty a wide list, but results
 * in different directories may differ only in the middle. */
static void yield_to_names(const struct ui *ui, struct fitting *f)
{
    const struct main_widths *w = &ui->main->widths;
    const bool shows_paths = tables_filtered(ui) != NULL && w->has_paths;
    const int least_status = MAX(FILES_RATE, w->status_signs);
    const bool has_words = w->status > least_status;
    struct fitting needed = *f;
    int numbers;

    needed.names = shows_paths ? w->name : MIN(w->name, FILES_NAME);
    needed.names = MAX(needed.names, f->k->least);
    drop(ui, &needed, "time", MAIN_BY_AGE);
    shrink(&needed, "have", FILES_PROGRESS);
    shrink(&needed, "group", FILES_GROUP);
    drop(ui, &needed, "publisher", MAIN_BY_PERSON);
    /* A status keeps its words if that costs only the sizes and the copies. */
    numbers = width_of(f, "size") + width_of(f, "copies");
    if (has_words && spare_room(&needed) + numbers >= 0) {
        drop(ui, &needed, "size", MAIN_BY_SIZE);
        drop_copies(&needed);
    }
    shrink(&needed, "state", least_status);
    drop_copies(&needed);
    drop(ui, &needed, "size", MAIN_BY_SIZE);
}

/* Only a list with titles has room to give and take. */
static void share_room(const struct ui *ui, struct fitting *f)
{
    const struct main_widths *w = &ui->main->widths;

    if (w->copies > 0) {
        resize(f, "copies", MAX(w->copies, cell_width(_("Copies"))));
    }
    if (w->copies > 0 && f->k->look == 0 && f->room + 1 < FILES_AGED) {
        resize(f, "time", 0); /* names need the room */
    }
    shrink_for_names(f, w->status);
    if (f->k->look > 0 && spare_room(f) + width_of(f, "time") >= 0) {
        drop(ui, f, "time", MAIN_BY_AGE);
    }
    yield_to_names(ui, f);
    grow(f, "state", MAX(FILES_STATE, w->status));
    grow(f, "have", FILES_BAR + 5);
}

/* ---- The list ----------------------------------------------------------- */

static bool is_just_below_group(const struct ui *ui)
{
    const struct main_view *v = ui->main;

    if (directory_is_open(ui)) {
        return !v->news.is_chosen && path_tree_parent(v->directory.prefix) == 0;
    }
    return v->folder.path[0] == '\0' && v->directory.prefix == NULL &&
           text_equal(v->folder.item.group, v->group);
}

static void draw_way_back(const struct ui *ui, struct canvas *c, int y)
{
    const struct main_folder *f = &ui->main->folder;
    int x = ui->main->t.layout < LAYOUT_NARROW ? 2 : 3;
    struct phrase p = {0};

    phrase_add(&p, ROLE_TEXT, TABLES_UP " ");
    if (is_just_below_group(ui)) {
        phrase_add(&p, ROLE_FRAME, _("back to %s"),
                   model_group_title(&ui->model, ui->main->group));
    } else {
        phrase_add(&p, ROLE_FRAME, "%s", _("back"));
    }
    phrase_draw(&p, c, x, y, c->width - x);
    if (directory_is_open(ui) && main_state_count(ui) == 1) {
        draw_cut(c, x, y + 1, c->width - x, ROLE_FRAME, _("It is empty."));
    } else if (main_state_is_inside(ui) && f->rows.kind == ROWS_NONE) {
        draw_cut(c, x, y + 1, c->width - x, ROLE_FRAME,
                 _("Asking what is in it..."));
    }
}

static void draw_rows(struct ui *ui, const struct columns *k, struct canvas *c,
                      int lines)
{
    const struct table *t = &ui->main->t.table[MAIN_FILES];

    for (int y = 0; y < lines; y++) {
        struct file_line line = {.item = t->rows[t->list.top + y]};

        if (line.item->file != NULL) {
            line.file = *line.item->file;
        }
        line.file.size = main_item_size(line.item);
        if (line.item->file == &main_up_file) {
            draw_way_back(ui, c, y);
        } else {
            columns_draw_row(k, ui, c, y, &line);
        }
        tables_draw_mark(ui, MAIN_FILES, c, y, line.item);
        if (t->list.top + y == t->list.row) {
            tables_draw_chosen(ui, MAIN_FILES, c, y);
        }
    }
}

/* An empty group offers to share, and to an admin also to invite. */
static int count_offers(const struct ui *ui)
{
    const struct row_group *g = main_state_group(ui);

    if (g == NULL || g->items > 0 || ui->main->t.table[MAIN_FILES].count > 0 ||
        ui->main->news.is_chosen || tables_filtered(ui) != NULL) {
        return 0;
    }
    return (g->role >= GROUP_MEMBER) + (g->role >= GROUP_ADMIN);
}

bool main_files_press(struct ui *ui, int key)
{
    const int count = count_offers(ui);
    int *offer = &ui->main->offer;

    if (count > 0 && (key == KEY_ARROW_UP || key == KEY_ARROW_DOWN)) {
        *offer = *offer % count + 1;
        return true;
    }
    if (key != KEY_RETURN || *offer == 0 || *offer > count) {
        return false;
    }
    ui->wants_action = *offer == 1 ? "file.share" : "group.invite";
    *offer = 0;
    return true;
}

static void draw_empty(struct ui *ui, struct canvas *c)
{
    const struct row_group *g = main_state_group(ui);
    const char *text = "";
    int y = c->height > 8 ? 1 : 0;

    if (is_searching(ui)) {
        text = _("Searching...");
    } else if (ui->main->search.problem != NULL) {
        text = _("No such name was found.");
    } else if (ui->main->news.is_chosen) {
        text = tables_filtered(ui) != NULL
                   ? _("No file of your groups has such a name.")
                   : _("Nothing is new. / finds a file in all groups.");
    } else if (tables_filtered(ui) != NULL) {
        text = _("Press Enter to search inside folders and in all "
                 "groups.\n\nEsc shows all files.");
    } else if (g == NULL) {
        return;
    } else if (g->role == GROUP_PENDING) {
        text = _("You asked to join. The files appear here when the owner "
                 "lets you in.");
    } else if (g->role == GROUP_REJECTED) {
        y += 1 + draw_wrapped(c, 3, y, c->width - 4, 0, 4, ROLE_TEXT,
                              _("Your request was refused. Ask again in an "
                                "hour, or paste an invitation here."));
        text = g->note;
    } else if (g->items > 0 &&
               model_rows_of(&ui->model, ROWS_FILES, g->name, NULL)->kind ==
                   ROWS_NONE) {
        text = _("The list of files has not come yet.");
    } else if (g->role >= GROUP_ADMIN) {
        text = _("No files here yet.\n\ns   share a file or a folder\ni   "
                 "invite somebody\n\nFiles that members share appear here.");
    } else if (g->role == GROUP_MEMBER) {
        text = _("No files here yet.\n\ns   share a file or a folder\n\nFiles "
                 "that members share appear here.");
    } else {
        text = _("No files here yet.");
    }
    draw_wrapped(c, 3, y, c->width - 4, 0, c->height, ROLE_TEXT, text);
    if (ui->main->offer > 0 && ui->main->offer <= count_offers(ui)) {
        tables_draw_chosen(ui, MAIN_FILES, c, y + 1 + ui->main->offer);
    }
}

static const struct column *columns_of_list(const struct ui *ui)
{
    const struct table *t = &ui->main->t.table[MAIN_FILES];

    if (!ui->main->news.is_chosen || main_state_is_inside(ui)) {
        return columns;
    }
    for (int n = 0; n < t->count; n++) {
        const struct main_item *item = t->rows[n];

        if (main_found_path(item->file) != NULL) {
            return found_columns;
        }
    }
    return main_news_mixes_groups(ui) ? mixed_columns : columns;
}

/* Below the results, since the status line may be telling of the tracker.
 * Returns the rows that it takes. */
static int draw_search_problem(const struct ui *ui, struct canvas *c)
{
    const char *problem = ui->main->search.problem;
    char text[WORDING_SENTENCE];
    int rows;

    if (problem == NULL || main_state_is_inside(ui) ||
        c->height < FILES_WARNED) {
        return 0;
    }
    wording_sentence(problem, text, sizeof(text));
    rows = cell_width(text) > c->width - 4 ? 2 : 1;
    draw_wrapped(c, 3, c->height - rows, c->width - 4, 0, rows, ROLE_WARNING,
                 text);
    return rows;
}

void main_files_draw(struct ui *ui, int pane, struct canvas *c)
{
    const struct tables *v = tables_of(ui);
    int top = v->layout < LAYOUT_NARROW || look_is_beside(ui) ? 0 : 1, lines;
    const int end = c->height - draw_search_problem(ui, c);
    struct canvas rows = canvas_inside(c, 0, top, c->width, end - top);
    const struct column *all = v->layout < LAYOUT_NARROW ? few_columns
                               : top == 0                ? photo_columns
                                                         : columns_of_list(ui);
    struct column fitted[COLUMNS_MAX];
    struct columns k = {ROWS_FILES,
                        fitted,
                        .look = top > 0 && v->wide,
                        .least = 16,
                        .sorted = v->view->columns[v->sort],
                        .reverse = v->reverse,
                        .sorts = v->view->columns};
    struct fitting fitting = {&k, fitted, .room = c->width - 1};

    if (tables_has_focus(ui, pane)) {
        canvas_cursor(c, 0, top, false);
    }
    if (v->table[pane].count == 0) {
        draw_empty(ui, c);
        return;
    }
    ui_visit(ui, ui->main->news.is_chosen ? NULL : main_state_group_name(ui));
    lines = tables_scroll(ui, pane, &rows);
    measure_list(ui, all, k.look, lines);
    memcpy(fitted, all, sizeof(fitted));
    fitting.names = MAX(ui->main->widths.counted_name, k.least);
    fit_contents(&ui->main->widths, &fitting);
    if (top > 0) {
        share_room(ui, &fitting);
    }
    columns_place(&k, fitting.room);
    if (top > 0) {
        columns_draw_titles(&k, c, ROLE_FRAME);
    }
    draw_rows(ui, &k, &rows, lines);
}
