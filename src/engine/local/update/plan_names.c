/* SPDX-License-Identifier: MIT */
/* plan_names: the names of files that an update moves aside. Declared in
 * plan.h. */
#include "config.h"

#include "engine/local/update/plan.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "engine/local/disk/move.h"
#include "util/mem.h"

enum { EXTENSION_MAX = 32 };

char *plan_label_path(const char *path, bool is_directory, const char *label,
                      int number)
{
    const char *slash = strrchr(path, '/');
    const char *name = slash != NULL ? slash + 1 : path;
    const char *dot = strrchr(name, '.');
    char mark[64];
    size_t stem, room;

    if (is_directory || dot == NULL || dot == name ||
        strlen(dot) > EXTENSION_MAX) {
        dot = name + strlen(name);
    }
    if (number > 1) {
        snprintf(mark, sizeof mark, " (%s %d)", label, number);
    } else {
        snprintf(mark, sizeof mark, " (%s)", label);
    }
    room = NAME_MAX - strlen(mark) - strlen(dot) - strlen("-journal");
    stem = (size_t)(dot - name) < room ? (size_t)(dot - name) : room;
    /* Do not cut inside a UTF-8 sequence. */
    while (stem > 1 && (name[stem] & 0xc0) == 0x80) {
        stem--;
    }
    return mem_printf("%.*s%s%s", (int)(name + stem - path), path, mark, dot);
}

char *plan_move_aside(int dir, const char *path, bool is_directory,
                      const char *word, const char *date)
{
    char *label = mem_printf("%s %s", word, date), *to = NULL;
    int number = EEXIST;

    for (int i = 1; i < PLAN_NAME_TRIES && to == NULL && number == EEXIST;
         i++) {
        to = plan_label_path(path, is_directory, label, i);
        if (move_file((struct move_path){dir, path},
                      (struct move_path){dir, to}) < 0) {
            number = errno;
            mem_set_string(&to, NULL);
        }
    }
    free(label);
    errno = number;
    return to;
}

char *plan_kept_path(const char *path, bool is_directory, const char *date,
                     int number)
{
    const char *hidden = strstr(path, "/.");
    const char *rest =
        hidden != NULL ? strchrnul(hidden + 1, '/') : strchr(path, '\0');
    char *label = mem_printf(PLAN_KEPT_WORD " %s", date);
    char *head = mem_strndup(path, (size_t)(rest - path));
    char *labelled =
        plan_label_path(head, is_directory || *rest != '\0', label, number);
    char *kept = mem_printf("%s%s", labelled, rest);

    free(labelled);
    free(head);
    free(label);
    return kept;
}
