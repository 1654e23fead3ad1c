/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/setting/portprofile.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tui/setting/options.h"
#include "tui/setting/yesno.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/mem.h"

enum { PORTPROFILE_TEXT_MAX = 4096 /* bytes of a terminal's line */ };

bool portprofile_applies(const struct options *o)
{
    return (o->mode == OPTIONS_SCREEN || o->mode == OPTIONS_PLAIN) &&
           !o->has_profile && !o->json && o->demo == NULL &&
           o->listen.port != 0 &&
           settings_origin(&o->settings, SETTING_LISTEN) == ORIGIN_LINE &&
           isatty(STDIN_FILENO) && isatty(STDOUT_FILENO);
}

/* An engine that was given no port has noted the one that it took. */
static unsigned long running_port(const char *state_dir, const char *listen)
{
    char *path = mem_join(state_dir, "port");
    struct contact c;
    uint8_t *text = NULL;
    unsigned long port =
        contact_parse_listen(listen, &c, NULL) == 0 ? c.port : 0;

    if (port == 0 &&
        fd_read_file(path, PORTPROFILE_TEXT_MAX, &text, NULL) == 0) {
        port = strtoul((const char *)text, NULL, 10);
    }
    free(text);
    free(path);
    return port;
}

/* read() takes one line, and leaves what was typed ahead to the front end. */
static bool ask(const char *name)
{
    int answer = -1;

    puts(_("p2ptui is already running here, on another port."));
    while (answer < 0) {
        char line[PORTPROFILE_TEXT_MAX + 1] = "";

        printf(
            _("Be a second member, with a profile of its own (--profile %s)?"),
            name);
        (void)fputs(" [Y/n] ", stdout);
        (void)fflush(stdout);
        if (read(STDIN_FILENO, line, PORTPROFILE_TEXT_MAX) <= 0) {
            return false;
        }
        answer = line[0] == '\n' ? 1 : yesno_answer(line);
    }
    return answer == 1;
}

void portprofile_choose(struct options *o, const char *running)
{
    const int parent = (int)(strlen(o->state_dir) - strlen(o->profile));
    char *dir = mem_printf("%.*sport-%u", parent, o->state_dir,
                           (unsigned)o->listen.port);
    const bool is_same = running != NULL &&
                         running_port(o->state_dir, running) == o->listen.port;

    if (!is_same &&
        (access(dir, F_OK) == 0 || (running != NULL && ask(dir + parent)))) {
        mem_set_string(&o->profile, dir + parent);
        mem_set_string(&o->state_dir, dir);
    }
    free(dir);
}
