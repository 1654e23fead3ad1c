/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/package.h"

#include <libgen.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "util/intl.h"
#include "util/mem.h"

enum { VERSION_PARTS = 3, PART_BITS = 16, PART_MAX = (1 << PART_BITS) - 1 };

const char *const package_client_abilities[] = {
    "stand-in-names", "file-dates",   "ignore-file", "hybrid-import",
    "links",          "link-uploads", NULL};

const char *const package_tracker_abilities[] = {
    "row-checksums", "scrape-downloaded", "item-pages",   "many-manifests",
    "raised-limits", "large-folders",     "versions",     "copies",
    "recovery",      "part-patches",      "udp-meetings", NULL};

/* Not translated: scripts read it. */
void package_print_abilities(const char *const *words)
{
    printf("Abilities:");
    for (; *words != NULL; words++) {
        printf(" %s", *words);
    }
    printf("\n");
}

uint64_t package_parse_version(const char *text)
{
    uint64_t version = 0;

    for (int i = 0; text != NULL && i < VERSION_PARTS; i++) {
        size_t digits = strspn(text, "0123456789");
        unsigned long part = digits > 0 ? strtoul(text, NULL, 10) : 0;

        if (part > PART_MAX) {
            return 0;
        }
        version = version << PART_BITS | part;
        text += digits + (digits > 0 && text[digits] == '.');
    }
    return version;
}

const char *package_format_version(uint64_t version,
                                   char out[PACKAGE_VERSION_SIZE])
{
    snprintf(out, PACKAGE_VERSION_SIZE, "%u.%u.%u",
             (unsigned)(version >> 2 * PART_BITS & PART_MAX),
             (unsigned)(version >> PART_BITS & PART_MAX),
             (unsigned)(version & PART_MAX));
    return out;
}

int package_compare_version(const char *text)
{
    uint64_t theirs = package_parse_version(text);
    uint64_t ours = package_parse_version(PACKAGE_VERSION);

    return (theirs > ours) - (theirs < ours);
}

bool package_is_too_old(uint64_t version)
{
    return version != 0 &&
           version < package_parse_version(PACKAGE_OLDEST_SUPPORTED);
}

const char *package_bug_report(void)
{
    const char *address = P2P_BUG_REPORT;

    return address[0] != '\0'
               ? address
               : _("the issue tracker of the site where you got p2ptui");
}

const char *package_download_page(void)
{
    return P2P_DOWNLOAD_PAGE;
}

static const char *locale_named_for(const char *category)
{
    const char *const variables[] = {"LC_ALL", category, "LANG"};

    for (size_t i = 0; i < sizeof variables / sizeof *variables; i++) {
        const char *value = getenv(variables[i]);

        if (value != NULL && value[0] != '\0') {
            return value;
        }
    }
    return "C";
}

/* The install script puts a build into any prefix, and leaves share/p2ptui
 * there. The translations are then beside that folder. */
static void bind_translations(void)
{
    char *self = realpath("/proc/self/exe", NULL);
    char *moved = mem_printf("%s/../share/p2ptui/../locale",
                             self != NULL ? dirname(self) : "");

    bindtextdomain(PACKAGE, access(moved, F_OK) == 0 ? moved : LOCALEDIR);
    free(moved);
    free(self);
}

/* Newer glibc ignores LANGUAGE if the locale's name begins with "C.". With a
 * slash, the name is the same locale's path below the locale directory. */
void package_apply_language(void)
{
    if (strncmp(setlocale(LC_MESSAGES, NULL), "C.", 2) == 0) {
        setlocale(LC_MESSAGES, "/C.utf8");
    }
}

/* ssh passes on the names of locales that this computer may lack. C.UTF-8
 * stands in then, with the language that was asked for. */
void package_use_locale(void)
{
    if (setlocale(LC_ALL, "") == NULL &&
        strcasestr(locale_named_for("LC_CTYPE"), "utf") != NULL) {
        setenv("LANGUAGE", locale_named_for("LC_MESSAGES"), 0);
        setlocale(LC_ALL, "C.UTF-8");
        package_apply_language();
    }
    bind_translations();
    textdomain(PACKAGE);
}

void package_print_links(void)
{
    printf(_("\nReport bugs to: %s\n"), package_bug_report());
    if (package_download_page()[0] != '\0') {
        printf(_("p2ptui home page: <%s>\n"), package_download_page());
    }
}
