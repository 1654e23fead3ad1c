/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webpage.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "engine/front/web/webhtml.h"
#include "util/buf.h"
#include "util/mem.h"

/* We cannot scale photos down, so a phone gets only a few at a time. */
enum {
    GALLERY_PHOTOS = 12,
    THUMBNAILS_MAX = 6 * 1000 * 1000, /* bytes of all photos in a list */
    STREAM_ROWS = 64,                 /* of one part */
};

static bool has_type(const struct webpage_entry *e, const char *prefix)
{
    return !e->is_folder && e->type != NULL &&
           strncmp(e->type, prefix, strlen(prefix)) == 0;
}

static bool is_photo(const struct webpage_entry *e)
{
    return has_type(e, "image/");
}

static void put_download(const struct webhtml *w, const char *name)
{
    webhtml_url(w, "<a class=\"get\" href", name, "?download");
    buf_printf(w->out, " title=\"%s\" aria-label=\"%s: ", w->words->download,
               w->words->download);
    webhtml_text(w, name, strlen(name));
    webhtml_put(w, "\">");
    webhtml_icon(w, WEBHTML_DOWN);
    webhtml_put(w, "</a>");
}

static void put_row(const struct webhtml *w, const struct webpage_entry *e,
                    bool has_thumbnails)
{
    webhtml_url(w, "<li><a class=\"row\" href", e->name,
                e->is_folder ? "/" : "");
    if (has_thumbnails && is_photo(e)) {
        webhtml_url(w, "><img alt=\"\" loading=\"lazy\" src", e->name, "");
        webhtml_put(w, "><span>");
    } else {
        webhtml_put(w, e->is_folder ? "><i class=\"folder\">" : "><i>");
        webhtml_icon(w, e->is_folder            ? WEBHTML_FOLDER
                        : is_photo(e)           ? WEBHTML_PHOTO
                        : has_type(e, "video/") ? WEBHTML_FILM
                        : has_type(e, "audio/") ? WEBHTML_SOUND
                                                : WEBHTML_SHEET
                            "M9 13h6M9 17h4");
        webhtml_put(w, "</i><span>");
    }
    webhtml_name(w, e->name, strlen(e->name));
    webhtml_put(w, "<small>");
    if (e->is_folder) {
        webhtml_files(w, e->file_count);
    }
    webhtml_size(w, e->size);
    webhtml_put(w, e->mtime > 0 ? "<span> · </span><time>" : "<time>");
    webhtml_date(w, e->mtime);
    webhtml_put(w, "</time></small></span>");
    if (e->is_folder) {
        webhtml_icon(w, WEBHTML_RIGHT);
        webhtml_put(w, "</a>");
    } else {
        webhtml_put(w, "</a>");
        put_download(w, e->name);
    }
    webhtml_put(w, "\n");
}

static void put_photo(const struct webhtml *w, const struct webpage_entry *e)
{
    webhtml_url(w, "<figure><a href", e->name, "");
    webhtml_url(w, "><img loading=\"lazy\" src", e->name, "");
    webhtml_put(w, " alt=\"");
    webhtml_text(w, e->name, strlen(e->name));
    webhtml_put(w, "\"></a><figcaption>");
    webhtml_name(w, e->name, strlen(e->name));
    put_download(w, e->name);
    webhtml_put(w, "</figcaption></figure>\n");
}

/* Folders first; "2" before "10"; capitals of ASCII count last. */
static int compare_entries(const void *left, const void *right)
{
    const struct webpage_entry *a = left, *b = right;
    const char *x = a->name, *y = b->name;
    int order = b->is_folder - a->is_folder;

    while (order == 0 && *x != '\0' && *y != '\0') {
        size_t m = 0, n = 0;

        if (*x >= '0' && *x <= '9' && *y >= '0' && *y <= '9') {
            x += strspn(x, "0");
            y += strspn(y, "0");
            m = strspn(x, "0123456789");
            n = strspn(y, "0123456789");
            order = m != n ? (m < n ? -1 : 1) : memcmp(x, y, m);
        } else if (*x++ != *y++) {
            order = strncasecmp(x - 1, y - 1, 1);
        }
        x += m;
        y += n;
    }
    order = order != 0 ? order : (*x != '\0') - (*y != '\0');
    return order != 0 ? order : strcmp(a->name, b->name);
}

/* The part of a folder that one page shows. */
struct view {
    bool is_gallery;
    size_t page, pages; /* from 1 */
    size_t photos;
    uint64_t files, size; /* of all below the folder */
};

bool webpage_is_chosen(const char *query)
{
    return strncmp(query, "page=", 5) == 0 || strncmp(query, "photos=", 7) == 0;
}

static struct view view_of(const struct webpage *p)
{
    const char *query = p->query != NULL ? p->query : "";
    const char *number = strchr(query, '=');
    struct view v = {.page = 1};

    for (size_t i = 0; i < p->count; i++) {
        v.photos += is_photo(&p->entries[i]);
        v.files += p->entries[i].is_folder ? p->entries[i].file_count : 1;
        v.size += p->entries[i].size;
    }
    v.is_gallery = v.photos > 0 && strncmp(query, "photos=", 7) == 0;
    v.pages = v.is_gallery ? (v.photos + GALLERY_PHOTOS - 1) / GALLERY_PHOTOS
                           : (p->count + WEBPAGE_ROWS - 1) / WEBPAGE_ROWS;
    if (number != NULL && (v.is_gallery || strncmp(query, "page=", 5) == 0)) {
        v.page = strtoul(number + 1, NULL, 10);
        v.page = v.page > v.pages ? v.pages : v.page;
        v.page += v.page == 0;
    }
    return v;
}

/* A link to each folder above this one. */
static void put_parents(const struct webhtml *w, const struct webpage *p)
{
    const char *name = p->title, *rest = p->path;
    size_t length = strlen(name);

    webhtml_put(w, "<nav class=\"up\">");
    while (*rest != '\0') {
        webhtml_put(w, "<a href=\"../");
        for (const char *at = rest; *at != '\0'; at++) {
            webhtml_put(w, *at == '/' ? "../" : "");
        }
        webhtml_put(w, "\">");
        webhtml_icon(w, WEBHTML_LEFT);
        webhtml_name(w, name, length);
        webhtml_put(w, "</a>");
        name = rest;
        length = strcspn(rest, "/");
        rest += length + (rest[length] == '/');
    }
    webhtml_put(w, "</nav>");
}

static void put_header(const struct webhtml *w, const struct webpage *p,
                       const struct view *v)
{
    const char *last = strrchr(p->path, '/');
    const char *title = last != NULL       ? last + 1
                        : *p->path != '\0' ? p->path
                                           : p->title;

    webhtml_head(w, title);
    webhtml_put(w, "<header>");
    if (*p->path != '\0') {
        put_parents(w, p);
    }
    webhtml_put(w, "<h1>");
    webhtml_name(w, title, strlen(title));
    webhtml_put(w, "</h1><p>");
    webhtml_files(w, v->files);
    webhtml_size(w, v->size);
    if (p->left_out > 0) {
        webhtml_put(w, "</p><p><strong>");
        (void)webhtml_before(w, w->words->left_out);
        buf_printf(w->out, "%zu</strong>", p->left_out);
    }
    webhtml_put(w, "</p><nav class=\"do\">");
    if (v->is_gallery) {
        webhtml_button(w, "href=\"./\"", WEBHTML_LEFT, w->words->see_list);
    } else if (v->files > 0) {
        webhtml_button(w,
                       p->left_out > 0
                           ? "class=\"main\" href=\"./?zip=available\""
                           : "class=\"main\" href=\"./?zip\"",
                       WEBHTML_DOWN, w->words->zip);
    }
    if (!v->is_gallery && v->photos > 1) {
        webhtml_button(w, "href=\"./?photos=1\"", WEBHTML_PHOTO,
                       w->words->see_photos);
    }
    webhtml_put(w, "</nav></header>\n");
    webhtml_put(w, p->section != NULL ? p->section : "");
}

static bool affords_thumbnails(const struct webpage_entry *entries,
                               size_t count)
{
    uint64_t bytes = 0;

    for (size_t i = 0; i < count; i++) {
        bytes += is_photo(&entries[i]) ? entries[i].size : 0;
    }
    return bytes <= THUMBNAILS_MAX;
}

static void put_list(const struct webhtml *w, const struct webpage *p,
                     size_t page)
{
    size_t first = (page - 1) * WEBPAGE_ROWS, end = first + WEBPAGE_ROWS;
    bool has_thumbnails;

    end = end < p->count ? end : p->count;
    has_thumbnails = affords_thumbnails(p->entries + first, end - first);
    webhtml_put(w, "<ul>\n");
    for (size_t i = first; i < end; i++) {
        put_row(w, &p->entries[i], has_thumbnails);
    }
    webhtml_put(w, "</ul>");
}

static void put_pages(const struct webhtml *w, const struct view *v)
{
    const char *key = v->is_gallery ? "photos" : "page";

    webhtml_put(w, "<nav class=\"do pages\">");
    if (v->page > 1) {
        buf_printf(w->out, "<a rel=\"prev\" href=\"./?%s=%zu\">%s</a>", key,
                   v->page - 1, w->words->previous);
    } else {
        webhtml_put(w, "<span></span>");
    }
    buf_printf(w->out, "<p>%zu / %zu</p>", v->page, v->pages);
    if (v->page < v->pages) {
        buf_printf(w->out, "<a rel=\"next\" href=\"./?%s=%zu\">%s</a>", key,
                   v->page + 1, w->words->next);
    }
    webhtml_put(w, "</nav>");
}

void webpage_write(const struct webpage *page, struct buf *out)
{
    const struct webhtml w = {out, webpage_words_of(page->language)};
    const struct view v = view_of(page);

    put_header(&w, page, &v);
    webhtml_put(&w, "<main>");
    if (page->count == 0) {
        buf_printf(out, "<p class=\"none\">%s</p>", w.words->empty);
    } else {
        qsort(page->entries, page->count, sizeof *page->entries,
              compare_entries);
    }
    for (size_t i = 0, seen = 0; v.is_gallery && i < page->count; i++) {
        if (is_photo(&page->entries[i]) &&
            seen++ / GALLERY_PHOTOS == v.page - 1) {
            put_photo(&w, &page->entries[i]);
        }
    }
    if (!v.is_gallery && page->count > 0) {
        put_list(&w, page, v.page);
    }
    if (v.pages > 1) {
        put_pages(&w, &v);
    }
    webhtml_footer(&w, page->until);
}

struct webpage_stream {
    const struct webpage_words *words;
    const struct webpage_entry *entries;
    size_t count, next;
    int64_t until;
    bool has_thumbnails;
    struct buf header;
};

struct webpage_stream *webpage_stream_new(const struct webpage *page)
{
    struct webpage_stream *s = mem_alloc(sizeof *s);
    const struct webhtml w = {&s->header, webpage_words_of(page->language)};
    const struct view v = view_of(page);

    *s = (struct webpage_stream){
        .words = w.words,
        .entries = page->entries,
        .count = page->count,
        .until = page->until,
        .has_thumbnails = affords_thumbnails(page->entries, page->count)};
    qsort(page->entries, page->count, sizeof *page->entries, compare_entries);
    buf_init(&s->header, WEBPAGE_MAX);
    put_header(&w, page, &v);
    webhtml_put(&w, "<main><ul>\n");
    return s;
}

void webpage_stream_free(struct webpage_stream *s)
{
    if (s != NULL) {
        buf_close(&s->header);
        free(s);
    }
}

bool webpage_stream_next(struct webpage_stream *s, struct buf *out)
{
    const struct webhtml w = {out, s->words};

    if (s->next == 0) {
        buf_append(out, buf_head(&s->header), buf_length(&s->header));
    }
    for (size_t i = 0; i < STREAM_ROWS && s->next < s->count; i++) {
        put_row(&w, &s->entries[s->next++], s->has_thumbnails);
    }
    if (s->next == s->count) {
        webhtml_put(&w, "</ul>");
        webhtml_footer(&w, s->until);
    }
    return s->next < s->count;
}

uint64_t webpage_stream_size(const struct webpage_stream *s)
{
    struct webpage_stream trial = *s;
    struct buf part;
    uint64_t size = 0;

    buf_init(&part, WEBPAGE_MAX);
    for (bool has_more = true; has_more; buf_clear(&part)) {
        has_more = webpage_stream_next(&trial, &part);
        size += buf_length(&part);
    }
    buf_close(&part);
    return size;
}

bool webpage_can_play(const char *type)
{
    const struct webpage_entry e = {.type = type};

    return has_type(&e, "video/") || has_type(&e, "audio/");
}

void webpage_write_player(const struct webpage_entry *file,
                          const char *language, int64_t until, struct buf *out)
{
    const struct webhtml w = {out, webpage_words_of(language)};

    webhtml_head(&w, file->name);
    webhtml_put(&w, "<header><h1>");
    webhtml_name(&w, file->name, strlen(file->name));
    webhtml_put(&w, "</h1><p>");
    webhtml_size(&w, file->size);
    webhtml_put(&w, "</p></header>\n<main>");
    webhtml_put(
        &w,
        has_type(file, "video/")
            ? "<video controls playsinline preload=\"metadata\" "
              "src=\"?play\"></video>"
            : "<audio controls preload=\"metadata\" src=\"?play\"></audio>");
    webhtml_put(&w, "<nav class=\"do\">");
    webhtml_button(&w, "class=\"main\" href=\"?download\"", WEBHTML_DOWN,
                   w.words->download);
    buf_printf(out, "</nav><p>%s</p>", w.words->cannot_play);
    webhtml_footer(&w, until);
}

void webpage_write_problem(enum webpage_problem problem, const char *language,
                           struct buf *out)
{
    const struct webhtml w = {out, webpage_words_of(language)};

    webhtml_head(&w, w.words->problems[problem].title);
    webhtml_put(&w, "<main class=\"none\"><i>");
    webhtml_icon(&w, WEBHTML_NOTICE);
    buf_printf(out, "</i><h1>%s</h1><p>%s</p></main></html>\n",
               w.words->problems[problem].title,
               w.words->problems[problem].text);
}
