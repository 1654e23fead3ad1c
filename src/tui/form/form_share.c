/* SPDX-License-Identifier: MIT */
#include "config.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "tui/widget/browser.h"
#include "tui/widget/dialog.h"
#include "tui/widget/dircount.h"
#include "tui/widget/dirlist.h"
#include "tui/form/form.h"
#include "tui/setting/pathname.h"
#include "tui/terminal/key.h"
#include "tui/ui/setup.h"
#include "tui/form/sharing.h"
#include "tui/ui/rowset.h"
#include "tui/ui/ui.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/map.h"
#include "util/mem.h"
#include "util/piece.h"
#include "util/units.h"

/* Choose files of this computer and offer them to a group. */
enum {
    SHARE_GO = 1,
    SHARE_CLOSE = 2,
    SHARE_MORE = 3,
    SHARE_GROUPS = 12,
    SHARE_SIZES = 3,
    SHARE_LITTER_PARTS = 4,
    SHARE_WATCH_PARTS = 5, /* with a blank line at each end */
    SHARE_NAMES = 2,       /* of marked files that are named; fewer if narrow */
    SHARE_GROUP_WIDTH = 14,
};

static const int64_t piece_sizes[SHARE_SIZES] = {64 * 1024, 1024 * 1024,
                                                 4 * 1024 * 1024};

/* The groups I may publish in, in the order of their radio buttons. */
struct share_group {
    char *name;
    unsigned members;
    enum group_role role;
};

struct form_share {
    struct ui *ui;
    struct browser *browser;
    struct share_group groups[SHARE_GROUPS];
    int count;
    bool wide, shows_more;
    /* Parts that change; the first of several. */
    struct part *name, *facts, *access, *groups_at, *pieces, *automatic, *sizes;
    struct part *litter, *watch;
    bool proposes_watch;      /* at the last look */
    bool is_watch_chosen;     /* by the user */
    struct browser_mark here; /* the file under the cursor, as if marked */
};

/* What is to be shared: all marks, or else the file under the cursor, or the
 * open folder once it is counted. */
struct targets {
    const struct browser_mark **list; /* free() */
    size_t count, marked;
    uint64_t bytes;
    bool has_folder;
};

static void share_free(void *data)
{
    struct form_share *s = data;
    int i;

    for (i = 0; i < s->count; i++) {
        free(s->groups[i].name);
    }
    browser_free(s->browser);
    free(s->here.path);
    free(s);
}

static struct targets find_targets(struct form_share *s)
{
    const struct browser_entry *e = browser_entry(s->browser);
    struct targets t = {.bytes = 0};
    size_t i;

    t.list = browser_marks(s->browser, &t.marked);
    t.count = t.marked;
    if (t.count == 0 && e != NULL && !e->is_other &&
        (!e->is_directory || s->browser->files != NULL)) {
        free(s->here.path);
        s->here.path = browser_entry_path(s->browser);
        s->here.size = e->size;
        s->here.is_directory = e->is_directory;
        t.list = mem_resize(t.list, 1, sizeof(*t.list));
        t.list[t.count++] = &s->here;
    }
    for (i = 0; i < t.count; i++) {
        t.bytes += t.list[i]->size;
        t.has_folder = t.has_folder || t.list[i]->is_directory;
    }
    return t;
}

static const struct share_group *chosen_group(const struct form_share *s,
                                              const struct dialog *d)
{
    return &s->groups[dialog_chosen(d, "group")];
}

/* 0: by the size of the file. */
static int64_t chosen_length(const struct dialog *d)
{
    int n = dialog_chosen(d, "size");

    return n == 0 ? 0 : piece_sizes[n - 1];
}

static bool keeps_litter(const struct dialog *d, bool is_directory)
{
    return is_directory && dialog_chosen(d, "litter") == 1;
}

static bool is_watched(const struct dialog *d)
{
    return dialog_chosen(d, "watch") == 0;
}

/* ---- Texts ------------------------------------------------------------ */

static void set_line(struct part *p, char *text)
{
    dialog_set_text(p, text);
    free(text);
}

static char *day_and_time(int64_t seconds, bool with_time)
{
    time_t when = (time_t)seconds;
    char text[32] = "";
    struct tm t;

    if (clock_localtime(&when, &t) != NULL) {
        strftime(text, sizeof(text), with_time ? "%Y-%m-%d %H:%M" : "%Y-%m-%d",
                 &t);
    }
    return mem_strdup(text);
}

static void show_entry(struct form_share *s)
{
    const struct browser_entry *e = browser_entry(s->browser);
    char *path = browser_entry_path(s->browser);
    char size[UNITS_TEXT];
    char *day = day_and_time(e == NULL ? 0 : e->time, s->wide);
    bool file = e != NULL && !e->is_directory;

    dialog_set_text(s->name, e == NULL ? "" : pathname_base(path));
    if (e == NULL) {
        dialog_set_text(s->facts, "");
    } else if (!file) {
        dialog_set_text(s->facts, e->is_self ? _("this folder") : _("folder"));
    } else {
        set_line(s->facts,
                 mem_printf(s->wide ? _("%s, changed %s") : _("%s, %s"),
                            units_size(e->size, size), day));
    }
    dialog_set_text(s->access, !file         ? ""
                               : e->is_other ? _("not a file, cannot be shared")
                               : s->browser->source->is_readable(path)
                                   ? _("readable")
                                   : _("you may not read it"));
    free(day);
    free(path);
}

static void show_pieces(struct form_share *s, const struct targets *t)
{
    bool one = t->count == 1 && !t->has_folder;
    uint64_t size = one ? t->bytes : 0;
    uint32_t length = piece_length_for(size);
    char length_text[UNITS_TEXT], count_text[UNITS_TEXT];

    if (!one || !s->wide) {
        dialog_set_text(s->automatic, s->wide
                                          ? _("automatic: by the size of each")
                                          : _("automatic"));
        return;
    }
    set_line(s->automatic,
             mem_printf(
                 _("automatic: %s, %s pieces"), units_size(length, length_text),
                 units_count(piece_count_for(size, length), count_text)));
}

/* In a narrow dialog these choices take the place of the entry's facts. */
static void show_more(struct form_share *s, bool has_folder)
{
    for (struct part *p = s->name; p < s->groups_at - 1; p++) {
        p->hidden = s->wide ? p == s->access : s->shows_more;
    }
    for (struct part *p = s->pieces; p < s->litter + SHARE_LITTER_PARTS; p++) {
        p->hidden = !s->shows_more || (p >= s->litter && !has_folder) ||
                    (p == s->litter && !s->wide);
    }
}

/* On for a folder and off for files, until the user says otherwise. */
static void propose_watch(struct form_share *s, struct dialog *d,
                          bool is_folder)
{
    s->is_watch_chosen |= is_watched(d) != s->proposes_watch;
    s->proposes_watch = is_folder;
    if (!s->is_watch_chosen) {
        dialog_choose(d, "watch", is_folder ? "yes" : "no");
    }
}

/* "a, b and 3 more" */
static char *list_targets(const struct targets *t, size_t most)
{
    char *text = mem_strdup("");
    size_t i;

    for (i = 0; i < t->count && i < most; i++) {
        char *more = mem_printf("%s%s%s%s", text, i > 0 ? ", " : "",
                                pathname_base(t->list[i]->path),
                                t->list[i]->is_directory ? "/" : "");

        free(text);
        text = more;
    }
    if (t->count > most) {
        char *more = mem_printf(_("%s and %zu more"), text, t->count - most);

        free(text);
        text = more;
    }
    return text;
}

/* ", hashing takes about 4 s" once it is known how fast this computer is. */
static char *hashing_time(const struct form_share *s, uint64_t bytes)
{
    char duration[UNITS_TEXT];
    uint64_t seconds;

    if (s->ui->hash_rate == 0) {
        return mem_strdup("");
    }
    seconds = bytes / s->ui->hash_rate;
    return mem_printf(
        s->wide ? _(", hashing takes about %s") : _(", hashed in %s"),
        units_duration(seconds < 1 ? 1 : (int64_t)seconds, duration));
}

static char *describe_targets(const struct form_share *s,
                              const struct targets *t)
{
    char size[UNITS_TEXT];
    char *names = list_targets(t, s->wide ? SHARE_NAMES : 1);
    char *time = hashing_time(s, t->bytes);
    char *text;

    if (t->count == 0) {
        text = mem_strdup(_("To share a folder, open it with Enter."));
    } else if (t->has_folder) {
        text = mem_printf(_("%zu marked: %s. Hidden files are shared too."),
                          t->marked, names);
    } else if (t->marked == 0) {
        text = mem_printf("%s, %s%s.", names, units_size(t->bytes, size), time);
    } else {
        text = mem_printf(_("%zu marked: %s. %s%s."), t->marked, names,
                          units_size(t->bytes, size), time);
    }
    free(time);
    free(names);
    return text;
}

/* "Lisbon: 16 files, 3.8 MiB" */
static char *describe_count(const struct browser *b)
{
    char files[UNITS_TEXT], size[UNITS_TEXT];
    char *count = mem_printf(
        ngettext("%s file, %s", "%s files, %s", (unsigned long)b->files->files),
        units_count(b->files->files, files), units_size(b->files->bytes, size));
    char *text = mem_printf(dircount_is_running(b->files) ? _("%s: at least %s")
                                                          : _("%s: %s"),
                            pathname_base(b->path), count);

    free(count);
    return text;
}

/* The list omits hidden files, so name them before the folder is chosen. */
static char *describe_open_folder(const struct browser *b)
{
    const char *first = NULL;
    size_t count = 0;

    for (size_t i = 0; i < b->count; i++) {
        const struct browser_entry *e = &b->entries[i];

        if (!e->is_up && e->name[0] == '.' && count++ == 0) {
            first = e->name;
        }
    }
    if (count == 0) {
        return mem_strdup(_("Enter chooses this folder."));
    }
    return mem_printf(_("Enter chooses this folder. Hidden in it: %zu (%s%s)"),
                      count, first, count > 1 ? ", ..." : "");
}

static char *promise(const struct form_share *s, const struct share_group *g,
                     bool is_plural)
{
    unsigned others = g->members > 1 ? g->members - 1 : 0;
    const char *stays = is_plural ? _("The files stay where they are.")
                                  : _("The file stays where it is.");
    char *who, *text;

    if (others == 0) {
        return mem_printf(_("%s Nobody else is in %s yet."), stays, g->name);
    }
    if (others == 1) {
        return mem_printf(_("%s The other member of %s can download while this "
                            "computer is online."),
                          stays, g->name);
    }
    who = mem_printf(ngettext("The %u other member of %s",
                              "The %u other members of %s", others),
                     others, g->name);
    text = s->wide ? mem_printf(_("%s %s can download while this computer is "
                                  "online, and from each other as soon as "
                                  "they have the first pieces. Nobody outside "
                                  "%s can see or read it."),
                                stays, who, g->name)
                   : mem_printf(_("%s %s can download it while this computer "
                                  "is online, and from each other."),
                                stays, who);
    free(who);
    return text;
}

/* The command that does the same for the first of them. */
static char *same_as(const struct form_share *s, const struct dialog *d,
                     const struct targets *t)
{
    char *shortened = browser_short_path(s->browser, t->list[0]->path);
    char *path = pathname_quote(shortened);
    char *group = pathname_quote(chosen_group(s, d)->name);
    int64_t length = chosen_length(d);
    char *text, *whole;

    text = length == 0 ? mem_printf(_("Same as  :share %s %s"), path, group)
                       : mem_printf(_("Same as  :share %s %s %lldK"), path,
                                    group, (long long)length / 1024);
    whole =
        mem_printf("%s%s%s", text,
                   keeps_litter(d, t->list[0]->is_directory) ? " --all" : "",
                   is_watched(d) ? " --watch" : "");
    free(text);
    free(shortened);
    free(path);
    free(group);
    return whole;
}

static void show_button(struct dialog *d, const struct targets *t)
{
    const struct form_share *s = d->data;
    const struct browser_entry *e = browser_entry(s->browser);
    size_t count = t->count;
    char *label;

    if (count == 0) {
        dialog_set_label(dialog_button(d, SHARE_GO),
                         e != NULL && e->is_self ? _("Choose this folder")
                                                 : _("Share"));
        return;
    }
    label = t->has_folder
                ? mem_printf(ngettext("Share %zu folder", "Share all %zu",
                                      (unsigned long)count),
                             count)
                : mem_printf(ngettext("Share %zu file", "Share %zu files",
                                      (unsigned long)count),
                             count);
    dialog_set_label(dialog_button(d, SHARE_GO), label);
    free(label);
}

/* "2 marked, 300 MiB" is all that fits into 40 columns. */
static char *describe_tightly(const struct form_share *s,
                              const struct targets *t)
{
    char size[UNITS_TEXT];
    char *time, *text;

    if (t->count == 0) {
        return mem_strdup(_("Space marks a file or a folder."));
    }
    if (s->browser->files != NULL) {
        return describe_count(s->browser);
    }
    time = hashing_time(s, t->bytes);
    text = mem_printf(_("%zu chosen, %s%s"), t->count,
                      units_size(t->bytes, size), time);
    free(time);
    return text;
}

static void show_title(const struct form_share *s, struct dialog *d,
                       const struct targets *t)
{
    const char *group = chosen_group(s, d)->name;
    char *with = mem_printf(_("with %s"), group);
    char *bare = mem_printf(_("Share with %s"), group);
    char *path = browser_short_path(s->browser, s->browser->path);
    char *foot = describe_tightly(s, t);

    dialog_set_title(d, _("Share files"), with);
    dialog_set_bare(d, bare, path, foot);
    free(with);
    free(bare);
    free(path);
    free(foot);
}

static const char *hint_of(const struct form_share *s)
{
    const struct browser_entry *e = browser_entry(s->browser);

    if (e != NULL && e->is_self && map_count(s->browser->marks) == 0) {
        return s->browser->files != NULL
                   ? _("Enter Share  Right Options  Esc Cancel")
                   : _("Enter Choose this folder  Left Go up  . Hidden files  "
                       "Esc Cancel");
    }
    if (!browser_enter_opens(s->browser)) {
        return _("Enter Share  Space Mark  Tab Next part  . Hidden files  Esc "
                 "Cancel");
    }
    return s->wide ? _("Enter Open  Space Mark  * Mark all  Tab Next "
                       "part  . Hidden files  F7 Share  Esc Cancel")
                   : _("Enter Open  Space Mark  Tab Next part  "
                       ". Hidden files  F7 Share  Esc Cancel");
}

static void on_change(struct dialog *d)
{
    struct form_share *s = d->data;
    struct browser *b = s->browser;
    const struct browser_entry *e = browser_entry(b);
    const bool is_on_self = e != NULL && e->is_self && map_count(b->marks) == 0;
    struct targets t;
    char *foot, *text;

    if (!is_on_self) { /* moving on takes the choice of the folder back */
        dircount_free(b->files);
        b->files = NULL;
    }
    t = find_targets(s);
    foot = b->files != NULL ? describe_count(b)
           : is_on_self     ? describe_open_folder(b)
                            : describe_targets(s, &t);
    text = b->files != NULL
               ? mem_printf(_("Enter shares it with %s."),
                            chosen_group(s, d)->name)
               : promise(s, chosen_group(s, d), t.count != 1 || t.has_folder);
    d->hint = hint_of(s);
    show_title(s, d, &t);
    show_entry(s);
    show_pieces(s, &t);
    show_more(s, t.has_folder);
    propose_watch(s, d,
                  t.count > 0 ? t.has_folder : e != NULL && e->is_directory);
    show_button(d, &t);
    dialog_set_foot(d, foot, text);
    if (t.count > 0) {
        char *note = same_as(s, d, &t);

        dialog_set_same(d, note);
        free(note);
    }
    free(foot);
    free(text);
    free(t.list);
}

static void label_groups(struct form_share *s)
{
    int i;

    for (i = 0; i < s->count; i++) {
        struct share_group *g = &s->groups[i];
        const struct row_group *now = model_group(&s->ui->model, g->name);
        int room = SHARE_GROUP_WIDTH - cell_width(g->name);
        char *label;

        g->members = now != NULL ? now->members : g->members;
        if (!s->wide) {
            dialog_set_text(&s->groups_at[i], g->name);
            continue;
        }
        label = mem_printf(
            ngettext("%s%*s %u member%s", "%s%*s %u members%s", g->members),
            g->name, room > 0 ? room : 0, "", g->members,
            g->role == GROUP_OWNER ? _(", you own it") : "");
        dialog_set_text(&s->groups_at[i], label);
        free(label);
    }
}

static void on_layout(struct dialog *d, bool wide)
{
    struct form_share *s = d->data;

    s->wide = wide;
    s->watch[0].hidden = s->watch[SHARE_WATCH_PARTS - 1].hidden = !wide;
    s->sizes[SHARE_SIZES - 1].beside = wide;
    s->litter[SHARE_LITTER_PARTS - 1].beside = wide;
    dialog_set_text(&s->litter[1],
                    wide ? _("Junk, such as Thumbs.db") : _("Junk"));
    label_groups(s);
    on_change(d);
}

/* ---- The browser in the dialog ---------------------------------------- */

static void widget_draw(void *state, struct canvas *c, bool focused, bool bare)
{
    browser_draw(state, c, focused, bare);
}

static bool widget_key(void *state, int key)
{
    return browser_key(state, key);
}

static bool widget_paste(void *state, const char *text)
{
    return browser_paste(state, text);
}

static void widget_click(void *state, int row)
{
    browser_click(state, row);
}

static uint64_t widget_row_id(const void *state, int part, int row)
{
    (void)part;
    return browser_row_id(state, row);
}

static bool widget_opens(void *state)
{
    return browser_enter_opens(state);
}

static bool widget_tick(void *state)
{
    const int64_t end = clock_now_ms() + DIRLIST_SLICE_MS;
    struct browser *b = state;
    bool has_changed = browser_tick(b);

    while (clock_now_ms() < end && dircount_step(b->files)) {
        has_changed = true;
    }
    return has_changed;
}

static bool widget_wants_tick(void *state)
{
    const struct browser *b = state;

    return browser_is_reading(b) || dircount_is_running(b->files);
}

const struct dialog_widget form_browser_widget = {
    .draw = widget_draw,
    .key = widget_key,
    .paste = widget_paste,
    .click = widget_click,
    .row_id = widget_row_id,
    .opens = widget_opens,
    .tick = widget_tick,
    .wants_tick = widget_wants_tick,
};

/* What this computer shares already is said beside it. */
static const char *note_of(void *arg, const char *path)
{
    const struct ui *ui = arg;
    const struct row_transfer *t =
        rowset_find(ui->model.transfers, ROWSET_PATH, path, NULL, NULL);

    return t == NULL                      ? NULL
           : t->state == TRANSFER_SHARING ? _("shared")
           : t->state == TRANSFER_HASHING ? _("hashed")
                                          : NULL;
}

struct browser *form_browser(struct ui *ui, const char *start)
{
    const struct browser_source *source =
        ui->setup->files != NULL ? ui->setup->files : &dirlist;
    const char *home = ui->setup->home;
    struct browser *b =
        browser_new(source, home != NULL ? home : getenv("HOME"));
    char here[PATH_MAX];

    b->note = note_of;
    b->note_arg = ui;
    start = start != NULL ? start : getcwd(here, sizeof(here));
    if ((start == NULL || !browser_go(b, start, NULL)) &&
        (b->home == NULL || !browser_go(b, b->home, NULL))) {
        browser_go(b, "/", NULL);
    }
    return b;
}

/* ---- The dialog ------------------------------------------------------- */

static bool on_share(struct ui *ui, struct dialog *d, int button)
{
    struct form_share *s = d->data;
    const struct browser_entry *e = browser_entry(s->browser);
    struct targets t;
    size_t i;

    mem_set_string(&ui->share_path, s->browser->path);
    if (button == SHARE_MORE) {
        s->shows_more = dialog_button(d, SHARE_MORE)->hidden = true;
        on_change(d);
        dialog_focus(d, s->automatic);
        return false;
    }
    if (button != SHARE_GO) {
        return true;
    }
    t = find_targets(s);
    for (i = 0; i < t.count; i++) {
        const struct browser_mark *m = t.list[i];
        struct sharing_item *item =
            sharing_add(ui, m->path, chosen_group(s, d)->name, chosen_length(d),
                        m->size, m->is_directory);

        item->keeps_litter = keeps_litter(d, m->is_directory);
        item->options = is_watched(d) ? COMMAND_OPTION_WATCH : 0;
        item->options |= t.count > 1 ? COMMAND_OPTION_SEVERAL : 0;
    }
    free(t.list);
    if (t.count == 0 && e != NULL && e->is_directory && !e->is_up) {
        /* A whole folder takes a second press, on a button that says so. */
        if (e->is_self) {
            s->browser->files =
                dircount_new(s->browser->source, s->browser->path);
        } else {
            browser_key(s->browser, KEY_SPACE);
        }
        on_change(d);
        return false;
    }
    if (t.count == 0) {
        dialog_set_problem(d, _("Choose a file, or mark some with Space."));
        return false;
    }
    sharing_start(ui);
    form_hashing(ui);
    return true;
}

static bool may_publish(const struct row_group *g)
{
    return g->name != NULL && g->role >= GROUP_MEMBER;
}

/* The group in use comes first and is the one chosen. */
static void find_groups(struct ui *ui, struct form_share *s, const char *first)
{
    const struct rows *r = model_rows(&ui->model, ROWS_GROUPS);
    size_t i;
    int pass;

    for (pass = 0; pass < 2; pass++) {
        for (i = 0; i < r->count && s->count < SHARE_GROUPS; i++) {
            const struct row_group *g = &r->groups[i];
            bool wanted =
                first != NULL && g->name != NULL && strcmp(g->name, first) == 0;

            if (may_publish(g) && wanted == (pass == 0)) {
                s->groups[s->count].name = mem_strdup(g->name);
                s->groups[s->count].members = g->members;
                s->groups[s->count++].role = g->role;
            }
        }
    }
}

static const char *piece_label(int64_t bytes, char out[UNITS_TEXT])
{
    snprintf(out, UNITS_TEXT, bytes < 1024 * 1024 ? "%d KiB" : "%d MiB",
             (int)(bytes < 1024 * 1024 ? bytes / 1024 : bytes / 1024 / 1024));
    return out;
}

static void add_watch(struct form_share *s, struct dialog *d)
{
    s->watch = d->parts + d->part_count;
    dialog_add_blank(d);
    dialog_add_text(d, _("Auto-share changes"));
    dialog_add_radio(d, "watch", "yes", _("yes"))->indent = 2;
    dialog_add_radio(d, "watch", "no", _("no"))->beside = true;
    d->parts[d->part_count - 1].indent = 2;
    dialog_choose(d, "watch", "no");
    dialog_add_blank(d);
}

static void add_choices(struct form_share *s, struct dialog *d)
{
    char size[UNITS_TEXT];
    struct part *p;
    int i;

    dialog_add_text(d, _("Group"));
    s->groups_at = d->parts + d->part_count;
    for (i = 0; i < s->count; i++) {
        dialog_add_radio(d, "group", NULL, s->groups[i].name)->indent = 2;
    }
    add_watch(s, d);
    s->pieces = dialog_add_text(d, _("Size of a piece"));
    s->automatic = dialog_add_radio(d, "size", NULL, _("automatic"));
    s->automatic->indent = 2;
    s->sizes = d->parts + d->part_count;
    for (i = 0; i < SHARE_SIZES; i++) {
        p = dialog_add_radio(d, "size", NULL,
                             piece_label(piece_sizes[i], size));
        p->indent = 2;
        p->beside = i > 0;
    }
}

static void add_litter(struct form_share *s, struct dialog *d)
{
    s->litter = d->parts + d->part_count;
    dialog_add_blank(d);
    dialog_add_text(d, _("Junk"));
    dialog_add_radio(d, "litter", NULL, _("leave out"))->indent = 2;
    dialog_add_radio(d, "litter", NULL, _("include"))->indent = 2;
}

static void add_parts(struct form_share *s, struct dialog *d)
{
    dialog_add_widget(d, &form_browser_widget, s->browser);
    s->name = dialog_add_text(d, "");
    s->facts = dialog_add_text(d, "");
    s->access = dialog_add_text(d, "");
    dialog_add_blank(d);
    add_choices(s, d);
    add_litter(s, d);
    dialog_add_button(d, SHARE_GO, _("Share"), 0)->shortcut = KEY_F1 + 6;
    dialog_add_button(d, SHARE_MORE, _("More"), 0);
    dialog_add_button(d, SHARE_CLOSE, _("Cancel"), 0);
}

void form_share(struct ui *ui, const char *group)
{
    struct form_share *s = mem_calloc(1, sizeof(*s));
    struct dialog *d;

    s->ui = ui;
    find_groups(ui, s, group);
    if (s->count == 0) {
        share_free(s);
        ui_notice(ui, NOTICE_WARNING, "%s",
                  _("You are in no group where you may share."));
        return;
    }
    s->browser = form_browser(
        ui, ui->share_path != NULL ? ui->share_path : ui->setup->share_dir);
    s->browser->lists_self = true;
    (void)browser_go(s->browser, s->browser->path, NULL);
    /* Nobody has opened this folder, so it is not the one to propose. */
    if (s->browser->row_count > 2 && browser_entry(s->browser)->is_self) {
        s->browser->row = 2;
    }
    d = dialog_new(_("Share files"), NULL);
    dialog_set_data(d, s, share_free);
    add_parts(s, d);
    d->on_button = on_share;
    d->on_change = on_change;
    d->on_layout = on_layout;
    on_change(d);
    ui_open(ui, d);
}
