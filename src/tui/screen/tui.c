/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/screen/tui.h"

#include <errno.h>
#include <fcntl.h>
#include <langinfo.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "msgq/event.h"
#include "msgq/link.h"
#include "tui/view/adopt.h"
#include "tui/terminal/cell.h"
#include "tui/terminal/editor.h"
#include "tui/form/leaving.h"
#include "tui/screen/outside.h"
#include "tui/screen/screen.h"
#include "tui/setting/options.h"
#include "tui/setting/setting.h"
#include "tui/ui/setup.h"
#include "tui/terminal/term.h"
#include "tui/ui/ui.h"
#include "tui/page/page.h"
#include "tui/widget/dialog.h"
#include "util/clock.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/text.h"

/* The loop sleeps until a key, an event or a signal comes. A key is answered
 * at once; events alone draw at most look.refresh times a second, so that a
 * thousand of them a second cost four frames. With nothing to draw and no
 * notice to take away it sleeps for ten minutes. */
enum {
    TUI_EAGER_MS = 1000,  /* after a key */
    TUI_FASTEST_MS = 50,  /* between two frames in that time */
    TUI_FIRST_FRAMES = 3, /* the very first ones are faster still */
    TUI_FIRST_MS = 15,
    TUI_AGES_MS = 600000,  /* after which a date that is shown may be wrong */
    TUI_FRAME_BYTES = 380, /* after a larger frame the pause is longer, */
    TUI_SLOWEST_MS = 500,  /* up to this, */
    TUI_MOVING_MS = 1500,  /* or this while files move */
    TUI_BURST = 80,        /* bytes at once that no person has typed */
};

struct tui {
    struct link *link;
    struct terminal *term;
    struct screen *screen;
    struct cells cells;
    int64_t last_frame_ms;
    int frame_fd; /* -1: nobody counts frames */
    unsigned long frames;
    bool gone;          /* the terminal, or the wish to stay */
    bool mouse;         /* wanted; let go on pages that people copy from */
    bool mouse_setting; /* as it was taken over last */
    unsigned revision;  /* of the settings */
    int64_t frame_ms;   /* between two frames that only events ask for */
    int frame_bytes;    /* of the last one */
    int64_t eager_ms;   /* of the start, or the last key */
    struct outside outside;
};

static int64_t environment_number(const char *name, int64_t otherwise)
{
    const char *text = getenv(name);
    char *end;
    long long value;

    if (text == NULL || text[0] == '\0') {
        return otherwise;
    }
    errno = 0;
    value = strtoll(text, &end, 10);
    return errno != 0 || *end != '\0' ? otherwise : value;
}

/* Text that something writes to standard error would spoil the screen.
 * Returns where it went before, or -1 when it never went to the terminal. */
static int redirect_errors(const char *path)
{
    int before, fd;

    if (!isatty(STDERR_FILENO)) {
        return -1;
    }
    before = fcntl(STDERR_FILENO, F_DUPFD_CLOEXEC, 3);
    fd = path == NULL
             ? -1
             : open(path, O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
    if (fd < 0) {
        fd = open("/dev/null", O_WRONLY | O_CLOEXEC);
    }
    if (fd >= 0) {
        dup2(fd, STDERR_FILENO);
        close(fd);
    }
    return before;
}

static void restore_errors(int before)
{
    if (before >= 0) {
        dup2(before, STDERR_FILENO);
        close(before);
    }
}

/* ---- Drawing ---------------------------------------------------------- */

/* Is an answer under way that will change the screen soon? */
static bool is_busy(const struct ui *ui)
{
    const struct ui_request *r;

    for (r = ui->requests; r != NULL; r = r->next) {
        if (r->kind != COMMAND_DOWNLOAD_FILE &&
            r->kind != COMMAND_UPLOAD_FILE && r->kind != COMMAND_VERIFY &&
            r->kind != COMMAND_SERVE) {
            return true;
        }
    }
    return false;
}

/* Tests wait for these lines instead of for time to pass. */
static void report_frame(struct tui *t)
{
    char line[64];
    int length;

    t->frames++;
    if (t->frame_fd >= 0) {
        length = snprintf(line, sizeof(line), "frame %lu %s\n", t->frames,
                          is_busy(screen_ui(t->screen)) ? "busy" : "idle");
        if (fd_write_all(t->frame_fd, line, (size_t)length) < 0) {
            t->frame_fd = -1;
        }
    }
}

/* People select fingerprints, errors and help with the terminal's own mouse. */
static void hold_mouse(struct tui *t)
{
    bool on = t->mouse && screen_wants_mouse(t->screen);

    if (on != term_has_mouse(t->term)) {
        term_set_mouse(t->term, on);
    }
}

/* Take over what the settings say of the terminal. */
static void take_settings(struct tui *t)
{
    struct ui *ui = screen_ui(t->screen);
    const struct settings *s = ui->setup->settings;
    struct theme_style style = {
        .name = (enum theme_name)settings_choice(s, SETTING_THEME),
        .vivid = settings_choice(s, SETTING_PALETTE) == PALETTE_VIVID,
        .colors = theme_colors_for(settings_value(s, SETTING_COLOR),
                                   getenv("NO_COLOR"), term_colors(t->term))};
    bool mouse = settings_on(s, SETTING_MOUSE);

    style.is_direct = style.colors == THEME_256 && term_is_direct(t->term) &&
                      !text_equal(settings_value(s, SETTING_COLOR), "256");
    term_set_style(t->term, &style);
    t->cells.has_tones = style.colors == THEME_256;
    t->cells.is_mono = style.colors == THEME_MONO;
    t->frame_ms = 1000 / settings_number(s, SETTING_REFRESH);
    if (mouse != t->mouse_setting) {
        t->mouse_setting = mouse;
        t->mouse = mouse;
    }
    t->revision = s == NULL ? 0 : s->revision;
}

static bool has_new_settings(const struct tui *t)
{
    const struct settings *s = screen_ui(t->screen)->setup->settings;

    return s != NULL && s->revision != t->revision;
}

static void draw(struct tui *t)
{
    struct ui *ui = screen_ui(t->screen);
    int width, height;

    if (has_new_settings(t)) {
        take_settings(t);
    }
    hold_mouse(t);
    if ((ui->wishes & UI_REPAINT) != 0) {
        term_repaint(t->term);
        ui->wishes &= ~(unsigned)UI_REPAINT;
    }
    term_size(t->term, &width, &height);
    cells_resize(&t->cells, width, height);
    screen_draw(t->screen, &t->cells);
    t->frame_bytes = ui->urgent ? 0 : term_cost(t->term, &t->cells);
    term_show(t->term, &t->cells);
    ui->dirty = false;
    ui->urgent = false;
    t->last_frame_ms = clock_now_ms();
    outside_follow(&t->outside, ui);
    report_frame(t);
}

/* Of two times, -1 being never. */
static int64_t earlier(int64_t a, int64_t b)
{
    return a < 0 || (b >= 0 && b < a) ? b : a;
}

/* What was asked for with a key, or at the start, is answered soon after: then
 * frames follow each other faster. Otherwise the terminal gets under 2 kB a
 * second, since its line may be the one that the files fill. */
static int64_t frame_interval(const struct tui *t, int64_t now)
{
    const struct event *rates = screen_ui(t->screen)->model.rates;
    bool moves = rates != NULL && rates->rate_down + rates->rate_up > 0;
    int64_t paid = earlier(moves ? TUI_MOVING_MS : TUI_SLOWEST_MS,
                           t->frame_ms * t->frame_bytes / TUI_FRAME_BYTES);

    if (t->frames <= TUI_FIRST_FRAMES) {
        return TUI_FIRST_MS;
    }
    if (now - t->eager_ms < TUI_EAGER_MS) {
        return TUI_FASTEST_MS;
    }
    return paid > t->frame_ms ? paid : t->frame_ms;
}

/* How long the last frame stays true while nothing happens. */
static int64_t frame_life_ms(const struct tui *t)
{
    return t->cells.valid_s == 0 || screen_ui(t->screen)->frozen_wall != 0
               ? TUI_AGES_MS
               : earlier(TUI_AGES_MS, t->cells.valid_s * INT64_C(1000));
}

/* Milliseconds until the loop has something to do by itself. */
static int time_to_wait(const struct tui *t, int64_t now)
{
    const struct ui *ui = screen_ui(t->screen);
    int64_t due =
        earlier(screen_due_ms(t->screen), outside_due_ms(&t->outside));

    due = earlier(due, t->last_frame_ms + (ui->dirty ? frame_interval(t, now)
                                                     : frame_life_ms(t)));
    return due > now ? (int)(due - now) : 0;
}

/* ---- Input ------------------------------------------------------------ */

static void leave(struct tui *t)
{
    t->gone = true;
}

static void suspend(struct tui *t)
{
    term_suspend(t->term);
    screen_ui(t->screen)->dirty = true;
    screen_ui(t->screen)->urgent = true;
}

/* The engine goes on meanwhile; what it has to say waits. */
static void edit_settings(struct tui *t)
{
    struct ui *ui = screen_ui(t->screen);
    const struct settings *s = ui->setup->settings;
    struct err e = {.code = 0};

    if (s == NULL || s->path == NULL) {
        ui_notice(ui, NOTICE_WARNING, "%s",
                  _("No configuration file is used."));
        return;
    }
    term_lend(t->term);
    editor_run(s->path, &e);
    term_continue(t->term);
    if (e.code < 0) {
        ui_notice(ui, NOTICE_ERROR, "%s", e.text);
    } else {
        adopt_file(ui);
    }
    ui->dirty = true;
    ui->urgent = true;
}

static void show_manual(struct tui *t)
{
    struct ui *ui = screen_ui(t->screen);
    struct err e = {.code = 0};

    term_lend(t->term);
    editor_manual(&e);
    term_continue(t->term);
    if (e.code < 0) {
        ui_notice(ui, NOTICE_WARNING, "%s", e.text);
    }
    ui->dirty = true;
    ui->urgent = true;
}

static void follow_signals(struct tui *t)
{
    unsigned wishes = term_wishes(t->term);
    struct ui *ui = screen_ui(t->screen);

    if (wishes & TERM_LEAVE) {
        leave(t);
        return;
    }
    if (wishes & TERM_SUSPEND) {
        suspend(t);
    } else if (wishes & TERM_CONTINUED) {
        term_continue(t->term);
    }
    if (wishes & TERM_RESIZED) {
        term_resize(t->term);
    }
    ui->dirty = true;
    ui->urgent = true;
}

static void toggle_mouse(struct tui *t)
{
    t->mouse = !t->mouse;
    ui_notice(screen_ui(t->screen), NOTICE_INFO, "%s",
              t->mouse ? _("Mouse on.")
                       : _("Mouse off: select text freely. M brings it back."));
}

static void follow_wishes(struct tui *t)
{
    struct ui *ui = screen_ui(t->screen);
    unsigned wishes = ui->wishes;

    ui->wishes &= UI_REPAINT; /* draw() does that */
    if ((wishes & UI_MOUSE) != 0) {
        toggle_mouse(t);
    }
    if ((wishes & UI_MANUAL) != 0) {
        show_manual(t);
    }
    if ((wishes & UI_EDIT) != 0) {
        edit_settings(t);
    }
    if ((wishes & UI_SUSPEND) != 0) {
        suspend(t);
    }
}

static void read_keys(struct tui *t)
{
    int64_t now = clock_now_ms();

    for (;;) {
        struct term_input in = term_read(t->term);

        switch (in.kind) {
        case TERM_NOTHING:
            return;
        case TERM_GONE:
            leave(t);
            return;
        case TERM_BACKGROUND:
            screen_ui(t->screen)->dirty = true;
            continue;
        case TERM_FOCUS:
            outside_focus(&t->outside, in.key != 0);
            continue;
        case TERM_KEY:
            screen_key(t->screen, in.key, now);
            break;
        case TERM_PASTE:
            screen_paste(t->screen, in.text, now);
            break;
        case TERM_CLICK:
            screen_click(t->screen, &t->cells, in.x, in.y, now);
            break;
        case TERM_WHEEL:
            screen_wheel(t->screen, &t->cells, in.x, in.y, in.key, now);
            break;
        }
        outside_key(&t->outside, now);
        t->eager_ms = now;
        follow_wishes(t);
    }
}

/* Some terminals paste as if it were typed. On the first page its letters would
 * be keys, and the end of its line would join. */
static void read_burst(struct tui *t)
{
    struct term_input in = term_read(t->term);
    struct edit text;

    edit_init(&text, 0, false);
    for (; in.kind != TERM_NOTHING && in.kind != TERM_GONE;
         in = term_read(t->term)) {
        if (in.kind == TERM_PASTE) {
            screen_paste(t->screen, in.text, clock_now_ms());
        } else if (in.kind == TERM_KEY) {
            edit_key(&text, in.key);
        }
    }
    t->eager_ms = clock_now_ms();
    if (text.length > 0) {
        screen_paste(t->screen, text.text, t->eager_ms);
    }
    if (text.length > 0 && ui_dialog(screen_ui(t->screen)) != NULL) {
        dialog_set_guard(ui_dialog(screen_ui(t->screen)), t->eager_ms);
    }
    edit_close(&text);
}

/* A terminal that hung up stays readable and gives nothing: reading on would
 * never end. */
static void check_terminal(struct tui *t, short events)
{
    int waiting = 0;

    if ((events & (POLLHUP | POLLERR | POLLNVAL)) != 0 ||
        ioctl(STDIN_FILENO, FIONREAD, &waiting) != 0 || waiting == 0) {
        leave(t);
        return;
    }
    if (waiting >= TUI_BURST &&
        page_is_first(page_of(ui_dialog(screen_ui(t->screen))))) {
        read_burst(t);
    } else {
        read_keys(t);
    }
}

static void read_events(struct tui *t)
{
    int64_t now = clock_now_ms();
    struct event *e;
    int count;

    for (count = 0; count < LINK_EVENTS; count++) {
        e = link_receive(t->link);
        if (e == NULL) {
            return;
        }
        screen_event(t->screen, e, now);
    }
}

static void turn(struct tui *t)
{
    struct pollfd fds[3] = {
        {.fd = STDIN_FILENO, .events = POLLIN},
        {.fd = link_fd(t->link), .events = POLLIN},
        {.fd = term_signal_fd(t->term), .events = POLLIN},
    };
    int64_t now = clock_now_ms();
    struct ui *ui = screen_ui(t->screen);

    ui->dirty = ui->dirty || now - t->last_frame_ms >= frame_life_ms(t);
    if (ui->dirty &&
        (ui->urgent || now - t->last_frame_ms >= frame_interval(t, now))) {
        draw(t);
    }
    if (poll(fds, 3, time_to_wait(t, now)) < 0 && errno != EINTR) {
        leave(t);
        return;
    }
    if (fds[2].revents != 0) {
        follow_signals(t);
    }
    if (!t->gone && fds[0].revents != 0) {
        check_terminal(t, fds[0].revents);
    }
    if (fds[1].revents != 0) {
        read_events(t);
        ui_send_waiting(ui);
    }
    screen_tick(t->screen, clock_now_ms());
    outside_tick(&t->outside, clock_now_ms());
}

/* ---- Start and end ---------------------------------------------------- */

/* It is a process of its own, which no way of quitting ends. */
static void mention_tracker(const struct ui *ui)
{
    const struct options *o = ui->setup->options;

    if (ui->model.session != NULL && ui->model.session->session.hosts &&
        !ui->setup->is_demo && (o == NULL || !o->quiet)) {
        fprintf(stderr, "%s\n",
                _("Your tracker keeps running; 'p2ptui host stop' stops it."));
    }
}

/* It stays on the terminal: may this computer be switched off? */
static void mention_copies(const struct ui *ui, const char *text)
{
    const struct options *o = ui->setup->options;

    if (text != NULL && !ui->setup->is_demo && (o == NULL || !o->quiet)) {
        char *safe = text_safe_string(text);

        fprintf(stderr, ui_runs_on(ui) ? "%s\n" : _("Stopped. %s\n"), safe);
        free(safe);
    }
}

int tui_run(struct link *link, const struct tui_setup *setup, struct err *e)
{
    struct tui t = {.link = link, .frame_fd = -1};
    int errors = -1;
    char *copies = NULL;
    int rv;

    prctl(PR_SET_NAME, "p2p-ui");
    t.mouse = settings_on(setup->settings, SETTING_MOUSE);
    t.mouse_setting = t.mouse;
    rv = term_open(t.mouse, &t.term, e);
    if (rv < 0) {
        return rv;
    }
    errors = redirect_errors(setup->log_path);
    term_on_crash(errors >= 0 ? errors : STDERR_FILENO, setup->log_path);
    t.frame_fd = (int)environment_number("P2PTUI_FRAME_FD", -1);
    t.screen = screen_new(
        link, setup,
        glyph_tier_wanted(settings_value(setup->settings, SETTING_CHARS),
                          nl_langinfo(CODESET), getenv("TERM")));
    screen_ui(t.screen)->frozen_wall =
        environment_number("P2PTUI_NOW", setup->now);
    screen_ui(t.screen)->cannot_copy = !outside_can_copy();
    cells_init(&t.cells);
    outside_init(&t.outside, t.term, setup->settings);
    outside_key(&t.outside, clock_now_ms());
    t.eager_ms = clock_now_ms();
    take_settings(&t);
    draw(&t);
    while (!t.gone && !screen_ui(t.screen)->stopped) {
        turn(&t);
        if (copies == NULL && screen_ui(t.screen)->wants_quit) {
            copies = leaving_copies(screen_ui(t.screen)); /* rows will go */
        }
    }
    term_close(t.term);
    restore_errors(errors);
    outside_close(&t.outside);
    if (!screen_ui(t.screen)->wants_quit) {
        ui_quit(screen_ui(t.screen));
    }
    cells_close(&t.cells);
    rv = screen_ui(t.screen)->wants_demo && !t.gone ? TUI_WANTS_DEMO : 0;
    rv = ui_runs_on(screen_ui(t.screen)) ? TUI_RUNS_ON : rv;
    mention_copies(screen_ui(t.screen), copies);
    free(copies);
    mention_tracker(screen_ui(t.screen));
    screen_free(t.screen);
    return rv;
}
