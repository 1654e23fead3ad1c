/* SPDX-License-Identifier: MIT */
/* What the static programs of the portable archive do differently. The linker's
 * --wrap puts these functions before those of the C library. */
#define _GNU_SOURCE

#include <libintl.h>
#include <limits.h>
#include <locale.h>
#include <nss.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* The linker chooses these names.
 * NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
char *__real_setlocale(int category, const char *name);
char *__real_bindtextdomain(const char *domain, const char *folder);

static char prefix[PATH_MAX]; /* the folder that holds bin and share */

static void find_prefix(void)
{
    if (readlink("/proc/self/exe", prefix, sizeof prefix - 1) < 0) {
        return;
    }
    for (int i = 0; i < 2 && strchr(prefix, '/') != NULL; i++) {
        *strrchr(prefix, '/') = '\0';
    }
}

/* Behind the user's and the system's; a process that we start inherits it. */
static void add_terminfo(void)
{
    const char *given = getenv("TERMINFO_DIRS");
    char own[PATH_MAX + 32];
    char *all;

    snprintf(own, sizeof own, "%s/share/p2ptui/terminfo", prefix);
    if ((given == NULL || strstr(given, own) == NULL) &&
        asprintf(&all, "%s:/lib/terminfo:/usr/share/terminfo:%s",
                 given != NULL ? given : "/etc/terminfo", own) >= 0) {
        setenv("TERMINFO_DIRS", all, 1);
        free(all);
    }
}

__attribute__((constructor)) static void prepare(void)
{
    find_prefix();
    add_terminfo();
    /* The sources that are built into the C library. */
    __nss_configure_lookup("hosts", "files dns");
    __nss_configure_lookup("passwd", "files");
    __nss_configure_lookup("services", "files");
}

/* The system's modules for names, character sets and OpenSSL belong to another
 * C library, and would crash this one. */
void *__wrap___libc_dlopen_mode(const char *name, int mode)
{
    (void)name;
    (void)mode;
    return NULL;
}

void *__wrap_dlopen(const char *name, int mode)
{
    return __wrap___libc_dlopen_mode(name, mode);
}

char *__wrap_bindtextdomain(const char *domain, const char *folder)
{
    char own[PATH_MAX + 32];

    (void)folder;
    snprintf(own, sizeof own, "%s/share/locale", prefix);
    return __real_bindtextdomain(domain, own);
}

/* A system with another C library has no locales that this one can read, so
 * the one that package_use_locale() falls back to is the archive's. */
char *__wrap_setlocale(int category, const char *name)
{
    char own[PATH_MAX + 32];
    char *result;

    if (name == NULL || strcmp(name, "C.UTF-8") != 0 ||
        getenv("LOCPATH") != NULL) {
        return __real_setlocale(category, name);
    }
    snprintf(own, sizeof own, "%s/share/p2ptui/locale", prefix);
    setenv("LOCPATH", own, 1);
    result = __real_setlocale(category, name);
    unsetenv("LOCPATH");
    return result;
}
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
