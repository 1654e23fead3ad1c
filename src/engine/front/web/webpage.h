/* SPDX-License-Identifier: MIT */
/* webpage: the HTML that a browser gets for a folder, a group or a film. No
 * I/O.
 *
 * A page has no script of its own, and loads only photos below its folder, or
 * the film that it plays. Its addresses are relative, so the URL of a folder
 * must end in '/':
 *
 *   ./NAME  ./NAME?download  ./NAME/  ../  ./?zip  ./?page=N  ./?photos=N
 *   ./?zip=available  ?play  ?download  ./NAME?view  ./NAME?thumb
 *   ./NAME?screen  ./NAME/?thumb
 */
#ifndef P2P_ENGINE_WEB_WEBPAGE_H
#define P2P_ENGINE_WEB_WEBPAGE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "engine/front/web/webpage_words.h"

struct buf;

enum {
    WEBPAGE_ROWS = 500,                  /* entries on one page */
    WEBPAGE_SMALL_PICTURE = 1024 * 1024, /* bytes; it is its own thumbnail */
    WEBPAGE_NAME_MAX = 1024,             /* bytes */
    WEBPAGE_MAX = 12 * 1024 * 1024, /* bytes that `out` must be able to take */
};

/* The Content-Security-Policy of these pages. It has no "sandbox", under which
 * browsers load all photos at once. blob: is for the icons of a player. */
#define WEBPAGE_POLICY                                                   \
    "default-src 'none'; img-src 'self' data: blob:; media-src 'self'; " \
    "style-src 'unsafe-inline'; "                                        \
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

struct webpage_entry {
    const char *name;    /* any bytes; percent-encoded in URLs */
    const char *type;    /* media type if it opens in the browser, else NULL */
    uint64_t size;       /* bytes; of a folder: all below it */
    uint64_t file_count; /* of a folder: all below it */
    int64_t mtime;       /* seconds since 1970; 0 when unknown */
    bool is_folder;
};

struct webpage {
    const char *language; /* one of webpage_languages, or NULL */
    const char *title;    /* the name of what the link's top stands for */
    const char *path;     /* from there to this folder, '/'-joined; or "" */
    int64_t until;        /* seconds since 1970; 0 when it has no end */
    const char *query;    /* of the request, after '?'; or NULL */
    struct webpage_entry *entries; /* all of the folder; this sorts them */
    size_t count;
    size_t left_out;      /* files and items that are changed or away */
    const char *sharer;   /* a user's name, or NULL */
    bool can_scale;       /* JPEGs have ?thumb and ?screen */
    bool is_for_browser;  /* a folder of photos may open as a grid */
    bool holds_downloads; /* as Chrome does over plain HTTP */
    const char *section;  /* HTML below the heading; or NULL */
};

void webpage_write(const struct webpage *page, struct buf *out);

enum webpage_kind {
    WEBPAGE_FOLDER,
    WEBPAGE_OTHER,
    WEBPAGE_SOUND,
    WEBPAGE_FILM,
    WEBPAGE_HEIC,
    WEBPAGE_PICTURE, /* another that browsers show */
    WEBPAGE_JPEG,
};
enum webpage_kind webpage_kind(const struct webpage_entry *e);
bool webpage_has_tile(const struct webpage_entry *e); /* a picture or a film */
bool webpage_has_thumbnail(const struct webpage_entry *e, bool can_scale);

void webpage_sort(const struct webpage *page);

/* Does the query choose one page of the list or of the photos? */
bool webpage_is_chosen(const char *query);

/* The whole list on one page, in parts of at most WEBPAGE_MAX bytes. */
struct webpage_stream;

/* Borrows the entries until webpage_stream_free(), and the rest for the call.
 */
struct webpage_stream *webpage_stream_new(const struct webpage *page);
void webpage_stream_free(struct webpage_stream *s); /* NULL is allowed. */

/* Of all parts; it takes as long as writing them. Before the first one. */
uint64_t webpage_stream_size(const struct webpage_stream *s);
bool webpage_stream_next(struct webpage_stream *s, struct buf *out); /* more? */

/* Is it the media type of a film or recording? NULL is not. */
bool webpage_can_play(const char *type);

/* A player for such a file, to be sent from the file's own URL. */
void webpage_write_player(const struct webpage_entry *file,
                          const char *language, int64_t until, struct buf *out);

enum webpage_problem {
    WEBPAGE_NO_LINK,     /* wrong or ended */
    WEBPAGE_NO_FILE,     /* the link is good, the path is not */
    WEBPAGE_UNAVAILABLE, /* not now: nobody who has it is online, or busy */
    WEBPAGE_PAUSED,      /* the sender or the seeders have paused transfers */
    WEBPAGE_TOO_MANY,    /* items for one ZIP */
};

/* The bytes depend on the arguments alone. */
void webpage_write_problem(enum webpage_problem problem, const char *language,
                           struct buf *out);

#endif /* P2P_ENGINE_WEB_WEBPAGE_H */
