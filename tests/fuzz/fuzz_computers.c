/* SPDX-License-Identifier: MIT */
/* A tracker's list of an account's computers is bounded, and the same after it
 * was stored again. */
#include "config.h"

#include <string.h>
#include <unistd.h>

#include "net/loop.h"
#include "tests/fuzz/fuzz.h"
#include "tracker/store/computers.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"

#define USER "0123456789abcdef0123456789abcdef"

static char *top, *dir, *path;
static struct loop *loop;

static void end(void)
{
    (void)unlink(path);
    (void)rmdir(dir);
    (void)rmdir(top);
    loop_free(loop);
}

static void begin(void)
{
    const char *tmp = getenv("TMPDIR");

    top = mem_printf("%s/p2p-fuzz.XXXXXX", tmp != NULL ? tmp : "/tmp");
    REQUIRE(mkdtemp(top) != NULL);
    dir = mem_printf("%s/computers", top);
    path = mem_printf("%s/" USER, dir);
    loop = loop_new();
    REQUIRE(fd_make_dirs(dir) == 0 && atexit(end) == 0);
    log_set_level(LOG_LEVEL_ERROR); /* damage is told */
}

static size_t load_and_store(struct computer out[COMPUTERS_MAX])
{
    struct computers *t = computers_open(loop, top);
    const struct computer *k;
    size_t count = 0;

    while ((k = computers_at(t, USER, count)) != NULL) {
        REQUIRE(count < COMPUTERS_MAX && k->heard >= 0);
        out[count++] = *k;
    }
    computers_touch(t, USER);
    computers_close(t);
    return count;
}

#define IS_SAME(a, b, text) \
    (strlen((a).text) < sizeof((a).text) && strcmp((a).text, (b).text) == 0)

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static struct computer a[COMPUTERS_MAX], b[COMPUTERS_MAX];
    size_t count;

    if (top == NULL) {
        begin();
    }
    REQUIRE(fd_replace_file(path, data, size, 0600) == 0);
    count = load_and_store(a);
    REQUIRE((access(path, F_OK) == 0) == (count > 0));
    REQUIRE(load_and_store(b) == count);
    for (size_t i = 0; i < count; i++) {
        REQUIRE(IS_SAME(a[i], b[i], id) && IS_SAME(a[i], b[i], name));
        REQUIRE(IS_SAME(a[i], b[i], login) && IS_SAME(a[i], b[i], key));
        REQUIRE(IS_SAME(a[i], b[i], order) && a[i].heard == b[i].heard);
        REQUIRE(IS_SAME(a[i], b[i], dht));
    }
    return 0;
}
