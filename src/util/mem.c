/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "util/mem.h"

#include <pthread.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

static _Atomic(void (*)(void)) exhausted_handler;
static pthread_mutex_t message_lock = PTHREAD_MUTEX_INITIALIZER;
static char message[4096] = MEM_EXHAUSTED "\n";

/* Says so with write(), because printf may itself need memory. */
static void __attribute__((noreturn)) exhausted(void)
{
    void (*handler)(void) = atomic_load(&exhausted_handler);

    if (handler != NULL) {
        handler();
    }
    pthread_mutex_lock(&message_lock);
    if (write(STDERR_FILENO, message, strlen(message)) < 0) {
        _exit(EXIT_FAILURE);
    }
    abort();
}

void *mem_alloc(size_t size)
{
    void *data = malloc(size == 0 ? 1 : size);

    if (data == NULL) {
        exhausted();
    }
    return data;
}

void *mem_calloc(size_t count, size_t size)
{
    void *data;

    if (count == 0 || size == 0) {
        count = 1;
        size = 1;
    }
    data = calloc(count, size);
    if (data == NULL) {
        exhausted();
    }
    return data;
}

void *mem_resize(void *old, size_t count, size_t size)
{
    size_t total;
    void *data;

    if (__builtin_mul_overflow(count, size, &total)) {
        exhausted();
    }
    data = realloc(old, total == 0 ? 1 : total);
    if (data == NULL) {
        exhausted();
    }
    return data;
}

char *mem_strdup(const char *text)
{
    if (text == NULL) {
        return NULL;
    }
    return mem_dup(text, strlen(text) + 1);
}

void mem_set_string(char **place, const char *text)
{
    char *copy = mem_strdup(text);

    free(*place);
    *place = copy;
}

char *mem_strndup(const char *text, size_t length)
{
    size_t used = strnlen(text, length);
    char *copy = mem_alloc(used + 1);

    memcpy(copy, text, used);
    copy[used] = '\0';
    return copy;
}

void *mem_dup(const void *data, size_t size)
{
    void *copy = mem_alloc(size);

    if (size > 0) {
        memcpy(copy, data, size);
    }
    return copy;
}

char *mem_printf(const char *format, ...)
{
    char *text = NULL;
    va_list args;
    int length;

    va_start(args, format);
    length = vasprintf(&text, format, args);
    va_end(args);
    if (length < 0) {
        exhausted();
    }
    return text;
}

char *mem_join(const char *directory, const char *name)
{
    size_t head = strlen(directory), tail = strlen(name) + 1;
    char *path = mem_alloc(head + 1 + tail);

    memcpy(path, directory, head + 1);
    path[head] = '/';
    memcpy(path + head + 1, name, tail);
    return path;
}

void mem_wipe(void *data, size_t size)
{
    if (size > 0) {
        explicit_bzero(data, size);
    }
}

void mem_free_secret(char *text)
{
    if (text != NULL) {
        mem_wipe(text, strlen(text));
        free(text);
    }
}

void mem_set_blame(const char *words)
{
    pthread_mutex_lock(&message_lock);
    (void)snprintf(message, sizeof message, MEM_EXHAUSTED "%s%.4000s\n",
                   words != NULL ? ": " : "", words != NULL ? words : "");
    pthread_mutex_unlock(&message_lock);
}

void mem_on_exhausted(void (*handler)(void))
{
    atomic_store(&exhausted_handler, handler);
}
