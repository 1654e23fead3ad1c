/* SPDX-License-Identifier: MIT */
/* twin: names that look the same are the same.
 *
 * Who is called as somebody else but for what nobody can see could be taken for
 * him: capitals, a letter whose accent is a character of its own, two blanks,
 * or characters without a shape. Letters of other alphabets that look alike
 * stay apart.
 */
#ifndef P2P_UTIL_TWIN_H
#define P2P_UTIL_TWIN_H

#include <stdbool.h>

/* The same text for all such names, in new memory; not for showing. */
char *twin_of(const char *name);

bool twin_equal(const char *a, const char *b);

#endif /* P2P_UTIL_TWIN_H */
