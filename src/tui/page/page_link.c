/* SPDX-License-Identifier: MIT */
/* A link for a browser: first for whom and how long, then its message and QR
 * code. Nothing listens before Enter is pressed on the first page. */
#include "config.h"

#include "tui/page/page.h"

#include <stdlib.h>

#include "tui/form/form.h"
#include "tui/terminal/key.h"
#include "tui/ui/main_state.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/opener.h"
#include "tui/ui/ui.h"
#include "tui/ui/wording.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/text.h"

enum { LINK_HOUR = 60 * 60, LINK_DAY = 24 * LINK_HOUR, LINK_USUAL_SPAN = 3 };

static const int spans[] = {LINK_HOUR,     LINK_DAY,      3 * LINK_DAY,
                            7 * LINK_DAY,  14 * LINK_DAY, 30 * LINK_DAY,
                            90 * LINK_DAY, 365 * LINK_DAY};

/* ---- What both pages say ------------------------------------------------ */

static void describe(struct page *p)
{
    int64_t until = page_has(p, "line")
                        ? page_number(p, "until")
                        : ui_wall(p->ui) + spans[page_number(p, "span")];
    char clock[WORDING_MAX], *day = newcomer_day(until);

    wording_clock(until, false, clock);
    page_give(p, "day", mem_printf("%s, %s", day, clock + (clock[0] == ' ')));
    page_set(p, "whom",
             page_has(p, "local")   ? _("this computer only")
             : page_has(p, "plain") ? _("this network only")
                                    : _("whoever has the link"));
    page_set(p, "may",
             page_has(p, "adds") ? _("download, and add files")
                                 : _("download only"));
    page_set_flag(p, "uncopied", p->ui->cannot_copy);
    free(day);
}

static void set_subject(struct page *p, const struct command *c)
{
    char *path = c->name == NULL ? NULL
                 : c->text == NULL || c->text[0] == '\0'
                     ? mem_strdup(c->name)
                     : mem_printf("%s/%s", c->name, c->text);

    page_set(p, "group", c->group);
    page_set(p, "item", c->name);
    page_set(p, "inside", c->text);
    page_give(p, "what",
              path != NULL ? spelling_shown(path) : mem_strdup(c->group));
    free(path);
}

/* ---- The link that is made ---------------------------------------------- */

static const struct page_line made_lines[] = {
    {.kind = PAGE_TEXT, N_("*A link to {what}*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("^It works only in this computer's network.^"),
     .when = "home !plain"},
    {.kind = PAGE_TEXT,
     N_("^Only in this network, and not encrypted.^"),
     .when = "plain"},
    {.kind = PAGE_BLANK, .when = "plain"},
    {.kind = PAGE_TEXT,
     N_("^It works only on this computer.^"),
     .when = "computer !local"},
    {.kind = PAGE_BLANK, .when = "note"},
    {.kind = PAGE_TEXT, "^{trouble}^", .when = "trouble"},
    {.kind = PAGE_BLANK, .when = "trouble"},
    {.kind = PAGE_TEXT, "^{no_thumbnails}^", .when = "no_thumbnails"},
    {.kind = PAGE_BLANK, .when = "no_thumbnails"},
    {.kind = PAGE_TEXT, "{upload}", .when = "upload"},
    {.kind = PAGE_BLANK, .when = "upload"},
    {.kind = PAGE_DONE, N_("Copied. If not, press l."), .when = "!uncopied"},
    {.kind = PAGE_TEXT,
     N_("This terminal cannot copy. Press l, select the text, and send it "
        "where you usually write to each other."),
     .when = "uncopied"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("The browser will warn once about the certificate. The message says "
        "so."),
     .when = "warns"},
    {.kind = PAGE_BLANK, .when = "warns"},
    {.kind = PAGE_TEXT, "{whom}", N_("~Good for~")},
    {.kind = PAGE_TEXT, "{day}", N_("~Until~")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, N_("Read the message"), .keys = "*m*", .key = 'm'},
    {.kind = PAGE_TEXT, N_("Copy a curl command"), .keys = "*u*", .key = 'u'},
    {.kind = PAGE_TEXT,
     N_("Copy the LAN link"),
     .keys = "*h*",
     .key = 'h',
     .when = "home_url"},
    {.kind = PAGE_TEXT,
     N_("QR code for a phone"),
     .keys = "*c*",
     .key = 'c',
     .when = "!code !computer"},
    {.kind = PAGE_TEXT,
     N_("What to do"),
     .keys = "*o*",
     .key = 'o',
     .when = "note"},
    {.kind = PAGE_SAYS,
     N_("The link is shown only now. It works while p2ptui runs here.")},
    {.kind = PAGE_KEYS,
     N_("Enter Done  y Copy link  l Link alone  x End link")},
    {.kind = PAGE_HELP,
     N_("Whoever has the link can download with a browser, so send it only to "
        "your friend.\n\nFew terminals tell whether copying worked. If nothing "
        "is pasted: l shows the link alone, for the mouse, and c the QR code, "
        "for a phone.\n\nFile > Phone and browser > Links shows who fetched "
        "how much, and ends a link.")},
    {.kind = PAGE_END},
};

/* One for home that takes files is scanned rather than sent. */
static const struct page_line phone_lines[] = {
    {.kind = PAGE_TEXT, N_("*A link to {what}*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Scan the code with a phone in this Wi-Fi, and tap \"Add files\".")},
    {.kind = PAGE_TEXT,
     N_("QR code for a phone"),
     .keys = "*c*",
     .key = 'c',
     .when = "!code"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, N_("^Only in this network, and not encrypted.^")},
    {.kind = PAGE_TEXT, "^{trouble}^", .when = "trouble"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "{upload}"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "{day}", N_("~Until~")},
    {.kind = PAGE_SAYS,
     N_("The link is shown only now. It works while p2ptui runs here.")},
    {.kind = PAGE_KEYS,
     N_("Enter Done  y Copy link  l Link alone  x End link")},
    {.kind = PAGE_END},
};

/* The log must not hold the link. */
static void copy(struct page *p, const char *value)
{
    ui_copy(p->ui, page_get(p, value));
    p->ui->copy_name = _("the link");
}

static void end_link(struct page *p)
{
    struct command *c = page_command(p, COMMAND_UNLINK, NULL);

    c->text = mem_strdup(page_get(p, "id"));
    page_finish(p, c);
}

static bool made_key(struct page *p, int key)
{
    const char *value = key == 'y'   ? "line"
                        : key == 'u' ? "curl"
                        : key == 'h' ? "home_url"
                                     : NULL;

    if (value != NULL && page_has(p, value)) {
        char *done =
            mem_printf(_("Copied by the terminal, if it allows that: %s"),
                       page_get(p, value));

        copy(p, value);
        page_say_copied(p, done, page_get(p, value));
        mem_free_secret(done);
    } else if (key == 'l' || key == 'c') {
        page_show_alone(p, key == 'c');
    } else if (key == 'm') {
        form_message(p->ui, _("Message"), page_get(p, "message"));
    } else if (key == 'o' && page_has(p, "note")) {
        form_message(p->ui, _("What to do"), page_get(p, "note"));
    } else if (key == 'x') {
        end_link(p);
    } else {
        return false;
    }
    return true;
}

/* No phone can use what works only on this computer. */
static void draw_made(struct page *p, struct canvas *body)
{
    page_draw_line(p, body, !page_has(p, "computer"));
}

/* Guests' files are named as they arrive. */
static void hear_made(struct page *p, const struct event *e)
{
    if (e->kind == EVENT_NOTICE && page_has(p, "upload") &&
        text_equal(e->group, page_get(p, "group")) &&
        text_equal(e->name, page_get(p, "name"))) {
        page_say(p, e->level, "%s", e->text);
    }
}

static const struct page_table made_page = {
    made_lines,        .labels = 10,       .is_copied_from = true,
    .key = made_key,   .update = describe, .enter = page_close,
    .draw = draw_made, .hear = hear_made};

static const struct page_table phone_page = {
    phone_lines,       .labels = 7,        .is_copied_from = true,
    .key = made_key,   .update = describe, .enter = page_close,
    .draw = draw_made, .hear = hear_made};

static void on_made(struct page *p, const struct event *e)
{
    const char *reach = rows_value(&e->rows, "reach");

    page_take(p, &e->rows);
    page_set(p, "line", page_get(p, "url"));
    page_give(p, "short", opener_short_link(page_get(p, "url")));
    page_set_flag(p, "computer", text_equal(reach, "computer"));
    page_set_flag(p, "home", text_equal(reach, "home"));
    page_set_flag(p, "plain",
                  page_has(p, "home") &&
                      text_equal(page_get(p, "certificate"), "none"));
    page_set(p, "reach", ""); /* the first row would take it for a tracker's */
    page_set_flag(p, "warns",
                  text_equal(page_get(p, "certificate"), "self-signed"));
    if (page_has(p, "plain") && page_has(p, "upload")) {
        page_turn(p, &phone_page);
        return;
    }
    page_turn(p, &made_page);
    copy(p, page_has(p, "local") ? "line" : "message");
}

void page_link_made(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct page *p = page_open(ui, &made_page);

    set_subject(p, r->again);
    page_set_flag(p, "local", command_has(r->again, COMMAND_OPTION_LOCAL));
    on_made(p, e);
}

/* ---- The question ------------------------------------------------------- */

static const struct page_line ask_lines[] = {
    {.kind = PAGE_TEXT, N_("*A link to {what}*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Your friend needs only a browser. This computer serves the files, so "
        "it has to stay on."),
     .when = "!local",
     .flags = PAGE_EXTRA},
    {.kind = PAGE_TEXT,
     N_("For a browser or a player on this computer."),
     .when = "local",
     .flags = PAGE_EXTRA},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "{day}", N_("~Until~"), .keys = "*{left} {right}*"},
    {.kind = PAGE_TEXT,
     "{whom}",
     N_("~Good for~"),
     .keys = "*w*",
     .key = 'w',
     .when = "!reader"},
    {.kind = PAGE_TEXT,
     "{may}",
     N_("~Guests~"),
     .keys = "*g*",
     .key = 'g',
     .when = "own"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("As a reader you can make links for this computer only."),
     .when = "reader"},
    {.kind = PAGE_TEXT,
     N_("It covers the group's files that are on this computer now, and "
        "nothing that is added later."),
     .when = "!item"},
    {.kind = PAGE_TEXT,
     N_("What is not on this computer yet is downloaded when somebody asks "
        "for it."),
     .when = "absent"},
    {.kind = PAGE_KEYS, N_("Enter Make link  a All links  Esc Cancel")},
    {.kind = PAGE_END},
};

static char *value_or_null(struct page *p, const char *name)
{
    return page_has(p, name) ? mem_strdup(page_get(p, name)) : NULL;
}

static void make(struct page *p)
{
    struct command *c = page_command(p, COMMAND_LINK, NULL);

    c->name = value_or_null(p, "item");
    c->text = value_or_null(p, "inside");
    c->seconds = spans[page_number(p, "span")];
    c->options = page_has(p, "local")   ? COMMAND_OPTION_LOCAL
                 : page_has(p, "plain") ? COMMAND_OPTION_HOME
                                        : 0;
    c->options |= page_has(p, "adds") ? COMMAND_OPTION_UPLOAD : 0;
    page_send(p, c, on_made, NULL);
}

static bool ask_key(struct page *p, int key)
{
    int64_t span = page_number(p, "span");

    if (key == KEY_ARROW_LEFT) {
        page_set_number(p, "span", span - (span > 0));
    } else if (key == KEY_ARROW_RIGHT) {
        page_set_number(p, "span",
                        span +
                            ((size_t)span + 1 < sizeof spans / sizeof *spans));
    } else if (key == 'w' && !page_has(p, "reader")) {
        bool was_local = page_has(p, "local");

        page_set_flag(p, "local", !was_local && !page_has(p, "plain"));
        page_set_flag(p, "plain", was_local);
    } else if (key == 'g' && page_has(p, "own")) {
        page_set_flag(p, "adds", !page_has(p, "adds"));
    } else if (key == 'a') {
        page_finish(p, command_new(COMMAND_LINKS, 0));
    } else {
        return false;
    }
    return true;
}

void page_link(struct ui *ui, struct command *c)
{
    static const struct page_table ask_page = {ask_lines, .labels = 10,
                                               .enter = make, .key = ask_key,
                                               .update = describe};
    const struct row_group *g = model_group(&ui->model, c->group);
    struct page *p = page_open(ui, &ask_page);
    bool is_reader = g != NULL && g->role == GROUP_READER;
    struct main_item item;

    set_subject(p, c);
    page_set_number(p, "span", LINK_USUAL_SPAN);
    page_set_flag(p, "reader", is_reader);
    page_set_flag(p, "local", is_reader);
    page_set_flag(p, "own",
                  main_item_find(ui, c->group, c->name, &item) &&
                      main_item_is_folder(&item) && item.transfer != NULL &&
                      item.transfer->is_original);
    page_set_flag(p, "absent",
                  main_item_find(ui, c->group, c->name, &item) &&
                      main_item_have(&item) < main_item_size(&item));
}
