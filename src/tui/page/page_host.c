/* SPDX-License-Identifier: MIT */
/* Asking a friend to host the group. The friend answers in page_join.c. */
#include "config.h"

#include "tui/page/page.h"

#include <string.h>

#include "tui/ui/ui.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

bool page_is_host_request(const char *text)
{
    const char *at = strcasestr(text, COMMAND_HOST_REQUEST);

    if (at == NULL) {
        return false;
    }
    at += strlen(COMMAND_HOST_REQUEST);
    return at + strspn(at, " \t\r\n<>") == contact_find_line(text);
}

void page_copy_message(struct page *p, const struct event *e)
{
    ui_copy(p->ui, rows_value(&e->rows, "message"));
    p->ui->copy_name = _("the message for your friend");
    page_set_flag(p, "uncopied", p->ui->cannot_copy);
}

bool page_line_key(struct page *p, int key)
{
    if ((key != 'l' && key != 'c') || !page_has(p, "line")) {
        return false;
    }
    page_show_alone(p, key == 'c');
    return true;
}

static const struct page_line ask_lines[] = {
    {.kind = PAGE_TEXT, N_("*Let a friend host {group}*")},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("One friend with a reachable computer is enough. The group uses the "
        "tracker there, and stays yours; your friend becomes a member."),
     .flags = PAGE_EXTRA},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Copied. If not, press l. Paste it into a message to one friend."),
     .keys = "*1*",
     .when = "line !uncopied"},
    {.kind = PAGE_TEXT,
     N_("This terminal cannot copy. Press l, select the text, and send it "
        "where you usually write to each other."),
     .keys = "*1*",
     .when = "line uncopied"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("Your friend pastes it into p2ptui, and sends a reply. Paste that "
        "here:"),
     .keys = "*2*"},
    {.kind = PAGE_BLANK},
    {.kind = PAGE_FIELD,
     .empty = N_("  ~Ctrl+Shift+V~"),
     .name = "reply",
     .width = 68,
     .flags = PAGE_SHY},
    {.kind = PAGE_BLANK, .when = "locked"},
    PAGE_UNLOCK_LINE,
    {.kind = PAGE_BLANK},
    {.kind = PAGE_TEXT,
     N_("~Choose somebody you trust: a host can try to guess the members' "
        "passwords. Five generated words are safe from that.~")},
    {.kind = PAGE_SAYS,
     N_("You need not wait here: the reply says what to do.")},
    {.kind = PAGE_KEYS, N_("Enter Move  Esc Later"), .when = "reply"},
    {.kind = PAGE_KEYS, N_("l Text only  c QR code  Esc Later")},
    {.kind = PAGE_END},
};

static void on_moved(struct page *p, const struct event *e)
{
    (void)e;
    page_forget_notices(p);
    ui_notice(p->ui, NOTICE_DONE, _("%s has moved; i invites more friends."),
              page_get(p, "group"));
    ui_refresh(p->ui, COMMAND_LIST_GROUPS, NULL);
    page_close_below(p);
    page_close(p);
}

static void move(struct page *p)
{
    const char *line = contact_find_line(page_get(p, "reply"));
    struct command *c;

    if (line == NULL || page_is_host_request(page_get(p, "reply"))) {
        page_set(p, "reply", "");
        page_say(p, NOTICE_ERROR, "%s", _("Paste the reply of your friend."));
        return;
    }
    c = page_command(p, COMMAND_MOVE_GROUP, NULL);
    c->text = mem_strdup(line);
    c->secret =
        page_has(p, "present") ? mem_strdup(page_get(p, "present")) : NULL;
    page_send(p, c, on_moved, page_account_failed);
}

/* At first her own message is still in the clipboard. */
static bool paste_reply(struct page *p, const char *text)
{
    const char *line = contact_find_line(text);

    if (line != NULL) {
        page_give(
            p, "reply",
            mem_strndup(page_is_host_request(text) ? "" : line, EDIT_MAX / 2));
        move(p);
    }
    return line != NULL;
}

static void on_request(struct page *p, const struct event *e)
{
    page_give(
        p, "line",
        mem_printf(COMMAND_HOST_REQUEST " %s", rows_value(&e->rows, "line")));
    page_copy_message(p, e);
}

void page_host_ask(struct ui *ui, const char *group)
{
    static const struct page_table table = {ask_lines, .is_copied_from = true,
                                            .enter = move, .key = page_line_key,
                                            .paste = paste_reply};
    struct page *p = page_open(ui, &table);

    page_set(p, "group", group);
    page_send(p, page_command(p, COMMAND_HOST_ASK, NULL), on_request, NULL);
}
