/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webviewer.h"

#include <string.h>
#include <time.h>

#include "engine/front/web/webhtml.h"
#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/webwait.h"
#include "util/buf.h"

static const char style[] =
    "<style>body{display:grid;grid-template:auto minmax(0,1fr) auto/100%;"
    "max-width:none;height:100vh;height:100dvh;padding:0}"
    "html,body{overflow-x:clip}"
    "header{display:flex;align-items:center;padding:.4rem .2rem .4rem 0}"
    "header a{display:flex;padding:.8rem}header div{flex:1;min-width:0}"
    "h1{margin:0;font-size:1rem;overflow:hidden;text-overflow:ellipsis;"
    "white-space:nowrap}time{width:auto}"
    "header p{padding:0 .2rem 0 .8rem;white-space:nowrap}"
    "main{display:flex;flex-direction:column;align-items:center;"
    "justify-content:center;text-align:center}main>p{padding:.6rem 1rem}"
    "main #wait:not([hidden]){margin:.6rem .75rem}"
    "main img,video{flex:1;width:100%;min-height:0;max-height:none;margin:0;"
    "border-radius:0}main img{object-fit:scale-down}"
    ".do{display:grid;grid-template-columns:1fr auto 1fr;width:100%;"
    "max-width:32rem;margin:auto;padding:.75rem}"
    ".do a{flex-wrap:wrap;align-content:center;gap:0 .5rem;padding:.2rem .8rem;"
    "line-height:1.25;white-space:nowrap}.do a[rel]{min-width:3.1rem}"
    "@media(max-height:30rem){body{grid-template:auto minmax(0,1fr)/1fr 12rem}"
    "main{grid-area:1/1/3}header{flex-wrap:wrap}"
    "header div{flex-basis:7rem}header p{flex:1;padding-left:3.1rem}"
    ".do{grid-template-columns:1fr;margin-bottom:0}}</style>\n";

/* A swipe or an arrow key follows the page's own links. It leaves a zoomed
 * picture and a film's controls alone. No step adds to the history, so the
 * browser's Back leaves the viewer. */
const char webviewer_script[] =
    "const main = document.querySelector('main');"
    "const link = dx =>"
    " document.querySelector(dx < 0 ? '[rel=next]' : '[rel=prev]');"
    "const go = dx => link(dx) && (location.replace(link(dx).href), true);"
    "for (const step of [-1, 1].filter(link)) link(step).onclick = e =>"
    " e.ctrlKey || e.metaKey || e.shiftKey || e.altKey || !go(step);"
    "let start, dx = 0;"
    "function slide(to, seconds) {"
    " main.style.transition = 'transform ' + seconds + 's';"
    " main.style.transform = 'translateX(' + to + 'px)';"
    "}"
    "main.ontouchstart = e => {"
    " const t = e.touches[0], box = e.target.getBoundingClientRect();"
    " const taken = e.touches.length > 1 || visualViewport.scale > 1.01 ||"
    "  e.target.controls && t.clientY > box.bottom - 80;"
    " start = taken ? null : {x: t.clientX, y: t.clientY};"
    " slide(dx = 0, 0);"
    "};"
    "main.addEventListener('touchmove', e => {"
    " if (!start) return;"
    " const x = e.touches[0].clientX - start.x;"
    " const y = e.touches[0].clientY - start.y;"
    " if (!dx && Math.hypot(x, y) < 8) return;"
    " if (!dx && Math.abs(y) > Math.abs(x)) { start = null; return; }"
    " e.preventDefault();"
    " slide(dx = link(x) ? x : x / 4, 0);"
    "}, {passive: false});"
    "main.ontouchend = () =>"
    " slide(Math.abs(dx) > 50 && go(dx) ? Math.sign(dx) * innerWidth : 0, .2);"
    "main.ontouchcancel = () => slide(dx = 0, .2);"
    "onkeydown = e => {"
    " const step = {ArrowLeft: 1, ArrowRight: -1}[e.key];"
    " if (step && !e.altKey && !e.metaKey && !e.target.controls) go(step);"
    "};";

struct viewer_place {
    const struct webpage_entry *previous, *shown, *next;
    size_t number, count; /* among the tiles, from 1 */
};

static struct viewer_place find(const struct webpage *folder, const char *name)
{
    struct viewer_place n = {0};

    for (size_t i = 0; i < folder->count; i++) {
        const struct webpage_entry *e = &folder->entries[i];

        if (!webpage_has_tile(e)) {
            continue;
        }
        n.count++;
        if (n.shown != NULL) {
            n.next = n.next != NULL ? n.next : e;
        } else if (strcmp(e->name, name) == 0) {
            n.shown = e;
            n.number = n.count;
        } else {
            n.previous = e;
        }
    }
    return n;
}

static int64_t time_of(uint32_t taken, int64_t mtime)
{
    const struct tm given = {.tm_year = (int)(taken / 10000) - 1900,
                             .tm_mon = (int)(taken / 100 % 100) - 1,
                             .tm_mday = (int)(taken % 100),
                             .tm_hour = 12};
    struct tm day = given;
    time_t noon = mktime(&day);

    return noon > 0 && day.tm_mon == given.tm_mon ? noon : mtime;
}

static void put_header(const struct webhtml *w, const struct viewer_place *n,
                       size_t index, int64_t date)
{
    buf_printf(w->out,
               "<header><a href=\"./?photos=%zu#p%zu\" aria-label=\"%s\">",
               index / WEBPAGE_ROWS + 1, index, w->words->all_photos);
    webhtml_icon(w, WEBHTML_CLOSE);
    webhtml_put(w, "</a><div><h1>");
    webhtml_name(w, n->shown->name, strlen(n->shown->name));
    webhtml_put(w, "</h1><small><time>");
    webhtml_date(w, date);
    buf_printf(w->out, "</time></small></div><p>%zu / %zu</p>", n->number,
               n->count);
    webhtml_url(w, "<a href", n->shown->name, "?download");
    buf_printf(w->out, " title=\"%s\" aria-label=\"%s\">", w->words->download,
               w->words->download);
    webhtml_icon(w, WEBHTML_DOWN);
    webhtml_put(w, "</a></header>\n");
}

bool webviewer_waits(const struct webviewer *v)
{
    return v->is_paused || webpage_can_play(webpath_type(v->name));
}

static void put_content(const struct webhtml *w, const struct webpage_entry *e,
                        const struct webviewer *v)
{
    const enum webviewer_source source = v->source;

    if (webpage_kind(e) == WEBPAGE_FILM) {
        webhtml_url(w, "<video controls playsinline preload=\"metadata\" src",
                    e->name, "?play");
        webhtml_put(w, "></video>");
        webwait_write(w, e->name, v->is_paused);
        webpage_write_format_hint(w, v->is_paused);
    } else if (v->is_paused) {
        webwait_write(w, e->name, true);
    } else if (webpage_kind(e) == WEBPAGE_HEIC || source == WEBVIEWER_NONE) {
        webhtml_put(w, "<i>");
        webhtml_icon(w, WEBHTML_PHOTO);
        buf_printf(w->out, "</i><p>%s</p>", w->words->no_preview);
    } else {
        webhtml_url(w, "<img src", e->name,
                    source == WEBVIEWER_SCALED ? "?screen" : "");
        webhtml_put(w, " alt=\"");
        webhtml_text(w, e->name, strlen(e->name));
        webhtml_put(w, "\">");
    }
}

static void put_step(const struct webhtml *w, const struct webpage_entry *e,
                     bool is_next)
{
    if (e == NULL) {
        webhtml_put(w, "<span></span>");
        return;
    }
    webhtml_url(w, "<a class=\"main\" href", e->name, "?view");
    buf_printf(w->out, " rel=\"%s\" aria-label=\"%s\">",
               is_next ? "next" : "prev",
               is_next ? w->words->next : w->words->previous);
    webhtml_icon(w, is_next ? WEBHTML_RIGHT : WEBHTML_LEFT);
    webhtml_put(w, "</a>");
}

/* A picture opens, from where a phone saves it among its photos. */
static void put_original(const struct webhtml *w, const struct webpage_entry *e)
{
    bool is_film = webpage_kind(e) == WEBPAGE_FILM;

    webhtml_url(w, "<a href", e->name, is_film ? "?download" : "");
    buf_printf(w->out, ">%s <small>",
               is_film ? w->words->download : w->words->original);
    webhtml_size(w, e->size);
    webhtml_put(w, "</small></a>");
}

bool webviewer_write(const struct webpage *folder, const struct webviewer *v,
                     struct buf *out)
{
    const struct webhtml w = {out, webpage_words_of(folder->language)};
    struct viewer_place n;

    webpage_sort(folder);
    n = find(folder, v->name);
    if (n.shown == NULL) {
        return false;
    }
    webhtml_head(&w, v->name);
    webhtml_put(&w, style);
    put_header(&w, &n, (size_t)(n.shown - folder->entries),
               time_of(v->taken, v->mtime));
    webhtml_put(&w, "<main>");
    put_content(&w, n.shown, v);
    webhtml_put(&w, "</main>\n<nav class=\"do\">");
    put_step(&w, n.previous, false);
    put_original(&w, n.shown);
    put_step(&w, n.next, true);
    buf_printf(out, "</nav>\n<script>%s</script></html>\n", webviewer_script);
    return true;
}
