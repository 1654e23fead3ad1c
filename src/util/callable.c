/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/callable.h"

#include <string.h>

static const char *const words[] = {"unknown", "open", "closed", "strict"};

const char *callable_word(enum callable c)
{
    return words[c];
}

enum callable callable_read(const char *word)
{
    for (int i = CALLABLE_OPEN; word != NULL && i <= CALLABLE_STRICT; i++) {
        if (strcmp(word, words[i]) == 0) {
            return (enum callable)i;
        }
    }
    return CALLABLE_UNKNOWN;
}
