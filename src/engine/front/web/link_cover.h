/* SPDX-License-Identifier: MIT */
/* link_cover: goes through the pictures that may be a folder's cover, since
 * only scaling tells whether one is corrupt. No I/O. */
#ifndef P2P_ENGINE_LINK_COVER_H
#define P2P_ENGINE_LINK_COVER_H

#include "engine/front/web/webpath.h"

struct webroute;

/* Begin with the folder in `rest`, and 0. */
struct link_cover {
    struct webpath rest; /* the folder's files after those that were tried */
    unsigned tried;
};

/* Set `*out` to the next picture in the item of `r`. Returns false if there is
 * none, or too many were tried. */
bool link_cover_next(struct link_cover *c, const struct webroute *r,
                     struct webpath *out);

#endif /* P2P_ENGINE_LINK_COVER_H */
