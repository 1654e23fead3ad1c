/* SPDX-License-Identifier: MIT */
/* httpdate: the dates of HTTP (RFC 9110, 5.6.7), which are English in every
 * locale. Times are seconds since 1970. */
#ifndef P2P_WIRE_HTTPDATE_H
#define P2P_WIRE_HTTPDATE_H

#include <stdbool.h>
#include <stdint.h>

enum { HTTPDATE_MAX = 40 /* "Sun, 06 Nov 1994 08:49:37 GMT" and a NUL */ };

void httpdate_format(int64_t seconds, char out[HTTPDATE_MAX]);

/* Returns false unless all of `text` is a date in one of the three forms. */
bool httpdate_parse(const char *text, int64_t *seconds);

#endif /* P2P_WIRE_HTTPDATE_H */
