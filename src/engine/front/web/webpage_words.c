/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/front/web/webpage_words.h"

#include "util/text.h"

enum { EN, DE, ES, SR, ZH };

const char *const webpage_languages[WEBPAGE_LANGUAGES] = {
    [EN] = "en", [DE] = "de", [ES] = "es", [SR] = "sr", [ZH] = "zh"};

/* clang-format off */
static const struct webpage_words words[WEBPAGE_LANGUAGES] = {
    [EN] = {
        "en", '.', ",", "%d %m %Y",
        {"Jan", "Feb", "Mar", "Apr", "May", "Jun",
         "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"},
        {"% file", "% files", "% files"},
        "Download", "Download all as ZIP",
        "View photos", "List", "Previous", "Next",
        "This folder is empty.", "This link works until %.",
        "The files come straight from the sender’s computer.",
        {{"This link does not work",
          "It has ended, or a part of it is missing. "
          "Ask the sender for a new one."},
         {"This file is not here",
          "It may have been renamed or removed. "
          "Open the link that you were sent again."},
         {"Not available right now", "Please try again later."},
         {"Transfers are paused", "Try again later, or ask the sender."},
         {"Too many for one ZIP",
          "A ZIP holds at most 10,000 items of a group. "
          "Download them one by one."},
         {"A file is not available right now",
          "So the ZIP would be incomplete. Try again later, or download the "
          "other files one by one."},
         {"A file has changed",
          "The sender has not shared the change yet, so the ZIP cannot have "
          "that file."},
         {"The search text is too long",
          "It may have 255 characters and 32 words."},
         {"Too many folders for one search",
          "A search covers at most 10,000 folders of a group. Open a "
          "folder, and search there."}},
        "Items that the sender’s computer does not offer at present, "
        "and are left out of this list and the ZIP: %",
        "Some files are gone, and no longer part of this link.",
        "If it does not play here, download it and open it in a player.",
        "Shared by %", "Original", "All photos",
        "There is no preview of this picture.",
        "If Chrome warns of an insecure download, choose “Keep”.",
        "Back", "Try again", "Download the others as ZIP",
        "Search", "Found: %", "No name matches.",
        "Only % are shown. Add a word to narrow the search."},
    [DE] = {
        "de", ',', ".", "%d. %m %Y",
        {"Jan.", "Feb.", "März", "Apr.", "Mai", "Juni",
         "Juli", "Aug.", "Sept.", "Okt.", "Nov.", "Dez."},
        {"% Datei", "% Dateien", "% Dateien"},
        "Herunterladen", "Alles als ZIP",
        "Fotos ansehen", "Liste", "Zurück", "Weiter",
        "Dieser Ordner ist leer.", "Dieser Link gilt bis zum %.",
        "Die Dateien kommen direkt vom Computer des Absenders.",
        {{"Dieser Link funktioniert nicht",
          "Er ist abgelaufen oder unvollständig. "
          "Bitte den Absender um einen neuen."},
         {"Diese Datei gibt es hier nicht",
          "Vielleicht wurde sie umbenannt oder entfernt. "
          "Öffne den erhaltenen Link noch einmal."},
         {"Gerade nicht verfügbar",
          "Bitte versuche es später noch einmal."},
         {"Übertragungen sind pausiert",
          "Versuche es später noch einmal, oder frage den Absender."},
         {"Zu viele für ein ZIP",
          "Ein ZIP fasst höchstens 10.000 Einträge einer Gruppe. "
          "Lade sie einzeln herunter."},
         {"Eine Datei ist gerade nicht verfügbar",
          "Das ZIP wäre deshalb unvollständig. Versuche es später noch "
          "einmal, oder lade die anderen Dateien einzeln herunter."},
         {"Eine Datei wurde geändert",
          "Der Absender hat die Änderung noch nicht geteilt, deshalb kann "
          "das ZIP diese Datei nicht enthalten."},
         {"Der Suchtext ist zu lang",
          "Er darf 255 Zeichen und 32 Wörter haben."},
         {"Zu viele Ordner für eine Suche",
          "Eine Suche umfasst höchstens 10.000 Ordner einer Gruppe. Öffne "
          "einen Ordner und suche dort."}},
        "Einträge, die der Computer des Absenders derzeit nicht anbietet "
        "und die in dieser Liste und im ZIP fehlen: %",
        "Einige Dateien sind nicht mehr da und gehören nicht mehr zu diesem "
        "Link.",
        "Wenn die Wiedergabe hier nicht startet, "
        "lade die Datei herunter und öffne sie in einem Player.",
        "Geteilt von %", "Original", "Alle Fotos",
        "Von diesem Bild gibt es keine Vorschau.",
        "Warnt Chrome vor einem unsicheren Download, wähle „Behalten“.",
        "Zurück", "Noch einmal versuchen", "Die übrigen als ZIP herunterladen",
        "Suchen", "Gefunden: %", "Kein Name passt.",
        "Nur % werden angezeigt. Ein weiteres Wort grenzt die Suche ein."},
    [ES] = {
        "es", ',', "&#8239;", "%d %m %Y",
        {"ene", "feb", "mar", "abr", "may", "jun",
         "jul", "ago", "sept", "oct", "nov", "dic"},
        {"% archivo", "% archivos", "% archivos"},
        "Descargar", "Todo en un ZIP",
        "Ver las fotos", "Lista", "Anterior", "Siguiente",
        "Esta carpeta está vacía.", "Este enlace funciona hasta el %.",
        "Los archivos vienen directamente del equipo del remitente.",
        {{"Este enlace no funciona",
          "Ha caducado o está incompleto. Pide uno nuevo al remitente."},
         {"Este archivo no está aquí",
          "Puede que se haya renombrado o eliminado. "
          "Abre de nuevo el enlace que recibiste."},
         {"No disponible por ahora", "Vuelve a intentarlo más tarde."},
         {"Las transferencias están en pausa",
          "Vuelve a intentarlo más tarde o pregunta al remitente."},
         {"Demasiados para un ZIP",
          "Un ZIP admite como máximo 10&#8239;000 elementos de un grupo. "
          "Descárgalos uno por uno."},
         {"Un archivo no está disponible por ahora",
          "Por eso el ZIP quedaría incompleto. Vuelve a intentarlo más "
          "tarde o descarga los demás archivos uno por uno."},
         {"Un archivo ha cambiado",
          "El remitente aún no ha compartido el cambio, así que el ZIP no "
          "puede incluir ese archivo."},
         {"El texto de búsqueda es demasiado largo",
          "Puede tener 255 caracteres y 32 palabras."},
         {"Demasiadas carpetas para una búsqueda",
          "Una búsqueda abarca como máximo 10&#8239;000 carpetas de un "
          "grupo. Abre una carpeta y busca allí."}},
        "Elementos que el equipo del remitente no ofrece actualmente "
        "y que faltan en esta lista y en el ZIP: %",
        "Algunos archivos ya no están y no forman parte de este enlace.",
        "Si no se reproduce aquí, descárgalo y ábrelo en un reproductor.",
        "Compartido por %", "Original", "Todas las fotos",
        "No hay vista previa de esta imagen.",
        "Si Chrome avisa de una descarga no segura, elige «Conservar».",
        "Volver", "Reintentar", "Descargar los demás en ZIP",
        "Buscar", "Encontrados: %", "Ningún nombre coincide.",
        "Solo se muestran %. Añade una palabra para acotar la búsqueda."},
    [SR] = {
        "sr", ',', ".", "%d. %m %Y.",
        {"1.", "2.", "3.", "4.", "5.", "6.",
         "7.", "8.", "9.", "10.", "11.", "12."},
        {"% датотека", "% датотеке", "% датотека"},
        "Преузми", "Преузми све као ZIP",
        "Погледај фотографије", "Списак", "Претходна", "Следећа",
        "Ова фасцикла је празна.", "Овај линк важи до %",
        "Датотеке стижу право са рачунара пошиљаоца.",
        {{"Овај линк не ради",
          "Истекао је или није потпун. Затражите нови од пошиљаоца."},
         {"Ове датотеке нема",
          "Можда је преименована или уклоњена. "
          "Поново отворите линк који сте добили."},
         {"Тренутно није доступно", "Покушајте поново касније."},
         {"Преноси су паузирани",
          "Покушајте поново касније или питајте пошиљаоца."},
         {"Превише за један ZIP",
          "У ZIP стаје највише 10.000 ставки групе. "
          "Преузмите их једну по једну."},
         {"Једна датотека тренутно није доступна",
          "Зато би ZIP био непотпун. Покушајте касније или преузмите остале "
          "датотеке једну по једну."},
         {"Једна датотека је измењена",
          "Пошиљалац још није поделио измену, па ZIP не може да садржи ту "
          "датотеку."},
         {"Текст претраге је предугачак",
          "Може да има 255 знакова и 32 речи."},
         {"Превише фасцикли за једну претрагу",
          "Претрага обухвата највише 10.000 фасцикли групе. Отворите "
          "фасциклу и тражите у њој."}},
        "Ставке које рачунар пошиљаоца тренутно не нуди, "
        "па их нема на овом списку ни у ZIP-у: %",
        "Неких датотека више нема, па нису део овог линка.",
        "Ако се снимак овде не пушта, преузмите га и отворите у плејеру.",
        "Дели %", "Оригинал", "Све фотографије",
        "Нема прегледа ове слике.",
        "Ако Chrome упозори на небезбедно преузимање, изаберите „Задржи“.",
        "Назад", "Покушај поново", "Преузми остале као ZIP",
        "Претрага", "Пронађено: %", "Ниједно име се не поклапа.",
        "Приказано је само %. Додајте реч да сузите претрагу."},
    [ZH] = {
        "zh-CN", '.', ",", "%Y年%m月%d日",
        {"1", "2", "3", "4", "5", "6", "7", "8", "9", "10", "11", "12"},
        {"% 个文件", "% 个文件", "% 个文件"},
        "下载", "全部下载（ZIP）",
        "查看照片", "列表", "上一页", "下一页",
        "此文件夹为空。", "此链接有效期至%。",
        "文件直接来自发送者的电脑。",
        {{"此链接无效", "链接已过期或不完整。请向发送者索取新链接。"},
         {"找不到此文件", "它可能已被重命名或移除。请重新打开您收到的链接。"},
         {"暂时无法获取", "请稍后再试。"},
         {"传输已暂停", "请稍后再试，或联系发送者。"},
         {"项目太多，无法打包",
          "一个 ZIP 最多包含群组的 10,000 个项目。请逐个下载。"},
         {"有文件暂时无法获取",
          "因此 ZIP 会不完整。请稍后再试，或逐个下载其他文件。"},
         {"有文件已更改",
          "发送者尚未共享此更改，因此 ZIP 无法包含该文件。"},
         {"搜索内容太长",
          "最多 255 个字符、32 个词。"},
         {"文件夹太多，无法搜索",
          "一次最多搜索群组的 10,000 个文件夹。请打开一个文件夹后再搜索。"}},
        "发送者的电脑目前不提供、未包含在此列表和 ZIP 中的项目：%",
        "部分文件已不存在，不再属于此链接。",
        "如果无法在此播放，请下载后用播放器打开。",
        "由 % 分享", "原文件", "全部照片",
        "此图片没有预览。",
        "如果 Chrome 提示下载不安全，请选择“保留”。",
        "返回", "重试", "下载其余文件（ZIP）",
        "搜索", "找到：%", "没有匹配的名称。",
        "仅显示 % 项。请添加关键词以缩小范围。"},
};
/* clang-format on */

const struct webpage_words *webpage_words_of(const char *language)
{
    size_t i = WEBPAGE_LANGUAGES - 1;

    while (i != EN && !text_equal(language, webpage_languages[i])) {
        i--;
    }
    return &words[i];
}

const char *webpage_words_files(const struct webpage_words *w, uint64_t count)
{
    if (w == &words[SR] && count % 100 / 10 != 1) {
        count %= 10;
    }
    return w->files[count == 1 ? 0 : count >= 2 && count <= 4 ? 1 : 2];
}
