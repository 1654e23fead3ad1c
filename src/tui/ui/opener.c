/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/opener.h"

#include <stdlib.h>

#include "msgq/event.h"
#include "tui/terminal/spawn.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

/* No shell sees the path, and being absolute it is no option and no address. */
void opener_run(struct event *e)
{
    char program[] = "xdg-open";
    char *path = mem_strdup(rows_value(&e->rows, "path"));
    char *const arguments[] = {program, path, NULL};
    bool has_desktop =
        getenv("DISPLAY") != NULL || getenv("WAYLAND_DISPLAY") != NULL;

    if (e->code == 0 && path != NULL &&
        !(has_desktop && path[0] == '/' && spawn_exists(program) &&
          spawn_detached(arguments, NULL))) {
        e->code = P2P_ENOTSUP;
        free(e->text);
        e->text = mem_printf(_("no desktop here to open it: %s"), path);
    }
    free(path);
}
