/* SPDX-License-Identifier: MIT */
/* webhtml: the style sheet and HTML building blocks that all pages of a link
 * share. Untrusted text must be written only with webhtml_text(),
 * webhtml_name() or webhtml_url(), which escape it. No I/O. */
#ifndef P2P_ENGINE_WEBHTML_H
#define P2P_ENGINE_WEBHTML_H

#include <stddef.h>
#include <stdint.h>

struct buf;
struct webpage_words;

/* Icons for webhtml_icon(): SVG path data in a box of 24 by 24 units. */
#define WEBHTML_SHEET \
    "M14 3H7a2 2 0 0 0-2 2v14a2 2 0 0 0 2 2h10a2 2 0 0 0 2-2V8zv5h5"
#define WEBHTML_FRAME \
    "M5 4h14a2 2 0 0 1 2 2v12a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V6a2 2 0 0 1 2-2"
#define WEBHTML_FOLDER                                                    \
    "M3 7a2 2 0 0 1 2-2h4l2 3h8a2 2 0 0 1 2 2v7a2 2 0 0 1-2 2H5a2 2 0 0 " \
    "1-2-2z"
#define WEBHTML_PHOTO \
    WEBHTML_FRAME "M3 17l5-5 4 4 3-3 6 5M16 8.5a.5.5 0 1 0 .01 0"
#define WEBHTML_FILM WEBHTML_FRAME "M10 9v6l5-3z"
#define WEBHTML_SOUND "M9 17V6l11-2v11a3 3 0 1 1 0-.1M9 17a3 3 0 1 1 0-.1"
#define WEBHTML_LIST "M4 6h.1M9 6h11M4 12h.1M9 12h11M4 18h.1M9 18h11"
#define WEBHTML_CLOSE "M6 6l12 12M18 6 6 18"
#define WEBHTML_DOWN "M12 4v11m-5-4 5 5 5-5M5 20h14"
#define WEBHTML_LEFT "M15 6l-6 6 6 6"
#define WEBHTML_RIGHT "M9 6l6 6-6 6"
#define WEBHTML_SEARCH "M10.5 4a6.5 6.5 0 1 0 .01 0M15.3 15.3 20 20"
#define WEBHTML_NOTICE "M12 3a9 9 0 1 0 .01 0M12 8v5m0 3v.1"

/* The page that the functions below append to, and its language. */
struct webhtml {
    struct buf *out;
    const struct webpage_words *words;
};

/* Append trusted HTML as it is, or any text with escaping. */
void webhtml_put(const struct webhtml *w, const char *html);
void webhtml_text(const struct webhtml *w, const char *text, size_t length);

/* Like webhtml_text(), but inside <bdi>, so that a right-to-left name does not
 * reorder the text around it. */
void webhtml_name(const struct webhtml *w, const char *name, size_t length);

/* Append a URL attribute: `before`, then ="./ with the percent-encoded `path`,
 * then `after` and the closing quote. `before` and `after` are not escaped. */
void webhtml_url(const struct webhtml *w, const char *before, const char *path,
                 const char *after);
void webhtml_icon(const struct webhtml *w, const char *path);

/* Append `phrase` up to its placeholder '%'. Returns the rest of the phrase,
 * which the caller appends after the value. */
const char *webhtml_before(const struct webhtml *w, const char *phrase);
/* Append `phrase` with a number, such as "1,234", for its placeholder. */
void webhtml_count(const struct webhtml *w, const char *phrase, uint64_t count);
/* Append a count such as "1,234 files", followed by a separator dot. */
void webhtml_files(const struct webhtml *w, uint64_t count);

/* Append a size in decimal units (1 kB is 1000 bytes), as phones show sizes. */
void webhtml_size(const struct webhtml *w, uint64_t bytes);
/* Append the local date of a Unix time; nothing if it is 0 or out of range. */
void webhtml_date(const struct webhtml *w, int64_t seconds);
/* Begin a page: the doctype, meta tags, title and style sheet. */
void webhtml_head(const struct webhtml *w, const char *title);
/* Append an <a> with an icon and a label. No argument is escaped. */
void webhtml_button(const struct webhtml *w, const char *attributes,
                    const char *icon, const char *label);

/* Returns the directives to append to a page's Content-Security-Policy so that
 * these two scripts may run, and no other. Either may be NULL. The caller frees
 * the result. */
char *webhtml_script_policy(const char *first, const char *second);

/* Close <main>, and end the page with its footer. That shows the link's expiry
 * date `until`, unless it is 0. */
void webhtml_footer(const struct webhtml *w, int64_t until);

#endif /* P2P_ENGINE_WEBHTML_H */
