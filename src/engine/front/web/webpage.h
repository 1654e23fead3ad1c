/* SPDX-License-Identifier: MIT */
/* webpage: writes the HTML that a browser gets for a folder, a group, a media
 * player or an error. No I/O.
 *
 * A page has no script, except that of its `section`, and that of webwait.h in
 * a player or during a pause. It loads only photos below its folder, or the
 * file that it plays. It uses these relative URLs, so the URL of a folder must
 * end in '/':
 *
 *    ./NAME  ./NAME?download  ./NAME/  ../  ./?zip  ./?page=N  ./?photos=N
 *    ./?zip=available  ?play  ?download  ./NAME?view  ./NAME?thumb
 *    ./NAME?screen  ./NAME/?thumb  ./?q=TEXT
 */
#ifndef P2P_ENGINE_WEB_WEBPAGE_H
#define P2P_ENGINE_WEB_WEBPAGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/front/web/webpage_words.h"

struct buf;
struct webhtml;

enum {
    WEBPAGE_ROWS = 500, /* entries on one page */
    /* A picture of up to this many bytes can serve as its own thumbnail. */
    WEBPAGE_SMALL_PICTURE = 1024 * 1024,
    WEBPAGE_SEARCH_MAX = 255,       /* characters in the search field */
    WEBPAGE_NAME_MAX = 1024,        /* bytes */
    WEBPAGE_MAX = 12 * 1024 * 1024, /* bytes that `out` must be able to take */
};

/* The Content-Security-Policy of these pages. It omits "sandbox", under which
 * browsers load all photos at once instead of lazily. blob: is needed for the
 * icons of the browser's media player. */
#define WEBPAGE_POLICY                                                   \
    "default-src 'none'; img-src 'self' data: blob:; media-src 'self'; " \
    "style-src 'unsafe-inline'; "                                        \
    "base-uri 'none'; form-action 'self'; frame-ancestors 'none'"

struct webpage_entry {
    /* Any bytes; percent-encoded in URLs. For a match of a search, this is the
     * path below the page's folder. */
    const char *name;
    const char *type; /* media type if it opens in the browser, else NULL */
    uint64_t size;    /* bytes; for a folder, the total of all files below it */
    uint64_t file_count; /* for a folder: number of files below it */
    int64_t mtime;       /* seconds since 1970; 0 when unknown */
    bool is_folder;
    bool has_no_cover; /* for a folder: it has no ?thumb */
};

struct webpage {
    const char *language; /* one of webpage_languages, or NULL */
    const char *title;    /* name of the link's top folder, or of the group */
    const char *path;     /* from that top to this folder; "" at the top */
    int64_t until;        /* the link's expiry in Unix time; 0 shows none */
    const char *query;    /* of the request, after '?'; or NULL */
    /* All entries of the folder. Writing the page sorts them in place. */
    struct webpage_entry *entries;
    size_t count;
    size_t left_out;     /* number of files and items that are not offered */
    bool has_lost_items; /* a group's link had more items */
    const char *sharer;  /* user name shown as "Shared by", or NULL */
    bool can_scale;      /* JPEGs have ?thumb and ?screen */
    bool is_for_browser; /* a folder of photos may be shown as a grid */
    /* Show a hint that Chrome blocks downloads over plain HTTP until they are
     * confirmed. */
    bool holds_downloads;
    bool is_paused;      /* say that transfers are paused */
    const char *section; /* trusted HTML to put below the heading, or NULL */
    /* The text of a search, or NULL. `entries` are then some of the `found`
     * matches, in the order to show. */
    const char *search;
    size_t found;
};

/* Append one page of the folder to `out`: at most WEBPAGE_ROWS entries, as a
 * list or a grid of photos. The query may choose the page and the layout. */
void webpage_write(const struct webpage *page, struct buf *out);

enum webpage_kind {
    WEBPAGE_FOLDER,
    WEBPAGE_OTHER,
    WEBPAGE_SOUND,
    WEBPAGE_FILM,
    WEBPAGE_HEIC,
    WEBPAGE_PICTURE, /* any other image that browsers can show */
    WEBPAGE_JPEG,
};
enum webpage_kind webpage_kind(const struct webpage_entry *e);
/* Whether the entry gets a tile in the grid: it is a picture or a video. */
bool webpage_has_tile(const struct webpage_entry *e);
/* Whether the entry is a picture that is small enough to be its own thumbnail,
 * or a JPEG that can be scaled. */
bool webpage_has_thumbnail(const struct webpage_entry *e, bool can_scale);

/* Sort the entries: folders first, then by name, with "2" before "10", and
 * accented letters with their plain ones. */
void webpage_sort(const struct webpage *page);

/* Whether the query selects a page, by "page=N" or "photos=N". */
bool webpage_is_chosen(const char *query);

/* Writes a folder's whole list as one HTML page, in chunks of at most
 * WEBPAGE_MAX bytes. This is for download tools, which do not look for a next
 * page. */
struct webpage_stream;

/* The entries are sorted, and must stay valid until webpage_stream_free(). The
 * rest of `page` is used only during this call. */
struct webpage_stream *webpage_stream_new(const struct webpage *page);
void webpage_stream_free(struct webpage_stream *s); /* NULL is allowed. */

/* Returns the total size of all chunks, which costs as much as writing them.
 * Call it before the first webpage_stream_next(). */
uint64_t webpage_stream_size(const struct webpage_stream *s);
/* Append the next chunk to `out`. Returns whether more chunks follow. */
bool webpage_stream_next(struct webpage_stream *s, struct buf *out);

/* Whether `type` is a video or audio media type. False for NULL. */
bool webpage_can_play(const char *type);

struct webpage_player {
    const struct webpage_entry *file;
    const char *language;
    int64_t until;
    bool has_folder; /* the link has a page for the file's folder */
    bool is_paused;
};

/* Append a page that plays such a file. It must be served from the file's own
 * URL, as it refers to the file by "?play". */
void webpage_write_player(const struct webpage_player *player, struct buf *out);

/* Append the advice for a file that does not play, unless `is_paused`. */
void webpage_write_format_hint(const struct webhtml *w, bool is_paused);

/* Append an error page. Its bytes depend only on the arguments, so a wrong link
 * cannot be told from one that has ended. Its way back leads `levels` folders
 * up from "./"; there is none if that is negative. */
void webpage_write_problem(enum webpage_problem problem, const char *language,
                           int levels, struct buf *out);

#endif /* P2P_ENGINE_WEB_WEBPAGE_H */
