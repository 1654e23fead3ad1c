/* SPDX-License-Identifier: MIT */
/* Foreign text reaches the page through put_text() and put_url() alone. */
#include "config.h"

#include "engine/front/web/webpage.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "util/buf.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/httpfield.h"

/* We cannot scale photos down, so a phone gets only a few at a time. */
enum {
    GALLERY_PHOTOS = 12,
    THUMBNAILS_MAX = 6 * 1000 * 1000, /* bytes of all photos in a list */
    STREAM_ROWS = 64,                 /* of one part */
};

static const char style[] =
    ":root{color-scheme:light dark;--back:#f6f5f1;--card:#fff;--text:#1d232a;"
    "--dim:#5b646e;--line:#e5e3dc;--accent:#0b6b62;--on:#fff;--tint:#e3f1ee}"
    "@media(prefers-color-scheme:dark){:root{--back:#14171a;--card:#1e2226;"
    "--text:#e9ecee;--dim:#a0a9b2;--line:#30363c;--accent:#6fd3c5;"
    "--on:#06302b;--tint:#1f3634}}"
    "*{box-sizing:border-box;margin:0}"
    "body{max-width:50rem;margin:auto;padding:clamp(1.5rem,6vw,3.5rem) 1rem;"
    "background:var(--back);color:var(--text);font:1.0625rem/1.4 system-ui,"
    "Roboto,sans-serif;overflow-wrap:anywhere;-webkit-text-size-adjust:100%}"
    "a{color:var(--accent);text-decoration:none}"
    "a:focus-visible{outline:2px solid var(--text);outline-offset:-2px}"
    "h1{font-size:clamp(1.6rem,5vw,2.1rem);line-height:1.2;margin:.2rem 0}"
    "p,small,footer{color:var(--dim)}small,footer{font-size:.9rem}"
    "svg{flex:none;width:1.5rem;height:1.5rem;fill:none;stroke:currentColor;"
    "stroke-width:1.8;stroke-linecap:round;stroke-linejoin:round}"
    "nav{display:flex;flex-wrap:wrap;align-items:center}"
    ".up a{display:flex;align-items:center;min-height:2.25rem;"
    "padding-right:.6rem;font-weight:500}.up{margin:-.5rem 0 .4rem -.4rem}"
    ".do{gap:.6rem;margin:1.25rem 0}"
    ".do a{display:flex;flex:auto;gap:.5rem;align-items:center;"
    "justify-content:center;min-height:3.1rem;padding:.5rem 1.25rem;"
    "border-radius:.8rem;background:var(--tint);font-weight:600}"
    ".do .main{background:var(--accent);color:var(--on)}"
    ".pages{display:grid;grid-template-columns:1fr auto 1fr}"
    ".pages a{padding:.5rem}.pages p{grid-area:1/2;padding:0 .4rem}"
    "ul,.none{padding:0;border:1px solid var(--line);border-radius:1rem;"
    "background:var(--card);overflow:hidden}"
    "li{display:flex}li+li{border-top:1px solid var(--line)}"
    "li>a{display:flex;align-items:center}"
    ".row{flex:1;min-width:0;gap:.8rem;padding:.7rem 0 .7rem .8rem;"
    "color:inherit}.row>span{flex:1;min-width:0}.row small{display:block}"
    "time{white-space:nowrap}"
    "i,.row img{flex:none;display:grid;place-items:center;width:2.9rem;"
    "height:2.9rem;border-radius:.7rem;background:var(--tint);"
    "color:var(--accent);object-fit:cover}"
    ".folder{background:#e9a82329;color:#bd7d08}"
    ".get{padding:0 1rem}.row>svg{margin:0 1rem 0 .2rem;color:var(--dim)}"
    "figure{margin:1rem 0;border:1px solid var(--line);border-radius:1rem;"
    "background:var(--card);overflow:hidden}"
    "figure img{display:block;width:100%;aspect-ratio:auto 4/3;"
    "max-height:85vh;object-fit:contain}"
    "video,audio{display:block;width:100%;margin-top:1.25rem}"
    "video{max-height:70vh;border-radius:1rem;background:#000}"
    "figcaption{display:flex;align-items:center;padding-left:1rem;"
    "justify-content:space-between}figure .get{display:flex;padding:.8rem 1rem}"
    ".none{padding:3rem 1.5rem;margin-top:1.25rem;text-align:center}"
    ".none i{margin:0 auto 1rem}.none h1{font-size:1.5rem;margin-bottom:.6rem}"
    "footer{margin-top:1.5rem;text-align:center}footer p{margin:.3rem 0}"
    "footer p,.none *{text-wrap:balance}"
    "@media(max-width:39.99rem){.folder+span small *{display:none}}"
    "@media(hover:hover){li>a:hover{background:var(--tint)}"
    "nav a:hover{text-decoration:underline}}"
    "@media(min-width:40rem){.do a{flex:none}.row>span{display:flex;gap:1rem;"
    "align-items:center;justify-content:space-between}"
    ".row small{display:flex;flex:none;text-align:right}small "
    "span{display:none}"
    "time{width:8.5rem}}";

/* Paths of SVG, 24 units square. */
#define SHEET "M14 3H7a2 2 0 0 0-2 2v14a2 2 0 0 0 2 2h10a2 2 0 0 0 2-2V8zv5h5"
#define FRAME \
    "M5 4h14a2 2 0 0 1 2 2v12a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2V6a2 2 0 0 1 2-2"
#define FOLDER                                                            \
    "M3 7a2 2 0 0 1 2-2h4l2 3h8a2 2 0 0 1 2 2v7a2 2 0 0 1-2 2H5a2 2 0 0 " \
    "1-2-2z"
#define PHOTO FRAME "M3 17l5-5 4 4 3-3 6 5M16 8.5a.5.5 0 1 0 .01 0"
#define FILM FRAME "M10 9v6l5-3z"
#define SOUND "M9 17V6l11-2v11a3 3 0 1 1 0-.1M9 17a3 3 0 1 1 0-.1"
#define DOWN "M12 4v11m-5-4 5 5 5-5M5 20h14"
#define LEFT "M15 6l-6 6 6 6"
#define RIGHT "M9 6l6 6-6 6"
#define NOTICE "M12 3a9 9 0 1 0 .01 0M12 8v5m0 3v.1"

struct html {
    struct buf *out;
    const struct webpage_words *words;
};

static void put(const struct html *w, const char *html)
{
    buf_append_text(w->out, html);
}

static void put_text(const struct html *w, const char *text, size_t length)
{
    char *safe = text_safe(text, length);

    for (const char *at = safe; *at != '\0'; at++) {
        if (strchr("<>&\"'", *at) != NULL) {
            buf_printf(w->out, "&#%d;", *at);
        } else {
            buf_append(w->out, at, 1);
        }
    }
    free(safe);
}

/* Isolated, so that a name in Arabic does not reorder what is around it. */
static void put_name(const struct html *w, const char *name, size_t length)
{
    put(w, "<bdi>");
    put_text(w, name, length);
    put(w, "</bdi>");
}

static void put_url(const struct html *w, const char *before, const char *name,
                    const char *after)
{
    char *encoded = httpfield_encode(name);

    buf_printf(w->out, "%s=\"./%s%s\"", before, encoded, after);
    free(encoded);
}

static void put_icon(const struct html *w, const char *path)
{
    buf_printf(w->out,
               "<svg viewBox=\"0 0 24 24\" aria-hidden=\"true\">"
               "<path d=\"%s\"/></svg>",
               path);
}

/* Write `phrase` up to its '%', and return what follows that. */
static const char *put_before(const struct html *w, const char *phrase)
{
    size_t length = strcspn(phrase, "%");

    buf_append(w->out, phrase, length);
    return phrase + length + (phrase[length] != '\0');
}

static void put_files(const struct html *w, uint64_t count)
{
    const char *rest = put_before(w, webpage_words_files(w->words, count));
    uint64_t unit = 1;

    while (count / unit >= 1000) {
        unit *= 1000;
    }
    buf_printf(w->out, "%" PRIu64, count / unit);
    while ((unit /= 1000) > 0) {
        buf_printf(w->out, "%s%03" PRIu64, w->words->thousands,
                   count / unit % 1000);
    }
    buf_printf(w->out, "%s · ", rest);
}

/* In units of 1000, as phones show them. */
static void put_size(const struct html *w, uint64_t bytes)
{
    static const char *const units[] = {"B",  "kB", "MB", "GB",
                                        "TB", "PB", "EB"};
    double value = (double)bytes;
    size_t unit = 0;

    for (; value >= 999.5; unit++) {
        value /= 1000;
    }
    if (unit > 0 && value < 9.95) {
        int tenths = (int)(value * 10 + 0.5);

        buf_printf(w->out, "%d%c%d", tenths / 10, w->words->point, tenths % 10);
    } else {
        buf_printf(w->out, "%.0f", value);
    }
    buf_printf(w->out, "&nbsp;%s", units[unit]);
}

static void put_date(const struct html *w, int64_t seconds)
{
    time_t when = (time_t)seconds;
    struct tm t;

    if (seconds <= 0 || localtime_r(&when, &t) == NULL || t.tm_year > 8000) {
        return;
    }
    for (const char *at = w->words->date; *at != '\0'; at++) {
        if (*at != '%') {
            buf_append(w->out, at, 1);
        } else if (*++at == 'm') {
            put(w, w->words->months[t.tm_mon]);
        } else {
            buf_printf(w->out, "%d", *at == 'd' ? t.tm_mday : t.tm_year + 1900);
        }
    }
}

static void put_head(const struct html *w, const char *title)
{
    buf_printf(w->out,
               "<!DOCTYPE html>\n<html lang=\"%s\"><meta charset=\"utf-8\">"
               "<meta name=\"viewport\" content=\"width=device-width,"
               "initial-scale=1\"><meta name=\"referrer\" "
               "content=\"no-referrer\"><link rel=\"icon\" href=\"data:,\">"
               "<title>",
               w->words->tag);
    put_text(w, title, strlen(title));
    buf_printf(w->out, "</title>\n<style>%s</style>\n", style);
}

static bool has_type(const struct webpage_entry *e, const char *prefix)
{
    return !e->is_folder && e->type != NULL &&
           strncmp(e->type, prefix, strlen(prefix)) == 0;
}

static bool is_photo(const struct webpage_entry *e)
{
    return has_type(e, "image/");
}

static void put_download(const struct html *w, const char *name)
{
    put_url(w, "<a class=\"get\" href", name, "?download");
    buf_printf(w->out, " title=\"%s\" aria-label=\"%s: ", w->words->download,
               w->words->download);
    put_text(w, name, strlen(name));
    put(w, "\">");
    put_icon(w, DOWN);
    put(w, "</a>");
}

static void put_row(const struct html *w, const struct webpage_entry *e,
                    bool has_thumbnails)
{
    put_url(w, "<li><a class=\"row\" href", e->name, e->is_folder ? "/" : "");
    if (has_thumbnails && is_photo(e)) {
        put_url(w, "><img alt=\"\" loading=\"lazy\" src", e->name, "");
        put(w, "><span>");
    } else {
        put(w, e->is_folder ? "><i class=\"folder\">" : "><i>");
        put_icon(w, e->is_folder            ? FOLDER
                    : is_photo(e)           ? PHOTO
                    : has_type(e, "video/") ? FILM
                    : has_type(e, "audio/") ? SOUND
                                            : SHEET "M9 13h6M9 17h4");
        put(w, "</i><span>");
    }
    put_name(w, e->name, strlen(e->name));
    put(w, "<small>");
    if (e->is_folder) {
        put_files(w, e->file_count);
    }
    put_size(w, e->size);
    put(w, e->mtime > 0 ? "<span> · </span><time>" : "<time>");
    put_date(w, e->mtime);
    put(w, "</time></small></span>");
    if (e->is_folder) {
        put_icon(w, RIGHT);
        put(w, "</a>");
    } else {
        put(w, "</a>");
        put_download(w, e->name);
    }
    put(w, "\n");
}

static void put_photo(const struct html *w, const struct webpage_entry *e)
{
    put_url(w, "<figure><a href", e->name, "");
    put_url(w, "><img loading=\"lazy\" src", e->name, "");
    put(w, " alt=\"");
    put_text(w, e->name, strlen(e->name));
    put(w, "\"></a><figcaption>");
    put_name(w, e->name, strlen(e->name));
    put_download(w, e->name);
    put(w, "</figcaption></figure>\n");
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
static void put_parents(const struct html *w, const struct webpage *p)
{
    const char *name = p->title, *rest = p->path;
    size_t length = strlen(name);

    put(w, "<nav class=\"up\">");
    while (*rest != '\0') {
        put(w, "<a href=\"../");
        for (const char *at = rest; *at != '\0'; at++) {
            put(w, *at == '/' ? "../" : "");
        }
        put(w, "\">");
        put_icon(w, LEFT);
        put_name(w, name, length);
        put(w, "</a>");
        name = rest;
        length = strcspn(rest, "/");
        rest += length + (rest[length] == '/');
    }
    put(w, "</nav>");
}

static void put_button(const struct html *w, const char *attributes,
                       const char *icon, const char *label)
{
    buf_printf(w->out, "<a %s>", attributes);
    put_icon(w, icon);
    buf_printf(w->out, "%s</a>", label);
}

static void put_header(const struct html *w, const struct webpage *p,
                       const struct view *v)
{
    const char *last = strrchr(p->path, '/');
    const char *title = last != NULL       ? last + 1
                        : *p->path != '\0' ? p->path
                                           : p->title;

    put_head(w, title);
    put(w, "<header>");
    if (*p->path != '\0') {
        put_parents(w, p);
    }
    put(w, "<h1>");
    put_name(w, title, strlen(title));
    put(w, "</h1><p>");
    put_files(w, v->files);
    put_size(w, v->size);
    if (p->left_out > 0) {
        put(w, "</p><p><strong>");
        (void)put_before(w, w->words->left_out);
        buf_printf(w->out, "%zu</strong>", p->left_out);
    }
    put(w, "</p><nav class=\"do\">");
    if (v->is_gallery) {
        put_button(w, "href=\"./\"", LEFT, w->words->see_list);
    } else if (v->files > 0) {
        put_button(w, "class=\"main\" href=\"./?zip\"", DOWN, w->words->zip);
    }
    if (!v->is_gallery && v->photos > 1) {
        put_button(w, "href=\"./?photos=1\"", PHOTO, w->words->see_photos);
    }
    put(w, "</nav></header>\n");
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

static void put_list(const struct html *w, const struct webpage *p, size_t page)
{
    size_t first = (page - 1) * WEBPAGE_ROWS, end = first + WEBPAGE_ROWS;
    bool has_thumbnails;

    end = end < p->count ? end : p->count;
    has_thumbnails = affords_thumbnails(p->entries + first, end - first);
    put(w, "<ul>\n");
    for (size_t i = first; i < end; i++) {
        put_row(w, &p->entries[i], has_thumbnails);
    }
    put(w, "</ul>");
}

static void put_pages(const struct html *w, const struct view *v)
{
    const char *key = v->is_gallery ? "photos" : "page";

    put(w, "<nav class=\"do pages\">");
    if (v->page > 1) {
        buf_printf(w->out, "<a rel=\"prev\" href=\"./?%s=%zu\">%s</a>", key,
                   v->page - 1, w->words->previous);
    } else {
        put(w, "<span></span>");
    }
    buf_printf(w->out, "<p>%zu / %zu</p>", v->page, v->pages);
    if (v->page < v->pages) {
        buf_printf(w->out, "<a rel=\"next\" href=\"./?%s=%zu\">%s</a>", key,
                   v->page + 1, w->words->next);
    }
    put(w, "</nav>");
}

static void put_footer(const struct html *w, int64_t until)
{
    put(w, "</main>\n<footer>");
    if (until > 0) {
        const char *rest;

        put(w, "<p>");
        rest = put_before(w, w->words->until);
        put_date(w, until);
        buf_printf(w->out, "%s</p>", rest);
    }
    buf_printf(w->out, "<p>%s</p></footer></html>\n", w->words->origin);
}

void webpage_write(const struct webpage *page, struct buf *out)
{
    const struct html w = {out, webpage_words_of(page->language)};
    const struct view v = view_of(page);

    put_header(&w, page, &v);
    put(&w, "<main>");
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
    put_footer(&w, page->until);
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
    const struct html w = {&s->header, webpage_words_of(page->language)};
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
    put(&w, "<main><ul>\n");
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
    const struct html w = {out, s->words};

    if (s->next == 0) {
        buf_append(out, buf_head(&s->header), buf_length(&s->header));
    }
    for (size_t i = 0; i < STREAM_ROWS && s->next < s->count; i++) {
        put_row(&w, &s->entries[s->next++], s->has_thumbnails);
    }
    if (s->next == s->count) {
        put(&w, "</ul>");
        put_footer(&w, s->until);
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
    const struct html w = {out, webpage_words_of(language)};

    put_head(&w, file->name);
    put(&w, "<header><h1>");
    put_name(&w, file->name, strlen(file->name));
    put(&w, "</h1><p>");
    put_size(&w, file->size);
    put(&w, "</p></header>\n<main>");
    put(&w,
        has_type(file, "video/")
            ? "<video controls playsinline preload=\"metadata\" "
              "src=\"?play\"></video>"
            : "<audio controls preload=\"metadata\" src=\"?play\"></audio>");
    put(&w, "<nav class=\"do\">");
    put_button(&w, "class=\"main\" href=\"?download\"", DOWN,
               w.words->download);
    buf_printf(out, "</nav><p>%s</p>", w.words->cannot_play);
    put_footer(&w, until);
}

void webpage_write_problem(enum webpage_problem problem, const char *language,
                           struct buf *out)
{
    const struct html w = {out, webpage_words_of(language)};

    put_head(&w, w.words->problems[problem].title);
    put(&w, "<main class=\"none\"><i>");
    put_icon(&w, NOTICE);
    buf_printf(out, "</i><h1>%s</h1><p>%s</p></main></html>\n",
               w.words->problems[problem].title,
               w.words->problems[problem].text);
}
