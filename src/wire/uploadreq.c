/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "wire/uploadreq.h"

#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "util/hex.h"
#include "util/mem.h"
#include "util/spelling.h"
#include "util/name_escape.h"
#include "util/text.h"
#include "wire/httpreq.h"

enum { DIGITS_MAX = 18 };

_Static_assert(UPLOADREQ_NAME_MAX == 230 && UPLOADREQ_GUEST_MAX == 96 &&
                   HTTPREQ_METADATA_MAX == 2048,
               "the refusals name them");

static struct uploadreq_refusal refusal(int status, const char *text)
{
    return (struct uploadreq_refusal){.status = status, .text = text};
}

static bool read_number(const char *text, uint64_t *out)
{
    size_t digits = strspn(text, "0123456789");

    *out = strtoull(text, NULL, 10);
    return digits > 0 && digits <= DIGITS_MAX && text[digits] == '\0';
}

/* In UTF-8, without the joiners and direction marks that keyboards insert and
 * portable names cannot hold. Controls and overrides stay, to be refused. */
static char *without_invisible(const char *bytes)
{
    char *name = spelling_utf8(bytes);
    size_t length = strlen(name), kept = 0;

    if (!name_escape_is_harmless(name)) {
        return name;
    }
    for (size_t at = 0; at < length;) {
        uint32_t c = 0;
        size_t size = text_decode(name + at, length - at, &c);

        if (!text_is_hostile(c)) {
            memmove(name + kept, name + at, size);
            kept += size;
        }
        at += size + (size == 0);
    }
    name[kept] = '\0';
    return name;
}

static bool set_name(char *out, size_t most, const char *bytes)
{
    char *name = without_invisible(bytes);
    size_t length = strlen(name);
    bool is_fit =
        length <= most && *name != '.' && name_escape_is_portable(name, length);

    if (is_fit) {
        memcpy(out, name, length + 1);
    }
    free(name);
    return is_fit;
}

/* "Anna B. ", "Mia~", "#Mia#" and "Anna/Ben" are fine names for people. */
static bool set_guest(struct uploadreq *u, const char *typed)
{
    char *visible = without_invisible(typed), *name = spelling_value(visible);
    size_t length = strlen(name);
    bool is_fit;

    while (length > 1 &&
           strchr(*name == '#' ? ". ~#" : ". ~", name[length - 1]) != NULL) {
        name[--length] = '\0';
    }
    for (char *at = name; (at = strpbrk(at, "/\\")) != NULL;) {
        *at = '-';
    }
    is_fit =
        set_name(u->guest, UPLOADREQ_GUEST_MAX, length > 0 ? name : "guest");
    free(visible);
    free(name);
    return is_fit;
}

static struct uploadreq_refusal set_names(struct uploadreq *u,
                                          const char *guest, const char *name)
{
    if (!set_guest(u, guest)) {
        return (struct uploadreq_refusal){
            .status = 400,
            .text = "A guest's name has at most 96 bytes, no leading dot and "
                    "no control character.",
            .is_about_guest = true};
    }
    if (!set_name(u->name, UPLOADREQ_NAME_MAX, name)) {
        return refusal(
            400,
            "A file's name has 1 to 230 bytes, no leading dot, no slash, "
            "backslash or control character, and no dot or blank at its end.");
    }
    return refusal(0, NULL);
}

/* Replace *value if Upload-Metadata has `key`. False: that is no text. */
static bool read_metadata(const char *list, const char *key, char **value)
{
    char *copy = mem_strdup(list), *rest = copy, *pair;
    bool is_text = true;

    while (is_text && (pair = strsep(&rest, ",")) != NULL) {
        uint8_t *data = NULL;
        size_t size = 0;

        pair += strspn(pair, " ");
        if (strcmp(strsep(&pair, " "), key) != 0 || pair == NULL ||
            *pair == '\0') {
            continue;
        }
        is_text =
            base64_decode(pair, HTTPREQ_METADATA_MAX, &data, &size) == 0 &&
            memchr(data, '\0', size) == NULL;
        if (is_text) {
            free(*value);
            *value = mem_strndup((const char *)data, size);
        }
        free(data);
    }
    free(copy);
    return is_text;
}

static struct uploadreq_refusal read_create(const struct httpreq *r,
                                            struct uploadreq *u)
{
    const char *list = r->upload_metadata;
    char *name = mem_strdup("file"), *guest = mem_strdup("");
    struct uploadreq_refusal result;

    u->kind = UPLOADREQ_CREATE;
    if (!read_number(r->upload_length, &u->length)) {
        result = refusal(400, "Upload-Length must be a number.");
    } else if (strlen(list) + 1 == sizeof r->upload_metadata) {
        result =
            refusal(431, "Upload-Metadata must be shorter than 2047 bytes.");
    } else if (!read_metadata(list, "name", &name) ||
               !read_metadata(list, "filename", &name) ||
               !read_metadata(list, "guest", &guest)) {
        result =
            refusal(400, "Names in Upload-Metadata must be text in base64.");
    } else {
        result = set_names(u, guest, name);
    }
    free(name);
    free(guest);
    return result;
}

static struct uploadreq_refusal read_put(const struct httpreq *r,
                                         const char *path, struct uploadreq *u)
{
    const char *slash = strchr(path, '/');
    struct uploadreq_refusal result;
    char *guest;

    if (r->is_chunked) {
        return refusal(411, "The size must be known: send a file, not a pipe.");
    }
    if (r->has_content_range) {
        return refusal(400, "PUT takes whole files. A tus client can resume.");
    }
    if (*path == '\0') {
        return refusal(
            400, "The URL names no file. For curl -T, end it with a slash.");
    }
    u->kind = UPLOADREQ_PUT;
    u->length = r->content_length;
    guest = mem_strndup(path, slash != NULL ? (size_t)(slash - path) : 0);
    result = set_names(u, guest, slash != NULL ? slash + 1 : path);
    free(guest);
    return result;
}

static struct uploadreq_refusal read_patch(const struct httpreq *r,
                                           struct uploadreq *u)
{
    u->kind = UPLOADREQ_PATCH;
    u->length = r->content_length;
    if (strcasecmp(r->content_type, "application/offset+octet-stream") != 0) {
        return refusal(415,
                       "Content-Type must be application/offset+octet-stream.");
    }
    return read_number(r->upload_offset, &u->offset)
               ? refusal(0, NULL)
               : refusal(400, "Upload-Offset must be a number.");
}

bool uploadreq_is_one(const struct httpreq *r)
{
    return strcmp(r->method, "HEAD") == 0
               ? strncmp(r->query, UPLOADREQ_QUERY, strlen(UPLOADREQ_QUERY)) ==
                     0
               : strcmp(r->method, "GET") != 0;
}

struct uploadreq_refusal uploadreq_parse(const struct httpreq *r,
                                         const char *rest,
                                         struct uploadreq *out)
{
    const char *method =
        *r->method_override != '\0' ? r->method_override : r->method;
    const char *query = r->query;
    bool is_post = strcmp(method, "POST") == 0,
         is_head = strcmp(method, "HEAD") == 0;

    *out = (struct uploadreq){.kind = UPLOADREQ_OPTIONS};
    if (strcmp(method, "OPTIONS") == 0) {
        return refusal(0, NULL);
    }
    if (strcmp(method, "PUT") == 0) {
        return read_put(r, rest + strspn(rest, "/"), out);
    }
    if (!is_post && !is_head && strcmp(method, "PATCH") != 0) {
        return refusal(405, "A guest can only add files.");
    }
    if (strcmp(r->tus_resumable, UPLOADREQ_TUS) != 0) {
        return refusal(412, "Use tus " UPLOADREQ_TUS ", or: curl -T FILE URL");
    }
    if (is_post) {
        return read_create(r, out);
    }
    if (httpreq_parameter(&query, "upload", out->id, sizeof out->id) < 0) {
        return refusal(404, "There is no such upload.");
    }
    out->kind = UPLOADREQ_HEAD;
    return is_head ? refusal(0, NULL) : read_patch(r, out);
}
