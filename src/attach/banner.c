/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "attach/banner.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "msgq/event.h"
#include "msgq/rowfield.h"
#include "util/mem.h"
#include "util/package.h"

/* FNV-1a */
static void mix(uint32_t *sum, const char *word)
{
    for (; *word != '\0'; word++) {
        *sum = (*sum ^ (uint8_t)*word) * UINT32_C(16777619);
    }
}

static void mix_fields(uint32_t *sum, const struct rowfield *f)
{
    for (; f->type != ROWFIELD_END; f++) {
        *sum += (uint32_t)f->count;
        mix(sum, f->key);
    }
}

/* Builds between two releases have the same version. */
static char *first_line(void)
{
    uint32_t sum = UINT32_C(2166136261);

    for (enum command_kind kind = 0; kind < COMMAND_KIND_COUNT; kind++) {
        mix(&sum, command_kind_name(kind));
    }
    for (enum rows_kind kind = ROWS_NONE + 1; kind <= ROWS_FIELDS; kind++) {
        mix_fields(&sum, rows_fields(kind));
    }
    mix_fields(&sum, command_fields());
    mix_fields(&sum, event_fields());
    return mem_printf("p2ptui " PACKAGE_VERSION " %08" PRIx32 "\n", sum);
}

char *banner_make(bool stays, const char *settings)
{
    char *line = first_line();
    char *banner = mem_printf("%s%s\nprovisional=no\n%s", line,
                              stays ? "stays" : "ends", settings);

    free(line);
    return banner;
}

void banner_set(char **banner, const char *key, const char *value)
{
    char *start = mem_printf("\n%s=", key), *old = *banner;
    const char *at = strstr(old, start);

    if (at != NULL) {
        *banner = mem_printf("%.*s%s%s%s", (int)(at - old), old, start, value,
                             strchrnul(at + 1, '\n'));
        free(old);
    }
    free(start);
}

bool banner_is_ours(const char *banner)
{
    char *line = first_line();
    bool is_ours = strncmp(banner, line, strlen(line)) == 0;

    free(line);
    return is_ours;
}

uint64_t banner_version(const char *banner)
{
    const char *blank = strchr(banner, ' ');

    return blank != NULL ? package_parse_version(blank + 1) : 0;
}

bool banner_stays(const char *banner)
{
    return strstr(banner, "\nstays\n") != NULL;
}

bool banner_is_provisional(const char *banner)
{
    return strstr(banner, "\nprovisional=yes\n") != NULL;
}

void banner_set_provisional(char **banner, bool is_provisional)
{
    banner_set(banner, "provisional", is_provisional ? "yes" : "no");
}

char *banner_lacks(const char *banner, const char *settings)
{
    const char *end;
    char *all = NULL;

    for (; (end = strchr(settings, '\n')) != NULL; settings = end + 1) {
        int length = (int)(end - settings);
        char *line = mem_printf("\n%.*s\n", length, settings);

        if (strstr(banner, line) == NULL) {
            char *before = all;

            all = before == NULL
                      ? mem_strndup(settings, (size_t)length)
                      : mem_printf("%s, %.*s", before, length, settings);
            free(before);
        }
        free(line);
    }
    return all;
}
