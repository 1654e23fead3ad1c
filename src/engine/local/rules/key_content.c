/* SPDX-License-Identifier: MIT */
/* key_content: recognizes a private key by the first bytes of its file;
 * declared in rules.h. A key that follows other text does not count, because
 * source code and manuals quote keys. */
#include "config.h"

#include "engine/local/rules/rules.h"

#include <ctype.h>
#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "trust/passkey.h"
#include "util/fd.h"
#include "util/mem.h"

enum {
    HEAD_MAX = 16 * 1024, /* bytes that are examined; no piece is shorter */
    PASSKEY_MAX = 256,    /* digits */
};

struct key_text {
    const char *at, *end;
};

static bool begins_with(struct key_text text, const char *start)
{
    return (size_t)(text.end - text.at) >= strlen(start) &&
           memcmp(text.at, start, strlen(start)) == 0;
}

static void skip_blanks(struct key_text *text)
{
    while (text->at < text->end && isspace((unsigned char)*text->at)) {
        text->at++;
    }
}

/* Move behind the next `mark`, or to the end. Returns whether there is one. */
static bool skip_past(struct key_text *text, const char *mark)
{
    const char *found =
        memmem(text->at, (size_t)(text->end - text->at), mark, strlen(mark));

    text->at = found != NULL ? found + strlen(mark) : text->end;
    return found != NULL;
}

/* `openssl pkcs12` and openssl's -text describe a PEM block before it. */
static bool begins_with_block(struct key_text text)
{
    static const char *const starts[] = {"-----BEGIN ", "Bag Attributes",
                                         "Key Attributes",
                                         "Certificate:", "Private-Key:"};

    for (size_t i = 0; i < sizeof starts / sizeof *starts; i++) {
        if (begins_with(text, starts[i])) {
            return true;
        }
    }
    return false;
}

/* Whether one of the PEM blocks that begin the text is a private key. OpenSSH
 * and PGP label their keys in the same way. */
static bool has_private_block(struct key_text text)
{
    for (;;) {
        struct key_text label;

        skip_blanks(&text);
        if (!begins_with_block(text)) {
            return false;
        }
        (void)skip_past(&text, "-----BEGIN ");
        label = text;
        (void)skip_past(&text, "-----");
        label.end = text.at;
        if (skip_past(&label, "PRIVATE KEY")) {
            return true;
        }
        (void)skip_past(&text, "-----END ");
        (void)skip_past(&text, "-----");
    }
}

static bool is_passkey(struct key_text text)
{
    char word[PASSKEY_MAX + 1];
    size_t length = 0;

    while (text.at < text.end && length < PASSKEY_MAX &&
           isxdigit((unsigned char)*text.at)) {
        word[length++] = *text.at++;
    }
    word[length] = '\0';
    skip_blanks(&text);
    return text.at == text.end && passkey_read(word, &(struct passkey){0});
}

/* PowerShell redirects a program's output into UTF-16. */
static bool has_private_block_in_utf16(struct key_text text)
{
    char narrow[HEAD_MAX / 2];
    size_t length = 0;
    bool has;

    for (; text.end - text.at >= 2; text.at += 2) {
        narrow[length++] = *text.at;
    }
    has = has_private_block((struct key_text){narrow, narrow + length});
    mem_wipe(narrow, length);
    return has;
}

bool rules_is_key(const void *content, size_t size)
{
    struct key_text text = {content, content};

    text.end += size < HEAD_MAX ? size : HEAD_MAX;
    if (begins_with(text, "\xff\xfe")) {
        text.at += 2;
        return has_private_block_in_utf16(text);
    }
    if (begins_with(text, "\xef\xbb\xbf")) {
        text.at += 3;
    }
    return has_private_block(text) || is_passkey(text);
}

/* A new access time would be a write for each small file of a folder, and
 * would make it look used. Only the file's owner can prevent that. */
static int open_quietly(int directory, const char *path, struct stat *status)
{
    const int fd =
        beneath_open_file(directory, path, O_RDONLY | O_NOATIME, status);

    if (fd < 0 && errno == EPERM) {
        return beneath_open_file(directory, path, O_RDONLY, status);
    }
    return fd;
}

bool rules_holds_key(int directory, const char *path)
{
    char head[HEAD_MAX];
    struct stat status;
    const int fd = open_quietly(directory, path, &status);
    const bool is_small = fd >= 0 && status.st_size <= RULES_KEY_FILE_MAX;
    const ssize_t size = is_small ? pread(fd, head, sizeof head, 0) : 0;
    const bool holds = size > 0 && rules_is_key(head, (size_t)size);

    if (holds) {
        mem_wipe(head, (size_t)size);
    }
    fd_close(fd);
    return holds;
}
