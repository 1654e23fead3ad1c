/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/protocol.h"

#include <fnmatch.h>
#include <string.h>

#include "util/package.h"
#include "util/text.h"

bool protocol_is_too_new(const json_t *hello)
{
    const json_t *oldest = json_object_get(hello, "min_protocol");

    if (oldest == NULL) {
        oldest = json_object_get(hello, "protocol");
    }
    return json_integer_value(oldest) > PROTOCOL_NUMBER;
}

bool protocol_is_too_old(const json_t *hello)
{
    const char *version = json_string_value(json_object_get(hello, "version"));

    return package_is_too_old(package_parse_version(version));
}

bool protocol_is_mismatch(const char *message)
{
    return message != NULL &&
           (strcmp(message, "no such method") == 0 ||
            fnmatch("parameter * is missing", message, 0) == 0);
}
