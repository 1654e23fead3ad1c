/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tui/ui/argument.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "msgq/command.h"
#include "tui/setting/pathname.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/units.h"

enum { ARGUMENT_CODE = 80 /* letters behind the slash of an invitation */ };

bool argument_at(const char *text, size_t n, struct argument *out)
{
    size_t length;

    for (; n > 0; n--) {
        text += strcspn(text, " ");
        text += strspn(text, " ");
    }
    length = strcspn(text, " ");
    out->optional = text[0] == '[';
    out->rest = memmem(text, length, "...", 3) != NULL;
    text += out->optional ? 1 : 0;
    snprintf(out->name, sizeof out->name, "%.*s",
             (int)strcspn(text, *text == '-' ? "[]=. " : "]=. "), text);
    text += strlen(out->name);
    out->value_is_optional = text[0] == '[';
    text += out->value_is_optional ? 1 : 0;
    text += text[0] == '=' ? 1 : 0;
    snprintf(out->value, sizeof out->value, "%.*s", (int)strcspn(text, "]. "),
             text);
    return length > 0;
}

bool argument_find_option(const char *text, const char *word,
                          struct argument *out)
{
    for (size_t n = 0; argument_at(text, n, out); n++) {
        size_t length = strlen(out->name);

        if (out->name[0] == '-' && strncmp(word, out->name, length) == 0 &&
            (word[length] == '\0' ||
             (word[length] == '=' && out->value[0] != '\0'))) {
            return true;
        }
    }
    return false;
}

bool argument_has(const char *text, const char *name)
{
    struct argument g;
    size_t n;

    for (n = 0; argument_at(text, n, &g); n++) {
        if (strcmp(g.name, name) == 0) {
            return true;
        }
    }
    return false;
}

char **argument_field(struct command *c, const char *name)
{
    const bool takes_only = c->kind == COMMAND_DOWNLOAD_FILE ||
                            c->kind == COMMAND_REVERT ||
                            c->kind == COMMAND_FOLLOW;
    const struct {
        const char *name;
        char **field;
    } fields[] = {
        {"USER", &c->user},
        {"GROUP", &c->group},
        {"FILE", &c->name},
        {"KEY", &c->name},
        {"NAME", c->kind == COMMAND_UPLOAD_FILE ? &c->as : &c->text},
        {"VERSION", &c->version},
        {"INSIDE", takes_only ? &c->only : &c->text},
        {"PATTERN", &c->exclude},
        {"PATH", command_takes_place(c->kind) ? &c->at : &c->path},
        {"TO", &c->path},
        {"DIRECTORY", &c->path},
        {"PASSWORD", &c->secret},
        {"NEW_PASSWORD", &c->secret2},
        {"PIECE", NULL},
        {"PIECE_SIZE", NULL},
        {"N", NULL},
        {"SIZE", NULL},
        {"TIME", NULL},
        {"RATE", NULL},
        {"PLACE", NULL},
    };
    size_t i;

    for (i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        if (strcmp(fields[i].name, name) == 0) {
            return fields[i].field;
        }
    }
    return &c->text;
}

/* Here, since the engine may run in another time zone. 0: it is none. */
static int64_t read_date(const char *word)
{
    int64_t seconds;

    if (word == NULL || !units_parse_timestamp(word, &seconds)) {
        return 0;
    }
    return seconds > 0 ? seconds : 1;
}

bool argument_is_path(const char *name)
{
    struct command c = {0};

    return argument_field(&c, name) == &c.path || strcmp(name, "DATA") == 0 ||
           strcmp(name, "NEW_PATH") == 0;
}

bool argument_is_read(const struct command *c)
{
    return c->kind == COMMAND_UPLOAD_FILE || c->kind == COMMAND_SERVE ||
           c->kind == COMMAND_IMPORT;
}

void argument_set_literal(struct command *c, const char *name, const char *word)
{
    char **field = argument_field(c, name);
    char *path =
        word != NULL && argument_is_path(name) ? pathname_literal(word) : NULL;

    mem_free_secret(*field);
    /* The disk may compose the accents otherwise. */
    *field = path != NULL && argument_is_read(c)
                 ? spelling_on_disk(path)
                 : mem_strdup(path != NULL ? path : word);
    if (field == &c->version) {
        c->seconds = read_date(word);
    }
    free(path);
}

void argument_set(struct command *c, const char *name, const char *word)
{
    char *path =
        word != NULL && argument_is_path(name) ? pathname_absolute(word) : NULL;

    argument_set_literal(c, name, path != NULL ? path : word);
    free(path);
}

bool argument_is_invitation(const char *text)
{
    static const char base32[] = "abcdefghijklmnopqrstuvwxyz234567";
    const char *slash = strrchr(text, '/');
    const char *scheme = strcasestr(text, "p2p:");

    return (scheme != NULL && strchr(scheme, '/') != NULL) ||
           strspn(slash != NULL ? slash + 1 : text, base32) >= ARGUMENT_CODE;
}

bool argument_begins_invitation(const char *text)
{
    static const char skipped[] = " \t\r\n<>|\"'";
    static const char *const printed[] = {"p2ptui", "join"};
    const char *at = text + strspn(text, skipped);

    for (size_t i = 0; i < 2; i++) {
        if (strncmp(at, printed[i], strlen(printed[i])) != 0) {
            return i == 0 && strncasecmp(at, "p2p:", strlen("p2p:")) == 0;
        }
        at += strlen(printed[i]);
        at += strspn(at, skipped);
    }
    return *at == '\0' || strncasecmp(at, "p2p:", strlen("p2p:")) == 0;
}

bool argument_has_whole_code(const char *text)
{
    const char *scheme = text != NULL ? strcasestr(text, "p2p:") : NULL;
    const char *at = scheme != NULL ? strchr(scheme, '/') : NULL;
    size_t letters = 0;

    for (; at != NULL && *at != '\0'; at++) {
        if (*at == '/') { /* a mail program may have added "http://" */
            letters = 0;
        }
        letters += isascii(*at) && isalnum(*at);
        if (letters == ARGUMENT_CODE) {
            return true;
        }
    }
    return false;
}

void argument_set_flag(struct command *c, const char *name)
{
    static const struct {
        const char *name;
        int64_t option;
    } flags[] = {
        {"--all", COMMAND_OPTION_ALL},
        {"--delete", COMMAND_OPTION_DELETE_ORIGINAL},
        {"--hidden", COMMAND_OPTION_HIDDEN},
        {"--stolen", COMMAND_OPTION_STOLEN},
        {"--note", COMMAND_OPTION_WORDS_ONLY},
        {"--upgrade", COMMAND_OPTION_UPGRADE},
        {"--sequential", COMMAND_OPTION_IN_ORDER},
        {"--local", COMMAND_OPTION_LOCAL},
        {"--home", COMMAND_OPTION_HOME},
        {"--upload", COMMAND_OPTION_UPLOAD},
        {"--off", COMMAND_OPTION_OFF},
        {"--watch", COMMAND_OPTION_WATCH},
        {"--replace", COMMAND_OPTION_REPLACE},
        {"--repair", COMMAND_OPTION_REPAIR},
        {"--adopt", COMMAND_OPTION_ADOPT},
        {"--keep", COMMAND_OPTION_KEEP},
        {"--no-keep", COMMAND_OPTION_NO_KEEP},
        {"--empty", COMMAND_OPTION_EMPTY},
        {"--once", COMMAND_OPTION_ONCE},
        {"--inside", COMMAND_OPTION_ALL},
        {"--fresh", COMMAND_OPTION_FRESH},
        {"--exact", COMMAND_OPTION_EXACT},
        {"--force", COMMAND_OPTION_FORCE},
        {"--partial", COMMAND_OPTION_PARTIAL},
        {"--continue", COMMAND_OPTION_CONTINUE},
        {"--alive", COMMAND_OPTION_ALIVE},
        {"--metrics", COMMAND_OPTION_METRICS},
    };

    for (size_t i = 0; i < sizeof flags / sizeof flags[0]; i++) {
        if (strcmp(flags[i].name, name) == 0) {
            c->options |= flags[i].option;
        }
    }
}
