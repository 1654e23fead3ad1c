/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/opener.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/event.h"
#include "tui/terminal/spawn.h"
#include "util/err.h"
#include "util/intl.h"
#include "util/mem.h"

static bool has_desktop(void)
{
    return getenv("DISPLAY") != NULL || getenv("WAYLAND_DISPLAY") != NULL;
}

/* No shell sees the path, and being absolute it is no option and no address. */
void opener_run(struct event *e)
{
    char program[] = "xdg-open";
    char *path = mem_strdup(rows_value(&e->rows, "path"));
    char *const arguments[] = {program, path, NULL};

    if (e->code == 0 && path != NULL &&
        !(has_desktop() && path[0] == '/' && spawn_exists(program) &&
          spawn_detached(arguments, NULL))) {
        e->code = P2P_ENOTSUP;
        free(e->text);
        e->text = mem_printf(_("no desktop here to open it: %s"), path);
    }
    free(path);
}

bool opener_is_playable(const char *name)
{
    static const char endings[] =
        " 3gp aac aiff avi flac m2ts m4a m4b m4v mka mkv mov mp3 mp4 mpeg mpg "
        "mts oga ogg ogv opus wav webm wma wmv ";
    const char *dot = name != NULL ? strrchr(name, '.') : NULL;
    char word[8];

    return dot != NULL &&
           snprintf(word, sizeof word, " %s ", dot + 1) < (int)sizeof word &&
           strcasestr(endings, word) != NULL;
}

char *opener_short_link(const char *url)
{
    const char *slash = strrchr(url, '/');

    return mem_strndup(url, slash != NULL ? (size_t)(slash + 1 - url) : 0);
}

/* xdg-open gives an address to the browser, which knows fewer formats. mpv
 * reads the address from its input, where other users cannot see it, and needs
 * a window by which a recording can be stopped. */
const char *opener_play(const char *url)
{
    static char players[][10] = {"mpv",      "vlc",   "celluloid", "haruna",
                                 "smplayer", "totem", "xdg-open"};
    char window[] = "--force-window=immediate", input[] = "--playlist=-";
    char *address = mem_strdup(url), *started = NULL;
    bool can = has_desktop() && url != NULL && strncmp(url, "http://", 7) == 0;

    for (size_t i = 0;
         can && started == NULL && i < sizeof players / sizeof players[0];
         i++) {
        char *const mpv[] = {players[i], window, input, NULL};
        char *const other[] = {players[i], address, NULL};

        if (spawn_exists(players[i]) &&
            (i == 0 ? spawn_detached(mpv, url) : spawn_detached(other, NULL))) {
            started = players[i];
        }
    }
    mem_free_secret(address);
    return started;
}
