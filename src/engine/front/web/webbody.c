/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webbody.h"

#include <stdlib.h>
#include <string.h>

#include "engine/front/web/thumbchild.h"
#include "engine/front/web/webform.h"
#include "engine/front/web/webhtml.h"
#include "engine/front/web/webinbox.h"
#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webrenewal.h"
#include "engine/front/web/webroute.h"
#include "engine/front/web/websource.h"
#include "engine/front/web/webthumb.h"
#include "engine/front/web/web_ratelimit.h"
#include "engine/front/web/webviewer.h"
#include "engine/front/web/webzip.h"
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
    LOOK_MS = 10000, /* then a ZIP begins without a look at further items */
};
_Static_assert(WEBROUTE_ITEMS_MAX == 10000, "webpage_words.c names it");

/* no-cache: a browser asks again, so an ended link shows nothing more. */
#define FIELDS                             \
    "X-Content-Type-Options: nosniff\r\n"  \
    "Referrer-Policy: no-referrer\r\n"     \
    "X-Robots-Tag: noindex, nofollow\r\n"  \
    "Cache-Control: private, no-cache\r\n" \
    "Content-Security-Policy: "
#define PAGE_VARY "\r\nVary: Accept, Accept-Language\r\n"
#define PAGE_FIELDS FIELDS WEBPAGE_POLICY PAGE_VARY
#define PAGE_TYPE "text/html; charset=utf-8"
#define FILE_VARY "\r\nVary: Accept, User-Agent\r\n"
#define ATTACHMENT_FIELDS FIELDS "sandbox; default-src 'none'" FILE_VARY
/* A browser's viewer loads the file again, from the same origin. */
#define INLINE_POLICY                                                      \
    "; default-src 'none'; img-src 'self' data: blob:; media-src 'self'; " \
    "style-src 'unsafe-inline'" FILE_VARY
#define INLINE_FIELDS FIELDS "sandbox allow-same-origin" INLINE_POLICY
/* WebKit's player is a script. default-src still forbids all others. */
#define PLAYED_FIELDS \
    FIELDS "sandbox allow-same-origin allow-scripts" INLINE_POLICY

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
    struct buf scaled; /* what is left to send in place of the file */

    struct zip *zip;
    struct webzip *layout;
    size_t looked; /* items that were looked at before the head */
    int64_t look_until_ms;

    struct webpage_stream *list;   /* of which `left` bytes are to come */
    struct webpage_entry *entries; /* of a folder; a group's are the route's */
    size_t entry_count;            /* of either */
};

struct webbodies {
    struct webbodies_setup setup;
    struct webrenewal_host renewals;
    LIST_HEAD(, webbody) bodies;
    struct web_ratelimits *valves;
};

static void pump(void *arg);
static void pump_scaling(struct webbody *b);

static bool asks_for(const struct webbody *b, const char *query)
{
    return strcmp(b->request->query, query) == 0;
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
    if (b->entries != NULL) {
        webpath_free_list(b->entries, b->entry_count);
    }
    buf_close(&b->fields);
    buf_close(&b->scaled);
    webzip_free(b->layout);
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

static const char *language(const struct httpreq *r)
{
    return webpage_languages[httpfield_language(r, webpage_languages,
                                                WEBPAGE_LANGUAGES)];
}

static void send_problem(struct httpd_exchange *x, const struct httpreq *r,
                         enum webpage_problem problem)
{
    struct buf page;

    buf_init(&page, WEBPAGE_MAX);
    webpage_write_problem(problem, language(r), &page);
    httpd_answer(x,
                 problem == WEBPAGE_UNAVAILABLE || problem == WEBPAGE_PAUSED
                     ? 503
                 : problem == WEBPAGE_TOO_MANY ? 403
                                               : 404,
                 PAGE_TYPE, PAGE_FIELDS, buf_head(&page), buf_length(&page));
    buf_close(&page);
}

/* Once the head has left, all that can be done is to break off. */
static void fail(struct webbody *b, enum webpage_problem problem)
{
    if (b->status == 0) {
        finish(b);
    } else {
        send_problem(b->x, b->request, problem);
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
            &(struct websource_setup){.group = b->route->group,
                                      .listing = &item->listing,
                                      .publisher = item->publisher,
                                      .manifest = item->manifest,
                                      .path = path,
                                      .is_patient = b->status == 0,
                                      .is_background = asks_for(b, "thumb"),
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

/* Send the head if it may become whole. False: not yet, or `b` is gone. */
static bool begin_zip(struct webbody *b)
{
    while (b->looked < b->route->item_count &&
           (b->source != NULL ||
            loop_now_ms(b->all->setup.loop) < b->look_until_ms)) {
        int rv;

        open_item(b, b->looked, webzip_scope(b->layout, b->looked));
        rv = websource_look(b->source, b->route->changed[b->looked]);
        if (rv < 0) {
            if (rv != P2P_EAGAIN) {
                fail_read(b, rv);
            }
            return false;
        }
        close_item(b);
        b->looked++;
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

/* Of the whole group with NULL. */
static void send_zip(struct webbody *b, const struct webpath *p,
                     const char *title)
{
    const struct webroute *r = b->route;
    char *name = mem_printf("%s.zip", title);

    b->layout =
        webzip_new(r, p, strstr(b->request->user_agent, "Windows") != NULL);
    b->zip = webzip_start(b->layout);
    b->type = "application/zip";
    b->length = zip_size(b->zip);
    (void)buf_append_text(&b->fields, ATTACHMENT_FIELDS);
    (void)httpfield_add_disposition(&b->fields, b->request, false, name);
    free(name);
    if (strcmp(b->request->method, "HEAD") != 0) {
        b->look_until_ms = loop_now_ms(b->all->setup.loop) + LOOK_MS;
        start(b, r->item_count);
    } else {
        (void)send_head(b);
        finish(b);
    }
}

/* ---- What was asked for ------------------------------------------------- */

static char *form_of(const struct webbody *b)
{
    const struct webinbox *inbox = b->route->upload.inbox;

    return webform_html(&(struct webform){
        language(b->request), webinbox_owner(inbox),
        webinbox_totals(inbox).quota, b->route->upload.is_watched});
}

/* As httpd_begin(). */
static bool begin_page(const struct webbody *b, uint64_t length,
                       const char *script)
{
    char *more = webhtml_script_policy(script);
    char *fields = mem_printf(FIELDS WEBPAGE_POLICY "%s" PAGE_VARY, more);
    bool has_body = httpd_begin(b->x, 200, PAGE_TYPE, length, fields);

    free(fields);
    free(more);
    return has_body;
}

/* Closes `page`. */
static void send_html(struct webbody *b, struct buf *page, const char *script)
{
    if (begin_page(b, buf_length(page), script)) {
        httpd_write(b->x, buf_head(page), buf_length(page));
        atomic_fetch_add(&b->route->sent, buf_length(page));
    }
    buf_close(page);
    finish(b);
}

/* A browser's own page for a film that it cannot decode offers no way on. */
static bool wants_player(const struct httpreq *r, const char *type)
{
    return webpage_can_play(type) && httpfield_is_browser(r) &&
           r->range[0] == '\0' && strcmp(r->query, "download") != 0 &&
           strcmp(r->query, "play") != 0;
}

static void send_player(struct webbody *b, const struct webpage_entry *file)
{
    struct buf page;

    buf_init(&page, WEBPAGE_MAX);
    webpage_write_player(file, language(b->request), b->route->until, &page);
    send_html(b, &page, NULL);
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

    if (wants_player(b->request, type)) {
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
    (void)buf_append_text(&b->fields, !is_inline ? ATTACHMENT_FIELDS
                                      : webpage_can_play(type) ? PLAYED_FIELDS
                                                               : INLINE_FIELDS);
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
    if (begin_page(b, b->left, page->section != NULL ? webform_script : NULL)) {
        cut_oldest(b);
        pump_list(b);
    } else {
        finish(b);
    }
}

/* A program that copies a folder does not look for a next page. */
static void send_page(struct webbody *b, const char *title,
                      struct webpage_entry *entries, size_t left_out)
{
    size_t length = strlen(b->route->path);
    char *path = mem_strndup(b->route->path + 1, length > 1 ? length - 2 : 0);
    char *form = b->route->upload.inbox != NULL ? form_of(b) : NULL;
    const struct webpage page = {
        .language = language(b->request),
        .title = title,
        .path = path,
        .section = form,
        .until = b->route->until,
        .query = b->request->query,
        .entries = entries,
        .count = b->entry_count,
        .left_out = left_out,
        .sharer = b->route->item_count > 0 ? b->route->items[0]->publisher
                                           : b->route->maker,
        .holds_downloads = b->route->is_at_home &&
                           strstr(b->request->user_agent, "Chrome/") != NULL,
        .can_scale = thumbchild_works(),
        .is_for_browser = httpfield_is_browser(b->request)};

    if (page.count > WEBPAGE_ROWS && !page.is_for_browser &&
        !webpage_is_chosen(page.query)) {
        send_list(b, &page);
    } else {
        struct buf html;

        buf_init(&html, WEBPAGE_MAX);
        webpage_write(&page, &html);
        send_html(b, &html, form != NULL ? webform_script : NULL);
    }
    free(form);
    free(path);
}

/* Relative, because a proxy may have put a prefix before the token. */
static void add_slash(struct webbody *b)
{
    char *name = httpfield_encode(strrchr(b->request->path, '/') + 1);

    (void)buf_printf(&b->fields, PAGE_FIELDS "Location: ./%s/\r\n", name);
    free(name);
    b->status = 302;
    b->type = PAGE_TYPE;
    (void)send_head(b);
    finish(b);
}

/* The group's top with NULL. */
static void send_folder(struct webbody *b, const struct webpath *p)
{
    const struct webroute *r = b->route;
    const struct manifest *m = p != NULL ? r->items[0]->manifest : NULL;
    struct webpath top;
    char *title;

    if (!r->wants_zip && strrchr(b->request->path, '/')[1] != '\0') {
        add_slash(b);
        return;
    }
    if (p != NULL && r->wants_zip) {
        title = webpath_name(m, p);
    } else if (!r->is_of_group && webpath_find(m, r->top, "", &top)) {
        title = webpath_name(m, &top);
    } else {
        title = mem_strdup(r->group);
    }
    if (r->wants_zip) {
        send_zip(b, p, title);
    } else if (p == NULL) {
        b->entry_count = r->entry_count;
        send_page(b, title, r->entries, r->left_out);
    } else {
        b->entries = webpath_list(m, p, r->changed[0], &b->entry_count);
        send_page(b, title, b->entries,
                  r->changed[0] == NULL
                      ? 0
                      : bitfield_count_range(r->changed[0], (uint32_t)p->first,
                                             (uint32_t)(p->first + p->count)));
    }
    free(title);
}

/* ---- The gallery -------------------------------------------------------- */

static void send_viewer(struct webbody *b, size_t file,
                        enum webviewer_source source, uint32_t taken)
{
    const struct webroute *r = b->route;
    const struct manifest *m = r->items[0]->manifest;
    const struct webviewer v = {
        strrchr(b->request->path, '/') + 1, source,
        m->files[file].has_mtime ? m->files[file].mtime : 0, taken};
    struct webpage page = {.language = language(b->request),
                           .entries = r->entries,
                           .count = r->entry_count};
    struct buf html;

    if (m->is_directory) {
        const struct webpath folder = webpath_parent(m, file);

        page.entries = b->entries =
            webpath_list(m, &folder, r->changed[0], &b->entry_count);
        page.count = b->entry_count;
    }
    buf_init(&html, WEBPAGE_MAX);
    if (webviewer_write(&page, &v, &html)) {
        send_html(b, &html, webviewer_script);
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

/* Browsers draw it whatever the status, so a tile shows its name and no sign of
 * a broken picture. */
static void send_blank(struct webbody *b, int status)
{
    static const char blank[] = "<svg xmlns=\"http://www.w3.org/2000/svg\"/>";

    httpd_answer(b->x, status, "image/svg+xml", ATTACHMENT_FIELDS, blank,
                 sizeof blank - 1);
    free_body(b);
}

/* `code` is of webthumb_read(). */
static void end_scaling(struct webbody *b, int code, uint32_t taken)
{
    webthumb_free(b->thumb);
    b->thumb = NULL;
    b->is_scaling = false;
    if (b->route->wants_view) {
        send_viewer(b, b->file,
                    code == 0             ? WEBVIEWER_SCALED
                    : code == P2P_ENOTSUP ? WEBVIEWER_ORIGINAL
                                          : WEBVIEWER_NONE,
                    taken);
    } else if (code == 0) {
        send_scaled(b);
    } else if (code == P2P_ENOTSUP && b->left <= WEBPAGE_SMALL_PICTURE) {
        buf_clear(&b->fields); /* such as a PNG that is named .jpg */
        send_file(b, &b->scope);
    } else {
        send_blank(b, code == P2P_EINVAL || code == P2P_ENOTSUP ? 404 : 503);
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
                .on_ready = pump,
                .arg = b});
    }
    rv = b->thumb != NULL ? webthumb_read(b->thumb, &b->scaled, &taken)
                          : P2P_EVERIFY;
    if (rv == P2P_ECANCELED || rv == P2P_EBUSY) { /* perhaps by a new version */
        renew(b, rv);
    } else if (rv == WEBSOURCE_EPAUSED) {
        fail_read(b, rv);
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
    (void)buf_printf(&b->fields, INLINE_FIELDS "ETag: %s\r\n", etag);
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

static void send_cover(struct webbody *b, struct webpath *p)
{
    if (thumbchild_works() && webpath_find_cover(b->route->items[0]->manifest,
                                                 b->route->changed[0], p)) {
        start_scaling(b, p);
    } else {
        send_blank(b, 404);
    }
}

/* False: the request is for the file itself. */
static bool send_for_gallery(struct webbody *b, const struct webpath *p)
{
    const struct webroute *r = b->route;
    const struct manifest *m = r->items[0]->manifest;
    const char *path = m->files[p->first].path;
    const struct webpage_entry e = {.name = path, .type = webpath_type(path)};
    /* A link to one file must not name its neighbours. */
    bool covers_folder =
        m->is_directory ? p->length > strlen(r->top) : r->is_of_group;

    if (r->wants_view ? !covers_folder || !webpage_has_tile(&e)
                      : !asks_for(b, "thumb") && !asks_for(b, "screen")) {
        return false;
    }
    if (webpage_kind(&e) == WEBPAGE_JPEG && thumbchild_works()) {
        start_scaling(b, p);
    } else if (r->wants_view) {
        send_viewer(b, p->first, WEBVIEWER_ORIGINAL, 0);
    } else {
        send_blank(b, 404);
    }
    return true;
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
        fail(b, WEBPAGE_TOO_MANY);
    } else if (r->outcome == WEBROUTE_GROUP) {
        send_folder(b, NULL);
    } else if (r->outcome == WEBROUTE_NO_FILE ||
               !webpath_find(r->items[0]->manifest, r->top, r->rest, &p)) {
        fail(b, WEBPAGE_NO_FILE);
    } else if (p.is_folder && asks_for(b, "thumb")) {
        send_cover(b, &p);
    } else if (p.is_folder) {
        send_folder(b, &p);
    } else if (!send_for_gallery(b, &p)) {
        send_file(b, &p);
    }
}

/* A folder's plain ?zip is whole or refused: a script sees no page that could
 * tell it what is missing. Its lists are whole too, or a mirror would delete
 * its copy of a changed file. Only excluded files are always left out. */
static void read_wishes(const struct httpreq *r, struct webroute *route)
{
    bool wants_whole = strcmp(r->query, "zip") == 0;

    route->wants_zip = wants_whole || strcmp(r->query, "zip=available") == 0;
    route->wants_view = strcmp(r->query, "view") == 0;
    route->omits_changed =
        route->wants_zip
            ? !wants_whole
            : route->wants_view || ((httpfield_is_browser(r) ||
                                     strcmp(r->query, "thumb") == 0) &&
                                    strrchr(r->path, '/')[1] == '\0');
}

void webbody_request(void *arg, struct httpd_exchange *x, struct httpreq *r)
{
    static const struct httpd_watch watch = {pump, on_gone};
    struct webbodies *all = arg;
    struct webroute *route = mem_calloc(1, sizeof *route);
    const char *rest = webpath_split(r->path, route->token);
    struct webbody *b;

    if (rest == NULL) {
        send_problem(x, r, WEBPAGE_NO_LINK);
        free(route);
        return;
    }
    b = mem_alloc(sizeof *b);
    *b = (struct webbody){.all = all,
                          .x = x,
                          .request = r,
                          .route = route,
                          .status = 200,
                          .limit = {.on_turn = pump, .arg = b, .paced = x}};
    buf_init(&b->fields, FIELDS_MAX);
    LIST_INSERT_HEAD(&all->bodies, b, link);
    httpd_watch(x, &watch, b);
    route->path = mem_strdup(rest);
    route->address = mem_strdup(httpd_address(x));
    read_wishes(r, route);
    route->response = b;
    all->setup.send(all->setup.arg, route);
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
