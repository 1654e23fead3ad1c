/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/userunit.h"

#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "util/child.h"
#include "util/fd.h"
#include "util/mem.h"

enum { USERUNIT_WAIT_MS = 30000, USERUNIT_SIZE_MAX = 1 << 20 };

#define NO_SETUID "\nNoNewPrivileges=yes"
#define INSTALL_SECTION "\n\n[Install]\nWantedBy=default.target\n"

static bool run(const char *const *argv)
{
    struct child c;

    return child_start(&c, argv[0], argv) == 0 &&
           child_end(&c, USERUNIT_WAIT_MS) == 0;
}

static bool systemctl(const struct userunit *u, const char *verb,
                      const char *unit)
{
    return run((const char *[]){"systemctl", "--user", verb,
                                u->now ? "--now" : "--quiet", unit, NULL});
}

static bool has_manager(void)
{
    const char *dir = getenv("XDG_RUNTIME_DIR");
    char *path = dir != NULL ? mem_printf("%s/systemd/private", dir) : NULL;
    bool is_there = path != NULL && access(path, W_OK) == 0;

    free(path);
    return is_there;
}

/* Without polkit, logind refuses enable-linger even to a user who lingers. */
static bool lingers(void)
{
    static const char *const enable[] = {"loginctl", "--no-ask-password",
                                         "enable-linger", NULL};
    char user[sizeof "4294967295"];
    const char *show[] = {"loginctl", "show-user", "--property=Linger", user,
                          NULL};
    struct child c;

    snprintf(user, sizeof user, "%u", (unsigned)getuid());
    return run(enable) || (child_start(&c, show[0], show) == 0 &&
                           child_end(&c, USERUNIT_WAIT_MS) == 0 &&
                           strstr(c.said, "Linger=yes") != NULL);
}

/* It lies with the data; enabling makes the links to it. */
static char *path_of(const struct userunit *u, const char *data_dir)
{
    uint32_t id = UINT32_C(2166136261); /* FNV-1a */
    const char *slash = u->is_outside ? strrchr(data_dir, '/') : NULL;
    const int length = slash != NULL ? (int)(slash - data_dir) : INT_MAX;

    for (const char *at = data_dir; *at != '\0'; at++) {
        id = (id ^ (uint8_t)*at) * UINT32_C(16777619);
    }
    return mem_printf("%.*s/%s-%08" PRIx32 ".service", length, data_dir,
                      u->name, id);
}

/* As systemd.syntax(7) wants it. */
static void put_word(FILE *out, const char *word)
{
    fputs(" \"", out);
    for (; *word != '\0'; word++) {
        if ((unsigned char)*word < ' ' || *word == '"' || *word == '\\') {
            fprintf(out, "\\x%02x", (unsigned)*word);
        } else if (*word == '%' || *word == '$') {
            fprintf(out, "%c%c", *word, *word);
        } else {
            fputc(*word, out);
        }
    }
    fputc('"', out);
}

static bool write_unit(const struct userunit *u, const char *path,
                       const char *const *argv)
{
    FILE *out = fopen(path, "we");

    if (out == NULL) {
        return false;
    }
    fprintf(out,
            "[Unit]\nDescription=%s\n\n[Service]\n%sExecStart=", u->description,
            u->service);
    for (; *argv != NULL; argv++) {
        put_word(out, *argv);
    }
    fputs(u->forbids_setuid ? NO_SETUID INSTALL_SECTION : INSTALL_SECTION, out);
    return fclose(out) == 0;
}

bool userunit_add(const struct userunit *u, const char *data_dir,
                  const char *const *argv)
{
    char *path;
    bool runs;

    if (!has_manager() || !lingers()) {
        return false;
    }
    path = path_of(u, data_dir);
    runs = write_unit(u, path, argv) && systemctl(u, "enable", path);
    if (!runs) {
        userunit_remove(u, data_dir);
    }
    free(path);
    return runs;
}

bool userunit_exists(const struct userunit *u, const char *data_dir)
{
    char *path = path_of(u, data_dir);
    bool is_there = access(path, F_OK) == 0;

    free(path);
    return is_there;
}

void userunit_allow_setuid(const struct userunit *u, const char *data_dir,
                           bool is_service)
{
    char *path = path_of(u, data_dir), *line = NULL;
    uint8_t *text = NULL;

    if (fd_read_file(path, USERUNIT_SIZE_MAX, &text, NULL) == 0) {
        line = strstr((char *)text, NO_SETUID INSTALL_SECTION);
    }
    if (line != NULL) {
        const char *rest = line + strlen(NO_SETUID);

        memmove(line, rest, strlen(rest) + 1);
        if (fd_replace_file(path, text, strlen((char *)text), 0644) == 0 &&
            has_manager() && systemctl(u, "daemon-reload", NULL) &&
            is_service && prctl(PR_GET_NO_NEW_PRIVS, 0L, 0L, 0L, 0L) == 1) {
            (void)run((const char *[]){"systemctl", "--user", "try-restart",
                                       "--no-block", strrchr(path, '/') + 1,
                                       NULL});
        }
    }
    free(text);
    free(path);
}

void userunit_remove(const struct userunit *u, const char *data_dir)
{
    char *path = path_of(u, data_dir);

    if (access(path, F_OK) == 0) {
        systemctl(u, "disable", strrchr(path, '/') + 1);
        unlink(path);
    }
    free(path);
}
