/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/outside.h"

#include <stdlib.h>
#include <string.h>

#include "tui/page/page.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/osc.h"
#include "tui/setting/setting.h"
#include "tui/terminal/spawn.h"
#include "tui/terminal/term.h"
#include "tui/ui/argument.h"
#include "tui/ui/rowset.h"
#include "tui/ui/ui.h"
#include "util/clock.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"

void outside_init(struct outside *o, struct terminal *term,
                  const struct settings *settings)
{
    memset(o, 0, sizeof(*o));
    o->term = term;
    o->settings = settings;
    o->percent = -1;
    o->finished = clock_wall();
}

void outside_close(struct outside *o)
{
    free(o->title);
    free(o->next_title);
    memset(o, 0, sizeof(*o));
}

static bool is_understood(void)
{
    return osc_is_understood(getenv("TERM"));
}

static bool is_through_tmux(const struct outside *o)
{
    return getenv("TMUX") != NULL &&
           settings_on(o->settings, SETTING_COPY_TMUX);
}

/* Takes `sequence`. */
static void send(const struct outside *o, char *sequence)
{
    if (is_through_tmux(o)) {
        char *wrapped = osc_through_tmux(sequence);

        free(sequence);
        sequence = wrapped;
    }
    term_send(o->term, sequence);
    free(sequence);
}

/* ---- Title ------------------------------------------------------------ */

/* How many are loaded, which one first, and how far all of them are. */
static unsigned sum_up(const struct ui *ui, const char **name, int *percent)
{
    const struct row_transfer *t;
    uint64_t have = 0, size = 0;
    unsigned count = 0;

    for (size_t i = 0; (t = model_moving_at(&ui->model, i)) != NULL; i++) {
        if (t->state == TRANSFER_LOADING) {
            *name = count == 0 ? t->name : *name;
            count++;
            have += t->have;
            size += t->size;
        }
    }
    *percent = count > 0 ? draw_percent(have, size) : -1;
    return count;
}

char *outside_make_title(const struct ui *ui)
{
    const char *name = NULL;
    int percent;
    unsigned count = sum_up(ui, &name, &percent);

    if (count == 0) {
        return mem_strdup("p2ptui");
    }
    if (count == 1) {
        return mem_printf("p2ptui %d%% %s", percent, name);
    }
    return mem_printf(_("p2ptui %d%% of %u downloads"), percent, count);
}

static bool has_title(const struct outside *o)
{
    switch (settings_choice(o->settings, SETTING_TITLE)) {
    case TITLE_ON:
        return true;
    case TITLE_OFF:
        return false;
    default:
        return is_understood();
    }
}

static void wish_title(struct outside *o, const struct ui *ui)
{
    char *title;

    if (!has_title(o)) {
        return;
    }
    title = outside_make_title(ui);
    free(o->next_title);
    o->next_title = NULL;
    if (o->title == NULL || strcmp(title, o->title) != 0) {
        o->next_title = title;
    } else {
        free(title);
    }
}

/* Some terminals take it away when it is not repeated. */
static void show_progress(struct outside *o, const struct ui *ui)
{
    const char *name = NULL;
    char *sequence;
    int percent = -1;

    if (has_title(o) && osc_shows_progress(getenv)) {
        sum_up(ui, &name, &percent);
    }
    if (percent == o->percent &&
        (percent < 0 || ui->now_ms < o->percent_ms + OUTSIDE_LONG_MS)) {
        return;
    }
    sequence = osc_progress(percent);
    term_send_progress(o->term, sequence);
    free(sequence);
    o->percent = percent;
    o->percent_ms = ui->now_ms;
}

int64_t outside_due_ms(const struct outside *o)
{
    return o->next_title == NULL ? -1 : o->title_ms + OUTSIDE_TITLE_MS;
}

void outside_tick(struct outside *o, int64_t now_ms)
{
    char *sequence;

    if (o->next_title == NULL ||
        (o->title != NULL && now_ms < o->title_ms + OUTSIDE_TITLE_MS)) {
        return;
    }
    sequence = osc_title(o->next_title);
    term_send_title(o->term, sequence);
    free(sequence);
    free(o->title);
    o->title = o->next_title;
    o->next_title = NULL;
    o->title_ms = now_ms;
}

/* ---- Copying ---------------------------------------------------------- */

struct copy_program {
    const char *variable, *name, *command;
    bool needs_terminal; /* to reach the clipboard */
};

/* NULL if there is none. Unless it is set up for that, tmux takes no text by a
 * sequence; its -w, which hands it on, came with 3.2. */
static const struct copy_program *find_copy_program(void)
{
    static const struct copy_program all[] = {
        {"WAYLAND_DISPLAY", "wl-copy", "wl-copy", false},
        {"DISPLAY", "xclip", "xclip -selection clipboard", false},
        {"TMUX", "tmux", "tmux load-buffer -w - || tmux load-buffer -", true},
    };

    for (size_t i = 0; i < sizeof all / sizeof all[0]; i++) {
        if (getenv(all[i].variable) != NULL && spawn_exists(all[i].name)) {
            return &all[i];
        }
    }
    return NULL;
}

static bool reaches_clipboard(const struct copy_program *program)
{
    if (program != NULL && !program->needs_terminal) {
        return true;
    }
    return (program != NULL || is_understood()) && !osc_ignores_copy(getenv);
}

bool outside_can_copy(void)
{
    return reaches_clipboard(find_copy_program());
}

/* Returns the program that got the text, or NULL. */
static const struct copy_program *run_copy(const char *text)
{
    const struct copy_program *program = find_copy_program();
    char shell[] = "/bin/sh", option[] = "-c";
    char *line;

    if (program == NULL) {
        return NULL;
    }
    line = mem_strdup(program->command);
    if (!spawn_detached((char *[]){shell, option, line, NULL}, text)) {
        program = NULL;
    }
    free(line);
    return program;
}

static bool is_ascii_line(const char *text)
{
    while (*text >= ' ' && *text <= '~') {
        text++;
    }
    return *text == '\0';
}

/* The status line would cut an address or a hash, and the mouse cannot select
 * there. A page gives its own advice. */
static void offer_to_select(struct ui *ui, const char *text, const char *shown)
{
    ui->cannot_copy = true;
    if (ui_dialog(ui) == NULL && is_ascii_line(text)) {
        page_show_to_select(ui, text);
    } else if (page_of(ui_dialog(ui)) == NULL) {
        ui_notice(ui, NOTICE_WARNING,
                  _("This terminal cannot copy; select it: %s"), shown);
    }
}

/* The terminal is asked always, a program besides when there is one:
 * over SSH only the terminal knows where the user is. */
static void copy(struct outside *o, struct ui *ui, const char *text)
{
    char *sequence = osc_copy(text);
    const struct copy_program *program =
        sequence != NULL ? run_copy(text) : NULL;
    /* What is said here stays in the log. */
    char *shown = osc_text(ui->copy_name != NULL          ? ui->copy_name
                           : argument_is_invitation(text) ? _("the invitation")
                                                          : text);

    if (sequence == NULL) {
        ui_notice(ui, NOTICE_WARNING,
                  _("At most %d KiB can be copied; run the command in a shell "
                    "and redirect "
                    "its output."),
                  OSC_COPY_MAX >> 10);
    } else if (!reaches_clipboard(program)) {
        offer_to_select(ui, text, shown);
    } else if (program != NULL) {
        ui_notice(ui, NOTICE_DONE, _("Copied with %s: %s"), program->name,
                  shown);
    } else {
        ui_notice(ui, NOTICE_INFO,
                  _("Copied by the terminal, if it allows that: %s"), shown);
    }
    if (sequence != NULL && is_understood()) {
        send(o, sequence);
        sequence = NULL;
    }
    free(sequence);
    free(shown);
}

/* ---- Calls ------------------------------------------------------------ */

static bool is_wanted(const struct outside *o, int64_t now_ms)
{
    switch (settings_choice(o->settings, SETTING_NOTICE_WHEN)) {
    case WHEN_NEVER:
        return false;
    case WHEN_ALWAYS:
        return true;
    default:
        break;
    }
    return o->focus == FOCUS_UNKNOWN ? now_ms - o->key_ms >= OUTSIDE_AWAY_MS
                                     : o->focus == FOCUS_ELSEWHERE;
}

/* The command comes from the user's own settings; the text is its "$1". */
static void run_command(const struct outside *o, const char *text)
{
    const char *command = settings_value(o->settings, SETTING_NOTICE_COMMAND);
    char shell[] = "/bin/sh", option[] = "-c", name[] = "p2ptui";
    char *line, *safe;

    if (command[0] == '\0') {
        return;
    }
    line = mem_printf("exec %s \"$@\"", command);
    safe = osc_text(text);
    if (safe[0] == '-') { /* a stranger's name must not become an option */
        char *prefixed = mem_printf("%s: %s", name, safe);

        free(safe);
        safe = prefixed;
    }
    {
        char *arguments[] = {shell, option, line, name, safe, NULL};

        spawn_detached(arguments, NULL);
    }
    free(line);
    free(safe);
}

static void call(const struct outside *o, const char *text)
{
    switch (settings_choice(o->settings, SETTING_NOTICE_HOW)) {
    case HOW_BELL:
        term_send(o->term, "\a");
        break;
    case HOW_OSC9:
        send(o, osc_call(OSC_9, text));
        break;
    case HOW_OSC777:
        send(o, osc_call(OSC_777, text));
        break;
    case HOW_OSC99:
        send(o, osc_call(OSC_99, text));
        break;
    default:
        run_command(o, text);
        break;
    }
}

/* Who has waited only a moment still looks, unless he is always to be called.
 */
static void wish_call_when_done(struct outside *o, struct ui *ui)
{
    struct rowlist_source s = rowset_source(ui->model.transfers);
    bool always =
        settings_choice(o->settings, SETTING_NOTICE_WHEN) == WHEN_ALWAYS;
    const struct row_transfer *last = NULL;

    if (ui->wants_call != NULL) {
        return;
    }
    for (size_t n = rowlist_changed(&s, o->clock, 0); n < s.count;
         n = rowlist_changed(&s, o->clock, n + 1)) {
        const struct row_transfer *t = (const struct row_transfer *)s.rows + n;

        if (t->finished > o->finished &&
            (always || t->took_ms > OUTSIDE_LONG_MS)) {
            o->finished = t->finished;
            last = t;
        }
    }
    o->clock = s.clock;
    if (last != NULL) {
        char *name = spelling_shown(last->name);

        ui->wants_call = mem_printf(_("%s is downloaded"), name);
        free(name);
    }
}

/* ---- What the screen wants -------------------------------------------- */

void outside_follow(struct outside *o, struct ui *ui)
{
    if (ui->wants_copy != NULL) {
        char *text = ui->wants_copy;

        ui->wants_copy = NULL;
        copy(o, ui, text);
        mem_free_secret(text); /* an invitation may be among it */
    }
    wish_call_when_done(o, ui);
    if (ui->wants_call != NULL) {
        if (is_wanted(o, ui->now_ms)) {
            call(o, ui->wants_call);
        }
        free(ui->wants_call);
        ui->wants_call = NULL;
    }
    show_progress(o, ui);
    wish_title(o, ui);
    outside_tick(o, ui->now_ms);
}

void outside_key(struct outside *o, int64_t now_ms)
{
    o->key_ms = now_ms;
}

void outside_focus(struct outside *o, bool here)
{
    o->focus = here ? FOCUS_HERE : FOCUS_ELSEWHERE;
}
