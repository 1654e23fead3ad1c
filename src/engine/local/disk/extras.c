/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/extras.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "engine/local/disk/beneath.h"
#include "engine/local/disk/layout.h"
#include "util/err.h"
#include "util/bitfield.h"
#include "util/fd.h"
#include "util/log.h"
#include "util/mem.h"
#include "wire/manifest.h"

char *extras_link_text(const char *path, const char *target)
{
    const char *rest = path;
    const char *to = target;
    size_t ups = 0;
    char *text, *at;

    for (;;) { /* past the directories that both are in */
        size_t length = strcspn(rest, "/");

        if (rest[length] == '\0' || strncmp(rest, to, length) != 0 ||
            (to[length] != '/' && to[length] != '\0')) {
            break;
        }
        rest += length + 1;
        to += length + (to[length] == '/');
    }
    for (const char *c = rest; *c != '\0'; c++) {
        ups += *c == '/';
    }
    text = mem_alloc(3 * ups + strlen(to) + 2);
    at = text;
    for (; ups > 0; ups--) {
        memcpy(at, "../", 3);
        at += 3;
    }
    memcpy(at, to, strlen(to) + 1);
    if (*to == '\0' && at > text) {
        at[-1] = '\0'; /* ".." */
    } else if (*to == '\0') {
        memcpy(at, ".", 2);
    }
    return text;
}

int extras_make_one(int dir, const char *path, const char *link)
{
    const char *name;
    int parent = beneath_open_parent(dir, path, true, &name);
    int rv = parent < 0     ? -1
             : link == NULL ? mkdirat(parent, name, 0777)
                            : symlinkat(link, parent, name);

    fd_close(parent);
    if (rv < 0 && parent >= 0 && link != NULL &&
        (errno == EPERM || errno == EOPNOTSUPP || errno == ENOSYS)) {
        log_warn("extras", "no links on this file system: %s is left out",
                 path);
        return 0;
    }
    return rv;
}

static bool is_omitted(const struct bitfield *omitted, size_t i)
{
    return omitted != NULL && bitfield_test(omitted, (uint32_t)i);
}

static int make_all(const struct manifest *m, const struct item_layout *l,
                    const struct bitfield *omitted, int dir, const char *top,
                    bool links)
{
    int rv = 0;

    for (size_t i = 0; i < m->extra_count && rv == 0; i++) {
        const char *local = layout_extra(l, m, i);
        const char *target = layout_target(l, m, i);
        const char *name;
        char *path, *text;

        if ((target != NULL) != links || is_omitted(omitted, i)) {
            continue;
        }
        path = mem_printf("%s/%s", top, local);
        text = links ? extras_link_text(local, target) : NULL;
        if (links && layout_omits_links(l)) {
            int parent = beneath_open_parent(dir, path, true, &name);

            rv = parent < 0 ? -1 : 0;
            fd_close(parent);
        } else if (extras_make_one(dir, path, text) < 0) {
            rv = errno == EEXIST ? 0 : -1; /* of a former run */
        }
        free(text);
        free(path);
    }
    return rv;
}

/* Put on disk what the directories got. Neighbours share one, and the extras
 * are in order. */
static int sync_directories(const struct manifest *m,
                            const struct item_layout *l,
                            const struct bitfield *omitted, int dir,
                            const char *top)
{
    char *before = mem_strdup("");
    int rv = 0;

    for (size_t i = 0; i < m->extra_count && rv == 0; i++) {
        char *path;

        if (is_omitted(omitted, i)) {
            continue;
        }
        path = mem_printf("%s/%s", top, layout_extra(l, m, i));
        rv = beneath_sync_parents(dir, path, before);
        free(before);
        before = path;
    }
    free(before);
    return rv;
}

int extras_make(const struct manifest *m, const struct item_layout *l,
                const struct bitfield *omitted, int dir, const char *top)
{
    int rv = make_all(m, l, omitted, dir, top, false);

    if (rv == 0) {
        rv = make_all(m, l, omitted, dir, top, true);
    }
    return rv == 0 ? sync_directories(m, l, omitted, dir, top) : rv;
}

bool extras_is_link(int dir, const char *path, const char *text)
{
    char now[PATH_MAX];
    int parent = beneath_open_parent(dir, path, false, &path);
    ssize_t size = parent < 0 ? -1 : readlinkat(parent, path, now, sizeof now);

    fd_close(parent);
    return size == (ssize_t)strlen(text) &&
           memcmp(now, text, (size_t)size) == 0;
}

void extras_delete(const struct manifest *m, const struct item_layout *l,
                   const struct bitfield *omitted, int dir, const char *top)
{
    for (size_t i = m->extra_count; i > 0; i--) {
        const struct manifest_extra *x = &m->extras[i - 1];
        char *path = mem_printf("%s/%s", top, layout_extra(l, m, i - 1));
        const char *name;
        int parent = beneath_open_parent(dir, path, false, &name);

        if (parent >= 0 && !is_omitted(omitted, i - 1)) {
            if (x->target == NULL) {
                (void)unlinkat(parent, name, AT_REMOVEDIR);
            } else {
                char *text = extras_link_text(layout_extra(l, m, i - 1),
                                              layout_target(l, m, i - 1));

                if (extras_is_link(parent, name, text)) {
                    (void)unlinkat(parent, name, 0);
                }
                free(text);
            }
        }
        fd_close(parent);
        beneath_remove_parents(dir, path);
        free(path);
    }
}

void extras_allow_run(int dir, const char *path)
{
    struct stat status;
    int fd = beneath_open_file(dir, path, O_RDONLY, &status);

    if (fd < 0) {
        return;
    }
    if (fchmod(fd, (status.st_mode | (status.st_mode & 0444) >> 2) & 0777) <
        0) {
        log_warn("extras", "cannot make %s executable: %s", path,
                 err_text(err_from_errno(errno)));
    }
    close(fd);
}
