/* SPDX-License-Identifier: MIT */
/* No request leads out of what its link names, or to anything by a name that
 * no page shows; and all that a page shows can be asked for. The same holds for
 * the matches of a search, whose text adds no markup to its page. */
#include "config.h"

#include <stdlib.h>
#include <string.h>

#include "crypto/merkle.h"
#include "crypto/sha256.h"
#include "engine/front/web/webpage.h"
#include "engine/front/web/webpath.h"
#include "engine/front/web/websearch.h"
#include "tests/fuzz/fuzz.h"
#include "util/buf.h"
#include "util/err.h"
#include "util/mem.h"
#include "wire/httpreq.h"
#include "wire/manifest.h"

static struct manifest *make_manifest(void)
{
    static const struct manifest_hasher hasher = {sha256_digest,
                                                  merkle_file_root};
    struct manifest_source_file files[] = {
        {.path = ".p2pignore"},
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

    files += folder->first == 0; /* .p2pignore */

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

static size_t count_markup(const struct webpage *page)
{
    struct buf html;
    size_t count = 0;

    buf_init(&html, WEBPAGE_MAX);
    webpage_write(page, &html);
    for (size_t i = 0; i < buf_length(&html); i++) {
        count += strchr("<>\"'", ((const char *)buf_head(&html))[i]) != NULL;
    }
    buf_close(&html);
    return count;
}

static void check_search(const struct manifest *m, const char *top,
                         const char *rest, const struct webpath *folder,
                         const char *query)
{
    const bool has_slash = *rest != '\0' && rest[strlen(rest) - 1] == '/';
    struct webpage page = {.title = "item", .path = ""};
    struct websearch *s;
    size_t markup;

    if (!websearch_parse(query, &s) || s == NULL) {
        REQUIRE(s == NULL);
        return;
    }
    websearch_add_folder(s, m, folder, NULL);
    websearch_fill_page(s, &page);
    REQUIRE(page.count == page.found);
    REQUIRE(strlen(page.search) <= (size_t)4 * WEBPAGE_SEARCH_MAX);
    for (size_t i = 0; i < page.count; i++) {
        char *path = mem_printf("%s%s%s", rest, has_slash ? "" : "/",
                                page.entries[i].name);
        struct webpath p;

        REQUIRE(webpath_find(m, top, path, &p));
        REQUIRE(p.first >= folder->first);
        REQUIRE(p.first + p.count <= folder->first + folder->count);
        free(path);
    }
    markup = count_markup(&page);
    page.search = "x";
    REQUIRE(markup == count_markup(&page));
    websearch_free(s);
}

static void check(const struct manifest *m, const char *top, const char *rest,
                  const char *query)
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
        check_search(m, top, rest, &p, query);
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
        check(m, tops[i], rest, r.query);
    }
    free(head);
    return 0;
}
