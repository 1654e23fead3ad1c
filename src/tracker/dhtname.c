/* SPDX-License-Identifier: MIT */
#include "config.h"

#include "tracker/dhtname.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "net/loop.h"
#include "tunnel/tunnel.h"
#include "util/contact.h"
#include "util/err.h"
#include "util/fd.h"
#include "util/hex.h"
#include "util/log.h"
#include "util/mem.h"

enum {
    DHTNAME_TRY_MS = 9000, /* that invitations wait for the first record */
    DHTNAME_FILE_MAX = 256,
};

struct dhtname {
    struct dhtname_setup setup;
    char *path;
    struct tunnel *tunnel;                  /* NULL: the DHT is off */
    struct tunnel_publication *publication; /* NULL: it is not needed */
    struct timer *first_try;
    char name[TUNNEL_NAME_SIZE];
    bool is_saved; /* the file has `name` */
    void (*on_change)(void *arg);
    void *arg;
};

static bool is_stored(const struct tunnel_state *state)
{
    return state->failure == TUNNEL_OK && state->stored > 0;
}

/* False if the file is missing or holds no name. */
static bool read_name(const char *path, char out[TUNNEL_NAME_SIZE])
{
    uint8_t *data = NULL;
    bool is_name = false;

    if (fd_read_file(path, DHTNAME_FILE_MAX, &data, NULL) == 0) {
        char *text = (char *)data;

        text[strcspn(text, " \r\n")] = '\0';
        is_name = tunnel_is_name(text);
        snprintf(out, TUNNEL_NAME_SIZE, "%s", text);
    }
    free(data);
    return is_name;
}

static void save(struct dhtname *d)
{
    char *text = mem_printf("%s\n", d->name);
    const int rv = fd_replace_file(d->path, text, strlen(text), 0600);

    d->is_saved = rv == 0;
    if (rv < 0) {
        log_warn("tracker", "%s: %s", d->path, err_file_text(rv));
    }
    free(text);
}

static void on_state(void *arg)
{
    struct dhtname *d = arg;
    const struct tunnel_state *state = tunnel_state(d->publication);

    if (is_stored(state) || state->failure != TUNNEL_OK) {
        timer_stop(d->first_try);
    }
    if (is_stored(state) && !d->is_saved) { /* the disk was full, perhaps */
        save(d);
    }
    d->on_change(d->arg);
}

static void on_stream(void *arg, int fd, const char *address)
{
    const struct dhtname *d = arg;
    struct contact caller;

    if (contact_parse(address, &caller, NULL) == 0) {
        d->setup.accept(d->setup.accept_arg, fd, caller.host);
    } else {
        close(fd);
    }
}

void dhtname_set_needed(struct dhtname *d, bool is_needed)
{
    static const struct tunnel_listener listener = {.on_state = on_state,
                                                    .on_stream = on_stream};
    uint8_t pin[CONTACT_PIN_SIZE] = {0};

    if (!is_needed) {
        tunnel_withdraw(d->publication);
        d->publication = NULL;
        timer_stop(d->first_try);
    } else if (d->tunnel != NULL && d->publication == NULL) {
        (void)hex_decode(d->setup.pin, pin, sizeof pin);
        d->publication = tunnel_publish(d->tunnel, d->name, pin, &listener, d);
        timer_start(d->first_try, DHTNAME_TRY_MS);
        if (!d->is_saved) {
            save(d);
        }
    }
}

void dhtname_reload(struct dhtname *d)
{
    char name[TUNNEL_NAME_SIZE];
    const bool is_saved = read_name(d->path, name);

    if (!is_saved && !d->is_saved && d->name[0] != '\0') {
        return; /* nobody has seen the present one */
    }
    if (!is_saved) {
        tunnel_name_new(name);
    }
    if (strcmp(name, d->name) != 0) {
        dhtname_set_needed(d, false);
        memcpy(d->name, name, sizeof name);
    }
    d->is_saved = is_saved;
}

void dhtname_expect_calls(struct dhtname *d)
{
    if (d->publication != NULL) {
        tunnel_expect_calls(d->publication);
    }
}

const char *dhtname_get(const struct dhtname *d)
{
    return d->tunnel != NULL && d->is_saved ? d->name : "";
}

bool dhtname_is_published(const struct dhtname *d)
{
    return d->publication != NULL && d->is_saved &&
           is_stored(tunnel_state(d->publication));
}

static const char *publication_word(const struct dhtname *d)
{
    const struct tunnel_state *state = tunnel_state(d->publication);

    if (is_stored(state)) {
        return d->is_saved ? "published" : "not_saved";
    }
    if (state->failure != TUNNEL_OK) {
        return tunnel_failure_word(state->failure);
    }
    if (timer_is_running(d->first_try)) {
        return "trying";
    }
    return tunnel_failure_word(state->answered == 0 ? TUNNEL_DHT_SILENT
                                                    : TUNNEL_NOT_STORED);
}

void dhtname_format(const struct dhtname *d, char *out, size_t size)
{
    const struct tunnel_state *state;

    if (d->publication == NULL) {
        snprintf(out, size, "dht = %s\n", d->tunnel != NULL ? "unused" : "off");
        return;
    }
    state = tunnel_state(d->publication);
    snprintf(out, size,
             "dht = %s\ndht-answered = %u\ndht-stored = %u\ndht-router = "
             "%s\ndht-cause = %u\n",
             publication_word(d), state->answered, state->stored,
             tunnel_router_word(state->router), (unsigned)state->cause);
}

struct dhtname *dhtname_new(struct loop *l, const struct dhtname_setup *setup,
                            void (*on_change)(void *arg), void *arg)
{
    struct dhtname *d = mem_calloc(1, sizeof *d);

    *d = (struct dhtname){.setup = *setup,
                          .path = mem_join(setup->data_dir, DHTNAME_FILE),
                          .first_try = timer_new(l, on_change, arg),
                          .on_change = on_change,
                          .arg = arg};
    if (tunnel_setting_is_on(setup->setting) && tunnel_is_supported()) {
        d->tunnel = tunnel_new(l, setup->setting, setup->data_dir);
    } else if (tunnel_setting_is_on(setup->setting)) {
        log_warn("tracker", "'dht' is ignored: this build lacks ngtcp2");
    }
    dhtname_reload(d);
    return d;
}

void dhtname_free(struct dhtname *d)
{
    tunnel_withdraw(d->publication);
    tunnel_free(d->tunnel);
    timer_free(d->first_try);
    free(d->path);
    free(d);
}
