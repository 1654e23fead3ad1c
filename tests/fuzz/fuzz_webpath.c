/* SPDX-License-Identifier: MIT */
/* No request leads out of what its link names, or to anything by a name that
 * no page shows; and all that a page shows can be asked for. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "tests/fuzz/fuzz.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/httpreq.h"
#include "wire/manifest.h"

static struct manifest *make_manifest(void)
{
    static const struct manifest_hasher hasher = {sha256_digest,
                                                  merkle_file_root};
    struct manifest_source_file files[] = {
        {.path = "a/b/c"},
        {.path = "a/b.txt"},
        {.path = "a/d%2E/e", .true_path = "a/d./e"},
        {.path = "a/x%5Cy", .true_path = "a/x\\y"},
        {.path = "a/out", .link = "secret"},
        {.path = "a b/f"},
        {.path = "ab"},
        {.path = "secret", .size = 1, .piece_count = 1, .root = {1}},
    };
    const struct manifest_source source = {.name = "item",
                                           .is_directory = true,
                                           .piece_length = MANIFEST_PIECE_MIN,
                                           .files = files,
                                           .file_count =
                                               sizeof files / sizeof *files};
    struct manifest *m;

    REQUIRE(manifest_build(&source, &hasher, &m, &(struct err){0}) == 0);
    return m;
}

static void check_entries(const struct manifest *m, const char *top,
                          const char *rest, const struct webpath *folder)
{
    size_t count, files = 0;
    struct webpage_entry *entries = webpath_list(m, folder, NULL, &count);
    bool has_slash = *rest != '\0' && rest[strlen(rest) - 1] == '/';

    for (size_t i = 0; i < count; i++) {
        char *path =
            mem_printf("%s%s%s", rest, has_slash ? "" : "/", entries[i].name);
        struct webpath p;

        REQUIRE(webpath_find(m, top, path, &p));
        REQUIRE(p.first == folder->first + files);
        REQUIRE(p.is_folder == entries[i].is_folder);
        files += p.count;
        free(path);
    }
    REQUIRE(files == folder->count);
    webpath_free_list(entries, count);
}

static void check(const struct manifest *m, const char *top, const char *rest)
{
    size_t length = strlen(top);
    struct webpath p;

    if (!webpath_find(m, top, rest, &p)) {
        return;
    }
    REQUIRE(strstr(rest, "..") == NULL && strstr(rest, "//") == NULL);
    REQUIRE(p.first + p.count <= m->file_count);
    for (size_t i = p.first; length > 0 && i < p.first + p.count; i++) {
        const char *path = m->files[i].path;

        REQUIRE(strncmp(path, top, length) == 0);
        REQUIRE(path[length] == '/' || path[length] == '\0');
    }
    if (p.is_folder) {
        check_entries(m, top, rest, &p);
    } else {
        REQUIRE(p.count == 1 && p.length == strlen(m->files[p.first].path));
    }
}

/* The input is the target of a request. */
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static const char *const tops[] = {"", "a", "a/b", "a/x%5Cy", "gone"};
    static struct manifest *m;
    char *head = mem_printf("GET %.*s HTTP/1.1\r\nHost: h\r\n\r\n", (int)size,
                            size > 0 ? (const char *)data : "");
    char token[WEBSERVER_TOKEN_MAX + 1];
    const char *rest = NULL;
    struct httpreq r;

    m = m != NULL ? m : make_manifest();
    if (httpreq_parse(head, strlen(head), &r) > 0) {
        rest = webpath_split(r.path, token);
    }
    for (size_t i = 0; rest != NULL && i < sizeof tops / sizeof *tops; i++) {
        const char *after = r.path + 1 + strlen(token);

        REQUIRE(rest == after + (strncmp(after, "/./", 3) == 0 ? 2 : 0));
        check(m, tops[i], rest);
    }
    free(head);
    return 0;
}
