/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/newcomer.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "msgq/command.h"
#include "msgq/rows.h"
#include "tui/setting/setting.h"
#include "util/clock.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/intl.h"
#include "util/ipscope.h"
#include "util/mem.h"
#include "util/text.h"

enum {
    NEWCOMER_NAMES = 6,   /* of the people in a group that are listed */
    NEWCOMER_STRONG = 15, /* characters of a password */
    NEWCOMER_DAY = 128,   /* bytes */
};

char *newcomer_name(void)
{
    static const char *const common[] = {"root", "user",   "admin",
                                         "pi",   "ubuntu", "debian"};
    const char *name = getenv("LOGNAME");

    name = name != NULL ? name : getenv("USER");
    for (size_t i = 0; i < sizeof common / sizeof common[0]; i++) {
        name = text_equal(name, common[i]) ? NULL : name;
    }
    return mem_strdup(name != NULL && text_is_name(name) ? name : "");
}

char *newcomer_next_name(const char *taken)
{
    int stem = (int)strlen(taken);

    while (stem > 0 && isdigit((unsigned char)taken[stem - 1])) {
        stem--;
    }
    return mem_printf(
        "%.*s%lu", stem, taken,
        taken[stem] == '\0' ? 2 : strtoul(taken + stem, NULL, 10) + 1);
}

/* "4 people: alice, bob, carol, dora." of a name a line. */
static char *list_people(const char *people)
{
    char *names = mem_strdup(""), *text;
    unsigned count = 0;

    for (; people != NULL && *people != '\0'; count++) {
        int length = (int)strcspn(people, "\n");

        if (count < NEWCOMER_NAMES) {
            text = mem_printf("%s%s%.*s", names, count > 0 ? ", " : "", length,
                              people);
            free(names);
            names = text;
        }
        people += length + (people[length] == '\n' ? 1 : 0);
    }
    text = mem_printf(ngettext("%u person: %s%s.", "%u people: %s%s.", count),
                      count, names, count > NEWCOMER_NAMES ? ", .." : "");
    free(names);
    return text;
}

char *newcomer_people(const struct rows *invitation)
{
    const char *files = rows_value(invitation, "files");
    unsigned long count = files == NULL ? 0 : strtoul(files, NULL, 10);
    char *people = list_people(rows_value(invitation, "people"));
    char *text = count == 0
                     ? mem_printf(_("%s No file is shared yet."), people)
                     : mem_printf(ngettext("%s They share %lu file.",
                                           "%s They share %lu files.", count),
                                  people, count);

    free(people);
    return text;
}

bool newcomer_has_room(const char *folder, uint64_t size)
{
    uint64_t room;
    int rv = fd_free_space(folder, &room);

    return rv == 0 ? size <= room / 2 : rv == P2P_ENOTSUP;
}

int64_t newcomer_share_options(const char *path)
{
    struct stat st;

    return stat(path, &st) == 0 && S_ISDIR(st.st_mode) ? COMMAND_OPTION_WATCH
                                                       : 0;
}

char *newcomer_tracker(const char *address)
{
    struct contact c;

    if (address == NULL) {
        return mem_strdup("");
    }
    return contact_parse(address, &c, NULL) == 0 &&
                   c.port == CONTACT_TRACKER_PORT
               ? mem_strndup(address, (size_t)(strrchr(address, ':') - address))
               : mem_strdup(address);
}

char *newcomer_tracker_label(const char *address)
{
    struct contact c;
    enum ipscope scope;

    if (address == NULL || contact_parse_tracker(address, &c, NULL) != 0) {
        return mem_strdup("");
    }
    scope = ipscope_text(c.host);
    if (scope == IPSCOPE_SELF || strcmp(c.host, "localhost") == 0) {
        return mem_strdup(_("this computer"));
    }
    if (scope == IPSCOPE_LINK || scope == IPSCOPE_HOME ||
        strstr(c.host, ".dht.invalid") != NULL) {
        return mem_strdup("");
    }
    return mem_strdup(c.host);
}

char *newcomer_named_tracker(const char *text)
{
    const char *line = contact_find_line(text);

    if (line == NULL) {
        return mem_strdup(text);
    }
    line += strlen("p2p:");
    return mem_strndup(line, strcspn(line, ",/"));
}

char *newcomer_note_tracker(const struct rows *note)
{
    const char *all = rows_value(note, "addresses");
    char *first = all != NULL ? mem_strndup(all, strcspn(all, " "))
                              : mem_strdup(rows_value(note, "tracker"));
    const char *line = rows_value(note, "tracker_line");
    char *shown = line != NULL ? mem_strdup(line) : newcomer_tracker(first);
    char *out =
        mem_printf("%s%s", shown, all != NULL ? all + strlen(first) : "");

    free(shown);
    free(first);
    return out;
}

char *newcomer_day(int64_t seconds)
{
    time_t when = (time_t)seconds;
    char text[NEWCOMER_DAY];
    struct tm local;

    if (clock_localtime(&when, &local) == NULL ||
        /* TRANSLATORS: a day and its month, for strftime(3). */
        strftime(text, sizeof text, _("%e %B"), &local) == 0) {
        return mem_strdup("?");
    }
    return mem_strdup(text + strspn(text, " "));
}

char *newcomer_weakness(const char *password, const char *tracker)
{
    unsigned count = 0;

    for (; *password != '\0'; password++) {
        count += ((unsigned char)*password & 0xc0) != 0x80;
    }
    return count >= NEWCOMER_STRONG
               ? NULL
               : mem_printf(
                     _("%u characters. Whoever runs %s could guess it, and "
                       "then read your files. Use the five words, or 15 "
                       "characters. Enter again accepts it as it is."),
                     count, tracker[0] != '\0' ? tracker : _("the tracker"));
}

static bool is_dht_supported = true;

void newcomer_set_dht_supported(bool is_supported)
{
    is_dht_supported = is_supported;
}

bool newcomer_may_use_dht(const struct settings *s)
{
    const char *value = settings_value(s, SETTING_DHT);

    if (!is_dht_supported) {
        return false;
    }
    return value[0] != '\0' ? strcmp(value, "off") != 0
                            : settings_on(s, SETTING_ROUTER);
}
