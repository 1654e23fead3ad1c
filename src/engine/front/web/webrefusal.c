/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webrefusal.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/web/webempty.h"
#include "engine/front/web/webfields.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webroute.h"
#include "http/httpd.h"
#include "util/buf.h"
#include "util/mem.h"
#include "wire/httpreq.h"

static int status_of(enum webpage_problem problem)
{
    switch (problem) {
    case WEBPAGE_NO_LINK:
    case WEBPAGE_NO_FILE:
        return 404;
    case WEBPAGE_TOO_MANY:
    case WEBPAGE_SEARCH_TOO_WIDE:
        return 403;
    case WEBPAGE_SEARCH_TOO_LONG:
        return 400;
    default:
        return 503;
    }
}

static void answer(struct httpd_exchange *x, enum webpage_problem problem,
                   const char *type, const char *fields, const struct buf *body)
{
    const int status = status_of(problem);
    char *all =
        mem_printf("%s%s", fields, status == 503 ? WEBFIELDS_RETRY : "");

    httpd_answer(x, status, type, all, buf_head(body), buf_length(body));
    free(all);
}

/* Whether the route's path up to `slash` is a folder of its item. */
static bool has_folder(const struct webroute *r, const char *slash)
{
    char *rest = mem_strndup(r->rest, (size_t)(slash + 1 - r->rest));
    char *empty = NULL;
    struct webpath p;
    bool has;

    if (webpath_find(r->items[0]->manifest, r->top, rest, &p)) {
        has = p.is_folder;
    } else {
        empty = webempty_find(r, rest);
        has = empty != NULL;
    }
    free(empty);
    free(rest);
    return has;
}

/* Returns the slash in the route's path that ends its deepest folder that
 * exists. */
static const char *find_last_folder(const struct webroute *r)
{
    const char *last = r->path;

    if (r->outcome != WEBROUTE_ITEM) {
        return r->last_directory;
    }
    for (const char *at = strchr(r->rest, '/'); at != NULL && has_folder(r, at);
         at = strchr(at + 1, '/')) {
        last = at;
    }
    return last;
}

static int count_slashes(const char *path)
{
    int count = 0;

    for (; *path != '\0'; path++) {
        count += *path == '/';
    }
    return count;
}

/* Returns how many folders above the request's URL the way back leads, or -1 if
 * the link has no page to go back to. */
static int levels_back(const struct httpreq *request,
                       const struct webroute *route,
                       enum webpage_problem problem)
{
    int depth; /* of the URL's folder below the link's top */

    if (problem == WEBPAGE_NO_LINK) {
        return -1;
    }
    depth = count_slashes(route->path) - 1;
    if (depth < 0) {
        return -1;
    }
    if (problem == WEBPAGE_NO_FILE) {
        return count_slashes(find_last_folder(route)) - 1;
    }
    if (strrchr(route->path, '/')[1] != '\0') {
        return depth > 0 || webroute_has_pages(route) ? 0 : -1;
    }
    if (*request->query != '\0') { /* such as the folder's ZIP */
        return 0;
    }
    return depth > 0 ? 1 : -1;
}

void webrefusal_send_blank(struct httpd_exchange *x,
                           const struct httpreq *request,
                           enum webpage_problem problem)
{
    const struct webpage_words *words =
        webpage_words_of(webfields_language(request));
    struct buf picture;

    buf_init(&picture, WEBPAGE_MAX);
    buf_printf(
        &picture,
        "<svg xmlns=\"http://www.w3.org/2000/svg\"><desc>%s</desc></svg>",
        words->problems[problem].title);
    answer(x, problem, "image/svg+xml", WEBFIELDS_ATTACHMENT, &picture);
    buf_close(&picture);
}

void webrefusal_send(struct httpd_exchange *x, const struct httpreq *request,
                     const struct webroute *route, enum webpage_problem problem)
{
    const bool is_for_img = strncmp(request->accept, "image/", 6) == 0;
    struct buf page;

    if (is_for_img) {
        webrefusal_send_blank(x, request, problem);
        return;
    }
    buf_init(&page, WEBPAGE_MAX);
    webpage_write_problem(problem, webfields_language(request),
                          levels_back(request, route, problem), &page);
    answer(x, problem, WEBFIELDS_PAGE_TYPE, WEBFIELDS_PAGE, &page);
    buf_close(&page);
}
