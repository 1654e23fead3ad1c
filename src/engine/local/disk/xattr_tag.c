/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "engine/local/disk/xattr_tag.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/xattr.h>

#include "crypto/sha256.h"
#include "engine/local/disk/beneath.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/mem.h"

/* The 48-byte value fits inside an ext4 inode. Release 0.2 wrote only the
 * version, and 0.1 wrote the version in hex. */
#define ATTRIBUTE "user.p2ptui.item"
enum { HEX_LENGTH = 2 * XATTR_TAG_VERSION };

const struct xattr_tag xattr_tag_of_checkout = {"checkout", "checkout"};
const uint8_t xattr_tag_removed[XATTR_TAG_VERSION] = "removed";

void xattr_tag_item(const char *group_id, const char *by, const char *name,
                    uint8_t out[XATTR_TAG_ITEM])
{
    char *key = mem_printf("%s/%s/%s", group_id, by, name);
    uint8_t digest[SHA256_SIZE];

    sha256_digest(key, strlen(key), digest);
    memcpy(out, digest, XATTR_TAG_ITEM);
    free(key);
}

static int open_top(int dir, const char *name)
{
    return beneath_open(dir, name, O_RDONLY | O_NONBLOCK | O_NOCTTY, 0);
}

bool xattr_tag_read(int dir, const char *name, struct xattr_tag *out)
{
    char value[HEX_LENGTH + 1] = "";
    int fd = open_top(dir, name);
    ssize_t length = fd < 0 ? -1 : fgetxattr(fd, ATTRIBUTE, value, HEX_LENGTH);

    fd_close(fd);
    *out = (struct xattr_tag){0};
    if (length == XATTR_TAG_VERSION || length == sizeof *out) {
        memcpy(out, value, (size_t)length);
        return true;
    }
    return length == HEX_LENGTH &&
           hex_decode(value, out->version, XATTR_TAG_VERSION) >= 0;
}

void xattr_tag_write(int dir, const char *name, const struct xattr_tag *m)
{
    int fd = open_top(dir, name);

    if (fd >= 0) {
        (void)fsetxattr(fd, ATTRIBUTE, m, sizeof *m, 0);
    }
    fd_close(fd);
}

/* Probes without changing anything: replacing an attribute that does not exist
 * always fails, but with ENODATA only where attributes can be set. */
bool xattr_tag_is_possible(int dir, const char *name)
{
    int fd = open_top(dir, name);
    bool result =
        fd < 0 ||
        fsetxattr(fd, ATTRIBUTE ".probe", "", 0, XATTR_REPLACE) == 0 ||
        errno == ENODATA;

    fd_close(fd);
    return result;
}
