/* SPDX-License-Identifier: MIT */
/* webfields: the header fields of the responses to a link's guests. */
#ifndef P2P_ENGINE_WEBFIELDS_H
#define P2P_ENGINE_WEBFIELDS_H

#include "engine/front/web/webpage.h"
#include "wire/httpfield.h"

/* Every response with status 503 has this field. */
#define WEBFIELDS_RETRY "Retry-After: 5\r\n"

/* The fields of all pages and files, up to the value of their policy. With
 * no-cache a browser asks again, so an ended link shows nothing more. */
#define WEBFIELDS_START                    \
    "X-Content-Type-Options: nosniff\r\n"  \
    "Referrer-Policy: no-referrer\r\n"     \
    "X-Robots-Tag: noindex, nofollow\r\n"  \
    "Cache-Control: private, no-cache\r\n" \
    "Content-Security-Policy: "
#define WEBFIELDS_PAGE_VARY "\r\nVary: Accept, Accept-Language\r\n"
#define WEBFIELDS_PAGE WEBFIELDS_START WEBPAGE_POLICY WEBFIELDS_PAGE_VARY
#define WEBFIELDS_PAGE_TYPE "text/html; charset=utf-8"
#define WEBFIELDS_FILE_VARY "\r\nVary: Accept, User-Agent\r\n"
#define WEBFIELDS_ATTACHMENT \
    WEBFIELDS_START "sandbox; default-src 'none'" WEBFIELDS_FILE_VARY
/* A browser's viewer loads the file again, from the same origin. */
#define WEBFIELDS_INLINE_POLICY                                            \
    "; default-src 'none'; img-src 'self' data: blob:; media-src 'self'; " \
    "style-src 'unsafe-inline'" WEBFIELDS_FILE_VARY
#define WEBFIELDS_INLINE \
    WEBFIELDS_START "sandbox allow-same-origin" WEBFIELDS_INLINE_POLICY
/* WebKit's player is a script. default-src still forbids all others. */
#define WEBFIELDS_PLAYED \
    WEBFIELDS_START      \
    "sandbox allow-same-origin allow-scripts" WEBFIELDS_INLINE_POLICY

/* The one of webpage_languages that the request prefers. */
static inline const char *webfields_language(const struct httpreq *r)
{
    return webpage_languages[httpfield_language(r, webpage_languages,
                                                WEBPAGE_LANGUAGES)];
}

#endif /* P2P_ENGINE_WEBFIELDS_H */
