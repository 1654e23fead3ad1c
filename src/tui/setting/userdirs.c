/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/setting/userdirs.h"

#include <pwd.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "tui/setting/pathname.h"
#include "util/conf.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/textfile.h"

static void take(char **place, char *text)
{
    free(*place);
    *place = text;
}

/* A service may have no HOME. Earlier releases then put its profile below "/",
 * where it stays. */
static const char *home_directory(void)
{
    const char *home = getenv("HOME");
    const struct passwd *user;

    if (home != NULL && home[0] != '\0') {
        return home;
    }
    user =
        access("/.local/state/p2ptui", W_OK) != 0 ? getpwuid(getuid()) : NULL;
    return user != NULL ? user->pw_dir : "";
}

char *userdirs_base(const char *variable, const char *fallback)
{
    const char *value = getenv(variable);

    if (value != NULL && value[0] == '/') {
        return mem_strdup(value);
    }
    return mem_printf("%s/%s", home_directory(), fallback);
}

/* The last XDG_DOWNLOAD_DIR="$HOME/NAME" or "/PATH" of user-dirs.dirs(5); NULL
 * when there is none. */
static char *downloads_in(char *text)
{
    char *found = NULL;

    for (char *line; (line = strsep(&text, "\n")) != NULL;) {
        const char *value;
        struct conf *c;

        if (conf_parse("", line, &c, NULL) < 0) {
            continue;
        }
        value = conf_get(c, "XDG_DOWNLOAD_DIR");
        if (value != NULL) {
            take(&found, spelling_path(value));
        }
        conf_free(c);
    }
    for (char *at = found; at != NULL && (at = strchr(at, '\\')) != NULL;
         at++) {
        if (at[1] == '$' || at[1] == '`') { /* escaped for the shell */
            memmove(at, at + 1, strlen(at));
        }
    }
    return found;
}

/* The home directory itself means that the user has turned the folder off. */
static bool is_download_folder(const char *path)
{
    char *home = pathname_absolute("~");
    size_t length = strlen(home);
    bool is_home;

    length -= home[length - 1] == '/';
    is_home = strncmp(path, home, length) == 0 &&
              path[length + strspn(path + length, "/")] == '\0';
    free(home);
    return path[0] == '/' && !is_home;
}

char *userdirs_downloads(void)
{
    const char *given = getenv("XDG_DOWNLOAD_DIR");
    char *path = given != NULL ? spelling_path(given) : NULL;
    char *config = userdirs_base("XDG_CONFIG_HOME", ".config");
    char *file = mem_printf("%s/user-dirs.dirs", config), *text = NULL;

    if (path == NULL || path[0] != '/') {
        (void)textfile_read_bytes(file, CONF_FILE_MAX, &text, NULL, NULL);
        take(&path, downloads_in(text));
        if (path == NULL || !is_download_folder(path)) {
            take(&path, pathname_absolute("~/Downloads"));
        }
    }
    free(text);
    free(file);
    free(config);
    return path;
}
