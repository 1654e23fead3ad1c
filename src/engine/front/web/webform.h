/* SPDX-License-Identifier: MIT */
/* webform: the upload form ("Add files") on a folder's page. Its script is a
 * client of tus, the protocol for resumable uploads, and also works over plain
 * HTTP, where browsers offer no secure context. No I/O. */
#ifndef P2P_ENGINE_WEBFORM_H
#define P2P_ENGINE_WEBFORM_H

#include <stdbool.h>
#include <stdint.h>

struct webform {
    const char *language; /* one of webpage_languages */
    const char *guest;    /* default for the guest's name, or NULL */
    uint64_t quota;  /* bytes; a larger file is refused without being read */
    bool is_watched; /* the folder is watched, so uploads are shared at once */
    /* Of the page's folder below the link's: "", or with a last slash. */
    const char *path;
};

/* Returns the form's HTML, with its style and script. The caller frees it. */
char *webform_html(const struct webform *form);

/* The form's script. The page's Content-Security-Policy must allow it; see
 * webhtml_script_policy(). */
extern const char webform_script[];

#endif /* P2P_ENGINE_WEBFORM_H */
