/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webhtml.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "crypto/sha256.h"
#include "engine/front/web/webpage_words.h"
#include "util/buf.h"
#include "util/clock.h"
#include "util/hex.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/httpfield.h"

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
    "form{display:flex;margin:1.25rem 0;border:1px solid var(--line);"
    "border-radius:.8rem;background:var(--card)}"
    "form:focus-within{border-color:var(--accent)}"
    "form>*{min-height:2.9rem;padding:0 1rem;border:0;background:none;"
    "font:inherit}form input{flex:1;min-width:0;padding-right:0;outline:0;"
    "color:inherit;appearance:none}form ::placeholder{color:var(--dim)}"
    "form button{display:grid;place-items:center;color:var(--accent);"
    "cursor:pointer}"
    "#wait:not([hidden]){display:flex;gap:.8rem;align-items:center;"
    "margin:1.25rem 0;padding:.8rem 1rem;border-radius:1rem;"
    "background:#e9a82329;text-align:left}#wait svg{color:#bd7d08}"
    "#wait strong{display:block;color:var(--text)}"
    "#wait:not([hidden])~.format{display:none}"
    ".hint{margin:-.6rem 0 1.25rem;font-size:.9rem}"
    ".pages{display:grid;grid-template-columns:1fr auto 1fr}"
    ".pages a{padding:.5rem}.pages p{grid-area:1/2;padding:0 .4rem}"
    "ul,.none{padding:0;border:1px solid var(--line);border-radius:1rem;"
    "background:var(--card);overflow:hidden}"
    "li{display:flex}li+li{border-top:1px solid var(--line)}"
    "li>a{display:flex;align-items:center}"
    ".row{flex:1;min-width:0;gap:.8rem;padding:.7rem 0 .7rem .8rem;"
    "color:inherit}.row>span{flex:1;min-width:0}.row small{display:block}"
    ".row .in{display:block;color:var(--dim);font-size:.9rem}"
    "time{white-space:nowrap}"
    "i,.row img{flex:none;display:grid;place-items:center;width:2.9rem;"
    "height:2.9rem;border-radius:.7rem;background:var(--tint);"
    "color:var(--accent);object-fit:cover}"
    ".folder{position:relative;background:#e9a82329;color:#bd7d08}"
    ".row .folder img{position:absolute;width:100%;height:100%;background:none}"
    "ul:not(:has(.get)) .folder{width:5rem;height:5rem}"
    ".get{padding:0 1rem}.row>svg{margin:0 1rem 0 .2rem;color:var(--dim)}"
    ".grid{display:grid;gap:3px;margin:1rem 0;border-radius:1rem;"
    "overflow:clip;grid-template-columns:repeat(auto-fill,"
    "minmax(clamp(5.5rem,26vw,10rem),1fr))}"
    ".grid a{position:relative;display:grid;place-content:center;"
    "justify-items:center;gap:.3rem;aspect-ratio:1;padding:.4rem;"
    "overflow:hidden;background:var(--tint);font-size:.8rem;"
    "text-align:center;scroll-margin:40vh}"
    ".grid bdi{max-height:4.2em;overflow:hidden;color:var(--text)}"
    ".grid img{position:absolute;inset:0;width:100%;height:100%;"
    "object-fit:cover}.grid a:focus-visible img{outline:inherit}"
    ".do .icon{flex:none;padding:.5rem .8rem}"
    ".do:has(.icon){flex-wrap:nowrap}"
    ".grid .whole{background:var(--tint)}"
    "video,audio{display:block;width:100%;margin-top:1.25rem}"
    "video{max-height:70vh;border-radius:1rem;background:#000}"
    ".none{padding:3rem 1.5rem;margin-top:1.25rem;text-align:center}"
    ".none .do{justify-content:center;margin:1.5rem 0 0}"
    ".do:empty{display:none}"
    ".none i{margin:0 auto 1rem}.none h1{font-size:1.5rem;margin-bottom:.6rem}"
    "footer{margin-top:1.5rem;text-align:center}footer p{margin:.3rem 0}"
    "footer p,.none *{text-wrap:balance}"
    "@media(max-width:39.99rem){.folder+span small *{display:none}}"
    "@media(max-width:23rem){.do a{padding:.5rem .4rem;font-size:.95rem}}"
    "@media(hover:hover){li>a:hover{background:var(--tint)}"
    "nav a:hover{text-decoration:underline}}"
    "@media(min-width:40rem){.do a{flex:none}.row>span{display:flex;gap:1rem;"
    "align-items:center;justify-content:space-between}"
    ".row small{display:flex;flex:none;text-align:right}small "
    "span{display:none}"
    "time{width:8.5rem}}";

void webhtml_put(const struct webhtml *w, const char *html)
{
    buf_append_text(w->out, html);
}

void webhtml_text(const struct webhtml *w, const char *text, size_t length)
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

void webhtml_name(const struct webhtml *w, const char *name, size_t length)
{
    webhtml_put(w, "<bdi>");
    webhtml_text(w, name, length);
    webhtml_put(w, "</bdi>");
}

void webhtml_url(const struct webhtml *w, const char *before, const char *path,
                 const char *after)
{
    char *copy = mem_strdup(path);

    buf_printf(w->out, "%s=\".", before);
    for (char *rest = copy; rest != NULL;) {
        char *encoded = httpfield_encode(strsep(&rest, "/"));

        buf_printf(w->out, "/%s", encoded);
        free(encoded);
    }
    buf_printf(w->out, "%s\"", after);
    free(copy);
}

void webhtml_icon(const struct webhtml *w, const char *path)
{
    buf_printf(w->out,
               "<svg viewBox=\"0 0 24 24\" aria-hidden=\"true\">"
               "<path d=\"%s\"/></svg>",
               path);
}

const char *webhtml_before(const struct webhtml *w, const char *phrase)
{
    size_t length = strcspn(phrase, "%");

    buf_append(w->out, phrase, length);
    return phrase + length + (phrase[length] != '\0');
}

void webhtml_count(const struct webhtml *w, const char *phrase, uint64_t count)
{
    const char *rest = webhtml_before(w, phrase);
    uint64_t unit = 1;

    while (count / unit >= 1000) {
        unit *= 1000;
    }
    buf_printf(w->out, "%" PRIu64, count / unit);
    while ((unit /= 1000) > 0) {
        buf_printf(w->out, "%s%03" PRIu64, w->words->thousands,
                   count / unit % 1000);
    }
    webhtml_put(w, rest);
}

void webhtml_files(const struct webhtml *w, uint64_t count)
{
    webhtml_count(w, webpage_words_files(w->words, count), count);
    webhtml_put(w, " · ");
}

void webhtml_size(const struct webhtml *w, uint64_t bytes)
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

void webhtml_date(const struct webhtml *w, int64_t seconds)
{
    time_t when = (time_t)seconds;
    struct tm t;

    if (seconds <= 0 || clock_localtime(&when, &t) == NULL ||
        t.tm_year > 8000) {
        return;
    }
    for (const char *at = w->words->date; *at != '\0'; at++) {
        if (*at != '%') {
            buf_append(w->out, at, 1);
        } else if (*++at == 'm') {
            webhtml_put(w, w->words->months[t.tm_mon]);
        } else {
            buf_printf(w->out, "%d", *at == 'd' ? t.tm_mday : t.tm_year + 1900);
        }
    }
}

void webhtml_head(const struct webhtml *w, const char *title)
{
    buf_printf(w->out,
               "<!DOCTYPE html>\n<html lang=\"%s\"><meta charset=\"utf-8\">"
               "<meta name=\"viewport\" content=\"width=device-width,"
               "initial-scale=1\"><meta name=\"referrer\" "
               "content=\"no-referrer\"><link rel=\"icon\" href=\"data:,\">"
               "<title>",
               w->words->tag);
    webhtml_text(w, title, strlen(title));
    buf_printf(w->out, "</title>\n<style>%s</style>\n", style);
}

void webhtml_button(const struct webhtml *w, const char *attributes,
                    const char *icon, const char *label)
{
    buf_printf(w->out, "<a %s>", attributes);
    webhtml_icon(w, icon);
    buf_printf(w->out, "%s</a>", label);
}

static char *script_source(const char *script)
{
    char text[BASE64_LENGTH(SHA256_SIZE) + 1] = "";
    uint8_t hash[SHA256_SIZE];

    if (script == NULL) {
        return mem_strdup("");
    }
    sha256_digest(script, strlen(script), hash);
    (void)base64_write(hash, sizeof hash, text);
    return mem_printf(" 'sha256-%s'", text);
}

char *webhtml_script_policy(const char *first, const char *second)
{
    char *one, *other, *policy;

    if (first == NULL && second == NULL) {
        return mem_strdup("");
    }
    one = script_source(first);
    other = script_source(second);
    policy = mem_printf("; connect-src 'self'; script-src%s%s", one, other);
    free(one);
    free(other);
    return policy;
}

void webhtml_footer(const struct webhtml *w, int64_t until)
{
    webhtml_put(w, "</main>\n<footer>");
    if (until > 0) {
        const char *rest;

        webhtml_put(w, "<p>");
        rest = webhtml_before(w, w->words->until);
        webhtml_date(w, until);
        buf_printf(w->out, "%s</p>", rest);
    }
    buf_printf(w->out, "<p>%s</p></footer></html>\n", w->words->origin);
}
