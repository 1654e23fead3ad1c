/* SPDX-License-Identifier: MIT */
/* Inviting a friend: the message is copied, and stands there as a QR code. */
#include "config.h"

#include "tui/page/page.h"

#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "tui/form/form.h"
#include "tui/form/form_offer.h"
#include "tui/setting/pathname.h"
#include "tui/terminal/key.h"
#include "tui/ui/newcomer.h"
#include "tui/ui/ui.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/package.h"
#include "util/text.h"

enum {
    INVITE_DAY = 24 * 60 * 60, /* seconds */
    INVITE_DAYS = 7,
    INVITE_MOST = 365,     /* people or days that keys lead to */
    INVITE_PAUSE_MS = 600, /* after such a key, since more may follow */
};

/* ---- Making it ---------------------------------------------------------- */

static void tell_news(struct page *p)
{
    page_say(p, NOTICE_DONE, "%s%s", page_get(p, "shared"),
             page_has(p, "advice") || page_has(p, "limit")
                 ? ""
                 : page_get(p, "news"));
}

/* Of the keys 1 to 3; the engine separates the addresses by spaces. */
static const char *const vpn_names[] = {"vpn1", "vpn2", "vpn3"};

static void take_reach(struct page *p, const struct rows *invitation)
{
    const char *vpns = rows_value(invitation, "vpns");

    page_set(p, "limit", rows_value(invitation, "limit"));
    page_set(p, "advice", rows_value(invitation, "advice"));
    vpns = vpns != NULL ? vpns : "";
    for (size_t i = 0; i < sizeof vpn_names / sizeof vpn_names[0]; i++) {
        size_t length = strcspn(vpns, " ");

        page_give(p, vpn_names[i], mem_strndup(vpns, length));
        vpns += length + (vpns[length] == ' ');
    }
}

static void on_invited(struct page *p, const struct event *e)
{
    const char *download = package_download_page();
    char *words, *message;

    page_take(p, &e->rows);
    take_reach(p, &e->rows);
    words = mem_printf(_("%s invites you to \"%s\". Install p2ptui (it needs "
                         "Linux), start it and paste this message."),
                       page_get(p, "me"),
                       model_group_title(&p->ui->model, page_get(p, "group")));
    message = mem_printf("%s\n%s%s%s", page_get(p, "line"), words,
                         download[0] != '\0' ? "\n" : "", download);
    free(words);
    ui_copy(p->ui, message);
    mem_free_secret(message);
    if (!page_has(p, "said")) {
        tell_news(p);
    }
    ui_refresh(p->ui, COMMAND_LIST_GROUPS, NULL);
}

static void invite(struct page *p)
{
    struct command *c = page_command(p, COMMAND_INVITE, NULL);

    c->text = mem_strdup(page_get(p, "role"));
    c->number = page_number(p, "uses");
    c->seconds = page_number(p, "seconds");
    page_set(p, "line", "");
    page_set(p, "id", "");
    p->due_ms = 0;
    page_send(p, c, on_invited, NULL);
}

static struct command *taking_back(struct page *p)
{
    struct command *c = page_command(p, COMMAND_UNINVITE, NULL);

    c->text = mem_strdup(page_get(p, "id"));
    return c;
}

/* One that was used meanwhile need not be taken back. */
static void on_taken_back(struct page *p, const struct event *e)
{
    if (e->code != 0 && e->code != P2P_ENOENT) {
        page_complain(p, e);
        return;
    }
    page_say(p, NOTICE_INFO, "%s",
             _("This is a new invitation. The previous one is taken back."));
    invite(p);
}

/* What an invitation allows is signed: another wish is another line. */
static void replace(struct page *p)
{
    p->due_ms = 0;
    if (page_has(p, "id")) {
        page_send(p, taking_back(p), on_taken_back, on_taken_back);
    } else {
        invite(p);
    }
}

static void on_vpn_picked(struct page *p, const struct event *e)
{
    (void)e;
    replace(p);
}

static void pick_vpn(struct page *p, const char *address)
{
    struct command *c = command_new(COMMAND_HOST_START, 0);

    c->text = mem_strdup(address);
    p->due_ms = 0;
    page_send(p, c, on_vpn_picked, NULL);
}

static void replace_soon(struct page *p)
{
    page_set(p, "line", "");
    p->due_ms = p->ui->now_ms + INVITE_PAUSE_MS;
}

static void adjust(struct page *p, const char *name, int64_t unit, bool more)
{
    int64_t next = page_number(p, name) + (more ? unit : -unit);

    if (more ? next <= INVITE_MOST * unit : next > 0) {
        page_set_number(p, name, next);
        replace_soon(p);
    }
}

/* ---- The page ----------------------------------------------------------- */

static const struct page_line invite_lines[] = {
    {.kind = PAGE_TEXT, N_("*Invite a friend to {group}*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "^{limit}^", .when = "limit"},
    {.kind = PAGE_TEXT,
     N_("Let a friend host"),
     .keys = "*f*",
     .key = 'f',
     .when = "advice"},
    {.kind = PAGE_TEXT,
     N_("What to do"),
     .keys = "*o*",
     .key = 'o',
     .when = "advice"},
    {.kind = PAGE_TEXT,
     N_("Use VPN {vpn1}"),
     .keys = "*1*",
     .key = '1',
     .when = "vpn1"},
    {.kind = PAGE_TEXT,
     N_("Use VPN {vpn2}"),
     .keys = "*2*",
     .key = '2',
     .when = "vpn2"},
    {.kind = PAGE_TEXT,
     N_("Use VPN {vpn3}"),
     .keys = "*3*",
     .key = '3',
     .when = "vpn3"},
    {.kind = PAGE_BLANK, .when = "limit"},
    {.kind = PAGE_DONE,
     N_("Copied. If not, press l. Paste it into a message to one friend."),
     .when = "line !uncopied !several !advice"},
    {.kind = PAGE_DONE,
     N_("Copied. If not, press l. Paste it into a message to your friends."),
     .when = "line !uncopied several !advice"},
    {.kind = PAGE_TEXT,
     N_("Copied. If not, press l."),
     .when = "line !uncopied advice"},
    {.kind = PAGE_TEXT,
     N_("This terminal cannot copy. Press l, select the text, and send it "
        "where you usually write to each other."),
     .when = "line uncopied"},
    {.kind = PAGE_TEXT,
     N_("~The invitation is copied as soon as it is ready.~"),
     .when = "!line !uncopied"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     "{people}",
     N_("~Good for~"),
     .keys = "*+ -*",
     .key = '+'},
    {.kind = PAGE_TEXT, "{day}", N_("~Until~"), .keys = "*{left} {right}*"},
    {.kind = PAGE_TEXT, "{may}", N_("~May~"), .keys = "*r*", .key = 'r'},
    {.kind = PAGE_TEXT,
     N_("for a phone"),
     N_("~Code~"),
     .keys = "*c*",
     .key = 'c',
     .when = "line !code"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT, "~{boot}~", .when = "boot"},
    {.kind = PAGE_TEXT,
     N_("~Whoever uses it first joins.~"),
     .when = "!several",
     .flags = PAGE_EXTRA},
    {.kind = PAGE_TEXT,
     N_("~The first {uses} who use it join.~"),
     .when = "several",
     .flags = PAGE_EXTRA},
    {.kind = PAGE_TEXT, N_("~Or scan the code with a phone.~"), .when = "code"},
    {.kind = PAGE_SAYS,
     N_("The invitation is not stored: send it before you leave this page.")},
    {.kind = PAGE_KEYS,
     N_("Enter Done  y Copy  l Text only  x Take back  {up}{down} Choose"),
     .when = "typing"},
    {.kind = PAGE_KEYS,
     N_("Enter Done  y Copy  l Text only  n Next friend  x Take back  "
        "{up}{down} Choose")},
    {.kind = PAGE_HELP,
     N_("Whoever has the invitation can join, so send it only to your "
        "friend.\n\nFew terminals tell whether copying worked. If nothing is "
        "pasted: l shows only the invitation, for the mouse, and c the QR "
        "code, for a phone.\n\nn makes another invitation; this one stays "
        "valid. x takes it back.")},
    {.kind = PAGE_END},
};

static bool is_for_readers(struct page *p)
{
    return strcmp(page_get(p, "role"), "reader") == 0;
}

static void describe(struct page *p)
{
    unsigned long uses = (unsigned long)page_number(p, "uses");

    page_give(p, "people",
              mem_printf(ngettext("%lu person", "%lu people", uses), uses));
    page_give(p, "day",
              newcomer_day(page_has(p, "line")
                               ? page_number(p, "until")
                               : ui_wall(p->ui) + page_number(p, "seconds")));
    page_set(p, "may",
             is_for_readers(p) ? _("only download") : _("download and share"));
    page_set_flag(p, "several", uses > 1);
    page_set_flag(p, "uncopied", p->ui->cannot_copy);
}

static void draw_beside(struct page *p, struct canvas *body)
{
    page_set_flag(p, "keep_line", true);
    page_draw_line(p, body, true);
}

static bool line_key(struct page *p, int key)
{
    switch (key) {
    case 'y':
        ui_copy(p->ui, page_get(p, "line"));
        page_say_copied(p, _("Copied only the invitation. If not, press l."),
                        page_get(p, "line"));
        return true;
    case 'l':
    case 'c':
        page_show_alone(p, key == 'c');
        return true;
    case 'n':
        page_say(p, NOTICE_INFO, "%s",
                 _("This is a new invitation. The previous one stays valid."));
        invite(p);
        return true;
    case 'x':
        page_finish(p, taking_back(p));
        return true;
    default:
        return false;
    }
}

static bool invite_key(struct page *p, int key)
{
    if (p->focus != NULL && p->focus->key == '+' &&
        (key == KEY_ARROW_LEFT || key == KEY_ARROW_RIGHT)) {
        adjust(p, "uses", 1, key == KEY_ARROW_RIGHT);
    } else if (key == '+' || key == '-') {
        adjust(p, "uses", 1, key == '+');
    } else if (key == KEY_ARROW_LEFT || key == KEY_ARROW_RIGHT) {
        adjust(p, "seconds", INVITE_DAY, key == KEY_ARROW_RIGHT);
    } else if (key == 'r') {
        page_set(p, "role", is_for_readers(p) ? "member" : "reader");
        replace_soon(p);
    } else if (key == 'f' && page_has(p, "advice")) {
        page_host_ask(p->ui, page_get(p, "group"));
    } else if (key == 'o' && page_has(p, "advice")) {
        form_message(p->ui, _("What to do"), page_get(p, "advice"));
    } else if (key >= '1' && key <= '3' && page_has(p, vpn_names[key - '1'])) {
        pick_vpn(p, page_get(p, vpn_names[key - '1']));
    } else {
        return page_has(p, "line") && line_key(p, key);
    }
    return true;
}

static void finish(struct page *p)
{
    if (p->due_ms != 0) {
        replace(p);
    } else {
        page_close(p);
    }
}

static void hear(struct page *p, const struct event *e)
{
    if (e->user != NULL && text_equal(e->group, page_get(p, "group"))) {
        page_say(p, e->level, "%s", e->text);
    }
}

static const struct page_table invite_page = {
    invite_lines,       .labels = 10,      .is_copied_from = true,
    .enter = finish,    .key = invite_key, .hear = hear,
    .update = describe, .wake = replace,   .draw = draw_beside};

static void begin(struct page *p, const char *role, int64_t uses,
                  int64_t seconds)
{
    page_set(p, "role", role != NULL ? role : "member");
    page_set_number(p, "uses", uses > 0 ? uses : 1);
    page_set_number(p, "seconds",
                    seconds > 0 ? seconds : (int64_t)INVITE_DAYS * INVITE_DAY);
    invite(p);
}

void page_invite(struct ui *ui, struct command *c)
{
    struct page *p = page_open(ui, &invite_page);

    page_set(p, "group", c->group);
    begin(p, c->text, c->number, c->seconds);
}

static void on_shared(struct ui *ui, struct ui_request *r, struct event *e)
{
    struct page *p = page_of(r->dialog);

    if (p == NULL) {
        ui->answered(ui, r, e);
    } else if (e->code != 0) {
        page_set(p, "shared", "");
        tell_news(p);
        if (!form_offer(ui, r->again, e)) {
            page_complain(p, e);
        }
    } else {
        page_give(p, "shared", mem_printf(_("%s is shared. "), r->name));
        tell_news(p);
    }
}

/* A first file is hashed while the friend is invited. */
void page_turn_to_invite(struct page *p)
{
    page_turn(p, &invite_page);
    begin(p, page_has(p, "reader") ? "reader" : NULL, 0, 0);
    if (page_has(p, "file")) {
        struct command *c = page_command(p, COMMAND_UPLOAD_FILE, NULL);

        c->path = pathname_absolute(page_get(p, "file"));
        /* Tab adds a slash to a folder, and then it has no base name. */
        for (size_t n = strlen(c->path); n > 1 && c->path[n - 1] == '/'; n--) {
            c->path[n - 1] = '\0';
        }
        c->options = newcomer_share_options(c->path);
        page_give(p, "shared",
                  mem_printf(_("%s is being read. "), pathname_base(c->path)));
        ui_send(p->ui, c, on_shared)->dialog = p->dialog;
    }
}
