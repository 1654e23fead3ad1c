/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webform.h"

#include <inttypes.h>
#include <string.h>

#include "engine/front/web/webhtml.h"
#include "engine/front/web/webpage_words.h"
#include "util/buf.h"
#include "util/mem.h"
#include "util/text.h"
#include "wire/uploadreq.h"

enum {
    FORM_MAX = 64 * 1024,
    SCRIPT_WORDS = 17,
    /* A field's maxlength counts UTF-16 units, each up to 3 bytes of UTF-8. */
    GUEST_LENGTH_MAX = UPLOADREQ_GUEST_MAX / 3,
};

/* The script finds its words in data attributes, so it has one hash. */
static const char *const keys[SCRIPT_WORDS] = {
    "sending", "waiting", "sent",        "equal",  "name",    "ended",
    "quota",   "full",    "unreadable",  "failed", "reading", "paused",
    "busy",    "doubt",   "unreachable", "where",  "guest"};

/* HTML; '%' stands for a value. */
static const struct webform_words {
    const char *language, *add, *guest, *no_script, *later, *reload;
    const char *at_once, *iphone, *resume;
    const char *of_script[SCRIPT_WORDS];
} words[WEBPAGE_LANGUAGES] = {
    {"en",
     "Add files",
     "Your name",
     "Adding files needs JavaScript.",
     "They appear here once the folder’s owner has shared them.",
     "Reload",
     "They are shared at once, and appear here within seconds.",
     "An iPhone sends converted copies from its photo library. To send an "
     "original, save it to Files and choose it there.",
     "An upload was interrupted. Choose the same files again, and it "
     "continues where it stopped.",
     {"Sending % – keep this page open", "No connection. Trying again…",
      "Arrived: %", "already there: %", "This file name is not allowed.",
      "The link has ended.", "It is more than this link still takes.",
      "The receiver’s disk is full.", "It cannot be read. Choose it again.",
      "The receiver could not save it.", "Reading % – keep this page open",
      "Transfers are paused. Keep this page open, and it continues by itself.",
      "The folder is not available now. Trying again…",
      "The link may have ended, or the receiver’s computer is off.",
      "It was not sent. Choose it again later to continue.",
      "They are in the folder %.",
      "Your name “%” is not allowed here. Enter another one."}},
    {"de",
     "Dateien hinzufügen",
     "Dein Name",
     "Zum Hinzufügen von Dateien wird JavaScript gebraucht.",
     "Sie erscheinen hier, sobald der Besitzer des Ordners sie geteilt hat.",
     "Neu laden",
     "Sie werden sofort geteilt und erscheinen in wenigen Sekunden hier.",
     "Ein iPhone sendet aus der Fotomediathek umgewandelte Kopien. Für ein "
     "Original sichere es in „Dateien“ und wähle es dort aus.",
     "Das Senden wurde unterbrochen. Wähle dieselben Dateien noch einmal, "
     "dann geht es an derselben Stelle weiter.",
     {"Sende % – lass diese Seite offen", "Keine Verbindung. Neuer Versuch …",
      "Angekommen: %", "schon da: %", "Dieser Dateiname ist nicht erlaubt.",
      "Der Link ist abgelaufen.", "Das ist mehr, als dieser Link noch annimmt.",
      "Die Festplatte des Empfängers ist voll.",
      "Nicht lesbar. Wähle die Datei noch einmal.",
      "Der Empfänger konnte sie nicht speichern.",
      "Lese % – lass diese Seite offen",
      "Übertragungen sind pausiert. Es geht danach von selbst weiter.",
      "Der Ordner ist gerade nicht verfügbar. Neuer Versuch …",
      "Vielleicht ist der Link abgelaufen oder der Empfänger offline.",
      "Nicht gesendet. Wähle die Datei später noch einmal, um fortzufahren.",
      "Sie liegen im Ordner %.",
      "Dein Name „%“ ist hier nicht erlaubt. Gib einen anderen ein."}},
    {"es",
     "Añadir archivos",
     "Tu nombre",
     "Para añadir archivos hace falta JavaScript.",
     "Aparecerán aquí cuando el dueño de la carpeta los haya compartido.",
     "Recargar",
     "Se comparten de inmediato y aparecerán aquí en unos segundos.",
     "Un iPhone envía copias convertidas desde la fototeca. Para enviar un "
     "original, guárdalo en Archivos y elígelo allí.",
     "Se interrumpió un envío. Elige los mismos archivos de nuevo y "
     "continuará donde se quedó.",
     {"Enviando % – no cierres esta página",
      "Sin conexión. Continuará por sí solo…", "Recibidos: %", "ya estaban: %",
      "No se admite este nombre de archivo.", "El enlace ha caducado.",
      "Es más de lo que este enlace aún admite.",
      "El disco del destinatario está lleno.",
      "No se puede leer. Elígelo de nuevo.",
      "El destinatario no pudo guardarlo.",
      "Leyendo % – no cierres esta página",
      "Las transferencias están en pausa. Continuará por sí solo…",
      "La carpeta no está disponible ahora. Continuará por sí solo…",
      "Quizá el enlace ha caducado o el destinatario no está conectado.",
      "No se envió. Elígelo de nuevo más tarde para continuar.",
      "Están en la carpeta %.",
      "Tu nombre «%» no se admite aquí. Escribe otro."}},
    {"sr",
     "Додај датотеке",
     "Ваше име",
     "За додавање датотека потребан је JavaScript.",
     "Појавиће се овде када их власник фасцикле подели.",
     "Освежи",
     "Деле се одмах и појавиће се овде за неколико секунди.",
     "iPhone из библиотеке фотографија шаље претворене копије. Да бисте "
     "послали оригинал, сачувајте га у апликацији Files и изаберите га тамо.",
     "Слање је прекинуто. Изаберите поново исте датотеке и наставиће се где "
     "је стало.",
     {"Шаље се % – не затварајте страницу", "Нема везе. Наставиће се само…",
      "Стигло: %", "већ постоји: %", "Ово име датотеке није дозвољено.",
      "Линк је истекао.", "То је више него што овај линк још прима.",
      "Диск примаоца је пун.", "Не може да се прочита. Изаберите је поново.",
      "Прималац није могао да је сачува.", "Чита се % – не затварајте страницу",
      "Преноси су паузирани. Не затварајте страницу, наставиће се само.",
      "Фасцикла тренутно није доступна. Наставиће се само…",
      "Можда је линк истекао или је рачунар примаоца искључен.",
      "Није послата. Изаберите је поново касније да наставите.",
      "Налазе се у фасцикли %.",
      "Ваше име „%“ овде није дозвољено. Унесите друго."}},
    {"zh",
     "添加文件",
     "您的名字",
     "添加文件需要 JavaScript。",
     "文件夹的所有者共享后，它们会显示在这里。",
     "刷新",
     "它们会立即共享，几秒钟后即显示在这里。",
     "iPhone "
     "从照片图库发送的是转换后的副本。如需发送原文件，请先将其存储到“文件”，再"
     "从那里选择。",
     "上传已中断。重新选择相同的文件即可从中断处继续。",
     {"正在发送 %，请保持此页面打开", "连接已断开，将自动继续……", "已送达：%",
      "已存在：%", "不允许使用此文件名。", "链接已过期。",
      "超出了此链接的剩余配额。", "接收者的磁盘已满。",
      "无法读取，请重新选择。", "接收者无法保存此文件。",
      "正在读取 %，请保持此页面打开",
      "传输已暂停。请保持此页面打开，之后将自动继续。",
      "文件夹暂时不可用，将自动继续……",
      "链接可能已过期，或接收者的电脑已关机。",
      "未发送。请稍后重新选择以继续。", "它们位于文件夹 % 中。",
      "此处不允许使用名字“%”，请换一个。"}},
};

static const char style[] =
    "#add-form{margin:1.25rem 0;padding:.8rem;border:1px solid var(--line);"
    "border-radius:1rem;background:var(--card)}"
    "#add-row{display:flex;flex-wrap:wrap;gap:.6rem}"
    "#add-row>*{min-height:3.1rem;padding:0 1rem;border-radius:.8rem;"
    "font:inherit}"
    "#add-guest{flex:9 8rem;min-width:0;border:1px solid var(--line);"
    "background:var(--back);color:inherit}"
    "#add-guest::placeholder{color:var(--dim)}"
    "#add-row button{flex:auto;display:flex;gap:.5rem;align-items:center;"
    "justify-content:center;border:0;background:var(--accent);"
    "color:var(--on);font-weight:600;cursor:pointer}"
    "#add-bar{width:100%;height:.6rem;margin-top:1rem;appearance:none;"
    "border:0;border-radius:1rem;overflow:hidden;background:var(--line)}"
    "#add-bar::-webkit-progress-bar{background:none}"
    "#add-bar::-webkit-progress-value{background:var(--accent)}"
    "#add-bar::-moz-progress-bar{background:var(--accent)}"
    "#add-form p:not(:empty){margin:.6rem .2rem 0;font-size:.95rem}"
    "#add-state,#add-resume,#add-form bdi{color:var(--text);font-weight:600}"
    "#add-failed{max-height:14rem;overflow:auto}"
    "#add-failed p{padding-left:.6rem;border-left:3px solid #d9534f}";

const char webform_script[] =
    "const $ = id => document.getElementById('add-' + id);"
    "const words = $('form').dataset, queue = [], memory = {};"
    "const given = $('guest').defaultValue;"
    "const linkTop = words.path.replace(/[^/]+/g, '..');"
    "const unfinished = 'unfinished' + new URL('./' + linkTop, "
    "location).pathname;"
    /* `fatal` is why no further file can be sent. */
    "let count, done, sent, equal, total, before, fatal, places;"
    "function stored(key, value) {"
    " if (value !== undefined) memory[key] = value;"
    " try {"
    "  if (value !== undefined) localStorage.setItem(key, value);"
    "  return memory[key] || localStorage.getItem(key);"
    " } catch (e) { return memory[key]; }"
    "}"
    "const base64 = text =>"
    " btoa(String.fromCharCode(...new TextEncoder().encode(text)));"
    "const say = text => { $('state').textContent = text; };"
    "function show(offset, phrase = words.sending) {"
    " $('bar').value = (before + offset) / (total || 1);"
    " say(phrase.replace('%', (done + 1) + ' / ' + count));"
    "}"
    "const isPaused = x => x.getResponseHeader('P2P-Paused');"
    /* A connection that has died in silence is given up after a minute. A pause
     * only holds a running request up, so a second one asks for the reason. */
    "const ask = (method, url, fields, body) => new Promise(resolve => {"
    " const x = new XMLHttpRequest();"
    " let timer, stall;"
    " const stop = () => { clearTimeout(timer); clearTimeout(stall); };"
    " const alive = () => {"
    "  stop();"
    "  timer = setTimeout(() => x.abort(), 60000);"
    "  if (body) stall = setTimeout(why, 3000);"
    " };"
    " async function why() {"
    "  const asked = stall, answer = await ask('HEAD', url);"
    "  if (asked !== stall || x.readyState === 4) return;"
    "  if (isPaused(answer)) say(words.paused);"
    "  stall = setTimeout(why, 3000);"
    " }"
    " x.upload.onprogress = e => {"
    "  alive();"
    "  if (body) show(fields['Upload-Offset'] + e.loaded);"
    " };"
    " x.onloadend = () => { stop(); resolve(x); };"
    " x.open(method, url);"
    " x.setRequestHeader('Tus-Resumable', '1.0.0');"
    " for (const name in fields) x.setRequestHeader(name, fields[name]);"
    " alive();"
    " x.send(body);"
    "});"
    /* 64 bits that tell one guest's files apart, and are never sent. Plain
     * HTTP has no crypto.subtle, which could not read a film in parts either.
     */
    "function mix([a, b], numbers) {"
    " a |= 0, b |= 0;" /* twice as fast as with numbers of unknown type */
    " for (let i = 0; i < numbers.length; i++) {"
    "  a = Math.imul(a ^ numbers[i], 0x9e3779b1);"
    "  a ^= a >>> 15;"
    "  b = Math.imul(a + b, 0x85ebca77);"
    "  b ^= b >>> 13;"
    "  a = a + b | 0;"
    " }"
    " return [a, b];"
    "}"
    "const read = (file, at, size) =>"
    " new Response(file.slice(at, at + size)).arrayBuffer();"
    "async function checksum(file) {"
    " let sum = [1, 2];"
    " for (let at = 0; at < file.size; at += 1 << 22) {"
    "  const data = await read(file, at, 1 << 22);"
    "  const whole = data.byteLength >> 2;"
    "  sum = mix(sum, new Int32Array(data, 0, whole));"
    "  sum = mix(sum, Int32Array.from(new Uint8Array(data, 4 * whole)));"
    "  if (at >= 1 << 26) show(at, words.reading);"
    " }"
    " return sum.join(':');"
    "}"
    /* The port closes with the last link, so silence may mean that the link has
     * ended. Attempts are counted, not time, since a phone may sleep. */
    "function explain(x, silences) {"
    " if (isPaused(x)) say(words.paused);"
    " else if (x.status === 503) say(words.busy);"
    " else say(words.waiting + (silences > 5 ? ' ' + words.doubt : ''));"
    " if (silences > 64) fatal = words.unreachable;"
    "}"
    /* Returns why it failed, or nothing. After a failure a PATCH is empty,
     * because a browser may miss a refusal while it sends. Pieces are sized
     * for seconds, since buffers hide the progress of a slow line. */
    "async function send(file, guest) {"
    " if (file.size > words.limit) return words.quota;"
    " let key, offset = null, failures = 0, silences = 0, size = 1 << 18;"
    " try { key = [file.size, await checksum(file), file.name].join('/'); }"
    " catch (e) { return words.unreadable; }"
    " let url = stored(key), fresh = !url;"
    " while (!fatal) {"
    "  const start = Date.now();"
    "  let x, body;"
    "  if (!url) {"
    "   x = await ask('POST', './?here', {'Upload-Length': file.size,"
    "    'Upload-Metadata':"
    "     'filename ' + base64(file.name) + ',guest ' + base64(guest)});"
    "  } else if (offset === null) {"
    "   x = await ask('HEAD', url);"
    "  } else {"
    "   try { body = await read(file, offset, failures ? 0 : size); }"
    "   catch (e) { return words.unreadable; }"
    "   x = await ask('PATCH', url, {'Upload-Offset': offset,"
    "    'Content-Type': 'application/offset+octet-stream'}, body);"
    "  }"
    "  silences = x.status || !navigator.onLine ? 0 : silences + 1;"
    "  if (x.status < 300 && x.getResponseHeader('Upload-Offset')) {"
    "   url = url || stored(key, x.getResponseHeader('Location'));"
    "   show(offset = +x.getResponseHeader('Upload-Offset'));"
    "   if (offset === file.size) {"
    "    if (!fresh || x.getResponseHeader('P2P-Skipped')) equal++;"
    "    const place = x.getResponseHeader('P2P-Directory');"
    "    if (place) places.add(decodeURIComponent(place));"
    "    return;"
    "   }"
    "   fresh = true;"
    "   if (body) failures = 0;"
    "   if (body && Date.now() - start < 2000)"
    "    size = Math.min(4 * size, 1 << 24);"
    "  } else if (x.status === 404 && url) {"
    "   url = null;"
    "   fresh = true;"
    "  } else if ([0, 408, 409, 429, 502, 503, 504].includes(x.status)) {"
    "   offset = null;"
    "   size = 1 << 16;"
    "   if (x.status || !body) explain(x, silences);"
    "   await new Promise(go => setTimeout(go,"
    "    Math.min(500 * ++failures, 5000)));"
    "  } else if (x.status === 404) {"
    "   fatal = words.ended;"
    "  } else if (x.getResponseHeader('P2P-Refused') === 'guest') {"
    "   return words.guest.split('%').join(guest);"
    "  } else {"
    "   return {400: words.name, 413: words.quota, 507: words.full}[x.status]"
    "    || words.failed;"
    "  }"
    " }"
    " return fatal;"
    "}"
    /* Files for a folder that was renamed meanwhile arrive in the link's top
     * folder, and this page is gone. */
    "function showPlaces() {"
    " const [start, end] = words.where.split('%');"
    " const names = document.createElement('bdi');"
    " names.textContent = [...places].join(', ');"
    " $('where').textContent = '';"
    " if (places.size) $('where').append(start, names, end + ' ');"
    " if ([...places].some(place => !(place + '/').startsWith(words.path)))"
    "  $('reload').href = linkTop;"
    "}"
    "async function run() {"
    " fatal = null;"
    " places = new Set();"
    " $('failed').textContent = '';"
    " stored(unfinished, 'yes');"
    " $('resume').hidden = true;"
    " $('bar').hidden = false;"
    " $('after').hidden = true;"
    " for (; queue.length; queue.shift(), done++) {"
    "  const [file, guest] = queue[0];"
    "  show(0);"
    "  const why = fatal || await send(file, guest);"
    "  before += file.size;"
    "  if (why) {"
    "   const line = document.createElement('p');"
    "   line.append(document.createElement('bdi'), ': ' + why);"
    "   line.firstChild.textContent = file.name;"
    "   $('failed').append(line);"
    "  } else sent++;"
    " }"
    " $('bar').hidden = true;"
    " if (fatal !== words.unreachable) stored(unfinished, '');"
    " $('soon').hidden = sent === equal;"
    " $('after').hidden = (sent === equal && !places.size) ||"
    "  fatal === words.ended;"
    " showPlaces();"
    " if (fatal === words.unreachable) {"
    "  $('failed').prepend(document.createElement('p'));"
    "  $('failed').firstChild.textContent = words.doubt;"
    " }"
    " say((sent === count ? '✓ ' : '') +"
    "  words.sent.replace('%', sent + ' / ' + count) +"
    "  (equal ? ' · ' + words.equal.replace('%', equal) : ''));"
    "}"
    "$('files').onchange = e => {"
    " const idle = !queue.length, guest = $('guest').value || given;"
    " if (idle) count = done = sent = equal = total = before = 0;"
    " stored('guest' + given, guest);"
    " for (const file of e.target.files) {"
    "  queue.push([file, guest]);"
    "  count++;"
    "  total += file.size;"
    " }"
    " e.target.value = '';"
    " if (idle && queue.length) run();"
    "};"
    "$('choose').onclick = () => $('files').click();"
    "onbeforeunload = e => { if (queue.length) e.preventDefault(); };"
    "$('guest').value = stored('guest' + given) || given;"
    "$('resume').hidden = !stored(unfinished);"
    /* An iPad calls itself a Mac. */
    "$('iphone').hidden = !(navigator.maxTouchPoints &&"
    " /iPhone|iPad|Macintosh/.test(navigator.userAgent));"
    "$('form').hidden = false;";

char *webform_html(const struct webform *form)
{
    const struct webform_words *w = &words[WEBPAGE_LANGUAGES - 1];
    const char *guest = form->guest != NULL ? form->guest : "";
    struct buf out;
    const struct webhtml page = {.out = &out};
    char *html;

    while (w != words && !text_equal(w->language, form->language)) {
        w--;
    }
    buf_init(&out, FORM_MAX);
    buf_printf(
        &out,
        "<style>%s</style><section id=\"add-form\" hidden data-limit=\"%" PRIu64
        "\"",
        style, form->quota);
    for (size_t i = 0; i < SCRIPT_WORDS; i++) {
        buf_printf(&out, " data-%s=\"%s\"", keys[i], w->of_script[i]);
    }
    webhtml_put(&page, " data-path=\"");
    webhtml_text(&page, form->path, strlen(form->path));
    buf_printf(
        &out,
        "\"><div id=\"add-row\"><input id=\"add-guest\" maxlength=\"%d\" "
        "autocomplete=\"given-name\" placeholder=\"%s\" "
        "aria-label=\"%s\" value=\"",
        GUEST_LENGTH_MAX, w->guest, w->guest);
    webhtml_text(&page, guest, strlen(guest));
    webhtml_put(&page, "\"><button id=\"add-choose\">");
    webhtml_icon(&page, "M12 5v14M5 12h14");
    buf_printf(&out,
               "%s</button></div>"
               "<input id=\"add-files\" type=\"file\" multiple hidden>"
               "<p id=\"add-resume\" hidden>%s</p>"
               "<p id=\"add-iphone\" hidden>%s</p>"
               "<progress id=\"add-bar\" hidden></progress>"
               "<p id=\"add-state\" role=\"status\"></p>"
               "<div id=\"add-failed\" role=\"alert\"></div>"
               "<p id=\"add-after\" hidden><span id=\"add-where\"></span>"
               "<span id=\"add-soon\">%s </span><a id=\"add-reload\" "
               "href=\"./\">%s</a></p>"
               "</section><noscript><p>%s</p><br></noscript>\n"
               "<script>%s</script>\n",
               w->add, w->resume, w->iphone,
               form->is_watched ? w->at_once : w->later, w->reload,
               w->no_script, webform_script);
    html = mem_strndup((const char *)buf_head(&out), buf_length(&out));
    buf_close(&out);
    return html;
}
