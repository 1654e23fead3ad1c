/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/link_cover.h"

#include "engine/front/web/webroute.h"

enum { COVER_ATTEMPTS = 16 /* each picture may have to be downloaded */ };

bool link_cover_next(struct link_cover *c, const struct webroute *r,
                     struct webpath *out)
{
    *out = c->rest;
    if (c->tried == COVER_ATTEMPTS ||
        !webpath_find_cover(r->items[0]->manifest, r->changed[0], out)) {
        return false;
    }
    c->tried++;
    c->rest.count -= out->first + 1 - c->rest.first;
    c->rest.first = out->first + 1;
    return true;
}
