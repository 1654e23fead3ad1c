/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/userunit.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "crypto/sha256.h"
#include "util/child.h"
#include "util/hex.h"
#include "util/mem.h"

enum {
    USERUNIT_WAIT_MS = 30000,
    USERUNIT_ID = 4, /* bytes of the directory's hash in the name */
};

static bool run(const char *const *argv)
{
    struct child c;

    return child_start(&c, argv[0], argv) == 0 &&
           child_end(&c, USERUNIT_WAIT_MS) == 0;
}

static bool systemctl(const char *verb, const char *unit)
{
    return run(
        (const char *[]){"systemctl", "--user", verb, "--now", unit, NULL});
}

static bool has_manager(void)
{
    const char *dir = getenv("XDG_RUNTIME_DIR");
    char *path = dir != NULL ? mem_printf("%s/systemd/private", dir) : NULL;
    bool is_there = path != NULL && access(path, W_OK) == 0;

    free(path);
    return is_there;
}

/* It lies with the data; enabling makes the links to it. */
static char *path_of(const char *data_dir)
{
    uint8_t hash[SHA256_SIZE];
    char id[2 * USERUNIT_ID + 1];

    sha256_digest(data_dir, strlen(data_dir), hash);
    hex_encode(hash, USERUNIT_ID, id);
    return mem_printf("%s/p2p-tracker-%s.service", data_dir, id);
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

static bool write_unit(const char *path, const char *const *argv)
{
    FILE *out = fopen(path, "we");

    if (out == NULL) {
        return false;
    }
    fputs("[Unit]\n"
          "Description=Tracker of your p2ptui groups\n"
          "\n[Service]\n"
          "Type=notify\n"
          "ExecStart=",
          out);
    for (; *argv != NULL; argv++) {
        put_word(out, *argv);
    }
    fputs("\nRestart=on-failure\n"
          "KillMode=mixed\n"
          "NoNewPrivileges=yes\n"
          "\n[Install]\n"
          "WantedBy=default.target\n",
          out);
    return fclose(out) == 0;
}

bool userunit_start(const char *data_dir, const char *const *argv)
{
    static const char *const linger[] = {"loginctl", "--no-ask-password",
                                         "enable-linger", NULL};
    char *path;
    bool runs;

    if (!has_manager() || !run(linger)) {
        return false;
    }
    path = path_of(data_dir);
    runs = write_unit(path, argv) && systemctl("enable", path);
    if (!runs) {
        userunit_remove(data_dir);
    }
    free(path);
    return runs;
}

void userunit_remove(const char *data_dir)
{
    char *path = path_of(data_dir);

    if (access(path, F_OK) == 0) {
        systemctl("disable", strrchr(path, '/') + 1);
        unlink(path);
    }
    free(path);
}
