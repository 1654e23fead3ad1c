/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/form/limitline.h"

#include "tui/form/form.h"
#include "tui/terminal/draw.h"
#include "tui/terminal/key.h"
#include "tui/ui/ui.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/units.h"

enum {
    LIMITLINE_LEAST = 16 << 10,
    LIMITLINE_MIB = 1 << 20,
    LIMITLINE_MOST = 1 << 30,
    LIMITLINE_WIDE = 72, /* columns for all words */
    LIMITLINE_BOTH = 36, /* and for both directions */
};

static const struct form hours_form = {
    .title = N_("Hours of the limit"),
    .lines = {{.kind = PART_BLANK},
              {PART_FIELD, N_("Hours"), "HOURS", .max = SPEED_TEXT},
              {.kind = PART_BLANK},
              {.kind = PART_TEXT,
               .text = N_(
                   "Like 8-18 or 22:30-6. At other times this limit does not "
                   "apply. Empty is all day.")}},
    .send = N_("OK"),
    .close = N_("Cancel"),
};

void limitline_open(struct ui *ui)
{
    unsigned in, out;

    model_moving(&ui->model, &in, &out);
    ui->limits.is_open = true;
    ui->limits.chosen = in > 0 && out == 0 ? SPEED_DOWN : SPEED_UP;
    for (enum speed_direction d = 0; d < SPEED_DIRECTIONS; d++) {
        ui->limits.before[d] = model_limit(&ui->model, d);
        ui->limits.now[d] = ui->limits.before[d];
    }
}

static uint64_t measured(const struct ui *ui)
{
    const struct event *e = ui->model.rates;

    return e == NULL                       ? 0
           : ui->limits.chosen == SPEED_UP ? e->limit_up.measured
                                           : e->limit_down.measured;
}

/* ---- Keys --------------------------------------------------------------- */

/* The steps are 1, 1.5, 2, 3, 4, 6, 8 ... */
static uint64_t next_step(uint64_t step)
{
    return step + step / (step % 3 == 0 ? 3 : 2);
}

static uint64_t step_below(uint64_t rate)
{
    uint64_t step = LIMITLINE_LEAST;

    while (step < LIMITLINE_MOST && next_step(step) < rate) {
        step = next_step(step);
    }
    return rate == 0 ? LIMITLINE_MIB : step < rate ? step : rate;
}

static uint64_t step_above(uint64_t rate)
{
    uint64_t step = LIMITLINE_LEAST;

    while (step <= LIMITLINE_MOST && step <= rate) {
        step = next_step(step);
    }
    return rate == 0 ? LIMITLINE_MIB : step <= LIMITLINE_MOST ? step : rate;
}

static struct command *command_for(const struct ui *ui, enum speed_direction d)
{
    struct command *c =
        command_new(d == SPEED_UP ? COMMAND_LIMIT_UP : COMMAND_LIMIT_DOWN, 0);
    char hours[SPEED_TEXT];

    c->options = COMMAND_OPTION_AS_SETTING;
    c->number = (int64_t)ui->limits.now[d].rate;
    c->text = mem_strdup(speed_hours(&ui->limits.now[d], hours));
    return c;
}

static void on_reply(struct ui *ui, struct ui_request *r, struct event *e)
{
    (void)r;
    if (e->code != 0) {
        ui->limits.is_open = false;
        ui_notice(ui, NOTICE_ERROR, "%s", ui_reply_text(e));
    }
}

static void set_rate(struct ui *ui, enum speed_direction d, uint64_t rate)
{
    if (ui->limits.now[d].rate != rate) {
        ui->limits.now[d].rate = rate;
        ui_send(ui, command_for(ui, d), on_reply);
    }
}

static void ask_hours(struct ui *ui)
{
    struct command *c = command_for(ui, ui->limits.chosen);

    ui->limits.is_open = false;
    form_open(ui, &hours_form, c);
    command_free(c);
}

void limitline_key(struct ui *ui, int key)
{
    struct ui_limits *l = &ui->limits;
    uint64_t rate = l->now[l->chosen].rate;

    if (key == KEY_ARROW_LEFT || key == '-') {
        rate =
            rate == 0 && measured(ui) > LIMITLINE_LEAST ? measured(ui) : rate;
        set_rate(ui, l->chosen, step_below(rate));
    } else if (key == KEY_ARROW_RIGHT || key == '+') {
        set_rate(ui, l->chosen, step_above(rate));
    } else if (key >= '0' && key <= '9') {
        set_rate(ui, l->chosen, (uint64_t)(key - '0') * LIMITLINE_MIB);
    } else if (key == KEY_ARROW_UP || key == KEY_ARROW_DOWN || key == KEY_TAB) {
        l->chosen = l->chosen == SPEED_UP ? SPEED_DOWN : SPEED_UP;
    } else if (key == 'h' && rate > 0) {
        ask_hours(ui);
    } else if (key == KEY_ESCAPE || key == KEY_CTRL_C) {
        set_rate(ui, SPEED_DOWN, l->before[SPEED_DOWN].rate);
        set_rate(ui, SPEED_UP, l->before[SPEED_UP].rate);
        l->is_open = false;
    } else if (key == KEY_RETURN || key == 't' || key == 'q') {
        l->is_open = false;
    }
}

/* ---- Drawing ------------------------------------------------------------ */

static int draw_arrow(struct canvas *c, int x, int y, enum glyph sign, int key)
{
    canvas_sign(c, x, y, sign, ROLE_KEY);
    canvas_hit_key(c, x, y, 1, key);
    return 2;
}

static bool has_hours(const struct speed *s)
{
    return s->rate > 0 && speed_has_hours(s);
}

/* Returns the column behind it. */
static int draw_limit(const struct ui *ui, struct canvas *c, int x, int y,
                      enum speed_direction d)
{
    const struct speed *s = &ui->limits.now[d];
    bool is_chosen = d == ui->limits.chosen;
    char text[SPEED_TEXT];
    int begin = x;

    (void)units_rate(s->rate, text);
    canvas_sign(c, x, y, d == SPEED_UP ? GLYPH_UP : GLYPH_DOWN,
                d == SPEED_UP ? ROLE_OUT : ROLE_HAVE);
    x += 2;
    if (is_chosen) {
        x += draw_arrow(c, x, y, GLYPH_OUT_OF, KEY_ARROW_LEFT);
        canvas_cursor(c, x, y, false);
    }
    x += 1 + canvas_text(c, x, y, c->width, is_chosen ? ROLE_KEY : ROLE_TEXT,
                         s->rate == SPEED_PAUSED ? _("paused")
                         : s->rate > 0           ? units_round(text)
                                                 : _("none"));
    if (is_chosen) {
        x += draw_arrow(c, x, y, GLYPH_INTO, KEY_ARROW_RIGHT);
    } else {
        canvas_hit_key(c, begin, y, x - begin, KEY_TAB);
    }
    if ((is_chosen || c->width >= LIMITLINE_WIDE) && has_hours(s)) {
        x +=
            1 + canvas_text(c, x, y, c->width, ROLE_TEXT, speed_hours(s, text));
    }
    return x + 1;
}

/* Only a limit has hours. */
static const char *keys_of(const struct ui_limits *l, bool is_wide)
{
    if (l->now[l->chosen].rate == 0) {
        return is_wide ? _("Left Right Change  Up Down Direction  Enter Keep  "
                           "Esc Cancel")
                       : _("Left Right Change  Enter OK  Esc Cancel");
    }
    return is_wide ? _("Left Right Change  Up Down Direction  0 None  h Hours  "
                       "Enter Keep  Esc Cancel")
                   : _("0 None  h Hours  Enter OK  Esc Cancel");
}

/* Returns the columns of the longer title, so that the rates stay in place. */
static int draw_direction(const struct ui *ui, struct canvas *c, int x, int y)
{
    const char *down = _("Download limit"), *up = _("Upload limit");

    canvas_text(c, x, y, c->width, ROLE_KEY,
                ui->limits.chosen == SPEED_UP ? up : down);
    return cell_width(cell_width(up) > cell_width(down) ? up : down);
}

void limitline_draw(const struct ui *ui, struct canvas *c, int y)
{
    bool is_wide = c->width >= LIMITLINE_WIDE;
    char rate[UNITS_TEXT];
    int x = is_wide ? 1 : 0;

    draw_keys(c, x, y + 1, keys_of(&ui->limits, is_wide));
    if (c->width < LIMITLINE_BOTH) {
        (void)draw_limit(ui, c, x, y, ui->limits.chosen);
        return;
    }
    x += 2 + (is_wide ? draw_direction(ui, c, x, y)
                      : canvas_text(c, x, y, c->width, ROLE_KEY, _("Limit")));
    if (!is_wide && has_hours(&ui->limits.now[ui->limits.chosen])) {
        (void)draw_limit(ui, c, x, y, ui->limits.chosen);
        return;
    }
    x = draw_limit(ui, c, x, y, SPEED_DOWN);
    x = draw_limit(ui, c, x, y, SPEED_UP);
    if (is_wide && measured(ui) > 0) {
        (void)draw_format(c, x, y, c->width - x, ROLE_FRAME,
                          _("of %s measured"), units_rate(measured(ui), rate));
    }
}
