/* SPDX-License-Identifier: MIT */
/* webviewer: writes the page that shows one picture or video of a folder at
 * full screen size, with links to the previous and next one. No I/O. */
#ifndef P2P_ENGINE_WEBVIEWER_H
#define P2P_ENGINE_WEBVIEWER_H

#include <stdbool.h>
#include <stdint.h>

struct buf;
struct webpage;

struct webviewer {
    const char *name; /* of the folder's entry to show */
    /* What to show of a picture: the file itself, a scaled copy, or a note that
     * there is no preview. */
    enum webviewer_source {
        WEBVIEWER_ORIGINAL,
        WEBVIEWER_SCALED,
        WEBVIEWER_NONE
    } source;
    bool is_paused; /* transfers are paused, so no picture can be shown */
    int64_t mtime;
    /* The photo's date as the number YYYYMMDD. If that is not a valid date,
     * `mtime` is shown instead. */
    uint32_t taken;
};

/* The page's script, for swipes and arrow keys; the page also works without it.
 * The Content-Security-Policy must allow it; see webhtml_script_policy(). */
extern const char webviewer_script[];

/* Whether the page for `v` also has the script of webwait.h. */
bool webviewer_waits(const struct webviewer *v);

/* Sort the folder's entries, and append the page to `out`. Returns false, with
 * nothing written, if no picture or video has the name `v->name`. */
bool webviewer_write(const struct webpage *folder, const struct webviewer *v,
                     struct buf *out);

#endif /* P2P_ENGINE_WEBVIEWER_H */
