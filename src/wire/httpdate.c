/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/httpdate.h"

#include <locale.h>
#include <stdlib.h>
#include <time.h>

#define PREFERRED_FORM "%a, %d %b %Y %H:%M:%S GMT"

/* Switch this thread to the C locale. Returns the locale that it had. */
static locale_t enter_c_locale(void)
{
    locale_t c = newlocale(LC_ALL_MASK, "C", (locale_t)0);

    if (c == (locale_t)0) { /* out of memory */
        abort();
    }
    return uselocale(c);
}

static void leave_c_locale(locale_t previous)
{
    freelocale(uselocale(previous));
}

void httpdate_format(int64_t seconds, char out[HTTPDATE_MAX])
{
    const time_t when = (time_t)seconds;
    locale_t previous = enter_c_locale();
    struct tm t;

    if (gmtime_r(&when, &t) == NULL ||
        strftime(out, HTTPDATE_MAX, PREFERRED_FORM, &t) == 0) {
        out[0] = '\0';
    }
    leave_c_locale(previous);
}

bool httpdate_parse(const char *text, int64_t *seconds)
{
    static const char *const forms[] = {
        PREFERRED_FORM, "%a, %d-%b-%y %H:%M:%S GMT", "%a %b %d %H:%M:%S %Y"};
    locale_t previous = enter_c_locale();
    bool is_date = false;

    for (size_t i = 0; !is_date && i < sizeof forms / sizeof *forms; i++) {
        struct tm t = {0};
        const char *end = strptime(text, forms[i], &t);

        is_date = end != NULL && *end == '\0';
        if (is_date) {
            *seconds = timegm(&t);
        }
    }
    leave_c_locale(previous);
    return is_date;
}
