/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webpage.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "engine/front/web/webhtml.h"
#include "engine/front/web/webwait.h"
#include "util/buf.h"
#include "util/mem.h"
#include "util/spelling.h"

enum { STREAM_ROWS = 64 /* of one part */ };

static bool has_type(const struct webpage_entry *e, const char *prefix)
{
    return !e->is_folder && e->type != NULL &&
           strncmp(e->type, prefix, strlen(prefix)) == 0;
}

enum webpage_kind webpage_kind(const struct webpage_entry *e)
{
    const char *dot = strrchr(e->name, '.');
    bool is_heic = dot != NULL && (strcasecmp(dot, ".heic") == 0 ||
                                   strcasecmp(dot, ".heif") == 0);

    return e->is_folder                ? WEBPAGE_FOLDER
           : has_type(e, "image/jpeg") ? WEBPAGE_JPEG
           : has_type(e, "image/")     ? WEBPAGE_PICTURE
           : has_type(e, "video/")     ? WEBPAGE_FILM
           : has_type(e, "audio/")     ? WEBPAGE_SOUND
           : is_heic                   ? WEBPAGE_HEIC
                                       : WEBPAGE_OTHER;
}

bool webpage_has_tile(const struct webpage_entry *e)
{
    return webpage_kind(e) >= WEBPAGE_FILM;
}

bool webpage_has_thumbnail(const struct webpage_entry *e, bool can_scale)
{
    return e->size > 0 && has_type(e, "image/") &&
           (e->size <= WEBPAGE_SMALL_PICTURE ||
            (can_scale && webpage_kind(e) == WEBPAGE_JPEG));
}

static const char *icon_of(const struct webpage_entry *e)
{
    switch (webpage_kind(e)) {
    case WEBPAGE_FOLDER:
        return WEBHTML_FOLDER;
    case WEBPAGE_OTHER:
        return WEBHTML_SHEET "M9 13h6M9 17h4";
    case WEBPAGE_SOUND:
        return WEBHTML_SOUND;
    case WEBPAGE_FILM:
        return WEBHTML_FILM;
    default:
        return WEBHTML_PHOTO;
    }
}

/* False: it has none. */
static bool put_thumbnail(const struct webhtml *w,
                          const struct webpage_entry *e, bool can_scale)
{
    bool is_scaled = can_scale && webpage_kind(e) == WEBPAGE_JPEG;

    if (!webpage_has_thumbnail(e, can_scale)) {
        return false;
    }
    webhtml_url(w, "<img alt=\"\" loading=\"lazy\" src", e->name,
                is_scaled ? "?thumb" : "");
    webhtml_put(w, is_scaled ? ">" : " class=\"whole\">");
    return true;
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

/* A match of a search has its folder below its name. */
static void put_name(const struct webhtml *w, const char *path)
{
    const char *slash = strrchr(path, '/');

    if (slash == NULL) {
        webhtml_name(w, path, strlen(path));
        return;
    }
    webhtml_put(w, "<div>");
    webhtml_name(w, slash + 1, strlen(slash + 1));
    webhtml_put(w, "<span class=\"in\">");
    webhtml_name(w, path, (size_t)(slash - path));
    webhtml_put(w, "</span></div>");
}

/* With `has_viewer`, a picture opens in the viewer. */
static void put_row(const struct webhtml *w, const struct webpage_entry *e,
                    bool can_scale, bool has_viewer)
{
    const char *after = e->is_folder ? "/" : "";

    if (has_viewer && webpage_kind(e) > WEBPAGE_FILM) {
        after = "?view";
    }
    webhtml_url(w, "<li><a class=\"row\" href", e->name, after);
    webhtml_put(w, ">");
    if (!put_thumbnail(w, e, can_scale)) {
        webhtml_put(w, e->is_folder ? "<i class=\"folder\">" : "<i>");
        webhtml_icon(w, icon_of(e));
        /* The cover is transparent if the folder has no picture. */
        if (e->file_count > 0 && e->is_folder && !e->has_no_cover &&
            can_scale) {
            webhtml_url(w, "<img alt=\"\" loading=\"lazy\" src", e->name,
                        "/?thumb");
            webhtml_put(w, ">");
        }
        webhtml_put(w, "</i>");
    }
    webhtml_put(w, "<span>");
    put_name(w, e->name);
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

/* The thumbnail covers the name, if it comes. */
static void put_tile(const struct webhtml *w, const struct webpage *p, size_t i)
{
    const struct webpage_entry *e = &p->entries[i];

    webhtml_url(w, "<a href", e->name, "?view");
    buf_printf(w->out, " id=\"p%zu\">", i);
    webhtml_icon(w, icon_of(e));
    webhtml_name(w, e->name, strlen(e->name));
    (void)put_thumbnail(w, e, p->can_scale);
    webhtml_put(w, "</a>\n");
}

struct sorted_entry {
    char *key; /* the name without case and accents */
    struct webpage_entry entry;
};

/* Folders first; "2" before "10"; case and accents count last. */
static int compare_entries(const void *left, const void *right)
{
    const struct sorted_entry *one = left, *other = right;
    const struct webpage_entry *a = &one->entry, *b = &other->entry;
    const char *x = one->key, *y = other->key;
    int order = b->is_folder - a->is_folder;

    while (order == 0 && *x != '\0' && *y != '\0') {
        size_t m = 0, n = 0;

        if (*x >= '0' && *x <= '9' && *y >= '0' && *y <= '9') {
            x += strspn(x, "0");
            y += strspn(y, "0");
            m = strspn(x, "0123456789");
            n = strspn(y, "0123456789");
            order = m != n ? (m < n ? -1 : 1) : memcmp(x, y, m);
        } else {
            order = (unsigned char)*x++ - (unsigned char)*y++;
        }
        x += m;
        y += n;
    }
    order = order != 0 ? order : (*x != '\0') - (*y != '\0');
    return order != 0 ? order : strcmp(a->name, b->name);
}

void webpage_sort(const struct webpage *page)
{
    struct sorted_entry *all;

    if (page->count == 0) {
        return;
    }
    all = mem_calloc(page->count, sizeof *all);
    for (size_t i = 0; i < page->count; i++) {
        all[i].key = spelling_loose_key(page->entries[i].name);
        all[i].entry = page->entries[i];
    }
    qsort(all, page->count, sizeof *all, compare_entries);
    for (size_t i = 0; i < page->count; i++) {
        page->entries[i] = all[i].entry;
        free(all[i].key);
    }
    free(all);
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
    size_t tiles = 0, files = 0;

    for (size_t i = 0; i < p->count; i++) {
        v.photos += webpage_kind(&p->entries[i]) > WEBPAGE_FILM;
        tiles += webpage_has_tile(&p->entries[i]);
        files += !p->entries[i].is_folder;
        v.files += p->entries[i].is_folder ? p->entries[i].file_count : 1;
        v.size += p->entries[i].size;
    }
    /* An album with its cover, or films with a poster, stay a list. */
    v.is_gallery = webpage_is_chosen(query)
                       ? tiles > 0 && strncmp(query, "photos=", 7) == 0
                       : p->is_for_browser && p->can_scale &&
                             2 * tiles >= files && 3 * v.photos > tiles;
    v.pages = (p->count + WEBPAGE_ROWS - 1) / WEBPAGE_ROWS;
    if (number != NULL && webpage_is_chosen(query)) {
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

static const char *folder_name(const struct webpage *p)
{
    const char *last = strrchr(p->path, '/');

    if (last != NULL) {
        return last + 1;
    }
    return *p->path != '\0' ? p->path : p->title;
}

static void put_search_field(const struct webhtml *w, const char *text)
{
    buf_printf(w->out,
               "<form role=\"search\" action=\"./\"><input type=\"search\" "
               "name=\"q\" maxlength=\"%d\" autocapitalize=\"none\" "
               "placeholder=\"%s\" aria-label=\"%s\" value=\"",
               WEBPAGE_SEARCH_MAX, w->words->search, w->words->search);
    webhtml_text(w, text, strlen(text));
    buf_printf(w->out, "\"><button aria-label=\"%s\">", w->words->search);
    webhtml_icon(w, WEBHTML_SEARCH);
    webhtml_put(w, "</button></form>\n");
}

static void end_header(const struct webhtml *w, const struct webpage *p)
{
    webhtml_put(w, "</header>\n");
    if (p->is_paused) {
        webwait_write(w, NULL, true);
    }
    webhtml_put(w, p->section != NULL ? p->section : "");
}

static void put_header(const struct webhtml *w, const struct webpage *p,
                       const struct view *v)
{
    const char *title = folder_name(p);

    webhtml_head(w, title);
    webhtml_put(w, "<header>");
    if (*p->path != '\0') {
        put_parents(w, p);
    }
    webhtml_put(w, "<h1>");
    webhtml_name(w, title, strlen(title));
    webhtml_put(w, "</h1><p>");
    if (p->sharer != NULL) {
        const char *rest = webhtml_before(w, w->words->shared_by);

        webhtml_name(w, p->sharer, strlen(p->sharer));
        buf_printf(w->out, "%s · ", rest);
    }
    webhtml_files(w, v->files);
    webhtml_size(w, v->size);
    if (p->left_out > 0) {
        webhtml_put(w, "</p><p><strong>");
        (void)webhtml_before(w, w->words->left_out);
        buf_printf(w->out, "%zu</strong>", p->left_out);
    }
    if (p->has_lost_items) {
        buf_printf(w->out, "</p><p>%s", w->words->lost_items);
    }
    webhtml_put(w, "</p><nav class=\"do\">");
    if (v->files > 0) {
        webhtml_button(w,
                       p->left_out > 0
                           ? "class=\"main\" href=\"./?zip=available\""
                           : "class=\"main\" href=\"./?zip\"",
                       WEBHTML_DOWN, w->words->zip);
    }
    if (v->is_gallery) {
        buf_printf(w->out, "<a class=\"icon\" href=\"./?page=1\" title=\"%s\">",
                   w->words->see_list);
        webhtml_icon(w, WEBHTML_LIST);
        webhtml_put(w, "</a>");
    } else if (v->photos > 1) {
        webhtml_button(w, "href=\"./?photos=1\"", WEBHTML_PHOTO,
                       w->words->see_photos);
    }
    webhtml_put(w, "</nav>");
    if (p->holds_downloads && v->files > 0) {
        buf_printf(w->out, "<p class=\"hint\">%s</p>", w->words->keep);
    }
    end_header(w, p);
    if (v->files > 0) {
        put_search_field(w, "");
    }
}

/* A grid has the folders above it, and the other files below. */
enum webpage_part { PAGE_PART_ABOVE, PAGE_PART_GRID, PAGE_PART_BELOW };

static enum webpage_part part_of(const struct view *v,
                                 const struct webpage_entry *e)
{
    return !v->is_gallery || e->is_folder ? PAGE_PART_ABOVE
           : webpage_has_tile(e)          ? PAGE_PART_GRID
                                          : PAGE_PART_BELOW;
}

static void put_part(const struct webhtml *w, const struct webpage *p,
                     const struct view *v, enum webpage_part part)
{
    size_t first = (v->page - 1) * WEBPAGE_ROWS, count = 0;

    for (size_t i = first; i < first + WEBPAGE_ROWS && i < p->count; i++) {
        if (part_of(v, &p->entries[i]) != part) {
            continue;
        }
        if (count++ == 0) {
            webhtml_put(w, part == PAGE_PART_GRID ? "<div class=\"grid\">\n"
                                                  : "<ul>\n");
        }
        if (part == PAGE_PART_GRID) {
            put_tile(w, p, i);
        } else {
            put_row(w, &p->entries[i], p->can_scale,
                    p->search != NULL && p->is_for_browser);
        }
    }
    if (count > 0) {
        webhtml_put(w, part == PAGE_PART_GRID ? "</div>" : "</ul>");
    }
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

/* A link to "./". */
static void put_way_back(const struct webhtml *w, const char *name)
{
    webhtml_put(w, "<nav class=\"up\"><a href=\"./\">");
    webhtml_icon(w, WEBHTML_LEFT);
    webhtml_name(w, name, strlen(name));
    webhtml_put(w, "</a></nav>");
}

static void put_matches(const struct webhtml *w, const struct webpage *p)
{
    const struct view all = {.page = 1};

    webhtml_head(w, folder_name(p));
    webhtml_put(w, "<header>");
    put_way_back(w, folder_name(p));
    webhtml_put(w, "<h1>");
    webhtml_count(w, w->words->found, p->found);
    webhtml_put(w, "</h1>");
    if (p->count < p->found) {
        webhtml_put(w, "<p>");
        webhtml_count(w, w->words->first_only, p->count);
        webhtml_put(w, "</p>");
    }
    end_header(w, p);
    put_search_field(w, p->search);
    webhtml_put(w, "<main>");
    if (p->count == 0) {
        buf_printf(w->out, "<p class=\"none\">%s</p>", w->words->not_found);
    }
    put_part(w, p, &all, PAGE_PART_ABOVE);
    webhtml_footer(w, p->until);
}

void webpage_write(const struct webpage *page, struct buf *out)
{
    const struct webhtml w = {out, webpage_words_of(page->language)};
    const struct view v = view_of(page);

    if (page->search != NULL) {
        put_matches(&w, page);
        return;
    }
    put_header(&w, page, &v);
    webhtml_put(&w, "<main>");
    if (page->count == 0) {
        buf_printf(out, "<p class=\"none\">%s</p>", w.words->empty);
    }
    webpage_sort(page);
    if (v.pages > 1) {
        put_pages(&w, &v);
    }
    put_part(&w, page, &v, PAGE_PART_ABOVE);
    put_part(&w, page, &v, PAGE_PART_GRID);
    put_part(&w, page, &v, PAGE_PART_BELOW);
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
    bool can_scale;
    struct buf header;
};

struct webpage_stream *webpage_stream_new(const struct webpage *page)
{
    struct webpage_stream *s = mem_alloc(sizeof *s);
    const struct webhtml w = {&s->header, webpage_words_of(page->language)};
    const struct view v = view_of(page);

    *s = (struct webpage_stream){.words = w.words,
                                 .entries = page->entries,
                                 .count = page->count,
                                 .until = page->until,
                                 .can_scale = page->can_scale};
    webpage_sort(page);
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
        put_row(&w, &s->entries[s->next++], s->can_scale, false);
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

void webpage_write_format_hint(const struct webhtml *w, bool is_paused)
{
    if (!is_paused) {
        buf_printf(w->out, "<p class=\"format\"><small>%s</small></p>",
                   w->words->cannot_play);
    }
}

void webpage_write_player(const struct webpage_player *player, struct buf *out)
{
    const struct webhtml w = {out, webpage_words_of(player->language)};
    const struct webpage_entry *file = player->file;

    webhtml_head(&w, file->name);
    webhtml_put(&w, "<header>");
    if (player->has_folder) {
        put_way_back(&w, w.words->back);
    }
    webhtml_put(&w, "<h1>");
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
    webwait_write(&w, "", player->is_paused);
    webhtml_put(&w, "<nav class=\"do\">");
    webhtml_button(&w, "class=\"main\" href=\"?download\"", WEBHTML_DOWN,
                   w.words->download);
    webhtml_put(&w, "</nav>");
    webpage_write_format_hint(&w, player->is_paused);
    webhtml_footer(&w, player->until);
}

/* The button for what may help against `problem`, if anything does. */
static void put_remedy(const struct webhtml *w, enum webpage_problem problem)
{
    switch (problem) {
    case WEBPAGE_ZIP_CHANGED:
        buf_printf(w->out, "<a class=\"main\" href=\"?zip=available\">%s</a>",
                   w->words->zip_others);
        break;
    case WEBPAGE_UNAVAILABLE:
    case WEBPAGE_PAUSED:
    case WEBPAGE_ZIP_LACKS:
        buf_printf(w->out, "<a class=\"main\" href=\"\">%s</a>",
                   w->words->retry);
        break;
    default:
        break;
    }
}

void webpage_write_problem(enum webpage_problem problem, const char *language,
                           int levels, struct buf *out)
{
    const struct webhtml w = {out, webpage_words_of(language)};

    webhtml_head(&w, w.words->problems[problem].title);
    webhtml_put(&w, "<main class=\"none\"><i>");
    webhtml_icon(&w, WEBHTML_NOTICE);
    buf_printf(out, "</i><h1>%s</h1><p>%s</p><nav class=\"do\">",
               w.words->problems[problem].title,
               w.words->problems[problem].text);
    put_remedy(&w, problem);
    if (levels >= 0) {
        webhtml_put(&w, "<a href=\"./");
        for (int i = 0; i < levels; i++) {
            webhtml_put(&w, "../");
        }
        buf_printf(out, "\">%s</a>", w.words->back);
    }
    webhtml_put(&w, "</nav></main></html>\n");
}
