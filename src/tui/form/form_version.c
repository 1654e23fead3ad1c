/* SPDX-License-Identifier: MIT */
/* The dialogs of following, of an item's changes and of the trash. */
#include "config.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "tui/form/confirm.h"
#include "tui/form/form.h"
#include "tui/form/form_turn.h"
#include "tui/setting/pathname.h"
#include "tui/setting/setting.h"
#include "tui/ui/directory.h"
#include "tui/ui/dirtree.h"
#include "tui/ui/folder.h"
#include "tui/ui/main_state.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/ui/version.h"
#include "tui/ui/wording.h"
#include "util/commalist.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"
#include "util/units.h"

enum {
    VERSION_OTHER = FORM_BROWSE + 1, /* a dialog's second action */
    FOLLOW_GROUP,
    FOLLOW_ADOPT,
    FOLLOW_MORE,
    FOLLOW_WIDTH = 72,
    FOLLOW_NUMBER_MAX = 24, /* bytes of a field */
    REPAIR_NAMES = 4,       /* changed files that the question lists */
};

struct dialog *form_list(const char *title, const struct event *e,
                         dialog_button_cb *on_button)
{
    struct dialog *d = form_table(title, NULL, &e->rows);
    struct rows *rows = mem_calloc(1, sizeof(*rows));

    rows_copy(rows, &e->rows);
    dialog_set_data(d, rows, rows_drop);
    d->on_button = on_button;
    return d;
}

/* ---- Following ---------------------------------------------------------- */

static bool refuse(struct dialog *d, const char *field, const char *problem)
{
    dialog_set_problem(d, problem);
    dialog_focus(d, dialog_part(d, field));
    return false;
}

/* An unchanged "move to trash" sends no option, since --no-keep would also end
 * the choice of single copies in the group. */
static int64_t read_keeping(struct dialog *d)
{
    const bool was_on =
        command_has(d->data, COMMAND_OPTION_KEEP | COMMAND_OPTION_NO_KEEP);

    if (dialog_chosen(d, "keep") == 1) {
        return COMMAND_OPTION_KEEP;
    }
    return was_on ? COMMAND_OPTION_NO_KEEP : 0;
}

/* The patterns as a field has them; free() it. Those that take_pattern() would
 * split or trim are quoted, such as the directory "Smith, J". */
static char *write_patterns(const char *lines)
{
    char *copy = mem_strdup(lines), *rest = copy, *list = NULL, *safe;
    const char *line;

    while ((line = strsep(&rest, "\n")) != NULL) {
        char *word = spelling_value(line);

        if (strchr(line, ',') != NULL || strcmp(word, line) != 0) {
            free(word);
            word = mem_printf("\"%s\"", line);
        }
        commalist_add(&list, word);
        free(word);
    }
    safe = text_safe_string(list != NULL ? list : "");
    free(list);
    free(copy);
    return safe;
}

/* Returns the first pattern of `*rest`, which is NULL after the last one. */
static char *take_pattern(char **rest)
{
    char *start = *rest + strspn(*rest, " ");

    for (char *end = *start == '"' ? strchr(start + 1, '"') : NULL; end != NULL;
         end = strchr(end + 1, '"')) {
        char *next = end + 1 + strspn(end + 1, " ");

        if (*next == ',' || *next == '\0') {
            *rest = *next == ',' ? next + 1 : NULL;
            return mem_strndup(start + 1, (size_t)(end - start - 1));
        }
    }
    return spelling_value(strsep(rest, ","));
}

/* `*lines` has the rule's patterns. An edited list replaces them. */
static void read_patterns(struct dialog *d, const char *field, char **lines)
{
    char *before = write_patterns(*lines),
         *typed = mem_strdup(dialog_text(d, field)), *rest = typed;

    mem_set_string(lines, text_equal(before, typed) ? NULL : "");
    while (*lines != NULL && rest != NULL) {
        char *earlier = *lines, *pattern = take_pattern(&rest);

        *lines = mem_printf("%s%s%s", earlier, *pattern != '\0' ? "\n" : "",
                            pattern);
        free(pattern);
        free(earlier);
    }
    free(typed);
    free(before);
}

static bool read_limits(struct dialog *d, struct command *c)
{
    const char *max = dialog_text(d, "max"), *copies = dialog_text(d, "copies");
    uint64_t bytes = 0;
    struct err e = {0};

    if (max[0] != '\0' &&
        (units_read_size(max, &bytes, &e) < 0 || bytes > INT64_MAX)) {
        return refuse(d, "max", _("Type a size such as 20G, or nothing."));
    }
    c->bytes = (int64_t)bytes;
    c->options = read_keeping(d) | COMMAND_OPTION_EXACT;
    c->options |= dialog_chosen(d, "hidden") == 1 ? COMMAND_OPTION_HIDDEN : 0;
    c->options |= dialog_chosen(d, "files") == 0 ? COMMAND_OPTION_ALL : 0;
    c->number = strtol(copies, NULL, 10);
    if (copies[strspn(copies, "0123456789")] != '\0' ||
        (copies[0] != '\0' && c->number == 0)) {
        return refuse(d, "copies", _("Type a number from 1 on, or nothing."));
    }
    read_patterns(d, "only", &c->only);
    read_patterns(d, "exclude", &c->exclude);
    return true;
}

/* The limits, and the blank above them, are the last parts. */
static void show_limits(struct dialog *d, bool shows)
{
    for (struct part *p = dialog_part(d, "max") - 1;
         p < d->parts + d->part_count; p++) {
        p->hidden = !shows;
    }
    dialog_button(d, FOLLOW_MORE)->hidden = shows;
}

static bool on_follow(struct ui *ui, struct dialog *d, int button)
{
    struct command *c = d->data;

    if (button == FOLLOW_MORE) {
        show_limits(d, true);
        dialog_focus(d, dialog_part(d, "max"));
        return false;
    }
    if (button == FOLLOW_GROUP) {
        form_follow(ui, &(struct command){.group = c->group});
        return true;
    }
    c->kind = button == VERSION_OTHER ? COMMAND_UNFOLLOW : COMMAND_FOLLOW;
    if (button != FORM_SEND && button != FOLLOW_ADOPT) {
        return form_answer(ui, d, button == VERSION_OTHER ? FORM_SEND : button);
    }
    if (!read_limits(d, c)) {
        return false;
    }
    c->options |= button == FOLLOW_ADOPT ? COMMAND_OPTION_ADOPT : 0;
    if (c->name != NULL) {
        form_turn_expect(ui, c);
    }
    return form_answer(ui, d, FORM_SEND);
}

static bool complete_place(struct ui *ui, struct dialog *d, struct edit *e)
{
    return e == dialog_part(d, "PATH")->edit && form_complete_path(ui, d, e);
}

/* As it can be typed again without loss: "20G", "1500M". For free(). */
static char *exact_size(uint64_t bytes)
{
    int unit = 0;

    for (; bytes > 0 && bytes % 1024 == 0 && unit < 4; unit++) {
        bytes /= 1024;
    }
    return bytes == 0
               ? mem_strdup("")
               : mem_printf("%" PRIu64 "%.*s", bytes, unit > 0, &" KMGT"[unit]);
}

/* The choice is about the files of folders, so a served directory has none. */
static void add_keeping(struct dialog *d, const struct row_follow *rule,
                        bool is_served)
{
    dialog_add_text(d, is_served ? _("Files that leave the server stay here.")
                                 : _("Files that their author deletes"));
    dialog_add_radio(d, "keep", "trash", _("move to trash"));
    dialog_add_radio(d, "keep", "keep", _("keep"))->beside = true;
    for (struct part *p = dialog_part(d, "keep"); p < d->parts + d->part_count;
         p++) {
        p->indent = 2;
        p->hidden = is_served;
    }
    dialog_choose(d, "keep", rule->keeps_deleted ? "keep" : "trash");
}

static void add_limits(struct dialog *d, const struct row_follow *rule)
{
    char *max = exact_size(rule->max);
    char *copies = mem_printf("%.0u", rule->copies);
    char *only = write_patterns(rule->only),
         *exclude = write_patterns(rule->exclude);

    dialog_add_blank(d); /* or typing a limit would choose "keep" */
    dialog_add_field(d, "max", _("Size limit"), max, FOLLOW_NUMBER_MAX);
    dialog_add_field(d, "copies", _("Copies"), copies, 4);
    dialog_add_field(d, "only", _("Only"), only, 0);
    dialog_add_field(d, "exclude", _("Exclude"), exclude, 0);
    dialog_add_text(d, _("Items with hidden names, such as .git"));
    dialog_add_radio(d, "hidden", "no", _("skip"))->indent = 2;
    dialog_add_radio(d, "hidden", "yes", _("download"))->beside = true;
    d->parts[d->part_count - 1].indent = 2;
    dialog_choose(d, "hidden", rule->takes_hidden ? "yes" : "no");
    dialog_add_blank(d);
    dialog_add_text(d, _("The limit is a size such as 20G. With a number of "
                         "copies, only files that have fewer are downloaded. "
                         "Separate patterns by commas."));
    free(only);
    free(exclude);
    free(max);
    free(copies);
}

static struct dialog *follow_new(const struct row_follow *rule)
{
    struct command *c = command_new(COMMAND_FOLLOW, 0);
    char *name =
        spelling_shown(rule->label != NULL ? rule->label : rule->group);
    char *title = mem_printf(_("Auto-download %s"), name);
    struct dialog *d = dialog_new(title, rule->label ? rule->group : NULL);

    c->group = mem_strdup(rule->group);
    c->name = mem_strdup(rule->label);
    c->only = mem_strdup(rule->only);
    c->exclude = mem_strdup(rule->exclude);
    c->options = rule->keeps_deleted ? COMMAND_OPTION_KEEP : 0;
    dialog_set_data(d, c, command_drop);
    d->width = FOLLOW_WIDTH;
    d->on_button = on_follow;
    d->on_complete = complete_place;
    d->hint = _("Tab Complete, next field  Enter OK  Esc Cancel");
    dialog_add_blank(d);
    dialog_add_text(d, rule->label != NULL
                           ? _("Its new versions are downloaded automatically.")
                           : _("New files and new versions are downloaded "
                               "automatically."));
    free(title);
    free(name);
    return d;
}

/* Looking at one photo makes a partial copy, so the default is all files. A
 * selection that the user has typed is deliberate, and stays the default. */
static void offer_all(struct ui *ui, struct dialog *d,
                      const struct row_follow *rule)
{
    const struct rows *all = model_rows(&ui->model, ROWS_TRANSFERS);
    unsigned selected = 0, files = 0;
    bool is_typed = false;

    for (size_t i = 0; i < all->count; i++) {
        const struct row_transfer *t = &all->transfers[i];

        if (t->is_partial && text_equal(t->group, rule->group) &&
            (rule->label == NULL || text_equal(t->name, rule->label))) {
            selected += t->files_here;
            files += t->files;
            is_typed |= t->has_words;
        }
    }
    if (files > 0 && rule->only == NULL && rule->exclude == NULL) {
        dialog_add_format(d, _("Partly downloaded: %u of %u files. Get"),
                          selected, files);
        dialog_add_radio(d, "files", "all", _("all files"))->indent = 2;
        dialog_add_radio(d, "files", "selected", _("only the selected ones"))
            ->beside = true;
        d->parts[d->part_count - 1].indent = 2;
        dialog_choose(d, "files", is_typed ? "selected" : "all");
        dialog_add_blank(d); /* or typing a path would choose "selected" */
    }
}

/* Whether a line of `lines` is `path`, or a directory above it. */
static bool lists_directory(const char *lines, const char *path)
{
    while (*lines != '\0') {
        const size_t length = strcspn(lines, "\n");

        if (length > 0 && strncmp(lines, path, length) == 0 &&
            (path[length] == '\0' || path[length] == '/')) {
            return true;
        }
        lines += length + (lines[length] != '\0');
    }
    return false;
}

/* A group has one rule, so a further directory joins its patterns. Returns the
 * patterns to propose; free() them. */
static char *add_directory(const struct row_follow *rule, bool exists,
                           const char *directory)
{
    if (directory != NULL && !exists) {
        return mem_strdup(directory);
    }
    if (directory == NULL || rule->only == NULL ||
        lists_directory(rule->only, directory)) {
        return mem_strdup(rule->only);
    }
    return mem_printf("%s\n%s", rule->only, directory);
}

/* `directory` is the served one that the user has chosen, or NULL. */
static void ask_to_follow(struct ui *ui, struct row_follow *rule, bool exists,
                          const char *directory)
{
    const struct row_file *f =
        rule->label != NULL ? model_file(&ui->model, rule->group, rule->label)
                            : NULL;
    char text[WORDING_SENTENCE], *path = wording_path(rule->path);
    struct row_follow proposed = *rule;
    struct dialog *d;

    rule->keeps_deleted |= f != NULL && f->keeps_deleted; /* by `get` */
    d = follow_new(rule);
    proposed.only = add_directory(rule, exists, directory);
    if (rule->reason != NULL) {
        dialog_add_text(d, wording_sentence(rule->reason, text, sizeof(text)));
    }
    dialog_add_blank(d);
    offer_all(ui, d, &proposed);
    dialog_add_field(d, "PATH", _("Into"), path, 0);
    add_keeping(d, rule, directory != NULL);
    add_limits(d, &proposed);
    dialog_focus(d, dialog_part(d, "PATH")); /* Enter would choose a radio */
    dialog_add_button(d, FORM_SEND, _("OK"), 0);
    if (rule->is_adoptable) {
        dialog_add_button(d, FOLLOW_ADOPT, _("Adopt"), 0);
    }
    if (exists && text_equal(proposed.only, rule->only)) {
        dialog_add_button(d, VERSION_OTHER, _("Turn off"), 0);
    } else if (rule->label != NULL) {
        dialog_add_button(d, FOLLOW_GROUP, _("Whole group"), 0);
    }
    dialog_add_button(d, FORM_BROWSE, _("Browse"), 0);
    dialog_add_button(d, FOLLOW_MORE, _("More"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Cancel"), 0);
    show_limits(d, rule->max > 0 || rule->copies > 0 || rule->takes_hidden ||
                       proposed.only != NULL || rule->exclude != NULL);
    ui_open(ui, d);
    free(proposed.only);
    free(path);
}

/* Where a download would go; a folder that is here stays where it is. */
static void propose_rule(struct ui *ui, char *group, char *name,
                         const char *directory)
{
    const struct row_transfer *t =
        name != NULL ? model_transfer(&ui->model, group, name) : NULL;
    char *usual = settings_path(ui->setup->settings, SETTING_DOWNLOAD_DIR);
    const char *base = usual != NULL ? usual : ui->setup->download_dir;
    struct row_follow rule = {.group = group, .label = name};

    rule.path =
        t != NULL && t->path != NULL
            ? mem_strndup(t->path, (size_t)(pathname_base(t->path) - t->path))
            : mem_strdup(base != NULL ? base : ".");
    ask_to_follow(ui, &rule, false, directory);
    free(rule.path);
    free(usual);
}

/* The item's own rule counts before its group's. */
static void on_rules(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct row_follow *found = NULL;

    for (size_t i = 0; e->rows.kind == ROWS_FOLLOWS && i < e->rows.count; i++) {
        struct row_follow *rule = rows_at(&e->rows, i);

        if (text_equal(rule->group, r->group) &&
            (text_equal(rule->label, r->name) ||
             (rule->label == NULL && found == NULL))) {
            found = rule;
        }
    }
    if (found != NULL) {
        ask_to_follow(ui, found, true, r->again->only);
    } else {
        propose_rule(ui, r->group, r->name, r->again->only);
    }
}

static void ask_to_continue(struct ui *ui, const struct row_file *f)
{
    confirm(ui,
            command_copy(&(struct command){.kind = COMMAND_FOLLOW,
                                           .group = f->group,
                                           .name = f->name,
                                           .options = COMMAND_OPTION_CONTINUE}),
            mem_strdup(_("Go on in your folder?")),
            mem_printf(_("Its first author has left, and %s continues it. Your "
                         "folder gets these versions from now on, and what "
                         "they replace goes to your trash."),
                       f->publisher),
            _("Go on"), _("Cancel"));
}

static void follow_item(struct ui *ui, struct command *c)
{
    const struct row_group *g = model_group(&ui->model, c->group);
    struct main_item item = {0};
    struct command *question;

    main_item_find(ui, c->group, c->name, &item);
    if (item.file != NULL && item.file->continues_copy) {
        ask_to_continue(ui, item.file);
    } else if (version_is_behind(item.file)) {
        propose_rule(ui, c->group, c->name, NULL);
    } else if ((g != NULL && g->is_followed) ||
               (item.file != NULL && item.file->is_followed)) {
        question = command_copy(c);
        question->kind = COMMAND_FOLLOWS;
        ui_send(ui, question, on_rules);
    } else if (item.file != NULL && item.file->is_directory &&
               (item.transfer == NULL || !item.transfer->is_original)) {
        propose_rule(ui, c->group, c->name, NULL);
    } else {
        propose_rule(ui, c->group, NULL, c->only);
    }
}

/* `path` ends with a slash. */
static void follow_path(struct ui *ui, const char *path)
{
    char *bare = mem_strndup(path, strlen(path) - 1);
    struct command *c = command_new(COMMAND_FOLLOW, 0);

    c->group = mem_strdup(main_state_group_name(ui));
    c->only = folder_only_word(bare);
    follow_item(ui, c);
    command_free(c);
    free(bare);
}

/* On a file in an open directory, the user means that directory. */
void form_follow(struct ui *ui, struct command *c)
{
    const struct row_file *f = model_file(&ui->model, c->group, c->name);
    const struct row_group *g = model_group(&ui->model, c->group);
    const bool has_own_rule =
        f != NULL && f->is_followed && g != NULL && !g->is_followed;

    if (f != NULL && !f->is_directory && !f->continues_copy && !has_own_rule &&
        !version_is_behind(f) && ui->view_id == VIEW_MAIN &&
        directory_is_open(ui)) {
        follow_path(ui, ui->main->directory.prefix);
    } else {
        follow_item(ui, c);
    }
}

void form_follow_directory(struct ui *ui)
{
    const struct main_item *row = directory_chosen(ui);

    follow_path(ui, row->leads_up ? ui->main->directory.prefix
                                  : row->directory->prefix);
}

static bool on_follows(struct ui *ui, struct dialog *d, int button)
{
    if (button == FORM_SEND) {
        ask_to_follow(ui, rows_at(d->data, (size_t)dialog_chosen(d, "row")),
                      true, NULL);
    }
    return true;
}

void form_follows(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct dialog *d;

    (void)r;
    if (e->rows.count == 0) {
        form_message(ui, _("My auto-downloads"),
                     _("Nothing yet. F turns on auto-download for the chosen "
                       "group or folder."));
        return;
    }
    d = form_list(_("My auto-downloads"), e, on_follows);
    dialog_add_button(d, FORM_SEND, _("Change or stop"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Close"), 0);
    d->hint = _("Up Down Choose  Enter Change or stop  Esc Close");
    ui_open(ui, d);
}

/* ---- Changes ------------------------------------------------------------ */

void form_publish(struct ui *ui, const struct command *about, int64_t options)
{
    const struct row_transfer *t =
        model_transfer(&ui->model, about->group, about->name);
    struct main_item item;
    struct command *c;

    if (t != NULL && t->path != NULL) {
        c = command_new(COMMAND_UPLOAD_FILE, 0);
        c->group = mem_strdup(t->group);
        c->path = mem_strdup(t->path);
        c->options = options;
        if (main_item_find(ui, about->group, about->name, &item) &&
            item.file != NULL && item.file->adds_to != NULL) {
            c->as =
                mem_strdup(item.file->name); /* the path means the whole copy */
        }
        ui_send(ui, c, NULL);
    }
}

static bool on_changes(struct ui *ui, struct dialog *d, int button)
{
    const struct command *about = d->data;
    struct main_item item;

    if (!main_item_find(ui, about->group, about->name, &item)) {
        return true;
    }
    if (button == VERSION_OTHER && version_has_changes(&item)) {
        form_publish(ui, about, 0);
    } else if (button == VERSION_OTHER) {
        struct command *c = command_copy(about);

        c->kind = COMMAND_DOWNLOAD_FILE;
        ui_send(ui, c, NULL);
    } else if (button == FORM_SEND) {
        main_state_choose_group(ui, about->group);
        main_state_choose_file(ui, about->name);
        ui->wants_action = "file.look";
    }
    return true;
}

void form_changes(struct ui *ui, struct ui_request *r, struct event *e)
{
    char *name = spelling_shown(r->name), summary[WORDING_SENTENCE];
    char *title = mem_printf(_("Changes of %s"), name);
    struct main_item item = {0};
    struct dialog *d;

    main_item_find(ui, r->group, r->name, &item);
    d = form_table(title,
                   version_summary(&item, false, summary, sizeof(summary)),
                   &e->rows);
    if (e->rows.count == 0) {
        dialog_add_text(d, e->text != NULL ? e->text : _("Nothing differs."));
    }
    dialog_set_data(d, command_copy(r->again), command_drop);
    d->on_button = on_changes;
    d->hint = _("Up Down Choose  Enter Look inside  Esc Close");
    dialog_add_button(d, FORM_SEND, _("Look inside"), 0);
    if (version_has_changes(&item)) {
        dialog_add_button(d, VERSION_OTHER, _("Share changes"), 'S');
    } else if (version_has_update(&item)) {
        dialog_add_button(d, VERSION_OTHER, _("Update"), 'd');
    }
    dialog_add_button(d, FORM_CLOSE, _("Close"), 0);
    ui_open(ui, d);
    free(title);
    free(name);
}

/* ---- Repair ------------------------------------------------------------- */

static void add_changed(struct dialog *d, const char *lines)
{
    for (int i = 0; lines != NULL && *lines != '\0' && i <= REPAIR_NAMES; i++) {
        int length = (int)strcspn(lines, "\n");

        if (i < REPAIR_NAMES) {
            dialog_add_format(d, "%.*s", length, lines)->indent = 2;
        } else {
            dialog_add_text(d, "...")->indent = 2;
        }
        lines += length + (lines[length] != '\0');
    }
}

/* In an original only decayed files are repaired, never edited ones. */
void form_repair(struct ui *ui, const struct command *about)
{
    const struct row_transfer *t =
        model_transfer(&ui->model, about->group, about->name);
    struct command *c = command_copy(about);
    struct dialog *d;

    c->kind = COMMAND_VERIFY;
    c->options = COMMAND_OPTION_REPAIR;
    if (t != NULL && t->is_original) {
        ui_send(ui, c, NULL);
        return;
    }
    d = confirm_new(mem_strdup(_("Restore the shared version here?")), &c, 1);
    if (t != NULL && t->path != NULL) {
        char *path = wording_path(t->path);

        dialog_add_text(d, path);
        add_changed(d, t->changed);
        dialog_add_blank(d);
        free(path);
    }
    dialog_add_text(d, _("This copy becomes what was shared again. Files that "
                         "you edited go to the trash."));
    confirm_open(ui, d, _("Restore"), _("Cancel"));
}

/* ---- The trash ---------------------------------------------------------- */

static const struct form restore_form = {
    .title = N_("Restore"),
    .width = FOLLOW_WIDTH,
    .lines = {{.kind = PART_BLANK},
              {PART_FIELD, N_("Restore as"), "NEW_PATH",
               .must = N_("Type where to write it.")},
              {.kind = PART_BLANK}},
    .send = N_("Restore"),
    .close = N_("Cancel"),
    .hint = N_("Tab Complete, next field  Enter Restore  Esc Cancel"),
};

enum { TRASH_EMPTY = FORM_BROWSE + 1 };

static void ask_to_empty(struct ui *ui)
{
    struct command *c = command_new(COMMAND_TRASH, 0);

    c->options = COMMAND_OPTION_EMPTY;
    confirm(
        ui, c, mem_strdup(_("Empty the trash?")),
        mem_strdup(_("This computer can then give no old version back, and the "
                     "last copies that you have removed are deleted for good. "
                     "Your own work and archived files stay.")),
        _("Empty it"), _("Cancel"));
}

static bool on_trash(struct ui *ui, struct dialog *d, int button)
{
    const struct row_trash *row =
        rows_at(d->data, (size_t)dialog_chosen(d, "row"));
    struct command c = {.kind = COMMAND_RESTORE};

    if (button == FORM_SEND) {
        c.path = row->place; /* its path may have several versions */
        c.text = wording_path(row->path);
        d = form_new(ui, &restore_form, &c);
        d->on_complete = form_complete_path;
        ui_open(ui, d);
        free(c.text);
    } else if (button == TRASH_EMPTY) {
        ask_to_empty(ui);
    }
    return true;
}

void form_trash(struct ui *ui, struct ui_request *r, struct event *e)
{
    char size[UNITS_TEXT], *title;
    uint64_t total = 0;
    struct dialog *d;

    (void)r;
    if (e->rows.count == 0) {
        form_message(ui, _("Trash"),
                     _("The trash is empty. It keeps the files that updates "
                       "replace or remove. For a file that you deleted "
                       "yourself, see Versions (V), then Changes."));
        return;
    }
    for (size_t i = 0; i < e->rows.count; i++) {
        total += ((const struct row_trash *)rows_at(&e->rows, i))->size;
    }
    title = mem_printf("%s (%s)", _("Trash"), units_size(total, size));
    d = form_list(title, e, on_trash);
    free(title);
    dialog_add_blank(d);
    dialog_add_text(d, _("For a file that you deleted yourself, see Versions "
                         "(V), then Changes."));
    dialog_add_button(d, FORM_SEND, _("Restore"), 'r');
    dialog_add_button(d, TRASH_EMPTY, _("Empty it"), 0);
    dialog_add_button(d, FORM_CLOSE, _("Close"), 0);
    d->hint = _("Up Down Choose  Enter Restore  Esc Close");
    ui_open(ui, d);
}
