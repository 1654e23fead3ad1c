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
          "Download them one by one."}},
        "Items that the sender’s computer does not offer at present, "
        "and are left out of this list and the ZIP: %",
        "If it does not play here, download it and open it in a player.",
        "Shared by %", "Original", "All photos",
        "There is no preview of this picture.",
        "If Chrome warns of an insecure download, choose “Keep”."},
    [DE] = {
        "de", ',', ".", "%d. %m %Y",
        {"Jan.", "Feb.", "März", "Apr.", "Mai", "Juni",
         "Juli", "Aug.", "Sept.", "Okt.", "Nov.", "Dez."},
        {"% Datei", "% Dateien", "% Dateien"},
        "Herunterladen", "Alles als ZIP herunterladen",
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
          "Lade sie einzeln herunter."}},
        "Einträge, die der Computer des Absenders derzeit nicht anbietet "
        "und die in dieser Liste und im ZIP fehlen: %",
        "Wenn die Wiedergabe hier nicht startet, "
        "lade die Datei herunter und öffne sie in einem Player.",
        "Geteilt von %", "Original", "Alle Fotos",
        "Von diesem Bild gibt es keine Vorschau.",
        "Warnt Chrome vor einem unsicheren Download, wähle „Behalten“."},
    [ES] = {
        "es", ',', "&#8239;", "%d %m %Y",
        {"ene", "feb", "mar", "abr", "may", "jun",
         "jul", "ago", "sept", "oct", "nov", "dic"},
        {"% archivo", "% archivos", "% archivos"},
        "Descargar", "Descargar todo en ZIP",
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
          "Descárgalos uno por uno."}},
        "Elementos que el equipo del remitente no ofrece actualmente "
        "y que faltan en esta lista y en el ZIP: %",
        "Si no se reproduce aquí, descárgalo y ábrelo en un reproductor.",
        "Compartido por %", "Original", "Todas las fotos",
        "No hay vista previa de esta imagen.",
        "Si Chrome avisa de una descarga no segura, elige «Conservar»."},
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
          "Преузмите их једну по једну."}},
        "Ставке које рачунар пошиљаоца тренутно не нуди, "
        "па их нема на овом списку ни у ZIP-у: %",
        "Ако се снимак овде не пушта, преузмите га и отворите у плејеру.",
        "Дели %", "Оригинал", "Све фотографије",
        "Нема прегледа ове слике.",
        "Ако Chrome упозори на небезбедно преузимање, изаберите „Задржи“."},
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
          "一个 ZIP 最多包含群组的 10,000 个项目。请逐个下载。"}},
        "发送者的电脑目前不提供、未包含在此列表和 ZIP 中的项目：%",
        "如果无法在此播放，请下载后用播放器打开。",
        "由 % 分享", "原文件", "全部照片",
        "此图片没有预览。",
        "如果 Chrome 提示下载不安全，请选择“保留”。"},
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
