/* SPDX-License-Identifier: MIT */
/* The URL is one word of the datagram. */
#include "config.h"

#include <string.h>

#include "tests/fuzz/fuzz.h"
#include "wire/ssdp.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    char *url = ssdp_location((const char *)data, size);

    if (url != NULL) {
        REQUIRE(memmem(data, size, url, strlen(url)) != NULL);
        REQUIRE(strpbrk(url, " \t\r\n") == NULL);
    }
    free(url);
    return 0;
}
