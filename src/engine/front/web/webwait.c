/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webwait.h"

#include "engine/front/web/webhtml.h"
#include "engine/front/web/webpage_words.h"
#include "util/buf.h"

const char webwait_script[] =
    "addEventListener('DOMContentLoaded', async () => {"
    " const box = document.getElementById('wait');"
    " const media = document.querySelector('video,audio');"
    " const sleep = ms => new Promise(go => setTimeout(go, ms));"
    " function say(title, text) {"
    "  box.querySelector('strong').textContent = title;"
    "  box.querySelector('small').textContent = text;"
    "  box.hidden = false;"
    " }"
    /* Returns the probe's status, or 0 without a connection. */
    " async function probe() {"
    "  try {"
    "   const r = await fetch(box.dataset.probe,"
    "    {cache: 'no-store', headers: {Range: 'bytes=0-0'}});"
    "   if (r.ok || r.status === 416) return 200;"
    "   const page ="
    "    new DOMParser().parseFromString(await r.text(), 'text/html');"
    "   say(page.title, page.querySelector('p').textContent);"
    "   return r.status;"
    "  } catch (e) { say(box.dataset.title, box.dataset.text); return 0; }"
    " }"
    /* Returns the number of refusals, or -1 if the link or file is gone. */
    " async function wait() {"
    "  for (let refusals = 0; ; refusals++) {"
    "   const status = await probe();"
    "   if (status === 404) return -1;"
    "   if (status === 200) { box.hidden = true; return refusals; }"
    "   await sleep(3000);"
    "  }"
    " }"
    /* A reload must not discard what the guest has typed or is uploading. */
    " if (!media) {"
    "  let used;"
    "  for (const type of ['focusin', 'click', 'change'])"
    "   addEventListener(type, e => { used = used || e.target.matches("
    "    'input,button'); });"
    "  await sleep(3000);"
    "  if (await wait() >= 0 && !used) location.reload();"
    "  return;"
    " }"
    " let busy, retried, playing;"
    " media.onplay = () => { playing = true; };"
    " media.onpause = () => { if (!media.error) playing = false; };"
    /* Browsers report a refused request as an unknown format, so only a second
     * failure without a refusal is final. */
    " async function recover() {"
    "  if (busy) return;"
    "  busy = true;"
    "  const refusals = await wait();"
    "  if (!refusals && retried) await sleep(1000);"
    "  busy = false;"
    "  if (refusals < 0 || !media.error) return;"
    "  const cut = media.error.code === MediaError.MEDIA_ERR_NETWORK;"
    "  if (retried && !refusals && !cut) return;"
    "  const time = media.currentTime;"
    "  retried = true;"
    "  media.load();"
    "  media.currentTime = time;"
    "  if (playing) media.play().catch(() => {});"
    " }"
    " media.onerror = media.onstalled = recover;"
    " if (media.error || !box.hidden) recover();"
    "});";

void webwait_write(const struct webhtml *w, const char *name, bool is_paused)
{
    const struct webpage_problem_words *paused =
        &w->words->problems[WEBPAGE_PAUSED];
    const struct webpage_problem_words *offline =
        &w->words->problems[WEBPAGE_UNAVAILABLE];

    webhtml_put(w, "<div id=\"wait\" role=\"status\" ");
    if (name == NULL) {
        webhtml_put(w, "data-probe=\"./?" WEBWAIT_QUERY "\"");
    } else if (*name == '\0') {
        webhtml_put(w, "data-probe=\"?play\"");
    } else {
        webhtml_url(w, "data-probe", name, "?play");
    }
    buf_printf(w->out, " data-title=\"%s\" data-text=\"%s\"%s>", offline->title,
               offline->text, is_paused ? "" : " hidden");
    webhtml_icon(w, WEBHTML_NOTICE);
    buf_printf(w->out,
               "<p><strong>%s</strong> <small>%s</small></p></div>\n"
               "<script>%s</script>\n",
               is_paused ? paused->title : "", is_paused ? paused->text : "",
               webwait_script);
}
