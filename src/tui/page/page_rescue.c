/* SPDX-License-Identifier: MIT */
/* A group's tracker is gone for good: moving it, and helping its owner back. */
#include "config.h"

#include "tui/page/page.h"

#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/setting/setting.h"
#include "tui/terminal/cell.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/setup.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

/* ---- Moving a group whose tracker is gone ------------------------------- */

static const struct page_line rescue_lines[] = {
    {.kind = PAGE_TEXT, N_("*A new tracker for {group}*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Asking the other members what they know..."),
     .when = "!members"},
    {.kind = PAGE_TEXT, "{members}", N_("Members"), .when = "members"},
    {.kind = PAGE_TEXT,
     "*{date}*  {last_change}",
     N_("Last change"),
     .when = "members"},
    {.kind = PAGE_TEXT,
     "{unconfirmed}",
     N_("Not confirmed"),
     .when = "unconfirmed"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "{verdict}", .when = "members !doubtful"},
    {.kind = PAGE_TEXT, "^{verdict}^", .when = "members doubtful"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_RADIO,
     N_("this computer       ~friends can join while it is on~"),
     N_("Tracker"),
     .name = "here",
     .when = "members"},
    {.kind = PAGE_RADIO,
     N_("{helper}'s computer"),
     "",
     .name = "there",
     .when = "helper its_line"},
    {.kind = PAGE_RADIO,
     N_("a tracker I know"),
     "",
     .name = "address",
     .when = "members",
     .width = 24},
    PAGE_UNLOCK_LINE,
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("~Enter asks your router to let friends in. If it refuses, p2ptui "
        "tries BitTorrent's public DHT.~"),
     .when = "members agrees_to_dht"},
    {.kind = PAGE_TEXT, "~{limits}~", .when = "limits"},
    {.kind = PAGE_TEXT,
     N_("~If your computer was lost, go on with Account > A computer is "
        "gone.~"),
     .when = "members !limits"},
    {.kind = PAGE_SAYS,
     N_("Move it only if these are the right members."),
     .when = "members"},
    {.kind = PAGE_KEYS,
     N_("Enter Move  Tab Next  Esc Later"),
     .when = "members"},
    {.kind = PAGE_KEYS, N_("Esc Not now")},
    {.kind = PAGE_END},
};

static void on_moved(struct page *p, const struct event *e)
{
    const char *text = ui_reply_text(e);
    const char *stop = strstr(text, "。") != NULL ? "。" : ". ";
    const char *rest = strstr(text, stop);

    page_forget_notices(p);
    if (rest != NULL) { /* the status line has room for one sentence */
        model_add_notice(&p->ui->model, NOTICE_INFO, ui_wall(p->ui), NULL, NULL,
                         text);
    }
    ui_notice(p->ui, NOTICE_DONE, "%.*s",
              rest != NULL ? (int)(rest + strcspn(stop, " ") - text) : -1,
              text);
    ui_refresh(p->ui, COMMAND_LIST_GROUPS, NULL);
    page_close(p);
}

static void on_asked(struct page *p, const struct event *e)
{
    page_set(p, "helper", "");
    page_set(p, "confirmed_by", "");
    page_set(p, "unconfirmed", "");
    page_take(p, &e->rows);
    page_set_flag(p, "doubtful",
                  !page_has(p, "confirmed_by") || page_has(p, "former_member"));
    page_set(p, "chosen",
             page_has(p, "helper") && page_has(p, "its_line") ? "there"
                                                              : "here");
    page_focus(p, page_get(p, "chosen"));
}

static void on_not_moved(struct page *p, const struct event *e)
{
    page_account_failed(p, e);
    if (e->code == P2P_EAGAIN) {
        page_send(p, page_command(p, COMMAND_ASK_MEMBERS, NULL), on_asked,
                  NULL);
    }
}

static void move_to(struct page *p, const char *tracker)
{
    struct command *c = page_command(p, COMMAND_MOVE_GROUP, NULL);

    c->text = mem_strdup(tracker);
    c->options |= page_has(p, "warned") ? COMMAND_OPTION_FORCE : 0;
    c->secret =
        page_has(p, "present") ? mem_strdup(page_get(p, "present")) : NULL;
    page_send(p, c, on_moved, on_not_moved);
}

/* A tracker that members cannot call is worth a second Enter. */
static void on_hosting(struct page *p, const struct event *e)
{
    const bool is_by_name =
        text_equal(rows_value(&e->rows, "dht"), "published");

    page_take(p, &e->rows);
    if ((text_equal(page_get(p, "reach"), "everywhere") && !is_by_name) ||
        page_has(p, "warned")) {
        move_to(p, page_get(p, "line"));
    } else {
        page_set_flag(p, "warned", true);
        page_say(p, NOTICE_WARNING, "%s",
                 is_by_name ? _("Members will find you via BitTorrent's public "
                                "DHT. Enter moves it.")
                            : _("Members outside your network cannot reach "
                                "you. Enter moves it anyway."));
    }
}

static void move(struct page *p)
{
    if (!page_has(p, "members")) {
        page_close(p);
    } else if (strcmp(page_get(p, "chosen"), "here") == 0) {
        page_send(p, command_new(COMMAND_HOST_START, 0), on_hosting, NULL);
    } else if (strcmp(page_get(p, "chosen"), "there") == 0) {
        move_to(p, page_get(p, "its_line"));
    } else if (page_needs(
                   p, "address",
                   _("Type the name of the tracker, or paste its address."))) {
        move_to(p, page_get(p, "address"));
    }
}

/* Where net.dht leaves it open, starting the tracker is the consent. */
static void note_consent(struct page *p)
{
    const struct settings *s = p->ui->setup->settings;

    page_set_flag(p, "agrees_to_dht",
                  text_equal(page_get(p, "chosen"), "here") &&
                      settings_on(s, SETTING_ROUTER) &&
                      newcomer_may_use_dht(s));
}

void page_rescue(struct ui *ui, const char *group, const char *helper_line)
{
    static const struct page_table table = {rescue_lines, .enter = move,
                                            .update = note_consent};
    struct page *p = page_open(ui, &table);

    page_set(p, "group", group);
    page_set(p, "its_line", helper_line);
    page_send(p, page_command(p, COMMAND_ASK_MEMBERS, NULL), on_asked, NULL);
}

/* ---- The member's side -------------------------------------------------- */

static const struct page_line help_lines[] = {
    {.kind = PAGE_TEXT, N_("*Help somebody back in*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("An owner or admin who has lost both computer and tracker needs the "
        "recovery note, and a tracker on your computer. Never ask for the five "
        "words."),
     .when = "!line"},
    {.kind = PAGE_TEXT,
     N_("Send your friend the address below, and leave p2ptui running. Your "
        "friend starts p2ptui and chooses \"I have a recovery note\"."),
     .when = "line"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, N_("You can help: *{people}*"), .when = "can_help"},
    {.kind = PAGE_TEXT,
     N_("^This computer keeps nobody's account. Another member may.^"),
     .when = "state !can_help"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("^The address works only in your own network. From elsewhere, another "
        "member has to help.^"),
     .when = "line near"},
    {.kind = PAGE_TEXT, "~{dht_news}~", .when = "line dht_news"},
    {.kind = PAGE_KEYS,
     N_("y Copy the address  l Show it alone  Esc Back"),
     .when = "line"},
    {.kind = PAGE_KEYS, N_("Enter Start my tracker  Esc Back")},
    {.kind = PAGE_END},
};

static bool help_key(struct page *p, int key)
{
    if (!page_has(p, "line")) {
        return false;
    }
    if (key == 'y') {
        ui_copy(p->ui, page_get(p, "line"));
        p->ui->copy_name = _("the message for your friend");
        page_say_copied(p, _("Copied only the invitation. If not, press l."),
                        page_get(p, "line"));
    } else if (key == 'l') {
        page_show_alone(p, false);
    }
    return key == 'y' || key == 'l';
}

static void on_started(struct page *p, const struct event *e)
{
    page_take(p, &e->rows);
    page_set_flag(p, "near", !text_equal(page_get(p, "reach"), "everywhere"));
    page_set(p, "people", page_get(p, "can_help"));
    help_key(p, 'y');
}

static void start_tracker(struct page *p)
{
    if (page_has(p, "line")) {
        page_close(p);
    } else {
        page_send(p, command_new(COMMAND_HOST_START, 0), on_started, NULL);
    }
}

/* A tracker that runs is started, too: that logs us in there. */
static void on_state(struct page *p, const struct event *e)
{
    page_take(p, &e->rows);
    page_set(p, "line", "");
    page_set(p, "people", page_get(p, "can_help"));
}

static void draw_help(struct page *p, struct canvas *body)
{
    struct canvas narrowed = *body;

    if (page_has(p, "line")) { /* no code stands beside the text */
        page_draw_line(p, &narrowed, false);
        *body = canvas_inside(body, 0, 0, body->width, narrowed.height);
    }
}

static void hear_help(struct page *p, const struct event *e)
{
    if (e->kind == EVENT_NOTICE && e->level == NOTICE_DONE &&
        e->group != NULL) {
        page_say(p, e->level, "%s", e->text);
    }
}

void page_help_back(struct ui *ui)
{
    static const struct page_table table = {
        help_lines,      .is_copied_from = true, .enter = start_tracker,
        .key = help_key, .hear = hear_help,      .draw = draw_help};

    page_send(page_open(ui, &table), command_new(COMMAND_HOST, 0), on_state,
              NULL);
}
