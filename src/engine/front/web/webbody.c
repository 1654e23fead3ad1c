/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webbody.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/web/link_cover.h"
#include "engine/front/web/link_query.h"
#include "engine/front/web/playback.h"
#include "engine/front/web/thumbchild.h"
#include "engine/front/web/webcontents.h"
#include "engine/front/web/webempty.h"
#include "engine/front/web/webfields.h"
#include "engine/front/web/webform.h"
#include "engine/front/web/webhtml.h"
#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webrefusal.h"
#include "engine/front/web/webrenewal.h"
#include "engine/front/web/webroute.h"
#include "engine/front/web/websearch.h"
#include "engine/front/web/websource.h"
#include "engine/front/web/webthumb.h"
#include "engine/front/web/web_ratelimit.h"
#include "engine/front/web/webtree.h"
#include "engine/front/web/webviewer.h"
#include "engine/front/web/webwait.h"
#include "engine/front/web/webzip.h"
#include "engine/peers/policy/budget.h"
#include "http/httpd.h"
#include "net/loop.h"
#include "util/bitfield.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/hex.h"
#include "util/mem.h"
#include "wire/httpfield.h"
#include "wire/httpreq.h"
#include "wire/manifest.h"
#include "wire/zip.h"

enum {
    FIELDS_MAX = 32 * 1024,
    /* After this, a ZIP begins without a look at further complete items. */
    LOOK_MS = 10000,
    /* A look may find changes that the route did not know. The copy is then
     * checked, so the third route knows them all. */
    ZIP_ATTEMPTS = 3,
};
_Static_assert(WEBROUTE_ITEMS_MAX == 10000, "webpage_words.c names it");

struct webbody {
    struct webbodies *all;
    LIST_ENTRY(webbody) link;
    struct httpd_exchange *x; /* NULL: gone before the answer came */
    struct httpreq *request;
    struct webroute *route;
    bool is_answered;

    /* The head waits for the first byte, so that a failure can be said. */
    int status; /* 0: it is sent */
    const char *type;
    uint64_t length;
    struct buf fields;

    /* What is being read, in terms of `route`: of file number `file` in item
     * number `span`, the `left` bytes before `end`. */
    size_t span, file;
    uint64_t left, end;
    struct webpath scope; /* all that it may cause to be downloaded */
    bool needs_seek;

    /* Where that comes from, after a new version. */
    struct webrenewal *renewal; /* nothing is sent meanwhile */
    struct webroute *renewed;
    struct webroute_item **renewed_items; /* for those of `route` */

    const struct webroute_item *item; /* of the source */
    struct websource *source;
    struct web_ratelimit_user limit;

    bool is_scaling; /* the file goes to `thumb`, not to the guest */
    struct webthumb *thumb;
    struct buf scaled;       /* what is left to send in place of the file */
    struct link_cover cover; /* of a folder; none is tried for a file */

    struct zip *zip;
    struct webzip *layout;
    size_t looked; /* items that were looked at before the head */
    int64_t look_until_ms;
    unsigned attempt; /* from 1; see ZIP_ATTEMPTS */

    struct websearch *search; /* NULL unless the request is a valid search */
    bool is_bad_search;

    struct webpage_stream *list;  /* of which `left` bytes are to come */
    struct webcontents *contents; /* of a folder's page */
    size_t entry_count;           /* of that page */
};

struct webbodies {
    struct webbodies_setup setup;
    struct webrenewal_host renewals;
    LIST_HEAD(, webbody) bodies;
    struct web_ratelimits *valves;
    const struct budget *budget; /* borrowed from `valves`; or NULL */
};

static void pump(void *arg);
static void pump_scaling(struct webbody *b);
static void try_next_cover(struct webbody *b);
static void begin_request(struct webbodies *all, struct httpd_exchange *x,
                          struct httpreq *r, unsigned attempt);

static bool asks_for(const struct webbody *b, const char *query)
{
    return strcmp(b->request->query, query) == 0;
}

/* Whether transfers of the route's item, or of its group, are paused. */
static bool is_paused(const struct webbody *b, enum speed_direction d)
{
    const struct webroute *r = b->route;
    const char *name =
        r->outcome == WEBROUTE_ITEM ? r->items[0]->listing.name : NULL;

    return budget_find_pause(b->all->budget, d, r->group, name, NULL);
}

/* Whether a pause stops anything that a folder's page offers. */
static bool is_page_paused(const struct webbody *b)
{
    return b->route->has_paused_item ||
           (b->route->upload.inbox != NULL && is_paused(b, SPEED_DOWN));
}

/* ---- The end ------------------------------------------------------------ */

static void close_item(struct webbody *b)
{
    web_ratelimit_leave(&b->limit);
    webthumb_free(b->thumb);
    websource_close(b->source);
    b->thumb = NULL;
    b->item = NULL;
    b->source = NULL;
}

static void end_renewed(struct webbody *b)
{
    if (b->renewed != NULL) {
        b->all->setup.send(b->all->setup.arg, b->renewed);
    }
    free(b->renewed_items);
}

static void free_body(struct webbody *b)
{
    close_item(b);
    web_ratelimit_end(&b->limit);
    webrenewal_cancel(b->renewal);
    end_renewed(b);
    if (b->is_answered) {
        b->all->setup.send(b->all->setup.arg, b->route);
    }
    LIST_REMOVE(b, link);
    zip_free(b->zip);
    webpage_stream_free(b->list);
    webcontents_free(b->contents);
    buf_close(&b->fields);
    buf_close(&b->scaled);
    webzip_free(b->layout);
    websearch_free(b->search);
    free(b);
}

static void on_gone(void *arg)
{
    struct webbody *b = arg;

    b->x = NULL;
    if (b->is_answered) {
        free_body(b);
    } else {
        atomic_store(&b->route->is_cut, true);
    }
}

static void finish(struct webbody *b)
{
    httpd_end(b->x);
    free_body(b);
}

/* Once the head has left, all that can be done is to break off. */
static void fail(struct webbody *b, enum webpage_problem problem)
{
    if (b->status == 0) {
        finish(b);
    } else {
        webrefusal_send(b->x, b->request, b->route, problem);
        free_body(b);
    }
}

/* After websource_read() has returned `code`. */
static void fail_read(struct webbody *b, int code)
{
    fail(b, code == WEBSOURCE_EPAUSED ? WEBPAGE_PAUSED : WEBPAGE_UNAVAILABLE);
}

/* ---- Bytes -------------------------------------------------------------- */

static bool send_head(struct webbody *b)
{
    int status = b->status;

    b->status = 0;
    return status == 0 || buf_append(&b->fields, "", 1) < 0 ||
           httpd_begin(b->x, status, b->type, b->length,
                       (const char *)buf_head(&b->fields));
}

static const struct webroute_item *item_now(const struct webbody *b,
                                            size_t span)
{
    return b->renewed != NULL ? b->renewed_items[span] : b->route->items[span];
}

/* `p` is all that this response may cause to be downloaded. */
static void open_item(struct webbody *b, size_t span, const struct webpath *p)
{
    const struct webroute_item *item = item_now(b, span);
    const struct manifest *m = b->route->items[span]->manifest;

    if (item != b->item) {
        char *path = m->is_directory && p->length > 0
                         ? mem_strndup(m->files[p->first].path, p->length)
                         : NULL;

        close_item(b);
        b->item = item;
        web_ratelimit_join(b->all->valves, &b->limit, b->route->group,
                           &item->listing);
        b->source = websource_open(
            b->all->setup.sources,
            &(struct websource_setup){
                .group = b->route->group,
                .listing = &item->listing,
                .publisher = item->publisher,
                .manifest = item->manifest,
                .path = path,
                .is_patient = b->status == 0,
                .is_background = asks_for(b, "thumb"),
                .is_played = playback_is_player(b->request, b->type),
                .on_ready = pump,
                .arg = b});
        free(path);
    }
}

static void aim(struct webbody *b, size_t span, const struct webpath *scope,
                size_t file, uint64_t offset)
{
    b->span = span;
    b->scope = *scope;
    b->file = file;
    b->end = offset + b->left;
    b->needs_seek = true;
}

/* False: the version that is read now does not have the same file. */
static bool seek(struct webbody *b)
{
    const struct manifest *m = item_now(b, b->span)->manifest;
    const struct manifest_file *f =
        &b->route->items[b->span]->manifest->files[b->file];
    size_t file = b->file;

    if (b->renewed != NULL && !webpath_find_same(m, f, &file)) {
        return false;
    }
    open_item(b, b->span, &b->scope);
    if (buf_length(&b->scaled) == 0) {
        websource_seek(b->source, file, b->end - b->left, b->left);
    }
    b->needs_seek = false;
    return true;
}

static void on_renewed(void *arg, struct webroute *r,
                       struct webroute_item **items)
{
    struct webbody *b = arg;

    b->renewal = NULL;
    if (r == NULL) {
        fail(b, WEBPAGE_UNAVAILABLE);
        return;
    }
    end_renewed(b);
    b->renewed = r;
    b->renewed_items = items;
    b->needs_seek = true;
    pump(b);
}

/* After a read that failed with `code`, or with 0 for a stale route. */
static void renew(struct webbody *b, int code)
{
    b->renewal = webrenewal_start(&(struct webrenewal_setup){
        .web = &b->all->renewals,
        .first = b->route,
        .from = b->span,
        .failed = code != 0 ? b->item : NULL,
        .has_grace = code == 0 || code == P2P_ECANCELED || code == P2P_EBUSY,
        .on_done = on_renewed,
        .arg = b});
    close_item(b);
}

static int read_piece(struct webbody *b, void *data, size_t size)
{
    if (buf_length(&b->scaled) == 0) {
        return websource_read(b->source, data, size);
    }
    memcpy(data, buf_head(&b->scaled), size);
    buf_consume(&b->scaled, size);
    return (int)size;
}

/* As websource_read(). */
static int send_piece(struct webbody *b)
{
    size_t size = web_ratelimit_allow(&b->limit);
    void *data;
    int got;

    if (size == 0) {
        return P2P_EAGAIN;
    }
    data = mem_alloc(size < b->left ? size : b->left);
    got = read_piece(b, data, size < b->left ? size : b->left);
    if (got <= 0) {
        free(data);
        return got;
    }
    size = (size_t)got;
    web_ratelimit_spend(&b->limit, size);
    if (websource_is_complete(b->source)) {
        web_ratelimit_note_complete(&b->limit);
    }
    b->left -= size;
    if (b->zip != NULL) {
        void *blocks = zip_content(b->zip, data, &size);

        free(data);
        data = blocks;
    } else if (b->status == 200) {
        b->type = webpath_check_type(b->type, data, size, b->left > 0);
    }
    atomic_fetch_add(&b->route->sent, size);
    (void)send_head(b);
    httpd_write_take(b->x, data, size, free, data);
    return got;
}

/* ---- ZIP ---------------------------------------------------------------- */

/* What lies between two files. False after the last. */
static bool send_records(struct webbody *b)
{
    enum zip_step step;
    struct buf records;
    size_t entry;

    buf_init(&records, ZIP_STEP_MAX);
    step = zip_next(b->zip, &records, &entry);
    httpd_write(b->x, buf_head(&records), buf_length(&records));
    atomic_fetch_add(&b->route->sent, buf_length(&records));
    buf_close(&records);
    if (step == ZIP_CONTENT) {
        size_t file, i = webzip_locate(b->layout, entry, &file);

        b->left = b->route->items[i]->manifest->files[file].size;
        aim(b, i, webzip_scope(b->layout, i), file, 0);
    }
    return step != ZIP_END;
}

/* After websource_look() has returned `code`. */
static void refuse_zip(struct webbody *b, int code)
{
    struct webbodies *all = b->all;
    struct httpd_exchange *x = b->x;
    struct httpreq *request = b->request;
    const unsigned attempt = b->attempt;
    const bool is_unfetchable =
        code == P2P_ETIMEDOUT || code == P2P_EBUSY || code == P2P_ECANCELED;

    if (code == WEBSOURCE_EPAUSED) {
        fail(b, WEBPAGE_PAUSED);
    } else if (is_unfetchable || attempt == ZIP_ATTEMPTS) {
        fail(b, WEBPAGE_ZIP_LACKS);
    } else if (!b->route->omits_changed) {
        fail(b, WEBPAGE_ZIP_CHANGED);
    } else {
        free_body(b);
        begin_request(all, x, request, attempt + 1);
    }
}

static bool must_look(const struct webbody *b)
{
    return b->source != NULL ||
           bitfield_test(b->route->incomplete, (uint32_t)b->looked) ||
           loop_now_ms(b->all->setup.loop) < b->look_until_ms;
}

/* Send the head if it may become whole. False: not yet, or `b` is gone. */
static bool begin_zip(struct webbody *b)
{
    for (; b->looked < b->route->item_count; b->looked++) {
        int rv;

        if (!must_look(b)) {
            continue;
        }
        open_item(b, b->looked, webzip_scope(b->layout, b->looked));
        rv = websource_look(b->source, b->route->changed[b->looked]);
        if (rv < 0) {
            if (rv != P2P_EAGAIN) {
                refuse_zip(b, rv);
            }
            return false;
        }
        close_item(b);
    }
    return send_head(b);
}

/* It breaks off if its dates have changed their length with the time zone. */
static void pump_list(struct webbody *b)
{
    bool has_more = true;
    struct buf part;

    buf_init(&part, WEBPAGE_MAX);
    for (; has_more && httpd_has_room(b->x); buf_clear(&part)) {
        has_more = webpage_stream_next(b->list, &part);
        if (buf_length(&part) > b->left) {
            has_more = false;
        } else {
            b->left -= buf_length(&part);
            httpd_write(b->x, buf_head(&part), buf_length(&part));
            atomic_fetch_add(&b->route->sent, buf_length(&part));
        }
    }
    buf_close(&part);
    if (!has_more) {
        finish(b);
    }
}

static void pump(void *arg)
{
    struct webbody *b = arg;

    if (b->list != NULL) {
        pump_list(b);
        return;
    }
    if (b->is_scaling) {
        pump_scaling(b);
        return;
    }
    if (b->zip != NULL && b->status != 0 && !begin_zip(b)) {
        return;
    }
    while (b->is_answered && b->renewal == NULL && !b->limit.is_queued &&
           httpd_has_room(b->x)) {
        int got = b->left == 0                ? 1
                  : b->needs_seek && !seek(b) ? 0
                                              : send_piece(b);

        if (got == P2P_EAGAIN) {
            return;
        }
        if (got < 0 && b->status == 0) {
            renew(b, got);
            return;
        }
        if (got <= 0) {
            fail_read(b, got);
            return;
        }
        if (b->left == 0 && (b->zip == NULL || !send_records(b))) {
            finish(b);
            return;
        }
    }
}

/* Begin to send data of the route's first `count` items. A pause refuses new
 * requests, and only delays responses that are under way. */
static void start(struct webbody *b, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (web_ratelimits_is_paused(b->all->valves, b->route->group,
                                     b->route->items[i]->listing.name)) {
            fail(b, WEBPAGE_PAUSED);
            return;
        }
    }
    pump(b);
}

/* Of the group's top or directory with NULL. */
static void send_zip(struct webbody *b, const struct webpath *p)
{
    const struct webroute *r = b->route;
    char *title =
        p != NULL ? webpath_name(r->items[0]->manifest, p) : webtree_name(r);
    char *name = mem_printf("%s.zip", title);

    b->layout =
        webzip_new(r, p, strstr(b->request->user_agent, "Windows") != NULL);
    b->zip = webzip_start(b->layout);
    b->type = "application/zip";
    b->length = zip_size(b->zip);
    (void)buf_append_text(&b->fields, WEBFIELDS_ATTACHMENT);
    (void)httpfield_add_disposition(&b->fields, b->request, false, name);
    free(name);
    free(title);
    if (strcmp(b->request->method, "HEAD") != 0) {
        b->look_until_ms = loop_now_ms(b->all->setup.loop) + LOOK_MS;
        start(b, r->item_count);
    } else {
        (void)send_head(b);
        finish(b);
    }
}

/* ---- What was asked for ------------------------------------------------- */

/* As httpd_begin(). The page may run `script` (may be NULL), and that of
 * webwait.h if it `waits`. */
static bool begin_page(const struct webbody *b, uint64_t length,
                       const char *script, bool waits)
{
    char *more = webhtml_script_policy(script, waits ? webwait_script : NULL);
    char *fields = mem_printf(
        WEBFIELDS_START WEBPAGE_POLICY "%s" WEBFIELDS_PAGE_VARY, more);
    bool has_body = httpd_begin(b->x, 200, WEBFIELDS_PAGE_TYPE, length, fields);

    free(fields);
    free(more);
    return has_body;
}

/* Closes `page`. */
static void send_html(struct webbody *b, struct buf *page, const char *script,
                      bool waits)
{
    if (begin_page(b, buf_length(page), script, waits)) {
        httpd_write(b->x, buf_head(page), buf_length(page));
        atomic_fetch_add(&b->route->sent, buf_length(page));
    }
    buf_close(page);
    finish(b);
}

static void send_player(struct webbody *b, const struct webpage_entry *file)
{
    const struct webpage_player player = {
        .file = file,
        .language = webfields_language(b->request),
        .until = b->route->until,
        .has_folder = webroute_has_pages(b->route),
        .is_paused = is_paused(b, SPEED_UP)};
    struct buf page;

    buf_init(&page, WEBPAGE_MAX);
    webpage_write_player(&player, &page);
    send_html(b, &page, NULL, true);
}

static void send_file(struct webbody *b, const struct webpath *p)
{
    const struct webroute_item *item = b->route->items[0];
    const struct manifest_file *f = &item->manifest->files[p->first];
    char *name = webpath_name(item->manifest, p);
    const char *type = webpath_type(name);
    bool is_inline = type != NULL && strcmp(b->request->query, "download") != 0;
    char etag[2 * sizeof f->root + 3] = "\"empty\"";
    int64_t mtime = f->has_mtime ? f->mtime : item->time;
    struct httpfield_range range;

    if (playback_wants_page(b->request, type)) {
        send_player(b, &(struct webpage_entry){
                           .name = name, .type = type, .size = f->size});
        free(name);
        return;
    }
    if (f->size > 0) {
        hex_encode(f->root, sizeof f->root, etag + 1);
        etag[sizeof etag - 2] = '"';
    }
    range = httpfield_select(b->request, etag, f->size, mtime);
    b->status = range.status;
    b->type = type != NULL ? type : "application/octet-stream";
    b->length = b->left = range.length;
    (void)buf_append_text(&b->fields, !is_inline ? WEBFIELDS_ATTACHMENT
                                      : webpage_can_play(type)
                                          ? WEBFIELDS_PLAYED
                                          : WEBFIELDS_INLINE);
    (void)httpfield_add_file(&b->fields, &range, etag, f->size, mtime);
    (void)httpfield_add_disposition(&b->fields, b->request, is_inline, name);
    free(name);
    if (b->left == 0 || strcmp(b->request->method, "HEAD") == 0) {
        (void)send_head(b);
        finish(b);
    } else {
        aim(b, 0, p, p->first, range.first);
        start(b, 1);
    }
}

/* Each holds its list or photo in memory for as long as its guest likes. */
static void cut_oldest(const struct webbody *newest)
{
    size_t entries = newest->entry_count, bytes = newest->scaled.capacity;

    for (struct webbody *b = LIST_FIRST(&newest->all->bodies), *next; b != NULL;
         b = next) {
        next = LIST_NEXT(b, link);
        if (b != newest &&
            ((b->list != NULL &&
              (entries += b->entry_count) > WEBBODY_LISTED_MAX) ||
             (b->scaled.capacity > 0 &&
              (bytes += b->scaled.capacity) > WEBBODY_SCALED_MAX))) {
            finish(b);
        }
    }
}

static void send_list(struct webbody *b, const struct webpage *page)
{
    b->list = webpage_stream_new(page);
    b->left = webpage_stream_size(b->list);
    b->status = 0;
    if (begin_page(b, b->left, page->section != NULL ? webform_script : NULL,
                   page->is_paused)) {
        cut_oldest(b);
        pump_list(b);
    } else {
        finish(b);
    }
}

/* A program that copies a folder does not look for a next page. */
static void send_page(struct webbody *b, const struct webpath *folder)
{
    const struct webpage *page;
    struct buf html;

    b->contents = webcontents_new(b->route, b->request, folder, b->search);
    b->contents->page.is_paused = is_page_paused(b);
    page = &b->contents->page;
    b->entry_count = page->count;
    if (page->count > WEBPAGE_ROWS && !page->is_for_browser &&
        !webpage_is_chosen(page->query)) {
        send_list(b, page);
        return;
    }
    buf_init(&html, WEBPAGE_MAX);
    webpage_write(page, &html);
    send_html(b, &html, page->section != NULL ? webform_script : NULL,
              page->is_paused);
}

/* Relative, because a proxy may have put a prefix before the token. */
static void add_slash(struct webbody *b)
{
    char *name = httpfield_encode(strrchr(b->request->path, '/') + 1);

    (void)buf_printf(&b->fields, WEBFIELDS_PAGE "Location: ./%s/\r\n", name);
    free(name);
    b->status = 302;
    b->type = WEBFIELDS_PAGE_TYPE;
    (void)send_head(b);
    finish(b);
}

/* The group's top or directory with NULL. */
static void send_folder(struct webbody *b, const struct webpath *p)
{
    if (b->route->wants_zip) {
        send_zip(b, p);
    } else if (strrchr(b->request->path, '/')[1] != '\0') {
        add_slash(b);
    } else if (b->is_bad_search) {
        fail(b, WEBPAGE_SEARCH_TOO_LONG);
    } else {
        send_page(b, p);
    }
}

/* For a path that has no file at or below it. */
static void send_empty_folder(struct webbody *b)
{
    char *path =
        b->route->wants_zip ? NULL : webempty_find(b->route, b->route->rest);

    if (path != NULL) {
        send_folder(b, &(struct webpath){.is_folder = true});
    } else {
        fail(b, WEBPAGE_NO_FILE);
    }
    free(path);
}

/* The answer to WEBWAIT_QUERY. */
static void send_readiness(struct webbody *b)
{
    if (is_page_paused(b)) {
        fail(b, WEBPAGE_PAUSED);
    } else {
        httpd_answer(b->x, 204, WEBFIELDS_PAGE_TYPE, WEBFIELDS_PAGE, "", 0);
        free_body(b);
    }
}

/* ---- The gallery -------------------------------------------------------- */

static void send_viewer(struct webbody *b, size_t file, struct webviewer v)
{
    struct buf html;

    buf_init(&html, WEBPAGE_MAX);
    if (webcontents_write_viewer(b->route, b->request, file, &v, &html)) {
        send_html(b, &html, webviewer_script, webviewer_waits(&v));
    } else {
        fail(b, WEBPAGE_UNAVAILABLE);
    }
}

static void send_scaled(struct webbody *b)
{
    b->length = b->left = buf_length(&b->scaled);
    if (send_head(b)) {
        cut_oldest(b);
        pump(b);
    } else {
        finish(b);
    }
}

static void send_blank(struct webbody *b, enum webpage_problem problem)
{
    webrefusal_send_blank(b->x, b->request, problem);
    free_body(b);
}

/* `code` is of webthumb_read(). */
static void end_scaling(struct webbody *b, int code, uint32_t taken)
{
    webthumb_free(b->thumb);
    b->thumb = NULL;
    b->is_scaling = false;
    if (b->route->wants_view) {
        struct webviewer v = {.source = WEBVIEWER_SCALED,
                              .is_paused = code == WEBSOURCE_EPAUSED,
                              .taken = taken};

        if (code != 0) {
            v.source =
                code == P2P_ENOTSUP ? WEBVIEWER_ORIGINAL : WEBVIEWER_NONE;
        }
        send_viewer(b, b->file, v);
    } else if (code == WEBSOURCE_EPAUSED) {
        fail(b, WEBPAGE_PAUSED);
    } else if (code == 0) {
        send_scaled(b);
    } else if (code == P2P_EINVAL && b->cover.tried > 0) {
        close_item(b);
        buf_clear(&b->fields);
        try_next_cover(b);
    } else if (code == P2P_ENOTSUP && b->left <= WEBPAGE_SMALL_PICTURE) {
        buf_clear(&b->fields); /* such as a PNG that is named .jpg */
        send_file(b, &b->scope);
    } else {
        send_blank(b, code == P2P_EINVAL || code == P2P_ENOTSUP
                          ? WEBPAGE_NO_FILE
                          : WEBPAGE_UNAVAILABLE);
    }
}

static void pump_scaling(struct webbody *b)
{
    uint32_t taken = 0;
    int rv;

    if (b->renewal != NULL) {
        return;
    }
    if (b->thumb == NULL && seek(b)) {
        b->thumb = webthumb_new(
            b->all->setup.thumbs,
            &(struct webthumb_setup){
                .group = b->route->group,
                .file = &b->route->items[0]->manifest->files[b->file],
                .source = b->source,
                .is_tile = asks_for(b, "thumb"),
                .must_be_whole = b->cover.tried > 0,
                .on_ready = pump,
                .arg = b});
    }
    rv = b->thumb != NULL ? webthumb_read(b->thumb, &b->scaled, &taken)
                          : P2P_EVERIFY;
    if (rv == P2P_ECANCELED || rv == P2P_EBUSY) { /* perhaps by a new version */
        renew(b, rv);
    } else if (rv != P2P_EAGAIN) {
        end_scaling(b, rv, taken);
    }
}

/* A viewer waits for its picture too, which brings the date. */
static void start_scaling(struct webbody *b, const struct webpath *p)
{
    const struct webroute_item *item = b->route->items[0];
    const struct manifest_file *f = &item->manifest->files[p->first];
    char root[2 * sizeof f->root + 1], *etag;
    bool is_known;

    hex_encode(f->root, sizeof f->root, root);
    etag = mem_printf("\"%s-%s\"", root, b->request->query);
    is_known =
        httpfield_select(b->request, etag, f->size, item->time).status == 304;
    b->type = "image/jpeg";
    (void)buf_printf(&b->fields, WEBFIELDS_INLINE "ETag: %s\r\n", etag);
    free(etag);
    if (is_known && !b->route->wants_view) {
        b->status = 304;
        (void)send_head(b);
        finish(b);
        return;
    }
    b->is_scaling = true;
    b->left = f->size;
    aim(b, 0, p, p->first, 0);
    start(b, 1);
}

static void try_next_cover(struct webbody *b)
{
    struct webpath p;

    if (thumbchild_works() && link_cover_next(&b->cover, b->route, &p)) {
        start_scaling(b, &p);
    } else {
        send_blank(b, WEBPAGE_NO_FILE);
    }
}

static void send_for_gallery(struct webbody *b, const struct webpath *p)
{
    const struct webroute *r = b->route;
    const char *path = r->items[0]->manifest->files[p->first].path;
    const struct webpage_entry e = {.name = path, .type = webpath_type(path)};

    if (r->wants_view && is_paused(b, SPEED_UP)) {
        send_viewer(b, p->first, (struct webviewer){.is_paused = true});
    } else if (webpage_kind(&e) == WEBPAGE_JPEG && thumbchild_works()) {
        start_scaling(b, p);
    } else if (r->wants_view) {
        send_viewer(b, p->first,
                    (struct webviewer){.source = WEBVIEWER_ORIGINAL});
    } else {
        send_blank(b, WEBPAGE_NO_FILE);
    }
}

/* ---- Requests ----------------------------------------------------------- */

void webbody_answer(struct webbodies *all, struct webroute *r)
{
    struct webbody *b = r->response;
    struct webpath p;

    if (r->is_renewal) {
        webrenewal_answer(&all->renewals, r);
        return;
    }
    b->is_answered = true;
    b->limit.is_near = r->item_count > 0 && all->setup.is_direct &&
                       web_ratelimits_is_near(all->valves, r->address);
    if (b->x == NULL) {
        free_body(b);
    } else if (r->outcome == WEBROUTE_NO_LINK || atomic_load(&r->is_cut)) {
        fail(b, WEBPAGE_NO_LINK);
    } else if (r->outcome == WEBROUTE_UNAVAILABLE) {
        fail(b, WEBPAGE_UNAVAILABLE);
    } else if (r->outcome == WEBROUTE_TOO_MANY) {
        fail(b, r->wants_zip ? WEBPAGE_TOO_MANY : WEBPAGE_SEARCH_TOO_WIDE);
    } else if (r->outcome == WEBROUTE_NO_FILE) {
        fail(b, WEBPAGE_NO_FILE);
    } else if (asks_for(b, WEBWAIT_QUERY)) {
        send_readiness(b);
    } else if (r->outcome == WEBROUTE_GROUP) {
        send_folder(b, NULL);
    } else if (!webpath_find(r->items[0]->manifest, r->top, r->rest, &p)) {
        send_empty_folder(b);
    } else if (p.is_folder && asks_for(b, "thumb")) {
        b->cover.rest = p;
        try_next_cover(b);
    } else if (p.is_folder) {
        send_folder(b, &p);
    } else if (link_query_is_for_gallery(b->request, r, &p)) {
        send_for_gallery(b, &p);
    } else {
        send_file(b, &p);
    }
}

static void begin_request(struct webbodies *all, struct httpd_exchange *x,
                          struct httpreq *r, unsigned attempt)
{
    static const struct httpd_watch watch = {pump, on_gone};
    struct webroute *route = mem_calloc(1, sizeof *route);
    const char *rest = webpath_split(r->path, route->token);
    struct webbody *b;

    if (rest == NULL) {
        webrefusal_send(x, r, NULL, WEBPAGE_NO_LINK);
        free(route);
        return;
    }
    b = mem_alloc(sizeof *b);
    *b = (struct webbody){.all = all,
                          .x = x,
                          .request = r,
                          .route = route,
                          .status = 200,
                          .attempt = attempt,
                          .limit = {.on_turn = pump, .arg = b, .paced = x}};
    buf_init(&b->fields, FIELDS_MAX);
    LIST_INSERT_HEAD(&all->bodies, b, link);
    httpd_watch(x, &watch, b);
    route->path = mem_strdup(rest);
    route->address = mem_strdup(httpd_address(x));
    link_query_read(r, route);
    b->is_bad_search = !websearch_parse(r->query, &b->search);
    route->wants_search = b->search != NULL;
    route->response = b;
    all->setup.send(all->setup.arg, route);
}

void webbody_request(void *arg, struct httpd_exchange *x, struct httpreq *r)
{
    begin_request(arg, x, r, 1);
}

static void check_body(struct webbody *b)
{
    const struct webroute *r = b->renewed != NULL ? b->renewed : b->route;
    bool is_withheld = atomic_load(&r->is_withheld);
    bool has_begun = b->status == 0 || b->is_scaling;

    if (atomic_load(&r->is_cut) || (is_withheld && !has_begun)) {
        fail(b, WEBPAGE_NO_LINK);
    } else if ((is_withheld ||
                (atomic_load(&r->is_outdated) && b->status == 0)) &&
               b->renewal == NULL) {
        renew(b, 0);
    }
}

void webbodies_check(struct webbodies *all, struct budget *budget)
{
    for (struct webbody *b = LIST_FIRST(&all->bodies), *next; b != NULL;
         b = next) {
        next = LIST_NEXT(b, link);
        if (b->is_answered) {
            check_body(b);
        }
    }
    all->budget = budget;
    web_ratelimits_set_budget(all->valves, budget);
}

struct webbodies *webbodies_new(const struct webbodies_setup *setup)
{
    struct webbodies *all = mem_alloc(sizeof *all);

    *all =
        (struct webbodies){.setup = *setup,
                           .renewals = {setup->loop, setup->send, setup->arg},
                           .valves = web_ratelimits_new(setup->loop, SPEED_UP)};
    return all;
}

void webbodies_free(struct webbodies *all)
{
    for (struct webbody *b = LIST_FIRST(&all->bodies), *next; b != NULL;
         b = next) {
        next = LIST_NEXT(b, link);
        free_body(b);
    }
    web_ratelimits_free(all->valves);
    free(all);
}
