/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/plain/firstuse.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "msgq/command.h"
#include "tui/plain/prose.h"
#include "tui/setting/launch.h"
#include "tui/setting/options.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

static const char unfinished[] = "first-command";

/* Any invitation will do: the first one may be used up. */
static const char *key_of(const struct command *c)
{
    return c->kind == COMMAND_JOIN ? "join" : c->path;
}

void firstuse_begin(const char *state_dir, const struct command *c)
{
    char *path = mem_join(state_dir, unfinished);

    (void)unlink(path);
    (void)fd_create_file(path, key_of(c), strlen(key_of(c)), 0600);
    free(path);
}

void firstuse_end(const char *state_dir)
{
    char *path = mem_join(state_dir, unfinished);

    (void)unlink(path);
    free(path);
}

bool firstuse_is_repeated(const char *state_dir, const struct command *c)
{
    char *path = mem_join(state_dir, unfinished);
    uint8_t *key = NULL;
    const bool is_same = fd_read_file(path, PATH_MAX, &key, NULL) == 0 &&
                         strcmp((const char *)key, key_of(c)) == 0;

    free(key);
    free(path);
    return is_same;
}

bool firstuse_mention_reboot(const struct options *o)
{
    char *path = mem_join(o->state_dir, "reboot-told");
    const bool is_due = (!o->quiet || o->in_background) &&
                        prose_columns(2) > 0 &&
                        launch_at_boot(o, NULL, &(struct err){0}) == 0 &&
                        access(path, F_OK) != 0;

    if (is_due) {
        const bool is_default = strcmp(o->profile, "default") == 0;

        prose_print(2, _("To share after reboots: `p2ptui%s%s autostart on`\n"),
                    is_default ? "" : " -p ", is_default ? "" : o->profile);
        (void)fd_create_file(path, "", 0, 0600);
    }
    free(path);
    return is_due;
}
