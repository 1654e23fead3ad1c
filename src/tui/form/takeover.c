/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/form/takeover.h"

#include <fcntl.h>
#include <stdlib.h>

#include "tui/form/confirm.h"
#include "tui/setting/pathname.h"
#include "tui/ui/ui.h"
#include "tui/widget/dialog.h"
#include "util/intl.h"
#include "util/mem.h"
#include "util/text.h"

static int profile_fd = -1;

void takeover_register(const char *state_dir)
{
    struct flock lock = {.l_type = F_RDLCK};

    profile_fd = open(state_dir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (profile_fd >= 0) {
        (void)fcntl(profile_fd, F_OFD_SETLK, &lock);
    }
}

/* On a file system without locks there may be one, so the user is asked. */
static bool has_other_terminal(void)
{
    struct flock lock = {.l_type = F_WRLCK};

    return profile_fd >= 0 && (fcntl(profile_fd, F_OFD_GETLK, &lock) != 0 ||
                               lock.l_type != F_UNLCK);
}

struct dialog *takeover_ask(struct ui *ui, struct command *c)
{
    const char *user = model_user(&ui->model);
    struct dialog *d;
    char *profile;

    if ((c->kind != COMMAND_LOGIN && c->kind != COMMAND_CREATE_USER) ||
        user == NULL || c->user == NULL || text_equal(c->user, user) ||
        !has_other_terminal()) {
        return NULL;
    }
    profile = pathname_quote(c->user);
    d = confirm_new(mem_printf(_("Log %s out?"), user), &c, 1);
    dialog_add_format(d,
                      _("Another terminal uses this profile as %s, and would "
                        "switch to %s too. To use both accounts at once, "
                        "give the second its own profile:"),
                      user, c->user);
    dialog_add_blank(d);
    dialog_add_format(d, "p2ptui -p %s", profile)->indent = 4;
    confirm_open(ui, d, _("Log out"), _("Cancel"));
    free(profile);
    return d;
}
