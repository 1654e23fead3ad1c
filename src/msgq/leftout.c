/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "msgq/leftout.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "util/intl.h"
#include "util/mem.h"
#include "util/name_escape.h"

enum { PATH_END = 100 /* bytes that a sentence keeps of each end of a path */ };

static const struct {
    const char *word, *reason;
} causes[LEFTOUT_CAUSES] = {
    [LEFTOUT_NONE] = {"unknown", N_("cause unknown")},
    [LEFTOUT_PERMISSION] = {"no_permission", N_("no permission to read it")},
    [LEFTOUT_UNREADABLE] = {"unreadable", N_("it cannot be read")},
    [LEFTOUT_FROZEN] = {"bad_patterns", N_("its .p2pignore cannot be used")},
    [LEFTOUT_DECAYED] =
        {"decayed",
         N_("it has bit rot; use 'verify --repair', or a member's copy")},
    [LEFTOUT_ARRIVING] = {"arriving", N_("a new folder that keeps changing")},
    [LEFTOUT_CHANGED] = {"changed", N_("it changed while it was hashed")},
    [LEFTOUT_VANISHED] = {"vanished", N_("it was removed meanwhile")},
    [LEFTOUT_TOO_DEEP] = {"too_deep",
                          N_("more than 64 levels deep; share a subfolder")},
    [LEFTOUT_TOO_LONG] = {"path_too_long",
                          N_("path longer than 3840 bytes; share a subfolder")},
    [LEFTOUT_TOO_BIG] = {"too_big", N_("larger than 16 TiB; split it")},
    [LEFTOUT_TOO_MANY] = {"too_many",
                          N_("past the limit of items; use 'share'")},
    [LEFTOUT_REFUSED] = {"refused", N_("it could not be published")},
    [LEFTOUT_KEYS] = {"keys", N_("it holds the keys of a profile or tracker")},
    [LEFTOUT_STOPPED] = {"stopped", N_("publishing has stopped")},
    [LEFTOUT_UNWATCHED] = {"not_watched", N_("not watched; share it again")},
    [LEFTOUT_BUSY] = {"busy", N_("it is open or keeps changing")},
    [LEFTOUT_MOVED] = {"moved_to_hidden",
                       N_("it was moved to a hidden name; share again")},
    [LEFTOUT_REPLACED_BY_LINK] =
        {"replaced_by_link",
         N_("now a link out of the folder; it stays published")},
    [LEFTOUT_STILL_PUBLISHED] =
        {"still_published",
         N_("private now, so its changes are not published")},
    [LEFTOUT_SECRET] = {"secret", N_("it may hold keys or passwords")},
    [LEFTOUT_MOVED_PRIVATE] = {"moved_private",
                               N_("it was ignored before its folder moved")},
    [LEFTOUT_NOT_UTF8] =
        {"not_utf8",
         N_("its name is not UTF-8, and may match a pattern; rename it")},
    [LEFTOUT_OUTWARD_LINK] = {"outward_link",
                              N_("a link that may lead out of the folder")},
    [LEFTOUT_LINK] = {"link", N_("a symbolic link")},
    [LEFTOUT_SPECIAL] = {"special", N_("a device, pipe or socket")},
    [LEFTOUT_DOWNLOAD] = {"download", N_("a download")},
    [LEFTOUT_IGNORED] = {"ignored", N_("listed in .p2pignore")},
    [LEFTOUT_TAKEN] = {"taken_before",
                       N_("you took it in before, and deleted it")},
    [LEFTOUT_KEPT] =
        {"kept", N_("kept after a deletion or an exclusion; --all shares it")},
    [LEFTOUT_TEMPORARY] = {"hidden_or_temporary",
                           N_("a hidden or temporary name")},
    [LEFTOUT_LITTER] = {"litter", N_("junk; --all keeps it")},
};

void leftout_add(struct leftout *l, const char *path, enum leftout_cause cause)
{
    l->total++;
    if (l->totals[cause]++ >= LEFTOUT_NAMED_MAX ||
        l->bytes[cause] >= LEFTOUT_BYTES_MAX) {
        return;
    }
    if (l->count == l->room) {
        l->room = l->room * 2 + 8;
        l->entries = mem_resize(l->entries, l->room, sizeof *l->entries);
    }
    l->entries[l->count] = (struct leftout_entry){
        cause, name_escape_printable(path, strlen(path))};
    l->bytes[cause] += strlen(l->entries[l->count++].path);
}

void leftout_close(struct leftout *l)
{
    for (size_t i = 0; i < l->count; i++) {
        free(l->entries[i].path);
    }
    free(l->entries);
    for (size_t i = 0; i < l->advice_count; i++) {
        free(l->advice[i].text);
    }
    free(l->withdrawn);
    memset(l, 0, sizeof *l);
}

static int compare_entries(const void *a, const void *b)
{
    const struct leftout_entry *left = a, *right = b;

    return left->cause != right->cause ? (int)left->cause - (int)right->cause
                                       : strcmp(left->path, right->path);
}

char *leftout_text(struct leftout *l)
{
    size_t size = 1, used = 0;
    char *text;

    if (l->count > 0) {
        qsort(l->entries, l->count, sizeof *l->entries, compare_entries);
    }
    for (size_t i = 0; i < l->count; i++) {
        size += strlen(leftout_word(l->entries[i].cause)) +
                strlen(l->entries[i].path) + 2;
    }
    text = mem_calloc(size, 1);
    for (size_t i = 0; i < l->count; i++) {
        used += (size_t)snprintf(text + used, size - used, "%s\t%s\n",
                                 leftout_word(l->entries[i].cause),
                                 l->entries[i].path);
    }
    return text;
}

bool leftout_next(const char **text, struct leftout_entry *out)
{
    const char *line = *text;
    size_t word, length;

    if (line == NULL || *line == '\0') {
        return false;
    }
    word = strcspn(line, "\t\n");
    out->cause = LEFTOUT_NONE;
    for (enum leftout_cause c = LEFTOUT_NONE; c < LEFTOUT_CAUSES; c++) {
        if (strlen(causes[c].word) == word &&
            memcmp(causes[c].word, line, word) == 0) {
            out->cause = c;
        }
    }
    line += word + (line[word] == '\t');
    length = strcspn(line, "\n");
    out->path = mem_strndup(line, length);
    *text = line + length + (line[length] == '\n');
    return true;
}

enum leftout_cause leftout_from_errno(int number)
{
    switch (number) {
    case EMFILE:
    case ENFILE:
    case ENOMEM:
        return LEFTOUT_NONE;
    case EACCES:
    case EPERM:
        return LEFTOUT_PERMISSION;
    case ENOENT:
    case ENOTDIR:
        return LEFTOUT_VANISHED;
    default:
        return LEFTOUT_UNREADABLE;
    }
}

const char *leftout_word(enum leftout_cause cause)
{
    return causes[cause].word;
}

const char *leftout_reason(enum leftout_cause cause)
{
    return _(causes[cause].reason);
}

/* The start of the character at or before `at`. */
static size_t character_start(const char *text, size_t at)
{
    while (at > 0 && ((unsigned char)text[at] & 0xc0) == 0x80) {
        at--;
    }
    return at;
}

char *leftout_describe(const struct leftout_entry *entry)
{
    const char *path = entry->path, *reason = leftout_reason(entry->cause);
    size_t length = strlen(path);

    if (length <= 2 * PATH_END + 3) {
        return mem_printf("%s (%s)", path, reason);
    }
    return mem_printf("%.*s...%s (%s)", (int)character_start(path, PATH_END),
                      path, path + character_start(path, length - PATH_END),
                      reason);
}

/* The name comes first: a narrow screen cuts a sentence at its end. */
char *leftout_summary(const char *text, uint32_t total)
{
    struct leftout_entry entry;
    char *first, *summary;

    if (!leftout_next(&text, &entry)) {
        return NULL;
    }
    first = leftout_describe(&entry);
    summary = total > 1 ? mem_printf(_("Left out: %s and others, %u in all"),
                                     first, (unsigned)total)
                        : mem_printf(_("Left out: %s"), first);
    free(first);
    free(entry.path);
    return summary;
}
