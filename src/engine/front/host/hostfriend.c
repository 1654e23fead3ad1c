/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/host/hostfriend.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/command/errand.h"
#include "engine/front/command/invitecmd.h"
#include "engine/front/host/hostnews.h"
#include "engine/local/profile/profile.h"
#include "msgq/status.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/package.h"

/* Takes `value`, which may hold an invitation. */
static void add(struct rows *rows, const char *key, const char *label,
                char *value)
{
    core_add_field(rows, key, label, value);
    mem_free_secret(value);
}

/* Pasted into line mode, the message is a command and a comment. */
static void tell_request(struct errand *e)
{
    const char *page = package_download_page(), *group = e->task.command->group;
    struct rows made = e->rows;
    char *words =
        mem_printf(_("%s asks you to host \"%s\". Install p2ptui (it needs "
                     "Linux), start it and paste this message."),
                   profile_user(e->task.core->profile), group);
    char *command;

    rows_init(&e->rows, ROWS_FIELDS);
    add(&e->rows, "message", _("Message"),
        mem_printf(COMMAND_HOST_REQUEST " %s\n# %s%s%s",
                   rows_value(&made, "line"), words, page[0] != '\0' ? " " : "",
                   page));
    command =
        status_inline(status_command("move_group", group, "TRACKER", NULL));
    add(&e->rows, "next", _("What to do"),
        mem_printf(_("Send this to one friend. With the tracker address in the "
                     "reply, type %s."),
                   command));
    free(command);
    core_add_field(&e->rows, "line", _("Invitation"),
                   rows_value(&made, "line"));
    core_add_field(&e->rows, "id", _("Id"), rows_value(&made, "id"));
    rows_close(&made);
    free(words);
    errand_done(e);
}

void hostfriend_ask(struct core *c, const struct command *command,
                    const struct invitation *own)
{
    struct rows none;

    rows_init(&none, ROWS_FIELDS);
    invitecmd_make(c, command, own, &none, tell_request);
}

void hostfriend_reply(const struct hostnews *n,
                      const struct invitation *request, struct rows *rows)
{
    struct invitation here = *request;
    char line[INVITATION_MAX];

    rows_init(rows, ROWS_FIELDS);
    invitation_write(&n->line, line);
    add(rows, "message", _("Message"),
        mem_printf("%s\n# %s", line,
                   _("I can host your group. In p2ptui, give this address to "
                     "Group > Manage > Move to a tracker, or to move_group.")));
    core_add_field(rows, "line", _("Address"), line);
    if (n->dht.state >= HOSTDHT_UNUSED) {
        hostdht_add_state(&n->dht, rows);
    }
    here.trackers[0] = n->local;
    here.tracker_count = 1;
    memcpy(here.pin, n->line.pin, sizeof here.pin);
    invitation_write(&here, line);
    core_add_field(rows, "invitation", _("Invitation"), line);
    add(rows, "next", _("What to do"),
        mem_printf(_("Send this back. When your friend has moved the group, "
                     "join it: join %s NAME"),
                   line));
    mem_wipe(line, sizeof line);
    mem_wipe(&here, sizeof here);
}
