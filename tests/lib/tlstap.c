/* SPDX-License-Identifier: MIT */
/* tlstap: preloaded into a program, it turns "genuine!" into "Genuine!" in all
 * that the program sends over TLS, and appends what was sent to the file
 * $TLSTAP, once that exists.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

struct ssl_st;

int SSL_write_ex(struct ssl_st *ssl, char *data, size_t size, size_t *done);

static void record(const char *data, size_t size)
{
    const char *path = getenv("TLSTAP");
    const int fd =
        path != NULL ? open(path, O_WRONLY | O_APPEND | O_CLOEXEC) : -1;

    if (fd >= 0 && (write(fd, data, size) != (ssize_t)size || close(fd) < 0)) {
        abort();
    }
}

int SSL_write_ex(struct ssl_st *ssl, char *data, size_t size, size_t *done)
{
    static const char word[] = "genuine!";
    __typeof__(SSL_write_ex) *real;
    char *found;
    int rv;

    *(void **)&real = dlsym(RTLD_NEXT, "SSL_write_ex");
    while ((found = memmem(data, size, word, strlen(word))) != NULL) {
        *found = 'G';
    }
    rv = real(ssl, data, size, done);
    if (rv > 0) {
        record(data, *done);
    }
    return rv;
}
